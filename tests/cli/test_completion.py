"""Shell completion, the list of shipped protocols, and `new` in a Git repository."""

from __future__ import annotations

import subprocess
from pathlib import Path

import pytest
from called import environment

import spectrace
from spectrace.core.commands.completion import SCRIPTS

SPEC = """protocol lock
sort A, B
param limit: int
reachable Held: true
this is wrong
instance one: A = 1
instance  other: A = 2
"""


@pytest.fixture
def complete(cli, tmp_path: Path, monkeypatch: pytest.MonkeyPatch):
    """Completes the last word, in a folder with specs."""
    (tmp_path / "specs" / ".git").mkdir(parents=True)
    (tmp_path / "specs" / "my lock.spectrace").write_text(SPEC)
    (tmp_path / "lock.spec").write_text(SPEC)
    (tmp_path / "log.ndjson").write_text("")
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("_SPECTRACE_COMPLETE", "1")

    def found(*words: str) -> list[str]:
        outcome = cli(*words)
        assert outcome.code == 0 and not outcome.err
        return outcome.out.splitlines()

    return found


def test_words(complete) -> None:
    assert complete("wea") == ["weaken"]
    assert complete("check", "--max-s") == ["--max-states"]
    assert {"paxos", "raft", "lock.spec", "specs/"} <= {
        *complete("check", "")
    } and "log.ndjson" not in complete("check", "")
    assert complete("check", "specs/") == ["specs/my lock.spectrace"]
    assert complete("test", "raft", "./l") == ["./lock.spec"]
    assert complete("check", "lock.spec", "-i", "") == ["one", "other"]
    assert complete("check", "lock.spec", "--threads", "2", "--instance", "=", "ot") == ["other"]
    assert complete("check", "specs/my lock.spectrace", "--json", "--witness", "") == ["Held"]
    assert complete("check", "lock.spec", "-D", "") == ["A=", "B=", "limit="]
    assert complete("validate", "lock.spec", "lo") == []  # then the shell completes files
    assert complete("scenario", "lease_lock", "old") == ["old_holder_writes"]
    for line in (
        ["no", ""],
        ["check", "nowhere.spec", "-i", ""],
        ["check", "-i", ""],
        ["check", "-", "-i", ""],
        [],
    ):
        complete(*line)


def test_bash(tmp_path: Path) -> None:
    words = """
_SPECTRACE_COMPLETE=1; spectrace() { [ "$1,$2" = check,my ] && echo "my lock.spec"; }
COMP_WORDS=(spectrace check my); COMP_CWORD=2; _spectrace; echo "${COMPREPLY[@]}"
"""
    done = subprocess.run(
        ["bash", "-c", SCRIPTS["bash"] + words], capture_output=True, text=True, env=environment()
    )
    assert done.stdout == "my\\ lock.spec\n", done.stderr


def test_the_script(cli, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("SHELL", "/usr/bin/fish")
    assert (
        cli("completion").out == SCRIPTS["fish"] and cli("completion", "zsh").out == SCRIPTS["zsh"]
    )
    assert "bash" in cli("completion", "bahs").err


def test_the_shipped_protocols(cli) -> None:
    """Descriptions are read without parsing, and equal those that the parser reads."""
    catalog = spectrace.shipped()
    assert catalog["raft"] == " ".join(spectrace.load("raft").doc.split()) and all(catalog.values())
    assert [p["name"] for p in cli("list", "--json").json["protocols"]] == list(catalog)
    lines = cli("list").out.splitlines()
    assert len(lines) == len(catalog) and max(map(len, lines)) <= 80


def test_new_in_a_repository_that_ignores_specs(
    cli, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.chdir(tmp_path)
    subprocess.run(["git", "init", "-q", "."], check=True)
    (tmp_path / ".gitignore").write_text("*.spec\n")
    assert (
        "`*.spec` (.gitignore:1)" in (warning := cli("new", "lock").err)
        and "`spectrace new lock.spectrace`" in warning
    )
    outcome = cli("new", "lock.spectrace")
    assert (
        outcome.err == ""
        and "`spectrace check lock.spectrace`"
        in outcome.out + (tmp_path / "lock.spectrace").read_text()
    )
