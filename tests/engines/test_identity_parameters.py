"""An identity parameter is not interchangeable with the other identities of its sort, in any
engine.
"""

import pytest

import spectrace
from spectrace.core.engines.native import traces
from spectrace.core.spec.semantics.initial import initial_states

RELAY = """protocol relay
sort Host
param source: Host
param sink: Host
var reached: set[Host] = {}
fair action Reach(h: Host)
    require h == source or h == sink
    reached += {h}
action Stray(h: Host)
    require h != source and h != sink
    reached += {h}
terminal: true
instance i: Host = 3
"""
EVERYONE = """protocol everyone
sort Host
var reached: set[Host] = {}
fair action Reach(h: Host)
    reached += {h}
instance i: Host = 3
"""
ECHO = """protocol echo
sort Host
param source: Host
param sink: Host
message Ping
process Host
    var plain: bool = self != source and self != sink
    var last: bool = self == sink
    var listens: bool = false
    var heard: bool = false
    action Call
        require plain
        send Ping
    action Listen
        require last
        listens := true
    on Ping
        heard := listens
invariant Deaf: forall h: Host. not heard[h]
instance i: Host = 3
"""


def write_spec(tmp_path, text):
    path = tmp_path / "spec.spec"
    path.write_text(text)
    return path


@pytest.mark.mostly_slow(every=4)
@pytest.mark.parametrize("symmetry", [False, True])
@pytest.mark.parametrize(
    "claim",
    [
        "liveness L: forall h: Host. eventually h in reached",
        "liveness L: forall a: Host, b: Host. eventually (a in reached or b in reached)",
        "refines everyone",
    ],
)
def test_fairness_of_a_parameter_does_not_extend_to_other_identities(tmp_path, claim, symmetry):
    (tmp_path / "everyone.spec").write_text(EVERYONE)
    path = write_spec(tmp_path, f"{RELAY}{claim}\n")
    result = spectrace.check(path, symmetry=symmetry)
    assert result.verdict == "violated"
    assert [dict(result.trace.initial)] == list(initial_states(spectrace.bind(path)))


@pytest.mark.parametrize("method", ["bmc", "k-induction"])
def test_a_path_may_begin_with_an_identity_that_no_parameter_has(tmp_path, method):
    path = write_spec(
        tmp_path,
        f"{RELAY}invariant Ends: forall h in reached. h == source or h == sink or source in reached\n",
    )
    assert spectrace.prove(path, method=method, unbounded=False).verdict == "violated"


@pytest.mark.parametrize("symmetry", [False, True])
def test_reduce_knows_the_local_states_of_all_identities(tmp_path, symmetry):
    result = spectrace.check(write_spec(tmp_path, ECHO), reduce=True, symmetry=symmetry)
    assert (result.verdict, len(result.trace)) == ("violated", 3)


def test_a_scenario_may_give_a_parameter_any_name(tmp_path):
    path = write_spec(tmp_path, RELAY)
    assert spectrace.scenario(path, ["Stray(Host1)", "Reach(Host3)"]).verdict == "possible"
    assert (
        spectrace.scenario(path, ["expect source == Host1", "Stray(Host1)"]).verdict == "impossible"
    )
    assert spectrace.scenario(path, ["Stray(Host1)", "Stray(Host2)"]).verdict == "impossible"


def test_a_trace_that_begins_with_a_stored_state_has_the_parameters_in_place(tmp_path, monkeypatch):
    # as if there were too many initial states to search them
    monkeypatch.setattr(traces, "MAX_INITIAL", 0)
    path = write_spec(tmp_path, f"{RELAY}invariant Few: len(reached) < 3\n")
    assert [dict(spectrace.check(path).trace.initial)] == list(initial_states(spectrace.bind(path)))
