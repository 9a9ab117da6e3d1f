"""Describes the interpreter that is about to run a program, and ends it before the program's first line.

Python imports a module of this name as it starts. Any version must be able to run this one, so that it can be named.
"""

import json
import os
import platform
import sys
import sysconfig

# A launcher such as Poetry is itself written in Python, and must go on. Python 2 has no `argv` yet.
if not hasattr(sys, "argv") or os.path.realpath(sys.argv[0]) == os.environ["GLOMERS_PROBED_SCRIPT"]:
    files = [getattr(module, "__file__", None) for module in list(sys.modules.values())]
    description = {
        "executable": sys.executable,
        "implementation": platform.python_implementation(),
        "version": list(sys.version_info[:3]),
        "isFreeThreaded": bool(sysconfig.get_config_var("Py_GIL_DISABLED")),
        "isUnbuffered": getattr(sys.stdout, "write_through", False),
        "optimization": sys.flags.optimize,
        "environment": dict(os.environ),
        "searchPath": [path for path in sys.path if isinstance(path, str)],
        "moduleFiles": [path for path in files if isinstance(path, str)],
    }
    sys.stdout.write("\nglomers-interpreter " + json.dumps(description) + "\n")
    sys.stdout.flush()
    os._exit(0)
