"""Byzantine processes: their steps, the labels of these, and errors.

test_constructs.py compares the engines on them.
"""

from __future__ import annotations

from typing import Any

import pytest
from agreement import instance_of

from spectrace.core.base.errors import BindError
from spectrace.core.engines.python.explore import explore
from spectrace.core.engines.replay import as_step
from spectrace.core.engines.results import Step
from spectrace.core.report.display import Display
from spectrace.core.report.explanations.stuck import StuckStateExplainer
from spectrace.core.spec.semantics.initial import initial_states
from spectrace.core.spec.semantics.interpreter import successors
from spectrace.core.spec.typed.instance import Instance

SPEC = """
protocol gossip
type Node = 1..3
network {network}
message Word(n: {field}, of: Node)
message Ack
process Node
    durable heard: set[Node] = {{}}
    action Say
        require heard == {{}}
        send Word(0, self)
    on Word(n, of) from q
        require not q in heard
        heard += {{q}}
        choose lucky in bool
        if lucky
            send Ack to q
    on Ack
        heard := {{self}}
reachable Anything: exists p: Node. heard[p] != {{}}
instance main: fault byzantine(Node) <= {budget}
"""


def gossip(network: str, budget: int = 1, field: str = "0..1") -> Instance:
    return instance_of(SPEC.format(network=network, budget=budget, field=field))


def byzantine_steps(instance: Instance, who: frozenset[int]) -> list[tuple[Step, dict[str, Any]]]:
    """The Byzantine steps from an initial state in which the nodes `who` are Byzantine, each paired
    with that state.
    """
    state = next(s for s in initial_states(instance) if s["byzantine Node"] == who)
    steps = [
        as_step(a, o)
        for a in instance.actions
        if a.kind == "byzantine"
        for o in successors(instance, a, state)
    ]
    return [(s, state) for s in steps]


@pytest.mark.parametrize(("budget", "sets"), [(0, 1), (1, 4), (2, 7), (5, 8)])
def test_the_budget_limits_the_byzantine_sets(budget: int, sets: int) -> None:
    assert len(list(initial_states(gossip("set", budget)))) == sets


def test_any_message_can_be_sent_on_a_set_network() -> None:
    instance = gossip("set")
    labels = {
        Display(instance).label(s, before)
        for s, before in byzantine_steps(instance, frozenset({2}))
    }
    words = {f"Byzantine Node 2 sends Word({n}, {of})" for n in (0, 1) for of in (1, 2, 3)}
    assert labels == words | {f"Byzantine Node 2 sends Ack to Node {to}" for to in (1, 2, 3)}
    assert not byzantine_steps(instance, frozenset())


@pytest.mark.parametrize("network", ["bag capacity 1", "fifo capacity 1"])
def test_messages_arrive_at_once_on_other_networks(network: str) -> None:
    instance = gossip(network)
    steps = byzantine_steps(instance, frozenset({2}))
    labels = {Display(instance).label(s, before) for s, before in steps}
    words = {
        f"Node {p} receives Word({n}, {of}) from Byzantine Node 2, choosing lucky = {lucky}"
        for p in (1, 3)
        for n in (0, 1)
        for of in (1, 2, 3)
        for lucky in ("true", "false")
    }
    assert labels == words | {f"Node {p} receives Ack from Byzantine Node 2" for p in (1, 3)}
    sent = {m.name for s, _ in steps for m in s.sent}
    assert sent == {"Ack"}  # sent by the receiver


def test_all_byzantine_and_nothing_can_happen() -> None:
    instance = gossip("bag capacity 1", 3)
    state = next(s for s in initial_states(instance) if len(s["byzantine Node"]) == 3)
    assert not [o for a in instance.actions for o in successors(instance, a, state)]
    why = {(b.action, b.why) for b in StuckStateExplainer(instance).blocked(state)}
    assert ("Say", "it is Byzantine") in why
    assert ("byzantine Node Word", "it is Byzantine, or no sender of this message is") in why


def test_too_many_contents() -> None:
    with pytest.raises(BindError, match="Word has 15,000 possible contents"):
        gossip("set capacity 3", field="0..4999")
    assert explore(gossip("fifo capacity 1", 0, "0..1")).witnesses == {"Anything": 2}
