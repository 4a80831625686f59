"""The parts of the lemma search against the reference interpreter and against brute force."""

from __future__ import annotations

import random
import time
from dataclasses import replace
from functools import cache
from itertools import combinations, combinations_with_replacement, product
from math import inf
from pathlib import Path
from textwrap import dedent

import numpy as np
import pytest

from spectrace.core.base.source import Source
from spectrace.core.base.spec_files import read
from spectrace.core.engines.replay import evaluate_property
from spectrace.core.spec.instantiate.bind import bind
from spectrace.core.spec.language.load import load_model
from spectrace.core.spec.semantics.initial import initial_states
from spectrace.core.spec.semantics.interpreter import successors
from spectrace.proofs.lemmas import derived
from spectrace.proofs.lemmas.atoms import load_with_lines
from spectrace.proofs.lemmas.backward import Backward, Statistics
from spectrace.proofs.lemmas.clauses import Clause
from spectrace.proofs.lemmas.focus import Focus
from spectrace.proofs.lemmas.instances import SmallInstance
from spectrace.proofs.lemmas.integers import can_be_written
from spectrace.proofs.lemmas.pool import ClausePool, Language, StateSets
from spectrace.proofs.lemmas.search import ClauseSearch
from spectrace.proofs.lemmas.sizes import SizeChooser
from spectrace.proofs.lemmas.vocabulary import Vocabulary
from spectrace.proofs.lemmas.writing import write_clause
from spectrace.proofs.smt.induction import Induction

VOTING = """
protocol voting
sort Node
type Round = 0..1
quorum Majority of Node
network set
message Vote(voter: Node, round: Round)
var left: set[(Node, Round)] = {}
var chief: Node? = none
action Leave(n: Node, r: Round)
    require forall s: Round. s < r implies (n, s) in left
    left += {(n, r)}
action Cast(n: Node, r: Round)
    require (n, r) not in left
    send Vote(n, r)
action Win(n: Node, r: Round)
    require chief == none and exists q: Majority. forall m in q. sent Vote(m, r)
    chief := n
terminal: true
instance two: Node = 2
"""
MODEL = load_model(Source("voting.spec", VOTING))


@cache
def prepare():
    """The search, its only instance, and the sampled states."""
    search = ClauseSearch(
        Vocabulary(MODEL), list, Induction, Statistics(), time.perf_counter() + 1e6
    )
    search.add_instances([bind(MODEL)])
    small = search.instances[0].small
    search.atoms += derived.join(search.atoms)[::10]
    small.encode_atoms(search.atoms)
    initial = search.instances[0].sample_initial_states()
    return search, small, small.walker.sample(initial, 10_000).states


def decode(small, row):
    names = [bit.decl().name() for bit in small.template.pre.bits]
    return small.template.decode(dict(zip(names, map(bool, row), strict=True)))


def mix(small, states, rng):
    """A state, probably unreachable, whose variables come from different states."""
    spans = small.template.pre.spans.values()
    return np.concatenate([rng.choice(states)[span.start : span.stop] for span in spans])[None]


def literals_over(atoms, types):
    for index, atom in enumerate(atoms):
        choices = [[v for v, kind in enumerate(types) if kind == slot] for slot in atom.types]
        yield from product([index], product(*choices), (False, True))


@pytest.mark.slow
def test_walks_reach_nearly_all_reachable_states_and_no_others():
    _, small, states = prepare()
    instance = small.instance
    todo = list(initial_states(instance))
    reachable = {frozenset(state.items()) for state in todo}
    for state, action in ((state, action) for state in todo for action in instance.actions):
        for outcome in successors(instance, action, state):
            if frozenset(outcome.state.items()) not in reachable:
                reachable.add(frozenset(outcome.state.items()))
                todo.append(outcome.state)
    sampled = {frozenset(decode(small, row).items()) for row in states}
    assert sampled <= reachable and len(sampled) == len(states) > 0.95 * len(reachable)


