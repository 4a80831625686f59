"""The values in traces of the library equal their printed names, and are never mixed with the
values of engines.
"""

import copy
import dataclasses
import pickle

import pytest

import spectrace
from spectrace.core.report import named_values

SPEC = """
sort Node
type Nodes = set[Node]
record Entry(index: 0..3, by: Node)
network set
message Ping(entry: Entry)
process Node
    var holder: Node? = none
    var seen: set[Node] = {}
    var quorums: map set[Node] -> bool = {s: false for s in Nodes}
    var votes: bag[Node, 2] = {}
    var counts: map 0..1 -> 0..1 = {i: 0 for i in 0..1}
    action Ask(other: Node)
        require other != self
        send Ping(Entry(2, self)) to other
    on Ping(entry) from sender
        require holder == none
        holder := sender
        seen += {sender}
        quorums[{sender}] := true
        votes := add(votes, sender)
invariant Alone: forall n: Node. seen[n] == {}
reachable Asked: exists n: Node. holder[n] != none
instance two: Node = {ann, bob}
"""


@pytest.fixture(scope="module")
def spec(tmp_path_factory):
    path = tmp_path_factory.mktemp("named") / "ping.spec"
    path.write_text(SPEC)
    return path


@pytest.mark.parametrize(
    "again", [lambda t: t, copy.deepcopy, lambda t: pickle.loads(pickle.dumps(t))]
)
def test_values_equal_their_names(spec, again):
    ask, ping = again(spectrace.check(spec).trace)
    a = ask.actor
    b = ping.actor
    state = ping.state
    assert (
        {a, b} == {"ann", "bob"} and ask.process == "Node" and ask.chosen == {"self": a, "other": b}
    )
    assert (
        state["holder"] == {a: None, b: a}
        and dict(state["holder"])[b] in {a}
        and state["holder"][b] != b
    )
    assert (
        state["seen"][b] == {a}
        and a in state["seen"][b]
        and b not in state["seen"][b]
        and state["seen"][b] != {b}
    )
    assert (
        state["quorums"][b].get(frozenset({a})) is True
        and state["quorums"][b][frozenset({b})] is False
    )
    assert (state["votes"][b][a], state["votes"][b][b]) == (1, 0) and state["counts"][a] == {
        0: 0,
        1: 0,
    }
    assert state["votes"] == {a: {}, b: {a: 1}} and state["votes"][b] != {a: 2}
    message = ping.received
    assert (message.entry.index, message.entry["by"], message.to, message["from"]) == (2, a, b, a)
    assert repr(message.entry) == f"Entry(index=2, by={a})" and ask.sent == (message,)


def test_values_are_still_tuples(spec):
    step = spectrace.check(spec).trace[-1]
    sender = tuple(step.received["from"])
    me = tuple(step.received.to)
    assert step.received["from"] == sender and sender in {("Node", 0), ("Node", 1)}
    assert step.state["holder"] == {me: sender, sender: None} and step.state["seen"][me] == {sender}
    assert sender in step.state["seen"][me] and step.state["votes"][me][sender] == 1
    assert step.state["votes"][me] == {sender: 1}
    assert (
        step.received.entry == ("Entry", (2, sender))
        and dataclasses.asdict(step)["received"] == step.received
    )


@pytest.mark.slow
def test_reports_get_no_named_values(tmp_path, monkeypatch):
    """A named identity hashes differently from an engine's identity, so it would not be found in
    the engine's sets and maps.
    """
    spec = tmp_path / "ping.spec"
    # copying a bag hashes items
    spec.write_text("\n".join(line for line in SPEC.split("\n") if "votes" not in line))
    answers = [
        spectrace.check(spec, watch=["seen"], witnesses=["Asked"]),
        spectrace.simulate(spec),
        spectrace.run(spec, explore=5),
    ]
    for used in ("__eq__", "__hash__"):
        monkeypatch.setattr(
            named_values.NamedId, used, lambda *_: pytest.fail("a named identity was used")
        )
    for answer in answers:
        assert answer.verdict == "violated" and answer.lines() and answer.data() and answer.html()
    assert answers[0].trace.draw("mermaid") and answers[1].save(tmp_path / "walk.itf.json")
    assert len(spectrace.explorer(spec, start=answers[0].trace)) == 2


def test_an_identity_has_the_attribute_by_which_pandas_shows_it_whole() -> None:
    (node, _) = spectrace.check(SPEC, engine="python").trace.states[0]["seen"]
    assert hasattr(node, "__next__") and not hasattr(type(node), "__next__")
    assert not hasattr(node, "other")
