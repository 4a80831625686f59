"""Compiles a binding for an instance: the steps that an event may stand for, and what to compare.

An event is decoded once, for all states that the search tries. All expressions of the binding are
checked here, before the first line is read.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Iterator
from dataclasses import field, replace
from functools import cached_property
from typing import Any

from spectrace.base.errors import UsageError
from spectrace.base.fast_dataclass import dataclass
from spectrace.conformance.events.binding import (
    Binding,
    EventSection,
    SilentSteps,
    Texts,
    UnloggedSteps,
)
from spectrace.conformance.events.event import LogEvent
from spectrace.conformance.events.expressions import MISSING, FieldCompiler, Getter, Round
from spectrace.conformance.events.values import FieldReader
from spectrace.conformance.logs.lines import json_text
from spectrace.conformance.validation.messages import MessageReader, ReceivedLine, SentLine
from spectrace.conformance.validation.plans import ActionCall, PlanItem, PlanParser
from spectrace.conformance.validation.state_expressions import StateExpressionReader, StatePath
from spectrace.models.compiled.steps import Valuation
from spectrace.report.units import truncate
from spectrace.spec.language.load import Phrases
from spectrace.spec.semantics.interpreter import State
from spectrace.spec.typed.instance import Instance, Transition
from spectrace.spec.typed.ir import Expr
from spectrace.spec.typed.types import Type
from spectrace.spec.typed.values import Rec, Value


@dataclass
class StateComparison:
    """Compares an expression over the state with a field of the event; without a field, the
    expression is a condition that must hold.
    """

    text: str
    expr: Expr
    type: Type
    names: frozenset[str]
    field: str = ""
    want: Getter | None = None  # reads the field from an event
    as_before: bool = False  # a missing field means that the value did not change
    read: FieldReader | None = None  # converts the field to a value of the spec
    compiled: Valuation | None = None  # `expr`, once it is compiled
    seen: int = 0  # how often it was compared


@dataclass
class InitialSetting:
    """A part of the initial state, and the field that gives it."""

    path: StatePath
    field: str
    want: Getter


@dataclass
class EventRule:
    """An [[event]] of the binding, compiled."""

    rule: EventSection
    when: Getter
    plans: list[list[PlanItem]]
    before: list[StateComparison]
    after: list[StateComparison]
    sets: list[InitialSetting]
    seen: int = 0  # how many events it has explained

    @property
    def title(self) -> str:
        return self.rule.name or " or ".join(_as_list(self.rule.do)) or self.rule.when


@dataclass
class SilentRule:
    """A [[silent]] of the binding, compiled.

    Any process may take the steps of `plan`; in `own_plan` it is the process of the next event.
    """

    silent: SilentSteps
    when: Getter
    plan: list[PlanItem]
    own_plan: list[PlanItem]


@dataclass(frozen=True)
class UnloggedRule:
    """An [unlogged] of the binding, compiled."""

    when: Getter
    plans: list[list[PlanItem]]

    @cached_property
    def reads_fields(self) -> bool:
        """Do the steps depend on more of a line than its process?"""
        has_counts = any(item.count for plan in self.plans for item in plan)
        return has_counts or any(call.args.keys() - {"self"} for call in calls_in(self.plans))


@dataclass(slots=True)
class DecodedEvent:
    """A decoded event: the values of its [names] (`env`), the values to compare before and after
    it, its messages, and the parts of the initial state that it sets.
    """

    event: LogEvent
    kind: EventRule
    env: dict[str, Value]
    before: list[tuple[StateComparison, Value]]
    after: list[tuple[StateComparison, Value]]
    received: ReceivedLine | None
    sent: list[SentLine] | None
    sets: list[tuple[InitialSetting, Value]]
    # a cache: call → its arguments in each round
    args: dict[Any, list[dict[str, Value]]] = field(default_factory=dict)
    # message → how many lines may report it
    line_counts: dict[Rec, int] = field(default_factory=dict)
    # a cache: what killed processes can have sent
    last_messages: dict[Any, dict[Rec, State]] = field(default_factory=dict)
    late: bool = False  # it sets the initial state of a node that has already taken a step

    def receives(self, action: Transition) -> bool:
        """Is this a handler of the message that the event received?"""
        if self.received is None or action.receive is None:
            return False
        return any(p.message.name == action.receive.message for p in self.received.patterns)


def calls_in(plans: Iterable[list[PlanItem]]) -> Iterator[ActionCall]:
    return (call for plan in plans for item in plan for call in item.calls)


def without_names(plan: list[PlanItem], names: Iterable[str]) -> list[PlanItem]:
    """The plan in which these parameters do not take their values from [names]."""
    freed = set(names)
    if not any(freed.intersection(call.named) for call in calls_in([plan])):
        return plan

    def free(call: ActionCall) -> ActionCall:
        return replace(call, named=tuple(name for name in call.named if name not in freed))

    return [replace(item, calls=tuple(map(free, item.calls))) for item in plan]


class BindingRules:
    """All rules of a binding, for one instance."""

    def __init__(
        self, binding: Binding, instance: Instance, reader: FieldCompiler, phrases: Phrases
    ) -> None:
        self.binding = binding
        self.instance = instance
        self.reader = reader
        self.phrase_reader = StateExpressionReader(instance, binding, reader, phrases)
        self.decoder = self.phrase_reader.decoder
        self.messages = MessageReader(binding, instance, reader, self.decoder)
        self.planner = PlanParser(binding, instance, reader, self.phrase_reader, self.messages)
        self.ignored: Counter[str] = Counter()
        self.ignore = [(text, self.reader.read(text)) for text in binding.ignore]
        self.general = self._comparisons(binding.before), self._comparisons(binding.after)
        self.kinds = [self._kind(r) for r in binding.event]
        if binding.receive.when != "false":
            self.kinds.append(self._kind(EventSection("receive", binding.receive.when, "receive")))
        self.silent_rules = [self._silent_rule(s) for s in binding.silent]
        self.unlogged = self._compile_unlogged(binding.unlogged) if binding.unlogged.do else None
        logged = [p for k in self.kinds for p in k.plans] + [q.plan for q in self.silent_rules]
        self.unlogged_only = {call.action.name for call in self.calls()}
        self.unlogged_only -= {call.action.name for call in calls_in(logged)}
        if not self.kinds:
            raise UsageError(
                f"{binding.file}: it has no [[event]], so it describes no line",
                "see `spectrace docs validate`",
            )

    # ── compile the binding ──

    def _kind(self, r: EventSection) -> EventRule:
        own_before = self._comparisons(r.before)
        own_after = self._comparisons(r.after)
        before = [
            *(self.general[0] if r.observe else []),
            *own_before,
            *self._conditions(r.require_before),
        ]
        after = [*(self.general[1] if r.observe else []), *own_after, *self._conditions(r.require)]
        plans = [self.planner.plan(text, r.args, r.at) for text in _as_list(r.do)]
        sets = [
            InitialSetting(self.phrase_reader.path(lhs), str(rhs), self.reader.read(rhs))
            for lhs, rhs in r.set.items()
        ]
        return EventRule(r, self.reader.read(r.when), plans, before, after, sets)

    def _silent_rule(self, s: SilentSteps) -> SilentRule:
        if not s.do:
            raise self.binding.error("[[silent]] needs `do`: the steps that leave no line", s.at)
        own_plan = self.planner.plan(s.do, s.args, s.at)
        return SilentRule(s, self.reader.read(s.when), without_names(own_plan, ["self"]), own_plan)

    def add_silent_rule(self, actions: list[Transition]) -> None:
        """Lets one of these actions happen silently before each event."""
        plan = [PlanItem(tuple(ActionCall(action, {}, ()) for action in actions))]
        steps = SilentSteps(" | ".join(dict.fromkeys(action.name for action in actions)))
        self.silent_rules.append(SilentRule(steps, self.reader.read(steps.when), plan, plan))

    def calls(self) -> Iterator[ActionCall]:
        """All calls of all rules."""
        yield from calls_in(plan for kind in self.kinds for plan in kind.plans)
        yield from calls_in(rule.plan for rule in self.silent_rules)
        yield from calls_in(self.unlogged.plans if self.unlogged else ())

    def is_restart(self, e: LogEvent) -> bool:
        """May a last step that left no line have come before this event?"""
        return self.unlogged is not None and bool(self.unlogged.when(e.data))

    def _compile_unlogged(self, section: UnloggedSteps) -> UnloggedRule:
        plans = [self.planner.plan(text, section.args, text) for text in _as_list(section.do)]
        return UnloggedRule(self.reader.read(section.when), plans)

    def _comparisons(self, table: Texts) -> list[StateComparison]:
        out = []
        for lhs, rhs in table.items():
            as_before = isinstance(rhs, dict)
            if as_before and set(rhs) != {"update"}:
                raise self.binding.error(f"`{lhs}` is a field, or {{ update = FIELD }}", lhs)
            text = rhs["update"] if as_before else rhs
            e, names = self.phrase_reader.expr(lhs)
            want = self.reader.read_value(text)
            read = self.decoder.field_reader(e.type, str(text))
            out.append(StateComparison(lhs, e, e.type, names, str(text), want, as_before, read))
        return out

    def _conditions(self, texts: Iterable[str]) -> list[StateComparison]:
        out = []
        for text in texts:
            e, names = self.phrase_reader.condition(text)
            out.append(StateComparison(text, e, e.type, names))
        return out

    # ── decode an event ──

    def kind(self, e: LogEvent) -> EventRule | None:
        """The rule for an event, None if it is ignored. Raises UsageError if there is none."""
        for text, when in self.ignore:
            if when(e.data):
                self.ignored[text] += len(e.lines)
                return None
        for k in self.kinds:
            if k.when(e.data):
                return k
        fields = {k: v for k, v in e.data.items() if k not in ("lines", "first", "last")}
        raise UsageError(
            f"{e.place}: no [[event]] of {self.binding.file} matches this line, "
            f"and it is not ignored: {truncate(json_text(fields), 100)}",
            "add a rule for it, or a condition to `ignore`",
        )

    def decode(self, e: LogEvent, kind: EventRule) -> DecodedEvent:
        """Decodes an event. Raises UsageError if a field is not of the expected type."""
        env = self.phrase_reader.env(e)
        received = self.messages.received(e)
        sent = self.messages.sent(e) if kind.rule.sends else None
        sets = []
        for setting in kind.sets:
            raw = setting.want(e.data)
            sets.append((setting, self.read(e, setting.path.type, raw, setting.field)))
        before = self._wanted_values(e, kind.before, env) if kind.before else []
        after = self._wanted_values(e, kind.after, env)
        return DecodedEvent(e, kind, env, before, after, received, sent, sets)

    def _wanted_values(
        self, e: LogEvent, comparisons: list[StateComparison], env: dict[str, Value]
    ) -> list[tuple[StateComparison, Value]]:
        out: list[tuple[StateComparison, Value]] = []
        for comparison in comparisons:
            if comparison.names and not comparison.names <= env.keys():
                continue
            if comparison.want is None or comparison.read is None:
                out.append((comparison, True))
                continue
            raw = comparison.want(e.data)
            if raw is not MISSING:
                out.append((comparison, comparison.read(e, raw)))
            elif comparison.as_before:
                out.append((comparison, MISSING))
        return out

    def arguments(self, o: DecodedEvent, call: ActionCall, i: int) -> dict[str, Value]:
        """The arguments of one step, without those that the event does not give."""
        out: dict[str, Value] = {}
        data = o.event.data if not call.indexed else Round(o.event.data, i)
        for name, (t, getter, text) in call.args.items():
            raw = getter(data)
            if raw is not MISSING:
                out[name] = self.read(o.event, t, raw, text)
        for name in call.named:
            if name in o.env and name not in out:
                out[name] = o.env[name]
        return out

    def read(self, e: LogEvent, t: Type, raw: Any, text: str) -> Value:
        if raw is MISSING:
            raise UsageError(f"{e.place}: this line has no `{text}`", "the binding needs it")
        return self.decoder.field(e, t, raw, text)


def _as_list(texts: str | list[str]) -> list[str]:
    return [texts] if isinstance(texts, str) else texts
