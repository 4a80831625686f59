"""Converts TLC's counterexamples to ITF, the JSON trace format that the rest of spectrace reads.

It accepts TLC's terminal output, the files of `-dumpTrace` (JSON and TLA+), and the error traces of
the Toolbox. tla.py parses the values in them.

The names of actions only become labels. The module that TLC checked may divide its steps
differently, so a step need not belong to the action of that name in the spec.
"""

from __future__ import annotations

import re
from typing import Any

from spectrace.core.base.errors import UsageError
from spectrace.core.base.nesting import NestingError, limit_nesting
from spectrace.core.report.trace.tla import TlaReader
from spectrace.core.report.trace.values import DECODING_ERRORS, TlcList, decode_integer

# The line that begins a state or ends a lasso. The groups match these forms:
#     shown     State 2: <Inc line 5, …>
#     tool      2: <Inc line 5, …>
#     defined   STATE_2 ==    or    State2 ==
#     back      Back to state 2
#     initial   … violated by the initial state:
STATE_HEADER = re.compile(
    r"^[ \t]*(?:State (?P<shown>\d+):|(?P<tool>\d+):(?= <| ?Stuttering| ?Back to state)"
    r"|(?:STATE_|State)(?P<defined>\d+) ==)"
    r"[ \t]*(?P<label><[^\n]*>|Stuttering|Back to state[^\n]*)?"
    r"|^[ \t]*Back to state:? (?P<back>\d+)|^[^\n]* violated by the (?P<initial>initial) state:",
    re.M,
)
# For the limit on nesting. Strings are matched too, so that the brackets in them do not count.
BRACKET = r'"(?:[^"\\\n]|\\.)*"|(?P<opening>[(\[{]|<<)|(?P<closing>[)\]}]|>>)'
DUMP_HEADER = re.compile(r"^CounterExample ==\s", re.M)
TOOLBOX = re.compile(r"<<\s*\[")  # an error trace of the Toolbox: a sequence of records


def has_trace(text: str) -> bool:
    """Whether a text contains a trace in one of TLC's notations."""
    return bool(
        STATE_HEADER.search(text) or DUMP_HEADER.search(text) or TOOLBOX.match(text.lstrip())
    )


def from_text(text: str, name: str) -> dict[str, Any]:
    """Reads the trace in the text of the file `name`. Raises UsageError."""
    try:
        limit_nesting(text, BRACKET)
        if header := DUMP_HEADER.search(text):
            return _read_dump(TlaReader(text, name, header.end()).value(), name)
        if STATE_HEADER.search(text):
            return _read_output(text, name)
        value = TlaReader(text, name).value()
    except NestingError as error:
        raise error.locate(name) from None
    except RecursionError:
        raise UsageError(f"{name} is nested too deeply") from None
    except ValueError:
        raise UsageError(f"{name} has a number with too many digits") from None
    try:
        return _make_itf([_as_record(state) for state in _as_items(value)])
    except DECODING_ERRORS:
        problem = "it has no list of states, each a record of the variables"
        raise UsageError(f"{name} is not a trace of TLC: {problem}") from None


def from_json(document: Any, name: str) -> dict[str, Any] | None:
    """Reads the trace in a file of `-dumpTrace json`. Returns None for any other JSON."""
    dump = document.get("counterexample", document) if isinstance(document, dict) else None
    if not isinstance(dump, dict) or not isinstance(dump.get("state"), list) or "states" in dump:
        return None
    parts = {key: _mark_lists(dump[key]) for key in ("state", "action") if key in dump}
    return _read_dump(parts, name)


def _make_itf(states: list[dict[str, Any]], loop: int | None = None) -> dict[str, Any]:
    variables = dict.fromkeys(name for state in states for name in state if name != "#meta")
    itf: dict[str, Any] = {"#meta": {"format": "TLC"}, "vars": list(variables)}
    if loop is not None:
        itf["loop"] = loop
    return itf | {"states": states}


