"""What a search or random walks have not checked of a TLA+ configuration."""

from __future__ import annotations

import re
from collections.abc import Collection, Iterator
from contextlib import suppress
from functools import partial

from spectrace.core.base.fast_dataclass import replace
from spectrace.core.base.meter import Meter, WorkLimitExceeded
from spectrace.core.base.not_checked import NotChecked, Unchecked
from spectrace.core.engines.results import Result
from spectrace.core.report.account import (
    NOT_IN_WALKS,
    USE_CHECK,
    describe_switched_off,
    describe_untaken,
    intend,
)
from spectrace.core.tla.semantics.errors import EvaluationError
from spectrace.core.tla.semantics.evaluator import Evaluator
from spectrace.core.tla.semantics.model import Action, Formula, Model
from spectrace.core.tla.semantics.terms import Kind, Level
from spectrace.core.tla.semantics.values import FALSE

GUARD_UNITS = 2_000  # of work, for a constant guard


def list_omitted_formulas(model: Model, used: Collection[Formula | None]) -> Iterator[NotChecked]:
    """The formulas that the configuration names, minus those that were used."""
    reason, remedy = NOT_IN_WALKS, USE_CHECK
    if model.init is None:
        reason, remedy = "the configuration names no behaviour", "add a SPECIFICATION"
    supplied = {
        Unchecked.PROPERTY: model.properties,
        Unchecked.CONFIGURATION: (*model.bounds, model.view, model.symmetry, model.alias),
    }
    for kind, formulas in supplied.items():
        for formula in formulas:
            if formula and formula not in used:
                is_harmless = formula in (model.view, model.symmetry)  # they only merge states
                place = formula.location.place
                yield NotChecked(kind, formula.name, reason, remedy, place, is_harmless)
    if model.periodic:
        reason = "evaluated only now and then, in a long run"
        yield intend(Unchecked.CONFIGURATION, model.periodic.name, reason, "use a POSTCONDITION")


def list_cut_states(model: Model, result: Result) -> Iterator[NotChecked]:
    if result.cut or result.excluded:
        yield intend(Unchecked.STATES, "states", "beyond the constraint", "weaken it")
    if result.viewed:
        reason = "all but one for each value of the view"
        yield intend(Unchecked.STATES, "states", reason, "remove the VIEW")


def list_narrowed_properties(model: Model, result: Result) -> Iterator[NotChecked]:
    """A constraint is meant to bound a search, not to leave it without fair behaviours."""
    for formula in model.temporal_properties:
        entry = partial(NotChecked, Unchecked.PROPERTY, formula.name, place=formula.location.place)
        if result.cut or result.excluded:
            reason = "checked only on fair behaviours that never leave the constraints, if any"
            remedy = "bound the actions with guards, or list it as `not_checked`"
            warning = f"Temporal properties were {reason}."
            yield entry(reason, remedy, intended=not model.fairness, warning=warning)
        if result.viewed:
            reason = "checked on one state for each value of the VIEW, which can hide a violation"
            warning = f"Temporal properties were {reason}."
            yield entry(reason, "remove the VIEW", intended=True, warning=warning)


def list_untaken(
    model: Model, evaluator: Evaluator, result: Result, walked: bool
) -> Iterator[NotChecked]:
    untaken: dict[str, list[Action]] = {}
    for action in model.actions:
        if not result.fired.get(action.name):
            untaken.setdefault(action.name, []).append(action)
    warning = "" if walked else f"never enabled: {', '.join(untaken)}"
    for name, actions in untaken.items():
        entry = describe_untaken(name, actions[0].location.place, result, walked)
        guards = [_find_switch(model, evaluator, action) for action in actions]
        if all(guards):
            entry = describe_switched_off(name, f"`{guards[0]}`")
        yield replace(entry, warning=warning)


def _find_switch(model: Model, evaluator: Evaluator, action: Action) -> str | None:
    """The text of a conjunct that names a constant, and is false in every state."""
    body = action.term.operands[0]
    if body.kind is not Kind.AND or body.location is None:
        return None
    constants = {constant.name for constant in model.constants}
    for conjunct, location in zip(body.operands, body.location.parts, strict=False):
        is_closed = conjunct.level is Level.CONSTANT and not conjunct.free
        if is_closed and constants.intersection(re.findall(r"\w+", location.text)):
            with suppress(EvaluationError, WorkLimitExceeded), Meter(GUARD_UNITS).running():
                if evaluator.evaluate(conjunct) is FALSE:
                    return location.text
    return None