@pytest.mark.slow
def test_an_exploration_stays_in_the_reachable_states_and_finds_rare_ones():
    text = """
        protocol ladder
        var rung: 0..30 = 0
        action Climb
            require rung < 30
            rung := rung + 1
        action Fall
            rung := 0
        instance one:
        """
    instance = bind(load_model(Source("ladder.spec", dedent(text))))
    small = SmallInstance(Induction(instance), {}, inf)
    states = small.walker.explore(small.to_bits({"rung": 0}))
    assert {decode(small, row)["rung"] for row in states} == set(range(31))


def test_a_focus_has_the_atoms_that_the_step_reads():
    search, _, _ = prepare()
    atoms = search.atoms
    texts = {i: x.meaning.pattern.text for i, x in enumerate(atoms) if hasattr(x.meaning, "expr")}
    (chief,) = (i for i, text in texts.items() if text == "chief == none")
    focus = Focus(MODEL, atoms)

    def list_names(action):
        selected = focus.select(Clause((), ((chief, (), True),)), action)
        words = ("chief", "left", "Vote")
        return {word for word in words for i in selected if word in texts.get(i, "")}

    assert list_names("Win") == {"chief", "Vote"} and list_names("Leave") == {"chief", "left"}
    assert list_names(None) == {"chief", "left", "Vote"}


RELAY = """
protocol relay
var first: bool = false
var second: bool = false
var third: bool = false
var idle: bool = false
action Pass
    third := second
    second := first
    idle := not idle
invariant Silent: not third
"""


def start_relay():
    """A search that has succeeded, and its clauses."""
    model = load_model(Source("relay.spec", RELAY))
    search = ClauseSearch(
        Vocabulary(model), list, Induction, Statistics(), time.perf_counter() + 1e6
    )
    search.add_instances([bind(model)])
    return search, search.find()


def test_a_search_on_the_side_leaves_the_effort_of_the_main_one(monkeypatch):
    monkeypatch.setattr("spectrace.proofs.lemmas.search.EFFORT", 10)
    search, clauses = start_relay()
    while search.statistics.counterexamples < 10:
        search.find_without(clauses[-1])
    search._backward.give_up(clauses)
    assert search.find() and not search.has_focus


def test_a_search_that_begins_again_keeps_the_wanted_clauses():
    search, clauses = start_relay()
    search._backward.want(clauses)
    search._start_again()
    assert search._backward.wanted == clauses


def test_a_false_clause_is_given_up_even_if_only_a_proof_has_it():
    search, clauses = start_relay()
    ((atom, variables, sign),) = clauses[0].literals
    false = Clause((), ((atom, variables, not sign),))
    backward = Backward(search._backward.pool, Statistics(), 0)
    backward.proofs[clauses[0], search.instances[0]] = frozenset([false])
    backward.keep_true(backward.pool.samples)
    assert not backward.proofs


def test_a_constant_sum_in_a_wide_record_is_a_term():
    text = """
        protocol sums
        record Item(n: int, body: seq[int])
        var wire: set[Item] = {}
        var top: int = 0
        action Post
            wire += {Item(1 + 2, [top])}
        """
    atoms = Vocabulary(load_model(Source("sums.spec", dedent(text)))).atoms()
    assert any("1 + 2" in atom.text for atom in atoms)


def test_a_stable_condition_with_two_literals_is_an_atom():
    search, _, _ = prepare()
    texts = [
        write_clause(Clause(atom.types, ((i, (0,), True),)), search.atoms, MODEL)
        for i, atom in enumerate(search.atoms)
        if atom.types == ("Round",)
    ]
    assert any("forall n in q. (n, r) in left implies sent Vote(n, r)" in text for text in texts)


@pytest.mark.mostly_slow(every=4)
@pytest.mark.parametrize("seed", range(4))
def test_the_text_of_a_clause_means_what_the_kernel_computes(seed):
    search, small, states = prepare()
    rng = random.Random(seed)
    types = ("Node", "Node", "Round", "Round")
    literals = list(literals_over(search.atoms, types))
    clauses = [
        Clause(types, tuple(rng.sample(literals, rng.randint(1, 3)))).normalise() for _ in range(40)
    ]
    lines = [f"lemma L{i}: {write_clause(c, search.atoms, MODEL)}" for i, c in enumerate(clauses)]
    instance = bind(load_with_lines(MODEL, lines))
    pool = ClausePool(search.atoms, [small], Language(1, 0, 1), bool)
    for _ in range(8):
        row = mix(small, states, rng)
        tables = StateSets([small.tabulate(row)])
        state = decode(small, row[0])
        for clause, lemma, line in zip(clauses, instance.properties, lines, strict=True):
            assert pool.holds(clause, tables) is evaluate_property(instance, lemma, state), line


