"""Reports the stack of a stuck node and exits, when the simulator sends SIGURG."""

from __future__ import annotations

import signal
import sys
from types import FrameType

from . import channel, scheduler
from .unsupported import walk_own_frames


def _find_previous_line(frame: FrameType) -> int:
    """Returns the last line before the current instruction.

    Since Python 3.10, the jump at the end of a loop iteration may have no line number.
    """
    lines = [line for start, _, line in frame.f_code.co_lines() if line and start <= frame.f_lasti]
    return lines[-1] if lines else frame.f_code.co_firstlineno


def _reply_and_exit(_signal: int, _frame: FrameType | None) -> None:
    """Python runs this in the main thread, even while that thread is suspended by our scheduler."""
    for frame in walk_own_frames(sys._current_frames().get(scheduler.current.real_ident)):
        line = frame.f_lineno or _find_previous_line(frame)
        channel.emit("frame", frame.f_code.co_name, frame.f_code.co_filename, line)
    channel.reply()
    channel.exit_process(0)


def install() -> None:
    signal.signal(signal.SIGURG, _reply_and_exit)
