"""Inserts the hook calls that tell `record.py` which statements run, and with which values.

Only the replay of a failed run uses this instrumentation. The replay must pass exactly the same preemption
sites (see `sites.py`) as the original run.
"""

from __future__ import annotations

import ast
import json
from typing import TYPE_CHECKING

from .accesses import list_accesses
from .statements import Description, Scope, describe, list_operands, list_queued, list_targets
from .syntax import (
    FUNCTIONS,
    JUMPS,
    LOOPS,
    Function,
    Source,
    call_hook,
    get_first_line,
    list_blocks,
    place,
    to_path,
    walk_scope,
)

if TYPE_CHECKING:
    from ..record import Shown
    from ..state import Access

MAX_NAME_LENGTH = 60
#: Declarations, which are not worth a line in the listing.
UNRECORDED = (*FUNCTIONS, ast.ClassDef, ast.Import, ast.ImportFrom, ast.Global, ast.Nonlocal, ast.Pass)


def add_records(module: ast.Module, path: str, source: Source) -> None:
    # Analyse all scopes before rewriting any, because the analysis would mistake our hooks for the user's
    # calls.
    nodes = [node for node in ast.walk(module) if isinstance(node, (*FUNCTIONS, ast.Module))]
    for node, recorder in [(node, _Records(node, path, source)) for node in nodes]:
        recorder.rewrite(node.body, isinstance(node, FUNCTIONS))


class _Records:
    """Rewrites the statements of one function, or those in the loops of a module."""

    def __init__(self, node: Function | ast.Module, path: str, source: Source) -> None:
        self._scope = Scope(node)
        self._function_line = 0 if isinstance(node, ast.Module) else get_first_line(node)
        self._path = path
        self._source = source
        self._entry = _find_entry(node.body) if isinstance(node, FUNCTIONS) else None

    def rewrite(self, block: list[ast.stmt], is_recorded: bool) -> None:
        statements: list[ast.stmt] = []
        for statement in block:
            if is_recorded and isinstance(statement, FUNCTIONS):
                # Record each decorator as a call. It may, for example, send a request and register the
                # function as its callback.
                for decorator in statement.decorator_list:
                    description = self._encode(decorator, Description(decorator.lineno, "normal", "call"))
                    statements.append(_run_hook(decorator, "__line__", description, decorator is self._entry))
            if _is_unrecorded(statement):
                statements.append(statement)
                continue
            for inner in list_blocks(statement):
                self.rewrite(inner, is_recorded or isinstance(statement, LOOPS))
            statements += self._record(statement) if is_recorded else [statement]
        block[:] = statements

    def _record(self, statement: ast.stmt) -> list[ast.stmt]:
        """Returns the statement, surrounded by the hook calls that record it."""
        if hasattr(statement, "handlers"):
            for handler in statement.handlers:
                self._record_handler(handler)
            return [statement]

        fields = describe(statement, self._source.quote(statement), self._scope)
        description = self._encode(statement, fields)
        targets = self._show(list_targets(statement))
        accesses = list_accesses(statement, self._scope)
        operands = self._show(list_queued(statement))
        after: list[ast.stmt] = []
        if isinstance(statement, ast.If):
            operands = self._show(list_operands(statement.test))
            statement.orelse.insert(0, _run_hook(statement, "__false__", description))
        elif isinstance(statement, LOOPS):
            if not isinstance(statement, ast.While):
                operands = self._show([_find_collection(statement.iter)])
            end = 0 if isinstance(statement, ast.For) else statement.end_lineno or 0
            description_of_pass = self._encode(statement, fields._replace(action="pass", open_loop_end=end))
            tests = tuple(access for access, _ in accesses if isinstance(statement, ast.While))
            statement.body.insert(
                0, _run_hook(statement, "__line__", description_of_pass, False, targets, (), tests)
            )
        elif isinstance(statement, ast.Return) and statement.value is not None:
            self._record_result(statement, statement.value, description)
        elif targets and not list_blocks(statement) and not isinstance(statement, JUMPS):
            after.append(_run_hook(statement, "__values__", description, targets))
        replaced = targets[-1:] if fields.writes else ()
        early = _defer_write(statement, description, replaced, accesses)
        start = _run_hook(statement, "__line__", description, statement is self._entry, operands, *early)
        return [start, statement, *after]

    def _record_handler(self, handler: ast.ExceptHandler) -> None:
        description = self._encode(handler, Description(handler.lineno, "normal", "check"))
        handler.body.insert(0, _run_hook(handler, "__caught__", description, handler.name or "exception"))

    def _record_result(self, statement: ast.Return, value: ast.expr, description: str) -> None:
        if isinstance(value, ast.Constant):
            return
        shown = self._show([value])
        name = shown[0][0] if shown else "result"
        statement.value = place(call_hook("__returned__", description, name, value), value)

    def _encode(self, node: ast.stmt | ast.expr | ast.ExceptHandler, fields: Description) -> str:
        """Encodes a statement's description. The final column number only distinguishes statements on the
        same line.
        """
        last_line, *others = fields
        return json.dumps([self._path, node.lineno, last_line, self._function_line, *others, node.col_offset])

    def _show(self, expressions: list[ast.expr]) -> Shown:
        shown = {}
        for expression in expressions:
            name = self._source.quote(expression)
            path = to_path(expression)
            is_brief = expression.lineno == expression.end_lineno and len(name) <= MAX_NAME_LENGTH
            if path is not None and path[0] != "constant" and is_brief:
                shown[name] = path
        return tuple(shown.items())


