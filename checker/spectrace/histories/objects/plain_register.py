"""A fast path of `spectrace linearizable` for long histories of registers.

Normally the sequential object is a spec, even for `register` and `append_register`, which ship with
spectrace. But converting a value and running a spec on it costs far more than the search of an easy
history. So this module has the semantics of these two in plain Python, for integers and strings. A
state is the value itself, and the search is that of quick_search.py.

It can only accept a key. On anything unusual, or if it finds no linearization, it gives up, and the
full search with the spec decides. That leaves it free to guess, for example an initial value.

An `Interval` is (time of the response, time of the call, is read-only, `Call`, operation). A
`cas` that has returned false becomes the action "differ", which only requires another value.
"""

from __future__ import annotations

from dataclasses import dataclass
from typing import Any

from spectrace.histories.objects import results
from spectrace.histories.objects.columns import have_types
from spectrace.histories.objects.decided import DecidedKey
from spectrace.histories.objects.fields import old_and_new, possible_actions
from spectrace.histories.objects.initial_values import InitialValues
from spectrace.histories.objects.json_values import value_text
from spectrace.histories.objects.operations import NEVER, ClientOperation
from spectrace.histories.objects.quick_search import Interval, find_order
from spectrace.logs.events.expressions import MISSING
from spectrace.logs.look_alikes import is_same

ACTIONS = {"register": ("read", "write", "cas"), "append_register": ("read", "write", "append")}

Call = tuple[str, Any, Any]  # the action, the value that it compares, and the one that it writes


@dataclass
class PlainRegister:
    """A register whose `name` is a key of ACTIONS."""

    name: str
    initial: InitialValues

    def search(self, operations: list[ClientOperation], limit: int) -> DecidedKey | None:
        """Searches for a linearization of the operations on one key.

        Returns None if it gave up. Raises UsageError for a result that is not understood.
        """
        if (intervals := self.read_calls(operations)) is None:
            return None
        calls = [interval[3] for interval in intervals]
        has_texts = self.name == "append_register"
        state = self.initial.of(operations[0].key)
        if state is MISSING and not self.initial.anything:
            state = None
        elif state is MISSING and calls and not has_texts:
            state = calls[0][1]  # a guess
        values = [state, *[call[1] for call in calls], *[call[2] for call in calls]]
        if not have_types(values, str, str if has_texts else int) or state is MISSING:
            return None
        found = find_order(_answer(intervals), state, _after_text if has_texts else _after, limit)
        return DecidedKey(operations, *found, initial=state) if found and found[0] else None

    def read_calls(self, operations: list[ClientOperation]) -> list[Interval] | None:
        """Returns the intervals of the operations, without unanswered reads.

        Returns None if an operation needs the spec, if only for its error message.
        It sets `parameters` as the spec would, so that account.py sees what was compared.
        """
        names = {operation.f for operation in operations}
        actions = {f: x for f in names for x in ACTIONS[self.name] if x in possible_actions(f)}
        intervals = []
        for operation in operations:
            action = actions.get(operation.f)
            given = operation.given
            call: Call
            if action == "cas" and isinstance(given, dict) and len(given) == 2:
                given = old_and_new(given)
            if action == "read":
                if operation.ret == NEVER:
                    continue
                call = action, operation.answer, None
                operation.parameters = ("result",)
            elif action == "cas" and type(given) is list and len(given) == 2:
                is_done = not operation.known or results.succeeded(operation)
                call = "cas" if is_done else "differ", given[0], given[1]
                operation.parameters = ("old", "new", "result")
            elif action in ("write", "append") and not _may_have_failed(operation):
                call = action, None, given
                operation.parameters = ("v",)
            else:
                return None
            if call[1] is MISSING or call[2] is MISSING:
                return None
            reads_only = call[0] in ("read", "differ")
            intervals.append((operation.ret, operation.call, reads_only, call, operation))
        return intervals


def format_call(operation: ClientOperation) -> str:
    """An operation of a register, as its spec would show it."""
    actions = possible_actions(operation.f)
    if "read" in actions:
        return f"{operation.title}() → {value_text(operation.answer)}"
    if "cas" not in actions:
        return f"{operation.title}({value_text(operation.given)})"
    answer = f" → {value_text(results.succeeded(operation))}" if operation.known else ""
    return f"{operation.title}({', '.join(map(value_text, old_and_new(operation.given)))}){answer}"


def _may_have_failed(operation: ClientOperation) -> bool:
    reply = operation.answer if operation.envelope is None else operation.envelope
    return reply is not operation.given and results.is_failure(reply)


def _answer(intervals: list[Interval]) -> list[Interval]:
    """Returns the intervals with a guess for each unknown outcome.

    A write took effect if its value is read and no completed operation wrote it. It then gets the
    response time of the first such read. Other ones are dropped. Any guess is sound, since such a
    write may take effect at any time after its call, or never.
    """
    known = [interval for interval in intervals if interval[0] != NEVER]
    if len(known) == len(intervals):
        return known
    written = {call[2] for *_, call, _ in known}
    read_at = {call[1]: end for end, _, _, call, _ in reversed(known) if call[0] != "differ"}
    for end, begin, _, call, operation in intervals:
        if end == NEVER and call[2] not in written and read_at.get(call[2], -1) > begin:
            known.append((read_at[call[2]], begin, False, call, operation))
    return sorted(known, key=lambda interval: interval[1])


def _after(value: Any, call: Call) -> tuple[Any, ...]:
    """Returns the register's value after a call as a tuple, which is empty if it does not fit."""
    action, compared, written = call
    if action == "write":
        return (written,)
    if action == "differ":
        return () if is_same(value, compared) else (value,)
    # Values of different types may still be the same, as 1 and "1" are.
    if value != compared and (type(value) is type(compared) or not is_same(value, compared)):
        return ()
    return (value if action == "read" else written,)


def _after_text(text: str | None, call: Call) -> tuple[str | None, ...]:
    action, compared, written = call
    if action == "read":
        return (text,) if (text or "") == (compared or "") else ()
    return (written if action == "write" else (text or "") + (written or ""),)
