"""`spectrace linearizable`: searches for a linearization of a history of clients."""

from __future__ import annotations

import time
from collections.abc import Iterable, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass
from pathlib import Path
from typing import TYPE_CHECKING, Any

from spectrace.base import arguments
from spectrace.base.command_result import CommandResult
from spectrace.base.deadline import TimeLimitExceeded, enforce_deadline
from spectrace.base.errors import NoReplyError, UsageError
from spectrace.conformance.events.expressions import MISSING
from spectrace.conformance.logs.lines import Log
from spectrace.conformance.objects import caveats
from spectrace.conformance.objects.clock import length_of
from spectrace.conformance.objects.fields import possible_actions
from spectrace.conformance.objects.histories import ClientOperation, History, are_transactions
from spectrace.conformance.objects.histories import read_history as read
from spectrace.conformance.objects.json_values import canonical, value_text
from spectrace.conformance.objects.linearize import (
    LinearizationResult,
    OrderLink,
    Subhistory,
    steps,
)
from spectrace.conformance.objects.queue import without_unobserved
from spectrace.conformance.objects.spec_object import (
    OBJECTS,
    SpecObject,
    has_operation,
    identity_name,
)
from spectrace.conformance.objects.store import NAME, StoreObject, components
from spectrace.conformance.objects.transactions import kind
from spectrace.core.typed.model import Model
from spectrace.loading.api import load, model_of
from spectrace.loading.instances import locating_errors

if TYPE_CHECKING:
    from spectrace.report.diagrams.histories import Timeline

READ_TYPES = {"counter": int, "element_set": list}  # the type that a read of these objects returns
QUEUE = "fifo_queue"
MAX_STATES = 2_000_000  # configurations for each key
# configurations in the first search of each key, and the factor for each retry
FIRST_SEARCH_STATES = 5_000
RETRY_FACTOR = 10
# rows shown in a witness: of the prefix, concurrent operations, values
PREFIX_ROWS = 8
CONCURRENT_ROWS = 6
VALUE_ROWS = 6
MAX_DRAWN = 40  # linearized operations that a picture shows
# for `Witness.without`: responses searched around the operation
RESPONSES_BEFORE = 40
RESPONSES_AFTER = 100
MAX_REMOVALS = 10  # for `Witness.without`: removals that are tried


Json = bool | int | float | str | Sequence[object] | Mapping[object, object]


@dataclass(frozen=True)
class Initial:
    """The initial values: `everywhere` is the default, and `keys` has values for single keys."""

    everywhere: Any = MISSING
    keys: tuple[tuple[Any, Any], ...] = ()

    anything: bool = False  # other keys may hold anything

    @staticmethod
    def of_json(x: Json | None, anything: bool = False) -> Initial:
        """Reads the argument `initial`: one value for every key, or a dict of values by key, in
        which None stands for all other keys.
        """
        if not isinstance(x, Mapping):
            return Initial(anything=anything) if x is None else Initial(canonical(x), (), anything)
        return Initial(
            canonical(x[None]) if None in x else MISSING,
            tuple((k, canonical(v)) for k, v in x.items() if k is not None),
            anything,
        )

    @property
    def given(self) -> bool:
        return self.everywhere is not MISSING or bool(self.keys) or self.anything

    @property
    def values(self) -> tuple[Any, ...]:
        return tuple(v for _, v in self.keys) + (
            () if self.everywhere is MISSING else (self.everywhere,)
        )

    def of(self, key: Any) -> Any:
        """The value under a key.  The key 1 is also found as "1", and the other way round."""
        return next((v for k, v in self.keys if k == key or str(k) == str(key)), self.everywhere)


@dataclass
class Witness:
    """Why the operations on a key are not linearizable.

    operation: the one that cannot be linearized.  of: the number of operations on the key.  length,
    prefix: the length of the best partial linearization, and its last operations.  concurrent: the
    other operations that were still pending.  states: the states that the object could have then.
    fitted: the last operation of the partial linearization that led to a state in which `operation`
    was possible.  without: operations of which removing any one lets the search get further.
    first: a value that was read but never written, so it may be the initial value.
    """

    key: Any
    operation: dict[str, Any]
    of: int
    length: int
    prefix: list[dict[str, Any]]
    concurrent: list[dict[str, Any]]
    states: list[str]
    fitted: dict[str, Any] | None
    without: list[dict[str, Any]]
    first: str | None = None


