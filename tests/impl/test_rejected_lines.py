"""Each check of a record's lines rejects the line that is wrong in just its way, with its reason."""

from __future__ import annotations

import json
from collections.abc import Callable
from pathlib import Path
from typing import Any
from unittest.mock import Mock

import pytest

import spectrace
from spectrace.logs.files.lines import Log
from spectrace_impl.records.record import validate_record
from spectrace_impl.records.replay import LineRejected, Replay

pytestmark = pytest.mark.verdict
Line = dict[str, Any]
Judge = Callable[..., str]

POST = """protocol post
sort Box
network fifo
message Letter(n: 0..1)

single process Writer
    durable count: 0..2 = 0
    action Write(n: 0..1)
        require count < 2
        choose box in Box
        count += 1
        send Letter(n) to box

process Box
    durable letters: seq[0..1, 2] = []
    durable seen: map 0..1 -> 0..2 = {n: 0 for n in 0..1}
    on Letter(n)
        letters := letters + [n]
        seen[n] += 1

terminal: true
instance one: Box = 1
"""


def make_step(node: str, action: str, clock: dict[str, int], state: Line, **more: Any) -> Line:
    """A line whose step has changed and persisted the variables of `state`."""
    event = action.split()[0] if action.split()[0] in ("start", "restart") else "step"
    line = {"node": node, "event": event, "action": action, "params": {}, "choices": []}
    return line | {"sent": [], "persisted": list(state), "clock": clock, "state": state} | more


def write_letter(number: int) -> Line:
    letter = {"id": f"Writer.1.{number}", "to": "Box1", "message": "Letter", "n": 1}
    how = {"params": {"n": 1}, "choices": [["box", "Box1"]], "cause": "timer", "sent": [letter]}
    return make_step("Writer", "Write", {"Writer": 1 + number}, {"count": number}, **how)


def receive_letter(number: int) -> Line:
    letter = {"id": f"Writer.1.{number}", "from": "Writer", "message": "Letter", "n": 1}
    clock = {"Box1": 2, "Writer": 1 + number}
    state = {"letters": {"keep": 0, "add": [1]}, "seen": [["1", 1]]}
    return make_step("Box1", "on Letter", clock, state, received=letter)


EMPTY_BOX = {"letters": [], "seen": {"0": 0, "1": 0}}
START_WRITER = make_step("Writer", "start Writer", {"Writer": 1}, {"count": 0})
START_BOX = make_step("Box1", "start Box", {"Box1": 1}, EMPTY_BOX)
STARTS = [START_WRITER, START_BOX]
WRITE = write_letter(1)
RECEIVE = receive_letter(1)
RESUME = {"event": "resume", "node": "Writer", "state": {"count": 0}, "clock": {}, "sent": [1, 0]}


def make_judge(spec: Path, folder: Path, **options: Any) -> Judge:
    """A function that gives "accept" for lines, or else why the last of them is rejected."""
    file = folder / "record.ndjson"
    spectrace.run(spec, record=file, seed=1, duration=0.01, faults={}, explore=0, **options)
    header = json.loads(file.read_text().splitlines()[0])
    model = spectrace.load(spec)

    def judge(*lines: Line, **settings: Any) -> str:
        numbered = [{"n": n, "at": 0} | x for n, x in enumerate([header | settings, *lines], 1)]
        file.write_text("".join(json.dumps(line) + "\n" for line in numbered))
        result = validate_record(model, [Log(str(file))])
        if result.rejected is None:
            return result.verdict
        assert result.place.endswith(f":{len(numbered)}"), result.rejected.reasons
        return "; ".join(result.rejected.reasons)

    return judge


@pytest.fixture(scope="module")
def post(tmp_path_factory: pytest.TempPathFactory) -> Judge:
    folder = tmp_path_factory.mktemp("post")
    (folder / "post.spec").write_text(POST)
    return make_judge(folder / "post.spec", folder)


