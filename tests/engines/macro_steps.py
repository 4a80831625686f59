"""Compares a search by macro steps with the unreduced one."""

from __future__ import annotations

from collections.abc import Hashable, Iterator
from contextlib import contextmanager
from typing import Any

import pytest

import spectrace
from spectrace.core.base.source import Source
from spectrace.core.checking.spec.search import NativeSearch
from spectrace.core.engines.reduction.local import find_queried
from spectrace.core.spec.instantiate.bind import bind
from spectrace.core.spec.language.load import load_model
from spectrace.core.spec.semantics.interpreter import EvaluationScope, State, messages_in_network
from spectrace.core.spec.typed.instance import Instance
from spectrace.core.spec.typed.traversal import reads

REDUCTION = "spectrace.core.engines.reduction"
MAX_AUDITED = 400  # states up to which each one is looked up among the stored ones


def bind_text(text: str) -> Instance:
    return bind(load_model(Source("drawn.spec", text)))


@contextmanager
def always_macro_steps(tables: bool = True) -> Iterator[pytest.MonkeyPatch]:
    """Even small searches take macro steps and keep their traces. `tables`: merge local states."""
    unfinished = spectrace.Result("unknown", stopped_by="states")
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(f"{REDUCTION}.explore.ReducedSearch._run_briefly", lambda *_: unfinished)
        patch.setattr(f"{REDUCTION}.explore.list_postponed", lambda _: ["any"])
        patch.setattr(NativeSearch, "shorten", lambda _search, _instance, failure, _end: failure)
        if not tables:
            patch.setattr(f"{REDUCTION}.graph.MAX_LOCAL", 0)
        yield patch


def explore(instance: Instance, **options: Any) -> tuple[spectrace.Result, list[State], set[str]]:
    """Returns the result, the states of a finished search, and the variables that it merges."""
    states: list[State] = []
    merged: set[str] = set()
    conclude = NativeSearch._conclude

    def record(search, instance, exploration, result, limits):
        if result.stopped_by is None:
            states[:] = exploration.states()
            merged.update(exploration.forgetting.find_merged_variables() if result.reduced else ())
        return conclude(search, instance, exploration, result, limits)

    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(NativeSearch, "_conclude", record)
        return spectrace.explore(instance, **options), states, merged


def project(instance: Instance, states: list[State], merged: set[str]) -> set[Hashable]:
    """What the properties can see of these states."""
    variables = sorted({var for prop in instance.properties for var in reads(prop.expr)} - merged)
    names = sorted({name for prop in instance.properties for name in find_queried(prop.expr)})
    return {
        (
            *(state[var] for var in variables),
            *(frozenset(messages_in_network(EvaluationScope(instance, state), n)) for n in names),
        )
        for state in states
    }


def compare(instance: Instance, deadlock: bool, symmetry: bool = False, most: int = 5000) -> bool:
    """Asserts that both searches agree. Returns whether macro steps were compared."""
    options = {"deadlock": deadlock, "symmetry": symmetry}
    limits = spectrace.Limits(max_states=most)
    full, states, _ = explore(instance, limits=limits, audit=False, **options)
    if full.verdict == "unknown":
        return False
    audit = "full" if len(states) <= MAX_AUDITED else True
    reduced, stored, merged = explore(instance, reduce=True, audit=audit, **options)
    assert not reduced.internal_errors
    if full.trace is not None:
        # Of several failures, another one may come first. The interpreter has confirmed it.
        assert reduced.trace is not None and len(reduced.trace) >= len(full.trace) - 1
        return reduced.macro_steps
    assert (reduced.verdict, reduced.property) == (full.verdict, full.property)
    assert reduced.exhaustive == full.exhaustive
    assert reduced.witnesses.keys() == full.witnesses.keys()
    assert all(reduced.witnesses[name] >= steps for name, steps in full.witnesses.items())
    if not symmetry:
        assert project(instance, stored, merged) == project(instance, states, merged)
    return reduced.macro_steps
