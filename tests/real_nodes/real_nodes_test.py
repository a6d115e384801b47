# SPDX-License-Identifier: Apache-2.0
"""The release, the chart, its scripts and the manual's static pod, under real kubelets."""

import json
import pathlib
import re
import time

import pytest
from pages import scripts
from real_cluster import (
    REGISTRY,
    REPOSITORY,
    ROOT,
    WORK,
    await_routing,
    create,
    deploy,
    items,
    kill_scheduler,
    names,
    on_node,
    ready_pods,
    sh,
    template,
    until,
)

pytestmark = pytest.mark.skipif(not WORK, reason="run: bash tests/run.sh real-nodes")

VERSION = re.search(r"^version: (.*)", (ROOT / "configs/deploy/chart/Chart.yaml").read_text(), re.MULTILINE)[1]
UPGRADE = "helm upgrade packer configs/deploy/chart -n ops --reuse-values"
UNROUTE = "bash configs/deploy/chart/unroute.sh --uninstall ops/packer"


@pytest.fixture(scope="module", autouse=True)
def published():
    """A tiny program stands in for the scheduler for arm64, and a script for gh."""
    pathlib.Path(WORK, "tiny.go").write_text("package main\nfunc main() {}\n")
    sh(f"""cd {WORK} && mkdir -p files
        CGO_ENABLED=0 GOARCH=arm64 go build tiny.go && image save images/1.37-arm64.tar tiny:1 tiny
        tar -C {ROOT}/configs/deploy --transform s,^chart,tightfit-scheduler, \\
          -czf files/tightfit-scheduler-{VERSION}.tgz chart
        (cd files && sha256sum *.tgz >SHA256SUMS)
        printf '#!/bin/sh\\necho gh "$@"' >bin/gh && chmod +x bin/gh
        image push {REPOSITORY}:0.3.0-k8s1.37 released/tightfit-scheduler
        kubectl create namespace ops --dry-run=client -o yaml | kubectl apply -f -
        kubectl label namespace ops pod-security.kubernetes.io/enforce=restricted""")
    return sh(f"bash configs/release/publish.sh v{VERSION} {REGISTRY}/Owner {WORK}/files {WORK}/images --plain-http")


@pytest.fixture(autouse=True)
def no_kubelet_kills_a_pod():
    yield
    killed = [each["message"] for each in items("events -A") if re.match("Preempting|OutOf", each.get("reason", ""))]
    sh("""helm uninstall packer -n ops --ignore-not-found --wait
        kubectl delete daemonsets --all -A; kubectl delete deployments,jobs,pdb --all
        kubectl delete priorityclass urgent --ignore-not-found; kubectl label nodes --all pool-
        kubectl delete pods --all --now""")
    until(lambda: len(items("pods -A")) == 1)
    sh("for space in default ops kube-system; do kubectl delete --raw /api/v1/namespaces/$space/events; done")
    assert killed == []


def install(chart=f"oci://{REGISTRY}/owner/charts/tightfit-scheduler --plain-http --set routing.daemonSets=true"):
    sh(f"helm install packer {chart} -n ops --set image.kubernetes=1.37,policy=pack-gpus,routing.pods=all")
    await_replicas()
    await_routing("tightfit")


def await_replicas():
    sh("kubectl rollout status -n ops deployment/packer --timeout 5m")
    until(lambda: len(ready_pods("-n ops")) == len(items("pods -n ops")) == 2)


def scheduler_of(pods):
    return {pod["spec"]["schedulerName"] for pod in pods}


def test_a_release_has_both_architectures(published):
    assert re.search(rf"gh release create v{VERSION} .*\.tgz .*/SHA256SUMS", published)
    index = sh(f"""curl -fs -H 'Accept: application/vnd.docker.distribution.manifest.list.v2+json' \\
        {REGISTRY}/v2/owner/tightfit-scheduler/manifests/{VERSION}-k8s1.37""")
    assert [each["platform"]["architecture"] for each in json.loads(index)["manifests"]] == ["amd64", "arm64"]
    assert "the sources have the version" in sh("bash configs/release/publish.sh v9.9.9 a b c", status=2)
    # `kind load image-archive` runs this command on its nodes.
    imported = on_node("node2", "ctr -n k8s.io images import --all-platforms --digests images/1.37-amd64.tar")
    assert f"docker.io/library/tightfit-scheduler:{VERSION}-k8s1.37" in imported


def test_it_packs_and_fails_over():
    install()
    pods = [pod for name in "abc" for pod in deploy(name, 2, 20)]
    assert scheduler_of(pods) == {"tightfit"}
    assert len({pod["spec"]["nodeName"] for pod in pods}) == 2
    leader = sh("kubectl get lease packer -n ops -o jsonpath={.spec.holderIdentity}")
    kill_scheduler(next(pod for pod in ready_pods("-n ops") if leader.startswith(pod["metadata"]["name"])))
    assert scheduler_of(deploy("later", 1)) == {"tightfit"}
    assert names(pods) <= names(ready_pods(""))


def expect_old_replica_to_survive(failing_values):
    sh(f"{UPGRADE} --set {failing_values}")
    until(lambda: len(ready_pods("-n ops")) == 1)
    # After any change of a pod, its kubelet renews its volumes at once.
    sh("kubectl annotate pods -n ops --all renewed=yes")
    time.sleep(10)
    kill_scheduler(*ready_pods("-n ops"))
    await_routing("tightfit")


