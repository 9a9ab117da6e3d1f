"""Simulates file descriptors: the standard streams, and the socket pairs that wake an event loop."""

from __future__ import annotations

import errno
import os
import sys
from types import ModuleType
from typing import Any, Callable

from . import channel, scheduler, strands
from .patches import after_import, replace, replace_builtins
from .senders import find_sender
from .unsupported import give_up

STDIN_FD = 0
STDOUT_FD = 1
STDERR_FD = 2
WOULD_BLOCK = os.strerror(errno.EAGAIN)

real_read = os.read
real_dup2 = os.dup2
_real_write = os.write
_real_dup = os.dup


class Pipe:
    def __init__(self) -> None:
        self.data = b""
        self.waiters: list[scheduler.Thread] = []

    def put(self, data: bytes) -> None:
        self.data += data
        scheduler.wake_all(self.waiters)


def _write_stdout(data: bytes) -> None:
    me = scheduler.current
    # Output counts as progress, so reset the counters that detect busy-waiting.
    me.polls = 0
    if me.has_spun:
        me.rounds = 0
    # Skip this frame and that of `write` when looking for the user's line.
    channel.emit_write("out", data, *find_sender(data, sys._getframe(2)))


def _write_stderr(data: bytes) -> None:
    channel.emit_write("err", data)


stdin = Pipe()
readers = {STDIN_FD: stdin}
writers: dict[int, Callable[[bytes], None]] = {STDOUT_FD: _write_stdout, STDERR_FD: _write_stderr}


def read(fd: int, count: int) -> bytes:
    pipe = readers.get(fd)
    if pipe is None:
        return real_read(fd, count)
    while not pipe.data:
        # The real descriptor carries no data, but it still stores the program's non-blocking flag.
        if not os.get_blocking(fd):
            raise BlockingIOError(errno.EAGAIN, WOULD_BLOCK)
        strands.note_reading()
        scheduler.wait_in(pipe.waiters)
    data = pipe.data[:count]
    pipe.data = pipe.data[count:]
    scheduler.current.polls = 0
    if pipe is stdin:
        scheduler.current.is_woken_by_timer = False
    return data


def write(fd: int, buffer: Any) -> int:
    writer = writers.get(fd)
    if writer is None:
        return _real_write(fd, buffer)
    # `memoryview` raises TypeError for a string, just as the real `os.write` does.
    data = buffer if type(buffer) is bytes else bytes(memoryview(buffer))
    writer(data)
    return len(data)


def _dup(fd: int) -> int:
    if fd in readers:
        give_up("duplicates stdin or a socket")
    return _real_dup(fd)


def _dup2(fd: int, fd2: int, inheritable: bool = True) -> int:
    if fd in readers or fd2 <= channel.REPLIES_FD:
        give_up("redirects a standard stream")
    return real_dup2(fd, fd2, inheritable)


def _patch_socket(socket: ModuleType) -> None:
    real_socketpair = socket.socketpair
    base: Any = socket.socket

    class End(base):  # type: ignore[misc]
        def send(self, data: bytes, flags: int = 0) -> int:
            return write(self.fileno(), data)

        def sendall(self, data: bytes, flags: int = 0) -> None:
            write(self.fileno(), data)

        def recv(self, count: int, flags: int = 0) -> bytes:
            return read(self.fileno(), count)

        def close(self) -> None:
            readers.pop(self.fileno(), None)
            writers.pop(self.fileno(), None)
            super().close()

    def socketpair(*args: object, **kwargs: object) -> tuple[End, End]:
        left, right = (End(fileno=end.detach()) for end in real_socketpair(*args, **kwargs))
        for reader, writer in ((left, right), (right, left)):
            pipe = readers[reader.fileno()] = Pipe()
            writers[writer.fileno()] = pipe.put
        return left, right

    replace(socket, socketpair=socketpair)


def _receive_input(text: bytes, _steps: int, _pause_ms: int) -> None:
    if text:
        stdin.put(text)


def install() -> None:
    replace_builtins(os, read=read, write=write, dup=_dup, dup2=_dup2)
    after_import("socket", _patch_socket)
    scheduler.on_turn.append(_receive_input)
