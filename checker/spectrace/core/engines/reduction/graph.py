"""Builds the graph of local states of each process, which `--reduce` then minimises (classes.py).

A *local state* is the values of one process's own variables. Its steps are listed by running the
process's actions, as local.py has isolated them, in a global state whose other variables keep their
initial values. Of the processes of a symmetric sort only the first, `me`, is explored; the others
are its *copies*, and send its messages with the identities exchanged.

The processes are explored together: each may receive any message that some process can send, in any
order and any number of times. This over-approximates the protocol, but leaves out messages that are
never sent. So each process has an inbox that only grows, and every local state is tried with every
message in it, until no new state or message appears.

Most actions use few variables, so an action runs only once for each combination of their values:
`on Vote` has the same steps whatever the log holds. To make that cheap, the values of each variable
are numbered, and the *code* of a local state is an integer with a field for each number.

A *fault* of a step is an evaluation error. Such a step is an edge without a target. A message is a
`Rec`. A *note* is a pseudo-message that stands for an assignment to a ghost variable, and has the
local values that it reads. Notes appear on edges, so that states with different ones are not
merged, but no process receives them.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Callable, Hashable, Iterable, Iterator, Sequence
from dataclasses import dataclass, field, replace
from itertools import islice, product
from typing import Any, NamedTuple, cast

from spectrace.core.engines.python.compiled import CompiledAction, CompiledInstance
from spectrace.core.engines.reduction.effects import describe_effect
from spectrace.core.engines.reduction.local import IsolatedProcess
from spectrace.core.engines.reduction.renaming import exchange
from spectrace.core.spec.semantics.initial import initial_states
from spectrace.core.spec.semantics.interpreter import EvaluationError, State
from spectrace.core.spec.typed.capacities import Capacity
from spectrace.core.spec.typed.instance import Instance
from spectrace.core.spec.typed.reduction import Local
from spectrace.core.spec.typed.symmetry import with_free_parameters
from spectrace.core.spec.typed.traversal import (
    assigned_variables,
    expressions_of,
    reads,
    statements,
)
from spectrace.core.spec.typed.types import Sort, Type, card, children, values
from spectrace.core.spec.typed.values import Bag, Map, Rec, Sparse, Value

# the action and its choices, the sent messages, the next state (None: a fault)
RawStep = tuple[tuple[Any, ...], Sequence[Rec], State | None]
# A process is not reduced beyond these limits:
MAX_LOCAL = 60_000  # local states
MAX_CONTENTS = 4096  # messages of a kind that may arrive with any content
MAX_STEPS = 500_000  # runs of actions, and other work that takes as long
# In steps, with the later stages of the analysis:
STATE_COST = 16
EDGE_COST = 1 / 2
MESSAGE_COST = 1 / 32  # for each state that is offered it
FIELD_BITS = 16  # of a code; a variable has at most as many values as there are states


class LocalStep(NamedTuple):
    """What happens on an edge of a local state graph."""

    action: tuple[Any, ...]  # its name and its choices
    received: Rec | None
    sent: frozenset[Rec]  # including the notes for ghost updates (local.py)
    effect: Hashable  # the number and order of the sends, where they matter (effects.py)

    @property
    def label(self) -> Hashable:
        """What the steps of merged states must share, besides `sent` and the target's class."""
        return self.action, self.received, self.effect


