"""Branch-free quantifiers, compared with the interpreter.

Random conditions are evaluated in random states, with and without BMI2. The state has every kind
of variable that lanes can gather bits from.
"""

from __future__ import annotations

from collections.abc import Iterator
from random import Random
from typing import Any

import pytest
from agreement import instance_of
from hypothesis import HealthCheck, Phase, given, settings
from hypothesis import strategies as st
from machine import compile_search
from tiers import long

from spectrace.core.engines.native.codegen import expressions
from spectrace.core.engines.native.run import Exploration
from spectrace.core.spec.lower.packing import unrank
from spectrace.core.spec.semantics.interpreter import EvaluationScope, evaluate
from spectrace.core.spec.typed.types import MapOf, Set, Type, card
from spectrace.core.spec.typed.values import Map, Value
from spectrace.proofs.native_evaluator import NativeEvaluator

COMMON = settings(
    deadline=None,
    database=None,
    derandomize=True,
    phases=[Phase.generate],
    suppress_health_check=list(HealthCheck),
)

SPEC = """# deadlock: off
sort A, B
quorum Q of A
record R(n: 0..2, b: B)
record Wide(n: 0..11, a: A, b: B)
network set
message M(a: A, n: 0..2, r: R?)
var m: map A -> 0..3 = {{a: 0 for a in A}}
var k: map B -> map A -> bool = {{b: {{a: false for a in A}} for b in B}}
var o: map A -> R? = {{a: none for a in A}}
var s: set[A] = {{}}
var t: map A -> set[B] = {{a: {{}} for a in A}}
var w: set[Wide] = {{}}
var x: 0..2 = 0
action Act
    require {guard}
    x := 0
invariant I: {condition}
invariant J: {other}
instance main: A = 3, B = 2
"""

# {a}, {c}: an A in scope, {b}, {d}: a B, {i}: a number
ATOMS = (
    "m[{a}] == x",
    "m[{a}] == {i}",
    "m[{a}] < m[{c}]",
    "{i} <= m[{a}]",
    "k[{b}][{a}]",
    "k[{b}] == k[{d}]",
    "o[{a}] != none",
    "(o[{a}] != none and the(o[{a}]).b == {b})",
    "(o[{a}] != none and the(o[{a}]).n < {i})",
    "o[{a}] == o[{c}]",
    "{a} in s",
    "{b} in t[{a}]",
    "t[{a}] == t[{c}]",
    "Wide({i}, {a}, {b}) in w",
    "Wide({i} + 9, {c}, {d}) in w",
    "sent M({a}, {i}, none)",
    "sent M({a}, {i}, R(x, {b}))",
    "sent M({a}, _, R({i}, {d}))",
    "sent M({c}, {i}, _)",
    "(o[{a}] != none and sent M({a}, {i}, the(o[{a}])))",
    "{a} == {c}",
    "{i} < x",
    "x == 1",
    "{i} + 1 == m[{a}]",
)
DOMAINS = (("A", ": A"), ("A", " in s"), ("B", ": B"), ("B", " in t[{a}]"), ("i", ": 0..2"))

Scope = dict[str, list[str]]


def filled(draw: st.DrawFn, template: str, scope: Scope) -> str:
    """A template with names that are in scope."""
    kinds = {"a": "A", "c": "A", "b": "B", "d": "B", "i": "i"}
    return template.format(
        **{
            k: draw(st.sampled_from(scope[of]))
            for k, of in kinds.items()
            if "{" + k + "}" in template
        }
    )


@st.composite
def conditions(draw: st.DrawFn, scope: Scope, depth: int = 3) -> str:
    kind = (
        draw(st.sampled_from(("atom", "not", "and", "or", "implies", "some", "all", "quorum")))
        if depth
        else "atom"
    )
    if kind == "atom":
        return filled(draw, draw(st.sampled_from(ATOMS)), scope)
    if kind == "not":
        return f"not ({draw(conditions(scope, depth - 1))})"
    if kind in ("some", "all", "quorum"):
        new = f"v{sum(map(len, scope.values()))}"
        of, domain = ("A", f" in q{new}") if kind == "quorum" else draw(st.sampled_from(DOMAINS))
        inner = draw(conditions({**scope, of: [*scope[of], new]}, depth - 1))
        some = draw(st.sampled_from(("forall", "exists")))
        outer = (
            f"{draw(st.sampled_from(('forall', 'exists')))} q{new}: Q. " if kind == "quorum" else ""
        )
        return f"({outer}{some} {new}{filled(draw, domain, scope)}. {inner})"
    return f"(({draw(conditions(scope, depth - 1))}) {kind} ({draw(conditions(scope, depth - 1))}))"


@st.composite
def closed(draw: st.DrawFn) -> str:
    """A condition without free names."""
    binders = draw(st.permutations(["a: A", "c: A", "b: B", "d: B", "i: 0..2"]))
    kinds = [draw(st.sampled_from(("forall", "exists"))) for _ in binders]
    inner = draw(conditions({"A": ["a", "c"], "B": ["b", "d"], "i": ["i"]}))
    return (
        " ".join(f"{kind} {binder}." for kind, binder in zip(kinds, binders, strict=True))
        + " "
        + inner
    )


def some_value(t: Type, random: Random) -> Value:
    """A random value of a type.

    Sets and maps are drawn element by element, so that sparse and dense ones both occur.
    """
    match t:
        case Set():
            dense = random.choice((0.1, 0.5, 0.9))
            return frozenset(
                unrank(t.elem, i) for i in range(card(t.elem)) if random.random() < dense
            )
        case MapOf():
            return Map((unrank(t.key, i), some_value(t.val, random)) for i in range(card(t.key)))
    return unrank(t, random.randrange(card(t)))


