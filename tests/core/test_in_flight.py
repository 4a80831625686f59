"""`in_flight` counts the messages in a set, bag or fifo network."""

from __future__ import annotations

import pytest
from native_search import explore as native

from spectrace.core.base.source import Source
from spectrace.core.engines.python.explore import explore as oracle
from spectrace.core.spec.instantiate.bind import bind
from spectrace.core.spec.language.load import load_model

SPEC = """
protocol chatter
sort P
network {network}
message Hello(x: 0..1)
process P
    var n: 0..1 = 0
    action Say(to: P, x: 0..1)
        require to != self
        send Hello(x) to to
    on Hello(x)
        n := x
reachable Many: in_flight == {most}
instance two: P = 2
    bound in_flight <= {most}
"""


@pytest.mark.parametrize(
    ("network", "most"), [("bag capacity 3", 2), ("fifo capacity 3", 2), ("set", 4)]
)
def test_the_bound_counts_messages(network: str, most: int) -> None:
    text = SPEC.format(network=network, most=most)
    instance = bind(load_model(Source("chatter.spec", text)))
    expected = oracle(instance)
    result = native(instance, symmetry=False)
    assert expected.verdict == "holds"
    assert expected.witnesses == {"Many": most}
    assert (result.distinct_states, result.transitions, result.cut) == (
        expected.distinct_states,
        expected.transitions,
        expected.cut,
    )


def test_a_process_cannot_read_in_flight() -> None:
    from spectrace.core.base.errors import SpecErrors

    text = SPEC.format(network="set", most=2).replace("require to != self", "require in_flight < 2")
    with pytest.raises(SpecErrors, match="in flight"):
        load_model(Source("chatter.spec", text))
