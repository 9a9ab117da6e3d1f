"""Compiles one of the user's files for `loader.py`."""

from __future__ import annotations

import ast
import marshal
import sys

from .facts import find_lock_lines, find_string_literals, may_hand_over_locks
from .records import add_records
from .sites import add_sites
from .syntax import Source

#: We traverse syntax trees recursively, and a long chain of `elif` or `+` makes a deep tree.
RECURSION_LIMIT = 10_000


def instrument(data: bytes, path: str, is_recording: bool) -> bytes:
    """Returns the marshalled code and file facts.

    If compilation fails, returns the marshalled source instead. The node then compiles it, and gets the usual
    error.
    """
    sys.setrecursionlimit(RECURSION_LIMIT)
    try:
        module = ast.parse(data, path)
        source = Source(data)
        facts = (find_string_literals(module), find_lock_lines(module, source), may_hand_over_locks(module))
        if is_recording:
            add_records(module, path, source)
        add_sites(module)
        return marshal.dumps((compile(module, path, "exec", dont_inherit=True), facts))
    except (SyntaxError, ValueError, RecursionError):
        return marshal.dumps(data)
