"""Reads the states of ITF files without knowing their spec, for `spectrace show`.

ITF is the JSON format for traces of Apalache and Quint. Each state becomes a *frame*, in which maps
and records are flattened to paths such as `log[N1].term`, so that two frames can be compared to
show only what a step changes.
"""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

from spectrace.core.base.errors import UsageError
from spectrace.core.base.fast_dataclass import dataclass
from spectrace.core.report.display import natural_sort_key
from spectrace.core.report.trace.values import is_unit


@dataclass(frozen=True)
class Frame:
    """One state of an ITF file, as text."""

    label: str
    """The step that leads to it."""
    sent: tuple[str, ...]
    """The messages that this step sends."""
    values: dict[str, str]
    """The value of each location, such as `log[N1].term`."""


def read_frames(data: dict[str, Any]) -> list[Frame]:
    """Reads the states of an ITF object. Raises UsageError."""
    try:
        return [_read_frame(index, state) for index, state in enumerate(data["states"])]
    except RecursionError:
        raise UsageError("a value is nested too deeply") from None


def _read_frame(index: int, state: dict[str, Any]) -> Frame:
    meta = state.get("#meta")
    if not isinstance(meta, dict):
        meta = {}
    default_label = state.get("mbt::actionTaken", f"step {index}") if index else "initially"
    label = str(meta.get("label") or meta.get("action") or default_label)
    values: dict[str, str] = {}
    for variable, value in state.items():
        if variable != "#meta":
            values.update(_flatten(variable, value))
    sent = meta.get("sent")
    return Frame(label, tuple(map(str, sent)) if isinstance(sent, list) else (), values)


def _flatten(path: str, value: Any) -> Iterator[tuple[str, str]]:
    """Yields the innermost entries of maps and fields of records, with their paths."""
    match value:
        case {"#map": [*entries]} if _are_pairs(entries):
            for key, entry in entries:
                yield from _flatten(f"{path}[{itf_text(key)}]", entry)
        case dict() if value and "tag" not in value and _is_record(value):
            for name, field in value.items():
                yield from _flatten(f"{path}.{name}", field)
        case _:
            yield path, itf_text(value)


def itf_text(value: Any) -> str:
    """Formats an ITF value in the notation of specs."""
    match value:
        case bool():
            return "true" if value else "false"
        case {"#bigint": digits}:
            return str(digits)
        case {"#set": [*elements]}:
            return "{" + ", ".join(sorted(map(itf_text, elements), key=natural_sort_key)) + "}"
        case {"#tup": [*elements]}:
            return "(" + ", ".join(map(itf_text, elements)) + ")"
        case {"#map": [*entries]} if _are_pairs(entries):
            return "{" + ", ".join(f"{itf_text(k)}: {itf_text(v)}" for k, v in entries) + "}"
        case {"tag": "None"}:
            return "none"
        case {"tag": "Some", "value": content}:
            return itf_text(content)
        case {"tag": tag} if is_unit(value.get("value")):
            return str(tag)
        case {"tag": tag, "value": dict(fields)} if _is_record(fields):
            return f"{tag}({', '.join(map(itf_text, fields.values()))})"
        case {"tag": tag, "value": content}:
            return f"{tag}({itf_text(content)})"
        case list():
            return "[" + ", ".join(map(itf_text, value)) + "]"
        case dict():
            return "{" + ", ".join(f"{k}: {itf_text(v)}" for k, v in value.items()) + "}"
    return str(value)


def _are_pairs(entries: list[Any]) -> bool:
    return all(isinstance(entry, list) and len(entry) == 2 for entry in entries)


def _is_record(fields: dict[str, Any]) -> bool:
    """Whether a JSON object has none of ITF's special keys, such as `#set`."""
    return not any(name.startswith("#") for name in fields)
