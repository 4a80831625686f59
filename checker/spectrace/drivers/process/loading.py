"""Loads a driver class from a Python file that the user names."""

from __future__ import annotations

import importlib
import os
import re
import sys
import traceback
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from types import ModuleType

from spectrace.core.interface.errors import Error
from spectrace.core.interface.files import is_file
from spectrace.drivers.driver import Driver
from spectrace.drivers.errors import DriverError, suggest

TARGET = re.compile(r"(?P<file>.*\.py)(?:::?(?P<name>\w+))?", re.DOTALL)


def names_python_file(target: str) -> bool:
    """Is it `FILE.py` or `FILE.py:Class`?"""
    return TARGET.fullmatch(target) is not None


@contextmanager
def load_driver(target: str) -> Iterator[type[Driver]]:
    """Runs the file, and yields its driver.

    In the block, modules beside the file and in the current folder can be imported. They are
    forgotten afterwards, so that another call sees changes to them.
    """
    match = TARGET.fullmatch(target)
    assert match is not None
    file = Path(match["file"])
    if not is_file(file):
        raise DriverError(f"{file}: there is no such file")
    with _importing_from([file.absolute().parent, Path.cwd()]):
        yield _find_driver(_run_file(file), file, match["name"])


@contextmanager
def _importing_from(folders: list[Path]) -> Iterator[None]:
    # The command line has moved PYTHONPATH to the end, where an installed copy of the code under
    # test would hide the one that the user means.
    search_path = [entry for entry in os.environ.get("PYTHONPATH", "").split(os.pathsep) if entry]
    added = [*map(str, folders), *map(os.path.abspath, search_path)]
    known = set(sys.modules)
    sys.path[:0] = added
    importlib.invalidate_caches()
    try:
        yield
    finally:
        for folder in added:
            if folder in sys.path:
                sys.path.remove(folder)
        for name in sys.modules.keys() - known:
            if _is_from(name, folders):
                del sys.modules[name]


def _is_from(name: str, folders: list[Path]) -> bool:
    """Was this Python module found through one of the folders?"""
    file = getattr(sys.modules[name], "__file__", None)
    top = name.partition(".")[0]
    if not isinstance(file, str) or not file.endswith(".py") or top.startswith("spectrace"):
        return False
    path = Path(file)
    return any(path == f / f"{top}.py" or path.is_relative_to(f / top) for f in folders)


def _run_file(file: Path) -> ModuleType:
    name = file.stem
    loaded = sys.modules.get(name)
    if loaded is not None and getattr(loaded, "__file__", None) == str(file.absolute()):
        return loaded
    if loaded is not None or name in sys.stdlib_module_names:
        name = f"{name}_driver"  # such as queue.py
    module = ModuleType(name)
    module.__file__ = str(file.absolute())
    sys.modules[name] = module
    try:
        exec(compile(file.read_bytes(), module.__file__, "exec", dont_inherit=True), vars(module))
    except Error:
        raise
    except (Exception, SystemExit) as error:
        inner = error.__traceback__.tb_next if error.__traceback__ else None
        text = "".join(traceback.format_exception(type(error), error, inner)).rstrip()
        raise DriverError(f"{file} cannot be loaded:\n{text}") from None
    return module


def _find_driver(module: ModuleType, file: Path, name: str | None) -> type[Driver]:
    drivers = {
        key: value
        for key, value in vars(module).items()
        if isinstance(value, type) and issubclass(value, Driver) and value is not Driver
    }
    own = [key for key, driver in drivers.items() if driver.__module__ == module.__name__]
    if name in drivers:
        return drivers[name]
    if not drivers:
        raise DriverError(
            f"{file} has no subclass of `spectrace.testing.Driver`",
            f"to drive it as a program, name a spec first: `SPEC -- python {file}`",
        )
    if name is not None:
        raise DriverError(f"{file} has no driver `{name}`", suggest(name, drivers))
    candidates = own or list(drivers)
    if len(candidates) > 1:
        raise DriverError(
            f"{file} has several drivers: {', '.join(candidates)}",
            f"name one, as in {file}:{candidates[0]}",
        )
    return drivers[candidates[0]]
