"""Clusters in difficult surroundings: invalid connections, full disks, foreign Python modules,
files of later versions.
"""

from __future__ import annotations

import json
import os
import random
import re
import resource
import signal
import socket
import subprocess
import sys
import threading
import time
from pathlib import Path
from typing import Any

import msgspec
import pytest
from shipped import load
from test_cluster import Running, running
from test_host import hosts, run_until

from spectrace.cli import run
from spectrace.logs.files.lines import Log
from spectrace_impl.records.record import validate_record
from spectrace_impl.runtime import handshake
from spectrace_impl.runtime.cluster import ClusterOptions, run_cluster
from spectrace_impl.runtime.plan import make_plan
from spectrace_impl.runtime.store.client import Session
from spectrace_impl.runtime.wire import CLIENT, encode_frame

ROOT = Path(__file__).parents[2]


def spectrace(capsys: Any, *argv: str) -> tuple[int, str]:
    code = run(list(argv))
    out, err = capsys.readouterr()
    return code, out + err


def invalid_connections() -> list[tuple[str | None, bytes]]:
    """What other programs or broken nodes may send to a port, and as whom."""
    # takes eight times its size in memory
    huge_array = b"\xdd" + (1 << 24).to_bytes(4, "big") + b"\xc0" * (1 << 24)
    return [
        (None, b"GET / HTTP/1.1\r\nHost: here\r\n\r\n"),
        (None, b"\xff" * 8),
        (None, (1 << 25).to_bytes(4, "big") + b"\x00" * 100),
        (None, b"\x00\x00\x01\x00half"),
        (None, encode_frame([1, 2])),
        (None, encode_frame("nobody")),
        (None, len(huge_array).to_bytes(4, "big") + huge_array),
        ("Acceptor2", len(huge_array).to_bytes(4, "big") + huge_array),
        ("Acceptor2", encode_frame([1, b"no message"])),
        ("Acceptor2", encode_frame([1, msgspec.msgpack.encode(["x.1.1", "Nothing", [], {}])])),
        (
            "Acceptor2",
            encode_frame([1, msgspec.msgpack.encode(["x.1.1", "Prepare", ["text", None], {}])]),
        ),
        ("Acceptor2", encode_frame([-1, b"\xc1"])),
        (CLIENT, encode_frame([1, 2, 3])),
        (CLIENT, encode_frame(["s@0", True, "get", "k"])),  # it would void its whole batch
        (CLIENT, b"\x00\x00\x10\x00" + b"\x91" * 4096),
        ("nobody", b""),
    ]


@pytest.mark.slow
def test_invalid_frames_are_reported_and_harmless(tmp_path: Path) -> None:
    lines: list[bytes] = []
    nodes = hosts(make_plan(load("paxos"), None, None), tmp_path, lines)
    one = nodes["Acceptor1"]
    reports = list[str]()
    one.server.tell = lambda news: reports.append(news["odd"]) if "odd" in news else None
    done = threading.Event()
    endpoint = one.server.endpoint

    def connect() -> None:
        while not one.listening.is_set():
            time.sleep(0.01)
        for caller, data in invalid_connections():
            one.server.next_report = 0.0
            with (
                handshake.connect(one.server.credentials, "Acceptor1", endpoint, 20, caller)
                if caller
                else socket.create_connection(endpoint)
            ) as s:
                s.settimeout(20)
                try:
                    s.sendall(data)
                    s.shutdown(socket.SHUT_WR)
                    while s.recv(1000):
                        pass
                except OSError:
                    pass
        done.set()

    before = resource.getrusage(resource.RUSAGE_SELF).ru_maxrss
    threading.Thread(target=connect, daemon=True).start()
    run_until(nodes, done.is_set)
    assert len(reports) == len(invalid_connections()) and all(
        "\n" not in x and len(x) < 300 for x in reports
    ), reports
    assert one.failure is None and one.fault is None
    assert resource.getrusage(resource.RUSAGE_SELF).ru_maxrss - before < 300_000  # kilobytes


@pytest.mark.slow
def test_one_full_disk_stops_one_node(tmp_path: Path) -> None:
    """A limit on file sizes has the effect of a full disk."""
    if not hasattr(resource, "prlimit"):
        pytest.skip("limits of other processes cannot be set here")
    with running("raft", tmp_path) as cluster:
        leader = cluster.until(r"(\S+) leads$")[1]
        other = next(n for n in sorted(cluster.pids) if n != leader)
        resource.prlimit(cluster.pids[other], resource.RLIMIT_FSIZE, (1000, 1000))
        assert Session(tmp_path, 60).ask("put", "k", "v") is True
        cluster.until(
            rf"{other} cannot write to its disk: .*; {other} stays down, and the others continue$"
        )
        assert Session(tmp_path, 60).ask("get", "k") == "v"
        cluster.process.send_signal(signal.SIGINT)
        out, _ = cluster.process.communicate(timeout=60)
        assert cluster.process.returncode == 1 and f"{other} cannot write to its disk" in out


