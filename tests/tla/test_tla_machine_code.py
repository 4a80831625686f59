"""The machine code for TLA+ agrees with the reference evaluator, with each optimisation on and off."""

from __future__ import annotations

import itertools
import random
from collections.abc import Iterator
from contextlib import contextmanager

import pytest
from fuzz.thresholds import THREADS, lowered
from random_tla import RandomTla
from tiers import chunks, long, split_seeds
from tla_actions import CASES
from tla_text import evaluator_for, module_text

from spectrace.core.base.limits import Limits
from spectrace.core.engines.native.tla.linker import RULES
from spectrace.core.engines.native.tla.machine import Tuning
from spectrace.core.engines.native.tla.run import NotCompilable, TlaExploration, TlaOutcome
from spectrace.core.engines.python.tla import TlaSearchOptions, search
from spectrace.core.tla.replay import Inspector
from spectrace.core.tla.semantics.errors import EvaluationError
from spectrace.core.tla.semantics.printing import show

LIBRARY = "Integers, Sequences, FiniteSets, TLC, TLCExt, Bags, BagsExt, FiniteSetsExt, SequencesExt"
OPERATORS = sorted({*RULES.values, *RULES.tests}, key=str)
MAX_STATES = 3000


@contextmanager
def explore(
    module: str,
    config: str,
    tuning: Tuning | None = None,
    limits: Limits | None = None,
    threads: int = 1,
) -> Iterator[tuple[TlaExploration, TlaOutcome]]:
    evaluator = evaluator_for(module, config)
    exploration = TlaExploration(evaluator.model, evaluator, evaluator.model.check_deadlock, tuning)
    try:
        yield exploration, exploration.run(limits, threads)
    finally:
        exploration.close()


def expand(exploration: TlaExploration, state: tuple):
    with exploration.machine.borrow() as context:
        return exploration.expand_row(exploration.machine.encode_row(state, 1), context)


def compare(
    module: str, config: str, tuning: Tuning | None = None, threads: int = 1
) -> TlaExploration | None:
    """Both searches store the same states in the same order, or find the same failure."""
    reference = evaluator_for(module, config)
    expected = search(reference, TlaSearchOptions(max_states=MAX_STATES))
    if expected.outcome == "limit":
        return None
    with explore(module, config, tuning, threads=threads) as (exploration, outcome):
        if expected.outcome != "complete":
            assert outcome.kind, module + config
            inspector = Inspector(exploration.model, exploration.evaluator)
            assert inspector.find_failure(outcome.states).kind == expected.outcome, module + config
            trace = [step.state for step in expected.trace]
            assert outcome.states in (trace, trace[:-1]), module + config
            return exploration
        assert outcome.kind is None, module + config
        assert list(exploration.states()) == expected.states, module + config
        assert (outcome.generated, outcome.levels) == (expected.generated, expected.levels)
        assert outcome.search.cut == expected.cut
        lost = [
            [x.name for x in m.lost_updates.list_lost()]
            for m in (reference.model, exploration.model)
        ]
        assert lost[0] == lost[1], module + config
        if tuning and not tuning.busy_runs:
            exploration.machine.optimise()
            for state in expected.states[:50]:
                assert exploration.search.contains(expand(exploration, state)).all()
    return exploration


@pytest.mark.mostly_slow(every=3)
@pytest.mark.parametrize("name", CASES)
def test_the_rules_of_finding_states(name: str) -> None:
    assert compare(*CASES[name].texts)


def draw_tuning(rng: random.Random) -> Tuning:
    interpreted = rng.sample(OPERATORS, rng.choice([0, 0, 5, 30, len(OPERATORS)]))
    return Tuning(memos=rng.random() < 0.7, interpreted=frozenset(interpreted))


def compare_random_specs(seeds: range, mistakes: float = 0) -> None:
    for seed in seeds:
        rng = random.Random(seed)
        module, config = RandomTla(rng, mistakes=mistakes).spec()
        config += "CHECK_DEADLOCK FALSE\n" * (seed % 4 > 0)
        with lowered(THREADS):
            compare(module, config, draw_tuning(rng), threads=rng.choice([1, 2, 5]))


@pytest.mark.slow
def test_some_random_specs() -> None:
    compare_random_specs(range(5))


