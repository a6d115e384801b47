# SPDX-License-Identifier: Apache-2.0
"""What docs/input.md says of incomplete inputs, forms of files and releases. Usage: input_test.py BIN"""
import json
import shlex
import textwrap

from input_fixture import InputCase, listed, node, pod

NODES = [node("ash"), node("oak")]
PODS = [pod("web-1", "ash"), pod("dns", "oak", "kube-system", cpu="2")]  # leave 5 of 8 CPUs
CONFIG = "apiVersion: kubescheduler.config.k8s.io/v1\nkind: KubeSchedulerConfiguration\n"
NOT_SURE = "^Not sure: the input is probably incomplete: "
WHOLE_CLUSTER = ("drain", "nodes", "capacity --cpu 1", "simulate --from-empty")


def yaml_lines(value):
    """Block YAML, indented as by kubectl."""
    if isinstance(value, list):
        return [("  " if i else "- ") + line for item in value for i, line in enumerate(yaml_lines(item))]
    lines = []
    for key, member in value.items():
        if member and isinstance(member, (dict, list)):
            lines += [f"{key}:\n"] + ["  " * isinstance(member, dict) + line for line in yaml_lines(member)]
        else:
            lines.append(f"{key}: {json.dumps(member)}\n")
    return lines


class Files(InputCase):
    def assert_whole(self, flags):
        self.assertRegex(self.tightfit("capacity --cpu 1 " + flags).stdout, "^5 more ")

    def test_list_cut_at_any_line(self):
        text = listed(NODES + PODS)
        # The last line of the YAML comes after the objects and the kind.
        for lines in (text.splitlines(True), yaml_lines(json.loads(text))[:-1]):
            self.write("c", "".join(lines))
            self.assert_whole("-f c")
            for count in range(len(lines)):
                self.write("c", "".join(lines[:count]))
                self.assertEqual(self.tightfit("drain -f c", status=3).stdout, "")

    def test_pages(self):
        self.write("n", listed(NODES))
        self.write("1", listed(PODS[:1], "PodList", {"resourceVersion": "7", "continue": "x"}))
        self.write("2", listed(PODS[1:], "PodList", {"resourceVersion": "7"}))
        for command in WHOLE_CLUSTER:
            self.assertIn(
                "last page is missing", self.tightfit(command + " -f n -f 1 --assume-complete", status=3).stderr
            )
        self.assert_whole("-f n -f 2 -f 1")
        for flag in ("", "--redact"):
            self.write("saved", self.tightfit("snapshot -f n -f 1 " + flag).stdout)
            self.assertIn("the input is incomplete", self.tightfit("drain -f saved", status=3).stderr)

    def test_subfolders(self):
        self.write("d/cluster.json", listed(NODES + PODS[:1]))
        self.write("d/shop/PODS.JSON", listed(PODS[1:]))
        for command in WHOLE_CLUSTER:
            self.assertRegex(self.unwrapped(command + " -f d"), NOT_SURE + "the subfolders of d .*use -R")
        self.assert_whole("-R -f d")

    def test_nodes_alone(self):
        self.write("n", listed(NODES))
        self.write("new", listed([pod("new")]))
        self.assertRegex(self.unwrapped("drain ash oak -f n", status=1), NOT_SURE + "it has no pods.*--assume-complete")
        self.assertEqual(self.tightfit("drain ash oak -f n -o name", status=1).stdout, "")
        self.assertRegex(self.tightfit("capacity --cpu 1 -f n").stdout, "^8 more ")
        self.assertNotIn("Not sure", self.tightfit("simulate -f n --pods new --fail-on podsWaiting>0").stdout)

    def test_most_nodes_without_a_pod(self):
        self.write("c", listed(NODES + [node(f"n{i}") for i in range(4)] + PODS))
        self.assertRegex(self.unwrapped("drain -f c"), NOT_SURE + "4 of 6 nodes have no pod")
        record = json.loads(self.tightfit("drain -f c -o json").stdout)["input"]
        self.assertEqual((record["complete"], record["missing"][0]["reason"]), (False, "EmptyNodes"))
        self.assertIn("complete: false", self.tightfit("drain -f c -o yaml").stdout)
        self.assertIn("probably incomplete", self.tightfit("nodes -f c -o csv").stderr)
        self.assertIn("probably incomplete", self.tightfit("simulate --from-empty -f c -o html").stdout)
        self.assertIn(
            "cannot pass", self.tightfit("simulate --from-empty -f c --fail-on podsWaiting>0", status=3).stderr
        )
        self.tightfit("simulate --from-empty -f c --fail-on podsWaiting>0 --assume-complete")

    def test_some_namespaces(self):
        real = [node(name, "v1.37.0") for name in ("ash", "oak")]
        real[0]["status"]["images"] = [{"names": ["pause"], "sizeBytes": 1}]
        budget = {"apiVersion": "policy/v1", "kind": "PodDisruptionBudget",
                  "metadata": {"name": "db", "namespace": "bank"}, "status": {"currentHealthy": 2}}
        for items, cause in ((NODES + PODS[1:], "in namespace kube-system"),
                             (real + [PODS[1], pod("web", "ash", "default")], "kube-system and default"),
                             (NODES + PODS + [budget], "bank/db counts healthy pods")):
            self.write("c", listed(items))
            self.assertRegex(self.unwrapped("drain -f c"), NOT_SURE + ".*" + cause)
            self.assertEqual(self.tightfit("drain -f c -o name").stdout, "")
        for items in (real + PODS, NODES + PODS[:1]):
            self.write("c", listed(items))
            self.assertNotIn("incomplete", self.unwrapped("drain -f c"))

    def test_unrendered_template(self):
        self.write("c", "kind: Deployment\nspec:\n  replicas: {{ .Values.replicas }}\n")
        self.assertRegex(self.tightfit("requests -f c", status=3).stderr, "c:3:.*helm template")

    def test_gate_with_an_unreadable_pod(self):
        self.write("c", listed(NODES + PODS))
        self.write("new", listed([pod("good"), pod("bad", cpu="4GB")]))
        for flags in ("--pods new", "-f new", "-f new --assume-complete"):
            self.assertIn("4GB", self.tightfit("simulate -f c --fail-on podsWaiting>0 " + flags, status=3).stderr)

    def test_other_files_of_a_bundle_take_one_line(self):
        self.write("d/cluster.json", listed(NODES + PODS))
        self.write("d/groups.json", '[{"name": "apps"}, {"name": "batch"}]')
        for kind in ("Aa", "Bb", "Cc"):
            self.write(f"d/{kind}.json", listed([{"apiVersion": "example.com/v1", "kind": kind}]))
        self.assertRegex(self.tightfit("nodes -f d").stderr, r"^warning: .*skipped 5 objects.*\n\Z")
        self.assert_whole("-f d")

    def test_cluster_info_dump(self):
        mark = "==== {} logs for container main of pod shop/web-1 ====\n"
        logs = mark.format("START") + json.dumps(pod("logged", "ash")) + '\n{"open\n' + mark.format("END")
        others = listed([], "EventList") + listed([], "ReplicationControllerList")
        parts = [listed(NODES, "NodeList")] + [
            others + listed(pods, "PodList") + logs for pods in (PODS[:1], PODS[1:], [], [])
        ]
        for end in ("\n", "\r\n"):
            self.write("dump", "".join(parts).replace("\n", end))
            self.assert_whole("-f dump")
        self.write("dump", "".join(parts[:3]))
        self.assertRegex(self.unwrapped("drain -f dump"), NOT_SURE + ".*cluster-info dump -A")

    def test_cluster_info_dump_that_ends_in_a_log(self):
        log = "==== START logs for container main of pod shop/web-1 ====\nhello\n==== END logs for"
        for objects in (listed(NODES + PODS), "".join(yaml_lines(json.loads(listed(NODES + PODS))))):
            for size in (1, 12, 30, 60, len(log)):
                self.write("dump", objects + log[:size])
                self.assertRegex(self.unwrapped("nodes -f dump"), NOT_SURE + "dump ends within a log")
                self.assert_whole("-f dump --assume-complete")

    def test_indented_yaml(self):
        for documents in ([json.loads(listed(NODES + PODS))], NODES + PODS):
            self.write("c", "---\n".join(textwrap.indent("".join(yaml_lines(each)), "  ") for each in documents))
            self.assert_whole("-f c")

    def test_name_with_a_space(self):
        self.write("c", listed(NODES + PODS + [node("elm --force"), pod("web-2", "elm --force")]))
        done = self.tightfit("drain -f c -o name")
        self.assertEqual(done.stdout, "")
        self.assertIn("expected a name without spaces", done.stderr)

    def test_file_names_are_escaped(self):
        name = "a\x1b[31m\n::error::z.yaml"
        self.write("c", listed(NODES + PODS + [pod("large", cpu="9")]))
        self.write("today", CONFIG)
        self.write(f"d/{name}/below/c.json", "{}")
        for text in (CONFIG, CONFIG + "parallelism: 0\n", CONFIG.replace("/v1", "/v1beta3")):
            self.write(name, text)
            for command in ("compare -f c today", "validate", "validate -o github", "migrate", "plot -c", "nodes -f",
                            "hpa lint -f", "simulate -f c -c", "drain -f c -c", "nodes -f c -f"):
                done = self.tightfit(command, "d/" + name if command == "nodes -f c -f" else name, status=None)
                with self.subTest(command):
                    self.assertNotRegex(done.stdout + done.stderr, "\x1b|\n::error::z")

    def test_unknown_snapshot_version(self):
        self.write("c", json.dumps({"apiVersion": "v1", "kind": "List", "snapshot": {"version": 2}, "items": NODES}))
        self.assertIn('unknown snapshot version "2"', self.tightfit("nodes -f c", status=3).stderr)