def test_a_folder_of_a_later_version_is_refused_and_not_changed(
    tmp_path: Path, capsys: Any
) -> None:
    later = json.dumps({"format": 99, "spec": ["in", "another", "form"]})
    (tmp_path / "cluster.json").write_text(later)
    for argv in (
        ["run", "paxos", "--data", str(tmp_path)],
        ["client", "--data", str(tmp_path), "get", "k"],
    ):
        code, output = spectrace(capsys, *argv)
        assert code == 1 and "written by a later version of spectrace (format 99" in output
    assert [p.name for p in tmp_path.iterdir()] == ["cluster.json"] and (
        tmp_path / "cluster.json"
    ).read_text() == later


def test_an_unwritable_record_is_refused_at_the_start(tmp_path: Path, capsys: Any) -> None:
    (tmp_path / "none").touch()
    for how in (["--simulate"], ["--data", str(tmp_path / "data")]):
        code, output = spectrace(
            capsys, "run", "paxos", *how, "--record", str(tmp_path / "none" / "x.ndjson")
        )
        assert code == 1 and "not a directory" in output and "is up" not in output
    assert not (tmp_path / "data").exists()


def test_a_record_goes_to_standard_output(capfdbinary: Any, tmp_path: Path) -> None:
    assert run(["run", "paxos", "--simulate", "--duration", "1s", "--record", "-"]) == 0
    out, err = capfdbinary.readouterr()
    (tmp_path / "x").write_bytes(out)
    assert (
        validate_record(load("paxos"), [Log(str(tmp_path / "x"))]).verdict == "accept"
        and b"no violation in" in err
    )


@pytest.mark.slow
def test_foreign_modules_are_not_imported(tmp_path: Path) -> None:
    """The working directory, which is also on PYTHONPATH, has a `types.py`, a `checker.py` and an
    `impl/`.
    """
    (tmp_path / "impl").mkdir()
    for name in ("types.py", "checker.py", "msgspec.py", "impl/host.py"):
        (tmp_path / name).write_text("raise SystemExit('not this one')")
    command = [
        sys.executable,
        "-P",
        "-c",
        "from spectrace.start import main; main()",
        "run",
        "paxos",
        "--duration",
        "500ms",
    ]
    command += ["--nodes", "1"]
    path = os.pathsep.join([str(tmp_path), str(ROOT / "checker"), str(ROOT / "impl")])
    done = subprocess.run(
        command,
        cwd=tmp_path,
        env={**os.environ, "PYTHONPATH": path},
        capture_output=True,
        text=True,
    )
    assert done.returncode == 0 and "Acceptor1 is up" in done.stdout, done.stderr


def kill_nodes(cluster: Running, folder: Path, seconds: float, seed: int) -> int:
    """Kills random nodes while clients send requests.  Returns the number of kills."""
    rng = random.Random(seed)
    end = time.monotonic() + seconds
    kills = 0
    served = load(json.loads((folder / "cluster.json").read_bytes())["spec"]).name in (
        "raft",
        "zab",
        "multi_paxos",
    )

    def ask() -> None:
        n = 0
        while served and time.monotonic() < end:
            try:
                Session(folder, 3).ask("put", f"k{(n := n + 1) % 5}", n)
            except Exception:  # the node may just have been killed
                continue

    asking = threading.Thread(target=ask)
    asking.start()
    while time.monotonic() < end:
        time.sleep(rng.uniform(0.1, 1.0))
        name = rng.choice(sorted(cluster.pids))
        try:
            os.kill(cluster.pids[name], signal.SIGKILL)
            kills += 1
        except ProcessLookupError:
            continue
    asking.join()
    return kills


@pytest.mark.verdict
@pytest.mark.slow
@pytest.mark.parametrize("size", ["100M", "200K"])
@pytest.mark.parametrize("name", ["raft", "zab", "etcd_raft", "multi_paxos"])
def test_the_record_is_valid_whichever_node_is_killed(name: str, size: str, tmp_path: Path) -> None:
    """For every kind of network, with and without rotated files."""
    folder = tmp_path / "data"
    record = tmp_path / "record.ndjson"
    with running(name, folder, "--record", str(record), "--record-size", size) as cluster:
        lines: list[str] = []

        def read() -> None:
            for line in cluster.process.stdout or ():
                cluster.note(line)
                lines.append(line)

        reading = threading.Thread(target=read, daemon=True)
        reading.start()
        while len(cluster.pids) < 2:
            time.sleep(0.1)
        assert kill_nodes(cluster, folder, 8, len(name)) > 3
        cluster.process.send_signal(signal.SIGINT)
        cluster.process.wait(60)
    assert not [line for line in lines if "stays down" in line or "lost data" in line]
    for files in ([record], sorted(folder.glob("*.ndjson"))):
        result = validate_record(load(name), [Log(str(f)) for f in files])
        assert result.verdict == "accept", (result.place, result.rejected)


@pytest.mark.slow
def test_records_can_be_switched_off(tmp_path: Path) -> None:
    plan = make_plan(load("paxos"), None, 1)
    options = ClusterOptions(
        spec="paxos", nodes=1, seconds=0.3, data=tmp_path, max_record_bytes=None
    )
    run_cluster(plan, options)
    assert not list(tmp_path.glob("*.ndjson")) and re.search(
        '"record":false', (tmp_path / "cluster.json").read_text()
    )
