"""Specs on either side of a rule for independent keys, and the limits of a watcher."""

from __future__ import annotations

from pathlib import Path
from types import SimpleNamespace
from unittest.mock import Mock

import pytest
from opentelemetry.sdk.trace import TracerProvider

import spectrace
from spectrace.logs.spec.keys.dependence import SharedStateError
from spectrace.logs.watching import timeline
from spectrace.logs.watching.model import LimitReached
from spectrace.logs.watching.stepper import Stepper

from .keyed_specs import DECLARATIONS, ORDERS, load

ACTION = "action A(k: Key, w: Worker)\n    n[k] := 1\n    marked += {k}\n"


def watch(folder: Path, addition: str) -> spectrace.Watcher:
    text = f"{DECLARATIONS}{ACTION}{addition}\ninstance one: Key = 1, Worker = 2\n"
    return spectrace.watch(load(folder, text), per="Key")


def test_a_bounded_initial_set_links_the_keys(tmp_path: Path) -> None:
    with pytest.raises(SharedStateError, match="does not let each Key start by itself"):
        watch(tmp_path, "type Few = set[Key, 1]\nvar few: set[Key] in Few")


@pytest.mark.parametrize(
    "addition",
    [
        "    require k in {j for j in Key if is_same(owner[j], w)}\n"
        "def is_same(a: Worker?, b: Worker?) = a == b\n"
        "var owner: map Key -> Worker? = {k: none for k in Key}",
        "message Ping\nprocess Key\n    action C\n        pass\n"
        "action B(k: Key)\n    send Ping to k",
    ],
    ids=["a value made optional cannot fail", "a message belongs to its receiver"],
)
def test_what_links_no_keys_is_accepted(addition: str, tmp_path: Path) -> None:
    assert watch(tmp_path, addition).verdict == "accept"


@pytest.mark.parametrize(("limit", "verdict"), [(1, "inconclusive"), (100, "accept")])
def test_a_key_with_too_many_orders_is_not_checked(
    limit: int, verdict: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(timeline, "MAX_ORDERS", limit)
    watcher = spectrace.watch(load(tmp_path, ORDERS), per="Order")
    provider = TracerProvider(shutdown_on_exit=False)
    provider.add_span_processor(watcher.spans(key="order.id", lateness=60))
    tracer = provider.get_tracer("shop")
    for name in ("Hold", "Pay"):
        tracer.start_span(name, attributes={"order.id": "a"}, start_time=1).end(2)
    watcher.flush()
    assert watcher.verdict == verdict


def test_a_step_with_too_large_a_value_is_not_ruled_out() -> None:
    def follow(is_limit: bool) -> list[object]:
        step = SimpleNamespace(state=None, error=Mock(is_limit=is_limit))
        return list(Stepper._follow(Mock(), ((), 0), [step]))

    assert follow(is_limit=False) == []
    with pytest.raises(LimitReached):
        follow(is_limit=True)
