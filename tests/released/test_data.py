"""Records, and folders of clusters that were stopped or killed, as releases wrote them.  Every
later version reads them.

Those of 0.1.0 (version 0) name their spec and do not have its text, so these tests also fail when a
shipped spec, or what a cluster needs beside it, changes without the old text being used.  Names
that begin with `v1_` are those of 0.2.0 (version 1).
"""

from __future__ import annotations

import json
from pathlib import Path

import pytest
from archives import DATA, unpack

from spectrace import load
from spectrace.conformance.logs.lines import Log
from spectrace.conformance.records.record import validate_record
from spectrace.conformance.records.versions import load_stored_model, texts_of_format_0
from spectrace_impl.runtime.cluster import launch
from spectrace_impl.runtime.plan import make_plan

# their instances have no crashes, so what a restart forgets may violate a property
FORGET = ("lock_server", "two_phase_commit")
QUICK_FOLDERS = ("killed_raft", "v1_raft")
RECORDS = sorted((DATA / "records").glob("*.gz"))
FOLDERS = sorted(p.name.removesuffix(".tar.xz") for p in (DATA / "folders").glob("*.tar.xz"))


@pytest.mark.parametrize("path", RECORDS, ids=lambda p: p.name.removesuffix(".ndjson.gz"))
def test_records_are_accepted(path: Path) -> None:
    name = path.name.removesuffix(".ndjson.gz").removeprefix("real_").removeprefix("v1_")
    found = validate_record(load(name), [Log(str(path))])
    assert found.verdict == "accept", (found.place, found.rejected)


def goes_on(name: str, where: Path) -> None:
    """A cluster starts again with what is on its disks, and what it then does is what the spec
    does.
    """
    folder = unpack("folders", name, where)
    spec = name.removeprefix("killed_").removeprefix("v1_")
    about = json.loads((folder / "cluster.json").read_bytes())
    plan = make_plan(load(spec), about["instance"], about["nodes"])
    said: list[str] = []
    record = where / "record.ndjson"
    found = launch(
        plan,
        about["spec"],
        about["instance"],
        (),
        about["nodes"],
        1.0,
        folder,
        record,
        False,
        said.append,
    )
    assert found["exit"] == 0, (found, said)
    assert sum("again, with what is on its disk" in x for x in said) == len(plan.addresses), said
    result = validate_record(load(spec), [Log(str(record))])
    broken = spec in FORGET and result.rejected is not None and result.rejected.about == "property"
    assert result.verdict == "accept" or broken, (result.place, result.rejected)


@pytest.mark.parametrize("name", QUICK_FOLDERS)
def test_a_folder_goes_on(name: str, tmp_path: Path) -> None:
    goes_on(name, tmp_path)


@pytest.mark.slow
@pytest.mark.parametrize("name", [n for n in FOLDERS if n not in QUICK_FOLDERS])
def test_the_other_folders_go_on(name: str, tmp_path: Path) -> None:
    goes_on(name, tmp_path)


def test_the_texts_that_they_were_made_with_can_be_read() -> None:
    for name, text in texts_of_format_0().items():
        assert load_stored_model(name, text, "the package").name == name


def test_a_shipped_spec_may_change(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """Data is held against the text that it was made with, not against the one that is shipped
    now.
    """
    text = texts_of_format_0()["paxos"]
    changed = tmp_path / "paxos" / "paxos.spec"
    changed.parent.mkdir()
    changed.write_text(text.replace("promised", "pledged"))
    monkeypatch.setattr("spectrace.base.spec_files.shipped_folder", lambda: tmp_path)
    test_records_are_accepted(DATA / "records" / "paxos.ndjson.gz")
    goes_on("killed_paxos", tmp_path)
