"""Recursive definitions: unfolded calls are compared with the same functions in Python, and are
unfolded deep enough.
"""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace
from itertools import islice
from typing import Any

import pytest

import spectrace
from spectrace.core.base.errors import BindError
from spectrace.core.base.source import Source
from spectrace.core.engines.native.codegen.compile import generate_ir
from spectrace.core.report.export import export
from spectrace.core.spec.instantiate.bind import bind
from spectrace.core.spec.language.load import load_model
from spectrace.core.spec.lower.lowering import lower
from spectrace.core.spec.semantics.interpreter import EvaluationError, EvaluationScope, evaluate
from spectrace.core.spec.typed import types
from spectrace.core.spec.typed.capacities import UNLIMITED_CAPACITIES
from spectrace.core.spec.typed.depth import limit_call_depth
from spectrace.core.spec.typed.values import Id

SPEC = """protocol t
sort Node
var parent: map Node -> Node? = {n: none for n in Node}
var x: 0..6 = 0
def depth(n: Node): 0..3 = 0 if parent[n] == none else 1 + depth(the(parent[n]))
def below(n: Node, m: Node): bool = n == m or (parent[n] != none and below(the(parent[n]), m))
def size(n: Node): int = 1 + sum(size(c) for c in Node if parent[c] == n)
def fib(n: 0..6): int = n if n < 2 else fib(n - 1) + fib(n - 2)
def even(n: int): bool = n == 0 or odd(n - 1)
def odd(n: int): bool = n != 0 and even(n - 1)
def down(n: 0..6, by: 1..2): seq[0..6, 7] = [] if n == 0 else [n] + down(max(0, n - by), 3 - by)
def stuck(n: 0..6): bool = n > 3 and stuck(n)
record Entry(no: 0..6)
def most(s: seq[Entry]): int = 0 if s == [] else max(s[0].no, most(s[1:len(s)]))
def longest: seq[Entry] = [Entry(i) for i in 0..x]
invariant Most: {most(longest), most([])} == {}
invariant Depths: {(n, depth(n)) for n in Node} == {}
invariant Below: {(n, m) for n in Node for m in Node if below(n, m)} == {}
invariant Sizes: {(n, size(n)) for n in Node} == {}
invariant Fib: {fib(x)} == {}
invariant Even: {even(7) or x > 6, odd(7)} == {}
invariant Down: {down(x, 1), down(4, 2)} == {}
invariant Stuck: {stuck(x)} == {}
instance main: Node = 3
"""
INSTANCE = bind(load_model(Source("t.spec", SPEC)))
Parent = dict[Any, Any]


def depth(parent: Parent, n: Any) -> int:
    return 0 if parent[n] is None else 1 + depth(parent, parent[n])


def below(parent: Parent, n: Any, m: Any) -> bool:
    return bool(n == m) or (parent[n] is not None and below(parent, parent[n], m))


def size(parent: Parent, n: Any) -> int:
    return 1 + sum(size(parent, c) for c in NODES if parent[c] == n)


def fib(n: int) -> int:
    return n if n < 2 else fib(n - 1) + fib(n - 2)


def down(n: int, by: int) -> tuple[int, ...]:
    return () if n == 0 else (n, *down(max(0, n - by), 3 - by))


def stuck(n: int) -> bool:
    return n > 3 and stuck(n)


NODES = [Id("Node", i) for i in range(3)]
EXPECTED: dict[str, Callable[[Parent, int], Any]] = {
    "Depths": lambda p, _: {(n, depth(p, n)) for n in NODES},
    "Below": lambda p, _: {(n, m) for n in NODES for m in NODES if below(p, n, m)},
    "Sizes": lambda p, _: {(n, size(p, n)) for n in NODES},
    "Fib": lambda _, x: {fib(x)},
    "Even": lambda *_: {False, True},
    "Down": lambda _, x: {down(x, 1), (4, 2, 1)},
    "Most": lambda _, x: {x, 0},
    "Stuck": lambda _, x: {stuck(x)},
}


@pytest.mark.parametrize("name", EXPECTED)
def test_unfolded_calls_have_the_value_of_the_calls(name: str) -> None:
    e = next(p.expr for p in INSTANCE.properties if p.name == name).args[0]  # type: ignore[attr-defined]
    ends = 0
    for i, parent in enumerate(islice(types.values(INSTANCE.vars["parent"].type), 0, None, 3)):
        x = i % 7
        try:
            with limit_call_depth(60):
                expected = EXPECTED[name](parent, x)
        except RecursionError:
            with pytest.raises(EvaluationError, match="without end"):
                evaluate(e, {}, EvaluationScope(INSTANCE, {"parent": parent, "x": x}))
            continue
        assert evaluate(e, {}, EvaluationScope(INSTANCE, {"parent": parent, "x": x})) == expected
        ends += 1
    assert ends


