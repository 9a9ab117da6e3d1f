"""Pauses a thread, but only where CPython 3.10 and later can hand over the interpreter's lock.

It can at the start of a function and after a call of a C function, which includes the end of a `with`. It cannot
within `self.count += 1`, between two plain statements, or on the return from a Python function.
"""
import builtins
import sys
from types import BuiltinFunctionType, FunctionType, MethodType

from . import channel
from . import scheduler as s

FREE_ROUNDS = 100_000
ROUNDS_PER_PAUSE = 1_000
# Once a call of these has been specialized, it no longer checks for a switch.
UNCHECKED = {"len", "isinstance", "append"}
GENERATOR_FLAGS = 0x20 | 0x80 | 0x200

countdown = pause_ms = 0


def plan(_text, steps, milliseconds):
    global countdown, pause_ms
    countdown, pause_ms = steps, milliseconds
    builtins.__armed__ = steps >= 0 and s.thread_count > 1


def is_due():
    global countdown
    events = sys.modules.get("asyncio.events")
    if events is not None and s.current.ident == 1 and events._get_running_loop() is not None:
        return False
    countdown -= 1
    if countdown >= 0:
        return False
    builtins.__armed__ = False
    return True


def pause(frame):
    milliseconds = pause_ms
    channel.effects.append(("pause", milliseconds))
    s.wait(milliseconds / 1e3)
    channel.effects.append(("resume", frame.f_code.co_filename, frame.f_lineno))


def site():
    if is_due():
        pause(sys._getframe(1))


def call(function):
    """Returns the function, or a wrapper that pauses where a real call of it could."""
    plain = function.__func__ if type(function) is MethodType else function
    if type(plain) is FunctionType:
        is_native = plain.__module__.startswith(__package__)
        if plain.__code__.co_flags & GENERATOR_FLAGS:
            return function
    elif type(plain) is BuiltinFunctionType and plain.__name__ not in UNCHECKED:
        is_native = True
    else:
        return function
    if not is_due():
        return function

    def paused(*args, **kwargs):
        if not is_native:
            pause(sys._getframe(1))
        result = function(*args, **kwargs)
        if is_native:
            pause(sys._getframe(1))
        return result

    return paused


def count_round():
    """Lets time pass in a loop such as `while not done: pass`."""
    me = s.current
    me.rounds += 1
    if me.rounds > FREE_ROUNDS:
        s.wait(0.001)
        me.rounds = FREE_ROUNDS - ROUNDS_PER_PAUSE


def install():
    s.on_turn.append(plan)
    vars(builtins).update(__armed__=False, __site__=site, __callee__=call, __round_of_loop__=count_round)
