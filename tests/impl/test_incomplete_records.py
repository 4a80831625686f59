"""A damaged record of a violation never passes `--strict`, and a correct one is never rejected.

One run serves for both, since `validate -D` says which level is forbidden.
"""

import json
import os
import random
import shutil
from pathlib import Path

import pytest
from judgements import passes_despite
from tiers import chunks

import spectrace
from spectrace_impl.records.lines import COUNT, NO_COUNT
from spectrace_impl.runtime.cluster import ClusterOptions, run_cluster
from spectrace_impl.runtime.plan import make_plan

pytestmark = pytest.mark.verdict
TOP = 24
PUMP = """protocol pump
param top: int = {top}
param forbidden: int = -1
network {network}
message Level(n: 0..top)

single process Pump
    var level: 0..top = 0
    action Raise
        require level < top
        level += 1
        if level <= top - 6
            send Level(level)

single process Meter
    durable seen: 0..top = 0
    on Level(n)
        seen := max(seen, n)

invariant Allowed: level != forbidden
invariant Behind: seen <= level
liveness Noticed: level == top leads_to seen == top
terminal: level < top
instance one: top = {top}, not_checked "property Noticed"
"""
ROTATIONS = {"whole": 100 << 20, "two pieces": 10_000, "rotated": 5_000}


def write_spec(folder, network="set"):
    spec = folder / "pump.spec"
    spec.write_text(PUMP.format(top=TOP, network=network))
    spec.with_suffix(".run.toml").write_text('[timers]\nRaise = "1ms"\n')
    return spec


def run_nodes(spec, data, **keywords):
    """Runs the cluster until the pump is at the top."""
    plan = make_plan(spectrace.load(spec), None, None)
    for seconds in (0.3, 2, 20):
        options = ClusterOptions(spec=str(spec), data=data, seconds=seconds, check=True, **keywords)
        summary = run_cluster(plan, options)
        if summary.steps["Pump"] > TOP and summary.steps["Meter"] > 1:
            return summary
        shutil.rmtree(data)
    pytest.fail("the nodes take no steps")


def clip(rng, data):
    lines = data.splitlines(keepends=True)
    start = rng.randrange(len(lines))
    end = rng.choice([start + 1, len(lines)])
    lines[start:end] = [
        x[: rng.choice([0, rng.randrange(len(x))]) % max(1, len(x) - 1)] + b"\n"
        for x in lines[start:end]
    ]
    return b"".join(lines)


def zero(rng, data):
    start = rng.randrange(len(data))
    end = min(start + rng.randint(1, 900), len(data))
    return data[:start] + bytes(end - start) + data[end:]


def truncate(rng, data):
    return data[: rng.randrange(len(data))]


def drop_tail(rng, data):
    lines = data.splitlines(keepends=True)
    return b"".join(lines[: rng.randrange(len(lines))])


def damage(rng, files, folder):
    """Returns damaged copies, in any order."""
    folder.mkdir()
    copies = [shutil.copy(file, folder / file.name) for file in files]
    rng.shuffle(copies)
    for _ in range(rng.randint(1, 2)):
        how = rng.choice([clip, zero, truncate, drop_tail, drop_tail, None])
        file = rng.choice(copies)
        if how and file.read_bytes().strip():
            file.write_bytes(how(rng, file.read_bytes()) or b"\n")
        elif len(copies) > 1:
            copies.remove(file)
    return copies


def find_exit(spec, files, forbidden):
    try:
        return spectrace.validate(spec, files, sizes={"forbidden": forbidden}, strict=True).exit
    except spectrace.UsageError:
        return 1


