"""The logs in traces/*/accepted are accepted.

Those in rejected/ are rejected near the line that their header names.
"""

from __future__ import annotations

import gzip
import json
import re
from collections.abc import Sequence
from dataclasses import replace
from pathlib import Path
from typing import Any

import pytest

import spectrace
from spectrace.core.base.command_result import CommandResult
from spectrace.logs.api.validate import validate
from spectrace.logs.events.binding import load_binding
from spectrace.logs.files.lines import Log
from spectrace.logs.files.records import is_record
from spectrace.logs.validation.binding_files import find_binding
from spectrace_impl.records.result import RecordAnswer

TRACES = Path(__file__).parents[2] / "traces"
INSTANCES = {"hasty": "hasty"}
SKIPS = {"other_snapshot.ndjson.gz": ["CommitsWhatMatches"]}  # the real flaw comes before its own
MAX_DISTANCE = 3  # lines from the fault at which a rejection may come


def shipped_logs(kind: str) -> list[Path]:
    return sorted(p for p in TRACES.glob(f"*/{kind}/*") if ".ndjson" in p.name)


def header(path: Path) -> dict[str, Any]:
    data = path.read_bytes()
    text = gzip.decompress(data) if data[:2] == b"\x1f\x8b" else data
    return dict(json.loads(text.split(b"\n")[0]))


def answer(path: Path, skip: Sequence[str] = ()) -> CommandResult | RecordAnswer:
    shown = str(path.relative_to(TRACES.parent))
    if is_record(Log(shown)):
        return validate(path.parents[1].name, [shown], None, None)
    file = Path(find_binding(path.parents[1].name, [shown]))
    # relative, as long lines of a report are cut
    binding = load_binding(file.resolve().relative_to(TRACES.parent))
    binding = replace(binding, skip=[*skip, *SKIPS.get(path.name, ())])
    return validate(
        spectrace.load(binding.spec or path.parents[1].name),
        [shown],
        binding,
        INSTANCES.get(path.stem),
    )


@pytest.fixture(autouse=True)
def in_the_root_folder(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(TRACES.parent)


@pytest.mark.mostly_slow(every=16)
@pytest.mark.parametrize(
    "path", shipped_logs("accepted"), ids=lambda p: f"{p.parents[1].name}-{p.name}"
)
def test_accepted(path: Path) -> None:
    result = answer(path)
    result.strict = True
    assert result.exit == 0, result
    assert header(path)["header"]


@pytest.mark.slow
@pytest.mark.parametrize("path", shipped_logs("rejected"), ids=lambda p: f"{p.parts[-3]}-{p.name}")
def test_rejected(path: Path, snapshot: Any) -> None:
    result = answer(path)
    assert result.exit == 14
    at = int(result.data()["diagnosis"]["place"].split(":")[1].split("-")[0])
    assert abs(at - header(path)["line"]) <= MAX_DISTANCE
    lines = result.lines(False)
    assert len(lines) <= 40
    report = "\n".join(lines).replace(str(TRACES.parent) + "/", "")
    report = re.sub(r", (\d+ min )?[\d.]+ s$", "", report, flags=re.M)
    # edits of a spec shift its line numbers
    assert re.sub(r": line \d+: ", ": line N: ", report) == snapshot


def test_no_shipped_binding_skips_a_property() -> None:
    assert not [x for x in TRACES.glob("*/*.toml") if re.search(r"(?m)^skip\b", x.read_text())]


@pytest.mark.slow
def test_a_user_may_skip_a_known_flaw() -> None:
    result = answer(TRACES / "pysyncobj/rejected/compacted.ndjson.gz", ["CommitsWhatMatches"])
    result.strict = True
    assert result.exit == 0, result


@pytest.mark.slow
def test_the_instance_of_a_record_is_one_line_for_the_terminal_to_wrap(tmp_path: Path) -> None:
    record = tmp_path / "run.ndjson"
    spectrace.run("raft", duration=0.3, explore=0, record=record)
    [line] = [x for x in spectrace.validate("raft", record).verbose() if "instance small" in x]
    assert "batch = 64" in line
    assert line.endswith("Value = unbounded; network set, which allows loss and duplication")


def test_the_diagnosis_as_json() -> None:
    data = answer(TRACES / "paxos/rejected/promise_lost.ndjson").data()
    (difference,) = data["diagnosis"]["different"]
    assert difference["expression"] == "promised[acc]"
    assert (difference["spec"], difference["log"], difference["field"]) == (
        "0",
        "none",
        "set.promised",
    )
    assert json.loads(json.dumps(data)) == data


@pytest.mark.slow
@pytest.mark.parametrize(("index", "exit_code"), [(126, 0), (127, 14)])
def test_a_killed_process_may_have_sent_an_unlogged_message(
    index: int, exit_code: int, tmp_path: Path
) -> None:
    lines = gzip.decompress(
        (TRACES / "pysyncobj/accepted/killed.ndjson.gz").read_bytes()
    ).splitlines()
    receipt = next(
        i for i, x in enumerate(lines) if b'"mid":"n2.0.83"' in x and b'"ev":"recv"' in x
    )
    restart = next(i for i, x in enumerate(lines) if b'"ev":"restart"' in x and b'"node":"n2"' in x)
    before = [x for i, x in enumerate(lines[:receipt]) if i < restart or b'"node":"n2"' not in x]
    log = tmp_path / "log.ndjson"
    log.write_bytes(
        b"\n".join(
            [*before, lines[receipt].replace(b'"log_idx":126', f'"log_idx":{index}'.encode())]
        )
        + b"\n"
    )
    binding = load_binding("traces/pysyncobj/binding.toml")
    assert validate(spectrace.load("pysyncobj"), [str(log)], binding).exit == exit_code


@pytest.mark.slow
def test_the_diagram_shows_the_arguments_of_a_message() -> None:
    log = TRACES / "pysyncobj" / "rejected" / "answers_before_it_stores.ndjson.gz"
    assert "AppendEntries(term = 1" in validate("pysyncobj", log).picture().steps[-1].label
