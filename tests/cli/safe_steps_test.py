# SPDX-License-Identifier: Apache-2.0
"""The steps of suggest change no workload, lose no file, and start from what the cluster really runs."""
import json

import pytest
from launcher import ROOT, launch
from small_cluster import document, listing, meta, node, owned, pod, run, said, scheduler_config, thing, workload
from steps_test import SPREADS, half_full, released, with_gpus

FIXED = ("suggest", "--fixed-nodes", "--assume-complete")


def suggest_into(folder, items):
    (folder / "cluster.json").write_text(listing(items))
    done = launch(*FIXED, "-f", "cluster.json", "--output-dir", "out", cwd=folder)
    assert done.returncode == 0, done.stderr
    return (folder / "out/workloads.txt").read_text()


def deployed(image="app:1", cpu="10m", labels=None, **spec):
    """The Deployment `odd` requests 10m of cpu, and its pod has `cpu`."""
    template = meta(workload("odd", cpu="10m", **spec), uid="u", creationTimestamp="2026-01-01T00:00:00Z")
    running = owned(pod("odd-0", "n0", cpu=cpu, **spec), "ReplicaSet", "odd-5c8d7")
    running["metadata"]["labels"] |= {"pod-template-hash": "5c8d7", **(labels or {})}
    for each in running, template["spec"]["template"]:
        each["spec"]["containers"][0]["image"] = image
    return [*half_full(), template, running]


@pytest.mark.parametrize(("odd", "reason"), [
    ({"image": "app"}, "has no fixed tag"),
    ({"image": "app:latest"}, "has no fixed tag"),
    ({"image": "registry:5000/app"}, "has no fixed tag"),
    ({"cpu": "20m"}, "it has 20m of cpu, and a new one may get 10m"),
    ({"labels": {"kubernetes.azure.com/managedby": "aks"}}, ""),
])
def test_the_list_leaves_out_what_a_restart_would_change(tmp_path, odd, reason):
    listed = suggest_into(tmp_path, deployed(**odd))
    assert "team deployment/odd" not in listed.splitlines()
    assert reason in listed


@pytest.mark.parametrize("image", ["registry:5000/app:1", "app:latest@sha256:" + "0" * 64])
def test_a_fixed_image_is_restarted(tmp_path, image):
    assert "team deployment/odd" in suggest_into(tmp_path, deployed(image)).splitlines()


def test_slow_pods_are_a_risk_until_their_time_is_given():
    slow = deployed(terminationGracePeriodSeconds=600)
    assert "ask again with --pod-stop" in said(slow, *FIXED)
    assert "ask again with --pod-stop" not in said(slow, *FIXED, "--pod-stop", "5m")
    assert "up to 1h" in run(slow, *FIXED, "--pod-stop", "2h").stderr


def test_a_reused_folder_withdraws_steps_and_loses_no_file(tmp_path):
    listed = suggest_into(tmp_path, half_full()) + "team deployment/mine\n"
    out = tmp_path / "out"
    (out / "workloads.txt").write_text(listed)
    (out / "notes.txt").write_text("mine")
    assert "deployment/" not in suggest_into(tmp_path, [node("n0"), pod("web-0", "n0")])
    assert "helm" not in (out / "steps.md").read_text()
    assert (out / ".earlier/1/workloads.txt").read_text() == listed
    assert "unroute.sh" in (out / ".earlier/1/steps.md").read_text()
    assert (out / "notes.txt").read_text() == "mine"


@pytest.mark.parametrize(("tag", "is_built"), [
    ("0.3.0-k8s1.37", True), ("v0.3.0", True), ("0.10.0-k8s1.37", False), ("mine", False),
])
def test_a_policy_is_not_given_to_an_older_image(tag, is_built):
    steps = document(with_gpus(schedulerName="tightfit") + released(SPREADS, f"ours:{tag}"), *FIXED)["next"]
    assert ("image.sh" in " ".join(steps), f"image.tag={tag}" in " ".join(steps)) == (is_built, not is_built)


