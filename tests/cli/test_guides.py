"""Follows the README, the tutorial and the guides as a reader would, and compares the output.

Each page starts in an empty folder, and its code blocks are executed in order:

- A whole spec is saved under its name, and a block with `title="FILE"` as FILE.
- A `diff` block edits the file in its title.
- The commands in a `console` block must print the lines below them. A line `…` matches any
  whole lines, except those that say what was not checked.
"""

from __future__ import annotations

import re
import shlex
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path

import pytest
from called import REPO, Command
from code_blocks import apply_diff, read_blocks

DOCS = REPO / "docs"
PAGES = [
    page
    for page in [REPO / "README.md", *sorted(DOCS.rglob("*.md"))]
    if read_blocks(page, "console")
]
HIDDEN_LINES = r"(?:(?!.*(?:not checked|only `check` covers)).*\n)*"


def run_command(command: str, cli: Command) -> str:
    """Runs `spectrace …` or `python SCRIPT > FILE`, and returns what it prints."""
    match shlex.split(command):
        case ["spectrace", *arguments]:
            outcome = cli(*arguments)
            assert "error:" not in outcome.err, outcome.err
            return outcome.out
        case ["python", script, ">", file]:
            Path(file).write_bytes(subprocess.check_output([sys.executable, script]))
            return ""
    raise AssertionError(f"cannot run `{command}`; use a `sh` block")


def follow_page(page: Path, cli: Command) -> Iterator[tuple[str, str, str]]:
    """Executes a page. Yields each command, the output that the page shows, and the real output."""
    Path("traces").symlink_to(REPO / "traces")
    for block in read_blocks(page):
        if block.language == "console":
            for entry in re.split(r"^\$ ", block.text, flags=re.M)[1:]:
                command, _, shown = entry.partition("\n")
                yield command, shown, run_command(command, cli)
        elif block.language == "diff":
            file = Path(block.title)
            file.write_text(apply_diff(file.read_text("utf-8"), block.text), "utf-8")
        elif block.title or block.spec_name:
            Path(block.title or f"{block.spec_name}.spec").write_text(block.text, "utf-8")


def normalise(output: str) -> str:
    """Removes empty lines and what varies between runs: timings, and the path of the checkout."""
    output = re.sub(r".*\d s: (encoded|compiled) in.*", "", output)
    output = re.sub(r" +(\d+ min \d+|\d+\.\d+) s\b", " TIME", output)
    output = re.sub(r"[^\s(]*/(specs|traces)/", r"\1/", output)
    return "\n".join(line for line in output.splitlines() if line.strip())


def matches(shown: str, printed: str) -> bool:
    lines = [line.strip() for line in normalise(shown).splitlines()]
    parts = [HIDDEN_LINES if line == "…" else f" *{re.escape(line)} *\n" for line in lines]
    return re.fullmatch("".join(parts) + "\n?", normalise(printed) + "\n") is not None


def test_an_ellipsis_hides_only_whole_lines_and_no_omission():
    assert matches("holds\n…", "holds\n  checked: Safe")
    assert not matches("holds …", "holds: all 3 states")
    assert not matches("holds\n…", "holds\n  not checked: deadlock")


@pytest.mark.mostly_slow(every=100)
@pytest.mark.parametrize("page", PAGES, ids=lambda page: page.stem)
def test_commands_print_what_the_page_shows(
    page: Path, cli: Command, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("COLUMNS", "200")
    commands = 0
    for command, shown, printed in follow_page(page, cli):
        assert matches(shown, printed), f"$ {command}\n{printed}"
        commands += 1
    assert commands >= (2 if page.parent.name == "cookbook" else 1)
    if page.stem == "prove":
        assert commands == 5
        assert (tmp_path / "proof").is_dir()


def test_the_first_spec_fails_the_run_that_its_correction_passes(
    cli: Command, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    page = REPO / "README.md"
    monkeypatch.chdir(tmp_path)
    faulty = next(block for block in read_blocks(page) if block.spec_name)
    Path("commit.spec").write_text(faulty.text, "utf-8")
    (command,) = re.findall(r"^\$ (spectrace run .*)", page.read_text("utf-8"), flags=re.M)
    assert "Unanimous is violated" in run_command(command, cli)


def test_the_tutorial_and_every_recipe_are_followed() -> None:
    recipes = list((DOCS / "how-to" / "cookbook").glob("*.md"))
    assert recipes
    assert {DOCS / "tutorial.md", DOCS / "how-to" / "refine.md", *recipes} <= set(PAGES)


def test_omitted_text_does_not_hide_a_difference() -> None:
    assert matches("a\n…\nc\n", "a\nb\nc\n")
    assert not matches("c\n…\na\n", "a\nb\nc\n")
    assert not matches("a\nc\n", "a\nb\nc\n")
    assert not matches("a\n", "a\nb\n")
