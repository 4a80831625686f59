"""How steps and changes of variables are printed."""

from __future__ import annotations

import pytest

import spectrace
from spectrace.core.engines.python.explore import state_key
from spectrace.core.engines.replay import as_step
from spectrace.core.report.display import Display, natural_sort_key
from spectrace.core.spec.semantics.initial import initial_states
from spectrace.core.spec.semantics.interpreter import successors
from spectrace.core.spec.typed.values import Bag, Id, Map, Rec


@pytest.fixture
def faults(cli):
    return spectrace.bind("faults.spec")


def labels(instance):
    """The labels of all reachable steps."""
    display = Display(instance)
    found = set()
    seen = set()
    frontier = list(initial_states(instance))
    while frontier:
        state = frontier.pop()
        for action in instance.actions:
            for o in successors(instance, action, state):
                found.add(display.label(as_step(action, o), state))
                if state_key(o.state) not in seen:
                    seen.add(state_key(o.state))
                    frontier.append(o.state)
    return found


@pytest.mark.slow
def test_labels_of_actions_handlers_and_faults(faults):
    assert labels(faults) == {
        *(f"Id {i}: Tell({n})" for i in (0, 1) for n in (0, 1)),
        *(f"Id {i} receives Ping({n}) from Id {1 - i}" for i in (0, 1) for n in (0, 1)),
        *(f"Id {i} crashes and restarts" for i in (0, 1)),
        *(f"Id {i} stops for good" for i in (0, 1)),
        *(f"the network loses Ping({n}) to Id {i} from Id {1 - i}" for i in (0, 1) for n in (0, 1)),
        *(
            f"the network duplicates Ping({n}) to Id {i} from Id {1 - i}"
            for i in (0, 1)
            for n in (0, 1)
        ),
    }


def test_only_changes_are_shown(cli):
    instance = spectrace.bind("shapes.spec")
    display = Display(instance)
    (state, _) = initial_states(instance)
    left = Id("Node", 0)
    right = Id("Node", 1)
    after = {
        **state,
        "pair": (right, 2),
        "list": (Rec("Mark", (left, 1)),),
        "heap": Bag({"red": 2}),
        "table": state["table"].set("green", left),
        "seen": Map({left: None, right: Rec("Mark", (left, 3))}),
    }
    assert [(c.path, c.old, c.new) for c in display.changes(state, after)] == [
        ("pair", "(left, 0)", "(right, 2)"),
        ("list", "[]", "[Mark(left, 1)]"),
        ("heap", "{}", "{red ×2}"),
        ("table[green]", "none", "left"),
        ("seen[right]", "none", "Mark(left, 3)"),
    ]
    assert list(display.changes(state, state)) == []


def test_long_sets_and_sequences_show_only_the_difference(tmp_path):
    """Also checks that tuples are printed as tuples in parameters, choices, sets and sequences."""
    path = tmp_path / "long.spec"
    path.write_text(LONG)
    instance = spectrace.bind(str(path))
    display = Display(instance)
    (state,) = initial_states(instance)
    (outcome,) = successors(instance, instance.actions[0], state)
    step = as_step(instance.actions[0], outcome)
    assert display.label(step, state) == "Move((0, 1)), choosing other = {(1, 1)}"
    assert [c.short for c in display.changes(state, step.state)] == [
        "loses (0, 1), gains (1, 1)",
        "appends (1, 1)",
    ]


LONG = """
protocol long
type Place = (0..9, 0..1)
var taken: set[Place] = {(x, 0) for x in range(0, 9)} | {(0, 1)}
var order: seq[Place, 20] = [(0, 0), (1, 0), (2, 0), (3, 0), (4, 0), (5, 0), (6, 0), (7, 0), (8, 0), (9, 0)]
action Move(p: Place)
    require p == (0, 1)
    choose other in {{(1, 1)}}
    taken := taken - {p} | other
    order := order + [(1, 1)]
instance one:
"""


def test_numbers_in_names_sort_by_value():
    assert sorted(["RM10", "RM9", "RM", "3", "x2y1"], key=natural_sort_key) == [
        "3",
        "RM",
        "RM9",
        "RM10",
        "x2y1",
    ]


def test_copies_of_a_message_are_counted(cli):
    lock = spectrace.bind("lock.spec")
    var = next(m.var for m in lock.messages.values())
    before = next(initial_states(lock))
    state = next(o.state for a in lock.actions for o in successors(lock, a, before) if o.state[var])
    (m,) = state[var]
    [(_, once), *_], [(_, nine), *_] = (
        Display(lock).hidden({**state, var: Bag({m: n})}) for n in (1, 9)
    )
    assert nine == f"{once} ×9"
