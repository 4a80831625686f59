"""Reads behaviours of TLC as ITF: its terminal output, and the files of `-dumpTrace` (JSON and
TLA+).

Names of actions only become labels.  The module that TLC checked may divide steps differently, so
steps are not required to be of the named action.
"""

from __future__ import annotations

import re
from typing import Any

from spectrace.base.errors import UsageError
from spectrace.report.trace.tla import TlaReader
from spectrace.report.trace.values import DECODING_ERRORS, TlcList, decode_integer

STATE = re.compile(
    r"^[ \t]*(?:State (?P<shown>\d+):|(?P<tool>\d+):(?= <| ?Stuttering| ?Back to state)|(?:STATE_|State)(?P<defined>\d+) ==)"
    r"[ \t]*(?P<label><[^\n]*>|Stuttering|Back to state[^\n]*)?"
    r"|^[ \t]*Back to state:? (?P<back>\d+)|^[^\n]* violated by the (?P<initial>initial) state:",
    re.M,
)
DUMPED = re.compile(r"^CounterExample ==\s", re.M)
LISTED = re.compile(r"<<\s*\[")  # an error trace of the Toolbox: a sequence of records


def has_behaviour(text: str) -> bool:
    """Does a text contain a behaviour?"""
    return bool(STATE.search(text) or DUMPED.search(text) or LISTED.match(text.lstrip()))


def from_text(text: str, name: str) -> dict[str, Any]:
    """The behaviour in a text.  Raises UsageError."""
    try:
        if found := DUMPED.search(text):
            return _counterexample(TlaReader(text, name, found.end()).value(), name)
        if STATE.search(text):
            return _printed(text, name)
        value = TlaReader(text, name).value()
    except RecursionError:
        raise UsageError(f"{name} is nested too deep") from None
    try:
        return _trace([_record(s) for s in _items(value)])
    except DECODING_ERRORS:
        raise UsageError(
            f"{name} is not a trace of TLC: it has no list of states, "
            "each a record of the variables"
        ) from None


def from_json(found: Any, name: str) -> dict[str, Any] | None:
    """The behaviour in a file of `-dumpTrace json`, None for any other JSON."""
    inner = found.get("counterexample", found) if isinstance(found, dict) else None
    if not isinstance(inner, dict) or not isinstance(inner.get("state"), list) or "states" in inner:
        return None
    return _counterexample({k: _rows(inner[k]) for k in ("state", "action") if k in inner}, name)


def _trace(states: list[dict[str, Any]], loop: int | None = None) -> dict[str, Any]:
    names = dict.fromkeys(n for s in states for n in s if n != "#meta")
    back = {} if loop is None else {"loop": loop}
    return {"#meta": {"format": "TLC"}, "vars": list(names), **back, "states": states}


# printed


def _printed(text: str, name: str) -> dict[str, Any]:
    """Reads `State 2: <Inc line 5, …>` with `/\\ x = 1` below it.

    With `-difftrace` only changed variables are there.
    """
    states: list[dict[str, Any]] = []
    index_of: dict[int, int] = {}
    for found in STATE.finditer(text):
        reader = TlaReader(text, name, found.end())
        label = found["label"] or ""
        number = (
            1
            if found["initial"]
            else int(found["shown"] or found["tool"] or found["defined"] or found["back"])
        )
        if label == "Stuttering" and states:
            return _trace(states, len(states) - 1)
        if found["back"] or label.startswith("Back to state"):
            if number not in index_of:
                reader.at = found.start()
                raise reader.mistake("there is no such state")
            return _trace(states, index_of[number])
        if number in index_of:
            reader.at = found.start()
            raise reader.mistake("a second behaviour begins here; give one")
        now: dict[str, Any] = {}
        while (variable := reader.assignment()) is not None:
            now[variable] = reader.value()
        if not now:
            if found["defined"]:
                continue  # Apalache's definition of the constants, if it is empty
            reader.at = found.start()
            raise reader.mistake("this state has no variables")
        index_of[number] = len(states)
        before = {k: v for k, v in states[-1].items() if k != "#meta"} if states else {}
        states.append(
            {"#meta": {"index": len(states), **_label(label.strip("<>"))}, **before, **now}
        )
    return _trace(states)


def _label(header: str) -> dict[str, str]:
    """The action's name from `Inc line 5, col 3 to line 9, col 20 of module M`."""
    action = re.sub(r"(\s|^)line \d+, col .*", "", header).strip()
    return {"label": action} if action and action != "Initial predicate" else {}


# dumped


def _counterexample(found: Any, name: str) -> dict[str, Any]:
    """Reads `[state |-> {<<1, s>>, …}, action |-> {<<<<1, s>>, a, <<2, t>>>>, …}]`.

    A step to an earlier state closes a loop.
    """
    try:
        rows = sorted(
            ((decode_integer(n), s) for n, s in map(_items, _items(found["state"]))),
            key=lambda row: row[0],
        )
        steps = [
            (_state_number(a), b, _state_number(c))
            for a, b, c in map(_items, _items(found.get("action", [])))
        ]
        labels = {to: str(_record(action).get("name", "")) for _, action, to in steps}
        first = rows[0][0] if rows else 1
        loop = next((to - first for start, _, to in steps if to <= start), None)
        states = [
            {"#meta": {"index": i, **_label(labels.get(n, ""))}, **_record(s)}
            for i, (n, s) in enumerate(rows)
        ]
    except DECODING_ERRORS:
        raise UsageError(
            f"{name} is not a trace of TLC: it has no list of numbered states"
        ) from None
    return _trace(states, loop)


def _state_number(end: Any) -> int:
    return decode_integer(_items(end)[0])


def _items(j: Any) -> list[Any]:
    """The items of a sequence or set."""
    return list(j if isinstance(j, list) else j["#tup"] if "#tup" in j else j["#set"])


def _record(j: Any) -> dict[str, Any]:
    """A record, without the field that the Toolbox adds."""
    if not isinstance(j, dict) or any(k.startswith("#") for k in j):
        raise TypeError
    return {k: v for k, v in j.items() if k != "_TEAction"}


def _rows(j: Any) -> Any:
    """JSON whose lists are marked as `TlcList`, as TLC also writes sets as lists."""
    if isinstance(j, list):
        return TlcList(map(_rows, j))
    return {k: _rows(v) for k, v in j.items()} if isinstance(j, dict) else j
