"""Tells whether the definitions of a module are the translation of its PlusCal algorithm.

A user who edits the algorithm and forgets to translate it would otherwise get a verdict about the
old one. So the algorithm is translated again, and each definition of the result is compared with
the module's definition of that name. If one differs, the translation in the file is *stale*.

Syntax trees are compared, without what differs between translators and their versions: layout,
grouping, the order of variables, and the positions in the messages of assertions. For example,
`x' = x` counts as `UNCHANGED x`, and `UNCHANGED <<x, y>>` as `UNCHANGED <<y, x>>`.
"""

from __future__ import annotations

import re
from collections.abc import Hashable, Iterator
from itertools import product

from spectrace.core.base.errors import SpecErrors
from spectrace.core.base.fast_dataclass import replace
from spectrace.core.base.source import Source
from spectrace.core.tla.language import syntax
from spectrace.core.tla.language.modules import read_module
from spectrace.core.tla.language.syntax import Construct, Definition, Module, Reference
from spectrace.core.tla.pluscal.translate import Translation, translate
from spectrace.core.tla.semantics.model import Algorithm
from spectrace.core.tla.semantics.terms import Kind, Location

# The flags that change only `Spec` and `Next`. The file does not record which were given.
# `-nof` is left out: it is far more likely that `fair` was added after the last translation.
_FAIRNESS = ((), ("-wf",), ("-sf",), ("-wfNext",))
_ENDINGS = ((), ("-noDoneDisjunct",))
_OPTIONAL = ("Terminating", "Termination")  # older translators do not always define them
_JUNCTIONS = {"/\\": Kind.AND, "\\/": Kind.OR}
_MOST_NAMES = 3
_ACTION_HEAD = re.compile(r"(\w+)(\(self\))? == /\\ pc\b")


def compare_translation(source: Source, location: Location, module: Module) -> Algorithm:
    """Returns the algorithm in `source`, marked as matching its translation or as stale.

    module: the parsed module, which has some translation. Its names are not yet resolved.
    """
    written = _Forms(module)
    try:
        flags, translation = translate_with_labels(source)
        differences = written.list_differences(translation)
    except SpecErrors as error:
        first = error.diagnostics[0]
        place = f" in line {first.span.line}" if first.source is source else ""
        hint = f"; {first.hint}" if first.hint else ""
        problem = f"the algorithm has an error{place}: {first.message}{hint}"
        return Algorithm(location, "stale", problem)
    matching = Algorithm(
        location, "matches", labels=translation.labels, warnings=translation.warnings
    )
    if not differences:
        return replace(matching, flags=flags)
    if set(differences) <= {"Spec", "Next"}:
        endings = _ENDINGS if "Next" in differences else _ENDINGS[:1]
        for ending, fairness in product(endings, _FAIRNESS):
            more = (*flags, *fairness, *ending)
            if _matches_with(source, more, written):
                return replace(matching, flags=more)
    names = ", ".join(differences[:_MOST_NAMES]) + (", …" if differences[_MOST_NAMES:] else "")
    return Algorithm(location, "stale", f"they differ in {names}")


def translate_with_labels(source: Source) -> tuple[tuple[str, ...], Translation]:
    """Translates an algorithm, with the flag `-label` if it fails without that.

    Returns the flags that were used, and the translation. Raises SpecErrors.
    """
    flags: tuple[str, ...] = ()
    try:
        translation = translate(source)
    except SpecErrors:
        flags = ("-label",)
        translation = translate(source, flags)
    assert translation
    return flags, translation


def _matches_with(source: Source, flags: tuple[str, ...], written: _Forms) -> bool:
    try:
        translation = translate(source, flags)
    except SpecErrors:  # the flags contradict the algorithm
        return False
    return translation is not None and not written.list_differences(translation)


