"""The result of `spectrace linearizable`: its verdict, witness, text, JSON and diagram.

A recorded history of clients' operations is split into parts, usually one for each key, and each
is searched for a linearization (objects/linearize.py). One rejected part rejects the history. Most
of this file builds the `Witness`, which explains a rejection from what that search has left:

    object          the sequential model, such as a register; a `StoreObject` for transactions.
                    Its states are numbers, and `object.state(s)` gives the text of one
    number          the index of an operation in `part.operations`
    class           `part.classes[number]` stands for an operation's name, arguments and result.
                    `object.after(s, class)` gives the next states; none if it is impossible
    level           the search takes the responses in order, and `part.levels[n]` is the n-th. It
                    has the `number` of the operation that returns, and (bit, class, number, is
                    read-only) for each `pending` one, which is called and has not returned
    configuration   a node of the search: a level, a state, and the operations that took effect
    order           a partial linearization: a list of `OrderLink`s, each with the `number` of
                    an operation and the `state` after it
    row             a line of the report's table: an operation as a dict (see `_row`)

`result.level` is the first level that no order can explain, and `result.ends` are the states that
the search has reached there, each with its order. The witness has the operation that returns at
that level, the best order before it, and the nearby operations whose removal lets the search get
further. If 1 is written, then 2, and then a read returns 1, the witness has the read as its
`operation`, both writes as its `prefix`, and the write of 1 as `fitted`.

An operation has a name `f`, an argument `given` and a result `answer`. `call` and `ret` are its
positions in real time, and `at` and `done` its lines in the file. It is `known` if it has surely
taken effect. Otherwise `ret` is later than everything.
"""

from __future__ import annotations

from collections import Counter
from dataclasses import dataclass, field, replace
from itertools import accumulate, dropwhile, islice, pairwise
from operator import itemgetter
from typing import TYPE_CHECKING, Any

from spectrace.core.interface.errors import Exit, UsageError
from spectrace.core.interface.reports import NotChecked, format_count, format_seconds
from spectrace.core.interface.runtime import report_bug
from spectrace.histories.accounted import INTERRUPTED, AccountedResult
from spectrace.histories.isolation.anomalies import Anomaly
from spectrace.histories.isolation.explanation import encode_anomaly, format_anomaly, list_facts
from spectrace.histories.objects import caveats
from spectrace.histories.objects.decided import DecidedKey, NotLinearizable
from spectrace.histories.objects.drains import NOT_DRAINED
from spectrace.histories.objects.fields import is_drain, possible_actions
from spectrace.histories.objects.initial_values import InitialValues
from spectrace.histories.objects.json_values import (
    VALUE_ROWS,
    format_key,
    format_value,
    identity_name,
)
from spectrace.histories.objects.linearize import (
    LinearizationResult,
    OrderLink,
    Subhistory,
    steps,
)
from spectrace.histories.objects.operations import ClientOperation, History
from spectrace.histories.objects.plain_register import format_call
from spectrace.histories.objects.spec_object import (
    SpecObject,
)
from spectrace.histories.objects.store import StoreObject
from spectrace.histories.objects.total_queue import TOTAL_QUEUE
from spectrace.histories.objects.transactions import kind
from spectrace.logs.api.text import Report, section
from spectrace.logs.events.expressions import MISSING
from spectrace.logs.look_alikes import is_same

if TYPE_CHECKING:
    from spectrace.core.interface.diagrams import OperationBar, Timeline

MAX_STATES = 2_000_000  # the default limit on the configurations that the search of a key visits
# A report shows this many of the last linearized operations, and of the concurrent ones.
PREFIX_ROWS = 8
CONCURRENT_ROWS = 6
MAX_NAMED = 20  # lost elements
MAX_WIDTH = 100  # of an operation in the text
MAX_DRAWN_ACCEPTED = 500
MAX_DRAWN = 40  # linearized operations that a diagram shows
MAX_DRAWN_PROCESSES = 6  # that have taken those
# The searches for `Witness.without` begin and end this many responses from the rejected one.
RESPONSES_BEFORE = 40
RESPONSES_AFTER = 100
ADVICE = (
    "raise --max-states or --time-limit, or record fewer clients and timeouts on each key; "
    "registers and transactions need no search if each write has a new value"
)
MAX_REMOVALS = 10  # for `Witness.without`: removals that are tried


