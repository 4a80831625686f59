"""Bounded checks of TLA+ with folds, and with choices and keys that are too many to list."""

from pathlib import Path
from random import Random

import pytest
from tiers import split_seeds

import spectrace
from spectrace.proofs import api
from spectrace.proofs.smt.terms import TooLarge

pytestmark = pytest.mark.slow
DEPTH = 3
STARTS = [
    r"s = {} /\ n = 0",
    r"s \in SUBSET {1, 3} /\ n \in 0..1",
    r"\E u \in SUBSET (1..2) : s = {x + 1 : x \in u} /\ n = Cardinality(u)",
    r"\E g \in [1..2 -> 1..2] : s = {g[1]} /\ \E k \in 1..g[2] : n = k",
    r"n = 0 /\ (s = {3} \/ \E u \in SUBSET {1, 2} : s = u)",
]
STEPS = [
    r"n < 2 /\ n' = n + 1 /\ UNCHANGED <<s, q, f>>",
    r"n - 1 \in -1..1 /\ n' = n - 1 /\ s' = s \cup {n} /\ UNCHANGED <<q, f>>",
    r"\E u \in SUBSET s : Cardinality(u) = 1 /\ s' = s \ u /\ UNCHANGED <<n, q, f>>",
    r"\E x \in 1..2 : q' = Append(q, x) /\ s' = s \cup {x} /\ UNCHANGED <<n, f>>",
    r"\E x \in s : f' = [k \in DOMAIN f \cup {x} |-> n] /\ q' = <<x>> \o q /\ UNCHANGED <<n, s>>",
    r"n' = ApaFoldSet(LAMBDA t, x : x - t, 0, s) % 3 /\ UNCHANGED <<s, q, f>>",
]
NUMBERS = [
    "n",
    "Cardinality(DOMAIN f)",
    "ApaFoldSet(LAMBDA t, x : t + x, 0, s)",
    "ApaFoldSet(LAMBDA t, x : 2 * t - x, n, s)",
    "ApaFoldSet(LAMBDA t, x : IF x > n THEN t ELSE t + 1, 0, s)",
    "ApaFoldSet(LAMBDA t, x : IF f[x] > t THEN f[x] ELSE t, 0, DOMAIN f)",
    "ApaFoldSeqLeft(LAMBDA t, x : x - t, 0, q)",
    "ApaFoldSeqLeft(LAMBDA t, x : x + t, 0, q)",
    "ApaFoldSeqLeft(LAMBDA t, x : [a |-> t.b, b |-> x], [a |-> 0, b |-> 0], q).a",
    r"Cardinality(ApaFoldSeqLeft(LAMBDA t, x : t \ {x}, 1..3, q))",
    "Len(ApaFoldSet(LAMBDA t, x : Append(t, x), <<>>, s))",
    r"ApaFoldSet(LAMBDA t, x : [t EXCEPT ![x % 2] = @ + x], [k \in 0..1 |-> 0], s)[1]",
    r"(IF ApaFoldSet(LAMBDA t, x : t /\ x > n, TRUE, s) THEN 0 ELSE 2)",
    r"(IF ApaFoldSet(LAMBDA t, x : x = 2 \/ t, n = 1, s) THEN 2 ELSE 0)",
    "FoldRight(LAMBDA x, t : x - t, q, 0)",
    "FoldSeq(LAMBDA x, t : x - t, 0, q)",
    "ApaFoldSet(LAMBDA t, x : ApaFoldSet(LAMBDA u, y : IF y < x THEN u + 1 ELSE u, t, s), 0, s)",
    "Repeat(LAMBDA t, i : i - t, n, 1)",
    'ApaFoldSet(LAMBDA t, x : IF x = "b" THEN n ELSE t + 1, 0, {"c", "b", "a"})',
]


@pytest.fixture(autouse=True)
def folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)


def write(variables, init, step, claim):
    """Writes a module whose invariant is in line 6."""
    Path("M.cfg").write_text("INIT Init NEXT Next INVARIANT Safe CHECK_DEADLOCK FALSE")
    Path("M.tla").write_text(
        "---- MODULE M ----\nEXTENDS Integers, Sequences, SequencesExt, FiniteSets, Apalache, Variants\n"
        f"VARIABLES {variables}\nInit == {init}\nNext == {step}\nSafe == {claim}\n===="
    )
    return "M.tla"


def refuse(_):
    raise TooLarge("as the test says")