def assert_damage_is_noticed(spec, files, rng, folder):
    for number in range(25):
        damaged = damage(rng, files, folder / str(number))
        assert find_exit(spec, damaged, -1) in (0, 1, 20), number
        assert find_exit(spec, damaged, rng.choice([2, TOP // 2, TOP])) != 0, number


@pytest.mark.slow
@pytest.mark.parametrize("chunk", chunks(6))
def test_damaged_records_of_a_simulation(chunk, tmp_path):
    rng = random.Random(chunk)
    spec = write_spec(tmp_path, rng.choice(["set", "bag", "fifo", "tcp"]))
    record = tmp_path / "run.ndjson"
    spectrace.run(spec, explore=0, duration=1, seed=chunk, record=record)
    assert (find_exit(spec, [record], -1), find_exit(spec, [record], TOP)) == (0, 14)
    assert_damage_is_noticed(spec, [record], rng, tmp_path)


@pytest.mark.slow
@pytest.mark.parametrize("chunk", chunks(4))
@pytest.mark.parametrize("rotation", ROTATIONS)
def test_damaged_records_of_real_nodes(rotation, chunk, tmp_path):
    networks = ["set", "fifo", "tcp", "bag"]
    spec = write_spec(tmp_path, networks[(chunk + list(ROTATIONS).index(rotation)) % 4])
    record = tmp_path / "merged.ndjson"
    summary = run_nodes(
        spec, tmp_path / "data", max_record_bytes=ROTATIONS[rotation], record=record
    )
    assert summary.exit == 0
    files = sorted(tmp_path.glob("data/*.ndjson*"))
    assert (len(files) == 2) == (rotation == "whole")
    if rotation == "whole":  # a gap hides no violation before it
        short = tmp_path / "short.ndjson"
        short.write_bytes(b"".join(files[1].read_bytes().splitlines(keepends=True)[:8]))
        assert [find_exit(spec, [files[0], short], level) for level in (1, -1)] == [14, 20]
    rng = random.Random(chunk)
    for name, given in {"nodes": files, "merged": [record]}.items():
        assert find_exit(spec, given, -1) == (20 if rotation == "rotated" else 0)
        assert find_exit(spec, given, 2) == (20 if rotation == "rotated" else 14)
        (tmp_path / name).mkdir()
        assert_damage_is_noticed(spec, given, rng, tmp_path / name)


def list_reasons(result):
    return {entry.subject: entry.reason for entry in result.not_checked}


@pytest.fixture(scope="module")
def simulated(tmp_path_factory):
    spec = write_spec(folder := tmp_path_factory.mktemp("pump"))
    spectrace.run(spec, explore=0, duration=1, sizes={"top": 9}, record=folder / "run.ndjson")
    return spec, (folder / "run.ndjson").read_bytes().splitlines(keepends=True)


@pytest.mark.slow
def test_joined_and_recoded_records_are_read_like_the_files(tmp_path):
    spec = write_spec(tmp_path)
    run_nodes(spec, tmp_path / "data", max_record_bytes=ROTATIONS["two pieces"])
    files = sorted((tmp_path / "data").glob("*.ndjson*"))
    expected = spectrace.validate(spec, files).data()
    joined = tmp_path / "all.ndjson"
    for encoding in ("utf-8", "utf-8-sig", "utf-16"):
        joined.write_bytes(b"".join(x.read_text().encode(encoding) for x in files))
        found = spectrace.validate(spec, joined).data()
        assert (found["verdict"], found["lines"]) == ("accept", expected["lines"])
    joined.write_bytes(files[0].read_bytes() * 2)
    with pytest.raises(spectrace.UsageError, match=r"all.ndjson:\d+ are not pieces of one record"):
        spectrace.validate(spec, joined)


def test_damage_is_named_with_its_line(simulated, tmp_path):
    spec, lines = simulated
    file = tmp_path / "run.ndjson"
    file.write_bytes(b"".join([*lines[:5], lines[5][:30] + b"\n", *lines[6:]]))
    with pytest.raises(spectrace.UsageError, match=r"run.ndjson:6: the record is damaged"):
        spectrace.validate(spec, file)
    file.write_bytes(b"".join([*lines[:5], lines[5][:30]]))
    result = spectrace.validate(spec, file)
    assert (result.verdict, result.data()["explained"]) == ("inconclusive", 4)
    assert "held in the recorded steps" in str(result)
    assert f"{file}:6 is cut off" in list_reasons(result)["missing lines"]
    assert f"{len(lines) - 5} lines should follow {file}:5" in list_reasons(result)["missing lines"]


def test_an_acceptance_keeps_the_sizes_and_says_what_is_unfinished(simulated, tmp_path):
    spec, lines = simulated
    file = tmp_path / "run.ndjson"
    file.write_bytes(b"".join(lines))
    result = spectrace.validate(spec, file, instance="one")
    assert "top = 9" in str(result) and "missing lines" not in list_reasons(result)
    assert result.data()["unfinished"] == [{"name": x, "ids": []} for x in ("terminal", "Noticed")]
    file.write_bytes(b"".join(lines[:6]))
    assert spectrace.validate(spec, file).data()["unfinished"] == []


@pytest.mark.slow
@pytest.mark.parametrize("loss", ["after a stop", "after a kill", "with the machine"])
def test_a_tail_that_a_power_cut_has_lost_is_a_gap(loss, tmp_path):
    spec, data = write_spec(tmp_path), tmp_path / "data"
    spec.write_text(spec.read_text().replace("seen <= level", "seen < top"))  # a restart resets it
    first = run_nodes(spec, data)
    assert "Noticed is still pending" in first.lines()
    file = data / "Pump.ndjson"
    header, *lines = file.read_bytes().splitlines(keepends=True)
    kept = lines[:4]
    if loss != "after a stop":  # the file was never closed, and no other node shows the loss
        kept = lines[:-2]
        count = 1 + len(lines if loss == "after a kill" else kept)
        header = COUNT.sub((b'%d,"open":true' % count).ljust(len(NO_COUNT)), header)
    file.write_bytes(header + b"".join(kept))
    if loss == "with the machine":
        os.utime(file, (0, 0))
    options = ClusterOptions(spec=str(spec), data=data, seconds=0.3, check=True)
    summary = run_cluster(make_plan(spectrace.load(spec), None, None), options)
    assert summary.exit == 0
    assert f"lost after {file}:{len(kept) + 1}" in list_reasons(summary.check)["missing lines"]


@pytest.mark.slow
def test_a_run_names_the_damage_of_its_folder(tmp_path):
    spec, data = write_spec(tmp_path), tmp_path / "data"
    run_nodes(spec, data)
    file = data / "Pump.ndjson"
    file.write_bytes(file.read_bytes().replace(b'{"n":9,', bytes(7)))
    options = ClusterOptions(
        spec=str(spec), data=data, seconds=0.1, check=True, record=tmp_path / "merged"
    )
    summary = run_cluster(make_plan(spectrace.load(spec), None, None), options)
    assert summary.exit == 1 and f"was not written: {file}:9" in summary.message
    reasons = list_reasons(summary.check)
    assert f"{file}:9: the record is damaged" in reasons["missing lines"] and "Behind" in reasons


@pytest.mark.slow
@pytest.mark.parametrize("network", ["set", "fifo"])
def test_a_torn_line_before_a_restart_is_a_gap(network, tmp_path):
    spec, data = write_spec(tmp_path, network), tmp_path / "data"
    spec.write_text(spec.read_text().replace("seen <= level", "seen < top"))
    run_nodes(spec, data)
    file = data / "Meter.ndjson"
    last = len(file.read_bytes().splitlines()) - 1
    options = ClusterOptions(spec=str(spec), data=data, seconds=0.3)
    run_cluster(make_plan(spectrace.load(spec), None, None), options)
    lines = file.read_bytes().splitlines(keepends=True)
    for rest in (lines[last][:40] + b"\n", b"\n", bytes(200)):
        file.write_bytes(b"".join([*lines[:last], rest, *lines[last + 1 :]]))
        result = spectrace.validate(spec, sorted(data.glob("*.ndjson")))
        # The properties are left out if another node has received a message of the lost step.
        gaps = "property Allowed", "property Behind", "event missing lines"
        assert result.exit == 20 and passes_despite(result, *gaps), str(result)
        assert f"lost after {file}:{last}" in list_reasons(result)["missing lines"]


def test_unfinished_numbers_are_named_by_their_type(tmp_path):
    spec, record = tmp_path / "lanes.spec", tmp_path / "run.ndjson"
    spec.write_text(
        "type Lane = 0..1\nprocess Lane\n    var laps: 0..999 = 0\n"
        "    action Lap\n        require laps < 999\n        laps += 1\n"
        "terminal: forall l: Lane. laps[l] == 999\ninstance two:\n"
    )
    spectrace.run(spec, duration=0.3, explore=0, record=record)
    result = spectrace.validate(spec, record)
    assert "Lane 0, Lane 1 have not finished" in str(result)
    assert result.data()["unfinished"] == [{"name": "terminal", "ids": ["0", "1"]}]


def test_a_receipt_on_another_connection_names_both_connections(tmp_path):
    spec = Path(__file__).parents[1] / "released" / "specs" / "dialling.spec"
    record = tmp_path / "run.ndjson"
    spectrace.run(spec, duration=1, explore=0, record=record)
    lines = [json.loads(line) for line in record.read_text().splitlines()]
    next(line["received"] for line in lines if line.get("received"))["connection"] = 1
    record.write_text("".join(json.dumps(line) + "\n" for line in lines))
    text = str(spectrace.validate(spec, record))
    assert "on connection 0, but is received as" in text and "on connection 1" in text


def test_a_property_that_needs_the_missing_part_says_so(tmp_path):
    spec = write_spec(tmp_path)
    spec.write_text(spec.read_text() + "invariant Sent: not sent Level(0)\n")
    record = tmp_path / "run.ndjson"
    spectrace.run(spec, explore=0, duration=0.01, seed=0, record=record)
    header = json.loads(record.read_text().splitlines()[0]) | {"part": True}
    resume = {"n": 2, "at": 0, "event": "resume", "clock": {}, "sent": [1, 0]}
    lines = header, resume | {"node": "Pump", "state": {"level": 0}}
    record.write_text("".join(json.dumps(line) + "\n" for line in lines))
    result = spectrace.validate(spec, record)
    reasons = {x.subject: x.reason for x in result.not_checked}
    assert (result.exit, reasons["Sent"]) == (20, "the record lacks a part of the run")
