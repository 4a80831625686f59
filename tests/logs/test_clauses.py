"""Incremental checks of properties agree with the interpreter, whichever states were checked
before.
"""

from __future__ import annotations

import random
from collections.abc import Iterator
from itertools import islice
from pathlib import Path
from typing import Any

import pytest
from shipped import load

import spectrace
from spectrace.core.spec.instantiate.bind import bind
from spectrace.core.spec.semantics.initial import initial_states
from spectrace.core.spec.semantics.interpreter import (
    EvaluationError,
    EvaluationScope,
    State,
    evaluate,
)
from spectrace.core.spec.typed.instance import Instance
from spectrace.core.spec.typed.values import Id, Map
from spectrace.logs.compiled.clauses import common_prefix_length, is_cheap, split_into_clauses
from spectrace.logs.compiled.properties import PropertyChecker
from spectrace.logs.compiled.valuations import Valuations

SPEC = """
protocol logs
sort Node
type Entry = 0..2
process Node
    var log: seq[Entry, 9] = []
    var done: 0..9 = 0
    var up: bool = false
    action Idle
        require up
{properties}
instance three: Node = 3
"""
EACH = "forall i in indices(log[a])."
PROPERTIES = {
    "agree": (
        "invariant P: forall a, b: Node. EACH i < min(done[a], min(done[b], "
        "len(log[b]))) implies log[a][i] == log[b][i]"
    ),
    "bound": (
        "invariant P: forall a: Node. EACH exists b: Node. "
        "i < done[b] and b != a or log[a][i] in {log[b][0], 1} or up[b]"
    ),
    "named": (
        "invariant P: forall a: Node. EACH exists k in range(0, 3). "
        "k == log[a][i] and (k == 1 or i <= done[a] + 3)"
    ),
    "neighbours": "invariant P: forall a: Node. EACH i == 0 or log[a][i - 1] <= log[a][i]",
    "later": "invariant P: forall a: Node. EACH i + 1 < len(log[a]) implies log[a][i] <= log[a][i + 1]",
    "guarded": (
        "invariant P: forall a, b: Node. up[a] == up[b] implies done[a] < 9 and (EACH i >= "
        "done[b] or log[a][i] > 0)"
    ),
    "whole": "invariant P: forall a: Node. EACH log[a][i] != len(log[a]) and (up[a] or i <= done[a])",
    "prefix": "invariant P: forall a, b: Node. up[a] and done[b] <= len(log[b]) implies done[b] <= len(log[a])"
    " and log[a][0:done[b]] == log[b][0:done[b]]",
    "begins": (
        "invariant P: forall a, b: Node. done[a] < len(log[b]) implies log[a][0:min(len(log[a]), "
        "done[a])] == log[b]"
    ),
    "named_prefix": "def same(n: 0..9, a: Node, b: Node) = n <= len(log[a]) and n <= len(log[b]) and log[a][0:n] == log[b][0:n]\n"
    "invariant P: forall a, b: Node. up[a] implies same(min(done[a], done[b]), a, b)",
    "let": "def done_of(a: Node) = log[a][0:min(done[a], len(log[a]))]\n"
    "def grows(l: seq[Entry, 9], i: int) = i == 0 or l[i - 1] <= l[i]\n"
    "invariant P: forall a: Node, i in indices(done_of(a)). grows(done_of(a), i)",
    "counted": "invariant P: forall a: Node. EACH i < done[a] implies {b for b in Node if i < len(log[b])"
    " and log[b][i] == log[a][i]} != {a}",
    "kept": "step P: forall a: Node. up[a] implies log'[a][0:min(len(log[a]), len(log'[a]))] == log[a]",
    "partial_prefix": (
        "invariant P: forall a: Node. up[a] and done[a] < 4 implies log[a][0:done[a] - 1] == "
        "log[a][0:done[a] - 1]"
    ),
    "moves": "step P_moves: forall a: Node. done'[a] != done[a] or up[a]",
    "step": (
        "step P: forall a: Node. up[a] implies len(log[a]) <= len(log'[a]) and EACH log'[a][i] "
        "== log[a][i]"
    ),
}


