"""Checks the results that experiments/README.md states."""

from __future__ import annotations

import tomllib
from contextlib import chdir
from pathlib import Path
from typing import Any

import pytest
from tiers import long

import spectrace

EXPERIMENTS = Path(__file__).parents[2] / "experiments"


@pytest.mark.slow
def test_quorums_of_dynamo(tmp_path: Path) -> None:
    """A read can miss an earlier write exactly if R + W <= N."""
    results = spectrace.sweep(EXPERIMENTS / "quorums.toml", store=tmp_path / "runs.sqlite")
    for row in results:
        n = row["Node"]
        r = row["r"]
        w = row["w"]
        wanted = "impossible" if max(r, w) > n else "holds" if r + w > n else "violated"
        assert row["verdict"] == wanted, row
    assert {row["length"] for row in results if row["verdict"] == "violated"} == {11, 15}


@pytest.mark.slow
@pytest.mark.parametrize("is_whole", [False, long(True)])
def test_the_cost_of_a_commit(tmp_path: Path, is_whole: bool) -> None:
    text = (EXPERIMENTS / "commit.toml").read_text()
    if not is_whole:
        text = text.replace('RM = "1..2"', "RM = 1").replace('RM = "1..4"', 'RM = "1..2"')
    (tmp_path / "commit.toml").write_text(text)
    results = spectrace.sweep(tmp_path / "commit.toml", store=tmp_path / "runs.sqlite")
    for row in results:
        n = row["RM"]
        f = row.get("Acceptor", 1) // 2
        wanted = (2 * n, 2) if row["spec"] == "two_phase_commit" else ((n + 1) * (f + 3) - 2 - n, 3)
        assert (row["witness_messages"], row["witness_delays"]) == wanted, row


def rows(
    name: str, folder: Path, sizes: dict[str, Any] | None = None, first: int = 9, **settings: Any
) -> list[dict[str, Any]]:
    """The result rows of a shortened experiment: only its `first` [[run]] tables, with `sizes` and
    `settings` overridden.
    """
    data = tomllib.loads((EXPERIMENTS / f"{name}.toml").read_text(encoding="utf-8"))
    data["run"] = data["run"][:first]
    for run in data["run"]:
        run |= settings
        run["sizes"] = {n: (sizes or {}).get(n, value) for n, value in run.get("sizes", {}).items()}
    with chdir(EXPERIMENTS):
        return spectrace.sweep(data, store=folder / f"{name}.sqlite").rows


@pytest.mark.slow
def test_quorums_of_flexible_paxos(tmp_path: Path) -> None:
    """Safe exactly if |Q1| + |Q2| > N."""
    for row in rows(
        "flexible_quorums", tmp_path, {"phase_1_quorum": [1, 2], "phase_2_quorum": 2, "Acceptor": 3}
    ):
        assert row["verdict"] == ("holds" if row["phase_1_quorum"] == 2 else "violated"), row


@pytest.mark.slow
def test_messages_of_byzantine_generals(tmp_path: Path) -> None:
    """(n - 1) messages, and (n - 1)(n - 2) more in OM(1); a traitor among three generals is one too
    many.
    """
    for row in rows("generals", tmp_path, {"Lieutenant": [2, 3]}, engine="python"):
        others = row["Lieutenant"]
        m = row["m"]
        if row["instance"] == "all_loyal":
            assert (row["witness_messages"], row["witness_delays"]) == (
                others + m * others * (others - 1),
                m + 1,
            ), row
        else:
            assert row["verdict"] == (
                "violated" if (others, row["instance"]) == (2, "four_lieutenant") else "holds"
            ), row


@pytest.mark.slow
def test_replicas_and_delays_of_pbft(tmp_path: Path) -> None:
    for row in rows("pbft", tmp_path):
        assert row["verdict"] == ("violated" if row["n"] == 3 else "holds"), row
        assert row.get("witness_delays") == (3 if row["instance"] == "honest" else None)


