"""Finds what is unfinished at the end of a record: a false `terminal`, or an open `leads_to`.

A finite run refutes neither, but that is what a cluster that hangs looks like.
"""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import suppress

from spectrace.core.interface.spec import (
    Display,
    DomainTooLarge,
    EvaluationError,
    Temporal,
    conjuncts,
    ir,
)
from spectrace.logs.validation.validate import OpenGoal
from spectrace_impl.records.conditions import Evaluator
from spectrace_impl.records.incremental import Change
from spectrace_impl.records.liveness import LivenessGoal, Obligations, Row
from spectrace_impl.records.replay import Replay


class OpenGoals:
    """Follows a replay from its first line. What depends on unrecorded events is left out."""

    def __init__(self, replay: Replay) -> None:
        self._replay = replay
        instance = replay.instance
        self._obligations = obligations = Obligations(instance, (), has_log=True)
        obligations.goals = [
            x for x in obligations.goals if x.kind == "leads_to" and self._is_known(x)
        ]
        # Each conjunct of `terminal` is a goal, with a case for each value of its `forall`.
        self._terminal = []
        for e in () if isinstance(instance.terminal, ir.Const) else conjuncts(instance.terminal):
            prop = Temporal("eventually", "terminal", (), e)
            if isinstance(e, ir.Quant) and e.kind == "forall":
                prop = Temporal("eventually", "terminal", ((e.name, e.domain),), e.body)
            with suppress(DomainTooLarge):
                if self._is_known(goal := LivenessGoal(instance, prop, has_log=True)):
                    self._terminal.append(goal)
        if any(goal.opened.asks for goal in [*obligations.goals, *self._terminal]):
            replay.follower.keep_messages()
        self._state = replay.follower.state
        self._taken = 0

    def _is_known(self, goal: LivenessGoal) -> bool:
        replay, condition = self._replay, goal.opened
        variables = [replay.instance.vars.get(name) for name in condition.reads]
        if replay.earlier and any(var is None or var.ghost for var in variables):
            return False
        has_network = not replay.earlier and (replay.simulated or not replay.follower.connections)
        return has_network or not (condition.asks or any(x is None or x.hidden for x in variables))

    def follow(self) -> None:
        """Call it after each line."""
        follower, obligations = self._replay.follower, self._obligations
        if not obligations.goals or follower.taken == self._taken:
            return
        before, self._state, self._taken = self._state, follower.state, follower.taken
        if len(follower.started) < follower.processes:
            obligations.begin()
        elif not obligations.steps:
            obligations.follow(follower.state, None, follower.log)
        else:
            changed = {x for x, value in follower.state.items() if value is not before.get(x)}
            changed.update(message.name for message in follower.changed_messages)
            step = Change(before, follower.changed_messages)
            obligations.follow(follower.state, changed, follower.log, step=step)

    def list_unfinished(self) -> Iterator[OpenGoal]:
        follower = self._replay.follower
        evaluator = Evaluator(follower.state, follower.log)
        cases: frozenset[Row] = frozenset()
        unmet = []
        for goal in self._terminal if len(follower.started) == follower.processes else ():
            with suppress(DomainTooLarge, EvaluationError, LookupError):
                if rows := evaluator.evaluate(goal.opened):
                    cases |= rows
                    unmet.append(goal)
        display = Display(follower.instance)
        for name, rows in {"terminal": cases, **self._obligations.open}.items():
            if rows:
                ids = sorted("/".join(map(display.value, row)) for row in rows if row)
                goals = [x for x in [*unmet, *self._obligations.goals] if x.name == name]
                yield OpenGoal(name, ids, _name_range(goals))


def _name_range(goals: list[LivenessGoal]) -> str:
    """The declared name of the numbers that these goals are about, if there is one."""
    names = {getattr(x.type, "declared", None) for goal in goals for x in goal.binders}
    return (names.pop() if len(names) == 1 else None) or ""
