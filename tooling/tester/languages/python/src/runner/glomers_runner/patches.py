"""Changes modules of the standard library, now or once they are imported."""

from __future__ import annotations

import os
import sys
from importlib.machinery import SourceFileLoader
from types import FunctionType, ModuleType
from typing import Callable

STANDARD_LIBRARY = os.path.join(os.path.dirname(os.__file__), "")

_patches: dict[str, list[Callable[[ModuleType], object]]] = {}


def replace(target: object, **attributes: object) -> None:
    for name, value in attributes.items():
        setattr(target, name, value)


def replace_builtins(module: ModuleType, **functions: Callable[..., object]) -> None:
    """Replaces those of these C functions that the module has on this system.

    A class may store a C function without its becoming a method, as `logging.Formatter` does with `time.localtime`.
    That holds for a Python function's `__call__` too, but not for the function.
    """
    for name, function in functions.items():
        if hasattr(module, name):
            setattr(module, name, function.__call__ if isinstance(function, FunctionType) else function)


def after_import(name: str, patch: Callable[[ModuleType], object]) -> None:
    _patches.setdefault(name, []).append(patch)
    if name in sys.modules:
        patch(sys.modules[name])


def install() -> None:
    exec_module = SourceFileLoader.exec_module

    def exec_and_patch(self: SourceFileLoader, module: ModuleType) -> None:
        exec_module(self, module)
        if self.path.startswith(STANDARD_LIBRARY):
            for patch in _patches.get(module.__name__, ()):
                patch(module)

    replace(SourceFileLoader, exec_module=exec_and_patch)
