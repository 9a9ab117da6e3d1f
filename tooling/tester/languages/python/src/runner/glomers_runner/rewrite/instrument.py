"""Compiles one of the user's files for `loader.py`."""

from __future__ import annotations

import ast
import marshal
import sys

from .facts import find_lock_lines, find_spelled_strings, may_hand_over_locks
from .records import add_records
from .sites import add_sites
from .syntax import Source

#: A long chain of `elif` or `+` is a deep tree, and we walk it by recursion.
RECURSION_LIMIT = 10_000


def instrument(data: bytes, path: str, is_recording: bool) -> bytes:
    """Returns the code with its facts or, if that fails, the source. The node then compiles it, and gets the error."""
    sys.setrecursionlimit(RECURSION_LIMIT)
    try:
        module = ast.parse(data, path)
        source = Source(data)
        facts = (find_spelled_strings(module), find_lock_lines(module, source), may_hand_over_locks(module))
        if is_recording:
            add_records(module, path, source)
        add_sites(module)
        return marshal.dumps((compile(module, path, "exec", dont_inherit=True), facts))
    except (SyntaxError, ValueError, RecursionError):
        return marshal.dumps(data)
