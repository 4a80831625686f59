"""Real nodes: TCP, SQLite, kill -9.

The tests wait for events; `TIMEOUT` ends only a broken run.
"""

from __future__ import annotations

import asyncio
import json
import os
import signal
import sqlite3
import subprocess
import sys
import time
from collections.abc import Callable
from pathlib import Path
from threading import Thread
from typing import Any
from unittest.mock import Mock

import msgspec
import pytest
from hypothesis import given, settings
from hypothesis import strategies as st
from shipped import load

from spectrace.core.base.errors import UsageError
from spectrace.core.base.source import Source
from spectrace.core.spec.language.load import load_model
from spectrace.core.spec.typed.types import (
    BagOf,
    Enum,
    Int,
    MapOf,
    Option,
    Record,
    Seq,
    Set,
    Sort,
    Tuple,
    Type,
    values,
)
from spectrace.core.spec.typed.values import Map
from spectrace.logs.files.lines import Log
from spectrace_impl.records.clients import began
from spectrace_impl.records.merge import merge_lines
from spectrace_impl.records.record import validate_record
from spectrace_impl.runtime.cluster import spawn_node
from spectrace_impl.runtime.folder import ClusterConfig, find_free_ports, prepare_folder
from spectrace_impl.runtime.membership import read_credentials, write_secret
from spectrace_impl.runtime.node.disk import Disk, DiskError, WriteBatch
from spectrace_impl.runtime.node.host import Host
from spectrace_impl.runtime.plan import ClusterPlan, make_plan
from spectrace_impl.runtime.records.merge import merge_records
from spectrace_impl.runtime.records.record import Recorder
from spectrace_impl.runtime.store.client import Session
from spectrace_impl.runtime.wire import DECODER, ENCODER, pack, unpack

TIMEOUT = 60.0  # seconds


def hosts(plan: ClusterPlan, folder: Path, lines: list[bytes]) -> dict[str, Host]:
    ports = find_free_ports(len(plan.addresses))
    endpoints = {a: ("127.0.0.1", p) for a, p in zip(plan.addresses, ports, strict=True)}
    recorder = Recorder(plan, lines.append)
    write_secret(folder)
    credentials = read_credentials(folder, endpoints.values(), listens=True)
    return {
        a.name: Host(
            plan,
            a,
            endpoints,
            Disk(folder / f"{a.name}.db", plan.process(a).vars),
            recorder,
            credentials=credentials,
        )
        for a in plan.addresses.values()
    }


def run_until(nodes: dict[str, Host], done: Callable[[], bool]) -> None:
    """Runs the nodes in this process until `done`."""

    async def go() -> None:
        running = [asyncio.create_task(h.run()) for h in nodes.values()]
        end = time.monotonic() + TIMEOUT
        while not done():
            assert time.monotonic() < end and not any(h.fault for h in nodes.values())
            await asyncio.sleep(0.01)
        for h in nodes.values():
            h.finished.set()
        await asyncio.gather(*running)

    asyncio.run(go())
    for h in nodes.values():
        h.disk.close()


@pytest.mark.slow
def test_paxos_chooses_a_value_over_tcp(tmp_path: Path) -> None:
    lines: list[bytes] = []
    nodes = hosts(make_plan(load("paxos"), None, None), tmp_path, lines)
    run_until(nodes, lambda: sum(h.counts["on Accept"] > 0 for h in nodes.values()) >= 2)
    votes = [h.core.state["vote"] for n, h in nodes.items() if n.startswith("Acceptor")]
    assert sum(v is not None for v in votes) >= 2
    for h in nodes.values():
        again = Disk(tmp_path / f"{h.address.name}.db", h.core.process.vars)
        kept = again.state()
        assert kept is not None
        assert {v: kept[v] for v in h.core.process.durable} == {
            v: h.core.state[v] for v in h.core.process.durable
        }
        again.close()


QUEUE = """network fifo capacity 1000
message Ping(n: 0..1000000)
single process Sender
    durable n: 0..1000000 = 0
    action Go
        n := n + 1
        send Ping(n)
single process Receiver
    durable got: 0..1000000 = 0
    on Ping(n)
        require n == got + 1
        got := n
instance main:
    slow
"""