@dataclass
class LocalGraph:
    """The local states of one process, and its steps.

    `states`, `edges` and `discarded` are indexed by the number of a state. `discarded` has the
    messages for which a handler's `discard` condition, which removes them from the network, is true
    (True) or faults (False). An edge has the number of its step, and its target or -1 for a fault.
    """

    process: IsolatedProcess
    identities: list[Value]  # of the process and its symmetric copies
    states: list[Local] = field(default_factory=list)
    steps: dict[LocalStep, int] = field(default_factory=dict)  # numbered in their order
    edges: list[list[tuple[int, int]]] = field(default_factory=list)
    discarded: list[dict[Rec, bool]] = field(default_factory=list)
    starts: int = 0  # the number of initial states, which come first in `states`

    @property
    def me(self) -> Value:
        return self.identities[0]

    @property
    def sent(self) -> frozenset[Rec]:
        """All messages that the process or a symmetric copy may send."""
        return self.add_copies(frozenset(m for step in self.steps for m in step.sent))

    def add_copies(self, messages: frozenset[Rec]) -> frozenset[Rec]:
        """Adds to messages of the process the corresponding ones of its symmetric copies."""
        return messages.union(*(map(exchange(self.me, x), messages) for x in self.identities[1:]))


class TooManyLocalStates(Exception):
    """A process exceeds the limit on local states, steps or message contents."""

    def __init__(self, process: str, why: str) -> None:
        super().__init__(why)
        self.process = process


class TooManySteps(TooManyLocalStates):
    """A larger budget might suffice."""


def explore_processes(
    instance: Instance,
    processes: list[IsolatedProcess],
    unknown: set[str],
    budget: int | None = None,
) -> list[LocalGraph]:
    """Returns the graphs of these processes. Raises TooManyLocalStates.

    A kind of process with several identities has one graph if they are symmetric, and else one for
    each.

    `unknown`: kinds of messages that may arrive with any content.
    `budget`: the steps for all graphs of a kind of process together, in place of MAX_STEPS each.
    """
    first = next(initial_states(instance), None)
    if first is None:
        return []
    base = _without_faults(instance, first)
    explorers = [
        explorer
        for process in processes
        for explorer in _make_explorers(instance, process, base, budget)
    ]
    offered = set[Rec]()

    def send(messages: Iterable[Rec]) -> None:
        for message in messages:
            if message not in offered:
                offered.add(message)
                for explorer in explorers:
                    explorer.offer(message)

    for kind in sorted(unknown):
        receivers = [explorer for explorer in explorers if kind in explorer.handled]
        if receivers:
            send(_list_contents(instance, kind, receivers[0].graph.process.name))
    while any(explorer.advance(send) for explorer in explorers):
        pass
    return [explorer.graph for explorer in explorers]


def _without_faults(instance: Instance, state: State) -> State:
    """Returns the state with no process marked as stopped or Byzantine, which would block steps.

    Here "fault" means such a failure of a process, which the checker tracks in hidden variables.
    """
    fault_sets = [
        v.name
        for v in instance.vars.values()
        if v.hidden == "fault" and isinstance(state[v.name], frozenset)
    ]
    return {**state, **dict.fromkeys(fault_sets, frozenset())}


def _list_contents(instance: Instance, kind: str, receiver: str) -> Iterator[Rec]:
    """All messages of a kind. Raises TooManyLocalStates."""
    full = instance.messages[kind].full
    if card(full) > MAX_CONTENTS:
        raise TooManyLocalStates(
            receiver, f"{receiver} can receive {kind} with any of {card(full):,} contents"
        )
    return (Rec(kind, x) for x in product(*(list(values(t)) for _, t in full.fields)))


def _make_explorers(
    instance: Instance, process: IsolatedProcess, base: State, budget: int | None
) -> Iterator[_ProcessExplorer]:
    """One explorer for each process of this kind; symmetric processes share one."""
    messages = {**instance.messages, **process.notes}
    actions = (*process.actions, *process.discards)
    compiled = CompiledInstance(
        replace(
            instance, actions=actions, properties=(), temporal=(), bound=None, messages=messages
        ),
        log=True,
    )
    starts = _list_starts(instance, process)
    groups: list[list[Value]]
    if process.identity is None:
        groups = [[None]]
    elif isinstance(process.identity, Sort):
        groups = [list(values(process.identity))]
    else:
        groups = [[identity] for identity in values(process.identity)]
    peers: list[_ProcessExplorer] = []
    for identities in groups:
        explorer = _ProcessExplorer(
            instance, LocalGraph(process, identities), compiled, base, starts
        )
        # A small budget is divided evenly, so that it fails early. A large one is shared, since
        # numbered processes may differ widely, as when only two of them propose.
        if budget is not None and budget > MAX_STEPS:
            explorer.max_steps = budget
            explorer.peers = peers
            peers.append(explorer)
        elif budget is not None:
            explorer.max_steps = budget // len(groups)
        yield explorer


