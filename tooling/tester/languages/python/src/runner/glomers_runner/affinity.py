"""Pins the simulator's thread and the nodes to one CPU core, at the request of
`host/src/process/shared-core.ts`.

The fork server does the pinning. If a node did, the extra allocations would change when its garbage collector
runs, and so change the run.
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

#: The cores that `os.sched_getaffinity` reports. We hide the pinning, because a program may size a thread
#: pool by this set.
_visible_cores: set[int] = set()


def set_affinity(is_pinned: bool, simulator_pid: int, simulator_thread: int, *node_pids: int) -> None:
    """Pins all the given threads and processes to the simulator's current core, or unpins them.

    Errors are ignored, because pinning is only an optimization. A sandbox may forbid it, or a thread may just
    have exited.
    """
    if _set_cores is None:
        return
    with contextlib.suppress(OSError):
        if is_pinned:
            cores = {_read_latest_core(simulator_pid, simulator_thread)}
        else:
            # The simulator's main thread is never pinned, so copy its affinity.
            cores = _get_cores(simulator_pid)
            # Unpin this process too. A restarted fork server inherits the simulator's pinning.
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
