"""Parses a TLA+ module and resolves its names, without a configuration.

The language server, the outline of a module and the drafting of a first configuration need to know
what a module declares and defines, but have no values for its constants. So this stops before a
model is built. It collects errors instead of raising them, since an editor must also work on a
module that has some.

A PlusCal algorithm without a translation is translated in memory, so that its variables and actions
are known too (loading.py).
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping, Sequence
from pathlib import Path

from spectrace.core.base.errors import Diagnostic, SpecErrors
from spectrace.core.base.fast_dataclass import dataclass
from spectrace.core.base.lazy import compile_on_use
from spectrace.core.base.source import Source
from spectrace.core.base.thread_stack import with_deep_stack
from spectrace.core.tla.algorithms.loading import AlgorithmReader
from spectrace.core.tla.language import syntax
from spectrace.core.tla.language.load import limit_nesting
from spectrace.core.tla.language.modules import ModuleLoader
from spectrace.core.tla.language.text import find_first_module, make_source
from spectrace.core.tla.semantics.model import Algorithm
from spectrace.core.tla.semantics.terms import Level

DEFINITION_KINDS = {
    Level.CONSTANT: "constant expression",
    Level.STATE: "state expression",
    Level.ACTION: "action",
    Level.TEMPORAL: "temporal formula",
}
# What the libraries of the proof system define or import, apart from theorems.
PROOF_OPERATORS = compile_on_use(
    r"""\w+InductiveDef(Hypothesis|Conclusion) | WF(DefOn|InductiveDefines|InductiveUnique)
    | Is(TransitivelyClosed|WellFounded)On | TransitiveClosureOn | SetLessThan | OpDefinesFcn
    | OpToRel | PreImage | (LexPair|LexProduct|StrictSubset)Ordering | FiniteSubsetsOf
    | Scaling | SeqToBag | (Enabled|Cdot)Wrapper | Strict(Pre|Suf)fixesDetermineDef
    | Cardinality | IsFiniteSet | PTL
    | (All)?(SMT|Isa|Provers)M?T? | (CVC[34]|Yices|veriT|Zipper|Z3|Spass|LS4|Zenon)T?""",
    re.VERBOSE,
)


@dataclass
class ResolvedModule:
    """What is known of a module in spite of its `errors`."""

    loader: ModuleLoader
    algorithms: list[Algorithm]
    errors: list[Diagnostic]
    root: syntax.Module | None = None
    """None after a syntax error."""

    def require_root(self) -> syntax.Module:
        """The root module. Raises SpecErrors if resolving has found any error."""
        if self.errors or self.root is None:
            raise SpecErrors(self.errors)
        return self.root

    def get_level(self, symbol: syntax.Symbol) -> Level | None:
        estimate = self.loader.levels.estimates.get(syntax.original_of(symbol))
        return estimate.level if estimate else None

    def list_symbols(self) -> Iterator[tuple[syntax.Symbol, str]]:
        """What the root module declares and defines, each with its kind."""
        for unit in self.root.units if self.root else ():
            if isinstance(unit, syntax.Declaration):
                yield unit, "variable" if unit.is_variable else "constant"
            elif isinstance(unit, syntax.Definition):
                level = self.get_level(unit)
                yield unit, "definition" if level is None else DEFINITION_KINDS[level]
            elif isinstance(unit, syntax.Instance) and unit.name:
                yield unit, "instance"
            elif isinstance(unit, syntax.Statement) and unit.definition.name:
                yield unit.definition, "theorem" if unit.is_theorem else "assumption"


@with_deep_stack
def resolve_module(
    source: Source,
    folders: Sequence[Path],
    translates: tuple[str, ...] | None = None,
    texts: Mapping[str, str] | None = None,
) -> ResolvedModule:
    """Parses a module and those that it uses, and resolves their names.

    Raises UsageError if a file is empty or cannot be read.

    translates: as for `AlgorithmReader`; by default an algorithm without a translation gets one.
    texts: those that an editor has in place of some files, by their absolute paths.
    """
    reader = AlgorithmReader(("missing",) if translates is None else translates)

    def read(other: Source, start: int) -> syntax.Module:
        if other is not source and (text := (texts or {}).get(str(Path(other.name).resolve()))):
            other = make_source(other.name, text)
            start = find_first_module(other)
        module = reader.read(other, start)
        if other is source and resolved.root is None:
            resolved.root = module
            module.unknown = []  # so that all of them are reported
        return module

    resolved = ResolvedModule(ModuleLoader(source, folders, read), reader.algorithms, [])
    try:
        with limit_nesting(source):
            resolved.loader.load_root()
    except SpecErrors as error:
        resolved.errors += error.diagnostics
    if resolved.root:
        # The unknown names come first, with one error for each place.
        resolved.errors[:0] = {x.span: x for x in list_unknown_names(resolved.root)}.values()
    if resolved.errors and translates is None and "--" in source.text:
        plain = resolve_module(source, folders, (), texts)  # its algorithm may be a mere comment
        if not plain.errors and any(x.is_variable for x in plain.require_root().declarations):
            return plain
    return resolved


def list_unknown_names(module: syntax.Module) -> Iterator[Diagnostic]:
    """Yields an error for each undefined name, unless an imported TLAPS library may define it."""
    for symbol in module.unknown or ():
        if not (module.uses_proof_library and PROOF_OPERATORS.fullmatch(symbol.name)):
            yield from symbol.error.diagnostics


def walk_syntax(*nodes: object) -> Iterator[object]:
    """Yields every node that is written in these expressions or units, without following names."""
    pending = list(nodes)
    while pending:
        node = pending.pop()
        yield node
        match node:
            case syntax.Module():
                pending += [*node.extends, *node.units]
            case syntax.Statement():
                pending.append(node.definition)
            case syntax.Definition():
                pending.append(node.body)
            case syntax.Instance():
                pending += [node.target, *(value for _, value in node.written)]
            case syntax.Let():
                pending += [*node.units, node.body]
            case syntax.Expression():
                pending += syntax.parts_of(node)
