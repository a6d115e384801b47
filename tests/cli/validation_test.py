# SPDX-License-Identifier: Apache-2.0
"""A gate passes only with manifests that the API server takes. Usage: validation_test.py BIN"""
import json
import pathlib
import unittest

from small_cluster import meta, node, pod, run, thing, workload

# An end-to-end test compares this table with a real API server.
TABLE = pathlib.Path(__file__).resolve().parents[2] / "plugins/test/e2e/testdata/manifest-rules.txt"
SHORT = {"pod": "spec.template.spec", "container": "spec.template.spec.containers.0", ".": ""}
CLUSTER = [node("a"), pod("web-1", "a")]


def gate(items, *manifests):
    new = "\n".join(json.dumps(each) for each in (workload("other"), *manifests))
    return run(
        items, "simulate", "--pods", "new", "-n", "team", "--fail-on", "podsWaiting > 9", "--assume-complete", new=new
    )


def merged(base, path, members):
    inner = made = json.loads(base)
    for step in filter(None, SHORT.get(path, path).split(".")):
        inner = inner[int(step) if step.isdigit() else step]
    for key, value in json.loads(members).items():
        inner[key] = value
        if value is None:
            del inner[key]
    return made


class Validation(unittest.TestCase):
    def test_verdicts_of_the_api_server(self):
        bases = {}
        for line in TABLE.read_text().splitlines():
            if not line or line.startswith("#"):
                continue
            verdict, name, rest = line.split(" ", 2)
            if verdict == "base":
                bases[name], verdict, rest = rest, "accepted", ". {}"
            new = merged(bases[name], *rest.split(" ", 1))
            stored = [meta(json.loads(bases[name]), namespace="team", uid="u")] * (verdict in ("fixed", "updatable"))
            with self.subTest(line):
                done = gate(CLUSTER + stored, new)
                if verdict in ("accepted", "updatable"):
                    self.assertEqual((done.returncode, done.stderr), (0, ""))
                else:
                    self.assertEqual(done.returncode, 3, done.stderr)
                    self.assertRegex(
                        done.stderr, f"cannot pass: {new['kind']} .* is invalid" + ".* immutable" * len(stored)
                    )

    def test_what_is_created_again_may_change(self):
        stored = meta(workload("migrate", kind="Job"), uid="u")
        new = workload("migrate", kind="Job")
        new["spec"]["template"]["spec"]["containers"][0]["image"] = "app:2"
        self.assertEqual(gate([*CLUSTER, stored], new).returncode, 3)
        self.assertEqual(gate([*CLUSTER, stored], meta(new, annotations={"helm.sh/hook": "pre-upgrade"})).returncode, 0)

    def test_labels_of_pod_security(self):
        for key, value, words in (
            ("enforce", "restriced", "did you mean restricted?"),
            ("warn", "strict", "use privileged, baseline or restricted"),
            ("enforce-version", "1.30", "use latest"),
            ("enforse", "baseline", "did you mean pod-security.kubernetes.io/enforce?"),
            ("enforce", "baseline", ""),
            ("audit-version", "v1.30", ""),
        ):
            done = gate(
                CLUSTER, meta(thing("v1", "Namespace", "new"), labels={"pod-security.kubernetes.io/" + key: value})
            )
            self.assertEqual((done.returncode, words in done.stderr), (3 if words else 0, True), done)

    def test_a_secret_is_not_shown(self):
        done = gate(CLUSTER, thing("v1", "Secret", "s", stringData={"pin": 918273}))
        self.assertEqual((done.returncode, "stringData[pin]" in done.stderr, "918273" in done.stderr), (3, True, False))

    def test_other_groups_have_their_own_rules(self):
        self.assertEqual(gate(CLUSTER, thing("serving.knative.dev/v1", "Service", "a.b", spec={})).returncode, 0)
        self.assertEqual(gate(CLUSTER, thing("rbac.authorization.k8s.io/v1", "Role", "shop:Reader")).returncode, 0)
