"""ACCEPT says what it covered, and a driver that covers next to nothing gets no plain ACCEPT."""

import asyncio
import contextlib
import functools
import json
import re
from dataclasses import dataclass

import pytest

import spectrace
from spectrace.pytest_fixture import Checker
from spectrace.testing import Driver, DriverError, DriveWarning, action

pytestmark = pytest.mark.verdict
LANGUAGES = pytest.mark.parametrize("language", ["spec", "tla"])


@dataclass
class Stock:
    count: object = ...
    open: object = ...


def observing(function):
    def observe(self):
        return function(self, super(type(self), self).observe())

    return {"observe": observe}


def only_warning(result, verdict="accept"):
    assert result.verdict == verdict and len(result.warnings) == 1, result
    assert result.warnings[0] in str(result)
    return result.warnings[0]


@LANGUAGES
def test_accept_says_what_it_covered(drive_shelf, language):
    result = drive_shelf({}, language)
    assert (result.verdict, result.warnings) == ("accept", [])
    assert "compared: stock; after every step" in str(result)
    assert "not checked: variable rooms: never compared" in str(result)
    data = json.loads(json.dumps(result.data()))
    assert data["compared_steps"] == data["steps"] > 0
    assert (data["compared"], data["not_compared"], data["unchanged"]) == (["stock"], ["rooms"], [])


BLIND = {
    "no observe": {"observe": Driver.observe},
    "empty": observing(lambda self, all: {}),
    "unknown": observing(lambda self, all: {"stock": ..., "rooms": ...}),
    "unknown entries": observing(lambda self, all: {"stock": {0: ..., 1: ...}}),
    "unknown fields": observing(lambda self, all: {"stock": {0: vars(Stock()), 1: ...}}),
    "unknown attributes": observing(lambda self, all: {"stock": {0: Stock(), 1: Stock()}}),
    "only at the start": observing(lambda self, all: {} if self.steps else all),
    "silent outputs": {"observe": Driver.observe, "skip": (), "outputs": ("Look",)},
    "an unused network": observing(lambda self, all: self.network and {}),
}


@pytest.mark.mostly_slow(every=6)
@LANGUAGES
@pytest.mark.parametrize("name", BLIND)
def test_comparing_nothing_is_an_error(drive_shelf, name, language):
    with pytest.raises(DriverError, match="nothing was checked"):
        drive_shelf(BLIND[name], language)


@pytest.mark.slow
def test_a_blind_replay_does_not_show_a_bug(drive_shelf):
    with pytest.raises(DriverError, match="nothing was checked"):
        drive_shelf(BLIND["unknown"], replay=["Put(0)"])
    assert "has no step" in only_warning(drive_shelf({}, replay=["expect true"]), "inconclusive")
    assert "compared: stock" in str(drive_shelf({}, replay=["Put(0)"]))


@pytest.mark.mostly_slow(every=4)
@pytest.mark.parametrize(
    ("observe", "text"),
    [
        (lambda self, all: {"rooms": 2}, "has ever changed"),
        (lambda self, all: {"stock": {0: Stock(open=False), 1: ...}}, "has ever changed"),
        (lambda self, all: all if self.steps < 2 else {}, "steps were compared"),
    ],
)
@LANGUAGES
def test_comparing_next_to_nothing_is_a_warning(drive_shelf, observe, text, language):
    assert text in only_warning(drive_shelf(observing(observe), language))


def test_a_part_of_a_variable_is_enough(drive_shelf):
    result = drive_shelf(observing(lambda self, all: {"stock": {**all["stock"], 0: ...}}))
    assert (result.verdict, result.warnings) == ("accept", [])


def check_count(count):
    if count > 2:
        raise OverflowError


@pytest.mark.slow
def test_assertions_may_be_the_test(drive_shelf):
    def asserting(self, i):
        assert self.counts[i] <= 2

    def asserting_setup(self):
        self.counts, self.steps = [0, 0], 0
        assert self.counts

    for check in (asserting, lambda self, i: check_count(self.counts[i])):
        members = BLIND["no observe"] | {"after_put": check}
        assert "only an exception can fail" in only_warning(drive_shelf(members))
    declared = drive_shelf(BLIND["no observe"] | {"checks_itself": True})
    assert (declared.verdict, declared.warnings) == ("accept", [])
    with pytest.raises(DriverError, match="nothing was checked"):
        drive_shelf(BLIND["no observe"] | {"setup": asserting_setup})


