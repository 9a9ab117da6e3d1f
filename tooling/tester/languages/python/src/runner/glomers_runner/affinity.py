"""Sets the cores of the simulator's thread and of the nodes, as `host/src/process/shared-core.ts` asks.

The fork server does this, and no node, because a node's garbage collector would then run at other times.
"""

from __future__ import annotations

import contextlib
import os
from collections.abc import Iterable
from typing import Any

from .patches import replace_builtins

#: The index of `processor` among the fields after the thread's name, in proc_pid_stat(5).
PROCESSOR_FIELD = 36

# The originals, before `install` replaces them. Some systems, and some builds of Python, lack them.
_get_cores: Any = getattr(os, "sched_getaffinity", None)
_set_cores: Any = getattr(os, "sched_setaffinity", None)

#: A program may size a pool by its cores, so it sees these even while it is pinned.
_visible_cores: set[int] = set()


def place(is_pinned: bool, simulator_pid: int, simulator_thread: int, *node_pids: int) -> None:
    """This only saves time, so it may fail: a sandbox may forbid it, or a thread may just have ended."""
    if _set_cores is None:
        return
    with contextlib.suppress(OSError):
        if is_pinned:
            cores = {_read_latest_core(simulator_pid, simulator_thread)}
        else:
            # The simulator's main thread is never pinned, so it has the cores to restore.
            cores = _get_cores(simulator_pid)
            # A server that replaces a lost one has inherited the pin.
            _set_own_cores(0, cores)
        for thread in [simulator_thread, *_list_threads(node_pids)]:
            with contextlib.suppress(OSError):
                _set_cores(thread, cores)


def _read_latest_core(pid: int, thread: int) -> int:
    with open(f"/proc/{pid}/task/{thread}/stat", "rb") as stat:
        return int(stat.read().rpartition(b")")[2].split()[PROCESSOR_FIELD])


def _list_threads(pids: Iterable[int]) -> list[int]:
    threads: list[int] = []
    for pid in pids:
        with contextlib.suppress(OSError):
            threads.extend(map(int, os.listdir(f"/proc/{pid}/task")))
    return threads


def _set_own_cores(pid: int, cores: Iterable[int]) -> None:
    global _visible_cores
    _set_cores(pid, cores)
    _visible_cores = _get_cores(pid)


def install() -> None:
    if _get_cores is None:
        return
    _visible_cores.update(_get_cores(0))
    replace_builtins(os, sched_getaffinity=lambda _pid: set(_visible_cores), sched_setaffinity=_set_own_cores)
