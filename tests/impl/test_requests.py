"""A spec's own requests: simulated, in records, at real nodes, and in comparisons."""

from __future__ import annotations

import json
import os
import random
import re
import shutil
import subprocess
import sys
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from itertools import islice
from pathlib import Path
from typing import Any

import pytest
from called import REPO
from code_blocks import read_blocks

import spectrace
from spectrace_impl.runtime.simulation.api import plan_cluster

OWN = Path(__file__).with_name("own")
CASPAXOS = REPO / "examples/service/caspaxos.spec"
FAULTS = {"crash": 1.0, "partition": 1.5, "loss": 0.05, "duplicate": 0.05, "torn": 0.5}
PROTOCOLS = ["ring", "tally", "bank", "abd", "caspaxos"]


@pytest.fixture(scope="module")
def specs(tmp_path_factory: pytest.TempPathFactory) -> dict[str, Path]:
    """By name. `ring` is the protocol of the guide."""
    folder = tmp_path_factory.mktemp("guide")
    for block in read_blocks(REPO / "docs/how-to/run.md"):
        if block.title or block.spec_name:
            (folder / (block.title or f"{block.spec_name}.spec")).write_text(block.text, "utf-8")
    return {path.stem: path for path in [folder / "ring.spec", CASPAXOS, *OWN.glob("*.spec")]}


def with_settings(spec: Path, folder: Path, text: str) -> Path:
    (folder / f"{spec.stem}.run.toml").write_text(text)
    return Path(shutil.copy(spec, folder))


def record(spec: Path, file: Path, **options: Any) -> tuple[Any, list[dict[str, Any]]]:
    result = spectrace.run(
        spec, record=file, explore=0, **{"clients": 3, "duration": 0.5, **options}
    )
    return result, [json.loads(line) for line in file.read_text().splitlines()]


def validate(spec: Path, file: Path, lines: list[dict[str, Any]]) -> Any:
    file.write_text("".join(json.dumps(x | {"n": n}) + "\n" for n, x in enumerate(lines, 1)))
    return spectrace.validate(spec, file)


def replies(lines: list[dict[str, Any]]) -> Iterator[tuple[dict[str, Any], dict[str, Any]]]:
    """The `invoke` and the `return` of each answered request."""
    begun = {}
    for line in lines:
        if line["event"] == "invoke":
            begun[line["client"], line["number"]] = line
        elif line["event"] == "return" and "status" not in line:
            yield begun[line["client"], line["number"]], line


# ── simulated ──


def test_a_counter_replies_with_what_its_replica_has(tmp_path: Path) -> None:
    _, lines = record(OWN / "tally.spec", tmp_path / "r", nodes=1, clients=1)
    total = 0
    for call, reply in replies(lines):
        total += sum(call["args"])
        assert reply.get("result") == (total if call["op"] == "read" else None)
    assert total > 0


def test_a_result_parameter_is_computed_whatever_its_range(tmp_path: Path) -> None:
    spec = tmp_path / "meter.spec"
    spec.write_text(
        "protocol meter\nsingle process Meter\n    durable level: 0..1000000 = 500\n"
        "    action Raise(by: 1..9, result: 0..1000000)\n"
        "        require level < 9000 and result == level + by\n        level := result\n"
    )
    (tmp_path / "meter.run.toml").write_text('requests.raise.action = "Raise"')
    _, lines = record(spec, tmp_path / "r", clients=1)
    level = 500
    for call, reply in replies(lines):
        level += call["args"][0]
        assert reply["result"] == level
    assert level > 500


def test_a_request_without_any_reply_is_listed(tmp_path: Path) -> None:
    text = 'requests.add = { action = "Add", reply = { when = "total() < 0" } }'
    result = spectrace.run(
        with_settings(OWN / "tally.spec", tmp_path, text), clients=1, duration=1, explore=0
    )
    assert [entry.title for entry in result.not_checked] == ["action add"]


