# SPDX-License-Identifier: Apache-2.0
"""The ways in which files separate documents and embed a scheduler configuration."""
import base64
import json
import pathlib
import tempfile
import textwrap
import unittest

from launcher import launch
from seeded_clusters import deployment
from small_cluster import listing, node, scheduler_config, thing

HEAD = "apiVersion: kubescheduler.config.k8s.io/v1\nkind: KubeSchedulerConfiguration\n"
ARGS = "pluginConfig:\n- name: NodeResourcesFit\n  args:\n    scoringStrategy:\n      type: LeastAllocated\n"
PROFILES = "profiles:\n- schedulerName: default-scheduler\n" + textwrap.indent(ARGS, "  ")
MAP = "apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: scheduler\ndata:\n  config.yaml: "
CLUSTER = listing(
    [node(f"n{i}") for i in range(8)] + [each for i in range(8) for each in deployment(f"w{i}", [f"n{i}"], cpu="500m")]
)


def as_yaml(item):
    return "".join(f"{key}: {json.dumps(value)}\n" for key, value in item.items())


def separated(first, second):
    one, two = as_yaml(first), as_yaml(second)
    for mark in (
        "---",
        "--- ",
        "---\t",
        "--- # next",
        "---# next",
        "---#",
        "---\n---",
        "---\n# nothing\n---",
        "...\n---",
        "---\nnull\n---",
    ):
        yield f"{one}{mark}\n{two}"
        yield f"{one}{mark}\n{two}{mark}".replace("\n", "\r\n")
        if mark[0] == "-":
            yield f"{mark}\n{one}{mark}\n{two}"
    for joint in ("", "\n", "\n---\n"):
        yield json.dumps(first) + joint + json.dumps(second, indent=2)
    yield f"{json.dumps(first)}\n---\n{two}"
    yield f"{one}---\n{json.dumps(second)}"


def embedded(config):
    for header in ("|", "|-", "|+", "|2", "|2-", "|- # ours"):
        yield f"{MAP}{header}\n{textwrap.indent(config, '    ')}"
        yield f"{MAP}{header}\n{textwrap.indent(config, '    ')}\n  other: text\n"
    yield f"{MAP}|-\n{textwrap.indent(config, '    ')}".rstrip()
    yield f"{MAP}>\n    {scheduler_config()}\n  other: text\n"
    yield MAP + json.dumps(config.rstrip()) + "\n"
    yield listing([thing("v1", "ConfigMap", "scheduler", data={"config.yaml": config})])


class Forms(unittest.TestCase):
    def call(self, text, line, name="file"):
        self.folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        (self.folder / name).write_bytes(text.encode())
        (self.folder / "cluster").write_text(CLUSTER)
        return launch(*line.split(), cwd=self.folder)

    def assert_packs(self, text):
        with self.subTest(text):
            done = self.call(text, "explain deployment/w0 -f cluster -c file")
            self.assertIn("MostAllocated", done.stdout, done.stderr)

    def test_objects_are_separated_as_for_kubectl(self):
        for text in separated(node("a"), node("b")):
            with self.subTest(text):
                done = self.call(text, "nodes -f file -o name --assume-complete")
                self.assertEqual(done.stdout, "node/a\nnode/b\n", done.stderr)

    def test_a_configuration_is_found_in_any_document(self):
        holder = thing("v1", "ConfigMap", "scheduler", data={"config.yaml": HEAD + PROFILES.replace("Least", "Most")})
        other = thing("v1", "ServiceAccount", "scheduler")
        for text in (*separated(other, holder), *separated(holder, other)):
            self.assert_packs(text)

    def test_base64_and_helm_values_are_read(self):
        coded = {"config.yaml": base64.b64encode((HEAD + PROFILES.replace("Least", "Most")).encode()).decode()}
        self.assert_packs(as_yaml(thing("v1", "Secret", "s", data=coded)))
        self.assert_packs(as_yaml(thing("v1", "ConfigMap", "s", binaryData=coded)))
        for values in ("packer:\n" + textwrap.indent(ARGS, "  "), "config:\n" + textwrap.indent(PROFILES, "  "), ARGS):
            self.assert_packs("replicas: 2\n" + values.replace("Least", "Most"))
            self.assertRegex(self.call("replicas: 2\n" + values.replace("Least", "Mots"), "validate file").stdout,
                             rf"file:{len(values.splitlines()) + 1}:\d+: error: .*MotsAllocated")

    def test_every_style_of_text_is_rewritten(self):
        for text in embedded(HEAD + PROFILES):
            with self.subTest(text):
                done = self.call(
                    text, "suggest -f cluster --fixed-nodes --runs 3 --assume-complete -c file --output-dir out"
                )
                self.assertNotIn("cannot be", " ".join(done.stdout.split()))
                self.assertIn("MostAllocated", (self.folder / "out/scheduler.yaml").read_text())

    def test_templates_are_called_what_they_are(self):
        for text, way in (
            (f"locals {{\n  packer = <<-END\n{textwrap.indent(HEAD, '    ')}  END\n}}\n", "terraform console"),
            ("{% if leader %}\n" + HEAD + "{% endif %}\n", "Jinja"),
            ("{{- if .Values.on }}\n" + HEAD + "{{- end }}\n", "helm template"),
            (HEAD + "parallelism: {{ .Values.threads }}\n", "helm template"),
            (HEAD + "parallelism: ${THREADS}\n", "envsubst"),
        ):
            for line in ("validate file", "explain deployment/w0 -f cluster -c file"):
                done = self.call(text, line)
                self.assertEqual(done.returncode, 4)
                self.assertIn(way, done.stdout + done.stderr)

    def test_validate_promises_only_what_migrate_does(self):
        old = HEAD.replace("/v1", "/v1beta3")
        for text in (f"{MAP}|\n{textwrap.indent(old, '    ')}", old + "parallelism: -1\n"):
            self.assertEqual(self.call(text, "migrate file").returncode, 4)
            self.assertIn("; see `tightfit migrate` [", self.call(text, "validate file").stdout)
