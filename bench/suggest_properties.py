# SPDX-License-Identifier: Apache-2.0
"""Judges the answers of `tightfit suggest` on one cluster by six properties.

It needs only the members of the JSON that every release has, so it can judge older programs too.
"""
import dataclasses
import difflib
import html
import json
import pathlib
import re
import subprocess
import tempfile
import textwrap
from collections.abc import Iterator

from suggest_clusters import HEAD, Case, Cluster, Object

PROPERTIES = {
    1: "the written file equals today's, except for the scoring",
    2: "every printed step is one that the provider allows",
    3: "advice that has been applied is not given again",
    4: "names and an unused resource change no verdict; another order or a small pod changes only a marginal one",
    5: "headline, table, JSON and picture show the same figures",
    6: "no option is recommended when a caveat could reverse it",
}

SCORING_KEYS = {
    "percentageOfNodesToScore",
    "plugins",
    "preScore",
    "score",
    "enabled",
    "disabled",
    "name",
    "weight",
    "pluginConfig",
    "args",
    "apiVersion",
    "kind",
    "scoringStrategy",
    "type",
    "resources",
    "largestNode",
    "scarceResources",
    "scarceNodeLabels",
    "deviceClasses",
    "resource",
    "rules",
    "requests",
    "notRequests",
    "addedAffinity",
    "preferredDuringSchedulingIgnoredDuringExecution",
    "preference",
    "matchExpressions",
    "key",
    "operator",
    "values",
}

# What each step looks like, and the providers that allow it.
OWN_SCHEDULER = ("self-managed", "k3s")
STEPS = {
    r"[Gg]ive (it|that file) to|[Aa]dd (the lines above|these lines) to the scheduler's": OWN_SCHEDULER,
    r"Start cluster-autoscaler|kubectl edit": (*OWN_SCHEDULER, "eks"),
    r"aws eks ": ("eks",),
    r"az aks |aks\.yaml": ("aks",),
    r"gcloud ": ("gke",),
    r"oc patch ": ("openshift",),
    r"helm ": (*OWN_SCHEDULER, "eks", "aks", "gke", "openshift"),
}

HIGH_NODE_UTILIZATION = HEAD + """\
profiles:
  - plugins:
      score: {enabled: [{name: NodeResourcesFit, weight: 5}], disabled: [{name: NodeResourcesBalancedAllocation}]}
    pluginConfig: [{name: NodeResourcesFit, args: {scoringStrategy: {type: MostAllocated}}}]
"""


@dataclasses.dataclass
class Asker:
    tightfit: str
    flags: list[str]

    def text(self, case: Case, *words: str) -> str:
        cluster = Cluster(case)
        with tempfile.TemporaryDirectory() as folder:
            pathlib.Path(folder, "cluster.json").write_text(
                json.dumps({"apiVersion": "v1", "kind": "List", "items": cluster.items})
            )
            pathlib.Path(folder, "today.yaml").write_text(case.configuration)
            today = ["-c", "today.yaml"] if case.configuration and case.today != "our chart" else []
            command = [
                self.tightfit,
                "suggest",
                "-f",
                "cluster.json",
                "--price=0.4",
                "--currency=USD",
                *today,
                *cluster.flags(),
                *self.flags,
                *words,
            ]
            done = subprocess.run(
                command, cwd=folder, stdin=subprocess.DEVNULL, capture_output=True, text=True, check=False
            )
        if done.returncode != 0:
            raise SystemExit(f"{case}: suggest exits with {done.returncode}: {done.stderr}")
        return done.stdout

    def document(self, case: Case) -> Object:
        answer: Object = json.loads(self.text(case, "-o", "json"))
        return answer


def advised(answer: Object, advice: tuple[str, ...] = ("do",)) -> list[tuple[str, str]]:
    return sorted((step["kind"], step["name"]) for step in answer["steps"]
                  if step["advice"] in advice and step["kind"] in ("NodeAutoscaler", "Scheduler", "Threshold"))


def written_configuration(answer: Object) -> str:
    """Returns the first file that `suggest` writes, without the object of AKS around it."""
    text: str = answer["files"][0]["text"] if answer["files"] else ""
    return textwrap.dedent(text.split("rawConfig: |\n")[-1])


