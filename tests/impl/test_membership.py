"""Who is served: secrets, copies of folders, certificates and addresses."""

from __future__ import annotations

import asyncio
import json
import shutil
import subprocess
from pathlib import Path
from typing import Any
from unittest.mock import Mock

import pytest

import spectrace
from spectrace.cli import run
from spectrace.core.base.errors import UsageError
from spectrace_impl.runtime import handshake
from spectrace_impl.runtime.folder import find_free_ports, require_config
from spectrace_impl.runtime.membership import read_credentials, write_certificate, write_secret
from spectrace_impl.runtime.node.embedded import Node
from spectrace_impl.runtime.store.client import Session
from spectrace_impl.runtime.wire import CLIENT, encode_frame, read_frame

SPEC = """protocol pair
single process A
    var x: bool = false
single process B
    var y: bool = false
instance main:
    slow
"""
needs_openssl = pytest.mark.skipif(not shutil.which("openssl"), reason="needs openssl")


def write(folder: Path, addresses: str, *more: str) -> int:
    spec = folder.parent / "pair.spec"
    if not spec.exists():
        spec.write_text(SPEC)
    return run(["run", str(spec), "--data", str(folder), "--addresses", addresses, *more])


@pytest.fixture
def folder(tmp_path: Path) -> Path:
    assert write(tmp_path / "one", "A=127.0.0.1:{},B=127.0.0.1:{}".format(*find_free_ports(2))) == 0
    return tmp_path / "one"


def copy(folder: Path, name: str = "copy") -> Path:
    return Path(shutil.copytree(folder, folder.with_name(name)))


def ask(running: Path, asking: Path) -> str:
    """What a client of `asking` is told while A of `running` runs."""

    async def go() -> str:
        async with Node(running, "A"):
            session = Session(asking, 60)
            try:
                connection = await asyncio.to_thread(session.connect, "A")
            except OSError, EOFError:
                return str(session.obstacle)
            connection.close()
            return "served"

    return asyncio.run(go())


def test_a_copy_is_a_member_only_if_it_was_made_before_the_first_start(folder: Path) -> None:
    early = copy(folder, "early")
    assert ask(folder, folder) == ask(folder, early) == "served"
    late = copy(folder, "late")
    assert "is a copy" in ask(folder, late)
    with pytest.raises(UsageError, match="copy of a folder in which A has run"):
        ask(late, late)
    (late / "A.home").unlink()  # the node has moved
    assert ask(late, early) == "served"


def test_a_copy_becomes_another_cluster(folder: Path, capsys: Any) -> None:
    ask(folder, folder)
    other = copy(folder)
    assert write(other, "A={}:{}".format(*require_config(folder).endpoints["A"])) == 0
    assert "a cluster of its own" in capsys.readouterr().out
    assert ask(other, other) == "served"
    assert "does not belong" in ask(other, folder) and "does not belong" in ask(folder, other)


def test_a_renamed_folder_is_no_copy(folder: Path) -> None:
    ask(folder, folder)
    renamed = folder.rename(folder.with_name("renamed"))
    assert ask(renamed, renamed) == "served"


@pytest.mark.parametrize("proof", ["empty", "the node's own", "of an earlier connection"])
def test_a_caller_without_the_secret_gets_no_answer(proof: str, folder: Path) -> None:
    endpoint = require_config(folder).endpoints["A"]
    greeting = handshake.Greeting(read_credentials(folder, [], listens=False), CLIENT, "A")
    reports: list[dict[str, Any]] = []

    async def greet() -> Any:
        reader, writer = await asyncio.open_connection(*endpoint)
        writer.write(encode_frame(greeting.hello))
        return reader, writer, await read_frame(reader)

    async def go() -> None:
        async with Node(folder, "A", report=reports.append):
            reader, writer, challenge = await greet()
            earlier, _ = greeting.answer(challenge)
            writer.write(earlier + encode_frame(["s", 0, "begin"]))
            assert (await read_frame(reader))[0] == 0
            writer.close()
            reader, writer, challenge = await greet()
            frames = {"empty": encode_frame(b""), "the node's own": encode_frame(challenge[2])}
            writer.write(frames.get(proof, earlier))
            assert await reader.read() == b""
            writer.close()

    asyncio.run(go())
    assert any("does not belong" in report.get("odd", "") for report in reports)


@pytest.mark.parametrize("differs", ["secret", "spec"])
def test_nodes_that_differ_say_so(differs: str, folder: Path) -> None:
    other = copy(folder)
    if differs == "secret":
        write_secret(other)
    else:
        config = json.loads((other / "cluster.json").read_text())
        (other / "cluster.json").write_text(json.dumps({**config, "text": config["text"] + "\n"}))

    async def go() -> str:
        reports = asyncio.Queue[dict[str, Any]]()
        async with Node(other, "B"), Node(folder, "A", report=reports.put_nowait):
            while "sends nothing to B" not in (text := (await reports.get()).get("odd", "")):
                pass
            return text

    expected = {"secret": "does not belong", "spec": "another text of the spec"}[differs]
    assert expected in asyncio.run(asyncio.wait_for(go(), 60))


def test_a_secret_is_private(folder: Path) -> None:
    assert (folder / "secret").stat().st_mode & 0o777 == 0o600
    assert (folder / "secret").read_text().strip() not in (folder / "cluster.json").read_text()
    (folder / "secret").chmod(0o644)
    with pytest.raises(UsageError, match="other users have access"):
        ask(folder, folder)


