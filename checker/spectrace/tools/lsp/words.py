"""Documentation of keywords and built-ins for editors, taken from the manual."""

from __future__ import annotations

import re
from functools import cache

from spectrace.base import spec_files
from spectrace.core.typed.operators import TABLE

LINK = re.compile(r"\[([^\]]+)\]\([^)]+\)")
CODE = re.compile(r"`([^`]+)`")


@cache
def forms() -> dict[str, list[str]]:
    """The rows of the manual's two-column tables, each as the text "`form`: meaning", keyed by the
    first word of the form.
    """
    pages = [spec_files.HERE / "docs" / name for name in ("language.md", "expressions.md")]
    found: dict[str, list[str]] = {}
    for line in (
        line
        for page in pages
        if page.is_file()
        for line in page.read_text(encoding="utf-8").splitlines()
    ):
        cells = [cell.replace("\\|", "|").strip() for cell in re.split(r"(?<!\\)\|", line)[1:-1]]
        if len(cells) == 2 and cells[0].startswith("`"):
            text = ": ".join(filter(None, [cells[0], LINK.sub(r"\1", cells[1])]))
            for word in dict.fromkeys(re.match(r"\w*", form)[0] for form in CODE.findall(cells[0])):  # type: ignore[index]
                found.setdefault(word, []).append(text)
    return found


def word(text: str) -> str:
    """The manual's text on a keyword, built-in function or statement symbol such as `:=`; empty if
    there is none.
    """
    if not text.isidentifier():
        return next(
            (
                form
                for rows in forms().values()
                for form in rows
                if f" {text} " in form.partition(": ")[0]
            ),
            "",
        )
    rows = [row.reference for row in TABLE.values() if row.called == text]
    return "\n\n".join(rows or forms().get(text, []))
