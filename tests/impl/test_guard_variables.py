"""Which variables decide whether an action is enabled."""

from __future__ import annotations

import pytest

from spectrace.core.base.source import Source
from spectrace.core.spec.instantiate.bind import bind
from spectrace.core.spec.language.load import load_model
from spectrace_impl.runtime.core import guard_variables

SPEC = """
protocol flags
var a: bool = false
var b: bool = false
var c: bool = false
action Go
    {}
"""


@pytest.mark.parametrize(
    ("lines", "expected"),
    [
        (["a := b"], ""),
        (["require a", "b := c"], "a"),
        (["let x = a", "require x", "b := c"], "a"),
        (["if a", "    require b", "c := true"], "ab"),
        (["a := b", "require a", "c := true"], "ab"),
        (["choose x in {a} where x != b", "c := x"], "ab"),
    ],
)
def test_guard_variables(lines: list[str], expected: str) -> None:
    model = load_model(Source("flags.spec", SPEC.format("\n    ".join(lines))))
    assert guard_variables(bind(model).actions[0].body) == set(expected)
