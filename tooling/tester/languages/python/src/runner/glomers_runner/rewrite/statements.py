"""Describes a statement for the recorder: what it does, and which node state it reads and writes.

Any variable except a parameter may be state, because a node may keep its state in the locals of the function
that loops over stdin. The simulator later excludes the variables that a handler declared itself.
"""

from __future__ import annotations

import ast
import re
from typing import NamedTuple

from .syntax import FUNCTIONS, JUMPS, LOOPS, Function, get_method_name, list_blocks, walk_scope

#: Matches the methods that mutate lists, sets, dictionaries, deques and queues.
MUTATOR = re.compile(
    r"add|clear|discard|insert|popitem|put(_nowait)?|remove|reverse|setdefault|sort|(\w+_)?update"
    r"|(append|extend|pop)(left)?"
)
#: The functions and methods that pick or combine values.
SELECTORS = {"get", "len", "max", "min", "sorted", "sum", "index", "union", "difference", "intersection"}
COMPUTATIONS = (ast.BinOp, ast.BoolOp, ast.UnaryOp, ast.Compare, ast.IfExp, ast.AugAssign, ast.comprehension)

LOGGING = re.compile(
    r"(await )?(print\(.*stderr|(sys\.)?stderr\.|(\w+\.)*_?(log|debug|eprint)\("
    r"|(\w+\.)*_?(log|logger|logging)\.(debug|info|warning|error|exception)\()",
    re.IGNORECASE,
)
DISPATCH = re.compile(r"(el)?if \S*(type|kind)\S* == [\w.\"'-]+:|match \S*(type|kind)\S*:")


class Description(NamedTuple):
    """The fields of `Statement` in `host/src/record/drafts.ts`. Spaces separate the names in a list."""

    last_line: int
    role: str
    action: str
    reads: str = ""
    writes: str = ""
    declares: str = ""
    open_loop_end: int = 0


class Scope:
    """The variables of a function or a module."""

    def __init__(self, node: Function | ast.Module) -> None:
        nodes = list(walk_scope(node.body))
        arguments = ast.walk(node.args) if isinstance(node, FUNCTIONS) else []
        self.parameters = {each.arg for each in arguments if isinstance(each, ast.arg)}
        declarations = [each for each in nodes if isinstance(each, (ast.Global, ast.Nonlocal))]
        self.shared = {name for declaration in declarations for name in declaration.names}
        stored = {each.id for each in _list_stores(nodes)} if isinstance(node, FUNCTIONS) else set()
        self.local_names = (self.parameters | stored) - self.shared
        self.in_loops = set(walk_scope(each for each in nodes if isinstance(each, LOOPS)))
        self.bound_outside_loops = {each.id for each in _list_stores(nodes) if each not in self.in_loops}
        #: The first expression assigned to each variable.
        self.initial: dict[str, ast.expr] = {}
        for assignment in nodes:
            if isinstance(assignment, ast.Assign) and isinstance(assignment.targets[0], ast.Name):
                self.initial.setdefault(assignment.targets[0].id, assignment.value)

    def is_declaration(self, store: ast.Name) -> bool:
        """Whether an assignment introduces a variable, as opposed to updating one that outlives a call or
        iteration.
        """
        outlives_round = store in self.in_loops and store.id in self.bound_outside_loops
        return store.id not in self.shared and not outlives_round


def _list_stores(nodes: list[ast.AST]) -> list[ast.Name]:
    return [node for node in nodes if isinstance(node, ast.Name) and isinstance(node.ctx, ast.Store)]


def list_head(statement: ast.stmt) -> list[ast.AST]:
    """Returns a statement's header, such as the condition of an `if`. Nested statements are recorded
    separately.
    """
    if not list_blocks(statement):
        return [statement]
    fields = [getattr(statement, name, None) for name in ("test", "target", "iter", "subject")]
    return [*filter(None, fields), *getattr(statement, "items", [])]


def list_targets(statement: ast.stmt) -> list[ast.expr]:
    """Returns the expressions that a statement assigns to, or whose contents it changes."""
    nodes = list(walk_scope(list_head(statement)))
    # Exclude a comprehension's loop variables, which are local to it.
    hidden = set(walk_scope(node.target for node in nodes if isinstance(node, ast.comprehension)))
    targets: list[ast.expr] = []
    for node in nodes:
        if isinstance(node, ast.Subscript) and isinstance(node.ctx, ast.Del):
            targets.append(node.value)
        elif isinstance(node, (ast.Name, ast.Attribute, ast.Subscript)) and isinstance(node.ctx, ast.Store):
            targets.append(node)
        elif isinstance(node, ast.Call) and isinstance(node.func, ast.Attribute):
            if MUTATOR.fullmatch(node.func.attr):
                targets.append(node.func.value)
    return [target for target in targets if target not in hidden]


