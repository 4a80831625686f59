"""Every entry of `specs/proofs.toml` is true, and the proofs fail for the variants with bugs."""

from __future__ import annotations

import tomllib
from concurrent.futures import ProcessPoolExecutor
from contextlib import suppress
from multiprocessing import get_context

import pytest
from other_solver import cvc5_confirms
from shipped_proofs import ShippedProof, shipped_proofs

import spectrace
from spectrace.core.base.spec_files import lemma_file, shipped_specs
from spectrace.core.interface.runtime import perf_counter
from spectrace.core.models.loading.api import load_with_lemmas
from spectrace.core.models.loading.given_faults import with_faults
from spectrace.core.spec.instantiate.bind import bind
from spectrace.core.spec.typed.instance import Instance
from spectrace.core.spec.typed.ir import Param
from spectrace.core.spec.typed.types import Int
from spectrace.core.spec.typed.uses import walk_with_definitions
from spectrace.proofs.any_size import prepare
from spectrace.proofs.export_api import export_smt2
from spectrace.proofs.loading import load_for_proof
from spectrace.proofs.proof import Settings, find_switches
from spectrace.proofs.smt.plan import POSSIBLE, PRESERVED, ProofPlan, Query
from spectrace.proofs.smt.timeouts import counting_work
from spectrace.proofs.smt.unbounded.terms.shapes import NotEncodable
from spectrace.proofs.smt.unbounded.theories.defaults import (
    assume_default_thresholds,
    tied_parameters,
)

PROOFS = shipped_proofs()
TIMEOUT = 60  # seconds of CPU for an attempt at one query
LONG_SECONDS = 10  # of a whole proof
SHORT = 0.1  # the same as counted work, for queries of which one must fail


def as_cases(proofs: list[ShippedProof]) -> list[object]:
    return [pytest.param(x, id=f"{x.spec}-{x.instance}", marks=pytest.mark.slow) for x in proofs]


@pytest.mark.slow
def test_the_record_names_what_the_specs_declare():
    for proof in PROOFS:
        model = spectrace.load(proof.spec)
        claims = [p.name for p in model.properties if p.kind in ("invariant", "step")]
        numbers = [name for name, param in model.params.items() if isinstance(param.type, Int)]
        assert proof.instance in model.instances
        assert sorted(proof.properties) == sorted(claims)
        tied = tied_parameters(assume_default_thresholds(bind(model, proof.instance)).model)
        # A lemma file begins each of its assumptions with the parameter that it restricts.
        assumed = load_with_lemmas(proof.spec).assumes[len(model.assumes) :]
        tied |= {assumption.text.split()[0] for assumption in assumed}
        assert sorted(proof.any) == sorted({*model.sorts, *numbers} - tied)


@pytest.mark.slow
def test_the_proofs_have_the_switches_of_the_clusters():
    compared = set()
    for proof in PROOFS:
        path = shipped_specs()[proof.spec].with_suffix(".run.toml")
        if path.exists():
            sizes = tomllib.loads(path.read_text(encoding="utf-8")).get("sizes", {})
            running = find_switches(spectrace.bind(proof.spec))
            running |= {name: value for name, value in sizes.items() if name in running}
            assert (
                find_switches(spectrace.bind(proof.spec, proof.instance)) | proof.switches
                == running
            )
            params = spectrace.load(proof.spec).params
            zero = [x for x in sizes if sizes[x] == "unbounded unless 0"]
            assert all(params[name].default.value == 0 for name in zero)
            assert sizes.keys() <= {*running, *proof.any, *zero}, proof.spec
            compared.add(proof.spec)
    assert {"raft", "multi_paxos", "zab"} <= compared


def test_every_shipped_lemma_file_is_in_the_record():
    with_lemmas = {name for name, path in shipped_specs().items() if lemma_file(path).exists()}
    assert with_lemmas <= {proof.spec for proof in PROOFS}


def prove_shipped(proof):
    result = spectrace.prove(
        proof.spec,
        proof.instance,
        proof.switches,
        unbounded=True,
        faults=proof.faults,
        find_lemmas=proof.find_lemmas,
        jobs=1,
        timeout=TIMEOUT,
        time_limit=540,  # so that an open query shows its report, before pytest ends the process
    )
    return result.verdict if result.verdict == "holds" else str(result)


@pytest.mark.parametrize("proof", as_cases(PROOFS))
def test_the_proof_goes_through(proof):
    if proof.seconds < LONG_SECONDS:
        assert prove_shipped(proof) == "holds"
        return
    # Like a command, a long proof gets a new process, so that earlier tests cannot affect Z3.
    with ProcessPoolExecutor(1, get_context("spawn")) as pool:
        assert pool.submit(prove_shipped, proof).result() == "holds"


