"""Decides whether the behaviours of a graph are mapped to those of an abstract spec."""

from __future__ import annotations

from collections import defaultdict

from oracle import network
from oracle.datatypes import fit
from oracle.expressions import Environment, State, evaluate_global, list_actors
from oracle.graph import Graph
from oracle.liveness import Obligation, Tableau, find_obligations
from oracle.model import Spec
from oracle.transitions import list_initial_states, list_steps
from oracle.values import Map


class Refinement:
    def __init__(self, graph: Graph, abstract: Spec) -> None:
        """Raises Fault."""
        self.graph = graph
        self.abstract = abstract
        abstract.hidden = {v for v in abstract.variables if v.keyword == "ghost"}
        self.images = [self._map(state) for state in graph.states]
        self.steps = {image: self._find_steps(image) for image in set(self.images)}

    def _map(self, state: State) -> State:
        image = Map()
        for variable in set(self.abstract.variables) - self.abstract.hidden:
            e = self.abstract.top.settings.get(variable.name, ("name", variable.name))
            value = evaluate_global(self.graph.spec, e, state)
            for actor in list_actors(variable.scope.process):
                own = value[actor.identity] if actor and not actor.process.single else value
                image[variable, actor] = fit(own, variable.type, Environment(variable.scope))
        return network.store(self.abstract, image, [])

    def _find_steps(self, image: State) -> dict[State, set[Obligation]]:
        """The abstract successors, each with the fairness conditions that the step meets."""
        steps = defaultdict(set)
        for event, outcome in list_steps(self.abstract, image):
            if outcome.state is not None:
                steps[outcome.state] |= find_obligations(event)
        return {**steps, image: set()}

    def is_safe(self) -> bool:
        initial = list_initial_states(self.abstract)
        return all(self.images[i] in initial for i in self.graph.initial) and all(
            self.images[target] in self.steps[self.images[source]]
            for source in range(len(self.graph.edges))
            for target in self.graph.list_targets(source)
        )

    def needs_fairness(self) -> bool:
        specs = (self.graph.spec, self.abstract)
        return all(any(action.fairness for action in spec.actions) for spec in specs)

    def is_fair(self) -> bool:
        enabled = [set().union(*self.steps[image].values()) for image in self.images]
        return not any(self._neglects(each, enabled) for each in set().union(*enabled))

    def _neglects(self, obligation: Obligation, enabled: list[set[Obligation]]) -> bool:
        """Is there a fair behaviour that, from some state on, owes the step and never takes it?"""
        edges = []
        for image, leaving in zip(self.images, self.graph.edges):
            targets = {edge.target for edge in leaving} - {None}
            taking = {x for x in targets if obligation in self.steps[image][self.images[x]]}
            edges.append([x._replace(target=None) if x.target in taking else x for x in leaving])
        disabled = ("states", {i for i, each in enumerate(enabled) if obligation not in each})
        excuse = ("eventually", ("always", disabled) if obligation.strong else disabled)
        return Tableau(self.graph, excuse, edges).has_counterexample(range(len(edges)))
