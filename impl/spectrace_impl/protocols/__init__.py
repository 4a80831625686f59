"""Keeps `spectrace_impl.protocols.NAME.PROTOCOL` importable for each shipped spec with settings.

This is for programs that were written for earlier releases; nothing in spectrace uses it. There are
no such files: an import hook makes each module from the spec's settings file.
"""

from __future__ import annotations

import sys
from importlib.machinery import ModuleSpec
from types import ModuleType

from spectrace.core.interface.files import spec_files
from spectrace.core.interface.loading import load


class Finder:
    """Makes a module for each shipped spec that has settings."""

    @staticmethod
    def find_spec(name: str, *_: object) -> ModuleSpec | None:
        package, _dot, spec = name.rpartition(".")
        path = spec_files.shipped_specs().get(spec) if package == __name__ else None
        return ModuleSpec(name, Finder) if path and spec_files.run_file(str(path)) else None  # type: ignore[arg-type]

    @staticmethod
    def create_module(spec: ModuleSpec) -> None:
        return None

    @staticmethod
    def exec_module(module: ModuleType) -> None:
        from spectrace_impl.runtime.plan import make_plan

        model = load(str(spec_files.shipped_specs()[module.__name__.rpartition(".")[2]]))
        vars(module)["PROTOCOL"] = make_plan(model, None, None).protocol


sys.meta_path.append(Finder)
