"""Preempts threads, to expose race conditions.

`rewrite/sites.py` inserts a hook at each *site*: a place where CPython may switch threads. For each turn, the
simulator may plan a pause after a given number of sites. The real interpreter could choose the same
interleaving, so a program that fails because of a pause has a race. Messages that other threads handle during
the pause are reported as its *overtakers*.

This file also advances virtual time in busy-wait loops. See `count_round`.
"""

from __future__ import annotations

import builtins
import gc
import sys
from types import BuiltinFunctionType, FunctionType, MethodDescriptorType, MethodType, MethodWrapperType

from . import channel, holds, polling, scheduler, sources, values

MAX_OVERTAKERS = 16
#: Once the interpreter has specialized a call of these functions, it does not switch threads after the call.
UNCHECKED_CALLEES = frozenset(("len", "isinstance", "append", "type", "super", "any", "all", "tuple"))
#: We treat a function of these packages like a C function. It has no effect that another thread could see
#: after its last C call, so a switch on its return is equivalent to a switch after that call.
TRANSPARENT_PACKAGES = frozenset(
    (__package__, "copy", "json", "logging", "queue", "random", "secrets", "uuid")
)

#: After this many iterations without a wait, we assume that a loop is busy-waiting. Its further iterations
#: take virtual time.
FREE_ROUNDS = 100_000
ROUNDS_PER_MS = 1_000

_hooks = vars(builtins)
_steps_left = -1
_pause_ms = 0
#: The ids of the messages handled during the current pause. None if no thread is paused.
_overtakers: list[int] | None = None
#: Sites do not count during a garbage collection. Destructors may interrupt the runner's own code, and they
#: run at different moments in a recorded replay.
_is_collecting = False


def _plan(_input: bytes, steps: int, pause_ms: int) -> None:
    global _steps_left, _pause_ms
    if _overtakers is None:
        _steps_left = steps
        _pause_ms = pause_ms
        _hooks["__armed__"] = steps >= 0 and scheduler.thread_count > 1


def _is_due() -> bool:
    """Counts a site, and returns whether the planned pause is due. During a pause, notes the overtaker
    instead.
    """
    global _steps_left
    if _is_collecting:
        return False
    if _overtakers is not None:
        message = scheduler.current.strand.message_id
        if message is not None and message not in _overtakers and len(_overtakers) < MAX_OVERTAKERS:
            _overtakers.append(message)
        return False
    _steps_left -= 1
    return _steps_left < 0


def pass_site(callee: values.Path | None = None) -> None:
    global _steps_left
    # A fast path for the sites before the planned pause. This is the runner's most frequently called
    # function.
    if _steps_left > 0 and not _is_collecting:
        _steps_left -= 1
        return
    if not _is_due():
        return
    frame = sys._getframe(1)
    if callee is None or _may_switch_after(values.look_up(callee, frame)):
        _pause(frame.f_code.co_filename, frame.f_lineno)


def _may_switch_after(callee: object) -> bool:
    """Whether CPython may switch threads after calling `callee`. It does not when a Python function returns."""
    if type(callee) is MethodType:
        callee = callee.__func__
    elif type(callee) is MethodWrapperType and callee.__name__ == "__call__":
        callee = callee.__self__
    if type(callee) is FunctionType:
        package = str(callee.__module__).partition(".")[0]
        return package in TRANSPARENT_PACKAGES and callee.__code__.co_filename not in sources.files
    if type(callee) is BuiltinFunctionType or type(callee) is MethodDescriptorType:
        return callee.__name__ not in UNCHECKED_CALLEES
    return (
        type(callee) is type and callee.__module__ == "builtins" and callee.__name__ not in UNCHECKED_CALLEES
    )


def pass_unlock(hold: holds.Hold) -> None:
    """Counts the site at the end of a `with lock:` block.

    Releasing the lock calls a C function, so CPython may switch here even if the block exits with `return`.
    """
    if not _hooks["__armed__"] or not _is_due():
        return
    code, line = hold.position
    lock_line = hold.lock_line
    _pause(code.co_filename, line if lock_line is None else lock_line[2])


def _pause(path: str, line: int) -> None:
    global _overtakers
    # Do not pause a lone thread or an event loop. The loop may be the only thread that runs handlers, so the
    # pause would just delay them.
    if len(scheduler.threads) == 1 or scheduler.current.busy_loop is not None:
        _hooks["__armed__"] = False
        return
    message = scheduler.current.strand.message_id
    overtakers = _overtakers = []
    channel.emit("pause", _pause_ms)
    was_woken_by_timer = scheduler.current.is_woken_by_timer
    scheduler.wait(_pause_ms / 1e3)
    scheduler.current.is_woken_by_timer = was_woken_by_timer
    _overtakers = None
    _hooks["__armed__"] = False
    channel.emit("resume", path, line, message, *(other for other in overtakers if other != message))


def count_round() -> None:
    """Counts an iteration of a `while` loop. Advances virtual time in a loop such as `while not done: pass`."""
    me = scheduler.current
    me.rounds += 1
    if _is_collecting:
        return
    if me.rounds < FREE_ROUNDS:
        if me.has_spun:
            # This thread has busy-waited before, so assume that it does again. Treat each iteration as a
            # poll, which advances time after far fewer iterations.
            _poll(me)
    elif me.rounds == FREE_ROUNDS:
        scheduler.current.strand.spins_since = scheduler.now
    elif me.rounds > FREE_ROUNDS + ROUNDS_PER_MS:
        scheduler.wait(0.001)
        me.rounds = FREE_ROUNDS
        me.has_spun = True


def _poll(me: scheduler.Thread) -> None:
    if me.polls == 0:
        scheduler.current.strand.spins_since = scheduler.now
    pause = polling.count_poll()
    if pause > 0:
        polling.wait(pause)


def _note_collection(phase: str, _details: object) -> None:
    global _is_collecting
    _is_collecting = phase == "start"


def install() -> None:
    scheduler.on_turn.append(_plan)
    gc.callbacks.append(_note_collection)
    _hooks.update(__armed__=False, __site__=pass_site, __round__=count_round)
