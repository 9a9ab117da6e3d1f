"""`select` and `selectors`, on the simulated descriptors. asyncio's event loop builds on them, unchanged."""

from __future__ import annotations

import select
import selectors
from collections.abc import Iterable
from typing import Any

from . import polling, scheduler, strands
from .descriptors import STDERR_FD, STDOUT_FD, Pipe, readers, writers
from .patches import replace, replace_builtins
from .unsupported import give_up, refuse


def _to_fd(file: Any) -> int:
    return file if isinstance(file, int) else int(file.fileno())


def _select(
    to_read: Iterable[Any], to_write: Iterable[Any], _errors: object, timeout: float | None = None
) -> tuple[list[Any], list[Any], list[Any]]:
    if timeout is not None and timeout < 0:
        raise ValueError("timeout must be non-negative")
    pipes = []
    for file in to_read:
        fd = _to_fd(file)
        if fd in readers:
            pipes.append((file, readers[fd]))
        # asyncio reads from a pipe that it writes, to learn when that is closed.
        elif fd not in (STDOUT_FD, STDERR_FD):
            give_up("waits for a socket or a pipe")
    writable = list(to_write)
    if writable and any(_to_fd(file) not in writers for file in writable):
        give_up("waits for a socket or a pipe")
    readable = [file for file, pipe in pipes if pipe.data]
    if readable or writable:
        return readable, writable, []
    pause = polling.count_poll() if timeout == 0 else None
    if pause == 0:
        return [], [], []
    _wait_for_any([pipe for _, pipe in pipes], timeout, pause)
    return [file for file, pipe in pipes if pipe.data], [], []


def _wait_for_any(pipes: list[Pipe], timeout: float | None, pause_of_poll: float | None) -> None:
    me = scheduler.current
    strands.note_reading()
    for pipe in pipes:
        pipe.waiters.append(me)
    if pause_of_poll is None:
        scheduler.wait(timeout)
    else:
        polling.wait(pause_of_poll)
    for pipe in pipes:
        if me in pipe.waiters:
            pipe.waiters.remove(me)


class Poll:
    def __init__(self) -> None:
        self._masks: dict[int, int] = {}

    def register(self, fd: object, eventmask: int = select.POLLIN | select.POLLOUT) -> None:
        self._masks[_to_fd(fd)] = eventmask

    modify = register

    def unregister(self, fd: object) -> None:
        del self._masks[_to_fd(fd)]

    def poll(self, timeout: float | None = None) -> list[tuple[int, int]]:
        to_read = [fd for fd, mask in self._masks.items() if mask & select.POLLIN]
        to_write = [fd for fd, mask in self._masks.items() if mask & select.POLLOUT and fd in writers]
        seconds = None if timeout is None or timeout < 0 else timeout / 1e3
        readable, writable, _ = _select(to_read, to_write, (), seconds)
        events = dict.fromkeys(readable, select.POLLIN)
        for fd in writable:
            events[fd] = events.get(fd, 0) | select.POLLOUT
        return list(events.items())


def install() -> None:
    replace_builtins(
        select, select=_select, poll=Poll, epoll=refuse("uses epoll"), kqueue=refuse("uses kqueue")
    )
    replace(selectors.SelectSelector, _select=staticmethod(_select))
    names = ("DefaultSelector", "PollSelector", "EpollSelector", "KqueueSelector")
    replace_builtins(selectors, **dict.fromkeys(names, selectors.SelectSelector))
