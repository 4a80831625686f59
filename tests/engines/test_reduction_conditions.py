"""Each condition of the analysis behind `--reduce` is needed: without it, states with different
futures are merged.
"""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace
from typing import Any

import pytest
from agreement import instance_of
from bisimilar import check

from spectrace.core.engines.reduction import build, local
from spectrace.core.engines.reduction.build import build_reduction
from spectrace.core.engines.reduction.classes import BisimulationClasses
from spectrace.core.spec.typed import ir
from spectrace.core.spec.typed.operators.table import TRUE

pytestmark = pytest.mark.verdict
HEAD = "protocol one\nnetwork set\n"
END = "terminal: true\ninstance one:"

GHOST = """
ghost told: 0..1 = 0
single process P
    var x: 0..1 in {0, 1}
    var done: bool = false
    action Tell
        require not done
        done := true
        told := x
        x := 0
invariant Told: told in {0, 1}
"""

GHOST_WITHOUT_VALUE = """
ghost told: 0..3 = 0
single process P
    var x: 0..1 in {0, 1}
    var done: bool = false
    action Tell
        told := 2 // x
        require done
        done := false
"""

ASKED = """
message Done(n: 0..1)
single process P
    var x: 0..1 = 0
    action Step
        require x == 0
        x := 1
        send Done(1)
    on Done(n)
        pass
reachable Finished: sent Done(1)
"""

READ_BY_OTHERS = """
single process P
    var x: 0..1 in {0, 1}
var seen: 0..1 = 0
action Look
    seen := P.x
invariant Seen: seen in {0, 1}
"""

IN_PROPERTY = """
single process P
    var x: 0..1 in {0, 1}
invariant Small: P.x == 0
"""

SENT_BY_OTHERS = """
message Go
single process P
    var x: 0..1 in {0, 1}
    var y: 0..1 = 0
    on Go
        y := x
var gone: bool = false
action Outside
    require not gone
    gone := true
    send Go
invariant Small: P.y == 0
"""

RESTART = """
single process P
    durable x: 0..1 in {0, 1}
    var y: 0..1 = 0
    on restart
        y := x
invariant Small: P.y == 0
"""

DISCARDED = """
message News(n: 0..1)
single process Q
    var sent_it: bool = false
    action Send
        require not sent_it
        sent_it := true
        send News(1)
single process P
    var deaf: bool in {false, true}
    var ready: bool = false
    var y: 0..1 = 0
    on News(n)
        discard deaf
        require ready
        y := n
    action Begin
        require not ready
        ready := true
        deaf := false
invariant Small: P.y == 0
"""

SENT = """
message News(n: 0..1)
single process Q
    var x: 0..1 in {0, 1}
    var done: bool = false
    action Send
        require not done
        done := true
        send News(x)
        x := 0
single process P
    var y: 0..1 = 0
    on News(n)
        y := n
invariant Small: P.y == 0
"""


def without(name: str) -> Callable[..., Any]:
    """A replacement for `find_surroundings` that leaves one part empty."""
    whole = build.find_surroundings
    return lambda *args: replace(whole(*args), **{name: frozenset()})


def without_sends(
    self: BisimulationClasses, n: int, old: int, whole: Any = BisimulationClasses._non_stuttering
) -> Any:
    """A replacement for `_non_stuttering` that ignores what steps send."""
    return frozenset(
        (name, received, 0, to) for name, received, _, to in whole(self, n, old) if to != self.of[n]
    )


@pytest.mark.parametrize(
    ("text", "place", "name", "other"),
    [
        pytest.param(
            GHOST, local._Body, "_note", lambda *_: ir.Require(TRUE), id="what ghosts are given"
        ),
        pytest.param(
            GHOST_WITHOUT_VALUE,
            local._Body,
            "_check_guard",
            lambda *_: None,
            id="faults before a `require`",
        ),
        pytest.param(
            ASKED, build, "find_surroundings", without("queried"), id="messages queried with `sent`"
        ),
        pytest.param(
            READ_BY_OTHERS,
            build,
            "find_surroundings",
            without("visible"),
            id="variables that others read",
        ),
        pytest.param(
            IN_PROPERTY,
            build,
            "find_surroundings",
            without("conditions"),
            id="variables in properties",
        ),
        pytest.param(
            SENT_BY_OTHERS, build, "_find_foreign_kinds", lambda *_: set(), id="messages of others"
        ),
        pytest.param(RESTART, local, "OWN_KINDS", ("action", "handler"), id="crashes"),
        pytest.param(
            DISCARDED,
            build,
            "_find_observable_discards",
            lambda _, graphs, __: [[None] * len(g.of) for g in graphs],
            id="discard",
        ),
        pytest.param(
            SENT, BisimulationClasses, "_non_stuttering", without_sends, id="what a step sends"
        ),
    ],
)
def test_each_condition_matters(
    text: str, place: Any, name: str, other: Any, monkeypatch: pytest.MonkeyPatch
) -> None:
    fault = " fault crash(P) <= 1" if text == RESTART else ""
    instance = instance_of(HEAD + text + END + fault)
    check(instance, build_reduction(instance)[0])
    monkeypatch.setattr(place, name, other)
    with pytest.raises(AssertionError):
        check(instance, build_reduction(instance)[0])