@pytest.mark.verdict
@pytest.mark.slow
@pytest.mark.parametrize("chunk", chunks(30))
def test_random_specs(chunk: int) -> None:
    compare_random_specs(range(20 * chunk + 5, 20 * chunk + 25))


@pytest.mark.verdict
@pytest.mark.slow
@pytest.mark.parametrize("seeds", split_seeds(4, 60, in_ci=20), ids=str)
def test_ill_typed_random_specs(seeds: range) -> None:
    compare_random_specs(seeds, mistakes=0.05)


# operators on values of all kinds

VALUES = r"""
    0; 1; 2; -3; 1073741823; -1073741824; 2147483647; TRUE; "a"; "b"; m1; t_1; u_1;
    {}; {1}; {1, 2}; {2, 5, 2147483647}; {m1, 3}; {"b", "a"}; {t_1}; {{"a"}}; {{}, {1}, {2, 3}};
    1..200; <<>>; <<1>>; <<1, 2>>; <<2, 1, 2>>; <<"a", 1>>; <<{1}, {2}>>; (0 :> 1); (m1 :> 2 @@ 1 :> 3);
    [a |-> 1]; [a |-> 1, b |-> "a"]; [n \in 2..150 |-> n];
    {[a |-> 1], [a |-> 2, b |-> 1], [a |-> m1]}; {[a |-> 1, b |-> 1], [b |-> 2]}; {<<1, 2>>, <<2, 2>>};
    <<"a">>; <<1, "a">>; <<{"a"}, 1>>; [a |-> "a"]; [a |-> "a", c |-> 1]; (m1 :> 1); (<<1>> :> 1);
    {<<1, "a">>}; {[a |-> <<1>>], [a |-> <<2, "a">>]}; {<<n, 1>> : n \in 1..150}
"""
EXPRESSIONS = r"""
    x + y; x - y; x * y; x \div y; x % y; -x; x < y; x >= y; x = y; x = "a"; x # m1; t_1 = x;
    x /\ y; x \/ y; x => y; x <=> y; IF x THEN 1 ELSE y; <<x, y>> = <<y, x>>;
    {x, y}; x \cup y; x \cap y; x \ y; x \cup {y}; x \ {y}; UNION x; Cardinality(x);
    x \in y; x \in {y, 1}; x \in 1..y; x \in Nat; x \in Int; x \in STRING; x \in Nat \cup {"a"};
    x \subseteq y; x \in [a : Nat, b : Nat]; x \in [y -> Nat]; {<<m, n>> \in x : m = y}; [a |-> y, b |-> "a"] \in x;
    {<<x>>, <<y>>}; x \in {<<1>>, <<"a">>}; CHOOSE s \in kSubset(2, 1..(x % 6)) : SumSet(s) > 4;
    x \in Seq(Nat); x \in BoundedSeq({1, 2}, 2); x \in [a : Nat]; x \in Nat \X Nat;
    x \in SUBSET Nat; x \in [{1} -> Nat]; x \in {n \in Int : n > 0}; x \in Nat \ {1};
    x \in UNION {[1..n -> Nat] : n \in 1..2}; x \cap Nat; x \ Nat;
    IF Cardinality(x) < 5 THEN <<SUBSET x, [x -> {1, 2}], x \X x, [b : x, a : x]>> ELSE 0;
    x[y]; DOMAIN x; [x EXCEPT ![y] = <<@>>]; x :> y; x @@ y; [n \in x |-> y]; [b |-> x, a |-> y];
    CHOOSE n \in x : n # y; {<<y, n>> : n \in x}; {n \in x : n = y};
    {n \in x : n.a = y}; \E n \in x : n.a = 1 /\ n.b = y; \A n \in x : n[1] = y => FALSE;
    [a |-> "a"] \in x; Cardinality({n \in x : n.a = y}); Quantify(x, LAMBDA n : n = y);
    Len(x); Head(x); Tail(x); Append(x, y); x \o y; SubSeq(x, y, 2); SubSeq(x, 2, y);
    SelectSeq(x, LAMBDA n : n = y); Last(x); Front(x); RemoveAt(x, y); IsPrefix(x, y);
    Contains(x, y); ToSet(x); Range(x); SetToSeq(x); BagToSet(x); Max(x); Min(x); FlattenSet(x);
    SumSet(x); SumFunction(x); FoldSet(LAMBDA n, r : <<n, r>>, y, x);
    ReduceSet(LAMBDA n, r : <<n, r>>, x, y); FoldFunction(LAMBDA n, r : <<n, r>>, y, x);
    FoldFunctionOnSet(LAMBDA n, r : <<n, r>>, 0, x, y); FoldSeq(LAMBDA n, r : <<n, r>>, y, x);
    FoldLeft(LAMBDA r, n : <<n, r>>, y, x); Reverse(x); ToString(x); Assert(x, y);
    IsFiniteSet(x); IsInjective(x); IsStrictPrefix(x, y); Restrict(x, y); Remove(x, y);
    SelectInSeq(x, LAMBDA n : n = y); SelectLastInSeq(x, LAMBDA n : n = y); Cons(y, x);
    FoldRight(LAMBDA n, r : <<n, r>>, x, y);
    MapThenFoldSet(LAMBDA n, r : <<n, r>>, y, LAMBDA n : {n}, LAMBDA s : CHOOSE n \in s : TRUE, x);
    x ^ y; SymDiff(x, y); IF Cardinality(x) < 5 THEN kSubset((y % 5) - 1, x) ELSE 0; kSubset(2, 1..(y % 9));
    MapThenSumSet(LAMBDA n : n + y, x); SortSeq(x, LAMBDA m, n : m > n \/ m = y);
    SetToSortSeq(x, LAMBDA m, n : m % 3 < n % 3); InsertAt(x, y, 7); ReplaceAt(x, y, 7);
    FlattenSeq(x); FlattenSeq(<<x, y, x>>); SelectInSubSeq(x, y, 2, LAMBDA n : n = 2);
    SelectLastInSubSeq(x, 2, y, LAMBDA n : n # 0); <<x, 1 \div y>>[1]; [a |-> x, b |-> y].b;
    [x EXCEPT ![y] = 1, ![2] = <<@>>]; [x EXCEPT ![1] = y, ![2] = @ + 1, ![y] = 5];
    [<<x, x>> EXCEPT ![y].a = @ + 1, ![y].b = <<@>>, ![y].a = @ * 2]; (y :> 0) @@ x; x @@ (y :> 0);
    {<<n, x[n]>> : n \in DOMAIN x}; \E n \in x : y > 0 /\ n = y;
    \A m, n \in 1..(x % 3) : m <= n /\ y > 1 => m = n;
    RestrictDomain(x, LAMBDA n : n # y); RestrictValues(x, LAMBDA n : n # y); TLCCache(x + y, 1 \div 0);
    Pointwise(x, y, LAMBDA m, n : <<m, n>>); Pointwise(x, x, LAMBDA m, n : m + y);
    ChooseUnique(x, LAMBDA n : n # y); RemoveFirstMatch(x, LAMBDA n : n # y);
    IF Cardinality(x) < 5 THEN SeqOf(x, (y % 5) - 1) ELSE 0;
    SetToBag(x); BagIn(y, x); CopiesIn(y, x); BagCardinality(x); x (+) y; x (-) y; BagAdd(x, y);
    BagRemove(x, y); FoldBag(LAMBDA r, n : IF r = y THEN <<n>> ELSE <<n, Len(r)>>, y, x)
"""