def test_a_result_becomes_the_argument_of_the_next_request(tmp_path: Path) -> None:
    _, lines = record(OWN / "bank.spec", tmp_path / "r", clients=1)
    answered = list(replies(lines))
    assert {call["op"] for call, _ in answered} == {"begin", "commit", "abort", "outcome"}
    current = None
    for call, reply in answered:
        current = reply["result"] if call["op"] == "begin" else current
        assert call["args"] in ([], [current])


@pytest.mark.slow
def test_stale_reads_violate_the_object_in_the_run_and_in_its_record(tmp_path: Path) -> None:
    text = 'object = "counter"\n' + (OWN / "tally.run.toml").read_text()
    spec = with_settings(OWN / "tally.spec", tmp_path, text)
    result, lines = record(spec, tmp_path / "r")
    assert (result.exit, result.property) == (12, "Linearizable")
    rejected = validate(spec, tmp_path / "r", lines)
    assert rejected.data()["diagnosis"]["property"] == "Linearizable"
    with pytest.raises(spectrace.UsageError, match="own requests"):
        spectrace.linearizable(tmp_path / "r")
    assert record(spec, tmp_path / "alone", nodes=1)[0].exit == 0
    unused = spectrace.run(spec, duration=0.1, strict=True, explore=0)
    assert (unused.exit, [x.subject for x in unused.not_checked]) == (20, ["Linearizable"])


def forge(lines: list[dict[str, Any]], rng: random.Random) -> list[dict[str, Any]]:
    """A copy of a record in which one request is told wrongly."""
    lines = json.loads(json.dumps(lines))
    call, reply = rng.choice(list(replies(lines)))
    match rng.choice(["result", "status", "twice", "unasked", "early", "node"]):
        case "result":
            reply["result"] = 10**6 if type(reply.get("result")) is int else "forged"
        case "status":
            reply["status"] = "fail"
        case "twice":
            lines.insert(lines.index(reply), reply)
        case "unasked":
            lines.remove(call)
        case "early":
            lines.remove(reply)
            lines.insert(lines.index(call), reply | {"at": call["at"]})
        case "node":
            reply["node"] = next(name for name in lines[0]["nodes"] if name != reply["node"])
    return lines


@pytest.mark.slow
def test_forged_replies_are_rejected(tmp_path: Path) -> None:
    _, lines = record(OWN / "tally.spec", tmp_path / "r", duration=0.2)
    rng = random.Random(0)
    for _ in range(10):
        assert validate(OWN / "tally.spec", tmp_path / "f", forge(lines, rng)).verdict == "reject"
    added = next(line for line in lines if line.get("op") == "add")
    added["args"] = [added["args"][0] % 5 + 1]
    assert "gives `n` another value" in str(validate(OWN / "tally.spec", tmp_path / "f", lines))


def test_the_settings_beside_the_spec_count_before_the_first_line(tmp_path: Path) -> None:
    text = 'object = "counter"\n' + (OWN / "tally.run.toml").read_text()
    spec = with_settings(OWN / "tally.spec", tmp_path, text)
    _, lines = record(spec, tmp_path / "r", duration=0.2)
    bare = [lines[0] | {"settings": {}}, *lines[1:]]
    assert "with other settings" in str(validate(spec, tmp_path / "f", bare))
    del lines[0]["settings"]["object"]
    assert "with other settings" in str(validate(spec, tmp_path / "f", lines))
    lines[0]["settings"]["requests"]["read"]["reply"] = "0"
    for call, reply in replies(lines):
        reply |= {"result": 0} if call["op"] == "read" else {}
    assert "should return" in str(validate(OWN / "tally.spec", tmp_path / "f", lines))
    (tmp_path / "tally.run.toml").unlink()
    assert validate(spec, tmp_path / "f", lines).verdict == "accept"


def test_data_takes_no_size() -> None:
    with pytest.raises(spectrace.UsageError, match="`Value` carries data"):
        spectrace.run(OWN / "abd.spec", None, {"Value": 2}, clients=1, duration=0.1, explore=0)


