"""Logs of ZooKeeper: shipped ones, and fresh ones of three installed servers whose leader is
killed.
"""

from __future__ import annotations

import gzip
import importlib.util
import json
import sys
from pathlib import Path
from types import ModuleType
from typing import Any

import pytest

import spectrace
from spectrace.core.base.command_result import CommandResult
from spectrace.logs.api.validate import validate
from spectrace.logs.events.binding import load_binding
from spectrace.logs.events.extract import encode_events, extract_events
from spectrace.logs.events.extract_rules import read_rules

ROOT = Path(__file__).parents[2]
FOLDER = ROOT / "traces/zookeeper"


@pytest.fixture(scope="module")
def recorder() -> ModuleType:
    spec = importlib.util.spec_from_file_location(
        "record_zookeeper", ROOT / "traces/recorders/record_zookeeper.py"
    )
    assert spec and spec.loader
    module = sys.modules[spec.name] = importlib.util.module_from_spec(spec)
    spec.loader.exec_module(module)
    return module


@pytest.fixture(scope="module")
def recorded(
    recorder: ModuleType, tmp_path_factory: pytest.TempPathFactory
) -> list[dict[str, Any]]:
    if lacking := recorder.missing():
        pytest.skip(f"ZooKeeper cannot be run: {lacking}")
    logs = recorder.record(
        tmp_path_factory.mktemp("run"),
        3,
        "write 10; kill leader; write 10; start; wait 3; write 3; wait 1",
    )
    return list(extract_events(read_rules(FOLDER / "extract.toml"), logs))


def read_shipped_log(name: str) -> list[dict[str, Any]]:
    with gzip.open(FOLDER / "accepted" / f"{name}.ndjson.gz") as file:
        return [json.loads(line) for line in file]


def answer(events: list[dict[str, Any]], tmp_path: Path) -> CommandResult:
    log = tmp_path / "run.ndjson"
    log.write_bytes(encode_events(events, log.name))
    return validate(spectrace.load("zookeeper"), [str(log)], load_binding(FOLDER / "binding.toml"))


@pytest.mark.slow
def test_a_recorded_log_is_accepted(recorded: list[dict[str, Any]], tmp_path: Path) -> None:
    kinds = {e["ev"] for e in recorded}
    assert {
        "Crash",
        "Recover",
        "FLE.Decide",
        "L.Established",
        "L.SyncPlan",
        "Commit",
        "Apply",
    } <= kinds
    assert sum(e["ev"] == "L.Established" for e in recorded) >= 2
    result = answer(recorded, tmp_path)
    assert result.result.verdict == "accept", "\n".join(result.lines(False))


@pytest.mark.verdict
@pytest.mark.slow
@pytest.mark.parametrize("kind", ["L.Propose", "F.Recv", "L.SelfAck", "Commit", "Apply"])
def test_a_log_with_a_missing_line_is_rejected(
    recorded: list[dict[str, Any]], tmp_path: Path, kind: str
) -> None:
    at = [
        i for i, e in enumerate(recorded) if e["ev"] == kind and e.get("type") in (None, "PROPOSAL")
    ][3]
    result = answer([*recorded[:at], *recorded[at + 1 :]], tmp_path)
    assert result.result.verdict == "reject"


def test_server_ports_are_below_the_ephemeral_range(recorder: ModuleType) -> None:
    """Another socket could get an ephemeral port before the server binds it.  These ports begin at
    32768 on Linux, and at 49152 on macOS.
    """
    ports = recorder.free_ports(15)
    assert len(set(ports)) == 15 and max(ports) < 32768


