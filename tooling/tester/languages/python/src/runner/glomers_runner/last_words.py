"""Tells the simulator where a node is stuck, when it asks with a signal."""

from __future__ import annotations

import signal
import sys
from types import FrameType

from . import channel, scheduler
from .unsupported import walk_own_frames


def _find_previous_line(frame: FrameType) -> int:
    """From 3.10 on, the jump that ends a round of a loop may have no line."""
    lines = [line for start, _, line in frame.f_code.co_lines() if line and start <= frame.f_lasti]
    return lines[-1] if lines else frame.f_code.co_firstlineno


def _reply_and_exit(_signal: int, _frame: FrameType | None) -> None:
    """Runs in the main thread, which a signal interrupts even while it waits for the baton."""
    for frame in walk_own_frames(sys._current_frames().get(scheduler.current.real_ident)):
        line = frame.f_lineno or _find_previous_line(frame)
        channel.emit("frame", frame.f_code.co_name, frame.f_code.co_filename, line)
    channel.reply()
    channel.exit_process(0)


def install() -> None:
    signal.signal(signal.SIGURG, _reply_and_exit)
