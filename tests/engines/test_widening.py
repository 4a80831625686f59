"""Sizes that a spec leaves out: the result is the same as with large enough sizes, and reports the
sizes needed.
"""

from __future__ import annotations

import re
from dataclasses import replace
from pathlib import Path

import pytest

import spectrace
from spectrace.core.base.errors import BindError, SpecErrors
from spectrace.core.base.source import Source
from spectrace.core.engines.native.run import Exploration
from spectrace.core.engines.results import Limits, Result
from spectrace.core.sizing import widening
from spectrace.core.sizing.exploring import explore_with
from spectrace.core.sizing.masks import choose_masks
from spectrace.core.spec.instantiate.bind import bind
from spectrace.core.spec.language.load import load_model
from spectrace.core.spec.typed.instance import Instance
from spectrace.proofs import trial_sizes as trial

OPEN = """
protocol everything
sort Node
network bag
message Hello(who: Node, words: seq[int])
record Deep(best: int?, pair: (int, int), heap: bag[int])
def longer(s: seq[int]) = len(s)

process Node
    var start: seq[int] = [1, 2, 3, 4, 5, 6]
    var deep: Deep = Deep(none, (0, 0), {})
    var low: int = 0
    action Sink
        require low > -100
        low := low - 70
        deep := deep with best = low, pair = (low, -low)
        send Hello(self, [low, -low])
    on Hello(who, words)
        require len(deep.heap) < 3
        deep := deep with heap = add(deep.heap, words[0])
invariant Low: forall n: Node. longer(start[n] + [1, 2, 3]) <= 9 and low[n] > -199
reachable Full: exists n: Node. len(deep[n].heap) == 3
terminal: true
instance one: Node = 2, fault duplication <= 1
instance cut: Node = 2
    bound in_flight <= 2
"""
GIVEN = {
    "int": "I",
    "seq[I]": "seq[I, 9]",
    "bag[I]": "bag[I, 4]",
    "network bag": "network bag capacity 12",
}


def instance_of(text: str, name: str | None = None) -> Instance:
    return bind(load_model(Source("open.spec", text)), name)


def with_sizes(text: str) -> str:
    """The same spec with sizes that are large enough."""
    for old, new in GIVEN.items():
        text = re.sub(rf"{re.escape(old)}\b" if old[-1].isalnum() else re.escape(old), new, text)
    return text.replace("sort Node\n", "sort Node\ntype I = -300..300\n")


@pytest.fixture
def narrow(monkeypatch: pytest.MonkeyPatch) -> None:
    """Begins with such small capacities that every size has to grow."""
    monkeypatch.setattr("spectrace.core.spec.typed.capacities.FIRST_ELEMENTS", 1)
    monkeypatch.setattr("spectrace.core.spec.typed.capacities.FIRST_MAGNITUDE", 1)


def counts(r: Result) -> tuple[object, ...]:
    return (
        r.verdict,
        r.property,
        r.distinct_states,
        r.transitions,
        r.depth,
        r.cut,
        r.exhaustive,
        r.witnesses,
        r.fired,
    )


@pytest.mark.slow(drafts=True)
@pytest.mark.parametrize("name", ["one", "cut"])
def test_same_states_as_with_large_sizes(narrow: None, name: str) -> None:
    wanted, actual = (
        counts(spectrace.explore(instance_of(text, name))) for text in (with_sizes(OPEN), OPEN)
    )
    assert actual == wanted and actual[0] == "holds"


