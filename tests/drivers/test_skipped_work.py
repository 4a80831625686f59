"""`--code-leads` skips what a step has left unchanged. Plain Python judges every state instead."""

import random
from collections import deque
from copy import deepcopy
from types import SimpleNamespace

import pytest
from judgements import verdict_despite

import spectrace
from spectrace.drivers.leading.guards import Guards
from spectrace.testing import Driver

pytestmark = pytest.mark.verdict
SPEC = """protocol shelves
sort Node
record Box(size: 0..3)
process Node
    var row: seq[Box, 4] = []
    var tags: set[0..3] = {}
    var level: 0..3 = 0
    action Any
        level := 1
        tags := {1}
        row := []
    action Short
        require level > 0 and len(row) < 2
    action Big
        require len(row) > 0 and row[0].size > 1
    action Fresh
        require len(row) not in tags
invariant Boxes: forall n: Node. len(row[n]) < 3 or row[n][0].size + row[n][2].size < 6
invariant Pairs: forall a, b: Node. a == b or len(row[a]) < 2 or row[a] != row[b]
invariant Tags: forall a, b: Node. not (tags[a] == {1, 2, 3} and level[b] == 3)
step Moves: forall n: Node. not (len(row[n]) == 3 and level[n] == 3 and level'[n] == 3)
step Keeps: forall n: Node. len(row[n]) < 4 or len(row'[n]) < 4 or row'[n][0] == row[n][0]
instance two: Node = 2
"""
NODES = ("Node1", "Node2")
# What each reads, and when it is violated at the nodes a and b; old is a before the step.
PROPERTIES = {
    "Boxes": ({"row"}, lambda a, b, old: len(a.row) > 2 and a.row[0] + a.row[2] >= 6),
    "Pairs": ({"row"}, lambda a, b, old: a is not b and len(a.row) > 1 and a.row == b.row),
    "Tags": ({"tags", "level"}, lambda a, b, old: a.tags == {1, 2, 3} and b.level == 3),
    "Moves": ({"row", "level"}, lambda a, b, old: len(old.row) == old.level == a.level == 3),
    "Keeps": ({"row"}, lambda a, b, old: old.row[3:] and a.row[3:] and a.row[0] != old.row[0]),
}
GUARDS = {
    "Any": lambda me: True,
    "Short": lambda me: me.level > 0 and len(me.row) < 2,
    "Big": lambda me: me.row and me.row[0] > 1,
    "Fresh": lambda me: len(me.row) not in me.tags,
}


def read_node(state, node):
    sizes = [getattr(box, "__dict__", box)["size"] for box in state["row"][node]]
    return SimpleNamespace(row=sizes, tags=state["tags"][node], level=state["level"][node])


def mutate(state, make_box, may_overflow):
    """Changes one part of any node in place, or nothing."""
    node = random.choice(NODES)
    row = state["row"][node]
    number = 4 if may_overflow and random.random() < 0.01 else random.randrange(4)
    match random.randrange(7):
        case 0 | 1 if len(row) < 4 or (may_overflow and random.random() < 0.05):
            row.append(make_box(size=number))
        case 2 if row:
            row.pop()
        case 3 if row:
            box = random.choice(row)
            getattr(box, "__dict__", box)["size"] = number
        case 4:
            state["tags"][node] ^= {number}
        case 5:
            state["level"][node] = number


def compare(spec, seed, seen):
    """Returns the verdict. seen: gets the nodes and the shown variables of each state."""
    rng = random.Random(seed)
    name = rng.choice(list(PROPERTIES))
    reads, is_violated = PROPERTIES[name]
    make_row, make_box = rng.choice([(list, dict), (list, SimpleNamespace), (deque, dict)])
    hiding_chance = rng.choice([0, 0.1])
    may_overflow = rng.random() < 0.4
    violations = []

    class Shelves(Driver, spec=spec):
        skip = tuple(PROPERTIES.keys() - {name})

        def setup(self):
            makers = {"row": make_row, "tags": set, "level": int}
            self.state = {x: {n: make() for n in NODES} for x, make in makers.items()}

        def perform(self, step):
            for _ in range(random.choice([1, 1, 3])):
                mutate(self.state, make_box, may_overflow)

        def observe(self):
            shown = {x: self.state[x] for x in self.state if random.random() >= hiding_chance}
            nodes = [read_node(deepcopy(self.state), n) for n in NODES]
            before, was_shown = getattr(self, "last", (nodes, set()))
            known = was_shown & set(shown) if name in ("Moves", "Keeps") else set(shown)
            is_bad = any(is_violated(a, b, old) for a, old in zip(nodes, before) for b in nodes)
            violations.append(is_bad and reads <= known)
            self.last = nodes, set(shown)
            seen.append(self.last)
            return shown

    seen.clear()
    result = spectrace.drive(
        Shelves, code_leads=True, steps=25, seed=seed, saved=False, shrink=False
    )
    assert not any(violations[:-1]), seed
    assert result.violation == (name if violations[-1] else None), (seed, str(result))
    if not result.violation:
        rows = [x.row for nodes, shown in seen if "row" in shown for x in nodes]
        is_listed = any("`row` leaves its type" in x.reason for x in result.not_checked)
        assert is_listed == any(len(row) > 4 or 4 in row for row in rows), seed
    # The property has a gap if what it reads was hidden, or has left its type.
    gaps = [f"property {name}"] * (hiding_chance > 0 or may_overflow)
    return result.violation or verdict_despite(result, *gaps)


@pytest.mark.slow
@pytest.mark.parametrize("count", [5, 100])
def test_code_that_mutates_in_place_is_judged_as_if_nothing_were_skipped(
    count, tmp_path, monkeypatch
):
    (tmp_path / "shelves.spec").write_text(SPEC)
    spec = spectrace.bind(tmp_path / "shelves.spec", "two")
    seen = []
    list_actions = Guards.list_actions

    def compare_actions(guards):
        events = list_actions(guards)
        nodes, shown = seen[-1]
        wanted = {f"{n}: {x}" for n, me in zip(NODES, nodes) for x in GUARDS if GUARDS[x](me)}
        found = {event.text for event in events}
        assert found == wanted if len(shown) == 3 else found >= wanted
        return events

    monkeypatch.setattr(Guards, "list_actions", compare_actions)
    outcomes = {compare(spec, seed, seen) for seed in range(count)}
    assert outcomes == {"accept", *PROPERTIES} if count == 100 else len(outcomes) > 1
