"""Proofs for any size of specs that count, and that put collections into messages.

Each case is proved as it stands. With one change it has a counterexample, and is not proved.
"""

from __future__ import annotations

import random
from itertools import product
from pathlib import Path
from typing import NamedTuple

import pytest
from tiers import chunks

from spectrace.core.base.source import Source
from spectrace.core.engines.python.explore import ReferenceSearch
from spectrace.core.engines.results import Limits
from spectrace.core.models.loading.api import load_with_lemmas
from spectrace.core.spec.instantiate.bind import bind
from spectrace.core.spec.language.load import load_model
from spectrace.core.spec.typed.instance import Instance
from spectrace.proofs.any_size import prepare
from spectrace.proofs.proof import Settings
from spectrace.proofs.smt import plan

TIMEOUT = 20  # seconds of CPU for an attempt at one query


class Case(NamedTuple):
    text: str
    right: str  # a part of the text
    wrong: str  # what breaks the spec if it stands there instead
    instance: str = "Node = 2"


VOTING = """
sort Value
var vote: map Node -> Value? = {a: none for a in Node}
action Vote(a: Node, v: Value)
    require vote[a] == none
    vote[a] := v
def votes(v: Value) = len({a for a in Node if vote[a] == v})
"""
UNIQUE = "invariant Unique: forall v, w: Value. wins(v) and wins(w) implies v == w\n"
ECHO = """
sort Value
param f: int
assume f >= 0 and len(Node) > 3 * f
network set
message Echo(v: Value)
process Node
    var echoed: Value? = none
    action Send(v: Value)
        require echoed == none
        echoed := v
        send Echo(v)
    on Echo(v) from a
        require a == self
        pass
def echoes(v: Value) = {a for a in Node if sent Echo(v) from a}
lemma Honest: forall a: Node, v: Value. sent Echo(v) from a implies a in byzantine(Node) or echoed[a] == v
"""
TRAITOR = "Node = 4, Value = 2, f = 1, fault byzantine(Node) <= f"
PAIRS = "Node = 2, Value = 2"