@pytest.fixture(params=PROPERTIES)
def instance(request: Any, tmp_path: Path) -> Instance:
    file = tmp_path / "logs.spec"
    file.write_text(SPEC.format(properties=PROPERTIES[request.param].replace("EACH", EACH)))
    return bind(load(str(file)), "three")


def changes(state: State, rng: random.Random) -> Iterator[State]:
    """A long walk in which logs grow, shrink, and change."""
    for _ in range(1500):
        node = Id("Node", rng.randrange(3))
        log = state["log"][node]
        new = {
            "grow": (*log, rng.choice([0, 1, 1, 2]))[:9],
            "copy": state["log"][Id("Node", rng.randrange(3))],
            "shrink": log[: rng.randrange(len(log) + 1)],
            "change": tuple(rng.randrange(3) if rng.random() < 0.2 else x for x in log),
        }[rng.choice(["grow", "grow", "copy", "copy", "shrink", "change"])]
        state = {**state, "log": state["log"].set(node, new)}
        if rng.random() < 0.5:
            state = {
                **state,
                "done": state["done"].set(node, rng.randrange(10)),
                "up": state["up"].set(node, rng.random() < 0.5),
            }
        yield state


@pytest.mark.verdict
@pytest.mark.mostly_slow(every=8)
def test_clauses_agree_with_the_interpreter(instance: Instance, monkeypatch) -> None:
    monkeypatch.setattr("spectrace.logs.compiled.properties.MIN_ROWS", 0)
    (p,) = instance.properties
    properties = PropertyChecker(Valuations(instance), [])
    assert any(c.scan or c.prefix for c in properties.clauses) or "moves" in p.name
    before = next(initial_states(instance))
    seen = {True: 0, False: 0}
    assert isinstance(before["log"], Map)
    for after in changes(before, random.Random(1)):
        at, then = (before, after) if p.kind == "step" else (after, None)
        try:
            want = bool(evaluate(p.expr, {}, EvaluationScope(instance, at, then)))
        except EvaluationError:
            want = False
        # sometimes check all rows, as for an initial state
        last = before if seen[True] % 3 or p.kind == "step" else None
        violation = properties.breach(last, after)
        if want or last is None or p.kind == "step":
            assert (violation is None) == want
        seen[want] += 1
        before = after
    assert seen[True] > 50 and seen[False] > 50


DEFINITIONS = """
def at_most(x: int, y: int) = x <= y
def differs(y: int, x: int) = x != y
def has_room(l: seq[Entry, 9], k: int, x: int) = k >= len(l) or x <= l[k]
def is_low(n: Node, x: int) = x <= done[n]
def either(p: bool, q: bool) = p or q
"""


def draw_number(rng: random.Random, nodes: list[str]) -> str:
    n = rng.choice(nodes)
    return rng.choice(["i", "i + 1", "log[a][i]", f"done[{n}]", f"len(log[{n}])", "2"])


def draw_condition(rng: random.Random, nodes: list[str], depth: int) -> str:
    """A condition on the index `i`. Each call of a definition becomes some `let`s."""
    x, y, n = draw_number(rng, nodes), draw_number(rng, nodes), rng.choice(nodes)
    if not depth:
        calls = [f"at_most({x}, {y})", f"differs({x}, {y})", f"has_room(log[{n}], i, {x})"]
        calls += [f"(i >= len(log[{n}]) or log[{n}][i] <= {x})", f"{n} == a", f"i < done[{n}]"]
        return rng.choice([*calls, f"is_low({n}, {x})", f"{x} <= {y}", f"up[{n}]"])
    new = f"n{depth}"
    p, q = (draw_condition(rng, nodes, depth - 1) for _ in range(2))
    of_new = draw_condition(rng, [*nodes, new], depth - 1)
    return rng.choice(
        [
            f"either({p}, {q})",
            f"({p} or {q})",
            f"at_most({x}, len({{{new} for {new} in Node if {of_new}}}))",
            f"(exists {new}: Node. {of_new})",
            f"(exists k{depth} in indices(log[{n}]). at_most({x}, k{depth}) or {p})",
        ]
    )


