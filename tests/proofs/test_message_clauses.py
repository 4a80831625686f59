"""Random clauses about messages mean the same to the search, its solver and the interpreter."""

from __future__ import annotations

import re
from collections import Counter
from dataclasses import replace
from itertools import combinations
from pathlib import Path
from random import Random

import pytest
from kind_specs import write_design
from message_specs import write_message_spec
from service_specs import write_service
from tiers import for_seeds

import spectrace
from spectrace.core.base.source import Source
from spectrace.core.base.spec_files import read
from spectrace.core.interface.runtime import perf_counter
from spectrace.core.interface.spec import EvaluationScope, evaluate
from spectrace.core.spec.language.load import load_model
from spectrace.proofs.lemmas import samples
from spectrace.proofs.lemmas.facts import list_facts
from spectrace.proofs.lemmas.instances import Setup, start_search
from spectrace.proofs.lemmas.numbering import list_numberings
from spectrace.proofs.lemmas.patterns import load_with_lemma_lines
from spectrace.proofs.lemmas.result import Statistics
from spectrace.proofs.lemmas.solver import StepSolver
from spectrace.proofs.lemmas.steps import Step
from spectrace.proofs.lemmas.terms import Clause, Evaluator
from spectrace.proofs.lemmas.variables import name_entry
from spectrace.proofs.lemmas.writing import write_lemmas
from spectrace.proofs.smt.bits import any_of, is_true_in, term
from spectrace.proofs.trial_sizes import with_wide_numbers

pytestmark = pytest.mark.slow(drafts=True)


@pytest.fixture(autouse=True)
def few_samples(monkeypatch):
    monkeypatch.setattr(samples, "MAX_STATES", 30)


def draw_model(seed):
    text = (write_service, write_message_spec)[seed % 2](seed // 2)
    text = re.sub(r"^invariant .*\n|, fault (loss|duplication).*", "", text, flags=re.MULTILINE)
    return load_model(Source("a.spec", text))


def draw_clauses(grammar, rng):
    variables = grammar.first + grammar.second
    for size in (0, 1, 1, 1, 2, 2, 2, 2, 2):
        scope = rng.choice(list(combinations(variables, size)) or [()])
        atoms = grammar.list_atoms(scope)
        for length in (1, 1, 2, 3):
            chosen = rng.sample(atoms, min(length, len(atoms)))
            yield Clause(scope, tuple((atom, rng.random() < 0.5) for atom in chosen), 0)


def compare_with_solver(solver, clauses):
    assert solver._check(
        [term(solver.step.moves), term(any_of([*solver.step.list_items()][-3:] or [True]))]
    )
    after = solver.step.after
    state = after.decode(solver._model)
    for clause in clauses:
        assert state.satisfies(clause) == is_true_in(solver._model, after.satisfies(clause))


def compare_with_interpreter(model, clauses):
    lemmas = write_lemmas(model, clauses)
    lines = [f"lemma L{i}: {x.text}" for i, x in enumerate(lemmas)]
    if model.network.kind == "fifo":
        lines.append(f"def logs = {model.name_ghosts(min(model.senders))[0]}")
    instance = with_wide_numbers(spectrace.bind(load_with_lemma_lines(model, lines)))
    for state in samples.Walker(replace(instance, properties=()), 0).sample()[:30]:
        scope, evaluator = EvaluationScope(instance, state), Evaluator(state)
        for lemma, loaded in zip(lemmas, instance.properties[-len(lemmas) :], strict=True):
            truth = evaluator.satisfies(lemma.clause)
            assert evaluate(loaded.expr, {}, scope) == truth, (lemma.text, state)


def compare_meanings(model, seed):
    setup = Setup(spectrace.bind(model), is_ordered=model.network.kind == "fifo")
    search = start_search(setup, Statistics(), perf_counter() + 600)
    grammar = search.pool.grammar
    if seed // 2 % 2:
        grammar.extend()
    clauses = [*draw_clauses(grammar, Random(seed)), *list_facts(grammar)[seed % 3 :: 3]]
    clauses += list_numberings(grammar)
    states = list(map(Evaluator, grammar.samples.snapshots))
    for clause in clauses:
        assert all(x.satisfies(clause) for x in states) != bool(grammar.samples.refute(clause))
    compare_with_solver(search.solvers[0], clauses)
    compare_with_interpreter(model, clauses)


@pytest.mark.verdict
@for_seeds(range(8), 80)
def test_a_clause_means_the_same_everywhere(seed, _folder):
    compare_meanings(draw_model(seed), seed)


@pytest.mark.verdict
@for_seeds(range(6), 60)
def test_the_solver_of_one_instance_sees_every_message(seed, _folder):
    instance = spectrace.bind(draw_model(seed))
    step = Step(instance, 0, is_single=True)
    solver = StepSolver(step, 10_000, perf_counter() + 600)
    walker = samples.Walker(instance, 0, repeats_faults=False)
    for _ in range(3):
        assert solver._check([term(step.moves)])
        decoded = step.after.decode(solver._model).snapshot
        expected = walker.make_snapshot({name: decoded[name] for name in instance.vars})
        for entry in map(name_entry, instance.messages):
            assert Counter(decoded[entry]) == Counter(expected[entry])
        absent = [x for x in step.list_items() if not is_true_in(solver._model, x)]
        solver._solver.add(term(any_of(absent or [True])))


MIXED = """protocol mixed
sort Client
enum Low = a, b
enum High = c, d, e
record Small(low: Low)
record Large(high: High)
type Either = Small or Large
network bag
message Put(item: Either, tag: (Client, bool)?)
def is_even(n: int) = n % 2 == 0
process Client
    var low: Low = a
    var count: int = 1
    action Raise(x: Low, y: High)
        require x >= low and (count * 2 > 3 or not is_even(count))
        low := x
        count := count * 2
        send Put(Small(x), none)
        send Put(Large(y), (self, true))
single process Store
    var log: seq[Either] = []
    var tags: set[(Client, bool)] = {}
    var lows: bag[Low] = {}
    on Put(x, t)
        log += [x]
        lows := add(lows, a)
        if t != none
            tags += {t}
instance small: Client = 2
"""


@pytest.mark.verdict
@for_seeds(range(2), 20)
def test_so_does_one_about_unions_options_and_definitions(seed, _folder):
    compare_meanings(load_model(Source("a.spec", MIXED)), seed)


@pytest.mark.verdict
@for_seeds(range(7), 56)
def test_so_does_one_about_tables_queues_and_clocks(seed, _folder):
    compare_meanings(load_model(Source("a.spec", write_design(seed))), seed)


ROOT = Path(__file__).parents[2]
SPECS = {
    x.stem: x
    for folder in ("benchmarks/lemmas", "tests/proofs/counting")
    for x in sorted((ROOT / folder).glob("*.spec"))
}


@pytest.mark.verdict
@pytest.mark.parametrize("name", SPECS)
def test_so_does_one_about_quorums_remainders_and_logs(name):
    compare_meanings(load_model(read(str(SPECS[name]))), 0)
