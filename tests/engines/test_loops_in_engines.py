"""A loop that runs in order means the same in each engine."""

import pytest
from agreement import agree, instance_of

import spectrace
from spectrace.core.engines.python.compiled import CompiledInstance
from spectrace.core.engines.reduction.independence import Independence

pytestmark = pytest.mark.verdict

DIGITS = """protocol digits
type Place = 1..3
var n: 0..999 = 0
var tail: 0..3 = 0
action Read
    require n == 0
    for k in Place
        if k == 3
            break
        n := 10 * n + k
action Pick
    require n == 12 and tail == 0
    for k in range(3)
        if k == 2
            return
        tail += 1
terminal: tail == 2
invariant InOrder: n in {0, 12}
invariant Stopped: tail in {0, 2}
instance one:
"""


@pytest.mark.parametrize("engine", ["python", "compiled", "symbolic"])
def test_each_engine_runs_the_rounds_in_order_and_stops_at_a_jump(engine):
    result = spectrace.check(DIGITS, engine=engine)
    assert (result.verdict, result.distinct_states) == ("holds", 3)


def test_the_code_for_nodes_takes_numbers_by_their_value_and_not_by_their_digits():
    text = DIGITS.replace("for k in Place", "for k in 9..11").replace("k == 3", "k == 11")
    instance = instance_of(text)
    read = next(action for action in instance.actions if action.name == "Read")
    steps = CompiledInstance(instance).successors(read, {"n": 0, "tail": 0})
    assert [step.state["n"] for step in steps] == [10 * 9 + 10]


def test_each_choice_starts_with_the_jumps_that_came_before_it():
    agree("""protocol picks
var seen: set[0..3] = {}
action Look
    for k in range(2)
        if k in seen
            break
        seen += {k}
action Pick
    for k in range(2)
        if k in seen
            continue
    choose m in 2..3
    for k in range(2)
        if k + 2 == m
            break
        seen -= {k}
instance one:
""")


SENDER = """protocol sender
sort Node
network set
message Item(k: 0..1) capacity 1
process Node
    var ready: 0..2 = 1
    action Flush
BODY
    on Item(_)
        pass
instance two: Node = 2
"""


@pytest.mark.parametrize(
    ("lines", "is_local"),
    [
        (["for k in range(ready)", "    require k < 1", "    send Item(k)"], False),
        (["require ready < 2", "for k in range(ready)", "    send Item(k)"], True),
    ],
    ids=["guard in the loop", "guard before it"],
)
def test_the_guard_of_a_round_comes_after_the_send_of_the_last(lines, is_local):
    """So a full network is noticed first, and other processes decide whether the step fails."""
    instance = instance_of(SENDER.replace("BODY", "\n".join(8 * " " + line for line in lines)))
    local = Independence(instance, True).local.values()
    assert ("Flush" in [action.name for action in local]) == is_local
