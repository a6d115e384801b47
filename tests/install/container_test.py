#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Follows configs/deploy/Containerfile without a container engine, as root, and starts what it makes.

An image is a folder with Debian in it; for the official one of Go the same with a compiler and this
machine's Go, whose caches it uses. Arguments are those of --build-arg, such as KUBERNETES=1.35.
"""
import fnmatch
import json
import pathlib
import re
import shlex
import shutil
import subprocess
import sys
import tempfile

from debian_root import ROOT, inside, start

CONTAINERFILE = ROOT / "configs/deploy/Containerfile"
GO_PACKAGES = "g++ libc6-dev make pkg-config git ca-certificates".split()
CACHES = {"GOMODCACHE": "/go/pkg/mod", "GOCACHE": "/root/.cache/go-build", "GOROOT": "/usr/local/go"}


def go_env(name):
    return subprocess.run(["go", "env", name], check=True, text=True, stdout=subprocess.PIPE).stdout.strip()


def context(target):
    """Copies the repository without the files in .dockerignore."""
    rules = [line for line in (ROOT / ".dockerignore").read_text().splitlines() if line and line[0] != "#"]

    def ignored(path):
        parts = path.relative_to(ROOT).parts
        result = False
        for rule in rules:
            pattern = rule.removeprefix("!")
            if any(fnmatch.fnmatch("/".join(parts[:n]), pattern) for n in range(1, len(parts) + 1)):
                result = not rule.startswith("!")
        return result

    shutil.copytree(ROOT, target, dirs_exist_ok=True, symlinks=True,
                    ignore=lambda folder, names: [n for n in names if ignored(pathlib.Path(folder) / n)])
    size = sum(file.stat().st_size for file in target.rglob("*") if file.is_file())
    print(f"the context has {size / 1e6:.1f} MB")
    if size > 10e6:
        sys.exit("container_test: the context is larger than the sources are: see .dockerignore")


class Images:
    """The images of one run by stage name."""

    def __init__(self, scratch):
        self.scratch, self.stages = scratch, {}

    def start(self, name, stage):
        image = self.scratch / f"image-{len(self.stages)}"
        if re.search(r"/golang:[\d.]+-bookworm$", name):
            start(image, GO_PACKAGES)
        elif name.endswith("/debian:bookworm-slim"):
            start(image)
        else:
            sys.exit(f"container_test: does not know the image {name}")
        self.stages[stage or str(len(self.stages))] = image
        return image


def follow(scratch, arguments, containerfile=CONTAINERFILE):
    """Executes each line; returns the last image and its entry point."""
    images, image, workdir, entrypoint = Images(scratch), None, "/", None
    text = re.sub(r"\\\n", "", containerfile.read_text())
    for line in text.splitlines():
        if not line or line.startswith("#"):
            continue
        print(line, flush=True)
        instruction, rest = line.split(maxsplit=1)
        words = rest.split()
        if instruction == "FROM":
            image, workdir = images.start(words[0], words[2] if len(words) > 2 else ""), "/"
        elif instruction == "ARG":
            arguments.setdefault(*rest.split("="))
        elif instruction == "WORKDIR":
            workdir = rest
            (image / rest[1:]).mkdir(parents=True, exist_ok=True)
        elif instruction == "COPY" and words == [".", "."]:
            context(image / workdir[1:])
        elif instruction == "COPY" and words[0].startswith("--from="):
            source = images.stages[words[0].removeprefix("--from=")]
            (image / words[-1].rpartition("/")[0][1:]).mkdir(parents=True, exist_ok=True)
            for file in words[1:-1]:
                shutil.copy2(source / file[1:], image / words[-1][1:])
        elif instruction == "RUN":
            binds, environment = [], {}
            if rest.startswith("--mount="):  # This machine's caches stand in for the engine's.
                rest = re.sub(r"--mount=\S+\s+", "", rest)
                binds = [(go_env(name), path) for name, path in CACHES.items()]
                environment = {"PATH": "/usr/local/go/bin:/usr/sbin:/usr/bin:/sbin:/bin", "GOTOOLCHAIN": "local",
                               "GOMODCACHE": CACHES["GOMODCACHE"], "GOPROXY": go_env("GOPROXY"),
                               **arguments}
            inside(image, rest, binds, workdir=workdir, environment=environment, stdout=subprocess.DEVNULL)
        elif instruction == "ENTRYPOINT":
            entrypoint = shlex.join(json.loads(rest))
        else:
            sys.exit(f"container_test: does not know {line}")
    inside(image, "cd /usr/share/doc/tightfit && test -s LICENSE && test -s NOTICE")
    return image, entrypoint


def main():
    arguments = dict(argument.split("=") for argument in sys.argv[1:])
    with tempfile.TemporaryDirectory(prefix="tightfit-container-") as scratch:
        image, entrypoint = follow(pathlib.Path(scratch), arguments)
        # As kubeadm's static pod: root, with a kubeconfig that nobody else may read.
        secret = image / "etc/kubernetes/scheduler.conf"
        secret.parent.mkdir()
        secret.write_text('{"apiVersion": "v1", "kind": "Config"}')
        secret.chmod(0o600)
        inside(image, "test -s /etc/ssl/certs/ca-certificates.crt && cat /etc/kubernetes/scheduler.conf >/dev/null")
        version = inside(image, "kube-scheduler --version", stdout=subprocess.PIPE).stdout
        print(version, end="")
        if not re.search(rf"^tightfit .*\nKubernetes v{arguments['KUBERNETES']}\.\d+(-[\w.]+)?\n$", version):
            sys.exit("container_test: the versions are not as they should be")
        # As the second scheduler's Deployment.
        deployment = (ROOT / "configs/deploy/second-scheduler/scheduler.yaml").read_text()
        user = re.search(r"runAsUser: (\d+)", deployment)[1]
        for program in (entrypoint, "/bin/kube-scheduler"):  # the second as OpenShift's operator
            inside(image, program + " --help", user=f"--userspec={user}:{user}", stdout=subprocess.DEVNULL)
    print("the image's scheduler starts, as root and as the Deployment's user")
    with tempfile.TemporaryDirectory(prefix="tightfit-container-") as scratch:
        image, entrypoint = follow(pathlib.Path(scratch), {}, ROOT / "configs/deploy/autoscaler/Containerfile")
        inside(image, entrypoint + " --help", stdout=subprocess.DEVNULL)


if __name__ == "__main__":
    main()
