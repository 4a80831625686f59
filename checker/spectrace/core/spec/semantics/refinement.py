"""The reference semantics of refinement, in plain Python over the state graph.

A mapping gives each state of a protocol a state of an abstract protocol. The protocol refines the
abstract one if initial states map to initial states, and each step maps to an abstract step or to
stuttering. If both have fair actions, each fair behaviour must map to a fair one.

For fairness, each condition of the abstract protocol is tested in turn. The steps that satisfy it
are removed from the concrete graph. It is violated if a fair cycle remains on which it is enabled
in every state (weak) or in some state (strong).
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from itertools import pairwise

from spectrace.core.base.fast_dataclass import dataclass
from spectrace.core.spec.semantics.initial import is_initial_state
from spectrace.core.spec.semantics.interpreter import (
    ActionOutcome,
    EvaluationScope,
    State,
    evaluate,
    successors,
)
from spectrace.core.spec.semantics.liveness import (
    FairnessCondition,
    ReferenceGraph,
    build_graph,
    conditions_met,
    fair_components,
)
from spectrace.core.spec.typed.capacities import CapacityExceeded
from spectrace.core.spec.typed.instance import BoundRefinement, Instance, Transition
from spectrace.core.spec.typed.values import Value


def map_state(instance: Instance, r: BoundRefinement, state: State) -> State:
    """The abstract state of a state."""
    scope = EvaluationScope(instance, state)
    return {name: evaluate(e, {}, scope) for name, e in r.mapping.items()}


def is_abstract_step(r: BoundRefinement, before: State | None, after: State) -> bool:
    """Can the abstract protocol go from one state to the other? Raises CapacityExceeded.

    If `before` is None: is `after` an initial state?
    """
    if before is None:
        return is_initial_state(r.abstract, after)
    if before == after:
        return True
    return any(outcome.state == after for _, outcome in _outcomes(r, r.abstract.actions, before))


def _outcomes(
    r: BoundRefinement, actions: Iterable[Transition], state: State
) -> Iterator[tuple[Transition, ActionOutcome]]:
    """Yields the outcomes of abstract actions in a state.

    At the end it raises CapacityExceeded if one of them overflowed a size that the checker has
    guessed. That one may be a valid step, so the caller must not conclude that there is none.
    """
    needs: dict[str, int] = {}
    for action in actions:
        for outcome in successors(r.abstract, action, state):
            if outcome.fault and outcome.fault.needs:
                needs |= outcome.fault.needs
            yield action, outcome
    if needs:
        raise CapacityExceeded(needs)


def find_violation(
    instance: Instance, r: BoundRefinement, graph: ReferenceGraph | None = None
) -> list[State] | None:
    """Returns a shortest trace whose last step or initial state has no abstract counterpart."""
    concrete = graph or build_graph(instance)
    images = [map_state(instance, r, s) for s in concrete.states]
    for n in concrete.initial:
        if not is_abstract_step(r, None, images[n]):
            return [concrete.states[n]]
    parents: dict[int, int | None] = dict.fromkeys(concrete.initial)
    for n in range(len(images)):  # breadth first
        for target in concrete.list_targets(n):
            if not is_abstract_step(r, images[n], images[target]):
                path = [target, n]
                while (parent := parents[path[-1]]) is not None:
                    path.append(parent)
                return [concrete.states[at] for at in reversed(path)]
            parents.setdefault(target, n)
    return None


def only_stutters(instance: Instance, r: BoundRefinement, graph: ReferenceGraph) -> bool:
    """Does no step change the abstract state?"""
    return all(
        map_state(instance, r, state) == map_state(instance, r, graph.states[target])
        for n, state in enumerate(graph.states)
        for target in graph.list_targets(n)
    )


# fairness


@dataclass(frozen=True)
class FairnessViolation:
    """A fairness condition of the abstract protocol that a fair behaviour violates.

    The behaviour leads through the `whole` graph to one of `parts` and stays there. From then on
    it takes only steps of `graph`, which lacks the steps that satisfy the condition, and
    visits a state of `visits` infinitely often.
    """

    condition: FairnessCondition
    whole: ReferenceGraph
    graph: ReferenceGraph
    parts: list[set[int]]
    visits: set[int]


AbstractStep = tuple[State, frozenset[FairnessCondition]]


class AbstractFairness:
    """The fairness conditions of the abstract protocol that its steps meet."""

    def __init__(self, r: BoundRefinement) -> None:
        self.refinement = r
        self._steps: dict[frozenset[tuple[str, Value]], list[AbstractStep]] = {}

    def steps(self, state: State) -> list[AbstractStep]:
        """The steps of fair actions to other states."""
        key = frozenset(state.items())
        if key not in self._steps:
            abstract = self.refinement.abstract
            fair_actions = [action for action in abstract.actions if action.fair]
            self._steps[key] = [
                (outcome.state, conditions_met(abstract, action, outcome))
                for action, outcome in _outcomes(self.refinement, fair_actions, state)
                if outcome.state is not None and outcome.state != state
            ]
        return self._steps[key]

    def possible(self, state: State) -> frozenset[FairnessCondition]:
        """Returns the conditions that are enabled in an abstract state."""
        return frozenset(p for _, conditions in self.steps(state) for p in conditions)

    def met(self, before: State, after: State) -> frozenset[FairnessCondition]:
        """Returns the conditions that a step between two abstract states satisfies."""
        return frozenset(
            p for s, conditions in self.steps(before) if s == after for p in conditions
        )


def find_broken_fairness(
    instance: Instance, r: BoundRefinement, cycle: list[State]
) -> list[FairnessCondition]:
    """The abstract fairness conditions that are violated if this cycle repeats forever.

    The last state of the cycle equals the first; a single state means stuttering.
    """
    fairness = AbstractFairness(r)
    images = [map_state(instance, r, s) for s in cycle]
    possible = [fairness.possible(s) for s in images]
    met = frozenset[FairnessCondition]().union(*(fairness.met(a, b) for a, b in pairwise(images)))
    strong = {p for enabled in possible for p in enabled if p.strong}
    return sorted((strong | frozenset.intersection(*possible)) - met, key=lambda p: p.order)


def find_fairness_violation(instance: Instance, r: BoundRefinement) -> FairnessViolation | None:
    """An abstract fairness condition that some fair behaviour violates, if any."""
    return next(fairness_violations(instance, r, build_graph(instance)), None)


def fairness_violations(
    instance: Instance, r: BoundRefinement, concrete: ReferenceGraph
) -> Iterator[FairnessViolation]:
    """The fairness conditions of the abstract protocol that fair behaviours of this graph break."""
    fairness = AbstractFairness(r)
    images = [map_state(instance, r, s) for s in concrete.states]
    possible = [fairness.possible(s) for s in images]
    for p in sorted(frozenset[FairnessCondition]().union(*possible), key=lambda p: p.order):
        pruned = ReferenceGraph(concrete.states, concrete.initial)
        for n, steps in enumerate(concrete.steps):
            edges = []
            for target, conditions, is_protocol_step in steps:
                if target is not None and p in fairness.met(images[n], images[target]):
                    # The step cannot be on a cycle, but its own conditions stay enabled.
                    target = None
                edges.append((target, conditions, is_protocol_step))
            pruned.steps.append(edges)
        enabled = {n for n, conditions_here in enumerate(possible) if p in conditions_here}
        everything = set(range(len(images)))
        parts = list(fair_components(everything if p.strong else enabled, pruned, enabled))
        if parts:
            yield FairnessViolation(p, concrete, pruned, parts, enabled)
