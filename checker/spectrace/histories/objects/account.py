"""Lists the fields, arguments and results that a history has and its check has not read.

`spectrace linearizable` reads a log of clients' calls and replies by recognising the names of its
fields (fields.py). A field that the check ignores may be the one that shows the bug. If the lines
have a `shard`, and no operation reads it, the verdict is about a single object, which may not be
what the user meant. So it is listed in the result's `not_checked`, with a line that has it.

A field needs no entry if it is blank, or only repeats what was read, such as the key or the client.
The same is asked of whole arguments and results, and of the fields inside arguments and
envelopes: objects around a result, such as `{"value": 1, "revision": 7}`.

The object is what the clients call, such as a register. It is built in, or given by a spec with
an action for each operation. This module runs after the check, and reads in each `ClientOperation`:

    f, title       its name, and that name as the log writes it
    known          whether a reply tells its outcome
    at, done       the lines of the call and of the reply, which may be the same; `done` may be None
    given, answer  the argument and the result that were taken from them, or MISSING
    parameters     the parameters of the object's action that got a value
    taken          the names of the fields that were read for these; None if no spec has read it

`kind(f)` classifies a name as "r" (read), "w", "append", "cas" (compare-and-set), "txn" or None.
Constants such as `fields.ANSWERS` list the synonyms for one role: "output", "result" and so on.

The tests here repeat the choices that were made when the lines were read, and must agree with
them. unread.py says more about the fields that look like a reply or a key.
"""

from __future__ import annotations

from collections.abc import Iterator
from functools import cache
from typing import Any

from spectrace.core.interface.reports import Cause, NotChecked, Unchecked, Weight
from spectrace.histories.objects import fields, results
from spectrace.histories.objects.conventions import EXISTED
from spectrace.histories.objects.envelopes import CONTENTS, PRESENCE
from spectrace.histories.objects.operations import ClientOperation, History, select_named
from spectrace.histories.objects.transactions import is_delete, kind
from spectrace.histories.objects.unread import has_unread_argument, only_acknowledges
from spectrace.logs.events.expressions import MISSING
from spectrace.logs.look_alikes import is_same

STATUS_FIELDS = ("ok", *fields.ERRORS, *fields.CHANGED)
VALUE_FIELDS = {*fields.KEYS, *fields.ARGUMENTS, *fields.ANSWERS, *fields.OLD, *fields.NEW}
UNREAD = "no operation reads it"
REMEDY = "make it a part of `key`, the argument or the result"


def list_unused(history: History) -> Iterator[NotChecked]:
    """Yields an entry for all that the check has not read. The same one may come several times."""
    for name in sorted(history.fields - _list_always_read(history)):
        if place := _find_unread(history.operations, name):
            yield NotChecked(
                Unchecked.FIELD, name, UNREAD, REMEDY, Weight.REMARK, Cause.NOT_COMPARED, place
            )
    yield from _list_unused_parts(history.operations)
    yield from _list_unused_values(history.operations)


def list_assumed(history: History) -> Iterator[NotChecked]:
    """Yields an entry for each argument or result that the log lacks, and that was assumed.

    A rejection may rest on such a value just as an acceptance may.
    """
    # In reverse order, the earliest operation wins for each pair, and gives the entry its line.
    first = {(op.title, name): op for op in reversed(history.operations) for name in op.assumed}
    for (title, name), op in sorted(first.items()):
        if name == "result":
            reason = "not logged, so it was taken for true"
            remedy = "log it as `result`"
            yield NotChecked(
                Unchecked.RESULT,
                title,
                reason,
                remedy,
                Weight.REMARK,
                Cause.ASSUMED,
                results.place_of(op),
            )
        else:
            reason = "not given, so null or a whole object was taken for its value"
            remedy = f"give it in a field `{name}`"
            yield NotChecked(
                Unchecked.ARGUMENT,
                f"{title}.{name}",
                reason,
                remedy,
                Weight.REMARK,
                Cause.ASSUMED,
                op.at.place,
            )


def _list_always_read(history: History) -> set[str]:
    """Returns the fields that are read wherever they occur, and so need no test for each line.

    Of a group of synonyms, that is only the first one that the history has.
    """
    groups: list[tuple[str, ...]] = [fields.NAMES, fields.CLIENTS, fields.KEYS]
    # A history has `time_fields` if each operation is one line. Then its argument and result are
    # always read. If calls and replies are separate lines, that is sure only of `value`, and only
    # if the history has no other field for an argument or a result.
    if history.time_fields:
        groups += [fields.ARGUMENTS, fields.ANSWERS]
    elif history.fields.isdisjoint({*fields.ARGUMENTS, *fields.ANSWERS} - {"value"}):
        groups.append(("value",))
    first_names = (next(filter(history.fields.__contains__, group), "") for group in groups)
    return {*first_names, *STATUS_FIELDS, *history.time_fields, *history.read_fields}


def _find_unread(operations: list[ClientOperation], name: str) -> str | None:
    """Returns the place of the first line with an unused value in this field, or None."""
    is_value = name in VALUE_FIELDS
    for op in operations:
        # x is the field's value in the call, and y that in the reply. The reply matters only if the
        # outcome is known, and y is no copy of x. The tests with `is` skip the very values that
        # became the argument and the result.
        x = op.at.data.get(name)
        if not (x is None or (is_value and x is op.given) or _is_read(op, op.at.data, name)):
            return op.at.place
        y = op.done.data.get(name) if op.done else None
        if y is None or y is x or (is_value and y is op.answer) or not op.known:
            continue
        if op.done and not is_same(x, y) and not _is_read(op, op.done.data, name):
            return op.done.place
    return None


