"""Loads instrumented versions of the user's modules. The simulator has them compiled by
`rewrite/instrument.py`.
"""

from __future__ import annotations

import marshal
from importlib.machinery import SourceFileLoader
from types import CodeType

from . import channel, settings, sources
from .patches import replace


def load_code(path: str) -> CodeType:
    is_recorded = settings.IS_RECORDING and not sources.is_library(path)
    answer: bytes | tuple[CodeType, sources.MarshalledFacts] = marshal.loads(
        channel.ask("compile", path, is_recorded)
    )
    # If instrumentation failed, the answer is the source. Compile it here, so that the program gets the usual
    # error.
    if isinstance(answer, bytes):
        return compile(answer, path, "exec", dont_inherit=True)
    code, facts = answer
    sources.files[path] = sources.FileFacts(*facts)
    return code


def install() -> None:
    get_code = SourceFileLoader.get_code

    def get_instrumented_code(self: SourceFileLoader, name: str) -> CodeType | None:
        return load_code(self.path) if sources.is_own(self.path) else get_code(self, name)

    replace(SourceFileLoader, get_code=get_instrumented_code)
