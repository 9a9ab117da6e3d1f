"""Puts real pipes behind the standard descriptors, for the code that bypasses `descriptors.py`."""

from __future__ import annotations

import os
import select

from . import channel, scheduler
from .descriptors import STDERR_FD, STDIN_FD, STDOUT_FD, real_dup2, real_read

_real_select = select.select


def install() -> None:
    """Call it in the node, because processes that share a pipe also share whether it blocks."""
    # A read waits for ever, which the simulator notices. The end of a file would look like the end of the run.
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
    # `write_end` stays open, so that the pipe does not end if the program closes `fd`.
    return read_end
