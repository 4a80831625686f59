"""Keeps the import paths of earlier releases working.

`import spectrace` installs the finder. `spectrace.pth` asks it for `checker`, the name of the
library in 0.1, when a program imports that. The finder comes first in `sys.meta_path`, because an
upgrade leaves cache folders with the old names, which Python would take for packages.
"""

import os
import sys

TYPE_CHECKING = False  # start.py reorders sys.path before any other module is imported
if TYPE_CHECKING:
    from collections.abc import Sequence
    from importlib.machinery import ModuleSpec
    from types import ModuleType

PACKAGE = os.path.dirname(os.path.abspath(__file__))

# The longest matching prefix of an old name is replaced.
MOVED = {
    "checker": "spectrace",
    "spectrace.pytest_plugin": "spectrace.tools.pytest_plugin",
    "spectrace.checker": "spectrace",
    "spectrace.checker.answer": "spectrace.base.command_result",
    "spectrace.checker.arguments": "spectrace.base.arguments",
    "spectrace.checker.distributed": "spectrace.checking.distributed",
    "spectrace.checker.errors": "spectrace.base.errors",
    "spectrace.checker.verdict": "spectrace.engines.results",
    "spectrace.auditing": "spectrace.checking.auditing",
    "spectrace.auditing.crosscheck": "spectrace.checking.spec.crosscheck",
    "spectrace.base.cores": "spectrace.system.cores",
    "spectrace.base.signals": "spectrace.system.signals",
    "spectrace.checking.scenarios": "spectrace.models.spec.scenarios",
    "spectrace.checking.violations": "spectrace.models.spec.scenarios",
    "spectrace.checking.spec.state_space": "spectrace.checking.state_space",
    "spectrace.checking.weights": "spectrace.checking.walk_options",
    "spectrace.conformance.monitor": "spectrace.models.compiled",
    "spectrace.conformance.records": "spectrace.conformance.spec.records",
    "spectrace.conformance.validation.history": "spectrace.conformance.spec.message_history",
    "spectrace.core": "spectrace.spec",
    "spectrace.core.semantics.meter": "spectrace.base.meter",
    "spectrace.core.temporal": "spectrace.base.temporal",
    "spectrace.core.untyped": "spectrace.tla.semantics",
    "spectrace.engines.native.ids": "spectrace.engines.native.tla",
    "spectrace.engines.native.swarm.ids": "spectrace.engines.native.swarm.tla",
    "spectrace.engines.python.liveness": "spectrace.engines.python.graph_checks",
    "spectrace.engines.python.refinement": "spectrace.engines.python.graph_checks",
    "spectrace.engines.python.untyped": "spectrace.engines.python.tla",
    "spectrace.engines.untyped_replay": "spectrace.tla.replay",
    "spectrace.language": "spectrace.spec.language",
    "spectrace.language.tla": "spectrace.tla.language",
    "spectrace.loading": "spectrace.models.loading",
    "spectrace.models.spec_scenarios": "spectrace.models.spec.scenarios",
    "spectrace.models.spec_violations": "spectrace.models.spec.scenarios",
    "spectrace.report.check": "spectrace.report.spec",
    "spectrace.report.untyped": "spectrace.report.tla",
    "spectrace.sizing.transitions": "spectrace.models.spec.native_table",
    "spectrace.testing.options": "spectrace.testing.runner",
    "spectrace.testing.shapes": "spectrace.models.driving.spec_shapes",
    "spectrace.testing.specs": "spectrace.models.driving.machine",
    "spectrace.testing.tla_shapes": "spectrace.models.driving.tla_shapes",
    "spectrace.testing.tla_spec": "spectrace.models.driving.tla",
    "spectrace.testing.typed_spec": "spectrace.models.driving.spec",
    "spectrace.impl": "spectrace_impl.protocols",
    "spectrace.impl.runtime": "spectrace_impl.runtime",
}
# A module that is missing from one of these packages is looked for in those that were split off.
SPLIT = {
    "checking": ["checking.spec"],
    "conformance.api": ["conformance.spec"],
    "conformance.diagnosis": ["conformance.spec"],
    "conformance.guessing": ["conformance.spec"],
    "conformance.validation": ["conformance.diagnosis", "conformance.guessing", "conformance.spec"],
    "conformance.watching": ["conformance.spec.keys"],
    "engines.native.codegen": [
        "engines.native.codegen.canonical",
        "engines.native.codegen.llvm",
        "engines.native.codegen.values",
    ],
    "engines.smt.unbounded": [
        "engines.smt.unbounded.solving",
        "engines.smt.unbounded.terms",
        "engines.smt.unbounded.theories",
    ],
    "models.compiled": ["conformance.spec.records"],
    "report": ["report.explanations"],
    "report.tla": ["report.export"],
    "spec.language": [
        "spec.language.actions",
        "spec.language.composition",
        "spec.language.parsing",
    ],
}


