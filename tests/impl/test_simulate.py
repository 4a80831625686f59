"""Simulated clusters: properties hold, known bugs are found, and a seed determines the run."""

from __future__ import annotations

import json
import os
import subprocess
import sys
from collections import Counter
from pathlib import Path
from typing import Any

import pytest
from shipped import load

import spectrace
from spectrace.core.base.spec_files import shipped_specs
from spectrace.core.spec.typed.values import Rec, Sparse
from spectrace_impl.local_instance import find_obstacles
from spectrace_impl.runtime.plan import Envelope, make_plan
from spectrace_impl.runtime.simulation.faults import parse_faults
from spectrace_impl.runtime.simulation.simulator import SimulatedNode, Simulator


@pytest.mark.verdict
@pytest.mark.mostly_slow(every=4)
@pytest.mark.parametrize("seed", range(8))
def test_paxos_agrees_with_all_faults(simulate: Any, seed: int) -> None:
    outcome, _, simulation = simulate("paxos", seed=seed, nodes=3)
    assert outcome.finding is None and outcome.fault is None
    assert "SomethingChosen" in outcome.witnesses
    assert {"crash", "lost", "duplicated"} <= set(outcome.counts)
    assert not simulation.shadow.compiled.skipped


@pytest.mark.verdict
@pytest.mark.slow
def test_acceptors_without_durable_variables_disagree(simulate: Any) -> None:
    outcomes = [
        simulate("paxos", "amnesia", seed, "crash=0.3,loss", 20)[0].finding for seed in range(4)
    ]
    assert "Agreement" in {f.name for f in outcomes if f}


def test_paxos_without_bounds(simulate: Any) -> None:
    """With 2^70 values and 2^40 ballots for each proposer, no loop may go through all of them."""
    outcome, recorded, _ = simulate("paxos", seconds=3, sizes={"Value": 2**70})
    assert outcome.finding is None and outcome.counts["Propose"] and b'"vote":{"bal"' in recorded


@pytest.mark.slow
def test_leaders_are_replaced(simulate: Any) -> None:
    """Only leaders crash.

    A new one is elected after one election timeout, or after a few if elections fail.
    """
    outcome, _, _ = simulate("raft", faults="leader=1", seconds=20, nodes=3)
    assert outcome.finding is None and outcome.counts["crash"] >= len(outcome.leaderless) > 5
    assert min(outcome.leaderless) > 0.1 and max(outcome.leaderless) < 3
    outcome, _, _ = simulate("paxos", faults="leader=1", seconds=5)  # nobody leads
    assert not outcome.counts["crash"] and not outcome.leaderless


def runnable() -> list[str]:
    return [name for name in shipped_specs() if not find_obstacles(load(name))]


@pytest.mark.mostly_slow(every=6)
@pytest.mark.parametrize("name", runnable())
def test_shipped_specs_run(simulate: Any, name: str) -> None:
    """Without faults, each takes steps and violates no property."""
    clients = int(name == "epaxos_instances")  # without one, its replicas have nothing to do
    outcome, _, _ = simulate(name, faults="", seconds=2, clients=clients)
    assert outcome.finding is None
    assert outcome.steps > len(outcome.counts) > 2


@pytest.mark.parametrize("network", ["ricart_agrawala", "alternating_bit", "chang_roberts"])
def test_reliable_networks_deliver_everything(simulate: Any, network: str) -> None:
    """A lost message is sent again."""
    outcome, recorded, simulation = simulate(
        network, faults="loss=0.5,partition=0.5,delay", seconds=5
    )
    assert outcome.finding is None and not outcome.counts["lost"]
    lines = [json.loads(x) for x in recorded.splitlines()]
    sent = [m["id"] for x in lines for m in x.get("sent") or ()]
    received = [x["received"]["id"] for x in lines if x.get("received")]
    under_way = {e.id for c in simulation.network.channels.values() for e in c}
    waiting = {e.id for n in simulation.nodes.values() if n.core for e in n.core.inbox}
    assert len(set(received)) == len(received)
    assert set(sent) - set(received) == under_way | waiting


def test_vector_clocks_order_sending_before_receiving(simulate: Any) -> None:
    _, recorded, _ = simulate("paxos", seconds=3)
    lines = [json.loads(x) for x in recorded.splitlines()]
    sent = {m["id"]: (x["node"], x["clock"]) for x in lines for m in x.get("sent") or ()}
    received = [x for x in lines if x.get("received")]
    assert received
    for x in received:
        node, clock = sent[x["received"]["id"]]
        assert all(x["clock"][n] >= k for n, k in clock.items()) and x["clock"] != clock
        assert x["clock"][node] >= clock[node]


@pytest.mark.slow
def test_the_same_seed_gives_the_same_record(tmp_path: Path) -> None:
    """Byte for byte, also in another process, where Python orders sets differently."""
    outcomes = []
    for at in range(2):
        file = tmp_path / f"{at}.ndjson"
        command = (
            "run paxos --simulate --nodes 3 --seed 7 --faults "
            "crash=1,partition=1,loss,duplicate,drift --duration 5"
        )
        subprocess.run(
            [sys.executable, "-m", "spectrace", *command.split(), "--record", str(file)],
            check=True,
            env={**os.environ, "PYTHONHASHSEED": str(at)},
            stdout=subprocess.DEVNULL,
        )
        outcomes.append(file.read_bytes())
    assert outcomes[0] == outcomes[1] and outcomes[0].count(b"\n") > 100


def test_another_seed_gives_another_record(simulate: Any) -> None:
    assert simulate("paxos", seed=1)[1] != simulate("paxos", seed=2)[1]


@pytest.mark.slow
def test_acceptors_handle_a_long_log_of_a_new_leader() -> None:
    """The leader proposes more entries at once than the number of unhandled messages that a node
    always keeps.
    """
    plan = make_plan(load("multi_paxos"), None, 3, {"reported": 0})
    run = Simulator(plan, 1, parse_faults(""), clients=2)
    length = 1200
    entry = Rec("Entry", (None,))
    full = {
        "votes": Sparse(None, {s: Rec("Vote", (0, entry)) for s in range(length)}),
        "log": (entry,) * length,
    }
    start = run.start

    def begin(node: SimulatedNode) -> None:
        start(node)
        assert node.core
        last = {"ballot": node.address.identity}
        node.core.state = {v: {**full, **last}.get(v, x) for v, x in node.core.state.items()}

    run.start = begin  # type: ignore[method-assign]
    counts = run.run(5).counts
    assert counts["on Accept"] > 2 * length and counts["Begin"] == 1 and counts["return"] > 10


@pytest.mark.slow
def test_a_lost_decision_is_repeated() -> None:
    run = Simulator(make_plan(load("multi_paxos"), None, 3), 1, parse_faults(""), clients=2)
    lost = Counter[int]()
    send = run.send

    def sending(e: Envelope) -> None:
        if e.message == "Decide" and e.fields[0] == 3 and lost[e.fields[0]] < 3:
            lost[e.fields[0]] += 1
        else:
            send(e)

    run.send = sending  # type: ignore[method-assign]
    assert run.run(10).counts["return"] > 20
    assert lost[3] == 3


def test_faults_may_be_written_as_on_the_command_line() -> None:
    def count_steps(faults: object) -> int:
        return spectrace.run("paxos", faults=faults, duration=2, explore=0).data()["steps"]

    assert count_steps("crash=0.5, loss") == count_steps({"crash": 0.5, "loss": None})
    assert count_steps("crash=0.5, loss") != count_steps(())
