"""A node that has lost data stays down, and one that has only crashed does not."""

from __future__ import annotations

import random
import shutil
import signal
from contextlib import closing
from pathlib import Path

import pytest
from shipped import load
from test_cluster import ORDERED, running, spectrace
from test_host import QUEUE, run_until

from spectrace.core.base.source import Source
from spectrace.core.spec.language.load import load_model
from spectrace.core.spec.typed.types import Int, MapOf, Seq
from spectrace.core.spec.typed.values import Map
from spectrace.logs.files.lines import Log
from spectrace_impl.records.record import validate_record
from spectrace_impl.runtime.folder import find_free_ports
from spectrace_impl.runtime.node.disk import DamageError, Disk, DiskError, WriteBatch
from spectrace_impl.runtime.node.host import Host
from spectrace_impl.runtime.node.recovery import open_disk, request_replacement
from spectrace_impl.runtime.plan import make_plan
from spectrace_impl.runtime.records.journal import Journal, JournalChunk
from spectrace_impl.runtime.records.record import Recorder
from spectrace_impl.runtime.store.client import Session

TYPES = {
    "term": Int(0, 99),
    "log": Seq(Int(0, 1 << 9000), 99),
    "votes": MapOf(Int(0, 19), Int(0, 99)),
}


def read_all(path):
    with closing(Disk(path, TYPES)) as disk:
        return disk.state(), disk.counters, disk.inbox(), disk.outbox("B"), disk.last_lines()


@pytest.mark.verdict
@pytest.mark.mostly_slow(every=4)
@pytest.mark.parametrize("seed", range(4))
def test_a_changed_bit_is_noticed_or_harmless(seed, tmp_path):
    rng = random.Random(seed)
    path = tmp_path / "A.db"
    log = ()
    with closing(Disk(path, TYPES)) as disk:
        disk.mark_started()
        for n in range(1, 21):
            log = (*log[: rng.randrange(3 * n)], rng.getrandbits(rng.choice([8, 900, 9000])))
            votes = Map({k: rng.randrange(3) for k in range(20)})
            batch = WriteBatch({"term": n, "log": log, "votes": votes})
            batch.inbox["B", n] = rng.randbytes(50)
            batch.handled = [("B", n - 3)]
            batch.outbox = [("B", n, rng.randbytes(50))]
            batch.acknowledged = {"B": n - 5}
            batch.lines = JournalChunk(1, n, rng.randbytes(99))
            disk.commit(batch)
    expected = read_all(path)
    assert expected[0] == {"term": 20, "log": log, "votes": votes}
    original = path.read_bytes()
    used = [at for at, byte in enumerate(original) if byte]
    noticed = 0
    for i, at in enumerate(rng.sample(used, 100) + rng.sample(range(200), 20)):
        changed = bytearray(original)
        changed[at] ^= 1 << rng.randrange(8)
        copy = tmp_path / f"{i}.db"
        copy.write_bytes(changed)
        try:
            assert read_all(copy) == expected
        except DiskError:
            noticed += 1
    assert noticed > 25  # the others are in unused space


@pytest.fixture(scope="module")
def plan():
    return make_plan(load_model(Source("queue", QUEUE)), None, None)


def make_hosts(plan, folders):
    """Nodes with records, each in the folder given for its name."""
    ports = find_free_ports(len(plan.addresses))
    endpoints = {a: ("127.0.0.1", port) for a, port in zip(plan.addresses, ports)}
    hosts = {}
    for name, folder in folders.items():
        folder.mkdir(exist_ok=True)
        disk = open_disk(folder, name, plan, lambda report: None)
        journal = Journal(folder / f"{name}.ndjson", 2500)
        recorder = Recorder(plan, journal.write)
        hosts[name] = Host(plan, plan.addresses[name], endpoints, disk, recorder, journal=journal)
    return hosts


def deliver(plan, folders, count=1):
    """Runs until some messages are handled or a node fails, and returns the failures."""
    hosts = make_hosts(plan, folders)
    run_until(
        hosts,
        lambda: (
            hosts["Receiver"].counts["on Ping"] >= count or any(h.failure for h in hosts.values())
        ),
    )
    return {name: host.failure for name, host in hosts.items() if host.failure}


@pytest.mark.slow
def test_every_crash_is_told_from_every_rollback(plan, tmp_path):
    """The files are copied around each transaction, and combined from different moments.

    After a power cut, all but the database may be older. The database is older only if it was
    rolled back, which either of the other files shows.
    """
    live = tmp_path / "live"
    moments = []

    def copy():
        moments.append({file.name: file.read_bytes() for file in live.iterdir()})

    for _ in range(2):
        hosts = make_hosts(plan, {"Sender": live})
        sender = hosts["Sender"]
        sender.disk.commit = lambda batch, commit=sender.disk.commit: (
            copy(),
            commit(batch),
            copy(),
        )
        run_until(hosts, lambda sender=sender: sender.counts["Go"] >= 3)

    def start(database, others, kept):
        folder = tmp_path / f"{database}-{others}-{kept}"
        folder.mkdir()
        for name, data in moments[database].items():
            if name.endswith(("db", "wal")):
                (folder / name).write_bytes(data)
        for name, data in moments[others].items():
            if kept in name and ".db" not in name:
                (folder / name).write_bytes(data)
        open_disk(folder, "Sender", plan, print).close()

    rng = random.Random(0)
    for now in range(len(moments)):
        for earlier in {now, rng.randint(0, now)}:
            start(now, earlier, "Sender")
    for now in range(len(moments) - 4):
        with pytest.raises(DamageError, match=r"rolled back.*Sender\.witness"):
            start(now, -1, "witness")
    with pytest.raises(DamageError, match=r"rolled back.*Sender\.ndjson"):
        start(5, -1, "ndjson")


