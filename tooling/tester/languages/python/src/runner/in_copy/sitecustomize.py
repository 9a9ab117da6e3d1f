"""Makes a process import the user's code from the copy of their folder, and never from the original.

An editable install refers to the original by its absolute path, in a `.pth` file or an import hook. Python
imports `sitecustomize` after it has read the `.pth` files, so we can redirect those paths here, whichever
tool wrote them.
"""

from __future__ import annotations

import os
import sys

TYPE_CHECKING = False
if TYPE_CHECKING:
    from importlib.machinery import ModuleSpec
    from typing import Any

#: The copy of an absolute path is `ROOT + path`.
ROOT = os.environ["GLOMERS_COPY_ROOT"]

OWN_FOLDER = os.path.dirname(__file__)
STANDARD_LIBRARY = os.path.realpath(os.path.dirname(os.__file__))
PACKAGE_FOLDERS = frozenset(["site-packages", "dist-packages"])


def is_within(path: str, folder: str) -> bool:
    return path == folder or path.startswith(folder + os.sep)


def find_copy(path: str) -> str:
    """Returns the path's counterpart in the copy. Returns `path` unchanged if the copy only links to it."""
    original = os.path.realpath(path)
    # Python and its packages may be installed in the user's folder, and be too large for the copy.
    is_installed = is_within(original, STANDARD_LIBRARY) or not PACKAGE_FOLDERS.isdisjoint(
        original.split(os.sep)
    )
    if is_installed or is_within(original, ROOT):
        return path
    copy = os.path.realpath(ROOT + original)
    return copy if is_within(copy, ROOT) else path


def redirect_spec(spec: ModuleSpec | None) -> ModuleSpec | None:
    if spec is None or spec.origin is None or not spec.has_location:
        return spec
    origin = find_copy(spec.origin)
    # A module in a ZIP file has no file of its own, and needs its loader.
    if origin == spec.origin or not os.path.isfile(spec.origin):
        return spec
    from importlib.util import spec_from_file_location

    folders = spec.submodule_search_locations
    copies = None if folders is None else [find_copy(folder) for folder in folders]
    return spec_from_file_location(spec.name, origin, submodule_search_locations=copies) or spec


def redirect_finder(finder: Any) -> None:
    find_spec = finder.find_spec

    def find_spec_in_copy(*args: Any, **kwargs: Any) -> ModuleSpec | None:
        return redirect_spec(find_spec(*args, **kwargs))

    finder.find_spec = find_spec_in_copy


def import_hidden_sitecustomize() -> None:
    """Imports the system's or the user's own `sitecustomize`, which this module shadows."""
    own_module = sys.modules.pop(__name__)
    try:
        __import__(__name__)
    except ModuleNotFoundError as error:
        if error.name != __name__:
            raise
    finally:
        sys.modules.setdefault(__name__, own_module)


sys.path[:] = [find_copy(path) for path in sys.path if path != OWN_FOLDER]
for each in sys.meta_path:
    if hasattr(each, "find_spec"):
        redirect_finder(each)
import_hidden_sitecustomize()
