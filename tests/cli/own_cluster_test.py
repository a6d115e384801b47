# SPDX-License-Identifier: Apache-2.0
"""What all commands recognize in a cluster: our chart's release, placeholders, and a complete dump."""
import json
import shlex

from input_fixture import InputCase, listed
from small_cluster import meta, node, pod, thing

PACKS = """apiVersion: kubescheduler.config.k8s.io/v1
kind: KubeSchedulerConfiguration
leaderElection: {resourceName: acme-lease}
profiles:
- schedulerName: acme-packer  # acme's own
  plugins: {score: {enabled: [{name: NodeResourcesFit, weight: 9}, {name: AcmeScore}]}}
  pluginConfig:
  - {name: AcmeScore, args: {acmeToken: acme-secret}}
  - {name: NodeResourcesFit, args: {scoringStrategy: {type: MostAllocated, resources: [{name: cpu}]}}}
  - name: NodeAffinity
    args: {addedAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [
      {matchExpressions: [{key: acme.com/pool, operator: In, values: [acme-open]}]}]}}}
"""
OPEN = {"acme.com/pool": "acme-open"}


def scheduler_pod(release="acme"):
    made = meta(pod("acme-1", "closed", cpu="3"), namespace="kube-system",
                labels={"app.kubernetes.io/name": release, "tightfit.dev/scheduler": "default-scheduler"})
    made["spec"]["containers"][0]["name"] = "tightfit-scheduler"
    return made


def with_release(name="acme-packer"):
    """The default scheduler takes the node `empty`, packing `closed`, and the release's profile `half`."""
    return [node("closed"), node("empty", OPEN), node("half", OPEN), scheduler_pod(),
            pod("web-0", "half", cpu="2", schedulerName=name), pod("new-0", cpu="500m", schedulerName=name)]


def config_map(text=PACKS):
    return thing(
        "v1", "ConfigMap", "acme-config", "kube-system", data={"scheduler-config.yaml": text, "other": "acme-secret"}
    )


class Release(InputCase):
    def kubectl(self, config):
        self.write("bin/kubectl", f"""#!/bin/sh
case "$*" in
"get configmaps --namespace=kube-system --output=json acme-config") {config};;
"get nodes,"*) printf %s {shlex.quote(listed(with_release()))};;
*) printf %s {shlex.quote(listed([]))};;
esac
""").chmod(0o755)

    def serve_config(self):
        self.kubectl("printf %s " + shlex.quote(json.dumps(config_map())))

    def best_node(self, flags=""):
        return self.tightfit("score -o name " + flags).stdout.split()[0].split("/")[-1]

    def test_a_live_cluster_gives_its_configuration_to_every_command(self):
        self.serve_config()
        self.assertEqual(self.best_node(), "half")
        for command in ("explain new-0", "simulate -o wide", "drain", "capacity new-0"):
            done = self.tightfit(command, status=None)
            self.assertEqual(done.stderr, "")
            self.assertNotIn("assumed to", " ".join(done.stdout.split()), command)
        self.assertIn("half", self.unwrapped("explain new-0"))

    def test_a_snapshot_keeps_it_and_nothing_else_of_the_config_map(self):
        self.serve_config()
        saved = self.tightfit("snapshot").stdout
        kept = [item["data"] for item in json.loads(saved)["items"] if item["kind"] == "ConfigMap"]
        self.assertEqual(kept, [{"scheduler-config.yaml": PACKS}])
        self.write("saved", saved)
        self.assertEqual(self.best_node("-f saved"), "half")
        self.assertEqual(self.tightfit("snapshot -f saved").stdout, saved)

    def test_redaction_keeps_its_effect_and_none_of_its_names(self):
        self.serve_config()
        redacted = self.tightfit("snapshot --redact").stdout
        self.assertNotIn("acme", redacted.lower())
        self.write("redacted", redacted)
        nodes = [item["metadata"]["name"] for item in json.loads(redacted)["items"] if item["kind"] == "Node"]
        self.assertEqual(self.best_node("-f redacted"), nodes[2])

    def test_without_the_config_map_it_is_assumed_to_pack(self):
        self.kubectl("""echo 'Error from server (Forbidden): configmaps "acme-config" is forbidden' >&2; exit 1""")
        self.assertEqual(self.best_node(), "closed")
        self.assertIn(
            "the input lacks the ConfigMap kube-system/acme-config, so acme-packer is assumed to score like pack-nodes",
            self.unwrapped("explain new-0").replace("The input", "the input"),
        )
        self.write(
            "invalid", listed([*with_release("tightfit"), config_map("kind: KubeSchedulerConfiguration\nacme: 1\n")])
        )
        self.assertEqual(self.best_node("-f invalid"), "closed")
        self.assertNotIn("acme", self.tightfit("snapshot --redact -f invalid").stdout)

    def test_a_file_goes_before_it(self):
        self.write("c", listed([*with_release(), config_map()]))
        self.write("own", PACKS.replace("MostAllocated", "LeastAllocated"))
        self.assertEqual(self.best_node("-f c -c own"), "empty")

    def test_a_pod_that_only_opts_out_of_routing_is_no_release(self):
        items = with_release()
        items[3]["spec"]["containers"][0]["name"] = "main"
        self.write("c", listed([*items, config_map()]))
        self.assertEqual(self.best_node("-f c"), "empty")


