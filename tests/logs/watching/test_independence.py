"""A spec is checked per key only if the reference interpreter finds its keys independent."""

from __future__ import annotations

import os
import random
from itertools import product
from pathlib import Path
from typing import Any

import pytest

import spectrace
from spectrace.core.spec.semantics.initial import initial_states
from spectrace.core.spec.semantics.interpreter import (
    EvaluationError,
    EvaluationScope,
    State,
    evaluate,
    successors,
)
from spectrace.core.spec.typed.values import Id, Map, Rec
from spectrace.logs.spec.keys.dependence import SharedStateError

from . import keyed_specs
from .keyed_specs import JOBS, ORDERS, draw_spec, load

SEEDS = int(os.environ.get("SPECTRACE_KEYED_SPECS", "100"))
KEYS = [Id("Key", 0), Id("Key", 1)]


def slice_of(value: Any, key: Id) -> Any:
    """The part of a value that belongs to a key, with that key as the first identity."""
    if isinstance(value, Id):
        return KEYS[0] if value == key else value
    if isinstance(value, Map):
        entries = [(k, v) for k, v in value.items() if k == key or k not in KEYS]
        return Map((slice_of(k, key), slice_of(v, key)) for k, v in entries)
    if isinstance(value, frozenset):
        own = [x for x in value if key == x or (isinstance(x, Rec) and key in x.values)]
        return frozenset(slice_of(x, key) for x in own)
    if isinstance(value, Rec):
        return Rec(value.name, tuple(slice_of(x, key) for x in value.values))
    return value


def slices(state: State) -> tuple[Map, ...]:
    return tuple(Map({name: slice_of(v, key) for name, v in state.items()}) for key in KEYS)


def allowed(instance: spectrace.Instance, state: State) -> list[tuple[Any, State]]:
    """The steps that neither fail nor violate a property."""

    def holds(after: State) -> bool:
        try:
            return all(
                evaluate(p.expr, {}, EvaluationScope(instance, state, after))
                if p.kind == "step"
                else evaluate(p.expr, {}, EvaluationScope(instance, after))
                for p in instance.properties
            )
        except EvaluationError:
            return False

    return [
        ((action.name, outcome.choices[0][1], outcome.choices[1][1]), outcome.state)
        for action in instance.actions
        for outcome in successors(instance, action, state)
        if outcome.state is not None and holds(outcome.state)
    ]


def is_independent(model: spectrace.Model, r: random.Random) -> bool:
    """Do two keys behave like two instances with one, on some random walks?"""
    one = spectrace.bind(model)
    two = spectrace.bind(model, sizes={"Key": 2})
    starts = list(initial_states(two))
    singles = [Map(state) for state in initial_states(one)]
    if set(map(slices, starts)) != set(product(singles, repeat=2)):
        return False
    for _ in range(3):
        state = r.choice(starts)
        for _ in range(6):
            steps = allowed(two, state)
            parts = slices(state)
            expected = {
                ((name, key, worker), (*parts[:i], Map(after), *parts[i + 1 :]))
                for i, key in enumerate(KEYS)
                for (name, _, worker), after in allowed(one, dict(parts[i]))
            }
            if {(label, slices(after)) for label, after in steps} != expected:
                return False
            if steps:
                state = r.choice(steps)[1]
    return True


@pytest.mark.slow
def test_what_is_accepted_is_independent(tmp_path: Path) -> None:
    accepted = 0
    dependent = 0
    for seed in range(SEEDS):
        r = random.Random(seed)
        text = draw_spec(r, linking=0.08)
        model = load(tmp_path, text)
        try:
            spectrace.watch(model, per="Key")
        except SharedStateError:
            dependent += not is_independent(model, r)
            continue
        accepted += 1
        assert is_independent(model, r), text
    assert accepted > SEEDS // 5
    assert dependent > SEEDS // 10  # the comparison can tell


