"""A prime on any expression: the value after the step, in every engine."""

from __future__ import annotations

import pytest

import spectrace
from spectrace.base.source import Source
from spectrace.core.instantiate.bind import bind
from spectrace.language.load import load_model

SPEC = """protocol primes
sort A
var n: 0..3 = 0
var m: map A -> 0..3 = {a: 0 for a in A}
action Up(a: A)
    require n < 3
    n += 1
    m[a] := n
def high(k: 0..3) = exists a in A. m[a] > k and more()
def more() = n > 1
step High: high(1)' == (exists a in A. m'[a] > 1 and n' > 1) and high(n)' == (exists a in A. m'[a] > n' and n' > 1)
step Sum: (n + 1)' == n' + 1
step Stays: %s
terminal: n == 3
instance two: A = 2
"""


@pytest.mark.parametrize("engine", ["python", "native"])
@pytest.mark.parametrize(
    ("stays", "holds"), [("more() implies more()'", True), ("more()' implies more()", False)]
)
def test_after_the_step(engine: str, stays: str, holds: bool) -> None:
    text = SPEC % stays
    result = spectrace.explore(bind(load_model(Source("primes.spec", text))), engine=engine)
    assert (result.verdict, result.property) == (
        (spectrace.Verdict.HOLDS, None) if holds else (spectrace.Verdict.VIOLATED, "Stays")
    )
