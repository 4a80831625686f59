"""Handles replies in a history that look like failures, but may be results.

`spectrace linearizable` checks a log of clients' calls and replies. Each operation has an
outcome: "ok", "fail" (no effect) or "info" (unknown). Unless it is "ok", the reply is dropped:
it is not compared with what the object would return. A `get` that answers 404 has an unknown
outcome by convention, and yet may be the only sign of a lost write. So this module does three
things:

- `list_dropped_replies` reports each dropped reply that may say something about the object, as an
  entry of the result's `not_checked`. Timeouts and other errors of the transport do not.
- `ReplyMeanings` makes such a reply a result in the whole history. The user decides that with
  `--null-reply 404`, or with an object that can return the reply.
- `find_absent_replies` picks those that say "not found", which ../api.py checks in both meanings.

Of an operation, `f` is the name, `at` the line of the call, and `done` the line of the reply.
`answer` is its result, which is `explicit` if it came from a field for results. It is `known` if
its outcome is "ok", and `failed` if that is "fail". A span is an operation with its times. A
query is one of the QUERIES or a synonym, such as `get`; all other operations are updates.

The lists in fields.py name the fields of a reply: OUTCOMES are `status` and the like, ERRORS are
`error` and the like. `parse_outcome` reads words and HTTP statuses, where 300 to 599 are "info".

An entry of `not_checked` has a subject, such as `get 404`. The user declares that the omission
is intended by naming that subject in `--not-checked`.
"""

from __future__ import annotations

import re
import shlex
from collections import Counter
from collections.abc import Collection, Iterator
from dataclasses import dataclass
from typing import Any

from spectrace.core.interface.reports import Cause, NotChecked, Unchecked, Weight, truncate
from spectrace.histories.objects import fields, results
from spectrace.histories.objects.fields import possible_actions
from spectrace.histories.objects.json_values import value_text
from spectrace.histories.objects.operations import ClientOperation, History, TimedOperation
from spectrace.logs.events.expressions import MISSING

QUERIES = {"read", "contains", "peek", "dequeue"}  # their replies say what the object held
EXPLANATIONS = ("code", "status_code", "error_code", "reason", "message", "msg")  # of a failure
ABSENT = re.compile(r"^404$|not.?found|not.exist|no.?such.?key", re.IGNORECASE)
ERROR_WORDS = ("error", "failed", "failure", "exception")  # a client may say so for a missing key
# Errors of the transport, which say nothing about the object.
NO_REPLY = re.compile(r"^(5\d\d|408)$|time[d\W_]*out|deadline|connect|unavailable", re.IGNORECASE)
# A database's own timeouts, after which it has undone the update.
ROLLED_BACK = re.compile(r"roll(ed)?.?back|lock|statement", re.IGNORECASE)
REDIRECTS = "results with a status of 3xx compared"


@dataclass(frozen=True)
class ReplyMeanings:
    """The replies that are results in one history."""

    null_reply: Collection[str] = ()  # a read with one of these in its reply has returned null
    # Replies that the user's object can return, each as an operation's name and a result in JSON.
    own_results: Collection[tuple[str, str]] = ()
    has_drains: bool = False  # a drain that fails as `exhausted` has found the queue empty
    has_redirects: bool = False  # a read with a status such as 304 has returned its result

    def apply(self, history: History, spans: list[TimedOperation]) -> None:
        """Gives the operations with these replies the outcome "ok", and reports that in `history`.

        A span has a `dropped_end`, the time of its reply, if a reply came and was dropped. That
        time becomes its end.
        """
        if not (self.null_reply or self.own_results or self.has_drains or self.has_redirects):
            return
        used = set()
        for span in [span for span in spans if span.dropped_end is not None]:
            operation = span.operation
            if text := self._find_null_reply(operation):
                used.add(text)
                _return_null(operation)
            elif self.has_drains and fields.is_drain(operation.f) and _is_exhausted(operation):
                if not isinstance(operation.answer, list):
                    _return_null(operation)
                    operation.answer = []
            elif self.has_redirects and has_redirected_value(operation):
                history.guesses += [] if REDIRECTS in history.guesses else [REDIRECTS]
            elif name_result(operation) not in self.own_results:
                continue
            span.set_status("ok")
            span.end = span.dropped_end
        if used:
            history.guesses.append(f"{truncate(', '.join(sorted(used)), 80)} read as no value")
        history.guesses += [f"{x} read as a result of `{f}`" for f, x in sorted(self.own_results)]
        for text in sorted(set(self.null_reply) - used):
            reason = f"no read has the reply {text}"
            entry = NotChecked(
                Unchecked.CONFIGURATION, "--null-reply", reason, "", Weight.NOTE, Cause.UNUSED
            )
            history.omissions.append(entry)

    def _find_null_reply(self, operation: ClientOperation) -> str | None:
        """Returns the entry of `null_reply` that is a read's reply, or is in it as whole words."""
        reply = _find_dropped_reply(operation, False) if _may_return_null(operation) else None
        if reply is None or reply in self.null_reply:
            return reply
        text = "\n".join([reply, *map(str, _list_errors(operation))])
        parts = [x for x in self.null_reply if x in text]
        return next((x for x in parts if re.search(rf"\b{re.escape(x)}\b", text)), None)


