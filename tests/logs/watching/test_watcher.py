"""`watch`: reports, rejections, production, limits, threads and the adapters for logs."""

from __future__ import annotations

import enum
import gc
import logging
import random
import sys
import threading
import uuid
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
import structlog

import spectrace
from spectrace.logs.watching import automaton, keys

from .keyed_specs import ORDER_STEPS, ORDERS, load

EVENTS = {"order.hold": "Hold", "order.pay": "Pay", "order.expire": "Expire"}


def test_a_wrong_step_raises_with_the_history_of_its_key(orders: spectrace.Model) -> None:
    watcher = spectrace.watch(orders, per="Order")
    watcher.did("Hold", "a", status="held")
    watcher.did("Hold", "b")
    watcher.did("Pay", o="a")
    with pytest.raises(spectrace.Rejection) as raised:
        watcher.did("Expire", "a")
    assert str(raised.value).splitlines() == [
        "Order a: orders does not allow Expire(a)",
        "  line 19: `status[o] == held` is false, as status[o] = paid",
        "history:",
        "  1. Hold(a): status[a] = held",
        "  2. Pay(a)",
        "  3. Expire(a)  <- rejected",
    ]
    with pytest.raises(AssertionError, match="is paid in the spec, but refunded in the code"):
        watcher.did("Pay", "b", status="refunded")
    watcher.did("Expire", "b")  # a step that raised had no effect
    assert watcher.never_taken == ["Pay, line 16: status[o] := refunded"]
    assert "never taken" in watcher.seen.html()


def test_python_values(orders: spectrace.Model) -> None:
    status = enum.Enum("status", ["HELD", "PAID"])
    key = uuid.uuid4()
    watcher = spectrace.watch(orders, per="Order")
    watcher.did("Hold", key, status=status.HELD)
    watcher.did("Pay", str(key), status={key: status.PAID})
    watcher.did("Hold", 7)
    watcher.did("Pay", "7", status=...)
    assert (watcher.verdict, watcher.keys) == ("accept", 2)


def test_true_is_not_taken_for_one(tmp_path: Path) -> None:
    text = f"{ORDERS}action Add(o: Order, n: 0..3)\n    require n > 0\n"
    watcher = spectrace.watch(load(tmp_path, text), per="Order")
    watcher.did("Add", "a", 1)
    with pytest.raises(spectrace.UsageError, match="True is not of type"):
        watcher.did("Add", "a", True)
    with pytest.raises(spectrace.Rejection, match=r"`n` is 4, outside 0\.\.3"):
        watcher.did("Add", "a", n=4)


def test_choices_messages_and_other_identities(jobs: spectrace.Model) -> None:
    watcher = spectrace.watch(jobs, per="Job")
    for job in ("x", "y"):  # each key has its own two workers
        watcher.did("Submit", job)
        watcher.did("Submit", job, tries=2)
        watcher.did("Run", f"{job}1", job, ok=True)
    with pytest.raises(spectrace.Rejection) as raised:
        watcher.did("Run", "x2", "x", ran=True)
    assert (raised.value.key, raised.value.property) == ("x", "Once")
    watcher.did("Run", "x2", "x")  # it can only have failed
    watcher.did("Result", "x", ok=False)
    with pytest.raises(spectrace.Rejection, match="no such message Result"):
        watcher.did("Result", "x", ok=False)
    with pytest.raises(spectrace.UsageError, match="x3 would be Worker number 3"):
        watcher.did("Run", "x3", "x")


def test_without_per(orders: spectrace.Model) -> None:
    watcher = spectrace.watch(orders)
    watcher.did("Hold")  # either order
    watcher.did("Pay", "a", status="paid")
    watcher.did("Hold", "b", status={"a": "paid", "b": "held"})
    with pytest.raises(spectrace.Rejection, match=r"orders does not allow Pay\(a\)"):
        watcher.did("Pay", "a")
    with pytest.raises(spectrace.UsageError, match='per="Order"'):
        watcher.did("Hold", "c")


def test_silent_steps(orders: spectrace.Model) -> None:
    watcher = spectrace.watch(orders, per="Order", silent=["Expire"])
    watcher.did("Hold", "a")
    watcher.did("Pay", "a", status="refunded")
    assert "Expire" not in watcher.never_taken