def test_the_undamaged_lines_are_accepted(post: Judge) -> None:
    assert post(*STARTS, WRITE, write_letter(2), RECEIVE) == "accept"
    assert post(RESUME, part=True) == "accept"


@pytest.mark.parametrize(
    ("damage", "reason"),
    [
        ({"at": True}, "the time (`at`) is missing"),
        ({"at": "noon"}, "the time (`at`) is missing"),
        ({"at": -1}, "time runs backwards"),
        ({"cause": ["client1", 1]}, "the cause of `Write` should be a timer"),
        ({"params": {"n": 1, "m": 1}}, "Write has the parameters n"),
        ({"params": [1]}, "Write has the parameters n"),
        ({"choices": [7]}, "the choice of `box` is missing"),
        ({"choices": [["box", "Box1", "Box1"]]}, "the choice of `box` is missing"),
        ({"choices": [["bin", "Box1"]]}, "the choice of `box` is missing"),
        ({"choices": [["box", "Box1"], ["box", "Box2"]]}, "has more choices than Write"),
        ({"sent": [*WRITE["sent"], "Letter"]}, "`sent` is not a list of messages"),
        ({"state": None}, "the field `state` is missing"),
        ({"state": {"count": 1, "size": 1}}, "Writer has no variable `size`"),
        ({"sent": [WRITE["sent"][0] | {"id": "Box1.1.1"}]}, "is not the id of Writer's next"),
        ({"clock": None}, "has no entry for Writer itself"),
        ({"clock": {"Box1": 1}}, "has no entry for Writer itself"),
    ],
    ids=str,
)
def test_a_damaged_step(post: Judge, damage: Line, reason: str) -> None:
    assert reason in post(*STARTS, WRITE | damage)


@pytest.mark.parametrize(
    ("state", "reason"),
    [
        ({"letters": {"keep": False, "add": [1]}}, "`letters` cannot keep False"),
        ({"letters": {"keep": 0, "add": 1}}, "`letters` cannot keep 0"),
        ({"seen": [["1", 1, 1]]}, "should be a map, or a list of its changed pairs"),
        ({"seen": [["1", 1], ["0", 0]]}, "should list each changed key once"),
    ],
    ids=str,
)
def test_a_damaged_change_of_a_collection(post: Judge, state: Line, reason: str) -> None:
    assert reason in post(*STARTS, WRITE, RECEIVE | {"state": RECEIVE["state"] | state})


@pytest.mark.parametrize(
    ("damage", "reason"),
    [
        ({"clock": {"Box1": 1, "Nobody": 1}}, "should map nodes"),
        ({"clock": {"Box1": 1, "Writer": True}}, "should map nodes"),
        ({"clock": {"Box1": 1, "Writer": 0}}, "should map nodes"),
        ({"state": EMPTY_BOX | {"letters": {"keep": 0, "add": []}}}, "`letters` cannot keep 0"),
        ({"state": EMPTY_BOX | {"seen": [["0", 0]]}}, "should be a map, or a list"),
    ],
    ids=str,
)
def test_a_damaged_start(post: Judge, damage: Line, reason: str) -> None:
    assert reason in post(START_BOX | damage)


CRASH = {"event": "crash", "node": "Writer"}
RESTART = make_step("Writer", "restart Writer", {"Writer": 1}, {"count": 0})
MISPLACED = {
    "Writer has already started": [START_WRITER, START_WRITER],
    "Writer has not started": [WRITE],
    "the vector clock of Writer does not advance": [START_WRITER, CRASH, RESTART],
    "Writer.1.1 from Writer comes first": [*STARTS, WRITE, write_letter(2), receive_letter(2)],
    "was sent to Box1, not to Writer": [
        *STARTS,
        WRITE,
        {"event": "lost", "node": "Writer", "id": "Writer.1.1"},
    ],
    "unknown field `hard` in `crash`": [CRASH | {"hard": True}],
    "the field `sides` of `partition` is missing": [{"event": "partition"}],
    "each node must be on one side": [{"event": "partition", "sides": [["Writer"], []]}],
    "Writer cannot resume here": [RESUME],
}


