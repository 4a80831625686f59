"""Keeps the import paths of earlier releases working.

`import spectrace` installs a finder, which answers an old name with the present module. It comes
first in `sys.meta_path`, because an upgrade leaves cache folders with the old names, which Python
would take for packages. A program that begins with `import checker` gets here through
old_name/checker.py.

A user may have a module `checker` of their own. Such a *foreign* one takes precedence.
"""

import os
import sys

TYPE_CHECKING = False  # start.py reorders sys.path before any other module is imported
if TYPE_CHECKING:
    from collections.abc import Sequence
    from importlib.machinery import ModuleSpec
    from types import ModuleType

PACKAGE = os.path.dirname(os.path.abspath(__file__))
OLD_NAME_FOLDER = os.path.join("spectrace", "old_name")

# The old name of a module or package, and its present one. A leading dot stands for `spectrace`.
# The longest matching prefix is replaced, so the row for ".base" also moves ".base.errors".
MOVED = {
    ".answer": ".core.base.command_result",
    ".arguments": ".core.base.arguments",
    ".auditing": ".core.checking.auditing",
    ".auditing.crosscheck": ".proofs.crosscheck",
    ".base": ".core.base",
    ".base.cores": ".core.system.cores",
    ".base.signals": ".core.system.signals",
    ".checking": ".core.checking",
    ".checking.distributed": ".distributed",
    ".checking.hidden_ghosts": ".core.checking.spec.hidden_ghosts",
    ".checking.mutants": ".experiments.mutants",
    ".checking.scenarios": ".core.models.spec.scenarios",
    ".checking.spec.crosscheck": ".proofs.crosscheck",
    ".checking.spec.state_space": ".core.checking.state_space",
    ".checking.swarm": ".core.checking.spec.swarm",
    ".checking.tla.transitions": ".tlc_cli.transitions",
    ".checking.tla.violations": ".tlc_cli.violations",
    ".checking.unused": ".core.checking.spec.unused",
    ".checking.violations": ".core.models.spec.scenarios",
    ".checking.weights": ".core.checking.walk_options",
    ".commands": ".core.commands",
    ".commands.drive": ".drivers.commands.drive",
    ".commands.extract": ".logs.commands.extract",
    ".commands.linearizable": ".histories.commands.linearizable",
    ".commands.lsp": ".editors.commands.lsp",
    ".commands.mcp": ".editors.commands.mcp",
    ".commands.mutate": ".logs.commands.mutate",
    ".commands.prove": ".proofs.commands.prove",
    ".commands.sweep": ".experiments.commands.sweep",
    ".commands.tlc": ".tlc_cli.commands.tlc",
    ".commands.validate": ".logs.commands.validate",
    ".commands.weaken": ".experiments.commands.weaken",
    ".conformance": ".logs",
    ".conformance.api.history_objects": ".histories.choice",
    ".conformance.api.history_result": ".histories.result",
    ".conformance.api.isolation": ".histories.isolation_result",
    ".conformance.api.linearizable": ".histories.api",
    ".conformance.api.resuming": ".logs.spec.resuming",
    ".conformance.diagnosis.diagrams": ".logs.spec.diagrams",
    ".conformance.diagnosis.message_history": ".logs.spec.message_history",
    ".conformance.diagnosis.reasons": ".logs.spec.reasons",
    ".conformance.events.toml_file": ".core.base.toml_file",
    ".conformance.guessing.template": ".logs.spec.template",
    ".conformance.isolation": ".histories.isolation",
    ".conformance.logs": ".logs.files",
    ".conformance.monitor": ".logs.compiled",
    ".conformance.monitor.discarded": "spectrace_impl.records.discarded",
    ".conformance.monitor.follower": "spectrace_impl.records.follower",
    ".conformance.objects": ".histories.objects",
    ".conformance.records": "spectrace_impl.records",
    ".conformance.spec.history_instance": ".histories.spec.instance",
    ".conformance.spec.objects": ".histories.spec.objects",
    ".conformance.spec.records": "spectrace_impl.records",
    ".conformance.spec.single_value": ".histories.spec.single_value",
    ".conformance.tla.objects": ".histories.tla",
    ".conformance.validation.delivery": ".logs.spec.delivery",
    ".conformance.validation.diagnose": ".logs.diagnosis.diagnose",
    ".conformance.validation.diagrams": ".logs.spec.diagrams",
    ".conformance.validation.direct": ".logs.spec.direct",
    ".conformance.validation.duplicates": ".logs.spec.duplicates",
    ".conformance.validation.field_statistics": ".logs.guessing.field_statistics",
    ".conformance.validation.history": ".logs.spec.message_history",
    ".conformance.validation.in_flight": ".logs.spec.in_flight",
    ".conformance.validation.instance": ".logs.spec.instance",
    ".conformance.validation.itf": ".logs.spec.itf",
    ".conformance.validation.messages": ".logs.spec.messages",
    ".conformance.validation.template": ".logs.spec.template",
    ".conformance.validation.unlogged": ".logs.spec.unlogged",
    ".conformance.watching.dependence": ".logs.spec.keys.dependence",
    ".conformance.watching.independence": ".logs.spec.keys.independence",
    ".conformance.watching.key_types": ".logs.spec.keys.key_types",
    ".conformance.watching.keyed_binding": ".logs.spec.keys.keyed_binding",
    ".conformance.watching.keyed_search": ".logs.spec.keys.keyed_search",
    ".conformance.watching.stuttering": ".logs.spec.keys.stuttering",
    ".core.instantiate": ".core.spec.instantiate",
    ".core.instantiate.local": "spectrace_impl.local_instance",
    ".core.lower": ".core.spec.lower",
    ".core.semantics": ".core.spec.semantics",
    ".core.semantics.meter": ".core.base.meter",
    ".core.temporal": ".core.base.temporal",
    ".core.typed": ".core.spec.typed",
    ".core.typed.recent": ".logs.recent",
    ".core.untyped": ".core.tla.semantics",
    ".engines": ".core.engines",
    ".engines.native.codegen.comparisons": ".core.engines.native.codegen.values.comparisons",
    ".engines.native.codegen.compounds": ".core.engines.native.codegen.values.compounds",
    ".engines.native.codegen.conversions": ".core.engines.native.codegen.values.conversions",
    ".engines.native.codegen.elements": ".core.engines.native.codegen.values.elements",
    ".engines.native.codegen.emit": ".core.engines.native.codegen.llvm.emit",
    ".engines.native.codegen.iteration_bounds": (
        ".core.engines.native.codegen.llvm.iteration_bounds"
    ),
    ".engines.native.codegen.module": ".core.engines.native.codegen.llvm.module",
    ".engines.native.codegen.moves": ".core.engines.native.codegen.canonical.moves",
    ".engines.native.codegen.numbers": ".core.engines.native.codegen.values.numbers",
    ".engines.native.codegen.operands": ".core.engines.native.codegen.values.operands",
    ".engines.native.codegen.operators": ".core.engines.native.codegen.values.operators",
    ".engines.native.codegen.packed": ".core.engines.native.codegen.values.packed",
    ".engines.native.codegen.ranks": ".core.engines.native.codegen.values.ranks",
    ".engines.native.codegen.shortcuts": ".core.engines.native.codegen.llvm.shortcuts",
    ".engines.native.codegen.signatures": ".core.engines.native.codegen.canonical.signatures",
    ".engines.native.codegen.symmetry": ".core.engines.native.codegen.canonical.symmetry",
    ".engines.native.codegen.updates": ".core.engines.native.codegen.values.updates",
    ".engines.native.evaluator": ".proofs.native_evaluator",
    ".engines.native.ids": ".core.engines.native.tla",
    ".engines.native.schemata": ".experiments.mutants.native_schemata",
    ".engines.native.swarm.ids": ".core.engines.native.swarm.tla",
    ".engines.native.tla.labelled": ".tlc_cli.labelled",
    ".engines.native.variants": ".experiments.mutants.variants",
    ".engines.python.liveness": ".core.engines.python.graph_checks",
    ".engines.python.node": "spectrace_impl.runtime.compiled",
    ".engines.python.refinement": ".core.engines.python.graph_checks",
    ".engines.python.untyped": ".core.engines.python.tla",
    ".engines.smt": ".proofs.smt",
    ".engines.smt.unbounded.arithmetic": ".proofs.smt.unbounded.terms.arithmetic",
    ".engines.smt.unbounded.arranging": ".proofs.smt.unbounded.theories.arranging",
    ".engines.smt.unbounded.boxes": ".proofs.smt.unbounded.terms.boxes",
    ".engines.smt.unbounded.byzantine": ".proofs.smt.unbounded.theories.byzantine",
    ".engines.smt.unbounded.claims": ".proofs.smt.unbounded.theories.claims",
    ".engines.smt.unbounded.clauses": ".proofs.smt.unbounded.solving.clauses",
    ".engines.smt.unbounded.comparisons": ".proofs.smt.unbounded.terms.comparisons",
    ".engines.smt.unbounded.counting": ".proofs.smt.unbounded.theories.counting",
    ".engines.smt.unbounded.defaults": ".proofs.smt.unbounded.theories.defaults",
    ".engines.smt.unbounded.definitions": ".proofs.smt.unbounded.terms.definitions",
    ".engines.smt.unbounded.formula": ".proofs.smt.unbounded.terms.formula",
    ".engines.smt.unbounded.grounding": ".proofs.smt.unbounded.solving.grounding",
    ".engines.smt.unbounded.hints": ".proofs.smt.unbounded.solving.hints",
    ".engines.smt.unbounded.intervals": ".proofs.smt.unbounded.theories.intervals",
    ".engines.smt.unbounded.names": ".proofs.smt.unbounded.terms.names",
    ".engines.smt.unbounded.network": ".proofs.smt.unbounded.terms.network",
    ".engines.smt.unbounded.normal_form": ".proofs.smt.unbounded.solving.normal_form",
    ".engines.smt.unbounded.parameters": ".proofs.smt.unbounded.theories.parameters",
    ".engines.smt.unbounded.quorums": ".proofs.smt.unbounded.theories.quorums",
    ".engines.smt.unbounded.ranges": ".proofs.smt.unbounded.theories.ranges",
    ".engines.smt.unbounded.sequences": ".proofs.smt.unbounded.terms.sequences",
    ".engines.smt.unbounded.shapes": ".proofs.smt.unbounded.terms.shapes",
    ".engines.smt.unbounded.sorts": ".proofs.smt.unbounded.terms.sorts",
    ".engines.smt.unbounded.state": ".proofs.smt.unbounded.terms.state",
    ".engines.smt.unbounded.sums": ".proofs.smt.unbounded.theories.sums",
    ".engines.smt.unbounded.theory": ".proofs.smt.unbounded.theories.theory",
    ".engines.smt.unbounded.thresholds": ".proofs.smt.unbounded.theories.thresholds",
    ".engines.smt.unbounded.values": ".proofs.smt.unbounded.terms.values",
    ".engines.untyped_replay": ".core.tla.replay",
    ".errors": ".core.base.errors",
    ".impl": "spectrace_impl.protocols",
    ".impl.runtime": "spectrace_impl.runtime",
    ".language": ".core.spec.language",
    ".language.channel_ghosts": ".core.spec.language.composition.channel_ghosts",
    ".language.common_errors": ".core.spec.language.parsing.common_errors",
    ".language.commute": ".core.spec.language.actions.commute",
    ".language.explain": ".core.spec.language.parsing.explain",
    ".language.flow": ".core.spec.language.actions.flow",
    ".language.imports": ".core.spec.language.composition.imports",
    ".language.lalr": ".core.spec.language.parsing.lalr",
    ".language.layout": ".core.spec.language.parsing.layout",
    ".language.lemma_file": ".core.spec.language.composition.lemma_file",
    ".language.parse": ".core.spec.language.parsing.parse",
    ".language.parts": ".core.spec.language.parsing.parts",
    ".language.pasted": ".core.spec.language.parsing.pasted",
    ".language.procedures": ".core.spec.language.actions.procedures",
    ".language.raw_lines": ".core.spec.language.parsing.raw_lines",
    ".language.recover": ".core.spec.language.parsing.recover",
    ".language.statements": ".core.spec.language.actions.statements",
    ".language.steps": ".core.spec.language.actions.steps",
    ".language.sums": ".core.spec.language.actions.sums",
    ".language.tla": ".core.tla.language",
    ".loading": ".core.models.loading",
    ".models": ".core.models",
    ".models.compiled": ".logs.compiled",
    ".models.driving": ".drivers.models",
    ".models.plain.look_alikes": ".logs.look_alikes",
    ".models.spec_scenarios": ".core.models.spec.scenarios",
    ".models.spec_violations": ".core.models.spec.scenarios",
    ".proving": ".proofs",
    ".report": ".core.report",
    ".report.check": ".core.report.spec",
    ".report.diagrams.records": "spectrace_impl.records.diagrams",
    ".report.epr": ".proofs.epr_report",
    ".report.explain": ".core.report.explanations.explain",
    ".report.fairness_hint": ".core.report.explanations.fairness_hint",
    ".report.liveness": ".core.report.explanations.liveness",
    ".report.refinement": ".core.report.explanations.refinement",
    ".report.scenario_diagnosis": ".core.report.explanations.scenario_diagnosis",
    ".report.smt2": ".proofs.smt2",
    ".report.stuck": ".core.report.explanations.stuck",
    ".report.tla.expressions": ".core.report.export.expressions",
    ".report.tla.fairness": ".core.report.export.fairness",
    ".report.tla.helpers": ".core.report.export.helpers",
    ".report.tla.module": ".core.report.export.module",
    ".report.tla.names": ".core.report.export.names",
    ".report.tla.numbers": ".core.report.export.numbers",
    ".report.tla.steps": ".core.report.export.steps",
    ".report.tla.words": ".core.report.export.words",
    ".report.untyped": ".core.report.tla",
    ".sizing": ".core.sizing",
    ".sizing.transitions": ".core.models.spec.native_table",
    ".sizing.trial": ".proofs.trial_sizes",
    ".spec": ".core.spec",
    ".spec.instantiate.local": "spectrace_impl.local_instance",
    ".spec.typed.recent": ".logs.recent",
    ".system": ".core.system",
    ".testing": ".drivers",
    ".testing.concurrent": ".races",
    ".testing.options": ".drivers.runner",
    ".testing.shapes": ".drivers.models.spec_shapes",
    ".testing.specs": ".drivers.models.machine",
    ".testing.tla_shapes": ".drivers.models.tla_shapes",
    ".testing.tla_spec": ".drivers.models.tla",
    ".testing.typed_spec": ".drivers.models.spec",
    ".tla": ".core.tla",
    ".tla.language.diagnose": ".tlc_cli.diagnose",
    ".tools": ".core.authoring",
    ".tools.catalog": ".core.manual.catalog",
    ".tools.completion": ".core.commands.candidates",
    ".tools.explorer": ".core.explorer",
    ".tools.following": ".core.commands.following",
    ".tools.language_guide": ".core.manual.guide",
    ".tools.lsp": ".editors.lsp",
    ".tools.manual": ".core.manual.pages",
    ".tools.mcp_server": ".editors.mcp.server",
    ".tools.mcp_strict": ".editors.mcp.strict",
    ".tools.pytest_fixture": ".pytest_fixture",
    ".tools.pytest_plugin": ".pytest_plugin",
    ".tools.sweeps": ".experiments.sweeps",
    ".tools.tlc": ".tlc_cli",
    ".verdict": ".core.engines.results",
}
OLD_ROOTS = {"checker": "spectrace", "spectrace.checker": "spectrace"}  # in 0.1 and 0.2
PUBLIC = ("spectrace.testing", "spectrace.testing.concurrent")  # only their submodules have moved


