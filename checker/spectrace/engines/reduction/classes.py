"""Bisimulation classes of local states, and the messages that each class can still use.

Two local states are in one class if they look the same from outside and allow the same steps, with
the same messages and with targets in the same classes. A step within a class that sends nothing
new is a stuttering step and is ignored: it leaves the representative unchanged.
"""

from __future__ import annotations

from collections.abc import Hashable, Iterable, Iterator

from spectrace.core.typed import ir
from spectrace.core.typed.traversal import reads
from spectrace.core.typed.values import Rec, Value
from spectrace.engines.reduction.graph import LocalGraph
from spectrace.engines.reduction.renaming import exchange
from spectrace.engines.reduction.residue import residue, roles, wholly_read

Messages = int  # a set of messages of one graph: bit i stands for message i
# index of its label, messages received and sent, next state (-1: a spec fault)
Step = tuple[int, Messages, Messages, int]


class BisimulationClasses:
    """The current partition of one graph's states. `of`: the class of each state; `useful`: the
    messages that each class can still use. `strict`: stuttering steps count too. `lasting`: kinds
    of messages that are never removed from the network.
    """

    def __init__(self, graph: LocalGraph, strict: bool, lasting: frozenset[str]) -> None:
        self.graph = graph
        self.strict = strict
        self.bits: dict[Rec, Messages] = {}
        names: dict[Hashable, int] = {}
        self.steps: list[list[Step]] = [
            [
                (
                    names.setdefault(e.label, len(names)),
                    self._mask((e.received,)),
                    self._mask(e.sent),
                    e.target,
                )
                for e in edges
                if strict or e.sent or e.target != n
            ]
            for n, edges in enumerate(graph.edges)
        ]
        self.known = self._sent_on_all_paths(
            self._mask(m for m in [*self.bits] if m.name in lasting)
        )
        self.of = _numbers(observations(graph))
        self.useful: list[frozenset[Rec]] = [frozenset()] * (max(self.of) + 1)

    def _mask(self, messages: Iterable[Rec | None]) -> Messages:
        mask = 0
        for m in messages:
            if m is not None:
                mask |= self.bits.setdefault(m, 1 << len(self.bits))
        return mask

    def _sent_on_all_paths(self, lasting: Messages) -> list[Messages]:
        """For each state, the `lasting` messages that were sent on every path to it."""
        found = [lasting] * len(self.steps)
        found[: self.graph.starts] = [0] * self.graph.starts
        todo = list(range(len(found)))
        while todo:
            n = todo.pop()
            for _, _, sent, target in self.steps[n]:
                if target >= 0 and (now := found[target] & (found[n] | sent)) != found[target]:
                    found[target] = now
                    todo.append(target)
        return found

    @property
    def used(self) -> frozenset[Rec]:
        """The messages that one of the processes can use."""
        mine = frozenset[Rec]().union(*self.useful)
        me, *others = self.graph.identities
        return mine.union(*(map(exchange(me, x), mine) for x in others))

    def split(self, seen: Iterable[Hashable], dead: frozenset[Rec]) -> bool:
        """Partition refinement: splits the classes until they are stable. `seen`: an observation
        for each state, which must be equal within a class; `dead`: messages that no process can
        use. Returns whether any class was split.
        """
        before = max(self.of)
        useless = self._mask(dead)
        self.of = _numbers(zip(self.of, seen, strict=True))
        while True:
            old = [-1] * (max(self.of) + 1)  # what has been sent in all states of a class
            for n, c in enumerate(self.of):
                old[c] &= self.known[n]
            steps = [
                frozenset(self._non_stuttering(n, old[c] | useless)) for n, c in enumerate(self.of)
            ]
            finer = _numbers(zip(self.of, steps, strict=True))
            if max(finer) == max(self.of):
                break
            self.of = finer
        mine = dict(zip(self.of, steps, strict=True))
        after = [{to for *_, to in mine[c] if to >= 0} for c in range(len(mine))]
        self.useful = self._receivable(
            after, [_received_messages(mine[c]) for c in range(len(mine))]
        )
        return max(self.of) > before

    def _non_stuttering(self, n: int, old: Messages) -> Iterator[Step]:
        """The non-stuttering steps from state n (all if strict), with classes as targets.

        `old`: sends to ignore.
        """
        for name, received, sent, target in self.steps[n]:
            new = sent & ~old
            to = self.of[target] if target >= 0 else -1
            if new or to != self.of[n] or self.strict:
                yield name, received, new, to

    def _receivable(self, after: list[set[int]], now: list[Messages]) -> list[frozenset[Rec]]:
        """For each class, the messages that it or a class reachable from it receives. `after`: the
        successors of each class. `now`: the messages that each class receives itself.
        """
        before: list[list[int]] = [[] for _ in after]
        for n, targets in enumerate(after):
            for t in targets:
                before[t].append(n)
        todo = list(range(len(after)))
        while todo:
            n = todo.pop()
            for m in before[n]:
                if now[m] | now[n] != now[m]:
                    now[m] |= now[n]
                    todo.append(m)
        sets = {x: frozenset(m for m, bit in self.bits.items() if x & bit) for x in {*now}}
        return [sets[x] for x in now]


def _received_messages(steps: Iterable[Step]) -> Messages:
    mask = 0
    for _, received, _, _ in steps:
        mask |= received
    return mask


def _numbers(keys: Iterable[Hashable]) -> list[int]:
    numbers: dict[Hashable, int] = {}
    return [numbers.setdefault(k, len(numbers)) for k in keys]


def observations(graph: LocalGraph) -> list[Hashable]:
    """What other processes and properties can observe of each local state."""
    p = graph.process
    me = graph.me
    mine = frozenset(p.variables)
    visible = set(p.visible)
    asked: list[tuple[str | None, ir.Expr]] = []
    for e in p.conditions:
        if p.keyed:
            visible |= set(wholly_read(e, mine))
            asked += roles(e, mine)
        else:
            asked.append((None, e))
    read = {v for _, e in asked for v in reads(e)} & mine
    fixed, other = (
        [i for i, v in enumerate(p.variables) if v in some] for some in (visible, read | visible)
    )
    left: dict[tuple[Value, ...], Hashable] = {}

    def seen(s: tuple[Value, ...]) -> Hashable:
        key = tuple(s[i] for i in other)
        if key not in left:
            values = {p.variables[i]: s[i] for i in other}
            left[key] = (
                tuple(s[i] for i in fixed),
                tuple(residue(e, role, me, values) for role, e in asked),
            )
        return left[key]

    return [seen(s) for s in graph.states]