def lines_of(answer: Object, option: str = "") -> list[str]:
    """Returns the steps of all routes, or of those for one option."""
    routes = [each for each in answer.get("routes", []) if option in ("", each["option"])]
    return [line for each in routes or [answer] for line in each["next"]]


def check_file(case: Case, answer: Object) -> Iterator[str]:
    steps = " ".join(line.removeprefix("# ") for line in lines_of(answer))
    if not case.configuration:
        if re.search(r"[Gg]ive (it|that file) to|kubectl apply", steps):
            yield "it says to replace a file that it has not seen"
        return
    if not answer["files"]:
        return
    for line in difflib.ndiff(case.configuration.splitlines(), written_configuration(answer).splitlines()):
        key = re.match(r"\+ [ -]*(\w+):", line)
        if line.startswith("- "):
            yield f"the file lacks the line {line[2:].strip()!r}"
        elif key and key[1] not in SCORING_KEYS:
            yield f"the file gains the line {line[2:].strip()!r}"


def check_steps(case: Case, answer: Object) -> Iterator[str]:
    steps = " ".join(line.removeprefix("# ") for line in lines_of(answer))
    for pattern, providers in STEPS.items():
        if case.provider not in providers and (found := re.search(pattern, steps)):
            yield f"{case.provider} does not allow {found[0]!r}"
    if case.today == "our chart" and "helm install" in steps:
        yield "it installs a chart that runs"
    if case.has_profile_on and "--autoscaling-profile" in steps:
        yield "it turns on a profile that is on"
    if case.provider == "gke-autopilot" and answer["saving"]["percent"] != 0:
        yield "it gives a saving where nodes are not billed"


def after_advice(case: Case, answer: Object) -> Case:
    """The pods stay where they are, which leaves most reason to repeat the advice."""
    kinds = dict(advised(answer))
    if case.autoscaler == "none" and kinds.keys() & {"NodeAutoscaler", "Threshold"}:
        case = dataclasses.replace(case, autoscaler="cluster-autoscaler")
    if "Threshold" in kinds:
        case = dataclasses.replace(case, threshold=answer["threshold"])
    if "Scheduler" not in kinds:
        return case
    if kinds["Scheduler"] == "optimize-utilization":
        return dataclasses.replace(case, has_profile_on=True)
    if kinds["Scheduler"] == "HighNodeUtilization":  # no object of a dump shows it, so the user has to say it
        return dataclasses.replace(case, configuration=HIGH_NODE_UTILIZATION)
    values = {each["name"]: each["text"] for each in answer["files"]}.get("values.yaml", "")
    chosen = next((each["name"] for each in answer.get("options", []) if each["recommended"]), "")
    first_way = next(
        line for line in lines_of(answer, chosen) if re.search(r"helm |aws eks|az aks update.*upstream|roll-out", line)
    )
    if case.today == "our chart" or first_way.startswith("helm "):
        return dataclasses.replace(
            case, today="our chart", configuration=textwrap.dedent(values.split("\nconfig:\n")[1])
        )
    return dataclasses.replace(case, configuration=written_configuration(answer))


def check_repetition(asker: Asker, case: Case, answer: Object) -> Iterator[str]:
    # To remove empty nodes is no setting: it stays advised for as long as those nodes are there.
    given = {step for step in advised(answer) if step[1] != "remove empty nodes"}
    if given:
        for _, name in given & set(advised(asker.document(after_advice(case, answer)))):
            yield f"it advises {name} again"


def check_stability(asker: Asker, case: Case, answer: Object) -> Iterator[str]:
    def verdict(of: Object) -> tuple[object, ...]:
        # A verdict names the policy, and not the terms that come with it.
        return [(kind, name.split(" + ")[0]) for kind, name in advised(of, ("do", "check"))], of["certain"]

    renamed = asker.document(dataclasses.replace(case, is_renamed=True))
    if verdict(renamed) != verdict(answer):
        yield f"with other names {verdict(answer)} becomes {verdict(renamed)}"
    # Objects are sorted by their names, so in another order the same seeds give other runs.
    for change, changed in (("in another order", dataclasses.replace(case, is_reordered=True)),
                            ("with one more small pod", dataclasses.replace(case, has_small_pod=True))):
        other = asker.document(changed)
        if verdict(other) != verdict(answer) and "marginal" not in answer["verdict"] + other["verdict"]:
            yield f"{change} {verdict(answer)} becomes {verdict(other)}"


