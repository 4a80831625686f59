"""Validates a behaviour that is given as a sequence of states: ITF, or a trace of TLC.

Each state must follow from the one before by the action it names, or by any action. If the
behaviour loops, the step back must be possible, too, or change nothing. Variables that a file
leaves out are not compared; then several states of the spec may match one of the file.

ITF, the Informal Trace Format, is the JSON that Apalache, Quint and spectrace write. Such a file is
checked by the search for logs: `ItfStates` presents each state as a line, and `ItfRules` replaces
the binding by rules that take one step and then compare all variables.

The `plans` of an `EventRule` are alternative sequences of steps. So `[[]]` takes no step, and
`[[item]]` takes one, by any of the item's actions. Its further fields are the comparisons before
the steps, those after them, and the settings of the initial state. Only `after` is used.
"""

from __future__ import annotations

import contextlib
from collections import defaultdict
from collections.abc import Iterator, Mapping
from dataclasses import replace
from operator import itemgetter
from typing import Any

from spectrace.core.interface.diagrams import (
    begins_log,
    behaviour_from_itf,
    is_trace,
    read_itf,
)
from spectrace.core.interface.errors import UsageError
from spectrace.core.interface.machine import Expression
from spectrace.core.interface.reports import Cause, NotChecked, Unchecked, Weight
from spectrace.core.interface.spec import Model, Var, ir
from spectrace.logs.compiled.steps import CompiledMachine
from spectrace.logs.events.binding import Binding, EventSection
from spectrace.logs.events.event import LogEvent
from spectrace.logs.events.expressions import FieldCompiler
from spectrace.logs.events.order import Ordering
from spectrace.logs.files.encodings import DAMAGED
from spectrace.logs.files.lines import Log, LogLine
from spectrace.logs.spec.rules import SpecRules
from spectrace.logs.spec.search import SpecSearch
from spectrace.logs.spec.validation import SpecValidation
from spectrace.logs.validation.explanation import read_instance
from spectrace.logs.validation.plans import ActionCall, PlanItem
from spectrace.logs.validation.rules import (
    DecodedEvent,
    EventRule,
    StateComparison,
)

MAX_FIRST_LINE = 1 << 20  # bytes of the first line to inspect


def is_itf(log: Log) -> bool:
    """Is the file one JSON object with a list of states, or a trace of TLC?"""
    with contextlib.suppress(*DAMAGED), log.open() as f:
        # The first line is that of a log, and more follows it.
        if begins_log(f.readline(MAX_FIRST_LINE)) and f.read(64).strip():
            return False  # it is a log of lines; no need to read the rest
    name = log.path.name.removesuffix(".gz")
    return name.endswith((".itf.json", ".itf")) or is_trace(log.bytes(), name.endswith(".json"))


class ItfRules(SpecRules):
    """Rules that read each state as an event: a step, after which the variables must be equal.

    `first` is for the initial state and takes no step. `named` has a rule for each action, and
    `any` is for a state that names none or an unknown one.
    """

    def __init__(self, file: ItfValidation) -> None:
        instance = file.instance
        instance.model.require_network(CompiledMachine.networks, "the validation of an ITF trace")
        super().__init__(CompiledMachine(instance), file.binding, FieldCompiler())
        self.states = states = file.states
        self.loop = file.loop
        name_in_file = {v: n for n, v in file.names.items()}
        vars = [v for v in instance.vars.values() if any(v.name in s for s in states)]
        self.comparisons = {
            v.name: self._comparison(v, name_in_file.get(v.name, v.name)) for v in vars
        }
        after = list(self.comparisons.values())
        self.first = EventRule(
            EventSection("the initial state"), lambda _: True, [[]], [], after, []
        )
        self.any = self._step("a step", list(self.machine.actions), after)
        self.step_or_stutter = replace(self.any, plans=[*self.any.plans, []])  # or no step
        actions = dict.fromkeys(a.name for a in self.machine.actions)
        self.named = {
            n: self._step(ir.base_name(n), [a for a in self.machine.actions if a.name == n], after)
            for n in actions
        }
        alike = defaultdict[str, list[Any]](list)
        for action in self.machine.actions:
            for name in {_normalise(action.name), _normalise(action.name.partition("#")[0])}:
                alike[name].append(action)
        self.alike = {n: self._step(ir.base_name(x[0].name), x, after) for n, x in alike.items()}
        self.unknown: dict[str, str] = {}  # the names of no action, each with its first place
        self.kinds = [self.first, self.any]

    def _comparison(self, v: Var, name: str) -> StateComparison:
        """Returns the comparison of a variable with the field `name` of a state in the file."""
        read = Expression(
            lambda state, *_: state[v.name], v.type, frozenset(), ir.Read(v.type, v.name)
        )
        return StateComparison(v.name, read, name, itemgetter(name))

    def _step(self, name: str, actions: list[Any], after: list[StateComparison]) -> EventRule:
        item = PlanItem(tuple(ActionCall(a, {}, ()) for a in actions))
        return EventRule(EventSection(name), lambda _: True, [[item]], [], after, [])

    def kind(self, e: LogEvent) -> EventRule:
        """Returns the rule for a state. `e.seq` is its number, and `loop` where the loop begins."""
        if e.seq == 0:
            return self.first
        is_in_loop = self.loop is not None and e.seq > self.loop
        if is_in_loop and self.states[e.seq] == self.states[e.seq - 1]:
            return self.step_or_stutter  # a behaviour that never ends may stutter
        meta = e.data.get("#meta")
        named = meta.get("action") if isinstance(meta, dict) else None
        action = named or e.data.get("mbt::actionTaken")  # as Quint calls it
        name = str(action).rsplit("::", 1)[-1]  # Quint may qualify it, as in `module::action`
        rule = self.named.get(name) or self.alike.get(_normalise(name))
        if action and not rule:
            self.unknown.setdefault(name, e.place)
        return rule if action and rule else self.any

    def decode(self, e: LogEvent, kind: EventRule) -> DecodedEvent:
        """Returns a state as an event that compares the variables which the file gives for it.

        The event has no names, no comparisons before it, and says nothing about messages.
        """
        seen = self.states[e.seq]
        after = [(x, seen[name]) for name, x in self.comparisons.items() if name in seen]
        return DecodedEvent(e, kind, {}, [], after, None, None, [])


