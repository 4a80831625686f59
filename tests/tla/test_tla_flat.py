"""Flat code and split variables change no result, whatever shapes the values take later."""

from __future__ import annotations

import json
import random
from collections import Counter
from pathlib import Path

import pytest
import test_tla_disk
from fuzz.thresholds import THREADS, lowered
from random_networks import draw_network
from random_tla import RandomTla
from test_tla_machine_code import compare, explore
from tiers import long, split_seeds
from tla_text import evaluator_for, module_text

import spectrace
from spectrace.core.base.limits import Limits
from spectrace.core.engines.native.kernels.heap import heap_fields as h
from spectrace.core.engines.native.searching import search as searching
from spectrace.core.engines.native.tla import linker, run, search, splitting
from spectrace.core.engines.native.tla.heap import Heap
from spectrace.core.engines.native.tla.machine import Tuning
from spectrace.core.engines.native.tla.partition import Partition
from spectrace.core.engines.native.tla.run import TlaExploration
from spectrace.core.engines.python import tla as reference
from spectrace.core.tla.semantics.evaluator import EvaluatorOptions
from spectrace.core.tla.semantics.values import FALSE, Function, ModelValue

EAGER = Tuning(busy_runs=1, split_after=10)


@pytest.fixture(autouse=True)
def eager(monkeypatch: pytest.MonkeyPatch) -> None:
    """Tiny searches split whatever can be split, and get flat code from a few states."""
    monkeypatch.setattr(searching, "FIRST_SLICE", 4)
    monkeypatch.setattr(searching.MemorySearch, "_adapt_slice", lambda *_: None)
    for name in (
        "MIN_REMAINING",
        "UNOPTIMISED_SECONDS",
        "REPAYING_SECONDS",
        "SEARCH_PER_OPTIMISING",
    ):
        monkeypatch.setattr(search, name, 0)
    for name in ("MANY_INITIAL_STATES", "REHEARSED_STATES"):
        monkeypatch.setattr(search, name, 3)
    for module in (search, run):
        monkeypatch.setattr(module, "TRIAL_SECONDS", 1e6)
    monkeypatch.setattr(linker, "MIN_RETRIES", 20)
    monkeypatch.setattr(run, "Tuning", lambda: EAGER)
    for name in ("STATES_PER_COLLECTION", "STATES_PER_FUNCTION"):
        monkeypatch.setattr(splitting, name, 1000)
    for name in ("ENOUGH_VALUES", "MIN_GAIN", "MIN_HEAP_BYTES"):
        monkeypatch.setattr(splitting, name, 1)


def count_retries(exploration: TlaExploration) -> int:
    units = len(exploration.machine.units.by_number)
    contexts = exploration.machine.fallback.contexts.values()
    return sum(int(context.records[: units + 1, h.RETRIES].sum()) for context in contexts)


def compare_networks(seeds: range) -> Counter[str]:
    """Returns how many specs have had what."""
    seen: Counter[str] = Counter()
    for seed in seeds:
        rng = random.Random(seed)
        texts = draw_network(rng, is_odd=seed % 2 == 1)
        tuning = Tuning(
            memos=rng.random() < 0.8, busy_runs=1, split_after=rng.choice([5, 30, 30, None])
        )
        exploration = compare(*texts, Tuning(flat=False) if seed % 10 == 9 else tuning)
        if exploration:
            seen["parts"] += bool(exploration.machine.partitions.listed)
            seen["flat"] += exploration.machine.heap.words[h.HAS_FLAT_STEPS]
            seen["retries"] += count_retries(exploration) > 0
    return seen


@pytest.mark.slow
def test_some_networks() -> None:
    assert compare_networks(range(2))["flat"]


@pytest.mark.verdict
@pytest.mark.slow
@pytest.mark.parametrize("seeds", split_seeds(20, 40, in_ci=8))
def test_networks(seeds: range) -> None:
    seen = compare_networks([2 + seed for seed in seeds])
    assert min(seen["parts"], seen["flat"]) > len(seeds) / 4 and seen["retries"]


