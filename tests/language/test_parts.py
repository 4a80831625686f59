"""Incremental parsing gives the same trees, spans and diagnostics as parsing the whole text."""

from __future__ import annotations

from dataclasses import fields
from pathlib import Path
from typing import Any

import pytest

from spectrace.core.base.source import Source
from spectrace.core.base.spec_files import shipped_specs
from spectrace.core.spec.language.parsing.parse import Parsed, parse_all
from spectrace.core.spec.language.parsing.parts import parse_parts
from spectrace.core.spec.language.syntax import Node

INVALID_SPECS = sorted(Path(__file__).parent.glob("diagnostics/*.spec"))
LARGE = [shipped_specs()[name] for name in ("raft", "transaction", "zookeeper")]
QUICK_SPECS = [shipped_specs()["two_phase_commit"], *INVALID_SPECS[::9]]


def with_spans(x: Any) -> Any:
    """A tree as nested lists that include the spans, which the equality of nodes ignores."""
    if isinstance(x, list | tuple):
        return [with_spans(part) for part in x], getattr(x, "span", None)
    return (
        [type(x), *(with_spans(getattr(x, f.name)) for f in fields(x))]
        if isinstance(x, Node)
        else x
    )


def comparable(found: Parsed) -> Any:
    diagnostics = sorted(
        (d.code, d.message, d.span.line, d.span.column, d.hint or "")
        for d in (*found.problems, *found.ambiguities)
    )
    return with_spans(found.tree.decls), diagnostics, found.unparsed_names


@pytest.mark.parametrize(
    "path",
    [
        *QUICK_SPECS,
        *(
            pytest.param(p, marks=pytest.mark.slow)
            for p in (*LARGE, *INVALID_SPECS)
            if p not in QUICK_SPECS
        ),
    ],
    ids=lambda p: p.stem,
)
def test_incremental_parsing_agrees_with_full_parsing(path: Path) -> None:
    text = path.read_text(encoding="utf-8")
    for shown in (text, "\n# a line more\n" + text):
        source = Source(path.name, shown)
        assert comparable(parse_parts(source)) == comparable(parse_all(source))
