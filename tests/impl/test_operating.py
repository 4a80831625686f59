"""What happens to a service in use: moved folders, wrong files and clocks, silent nodes."""

import asyncio
import shutil
import subprocess
import time
from pathlib import Path

import pytest
from judgements import judgement

import spectrace
from spectrace_impl.runtime.membership import read_credentials, write_certificate
from spectrace_impl.runtime.node import server
from spectrace_impl.runtime.node.disk import DamageError
from spectrace_impl.runtime.records.merge import merge_records
from spectrace_impl.runtime.store import caller, client

OWN = Path(__file__).parent / "own"


@pytest.fixture
def spec(tmp_path):
    (tmp_path / "project").mkdir()
    shutil.copy(OWN / "mirror.run.toml", tmp_path / "project")
    return Path(shutil.copy(OWN / "mirror.spec", tmp_path / "project"))


@pytest.fixture
def folder(spec):
    spectrace.prepare_cluster(spec, data=spec.parent / "cluster")
    return spec.parent / "cluster"


def call(folder, *request, node="Primary"):
    """Starts a node for one request, or for none."""

    async def serve():
        async with spectrace.Node(folder, node) as running:
            return await running.call(*request) if request else None

    return asyncio.run(serve())


def edit(file, old, new):
    assert old in file.read_text()
    file.write_text(file.read_text().replace(old, new))


@pytest.mark.parametrize("move", [shutil.move, shutil.copytree])
def test_a_project_can_be_renamed_or_copied(tmp_path, folder, move):
    call(folder, "write", "a", 1)
    move(folder.parent, tmp_path / "new")
    edit(tmp_path / "new/mirror.spec", "a little later", "later")
    spectrace.prepare_cluster(tmp_path / "new/mirror.spec", data=tmp_path / "new/cluster")
    assert call(tmp_path / "new/cluster", "read", "a") == 1


def test_another_spec_of_the_same_name_is_refused(tmp_path, folder):
    other = shutil.copy(OWN / "tally.spec", tmp_path / "mirror.spec")
    with pytest.raises(spectrace.UsageError, match="belongs to another cluster"):
        spectrace.prepare_cluster(other, data=folder)


def test_a_clock_that_is_behind_after_a_restart(spec, folder, monkeypatch):
    call(folder, "write", "a", 1)
    now = time.time
    monkeypatch.setattr(time, "time", lambda: now() - 3600)
    assert call(folder, "read", "a") == 1
    (folder / "merged").write_bytes(b"".join(merge_records([folder / "Primary.ndjson"])))
    # These are the lines of one node only.
    gaps = "property Behind", "property Linearizable", "event missing lines"
    for name in ("Primary.ndjson", "merged"):
        assert judgement(spectrace.validate(spec, folder / name)) == ("inconclusive", 20, *gaps)


def test_the_history_needs_the_records_of_all_nodes(spec, folder):
    call(folder, "write", "a", 1)
    entries = spectrace.validate(spec, folder / "Primary.ndjson").not_checked
    reasons = {entry.subject: entry.reason for entry in entries}
    assert reasons["Linearizable"] == "there is no record of Replica1, Replica2"


def test_the_database_of_another_node(folder):
    call(folder, node="Replica1")
    call(folder, node="Replica2")
    shutil.copy(folder / "Replica1.db", folder / "Replica2.db")
    with pytest.raises(DamageError, match="database of another node or cluster"):
        call(folder, node="Replica2")


def test_a_key_under_another_name_is_an_error_of_the_settings(spec):
    edit(spec, "key", "slot")
    with pytest.raises(spectrace.UsageError, match="`write SLOT V` has more arguments") as error:
        spectrace.run(spec, explore=0)
    assert "`key`" in error.value.hint


def test_a_violation_names_an_argument_that_the_object_lacks(spec):
    edit(spec, "Read(key: Key,", "Read(slot: Key,")
    edit(spec, "result == table[key]", "result == table[slot]")
    edit(spec.with_suffix(".run.toml"), '"Key", ', "")
    assert (
        "`read SLOT` has more arguments"
        in spectrace.run(spec, clients=2, duration=0.3, explore=0).message
    )


@pytest.mark.parametrize(
    "declaration",
    ["map Key -> Key = {k: k for k in Key}", "map Pair -> bool = {p: true for p in Pair}"],
)
def test_a_map_that_would_list_all_data_is_refused(spec, declaration):
    edit(spec, "network fifo", "type Pair = (Key, Replica)\nnetwork fifo")
    edit(spec, "    durable stale", f"    var more: {declaration}\n    durable stale")
    with pytest.raises(spectrace.BindError, match="`more` is a map with too many keys"):
        spectrace.run(spec, explore=0)


def test_a_trace_shows_the_data_of_clients(spec):
    edit(spec, "invariant Behind", "invariant Idle: stale == {}\ninvariant Behind")
    run = spectrace.run(spec, clients=1, explore=0)
    assert '"]: none → "client1.1"' in str(run) and 'table["key' in str(run)
    assert "'v': 'client1.1'" in str(run.data()["trace"])


@pytest.mark.slow
def test_a_client_goes_on_while_nodes_are_silent(tmp_path, monkeypatch):
    nodes = list(spectrace.prepare_cluster(OWN / "abd.spec", data=tmp_path))
    tried = []

    def stay_silent(credentials, name, *_):
        tried.append(name)
        raise TimeoutError if len(tried) < 3 * len(nodes) else KeyboardInterrupt

    monkeypatch.setattr(caller, "CONNECT_TIMEOUT", 0)
    monkeypatch.setattr(client, "connect", stay_silent)
    with pytest.raises(KeyboardInterrupt), spectrace.Client(tmp_path, timeout=3600) as waiting:
        waiting.call("read")
    assert len(set(tried)) > 1


@pytest.mark.slow
def test_a_caller_that_does_not_begin_tls(spec, folder, tmp_path, monkeypatch):
    bare = shutil.copytree(folder, tmp_path / "bare")
    host, port = spectrace.prepare_cluster(spec, data=folder)["Primary"].split(":")
    write_certificate(folder)
    monkeypatch.setattr(caller, "CONNECT_TIMEOUT", 0)
    monkeypatch.setattr(server, "INTRODUCTION_TIMEOUT", 0.1)

    async def connect():
        async with spectrace.Node(folder, "Primary"):
            with pytest.raises(spectrace.UsageError, match="TLS"):
                await asyncio.to_thread(spectrace.Client(bare).call, "read", "a")
            reader, writer = await asyncio.open_connection(host, int(port))
            assert await asyncio.wait_for(reader.read(), 50) == b""  # asyncio's own limit is 60 s
            writer.close()

    asyncio.run(connect())


@pytest.mark.slow
def test_an_encrypted_key(folder):
    write_certificate(folder)
    command = ["openssl", "pkey", "-in", folder / "key.pem", "-aes256", "-passout", "pass:open"]
    (folder / "key.pem").write_bytes(subprocess.check_output(command))
    with pytest.raises(spectrace.UsageError, match=r"key\.pem is encrypted"):
        read_credentials(folder, [], listens=True)
