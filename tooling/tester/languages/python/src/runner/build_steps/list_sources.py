"""Finds the user's files by following a program's imports, and checks their syntax without running them.

    list_sources.py SCRIPT FOLDER [OTHER_FOLDER ...]

FOLDER is the program's `sys.path[0]`. The program may add the other folders to its path. Prints
`{"paths": [...], "firstPackage": {...}}`, or `{"error": {...}}` for a syntax error in a file that the program
is certain to import.
"""

from __future__ import annotations

import ast
import json
import os
import re
import sys
import warnings
from collections.abc import Iterator
from importlib.util import find_spec
from typing import NamedTuple

# Matches code that may change the import search, so that an import finds modules which we would miss.
CHANGES_SEARCH = re.compile(r"\bsys\.(path|modules|meta_path)\b|\bfrom sys import\b|\b(site|pip)\b")


class Source(NamedTuple):
    path: str
    # Whether the program is certain to import this file. False if the import may never run, its error may be
    # caught, or it may resolve to another file.
    is_certain: bool


def parse(path: str) -> ast.Module:
    with open(path, "rb") as file:
        text = file.read()
    # Only the compiler finds some errors, such as `await` outside a function.
    compile(text, path, "exec", dont_inherit=True)
    return ast.parse(text, path)


def find_module_files(folder: str, name: str) -> Iterator[str]:
    """Yields the files that an import of `a.b` runs: the package's `__init__.py`, and then the module."""
    for part in name.split("."):
        folder = os.path.join(folder, part)
        if os.path.isfile(os.path.join(folder, "__init__.py")):
            yield os.path.join(folder, "__init__.py")
        elif os.path.isfile(folder + ".py"):
            yield folder + ".py"
            return


def list_imported_names(statement: ast.Import | ast.ImportFrom) -> Iterator[tuple[str, bool]]:
    """Yields each name, and whether it must be a module. The `b` of `from a import b` may be a variable."""
    if isinstance(statement, ast.Import):
        for alias in statement.names:
            yield alias.name, True
        return
    if statement.module is not None:
        yield statement.module, True
    prefix = "" if statement.module is None else statement.module + "."
    for alias in statement.names:
        yield prefix + alias.name, False


def list_imports(source: Source, tree: ast.Module, folders: list[str]) -> Iterator[Source]:
    for statement in ast.walk(tree):
        if not isinstance(statement, (ast.Import, ast.ImportFrom)):
            continue
        searched = folders
        if isinstance(statement, ast.ImportFrom) and statement.level > 0:
            searched = [os.path.normpath(os.path.join(source.path, *[".."] * statement.level))]
        is_lazy = getattr(statement, "is_lazy", False)
        always_runs = source.is_certain and statement in tree.body and not is_lazy
        for name, is_module in list_imported_names(statement):
            for folder in searched:
                is_first_choice = folder == searched[0] and name not in sys.builtin_module_names
                for path in find_module_files(folder, name):
                    yield Source(path, always_runs and is_module and is_first_choice)


def list_leading_imports(path: str) -> Iterator[tuple[str, ast.stmt]]:
    """Yields the absolute imports that a file runs before any other statement."""
    for statement in parse(path).body:
        if isinstance(statement, ast.Expr) and isinstance(statement.value, ast.Constant):
            continue
        if not isinstance(statement, (ast.Import, ast.ImportFrom)):
            return
        if getattr(statement, "level", 0) == 0 and not getattr(statement, "is_lazy", False):
            yield from ((name, statement) for name, is_module in list_imported_names(statement) if is_module)


def list_packages(path: str, folder: str, seen: set[str]) -> Iterator[dict[str, object]]:
    """Yields the leading imports that name neither a standard module nor a file of the user's, in order."""
    seen.add(path)
    for name, statement in list_leading_imports(path):
        package = name.split(".")[0]
        if package in sys.modules or find_spec(package) is not None:
            continue
        files = list(find_module_files(folder, name))
        if not files:
            column = statement.col_offset + 1
            yield {"name": package, "path": path, "line": statement.lineno, "column": column}
        for file in files:
            if file not in seen:
                yield from list_packages(file, folder, seen)


def changes_search(path: str) -> bool:
    with open(path, errors="replace") as file:
        return CHANGES_SEARCH.search(file.read()) is not None


def find_first_package(script: str, folder: str, paths: list[str]) -> dict[str, object] | None:
    """Returns the first third-party import, if it is certain to use the default search path.

    Later imports are not checked, because the first package may itself change the search path.
    """
    try:
        package = next(list_packages(script, folder, set()), None)
        return None if package is None or any(changes_search(path) for path in paths) else package
    except (OSError, SyntaxError, ValueError):
        return None


def list_sources(script: str, folders: list[str]) -> list[str]:
    """Lists the script and the user's files that it may import.

    Raises SyntaxError only for a file that the program is certain to import.
    """
    sources = [Source(script, True)]
    # The loop also visits the sources that it adds.
    for source in sources:
        try:
            tree = parse(source.path)
        except SyntaxError as error:
            if not source.is_certain:
                continue
            error.filename = source.path
            raise
        except (OSError, ValueError):
            # Skip an unreadable file, or one with a null byte. The run reports the error if it imports the
            # file.
            continue
        for imported in list_imports(source, tree, folders):
            if imported not in sources:
                sources.append(imported)
    return sorted({source.path for source in sources if os.access(source.path, os.R_OK)})


def main() -> None:
    script, *folders = sys.argv[1:]
    warnings.simplefilter("ignore")
    try:
        paths = list_sources(script, folders)
        print(json.dumps({"paths": paths, "firstPackage": find_first_package(script, folders[0], paths)}))
    except SyntaxError as error:
        description = {
            "path": error.filename,
            "line": error.lineno or 1,
            "column": max(error.offset or 1, 1),
            "message": f"{type(error).__name__}: {error.msg}",
        }
        print(json.dumps({"error": description}))


main()
