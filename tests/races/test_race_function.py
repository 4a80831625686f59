"""`spectrace.race`: planted races and their fixes, mistakes in its use, and random programs."""

import asyncio
import itertools
import queue
import random
import re
import runpy
import sqlite3
import subprocess
import sys
import threading
import time
import uuid
from collections import UserDict
from contextlib import closing
from functools import partial
from types import SimpleNamespace

import pytest
from called import REPO
from code_blocks import read_blocks, write_files
from tiers import split_seeds

import spectrace
from spectrace.races.playing import is_caused_by
from spectrace.testing import DriverError

race = partial(spectrace.race, saved=False, schedules=40)


class SoldOutError(Exception):
    pass


class Shop:
    def __init__(self):
        self.stock = 1
        self.lock = threading.Lock()

    def buy(self):
        if not self.stock:
            raise SoldOutError("none left")
        self.stock -= 1

    def buy_locked(self):
        with self.lock:
            self.buy()

    async def buy_later(self):
        stock = self.stock
        await asyncio.sleep(0.1)
        self.stock = stock - 1

    def count(self):
        return self.stock


@pytest.mark.slow
def test_a_race_is_shown_with_the_outcomes_of_the_orders():
    result = race(Shop, Shop.buy, lambda shop: shop.buy())
    assert (result.verdict, result.exit, result.failure_switches) == ("reject", 14, 1)
    assert result.failure.actual == "buy → None, shop.buy() → None"
    assert "shop.buy() → raises " in result.failure.expected
    assert "spec" not in str(result).replace("spectrace", "")


@pytest.mark.slow
def test_the_fix_passes_strictly():
    result = race(Shop, *[Shop.buy_locked] * 8, observe=Shop.count, strict=True, schedules=10)
    assert (result.exit, result.orders, len(result.raised)) == (0, 1, 1)


@pytest.mark.slow
def test_a_lambda_may_return_a_coroutine():
    result = race(Shop, lambda shop: shop.buy_later(), Shop.buy_later, observe=Shop.count)
    assert (result.failure.expected, result.failure.actual) == ("-1", "0")


@pytest.mark.slow
def test_a_failure_is_saved_and_tried_first(tmp_path):
    results = [race(Shop, Shop.buy, Shop.buy, saved=tmp_path) for _ in range(2)]
    assert [result.found_by for result in results] == ["schedules", "saved"]
    assert race(Shop, Shop.buy_locked, Shop.buy_locked, saved=tmp_path).verdict == "accept"


@pytest.mark.slow
@pytest.mark.parametrize(("buy", "verdict"), [(Shop.buy, "reject"), (Shop.buy_locked, "accept")])
def test_an_invariant_decides_instead(buy, verdict):
    def buy_at(shop):
        buy(shop)
        return time.time()

    async def check(stock):
        assert stock == 0

    run = partial(race, Shop, buy_at, buy_at, aborts=(SoldOutError,))
    assert run(invariant=lambda shop: shop.stock == 0).verdict == verdict
    assert run(observe=Shop.count, invariant=lambda stock: stock == 0).verdict == verdict
    in_thread = partial(asyncio.to_thread, buy)
    options = {"observe": Shop.count, "invariant": check, "aborts": (SoldOutError,)}
    assert race(Shop, in_thread, in_thread, **options).verdict == verdict


def refuse(shop):
    raise SoldOutError