CASES = {
    "a majority": Case(
        VOTING + "def wins(v: Value) = 2 * votes(v) > len(Node)\n" + UNIQUE,
        ") > len",
        ") >= len",
        PAIRS,
    ),
    "a threshold with a default": Case(
        VOTING + "param k: int = len(Node) // 2 + 1\ndef wins(v: Value) = votes(v) >= k\n" + UNIQUE,
        "Value = 2",
        "Value = 2, k = 1",
        PAIRS,
    ),
    "two thresholds": Case(
        VOTING + "param r: int\nparam w: int\nassume r + w > len(Node)\n"
        "invariant Meet: forall u, v: Value. votes(u) >= r and votes(v) >= w implies u == v\n",
        "votes(v) >= w",
        "votes(v) >= w - 1",
        PAIRS + ", r = 1, w = 2",
    ),
    "the greatest option": Case(
        "param n: int\nvar s: set[0..n] = {}\nvar top: (0..n)? = none\n"
        "action Add(k: 0..n)\n    s += {k}\n    top := max(s | {none})\n"
        "invariant Top: (top == none) == (s == {}) and forall k in s. k <= top\n",
        "top := max",
        "top := min",
        "Node = 1, n = 1",
    ),
    "the least option": Case(
        "param n: int\nvar s: set[(0..n)?] = {0}\naction Add(k: (0..n)?)\n    s += {k}\n"
        "invariant Least: min(s) == (none if none in s else 0) and 0 in s\n",
        "none if none in s else 0",
        "0",
        "Node = 1, n = 1",
    ),
    "a counter of votes": Case(
        "var s: set[Node] = {}\nvar n: 0..len(Node) = 0\n"
        "action Add(a: Node)\n    require a not in s\n    s += {a}\n    n += 1\n"
        "invariant Counts: n == len(s)\n",
        "a not in s",
        "n < len(Node)",
    ),
    "a counter of integers": Case(
        "var s: set[int] = {0, 1, 2}\nvar n: int = len(s)\n"
        "action Add(k: 0..3)\n    require k not in s\n    s += {k}\n    n += 1\n"
        "action Drop\n    choose k in s\n    s -= {k}\n    n -= 1\n"
        "invariant Counts: n == len(s)\n",
        "k not in s",
        "k not in s or n == 4",
    ),
    "the sum of a queue": Case(
        "var q: seq[1..2] = [1, 2, 1]\nvar n: int = sum(q)\n"
        "action Get\n    require q != []\n    n -= q[0]\n    q := q[1:]\n"
        "invariant Total: n == sum(q)\n",
        "q[0]",
        "last(q)",
    ),
    "a least size": Case(
        "assume len(Node) > 2\nvar a: Node in Node\naction Move(b: Node)\n    a := b\n"
        "invariant Third: forall b: Node. exists c: Node. c != a and c != b\n",
        "c != a and c != b",
        "forall d: Node. exists e: Node. e not in {a, b, d}",
        "Node = 3",
    ),
    "any quorum at first": Case(
        "quorum Most of Node\nvar team: set[Node] in Most\naction Join(a: Node)\n    team += {a}\n"
        "invariant Meets: forall q: Most. exists a in q. a in team\n",
        "exists a in q",
        "forall a in q",
        "Node = 3",
    ),
    "a capacity": Case(
        "param k: int\nassume k >= 0\nvar s: set[Node, k] = {}\n"
        "action Add(a: Node)\n    require len(s) < k\n    s += {a}\n"
        "action Remove(a: Node)\n    s -= {a}\n",
        "< k",
        "<= k",
        "Node = 2, k = 1",
    ),
    "a count and a quorum": Case(
        "quorum Majority of Node\nvar s: set[Node] = {}\nvar n: 0..len(Node) = 0\n"
        "action Add(a: Node)\n    s += {a}\n    n := len(s)\n"
        "lemma Counts: n == len(s)\ninvariant Large: 2 * n > len(Node) implies s in Majority\n",
        "n > len",
        "n >= len",
    ),
    "everybody": Case(
        "var s: set[Node] = {}\naction Add(a: Node)\n    s += {a}\n"
        "invariant All: forall a: Node. len(s) >= len(Node) implies a in s\n",
        "len(s) >=",
        "len(s) + 1 >=",
    ),
    "a majority of a range": Case(
        "param n: int\ntype Id = 1..n\nvar yes: set[Id] = {}\nvar no: set[Id] = {}\n"
        "action Yes(i: Id)\n    require i not in no\n    yes += {i}\n"
        "action No(i: Id)\n    require i not in yes\n    no += {i}\n"
        "lemma Apart: yes & no == {}\ninvariant One: len(yes) <= n // 2 or len(no) <= n // 2\n",
        "len(yes) <= n // 2 or len(no) <=",
        "len(yes) < n // 2 or len(no) <",
        "Node = 1, n = 2",
    ),
    "Byzantine quorums": Case(
        ECHO + "def wins(v: Value) = 2 * len(echoes(v)) > len(Node) + f\n" + UNIQUE,
        "> len(Node) + f",
        "> len(Node) - f",
        TRAITOR,
    ),
    "a correct sender": Case(
        ECHO
        + "invariant Valid: forall v: Value. len(echoes(v)) > f implies exists a: Node. echoed[a] == v\n",
        "<= f",
        "<= f + 1",
        TRAITOR,
    ),
    "a conserved sum": Case(
        "var money: map Node -> int = {a: 0 for a in Node}\n"
        "action Pay(a: Node, b: Node)\n    money[a] -= 1\n    money[b] += 1\n"
        "invariant Conserved: sum(money[a] for a in Node) == 0\n",
        "+= 1",
        "+= 2",
    ),
    "a bag": Case(
        "var b: bag[Node, 3] = {}\nvar n: 0..3 = 0\n"
        "action Add(a: Node)\n    require n < 3\n    b := add(b, a)\n    n += 1\n"
        "invariant Counts: len(b) == n\n",
        "n += 1",
        "n += 0 if count(b, a) > 1 else 1",
    ),
    "positions in a sorted log": Case(
        "param m: int\nassume m >= 1\nvar log: seq[0..m, m] = []\n"
        "action Add(t: 0..m)\n    require len(log) < m and forall i in indices(log). log[i] <= t\n"
        "    log := log + [t]\n"
        "lemma Sorted: forall i, j in indices(log). i < j implies log[i] <= log[j]\n"
        "invariant Cut: forall t: 0..m, i in indices(log).\n"
        "    i < len({j for j in indices(log) if log[j] <= t}) implies log[i] <= t\n",
        "i < len({",
        "i <= len({",
        "Node = 1, m = 2",
    ),
    "a set in a message": Case(
        "network set\nmessage Gossip(s: set[Node])\nvar up: set[Node] = {}\n"
        "action Join(a: Node)\n    up += {a}\n    send Gossip(up)\n"
        "invariant Part: forall s: set[Node]. sent Gossip(s) implies s subset up\n"
        "invariant Told: up == {} or sent Gossip(up)\n",
        "up += {a}",
        "up := {a}",
    ),
    "a number out of range in a collection": Case(
        "var s: set[seq[0..2, 1]] = {}\naction Add(n: 0..2)\n    require n < 2\n    s += {[n + 1]}\n",
        "n < 2",
        "n < 3",
    ),
    "the size of a set that is wider than its inferred type": Case(
        "var rows: seq[(bag[bool, 1], set[0..1]), 1] = []\nvar size: int = 0\naction Count\n"
        "    size := len(last(rows + [({}, range(0))])[1])\ninvariant Small: size <= 2\n",
        "range(0)",
        "range(len(Node) + 2)",
    ),
    "a literal with an empty bag and a wider part": Case(
        "var rows: set[(bag[Node], bool)] = {}\n"
        "invariant Known: forall row in rows | {({}, true)}. row[1] != none\n",
        "({}, true)",
        "({}, none)",
    ),
    "nested loops": Case(
        "var knows: map Node -> set[Node] = {a: {} for a in Node}\nvar up: set[Node] = {}\n"
        "action Join(c: Node)\n    up += {c}\n    for a in up\n        for b in up\n"
        "            knows[a] += {b}\n"
        "invariant Mutual: forall a, b: Node. b in knows[a] implies a in knows[b]\n",
        "for b in up",
        "for b in Node",
    ),
    "products and quotients": Case(
        "param m: int\nassume m >= 1\nvar n: 0..3 * m = 0\n"
        "action Set(k: 0..m)\n    n := 3 * k\ninvariant Whole: n // -3 * -3 == n\n",
        "n := 3 * k",
        "n := 2 * k",
        "Node = 1, m = 1",
    ),
    "owned numbers": Case(
        "param m: int\nassume m >= 1\nvar n: int = 0\n"
        "action Next\n    n += m\ninvariant Owned: n % m == 0\n",
        "n += m",
        "n += m + 1",
        "Node = 1, m = 2",
    ),
}


