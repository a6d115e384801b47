# SPDX-License-Identifier: Apache-2.0
"""The command line gives the scores of kube-scheduler's three strategies."""

import pytest
from small_cluster import document, node, pod, scheduler_config

SHAPE = {"shape": [{"utilization": 0, "score": 2}, {"utilization": 100, "score": 10}]}


@pytest.mark.parametrize(
    ("strategy", "expected"),
    [
        ({"type": "LeastAllocated"}, 75),
        ({"type": "MostAllocated"}, 25),
        ({"type": "RequestedToCapacityRatio", "requestedToCapacityRatio": SHAPE}, 40),
    ],
)
def test_a_pod_that_takes_a_quarter_of_a_node(strategy, expected):
    args = {"scoringStrategy": strategy | {"resources": [{"name": "cpu", "weight": 1}]}}
    config = scheduler_config(profiles=[{"pluginConfig": [{"name": "NodeResourcesFit", "args": args}]}])
    items = [node("a", cpu="4"), node("b", cpu="4"), pod("web-0", cpu="1")]
    plugins = document(items, "explain", "web-0", "-c", "own", own=config)["nodes"][0]["plugins"]
    assert [each["score"] for each in plugins if each["name"] == "NodeResourcesFit"] == [expected]
