"""A search that overflows a capacity continues from its finished levels, and gives the same result
as one with sufficient capacities.
"""

from __future__ import annotations

import random
from dataclasses import replace
from pathlib import Path

import pytest
from tiers import long

import spectrace
from spectrace.core.base.source import Source
from spectrace.core.engines.native import carry
from spectrace.core.engines.native.searching import checkpoint, converted, finished, search
from spectrace.core.engines.native.searching.external import DiskSearch
from spectrace.core.engines.results import Limits, Result
from spectrace.core.spec.instantiate.bind import bind
from spectrace.core.spec.language.load import load_model


@pytest.fixture
def carried(monkeypatch: pytest.MonkeyPatch) -> list[int]:
    """Records how many states each search takes over.

    Makes the first capacities tiny, and small searches act like large ones.
    """
    monkeypatch.setattr("spectrace.core.spec.typed.capacities.FIRST_ELEMENTS", 1)
    monkeypatch.setattr("spectrace.core.spec.typed.capacities.FIRST_MAGNITUDE", 2)
    monkeypatch.setattr(carry, "MIN_TRANSITIONS", 0)
    monkeypatch.setattr(search, "PARALLEL_LEVEL", 8)
    monkeypatch.setattr(finished, "PIECE_BYTES", 400)
    results = []
    run = search.MemorySearch.run

    def run_and_count(self: search.MemorySearch) -> search.SearchOutcome:
        outcome = run(self)
        results.append(self.carried_states)
        return outcome

    monkeypatch.setattr(search.MemorySearch, "run", run_and_count)
    return results


def explore_text(
    text: str, capacities: dict[str, int] | None = None, limits: Limits | None = None, **settings
) -> Result:
    return spectrace.explore(
        bind(replace(load_model(Source("open.spec", text)), capacities=capacities or {})),
        limits,
        **settings,
    )


def facts(r: Result) -> tuple[object, ...]:
    counts = r.distinct_states, r.transitions, r.depth, r.levels, r.cut, r.excluded, r.fired
    return r.verdict, r.property, r.exhaustive, r.witnesses, r.needed, r.warnings, r.trace, counts


def agree(text: str, **settings) -> Result:
    """Explores, and asserts that a search that starts with the final capacities gives the same
    result.
    """
    result = explore_text(text, witnesses=["Soon"], **settings)
    again = explore_text(
        text,
        dict(result.reporter.instance.model.capacities),
        symmetry=settings.get("symmetry", True),
    )
    assert facts(result) == facts(again), text
    assert len(result.witness_traces["Soon"]) == result.witnesses["Soon"]
    return result


def shape(rng: random.Random, depth: int) -> tuple[str, str, str]:
    """Three texts: a random type, an initial value of it, and an expression of it that uses the
    node `n` and the time `t`.
    """
    number = rng.choice(["t", "-t", "t * t * t", "1 - 40 * t"])
    plain = [
        ("int", "0", number),
        ("Node?", "none", "n"),
        ("int?", "none", number),
        ("Either", "B()", f"(A(n, {number}) if t % 2 == 1 else B())"),
    ]
    if not depth:
        return rng.choice(plain)
    (a, first, x) = shape(rng, depth - 1)
    (b, second, y) = shape(rng, rng.randrange(depth))
    return rng.choice(
        [
            (f"seq[{a}]", "[]", f"[{x}, {first}, {x}][0:min(t, 3)]"),
            (f"set[{a}]", "{}", f"({{{x}, {first}}} if t > 1 else {{{x}}})"),
            (f"({a}, {b})", f"({first}, {second})", f"({x}, {y})"),
            (
                f"(map Node -> {a})",
                f"{{m{depth}: {first} for m{depth} in Node}}",
                f"{{m{depth}: {x} for m{depth} in Node}}",
            ),
        ]
    )


def random_spec(seed: int) -> str:
    rng = random.Random(seed)
    (a, first, x) = shape(rng, rng.randrange(3))
    (b, _, y) = shape(rng, rng.randrange(2))
    kind, grown = rng.choice(
        [("seq", f"all + [{y}]"), ("set", f"all | {{{y}}}"), ("bag", f"add(all, {y})")]
    )
    return f"""
sort Node
record A(who: Node, n: int)
record B()
type Either = A or B
var t: int in {{0, 1}}
var one: {a} = {first}
var all: {kind}[{b}] = {"[]" if kind == "seq" else "{}"}
action Tick
    require t < {rng.choice([4, 5])}
    t += 1
action Set(n: Node)
    one := {x}
action Add(n: Node)
    require len(all) < t // 2
    all := {grown}
reachable Soon: t == 2
invariant Late: t + len(all) < {rng.choice([6, 7, 9])}
instance i: Node = {rng.choice([2, 3])}
    {rng.choice(["bound t + 2 * len(all) < 8", ""])}
"""


@pytest.mark.verdict
@pytest.mark.parametrize(
    "seeds",
    [range(1), pytest.param(range(1, 4), marks=pytest.mark.slow), long(range(4, 9))],
    ids=["few", "many", "more"],
)
def test_random_specs(carried: list[int], seeds: range) -> None:
    for seed in seeds:
        agree(random_spec(seed), threads=1 + (seed + 1) % 3, symmetry=seed % 4 < 3)
    assert sum(map(bool, carried)) >= len(seeds)


LATE = """
sort Node
var c: map Node -> 0..3 = {n: 0 for n in Node}
var total: int = 0
action Up(n: Node)
    require c[n] < 3
    c[n] += 1
action Finish
    require total < 2000 and forall n: Node. c[n] >= 2
    total += 1000
reachable Soon: exists n: Node. c[n] == 2
invariant Little: total < 2000
instance i: Node = 3
"""


