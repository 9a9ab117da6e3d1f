"""Replaces `_thread` and `_queue`. The unchanged `threading`, `queue` and `concurrent.futures` build on them."""

from __future__ import annotations

import _thread
import contextlib
import os
import sys
from types import ModuleType
from typing import Callable

from . import scheduler
from .locks import Empty, Lock, RLock, SimpleQueue
from .patches import after_import, replace, replace_builtins

__all__ = ["Lock", "RLock", "SimpleQueue", "ThreadHandle", "install"]

#: A long switch interval, so that a thread which has passed the baton keeps the GIL until it blocks or exits.
#: No other thread can then run concurrently with its last destructors. Only signal handlers are delayed by
#: the interval.
SWITCH_INTERVAL_SECONDS = 1.0
#: An upper bound on process ids.
PID_LIMIT = 2**22


def start_new_thread(
    function: Callable[..., object], args: tuple[object, ...], kwargs: dict[str, object] | None = None
) -> int:
    def run() -> None:
        try:
            function(*args, **(kwargs or {}))
        except SystemExit:
            pass
        except BaseException as error:
            sys.excepthook(type(error), error, error.__traceback__)

    return scheduler.spawn(run).ident


def get_ident() -> int:
    return scheduler.current.ident


def get_native_id() -> int:
    """Returns an id that is unique on the machine. As on Linux, the main thread's id is the process id."""
    return os.getpid() + (scheduler.current.ident - scheduler.MAIN_IDENT) * PID_LIMIT


def renew_native_id() -> None:
    """Updates the main thread's native id after the fork, because `threading` cached the fork server's."""
    if "threading" in sys.modules:
        sys.modules["threading"].main_thread()._set_native_id()


def set_sentinel() -> Lock:
    """Up to Python 3.12, `join` waits for a lock that is released when the thread ends."""
    sentinel = Lock()

    def release() -> None:
        if sentinel.locked():
            sentinel.release()

    scheduler.current.on_end.append(release)
    return sentinel


class ThreadHandle:
    """From Python 3.13 on, `join` waits for a handle."""

    def __init__(self, ident: int = 0) -> None:
        self.ident = ident
        self._is_done = False
        self._waiters: list[scheduler.Thread] = []

    def is_done(self) -> bool:
        return self._is_done

    def join(self, timeout: float | None = None) -> None:
        if not self._is_done:
            scheduler.wait_in(self._waiters, None if timeout is None or timeout < 0 else timeout)

    def _set_done(self) -> None:
        self._is_done = True
        _awaited_at_exit.pop(self, None)
        scheduler.wake_all(self._waiters)


#: The non-daemon threads that are still running. The dictionary serves as an ordered set.
_awaited_at_exit: dict[ThreadHandle, None] = {}


def start_joinable_thread(
    function: Callable[[], object], handle: ThreadHandle | None = None, daemon: bool = True
) -> ThreadHandle:
    handle = handle or ThreadHandle()
    handle.ident = start_new_thread(function, ())
    scheduler.threads[handle.ident].on_end.append(handle._set_done)
    if not daemon:
        _awaited_at_exit[handle] = None
    return handle


def join_all() -> None:
    while _awaited_at_exit:
        next(iter(_awaited_at_exit)).join()


def _avoid_wakeup_preemption() -> None:
    """Switches to `SCHED_BATCH`, to avoid needless context switches. Nodes and their threads inherit the
    policy.

    By default, Linux runs a woken thread at once, but a thread that gets the baton would only block again on
    the GIL. Under `SCHED_BATCH`, it waits until its waker has blocked. See sched(7).
    """
    # Ignore errors, because this is only an optimization. A sandbox may forbid the call, or Python may lack
    # it.
    with contextlib.suppress(OSError, AttributeError):
        if sys.platform == "linux":
            os.sched_setscheduler(0, os.SCHED_BATCH, os.sched_param(0))


def install() -> None:
    if "threading" in sys.modules:
        raise RuntimeError("threading was imported before the runner")
    replace_builtins(
        _thread,
        allocate_lock=Lock,
        LockType=Lock,
        lock=Lock,
        RLock=RLock,
        start_new_thread=start_new_thread,
        get_ident=get_ident,
        get_native_id=get_native_id,
        _set_sentinel=set_sentinel,
        start_joinable_thread=start_joinable_thread,
        _ThreadHandle=ThreadHandle,
        _make_thread_handle=ThreadHandle,
        _get_main_thread_ident=lambda: scheduler.MAIN_IDENT,
        _shutdown=join_all,
    )
    # `functools` was imported before our patches, so replace its `RLock` too. `cached_property` runs user
    # code under that lock.
    after_import("functools", lambda functools: replace(functools, RLock=RLock))
    queue = sys.modules["_queue"] = ModuleType("_queue")
    replace(queue, Empty=Empty, SimpleQueue=SimpleQueue)
    sys.setswitchinterval(SWITCH_INTERVAL_SECONDS)
    _avoid_wakeup_preemption()
    replace_builtins(sys, setswitchinterval=lambda _seconds: None)
