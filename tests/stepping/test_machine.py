"""The `StateMachine`, and the tracker and the search that run on it."""

from random import Random
from unittest.mock import Mock

import pytest

import spectrace
from spectrace.core.models.search import search_breadth_first
from spectrace.core.models.spec.machine import SpecMachine
from spectrace.core.models.tracker import Tracker
from spectrace.core.spec.typed import types
from spectrace.logs.compiled.steps import CompiledMachine


@pytest.mark.parametrize("name", ["two_phase_commit", "alternating_bit"])
def test_named_steps_of_compiled_code_are_those_of_the_interpreter(name):
    instance = spectrace.bind(name)
    reference = SpecMachine(instance)
    compiled = CompiledMachine(instance)
    rng = Random(0)
    state = next(reference.initial_states())
    for _ in range(15):
        for plain, fast in zip(reference.actions, compiled.actions, strict=True):
            chosen = [(n, t) for n, t in plain.types.items() if rng.random() < 0.5]
            given = {n: rng.choice(list(types.values(t))) for n, t in chosen}
            wanted = [(s.arguments, s.state) for s in reference.steps(state, plain, given)]
            assert [(s.arguments, s.state) for s in compiled.steps(state, fast, given)] == wanted
        state = rng.choice([state, *(s.state for s in reference.steps(state) if s.state)])


@pytest.mark.verdict
def test_the_tracker_and_the_search_agree_with_a_fixed_point():
    rng = Random(0)
    for _ in range(200):
        silent, step = ([rng.sample(range(9), rng.randrange(3)) for _ in range(9)] for _ in "ab")
        starts = rng.sample(range(9), 2)
        closed = set(starts)
        for _ in range(9):
            closed |= {after for state in closed for after in silent[state]}
        assert sorted(search_breadth_first(starts, silent.__getitem__)) == sorted(closed)

        wanted = {after for state in closed for after in step[state]}
        tracker = Tracker(int, 5, Mock())
        found = tracker.advance(tracker.close(starts, silent.__getitem__), step.__getitem__)
        assert tracker.on_limit.called == (max(len(closed), len(wanted)) > 5)
        assert set(found) <= wanted if tracker.on_limit.called else sorted(found) == sorted(wanted)
