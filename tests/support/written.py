"""Specs that a test writes, checked by the native engine and by the reference interpreter."""

from __future__ import annotations

from pathlib import Path
from typing import Any

import spectrace


def write(folder: Path, text: str, name: str = "here") -> Path:
    """Writes a spec and returns its file."""
    file = folder / f"{name}.spec"
    file.write_text(f"protocol {name}\n{text}", encoding="utf-8")
    return file


def check_both(file: Path, **options: Any) -> spectrace.Result:
    """The native result without symmetry, after asserting that the interpreter has the same."""
    native = spectrace.check(file, symmetry=False, **options)
    reference = spectrace.check(file, symmetry=False, engine="python", **options)
    assert summarize(native) == summarize(reference)
    return native


def summarize(result: spectrace.Result) -> tuple[Any, ...]:
    """The parts of a result that equivalent specs and engines must agree on."""
    if result.verdict == "holds":
        return result.verdict, result.distinct_states, result.transitions
    return result.verdict, result.property, len(result.trace.steps)
