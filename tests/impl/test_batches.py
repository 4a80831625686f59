"""Commands share entries and syncs, and none is lost that was acknowledged."""

import asyncio
import json
import random
import sqlite3
from collections import defaultdict
from concurrent.futures import ThreadPoolExecutor
from itertools import count
from threading import Semaphore
from unittest.mock import Mock

import pytest
from shipped import load

from spectrace.core.spec.typed.values import Id
from spectrace.logs.files.lines import Log
from spectrace_impl.records.record import validate_record
from spectrace_impl.runtime.cluster import spawn_node
from spectrace_impl.runtime.core import Ready
from spectrace_impl.runtime.folder import ClusterConfig, prepare_folder
from spectrace_impl.runtime.node.clients import ClientHandler
from spectrace_impl.runtime.node.disk import Disk
from spectrace_impl.runtime.node.host import Host
from spectrace_impl.runtime.plan import make_plan
from spectrace_impl.runtime.protocol import COMMANDS
from spectrace_impl.runtime.records.record import Recorder
from spectrace_impl.runtime.simulation.faults import parse_faults
from spectrace_impl.runtime.simulation.shadow import Shadow
from spectrace_impl.runtime.simulation.simulator import Simulator
from spectrace_impl.runtime.store.client import Session
from spectrace_impl.runtime.store.kv import Command, Replica, decode_commands, encode_commands
from spectrace_impl.runtime.wire import DECODER

PROTOCOLS = ["raft", "zab", "multi_paxos"]
PUTS = [Command(f"client{i}@0", 1, "put", (f"key{i}", "v" * 20)) for i in range(32)]


@pytest.mark.parametrize("values", [COMMANDS, 1 << 803], ids=["default", "small"])
def test_batches_fit_into_the_sort_and_keep_the_order(values):
    plan = make_plan(load("raft"), None, 1, {"Value": values})
    process = plan.nodes.processes["Server"]
    rng = random.Random(0)
    commands = [Command("s", n, "put", ("k", "v" * rng.randrange(80))) for n in range(2000)]
    parts = Replica(plan.protocol.service, process).split(Mock(process=process), commands)
    batches = [encode_commands(commands[part], "Value") for part in parts]
    assert len(batches) < len(commands)
    assert all(batch.index < values for batch in batches)
    assert [c for batch in batches for c in decode_commands(batch)] == commands


@pytest.mark.parametrize("data", [b"", b"\2", b"\2\1", b"\2\x91\x90", b"\2\x91\xa3abc", b"\3\x90"])
def test_other_values_have_no_commands(data):
    assert decode_commands(Id("Value", int.from_bytes(data, "big"))) == []


def serve_at_once(commands, folder, disk_error=None, unanswered=0):
    """Gives commands to a real leader. Returns it, its answers and its record."""
    plan = make_plan(load("raft"), None, 1)
    (address,) = plan.addresses.values()
    disk = Disk(folder / "db", plan.process(address).vars)
    lines = []
    host = Host(plan, address, {address.name: ("127.0.0.1", 0)}, disk, Recorder(plan, lines.append))
    frames = []

    async def serve():
        running = asyncio.create_task(host.run())
        while not host.clients.leads:
            await asyncio.sleep(0.01)
        disk.commit = Mock(side_effect=disk_error or disk.commit)
        for c in commands:
            host.clients.request(c, Mock(is_closing=lambda: False, write=frames.append))
        while len(frames) < len(commands) - unanswered and not running.done():
            await asyncio.sleep(0.01)
        host.finished.set()
        await running

    asyncio.run(asyncio.wait_for(serve(), 60))
    disk.close()
    return host, [DECODER.decode(frame[4:]) for frame in frames], b"".join(lines)


def validate(spec, record, folder):
    (folder / "record.ndjson").write_bytes(record)
    return validate_record(load(spec), [Log(str(folder / "record.ndjson"))])


@pytest.mark.slow
def test_32_commands_take_one_step_and_one_sync(tmp_path):
    host, answers, record = serve_at_once(PUTS, tmp_path)
    assert answers == [[1, True, True]] * 32
    assert (host.counts["ClientRequest"], host.disk.commit.call_count) == (1, 1)
    assert json.loads(record.splitlines()[0])["format"] == 6
    assert validate("raft", record, tmp_path).verdict == "accept"
    for old, new in [(b'"key5"', b'"other"'), (b'"client5@0"', b'"other@0"')]:
        result = validate("raft", record.replace(old, new, 1), tmp_path)
        assert "request 1 of client5@0" in result.rejected.reasons[0]


