"""Validation accepts the records of clusters, and rejects altered ones at the altered line."""

from __future__ import annotations

import json
import random
from collections.abc import Callable, Iterator
from functools import cache
from pathlib import Path
from typing import Any

import pytest
from shipped import load
from tiers import deal_seeds

from spectrace.core.base.errors import UsageError
from spectrace.core.base.source import Source
from spectrace.core.base.spec_files import shipped_specs
from spectrace.core.spec.language.load import load_model
from spectrace.logs.api.validate import validate
from spectrace.logs.files.lines import Log
from spectrace.logs.files.records import is_record
from spectrace_impl.records.record import validate_record
from spectrace_impl.records.result import RecordAnswer
from spectrace_impl.runtime.cluster import ClusterOptions, run_cluster
from spectrace_impl.runtime.plan import make_plan
from spectrace_impl.runtime.records.record import Recorder
from spectrace_impl.runtime.simulation.faults import parse_faults
from spectrace_impl.runtime.simulation.simulator import Simulator

ALL_FAULTS = "crash=1,partition=2,loss,duplicate,drift,delay"
PROTOCOLS = [
    n for n in ("paxos", "multi_paxos", "zab", "raft", "two_phase_commit") if n in shipped_specs()
]
TOLERATED_FAULTS = {"two_phase_commit": "loss,duplicate,partition=2,delay"}  # without crashes


@pytest.fixture(scope="module")
def simulate(simulate: Any) -> Any:
    """Each run is made once: many tests alter copies of the same record."""
    return cache(simulate)


def recorded(
    simulate: Any, file: Path, name: str, seed: int, seconds: float = 2
) -> list[dict[str, Any]]:
    faults = TOLERATED_FAULTS.get(name, ALL_FAULTS)
    clients = 2 if make_plan(load(name), None, None).protocol.service else 0
    outcome, raw, _ = simulate(name, faults=faults, seed=seed, seconds=seconds, clients=clients)
    assert outcome.finding is None and outcome.fault is None
    file.write_bytes(raw)
    return [json.loads(x) for x in raw.splitlines()]


def validation(name: str, file: Path) -> Any:
    return validate_record(load(name), [Log(str(file))])


def assert_records_are_accepted(simulate: Any, tmp_path: Path, name: str, seeds: range) -> None:
    for seed in seeds:
        file = tmp_path / f"{seed}.ndjson"
        lines = recorded(simulate, file, name, seed)
        result = validation(name, file)
        assert result.verdict == "accept", (seed, result.place, result.rejected)
        assert result.lines == len(lines) > 5


@pytest.mark.mostly_slow(every=6)
@pytest.mark.parametrize("name", PROTOCOLS)
def test_records_are_accepted(simulate: Any, tmp_path: Path, name: str) -> None:
    assert_records_are_accepted(simulate, tmp_path, name, range(2))


@pytest.mark.verdict
@pytest.mark.slow
@pytest.mark.parametrize("name", PROTOCOLS)
@pytest.mark.parametrize("seeds", deal_seeds(range(100, 140), 4))
def test_records_are_always_accepted(
    simulate: Any, tmp_path: Path, name: str, seeds: range
) -> None:
    count = 5 if name == "multi_paxos" else 10
    assert_records_are_accepted(simulate, tmp_path, name, seeds[:count])


@pytest.mark.slow
def test_a_single_raft_server_serves_clients(simulate: Any, tmp_path: Path) -> None:
    outcome, raw, _ = simulate("raft", faults="crash=1", seconds=2, nodes=1, clients=1)
    assert outcome.finding is None and outcome.fault is None and outcome.counts["return"] > 1
    (tmp_path / "run").write_bytes(raw)
    assert validation("raft", tmp_path / "run").verdict == "accept"


TWO_KINDS = """protocol kinds
sort Node
message Yes(x: bool)
message No(x: bool)
process Node
    var heard: bool = false
    action Ask
        send Yes(true)
        send No(true)
    on Yes(x)
        heard := x
    on No(x)
        heard := not x
instance two: Node = 2
"""


