"""Inserts a hook at each *site*: a place where CPython can switch threads, so `preemption.py` may pause one.

Since 3.10, CPython switches threads only when a function starts, when a loop jumps back, and when a C
function returns. So `count += 1` is atomic, and a program may rely on that. CPython 3.9 may also switch after
any operator.
"""

from __future__ import annotations

import ast
import sys
from typing import Any

from .syntax import FUNCTIONS, HookCall, call_hook, place, to_path

SWITCHES_AFTER_OPERATORS = sys.version_info < (3, 10)
#: Before 3.11, CPython does not switch threads just before it enters a `try`.
GUARDS_TRY = sys.version_info < (3, 11)
#: We do not instrument these fields. They are evaluated as part of a definition, and a program may inspect
#: their text or code.
SKIPPED_FIELDS = {"annotation", "returns", "type_params", "decorator_list"}


def add_sites(module: ast.Module) -> None:
    _Sites().visit(module)


def _create_site(*arguments: Any) -> ast.expr:
    return ast.BoolOp(ast.And(), [ast.Name("__armed__", ast.Load()), call_hook("__site__", *arguments)])


def _append_site(expression: ast.expr, site: ast.expr) -> ast.expr:
    """Builds `(expression, site)[0]`, which runs the site after the expression.

    A wrapper function would be visible to `sys._getframe` and in tracebacks.
    """
    pair = ast.Tuple([expression, site], ast.Load())
    return place(ast.Subscript(pair, ast.Constant(0), ast.Load()), expression)


class _Sites(ast.NodeTransformer):
    def __init__(self) -> None:
        self._scope: ast.AST | None = None
        self._loop_depth = 0

    @property
    def _has_sites(self) -> bool:
        """Whether the current scope gets sites.

        Coroutines get none, because we never pause an event loop. Module-level code gets sites only in loops,
        where it may handle messages.
        """
        if self._scope is None:
            return self._loop_depth > 0
        return isinstance(self._scope, (ast.FunctionDef, ast.Lambda))

    def generic_visit(self, node: ast.AST) -> ast.AST:
        if type(node).__name__ == "TypeAlias":
            return node
        for name, value in ast.iter_fields(node):
            if name in SKIPPED_FIELDS:
                continue
            if isinstance(value, ast.AST):
                setattr(node, name, self.visit(value))
            elif isinstance(value, list):
                value[:] = [self.visit(item) if isinstance(item, ast.AST) else item for item in value]
        return node

    def _visit_scope(self, node: ast.AST) -> ast.AST:
        outer = self._scope
        self._scope = node
        self.generic_visit(node)
        self._scope = outer
        return node

    visit_AsyncFunctionDef = visit_Lambda = _visit_scope

    def visit_FunctionDef(self, node: ast.FunctionDef) -> ast.AST:
        self._visit_scope(node)
        start = 0 if ast.get_docstring(node, clean=False) is None else 1
        declarations = (ast.Global, ast.Nonlocal)
        first = next((each for each in node.body[start:] if not isinstance(each, declarations)), None)
        if first is not None and not (GUARDS_TRY and isinstance(first, ast.Try)):
            node.body.insert(start, place(ast.Expr(_create_site()), first))
        return node

    def visit_ClassDef(self, node: ast.ClassDef) -> ast.AST:
        """Adds the decorator of `hashes.py`, which makes sets of instances iterate deterministically. Adds no
        site.
        """
        self._visit_scope(node)
        first = node.decorator_list[0] if node.decorator_list else node
        node.decorator_list.insert(0, place(ast.Name("__hash_by_age__", ast.Load()), first))
        return node

    def _visit_loop(self, node: ast.AST) -> None:
        self._loop_depth += 1
        self.generic_visit(node)
        self._loop_depth -= 1

    def visit_While(self, node: ast.While) -> ast.AST:
        """Adds a hook that counts iterations, but no site.

        Most versions switch between the condition and the body, except in the first iteration. A site there
        would allow an interleaving that CPython never produces.
        """
        self._visit_loop(node)
        if self._scope is None or isinstance(self._scope, FUNCTIONS):
            node.body.insert(0, place(ast.Expr(call_hook("__round__")), node))
        return node

    def visit_For(self, node: ast.For) -> ast.AST:
        self._visit_loop(node)
        if self._scope is None or self._has_sites:
            node.body.append(place(ast.Expr(_create_site()), node))
        return node

    def _visit_comprehension(self, node: ast.ListComp | ast.SetComp) -> ast.AST:
        self.generic_visit(node)
        if not self._has_sites:
            return node
        if isinstance(node.elt, ast.Starred):
            node.elt.value = _append_site(node.elt.value, _create_site())
        else:
            node.elt = _append_site(node.elt, _create_site())
        return node

    visit_ListComp = visit_SetComp = _visit_comprehension

    def visit_DictComp(self, node: ast.DictComp) -> ast.AST:
        self.generic_visit(node)
        if not self._has_sites:
            return node
        # In `{**table for table in tables}`, the key is the table, and there is no value.
        if node.value is None:
            node.key = _append_site(node.key, _create_site())
        else:
            node.value = _append_site(node.value, _create_site())
        return node

    def visit_Call(self, node: ast.Call) -> ast.AST:
        """Adds a site after a call. Passes it the callee's path, so that it can check at run time for a C
        function.
        """
        callee = to_path(node.func)
        self.generic_visit(node)
        if callee is None or not self._has_sites or isinstance(node, HookCall):
            return node
        return _append_site(node, _create_site(callee))

    def _visit_assignment(self, node: ast.Assign | ast.AugAssign) -> ast.AST:
        # `records.py` may have wrapped the value in a hook call.
        value = node.value.args[-1] if isinstance(node.value, HookCall) else node.value
        has_operator = isinstance(node, ast.AugAssign) or isinstance(value, ast.BinOp)
        self.generic_visit(node)
        if SWITCHES_AFTER_OPERATORS and has_operator and self._has_sites:
            node.value = _append_site(node.value, _create_site())
        return node

    visit_Assign = visit_AugAssign = _visit_assignment
