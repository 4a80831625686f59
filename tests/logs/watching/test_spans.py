"""A step lies somewhere within its span: in process and in OTLP files, against brute force."""

from __future__ import annotations

import asyncio
import gc
import gzip
import io
import json
import logging
import random
import sys
import threading
from itertools import permutations
from pathlib import Path
from typing import Any, NamedTuple

import pytest
from judgements import judgement
from opentelemetry.sdk.trace import SpanLimits, TracerProvider
from opentelemetry.trace import StatusCode

import spectrace
from spectrace.logs.events.binding import parse_binding
from spectrace.logs.files.lines import Log
from spectrace.logs.watching import spans as span_adapter

from .keyed_specs import NO_STATUS, ORDER_STEPS, ORDERS, load

# Orders that can go round, so that keys have many spans.
STEPS = {**ORDER_STEPS, ("paid", "Reset"): "fresh", ("refunded", "Reset"): "fresh"}
RESET = (
    "action Reset(o: Order)\n    require status[o] in {paid, refunded}\n    status[o] := fresh\n"
)
NAMES = ("Hold", "Pay", "Expire", "Reset")
BINDING = """\
[sizes]
Order = { from = "order.id" }
[names]
o = "Order = order.id"
[after]
"status[o]" = "status"
""" + "".join(f'[[event]]\nwhen = "name == \'{name}\'"\ndo = "{name}"\n' for name in NAMES)


class Drawn(NamedTuple):
    key: str
    name: str
    start: int
    end: int
    status: str | None
    has_failed: bool = False


@pytest.fixture(scope="module")
def model(tmp_path_factory: pytest.TempPathFactory) -> spectrace.Model:
    text = ORDERS.replace("step PaidStays", "# step PaidStays") + RESET
    return load(tmp_path_factory.mktemp("spans"), text)


def draw_spans(r: random.Random, failing: float = 0.0) -> list[Drawn]:
    """Spans around the moments of correct steps. Some are then moved or lost."""
    spans = []
    for key in "ab":
        state = "fresh"
        for moment in range(100, 100 + 10 * r.randrange(1, 7), 10):
            name = r.choice([name for before, name in STEPS if before == state])
            state = STEPS[state, name]
            moment += r.choice([-25, 25]) if r.random() < 0.12 else 0
            times = moment - r.randrange(18), moment + r.randrange(18)
            if r.random() > 0.04:
                spans.append(
                    Drawn(key, name, *times, r.choice([state, None]), r.random() < failing)
                )
    return spans or draw_spans(r)


def has_an_order(spans: list[Drawn]) -> bool:
    def is_possible(order: tuple[Drawn, ...]) -> bool:
        state: str | None = "fresh"
        for n, span in enumerate(order):
            state = STEPS.get((state, span.name))
            if state is None or span.status not in (state, None):
                return False
            if any(later.end < span.start for later in order[n + 1 :]):
                return False
        return True

    def explains(own: list[Drawn]) -> bool:
        sizes = range(len(own), sum(not span.has_failed for span in own) - 1, -1)
        return any(
            is_possible(order) and all(span.has_failed or span in order for span in own)
            for size in sizes
            for order in permutations(own, size)
        )

    return all(explains([span for span in spans if span.key == key]) for key in "ab")


def attributes(span: Drawn) -> dict[str, str]:
    return {"order.id": span.key} | ({"status": span.status} if span.status else {})


def traced(model: spectrace.Model, **options: Any) -> tuple[spectrace.Watcher, Any, Any]:
    watcher = spectrace.watch(model, per="Order", on_reject=options.pop("on_reject", None))
    provider = TracerProvider(shutdown_on_exit=False, span_limits=options.pop("limits", None))
    provider.add_span_processor(watcher.spans(key="order.id", **options))
    return watcher, provider, provider.get_tracer("shop")