def compare(condition: str, other: str, seed: int) -> None:
    compare_text(SPEC.format(condition=condition, other=other, guard=condition), seed)


def compare_text(text: str, seed: int) -> None:
    """Compares the machine code of the invariants and guards with the interpreter, in random
    states.
    """
    instance = instance_of(text)
    exploration = Exploration(instance, symmetry=False)
    evaluator = NativeEvaluator(exploration)
    random = Random(seed)
    for _ in range(8):
        state = {name: some_value(t, random) for name, t in exploration.program.vars.items()}
        world = EvaluationScope(instance, state)
        expected = [evaluate(p.expr, {}, world) for p in exploration.program.predicates]
        evaluation = evaluator(state)
        assert evaluation.hits == expected, f"{text}\n{state}"
        guards = [p.expr for p in instance.properties[: len(instance.actions)]]
        assert evaluation.enabled == [evaluate(guard, {}, world) for guard in guards], (
            f"{text}\n{state}"
        )


# ranges of 63, 64 and 65 values; conditions on their elements, with numbers in and outside the
# range

ROWS = (
    (0, 62),
    (0, 63),
    (0, 63),
    (0, 64),
    (-1, 62),
    (-64, -1),
    (9223372036854775800, 9223372036854775863),
)
OF_ROWS = (
    "j < {n}",
    "j > {n}",
    "j == {n}",
    "j != {n}",
    "j in u",
    "g[j]",
    "j + x > {n}",
    "{n} in u",
    "x == 1",
    "(j in u) == g[j]",
)


def about_rows(random: Random, lo: int, hi: int, depth: int = 2) -> str:
    n = f"({random.choice((lo - 9, lo - 1, lo, lo + 5, hi, hi + 1, hi + 9))})"
    # combines a (nearly) constant condition with one that varies
    if depth == 2 and random.random() < 0.5:
        sides = [random.choice(OF_ROWS[:4]), random.choice(OF_ROWS[4:])]
        random.shuffle(sides)
        return f"{random.choice(('', 'not '))}({sides[0]} {random.choice(('and', 'or', 'implies'))} {sides[1]})".format(
            n=n
        )
    kind = random.choice(("atom", "not", "and", "or", "implies")) if depth else "atom"
    if kind == "atom":
        return random.choice(OF_ROWS).format(n=n)
    if kind == "not":
        return f"not ({about_rows(random, lo, hi, depth - 1)})"
    return (
        f"(({about_rows(random, lo, hi, depth - 1)}) {kind} "
        f"({about_rows(random, lo, hi, depth - 1)}))"
    )


def compare_rows(seed: int, conditions: int = 12) -> None:
    random = Random(seed)
    lo, hi = random.choice(ROWS)
    heads = [f"{random.choice(('forall', 'exists'))} j: Row. " for _ in range(conditions)]
    texts = [head + about_rows(random, lo, hi) for head in heads]
    lines = [
        "# deadlock: off",
        f"type Row = {lo}..{hi}",
        "var u: set[Row] = {}",
        "var g: map Row -> bool = {j: false for j in Row}",
        "var x: 0..2 = 0",
        *(f"action Act{i}\n    require {c}\n    x := 0" for i, c in enumerate(texts)),
        *(f"invariant I{i}: {c}" for i, c in enumerate(texts)),
        "instance main:\n",
    ]
    compare_text("\n".join(lines), seed)


@pytest.mark.verdict
@pytest.mark.slow(drafts=True)
def test_rows_as_long_as_a_word() -> None:
    for seed in range(4):
        compare_rows(seed)


@pytest.mark.slow
@pytest.mark.parametrize("end", [20, long(60)])
def test_many_rows_as_long_as_a_word(end: int) -> None:
    for seed in range(4, end):
        compare_rows(seed)


@pytest.fixture(autouse=True)
def own_cache(
    tmp_path_factory: pytest.TempPathFactory, monkeypatch: pytest.MonkeyPatch
) -> Iterator[None]:
    compile_search()
    monkeypatch.setenv("SPECTRACE_CACHE_DIR", str(tmp_path_factory.mktemp("cache")))
    yield


@pytest.fixture
def lane_results(monkeypatch: pytest.MonkeyPatch) -> list[object]:
    """Records for each quantifier whether it was compiled to lanes."""
    results: list[object] = []

    def in_lanes(*args: Any, **how: Any) -> Any:
        results.append(original(*args, **how))
        return results[-1]

    original = expressions.evaluate_in_lanes
    monkeypatch.setattr(expressions, "evaluate_in_lanes", in_lanes)
    return results


def compare_many(examples: int) -> None:
    @settings(COMMON, max_examples=examples)
    @given(closed(), closed(), st.integers(0, 1 << 20))
    def run(condition: str, other: str, seed: int) -> None:
        compare(condition, other, seed)

    run()


@pytest.mark.verdict
@pytest.mark.slow(drafts=True)
def test_lanes_agree_with_the_interpreter(extracts: None, lane_results: list[object]) -> None:
    compare_many(4)
    assert sum(bit is not None for bit in lane_results) > 10  # lanes were used


@pytest.mark.verdict
@pytest.mark.slow
@pytest.mark.parametrize("count", [15, long(40)])
def test_many_lanes_agree_with_the_interpreter(extracts: None, count: int) -> None:
    compare_many(count)
