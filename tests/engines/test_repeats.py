"""Tables for expressions that loops come back to, and the checks of inlined definitions."""

import random

import pytest
from agreement import agree, instance_of
from native_search import explore

from spectrace.core.engines.native.codegen import expressions, repeats
from spectrace.core.engines.results import Limits
from spectrace.core.spec.lower.lowering import lower

GRAPH = """# deadlock: off
type Node = 1..3
var edges: map Node -> set[Node] = {{a: {{a % 3 + 1}} for a in Node}}
var mark: Node? = none
def path(a: Node, b: Node, k: 0..2): bool = a == b or k > 0 and exists c in edges[a]. path(c, b, k - 1)
def into(b: Node) = {{a for a in Node if b in edges[a]}}
def degree(a: Node) = sum(1 for b in Node if a in into(b))
def least(a: Node): Node? = none if into(a) == {{}} else min(into(a))
def table(a: Node) = {{b: into(b) - {{a}} for b in Node}}
action Flip(a: Node, b: Node)
    require a != b and {guard}
    edges[a] := edges[a] - {{b}} if b in edges[a] else edges[a] + {{b}}
    choose c in Node where {after}
    mark := c if {value} else none
invariant Watched: forall a, b: Node. {invariant} or edges[a] != {{}} or mark != b
step Changes: forall a, b: Node. {step} or (forall c: Node. edges'[c] == edges[c]) or mark' != b or mark != a
reachable Seen: exists a, b: Node. {goal} and mark == a
instance main:
"""


def draw_condition(rng: random.Random, names: list[str], depth: int = 2) -> str:
    """A condition whose calls have few of the names around them, and are nested in each other."""
    x, y = rng.choice(names), rng.choice(names)
    if depth == 0:
        return rng.choice(
            [
                f"path({x}, {y}, {rng.randint(1, 2)})",
                f"{x} in into({y})",
                f"degree({x}) <= degree({y})",
                f"least({x}) != {y}",
                f"{y} not in table({x})[{rng.choice(names)}]",
                f"into(max(into({x}) + {{{y}}})) != into({x})",
            ]
        )
    new = f"x{depth}"
    domain = rng.choice(["Node", f"into({x})", f"edges[{x}]"])
    inner = [draw_condition(rng, [*names, new], depth - 1) for _ in range(2)]
    body = f" {rng.choice(['and', 'or', '=='])} ".join(f"({part})" for part in inner)
    return f"({rng.choice(['forall', 'exists'])} {new} in {domain}. {body})"


def compare(seeds: range, monkeypatch: pytest.MonkeyPatch) -> None:
    for name, value in (("MIN_ITERATIONS", 0), ("MIN_WORK", 0), ("MIN_REUSE", 1)):
        monkeypatch.setattr(repeats, name, value)
    monkeypatch.setattr(expressions, "LOOK_UP_LINES", -1)
    for seed in seeds:
        rng = random.Random(seed)
        holes = {name: draw_condition(rng, ["a", "b"], 1) for name in ("guard", "step", "goal")}
        holes |= {name: draw_condition(rng, ["a", "c"], 1) for name in ("after", "value")}
        holes["guard"] = f"(mark == none or {holes['guard']})"
        agree(GRAPH.format(invariant=draw_condition(rng, ["a", "b"]), **holes), max_states=8)


@pytest.mark.slow(drafts=True)
def test_tables_change_no_result(monkeypatch):
    compare(range(1), monkeypatch)


@pytest.mark.slow(drafts=True)
def test_tables_change_no_result_in_more_specs(monkeypatch):
    compare(range(1, 5), monkeypatch)


def test_a_closure_does_not_follow_every_path():
    """Without tables it would try 15 ** 14 paths to the last node, which none reaches."""
    text = """
type Node = 0..15
var edges: map Node -> set[Node] = {a: range(0, 15) for a in Node}
def path(a: Node, b: Node, k: 0..14): bool = a == b or k > 0 and exists c in edges[a]. path(c, b, k - 1)
action Connect
    edges[14] += {15}
invariant Apart: not path(0, 15, 14) or 15 in edges[14]
instance main:
"""
    result = explore(instance_of(text), Limits(time_limit=60))
    assert (result.verdict, result.distinct_states) == ("holds", 2)


RING = """
type Node = 0..{last}
var next: map Node -> Node? = {{a: none for a in Node}}
def hop(a: Node?): Node? = none if a == none else next[the(a)]
def after(a: Node, k: 0..{last}): Node? = a if k == 0 else hop(after(a, k - 1))
action Point(a: Node, b: Node)
    next[a] := b
invariant Short: forall a: Node, k: Node. after(a, k) != a or k < 5
instance main:
"""


def test_a_definition_that_guards_its_operators_leaves_no_check():
    program = lower(instance_of(RING.format(last=15)))
    assert [predicate.kind for predicate in program.predicates] == ["invariant"]


def test_a_check_that_can_fail_stays():
    comparison = agree(RING.format(last=2).replace("none if a == none else ", ""))
    assert comparison.result.verdict == "spec_fault"