@pytest.mark.slow
def test_a_follower_that_does_not_run_yet_forgets_what_it_has_acknowledged(tmp_path: Path) -> None:
    """The follower loses its leader between NEWLEADER and UPTODATE.  Its server has not started, so
    there is no shutdown that would apply the logged transactions to its database.
    """
    events = read_shipped_log("truncated")
    known = (
        next(
            i
            for i, e in enumerate(events)
            if e.get("phase") == "following - synchronization - snap"
        )
        + 1
    )
    follower = 1
    leader = 3
    at = events[known - 1]["ts"]
    proposal = {"type": "PROPOSAL", "zxid": [1, 3]}
    begins = {"type": "NEWLEADER", "zxid": [1, 0]}
    then: list[dict[str, Any]] = [
        {"node": leader, "ev": "L.Propose", "zxid": [1, 3], "op": "create"},
        {"node": leader, "ev": "L.Send", "to": follower, **proposal, "mid": "a"},
        {"node": leader, "ev": "L.Send", "to": follower, **begins, "mid": "b"},
        {"node": follower, "ev": "F.Recv", "src": leader, **proposal, "mid": "a"},
        {"node": follower, "ev": "F.Recv", "src": leader, **begins, "mid": "b"},
        {"node": leader, "ev": "L.RecvNEWLEADERACK", "src": follower},
        {"node": leader, "ev": "L.Recv", "src": follower, "type": "ACK", "zxid": [1, 3]},
        {"node": follower, "ev": "F.LostLeader"},
        {"node": follower, "ev": "Looking"},
        {"node": follower, "ev": "FLE.New", "last": [1, 2]},
    ]
    then = [{**e, "ts": at + i / 100} for i, e in enumerate(then)]
    assert answer([*events[:known], *then], tmp_path).result.verdict == "accept"
    then[-1]["last"] = [1, 1]  # it cannot lose what the snapshot has
    assert answer([*events[:known], *then], tmp_path).result.verdict == "reject"


@pytest.mark.slow
def test_phases_may_name_the_mode_of_a_synchronization_that_was_cut_short(tmp_path: Path) -> None:
    events = read_shipped_log("failover")
    chosen = next(
        i for i, e in enumerate(events) if e.get("phase") == "following - synchronization - diff"
    )
    stale = [{**e, "phase": e["phase"] + " - snap"} if "phase" in e else e for e in events[:chosen]]
    assert answer([*stale, events[chosen]], tmp_path).result.verdict == "accept"
    assert (
        answer(
            [*stale, {**events[chosen], "phase": "following - synchronization - snap"}], tmp_path
        ).result.verdict
        == "reject"
    )


def notification_received(
    src: int, to: int, state: str, vote: int, zxid: list[int], round: int, mine: str = "LOOKING"
) -> dict[str, Any]:
    fields = {
        "src": src,
        "mystate": mine,
        "srcstate": state,
        "vote": vote,
        "zxid": zxid,
        "round": round,
        "epoch": 1,
    }
    return {"node": to, "ev": "FLE.Recv", **fields}


def notification_sent(src: int, to: int, vote: int) -> dict[str, Any]:
    return {
        "node": src,
        "ev": "FLE.Send",
        "to": to,
        "vote": vote,
        "zxid": [1, 9],
        "round": 2,
        "epoch": 1,
    }


# Leader 3 is killed.  Server 1 has begun an election and asks 2, which still follows 3.
ASKED = notification_received(1, 2, "LOOKING", 1, [1, 9], 2, mine="FOLLOWING")
ANSWERS = {"node": 2, "ev": "FLE.Reply", "to": 1, "vote": 3, "zxid": [0, 0]}
BEGINS_ELECTION = [
    {"node": 2, "ev": "Looking"},
    {"node": 2, "ev": "FLE.New", "last": [1, 9]},
    notification_sent(2, 1, 2),
    notification_sent(2, 2, 2),
]
AGREE = [
    notification_received(2, 1, "LOOKING", 2, [1, 9], 2),
    notification_sent(1, 2, 2),
    notification_received(2, 2, "LOOKING", 2, [1, 9], 2),
    notification_received(1, 2, "LOOKING", 2, [1, 9], 2),
]
LEADS = {"node": 2, "ev": "Phase", "phase": "leading"}