@pytest.mark.slow
@pytest.mark.parametrize(
    "pairs",
    [12, pytest.param(50, marks=pytest.mark.slow), long(150)],
    ids=["sampled", "optimised", "many"],
)
def test_operators_on_values_of_all_kinds(pairs: int) -> None:
    """Each has the reference's value, or fails as it does."""
    expressions = [text.strip() for text in EXPRESSIONS.split(";")]
    steps = [
        f"(op = {index} /\\ x' = ({text}) /\\ UNCHANGED <<y, op>>)"
        for index, text in enumerate(expressions)
    ]
    lines = ["CONSTANTS m1, t_1, u_1", "VARIABLES x, y, op", "Next == " + " \\/ ".join(steps)]
    lines.append(f"Init == op = 0 /\\ y = 0 /\\ x = << {VALUES.replace(';', ',')} >>")
    module = module_text("\n".join(lines), LIBRARY)
    config = "CONSTANTS m1 = m1 t_1 = t_1 u_1 = u_1 INIT Init NEXT Next"
    rng = random.Random(0)
    wrong = []
    with explore(module, config, Tuning(busy_runs=0), Limits(max_depth=0)) as (exploration, _):
        if pairs >= 50:
            exploration.machine.optimise()
        evaluator = exploration.evaluator
        ((values, _, _),) = exploration.states()
        for index, step in enumerate(exploration.model.actions[0].term.operands[0].operands):
            term = step.operands[1].operands[1]
            seconds = values if any(name.data.name == "y" for name in term.free) else [0]
            operands = list(itertools.product(values, seconds))
            for x, y in rng.sample(operands, min(pairs, len(operands))):
                state = x, y, index
                try:
                    expected = [evaluator.evaluate(term, state)]
                except EvaluationError:
                    expected = None
                rows = expand(exploration, state)
                found = None if rows is None else list(map(exploration.machine.decode_row, rows))
                actual = None if found is None else [found[0][0] if found else x]
                if actual != expected:
                    wrong.append(f"{expressions[index]} for {show(x)}, {show(y)}: {actual}")
    assert not wrong, "\n".join(wrong[:40])