GLOBAL_SHOP = Shop()
TICKETS = itertools.count()
ONE_TICKET, ONE_ZERO = iter([1]), iter([0])
MISTAKES = {
    "timestamp": ((Shop.buy, lambda _: time.time()), {}, r"`time.time\(\)` gives .* leave out"),
    "random": ((Shop.buy, lambda _: random.random()), {}, "in the next"),
    "id": ((Shop.buy, Shop.buy), {"observe": lambda _: uuid.uuid4()}, "`observe` gives"),
    "not reset": ((Shop.buy, lambda _: next(TICKETS)), {}, "let `setup` reset"),
    "used up": ((Shop.buy, lambda _: next(ONE_TICKET, 0)), {}, "gives 1 in one run and 0"),
    "fails once": ((Shop.count, lambda _: 1 / next(ONE_ZERO, 1)), {"invariant": bool}, "first run"),
    "rare": ((Shop.count, lambda _: random.random() < 0.2), {}, "in the next"),
    "method": (
        (Shop.count, lambda shop: shop.buy),
        {"invariant": bool},
        "`shop.buy` is not called",
    ),
    "pair": ((Shop.count, Shop.count), {"invariant": lambda _: (False, "why")}, "True or False"),
    "misspelt": ((Shop.buy, lambda shop: shop.by()), {}, "in every order, .* AttributeError"),
    "identity": ((Shop.buy, Shop.buy), {"observe": lambda _: GLOBAL_SHOP}, "cannot be compared"),
    "generator": ((Shop.buy, lambda _: (x for x in "a")), {}, "would never run"),
    "one call": ((Shop.buy,), {}, "needs 2 to"),
    "no parameter": ((Shop.buy, lambda: 1), {}, "call 2 must take one argument"),
    "no return": ((Shop.count, Shop.count), {"invariant": lambda _: None}, "returns None"),
    "not called": ((Shop.count, Shop.count), {"invariant": lambda _: len}, "True or False"),
    "many": (tuple(partial(Shop.buy) for _ in range(7)), {}, "5,040 orders"),
    "module": ((Shop.buy_locked,) * 2, {"switch_in": ["shopp"]}, "no imported module"),
    "endless": ((Shop.buy, lambda _: threading.Event().wait()), {}, "one stays waiting"),
}


@pytest.mark.mostly_slow(every=10)
@pytest.mark.parametrize("name", MISTAKES)
def test_a_mistake_is_explained(name):
    calls, options, message = MISTAKES[name]
    with pytest.raises(DriverError, match=re.compile(message, re.S)):
        race(Shop, *calls, **options)


@pytest.mark.slow
@pytest.mark.parametrize("options", [{"observe": Shop.count}, {"invariant": bool}])
@pytest.mark.parametrize("status", [200, 404, 500])
def test_a_request_that_always_fails_is_listed(status, options):
    def post(shop):
        shop.count()
        return SimpleNamespace(status_code=status, content=b"")

    result = race(Shop, post, post, strict=True, **options)
    assert result.verdict == "accept"
    assert ("error_status" in [x.subject for x in result.not_checked]) == (status != 200)


@pytest.mark.slow
def test_what_was_not_compared_is_listed():
    def list_subjects(*args, **options):
        result = race(*args, strict=True, **options)
        assert (result.verdict, result.exit) == ("accept", 20)
        return [entry.subject for entry in result.not_checked]

    assert list_subjects(Shop, Shop.buy_later, Shop.buy_later) == ["state"]
    assert list_subjects(Shop, Shop.count, lambda _: 200) == ["state"]
    cache = {}

    def fill(_):
        if not cache:
            cache[1] = object()

    assert list_subjects(Shop, fill, fill, invariant=bool) == ["first_use"]
    assert "plain_calls" in list_subjects(Shop, Shop.buy_later, Shop.count, invariant=bool)
    declared = race(Shop, Shop.buy_later, Shop.buy_later, strict=True, not_checked=["state"])
    assert declared.exit == 0
    aborted = race(Shop, Shop.count, refuse, invariant=bool, aborts=(SoldOutError,))
    assert (aborted.verdict, aborted.reason) == ("inconclusive", "has never seen `refuse` return")


@pytest.mark.slow
def test_threads_switch_in_standard_containers():
    result = race(UserDict, lambda d: d.setdefault(0, "a"), lambda d: d.setdefault(0, "b"))
    assert result.verdict == "reject"


@pytest.mark.slow
def test_calls_may_wait_for_each_other_but_not_for_ever():
    def take(first, second, locks):
        with locks[first], locks[second]:
            return first

    def make_locks():
        return threading.Lock(), threading.Lock()

    assert race(queue.Queue, lambda q: q.get(), lambda q: q.put(1)).verdict == "accept"
    deadlock = race(make_locks, partial(take, 0, 1), partial(take, 1, 0))
    assert "stays waiting" in deadlock.failure.text


