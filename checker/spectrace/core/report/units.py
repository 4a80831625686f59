"""Formats counts, durations and sizes, and shortens texts."""

from __future__ import annotations


def format_count(n: int, what: str, many: str | None = None) -> str:
    """Formats a count with its noun, such as `1 state` or `1,145 transitions`.

    Give `many` if the plural is not `what` with an s.
    """
    return f"1 {what}" if n == 1 else f"{n:,} {many or what + 's'}"


def format_seconds(seconds: float) -> str:
    """Formats a duration, such as `0.03 s` or `2 min 05 s`."""
    if seconds < 10:
        return f"{seconds:.2f} s"
    if seconds < 60:
        return f"{seconds:.1f} s"
    minutes, rest = divmod(round(seconds), 60)
    if minutes < 60:
        return f"{minutes} min {rest:02} s"
    return f"{minutes // 60} h {minutes % 60:02} min"


def format_bytes(size: float) -> str:
    """Formats a size in decimal units, such as `312 kB` or `1.4 GB`."""
    unit = "B"
    for larger_unit in ("kB", "MB", "GB"):
        if size < 1000:
            break
        size /= 1000
        unit = larger_unit
    return f"{size:.0f} {unit}" if unit == "B" or size >= 100 else f"{size:.1f} {unit}"


def format_large_number(n: float) -> str:
    """Abbreviates a number, such as `8.1 M` or `940`."""
    for prefix, factor in (("G", 1e9), ("M", 1e6), ("k", 1e3)):
        if n >= factor:
            return f"{n / factor:.1f} {prefix}"
    return f"{n:.0f}"


def truncate(text: str, max_length: int) -> str:
    """Cuts off the end of a text that has more than `max_length` characters."""
    return text if len(text) <= max_length else text[: max_length - 2] + " …"