@dataclass
class Witness:
    """Why the operations on a key are not linearizable."""

    key: Any  # a list if transactions connect several keys
    operation: dict[str, Any]  # the operation that cannot be linearized
    of: int  # the number of operations on the key
    length: int  # of the best partial linearization
    prefix: list[dict[str, Any]]  # the last operations of that linearization
    concurrent: list[dict[str, Any]]  # the other operations that were still pending
    states: list[str]  # the states that the object could have then
    fitted: dict[str, Any] | None  # the last operation that led to a state that allows `operation`
    without: list[dict[str, Any]]  # removing any one of these lets the search get further
    first: str | None = None  # a value that was read but never written: perhaps the initial one
    # reads of lists, perhaps much later ones, that leave no place for the pending appends
    reads: list[dict[str, Any]] = field(default_factory=list)
    # for a set or queue: what is wrong, the operations that show it, and the elements that are lost
    because: str | None = None
    related: list[dict[str, Any]] = field(default_factory=list)
    lost: list[str] = field(default_factory=list)
    replaced: dict[str, Any] | None = None  # the operation that ended the state after `fitted`
    anomaly: dict[str, Any] | None = None  # as for an isolation level, if the values are distinct


class HistoryResult(AccountedResult):
    """The result of `linearizable`.

    Attributes:
        verdict: "accept" (linearizable), "reject", or "inconclusive" (a limit was reached, or the
            history has no known outcome or order).
        witness: why the history is rejected, if it is.
        max_states: None if the time limit ended the search.
        reason: why the history is too weak for "accept", if it is.
        warnings: what else limits the verdict.
        parts: the parts that were searched for a linearization, by key.
        found: the result of each key, also of those that a quicker search has accepted.
        bad: the keys whose search has the verdict of the whole, unless that is "accept". The
            report is about the first.
        audit: how much of an accepted linearization was replayed.
        explanation: with `explain`, the operations of each key in the order of a linearization.
    """

    def __init__(
        self,
        history: History,
        obj: SpecObject | StoreObject,
        parts: dict[str, Subhistory],
        result: dict[str, LinearizationResult],
        seconds: float,
        max_states: int | None = MAX_STATES,
        initial: InitialValues | None = None,
        interrupted: bool = False,
        accepted: dict[str, DecidedKey] | None = None,
    ) -> None:
        self.history = history
        # `accepted` has the keys that were decided without the search, in either way.
        # `all_parts` has these and `parts`, in the order of their first calls.
        self.parts = parts
        self.found = result
        self.all_parts: dict[str, Subhistory | DecidedKey] = {**parts}
        if accepted:
            both = {**self.all_parts, **accepted}.items()
            self.all_parts = dict(sorted(both, key=lambda item: _locate_first(item[1])))
            for key, part in accepted.items():
                searched = result[key].verdict if key in result else None
                if part.anomaly and searched == "accept":
                    finding = f"it has found a {part.anomaly.name}, but the search has an order"
                    raise report_bug(history.name, "the graph of dependencies", finding, [])
                if searched != "reject":
                    verdict = "reject" if part.is_rejected else "accept"
                    result[key] = LinearizationResult(verdict, part.configurations)
        self.seconds = seconds
        self.max_states = max_states
        self.initial = initial or InitialValues()
        verdicts = {f.verdict for f in result.values()}
        self.provisional = next((v for v in ("reject", "inconclusive") if v in verdicts), "accept")
        deciding = [k for k, f in result.items() if f.verdict == self.provisional]
        anomalies: dict[str, Anomaly] = {
            k: x.anomaly for k, x in (accepted or {}).items() if x.anomaly
        }
        deciding.sort(key=lambda k: find_end(anomalies[k]) if k in anomalies else 0)
        self.bad = [] if self.provisional == "accept" else deciding
        if anomaly := anomalies.get(deciding[0]) if self.bad else None:
            counts = (x.counts or Counter([x.name]) for x in anomalies.values())
            anomaly.counts = sum(counts, Counter[str]())
        self.anomaly = anomaly
        # Parts may have different objects. The report uses that of the first bad key.
        objects: dict[str, Any] = {key: part.object or obj for key, part in self.all_parts.items()}
        self.object: SpecObject | StoreObject = objects[self.bad[0]] if self.bad else obj
        self.names = ", ".join(dict.fromkeys(x.name for x in objects.values())) or obj.name
        self.witness = self._witness(self.bad[0]) if self.provisional == "reject" else None
        # A history that would pass with any results is not accepted.
        self.reason = caveats.why_vacuous(history) if self.provisional == "accept" else None
        if self.reason:
            self.provisional = "inconclusive"
        elif interrupted and self.provisional == "inconclusive":
            self.reason = INTERRUPTED
        elif self.provisional == "inconclusive" and any(f.lacks_memory for f in result.values()):
            self.reason = "the search needs more memory than there is"
        # `_settle` computes `warnings` and the list of what was not checked. It needs all keys of
        # the history, also those inside transactions (`spellings`), to notice unused initial
        # values. `doubts` are what an acceptance does not show, as when all operations overlap in
        # time.
        keys = [op.key for op in history.operations]
        keys += obj.spellings if isinstance(obj, StoreObject) else []
        doubts: list[NotChecked] = []
        if self.provisional == "accept":
            doubts += caveats.list_doubts(history)
            unobserved = [
                *caveats.list_unobserved([x.operations for x in self.all_parts.values()]),
                *caveats.list_unread_updates(history, self.names == TOTAL_QUEUE),
            ]
            doubts += sorted(unobserved, key=lambda entry: entry.is_excused)[:1]
            specs = [x for x in objects.values() if isinstance(x, SpecObject)]
            doubts += caveats.list_unchosen_results({a for x in specs for a in x.without_result})
        self._settle(keys, self.initial, doubts)
        if self.provisional == "reject":
            self.warnings += caveats.list_hints(history.operations)

    @property
    def verdict_exit(self) -> int:
        return Exit.INTERRUPTED if self.reason == INTERRUPTED else super().verdict_exit

    # ── the linearization ──

    def find_order(self, key: str) -> list[ClientOperation]:
        """The linearization of an accepted key."""
        part = self.all_parts[key]
        if isinstance(part, DecidedKey):
            return part.order
        return part.list_linearization(self.found[key])

    def list_order(self, states: dict[int, str] | None = None) -> list[dict[str, Any]]:
        """The rows of all operations that have taken effect, in one order that respects time.

        states: the state after each operation, by its `id`.
        """
        timed = []
        for key, part in self.all_parts.items():
            order = self.find_order(key)
            points = accumulate((operation.call for operation in order), max)
            timed += [(point, part, operation) for point, operation in zip(points, order)]
        rows = []
        for _, part, operation in sorted(timed, key=itemgetter(0)):
            row = self._describe(part, operation)
            if states:
                row["state"] = states.get(id(operation), "(too costly to compute)")
            label = row["operation"] + format_key(operation.key)
            rows.append({"label": label, "place": operation.at.place, "key": operation.key, **row})
        return rows

    # ── the witness ──

    def _witness(self, k: str) -> Witness:
        """Builds the witness for the rejected part with the key `k`."""
        part = self.all_parts[k]
        if isinstance(part, Subhistory):
            return self._search_witness(k)
        violation = part.violation or _as_violation(part.anomaly)
        row = self._describe(part, violation.operation)
        witness = Witness(self._key(part), row, len(part.operations), 0, [], [], [], None, [])
        if self.found[k].ends:
            witness = self._search_witness(k)
        if part.anomaly:
            related = [self._describe(part, x) for x in (*violation.related, violation.operation)]
            if isinstance(part.object, StoreObject) and not witness.prefix:
                witness.key = part.object.key_values([violation.operation])
            return replace(witness, related=related, anomaly=encode_anomaly(part.anomaly))
        assert isinstance(part.object, SpecObject)
        items = list(map(part.object.value, violation.items))
        witness.lost = items if violation.are_lost else []
        more = f" and {len(items) - MAX_NAMED:,} more" if len(items) > MAX_NAMED else ""
        because = violation.because
        if because == NOT_DRAINED and len(items) == 1:
            because = "item {} was enqueued, but the drain did not return it"
        witness.because = because.format(", ".join(items[:MAX_NAMED]) + more)
        if not violation.related:
            witness.because += self._format_failed_update(violation.operation, items)
        shown = [*violation.related[:CONCURRENT_ROWS], violation.operation]
        witness.related = [self._describe(part, operation) for operation in shown]
        return witness

    def _format_failed_update(self, observer: ClientOperation, items: list[str]) -> str:
        """Names a failed call, if any, that may have inserted one of the items after all."""
        for failed in self.history.aborted:
            inserts = not {"add", "enqueue"}.isdisjoint(possible_actions(failed.f))
            if inserts and failed.key == observer.key and identity_name(failed.given) in items:
                return f"; `{failed.title}` at {failed.at.place} is logged as failed"
        return ""

    def _search_witness(self, k: str) -> Witness:
        part = self.parts[k]
        result = self.found[k]
        at = part.levels[result.level]
        ends = _rank_ends(part, result)
        # `part.order` moves each operation of the best order to the place where it took effect.
        order = part.order(ends[0][1])
        row = self._row
        # From here on, a store's `state` shows only the keys of the rejected operation.
        self.object.look_at(part.classes[at.number])
        reads = []
        if isinstance(self.object, StoreObject):
            classes = [c for _, c, _, _ in at.pending]
            reads = self.object.find_contradicting_reads(dict(ends), classes, part.operations)
        fitted, replaced = self._find_last_possible(part, order, at.number)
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
            fitted,
            [row(part, i) for i in self._blocking(part, result)],
            self._possible_initial(part, at.number),
            [row(part, i) for i in reads if i != at.number],
            replaced=replaced,
        )

    def _possible_initial(self, part: Subhistory, number: int) -> str | None:
        """Returns the result of the operation `number`, as text, if it may be an initial value.

        That is so if the operation reads a scalar, the user gave no initial values, and no
        operation that was called before its response can have written or computed that value.
        Otherwise the result is None.
        """
        operation = part.operations[number]
        value = operation.answer
        reads = operation.given in (None, MISSING) and part.object.reads_only(part.classes[number])
        is_scalar = value not in (None, MISSING, "") and not isinstance(value, bool | list | dict)
        if self.initial.given or not reads or not is_scalar:
            return None
        others = (p for p in part.operations if p is not operation)
        if any(kind(p.f) == "append" or _may_compute(p, operation) for p in others):
            return None
        # The argument of a compare-and-swap is [expected, new], and it writes the latter.
        written = [
            p.given[-1] if kind(p.f) == "cas" and isinstance(p.given, list) else p.given
            for p in part.operations
            if p.call < operation.ret
        ]
        return None if any(is_same(value, x) for x in written) else format_value(value)

    def _key(self, part: Subhistory | DecidedKey) -> Any:
        """Returns the key of a part; for transactions, the list of its keys."""
        if isinstance(self.object, StoreObject):
            return self.object.key_values(part.operations)
        return part.operations[0].key

    def _find_last_possible(
        self, part: Subhistory, order: list[OrderLink], number: int
    ) -> tuple[dict[str, Any] | None, dict[str, Any] | None]:
        """The rows of the operations that made and ended the last state that allows `number`.

        Either is None if there is none in `order`, as for the initial state.
        """
        c = part.classes[number]
        states = [next(iter(part.initial)), *(link.state for link in order)]
        last = next(
            (n for n in reversed(range(len(states))) if self.object.after(states[n], c)), -1
        )
        replaced = self._row(part, order[last].number) if 0 <= last < len(order) else None
        # Go back over operations that changed nothing, such as reads, to the one that made the
        # state.
        while last > 1 and states[last - 1] == states[last]:
            last -= 1
        return self._row(part, order[last - 1].number) if last > 0 else None, replaced

    def _blocking(self, part: Subhistory, result: LinearizationResult) -> list[int]:
        """Returns each operation near the rejected one whose removal lets the search get further.

        Each candidate costs a search, so only a few are tried, within a window of responses.
        """
        start = max(0, result.level - RESPONSES_BEFORE)
        until = min(result.level + RESPONSES_AFTER, len(part.levels))
        # The searches resume at the level `start`, so take only operations that are called after
        # the response before it. Of these, the last MAX_REMOVALS are tried, the latest first.
        since = part.operations[part.levels[start - 1].number].ret if start else -1
        near = [
            x.number
            for x in part.levels[start : result.level + 1]
            if part.operations[x.number].call > since
        ]
        return [
            i
            for i in near[: -MAX_REMOVALS - 1 : -1]
            if part.passes_without(result, i, start, until)
        ]

    def _find_furthest(self) -> dict[str, Any] | None:
        """Where the search of the first undecided key stood when it was stopped."""
        if self.provisional != "inconclusive" or not self.bad or self.bad[0] not in self.parts:
            return None
        part, level = self.parts[self.bad[0]], self.found[self.bad[0]].level
        if not part.levels:
            return None
        at = part.levels[level]
        # The oldest of those that have timed out are the least likely to matter.
        pending = [*(i for _, _, i, _ in at.pending), *reversed(part.unanswered[: at.unanswered])]
        return {
            "explained": level,
            "of": len(part.levels),
            "operation": self._row(part, at.number),
            "pending": [self._row(part, i) for i in pending if i != at.number],
        }

    def _row(self, part: Subhistory, i: int) -> dict[str, Any]:
        return self._describe(part, part.operations[i])

    def _describe(
        self, part: Subhistory | DecidedKey, operation: ClientOperation
    ) -> dict[str, Any]:
        """Describes an operation for the report.

        "call" and "return" are line numbers; "return" is None if the outcome is unknown. "file" is
        there only if the history has several. `_witness` adds a "state" to the rows of the prefix.
        """
        end = operation.done.number if operation.done and operation.known else None
        if isinstance(part.object, SpecObject | StoreObject):
            shown = part.object.call(operation, part.object.operation(operation))
        else:
            shown = format_call(operation)
        place = {"file": operation.at.file} if self.history.several else {}
        return {
            "operation": shown,
            "process": operation.process,
            "call": operation.at.number,
            "return": end,
            **place,
        }

    # ── diagram ──

    def pictured(self) -> bool:
        return self.witness is not None

    def draw(self, form: str = "html") -> str:
        """A diagram of the rejected operations, or of a linearization: "html" or "svg"."""
        from spectrace.core.interface.diagrams import Diagram, render_diagram

        report = self.report()
        if self.witness is None and not (self.provisional == "accept" and form in ("html", "svg")):
            return render_diagram(
                Diagram(report.files, report.headline.plain, False, report.facts), form, self
            )
        if form not in ("html", "svg"):
            raise UsageError(
                f"there is no diagram format for histories called `{form}`", "there are html, svg"
            )
        return render_diagram(self._timeline(report), form, self)

    def _timeline(self, report: Report) -> Timeline:
        """The end of the longest key's linearization, or the operations that prevent one."""
        from spectrace.core.interface.diagrams import Timeline

        claim = report.headline.plain
        if self.provisional == "accept":
            key = max(self.all_parts, key=lambda k: len(self.all_parts[k].operations))
            part = self.all_parts[key]
            order = list(enumerate(self.find_order(key), 1))[-MAX_DRAWN_ACCEPTED:]
            bars = [self._make_bar(part, operation, n) for n, operation in order]
            drawn = f"drawn: the last {format_count(len(bars), 'operation')}"
            facts = [*report.facts, drawn + format_key(self._key(part))]
            return Timeline(report.files, claim, facts, bars, [])
        part = self.all_parts[self.bad[0]]
        before = ""
        if isinstance(part, DecidedKey) and not self.found[self.bad[0]].ends:
            violation = part.violation or _as_violation(part.anomaly)
            related = violation.related[:MAX_DRAWN]
            sources = _find_sources(part.operations, [*related, violation.operation])
            bars = [self._make_bar(part, x) for x in (*sources, *related)]
            bars.append(self._make_bar(part, violation.operation, stuck=True))
        else:
            bars, before = self._draw_search()
        claim = f"{report.place}: {claim}"
        return Timeline(report.files, claim, report.facts, bars, report.body[1:], before)

    def _make_bar(
        self,
        part: Subhistory | DecidedKey,
        operation: ClientOperation,
        position: int | None = None,
        state: str = "",
        stuck: bool = False,
    ) -> OperationBar:
        from spectrace.core.interface.diagrams import OperationBar

        row = self._describe(part, operation)
        # A response and a call at the same time are concurrent. Times are doubled and responses
        # moved by one, so that their bars overlap.
        end = 2 * operation.ret + 1 if operation.known else None
        labels = f"process {operation.process}", row["operation"], _line_range(row)
        return OperationBar(*labels, 2 * operation.call, end, position, state, stuck)

    def _draw_search(self) -> tuple[list[OperationBar], str]:
        """The operations around the one that cannot be linearized, and the state before them."""
        part = self.parts[self.bad[0]]
        result = self.found[self.bad[0]]
        at = part.levels[result.level]
        order = part.order(_rank_ends(part, result)[0][1])
        self.object.look_at(part.classes[at.number])
        # This maps the number of each linearized operation to its position, from 1, and the state
        # after it.
        placed = {
            link.number: (n, self.object.state(link.state)) for n, link in enumerate(order, 1)
        }
        recent = order[-MAX_DRAWN:]
        while len({part.operations[link.number].process for link in recent}) > MAX_DRAWN_PROCESSES:
            del recent[0]
        # The causes are the write that was read, the next change, and those of an anomaly.
        sources = _find_sources(part.operations, [part.operations[at.number]])
        decided = self.all_parts[self.bad[0]]
        anomaly = decided.anomaly if isinstance(decided, DecidedKey) else None
        named = {id(x) for x in (*sources, *(_as_violation(anomaly).related if anomaly else ()))}
        causes = {i for i, operation in enumerate(part.operations) if id(operation) in named}
        later = dropwhile(lambda link: link.number not in causes, order)
        changes = (new.number for old, new in pairwise(later) if old.state != new.state)
        causes.update(islice(changes, 1))
        is_far = any(link.number in causes for link in order[: len(order) - len(recent)])
        recent = recent[-1:] if is_far else recent
        shown = {at.number, *causes, *(i for _, _, i, _ in at.pending), *(x.number for x in recent)}
        bars = []
        for i in sorted(shown, key=lambda i: part.operations[i].call):
            stuck = i == at.number
            position, state = placed.get(i, (None, ""))
            position = None if stuck else position
            bars.append(self._make_bar(part, part.operations[i], position, state, stuck))
        # This is the state before the first drawn operation, if earlier ones are left out.
        is_cut = len(order) > len(recent) and not is_far
        before = self.object.state(order[-len(recent) - 1].state) if is_cut else ""
        return bars, before

    # ── JSON ──

    def data(self) -> dict[str, Any]:
        history = self.history
        return {
            "history": history.name,
            "object": self.names,
            "verdict": self.verdict,
            "operations": len(history.operations),
            "failed": history.failed,
            "unknown": history.unknown,
            "ignored": history.ignored,
            "keys": [
                {
                    "key": self._key(part),
                    "operations": len(part.operations),
                    "verdict": self.found[k].verdict,
                    "configurations": self.found[k].configurations,
                }
                for k, part in self.all_parts.items()
            ],
            "reason": self.reason,
            "totals": self._count_totals(),
            "guesses": self.history.guesses,
            "warnings": self.warnings,
            "not_checked": self.not_checked_data(),
            "seconds": round(self.seconds, 3),
            "furthest": self._find_furthest(),
            "witness": dict(vars(self.witness)) if self.witness else None,
            "audit": self.audit and self.audit._asdict(),
            "explanation": self.explanation,
        }

    # ── text ──

    def report(self, verbose: bool = False) -> Report:
        history = self.history
        keys = f" on {len(self.found):,} keys" if len(self.found) > 1 else ""
        details = [f"outcomes: {history.unknown:,} unknown, {history.failed:,} failed"]
        if history.ignored:
            details.append(f"{format_count(history.ignored, 'other line')} ignored")
        size = format_count(len(history.operations), "operation") + keys
        if verbose:
            configurations = sum(found.configurations for found in self.found.values())
            size += f", {format_count(configurations, 'configuration')}"
        details += list_facts(self.anomaly) if self.anomaly else []
        details.append(f"{size}, {format_seconds(self.seconds)}")
        report = self._make_report(self.names, self._claim(), details, verbose)
        if witness := self.witness:
            row = witness.operation
            report.place = f"{row.get('file', history.name)}:{row['return'] or row['call']}"
            report.body = self._explain(witness, report.place)
        elif furthest := self._find_furthest():
            explained = f"{furthest['explained']:,} of {furthest['of']:,} responses"
            heading = f"the search has explained {explained}, and got no further than:"
            report.body = section(heading, _table([furthest["operation"]]))
            report.body += section("pending there:", _list_pending(furthest["pending"]))
            report.body += ["", ADVICE]
        elif self.explanation:
            rows = [row | {"operation": row["label"]} for row in self.explanation]
            report.body = section("a linearization:", _table(rows))
        return report

    def _claim(self) -> str:
        """Returns the headline of the report, which says what was found or which limit ended it."""
        if witness := self.witness:
            operation = f"`{_shorten(witness.operation['operation'])}`{format_key(witness.key)}"
            for read in witness.reads[:1]:
                operation += f", given `{read['operation']}` of {_line_range(read)}"
            if witness.lost and witness.related[-1] == witness.operation:
                # The operation would be the last, empty dequeue of the drain, which no line has.
                if is_drain(witness.operation["operation"].partition("(")[0]):
                    return f"{witness.because}{format_key(witness.key)}"
                operation += f": {witness.because}"
            if self.anomaly and not witness.prefix:
                operation += f": {self.anomaly.description} ({self.anomaly.name})"
            if isinstance(self.object, SpecObject) and self.object.violated:
                names = (f"{name} ({place})" for name, place in self.object.violated.items())
                operation += f" without violating {' or '.join(names)}"
            return f"cannot linearize {operation}"
        if self.provisional == "accept" and self.names == TOTAL_QUEUE:
            return "no item is known to be lost or invented"
        if self.provisional == "accept" or self.reason:
            return self.reason or "the history is linearizable"
        where = format_key(self._key(self.parts[self.bad[0]]))
        if self.max_states is None:
            return f"time limit reached{where}"
        return f"more than {self.max_states:,} configurations{where}"

    def _explain(self, witness: Witness, place: str) -> list[str]:
        """Returns the body of the report for a rejection: the witness, and then hints."""
        rejected = [f"--> {place}", *_table([witness.operation])]
        if fitted := witness.fitted:
            when = f"`{fitted['operation']}` of {_line_range(fitted)}"
            rejected.append(f"it was last possible right after {when}")
        if replaced := witness.replaced:
            rejected.append(
                f"`{replaced['operation']}` of {_line_range(replaced)} has changed that"
            )
        states = " or ".join(witness.states[:VALUE_ROWS])
        if len(witness.states) > VALUE_ROWS:
            states += f" or {len(witness.states) - VALUE_ROWS} others"
        longest = f"the longest partial linearization has {witness.length:,} of {witness.of:,}"
        cause = section(_format_cause(witness), _table(witness.related))
        blocking = _table(witness.without[:CONCURRENT_ROWS])
        lines = [
            *section(
                f"the operation that cannot be linearized against {self.object.name}:", rejected
            ),
            *(format_anomaly(self.anomaly) if self.anomaly else cause),
            *section("reads that fix the order of the appends:", _table(witness.reads)),
            *section("possible states of the object at that point:", [states] if states else []),
            *section(f"{longest} operations; it ends with:", _table(witness.prefix)),
            *section("concurrent operations, still pending:", _list_pending(witness.concurrent)),
            *section("the search gets further without any one of:", blocking),
        ]
        if names := ", ".join(f"`{name}`" for name in self._list_unread_fields()):
            hint = "an argument belongs in `value`, and a reply in `result`"
            lines += ["", f"no operation reads {names}; {hint}"]
        if self.object.name == "fifo_queue" and not witness.first:
            lines += ["", f"if the queue may reorder and redeliver, say --object {TOTAL_QUEUE}"]
        if witness.first:
            key = "" if witness.key is None or isinstance(witness.key, list) else f"{witness.key}="
            hint = f"if it was there at first, say --initial {key}{witness.first}, or --any-initial"
            lines += ["", f"no operation wrote {witness.first}: {hint}"]
        # `history.unread` has the fields that could be keys, if no operation has a key.
        if names := ", ".join(f"`{name}`" for name in self.history.unread):
            hint = f"if {names} tells which one, name that field `key`"
            lines += ["", f"all operations are on one object; {hint}"]
        return lines


