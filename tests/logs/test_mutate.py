"""`spectrace mutate` agrees with `validate` on each changed log, and classifies the accepted
ones.
"""

from __future__ import annotations

import json
from collections import Counter
from pathlib import Path
from typing import Any
from unittest.mock import MagicMock

import pytest

import spectrace
from spectrace.cli import run
from spectrace.core.base.errors import UsageError
from spectrace.logs.api.mutate import mutate
from spectrace.logs.api.mutation_scores import Scores
from spectrace.logs.api.validate import validate
from spectrace.logs.files.lines import Log, LogLine
from spectrace.logs.mutation.mutants import Sampler, format_path, mutable_fields
from spectrace.logs.mutation.mutate import Mutation

TRACES = Path(__file__).parents[2] / "traces"
LOGS = {
    "two_phase_commit": ["two_phase_commit/accepted/commit.ndjson"],
    "paxos": ["paxos/accepted/two_proposers.ndjson"],
    "pysyncobj": ["pysyncobj/accepted/start.ndjson.gz"],
    "alternating_bit": ["alternating_bit/accepted/lossy.ndjson"],
}


def run_mutate(
    name: str,
    limit: int = 5,
    seed: int = 1,
    kinds: str = "field,drop,duplicate,swap",
    jobs: int = 1,
) -> Scores:
    logs = [str(TRACES / x) for x in LOGS[name]]
    return mutate(name, logs, kinds=kinds.split(","), limit=limit, seed=seed, jobs=jobs)


@pytest.mark.verdict
@pytest.mark.slow
@pytest.mark.parametrize("name", LOGS)
def test_outcomes_agree_with_validate(name: str, tmp_path: Path) -> None:
    (log,) = (Log(str(TRACES / x)) for x in LOGS[name])
    lines = list(log)
    folder = log.path.parents[1]
    seen = Counter[str]()
    for outcome in run_mutate(name, limit=2 if name == "pysyncobj" else 5).outcomes:
        (new,) = outcome.mutant.apply_to_files([lines])
        file = tmp_path / "log.ndjson"
        file.write_text("".join(json.dumps(x.data) + "\n" for x in new))
        try:
            verdict = validate(name, [str(file)], str(folder / "binding.toml"), None).data()[
                "verdict"
            ]
        except UsageError:
            verdict = "reject"
        assert (verdict == "reject") == (outcome.status == "rejected"), outcome
        seen[outcome.status] += 1
    assert seen["rejected"] >= 5


@pytest.mark.slow
def test_the_number_of_jobs_changes_no_result() -> None:
    one, two = (run_mutate("pysyncobj", jobs=n).data() for n in (1, 2))
    assert {**one, "seconds": 0} == {**two, "seconds": 0}
    assert one["fields"] != run_mutate("pysyncobj", seed=2).data()["fields"]


def test_unread_fields_count_against_the_score(tmp_path: Path) -> None:
    binding = tmp_path / "binding.toml"
    binding.write_text((TRACES / "two_phase_commit/binding.toml").read_text())
    rows = [json.loads(x) for x in (TRACES / LOGS["two_phase_commit"][0]).read_text().splitlines()]
    log = tmp_path / "log.ndjson"
    log.write_text("".join(json.dumps({**r, "note": n}) + "\n" for n, r in enumerate(rows)))
    answer = mutate(
        "two_phase_commit", [str(log)], str(binding), kinds=["field"], limit=200, seed=0, jobs=1
    )
    outcomes = {(outcome.mutant.field, outcome.status) for outcome in answer.outcomes}
    assert ("note", "unread") in outcomes and ("note", "rejected") not in outcomes
    assert ("state", "rejected") in outcomes and ("state", "unread") not in outcomes
    score = answer.data()["all"]
    assert score["not_equivalent"] == score["rejected"] + score["unread"]
    assert score["rejected_of_not_equivalent"] == round(
        score["rejected"] / score["not_equivalent"], 4
    )


@pytest.mark.verdict
def test_changes_that_break_an_agree_rule_are_rejected(tmp_path: Path) -> None:
    binding = tmp_path / "binding.toml"
    log = tmp_path / "log.ndjson"
    binding.write_text(
        (TRACES / "two_phase_commit/binding.toml").read_text()
        + "\n[[agree]]\nof = 'tx'\nfield = 'what'\n"
    )
    rows = [json.loads(x) for x in (TRACES / LOGS["two_phase_commit"][0]).read_text().splitlines()]
    for at, tx, what in ((1, 1, "x"), (2, 2, "y"), (4, 1, "x")):
        rows[at] |= {"tx": tx, "what": what}
    log.write_text("".join(json.dumps(x) + "\n" for x in rows))
    outcomes = mutate(
        "two_phase_commit", [str(log)], str(binding), kinds=["field"], limit=200, seed=1, jobs=1
    ).outcomes
    statuses = {
        (outcome.mutant.at, outcome.status)
        for outcome in outcomes
        if outcome.mutant.path == ("what",)
    }
    assert statuses == {(1, "rejected"), (2, "unread"), (4, "rejected")}