LEDGER = """
sort Node
param most: int
process Node
    var log: seq[1..2] = []
    var balance: int = 0
    def upto(i: int): int = 0 if i <= 0 else log[i - 1] + upto(i - 1)
    action Add(x: 1..2)
        require len(log) < most
        log += [x]
        balance := upto(len(log))
def total(s: seq[1..2]): int = 0 if s == [] else s[0] + total(s[1:])
invariant Sum: forall n: Node. total(log[n]) == balance[n] and balance[n] == sum(log[n])
invariant Small: forall n: Node. total(log[n]) < 12
instance one: Node = 1, most = 20
"""


@pytest.mark.slow
def test_calls_are_unfolded_as_deep_as_the_states_need(tmp_path) -> None:
    (path := tmp_path / "ledger.spec").write_text(LEDGER)
    for engine in ("native", "python"):
        result = spectrace.check(path, engine=engine)
        assert (result.property, len(result.trace)) == ("Small", 6)
    assert "Small" in str(spectrace.run(path))


def with_unlimited_capacities(definition: str, x: int) -> Any:
    model = load_model(
        Source("t.spec", f"var x: int = 0\n{definition}\ninvariant I: f(x) == 0\ninstance main:\n")
    )
    instance = bind(replace(model, capacities=UNLIMITED_CAPACITIES))
    return evaluate(instance.properties[0].expr.args[0], {}, EvaluationScope(instance, {"x": x}))


def test_without_stored_states_calls_go_to_any_depth() -> None:
    assert with_unlimited_capacities(
        "def f(n: int): int = 0 if n == 0 else n + f(n - 1)", 7000
    ) == sum(range(7001))
    with pytest.raises(EvaluationError, match="without end"):
        with_unlimited_capacities("def f(n: int): int = g(-n)\ndef g(n: int): int = f(n)", 1)


@pytest.mark.slow
def test_too_many_calls_are_refused() -> None:
    text = (
        "var x: 0..99 = 0\ndef f(n: 0..99): int = f(n - 1) + f(n - 2) if n > 1 else 0\n"
        "invariant I: f(x) == 0\ninstance i:\n"
    )
    with pytest.raises(BindError, match="too often"):
        bind(replace(load_model(Source("t.spec", text)), capacities={"depth of f": 3000}))


def test_a_constant_map_as_an_argument() -> None:
    text = """
def some(m: map bool -> 0..1, n: 0..2): bool = m[true] == 1 and (n == 0 or some(m, n - 1))
var x: bool = some({b: 1 for b in bool}, 2)
instance main:
"""
    instance = bind(load_model(Source("t.spec", text)))
    assert evaluate(instance.vars["x"].init, {}) is True


ONES = """
var q: seq[0..1] = []
def total(s: seq[0..1]): int = 0 if s == [] else s[0] + total(s[1:])
action Add(x: 0..1)
    require len(q) < 9
    q += [x]
terminal: true
"""


@pytest.mark.mostly_slow(every=3)
@pytest.mark.parametrize(("ones", "verdict"), [(6, "holds"), (9, "holds"), (10, "violated")])
def test_recursion_only_in_a_scenario(ones, verdict) -> None:
    text = f"{ONES}scenario s\n    ...\n    expect total(q) == {ones}\ninstance i:\n"
    assert spectrace.check(load_model(Source("t.spec", text))).verdict == verdict


@pytest.mark.slow
@pytest.mark.parametrize(("ones", "verdict"), [(9, "holds"), (8, "violated")])
def test_recursion_only_in_an_abstract_spec(ones, verdict, tmp_path) -> None:
    (tmp_path / "few.spec").write_text(
        "protocol few" + ONES.replace("len(q) < 9", f"total(q) < {ones}")
    )
    (tmp_path / "t.spec").write_text(f"{ONES}refines few\ninstance i:\n")
    for engine in ("native", "python"):
        assert spectrace.check(tmp_path / "t.spec", engine=engine).verdict == verdict


@pytest.mark.slow
def test_recursion_only_in_a_mapping(tmp_path) -> None:
    (tmp_path / "counter.spec").write_text(
        "protocol counter\nvar n: int = 0\naction Up\n    n += 50\n"
    )
    (tmp_path / "t.spec").write_text(f"{ONES}refines counter\n    n = 50 * total(q)\ninstance i:\n")
    assert spectrace.check(tmp_path / "t.spec").verdict == "holds"


