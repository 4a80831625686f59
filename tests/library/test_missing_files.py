"""A UsageError about a file is also the OSError of the system call."""

from __future__ import annotations

import pickle
from collections.abc import Callable
from pathlib import Path

import pytest

import spectrace

CALLS: dict[str, Callable[[Path], object]] = {
    "sweep": spectrace.sweep,
    "store": lambda path: spectrace.sweep({"run": {"spec": "die_hard"}}, store=path),
    "record": lambda path: spectrace.run("two_phase_commit", duration=1, record=path),
    "output": lambda path: spectrace.export("die_hard", to="dot", output=path),
}


@pytest.mark.parametrize("name", CALLS)
def test_a_missing_file(name: str, tmp_path: Path) -> None:
    (tmp_path / "gone").symlink_to("nowhere")  # a missing folder would be created
    with pytest.raises(spectrace.UsageError, match="gone") as raised:
        CALLS[name](tmp_path / "gone" / "file")
    assert isinstance(raised.value, FileNotFoundError) and raised.value.kind == "usage"
    assert isinstance(pickle.loads(pickle.dumps(raised.value)), FileNotFoundError)


def test_an_error_that_the_caller_handles_is_not_chained(tmp_path: Path) -> None:
    try:
        (tmp_path / "gone").read_text()
    except OSError:
        with pytest.raises(spectrace.UsageError) as raised:
            spectrace.run("two_phase_commit", faults=["rain"])
    assert not isinstance(raised.value, OSError)
