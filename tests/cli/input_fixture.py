# SPDX-License-Identifier: Apache-2.0
"""Small clusters, and a test case that runs tightfit on them in a folder of its own."""
import json
import os
import pathlib
import subprocess
import tempfile
import unittest

from launcher import launch
from small_cluster import Object, bare_node, bare_pod, owned


def node(name: str, kubelet: str = "") -> Object:
    return bare_node(name, {"memory": "8Gi"}, nodeInfo={"kubeletVersion": kubelet})


def pod(name: str, on: str = "", namespace: str = "shop", image: str = "web", cpu: str = "1") -> Object:
    return owned(
        bare_pod(name, namespace, cpu, {"name": "main", "image": image}, nodeName=on), "ReplicaSet", "web", uid="u"
    )


def listed(items: list[Object], kind: str = "List", metadata: Object | None = None) -> str:
    """With the members in kubectl's order."""
    return json.dumps({"apiVersion": "v1", "items": items, "kind": kind, "metadata": metadata or {}}, indent=4) + "\n"


class InputCase(unittest.TestCase):
    def setUp(self) -> None:
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = pathlib.Path(folder.name)

    def write(self, name: str, text: str) -> pathlib.Path:
        path = self.folder / name
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text(text, encoding="utf-8")
        return path

    def tightfit(self, words: str, *more: str, status: int | None = 0) -> subprocess.CompletedProcess[str]:
        """PATH has the test's bin only, so no real kubectl can run."""
        done = launch(
            *words.split(),
            *more,
            cwd=self.folder,
            env={**os.environ, "PATH": str(self.folder / "bin")},
            encoding="utf-8"
        )
        if status is not None:
            self.assertEqual(done.returncode, status, done)
        return done

    def unwrapped(self, words: str, status: int = 0) -> str:
        return self.tightfit(words, status=status).stdout.replace("\n", " ")
