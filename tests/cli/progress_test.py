# SPDX-License-Identifier: Apache-2.0
"""Checks what commands show only on a terminal: progress, and a result in one line."""
import os
import pty
import time

import launcher
from small_cluster import bare_node, bare_pod, listing

TEXT = listing([bare_node("a", {"memory": "8Gi", "pods": "10"}), bare_pod("web", "default")]).encode()
CLEARED = b"\r\x1b[K"


def start(stderr, **environment):
    return launcher.start("score", "--pod", "web", "-o", "name", "-f", "-", stderr=stderr, env={**os.environ, "TERM": "xterm", **environment})


def finish(process):
    """Sends the rest of the input, for which the command waits."""
    process.stdin.write(TEXT[100:])
    process.stdin.close()
    answer = process.stdout.read()
    assert process.wait() == 0, process.returncode
    assert answer == b"node/a\n", answer


def test_on_terminal():
    terminal, end = pty.openpty()
    process = start(end)
    process.stdin.write(TEXT[:100])
    process.stdin.flush()
    shown = b""
    while b"reading: 0 MB" not in shown:  # ends by the time that ctest allows if it never comes
        shown += os.read(terminal, 1000)
    finish(process)
    os.close(end)
    while True:
        try:
            more = os.read(terminal, 1000)
        except OSError:  # the other end is closed
            break
        if not more:
            break
        shown += more
    assert shown.endswith(CLEARED), shown
    assert shown.count(b"\n") == 0, shown


def test_elsewhere():
    """There is no progress in a pipe or on a terminal that cannot clear a line."""
    for dumb in (False, True):
        terminal, end = pty.openpty() if dumb else os.pipe()
        process = start(end, **({"TERM": "dumb"} if dumb else {}))
        process.stdin.write(TEXT[:100])
        process.stdin.flush()
        time.sleep(2)  # long enough for progress to appear
        finish(process)
        os.set_blocking(terminal, False)
        try:
            shown = os.read(terminal, 1000)
        except BlockingIOError:
            shown = b""
        assert shown == b"", shown
        os.close(end)
        os.close(terminal)


def test_verdict():
    """On a terminal a valid file gives a line, too; programs get only problems."""
    head = b"apiVersion: kubescheduler.config.k8s.io/v1\nkind: KubeSchedulerConfiguration\n"
    head += b"clientConnection: {kubeconfig: /etc/kubernetes/scheduler.conf}\n"
    for more, expected in ((b"", b"No problem found.\r\n"), (b"parallelism: 0\n", b"\r\n1 error.\r\n")):
        terminal, end = pty.openpty()
        launcher.launch("validate", "-", input=head + more, stdout=end, text=False)
        shown = os.read(terminal, 1000)
        assert shown.endswith(expected), shown
        os.close(end)
        os.close(terminal)
        piped = launcher.launch("validate", "-", input=head + more, text=False).stdout
        assert piped.count(b"\n") == (1 if more else 0), piped
