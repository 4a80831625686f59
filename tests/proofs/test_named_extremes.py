"""A `min` or `max` gets a name only if it has one value in its whole statement."""

from dataclasses import replace
from textwrap import indent

import pytest
from short_tries import list_unproved

import spectrace
from spectrace.core.interface.spec import ir
from spectrace.proofs.smt.plan import PRESERVED
from spectrace.proofs.smt.unbounded import steps
from spectrace.proofs.smt.unbounded.extremes import ExtremeNamer

pytestmark = pytest.mark.verdict

SPEC = """message Note(n: 0..3)
var s: set[0..3] = {1, 2}
var n: 0..9 = 0
var done: bool = false
def above(n_: int, k: int) = max(s | {n_}) + k
def top(k: int) = max(s | {k})
def down(k: int): int = max(s) if k <= 0 else down(k - 1)
single process Reader
    on Note(_)
        pass
action Step
    require not done
    done := true
    send Note(1)
BODY
invariant Same: done implies n == RESULT
terminal: true
"""
STATEMENTS = {  # with the number of names, and the value of n afterwards
    "none": ("n := len(s)", 0, 2),
    "twice the same": ("n := max(s) + max(s) + min(s)", 2, 5),
    "option": ("n := the(max({none, 1}))", 1, 1),
    "tuple": ("n := max({(x, 0) for x in s})[0]", 0, 2),
    "under a let": ("n := (let k = 3. max(s | {k}))", 1, 3),
    "in a definition": ("n := above(3, 1)", 1, 4),
    "in an argument": ("n := above(min(s), 1)", 2, 3),
    "in a recursion": ("n := down(2)", 0, 2),
    "bound name": ("n := sum(max({x, 0}) for x in s)", 0, 3),
    "bound argument": ("n := sum(top(x) for x in {0, 3})", 0, 5),
    "beside a bound name": ("n := sum(max(s) + x for x in s)", 1, 7),
    "chosen name": ("choose x in s where max({x, 0}) == 1\nn := x", 0, 1),
    "in a loop": ("for x in 0..1\n    n := 2 * n + max(s)", 1, 6),
    "name of a loop": ("for x in 0..1\n    n := 2 * n + max({x + 1})", 0, 4),
    "changed in a loop": ("for x in 0..1\n    n := max({n}) + x + 1", 0, 3),
    "sent in a loop": (
        "for x in 2..3\n    n := max({m.n for m in sent Note})\n    send Note(x)",
        0,
        2,
    ),
}


@pytest.mark.parametrize("name", STATEMENTS)
def test_a_statement_means_the_same_after_the_lets_of_its_extremes(name):
    body, count, value = STATEMENTS[name]
    text = SPEC.replace("BODY", indent(body, "    ")).replace("RESULT", str(value))
    model = spectrace.bind(text).model
    step = next(x for x in model.actions if x.name == "Step")
    namer = ExtremeNamer(model)
    named = namer.rewrite(step.body[3])
    lets = [ir.LetStmt(local.name, extreme) for extreme, local in namer.names.items()]
    assert len(lets) == count
    assert all(x.name in repr((named, *namer.names)) for x in lets)
    changed = replace(step, body=(*step.body[:3], *lets, named, *step.body[4:]))
    actions = tuple(changed if x is step else x for x in model.actions)
    result = spectrace.check(replace(model, actions=actions), engine="python", audit=False)
    assert result.verdict == "holds", str(result)


LEVELS = """param most: int = 2
assume most >= 1
type Level = 0..most
var seen: set[Level] = {1}
var n: int = 1
lemma One: seen == {1}
action Step
"""
NUMBERS = {
    "let": "let top = max(seen)\n    n := top + 0",
    "option": "let top = max(x if x > 0 else none for x in seen)\n    n := the(top) + 0",
    "absent": "let top = max(x if x > 1 else none for x in seen)\n    n := 1 if top == none else 0",
    "pairs": "let top = max(x for x in seen)\n    n := max({(n - 5, 0), (top, 0)})[0]",
    "only": "n := only(seen) + 0",
}


@pytest.mark.parametrize("name", NUMBERS)
@pytest.mark.parametrize(("claim", "unproved"), [("n == 1", set()), ("n == 0", {PRESERVED})])
def test_a_named_number_has_its_value(name, claim, unproved):
    start = LEVELS.replace("int = 1", f"int = {claim[-1]}")
    assert list_unproved(f"{start}    {NUMBERS[name]}\ninvariant Claim: {claim}\n") == unproved


@pytest.mark.parametrize(
    "number", ["max(seen) - 1", "max(seen) - 1 if n > 0 else 0", "only(seen) - 1"]
)
def test_a_claim_can_compute_with_an_extreme(number):
    assert list_unproved(f"{LEVELS}    n += 1\ninvariant Claim: ({number}) + n == n\n") == set()


KEYS = """param most: int = 2
assume most >= 1
type Level = 0..most
var seen: set[Level] = {1}
var marks: map Level -> bool = {x: true for x in Level}
var n: int = 0
lemma Some: 1 in seen and 0 not in seen
lemma Marked: forall x in Level. marks[x]
action See(x: Level)
    require x > 0
    seen += {x}
    n += 1
invariant Claim: """


@pytest.mark.parametrize(
    "claim",
    ["(max(seen) - 1) + n < n + most", "(max(seen) if n > 0 else 1) + n > n"],
    ids=["shifted", "branch"],
)
def test_an_extreme_has_a_term_whatever_its_set(claim):
    assert list_unproved(f"{KEYS}{claim}\n") == set()


@pytest.mark.parametrize(
    ("body", "count"),
    [
        ("let top = max(seen)\nn := top", 1),
        ("let top = max(x if x > 0 else none for x in seen)\nn := the(top)", 1),
        ("let top = max(seen) + min(seen)\nn := top", 2),
        ("for x in Level\n    marks[x] := x < max(seen)", 1),
        ("if max(seen) > 1\n    if n > 0\n        return\nn := 0", 1),
    ],
    ids=["let", "option", "sum", "loop", "before a jump"],
)
def test_the_solver_gets_a_constant_for_each_extreme_of_a_step(body, count, monkeypatch):
    names, make = set(), steps.fresh_const
    monkeypatch.setattr(steps, "fresh_const", lambda *x: names.add(c := make(*x)) or c)
    step = f"action Step\n{indent(body, '    ')}\ninvariant Claim:"
    list_unproved(KEYS.replace("invariant Claim:", step) + "n + 1 > n\n")
    assert len([x for x in names if str(x).startswith(("top", "extreme"))]) == count
