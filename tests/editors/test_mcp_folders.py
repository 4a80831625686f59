"""The folders and paths that `spectrace mcp` accepts. These tests need no package `mcp`."""

from __future__ import annotations

import sys
from pathlib import Path
from unittest.mock import Mock

import pytest
from called import Command

import spectrace
from spectrace.editors.mcp.inputs import Inputs


@pytest.mark.parametrize(("names", "code"), [([], 0), (["a", "b"], 0), (["a", "c"], 1)])
def test_a_server_starts_only_with_folders_that_exist(
    names: list[str], code: int, cli: Command, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setitem(sys.modules, "spectrace.editors.mcp.server", server := Mock())
    monkeypatch.chdir(tmp_path)
    for name in "ab":
        Path(name).mkdir()
    outcome = cli("mcp", *(word for name in names for word in ("--folder", name)))
    assert outcome.code == code
    if code:
        assert "--folder c: no such folder" in outcome.err and not server.create_server.called
    else:
        assert list(server.create_server.call_args.args[2]) == list(map(Path, names))
        server.create_server().run.assert_called_once()


def test_a_name_with_a_zero_byte_is_no_path(tmp_path: Path) -> None:
    inputs = Inputs(tmp_path, [str(tmp_path)])
    log = str(tmp_path / "a.log")
    assert inputs.find_file(log, "log") == log
    with pytest.raises(spectrace.UsageError, match="is no path"):
        inputs.find_file(f"{log}\0", "log")
