"""Makes `import checker`, the name of the library in spectrace 0.1, work where no other package has this name.

`spectrace.pth` imports this file whenever Python starts, so it imports nothing but `sys` until `checker` is imported.  The
finder comes first in `sys.meta_path` and asks the other finders itself, because an upgrade leaves cache files in
`site-packages/checker/`, and Python would take this folder for a package.
"""

import sys

TYPE_CHECKING = False
if TYPE_CHECKING:
    from collections.abc import Sequence
    from importlib.machinery import ModuleSpec
    from types import ModuleType

NAME = "checker"
HOME = {  # documented module of 0.1 → the module that replaces it
    "checker": "spectrace",
    "checker.conformance": "spectrace.checker.conformance",
    "checker.__main__": "",  # `python -m checker`
}


class Finder:
    """Provides `checker` unless another finder finds a module of that name with source files."""

    @staticmethod
    def find_spec(name: str, path: "Sequence[str] | None" = None, target: "ModuleType | None" = None) -> "ModuleSpec | None":
        if name not in HOME:
            return None
        if name != NAME:
            ours = getattr(sys.modules.get(NAME), "__spectrace__", False)
            return _ours(name) if ours else None
        for finder in sys.meta_path:
            find = getattr(finder, "find_spec", None)
            found = find(name, path, target) if find and finder is not Finder else None
            if found is not None and _has_source(found):
                return found  # type: ignore[no-any-return]
        return _ours(name)


def _has_source(found: "ModuleSpec") -> bool:
    """Is it a module or a folder with Python files, other than the `checker/` of this package?"""
    import os

    if found.origin is not None:
        here = os.path.realpath(os.path.join(os.path.dirname(__file__), NAME))
        return os.path.realpath(os.path.dirname(found.origin)) != here
    folders = found.submodule_search_locations or ()
    return any(file.endswith(".py") for top in folders for _, _, files in os.walk(top) for file in files)


def _ours(name: str) -> "ModuleSpec | None":
    from importlib.machinery import ModuleSpec
    from importlib.util import spec_from_file_location

    if name == f"{NAME}.__main__":  # `python -m checker` needs a module with source
        return spec_from_file_location(name, __file__.replace("old_name", "__main__"))
    return ModuleSpec(name, Loader(), is_package=True)  # type: ignore[arg-type]


class Loader:
    """Creates a module of the old name with the content of the new one."""

    @staticmethod
    def create_module(spec: "ModuleSpec") -> None:
        return None

    @staticmethod
    def exec_module(module: "ModuleType") -> None:
        fill(module)


def fill(module: "ModuleType") -> None:
    """Fills a module with the content of the new one, and warns the importing program."""
    import importlib
    import warnings

    now = importlib.import_module(HOME[module.__name__])
    if module.__name__ == NAME:
        warnings.warn("`checker` is now called `spectrace`: import spectrace", DeprecationWarning, stacklevel=3)
    module.__dict__.update(
        __doc__=now.__doc__,
        __all__=now.__all__,
        __path__=[],
        __spectrace__=True,
        __getattr__=lambda name: getattr(now, name),
        __dir__=lambda: dir(now),
    )


def install() -> None:
    """Adds the finder, once."""
    if Finder not in sys.meta_path:
        sys.meta_path.insert(0, Finder)


install()
