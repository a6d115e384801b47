# SPDX-License-Identifier: Apache-2.0
"""Writes the pictures of the manual that no single command prints. usage: pictures.py PATH/OF/tightfit FOLDER

nodes.svg is cut out of the page of `tightfit compare`, and results.svg shows the first table of docs/results.md.
"""
import json
import pathlib
import re
import subprocess
import sys
from collections.abc import Iterator

ROOT = pathlib.Path(__file__).resolve().parents[2]
# The replicas of each invented Deployment, and the GPUs of a replica.
DEPLOYMENTS = ((12, 1), (8, 2), (9, 1), (6, 1), (4, 2), (5, 1), (3, 2), (4, 1), (2, 2))


def picture(height: int, parts: list[str], style: str = "") -> str:
    return "\n".join([
        (f'<svg xmlns="http://www.w3.org/2000/svg" width="800" viewBox="0 0 800 {height}" font-family="sans-serif"'
         ' font-size="14">'), f"<style>{style}</style>", f'<rect width="800" height="{height}" rx="6" fill="#fff"/>',
        *parts, "</svg>\n"])


def text(x: float, y: int, words: str, weight: str = "normal") -> str:
    return f'<text x="{x:.0f}" y="{y}" fill="#1f2328" font-weight="{weight}">{words}</text>'


def inference_cluster() -> Iterator[object]:
    for i in range(18):
        labels = {"kubernetes.io/hostname": f"gpu-{i:02}", "topology.kubernetes.io/zone": "abc"[i % 3]}
        yield {"apiVersion": "v1", "kind": "Node", "metadata": {"name": f"gpu-{i:02}", "labels": labels},
               "status": {"allocatable": {"cpu": "96", "memory": "768Gi", "nvidia.com/gpu": "8", "pods": "110"}}}
    for number, (replicas, gpus) in enumerate(DEPLOYMENTS):
        owner = {"apiVersion": "apps/v1", "kind": "ReplicaSet", "name": f"model-{number}", "controller": True}
        limits = {"cpu": str(10 * gpus), "memory": f"{80 * gpus}Gi", "nvidia.com/gpu": str(gpus)}
        for i in range(replicas):
            yield {"apiVersion": "v1", "kind": "Pod",
                   "metadata": {"name": f"model-{number}-{i}", "ownerReferences": [owner]},
                   "spec": {"containers": [{"name": "model", "image": "model", "resources": {"limits": limits}}]}}


def node_map(program: str) -> str:
    page = subprocess.check_output(
        [program, "compare", "default", "pack-gpus", "-f", "-", "--assume-complete", "-o", "html"],
        input=json.dumps({"apiVersion": "v1", "kind": "List", "items": list(inference_cluster())}), text=True)
    figures = re.findall(r"<figcaption><b>([^<]+)</b>: ([^.]+)\..*?<svg class=map[^>]+>(.*?)</svg>", page, re.DOTALL)
    parts = [text(12, 112, "A square is a node with 8 GPUs. Darker nodes are fuller, and the orange bar shows the"
                           " GPUs in use.")]
    for x, (name, counts, shapes) in zip((12, 416), figures[-2:], strict=True):
        quoted = re.sub(r"class=(\w+)", r'class="\1"', shapes)
        parts += text(x, 24, f"{name}: {counts}", "bold"), f'<g transform="translate({x} 36) scale(.775)">{quoted}</g>'
    light_colours = re.findall(r"--(f\d): (#\w+)", page)[:5]
    return picture(126, parts, "".join(f".{name}{{fill:{colour}}}" for name, colour in light_colours)
                   + ".f0{fill:none;stroke:#999}.gpu{fill:#e8830c}.free{fill:#fff;stroke:#e8830c}")


def results_chart() -> str:
    table = (ROOT / "docs/results.md").read_text().split("\n| 18 GPU nodes, 3 zones")[1].split("\n\n")[0]
    headings, _, *rows = ([cell.strip() for cell in line.strip("|").split("|")] for line in table.splitlines())
    shown = [row for row in rows if row[0].startswith(("default", "MostAllocated", "stock")) or row[0] == "pack-gpus"]
    parts = [text(12, 52 + 24 * i, row[0]) for i, row in enumerate(shown)]
    for x, column in (215, "nodes"), (410, "quorum on a node"), (605, "quorum in a zone"):
        parts.append(text(x, 24, column if column == "nodes" else f"{column}, %", "bold"))
        for i, row in enumerate(shown):
            cell = row[headings.index(column)]
            width = 140 * float(cell) / (18 if column == "nodes" else 100)
            colour = "#e8830c" if row[0] == "pack-gpus" else "#5ba3d0"
            parts.append(f'<rect x="{x}" y="{39 + 24 * i}" width="{width:.1f}" height="16" fill="{colour}"/>')
            parts.append(text(x + width + 5, 52 + 24 * i, cell))
    return picture(44 + 24 * len(shown), parts)


if __name__ == "__main__":
    pathlib.Path(sys.argv[2], "nodes.svg").write_text(node_map(sys.argv[1]))
    pathlib.Path(sys.argv[2], "results.svg").write_text(results_chart())