# what the machine code does itself

MESSAGES = r"""
CONSTANT Nodes
VARIABLES sent, round, bag
RECURSIVE Sum(_)
Sum(S) == IF S = {} THEN 0 ELSE LET n == CHOOSE n \in S : TRUE IN round[n] + Sum(S \ {n})
Message == [type : {"ask"}, from : Nodes, round : Nat] \cup [type : {"vote"}, from : Nodes, to : Nodes]
Init == sent = {} /\ round = [n \in Nodes |-> 0] /\ bag = <<>>
Ask(n) == /\ round[n] < 2
          /\ round' = [round EXCEPT ![n] = @ + 1]
          /\ sent' = sent \cup {[type |-> "ask", from |-> n, round |-> round'[n]]}
          /\ UNCHANGED bag
Vote(n) == \E m \in sent :
    /\ m.type = "ask"
    /\ ~\E v \in sent : v.type = "vote" /\ v.from = n
    /\ sent' = sent \cup {[type |-> "vote", from |-> n, to |-> m.from]}
    /\ UNCHANGED <<round, bag>>
RECURSIVE Record(_, _, _)
Record(n, S, total) == IF S = {} THEN bag' = (n :> total) @@ bag
                       ELSE \E k \in S : Record(n, S \ {k}, total + Sum({k}))
Win(n) == /\ \A k \in Nodes : [type |-> "vote", from |-> k, to |-> n] \in sent \/ k = n
          /\ ~ENABLED Ask(n)
          /\ Record(n, Nodes, 0)
          /\ UNCHANGED <<sent, round>>
Next == \E n \in Nodes : Ask(n) \/ Vote(n) \/ Win(n)
Inv == /\ sent \subseteq Message
       /\ \A m \in sent : m.type = "ask" => m.round <= round[m.from]
Swaps == Permutations(Nodes)
View == <<sent, round>>
"""


@pytest.mark.mostly_slow(every=2)
@pytest.mark.parametrize(
    "setting",
    ["SYMMETRY Swaps", "SYMMETRY Swaps VIEW View", pytest.param("", marks=pytest.mark.slow)],
)
def test_a_usual_spec_needs_no_fall_back(setting: str) -> None:
    config = f"CONSTANT Nodes = {{a, b, c}} INIT Init NEXT Next INVARIANT Inv {setting}"
    exploration = compare(module_text(MESSAGES), config + " CHECK_DEADLOCK FALSE")
    assert exploration
    assert (exploration.machine.fallback.evaluations, exploration.machine.fallback.expansions) == (
        0,
        0,
    )


@pytest.mark.slow
def test_optimised_code() -> None:
    config = "CONSTANT Nodes = {a, b, c} INIT Init NEXT Next CHECK_DEADLOCK FALSE SYMMETRY Swaps"
    assert compare(module_text(MESSAGES), config, Tuning(busy_runs=0))