@pytest.mark.parametrize(
    ("options", "why"),
    [
        ({"per": "Ordr"}, "no sort `Ordr`"),
        ({"silent": ["Expir"]}, "no step `Expir`"),
        ({"skip": ["Paid"]}, "no property `Paid`"),
        ({"max_keys": 0}, "at least 1"),
    ],
)
def test_wrong_options(orders: spectrace.Model, options: dict[str, Any], why: str) -> None:
    with pytest.raises(spectrace.UsageError, match=why):
        spectrace.watch(orders, **options)


# In production


class Broken:
    def __str__(self) -> str:
        raise RuntimeError("no text")

    __repr__ = __str__


def test_no_report_raises(orders: spectrace.Model) -> None:
    rejections: list[spectrace.Rejection] = []
    watcher = spectrace.watch(orders, per="Order", on_reject=rejections.append)
    nested: list[Any] = []
    nested.append(nested)
    calls: list[tuple[tuple[Any, ...], dict[str, Any]]] = [
        ((), {}),
        (("Hold",), {}),
        (("Hlod", "a"), {}),
        ((["Hold"], "a"), {}),
        ((Broken(), "a"), {}),
        (("Hold", None), {}),
        (("Hold", object()), {}),
        (("Hold", Broken()), {}),
        (("Hold", "a", "b"), {}),
        (("Hold", "a"), {"stauts": "held"}),
        *((("Hold", "a"), {"status": x}) for x in (Broken(), nested, float("nan"), {1: 2})),
    ]
    for arguments, named in calls:
        watcher.did(*arguments, **named)
    watcher.forget(Broken())
    assert [rejection.kind for rejection in rejections] == ["unreadable"] * len(calls)
    watcher.did("Pay", "a")  # it may have been held by a report that could not be read
    watcher.did("Pay", "b")
    assert [rejection.key for rejection in rejections[len(calls) :]] == ["b"]


@pytest.mark.parametrize("error", [ValueError, SystemExit, RecursionError, None])
def test_no_callback_raises(orders: spectrace.Model, caplog: Any, error: Any) -> None:
    def on_reject(rejection: spectrace.Rejection) -> None:
        watcher.did("Pay", f"{rejection.key}'")
        if error:
            raise error

    watcher = spectrace.watch(orders, per="Order", on_reject=on_reject)
    watcher.did("Pay", "a")
    watcher.did("Pay", "b")
    assert watcher.seen.rejected == 4
    assert ("`on_reject` has failed" in caplog.text) == bool(error)


def test_one_wrong_step_is_one_rejection(orders: spectrace.Model) -> None:
    rejections: list[spectrace.Rejection] = []
    watcher = spectrace.watch(orders, per="Order", on_reject=rejections.append)
    for step in ("Expire", "Pay", "Pay"):  # the Hold is missing, and the payment comes twice
        watcher.did(step, "a")
    assert [len(rejection.history) for rejection in rejections] == [0, 2]


def test_a_block_fails_even_if_the_code_catches_the_error(orders: spectrace.Model) -> None:
    rejections: list[spectrace.Rejection] = []
    watcher = spectrace.watch(orders, per="Order", on_reject=rejections.append)
    watcher.did("Hold", "a")
    with pytest.raises(spectrace.Rejection, match="allow Hold"), watcher.watching() as seen:
        watcher.did("Pay", "a")
        with pytest.raises(spectrace.Rejection):
            watcher.did("Hold", "a")
    assert (seen.steps, watcher.seen.steps, rejections) == (2, 3, [])
    assert "Hold" in seen.never_taken and "Hold" not in watcher.never_taken


def test_a_block_fails_if_a_step_is_not_checked(jobs: spectrace.Model) -> None:
    watcher = spectrace.watch(jobs, per="Job", max_states=1, on_reject=print)
    watcher.did("Submit", "w")
    assert watcher.verdict == "inconclusive"
    with pytest.raises(AssertionError, match="more than 1 candidate"), watcher.watching():
        watcher.did("Submit", "x")
    with pytest.raises(spectrace.UnsupportedError, match="cannot go on checking Job y"):
        spectrace.watch(jobs, per="Job", max_states=1).did("Submit", "y")


# Limits


