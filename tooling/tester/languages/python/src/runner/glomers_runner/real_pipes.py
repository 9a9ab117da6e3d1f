"""Connects the standard descriptors to real pipes, for native code that bypasses `descriptors.py`."""

from __future__ import annotations

import os
import select

from . import channel, scheduler
from .descriptors import STDERR_FD, STDIN_FD, STDOUT_FD, real_dup2, real_read

_real_select = select.select


def install() -> None:
    """Call this after the fork, because processes that share a pipe also share its non-blocking flag."""
    # Never write to the stdin pipe or close it. A native read then blocks forever, which the simulator
    # detects. End-of-file would instead make the program exit as if the run were over.
    read_end, _ = os.pipe()
    real_dup2(read_end, STDIN_FD)
    os.close(read_end)
    kinds = {_capture(STDOUT_FD): "out", _capture(STDERR_FD): "err"}
    read_ends = list(kinds)

    def forward_output() -> None:
        for fd in _real_select(read_ends, (), (), 0)[0]:
            channel.emit(kinds[fd], real_read(fd, channel.READ_BYTES).decode("latin1"))

    scheduler.on_turn_end.append(forward_output)


def _capture(fd: int) -> int:
    read_end, write_end = os.pipe()
    real_dup2(write_end, fd)
    # Keep `write_end` open, so that the pipe does not reach end-of-file if the program closes `fd`.
    return read_end
