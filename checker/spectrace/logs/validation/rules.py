"""Compiles the binding of a log, and decodes each event into what the search needs of it.

A binding is the user's TOML file that relates a log to a spec. Each [[event]] in it is a rule:

    [[event]]
    when = "ev == 'pay'"                  the lines to which it applies
    do = "Pay(amount = sum)"              its *plan*: the steps, with arguments from fields
    after = { "balance" = "left" }        a comparison of a spec expression with a field

An *event* is one or more lines of the log, with their fields in `data`. The search looks for steps
of the spec that explain each event: they follow its plan and satisfy its comparisons. The
compiled rule of an event is also called its `kind`. [names] makes fields available in spec
expressions, as an event's `env`. [[silent]] allows steps that leave no line, and [unlogged] a last
step of a process that was killed before it could log it.

A plan (plans.py) is a sequence of items, each a choice of calls, which are actions with their
arguments. `A; (B | C)?` has two items and three calls. An item's own `kind` says how often it is
taken: it is empty for exactly once, so any other may mean no step. `A{n}(v = xs[i])` has n
iterations, numbered by `i`; its item has a `count`, and its call is `indexed`. The plan `receive`
stands for the handlers of the message that the event received, whose calls are `only_received`.

An event is decoded once, for all states that the search tries. All expressions of the binding are
checked here, before the first line is read. A `Getter` is a compiled expression over the fields of
a line, and gives MISSING if a field is absent.

The rules also record what was used and what was skipped (`seen`, the `note_` methods, `list_uses`).
No verdict depends on that; account.py reports from it what was not checked.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Iterator
from contextlib import contextmanager, suppress
from dataclasses import field, replace
from functools import cached_property, partial
from typing import Any

from spectrace.core.interface.errors import UsageError
from spectrace.core.interface.machine import Action, Expression, Type, UnreadableValue, Value
from spectrace.core.interface.reports import Cause, NotChecked, Unchecked, Weight, truncate
from spectrace.core.interface.runtime import dataclass
from spectrace.logs.events.binding import (
    EventSection,
    SilentSteps,
    Texts,
    UnloggedSteps,
)
from spectrace.logs.events.event import END_FIELDS, LogEvent
from spectrace.logs.events.expressions import MISSING, Fields, Getter, Round, list_free_names
from spectrace.logs.events.values import FieldReader
from spectrace.logs.files.lines import json_text
from spectrace.logs.validation.plans import ActionCall, PlanItem, PlanParser
from spectrace.logs.validation.state_expressions import Setter


@dataclass
class StateComparison:
    """Compares an expression over the state with a field of the event; without a field, the
    expression is a condition that must hold.
    """

    text: str
    expr: Expression
    field: str = ""
    want: Getter | None = None  # reads the field from an event
    as_before: bool = False  # a missing field means that the value did not change
    read: FieldReader | None = None  # converts the field to a value of the spec
    reads_next: bool = False  # it has primes, which stand for the state after the event
    # In a TLA+ log without a binding, a field `term` may be the whole variable or the entry
    # `term[node]`. `expr` is then the former, and this is the comparison with the latter.
    otherwise: StateComparison | None = None
    variable: str = ""  # with `otherwise`: the variable that `expr` reads
    seen: int = 0  # how often it was compared
    reading: Any = None  # with `otherwise`: the `VariableReading` that chooses between the two


@dataclass
class InitialSetting:
    """A part of the initial state, and the field that gives it, as in `set = { free = "n" }`.

    `path` is the spec expression for that part, `assign` puts a value there, and `want` reads the
    field from a line.
    """

    path: Expression
    assign: Setter
    field: str
    want: Getter
    text: str  # of the path
    value: Expression | None = None  # gives the value in place of a field


@dataclass
class EventRule:
    """An [[event]] of the binding, compiled."""

    rule: EventSection
    when: Getter
    plans: list[list[PlanItem]]  # alternatives, each a sequence of items (plans.py)
    before: list[StateComparison]
    after: list[StateComparison]
    sets: list[InitialSetting]
    is_initial: bool = False  # it describes the initial state
    acts: bool = True  # after it, the initial state of its node can no longer be given
    seen: int = 0  # how many events it has explained
    has_stepped: bool = False  # in some candidate, one of its lines has matched with a step
    ignored_by: str = ""  # if it has explained none: the `ignore` that has dropped its lines
    has_read_entry: bool = False  # a field has matched the `otherwise` of its comparison
    branches: list[Getter] = field(default_factory=list)  # see `BindingRules._find_branches`

    @cached_property
    def optional_calls(self) -> list[ActionCall]:
        """The calls that an event can do without: in `A?`, `A | B`, or one of several plans.

        `receive?` is no option: it demands the step if a handler accepts the message.
        """
        calls = []
        for item in (item for plan in self.plans for item in plan):
            if item.kind or len(self.plans) > 1 or len({call.text for call in item.calls}) > 1:
                calls += [call for call in item.calls if not call.only_received]
        return calls

    @cached_property
    def may_be_idle(self) -> bool:
        """Can the rule explain an event without any step, although it has steps?"""
        has_empty_run = any(all(item.kind for item in plan) for plan in self.plans)
        receives = any(call.only_received for call in calls_in(self.plans))
        return has_empty_run and any(self.plans) and not receives

    @cached_property
    def last_calls(self) -> set[ActionCall]:
        """The calls after which no further step of the event can come."""
        return {call for call in calls_in(plan[-1:] for plan in self.plans) if not call.repeats}

    @property
    def title(self) -> str:
        return self.rule.name or " or ".join(_as_list(self.rule.do)) or self.rule.when

    @property
    def brief_title(self) -> str:
        """The rule's name, or else its steps without their arguments."""
        steps = "/".join(item.title for plan in self.plans for item in plan)
        return self.rule.name or steps or self.short_title

    @property
    def short_title(self) -> str:
        is_condition = self.title == self.rule.when
        return truncate(" ".join(self.title.split()), 80) if is_condition else self.title