@pytest.mark.slow
def test_a_fifo_network_survives_restarts(tmp_path: Path) -> None:
    """Each message is handled exactly once and in order.  The receiver accepts no other order."""
    plan = make_plan(load_model(Source("queue", QUEUE)), None, None)
    for _ in range(3):
        nodes = hosts(plan, tmp_path, [])
        run_until(
            {"Sender": nodes["Sender"]}, lambda nodes=nodes: nodes["Sender"].counts["Go"] >= 2
        )  # type: ignore[misc]
        nodes["Receiver"].disk.close()
        nodes = hosts(plan, tmp_path, [])
        before = nodes["Receiver"].disk.counter("from Sender")
        run_until(
            nodes,
            lambda nodes=nodes, before=before: nodes["Receiver"].counts["on Ping"] > before % 2,
        )  # type: ignore[misc]
    nodes = hosts(plan, tmp_path, [])
    sent = Disk(tmp_path / "Sender.db", plan.process(plan.addresses["Sender"]).vars).state()
    assert sent is not None
    run_until(nodes, lambda: nodes["Receiver"].core.state.get("got", 0) >= sent["n"])


@pytest.mark.slow
def test_a_killed_node_continues_from_its_disk(tmp_path: Path) -> None:
    """After kill -9 a proposer never begins the same ballot again."""
    plan = make_plan(load("paxos"), None, None)
    prepare_folder(plan, tmp_path, ClusterConfig("paxos", None, [], None, {}))
    record = tmp_path / "Proposer-0.ndjson"

    def begun() -> list[int]:
        lines = (
            [json.loads(x) for x in record.read_bytes().splitlines() if x.endswith(b"}")]
            if record.exists()
            else []
        )
        return [x["state"]["ballot"] for x in lines if x.get("action") == "Begin"]

    def wait(n: int) -> None:
        end = time.monotonic() + TIMEOUT
        while len(begun()) < n:
            assert time.monotonic() < end
            time.sleep(0.02)

    node = spawn_node(tmp_path, "Proposer-0")
    wait(1)
    os.kill(node.pid, signal.SIGKILL)
    node.communicate()
    before = len(begun())
    node = spawn_node(tmp_path, "Proposer-0")
    wait(before + 1)
    node.terminate()
    out, _ = node.communicate(timeout=TIMEOUT)
    assert json.loads(out.splitlines()[-1])["fault"] is None
    ballots = begun()
    assert ballots == sorted(set(ballots))


def test_a_folder_belongs_to_one_cluster(tmp_path: Path) -> None:
    plan = make_plan(load("paxos"), None, None)
    first = prepare_folder(plan, tmp_path, ClusterConfig("paxos", None, [], None, {}))
    assert (
        prepare_folder(plan, tmp_path, ClusterConfig("paxos", None, [], None, {})).endpoints
        == first.endpoints
    )
    with pytest.raises(UsageError, match="another cluster"):
        prepare_folder(plan, tmp_path, ClusterConfig("paxos", "amnesia", [], None, {}))


@pytest.mark.parametrize("content", [b"", b"no database at all" * 100])
def test_a_file_of_another_node_is_refused(content: bytes, tmp_path: Path) -> None:
    """A file that is no database is refused, too.

    The same variables with other ranges or capacities are accepted.
    """
    path = tmp_path / "A.db"
    types = {"log": Seq(Int(0, 3), 4), "who": Option(Sort("P", 3))}
    path.write_bytes(content)
    if content:
        with pytest.raises(DiskError, match="not a database"):
            Disk(path, types)
        return
    Disk(path, types).close()
    Disk(path, {"log": Seq(Int(0, 99), 400), "who": Option(Sort("P", 5))}).close()
    for other in (
        {"log": Seq(Int(0, 3), 4)},
        {**types, "who": Sort("P", 3)},
        {**types, "more": Int(0, 1)},
    ):
        with pytest.raises(DiskError, match="different variables"):
            Disk(path, other)


