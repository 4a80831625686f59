"""Selections from large sets give the states, counts and errors of the reference, and of TLC.

The sets here are small, and the thresholds of the rules are lowered instead. Unless a test lowers
its own threshold too, the reference lists them whole, and so uses none of the rules.
"""

from __future__ import annotations

import math
import random
import re
import signal
from pathlib import Path
from unittest import mock

import pytest
from exports import tlc
from skips import expect_failure
from test_tla_machine_code import LIBRARY, compare, evaluator_for, explore
from tiers import split_seeds
from tla_text import module_text

import spectrace
from spectrace.core.base.deadline import ACTIVE_LIMITS
from spectrace.core.base.meter import Meter
from spectrace.core.engines.native.tla import expressions, selecting
from spectrace.core.engines.native.tla.machine import Tuning
from spectrace.core.engines.python.tla import TlaSearchOptions, search
from spectrace.core.tla.replay import Inspector
from spectrace.core.tla.semantics import candidates, listing, sets
from spectrace.core.tla.semantics.errors import EvaluationError
from spectrace.core.tla.semantics.evaluator import Evaluator
from spectrace.core.tla.semantics.sampling import Instance, InstanceSolver

pytestmark = pytest.mark.verdict

# `<name>` is replaced by one of the forms of that name. `f` is the selected element.
FORMS = {
    "number": [*["0", "1", "2", "turn"] * 4, r"(2 \div (2 - turn))"],
    "last": [*["2"] * 4, "0", "1", "(turn + 1)"],
    "keys": ["1..3", "1..3", "DOMAIN f", "DOMAIN f", "2..3"],
    "test of entry": [
        *["f[i] <= i", "f[i] # <number>", "f[i] + i > <number>", "f[i] >= turn - 1"] * 3,
        r"(i > 1 => f[i] >= f[i - 1])",
        r"(f[i] = 0 \/ 2 \div f[i] = 1)",
        r"(f[i] < 2 \/ 2 \div (f[i] - 1) = 2)",  # only an action meets the error
        r"((f[i] = 1 \/ 2 \div (f[i] - 1) = 2) /\ f[i] > 1)",
        r"(\A j \in 1..i : f[i] # j + <number>)",
        r"(\E j \in 0..1 : f[i] >= j)",
        r"(i = 3 => 1 \div (2 - f[i]) < 2)",
        "(IF i = 1 THEN f[i] > 5 ELSE f[i][1] = 0)",  # TLC never gets to the error
    ],
    "function": [
        *[r"(\A i \in <keys> : <test of entry>)"] * 5,
        r"(\A i, j \in DOMAIN f : i # j => f[i] # f[j])",
        r"(\A i \in 1..Len(f) : <test of entry>)",
        r"(\A i \in 1..(Len(f) - 1) : f[i] <= f[i + 1])",
        r"(\E i \in DOMAIN f : f[i] = <number>)",
        r"(Len(f) > 1 /\ f[2] # <number>)",
        # In an action, TLC takes the first element, and the others from last to first.
        *[r"(\A i \in 1..3 : f[i] > f[i + 1] \div 2 /\ i < 2)"] * 2,
        r"(\A i \in 1..3 : \A j \in 1..3 : <<9, 0>>[j] > f[i])",
        r"(f[1] >= 0 => \A i \in 1..3 : f[i] > f[i + 1] \div 2 /\ i < 2)",
        "f # <<0, 1, 2>>",
        r"~(\E i \in <keys> : <test of entry>)",
        "f[2] # <number>",
        "f[turn] > 0",
        "Len(f) > 1 => f[2] = <number>",
        r"(\A i \in 1..2 : \A j \in i..3 : f[j] >= i)",
        "Len(f) # <number>",
        "turn # <number>",
    ],
    "nested": [
        r"(\A i, j \in 1..2 : f[i][j] <= i + j - 2 - (<number> % 2))",
        r"(\A i, j \in 1..2 : 2 \div (i + j + f[i][j] - 3 - <number>) # 2)",
        r"(\A i \in DOMAIN f : f[i][1] # f[i][2])",
        "f[1][2] # f[2][1]",
        "f[1] # f[2]",
    ],
    "subset": [
        "Cardinality(f) <= <number>",
        r"2 \div (4 - Cardinality(f) + <last>) < 1",
        "Cardinality(f) % 2 = <number> % 2",
        r"(\A e \in f : e # <number>)",
        r"(\A e \in f : 3 \div (e + <last> - 1) > 0)",
        r"(\A e \in f : e + 1 \notin f)",
        r"(\E e \in f : e > Cardinality(f))",
        r"(\A e \in f : e > 1 \/ e < 3)",
        r"<number> \in f",
        r"f \subseteq {1, 2, <number>}",
        r"f \in SUBSET (<number>..3)",
        r"f \cap {<number>, 3} = {}",
        r"<number> \notin f",
        r"{<number>, 3} \subseteq f",
        r"~(\E e \in f : 2 \div (e - <number>) = 2)",
        r"(\E e \in 1..2 : e \in f /\ Cardinality(f) = 2)",
        r"Cardinality(f) \in f",
        r'turn < 2 \/ "a" \in f',
        "f # {}",
        r"(\A e \in <number>..2 : 4 \div (e + 1) \in f)",
        r"(\A e \in 0..<number> : 2 \div (2 - e) \notin f)",
        "turn # <number>",
    ],
    "record": [
        "f.a < f.b",
        "f.c # <number>",
        r"2 \div (f.a + <last>) > 0",
        "f.a > 1 => f.d",
        "f = f",
        "f.b > <number>",
        "turn # <number>",
    ],
    "tuple": ["f[1] < f[2]", "f[3] # <number>", r"2 \div (f[1] + <last>) > 0", "Len(f) = 3"],
}
SETS = [
    *[("[1..3 -> 0..<last>]", "function")] * 4,
    ("[1..<last> -> 0..2]", "function"),
    (r"[1..0 -> {2 \div <last>}]", "function"),
    ("[1..3 -> 3..<last>]", "function"),
    (r"UNION {[1..n -> 0..<last>] : n \in 0..3}", "function"),
    ("BoundedSeq(0..<last>, 3)", "function"),
    ("SeqOf(0..2, <last>)", "function"),
    (r"[2..3 -> 0..2]", "function"),
    (r"{f \in [1..3 -> 0..2] : <function>}", "function"),
    (r"{f \in SUBSET (0..3) : <subset>}", "subset"),
    ("SUBSET (1..(2 * turn))", "subset"),
    (r"(SUBSET (1..4)) \ {{}}", "subset"),
    ("[1..2 -> [1..2 -> 0..1]]", "nested"),
    *[("SUBSET (1..4)", "subset"), (r"SUBSET ((0..3) \ {<number>})", "subset")] * 2,
    (r"[c : 0..1, a : 0..2, b : 1..(2 \div <last>)]", "record"),
    (r"(0..2) \X (1..<last>) \X (0..1)", "tuple"),
]
# These have the set S and the formula P.
STEPS = [
    r"x' \in {f \in S : P}",
    r"x' = {f \in S : P}",
    r"x' = CHOOSE f \in S : P",
    r"x' = IF \E f \in S : P THEN 1 ELSE 0",
    r"\E f \in S : P /\ x' = f",
    r"(\E f \in S : P) /\ x' = x",
    r"x' \in S /\ LET f == x' IN P",
    r"x' = Cardinality({f \in S : P})",
    r"x' = IF \A f \in S : (P) => turn > 1 THEN 1 ELSE 0",
    r"x' = IF \A f \in S : ~(P) THEN 1 ELSE 0",
    r"x' = IF \A f \in S : P THEN 1 ELSE 0",
    r"(\A f \in S : (P) => (turn < 1 \/ turn = 2)) /\ x' = x",
    r"x' = ENABLED (\E f \in S : P /\ x' = f)",
]
HOLE = re.compile("<(" + "|".join(FORMS) + ")>")
# In these, TLC may fail in a part of a false `\A` that cannot change the answer.
NEEDLESS_ERROR = re.compile(r"<<9, 0>>|ENABLED.*f\[1\] >= 0 =>|\(\\E f .*\\A.*\\A.* i < 2")
# This TLC has no Community modules.
SEQUENCES = r"""
SeqOf(T, n) == UNION {[1..k -> T] : k \in 0..n}
BoundedSeq(T, n) == SeqOf(T, n)"""
CONFIG = "INIT Init NEXT Next CHECK_DEADLOCK FALSE"


