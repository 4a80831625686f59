"""What the files of a model supply, and loading has not used."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Iterator

from spectrace.core.base.not_checked import NotChecked, Unchecked
from spectrace.core.tla.language import syntax
from spectrace.core.tla.language.config import Word, format_assignment
from spectrace.core.tla.language.expand import Expander
from spectrace.core.tla.semantics.terms import Kind, make


def list_skipped_assumptions(
    modules: Iterable[syntax.Module], used: Collection[syntax.Symbol]
) -> Iterator[NotChecked]:
    """TLC evaluates neither an AXIOM nor the ASSUME of an instantiated module."""
    for module in modules:
        nested = (unit for unit in module.units if isinstance(unit, syntax.Module))
        yield from list_skipped_assumptions(nested, used)
        for unit in module.units:
            if not isinstance(unit, syntax.Statement) or unit.is_theorem:
                continue
            if unit.definition not in used:
                yield NotChecked(
                    Unchecked.ASSUMPTION,
                    f"{module.name}!{unit.definition.name or 'ASSUME'}",
                    "not evaluated, as in TLC",
                    "name it, and ASSUME that name in the root module",
                    unit.definition.body.location.place,
                )


def describe_entry(name: Word, reason: str, remedy: str, warning: str = "") -> NotChecked:
    place = name.location.place
    return NotChecked(Unchecked.CONFIGURATION, name.text, reason, remedy, place, warning=warning)


def list_unused_entries(expander: Expander) -> Iterator[NotChecked]:
    """The entries of CONSTANT whose values are in none of the terms that have been expanded."""
    entries = expander.overrides.entries
    last = {(symbol, is_scoped, entry.arguments): entry for entry, symbol, is_scoped in entries}
    for entry, symbol, is_scoped in entries:
        # A value for all arguments wins over those for single ones.
        winner = last.get((symbol, is_scoped, ())) or last[symbol, is_scoped, entry.arguments]
        if format_assignment(winner) != format_assignment(entry):
            yield describe_entry(entry.name, "another entry overrules this value", "remove one")
        elif entry.value is make(Kind.MODEL_VALUE, data=entry.name.text):
            continue  # `a = a` only declares a model value
        elif symbol not in (expander.used if is_scoped else expander.replaced):
            reason = "nothing that is checked reads it"
            yield describe_entry(entry.name, reason, "check a formula that does, or remove it")
