"""Replaces `sys.stdin`, `sys.stdout` and `sys.stderr`. We keep Python's buffering, so a missing flush still
fails.
"""

from __future__ import annotations

import builtins
import io
import os
import re
import sys
from typing import Any, Callable

from . import channel, descriptors, scheduler, settings, sources
from .descriptors import STDERR_FD, STDIN_FD, STDOUT_FD
from .patches import replace, replace_builtins

#: The buffer size that Python chooses for a pipe on Linux.
BUFFER_BYTES = io.DEFAULT_BUFFER_SIZE if sys.version_info >= (3, 14) else 4096
#: How long a write to a pipe may take. The interpreter runs other threads meanwhile.
WRITE_NS = 100_000
NAMES = {STDIN_FD: "stdin", STDOUT_FD: "stdout", STDERR_FD: "stderr"}
FDS_BY_PATH = {
    path: fd
    for fd, name in NAMES.items()
    for path in (f"/dev/{name}", f"/dev/fd/{fd}", f"/proc/self/fd/{fd}")
}
#: Matches the start of a JSON message. `json.dump` writes the opening brace separately.
MESSAGE_START = re.compile(r'\s*\{\s*("|$)')
#: This much of a line is enough to recognise it in a fault.
MAX_REPORTED_CHARS = 80

_real_open: Callable[..., Any] = io.open
#: The thread that is currently reading stdin.
_reader: scheduler.Thread | None = None
_waiting_readers: list[scheduler.Thread] = []


class Raw(io.RawIOBase):
    def __init__(self, fd: int) -> None:
        self._fd = fd
        self.name = f"<{NAMES[fd]}>"
        self.mode = "rb" if fd == STDIN_FD else "wb"

    def fileno(self) -> int:
        return self._fd

    def readable(self) -> bool:
        return self._fd == STDIN_FD

    def writable(self) -> bool:
        return self._fd != STDIN_FD

    def readinto(self, buffer: Any) -> int | None:
        try:
            data = descriptors.read(self._fd, len(buffer))
        except BlockingIOError:
            return None
        buffer[: len(data)] = data
        return len(data)

    def write(self, buffer: Any) -> int:
        return descriptors.write(self._fd, buffer)


class UnbufferedStdout(Raw):
    """Lets other threads run in the middle of a line, as a real write does.

    Without a buffer, `print` writes its newline separately, so threads that print without a lock can share a line.
    A buffered stream must not do this, because it holds a real lock while it writes.
    """

    def write(self, buffer: Any) -> int:
        count = super().write(buffer)
        is_within_line = count > 0 and bytes(buffer[-1:]) != b"\n"
        if is_within_line and scheduler.current.busy_loop is None:
            scheduler.let_others_run(WRITE_NS)
        return count


class RecordedStdout(io.TextIOWrapper):
    """Tells the recorder which statement started a line of output that is not a message.

    The simulator sees the line only after a flush, when another statement may be running.
    """

    _is_within_line = False

    def write(self, text: str, /) -> int:
        count = super().write(text)
        if not self._is_within_line and text.strip() and not MESSAGE_START.match(text):
            stack = sources.encode_stack(sources.list_own_positions(sys._getframe(1)))
            start = text[:MAX_REPORTED_CHARS].strip().splitlines()[0]
            channel.emit("text", scheduler.current.strand.number, stack, start)
        if text:
            self._is_within_line = not text.endswith("\n")
        return count


def _serialize_reads(base: type) -> Any:
    """Returns a subclass that lets one thread read at a time.

    Python's buffer holds a real lock during a read. A second reader must wait in our scheduler, or it would
    block the whole node.
    """

    def guard(method: Callable[..., object]) -> Callable[..., object]:
        def read(self: object, *args: object) -> object:
            global _reader
            # Allow reentry, because the text layer of a stream calls the binary layer.
            if _reader is scheduler.current:
                return method(self, *args)
            while _reader is not None:
                scheduler.wait_in(_waiting_readers)
            _reader = scheduler.current
            try:
                return method(self, *args)
            finally:
                _reader = None
                if _waiting_readers:
                    scheduler.wake_one(_waiting_readers)

        return read

    names = ("read", "read1", "readinto", "readinto1", "readline", "peek", "__next__")
    methods = {name: guard(getattr(base, name)) for name in names if hasattr(base, name)}
    return type(base.__name__, (base,), methods)


BinaryReader = _serialize_reads(io.BufferedReader)
TextReader = _serialize_reads(io.TextIOWrapper)


def _open_stream(
    fd: int,
    mode: str = "r",
    buffering: int = -1,
    encoding: str | None = None,
    errors: str | None = None,
    newline: str | None = None,
    closefd: bool = True,
    opener: object = None,
) -> Any:
    """Opens a standard stream. Takes the parameters of `open`, but also allows unbuffered text, as with
    `python -u`.
    """
    stream: Any = UnbufferedStdout(fd) if fd == STDOUT_FD and buffering == 0 else Raw(fd)
    if buffering != 0:
        buffer = BinaryReader if fd == STDIN_FD else io.BufferedWriter
        stream = buffer(stream, buffering if buffering > 1 else BUFFER_BYTES)
    if "b" in mode:
        return stream
    wrapper = TextReader if fd == STDIN_FD else io.TextIOWrapper
    if fd == STDOUT_FD and settings.IS_RECORDING:
        wrapper = RecordedStdout
    text = wrapper(
        stream, encoding, errors, newline, line_buffering=buffering == 1, write_through=buffering == 0
    )
    replace(text, mode=mode)
    return text


def _open(file: Any, *args: Any, **kwargs: Any) -> Any:
    fd = FDS_BY_PATH.get(os.fsdecode(file)) if isinstance(file, (str, bytes, os.PathLike)) else file
    if isinstance(fd, int) and fd in NAMES:
        return _open_stream(fd, *args, **kwargs)
    return _real_open(file, *args, **kwargs)


def install() -> None:
    for fd, name in NAMES.items():
        real: io.TextIOWrapper = getattr(sys, name)
        if fd != STDIN_FD and real.write_through:
            buffering = 0
        else:
            buffering = 1 if fd == STDERR_FD else -1
        stream = _open_stream(fd, real.mode, buffering, real.encoding, real.errors, "\n")
        replace(sys, **{name: stream, f"__{name}__": stream})
    replace_builtins(builtins, open=_open)
    replace_builtins(io, open=_open)
