"""Takes macro steps apart with the reference interpreter, and drops the steps that are not needed.

The search stores representatives (__init__.py), which need not be reachable themselves. But a real
state has the steps of its representative, with the same choices and the same received message. So
steps are found between representatives, and then replayed from a real initial state.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from dataclasses import replace
from itertools import chain
from typing import NamedTuple

from spectrace.core.engines.reduction.independence import Independence, Process
from spectrace.core.engines.replay import Disagreement, format_state
from spectrace.core.spec.semantics.bounds import is_within_bound
from spectrace.core.spec.semantics.interpreter import ActionOutcome, State, replay, successors
from spectrace.core.spec.typed import ir
from spectrace.core.spec.typed.instance import Instance, Transition
from spectrace.core.spec.typed.operators.table import apply
from spectrace.core.spec.typed.reduction import Reduction
from spectrace.core.spec.typed.values import Value


class Move(NamedTuple):
    """A step without an evaluation error."""

    action: Transition
    outcome: ActionOutcome
    target: State


class SingleSteps:
    """The single steps of `plain`, which is the instance of `rules` with unlimited capacities."""

    def __init__(self, plain: Instance, rules: Independence, reduction: Reduction) -> None:
        self.plain = plain
        self.rules = rules
        self.reduce = reduction.light
        self._visible = rules.visible.keys() & plain.vars.keys()
        self._actions = {
            process: [_restrict(a, process) for a in plain.actions if a.process == process.kind]
            for process in rules.processes
        }
        # Those that the invisible steps of each kind of process can change, or `reduce` after them.
        self.variables = {
            kind: [n for n, v in plain.vars.items() if kind == (rules.owners.get(n) or v.process)]
            for kind in rules.identities
        }

    def get_local(self, state: State, process: Process) -> list[Value]:
        values = (state[var] for var in self.variables[process.kind])
        return [value if process.me is None else value[process.me] for value in values]

    def list_moves(self, state: State, actions: Sequence[Transition]) -> Iterator[Move]:
        for action in actions:
            for outcome in successors(self.plain, action, state):
                if outcome.state is not None:
                    yield Move(action, outcome, outcome.state)

    def list_runs(self, start: State, process: Process) -> Iterator[tuple[list[Move], bool]]:
        """Yields the runs of a process in which only the last step may be visible, and if it is."""
        queue: list[tuple[State, list[Move]]] = [(start, [])]
        seen = {tuple(start.values())}
        for state, run in queue:
            for move in self.list_moves(state, self._actions[process]):
                if move.outcome.sent or any(move.target[v] != state[v] for v in self._visible):
                    yield [*run, move], True
                elif (key := tuple(move.target.values())) not in seen:
                    seen.add(key)
                    queue.append((move.target, [*run, move]))
                    yield [*run, move], False

    def split(self, source: State, unsaturated: State, target: State) -> list[Move]:
        """The single steps of a macro step, without those that keep the representative."""
        run = self._find_run(source, unsaturated)
        reduced = [self.reduce(state) for state in (source, *(move.target for move in run))]
        moves = [move for i, move in enumerate(run) if reduced[i] != reduced[i + 1]]
        return [*moves, *self._find_sends(reduced[-1], self.reduce(target))]

    def _find_run(self, source: State, target: State) -> list[Move]:
        if source == target:
            return []
        processes = sorted(
            self.rules.processes,
            key=lambda p: self.get_local(source, p) == self.get_local(target, p),
        )
        single = ([move] for move in self.list_moves(source, self.plain.actions))
        longer = (run for process in processes for run, _ in self.list_runs(source, process))
        for run in chain(single, longer):
            if run[-1].target == target:
                return run
        raise Disagreement(f"no steps lead from {format_state(source)} to {format_state(target)}")

    def _find_sends(self, state: State, target: State) -> Iterator[Move]:
        networks = self.rules.networks
        while state != target:
            before = state
            missing = set().union(*(target[var] - state[var] for var in networks))
            for move in self.list_moves(before, self.plain.actions):
                if missing.isdisjoint(move.outcome.sent):
                    continue
                after = self.reduce(move.target)
                if not all(
                    value <= target[var] if var in networks else value == target[var]
                    for var, value in after.items()
                ):
                    continue
                if any(after[var] - state[var] for var in networks):
                    state = state | {var: state[var] | after[var] for var in networks}
                    yield move
            if state == before:
                raise Disagreement(f"no sends lead to {format_state(target)}")

    def replay(self, state: State, moves: Sequence[Move]) -> list[Move] | None:
        """The same steps from another state; None if one is disabled, fails or is cut."""
        replayed = []
        for action, wanted, _ in moves:
            outcome = next(replay(self.plain, action, state, wanted.choices, wanted.received), None)
            if (
                not outcome
                or outcome.state is None
                or not is_within_bound(self.plain, outcome.state)
            ):
                return None
            state = outcome.state
            replayed.append(Move(action, outcome, state))
        return replayed

    def prune(
        self, start: State, moves: list[Move], is_goal: Callable[[State], bool]
    ) -> list[Move]:
        """Drops each step without which the rest still leads to a goal, from the last one back."""
        for i in reversed(range(len(moves))):
            state = moves[i - 1].target if i else start
            rest = self.replay(state, moves[i + 1 :])
            if rest is not None and is_goal(rest[-1].target if rest else state):
                moves = moves[:i] + rest
        return moves


def _restrict(action: Transition, process: Process) -> Transition:
    """The action with a guard that only this process takes it."""
    if process.me is None:
        return action
    t = dict(action.params)["self"]
    guard = ir.Require(apply("eq", ir.Local(t, "self"), ir.Const(t, process.me)))
    return replace(action, body=(guard, *action.body))
