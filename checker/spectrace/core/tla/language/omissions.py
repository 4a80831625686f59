"""What the files of a model supply, and loading has not used."""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterable, Iterator

from spectrace.core.base.not_checked import NotChecked, Unchecked
from spectrace.core.tla.language import syntax
from spectrace.core.tla.language.config import Word, format_assignment
from spectrace.core.tla.language.expand import Expander
from spectrace.core.tla.semantics.terms import Kind, make


def list_skipped_assumptions(
    root: syntax.Module,
    modules: Iterable[syntax.Module],
    used: Collection[syntax.Symbol],
    decide: Callable[[syntax.Symbol], bool | None],
) -> list[NotChecked]:
    """TLC evaluates neither an AXIOM nor the ASSUME of an instantiated module.

    The latter is listed unless `decide` finds it true in every instance. A false one does not end
    the check, so that the verdict stays that of TLC.
    """
    entries = []
    for module, assumption in _list_unused_assumptions(modules, used):
        truths = {decide(view) for view in _list_views(root, assumption)}
        reason = "not evaluated, as in TLC"
        remedy = "name it, and ASSUME that name in the root module"
        if False in truths:
            reason = "it is false in an instance, which TLC does not notice"
            remedy = "correct it, or the values of the constants"
        if truths != {True}:
            subject = f"{module.name}!{assumption.name or 'ASSUME'}"
            place = assumption.body.location.place
            entries.append(NotChecked(Unchecked.ASSUMPTION, subject, reason, remedy, place))
    return entries


def _list_views(module: syntax.Module, assumption: syntax.Definition) -> Iterator[syntax.Symbol]:
    """An assumption as a module sees it through each chain of instances."""
    for instance in module.instances:
        if assumption in instance.module.assumptions:
            yield instance.member(assumption)
        yield from map(instance.member, _list_views(instance.module, assumption))


def _list_unused_assumptions(
    modules: Iterable[syntax.Module], used: Collection[syntax.Symbol]
) -> Iterator[tuple[syntax.Module, syntax.Definition]]:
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
                yield module, unit.definition


def _changes_constants(instance: syntax.Instance, module: syntax.Module) -> bool:
    """If it does, the assumptions of the module say something else in the instance."""
    return any(
        not (isinstance(value, syntax.Reference) and value.symbol is declaration)
        for declaration, value in instance.substitutions.items()
        if declaration in module.declarations and not declaration.is_variable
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