@pytest.mark.slow
def test_the_fast_path_of_epaxos(tmp_path: Path) -> None:
    """With three replicas, one round trip is always enough."""
    results = rows("fast_path", tmp_path, first=1, engine="python")
    assert [row["witness_delays"] for row in results] == [2, 2, 2]


@pytest.mark.slow
def test_messages_of_mutual_exclusion(tmp_path: Path) -> None:
    for row in rows("mutual_exclusion", tmp_path, {"nodes": [2, 3]}, engine="python"):
        assert (
            row["witness_messages"] == 2 * row["witness_messages.Request"] == 2 * (row["nodes"] - 1)
        )


@pytest.mark.slow
def test_messages_of_an_election_on_a_ring(tmp_path: Path) -> None:
    for row in rows("ring", tmp_path, {"nodes": [3, 5]}, first=1):
        n = row["nodes"]
        assert row["messages.Election"] == (2 * n - 1 if row["clockwise"] else n * (n + 1) // 2)


@pytest.mark.slow
def test_log_truncation_in_kafka(tmp_path: Path) -> None:
    results = rows("truncation", tmp_path, {"truncation": ["high_watermark", "epoch_end"]})
    assert [row["property"] for row in results] == ["NoLoss", None, "NoLoss", "NoDivergence"]


@pytest.mark.slow
def test_time_without_a_leader(tmp_path: Path) -> None:
    """The paper has a median of 287 ms with 5 ms of randomness, and 513 ms at most with 50 ms."""
    results = {
        (row["timers"], row["faults"]): row
        for row in rows("election", tmp_path, first=2, duration="60s")
    }
    row = results["Timeout=150ms..155ms,Heartbeat=75ms", "leader=3,delay=0.001"]
    assert 0.2 < row["leaderless_median"] < 0.4
    assert (
        results["Timeout=150ms..200ms,Heartbeat=75ms", "leader=3,delay=0.001"]["leaderless_most"]
        < 0.6
    )
    equal, narrow = (
        results[f"Timeout=150ms..{most}ms,Heartbeat=75ms", "leader=3"]["leaderless_median"]
        for most in (150, 155)
    )
    assert narrow < 2 and narrow < equal


@pytest.mark.slow
def test_states_of_published_models(tmp_path: Path) -> None:
    assert [row["states"] for row in rows("states", tmp_path)] == [288, 4, 206]


@pytest.mark.slow
def test_a_rumour_misses_fewer_sites_if_it_is_told_for_longer(tmp_path: Path) -> None:
    once, often = rows("rumour", tmp_path, {"k": [1, 4]}, seed=1)
    assert often["final.missed"] < 5 < once["final.missed"] < 40


@pytest.mark.slow
def test_only_pre_votes_keep_the_leader_in_a_partial_partition(tmp_path: Path) -> None:
    results = rows("partial_partition", tmp_path, seed=1, duration="3s")
    assert [row["final.term"] > 5 for row in results] == [False, True, False, False]


@pytest.mark.slow
def test_without_a_leader_a_client_waits_for_its_third_nearest_peer(tmp_path: Path) -> None:
    _, leaderless = rows("wide_area", tmp_path, seed=1, clients=1, duration="4s")
    assert 0.09 < leaderless["latency_median"] < 0.1


@pytest.mark.slow
def test_two_choices_shorten_the_queues(tmp_path: Path) -> None:
    """The formulas give 200 and 127."""
    one, two = rows("two_choices", tmp_path, {}, vary={"load": 50}, seed=1, duration="8s")
    assert 175 < one["final.time"] < 225 and 120 < two["final.time"] < 135


@pytest.mark.slow
def test_the_leader_of_raft_saturates(tmp_path: Path) -> None:
    (row,) = rows("raft_load", tmp_path, clients=32, seed=1, duration="2s")
    assert 230 < row["throughput"] < 260 and 0.07 < row["latency_mean"] < 0.09


@pytest.mark.slow
def test_a_retry_storm_outlasts_its_trigger(tmp_path: Path) -> None:
    plain, retrying = rows("retry_storm", tmp_path, seed=1, duration="16s", warm_up="14s")
    assert plain["rate.goodput"] > 20 and retrying["rate.goodput"] == 0
