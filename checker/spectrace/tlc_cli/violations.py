"""Lists every violation among the first states of a model, in TLC's order, for `tlc -continue`.

The native engine, which compiles the spec to machine code, searches fast but notes only where each
violation is: the number of the source state (negative for an initial state), the position of the
step among that state's steps, and whether an invariant or an action property has failed.

A report also needs the property's name and the actions of the trace. So the reference evaluator,
the interpreter in Python, takes only those steps again, and those of the paths to them. If it finds
nothing wrong there, the two disagree, which is a bug of spectrace.
"""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import closing
from dataclasses import replace
from functools import cache
from itertools import count, islice

from spectrace.core.base.errors import Disagreement
from spectrace.core.base.exits import StopCause
from spectrace.core.base.limits import Limits
from spectrace.core.engines.native.kernels.heap.heap_fields import INVARIANT
from spectrace.core.engines.native.tla.run import NotCompilable as NotCompilable
from spectrace.core.engines.native.tla.run import TlaExploration
from spectrace.core.engines.native.tla.sequential import SequentialSearch
from spectrace.core.tla.replay import Behaviour, Failure, Inspector, rehearse
from spectrace.core.tla.semantics.evaluator import Evaluator, Step
from spectrace.core.tla.semantics.values import State


def list_violations(
    evaluator: Evaluator, limits: Limits, depth_first: bool = False
) -> tuple[list[Failure], str | None]:
    """Returns the violations up to a deadlock or an error, and the limit that was reached.

    The steps of the model must be repeatable. Raises NotCompilable.
    """
    exploration = TlaExploration(evaluator.model, evaluator, evaluator.model.check_deadlock)
    exploration.depth_first, exploration.continues = depth_first, True
    with closing(exploration):
        outcome = exploration.run(limits)
        stopped_by = None if outcome.kind else outcome.search.stopped_by
        if stopped_by not in (None, StopCause.STATES, StopCause.EXIT):
            return [], stopped_by
        with rehearse(evaluator):
            return list(_replay(exploration)), stopped_by


def _replay(exploration: TlaExploration) -> Iterator[Failure]:
    search, model, evaluator = exploration.search, exploration.model, exploration.evaluator
    assert isinstance(search, SequentialSearch)
    inspector = Inspector(model, evaluator)
    positions = [position for source, position, _ in search.violations if source < 0]
    initial = list(islice(evaluator.initial_states(), max(positions, default=-1) + 1))

    @cache
    def find_step(before: State, after: State, level: int) -> Step:
        return next(step for step in inspector.iterate_steps(before, level) if step.state == after)

    def retrace(source: int, position: int) -> Behaviour:
        states = list(map(exploration.machine.decode_row, search.path(source)))
        last = islice(inspector.iterate_steps(states[-1], len(states)), position, position + 1)
        return Behaviour(states[0], (*map(find_step, states, states[1:], count(1)), *last))

    for source, position, field in search.violations:
        path = Behaviour(initial[position]) if source < 0 else retrace(source, position)
        # For `TLCGet("level")`, an action property is evaluated at the level of its step's source.
        evaluator.level = path.level - (field != INVARIANT)
        if field == INVARIANT:
            failure = inspector.check("invariant", model.invariants, path.last)
        else:
            failure = inspector.check("action_property", model.action_properties, *path.states[-2:])
        if failure is None:
            raise Disagreement(
                "the search has found a counterexample, but nothing is wrong with it"
            )
        yield replace(failure, behaviour=path)