class Snapshots(InputCase):
    def test_a_redacted_one_names_the_provider(self):
        self.write(
            "c", listed([node("gk3-acme", {"cloud.google.com/gke-nodepool": "acme"}, providerID="gce://acme/z/n")])
        )
        self.assertNotIn("gce://", self.tightfit("snapshot -f c").stdout)
        self.assertEqual(
            json.loads(self.tightfit("snapshot --redact -f c").stdout)["snapshot"]["provider"], "gke-autopilot"
        )


class Placeholders(InputCase):
    def test_explain_names_those_that_hold_a_node(self):
        spare = pod("spare-0", "a", cpu="1500m", priority=-10)
        spare["spec"]["containers"][0]["image"] = "registry.k8s.io/pause:3.10"
        for web, is_named in (("1", True), ("2200m", False)):
            self.write("c", listed([node("a"), node("b"), spare, pod("web-0", "a", cpu=web), pod("api-0", "b")]))
            self.assertEqual("without the placeholder pods of" in self.unwrapped("explain node/a -f c"), is_named)


def namespaces(*names):
    return [{"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": name}} for name in names]


class Doubts(InputCase):
    def answer(self, items, command="explain node/a"):
        self.write("c", listed(items))
        return " ".join(self.tightfit(command + " -f c").stdout.split())

    def test_a_small_cluster_is_complete_if_its_namespaces_say_so(self):
        real = node("a")
        real["status"].update(nodeInfo={"kubeletVersion": "v1.36.0"}, images=[{"names": ["app:1"], "sizeBytes": 1}])
        small = [real, meta(pod("dns-0", "a"), namespace="kube-system"), meta(pod("web-0", "a"), namespace="default")]
        built_in = namespaces("default", "kube-system", "kube-public", "kube-node-lease")
        self.assertNotIn("incomplete", self.answer(small + built_in, "nodes"))
        self.assertIn("incomplete", self.answer(small, "nodes"))
        self.assertIn("incomplete", self.answer(small + built_in + namespaces("shop"), "nodes"))
        self.assertIn("incomplete", self.answer(small[:2] + built_in, "nodes"))

    def test_budgets_are_missed_only_if_the_dump_may_have_left_them_out(self):
        some = [node("a"), node("b"), pod("web-0", "a"), pod("api-0", "b"), *namespaces("team")]
        others = [thing("v1", "Service", "web"), thing("scheduling.k8s.io/v1", "PriorityClass", "high", value=1)]
        self.assertIn("PodDisruptionBudgets", self.answer(some))
        self.assertNotIn("PodDisruptionBudgets", self.answer(some + others))

    def test_only_a_command_that_may_hide_flags_is_doubted(self):
        for command, is_doubted in (
            (["./cluster-autoscaler", "--v=4"], False),
            (["/cluster-autoscaler", "$(FLAGS)"], True),
            (["sh", "-c", "exec ./cluster-autoscaler"], True),
        ):
            autoscaler = pod("scaler-0", "b")
            autoscaler["spec"]["containers"][0].update(name="cluster-autoscaler", command=command)
            items = [node("a"), node("b"), pod("web-0", "a"), autoscaler]
            self.assertEqual("shows no flags" in self.answer(items), is_doubted, command)
            redacted = json.loads(self.tightfit("snapshot --redact -f c").stdout)["items"]
            self.assertEqual(
                "shows no flags" in self.answer(redacted, "explain node/" + redacted[0]["metadata"]["name"]), is_doubted
            )


class Eks(InputCase):
    def test_it_scores_only_some_resources(self):
        for name, status in (("aws.amazon.com/neuroncore", 0), ("vpc.amazonaws.com/pod-eni", 4)):
            strategy = {"type": "MostAllocated", "resources": [{"name": name, "weight": 1}]}
            self.write("setting", json.dumps({"nodeResourcesFit": {"scoringStrategy": strategy}}))
            self.tightfit("validate --target eks setting", status=status)