@pytest.mark.slow
def test_an_assertion_fails_also_without_an_overlap():
    def check(shop):
        assert shop.stock

    torn_down = []
    result = race(Shop, Shop.buy, check, teardown=torn_down.append)
    assert (result.verdict, result.failure_switches) == ("reject", 0)
    assert torn_down
    assert all(isinstance(x, Shop) for x in torn_down)


@pytest.mark.slow
@pytest.mark.parametrize(("begin", "verdict"), [("select 1", "reject"), ("begin", "accept")])
def test_aborted_transactions_are_left_out_of_the_orders(tmp_path, begin, verdict):
    def connect():
        return closing(sqlite3.connect(tmp_path / "db", timeout=0.1))

    def setup():
        with connect() as db:
            db.executescript("drop table if exists t; create table t as select 0 as n")

    def add(_):
        with connect() as db, db:
            db.execute(begin)
            ((n,),) = db.execute("select n from t").fetchall()
            db.execute("update t set n = ?", [n + 1])

    def observe(_):
        with connect() as db:
            return db.execute("select n from t").fetchall()

    result = race(setup, add, add, observe=observe, aborts=(sqlite3.OperationalError,))
    assert result.verdict == verdict
    assert result.aborted_calls or verdict == "reject"


@pytest.mark.slow
def test_the_example_of_the_guide_fails_as_shown(tmp_path):
    guide = REPO / "docs" / "how-to" / "drive-threads.md"
    write_files(guide, tmp_path, applies_diffs=False)
    command = [sys.executable, "-m", "pytest", "test_account.py"]
    done = subprocess.run(command, cwd=tmp_path, capture_output=True, encoding="utf-8")
    assert done.returncode == 1
    assert read_blocks(guide, "text")[0].text in done.stdout
    assert list(tmp_path.glob(".spectrace/race-*.json"))


def make_client(framework, view):
    """A function that sends a request, and returns the client's own response."""
    if framework == "flask":
        app = pytest.importorskip("flask").Flask("seats")
        app.post("/")(view)
        return lambda _: app.test_client().post("/")
    app = pytest.importorskip("fastapi").FastAPI()
    app.post("/")(view)
    if framework == "fastapi":
        client = pytest.importorskip("fastapi.testclient").TestClient(app)
        return lambda _: client.post("/")
    httpx = pytest.importorskip("httpx")
    client = httpx.AsyncClient(transport=httpx.ASGITransport(app), base_url="http://test")
    return lambda _: client.post("/")


@pytest.mark.slow
@pytest.mark.parametrize("framework", ["flask", "fastapi", "httpx"])
@pytest.mark.parametrize("begin", ["select 1", "begin immediate"])
def test_the_responses_of_test_clients_are_compared(tmp_path, framework, begin):
    def reset():
        with closing(sqlite3.connect(tmp_path / "db")) as db:
            db.executescript("drop table if exists t; create table t as select 1 as free")

    def book():
        with closing(sqlite3.connect(tmp_path / "db")) as db, db:
            db.execute(begin)
            ((free,),) = db.execute("select free from t").fetchall()
            db.execute("update t set free = 0")
        return {"booked": bool(free)}

    post = make_client(framework, book)
    intended = ["first_use:framework", "schedules"]  # a request has more than 20 points
    result = race(reset, post, post, schedules=20, strict=True, not_checked=intended)
    assert result.exit == (14 if begin == "select 1" else 0), result
    assert "vary between" not in " ".join(entry.remedy for entry in result.not_checked)
    assert not result.failure or result.failure.actual.count("true") == 2


# Random programs. A call is a list of lines, each of which is atomic.


def draw_call(rng):
    def draw_line():
        cell = rng.randrange(2)
        return rng.choice([f"r = s.cells[{cell}]", f"s.cells[{cell}] = {rng.randint(1, 2)}"])

    lines = [draw_line() for _ in range(rng.randint(1, 2))] + ["r += 1", "s.cells[0] = r"]
    return lines[: rng.choice([1, 2, 4])]