class HistoryAnswer(CommandResult):
    """The answer for a history.  verdict: "accept" (it is linearizable), "reject", or
    "inconclusive" (a limit was reached,
    or the history has no known outcome or order).

    max_states: None if the time limit ended the search.  reason: why the history is too weak for
    "accept", if it is.
    warnings: what else limits the verdict.
    """

    def __init__(
        self,
        history: History,
        obj: SpecObject | StoreObject,
        parts: dict[str, Subhistory],
        found: dict[str, LinearizationResult],
        seconds: float,
        max_states: int | None = MAX_STATES,
        initial: Initial | None = None,
    ) -> None:
        self.history = history
        self.parts = parts
        self.found = found
        self.seconds = seconds
        self.max_states = max_states
        self.initial = initial or Initial()
        verdicts = {f.verdict for f in found.values()}
        self.verdict = next((v for v in ("reject", "inconclusive") if v in verdicts), "accept")
        self.bad = (
            [k for k, f in found.items() if f.verdict == self.verdict]
            if self.verdict != "accept"
            else []
        )
        self.object: SpecObject | StoreObject = parts[self.bad[0]].object if self.bad else obj  # type: ignore[assignment]
        self.names = ", ".join(dict.fromkeys(p.object.name for p in parts.values())) or obj.name  # type: ignore[attr-defined]
        self.witness = self._witness(self.bad[0]) if self.verdict == "reject" else None
        self.reason = caveats.why_vacuous(history) if self.verdict == "accept" else None
        if self.reason:
            self.verdict = "inconclusive"
        self.warnings = list(caveats.warnings(history, self.verdict))

    # ── the witness ──

    def _witness(self, k: str) -> Witness:
        part = self.parts[k]
        found = self.found[k]
        at = part.levels[found.level]
        ends = sorted(
            ((s, steps(link)) for s, link in found.ends), key=lambda e: self._rank(part, e[1])
        )
        order = self._best_order(part, found)
        row = self._row
        self.object.look_at(part.classes[at.number])
        return Witness(
            self._key(part),
            row(part, at.number),
            len(part.operations),
            len(order),
            [
                {**row(part, x.number), "state": self.object.state(x.state)}
                for x in order[-PREFIX_ROWS:]
            ],
            [row(part, i) for _, _, i, _ in at.pending if i != at.number],
            list(dict.fromkeys(self.object.state(s) for s, _ in ends)),
            self._last_possible_after(part, order, at.number),
            [row(part, i) for i in self._blocking(part, found)],
            self._possible_initial(part, at.number),
        )

    def _possible_initial(self, part: Subhistory, number: int) -> str | None:
        """The value that an operation has read, if no operation can have written it before, and no
        initial value is given.
        """
        o = part.operations[number]
        reads = o.given in (None, MISSING) and part.object.reads_only(part.classes[number])
        if (
            self.initial.given
            or not reads
            or o.answer in (None, MISSING, "")
            or isinstance(o.answer, bool | list | dict)
        ):
            return None
        before = [p for p in part.operations if p.call < o.ret]
        written = [
            p.given[-1] if kind(p.f) == "cas" and isinstance(p.given, list) else p.given
            for p in before
        ]
        return (
            None
            if o.answer in written or any(kind(p.f) == "append" for p in part.operations)
            else _json(o.answer)
        )

    def _rank(self, part: Subhistory, order: list[OrderLink]) -> tuple[int, int]:
        """Sort key for orders: fewest unanswered operations first, then the longest."""
        unknown = sum(not part.operations[x.number].known for x in order)
        return unknown, -len(order)

    def _key(self, part: Subhistory) -> Any:
        """The key of a part, or its keys."""
        if isinstance(self.object, StoreObject):
            return self.object.key_values(part.operations)
        return part.operations[0].key

    def _last_possible_after(
        self, part: Subhistory, order: list[OrderLink], number: int
    ) -> dict[str, Any] | None:
        """The operation in this order that led to the last state in which the rejected one was
        still possible.
        """
        c = part.classes[number]
        last = next(
            (n for n in range(len(order) - 1, -1, -1) if self.object.after(order[n].state, c)), None
        )
        while last and order[last - 1].state == order[last].state:
            last -= 1
        return None if last is None else self._row(part, order[last].number)

    def _blocking(self, part: Subhistory, found: LinearizationResult) -> list[int]:
        """The operations near the rejected one of which removing any one lets the search get
        further.
        """
        start = max(0, found.level - RESPONSES_BEFORE)
        until = min(found.level + RESPONSES_AFTER, len(part.levels))
        since = part.operations[part.levels[start - 1].number].ret if start else -1
        near = [
            x.number
            for x in part.levels[start : found.level + 1]
            if part.operations[x.number].call > since
        ]
        return [i for i in near[: -MAX_REMOVALS - 1 : -1] if part.without(found, i, start, until)]

    def _row(self, part: Subhistory, i: int) -> dict[str, Any]:
        o = part.operations[i]
        end = o.done.number if o.done and o.known else None
        shown = self.object.call(o, part.classes[i])
        place = {"file": o.at.file} if self.history.several else {}
        return {
            "operation": shown,
            "process": o.process,
            "call": o.at.number,
            "return": end,
            **place,
        }

    # ── picture ──

    def pictured(self) -> bool:
        return self.witness is not None

    def draw(self, form: str = "html") -> str:
        """A picture of the rejected operations: "html" or "svg"."""
        from spectrace.report.diagrams import histories
        from spectrace.report.diagrams.diagram import Diagram
        from spectrace.report.diagrams.formats import render_diagram

        claim, *facts = self.lines()
        if self.witness is None:
            return render_diagram(
                Diagram(self.history.name, claim, False, [f.strip() for f in facts]), form
            )
        if form not in ("html", "svg"):
            raise UsageError(f"no picture of a history is called `{form}`", "there are html, svg")
        return (
            histories.render_timeline_html if form == "html" else histories.render_timeline_svg
        )(self._timeline(claim, facts))

    def _timeline(self, claim: str, facts: list[str]) -> Timeline:
        """The operations around the one that cannot be linearized."""
        from spectrace.report.diagrams.histories import OperationBar as Bar
        from spectrace.report.diagrams.histories import Timeline

        part = self.parts[self.bad[0]]
        found = self.found[self.bad[0]]
        at = part.levels[found.level]
        order = self._best_order(part, found)
        self.object.look_at(part.classes[at.number])
        placed = {
            link.number: (n, self.object.state(link.state)) for n, link in enumerate(order, 1)
        }
        shown = {
            at.number,
            *(i for _, _, i, _ in at.pending),
            *(link.number for link in order[-MAX_DRAWN:]),
        }
        bars = []
        for i in sorted(shown, key=lambda i: part.operations[i].call):
            o = part.operations[i]
            row = self._row(part, i)
            stuck = i == at.number
            position, state = placed.get(i, (None, ""))
            # an answer and a call at the same time are concurrent
            end = 2 * o.ret + 1 if o.known else None
            process = f"process {o.process}"
            bars.append(
                Bar(
                    process,
                    row["operation"],
                    _line_range(row),
                    2 * o.call,
                    end,
                    None if stuck else position,
                    state,
                    stuck,
                )
            )
        before = self.object.state(order[-MAX_DRAWN - 1].state) if len(order) > MAX_DRAWN else ""
        return Timeline(
            self.history.name,
            claim,
            [facts[0].strip().rpartition(", ")[0]],
            bars,
            facts[2:],
            before,
        )

    def _best_order(self, part: Subhistory, found: LinearizationResult) -> list[OrderLink]:
        """Of the partial linearizations that got furthest, the first by `_rank`."""
        ends = sorted(
            ((s, steps(link)) for s, link in found.ends), key=lambda e: self._rank(part, e[1])
        )
        return part.order(ends[0][1])

    # ── JSON ──

    def data(self) -> dict[str, Any]:
        h = self.history
        return {
            "history": h.name,
            "object": self.names,
            "verdict": self.verdict,
            "operations": len(h.operations),
            "failed": h.failed,
            "unknown": h.unknown,
            "ignored": h.ignored,
            "keys": [
                {"key": self._key(p), "operations": len(p.operations), **_counts(self.found.get(k))}
                for k, p in self.parts.items()
            ],
            "reason": self.reason,
            "warnings": self.warnings,
            "seconds": round(self.seconds, 3),
            "witness": {n: getattr(self.witness, n) for n in Witness.__dataclass_fields__}
            if self.witness
            else None,
        }

    # ── text ──

    def lines(self) -> list[str]:
        return [*self._verdict_lines(), *(self._cut(f"warning: {text}") for text in self.warnings)]

    def _verdict_lines(self) -> list[str]:
        h = self.history
        w = self.witness
        configurations = sum(f.configurations for f in self.found.values())
        keys = f" on {len(self.parts):,} keys" if len(self.parts) > 1 else ""
        counts = (
            f"  {len(h.operations):,} operations{keys}, {h.unknown:,} without a known outcome, "
            f"{h.failed:,} failed; "
        )
        counts += f"{configurations:,} configurations, {self.seconds:.2f} s"
        if w:
            return [
                self._cut(x) for x in [f"REJECT  {self._place(w)}", counts, *self._witness_lines(w)]
            ]
        if self.verdict == "accept":
            return [f"ACCEPT  {h.name}: linearizable, by {self.names}", counts]
        if self.reason:
            return [f"INCONCLUSIVE  {h.name}: {self.reason}", counts]
        where = _where(self._key(self.parts[self.bad[0]]))
        why = (
            "the time was over"
            if self.max_states is None
            else f"more than {self.max_states:,} configurations"
        )
        return [f"INCONCLUSIVE  {h.name}: {why}{where}", counts]

    def _place(self, w: Witness) -> str:
        o = w.operation
        where = _where(w.key)
        return (
            f"{o.get('file', self.history.name)}:{o['return']}{where}: "
            f"nothing explains `{o['operation']}` by {self.object.name}"
        )

    def _witness_lines(self, w: Witness) -> list[str]:
        out = ["", "the operation that has no place:", *_table([w.operation])]
        if w.fitted:
            out.append(
                f"    it would have fitted last right after `{w.fitted['operation']}` of "
                f"{_line_range(w.fitted)}"
            )
        shown = w.states[:VALUE_ROWS]
        more = f" or {len(w.states) - VALUE_ROWS} others" if len(w.states) > VALUE_ROWS else ""
        out += ["", "possible when it was to take effect:", f"    {' or '.join(shown)}{more}"]
        longest = (
            f"the longest order that is explained has {w.length:,} of {w.of:,} operations; its end:"
        )
        out += ["", longest, *_table(w.prefix)] if w.prefix else []
        if w.concurrent:
            over = len(w.concurrent) - CONCURRENT_ROWS
            out += [
                "",
                "concurrent with it, not answered yet:",
                *_table(w.concurrent[:CONCURRENT_ROWS]),
            ]
            out += [f"    and {over} more"] if over > 0 else []
        out += (
            ["", "it would go on without any one of:", *_table(w.without[:CONCURRENT_ROWS])]
            if w.without
            else []
        )
        where = "" if w.key is None or isinstance(w.key, list) else f"{w.key}="
        told = (
            f"nobody had written {w.first}: if it was there at first, "
            f"say --initial {where}{w.first}, or --any-initial"
        )
        out += ["", told] if w.first else []
        if self.history.unread:
            names = ", ".join(f"`{n}`" for n in self.history.unread)
            out += [
                "",
                f"all operations are on one object; if {names} tells which one, "
                "name that field `key`",
            ]
        return out

    def _cut(self, text: str) -> str:
        return text if len(text) <= 200 else text[:198] + " …"