@pytest.mark.verdict
@pytest.mark.parametrize("seeds", split_seeds(8, 7, in_ci=3), ids=str)
def test_both_encodings_agree_with_the_search(seeds, monkeypatch):
    for seed in seeds:
        random = Random(seed)
        module = write(
            "s, n, q, f",
            rf"q = <<>> /\ f = [k \in {{}} |-> 0] /\ {random.choice(STARTS)}",
            r" \/ ".join(f"(Len(q) < 3 /\\ {x})" for x in random.sample(STEPS, 3)),
            f"{NUMBERS[seed % len(NUMBERS)]} + {random.choice(NUMBERS)} # {random.randint(2, 6)}",
        )
        trace = spectrace.check(module, audit=False, threads=1).trace
        for estimate in (api.check_estimate, refuse):
            with monkeypatch.context() as patch:
                patch.setattr(api, "check_estimate", estimate)
                result = spectrace.prove(module, method="bmc", depth=DEPTH, audit=0.005)
            text = f"{Path(module).read_text()}\n{result}"
            if trace is not None and len(trace) <= DEPTH:
                assert result.verdict == "violated" and len(result.trace) == len(trace), text
            else:
                assert result.verdict == "holds" or f"up to {DEPTH} steps" in str(result), text


def test_the_encoding_for_large_instances_folds_a_set_of_computed_numbers(monkeypatch):
    monkeypatch.setattr(api, "check_estimate", refuse)
    step = r" \/ ".join(f"({STEPS[i]})" for i in (1, 3, 5))
    module = write("s, n, q, f", rf"q = <<>> /\ f = <<>> /\ {STARTS[2]}", step, "n # 6")
    assert spectrace.prove(module, method="bmc", depth=DEPTH, audit=False).verdict != "violated"


VOTES = "[by : 1..9, term : 1..4, for : 1..4]"
NO_KEYS = r"x = [k \in {} |-> 0]"
LARGE = {
    "initial subset": (
        rf"\E u \in SUBSET {VOTES} : x = {{m \in u : m.by > 2}}",
        "UNCHANGED x",
        "Cardinality(x) < 40",
    ),
    "initial function": (
        r"x \in [1..30 -> Nat]",
        "x' = [x EXCEPT ![1] = @ + 1]",
        "x[1] # x[30] + 77",
    ),
    "initial alternative": (
        rf"(x = {{}} \/ x \in SUBSET {VOTES})",
        "UNCHANGED x",
        "Cardinality(x) < 9",
    ),
    "subset": (
        "x = {}",
        rf"""\E u \in SUBSET {VOTES} : x' = {{Variant("Vote", m) : m \in u}} \cup {{Variant("No", 0)}}""",
        r'Cardinality({m \in x : VariantTag(m) = "Vote"}) < 30',
    ),
    "set in a record": (
        "x = {}",
        r"\E m \in [to : SUBSET (1..30)] : x' = x \cup {m}",
        r"\A a, b \in x : a = b",
    ),
    "wide keys": (
        NO_KEYS,
        r"""\E a \in 0..2^64 : x' = [k \in DOMAIN x \cup {a} |-> IF k = a THEN "new" ELSE "old"]""",
        r'\A k \in DOMAIN x : x[k] = "new"',
    ),
    "records as keys": (
        NO_KEYS,
        r"\E a \in 0..2^32 : x' = [k \in DOMAIN x \cup {[id |-> a]} |-> n]",
        r"\A j, k \in DOMAIN x : j = k",
    ),
    "computed keys": (
        NO_KEYS,
        r"\E a \in Nat : x' = [k \in DOMAIN x \cup {a + n} |-> IF k = a + n THEN [at |-> n] ELSE x[k]]",
        r"\A j, k \in DOMAIN x : x[j] = x[k]",
    ),
    "sum of a sequence": (
        "x = <<>>",
        r"\E a \in 0..10^6 : x' = Append(x, a)",
        "ApaFoldSeqLeft(LAMBDA t, a : t + a, 0, x) # 1500000",
    ),
    "sum of a set": (
        "x = {}",
        r"\E a \in 0..10^6 : x' = x \cup {[id |-> n, amount |-> a]}",
        "ApaFoldSet(LAMBDA t, m : t + m.amount, 0, x) # 1500000",
    ),
    "size of a set": ("x = {}", r"\E a \in Nat : x' = x \cup {<<a, n>>}", "Cardinality(x) < 2"),
}


@pytest.mark.verdict
@pytest.mark.parametrize("name", LARGE)
def test_nothing_large_is_listed(name):
    init, step, claim = LARGE[name]
    module = write("x, n", rf"n = 0 /\ {init}", rf"n' = n + 1 /\ {step}", f"n > 1 => {claim}")
    result = spectrace.prove(module, method="bmc", depth=2)
    assert result.verdict == "violated" and len(result.trace) == 2, str(result)
    audited = spectrace.prove(module, method="bmc", depth=1, audit=0.005)
    assert "up to 1 step" in str(audited) and not audited.translated.internal_errors


