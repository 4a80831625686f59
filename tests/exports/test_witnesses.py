"""Networks and faults against TLA+ modules that were written from docs/reference/semantics.md.

Our own export is made after binding, so it repeats whatever binding does wrong.  These modules
share
nothing with it.  The numbers in CASES are TLC's: the slow test has TLC compute them again, and the
default test, which needs no Java, compares ours with them.
"""

from __future__ import annotations

import re
import shutil
from dataclasses import dataclass, field
from pathlib import Path

import pytest
from judgements import ANY_GAP, passes_despite
from tlc import jar, printed

import spectrace
from spectrace.core.checking.spec.idle_states import IDLE_DEADLOCK
from spectrace.core.spec.typed.instance import Instance

MODULES = Path(__file__).parent / "witnesses"
DEADLOCK = "NoDeadlock"
OVERFULL = "WithinCapacity"
PROPERTIES = {
    "poll": ("NotRepeated", "NotLate", "NotSkipped", "VotersWereAsked", "RoundsAreOpen"),
    "store": ("WrittenIsCached", "FlushedIsCached", "FlushedIsOnDisk"),
}
COMMON = {
    "Node": "{a, b}",
    "Nobody": "Nobody",
    "Capacity": "99",
    "MaxLosses": "0",
    "MaxDuplications": "0",
}
CONSTANTS = {
    "poll": {
        **COMMON,
        "Losable": '{"Ask", "Vote", "Thanks"}',
        "Chair": "Chair",
        "Rounds": "2",
        "Tidy": "FALSE",
        "MaxByzantineNodes": "0",
        "MaxByzantineChairs": "0",
    },
    "store": {
        **COMMON,
        "Losable": '{"Back", "Copy"}',
        "MaxCrashes": "0",
        "MaxStopped": "0",
        "Durable": '{"disk"}',
    },
}
# The items of an instance, and the same as constants of the modules.
ITEMS = {
    "rounds = 1": {"Rounds": "1"},
    "tidy = true": {"Tidy": "TRUE"},
    "fault loss <= 1": {"MaxLosses": "1"},
    "fault loss <= 2": {"MaxLosses": "2"},
    "fault loss(Vote) <= 1": {"MaxLosses": "1", "Losable": '{"Vote"}'},
    "fault duplication <= 1": {"MaxDuplications": "1"},
    "fault duplication <= 2": {"MaxDuplications": "2"},
    "fault byzantine(Node) <= 1": {"MaxByzantineNodes": "1"},
    "fault byzantine(Chair) <= 1": {"MaxByzantineChairs": "1"},
    "fault crash(Node) <= 1": {"MaxCrashes": "1"},
    "fault stop(Node) <= 1": {"MaxStopped": "1"},
    "volatile disk": {"Durable": "{}"},
    "durable cache": {"Durable": '{"disk", "cache"}'},
}


@dataclass(frozen=True)
class Case:
    """An instance with two nodes, and what TLC finds in it."""

    spec: str
    network: str
    items: str
    # states, transitions and depth; None if the network overflows
    counts: tuple[int, int, int] | None
    # the steps to each violation; the rest holds
    failures: dict[str, int] = field(default_factory=dict)

    def __str__(self) -> str:
        return ", ".join(filter(None, (self.spec, self.network, self.items)))