def list_definitions(module: Module) -> dict[str, syntax.Symbol]:
    """What a module and those nested in it declare and define."""
    symbols: dict[str, syntax.Symbol] = {}
    for unit in module.units:
        if isinstance(unit, Module):
            symbols = list_definitions(unit) | symbols
        elif isinstance(unit, syntax.Symbol):
            symbols[unit.name] = unit
    return symbols


class _Forms:
    """The definitions of a module as values that are equal if they have the same meaning."""

    def __init__(self, module: Module) -> None:
        self.symbols = list_definitions(module)

    def list_differences(self, translation: Translation) -> list[str]:
        """The names that the translation defines and the module does not, or in another way."""
        paragraphs = translation.text.split("\n\n")
        changed = "\n\n".join(each for each in paragraphs if not self._has_verbatim(each))
        text = f"---- MODULE Translation ----\n{changed}\n===="
        fresh = _Forms(read_module(Source("<translation>", text), 0))
        return [
            name
            for name, symbol in fresh.symbols.items()
            if (name in self.symbols or name not in _OPTIONAL)
            and self.describe(self.symbols.get(name)) != fresh.describe(symbol)
        ]

    def _has_verbatim(self, paragraph: str) -> bool:
        """Is a paragraph of the translation the action of a label, with the module's very text?

        That is usual, and saves parsing it again.
        """
        head = _ACTION_HEAD.match(paragraph)
        symbol = self.symbols.get(head[1]) if head and "Terminating" not in paragraph else None
        if not (isinstance(symbol, Definition) and symbol.location):
            return False
        rows = slice(symbol.location.span.line - 1, symbol.body.location.span.end_line)
        return "\n".join(symbol.location.source.lines[rows]).rstrip() == paragraph.rstrip()

    def describe(self, node: object) -> Hashable:
        """Returns a normal form of a syntax tree, as nested tuples without locations."""
        match node:
            case Definition(name="vars", body=Construct(kind=Kind.TUPLE)):
                return self._describe_variables(node.body)
            # Older translators write the body of `Terminating` directly into `Next`.
            case Reference(name="Terminating") if isinstance(
                definition := self.symbols.get(node.name), Definition
            ):
                return self.describe(definition.body)
            case Reference(name="UNCHANGED", arguments=[operand]):
                return node.name, self._describe_variables(operand)
            case Reference(name="=", arguments=[Reference(name="'", arguments=[left]), right]) if (
                self.describe(left) == self.describe(right)
            ):
                return "UNCHANGED", self._describe_variables(left)
            case Reference(name="Assert", arguments=[condition, syntax.Literal(term=message)]) if (
                str(message.data).startswith("Failure of assertion at")
            ):
                return node.name, self.describe(condition)
            case syntax.Expression() if kind := _find_junction(node):
                parts = tuple(self._describe_parts(node, kind))
                return parts[0] if len(parts) == 1 else (kind, parts)
            case list() | tuple():
                return tuple(map(self.describe, node))
            # These say where a node stands, or are filled in only when names are resolved.
            case Location() | dict():
                return None
            case _ if type(node).__module__ == syntax.__name__:
                return type(node), *map(self.describe, vars(node).values())
        assert isinstance(node, Hashable)
        return node

    def _describe_variables(self, node: syntax.Expression) -> Hashable:
        is_tuple = isinstance(node, Construct) and node.kind is Kind.TUPLE
        return frozenset(map(self.describe, syntax.parts_of(node) if is_tuple else [node]))

    def _describe_parts(self, junction: syntax.Expression, kind: Kind) -> Iterator[Hashable]:
        """Yields the normal forms of the parts of a conjunction or disjunction, flattened.

        The order stays, since it decides whether an `assert` or an error is reached.
        """
        for part in map(self.describe, syntax.parts_of(junction)):
            if isinstance(part, tuple) and part[0] is kind:
                yield from part[1]
            else:
                yield part


def _find_junction(node: syntax.Expression) -> Kind | None:
    if isinstance(node, Construct) and node.kind in (Kind.AND, Kind.OR):
        return node.kind
    return _JUNCTIONS.get(node.name) if isinstance(node, Reference) else None
