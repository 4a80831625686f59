"""What `race` blames: only a confirmed cause, and neither a mock nor its own look at a proxy."""

import asyncio
import functools
import random
import threading
from types import SimpleNamespace
from unittest.mock import MagicMock, Mock, create_autospec

import pytest

import spectrace
from spectrace.drivers.runner import Stopwatch

race = functools.partial(spectrace.race, saved=False, strict=True)


@pytest.mark.verdict
@pytest.mark.mostly_slow(every=8)
@pytest.mark.parametrize("seed", range(8))
def test_the_cause_is_the_one_attribute_that_matters(seed):
    rng = random.Random(seed)
    cause, *harmless = rng.sample("abcd", 4)
    lines = rng.choice(
        [[f"x.{cause} = me", f"r = x.{cause}"], [f"r = x.{cause}", f"x.{cause} = me"]]
    )
    for _ in range(6):
        line = f"x.{rng.choice(harmless)} {rng.choice(['=', '+='])} me"
        lines.insert(rng.randint(0, len(lines)), line)
    scope = {}
    exec("\n ".join(["def work(me, x):", *lines, "return r"]), scope)
    calls = [functools.partial(scope["work"], me) for me in (1, 2)]
    result = race(lambda: SimpleNamespace(a=0, b=0, c=0, d=0), *calls)
    assert result.cause.subject == f"the attribute `SimpleNamespace.{cause}`"


@pytest.mark.slow
def test_no_cause_is_named_if_a_switch_cannot_separate_two():
    async def draw(desk):
        number, desk.is_busy = desk.number, True
        await asyncio.sleep(0)
        desk.is_busy, desk.number = False, number + 1
        return number

    result = race(lambda: SimpleNamespace(number=0, is_busy=False), draw, draw)
    assert (result.verdict, result.cause) == ("reject", None)


@pytest.mark.slow
def test_a_deadlock_names_its_locks():
    def forward(x):
        with x.left:
            x.moves += 1
            with x.right:
                pass

    def backward(x):
        with x.right:
            x.moves += 1
            with x.left:
                pass

    def set_up():
        return SimpleNamespace(left=threading.Lock(), right=threading.Lock(), moves=0)

    subject = race(set_up, forward, backward).cause.subject
    assert subject == "the locks in `with x.right:` and `with x.left:`"


class Mailer:
    def send(self, text): ...


@pytest.mark.slow
@pytest.mark.parametrize("make", [Mock, MagicMock, lambda: create_autospec(Mailer)()])
def test_the_bookkeeping_of_a_mock_is_one_step(make):
    def send(mailer):
        mailer.send("hello")

    def send_once(mailer):
        if not mailer.send.called:
            send(mailer)

    for call, verdict in (send, "accept"), (send_once, "reject"):
        result = race(lambda: make(), call, call, observe=lambda x: x.send.call_count, schedules=30)
        assert result.verdict == verdict


@pytest.mark.slow
def test_a_side_effect_has_switches():
    def count(x):
        x.count += 1

    def set_up():
        return SimpleNamespace(count=0, hook=Mock(side_effect=count))

    assert race(set_up, *[lambda x: x.hook(x) and None] * 2, observe=lambda x: x.count).exit == 14


@pytest.mark.slow
def test_a_lazy_object_reaches_the_calls_untouched():
    class Settings:
        loads = 0

        def load(self):
            if not self.loads:
                self.loads += 1

        __class__ = property(lambda self: self.load() or dict)

    assert race(Settings, Settings.load, Settings.load, observe=lambda x: x.loads).exit == 14


@pytest.mark.slow
def test_no_cause_is_sought_after_the_time_limit(monkeypatch):
    def add(counts):
        counts[0] += 1

    monkeypatch.setattr(Stopwatch, "has_run_out", lambda self: "search" in self._seconds)
    result = race(lambda: [0], add, add, observe=list)
    assert (result.verdict, result.cause) == ("reject", None)


def test_a_call_that_stays_waiting_is_no_false_invariant():
    async def take(queue):
        await asyncio.sleep(0)
        await queue.get()

    async def put(queue):
        queue.put_nowait(1)

    def invariant(queue):
        return queue.qsize() == 1

    result = spectrace.race(asyncio.Queue, put, take, take, invariant=invariant, saved=False)
    assert result.verdict == "reject" and "stays waiting" in str(result), result
    assert "invariant is false" not in str(result)
