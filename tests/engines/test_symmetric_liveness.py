"""With symmetry a state stands for its orbit, and the same name can mean another identity after
each step.

A search for fair cycles among orbits that does not track the renamings gets these verdicts wrong.
"""

from __future__ import annotations

import numpy as np
import pytest

from spectrace import Verdict, explore
from spectrace.core.base.source import Source
from spectrace.core.engines.native.liveness.properties import LivenessChecker
from spectrace.core.engines.native.run import Exploration
from spectrace.core.spec.instantiate.bind import bind
from spectrace.core.spec.language.load import load_model
from spectrace.core.spec.typed.instance import Instance

# The holder of the token can stop, but may pass it on instead: no process has Stop enabled all the
# time.
PASSED_ON = """protocol passed_on
sort P
var holder: P in P
var done: bool = false
fair action Stop(p: P)
    require holder == p and not done
    done := true
action Pass(q: P)
    require holder != q and not done
    holder := q
liveness Done: eventually done
instance main: P = 2
"""
# There is only one orbit, and in its representative the same process always holds the token.
TURNS = """protocol turns
sort P
var holder: P in P
fair action Pass(q: P)
    require holder != q
    holder := q
liveness Served: forall p: P. always eventually holder == p
instance main: P = 2
"""
# Like TURNS, with three processes; the token never goes straight back.
RING = """protocol ring
sort P
var holder: P in P
var before: P? = none
jointly fair action Pass(q: P)
    require holder != q and before != q
    before := holder
    holder := q
liveness Served: forall p: P. always eventually holder == p
instance main: P = 3
"""
LOCK = """protocol lock
sort Client
var want: set[Client] = {}
var holder: Client? = none
action Ask(c: Client)
    require c not in want and holder != c
    want += {c}
strongly fair action Get(c: Client)
    require c in want and holder == none
    want -= {c}
    holder := c
fair action Free
    require holder != none
    holder := none
liveness Served: forall c: Client. c in want leads_to holder == c
instance main: Client = 2
"""


def holds_without_renamings(instance: Instance) -> bool:
    """Whether the property seems to hold if the renamings are ignored."""
    exploration = Exploration(instance, deadlock=False)
    try:
        exploration.run()
        checker = LivenessChecker(exploration)
        (t,) = instance.temporal
        with exploration.search.halting():
            checker.edges.permutations[:] = np.arange(len(checker.edges.elements))
            return not any(
                checker.lassos.find(checker.marks(t, envs).reshape(-1), moves)
                for envs, moves in checker.cases(t)
            )
    finally:
        exploration.close()


@pytest.mark.mostly_slow(every=4)
@pytest.mark.parametrize(
    ("text", "holds"), [(PASSED_ON, False), (TURNS, True), (RING, True), (LOCK, True)]
)
def test_renamings_are_tracked(text: str, holds: bool) -> None:
    instance = bind(load_model(Source("spec", text)))
    for symmetry in (False, True):
        result = explore(instance, symmetry=symmetry, deadlock=False)
        assert result.verdict is (Verdict.HOLDS if holds else Verdict.VIOLATED)
    assert holds_without_renamings(instance) != holds


@pytest.mark.slow(drafts=True)
def test_too_many_identities_to_track() -> None:
    """They need not be tracked around a cycle, since there is none."""
    text = (
        "sort N\nvar x: N? = none\nfair action Take(n: N)\n    require x == none\n    x := n\n"
        "terminal: true\n"
    )
    for asked, verdict in (
        ("forall n: N. x == none leads_to x == n", "violated"),
        ("eventually x != none", "holds"),
    ):
        instance = bind(
            load_model(Source("spec", f"{text}liveness L: {asked}\ninstance main: N = 300\n"))
        )
        assert explore(instance).verdict == verdict
