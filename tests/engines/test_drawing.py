"""Random steps draw from choices that are too many to list."""

import pytest

import spectrace

NEEDLE = """
protocol needle
var x: 0..4999 = 0
var steps: 0..3 = 0
action Step(y: 0..4999)
    require steps < 3
    require CONDITION
    x := y
    steps += 1
terminal: steps == 3
"""
FORGED_LOGS = """
protocol forged_logs

sort Node
type Log = seq[0..4, 5]
message Endorse(log: Log)

process Node
    var mine: Log = []
    var heard: set[(Node, Log)] = {}
    action Pick(x: 0..1)
        require len(mine) < 3
        mine += [x]
        send Endorse(mine)
    on Endorse(l) from p
        heard += {(p, l)}
    def chosen() = len(mine) == 3 and len({p for p, l in heard if l == mine}) >= 2

invariant Agreement: forall a, b: Node. chosen(a) and chosen(b) implies mine[a] == mine[b]
terminal: true
instance liar: Node = 4, fault byzantine(Node) <= 1
"""
FRESH_NAME = """
protocol fresh_name
sort Name
single process Registry
    var used: set[Name] = {}
    action Create
        require len(used) < 5
        choose n in Name - used
        used += {n}
terminal: true
instance two: Name = 2
"""


@pytest.mark.verdict
@pytest.mark.mostly_slow(every=4)
@pytest.mark.parametrize("swarm", [False, True])
@pytest.mark.parametrize(
    ("condition", "rest", "verdict"),
    [
        ("y % 4001 == 3210", "", "nothing_found"),  # the only enabled choice is always found
        ("y % 4001 == 3210 and y != x", "", "deadlock"),
        ("true", "invariant Low: x < 4500", "violated"),
    ],
)
def test_a_walk_misses_no_choice(condition: str, rest: str, verdict: str, swarm: bool) -> None:
    spec = NEEDLE.replace("CONDITION", condition) + rest
    result = spectrace.simulate(spec, swarm=swarm, traces=100, seed=0, threads=1, engine="native")
    assert result.verdict == verdict


@pytest.mark.long(reason="it takes thousands of walks")
def test_forgeries_do_not_crowd_out_the_real_messages() -> None:
    result = spectrace.simulate(FORGED_LOGS, swarm=True, traces=20_000, seed=0, threads=1)
    assert result.verdict == "violated"


def test_a_run_draws_an_unused_identity() -> None:
    assert "no violation" in str(spectrace.run(FRESH_NAME, duration=1))