def _list_starts(instance: Instance, process: IsolatedProcess) -> list[State]:
    """The initial values of the variables of a process. Raises TooManyLocalStates."""
    # One process represents all, so it may or may not be the value of an identity parameter.
    instance = with_free_parameters(instance)
    # Keep only the process's variables, and those that their initial values read, transitively.
    names = set[str]()
    worklist = list(process.variables)
    while worklist:
        name = worklist.pop()
        if name not in names:
            names.add(name)
            worklist += reads(instance.vars[name].init)
    restricted = replace(
        instance, vars={name: v for name, v in instance.vars.items() if name in names}
    )
    states = list(islice(initial_states(restricted), MAX_LOCAL + 1))
    if len(states) > MAX_LOCAL:
        raise TooManyLocalStates(
            process.name, f"{process.name} has more than {MAX_LOCAL:,} initial states"
        )
    return states


def _grows(t: Type) -> bool:
    """Whether the type contains a collection without a declared capacity.

    In isolation it may grow without bound, as only the other processes keep it small, and steps
    cost more as it grows.
    """
    return isinstance(getattr(t, "cap", None), Capacity) or any(map(_grows, children(t)))


def _longest_collection(value: Value) -> int:
    """The number of elements in the longest collection inside a value."""
    if isinstance(value, tuple | frozenset | Bag):
        return max([len(value), *map(_longest_collection, value)])
    parts: Iterable[Value]
    if isinstance(value, Rec):
        parts = value.values
    elif isinstance(value, Map):
        parts = value.image() if isinstance(value, Sparse) else value.values()
    else:
        return 0
    return max(map(_longest_collection, parts), default=0)


@dataclass
class _Outcomes:
    """The steps of an action for some values of its variables, with the messages tried so far."""

    # The number of each step, and the fields of these variables after it, or -1 for a fault. For a
    # `discard` condition, the number is that of the message in the inbox.
    steps: list[tuple[int, int]] = field(default_factory=list)
    ends: list[int] = field(default_factory=lambda: [0])  # the length of `steps` after n messages


class _CachedAction:
    """An action of one process, the messages that it can receive, and its outcomes by code."""

    def __init__(self, step: CompiledAction, variables: Sequence[str], is_discard: bool) -> None:
        self.step = step
        self.is_discard = is_discard
        body = step.action.body
        read = {v for s in statements(body) for e in expressions_of(s) for v in reads(e)}
        used = read | assigned_variables(body)
        self.positions = [i for i, v in enumerate(variables) if v in used]
        self.mask = sum((1 << FIELD_BITS) - 1 << FIELD_BITS * i for i in self.positions)
        self.inbox: list[Rec | None] = [] if step.action.receive else [None]
        self.outcomes: defaultdict[int, _Outcomes] = defaultdict(_Outcomes)
        self.tried: list[int] = []  # for each state that was expanded, with how many messages


