"""The iterations of every `for` that the front end accepts commute.

The reference interpreter runs random accepted loops in random states, with many orders of the
elements. All orders must give the same state and messages, or all must fail.
"""

from __future__ import annotations

import random
from collections import Counter
from collections.abc import Iterator
from textwrap import indent
from typing import Any

import pytest

from spectrace.core.base.errors import SpecErrors
from spectrace.core.base.source import Source
from spectrace.core.spec.instantiate.bind import bind
from spectrace.core.spec.language.load import load_model
from spectrace.core.spec.semantics import interpreter
from spectrace.core.spec.typed import ir
from spectrace.core.spec.typed.instance import Instance
from spectrace.core.spec.typed.types import BagOf, MapOf, Set, Type, values
from spectrace.core.spec.typed.values import Bag, Map

HEAD = """protocol loops
sort Node
message M(a: Node, b: bool)
message K
{network}
{globals}process Node
    on M(a, b)
        pass
    on K
        pass
{locals}"""
VARIABLES = """var n: 0..4 = 0
var own: 0..4 = 0
var seen: set[Node] = {}
var few: set[Node, 2] = {}
var d: map Node -> -2..2 = {k: 0 for k in Node}
var m: map Node -> 0..3 = {k: 0 for k in Node}
var p: map Node -> map Node -> bool = {a: {b: false for b in Node} for a in Node}
var last: Node? = none
ghost g: -2..2 = 0
def total() = n + len(seen)
"""
GLOBAL = VARIABLES + (
    "def known(k: Node) = sent M(k, _)\naction Other(x: Node)\n    send M(x, true) to x\n"
    "    send K to x\n"
)
NUMBERS = [
    "1",
    "-1",
    "{a}n",
    "d[{v}]",
    "m[{v}]",
    "m[{w}]",
    "n",
    "own",
    "len(seen)",
    "total()",
    "-d[{v}]",
    "m[{v}] - 1",
]
CONDITIONS = [
    "{v} in seen",
    "{w} != {v}",
    "d[{v}] > 0",
    "n > 1",
    "last == none",
    "p[{v}][{w}]",
    "m[{v}] == 0",
    "len(few) > 0",
]
NETWORK_CONDITIONS = [
    "sent M({v}, _)",
    "sent M(_, true)",
    "sent K",
    "known({v})",
    "known({w})",
    "in_flight > 1",
    "sent M({v}, true) to {w}",
]
STATEMENTS = [
    "n += {e}",
    "n -= {e}",
    "own += {e}",
    "g += {e}",
    "m[{v}] := {e}",
    "m[{v}] += {e}",
    "m[{w}] += {e}",
    "m[{w}] -= {e}",
    "d[{v}] += {e}",
    "d[{w}] -= {e}",
    "seen += {{{v}}}",
    "seen -= {{{w}}}",
    "few += {{{w}}}",
    "few -= {{{v}}}",
    "last := {v}",
    "p[{v}][{w}] := {c}",
    "p[{w}][{v}] := {c}",
    "send M({v}, {c}) to {v}",
    "send M({v}, {c}) to {w}",
    "send M({w}, {c}) to {v}",
    "send K to {v}",
    "n := {e}",
]


class LoopWriter:
    """Writes random loops."""

    def __init__(self, seed: int) -> None:
        self.rng = random.Random(seed)
        self.local = False

    def fill(self, text: str, names: list[str]) -> str:
        v = self.rng.choice(names[-2:])
        w = self.rng.choice(names)
        e = self.rng.choice(NUMBERS).format(a="", v=v, w=w)
        c = self.rng.choice(
            CONDITIONS if self.local or self.rng.random() < 0.6 else NETWORK_CONDITIONS
        )
        return text.format(v=v, w=w, e=e, c=c.format(v=v, w=w))

    def loop(self, names: list[str], depth: int) -> Iterator[str]:
        name = "abc"[depth]
        yield (
            "    " * depth
            + f"for {name} in {self.rng.choice(['Node', 'Node', 'seen.copy()', 'Node - {x}'])}"
        )
        yield from self.block([*names, name], depth + 1)

    def block(self, names: list[str], depth: int) -> Iterator[str]:
        for _ in range(self.rng.choice((1, 1, 2, 2, 3))):
            kind = self.rng.random()
            if kind < 0.12 and depth < 3:
                yield from self.loop(names, depth)
            elif kind < 0.35 and depth < 4:
                yield "    " * depth + self.fill("if {c}", names)
                yield from self.block(names, depth + 1)
                if self.rng.random() < 0.4:
                    yield "    " * depth + "else"
                    yield from self.block(names, depth + 1)
            else:
                yield "    " * depth + self.fill(self.rng.choice(STATEMENTS), names)

    def spec(self) -> str:
        network = self.rng.choice(
            ("network set", "network set", "network bag capacity 3", "network fifo capacity 2")
        )
        # only processes send on fifo channels, and they cannot use `sent`
        self.local = network.startswith("network fifo")
        head = "action A(x: Node, y: Node)\n" + "".join(
            f"    {line}\n" for line in self.loop(["x", "y"], 0)
        )
        own = indent(VARIABLES + head, "    ") if self.local else ""
        return (
            HEAD.format(network=network, globals="" if self.local else GLOBAL + head, locals=own)
            + "instance i: Node = 3\n"
        )