def _counts(found: LinearizationResult | None) -> dict[str, Any]:
    return (
        {"verdict": found.verdict, "configurations": found.configurations}
        if found
        else {"verdict": None, "configurations": 0}
    )


def _line_range(r: dict[str, Any]) -> str:
    file = f"{r['file']} " if "file" in r else ""
    if r["return"] in (None, r["call"]):
        return f"{file}line {r['call']}" + ("" if r["return"] else ", never answered")
    return f"{file}lines {r['call']}-{r['return']}"


def _table(rows: list[dict[str, Any]]) -> list[str]:
    wide = min(60, max(len(r["operation"]) for r in rows))
    lead = max(len(_line_range(r)) for r in rows)
    return [
        f"    {_line_range(r):{lead}}  process {r['process']!s:4} {r['operation']:{wide}}"
        + (f"  {r['state']}" if "state" in r else "")
        for r in rows
    ]


def _where(key: Any) -> str:
    if isinstance(key, list):
        more = f" and {len(key) - VALUE_ROWS} more" if len(key) > VALUE_ROWS else ""
        return f", keys {', '.join(map(_json, key[:VALUE_ROWS]))}{more}"
    return "" if key is None else f", key {_json(key)}"


def _json(x: Any) -> str:
    return value_text(x) if x is not MISSING else "missing"