@pytest.mark.verdict
@pytest.mark.parametrize("proof", as_cases([x for x in PROOFS if x.cvc5]))
def test_cvc5_confirms_the_proof(proof):
    model = load_with_lemmas(proof.spec)
    if proof.faults:
        model = with_faults(model, proof.instance, proof.faults)
    files = export_smt2(model, proof.instance, proof.switches, unbounded=True, seconds=3600)
    assert [name for name, text in files.items() if not cvc5_confirms(text)] == []


def failing_variants(spec: str) -> list[str]:
    """The instances in which an invariant or step property is violated, or an error occurs."""
    model = spectrace.load(spec)
    claims = {p.name for p in model.properties if p.kind in ("invariant", "lemma", "step")}
    return [
        name
        for name, decl in model.instances.items()
        if decl.expect and (decl.expect.verdict == "fault" or decl.expect.property in claims)
    ]


def is_proved(instance: Instance, correct: Instance) -> bool:
    """Asks first about the steps that may differ from those of the correct instance."""
    _, encoded = prepare(instance, Settings())
    encoded.small = None  # it would refute a false query without asking the encoding
    implied: frozenset[str] = frozenset()
    for target in encoded.plan.maybe_implied:
        if encoded.ask(encoded.plan.implied(target, implied), SHORT).status == "proved":
            implied |= {target}
    params = encoded.theory.params
    switched = {name for name, value in params.items() if value != correct.sizes[name]}

    def is_unchanged(query: Query) -> bool:
        if query.action is None:
            return True
        action = encoded.steps[query.action].action
        if action is None:
            return bool(switched)
        nodes = walk_with_definitions(instance.model, *action.body)
        return not any(isinstance(node, Param) and node.name in switched for node in nodes)

    queries = [query for query in encoded.plan.rest(implied) if query.kind != POSSIBLE]
    queries.sort(key=is_unchanged)
    return all(encoded.ask(query, SHORT).status == "proved" for query in queries)


WITHOUT_VARIANT = {"blocking_queue", "die_hard", "dining_philosophers"}
WITHOUT_VARIANT |= {"paxos_progress", "raft_progress"}
# The same work proves their correct instances, so the failure of a variant is no time-out.
QUICKLY_PROVED = """
    append_register atomic_commit chang_roberts coffee_can consensus counter deletable_register
    element_set ewd840 fifo_queue german lifo_stack lock_queue lock_server mutex mutual_exclusion
    register
"""


@pytest.mark.verdict
@pytest.mark.slow
@pytest.mark.parametrize("spec", [x for x in shipped_specs() if x not in WITHOUT_VARIANT])
def test_no_failing_variant_is_proved(spec):
    assert failing_variants(spec)
    with counting_work(perf_counter() + 3600):
        for name in failing_variants(spec):
            model, _ = load_for_proof(spec, name, None, unbounded=True)
            with suppress(NotEncodable):
                assert not is_proved(bind(model, name), bind(model)), name
        if spec in QUICKLY_PROVED.split():
            assert is_proved(bind(model), bind(model))


def ask_about_one_action(spec, instance, switches, action, claim):
    proof, encoded = prepare(bind(load_with_lemmas(spec), instance, switches), Settings())
    with counting_work(perf_counter() + 3600):
        return encoded.ask_quickly(Query(PRESERVED, claim, proof.actions.index(action))).status


@pytest.mark.verdict
@pytest.mark.slow
@pytest.mark.parametrize(
    ("spec", "bug", "switch", "action", "claim"),
    [
        ("paxos", "free_value", "highest_vote", "Propose", "ProposalsAreSafe"),
        ("multi_paxos", "fills_freely", "highest_vote", "on Promise", "FreeSlotsAreSafe"),
        ("raft", "figure_8", "commit_only_own_term", "on AppendEntriesReply", "CommittedIsChosen"),
        ("zab", "zk4394", "forget_queue", "on COMMIT", "CommitsMatch"),
    ],
    ids=["paxos", "multi_paxos", "raft", "zab"],
)
def test_a_known_bug_breaks_the_proof(spec, bug, switch, action, claim, monkeypatch):
    """The same work proves the step once the bug is repaired, so the failure is no time-out."""
    monkeypatch.setattr(ProofPlan, "rest", lambda *_: [])  # encoding all queries takes long
    assert bug in failing_variants(spec)
    repaired = {switch: spectrace.bind(spec).sizes[switch]}
    assert ask_about_one_action(spec, bug, repaired, action, claim) == "proved"
    assert ask_about_one_action(spec, bug, {}, action, claim) != "proved"
