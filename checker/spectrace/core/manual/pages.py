"""The manual on the command line: the pages of `docs/`, which are installed with the package."""

from __future__ import annotations

import re
from collections.abc import Iterator
from pathlib import Path

from spectrace.core.base import arguments, hooks, spec_files
from spectrace.core.base.arguments import suggest_name
from spectrace.core.base.errors import UsageError
from spectrace.core.report.document import TextDocument, document_from_lines

# Folders that group the pages without being part of their names.
GROUPS = ("docs", "how-to", "reference")
GENERATED = ("errors", "flags", "functions")  # their files have only an introduction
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
    text = read_page(files[name])
    return files[name], _extract_section(text, section, page) if section else text


def read_page(file: Path) -> str:
    """Returns the text of a file, with the generated list that belongs to it."""
    text = file.read_text(encoding="utf-8")
    return f"{text}\n{hooks.generate_reference(file.stem)}" if file.stem in GENERATED else text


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
    listed = [
        {"page": name, "title": title(path), "file": str(path)}
        for name, path in sorted(pages().items(), key=lambda x: x[0] != "tutorial")
        if "/" not in name
    ]
    if not listed:
        raise UsageError(
            "this installation has no manual", "its pages are `docs/` in the repository"
        )
    width = max(len(entry["page"]) for entry in listed)
    return document_from_lines(
        [f"{entry['page']:{width}}  {entry['title']}" for entry in listed], {"pages": listed}
    )