def test_outputs_count_once_they_are_reported(drive_shelf):
    members = {"skip": (), "outputs": ("Look",)}
    assert "never reported" in only_warning(drive_shelf(members))

    def look(self, i):
        if self.counts[0] == 2:
            self.did("Look")

    result = drive_shelf(members | BLIND["no observe"] | {"after_put": look})
    assert (result.verdict, result.warnings) == ("accept", [])
    assert f"the steps reported ({result.output_count})" in str(result)


@pytest.mark.slow
def test_a_run_that_is_cut_short(drive_shelf):
    result = drive_shelf({}, time_limit=1e-9, depth=3)
    assert "the time limit" in only_warning(result, "inconclusive") and result.exit == 20
    assert "has run out of time" in str(result) and result.data()["reason"]
    assert "only 1 different transition" in only_warning(drive_shelf({}, steps=1, tour=False))
    assert drive_shelf({}, steps=0, tour=False).verdict == "inconclusive"
    enough = drive_shelf({}, time_limit=1e-9, steps=3200, depth=3200)
    assert (enough.verdict, enough.stopped_by, enough.warnings) == ("accept", "time", [])


# calls


async def wait_for_ever(self, i):
    await asyncio.Event().wait()


@LANGUAGES
def test_calls_that_never_finish(drive_shelf, language):
    result = drive_shelf({"after_put": wait_for_ever}, language)
    assert "no call of `Put` has finished" in only_warning(result, "inconclusive")
    assert result.unfinished_calls["Put"] and "calls left waiting: Put" in str(result)


@pytest.mark.parametrize("settle", [True, False])
def test_a_step_that_cancels_its_own_task(drive_shelf, settle):
    async def give_up(self, i):
        asyncio.current_task().cancel()
        await asyncio.sleep(0)
        raise AssertionError

    result = drive_shelf({"after_put": give_up, "settle": settle})
    assert "`Put` is cancelled in its own step" in only_warning(result, "inconclusive")


def test_a_call_that_waits_for_a_timeout(drive_shelf):
    result = drive_shelf({"after_put": lambda self, i: asyncio.wait_for(wait_for_ever(self, i), 5)})
    assert "`self.advance()` if it waits for a timeout" in only_warning(result, "inconclusive")


@pytest.mark.slow
def test_a_change_shows_only_from_another_initial_state(tmp_path):
    spec = tmp_path / "lamp.spec"
    spec.write_text("protocol lamp\nvar lit: bool in {false, true}\naction Off\n    lit := false\n")

    class Lamp(Driver, spec=spec):
        def setup(self):
            self.lit = self.initial["lit"]

        @action
        def Off(self):
            self.lit = False

        def observe(self):
            return {"lit": self.lit}

    for seed in range(4):
        result = spectrace.drive(Lamp, seed=seed, steps=40, saved=False)
        assert (result.compared, result.unchanged, result.warnings) == (["lit"], [], [])


@pytest.mark.slow
def test_the_report_has_a_location(drive_shelf):
    wrong = drive_shelf({"observe": lambda self: {"rooms": 2 - self.steps}}, shrink=False)
    assert re.fullmatch(r".*conftest.py:\d+: REJECT: Shelf differs .*", wrong.lines()[-1])
    raised = drive_shelf({"after_put": lambda self, i: 1 / 0})
    assert "test_evidence.py:" in raised.failure.place
    doubtful = drive_shelf({"after_put": wait_for_ever})
    assert "seed 0" in "".join(doubtful.verbose()) and "seed" not in str(doubtful)


def test_some_calls_that_never_finish(drive_shelf):
    async def sometimes(self, i):
        if self.counts == [1, 1]:
            await wait_for_ever(self, i)

    result = drive_shelf({"after_put": sometimes})
    assert "of `Put` never finished" in only_warning(result, "inconclusive")

    async def one_argument(self, i):
        if i:
            await wait_for_ever(self, i)

    result = drive_shelf({"after_put": one_argument, "skip": ("Look", "Empty")}, steps=200)
    assert "no call of `Put(1)` has finished" in only_warning(result)


