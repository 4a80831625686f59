"""Decides what the arguments and results of a history stand for, and which of them are keys.

A history is the log of clients' calls and replies that `spectrace linearizable` checks. Its format
is largely guessed. calls.py has extracted the operations, and this module corrects them in place.
These attributes of an operation (operations.py) matter here:

    f          its name, as the log has it
    given      its argument, or MISSING
    answer     its result, or MISSING
    explicit   the result is from a field such as `result`. Otherwise it is from `value`,
               where Jepsen's replies may only *echo* the argument
    changed    the value of a field such as `success`, or MISSING
    at, done   the lines of its call and of its reply (or None); `data` has a line's fields
    known      it certainly took effect

A *span* is an operation with its times and its outcome (`status`), which is "ok", "fail" (no
effect) or "info" (unknown). Setting another status than "ok" also clears its `end`.

A single line does not show what a value means. The result `"timeout"` is an outcome in most
histories, but a value in one that writes this string. `{"value": 1, "revision": 7}` is an
*envelope* around the result 1, unless such objects are written. So these questions are decided for
the whole history, by what is `written`: the initial values, and the arguments of all but reads.

Keys are found in the same way. The argument `[3, 7]` means the value 7 for the key 3 only if no
operation has a key of its own, and all arguments are such pairs.

Names have synonyms: `possible_actions("put")` includes "write". `kind(f)` is "r", "w", "append",
"cas" or "txn" for the operations of a key-value store. The argument of a transaction may be a list
of Jepsen's *micro-operations*, such as `[["r", "x", null], ["w", "y", 1]]`.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Sequence
from itertools import chain
from typing import Any

from spectrace.core.interface.errors import UsageError
from spectrace.core.interface.reports import NotChecked, Unchecked
from spectrace.histories.objects.columns import have_types
from spectrace.histories.objects.envelopes import WrittenObjects, content, resolve_sole_fields
from spectrace.histories.objects.fields import (
    is_read,
    parse_bool,
    parse_outcome,
    possible_actions,
)
from spectrace.histories.objects.json_values import canonical, identity_name, is_nan, value_text
from spectrace.histories.objects.operations import (
    ClientOperation,
    TimedOperation,
    doubt,
    select_named,
)
from spectrace.histories.objects.results import is_echo
from spectrace.histories.objects.transactions import (
    from_micro_operations,
    is_delete,
    kind,
    transaction,
)
from spectrace.logs.events.expressions import MISSING
from spectrace.logs.look_alikes import is_same

# The operations for which a result such as "timeout" is taken for their outcome.
CHANGING = {"write", "append", "cas", "enqueue", "add", "remove", "acquire", "release"}


def read_values(spans: list[TimedOperation], initial: Sequence[Any]) -> None:
    """Corrects the arguments, results and outcomes of all operations, by what the history writes.

    `initial` has the values that the object holds at first. The steps are:

    1. Values get one form, so that 1.0 is 1. An argument with one field, `{"amount": 5}`, becomes
       5, unless results have objects of such a shape.
    2. Results such as "timeout", and flags such as `success: false`, become outcomes.
    3. Envelopes are opened.

    Raises UsageError for an operation that has a result, but no time of return.
    """
    operations = [span.operation for span in spans]
    given = [operation.given for operation in operations]
    answers = [operation.answer for operation in operations]
    # Most histories have only integers and strings, and can skip the slower steps.
    is_plain = _are_plain([*given, *answers, *[operation.key for operation in operations]])
    if not is_plain:
        for operation, argument in zip(
            operations, resolve_sole_fields(given, answers), strict=True
        ):
            operation.key = canonical(operation.key)
            operation.given = canonical(argument)
            operation.answer = canonical(operation.answer)
    written = [op.given for op in select_named(operations, lambda f: not is_read(f))]
    written += initial
    # The next steps may change the status of these spans, so later ones test it again.
    answered = [span for span in spans if span.status == "ok"]
    if any(map(_parse_word, {answer for answer in answers if type(answer) is str})):
        _read_outcome_words(answered, written)
        is_plain = False  # a result may now come from another field
    _read_success_flags(answered)
    if not is_plain:
        _open_envelopes(answered, written)
    # Without a time of return, the outcome is unknown, and the result would go unchecked.
    for operation in [s.operation for s in answered if s.end is None and s.status == "ok"]:
        is_query = operation.given in (None, MISSING) or is_read(operation.f)
        if operation.answer and (operation.explicit or is_query):
            hint = "give the time, or say with `status` that the outcome is unknown"
            what = f"`{operation.f}` has a result, but no time at which it returned"
            raise UsageError(f"{operation.at.place}: {what}", hint)


def _are_plain(values: list[Any]) -> bool:
    """Are there neither objects nor floats, at any depth?"""
    if have_types(values, int, str, bool):
        return True
    parts = chain.from_iterable([value for value in values if type(value) is list])
    return have_types(values, int, str, bool, list) and _are_plain(list(parts))


def _parse_word(result: str) -> str | None:
    """Returns the status that a word such as `timeout` or `:ok` names; None for other texts."""
    return parse_outcome(result.strip().removeprefix(":"))


def _open_envelopes(answered: list[TimedOperation], written: list[Any]) -> None:
    """Replaces results that are envelopes by their content, and keeps the whole in `envelope`.

    That is decided for all results of one operation name in one file together. A result that only
    reports an error gives its span the status "info" instead.
    """
    objects = WrittenObjects(written)
    writes_nan = any(map(is_nan, written))
    by_name: dict[tuple[str, str], list[ClientOperation]] = defaultdict(list)
    for span in answered:
        operation = span.operation
        if is_nan(operation.answer) and not writes_nan:
            operation.answer = None  # as pandas writes a missing value
        if objects.says_unknown(operation.answer):
            span.set_status("info")
        elif span.status == "ok" and operation.answer is not MISSING:
            by_name[operation.at.file, operation.f].append(operation)
    for group in by_name.values():
        if objects.are_envelopes([operation.answer for operation in group]):
            for operation in group:
                operation.envelope = operation.answer
                operation.answer = (
                    None if operation.envelope is None else content(operation.envelope)
                )


def _read_outcome_words(spans: list[TimedOperation], written: list[Any]) -> None:
    """Treats results such as `timeout` as outcomes, where they cannot be values.

    The word must be an explicit result that the history never writes. It then sets the status of an
    operation in CHANGING. For a read it does so only if all reads look like
    `{"result": "ok", "value": 3}`, and the result then becomes that `value`.
    """
    parts = (x for value in written for x in (value if isinstance(value, list) else [value]))
    texts = {x for x in parts if isinstance(x, str)}

    def outcome_in(operation: ClientOperation) -> str | None:
        word = operation.answer
        if not operation.explicit or not isinstance(word, str) or word in texts:
            return None
        return _parse_word(word)

    reads = [s.operation for s in spans if "read" in possible_actions(s.operation.f)]
    reads_have_values = all(
        outcome_in(operation) and operation.done and "value" in operation.done.data
        for operation in reads
    )
    for span in spans:
        operation = span.operation
        status = outcome_in(operation)
        if status is None:
            continue
        if "read" in possible_actions(operation.f) and reads_have_values and operation.done:
            operation.answer = canonical(operation.done.data["value"])
            span.set_status(status)
        elif not CHANGING.isdisjoint(possible_actions(operation.f)):
            span.set_status(status)


def _read_success_flags(spans: list[TimedOperation]) -> None:
    """Gives a write with `success: false` an unknown outcome, if other writes have `true` there."""
    flagged = [s for s in spans if s.status == "ok" and s.operation.changed is not MISSING]
    writes = [span for span in flagged if _is_unconditional_write(span.operation)]
    if any(parse_bool(s.operation.changed) for s in writes):
        for span in writes:
            if parse_bool(span.operation.changed) is False:
                span.set_status("info")


def _is_unconditional_write(operation: ClientOperation) -> bool:
    if kind(operation.f) == "txn":
        return from_micro_operations(operation.given) is not None
    return kind(operation.f) in ("w", "append")


def split_keys(operations: list[ClientOperation], aborted: list[ClientOperation]) -> None:
    """Splits [key, value] if all arguments are such pairs (Jepsen's independent keys).

    `write [3, 7]` becomes `write 7` with the key 3, and a result `[3, 7]` becomes 7. Transactions
    are left alone, as their pairs mean something else. `aborted` has the operations that had no
    effect; they are split too, but need not be pairs.

    Raises UsageError if a reply in Jepsen's format has another key than its call.
    """
    if any(op.key is not None for op in operations):
        return
    if any(map(_is_transaction, [*operations, *aborted])) or are_transactions(
        operations or aborted
    ):
        return
    _pair_bare_keys([*operations, *aborted])
    if not all(_is_pair(op.given) for op in operations):
        return
    has_only_cas = all(kind(op.f) == "cas" for op in operations)
    if has_only_cas and not all(
        isinstance(op.given[0], str | int) and _is_pair(op.given[1]) for op in operations
    ):
        return  # [old, new], and not [key, [old, new]]
    for operation in [*operations, *(op for op in aborted if _is_pair(op.given))]:
        operation.key, operation.given = operation.given
        operation.has_paired_key = True
        if not _is_pair(operation.answer):
            continue
        is_jepsen_reply = operation.done and "f" in operation.done.data and not operation.explicit
        if is_same(operation.answer[0], operation.key):
            operation.answer = operation.answer[1]
        elif operation.done and operation.known and is_jepsen_reply:
            what = f"this response has the key {value_text(operation.answer[0]):.60}"
            raise UsageError(
                f"{operation.done.place}: {what}, "
                f"but its call at {operation.at.place} has {value_text(operation.key):.60}"
            )


def list_guessed_keys(operations: list[ClientOperation]) -> list[NotChecked]:
    """Pairs may also be values, such as [client, number], and then each writer became a key.

    Likewise, a field `path` may say that an operation took the fast path of a protocol.
    """
    named = [op for op in operations if "path" in op.at.data and op.key == op.at.data["path"]]
    if len({str(op.key) for op in named if "/" not in str(op.key)}) > 1:
        reason, remedy = "it was taken for the key", "pass --whole if it is none, or name it `key`"
        return [doubt(Unchecked.FIELD, "path", reason, remedy, named[0].at.place)]
    paired = [op for op in operations if op.has_paired_key]
    if any(map(_shows_key, paired)):
        return []
    if len({identity_name(op.key) for op in paired}) < 2:
        return []
    remedy = "pass --whole if a pair is one value, or else give the key in a field `key`"
    place = paired[0].at.place
    return [doubt(Unchecked.ARGUMENT, "pairs", "each was read as [key, value]", remedy, place)]


def _shows_key(operation: ClientOperation) -> bool:
    """Does a key stand alone, as in Jepsen's call `read [3, null]`, or before a pair in a `cas`?"""
    if kind(operation.f) in ("cas", "txn"):
        return not _is_pair(operation.key)
    return operation.given is None and not operation.has_result_as_argument


def _pair_bare_keys(operations: list[ClientOperation]) -> None:
    """Rewrites the arguments of `delete key` and `get [key]` to [key, null], so they can be split.

    This is for a history that also has `put [key, value]`. It applies only if there are a delete
    and a write, and each argument that is no pair belongs to a delete or a read.
    """
    if not select_named(operations, is_delete) or any(op.key is not None for op in operations):
        return
    bare = [op for op in operations if not _is_pair(op.given)]
    if not any(kind(op.f) == "w" for op in operations):
        return
    if not all(op.has_argument and (is_delete(op.f) or kind(op.f) == "r") for op in bare):
        return
    for operation in bare:
        given = operation.given
        if is_delete(operation.f) and is_echo(operation):
            operation.answer = None
        operation.given = [given[0] if isinstance(given, list) and len(given) == 1 else given, None]


def _is_transaction(operation: ClientOperation) -> bool:
    if kind(operation.f) != "txn":
        return False
    return bool(from_micro_operations(operation.given) or transaction("txn", operation.given))


def are_transactions(operations: list[ClientOperation]) -> bool:
    """Are all arguments lists of micro-operations, whatever the operations are called?"""
    if not all(from_micro_operations(operation.given) for operation in operations):
        return False
    return any(operation.given for operation in operations)


def _is_pair(x: Any) -> bool:
    return isinstance(x, list) and len(x) == 2
