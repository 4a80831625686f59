"""A `.spec` file for `watch`: typed values, identities that the code names, and keys.

With `watch`, running Python code reports each of its steps, as in
`did("Pay", order, status="paid")`, and a step that the spec does not allow is rejected at once.
../watching/ does the checking. This module gives it the spec, and converts the Python values of a
report.

With `per="Order"`, each order is a key, and is checked in an instance that has only one order.
keys/independence.py first makes sure that orders cannot affect each other.

The code has its own names for the identities of a sort, such as `Worker`. The first worker that it
names for a key becomes the first of the sort, and so on. `Names` holds these choices, as in
`{("Worker", "ann"): Id("Worker", 0)}`.

A reported variable is usually a part of the spec's. For `status: map Order -> Status`, the report
above gives the entry of that order. Likewise, a Boolean for a set says whether the subject of the
step is in it. Each such part is an `ObservedPart`.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from copy import copy
from dataclasses import replace
from typing import Any, NamedTuple

from spectrace.core.interface.commands import validate_instance_name
from spectrace.core.interface.errors import UsageError
from spectrace.core.interface.machine import (
    Action,
    PlainReader,
    Presenter,
    State,
    Step,
    UnreadableValue,
    is_bool,
    name_of,
)
from spectrace.core.interface.reports import NotChecked, list_unevaluated
from spectrace.core.interface.spec import (
    TRUE,
    Display,
    EvaluationError,
    Id,
    Instance,
    Model,
    SpecPresenter,
    Transition,
    Value,
    find_declaration,
    ir,
    lower_refinements,
    types,
    used_sizes,
    with_free_parameters,
)
from spectrace.logs.compiled.connections import store
from spectrace.logs.compiled.start import start_states
from spectrace.logs.compiled.steps import CompiledMachine
from spectrace.logs.spec.instance import describe_instance, parse_fault, without_capacity
from spectrace.logs.spec.keys import independence
from spectrace.logs.spec.keys.dependence import SharedStateError
from spectrace.logs.spec.keys.key_types import is_key
from spectrace.logs.spec.keys.stuttering import StutterCheck
from spectrace.logs.spec.receiving import KEPT, ReceivingMachine
from spectrace.logs.spec.reference import SpecReference
from spectrace.logs.spec.unbounded import Sizing, lift_bounds
from spectrace.logs.spec.widening import check_widening, widen_state
from spectrace.logs.watching.model import (
    Bounds,
    Given,
    LimitReached,
    Names,
    Observation,
    ReportedStep,
    WatchedModel,
)
from spectrace.logs.watching.options import WatchOptions

REFUSAL_HINT = "if the code ignores such a message or keeps it for later, report `{}?`"
FAULT_HINT = 'for any number of them, pass `faults`, as in `faults=["crash(Server)"]`'


def size_for_watching(
    model: Model,
    name: str | None,
    sizes: dict[str, int | bool | str],
    more_faults: Sequence[str],
    settings: WatchOptions,
) -> Sizing:
    """Chooses the instance of a watcher. With `per`, it sets the size of that sort in `sizes` to 1.

    The capacities and bounds that keep a search finite are removed, since running code need not
    keep to them. So are temporal properties. Faults stay only if the instance is named.
    """
    names = [x.name for x in model.properties] + [x.name for x in model.refinements]
    settings.check_skip(model.name, names)
    declared = find_declaration(model, validate_instance_name(model, name))
    model = model.carried(declared)  # with the kind of network that this instance declares
    model.require_network(CompiledMachine.networks, "a watcher")
    faults = declared.faults if name else ()
    faults += tuple(parse_fault(model, text, _refuse_fault) for text in more_faults)
    declared = replace(declared, faults=faults, bound=None, steps=None, view=(), hidden=())
    if sort := settings.per:
        independence.check_independence(model, sort, settings.skip, faults)
        independence.check_sizes(model, sort, declared, sizes)
        model = independence.without_assumed_size(model, sort)
        model = independence.lower_refinements_per_key(model, sort, name)
        sizes[sort] = 1
    model = lower_refinements(model, name, skips_cuts=False)
    lowered = {prop.name for prop in model.properties}
    refinements = tuple(x for x in model.refinements if x.name in lowered)
    model = replace(without_capacity(model), temporal=(), refinements=refinements)
    model = replace(model, instances={declared.name: declared})
    return lift_bounds(model, declared.name, sizes, settings)


def _refuse_fault(text: str, _near: str, hint: str | None) -> UsageError:
    return UsageError(f"`faults`: {text}", hint)


class WatchedSpec(WatchedModel):
    """A `.spec` instance as a watcher uses it. The base class describes the methods and attributes.

    In the whole system, a step of another key is a stuttering step for this one. The instance with
    one key never sees such steps, so with `per`, `_stuttering` checks that each state allows them.
    """

    machine: ReceivingMachine
    errors_hide_steps = False
    has_inseparable_guards = False

    def __init__(self, sizing: Sizing, options: WatchOptions) -> None:
        self._sizing = sizing
        self._options = options
        self.omitted: list[NotChecked] = []
        self.can_grow = bool(sizing.bounds)
        self.lifted = sizing.lifted
        self.instance = instance = sizing.bind()
        self._first = instance  # before any bound has grown
        self.machine = machine = ReceivingMachine(instance, sizing, options.skip)
        machine.compiled  # noqa: B018  compiles now, so errors show before the first report
        self.variables = {name: var.type for name, var in instance.vars.items() if not var.hidden}
        self.sorts = instance.model.sorts
        self.used = describe_instance(instance, instance.name)
        self.used.sizes.pop(options.per or "", None)
        self.overflowed = machine.checker.overflowed
        self._sort = sort = options.per
        self._stuttering = StutterCheck(machine, sort, options.skip) if sort else None
        # A pool, since reading a value can run the user's code, which may report another step.
        self._idle_readers: list[ValueReader] = []
        self._unguarded: dict[str, CompiledMachine] = {}  # by the name of a step

    def read(
        self, name: str, arguments: Given, variables: Given, key: str, names: Names
    ) -> tuple[ReportedStep, Names, bool]:
        """Converts a report of the action `name` to a step.

        `arguments` and `variables` are triples of a name, its type in the spec, and the Python
        value. Returns the step; `names` with any new identities; and whether the same report would
        give the same step for another key, which is so unless a value names the key.
        """
        idle = self._idle_readers
        reader = idle.pop() if idle else ValueReader(self.instance, self._sort, self.can_grow)
        reader.begin(key, names)
        named = {}
        typed = []
        observed = []
        what = ""
        try:
            for what, t, plain in arguments:
                named[what] = reader.read(t, plain)
                typed.append((t, named[what]))
            for what, t, plain in variables:
                is_own = self._is_own(name, what)
                actor = named.get("self") if is_own else None
                # No other argument may stand in for a process that the report leaves open.
                subjects = [] if is_own and actor is None and not self.is_key(t.key) else typed
                observed += reader.observe(what, (), t, plain, subjects, actor)
        except UnreadableValue as error:
            raise UnreadableValue(f"`{what}`: {error}", error.hint) from None
        finally:
            idle.append(reader)
        step = ReportedStep(name, tuple(named.items()), tuple(observed))
        return step, reader.names, not reader.has_read_key

    def list_bounds(self) -> Bounds:
        lifted = () if self.machine.has_used_small_range else self.lifted
        return {name: size for name, size in self._sizing.bounds.items() if name not in lifted}

    def list_outgrown(self, state: State, reported: ReportedStep) -> Iterator[Value]:
        for action in self.machine.named_actions[reported.name]:
            yield from self.machine.list_outgrown(state, action.origin, dict(reported.arguments))

    def mentions_bounds(self, reported: ReportedStep) -> bool:
        model = self.instance.model
        names = {ir.base_name(x.origin.name) for x in self.machine.named_actions[reported.name]}
        actions = tuple(x for x in model.actions if ir.base_name(x.name) in names)
        return not used_sizes(actions, dict(model.defs)).isdisjoint(self._sizing.bounds)

    def resize(self, bounds: Bounds) -> WatchedSpec:
        sizing = self._sizing._replace(bounds={**self._sizing.bounds, **bounds})
        resized = WatchedSpec(sizing, self._options)
        resized._first = self._first
        resized.omitted = self.omitted  # the one list that reports read
        known = {x.subject for x in self.omitted}
        self.omitted += [x for x in list_unevaluated(resized.instance) if x.subject not in known]
        return resized

    def is_member(self, value: Value, t: types.Type) -> bool:
        return types.is_member(value, t)

    def widen(self, state: State, initial: State) -> State:
        check_widening(self._first, self.instance)
        return widen_state(state, self._first, self.instance, initial)

    def _is_own(self, step: str, variable: str) -> bool:
        """Is it a variable of the process that takes the step?"""
        var = self.instance.vars[variable]
        return var.keyed and var.process == self.machine.named_actions[step][0].process

    def is_handler(self, action: Action) -> bool:
        return action.origin.receive is not None

    def list_ignoring(self, state: State, reported: ReportedStep) -> list[State]:
        actions = self.machine.named_actions[reported.name]
        given = dict(reported.arguments)
        if any(self.machine.ignores(state, action, given) for action in actions):
            return [state]
        if not reported.may_be_refused:
            return []
        return [x for action in actions for x in self.machine.list_refusing(state, action, given)]

    def list_late_steps(self, state: State, reported: ReportedStep) -> Iterator[tuple[State, Step]]:
        actions = self.machine.named_actions[reported.name] if KEPT in state else ()
        for action in {action.process: action for action in actions}.values():
            yield from self.machine.list_late_steps(state, action, dict(reported.arguments))

    def list_with_copy(self, state: State, reported: ReportedStep) -> Iterator[State]:
        for action in self.machine.named_actions[reported.name]:
            yield from self.machine.list_with_copy(state, action, dict(reported.arguments))

    def explain_disabled(
        self, presenter: Presenter, state: State, action: Action, reported: ReportedStep
    ) -> list[str]:
        reasons = super().explain_disabled(presenter, state, action, reported)
        if action.kind in ("crash", "stop"):
            reasons.append(FAULT_HINT)
        given = dict(reported.arguments)
        if self.is_handler(action) and any(self.machine.list_refusing(state, action, given)):
            reasons.append(REFUSAL_HINT.format(reported.name))
        return reasons

    def count_refusals(self) -> int:
        return self.machine.refusals.total()

    def steps_without_guards(self, state: State, reported: ReportedStep) -> Iterator[Step]:
        if reported.name not in self._unguarded:
            actions = [x.origin for x in self.machine.named_actions[reported.name]]
            instance = replace(self.instance, actions=tuple(map(_remove_guards, actions)))
            self._unguarded[reported.name] = ReceivingMachine(instance, self._sizing)
        return self._unguarded[reported.name].steps(state, None, dict(reported.arguments))

    def impose(self, state: State, observation: Observation) -> State | None:
        assert isinstance(observation, ObservedPart)
        name, path, value = observation
        if observation.look_up(state) is ...:
            return None
        whole = store(state[name], list(path), value)
        return {**state, name: whole} if types.is_member(whole, self.variables[name]) else None

    def present(self, key: str, names: Names) -> Presenter:
        """Returns a presenter that shows identities by the names that the code gave them."""
        by_sort: dict[str, tuple[str, ...]] = {self._sort: (key,)} if self._sort else {}
        for sort, name in names:
            by_sort[sort] = (*by_sort.get(sort, ()), name)
        machine = copy(self.machine)
        machine.instance = replace(self.instance, names=by_sort)
        return SpecPresenter(machine)

    def make_reference(self) -> SpecReference:
        return SpecReference(self.machine, self.machine.list_unchecked)

    def initial_states(self) -> Iterator[State]:
        # An identity that is a parameter, such as a leader, may be any of the code's names. So it
        # starts as any identity.
        return start_states(with_free_parameters(self.instance))

    def allows_none(self, t: types.Type) -> bool:
        return (
            self.allows_none(t.val) if isinstance(t, types.MapOf) else isinstance(t, types.Option)
        )

    def is_key(self, t: types.Type) -> bool:
        return self._sort is not None and is_key(t, self._sort)

    def is_terminal(self, state: State) -> bool:
        terminal = self.instance.terminal
        try:
            return terminal != TRUE and bool(self.machine.valuations.value(terminal, {}, state))
        except EvaluationError:
            return False

    def check_start(self, initial: Iterable[State]) -> None:
        if self._stuttering:
            self._stuttering.check_first_states(initial)

    def check_state(self, state: State) -> None:
        try:
            if self._stuttering:
                self._stuttering.check(state)
        except SharedStateError as error:
            raise LimitReached(error.text) from None


def _remove_guards(action: Transition) -> Transition:
    """A `discard` stays, since it says that the message has no effect."""
    first = next((s for s in action.body if isinstance(s, ir.Require) and s.span), None)
    kept = first if action.receive and action.receive.discard is not None else None
    body = tuple(s for s in action.body if s is kept or not isinstance(s, ir.Require))
    return replace(action, body=body)


class ObservedPart(NamedTuple):
    """The reported value of a variable, or of a part of it, which a state must have."""

    variable: str
    path: tuple[Value, ...]  # indices of maps; for a set, the last may be an element
    value: Value

    def fits(self, state: State) -> bool:
        return bool(self.look_up(state) == self.value)

    def describe(self, presenter: Presenter) -> str:
        return " = ".join(self._format(presenter, self.value))

    def contrast(self, presenter: Presenter, state: State) -> tuple[str, str, str]:
        """Returns three texts: the place, such as `status[a]`, its value in the state, and the
        reported value."""
        place, expected, actual = self._format(presenter, self.look_up(state), self.value)
        return place, expected, actual

    def look_up(self, state: State) -> Value:
        value = state[self.variable]
        try:
            for index in self.path:
                value = index in value if isinstance(value, frozenset) else value[index]
        except KeyError:  # it is beyond a bound
            return ...
        return value

    def _format(self, presenter: Presenter, *values: Value) -> list[str]:
        """The place, and some values for it."""
        place = self.variable
        t = presenter.machine.variables[place]
        for index in self.path:
            place += f"[{presenter.format_value(index)}]"
            t = t.val if isinstance(t, types.MapOf) else types.BOOL
        return [place, *("absent" if x is ... else presenter.format_value(x, t) for x in values)]


class ValueReader(PlainReader):
    """Reads the Python values of one report at a time.

    Identities are interchangeable, so a name that is new for a key gets the next unused one.
    """

    def __init__(self, instance: Instance, sort: str | None, can_grow: bool) -> None:
        super().__init__(Display(instance))
        self.instance = instance
        self.sort = sort
        self._can_grow = can_grow
        self.begin("", {})

    def begin(self, key: str, names: Names) -> None:
        self.key = key
        self.names: Mapping[tuple[str, str], Id] = names
        self.has_read_key = False  # has a value of this report named the key?

    def observe(
        self,
        variable: str,
        path: tuple[Value, ...],
        t: types.Type,
        value: Any,
        arguments: list[tuple[types.Type, Value]],
        actor: Value = None,
    ) -> list[ObservedPart]:
        """Returns the parts of the state that a reported value gives.

        `t` is the type of the part of `variable` at `path`, and `arguments` are those of the step,
        with their types. The subject of the step is the `actor`, if the variable is its own. With
        the subject `a`:

            for a map, "paid"           the path (a,) has the value paid
            for a map, {"a": "paid"}    the same; each item of a dict gives an entry
            for a set, True             the path (a,) has the value True: `a` is a member

        Maps of maps are followed down. Any other value is that of the whole part.
        """
        if value is ...:  # the code leaves this value open
            return []
        if isinstance(t, types.Set) and is_bool(value):
            return [ObservedPart(variable, (*path, self._subject(t.elem, arguments)), bool(value))]
        if not isinstance(t, types.MapOf):
            return [ObservedPart(variable, path, self.read(t, value))]
        if isinstance(value, Mapping) and self._lists_entries(t, value):
            entries = [(self.read(t.key, index), entry) for index, entry in value.items()]
        else:
            entries = [(self._subject(t.key, arguments) if actor is None else actor, value)]
        observed = []
        for index, entry in entries:
            may_grow = self._can_grow and type(index) is int and not types.is_sparse(t)
            if not (may_grow or types.is_member(index, t.key)):
                raise UnreadableValue(f"{index} is not of type {types.show(t.key)}")
            observed += self.observe(variable, (*path, index), t.val, entry, arguments)
        return observed

    def _lists_entries(self, t: types.MapOf, value: Mapping[Any, Any]) -> bool:
        """Does a dict list entries of the map, rather than being the value of one entry?

        For a map over the keys, it does if it has just this key. For another map it does, unless
        the entries are records and it has exactly their fields.
        """
        if self.sort and is_key(t.key, self.sort):
            return [name_of(index) for index in value] == [self.key]
        entry = t.val.elem if isinstance(t.val, types.Option) else t.val
        return not (isinstance(entry, types.Record) and value.keys() == dict(entry.fields).keys())

    def _subject(self, t: types.Type, arguments: list[tuple[types.Type, Value]]) -> Value:
        """Returns what a step is about: its key, or its only argument of the type `t`."""
        if self.sort and is_key(t, self.sort):
            return Id(self.sort, 0)
        matching = {value for given, value in arguments if given == t}
        if len(matching) != 1:
            raise UnreadableValue(
                f"the step does not say for which {types.show(t)} this value is",
                "pass a dict for a map, and a set for a set",
            )
        return matching.pop()

    def list_names(self, t: types.Type) -> Mapping[str, Value] | None:
        # A sort has no fixed names: `read_identity` assigns them as they come.
        return None if isinstance(t, types.Sort) else super().list_names(t)

    def read_identity(self, t: types.Sort, given: Any) -> Id:
        sort = t.name
        name = name_of(given)
        if sort == self.sort:
            self.has_read_key = True
            if name != self.key:
                raise UnreadableValue(f"{name} is another {sort} than {self.key}")
            return Id(sort, 0)
        if (sort, name) not in self.names:
            used = sum(identity.sort == sort for identity in self.names.values())
            if used >= self.instance.sorts[sort]:
                hint = f'raise it with `sizes={{"{sort}": {2 * used}}}`'
                if self.sort is None:
                    hint += f', or check each by itself with `per="{sort}"`'
                raise UnreadableValue(
                    f"{name} would be {sort} number {used + 1}, but the size of {sort} is {used}",
                    hint,
                )
            self.names = {**self.names, (sort, name): Id(sort, used)}
        return self.names[sort, name]
