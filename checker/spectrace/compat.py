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

# The longest matching prefix of an old name is replaced. MOVED and SPLIT give the name that a
# module had in 0.5, and IN_PARTS leads from there to the present one.
MOVED = {
    "checker": "spectrace",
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
    "spectrace.core.instantiate": "spectrace.spec.instantiate",
    "spectrace.core.lower": "spectrace.spec.lower",
    "spectrace.core.semantics": "spectrace.spec.semantics",
    "spectrace.core.typed": "spectrace.spec.typed",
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
IN_PARTS = {
    "spectrace.base": "spectrace.core.base",
    "spectrace.checking": "spectrace.core.checking",
    "spectrace.checking.distributed": "spectrace.distributed",
    "spectrace.checking.mutants": "spectrace.experiments.mutants",
    "spectrace.checking.spec.crosscheck": "spectrace.proofs.crosscheck",
    "spectrace.checking.tla.transitions": "spectrace.tlc_cli.transitions",
    "spectrace.checking.tla.violations": "spectrace.tlc_cli.violations",
    "spectrace.commands": "spectrace.core.commands",
    "spectrace.commands.drive": "spectrace.drivers.commands.drive",
    "spectrace.commands.extract": "spectrace.logs.commands.extract",
    "spectrace.commands.linearizable": "spectrace.histories.commands.linearizable",
    "spectrace.commands.lsp": "spectrace.editors.commands.lsp",
    "spectrace.commands.mcp": "spectrace.editors.commands.mcp",
    "spectrace.commands.mutate": "spectrace.logs.commands.mutate",
    "spectrace.commands.prove": "spectrace.proofs.commands.prove",
    "spectrace.commands.sweep": "spectrace.experiments.commands.sweep",
    "spectrace.commands.tlc": "spectrace.tlc_cli.commands.tlc",
    "spectrace.commands.validate": "spectrace.logs.commands.validate",
    "spectrace.commands.weaken": "spectrace.experiments.commands.weaken",
    "spectrace.conformance": "spectrace.logs",
    "spectrace.conformance.api.history_objects": "spectrace.histories.choice",
    "spectrace.conformance.api.history_result": "spectrace.histories.result",
    "spectrace.conformance.api.isolation": "spectrace.histories.isolation_result",
    "spectrace.conformance.api.linearizable": "spectrace.histories.api",
    "spectrace.conformance.events.toml_file": "spectrace.core.base.toml_file",
    "spectrace.conformance.isolation": "spectrace.histories.isolation",
    "spectrace.conformance.logs": "spectrace.logs.files",
    "spectrace.conformance.objects": "spectrace.histories.objects",
    "spectrace.conformance.spec.history_instance": "spectrace.histories.spec.instance",
    "spectrace.conformance.spec.objects": "spectrace.histories.spec.objects",
    "spectrace.conformance.spec.records": "spectrace_impl.records",
    "spectrace.conformance.spec.single_value": "spectrace.histories.spec.single_value",
    "spectrace.conformance.tla.objects": "spectrace.histories.tla",
    "spectrace.engines": "spectrace.core.engines",
    "spectrace.engines.native.evaluator": "spectrace.proofs.native_evaluator",
    "spectrace.engines.native.kernels.lemmas": "spectrace.proofs.kernels",
    "spectrace.engines.native.schemata": "spectrace.experiments.mutants.native_schemata",
    "spectrace.engines.native.tla.labelled": "spectrace.tlc_cli.labelled",
    "spectrace.engines.native.variants": "spectrace.experiments.mutants.variants",
    "spectrace.engines.python.node": "spectrace_impl.runtime.compiled",
    "spectrace.engines.smt": "spectrace.proofs.smt",
    "spectrace.models": "spectrace.core.models",
    "spectrace.models.compiled": "spectrace.logs.compiled",
    "spectrace.models.driving": "spectrace.drivers.models",
    "spectrace.models.plain.look_alikes": "spectrace.logs.look_alikes",
    "spectrace.proving": "spectrace.proofs",
    "spectrace.report": "spectrace.core.report",
    "spectrace.report.diagrams.records": "spectrace_impl.records.diagrams",
    "spectrace.report.epr": "spectrace.proofs.epr_report",
    "spectrace.report.smt2": "spectrace.proofs.smt2",
    "spectrace.sizing": "spectrace.core.sizing",
    "spectrace.sizing.trial": "spectrace.proofs.trial_sizes",
    "spectrace.spec": "spectrace.core.spec",
    "spectrace.spec.instantiate.local": "spectrace_impl.local_instance",
    "spectrace.spec.typed.recent": "spectrace.logs.recent",
    "spectrace.system": "spectrace.core.system",
    "spectrace.testing": "spectrace.drivers",
    "spectrace.testing.concurrent": "spectrace.races",
    "spectrace.tla": "spectrace.core.tla",
    "spectrace.tla.language.diagnose": "spectrace.tlc_cli.diagnose",
    "spectrace.tools": "spectrace.core.authoring",
    "spectrace.tools.catalog": "spectrace.core.manual.catalog",
    "spectrace.tools.completion": "spectrace.core.commands.candidates",
    "spectrace.tools.explorer": "spectrace.core.explorer",
    "spectrace.tools.export": "spectrace.core.authoring.export",
    "spectrace.tools.following": "spectrace.core.commands.following",
    "spectrace.tools.formatting": "spectrace.core.authoring.formatting",
    "spectrace.tools.language_guide": "spectrace.core.manual.guide",
    "spectrace.tools.lsp": "spectrace.editors.lsp",
    "spectrace.tools.manual": "spectrace.core.manual.pages",
    "spectrace.tools.mcp_server": "spectrace.editors.mcp.server",
    "spectrace.tools.mcp_strict": "spectrace.editors.mcp.strict",
    "spectrace.tools.outline": "spectrace.core.authoring.outline",
    "spectrace.tools.pytest_fixture": "spectrace.pytest_fixture",
    "spectrace.tools.pytest_plugin": "spectrace.pytest_plugin",
    "spectrace.tools.sweeps": "spectrace.experiments.sweeps",
    "spectrace.tools.templates": "spectrace.core.authoring.templates",
    "spectrace.tools.tlc": "spectrace.tlc_cli",
}
PUBLIC = ("spectrace.testing", "spectrace.testing.concurrent")  # only their submodules have moved


class Finder:
    """Finds and loads a module under its old name."""

    @staticmethod
    def find_spec(
        name: str, path: "Sequence[str] | None" = None, target: "ModuleType | None" = None
    ) -> "ModuleSpec | None":
        if path and name.startswith("spectrace.core.") and (spec := _find_source(name, path[0])):
            return spec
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


def _find_source(name: str, folder: str) -> "ModuleSpec | None":
    """A module that has not moved. Asking the other finders adds a twentieth to a small check."""
    stem = f"{folder}{os.sep}{name.rpartition('.')[2]}"
    for file in (f"{stem}.py", f"{stem}{os.sep}__init__.py"):
        if os.path.isfile(file):
            from importlib.util import spec_from_file_location

            return spec_from_file_location(name, file)
    return None


def translate(name: str) -> str | None:
    """The present name of a module; None if `name` is not an old one."""
    renamed = _replace_prefix(name, MOVED)
    if renamed.startswith("spectrace.") and renamed != name:  # it may have been moved twice
        return translate(renamed) or renamed
    present = _place_in_part(_find_split_off(renamed) or renamed)
    return None if present == name else present


def _replace_prefix(name: str, replacements: dict[str, str]) -> str:
    prefix = name
    while prefix and prefix not in replacements:
        prefix = prefix.rpartition(".")[0]
    return replacements[prefix] + name[len(prefix) :] if prefix else name


def _place_in_part(name: str) -> str:
    return name if name in PUBLIC else _replace_prefix(name, IN_PARTS)


def _find_split_off(name: str) -> str | None:
    package, _, module = name.removeprefix("spectrace.").rpartition(".")
    if not name.startswith("spectrace.") or package not in SPLIT or _exists(package, module):
        return None
    homes = (home for home in SPLIT[package] if _exists(home, module))
    return next((f"spectrace.{home}.{module}" for home in homes), None)


def _exists(package: str, module: str) -> bool:
    top, *parts = _place_in_part(f"spectrace.{package}.{module}").split(".")
    path = os.path.join(_find_folder(top), *parts)
    return os.path.isfile(f"{path}.py") or os.path.isfile(os.path.join(path, "__init__.py"))


def _find_folder(top: str) -> str:
    """The folder of `spectrace` or of `spectrace_impl`, in an installation or a checkout."""
    source_root = os.path.dirname(PACKAGE)
    beside = os.path.join(source_root, top)
    return beside if os.path.isdir(beside) else os.path.join(source_root, os.pardir, "impl", top)


def get_exporter_name(name: str) -> object:
    """The names that `spectrace.report.tla` had while it was the exporter."""
    if name not in ("RESERVED", "ExportError", "Exporter", "export", "identifier", "identity_name"):
        raise AttributeError(f"module 'spectrace.report.tla' has no attribute {name!r}")
    from importlib import import_module

    return getattr(import_module("spectrace.core.report.export"), name)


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