def test_a_node_with_a_full_disk_stops_and_records_nothing(tmp_path: Path) -> None:
    plan = make_plan(load("paxos"), None, None)
    lines = list[bytes]()
    nodes = hosts(plan, tmp_path, lines)
    one = nodes["Acceptor1"]

    def full(batch: WriteBatch) -> None:
        raise sqlite3.OperationalError("database or disk is full")

    one.disk.commit = full  # type: ignore[method-assign]
    run_until(nodes, lambda: one.finished.is_set())
    assert one.failure == "Acceptor1 cannot write to its disk: database or disk is full"
    assert not any(b'"node":"Acceptor1"' in x for x in lines)


@pytest.mark.slow
def test_a_node_ends_with_its_parent(tmp_path: Path) -> None:
    """Its standard input and output are closed.  It writes no error."""
    plan = make_plan(load("paxos"), None, None)
    prepare_folder(plan, tmp_path, ClusterConfig("paxos", None, [], None, {}))
    command = [
        sys.executable,
        "-m",
        "spectrace_impl.runtime.node.process",
        str(tmp_path),
        "Acceptor1",
    ]
    node = subprocess.Popen(
        command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.PIPE
    )
    assert node.stdin and node.stdout and node.stderr
    node.stdout.close()
    node.stdin.close()
    assert node.stderr.read() == b"" and node.wait() == 0


def test_merged_records_are_in_causal_order(tmp_path: Path) -> None:
    """A message arrives after it was sent, even if the clock of the receiver is behind."""
    lines: dict[str, list[dict[str, Any]]] = {
        "a": [{"at": 5.0, "node": "a", "sent": [{"id": "a.1"}]}],
        "b": [
            {"at": 1.0, "node": "b", "sent": []},
            {"at": 2.0, "node": "b", "received": {"id": "a.1"}, "sent": []},
        ],
    }
    files = [tmp_path / name for name in lines]
    for file in files:
        rows = [{"at": 0.5, "event": "run"}, *lines[file.name]]
        file.write_text("".join(json.dumps(x) + "\n" for x in rows) + '{"at": 9, "cut off')
    merged = [json.loads(x) for x in merge_records(files)]
    assert [(x["n"], x["at"]) for x in merged] == [(1, 0.5), (2, 1.0), (3, 5.0), (4, 2.0)]


def test_a_receiver_waits_for_a_sender_whose_clock_is_ahead() -> None:
    """Also while the sender's record is still at its header."""
    sender = [{"at": 9, "event": "run"}, {"at": 9, "node": "a", "sent": [{"id": "a.1"}]}]
    receiver = [{"at": 1, "event": "run"}, {"at": 1, "node": "b", "received": {"id": "a.1"}}]
    logs = [[Mock(data=data) for data in lines] for lines in (sender, receiver)]
    assert [line.data.get("node") for line in merge_lines(logs)] == [None, None, "a", "b"]


@pytest.mark.verdict
@pytest.mark.slow
@given(st.lists(st.lists(st.integers(0, 2), max_size=6), max_size=5))
@settings(deadline=None, max_examples=40)
def test_a_sequence_on_disk_is_what_was_written_last(
    tmp_path_factory: Any, written: list[list[int]]
) -> None:
    """Only new items are written.  Sequences also get shorter."""
    file = tmp_path_factory.mktemp("store") / "db"
    store = Disk(file, {"log": Seq(Int(0, 2), 6)})
    store.mark_started()
    for i, log in enumerate(written):
        store.commit(WriteBatch({"log": tuple(log)}))
        if i % 2:  # a restart
            store.close()
            store = Disk(file, {"log": Seq(Int(0, 2), 6)})
        assert store.state() == {"log": tuple(log)}
    store.close()


TYPES: list[Type] = [
    Int(-(1 << 80), 1 << 80),
    Option(Sort("Value", 3)),
    Record("Vote", (("bal", Int(0, 2)), ("val", Option(Enum("Colour", ("red", "green")))))),
    Set(Tuple((Int(0, 1), Sort("Value", 2)))),
    MapOf(Sort("Value", 2), Seq(Int(0, 1), 2)),
    BagOf(Enum("Colour", ("red", "green")), 3),
]