def spec_with(part: str, text: str) -> str:
    variable = text if part == "VARIABLES" else keyed_specs.VARIABLES[0][0]
    lines = [keyed_specs.DECLARATIONS, f"var flag: {variable}", "action A(k: Key, w: Worker)"]
    lines += [f"    require {text}"] if part == "CONDITIONS" else []
    lines += [f"    {text}" if part == "STATEMENTS" else "    n[k] := 1"]
    lines += [text] if part == "PROPERTIES" else []
    return "\n".join([*lines, "instance one: Key = 1, Worker = 2", ""])


PARTS = ("VARIABLES", "CONDITIONS", "STATEMENTS", "PROPERTIES")


@pytest.mark.mostly_slow(every=4)
@pytest.mark.parametrize(
    ("part", "text", "links"),
    [(p, t, links) for p in PARTS for links in (0, 1) for t in getattr(keyed_specs, p)[links]],
)
def test_each_construct(tmp_path: Path, part: str, text: str, links: int) -> None:
    model = load(tmp_path, spec_with(part, text))
    if links:
        with pytest.raises(SharedStateError, match=r"keyed\.spec:\d+: cannot check per Key: "):
            spectrace.watch(model, per="Key")
    else:
        assert spectrace.watch(model, per="Key").verdict == "accept"


@pytest.mark.parametrize(
    ("addition", "line", "why"),
    [
        ("var seats: 0..9 = 9\naction Sell\n    seats := 0", 1, "share the variable `seats`"),
        ("var strict: bool in {true, false}", 1, "share the variable `strict`"),
        ("var queue: seq[Order] = []", 1, "share the variable `queue`"),
        ("var few: set[Order, 2] = {}", 1, "share the variable `few`"),
        ("var c: map Order -> 0..len(Order) = {o: 0 for o in Order}", 1, "the size of Order"),
        ("param first: Order", 1, "agree on the identity `first`"),
        ("action Swap(a: Order, b: Order)\n    status[a] := status[b]", 1, "more than one Order"),
        ("action Sweep\n    for o in Order\n        status[o] := paid", 2, "in Sweep, `Order`"),
        ("message Tick\naction Ring(o: Order)\n    send Tick", 1, "belongs to no Order"),
        ("step Moves: forall o: Order. status'[o] != held or status[o] != held", 1, "stands still"),
    ],
)
def test_the_reason_and_its_line(tmp_path: Path, addition: str, line: int, why: str) -> None:
    model = load(tmp_path, f"{ORDERS}{addition}\n")
    with pytest.raises(spectrace.UsageError) as refusal:
        spectrace.watch(model, per="Order")
    assert f"keyed.spec:{ORDERS.count(chr(10)) + line}: " in refusal.value.text
    assert why in refusal.value.text


@pytest.mark.parametrize(
    ("old", "new", "why"),
    [
        ("send Result(ok) to job", "send Result(ok)", "goes to every Job"),
        ("Worker = 2", "Worker = 2, fault crash(Worker) <= 1", "affects all keys"),
        ("ran += {job}", "ran := {job}", "can change `ran` for more than one Job"),
    ],
)
def test_processes_and_messages(tmp_path: Path, old: str, new: str, why: str) -> None:
    with pytest.raises(SharedStateError, match=why):
        spectrace.watch(load(tmp_path, JOBS.replace(old, new)), "small", per="Job")


def test_a_fifo_channel_belongs_to_a_key_only_at_one_of_its_ends(tmp_path: Path) -> None:
    fifo = JOBS.replace("network bag", "network fifo")
    assert spectrace.watch(load(tmp_path, fifo), per="Job").keys == 0
    audit = "    action Tell(j: Job)\n        send Log(j)\nmessage Log(j: Job)\n"
    audit += "single process Auditor\n    on Log(j)\n        pass\ninvariant"
    with pytest.raises(SharedStateError, match="one fifo channel"):
        spectrace.watch(load(tmp_path, fifo.replace("\ninvariant", audit)), per="Job")


def test_a_property_over_two_keys_can_be_skipped(tmp_path: Path) -> None:
    text = f"{ORDERS}invariant One: len({{o for o in Order if status[o] == held}}) <= 1\n"
    watcher = spectrace.watch(load(tmp_path, text), per="Order", skip=["One"])
    watcher.did("Hold", "a")
    watcher.did("Hold", "b")
    assert watcher.verdict == "accept"