@pytest.mark.slow
@pytest.mark.parametrize(
    ("lines", "verdict"),
    [
        pytest.param(
            [
                ASKED,
                *BEGINS_ELECTION,
                ANSWERS,
                notification_received(2, 1, "FOLLOWING", 3, [0, 0], 1),
            ],
            "reject",
            id="the role is read last",
        ),
        pytest.param(
            [
                ASKED,
                *BEGINS_ELECTION,
                ANSWERS,
                notification_received(2, 1, "LOOKING", 3, [0, 0], 1),
            ],
            "accept",
            id="answers late",
        ),
        pytest.param(
            [
                ASKED,
                ANSWERS,
                *BEGINS_ELECTION,
                notification_received(2, 1, "LOOKING", 3, [0, 0], 1),
            ],
            "accept",
            id="sends late",
        ),
        pytest.param(
            [ASKED, *BEGINS_ELECTION, *AGREE, LEADS, ANSWERS],
            "accept",
            id="answers with the vote of the last election",
        ),
        pytest.param(
            [ASKED, *BEGINS_ELECTION, {**ANSWERS, "vote": 1}],
            "reject",
            id="answers with a vote that it never had",
        ),
        pytest.param(
            [*BEGINS_ELECTION, ASKED, ANSWERS],
            "reject",
            id="answers though it has been looking all along",
        ),
    ],
)
def test_the_thread_that_receives_notifications_races_with_the_election(
    tmp_path: Path, lines: list[dict[str, Any]], verdict: str
) -> None:
    events = read_shipped_log("failover")
    known = next(
        i for i, e in enumerate(events) if e.get("mystate") == "FOLLOWING" and e["round"] == 2
    )
    then = [{**e, "ts": events[known]["ts"] + i / 100} for i, e in enumerate(lines)]
    result = answer([*events[:known], *then], tmp_path)
    assert result.result.verdict == verdict, "\n".join(result.lines(False))
    if verdict == "reject":
        assert answer([*events[:known], *then[:-1]], tmp_path).result.verdict == "accept"


@pytest.mark.parametrize(
    "pattern",
    [
        "{time} - {level} [{thread}:{source}@1] - {text}",
        "{time} [myid:{id}] - {level} [{thread}:o.a.z.s.q.{source}@1] - {text}",
    ],
)
@pytest.mark.parametrize(
    "notification",
    [
        "Sending Notification: 3 (n.leader), 0x100000002 (n.zxid), 0x7 (n.round), 1 (recipient), "
        "2 (myid), 0x1 (n.peerEpoch) ",
        "Sending Notification: 3 (n.leader), 0x100000002 (n.zxid), 0x1 (n.peerEpoch), "
        "0x7 (n.round), 1 (recipient), 2 (myid) ",
    ],
)
def test_logs_of_each_version_and_pattern(tmp_path: Path, pattern: str, notification: str) -> None:
    rows = [
        ("main", "QuorumPeerMain", "Starting quorum peer, myid=2"),
        ("QuorumPeer[myid=2](plain=[::]:1)", "FastLeaderElection", notification),
    ]
    log = tmp_path / "zk2.log"
    log.write_text(
        "".join(
            pattern.format(
                time=f"2026-12-18 15:35:4{i},857", level="INFO", id="2", thread=a, source=b, text=c
            )
            + "\n"
            for i, (a, b, c) in enumerate(rows)
        )
    )
    result = list(extract_events(read_rules(FOLDER / "extract.toml"), [log]))[1:]
    assert [(e["node"], e["ev"]) for e in result] == [(2, "Start"), (2, "FLE.Send")]
    assert {n: result[1][n] for n in ("to", "vote", "zxid", "round", "epoch")} == {
        "to": 1,
        "vote": 3,
        "zxid": [1, 2],
        "round": 7,
        "epoch": 1,
    }
