"""The manual on the command line: the pages of `docs/`, which are installed with the package."""

from __future__ import annotations

import posixpath
import re
from collections.abc import Iterator
from itertools import groupby
from operator import itemgetter
from pathlib import Path

from spectrace.core.base import arguments, hooks, spec_files
from spectrace.core.base.arguments import suggest_name
from spectrace.core.base.errors import UsageError
from spectrace.core.report.document import TextDocument, document_from_lines

# Folders that group the pages without being part of their names.
GROUPS = ("docs", "how-to", "reference")
GENERATED = ("errors", "flags", "functions")  # their files have only an introduction
INSTALLED = ("docs", "specs")  # the folders of the repository whose pages the package has
LINK = re.compile(r"\[([^\[\]]+)\]\(([^)#\s]+)[^)]*\)")  # its text, and its file
CODE_BLOCK_OR_HEADING = re.compile(r"^```.*?^```$|^(#+) ([^\n]+)$", flags=re.M | re.S)


def pages() -> dict[str, Path]:
    """Returns the file of each page by name. Recipes have a `/` in their names."""
    folder = spec_files.HERE / "docs"
    files = {_to_name(path.relative_to(folder).as_posix()): path for path in folder.rglob("*.md")}
    return dict(sorted(files.items()))


def _to_name(path: str) -> str:
    """Converts a path or link to a page name: `../how-to/prove.md` becomes `prove`."""
    parts = path.removesuffix(".md").split("/")
    return "/".join(part for part in parts if part not in ("", ".", "..", "README", *GROUPS))


def read(page: str) -> tuple[Path, str]:
    """Returns the file and text of `PAGE` or `PAGE#SECTION`. Raises UsageError if there is none."""
    link, _, section = page.partition("#")
    name = _to_name(link)
    files = pages()
    if name not in files and f"cookbook/{name}" in files:
        name = f"cookbook/{name}"
    if name not in files:
        hint = suggest_name(name, files) or "`spectrace docs` lists the pages"
        raise UsageError(f"there is no page called `{page}`", hint)
    text = _unlink_repository(read_page(files[name]), files[name])
    return files[name], _extract_section(text, section, page) if section else text


def read_page(file: Path) -> str:
    """Returns the text of a file, with the generated list that belongs to it."""
    text = file.read_text(encoding="utf-8")
    return f"{text}\n{hooks.generate_reference(file.stem)}" if file.stem in GENERATED else text


def _unlink_repository(text: str, file: Path) -> str:
    """Replaces each link to a file that is not installed by its text and the file's path."""
    folder = file.parent.relative_to(spec_files.HERE).as_posix()

    def replace(link: re.Match[str]) -> str:
        target = posixpath.normpath(f"{folder}/{link[2]}")
        is_installed = target.partition("/")[0] in INSTALLED
        return link[0] if is_installed else f"{link[1]} (`{target}` in the repository)"

    return LINK.sub(replace, text)


def _extract_section(text: str, wanted: str, page: str) -> str:
    """Returns a heading and its text, up to the next heading of the same or a higher level."""
    headings = list(_find_headings(text))
    for i, (start, level, anchor) in enumerate(headings):
        if anchor == wanted.lower():
            ends = (offset for offset, other, _ in headings[i + 1 :] if other <= level)
            return text[start : next(ends, len(text))].rstrip() + "\n"
    anchors = [anchor for _, _, anchor in headings]
    hint = suggest_name(wanted, anchors) or f"its sections are {', '.join(anchors)}"
    raise UsageError(f"there is no section `{page}`", hint)


def _find_headings(text: str) -> Iterator[tuple[int, int, str]]:
    """Yields the offset, level and anchor of each heading outside code blocks."""
    for match in CODE_BLOCK_OR_HEADING.finditer(text):
        if match[1]:
            anchor = re.sub(r"[^\w\- ]", "", match[2].lower()).replace(" ", "-")
            yield match.start(), len(match[1]), anchor


def title(path: Path) -> str:
    """The first heading of a page."""
    with path.open(encoding="utf-8") as file:
        return file.readline().strip("# \n")


def _group_pages(files: dict[str, Path]) -> dict[str, str]:
    """Returns the group of each page that the index lists, in the order of the index.

    A group is a heading of the index, or a row of a table. The links above the first heading
    only introduce the product.
    """
    groups: dict[str, str] = {}
    text = read("index")[1]
    heading = ""
    for line in text[text.index("\n## ") :].splitlines():
        if line.startswith("##"):
            heading = line.lstrip("# ")
        group = f"{heading}: {line.split('|')[1].strip()}" if line.startswith("|") else heading
        for _, target in LINK.findall(line):
            if (name := _to_name(target)) in files:  # a picture is no page
                groups.setdefault(name, group)
    return groups


@arguments.validate_arguments
def docs(page: str | None = None) -> TextDocument:
    """Returns a page or `PAGE#SECTION` of the manual in Markdown; by default the list of pages.

        print(spectrace.docs("library#errors"))
        assert "library" in [entry["page"] for entry in spectrace.docs().data()["pages"]]

    Raises UsageError if there is no such page or section.
    """
    if page is not None:
        path, text = read(page)
        return TextDocument(text, {"page": page, "file": str(path), "text": text})
    files = pages()
    if not files:
        raise UsageError(
            "this installation has no manual", "its pages are `docs/` in the repository"
        )
    listed = [
        {"page": name, "title": title(files[name]), "file": str(files[name]), "group": group}
        for name, group in _group_pages(files).items()
    ]
    width = max(len(entry["page"]) for entry in listed)
    lines = []
    for group, entries in groupby(listed, itemgetter("group")):
        lines += [group, *(f"  {x['page']:{width}}  {x['title']}" for x in entries), ""]
    lines.append("`spectrace docs PAGE` prints a page, and `spectrace docs index` an overview.")
    return document_from_lines(lines, {"pages": listed})
