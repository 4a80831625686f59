"""The known field names of histories, and the known words for the outcome of an operation.

A history is the log of clients' calls and replies that `spectrace linearizable` checks. Every test
tool names its fields differently, and users should not have to rename them. So each tuple here
lists the synonyms for one role. If a line has several, the earlier one usually counts.

Names are compared in lower case with `_` between words, and without a unit or `_time` at the end:
`startTimeMs` is `start`.

Outcomes are those of Jepsen: "ok" if the operation took effect, "fail" if it certainly did not, and
"info" if that is unknown. Only the word `fail` itself means "fail". After an error or a timeout, a
write may still have reached the store.
"""

from __future__ import annotations

import re
from functools import lru_cache
from typing import Any

from spectrace.core.interface.errors import UsageError
from spectrace.histories.objects.json_values import is_nan
from spectrace.logs.events.expressions import MISSING
from spectrace.logs.files.lines import LogLine

# The field that names the operation, such as "read" or "write".
NAMES = (
    "f",
    "op",
    "op_type",
    "operation",
    "method",
    "name",
    "action",
    "func",
    "fn",
    "function",
    "command",
    "cmd",
)
CLIENTS = ("process", "client", "clientid", "client_id", "thread", "worker", "session")
# An id that is the same for a call and its response.
CALL_IDS = ("id", "request_id", "req_id", "call_id", "op_id")
KINDS = ("type", "kind", "event", "phase")  # is it a call or a response?
KEYS = ("key", "k", "register", "resource", "object", "path")
ARGUMENTS = (
    "input",
    "args",
    "arg",
    "argument",
    "arguments",
    "params",
    "value",
    "val",
    "v",
    "body",
    "payload",
)
ANSWERS = ("output", "result", "answer", "returned", "return_value", "reply", "response")
# The fields that say whether the operation has changed anything.
CHANGED = ("succeeded", "success", "swapped", "applied", "acquired", "committed")
# The two arguments of a compare-and-set (`cas`).
OLD = ("old", "expected", "expect", "from", "prev", "previous", "old_value")
NEW = ("new", "desired", "to", "update", "new_value", "value", "val", "v")
# The times of the call and of the response, for operations that take one line.
TIMES = (
    ("call", "return"),
    ("call", "ret"),
    ("called", "returned"),
    ("start", "end"),
    ("start", "finish"),
    ("start", "stop"),
    ("started", "ended"),
    ("started", "finished"),
    ("begin", "end"),
    ("begin", "finish"),
    ("invoke", "return"),
    ("invoke", "complete"),
    ("invoke", "response"),
    ("invoked", "returned"),
    ("invoked", "completed"),
    ("invocation", "response"),
    ("request", "response"),
    ("sent", "received"),
)
# The names of start times, of end times, of durations, and of the only time of a line.
FIRST = tuple(dict.fromkeys(a for a, _ in TIMES))
LAST = tuple(dict.fromkeys(b for _, b in TIMES))
LENGTHS = ("duration", "latency", "elapsed", "took", "response_time")
STAMPS = ("time", "ts", "timestamp")
# The names that `field_name` also recognises with a unit or a suffix such as `_time`.
KNOWN = {*NAMES, *CLIENTS, *FIRST, *LAST, *LENGTHS, *STAMPS}
# The decimal places of each unit of time.
UNITS = {
    "s": 0,
    "sec": 0,
    "secs": 0,
    "seconds": 0,
    "ms": 3,
    "millis": 3,
    "us": 6,
    "micros": 6,
    "ns": 9,
    "nanos": 9,
}
UNIT = re.compile(rf"(?<=_)({'|'.join(UNITS)})$")

# Values of a field in KINDS: the words for a call, and those for a response with its outcome.
BEGIN = {"invoke", "call", "invocation", "start", "begin", "request"}
END = dict.fromkeys(("ok", "return", "response", "end", "success", "succeeded"), "ok")
END |= dict.fromkeys(("done", "complete", "completed", "finish"), "ok")
END |= {"committed": "ok", "fail": "fail", "aborted": "fail"}
# With these outcomes, the operation may have taken effect.
END |= dict.fromkeys(("info", "unknown", "timeout", "timed_out", "timedout", "error"), "info")
END |= dict.fromkeys(("failed", "failure", "exception", "crash", "crashed", "cancelled"), "info")
# The fields whose value may be an outcome, in the order in which `outcome_of` reads them.
OUTCOMES = ("type", "status", "outcome")
ERRORS = ("error", "err", "exception")
KEYWORDS = {*NAMES, *KINDS, *OUTCOMES, *CLIENTS}  # fields whose values are words, not data
# The names that `field_name` recognises as they are, without removing a suffix.
OTHER_FIELDS = {*KEYS, *CALL_IDS, *ARGUMENTS, *ANSWERS, *CHANGED, *OLD, *NEW, *ERRORS, *KEYWORDS}