def find_end(anomaly: Anomaly) -> int:
    """The time of the response that is blamed."""
    return _as_violation(anomaly).operation.ret


def _as_violation(anomaly: Anomaly) -> NotLinearizable:
    """The operation to blame is the reader that has answered last, unless one is known."""
    readers = [t for t in anomaly.transactions if any(x.kind == "r" for x in t.accesses)]
    blamed = anomaly.last or max(
        readers or anomaly.transactions, key=lambda t: (t.operation.known, t.operation.ret)
    )
    others = [t.operation for t in anomaly.transactions if t is not blamed and t.status != "fail"]
    return NotLinearizable(blamed.operation, anomaly.description, [], others)


def _find_sources(
    operations: list[ClientOperation], shown: list[ClientOperation]
) -> list[ClientOperation]:
    """The last write of each value that a shown operation has read, unless it is shown too."""
    sources: dict[int, ClientOperation] = {}
    for read in (x for x in shown if kind(x.f) == "r" and x.answer is not MISSING):
        writes = [x for x in operations if x.call < read.ret and _writes(x, read)]
        sources |= {id(x): x for x in writes[-1:] if not any(x is other for other in shown)}
    return list(sources.values())


def _writes(operation: ClientOperation, read: ClientOperation) -> bool:
    """Does an operation write the value that a read has returned?"""
    given = operation.given
    # The new value is the last of several arguments, as in a compare-and-swap.
    values = [given, *given[-1:]] if isinstance(given, list) else [given]
    is_write = kind(operation.f) in ("w", "cas") and operation.key == read.key
    return is_write and any(x is not MISSING and is_same(x, read.answer) for x in values)


