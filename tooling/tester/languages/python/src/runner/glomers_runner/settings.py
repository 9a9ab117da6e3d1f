"""The program to run, as `worker.ts` describes it in the last argument of `start.py serve`."""

from __future__ import annotations

import json
import sys

_settings = json.loads(sys.argv[-1]) if sys.argv[1:2] == ["serve"] else {}

#: The script's absolute path, or None for `python -m MODULE`.
SCRIPT: str | None = _settings.get("script")
MODULE: str | None = _settings.get("module")
ARGS: list[str] = _settings.get("args", [])
#: The folder of the user's files.
ROOT: str = _settings.get("root", "")
IS_RECORDING: bool = _settings.get("isRecording", False)