@pytest.mark.parametrize(
    "claim", ["Cardinality(x) = n", "ApaFoldSet(LAMBDA t, m : t + m[1], 0, x) >= 5 * n"]
)
def test_a_few_of_many_possible_elements_are_added_exactly(claim):
    step = r"n' = n + 1 /\ \E a \in 5..10^9 : x' = x \cup {<<a, n>>}"
    module = write("x, n", r"x = {} /\ n = 0", step, claim)
    assert "up to 3 steps" in str(spectrace.prove(module, method="bmc", depth=3, audit=False))


def test_a_fold_without_rounds_hides_no_error():
    claim = "(CASE x # <<>> -> Repeat(LAMBDA t, i : t + x.v, n, 0)) < 9"
    module = write("x, n", r"x = <<>> /\ n = 0", r"x' = [v |-> 1] /\ n' = 1", claim)
    assert spectrace.prove(module, method="bmc", audit=False).verdict == "spec_fault"


def test_nested_folds_state_their_order():
    claim = "ApaFoldSet(LAMBDA t, x : ApaFoldSet(LAMBDA u, y : x * y, t, s), 4, s) = 4"
    result = spectrace.prove(write("s", "s = {}", "s' = {1, 2}", claim), method="bmc")
    assert result.verdict == "holds" and "in TLC's order" in str(result)


def test_no_depth_is_claimed_beyond_the_rounds_of_a_fold():
    module = write("n", "n = 0", r"n' \in 0..10^6", "Repeat(LAMBDA t, i : i, n, 0) # 999")
    assert "up to 0 steps" in str(spectrace.prove(module, method="bmc", audit=False))


def test_an_undefined_initial_value_is_found_without_listing_the_choices():
    module = write("n", r"\E k \in 0..2^40 : n = 7 \div (2^40 - k)", "n' = n", "n < 8")
    assert "no counterexample" not in str(spectrace.prove(module, method="bmc", audit=False))


def test_a_fold_is_refused_in_the_module_of_the_user():
    module = write("s", "s = {}", "s' = {1, 2}", "ApaFoldSet(LAMBDA t, x : x - t, 0, s) < 9")
    with pytest.raises(spectrace.UnsupportedError, match=r"M.tla:6: .* only `--method bmc`"):
        spectrace.prove(module, unbounded=False)


@pytest.mark.verdict
@pytest.mark.parametrize(
    ("keys", "quorum"),
    [
        ('{"x", "y", "z"}', r"\E Q \in SUBSET K : Cardinality(Q) > 1 /\ \A k \in Q : f[k] > 0"),
        ("(1..4)", r"\E Q \in SUBSET K : Cardinality(Q) > 1 /\ \A k \in Q : f[k] > 0"),
        ("(1..3)", r"\E Q \in {S \in SUBSET K : Cardinality(S) = 2} : \A k \in Q : f[k] > 0"),
        ("(1..3)", r"\E g \in [1..2 -> K] : g[1] # g[2] /\ \A i \in 1..2 : f[g[i]] > 0"),
    ],
)
@pytest.mark.parametrize("needed", [1, 2])
def test_a_quantifier_reaches_every_subset_and_function(keys, quorum, needed):
    init = rf"f = [k \in {keys} |-> 0] /\ won = FALSE"
    vote = rf"(\E k \in {keys}, d \in Nat : f' = [f EXCEPT ![k] = d + 1] /\ UNCHANGED won)"
    win = rf"(Cardinality({{k \in {keys} : f[k] > 0}}) >= {needed} /\ won' = TRUE /\ f' = f)"
    module = write("f, won", init, rf"{vote} \/ {win}", f"won => {quorum.replace('K', keys)}")
    result = spectrace.prove(module, method="bmc", depth=4)
    assert ("violated: Safe" if needed == 1 else "up to 4 steps") in str(result)


def test_a_changed_function_of_all_numbers_is_refused():
    init = r"f = [[k \in Int |-> 1] EXCEPT ![0] = 2, ![1] = 2]"
    module = write("f", init, r"\E k \in Int : f' = [f EXCEPT ![k] = 0]", "f[9] = 1")
    with pytest.raises(spectrace.UnsupportedError, match="may be infinite"):
        spectrace.prove(module, method="bmc", depth=1)


def test_a_choice_of_any_number_needs_a_proof_for_any_size():
    step = r"\E d \in Nat : q' = Append(q, d) /\ n' = IF d < 5 THEN n ELSE n + d"
    claim = "n = ApaFoldSeqLeft(LAMBDA t, d : IF d < 5 THEN t ELSE d + t, 0, q)"
    module = write("q, n", r"q = <<>> /\ n = 0", step, claim)
    with pytest.raises(spectrace.UnsupportedError) as error:
        spectrace.prove(module, unbounded=False)
    assert "--unbounded" in error.value.hint
    assert spectrace.prove(module, unbounded=True).verdict == "holds"
