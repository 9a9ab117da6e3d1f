"""Tells the simulator where a node is stuck, when it asks with a signal."""

from __future__ import annotations

import signal
import sys
from types import FrameType

from . import channel, scheduler
from .lacks import walk_own_frames


def _reply_and_exit(_signal: int, _frame: FrameType | None) -> None:
    """Runs in the main thread, which a signal interrupts even while it waits for the baton."""
    for frame in walk_own_frames(sys._current_frames().get(scheduler.current.real_ident)):
        # Some jumps have no line.
        line = frame.f_lineno or frame.f_code.co_firstlineno
        channel.emit("frame", frame.f_code.co_name, frame.f_code.co_filename, line)
    channel.reply()
    channel.exit_process(0)


def install() -> None:
    signal.signal(signal.SIGURG, _reply_and_exit)
