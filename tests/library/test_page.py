"""The examples in the library reference and in the doc-strings of the library run."""

from __future__ import annotations

import inspect
import json
import re
from pathlib import Path
from types import SimpleNamespace

import pytest
from code_blocks import read_blocks

import spectrace
from spectrace_impl.runtime.store import requests

PAGE = Path(__file__).parents[2] / "docs" / "reference" / "library.md"
FUNCTIONS = [name for name in spectrace.__all__ if inspect.isfunction(getattr(spectrace, name))]


def examples(text: str) -> list[str]:
    """The indented blocks that follow an empty line, unlike the description of an argument."""
    blocks = re.findall(r"^\n(?:(?:    .*)?\n)+", text, flags=re.M)
    return [inspect.cleandoc("\n" + block) for block in blocks if block.strip()]


@pytest.fixture(autouse=True)
def store(monkeypatch: pytest.MonkeyPatch) -> None:
    """A dict in the place of a running cluster; tests/impl/test_cluster.py asks a real one."""
    values: dict[str, str] = {}

    def ask(op: str, key: str, *given: str) -> object:
        if op == "get":
            return values.get(key)
        if op == "cas" and values.get(key) != given[0]:
            return False
        values[key] = given[-1]
        return True

    monkeypatch.setattr(
        requests,
        "Session",
        lambda *_: SimpleNamespace(ask=ask, close=lambda: None, leader=None),
    )


@pytest.mark.slow
def test_the_page(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)
    examples = [block.text for block in read_blocks(PAGE, "python")]
    assert len(examples) >= 5
    names: dict[str, object] = {}
    for example in examples:
        exec(example, names)


@pytest.fixture
def files(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """The files that doc-strings name."""
    monkeypatch.chdir(tmp_path)
    log = PAGE.parents[2] / "traces" / "two_phase_commit"
    (tmp_path / "binding.toml").write_text((log / "binding.toml").read_text())
    (tmp_path / "run.ndjson").write_text((log / "accepted" / "commit.ndjson").read_text())
    (tmp_path / "events.toml").write_text(
        'line = "(?P<text>.*)"\n[[event]]\nmatch = { text = "started" }\ngive = { ev = "\'Start\'" }\n'
    )
    (tmp_path / "Lock.tla").write_text(
        "---- MODULE Lock ----\nVARIABLE held\nInit == held = FALSE\nNext == held' = ~held\n====\n"
    )
    (tmp_path / "Small.cfg").write_text("INIT Init NEXT Next")
    for name in ("a.log", "b.log"):
        (tmp_path / name).write_text("started\n")
    read = {"process": 0, "f": "read", "value": None}
    (tmp_path / "history.ndjson").write_text(
        "".join(
            json.dumps({**read, "type": t, "value": v}) + "\n"
            for t, v in (("invoke", None), ("ok", 0))
        )
    )


@pytest.mark.parametrize("name", FUNCTIONS)
@pytest.mark.mostly_slow(every=10)
def test_a_docstring(name: str, files: None) -> None:
    (example,) = examples(inspect.cleandoc(getattr(spectrace, name).__doc__) + "\n")
    exec(example, {"spectrace": spectrace})
