"""Extracts facts from a file's syntax tree that the runner needs, but cannot get from bytecode.

`sources.FileFacts` holds the results.
"""

from __future__ import annotations

import ast
from typing import TYPE_CHECKING

from .syntax import (
    FUNCTIONS,
    JUMPS,
    Source,
    get_first_line,
    get_method_name,
    list_blocks,
    to_path,
    walk_scope,
)

if TYPE_CHECKING:
    from ..sources import FunctionKey, LockLine


def find_string_literals(module: ast.Module) -> dict[FunctionKey, frozenset[str]]:
    """Returns each function's string literals that could be the type of a message that it sends.

    Literals that only select a handler do not count, such as those in comparisons, dictionary keys and
    subscripts.
    """
    bodies = {(1, "<module>"): module.body}
    for node in ast.walk(module):
        if isinstance(node, FUNCTIONS):
            bodies[get_first_line(node), node.name] = node.body
    return {key: _list_values(body) for key, body in bodies.items()}


def _list_values(body: list[ast.stmt]) -> frozenset[str]:
    nodes = list(walk_scope(body))
    selectors: list[ast.AST] = []
    for node in nodes:
        if isinstance(node, ast.Compare) or type(node).__name__ == "MatchValue":
            selectors.append(node)
        elif isinstance(node, ast.Dict):
            selectors += filter(None, node.keys)
        elif isinstance(node, ast.Subscript):
            selectors.append(node.slice)
        elif isinstance(node, ast.Call) and get_method_name(node) in ("on", "handle", "register"):
            selectors += node.args[:1]
    skipped = set(walk_scope(selectors))
    constants = [node.value for node in nodes if isinstance(node, ast.Constant) and node not in skipped]
    return frozenset(value for value in constants if isinstance(value, str))


def find_lock_lines(module: ast.Module, source: Source) -> dict[int, LockLine]:
    """Returns the lines that may acquire a lock.

    Every line of a multi-line statement gets an entry, because Python versions differ in which one a frame
    reports.
    """
    lock_lines: dict[int, LockLine] = {}

    def add(first: int, locks: list[ast.expr], is_with: bool, next_line: int) -> None:
        names = tuple((source.quote(lock), to_path(lock)) for lock in locks)
        for line in range(first, (locks[-1].end_lineno or first) + 1):
            lock_lines[line] = (names, is_with, next_line)

    for node in ast.walk(module):
        if (
            isinstance(node, ast.Call)
            and isinstance(node.func, ast.Attribute)
            and node.func.attr == "acquire"
        ):
            add(node.lineno, [node.func.value], False, node.lineno)
        for block in list_blocks(node) if isinstance(node, (ast.stmt, ast.Module)) else []:
            for statement, following in zip(block, [*block[1:], None]):
                if isinstance(statement, (ast.With, ast.AsyncWith)):
                    may_jump = any(isinstance(each, JUMPS) for each in walk_scope(statement.body))
                    next_line = statement.lineno if following is None or may_jump else following.lineno
                    add(statement.lineno, [item.context_expr for item in statement.items], True, next_line)
    return lock_lines


def may_hand_over_locks(module: ast.Module) -> bool:
    """Whether one thread may release a lock that another acquired.

    We rule that out only if every `release` is a direct call, and follows an `acquire` of the same lock in
    the same function.
    """
    for scope in ast.walk(module):
        if not isinstance(scope, (*FUNCTIONS, ast.Lambda, ast.Module)):
            continue
        nodes = list(walk_scope([scope.body] if isinstance(scope, ast.Lambda) else scope.body))
        callees = {node.func for node in nodes if isinstance(node, ast.Call)}
        acquired = set()
        for node in nodes:
            if not isinstance(node, ast.Attribute):
                continue
            if node.attr == "acquire":
                acquired.add(ast.dump(node.value))
            elif node.attr in ("release", "__exit__") and (
                node not in callees or ast.dump(node.value) not in acquired
            ):
                return True
    return False