def verdict_in_process(
    model: spectrace.Model, spans: list[Drawn], r: random.Random, mode: str
) -> str:
    watcher, provider, tracer = traced(
        model, on_reject=lambda _: None, lateness=60 if mode == "late" else 0
    )
    if mode == "late":  # any order of arrival
        moments = [
            (0, is_end, n) for n in r.sample(range(len(spans)), len(spans)) for is_end in (0, 1)
        ]
    else:  # as they happen
        moments = sorted(
            (s[2 + is_end], is_end, n) for n, s in enumerate(spans) for is_end in (0, 1)
        )
    started = {}
    for _, is_end, n in moments:
        span = spans[n]
        if not is_end:
            known = attributes(span) if r.random() < 0.5 else None
            started[n] = tracer.start_span(span.name, attributes=known, start_time=span.start)
            continue
        started[n].set_attributes(attributes(span))
        started[n].set_status(StatusCode.ERROR if span.has_failed else StatusCode.OK)
        started[n].end(span.end)
    provider.force_flush()
    assert watcher.seen.steps >= len(spans)
    return watcher.verdict


@pytest.mark.verdict
@pytest.mark.mostly_slow(every=6)
@pytest.mark.parametrize("seed", range(3))
@pytest.mark.parametrize("mode", ["live", "late"])
def test_spans_in_process(model: spectrace.Model, mode: str, seed: int) -> None:
    verdicts = []
    for n in range(40):
        r = random.Random(1000 * seed + n)
        spans = draw_spans(r, failing=0.1)
        verdicts.append(verdict_in_process(model, spans, r, mode))
        assert verdicts[-1] == ("accept" if has_an_order(spans) else "reject"), spans
    assert 5 < verdicts.count("accept") < 38