class Clusters(InputCase):
    def kubectl(self, items, forbidden=(), own=()):
        def say(text):
            return "printf %s " + shlex.quote(text)

        errors = "".join(
            f'Error from server (Forbidden): {kind} is forbidden: User "dev" cannot list it\n' for kind in forbidden
        )
        self.write("bin/kubectl", f"""#!/bin/sh
case "$*" in
*/version*) {say(json.dumps({"major": "1", "minor": "35+"}))};;
*--all-namespaces*) {say(listed(items))}; {say(errors)} >&2; exit {int(bool(errors))};;
*--namespace=shop*) {say(listed(list(own)))};;
*) {say(listed([]))};;
esac
""").chmod(0o755)

    def semantics(self, flags=""):
        return json.loads(self.tightfit("explain web-1 -o json " + flags).stdout)["semantics"]

    def test_forbidden_pods(self):
        self.kubectl(NODES, ["pods", "services", "replicasets.apps", "limitranges"], [pod("large", cpu="9")])
        for command in WHOLE_CLUSTER:
            done = self.tightfit(command, status=3)
            self.assertEqual(done.stdout, "")
            self.assertRegex(done.stderr, r"^error: .*listing pods, .* is forbidden.*administrator.*\n\Z")
        for name in ("shop/large", "large -n shop"):
            self.assertRegex(self.tightfit("explain " + name).stdout, r"(?s)^Not sure: .*2\sInsufficient\scpu")

    def test_forbidden_budgets(self):
        self.kubectl(NODES + PODS, ["poddisruptionbudgets.policy"])
        self.assertRegex(self.unwrapped("drain"), NOT_SURE + "listing poddisruptionbudgets is forbidden")
        self.assertEqual(self.tightfit("drain -o name").stdout, "")

    def test_forbidden_quotas(self):
        self.kubectl(NODES + PODS, ["resourcequotas"])
        self.assertIn("ResourceQuotas are not considered", self.tightfit("explain web-1").stderr)
        self.write("new.json", listed([pod("new")]))
        self.assertRegex(self.unwrapped("simulate --pods new.json"), NOT_SURE + "listing resourcequotas is forbidden")
        self.tightfit("simulate --pods new.json --fail-on podsWaiting>0", status=3)

    def test_drain_asks_for_managed_fields(self):
        self.write("bin/kubectl", f"""#!/bin/sh
case "$*" in
*--show-managed-fields*) printf %s {shlex.quote(listed(NODES + PODS))};;
*) exit 1;;
esac
""").chmod(0o755)
        self.assertIn("of 2 nodes could be drained", self.unwrapped("drain"))

    def test_release_of_the_server(self):
        self.kubectl([node("ash", "v1.34.1"), node("oak", "v1.34.1")] + PODS)
        self.assertEqual(self.semantics(), "k8s-1.35")
        self.assertEqual(self.semantics("--semantics k8s-1.38"), "k8s-1.38")
        self.write("saved", self.tightfit("snapshot").stdout)
        self.assertEqual(self.semantics("-f saved"), "k8s-1.35")

    def test_release_of_a_file(self):
        nodes = [node("ash", "v1.35.2-eks-1"), node("oak", "v1.34.9+k3s1")]
        for namespace, expected in (("kube-system", "k8s-1.36"), ("jupyter", "k8s-1.35")):
            scheduler = pod("kube-scheduler-ash", "ash", namespace, "example.com:5000/kube-scheduler:v1.36.1")
            self.write("c", listed(nodes + PODS + [scheduler]))
            self.assertEqual(self.semantics("-f c"), expected)
            self.write("saved", self.tightfit("snapshot --redact -f c").stdout)
            self.assertEqual(json.loads(self.tightfit("drain -f saved -o json").stdout)["semantics"], expected)

    def test_unsupported_release(self):
        for release, nearest in (("1.29", "1.34"), ("1.50", "1.38")):
            self.write("c", listed([node("ash", f"v{release}.0"), node("oak")] + PODS))
            self.assertRegex(
                self.unwrapped("explain web-1 -f c"),
                f"^shop/web-1 .* note: rules of Kubernetes {nearest}; the cluster runs {release}",
            )
            self.assertEqual(self.semantics("-f c"), "k8s-" + nearest)
