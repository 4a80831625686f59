"""Builds the manual as a site, and fails on a broken link: `python tests/docs_site.py [FOLDER]`.

Links in the repository are relative paths, so that they work in an editor and on a code host. On
the site, docs/ is the root and the other pages keep their paths. So the pages are first copied to
a temporary folder, with their links rewritten to match.
"""

from __future__ import annotations

import os
import re
import shutil
import sys
from pathlib import Path
from tempfile import TemporaryDirectory

from docs_lexers import register_lexers
from zensical.main import cli

from spectrace.core.manual.pages import read_page

ROOT = Path(__file__).resolve().parent.parent
SOURCES = [
    "docs/**/*.md",
    "docs/images/*",
    "docs/site.css",
    "CHANGELOG.md",
    "CONTRIBUTING.md",
    "benchmarks/**/*.md",
    "benchmarks/*.svg",
    "examples/README.md",
    "experiments/README.md",
    "experiments/*.svg",
    "impl/README.md",
    "internals/*.md",
    "specs/*/README.md",
    "tests/README.md",
    "tests/*/README.md",
]
RELATIVE_LINK = re.compile(r"(?<=\]\()[^)#:\s]+(?=[)#])")


def locate_on_site(file: Path) -> Path:
    return Path(os.path.relpath(file, ROOT).removeprefix(f"docs{os.sep}"))


def rewrite_links(page: Path) -> str:
    def rewrite(link: re.Match[str]) -> str:
        return os.path.relpath(locate_on_site(page.parent / link[0]), locate_on_site(page).parent)

    return RELATIVE_LINK.sub(rewrite, read_page(page))


def unescape_bars(text: str) -> str:
    """In a table, code hosts need a backslash before a `|` in code. The site would show it."""

    def unescape(row: re.Match[str]) -> str:
        return re.sub(r"`[^`]*`", lambda code: code[0].replace(r"\|", "|"), row[0])

    return re.sub(r"^\|.*", unescape, text, flags=re.M)


def copy_sources(folder: Path) -> None:
    for pattern in SOURCES:
        for file in ROOT.glob(pattern):
            copy = folder / locate_on_site(file)
            copy.parent.mkdir(parents=True, exist_ok=True)
            if file.suffix == ".md":
                copy.write_text(unescape_bars(rewrite_links(file)), encoding="utf-8")
            else:
                shutil.copy(file, copy)


def build_site(output: Path) -> None:
    register_lexers()
    with TemporaryDirectory() as folder:
        copy_sources(Path(folder, "docs"))
        settings = shutil.copy(ROOT / "mkdocs.yml", folder)
        cli(["build", "--strict", "--config-file", settings], standalone_mode=False)
        shutil.copytree(Path(folder, "site"), output, dirs_exist_ok=True)


if __name__ == "__main__":
    build_site(Path(sys.argv[1]) if len(sys.argv) > 1 else ROOT / "site")
