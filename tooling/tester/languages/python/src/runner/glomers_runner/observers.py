"""Wraps methods of asyncio and `queue`, to report tasks, queue items and locks to our bookkeeping.

`strands.py` tracks the tasks, `handoffs.py` the queue items, and `holds.py` the locks.
"""

from __future__ import annotations

import functools
from types import ModuleType
from typing import Any, Callable

from . import handoffs, holds, scheduler, strands
from .patches import after_import
from .values import identify

#: The attributes that we add to a task and to a lock.
STRAND = "_glomers_strand"
HOLD = "_glomers_hold"


def _wrap(cls: type, name: str, wrapper: Callable[..., object]) -> None:
    setattr(cls, name, functools.wraps(getattr(cls, name))(wrapper))


def _observe_tasks(base_events: ModuleType) -> None:
    real_create_task = base_events.BaseEventLoop.create_task
    real_run = base_events.events.Handle._run
    real_init = base_events.events.Handle.__init__
    timer_class = base_events.events.TimerHandle
    future_class = base_events.futures.Future
    # The ids of the handles that a timer caused, directly or through other callbacks. We use a set, because
    # `Handle` has slots and accepts no new attribute.
    timer_work: set[int] = set()

    def init_handle(self: object, *args: Any, **kwargs: Any) -> None:
        real_init(self, *args, **kwargs)
        if scheduler.current.is_woken_by_timer or type(self) is timer_class:
            timer_work.add(identify(self))
        else:
            # Python may have reused the id of an earlier handle.
            timer_work.discard(identify(self))

    def create_task(self: object, *args: Any, **kwargs: Any) -> object:
        task = real_create_task(self, *args, **kwargs)
        setattr(task, STRAND, strands.create_child("task"))
        return task

    def run_handle(self: Any) -> None:
        thread = scheduler.current
        outer = thread.strand
        # Each step of a task is a callback that is bound to the task.
        task: Any = getattr(self._callback, "__self__", None)
        strand = getattr(task, STRAND, outer) if issubclass(type(task), future_class) else outer
        strand.ran_at = scheduler.now
        thread.strand = strand
        thread.busy_loop = self._loop
        thread.is_woken_by_timer = identify(self) in timer_work
        try:
            real_run(self)
        finally:
            thread.strand = outer
            thread.busy_loop = None
        if strand is not outer and task.done():
            strand.has_ended = True

    _wrap(base_events.BaseEventLoop, "create_task", create_task)
    _wrap(base_events.events.Handle, "__init__", init_handle)
    _wrap(base_events.events.Handle, "_run", run_handle)


def _observe_queue(cls: type, put_name: str, get_name: str) -> None:
    real_put = getattr(cls, put_name)
    real_get = getattr(cls, get_name)

    def put(self: object, item: object, *args: Any, **kwargs: Any) -> None:
        real_put(self, item, *args, **kwargs)
        handoffs.note_put(self, item)

    def get(self: object, *args: Any, **kwargs: Any) -> object:
        item = real_get(self, *args, **kwargs)
        handoffs.note_get(self, item)
        return item

    _wrap(cls, put_name, put)
    _wrap(cls, get_name, get)


def _observe_locks(locks: ModuleType) -> None:
    real_acquire = locks.Lock.acquire
    real_release = locks.Lock.release

    async def acquire(self: object) -> bool:
        # Restore the flag after the wait, because a task that acquires a lock continues its previous work.
        was_woken_by_timer = scheduler.current.is_woken_by_timer
        await real_acquire(self)
        scheduler.current.is_woken_by_timer = was_woken_by_timer
        setattr(self, HOLD, holds.note_acquire())
        return True

    def release(self: object) -> None:
        real_release(self)
        hold = vars(self).pop(HOLD, None)
        if hold is not None:
            holds.note_release(hold)

    _wrap(locks.Lock, "acquire", acquire)
    _wrap(locks.Lock, "release", release)


def install() -> None:
    after_import("asyncio.base_events", _observe_tasks)
    after_import("asyncio.locks", _observe_locks)
    after_import("asyncio.queues", lambda module: _observe_queue(module.Queue, "put_nowait", "get_nowait"))
    after_import("queue", lambda module: _observe_queue(module.Queue, "put", "get"))