def list_states(lines: list[bytes]) -> list[dict[str, Any]]:
    """Applies the differences of each step to what its node has written since it has resumed."""
    known: dict[str, dict[str, Any]] = {}
    states = []
    for line in map(json.loads, b"".join(lines).splitlines()):
        if line["event"] == "resume":
            known[line["node"]] = {}
        elif "state" in line:
            own = known.setdefault(line["node"], {})
            for name, value in line["state"].items():
                if isinstance(value, dict) and value.keys() == {"keep", "add"}:
                    value = own[name][: value["keep"]] + value["add"]
                elif isinstance(value, list) and isinstance(own.get(name), dict):
                    value = own[name] | dict(value)
                own[name] = value
            states.append({name: own[name] for name in line["state"]})
    return states


@pytest.mark.verdict
@pytest.mark.parametrize("seeds", deal_seeds(range(8), 4))
@pytest.mark.parametrize("spec", ["zab", "raft"])
def test_differences_refer_to_the_current_piece_of_a_record(spec: str, seeds: range) -> None:
    class Rotating(Recorder):
        def step(self, at: float, ready: Any) -> None:
            if rng.random() < 0.02:
                self.flush()
                self.resume(at, ready.node, {}, {}, (0, 0))
            super().step(at, ready)

    plan = make_plan(load(spec), None, None)
    for seed in seeds:
        rng = random.Random(seed)
        whole: list[bytes] = []
        pieces: list[bytes] = []
        for recorder in Recorder(plan, whole.append, whole=True), Rotating(plan, pieces.append):
            Simulator(plan, seed, parse_faults("crash=1"), recorder, None, 2).run(2)
        assert b'"resume"' in b"".join(pieces)
        for changed, state in zip(list_states(pieces), list_states(whole), strict=True):
            assert changed.items() <= state.items(), seed


def test_messages_with_the_same_fields_keep_their_names(tmp_path: Path) -> None:
    plan = make_plan(load_model(Source("kinds", TWO_KINDS)), None, None)
    lines: list[bytes] = []
    Simulator(plan, 0, parse_faults(""), Recorder(plan, lines.append)).run(1)
    steps = [x for x in map(json.loads, b"".join(lines).splitlines()) if x["event"] == "step"]
    assert {tuple(m["message"] for m in x["sent"]) for x in steps if x["action"] == "Ask"} == {
        ("Yes", "Yes", "No", "No")
    }
    assert all(x["action"] == f"on {x['received']['message']}" for x in steps if "received" in x)


# altered records


def leaves(x: Any, path: tuple[Any, ...] = ()) -> Iterator[tuple[Any, ...]]:
    """The paths to the scalars in a line."""
    items = x.items() if isinstance(x, dict) else enumerate(x) if isinstance(x, list) else ()
    for k, y in items:
        yield from leaves(y, (*path, k))
    if not isinstance(x, dict | list):
        yield path


def different_value(x: Any) -> Any:
    return (
        not x
        if isinstance(x, bool)
        else x + 1
        if isinstance(x, int)
        else "x" + x
        if isinstance(x, str)
        else 0
    )


def altered(line: dict[str, Any], path: tuple[Any, ...]) -> dict[str, Any]:
    new = json.loads(json.dumps(line))
    inner = new
    for k in path[:-1]:
        inner = inner[k]
    inner[path[-1]] = different_value(inner[path[-1]])
    return new  # type: ignore[no-any-return]


def write(file: Path, lines: list[dict[str, Any]], renumber: bool = True) -> Path:
    file.write_text(
        "".join(json.dumps({**x, "n": i} if renumber else x) + "\n" for i, x in enumerate(lines, 1))
    )
    return file


@pytest.mark.verdict
@pytest.mark.mostly_slow(every=3)
@pytest.mark.parametrize("name", PROTOCOLS)
def test_an_altered_value_is_found(simulate: Any, tmp_path: Path, name: str) -> None:
    """Alters one value in a step, start or restart.

    Never altered: `at`, `n`, ids of messages, the clock of a (re)start.
    """
    lines = recorded(simulate, tmp_path / "good", name, 1, 2)
    rng = random.Random(name)
    unchecked = {
        "step": ("at", "n"),
        "start": ("at", "n", "clock"),
        "restart": ("at", "n", "clock"),
    }
    places = [
        (i, p)
        for i, x in enumerate(lines)
        for p in leaves(x)
        if p[0] not in unchecked.get(x["event"], p) and p[-1] != "id"
    ]
    for i, path in rng.sample(places, 8):
        bad = [*lines[:i], altered(lines[i], path), *lines[i + 1 :]]
        result = validation(name, write(tmp_path / "bad", bad))
        assert result.verdict == "reject", (i + 1, path)
        assert result.place == f"{tmp_path / 'bad'}:{i + 1}", (path, result.rejected)


