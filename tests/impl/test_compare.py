"""Comparisons: what is measured, and which differences are claimed."""

from __future__ import annotations

import re
import textwrap
from collections.abc import Generator, Iterable
from pathlib import Path
from typing import Any

import pytest
from called import REPO
from shipped import load

import spectrace
from spectrace.experiments.sweeps import pool
from spectrace.experiments.sweeps.kind import SweepRun
from spectrace.experiments.sweeps.worker import measure_run
from spectrace_impl.compare.differences import find_significant, format_ranking
from spectrace_impl.compare.spec import (
    ToleranceSearch,
    count_spec_lines,
    decode_tolerances,
    measure_spec,
)

VOTES = """\
protocol votes
sort Node
network set
message Vote
process Node
    var voted: bool = false
    var heard: set[Node] = {}
    def decided() = heard == Node
    action Go
        require not voted
        voted := true
        send Vote
    on Vote from n
        heard += {n}
invariant Few: forall n: Node. len(heard[n]) <= len(Node)
terminal: true
instance three: Node = 3
"""


def figures(spec: str, condition: str, seed: int = 1) -> dict[str, Any]:
    row = measure_run(
        load(spec),
        SweepRun("compare", spec, settings={"condition": condition, "seed": seed, "nodes": 3}),
    )
    assert row["verdict"] == "nothing_found", row
    return row


@pytest.mark.parametrize(
    ("spec", "messages", "syncs"), [("raft", 8, 3), ("zab", 6, 3), ("multi_paxos", 10, 6)]
)
def test_costs_of_a_request(spec: str, messages: int, syncs: int) -> None:
    """A request takes 4 delays: to the leader, to the followers, back, and to the client.  Zab
    needs a proposal, an acknowledgement and a commit for each of 2 followers.  Raft also
    acknowledges the commit.  Acceptors of Multi-Paxos answer all proposers.
    """
    row = figures(spec, "one_client")
    assert (row["rounds"], row["messages"], row["syncs"]) == (4, messages, syncs)
    assert 0 < row["busiest"] <= messages and row["bytes"] > 100


@pytest.mark.slow
def test_time_without_service() -> None:
    """Clients notice only if the leader stops: then nobody answers until another one is elected."""
    assert figures("raft", "node_stops")["silence"] < 15
    row = figures("raft", "leader_stops")
    assert (
        25 < row["silence"] < 300
        and row["latency"] < 10 < row["latency_99"]
        and row["unanswered"] == 0
    )
    assert row == figures("raft", "leader_stops") | {n: row[n] for n in ("seconds", "started")}


@pytest.mark.slow
def test_how_many_machines_may_stop() -> None:
    assert figures("zab", "stops")["survived"] == 1


def test_only_significant_differences_are_reported() -> None:
    same = [5.0, 5.3, 4.9, 5.1, 5.2, 4.8]
    higher = [7.0, 7.3, 6.9, 7.1, 7.2, 6.8]
    rows = {
        "x": {"a": higher, "b": same, "c": [v + 0.01 for v in same]},
        "y": {"a": same[:2], "b": higher[:2], "c": []},
    }
    assert find_significant(rows) == {("x", "b", "a"), ("x", "c", "a")}
    assert not find_significant({"x": {"a": [4.0] * 9, "b": [4.0] * 9}})


def test_format_ranking() -> None:
    assert format_ranking("bca", {("b", "a"), ("c", "a")}) == "b, c < a"
    assert format_ranking("abc", {("a", "c")}) == "a < c"
    assert format_ranking("abc", set()) == ""


@pytest.mark.slow
def test_what_a_spec_tolerates() -> None:
    """Two-phase commit stays consistent, but blocks if any process stops."""
    model = load("two_phase_commit")
    metrics = measure_spec(model)
    assert (metrics["proof"], metrics["orbits"]) == ("yes", 80) and count_spec_lines(
        model
    ) == metrics["lines"] < 60
    tolerated = {
        (name, t.fault): t for t in decode_tolerances(metrics["tolerates"]) for name in t.properties
    }
    assert (
        tolerated["Consistent", "stop"].most == {"TM": 1, "RM": 3}
        and not tolerated["Consistent", "stop"].breaks
    )
    assert (
        tolerated["Consistent", "crash"].most == {"TM": 2, "RM": 2}
        and not tolerated["Consistent", "crash"].breaks
    )
    assert tolerated["Decided", "stop"].breaks == {"TM": 1, "RM": 1}


