"""Reports where each thread and task is blocked at the end of a run.

`record/waits.ts` uses these reports to find deadlocks and blocked handlers.
"""

from __future__ import annotations

import gc
import sys
from collections.abc import Iterator
from types import FrameType
from typing import Any, NamedTuple

from . import channel, holds, locks, observers, scheduler, sources, strands, values
from .strands import Strand

#: Maps each standard class with a blocking method to a kind of wait. See `WAIT_KINDS` in the trace package.
KINDS_BY_CLASS = {
    "Lock": "mutex",
    "Queue": "queue",
    "SimpleQueue": "queue",
    "Event": "event",
    "Semaphore": "semaphore",
    "Future": "future",
    "Thread": "join",
    "Condition": "cond",
    "Barrier": "cond",
}
PACKAGES = (__package__, "asyncio", "_asyncio", "concurrent", "queue", "threading")
KINDS_BY_FUNCTION = {"sleep": "sleep", "count_round": "loop"}
#: Functions that just wait for their argument, so we look at the next frame.
WRAPPING_FUNCTIONS = ("wait_for", "wait", "_wait", "as_completed", "_wait_for_one")


class Waiter(NamedTuple):
    strand: Strand
    #: Innermost first.
    frames: list[FrameType]
    since: int
    #: Whether a timer may still end the wait.
    has_deadline: bool


def _list_threads() -> Iterator[Waiter]:
    stacks = sys._current_frames()
    for thread in scheduler.threads.values():
        frames = []
        frame = stacks.get(thread.real_ident)
        while frame is not None and frame.f_code.co_name != "run_handle":
            frames.append(frame)
            frame = frame.f_back
        yield Waiter(thread.strand, frames, thread.waits_since, thread.has_deadline)


def _list_tasks() -> Iterator[Waiter]:
    futures = sys.modules.get("asyncio.futures")
    if futures is None:
        return
    tasks = [each for each in gc.get_objects() if issubclass(type(each), futures.Future)]
    running = [thread.strand for thread in scheduler.threads.values()]
    busy_loops = [thread.busy_loop for thread in scheduler.threads.values()]
    for task in tasks:
        strand = getattr(task, observers.STRAND, None)
        if strand is None or task.done() or strand in running:
            continue
        loop = task.get_loop()
        # Skip the tasks of a loop that is stopped or blocked in a callback. They are only waiting for the
        # loop.
        if not loop.is_running() or loop in busy_loops:
            continue
        frames = []
        coroutine = task.get_coro()
        while getattr(coroutine, "cr_frame", None) is not None:
            frames.append(coroutine.cr_frame)
            coroutine = coroutine.cr_await
        yield Waiter(strand, frames[::-1], strand.ran_at, _has_timeout(loop))


def _has_timeout(loop: Any) -> bool:
    """Whether the loop has a timer other than a sleep. Such a timer may be a timeout that cancels any task."""
    names = [getattr(timer._callback, "__name__", "") for timer in loop._scheduled if not timer.cancelled()]
    return any(name != "_set_result_unless_cancelled" for name in names)


def _find_kind(receiver: object) -> str | None:
    for cls in type(receiver).__mro__:
        if cls.__name__ in KINDS_BY_CLASS and cls.__module__.partition(".")[0] in PACKAGES:
            return KINDS_BY_CLASS[cls.__name__]
    return None


def _classify(waiter: Waiter, called: list[FrameType]) -> tuple[str, object] | None:
    """Returns the kind of a wait, and the object waited for.

    `called` lists the library frames that the user's innermost frame has called, outermost first.
    """
    for frame in called:
        name = frame.f_code.co_name
        if name in KINDS_BY_FUNCTION:
            return KINDS_BY_FUNCTION[name], None
        receiver = frame.f_locals.get("self")
        kind = _find_kind(receiver)
        # A condition and a reentrant lock pass the call on to a plain lock.
        if name in holds.LOCKING_METHODS and kind not in ("mutex", "semaphore"):
            continue
        if kind is not None:
            return kind, receiver
        if name not in WRAPPING_FUNCTIONS:
            # The strand waits for input, or in a library that we do not know.
            return None
    return ("future", None) if waiter.strand.unit == "task" else None


def _is_idle(strand: Strand, subject: object) -> bool:
    """Whether a worker waits for its next item, or a reader for its next message."""
    if strand.source is not None:
        return subject is strand.source
    return strand.decoded_count > 1 and not strands.has_undecoded_input


def _find_call(strand: Strand, own: list[FrameType]) -> tuple[FrameType, str] | None:
    """Detects a strand that is waiting in an RPC helper for a reply. Returns the calling frame and the
    helper's name.
    """
    if strand.latest_send is None:
        return None
    sender, (helper, _) = strand.latest_send
    for callee, frame in zip(own, own[1:]):
        if (frame.f_code, frame.f_lineno) == sender and callee.f_code is helper:
            return frame, helper.co_name
    return None


def _report(waiter: Waiter) -> None:
    strand = waiter.strand
    own = [frame for frame in waiter.frames if frame.f_code.co_filename in sources.files]
    if not own:
        return
    library_frames = waiter.frames[: waiter.frames.index(own[0])]
    found = _classify(waiter, library_frames[::-1])
    if found is None:
        return
    kind, subject = found
    frame = own[0]
    callee = ""
    if kind != "mutex":
        call = _find_call(strand, own)
        outside = [index for index, each in enumerate(own) if not sources.is_library(each.f_code.co_filename)]
        if call is not None and kind not in ("sleep", "loop"):
            kind = "call"
            frame, callee = call
        elif outside:
            frame = own[outside[0]]
        else:
            return
    since = strand.spins_since if kind == "loop" else waiter.since
    message = None if kind != "mutex" and _is_idle(strand, subject) else strand.message_id
    position = (frame.f_code.co_filename, frame.f_lineno)
    channel.emit("wait", strand.number, strand.unit, message, strands.to_turn(since), *position, kind, callee)
    if kind == "mutex":
        _report_hold(waiter, subject, frame)


def _report_hold(waiter: Waiter, lock: object, frame: FrameType) -> None:
    hold = values.read_field(lock, "_hold" if type(lock) is locks.Lock else observers.HOLD)
    if not isinstance(hold, holds.Hold):
        return
    holder = hold.strand
    code, line = hold.position
    lock_line = hold.lock_line
    held_names, is_with, _ = lock_line or ((), False, 0)
    is_paired = lock_line is not None and not any(file.may_hand_over_locks for file in sources.files.values())
    # Python lets any thread release a lock. The wait can be part of a deadlock only if it has no timeout, and
    # only the holder would release the lock.
    if waiter.has_deadline or hold.position in holds.handed_over or not (is_with or is_paired):
        release = "anyone"
    else:
        release = "block" if is_with else "call"
    name = holds.name_lock(lock, frame)
    channel.emit(
        "hold",
        holder.number,
        holder.unit,
        hold.message_id,
        strands.to_turn(hold.since),
        code.co_filename,
        line,
        held_names[0][0] if len(held_names) == 1 else name,
        release,
        holder.has_ended,
        name,
    )


def _inspect() -> None:
    for waiter in sorted([*_list_threads(), *_list_tasks()], key=lambda each: each.strand.number):
        _report(waiter)
    channel.emit("inspected")


def install() -> None:
    scheduler.on_inspect.append(_inspect)