def _is_exhausted(operation: ClientOperation) -> bool:
    replies = [operation.answer, *_list_errors(operation)]
    return operation.failed and any(x in fields.EXHAUSTED for x in replies)


def says_empty(reply: str) -> bool:
    return reply.strip('"') in fields.EXHAUSTED


def _may_return_null(operation: ClientOperation) -> bool:
    """Can the operation find no value? Every query can, except `contains`, which answers a
    boolean."""
    return is_query(operation) and "contains" not in possible_actions(operation.f)


def _return_null(operation: ClientOperation) -> None:
    """Replaces a reply by null. Its fields are removed, so that none is listed as unread."""
    assert operation.done is not None
    for name in (*fields.OUTCOMES, *fields.ERRORS, *fields.ANSWERS, *EXPLANATIONS):
        operation.done.data.pop(name, None)
    operation.answer = None
    operation.explicit = True


def name_result(operation: ClientOperation) -> tuple[str, str] | None:
    """Returns an operation's name and its result as JSON text.

    Returns None if it has no result, or another field says that it did not succeed.
    """
    line = operation.done
    if line is None or operation.answer in (None, MISSING):
        return None
    is_stated = fields.parse_outcome(fields.first(line.data, fields.KINDS)) in ("fail", "info")
    if is_stated or fields.outcome_of(line.data, line) != "ok":
        return None
    return operation.f, value_text(operation.answer)


def list_dropped(history: History) -> list[ClientOperation]:
    """Returns the operations whose replies take no part in the verdict: unknown and failed ones."""
    return [op for op in history.operations if not op.known] + history.aborted


def find_absent_replies(history: History) -> dict[str, str]:
    """Maps the dropped replies of reads that say "not found" to the subjects of their entries.

    A reply is left out if, in any operation, something contradicts that meaning. It is then only
    listed by `list_dropped_replies`.
    """
    subjects = {}
    doubtful = set()
    for operation in filter(_may_return_null, list_dropped(history)):
        reply = _find_dropped_reply(operation, False)
        if reply and (ABSENT.search(reply) or says_empty(reply)):
            subjects[reply] = _name_reply(operation, reply)
            if _contradicts_absence(operation, reply):
                doubtful.add(reply)
    return {reply: subject for reply, subject in subjects.items() if reply not in doubtful}


def _contradicts_absence(operation: ClientOperation, reply: str) -> bool:
    """Does a "not found" come with a value, or from the transport ("connect: host not found")?"""
    if _has_value(operation) and type(operation.answer) is not str:  # a text may be an error page
        return True
    statuses = map(_read_reply(operation).get, fields.OUTCOMES)
    words = re.findall(r"[^\W\d]+", reply)
    return any(NO_REPLY.match(str(x)) for x in (*statuses, *words))


def _name_reply(operation: ClientOperation, reply: str) -> str:
    return f"{operation.title} {reply:.60}"


def list_dropped_replies(history: History) -> Iterator[NotChecked]:
    """The replies that were taken for outcomes, although they may say what the object held.

    The subject has the reply, as in `get 404`, so that a declaration covers no other one.
    """
    first: dict[str, tuple[ClientOperation, str]] = {}
    valued = Counter[str]()  # the reads that have returned a value, which may be stale
    for operation in list_dropped(history):
        if reply := _find_dropped_reply(operation, history.has_custom_object):
            first.setdefault(_name_reply(operation, reply), (operation, reply))
            if has_redirected_value(operation):
                valued[_name_reply(operation, reply)] += 1
    reason = "this reply was read as an unknown or failed outcome, and not as a result"
    for subject, (operation, reply) in first.items():
        remedy = "if it is one, log `status` ok and its `result`"
        if _may_return_null(operation) and not _has_value(operation):
            remedy = f"if it means null, pass --null-reply {shlex.quote(reply)}"
        elif not (operation.failed or is_query(operation)):
            remedy = "log `status` fail if it had no effect, or ok and its `result`"
        yield NotChecked(
            Unchecked.RESULT,
            subject,
            reason,
            remedy,
            Weight.GAP if subject in valued else Weight.REMARK,
            Cause.ASSUMED,
            results.place_of(operation),
            seen=f"{valued[subject]} (first: {operation.at.place})" if subject in valued else "",
        )


