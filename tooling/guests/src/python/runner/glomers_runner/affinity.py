"""Sets the cores of the simulator's thread and of the nodes, as `process/shared-core.ts` asks.

The fork server does this, and no node, because a node's garbage collector would then run at other times.
"""

from __future__ import annotations

import contextlib
import os
import sys

from .patches import replace_builtins

#: The index of `processor` among the fields after the thread's name, in proc_pid_stat(5).
PROCESSOR_FIELD = 36

#: The original, before `install` replaces it. Some systems, and some builds of Python, lack it.
_get_cores = getattr(os, "sched_getaffinity", None)


def move(is_pinned: bool, simulator_pid: int, simulator_thread: int, node_pids: list[int]) -> None:
    """This only saves time, so it may fail: a sandbox may forbid it, or a thread may just have ended."""
    if sys.platform != "linux" or _get_cores is None:
        return
    with contextlib.suppress(OSError):
        with open(f"/proc/{simulator_pid}/task/{simulator_thread}/stat", "rb") as stat:
            latest_core = int(stat.read().rpartition(b")")[2].split()[PROCESSOR_FIELD])
        # The simulator's main thread is never pinned.
        cores = {latest_core} if is_pinned else _get_cores(simulator_pid)
        os.sched_setaffinity(simulator_thread, cores)
        for thread in _list_threads(node_pids):
            with contextlib.suppress(OSError):
                os.sched_setaffinity(thread, cores)


def _list_threads(node_pids: list[int]) -> list[int]:
    threads: list[int] = []
    for pid in node_pids:
        with contextlib.suppress(OSError):
            threads.extend(map(int, os.listdir(f"/proc/{pid}/task")))
    return threads


def install() -> None:
    """A program may size a pool by its cores, so it must not see that it is pinned."""
    if _get_cores is not None:
        cores = _get_cores(0)
        replace_builtins(os, sched_getaffinity=lambda _pid: set(cores))