@pytest.mark.parametrize("ending", ["release", "cancel", "event"])
def test_calls_that_the_spec_leaves_waiting(drive_shelf, shelves, ending):
    def setup(self):
        shelves["spec"].setup(self)
        self.gate = self.gated("wait")
        self.events = [asyncio.Event(), asyncio.Event()]

    async def wait(self, i):
        await (self.events[i].wait() if ending == "event" else self.gate.wait(i))

    def empty(self, i):
        self.counts[i] = 0
        self.events[i].set()
        self.events[i].clear()
        if ending == "cancel":
            self.cancel("wait", i)
        elif ending == "release":
            for call in self.held("wait", i):
                call.release()

    result = drive_shelf({"setup": setup, "after_put": wait, "Empty": empty})
    assert (result.verdict, result.warnings) == ("accept", []) and result.unfinished_calls


async def store():
    pass


@pytest.mark.slow
def test_a_forgotten_await(drive_shelf):
    async def forget(self, i):
        store()

    async def give_back(self, i):
        return store()

    result = drive_shelf({"after_put": forget})
    assert "'store' was never awaited" in result.failure.text and len(result.inputs) == 1
    assert __file__ in result.failure.text
    assert "never awaited" in drive_shelf({"after_put": give_back}).failure.text

    def keep(self, i):
        vars(self).setdefault("kept", []).append(store())

    assert "an `await` may be missing" in only_warning(drive_shelf({"after_put": keep}))


def test_any_awaitable_is_awaited(drive_shelf):
    class Request:
        def __await__(self):
            yield
            raise ConnectionError

    assert "ConnectionError" in drive_shelf({"after_put": lambda *_: Request()}).failure.text


def test_a_returned_future_stands_for_the_call(drive_shelf):
    def start(self, i):
        return asyncio.ensure_future(wait_for_ever(self, i))

    assert drive_shelf({"after_put": start}).verdict == "inconclusive"
    spawned = drive_shelf({"after_put": lambda self, i: self.spawn(wait_for_ever(self, i))})
    assert (spawned.verdict, spawned.warnings) == ("accept", [])


def generate(self, i):
    yield


async def generate_async(self, i):
    yield


@pytest.mark.mostly_slow(every=3)
@pytest.mark.parametrize("method", [generate, generate_async, contextlib.contextmanager(generate)])
def test_a_generator_that_never_runs(drive_shelf, method):
    with pytest.raises(DriverError, match="would never run"):
        drive_shelf({"after_put": method})
    with pytest.raises(DriverError, match="would never run"):
        drive_shelf({"teardown": lambda self: functools.partial(method, self)(0)})


def test_code_that_takes_all_steps_by_itself(shelves):
    class Alone(Driver, spec=shelves["spec"]._target.spec):
        outputs = ("Put",)
        skip = ("Empty", "Look")

        def setup(self):
            self.did("Put", 0)

    assert spectrace.drive(Alone, steps=10, saved=False).verdict == "accept"

    class AtTheStart(Alone):
        skip = ("Look",)

        @action
        def Empty(self, i):
            pass

    with pytest.raises(DriverError, match="nothing was checked"):
        spectrace.drive(AtTheStart, steps=10, saved=False)


@pytest.mark.slow
def test_the_fixture_passes_none_of_this_plainly(shelves, tmp_path):
    checker = Checker(tmp_path)
    options = {"saved": False, "steps": 40}

    def vary(**members):
        return type("Shelf", (shelves["spec"],), members)

    with pytest.raises(pytest.fail.Exception, match="never finishes a call of `Put`"):
        checker.drive(vary(after_put=wait_for_ever), **options)
    with pytest.raises(pytest.fail.Exception, match="out of time"):
        checker.drive(vary(), time_limit=1e-9, depth=1, **options)
    with pytest.warns(DriveWarning, match="has ever changed"):
        checker.drive(vary(observe=lambda self: {"rooms": 2}), **options)

    async def spin(self, i):
        while True:
            await asyncio.sleep(0)

    with pytest.raises(pytest.fail.Exception, match="still busy"):
        checker.replay(vary(after_put=spin, max_turns=10), ["Put(0)"])