@pytest.mark.slow(drafts=True)
@pytest.mark.parametrize(
    "name",
    [
        "log_consumer_group",
        "outbox_counters",
        "outbox_ids",
        "semaphore",
        "log_with_deletes",
        "gossip_barrier",
    ],
)
def test_the_text_of_a_clause_about_numbers_means_what_the_kernel_computes(name):
    model = load_model(read(str(Path(__file__).parent / "counting" / f"{name}.spec")))
    search = ClauseSearch(
        Vocabulary(model), list, Induction, Statistics(), time.perf_counter() + 1e6
    )
    search.add_instances(SizeChooser(bind(model), True).main_instances(), 1)
    search._add_relations(with_aggregates=True)
    atoms = search.atoms
    small = search.instances[0].small
    small.encode_atoms(atoms)
    states = search._samples[0].states

    rng = random.Random(0)
    types = tuple(sorted(small.domains))
    literals = list(literals_over(atoms, types))
    drawn = (Clause(types, tuple(rng.sample(literals, rng.randint(1, 3)))) for _ in range(150))
    clauses = [c for c in map(Clause.normalise, drawn) if can_be_written(c, atoms)]
    lines = [f"lemma L{i}: {write_clause(c, atoms, model)}" for i, c in enumerate(clauses)]
    loaded = replace(load_with_lines(model, lines), capacities=small.instance.model.capacities)
    instance = bind(loaded, None, small.instance.sizes)
    lemmas = [prop for prop in instance.properties if prop.kind == "lemma"]
    pool = ClausePool(atoms, [small], Language(1, 0, 1), bool)
    for _ in range(8):
        row = mix(small, states, rng)
        tables = StateSets([small.tabulate(row)])
        state = decode(small, row[0])
        for clause, lemma, line in zip(clauses, lemmas, lines, strict=True):
            value = evaluate_property(instance, lemma, state)
            # A range that begins at 0 leaves out negative numbers, and may exceed the sampled ones.
            is_exact = " in range(" not in line and " in 0.." not in line
            assert value is pool.holds(clause, tables) if is_exact else isinstance(value, bool), (
                line
            )


@pytest.mark.slow
def test_the_search_finds_a_clause_exactly_if_there_is_one():
    search, small, states = prepare()
    atoms = [atom for atom in search.atoms if not any(atom.cyclic)]
    allowed = {i for i, atom in enumerate(search.atoms) if atom in atoms}
    language = Language(cost=7, variables=2, literals=2)
    pool = ClausePool(search.atoms, [small], language, bool)
    pool.samples.add(small.tabulate(states))

    valid = []
    for types in (t for n in range(3) for t in combinations_with_replacement(("Node", "Round"), n)):
        literals = [x for x in literals_over(search.atoms, types) if x[0] in allowed]
        for chosen in (c for n in (1, 2) for c in combinations(literals, n)):
            clause = Clause(types, chosen)
            if clause.cost(search.atoms) <= language.cost and pool.holds(clause, pool.samples):
                valid.append(clause)

    rng = random.Random(0)
    outcomes = set()
    for _ in range(30):
        table = small.tabulate(mix(small, states, rng))
        bad = StateSets([table])
        costs = (c.cost(search.atoms) for c in valid if not pool.holds(c, bad))
        least = min(costs, default=inf)
        found = pool._find_cheapest(small, table)
        assert all(pool.holds(c, pool.samples) and not pool.holds(c, bad) for c in found)
        assert min((c.cost(search.atoms) for c in found), default=inf) <= least
        outcomes.add(bool(found))
    assert outcomes == {False, True}