@pytest.mark.verdict
@pytest.mark.slow
@pytest.mark.parametrize("seeds", split_seeds(20, 40, in_ci=12), ids=str)
def test_random_specs(seeds: range) -> None:
    for seed in seeds:
        module, config = RandomTla(random.Random(seed), mistakes=0.03 * (seed % 2)).spec()
        compare(module, config + "CHECK_DEADLOCK FALSE\n", Tuning(busy_runs=1, split_after=3))


def test_a_listed_set_is_built_even_if_no_value_is_looked_up_in_it() -> None:
    module = r"""---- MODULE Random ----
VARIABLE x
Init == x = "a"
Next == UNCHANGED x
Inv == <<>> \in [{} -> {x, {x}}]
====
"""
    compare(module, "INIT Init NEXT Next INVARIANT Inv", Tuning())


@pytest.mark.verdict
@pytest.mark.slow
@pytest.mark.parametrize("seeds", split_seeds(10, 12, in_ci=2))
def test_networks_on_disk(seeds: range, tmp_path: Path) -> None:
    compared = 0
    for seed in seeds:
        rng = random.Random(seed)
        texts = draw_network(rng, is_odd=seed % 2 == 1)
        compared += test_tla_disk.compare(*texts, rng, tmp_path / str(seed))
    assert compared > len(seeds) / 2


POST = module_text(r"""
CONSTANT Node
VARIABLES post, seen
Init == post = {} /\ seen = [k \in 1..3 |-> 0]
Send == \E n \in Node, k \in 1..3 : post' = post \cup {[k |-> k, to |-> n]} /\ UNCHANGED seen
Read == \E m \in post : seen[m.k] = 0 /\ seen' = [seen EXCEPT ![m.k] = 1] /\ UNCHANGED post
Grow == /\ Cardinality(post) = 5 /\ Len(seen) = 3 /\ seen[1] = 1
        /\ seen' = Append(seen, 0) /\ UNCHANGED post
Next == Send \/ Read \/ Grow
Spec == Init /\ [][Next]_<<post, seen>> /\ WF_post(Send) /\ WF_seen(Read)
Swaps == Permutations(Node)
Short == Len(seen) = 3 \/ Cardinality(post) < 6
Reads == <>(\A k \in 1..3 : seen[k] = 1)
Grows == <>(Len(seen) = 4)
""")
CONFIG = "CONSTANT Node = {n1, n2} SPECIFICATION Spec CHECK_DEADLOCK FALSE\n"


def write_post(folder: Path, settings: str = "") -> Path:
    (folder / "Test.cfg").write_text(CONFIG + settings)
    (folder / "Test.tla").write_text(POST)
    return folder / "Test.tla"


# The elements of the first steps, and those of the last, whose order may depend on the node n.
LATE_ELEMENTS = [
    ("[k |-> k, to |-> n]", "[k |-> k, to |-> n]"),
    ("[k |-> k, to |-> n]", "[k |-> n, to |-> k]"),
    ("k", "n"),
    ("k :> 1", "n :> 1"),
    ("<<k, n>>", "<<n, n>>"),
]


@pytest.mark.slow
@pytest.mark.parametrize(("early", "late"), LATE_ELEMENTS)
def test_permuted_strings_stay_in_their_parts(early: str, late: str, tmp_path: Path, monkeypatch):
    chosen = []

    def choose(*arguments):
        chosen.extend(splitting.choose_partitions(*arguments))
        return chosen

    monkeypatch.setattr(search, "choose_partitions", choose)
    body = rf"""
        Sorted == <<"first", "p", "q", "r", "s", "t", "u", "last">>
        VARIABLE post
        Init == post = {{}}
        Next == \E n \in {{"first", "last"}}, i \in 1..6 : LET k == SubSeq(Sorted, 2, 7)[i] IN
            /\ Cardinality(post) < 4
            /\ post' = post \cup {{IF Cardinality(post) < 3 THEN {early} ELSE {late}}}
    """
    (tmp_path / "Test.cfg").write_text("INIT Init NEXT Next CHECK_DEADLOCK FALSE")
    (tmp_path / "Test.tla").write_text(module_text(body))
    reference, native = (
        spectrace.check(tmp_path / "Test.tla", reduce=True, engine=engine, audit=False)
        for engine in ("python", "compiled")
    )
    assert chosen and native.reduced and native.distinct_states == reference.distinct_states


