"""The conversions between the values of a spec and those of the code."""

import enum
import json
import random
from collections import Counter, defaultdict, deque, namedtuple
from dataclasses import dataclass

import pytest

import spectrace
from spectrace.core.models.plain.scalars import ConversionError
from spectrace.core.report.display import Display
from spectrace.core.spec.typed import types
from spectrace.drivers.models.spec_shapes import TypedShape
from spectrace.drivers.values import snapshot, to_json
from spectrace.testing import Driver

SPEC = """protocol shapes
sort Node
enum Phase = idle, busy
record Entry(term: 0..2, by: Node?)
record Noop(flag: bool)
var flag: bool = false
var phase: Phase = idle
var nodes: set[Node] = {}
var pair: (0..1, Phase) = (0, idle)
var log: seq[Entry, 2] = []
var either: Entry or Noop = Noop(false)
var terms: map Node -> 0..2 = {n: 0 for n in Node}
var slots: map 0..1 -> Entry? = {i: none for i in 0..1}
var logs: set[seq[0..1, 1]] = {}
type Cell = (Node, bool)
var grid: map Cell -> set[0..1] = {k: {} for k in Cell}
action Nothing
    pass
instance two: Node = {ann, bob}
"""


class Phase(enum.Enum):
    IDLE = 1
    BUSY = 2


@dataclass
class Entry:
    term: int
    by: object
    payload: str = "more than the spec has"


@pytest.fixture(scope="module")
def shapes(tmp_path_factory):
    file = tmp_path_factory.mktemp("specs") / "shapes.spec"
    file.write_text(SPEC)
    instance = spectrace.bind(file)
    display = Display(instance)
    shapes = {name: TypedShape(var.type, display) for name, var in instance.vars.items()}
    return shapes | {"votes": TypedShape(types.BagOf(types.Sort("Node", 2), 3), display)}


def test_values_come_back_as_they_went(shapes):
    rng = random.Random(0)
    for shape in shapes.values():
        values = list(types.values(shape.type))
        for value in rng.sample(values, min(30, len(values))):
            plain = shape.to_plain(value)
            assert shape.from_plain(plain) == value
            assert shape.from_plain(json.loads(json.dumps(to_json(plain)))) == value


@pytest.mark.parametrize(
    ("name", "given", "shown"),
    [
        ("phase", Phase.BUSY, "busy"),
        ("nodes", {"bob": 1}.keys(), "{bob}"),
        ("log", deque([Entry(1, "ann")]), "[Entry(1, ann)]"),
        ("log", [namedtuple("E", "by term")(None, 2)], "[Entry(2, none)]"),
        ("either", Entry(0, None), "Entry(0, none)"),
        ("either", ("Noop", True), "Noop(true)"),
        ("terms", defaultdict(int, bob=2), "{ann: 0, bob: 2}"),
        ("terms", {"ann": ..., "bob": 1}, "{ann: …, bob: 1}"),
        ("slots", [None, (1, "bob")], "{0: none, 1: Entry(1, bob)}"),
        ("votes", Counter(ann=2), "{ann ×2}"),
    ],
)
def test_other_forms(shapes, name, given, shown):
    assert shapes[name].show(shapes[name].from_plain(given)) == shown


@pytest.mark.parametrize(
    ("name", "given", "text"),
    [
        ("flag", 1, "`flag` is 1, but it must be True or False"),
        ("phase", "Idle", "a name of Phase: 'idle', 'busy'"),
        ("nodes", "ann", "must be a set"),
        ("nodes", ["ann", "ann"], "without duplicates"),
        ("pair", (0,), "a tuple of 2 values"),
        ("log", {(0, None)}, "must be a list"),
        ("log", [{"trem": 0, "by": None}], "`log[0]` is"),
        ("log", [Entry(1.0, None)], "`log[0].term` is 1.0"),
        ("terms", {}, "also for ann"),
        ("terms", {"ann": 0, "bob": True}, "`terms['bob']` is True"),
        ("terms", {"ann": 0, "bob": 0, "cy": 0}, "a name of Node"),
        ("slots", {0: None, 1: None, 2: None}, "one entry for each 0..1"),
    ],
)
def test_what_could_hide_a_bug_is_refused(shapes, name, given, text):
    with pytest.raises(ConversionError) as caught:
        shapes[name].from_plain(given)
    assert text in caught.value.describe(name)


def test_a_snapshot_copies_data_and_shares_other_objects():
    node = object()
    message = {"entries": [Entry(1, [node])]}
    copied = snapshot(message)
    message["entries"][0].by.append(2)
    assert copied == {"entries": [Entry(1, [node])]}


@pytest.mark.parametrize("language", ["spec", "tla"])
def test_the_entry_that_differs_in_a_nested_map_is_named(language, tmp_path):
    grid = "{i: {j: 0 for j in 0..1} for i in 0..1}"
    declaration = f"var grid: map 0..1 -> map 0..1 -> 0..5 = {grid}"
    (tmp_path / "G.spec").write_text(f"protocol G\n{declaration}\naction Next\n    grid := grid\n")
    init = r"Init == grid = [i \in {0, 1} |-> [j \in {0, 1} |-> 0]]"
    body = f"VARIABLE grid\n{init}\nNext == UNCHANGED grid"
    (tmp_path / "G.tla").write_text(f"---- MODULE G ----\n{body}\n====\n")
    (tmp_path / "G.cfg").write_text("INIT Init NEXT Next")

    class Grid(Driver, spec=tmp_path / f"G.{language}"):
        skip = ("Next",)

        def observe(self):
            return {"grid": {0: {0: 0, 1: 0}, 1: {0: 4, 1: 0}}}

    failure = spectrace.drive(Grid, saved=False).failure
    assert (failure.text, failure.expected, failure.actual) == ("`grid[1][0]` differs", "0", "4")