class Finder:
    """Finds and loads a module under its old name."""

    @staticmethod
    def find_spec(
        name: str, path: "Sequence[str] | None" = None, target: "ModuleType | None" = None
    ) -> "ModuleSpec | None":
        if path and name.startswith("spectrace.core.") and (spec := _find_source(name, path[0])):
            return spec
        if name == "checker" and (spec := _find_foreign_checker()):
            return spec
        new_name = translate(name)
        if new_name is None or _is_in_foreign_checker(name):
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
        """Makes the old name stand for the present module, or fills in a proxy for a package."""
        import importlib
        import warnings

        name = module.__name__
        new = importlib.import_module(str(translate(name)))
        if not hasattr(new, "__path__"):
            sys.modules[name] = new
            return
        if name == "checker":
            from traceback import extract_stack

            text = "`checker` is now called `spectrace`: import spectrace"
            is_forwarded = any(OLD_NAME_FOLDER in frame.filename for frame in extract_stack())
            warnings.warn(text, DeprecationWarning, stacklevel=3 if is_forwarded else 2)
        # A package is represented by a proxy, as Python stores its old submodules in it.
        vars(module).update(
            __doc__=new.__doc__,
            __path__=old_protocol_folders() if name == "spectrace.impl" else [],
            __getattr__=lambda attribute: getattr(new, attribute),
            __dir__=lambda: dir(new),
        )


