"""Decides whether a history of transactions has an isolation level.

This is the core of `spectrace linearizable --isolation`. The history is a log of what each
transaction read and wrote. A *version* of a key is identified with the transaction that wrote it,
or None for the initial one. versions.py matches reads with writes, and graph.py finds cycles.

Transactions depend on each other in three ways: one reads another's write (wr), overwrites it (ww),
or overwrites what another has read (rw). Each level forbids certain cycles of these. If two
transactions read x = 0 and both write x, one overwrites the other, which has read the version
before it. That cycle is a lost update.

A history shows only some dependencies, and has the level if the others can be chosen without such a
cycle. Two things are open:

- The *source* of a read is the transaction that wrote its value. If several did, each is tried.
- A *run* is a series of versions of a key that are known to follow each other directly. The known
  dependencies are checked first, and then `order_runs` searches for an order of the runs.

Runs come from reads of lists, which show the order of their appends, and from transactions that
read a key and then write it. If T1 writes x, T2 reads that version and writes x, and T3 writes x
without reading it, the runs are (T1, T2) and (T3). They follow the initial version in either order.

Strict serializability implies every level, if it keeps the order of each client, so a search for it
is a shortcut where choices are many.
"""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Callable, Iterator
from functools import cache, partial
from itertools import accumulate, filterfalse, pairwise, product
from operator import itemgetter

from spectrace.core.interface.errors import UsageError
from spectrace.histories.isolation.anomalies import (
    LEVELS,
    PROCESS,
    READ_COMMITTED,
    REALTIME,
    SERIALIZABLE,
    SNAPSHOT_ISOLATION,
    Anomaly,
    Dependency,
    name_cycle,
    split_level,
)
from spectrace.histories.isolation.audit import Execution
from spectrace.histories.isolation.graph import DependencyGraph
from spectrace.histories.isolation.orders import order_runs
from spectrace.histories.isolation.runs import Run, TooManyOrders, list_entangled
from spectrace.histories.isolation.transactions import Transaction, key_text, list_sessions
from spectrace.histories.isolation.versions import KeyVersions, Writer, find_versions
from spectrace.histories.objects.initial_values import InitialValues
from spectrace.histories.objects.linearize import Subhistory
from spectrace.histories.objects.operations import NEVER
from spectrace.histories.objects.store import StoreObject, components

# The limit on the choices of sources that are tried, times the number of transactions.
MAX_TRIED_TRANSACTIONS = 500_000
# With ambiguous sources and more transactions than this, a short strict search comes first.
FEW_TRANSACTIONS = 8
# The *strict search* looks for a serial order that also respects real time. These limit the
# configurations, the nodes of that search, that it may visit.
MAX_CONFIGURATIONS = 2_000_000
FIRST_CONFIGURATIONS = 50  # for each transaction, in that first short search

Readers = dict[Writer, list[Transaction]]  # for each version of one key, who has read it


def decide_level(
    transactions: list[Transaction], level: str, initial: InitialValues, deadline: float | None
) -> Anomaly | Execution:
    """Returns the anomaly that shows that the history lacks the level, or an execution with it.

    Raises TooManyOrders if a search hits its limit, and UsageError.
    """
    try:
        keys = find_versions(transactions, initial)
    except Anomaly as direct:
        return direct
    order, _ = split_level(level)
    sessions = list_sessions(transactions) if order == PROCESS else []
    search_strictly = partial(_find_strict_execution, transactions, sessions, initial)
    find_strict = cache(lambda: search_strictly(MAX_CONFIGURATIONS))
    is_ambiguous = any(len(read.sources) > 1 for key in keys for read in key.reads)
    # The first strict search is kept short: where many transactions overlap, it is by far harder
    # than the search for cycles.
    first_limit = min(MAX_CONFIGURATIONS, FIRST_CONFIGURATIONS * len(transactions))
    has_many_choices = is_ambiguous and len(transactions) > FEW_TRANSACTIONS
    if has_many_choices and (execution := search_strictly(first_limit)):
        return execution
    try:
        history, anomaly = _check_sources(transactions, keys, deadline, find_strict, level)
    except TooManyOrders:
        if execution := find_strict():
            return execution
        raise
    if anomaly is None:
        return history.strict or Execution(initial, history.list_order())
    if not (is_ambiguous or anomaly.prefix):
        # An anomaly that a weaker level forbids as well says more.
        for other in LEVELS[: LEVELS.index(anomaly.level)]:
            if weaker := history.check(other, solve=False):
                weaker.counts |= anomaly.counts
                anomaly, level = weaker, other
                break
    check = partial(_check_sources, transactions, keys, deadline, _give_up)
    return _confirm_name(anomaly, level, check, is_ambiguous)


