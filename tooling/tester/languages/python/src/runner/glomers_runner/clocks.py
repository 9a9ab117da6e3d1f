"""Patches `time` and `datetime` to use the simulator's clock."""

from __future__ import annotations

import gc
import time
from types import ModuleType
from typing import Any, Callable

from . import channel, polling, scheduler
from .patches import after_import, replace_builtins

#: The monotonic clock's reading when the run begins.
UPTIME_NS = 1_000 * 10**9

_has_read_wall = False


def read_wall_ns() -> int:
    global _has_read_wall
    # Report only reads during a turn. The fork server also reads the clock, when it preloads `logging`.
    if not _has_read_wall and scheduler.is_in_turn:
        _has_read_wall = True
        channel.emit("wall")
    return scheduler.read_clock() + scheduler.wall_offset


def read_wall() -> float:
    return read_wall_ns() / 1e9


def read_monotonic_ns() -> int:
    return scheduler.read_clock() + UPTIME_NS


def read_monotonic() -> float:
    return (scheduler.read_clock() + UPTIME_NS) / 1e9


def read_clock_ns(clock: int) -> int:
    return read_wall_ns() if clock == time.CLOCK_REALTIME else read_monotonic_ns()


def sleep(seconds: float) -> None:
    if seconds < 0:
        raise ValueError("sleep length must be non-negative")
    if seconds == 0:
        polling.wait(polling.count_poll())
    else:
        scheduler.wait(seconds)


def _default_to_now(convert: Callable[[float], object]) -> Callable[..., object]:
    return lambda at=None: convert(read_wall() if at is None else at)


def install() -> None:
    strftime = time.strftime
    asctime = time.asctime
    for name in ("monotonic", "perf_counter", "process_time", "thread_time"):
        replace_builtins(time, **{name: read_monotonic, f"{name}_ns": read_monotonic_ns})
    replace_builtins(
        time,
        time=read_wall,
        time_ns=read_wall_ns,
        clock_gettime=lambda clock: read_clock_ns(clock) / 1e9,
        clock_gettime_ns=read_clock_ns,
        sleep=sleep,
        gmtime=_default_to_now(time.gmtime),
        localtime=_default_to_now(time.localtime),
        ctime=_default_to_now(time.ctime),
        strftime=lambda form, at=None: strftime(form, at or time.localtime()),
        asctime=lambda at=None: asctime(at or time.localtime()),
    )
    after_import("datetime", _patch_datetime)


def _patch_datetime(module: ModuleType) -> None:
    """Patches the C types in place.

    A subclass would be visible to the program through `repr` and `type(x) is`, and to native packages.
    """

    def now(cls: Any, tz: object = None) -> Any:
        return cls.fromtimestamp(read_wall(), tz)

    def utcnow(cls: Any) -> Any:
        return cls.now(module.timezone.utc).replace(tzinfo=None)

    def today(cls: Any) -> Any:
        return cls.fromtimestamp(read_wall())

    _get_methods(module.datetime).update(now=classmethod(now), utcnow=classmethod(utcnow))
    _get_methods(module.date).update(today=classmethod(today))


def _get_methods(cls: type) -> dict[str, object]:
    """Returns the dictionary behind the read-only `__dict__`."""
    methods: dict[str, object] = gc.get_referents(cls.__dict__)[0]
    return methods
