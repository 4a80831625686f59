"""Liveness: the native engine, the reference interpreter, and a validator of single counterexamples
agree.
"""

from __future__ import annotations

import random
import re
import threading
import time
from collections.abc import Callable
from contextlib import suppress

import pytest
from endless import is_counterexample
from fuzz.thresholds import DealtRounds
from liveness_specs import (
    FAIR,
    KINDS,
    agree,
    circling_text,
    passing_text,
    reference_verdicts,
    small,
)
from machine import TypedKernels
from models import write
from phrases import Dice, Impossible
from tiers import chunks

import spectrace
from spectrace import Limits
from spectrace.core.base.errors import BindError
from spectrace.core.base.source import Source
from spectrace.core.checking.options import SearchOptions
from spectrace.core.checking.spec.model import SpecModel
from spectrace.core.engines.native.liveness import (
    edge_collector,
    edges,
    helpers,
    lassos,
    properties,
)
from spectrace.core.engines.native.searching import search
from spectrace.core.spec.instantiate.bind import bind
from spectrace.core.spec.language.load import load_model
from spectrace.core.spec.semantics.liveness import (
    build_graph,
)

pytestmark = pytest.mark.verdict


@pytest.fixture(autouse=True)
def strict_kernels(monkeypatch: pytest.MonkeyPatch) -> None:
    """Checks the item types of the arrays passed to kernels, and makes buffers tiny so that they
    have to grow.
    """
    monkeypatch.setattr(edge_collector, "FIRST_CAP", 1)
    monkeypatch.setattr(edge_collector, "FIRST_TABLE_ROWS", 1)
    for module in (edge_collector, edges, properties):
        monkeypatch.setattr(module, "GRAPH_KERNELS", TypedKernels("liveness/graph"))
    for module in (properties, lassos):
        monkeypatch.setattr(module, "CYCLE_KERNELS", TypedKernels("liveness/cycles"))
    monkeypatch.setattr(search, "PARALLEL_LEVEL", 2)  # so that threads share small levels, too
    monkeypatch.setattr("spectrace.core.engines.native.liveness.chunks.MIN_CHUNK", 2)
    monkeypatch.setattr("spectrace.core.engines.native.liveness.chunks.ROUND_BYTES", 300)
    monkeypatch.setattr(search, "Rounds", DealtRounds)
    monkeypatch.setattr(helpers, "SHARED_EDGES", 0)


def random_text(number: int) -> str:
    """A random spec whose properties are turned into liveness properties, and some of whose actions
    are fair.
    """
    rng = random.Random(number)
    while True:
        with suppress(Impossible):
            lines = write(Dice(rng.randint)).split("\n")
            conditions = ["true"]
            kept = list[str]()
            break
    for line in lines:
        if found := re.match(r"(?:invariant|reachable) \w+: (.*)", line):
            conditions.append(f"({found[1]})")
        elif not re.match(r"(lemma|step|terminal)\b", line):
            kept.append(
                re.sub(
                    r"^( *)(action|on) (?!restart)",
                    lambda m: f"{m[1]}{rng.choice(FAIR)}{m[2]} ",
                    line,
                )
            )
    at = next(i for i, line in enumerate(kept) if line.startswith("instance"))
    asked = [
        f"liveness L{n}: {kind.format(p=rng.choice(conditions), q=rng.choice(conditions))}"
        for n, kind in enumerate(KINDS)
    ]
    return "\n".join(
        [*kept[:at], *asked, f"recoverable Back: {rng.choice(conditions)}", *kept[at:]]
    )


def compare(numbers: range, make: Callable[[int], str]) -> None:
    tally = dict[bool, int]()
    for n in numbers:
        text = make(n)
        try:
            for holds in (agree(text, 1 + n % 2 * 6) or {}).values():
                tally[holds] = tally.get(holds, 0) + 1
        except Exception as why:
            raise AssertionError(f"{n}: {type(why).__name__}: {why}\n\n{text}") from why
    assert len(tally) == 2, "all properties have the same verdict"


@pytest.mark.slow(drafts=True)
@pytest.mark.parametrize("make", [random_text, circling_text, passing_text])
def test_random_specs(make: Callable[[int], str]) -> None:
    compare(range(12), make)


@pytest.mark.slow(drafts=True)
@pytest.mark.parametrize("chunk", chunks(10))
@pytest.mark.parametrize("make", [circling_text, passing_text])
def test_a_part_of_the_graph_has_only_real_lassos(make: Callable[[int], str], chunk: int) -> None:
    for n in range(4 * chunk, 4 * chunk + 4):
        try:
            instance = bind(load_model(Source("random", make(n))))
        except BindError:
            continue
        if not small(instance):
            continue
        meant = reference_verdicts(instance)
        rng = random.Random(n)
        states = len(build_graph(instance).states)
        limits = Limits(max_states=rng.randint(states // 4, states))
        options = SearchOptions(limits, symmetry=rng.random() < 0.5)
        while SpecModel(instance).has_liveness:
            found = SpecModel(instance).find_lasso(options, time.perf_counter() + 600)
            if found is None:
                break
            (prop,) = (t for t in instance.temporal if t.name == found.result.property)
            assert not meant[prop.name], (n, prop.name)
            assert is_counterexample(instance, prop, found.result.trace), (n, prop.name)
            instance = instance.without(prop.name)


GATES = """protocol gates
var open: set[1..3] = {}
var waiting: set[1..3] = {}
action Toggle(new: set[1..3])
    open := new
action Arrive(g: 1..3)
    waiting := waiting | {g}
fair action Pass(g: 1..3)
    require g in open and g in waiting
    waiting := waiting - {g}
liveness Steady: forall g: 1..3.
    (eventually always g in open) implies always eventually g not in waiting
liveness Served: forall g: 1..3. g in waiting leads_to (g not in waiting or g > {last})
instance three:
"""


@pytest.mark.parametrize("last", [0, 2])
def test_helpers_share_the_cases_and_change_no_lasso(last: int, monkeypatch) -> None:
    threads = set()
    mark_fair = lassos.LassoFinder.mark_fair

    def note_thread(*arguments) -> None:
        threads.add(threading.current_thread())
        mark_fair(*arguments)

    text = GATES.replace("{last}", str(last))
    alone = spectrace.check(text, engine="compiled", threads=1)
    monkeypatch.setattr(lassos.LassoFinder, "mark_fair", note_thread)
    shared = spectrace.check(text, engine="compiled", threads=4)
    assert shared.property == ("Served" if last else None)
    assert all(alone.data()[key] == shared.data()[key] for key in ("verdict", "trace", "loop"))
    assert threads - {threading.current_thread()}
    assert last or threading.current_thread() not in threads


DIAL = """protocol dial
var at: 0..3 = 0
fair action Turn
    at := (at + 1) % 3
liveness Returns: always eventually at == 0
liveness Visits: forall n in {0, 1, LAST}. always eventually at == n
"""


@pytest.mark.parametrize(
    ("last", "expected"), [(2, ("holds", 0, None)), (3, ("violated", 13, "Visits"))], ids=["2", "3"]
)
def test_helpers_keep_the_cases_of_each_property_apart(last: int, expected: tuple) -> None:
    """If the cases were numbered across properties, each of `Visits` would get the answer of the
    one before it, and the answer of the last would be lost.
    """
    text = DIAL.replace("LAST", str(last))
    result = spectrace.check(text, engine="compiled", threads=2, audit=False)
    assert (result.verdict, result.exit, result.property) == expected
