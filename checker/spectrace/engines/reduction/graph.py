"""The local states that each process can reach, and the steps between them.

The processes are explored together: each may receive any message that some process can send, in any
order and any number of times. This over-approximates the protocol, but leaves out messages that
are never sent.
"""

from __future__ import annotations

from collections.abc import Callable, Hashable, Iterable, Iterator, Sequence
from dataclasses import dataclass, field, replace
from itertools import islice, product
from typing import Any

from spectrace.core.semantics.initial import initial_states
from spectrace.core.semantics.interpreter import EvaluationError, State
from spectrace.core.typed.capacities import Capacity
from spectrace.core.typed.instance import Instance
from spectrace.core.typed.reduction import Local
from spectrace.core.typed.symmetry import with_free_parameters
from spectrace.core.typed.traversal import reads
from spectrace.core.typed.types import Sort, Type, card, children, values
from spectrace.core.typed.values import Bag, Map, Rec, Sparse, Value
from spectrace.engines.python.compiled import CompiledAction, CompiledInstance
from spectrace.engines.reduction.effects import effect
from spectrace.engines.reduction.local import IsolatedProcess
from spectrace.engines.reduction.renaming import exchange

Found = tuple[tuple[Any, ...], Rec | None, Sequence[Rec], State | None]
MAX_LOCAL = 20_000
MAX_CONTENTS = 4096
MAX_STEPS = 150_000


@dataclass(frozen=True)
class LocalStep:
    """A step. `what`: the action and its choices; `sent`: the messages, including notes for ghost
    updates (see local.py).
    """

    what: tuple[Any, ...]
    received: Rec | None
    sent: frozenset[Rec]
    effect: Hashable  # what the set `sent` does not tell (effects.py)
    target: int  # -1: a spec fault

    @property
    def label(self) -> Hashable:
        """What must be equal for the steps of two merged states, besides `sent` and the class of
        the target.
        """
        return self.what, self.received, self.effect


