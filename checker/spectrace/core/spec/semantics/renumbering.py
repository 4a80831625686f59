"""Renumbers the connections of a state, so that a client which retries for ever has few states.

The rule of tcp only compares numbers. So unless the spec reads them, a connection that both ends
are done with can be removed, and the newer ones move down:

    the client has left 0, 1 and 2, and uses 3     Ask/1 Ask/3     the server has finished 0 and 2
    the client has left 0, and uses 1              Ask/0 Ask/1     the server has finished none

What remains can still grow. The *backlog* has the connections that a client has left, and that its
server has not finished.

This module does that in Python, to find and confirm counterexamples in the real instance. A search
uses the statements of ../instantiate/recycling.py, which do the same.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from itertools import count, product

from spectrace.core.spec.semantics.interpreter import State
from spectrace.core.spec.typed.connections import (
    BROKEN,
    FINISHED,
    NOTICED,
    POSITION,
    USED,
    get_connection,
)
from spectrace.core.spec.typed.instance import Instance
from spectrace.core.spec.typed.values import Rec, Value


class _Link:
    """The connections between one client and one server, in a state that it changes."""

    def __init__(self, instance: Instance, state: State, kinds: tuple[str, str], *ends: Value):
        self.state = state
        self.kinds = kinds
        self.ends = ends
        self.needs_notice = instance.model.needs_notice(*kinds)
        self.queues = {
            (min(senders), instance.model.handlers[name][0]): instance.messages[name].var
            for name, senders in instance.model.senders.items()
        }

    def _locate(self, counter: str | None, side: int) -> tuple[str | None, Value, Value]:
        """The side is 0 for the client and 1 for the server. No counter stands for its queue."""
        kinds = self.kinds[side], self.kinds[1 - side]
        variable = " ".join((counter, *kinds)) if counter else self.queues.get(kinds)
        return variable, self.ends[side], self.ends[1 - side]

    def read(self, counter: str | None, side: int) -> Value:
        variable, me, other = self._locate(counter, side)
        return self.state[variable][me][other] if variable else ()

    def write(self, counter: str | None, side: int, value: Value) -> None:
        variable, me, other = self._locate(counter, side)
        if variable:
            rows = self.state[variable]
            self.state[variable] = rows.set(me, rows[me].set(other, value))

    def is_done(self, n: int) -> bool:
        """Has the server nothing more to do on this connection?"""
        if n < self.read(NOTICED, 1) or n in self.read(FINISHED, 1):
            return True
        is_read = n < self.read(BROKEN, 0) and n not in map(get_connection, self.read(None, 0))
        return is_read and not self.needs_notice

    def renumber(self) -> None:
        done = set(filter(self.is_done, range(self.read(BROKEN, 0))))
        # The server may still send in vain on its current connection.
        dead = {n for n in done if n < self.read(NOTICED, 0) and n != self.read(USED, 1)}

        def rank(n: int) -> int:
            return n - sum(x < n for x in dead)

        def move(message: Rec) -> Rec:
            before, after = message.values[:POSITION], message.values[POSITION + 1 :]
            return Rec(message.name, (*before, rank(get_connection(message)), *after))

        oldest = next(n for n in count() if n not in done)
        self.write(NOTICED, 1, oldest)
        self.write(FINISHED, 1, frozenset(rank(n) for n in done - dead if n > oldest))
        for side in 0, 1:
            self.write(None, side, tuple(map(move, self.read(None, side))))
            for counter in BROKEN, USED, NOTICED:
                self.write(counter, side, rank(self.read(counter, side)))


def _list_links(instance: Instance, state: State) -> Iterator[_Link]:
    for kinds in instance.model.list_closed_pairs():
        rows = state[" ".join((USED, *kinds))]
        for client, server in product(rows, next(iter(rows.values()), ())):
            yield _Link(instance, state, kinds, client, server)


def renumber(instance: Instance, state: State) -> State:
    """Returns the state without the connections that are over, and without other variables."""
    renumbered = {name: state[name] for name in instance.vars}
    for link in _list_links(instance, renumbered):
        link.renumber()
    return renumbered


def measure_backlog(instance: Instance, state: State) -> int:
    """The largest backlog of any client at any server."""
    links = _list_links(instance, state)
    return max((sum(not x.is_done(n) for n in range(x.read(NOTICED, 0))) for x in links), default=0)


def exceeds_backlog(instance: Instance, states: Iterable[State]) -> bool:
    """Does the instance declare a backlog that excludes one of these states?"""
    limit = instance.declared_backlog
    return limit is not None and any(measure_backlog(instance, x) > limit for x in states)


def find_highest_number(instance: Instance, state: State) -> int:
    counters = (state[f"{BROKEN} {p} {q}"] for p, q in instance.model.connected)
    return max((n for rows in counters for row in rows.values() for n in row.values()), default=0)
