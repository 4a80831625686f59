"""The reference semantics of refinement, in plain Python over the state graph.

A mapping gives each state of a protocol a state of an abstract protocol.  The protocol refines the
abstract one if initial states map to initial states, and each step maps to an abstract step or to
stuttering.  If both have fair actions, each fair behaviour must map to a fair one.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from itertools import pairwise

from spectrace.base.fast_dataclass import replace
from spectrace.core.semantics.initial import initial_states
from spectrace.core.semantics.interpreter import (
    ActionOutcome,
    EvaluationScope,
    State,
    evaluate,
    successors,
)
from spectrace.core.semantics.liveness import (
    FairnessCondition,
    ReferenceGraph,
    build_graph,
    conditions_met,
    fair_components,
)
from spectrace.core.typed.capacities import CapacityExceeded
from spectrace.core.typed.instance import BoundRefinement, Instance, Transition, Var
from spectrace.core.typed.model import Model
from spectrace.core.typed.traversal import without_assignments
from spectrace.core.typed.values import Value


def without_properties(spec: Model) -> Model:
    """The spec without properties and ghosts, which do not influence its steps."""
    ghosts = {name for name, v in spec.vars.items() if v.ghost}

    return replace(
        spec,
        vars={name: v for name, v in spec.vars.items() if not v.ghost},
        actions=tuple(replace(a, body=without_assignments(a.body, ghosts)) for a in spec.actions),
        properties=(),
        terminal=None,
        temporal=(),
        refinements=(),
        instances={},
    )


def map_state(instance: Instance, r: BoundRefinement, state: State) -> State:
    """The abstract state of a state."""
    world = EvaluationScope(instance, state)
    return {name: evaluate(e, {}, world) for name, e in r.mapping.items()}


def is_abstract_step(r: BoundRefinement, before: State | None, after: State) -> bool:
    """Can the abstract protocol go from one state to the other?

    `before` None: can it begin there?  Raises CapacityExceeded.
    """
    if before is None:
        return any(
            True
            for _ in initial_states(
                r.abstract, lambda v, me, found: _restricted(after, v, me, found)
            )
        )
    return before == after or any(
        o.state == after for _, o in _outcomes(r, r.abstract.actions, before)
    )


def _outcomes(
    r: BoundRefinement, actions: Iterable[Transition], state: State
) -> Iterator[tuple[Transition, ActionOutcome]]:
    """The outcomes of abstract actions.

    At the end raises TooNarrow if any exceeded a room, since it may be a valid step.
    """
    needs: dict[str, int] = {}
    for a in actions:
        for o in successors(r.abstract, a, state):
            needs |= (o.fault and o.fault.needs) or {}
            yield a, o
    if needs:
        raise CapacityExceeded(needs)


def _restricted(state: State, v: Var, me: Value, found: list[Value]) -> list[Value]:
    """Restricts the possible values `found` of a variable to its value in `state`."""
    value = state[v.name] if me is None else state[v.name][me]
    return [value] if value in found else []


def find_violation(instance: Instance, r: BoundRefinement) -> list[State] | None:
    """A shortest behaviour whose last step (or initial state) the abstract protocol does not have;
    None if there is none.
    """
    concrete = build_graph(instance)
    images = [map_state(instance, r, s) for s in concrete.states]
    parents: dict[int, int | None] = dict.fromkeys(concrete.initial)
    wrong: tuple[int | None, int] | None = None
    for n in concrete.initial:
        if wrong is None and not is_abstract_step(r, None, images[n]):
            wrong = None, n
    for n, steps in enumerate(concrete.steps):  # breadth first
        for target, _, _ in steps:
            if (
                wrong is None
                and target is not None
                and not is_abstract_step(r, images[n], images[target])
            ):
                wrong = n, target
            if target is not None:
                parents.setdefault(target, n)
    if wrong is None:
        return None
    at, last = wrong
    path = [last]
    while at is not None:
        path.append(at)
        at = parents[at]
    return [concrete.states[n] for n in reversed(path)]


# fairness


@dataclass(frozen=True)
class FairnessViolation:
    """A fairness condition of the abstract protocol that a fair behaviour violates.

    The behaviour leads through the `whole` graph to one of `parts` and stays there.  From then on
    it takes only steps of `build_graph`, which lacks the steps that satisfy the condition, and
    visits a state of `visits` infinitely often.
    """

    condition: FairnessCondition
    whole: ReferenceGraph
    graph: ReferenceGraph
    parts: list[set[int]]
    visits: set[int]


class AbstractFairness:
    """The fairness conditions of the abstract protocol that its steps meet."""

    def __init__(self, r: BoundRefinement) -> None:
        self.refinement = r
        self._known: dict[
            frozenset[tuple[str, Value]], list[tuple[State, frozenset[FairnessCondition]]]
        ] = {}

    def steps(self, state: State) -> list[tuple[State, frozenset[FairnessCondition]]]:
        """The steps to other states."""
        key = frozenset(state.items())
        r = self.refinement
        if key not in self._known:
            found = [
                (o, conditions_met(r.abstract, a, o))
                for a, o in _outcomes(r, (a for a in r.abstract.actions if a.fair), state)
            ]
            self._known[key] = [
                (o.state, conditions) for o, conditions in found if o.state not in (None, state)
            ]
        return self._known[key]

    def possible(self, state: State) -> frozenset[FairnessCondition]:
        return frozenset(p for _, conditions in self.steps(state) for p in conditions)

    def met(self, before: State, after: State) -> frozenset[FairnessCondition]:
        return frozenset(
            p for s, conditions in self.steps(before) if s == after for p in conditions
        )


def find_broken_fairness(
    instance: Instance, r: BoundRefinement, cycle: list[State]
) -> list[FairnessCondition]:
    """The abstract fairness conditions that are violated if this cycle repeats forever.  The last
    state of the cycle equals the first; a single state means stuttering.
    """
    fairness = AbstractFairness(r)
    images = [map_state(instance, r, s) for s in cycle]
    possible = [fairness.possible(s) for s in images]
    met = frozenset[FairnessCondition]().union(*(fairness.met(a, b) for a, b in pairwise(images)))
    strong = {p for found in possible for p in found if p.strong}
    return sorted((strong | frozenset.intersection(*possible)) - met, key=lambda p: p.order)


def find_fairness_violation(instance: Instance, r: BoundRefinement) -> FairnessViolation | None:
    """A fairness condition of the abstract protocol that some fair behaviour breaks, if there is
    one.
    """
    return next(fairness_violations(instance, r, build_graph(instance)), None)


def fairness_violations(
    instance: Instance, r: BoundRefinement, concrete: ReferenceGraph
) -> Iterator[FairnessViolation]:
    """The fairness conditions of the abstract protocol that fair behaviours of this graph break."""
    fairness = AbstractFairness(r)
    images = [map_state(instance, r, s) for s in concrete.states]
    possible = [fairness.possible(s) for s in images]
    for p in sorted(frozenset[FairnessCondition]().union(*possible), key=lambda p: p.order):
        without = ReferenceGraph(concrete.states, concrete.initial)
        for n, steps in enumerate(concrete.steps):
            without.steps.append(
                [
                    (
                        None if t is None or p in fairness.met(images[n], images[t]) else t,
                        conditions,
                        protocol,
                    )
                    for t, conditions, protocol in steps
                ]
            )
        enabled = {n for n, found in enumerate(possible) if p in found}
        everything = set(range(len(images)))
        parts = list(fair_components(everything if p.strong else enabled, without, enabled))
        if parts:
            yield FairnessViolation(p, concrete, without, parts, enabled)
