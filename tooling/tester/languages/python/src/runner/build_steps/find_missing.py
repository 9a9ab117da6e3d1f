"""Prints `missing` if the program's interpreter cannot find the module NAME.

    find_missing.py FOLDER NAME

FOLDER is the program's `sys.path[0]`.
"""

import sys
from importlib.util import find_spec


def main() -> None:
    folder, name = sys.argv[1:]
    sys.path.insert(0, folder)
    if name not in sys.modules and find_spec(name) is None:
        print("missing")


main()