Change = Callable[[list[dict[str, Any]]], list[dict[str, Any]]]


def first_index(lines: list[dict[str, Any]], **wanted: Any) -> int:
    return next(i for i, x in enumerate(lines) if all(x.get(k) == v for k, v in wanted.items()))


def without_a_write(lines: list[dict[str, Any]]) -> list[dict[str, Any]]:
    at = first_index(lines, persisted=["promised"], action="on Prepare")
    return lines[:at] + lines[at + 1 :]


def forgetting(lines: list[dict[str, Any]]) -> list[dict[str, Any]]:
    """An acceptor restarts without its promise."""
    at = next(
        i
        for i, x in enumerate(lines)
        if x["event"] == "restart" and x["state"].get("promised") is not None
    )
    return [*lines[:at], {**lines[at], "state": {"promised": None, "vote": None}}, *lines[at + 1 :]]


def another_vote(lines: list[dict[str, Any]]) -> list[dict[str, Any]]:
    at = next(i for i, x in enumerate(lines) if x.get("state", {}).get("vote"))
    state = json.loads(json.dumps(lines[at]["state"]))
    state["vote"]["val"] = {"Value1": "Value2", "Value2": "Value1"}[state["vote"]["val"]]
    return [*lines[:at], {**lines[at], "state": state}, *lines[at + 1 :]]


def handled_twice(lines: list[dict[str, Any]]) -> list[dict[str, Any]]:
    at = first_index(lines, action="on Prepare")
    again = {
        **lines[at],
        "clock": {
            **lines[at]["clock"],
            lines[at]["node"]: lines[at]["clock"][lines[at]["node"]] + 1,
        },
    }
    return [*lines[: at + 1], again, *lines[at + 1 :]]


def without_a_restart(lines: list[dict[str, Any]]) -> list[dict[str, Any]]:
    at = first_index(lines, event="restart")
    return lines[:at] + lines[at + 1 :]


@pytest.mark.mostly_slow(every=4)
@pytest.mark.parametrize(
    ("change", "about", "message"),
    [
        (without_a_write, "message", "no node has sent"),
        (forgetting, "state", "after the step in the spec, but none in the log"),
        (another_vote, "state", "`vote` is Vote("),
        (handled_twice, "behaviour", "`bal > promised` is false"),
        (without_a_restart, "behaviour", "is not running"),
    ],
)
def test_reasons_for_a_rejection(
    simulate: Any, tmp_path: Path, change: Change, about: str, message: str
) -> None:
    lines = recorded(simulate, tmp_path / "good", "paxos", 1, 8)
    file = write(tmp_path / "bad", change(lines))
    answer = validate("paxos", [str(file)], None, None)
    assert isinstance(answer, RecordAnswer) and answer.exit == 14
    why = answer.data()["diagnosis"]
    assert why["about"] == about and message in why["reasons"][0], why


def test_a_missing_line_is_found(simulate: Any, tmp_path: Path) -> None:
    lines = recorded(simulate, tmp_path / "good", "paxos", 1, 2)
    at = first_index(lines, event="lost")
    result = validation(
        "paxos", write(tmp_path / "bad", lines[:at] + lines[at + 1 :], renumber=False)
    )
    assert result.rejected and "a line is missing" in result.rejected.reasons[0]


def test_a_node_can_crash_during_a_restart(simulate: Any, tmp_path: Path) -> None:
    """The restart was not committed, so it has no line."""
    lines = recorded(simulate, tmp_path / "good", "paxos", 1, 8)
    at = first_index(lines, event="crash")
    assert (
        validation("paxos", write(tmp_path / "twice", [*lines[: at + 1], *lines[at:]])).verdict
        == "accept"
    )


