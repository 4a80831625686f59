"""Instances that are too large for the Boolean encoding: bounded checks and induction."""

from __future__ import annotations

from contextlib import suppress

import pytest
from message_specs import write_message_spec
from open_specs import write
from sized_specs import write_sized
from tiers import chunks

import spectrace
from spectrace.core.base.source import Source
from spectrace.core.interface.runtime import perf_counter
from spectrace.core.interface.search import with_unlimited_capacities
from spectrace.core.spec.language.load import load_model
from spectrace.core.spec.typed.ir import ErrorKind
from spectrace.proofs import api, large_instance
from spectrace.proofs.smt.induction import Induction
from spectrace.proofs.smt.terms import TooLarge
from spectrace.proofs.smt.unbounded.fixed.cti import find_large_cti
from spectrace.proofs.smt.unbounded.fixed.unrolling import Unrolling, check_fixed
from spectrace.proofs.smt.unbounded.small import translate_query
from spectrace.proofs.smt.unbounded.terms.shapes import NotEncodable

DEPOT = """protocol depot
sort Truck
param room: int
type Weight = 0..room
var load: map Truck -> Weight = {t: 0 for t in Truck}
action Load(t: Truck, weight: Weight)
    require load[t] + weight <= room
    load[t] += weight
instance large: Truck = 2, room = 4000000
"""
METER = r"""---- MODULE Meter ----
EXTENDS Integers
VARIABLES used, bills
Init == used = 0 /\ bills = {}
Use == \E n \in AMOUNTS : n <= 600000 /\ used' = used + n /\ UNCHANGED bills
Bill == \E day \in 1..9000 : bills' = bills \cup {<<day, used>>} /\ UNCHANGED used
Next == Use \/ Bill
Cheap == \A b \in bills : b[2] # 1000001
====
"""
DEPTH = 3


def load(text):
    return load_model(Source("large.spec", text))


@pytest.mark.slow
def test_a_bounded_check_finds_large_numbers():
    model = load(DEPOT + "invariant Light: sum(load[t] for t in Truck) != 7654321\n")
    result = spectrace.prove(model, method="bmc")
    assert (result.verdict, len(result.trace.steps)) == ("violated", 2)
    short = spectrace.prove(model, method="bmc", depth=1)
    assert "no counterexample of up to 1 step" in str(short)
    assert [entry.subject for entry in short.not_checked if entry.kind != "audit"] == ["deadlock"]


@pytest.mark.parametrize(
    ("bound", "extra", "expected"),
    [
        (", bound forall t: Truck. [true][load[t]] and load[t] == 0", "", "evaluation error"),
        (", bound forall t: Truck. load[t] > 0", "", "no initial state is within the bound"),
        ("", "var x: bool in {false} where x", "there is no initial state"),
        ("", "reachable Used: exists t: Truck. load[t] > 0", "not checked: property Used"),
    ],
)
def test_a_bounded_check_claims_only_what_it_has_searched(bound, extra, expected):
    model = load(f"{DEPOT.rstrip()}{bound}\n{extra}\n")
    report = str(spectrace.prove(model, method="bmc", depth=1, audit=False))
    assert expected in report
    assert "not reached" not in report


@pytest.mark.slow
def test_induction_uses_the_sizes_and_lists_deadlocks():
    claim = "invariant Few: forall a, b, c: Truck. load[a] <= 4000000 and (a == b or b == c or a == c)\n"
    result = spectrace.prove(load(DEPOT + claim), jobs=1, unbounded=False)
    assert result.verdict == "holds" and not result.data()["unbounded"]
    assert "deadlock" in [entry.subject for entry in result.not_checked]
    for sizes in ({"room": 4000001}, {"Truck": 3}):
        assert (
            spectrace.prove(load(DEPOT + claim), sizes=sizes, jobs=1, unbounded=False).verdict
            == "violated"
        )


@pytest.mark.slow
@pytest.mark.parametrize("amounts", ["1..900000", "Nat"])
def test_a_counterexample_with_large_numbers_is_replayed_in_tla(tmp_path, amounts):
    write_module(tmp_path, METER.replace("AMOUNTS", amounts), "Cheap")
    result = spectrace.prove(tmp_path / "Meter.tla", method="bmc")
    assert (result.verdict, len(result.trace)) == ("violated", 3)
    short = spectrace.prove(tmp_path / "Meter.tla", method="bmc", depth=2)
    assert "no counterexample of up to 2 steps" in str(short)
    assert not short.data()["deadlock_checked"]