def is_query(operation: ClientOperation) -> bool:
    return not QUERIES.isdisjoint(possible_actions(operation.f))


def _read_reply(operation: ClientOperation) -> dict[str, Any]:
    """The fields of a reply, with those of its result."""
    assert operation.done is not None
    if operation.explicit and isinstance(operation.answer, dict):
        return operation.done.data | fields.normalize_fields(operation.answer)
    return operation.done.data


def _list_errors(operation: ClientOperation) -> list[Any]:
    """The error codes and error texts of a reply, its status first."""
    data = _read_reply(operation)
    statuses = map(data.get, fields.OUTCOMES)
    codes = [x for x in statuses if type(x) is int and fields.parse_outcome(x) == "info"]
    names = [*fields.ERRORS, *(EXPLANATIONS if is_query(operation) else ())]
    return [*codes, *filter(fields.is_error, map(data.get, names))]


def _find_dropped_reply(operation: ClientOperation, is_custom: bool) -> str | None:
    """Returns what a dropped reply says besides its outcome, as text.

    Returns None if it says nothing about the object, or never came. For example:

        get   status 404                   "404"   the key may be missing
        get   status 503                   None    an error of the transport
        get   error "timeout", result 5    "5"     a value came all the same
        put   status 409                   "409"   the object may have refused it
        put   status "fail"                None    the client has stated the outcome

    With `is_custom`, the object is a spec of the user's, for which even a result such as "fail" may
    be a value. Callers that only look for a missing key pass False.
    """
    if operation.done is None:
        return None
    data = _read_reply(operation)
    answer = operation.answer
    # `is_word`: the result is itself a word for an outcome, such as "fail".
    is_word = type(answer) is str and fields.parse_outcome(answer) in ("fail", "info")
    if is_word and is_custom:  # the user's object may return it
        return str(answer)
    statuses = [data.get(name) for name in fields.OUTCOMES]
    # `said` collects the informative parts of the reply, of which the first is returned.
    said = _list_errors(operation)

    # This comes first, as a text may quote a key: "connection_limit not found".
    if any(ABSENT.search(str(x)) for x in said):
        return str(said[0])
    # An error of the transport matters only if a value came with it all the same.
    is_undone = not is_query(operation) and any(ROLLED_BACK.search(str(x)) for x in said)
    if not is_undone and any(NO_REPLY.search(str(x)) for x in (*statuses, *said)):
        # A text that comes with a numeric error code is taken for an error page, and not for a
        # value.
        is_error_page = any(type(x) is int for x in said) and type(answer) is str
        return value_text(answer) if _has_value(operation) and not is_error_page else None
    # A query's reply may mean a missing key or hold a value. That of an update matters only if it
    # leaves open whether the object has refused it.
    if is_query(operation):
        said += [x for x in statuses if str(x).lower() in ERROR_WORDS]
        is_result = not (is_word or fields.is_blank(answer) or data.get("unknown"))
        if (operation.explicit and is_result) or _has_value(operation):
            said.append(value_text(answer))
    elif is_word and operation.failed and "cas" in possible_actions(operation.f):
        return None if "fail" in statuses else str(answer)  # its comparison may be what has failed
    elif operation.failed or data.get("unknown") or "info" in statuses or "unknown" in statuses:
        return None  # the client has stated the outcome of this update
    else:  # its comparison may be what has failed, or it may have been rolled back
        words = [*statuses, fields.first(data, fields.KINDS), answer if is_word else None]
        said += [x for x in words if str(x).lower() in (*ERROR_WORDS, "cancelled")]
    if any(fields.parse_bool(x) is False for x in (*statuses, data.get("ok"), operation.changed)):
        said.append("not ok")
    return str(said[0]) if said else None


def has_redirected_value(operation: ClientOperation) -> bool:
    """A status such as 304 is no error, so a result that comes with it is what the client used."""
    reply = _read_reply(operation) if operation.done else {}
    statuses = map(str, map(reply.get, fields.OUTCOMES))
    has_result = operation.explicit and operation.answer not in (None, MISSING, "")
    is_read = is_query(operation) and (has_result or _has_value(operation))
    return is_read and any(re.fullmatch(r"3\d\d", status) for status in statuses)


def _has_value(operation: ClientOperation) -> bool:
    """Is a read's result more than an error message, a copy of its call, or a default such as 0?"""
    answer = operation.answer
    if not answer or fields.is_blank(answer) or not _may_return_null(operation):
        return False
    if results.is_echo(operation) and operation.done is not operation.at:
        return False
    is_error = fields.parse_outcome(str(answer)) or results.is_failure(answer)
    return not (is_error or isinstance(answer, dict) or NO_REPLY.search(str(answer)))