def test_anything_but_loopback_needs_tls(folder: Path) -> None:
    """The addresses are only read: nothing listens at them or connects to them."""
    for listens in (False, True):
        for host in ("192.0.2.1", "2001:db8::1", "node.invalid"):
            with pytest.raises(UsageError, match="needs TLS"):
                read_credentials(folder, [("127.0.0.1", 1), (host, 1)], listens)


@pytest.mark.slow
@needs_openssl
def test_only_the_certificate_of_the_cluster_is_trusted(folder: Path) -> None:
    plain, other = copy(folder, "plain"), copy(folder, "other")
    write_certificate(folder)
    write_certificate(other)
    assert (folder / "key.pem").stat().st_mode & 0o777 == 0o600
    client = copy(folder, "client")
    (client / "key.pem").unlink()
    assert ask(folder, client) == "served"
    assert "certificate is not trusted" in ask(folder, other)
    assert ask(folder, plain) != "served" and ask(plain, client) != "served"


@pytest.mark.slow
@needs_openssl
@pytest.mark.parametrize("host", ["127.0.0.1", "127.0.0.2"])
def test_a_certificate_of_an_authority_must_name_the_host(host: str, folder: Path) -> None:
    new = "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes"
    for command in (
        f"{new} -subj /CN=authority -keyout ca.key -out ca.pem",
        f"{new} -subj /CN=node -keyout key.pem -out cert.pem -CA ca.pem -CAkey ca.key "
        f"-addext subjectAltName=IP:{host}",
    ):
        subprocess.run(command.split(), cwd=folder, check=True, capture_output=True)
    assert ("served" if host == "127.0.0.1" else "mismatch") in ask(folder, folder)


@pytest.mark.parametrize(
    ("addresses", "more", "error"),
    [
        ("A=127.0.0.1:1", [], "no address for B"),
        ("A=127.0.0.1:1,C=127.0.0.1:2", [], "no node `C`"),
        ("A=127.0.0.1:1,A=127.0.0.1:2", [], "once for each node"),
        ("A=127.0.0.1:1,B=127.0.0.1:1", [], "the same address"),
        ("A=127.0.0.1:1,B=127.0.0.1", [], "not an address"),
        ("A=127.0.0.1:1,B=127.0.0.1:70000", [], "nobody can reach B"),
        ("A=0.0.0.0:1,B=[::]:2", [], "nobody can reach A"),
        ("A=a..b:1,B=b:2", [], "nobody can reach A"),
        ("A=127.0.0.1:1,B=192.0.2.1:2", [], "other machines cannot reach"),
        ("A=127.0.0.1:1,B=127.0.0.1:2", ["--node", "A"], "cannot both be given"),
        ("A=127.0.0.1:1,B=127.0.0.1:2", ["--simulate"], "is for real nodes"),
    ],
)
def test_wrong_addresses_are_refused(
    addresses: str, more: list[str], error: str, tmp_path: Path, capsys: Any
) -> None:
    assert write(tmp_path / "data", addresses, *more) == 1
    assert error in capsys.readouterr().err and not list(tmp_path.glob("data/*"))


@pytest.mark.slow
def test_a_node_runs_only_once(folder: Path, capsys: Any) -> None:
    command = ["run", str(folder.parent / "pair.spec"), "--data", str(folder), "--duration", "1ms"]

    async def go() -> None:
        async with Node(folder, "A"):
            assert [run([*command, "--node", name]) for name in "AB"] == [1, 0]

    asyncio.run(go())
    assert "is already running" in capsys.readouterr().err


@pytest.mark.slow
def test_a_cluster_on_one_machine_has_no_other_members(folder: Path) -> None:
    """Neither a copy from before its first start, nor one from after it that is run as well."""

    def start(data: Path) -> None:
        spec = str(folder.parent / "pair.spec")
        assert run(["run", spec, "--data", str(data), "--duration", "1ms"]) == 0

    early = copy(folder, "early")
    start(folder)
    late = copy(folder, "late")
    start(late)
    assert ask(folder, folder) == ask(late, late) == "served"
    for running, asking in ((folder, early), (folder, late), (late, folder)):
        assert "does not belong" in ask(running, asking)


def test_a_node_that_has_gone_is_not_blamed_on_tls(tmp_path: Path, monkeypatch: Any) -> None:
    (tmp_path / "pair.spec").write_text(SPEC)
    spectrace.prepare_cluster(tmp_path / "pair.spec", data=tmp_path / "data")
    session = Session(tmp_path / "data")
    errors = [ConnectionResetError, ConnectionRefusedError]
    monkeypatch.setattr("spectrace_impl.runtime.store.client.connect", Mock(side_effect=errors))
    for has_obstacle in (True, False):
        with pytest.raises(OSError):
            session.connect("A")
        assert bool(session.obstacle) == has_obstacle


def test_a_value_that_no_record_could_hold_is_refused(tmp_path: Path) -> None:
    (tmp_path / "pair.spec").write_text(SPEC)
    spectrace.prepare_cluster(tmp_path / "pair.spec", data=tmp_path / "data")
    session = Session(tmp_path / "data")
    for value in (2**64, "\udc00", json.loads("[" * 499 + "]" * 499)):
        with pytest.raises(UsageError, match="cannot take this value"):
            session.ask("put", "key", value)
