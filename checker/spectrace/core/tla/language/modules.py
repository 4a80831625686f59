"""Finds, parses and resolves the TLA+ modules that a spec extends or instantiates.

Loading is recursive: while the resolver (resolve.py) binds the names of one module, it calls
`ModuleLoader.find` for each module that is named there.

The standard and community modules need no files. Most of their operators are native: they are
Python functions (semantics/builtins.py), with one symbol each. A user's own copy of such a module
is read in its place. But the operators of the standard modules, and the others that TLC computes in
Java, stay native even then.
"""

from __future__ import annotations

import os
from collections.abc import Callable, Sequence
from pathlib import Path

from spectrace.core.base.arguments import suggest_name
from spectrace.core.base.fast_dataclass import replace
from spectrace.core.base.files import is_file
from spectrace.core.base.not_checked import Cause, NotChecked, Unchecked, Weight
from spectrace.core.base.source import Source
from spectrace.core.base.spec_files import note_inputs
from spectrace.core.tla.language import errors, syntax, text
from spectrace.core.tla.language.levels import LevelChecker
from spectrace.core.tla.language.parse import parse_module
from spectrace.core.tla.language.resolve import Resolver
from spectrace.core.tla.language.syntax import Module, Reference, Symbol
from spectrace.core.tla.semantics import builtins
from spectrace.core.tla.semantics.terms import Location

# These are built in even if the user has a copy: their files define numbers in terms that no model
# checker evaluates.
NUMBER_MODULES = ("Naturals", "Integers", "Reals")
# The built-in modules that are written in TLA+
WRITTEN_MODULES = ("Apalache", "Option", "Quorum", "QuorumTheorems", "RealTime", "Variants")
WRITTEN_FOLDER = Path(__file__).parent.parent / "modules"


ModuleReader = Callable[[Source, int], Module]


def read_module(source: Source, start: int, *, any_numbers: bool = False) -> Module:
    """Parses the module that begins at an offset. Raises SpecErrors."""
    code = text.Code(source, text.extract_module(source, start))
    module = parse_module(code, any_numbers=any_numbers)
    module.code = code.text
    return module


def _read_written(name: str) -> Source:
    written = (WRITTEN_FOLDER / f"{name}.tla").read_text(encoding="utf-8")
    return text.make_source(f"<{name}>", written)