def random_value(rng: random.Random, t: Type) -> Any:
    """A random value of a type.

    Sequences are empty, and sets without a capacity have at most two elements.
    """
    match t:
        case MapOf(k, v):
            return Map((key, random_value(rng, v)) for key in values(k))
        case Set(e, cap):
            elements = list(values(e))
            limit = min(len(elements), 2 if cap is None else int(cap))
            return frozenset(rng.sample(elements, rng.randint(0, limit)))
        case BagOf(e, cap):
            bag = Bag()
            for x in rng.choices(list(values(e)), k=rng.randint(0, int(cap))):  # type: ignore[call-overload]
                bag = bag.add(x)
            return bag
    if type(t).__name__ == "Seq":
        return ()
    return rng.choice(list(values(t)))


def outcomes(instance: Instance, state: dict[str, Any]) -> Counter[Any]:
    """Counts the outcomes of action A: its choices, and its state and messages unless it fails."""
    (action,) = (a for a in instance.actions if a.name == "A")
    counts: Counter[Any] = Counter()
    for outcome in interpreter.successors(instance, action, state):
        after = None if outcome.state is None else frozenset(outcome.state.items())
        sent = None if outcome.fault else frozenset(Counter(outcome.sent).items())
        counts[outcome.choices, after, sent] += 1
    return counts


def check_loops(seeds: range, monkeypatch: pytest.MonkeyPatch) -> int:
    """Tests the random loop of each seed. Returns how many loops were accepted."""
    orders = random.Random(0)

    list_rounds = ir.ForAll.list_rounds

    def list_in_random_order(loop: ir.ForAll, domain: Any) -> Iterator[ir.Stmt]:
        elements = list(interpreter.sort_elements(domain))
        orders.shuffle(elements)
        return list_rounds(loop, elements)

    monkeypatch.setattr(ir.For, "list_rounds", list_in_random_order)
    accepted = 0
    for seed in seeds:
        text = LoopWriter(seed).spec()
        try:
            instance = bind(load_model(Source("loops.spec", text)))
        except SpecErrors as errors:
            assert {d.code for d in errors.diagnostics} <= {"E406", "E410"}, f"{text}\n{errors}"
            continue
        accepted += 1
        rng = random.Random(seed)
        for _ in range(4):
            state = {v.name: random_value(rng, v.type) for v in instance.vars.values()}
            first = outcomes(instance, state)
            for _ in range(5):
                assert outcomes(instance, state) == first, text
    return accepted


@pytest.mark.slow
def test_any_order(monkeypatch: pytest.MonkeyPatch) -> None:
    assert check_loops(range(50), monkeypatch) > 7


@pytest.mark.long(reason="more seeds of the test above")
def test_any_order_of_many(monkeypatch: pytest.MonkeyPatch) -> None:
    assert check_loops(range(100, 1100), monkeypatch) > 140


def test_a_hoisted_sum_does_not_change_the_domain_of_its_loop() -> None:
    text = """
var x: 0..9 = 3
var y: 0..9 = 5
var seen: set[0..9] = {}
action Go
    for i in range(0, x)
        x += i - 2
        y += i - 2
        seen += {i}
"""
    instance = bind(load_model(Source("t.spec", text)))
    before = {"x": 3, "y": 5, "seen": frozenset()}
    (outcome,) = interpreter.successors(instance, instance.actions[0], before)
    assert outcome.state == {"x": 0, "y": 2, "seen": {0, 1, 2}}


def load_nested_sum(term: str) -> type:
    """Returns the kind of the outer loop."""
    head = "protocol sums\nvar n: int = 0\naction Add\n"
    loops = f"    for up in 1..2\n        for any in -1..1\n            n += {term}\n"
    return type(load_model(Source("sums.spec", head + loops)).actions[0].body[0])


@pytest.mark.parametrize("term", ["abs(any)", "max(any, 0)", "min(up, 1)", "any % up", "up // 2"])
def test_nested_loops_may_add_terms_that_are_never_negative(term: str) -> None:
    assert load_nested_sum(term) is ir.ForAll


@pytest.mark.parametrize("term", ["max(any, -1)", "min(any, 1)", "up % any", "up // any"])
def test_nested_loops_that_add_terms_of_both_signs_do_not_commute(term: str) -> None:
    assert load_nested_sum(term) is ir.Loop