def whole(percent: float) -> int:
    return int(percent + (0.5 if percent > 0 else -0.5))


def check_figures(asker: Asker, case: Case, answer: Object) -> Iterator[str]:
    headline = re.search(r"aves? about (-?\d+)% \((\S+) USD a month\)", answer["verdict"])
    told = answer.get("lastingSaving") or answer["saving"]
    if headline and (int(headline[1]), headline[2]) != (whole(told["percent"]), told["monthlyPrice"]):
        yield f"the headline has {headline[0]!r}, and the JSON {told}"
    rows = (
        answer["options"][1:] if "options" in answer else [step for step in answer["steps"] if step["advice"] == "do"]
    )
    if not rows:
        return
    # Each format costs a forecast, so the clusters take turns. The page has the table and the picture.
    form = ["table", "html", "svg"][case.seed % 3]
    shown = asker.text(case, "-o", form)
    flat = " ".join(
        html.unescape(re.sub(r"<(style|title|script)>.*?</\1>|<[^>]*>", " ", shown, flags=re.DOTALL)).split()
    )
    if headline and headline[0] not in flat:
        yield f"-o {form} lacks the headline's {headline[0]!r}"
    for row in rows:
        saving = row.get("lastingSaving") or row["saving"]
        # Older releases round the JSON and the table apart, so a half may go either way.
        percent = "|".join(
            {str(whole(saving["percent"] + off)) for off in ((0,) if "options" in answer else (-0.05, 0.05))}
        )
        name, money = re.escape(row["name"]), re.escape(saving["monthlyPrice"])
        if name == "both":  # only the JSON and older releases have this name
            name = r"(both|\S+ \+ \S+)"
        cells = rf"({percent})% (-?\d+( to -?\d+)?% )?{money}"
        if any(each.get("lastingSaving") for each in rows):
            cells = f"{cells if row['lastingSaving'] else '-'} {whole(row['saving']['percent'])}%"
        in_table = rf"{name} (do )?{cells} {row['nodes']:.1f}"
        cost = f"costs {100 - whole(saving['percent'])}%, saves {money} USD"
        in_picture = rf"{name} (\([\w ]+\) )?({cost}|(saves|adds) ({percent})%(, {money} USD|(?!,)))"
        for place, pattern in [("table", in_table)] * (form != "svg") + [("picture", in_picture)] * (form != "table"):
            if not re.search(pattern, flat):
                yield f"the {place} of -o {form} differs from the JSON for {row['name']}"
    if (
        headline
        and "options" not in answer
        and sum(float(row["saving"]["monthlyPrice"]) for row in rows) != float(headline[2])
    ):
        yield "the rows do not add up to the headline"


def check_caveats(case: Case, answer: Object) -> Iterator[str]:
    recommends = (
        advised(answer)
        or answer["verdict"].startswith("Change nothing")
        or any(each["recommended"] for each in answer.get("options", []))
    )
    if recommends and not answer["certain"]:
        yield "it recommends although it is not sure"
    elif recommends and (case.dump == "few pods" or case.load == "jobs") and "placed again" not in answer["verdict"]:
        yield "it recommends although the forecast cannot model this input"
    if case.dump == "few pods" and answer["saving"]["percent"] != 0:
        yield "it gives a saving for an input that lacks most pods"


def violations(asker: Asker, case: Case) -> tuple[Object, dict[int, str]]:
    """Returns the answer, and the first violation of each property that has one."""
    answer = asker.document(case)
    checks = [check_file(case, answer), check_steps(case, answer), check_repetition(asker, case, answer),
              check_stability(asker, case, answer), check_figures(asker, case, answer), check_caveats(case, answer)]
    found = {number: next(check, "") for number, check in zip(PROPERTIES, checks, strict=True)}
    return answer, {number: text for number, text in found.items() if text}