@pytest.mark.verdict
@pytest.mark.slow
@settings(deadline=None, max_examples=10)
@given(
    st.lists(
        st.tuples(
            st.integers(0, 299), st.integers(0, 2), st.sampled_from(["set", "whole", "again"])
        ),
        max_size=12,
    )
)
def test_a_map_on_disk_is_what_was_written_last(
    tmp_path_factory: Any, steps: list[tuple[int, int, str]]
) -> None:
    """Only changed pairs are written: after two changes in a row, for a map built from scratch, and
    after a restart.
    """
    file = tmp_path_factory.mktemp("store") / "x.db"
    types: dict[str, Type] = {"votes": MapOf(Int(0, 299), Option(Tuple((Int(0, 299), Int(0, 2)))))}
    store = Disk(file, types)
    kept = Map((k, None) for k in range(300))
    store.mark_started()
    store.commit(WriteBatch(persist={"votes": kept}))
    for key, value, how in steps:
        kept = (
            Map({**kept, key: None, value: (key, value)})
            if how == "whole"
            else kept.set(key, (key, value))
        )
        kept = kept.set(value, None) if how == "again" else kept
        written = store.db.total_changes
        store.commit(WriteBatch(persist={"votes": kept}))
        assert store.db.total_changes - written <= 6  # two pairs, the variable and 3 counters
        if how == "again":  # a restart continues with the map that it has read
            store.close()
            store = Disk(file, types)
        stored = store.state()
        assert stored == {"votes": kept}
        kept = stored["votes"]
    store.close()


@pytest.mark.verdict
@settings(deadline=None)
@given(st.data())
def test_unpacked_values_are_the_packed_ones(data: Any) -> None:
    t = data.draw(st.sampled_from(TYPES))
    v = data.draw(
        st.integers(-(1 << 80), 1 << 80) if t == TYPES[0] else st.sampled_from(list(values(t)))
    )
    encoded = ENCODER.encode(pack(v, t))
    assert unpack(DECODER.decode(encoded), t) == v


def test_a_variable_at_the_limit_of_a_size_is_reported() -> None:
    plan = make_plan(load("multi_paxos"), None, 3, {"slots": 2})
    assert plan.describe_limit("Proposer", "Propose", {"next": 1, "entries": {}}) is None
    assert (
        plan.describe_limit("Proposer", "Propose", {"next": 2, "entries": {}})
        == "next has reached its limit, 2; raise it with -D slots=..."
    )


@pytest.mark.slow
def test_a_forgotten_session_is_replaced(tmp_path: Path) -> None:
    """Two clients take turns at a replica that remembers only one session.

    The record of the run is accepted.
    """
    plan = make_plan(load("multi_paxos"), None, 1, {"slots": 16})
    lines = list[bytes]()
    nodes = hosts(plan, tmp_path, lines)
    replica = nodes["Replica1"]
    assert replica.clients.replica
    replica.clients.replica.machine.max_sessions = 1
    endpoints = {name: host.server.endpoint for name, host in nodes.items()}
    (tmp_path / "cluster.json").write_bytes(
        msgspec.json.encode(ClusterConfig("multi_paxos", None, [], 1, endpoints))
    )
    reports: list[Any] = []

    def use() -> None:
        one = Session(tmp_path, TIMEOUT)
        other = Session(tmp_path, TIMEOUT)
        reports.append(
            [
                s.ask("cas", "k", *values)
                for s, *values in ((one, None, 1), (other, 1, 2), (one, 2, 3), (other, 3, 4))
            ]
        )
        reports.append([one.session, other.session])

    thread = Thread(target=use, daemon=True)
    thread.start()
    run_until(nodes, lambda: not thread.is_alive())
    assert reports[0] == [True] * 4
    one, other = map(began, reports[1])
    # both sessions were replaced; `began` counts the commands before a session
    assert one >= 2 and other >= 4
    record = tmp_path / "record.ndjson"
    record.write_bytes(b"".join(lines).replace(b'"sessions":10000', b'"sessions":1'))
    assert validate_record(load("multi_paxos"), [Log(str(record))]).verdict == "accept"
    # a store that remembers more sessions would have executed the refused commands
    record.write_bytes(b"".join(lines))
    assert validate_record(load("multi_paxos"), [Log(str(record))]).verdict == "reject"
