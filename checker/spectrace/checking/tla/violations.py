"""Lists every violation among the first states of a model, in TLC's order, for `-continue`.

Machine code finds the states that have a step to a violation. The reference evaluator takes only
their steps again, and those of the paths to them.
"""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import closing
from dataclasses import replace
from functools import lru_cache
from itertools import pairwise

from spectrace.base.limits import Limits
from spectrace.engines.native.tla.run import NotCompilable as NotCompilable
from spectrace.engines.native.tla.run import TlaExploration
from spectrace.engines.native.tla.search import TlaMemorySearch
from spectrace.tla.replay import Behaviour, Failure, Inspector
from spectrace.tla.semantics.errors import EvaluationError
from spectrace.tla.semantics.evaluator import Evaluator, Step
from spectrace.tla.semantics.values import State


def list_violations(evaluator: Evaluator, limits: Limits) -> tuple[list[Failure], str | None]:
    """The violations up to a deadlock, and the limit that has stopped the search, if any.

    The model must have no effects. Raises NotCompilable, also if it has an error.
    """
    model = evaluator.model
    inspector = Inspector(model, evaluator)
    unchecked = replace(model, invariants=(), action_properties=())
    exploration = TlaExploration(unchecked, evaluator, model.check_deadlock)
    with closing(exploration), evaluator.session():
        outcome = exploration.run(limits)
        stopped_by = None if outcome.kind else outcome.search.stopped_by
        if stopped_by not in (None, "states"):
            return [], stopped_by
        if outcome.kind not in (None, "deadlock") or (stopped_by and len(outcome.levels) < 2):
            raise NotCompilable("its search ends early")
        last = min((event.state_id for event in outcome.search.events), default=None)
        try:
            return list(_replay(exploration, inspector, last)), stopped_by
        except EvaluationError as error:
            raise NotCompilable(error.text) from None


def _replay(
    exploration: TlaExploration, inspector: Inspector, last: int | None
) -> Iterator[Failure]:
    search = exploration.search
    assert isinstance(search, TlaMemorySearch)
    list_steps = lru_cache(inspector.list_steps)
    arrivals: dict[State, Step] = {}

    def retrace(number: int) -> Behaviour:
        states = list(map(exploration.machine.decode_row, search.path(number)))
        for before, state in pairwise(states):
            if state not in arrivals:
                arrivals[state] = next(
                    step for step in list_steps(before, 0) if step.state == state
                )
        return Behaviour(states[0], tuple(arrivals[state] for state in states[1:]))

    def list_ends(source: int) -> Iterator[tuple[Behaviour, bool]]:
        """The behaviours that end one step after a state, and whether constraints allow it."""
        if source < 0:
            for state in inspector.evaluator.initial_states():
                yield Behaviour(state), inspector.allows_state(state, 1)
            return
        path = retrace(source)
        for step in list_steps(path.last, 0):
            yield path.then(step), inspector.allows_step(path.last, step.state, path.level)

    model = inspector.model
    for source, unseen in sorted(search.find_violations(model, last).items()):
        for behaviour, is_allowed in list_ends(source):
            failures = []
            if behaviour.last in unseen or not is_allowed:
                unseen.discard(behaviour.last)
                failures.append(inspector.check("invariant", model.invariants, behaviour.last))
            if behaviour.steps:
                step = behaviour.states[-2:]
                failures.append(inspector.check("action_property", model.action_properties, *step))
            for failure in filter(None, failures):
                if failure.error:
                    raise failure.error
                yield replace(failure, behaviour=behaviour)