# What tools write for a missing value, in lower case: the entry with a backslash is `\N`.
PLACEHOLDERS = {"null", "nil", "<nil>", "(nil)", "<null>", "(null)", "none", "undefined"}
PLACEHOLDERS |= {"na", "n/a", "#n/a", "<na>", "nan", "nat", "\\n", "-"}
EXHAUSTED = ("exhausted", "empty", ":exhausted", ":empty")  # replies of an empty queue
NO_ERROR = {"", "0", "false", "no", "ok", "success", "no error"}  # as the value of a field `error`
TRUTH = dict.fromkeys(("true", "t", "yes", "y", "1"), True)
TRUTH |= dict.fromkeys(("false", "f", "no", "n", "0"), False)

# Each row has names for one operation. The first is an action of a *shipped object*, one of the
# specs that come with spectrace, such as a register or a queue. A name may be in several rows.
SYNONYMS = (
    ("read", "get", "r", "fetch", "load", "members", "smembers", "finalread"),
    ("write", "put", "set", "w", "store", "save"),
    ("cas", "compareandset", "compareandswap"),
    ("acquire", "lock", "trylock"),
    ("release", "unlock"),
    ("enqueue", "push", "offer", "rpush", "send", "publish"),
    ("dequeue", "pop", "poll", "lpop", "receive", "consume"),
    ("add", "sadd", "insert"),
    ("add", "incr", "incrby", "inc", "increment"),
    ("increment", "incr", "inc"),
    ("decrement", "decr", "dec"),
    ("remove", "srem", "delete", "del", "erase", "discard"),
    ("peek", "top"),
    ("contains", "sismember", "has"),
)


def action_key(name: str) -> str:
    """Normalises the name of an action or parameter: lower case, without `_` and `-`."""
    return name.lower().replace("_", "").replace("-", "")


@lru_cache(maxsize=1024)
def possible_actions(f: str) -> tuple[str, ...]:
    """Returns the normalised name of an operation, followed by its synonyms."""
    name = action_key(f)
    return tuple(dict.fromkeys([name, *(n for names in SYNONYMS if name in names for n in names)]))


def is_read(f: str) -> bool:
    return "read" in possible_actions(f)


def is_drain(f: Any) -> bool:
    return isinstance(f, str) and action_key(f) == "drain"


def is_operation(f: Any) -> bool:
    """Is this the name of an operation of a shipped object?"""
    return isinstance(f, str) and (
        len(possible_actions(f)) > 1 or action_key(f) in ("append", "txn")
    )


def normalize_fields(data: dict[str, Any]) -> dict[str, Any]:
    """Returns a line or a reply object with the standard names of its fields.

    Words such as `:invoke` lose the colon that they have in EDN, Jepsen's format.
    """
    result = {}
    for key, value in data.items():
        name = field_name(key)
        is_keyword = type(value) is str and name in KEYWORDS
        result[name] = value.strip().removeprefix(":") if is_keyword else value
    return result


def _snake_case(key: str) -> str:
    words = re.sub(r"(?<=[a-z])(?=[A-Z])", "_", key).lower()
    return re.sub(r"[\s:()\[\]_-]+", "_", words).strip("_")


@lru_cache(maxsize=4096)
def field_name(key: str) -> str:
    """Returns a field's standard name: `client_id` for `ClientId`, `start` for `Start time (ms)`.

    An unknown name only loses a leading colon, or is lowered if it begins with a capital.
    """
    if key.startswith("_"):
        return key
    words = _snake_case(key)
    if words in OTHER_FIELDS:
        return words
    plain = UNIT.sub("", words).rstrip("_")
    for name in (words, plain, re.sub(r"_(time|timestamp|ts|at)$", "", plain)):
        if name in KNOWN:
            return name
    return key.lower() if key[:1].isupper() else key.lstrip(":")


def unit_of(key: str) -> dict[str, int]:
    """Returns the unit in a field's name, in decimal places: {"start": 3} for `start_ms`.

    The dict is empty if the name has no unit.
    """
    match = UNIT.search(_snake_case(key))
    return {field_name(key): UNITS[match[0]]} if match else {}


def first(data: dict[str, Any], names: tuple[str, ...], default: Any = None) -> Any:
    for name in names:
        if name in data:
            return data[name]
    return default


def first_name(data: dict[str, Any], names: tuple[str, ...]) -> str | None:
    return next(filter(data.__contains__, names), None)


def find_answer(data: dict[str, Any]) -> str | None:
    """Returns the name of the field with the result, or None if there is none.

    A table may have several such columns, and fill only one of them, which is then preferred.
    """
    names = [name for name in ANSWERS if name in data]
    return next((name for name in names if data[name] is not None), names[0]) if names else None


