"""The records and cluster folders that releases wrote can still be read.

Those of 0.1.0 (format 0) name their spec without including its text, so these tests also fail if a
shipped spec changes and its old text is not kept. Names that begin with `v1_` are from 0.2.0
(format 1), those with `v2_` from 0.5.0 (format 2, where an entry of a log has many commands), and
those with `v3_` from 0.6.0 (format 3, with a secret, checksums and names for long values).
`v3_typed_raft` is from 0.8.0, whose `cas` tells `true` from 1.
"""

from __future__ import annotations

import json
import re
import shutil
import sqlite3
from contextlib import closing
from pathlib import Path
from typing import Any

import pytest
from archives import DATA, unpack

from spectrace import drive, load, validate
from spectrace.core.spec.typed.values import Id
from spectrace.logs.files.lines import Log
from spectrace_impl.records.record import validate_record
from spectrace_impl.records.versions import load_stored_model, texts_of_format_0
from spectrace_impl.runtime.cluster import ClusterOptions, run_cluster
from spectrace_impl.runtime.folder import (
    ClusterConfig,
    find_free_ports,
    load_cluster_plan,
    prepare_folder,
    require_config,
)
from spectrace_impl.runtime.node.disk import DamageError
from spectrace_impl.runtime.node.recovery import open_disk
from spectrace_impl.runtime.plan import make_plan
from spectrace_impl.runtime.store.kv import StateMachine, decode_commands

pytestmark = pytest.mark.stored
# their instances have no crashes, so what a restart forgets may violate a property
WITHOUT_CRASHES = ("lock_server", "two_phase_commit")
QUICK_FOLDERS = ("killed_raft", "v1_raft")
NAME_PREFIX = re.compile(r"^(real_|killed_)?(v\d_)?(typed_)?")  # before the name of the spec
RECORDS = sorted((DATA / "records").glob("*.gz"))
FOLDERS = sorted(p.name.removesuffix(".tar.xz") for p in (DATA / "folders").glob("*.tar.xz"))


@pytest.mark.parametrize("path", RECORDS, ids=lambda p: p.name.removesuffix(".ndjson.gz"))
@pytest.mark.mostly_slow(every=8)
def test_records_are_accepted(path: Path) -> None:
    name = NAME_PREFIX.sub("", path.name.removesuffix(".ndjson.gz"))
    result = validate_record(load(name), [Log(str(path))])
    assert result.verdict == "accept", (result.place, result.rejected)


def test_a_record_with_a_specs_own_requests_is_accepted() -> None:
    result = validate(DATA.parent / "specs" / "stock.spec", DATA / "services" / "stock.ndjson.gz")
    assert result.verdict == "accept"


def test_a_record_of_format_4_with_faults_of_a_bag_is_accepted() -> None:
    result = validate(DATA.parent / "specs" / "notes.spec", DATA / "services" / "notes.ndjson.gz")
    assert result.verdict == "accept"


def test_a_record_with_sites_and_its_own_sizes_is_accepted() -> None:
    result = validate(DATA.parent / "specs" / "echo.spec", DATA / "services" / "echo.ndjson.gz")
    assert result.verdict == "accept"


@pytest.mark.parametrize("name", ["line", "real_line", "dialling", "real_dialling"])
def test_a_record_of_format_5_with_connections_is_accepted(name: str) -> None:
    spec = DATA.parent / "specs" / f"{name.removeprefix('real_')}.spec"
    result = validate(spec, DATA / "services" / f"{name}.ndjson.gz")
    assert result.verdict == "accept"


def test_a_record_of_format_6_is_accepted() -> None:
    record = DATA / "services" / "v6_dialling.ndjson.gz"
    assert validate(DATA.parent / "specs" / "dialling.spec", record).verdict == "accept"


@pytest.mark.slow
@pytest.mark.parametrize("name", ["line", "dialling"])
def test_a_folder_of_format_4_with_connections_restarts(name: str, tmp_path: Path) -> None:
    folder = unpack("services", f"tcp_{name}", tmp_path)
    spec = str(DATA.parent / "specs" / f"{name}.spec")
    metadata = choose_ports(folder)
    (folder / "cluster.json").write_text(json.dumps(metadata | {"spec": spec}))
    plan = load_cluster_plan(require_config(folder))
    options = ClusterOptions(spec=spec, define=metadata["define"], seconds=1.0, data=folder)
    messages: list[str] = []
    assert run_cluster(plan, options, messages.append).exit == 0
    assert sum("again, with what is on its disk" in x for x in messages) == 2
    assert validate(spec, sorted(folder.glob("*.ndjson"))).verdict == "accept"


def test_a_tour_is_validated_and_replayed(tmp_path: Path) -> None:
    specs = DATA.parent / "specs"
    tour = DATA / "tours" / "tour_000001.itf.json"
    assert validate(specs / "tickets.spec", tour).verdict == "accept"
    result = drive(f"{specs}/tickets_driver.py:Locked", replay=tour, saved=tmp_path)
    assert (result.verdict, result.steps) == ("accept", 4)