@pytest.mark.slow
def test_a_broken_property_is_found_in_the_record(simulate: Any, tmp_path: Path) -> None:
    for seed in range(4):
        outcome, raw, _ = simulate("paxos", "amnesia", seed, "crash=0.3,loss", 20)
        if outcome.finding:
            (tmp_path / "bad").write_bytes(raw)
            result = validation("paxos", tmp_path / "bad")
            assert result.rejected and result.rejected.property == outcome.finding.name
            assert result.lines == raw.count(b"\n")
            return
    pytest.fail("no run violated Agreement")


def with_cause(lines: list[dict[str, Any]], at: int, cause: Any) -> list[dict[str, Any]]:
    return [
        *lines[:at],
        {
            **{k: v for k, v in lines[at].items() if k != "cause"},
            **({"cause": cause} if cause else {}),
        },
        *lines[at + 1 :],
    ]


@pytest.mark.slow
def test_each_spontaneous_step_has_a_cause(simulate: Any, tmp_path: Path) -> None:
    """A timer, or an earlier request of a client."""
    lines = [
        json.loads(x) for x in simulate("raft", faults="", seconds=3, clients=2)[1].splitlines()
    ]
    timer, request, handler = (
        first_index(lines, action=a) for a in ("Timeout", "ClientRequest", "on RequestVote")
    )
    client, number = lines[request]["cause"]
    assert lines[timer]["cause"] == "timer" and "cause" not in lines[handler]
    assert any(
        x["event"] == "invoke" and (x["node"], x["number"]) == (client, number)
        for x in lines[:request]
    )
    wrong = [
        (timer, None),
        (timer, [client, number]),
        (request, "timer"),
        (request, [client, number + 1]),
        (handler, "timer"),
    ]
    for at, cause in wrong:
        result = validation("raft", write(tmp_path / "bad", with_cause(lines, at, cause)))
        assert result.rejected and "cause" in result.rejected.reasons[0], (at, cause)
        assert result.place == f"{tmp_path / 'bad'}:{at + 1}"


def late_index(lines: list[dict[str, Any]], **wanted: Any) -> int:
    """The index of a matching line in the second half."""
    return len(lines) // 2 + first_index(lines[len(lines) // 2 :], **wanted)


@pytest.mark.mostly_slow(every=3)
@pytest.mark.parametrize(
    ("wanted", "change", "message"),
    [
        (
            {"event": "return", "result": True},
            {"result": False},
            "should return true, not false",
        ),
        ({"event": "return", "result": True}, {"number": 1}, "has no pending request 1 here"),
        ({"event": "return"}, {"node": "client9"}, "has no pending request"),
        ({"event": "return"}, {"node": "Server1"}, "is a node, not a client"),
        ({"event": "invoke"}, {"number": 1}, "comes first"),
        ({"event": "invoke", "op": "put"}, {"op": "get"}, "the store has no such operation"),
        ({"event": "invoke", "op": "put"}, {"args": ["a", "never"]}, "but the node takes"),
    ],
)
def test_requests_and_answers_are_compared_with_the_steps_of_nodes(
    simulate: Any, tmp_path: Path, wanted: dict[str, Any], change: dict[str, Any], message: str
) -> None:
    lines = [
        json.loads(x) for x in simulate("raft", faults="", seconds=2, clients=2)[1].splitlines()
    ]
    at = late_index(lines, **wanted)
    result = validation(
        "raft", write(tmp_path / "bad", [*lines[:at], {**lines[at], **change}, *lines[at + 1 :]])
    )
    assert (
        result.rejected
        and result.rejected.about in ("client", "behaviour")
        and message in result.rejected.reasons[0]
    ), result.rejected


@pytest.mark.verdict
@pytest.mark.slow
def test_an_answer_before_its_command_is_executed_is_rejected(
    simulate: Any, tmp_path: Path
) -> None:
    lines = [
        json.loads(x) for x in simulate("raft", faults="", seconds=3, clients=1)[1].splitlines()
    ]
    back = late_index(lines, event="return")
    invoked = max(i for i in range(back) if lines[i]["event"] == "invoke")
    early = {**lines[back], "at": lines[invoked]["at"]}
    result = validation(
        "raft",
        write(
            tmp_path / "bad",
            [*lines[: invoked + 1], early, *lines[invoked + 1 : back], *lines[back + 1 :]],
        ),
    )
    assert result.rejected and "no node has executed" in result.rejected.reasons[0]
    assert result.place == f"{tmp_path / 'bad'}:{invoked + 2}"


