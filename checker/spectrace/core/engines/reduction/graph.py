"""Builds the graph of local states of each process, which `--reduce` then minimises (classes.py).

A *local state* is the values of one process's own variables. Its steps are listed by running the
process's actions, as local.py has isolated them, in a global state whose other variables keep their
initial values. Of the processes of a symmetric sort only the first, `me`, is explored; the others
are its *copies*, and send its messages with the identities exchanged.

The processes are explored together: each may receive any message that some process can send, in any
order and any number of times. This over-approximates the protocol, but leaves out messages that are
never sent. So each process has an inbox that only grows, and every local state is tried with every
message in it, until no new state or message appears.

A *fault* of a step is an evaluation error. Such a step is an edge without a target. A message is a
`Rec`. A *note* is a pseudo-message that stands for an assignment to a ghost variable, and has the
local values that it reads. Notes appear on edges, so that states with different ones are not
merged, but no process receives them.
"""

from __future__ import annotations

from collections.abc import Callable, Hashable, Iterable, Iterator, Sequence
from dataclasses import dataclass, field, replace
from itertools import islice, product
from typing import Any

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
from spectrace.core.spec.typed.traversal import reads
from spectrace.core.spec.typed.types import Sort, Type, card, children, values
from spectrace.core.spec.typed.values import Bag, Map, Rec, Sparse, Value

# the action and its choices, the received message, the sent ones, the next state (None: a fault)
RawStep = tuple[tuple[Any, ...], Rec | None, Sequence[Rec], State | None]
# A process is not reduced beyond these limits:
MAX_LOCAL = 20_000  # local states
MAX_CONTENTS = 4096  # messages of a kind that may arrive with any content
MAX_STEPS = 150_000  # steps that are tried


@dataclass(frozen=True)
class LocalStep:
    """An edge of a local state graph."""

    action: tuple[Any, ...]  # its name and its choices
    received: Rec | None
    sent: frozenset[Rec]  # including the notes for ghost updates (local.py)
    effect: Hashable  # the number and order of the sends, where they matter (effects.py)
    target: int  # -1: a spec fault

    @property
    def label(self) -> Hashable:
        """What the steps of merged states must share, besides `sent` and the target's class."""
        return self.action, self.received, self.effect


