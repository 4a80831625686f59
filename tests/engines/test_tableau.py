"""The search for temporal formulas, compared with evaluating them on every short lasso."""

import math
import os
import threading
from contextlib import nullcontext
from itertools import accumulate, pairwise
from random import Random

import numpy as np
import pytest

from spectrace.core.base.meter import Meter
from spectrace.core.base.temporal.evaluation import holds_on_lasso
from spectrace.core.base.temporal.formulas import (
    FALSE,
    TRUE,
    Always,
    And,
    Atom,
    Eventually,
    Fair,
    Not,
    Or,
    implies,
    leads_to,
)
from spectrace.core.base.temporal.tableau import FormulaTooLarge
from spectrace.core.checking.tla.audit_temporal import BehaviourSearch
from spectrace.core.engines.native.liveness import endings, formula_search
from spectrace.core.engines.native.liveness import graph as graphs
from spectrace.core.engines.native.liveness import helpers as sharing
from spectrace.core.engines.native.liveness.formula_search import FormulaSearch

ATOMS = 3  # of each kind
MAX_POSITIONS = 5  # of the lassos that are enumerated
ROUNDS = int(os.environ.get("SPECTRACE_TABLEAU_ROUNDS", "1"))


class Graph:
    """A `StateGraph` from lists. An atom is the set of the states or steps in which it is true."""

    def __init__(self, successors, initial, state_atoms, action_atoms=()):
        self.successors = successors
        self.ends = np.array([0, *accumulate(map(len, successors))], np.int64)
        self.targets = np.array([target for row in successors for target in row], np.int32)
        self.initial = np.array(initial, np.int32)
        self.state_atoms = state_atoms
        self.action_atoms = action_atoms

    def state_truth(self, atom, states):
        return np.array([state in self.state_atoms[atom] for state in states.tolist()])

    def step_truth(self, atom, sources, edges):
        steps = zip(sources.tolist(), self.targets[edges].tolist(), strict=True)
        return np.array([step in self.action_atoms[atom] for step in steps])

    def search_plainly(self):
        """The search with which the audit confirms `holds`."""

        def truth(atom, edge):
            if atom.is_action:
                return edge in self.action_atoms[atom.number]
            return edge[0] in self.state_atoms[atom.number]

        targets = [[target for target in row if target >= 0] for row in self.successors]
        return BehaviourSearch(self.initial.tolist(), targets, truth, Meter(math.inf))

    def satisfies(self, formula, path, loop):
        following = [*path[1:], path[loop]]

        def truth(atom, position):
            if atom.is_action:
                return (path[position], following[position]) in self.action_atoms[atom.number]
            return path[position] in self.state_atoms[atom.number]

        return holds_on_lasso(formula, len(path), loop, truth)

    def has_step(self, source, target):
        return target >= 0 and (source == target or target in self.successors[source])

    def lassos(self):
        """All short lassos, including those with stuttering steps anywhere."""
        states = range(len(self.successors))
        paths = [[state] for state in self.initial.tolist()]
        for path in paths:
            for loop, state in enumerate(path):
                if self.has_step(path[-1], state):
                    yield path, loop
            if len(path) < MAX_POSITIONS:
                paths += [[*path, state] for state in states if self.has_step(path[-1], state)]


def draw_graph(random):
    count = random.randint(2, 5)
    successors = [
        [random.randrange(-1, count) for _ in range(random.choice([0, 1, 1, 2, 2, 3]))]
        for _ in range(count)
    ]
    steps = [(a, b) for a, row in enumerate(successors) for b in row if a != b]
    return Graph(
        successors,
        random.sample(range(count), random.randint(1, 2)),
        [{state for state in range(count) if random.random() < 0.5} for _ in range(ATOMS)],
        [{step for step in steps if random.random() < 0.6} for _ in range(ATOMS)],
    )


def draw_fairness(random):
    taken = Atom(random.randrange(ATOMS), is_action=random.random() < 0.9)
    return Fair(Atom(random.randrange(ATOMS)), taken, strong=random.random() < 0.5)


def draw_formula(random, depth):
    if depth == 0:
        step = Eventually(Atom(random.randrange(ATOMS), is_action=True))
        leaves = [Atom(random.randrange(ATOMS)), step, draw_fairness(random), TRUE, FALSE]
        return random.choices(leaves, [20, 4, 2, 1, 1])[0]
    first, second = (draw_formula(random, random.randrange(depth)) for _ in range(2))
    deep = draw_formula(random, depth - 1)
    return random.choice(
        [
            *(Not(deep), Always(deep), Eventually(deep)),
            *(Always(Eventually(deep)), Eventually(Always(deep))),
            *(And((deep, first)), Or((first, deep)), Or((first, second, deep))),
            *(implies(deep, first), leads_to(first, deep)),
        ]
    )


