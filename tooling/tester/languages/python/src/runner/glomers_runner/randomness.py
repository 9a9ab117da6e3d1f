"""Makes a node deterministic: derives all randomness from its seed, and fixes the CPU count, pid and MAC
address.
"""

from __future__ import annotations

import os
import random
import sys
from typing import Any

from . import scheduler
from .patches import after_import, replace, replace_builtins

#: Thread pools size themselves by the CPU count, so report the same count on every machine.
CPU_COUNT = 4
MAC_ADDRESS = 0x02_00_00_00_00_01

_source = random.Random(0)


def seed(value: int, pid: int) -> None:
    _source.seed(value)
    scheduler.rng.seed(_source.getrandbits(64))
    random.seed()
    replace_builtins(os, getpid=lambda: pid, getppid=lambda: 1)


def install() -> None:
    real_seed = random.Random.seed

    def seed_from_source(self: random.Random, a: Any = None, version: int = 2) -> None:
        real_seed(self, _source.getrandbits(128) if a is None else a, version)

    replace(random.Random, seed=seed_from_source)
    replace(random, seed=vars(random)["_inst"].seed, _urandom=_source.randbytes)
    replace_builtins(
        os,
        urandom=_source.randbytes,
        getrandom=lambda size, flags=0: _source.randbytes(size),
        cpu_count=lambda: CPU_COUNT,
        process_cpu_count=lambda: CPU_COUNT,
    )
    after_import("ssl", lambda ssl: replace(ssl, RAND_bytes=_source.randbytes))
    # Block the C module of `uuid`, so that `uuid` falls back to `time` and `random`, which we control.
    modules: dict[str, Any] = sys.modules
    modules["_uuid"] = None
    after_import("uuid", lambda uuid: replace(uuid, _node=MAC_ADDRESS))
