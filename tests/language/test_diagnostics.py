"""Golden tests: each `diagnostics/NAME.spec` has its expected messages in `NAME.txt`.

After a deliberate change, UPDATE_GOLDEN=1 rewrites the .txt files; then review every line of the
diff.
"""

from __future__ import annotations

import contextlib
import os
import re
from pathlib import Path

import pytest

from spectrace.core.base.errors import CODES, SpecErrors
from spectrace.core.base.source import Source
from spectrace.core.spec.language.load import load_model

SPECS = sorted((Path(__file__).parent / "diagnostics").glob("*.spec"))


def render_diagnostics(path: Path) -> str:
    """The rendered errors of a file, or its warnings if it has none."""
    try:
        with contextlib.chdir(path.parent):  # abstract specs are looked up from here
            model = load_model(Source(path.name, path.read_text(encoding="utf-8")))
    except SpecErrors as errors:
        return errors.render() + "\n"
    return "\n\n".join(w.render() for w in model.warnings) + "\n"


@pytest.mark.parametrize("path", SPECS, ids=lambda p: p.stem)
def test_messages_match_the_golden_file(path: Path) -> None:
    golden = path.with_suffix(".txt")
    if os.environ.get("UPDATE_GOLDEN"):
        golden.write_text(render_diagnostics(path), encoding="utf-8")
    assert render_diagnostics(path) == golden.read_text(encoding="utf-8")


def test_every_code_has_an_example() -> None:
    """Every error code occurs in a golden file."""
    reported = "\n".join(p.with_suffix(".txt").read_text(encoding="utf-8") for p in SPECS)
    # E109: its spec would be huge, see test_broken.py. E8: see tla/test_tla_errors.py
    # E706 needs two files: see test_lemma_file.py
    missing = [code for code in CODES if f"[{code}]" not in reported and code[:2] != "E8"]
    assert missing == ["E109", "E706"]


def test_exactly_the_marked_lines_are_reported() -> None:
    """A line that a file marks with `#!` has a diagnostic, and no other line has one."""
    for path in SPECS:
        text = path.read_text(encoding="utf-8").splitlines()
        marked = {n for n, line in enumerate(text, 1) if "#!" in line}
        reported = {
            int(line.split(":")[-2])
            for line in render_diagnostics(path).splitlines()
            if line.strip().startswith("--> ")
        }
        assert reported == marked, path.name


def test_every_code_in_the_source_is_listed() -> None:
    texts = [
        path.read_text(encoding="utf-8")
        for path in (Path(__file__).parents[2] / "checker").rglob("*.py")
    ]
    assert {code for text in texts for code in re.findall(r'"([EW]\d{3})"', text)} == set(CODES)