@pytest.mark.slow
def test_a_domain_that_grows_late_is_left_to_general_code() -> None:
    exploration = compare(POST, CONFIG + "SYMMETRY Swaps", EAGER)
    assert exploration and len(exploration.machine.partitions.listed) == 2
    assert count_retries(exploration) and not exploration.machine.fallback.expansions


@pytest.mark.slow
def test_late_output_is_printed_once() -> None:
    module = POST.replace("seen[1] = 1", "seen[1] = 1 /\\ PrintT(<<post, seen>>)")
    lines: dict[bool, list[str]] = {False: [], True: []}
    for is_native, printed in lines.items():
        options = EvaluatorOptions(print=printed.append)
        evaluator = evaluator_for(module, CONFIG, options)
        if is_native:
            exploration = TlaExploration(evaluator.model, evaluator, deadlock=False)
            exploration.run()
            exploration.close()
        else:
            reference.search(evaluator, reference.TlaSearchOptions())
    assert lines[True] == lines[False] != []
    assert exploration.machine.heap.words[h.HAS_FLAT_STEPS]


@pytest.mark.slow
@pytest.mark.parametrize("settings", ["", "SYMMETRY Swaps", "INVARIANT Short"])
def test_threads(settings: str) -> None:
    with lowered(THREADS):
        exploration = compare(POST, CONFIG + settings, EAGER, threads=3)
    assert exploration and exploration.machine.partitions.listed


@pytest.mark.slow
@pytest.mark.parametrize("name", ["Reads", "Grows"])
def test_liveness(tmp_path: Path, name: str) -> None:
    path = write_post(tmp_path, f"PROPERTY {name}")
    expected = spectrace.check(path, engine="python", early_liveness=False)
    found = spectrace.check(path, engine="compiled", early_liveness=False, audit="full")
    assert (found.verdict, found.distinct_states) == (expected.verdict, expected.distinct_states)


@pytest.mark.slow
@pytest.mark.parametrize("settings", ["", "SYMMETRY Swaps"])
def test_a_saved_search_keeps_its_parts(tmp_path: Path, settings: str) -> None:
    path, folder = write_post(tmp_path, settings), tmp_path / "saved"
    expected = spectrace.check(path, engine="python")
    assert spectrace.check(path, save=folder, max_depth=5).stopped_by == "depth"
    assert json.loads((folder / "checkpoint.json").read_text())["search"]["values"]["partitions"]
    found = spectrace.check(path, resume=folder, audit="full")
    assert found.verdict == expected.verdict
    assert found.distinct_states == expected.distinct_states
    assert found.generated_states == expected.generated_states


@pytest.mark.slow
def test_a_constant_key_outside_a_split_domain() -> None:
    module = POST.replace("Append(seen, 0)", "[seen EXCEPT ![7] = 1]")
    exploration = compare(module, CONFIG, EAGER)
    assert exploration and exploration.machine.partitions.listed


WHEEL = module_text(r"""
VARIABLES x, y
Marks(p) == Cardinality({q \in 0..x : q % (p + 1) = 0})
Left(p) == (x + y) % 5 # p /\ x' = (3 * x + p) % 13 /\ y' = Marks(p) % 3
Right(p) == (x + y) % 7 # p /\ x' = (5 * x + p) % 13 /\ y' = (Marks(p) + p) % 9
Turn == \E p \in 1..3 : Left(p) \/ Right(p)
Init == x = 0 /\ y = 0
Next == y < 99 /\ Turn
CanTurn == ENABLED Turn
Both == Turn /\ CanTurn
Turns == [][CanTurn]_<<x, y>>
Spokes == <<{}, {1}, {1, 2}>>
Spread == \E p \in 1..3 : x' = (3 * x + p) % 41 /\ y' = <<{x + q : q \in Spokes[p]}>>
""")


