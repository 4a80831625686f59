"""TLC has 32-bit numbers: the export refuses larger constants and warns of possible overflow."""

from __future__ import annotations

import pytest

from spectrace.core.base.source import Source
from spectrace.core.report.export import Exporter, ExportError, export
from spectrace.core.spec.instantiate.bind import bind
from spectrace.core.spec.language.load import load_model

SPEC = """protocol sizes
param most: 0..10000000000 = 3
type Wide = 0..10000000000
var x: Wide = START
action Add(d: ARGUMENT)
    require d <= most
    x := RESULT
invariant Small: x <= LITERAL
instance one:
instance much: most = 4000000000
"""
SMALL = {"START": "0", "ARGUMENT": "0..3", "RESULT": "min(x, 5)", "LITERAL": "2147483647"}


def exporter(instance: str = "one", **replacements: str) -> Exporter:
    text = SPEC
    for word, replacement in (SMALL | replacements).items():
        text = text.replace(word, replacement)
    return Exporter(
        bind(load_model(Source("a/sizes.spec", text)), instance), symmetry=False, deadlock=True
    )


def test_wide_ranges_of_small_values_need_no_warning() -> None:
    exported = exporter()
    text, _ = exported.text()
    assert exported.numbers.warnings == [] and "0000000" not in text


@pytest.mark.verdict
@pytest.mark.parametrize(
    ("location", "number", "replacements"),
    [
        ("8:23", "2,147,483,648", {"LITERAL": "2147483648"}),
        ("8:23", "-3,000,000,000", {"LITERAL": "-3000000000"}),
        ("4:15", "9,000,000,000", {"START": "9000000000"}),
        ("5:8", "10,000,000,000", {"ARGUMENT": "Wide"}),
        ("6:18", "4,000,000,000", {"instance": "much"}),
    ],
)
def test_large_constants_are_refused_with_their_location(
    location: str, number: str, replacements: dict[str, str]
) -> None:
    with pytest.raises(
        ExportError,
        match=f"^a/sizes.spec:{location}: TLC has no numbers beyond 2,147,483,647, but this needs {number}$",
    ):
        export(exporter(**replacements).instance)


@pytest.mark.parametrize(
    ("result", "expression", "largest"),
    [
        ("x + d", "x + d", "10,000,000,003"),
        ("x * x - x * x", "x * x", "100,000,000,000,000,000,000"),
        ("x - 2000000000 if x > 5 else 0", "x - 2000000000", "8,000,000,000"),
        ("sum(x for i in range(0, 3))", "sum(x for i in range(0, 3))", "30,000,000,000"),
    ],
)
def test_possible_overflow_gets_a_warning(result: str, expression: str, largest: str) -> None:
    exported = exporter(RESULT=result)
    text, _ = exported.text()
    (warning,) = exported.numbers.warnings[:1]
    assert (
        warning.startswith("a/sizes.spec:7:")
        and f"`{expression}`" in warning
        and largest in warning
    )
    assert "\\* sizes.spec:7:" in text
