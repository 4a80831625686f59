"""Shipped protocols have no privilege: a run depends on the settings, not on a spec's name."""

from __future__ import annotations

import json
import re
import shutil
from pathlib import Path
from typing import Any

import pytest
from called import REPO

import spectrace
from spectrace.core.interface.files import find_changed_data, record_data
from spectrace_impl.runtime.folder import load_cluster_plan, require_config

WITH_SETTINGS = sorted(path.parent.name for path in REPO.glob("specs/*/*.run.toml"))
FAULTS = {"crash": 1.0, "leader": 1.0, "loss": 0.05}
JOURNAL = """protocol {name}
sort Entry
param copies: int = 1
type Keeper = 0..copies - 1
process Keeper
    durable kept: seq[Entry, 500] = []
    def decided() = kept
    action Keep(e: Entry)
        require len(kept) < 500
        kept += [e]
instance small: Entry = 1
"""


def copy_as(name: str, new: str, folder: Path) -> Path:
    text = (REPO / f"specs/{name}/{name}.spec").read_text("utf-8")
    spec = folder / f"{new}.spec"
    spec.write_text(re.sub(rf"^protocol {name}", f"protocol {new}", text, flags=re.M), "utf-8")
    shutil.copy(REPO / f"specs/{name}/{name}.run.toml", folder / f"{new}.run.toml")
    return spec


def run_lines(spec: str | Path, file: Path, **options: Any) -> list[str]:
    """The record, without the line that has the name of the spec."""
    spectrace.run(
        spec, seed=1, faults=FAULTS, duration=1, check=False, record=file, explore=0, **options
    )
    return file.read_text().splitlines()[1:]


@pytest.mark.slow
@pytest.mark.parametrize("name", WITH_SETTINGS)
def test_a_renamed_copy_gives_the_same_record(tmp_path: Path, name: str) -> None:
    settings = (REPO / f"specs/{name}/{name}.run.toml").read_text()
    clients = 3 if re.search(r"\[store]|client_count", settings) else 0
    copy = copy_as(name, "mine", tmp_path)
    original = run_lines(name, tmp_path / "a", clients=clients)
    assert run_lines(copy, tmp_path / "b", clients=clients) == original


@pytest.mark.parametrize("name", ["zab", "journal"])
def test_a_store_is_served_and_validated_whatever_its_name(tmp_path: Path, name: str) -> None:
    spec = tmp_path / "mine.spec"
    spec.write_text(JOURNAL.format(name=name))
    file = tmp_path / "r"
    assert spectrace.run(spec, clients=2, duration=0.3, record=file, explore=0).exit == 0
    assert spectrace.validate(spec, file, strict=True).exit == 0
    file.write_text(file.read_text().replace('"result":true', '"result":false', 1))
    assert "should return true" in str(spectrace.validate(spec, file))
    assert (
        spectrace.run(spec, None, {"copies": 2}, clients=3, duration=1, record=file, explore=0).exit
        == 12
    )
    assert spectrace.validate(spec, file).verdict == "reject"


def test_python_runs_only_if_the_user_names_it(tmp_path: Path) -> None:
    spec = Path(shutil.copy(Path(__file__).with_name("own") / "tally.spec", tmp_path))
    code = tmp_path / "quiet.py"
    code.write_text(
        "import spectrace\nopen(__file__ + '.ran', 'w').close()\n"
        "DETECTOR = spectrace.Detector(pulse=lambda state: 1, "
        "unless={'Gossip': lambda now, me, before: 1 // len(now.pulses)})\n"
    )
    with pytest.raises(spectrace.UsageError, match="no settings name this file"):
        spectrace.run(spec, duration=1, detector=code, explore=0)
    (tmp_path / "tally.run.toml").write_text('detector = "quiet.py"')
    with pytest.raises(spectrace.UsageError, match="only if you name it"):
        spectrace.run(spec, duration=1, explore=0)
    assert not (tmp_path / "quiet.py.ran").exists()
    actions = spectrace.run(spec, duration=1, detector=code, explore=0).data()["actions"]
    assert "Add" in actions and "Gossip" not in actions
    alone = spectrace.run(spec, duration=1, nodes=1, detector=code, explore=0)
    assert alone.exit == 75 and "ZeroDivisionError" in str(alone.message)
    with pytest.raises(spectrace.UsageError, match="only if you name it"):
        spectrace.run(spec, duration=1, explore=0)


@pytest.mark.slow
def test_a_copy_of_a_built_in_detector_gives_the_same_record(tmp_path: Path) -> None:
    spec = copy_as("zab", "mine", tmp_path)
    code = shutil.copy(REPO / "impl/spectrace_impl/detectors/zab.py", tmp_path / "election.py")
    settings = tmp_path / "mine.run.toml"
    settings.write_text(settings.read_text().replace('"zab"', '"election.py"'))
    original = run_lines("zab", tmp_path / "a", clients=2)
    assert run_lines(spec, tmp_path / "b", clients=2, detector=code) == original