def _find_source(name: str, folder: str) -> "ModuleSpec | None":
    """Finds the file of a module that has not moved, directly in the folder of its package.

    This is a short cut: asking the other finders adds a twentieth to the time of a small check.
    """
    stem = f"{folder}{os.sep}{name.rpartition('.')[2]}"
    for file in (f"{stem}.py", f"{stem}{os.sep}__init__.py"):
        if os.path.isfile(file):
            from importlib.util import spec_from_file_location

            return spec_from_file_location(name, file)
    return None


def translate(name: str) -> str | None:
    """The present name of a module; None if `name` is not an old one."""
    present = _replace_prefix(name, OLD_ROOTS)
    if present.startswith("spectrace.") and present not in PUBLIC:
        present = _replace_prefix(present.removeprefix("spectrace"), MOVED)
    if present.startswith("."):
        present = f"spectrace{present}"
    return None if present == name else present


def _replace_prefix(name: str, replacements: dict[str, str]) -> str:
    prefix = name
    while prefix and prefix not in replacements:
        prefix = prefix.rpartition(".")[0]
    return replacements[prefix] + name[len(prefix) :] if prefix else name


def get_exporter_name(name: str) -> object:
    """Looks up a name that `spectrace.report.tla` had while it was the exporter."""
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


def _is_in_foreign_checker(name: str) -> bool:
    loader = getattr(sys.modules.get("checker"), "__loader__", None)
    return name.startswith("checker.") and loader is not Finder


def _find_foreign_checker() -> "ModuleSpec | None":
    """The module `checker` that Python would import if spectrace were not installed."""
    from importlib.machinery import PathFinder

    folders = [folder for folder in sys.path if not str(folder).endswith(OLD_NAME_FOLDER)]
    for finder in sys.meta_path:
        if finder is not Finder and hasattr(finder, "find_spec"):
            spec = finder.find_spec("checker", folders if finder is PathFinder else None)
            if spec is not None and _has_foreign_source(spec):
                return spec
    return None


def _has_foreign_source(spec: "ModuleSpec") -> bool:
    """Is `spec` a module, or a folder with Python files other than a checkout's `checker/`?"""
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
