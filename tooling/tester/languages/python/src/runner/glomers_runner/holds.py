"""Records which thread or task holds each of the user's locks, and which line acquired it."""

from __future__ import annotations

import sys
from types import FrameType

from . import scheduler, sources, values

#: Lock and condition methods. Their frames may lie between the user's line and our lock implementation.
LOCKING_METHODS = frozenset(("acquire", "release", "__enter__", "__exit__", "__aenter__", "__aexit__"))

#: The lines that acquired a lock which a different strand later released.
handed_over: set[sources.Position] = set()


class Hold:
    """One acquisition of a lock: by which strand, for which message, at which line, and when."""

    __slots__ = ("strand", "message_id", "position", "since")

    def __init__(self, position: sources.Position) -> None:
        self.strand = scheduler.current.strand
        self.message_id = self.strand.message_id
        self.position = position
        self.since = scheduler.now

    @property
    def lock_line(self) -> sources.LockLine | None:
        return _get_lock_line(self.position)


def note_acquire() -> Hold | None:
    """Called by a lock's `acquire`. Returns None if a library took the lock for its own purposes."""
    frame: FrameType | None = sys._getframe(2)
    while frame is not None:
        code = frame.f_code
        if code.co_filename in sources.files:
            return Hold((code, frame.f_lineno))
        if code.co_name not in LOCKING_METHODS:
            break
        frame = frame.f_back
    return None


def note_release(hold: Hold) -> None:
    if hold.strand is not scheduler.current.strand:
        handed_over.add(hold.position)


def name_lock(lock: object, frame: FrameType) -> str:
    """Returns the source text that names `lock` on the frame's current line. One line may take several locks."""
    lock_line = _get_lock_line((frame.f_code, frame.f_lineno))
    names = () if lock_line is None else lock_line[0]
    for name, path in names:
        candidate = values.UNKNOWN if path is None else values.look_up(path, frame)
        # Unwrap reentrant locks and conditions, which keep the underlying lock in `_lock`.
        while candidate is not lock and candidate is not values.UNKNOWN:
            inner = values.read_field(candidate, "_lock")
            candidate = values.UNKNOWN if inner is candidate else inner
        if candidate is lock:
            return name
    return names[0][0] if len(names) == 1 else "a lock"


def _get_lock_line(position: sources.Position) -> sources.LockLine | None:
    code, line = position
    return sources.files[code.co_filename].lock_lines.get(line)
