"""Results of async methods and programs are compared, and nothing is excused without evidence."""

import asyncio
import sys
from contextlib import suppress

import pytest

import spectrace
from spectrace.testing import Driver, DriverError, action

pytestmark = pytest.mark.verdict
SEATS = """protocol seats
var taken: 0..2 = 0
action Book(result: 0..2)
    require (result == 0) == (taken == 2)
    taken := min(taken + 1, 2)
action Leave
    require taken > 0
    taken -= 1
"""
PROGRAM = """import json, sys
for line in sys.stdin:
    request = json.loads(line)
    answer = {"id": request["id"]}
    if request["op"] == "reset":
        taken = 0
    elif request.get("name") == "Book":
        answer.update(ANSWER)
        taken = min(taken + 1, 2)
    elif request.get("name") == "Leave":
        taken -= 1
    if request["op"] != "hello":
        answer["state"] = {"taken": taken}
    print(json.dumps(answer), flush=True)
"""


class Seats(Driver):
    taken = 0

    async def book(self):
        if self.taken == 2:
            return await self.when_full()
        await asyncio.sleep(1)
        self.taken += 1
        return self.taken

    @action
    async def Book(self):
        return await self.book()

    @action
    def Leave(self):
        self.taken -= 1

    def observe(self):
        return {"taken": self.taken}


@pytest.fixture(scope="module")
def spec(tmp_path_factory):
    file = tmp_path_factory.mktemp("seats") / "seats.spec"
    file.write_text(SEATS)
    return file


def drive(spec, **members):
    driver = type("Seats", (Seats,), members, spec=spec)
    return spectrace.drive(driver, steps=150, saved=False, shrink=False, strict=True)


async def refuse(self):
    return 0


async def time_out(self):
    with suppress(TimeoutError):
        await asyncio.wait_for(asyncio.Event().wait(), 5)
    return 0


async def overbook(self):
    return 2


async def forget(self):
    pass


async def hang(self):
    await asyncio.Event().wait()


@pytest.mark.parametrize("settle", [True, False])
@pytest.mark.parametrize("when_full", [refuse, time_out, overbook, forget, hang])
def test_the_result_of_an_async_method_is_compared(spec, when_full, settle):
    result = drive(spec, when_full=when_full, settle=settle)
    assert result.exit == (0 if when_full in (refuse, time_out) else 14), result


def test_a_call_with_a_result_cannot_wait_in_a_gate(spec):
    with pytest.raises(DriverError, match="cannot wait in a gate"):
        drive(spec, when_full=lambda self: self.gated("ask").ask())


@pytest.mark.parametrize("declared", ["result Book", "Book", "result"])
@pytest.mark.parametrize("when_full", [refuse, hang])
def test_a_declared_result_excuses_no_hang(spec, when_full, declared):
    @action
    async def Book(self, result):
        assert bool(await self.book()) == bool(result)

    result = drive(spec, Book=Book, when_full=when_full, not_checked=[declared])
    assert result.exit == (20 if when_full is hang else 0), result


@pytest.mark.slow
@pytest.mark.parametrize(
    ("answer", "code"),
    [
        ("{'result': (taken + 1) % 3}", 0),  # one of the two that the spec allows
        ("{'result': 1}", 14),
        ("{'result': 1} if taken < 2 else {}", 14),
        ("{}", 20),
    ],
)
def test_a_program_returns_a_result(spec, answer, code):
    command = [sys.executable, "-I", "-S", "-c", PROGRAM.replace("ANSWER", answer)]
    result = spectrace.drive(spec, command=command, steps=100, saved=False, strict=True)
    assert result.exit == code, result
    assert code != 20 or "put `result` into the answers" in str(result)


@pytest.mark.parametrize("then", [refuse, overbook, hang])
def test_a_refusal_that_the_code_catches_is_an_error_of_use(spec, then):
    async def when_full(self):
        with suppress(Exception):
            asyncio.get_running_loop().add_reader(0, print)
        return await then(self)

    with pytest.raises(DriverError, match="uses a socket"):
        drive(spec, when_full=when_full)