@pytest.mark.slow
def test_a_read_that_does_not_write_back_is_noticed() -> None:
    options: dict[str, Any] = {"clients": 3, "duration": 10, "check": False}
    sizes = {"write_back": False}
    runs = (spectrace.run(OWN / "abd.spec", None, sizes, seed=n, **options) for n in range(6))
    failures = (run for run in runs if run.property == "Linearizable")
    assert len(list(islice(failures, 2))) == 2


@pytest.mark.verdict
@pytest.mark.slow
@pytest.mark.parametrize("seed", [0, *(pytest.param(n, marks=pytest.mark.long) for n in (1, 2, 3))])
@pytest.mark.parametrize("name", PROTOCOLS)
def test_runs_under_faults_validate_and_forgeries_do_not(
    specs: dict[str, Path], tmp_path: Path, name: str, seed: int
) -> None:
    nodes = 3 if name == "caspaxos" else None
    options = {"seed": seed, "faults": FAULTS, "duration": 2, "nodes": nodes}
    result, lines = record(specs[name], tmp_path / "r", **options)
    assert result.verdict == "nothing_found" and len(list(replies(lines))) > 5
    assert "Linearizable" not in [entry.subject for entry in result.not_checked]
    assert validate(specs[name], tmp_path / "r", lines).verdict == "accept"
    rng = random.Random(seed)
    for _ in range(6):
        assert validate(specs[name], tmp_path / "f", forge(lines, rng)).verdict == "reject"


@pytest.mark.slow
@pytest.mark.parametrize(
    ("name", "sizes"), [("ring", {"tokens": 2}), ("caspaxos", {"promises": False, "servers": 3})]
)
def test_clients_notice_a_broken_protocol(
    specs: dict[str, Path], name: str, sizes: dict[str, Any]
) -> None:
    result = spectrace.run(specs[name], None, sizes, clients=6, duration=5, check=False, explore=0)
    assert (result.exit, result.property) == (12, "Linearizable")


def test_data_is_any_json_value() -> None:
    interface = plan_cluster(spectrace.load(OWN / "abd.spec"), None, None, {}).protocol.interface
    assert interface
    given = ["", "7", 7, 7.5, True, 1, "é\n", [], [None], {"b": 1, "a": [2]}, 1 << 80, "x" * 9000]
    calls = [interface.read_call("write", [value], {}) for value in given]
    assert len({arguments["value"] for _, arguments in calls}) == len(given)
    assert [interface.write_arguments(*call)[0] for call in calls] == given
    assert interface.read_call("write", [], {"value": {"a": [2], "b": 1}}) == calls[-3]
    for wrong in ([None], ["x" * 20_000], [float("nan")], [], [1, 2]):
        with pytest.raises(spectrace.UsageError):
            interface.read_call("write", wrong, {})


ADD = '[requests.add]\naction = "Add"\n'


@pytest.mark.parametrize(
    ("text", "message"),
    [
        ('[requests.add]\naction = "Ad"', ":2: there is no action `Ad`"),
        (ADD + "replay = 1", ":3: there is no key `replay`"),
        (ADD + 'reply = "totl()"', ":3: requests.add.reply.value: "),
        (ADD + 'reply = { when = "total()" }', "this is not a condition"),
        (ADD + 'reply = { step = "on Count" }', "there is no step of Replica `on Count`"),
        (ADD + 'reply = "request.m"', "requests.add.reply.value"),
        (ADD + 'arguments = ["m"]', "neither a parameter of the action"),
        (ADD + 'given = { n = "true" }', "requests.add.given.n"),
        (ADD + "idempotent = 1", "this is not true or false"),
        (ADD + '[timers]\nAdd = "1s"', "clients call this action"),
        ("[requests.add]", "needs an `action`"),
        ('object = "counter"', ":1: object: this needs a table [requests.NAME]"),
        ('object = "countr"\n' + ADD, ":1: object: there is no object `countr`"),
        ('object = "mutex"\n' + ADD, "has no operation `add`"),
        ('data = "Replica"\n' + ADD, "identifies nodes"),
        ('workload = ["ad"]\n' + ADD, "there is no request `ad`"),
    ],
)
def test_mistakes_in_the_settings(tmp_path: Path, text: str, message: str) -> None:
    with pytest.raises(spectrace.UsageError, match=re.escape(message)):
        spectrace.run(with_settings(OWN / "tally.spec", tmp_path, text), duration=0.01, explore=0)


