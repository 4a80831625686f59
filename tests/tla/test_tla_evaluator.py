"""The reference evaluator of TLA+. `exports/test_tla_input.py` has TLC confirm the same cases."""

from __future__ import annotations

import pickle
from pathlib import Path

import pytest
from tla_actions import CASES, COUNT, KEEP, Case
from tla_text import evaluator_for, value_of

from spectrace.core.base.meter import Meter, WorkLimitExceeded
from spectrace.core.engines.python.tla import TlaSearchOptions, search
from spectrace.core.tla.language.load import load
from spectrace.core.tla.semantics import builtins
from spectrace.core.tla.semantics.context import EvaluatorOptions
from spectrace.core.tla.semantics.errors import AssertionFailed, EvaluationError
from spectrace.core.tla.semantics.evaluator import Evaluator
from spectrace.core.tla.semantics.library import find_implementation
from spectrace.core.tla.semantics.printing import show
from spectrace.core.tla.semantics.terms import Kind, walk

CLAIMS = sorted((Path(__file__).parent / "claims").glob("*.tla"))
NEED_MORE_THAN_A_CLAIM = {"Reals", "Toolbox", "Statistics", "CSV", "GraphViz"}


def load_claims(path: Path):
    has_constants = "CONSTANTS" in path.read_text(encoding="utf-8")
    return load(path, config_text="CONSTANTS m1 = m1 m2 = m2" if has_constants else "").model


def run(case: Case, **options):
    return search(evaluator_for(*case.texts), TlaSearchOptions(**options))


@pytest.mark.parametrize("path", CLAIMS, ids=lambda path: path.stem)
def test_claims_hold(path: Path) -> None:
    model = load_claims(path)
    evaluator = Evaluator(model)
    assert len(model.assumptions) == path.read_text(encoding="utf-8").count("\nASSUME")
    assert [str(c.location) for c in model.assumptions if not evaluator.holds(c.term)] == []


@pytest.mark.slow
def test_every_builtin_is_implemented_and_every_pure_one_has_a_claim() -> None:
    terms = walk(claim.term for path in CLAIMS for claim in load_claims(path).assumptions)
    used = {term.data for term in terms if term.kind in (Kind.BUILTIN, Kind.EFFECT)}
    unused = set()
    for module in builtins.MODULES:
        for builtin in builtins.defined_in(module).values():
            find_implementation(builtin.key)
            if not (builtin.impure or module in NEED_MORE_THAN_A_CLAIM or builtin.key in used):
                unused.add(builtin.name)
    assert unused == {
        "JsonDeserialize",
        "ndJsonDeserialize",
        "ToTrace",
        "NodesOfDirectedMultiGraph",
    }
    for module, _, name in (key.partition("!") for key in builtins.OVERRIDDEN):
        assert name in builtins.defined_in(module)


@pytest.mark.parametrize("name", CASES)
def test_outcome_and_counts(name: str) -> None:
    case = CASES[name]
    result = run(case)
    assert result.outcome == case.outcome
    if case.outcome == "complete":
        assert (result.distinct, result.generated) == (case.distinct, case.generated)


