"""Simplification never removes an evaluation error.

The interpreter runs after constants are folded, so it is no witness. Each expression is compared
with one in which variables hide the constants.
"""

from __future__ import annotations

import re
from pathlib import Path
from random import Random

import pytest
from tiers import chunks
from written import check_both, write

import spectrace
from spectrace.core.base.source import Source
from spectrace.core.engines.python.compiled import CompiledInstance
from spectrace.core.spec.instantiate import quorums
from spectrace.core.spec.instantiate.bind import bind
from spectrace.core.spec.language.load import load_model
from spectrace.core.spec.lower.lowering import lower
from spectrace.core.spec.semantics.initial import initial_states
from spectrace.core.spec.semantics.interpreter import EvaluationScope, evaluate, successors
from spectrace.core.spec.typed import ir

pytestmark = pytest.mark.verdict
DECLARATIONS = """
var x: 0..1 in {0, 1}
var no_set: set[0..9] = {}
var no_seq: seq[0..9, 1] = []
var no_bag: bag[0..9, 1] = {}
var no_value: (0..9)? = none
var zero: 0..9 = 0
var yes: bool = true
def first(a: int, b: int) = a
def ignore(s: set[0..9]) = true
def down(n: 0..1, a: 0..9): 0..9 = 0 if n == 0 else down(n - 1, a)
"""
CONSTANTS = {"no_set": "{}", "no_seq": "[]", "no_value": "none", "zero": "0", "yes": "true"}
# By result: Bool, Number, Set, seQuence. A capital letter is a hole, and `$` a new name.
TEMPLATES = {
    "B": """yes; N in S; N not in Q; N == N; N < N; S == S; Q == Q; S subset S; B and B; B or B;
        not B; B implies B; forall $ in S. B; exists $ in S. B; exists $ in Q. B; ignore(S);
        no_value in S; (N, N) in {(N, 0)}; starts_with(Q, Q); S in subsets(S); N in N..N;
        S in {S}; no_value == N; forall $ in Q. $ + N > 0; zip(Q, Q) == zip(Q, Q)""",
    "N": """zero; 1 // x; N * N; N - N; len(S); len(Q); sum(N for $ in S); sum(Q); (N, N)[0];
        first(N, N); down(1, N); N if B else N; max(N for $ in S); count(no_bag, N); N % 1;
        last(Q); Q[N]; min(S); only(S); the(no_value); sum($ + N for $ in Q)""",
    "S": """no_set; no_set; {N}; S | S; S & S; S - S; S if B else S; {N for $ in S if B};
        {z$ for $ in S if B for z$ in S}; elems(Q); union({S}); union(S for $ in S); N..N;
        indices(Q); keys({$: N for $ in 0..1}); intersection({S, S})""",
    "Q": """no_seq; no_seq; [N]; Q + Q; Q[N:]; Q[:N]; Q if B else Q; [N for $ in Q if B];
        [z$ for $ in Q for z$ in Q]; reversed(Q); sorted(S); [$ + N for $ in Q];
        [z$ for $, z$ in enumerate(Q)]""",
}
RULES = {kind: [x.strip() for x in text.split(";")] for kind, text in TEMPLATES.items()}
LEAVES = {
    "B": ["yes", "1 // x > 0"],
    "N": ["zero", "zero", "1 // x"],
    "S": ["no_set", "no_set if 1 // x > 0 else no_set"],
    "Q": ["no_seq", "no_seq[:0 // x]"],
}


def draw(rng: Random, kind: str, depth: int) -> str:
    is_leaf = depth == 0 or rng.random() < 0.15
    rule = rng.choice((LEAVES if is_leaf else RULES)[kind])
    rule = rule.replace("$", f"v{rng.randrange(10**9)}")
    filled = re.sub(r"\b[BNSQ]\b", lambda hole: draw(rng, hole[0], rng.randrange(depth)), rule)
    return f"({filled})"


def reveal(text: str) -> str:
    """The text with constants for the variables that hide them."""
    return re.sub(r"\w+", lambda word: CONSTANTS.get(word[0], word[0]), text)


