"""Implements `select` and `selectors` for the simulated descriptors. asyncio's event loop uses them
unmodified.
"""

from __future__ import annotations

import functools
import select
import selectors
from collections.abc import Collection, Iterable
from typing import Any, Callable

from . import polling, scheduler, strands
from .descriptors import STDERR_FD, STDOUT_FD, readers, writers
from .patches import replace, replace_builtins
from .unsupported import give_up, refuse


def _to_fd(file: Any) -> int:
    return file if isinstance(file, int) else int(file.fileno())


def _await_input(read_fds: Collection[int], write_fds: Collection[int], timeout: float | None) -> list[int]:
    """Returns the descriptors that have input. All of `write_fds` are ready, because a write never blocks."""
    readable = []
    for fd in read_fds:
        if fd in readers:
            if readers[fd].data:
                readable.append(fd)
        # Allow stdout and stderr, because asyncio watches a write pipe for input to detect when it closes.
        elif fd not in (STDOUT_FD, STDERR_FD):
            give_up("waits for a socket or a pipe")
    if write_fds and not writers.keys() >= set(write_fds):
        give_up("waits for a socket or a pipe")
    if readable or write_fds:
        return readable
    if timeout is None or timeout > 0:
        return _wait_for_any(read_fds, scheduler.wait, timeout)
    pause = polling.count_poll()
    return _wait_for_any(read_fds, polling.wait, pause) if pause else []


def _wait_for_any(read_fds: Iterable[int], wait: Callable[[Any], object], seconds: float | None) -> list[int]:
    me = scheduler.current
    strands.note_reading()
    # Another thread may close a descriptor during the wait.
    pipes = {fd: readers[fd] for fd in read_fds if fd in readers}
    for pipe in pipes.values():
        pipe.waiters.append(me)
    wait(seconds)
    readable = []
    for fd, pipe in pipes.items():
        if me in pipe.waiters:
            pipe.waiters.remove(me)
        if pipe.data:
            readable.append(fd)
    return readable


def _select(
    to_read: Iterable[Any], to_write: Iterable[Any], _errors: object, timeout: float | None = None
) -> tuple[list[Any], list[Any], list[Any]]:
    if timeout is not None and timeout < 0:
        raise ValueError("timeout must be non-negative")
    files = list(to_read)
    read_fds = list(map(_to_fd, files))
    writable = list(to_write)
    readable = _await_input(read_fds, list(map(_to_fd, writable)), timeout)
    return [file for file, fd in zip(files, read_fds) if fd in readable], writable, []


# `wraps` preserves the original's `__module__`, which `preemption.py` checks before it pauses a thread after
# a call.
@functools.wraps(selectors.SelectSelector.select)
def _select_keys(self: Any, timeout: float | None = None) -> list[tuple[selectors.SelectorKey, int]]:
    """Replaces `SelectSelector.select`. Optimized for an empty result, which event loops get several times
    per message.
    """
    writable = list(self._writers)
    readable = _await_input(self._readers, writable, timeout)
    if not readable and not writable:
        return []
    ready = []
    for fd in set(readable) | set(writable):
        # Another thread may have unregistered it during the wait.
        key = self._fd_to_key.get(fd)
        if key is not None:
            events = selectors.EVENT_READ if fd in readable else 0
            if fd in writable:
                events |= selectors.EVENT_WRITE
            ready.append((key, events & key.events))
    return ready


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
        events = dict.fromkeys(_await_input(to_read, to_write, seconds), select.POLLIN)
        for fd in to_write:
            events[fd] = events.get(fd, 0) | select.POLLOUT
        return list(events.items())


def install() -> None:
    replace_builtins(
        select, select=_select, poll=Poll, epoll=refuse("uses epoll"), kqueue=refuse("uses kqueue")
    )
    replace(selectors.SelectSelector, select=_select_keys)
    names = ("DefaultSelector", "PollSelector", "EpollSelector", "KqueueSelector")
    replace_builtins(selectors, **dict.fromkeys(names, selectors.SelectSelector))