@pytest.mark.parametrize("reason", MISPLACED)
def test_an_event_that_cannot_happen_there(post: Judge, reason: str) -> None:
    assert reason in post(*MISPLACED[reason])


def test_a_node_resumes_once_and_with_its_durable_variables(post: Judge) -> None:
    assert "Writer cannot resume here" in post(RESUME, RESUME, part=True)
    assert "`count` is missing" in post(RESUME | {"state": {}}, part=True)


# a spec's own requests

ZEROS = {"counts": {"Replica1": 0, "Replica2": 0}}
START_REPLICA = make_step("Replica1", "start Replica", {"Replica1": 1}, ZEROS)
REQUEST = {"node": "Replica1", "client": "client1", "number": 1}
INVOKE = REQUEST | {"event": "invoke", "op": "add", "args": [1]}
RETURN = REQUEST | {"event": "return"}


def add_one(total: int) -> Line:
    state = {"counts": [["Replica1", total]]}
    how = {"params": {"n": 1}, "cause": ["client1", 1]}
    return make_step("Replica1", "Add", {"Replica1": 1 + total}, state, **how)


@pytest.fixture(scope="module")
def tally(tmp_path_factory: pytest.TempPathFactory) -> Judge:
    spec = Path(__file__).with_name("own") / "tally.spec"
    return make_judge(spec, tmp_path_factory.mktemp("tally"), clients=1)


@pytest.mark.parametrize(
    ("lines", "outcome"),
    [
        ([INVOKE, add_one(1), RETURN], "accept"),
        ([INVOKE | {"args": "1"}], "`args` should be a list"),
        ([INVOKE | {"client": 7}], "the client or the number of its request is missing"),
        ([INVOKE | {"number": True}], "the client or the number of its request is missing"),
        ([INVOKE, add_one(1), RETURN, INVOKE], "Replica1 has taken request 1 of client1 before"),
        ([INVOKE, INVOKE | {"client": "client2"}], "Replica1 cannot take `add` here"),
        ([RETURN], "request 1 of client1 is not pending at Replica1"),
        ([INVOKE, add_one(1) | {"cause": "me"}], "the cause of `Add` should be a request"),
        ([INVOKE, RETURN], "no step of Replica1 has answered"),
        ([INVOKE, add_one(1) | {"cause": ["client1"]}], "the cause of `Add` should be a request"),
    ],
)
def test_a_request_and_its_reply(tally: Judge, lines: list[Line], outcome: str) -> None:
    assert outcome in tally(START_REPLICA, *lines)


# the clients of the store, which a record may have without saying how they are served

GET = {"event": "invoke", "node": "client1", "number": 1, "op": "get", "args": ["a"]}
RELAYED = GET | {"node": "gate", "client": "client1"}
GOT = {"event": "return", "node": "client1", "number": 1}


@pytest.mark.parametrize(
    ("lines", "outcome"),
    [
        ([GET, GOT], "accept"),
        ([GET, GET | {"number": 2}], "sends request 2 while request 1 is still pending"),
        ([RELAYED | {"number": 2}, RELAYED], "client1 sends request 1 after request 2"),
        ([GET | {"number": True}], "the client or the number of its request is missing"),
        ([RELAYED | {"node": None}], "the client or the number of its request is missing"),
        ([GOT | {"node": "gate", "client": "client1"}], "client1 has no pending request 1"),
        ([GET, GOT | {"status": "ok"}], "a reply of the store has no `status`"),
    ],
)
def test_a_request_to_the_store(post: Judge, lines: list[Line], outcome: str) -> None:
    assert outcome in post(*lines)


def test_a_line_that_contradicts_the_clocks_of_other_records_is_rejected() -> None:
    event = Mock(lines=[Mock(data={"event": "crash"})], clock_error="it does not advance")
    with pytest.raises(LineRejected, match="it does not advance"):
        Replay._check_line(Mock(), event)