def _give_up() -> None:
    raise TooManyOrders


def _check_sources(
    transactions: list[Transaction],
    keys: list[KeyVersions],
    deadline: float | None,
    find_strict: Callable[[], Execution | None],
    level: str,
) -> tuple[_History, Anomaly | None]:
    """Returns a choice of sources without an anomaly, or else the one with the mildest.

    That is the cycle that the fewest levels forbid. An anomaly without a cycle counts only if every
    choice has one, since two reads of one value may have been given different sources.
    """
    mildest: list[tuple[_History, Anomaly]] = []
    for readers in _choose_sources(keys, len(transactions)):
        history = _History(transactions, keys, readers, deadline, find_strict)
        anomaly = history.check(level)
        if anomaly is None:
            return history, None
        mildest.append((history, anomaly))
        mildest = [max(mildest, key=lambda x: (bool(x[1].cycle), LEVELS.index(x[1].level)))]
    return mildest[0]


def _confirm_name(
    anomaly: Anomaly,
    level: str,
    check: Callable[[str], tuple[_History, Anomaly | None]],
    is_ambiguous: bool = False,
) -> Anomaly:
    """Returns the anomaly of a violated level, without its name if that accuses a level that holds.

    The search for a serial order may force an order of two writes, and so arrive at a G1c, although
    read committed holds with the other order. So the weakest level that forbids the anomaly is
    checked too. The cycle stays, since that other order may have cycles of harmless transactions.
    """
    if (is_ambiguous or not anomaly.is_certain) and anomaly.full_level != level:
        try:
            _, found = check(anomaly.full_level)
        except TooManyOrders:
            found = None
        if anomaly.cycle and not found:
            anomaly.name, anomaly.description = "unclassified", "cycle of dependencies"
    anomaly.counts = (Counter() if is_ambiguous else anomaly.counts) | Counter([anomaly.name])
    return anomaly


def decide_strictly(
    transactions: list[Transaction], initial: InitialValues, solve: bool
) -> Anomaly | Execution | None:
    """Decides strict serializability if the values are distinct and the orders are easy to find.

    Without `solve`, it only looks for an anomaly.
    """
    try:
        keys = find_versions(transactions, initial)
        if any(len(read.sources) > 1 for key in keys for read in key.reads):
            return None
        (readers,) = _choose_sources(keys, len(transactions))
        history = _History(transactions, keys, readers, None, _give_up)
        level = f"strong-{SERIALIZABLE}"
        if anomaly := history.check(level, solve):
            check = partial(_check_sources, transactions, keys, None, _give_up)
            return _confirm_name(anomaly, level, check)
        return Execution(initial, history.list_order()) if solve else None
    except Anomaly as direct:
        return direct
    except TooManyOrders, UsageError:
        return None


def _find_strict_execution(
    transactions: list[Transaction],
    sessions: list[tuple[Transaction, Transaction]],
    initial: InitialValues,
    limit: int,
) -> Execution | None:
    """Searches for a serial order that respects real time, which implies every level."""
    if initial.anything:  # some keys may start with any value
        return None
    operations = [t.operation for t in transactions if t.status != "fail"]
    store = StoreObject(operations, initial)
    by_operation = {id(t.operation): t for t in transactions}
    timed: list[tuple[int, Transaction]] = []
    for group in components(store, list(filter(store.matters, operations))):
        part = Subhistory(store, group)
        found = part.search(limit)
        if found.verdict != "accept":
            return None
        linear = part.list_linearization(found)
        times = accumulate((operation.call for operation in linear), max)
        timed += [(time, by_operation[id(x)]) for time, x in zip(times, linear)]
    # Each group is in the order of real time. Merged by the time so far, all are.
    order = [transaction for _, transaction in sorted(timed, key=itemgetter(0))]
    position = {transaction: n for n, transaction in enumerate(order)}
    if any(position[a] > position.get(b, len(order)) for a, b in sessions):
        return None  # a client's transactions are concurrent if they meet at one instant
    return Execution(initial, order)