def test_after_a_failed_upgrade_the_ready_pod_has_the_configuration(tmp_path):
    fit = {"name": "NodeResourcesFit", "args": {"scoringStrategy": {"type": "MostAllocated"}}}
    packs = scheduler_config(profiles=[{"schedulerName": "tightfit", "pluginConfig": [fit]}])
    old, config_map = released(SPREADS, "ours:1")
    failed = meta(released(SPREADS, "ours:typo")[0], name="packer-0", creationTimestamp="2026-12-01T13:00:00Z")
    failed["status"]["conditions"][0]["status"] = "False"
    meta(old, annotations={"tightfit.dev/scheduler-config": packs})
    meta(failed, annotations={"tightfit.dev/scheduler-config": config_map["data"]["scheduler-config.yaml"]})
    items = [node("n0"), node("n1"), failed, old, config_map, pod("web-0", schedulerName="tightfit")]
    assert "MostAllocated" in said(items, "explain", "web-0", "-o", "wide")
    stored = tmp_path / "stored.json"
    stored.write_text(run(items, "snapshot").stdout)
    assert "MostAllocated" in launch("explain", "web-0", "-o", "wide", "-f", str(stored)).stdout


@pytest.mark.parametrize(("kubelet", "is_foreign"), [("v1.34.1+k3s1", True), ("v1.34.1", False)])
def test_validate_knows_the_kubeconfig_of_another_installer(kubelet, is_foreign):
    only = node("n0")
    only["status"]["nodeInfo"] = {"kubeletVersion": kubelet}
    config = scheduler_config(clientConnection={"kubeconfig": "/etc/kubernetes/scheduler.conf"})
    assert ("k3s has it at" in said([only], "validate", "config", config=config)) == is_foreign


@pytest.mark.parametrize(("roles", "lacks"), [
    (["system:kube-scheduler"], True),
    (["system:kube-scheduler", "system:volume-scheduler"], False),
    (["of-another-file"], False),
])
def test_validate_names_missing_rights(roles, lacks):
    config = scheduler_config(profiles=[{"schedulerName": "second"}], leaderElection={"leaderElect": False})
    account = {"kind": "ServiceAccount", "name": "second", "namespace": "team"}
    objects = [
        thing("v1", "ConfigMap", "config", data={"config.yaml": config}),
        workload("second", serviceAccountName="second", volumes=[{"name": "v", "configMap": {"name": "config"}}]),
        *(thing("rbac.authorization.k8s.io/v1", "ClusterRoleBinding", role, subjects=[account], roleRef={"name": role})
          for role in roles),
    ]
    answer = said([node("n0")], "validate", "all.yaml", **{"all.yaml": "\n---\n".join(map(json.dumps, objects))})
    assert ("lack rights on storageclasses.storage.k8s.io," in answer) == lacks


@pytest.mark.parametrize(("rule", "lacks"), [
    ({}, False), ({"resourceNames": ["packer"]}, False),
    ({"resourceNames": ["other"]}, True), ({"verbs": ["get"]}, True),
])
def test_validate_checks_the_right_to_the_lease(rule, lacks):
    rbac = "rbac.authorization.k8s.io/v1"
    rules = [{"apiGroups": ["coordination.k8s.io"], "resources": ["leases"], "verbs": ["get", "update"]} | rule]
    binding = thing(rbac, "RoleBinding", "lease", subjects=[{"name": "packer"}], roleRef={"name": "lease"})
    text = (ROOT / "tests/cli/data/rules/missing-rights.yaml").read_text()
    text += "".join(f"---\n{json.dumps(each)}\n" for each in (thing(rbac, "Role", "lease", rules=rules), binding))
    assert ("may never lead" in said([node("n0")], "validate", "all", all=text)) == lacks