def test_a_rejection_waits_only_for_spans_that_could_help(
    model: spectrace.Model, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(span_adapter, "PRESENT_NANOSECONDS", 10**12)
    watcher, _, tracer = traced(model)
    other = tracer.start_span("order.hold", attributes={"order.id": "b"})
    tracer.start_span("order.pay", attributes={"order.id": "c"}).end()
    assert watcher.seen.rejected == 1
    with pytest.raises(spectrace.Rejection, match="Order c"):
        watcher.flush()
    other.end()
    hold = tracer.start_span("Hold")
    watcher.did("Pay", "a")
    hold.set_attribute("order.id", "a")
    hold.end()
    dropped = tracer.start_span("Reset", attributes={"order.id": "a"})
    watcher.did("Hold", "a")
    del dropped
    gc.collect()
    with pytest.raises(spectrace.Rejection, match=r"allow Hold\(a\)"):
        watcher.flush()


@pytest.mark.verdict
def test_a_verdict_that_an_open_span_leaves_open_fails_a_test(model: spectrace.Model) -> None:
    watcher, _, tracer = traced(model)
    hold = tracer.start_span("Hold")
    with pytest.raises(AssertionError, match="has not ended"), watcher.watching():
        watcher.did("Pay", "a")
    assert hold.is_recording()


def test_a_span_that_waits_is_judged_without_further_reports(model: spectrace.Model) -> None:
    called = threading.Event()
    _, _, tracer = traced(model, on_reject=lambda _: called.set(), lateness=0.05)
    tracer.start_span("Pay", attributes={"order.id": "a"}, start_time=1).end(2)
    assert called.wait(60)


def test_a_span_after_its_time_is_placed_or_counted(model: spectrace.Model) -> None:
    watcher, _, tracer = traced(model, lateness=0)

    def report(name: str, start: int, end: int) -> None:
        tracer.start_span(name, attributes={"order.id": "a"}, start_time=start).end(end)

    report("Hold", 1, 2)
    report("Pay", 5, 6)
    report("Expire", 3, 4)
    assert watcher.verdict == "accept"
    for n in range(10, 100, 10):
        report(("Pay", "Reset", "Hold")[n // 10 % 3], n, n + 1)
    report("Pay", 3, 4)
    assert watcher.verdict == "inconclusive"


A = {"order.id": "a"}


@pytest.mark.parametrize("names", [("Hold", "GET /"), ("GET /", "Hold"), ("Hold", "Expire")])
def test_a_renamed_span_is_a_step(model: spectrace.Model, names: tuple[str, str]) -> None:
    watcher, _, tracer = traced(model, on_reject=lambda _: None, lateness=0)
    for verdict in ("accept", "reject"):
        with tracer.start_as_current_span(names[0], attributes=A) as span:
            span.update_name(names[1])
        assert watcher.verdict == verdict


@pytest.mark.parametrize("kind", [asyncio.CancelledError, KeyboardInterrupt, GeneratorExit])
@pytest.mark.parametrize("after", ["Hold", "Pay"])
def test_an_interrupted_span_may_have_had_an_effect(
    model: spectrace.Model, kind: type[BaseException], after: str
) -> None:
    watcher, _, tracer = traced(model, on_reject=lambda _: None, lateness=0)
    try:
        with tracer.start_as_current_span("Hold", attributes=A):
            raise kind
    except kind:
        tracer.start_span(after, attributes=A).end()
        assert watcher.verdict == "accept"
        tracer.start_span("Hold", attributes=A).end()  # a span in the handler is not interrupted
    assert watcher.verdict == "reject"


def test_a_span_is_unchecked_until_it_ends(model: spectrace.Model) -> None:
    watcher, _, tracer = traced(model, lateness=0)
    span = tracer.start_span("Hold", attributes=A)
    assert watcher.verdict == "accept"
    with watcher.watching():  # it began before the block
        watcher.did("Hold", "b")
    assert (watcher.verdict, watcher.seen.unchecked.total()) == ("inconclusive", 1)
    span.end()
    assert watcher.verdict == "accept"
    with pytest.raises(AssertionError, match="not ended"), watcher.watching():
        tracer.start_span("Pay", attributes=A)
        gc.collect()
        tracer.start_span("Pay", attributes={"order.id": "b"}).end()


@pytest.mark.parametrize(
    ("limits", "why"),
    [({"max_span_attributes": 1}, "lost attributes"), ({"max_span_attribute_length": 8}, "cut")],
)
def test_what_limits_remove_is_counted(model: spectrace.Model, limits: Any, why: str) -> None:
    watcher, _, tracer = traced(model, lateness=0, limits=SpanLimits(**limits))
    with tracer.start_as_current_span("Hold", attributes={"order.id": "a long name"}) as span:
        span.set_attribute("status", "held")
        span.set_attribute("order.id", "a long name")  # some versions drop the oldest
    assert watcher.verdict == "inconclusive" and why in str(watcher.seen)


def test_events_with_a_key_that_are_no_steps_are_counted(model: spectrace.Model) -> None:
    watcher, _, tracer = traced(model)
    tracer.start_span("order.paid", attributes=A).end()
    tracer.start_span("health").end()
    processor = watcher.structlog("order.id")
    processor(None, "info", {"event": "order.held", **A})
    watcher.logging("order.id").handle(logging.makeLogRecord({"msg": "order.held", **A}))
    assert watcher.seen.data()["ignored"] == {"order.paid": 1, "order.held": 2}
    assert watcher.verdict == "inconclusive" and watcher.seen.ignored.total() == 3
    assert judgement(watcher.seen) == ("inconclusive", 20, "event order.paid", "event order.held")
    assert "not checked: events order.paid, order.held" in str(watcher.seen)
    processor(None, "info", "order.hold order.id=a")
    assert judgement(watcher.seen) == ("inconclusive", 20)  # no declaration would make it pass


# OTLP JSON


def test_incomplete_spans_in_a_file_are_counted(model: spectrace.Model, tmp_path: Path) -> None:
    data = request([Drawn(key, "Hold", 1, 2, None) for key in "abc"])
    first, second, third = data["resourceSpans"][0]["scopeSpans"][0]["spans"]
    first["droppedAttributesCount"] = second["droppedAttributesCount"] = 1
    del third["endTimeUnixNano"]
    (tmp_path / "log").write_text(json.dumps(data))
    for per in (None, "Order"):
        text = str(spectrace.validate(model, tmp_path / "log", parse_binding(BINDING), per=per))
        assert "2 events with attributes that" in text and "1 event with no start or no end" in text


def request(spans: list[Drawn]) -> dict[str, Any]:
    items = [
        {
            "traceId": "5b8efff798038103d269b633813fc60c",
            "spanId": "eee19b7ec3c1b174",
            "name": span.name,
            "startTimeUnixNano": str(1_700_000_000_000_000_000 + span.start),
            "endTimeUnixNano": str(1_700_000_000_000_000_000 + span.end),
            "attributes": [
                {"key": key, "value": {"stringValue": value}}
                for key, value in attributes(span).items()
            ],
            "status": {},
        }
        for span in spans
    ]
    return {"resourceSpans": [{"resource": {}, "scopeSpans": [{"spans": items}]}]}


@pytest.mark.verdict
@pytest.mark.mostly_slow(every=3)
@pytest.mark.parametrize("seed", range(3))
def test_spans_in_files(
    model: spectrace.Model, tmp_path: Path, monkeypatch: pytest.MonkeyPatch, seed: int
) -> None:
    for n in range(15):
        r = random.Random(1000 * seed + n)
        spans = draw_spans(r)
        binding = parse_binding(NO_STATUS * all(x.status is None for x in spans) + BINDING)
        r.shuffle(spans)
        expected = "accept" if has_an_order(spans) else "reject"
        text = "".join(
            json.dumps(request(spans[i : i + 3])) + "\n" for i in range(0, len(spans), 3)
        )
        files = [tmp_path / "a.json", tmp_path / "b.json.gz"]
        files[0].write_text(json.dumps(request(spans[::2]), indent=2), encoding="utf-16")
        files[1].write_bytes(gzip.compress(json.dumps(request(spans[1::2])).encode()))
        monkeypatch.setattr(sys, "stdin", io.TextIOWrapper(io.BytesIO(text.encode())))
        verdicts = [
            spectrace.validate(model, files, binding).verdict,
            spectrace.validate(model, files, binding, per="Order").verdict,
            spectrace.validate(model, "-", binding, per="Order", follow=True).verdict,
        ]
        assert verdicts == [expected] * 3, spans


def test_the_fields_of_a_log_record(tmp_path: Path) -> None:
    def pair(key: str, kind: str, value: Any) -> dict[str, Any]:
        return {"key": key, "value": {kind: value}}

    record = {
        "observedTimeUnixNano": "5",
        "body": {"kvlistValue": {"values": [pair("event", "stringValue", "paid")]}},
        "attributes": [
            pair("order.total", "intValue", "12"),
            pair("order.seats", "arrayValue", {"values": [{"boolValue": False}]}),
            pair("db", "doubleValue", 0.5),
            pair("db.name", "stringValue", "shop"),
        ],
    }
    resource = {"attributes": [pair("service.name", "stringValue", "api")]}
    logs = {"resourceLogs": [{"resource": resource, "scopeLogs": [{"logRecords": [record]}]}]}
    (tmp_path / "log").write_text(json.dumps(logs))
    (line,) = (line.data for line in Log(str(tmp_path / "log")))
    assert line["order"] == {"total": 12, "seats": [False]}
    assert (line["event"], line["timeUnixNano"], line["db"]) == ("paid", 5, 0.5)
    assert (line["db.name"], line["resource"]["service"]["name"]) == ("shop", "api")


@pytest.mark.parametrize(
    "second", ['{"resourceSpans": [1]}', '{"resourceSpans": [{"scopeSpans": 3}]}', '{"ev": 1}']
)
def test_what_is_not_otlp(tmp_path: Path, second: str) -> None:
    (tmp_path / "log").write_text(f"{json.dumps(request([]))}\n{second}\n")
    with pytest.raises(spectrace.UsageError, match="log:2: not OTLP JSON"):
        list(Log(str(tmp_path / "log")))
