"""Automatic fixes: every fix that is offered removes its error."""

from __future__ import annotations

import msgspec
import pytest

from spectrace.core.base.errors import SpecErrors
from spectrace.core.base.source import Source
from spectrace.core.spec.language.fixes import apply_replacement, suggest_fixes
from spectrace.core.spec.language.load import load_model

SPEC = """protocol counter

param limit: 1..3
var count: 0..limit = 0
var seen: set[0..1] = {}

action Up
    require count < limit and seen == {}
    count += 1

terminal: true

instance small: limit = 2
    expect holds
"""


@pytest.mark.parametrize(
    ("right", "wrong"),
    [
        ("seen == {}", "seen + 1 == {1}"),
        ("    require", "    requires"),
        ("expect holds", "expect hold"),
        ("count += 1", "cuont += 1"),
    ],
)
def test_an_error_is_corrected(right: str, wrong: str) -> None:
    source = Source("counter.spec", SPEC.replace(right, wrong))
    for _ in range(2):
        try:
            load_model(source)
        except SpecErrors as errors:
            offered = [
                (d, fix)
                for d, fix in zip(
                    errors.diagnostics, suggest_fixes(errors.diagnostics), strict=True
                )
                if fix is not None
            ]
            assert offered
            diagnostic, fix = offered[0]
            source = Source(source.name, apply_replacement(source.text, diagnostic.span, fix))
    load_model(source)


@pytest.mark.parametrize(
    "wrong", ["count++", "require !count == 1", "require ¬count == 1", "count := seem"]
)
def test_no_fix_is_offered_from_a_pattern_or_if_it_fails(wrong: str) -> None:
    with pytest.raises(SpecErrors) as raised:
        load_model(Source("counter.spec", SPEC.replace("count += 1", wrong)))
    assert list(suggest_fixes(raised.value.diagnostics)) == [None]


@pytest.mark.parametrize("wrong", ["cuont += 1", "requires true"])
def test_a_hint_with_a_fix_can_be_written_as_json(wrong: str) -> None:
    with pytest.raises(SpecErrors) as raised:
        load_model(Source("counter.spec", SPEC.replace("count += 1", wrong)))
    assert msgspec.json.encode(raised.value.diagnostics[0].hint).startswith(b'"did you mean')
