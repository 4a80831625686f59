"""Optimised code remembers results and leaves out idle steps.  With tiny tables for everything, no result changes."""

import random
from contextlib import suppress

import pytest
import shipped
from agreement import TooLarge, agree
from hypothesis import given, settings
from hypothesis import strategies as st
from machine import compile_search
from models import Dice, Impossible, write
from test_filters import COMMON, discards, in_a_row, specs

from spectrace.checker.core.bind import bind
from spectrace.checker.engines.native import actions, compile, memos, objects
from spectrace.checker.engines.native.machine import can_extract
from spectrace.checker.engines.native.run import Exploration
from spectrace.checker.errors import BindError

EAGER = {"MIN_COST": 0, "MIN_LINES": 0, "SCREEN_LINES": 0, "TABLE_WORDS": 32, "SCREEN_WORDS": 128, "MAX_KEY_SHARE": 1}

VOTES = """
sort Node
var level: map Node -> 0..3 = {n: 0 for n in Node}
var seen: set[0..3] = {}
action Rise(n: Node)
    require level[n] < 3 and level[n] in seen
    level[n] += 1
action See(k: 0..3)
    require k == 0 or exists n: Node. level[n] == k
    seen += {k}
invariant Low: exists n: Node. level[n] < 3 or 3 not in seen
reachable All: len(seen) == 4
instance i: Node = 2
"""


@pytest.fixture
def eager(tmp_path, monkeypatch):
    compile_search()
    monkeypatch.setenv("SPECTRACE_CACHE_DIR", str(tmp_path))
    for name, value in EAGER.items():
        monkeypatch.setattr(memos, name, value)
    kernel = Exploration._kernel

    def optimised(self):
        if not self.compiled.addresses["successors"]:
            self.compiled.improve()
        return kernel(self)

    monkeypatch.setattr(Exploration, "_kernel", optimised)


@pytest.mark.parametrize("extracts", [True, False])
def test_guards_and_properties(eager, extracts, monkeypatch):
    monkeypatch.setattr(compile, "extracts", lambda: extracts and can_extract())
    assert agree(VOTES).result.property == "Low"


@pytest.mark.parametrize("place", ["guard", "groups"])
def test_a_key_that_lacks_bits_is_noticed(eager, place, monkeypatch):
    whole, footprint = getattr(memos, place), memos.footprint

    def careless(*args):
        with monkeypatch.context() as patch:
            patch.setattr(memos, "footprint", lambda *a: tuple(mask & 0x5555 for mask in footprint(*a)))
            return whole(*args)

    monkeypatch.setattr(memos, place, careless)
    with pytest.raises(AssertionError):
        agree(VOTES)


# When y becomes 2, the table has long had that key: from x.
TWINS = """
var x: 0..3 = 0
var y: 0..3 = 0
action Count
    if x < 2
        x += 1
    else
        y := min(y + 1, 2)
invariant X: x != 3
invariant Y: y != 2
"""


def test_no_footprint_finds_the_keys_of_another(eager):
    assert agree(TWINS).result.property == "Y"


def test_footprints_with_the_same_slots_are_noticed(eager, monkeypatch):
    entry = memos._entry
    monkeypatch.setattr(memos, "_entry", lambda *args: entry(*args[:5]))
    with pytest.raises(AssertionError):
        agree(TWINS)


DIGITS = """
var x: 0..3 = 0
var y: 0..3 = 0
action Count
    x := (x + 1) % 3
    if x == 0
        y := (y + 1) % 3
invariant X: x != 3
invariant Y: y != 3
invariant Product: x * y != 4
"""


def test_a_property_that_reads_too_much_for_a_key_is_evaluated_in_every_state(eager, monkeypatch):
    monkeypatch.setattr(memos, "MAX_KEY_SHARE", 0.5)
    assert agree(DIGITS).result.property == "Product"


def test_optimised_code_of_another_version_is_not_used(tmp_path, monkeypatch):
    monkeypatch.setenv("SPECTRACE_CACHE_DIR", str(tmp_path))
    objects.load("define i64 @f() { ret i64 1 }", name="its draft")
    assert objects.kept("its draft", draft=True)
    monkeypatch.setattr(objects, "code_version", lambda: "later")
    assert not objects.kept("its draft", draft=True)


@pytest.mark.parametrize("examples", [2, pytest.param(25, marks=pytest.mark.slow)])
def test_random_filters(eager, examples):
    @settings(COMMON, max_examples=examples)
    @given(st.one_of(specs(), discards(), in_a_row()))
    def run(text):
        with suppress(TooLarge):
            agree(text)

    run()


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(30))
def test_random_specs(eager, seed):
    with suppress(TooLarge, BindError, Impossible):
        agree(write(Dice(random.Random(seed).randint)))


@pytest.mark.slow
@pytest.mark.parametrize(("spec", "name"), [("lamport_paxos", "small"), ("raft", "four_terms"), ("paxos", "small")])
def test_shipped_counts(eager, spec, name):
    instance = bind(shipped.load(spec), name)
    exploration = Exploration(instance, symmetry=False)
    assert exploration.run(threads=2).distinct_states == instance.expect.counts["states"].number
    exploration.close()


STEPS = """
var seen: 0..2 = 0
var x: 0..3 = 0
action Step(up: bool)
    require seen < 2
    seen += 1
    if up
        x := (x + 3) % 4
terminal: true
step S: {property}
"""


@pytest.mark.parametrize("asked", ["x' >= x", "x' != x", "x' >= x or seen' == 2"])
def test_step_properties_are_skipped_only_where_nothing_that_they_read_has_changed(eager, asked, monkeypatch):
    for module in (actions, compile):
        monkeypatch.setattr(module, "STEP_BUDGET", 0)
    agree(STEPS.format(property=asked))
