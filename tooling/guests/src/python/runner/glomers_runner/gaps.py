"""Looks for the pattern of a check-then-act, around a pause at the end of a `with`.

The paused thread has released a lock, another one takes it, and the first takes it again. That is no bug in itself,
but it may explain an anomaly.
"""

from __future__ import annotations

import sys
from types import FrameType

from . import channel, holds, scheduler, sources


class Gap:
    def __init__(self, lock: object, hold: holds.Hold) -> None:
        self._lock = lock
        self._strand = scheduler.current.strand
        self._message_id = self._strand.message_id
        # Versions differ in the line that a frame shows at the end of a `with`.
        self._unlock_stack = [hold.position, *sources.list_own_positions(sys._getframe())[1:]]
        self._is_contested = False

    def note_contest(self, lock: object, _frame: FrameType) -> None:
        self._is_contested = self._is_contested or lock is self._lock

    def await_relock(self) -> None:
        holds.on_hold = self._report if self._is_contested else None

    def _report(self, lock: object, frame: FrameType) -> None:
        strand = scheduler.current.strand
        if lock is not self._lock or strand is not self._strand or strand.message_id != self._message_id:
            return
        holds.on_hold = None
        unlock_stack = sources.encode_stack(self._unlock_stack)
        lock_stack = sources.encode_stack(sources.list_own_positions(frame))
        channel.emit("gap", holds.name_lock(lock, frame), unlock_stack, lock_stack)
