# SPDX-License-Identifier: Apache-2.0
"""Draws small clusters over the axes that decide what `tightfit suggest` may advise."""
import dataclasses
import random
from typing import Any

Object = dict[str, Any]

GPU = "nvidia.com/gpu"
GKE_SCHEDULER = "gke.io/optimize-utilization-scheduler"
THRESHOLD_FLAG = "scale-down-utilization-threshold"

# The label that the provider gives to nodes, and the version of its kubelets.
PROVIDERS = {
    "self-managed": ({}, "v1.36.1"),
    "eks": ({"eks.amazonaws.com/nodegroup": "main"}, "v1.36.1-eks-113cf36"),
    "aks": ({"kubernetes.azure.com/agentpool": "main"}, "v1.36.1"),
    "gke": ({"cloud.google.com/gke-nodepool": "main"}, "v1.36.1-gke.1200"),
    "gke-autopilot": ({"cloud.google.com/gke-nodepool": "main"}, "v1.36.1-gke.1200"),
    "openshift": ({"node.openshift.io/os_id": "rhcos"}, "v1.36.1"),
    "k3s": ({}, "v1.36.1+k3s1"),
}

HEAD = "apiVersion: kubescheduler.config.k8s.io/v1\nkind: KubeSchedulerConfiguration\n"
SPREADING = """\
      - name: PodTopologySpread  # the zones matter more than the hosts
        args:
          defaultingType: List
          defaultConstraints:
            - {maxSkew: 3, topologyKey: topology.kubernetes.io/zone, whenUnsatisfiable: ScheduleAnyway}
"""
CONFIGURATIONS = {
    "none": "",
    "one profile": f"""\
# The platform team keeps this file.
{HEAD}clientConnection:
  qps: 80
profiles:
  - schedulerName: default-scheduler
    pluginConfig:
{SPREADING}""",
    "two profiles": f"""\
{HEAD}profiles:
  - schedulerName: default-scheduler
  # Reports must stay off the nodes for databases.
  - schedulerName: reports
    pluginConfig:
      - name: NodeAffinity
        args:
          addedAffinity:
            requiredDuringSchedulingIgnoredDuringExecution:
              nodeSelectorTerms:
                - matchExpressions:
                    - {{key: disk, operator: DoesNotExist}}
""",
    "our chart": f"""\
{HEAD}leaderElection:
  resourceName: packer
profiles:
  - schedulerName: tightfit
    pluginConfig:
{SPREADING}""",
}


@dataclasses.dataclass(frozen=True)
class Case:
    """A point on the axes. The seed decides the sizes, and the last five members vary one cluster."""
    seed: int
    provider: str
    autoscaler: str  # "none", "cluster-autoscaler", "karpenter" or "fixed nodes"
    today: str  # a key of CONFIGURATIONS
    load: str  # "services", "jobs" or "GPUs"
    dump: str  # "complete", "no budgets" or "few pods"
    configuration: str  # today's text
    threshold: float | None = None  # of cluster-autoscaler, if it is not the default
    has_profile_on: bool = False  # that of GKE
    is_renamed: bool = False  # objects have other names, and nodes an extended resource that no pod requests
    is_reordered: bool = False  # the names sort in the opposite order
    has_small_pod: bool = False

    def title(self) -> str:
        return f"{self.seed:3} {self.provider}, {self.autoscaler}, {self.today}, {self.load}, {self.dump}"

    def name(self, kind: str, number: int) -> str:
        return f"{kind}{'z' * self.is_renamed}{999 - number if self.is_reordered else 100 + number}"


def draw_case(seed: int) -> Case:
    """Returns a combination that can exist: most providers take no scheduler configuration, for example."""
    draw = random.Random(f"axes {seed}")
    provider = [*PROVIDERS, "self-managed", "eks", "gke"][seed % 10]
    autoscalers = ["none", "cluster-autoscaler", "cluster-autoscaler", "fixed nodes"]
    autoscaler = draw.choice(autoscalers + ["karpenter"] * (provider in ("self-managed", "eks", "aks")))
    today = draw.choice(
        list(CONFIGURATIONS) if provider in ("self-managed", "aks", "k3s") else ["none", "none", "our chart"]
    )
    if provider == "gke-autopilot":
        autoscaler, today = "cluster-autoscaler", "none"
    return Case(
        seed,
        provider,
        autoscaler,
        today,
        draw.choice(["services"] * 4 + ["jobs", "GPUs"]),
        draw.choice(["complete"] * 6 + ["no budgets", "few pods"]),
        CONFIGURATIONS[today],
        has_profile_on=provider == "gke-autopilot" or (provider == "gke" and today == "none" and draw.random() < 0.25),
    )


