"""Output to standard streams that have another encoding, are closed, or are named by `-`."""

from __future__ import annotations

import io
import json
import subprocess
import sys
from pathlib import Path

import pytest
from called import HERE, Command, command, environment

from spectrace.cli import run
from spectrace.core.report import output


def test_letters_that_an_encoding_does_not_have(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    spec = tmp_path / "greek.spec"
    spec.write_text(
        'protocol greek\n    "λ → μ — ½"\nvar x: bool = false\nterminal: true\n', encoding="utf-8"
    )

    def shown(*how: str) -> str:
        written = io.BytesIO()
        monkeypatch.setattr(sys, "stdout", io.TextIOWrapper(written, encoding="ascii"))
        output.prepare_streams()
        assert run(["show", str(spec), *how]) == 0
        sys.stdout.flush()
        return written.getvalue().decode("ascii")

    assert r"\u03bb -> \u03bc - \xbd" in shown()
    assert json.loads(shown("--json"))["doc"] == "λ → μ — ½"


@pytest.mark.slow
def test_closed_streams() -> None:
    """Output to a closed stdout is an error.

    It must not go into a file that is opened later and gets the same descriptor.
    """
    done = subprocess.run(
        ["sh", "-c", f"{' '.join(command('show', 'lock.spec'))} <&- >&-"],
        capture_output=True, text=True, env=environment(), cwd=HERE / "specs", timeout=60, check=False,
    )  # fmt: skip
    assert (done.returncode, done.stderr) == (
        1,
        "error: cannot write to standard output: bad file descriptor\n",
    )


def test_a_dash_as_output_file_is_refused_with_json(cli: Command) -> None:
    for args in (("simulate", "lock.spec", "--traces", 1), ("fmt", "lock.spec")):
        outcome = cli(*args, "-o", "-", "--json")
        assert outcome.code == 1 and "standard output" in outcome.json["error"]["message"]
    assert not (HERE / "specs" / "-").exists()


@pytest.mark.slow
def test_tables_on_standard_output(
    cli: Command, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """With `-o -`, standard output has only the table, as CSV.

    Everything else goes to standard error.
    """
    (tmp_path / "small.toml").write_text('measure = ["orbits"]\n[[run]]\nspec = "die_hard"\n')
    monkeypatch.chdir(tmp_path)
    outcome = cli("sweep", tmp_path / "small.toml", "-o", "-")
    assert outcome.code == 0, outcome.err
    head, row = outcome.out.splitlines()
    assert (
        head.startswith("command,spec,")
        and row.startswith("check,die_hard,")
        and "1 run" in outcome.err
    )
    assert cli("sweep", tmp_path / "small.toml", "-o", "-", "--json").code == 1
