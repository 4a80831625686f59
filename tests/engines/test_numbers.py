"""Numbers beyond 64 bits are stored, sent, summed and compared as in the interpreter."""

from __future__ import annotations

import pytest
from agreement import agree, instance_of

from spectrace.core.engines.native.run import Exploration
from spectrace.core.spec.instantiate.oversized import _extrapolate
from spectrace.core.spec.lower.layout import TooWide
from spectrace.core.spec.typed import types

# name: (spec, verdict, distinct states)
CASES: dict[str, tuple[str, str, int]] = {
    "money with 18 decimals, of twenty accounts": (
        """# deadlock: off
type Wei = 0..10000000000000000000000000000
type Account = 0..19
var of: map Account -> Wei = {a: 1000000000000000000000000000 for a in Account}
var rounds: 0..2 = 0
action Pay(to: 1..2)
    choose n in {1000000000000000000, 3000000000000000000000000000, 7}
    require rounds < 2 and of[0] >= n
    rounds += 1
    of[0] -= n
    of[to] += n
invariant Kept: sum(of[a] for a in Account) == 20000000000000000000000000000
invariant Mean: sum(of[a] for a in Account) // 20 == 1000000000000000000000000000
invariant Odd: (sum(of[a] for a in Account) + of[1]) % 10 in {0, 4, 7}
reachable Much: max(of[a] for a in Account) == 1000000002000000000000000000
instance main:
""",
        "holds",
        15,
    ),
    "an epoch in the upper half of a word": (
        """# deadlock: off
sort Node
type Zxid = 0..18446744073709551615
var last: map Node -> Zxid = {n: 0 for n in Node}
action Elect(n: Node)
    require last[n] < 2 * 4294967296
    last[n] := (last[n] // 4294967296 + 1) * 4294967296
action Write(n: Node)
    require last[n] % 4294967296 < 1
    last[n] += 1
invariant Small: forall n: Node. last[n] // 4294967296 <= 2 and last[n] % 4294967296 <= 1
reachable Last: forall n: Node. last[n] == 8589934593
instance main: Node = 2
""",
        "holds",
        36,
    ),
    "an infinity that is the greatest word": (
        """# deadlock: off
sort Node
param inf: int = 18446744073709551615
type Distance = 0..inf
var far: map Node -> Distance = {n: inf for n in Node}
var best: Distance? = none
action Start(n: Node)
    require forall m: Node. far[m] == inf
    far[n] := 0
action Relax(a: Node, b: Node)
    require a != b and far[a] < 2
    far[b] := min(far[b], far[a] + 1)
    best := far[b]
invariant Known: best == none or the(best) < inf
reachable All: forall n: Node. far[n] != inf
instance main: Node = 3
""",
        "holds",
        40,
    ),
    "sets, sequences and messages of numbers beyond a word": (
        """# deadlock: off
type Word = 18446744073709551613..18446744073709551619
type Long = -170141183460469231731687303715884105728..170141183460469231731687303715884105727
network bag capacity 2
message M(t: Word, b: Long)
single process P
    var sends: 0..2 = 0
    var seen: set[Word] = {}
    var far: set[Long, 2] = {}
    var log: seq[Long, 2] = []
    action Go(t: Word)
        require t % 3 == 0 and sends < 2
        sends += 1
        send M(t, -t * t // 7)
    on M(t, b)
        seen += {t}
        if len(log) < 2
            log += [b]
        if len(far) < 2
            far += {b, b + 1} if far == {} else {b}
invariant Two: forall t: Word. t in seen implies t - 18446744073709551613 in {2, 5}
invariant Low: forall i in indices(log). log[i] < 0 and log[i] * 7 < -18446744073709551615 * 18446744073709551615
reachable Both: len(seen) == 2 and min(far) + 1 == max(far)
instance main:
""",
        "holds",
        16,
    ),
    "a product that only one step makes too large": (
        """# deadlock: off
var x: 0..4294967296 = 1
var y: 0..100 = 1
action Grow
    require x == 1
    x := 4294967296
action Square
    y := x * x
instance main:
""",
        "spec_fault",
        2,
    ),
}


@pytest.mark.verdict
@pytest.mark.parametrize("name", CASES)
def test_engines_agree_on_large_numbers(name: str) -> None:
    text, verdict, states = CASES[name]
    seen = agree(text)
    assert (seen.result.verdict, seen.states) == (verdict, states)


def test_oversized_numbers_are_refused_with_their_location() -> None:
    squares = "".join(f"    let y{i} = y{i - 1} * y{i - 1}\n" for i in range(1, 9))
    text = (
        f"var x: 0..4294967296 = 2\naction Go\n    let y0 = x\n{squares}    require y8 > 3\n"
        "instance main:\n"
    )
    with pytest.raises(TooWide, match=r"number of .* bits \(random:10\)"):
        Exploration(instance_of(text)).run()


@pytest.mark.parametrize(("before", "after", "last"), [(2, 3, 6), (3, 3, 3), (3, 2, 2)])
def test_only_a_sequence_that_grows_in_one_round_grows_in_all(before, after, last):
    old, new = types.Seq(types.BOOL, before), types.Seq(types.BOOL, after)
    assert _extrapolate(old, new, 4) == types.Seq(types.BOOL, last)