@pytest.mark.parametrize("bits", [8, 1 << 16])
def test_forgetting_gives_no_false_alarm_and_no_silent_pass(
    orders: spectrace.Model, monkeypatch: pytest.MonkeyPatch, bits: int
) -> None:
    monkeypatch.setattr(keys, "FILTER_BITS", bits)
    monkeypatch.setattr(automaton, "MAX_CACHED_STATES", 5)
    outcomes = set()
    for seed in range(10):
        r = random.Random(seed)
        watcher = spectrace.watch(orders, per="Order", max_keys=6, max_finished=r.randrange(3))
        truth: dict[str, str] = {}
        for n in range(60):
            key = f"o{n // 3 + r.randrange(9)}"
            step = r.choice(["Hold", "Pay", "Expire"])
            after = ORDER_STEPS.get((truth.get(key, "fresh"), step))
            unchecked = watcher.seen.unchecked.total()
            try:
                watcher.did(step, key)
            except spectrace.Rejection:
                assert after is None
                outcomes.add("rejected")
                continue
            assert watcher.keys <= 6
            if after is None:
                assert watcher.seen.unchecked.total() > unchecked
                outcomes.add("unchecked")
                break
            truth[key] = after
    assert outcomes == {"rejected", "unchecked"}


def test_memory_does_not_grow_with_finished_keys(orders: spectrace.Model) -> None:
    watcher = spectrace.watch(orders, per="Order", max_finished=50)
    watcher.did("Hold", "waiting")
    blocks = []
    for batch in range(2):
        for n in range(2000):
            watcher.did("Hold", f"{batch}.{n}")
            watcher.did("Pay", f"{batch}.{n}")
        gc.collect()
        blocks.append(sys.getallocatedblocks())
    watcher.did("Pay", "waiting")
    assert blocks[1] - blocks[0] < 200
    assert (watcher.keys, watcher.verdict) == (50, "accept")
    watcher.forget("0.0")
    watcher.did("Hold", "0.0")
    assert watcher.verdict == "accept"
    watcher.did("Hold", "0.1")
    assert watcher.verdict == "inconclusive"


def test_of_threads_that_race_exactly_one_wins(orders: spectrace.Model) -> None:
    rejections: list[spectrace.Rejection] = []
    watcher = spectrace.watch(orders, per="Order", on_reject=rejections.append)

    def work(name: str) -> None:
        for n in range(300):
            watcher.did("Hold", f"{name}{n}")
            watcher.did("Pay", f"{name}{n}")
            if n % 30 == 0:
                watcher.did("Hold", n)

    interval = sys.getswitchinterval()
    sys.setswitchinterval(1e-5)
    try:
        threads = [threading.Thread(target=work, args=(name,)) for name in "abcd"]
        for thread in threads:
            thread.start()
        for thread in threads:
            thread.join()
    finally:
        sys.setswitchinterval(interval)
    assert (watcher.seen.steps, watcher.keys, len(rejections)) == (2440, 1210, 30)


# Adapters


def test_structlog(orders: spectrace.Model) -> None:
    def on_reject(rejection: spectrace.Rejection) -> None:
        log.error(rejection)

    watcher = spectrace.watch(orders, per="Order", on_reject=on_reject)
    written = structlog.testing.CapturingLogger()
    adapter = watcher.structlog(key="order_id", events=EVENTS)
    log = structlog.wrap_logger(written, [adapter, structlog.processors.JSONRenderer()])
    log.info("started", status=200)
    log.bind(order_id="a").info("order.hold", status="held", seat=4)
    log.info("order.pay", order_id="a", status="refunded")
    log.info("order.pay")
    errors = [call.args[0] for call in written.calls if call.method_name == "error"]
    assert len(written.calls) == 6
    assert "but refunded in the code" in errors[0]
    assert "no field `order_id`" in errors[1]


@pytest.fixture
def logger() -> Iterator[logging.Logger]:
    logger = logging.getLogger("shop")
    logger.setLevel(logging.INFO)
    yield logger
    logger.handlers.clear()


def test_logging(orders: spectrace.Model, logger: logging.Logger) -> None:
    watcher = spectrace.watch(orders, per="Order")
    logger.addHandler(watcher.logging(key="id", fields={"status": "state"}))
    logger.info("order.hold", extra={"id": 1, "status": 200, "state": "held"})
    logger.info("too late for %(id)s", {"id": 1}, extra={"event": "Expire"})
    logger.info(["not", "a", "step"])
    with pytest.raises(spectrace.Rejection, match="is refunded in the spec"):
        logger.info("pay", extra={"id": 1, "state": "paid"})


def test_adapters_check_their_arguments(orders: spectrace.Model) -> None:
    watcher = spectrace.watch(orders, per="Order")
    for options in ({}, {"key": "k", "events": {"a": "Py"}}, {"key": "k", "fields": {"x": "y"}}):
        with pytest.raises(spectrace.UsageError):
            watcher.structlog(**options)
