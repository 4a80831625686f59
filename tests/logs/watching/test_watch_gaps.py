"""What a watcher says that it has not checked, and how it goes on after a rejection."""

from __future__ import annotations

import logging
from pathlib import Path
from typing import Any

import pytest
from opentelemetry.sdk.trace import TracerProvider
from opentelemetry.trace import StatusCode

import spectrace
from spectrace.logs.spec import receiving
from spectrace.logs.watching import stepper

from .keyed_specs import load

LEASES = """protocol leases
sort Client
param most: int
var holder: Client? = none
var token: 0..most = 0
action Grant(client: Client)
    require holder == none and token < most
    holder := client
    token += 1
action Release(client: Client)
    require holder == client
    holder := none
action Expire(t: 1..most)
    require token == t
    holder := none
instance small: Client = 3, most = 2
"""
BEATS = """protocol beats
sort Node
network set
message Beat(t: 1..999)
process Node
    var term: 0..999 = 0
    action Lead(p: Node)
        term += 1
        send Beat(term) to p
    on Beat(t) from peer
        discard t <= term
        term := t
instance two: Node = 2
"""
LEFT = """protocol left
param broken: bool = false
single process Clock
    var hand: 0..3 = 0
    fair action Tick
        hand := (hand + 1) % (4 if broken else 3)
invariant Small: hand < 3
liveness Rests: eventually always hand == 0
instance good: broken = false
    expect holds
instance bad: broken = true
    asks Rests
    expect violates Small
"""


def make_tracer(watcher: spectrace.Watcher) -> Any:
    provider = TracerProvider(shutdown_on_exit=False)
    provider.add_span_processor(watcher.spans(key="id"))
    return provider.get_tracer("shop")


def list_gaps(result: Any) -> list[tuple[str, str]]:
    return [(x.kind, x.subject) for x in result.not_checked if not x.is_excused]


def test_an_empty_block_fails_and_names_the_level(orders: spectrace.Model) -> None:
    watcher, log = spectrace.watch(orders, per="Order"), logging.getLogger("quiet shop")
    log.setLevel(logging.WARNING)
    log.addHandler(handler := watcher.logging(key="id"))
    with pytest.raises(AssertionError, match=r"`quiet shop` drops .* WARNING"), watcher.watching():
        log.info("pay", extra={"id": 1})
    log.removeHandler(handler)
    with spectrace.watch(orders, not_checked=["steps"]).watching() as seen:
        pass
    assert seen.verdict == "accept"


def test_a_mapped_field_is_listed_until_it_occurs(orders: spectrace.Model) -> None:
    watcher = spectrace.watch(orders, per="Order")
    log = watcher.structlog(key="id", fields={"status": "state"})
    log(None, "info", {"event": "hold", "id": 1})
    assert list_gaps(watcher) == [("field", "state")]
    log(None, "info", {"event": "pay", "id": 1, "state": "paid"})
    assert list_gaps(watcher) == []


def test_an_action_is_listed_until_a_span_of_it_succeeds(orders: spectrace.Model) -> None:
    tracer = make_tracer(watcher := spectrace.watch(orders, per="Order"))
    for key, status, gaps in (1, StatusCode.ERROR, [("action", "Hold")]), (2, StatusCode.OK, []):
        with tracer.start_as_current_span("hold", attributes={"id": key}) as span:
            span.set_status(status)
        watcher.flush()
        assert list_gaps(watcher) == gaps


def test_spans_wait_for_one_that_got_its_name_late(orders: spectrace.Model) -> None:
    tracer = make_tracer(watcher := spectrace.watch(orders, per="Order"))
    with watcher.watching() as seen:
        first = tracer.start_span("request", attributes={"id": 1})
        first.update_name("hold")
        tracer.start_span("pay", attributes={"id": 1}).end()
        first.end()
    assert seen.steps == 2


def test_a_property_that_no_instance_decides_is_named(tmp_path: Path) -> None:
    watcher = spectrace.watch(load(tmp_path, LEFT), "good", strict=True)
    watcher.did("Tick")
    assert list_gaps(watcher) == [("property", "Rests")] and watcher.seen.exit == 20


def test_a_key_goes_on_from_the_reported_variables(tmp_path: Path, monkeypatch: Any) -> None:
    monkeypatch.setattr(stepper, "explore", None)  # there is no search
    rejections: list[spectrace.Rejection] = []
    model = load(tmp_path, LEASES)
    watcher = spectrace.watch(model, sizes={"most": 4000}, on_reject=rejections.append)
    watcher.did("Grant", "a", token=1)
    watcher.did("Grant", "b", token=7)
    watcher.did("Release", "b", token=7)
    watcher.did("Grant", "a", token=1)
    watcher.did("Release", "a", token=9999)
    watcher.did("Grant", "c", token=2)
    watcher.did("Release", "c", token="two")  # unreadable
    watcher.did("Grant", "a", token=3)
    watcher.did("Grant", "b")
    assert [len(x.history) for x in rejections] == [1, 3, 4, 6, 8] and not watcher.seen.unchecked