def list_outcomes(calls, is_atomic):
    """By brute force: the results and the cells after each interleaving of the lines."""
    blocks = [["\n".join(lines)] if is_atomic else lines for lines in calls]
    turns = [i for i, own in enumerate(blocks) for _ in own]
    todo, outcomes = [((), turns)], set()
    while todo:
        order, left = todo.pop()
        for i in set(left):
            at = left.index(i)
            todo.append(((*order, i), left[:at] + left[at + 1 :]))
        if not left:
            state = type("State", (), {"cells": [0, 0]})
            scopes = [{"s": state, "r": 0, "next": iter(own)} for own in blocks]
            for i in order:
                exec(next(scopes[i]["next"]), scopes[i])
            outcomes.add((tuple(scope["r"] for scope in scopes), tuple(state.cells)))
    return outcomes


def write_program(calls, is_async, is_locked):
    lock = "asyncio.Lock()" if is_async else "threading.Lock()"
    text = "import asyncio, threading, types\n"
    text += f"def setup(): return types.SimpleNamespace(cells=[0, 0], lock={lock})\n"
    prefix = "async " * is_async
    for i, lines in enumerate(calls):
        text += f"{prefix}def call{i}(s):\n  r = 0\n"
        text += f"  {prefix}with s.lock:\n" if is_locked else "  if True:\n"
        for line in lines:
            text += f"    await asyncio.sleep({i + 1} / 100)\n" * is_async + f"    {line}\n"
        text += "  return r\n"
    return text


@pytest.mark.verdict
@pytest.mark.slow
@pytest.mark.parametrize("seeds", split_seeds(10, 30, in_ci=10), ids=str)
def test_random_programs_agree_with_brute_force(seeds, tmp_path):
    verdicts = set()
    for seed in seeds:
        rng = random.Random(seed)
        calls = [draw_call(rng) for _ in range(rng.choice([2, 2, 3]))]
        calls[-1] = calls[-1][: 4 if len(calls) == 2 else 1]
        is_async, is_locked, has_invariant = (rng.random() < x for x in (0.3, 0.2, 0.3))
        file = tmp_path / f"program{seed}.py"
        file.write_text(write_program(calls, is_async, is_locked))
        program = runpy.run_path(str(file), run_name=file.stem)
        allowed, possible = list_outcomes(calls, True), list_outcomes(calls, is_locked)
        options = {"observe": lambda s: tuple(s.cells), "saved": False, "shrink": False}
        if has_invariant:
            allowed, possible = ({cells for _, cells in x} for x in (allowed, possible))
            options["invariant"] = allowed.__contains__
        functions = [program[f"call{i}"] for i in range(len(calls))]
        result = spectrace.race(program["setup"], *functions, schedules=150, **options)
        assert result.verdict == ("accept" if possible <= allowed else "reject"), seed
        verdicts.add(result.verdict)
    assert verdicts == {"accept", "reject"}


@pytest.mark.verdict
@pytest.mark.parametrize("error", [AssertionError, KeyError])
def test_a_race_inside_a_task_group_is_found(error):
    async def take(seats):
        if seats:
            raise ValueError("sold out")  # its group has the same text as that of the race
        await asyncio.sleep(0)
        if seats:
            raise error("taken twice")
        seats.append(1)

    async def book(seats):
        async with asyncio.TaskGroup() as group:
            group.create_task(take(seats))

    assert spectrace.race(list, book, book, saved=False).verdict == "reject"


@pytest.mark.parametrize("has_other_error", [False, True])
def test_a_group_may_be_the_cause_of_its_own_exception(has_other_error):
    errors = [TimeoutError(), *[KeyError()] * has_other_error]
    group = ExceptionGroup("both", errors)
    errors[-1].__cause__ = group  # as after `raise group.exceptions[-1] from group`
    assert is_caused_by(errors[-1], (TimeoutError,)) != has_other_error
    assert is_caused_by(group, (TimeoutError,)) != has_other_error


@pytest.mark.verdict
@pytest.mark.parametrize("failing", [3, 4, 5, 6])
def test_a_failure_of_an_early_run_is_not_dropped(failing):
    calls = []

    def count(_):
        calls.append(1)
        assert len(calls) != failing

    with pytest.raises(spectrace.Error, match="one run of the calls fails"):
        spectrace.race(list, count, count, saved=False)
