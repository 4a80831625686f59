"""Lets `spectrace drive --replay` test a user's code against a recorded run of `spectrace run`.

`drive` asks a state machine for the steps that the spec allows, has a *driver* (the user's adapter)
perform one on the code under test, and checks that the code has done one of them. A cluster runs at
sizes where the steps from a state cannot be listed, so this machine offers only the next recorded
one. But the code need not decide as the run did. So the machine also offers every other outcome of
what the code decides, and the *outputs*, which are the actions that the code takes by itself.

The hidden variable PROGRESS has the number of the next recorded step of each node, which lets one
node get ahead by itself. Suppose that the steps 0, 1, 2 belong to the nodes A, B, A:

    PROGRESS = {0, 1}   step 0 is offered
    PROGRESS = {2, 1}   step 1 is offered; if step 2 is an output, A may also take it first

Messages come from the record, not from the state, so the record can be followed only while each
step sends what the recorded one did. After any other step PROGRESS is empty: no further input is
offered, and the replay is inconclusive.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection, Iterator, Mapping
from contextlib import suppress
from dataclasses import replace
from itertools import chain, islice

from spectrace.core.interface.errors import UsageError
from spectrace.core.interface.loading import locating_errors
from spectrace.core.interface.machine import Action, Call, Step, TooManyOpenValues
from spectrace.core.interface.spec import (
    MESSAGE_FAULTS,
    Id,
    Model,
    Rec,
    State,
    Transition,
    Value,
    hidden_var,
    ir,
    types,
)
from spectrace.logs.compiled.steps import MAX_VALUES, CompiledMachine
from spectrace.logs.files.lines import Log
from spectrace.logs.files.records import is_record
from spectrace_impl.records.behaviour import RecordedBehaviour
from spectrace_impl.records.follower import TakenStep
from spectrace_impl.records.itf import read_itf_of_run

PROGRESS = "progress in the record"


def open_record(model: Model, file: str, has_own_sizes: bool) -> RecordedMachine | None:
    """The machine for a file that `spectrace run` has written; None for another. Raises UsageError.

    has_own_sizes: the user has chosen an instance, in which an ITF file is read like any other.
    """
    log = Log(file)
    with locating_errors(model, given=True):
        if not is_record(log):
            behaviour = None if has_own_sizes else read_itf_of_run(model, log)
        elif has_own_sizes:
            raise UsageError(f"{file} has its own instance, sizes and faults", "leave them out")
        else:
            behaviour = RecordedBehaviour(model, log)
    if behaviour is None:
        return None
    result = behaviour.result
    with locating_errors(model, given=True):
        result.instance.model.require_network(CompiledMachine.networks, "a driver")
    if result.rejected and result.rejected.about != "property":
        raise UsageError(
            f"{result.place}: {result.rejected.reasons[0]}", "see `spectrace validate`"
        )
    if result.is_partial:
        raise UsageError(f"{file} does not begin with its run, so no code can start where it does")
    return RecordedMachine(behaviour)


class RecordedMachine(CompiledMachine):
    """The spec, restricted to the steps of one recorded run and their alternatives.

    The caller sets `outputs` and `dictated` before the first step.
    """

    def __init__(self, behaviour: RecordedBehaviour) -> None:
        self.recorded = steps = behaviour.steps
        # By the number of a step: the client's request that has caused it, and the read-only
        # requests just before it.
        self.causes = behaviour.causes
        self.reads = behaviour.reads
        self._different_reads = list(dict.fromkeys(chain(*self.reads.values())))
        self.rejection = behaviour.result.rejected  # the violation with which the run has ended
        self.outputs: Collection[Action] = ()  # the actions that the code takes by itself
        self.dictated: Mapping[Action, Collection[str]] = {}  # the arguments that it is given
        instance = behaviour.result.instance
        written = [action for action in instance.actions if action.kind not in ("start", "restart")]
        transitions = list(dict.fromkeys([*written, *(step.action for step in steps)]))
        # Going backwards, `first` ends as each node's first step. The number `len(steps)` means
        # that a node has no step left.
        first: dict[str, int] = {}  # by node
        self._following = {}  # for each step, the next one of the same node
        for number, line in reversed(list(enumerate(behaviour.lines))):
            self._following[number] = first.get(line.data["node"], len(steps))
            first[line.data["node"]] = number
        at_start = tuple(first.values())
        progress = hidden_var(PROGRESS, types.Seq(types.Int(0, len(steps))), at_start, "network")
        variables = {**instance.vars, PROGRESS: progress}
        actions = tuple(map(_rename_restart, transitions))
        super().__init__(replace(instance, actions=actions, vars=variables), network_outside=True)
        self._action_of = dict(zip(transitions, self.actions))
        self.start = {**behaviour.states[0], PROGRESS: at_start}

    def initial_states(self, random: object = None) -> Iterator[State]:
        """Yields the initial state of the run, then the others in which the code may start."""
        yield self.start
        yield from super().initial_states()

    def list_identities(self) -> Iterator[Id]:
        """Yields the values of sorts in the run's initial state, arguments and choices."""
        values: list[Value] = [*self.start.values(), *(step.arguments for step in self.recorded)]
        values += [call.arguments for call in self._different_reads]
        while values:
            value = values.pop()
            if isinstance(value, Id):
                yield value
            elif isinstance(value, tuple | frozenset | Mapping):
                values.extend(value.items() if isinstance(value, Mapping) else value)

    def list_calls(self, state: State | None = None) -> list[Call]:
        """The recorded requests; in a state, only the reads and those that cause a next step."""
        steps = self.causes if state is None else state[PROGRESS]
        return [*self._different_reads, *(self.causes[n] for n in steps if n in self.causes)]

    def is_recorded(self, step: Step, number: int) -> bool:
        """Is a step the one with this number in the record, with all its choices?"""
        recorded = self.recorded[number]
        is_same_action = step.action is self._action_of[recorded.action]
        return is_same_action and step.arguments == recorded.arguments

    def distinct_steps(self, state: State, level: int = 1) -> Iterator[Step]:
        """Yields the outcomes of the next recorded step and of the outputs, with PROGRESS updated.

        Raises UsageError.
        """
        due = [n for n in state[PROGRESS] if n < len(self.recorded)]
        steps = self._list_recorded(state, self.recorded[min(due)]) if due else []
        for action in self.outputs:
            if action.kind == "handler":
                hint = "give the driver a method for it"
                raise UsageError(
                    f"a record cannot be replayed with `{action.name}` as an output", hint
                )
            steps += self._list_outcomes(state, action, {}, None)
        for step in steps:
            # `taken` is the recorded step that this one matches; None if it leaves the record.
            taken = min((n for n in due if self._matches(step, self.recorded[n])), default=None)
            progress = [self._following[n] if n == taken else n for n in state[PROGRESS]]
            if step.state is not None:
                step.state = {**step.state, PROGRESS: () if taken is None else tuple(progress)}
            yield step

    def _list_recorded(self, state: State, recorded: TakenStep) -> list[Step]:
        """Returns a recorded step in all variants that the code is free to choose."""
        action = self._action_of[recorded.action]
        if action in self.outputs:
            return []
        if action.kind in MESSAGE_FAULTS:
            ((_, message),) = recorded.arguments
            return [Step(action, recorded.arguments, state, received=message)]
        arguments = [(ir.base_name(name), value) for name, value in recorded.arguments]
        counts = Counter(name for name, _ in arguments)  # a choice in a loop has several values
        # A `result` with too many values to try, such as data, must be the recorded one.
        large = [name for name in action.parameters if types.card(action.types[name]) > MAX_VALUES]
        fixed = {"self", *self.dictated[action], *large}
        known = {name: value for name, value in arguments if name in fixed and counts[name] == 1}
        # A process can have several handlers for a message.
        alike = [a for a in self.actions if (a.name, a.process) == (action.name, action.process)]
        return [s for a in alike for s in self._list_outcomes(state, a, known, recorded.received)]

    def _list_outcomes(
        self, state: State, action: Action, known: Mapping[str, Value], message: Rec | None
    ) -> list[Step]:
        with suppress(TooManyOpenValues):
            steps = list(islice(self.steps(state, action, known, message=message), MAX_VALUES + 1))
            if len(steps) <= MAX_VALUES:
                return steps
        raise UsageError(
            f"at the sizes of this run, the code could take `{action.name}` in too many ways",
            "give the driver a method for it that takes its parameters and choices",
        )

    def _matches(self, step: Step, recorded: TakenStep) -> bool:
        """Does the same node take the same action, and send the same messages?"""
        action = self._action_of[recorded.action]
        return (
            (step.action.name, step.action.process) == (action.name, action.process)
            and dict(step.arguments).get("self") == dict(recorded.arguments).get("self")
            and step.sent == recorded.sent
        )


def _rename_restart(action: Transition) -> Transition:
    """Renames the restart of a node to a crash, which is how `check` and drivers know it."""
    if action.kind != "restart":
        return action
    return replace(action, name=f"crash {action.process}", kind="crash")
