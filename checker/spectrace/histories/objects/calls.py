"""Reads what the lines of a history say about their operations: names, arguments and results.

A history is the log of clients' calls and replies that `spectrace linearizable` checks. Each call
becomes a `ClientOperation` with a name (`f`), a key, an argument (`given`) and a result (`answer`).
A *span* is an operation with its times. MISSING stands for an absent field, as opposed to null.

Test tools log the same call in different forms. These all write 1 to the key x:

    {"f": "put", "key": "x", "value": 1}
    {"input": {"op": "put", "key": "x", "value": 1}}
    {"input": {"op": 1, "key": "x", "value": 1}}          Porcupine numbers its operations

Each part is taken from the first of its usual field names that the line has. Flat histories are
read a column at a time, which is faster, and others line by line. What the values mean is decided
later, in history_values.py. The lists of names, such as ARGUMENTS and ANSWERS, are in fields.py.

`kind(f)` is "r", "w", "append", "cas" or "txn" for the operations of a key-value store. A line with
a field `number` is taken for a request in a *record*, the log that `spectrace run` writes.
"""

from __future__ import annotations

from collections import defaultdict
from itertools import repeat
from typing import Any

from spectrace.core.interface.errors import UsageError
from spectrace.histories.objects.columns import Columns
from spectrace.histories.objects.envelopes import (
    SoleField,
)
from spectrace.histories.objects.fields import (
    ANSWERS,
    ARGUMENTS,
    BEGIN,
    CHANGED,
    KEYS,
    NAMES,
    NEW,
    OLD,
    arguments,
    field_name,
    first,
    first_name,
    is_blank,
    is_operation,
    normalize_fields,
    parse_outcome,
)
from spectrace.histories.objects.json_values import value_text
from spectrace.histories.objects.operations import (
    ClientOperation,
    TimedOperation,
)
from spectrace.histories.objects.transactions import from_micro_operations, kind
from spectrace.logs.events.expressions import MISSING
from spectrace.logs.files.lines import LogLine

CODES = ("get", "put", "append")  # the numbers of operations in Porcupine's key-value store


def read_responses(spans: list[TimedOperation], columns: Columns, statuses: list[str]) -> None:
    """Completes each operation with the result in its line, and sets the status of its span.

    The three arguments are parallel: a span, the line of its response, and a status such as "ok".
    The fields in CHANGED say whether the operation has changed anything.
    """
    may_say_changed = columns.has_any(CHANGED)
    answers = columns.first_filled(ANSWERS)
    for span, line, answer, status in zip(spans, columns.lines, answers, statuses, strict=True):
        operation = span.operation
        operation.done = line
        # Without a field for the result, `value` stands in, although it may only repeat the
        # argument. `explicit` records the difference.
        if answer is MISSING:
            operation.answer = line.data.get("value", None if "number" in line.data else MISSING)
        else:
            operation.answer = answer
            operation.explicit = True
        if may_say_changed:
            flags = map(line.data.get, CHANGED)
            operation.changed = next((flag for flag in flags if not is_blank(flag)), MISSING)
        span.set_status(status)


def settle_columns(spans: list[TimedOperation], names: set[str]) -> list[str]:
    """Returns notes for the report on which fields have the arguments and the results.

    A line is read from the first such field that it fills. That must be the same one for all
    operations of one name in a file, since `"result": null, "response": 1` may be either a read of
    no value or a read of 1. Raises UsageError otherwise. `names` are the history's field names.
    """
    calls = [span.operation for span in spans]
    answered = [span.operation for span in spans if span.status == "ok"]
    guesses = []
    for role, operations, columns in (
        ("argument", calls, ARGUMENTS),
        ("result", answered, ANSWERS),
    ):
        present = [name for name in columns if name in names]
        if len(present) > 1:
            present = _list_used_columns(operations, present, role)
        if present:
            guesses.append(f"{role}s from `{'` and `'.join(present)}`")
    return guesses


def _list_used_columns(operations: list[ClientOperation], names: list[str], role: str) -> list[str]:
    """Returns those of the fields `names` from which some operation gets its argument or result.

    Raises UsageError if operations of one name use different ones, and a line has several.
    """
    # For each file and operation name: the fields that were used, each with its first line.
    used: dict[tuple[str, str], dict[str, LogLine]] = defaultdict(dict)
    contested = set()  # the operations with a line that has several of the columns
    for operation in operations:
        line = operation.done if role == "result" and operation.done else operation.at
        present = [name for name in names if name in line.data]
        if filled := [name for name in present if line.data[name] is not None]:
            used[line.file, operation.f].setdefault(filled[0], line)
        if len(present) > 1:
            contested.add((line.file, operation.f))
    for (file, f), lines in used.items():
        if len(lines) > 1 and (file, f) in contested:
            (one, earlier), (other, line), *_ = lines.items()
            raise UsageError(
                f"{line.place}: the {role} of `{f}` may be `{other}`, "
                f"or `{one}` as at {earlier.place}",
                f"rename the field that is not the {role}",
            )
    return [name for name in names if any(name in lines for lines in used.values())]


