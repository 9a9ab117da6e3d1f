"""Reports operations that virtual time does not support.

An `action` is a verb phrase such as "opens a socket". The simulator puts the node's name before it.
"""

from __future__ import annotations

import sys
from collections.abc import Iterator
from types import FrameType
from typing import Callable, NoReturn

from . import channel
from .sources import is_own


def give_up(action: str) -> NoReturn:
    """Ends the run before the action takes effect. We do not raise an exception, because the program could
    catch it.
    """
    channel.finish("unsupported", action, *_find_place())


def refuse(action: str) -> Callable[..., NoReturn]:
    """Returns a replacement function that calls `give_up`."""
    return lambda *_args, **_kwargs: give_up(action)


def report_divergence(action: str) -> None:
    """Reports that virtual time may behave unlike real time. The run continues, but a failure will not count."""
    channel.emit("divergence", action, *_find_place())


def walk_own_frames(frame: FrameType | None) -> Iterator[FrameType]:
    """Yields the frames in the user's files, from this one outwards."""
    while frame is not None:
        if is_own(frame.f_code.co_filename):
            yield frame
        frame = frame.f_back


def _find_place() -> tuple[object, ...]:
    frame = next(walk_own_frames(sys._getframe()), None)
    return () if frame is None else (frame.f_code.co_filename, frame.f_lineno)