class ModuleLoader:
    """Looks for a module in the folders, in the root module's file, then among the built-in."""

    def __init__(
        self, root: Source, folders: Sequence[Path], read: ModuleReader = read_module
    ) -> None:
        self._read_module = read
        self.root = root
        self.folders = folders
        self.modules: dict[str, Module] = {}
        """The loaded modules, each after those that it imports."""
        self.sources: list[Source] = []
        self.warnings: list[str] = []
        self.omissions: list[NotChecked] = []
        self.clashes: list[tuple[Location, str]] = []
        self.levels = LevelChecker()
        self._open: list[str] = []  # the modules that are being resolved, to detect a cycle
        self._natives: dict[str, Symbol] = {}  # by `Builtin.key`
        self._definitions: dict[str, dict[str, Symbol]] = {}  # from Definitions.tla, by module

    def omit(self, entry: NotChecked, clash: Location | None = None) -> None:
        """Records something that will not be checked, for the report and as a warning.

        clash: where a name is imported a second time, if that is the cause.
        """
        if clash:
            self.clashes.append((clash, entry.reason))
        self.omissions.append(entry)
        self.warnings.append(entry.warning)

    def load_root(self) -> Module:
        """Loads the root module and all that it uses. Raises SpecErrors or UsageError."""
        return self._load(self.root, text.find_first_module(self.root), None)

    def find(self, reference: Reference) -> Module:
        name = reference.name
        if name in self.modules:
            return self.modules[name]
        if name in self._open:
            cycle = " -> ".join([*self._open[self._open.index(name) :], name])
            message = f"modules import each other: {cycle}"
            hint = "move what they share into a module of its own"
            raise errors.error(errors.UNKNOWN_MODULE, message, reference.location, hint)
        if name in NUMBER_MODULES:
            return self._load_builtin(reference)
        if source := self._read(name):
            return self._load(source, text.find_first_module(source), reference)
        start = text.find_module(self.root, name)
        if start is not None:
            return self._load(self.root, start, reference)
        if name in builtins.MODULES:
            return self._load_builtin(reference)
        if name in WRITTEN_MODULES:
            return self._load(_read_written(name), 0, reference)
        known = [path.stem for folder in self.folders for path in folder.glob("*.tla")]
        hint = f"put {name}.tla beside the spec, or name its folder with --library"
        if suggestion := suggest_name(name, [*known, *sorted(builtins.MODULES), *WRITTEN_MODULES]):
            hint = f"{suggestion} Otherwise, {hint}"
        message = f"cannot find the module {name}"
        mistake = errors.Mistake.MISSING_MODULE
        raise errors.error(errors.UNKNOWN_MODULE, message, reference.location, hint, mistake, name)

    def find_definition(self, builtin: builtins.Builtin) -> Symbol | None:
        """The definition in Definitions.tla of a built-in operator, if it has one."""
        if builtin.module not in self._definitions:
            source = _read_written("Definitions")
            start = text.find_module(source, f"{builtin.module}_")
            if start is None:
                return None
            module = read_module(source, start)
            self.resolve(module)
            self._definitions[builtin.module] = module.exports
        return self._definitions[builtin.module].get(f"{builtin.name}_")

    def _read(self, name: str) -> Source | None:
        paths = [folder / f"{name}.tla" for folder in self.folders]
        note_inputs(*paths)
        return next((text.read_source(path) for path in paths if is_file(path)), None)

    def _load(self, source: Source, start: int, wanted: Reference | None) -> Module:
        self.sources.append(source)
        module = self._read_module(source, start)
        if wanted and module.name != wanted.name:
            assert module.location is not None
            message = f"the module in {wanted.name}.tla is called {module.name}"
            hint = "a module and its file must have the same name"
            raise errors.error(errors.UNKNOWN_MODULE, message, module.location, hint)
        # TLC would replace the module's operators by the Java code in this file.
        compiled = Path(source.name).with_name(f"{module.name}.class")
        if os.path.isfile(compiled):
            reason = "is not loaded: the definitions in TLA+ are used"
            remedy = "make sure that they mean the same"
            entry = NotChecked(
                Unchecked.CONFIGURATION,
                compiled.name,
                f"it {reason}",
                remedy,
                Weight.REMARK,
                Cause.UNUSED,
            )
            entry = replace(entry, codes=(2400, 2402, 2403))
            self.omit(replace(entry, place=str(compiled), warning=f"{compiled} {reason}"))
        self._open.append(module.name)
        self.resolve(module)
        self._open.pop()
        self.modules[module.name] = module
        return module

    def resolve(self, module: Module) -> None:
        Resolver(module, self.find, self.omit, self._overrides_of(module.name)).resolve_module()
        self.levels.check_module(module)

    def _overrides_of(self, name: str) -> dict[str, Symbol]:
        """The operators that stay built in if the user has a copy of their module, as in TLC."""
        if name not in builtins.MODULES:
            return {}
        return {
            builtin.name: self.get_native(builtin)
            for builtin in builtins.defined_in(name).values()
            if name in builtins.STANDARD_MODULES or builtin.key in builtins.OVERRIDDEN
        }

    def get_native(self, builtin: builtins.Builtin) -> Symbol:
        if builtin.key not in self._natives:
            native = syntax.Native(builtin.name, None, builtin.parameters, builtin)
            self._natives[builtin.key] = native
        return self._natives[builtin.key]

    def _load_builtin(self, reference: Reference) -> Module:
        """Makes a module without text, which exports the operators of a built-in module."""
        name = reference.name
        module = Module(name, None, [], [])
        exported = builtins.exported_by(name).values()
        # As in TLC, a built-in module extends the user's copies of other ones.
        others = {builtin.module for builtin in exported} - {name, *self._open}
        supplied = filter(self._read, sorted(others - builtins.STANDARD_MODULES))
        loaded = [self.find(replace(reference, name=other)) for other in supplied]
        # A file that declares constants or variables is no copy, but only has the same name.
        copies = {other.name: other.exports for other in loaded if not other.declarations}
        for builtin in exported:
            copy = copies.get(builtin.module, {}).get(builtin.name)
            module.exports[builtin.name] = copy or self.get_native(builtin)
            module.parameter_free.add(module.exports[builtin.name])
        module.symbols = module.exports
        # A spec that extends one of these itself must not define its names again. One that gets
        # them only through a community module may.
        if name in ("TLC", "Bags"):
            module.fixed_modules = {"TLC", name}
        # The libraries of the proof system are the built-in modules without operators of their own.
        module.uses_proof_library = not builtins.defined_in(name)
        self.modules[name] = module
        return module