@pytest.mark.slow
def test_a_command_that_is_too_long_is_refused_alone(tmp_path):
    long = Command("long@0", 7, "put", ("k", "v" * 20_000))
    _, answers, _ = serve_at_once([*PUTS[:2], long, *PUTS[2:4]], tmp_path)
    assert [answer[:2] for answer in answers] == [[7, False]] + [[1, True]] * 4


@pytest.mark.slow
def test_a_late_request_does_not_get_the_answer_of_its_successor(tmp_path):
    late = Command("s@0", 1, "get", ("k",))
    commands = [Command("s@0", 2, "put", ("k", "v")), late, PUTS[0]]
    _, answers, _ = serve_at_once(commands, tmp_path, unanswered=1)
    assert answers == [[2, True, True], [1, True, True]]


def test_a_steady_stream_of_requests_does_not_put_off_the_batch():
    clients = ClientHandler(Mock(), None, Mock(), Mock(), guard=Mock())

    async def stream():
        for command in PUTS:
            clients.request(command, Mock())
            await asyncio.sleep(0)
        assert clients.guard.called

    asyncio.run(stream())


def test_nothing_is_answered_before_the_sync(tmp_path):
    host, answers, _ = serve_at_once(PUTS, tmp_path, sqlite3.OperationalError("disk I/O error"))
    assert host.failure and host.counts["ClientRequest"] == 1
    assert answers == []


class Batching(Simulator):
    """Leaders collect commands as real ones do. Some nodes crash just before a sync."""

    def __init__(self, *args):
        super().__init__(*args)
        self.queues = defaultdict(list)

    def request(self, name, command, answer, refuse):
        node = self.nodes[name]
        if not self.leads(node):
            super().request(name, command, answer, refuse)
        elif not node.replica.answer_again(command, answer):
            self.queues[name].append((command, answer))
            self.after(0.03, self.flush, node)

    def flush(self, node):
        batch = self.queues.pop(node.address.name, [])[:8]
        if batch and node.core and not node.writing:
            accepted = node.replica.submit(node.core, batch)
            if isinstance(accepted, Ready):
                self.outcome.counts["batch"] += len(batch) > 1
                self._take(node, accepted)

    def _on_sync(self, node, ready):
        if node.writing is ready and node.disk and self.rng.random() < 0.04:
            self.crash(node)
        super()._on_sync(node, ready)


@pytest.mark.verdict
@pytest.mark.slow
@pytest.mark.parametrize("seed", range(2))
@pytest.mark.parametrize("spec", PROTOCOLS)
def test_batches_are_linearizable_if_unsynced_writes_are_lost(spec, seed, tmp_path):
    plan = make_plan(load(spec), None, 3)
    lines = []
    faults = parse_faults("torn=0,leader=3")
    outcome = Batching(plan, seed, faults, Recorder(plan, lines.append), Shadow(plan), 6).run(6)
    assert outcome.finding is None and outcome.fault is None
    assert outcome.counts["batch"] and outcome.counts["crash"] and outcome.counts["return"] > 10
    assert validate(spec, b"".join(lines), tmp_path).verdict == "accept"


@pytest.mark.verdict
@pytest.mark.slow
@pytest.mark.parametrize("spec", PROTOCOLS)
def test_no_write_is_lost_if_all_nodes_are_killed_under_load(spec, tmp_path):
    plan = make_plan(load(spec), None, 3)
    prepare_folder(plan, tmp_path, ClusterConfig(spec, None, [], 3, {}))
    nodes = []
    written = Semaphore(0)
    restarted = False

    def start():
        nodes[:] = [spawn_node(tmp_path, name) for name in plan.addresses]
        for node in nodes:
            node.stdout.readline()

    def kill():
        for node in nodes:
            node.kill()
        for node in nodes:
            node.communicate()

    def increment(key):
        session = Session(tmp_path, 60)
        for n in count():
            is_last = restarted
            # It fails if the previous one was lost, or if this one is executed twice.
            assert session.ask("cas", key, n or None, n + 1)
            written.release()
            if is_last:
                break
        session.close()

    try:
        start()
        with ThreadPoolExecutor(16) as pool:
            clients = [pool.submit(increment, f"k{i}") for i in range(16)]
            is_loaded = all(written.acquire(timeout=60) for _ in range(200))
            kill()
            restarted = True
            start()
        assert is_loaded and [client.exception() for client in clients] == [None] * 16
        for node in nodes:  # a killed node completes its record only at its next start
            node.terminate()
            node.wait()
    finally:
        kill()
    logs = [Log(str(tmp_path / f"{name}.ndjson")) for name in plan.addresses]
    result = validate_record(load(spec), logs)
    assert result.verdict == "accept", result.rejected