def choose_ports(folder: Path) -> dict[str, Any]:
    """Another test may have been given one of the stored ports. Returns the new cluster.json."""
    metadata: dict[str, Any] = json.loads((folder / "cluster.json").read_bytes())
    endpoints = metadata["endpoints"].values()
    for endpoint, port in zip(endpoints, find_free_ports(len(endpoints))):
        endpoint[1] = port
    (folder / "cluster.json").write_text(json.dumps(metadata))
    return metadata


def assert_restarts(name: str, parent: Path) -> None:
    """Restarts a cluster from its stored folder, and validates the record of its run."""
    folder = unpack("folders", name, parent)
    spec = NAME_PREFIX.sub("", name)
    metadata = choose_ports(folder)
    plan = make_plan(load(spec), metadata["instance"], metadata["nodes"])
    messages: list[str] = []
    record = parent / "record.ndjson"
    options = ClusterOptions(
        spec=metadata["spec"],
        instance=metadata["instance"],
        nodes=metadata["nodes"],
        seconds=1.0,
        data=folder,
        record=record,
    )
    summary = run_cluster(plan, options, messages.append)
    assert summary.exit == 0, (summary, messages)
    assert sum("again, with what is on its disk" in x for x in messages) == len(plan.addresses), (
        messages
    )
    result = validate_record(load(spec), [Log(str(record))])
    violates_property = (
        spec in WITHOUT_CRASHES
        and result.rejected is not None
        and result.rejected.about == "property"
    )
    assert result.verdict == "accept" or violates_property, (result.place, result.rejected)


@pytest.mark.parametrize("name", QUICK_FOLDERS)
@pytest.mark.slow
def test_a_cluster_restarts_from_its_folder(name: str, tmp_path: Path) -> None:
    assert_restarts(name, tmp_path)


@pytest.mark.slow
@pytest.mark.parametrize("name", [n for n in FOLDERS if n not in QUICK_FOLDERS])
def test_the_other_clusters_restart(name: str, tmp_path: Path) -> None:
    assert_restarts(name, tmp_path)


@pytest.mark.parametrize("name", ["raft", "v3_raft"])
def test_a_folder_opens_without_a_size_that_its_spec_has_lost(name: str, tmp_path: Path) -> None:
    folder = unpack("folders", name, tmp_path)
    stored = choose_ports(folder) | {"define": ["votes=3"]}
    (folder / "cluster.json").write_text(json.dumps(stored))
    plan = make_plan(load("raft"), stored["instance"], stored["nodes"])
    given = ClusterConfig(stored["spec"], stored["instance"], [], stored["nodes"], {})
    assert load_cluster_plan(prepare_folder(plan, folder, given)).addresses == plan.addresses


def test_a_typed_cas_that_has_failed_takes_no_effect(tmp_path: Path) -> None:
    """The log has `put k 1`, and then `cas k true x`."""
    folder = unpack("folders", "v3_typed_raft", tmp_path)
    plan = load_cluster_plan(require_config(folder))
    with closing(open_disk(folder, "Server2", plan, print)) as disk:
        log = disk.state()["log"]
    values = [x for entry in log for x in entry.values if isinstance(x, Id)]
    commands = [command for value in values for command in decode_commands(value)]
    machine = StateMachine()
    for command in commands:
        machine.apply(command)
    assert "cas" in [command.op for command in commands]
    assert machine.pairs == {"k": 1}


def test_a_released_database_gets_a_checksum_and_is_missed(tmp_path: Path) -> None:
    folder = unpack("folders", "v1_raft", tmp_path)
    plan = load_cluster_plan(require_config(folder))
    open_disk(folder, "Server1", plan, print).close()
    with closing(sqlite3.connect(folder / "Server1.db")) as db, db:
        db.execute("update vars set value = x'7f' where name = 'currentTerm'")
    with pytest.raises(DamageError, match="checksum"):
        open_disk(folder, "Server1", plan, print)
    for file in folder.glob("Server2.db*"):
        file.unlink()
    with pytest.raises(DamageError, match="is missing"):
        open_disk(folder, "Server2", plan, print)


@pytest.mark.slow
def test_the_specs_of_format_0_load() -> None:
    for name, text in texts_of_format_0().items():
        assert load_stored_model(name, text, "the package").name == name


@pytest.mark.slow
def test_a_shipped_spec_may_change(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """Data is validated against the text that it was made with, not the one shipped now."""
    text = texts_of_format_0()["paxos"]
    changed = tmp_path / "paxos" / "paxos.spec"
    changed.parent.mkdir()
    changed.write_text(text.replace("promised", "pledged"))
    shutil.copy(Path(load("paxos").source.name).with_suffix(".run.toml"), changed.parent)
    monkeypatch.setattr("spectrace.core.base.spec_files.shipped_folder", lambda: tmp_path)
    test_records_are_accepted(DATA / "records" / "paxos.ndjson.gz")
    assert_restarts("killed_paxos", tmp_path)
