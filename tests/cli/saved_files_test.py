# SPDX-License-Identifier: Apache-2.0
"""Files as tools and people really save them give the result of the clean file."""
import json

from launcher import launch
from small_cluster import hpa, node, pod, pod_metrics, run, said, workload


def test_a_list_of_pod_metrics_may_have_sorted_keys():
    sample = pod_metrics("web-1", "30s", main={"cpu": "900m"})
    clean = {"kind": sample.pop("kind") + "List", "apiVersion": sample.pop("apiVersion"), "items": [sample]}
    target = {"name": "cpu", "target": {"type": "Utilization", "averageUtilization": 50}}
    items = [node("a"), workload("web"), pod("web-1", "a", since="2026-11-01T00:00:00Z"),
             hpa(maxReplicas=9, metrics=[{"type": "Resource", "resource": target}])]
    plain, by_key = (said(items, "hpa", "explain", "-f", "m", m=json.dumps(clean, sort_keys=each)) for each in (0, 1))
    assert plain == by_key
    assert "0.9 of 1 core" in plain


def test_the_heading_of_a_series_may_have_another_case():
    metric = {"metric": {"name": "queue_depth"}, "target": {"type": "AverageValue", "averageValue": "10"}}
    items = [workload("web"), hpa(maxReplicas=9, metrics=[{"type": "External", "external": metric}])]
    plain, upper = (run(items, "hpa", "replay", "--series", "m", "-o", "json", m=f"time,{name}\n0,10\n60,70\n600,70\n")
                    for name in ("queue_depth", "Queue_Depth"))
    assert (upper.returncode, upper.stdout, upper.stderr) == (0, plain.stdout, plain.stderr)


def test_braces_in_a_comment_make_no_template():
    text = "apiVersion: kubescheduler.config.k8s.io/v1\nkind: KubeSchedulerConfiguration\n profiles: []{}\n"
    plain, remarked = (launch("validate", "-", input=text.format(each)) for each in ("", " # was {{ .Values.x }}"))
    assert plain.returncode == remarked.returncode != 0
    assert "template" not in remarked.stdout + remarked.stderr