def outcomes(condition: str) -> list[str]:
    """For x = 0 and x = 1: the value, on which the interpreter and the compilers must agree."""
    text = f"protocol p{DECLARATIONS}action A\n    require {condition}\n"
    instance = bind(load_model(Source("p.spec", text)))
    (action,) = instance.actions
    (lowered,) = lower(instance).actions
    compiled = CompiledInstance(instance)
    values = []
    for state in sorted(initial_states(instance), key=lambda state: state["x"]):
        value = describe(list(successors(instance, action, state)))
        assert describe(list(compiled.successors(action, state))) == value, condition
        scope = EvaluationScope(instance, state)
        blocking = next((s for s in lowered.body if not evaluate(s.cond, {}, scope)), None)
        assert {ir.Check: "error", ir.Require: "false"}.get(type(blocking), "true") == value
        values.append(value)
    return values


def describe(steps: list) -> str:
    return "false" if not steps else "error" if steps[0].fault else "true"


@pytest.mark.slow
@pytest.mark.parametrize("chunk", chunks(10))
def test_constants_give_what_variables_give(chunk: int) -> None:
    rng = Random(chunk)
    errors = 0
    for _ in range(80):
        hidden = draw(rng, "B", 3)
        expected = outcomes(hidden)
        try:
            assert outcomes(reveal(hidden)) == expected, hidden
        except spectrace.SpecErrors:  # such as a part of `[]`
            continue
        errors += "error" in expected
    assert errors > 20


FAILING_SET = "(no_set if 1 // x > 0 else no_set)"
MESSAGES = "message M(v: 0..1)\nsingle process P\n    on M(_)\n        pass\n"
PLACES = {
    "element": "invariant I: 1 // x not in no_set",
    "collection": "invariant I: no_value not in {1 // x}",
    "number without a type": "invariant I: sum(last([]) for k in 0..x) < last([]) + 1",
    "least of no type": "invariant I: min(x for k in last([])) < 1",
    "bool without a type": "invariant I: not last([])",
    "choice": f"action A\n    choose k in {FAILING_SET}\n    zero := 1",
    "loop": f"action A\n    for k in {FAILING_SET}\n        pass",
    "enabled": f"{MESSAGES}invariant I: not enabled M(1 // x)",
    "bound": f"{MESSAGES}action A\n    pass\ninstance i: network bag, bound not sent M(1 // x) or yes'",
    "identity": "type P = 0..1\nprocess P\n    def up() = true\ninvariant I: up(1 // x)",
    "discard": """message M(v: 0..1)
single process P
    var q: seq[R, 1] = []
    action A
        send M(0)
    on M(_)
        discard always_true(q[0].a)
        pass
record R(a: bool)
def always_true(a: bool) = true""",
}


@pytest.mark.mostly_slow(every=3)
@pytest.mark.parametrize("place", PLACES)
def test_an_error_in_an_unused_operand(place: str, tmp_path: Path) -> None:
    text = re.sub("no_set|no_value", lambda word: CONSTANTS[word[0]], PLACES[place])
    file = write(tmp_path, f"{DECLARATIONS}{text}\n")
    assert check_both(file, deadlock=False).verdict == "spec_fault"


@pytest.mark.parametrize(
    "condition",
    [
        "exists q: Q. (forall n in q. n != root) or 1 // x > 0",
        "forall q: Q. (exists n in q. n == root) and 1 // x > 0",
        "forall q: Q. (exists n in q. n != root) or 1 // x > 0",
        "exists q: Q. (exists n in q. n == root) implies 1 // x > 0",
        "exists q: Q. (exists m: N. forall n in q. n != m) or 1 // x > 0",
        "exists q: Q. (forall n in q. 1 // x > 0 or true) or true",
        "exists q: Q. is_empty(q) or 1 // x > 0",
    ],
)
def test_counted_quorums_fail_as_listed_ones_do(
    condition: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    text = f"""protocol p
sort N
quorum Q of N
param root: N
var x: 0..1 = 0
def is_empty(s: set[N]) = s == {{}}
action A
    require {condition}
instance i: N = 3
"""

    def outcome() -> str:
        instance = bind(load_model(Source("p.spec", text)))
        state = next(iter(initial_states(instance)))
        return describe(list(successors(instance, instance.actions[0], state)))

    listed = outcome()
    monkeypatch.setattr(quorums, "MAX_LISTED_IDENTITIES", 0)
    assert outcome() == listed


def test_a_long_literal_is_one_constant(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("spectrace.core.spec.instantiate.folding.FOLD_LIMIT", 2)
    text = "protocol p\nvar x: 0..9 = 0\ninvariant I: x in {0, 3, 6, 9}\n"
    (invariant,) = bind(load_model(Source("p.spec", text))).properties
    assert invariant.expr.args[1].value == {0, 3, 6, 9}