def test_a_replay_gives_up_on_a_quantifier_over_billions():
    model = load(DEPOT + "invariant Even: forall t: Truck, k: Weight. load[t] != 2 * k + 1\n")
    result = spectrace.prove(model, sizes={"room": 2_000_000_000}, method="bmc", audit=False)
    assert "up to 0 steps; the solver's longer one is too large to replay" in str(result)


WALLET = r"""---- MODULE Wallet ----
EXTENDS Integers
VARIABLES held, paid
Init == held = 0 /\ paid = 0
Next == \E n \in Nat : n < 2^128 /\ held' = (held + n) % 2^128 /\ paid' = paid + n
Exact == paid > 18446744073709551616 => held + 1 = paid + 1
====
"""


def write_module(folder, text, invariant):
    path = folder / f"{text.split()[2]}.tla"
    path.write_text(text)
    path.with_suffix(".cfg").write_text(f"INIT Init NEXT Next INVARIANT {invariant}")
    return path


@pytest.mark.slow
def test_only_proofs_take_numbers_beyond_those_of_tlc(tmp_path):
    path = write_module(tmp_path, WALLET, "Exact")
    result = spectrace.prove(path, method="bmc")
    assert (result.verdict, len(result.trace)) == ("violated", 2)
    assert "held + 1 = paid + 1 is false" in str(result)
    assert "up to 1 step" in str(spectrace.prove(path, method="bmc", depth=1))
    with pytest.raises(spectrace.SpecErrors, match="too large"):
        spectrace.check(path)


POST = r"""---- MODULE Post ----
EXTENDS Integers, Variants
VARIABLE box
Init == box = {}
Order == \E n \in 1..3 : box' = box \cup {Variant("Order", [count |-> n])}
Bill == \E m \in VariantFilter("Order", box) : box' = box \cup {Variant("Bill", m.count)}
Next == Order \/ Bill
Ordered == \A n \in VariantFilter("Bill", box) : Variant("Order", [count |-> n]) \in box
Tagged == \A m \in box : VariantTag(m) = "Order" \/ VariantGetOrElse("Bill", m, 0) < 3
====
"""


@pytest.mark.slow
def test_each_variant_has_its_own_content(tmp_path):
    assert (
        spectrace.prove(write_module(tmp_path, POST, "Ordered"), jobs=1, unbounded=False).verdict
        == "holds"
    )
    result = spectrace.prove(write_module(tmp_path, POST, "Tagged"), method="bmc")
    assert (result.verdict, len(result.trace)) == ("violated", 2)


QUOTES = """protocol quotes
param most: int
param cap: int
type Price = 0..most
var offers: set[Price] = {}
var paid: Price = 0
action Offer(price: Price)
    require price <= cap
    offers += {price}
action Accept
    choose price in offers
    paid := price
invariant Capped: paid == 0 or paid <= cap
instance large: most = 900000, cap = 700000
"""


@pytest.fixture
def short_search(monkeypatch):
    monkeypatch.setattr(large_instance, "DEFAULT_DEPTH", 2)


@pytest.mark.slow
def test_a_missing_lemma_is_shown_and_found(short_search):
    result = spectrace.prove(load(QUOTES), jobs=1, unbounded=False)
    assert result.verdict == "not_inductive" and not result.internal_errors
    (price,) = result.proof.cti.trace.initial["offers"]
    assert 700000 < price <= 900000
    assert "--find-lemmas" in str(result)
    result = spectrace.prove(load(QUOTES), jobs=1, find_lemmas=True, unbounded=False)
    assert result.verdict == "holds" and result.lemma_search.lemmas
    assert not result.data()["unbounded"]


@pytest.mark.slow
def test_a_violation_at_the_sizes_of_the_lemma_search_is_no_counterexample(short_search):
    result = spectrace.prove(
        load(QUOTES + "invariant Large: most > 9\n"), jobs=1, find_lemmas=True, unbounded=False
    )
    assert result.verdict == "not_inductive"
    assert "a property is violated at" in str(result)


@pytest.mark.slow
def test_a_counterexample_to_induction_is_replayed_in_tla(tmp_path, short_search):
    text = METER.replace("AMOUNTS", "1..900000").replace("# 1000001", ">= 0")
    result = spectrace.prove(write_module(tmp_path, text, "Cheap"), jobs=1, unbounded=False)
    assert result.verdict == "not_inductive" and "Bill" in str(result)


