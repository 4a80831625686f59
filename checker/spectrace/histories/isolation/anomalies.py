"""Dependencies between transactions, and the anomalies that they form.

These are the findings of `spectrace linearizable --isolation`, which checks a recorded history of
transactions against an isolation level. In Adya's formalism (1999), a level forbids certain cycles
of dependencies. A cycle is named by its "rw" edges, the *anti-dependencies*:

    rw edges                  name            the weakest level that forbids it
    none                      G0, G1c         read committed
    one                       G-single        snapshot isolation
    several, none adjacent    G-nonadjacent   snapshot isolation
    two in a row              G2-item         serializability

The prefix `strong-session-` of a level adds an edge between the transactions of one client, and
`strong-` from each to those that begin after its end. As in Elle, a cycle that needs such an edge
has the suffix `-process` or `-realtime`.

Anomalies without a cycle, such as the read of an aborted write, come from versions.py. `Anomaly` is
an exception so that it can be raised wherever it is discovered.
"""

from __future__ import annotations

from collections import Counter
from dataclasses import dataclass, field
from typing import Any, NamedTuple

from spectrace.histories.isolation.transactions import Transaction

READ_COMMITTED = "read-committed"
SNAPSHOT_ISOLATION = "snapshot-isolation"
SERIALIZABLE = "serializable"
LEVELS = (READ_COMMITTED, SNAPSHOT_ISOLATION, SERIALIZABLE)  # the weakest first
PROCESS = "process"
REALTIME = "realtime"
PREFIXES = {"strong-session-": PROCESS, "strong-": REALTIME}  # with the kind of edge that each adds


def split_level(level: str) -> tuple[str | None, str]:
    """Returns the kind of edge that its prefix adds, if it has one, and the rest of a level."""
    prefix = next(filter(level.startswith, PREFIXES), "")
    return PREFIXES.get(prefix), level.removeprefix(prefix)


class Dependency(NamedTuple):
    """An edge of the dependency graph: `before` must precede `after`."""

    kind: str
    """What `after` did: "ww" if it overwrote the write of `before`, "wr" if it read that write,
    and "rw" if it overwrote what `before` read. Or else PROCESS or REALTIME, without a key."""
    before: Transaction
    after: Transaction
    key: Any
    is_inferred: bool = False
    """Does it rest on an order of two writes that no read shows?"""
    forced_by: str | None = None
    """An isolation level that allows no other order of these writes, if one is known."""


@dataclass
class Anomaly(Exception):
    """Why a history does not have an isolation level."""

    name: str
    """Adya's name, such as "G1a", or another one that Elle uses."""
    description: str
    """What it is usually called, such as "write skew"."""
    level: str
    """The weakest level that forbids it."""
    transactions: list[Transaction]
    explanation: str = ""
    """For an anomaly without a cycle. `{0}` and `{1}` stand for the first two transactions."""
    details: tuple[str, ...] = ()
    """The texts for `{2}`, `{3}` and so on, which come from the history."""
    cycle: list[Dependency] = field(default_factory=list)
    is_shortest: bool = True
    """False if the search for a shorter cycle reached its limit."""
    counts: Counter[str] = field(default_factory=Counter)
    """By name, the certain cycles of its graph that were found to share no transaction."""
    has_others: bool = False
    """Does its graph have further such cycles, certain or not?"""
    last: Transaction | None = None
    """The one whose response has made the history wrong, if that was looked for."""

    @property
    def prefix(self) -> str:
        """That of the levels which have all edges of the cycle."""
        kinds = {edge.kind for edge in self.cycle}
        return next((prefix for prefix, kind in PREFIXES.items() if kind in kinds), "")

    @property
    def full_level(self) -> str:
        """Like `level`, with the prefix."""
        return self.prefix + self.level

    @property
    def is_certain(self) -> bool:
        """Does the cycle alone show that the history lacks the weakest level that forbids it?"""
        implied = (SNAPSHOT_ISOLATION, self.prefix + SNAPSHOT_ISOLATION)
        inferred = [edge for edge in self.cycle if edge.is_inferred]
        return all(self.level != READ_COMMITTED and x.forced_by in implied for x in inferred)


def name_cycle(cycle: list[Dependency], is_shortest: bool = True) -> Anomaly:
    """Returns the anomaly that a cycle is, with the cycle rotated to its earliest transaction."""
    cycle = _join_sessions(cycle)
    first = min(range(len(cycle)), key=lambda i: cycle[i].before.number)
    cycle = cycle[first:] + cycle[:first]
    transactions = [edge.before for edge in cycle]
    name, description, level = _classify(cycle)
    for order in {edge.kind for edge in cycle} & {PROCESS, REALTIME}:
        is_stale = name == "G-single" and len(cycle) <= 3
        description = "stale read" if is_stale else f"cycle with the {order} order"
        name += f"-{order}"
    return Anomaly(name, description, level, transactions, cycle=cycle, is_shortest=is_shortest)


def _join_sessions(cycle: list[Dependency]) -> list[Dependency]:
    """Leaves out the transactions that a client has merely run in between."""
    start = next(i for i, edge in enumerate(cycle) if edge.kind != PROCESS)
    joined: list[Dependency] = []
    for edge in cycle[start:] + cycle[:start]:
        if edge.kind == PROCESS and joined[-1].kind == PROCESS:
            edge = joined.pop()._replace(after=edge.after)
        joined.append(edge)
    return joined


def _classify(cycle: list[Dependency]) -> tuple[str, str, str]:
    """Returns the name of a cycle, its usual description, and the weakest level that forbids it."""
    kinds = [edge.kind for edge in cycle]
    anti_dependencies = kinds.count("rw")
    if anti_dependencies == 0:
        if "wr" in kinds:
            return "G1c", "circular information flow", READ_COMMITTED
        return "G0", "write cycle", READ_COMMITTED
    if anti_dependencies == 1:
        is_one_key = all(edge.key == cycle[0].key for edge in cycle)
        description = "lost update" if is_one_key and "wr" not in kinds else "read skew"
        return "G-single", description, SNAPSHOT_ISOLATION
    if not any(kinds[i - 1] == kind == "rw" for i, kind in enumerate(kinds)):
        description = "long fork" if "ww" not in kinds else "anti-dependency cycle"
        return "G-nonadjacent", description, SNAPSHOT_ISOLATION
    if any(edge.before.is_read_only for edge in cycle):
        return "G2-item", "read-only anomaly", SERIALIZABLE
    return "G2-item", "write skew", SERIALIZABLE
