"""The folders and paths that `spectrace mcp` accepts. These tests need no package `mcp`."""

from __future__ import annotations

import sys
from pathlib import Path
from unittest.mock import Mock

import pytest
from called import Command

import spectrace
from spectrace.core.base.data_inputs import VISIBLE_VARIABLE
from spectrace.core.base.spec_files import require_readable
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


def test_a_variable_is_named_without_its_value(cli: Command) -> None:
    outcome = cli("mcp", "--env", "SIZE=3")
    assert outcome.code == 1 and "--env takes a name" in outcome.err


def test_a_module_sees_only_the_named_variables(tmp_path: Path, monkeypatch) -> None:
    (module := tmp_path / "Env.tla").write_text(
        "---- MODULE Env ----\nEXTENDS IOUtils\nVARIABLE x\nInit == x = 0\nNext == x' = x\n"
        'Seen == IOEnv = [SHOWN |-> "1"] /\\ "HIDDEN" \\notin DOMAIN IOEnv\n===='
    )
    module.with_suffix(".cfg").write_text("INIT Init NEXT Next INVARIANT Seen")
    for name in ("SHOWN", "HIDDEN"):
        monkeypatch.setenv(name, "1")
    assert spectrace.check(module, engine="python").exit == 12
    monkeypatch.setenv(VISIBLE_VARIABLE, "SHOWN=UNSET")
    assert spectrace.check(module, engine="python").exit == 0


def test_the_environment_is_not_read_as_a_file() -> None:
    with pytest.raises(spectrace.UsageError, match="does not read"):
        require_readable("/proc/self/environ", ["/"])