CASES = [
    Case("poll", "set", "", (1011, 8286, 12), {"NotSkipped": 3, "NotRepeated": 3, "NotLate": 4}),
    Case("poll", "set", "tidy = true", (161, 657, 10), {"NotSkipped": 3}),
    Case("poll", "set capacity 7", "", None, {OVERFULL: 8}),
    Case("poll", "set capacity 5", "rounds = 1", (50, 239, 9), {"NotRepeated": 3}),
    Case(
        "poll",
        "set",
        "rounds = 1, fault byzantine(Node) <= 1",
        (96, 391, 9),
        {"NotRepeated": 3, "VotersWereAsked": 3},
    ),
    Case(
        "poll",
        "set",
        "rounds = 1, fault byzantine(Chair) <= 1",
        (140, 590, 9),
        {DEADLOCK: 0, "RoundsAreOpen": 2, "NotRepeated": 3},
    ),
    Case("poll", "bag", "", (458, 1175, 12), {"NotSkipped": 3, "NotLate": 4}),
    Case(
        "poll",
        "bag",
        "fault loss <= 1",
        (1432, 4181, 12),
        {"NotSkipped": 3, "NotLate": 4, DEADLOCK: 9},
    ),
    Case(
        "poll",
        "bag",
        "fault loss(Vote) <= 1",
        (870, 2385, 12),
        {"NotSkipped": 3, "NotLate": 4, DEADLOCK: 9},
    ),
    Case("poll", "bag", "rounds = 1, fault duplication <= 1", (125, 249, 9), {"NotRepeated": 4}),
    Case(
        "poll",
        "bag",
        "rounds = 1, fault loss <= 2, fault duplication <= 1",
        (361, 907, 9),
        {DEADLOCK: 3, "NotRepeated": 4},
    ),
    Case(
        "poll",
        "bag",
        "fault byzantine(Node) <= 1",
        (644, 1793, 12),
        {"VotersWereAsked": 2, "NotSkipped": 3, "NotLate": 4, DEADLOCK: 6},
    ),
    Case(
        "poll",
        "bag",
        "rounds = 1, fault byzantine(Chair) <= 1",
        (53, 169, 7),
        {DEADLOCK: 0, "RoundsAreOpen": 1, "NotRepeated": 2},
    ),
    Case("poll", "fifo", "", (138, 283, 12)),
    Case("poll", "fifo", "fault loss <= 1", (520, 1227, 12), {"NotSkipped": 4, DEADLOCK: 10}),
    Case("poll", "fifo", "fault loss(Vote) <= 1", (284, 633, 12), {DEADLOCK: 11}),
    Case("poll", "fifo", "fault duplication <= 1", (1216, 3069, 14), {"NotRepeated": 4}),
    Case(
        "poll",
        "fifo",
        "rounds = 1, fault loss <= 2, fault duplication <= 1",
        (347, 895, 9),
        {DEADLOCK: 3, "NotRepeated": 4},
    ),
    Case(
        "poll",
        "fifo",
        "fault byzantine(Node) <= 1",
        (244, 613, 12),
        {"VotersWereAsked": 2, DEADLOCK: 7},
    ),
    Case(
        "poll",
        "fifo",
        "rounds = 1, fault byzantine(Chair) <= 1",
        (53, 169, 7),
        {DEADLOCK: 0, "RoundsAreOpen": 1, "NotRepeated": 2},
    ),
    Case("poll", "bag capacity 3", "", None, {OVERFULL: 2}),
    Case(
        "poll",
        "bag capacity 3",
        "rounds = 1, fault duplication <= 2",
        (411, 991, 11),
        {"NotRepeated": 4},
    ),
    Case("poll", "fifo capacity 1", "", None, {OVERFULL: 2}),
    Case("poll", "fifo capacity 1", "rounds = 1, fault duplication <= 1", (17, 49, 7)),
    Case("store", "set", "fault crash(Node) <= 1", (336, 1176, 7), {"WrittenIsCached": 2}),
    Case("store", "bag", "fault crash(Node) <= 1", (592, 1300, 7), {"WrittenIsCached": 2}),
    Case("store", "fifo", "fault crash(Node) <= 1", (656, 1436, 8), {"WrittenIsCached": 2}),
    Case(
        "store",
        "fifo",
        "fault crash(Node) <= 1, volatile disk",
        (844, 1982, 9),
        {"WrittenIsCached": 2, "FlushedIsCached": 3, "FlushedIsOnDisk": 3},
    ),
    Case("store", "bag", "fault crash(Node) <= 1, durable cache", (524, 1158, 7)),
    Case("store", "set", "fault stop(Node) <= 1", (48, 64, 5), {DEADLOCK: 1}),
    Case(
        "store",
        "fifo",
        "fault crash(Node) <= 1, fault stop(Node) <= 1",
        (1968, 4184, 9),
        {"WrittenIsCached": 2, DEADLOCK: 1},
    ),
]


# ── spectrace ──


def bind(case: Case, folder: Path, in_spec: str | None = None) -> Instance:
    """The instance.  in_spec: another network for the spec, which the instance then overrides."""
    items = ["Node = 2", case.items, f"network {case.network}" if in_spec else ""]
    text = (MODULES / f"{case.spec}.spec").read_text(encoding="utf-8")
    if "tidy = true" not in case.items:  # only a set network allows `discard`
        text = re.sub(r" *discard .*\n", "", text)
    text += (
        f"network {in_spec or case.network}\ninstance witness: {', '.join(filter(None, items))}\n"
    )
    path = folder / f"{case.spec}.spec"
    path.write_text(text, encoding="utf-8")
    return spectrace.bind(path)