def list_operands(condition: ast.expr) -> list[ast.expr]:
    """Returns what a condition compares or looks up."""
    if isinstance(condition, (ast.UnaryOp, ast.BinOp, ast.BoolOp, ast.Compare)):
        parts = [child for child in ast.iter_child_nodes(condition) if isinstance(child, ast.expr)]
        return [operand for part in parts for operand in list_operands(part)]
    if not isinstance(condition, ast.Call):
        return [condition]
    receivers = [condition.func.value] if isinstance(condition.func, ast.Attribute) else []
    return [*receivers, *condition.args]


def list_queued(statement: ast.stmt) -> list[ast.expr]:
    """Returns the item that a statement puts into a queue. We show the item, because we cannot print a queue."""
    value = statement.value if isinstance(statement, ast.Expr) else None
    call = value.value if isinstance(value, ast.Await) else value
    if isinstance(call, ast.Call) and get_method_name(call) in ("put", "put_nowait"):
        return call.args[:1]
    return []


def describe(statement: ast.stmt, text: str, scope: Scope) -> Description:
    nodes = list(walk_scope(list_head(statement)))
    is_update = isinstance(statement, ast.AugAssign)
    declared = [] if is_update else [store for store in _list_stores(nodes) if scope.is_declaration(store)]
    changed = [target for target in list_targets(statement) if target not in declared]
    return Description(
        last_line=max(getattr(node, "end_lineno", statement.lineno) for node in nodes),
        role="minor" if LOGGING.match(text) or DISPATCH.match(text) else "normal",
        action=_choose_action(statement, nodes),
        reads=_join_names([_name_state(node, scope) for node in nodes]),
        writes=_join_names([_name_container(target, scope) for target in changed]),
        declares=_join_names([store.id for store in declared]),
    )


def _join_names(names: list[str | None]) -> str:
    return " ".join(sorted({name for name in names if name is not None}))


def _name_state(node: ast.AST, scope: Scope) -> str | None:
    if isinstance(node, ast.Attribute):
        return f".{node.attr}"
    return node.id if isinstance(node, ast.Name) and node.id not in scope.parameters else None


def _name_container(node: ast.expr, scope: Scope) -> str | None:
    """Returns `logs` for `logs[key]`, for `logs.get(key)`, and for a variable that starts as one of those."""
    if isinstance(node, ast.Subscript):
        return _name_container(node.value, scope)
    if isinstance(node, ast.Call) and isinstance(node.func, ast.Attribute):
        return _name_container(node.func.value, scope) if node.func.attr in ("get", "setdefault") else None
    if isinstance(node, ast.Name) and isinstance(node.ctx, ast.Load):
        initial = scope.initial.get(node.id)
        if initial is not None and (initial.end_lineno or initial.lineno) < node.lineno:
            return _name_container(initial, scope) or _name_state(node, scope)
    return _name_state(node, scope)


def _choose_action(statement: ast.stmt, nodes: list[ast.AST]) -> str:
    if isinstance(statement, ast.If):
        return "guard" if isinstance(statement.body[-1], JUMPS) else "branch"
    if isinstance(statement, LOOPS):
        return "loop"
    if isinstance(statement, (ast.With, ast.AsyncWith)):
        return "lock"
    if list_blocks(statement):
        return "branch"
    if any(get_method_name(node) in ("acquire", "release") for node in nodes):
        return "lock"
    if any(_is_computation(node) for node in nodes):
        return "compute"
    if isinstance(statement, JUMPS):
        return "jump"
    return "call" if any(isinstance(node, ast.Call) for node in nodes) else "copy"


def _is_computation(node: ast.AST) -> bool:
    """Whether a node makes a new value, picks one from a collection, or changes one."""
    if isinstance(node, ast.Subscript):
        return not isinstance(node.slice, ast.Constant)
    if isinstance(node, ast.Call):
        name = node.func.id if isinstance(node.func, ast.Name) else get_method_name(node)
        return name in SELECTORS or MUTATOR.fullmatch(get_method_name(node)) is not None
    return isinstance(node, COMPUTATIONS)
