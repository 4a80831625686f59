"""Reads the states of ITF files without knowing their spec, for `spectrace show`."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass
from typing import Any

from spectrace.base.errors import UsageError
from spectrace.report.display import natural_sort_key
from spectrace.report.trace.values import is_unit


@dataclass(frozen=True)
class Frame:
    """One state of an ITF file: the label of its step, the messages sent, and the values as
    text.
    """

    label: str
    sent: tuple[str, ...]
    values: dict[str, str]


def read_frames(data: dict[str, Any]) -> list[Frame]:
    """The states of an ITF object, each flattened to paths (`log[N1].term`) with their values as
    text.  Raises UsageError.
    """
    try:
        return _frames(data)
    except RecursionError:
        raise UsageError("a value is nested too deep") from None


def _frames(data: dict[str, Any]) -> list[Frame]:
    out = []
    for n, state in enumerate(data["states"]):
        meta = state.get("#meta")
        meta = meta if isinstance(meta, dict) else {}
        label = str(
            meta.get("label") or meta.get("action") or ("initially" if n == 0 else f"step {n}")
        )
        flat = {p: v for k, j in state.items() if k != "#meta" for p, v in _flat(k, j)}
        out.append(Frame(label, tuple(map(str, meta.get("sent") or ())), flat))
    return out


def _flat(path: str, j: Any) -> Iterator[tuple[str, str]]:
    if (
        isinstance(j, dict)
        and isinstance(j.get("#map"), list)
        and all(isinstance(r, list) and len(r) == 2 for r in j["#map"])
    ):
        for k, v in j["#map"]:
            yield from _flat(f"{path}[{itf_text(k)}]", v)
    elif isinstance(j, dict) and not any(k.startswith("#") for k in j) and "tag" not in j and j:
        for k, v in j.items():
            yield from _flat(f"{path}.{k}", v)
    else:
        yield path, itf_text(j)


def itf_text(j: Any) -> str:
    """An ITF value in the notation of specs."""
    match j:
        case bool():
            return "true" if j else "false"
        case {"#bigint": n}:
            return str(n)
        case {"#set": [*xs]}:
            return "{" + ", ".join(sorted(map(itf_text, xs), key=natural_sort_key)) + "}"
        case {"#tup": [*xs]}:
            return "(" + ", ".join(map(itf_text, xs)) + ")"
        case {"#map": [*xs]} if all(isinstance(r, list) and len(r) == 2 for r in xs):
            return "{" + ", ".join(f"{itf_text(k)}: {itf_text(v)}" for k, v in xs) + "}"
        case {"tag": "None"}:
            return "none"
        case {"tag": "Some", "value": v}:
            return itf_text(v)
        case {"tag": tag, **rest} if is_unit(rest.get("value")):
            return str(tag)
        case {"tag": tag, "value": dict(v)} if not any(k.startswith("#") for k in v):
            return f"{tag}({', '.join(map(itf_text, v.values()))})"
        case {"tag": tag, "value": v}:
            return f"{tag}({itf_text(v)})"
        case list():
            return "[" + ", ".join(map(itf_text, j)) + "]"
        case dict():
            return "{" + ", ".join(f"{k}: {itf_text(v)}" for k, v in j.items()) + "}"
    return str(j)