@pytest.mark.slow
@pytest.mark.parametrize("unfinished", ["TM", "RM"])
def test_an_unfinished_search_shows_no_tolerance(
    monkeypatch: pytest.MonkeyPatch, unfinished: str
) -> None:
    """One stop of either kind breaks `Decided`, so it must not seem to tolerate them."""
    explore = ToleranceSearch._explore

    def give_up(search: ToleranceSearch, instance: str, fault: str, budgets: dict, names: list):
        return (
            None
            if set(budgets) == {unfinished}
            else explore(search, instance, fault, budgets, names)
        )

    monkeypatch.setattr(ToleranceSearch, "_explore", give_up)
    found = ToleranceSearch(load("two_phase_commit"), float("inf")).run()
    tolerant = {name for each in found for name in each.properties}
    assert "Consistent" in tolerant
    assert "Decided" not in tolerant


@pytest.fixture
def here(monkeypatch: pytest.MonkeyPatch) -> None:
    """Executes runs in this process instead of in workers."""

    def run(
        self: pool.WorkerPool, tasks: Iterable[pool.Task]
    ) -> Generator[tuple[str, SweepRun, dict[str, Any]]]:
        yield from ((key, run, measure_run(self.models[run.source], run)) for key, run in tasks)

    monkeypatch.setattr(pool.WorkerPool, "run", run)


@pytest.mark.slow
@pytest.mark.usefixtures("here")
def test_table() -> None:
    comparison = spectrace.compare("raft", "zab", seed=range(1, 6), condition=["one_client"])
    assert comparison.verdict == "done" and comparison.exit == 0 and len(comparison) == 10
    ((title, (head, *rows)),) = comparison.tables()
    assert title == "Costs" and head == ["", "raft", "zab", "differences"]
    assert ["messages per request", "8", "6", "zab < raft"] in rows
    assert ["network delays until the answer", "4", "4", ""] in rows
    data = next(x for x in comparison.data()["compared"] if x["figure"] == "messages")
    assert (
        data["supported"] == [{"lower": "zab", "higher": "raft"}]
        and data["protocols"]["zab"]["runs"] == 5
    )
    assert (
        comparison.rows[0]["repeated_by"]
        == "spectrace compare raft -i small --nodes 3 --seed 1 --condition one_client"
    )


@pytest.mark.slow
@pytest.mark.usefixtures("here")
def test_protocols_of_several_kinds() -> None:
    """Each family has its own tables.  A family of one protocol has no column of differences."""
    several = ["raft", "raft:crash", "zab", "multi_paxos", "viewstamped_replication"]
    comparison = spectrace.compare(*several, "two_phase_commit", seed=1, condition="one_client")
    (_, (requests, *_)), (title, (transactions, *costs)) = comparison.tables()
    assert requests == ["", *several, "differences"] and title == "transactions: Costs"
    assert transactions == ["", "two_phase_commit"] and ["messages per request", "6"] in costs
    assert "No difference is significant; more seeds may reveal some." in comparison.lines()


@pytest.mark.parametrize(
    ("given", "message"),
    [
        ({"protocols": []}, "nothing to compare"),
        ({"protocols": ["die_hard"]}, "global"),
        ({"protocols": ["raft"], "condition": "leader_stop"}, "leader_stop"),
        ({"protocols": ["raft"], "seed": "5..1"}, "empty"),
        ({"protocols": ["raft"], "nodes": 0}, "--nodes"),
    ],
)
def test_usage_errors(given: dict[str, Any], message: str) -> None:
    with pytest.raises(spectrace.Error, match=message):
        spectrace.compare(*given.pop("protocols"), **given)