def _find_collection(iterable: ast.expr) -> ast.expr:
    """Returns `links` for `links.get(node, [])` or `links[node()]`, so that an empty loop still shows a
    value.
    """
    if to_path(iterable) is not None:
        return iterable
    if isinstance(iterable, ast.Subscript):
        return _find_collection(iterable.value)
    function = iterable.func if isinstance(iterable, ast.Call) else None
    if isinstance(function, ast.Attribute) and function.attr == "get":
        return _find_collection(function.value)
    return iterable


def _is_unrecorded(statement: ast.stmt) -> bool:
    is_constant = isinstance(statement, ast.Expr) and isinstance(statement.value, ast.Constant)
    return is_constant or isinstance(statement, UNRECORDED)


def _find_entry(block: list[ast.stmt]) -> ast.AST | None:
    """Returns a function's first recorded node, whose hook also reports the call.

    A separate hook at the start of the function would move the function's first preemption site.
    """
    for statement in block:
        if isinstance(statement, FUNCTIONS) and statement.decorator_list:
            return statement.decorator_list[0]
        entry = _find_entry(list_blocks(statement)[0]) if hasattr(statement, "handlers") else statement
        if entry is not None and not _is_unrecorded(statement):
            return entry
    return None


def _defer_write(
    statement: ast.stmt, description: str, replaced: Shown, accesses: list[tuple[Access, ast.expr]]
) -> tuple[Shown, tuple[Access, ...]]:
    """Delays the record of a write until its value has been computed.

    In `log = await load()`, other code may run between the start of the statement and the write. So we wrap
    the value in a hook. Returns the old values and the accesses that remain to be recorded at the statement's
    start.
    """
    reads = [(access, node) for access, node in accesses if access[0] in ("read", "refer")]
    writes = [access for access, _ in accesses if access[0] not in ("read", "refer")]
    store = statement if isinstance(statement, (ast.Assign, ast.AugAssign, ast.AnnAssign)) else None
    call = statement.value if isinstance(statement, ast.Expr) else None
    operands = call.args[-1:] if isinstance(call, ast.Call) else []
    if store and store.value:
        operands = [store.value]
    waits = [node for node in walk_scope(operands) if isinstance(node, (ast.Call, ast.Await))]
    if not waits or not (writes or replaced) or isinstance(operands[0], ast.Starred):
        return replaced, (*(access for access, _ in reads), *writes)

    wait_end = min((node.end_lineno or 0, node.end_col_offset or 0) for node in waits)
    early = [access for access, node in reads if (node.lineno, node.col_offset) < wait_end]
    late = [access for access, node in reads if (node.lineno, node.col_offset) >= wait_end]
    hook = place(call_hook("__storing__", description, replaced, (*late, *writes), operands[0]), operands[0])
    if isinstance(call, ast.Call):
        call.args[-1] = hook
    elif store:
        store.value = hook
    return (), tuple(early)


def _run_hook(beside: ast.AST, name: str, *arguments: object) -> ast.stmt:
    return place(ast.Expr(call_hook(name, *arguments)), beside)
