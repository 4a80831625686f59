r"""Finds the steps of a TLA+ module that explain a line of a log, and says why if there are none.

The general search (../validation/) keeps all states that the log so far allows, and asks for the
steps that can explain the next event. Here they come from solving the one action that the event
names, with its logged arguments. The logged state helps to solve it: if a line has `x = 5`, then
`x' \in Nat` gives one successor. The search still compares the states afterwards.

An evaluation error ends the listing of an action's steps, and may hide the one that fits. So after
an error the log can still be accepted, but no longer rejected for certain.

In the default format, which needs no binding, a field `term` may be the whole variable, or its
entry for the line's node (`comparison.otherwise`). Both *readings* are tried, and `TlaReasons`
reports a difference in the one that seems to be meant. It works from the `RejectionNote` that the
search records wherever a step fails to match the rejected line.

The general search supplies these:

    Config          a state that the log so far allows
    DecodedEvent    a line: `kind` is its rule, `env` the values of its names, and `before` and
                    `after` pair each StateComparison with the logged value
    StateComparison an expression over the state (`expr`), and the getter of the field that it
                    must equal (`want`); without a getter, it is a condition that must hold
    ActionCall      an action that a rule names, with arguments and a condition `where`
    EventProgress   the state after some of the steps of one event
    Pattern         a logged value, whose JSON is `plain`; it can match several TLA+ values
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator
from contextlib import suppress
from dataclasses import replace
from functools import cache, cached_property, partial
from itertools import islice
from typing import Any

from spectrace.core.interface.errors import UsageError
from spectrace.core.interface.machine import (
    Action,
    Expression,
    ModelError,
    State,
    TooManyOpenValues,
    Type,
    UnreadableValue,
    Value,
    Violation,
)
from spectrace.core.interface.reports import truncate
from spectrace.core.interface.tla import (
    Function,
    NamedTlaMachine,
    OpenPattern,
    Pattern,
    TlaPresenter,
    as_mapping,
    walk,
)
from spectrace.logs.events.event import LogEvent
from spectrace.logs.events.expressions import MISSING, Fields
from spectrace.logs.events.order import Ordering
from spectrace.logs.events.values import ForeignValue
from spectrace.logs.tla.direct import DirectSteps
from spectrace.logs.tla.footprints import TlaAnalysis, TlaFootprints
from spectrace.logs.tla.layering import flatten_state
from spectrace.logs.tla.nodes import find_constant_range, list_ranges
from spectrace.logs.tla.readings import WHOLE, VariableReading
from spectrace.logs.tla.rules import NODE
from spectrace.logs.validation.configs import (
    Attempt,
    BrokenProperty,
    Config,
    Difference,
    EventProgress,
    RejectionNote,
    TriedCall,
)
from spectrace.logs.validation.plan_runner import TooManyInstances
from spectrace.logs.validation.plans import ActionCall, PlanItem
from spectrace.logs.validation.reasons import EnabledStep, Reasons
from spectrace.logs.validation.rules import (
    BindingRules,
    DecodedEvent,
    EventRule,
    StateComparison,
)
from spectrace.logs.validation.search import LogSearch
from spectrace.logs.validation.sizes import suggest_size

MAX_ENABLED = 3  # steps of each action that a diagnosis tries

# Logged values: an expression over the state, the values of its names, and what it must equal.
Expected = list[tuple[Expression, dict[str, Value], Value]]


class TlaSearch(LogSearch):
    """The hooks through which the general search takes the steps of a TLA+ module."""

    machine: NamedTlaMachine

    def __init__(
        self, rules: BindingRules, order: Ordering, thorough: bool, analysis: TlaAnalysis
    ) -> None:
        super().__init__(rules, order, thorough)
        self._analysis = analysis
        self._direct = DirectSteps(rules, self.machine)
        # the lines, by place, whose `set` is already part of the initial states
        self.applied: dict[str, Fields] = {}
        self.error = ""  # the first evaluation error
        self._find_range = cache(lambda call, x: find_constant_range(self.machine, call.action, x))

    @property
    def readings(self) -> list[VariableReading]:
        """The readings of the variables whose fields could be read in two ways."""
        found = dict.fromkeys(x.reading for kind in self.rules.kinds for x in kind.after)
        return [reading for reading in found if reading and reading.used]

    def make_footprints(self, exact: bool) -> TlaFootprints:
        return TlaFootprints(self.rules, self._analysis, self.refusals)

    def _take_directly(self, config: Config, decoded: DecodedEvent) -> Config | None:
        """Returns the only configuration after an event if a shortcut finds it.

        None is no rejection: it leaves the event to the general search.
        """
        # `DirectSteps` compares no state before the step, sets none, and records no restart.
        if decoded.before or decoded.kind.is_initial or self.rules.unlogged:
            return None
        expected = partial(self.list_expected, config.state, decoded, decoded.after)
        move = self._direct.take(config.state, decoded, expected)
        if move is None:
            return None
        _, step, _ = move
        after = step.require_state()
        # Count the comparisons and the action for the report, as the general search would.
        for comparison, _ in decoded.after:
            comparison.seen += 1
        counts = self.statistics.actions
        counts[step.action.name] = counts.get(step.action.name, 0) + 1
        covered = config.covered | step.covered
        (call,) = decoded.kind.last_calls
        trail = config.extend_trail(after, (move,), decoded, ((call, 0, step),))
        return Config(after, in_flight=None, used=config.used, covered=covered, trail=trail)

    def happen(self, configs: list[Config], decoded: DecodedEvent) -> list[Config]:
        if self.notes is not None:  # a diagnosis looks into the values
            configs = [replace(config, state=flatten_state(config.state)) for config in configs]
        try:
            return super().happen(configs, decoded)
        except UnreadableValue as error:  # a name is converted only where it is needed
            raise UsageError(f"{decoded.event.place}: {error}") from None

    def assign(self, state: State, decoded: DecodedEvent) -> State:
        """Returns the state with the initial values that a line sets, unless it has them
        already."""
        event = decoded.event
        try:
            return (
                state
                if self.applied.get(event.place) == event.data
                else super().assign(state, decoded)
            )
        except ModelError as error:
            raise UsageError(f"{event.place}: `set` fails: {error.message}") from None
        except UnreadableValue as error:
            raise UsageError(f"{event.place}: `set` fails: {error}") from None

    def _run_call(
        self, attempt: Attempt, progress: EventProgress, call: ActionCall, args: dict[str, Value]
    ) -> Iterator[EventProgress]:
        """Yields each way to continue `progress` with a step of one action.

        An attempt `is_hidden` if its steps left no line. `selection` collects the keywords that
        narrow `machine.steps`; they are kept with the call, so that `TlaReasons` can explain it.
        """
        decoded = attempt.decoded
        selection: dict[str, Any] = {}
        if call.where:
            names = call.where.names.difference(call.action.parameters)
            if attempt.is_hidden and not names <= decoded.env.keys():
                return iter(())  # like any condition on a missing field, it is false
            self.rules.require_names(decoded.event, names, decoded.env)
            selection["where"] = call.where, {name: decoded.env[name] for name in names}
        # Only after the last step must the state have the logged values, so only it is narrowed.
        if decoded.after and call in decoded.kind.last_calls:
            selection["expected"] = self.list_expected(progress.state, decoded, decoded.after)
        try:
            steps = self.machine.steps(progress.state, call.action, args, **selection)
        except TooManyOpenValues as error:
            hint = f"log it as `{error.name}`, or give it in the binding"
            raise TooManyInstances(f"{decoded.event.place}: {error}", hint) from None
        return self._take(attempt.config, progress, call, steps, TriedCall(args, selection))

    def _leave_out(
        self, attempt: Attempt, progress: EventProgress, item: PlanItem
    ) -> Iterable[EventProgress]:
        """Takes no step for an optional item of a rule, such as `A if enabled`.

        If no state could allow any of its calls, as for a misspelt node, that is reported as not
        checked.
        """
        if not attempt.is_hidden:
            foreign = [self._find_foreign(attempt.decoded, call) for call in item.calls]
            if all(foreign):
                self.rules.note_foreign(attempt.decoded.event, f"{item.title}.{foreign[0]}")
        return (progress,)

    def _find_foreign(self, decoded: DecodedEvent, call: ActionCall) -> str | None:
        """Returns the name of an argument that is outside the constant sets from which `Next` takes
        it, or None."""
        with suppress(ForeignValue):
            for name, value in self.rules.read_arguments(decoded, call, 0).items():
                if _is_outside(self.machine, value, self._find_range(call, name)):
                    return name
        return None

    def list_expected(
        self, state: State, decoded: DecodedEvent, wanted: list[tuple[StateComparison, Value]]
    ) -> Expected:
        """Returns the logged values that can narrow a wide choice of the next state.

        A field with two readings gives a pattern that accepts both. Conditions, missing fields and
        expressions with primes are left out.
        """
        expected = []
        for comparison, want in wanted:
            is_logged_value = comparison.want and want is not MISSING
            if is_logged_value and not comparison.reads_next:
                if comparison.otherwise and state:
                    function = state[comparison.variable]
                    want = self.machine.as_whole_or_entry(function, decoded.env[NODE], want)
                expected.append((comparison.expr, decoded.env, want))
        return expected

    def _note_error(self, error: ModelError) -> None:
        """Makes a rejection inconclusive, as the error may have hidden steps of the action."""
        if not error.is_violation:
            self.statistics.cut = error.describe()
            self.error = self.error or self.statistics.cut

    def _note_refusal(self, name: str | None) -> None:
        """Records that the property `name`, or an error if that is None, has refused a step.

        Another order of the events might avoid that, but the search skips orders of events whose
        footprints (what they read and write) do not conflict. For errors, and for invariants
        about single entries, later calls of `make_footprints` widen the footprints. For other
        properties, a rejection must be confirmed by a search that tries all orders which they can
        tell apart.
        """
        self.refusals.add(name)
        if name is not None and name not in self._analysis.local_properties:
            self._note_order_sensitivity()


def _is_outside(machine: NamedTlaMachine, value: Value, sets: list[Value]) -> bool:
    with suppress(OpenPattern):
        if sets and type(value) is Pattern:
            return not any(machine.reader.select(value.plain, x) for x in sets)
    return False


def find_meant(comparison: StateComparison, want: Pattern, value: Value) -> StateComparison | None:
    """Returns the comparison that a field seems to mean: with the variable or the node's entry.

    `value` is that of the variable. Unless it is a function and there are two readings, the
    variable is meant. Otherwise a logged scalar means the entry, and a list or object gives None,
    as it could be either.
    """
    if comparison.otherwise is None or not isinstance(value, Function | tuple):
        return comparison
    return None if isinstance(want.plain, list | dict) else comparison.otherwise


class TlaReasons(Reasons):
    """Puts into words why a line was rejected.

    A note has the `state` in question, and details in `what` that depend on its `kind`:

        "blocked"           TriedCall: the arguments and selection for which there was no step
        "property"          BrokenProperty: the violation, and the state before the step
        "before", "after"   Difference: the comparison, the logged value and the spec's value
    """

    max_states = 200  # the most configurations in which reasons are looked for

    def __init__(self, search: LogSearch, event: LogEvent, presenter: TlaPresenter) -> None:
        super().__init__(search, event)
        self.presenter = presenter

    @cached_property
    def _env(self) -> dict[str, Value]:
        rules = self.search.rules
        kind = rules.kind(self.event)
        assert kind
        return rules.decode(self.event, kind).env

    def value(self, v: Value, t: Type = None) -> str:
        return truncate(self.presenter.format_value(v), 160)

    def _label(self, call: ActionCall, args: dict[str, Value]) -> str:
        inside = ", ".join(f"{name} = {self.value(value)}" for name, value in args.items())
        return call.action.name + (f"({inside})" if inside else "")

    def reads_as(self, e: LogEvent, kind: EventRule) -> str:
        has_rules = self.search.binding.event
        return super().reads_as(e, kind) if has_rules else self.name_steps(e, kind)

    def _list_reasons(self, n: RejectionNote) -> Iterator[tuple[str, ...]]:
        yield *self._describe_note(n), *self._explain(n)

    def _explain(self, n: RejectionNote) -> Iterator[str]:
        """Yields the lines that say why a step is disabled, or a property or condition false."""
        explain_false = self.presenter.explain_false
        match n.kind, n.what:
            case "blocked", TriedCall(args, selection) if n.call and n.state:
                yield from self.presenter.explain_disabled(
                    n.state, n.call.action, args, **selection
                )
                yield from self._suggest_constants(n.call.action, args)
            case "property", BrokenProperty(Violation(prop, None), before) if n.state:
                state = before if prop.kind == "step" and before is not None else n.state
                yield from explain_false(prop, state, n.state)
            case "before" | "after", Difference(StateComparison(want=None) as condition) if n.state:
                state = n.config.state if condition.reads_next else n.state
                yield from explain_false(condition.expr, state, n.state, self._env)

    def _suggest_constants(self, action: Action, args: dict[str, Value]) -> Iterator[str]:
        r"""Names `Max` if a logged `v` is outside the set of `\E v \in 0..Max`."""
        machine = self.presenter.machine
        words = set()
        for name, value in args.items():
            if _is_outside(machine, value, find_constant_range(machine, action, name)):
                for at in filter(None, (x.location for x in walk(list_ranges(action, name)))):
                    text = at.source.line(at.span.line)[at.span.column - 1 : at.span.end_column - 1]
                    words.update(re.findall(r"\w+", text))
        for name, value in self.presenter.report.constants.items():
            if name in words and type(value) is int:
                yield suggest_size(name, str(value))

    def _resolve(self, n: RejectionNote) -> RejectionNote:
        """Rewrites a note on a whole variable to one on the node's entry, if that seems meant.

        This only chooses which difference is shown, and affects no verdict.
        """
        comparison, want, got = n.what
        entry = comparison.otherwise
        if entry and n.state:
            with suppress(ModelError):
                # `got` is the whole variable, and `value` the node's entry. `parts` pairs keys of
                # the variable with parts of the logged value: `[a, b]` gives `{1: a, 2: b}`.
                value = entry.expr.evaluate(n.state, None, self._env)
                function = as_mapping(got)
                parts = want.reader.align(want.plain, function) or {}
                # The whole is likely meant by an object with the variable's keys, or by a list in
                # which some item is right.
                is_whole = any(
                    type(want.plain) is dict or want.reader.matches(part, function[key])
                    for key, part in parts.items()
                )
                if type(value) is frozenset and len(parts) < len(function):
                    # An object with only some of the keys, and only `{}` or Booleans as values,
                    # rather stands for the entry, as the set of those keys.
                    is_whole &= any(part not in ({}, True, False) for part in parts.values())
                if comparison.reading.fixed:  # this search allows only one reading
                    is_whole = comparison.reading.fixed == WHOLE
                has_parts = isinstance(value, Function | tuple | frozenset)
                if find_meant(comparison, want, got) is entry or (has_parts and not is_whole):
                    return replace(n, what=Difference(entry, want, value))
        return n

    def _record_difference(self, n: RejectionNote) -> dict[str, Any] | None:
        return super()._record_difference(self._resolve(n))

    def _contrast(self, comparison: StateComparison, n: RejectionNote) -> str:
        comparison, want, got = self._resolve(n).what
        difference = self.presenter.explain_difference(comparison.text, want, got)
        return f"{n.kind} the step {difference} (`{comparison.field}`)"

    def steps(
        self, config: Config, e: LogEvent, actions: Iterable[Action]
    ) -> Iterator[EnabledStep]:
        """Yields some enabled steps that change the state and violate no property.

        Those whose first argument is the event's node come first.
        """
        machine = self.search.machine
        # `Next == (A \/ B) /\ history' = ...` is a single action, so try A and B by their names.
        if len(machine.actions) == 1:
            actions = [action for (action,) in machine.named_actions.values()]
        own = [a for a in actions if a.parameters and e.node is not None]
        tries = [(action, {action.parameters[0]: machine.read(None, e.node)}) for action in own]
        labels = set()
        for action, arguments in [*tries, *((action, {}) for action in actions)]:
            with suppress(TooManyOpenValues):
                for step in islice(machine.steps(config.state, action, arguments), MAX_ENABLED):
                    label = self.presenter.label(config.state, step)
                    if step.state and step.state != config.state and label not in labels:
                        labels.add(label)
                        if not machine.find_violation(config.state, step.state):
                            call = self.presenter.name_step(config.state, step)
                            after = replace(config, state=step.state)
                            yield EnabledStep(label, after, call.action, arguments=label)