def _matching_object(operations: list[ClientOperation]) -> str | None:
    """The name of a shipped object that has all these operations and matches their results; None if
    there is none.
    """
    names = {o.f for o in operations}
    if any(kind(f) == "txn" for f in names):
        return NAME
    candidates = [n for n in OBJECTS if all(has_operation(load(n), f) for f in names)]
    read = [
        o.answer
        for o in operations
        if o.known and "read" in possible_actions(o.f) and o.answer not in (None, MISSING)
    ]
    # Without writes, only the type of the values read identifies the object.
    if not {"write", "cas"} & {n for f in names for n in possible_actions(f)}:
        candidates = [
            n for n in candidates if all(isinstance(x, READ_TYPES.get(n, object)) for x in read)
        ]
    empty = any(o.answer == "" for o in operations) and not any(o.given == "" for o in operations)
    return (
        "append_register"
        if empty and "append_register" in candidates
        else next(iter(candidates), None)
    )


def _objects_of(
    operations: list[ClientOperation],
    spec: str | Path | Model | None,
    instance: str | None,
    whole: bool,
    initial: Initial,
) -> list[tuple[SpecObject | StoreObject, dict[str, list[ClientOperation]]]]:
    """The objects, each with its operations on each key, or on each group of keys that transactions
    connect.
    """
    if spec in (None, NAME) and are_transactions(operations):
        for o in operations:
            o.f = o.f if kind(o.f) == "txn" else "txn"
    spec = spec or _matching_object(operations)
    if spec == NAME:
        store = StoreObject(operations, initial.everywhere, initial.keys)
        operations = list(filter(store.matters, operations))
        found = [operations] if whole else components(store, operations)
        return [(store, {store.names(g): g for g in found})]
    groups: dict[str, list[ClientOperation]] = {}
    for o in operations:
        groups.setdefault("" if whole else _json(o.key), []).append(o)
    if spec is not None or not operations:
        return [(_object(spec or OBJECTS[0], operations, instance, initial), groups)]
    # each key is an object of its own, perhaps of another kind
    by_object: dict[str, dict[str, list[ClientOperation]]] = {}
    for k, group in groups.items():
        by_object.setdefault(_matching_object(group) or _object_by_names(group), {})[k] = group
    return [
        (_object(n, [o for g in gs.values() for o in g], instance, initial), gs)
        for n, gs in by_object.items()
    ]