def find_flag(reply: Any) -> Any:
    """Returns the value of the field that says whether a reply had an effect, or MISSING."""
    if not isinstance(reply, dict):
        return MISSING
    return first(normalize_fields(reply), (*CHANGED, "ok"), MISSING)


def is_placeholder(x: Any) -> bool:
    """Is this what some tool writes where it has no value?"""
    return x is None or is_nan(x) or (isinstance(x, str) and x.strip().lower() in PLACEHOLDERS)


def is_blank(x: Any) -> bool:
    return is_placeholder(x) or (isinstance(x, str) and not x.strip())


def is_error(x: Any) -> bool:
    """Does this value of a field `error` report one?"""
    if not x or is_placeholder(x):
        return False
    return not isinstance(x, str) or x.strip().lower() not in NO_ERROR


def parse_bool(x: Any) -> bool | None:
    """True or false, however it is written; None for anything else."""
    if isinstance(x, str):
        return TRUTH.get(x.strip().lower())
    return bool(x) if x in (0, 1) else None


def old_and_new(given: Any) -> Any:
    """Returns the argument of a `cas` as [old, new] if it is an object that names both.

    Any other argument is returned as it is.
    """
    if isinstance(given, dict):
        parts = normalize_fields(given)
        pair = [first(parts, OLD, MISSING), first(parts, NEW, MISSING)]
        if MISSING not in pair:
            return pair
    return given


def parse_outcome(reported: Any) -> str | None:
    """Returns "ok", "fail" or "info" (outcome unknown); None for an unrecognized value.

    A number is an HTTP status.
    """
    if isinstance(reported, bool):
        return "ok" if reported else "info"
    if isinstance(reported, int):
        if not 200 <= reported < 600:
            return None
        return "ok" if reported < 300 else "info"
    if isinstance(reported, str):
        return END.get(reported.lower().replace("-", "_").replace(" ", "_"))
    return None


def arguments(data: dict[str, Any], is_cas: bool) -> Any:
    """Returns the arguments of an operation, from the fields of a line.

    A `cas` with two fields such as `old` and `new` gets the list of both, unless its usual field
    for arguments has a list. Otherwise the first such field that is not null counts, and `new` is
    the last resort. The result is None if all of them are null, and MISSING if the line has none.
    """
    if is_cas and not isinstance(first(data, ARGUMENTS), list):
        pair = first(data, OLD, MISSING), first(data, NEW, MISSING)
        if MISSING not in pair:
            return list(pair)
    given = [data[n] for n in (*ARGUMENTS, *NEW[:1]) if n in data]
    return next((x for x in given if x is not None), None) if given else MISSING


def find_unread_keys(rows: list[dict[str, Any]]) -> list[str]:
    """Returns the unknown fields that could be keys, because each call has one of a few values.

    A *key* says which object an operation is about. Such a field is a string or an integer in every
    row, and has at least two values, and at most half as many as there are rows.
    """
    known = {*KNOWN, *OTHER_FIELDS, "index"}
    candidates = []
    for name in dict.fromkeys(k for data in rows for k in data if k not in known):
        values = [data[name] for data in rows if isinstance(data.get(name), str | int)]
        if len(values) == len(rows) and 1 < len({*values}) <= len(values) / 2:
            candidates.append(name)
    return candidates


def outcome_of(data: dict[str, Any], line: LogLine) -> str:
    """Returns the outcome in a response: "ok", "fail" or "info" (unknown). Raises UsageError.

    The fields in OUTCOMES are asked first, then a field `ok`, then those in ERRORS. The last two
    can only give "info". If no field says otherwise, the outcome is "ok".
    """
    for name in OUTCOMES:
        if name not in data or is_blank(reported := data[name]):
            continue
        outcome = parse_outcome(reported)
        # A literal "ok" is final. After other signs of success, such as `"type": "return"` or the
        # status 200, a later field may still report an error.
        if outcome in ("fail", "info") or reported == "ok":
            return outcome or "ok"
        if outcome is None and name != "type":
            known = ", ".join(dict.fromkeys(END))
            raise UsageError(
                f"{line.place}: `{name}` is {reported!r:.60}, "
                "which is not an outcome of an operation",
                f"the outcomes are {known}",
            )
    if not is_blank(reported := data.get("ok")):
        if parse_bool(reported) is None and parse_outcome(reported) is None:
            raise UsageError(
                f"{line.place}: `ok` is {reported!r:.60}, which is neither true nor false"
            )
        if not parse_bool(reported) and parse_outcome(reported) != "ok":
            return "info"
    return "info" if any(is_error(data[n]) for n in ERRORS if n in data) else "ok"