@pytest.mark.parametrize("loss", ["disk", "restored"])
@pytest.mark.mostly_slow(every=2)
def test_only_a_peer_knows_that_all_files_went_back(loss, plan, tmp_path):
    folders = {name: tmp_path / name for name in plan.addresses}
    assert not deliver(plan, folders)
    shutil.copytree(folders["Sender"], tmp_path / "backup")
    assert not deliver(plan, folders, 3)
    folders["Sender"].rename(tmp_path / "latest")
    if loss == "restored":
        shutil.copytree(tmp_path / "backup", folders["Sender"])
    # getting further than it ever was does not hide the loss
    alone = make_hosts(plan, {"Sender": folders["Sender"]})
    for _ in range(50):
        alone["Sender"].disk.commit(WriteBatch())
    alone["Sender"].disk.close()

    failures = deliver(plan, folders, 1000)
    assert list(failures) == ["Sender"]
    assert "lacks data that Receiver knows it had" in failures["Sender"]
    with pytest.raises(DamageError, match="--replace Sender"):
        open_disk(folders["Sender"], "Sender", plan, print)
    assert not deliver(plan, folders | {"Sender": tmp_path / "latest"})


def test_a_replacement_needs_damage_and_evidence_or_force(plan, tmp_path):
    folders = dict.fromkeys(plan.addresses, tmp_path)
    deliver(plan, folders)

    def replace(force):
        request_replacement(tmp_path, "Sender", force)
        return closing(open_disk(tmp_path, "Sender", plan, lambda report: None))

    with pytest.raises(DiskError, match="shows no damage"):
        replace(force=True)
    for file in tmp_path.glob("Sender.*"):
        file.unlink()
    with pytest.raises(DamageError, match="is missing"):
        open_disk(tmp_path, "Sender", plan, print)
    with pytest.raises(DiskError, match=r"serves no store.*NOT safe"):
        replace(force=False)
    with replace(force=True) as disk:
        assert disk.state() is None


@pytest.mark.parametrize(
    ("flags", "message"),
    [
        ("--force", "--force needs --replace"),
        ("--replace Server1", "needs the folder of an existing cluster"),
        ("--replace Server9", "has no node `Server9`"),
        ("--replace Server1 --simulate", "--replace is for real nodes"),
        ("--max-data 1G", "at most 500M"),
    ],
)
def test_usage_errors(flags, message, capsys):
    code, out = spectrace(capsys, "run", "raft", *flags.split())
    assert code == 1 and message in out


def list_machine(name: str, leader: str) -> list[str]:
    return ["Replica2", "Acceptor2", "Proposer-1"] if name == "multi_paxos" else [leader]


@pytest.mark.slow
@pytest.mark.parametrize("name", ORDERED)
def test_a_machine_is_lost_and_replaced(name: str, tmp_path: Path) -> None:
    with running(name, tmp_path) as cluster:
        lost = list_machine(name, cluster.until(r"(\S+) leads$")[1])
        for n in range(20):
            assert Session(tmp_path, 60).ask("put", f"k{n}", "v" * 50 * n)
        cluster.process.send_signal(signal.SIGINT)
        cluster.process.communicate(timeout=60)
    for node in lost:
        for file in tmp_path.glob(f"{node}.*"):
            file.unlink()

    with running(name, tmp_path) as cluster:
        cluster.until(rf".*{lost[0]}\.db is missing.*--replace {lost[0]}.* stays down")
        assert Session(tmp_path, 60).ask("put", "k0", "later")
        cluster.process.send_signal(signal.SIGINT)
        cluster.process.communicate(timeout=60)
        assert cluster.process.returncode == 1

    force = ["--force"] * (name == "multi_paxos")  # the machine has an acceptor
    with running(name, tmp_path, "--replace", ",".join(lost), *force) as cluster:
        while not set(lost) <= cluster.pids.keys():
            cluster.until(r"\S+ is up")
        session = Session(tmp_path, 60)
        for _ in range(2000):
            assert session.ask("get", "k19") == "v" * 950
            if session.count_executed(lost[0]) > 21:
                break
        assert session.count_executed(lost[0]) > 21
        assert session.ask("get", "k0") == "later"
        cluster.stop()
    result = validate_record(load(name), [Log(str(f)) for f in sorted(tmp_path.glob("*.ndjson"))])
    assert result.verdict == "accept", (result.place, result.rejected)
