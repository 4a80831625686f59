"""Documentation of keywords and built-ins for editors, taken from the manual."""

from __future__ import annotations

import re
from functools import cache

from spectrace.core.base import spec_files
from spectrace.core.spec.typed.operators import TABLE

LINK = re.compile(r"\[([^\]]+)\]\([^)]+\)")
CELL_BORDER = re.compile(r"(?<!\\)\|")
CODE = re.compile(r"`([^`]+)`")


@cache
def _read_forms() -> dict[str, list[str]]:
    """Returns the rows of the manual's syntax tables, keyed by the first word of each form."""
    rows: dict[str, list[str]] = {}
    for name in ("language.md", "expressions.md"):
        page = spec_files.HERE / "docs" / "reference" / name
        if not page.is_file():
            continue
        for line in page.read_text(encoding="utf-8").splitlines():
            cells = [cell.replace("\\|", "|").strip() for cell in CELL_BORDER.split(line)[1:-1]]
            if len(cells) != 2 or not cells[0].startswith("`"):
                continue
            syntax, meaning = cells
            text = ": ".join(filter(None, [syntax, LINK.sub(r"\1", meaning)]))
            keywords = (re.split(r"\W", form)[0] for form in CODE.findall(syntax))
            for keyword in dict.fromkeys(keywords):
                rows.setdefault(keyword, []).append(text)
    return rows


def describe_word(text: str) -> str:
    """Returns the manual's entry for a keyword, built-in or symbol such as `:=`, or ""."""
    if text.isidentifier():
        operators = [row.reference for row in TABLE.values() if row.called == text]
        return "\n\n".join(operators or _read_forms().get(text, []))
    for rows in _read_forms().values():
        for row in rows:
            if f" {text} " in row.partition(": ")[0]:
                return row
    return ""
