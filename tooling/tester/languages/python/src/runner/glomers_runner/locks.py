"""Reimplements the locks of `_thread` and the queue of `_queue`, so that they block in our scheduler."""

from __future__ import annotations

import collections
from typing import Generic, TypeVar

from . import handoffs, holds, preemption, scheduler
from .scheduler import Thread

T = TypeVar("T")


def _to_deadline(seconds: float | None) -> float | None:
    return None if seconds is None else scheduler.now + seconds * 1e9


def _get_seconds_until(deadline: float | None) -> float | None:
    return None if deadline is None else max(0, deadline - scheduler.now) / 1e9


class Lock:
    def __init__(self) -> None:
        self._is_locked = False
        #: Describes the current acquisition, if a line of user code made it. Any thread may release the lock.
        self._hold: holds.Hold | None = None
        self._waiters: list[Thread] = []

    def acquire(self, blocking: bool = True, timeout: float = -1) -> bool:
        if timeout != -1:
            if not blocking:
                raise ValueError("can't specify a timeout for a non-blocking call")
            if timeout < 0:
                raise ValueError("timeout value must be a non-negative number")
        if self._is_locked:
            if not blocking or timeout == 0:
                return False
            deadline = _to_deadline(None if timeout < 0 else timeout)
            me = scheduler.current
            # A thread that acquires a mutex continues its previous work, so restore its `is_woken_by_timer`
            # afterwards. Any other lock acts as a signal for new work, and the thread inherits the flag from
            # its waker.
            is_mutex = self._hold is not None and self._hold.strand is not me.strand
            was_woken_by_timer = me.is_woken_by_timer
            # Loop, because another thread may take the lock before the woken thread runs, as with a real
            # lock.
            while self._is_locked:
                if not scheduler.wait_in(self._waiters, _get_seconds_until(deadline)):
                    return False
            if is_mutex:
                me.is_woken_by_timer = was_woken_by_timer
        self._is_locked = True
        self._hold = holds.note_acquire()
        return True

    def release(self) -> None:
        if not self._is_locked:
            raise RuntimeError("release unlocked lock")
        self._is_locked = False
        if self._hold is not None:
            holds.note_release(self._hold)
            self._hold = None
        if self._waiters:
            scheduler.wake_one(self._waiters)

    def locked(self) -> bool:
        return self._is_locked

    def __exit__(self, error_type: object, *_: object) -> None:
        hold = self._hold
        self.release()
        if hold is not None and error_type is None:
            preemption.pass_unlock(hold)

    __enter__ = acquire
    _at_fork_reinit = __init__


class RLock:
    def __init__(self) -> None:
        self._lock = Lock()
        self._owner: Thread | None = None
        self._count = 0

    def acquire(self, blocking: bool = True, timeout: float = -1) -> bool:
        if self._owner is not scheduler.current:
            if not self._lock.acquire(blocking, timeout):
                return False
            self._owner = scheduler.current
        self._count += 1
        return True

    def release(self) -> None:
        if self._owner is not scheduler.current:
            raise RuntimeError("cannot release un-acquired lock")
        self._count -= 1
        if self._count == 0:
            self._owner = None
            self._lock.release()

    def locked(self) -> bool:
        return self._owner is not None

    def __exit__(self, error_type: object, *_: object) -> None:
        hold = self._lock._hold
        self.release()
        if hold is not None and error_type is None and self._count == 0:
            preemption.pass_unlock(hold)

    __enter__ = acquire
    _at_fork_reinit = __init__

    # `threading.Condition` uses these.

    def _is_owned(self) -> bool:
        return self._owner is scheduler.current

    def _recursion_count(self) -> int:
        return self._count if self._is_owned() else 0

    def _release_save(self) -> int:
        count = self._count
        self._count = 1
        self.release()
        return count

    def _acquire_restore(self, count: int) -> None:
        self.acquire()
        self._count = count


class Empty(Exception):
    __module__ = "_queue"


class SimpleQueue(Generic[T]):
    def __init__(self) -> None:
        self._items: collections.deque[T] = collections.deque()
        self._waiters: list[Thread] = []

    def put(self, item: T, block: bool = True, timeout: float | None = None) -> None:
        self._items.append(item)
        handoffs.note_put(self, item)
        scheduler.wake_one(self._waiters)

    def get(self, block: bool = True, timeout: float | None = None) -> T:
        if block and timeout is not None and timeout < 0:
            raise ValueError("'timeout' must be a non-negative number")
        deadline = _to_deadline(timeout)
        while not self._items:
            if not block or timeout == 0:
                raise Empty
            if not scheduler.wait_in(self._waiters, _get_seconds_until(deadline)):
                raise Empty
        item = self._items.popleft()
        handoffs.note_get(self, item)
        return item

    def put_nowait(self, item: T) -> None:
        self.put(item)

    def get_nowait(self) -> T:
        return self.get(False)

    def empty(self) -> bool:
        return not self._items

    def qsize(self) -> int:
        return len(self._items)
