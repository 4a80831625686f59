"""Nodes repeat behaviours of their spec that cover every action and all its branches."""

from __future__ import annotations

from dataclasses import replace
from typing import Any

import pytest
from cluster_driver import DeviationError, Driver, make_instance_and_plan
from covering import Cover, find_cover
from shipped import load

from spectrace.core.base.source import Source
from spectrace.core.base.spec_files import shipped_specs
from spectrace.core.spec.language.load import load_model
from spectrace_impl.runtime.core import Core
from spectrace_impl.runtime.plan import plan_for
from spectrace_impl.runtime.protocol import Protocol


def driven(
    model: Any, instance: str | None = None, max_states: int = 100_000, **sizes: Any
) -> tuple[Cover, set[tuple[str | None, str]]]:
    """Runs behaviours that cover a spec.

    Returns the cover, and (process, name) of the actions that it never takes.
    """
    whole, plan = make_instance_and_plan(model, instance, sizes)
    cover = find_cover(whole, max_states)
    assert sum(Driver(whole, plan).run(b) for b in cover.behaviours) >= len(cover.classes)
    return cover, {(a.process, a.name) for a in whole.actions} - {
        (p, a) for p, a, _ in cover.classes
    }


MULTI_PAXOS = {"Again", "Miss", "on Ask", "Report", "on Executed", "Resign"}
SMALL: list[tuple[str, str | None, dict[str, Any], int, set[str] | None]] = [
    ("paxos", None, {"Acceptor": 2, "Value": 1}, 11, set()),
    ("paxos", "proposer_crash", {"Acceptor": 2, "Value": 1}, 19, set()),
    ("two_phase_commit", None, {"RM": 2}, 10, set()),
    (
        "multi_paxos",
        None,
        {"Acceptor": 2, "Command": 1, "slots": 1, "repeats": True, "reported": 1},
        24,
        set(),
    ),
    (
        "multi_paxos",
        "proposer_crash",
        {"Acceptor": 2, "Command": 1, "slots": 1, "ballots": 2},
        22,
        MULTI_PAXOS,
    ),
    ("zab", "crash", {"Server": 2}, 66, {"Log"}),
    ("raft", "crash", {"Server": 2}, 40, None),
    ("raft", "reads", {"Server": 2, "max_log": 1}, 20, None),
    ("alternating_bit", None, {}, 5, {"on Ack#2", "on Data#2"}),
    ("ricart_agrawala", None, {}, 9, set()),
]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("name", "instance", "sizes", "classes", "never"),
    [pytest.param(*x, id=f"{x[0]}-{x[1]}-{x[2]}") for x in SMALL if x[0] in shipped_specs()],
)
def test_nodes_do_what_the_spec_does(
    name: str, instance: str | None, sizes: Any, classes: int, never: set[str] | None
) -> None:
    """classes: the least number of step classes (an action and the branches that it takes) to be
    covered.  never: the actions that these sizes switch off; None if that is not checked.
    """
    cover, missing = driven(load(name), instance, **sizes)
    assert cover.whole and len(cover.classes) >= classes
    assert never is None or {a for _, a in missing} == never


LARGE = [
    ("paxos", "acceptor_crash", {}),
    ("multi_paxos", "three_acceptors", {}),
    ("multi_paxos", "small", {}),
    ("zab", "small", {}),
    ("zab", "in_order", {"Server": 2}),
    ("two_phase_commit", None, {"RM": 5}),
    ("raft", None, {}),
]


@pytest.mark.long(reason="CI has small instances")
@pytest.mark.parametrize(
    ("name", "instance", "sizes"), [x for x in LARGE if x[0] in shipped_specs()], ids=str
)
def test_nodes_do_what_large_instances_do(name: str, instance: str | None, sizes: Any) -> None:
    cover, _ = driven(load(name), instance, 60_000, **sizes)
    assert len(cover.classes) > 5


EVERYTHING = """network {network} capacity 3
message Ball(n: 0..1) {capacity}
enum Side = left, right
process Side
    var start: 0..1 in {{0, 1}}
    durable seen: set[0..1] = {{}}
    var more: bool = false
    action Throw(n: 0..1)
        require len(seen) == 0
        choose to in Side where to != self
        send Ball(n) to to
    on Ball(n) from q
        choose m in {{n, start}}
        seen += {{m}}
        more := q != self and len(seen) == 2
    on restart
        more := len(seen) > 0
instance main: fault crash(Side) <= 1, fault loss <= 1, fault duplication <= 1
    bound in_flight <= 2
"""


@pytest.mark.slow
@pytest.mark.parametrize("network", ["bag", "fifo"])
def test_faults_choices_and_several_initial_states(network: str) -> None:
    text = EVERYTHING.format(network=network, capacity="")
    cover, missing = driven(load_model(Source("everything", text)))
    assert cover.whole and not missing
    assert {"crash", "loss", "duplication"} <= {
        m.action.kind for b in cover.behaviours for m in b.moves
    }


@pytest.mark.slow
def test_nodes_of_a_different_spec_are_detected() -> None:
    """Acceptors that do not raise their promise when they accept."""
    model = load("paxos")
    whole, _ = make_instance_and_plan(model, None, {"Value": 1})
    plan = plan_for(model, Protocol(), whole.name, {**whole.sizes, "raise_promise": False})
    with pytest.raises(DeviationError, match=r"on Accept of Acceptor.*`promised` of Acceptor. is"):
        for b in find_cover(whole, 3000).behaviours:
            Driver(whole, plan).run(b)


def test_a_node_that_persists_nothing_is_detected(monkeypatch: Any) -> None:
    whole, plan = make_instance_and_plan(
        load("paxos"), "acceptor_crash", {"Value": 1, "Acceptor": 2}
    )
    taken = Core._apply
    monkeypatch.setattr(Core, "_apply", lambda *args: replace(taken(*args), persist={}))
    with pytest.raises(DeviationError, match="does not start"):
        for b in find_cover(whole).behaviours:
            Driver(whole, plan).run(b)
