"""Finds the reasons why a verdict of `spectrace linearizable` proves less than it seems to.

Any history of clients' calls and replies is linearizable once enough of it is dropped, overlaps or
is never read.

There are three degrees. A history is vacuous if any results would pass, as when no outcome is
known; then it is not accepted. A *doubt* is an entry in the result's `not_checked` beside an
acceptance, as for a key that is written but never read afterwards. A hint goes with a rejection,
and names what may be a mistake in the log, such as two spellings of one value.

An operation has a name `f`, an argument `given`, a result `answer`, and the times `call` and `ret`.
It is `known` if it surely took effect, unlike one that timed out. `history.operations` is sorted by
`call`, and lacks the failed ones, which are in `history.aborted`.

`possible_actions(f)` gives the normalised name of an operation and its synonyms. A transaction has
the `kind` "txn", and consists of Jepsen's micro-operations, such as `["r", key, value]`, which
`from_micro_operations` parses into `steps`. It returns None for any other value.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from itertools import islice
from typing import Any

from spectrace.core.interface.machine import normalize
from spectrace.core.interface.reports import (
    Cause,
    NotChecked,
    Unchecked,
    Weight,
    format_count,
    truncate,
)
from spectrace.histories.objects import results
from spectrace.histories.objects.drains import list_undelivered
from spectrace.histories.objects.dropped_replies import is_query
from spectrace.histories.objects.fields import is_drain, is_read, possible_actions
from spectrace.histories.objects.json_values import (
    collect_scalars,
    identity_name,
    objects_in,
    value_text,
)
from spectrace.histories.objects.operations import (
    ClientOperation,
    History,
    doubt,
    select_named,
)
from spectrace.histories.objects.transactions import from_micro_operations, kind, transaction
from spectrace.logs.look_alikes import find_look_alikes

KEY_TYPES = {str, int, float}
UPDATES = {"write", "append", "enqueue", "add", "increment", "decrement", "remove"}


def why_vacuous(history: History) -> str | None:
    """Returns the reason why this history is trivially linearizable; None if it is not."""
    operations = history.operations
    if not operations:
        return "every operation failed, so there is nothing to check"
    if not any(operation.known for operation in operations):
        return "no operation has a known outcome, so any results would be linearizable"
    if are_all_concurrent(operations):
        # `order_lost` says that only the uncertainty of the clocks makes all operations overlap.
        # Other overlaps are mere doubts (`list_doubts`), unless even the calls are simultaneous.
        if history.order_lost:
            return "with this uncertainty, no operation is known to precede another"
        if operations[0].call == operations[-1].call:
            return "all operations begin at the same time, so none is known to precede another"
    return None


def list_doubtful_keys(keys: Iterable[Any]) -> Iterator[NotChecked]:
    """Yields entries for keys that may have been kept apart, or joined, by mistake."""
    keys = dict.fromkeys([key for key in keys if type(key) in KEY_TYPES])
    if pair := _find_look_alikes(keys):
        yield doubt(Unchecked.ARGUMENT, "spelling", f"{pair} are different keys")
    for key in [key for key in keys if type(key) is not str and str(key) in keys][:1]:
        yield doubt(Unchecked.ARGUMENT, "spelling", f'{key} and "{key}" are taken for one key')


def only_reads(op: ClientOperation) -> bool:
    """Does an operation leave the object unchanged? Unlike `is_query`, it excludes a dequeue."""
    if kind(op.f) != "txn":
        return not {"read", "contains", "peek"}.isdisjoint(possible_actions(op.f))
    txn = transaction(op.f, op.given) or from_micro_operations(op.given)
    return txn is not None and txn.reads_only


def list_unobserved(parts: list[list[ClientOperation]]) -> Iterator[NotChecked]:
    """Yields an entry if some keys are updated but not read afterwards, so that any order fits.

    parts: the operations on each key. A random workload leaves some keys unread, so the entry is
    marked as intended unless that holds for all of them.
    """
    updated = [part for part in parts if not all(map(only_reads, part))]
    unobserved = [part for part in updated if not _is_observed(part)]
    if unobserved:
        count = format_count(sum(map(len, unobserved)), "operation")
        reason = f"nothing reads the keys of {count} after an update"
        remedy = "let the clients read what they write"
        place = unobserved[0][0].at.place
        is_intended = len(unobserved) < len(updated)
        weight = Weight.NOTE if is_intended else Weight.REMARK
        yield NotChecked(
            Unchecked.EVENT, "unobserved", reason, remedy, weight, Cause.VACUOUS, place
        )


def list_unread_updates(history: History, needs_drain: bool) -> Iterator[NotChecked]:
    """Yields an entry for the updates that only a failed final read or drain would have shown.

    needs_drain: the object notices a loss in no other way, so all that stays in it is listed.
    """
    operations = history.operations
    attempts = select_named([*operations, *history.aborted], _shows_contents)
    # By key: the call of the last read that may have missed something.
    missed = {
        identity_name(op.key): op.call
        for op in sorted(attempts, key=lambda op: op.call)
        if not op.known or (op.written_as and is_drain(op.title))
    }
    if not (missed or needs_drain):
        return
    answered = {identity_name(op.key): op for op in attempts if op.known}
    drained = {identity_name(op.key) for op in attempts if is_drain(op.title)}
    for key in (missed.keys() & answered.keys()) - drained:
        if missed[key] < answered[key].call:
            del missed[key]
    undelivered = list_undelivered(operations)
    unread = [
        x for x in undelivered if needs_drain or x.call <= missed.get(identity_name(x.key), -1)
    ]
    ends = {identity_name(x.key): x.ret for x in sorted(attempts, key=lambda x: x.ret) if x.known}
    for op in select_named(operations, lambda f: (UPDATES - {"enqueue"}) & {*possible_actions(f)}):
        key = identity_name(op.key)
        if op.known and ends.get(key, -1) < op.call <= missed.get(key, -1):
            unread.append(op)
    if unread:
        calls = truncate(", ".join(f"{x.title}({value_text(x.given)})" for x in unread[:20]), 60)
        reason = f"no final read or drain has shown {format_count(len(unread), 'update')}: {calls}"
        remedy = "repeat it until it succeeds"
        timeouts = [x for x in select_named(operations, _shows_contents) if not x.known]
        drains = {identity_name(x.key): x.call for x in attempts if x.known and is_drain(x.title)}
        is_drained = all(x.ret < drains.get(identity_name(x.key), -1) for x in unread)
        if timeouts and is_drained:
            places = ", ".join(x.at.place for x in timeouts[:3]) + (", …" if timeouts[3:] else "")
            reason = (
                f"the drain did not return {format_count(len(unread), 'item')} ({calls}), "
                f"which dequeues that timed out may have taken ({places})"
            )
            remedy = "test with fewer timeouts"
        # Tests of registers have no final read, and most of their writes are never read.
        is_intended = all(kind(op.f) == "w" for op in unread)
        place = unread[0].at.place
        # That no item is lost is a part of what the object states, and only a drain can show it.
        gap = needs_drain or is_drained
        weight = Weight.NOTE if is_intended else Weight.GAP if gap else Weight.REMARK
        seen = f"{len(unread)} (first: {place})" if gap else ""
        yield NotChecked(
            Unchecked.EVENT, "unobserved", reason, remedy, weight, Cause.VACUOUS, place, seen=seen
        )


def _shows_contents(f: str) -> bool:
    return not {"read", "dequeue", "drain"}.isdisjoint(possible_actions(f))


def list_changed_types(history: History) -> Iterator[NotChecked]:
    """Yields an entry if a number comes back as text, since the two were taken for one value."""
    answered = [op for op in history.operations if op.known]
    returned = collect_scalars([op.answer for op in answered])
    texts = {x for x in returned if type(x) is str and type(normalize(x)) is not str}
    if not (texts and history.has_types):
        return
    updates = select_named(history.operations, lambda f: not _shows_contents(f))
    written = collect_scalars([op.given for op in updates])
    has_sums = any("add" in possible_actions(op.f) for op in updates)
    changed = {x for x in texts - written if has_sums or normalize(x) in written}
    for op in answered if changed else ():
        if found := changed & collect_scalars([op.answer]):
            reason = f'the number {min(found)} comes back as "{min(found)}", and counts as equal'
            remedy = "log both with one type"
            yield NotChecked(
                Unchecked.RESULT,
                "types",
                reason,
                remedy,
                Weight.REMARK,
                Cause.ASSUMED,
                results.place_of(op),
            )
            return


def _is_observed(operations: list[ClientOperation]) -> bool:
    """Does any of these operations return a value after the first update has begun?"""
    start = min(op.call for op in operations if not is_read(op.f))
    return any(op.ret > start and _observes(op) for op in operations)


def _observes(operation: ClientOperation) -> bool:
    """Can this operation contradict the state of the object?

    An update can only if its logged result is compared, and a transaction only if it reads.
    """
    if not operation.known:
        return False
    if not UPDATES.isdisjoint(possible_actions(operation.f)):
        # `parameters` are those of the operation's action in a spec of the object. They include
        # `result` if the spec checks it.
        return "result" in operation.parameters and not results.is_unstated(operation)
    transaction = from_micro_operations(operation.given)
    return not transaction or any(step[0] not in ("w", "append") for step in transaction.steps)


def list_unchosen_results(actions: set[str]) -> Iterator[NotChecked]:
    for name in sorted(actions):
        reason = f"a branch of {name} has no `choose result`, so any result fits there"
        yield doubt(Unchecked.RESULT, name, reason)


def list_doubts(history: History) -> Iterator[NotChecked]:
    """Yields entries for what an acceptance of this history does not show."""
    operations = history.operations
    is_empty = all(_finds_nothing(op) for op in operations if op.known)
    if is_empty and not all(is_query(x) or only_reads(x) for x in (*operations, *history.aborted)):
        reason = "no update is known to have succeeded, and every read is empty or zero"
        yield NotChecked(
            Unchecked.EVENT, "updates", reason, "let some succeed", Weight.REMARK, Cause.VACUOUS
        )
    if are_all_concurrent(operations):
        reason = "all operations overlap in time, so their order was not checked"
        yield doubt(Unchecked.ORDER, "order", reason)
    reads = select_named(operations, is_read)
    answers = [operation.answer for operation in reads if operation.known]
    if reads and not answers:
        reason = "no read has a known outcome, so no value was checked"
        yield doubt(Unchecked.RESULT, reads[0].title, reason)
    if "" in answers and None in answers and all(op.given != "" for op in operations):
        reason = 'reads return both "" and null, which may both count as no value'
        yield doubt(Unchecked.RESULT, reads[0].title, reason)
    yield from islice(_list_guessed_contents(operations), 1)
    if not history.has_custom_object and (read := _find_repeated_element(operations, reads)):
        reason = "it returns an element of a set twice, which was taken for once"
        subject = f"duplicates of {read.title}"
        yield doubt(Unchecked.RESULT, subject, reason, place=results.place_of(read))


def _list_guessed_contents(operations: list[ClientOperation]) -> Iterator[NotChecked]:
    """Yields an entry for each reply whose `value` was not taken for a value of the object."""
    for op in operations:
        if not isinstance(op.envelope, dict):
            continue
        value = op.envelope.get("value")
        is_flag = kind(op.f) == "cas" and type(value) is int and len(op.envelope) == 1
        if is_flag or (value and op.answer is None and is_read(op.f)):
            meaning = "whether it has succeeded" if is_flag else "no value"
            reason = f"its reply {value_text(op.envelope):.60} was read as {meaning}"
            yield doubt(Unchecked.RESULT, op.title, reason, place=results.place_of(op))


def _finds_nothing(op: ClientOperation) -> bool:
    """Is the operation a read whose result is empty, null or zero?"""
    if kind(op.f) != "txn":
        return is_query(op) and not op.answer
    reply = from_micro_operations(op.answer)
    return reply is not None and only_reads(op) and not any(value for *_, value in reply.steps)


def _find_repeated_element(
    operations: list[ClientOperation], reads: list[ClientOperation]
) -> ClientOperation | None:
    """The first read of a set that has an element twice, as after a retried insert."""
    additions = select_named(operations, lambda f: "add" in possible_actions(f))
    sets = {identity_name(op.key) for op in additions}
    for read in reads if sets else ():
        elements = read.answer if read.known and type(read.answer) is list else []
        names = (
            elements if {*map(type, elements)} in ({int}, {str}) else map(identity_name, elements)
        )
        if identity_name(read.key) in sets and len({*names}) < len(elements):
            return read
    return None


def list_hints(operations: list[ClientOperation]) -> Iterator[str]:
    """Yields texts about possible mistakes in the log that may have caused a rejection."""
    values = (x for operation in operations for x in (operation.given, operation.answer))
    if pair := _find_look_alikes(values):
        yield f"{pair} are different values"
    returned = next(filter(_reads_object, operations), None)
    written = [x for operation in operations for x in objects_in(operation.given)]
    if returned and not written:
        yield (
            f"`{returned.f}` returns objects, but none is written; "
            "if one of their fields holds the result, name it `value`"
        )


def _reads_object(operation: ClientOperation) -> bool:
    return (
        operation.known
        and isinstance(operation.answer, dict)
        and "read" in possible_actions(operation.f)
    )


def are_all_concurrent(operations: list[ClientOperation]) -> bool:
    """Are there several operations, of which none returns before another is called?"""
    if len(operations) < 2:
        return False
    # The operations are sorted by their calls, so it is enough to compare with the last call.
    return all(operation.ret > operations[-1].call for operation in operations)


def _find_look_alikes(values: Iterable[Any]) -> str | None:
    """Returns a text naming two values that differ only in spaces or notation, or None."""
    scalars = {str(x): x for x in values if type(x) in (str, int, float)}
    pair = find_look_alikes(scalars)
    return " and ".join(value_text(scalars[text]) for text in pair) if pair else None