def test_fairness_applies_to_an_abstract_step_that_exceeds_a_capacity(tmp_path) -> None:
    """63 is the greatest number that fits the initial capacity."""
    (tmp_path / "counter.spec").write_text(
        "protocol counter\nvar n: int = 0\nfair action Up\n    n += 1\n"
    )
    text = (
        "var n: 0..63 = 0\nfair action Up\n    require n < 63\n    n += 1\nterminal: true\n"
        "refines counter\ninstance i:\n"
    )
    (tmp_path / "t.spec").write_text(text)
    assert spectrace.check(tmp_path / "t.spec").property == "counter"


@pytest.mark.slow
def test_recursion_only_in_a_property(tmp_path) -> None:
    text = ONES.replace("< 9", "< 6") + "invariant Few: total(q) < {}\ninstance i:\n"
    (path := tmp_path / "t.spec").write_text(text.format(7))
    assert {
        name
        for t in spectrace.weaken(path, kinds=["require", "comparison"]).trials
        for name in t.by
    } == {"Few"}
    path.write_text(text.format(6))
    assert (
        spectrace.prove(path, unbounded=False).verdict
        == spectrace.prove(path, method="bmc", depth=7).verdict
        == "violated"
    )


def test_the_code_does_not_grow_with_the_capacity() -> None:
    def count_lines(capacity: int) -> int:
        text = ONES.replace("seq[0..1]", f"seq[0..1, {capacity}]")
        text += "invariant Same: total(sorted(q)) == reduce(lambda n, x: n + x, q, 0)\n"
        program = lower(bind(load_model(Source("t.spec", text))))
        return sum(generate_ir(program, False)[0].lines)

    assert count_lines(2000) < 1.2 * count_lines(200)


def test_a_definition_reads_all_that_its_recursion_reads() -> None:
    """`c` joins the recursion through `b`, before the read of `g` has been seen."""
    text = """
ghost g: 0..1 = 0
def a(n: 0..2): int = 0 if n == 0 else b(n) + c(n) + g
def b(n: 0..2): int = 0 if n == 0 else a(n - 1)
def c(n: 0..2): int = b(n)
action Go
    require c(2) == 0
"""
    with pytest.raises(spectrace.SpecErrors, match="`c` reads `g`, which is a ghost"):
        load_model(Source("t.spec", text))


def test_an_explanation_quotes_an_unfolded_call(tmp_path) -> None:
    (path := tmp_path / "t.spec").write_text("""protocol t
def double(a: 0..2): int = 0 if a == 0 else double(a - 1) + 2
var n: 0..2 = 2
invariant Small: double(n) < 4
terminal: true
instance i:
""")
    assert "as double(n) = 4" in str(spectrace.check(path, engine="python"))


@pytest.mark.slow(drafts=True)
def test_a_discard_condition_can_be_recursive() -> None:
    text = """protocol t
message Tick(n: 0..9)
def even(k: 0..9): bool = k == 0 or not even(k - 1)
single process Clock
    var now: 0..9 = 0
    action Advance
        now := min(9, now + 1)
        send Tick(now)
    on Tick(n)
        discard even(now)
        pass
invariant Fresh: in_flight == now % 2
instance lossy: not_checked "discard Tick"
"""
    result = spectrace.explore(bind(load_model(Source("t.spec", text))))
    assert (result.verdict, result.distinct_states) == ("holds", 10)


@pytest.mark.slow(drafts=True)
@pytest.mark.parametrize(
    ("ending", "states"),
    [
        ("invariant I: {v for v in 0..6 if enabled Set(v)} == {0, 1, 2, 3}", 4),
        ("action Up\n    x += 1\ninstance i: bound f(k) < 20", 7),
        ("instance i: bound f(k)' < f(k)", 3),
    ],
    ids=["enabled", "overflow", "primed"],
)
def test_a_function_can_read_a_value_that_is_not_in_the_state(ending, states, tmp_path) -> None:
    text = f"""protocol t
var x: 0..6 = 0
var k: 0..6 = 6
def f(n: 0..6): int = 12 // (x + 1) if n == 0 else g(n - 1)
def g(n: 0..6): int = x if n == 0 else f(n - 1) + x
action Set(v: 0..6)
    x := v
    require f(k) < 14
{ending}
"""
    instance = bind(load_model(Source("t.spec", text)))
    module, configuration = export(instance)
    (path := tmp_path / "t.tla").write_text(module, encoding="utf-8")
    path.with_suffix(".cfg").write_text(configuration, encoding="utf-8")
    for result in spectrace.explore(instance), spectrace.check(path, engine="python"):
        assert (result.verdict, result.distinct_states) == ("holds", states)


def test_a_constant_call_is_exact() -> None:
    text = """
def factorial(n: int): int = 1 if n == 0 else n * factorial(n - 1)
invariant I: factorial(25) // factorial(24) == 25
"""
    (invariant,) = bind(load_model(Source("t.spec", text))).properties
    assert evaluate(invariant.expr, {}) is True