class _ProcessExplorer:
    """Builds the local state graph of one process, as messages arrive in its inbox.

    `compiled` has the process's actions, followed by its `discard` conditions in the form of
    actions. `base` is the global state into which each local state is put to run them. `starts` has
    the initial values of the process's variables.
    """

    def __init__(
        self,
        instance: Instance,
        graph: LocalGraph,
        compiled: CompiledInstance,
        base: State,
        starts: list[State],
    ) -> None:
        self.instance = instance
        self.graph = graph
        self.compiled = compiled
        self.base = base
        self.own = () if graph.me is None else (graph.me,)  # the argument for `self`, if any
        self.handled = {a.receive.message for a in graph.process.actions if a.receive}
        # for each symmetric copy, the function that swaps it with `me` in a message
        self.others = [exchange(graph.me, x) for x in graph.identities[1:]]
        variables = graph.process.variables
        self.actions = [
            _CachedAction(step, variables, i >= len(graph.process.actions))
            for i, step in enumerate(compiled.steps)
        ]
        self.values: list[list[Value]] = [[] for _ in variables]
        self.value_numbers: list[dict[Value, int]] = [{} for _ in variables]
        self.codes: list[int] = []  # of the graph's states
        self.number: dict[int, int] = {}  # the index of each code
        self.unsent: list[Rec] = []  # the messages of new steps
        self.count = 0.0  # steps so far, weighted by their cost
        self.max_steps = MAX_STEPS
        self.peers: list[_ProcessExplorer] = []  # they share `max_steps`
        self._count_of_peers = 0.0
        self.has_grown = False
        self.growing = [v for v in graph.process.variables if _grows(instance.vars[v].type)]
        for s in starts:
            self._add(self._encode(s, range(len(variables))))
        graph.starts = len(graph.states)

    def _encode(self, state: State, positions: Iterable[int]) -> int:
        """The fields of a code for the variables at these positions."""
        code = 0
        for i in positions:
            value = state[self.graph.process.variables[i]]
            # If the process has identities, each of its variables is a map from them to values.
            value = value[self.graph.me] if self.own else value
            number = self.value_numbers[i].setdefault(value, len(self.values[i]))
            if number == len(self.values[i]):
                self._check_size(number)
                self.values[i].append(value)
            code |= number << FIELD_BITS * i
        return code

    def _check_size(self, states: int) -> None:
        if states >= MAX_LOCAL:
            name = self.graph.process.name
            raise TooManyLocalStates(name, f"{name} has more than {MAX_LOCAL:,} local states")

    def _add(self, code: int) -> int:
        """Returns the number of a local state, which is added if it is new."""
        number = self.number.setdefault(code, len(self.codes))
        if number == len(self.codes):
            self._check_size(number)
            self.count += STATE_COST
            self.codes.append(code)
            mask = (1 << FIELD_BITS) - 1
            local = [x[code >> FIELD_BITS * i & mask] for i, x in enumerate(self.values)]
            self.graph.states.append(tuple(local))
            self.graph.edges.append([])
            self.graph.discarded.append({})
        return number

    def offer(self, message: Rec) -> None:
        """Adds a message to the inbox, if this process can receive it."""
        if message.name not in self.handled:
            return
        kind = self.instance.messages[message.name]
        # The values of a message are its payload, then its receiver and its sender if it has them.
        is_addressed = kind.to and self.own
        if not is_addressed or message.values[len(kind.payload.fields)] == self.graph.me:
            for action in self.actions:
                receive = action.step.action.receive
                if receive and receive.message == message.name:
                    action.inbox.append(message)

    def advance(self, send: Callable[[Iterable[Rec]], None]) -> bool:
        """Expands each state with the steps and messages not yet tried there.

        Returns whether there were any.
        """
        progressed = False
        self._count_of_peers = sum(peer.count for peer in self.peers if peer is not self)
        for number, _ in enumerate(self.codes):  # `_add` appends to this list
            for action in self.actions:
                if number == len(action.tried):
                    action.tried.append(0)
                if action.tried[number] < len(action.inbox):
                    progressed = True
                    self._expand(number, action)
            while self.unsent:
                message = self.unsent.pop()
                send([message, *(rename(message) for rename in self.others)])
        return progressed

    def _expand(self, number: int, action: _CachedAction) -> None:
        """Adds to a state the steps of an action with the messages that were not tried there."""
        code = self.codes[number]
        outcomes = action.outcomes[code & action.mask]
        if len(outcomes.ends) <= len(action.inbox):
            self._complete(outcomes, action, self.graph.states[number])
        steps = outcomes.steps[outcomes.ends[action.tried[number]] :]
        messages = len(action.inbox) - action.tried[number]
        action.tried[number] += messages
        if action.is_discard:
            self.graph.discarded[number] |= {cast(Rec, action.inbox[i]): x >= 0 for i, x in steps}
        elif steps:
            rest = code & ~action.mask
            edges = [(step, self._add(rest | new) if new >= 0 else -1) for step, new in steps]
            self.graph.edges[number] += edges
        self._count_steps(EDGE_COST * len(steps) + MESSAGE_COST * messages)

    def _complete(self, outcomes: _Outcomes, action: _CachedAction, local: Local) -> None:
        """Runs an action with the messages that `outcomes` lacks."""
        state = dict(self.base)
        size = 0
        for i in action.positions:
            name = self.graph.process.variables[i]
            state[name] = state[name].set(self.graph.me, local[i]) if self.own else local[i]
            if name in self.growing:
                size += _longest_collection(local[i])
        # Steps on long collections count as several, so that a collection that grows without bound
        # reaches MAX_STEPS early.
        weight = 1 + size * size // 4
        self.has_grown |= weight > 1
        for i in range(len(outcomes.ends) - 1, len(action.inbox)):
            self._count_steps(weight)
            message = action.inbox[i]
            for choices, sent, successor in self._list_steps(action.step, state, message):
                self._count_steps(weight)
                step = i if action.is_discard else self._number_step(choices, message, sent)
                fields = -1 if successor is None else self._encode(successor, action.positions)
                outcomes.steps.append((step, fields))
            outcomes.ends.append(len(outcomes.steps))

    def _number_step(
        self, action: tuple[Any, ...], received: Rec | None, sent: Sequence[Rec]
    ) -> int:
        step = LocalStep(action, received, frozenset(sent), describe_effect(self.instance, sent))
        count = len(self.graph.steps)
        number = self.graph.steps.setdefault(step, count)
        if number == count:
            # Only real messages are delivered; notes are not among the instance's.
            self.unsent += [m for m in sent if m.name in self.instance.messages]
        return number

    def _count_steps(self, more: float) -> None:
        self.count += more
        if self.count + self._count_of_peers <= self.max_steps:
            return
        name = self.graph.process.name
        if not self.has_grown:
            raise TooManySteps(
                name, f"{name} is too large to analyse (over {self.max_steps:,} transitions)"
            )
        variables = ", ".join(f"`{v}`" for v in self.growing)
        condition = f"if {name} receives messages repeatedly and in any order"
        raise TooManySteps(name, f"{variables} can grow too large {condition}")

    def _run(self, step: CompiledAction, state: State, message: Rec | None) -> Any:
        """Runs an action that has no choices. Raises EvaluationError.

        Returns (next state, sent messages), or if it is disabled, the number of the statement that
        disables it.
        """
        # The arguments of `run` are the state, the parameters, the fields and the sender of the
        # received message, and the function that makes choices, which is not needed here.
        receive = step.action.receive
        if receive is None or message is None:
            return step.run(state, self.own, (), None, None)
        fields = message.values[: len(receive.fields)]
        sender = message.values[-1] if receive.sender else None
        return step.run(state, self.own, fields, sender, None)

    def _list_steps(
        self, step: CompiledAction, state: State, message: Rec | None
    ) -> Iterable[RawStep]:
        action = step.action
        # Choices and parameters besides `self` have to be enumerated; else one run is enough.
        if step.chooses or len(action.params) > len(self.own):
            given = {"self": self.graph.me} if self.own else {}
            outcomes = self.compiled.successors(action, state, given, message)
            return (((action.name, x.choices), x.sent, x.state) for x in outcomes)
        try:
            result = self._run(step, state, message)
        except EvaluationError:
            return [((action.name,), (), None)]
        return [] if isinstance(result, int) else [((action.name,), result[1], result[0])]