def compare(seed):
    """Returns the length of the counterexample's cycle; None if there is none."""
    random = Random(seed)
    graph = draw_graph(random)
    assumptions = [draw_fairness(random) for _ in range(random.randrange(4))]
    if random.random() < 0.3:
        assumptions.append(draw_formula(random, 2))
    if random.random() < 0.4:  # otherwise nearly all counterexamples end in stuttering
        assumptions.append(Always(Eventually(Atom(0, is_action=True))))
    assumption = And(tuple(assumptions))
    formula = draw_formula(random, random.randint(1, 4))
    claim = implies(assumption, formula)
    lasso = FormulaSearch(graph, assumption).find_counterexample(formula)
    assert graph.search_plainly().is_violated(formula, assumption) == (lasso is not None), seed
    positions = MAX_POSITIONS + 1
    if lasso is not None:
        walk = lasso.stem + [state for state, _ in lasso.cycle]
        assert walk[0] in graph.initial, seed
        assert all(graph.has_step(*step) for step in pairwise(walk)), seed
        assert walk[-1] == lasso.stem[-1], seed
        path = walk[:-1] if lasso.cycle else walk
        assert not graph.satisfies(claim, path, len(lasso.stem) - 1), seed
        positions = lasso.length
    for path, loop in graph.lassos():
        assert len(path) >= positions or graph.satisfies(claim, path, loop), (seed, path, loop)
    return None if lasso is None else len(lasso.cycle)


@pytest.mark.verdict
@pytest.mark.slow(drafts=True)
@pytest.mark.parametrize(
    "seeds",
    [range(100), pytest.param(range(100, 800 * ROUNDS), marks=pytest.mark.slow)],
    ids=["few", "many"],
)
def test_finds_a_shortest_counterexample_if_there_is_one(seeds):
    assert {None, 0, 2} <= set(map(compare, seeds))


def test_many_strong_fairness_conditions_do_not_multiply():
    count = 24
    ring = [[(state + 1) % count] for state in range(count)]
    steps = [{(state, row[0])} for state, row in enumerate(ring)]
    graph = Graph(ring, [0], [{state} for state in range(count)], steps)
    fairness = And(tuple(Fair(Atom(n), Atom(n, is_action=True), True) for n in range(count)))
    search = FormulaSearch(graph, fairness)
    assert search.find_counterexample(Always(Eventually(Atom(7)))) is None
    assert len(search.find_counterexample(Eventually(Always(Not(Atom(7))))).cycle) == count


def test_strong_fairness_leaves_a_part_of_a_component():
    # The step 2 -> 3 is strongly fair and leaves the cycles, so only 0 <-> 1 can repeat.
    graph = Graph([[1], [0, 2], [1, 3], []], [0], [{2}, {0, 1, 2}, {3}], [{(2, 3)}])
    fairness = Fair(Atom(0), Atom(0, is_action=True), strong=True)
    search = FormulaSearch(graph, fairness)
    assert search.find_counterexample(Eventually(Always(Not(Atom(0))))) is None
    assert search.find_counterexample(Eventually(Atom(2))) is not None


def test_a_huge_tableau_is_refused(monkeypatch):
    monkeypatch.setattr("spectrace.core.base.temporal.tableau.MAX_ALTERNATIVES", 500)
    graph = Graph([[]], [0], [set()] * 60)
    choices = [Or((Always(Atom(2 * n)), Always(Atom(2 * n + 1)))) for n in range(30)]
    choices = [Eventually(Always(choice)) for choice in choices]
    with pytest.raises(FormulaTooLarge):
        FormulaSearch(graph).find_counterexample(Not(And(tuple(choices))))