def explore_all(
    instance: Instance, engine: str
) -> tuple[tuple[int, int, int] | None, dict[str, int]]:
    """The counts and failures.  Each failing property is dropped, until the search is complete."""
    failures: dict[str, int] = {}
    while True:
        result = spectrace.explore(
            instance, symmetry=False, deadlock=DEADLOCK not in failures, engine=engine
        )
        # A module has no deadlock while old messages can be received.
        if passes_despite(result, ANY_GAP) or result.message == IDLE_DEADLOCK:
            return (result.distinct_states, result.transitions, result.depth), failures
        assert result.trace is not None
        if result.verdict == "spec_fault":
            assert "the capacity of the network" in result.message
            # the module takes the step that overflows
            return None, {OVERFULL: len(result.trace) + 1}
        failures[result.property or DEADLOCK] = len(result.trace)
        instance = instance.without(result.property or DEADLOCK)


@pytest.mark.mostly_slow(every=16)
@pytest.mark.parametrize("case", CASES, ids=str)
def test_our_numbers_are_those_of_the_modules(case: Case, tmp_path: Path) -> None:
    assert explore_all(bind(case, tmp_path), "python") == (case.counts, case.failures)


@pytest.mark.slow
@pytest.mark.parametrize("case", CASES, ids=str)
def test_the_native_counts_with_the_network_in_the_instance(case: Case, tmp_path: Path) -> None:
    others = [kind for kind in ("set", "bag", "fifo") if not case.network.startswith(kind)]
    # an instance can say neither
    needs_spec = "capacity" in case.network or "tidy = true" in case.items
    instance = bind(case, tmp_path, None if needs_spec else others[CASES.index(case) % 2])
    for name in case.failures:  # the machine code would be compiled once for each
        instance = instance.without(name)
    assert explore_all(instance, "native")[0] == case.counts


# ── TLC ──


def run_tlc(case: Case, folder: Path, invariants: list[str]) -> str:
    """What TLC prints for the case."""
    kind, _, capacity = case.network.partition(" capacity ")
    constants = CONSTANTS[case.spec] | ({"Capacity": capacity} if capacity else {})
    for item in filter(None, case.items.split(", ")):
        constants |= ITEMS[item]
    for module in MODULES.glob("*.tla"):
        shutil.copy(module, folder)
    (folder / "Network.tla").write_text(
        f"---- MODULE Network ----\nEXTENDS {kind.title()}Network\n====\n"
    )
    lines = [
        "INIT Init",
        "NEXT Next",
        *(f"CONSTANT {name} = {value}" for name, value in constants.items()),
    ]
    lines += [f"INVARIANT {name}" for name in invariants]
    (folder / f"{case.spec.title()}.cfg").write_text("\n".join(lines) + "\n")
    return printed(folder / f"{case.spec.title()}.tla", "-deadlock")  # NoDeadlock knows `terminal`


def counts_in(output: str) -> tuple[int, int, int]:
    """States, transitions and depth.

    TLC counts the initial states as generated, and as depth 1.
    """

    def number(pattern: str) -> int:
        return int(re.findall(pattern, output)[-1].replace(",", ""))

    assert "No error has been found" in output, output[-2000:]
    initial = number(r"Finished computing initial states: (\d+)")
    transitions = number(r"([\d,]+) states generated") - initial
    return (
        number(r"([\d,]+) distinct states found"),
        transitions,
        number(r"state graph search is (\d+)") - 1,
    )


def steps_in(output: str, invariant: str) -> int:
    """The length of the counterexample."""
    assert f"Invariant {invariant} is violated" in output, output[-2000:]
    return max(0, len(re.findall(r"^State \d+:", output, re.M)) - 1)  # TLC numbers no lone state


@pytest.mark.verdict
@pytest.mark.slow
@pytest.mark.parametrize("case", CASES, ids=str)
def test_tlc_finds_these_numbers(case: Case, tmp_path: Path) -> None:
    """This runs none of our code. Run its long cases after changing CASES or the modules."""
    jar()
    if case.counts is not None:
        holding = [
            name
            for name in (*PROPERTIES[case.spec], DEADLOCK, OVERFULL)
            if name not in case.failures
        ]
        assert counts_in(run_tlc(case, tmp_path, holding)) == case.counts
    assert {
        name: steps_in(run_tlc(case, tmp_path, [name]), name) for name in case.failures
    } == case.failures