def read_calls(columns: Columns, process_fields: tuple[str, ...]) -> list[ClientOperation]:
    """Returns the operation that each line calls. Raises UsageError."""
    processes = columns.first(process_fields)
    names = columns.first(NAMES)
    is_nested = any(dict in set(map(type, columns.first([name]))) for name in ("input", "value"))
    # These need `split_call` for each line: a call inside an object, a record, a `cas` with fields
    # for its old and new value, and an operation that is numbered or not named.
    if is_nested or columns.has_any(("number", *OLD)) or set(map(type, names)) != {str}:
        operations = list(map(_operation, columns.rows, columns.lines, processes))
        _check_codes(operations)
        return operations
    # The first name for the new value of a `cas` also serves as a name for any argument.
    given = columns.first_filled((*ARGUMENTS, NEW[0]))
    keys = columns.first(KEYS)
    # The 0 is a placeholder for `call`, the position of the call in real time.
    return list(map(ClientOperation, names, keys, given, processes, repeat(0), columns.lines))


def _check_codes(operations: list[ClientOperation]) -> None:
    """An append of nothing changes nothing, so it would hide a delete that has had no effect."""
    appends = [op for op in operations if op.f == "append" and split_call(op.at.data)[0] == 2]
    if empty := [op for op in appends if op.given in ("", None, MISSING)]:
        what = "what is the operation 2? It would be Porcupine's `append`, but has no value"
        raise UsageError(f"{empty[0].at.place}: {what}", "log the names of the operations")


def _operation(data: dict[str, Any], line: LogLine, process: Any) -> ClientOperation:
    f, key, given = split_call(data)
    if type(f) is int and 0 <= f < len(CODES):
        f = CODES[f]
    # Some histories leave the name out if all operations are transactions, whose argument is a list
    # of reads and writes.
    if f is None and from_micro_operations(given):
        f = "txn"
    if not isinstance(f, str):
        fields = line.format_fields()
        if name := first_name(data, NAMES):
            hint = "each line is a call; a table has no rows of units, totals or notes"
            raise UsageError(
                f"{line.place}: `{name}` is {value_text(f):.60}, which is not an operation", hint
            )
        raise UsageError(
            f"{line.place}: this call does not name its operation (`f`)",
            f"name the field `op`, `operation` or `method`; the line has {fields}",
        )
    return ClientOperation(f, key, given, process, 0, line)


def split_call(data: dict[str, Any]) -> tuple[Any, Any, Any]:
    """Returns the name of the operation that a line calls, its key and its argument.

    The name and the key are None if the line has none, and the argument is MISSING. The argument
    comes from an object in `input` or `value`, or from the `args` of a record, which begin with the
    key, or else from the line's own fields.
    """
    f = first(data, NAMES)
    key = first(data, KEYS)
    is_named = f is not None
    # `type` names the operation if nothing else does, unless it is a word like "invoke" or "ok".
    reported = data.get("type")
    if (
        f is None
        and isinstance(reported, str)
        and reported.lower() not in BEGIN
        and parse_outcome(reported) is None
    ):
        f = reported
        is_named = is_operation(f)
    given = data.get("input", MISSING)
    # A `value` that names an operation is the whole call, like an `input`.
    if given is MISSING and isinstance(value := data.get("value"), dict):
        inner = first(normalize_fields(value), NAMES)
        if inner is not None and (not is_named or (is_operation(inner) and not is_operation(f))):
            given = value
    if isinstance(given, dict):
        return _unpack_input(given, f, key, is_named)
    is_of_record = "number" in data and isinstance(data.get("args"), list)  # of `spectrace run`
    if is_of_record and data["args"] and kind(f) != "txn":
        key, *more = data["args"]
        return f, key, more[0] if len(more) == 1 else more or None
    return f, key, arguments(data, kind(f) == "cas")


def _unpack_input(given: dict[str, Any], f: Any, key: Any, is_named: bool) -> tuple[Any, Any, Any]:
    """Returns the operation, key and argument of a call that is given as an object.

    `f` and `key` are what the line says outside that object, and `is_named` whether it names the
    operation there. An inner field such as `name` or `path` could be the operation or the key. It
    stays a part of the argument if the line gives another operation or key outside.
    """
    parts = normalize_fields(given)
    taken = set[str]()
    # The inner name counts if there is no outer one, if both agree, or if only the inner one is a
    # known operation. The inner key counts if the name did, or if no outer key contradicts it.
    name = first_name(parts, (*NAMES, "type", "kind"))
    if name and (
        not is_named or parts[name] == f or (is_operation(parts[name]) and not is_operation(f))
    ):
        f = parts[name]
        taken.add(name)
    name = first_name(parts, KEYS)
    if name and (taken or key is None or parts[name] == key):
        key = parts[name]
        taken.add(name)
    # The remaining fields are the argument. Whether a single one, as in `{"amount": 5}`, stands for
    # its value is decided later, for the whole history (`SoleField`).
    rest = {k: v for k, v in given.items() if field_name(k) not in taken}
    if len(rest) != 1:
        return f, key, rest if rest or not taken else None
    ((name, value),) = rest.items()
    return f, key, value if field_name(name) in ARGUMENTS else SoleField(rest)