# ── measured ──


@pytest.mark.slow
def test_comparisons_count_the_costs_of_a_request(specs: dict[str, Path]) -> None:
    options: dict[str, Any] = {"seed": 0, "condition": ["one_client", "stops"], "jobs": 1}
    result = spectrace.compare(specs["caspaxos"], specs["tally"], **options)
    # two round trips to two other servers, and one of the client
    assert result.values("one_client", "rounds") == {"caspaxos": [6], "tally": [2]}
    assert result.values("one_client", "messages") == {"caspaxos": [8], "tally": [0]}
    assert result.values("stops", "survived") == {"caspaxos": [1], "tally": [2]}


# ── real ──


@contextmanager
def cluster(spec: Path, folder: Path, *flags: str) -> Iterator[dict[str, int]]:
    """Runs three nodes, and yields their process numbers."""
    command = [sys.executable, "-m", "spectrace", "run", str(spec), "--data", str(folder), *flags]
    environment = os.environ | {"PYTHONPATH": os.pathsep.join(sys.path)}
    with subprocess.Popen(command, stdout=subprocess.PIPE, text=True, env=environment) as process:
        assert process.stdout
        try:
            pids: dict[str, int] = {}
            while len(pids) < 3:
                line = process.stdout.readline()
                assert line
                if up := re.match(r"(\S+) is up, process (\d+)", line):
                    pids[up[1]] = int(up[2])
            yield pids
        finally:
            process.terminate()
            process.communicate()


@pytest.mark.slow
def test_the_lock_of_the_guide_survives_a_kill(specs: dict[str, Path], tmp_path: Path) -> None:
    data = tmp_path / "cluster"
    with cluster(specs["ring"], data, "--record", str(tmp_path / "r")) as pids:
        with spectrace.Client(data, node="Node-1", timeout=60) as holder:
            assert holder.call("acquire") is None
            os.kill(pids["Node-1"], 9)
            with pytest.raises(spectrace.NoReplyError):
                spectrace.client(["acquire"], data=data, node="Node-2", timeout=2)
            with pytest.raises(spectrace.UsageError, match="no node takes"):
                spectrace.client(["release"], data=data, node="Node-0", timeout=0.3)
            holder.call("release")
        assert spectrace.client(["release"], data=data, node="Node-2", timeout=60).exit == 0
    result = spectrace.validate(specs["ring"], tmp_path / "r")
    assert result.verdict == "accept" and not result.not_checked


@pytest.mark.slow
def test_a_real_register_carries_data(tmp_path: Path) -> None:
    data = tmp_path / "cluster"
    value = {"text": "x" * 2000, "list": [1, None]}
    with cluster(CASPAXOS, data, "--nodes", "3", "--record", str(tmp_path / "r")):
        with spectrace.Client(data, timeout=60) as client:
            assert client.call("read") is None
            for _ in range(20):  # on a busy machine, a server may give up
                with suppress(spectrace.NoReplyError):
                    client.call("write", new=value)
                    break
            with pytest.raises(spectrace.UsageError, match="not the arguments"):
                client.call("cas", 1)
        assert spectrace.client(["read"], data=data, node="Server-2", timeout=60).result == value
    assert spectrace.validate(CASPAXOS, sorted(data.glob("*.ndjson"))).verdict == "accept"
    lines = [json.loads(line) for line in (tmp_path / "r").read_text().splitlines()]
    list(replies(lines))[-1][1]["result"] = "forged"
    (tmp_path / "f").write_text("".join(json.dumps(line) + "\n" for line in lines))
    assert "should return" in str(spectrace.validate(CASPAXOS, tmp_path / "f"))