def _choose_sources(keys: list[KeyVersions], transaction_count: int) -> Iterator[list[Readers]]:
    """Yields, for each choice of who wrote what was read, the readers of each key's versions."""
    ambiguous = [read for key in keys for read in key.reads if len(read.sources) > 1]
    for tried, sources in enumerate(product(*(read.sources for read in ambiguous))):
        if tried * transaction_count > MAX_TRIED_TRANSACTIONS:
            raise TooManyOrders("values are written more than once, so reads have many sources")
        chosen = dict(zip(map(id, ambiguous), sources, strict=True))
        readers: list[Readers] = [defaultdict(list) for _ in keys]
        for key, by_source in zip(keys, readers, strict=True):
            for read in key.reads:
                by_source[chosen.get(id(read), read.sources[0])].append(read.reader)
        yield readers


class _History:
    """A history in which each read has one source."""

    def __init__(
        self,
        transactions: list[Transaction],
        keys: list[KeyVersions],
        readers: list[Readers],
        deadline: float | None,
        find_strict: Callable[[], Execution | None],
    ) -> None:
        self.transactions = transactions
        self.keys = list(zip(keys, readers, strict=True))
        self.deadline = deadline
        self._find_strict = find_strict
        self.strict: Execution | None = None  # if `check` has needed one
        # A transaction with an unknown outcome is taken to have committed only if a read has seen
        # its write. The keys of `by_source` are the writers that were read from.
        self.committed = {t for t in transactions if t.status == "ok"}
        for key, by_source in self.keys:
            self.committed.update(key.observed, filter(None, by_source))

    def check(self, level: str, solve: bool = True) -> Anomaly | None:
        """Finds an anomaly that an isolation level forbids.

        Without `solve`, only cycles that need no search for an order are found.
        """
        order, level = split_level(level)
        graph = self.graph = DependencyGraph(level, self.transactions if order == REALTIME else ())
        self._lost_updates: list[Anomaly] = []
        for transaction in self.transactions:
            if transaction in self.committed:
                graph.add_transaction(transaction)
        groups = []  # for each key with several runs in an open order, those runs
        try:
            for key, readers in self.keys:
                runs = self._add_key(graph, key, readers)
                if len(runs) > 1:
                    groups.append(runs)
        except Anomaly as direct:
            return next(iter(self._lost_updates), direct)
        for before, after in list_sessions(self.transactions) if order == PROCESS else ():
            if after in self.committed:
                graph.add(Dependency(PROCESS, before, after, None))
        if order == REALTIME:
            self._add_real_time(graph, groups)
        if anomaly := self._find_anomaly(graph):
            return anomaly
        if not solve or level == READ_COMMITTED:  # any topological order of the writes will do
            return None
        return order_runs(graph, groups, self.transactions, self.deadline, self._is_strict)

    def _add_real_time(self, graph: DependencyGraph, groups: list[list[Run]]) -> None:
        graph.add_moments(self.committed)
        for group in groups if graph.level != READ_COMMITTED else ():
            for older, newer in list_entangled(group):
                is_timed = newer.first and older.first_end < newer.first.operation.call
                forced_by = f"strong-{SNAPSHOT_ISOLATION}" if is_timed else None
                for edge in older.precede(newer, forced_by=forced_by):
                    graph.add(edge)

    def _find_anomaly(self, graph: DependencyGraph) -> Anomaly | None:
        """Lost updates are the shortest cycles, and were found without the graph."""
        found = graph.find_anomaly()
        for anomaly in self._lost_updates[:1]:
            anomaly.counts = Counter({anomaly.name: len(self._lost_updates)})
            anomaly.counts |= found.counts if found else Counter()
            anomaly.has_others = bool(found and found.has_others)
            return anomaly
        return found

    def _is_strict(self) -> bool:
        self.strict = self._find_strict()
        return self.strict is not None

    def list_order(self) -> list[Transaction]:
        """The starts and commits, after a `check` that has found no anomaly."""
        nodes = filterfalse(self.graph.is_moment, self.graph.sort() or ())
        return [self.transactions[node // 2] for node in nodes]

    def _add_key(self, graph: DependencyGraph, key: KeyVersions, readers: Readers) -> list[Run]:
        """Adds the known dependencies of a key, and returns the runs whose order is open.

        The dependencies are those of each read on its source, of each version on the one directly
        before it, and of all other runs on the run that has the initial version.

        A `Run` has the key, the writers of its first and last version, and the readers of the last.
        `a.precede(b)` yields the ww and rw edges that arise if a comes before b. An edge is
        *inferred* if it rests on an order of two writes that no read shows.
        """
        for source, transactions in readers.items():
            for reader in transactions if source else ():
                assert source is not None
                graph.add(Dependency("wr", source, reader, key.key))
        # `observed` are the writers whose order a read of a list shows. `steps` collects the pairs
        # of versions that directly follow each other.
        observed = set(key.observed)
        unordered = [w for w in key.writers if w in self.committed and w not in observed]
        steps = list(pairwise([None, *key.observed]))
        successors = {}
        if graph.level != READ_COMMITTED:
            successors = _find_successors(key, readers, set(unordered), self._lost_updates)
        runs = []
        preceded = set(successors.values())
        # The first run has the initial version and the observed ones. Each other run starts at a
        # writer without a known predecessor. Runs are extended along `successors`.
        for first in [None, *(writer for writer in unordered if writer not in preceded)]:
            last = first or next(reversed(key.observed), None)
            members = [first, *readers.get(first, ())] if first else []
            while last in successors:
                steps.append((last, successors[last]))
                last = successors.pop(last)
                members += readers.get(last, ())
            first_end = min((t.operation.ret for t in members), default=0)
            last_call = max((t.operation.call for t in members), default=0)
            runs.append(Run(key.key, first, last, readers.get(last, []), first_end, last_call))
        # The successors that no run has used follow an earlier version than the last observed one,
        # or form a cycle.
        steps += successors.items()
        for before, after in steps:
            assert after is not None
            version = Run(key.key, before, before, readers.get(before, []))
            for edge in version.precede(Run(key.key, after, after, []), is_inferred=False):
                graph.add(edge)
        initial, *others = runs
        # The run with the initial version precedes all other writes, including the leftover
        # successors (`stale`). The edges are inferred if that run ends in a successor, whose place
        # no read of a list shows.
        stale = [Run(key.key, w, w, []) for w in successors.values()]
        # If real time counts, it puts those that begin after the end of another behind that one.
        end = min((run.first.operation.ret for run in others if run.first), default=NEVER)
        early = [
            x for x in others if not (graph.timed and x.first and x.first.operation.call > end)
        ]
        for run in early + stale:
            for edge in initial.precede(run, initial.last in preceded, SNAPSHOT_ISOLATION):
                graph.add(edge)
        return others


def _find_successors(
    key: KeyVersions, readers: Readers, unordered: set[Transaction], lost_updates: list[Anomaly]
) -> dict[Writer, Transaction]:
    """Maps each version to the transaction among `unordered` that read it and then wrote the key.

    Above read committed, no other write can come between the two. A second such successor of a
    version is added to `lost_updates`. Raises Anomaly if a transaction has read two versions.
    """
    successors: dict[Writer, Transaction] = {}
    sources: dict[Transaction, Writer] = {}
    for source, transactions in readers.items():
        for reader in transactions:
            if sources.setdefault(reader, source) is not source:
                text = "{0} read {2} twice, and got versions from different transactions"
                details = (key_text(key.key),)
                raise Anomaly(
                    "internal", "non-repeatable read", SNAPSHOT_ISOLATION, [reader], text, details
                )
            if (
                reader in unordered
                and (rival := successors.setdefault(source, reader)) is not reader
            ):
                # Either order of the two rivals gives a cycle, so one of them is shown.
                overwrites = Dependency("ww", rival, reader, key.key, True, SNAPSHOT_ISOLATION)
                misses = Dependency("rw", reader, rival, key.key, True, SNAPSHOT_ISOLATION)
                lost_updates.append(name_cycle([overwrites, misses]))
    return successors
