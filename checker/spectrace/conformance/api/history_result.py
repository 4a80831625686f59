"""The result of `linearizable`: its witness, text, JSON and diagram."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING, Any

from spectrace.base.command_result import CommandResult
from spectrace.base.errors import UsageError
from spectrace.conformance.api.text import count_of, section, truncate
from spectrace.conformance.events.expressions import MISSING
from spectrace.conformance.objects import caveats
from spectrace.conformance.objects.histories import (
    History,
)
from spectrace.conformance.objects.initial_values import InitialValues
from spectrace.conformance.objects.key_text import VALUE_ROWS, format_key, format_value
from spectrace.conformance.objects.linearize import (
    LinearizationResult,
    OrderLink,
    Subhistory,
    steps,
)
from spectrace.conformance.objects.spec_object import (
    SpecObject,
)
from spectrace.conformance.objects.store import StoreObject
from spectrace.conformance.objects.transactions import kind

if TYPE_CHECKING:
    from spectrace.report.diagrams.histories import Timeline

MAX_STATES = 2_000_000  # configurations for each key
# rows shown in a witness: of the prefix, and of concurrent operations
PREFIX_ROWS = 8
CONCURRENT_ROWS = 6
MAX_DRAWN = 40  # linearized operations that a diagram shows
# for `Witness.without`: responses searched around the operation
RESPONSES_BEFORE = 40
RESPONSES_AFTER = 100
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


class HistoryResult(CommandResult):
    """The result of `linearizable`.

    Attributes:
        verdict: "accept" (linearizable), "reject", or "inconclusive" (a limit was reached, or the
            history has no known outcome or order).
        witness: why the history is rejected, if it is.
        max_states: None if the time limit ended the search.
        reason: why the history is too weak for "accept", if it is.
        warnings: what else limits the verdict.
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
    ) -> None:
        self.history = history
        self.parts = parts
        self.found = result
        self.seconds = seconds
        self.max_states = max_states
        self.initial = initial or InitialValues()
        verdicts = {f.verdict for f in result.values()}
        self.verdict = next((v for v in ("reject", "inconclusive") if v in verdicts), "accept")
        self.bad = (
            [k for k, f in result.items() if f.verdict == self.verdict]
            if self.verdict != "accept"
            else []
        )
        self.object: SpecObject | StoreObject = parts[self.bad[0]].object if self.bad else obj  # type: ignore[assignment]
        self.names = ", ".join(dict.fromkeys(p.object.name for p in parts.values())) or obj.name  # type: ignore[attr-defined]
        self.witness = self._witness(self.bad[0]) if self.verdict == "reject" else None
        self.reason = caveats.why_vacuous(history) if self.verdict == "accept" else None
        if self.reason:
            self.verdict = "inconclusive"
        keys = [op.key for op in history.operations]
        keys += obj.spellings if isinstance(obj, StoreObject) else []
        self.warnings = [
            *caveats.reading_warnings(history, self.verdict, keys),
            *caveats.warnings(history, self.verdict),
        ]

    # ── the witness ──

    def _witness(self, k: str) -> Witness:
        part = self.parts[k]
        result = self.found[k]
        at = part.levels[result.level]
        ends = sorted(
            ((s, steps(link)) for s, link in result.ends), key=lambda e: self._rank(part, e[1])
        )
        order = self._best_order(part, result)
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
            [row(part, i) for i in self._blocking(part, result)],
            self._possible_initial(part, at.number),
        )

    def _possible_initial(self, part: Subhistory, number: int) -> str | None:
        """The value that an operation has read, if no operation can have written it before, and no
        initial value is given.
        """
        operation = part.operations[number]
        reads = operation.given in (None, MISSING) and part.object.reads_only(part.classes[number])
        if (
            self.initial.given
            or not reads
            or operation.answer in (None, MISSING, "")
            or isinstance(operation.answer, bool | list | dict)
        ):
            return None
        before = [p for p in part.operations if p.call < operation.ret]
        written = [
            p.given[-1] if kind(p.f) == "cas" and isinstance(p.given, list) else p.given
            for p in before
        ]
        return (
            None
            if operation.answer in written or any(kind(p.f) == "append" for p in part.operations)
            else format_value(operation.answer)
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

    def _blocking(self, part: Subhistory, result: LinearizationResult) -> list[int]:
        """The operations near the rejected one of which removing any one lets the search get
        further.
        """
        start = max(0, result.level - RESPONSES_BEFORE)
        until = min(result.level + RESPONSES_AFTER, len(part.levels))
        since = part.operations[part.levels[start - 1].number].ret if start else -1
        near = [
            x.number
            for x in part.levels[start : result.level + 1]
            if part.operations[x.number].call > since
        ]
        return [i for i in near[: -MAX_REMOVALS - 1 : -1] if part.without(result, i, start, until)]

    def _row(self, part: Subhistory, i: int) -> dict[str, Any]:
        operation = part.operations[i]
        end = operation.done.number if operation.done and operation.known else None
        shown = self.object.call(operation, part.classes[i])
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
        """A diagram of the rejected operations: "html" or "svg"."""
        from spectrace.report.diagrams import histories
        from spectrace.report.diagrams.diagram import Diagram
        from spectrace.report.diagrams.formats import render_diagram

        claim, *facts = self.lines()
        if self.witness is None:
            return render_diagram(
                Diagram(self.history.name, claim, False, [f.strip() for f in facts]), form
            )
        if form not in ("html", "svg"):
            raise UsageError(
                f"there is no diagram format for histories called `{form}`", "there are html, svg"
            )
        return (
            histories.render_timeline_html if form == "html" else histories.render_timeline_svg
        )(self._timeline(claim, facts))

    def _timeline(self, claim: str, facts: list[str]) -> Timeline:
        """The operations around the one that cannot be linearized."""
        from spectrace.report.diagrams.histories import OperationBar as Bar
        from spectrace.report.diagrams.histories import Timeline

        part = self.parts[self.bad[0]]
        result = self.found[self.bad[0]]
        at = part.levels[result.level]
        order = self._best_order(part, result)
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
            operation = part.operations[i]
            row = self._row(part, i)
            stuck = i == at.number
            position, state = placed.get(i, (None, ""))
            # an answer and a call at the same time are concurrent
            end = 2 * operation.ret + 1 if operation.known else None
            process = f"process {operation.process}"
            bars.append(
                Bar(
                    process,
                    row["operation"],
                    _line_range(row),
                    2 * operation.call,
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

    def _best_order(self, part: Subhistory, result: LinearizationResult) -> list[OrderLink]:
        """Of the partial linearizations that got furthest, the first by `_rank`."""
        ends = sorted(
            ((s, steps(link)) for s, link in result.ends), key=lambda e: self._rank(part, e[1])
        )
        return part.order(ends[0][1])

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
        return [*self._verdict_lines(), *(truncate(f"warning: {text}") for text in self.warnings)]

    def _verdict_lines(self) -> list[str]:
        history = self.history
        witness = self.witness
        configurations = sum(f.configurations for f in self.found.values())
        keys = f" on {len(self.parts):,} keys" if len(self.parts) > 1 else ""
        counts = (
            f"  {count_of(len(history.operations), 'operation')}{keys}, "
            f"{history.unknown:,} without a known outcome, {history.failed:,} failed; "
        )
        counts += f"{count_of(configurations, 'configuration')}, {self.seconds:.2f} s"
        if history.ignored:
            counts += f"; {count_of(history.ignored, 'other line')} ignored"
        if witness:
            return [
                truncate(x)
                for x in [f"REJECT  {self._place(witness)}", counts, *self._witness_lines(witness)]
            ]
        if self.verdict == "accept":
            return [f"ACCEPT  {history.name}: linearizable, by {self.names}", counts]
        if self.reason:
            return [f"INCONCLUSIVE  {history.name}: {self.reason}", counts]
        where = format_key(self._key(self.parts[self.bad[0]]))
        why = (
            "time limit reached"
            if self.max_states is None
            else f"more than {self.max_states:,} configurations"
        )
        return [f"INCONCLUSIVE  {history.name}: {why}{where}", counts]

    def _place(self, witness: Witness) -> str:
        operation = witness.operation
        where = format_key(witness.key)
        return (
            f"{operation.get('file', self.history.name)}:{operation['return']}{where}: "
            f"`{operation['operation']}` cannot be linearized against {self.object.name}"
        )

    def _witness_lines(self, witness: Witness) -> list[str]:
        out = ["", "the operation that cannot be linearized:", *_table([witness.operation])]
        if witness.fitted:
            out.append(
                f"    it was last possible right after `{witness.fitted['operation']}` of "
                f"{_line_range(witness.fitted)}"
            )
        shown = witness.states[:VALUE_ROWS]
        more = (
            f" or {len(witness.states) - VALUE_ROWS} others"
            if len(witness.states) > VALUE_ROWS
            else ""
        )
        out += [
            "",
            "possible states of the object at that point:",
            f"    {' or '.join(shown)}{more}",
        ]
        longest = (
            f"the longest partial linearization has {witness.length:,} of {witness.of:,} "
            "operations; it ends with:"
        )
        out += section(longest, _table(witness.prefix))
        if witness.concurrent:
            over = len(witness.concurrent) - CONCURRENT_ROWS
            out += [
                "",
                "concurrent operations, still pending:",
                *_table(witness.concurrent[:CONCURRENT_ROWS]),
            ]
            out += [f"    and {over} more"] if over > 0 else []
        out += section(
            "the search gets further without any one of:", _table(witness.without[:CONCURRENT_ROWS])
        )
        where = "" if witness.key is None or isinstance(witness.key, list) else f"{witness.key}="
        hint = (
            f"no operation wrote {witness.first}: if it was there at first, "
            f"say --initial {where}{witness.first}, or --any-initial"
        )
        out += ["", hint] if witness.first else []
        if self.history.unread:
            names = ", ".join(f"`{n}`" for n in self.history.unread)
            out += [
                "",
                f"all operations are on one object; if {names} tells which one, "
                "name that field `key`",
            ]
        return out


def _counts(result: LinearizationResult | None) -> dict[str, Any]:
    return (
        {"verdict": result.verdict, "configurations": result.configurations}
        if result
        else {"verdict": None, "configurations": 0}
    )


def _line_range(r: dict[str, Any]) -> str:
    file = f"{r['file']} " if "file" in r else ""
    if r["return"] in (None, r["call"]):
        return f"{file}line {r['call']}" + ("" if r["return"] else ", never answered")
    return f"{file}lines {r['call']}-{r['return']}"


def _table(rows: list[dict[str, Any]]) -> list[str]:
    if not rows:
        return []
    wide = min(60, max(len(r["operation"]) for r in rows))
    lead = max(len(_line_range(r)) for r in rows)
    return [
        f"    {_line_range(r):{lead}}  process {r['process']!s:4} {r['operation']:{wide}}"
        + (f"  {r['state']}" if "state" in r else "")
        for r in rows
    ]
