"""Prints a description of the interpreter, and exits before the user's program starts.

Python imports a module named `sitecustomize` at startup. This file must run on every version, even Python 2,
so that an error message can name an unsupported interpreter.
"""

import json
import os
import platform
import sys
import sysconfig

# Do nothing in a launcher that is itself written in Python, such as Poetry. Python 2 has no `sys.argv` at
# this point, so assume that it runs the script.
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