def running_policy():
    answer = sh("tightfit suggest --fixed-nodes --assume-complete --no-files -o json </dev/null")
    return json.loads(answer)["release"]["policy"]


def test_failed_upgrades_leave_the_old_replica_whole():
    install(f"{WORK}/released/configs/deploy/chart --set image.repository={REPOSITORY}")
    before = deploy("web", 2, 10)
    expect_old_replica_to_survive("image.tag=not-pushed")
    assert scheduler_of(deploy("first", 1, 10)) == {"tightfit"}

    sh(f"{UPGRADE} --set image.tag=,policy=best-fit")
    await_replicas()
    assert running_policy() == "best-fit"

    expect_old_replica_to_survive("policy=pack-nodes,config.percentageOfNodeToScore=50")
    assert scheduler_of(deploy("second", 1, 10)) == {"tightfit"}
    assert running_policy() == "best-fit"

    sh(f"helm rollback packer -n ops && {UPGRADE} --set image.tag=0.3.0-k8s1.37")
    await_replicas()
    assert names(before) <= names(ready_pods(""))


def test_a_daemonset_is_updated_on_full_nodes():
    install()
    create("DaemonSet", template("agent", 20, priorityClassName="system-node-critical"), "kube-system")
    rollout = "kubectl rollout -n kube-system"
    sh(f"{rollout} status daemonset/agent --timeout 5m")
    kept = names(deploy("guarded", 2, 20) + ready_pods("-n ops"))
    sh("kubectl create pdb guarded --selector app=guarded --max-unavailable 0")
    create("Deployment", template("filler", 20), replicas=16)
    until(lambda: len(ready_pods("-l app=filler")) >= 7)
    for _ in range(2):
        sh(f"{rollout} restart daemonset/agent && {rollout} status daemonset/agent --timeout 8m")
    assert len(items("pods --field-selector spec.nodeName=")) >= 6
    assert kept <= names(ready_pods("-A"))

    # A node that gets this label needs the pod as a new node would.
    create("DaemonSet", template("network", nodeSelector={"pool": "new"}), "kube-system")
    sh("kubectl scale -n ops deployment/packer --replicas 0")
    await_routing("default-scheduler")
    sh("kubectl label node node3 pool=new")
    until(lambda: ready_pods("-n kube-system -l app=network"))


def test_the_undo_loses_no_pod():
    install()
    late = {"nodeSelector": {"pool": "late"}}
    create("Job", template("once", restartPolicy="Never", **late), backoffLimit=0)
    create("Pod", template("bare", schedulingGates=[{"name": "example.com/hold"}]))
    create("Deployment", template("web", **late))
    deploy("named", 1, schedulerName="tightfit")
    irreplaceable = names(items("pods -l 'app in (once,bare)'"))
    assert "still routes" in sh(UNROUTE, status=1)

    printed = sh(f"{UPGRADE} --set routing.pods=none >/dev/null && {UNROUTE}", status=1)
    assert re.search(r"(?s)bare waits, and has no controller.*once-.* its Job .*Deployment/named has", printed), printed
    assert scheduler_of(items("pods -l app=web")) == {"default-scheduler"}

    sh("""kubectl label node node2 pool=late; kubectl delete deployment named
        kubectl patch pod bare -p 'spec: {schedulingGates: null}'""")
    until(lambda: len(irreplaceable & names(ready_pods(""))) == 2)
    assert "uninstalled" in sh(UNROUTE)
    assert items("mutatingadmissionpolicies") == []


def test_restarts_wait_for_old_pods_and_stop_at_harm(tmp_path):
    def restart(workloads, flags="", status=0):
        (tmp_path / "workloads.txt").write_text("".join(f"default deployment/{each}\n" for each in workloads.split()))
        return sh(f"cp configs/deploy/restart.sh {tmp_path} && bash {tmp_path}/restart.sh --at-once 1 {flags}", status)

    # A node takes three of these pods, so there is room for two generations of the encoder, but not for three.
    sh("kubectl create priorityclass urgent --value 1000")
    web = names(deploy("web", 3, 30))
    deploy("encoder", 3, 30, stops_in=30, priorityClassName="urgent")
    assert "Waiting for the old pods" in restart("encoder", "--rounds 2")
    assert web == names(ready_pods("-l app=web"))

    deploy("filler", 3, 30)
    assert re.search("new pod filler-.* cannot be scheduled", restart("filler web", "--pending 5", status=1))
    assert "was preempted" in restart("encoder web", status=1)
    assert len(items("replicasets -l app=web")) == 1


def test_the_static_pod_and_its_rollback():
    configure, replace, roll_back = scripts("docs/deploy.md", __file__)

    def follow(script, name, is_ours):
        before = ready_pods("-n kube-system")[0]["metadata"]["uid"]
        on_node("node1", script)
        until(lambda: any(pod["metadata"]["uid"] != before for pod in ready_pods("-n kube-system")))
        assert ready_pods("-n kube-system")[0]["spec"]["containers"][0]["image"].startswith(REPOSITORY) == is_ours
        deploy(name, 1)

    follow(configure, "stock", False)
    follow(replace.replace("IMAGE", f"{REPOSITORY}:{VERSION}-k8s1.37"), "ours", True)
    follow(configure.replace("scheduler/pack.yaml", "policies/best-fit.yaml"), "policy", True)
    follow(roll_back, "back", False)