@dataclass
class LocalGraph:
    """`discarded`: for each state, the messages that its handlers discard (True) or whose discard
    condition faults (False).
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
        mine = frozenset(m for edges in self.edges for e in edges for m in e.sent)
        return mine.union(*(map(exchange(self.me, x), mine) for x in self.identities[1:]))


class TooManyLocalStates(Exception):
    """A process exceeds the limit on local states, steps or message contents."""

    def __init__(self, process: str, why: str) -> None:
        super().__init__(why)
        self.process = process


def explore_processes(
    instance: Instance, processes: list[IsolatedProcess], unknown: set[str]
) -> list[LocalGraph]:
    """The graphs of these processes.

    `unknown`: kinds of messages that may arrive with any content. Raises TooManyLocalStates.
    """
    first = next(initial_states(instance), None)
    if first is None:
        return []
    base = _without_faults(instance, first)
    explorers = [one for p in processes for one in _explorers(instance, p, base)]
    known = set[Rec]()

    def send(messages: Iterable[Rec]) -> None:
        for x in messages:
            if x not in known:
                known.add(x)
                for one in explorers:
                    one.offer(x)

    for kind in sorted(unknown):
        receivers = [one for one in explorers if kind in one.handled]
        if receivers:
            send(_contents(instance, kind, receivers[0].graph.process.name))
    while any(one.advance(send) for one in explorers):
        pass
    return [one.graph for one in explorers]


def _without_faults(instance: Instance, s: State) -> State:
    """The state without faulty processes."""
    sets = [
        v.name
        for v in instance.vars.values()
        if v.hidden == "fault" and isinstance(s[v.name], frozenset)
    ]
    return {**s, **dict.fromkeys(sets, frozenset())}


def _contents(instance: Instance, kind: str, receiver: str) -> Iterator[Rec]:
    """All messages of a kind. Raises TooManyLocalStates."""
    full = instance.messages[kind].full
    if card(full) > MAX_CONTENTS:
        raise TooManyLocalStates(
            receiver, f"{receiver} can receive {kind} with any of {card(full):,} contents"
        )
    return (Rec(kind, x) for x in product(*(list(values(t)) for _, t in full.fields)))


def _explorers(instance: Instance, p: IsolatedProcess, base: State) -> Iterator[_ProcessExplorer]:
    """One explorer for each process of this kind; symmetric processes share one."""
    messages = {**instance.messages, **p.notes}
    actions = (*p.actions, *p.discards)
    compiled = CompiledInstance(
        replace(
            instance, actions=actions, properties=(), temporal=(), bound=None, messages=messages
        ),
        log=True,
    )
    starts = _starts(instance, p)
    if p.identity is None:
        yield _ProcessExplorer(instance, LocalGraph(p, [None]), compiled, base, starts)
        return
    every = list(values(p.identity))
    for identities in [every] if isinstance(p.identity, Sort) else [[x] for x in every]:
        yield _ProcessExplorer(instance, LocalGraph(p, identities), compiled, base, starts)


def _starts(instance: Instance, p: IsolatedProcess) -> list[State]:
    """The initial values of the variables of a process. Raises TooManyLocalStates."""
    # one process stands for all, and any may be a parameter
    instance = with_free_parameters(instance)
    names = set[str]()
    todo = list(p.variables)
    while todo:
        if (v := todo.pop()) not in names:
            names.add(v)
            todo += reads(instance.vars[v].init)
    restricted = replace(instance, vars={n: v for n, v in instance.vars.items() if n in names})
    states = list(islice(initial_states(restricted), MAX_LOCAL + 1))
    if len(states) > MAX_LOCAL:
        raise TooManyLocalStates(p.name, f"{p.name} has more than {MAX_LOCAL:,} initial states")
    return states


def _grows(t: Type) -> bool:
    """Does the type contain a collection whose size the spec leaves out? In isolation it may grow
    without end, as only the other processes keep it small, and steps cost more as it grows.
    """
    return isinstance(getattr(t, "cap", None), Capacity) or any(map(_grows, children(t)))


def _elements(v: Value) -> int:
    """The number of elements in the longest collection of a value."""
    if isinstance(v, Rec | Map):
        inside = (
            v.values if isinstance(v, Rec) else v.image() if isinstance(v, Sparse) else v.values()
        )
        return max(map(_elements, inside), default=0)
    return max([len(v), *map(_elements, v)]) if isinstance(v, tuple | frozenset | Bag) else 0


class _ProcessExplorer:
    """One process while it is explored."""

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
        self.own = () if graph.me is None else (graph.me,)
        self.handled = {a.receive.message for a in graph.process.actions if a.receive}
        self.others = [exchange(graph.me, x) for x in graph.identities[1:]]
        self.steps = compiled.steps[: len(graph.process.actions)]
        tests = compiled.steps[len(graph.process.actions) :]
        self.tests = {s.action.receive.message: s for s in tests if s.action.receive}
        self.inbox: list[Rec] = []
        self.number: dict[Local, int] = {}
        # for each state, how many inbox messages were tried; -1: not expanded yet
        self.received: list[int] = []
        # weighted steps so far; the weight of a step from the current state
        self.count = 0
        self.weight = 1
        self.growing = [v for v in graph.process.variables if _grows(instance.vars[v].type)]
        for s in starts:
            self._add(self._local(s))
        graph.starts = len(graph.states)

    def _local(self, s: State) -> Local:
        p = self.graph.process
        me = self.graph.me
        if p.keyed:
            return tuple([s[v][me] for v in p.variables])
        return tuple([s[v] for v in p.variables])

    def _add(self, x: Local) -> int:
        g = self.graph
        at = self.number.setdefault(x, len(g.states))
        if at == len(g.states):
            if at == MAX_LOCAL:
                raise TooManyLocalStates(
                    g.process.name, f"{g.process.name} has more than {MAX_LOCAL:,} local states"
                )
            g.states.append(x)
            g.edges.append([])
            g.discarded.append({})
            self.received.append(-1)
        return at

    def offer(self, x: Rec) -> None:
        """Adds a message that some process can send to the inbox, if this process can receive
        it.
        """
        if x.name in self.handled:
            m = self.instance.messages[x.name]
            if not m.to or not self.own or x.values[len(m.payload.fields)] == self.graph.me:
                self.inbox.append(x)

    def advance(self, send: Callable[[Iterable[Rec]], None]) -> bool:
        """Expands each state with the steps and messages not yet tried there.

        Returns whether there were any.
        """
        g = self.graph
        new = False
        for n, state in enumerate(g.states):  # `_add` appends to this list
            first = self.received[n]
            last = len(self.inbox)
            if first == last:
                continue
            new = True
            self.received[n] = last
            s = dict(self.base)
            for v, x in zip(g.process.variables, state, strict=True):
                s[v] = s[v].set(g.me, x) if self.own else x
            elements = sum(
                _elements(x)
                for v, x in zip(g.process.variables, state, strict=True)
                if v in self.growing
            )
            self.weight = 1 + elements * elements // 4
            received = self.inbox[max(first, 0) : last]
            for x in received:
                if x.name in self.tests and (answer := self._discards(s, x)) is not None:
                    g.discarded[n][x] = answer
            edges = dict[LocalStep, None]()
            for what, message, sent, after in self._steps(s, received, first < 0):
                target = -1 if after is None else self._add(self._local(after))
                edges[
                    LocalStep(what, message, frozenset(sent), effect(self.instance, sent), target)
                ] = None
            g.edges[n] += edges
            fresh = {m for e in edges for m in e.sent if m.name in self.instance.messages}
            send(fresh)
            for renamed in self.others:
                send(map(renamed, fresh))
        return new

    def _count_steps(self, more: int) -> None:
        self.count += more * self.weight
        if self.count > MAX_STEPS:
            name = self.graph.process.name
            if self.weight > 1:
                names = ", ".join(f"`{v}`" for v in self.growing)
                raise TooManyLocalStates(
                    name,
                    f"too much can get into {names} if {name} receives messages in any order and "
                    "again",
                )
            raise TooManyLocalStates(name, f"{name} has more than {MAX_STEPS:,} steps")

    def _discards(self, s: State, x: Rec) -> bool | None:
        """True if the message is discarded, None if it is not, False if the condition faults."""
        try:
            return None if isinstance(self._run(self.tests[x.name], s, x), int) else True
        except EvaluationError:
            return False

    def _run(self, step: CompiledAction, s: State, x: Rec | None) -> Any:
        receive = step.action.receive
        if receive is None or x is None:
            return step.run(s, self.own, (), None, None)
        return step.run(
            s,
            self.own,
            x.values[: len(receive.fields)],
            x.values[-1] if receive.sender else None,
            None,
        )

    def _steps(self, s: State, messages: list[Rec], first: bool) -> Iterator[Found]:
        """Yields for each step: the action with its choices, the received message, what is sent,
        and the next state (None: a spec fault). `first`: include the actions that receive
        nothing.
        """
        given = {} if self.graph.me is None else {"self": self.graph.me}
        for step in self.steps:
            a = step.action
            received = (
                [x for x in messages if x.name == a.receive.message]
                if a.receive
                else [None] * first
            )
            self._count_steps(len(received))
            for x in received:
                if step.chooses or len(a.params) > len(self.own):
                    for outcome in self.compiled.successors(a, s, given, x):
                        self._count_steps(1)
                        yield (a.name, outcome.choices), x, outcome.sent, outcome.state
                    continue
                try:
                    result = self._run(step, s, x)
                except EvaluationError:
                    yield (a.name,), x, (), None
                else:
                    if not isinstance(result, int):
                        yield (a.name,), x, result[1], result[0]