@dataclass
class LocalGraph:
    """The local states of one process, and its steps.

    `states`, `edges` and `discarded` are indexed by the number of a state. `discarded` has the
    messages for which a handler's `discard` condition, which removes them from the network, is true
    (True) or faults (False).
    """

    process: IsolatedProcess
    identities: list[Value]  # of the process and its symmetric copies
    states: list[Local] = field(default_factory=list)
    edges: list[list[LocalStep]] = field(default_factory=list)
    discarded: list[dict[Rec, bool]] = field(default_factory=list)
    starts: int = 0  # the number of initial states, which come first in `states`

    @property
    def me(self) -> Value:
        return self.identities[0]

    @property
    def sent(self) -> frozenset[Rec]:
        """All messages that the process or a symmetric copy may send."""
        return self.add_copies(frozenset(m for edges in self.edges for e in edges for m in e.sent))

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
    for identities in groups:
        explorer = _ProcessExplorer(
            instance, LocalGraph(process, identities), compiled, base, starts
        )
        if budget is not None:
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
        self.steps = compiled.steps[: len(graph.process.actions)]
        tests = compiled.steps[len(graph.process.actions) :]
        self.discard_tests = {s.action.receive.message: s for s in tests if s.action.receive}
        self.inbox: list[Rec] = []
        self.number: dict[Local, int] = {}  # the index of each state in the graph
        # for each state, how many inbox messages were tried; -1: not expanded yet
        self.tried: list[int] = []
        self.count = 0  # steps so far, weighted by their cost
        self.max_steps = MAX_STEPS
        self.weight = 1  # of a step from the state that is being expanded
        self.growing = [v for v in graph.process.variables if _grows(instance.vars[v].type)]
        for s in starts:
            self._add(self._extract_local(s))
        graph.starts = len(graph.states)

    def _extract_local(self, state: State) -> Local:
        process = self.graph.process
        me = self.graph.me
        # If the process has identities, each of its variables is a map from them to values.
        if process.keyed:
            return tuple([state[v][me] for v in process.variables])
        return tuple([state[v] for v in process.variables])

    def _add(self, local: Local) -> int:
        """Returns the number of a local state, which is added if it is new."""
        graph = self.graph
        number = self.number.setdefault(local, len(graph.states))
        if number == len(graph.states):
            if number == MAX_LOCAL:
                raise TooManyLocalStates(
                    graph.process.name,
                    f"{graph.process.name} has more than {MAX_LOCAL:,} local states",
                )
            graph.states.append(local)
            graph.edges.append([])
            graph.discarded.append({})
            self.tried.append(-1)
        return number

    def offer(self, message: Rec) -> None:
        """Adds a message to the inbox, if this process can receive it."""
        if message.name not in self.handled:
            return
        kind = self.instance.messages[message.name]
        # The values of a message are its payload, then its receiver and its sender if it has them.
        is_addressed = kind.to and self.own
        if not is_addressed or message.values[len(kind.payload.fields)] == self.graph.me:
            self.inbox.append(message)

    def advance(self, send: Callable[[Iterable[Rec]], None]) -> bool:
        """Expands each state with the steps and messages not yet tried there.

        Returns whether there were any.
        """
        progressed = False
        for number, _ in enumerate(self.graph.states):  # `_add` appends to this list
            if self.tried[number] == len(self.inbox):
                continue
            progressed = True
            edges = self._expand(number)
            # Only real messages are delivered; notes are not among the instance's.
            sent = {m for edge in edges for m in edge.sent if m.name in self.instance.messages}
            send(sent)
            for rename in self.others:
                send(map(rename, sent))
        return progressed

    def _expand(self, number: int) -> list[LocalStep]:
        """Adds the steps of a state that were not tried yet, and returns them."""
        graph = self.graph
        is_new = self.tried[number] < 0
        messages = self.inbox[max(self.tried[number], 0) :]
        self.tried[number] = len(self.inbox)

        state = dict(self.base)
        size = 0
        for name, value in zip(graph.process.variables, graph.states[number], strict=True):
            state[name] = state[name].set(graph.me, value) if self.own else value
            if name in self.growing:
                size += _longest_collection(value)
        # Steps on long collections count as several, so that a collection that grows without bound
        # reaches MAX_STEPS early.
        self.weight = 1 + size * size // 4

        for message in messages:
            if message.name in self.discard_tests:
                discarded = self._discards(state, message)
                if discarded is not None:
                    graph.discarded[number][message] = discarded

        edges = []
        for action, received, sent, successor in self._list_steps(state, messages, is_new):
            target = -1 if successor is None else self._add(self._extract_local(successor))
            step_effect = describe_effect(self.instance, sent)
            edges.append(LocalStep(action, received, frozenset(sent), step_effect, target))
        edges = list(dict.fromkeys(edges))
        graph.edges[number] += edges
        return edges

    def _count_steps(self, more: int) -> None:
        self.count += more * self.weight
        if self.count <= self.max_steps:
            return
        name = self.graph.process.name
        if self.weight == 1:
            raise TooManySteps(name, f"{name} has more than {self.max_steps:,} steps")
        variables = ", ".join(f"`{v}`" for v in self.growing)
        condition = f"if {name} receives messages repeatedly and in any order"
        raise TooManySteps(name, f"{variables} can grow too large {condition}")

    def _discards(self, state: State, message: Rec) -> bool | None:
        """True if the message is discarded, None if it is not, False if the condition faults."""
        try:
            result = self._run(self.discard_tests[message.name], state, message)
        except EvaluationError:
            return False
        return None if isinstance(result, int) else True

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

    def _list_steps(self, state: State, messages: list[Rec], is_new: bool) -> Iterator[RawStep]:
        """The steps that receive one of `messages`; in a new state also those that receive none."""
        given = {} if self.graph.me is None else {"self": self.graph.me}
        for step in self.steps:
            action = step.action
            received: Sequence[Rec | None]
            if action.receive:
                received = [
                    message for message in messages if message.name == action.receive.message
                ]
            else:
                received = [None] if is_new else []
            self._count_steps(len(received))
            for message in received:
                # Choices and parameters besides `self` have to be enumerated; else one run is
                # enough.
                if step.chooses or len(action.params) > len(self.own):
                    for outcome in self.compiled.successors(action, state, given, message):
                        self._count_steps(1)
                        yield (action.name, outcome.choices), message, outcome.sent, outcome.state
                    continue
                try:
                    result = self._run(step, state, message)
                except EvaluationError:
                    yield (action.name,), message, (), None
                else:
                    if not isinstance(result, int):
                        yield (action.name,), message, result[1], result[0]
