"""Puts into words why `validate` rejects a line of a log, and which steps were possible instead.

When no configuration explains an event, the search runs that event again, and records a note
wherever a candidate step fails (`RejectionNote` in configs.py). There may be hundreds. The user
wants the step that came closest, so the kinds of notes are ranked: that a step was taken but left
another value says more than that another step was disabled. A note's `call` is the binding's call
of the action that was tried, if any, and its `what` has details that depend on the kind:

    kind      meaning                                          `what`
    foreign   a field has a value outside its type             the UsageError of reading it
    property  the step violates a property                     BrokenProperty(violation, before)
    after     a logged value differs after the step            Difference(comparison, want, got)
    fault     the step has an evaluation error                 FaultyCall(arguments, error)
    call      the line fits no open request of a client        the reason, as text
    blocked   the step is disabled                             TriedCall(arguments, selection)
    before    a logged value differs before the step           Difference(comparison, want, got)
    late      the line gives the initial state after a step    None
    early     the line contradicts its clock or another event  None

In a `Difference`, `want` is the logged value, or MISSING if the log says that it did not change.
`got` is the spec's value, or the ModelError of its evaluation. The `comparison` sets an expression
of the spec against a field of the line. If `comparison.want`, the function that reads this field,
is None, then the expression is a condition that must be true.

Subclasses describe "blocked". The other kinds in RANK are about messages, and are described by the
subclass for `.spec` files.
"""

from __future__ import annotations

import re
from abc import ABC, abstractmethod
from collections.abc import Hashable, Iterable, Iterator
from contextlib import suppress
from typing import Any, NamedTuple

from spectrace.core.interface.errors import UsageError
from spectrace.core.interface.machine import Action, ModelError, TooManyOpenValues, Type, Value
from spectrace.core.interface.reports import truncate
from spectrace.logs.events.event import LogEvent
from spectrace.logs.events.expressions import MISSING
from spectrace.logs.events.values import OutOfRange
from spectrace.logs.validation.configs import Config, RejectionNote
from spectrace.logs.validation.plans import ActionCall
from spectrace.logs.validation.rules import EventRule, StateComparison, calls_in
from spectrace.logs.validation.search import LogSearch

# The kinds of notes, in the order in which their reasons are shown.
RANK: tuple[str, ...] = ("foreign", "property", "after", "sent", "twice", "fault", "call")
RANK += ("blocked", "astray", "received", "before", "late", "early")
MAX_LINES = 14


class EnabledStep(NamedTuple):
    """A step that the report lists as possible in place of the rejected event.

    `enabled` groups such steps by `action`, and treats those with equal `arguments` as one.
    """

    label: str
    after: Config  # the configuration to which it leads
    action: Hashable  # identifies the action, and the process that takes it, if any
    arguments: Hashable  # its arguments and the received message, without the values it chooses
    receives: bool = False


class Writer(NamedTuple):
    """An event, or the hidden steps before it, each with the name and arguments of its action."""

    position: int
    hidden: tuple[tuple[str, Any], ...] = ()

    def rank(self) -> tuple[int, bool, str]:
        return self.position, not self.hidden, str(self.hidden)


