"""The commands in the cookbook print what its pages show."""

from __future__ import annotations

import re
from pathlib import Path

import pytest
from called import REPO, Command

PAGES = sorted((REPO / "docs" / "cookbook").glob("*.md"))


@pytest.mark.parametrize("page", PAGES, ids=lambda p: p.stem)
def test_page(page: Path, cli: Command, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """Saves each spec under its name, runs each command, and compares with the lines below it.

    `…` matches any text.
    """
    monkeypatch.chdir(tmp_path)
    commands = 0
    for block in re.findall(r"(?:^(?:    .*)?\n)+", page.read_text(encoding="utf-8"), flags=re.M):
        text = re.sub("^    ", "", block.strip("\n") + "\n", flags=re.M)
        if name := re.match(r"protocol (\w+)\n", text):
            (tmp_path / f"{name[1]}.spec").write_text(text, encoding="utf-8")
        elif text.startswith("$ spectrace "):
            command, shown = text.split("\n", 1)
            printed = cli(*command.split()[2:]).out
            parts = [part.strip("\n") for part in shown.split("…")]
            places = [printed.find(part) for part in parts]
            assert -1 not in places and places[:-1] == sorted(places[:-1]), f"{command}\n{printed}"
            commands += 1
    assert commands >= 2
