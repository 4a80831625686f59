"""The known field names of histories, and the known words for the outcome of an operation.

Names are compared in lower case with `_` between words, and without a unit or `_time` at the end: `startTimeMs` is `start`.
"""

from __future__ import annotations

import re
from typing import Any

from spectrace.checker.conformance.events.expressions import MISSING
from spectrace.checker.conformance.logs.lines import Line
from spectrace.checker.settings import Mistake

NAMES = ("f", "op", "op_type", "operation", "method", "name", "action", "func", "fn", "function", "command", "cmd")
CLIENTS = ("process", "client", "clientid", "client_id", "thread", "worker", "session")
CALL_IDS = ("id", "request_id", "req_id", "call_id", "op_id")  # the same for a call and its answer
KINDS = ("type", "kind", "event", "phase")  # is it a call or an answer?
KEYS = ("key", "k", "register", "resource", "object", "path")
ARGUMENTS = ("input", "args", "arg", "argument", "arguments", "params", "value", "val", "v", "body", "payload")
ANSWERS = ("output", "result", "answer", "returned", "return_value", "reply", "response")
CHANGED = ("succeeded", "success", "swapped", "applied", "acquired")  # did the operation change anything?
OLD = ("old", "expected", "expect", "from", "prev", "previous", "old_value")
NEW = ("new", "desired", "to", "update", "new_value", "value", "val", "v")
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
FIRST = tuple(dict.fromkeys(a for a, _ in TIMES))
LAST = tuple(dict.fromkeys(b for _, b in TIMES))
LENGTHS = ("duration", "latency", "elapsed", "took", "response_time")
STAMPS = ("time", "ts", "timestamp")
KNOWN = {*NAMES, *CLIENTS, *FIRST, *LAST, *LENGTHS, *STAMPS}
UNITS = {"s": 0, "sec": 0, "secs": 0, "seconds": 0, "ms": 3, "millis": 3, "us": 6, "micros": 6, "ns": 9, "nanos": 9}
UNIT = re.compile(rf"(?<=_)({'|'.join(UNITS)})$")

BEGIN = {"invoke", "call", "invocation", "start", "begin", "request"}
END = dict.fromkeys(("ok", "return", "response", "end", "success", "succeeded", "done", "complete", "completed", "finish"), "ok")
END |= {"fail": "fail", "info": "info"}
END |= dict.fromkeys(
    ("unknown", "timeout", "timed_out", "timedout", "error", "failed", "failure", "exception", "crash", "crashed", "cancelled"),
    "info",
)  # with these outcomes, the operation may have taken effect
OUTCOMES = ("type", "status", "outcome")
ERRORS = ("error", "err", "exception")


def normalized(d: dict[str, Any]) -> dict[str, Any]:
    """Normalizes keys: EDN's `:read` loses the colon, also in values; Go's `ClientId` becomes lower case; a known key loses its
    unit, as in `startTimeMs`."""
    if any(k not in KNOWN and _known(k) != k for k in d):
        d = {_known(k): v for k, v in d.items()}
    if not any(k[:1] == ":" or k[:1].isupper() or (type(v) is str and v[:1] == ":") for k, v in d.items()):
        return d
    short = {k.lstrip(":"): v[1:] if type(v) is str and v[:1] == ":" else v for k, v in d.items()}
    return {k.lower() if k[:1].isupper() else k: v for k, v in short.items()}


def _snake_case(key: str) -> str:
    return re.sub(r"(?<=[a-z])(?=[A-Z])", "_", key).lower()


def _known(key: str) -> str:
    """`clientId` as `client_id`, `startTimeMs` as `start`, if that is a key of a history."""
    words = _snake_case(key)
    plain = UNIT.sub("", words).rstrip("_")
    return next((x for x in (words, plain, re.sub(r"_(time|ts|at)$", "", plain)) if x in KNOWN), key)


def unit_of(key: str) -> dict[str, int]:
    """{known name of the key: decimal places of its unit}, as {"start": 3} for `start_ms`; empty if the key has no unit."""
    found = UNIT.search(_snake_case(key))
    return {_known(key): UNITS[found[0]]} if found else {}


def first(d: dict[str, Any], names: tuple[str, ...], default: Any = None) -> Any:
    return next((d[n] for n in names if n in d), default)


def outcome(said: Any) -> str | None:
    """Returns "ok", "fail" or "info" (outcome unknown); None for an unrecognized value.  A number is an HTTP status."""
    if isinstance(said, bool):
        return "ok" if said else "info"
    if isinstance(said, int):
        return ("ok" if said < 300 else "info") if 200 <= said < 600 else None
    return END.get(said.lower().replace("-", "_").replace(" ", "_")) if isinstance(said, str) else None


def arguments(d: dict[str, Any], is_cas: bool) -> Any:
    """The arguments of an operation, from the fields of a line; MISSING if no field gives them."""
    if is_cas and not isinstance(first(d, ARGUMENTS), list):
        pair = first(d, OLD, MISSING), first(d, NEW, MISSING)
        if MISSING not in pair:
            return list(pair)
    given = [d[n] for n in (*ARGUMENTS, *NEW[:1]) if n in d]
    return next((x for x in given if x is not None), None) if given else MISSING


def unread(rows: list[dict[str, Any]]) -> list[str]:
    """Unrecognized fields that could be keys: a few distinct strings or numbers recur in many lines."""
    known = KNOWN.union(KEYS, CALL_IDS, ARGUMENTS, ANSWERS, CHANGED, OLD, NEW, OUTCOMES, ERRORS, KINDS, ("index",))
    out = []
    for name in dict.fromkeys(k for d in rows for k in d if k not in known):
        values = [d[name] for d in rows if isinstance(d.get(name), str | int)]
        if 1 < len({*values}) <= len(values) / 2:
            out.append(name)
    return out


def outcome_of(d: dict[str, Any], line: Line) -> str:
    """ok, fail, or info if it is unknown whether an answered operation took effect.  Raises Mistake."""
    for name in OUTCOMES:
        if (said := d.get(name)) in (None, ""):
            continue
        found = outcome(said)
        if found in ("fail", "info") or said == "ok":
            return found or "ok"
        if found is None and name != "type":
            known = ", ".join(dict.fromkeys(END))
            raise Mistake(f"{line.place}: `{name}` is {said!r:.60}, which is no outcome of an operation", f"there are {known}")
    return "info" if d.get("ok") is False or any(d.get(n) for n in ERRORS) else "ok"
