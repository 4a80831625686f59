"""`discard`: messages that stay useless leave the network, and nothing else changes."""

from __future__ import annotations

import pytest
from native_search import explore as native

from spectrace.core.base.source import Source
from spectrace.core.engines.python.explore import ReferenceSearch
from spectrace.core.engines.results import Limits
from spectrace.core.spec.instantiate.bind import bind
from spectrace.core.spec.language.load import load_model
from spectrace.core.spec.semantics.interpreter import render

SPEC = """
protocol terms
sort P
network set{capacity}
message Term(t: 1..2)
message Ack(t: 1..2)
process P
    durable term: 0..2 = 0
    var acks: set[P] = {{}}
    action Begin
        require term < 2
        term += 1
        acks := {{}}
        send Term(term)
    on Term(t) from p
        {word} p == self or t < term{end}
        term := t
        acks := {{}} if t > term else acks
        send Ack(t) to p
    on Ack(t) from p
        {word} t != term or p in acks{end}
        acks += {{p}}
reachable All: exists p: P. len(acks[p]) == 1
instance two: P = 2{faults}
"""
LARGE = "(t: 1..2, pad: 0..100000)"


def states(word: str, end: str = "", large: bool = False, faults: str = "") -> ReferenceSearch:
    """Explores SPEC with both engines, asserts that they agree, and returns the reference engine.
    `word`, `end`: the text before and after the condition of each handler.  `large`: gives the
    messages a large extra field.
    """
    text = SPEC.format(word=word, end=end, faults=faults, capacity=" capacity 6" if large else "")
    if large:  # too many possible contents for a bit mask: the message types share one variable
        text = text.replace("Term(t: 1..2)", "Term" + LARGE).replace("Ack(t: 1..2)", "Ack" + LARGE)
        text = (
            text.replace("send Term(term)", "send Term(term, 7)")
            .replace("send Ack(t)", "send Ack(t, 7)")
            .replace("(t) from", "(t, _) from")
        )
    instance = bind(load_model(Source("terms.spec", text)))
    oracle = ReferenceSearch(instance, Limits(), deadlock=False)
    expected = oracle.run()
    for symmetry in (False, True):
        result = native(instance, symmetry=symmetry, deadlock=False)
        assert result.verdict == expected.verdict
        assert symmetry or (result.distinct_states, result.transitions) == (
            expected.distinct_states,
            expected.transitions,
        )
    return oracle


def process_states(oracle: ReferenceSearch) -> set[str]:
    return {f"{render(s['term'])} {render(s['acks'])}" for _, _, s in oracle.states.values()}


@pytest.mark.mostly_slow(every=2)
@pytest.mark.parametrize("large", [False, True])
def test_processes_reach_the_same_states(large: bool) -> None:
    kept = states("require not (", ")", large)
    discarded = states("discard", large=large)
    assert process_states(kept) == process_states(discarded)
    assert len(discarded.states) < len(kept.states)


@pytest.mark.parametrize("faults", ["", ", fault byzantine(P) <= 1"])
def test_no_message_is_left_that_every_process_discards(faults: str) -> None:
    for _, _, s in states("discard", faults=faults).states.values():
        term = s["term"]
        for m in s["sent Ack"]:
            assert m.values[0] >= term[m.values[1]]
        for m in s["sent Term"]:
            assert any(p != m.values[1] and m.values[0] >= term[p] for p in term)


@pytest.mark.parametrize("address", ["", " to 0"])
def test_a_forgery_that_is_discarded_hides_no_deadlock(address: str) -> None:
    text = f"""protocol forged
type Server = 0..1
message Claim(n: 0..1)
single process Client
    action Never
        require false
        send Claim(0){address}
process Server
    var served: bool = false
    on Claim(_)
        discard served
        served := true
terminal: not byzantine(Client)
instance i: fault byzantine(Client) <= 1
"""
    instance = bind(load_model(Source("forged.spec", text)))
    assert ReferenceSearch(instance, Limits()).run().verdict == "deadlock"
    assert native(instance).verdict == "deadlock"
