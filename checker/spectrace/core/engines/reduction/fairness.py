"""Keeps apart the states that `--reduce` could not merge without losing a fair behaviour.

A step between merged states is *inert*, and liveness is checked without such steps. That would be
wrong here, if nothing reads `bit`:

    jointly fair action Work(finish: bool)
        bit := not bit
        done := done or finish

A behaviour can be fair to `Work` by flipping the bit for ever. With both values of the bit merged,
only the step that finishes is left, and `eventually done` would hold. So the inert steps of such an
action must be able to change the state only finitely often. internals/reduction.md has the
argument.
"""

from __future__ import annotations

from collections.abc import Hashable

from spectrace.core.base.graphs import find_components
from spectrace.core.engines.reduction.graph import LocalGraph, LocalStep
from spectrace.core.spec.typed import ir
from spectrace.core.spec.typed.instance import Instance, Transition
from spectrace.core.spec.typed.traversal import statements


def has_alternative_steps(action: Transition) -> bool:
    """Can one step of an action meet a fairness condition that another step has made due?"""
    # The first `drawn` choices are quorum parameters, for each of which fairness holds separately.
    chooses = sum(isinstance(s, ir.Choose) for s in statements(action.body)) > action.drawn
    return any(fairness.strong or fairness.joint or chooses for fairness in action.fair)


class FairnessGuard:
    """Tests the two conditions on inert steps. `obstacles` says where they have failed."""

    def __init__(self, instance: Instance) -> None:
        self.instance = instance
        needs_fairness = any(prop.kind != "recoverable" for prop in instance.temporal)
        self.actions = [a for a in instance.actions if needs_fairness and has_alternative_steps(a)]
        self.obstacles = set[str]()

    def find_needed_kinds(self, discarded: frozenset[str]) -> set[str]:
        """Of these kinds of messages, which `discard` removes, returns those that must stay."""
        senders = {
            s.message: action.name
            for action in self.actions
            for s in statements(action.body)
            if isinstance(s, ir.Send) and s.message in discarded
        }
        if senders:
            self.obstacles.add(
                f"unused {', '.join(senders)} messages are kept, because the fairness of an action "
                f"such as `{min(senders.values())}` could be met by sending a discarded one again "
                "and again"
            )
        return set(senders)

    def list_state_keys(self, graph: LocalGraph, classes: list[int]) -> list[Hashable]:
        """Returns a key for each local state, which is unique if it must not be merged."""
        process = graph.process.name
        names = {action.name for action in self.actions if action.process == process}
        keys: list[Hashable] = [None] * len(classes)
        if not names:
            return keys
        steps = list(graph.steps)
        components = _number_components(graph)
        for source, edges in enumerate(graph.edges):
            for step, target in edges:
                name = steps[step].action[0]
                if name not in names or target in (-1, source) or self._consumes(steps[step]):
                    continue
                if classes[source] == classes[target] and components[source] == components[target]:
                    keys[source] = source
                    self.obstacles.add(
                        f"some states of {process} are not merged, because the fairness of "
                        f"`{name}` could be met by changing unused data again and again"
                    )
        return keys

    def _consumes(self, step: LocalStep) -> bool:
        """Does a step take a message out of the network for certain? Then it is not inert."""
        is_taken = step.received is not None and self.instance.network != "set"
        return is_taken and step.received not in step.sent


def _number_components(graph: LocalGraph) -> dict[int, int]:
    """The strongly connected component of each state, without crashes, which have a budget."""
    crashes = {action.name for action in graph.process.actions if action.kind == "crash"}
    can_repeat = [step.action[0] not in crashes for step in graph.steps]

    def list_targets(state: int) -> list[int]:
        return [target for step, target in graph.edges[state] if target >= 0 and can_repeat[step]]

    components = find_components(range(len(graph.states)), list_targets)
    return {state: number for number, states in enumerate(components) for state in states}
