"""Turns a fair lasso through merged states into one of real steps.

The merged graph lacks the *inert* steps, which stay among merged states. Fairness may demand them:
a late vote must still be received, although nobody will count it. Also, a cycle may return to
another real state than it has left, as when it flips a bit that nothing reads. So the cycle is
followed, with the inert steps that are due, until a lap begins where an earlier one did.
internals/reduction.md says why the result is fair.
"""

from __future__ import annotations

from collections.abc import Callable

from spectrace.core.engines.liveness import replay_lasso
from spectrace.core.engines.replay import Disagreement, format_state, outcomes
from spectrace.core.engines.results import State, Trace
from spectrace.core.spec.semantics.bounds import describes_cut, make_uncut_values
from spectrace.core.spec.semantics.formulas import is_fair_cycle
from spectrace.core.spec.semantics.initial import initial_states, is_initial_state
from spectrace.core.spec.semantics.lasso import Conditions, CycleSearch, Lasso, Walk
from spectrace.core.spec.semantics.liveness import conditions_met
from spectrace.core.spec.typed.instance import Instance
from spectrace.core.spec.typed.reduction import Reduction
from spectrace.core.spec.typed.symmetry import with_free_parameters


class LassoReplay:
    """Replays one lasso in the reference interpreter, and numbers the real states."""

    def __init__(self, instance: Instance, reduction: Reduction) -> None:
        self.instance = instance
        self.merge = reduction.light
        self.states: list[State] = []
        self.path: Walk = []  # from the initial state on
        self._numbers: dict[frozenset[object], int] = {}
        self._steps: dict[int, Walk] = {}

    def run(self, lasso: Lasso, stored: Callable[[int], State]) -> Trace:
        """`stored` gives the state for a number in the lasso. Raises Disagreement."""
        uncut = make_uncut_values(self.instance)

        def read(number: int) -> State:
            # Which variables describe a cut step depends on the capacities.
            state = {name: x for name, x in stored(number).items() if not describes_cut(name)}
            return self.merge(state | uncut)

        self.path = [(self._number(self._find_start(read(lasso.stem[0]))), frozenset())]
        for number in lasso.stem[1:]:
            self._step_to(read(number), frozenset())
        cycle = [(read(number), conditions) for number, conditions in lasso.cycle]
        laps: dict[int, int] = {}  # the first state of each, with its position in the path
        while self._last not in laps:
            laps[self._last] = len(self.path) - 1
            self._run_lap(cycle)
        return self._make_trace(laps[self._last])

    @property
    def _last(self) -> int:
        return self.path[-1][0]

    def _number(self, state: State) -> int:
        number = self._numbers.setdefault(frozenset(state.items()), len(self.states))
        if number == len(self.states):
            self.states.append(state)
        return number

    def _list_steps(self, number: int) -> Walk:
        """The steps that change a state, with the fairness conditions that they meet."""
        if number not in self._steps:
            steps = list(outcomes(self.instance, self.states[number]))
            if any(outcome.fault for _, outcome in steps):  # useless messages may overflow
                raise Disagreement(f"a step fails in {format_state(self.states[number])}")
            self._steps[number] = [
                (self._number(outcome.state), conditions_met(self.instance, action, outcome))
                for action, outcome in steps
                if outcome.state is not None and outcome.state != self.states[number]
            ]
        return self._steps[number]

    def _find_start(self, merged: State) -> State:
        free = with_free_parameters(self.instance)  # symmetry may have renamed their identities
        if is_initial_state(free, merged):
            return merged
        for state in initial_states(free):
            if self.merge(state) == merged:
                return state
        raise Disagreement(f"no initial state is merged into {format_state(merged)}")

    def _list_steps_to(self, merged: State) -> Walk:
        steps = self._list_steps(self._last)
        return [(to, met) for to, met in steps if self.merge(self.states[to]) == merged]

    def _step_to(self, merged: State, conditions: Conditions) -> None:
        steps = [(to, met) for to, met in self._list_steps_to(merged) if conditions <= met]
        if not steps:
            raise Disagreement(f"no such step leads to {format_state(merged)}")
        self.path.append(steps[0])

    def _run_lap(self, cycle: list[tuple[State, Conditions]]) -> None:
        met = self._take_inert_steps(frozenset(c for _, conditions in cycle for c in conditions))
        for merged, conditions in cycle:
            self._step_to(merged, conditions)
            met = self._take_inert_steps(met)

    def _take_inert_steps(self, met: Conditions) -> Conditions:
        """Takes those that add to the fairness conditions which this lap meets, and returns all."""
        merged = self.merge(self.states[self._last])
        left: set[tuple[int, Conditions]] = set()  # each state, with the step that has left it
        while True:
            steps = self._list_steps_to(merged)
            due = [(to, more) for to, more in steps if more - met]
            # A strong condition goes first: it would stay due if another step disabled it.
            strong = [(to, more) for to, more in due if any(c.strong for c in more)]
            # An action goes on until it has closed its own cycle. Otherwise, two counters would
            # need as many laps as the product of their periods.
            is_open = bool(left) and self.path[-1] not in left
            again = [(to, more) for to, more in steps if is_open and more == self.path[-1][1]]
            if not (due or again):
                return met
            to, more = (strong or again or due)[0]
            left.add((self._last, more))
            self.path.append((to, more))
            met |= more

    def _make_trace(self, loop: int) -> Trace:
        path = self.path
        # If the stem ends as the cycle does, the cycle can begin earlier.
        while 0 < loop < len(path) - 1 and path[loop - 1][0] == path[-2][0]:
            path[loop] = path.pop()  # with the conditions that the cycle's step meets
            loop -= 1
        cycle = CycleSearch(path[loop][0], lambda _: True, lambda _: True, self._list_steps)
        cycle.path = path[loop + 1 :]
        if not is_fair_cycle(self.instance, [self.states[number] for number in cycle.states]):
            raise Disagreement("a fair cycle of merged states gives no fair behaviour")
        lasso = Lasso([number for number, _ in path[: loop + 1]], cycle.path, cycle.fair())
        return replay_lasso(self.instance, lasso, self.states.__getitem__)
