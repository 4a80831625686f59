"""`validate` on pipes that stay open, and on files that are rotated."""

from __future__ import annotations

import json
import logging.handlers
import os
import random
import shutil
import signal
import sys
import time
from collections.abc import Callable, Iterator
from contextlib import closing
from pathlib import Path
from typing import Any, BinaryIO

import pytest

import spectrace
from spectrace.logs.events.binding import parse_binding
from spectrace.logs.files import following, tail
from spectrace.logs.files.following import FollowedLog

from .keyed_specs import NO_STATUS, ORDERS_BINDING

BINDING = parse_binding(ORDERS_BINDING)
LISTED = parse_binding(ORDERS_BINDING.replace('{ from = "order_id" }', '["a", "b"]'))


def text_of(*steps: str) -> str:
    lines = ({"event": event, "order_id": key} for event, key in map(str.split, steps))
    return "".join(json.dumps(line) + "\n" for line in lines)


@pytest.fixture
def pipe(monkeypatch: pytest.MonkeyPatch) -> Iterator[BinaryIO]:
    """The other end of standard input."""
    reading, writing = os.pipe()
    with open(reading) as stdin, open(writing, "wb", buffering=0) as writer:
        monkeypatch.setattr(sys, "stdin", stdin)
        yield writer


@pytest.mark.mostly_slow(every=3)
@pytest.mark.parametrize(
    ("binding", "options"),
    [
        (LISTED, {}),
        (LISTED, {"follow": True}),
        (BINDING, {"follow": True}),
        (BINDING, {"per": "Order"}),
        (BINDING, {"per": "Order", "follow": True}),
    ],
)
def test_a_rejection_does_not_wait_for_the_end_of_a_pipe(
    orders: spectrace.Model, pipe: BinaryIO, binding: Any, options: dict[str, Any]
) -> None:
    pipe.write(text_of("Hold a", "Hold b", "Pay a", "Expire a").encode())
    result = spectrace.validate(orders, "-", binding, time_limit=60, **options)
    assert (result.exit, result.place) == (14, "<stdin>:4")


@pytest.mark.parametrize("per", [None, "Order"])
@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "utf-16"])
def test_the_end_of_a_pipe_is_the_end_of_the_log(
    orders: spectrace.Model, pipe: BinaryIO, monkeypatch: Any, per: str | None, encoding: str
) -> None:
    monkeypatch.setattr(tail, "CHUNK_BYTES", 7)
    text = text_of("Hold a", "Hold é", "Pay é", "Hold c").replace("\n", "\r\n").strip()
    pipe.write(text.encode(encoding))
    pipe.close()
    binding = parse_binding(NO_STATUS + ORDERS_BINDING)
    result = spectrace.validate(orders, "-", binding, per=per, follow=True)
    assert (result.exit, result.data()["explained"]) == (0, 4)


def test_a_rejection_is_reported_although_new_keys_keep_coming(
    orders: spectrace.Model, pipe: BinaryIO, monkeypatch: pytest.MonkeyPatch
) -> None:
    numbers = iter(range(1000))

    def write_more(_: object) -> None:
        pipe.write(text_of(f"Hold {next(numbers)}").encode())

    monkeypatch.setattr(tail.Pipe, "wait", write_more)
    monkeypatch.setattr(following, "CATCH_UP_SECONDS", 0.001)
    pipe.write(text_of("Hold a", "Hold a").encode())
    assert spectrace.validate(orders, "-", BINDING, follow=True).place == "<stdin>:2"


def while_idle(monkeypatch: pytest.MonkeyPatch, *steps: Callable[[], object]) -> None:
    """Takes one step whenever the reader waits, and presses Ctrl-C after the last."""
    todo = iter(steps)
    interrupt = lambda: signal.raise_signal(signal.SIGINT)  # noqa: E731
    monkeypatch.setattr(time, "sleep", lambda _: next(todo, interrupt)())


def append(path: Path, text: str) -> None:
    with path.open("a") as file:
        file.write(text)


@pytest.mark.parametrize("per", [None, "Order"])
@pytest.mark.parametrize("how", ["rename", "copytruncate"])
def test_keys_live_on_across_a_rotation(
    orders: spectrace.Model, tmp_path: Path, monkeypatch: Any, per: str | None, how: str
) -> None:
    log = tmp_path / "app.log"
    log.write_text(text_of("Hold a"))

    def rotate() -> None:
        append(log, text_of("Hold b"))
        (os.rename if how == "rename" else shutil.copy)(log, tmp_path / "app.log.1")
        log.write_text(text_of("Pay a", "Pay b", "Hold c"))  # longer than before

    while_idle(monkeypatch, rotate, lambda: append(log, text_of("Expire a")))
    result = spectrace.validate(orders, log, BINDING, per=per, follow=True)
    assert (result.place, result.data()["explained"]) == (f"{log}:4", 5)
    assert "was rotated 1 time;" in str(result)


def test_a_writer_that_keeps_the_old_file_for_a_while(
    orders: spectrace.Model, tmp_path: Path, monkeypatch: Any
) -> None:
    log = tmp_path / "app.log"
    log.write_text(text_of("Hold a"))
    old = tmp_path / "elsewhere"
    while_idle(
        monkeypatch,
        lambda: log.rename(old),
        log.touch,
        lambda: append(old, text_of("Hold b").strip()),
        lambda: append(log, text_of("Pay b")),
    )
    result = spectrace.validate(orders, log, BINDING, per="Order", follow=True)
    assert (result.exit, result.data()["explained"]) == (130, 3)


@pytest.mark.parametrize("zeros", [0, 500])
def test_a_truncation_without_a_copy_is_a_warning(
    orders: spectrace.Model, tmp_path: Path, monkeypatch: Any, zeros: int
) -> None:
    log = tmp_path / "app.log"
    log.write_text(text_of("Hold a", "Hold b"))
    while_idle(monkeypatch, lambda: log.write_text("\0" * zeros + text_of("Pay a")))
    result = spectrace.validate(orders, log, BINDING, per="Order", follow=True)
    assert (result.exit, result.data()["explained"]) == (130, 3)
    assert "lines may be missing" in str(result)


@pytest.mark.verdict
@pytest.mark.parametrize("seed", range(5))
def test_no_line_is_lost_among_many_rotations(tmp_path: Path, seed: int) -> None:
    r = random.Random(seed)
    path = tmp_path / "app.log"
    numbers = iter(range(1000))
    read: list[int] = []
    with closing(logging.handlers.RotatingFileHandler(path, "a", 60, 30)) as handler:

        def write(count: int) -> None:
            for _ in range(count):
                handler.emit(logging.makeLogRecord({"msg": json.dumps({"n": next(numbers)})}))

        write(1)
        with closing(FollowedLog(str(path))) as log:
            for _ in range(8):
                write(r.randrange(40))
                read = [line.data["n"] for line in log]
    assert read == list(range(next(numbers)))
    assert not log.source.warnings