def instance_of(case: Case, is_broken: bool = False) -> Instance:
    text = f"protocol case\nsort Node\n{case.text}instance one: {case.instance}\n"
    assert text.count(case.right) == 1
    if is_broken:
        text = text.replace(case.right, case.wrong)
    return bind(load_model(Source("case.spec", text)))


def is_proved(instance: Instance, timeout: float) -> bool:
    _, encoded = prepare(instance, Settings())
    encoded.small = None  # it would refute a false query without asking the encoding
    implied: frozenset[str] = frozenset()
    for name in encoded.plan.maybe_implied:
        if encoded.ask(encoded.plan.implied(name, implied), 0.05).status == "proved":
            implied |= {name}
    queries = [query for query in encoded.plan.rest(implied) if query.kind != plan.POSSIBLE]
    return all(encoded.ask(query, timeout).status == "proved" for query in queries)


@pytest.mark.mostly_slow(every=9)
@pytest.mark.parametrize("name", CASES)
def test_the_spec_is_proved(name: str) -> None:
    assert is_proved(instance_of(CASES[name]), TIMEOUT)


@pytest.mark.verdict
@pytest.mark.slow(drafts=True)
@pytest.mark.parametrize("name", CASES)
def test_the_broken_spec_is_not_proved(name: str) -> None:
    instance = instance_of(CASES[name], is_broken=True)
    assert (
        ReferenceSearch(instance, Limits(max_states=5000), deadlock=False).run().trace is not None
    )
    assert not is_proved(instance, 0.05)


THRESHOLDS = (
    "2 * size > total",
    "3 * size >= 2 * total",
    "3 * size > 2 * total",
    "4 * size >= 3 * total",
    "size >= total - f",
    "size >= total - f - 1",
    "2 * size > total + f",
    "2 * size >= total + f",
    "size > total - f",  # no set is that large if f is 0
)


