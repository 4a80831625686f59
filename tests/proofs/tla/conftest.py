from __future__ import annotations

from collections.abc import Callable
from pathlib import Path
from textwrap import dedent
from typing import Any

import pytest

import spectrace


@pytest.fixture
def prove(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Callable[..., Any]:
    """Proves `Safe` of a module M for any size. The first line of its body is line 3."""
    monkeypatch.chdir(tmp_path)

    def call(body: str, config: str = "", claim: str = "INVARIANT Safe", **options: Any) -> Any:
        head = "---- MODULE M ----\nEXTENDS Integers, Sequences, FiniteSets, TLC"
        Path("M.tla").write_text(f"{head}\n{dedent(body).strip()}\n====\n")
        Path("M.cfg").write_text(f"INIT Init NEXT Next {claim}\n{config}\n")
        defaults = {"unbounded": True, "jobs": 1, "max_states": 2000, "audit": 0.005}
        return spectrace.prove("M.tla", **defaults | options)

    return call