def _normalise(name: str) -> str:
    """Other languages spell `on Vote` as `onVote` or `on_vote`."""
    return "".join(filter(str.isalnum, name)).casefold()


class ItfStates(Log):
    """The states of an ITF file as lines numbered from 0, then that to which a loop returns."""

    def __init__(self, log: Log) -> None:
        vars(self).update(vars(log))  # it is the same file, with other lines
        self.data = read_itf(log.bytes(), log.name)
        self.back: int | None = None  # the number of the state to which the loop returns

    def __iter__(self) -> Iterator[LogLine]:
        for n, s in enumerate(self.data["states"]):
            yield LogLine(f"{self.name}, state", n, s)
        if self.back is not None:  # omit the action that first reached this state
            state = self.data["states"][self.back]
            again = {k: v for k, v in state.items() if not k.startswith(("#", "mbt::"))}
            yield LogLine(f"{self.name}, from the last state back to state", self.back, again)


def _with_variables_of_file(model: Model, data: dict[str, Any]) -> Model:
    """Returns the model in which a message type has its own variable if it has one in the file.

    The messages of a set network are stored in one variable, or in one for each type. In a network
    with a capacity, that depends on the sizes that `check` guessed for its fields.
    """
    if model.network.kind != "set" or model.network.capacity is None:
        return model
    from spectrace.core.interface.diagrams import identifier

    in_file = {name for state in data["states"] for name in state}
    messages = dict(model.messages)
    for name, message in model.messages.items():
        variable = f"sent {name}"
        if variable in in_file or identifier(variable) in in_file:
            # A message type with a capacity of its own always gets its own variable.
            messages[name] = replace(message, cap=model.network.capacity)
    return replace(model, messages=messages)


class ItfValidation(SpecValidation):
    """Validates one ITF file against one spec.

    `states` has the decoded states, `names` maps the file's variables to the spec's, and `loop` is
    the number of the state to which the last one returns, or None.
    """

    compares_states = True

    def __init__(
        self, model: Model, log: Log, instance: str | None, sizes: Mapping[str, Any] | None = None
    ) -> None:
        states = ItfStates(log)
        meta = states.data.get("#meta")
        named = meta.get("instance") if isinstance(meta, dict) else None
        binding = read_instance(states.data, log.name)
        if binding is None:
            self.has_variables_of_check = True
            name = named if named in model.instances else next(iter(model.instances), None)
            model = _with_variables_of_file(model, states.data)
            binding = Binding(log.name, "", name)
        binding.event = [EventSection("state")]
        binding.sizes |= sizes or {}
        super().__init__(model, binding, [states], instance)
        if not states.data["states"]:
            raise UsageError(f"{log.name} has no states")
        try:
            self.states, self.names, loop = behaviour_from_itf(self.instance, states.data)
        except UsageError as why:
            raise UsageError(f"{log.name}: {why.text}", why.hint) from None
        if (empty := next((n for n, s in enumerate(self.states) if not s), None)) is not None:
            in_file = dict.fromkeys(k for s in states.data["states"] for k in s if k[:1] != "#")
            what = "there is nothing to compare"
            if any(self.states):
                what = f"state {empty} has no variable of the spec"
            raise UsageError(
                f"{log.name}: {what}: its variables are {', '.join(in_file) or 'none'}; "
                f"{model.name} has {', '.join(self.instance.vars)}"
            )
        # The step that closes the loop is checked as one more state.
        self.loop = states.back = loop
        if loop is not None:
            self.states.append(self.states[loop])

    def _make_search(self, order: Ordering, thorough: bool) -> SpecSearch:
        return SpecSearch(ItfRules(self), order, thorough)

    def list_omissions(self, search: SpecSearch) -> Iterator[NotChecked]:
        yield from super().list_omissions(search)
        assert isinstance(search.rules, ItfRules)
        reason = f"{self.name} has no action of this name, so any step is accepted for it"
        for name, place in search.rules.unknown.items():
            remedy = "name it as the spec does"
            yield NotChecked(
                Unchecked.ACTION, name, reason, remedy, Weight.REMARK, Cause.ASSUMED, place
            )
