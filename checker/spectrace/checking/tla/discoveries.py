"""What the walks beside a search (../background_walks.py) need of a TLA+ model."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

from spectrace.checking.background_walks import Discovery
from spectrace.models.loading.tla import OpenModel
from spectrace.models.loading.tla_options import TlaOptions
from spectrace.tla.replay import Failure, Inspector, ReplayError, rehearse
from spectrace.tla.semantics.evaluator import Evaluator
from spectrace.tla.semantics.model import Model
from spectrace.tla.semantics.values import State


def describe_for_walks(opened: OpenModel) -> tuple[TlaOptions, frozenset[str]] | None:
    """How another process loads the model, and the names of the properties that are checked.

    None if its steps write files, or depend on chance or registers.
    """
    model = opened.model
    if opened.options.allow_writes or not Inspector(model, opened.evaluator).is_repeatable():
        return None
    properties = (*model.invariants, *model.initial_properties, *model.action_properties)
    return replace(opened.options, on_print=None), frozenset(each.name for each in properties)


def confirm_walk(model: Model, states: Sequence[State]) -> Discovery[Failure] | None:
    """Replays a walk. It may fail to: the files may have changed since the search read them."""
    evaluator = Evaluator(model)  # that of the search is in use
    try:
        with rehearse(evaluator):
            failure = Inspector(model, evaluator).find_failure(states)
    except ReplayError:
        return None
    claim = "no action is enabled"
    if failure.error:
        claim = failure.error.text
    elif failure.formula:
        claim = f"{failure.formula.name} is violated"
    return Discovery(failure, claim, len(failure.behaviour.steps) if failure.behaviour else 0)
