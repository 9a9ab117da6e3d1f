"""Finds the variables, attributes and entries that a statement reads and writes.

The analysis is static. At run time, `state.py` resolves each access to the object that it reaches. `Access`
in `host/src/record/drafts.ts` defines the kinds of access.
"""

from __future__ import annotations

import ast
from collections.abc import Iterator
from typing import TYPE_CHECKING

from .statements import MUTATOR, Scope, list_head
from .syntax import SCOPES, get_method_name, to_path

if TYPE_CHECKING:
    from ..state import Access, Step

#: Maps each method that accesses only the entry named by its first argument to the kind of that access.
KEYED_METHODS = {"get": "read", "add": "change", "setdefault": "change", "discard": "assign"}
NEW_VALUES = (ast.List, ast.Dict, ast.Set, ast.ListComp, ast.DictComp, ast.SetComp, ast.BinOp, ast.JoinedStr)
CONSTRUCTORS = {"list", "dict", "set", "sorted", "len", "copy", "deepcopy", "defaultdict", "loads"}


def list_accesses(statement: ast.stmt, scope: Scope) -> list[tuple[Access, ast.expr]]:
    """Returns each access with the expression that makes it."""
    assigns_name = isinstance(statement, ast.Assign) and isinstance(statement.targets[0], ast.Name)
    # In `x = table` and `return table`, the statement only passes on a reference, and reads no contents.
    passes_reference = assigns_name or isinstance(statement, ast.Return)
    reference = getattr(statement, "value", None) if passes_reference else None
    found = [access for head in list_head(statement) for access in _walk(head)]
    accesses: list[tuple[Access, ast.expr]] = []
    for kind, node, (name, steps) in found:
        own_kind = "refer" if kind == "read" and node is reference else kind
        is_local = name in scope.local_names
        is_rebinding = not steps and own_kind in ("assign", "refer")
        # Skip a local that is only rebound, or that holds a new object. Python soon reuses a temporary
        # object's address, so unrelated temporaries would look like shared state.
        if not is_local or not (is_rebinding or _is_new(scope.initial.get(name))):
            accesses.append(((own_kind, name, is_local, steps), node))
    return accesses


def _is_new(value: ast.expr | None) -> bool:
    """Whether the expression creates a new object."""
    if isinstance(value, ast.Call):
        return (value.func.id if isinstance(value.func, ast.Name) else get_method_name(value)) in CONSTRUCTORS
    return isinstance(value, NEW_VALUES)


def _walk(node: ast.AST) -> Iterator[tuple[str, ast.expr, tuple[str, tuple[Step, ...]]]]:
    """Yields the kind, the expression and the route (see `_to_route`) of each access within `node`."""
    if isinstance(node, SCOPES):
        return
    if isinstance(node, ast.AugAssign) and (route := _to_route(node.target)):
        yield "read", node.target, route
    children = list(ast.iter_child_nodes(node))
    if isinstance(node, ast.Call) and isinstance(node.func, ast.Name):
        children.remove(node.func)
    elif isinstance(node, ast.expr):
        kind, target, operands = _classify(node)
        route = _to_route(target) if target else None
        if route:
            yield kind, node, route
            children = operands
    for child in children:
        yield from _walk(child)


def _classify(node: ast.expr) -> tuple[str, ast.expr | None, list[ast.AST]]:
    """Returns the kind of access, its target, and the operands that make their own accesses."""
    if isinstance(node, ast.Call) and isinstance(node.func, ast.Attribute):
        method = node.func.attr
        operands: list[ast.AST] = [*node.args, *node.keywords]
        if method in KEYED_METHODS and node.args:
            return KEYED_METHODS[method], ast.Subscript(node.func.value, node.args[0], ast.Load()), operands
        if method == "clear":
            return "clear", node.func.value, operands
        return "change" if MUTATOR.fullmatch(method) else "read", node.func.value, operands
    if isinstance(node, ast.Compare) and isinstance(node.ops[0], (ast.In, ast.NotIn)):
        return "refer", ast.Subscript(node.comparators[0], node.left, ast.Load()), [node.left]
    if not isinstance(node, (ast.Name, ast.Attribute, ast.Subscript)):
        return "read", None, []
    kind = "read" if isinstance(node.ctx, ast.Load) else "assign"
    if not isinstance(node, ast.Subscript):
        return kind, node, []
    is_whole = isinstance(node.slice, ast.Slice) and node.slice.lower is None and node.slice.upper is None
    return ("clear", node.value, []) if is_whole and kind == "assign" else (kind, node, [node.slice])


def _to_route(node: ast.expr) -> tuple[str, tuple[Step, ...]] | None:
    """Returns the variable at which an expression starts, and the steps from there."""
    if isinstance(node, ast.Name):
        return node.id, ()
    step: Step
    if isinstance(node, ast.Attribute):
        base, step = node.value, node.attr
    elif isinstance(node, ast.Subscript):
        base, step = node.value, to_path(node.slice)
    elif isinstance(node, ast.Call) and isinstance(node.func, ast.Attribute) and node.args:
        if node.func.attr not in ("get", "setdefault"):
            return None
        base, step = node.func.value, to_path(node.args[0])
    else:
        return None
    route = _to_route(base)
    return route and (route[0], (*route[1], step))