class Finder:
    """Finds and loads a module under its old name."""

    @staticmethod
    def find_spec(
        name: str, path: "Sequence[str] | None" = None, target: "ModuleType | None" = None
    ) -> "ModuleSpec | None":
        new_name = translate(name)
        if new_name is None or _belongs_to_another_package(name):
            return None
        from importlib.machinery import ModuleSpec
        from importlib.util import find_spec, spec_from_file_location

        new = find_spec(new_name)
        if new is None:
            return None
        if name.endswith(".__main__"):  # `python -m` needs a file
            return spec_from_file_location(name, new.origin)
        is_package = new.submodule_search_locations is not None
        return ModuleSpec(name, Finder, is_package=is_package)  # type: ignore[arg-type]

    @staticmethod
    def create_module(spec: "ModuleSpec") -> None:
        return None

    @staticmethod
    def exec_module(module: "ModuleType") -> None:
        import importlib
        import warnings

        name = module.__name__
        new = importlib.import_module(str(translate(name)))
        if not hasattr(new, "__path__"):
            sys.modules[name] = new
            return
        if name == "checker":
            text = "`checker` is now called `spectrace`: import spectrace"
            warnings.warn(text, DeprecationWarning, stacklevel=2)
        # A package is represented by a proxy, as Python stores its old submodules in it.
        vars(module).update(
            __doc__=new.__doc__,
            __path__=old_protocol_folders() if name == "spectrace.impl" else [],
            __getattr__=lambda attribute: getattr(new, attribute),
            __dir__=lambda: dir(new),
        )


def translate(name: str) -> str | None:
    """The present name of a module; None if `name` is not an old one."""
    prefix = name
    while prefix and prefix not in MOVED:
        prefix = prefix.rpartition(".")[0]
    renamed = MOVED[prefix] + name[len(prefix) :] if prefix else name
    present = _find_split_off(renamed) or renamed
    return None if present == name else present


def _find_split_off(name: str) -> str | None:
    package, _, module = name.removeprefix("spectrace.").rpartition(".")
    if not name.startswith("spectrace.") or package not in SPLIT or _exists(package, module):
        return None
    homes = (home for home in SPLIT[package] if _exists(home, module))
    return next((f"spectrace.{home}.{module}" for home in homes), None)


def _exists(package: str, module: str) -> bool:
    path = os.path.join(PACKAGE, *package.split("."), module)
    return os.path.isfile(f"{path}.py") or os.path.isfile(os.path.join(path, "__init__.py"))


def get_exporter_name(name: str) -> object:
    """The names that `spectrace.report.tla` had while it was the exporter."""
    if name not in ("RESERVED", "ExportError", "Exporter", "export", "identifier", "identity_name"):
        raise AttributeError(f"module 'spectrace.report.tla' has no attribute {name!r}")
    from importlib import import_module

    return getattr(import_module("spectrace.report.export"), name)


def old_protocol_folders() -> list[str]:
    """Where users put the package of their own protocol: in an installation, and in a checkout."""
    folders = [os.path.join(PACKAGE, "impl")]
    source_root = os.path.dirname(PACKAGE)
    if os.path.basename(source_root) == "checker":
        folders.append(os.path.join(os.path.dirname(source_root), "impl"))
    return folders


def _belongs_to_another_package(name: str) -> bool:
    if name.startswith("checker."):
        return getattr(sys.modules.get("checker"), "__loader__", None) is not Finder
    if name != "checker":
        return False
    for finder in sys.meta_path:
        if finder is not Finder and type(finder).__name__ != "SpectraceOldName":
            spec = getattr(finder, "find_spec", lambda *_: None)(name, None)
            if spec is not None and _has_foreign_source(spec):
                return True
    return False


def _has_foreign_source(spec: "ModuleSpec") -> bool:
    """Is it a module or a folder with Python files, other than `checker/` of a checkout?"""
    if spec.origin is not None:
        return True
    for top in spec.submodule_search_locations or ():
        if os.path.isfile(os.path.join(top, "spectrace", "compat.py")):
            continue
        if any(file.endswith(".py") for _, _, files in os.walk(top) for file in files):
            return True
    return False


def install() -> None:
    if Finder not in sys.meta_path:
        sys.meta_path.insert(0, Finder)