@pytest.mark.slow
@pytest.mark.parametrize("memos", [True, False])
@pytest.mark.parametrize("rest", ["Both", "Next CONSTRAINT CanTurn", "Next PROPERTY Turns"])
def test_enabled_within_a_step_of_the_same_action(rest: str, memos: bool) -> None:
    assert compare(WHEEL, f"INIT Init NEXT {rest}", Tuning(memos=memos, busy_runs=1))


def draw_nested_actions(rng: random.Random) -> tuple[str, str]:
    """Actions that use each other, also within ENABLED and in the constraints on their own steps."""

    def draw(depth: int, names: list[str], earlier: int) -> str:
        p, other = rng.choice(names), f"A{rng.randrange(earlier or 1)}"
        kind = rng.choice(["step", "reset"] + ["or", "exists", "subset", "guard", "guard"] * depth)
        if kind == "step":
            value = rng.choice([f"Marks({p})", f"Cardinality({{x + q : q \\in 2..{p}}})", p])
            guard = f"(x + y) % {rng.choice([3, 5, 7])} # {p}"
            return f"({guard} /\\ x' = ({rng.randint(2, 5)} * x + {p}) % 13 /\\ y' = {value} % 5)"
        if kind == "reset":
            return f"{other}({p})" if earlier else f"(x' = {p} /\\ Reset({p}))"
        if kind == "exists":
            name = f"p{depth}"
            return f"(\\E {name} \\in 1..3 : {draw(depth - 1, [*names, name], earlier)})"
        if kind == "subset":
            name, size = f"S{depth}", f"Cardinality(S{depth})"
            test = rng.choice([f"{size} = y", f"x % 4 \\in {name}", f"3 \\div (3 - {size}) > y"])
            body = draw(depth - 1, [*names, size], earlier)
            return f"(\\E {name} \\in SUBSET (0..(x + {p}) % 3) : {test} /\\ {body})"
        first, second = (draw(depth - 1, names, earlier) for _ in range(2))
        if kind == "or":
            return f"({first} \\/ {second})"
        parts = [first, f"{rng.choice(['', '', '~'])}(ENABLED {second})"]
        return "(" + " /\\ ".join(rng.sample(parts, 2)) + ")"

    lines = [f"A{i}(a) == {draw(rng.randint(1, 3), ['a'], i)}" for i in range(3)]
    condition = rng.choice(
        ["ENABLED Next", "ENABLED A2(1) \\/ x < 9", "\\E b \\in 1..3 : ENABLED A1(b)"]
    )
    module = module_text(rf"""
VARIABLES x, y
RECURSIVE Reset(_)
Reset(n) == IF n = 0 THEN y' = 0 ELSE Reset(n - 1)
Marks(p) == Cardinality({{q \in 0..x : q % (p + 1) = 0}})
{chr(10).join(lines)}
Init == x \in 0..2 /\ y = 0
Next == \E a \in 1..3 : A1(a) \/ A2(a)
Can == {condition}
Always == [][Can]_<<x, y>>
""")
    use = rng.choice(["", "CONSTRAINT Can", "ACTION_CONSTRAINT Can", "PROPERTY Always"])
    return module, f"INIT Init NEXT Next CHECK_DEADLOCK FALSE {use}"


@pytest.mark.verdict
@pytest.mark.slow
@pytest.mark.parametrize("seeds", split_seeds(20, 15, in_ci=5), ids=str)
def test_random_nested_actions(seeds: range) -> None:
    for seed in seeds:
        rng = random.Random(seed)
        compare(*draw_nested_actions(rng), Tuning(memos=rng.random() < 0.5, busy_runs=1))


@pytest.mark.slow
def test_enabled_ends_when_a_recursive_action_has_a_step() -> None:
    module = module_text(r"""
VARIABLES x, y
RECURSIVE Reset(_), Rest(_)
Reset(n) == IF n = 0 THEN y' = 0 ELSE Reset(n - 1)
Rest(n) == IF n >= 500 THEN {} ELSE Rest(n + 500)
IsIdle == Rest(x) = {} \/ Rest(x + 100) = {}
Init == x = 0 /\ y = 1
Next == \E p \in 1..3 : x' = (3 * x + p) % 61 /\ y' = p
Inv == \A i \in 0..y : ENABLED ((i = 0 /\ Reset(i)) \/ (IsIdle /\ y' = i))
""")
    assert compare(module, "INIT Init NEXT Next INVARIANT Inv", Tuning(busy_runs=1))


