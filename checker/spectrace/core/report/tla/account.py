"""Lists what a search or random walks have not checked of a TLA+ configuration.

A pass should not claim too much. So its report has a `NotChecked` entry (base/not_checked.py), with
a reason and a remedy, for each formula of the configuration that was not used, for the states that
a constraint or a VIEW left out, and for each action that was never taken. With `--strict`, an entry
makes the pass fail unless it is intended: the user has asked for the omission, or it is harmless.
`intend` makes such an entry.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator
from contextlib import suppress
from itertools import starmap

from spectrace.core.base.fast_dataclass import replace
from spectrace.core.base.not_checked import (
    NEEDS_CHECK,
    Cause,
    NotChecked,
    Unchecked,
    Weight,
    leave_to_check,
)
from spectrace.core.engines.results import Result
from spectrace.core.engines.vacuity import describe_constant
from spectrace.core.report.account import (
    NOT_IN_WALKS,
    USE_CHECK,
    describe_switched_off,
    describe_untaken,
)
from spectrace.core.report.tla.trace_specs import Deepest, find_entries, list_log_ends
from spectrace.core.tla.semantics.errors import EvaluationError
from spectrace.core.tla.semantics.evaluator import Evaluator
from spectrace.core.tla.semantics.lost_updates import Update
from spectrace.core.tla.semantics.model import Action, Formula, Model
from spectrace.core.tla.semantics.terms import FALSE, Kind, Term, conjuncts, walk
from spectrace.core.tla.vacuity.fairness import is_safety

ASSERTIONS = ("TLC!Assert", "TLCExt!AssertEq", "TLCExt!AssertError")
UNTESTED_SYMMETRY = NotChecked(
    Unchecked.AUDIT,
    "SYMMETRY",
    "not tested in this run",
    "run `check` with its audit",
    Weight.NOTE,
    Cause.NOT_EVALUATED,
)


def list_omitted_tla_properties(
    model: Model, checked: Collection[Formula | None], reason: str = NEEDS_CHECK
) -> list[NotChecked]:
    """Returns an entry for each property of the configuration that a verdict leaves out.

    As for a `.spec`, every command can evaluate invariants and action properties, so to omit one is
    never intended. The others are left to `check`, if that has a behaviour to search.
    """
    entries: dict[str, NotChecked] = {}  # the parts of one PROPERTY have the same name
    for formula in (x for x in model.properties if x not in checked):
        name, place = formula.name, formula.location.place
        if model.init is None or formula in (*model.invariants, *model.action_properties):
            entries[name] = NotChecked(
                Unchecked.PROPERTY, name, reason, USE_CHECK, Weight.GAP, Cause.NOT_EVALUATED, place
            )
        else:
            has_safety = any(x.name == name and x in checked for x in model.safety_properties)
            why = f"its liveness part {NEEDS_CHECK}" if has_safety else reason
            entries.setdefault(name, leave_to_check(Unchecked.PROPERTY, name, place, why))
    return list(entries.values())


def list_omitted_formulas(model: Model, used: Collection[Formula | None]) -> Iterator[NotChecked]:
    """Yields an entry for each formula that the configuration names and that is not in `used`."""
    reason, remedy = NOT_IN_WALKS, USE_CHECK
    if model.init is None:
        reason, remedy = "the configuration names no behaviour", "add a SPECIFICATION"
    for entry in list_omitted_tla_properties(model, used, reason):
        yield replace(entry, remedy=remedy)
    for formula in filter(None, (*model.bounds, model.view, model.symmetry, model.alias)):
        if formula not in used:
            is_harmless = formula in (model.view, model.symmetry)  # they only merge states
            place = formula.location.place
            weight = Weight.NOTE if is_harmless else Weight.REMARK
            yield NotChecked(
                Unchecked.CONFIGURATION, formula.name, reason, remedy, weight, Cause.UNUSED, place
            )
    if model.periodic:
        reason = "evaluated only now and then, in a long run"
        yield NotChecked(
            Unchecked.CONFIGURATION,
            model.periodic.name,
            reason,
            "use a POSTCONDITION",
            Weight.NOTE,
            Cause.UNSUPPORTED,
        )


def describe_lost_update(update: Update) -> NotChecked:
    location, name, is_second = update
    line = location.span.line
    owner = location.definition or "ASSUME"
    if is_second:
        subject = f"second {name}' in {owner}"
        reason = f"{name}' gets another value at line {line}, so some steps never happen"
        remedy = f"assign {name}' once, with all changes in one expression"
        return NotChecked(
            Unchecked.ACTION, subject, reason, remedy, Weight.REMARK, Cause.UNUSED, location.place
        )
    if name:
        subject, code = f"UNCHANGED {name} in {owner}", 2143
        reason = f"{name} is both assigned and UNCHANGED at line {line}, so some steps never happen"
        remedy = f"take {name} out of the UNCHANGED"
    else:
        subject, code = f"EXCEPT {location.text.partition('=')[0].strip()} in {owner}", 2144
        reason = f"the update at line {line} had no effect, as its key was not in the domain"
        remedy = "correct the key, or add it with `@@`"
    return NotChecked(
        Unchecked.ACTION,
        subject,
        reason,
        remedy,
        Weight.REMARK,
        Cause.UNUSED,
        location.place,
        codes=(code,),
    )


def list_lost_updates(evaluator: Evaluator, deepest: Deepest) -> Iterator[NotChecked]:
    """An entry is intended if no step has lost anything.

    A property may try an EXCEPT on any key, and a trace spec compares next values with its log.
    """
    model = evaluator.model
    if not (lost := model.lost_updates.list_lost()):
        return
    steps = set(walk(filter(None, [model.init, model.next])))
    tried = [x for x in walk(each.term for each in model.properties) if x.kind is Kind.EXCEPT]
    misspelt = {x.location for x in tried if not (x.operands[1].free or x.operands[1] in steps)}
    harmless = {x.location for x in tried} - misspelt - {x.location for x in steps}
    logged = set(_list_logged_variables(evaluator, deepest))
    for update in lost:
        entry = describe_lost_update(update)
        is_harmless = update.location in harmless or update.variable in logged
        yield replace(entry, weight=Weight.NOTE) if is_harmless else entry


def _list_logged_variables(evaluator: Evaluator, deepest: Deepest) -> Iterator[str]:
    """Yields those whose next values a trace spec takes from a log that it has got through."""
    entries = set(find_entries(evaluator.model))
    with suppress(EvaluationError):
        if any(evaluator.holds(end, x) for end in list_log_ends(evaluator) for x, _ in deepest):
            for term in walk(filter(None, [evaluator.model.next])):
                is_assignment = term.kind is Kind.EQUAL and term.operands[0].kind is Kind.NEXT
                if is_assignment and not entries.isdisjoint(walk([term])):
                    yield term.operands[0].data.name


def list_placeholders(model: Model) -> Iterator[NotChecked]:
    """Yields an entry for each invariant that claims nothing, which takes no search to see."""
    from spectrace.core.tla.vacuity.parts import is_placeholder

    real = {each.name for each in model.properties if not is_placeholder(each.term)}
    places = {each.name: each.location.place for each in model.invariants if each.name not in real}
    return starmap(describe_constant, places.items())


def list_cut_states(model: Model, result: Result) -> Iterator[NotChecked]:
    """Yields entries for the states that a constraint has excluded, or that a VIEW has merged."""
    if result.cut or result.excluded:
        yield NotChecked(
            Unchecked.STATES,
            "states",
            "beyond the constraint",
            "weaken it",
            Weight.INTENDED,
            Cause.BOUND,
        )
    if result.viewed:
        reason = "all but one for each value of the view"
        yield NotChecked(
            Unchecked.STATES, "states", reason, "remove the VIEW", Weight.INTENDED, Cause.VIEW
        )


def list_narrowed_properties(model: Model, result: Result) -> Iterator[NotChecked]:
    """Yields a gap for each temporal property whose violation a constraint or a VIEW may hide.

    Its declaration names that limit, so it does not switch the property off in other commands.
    """
    is_cut = result.cut or result.excluded
    for formula in model.temporal_properties:
        # Without fairness, every path within the constraints is the start of a checked behaviour.
        if is_cut and (model.fairness or not is_safety(formula.term)):
            reason = "checked only on fair behaviours that never leave the constraints, if any"
            limit = f"beyond {' and '.join(x.name for x in model.bounds)}"
            yield _narrow(formula, reason, "bound the actions with guards", Cause.BOUND, limit)
        if model.view and not _shows_all(model.view.term, model):
            reason = "checked on one state for each value of the VIEW, which can hide a violation"
            limit = f"behind {model.view.name}"
            yield _narrow(formula, reason, "remove the VIEW", Cause.VIEW, limit)


def _narrow(formula: Formula, reason: str, remedy: str, cause: Cause, limit: str) -> NotChecked:
    name, place = formula.name, formula.location.place
    entry = NotChecked(Unchecked.PROPERTY, name, reason, remedy, Weight.GAP, cause, place)
    warning = f"Temporal properties were {reason}."
    return replace(entry, warning=warning, declare_as=(f"{entry.title} {limit}",))


def _shows_all(view: Term, model: Model) -> bool:
    """Is a view like `vars`, a tuple or record that has every variable, and so merges nothing?"""
    parts = [view]
    for part in parts:
        parts += part.operands if part.kind in (Kind.TUPLE, Kind.RECORD) else ()
    return {x.data for x in parts if x.kind is Kind.VARIABLE} == set(model.variables)


def format_never_enabled(result: Result) -> str:
    """The warning about the actions without steps; empty if there are none."""
    unused = [name for name, times in result.fired.items() if not times]
    return f"never enabled: {', '.join(unused)}" if unused else ""


def list_untaken(
    model: Model, evaluator: Evaluator, result: Result, walked: bool
) -> Iterator[NotChecked]:
    r"""Yields an entry for each action that has taken no step.

    The entry is intended if a constant disables the action, as `Lossy = FALSE` does for
    `Lossy /\ Drop`. After a search that passes, vacuity.py also finds the unused branches within
    actions.

    walked: the result is that of random walks.
    """
    untaken: dict[str, list[Action]] = {}
    for action in model.actions:
        if not result.fired.get(action.name):
            untaken.setdefault(action.name, []).append(action)
    if not untaken:
        return
    from spectrace.core.tla.vacuity.switches import Switches

    switches = Switches(evaluator, walk(action.term for action in model.actions))
    warning = "" if walked else format_never_enabled(result)
    for name, actions in untaken.items():
        entry = describe_untaken(name, actions[0].location.place, result, walked)
        guards = [switches.find(action.term) for action in actions]
        if all(guards):
            entry = describe_switched_off(name, f"`{guards[0]}`")
        yield replace(entry, warning=warning)


def checks_nothing(model: Model) -> bool:
    """Is there no property and no deadlock check? An `Assert` counts as a property."""
    if model.properties or model.check_deadlock:
        return False
    return not any(term.data in ASSERTIONS for term in walk(model.list_searched_terms()))


def tests_only_assumptions(model: Model) -> bool:
    r"""Has a model assumptions, and is it written so as to claim nothing about behaviours?

    For "no behavior spec", the Toolbox writes `FALSE /\ x = 0` as the initial predicate.
    """
    assert model.init
    is_meant = FALSE in conjuncts(model.init)  # else it may be a mistake, which hides a deadlock
    claimed = replace(model, check_deadlock=model.check_deadlock and not is_meant)
    return bool(model.assumptions) and checks_nothing(claimed)
