"""Instruments the author's modules as they are imported."""

from __future__ import annotations

import marshal
from importlib.machinery import SourceFileLoader
from types import CodeType

from . import channel
from .sources import is_own


def load_code(path: str) -> CodeType:
    code: CodeType = marshal.loads(channel.ask("compile", path))
    return code


def install() -> None:
    get_code = SourceFileLoader.get_code

    def get_instrumented_code(self: SourceFileLoader, name: str) -> CodeType | None:
        return load_code(self.path) if is_own(self.path) else get_code(self, name)

    setattr(SourceFileLoader, "get_code", get_instrumented_code)