def _object(
    spec: str | Path | Model,
    operations: list[ClientOperation],
    instance: str | None,
    initial: Initial,
) -> SpecObject:
    model = model_of(spec)
    with locating_errors(model, given=True):
        obj = SpecObject(model, operations, instance, initial.values)
    obj.is_queue = instance is None and model.actions == load(QUEUE).actions
    return obj


def _object_by_names(operations: list[ClientOperation]) -> str:
    """The first shipped object that has these operations, whatever their results.

    Raises UsageError.
    """
    names = list(dict.fromkeys(o.f for o in operations))
    for name in OBJECTS:
        if all(has_operation(load(name), f) for f in names):
            return name
    new = next(
        (o for o in operations if not any(has_operation(load(n), o.f) for n in OBJECTS)),
        operations[0],
    )
    told = ", ".join(
        f"`{n}`" for n in ([new.f] if new.f in names and new is not operations[0] else names)
    )
    hint = (
        "--object takes a spec whose global actions are the operations, "
        "see `spectrace docs linearizable`"
    )
    raise UsageError(f"{new.at.place}: no shipped object has {told}{_where(new.key)}", hint)


def _search(
    parts: dict[str, Subhistory], max_states: int, found: dict[str, LinearizationResult]
) -> None:
    """Searches the parts until one is rejected.  Each gets a short search before any gets a longer
    one, since one bad key decides the verdict.
    """
    left = list(parts)
    bound = FIRST_SEARCH_STATES
    while left:
        bound = min(bound, max_states)
        for k in left:
            found[k] = parts[k].search(bound)  # on timeout, the previous result stays
            if found[k].verdict == "reject":
                return
            found[k].seen.clear()
        left = [k for k in left if found[k].verdict == "inconclusive"] if bound < max_states else []
        bound *= RETRY_FACTOR


