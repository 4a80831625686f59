"""Optimised code memoises results and drops stuttering steps.

Results stay the same, even with tiny memo tables.
"""

import random
from contextlib import suppress

import pytest
import shipped
from agreement import TooLarge, agree, instance_of, numbers
from hypothesis import given, settings
from hypothesis import strategies as st
from machine import compile_search
from models import Dice, Impossible, write
from test_filters import COMMON, discards, in_a_row, specs
from tiers import chunks, long

from spectrace.core.base.errors import BindError
from spectrace.core.engines.native.codegen import actions, compile, memos
from spectrace.core.engines.native.jit import objects
from spectrace.core.engines.native.jit.machine import Effort
from spectrace.core.engines.native.run import Exploration
from spectrace.core.spec.instantiate.bind import bind

EAGER = {
    "SCREEN_LINES": 0,
    "SCREEN_WORDS": 128,
    "MAX_KEY_SHARE": 1,
}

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
def small_tables(tmp_path, monkeypatch):
    compile_search()
    monkeypatch.setenv("SPECTRACE_CACHE_DIR", str(tmp_path))
    for name, value in EAGER.items():
        monkeypatch.setattr(memos, name, value)


@pytest.fixture
def eager(small_tables, monkeypatch):
    kernel = Exploration._make_kernel

    def optimised(self):
        if not self.compiled.addresses["successors"]:
            self.compiled.optimise()
        return kernel(self)

    monkeypatch.setattr(Exploration, "_make_kernel", optimised)


@pytest.mark.mostly_slow(every=2)
def test_guards_and_properties(eager, extracts):
    assert agree(VOTES).result.property == "Low"


@pytest.mark.verdict
@pytest.mark.mostly_slow(every=2)
def test_a_key_that_lacks_bits_is_noticed(eager, extracts, monkeypatch):
    whole = memos.group_by_footprint
    footprint = memos.footprint

    def careless(*args):
        with monkeypatch.context() as patch:
            patch.setattr(
                memos, "footprint", lambda *a: tuple(mask & 0x5555 for mask in footprint(*a))
            )
            return whole(*args)

    monkeypatch.setattr(compile, "group_by_footprint", careless)
    with pytest.raises(AssertionError):
        agree(VOTES)


# The memo keys of X at x = 3 and of Y at y = 3 are equal, with bit extraction and without.  X
# stores its result first.
TWINS = """
var x: 0..3 = 0
var y: 0..3 = 0
action Count
    if x < 3
        x := min(2 * x + 1, 3)
    else
        y := min(y + 1, 3)
invariant X: x != 2
invariant Y: y != 3
"""


def test_equal_keys_of_different_footprints_are_not_confused(eager, extracts):
    assert agree(TWINS).result.property == "Y"


def test_footprints_with_the_same_slots_are_noticed(eager, extracts, monkeypatch):
    entry = memos._find_entry
    monkeypatch.setattr(memos, "_find_entry", lambda *args: entry(*args[:2]))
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
    objects.build_module("define i64 @f() { ret i64 1 }", Effort.FULL, "module")
    assert objects.load_cached_module("module")
    monkeypatch.setattr(objects, "code_version", lambda: "later")
    assert not objects.load_cached_module("module")


MESSAGES = """# deadlock: off
sort A
network set
message M(n: 0..{most}, b: bool, pad: {pad}){capacity}
process A
    var m: 0..3 = 0
    var seen: set[A] = {{}}
    var done: bool = false
    action Add(n: 0..2, a: A)
        require not done and (n + m) % 2 == 0
        done := true
        send M(n + {most} - 2, m > 0, {filling}){to}
    on M(n, b, pad) from a
        discard n < m + {most} - 2 or {useless}
        m := n - {most} + 3
        seen += {{a}}
instance main: A = 3
"""
BY_FIELDS = {
    "useless": "n == m + 1 and a in seen",
    "most": 3,
    "filling": "999",
    "capacity": " capacity 3",
}
BY_ELEMENTS = {**BY_FIELDS, "useless": "b and a in seen or n == m + 30", "most": 31}
BITS = {
    **BY_ELEMENTS,
    "useless": "b and a in seen or a == self",
    "pad": "0..0",
    "filling": "0",
    "capacity": " capacity 30",
}
SHAPES = {  # the kinds of sets in filters.py; a long one has two messages in a word
    "bits": {**BITS, "most": 2},
    "words of bits": {**BITS, "most": 9},
    "fields": {**BY_FIELDS, "pad": "0..1000"},
    "fields, long": {**BY_FIELDS, "pad": "0..1000000"},
    "elements": {**BY_ELEMENTS, "pad": "0..1000"},
    "elements, long": {**BY_ELEMENTS, "pad": "0..1000000"},
}


@pytest.mark.verdict
@pytest.mark.slow(drafts=True)
@pytest.mark.parametrize("shape", SHAPES)
@pytest.mark.parametrize("addressed", [True, False])
def test_optimised_filters_give_the_results_of_unoptimised_ones(small_tables, shape, addressed):
    instance = instance_of(
        MESSAGES.format(**SHAPES[shape], to=" to a" * addressed)
        + "reachable Last: forall a: A. m[a] == 3"
    )
    exploration = Exploration(instance, symmetry=False, deadlock=False)
    results = []
    for _ in range(2):
        result = exploration.run()
        results.append(
            (
                numbers(result),
                {row.tobytes() for rows in exploration.search.states() for row in rows},
            )
        )
        assert results[0] == results[-1]
        assert len(exploration.witness("Last")) == result.witnesses["Last"]
        exploration.close()
        if not exploration.compiled.addresses["successors"]:
            exploration.compiled.optimise()


@pytest.mark.verdict
@pytest.mark.slow(drafts=True)
@pytest.mark.parametrize("examples", [4, long(40)])
def test_random_filters(eager, examples):
    @settings(COMMON, max_examples=examples)
    @given(st.one_of(specs(), discards(), in_a_row()))
    def run(text):
        with suppress(TooLarge):
            agree(text)

    run()


@pytest.mark.verdict
@pytest.mark.slow
@pytest.mark.parametrize("seed", chunks(30))
def test_random_specs(eager, seed):
    with suppress(TooLarge, BindError, Impossible):
        agree(write(Dice(random.Random(seed).randint)))


@pytest.mark.slow
@pytest.mark.parametrize(
    ("spec", "name"),
    [
        ("lamport_paxos", "small"),
        long("raft", "four_terms"),
        ("raft", "values"),
        long("raft_membership", "three"),
        ("paxos", "small"),
    ],
)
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
def test_step_properties_are_skipped_only_where_nothing_that_they_read_has_changed(
    eager, asked, monkeypatch
):
    for module in (actions, compile):
        monkeypatch.setattr(module, "STEP_BUDGET", 0)
    agree(STEPS.format(property=asked))