@dataclass
class SilentRule:
    """A [[silent]] of the binding, compiled.

    Any process may take the steps of `plan`; in `own_plan` it is the process of the next event.
    Likewise, only there do [names] select the message of a handler.
    """

    silent: SilentSteps
    when: Getter
    plan: list[PlanItem]
    own_plan: list[PlanItem]
    is_counted: bool = True  # False if its steps are also inferred without it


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
    """An event with its fields converted to values of the spec.

    `env` has the values of its [names]. `before` and `after` pair each comparison with the value
    that the log demands (see `_wanted_values`). `sets` pairs each setting with its value, which is
    None if the setting has an expression instead of a field.
    """

    event: LogEvent
    kind: EventRule
    env: dict[str, Value]
    before: list[tuple[StateComparison, Value]]
    after: list[tuple[StateComparison, Value]]
    received: Any  # `ReceivedLine`, or None
    sent: Any  # a list of `SentLine`, or None if the event does not say
    sets: list[tuple[InitialSetting, Value]]
    absent: tuple[str, ...] = ()  # the fields that would have been compared
    calls: tuple[Any, ...] = ()  # its request and its replies: see spec/requests.py
    # a cache: call → its arguments in each round
    args: dict[Any, list[dict[str, Value]]] = field(default_factory=dict)
    # a cache: message → how many of the entries of `sent` it fits
    line_counts: dict[Value, int] = field(default_factory=dict)
    # a cache: a killed process → each message that its last step can have sent → that run
    last_messages: dict[Any, dict[Value, Any]] = field(default_factory=dict)
    late: bool = False  # it sets the initial state of a node that has already taken a step


def calls_in(plans: Iterable[list[PlanItem]]) -> Iterator[ActionCall]:
    return (call for plan in plans for item in plan for call in item.calls)


def without_names(
    plan: list[PlanItem], names: Iterable[str], frees_fields: bool = False
) -> list[PlanItem]:
    """The plan in which these parameters do not take their values from [names]."""

    def free(call: ActionCall) -> ActionCall:
        freed = {*names, *(call.fields if frees_fields else ())}
        return replace(call, named=tuple(name for name in call.named if name not in freed))

    if all(free(call).named == call.named for call in calls_in([plan])):
        return plan
    return [replace(item, calls=tuple(map(free, item.calls))) for item in plan]


