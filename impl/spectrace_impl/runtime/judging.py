"""Judges the liveness properties of a spec in a recovery, of simulated nodes or of a user's code.

The cluster runs in rounds, without the actions that are not fair. A round *misses* a property if
one of its obligations (liveness.py) is open all the time, or if the Q of `eventually always Q`
turns false. Each round is longer than all earlier ones together. So if a round brings no new value
of a variable that can affect Q, the cluster is at rest, or the round has covered a whole cycle.
With `fair action Tick`, which counts `n` up:

    eventually n == 20, and n stops at 10        missed without new values: a stall
    eventually always n != 5, and n wraps at 10  likewise
    eventually n == 5000                         missed, but n is still new: not checked
    always eventually n < 5000                   never false, but n is still new: not checked

A miss is no stall either if the test has put an *obstacle* in its way, such as a bound.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterator
from typing import Protocol

from spectrace.core.interface.spec import Display, assigned_variables, ir
from spectrace_impl.records.liveness import LASTING, STABLE, LivenessGoal, Obligations, Row
from spectrace_impl.runtime.goals import CLUSTER, Goal

ROUNDS = (0.5, 1, 2)  # their lengths; a stall needs at least 1, the patience for the other goals
WATCHED_STEPS = 4_000  # for each unit of length; one slow timer among fast ones would take millions
MISSED = "the recovery has not satisfied it"
STILL_MOVING = "the cluster was still reaching new states"
NEEDS_LOST_MESSAGES = (
    "the cluster stalls until lost messages arrive after all, as the fair handlers assume; "
    "if the transport repeats them, write reliable = true in NAME.run.toml"
)


class Cluster(Protocol):
    """What recovers. It passes each of its states to `Obligations.follow`."""

    def play_round(self, length: float, resting: set[str], goes_on: Callable[[], bool]) -> None:
        """Runs for at most so many times its patience, without the `resting` actions."""

    def find_obstacle(self, cone: Collection[str], unneeded: Collection[str]) -> str | None:
        """Why the test may be to blame for a miss. unneeded: actions that could only do harm."""


class LivenessJudge:
    """Judges one recovery, and enters the results into the obligations.

    lifted: the sizes that the settings change.
    watches: go on even while no obligation is open, to see whether a Q stays true.
    """

    def __init__(
        self, obligations: Obligations, cluster: Cluster, lifted: Collection[str], watches: bool
    ) -> None:
        self.obligations = obligations
        self.cluster = cluster
        self.lifted = lifted
        self.watches = watches
        self.goals = list(obligations.goals)  # those without a result yet

    def find_stalls(self, has_lost: bool, resend: Callable[[], bool] = bool) -> list[Goal]:
        """resend: delivers the lost messages after all, and returns whether there were any."""
        actions = self.obligations.instance.actions
        fair = {x.name for x in actions if x.fair}
        unfair = {x.name for x in actions if fair and x.kind == "action"} - fair
        self._wait(unfair)
        # Fairness lets every message of a set network arrive. A real loss may need a time-out.
        disturbing = {name for goal in self.goals for name in self._list_disturbing(goal)}
        if has_lost and unfair - disturbing:
            self._wait(unfair & disturbing)
        self._drop_inconclusive()
        if self.goals and resend():
            self.obligations.gaps |= {goal.name: NEEDS_LOST_MESSAGES for goal in self.goals}
            self._wait(unfair)
            self._drop_inconclusive()
        self.obligations.stalled = {goal.name for goal in self.goals}
        self.obligations.gaps |= {goal.name: MISSED for goal in self.goals}
        return [stall for goal in self.goals for stall in self._describe(goal)]

    def _wait(self, resting: set[str]) -> None:
        """Plays the rounds, and keeps only the goals that the last one has missed."""
        obligations = self.obligations
        for length in ROUNDS:
            self._play_round(length, resting)
            if not self._goes_on() or all(self._is_decided(x, length) for x in self.goals):
                break
        else:
            self._wait_for_late(resting)
        missed = [goal for goal in self.goals if self._goes_on() and self._list_missed(goal)]
        obligations.judged |= {x.name for x in self.goals if x not in missed and self._is_tested(x)}
        self.goals = missed

    def _play_round(self, length: float, resting: set[str]) -> None:
        obligations = self.obligations
        obligations.begin_round()
        last_step = obligations.steps + length * WATCHED_STEPS

        def goes_on() -> bool:
            may_stall = any(obligations.unmet.get(goal.name) for goal in self.goals)
            return may_stall or (self._goes_on() and obligations.steps < last_step)

        self.cluster.play_round(length, resting, goes_on)

    def _wait_for_late(self, resting: set[str]) -> None:
        """Extends the last round, so that the obligations which it has opened get their time."""
        unmet = self.obligations.unmet
        late = [goal.name for goal in self.goals if not self._list_missed(goal)]
        unmet |= {name: rows for name, rows in self.obligations.open.items() if name in late}
        self.cluster.play_round(1, resting, lambda: any(map(unmet.get, late)))

    def _goes_on(self) -> bool:
        return any(self.obligations.open.get(x.name) or self._is_watched(x) for x in self.goals)

    def _is_watched(self, goal: LivenessGoal) -> bool:
        return self.watches and goal.kind in LASTING and goal.name in self.obligations.open

    def _is_decided(self, goal: LivenessGoal, length: float) -> bool:
        """Would a further round tell nothing new?"""
        obligations = self.obligations
        if obligations.unmet.get(goal.name):
            return length >= 1 and goal.cone.isdisjoint(obligations.advanced)
        may_turn = goal.kind in LASTING and goal.cone & obligations.changed
        return not (may_turn or obligations.open.get(goal.name) or self._list_missed(goal))

    def _list_missed(self, goal: LivenessGoal) -> frozenset[Row]:
        unmet = self.obligations.unmet.get(goal.name)
        return unmet or self.obligations.reopened.get(goal.name, frozenset())

    def _is_tested(self, goal: LivenessGoal) -> bool:
        """Could the recovery have missed it? A Q that was never false may just not be so yet."""
        obligations = self.obligations
        if goal.kind not in LASTING:
            return goal.name in obligations.open
        is_settled = goal.cone.isdisjoint(obligations.advanced)
        return self._is_watched(goal) and (is_settled or goal.name in obligations.met)

    def _drop_inconclusive(self) -> None:
        obligations = self.obligations
        for goal in list(self.goals):
            why = obligations.find_lifted(goal.name, self.lifted)
            if not why and goal.cone & obligations.advanced:
                why = STILL_MOVING
            if why := why or self.cluster.find_obstacle(goal.cone, self._list_disturbing(goal)):
                obligations.gaps[goal.name] = f"{MISSED}, but {why}"
                self.goals.remove(goal)

    def _list_disturbing(self, goal: LivenessGoal) -> set[str]:
        """The actions that change what has to become stable, such as a write to a replica."""
        actions = self.obligations.instance.actions if goal.kind == STABLE else ()
        return {x.name for x in actions if goal.opened.reads & assigned_variables(x.body)}

    def _describe(self, goal: LivenessGoal) -> Iterator[Goal]:
        display = Display(self.obligations.instance)
        for row in display.sort(self._list_missed(goal)):
            pairs = zip(goal.binders, row)
            values = [f"{ir.base_name(x.name)} = {display.value(v, x.type)}" for x, v in pairs]
            where = f" for {', '.join(values)}" if values else ""
            yield CLUSTER, f"does not satisfy `{goal.name}`{where}"
