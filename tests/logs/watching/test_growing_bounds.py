"""A bound that the settings call "unbounded" grows with the code, or is named as the limit."""

from __future__ import annotations

from pathlib import Path
from typing import Any

import pytest

import spectrace
from spectrace.logs.spec.widening import check_widening
from spectrace.logs.watching import keys
from spectrace.logs.watching.growth import Growth
from spectrace.logs.watching.model import CannotWiden

from .keyed_specs import load
from .test_watch_gaps import make_tracer

COUNTERS = """protocol counters
sort Lock
param most: int
param top: int = most + 1
var token: map Lock -> 0..most = {l: 0 for l in Lock}
action Grant(l: Lock)
    require token[l] < most
    token[l] += 1
action Idle(l: Lock)
    pass
action Expire(l: Lock, t: 1..most, u: 0..top)
    require token[l] == t and u == t + 1
instance small: Lock = 1, most = 2
"""
SKIP = "action Skip(l: Lock)\n    choose t in 0..most\n    token[l] := t\n"
PAIRS = """protocol counters
param most: int
network set
message Pair(a: 1..most, b: 1..most)
single process Node
    action Send
        choose u in 1..most
        send Pair(u, u)
    on Pair(a, b)
        pass
instance small: most = 2
"""
SLOTS = """protocol counters
param most: int
var slots: map 0..most -> int = {s: s for s in 0..most}
action Write(s: 0..most)
    require slots[s] == s
    slots[s] := -1
instance small: most = 2
"""
POOL = """protocol counters
param most: int
var free: set[0..most] = INITIAL
var last: int = 0
var is_open: bool = false
action Idle
    pass
action Take(t: 0..most)
    require t in free
    free -= {t}
action Release(t: 0..most)
    require t not in free
    free += {t}
action Probe(t: 0..most)
    require t == last
action Close
    require is_open
action Other
    OTHER
action Pick
    choose t in 0..most
    is_open := false
instance small: most = 2
"""
WHOLE = "{t for t in 0..most}"
OTHERS = ["pass", f"free := {WHOLE}", "last := most", "require forall t in 0..most. t in free"]


@pytest.fixture
def watch(tmp_path: Path) -> Any:
    (tmp_path / "counters.run.toml").write_text('sizes = { most = "unbounded" }')
    return lambda text, **options: spectrace.watch(load(tmp_path, text, "counters.spec"), **options)


def test_omitted_arguments_have_a_range_that_grows(watch: Any) -> None:
    watcher = watch(COUNTERS, per="Lock")
    for token in range(1, 6):
        watcher.did("Grant", "x", token=token)
        watcher.did("Expire", "x")
    assert watcher.verdict == "accept"
    with pytest.raises(spectrace.Rejection):
        watcher.did("Expire", "y")


def test_a_choice_is_taken_again_with_a_larger_bound(watch: Any) -> None:
    watcher = watch(COUNTERS + SKIP, per="Lock")
    watcher.did("Skip", "x")
    for _ in range(3 * keys.MIN_TRAIL):
        watcher.did("Idle", "x")
    watcher.did("Grant", "x", token=50)
    watcher.did("Skip", "y", t=20)
    assert watcher.verdict == "accept" and "most = 64" in str(watcher.seen)
    with pytest.raises(spectrace.Rejection, match="is 51 in the spec") as wrong:
        watcher.did("Grant", "x", token=9999)
    assert "bound" not in wrong.value.text


@pytest.mark.parametrize("named", [{"t": 9999}, {"token": 9999}], ids=["choice", "variable"])
def test_a_huge_jump_is_blamed_on_the_bound(watch: Any, named: Any) -> None:
    watcher = watch(COUNTERS + SKIP, per="Lock")
    with pytest.raises(spectrace.UnsupportedError, match="bound `most = 2`, which is no fault"):
        watcher.did("Skip", "x", **named)
    assert watcher.verdict == "inconclusive"


def test_a_rejection_with_an_open_value_names_the_bound(watch: Any) -> None:
    watcher = watch(COUNTERS + "action Far(l: Lock)\n    require token[l] > 90\n", silent=["Grant"])
    with pytest.raises(spectrace.Rejection, match=r"may be the spec's bound .* `most = 4`"):
        watcher.did("Far", "x")


def test_a_span_beyond_the_bound_is_unchecked(watch: Any) -> None:
    rejections: list[spectrace.Rejection] = []
    watcher = watch(COUNTERS + SKIP, per="Lock", on_reject=rejections.append)
    tracer = make_tracer(watcher)
    for key, token in ("x", 1), ("x", 2), ("x", 3), ("y", 2):
        tracer.start_span("grant", attributes={"id": key, "token": token}).end()
    watcher.flush()
    assert [x.key for x in rejections] == ["y"] and "bound" in next(iter(watcher.seen.unchecked))


