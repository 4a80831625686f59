"""Reads the fenced code blocks of Markdown pages, for tests that run the examples in the docs."""

from __future__ import annotations

import re
from dataclasses import dataclass
from pathlib import Path
from textwrap import dedent

FENCE = re.compile(r"^( *)```(?P<language>\w*)(?P<options>.*)\n(?P<text>(?:.*\n)*?)\1```$", re.M)


@dataclass(frozen=True)
class Block:
    """A fenced code block."""

    language: str
    text: str
    title: str | None
    """The file that the block belongs to, from `title="NAME"` after the language."""

    @property
    def spec_name(self) -> str | None:
        """The name of the protocol, if the block is a whole spec."""
        header = re.match(r"protocol (\w+)\n", self.text)
        return header[1] if header and self.language == "spectrace" else None


def read_blocks(page: Path, language: str | None = None) -> list[Block]:
    """Returns the code blocks of a page, optionally only those in one language."""
    blocks = []
    for fence in FENCE.finditer(page.read_text(encoding="utf-8")):
        title = re.search(r'title="(.+?)"', fence["options"])
        if language in (None, fence["language"]):
            blocks.append(Block(fence["language"], dedent(fence["text"]), title and title[1]))
    return blocks


def apply_diff(text: str, diff: str) -> str:
    """Applies the hunks of a diff, which are separated by `…`. Comments in `text` are ignored."""
    lines = text.splitlines()
    for hunk in diff.split(" …\n"):
        old = [line[1:] for line in hunk.splitlines() if not line.startswith("+")]
        new = [line[1:] for line in hunk.splitlines() if not line.startswith("-")]
        code = [line.partition("#")[0].rstrip() for line in lines]
        starts = [i for i in range(len(code)) if code[i : i + len(old)] == old]
        assert len(starts) == 1, f"this hunk applies in {len(starts)} places:\n{hunk}"
        lines[starts[0] : starts[0] + len(old)] = new
    return "\n".join(lines) + "\n"


def write_files(page: Path, folder: Path, applies_diffs: bool) -> None:
    """Saves the specs of a page, and its blocks that have a title."""
    for block in read_blocks(page):
        file = folder / (block.title or f"{block.spec_name}.spec")
        if block.language == "diff":
            if applies_diffs:
                file.write_text(apply_diff(file.read_text("utf-8"), block.text), "utf-8")
        elif block.title or block.spec_name:
            file.parent.mkdir(exist_ok=True)
            file.write_text(block.text, "utf-8")