def _may_compute(other: ClientOperation, read: ClientOperation) -> bool:
    """May an operation such as `add` have made the value of a read, without naming it?"""
    # `kind` is None unless the name means a read, write, append, compare-and-swap or transaction.
    return not kind(other.f) and other.f != read.f and other.call < read.ret


def _locate_first(part: Subhistory | DecidedKey) -> tuple[int, int]:
    """Returns the time and line of a part's first call, by which parts are sorted."""
    return part.operations[0].call, part.operations[0].at.number


def _rank_ends(part: Subhistory, result: LinearizationResult) -> list[tuple[int, list[OrderLink]]]:
    """Returns (final state, order) for each order that got furthest, best first.

    The best uses the fewest operations with an unknown outcome, and among those is the longest.
    """

    def rank(end: tuple[int, list[OrderLink]]) -> tuple[int, int]:
        _, order = end
        return sum(not part.operations[x.number].known for x in order), -len(order)

    return sorted(((state, steps(link)) for state, link in result.ends), key=rank)


def _line_range(r: dict[str, Any]) -> str:
    file = f"{r['file']} " if "file" in r else ""
    if r["return"] in (None, r["call"]):
        return f"{file}line {r['call']}" + ("" if r["return"] else ", never answered")
    return f"{file}lines {r['call']}-{r['return']}"


def _format_cause(witness: Witness) -> str:
    return "".join(f"{_line_range(row)}: {witness.because}:" for row in witness.related[-1:])


def _shorten(text: str) -> str:
    half = MAX_WIDTH // 2
    return text if len(text) <= MAX_WIDTH else f"{text[:half]} … {text[-half:]}"


def _list_pending(rows: list[dict[str, Any]]) -> list[str]:
    more = len(rows) - CONCURRENT_ROWS
    return _table(rows[:CONCURRENT_ROWS]) + ([f"and {more:,} more"] if more > 0 else [])


def _table(rows: list[dict[str, Any]]) -> list[str]:
    wide = min(60, max((len(r["operation"]) for r in rows), default=0))
    lead = max(map(len, map(_line_range, rows)), default=0)
    lines = []
    for r in rows:
        process = "" if r["process"] is None else f"process {r['process']!s:4} "
        operation = _shorten(r["operation"])
        line = f"{_line_range(r):{lead}}  {process}{operation:{wide}}  {r.get('state', '')}"
        lines.append(line.rstrip())
    return lines