@pytest.fixture(scope="module")
def guide_spec(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """The path of the example spec of docs/how-to/store.md, with its .run.toml beside it."""
    page = (REPO / "docs/how-to/store.md").read_text(encoding="utf-8")
    blocks = re.findall(r"^```\w+\n(.*?)^```", page, flags=re.M | re.S)
    texts = [textwrap.dedent(b).strip("\n") + "\n" for b in blocks]
    folder = tmp_path_factory.mktemp("own")
    (folder / "fixed_leader.run.toml").write_text(
        next(t for t in texts if t.startswith("[timers]"))
    )
    spec = folder / "fixed_leader.spec"
    spec.write_text(next(t for t in texts if t.startswith("protocol")))
    return spec


@pytest.mark.slow
def test_the_protocol_of_the_guide(guide_spec: Path) -> None:
    """The figures are those in docs/how-to/store.md."""
    assert not spectrace.load(guide_spec).warnings
    model = spectrace.load(guide_spec)
    row = {
        c: measure_run(model, SweepRun("compare", "", settings={"condition": c}))
        for c in ("one_client", "leader_stops")
    }
    assert (row["one_client"]["rounds"], row["one_client"]["messages"]) == (4, 4)
    assert row["leader_stops"]["unanswered"] == 1 and row["leader_stops"]["latency"] > 500
    assert spectrace.run(guide_spec, clients=2, duration=3).outcome.counts["return"] > 50


@pytest.mark.parametrize(
    ("text", "message"),
    [
        ("[timers]\nAgian = '50ms'", "fixed_leader.run.toml:2: there is no action `Agian`"),
        ("[timers]\nAgain = '2s..1s'", "fixed_leader.run.toml:2: Again: this is not a timer"),
        ("[sizes]\nslot = 3", "fixed_leader.run.toml:1: slot=3: `slot` is not a sort or parameter"),
        ("accepts = 'Again'", "no action has a command as its"),
        ("timer = 1", "fixed_leader.run.toml:1: there is no key `timer`"),
        ("[timers", "fixed_leader.run.toml: not TOML"),
    ],
)
def test_errors_in_the_run_file(guide_spec: Path, tmp_path: Path, text: str, message: str) -> None:
    spec = tmp_path / guide_spec.name
    spec.write_text(guide_spec.read_text())
    (tmp_path / "fixed_leader.run.toml").write_text(text)
    with pytest.raises(spectrace.Error, match=re.escape(message)):
        spectrace.compare(spec, condition="normal", seed=1)


@pytest.mark.parametrize(
    ("decided", "message"),
    [
        ("self == 0", "`decided` depends on `self`"),
        ("committed", "b.spec:21: `decided` is neither a sequence nor a bool nor an option"),
        ("[committed]", "no action has a command as its"),
        ("log[0:committed - 5]", "slice 0:-5 of a sequence of length 0"),
    ],
)
def test_errors_in_the_definition_of_decided(
    guide_spec: Path, tmp_path: Path, decided: str, message: str
) -> None:
    spec = tmp_path / "b.spec"
    spec.write_text(
        guide_spec.read_text().replace("decided() = log[0:committed]", f"decided() = {decided}")
    )
    row = measure_run(spectrace.load(spec), SweepRun("compare", "", settings={"nodes": 3}))
    assert row["verdict"] in ("error", "spec_fault") and message in row["message"]


def test_a_decision_that_is_not_a_log(tmp_path: Path) -> None:
    """A node that decides once: the votes of all take one delay."""
    spec = tmp_path / "votes.spec"
    spec.write_text(VOTES)
    row = measure_run(
        spectrace.load(spec), SweepRun("compare", "", settings={"condition": "one_client"})
    )
    assert (row["family"], row["rounds"], row["messages"]) == ("decisions", 1, 6)


@pytest.mark.slow
def test_a_spec_without_clients_is_compared_as_the_one_that_has_them() -> None:
    comparison = spectrace.compare("primary_backup", seed=1, condition="one_client", jobs=1)
    assert (
        str(comparison).startswith("primary_backup (as pacifica)")
        and comparison.rows[0]["messages"] == 4
    )


def test_an_empty_list_names_no_action(guide_spec: Path, tmp_path: Path) -> None:
    (spec := tmp_path / guide_spec.name).write_text(guide_spec.read_text())
    (tmp_path / "fixed_leader.run.toml").write_text("accepts = []")
    assert spectrace.run(spec, duration=0.1).verdict == "nothing_found"