# ── terminal output ──


def _read_output(text: str, name: str) -> dict[str, Any]:
    """Reads headers such as `State 2: <Inc line 5, …>`, each with `/\\ x = 1` below it."""
    states: list[dict[str, Any]] = []
    index_of: dict[int, int] = {}  # by TLC's number of a state
    values: dict[str, Any] = {}  # with `-difftrace`, a state lists only the changed variables
    for header in STATE_HEADER.finditer(text):
        error_at_header = TlaReader(text, name, header.start()).error
        label = header["label"] or ""
        number = int(header["shown"] or header["tool"] or header["defined"] or header["back"] or 1)
        if label == "Stuttering" and states:
            return _make_itf(states, len(states) - 1)
        if header["back"] or label.startswith("Back to state"):
            if number not in index_of:
                raise error_at_header("there is no such state")
            return _make_itf(states, index_of[number])
        if number in index_of:
            raise error_at_header("a second trace begins here, but only one is allowed")

        reader = TlaReader(text, name, header.end())
        assigned = {}
        while (variable := reader.assignment()) is not None:
            assigned[variable] = reader.value()
        if not assigned:
            if header["defined"]:
                continue  # Apalache's definition of the constants, if it is empty
            raise error_at_header("this state has no variables")
        values |= assigned
        index_of[number] = len(states)
        states.append({"#meta": _make_meta(len(states), label.strip("<>")), **values})
    return _make_itf(states)


def _make_meta(index: int, label: str) -> dict[str, Any]:
    """The `#meta` of a state with a label such as `Inc line 5, col 3 to line 9, col 20 of M`."""
    action = re.sub(r"(\s|^)line \d+, col .*", "", label).strip()
    if action in ("", "Initial predicate"):
        return {"index": index}
    return {"index": index, "label": action}


# ── -dumpTrace ──


def _read_dump(dump: Any, name: str) -> dict[str, Any]:
    """Reads `[state |-> {<<1, s>>, …}, action |-> {<<<<1, s>>, a, <<2, t>>>>, …}]`."""
    try:
        pairs = map(_as_items, _as_items(dump["state"]))
        numbered = sorted(((decode_integer(n), s) for n, s in pairs), key=lambda pair: pair[0])
        first_number = numbered[0][0] if numbered else 1
        labels = {}
        loop = None
        for source, action, target in map(_as_items, _as_items(dump.get("action", []))):
            number = _state_number(target)
            labels[number] = str(_as_record(action).get("name", ""))
            # A step that does not lead to a later state closes the cycle of a lasso.
            if number <= _state_number(source) and loop is None:
                loop = number - first_number
        states = [
            {"#meta": _make_meta(index, labels.get(number, "")), **_as_record(state)}
            for index, (number, state) in enumerate(numbered)
        ]
    except DECODING_ERRORS:
        problem = "it has no list of numbered states"
        raise UsageError(f"{name} is not a trace of TLC: {problem}") from None
    return _make_itf(states, loop)


def _state_number(numbered_state: Any) -> int:
    return decode_integer(_as_items(numbered_state)[0])


def _as_items(value: Any) -> list[Any]:
    """The items of a sequence or set."""
    if isinstance(value, list):
        return list(value)
    return list(value["#tup"] if "#tup" in value else value["#set"])


def _as_record(value: Any) -> dict[str, Any]:
    """The fields of a record, without the one that the Toolbox adds."""
    if not isinstance(value, dict) or any(name.startswith("#") for name in value):
        raise TypeError
    return {name: field for name, field in value.items() if name != "_TEAction"}


def _mark_lists(value: Any) -> Any:
    """Converts all lists in JSON to `TlcList`, since TLC also writes sets as lists."""
    if isinstance(value, list):
        return TlcList(map(_mark_lists, value))
    if isinstance(value, dict):
        return {name: _mark_lists(field) for name, field in value.items()}
    return value
