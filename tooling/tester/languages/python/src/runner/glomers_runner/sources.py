"""Tracks the user's source files, and finds their frames on a stack."""

from __future__ import annotations

import functools
import os
from types import CodeType, FrameType
from typing import NamedTuple, Optional

from . import settings
from .values import Path, identify

ROOT = os.path.join(settings.ROOT, "")
RUNNER_FOLDER = os.path.join(os.path.dirname(__file__), "")
#: The library that `glomers new` copies beside a node. Maelstrom's own has the same name.
LIBRARY_SUFFIX = os.sep + "maelstrom.py"

#: A function's `co_firstlineno` and `co_name`.
FunctionKey = tuple[int, str]
#: Describes a line that acquires locks. The items are the source text and path of each lock, whether the line
#: is a `with`, and the line that runs after the release.
LockLine = tuple[tuple[tuple[str, Optional[Path]], ...], bool, int]
MarshalledFacts = tuple[dict[FunctionKey, frozenset[str]], dict[int, LockLine], bool]
#: A frame's code object and current line.
Position = tuple[CodeType, int]


class FileFacts(NamedTuple):
    """Static facts about a user file, from `rewrite/facts.py`."""

    string_literals: dict[FunctionKey, frozenset[str]]
    lock_lines: dict[int, LockLine]
    may_hand_over_locks: bool


#: The user's files that have been loaded, by their paths.
files: dict[str, FileFacts] = {}


def is_own(path: str) -> bool:
    """Whether the file is the user's own code."""
    return path.startswith(ROOT) and "site-packages" not in path and not path.startswith(RUNNER_FOLDER)


@functools.cache
def is_library(path: str) -> bool:
    return path.endswith(LIBRARY_SUFFIX) and path != settings.SCRIPT


def list_own_positions(frame: FrameType | None) -> list[Position]:
    """Returns the user's part of a stack, innermost first. The stack of a task ends at its event loop."""
    positions = []
    while frame is not None:
        code = frame.f_code
        if code.co_filename in files:
            positions.append((code, frame.f_lineno))
        elif code.co_name == "run_handle":
            break
        frame = frame.f_back
    return positions


def identify_call(frame: FrameType | None) -> str:
    """Identifies the innermost frame whose lines are recorded, or returns "" if the task or thread has none."""
    while frame is not None and frame.f_code.co_name != "run_handle":
        code = frame.f_code
        has_statements = code.co_name == "<module>" or not code.co_name.startswith("<")
        if has_statements and code.co_filename in files and not is_library(code.co_filename):
            return str(identify(frame))
        frame = frame.f_back
    return ""


def encode_stack(stack: list[Position]) -> list[tuple[str, int, int]]:
    """Returns each frame's file and line, and the first line of its function, which is 0 for a module."""
    return [
        (code.co_filename, line, 0 if code.co_name == "<module>" else code.co_firstlineno)
        for code, line in stack
    ]