@pytest.mark.parametrize("threads", [1, 3])
def test_nothing_but_the_last_level_is_explored_again(carried: list[int], threads: int) -> None:
    result = agree(LATE, symmetry=False, threads=threads)
    assert (result.property, len(result.trace)) == ("Little", 8) and carried[1] == sum(
        result.levels[:7]
    )


def test_the_search_restarts_if_memory_is_short(
    carried: list[int], monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(finished, "OVERHEAD_BYTES", 1 << 40)
    assert agree(LATE, symmetry=False).property == "Little" and not any(carried)


def test_a_set_may_not_fit_its_new_capacity(carried: list[int], tmp_path: Path) -> None:
    text = "var s: set[int] = {}\nvar t: 0..5 = 0\naction A\n    require t < 5\n    t += 1\n"
    text += "    s := {-1, 0, 1} if t < 4 else {900}\nreachable Soon: t == 2\nterminal: true\n"
    assert agree(text, save=tmp_path / "saved").distinct_states == 6 and not carried[1]


@pytest.mark.parametrize("threads", [1, 2])
def test_a_saved_search_is_carried_over(carried: list[int], tmp_path: Path, threads: int) -> None:
    settings = {"symmetry": False, "threads": threads}
    assert (
        explore_text(LATE, limits=Limits(max_depth=4), save=tmp_path, **settings).stopped_by
        == "depth"
    )
    assert (
        explore_text(LATE, limits=Limits(max_depth=7), resume=tmp_path, **settings).stopped_by
        == "depth"
        and carried[-1]
    )
    assert not list(tmp_path.glob("*/"))
    result = explore_text(LATE, resume=tmp_path, **settings)
    assert facts(result) == facts(
        explore_text(LATE, dict(result.reporter.instance.model.capacities), **settings)
    )


def test_saved_levels_outlast_a_conversion_that_is_stopped(
    carried: list[int], tmp_path: Path, monkeypatch
) -> None:
    def interrupt(*_: object):
        raise KeyboardInterrupt
        yield

    explore_text(LATE, limits=Limits(max_depth=4), save=tmp_path)
    with monkeypatch.context() as patched:
        patched.setattr(finished.CarriedLevels, "pieces", interrupt)
        result = explore_text(LATE, resume=tmp_path)
    assert result.stopped_by == "interrupt" and result.message.startswith("--resume")
    assert explore_text(LATE, resume=tmp_path).property == "Little"


@pytest.fixture
def on_disk(carried: list[int], monkeypatch: pytest.MonkeyPatch) -> list[int]:
    """Fills the memory after the initial states. Records the levels that are expanded on disk."""
    monkeypatch.setattr(search.MemorySearch, "_explore_levels", lambda _: "memory")
    levels = []
    expand = DiskSearch._expand

    def expand_and_record(self: DiskSearch, level: int) -> None:
        levels.append(level)
        expand(self, level)

    monkeypatch.setattr(DiskSearch, "_expand", expand_and_record)
    return levels


@pytest.mark.verdict
@pytest.mark.parametrize("seed", [0, *(pytest.param(n, marks=pytest.mark.slow) for n in (1, 2, 3))])
def test_random_specs_on_disk(request: pytest.FixtureRequest, tmp_path: Path, seed: int) -> None:
    text = random_spec(seed)
    expected = explore_text(text, audit=False)
    request.getfixturevalue("on_disk")
    result = explore_text(text, disk=tmp_path / "levels", witnesses=["Soon"], audit=False)
    assert (facts(result)[:4], facts(result)[-1]) == (facts(expected)[:4], facts(expected)[-1])
    assert len(result.witness_traces["Soon"]) == result.witnesses["Soon"]
    assert not (tmp_path / "levels").exists()


def test_a_spilled_search_is_converted_and_then_removed(on_disk: list[int]) -> None:
    folder = explore_text(LATE, limits=Limits(max_depth=4), disk=True).message.split()[1]
    assert explore_text(LATE, resume=folder, disk=True).property == "Little"
    assert on_disk == sorted(on_disk) and len(on_disk) > len(set(on_disk))
    assert not Path(folder).exists()


@pytest.mark.slow(drafts=True)
def test_saved_levels_outlast_a_restart_that_ends_early(
    on_disk: list[int], tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    def interrupt_restart(_: DiskSearch) -> None:
        if on_disk.count(2) == 2:
            raise KeyboardInterrupt

    with monkeypatch.context() as patched:
        patched.setattr(converted, "convert_rows", lambda *_: False)
        patched.setattr(DiskSearch, "_upgrade_if_due", interrupt_restart)
        stopped = explore_text(LATE, save=tmp_path, disk=True)
    assert stopped.message == f"--resume {tmp_path} continues the search"
    on_disk.clear()
    assert explore_text(LATE, resume=tmp_path, disk=True).property == "Little"
    assert min(on_disk) == 6


@pytest.mark.mostly_slow(every=3)
@pytest.mark.parametrize("failing", ["sorted", "index", "checkpoint.json"])
def test_a_crash_while_the_files_are_replaced(
    on_disk: list[int], tmp_path: Path, monkeypatch: pytest.MonkeyPatch, failing: str
) -> None:
    def move(source: Path, target: Path) -> None:
        if source.name == failing:
            raise SystemExit
        source.rename(target)

    with monkeypatch.context() as patched, pytest.raises(SystemExit):
        patched.setattr(checkpoint, "move", move)
        explore_text(LATE, save=tmp_path, disk=True)
    on_disk.clear()
    assert explore_text(LATE, resume=tmp_path, disk=True).property == "Little"
    assert min(on_disk) == 7
