#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Makes a release and uses each of its files on a minimal Debian system."""
import hashlib
import io
import pathlib
import re
import shutil
import subprocess
import sys
import tarfile
import tempfile
import time

from container_test import GO_PACKAGES
from debian_root import ROOT, inside, run, start

EXPLAIN = "tightfit explain web-7f -f"
EXAMPLE = "share/doc/tightfit/examples/cluster.json"
SHOP = "share/tightfit/examples/shop/cluster.json"


def check(condition, message):
    if not condition:
        sys.exit(f"release_test: {message}")


def output(*command, **options):
    return run(*command, stdout=subprocess.PIPE, **options).stdout


def check_archive(archive, folder):
    """The executable needs no library and contains nothing about the build machine."""
    with tarfile.open(archive) as tar:
        tar.extractall(folder)
    program = folder / archive.name.removesuffix(".tar.gz") / "bin/tightfit"
    check(str(ROOT).encode() not in program.read_bytes(), f"{program} names {ROOT}")
    check("NEEDED" not in output("readelf", "--dynamic", program), f"{program} needs a library")
    print(f"{archive.name}: {archive.stat().st_size} bytes, {program.stat().st_size} unpacked")
    return program


def check_krew(release):
    """Checks the sums and the names of files in the archives."""
    manifest = (release / "tightfit.yaml").read_text()
    platforms = re.findall(r"uri: .*/(\S+)\n +sha256: (\w+)", manifest)
    check(len(platforms) == 2 and "@" not in manifest, f"the krew manifest is not filled in:\n{manifest}")
    for name, digest in platforms:
        check(hashlib.sha256((release / name).read_bytes()).hexdigest() == digest, f"krew's sum of {name} is wrong")
        with tarfile.open(release / name) as tar:
            check(not any(member.issym() or member.islnk() for member in tar), f"{name} has links, which krew refuses")
            for pattern in re.findall(r"from: ([^,]+),", manifest):
                check(any(pathlib.PurePath(member).match(pattern) for member in tar.getnames()), f"{name} has no {pattern}")


def check_times(release):
    """The files of a package have the time of the release, not those that they have in this clone."""
    released = int(output("git", "log", "-1", "--format=%ct", cwd=ROOT))
    for package in release.glob("*.deb"):
        packed = subprocess.run(["dpkg-deb", "--fsys-tarfile", package], check=True, stdout=subprocess.PIPE).stdout
        with tarfile.open(fileobj=io.BytesIO(packed)) as tar:
            check({member.mtime for member in tar} == {released}, f"{package.name} has files of another time")


def main():
    release = ROOT / "build/dist"
    run("bash", ROOT / "configs/release/make.sh", release)
    run("sha256sum", "--check", "--quiet", "SHA256SUMS", cwd=release)
    check_krew(release)
    check_times(release)
    run("lintian", "--allow-root", "--fail-on", "error,warning", *release.glob("*_amd64.deb"))
    with tempfile.TemporaryDirectory(prefix="tightfit-release-") as scratch:
        scratch = pathlib.Path(scratch)
        program = check_archive(next(release.glob("tightfit-*-amd64.tar.gz")), scratch)
        emulated = check_archive(next(release.glob("tightfit-*-arm64.tar.gz")), scratch)
        example = str(ROOT / "configs/examples/cluster.json")
        answer = output(program, *EXPLAIN.split()[1:], example)
        check(answer.startswith("shop/web-7f would go to gpu-2"), f"unexpected answer:\n{answer}")
        check(output("qemu-aarch64", emulated, *EXPLAIN.split()[1:], example) == answer, "another answer on arm64")

        image = scratch / "debian"
        start(image, GO_PACKAGES)
        shutil.copytree(release, image / "release")
        started = time.monotonic()
        first = inside(image, f"bash release/install.sh >/dev/null && ~/.local/bin/{EXPLAIN} ~/.local/{EXAMPLE}",
                       stdout=subprocess.PIPE).stdout
        check(first == answer, f"install.sh's tightfit says:\n{first}")
        print(f"from the archive to the first answer: {time.monotonic() - started:.1f} s")
        inside(image, "apt-get -qq update && apt-get -qq install -y ./release/*_amd64.deb", stdout=subprocess.DEVNULL)
        packaged = inside(image, f"{EXPLAIN} /usr/{EXAMPLE}", stdout=subprocess.PIPE).stdout
        check(packaged == answer, f"the package's tightfit says:\n{packaged}")
        for prefix in "~/.local", "/usr":
            inside(image, f"{prefix}/bin/tightfit nodes -f {prefix}/{SHOP}", stdout=subprocess.DEVNULL)
            inside(image, f"{prefix}/bin/tightfit validate --help | grep -q '^Manual: /.*/share/doc/tightfit/docs/lint.md$'")
        shutil.copytree(ROOT / "tests/install/consumer", image / "consumer")
        inside(image, "cc consumer.c -o consumer $(pkg-config --cflags --libs tightfit) && ./consumer && "
               "cc hpa_consumer.c -o hpa $(pkg-config --cflags --libs tightfit-hpa) && ./hpa", workdir="/consumer")

        with open(next((image / "release").glob("tightfit-*-amd64.tar.gz")), "ab") as archive:
            archive.write(b"more")
        inside(image, "! bash release/install.sh", stderr=subprocess.DEVNULL)
    print("the release's archives and packages work")


if __name__ == "__main__":
    main()
