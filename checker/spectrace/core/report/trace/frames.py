"""Reads the states of ITF files without knowing their spec, for `spectrace show`.

ITF is the JSON format for traces of Apalache and Quint. Each state becomes a *frame*, in which maps
and records are flattened to paths such as `log[N1].term`, so that two frames can be compared to
show only what a step changes.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator
from contextlib import suppress
from itertools import starmap
from typing import Any

import msgspec

from spectrace.core.base.errors import UsageError
from spectrace.core.base.fast_dataclass import dataclass, replace
from spectrace.core.report.changes import (
    MAX_LINE_LENGTH,
    StateChange,
    StepDescription,
    compare_sequences,
    compare_texts,
    format_difference,
    natural_sort_key,
)
from spectrace.core.report.display import format_variable
from spectrace.core.report.trace.values import is_unit

STORED_EFFECTS = ("notes", "closes", "lost")


@dataclass(frozen=True)
class Frame:
    """One state of an ITF file, as text."""

    label: str
    """The step that leads to it."""
    sent: tuple[str, ...]
    """The messages that this step sends."""
    values: dict[str, str]
    """The value of each location, such as `log[N1].term`."""
    encoded: dict[str, Any]
    """The same values as the file has them."""
    meta: dict[str, Any]

    def describe(self, before: Frame | None) -> StepDescription:
        """The step to this state. In the first state, every location counts as changed."""
        old = before.encoded if before else {}
        changes = tuple(
            _shorten(change, old.get(change.path), self.encoded.get(change.path))
            for change in compare_texts(before.values if before else {}, self.values)
        )
        with suppress(msgspec.ValidationError):  # a trace of TLA+ has them in its own notation
            stored = msgspec.convert(self.meta.get("changes"), list[tuple[str, str, str]])
            changes = tuple(starmap(StateChange, stored)) if before else changes
        notes, closes, lost = (_list_texts(self.meta.get(key)) for key in STORED_EFFECTS)
        return StepDescription(
            self.label,
            notes=notes,
            sent=tuple((text, None) for text in self.sent),
            closes=closes,
            lost=lost,
            changes=changes,
            is_idle=not (changes or self.sent or closes or lost),
        )


def store_effects(step: StepDescription) -> dict[str, Any]:
    """The entries of a state's `#meta` for those effects of a step that the states do not show."""
    return {key: list(texts) for key in STORED_EFFECTS if (texts := getattr(step, key))}


def _shorten(change: StateChange, old: Any, new: Any) -> StateChange:
    """Adds to the change of a set or sequence what it loses and gains."""
    difference = None
    match old, new:
        case {"#set": [*before]}, {"#set": [*after]}:
            had, has = Counter(map(itf_text, before)), Counter(map(itf_text, after))
            difference = format_difference({"loses": had - has, "gains": has - had})
        case [*before], [*after] if len(before) != len(after):
            texts = [list(map(itf_text, elements)) for elements in (before, after)]
            difference = format_difference(compare_sequences(*texts))
    is_long = len(change.old) + len(change.new) > MAX_LINE_LENGTH
    return replace(change, short=difference if is_long else None, difference=difference)


def _list_texts(value: Any) -> tuple[str, ...]:
    return tuple(map(str, value)) if isinstance(value, list) else ()


def read_frames(data: dict[str, Any]) -> list[Frame]:
    """Reads the states of an ITF object, without the checker's own variables. Raises UsageError."""
    meta = data.get("#meta")
    hidden = {"#meta", *_list_texts(meta.get("hidden") if isinstance(meta, dict) else None)}
    try:
        return [_read_frame(index, state, hidden) for index, state in enumerate(data["states"])]
    except RecursionError:
        raise UsageError("a value is nested too deeply") from None


def _read_frame(index: int, state: dict[str, Any], hidden: set[str]) -> Frame:
    meta = state.get("#meta")
    if not isinstance(meta, dict):
        meta = {}
    default_label = state.get("mbt::actionTaken", f"step {index}") if index else "initially"
    label = str(meta.get("label") or meta.get("action") or default_label)
    encoded: dict[str, Any] = {}
    for variable, value in state.items():
        if variable not in hidden:
            encoded.update(_flatten(format_variable(variable), value))
    values = {path: itf_text(value) for path, value in encoded.items()}
    return Frame(label, _list_texts(meta.get("sent")), values, encoded, meta)


def describe_frames(frames: list[Frame]) -> list[StepDescription]:
    return list(map(Frame.describe, frames, [None, *frames]))


def _flatten(path: str, value: Any) -> Iterator[tuple[str, Any]]:
    """Yields the innermost entries of maps and fields of records, with their paths."""
    match value:
        case {"#map": [*entries]} if _are_pairs(entries):
            for key, entry in entries:
                yield from _flatten(f"{path}[{itf_text(key)}]", entry)
        case dict() if value and not _is_variant(value) and _is_record(value):
            for name, field in value.items():
                yield from _flatten(f"{path}.{name}", field)
        case _:
            yield path, value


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
        case dict() if not _is_variant(value):
            return "{" + ", ".join(f"{k}: {itf_text(v)}" for k, v in value.items()) + "}"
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
    return str(value)


def _is_variant(fields: dict[str, Any]) -> bool:
    """A record may have a field `tag` too."""
    return isinstance(fields.get("tag"), str) and fields.keys() <= {"tag", "value"}


def _are_pairs(entries: list[Any]) -> bool:
    return all(isinstance(entry, list) and len(entry) == 2 for entry in entries)


def _is_record(fields: dict[str, Any]) -> bool:
    """Whether a JSON object has none of ITF's special keys, such as `#set`."""
    return not any(name.startswith("#") for name in fields)