def test_ids_of_messages_are_consecutive(simulate: Any, tmp_path: Path) -> None:
    lines = recorded(simulate, tmp_path / "good", "paxos", 1, 2)
    at = next(i for i, x in enumerate(lines) if len(x.get("sent", ())) > 1)
    for wrong in ("Acceptor1.1.99999", lines[at]["sent"][0]["id"], "x", ""):
        sent = [lines[at]["sent"][0], {**lines[at]["sent"][1], "id": wrong}, *lines[at]["sent"][2:]]
        result = validation(
            "paxos",
            write(tmp_path / "bad", [*lines[:at], {**lines[at], "sent": sent}, *lines[at + 1 :]]),
        )
        assert result.rejected and "is not the id of" in result.rejected.reasons[0]


@pytest.mark.mostly_slow(every=4)
@pytest.mark.parametrize(
    ("change_pairs", "message"),
    [
        (lambda x: [], "a list of its changed pairs"),
        (lambda x: [["Server9", x[0][1]]], "should list each changed key once"),
        (lambda x: [*x, x[0]], "should list each changed key once"),
        (lambda x: [[x[0][0], {"nextIndex": 7, "matchIndex": 5}]], "after the step in the spec"),
    ],
)
def test_the_changed_pairs_of_a_map_are_checked(
    simulate: Any, tmp_path: Path, change_pairs: Callable[[Any], Any], message: str
) -> None:
    lines = [
        json.loads(x) for x in simulate("raft", faults="", seconds=3, clients=2)[1].splitlines()
    ]
    at = next(
        i for i, x in enumerate(lines) if isinstance(x.get("state", {}).get("progress"), list)
    )
    bad = {
        **lines[at],
        "state": {**lines[at]["state"], "progress": change_pairs(lines[at]["state"]["progress"])},
    }
    result = validation("raft", write(tmp_path / "bad", [*lines[:at], bad, *lines[at + 1 :]]))
    assert result.rejected and message in result.rejected.reasons[0], result.rejected


def test_a_record_of_another_spec_is_refused(simulate: Any, tmp_path: Path) -> None:
    recorded(simulate, tmp_path / "good", "paxos", 1, 1)
    with pytest.raises(UsageError, match="a run of paxos, not of zab"):
        validation("zab", tmp_path / "good")


def test_other_logs_are_not_records() -> None:
    assert not is_record(Log("traces/two_phase_commit/rejected/early_commit.ndjson"))


# real nodes


def assert_real_run_is_accepted(name: str, folder: Path, seconds: float) -> None:
    """Validates the merged record of a real cluster, and the separate ones of its nodes."""
    plan = make_plan(load(name), None, None)
    options = ClusterOptions(
        spec=name, seconds=seconds, data=folder / "data", record=folder / "all.ndjson"
    )
    assert run_cluster(plan, options).exit == 0
    result = validation(name, folder / "all.ndjson")
    assert result.verdict == "accept", (result.place, result.rejected)
    apart = validate_record(
        load(name), [Log(str(folder / "data" / f"{a}.ndjson")) for a in plan.addresses]
    )
    assert apart.verdict == "accept", (apart.place, apart.rejected)
    assert apart.steps == result.steps >= len(plan.addresses)


@pytest.mark.slow
def test_real_nodes_do_what_the_spec_says(tmp_path: Path) -> None:
    assert_real_run_is_accepted("paxos", tmp_path, 1)


@pytest.mark.long(reason="longer runs of the test above")
@pytest.mark.parametrize("name", PROTOCOLS)
def test_real_nodes_always_do_what_the_spec_says(tmp_path: Path, name: str) -> None:
    assert_real_run_is_accepted(name, tmp_path, 5)


@pytest.mark.slow
def test_a_costly_invariant_is_evaluated_in_each_state(
    simulate: Any, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    file = tmp_path / "run.ndjson"
    recorded(simulate, file, "paxos", 0)
    assert validate("paxos", file).data()["sampled"] == []
    monkeypatch.setattr("spectrace_impl.records.follower.FREE_WORK", 0)
    monkeypatch.setattr("spectrace_impl.records.follower.WORK_PER_STEP", 1)
    answer = validate("paxos", file)
    assert answer.data()["sampled"] == [] and "only some states" not in str(answer)