class BindingRules:
    """All rules of a binding, for one instance of the spec.

    Subclasses in ../spec/ and ../tla/ add messages, and rules that are derived from the lines. The
    binding has two languages, and these objects translate them:

        reader          compiles expressions over a line's fields to `Getter`s; its `skipped`
                        collects the entries about what was not checked
        phrase_reader   compiles expressions over the spec's state; its `names` has the [names],
                        each with the `text` of its field and that field's getter `want`
        decoder         converts a field's JSON to a value of a type of the spec
    """

    has_message_ids = False  # the log has ids that link each receipt to its send

    def __init__(self, planner: PlanParser) -> None:
        self.planner = planner
        self.binding = binding = planner.binding
        self.machine = planner.machine
        self.reader = planner.reader
        self.phrase_reader = planner.phrase_reader
        self.decoder = self.phrase_reader.decoder
        self.unknown_messages: Counter[str] = Counter()
        self.ignored: Counter[str] = Counter()  # the number of lines, by condition of `ignore`
        self.used_files: set[str] = set()  # those with a line that is not ignored
        # (call, the names of the arguments that a step was given...) → the first such event.
        # Once a log is accepted, it has only the steps of the explanation.
        self.given: dict[tuple[Any, ...], LogEvent] = {}
        self._initial_values: dict[tuple[Any, ...], Value] = {}  # by the path and its names
        self.ignore = [(text, self.reader.read(text)) for text in binding.ignore]
        # For each condition of `ignore`, the fields that it reads and that no ignored line has had.
        # They may be misspelt.
        self.absent = {text: self.reader.list_fields(text) for text in binding.ignore}
        # Those that have dropped a line with a field by which rules are chosen, unlike a header.
        self.ignores_events: set[str] = set()
        self._selecting = {x for rule in binding.event for x in self.reader.list_fields(rule.when)}
        # the top-level [before] and [after], which apply to every rule that does not opt out
        self.general = self._comparisons(binding.before), self._comparisons(binding.after)
        self.kinds = [self._kind(r) for r in binding.event]
        if binding.receive.when != "false":
            self.kinds.append(self._kind(EventSection("receive", binding.receive.when, "receive?")))
        self._declared = tuple(self.kinds)  # `kinds` may grow by derived rules
        self.end = self._compile_end() if binding.at_end else None
        self.kinds += [self.end] if self.end else []
        # The rules that have had no line yet, not even an ignored one. A catch-all, which even
        # matches an empty line, is not meant for the ignored lines.
        conditions = [self.reader.read_quietly(rule.when) for rule in binding.event]
        self._unmatched = [(k, when) for k, when in zip(self.kinds, conditions) if not when({})]
        self.silent_rules = [self._silent_rule(s) for s in binding.silent]
        self.unlogged = self._compile_unlogged(binding.unlogged) if binding.unlogged.do else None
        logged = [p for k in self.kinds for p in k.plans] + [q.plan for q in self.silent_rules]
        # the actions that occur only in [unlogged]; a diagnosis does not offer them
        self.unlogged_only = {call.action.name for call in self.calls()}
        self.unlogged_only -= {call.action.name for call in calls_in(logged)}

    # ── compile the binding ──

    def _kind(self, r: EventSection) -> EventRule:
        """Compiles an [[event]].

        Its `observe` says how the top-level comparisons apply to it: as written (true), not at all
        (false), or all to the state before its steps ("before").
        """
        before, after = self.general if r.observe else ([], [])
        if r.observe == "before":
            before, after = before + after, []
        before = [*before, *self._comparisons(r.before), *self._conditions(r.require_before)]
        after = [*after, *self._comparisons(r.after), *self._conditions(r.require)]
        for comparison in before:
            if comparison.reads_next:
                what = f"`{comparison.text}` has primes, but is compared before the step"
                raise self.binding.error(what, comparison.text)
        if r.where and not r.do:
            raise self.binding.error("`where` needs steps to `do`", r.where, "or write `require`")
        plans = [self.planner.plan(text, r.args, r.at, r.where) for text in _as_list(r.do or "")]
        sets = [self._setting(lhs, rhs) for lhs, rhs in r.set.items()]
        # The last two are `is_initial` and `acts`: a rule with `set` describes the initial state.
        rule = EventRule(
            r, self.reader.read(r.when), plans, before, after, sets, bool(sets), not sets
        )
        self._find_branches(rule)
        return rule

    def _compile_end(self) -> EventRule:
        """Compiles `at_end`, as the rule for an event that has no fields and takes no step."""
        reader = self.phrase_reader.without_names()
        conditions = [StateComparison(x, reader.condition(x)) for x in self.binding.at_end]
        for x in conditions:
            if x.expr.names or reader.reads_next(x.expr):
                what = f"`{x.text}` of `at_end` can read only the last state"
                raise self.binding.error(what, x.text)
        section = EventSection("at_end", "false", require=self.binding.at_end, sends=False)
        return EventRule(section, self.reader.read(section.when), [[]], [], conditions, [])

    def _find_branches(self, rule: EventRule) -> None:
        """Sets `rule.branches` to the conditions that decide which fields the rule reads in a line.

        In `a if c else b`, that is `c`. For `A{n}(v = xs[i])`, they are whether n is 0 or less, and
        whether xs has more than n items. survey.py looks for unread fields separately in the lines
        of each outcome.
        """
        texts = [x.field for x in (*rule.before, *rule.after) if x.field]
        texts += [text for call in calls_in(rule.plans) for _, _, text in call.args.values()]
        # Lines are told apart by whether they have `self` anyway.
        texts += [bound.text for name, bound in self.phrase_reader.names.items() if name != "self"]
        # Other texts are plain fields or constants, which need not be valid expressions.
        compiled = [x for x in texts if x in self.reader.codes]
        rule.branches = self.reader.read_branches(compiled)
        for item in [item for plan in rule.plans for item in plan if item.count]:
            rule.branches.append(partial(_is_skipped, item))
            indexed = [text for x in item.calls if x.indexed for _, _, text in x.args.values()]
            for text in filter(self.reader.is_cheap, indexed):
                rule.branches.append(partial(_has_more, item, self.reader.read_quietly(text)))

    def _setting(self, lhs: str, rhs: Any) -> InitialSetting:
        path = self.phrase_reader.expr(lhs)
        assign = self.phrase_reader.setter(path, lhs)
        return InitialSetting(path, assign, str(rhs), self.reader.read(rhs), lhs)

    def _silent_rule(self, s: SilentSteps) -> SilentRule:
        if not s.do:
            raise self.binding.error("[[silent]] needs `do`: the steps that leave no line", s.at)
        own_plan = self.planner.plan(s.do, s.args, s.at, s.where)
        plan = without_names(own_plan, ["self"], frees_fields=True)
        when = self.reader.read(s.when)
        if not self.binding.at_end:
            return SilentRule(s, when, plan, own_plan)
        # No line follows the end, so only a rule that reads nothing of one applies there.
        texts = [s.when, *(text for x in calls_in([plan]) for _, _, text in x.args.values())]
        reads_line = any(x.named for x in calls_in([plan])) or any(
            map(self.reader.list_fields, texts)
        )

        def applies(data: Fields) -> Any:
            return not (data is END_FIELDS and reads_line) and when(data)

        return SilentRule(s, applies, plan, own_plan)

    def add_silent_rule(self, actions: list[Action], run: int = 1) -> SilentRule:
        """Lets up to `run` steps of these actions happen silently before each event."""
        plan = [PlanItem(tuple(ActionCall(action, {}, ()) for action in actions))]
        steps = SilentSteps(" | ".join(dict.fromkeys(action.name for action in actions)), run=run)
        self.silent_rules.append(SilentRule(steps, self.reader.read(steps.when), plan, plan))
        return self.silent_rules[-1]

    def calls(self) -> Iterator[ActionCall]:
        """All calls of all rules."""
        yield from calls_in(plan for kind in self.kinds for plan in kind.plans)
        yield from calls_in(rule.plan for rule in self.silent_rules)
        yield from calls_in(self.unlogged.plans if self.unlogged else ())

    def handles(self, call: ActionCall, decoded: DecodedEvent) -> bool:
        """Is this a handler of the message that the event received?"""
        return True

    def is_restart(self, e: LogEvent) -> bool:
        """May a last step that left no line have come before this event?"""
        return self.unlogged is not None and not e.is_end and bool(self.unlogged.when(e.data))

    def _compile_unlogged(self, section: UnloggedSteps) -> UnloggedRule:
        plans = [self.planner.plan(text, section.args, text) for text in _as_list(section.do)]
        plans = [without_names(plan, [], frees_fields=True) for plan in plans]
        return UnloggedRule(self.reader.read(section.when), plans)

    def _comparisons(self, table: Texts) -> list[StateComparison]:
        out = []
        for lhs, rhs in table.items():
            as_before = isinstance(rhs, dict)
            if as_before and set(rhs) != {"update"}:
                raise self.binding.error(f"`{lhs}` is a field, or {{ update = FIELD }}", lhs)
            text = rhs["update"] if as_before else rhs
            e = self.phrase_reader.expr(lhs)
            want = self.reader.read_value(text)
            read = self.decoder.field_reader(e.type, str(text))
            reads_next = self.phrase_reader.reads_next(e)
            out.append(StateComparison(lhs, e, str(text), want, as_before, read, reads_next))
        return out

    def _conditions(self, texts: Iterable[str]) -> list[StateComparison]:
        out = []
        for text in texts:
            e = self.phrase_reader.condition(text)
            out.append(StateComparison(text, e, reads_next=self.phrase_reader.reads_next(e)))
        return out

    # ── decode an event ──

    def kind(self, e: LogEvent) -> EventRule | None:
        """The rule for an event, None if it is ignored. Raises UsageError if there is none."""
        if e.is_end:
            return self.end
        for text, when in self.ignore:
            if when(e.data):
                self._note_ignored(e, text)
                return None
        if e.lines[-1].is_header and len(e.lines) == 1:  # it needs no rule, but may have one
            explicit = (k for k in self._declared if not self.reader.read_quietly(k.rule.when)({}))
            return next((k for k in explicit if k.when(e.data)), None)
        self.used_files.add(e.lines[0].file)
        for k in self._declared:
            if k.when(e.data):
                return k
        return self._find_other_rule(e)

    def _note_ignored(self, e: LogEvent, condition: str) -> None:
        """Counts an ignored event, and tells each rule that it would have matched what dropped it.

        A rule leaves `_unmatched` then, or once it has been `seen`. In the latter case its
        `ignored_by` means nothing.
        """
        self.ignored[condition] += len(e.lines)
        for names in filter(None, self.absent.values()):
            names.difference_update(list_keys(e.data))
        is_undecided = self._unmatched and condition not in self.ignores_events
        if is_undecided and not self._selecting.isdisjoint(list_keys(e.data)):
            self.ignores_events.add(condition)
        for rule, when in self._unmatched:
            if rule.seen or when(e.data):
                rule.ignored_by = condition
                self._unmatched = [x for x in self._unmatched if x[0] is not rule]

    def complete(self, events: Iterable[LogEvent]) -> None:
        """Makes the rules that are derived from the lines, as for TLA+ without a binding."""

    def _find_other_rule(self, e: LogEvent) -> EventRule:
        fields = {k: v for k, v in e.data.items() if k not in ("lines", "first", "last")}
        raise UsageError(
            f"{e.place}: no [[event]] of {self.binding.file} matches this line, "
            f"and it is not ignored: {truncate(json_text(fields), 100)}",
            "add a rule for it, or a condition to `ignore`",
        )

    def decode(self, e: LogEvent, kind: EventRule) -> DecodedEvent:
        """Decodes an event. Raises UsageError if a field is not of the expected type."""
        env = self.phrase_reader.env(e)
        received, sent = self._read_messages(e, kind)
        sets = []
        for setting in kind.sets:
            self.require_names(e, setting.path.names, env)
            if setting.value:
                self.require_names(e, setting.value.names, env)
                sets.append((setting, None))
            else:
                t = setting.path.type
                value = self.read(e, t, setting.want(e.data), setting.field)
                sets.append((setting, self.decoder.check_range(e, t, value, setting.field)))
        absent: list[str] = []
        before = self._wanted_values(e, kind.before, env, absent) if kind.before else []
        after = self._wanted_values(e, kind.after, env, absent)
        return DecodedEvent(e, kind, env, before, after, received, sent, sets, tuple(absent))

    def decode_end(self, e: LogEvent) -> DecodedEvent:
        assert self.end
        wanted = [(condition, self.phrase_reader.true) for condition in self.end.after]
        return DecodedEvent(e, self.end, {}, [], wanted, None, None, [])

    def _read_messages(self, e: LogEvent, kind: EventRule) -> tuple[Any, Any]:
        """What the event has received and sent."""
        return None, None

    def require_names(self, e: LogEvent, names: frozenset[str], env: dict[str, Value]) -> None:
        """Raises UsageError if the field of one of the names is missing."""
        for name in sorted(names - env.keys()):
            self.read(e, None, MISSING, self.phrase_reader.names[name].text)

    def _wanted_values(
        self,
        e: LogEvent,
        comparisons: list[StateComparison],
        env: dict[str, Value],
        absent: list[str],
    ) -> list[tuple[StateComparison, Value]]:
        """Pairs each comparison that applies to an event with the value that the log demands.

        That is true for a condition, and MISSING for a value that must not change. The fields
        that the event lacks are added to `absent`.
        """
        out: list[tuple[StateComparison, Value]] = []
        for comparison in comparisons:
            names = comparison.expr.names
            if names and not names <= env.keys():
                self._note_missing(e, names - env.keys(), comparison.text, comparison)
                continue
            if comparison.want is None or comparison.read is None:
                out.append((comparison, self.phrase_reader.true))
                continue
            raw = comparison.want(e.data)
            if raw is not MISSING:
                out.append((comparison, comparison.read(e, raw)))
            elif comparison.as_before:
                out.append((comparison, MISSING))
            else:
                absent.append(comparison.field)
        return out

    def _note_missing(
        self,
        e: LogEvent,
        names: Iterable[str],
        skipped: str,
        comparison: StateComparison | None = None,
    ) -> None:
        """Records that a comparison or an argument was skipped, as the line lacks one of its names.

        `skipped` is its text. Nothing is recorded if the binding expects the gap, as in
        `node if node != 'tm' else null`, or if `self` is null, which stands for a single process.
        Any other null is recorded. An absent field is recorded only for a comparison that the line
        would otherwise have had.
        """
        for name in names:
            bound = self.phrase_reader.names[name]
            if list_free_names(bound.text) & {"null", "missing"}:  # the binding provides for it
                continue
            if bound.want(e.data) is None:
                if name != "self":
                    self.reader.note_skipped(e.data, skipped, f"`{bound.text}` is null")
            elif comparison and _is_stated(comparison, e.data):
                self.reader.note_skipped(e.data, skipped, f"the line has no `{bound.text}`")

    def arguments(self, o: DecodedEvent, call: ActionCall, i: int) -> dict[str, Value]:
        """The arguments of one step, without those that the event does not give."""
        out: dict[str, Value] = {}
        data = _in_round(o.event.data, call, i) if call.indexed else o.event.data
        for name, (t, getter, text) in call.args.items():
            raw = getter(data)
            if raw is not MISSING:
                out[name] = self.read(o.event, t, raw, text)
        for name in self._list_named(o, call) if call.fields else call.named:
            if name in o.env and name not in out:
                out[name] = o.env[name]
            elif name not in out:
                self._note_missing(o.event, [name], name)
        return out

    def _list_named(self, o: DecodedEvent, call: ActionCall) -> Iterable[str]:
        """The arguments that a handler takes from [names]."""
        return call.named

    def read_arguments(self, decoded: DecodedEvent, call: ActionCall, i: int) -> dict[str, Value]:
        """Returns the arguments that the event gives a call in round i, cached in `decoded.args`.

        The call is `indexed` if an argument uses the number of the round. Raises ForeignValue.
        """
        if call.fixed is not None:
            return dict(call.fixed)
        known = decoded.args.get(call)
        if known is None:
            known = decoded.args[call] = [self.arguments(decoded, call, 0)]
        if not call.indexed:  # then all rounds have the same arguments
            return known[0]
        while len(known) <= i:
            known.append(self.arguments(decoded, call, len(known)))
        return known[i]

    def suggest_cure(self) -> str | None:
        """A change of the spec that could explain a rejected log."""
        return None

    def note_taken(self, call: ActionCall, arguments: Iterable[str], e: LogEvent) -> None:
        """Records which arguments a step was given, so that the open ones can be reported."""
        self.given.setdefault((call, *arguments), e)

    def list_sources(self, call: ActionCall, name: str) -> list[str]:
        """The expressions over a line that would give an argument, if the binding has any."""
        if name in call.args:
            return [] if call.indexed else [call.args[name][2]]
        return [self.phrase_reader.names[name].text] if name in call.named else []

    def may_be_argument(self, call: ActionCall, name: str, logged: Any, is_logged: bool) -> bool:
        """Could a value be that of an argument? Sizes from a field that `is_logged` may lack it."""
        t = call.args[name][0] if name in call.args else self.phrase_reader.names[name].type
        with suppress(UnreadableValue):
            return is_logged or self.decoder.read(t, logged) is not None
        return False

    def is_logged(self, decoded: DecodedEvent, call: ActionCall, name: str, i: int = 0) -> bool:
        """Does an event have a value for an argument in round i, whether valid or not?"""
        if name not in call.args:
            return decoded.env.get(name) is not None
        _, read, _ = call.args[name]
        with suppress(UsageError), self.without_records():
            return _read_in_round(read, call, i, decoded.event.data) not in (MISSING, None)
        return False

    def reads_otherwise(self, call: ActionCall, name: str, compared: set[str]) -> bool:
        """Does an argument serve another purpose than to give a value to the step?

        `compared` has the [names] that the comparisons of its event read.
        """
        return False

    def list_message_fields(self) -> Iterable[str]:
        return ()

    def list_open_fields(self, call: ActionCall, given: Iterable[str], e: LogEvent) -> list[str]:
        """The fields of a handler's message about which a line says nothing."""
        return []

    def list_absent(self, decoded: DecodedEvent) -> tuple[str, ...]:
        """Returns the fields that would have been compared, if the event had them."""
        return decoded.absent

    def list_absent_from(self, rule: EventRule) -> list[str]:
        """Returns such fields for all events of a rule that was derived from them."""
        return []

    def note_settings(self, decoded: DecodedEvent) -> None:
        """Records an initial value that replaces another, which no step has then seen."""
        for setting, value in decoded.sets:
            target = setting.text, *map(decoded.env.get, sorted(setting.path.names))
            if self._initial_values.setdefault(target, value) != value:
                reason = "two lines give it different values, and only the last counts"
                remedy = "narrow the rule with `set`"
                subject = f"initial {setting.text}"
                entry = NotChecked(
                    Unchecked.FIELD,
                    subject,
                    reason,
                    remedy,
                    Weight.REMARK,
                    Cause.NOT_COMPARED,
                    decoded.event.place,
                )
                self.reader.skipped.setdefault(subject, entry)

    def note_foreign(self, e: LogEvent, subject: str) -> None:
        """Records that an optional step was left out for an argument that it can never have."""
        reason = "a line gives a value that the spec does not have, so the step was left out"
        remedy = "correct [sizes] or [values]"
        entry = NotChecked(
            Unchecked.ARGUMENT, subject, reason, remedy, Weight.REMARK, Cause.NOT_COMPARED, e.place
        )
        self.reader.skipped.setdefault(subject, entry)

    def read(self, e: LogEvent, t: Type, raw: Any, text: str) -> Value:
        if raw is MISSING:
            raise UsageError(f"{e.place}: this line has no `{text}`", "the binding needs it")
        return self.decoder.field(e, t, raw, text)

    # ── what an event takes from its fields ──

    def list_uses(self, decoded: DecodedEvent) -> Iterator[Getter]:
        """Yields a function of the event's fields for each thing that validation took from them.

        survey.py changes a field, and calls it unread if none of these functions then changes.
        """
        e = decoded.event
        kind = decoded.kind
        names = {"self"} if self.has_message_ids and decoded.received else set()  # the receiver

        use = partial(self._make_use, e)
        for comparison, _ in (*decoded.after, *decoded.before):
            names |= comparison.expr.names
            if comparison.want:
                yield use(comparison.expr.type, comparison.want, comparison.field)
        for setting in kind.sets:
            names |= setting.path.names | (setting.value.names if setting.value else set())
            yield use(setting.path.type, setting.want, setting.field)
        plans = [*kind.plans, *(rule.plan for rule in self.silent_rules if rule.when(e.data))]
        plans += self.unlogged.plans if self.unlogged and self.is_restart(e) else []
        yield from (item.count for plan in plans for item in plan if item.count)
        # The arguments of a step that never runs are not read. That is a call other than a handler
        # which no line has taken although another of the rule was, or an `A{n}` with no rounds.
        own = {call for call in calls_in(kind.plans) if call.action.kind != "handler"}
        taken = own.intersection(call for call, *_ in self.given)
        untaken = own - taken if taken else set()  # alternatives that no line stands for
        skipped = [x for plan in kind.plans for x in plan if _is_skipped(x, e.data)]
        untaken.update(call for item in skipped for call in item.calls)
        for call in calls_in(plans):
            if call in untaken or (call.only_received and not self.handles(call, decoded)):
                continue
            unused = call.fields.keys() - decoded.args.get(call, [{}])[0].keys()
            names.update(set(call.named) - unused, call.where.names if call.where else ())
            for i in range(len(decoded.args.get(call, ())) or 1):
                for t, get, text in call.args.values():
                    yield use(t, partial(_read_in_round, get, call, i), text)
        for name, bound in self.phrase_reader.names.items():
            if name in names and name in decoded.env:
                yield use(bound.type, bound.want, bound.text)
            elif name not in decoded.env and "null" in list_free_names(bound.text):
                yield bound.want  # as for a single process
        # A field is also read if it decides the rule of the line, or which hidden steps may come
        # first.
        conditions = [*(when for _, when in self.ignore), *(k.when for k in self._declared)]
        yield lambda data: next((when for when in conditions if when(data)), None)
        hidden = [rule.when for rule in self.silent_rules]
        hidden += [self.unlogged.when] if self.unlogged else []
        yield lambda data: [bool(when(data)) for when in hidden]

    def _make_use(self, e: LogEvent, t: Type, get: Getter, text: str) -> Getter:
        """Returns a function that reads a field as a value of the spec.

        Converting is costly, so the first value is kept.
        """
        # This is empty, or the JSON and the converted value of the first call.
        first: list[Any] = []

        def use(data: Fields) -> Value:
            raw = get(data)
            if first[:1] == [raw]:
                return first[1]
            value = raw if raw is MISSING else self.decoder.field(e, t, raw, text)
            first.extend(() if first else (raw, value))
            return value

        return use

    @contextmanager
    def without_records(self) -> Iterator[None]:
        """Suspends counting and locating of lines, to try lines that are not in the log."""
        reader = self.reader
        logs, file, unknown = reader.logs, reader.file, self.unknown_messages.copy()
        reader.logs, reader.file = (), None
        self.decoder.gives_hints = False
        try:
            yield
        finally:
            reader.logs, reader.file = logs, file
            self.decoder.gives_hints = True
            self.unknown_messages.clear()
            self.unknown_messages.update(unknown)