SPECIAL = {
    "the level": 'Next == TLCGet("level") < 5 /\\ x\' = x + TLCGet("level")',
    "the level in a view": 'Next == TLCGet("level") < 5 /\\ x\' = x\nView == <<x, TLCGet("level")>>',
    "the level in a constraint": 'Next == x\' \\in {x + 1, x + 2}\nBound == TLCGet("level") < 4',
    "numbers of 32 bits": "Next == x < 1000000000 /\\ x' \\in {x * 1400 + 1, 2147483647 - x}",
    "new strings": 'Next == \\E s \\in {"b", "a"} : Len(ToString(x)) < 12 /\\ x\' = ToString(x) \\o s',
    "an argument that is not needed": "RECURSIVE F(_, _)\n"
    "F(n, bad) == IF n = 0 THEN 1 ELSE F(n - 1, bad)\nNext == x < 3 /\\ x' = x + F(20, 1 \\div (x - x))",
    "a default that is needed at last": "RECURSIVE F(_, _)\n"
    "F(n, d) == IF n = 0 THEN 1 ELSE IF n = 1 THEN d ELSE F(n - 2, d)\n"
    "Next == \\E k \\in 1..2 : x' = x + F(x + k, k \\div (5 - x))",
    "a partly defined function": "RECURSIVE F(_, _)\n"
    "F(n, f) == IF n = 0 THEN 0 ELSE f[n] + F(n - 1, f)\n"
    "Next == x' = x + 1\nInv == F(x, [i \\in 1..9 |-> 6 \\div (4 - i)]) < 99",
    "an infinite argument": "RECURSIVE F(_, _)\n"
    "F(n, S) == IF n \\in S THEN 1 + F(n - 1, S) ELSE 0\nNext == x < 9 /\\ x' = F(x, Nat)\nInv == F(x, Nat) > 0",
    "deep recursion": "RECURSIVE F(_)\n"
    "F(n) == IF n = 0 THEN 0 ELSE 1 + F(n - 1)\nNext == x = 0 /\\ x' = F(x + 5000)",
    "endless recursion": "RECURSIVE F(_)\nF(n) == 1 + F(n + 1)\nNext == x' = F(x)",
    "endless recursion of an action": "RECURSIVE A(_)\nA(n) == IF n < 0 THEN x' = n ELSE A(n + 1)\nNext == A(x)",
    "deep recursion of an action": "RECURSIVE A(_)\n"
    "A(n) == IF n = 0 THEN x' = x + 1 ELSE A(n - 1)\nNext == x < 5 /\\ A(400 * x)",
    "composition": "Next == x < 4 /\\ ((x' \\in {x + 1, x + 2}) \\cdot (x' = x + 1))",
    "nested composition": "A == x' \\in {x, x + 1} /\\ (x < 9 \\/ x < 5)\nNext == (A \\cdot A) \\cdot (A \\cdot A)",
    "a field as the next value": "Next == \\E m \\in {[a |-> 1, b |-> x + 1], [a |-> 2, b |-> 9]} :\n"
    "  m.a = 1 /\\ x' = m.b /\\ x < 3\nInv == ENABLED (\\E m \\in {[a |-> x + 7]} : x' = m.a)",
    "many successors": "Next == x = 0 /\\ x' \\in 1..2500",
    "a register": "Next == x < 3 /\\ TLCSet(1, x) /\\ x' = TLCGet(1) + 1",
}


SLOW_CASES = [pytest.param(name, marks=pytest.mark.slow) for name in SPECIAL if "recursion" in name]


@pytest.mark.parametrize(
    "name", [*(name for name in SPECIAL if "recursion" not in name), *SLOW_CASES]
)
def test_special_cases(name: str) -> None:
    text = SPECIAL[name]
    config = "INIT Init NEXT Next CHECK_DEADLOCK FALSE"
    for setting in ("VIEW View", "CONSTRAINT Bound", "INVARIANT Inv"):
        config += f" {setting}" * (f"{setting.split()[1]} ==" in text)
    assert compare(module_text(f"VARIABLE x\nInit == x = 0\n{text}"), config)


@pytest.mark.parametrize("value", ['TLCGet("action")', "<<Nat>>"])
def test_what_only_the_reference_search_can_do(value: str) -> None:
    module = module_text(f"VARIABLE x\nInit == x = 0\nNext == x' = {value}")
    with pytest.raises(NotCompilable), explore(module, "INIT Init NEXT Next"):
        pass