def can_be_disjoint(conditions: list[str]) -> bool:
    """By trying all sizes of sets that satisfy one condition each."""
    for total, f in product(range(1, 25), range(8)):
        allowed = [
            [
                size
                for size in range(total + 1)
                if eval(text, {"size": size, "total": total, "f": f})
            ]
            for text in conditions
        ]
        if total > 3 * f and all(allowed) and sum(total - min(x) for x in allowed) >= total:
            return True
    return False


@pytest.mark.verdict
@pytest.mark.slow
@pytest.mark.parametrize("seed", chunks(24, always=2))
def test_quorums_overlap_only_as_their_sizes_imply(seed: int) -> None:
    conditions = random.Random(seed).choices(THRESHOLDS, k=3)
    lines = ["param f: int", "assume f >= 0 and len(Node) > 3 * f"]
    for name, condition in zip("ABC", conditions, strict=True):
        written = condition.replace("size", "len(q)").replace("total", "len(Node)")
        lines.append(f"quorum {name}(q) of Node where {written}")
    lines.append("var bad: set[Node] = {}\naction Fail(n: Node)\n    bad += {n}")
    claim = "forall a: A, b: B, c: C. exists n in a. n in b and n in c"
    if seed % 2:
        claim = "len(bad) <= f implies forall a: A, b: B. exists n in a. n in b and n not in bad"
        conditions[2] = "size >= total - f"
    text = "\n".join([*lines, f"invariant Meet: {claim}\n"])
    instance = instance_of(Case(text, "Meet", "Meet", "Node = 4, f = 1"))
    is_true = not can_be_disjoint(conditions)
    assert is_proved(instance, TIMEOUT if is_true else 0.05) == is_true


# For each collection c, a set s that cannot have it, since c contains something of a wider type.
WIDER = {
    "a set": ("set[Node?] = {none}", "set[set[Node]]"),
    "a union": ("set[P or Q] = {Q(true)}", "set[set[P]]"),
    "a map": ("map Node -> Node? = {a: none for a in Node}", "set[map Node -> Node]"),
    "a sequence in a set": ("set[seq[Node?, 1]] = {[none]}", "set[set[seq[Node, 1]]]"),
}


@pytest.mark.mostly_slow(every=4)
@pytest.mark.parametrize("name", WIDER)
def test_a_collection_of_a_wider_type_is_not_an_element(name: str) -> None:
    collection, container = WIDER[name]
    text = (
        f"record P(b: bool)\nrecord Q(b: bool)\nvar c: {collection}\nvar s: {container} = {{}}\n"
        "var ok: bool = true\naction Test\n    require c not in s\n    ok := false\n"
        "invariant Ok: ok\n"
    )
    case = Case(text, "ok := false", "ok := true")
    assert not is_proved(instance_of(case), 0.05)


# Lemmas with a type that has no values if n < 5.
SIZED_LEMMAS = {
    "a quantifier": "lemma L: forall x: 5..n. x >= 5\n",
    "a result": "def f(i: 0..1): 5..n = 5 if i == 0 else f(0)\nlemma L: f(1) >= 5\n",
    "a capacity": (
        "def f(i: 0..1): seq[Node, n - 5] = [] if i == 0 else f(0)\nlemma L: f(1) == []\n"
    ),
}


@pytest.mark.parametrize("name", SIZED_LEMMAS)
def test_a_type_in_a_lemma_excludes_no_value_of_a_parameter(name: str, tmp_path: Path) -> None:
    path = tmp_path / "case.spec"
    path.write_text(
        "protocol case\nsort Node\nparam n: int\ninvariant Large: n >= 5\n"
        "instance one: Node = 1, n = 5\n"
    )
    path.with_suffix(".lemmas").write_text(SIZED_LEMMAS[name])
    assert not is_proved(bind(load_with_lemmas(path)), 0.05)


def test_the_scope_names_defaults_and_budgets() -> None:
    proof, _ = prepare(instance_of(CASES["a threshold with a default"]), Settings())
    assert "assuming k == len(Node) // 2 + 1, its default" in proof.scope
    proof, _ = prepare(instance_of(CASES["Byzantine quorums"]), Settings())
    assert "at most f of Node Byzantine" in proof.scope


@pytest.mark.slow
def test_majorities_need_no_integers() -> None:
    for name in ("a majority", "Byzantine quorums", "everybody"):
        assert not prepare(instance_of(CASES[name]), Settings())[1].numbers