def test_a_key_grows_after_a_rejection(watch: Any) -> None:
    rejections: list[spectrace.Rejection] = []
    watcher = watch(COUNTERS + SKIP, per="Lock", on_reject=rejections.append)
    for token in 2, 3, 4, 9, 10:
        watcher.did("Grant", "x", token=token)
    assert [len(x.history) for x in rejections] == [0, 3] and not watcher.seen.unchecked


def test_messages_outlast_a_cut_trail(watch: Any, monkeypatch: Any) -> None:
    monkeypatch.setattr(keys, "MIN_TRAIL", 2)
    watcher = watch(PAIRS)
    for t in range(1, 80):
        watcher.did("Send", u=t)
    watcher.did("Pair", 1, 1)
    with pytest.raises(spectrace.Rejection):
        watcher.did("Pair", 1, 2)


def test_a_map_grows_after_its_trail_is_cut(watch: Any, monkeypatch: Any) -> None:
    monkeypatch.setattr(keys, "MIN_TRAIL", 2)
    watcher = watch(SLOTS)
    for slot in range(12):
        watcher.did("Write", slot, slots=-1)
    with pytest.raises(spectrace.Rejection):
        watcher.did("Write", 3)


@pytest.mark.slow
def test_the_tokens_of_a_shipped_lock_grow_late_in_a_run() -> None:
    instance = spectrace.bind("lock_server")
    check_widening(instance, spectrace.bind("lock_server", sizes={"tokens": 64}))
    with pytest.raises(CannotWiden):
        check_widening(*(spectrace.bind("multi_paxos", sizes={"slots": n}) for n in (2, 4)))


def judge(watcher: Any, reports: list[tuple[Any, ...]]) -> str:
    try:
        for report in reports:
            watcher.did(*report)
    except (spectrace.Rejection, spectrace.UnsupportedError) as error:
        return type(error).__name__
    return "accept"


@pytest.mark.verdict
@pytest.mark.mostly_slow(every=8)
@pytest.mark.parametrize("initial", [WHOLE, "{0, 1, 2}"], ids=["whole", "listed"])
@pytest.mark.parametrize("other", OTHERS, ids=["pass", "refill", "copy", "forall"])
def test_a_cut_trail_changes_no_verdict(watch: Any, monkeypatch: Any, initial, other) -> None:
    """It may only make it inconclusive, and not if the last step has nothing to do with a bound."""
    text = POOL.replace("INITIAL", initial).replace("OTHER", other)
    for last in ("Take", 3), ("Release", 3), ("Probe", 4), ("Close",):
        reports = [("Other",), *[("Idle",)] * 8, last]
        monkeypatch.setattr(keys, "MIN_TRAIL", 100)
        expected = judge(watch(text), reports)
        monkeypatch.setattr(keys, "MIN_TRAIL", 2)
        may_give_up = last != ("Close",) and (initial, other) != ("{0, 1, 2}", "pass")
        assert judge(watch(text), reports) in (expected, may_give_up and "UnsupportedError"), last


@pytest.mark.verdict
def test_a_bound_does_not_grow_if_an_earlier_step_needs_the_smaller_one(watch: Any) -> None:
    wrap = "action Wrap(l: Lock)\n    require token[l] == most\n    token[l] := 0\n"
    grant = "    choose t in 0..most where t == token[l] + 1\n    token[l] := t\n"
    text = COUNTERS.replace("    require token[l] < most\n    token[l] += 1\n", grant)
    watcher = watch(text + wrap, per="Lock")
    for step in "Grant", "Grant", "Wrap", "Grant", "Grant":
        watcher.did(step, "x")
    with pytest.raises((spectrace.Rejection, spectrace.UnsupportedError)):
        watcher.did("Grant", "x")
    assert watcher.verdict != "accept"


def test_a_limit_of_the_larger_bound_is_no_pass(watch: Any, monkeypatch: Any) -> None:
    def replay_to_a_limit(_: Any, stepper: Any) -> Any:
        return stepper.unchecked("too many states")

    monkeypatch.setattr(Growth, "_replay", replay_to_a_limit)
    watcher = watch(COUNTERS + SKIP, per="Lock")
    with pytest.raises(spectrace.UnsupportedError, match=r"bound `most = 2`.*too many states"):
        watcher.did("Skip", "x", t=3)
    assert watcher.verdict == "inconclusive"