@pytest.mark.verdict
@pytest.mark.mostly_slow(every=20)
@pytest.mark.parametrize("seed", range(40))
def test_random_scans_agree_with_the_interpreter(seed: int, tmp_path: Path, monkeypatch) -> None:
    monkeypatch.setattr("spectrace.logs.compiled.properties.MIN_ROWS", 0)
    rng = random.Random(seed)
    nodes = ["a", "b"][: 1 + seed % 2]
    body = draw_condition(rng, nodes, rng.randrange(3))
    file = tmp_path / "logs.spec"
    text = f"{DEFINITIONS}invariant P: forall {', '.join(nodes)}: Node. {EACH} {body}"
    file.write_text(SPEC.format(properties=text))
    instance = bind(load(str(file)), "three")
    (p,) = instance.properties
    properties = PropertyChecker(Valuations(instance), [])
    for state in islice(changes(next(initial_states(instance)), rng), 400):
        want = bool(evaluate(p.expr, {}, EvaluationScope(instance, state, None)))
        assert (properties.breach(None, state) is None) == want, body


def test_an_invariant_with_a_sum_is_not_cheap(tmp_path: Path) -> None:
    file = tmp_path / "logs.spec"
    file.write_text(
        SPEC.format(
            properties="invariant P: forall a: Node. sum(x for x in {i for i in indices(log[a])}) <= 50"
        )
    )
    i = bind(load(str(file)), "three")
    assert not any(is_cheap(c) for c in split_into_clauses(i, i.properties[0]))


@pytest.mark.parametrize(
    ("a", "b", "n"),
    [("", "", 0), ("ab", "ab", 2), ("ab", "abc", 2), ("xbc", "abc", 0), ("abcd", "abxd", 2)],
)
def test_common_prefix_length(a: str, b: str, n: int) -> None:
    assert common_prefix_length(tuple(a), tuple(b)) == common_prefix_length(tuple(b), tuple(a)) == n


# Each invariant holds initially, and `Step` changes that in a way that is easy to overlook.
OVERLOOKED = {
    "another self": """
type Node = 0..1
process Node
    var up: bool = true
    def is_up() = up
    def is_up_and(x: bool) = up and x
    action Step
        require self == 1
        up := false
invariant P: forall a: Node. a == 0 implies is_up_and(a, is_up(1 - a))
""",
    "another default": """
type Key = 0..2000000000
var m: map Key -> 0..1 = {k: 0 for k in Key}
action Step
    m := {k: 1 for k in Key}
invariant P: m[3] == 0
""",
    "an optional map": """
type Table = map bool -> 0..1
var m: Table? = none
action Step
    m := {k: 1 for k in bool}
invariant P: m == none
""",
    "a quantifier within a definition": """
type Node = 0..2
var log: seq[0..2, 3] = [1, 1]
var done: map Node -> 0..3 = {k: 1 for k in Node}
var slack: 0..1 = 1
def is_covered(s: int, k: int) = exists n: Node. k < done[n] + s
action Step
    slack := 0
invariant P: forall i in indices(log). is_covered(slack, i)
""",
    "an optional bound": """
type Index = 0..3
var log: seq[0..2, 3] = [0, 1]
var upto: Index? = none
action Step
    upto := 1
invariant P: forall i in indices(log). i < upto implies log[i] == 1
""",
    "an unused argument": """
var log: seq[0..2, 3] = [1]
var limit: 0..3 = 1
def is_small(unused: 1..3, x: 0..2) = x <= 1
action Step
    limit := 0
invariant P: forall i in indices(log). is_small(limit, log[i])
""",
}


@pytest.mark.parametrize("case", OVERLOOKED)
def test_an_indirect_change_is_noticed(case: str, tmp_path: Path) -> None:
    spec = tmp_path / "p.spec"
    spec.write_text(f"protocol p{OVERLOOKED[case]}")
    (tmp_path / "binding.toml").write_text('[[event]]\ndo = "Step"')
    log = tmp_path / "log.ndjson"
    log.write_text('{"ev": "step"}\n')
    result = spectrace.validate(spec, log)
    assert result.verdict == "reject" and " P" in str(result)