@arguments.validate_arguments
def linearizable(
    history: str | Path | Iterable[str | Path],
    object: str | Path | Model | None = None,
    instance: str | None = None,
    *,
    whole: bool = False,
    max_states: int | None = MAX_STATES,
    initial: Json | None = None,
    any_initial: bool = False,
    uncertainty: float | str = 0.0,
    time_limit: float | None = None,
) -> HistoryAnswer:
    """Is a history of clients linearizable?

        assert spectrace.linearizable("history.ndjson", "register", initial=0).verdict == "accept"

    history: requests and responses of clients, as NDJSON, JSON, CSV or EDN (compressed, too);
    several files if their lines have times.  object: the spec of the object (default: shipped ones
    that have the operations).  whole: all keys are one object.  initial: the value at the start, or
    a dict of values by key (None: every other key).  any_initial: keys without one may have held
    anything.  uncertainty: the most by which two clocks differ, in seconds or as "5ms".  Raises
    UsageError for a history that cannot be read, what `bind` does, and Unanswered if the time is
    over before the search begins.
    """
    arguments.check_numbers(1, max_states=max_states)
    seconds = arguments.validate_seconds(time_limit=time_limit)
    names = arguments.validate_paths(history=history)
    started = time.perf_counter()
    end = None if seconds is None else started + seconds
    initial_values = Initial.of_json(initial, any_initial)
    skew = _seconds(uncertainty)
    try:
        with enforce_deadline(end):
            read_history = read([Log(name) for name in names], whole, skew, initial_values.values)
            objects = _objects_of(read_history.operations, object, instance, whole, initial_values)
            parts = {
                k: part
                for obj, groups in objects
                for k, part in _parts(obj, groups, initial_values).items()
            }
    except TimeLimitExceeded:
        raise NoReplyError("the time was over before the search began") from None
    found = {k: LinearizationResult("inconclusive", 0) for k in parts}
    with suppress(TimeLimitExceeded), enforce_deadline(end):
        _search(parts, max_states or arguments.MAX_COUNT, found)
    late = end is not None and time.perf_counter() >= end
    spent = time.perf_counter() - started
    return HistoryAnswer(
        read_history,
        objects[0][0],
        parts,
        found,
        spent,
        None if late else max_states,
        initial_values,
    )


def _seconds(uncertainty: float | str) -> float:
    """A length of time: seconds, or a text with a unit.  Raises UsageError."""
    found = length_of(uncertainty)
    if found is None or found < 0:
        raise UsageError(
            f"uncertainty: `{uncertainty}` is no length of time", "for example 5ms, or 0.005"
        )
    return found


def _parts(
    obj: SpecObject | StoreObject, groups: dict[str, list[ClientOperation]], initial: Initial
) -> dict[str, Subhistory]:
    if isinstance(obj, StoreObject):
        if initial.anything:
            raise UsageError(
                "--any-initial is for single operations, not for transactions",
                "--initial KEY=VALUE says what there was",
            )
        return {k: Subhistory(obj, group) for k, group in groups.items()}
    parts = {}
    for k, group in groups.items():
        value = initial.of(group[0].key)
        if obj.is_queue and value is MISSING:
            group = without_unobserved(
                group, {o.f for o in group if "enqueue" in possible_actions(o.f)}, identity_name
            )
        if value is MISSING and initial.anything:
            parts[k] = Subhistory(obj, group, obj.anything(group))
        else:
            parts[k] = Subhistory(obj, group, None if value is MISSING else obj.starting(value))
    return parts