@pytest.mark.slow
def test_the_image_of_an_empty_set_in_a_crowded_heap(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(Heap, "has_room", False)
    module = WHEEL.replace("x = 0 /\\ y = 0", "x = 0 /\\ y = <<>>")
    assert compare(module, "INIT Init NEXT Spread", EAGER)


@pytest.mark.parametrize("step", ["\\E S \\in SUBSET x : x' = S", "x' \\subseteq x"])
def test_enabled_lists_only_the_subsets_that_it_needs(step: str) -> None:
    module = module_text(rf"""
VARIABLE x
Init == x = 1..14
Next == Cardinality(x) < 18 /\ x' = x \cup {{Cardinality(x) + 1}}
Inv == ENABLED (({step}) /\ Cardinality(x') = 1)
""")
    exploration = compare(module, "INIT Init NEXT Next INVARIANT Inv CHECK_DEADLOCK FALSE")
    assert exploration and exploration.machine.heap.words[h.TOP] < 1 << 14


def draw_lookups(rng: random.Random) -> str:
    """A chain that looks for pairs in sets of pairs. Few of them cannot be compared."""
    most = rng.choice([3, 3, 40])  # the larger number gives more pairs than a family holds
    form = rng.choice(["<<{}, {}>>", "[a |-> {}, b |-> {}]", "<<{}, {{{}}}>>"])

    def draw_pair(last: str) -> str:
        return form.format(rng.choice([*range(most), "m"]), last)

    def draw_last(odd_share: float) -> str:
        if rng.random() < odd_share:
            return rng.choice(['"a"', "<<1>>", "{}", "t_1"])
        return rng.choice([str(rng.randrange(most)), str(rng.randrange(most)), "m"])

    def draw_set() -> str:
        lasts = ['"b"'] * 3 if rng.random() < 0.02 else [draw_last(0) for _ in range(most)]
        return "{" + ", ".join(map(draw_pair, lasts)) + "}"

    lookups = [f"<<{draw_pair(draw_last(0.05))}, {draw_set()}>>" for _ in range(40)]
    test = rng.choice(["e \\in S", "S \\ {e} = S", "{e} \\subseteq S", "{e, <<>>} \\cap S = {}"])
    return module_text(rf"""
CONSTANTS m, t_1
VARIABLES i, found
Lookups == <<{", ".join(lookups)}>>
Init == i = 1 /\ found = FALSE
Next == i <= 40 /\ i' = i + 1 /\ LET e == Lookups[i][1] S == Lookups[i][2] IN found' = ({test})
""")


@pytest.mark.verdict
@pytest.mark.parametrize(
    "seeds",
    [range(3), pytest.param(range(3, 20), marks=pytest.mark.slow), long(range(20, 60))],
    ids=str,
)
def test_an_absent_value_that_cannot_be_compared_is_an_error(seeds: range) -> None:
    config = "CONSTANTS m = m t_1 = t_1 INIT Init NEXT Next CHECK_DEADLOCK FALSE"
    for seed in seeds:
        assert compare(draw_lookups(random.Random(seed)), config, Tuning(busy_runs=seed % 2 or 99))


def test_pivots_survive_json() -> None:
    record = Function({"to": ModelValue("n1"), "log": (1, "a", FALSE), "seen": frozenset({()})})
    partition = Partition(2, frozenset({record, -3}), True)
    assert Partition.from_json(partition.to_json()) == partition


def test_the_bytes_of_a_state_include_its_values() -> None:
    module = module_text("VARIABLE x\nInit == x = {}\nNext == x' = x \\cup {Cardinality(x)}")
    limits = Limits(max_states=400)
    with explore(module, "INIT Init NEXT Next", Tuning(flat=False), limits) as (_, outcome):
        assert outcome.search.bytes_per_state > 4 * 200