@pytest.mark.parametrize(
    ("options", "most"),
    [({}, 2**30), ({"sizes": {"most": 3}}, 3), ({"silent": ["Grant"]}, 2)],
    ids=["lifted", "given", "silent"],
)
def test_the_settings_lift_a_bound(tmp_path: Path, options: Any, most: int) -> None:
    (tmp_path / "leases.run.toml").write_text('sizes = { most = "unbounded" }')
    watcher = spectrace.watch(load(tmp_path, LEASES, "leases.spec"), **options)
    assert watcher.seen.data()["instance"]["sizes"]["most"] == str(most)


@pytest.mark.parametrize(
    "addition",
    [
        "action Skip\n    choose t in 0..most\n    token := t",
        "def top() = most\naction Skip\n    for t in range(0, top())\n        token += 1",
        "invariant Some: exists t: 0..most. token + t == most",
        "type T = 0..most\nvar after: map T -> T = {t: t for t in T}",
    ],
    ids=["choice", "loop", "quantifier", "map"],
)
def test_a_range_that_is_gone_through_stays_small(tmp_path: Path, addition: str) -> None:
    (tmp_path / "leases.run.toml").write_text('sizes = { most = "unbounded" }')
    watcher = spectrace.watch(load(tmp_path, f"{LEASES}{addition}\n", "leases.spec"))
    assert watcher.seen.data()["instance"]["sizes"]["most"] == "2"


def test_a_wrong_fault_is_refused(orders: spectrace.Model) -> None:
    with pytest.raises(spectrace.UsageError, match="`faults`: orders has no `Shop`"):
        spectrace.watch(orders, faults=["crash(Shop)"])


def test_an_empty_block_can_be_declared_with_its_kind(orders: spectrace.Model) -> None:
    with spectrace.watch(orders, not_checked=["states:steps"]).watching() as seen:
        pass
    assert seen.verdict == "accept"


def test_only_the_latest_discarded_messages_are_kept(tmp_path: Path, monkeypatch: Any) -> None:
    monkeypatch.setattr(receiving, "MAX_PAST", 40)
    watcher = spectrace.watch(load(tmp_path, BEATS))
    for term in range(1, 201):
        watcher.did("Lead", "a", "b")
        watcher.did("Beat", "b", term, term=term)
        watcher.did("Beat", "b", max(term - 39, 1), term=term)
    watcher.did("Beat", "b", ..., term=200)
    for term in 1, 201:
        with pytest.raises(spectrace.Rejection):
            watcher.did("Beat", "b", term, term=200)


def test_a_refused_message_may_be_handled_later(tmp_path: Path) -> None:
    text = BEATS.replace("network set", "network fifo")
    text = text.replace("discard t <= term", "require term > 0")
    watcher = spectrace.watch(load(tmp_path, text))
    for _ in range(3):
        watcher.did("Lead", "a", "b")
    with pytest.raises(spectrace.Rejection, match=r"report `Beat\?`"):
        watcher.did("Beat", "b", 1)
    with pytest.raises(spectrace.Rejection, match=r"allow Beat\?\(b, 2\)"):
        watcher.did("Beat?", "b", 2)
    log = watcher.structlog(key="node", events={"got": "Beat?"})
    for t in 1, 2:
        log(None, "info", {"event": "got", "node": "b", "t": t, "term": 0})
    with pytest.raises(spectrace.Rejection):
        watcher.did("Lead", "b", "a", term=3)
    watcher.did("Lead", "b", "a", term=2)
    with pytest.raises(spectrace.Rejection):  # the handler accepts it
        watcher.did("Beat?", "b", 3, term=2)
    with pytest.raises(spectrace.UsageError, match="`Lead` receives no message"):
        watcher.did("Lead?", "a", "b")


def test_a_recurring_bug_does_not_multiply_the_candidates(tmp_path: Path) -> None:
    text = BEATS.replace("network set", "network bag").replace("discard", "require not")
    rejections: list[spectrace.Rejection] = []
    watcher = spectrace.watch(load(tmp_path, text), on_reject=rejections.append)
    for term in range(1, 13):
        watcher.did("Lead", "a", "b")
        watcher.did("Beat", "b", term, term=term)
        watcher.did("Lead", "b", "a", term=term)  # it has sent a message, or has not
    assert len(rejections) == 12 and not watcher.seen.unchecked
    assert len(watcher._monitor.keys.find("").node.candidates) < 10


EARLY = """protocol early
sort Node
message Go(n: 0..1)
process Node
    var is_ready: bool = false
    var is_done: bool = false
    action Start(p: Node)
        send Go(1) to p
    action Ready
        is_ready := true
    on Go(n)
        require is_ready
        is_done := true
    action Finish
        require is_done
instance small: Node = 2
"""


@pytest.mark.parametrize(("keeper", "finisher"), [(..., "b"), ("b", ...), (..., ...)], ids=str)
def test_a_report_may_leave_open_who_keeps_a_message(keeper: Any, finisher: Any) -> None:
    watcher = spectrace.watch(EARLY)
    watcher.did("Start", "a", "b")
    watcher.did("Go?", keeper, 1)
    with pytest.raises(spectrace.Rejection):
        watcher.did("Finish", finisher)
    watcher.did("Ready", "b")
    with pytest.raises(spectrace.Rejection):
        watcher.did("Finish", "a")
    watcher.did("Finish", finisher)