def _is_read(op: ClientOperation, data: dict[str, Any], name: str) -> bool:
    """Does a field need no entry? `data` is the call or the reply of `op`, or both in one line.

    It needs none if it gave the outcome, the result or an argument, if it says whether a deleted
    key existed, or if it is blank or repeats something that was read.
    """
    is_reply = op.done is not None and data is op.done.data
    if is_reply and name in fields.OUTCOMES and fields.parse_outcome(data[name]):
        return True
    copies = [op.key, op.title, op.process]
    copies += [op.given, op.answer] if name in VALUE_FIELDS else []
    if fields.is_blank(data[name]) or any(is_same(data[name], value) for value in copies):
        return True
    if is_reply and name == (fields.find_answer(data) or "value"):
        return True
    if is_reply and name in EXISTED and is_delete(op.title):
        return True
    # What remains can only have been read as an argument, which is a part of the call.
    if data is not op.at.data:
        return False
    if kind(op.f) == "cas" and name in _list_old_and_new(data):
        return True
    argument = next((n for n in fields.ARGUMENTS if data.get(n) is not None), None)
    return name == argument or name in (op.taken or ())


def _list_old_and_new(data: dict[str, Any]) -> list[str | None]:
    """Returns the fields with the expected and the new value of a `cas`; None for a missing one.

    The list is empty if the argument is itself a list, such as `[1, 2]`, which gives both values.
    """
    if isinstance(fields.first(data, fields.ARGUMENTS), list):
        return []
    return [fields.first_name(data, names) for names in (fields.OLD, fields.NEW)]


def _list_unused_parts(operations: list[ClientOperation]) -> Iterator[NotChecked]:
    """Yields entries for the unread fields of arguments, and of the envelopes around results."""
    # Operations with the same name and fields share one cached list of unread names. A name is
    # removed from that list once it is reported, so that later operations skip it.
    list_spare = cache(_list_spare)
    for op in [op for op in operations if op.envelope or type(op.given) is dict]:
        for is_reply, part in ((False, op.given), (True, op.envelope)):
            # An object that is the result itself has no unread fields.
            if type(part) is not dict or part is op.answer:
                continue
            spare = list_spare(op.title, op.taken or (), is_reply, *part)
            for name in spare and [name for name in spare if not fields.is_blank(part[name])]:
                spare.remove(name)  # once is enough
                line = op.done if is_reply and op.done else op.at
                outer = fields.ANSWERS if is_reply else fields.ARGUMENTS
                path = f"{fields.first_name(line.data, outer) or 'value'}.{name}"
                yield NotChecked(
                    Unchecked.FIELD,
                    path,
                    UNREAD,
                    REMEDY,
                    Weight.REMARK,
                    Cause.NOT_COMPARED,
                    line.place,
                )


def _list_spare(f: str, taken: tuple[str, ...], is_reply: bool, *names: str) -> list[str]:
    """Returns the unread ones among `names`, the fields of an argument or of an envelope.

    f, taken: the name of the operation, and the fields that a spec has read of it.
    is_reply: the fields are those of an envelope. Its content and its status count as read, so of
    `{"value": 1, "revision": 7}` only `revision` is left.
    """
    parts = dict.fromkeys(map(fields.field_name, names))
    read: list[str | None] = list(map(fields.field_name, taken))
    if is_reply:
        contents = (*fields.CHANGED, "ok", *CONTENTS) if kind(f) == "cas" else CONTENTS
        read += [fields.first_name(parts, contents), *PRESENCE, "unknown"]
        read += [*STATUS_FIELDS, *fields.OUTCOMES, *(EXISTED if is_delete(f) else ())]
    elif not taken and kind(f) == "cas":
        read += _list_old_and_new(parts)
    elif not taken:  # it is one value, or else an argument that is not read at all
        return []
    return [name for name in names if fields.field_name(name) not in read]


def _list_unused_values(operations: list[ClientOperation]) -> Iterator[NotChecked]:
    """Yields entries for the whole arguments and results that the check has not used.

    There are three cases: a reply that was taken for an echo of the argument, although the action
    has a result; an argument for an action that takes none; and a result for an action that has
    none, unless it only acknowledges, as "ok" does.
    """
    plain = select_named(operations, lambda f: kind(f) not in ("cas", "txn"))
    reads = {f for f in {op.f for op in plain} if kind(f) == "r"}
    for op in plain:
        given, answer = op.given, op.answer
        if op.is_echo_dropped:
            reason = "it repeats the argument, so it was taken for no result"
            remedy = "if it is one, call its field `result`"
            yield NotChecked(
                Unchecked.RESULT,
                op.title,
                reason,
                remedy,
                Weight.REMARK,
                Cause.NOT_COMPARED,
                results.place_of(op),
            )
        if given == answer:
            continue
        # A read that no spec has seen was checked by a built-in (shipped) object, which compares
        # its result and takes no argument.
        is_shipped_read = op.taken is None and op.f in reads
        has_given = given is not None and given is not MISSING
        may_be_unread = has_given and (is_shipped_read or op.taken is not None)
        if may_be_unread and has_unread_argument(op) and not is_same(given, answer):
            yield NotChecked(
                Unchecked.ARGUMENT,
                op.title,
                UNREAD,
                REMEDY,
                Weight.REMARK,
                Cause.NOT_COMPARED,
                op.at.place,
            )
        if answer is None or answer is MISSING or is_shipped_read or "result" in op.parameters:
            continue
        if answer not in results.DONE and op.known and not only_acknowledges(answer, given):
            place = results.place_of(op)
            remedy = "use an object whose action has a `result`"
            yield NotChecked(
                Unchecked.RESULT,
                op.title,
                "not compared",
                remedy,
                Weight.REMARK,
                Cause.NOT_COMPARED,
                place,
            )
