"""What `check --no-symmetry` must report for an instance."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path

from oracle.declarations import read_spec
from oracle.expressions import Environment, list_actors
from oracle.graph import DEADLOCK, FAULT, Graph
from oracle.instances import apply_instance
from oracle.liveness import is_live, is_recoverable
from oracle.model import Spec
from oracle.refinement import Refinement
from oracle.scenarios import is_possible
from oracle.values import Fault, Invalid

Verdict = tuple[str, str | None]  # with the property that is violated


@dataclass
class Expected:
    graph: Graph
    verdicts: set[Verdict]  # if several properties of whole behaviours fail, any may be reported

    @property
    def safety(self) -> Verdict | None:
        """The first failure of an invariant or a step property, evaluation error or deadlock."""
        if not self.graph.failures:
            return None
        failure = min(self.graph.failures)
        word = {FAULT: "spec_fault", DEADLOCK: "deadlock"}.get(failure.kind, "violated")
        return word, failure.property

    @property
    def length(self) -> int | None:
        """The steps to that failure."""
        return min((failure.length for failure in self.graph.failures), default=None)

    @property
    def counts(self) -> dict[str, int]:
        targets = [edge.target for leaving in self.graph.edges for edge in leaving]
        counts = {"states": len(self.graph.states), "depth": max(self.graph.depths, default=0)}
        if self.graph.are_cuts_open:
            return counts
        return counts | {"transitions": len(targets), "cut": targets.count(None)}


def load(path: Path, instance: str | None = None) -> Spec:
    """Raises Invalid."""
    spec = read_spec(path)
    apply_instance(spec, instance)
    for condition, scope in spec.assumptions:
        for actor in list_actors(scope.process):
            if not Environment(scope, actor=actor).evaluate(condition):
                raise Invalid("an assumption is false")
    return spec


def check(spec: Spec, max_states: int = 1000, deadlock: bool = True) -> Expected:
    """Raises Invalid and TooLarge."""
    graph = Graph(spec, max_states, deadlock)
    expected = Expected(graph, set())
    if not graph.states:
        return Expected(graph, {("unknown", None)})
    if expected.safety:
        expected.verdicts.add(expected.safety)
    is_cut = graph.are_cuts_open or expected.counts["cut"] or graph.excluded
    try:
        for verdict in _check_behaviours(graph, bool(is_cut)):
            expected.verdicts.add(verdict)
    except Fault:
        expected.verdicts.add(("spec_fault", None))
    if len(expected.verdicts) > 1:
        expected.verdicts.discard(("unknown", None))
    expected.verdicts = expected.verdicts or {("holds", None)}
    return expected


def _check_behaviours(graph: Graph, is_cut: bool) -> Iterator[Verdict]:
    spec = graph.spec
    if not spec.view:
        yield from _check_refinements(graph, is_cut)
    if graph.failures:
        return
    for p in spec.list_properties("reachable"):
        if p.name not in graph.witnesses:
            yield ("unknown", None) if spec.view else ("violated", p.name)
    for scenario in spec.scenarios:
        whole = Graph(spec, graph.max_states, False, use_view=False) if spec.view else graph
        if is_possible(whole, scenario) != scenario.possible:
            yield "violated", scenario.name
    if spec.view or not spec.list_properties("liveness", "recoverable"):
        return
    if all(Refinement(graph, x).is_safe() for x in _list_abstract(spec)):
        yield from _check_liveness(graph, is_cut)


def _list_abstract(spec: Spec) -> list[Spec]:
    return [x for x in spec.abstract if x.top.path.stem not in spec.skipped]


def _check_refinements(graph: Graph, is_cut: bool) -> Iterator[Verdict]:
    for abstract in _list_abstract(graph.spec):
        name = abstract.top.path.stem
        if graph.failures and name not in graph.spec.asked:
            continue
        refinement = Refinement(graph, abstract)
        if not refinement.is_safe():
            yield "violated", name
        elif refinement.needs_fairness() and not graph.failures:
            if not Refinement(_restore_ghosts(graph), abstract).is_fair():
                yield "violated", name
            elif is_cut:
                yield "unknown", None


def _check_liveness(graph: Graph, is_cut: bool) -> Iterator[Verdict]:
    for p in graph.spec.list_properties("liveness", "recoverable"):
        if p.kind == "liveness":
            holds = is_live(_restore_ghosts(graph), p.condition)
        else:
            holds = is_recoverable(graph, p.condition)
        if not holds:
            yield "violated", p.name
        elif is_cut:
            yield "unknown", None


def _restore_ghosts(graph: Graph) -> Graph:
    """A step that changes only a hidden ghost still counts for fairness."""
    spec = graph.spec
    hidden, spec.hidden = spec.hidden, set()
    try:
        return Graph(spec, graph.max_states, False) if hidden else graph
    finally:
        spec.hidden = hidden
