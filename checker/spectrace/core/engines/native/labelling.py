"""Extends the actions of an instance, so that each successor says which step led to it.

The machine code of a spec writes only states. That suffices for a search, but drivers and
`state_space` need the *label* of every transition: its action, choices and messages (../labels.py).
Instead of changing the code generator, this module rewrites the spec, and successors.py compiles
the result. Every action also assigns its number, its parameters, choices and branches to extra
variables, and sends each message a second time, into an extra network. All of these are zero before
a step, so afterwards they hold exactly its label. An action with a parameter `r` gets this ending:

    "label action" := the number of the action
    "label 0" := r
    "label within bound" := the state constraint of the instance

An *arm* is a branch of an `if` or the body of a `for`. Each sets a flag when it runs, which also
tells whether the choices in it were made.

Few of these bit patterns differ, so each is decoded once.

A state that outgrows the capacities (the provisional sizes of packed values) is expanded by the
Python engine, which avoids converting the states that are already known.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Iterator, Mapping
from dataclasses import dataclass, field, replace

from spectrace.core.engines.labels import StepLabel
from spectrace.core.spec.typed import ir, types
from spectrace.core.spec.typed.instance import Instance, Transition, Var, hidden_var
from spectrace.core.spec.typed.operators.table import TRUE
from spectrace.core.spec.typed.values import Bag, Map, Rec, Value

PREFIX = "label "  # of the extra variables and messages; no name in a spec has a space
ACTION = f"{PREFIX}action"
WITHIN_BOUND = f"{PREFIX}within bound"

Block = tuple[ir.Stmt, ...]


@dataclass
class _ActionVariables:
    """The extra variables in which one action records its steps."""

    choices: list[tuple[str, str, str | None]] = field(default_factory=list)
    """For each parameter and choice: its name, its variable, and that of the arm that it is in."""
    received: list[str] = field(default_factory=list)
    """The variables of the received message's fields, and then of its sender."""
    arms: list[str] = field(default_factory=list)
    """The flag of each arm."""
    networks: dict[str, None] = field(default_factory=dict)
    """The extra networks into which it sends, as an ordered set."""
    used: Counter[types.Type] = field(default_factory=Counter)
    """How many variables of each type it has."""


class LabelledInstance:
    """Builds the extended `instance`, without bound and properties, and decodes its labels."""

    def __init__(self, original: Instance) -> None:
        self.original = original
        self.variables: dict[str, Var] = {}
        self._shared: dict[tuple[types.Type, int], str] = {}
        self._records = [_ActionVariables() for _ in original.actions]
        self._declare(ACTION, types.Int(0, len(original.actions)))
        self._declare(WITHIN_BOUND, types.BOOL)
        copies = {}
        for name, message in original.messages.items():
            copies[PREFIX + name] = replace(message, var=PREFIX + message.var)
            self._declare(PREFIX + message.var, original.vars[message.var].type)
        actions = tuple(self._extend(i, action) for i, action in enumerate(original.actions))
        self.instance = replace(
            original,
            vars=original.vars | self.variables,
            messages=original.messages | copies,
            actions=actions,
            properties=(),
            temporal=(),
            refinements=(),
            scenarios=(),
            terminal=TRUE,
            bound=None,
            view=(),
        )

    def _declare(self, name: str, t: types.Type) -> None:
        self.variables[name] = hidden_var(name, t, None, "label")

    def _allocate(self, record: _ActionVariables, t: types.Type) -> str:
        """Returns an extra variable that this action does not use yet. Other actions may."""
        key = (t, record.used[t])
        record.used[t] += 1
        if key not in self._shared:
            self._shared[key] = f"{PREFIX}{len(self._shared)}"
            self._declare(self._shared[key], t)
        return self._shared[key]

    def _extend(self, number: int, action: Transition) -> Transition:
        """Returns the action with the statements that record its label. `number` is its index."""
        # The assignments come last: the first one makes the engine copy the state.
        record = self._records[number]
        ending = [ir.Assign(ACTION, (), ir.Const(self.variables[ACTION].type, number))]
        for name, t in action.params:
            variable = self._allocate(record, t)
            record.choices.append((name, variable, None))
            ending.append(ir.Assign(variable, (), ir.Local(t, name)))
        receive = action.receive
        if receive:
            message = self.original.messages[receive.message]
            parts = list(zip(receive.fields, (t for _, t in message.payload.fields), strict=True))
            if message.sender:
                # The label needs the sender even if the handler has no name for it.
                sender = receive.sender or "from#label"
                receive = replace(receive, sender=sender)
                parts.append((sender, message.sender))
            for name, t in parts:
                record.received.append(self._allocate(record, t))
                ending.append(ir.Assign(record.received[-1], (), ir.Local(t, name)))
        ending.append(ir.Assign(WITHIN_BOUND, (), self.original.bound or TRUE))
        body = (*self._extend_block(action.body, record, None), *ending)
        return replace(action, body=body, receive=receive)

    def _extend_block(self, body: Block, record: _ActionVariables, arm: str | None) -> Block:
        """Returns a block that also records its choices and messages, and sets the flag `arm`."""
        block: list[ir.Stmt] = []
        ending: list[ir.Stmt] = [ir.Assign(arm, (), TRUE)] if arm else []
        for statement in body:
            if isinstance(statement, ir.Choose):
                variable = self._allocate(record, statement.type)
                record.choices.append((statement.name, variable, arm))
                ending.append(ir.Assign(variable, (), ir.Local(statement.type, statement.name)))
            elif isinstance(statement, ir.Send):
                record.networks[PREFIX + self.original.messages[statement.message].var] = None
                block.append(replace(statement, message=PREFIX + statement.message))
            elif isinstance(statement, ir.IfStmt):
                then = self._extend_arm(statement.then, record)
                orelse = self._extend_arm(statement.orelse, record)
                statement = replace(statement, then=then, orelse=orelse)
            elif isinstance(statement, ir.For):
                statement = replace(statement, body=self._extend_arm(statement.body, record))
            block.append(statement)
        return (*block, *ending)

    def _extend_arm(self, body: Block, record: _ActionVariables) -> Block:
        arm = self._allocate(record, types.BOOL)
        record.arms.append(arm)
        return self._extend_block(body, record, arm)

    def read_label(self, read: Callable[[str], Value]) -> StepLabel:
        """The label in a successor, given the values of its extra variables."""
        number = read(ACTION)
        record = self._records[number]
        choices = tuple(
            (name, read(variable))
            for name, variable, arm in record.choices
            if arm is None or read(arm)
        )
        received = None
        if receive := self.original.actions[number].receive:
            message = self.original.messages[receive.message]
            values = [read(variable) for variable in record.received]
            if message.to:
                # The receiver stands between the fields and the sender. It is not recorded, since
                # it is the process that takes the step.
                values.insert(len(receive.fields), dict(choices).get("self", message.receiver))
            received = Rec(message.name, tuple(values))
        sent = tuple(m for network in record.networks for m in _list_messages(read(network)))
        branches = tuple(map(read, record.arms))
        return StepLabel(number, choices, received, sent, not read(WITHIN_BOUND), branches)


def _list_messages(network: Value) -> Iterator[Rec]:
    """Yields the messages in a network: a map of fifo channels, a bag or a set."""
    if isinstance(network, Map):
        channels: Mapping[Value, tuple[Rec, ...]]
        for channels in network.values():
            for queue in channels.values():
                yield from queue
    elif isinstance(network, Bag):
        for message in network:
            yield from [message] * network[message]
    else:
        yield from network