def _in_round(data: Fields, call: ActionCall, i: int) -> Fields:
    """Returns a line's fields, with the number of the round as `i` if the call uses that.

    A field `i` of the line itself is hidden only by an `i` in the arguments of a repeated call.
    """
    hides_field = call.repeats and not call.is_indirect
    return Round(data, i) if call.indexed and (hides_field or "i" not in data) else data


def _read_in_round(get: Getter, call: ActionCall, i: int, data: Fields) -> Any:
    return get(_in_round(data, call, i))


def _is_skipped(item: PlanItem, data: Fields) -> bool:
    """Is the item `A{n}`, in a line whose n is 0 or less? Then nothing reads the arguments of A."""
    with suppress(UsageError):
        rounds = item.count and item.count(data)
        return isinstance(rounds, int) and rounds <= 0
    return False


def _has_more(item: PlanItem, argument: Getter, data: Fields) -> bool:
    """Is the item `A{n}(v = xs[i])`, in a line whose xs has more than the n items read?"""
    with suppress(UsageError):
        rounds = item.count and item.count(data)
        return type(rounds) is int and argument(Round(data, rounds)) is not MISSING
    return False


def _is_stated(comparison: StateComparison, data: Fields) -> bool:
    """Is a comparison a condition, or does the line have its field?"""
    with suppress(UsageError):
        return comparison.want is None or comparison.want(data) is not MISSING
    return False


def _as_list(texts: str | list[str]) -> list[str]:
    return [texts] if isinstance(texts, str) else texts


def list_keys(value: Any) -> Iterator[str]:
    """The names of the fields of a line, also nested ones."""
    pending = [value]
    for part in pending:
        if type(part) is dict:
            yield from part
            pending += part.values()
        elif type(part) is list:
            pending += part
