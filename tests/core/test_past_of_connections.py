"""What an instance remembers of the connections of a client, and what a proof may assume of it."""

import pytest

import spectrace
from spectrace.core.interface.spec import EvaluationScope, bind, evaluate, initial_states

pytestmark = pytest.mark.verdict
CALLS = """protocol calls
network tcp
message Hello
single process Guest
    dials Host
    var greetings: 0..2 = 0
    action Greet
        require greetings < 2
        greetings += 1
        send Hello
single process Host
    on Hello
        pass
terminal: true
"""


@pytest.mark.parametrize(
    ("faults", "flags"),
    [
        ("", set()),
        ("fault disconnect <= 1", {"talked"}),
        ("fault stop(Host) <= 1", {"talked"}),
        ("fault crash(Host) <= 1", {"talked", "away"}),
    ],
)
def test_states_differ_only_in_flags_that_a_fault_needs(faults, flags):
    instance = spectrace.bind(f"{CALLS}instance one: {faults}\n")
    assert {name.split()[0] for name in instance.vars} & {"talked", "away"} == flags


def test_a_server_may_be_done_with_a_connection_before_an_older_one():
    ended = "ended_connections(Host, Guest)"
    text = f"{CALLS}invariant InOrder: 1 in {ended} implies 0 in {ended}\n"
    result = spectrace.check(f"{text}instance one: fault disconnect <= 2\n", engine="python")
    assert result.property == "InOrder"


@pytest.mark.parametrize(
    ("changes", "is_possible"),
    [
        ({"talked": True}, True),
        ({"away": True}, True),
        ({"talked": True, "away": True}, False),
        ({"talked": True, "used": 1}, True),
        ({"used": 1}, False),
    ],
    ids=str,
)
def test_a_proof_assumes_that_the_flags_fit_together(changes, is_possible):
    instance = bind(spectrace.load(f"{CALLS}instance one: fault crash(Host) <= 1\n"), None, {})
    state = dict(next(iter(initial_states(instance))))

    def list_false():
        scope = EvaluationScope(instance, state)
        return [x for x in instance.guarantees if not evaluate(x, {}, scope)]

    def change(word, value):
        row = state[f"{word} Host Guest"]["Host"].set("Guest", value)
        state[f"{word} Host Guest"] = state[f"{word} Host Guest"].set("Host", row)

    change("used", changes.get("used", 0))
    change("talked", True)
    unrelated = len(list_false())  # a new number needs changes in other counters too
    for flag in "talked", "away":
        change(flag, changes.get(flag, False))
    assert (len(list_false()) == unrelated) == is_possible