class Cluster:
    """Has 6 to 9 nodes that are 35 to 70 % full, with pods spread as kube-scheduler's defaults do it."""

    def __init__(self, case: Case) -> None:
        self.case, self.draw = case, random.Random(case.seed)
        self.items: list[Object] = []
        self.free: list[Object] = []
        self.workloads = 0
        sizes, has_disks = self.draw.choice([[8], [8], [4, 8, 16]]), self.draw.random() < 0.25
        for number in range(self.draw.randint(6, 9)):
            self.add_node(number, self.draw.choice(sizes), {"disk": "ssd"} if has_disks and number < 2 else {})
        self.add_system_pods()
        if has_disks:
            self.deploy(2, 1800, selector={"disk": "ssd"})
        for _ in range(3 if case.load == "GPUs" else 0):
            self.deploy(self.draw.randint(1, 3), self.draw.choice([1000, 2000]), self.draw.choice([1, 1, 2, 4]))
        left = (1 - self.draw.uniform(0.35, 0.7)) * sum(node["all"] for node in self.free)
        while sum(node["cpu"] for node in self.free) > left and not (case.dump == "few pods" and self.workloads):
            self.deploy(
                1 if case.dump == "few pods" else self.draw.choice([1, 2, 3, 3, 5]), self.draw.randrange(600, 2600, 100)
            )
        if case.has_small_pod:
            self.deploy(1, 10)
        if case.dump == "few pods":
            self.keep_pods_of_one_namespace()
        if case.dump == "complete":
            self.add("policy/v1", "PodDisruptionBudget", "budget", "team", status={"disruptionsAllowed": 1},
                     spec={"maxUnavailable": 1, "selector": {"matchLabels": {"app": case.name("app", 1)}}})

    def flags(self) -> list[str]:
        """Returns what the user has to tell, because the objects do not show it."""
        case = self.case
        if case.autoscaler == "fixed nodes":
            return ["--fixed-nodes"]
        # Frequent rollouts empty nodes without any change, so that little advice would be left to check.
        rollouts = ["--rollout-interval=14d"] if case.autoscaler == "cluster-autoscaler" and case.seed % 2 == 0 else []
        if case.autoscaler == "cluster-autoscaler" and (self.hides_autoscaler() or case.dump == "few pods"):
            return ["--autoscaler-flag", f"{THRESHOLD_FLAG}={case.threshold or 0.5}", *rollouts]
        return rollouts

    def hides_autoscaler(self) -> bool:
        return self.case.provider in ("aks", "gke", "gke-autopilot")

    def add(self, version: str, kind: str, name: str, namespace: str = "", **fields: Any) -> Object:
        self.items.append(
            {
                "apiVersion": version,
                "kind": kind,
                "metadata": {"name": name, **({"namespace": namespace} if namespace else {})},
                **fields,
            }
        )
        metadata: Object = self.items[-1]["metadata"]
        return metadata

    def add_node(self, number: int, cores: int, own_labels: dict[str, str]) -> None:
        case = self.case
        name = ("gk3-" if case.provider == "gke-autopilot" else "") + case.name("node", number)
        of_provider, version = PROVIDERS[case.provider]
        labels = {
            "kubernetes.io/hostname": name,
            "topology.kubernetes.io/zone": "abc"[number % 3],
            **of_provider,
            **own_labels,
        }
        if case.autoscaler == "karpenter":
            labels["karpenter.sh/nodepool"] = "main"
        gpus = 4 if case.load == "GPUs" and number % 2 else 0
        allocatable = {
            "cpu": str(cores),
            "memory": f"{4 * cores}Gi",
            "pods": "110",
            **({GPU: str(gpus)} if gpus else {}),
            **({"vpc.amazonaws.com/pod-eni": "9"} if case.is_renamed else {}),
        }
        status = {
            "allocatable": allocatable,
            "nodeInfo": {"kubeletVersion": version},
            "images": [{"names": ["pause:3"], "sizeBytes": 300000}],
        }
        self.add("v1", "Node", name, status=status)["labels"] = labels
        self.free.append({"name": name, "cpu": cores * 1000, "all": cores * 1000, GPU: gpus, "labels": labels})

    def add_pod(
        self, app: str, number: int, node: Object, namespace: str, kind: str, container: Object, **spec: Any
    ) -> Object:
        status = {"phase": "Running", "conditions": [{"type": "Ready", "status": "True"}]}
        metadata = self.add(
            "v1",
            "Pod",
            f"{app}-{number}",
            namespace,
            status=status,
            spec={"nodeName": node["name"], "containers": [{"name": "main", "image": "app:1", **container}], **spec},
        )
        owner = {"apiVersion": "batch/v1" if kind == "Job" else "apps/v1", "kind": kind, "controller": True,
                 "name": f"{app}-5c8d7" if kind == "ReplicaSet" else app}
        metadata.update(labels={"app": app}, ownerReferences=[owner])
        return metadata

    def add_system_pods(self) -> None:
        case = self.case
        small = {"resources": {"requests": {"cpu": "50m", "memory": "64Mi"}}}
        for number, node in enumerate(self.free):
            self.add_pod(
                "proxy",
                number,
                node,
                "kube-system",
                "DaemonSet",
                small,
                tolerations=[{"operator": "Exists"}],
                priority=2000001000,
            )
        if case.autoscaler == "cluster-autoscaler" and not self.hides_autoscaler():
            command = ["./cluster-autoscaler", f"--{THRESHOLD_FLAG}={case.threshold or 0.5}"]
            self.add_pod(
                "cluster-autoscaler",
                0,
                self.free[0],
                "operators",
                "ReplicaSet",
                {**small, "image": "registry.k8s.io/autoscaling/cluster-autoscaler:v1.36.0", "command": command},
            )
        if case.today == "our chart":
            labels = {"app.kubernetes.io/name": "packer", "tightfit.dev/scheduler": "none"}
            self.add_pod("packer", 0, self.free[0], "operators", "ReplicaSet", {**small, "name": "tightfit-scheduler"})[
                "labels"
            ] = labels
            self.add(
                "v1", "ConfigMap", "packer-config", "operators", data={"scheduler-config.yaml": case.configuration}
            )

    def deploy(self, replicas: int, cpu: int, gpus: int = 0, selector: dict[str, str] | None = None) -> None:
        case = self.case
        self.workloads += 1
        is_report = case.today == "two profiles" and self.workloads % 4 == 0
        scheduler = ("reports" if is_report else "tightfit" if case.today == "our chart" else
                     GKE_SCHEDULER if case.has_profile_on else "default-scheduler")
        requests = {"cpu": f"{cpu}m", "memory": f"{3 * cpu}Mi", **({GPU: str(gpus)} if gpus else {})}
        for number in range(replicas):
            fitting = [
                node
                for node in self.free
                if node["cpu"] >= cpu + 200
                and node[GPU] >= gpus
                and (selector or {}).items() <= node["labels"].items()
                and not (is_report and "disk" in node["labels"])
            ]
            if not fitting:
                return
            node = max(fitting, key=lambda each: each["cpu"] / each["all"] + self.draw.random() / 4)
            node["cpu"] -= cpu
            node[GPU] -= gpus
            self.add_pod(
                case.name("app", self.workloads),
                number,
                node,
                "team",
                "Job" if case.load == "jobs" and self.workloads % 3 else "ReplicaSet",
                {"resources": {"requests": requests, "limits": requests}},
                nodeSelector=selector or {},
                schedulerName=scheduler,
            )

    def keep_pods_of_one_namespace(self) -> None:
        """This is what kubectl prints without -A."""
        self.items = [item for item in self.items if item["metadata"].get("namespace", "team") == "team"]
