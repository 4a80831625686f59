"""A process's `self` keeps its meaning within the definitions that are called for another one.

Each spec is compared with an equivalent text, in which the process's definition is a global one.
"""

from __future__ import annotations

import random
from pathlib import Path

import pytest

import spectrace

SPEC = """protocol nested
type Node = 0..2
{outside}
def some(a: Node, b: Node, k: 0..2): bool = {some}
process Node
    var v: Node = {start}
    var seen: bool = false
    {inside}
    def via(o: Node) = some({passed}, 2)
    action Go(x: Node)
        require {guard}
        v := x
    action Look
        seen := {look}
invariant P: forall a, b: Node. {claim}
"""
RELATIONS = ["{} != o", "{} <= o", "{} == (o + 1) % 3"]


def draw_pair(rng: random.Random) -> tuple[str, str]:
    def draw_node() -> str:
        return rng.choice(["a", "a", "b", "b", "(2 - a)", "1"])

    def draw_own() -> str:
        return rng.choice(["self", "self", "o", "v"])

    some = [
        f"related({draw_node()}, {draw_node()})",
        f"exists n: Node. related(n, {draw_node()}) and n != {draw_node()}",
        f"related(k, {draw_node()}) and (k == 0 or not some(a, b, k - 1))",
    ]
    parts = {
        "some": rng.choice(some),
        "start": rng.randrange(3),
        "passed": f"{draw_own()}, {draw_own()}",
        "guard": rng.choice(["self == 1", "via(x)", "not some(self, x, 1)"]),
        "look": rng.choice(["via(v)", "some(self, v, 2)"]),
        "claim": rng.choice(["true", f"via({draw_node()}, {draw_node()}) or not seen[b]"]),
    }
    relation = rng.choice(RELATIONS)
    inside = f"def related(o: Node) = {relation.format('self')}"
    outside = f"def related(me: Node, o: Node) = {relation.format('me')}"
    return (
        SPEC.format(inside=inside, outside="", **parts),
        SPEC.format(inside="", outside=outside, **parts),
    )


def summarise(text: str, file: Path, engine: str) -> tuple[object, ...]:
    file.write_text(text)
    result = spectrace.check(file, engine=engine, audit="off", deadlock=False)
    if result.verdict == "holds":
        return result.distinct_states, result.transitions
    return result.verdict, len(result.trace.steps)


@pytest.mark.verdict
@pytest.mark.mostly_slow(every=15)
@pytest.mark.parametrize("seed", range(45))
def test_a_definition_of_a_process_equals_a_global_one(seed: int, tmp_path: Path) -> None:
    nested, plain = draw_pair(random.Random(seed))
    expected = summarise(plain, tmp_path / "plain.spec", "python")
    for engine in ("python", "compiled"):
        assert summarise(nested, tmp_path / "nested.spec", engine) == expected, nested


def test_the_export_keeps_the_outer_self(tmp_path: Path) -> None:
    file = tmp_path / "nested.spec"
    file.write_text("""protocol nested
type Node = 0..2
def is_before(a: Node, k: Node) = follows(k, a)
process Node
    var bad: bool = false
    def follows(o: Node) = self == o + 1
    action Go
        bad := is_before(self, 2)
invariant P: forall n: Node. not bad[n]
""")
    assert "2 = (self + 1)" in spectrace.export(file, to="tla").text


def test_an_unbounded_recursion_reads_the_ghost_of_a_peer(tmp_path: Path) -> None:
    text = """protocol nested
type Node = 0..1
def peek(k: Node) = g[k]
process Node
    ghost g: 0..1 = 0
    var c: int = 1
    def far(n: int): int = peek(1 - self) if n <= 0 else far(n - 1)
    action Go
        g := 1
invariant P: far(0, c[0]) == g[1]
"""
    assert summarise(text, tmp_path / "nested.spec", "python") == (4, 8)