@pytest.mark.verdict
@pytest.mark.mostly_slow(every=10)
@pytest.mark.parametrize("first", range(0, 400, 20))
def test_pieces_samples_and_shared_components_change_nothing(first, monkeypatch):
    """One search checks several formulas on a larger graph, as for those under a quantifier."""
    for seed in range(first, first + 20):
        random = Random(seed)
        count = random.randint(5, 25)
        successors = [
            [random.randrange(-1, count) for _ in range(random.randrange(5))] for _ in range(count)
        ]
        steps = [(a, b) for a, row in enumerate(successors) for b in row if a != b]
        graph = Graph(
            successors,
            [0],
            [{state for state in range(count) if random.random() < 0.7} for _ in range(ATOMS)],
            [{step for step in steps if random.random() < share} for share in (0.1, 0.3, 0.8)],
        )
        moves = Always(Eventually(Atom(random.randrange(ATOMS), is_action=True)))
        assumption = And((moves, draw_fairness(random), draw_fairness(random)))
        formulas = [draw_formula(random, 2) for _ in range(3)]
        expected = [FormulaSearch(graph, assumption).find_counterexample(f) for f in formulas]
        plain = [graph.search_plainly().is_violated(formula, assumption) for formula in formulas]
        assert [lasso is not None for lasso in expected] == plain, seed
        with monkeypatch.context() as patch:
            patch.setattr(endings, "PIECE_EDGES", random.choice([1, 3, 8]))
            patch.setattr(endings, "SAMPLE_STRIDES", (7, 2, 1))
            patch.setattr(graphs, "DENSE_SHARE", random.choice([0, 0.5, 100]))
            shared = FormulaSearch(graph, assumption)
            assert list(map(shared.find_counterexample, formulas)) == expected, seed
            patch.setattr(sharing, "SHARED_EDGES", 0)
            helped = FormulaSearch(graph, assumption)
            helped.prepare(formulas, threads=random.choice([2, 5]), memory=1 << 30)
            assert list(map(helped.find_counterexample, formulas)) == expected, seed


def make_ring(count):
    """A ring whose atom n is true in state n, and a search that assumes endless steps."""
    ring = [[(state + 1) % count] for state in range(count)]
    steps = {(state, row[0]) for state, row in enumerate(ring)}
    graph = Graph(ring, [0], [{state} for state in range(count)], [steps])
    return graph, FormulaSearch(graph, Always(Eventually(Atom(0, is_action=True))))


@pytest.mark.verdict
@pytest.mark.parametrize(
    ("least_edges", "memory", "helpers"), [(4, 1 << 20, 3), (5, 1 << 20, 0), (4, 10, 0)]
)
def test_helpers_search_at_once_and_only_the_caller_evaluates(
    least_edges, memory, helpers, monkeypatch
):
    monkeypatch.setattr(sharing, "SHARED_EDGES", least_edges)
    graph, search = make_ring(4)
    caller = threading.current_thread()
    searching, evaluating = [], set()
    together = threading.Barrier(3)
    state_truth, product = graph.state_truth, formula_search.Product

    def evaluate(*arguments):
        evaluating.add(threading.current_thread())
        return state_truth(*arguments)

    def explore(*arguments):
        searching.append(threading.current_thread())
        if searching[-1] is not caller:
            together.wait()
        return product(*arguments)

    monkeypatch.setattr(graph, "state_truth", evaluate)
    monkeypatch.setattr(formula_search, "Product", explore)
    holds = And((Always(Eventually(Atom(1))), Always(Eventually(Atom(2)))))
    violated = Eventually(Always(Atom(3)))
    search.prepare([holds, violated], threads=8, memory=memory)
    assert search.find_counterexample(holds) is None
    assert len(search.find_counterexample(violated).cycle) == 4
    assert (len(searching), len(set(searching) - {caller}), evaluating) == (3, helpers, {caller})


@pytest.mark.verdict
@pytest.mark.parametrize("where", ["helper", "caller"])
def test_a_goal_that_a_helper_gives_up_is_searched_again(where, monkeypatch):
    monkeypatch.setattr(sharing, "SHARED_EDGES", 0)
    graph, search = make_ring(4)
    formula = And(tuple(Always(Atom(n)) for n in range(3)))
    before = set(threading.enumerate())

    def fail(*_):
        raise MemoryError if where == "helper" else KeyboardInterrupt

    with monkeypatch.context() as patch:
        patch.setattr(*((endings, "_split") if where == "helper" else (graph, "state_truth")), fail)
        with pytest.raises(KeyboardInterrupt) if where == "caller" else nullcontext():
            search.prepare([formula], threads=2, memory=1 << 20)
    assert set(threading.enumerate()) <= before
    assert search.find_counterexample(formula) == make_ring(4)[1].find_counterexample(formula)
    assert search.find_counterexample(formula) is not None


def test_helpers_give_up_the_items_after_one_that_stops():
    together = threading.Barrier(2)
    threads, finished = {}, []

    def work(item):
        threads[item] = threading.current_thread()
        together.wait()
        if item:
            threads[0].join()
            finished.append(sharing.delegate(int, item))
        return bool(item)

    sharing.work_ahead(work, range(4), threads=2)
    assert (sorted(threads), finished) == ([0, 1], [])