@pytest.mark.parametrize(
    ("expression", "message"),
    [
        ("2147483647 + 1", "overflow"),
        ("-2147483647 - 2", "overflow"),
        ("2^2000000000", "overflow"),
        ("0^0", "undefined"),
        ("1 % 0", "positive"),
        ("1 + TRUE", "expected a number, but found the Boolean TRUE"),
        ("IF 1 THEN 2 ELSE 3", "expected TRUE or FALSE"),
        ("0 = FALSE", "cannot compare"),
        ('<<>> = "none"', "cannot compare the sequence"),
        ('"a" \\in {1, 2}', "cannot compare"),
        ('"a" \\in Nat', "cannot decide"),
        ("t_1 = 1", "cannot compare the model value"),
        ('[a |-> {1}] = [a |-> {"b"}]', 'the number 1 with the string "b", in [a |-> {1}] and'),
        ("[a |-> 1] = <<1, 2>>", "cannot compare the record"),
        ("<<1>> = (m1 :> 1)", "cannot compare the sequence"),
        ("<<TRUE>> \\in {<<n>> : n \\in 1..20}", "cannot compare the Boolean"),
        ('(1 :> 2) @@ ("a" :> 2)', "cannot compare"),
        ('[(2 :> 1) EXCEPT !["a"] = 0]', "cannot compare"),
        ("{a : <<a, b>> \\in {<<1>>}}", "<<a, b>> does not match <<1>>"),
        ("CHOOSE <<a>> \\in Nat \\cap {1} : TRUE", "expected a function"),
        ("[<<a, b>> \\in Seq(Nat) |-> a][<<1, 2, 3>>]", "does not match"),
        ("1 \\in 2", "expected a set"),
        ("<<1>>[2]", "2 is not in the domain"),
        ("[a |-> 1].b", 'no field b, only {"a"}'),
        ("Head(<<>>)", "Head of the empty sequence"),
        ("Len([a |-> 1])", "expected a sequence"),
        ("SubSeq(<<1>>, 1, 2)", "positions 1..2"),
        ("CHOOSE n \\in 1..2 : n > 2", "no element"),
        ("\\E n \\in Nat : n = 1", "infinite set Nat"),
        ("{n \\in Nat : n < 1} = {0}", "cannot enumerate"),
        ("{n \\in Nat : n > 0} = Nat \\ {0}", "cannot enumerate"),
        ("[n \\in Nat |-> n] = [n \\in Nat |-> n + 0]", "cannot enumerate"),
        ("IsFiniteSet({n \\in Nat : n < 1})", "cannot decide"),
        ("Cardinality(SUBSET (1..40))", "overflow"),
        ("TLCGet(3)", "register 3 has no value"),
        ("LET RECURSIVE F(_) F(n) == F(n + 1) + 1 IN F(0)", "too deep"),
        ("LET RECURSIVE F(_, _) F(n, e) == IF n = 0 THEN e ELSE F(n - 1, e) IN F(2, 1 % 0)", "%"),
    ],
)
def test_errors_say_what_and_where(expression: str, message: str) -> None:
    with pytest.raises(EvaluationError) as caught:
        value_of(expression)
    assert message in caught.value.text
    assert caught.value.place == "Test.tla:4"


def test_ksubset_has_an_order_of_its_own() -> None:
    pairs = "kSubset(2, 5..8)"
    chosen = f"CHOOSE s \\in {pairs} : SumSet(s) = 13"
    folded = f"FoldSet(LAMBDA s, r : Append(r, Max(s)), <<>>, {pairs})"
    value = value_of(f"<<{chosen}, {folded}>>", "Integers, Sequences, FiniteSetsExt")
    assert value == ({6, 7}, (6, 7, 7, 8, 8, 8))


def test_tlccache_evaluates_a_constant_once() -> None:
    lines: list[str] = []
    text = "{TLCCache(Print(1, 2), 0) + n : n \\in 1..3}"
    options = EvaluatorOptions(print=lines.append)
    assert value_of(text, "Integers, TLC, TLCExt", options) == {3, 4, 5}
    assert len(lines) == 1


def test_an_invariant_counts_its_own_state() -> None:
    counted = 'Inv == TLCGet("distinct") = x + 1'
    case = Case(rf"x < 3 /\ {COUNT}", "", definitions=counted, config="INVARIANT Inv")
    assert run(case).outcome == "deadlock"


def test_an_assertion_shows_its_message() -> None:
    with pytest.raises(AssertionFailed, match='<<"bad", 1>>'):
        value_of('Assert(1 > 2, <<"bad", 1>>)')


def test_a_missing_next_value_names_action_and_variable() -> None:
    result = run(Case("Step", "error", definitions="Step == x' = 1"))
    assert result.error.text == "the action Step gives no next value to y"
    assert "UNCHANGED" in result.error.hint


def test_an_action_that_recurses_for_ever_is_an_error() -> None:
    endless = "RECURSIVE A(_)\nA(n) == FALSE \\/ ((\\E k \\in {1} : A(n + k)) /\\ y' = 1)"
    assert "too deep" in run(Case("A(0)", "", definitions=endless)).error.text


def test_values_are_shown_in_tla_syntax_and_survive_pickling() -> None:
    text = r'<<[a |-> {1, 2}], (m1 :> "q\"\\" @@ m2 :> ""), ("a b" :> FALSE), <<>>>>'
    value = value_of(text.replace(">>>>", ">> >>"))
    assert show(value) == text
    assert pickle.loads(pickle.dumps(value)) == value