def fill(text: str, rng: random.Random) -> str:
    return HOLE.sub(lambda hole: fill(rng.choice(FORMS[hole[1]]), rng), text)


def draw_model(rng: random.Random) -> str:
    elements, kind = rng.choice(SETS)
    tests = [f"(<{kind}>)"] * rng.randint(1, 3)
    if rng.random() < 0.1:
        tests.insert(rng.randint(0, 1), "PrintT(f)")
    step = rng.choice(STEPS).replace("P", " /\\ ".join(tests)).replace("S ", f"{elements} ")
    if rng.random() < 0.3 and "x' = x" not in step and "ENABLED" not in step:
        initial = step.replace("x'", "x")
        body = f"Init == turn \\in 0..1 /\\ {initial}\nNext == UNCHANGED <<turn, x>>"
    else:
        body = f"Init == turn = 0 /\\ x = 0\nNext == turn < 3 /\\ turn' = turn + 1 /\\ {step}"
    body = fill(body, rng)
    extended = "Integers, Sequences, FiniteSets, TLC" + ", SequencesExt" * ("Seq" in body)
    return module_text(f"VARIABLES turn, x\n{body}", extended)


@pytest.fixture
def low_thresholds(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(selecting, "MANY", 0)
    monkeypatch.setattr(selecting, "FEW", 0)
    monkeypatch.setattr(selecting, "FEW_ITEMS", 0)


def compare_seeds(seeds: range) -> None:
    for seed in seeds:
        rng = random.Random(seed)
        module = draw_model(rng)
        compare(module, CONFIG, Tuning(busy_runs=0) if seed % 4 == 0 else None)
        if re.search(r"(\[|SUBSET \()1\.\.[^]:]*turn", module):
            # The size is known only at run time, and lies on either side of these.
            with mock.patch.multiple(selecting, MANY=30, FEW=5, FEW_ITEMS=4):
                compare(module, CONFIG, Tuning(busy_runs=0) if seed % 2 else None)


def describe_search(evaluator: Evaluator) -> tuple:
    found = search(evaluator, TlaSearchOptions(keep_graph=True))
    return found.states, found.generated, found.outcome, found.error and found.error.text


@pytest.mark.parametrize(
    "seeds", [range(80), pytest.param(range(80, 300), marks=pytest.mark.slow)], ids=str
)
def test_candidates_give_the_steps_and_errors_of_the_whole_set(seeds: range) -> None:
    for seed in seeds:
        module = draw_model(random.Random(seed))
        expected = describe_search(evaluator_for(module, CONFIG))
        with mock.patch.object(sets, "LARGE", 0):
            assert describe_search(evaluator_for(module, CONFIG)) == expected, module
            if expected[2] == "complete":  # a huge set may lose an error, but nothing else
                with mock.patch.object(candidates, "HUGE", 0):
                    assert describe_search(evaluator_for(module, CONFIG)) == expected, module


LARGE_STEPS = {
    "functions": r"x' \in [1..9 -> 1..9] /\ \A i \in 1..9 : x'[i] \in {9, 10 - i} \ {2, 3, 4, 5}",
    "subsets": r"\E s \in SUBSET (1..28) : Cardinality(s) = 27 /\ x' = s",
    "named": r"\E s \in SUBSET (1..28) : Take(s)",
    "subseteq": r"x' \subseteq 1..28 /\ Cardinality(x') = 27",
    "choose": r"x' = CHOOSE f \in [1..20 -> 1..9] : \A i \in 1..20 : f[i] > 7",
    "filter": r"x' \in {s \in SUBSET (1..28) : \A e \in s : e > 25}",
}


@pytest.mark.parametrize("name", LARGE_STEPS)
def test_the_reference_takes_a_step_without_listing_the_set(name: str) -> None:
    take = r"Take(s) == Cardinality(s) = 1 /\ x' = s"
    body = f"VARIABLE x\n{take}\nInit == x = 0\nNext == {LARGE_STEPS[name]}"
    evaluator = evaluator_for(module_text(body), CONFIG)
    with Meter(20_000).running():
        steps = evaluator.successors((0,))
    expected = {"functions": 2**4, "subsets": 28, "subseteq": 28, "choose": 1, "filter": 8}
    expected["named"] = 28
    assert len({step.state for step in steps}) == expected[name]


@pytest.mark.usefixtures("low_thresholds")
@pytest.mark.parametrize(
    "step",
    [
        r"x' = CHOOSE f \in [1..3 -> 0..2] : \A i \in 1..3 : f[i] >= i - 1",
        r"x' \in {f \in [1..2 -> [1..2 -> 0..1]] : \A i \in 1..2 : \A j \in 1..2 : f[i][j] < i}",
        r"x' \in {s \in UNION {[1..n -> 0..1] : n \in 0..3} : \A i \in DOMAIN s : s[i] < i}",
        r"x' \in {f \in [1..2 -> 1..3] : f[1] < f[2]}",
        r"x' \in {f \in [1..2 -> 1..2] : [f EXCEPT ![1] = 0, ![2] = @ + 1] = <<0, 2>>}",
        r"x' \in {r \in [a : 1..3, b : 1..3] : r.a < r.b}",
        r"x' \in {s \in {t \in SUBSET (1..3) : ENABLED (x' = t)} : 1 \in s}",
        r"x' = <<ENABLED (x' \subseteq DOMAIN x), ENABLED (\E s \in SUBSET DOMAIN x : x' = s)>>",
        r"x' \in {f \in [1..2 -> SUBSET (1..3)] : \A i \in 1..2 : Cardinality(f[i]) = i}",
    ],
    ids=lambda text: re.sub(r"\W+", "-", text),
)
def test_selections_of_functions_have_the_states_of_the_reference(step: str) -> None:
    assert compare(module_text(f"VARIABLE x\nInit == x = <<>>\nNext == {step}"), CONFIG)


@pytest.mark.usefixtures("low_thresholds")
def test_a_guard_may_read_the_new_value_in_a_recursive_operator() -> None:
    body = r"""VARIABLE x
RECURSIVE Total(_)
Total(k) == IF k = 0 THEN 0 ELSE x'[k] + Total(k - 1)
Init == x = <<>>
Next == x' \in [1..2 -> 0..2] /\ x'[1] < x'[2] /\ Total(2) = 2"""
    assert compare(module_text(body), CONFIG)


@pytest.mark.usefixtures("low_thresholds")
def test_a_quantifier_over_another_set_does_not_restrict_the_items() -> None:
    step = r"x' \in {s \in SUBSET (1..3) : \A e \in 1..2 : e \in s}"
    assert compare(module_text(f"VARIABLE x\nInit == x = {{}}\nNext == {step}"), CONFIG)


UNUSUAL_STEPS = {
    "a rule fails": r"x' \in {f \in [1..2 -> 0..1] : \A i \in 1..2 : f[i] > 3 \div (2 - i)}",
    "a guard's rule fails": r"x' \in [1..2 -> 0..1] /\ \A i \in 1..2 : x'[i] > 3 \div (2 - i)",
    "an infinite set": r"x' \in {f \in [{y} -> Nat] : \A i \in {y} : f[i] = 1}",
    "a small set": r"x' \in {f \in [{y} -> 0..1] : \A i \in {y} : f[i] = 1}",
    "a value that comes later": r"\E s \in SUBSET (1..4) : y' = 1 /\ Cardinality(s) = y' /\ x' = s",
    "a value that came earlier": r"y' = 1 /\ \E s \in SUBSET (1..28) : Cardinality(s) = y' /\ x' = s",
    "a test of membership": r"x' = {} /\ x' \cup {1} \in SUBSET (1..28) /\ Cardinality(x') = 0",
    "each": r"x' = {} /\ \A s \in SUBSET (1..2) : y' = 1 /\ Cardinality(s) < 3",
}


@pytest.mark.parametrize("name", UNUSUAL_STEPS)
def test_the_reference_lists_all_where_no_rule_applies(name: str) -> None:
    """The large sets are replaced by small ones for the reference."""
    step = UNUSUAL_STEPS[name] + ("" if "y'" in UNUSUAL_STEPS[name] else " /\\ y' = y")
    module = module_text(f"VARIABLES x, y\nInit == x = 0 /\\ y = 0\nNext == {step}")

    def list_steps(evaluator: Evaluator) -> object:
        try:
            return [step.state for step in evaluator.successors((0, 0))][:3]
        except EvaluationError as error:
            return error.text

    evaluator = evaluator_for(module, CONFIG)
    large = 5 if name == "a small set" else 2
    with mock.patch.object(sets, "LARGE", large), Meter(200_000).running():
        found = list_steps(evaluator)
    assert found == list_steps(evaluator_for(module.replace("1..28", "1..3"), CONFIG))


@pytest.mark.parametrize(
    ("keys", "test", "is_listed"),
    [(5, "f[i] <= 2", True), (5, "f[i] = 2", False), (2, "f[i] = 2", True)],
)
def test_a_small_set_of_functions_is_listed_unless_few_pass(
    keys: int, test: str, is_listed: bool
) -> None:
    formula = rf"\E f \in [x -> 0..2] : (\A i \in x : {test}) /\ f[1] >= 0"
    body = f"VARIABLE x\nInit == x = 1..{keys}\nNext == UNCHANGED x\nInv == {formula}"
    counts = []
    for config in (CONFIG, f"{CONFIG} INVARIANT Inv"):
        with explore(module_text(body), config) as (exploration, outcome):
            assert outcome.kind is None
            counts.append(exploration.machine.heap.count_objects())
    assert (counts[1] - counts[0] >= 3**keys) == is_listed


def test_a_replay_obeys_the_time_limit(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    def replay_forever(*_: object) -> None:
        ACTIVE_LIMITS[-1].end = 0  # the time is up
        signal.raise_signal(signal.SIGALRM)
        raise AssertionError

    monkeypatch.setattr(Inspector, "replay", replay_forever)
    module = tmp_path / "Test.tla"
    module.write_text(module_text("VARIABLE x\nInit == x = 0\nNext == x' = 1\nLow == x < 1"))
    module.with_suffix(".cfg").write_text(f"{CONFIG} INVARIANT Low")
    result = spectrace.check(module, engine="compiled", time_limit=600)
    assert (result.verdict, result.stopped_by, result.property) == ("unknown", "time", "Low")
    monkeypatch.setattr(Inspector, "check_last", replay_forever)
    assert spectrace.check(module, engine="compiled", time_limit=600).property == "a property"


@pytest.mark.usefixtures("low_thresholds")
def test_some_random_selections() -> None:
    compare_seeds(range(1, 25))


@pytest.mark.slow
@pytest.mark.usefixtures("low_thresholds")
@pytest.mark.parametrize("seeds", split_seeds(4, 2000, in_ci=300), ids=str)
def test_random_selections(seeds: range) -> None:
    compare_seeds(seeds)


@pytest.mark.slow
@pytest.mark.usefixtures("low_thresholds")
@pytest.mark.parametrize("seeds", split_seeds(4, 300, in_ci=15), ids=str)
def test_random_selections_beside_tlc(
    seeds: range, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("spectrace.core.checking.tla.search.TRIAL_SECONDS", 0)
    module = tmp_path / "Test.tla"
    module.with_suffix(".cfg").write_text("INIT Init NEXT Next")
    for seed in seeds:
        text = draw_model(random.Random(seed)).replace(", SequencesExt", SEQUENCES)
        module.write_text(text)
        expected = tlc.printed(module, "-deadlock").replace("<< >>", "<<>>")
        run = spectrace.tlc(["-nowarning", "-deadlock", module])
        if "Error:" in expected and not run.exit and NEEDLESS_ERROR.search(text):
            continue
        assert bool(run.exit) == ("Error:" in expected), text
        if not run.exit:  # the counts, and the printed lines, which TLC repeats for each way
            lines = re.compile(r"^(?:\d+ states generated|[<{[(]).*", re.M)
            ours, theirs = ([*dict.fromkeys(lines.findall(str(x)))] for x in (run, expected))
            assert ours == theirs, text


@pytest.mark.slow
@expect_failure("TLC may take the elements of a false `\\A` in another order", AssertionError)
def test_a_needless_error_of_tlc(tmp_path: Path) -> None:
    false = r"\A i \in 1..3 : \A j \in 1..3 : <<9, 0>>[j] > f[i]"
    step = rf"(\E f \in [1..3 -> 0..2] : ({false}) /\ \A i \in 1..3 : f[i] + i > 0) /\ x' = x"
    module = tmp_path / "Test.tla"
    module.write_text(module_text(f"VARIABLE x\nInit == x = 0\nNext == {step}"))
    module.with_suffix(".cfg").write_text("INIT Init NEXT Next")
    has_failed = "Error:" in tlc.printed(module, "-deadlock")
    assert bool(spectrace.tlc(["-deadlock", module]).exit) == has_failed


@pytest.mark.usefixtures("low_thresholds")
def test_a_set_fails_even_if_no_element_is_tested() -> None:
    body = r"VARIABLE x Init == x = 0 Next == x' \in {s \in SUBSET {1 \div x} : x > 0}"
    with explore(module_text(body), CONFIG) as (_, outcome):
        assert outcome.kind == "error"


LARGE = {
    r"x \in {f \in [1..9 -> 1..9] : \A i \in 1..9 : f[i] \in {i, 9}}": 2**8,
    r"x \in [1..9 -> 1..9] /\ \A i \in DOMAIN x : x[i] \in {i, 9}": 2**8,
    r"\E f \in [1..9 -> 1..9] : (\A i \in 1..Len(f) : f[i] \in {i, 9}) /\ x = f": 2**8,
    r"x = CHOOSE f \in [1..20 -> 1..9] : (\A i \in 1..20 : f[i] > 2) /\ f[19] = 5": 1,
    r"x \in {f \in [1..6 -> [1..2 -> 1..9]] : \A i \in 1..6, j \in 1..2 : f[i][j] = j}": 1,
    r"x \in SUBSET (1..28) /\ Cardinality(x) = 2": 28 * 27 // 2,
    r"x \in {s \in SUBSET (1..28) : \A e \in s : e > 23}": 2**5,
    r"x \in {s \in BoundedSeq(1..9, 8) : \A i \in DOMAIN s : s[i] = i}": 9,
    r"x \in {s \in SUBSET (1..17) : \A e \in s : e + 1 \notin s}": 4181,
    r"x \in {f \in [1..6 -> 1..7] : \A i, j \in 1..6 : i # j => f[i] # f[j]}": 5040,
    r"x \in {r \in [a : 1..50, b : 1..50, c : 1..50] : r.a + r.b + r.c = 5}": 6,
}


@pytest.mark.mostly_slow(every=4)
@pytest.mark.parametrize("initial", LARGE, ids=lambda text: re.sub(r"\W+", "-", text))
def test_rejected_elements_are_not_built(initial: str) -> None:
    module = module_text(f"VARIABLE x\nInit == {initial}\nNext == UNCHANGED x", LIBRARY)
    with explore(module, CONFIG) as (exploration, outcome):
        assert (outcome.kind, outcome.search.distinct) == (None, LARGE[initial])
        assert exploration.machine.heap.count_objects() < 70_000
        assert not exploration.machine.fallback.doubts


def write_module(folder: Path, initial: str, assumption: str = "TRUE") -> Path:
    module = folder / "Test.tla"
    body = f"VARIABLE x\nASSUME {assumption}\nInit == {initial}\nNext == UNCHANGED x"
    module.write_text(module_text(body, LIBRARY))
    module.with_suffix(".cfg").write_text(CONFIG)
    return module


HUGE = {
    r"x \in (SUBSET (1..40)) \ {{}} /\ \A e \in 1..37 : e \notin x": 7,
    r"x \in SUBSET (1..40) /\ \A e \in 1..37 : e \in x": 8,
    r"x \in {E \in SUBSET SUBSET (1..5) : \A e \in E : Cardinality(e) = 2}": 2**10,
    r"x \in 1..Max(CHOOSE s \in SUBSET (1..41) : 2 * Cardinality(s) > 41)": 21,
    r"x \in 1..Len(CHOOSE s \in SeqOf({1, 2}, 30) : SumFunction(s) = 7)": 4,
    r"x \in 1..(Cardinality({s \in SUBSET (1..60) : Cardinality(s) = 9 /\ 1 \in s /\ 2 \in s}) % 97)": (
        math.comb(58, 7) % 97
    ),
    r"x \in [1..12 -> 0..9] /\ x[1] + x[2] > 0 /\ \A i \in 3..12 : x[i] = 0 \/ x[i] = 10": 99,
    r"\E s \in SUBSET (1..40), n \in 1..2 : SumSet(s) = n + 3 /\ s \subseteq 1..4 /\ x = s": 4,
    r"\E r \in [a : 1..999, b : SUBSET (1..30)] : r.a < 3 /\ Cardinality(r.b) = 1 /\ x = r": 60,
    r"x \in 1..9 /\ \A s \in SUBSET (1..40) : s \subseteq {1, x} => SumSet(s) < 6": 4,
    r"x \in 1..9 /\ TRUE = \A s \in SUBSET (x..40) : Cardinality(s) < 2 => x + SumSet(s) < 44": 3,
    r"x \in {s \in UNION {[1..n -> 1..9] : n \in 0..20} : Len(s) < 3 /\ s # <<>>}": 90,
    r"x \in 1..9 /\ TRUE = \E s \in {t \in SUBSET (1..40) : t \subseteq 1..3} : SumSet(s) = x": 6,
}


@pytest.mark.parametrize("engine", ["python", "compiled"])
@pytest.mark.parametrize("initial", HUGE, ids=lambda text: re.sub(r"\W+", "-", text))
def test_a_huge_set_is_not_listed(initial: str, engine: str, tmp_path: Path) -> None:
    result = spectrace.check(write_module(tmp_path, initial), engine=engine, threads=1)
    assert (result.verdict, result.exit, result.distinct_states) == ("holds", 0, HUGE[initial])


@pytest.mark.parametrize("engine", ["python", "compiled"])
@pytest.mark.parametrize(("size", "code"), [(17, 75), (25, 0)])
def test_only_a_huge_set_loses_the_error_of_a_rejected_element(
    size: int, code: int, engine: str, tmp_path: Path
) -> None:
    initial = rf"x \in SUBSET (1..{size}) /\ 1 \div SumSet(x) = 1 /\ 1 \in x /\ x \subseteq {{1}}"
    module = write_module(tmp_path, initial)
    assert spectrace.check(module, engine=engine, threads=1).exit == code


@pytest.mark.parametrize("engine", ["python", "compiled"])
def test_a_set_that_only_looks_huge_keeps_the_error(engine: str, tmp_path: Path) -> None:
    """The two keys are equal, so there are 5,000 functions."""
    tests = r"1 \div (SumFunction(x) - 7) = 1 /\ \A i \in {1, k} : x[i] = 8"
    module = write_module(tmp_path, rf"\E k \in 1..1 : x \in [{{1, k}} -> 1..5000] /\ {tests}")
    assert spectrace.check(module, engine=engine, threads=1).exit == 75


def test_an_error_shows_a_large_filter_by_its_set(tmp_path: Path) -> None:
    module = write_module(tmp_path, r"x = 1 + {s \in SUBSET (1..2000) : SumSet(s) = 1}")
    result = spectrace.check(module, engine="python")
    assert result.exit == 75
    assert r"{x \in SUBSET (1..2000) : ...}" in str(result)


def test_a_listing_is_named_only_to_a_listener(tmp_path: Path, monkeypatch) -> None:
    monkeypatch.setattr(listing, "NOTE_SECONDS", 0)
    assert spectrace.check(write_module(tmp_path, r"x = CHOOSE n \in 1..99999 : TRUE")).exit == 0


def test_a_walk_draws_from_the_whole_set(monkeypatch) -> None:
    """Machine code does, and the reference must repeat its walks."""
    body = r"VARIABLE x Init == x \in SUBSET (1..9) /\ 1 \in x /\ 2 \in x Next == UNCHANGED x"
    drawn = []
    for large in (sets.LARGE, 0):
        monkeypatch.setattr(sets, "LARGE", large)
        evaluator = evaluator_for(module_text(body), CONFIG)
        initial = Instance("Init", evaluator.model.init, {}, draws_values=True)
        drawn.append([step.state for step in InstanceSolver(evaluator).solve(initial, None, 0)])
    assert drawn[0] == drawn[1]
    assert len(drawn[0]) == 2**7


NOTES = {
    "python": [
        (r"\E r \in [a : 1..70000] : r.a = 5", "70,000", "1..70000"),
        (r"\E s \in SUBSET (1..40) : SumSet(s) = 3", "1,099,511,627,776", "SUBSET (1..40)"),
        (r"\E f \in [1..20 -> 0..9] : f[19] < f[20]", "at least 10^20", "[1..20 -> 0..9]"),
        (
            r"{} # {n \in (1..40000) \cup (2..40000) : n = 1}",
            "79,999",
            r"(1..40000) \cup (2..40000)",
        ),
    ],
    "compiled": [
        (r"\E f \in [x..5 -> x..3] : f[1] < f[2]", "243", "[x..5 -> x..3]"),
        (r"\E s \in SUBSET (1..20) : Cardinality(s) = 2 /\ SumSet(s) > x", "190", "SUBSET (1..20)"),
        (r"\E s \in SUBSET (1..7) : SumSet(s) = x", "128", "SUBSET (1..7)"),
        (r"\E s \in SUBSET (x..8) : SumSet(s) = x", "256", "SUBSET (x..8)"),
        (r"\E s \in SUBSET (x..40) : SumSet(s) = x", "1,099,511,627,776", "SUBSET (x..40)"),
        (
            r"\E s \in SeqOf({1, 2}, 30) : TLCEval(ENABLED (s # <<>>))",
            "2,147,483,647",
            "SeqOf({1, 2}, 30)",
        ),
    ],
}


@pytest.mark.parametrize(("engine", "case"), [(key, x) for key in NOTES for x in NOTES[key]])
def test_a_long_listing_is_named(engine: str, case, tmp_path: Path, monkeypatch) -> None:
    monkeypatch.setattr(listing, "NOTE_SECONDS", 0)
    monkeypatch.setattr(expressions, "NOTED", 100)
    formula, size, text = case
    if engine == "python":
        module, line = write_module(tmp_path, "x = 1", formula), 4
    else:
        module, line = write_module(tmp_path, rf"x = 1 /\ TRUE = {formula}"), 5
    notes: list[str] = []
    result = spectrace.check(module, engine=engine, progress=lambda x: notes.append(x.note))
    assert (result.exit, result.distinct_states) == (0, 1)
    assert [x for x in notes if x] == [
        f"note: listing {size} elements of `{text}` at {module}:{line}"
    ]


def test_sequences_of_an_unknown_length_are_not_listed(tmp_path: Path, monkeypatch) -> None:
    monkeypatch.setattr(listing, "NOTE_SECONDS", 0)
    monkeypatch.setattr(expressions, "NOTED", 100)
    initial = r"x \in 1..2 /\ TRUE = \E s \in UNION {[1..n -> 1..7] : n \in 0..x + 3} : Len(s) = x"
    notes: list[str] = []
    result = spectrace.check(
        write_module(tmp_path, initial), engine="compiled", progress=lambda x: notes.append(x.note)
    )
    assert (result.exit, result.distinct_states) == (0, 2) and not any(notes)


@pytest.mark.slow
@pytest.mark.parametrize("check", ["INVARIANT Low", "PROPERTY Ends"])
def test_a_counterexample_is_replayed_without_listing_the_set(check: str, tmp_path: Path) -> None:
    body = r"""
VARIABLE x
Init == x \in {f \in [1..12 -> 1..9] : \A i \in 1..12 : f[i] > 7}
Next == UNCHANGED x
Low == x[1] < 9
Ends == <>Low
"""
    module = tmp_path / "Test.tla"
    module.write_text(module_text(body))
    module.with_suffix(".cfg").write_text(f"{CONFIG} {check}")
    result = spectrace.check(module, threads=1, time_limit=60)
    assert result.verdict == "violated"
    assert result.trace.states[0]["x"][0] == 9