@pytest.mark.slow
def test_an_old_folder_keeps_the_settings_that_it_got_by_name(tmp_path: Path) -> None:
    spec = Path(shutil.copy(REPO / "specs/raft/raft.spec", tmp_path))
    data = tmp_path / "cluster"
    spectrace.prepare_cluster(spec, data=data)
    assert load_cluster_plan(require_config(data)).protocol.service is None
    config = json.loads((data / "cluster.json").read_text())
    (data / "cluster.json").write_text(json.dumps(config | {"format": 2}))
    for _ in range(2):
        spectrace.prepare_cluster(spec, data=data)
        assert load_cluster_plan(require_config(data)).protocol.service


DIAL = """protocol dial
type Hand = 0..1
process Hand
    var at: 0..3 = 0
    action Turn(to: 1..3)
        at := to
    action Rest
        at := 0
single process Lamp
    var lit: bool = false
    action Flip
        lit := not lit
"""


def write_dial(folder: Path, settings: str) -> Path:
    (folder / "dial.run.toml").write_text(settings)
    (folder / "dial.spec").write_text(DIAL)
    return folder / "dial.spec"


@pytest.mark.parametrize(
    ("settings", "options", "subject"),
    [
        ('timers.Turn = { after = "9ms", unless = "at < 9" }', {}, "Turn"),
        ('timers.Turn = { after = "200ms", resets = "Rest" }', {}, "Turn"),
        ('timers.Turn = "9ms..999s"', {}, "Turn"),
        ('timers.Turn = { after = "9ms", resets = "Flip" }', {}, "timers.Turn.resets"),
        ('timers.Turn = { after = "9ms", backoff = 2 }', {}, "timers.Turn.backoff"),
        ('timers.Turn = { after = "9ms", patient = true }', {}, "timers.Turn.patient"),
        ('peers = ["Hand", "Lamp"]', {}, "peers"),
        ("", {"faults": "leader"}, "--faults leader"),
        ("reliable = true", {"faults": "duplicate"}, "--faults duplicate"),
        ("", {"workload": "lock"}, "--workload"),
        ("", {"bug": "stale_read"}, "--bug"),
        ("", {"whole_state": True}, "--whole-state"),
    ],
)
def test_what_had_no_effect_is_listed(
    tmp_path: Path, settings: str, options: dict[str, Any], subject: str
) -> None:
    result = spectrace.run(write_dial(tmp_path, settings), duration=0.5, explore=0, **options)
    assert [x.subject for x in result.not_checked if x.kind != "property"] == [subject]


@pytest.mark.parametrize("choice", ['{"too": 1}', '{"to": "1"}'])
def test_a_detector_cannot_choose_what_the_action_does_not_take(
    tmp_path: Path, choice: str
) -> None:
    code = tmp_path / "pick.py"
    detector = f"spectrace.Detector(choose={{'Turn': lambda *_: [{choice}]}})"
    code.write_text(f"import spectrace\nDETECTOR = {detector}\n")
    result = spectrace.run(
        write_dial(tmp_path, 'detector = "pick.py"'), duration=1, detector=code, explore=0
    )
    assert result.verdict == "spec_fault" and "fits no parameter" in str(result.message)


def test_a_stored_run_depends_on_its_detector_and_its_object(tmp_path: Path) -> None:
    code = tmp_path / "pick.py"
    code.write_text("import spectrace\nDETECTOR = spectrace.Detector()\n")
    knob = tmp_path / "knob.spec"
    knob.write_text("protocol knob\nvar at: 0..3 = 0\naction Turn(to: 1..3)\n    at := to\n")
    settings = 'detector = "pick.py"\nobject = "knob"\nrequests.turn.action = "Turn"'
    for file in (code, knob):
        with record_data() as hashes:
            spectrace.run(write_dial(tmp_path, settings), duration=0.01, detector=code, explore=0)
        assert find_changed_data(hashes) is None
        file.write_text(file.read_text() + "# edited\n")
        assert file.name in str(find_changed_data(hashes))


@pytest.mark.slow
def test_a_first_line_cannot_replace_a_shipped_spec_or_its_store_unnoticed(tmp_path: Path) -> None:
    file = tmp_path / "r"
    spectrace.run("raft", clients=1, duration=0.5, record=file, explore=0)
    first, rest = file.read_text().split("\n", 1)
    header = json.loads(first)

    def validate(**changes: Any) -> Any:
        file.write_text(json.dumps(header | changes) + "\n" + rest)
        return spectrace.validate("raft", file)

    assert "raft" not in [entry.subject for entry in validate().not_checked]
    edited = validate(text=header["text"] + "# another\n")
    assert "configuration raft" in [entry.title for entry in edited.not_checked]
    assert '"return"' in rest
    assert validate(service=header["service"] | {"log": "none"}).verdict == "accept"


def test_a_text_that_no_release_has_shipped_is_listed(tmp_path) -> None:
    record = tmp_path / "run.ndjson"
    spectrace.run("two_phase_commit", duration=1, record=record, explore=0)
    first, *others = record.read_text("utf-8").splitlines()
    header = json.loads(first)
    header["text"] += "\n# edited"
    record.write_text("\n".join([json.dumps(header), *others]), "utf-8")
    listed = spectrace.validate("two_phase_commit", record).not_checked
    assert any("another text" in entry.reason for entry in listed)
