"""Finds the assumptions and configuration entries of a TLA+ model that a check does not use.

A user who writes them expects them to count, so the report lists each as a `NotChecked` entry:

- An AXIOM, or an ASSUME in a module that is only instantiated. TLC evaluates neither. Where such an
  ASSUME is quick to evaluate and true, `decide_assumptions` takes it off the list again.
- An entry of CONSTANT that another one overrules, or whose value no checked formula reads.
- A PROPERTY that the SPECIFICATION assumes.
- The values of Apalache's `Gen` and `Guess`, other than the one that TLC takes.

What was used is known from the `Expander` (expand.py), which notes every symbol that it inlines. An
assumption is considered once for each INSTANCE, with its substitutions (`views`).
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterable, Iterator

from spectrace.core.base.fast_dataclass import replace
from spectrace.core.base.not_checked import Cause, NotChecked, Unchecked, Weight
from spectrace.core.tla.language import syntax
from spectrace.core.tla.language.config import Word, format_assignment
from spectrace.core.tla.language.expand import Expander
from spectrace.core.tla.semantics.model import Model
from spectrace.core.tla.semantics.terms import Kind, make


def list_skipped_assumptions(
    modules: Iterable[syntax.Module], used: Collection[syntax.Symbol]
) -> Iterator[NotChecked]:
    """Yields an entry for each AXIOM or ASSUME that is not among the `used` symbols.

    An instance that substitutes other constants must have its own view of the assumption used.
    """
    modules = list(modules)
    for module in modules:
        modules += [unit for unit in module.units if isinstance(unit, syntax.Module)]
    instances = [instance for module in modules for instance in module.instances]
    for module in modules:
        for unit in module.units:
            if not isinstance(unit, syntax.Statement) or unit.is_theorem:
                continue
            views = [
                each.member(unit.definition)
                for each in instances
                if unit.definition in each.module.assumptions and _changes_constants(each, module)
            ]
            if any(symbol not in used for symbol in (unit.definition, *views)):
                yield NotChecked(
                    Unchecked.ASSUMPTION,
                    f"{module.name}!{unit.definition.name or 'ASSUME'}",
                    "not evaluated, as in TLC",
                    "name it, and ASSUME that name in the root module",
                    Weight.REMARK,
                    Cause.NOT_EVALUATED,
                    unit.definition.body.location.place,
                )


def decide_assumptions(
    entries: Iterable[NotChecked],
    root: syntax.Module,
    decide: Callable[[syntax.Symbol], bool | None],
) -> Iterator[NotChecked]:
    """The entries, without the assumptions that `decide` finds true in every instance.

    A false one ends every command but `tlc`, whose verdict stays that of TLC.
    """
    views = list(_list_instantiated(root))
    for entry in entries:
        is_assumption = entry.kind is Unchecked.ASSUMPTION
        truths = {decide(view) for place, view in views if is_assumption and place == entry.place}
        if False in truths:
            reason = "it is false in an instance, which TLC does not notice"
            yield replace(entry, reason=reason, remedy="correct it, or the values of the constants")
        elif truths != {True}:
            yield entry


def _list_instantiated(module: syntax.Module) -> Iterator[tuple[str, syntax.Symbol]]:
    """Yields (file and line, view) for each assumption that a chain of instances reaches."""
    for instance in module.instances:
        own = [(each.body.location.place, each) for each in instance.module.assumptions]
        for place, symbol in (*own, *_list_instantiated(instance.module)):
            yield place, instance.member(symbol)


def _changes_constants(instance: syntax.Instance, module: syntax.Module) -> bool:
    """Does an INSTANCE substitute something else for a constant of its module?

    If it does, the assumptions of the module say something else in the instance.
    """
    return any(
        not (isinstance(value, syntax.Reference) and value.symbol is declaration)
        for declaration, value in instance.substitutions.items()
        if declaration in module.declarations and not declaration.is_variable
    )


def list_choices(expander: Expander) -> Iterator[NotChecked]:
    for name, location in expander.choices.items():
        value = "the empty set" if name == "Gen" else "the least element"
        reason = f"Apalache may choose any value, but it is evaluated to {value}, as in TLC"
        remedy = "choose with `\\E` or `\\in` to check them all"
        yield NotChecked(
            Unchecked.STATES, name, reason, remedy, Weight.GAP, Cause.ASSUMED, location.place
        )


def list_assumed(model: Model) -> Iterator[NotChecked]:
    """Yields an entry for each PROPERTY that only repeats fairness conditions of the spec."""
    assumed = {formula.term for formula in model.fairness}
    claimed = {formula.name for formula in model.properties if formula.term not in assumed}
    for formula in {x.name: x for x in model.temporal_properties if x.name not in claimed}.values():
        reason = "holds vacuously: the SPECIFICATION assumes it"
        remedy = "remove it from one of the two"
        place = formula.location.place
        yield NotChecked(
            Unchecked.PROPERTY,
            formula.name,
            reason,
            remedy,
            Weight.REMARK,
            Cause.VACUOUS,
            place,
            codes=(2258,),
        )


def describe_entry(name: Word, reason: str, remedy: str, warning: str = "") -> NotChecked:
    place = name.location.place
    return NotChecked(
        Unchecked.CONFIGURATION,
        name.text,
        reason,
        remedy,
        Weight.REMARK,
        Cause.UNUSED,
        place,
        warning=warning,
    )


def list_unused_entries(expander: Expander) -> Iterator[NotChecked]:
    """The entries of CONSTANT whose values are in none of the terms that have been expanded."""
    entries = expander.overrides.entries
    # `is_scoped` marks an entry with a module, `Op <- [M] Other`. Of equal keys the last wins.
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
