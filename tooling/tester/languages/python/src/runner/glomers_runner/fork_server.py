"""The fork server's side of the protocol in `host/src/process/protocol.ts`."""

from __future__ import annotations

import gc
import os
import signal
from typing import NamedTuple

from . import affinity, channel


class Identity(NamedTuple):
    seed: int
    pid: int


def serve() -> Identity:
    """Forks a node for each request, and returns only in those nodes."""
    channel.receive()
    # The first request starts the server. Serve from a child process, and let the parent exit.
    if not _fork():
        channel.exit_process(0)
    # Ignore SIGCHLD, so that the kernel reaps exited nodes.
    signal.signal(signal.SIGCHLD, signal.SIG_IGN)
    # Freeze the heap. Otherwise a garbage collection in a node would write to every shared page, and the
    # kernel would have to copy them all.
    gc.collect()
    gc.freeze()
    while True:
        identity, requests = _await_fork_request()
        os.mkfifo(requests)
        if _fork():
            break
    signal.signal(signal.SIGCHLD, signal.SIG_DFL)
    fd = os.open(requests, os.O_RDONLY)
    channel.read_requests_from(fd)
    os.unlink(requests)
    # Reset the garbage collector's counters, so that a run does not depend on how many nodes were forked
    # before.
    gc.collect()
    return identity


def _await_fork_request() -> tuple[Identity, bytes]:
    """Returns the node's identity and the path of its FIFO. Other requests are answered meanwhile."""
    while True:
        (kind, *words), payload = channel.receive()
        if kind == b"fork":
            seed, pid = map(int, words)
            return Identity(seed, pid), payload
        affinity.set_affinity(kind == b"pin", *map(int, words))
        channel.reply()


def _fork() -> bool:
    """Returns True in the child."""
    pid = os.fork()
    if pid != 0:
        channel.emit("forked", pid)
        channel.reply()
    return pid == 0