@pytest.mark.slow(drafts=True)
def test_a_long_search_restarts_with_the_needed_capacities(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(widening, "TRIAL", Limits(max_states=100))
    wide = widening.capacities_of(instance_of(OPEN))
    result = spectrace.explore(instance_of(OPEN))
    assert result.verdict == "holds" and result.exhaustive
    tight = widening.capacities_of(result.reporter.instance)  # type: ignore[union-attr]
    assert (
        all(tight[name] <= wide[name] for name in wide if ".spec" not in name)
        and tight["network"] < wide["network"]
    )


@pytest.mark.slow(drafts=True)
def test_the_needed_sizes_are_reported() -> None:
    result = spectrace.explore(instance_of(OPEN, "cut"))
    data = result.data()["needed"]
    assert (
        data["low"] == [-140, 0]
        and data["start"] == 6
        and data["Deep.heap"] == 3
        and data["Hello.words"] == 2
    )
    assert "capacities that were needed: start 6, low -140..0, " in "\n".join(result.verbose())


UNBOUNDED = """
protocol clocks
sort Node
process Node
    var clock: int = 0
    action Tick
        clock += 1
invariant Positive: forall n: Node. clock[n] >= 0
instance one: Node = 2
"""


@pytest.mark.slow(drafts=True)
@pytest.mark.parametrize("network", ["set", "bag"])
def test_no_bound_is_suggested_for_a_set_network(network: str) -> None:
    """Such a network keeps every message, so the bound would limit the length of a behaviour."""
    text = (
        f"protocol chat\nnetwork {network}\nmessage Say(n: 0..199)\nsingle process Peer\n"
        "    var last: 0..199 = 0\n    action Talk\n        require last < 199\n"
        "        last += 1\n        send Say(last)\n    on Say(_)\n        require false\n"
    )
    hint = spectrace.explore(instance_of(text), Limits(max_states=100)).data()["hint"]
    assert ("in_flight" in hint) == (network == "bag")


@pytest.mark.slow(drafts=True)
def test_unbounded_sizes_are_named() -> None:
    result = spectrace.explore(instance_of(UNBOUNDED), Limits(max_states=20_000))
    assert result.verdict == "unknown" and result.stopped_by == "states"
    hint = result.data()["hint"]
    assert (
        hint.startswith("clock was still growing") and "`bound forall p: Node. clock[p] <= " in hint
    )
    assert "would leave out every behaviour that goes further" in hint
    doubled = UNBOUNDED.replace("clock += 1", "clock := 2 * clock + 1")
    result = spectrace.explore(instance_of(doubled))
    assert (result.verdict, result.stopped_by, result.exhaustive) == ("unknown", "size", False)
    assert result.data()["hint"].startswith("clock was still growing")


@pytest.mark.slow(drafts=True)
def test_a_value_outside_of_a_given_range_is_still_a_fault() -> None:
    text = OPEN.replace("words: seq[int]", "words: seq[-100..100]")
    for spec in (text, with_sizes(text)):
        result = spectrace.explore(instance_of(spec))
        assert (result.verdict, len(result.trace or ())) == (
            "spec_fault",
            1,
        ) and "[-70, 70]" not in result.message


@pytest.mark.slow(drafts=True)
def test_the_second_run_uses_the_cached_capacities(
    tmp_path: object, monkeypatch: pytest.MonkeyPatch, narrow: None
) -> None:
    monkeypatch.setenv("SPECTRACE_CACHE_DIR", str(tmp_path))
    file = f"{tmp_path}/everything.spec"
    with open(file, "w") as out:
        out.write(OPEN)
    first = spectrace.check(file)
    monkeypatch.setattr(widening, "widen", None)
    assert spectrace.check(file).distinct_states == first.distinct_states


@pytest.mark.parametrize(
    "listed", ["forall x: Log. x == x", "Log == Log", "forall s: seq[Node]. s == s"]
)
def test_a_type_without_a_size_cannot_be_enumerated(listed: str) -> None:
    with pytest.raises((SpecErrors, BindError)):
        instance_of(
            "protocol t\nsort Node\ntype Log = seq[Node]\nvar x: Log = []\n"
            f"invariant I: {listed}\ninstance one: Node = 2\n"
        )


@pytest.mark.slow(drafts=True)
def test_a_saved_search_keeps_its_capacities(tmp_path: Path, narrow: None) -> None:
    limits = Limits(max_states=5)
    assert (
        spectrace.explore(instance_of(OPEN, "cut"), limits, save=tmp_path / "saved").verdict
        == "unknown"
    )
    result = spectrace.explore(instance_of(OPEN, "cut"), resume=tmp_path / "saved")
    assert (
        result.verdict == "holds"
        and result.distinct_states == spectrace.explore(instance_of(OPEN, "cut")).distinct_states
    )


QUEUE = """
sort Item
var items: seq[Item] = []
action Put(x: Item)
    items := items + [x]
action Take
    require items != []
    items := items[1:len(items)]
"""
TWO_STACKS = """
sort Item
var front: seq[Item] = []
var back: seq[Item] = []
action Put(x: Item)
    require len(back) < 4
    back := [x] + back
action Move
    require front == [] and back != []
    front := [last(back)]
    back := back[0:len(back) - 1]
action Take
    require front != []
    front := front[1:len(front)]
refines queue
    items = front + reversed(back)
instance one: Item = 2
"""


@pytest.mark.slow(drafts=True)
def test_an_abstract_spec_needs_no_sizes_either(tmp_path: Path, narrow: None) -> None:
    (tmp_path / "queue.spec").write_text(QUEUE)
    (tmp_path / "stacks.spec").write_text(TWO_STACKS)
    result = spectrace.check(tmp_path / "stacks.spec")
    assert result.verdict == "holds" and result.data()["needed"] == {"front": 1, "back": 4}
    (tmp_path / "stacks.spec").write_text(TWO_STACKS.replace("[last(back)]", "[back[0]]"))
    assert spectrace.check(tmp_path / "stacks.spec").property == "queue"


def test_numbers_are_large_without_limits(narrow: None) -> None:
    # nanoseconds since 1970 and later
    text = "var n: int = 0\naction Tick\n    n := 2000000000000000000 - n\ninstance one:\n"
    results = [
        spectrace.explore(instance_of(text), engine=engine) for engine in ("native", "python")
    ]  # type: ignore[arg-type]
    assert [(r.verdict, r.distinct_states) for r in results] == [("holds", 2)] * 2


def test_growing_sizes_are_named_if_a_limit_follows_a_restart() -> None:
    counter = instance_of("var n: int = 0\naction Up\n    n += 1\n")

    def explore(instance: Instance, limits: Limits, _is_trial: bool) -> Result:
        return Exploration(instance).run(limits if instance is counter else Limits(time_limit=0))

    _, result = widening.explore_with_widening(counter, Limits(), explore)
    assert (result.verdict, result.stopped_by, result.distinct_states) == ("unknown", "time", 64)
    assert list(result.growing.values()) == [64]


@pytest.mark.mostly_slow(every=2)
@pytest.mark.parametrize("claim, verdict", [("n <= 300", "holds"), ("n != 150", "not_inductive")])
def test_a_proof_uses_the_smallest_capacities(claim: str, verdict: str) -> None:
    text = (
        f"var n: int = 0\naction Up\n    require n <= 200\n    n += 100\ninvariant I: {claim}\n"
        "terminal: true\n"
    )
    assert (
        spectrace.prove(load_model(Source("open.spec", text)), unbounded=False).verdict == verdict
    )


@pytest.mark.parametrize(
    "guard, claim, verdict", [("true", 18, "violated"), ("len(q) < 9", 10, "holds")]
)
def test_a_proof_does_not_depend_on_a_capacity(
    guard: str, claim: int, verdict: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    """The first claim is false, although it holds forevery sequence that fits the capacity."""
    monkeypatch.setattr(trial, "SIZING_LIMITS", Limits(max_states=3))
    text = (
        f"var q: seq[bool] = []\naction Put\n    require {guard}\n    q += [true]\n"
        f"invariant I: len(q) < {claim}\n"
    )
    assert (
        spectrace.prove(
            load_model(Source("open.spec", text)), deadlock=False, unbounded=False
        ).verdict
        == verdict
    )


GROWS = """var n: int = 0
var q: seq[bool] = []
action Go
    require n < 100
    n += 5
    q += [true]
invariant Even: 5 * len(q) == n
reachable End: n == 100
terminal: true
"""


def test_walks_widen_capacities() -> None:
    walks = spectrace.simulate(instance_of(GROWS), traces=1, seed=0)
    assert walks.verdict == "nothing_found" and len(walks.traces[0]) == 20


def test_weaken_does_not_count_an_overflow_as_noticed() -> None:
    result = spectrace.weaken(
        load_model(Source("open.spec", GROWS)), kinds=["require", "assignment"]
    )
    assert [(t.verdict, t.by) for t in result.trials] == [
        ("undecided", []),
        *[("noticed", ["Even"])] * 2,
    ]


def test_nearly_full_capacities_grow_together() -> None:
    text = (
        "var a: seq[0..1] = [1]\nvar b: seq[bool] = []\naction A\n    require len(b) < 9\n"
        "    a += [1]\n    b += [true]\n"
    )
    model = load_model(Source("two.spec", text + "terminal: true\ninstance i:\n"))
    instance = bind(
        replace(model, capacities=dict.fromkeys(widening.capacities_of(bind(model)), 8))
    )
    searched = []

    def explore(instance, limits, _):
        searched.append(instance)
        with explore_with(instance, limits, False, grows=False) as (exploration, result):
            return result.with_(needed=widening.measure_usage(exploration, result)[0])

    assert len(widening.capacities_of(instance)) == 2
    assert (
        widening.explore_with_widening(instance, Limits(), explore)[1].distinct_states == 10
        and len(searched) == 2
    )


CHOSEN_STARTS = """var seed: int in 0..200 where seed > 198
var n: int = 1000 * seed
var q: seq[int] in {[n for k in 0..20], [1]} where len(q) > 1
action Up
    require n % 10 < 2
    n += 1
invariant I: n % 10 < 3 and len(q) == 21
terminal: true
"""


@pytest.mark.parametrize("settings", [{}, {"engine": "python"}, {"reduce": True}], ids=str)
def test_chosen_and_dependent_initial_values_widen_capacities(settings) -> None:
    result = spectrace.explore(instance_of(CHOSEN_STARTS), **settings)
    assert (result.verdict, result.distinct_states) == ("holds", 6)


@pytest.mark.slow(drafts=True)
def test_initial_values_widen_capacities_in_simulate_and_weaken() -> None:
    assert (
        spectrace.simulate(instance_of(CHOSEN_STARTS), traces=1, seed=0).verdict == "nothing_found"
    )
    assert [
        t.by
        for t in spectrace.weaken(
            load_model(Source("open.spec", CHOSEN_STARTS)), kinds=["require"]
        ).trials
    ] == [["I"]]


@pytest.mark.parametrize("engine", ["native", "python"])
def test_a_type_without_a_size_has_values_of_any_size(engine) -> None:
    text = """record A()
record B(v: int)
type Either = A or B
type Log = seq[int]
type Pair = (0..1, int)
type Count = int
var x: 0..2 in 0..2
var o: int? in {none, 1}
invariant I: B(x) in Either and [1000 * x for k in 0..20] in Log and ((x, 500 * x) in Pair) == (x < 2)
invariant J: (o in Count) == (o != none)
terminal: true
"""
    result = spectrace.explore(instance_of(text), engine=engine)
    assert (result.verdict, result.distinct_states) == ("holds", 6)


def test_a_given_capacity_around_sizes_that_are_left_out_is_a_fault() -> None:
    result = spectrace.explore(
        instance_of("var q: seq[int, 2] = []\nvar n: int = 0\naction Put\n    q += [n]\n")
    )
    assert (result.verdict, len(result.trace or ())) == (
        "spec_fault",
        2,
    ) and "does not fit" in result.message


def test_an_overflow_cuts_no_step(narrow: None) -> None:
    """The bound is false in the middle of the step, where the capacity overflows."""
    text = (
        "var a: int = 0\nvar b: 0..9 = 0\naction Both\n    require b < 9\n    a += 1\n"
        "    b += 1\nterminal: true\n"
    )
    result = spectrace.explore(instance_of(text + "instance i: bound a <= b\n"))
    assert (result.distinct_states, result.exhaustive) == (10, True)


LOOKED_UP = """
network set
message Ping(a: 0..11, b: 0..{most})
var seen: set[(0..12, 0..12)] = {{}}
var kept: set[(0..12, 0..11)] = {{}}
action Send(a: 0..11)
    require a % 4 == 1 and not sent Ping(a, {most})
    send Ping(a, {most})
action See(a: 0..11)
    require sent Ping(a, _) and (a, a) not in seen
    seen += {{(a, a)}}
    kept += {{(a, a)}}
terminal: true
instance one:
"""


@pytest.mark.parametrize(
    "most", [12, *(pytest.param(n, marks=pytest.mark.slow) for n in (8, 84, 85))]
)
def test_sets_that_are_looked_up_are_masks(most: int, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(widening, "TRIAL", Limits(max_states=5, max_memory=1 << 28))
    instance = instance_of(LOOKED_UP.format(most=most))
    pings = [12 * (most + 1)] if most in (12, 84) else []
    assert sorted(choose_masks(instance).values()) == sorted([169, *pings])
    native, reference = (spectrace.explore(instance, engine=x) for x in ("native", "python"))
    assert (native.distinct_states, native.transitions) == (27, reference.transitions)
