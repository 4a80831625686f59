"""The manual on the command line: the pages of `docs/`, which are installed with the package."""

from __future__ import annotations

import re
from collections.abc import Iterator
from pathlib import Path

from spectrace.base import arguments, spec_files
from spectrace.base.arguments import suggest_name
from spectrace.base.errors import UsageError
from spectrace.report.document import TextDocument, document_from_lines


def pages() -> dict[str, Path]:
    """The file of each page by its name.

    Only the pages about single decisions have a `/` in their names.
    """
    folder = spec_files.HERE / "docs"
    return dict(
        sorted((_name(str(path.relative_to(folder))), path) for path in folder.rglob("*.md"))
    )


def _name(path: str) -> str:
    """`prove` for `guides/prove.md`, `decisions` for `decisions/README.md`; links between pages are
    understood, too.
    """
    parts = path.removesuffix(".md").split("/")
    return "/".join(
        part for part in parts if part not in ("", ".", "..", "docs", "guides", "README")
    )


def read(page: str) -> tuple[Path, str]:
    """The file and the text of `PAGE`, or of one section for `PAGE#SECTION`.  Raises UsageError."""
    name, _, section = page.partition("#")
    known = pages()
    path = known.get(_name(name))
    if path is None:
        raise UsageError(
            f"there is no page called `{page}`",
            suggest_name(_name(name), known) or "`spectrace docs` lists the pages",
        )
    text = path.read_text(encoding="utf-8")
    return path, _section(text, section, page) if section else text


def _section(text: str, wanted: str, page: str) -> str:
    """A heading and all below it, up to the next heading of its level or a higher one."""
    found = list(_headings(text))
    for i, (start, level, anchor) in enumerate(found):
        if anchor == wanted.lower():
            end = next((at for at, other, _ in found[i + 1 :] if other <= level), len(text))
            return text[start:end].rstrip() + "\n"
    anchors = [anchor for _, _, anchor in found]
    raise UsageError(
        f"there is no section `{page}`",
        suggest_name(wanted, anchors) or f"its sections are {', '.join(anchors)}",
    )


def _headings(text: str) -> Iterator[tuple[int, int, str]]:
    """Where each heading begins, its level, and the anchor that Markdown gives it."""
    for match in re.finditer(r"^(#+) (.+)$", text, flags=re.M):
        yield (
            match.start(),
            len(match[1]),
            re.sub(r"[^\w\- ]", "", match[2].lower()).replace(" ", "-"),
        )


def title(path: Path) -> str:
    """The first heading of a page."""
    with path.open(encoding="utf-8") as file:
        return file.readline().strip("# \n")


@arguments.validate_arguments
def docs(page: str | None = None) -> TextDocument:
    """A page of the manual in Markdown, or one section for `PAGE#SECTION`; by default the list of
    pages.

        print(spectrace.docs("library#errors"))
        assert "library" in [entry["page"] for entry in spectrace.docs().data()["pages"]]

    Raises UsageError if there is no such page or section.
    """
    if page is not None:
        path, text = read(page)
        return TextDocument(text, {"page": page, "file": str(path), "text": text})
    listed = [
        {"page": name, "title": title(path), "file": str(path)}
        for name, path in pages().items()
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
