"""Helpers for the text of reports."""

MAX_WIDTH = 200  # characters of a line


def truncate(line: str) -> str:
    return line if len(line) <= MAX_WIDTH else line[: MAX_WIDTH - 2] + " …"


def count_of(n: int, noun: str) -> str:
    """A number with its noun: "1 line", "1,200 lines"."""
    return f"1 {noun}" if n == 1 else f"{n:,} {noun}s"


def all_of(n: int, noun: str) -> str:
    """The start of a sentence: "1 event is", "all 12 events are"."""
    return f"1 {noun} is" if n == 1 else f"all {n:,} {noun}s are"


def section(title: str, rows: list[str]) -> list[str]:
    """An empty line, the title and the rows; nothing if there are no rows."""
    return ["", title, *rows] if rows else []


def indent(rows: list[str]) -> list[str]:
    return [f"  {row}" for row in rows]
