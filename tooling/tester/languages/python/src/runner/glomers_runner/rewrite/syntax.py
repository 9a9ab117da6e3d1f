"""Reads and builds pieces of syntax trees."""

from __future__ import annotations

import ast
from collections.abc import Iterable, Iterator
from importlib.util import decode_source
from typing import TYPE_CHECKING, Any, TypeVar, Union

if TYPE_CHECKING:
    from ..values import Path

Function = Union[ast.FunctionDef, ast.AsyncFunctionDef]
Node = TypeVar("Node", bound=ast.AST)

FUNCTIONS = (ast.FunctionDef, ast.AsyncFunctionDef)
SCOPES = (*FUNCTIONS, ast.Lambda, ast.ClassDef)
LOOPS = (ast.For, ast.AsyncFor, ast.While)
JUMPS = (ast.Return, ast.Raise, ast.Break, ast.Continue)


class Source:
    def __init__(self, data: bytes) -> None:
        # The parser counts columns in bytes of UTF-8.
        self._lines = [line.encode() for line in decode_source(data).split("\n")]

    def quote(self, node: ast.expr | ast.stmt) -> str:
        """Returns the source text of a node, up to the end of its first line."""
        end = node.end_col_offset if node.end_lineno == node.lineno else None
        return self._lines[node.lineno - 1][node.col_offset : end].decode(errors="replace")


def walk_scope(roots: Iterable[ast.AST]) -> Iterator[ast.AST]:
    """Yields all nodes in source order, without descending into functions and classes."""
    stack = list(roots)[::-1]
    while stack:
        node = stack.pop()
        yield node
        if not isinstance(node, SCOPES):
            stack += list(ast.iter_child_nodes(node))[::-1]


def list_blocks(statement: ast.AST) -> list[list[ast.stmt]]:
    """Returns the lists of statements in a compound statement, in the order of the source."""
    clauses = [*getattr(statement, "handlers", []), *getattr(statement, "cases", [])]
    blocks = [getattr(statement, "body", []), *(clause.body for clause in clauses)]
    blocks += [getattr(statement, "orelse", []), getattr(statement, "finalbody", [])]
    return [block for block in blocks if block]


def get_first_line(definition: Function | ast.ClassDef) -> int:
    """Returns `co_firstlineno`."""
    return min(node.lineno for node in [definition, *definition.decorator_list])


def get_method_name(node: ast.AST) -> str:
    """Returns the `b` of `a.b()`, and "" for any other node."""
    return node.func.attr if isinstance(node, ast.Call) and isinstance(node.func, ast.Attribute) else ""


def to_path(node: ast.AST) -> Path | None:
    """Describes a variable, a field or an element for `values.look_up`. Returns None for any other expression."""
    if isinstance(node, ast.Name):
        return ("name", node.id)
    if isinstance(node, ast.Constant):
        return ("constant", node.value)
    if not isinstance(node, (ast.Attribute, ast.Subscript)):
        return None
    base = to_path(node.value)
    if base is None:
        return None
    if isinstance(node, ast.Attribute):
        return ("field", base, node.attr)
    key = to_path(node.slice)
    return None if key is None else ("item", base, key)


class HookCall(ast.Call):
    """A call that we have inserted."""


def call_hook(name: str, *arguments: Any) -> ast.expr:
    """Builds a call of a hook. Arguments that are not AST expressions become constants."""
    nodes = [argument if isinstance(argument, ast.expr) else ast.Constant(argument) for argument in arguments]
    return HookCall(ast.Name(name, ast.Load()), nodes, [])


def place(node: Node, beside: ast.AST) -> Node:
    """Copies the source position of `beside` to a generated node and its generated children."""
    return ast.fix_missing_locations(ast.copy_location(node, beside))