@pytest.mark.slow
def test_distances_are_counted_from_the_change() -> None:
    answer = run_mutate("pysyncobj", 60)
    # Changes of clocks are left out, because they reorder the events.
    fields = [
        outcome
        for outcome in answer.outcomes
        if outcome.mutant.kind == "field" and "vc" not in outcome.mutant.path
    ]
    place = {
        outcome.place: outcome
        for outcome in fields
        if outcome.status == "rejected" and outcome.distance == 0
    }
    assert len(place) > 20 and all(outcome.at == p for p, outcome in place.items())


def test_names_of_fields() -> None:
    line = {"a": {"b": 1}, "ops": [["set", 2], ["send", {"x": []}]]}
    assert [format_path(p) for p, _ in mutable_fields(line)] == [
        "a.b", "ops[][0]", "ops[][1]", "ops[]", "ops[][0]", "ops[][1].x", "ops[]", "ops"
    ]  # fmt: skip


@pytest.mark.slow
def test_a_changed_time_counts_as_read(tmp_path: Path) -> None:
    binding = tmp_path / "binding.toml"
    binding.write_text(
        (TRACES / "two_phase_commit/binding.toml").read_text() + "\n[order]\nby = 'time'\n"
    )
    rows = [json.loads(x) for x in (TRACES / LOGS["two_phase_commit"][0]).read_text().splitlines()]
    log = tmp_path / "log.ndjson"
    log.write_text("".join(json.dumps({**r, "ts": n}) + "\n" for n, r in enumerate(rows)))
    outcomes = mutate(
        "two_phase_commit", [str(log)], str(binding), kinds=["field"], limit=200, seed=0, jobs=1
    ).outcomes
    of_times = [outcome for outcome in outcomes if outcome.mutant.field == "ts"]
    assert {outcome.status for outcome in of_times if outcome.mutant.at > 0} == {"explained"}
    # the header is ignored, and needs no time
    assert {outcome.status for outcome in of_times if outcome.mutant.at == 0} == {"unread"}


@pytest.mark.verdict
def test_rows_keep_their_length_and_lists_do_not() -> None:
    """An array with the same length in all lines is taken as a tuple: mutants change its items, but
    not its length.
    """
    rows: list[dict[str, Any]] = [{"row": [1, n], "list": [7] * n} for n in range(1, 6)]
    lines = [LogLine("f", n, r) for n, r in enumerate(rows, 1)]
    drawn = Sampler([lines], 0, lambda _: False).draw("field", 100)
    assert {m.field for m in drawn if isinstance(m.old, list)} == {"list"}
    assert all(m.old != m.new for m in drawn)


@pytest.mark.slow
def test_changed_fields_of_a_trace_of_etcd_are_found() -> None:
    """The share is of all mutants, equivalent ones included."""
    log = str(TRACES / "etcd_raft/accepted/reconfigured.ndjson")
    score = mutate("etcd_raft", [log], kinds=["field"], limit=60, seed=1, jobs=1).data()["all"]
    assert score["rejected_of_all"] * score["within_3"] >= 0.95


def test_it_needs_a_log_that_is_accepted() -> None:
    bad = str(TRACES / "paxos/rejected/promise_lost.ndjson")
    with pytest.raises(UsageError, match=r"promise_lost.ndjson:8: the log is not accepted"):
        mutate("paxos", [bad], kinds=["field"], limit=5, seed=0, jobs=1)


def test_the_command(capfd: pytest.CaptureFixture[str]) -> None:
    log = str(TRACES / LOGS["two_phase_commit"][0])
    assert run(["mutate", "two_phase_commit", log, "--limit", "5", "--json", "--jobs", "1"]) == 0
    data = json.loads(capfd.readouterr().out)
    assert set(data["kinds"]) == {"field", "drop", "duplicate", "swap"}
    assert run(["mutate", "two_phase_commit", log, "--limit", "5", "--jobs", "1"]) == 0
    assert "that are not equivalent are rejected" in capfd.readouterr().out
    assert run(["mutate", "two_phase_commit", log, "--kinds", "fields"]) == 1
    assert "did you mean `field`" in capfd.readouterr().err


def test_ctrl_c_keeps_the_finished_mutants(monkeypatch: pytest.MonkeyPatch) -> None:
    run_batch = Mutation.outcomes
    finished: list[Any] = []

    def run_once(mutation: Mutation, mutants: list[Any]) -> list[Any]:
        if finished:
            raise KeyboardInterrupt
        finished.extend(run_batch(mutation, mutants))
        return finished

    monkeypatch.setattr(Mutation, "outcomes", run_once)
    folder = Path(__file__).parents[2] / "traces/paxos"
    log = folder / "accepted/two_proposers.ndjson"
    scores = spectrace.mutate("paxos", log, folder / "binding.toml", limit=2, jobs=1)
    assert (scores.verdict, scores.exit, scores.outcomes) == ("inconclusive", 130, finished)


def test_a_mutant_whose_validation_meets_a_limit_is_not_rejected() -> None:
    mutation, difference = MagicMock(), MagicMock()
    mutation.validation.with_lines().run().verdict = "inconclusive"
    mutation._make_outcome = lambda _, status: status
    assert Mutation._validate_whole_log(mutation, difference, None) == "inconclusive"
