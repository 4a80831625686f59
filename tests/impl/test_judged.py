"""A run and its record satisfy the properties that `check` proves for all states."""

from __future__ import annotations

import json
import re
from pathlib import Path
from typing import Any

import pytest

import spectrace
from spectrace.cli import run
from spectrace.core.base.source import Source
from spectrace.core.spec.language.load import load_model
from spectrace.logs.files.lines import Log
from spectrace_impl.records.record import validate_record

# `flying` counts the messages in the network by hand.
TEXT = """
protocol counted
network {network}
message Ask(n: 1..3)
message Tell(n: 1..3)

ghost flying: 0..6 = 0

single process A
    var n: 0..3 = 0
    var told: 0..3 = 0

    action Go
        require n < 3
        n := n + 1
        flying := flying + 1
        send Ask(n)

    on Tell(k)
        {tell}
        require k == told + 1
        told := k
        flying := flying - {left}

single process B
    var m: 0..3 = 0

    on Ask(k)
        {ask}
        require k == m + 1
        m := k
        flying := flying + 1 - {left}
        send Tell(k)

invariant Counted: in_flight == flying
invariant Less: in_flight <= {most}
invariant There: (exists k: 1..3. sent Ask(k)) implies in_flight > 0
step Little: flying' <= in_flight + 1
terminal: told == 3

instance one:
    expect holds
"""
CASES = {
    "bag": {"network": "bag capacity 6", "left": 1, "most": 3},
    "fifo": {"network": "fifo capacity 6", "left": 1, "most": 3},
    "set": {"network": "set", "left": 0, "most": 6},
    "useless": {
        "network": "set",
        "left": 1,
        "most": 3,
        "tell": "discard k <= told",
        "ask": "discard k <= m",
    },
}


@pytest.mark.mostly_slow(every=3)
@pytest.mark.parametrize("case", CASES)
def test_in_flight_means_the_same_in_a_run_and_in_an_instance(
    case: str, simulate: Any, tmp_path: Path
) -> None:
    text = TEXT.format(**{"ask": "require true", "tell": "require true", **CASES[case]})
    spec = tmp_path / "counted.spec"
    record = tmp_path / "record.ndjson"
    spec.write_text(text)
    assert spectrace.check(spec).verdict == "holds"
    for seed in range(3):
        outcome, lines, _ = simulate(
            str(spec), seed=seed, faults="loss,duplicate,delay,partition=1"
        )
        assert outcome.finding is None and outcome.counts["on Tell"] > 0
        record.write_bytes(lines)
        result = validate_record(load_model(Source("counted", text)), [Log(str(record))])
        assert result.verdict == "accept", result.rejected
    spec.write_text(text.replace(f"<= {CASES[case]['most']}", "<= 0"))
    outcome, _, _ = simulate(str(spec))
    assert outcome.finding and outcome.finding.name == "Less"


WITHDRAWN = """
protocol withdrawn
network set
message M(n: 0..1)
single process P
    var started: bool = false
    var phase: 0..3 = 0
    action Go
        require phase == 0
        started := true
        phase := 1
        send M(0)
    action Close
        require phase == 1
        phase := 2
    action Again
        require phase == 2
        phase := 3
        send M(1)
    on M(n)
        discard n == 0 and phase > 1
"""


def test_a_step_that_only_discards_a_message_can_violate_an_invariant(
    simulate: Any, tmp_path: Path
) -> None:
    """After `Close`, and only until `Again`, no message is in the network."""
    spec = tmp_path / "withdrawn.spec"
    spec.write_text(WITHDRAWN)
    record = tmp_path / "record.ndjson"
    record.write_bytes(simulate(str(spec))[1])
    spec.write_text(WITHDRAWN + "invariant Sent: started implies sent M(_)\n")
    assert spectrace.check(spec).property == "Sent"
    assert simulate(str(spec))[0].finding.name == "Sent"
    assert "Sent is violated after this step" in str(spectrace.validate(spec, record))


def test_a_run_shows_its_counterexample(capsys: Any) -> None:
    """The last step shown is the one that violates the property."""
    argv = [
        "run",
        "two_phase_commit",
        "-i",
        "forgetful",
        "--simulate",
        "--seed",
        "5",
        "--faults",
        "crash=2",
    ]
    assert run(argv) == 12
    lines = capsys.readouterr().out.splitlines()
    assert "initially" in lines and "PreparedWaits is violated" in lines[1]
    assert "crashes and restarts" in lines[-4] and re.fullmatch(
        r" +rm_state\[RM\d\]: \w+ → working", lines[-3]
    )
    assert run([*argv, "--json"]) == 12
    trace = json.loads(capsys.readouterr().out)["trace"]
    assert (
        trace[0]["state"].keys() == {"tm", "ready", "rm_state"}
        and trace[-1]["label"] == lines[-4].split("  ", 1)[1]
    )