class Reasons(ABC):
    """Describes the notes of one search on the rejected `event`."""

    max_states = 4  # the number of configurations in which reasons are looked for

    def __init__(self, search: LogSearch, event: LogEvent) -> None:
        self.search = search
        self.event = event

    @abstractmethod
    def value(self, v: Value, t: Type = None) -> str:
        """Formats a value of the spec. `t` is its type, if known."""
        ...

    @abstractmethod
    def _label(self, call: ActionCall, args: dict[str, Value]) -> str: ...

    def _operands(self, comparison: StateComparison, n: RejectionNote) -> str:
        """Returns the text that follows "is false" in the reason for a failed condition."""
        return ""

    @abstractmethod
    def steps(
        self, config: Config, e: LogEvent, actions: Iterable[Action]
    ) -> Iterator[EnabledStep]:
        """Some enabled steps of the event's process."""

    def faults(self, config: Config, e: LogEvent) -> Iterator[EnabledStep]:
        """Yields the enabled steps of faults, such as a crash, that the binding could declare.

        These are faults of the system, unlike the evaluation error of a note "fault".
        """
        return iter(())

    def list_related(self) -> list[str]:
        """Returns what other lines say about the message that the event receives."""
        return []

    def list_writers(self, notes: list[RejectionNote]) -> set[Writer]:
        """The last steps that changed what the best reason reads."""
        return set()

    def name_hidden_step(self, action: str, arguments: Iterable[tuple[str, Value]]) -> str:
        inside = ", ".join(f"{name.partition('#')[0]} = {self.value(x)}" for name, x in arguments)
        return action.partition("#")[0] + (f"({inside})" if inside else "")

    def is_early(self, notes: list[RejectionNote]) -> bool:
        """Is the message that the event receives sent only later in the log?"""
        return False

    def describe(self, notes: list[RejectionNote], limit: int) -> list[str]:
        """Returns the lines of at most `limit` distinct reasons, best first.

        A reason may have several lines, and the result is cut off after MAX_LINES.
        """
        reasons: dict[tuple[str, ...], None] = {}
        for n in sorted(notes, key=lambda n: RANK.index(n.kind)):
            with suppress(UsageError, TooManyOpenValues):
                reasons |= dict.fromkeys(filter(None, self._list_reasons(n)))
            if len(reasons) >= limit:
                break
        return [line for reason in list(reasons)[:limit] for line in reason][:MAX_LINES]

    def _list_reasons(self, n: RejectionNote) -> Iterator[tuple[str, ...]]:
        """The lines of each reason for a note. A line break within one is the user's text."""
        return ((line,) for line in self._describe_note(n))

    def list_differences(self, notes: list[RejectionNote], limit: int) -> list[dict[str, Any]]:
        """The values in which spec and log differ, as data."""
        found = (self._record_difference(n) for n in notes if n.kind in ("before", "after"))
        unique = {(d["expression"], d["when"], d["spec"]): d for d in found if d}
        return list(unique.values())[:limit]

    def _record_difference(self, n: RejectionNote) -> dict[str, Any] | None:
        """Returns a note "before" or "after" as data, or None unless it has two values."""
        comparison, want, got = n.what
        if isinstance(got, ModelError) or comparison.want is None or want is MISSING:
            return None
        spec, log = (self.value(x, comparison.expr.type) for x in (got, want))
        difference = {"expression": comparison.text, "when": n.kind, "spec": spec, "log": log}
        return {**difference, "field": comparison.field}

    def _describe_note(self, n: RejectionNote) -> Iterator[str]:
        """The reasons for one note; none if its kind is left to a subclass."""
        match n.kind:
            case "after" | "before":
                yield self._describe_difference(n)
            case "fault" if n.call:
                yield f"{self._label(n.call, n.what.arguments)}: {n.what.error.describe()}"
            case "property":
                yield self._describe_violation(n)
            case "call":
                yield n.what
            case "early":
                yield self.event.clock_error or self.event.conflict
            case "foreign":
                what = n.what.text.removeprefix(f"{self.event.place}: ")
                hint = f" ({n.what.hint})" if n.what.hint else ""
                if not isinstance(n.what, OutOfRange):
                    what += ", though other lines have valid values"
                yield what + hint
            case "late":
                yield "it gives the initial state, but steps have been taken already"
                if self.event.node is None:
                    yield "if it is that of one node, name the field as `node` in [order]"

    def _describe_difference(self, n: RejectionNote) -> str:
        comparison, want, got = n.what
        when = "at the end" if self.event.is_end else f"{n.kind} the step"
        subject = f"{when} `{truncate(' '.join(comparison.text.split()), 120)}`"
        if isinstance(got, ModelError):
            return f"{subject} has no value: {got.message}"
        if comparison.want is None:
            return f"{subject} is false{self._operands(comparison, n)}"
        if want is MISSING:
            spec = self.value(got, comparison.expr.type)
            return f"{subject} is {spec}, but the log says that it did not change"
        return self._contrast(comparison, n)

    def _contrast(self, comparison: StateComparison, n: RejectionNote) -> str:
        """The sentence that sets the spec's value against the logged one."""
        log, spec = (self.value(x, comparison.expr.type) for x in (n.what.want, n.what.got))
        return (
            f"{n.kind} the step `{comparison.text}` is {spec} in the spec, "
            f"but {log} in the log (`{comparison.field}`)"
        )

    def _describe_violation(self, n: RejectionNote) -> str:
        # `bindings` has the (name, value) pairs for which the property `p` fails. `error` is set if
        # it could not be evaluated, and `before` is None in an initial state.
        (p, error, bindings), before = n.what
        assignment = ", ".join(f"{k} = {self.value(v)}" for k, v in bindings)
        who = f"{self._label(n.call, {})}: " if n.call else ""
        case = f" for {assignment}" if assignment else ""
        if error:
            return f"{who}{p.name}{case}: {error.describe()}"
        when = "initially" if before is None else "after it"
        kind = "refinement" if p.is_refinement else p.kind
        return f"{who}the {kind} {p.name} ({p.place}) is false {when}{case}"

    def name_steps(self, e: LogEvent, kind: EventRule) -> str:
        """The title of a rule with the values of a line: `Lead(e = 2)` for `Lead(e = epoch)`."""
        rules = self.search.rules
        title = kind.short_title
        if e.is_end:
            return title
        with suppress(UsageError), rules.without_records():
            decoded = rules.decode(e, kind)
            labels = {}
            for call in calls_in(kind.plans):
                text = call.text or call.action.name  # a rule without a binding has no text
                if not (call.indexed or call.only_received):
                    given = rules.arguments(decoded, call, 0).items()
                    inside = ", ".join(f"{name} = {self.value(value)}" for name, value in given)
                    labels[text] = f"{text.partition('(')[0]}({inside})".removesuffix("()")
            texts = "|".join(map(re.escape, sorted(labels, key=len, reverse=True)))
            if labels:
                return re.sub(rf"\b({texts})(?![\w({{])", lambda call: labels[call[0]], title)
        return title

    def reads_as(self, e: LogEvent, kind: EventRule) -> str:
        """Describes how the binding reads a line, given the rule `kind` that has matched it.

        The text has the rule's title, its place in the binding, and the values of the names that it
        takes from the line.
        """
        names = {} if e.is_end else self.search.rules.phrase_reader.readable_env(e)
        assignment = ", ".join(f"{n} = {self.value(v)}" for n, v in names.items())
        at = f", {self.search.binding.file}:{kind.rule.at}" if kind.rule.at else ""
        return f"{self.name_steps(e, kind)}{at}" + (f", with {assignment}" if assignment else "")

    def enabled(self, config: Config, e: LogEvent) -> list[str]:
        """Returns the labels of steps that the event's process (or any, if unknown) could take.

        There are at most two for each action, and one for steps that differ only in a choice. Of
        these, eight are returned, first those that receive a message. Actions that the binding
        allows only without a line in the log (`unlogged_only`) are left out.
        """
        by_action: dict[Hashable, dict[Hashable, EnabledStep]] = {}
        logged_actions = [
            a for a in self.search.machine.actions if a.name not in self.search.rules.unlogged_only
        ]
        for step in self.steps(config, e, logged_actions):
            by_action.setdefault(step.action, {}).setdefault(step.arguments, step)
        shown = [step for steps in by_action.values() for step in list(steps.values())[:2]]
        return [step.label for step in sorted(shown, key=lambda step: not step.receives)[:8]]
