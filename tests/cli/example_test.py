# SPDX-License-Identifier: Apache-2.0
"""The cluster of configs/examples/shop gives sure answers, and still tells its story."""
import json
import unittest

import shop_example
from launcher import launch

# Each question, and words of its answer.
ANSWERS = {
    "suggest --no-files": "Schedule with balance-gpus, and raise the autoscaler's threshold to 0.7",
    "suggest --no-files --prices prices.csv": "Schedule with balance-gpus, and raise the autoscaler's threshold to 0.7",
    "explain": "gpu-a1 has enough nvidia.com/gpu free, but only",
    "explain deployment/assistant -n ml": "would fit nowhere",
    "explain postgres-0": "didn't match PersistentVolume's node affinity",
    "explain node/general-a4": "PodDisruptionBudget invoices has minAvailable: 1",
    "drain": "4 of 16 nodes could be drained",
    "nodes": "general-a4",
    "capacity deployment/web -n shop": "cpu runs out",
    "compare most-allocated.yaml pack-gpus --rollouts 3": "Consider pack-gpus",
    "simulate --remove-nodes europe-west4-a": "shop/deployment/invoices",
    "simulate --add-nodes auto --prices prices.csv": "gpu/europe-west4-a=1",
    "simulate --duration 7d": "node-hours",
    "simulate --pods checkout.yaml": "With maxUnavailable: 1 it finishes",
    "hpa explain -f metrics.json": "raise spec.maxReplicas to 8",
    "hpa sweep web -n shop --series web-cpu.csv": "Take averageUtilization",
}
# A fact about the cluster, which drain always mentions.
PENDING = "warning: the cluster already has 1 pending pod for which no node fits"


def ask(question):
    return launch(*question.split(), "-f", "cluster.json", cwd=shop_example.FOLDER)


class Example(unittest.TestCase):
    def test_the_files_are_the_generators(self):
        for name, text in shop_example.files().items():
            self.assertTrue((shop_example.FOLDER / name).read_text() == text, f"{name}: run tests/cli/shop_example.py")

    def test_no_answer_has_a_caveat(self):
        for question, words in ANSWERS.items():
            with self.subTest(question):
                done = ask(question)
                self.assertEqual(done.returncode, 0, done.stderr)
                self.assertIn(words, " ".join(done.stdout.split()))
                said = (done.stdout + done.stderr).lower().replace(PENDING, "")
                self.assertNotRegex(said, "not sure|warning:|note:|marginal|probably")

    def test_pack_gpus_keeps_room_for_the_gpu_pods_and_most_allocated_does_not(self):
        def pending(config, run):
            done = ask(f"simulate -c {config} --rollouts 3 --orders 31 -o json")
            self.assertEqual(done.returncode, 0, done.stderr)
            return json.loads(done.stdout)["outcome"][run]["podsWaiting"]

        self.assertEqual(pending("pack-gpus", "highest"), 0)
        self.assertEqual(pending("most-allocated.yaml", "median"), 1)
        self.assertEqual(pending("default", "highest"), 1)