@pytest.mark.slow
@pytest.mark.parametrize(("terms", "is_checked"), [(10, False), (10_000, True)])
def test_the_number_of_terms_decides_whether_deadlock_is_checked(monkeypatch, terms, is_checked):
    monkeypatch.setattr(api, "MAX_TERMS", terms)
    monkeypatch.setattr(api, "count_terms", lambda _: terms + 1)
    model = load(DEPOT + "invariant Fits: forall t: Truck. load[t] <= room\n")
    result = spectrace.prove(model, sizes={"room": 3}, jobs=1, audit=False, unbounded=False)
    assert (result.verdict, result.data()["deadlock_checked"]) == ("holds", is_checked)


ALARM = """protocol alarm
param guards: int
var is_open: bool = false
var rings: bool = false
var seen: set[1..3] = {}
action Open
    is_open := guards < 4
action Sense
    rings := is_open
action See(door: 1..3)
    seen += {door}
invariant Quiet: not rings or len(seen) == 2
instance five: guards = 5
"""


@pytest.mark.long(reason="the search for any size has to fail first")
def test_lemmas_that_hold_only_at_the_given_sizes_are_found(monkeypatch, short_search):
    monkeypatch.setattr(api, "MAX_TERMS", 1)
    result = spectrace.prove(load(ALARM), jobs=1, find_lemmas=True, audit=False, unbounded=False)
    assert result.verdict == "holds"


def compare_with_induction(text, size):
    """Returns whether a counterexample to induction is found, which must be one for Booleans."""
    model = load(text)
    instance = spectrace.bind(model, sizes=dict.fromkeys(model.sorts, size))
    unrolling = Unrolling(with_unlimited_capacities(instance), perf_counter() + 10)
    found = find_large_cti(unrolling, unrolling.encoding.plan.rest(frozenset()))
    if found:
        query = translate_query(found[0], unrolling.encoding.steps, instance)
        assert Induction(instance, deadlock=False).ask(query).status == "refuted", text
    return bool(found)


@pytest.mark.verdict
@pytest.mark.slow
@pytest.mark.parametrize("chunk", chunks(12))
def test_random_counterexamples_agree_with_the_boolean_encoding(chunk):
    found = 0
    for text in (write_message_spec(chunk), write(chunk).text, write_sized(chunk).text):
        with suppress(spectrace.SpecErrors, spectrace.BindError, NotEncodable, TooLarge):
            found += compare_with_induction(text, 1 + chunk % 2)
    assert found or chunk


def compare_with_search(text, size):
    """Returns whether the bounded check has decided the instance."""
    model = load(text)
    sizes = dict.fromkeys(model.sorts, size)
    searched = spectrace.check(
        model, sizes=sizes, engine="python", deadlock=False, audit=False, max_states=150
    )
    instance = with_unlimited_capacities(spectrace.bind(model, sizes=sizes))
    result = check_fixed(instance, DEPTH, perf_counter() + 10)
    claims = {None, *(prop.name for prop in model.properties)}
    if searched.trace is not None and searched.property in claims:
        if searched.error_kind is not ErrorKind.NETWORK_FULL:
            # An error in a step property counts for the state before that step.
            assert result.depth < len(searched.trace.steps) + (searched.verdict == "spec_fault"), (
                text
            )
            assert result.trace is None or len(result.trace.steps) >= len(searched.trace.steps), (
                text
            )
    elif searched.verdict == "holds":
        assert result.trace is None, text
    return result.trace is not None or result.depth == DEPTH


@pytest.mark.verdict
@pytest.mark.slow
@pytest.mark.parametrize("chunk", chunks(12))
def test_random_specs_agree_with_the_search(chunk):
    decided = 0
    for seed in range(3 * chunk, 3 * chunk + 3):
        for text in (write_message_spec(seed), write(seed).text, write_sized(seed).text):
            with suppress(spectrace.SpecErrors, spectrace.BindError, NotEncodable, TooLarge):
                decided += compare_with_search(text, 1 + seed % 3)
    assert decided >= 3


@pytest.mark.slow
@pytest.mark.long(reason="it repeats two proofs of test_proved_specs.py, at fixed sizes")
@pytest.mark.parametrize("jobs", [1, 2])
@pytest.mark.parametrize("name", ["raft", "multi_paxos"])
def test_fixed_sizes_do_not_spoil_a_proof_for_any_size(name, jobs):
    assert spectrace.prove(name, jobs=jobs, unbounded=False).verdict == "holds"