def test_deep_recursion_and_shared_definitions_are_cheap() -> None:
    assert (
        value_of("LET RECURSIVE F(_) F(n) == IF n = 0 THEN 0 ELSE F(n - 1) + 1 IN F(3000)") == 3000
    )
    chain = " ".join(f"a{n + 1} == (a{n} + a{n}) % 7" for n in range(60))
    assert value_of(f"{{LET a0 == n {chain} IN a60 : n \\in 1..2}}") == {1, 2}


def test_a_huge_set_is_enumerated_one_by_one_and_metered() -> None:
    assert value_of("CHOOSE f \\in [1..40 -> 0..1] : f[40] = 1") == (0,) * 39 + (1,)
    with pytest.raises(WorkLimitExceeded), Meter(1000).running():
        value_of("\\A f \\in [1..40 -> 0..1] : f[1] + f[2] < 3")


def test_steps_have_their_action_and_arguments_in_tlcs_order() -> None:
    case = Case(
        r"\E a \in 1..2, b \in 3..4 : Set(a, b)", "", definitions="Set(a, b) == x' = a /\\ y' = b"
    )
    steps = evaluator_for(*case.texts).successors((0, 0))
    assert {step.action for step in steps} == {"Set"}
    assert [step.arguments for step in steps] == [(1, 3), (2, 3), (1, 4), (2, 4)]


def test_composition_hides_the_state_in_between() -> None:
    double = r"(x' = x + 1 /\ y' = x) \cdot (x' = (2 * x) % 5 /\ y' = y)"
    evaluator = evaluator_for(*Case(double, "").texts)
    assert [step.state for step in evaluator.successors((1, 0))] == [(4, 1)]
    assert evaluator.holds(evaluator.model.next, (1, 0), (4, 1))
    assert not evaluator.holds(evaluator.model.next, (1, 0), (2, 1))


def test_subseteq_assigns() -> None:
    result = run(Case(r"x' \subseteq 1..2 /\ y' = y", "", init=r"x = {} /\ y = 0"))
    assert (result.distinct, result.generated) == (4, 17)


def test_level_trace_and_exit() -> None:
    definitions = 'X == INSTANCE TLCExt\nInv == TLCGet("level") = x + 1 /\\ Len(X!Trace) = x + 1'
    stopping = rf'{COUNT} /\ TLCSet("exit", x = 3)'
    result = run(Case(stopping, "", definitions=definitions, config="INVARIANT Inv"))
    assert (result.outcome, result.stopped_by, result.distinct) == ("limit", "exit", 5)


def test_a_trace_is_shortest_and_limits_are_reported() -> None:
    jumps = r"\E n \in {1, 3} : x' = x + n /\ y' = y"
    result = run(Case(jumps, "", definitions="Inv == x # 7", config="INVARIANT Inv"))
    assert [step.state[0] for step in result.trace] == [0, 1, 4, 7]
    assert run(Case(jumps, ""), max_states=10).stopped_by == "states"
    assert run(Case(jumps, ""), max_depth=2).levels == [1, 2, 3]


def test_the_graph_has_every_edge_within_the_constraint() -> None:
    case = Case(rf"({COUNT}) \/ {KEEP}", "", definitions="C == x < 2", config="CONSTRAINT C")
    result = run(case, keep_graph=True)
    assert [[target for target, _ in edges] for edges in result.edges] == [[1, 0], [1]]
    assert result.cut == 1


def test_a_quiet_copy_prints_nothing() -> None:
    lines: list[str] = []
    case = Case(rf"PrintT(<<x>>) /\ {KEEP}", "")
    evaluator = evaluator_for(*case.texts, EvaluatorOptions(print=lines.append))
    for each in (evaluator, evaluator, evaluator.copy(quiet=True)):
        each.successors((0, 0))
    assert lines == ["<<0>>"] * 2


def test_an_infinite_set_is_named_in_tla_syntax() -> None:
    with pytest.raises(EvaluationError) as caught:
        value_of('CHOOSE s \\in Seq(Nat \\X BOOLEAN \\X {<<"a", [b |-> 1]>>}) : TRUE')
    assert 'Seq((Nat \\X {FALSE, TRUE} \\X {<<"a", ("b" :> 1)>>}))' in str(caught.value)
