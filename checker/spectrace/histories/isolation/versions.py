"""For each key, which version each transaction read, and what is known of the order of versions.

This is the first step of checking a history of transactions against an isolation level. check.py
derives the dependencies between transactions from its result. A *version* is what one transaction
leaves in a key, and is identified with that transaction. There are two kinds of keys:

- A *register* is overwritten, so a read shows only the last version. Its writer is found by the
  value, and is ambiguous if several transactions wrote that.
- A *list* is appended to, with unique items. If T1 appends 1 and T2 appends 2, a read of [2, 1]
  shows that T2 came before T1. Every read must be a prefix of the longest one.

The anomalies that need no cycle of dependencies are raised here, such as the read of a value that
was aborted, overwritten within its transaction, or never written. Their names are those of Adya
(G1a, G1b) and of the checker Elle.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable
from dataclasses import dataclass, field
from itertools import groupby
from typing import Any

from spectrace.core.interface.errors import UsageError
from spectrace.histories.isolation.anomalies import READ_COMMITTED, Anomaly
from spectrace.histories.isolation.transactions import (
    Transaction,
    abbreviate,
    hashable,
    key_text,
)
from spectrace.histories.objects.initial_values import InitialValues
from spectrace.histories.objects.transactions import kind
from spectrace.logs.events.expressions import MISSING

Writer = Transaction | None  # None stands for the initial version


@dataclass(slots=True)
class Read:
    """A read of what other transactions wrote."""

    reader: Transaction
    sources: list[Writer]
    """Who can have written it. There are several only if a value was written more than once."""


@dataclass
class KeyVersions:
    """What a history says about one key."""

    key: Any
    writers: list[Transaction]
    """The transactions that wrote it, except the aborted ones."""
    observed: list[Transaction] = field(default_factory=list)
    """For a list, the writers in the order that the longest read shows."""
    reads: list[Read] = field(default_factory=list)


@dataclass
class _KeyAccesses:
    """All reads and writes of one key, with methods that make the anomalies about it.

    In their texts, {0} is the reader, {1} the other transaction, {2} the key, and {3} a value.
    """

    key: Any
    # under "w" and "append", the first transaction that has done that to the key
    kinds: dict[str, Transaction] = field(default_factory=dict)
    # the values that each transaction wrote or appended, in order
    writes: dict[Transaction, list[Any]] = field(default_factory=dict)
    # the reader, what it read, and how often it had written the key before
    reads: list[tuple[Transaction, Any, int]] = field(default_factory=list)

    def anomaly(
        self, name: str, description: str, who: list[Transaction], text: str, *values: Any
    ) -> Anomaly:
        details = (key_text(self.key), *map(abbreviate, values))
        return Anomaly(name, description, READ_COMMITTED, who, text, details)

    def aborted_read(self, reader: Transaction, writer: Transaction, value: Any) -> Anomaly:
        text = "{0} read {3} from {2}, which only {1} wrote, and {1} aborted"
        return self.anomaly("G1a", "aborted read", [reader, writer], text, value)

    def intermediate_read(self, reader: Transaction, writer: Transaction, value: Any) -> Anomaly:
        text = "{0} read {3} from {2}, which is not the last that {1} wrote there"
        return self.anomaly("G1b", "intermediate read", [reader, writer], text, value)

    def future_read(self, reader: Transaction, value: Any) -> Anomaly:
        text = "{0} read {3} from {2} before it wrote that itself"
        return self.anomaly("future-read", "read of a later write", [reader], text, value)

    def garbage_read(self, reader: Transaction, value: Any) -> Anomaly:
        text = "{0} read {3} from {2}, which nobody wrote, and which is not the initial value"
        return self.anomaly("garbage-read", "read of an unwritten value", [reader], text, value)

    def missed_own_write(self, reader: Transaction, value: Any, own: Any) -> Anomaly:
        text = "{0} read {3} from {2} after it had written {4} there"
        return self.anomaly(
            "internal", "a transaction misses its own write", [reader], text, value, own
        )


def find_versions(transactions: list[Transaction], initial: InitialValues) -> list[KeyVersions]:
    """Returns the versions of all keys. Raises Anomaly, UsageError.

    transactions: those of the history, with the aborted ones (status "fail") last.
    initial: the initial values that the user has given for registers.
    """
    keys: dict[Any, _KeyAccesses] = {}
    for transaction in transactions:
        for step, key, value in transaction.accesses:
            accesses = keys.get(hashable(key))
            if accesses is None:
                accesses = keys[hashable(key)] = _KeyAccesses(key)
            if step == "r":
                accesses.reads.append(
                    (transaction, value, len(accesses.writes.get(transaction, ())))
                )
            else:
                accesses.kinds.setdefault(step, transaction)
                accesses.writes.setdefault(transaction, []).append(value)
    has_lists = any("append" in accesses.kinds for accesses in keys.values())
    if has_lists and initial.given:
        raise UsageError("with --isolation, lists begin empty", "initial values are for registers")
    has_lists = has_lists or (not initial.given and _reads_only_empty_lists(keys.values()))
    # What a key without a value may read as, besides null. This agrees with the objects against
    # which strict serializability is checked.
    empty: Any = [] if has_lists else "" if _begins_with_empty_texts(transactions) else None
    versions = []
    for accesses in keys.values():
        if len(accesses.kinds) > 1:
            place = accesses.kinds["w"].place
            raise UsageError(f"{place}: {key_text(accesses.key)} is both written and appended to")
        is_list = has_lists and "w" not in accesses.kinds
        versions.append(
            _list_versions(accesses) if is_list else _register_versions(accesses, initial, empty)
        )
    return versions


def _reads_only_empty_lists(keys: Iterable[_KeyAccesses]) -> bool:
    """Is this a history of lists in which nothing is appended?"""
    return all(
        not accesses.writes and all(value in (None, []) for _, value, _ in accesses.reads)
        for accesses in keys
    )


def _begins_with_empty_texts(transactions: list[Transaction]) -> bool:
    """Do single reads return an empty string that nobody wrote, as in Porcupine's store?"""
    if any(kind(t.operation.f) == "txn" for t in transactions):
        return False
    accesses = (access for t in transactions if t.status != "fail" for access in t.accesses)
    return {access.kind for access in accesses if access.value == ""} == {"r"}


def _possible_writers(accesses: _KeyAccesses) -> list[Transaction]:
    return [writer for writer in accesses.writes if writer.status != "fail"]


# Registers


def _register_versions(accesses: _KeyAccesses, initial: InitialValues, empty: Any) -> KeyVersions:
    """Finds the possible sources of each read of a register. Raises Anomaly.

    empty: the value for which null stands.
    """

    def identify(value: Any) -> Any:
        return hashable(empty if value is None else value)

    versions = KeyVersions(accesses.key, _possible_writers(accesses))
    last_writers: dict[Any, list[Transaction]] = defaultdict(list)
    for writer in versions.writers:
        last_writers[identify(accesses.writes[writer][-1])].append(writer)
    first = identify(_initial_value(accesses, initial))
    for reader, value, own_writes in accesses.reads:
        identity = identify(value)
        # A read after the transaction's own write depends on no other transaction.
        if own_writes:
            own = accesses.writes[reader][own_writes - 1]
            if identity != identify(own):
                raise accesses.missed_own_write(reader, value, own)
            continue
        sources: list[Writer] = [w for w in last_writers.get(identity, ()) if w is not reader]
        if identity == first:
            sources.insert(0, None)
        if not sources:
            raise _unexplained_read(accesses, reader, value)
        versions.reads.append(Read(reader, sources))
    return versions


def _initial_value(accesses: _KeyAccesses, initial: InitialValues) -> Any:
    given = initial.of(accesses.key)
    return None if given is MISSING else given


def _unexplained_read(accesses: _KeyAccesses, reader: Transaction, value: Any) -> Anomaly:
    """Returns the anomaly for a read whose value is no version of the register."""
    writers = [
        w for w, values in accesses.writes.items() if hashable(value) in map(hashable, values)
    ]
    if not writers:
        return accesses.garbage_read(reader, value)
    if writers[0] is reader:
        return accesses.future_read(reader, value)
    if writers[0].status == "fail":
        return accesses.aborted_read(reader, writers[0], value)
    return accesses.intermediate_read(reader, writers[0], value)


# Lists


def _list_versions(accesses: _KeyAccesses) -> KeyVersions:
    """Finds the order of a list's appends and the source of each read. Raises Anomaly."""
    versions = KeyVersions(accesses.key, _possible_writers(accesses))
    appenders = _find_appenders(accesses)
    reads = [(reader, _as_list(accesses, reader, value), n) for reader, value, n in accesses.reads]
    if not reads:
        return versions
    longest_reader, longest, _ = max(reads, key=lambda read: len(read[1]))
    writers = _check_items(accesses, appenders, longest_reader, longest)
    versions.observed = [writer for writer, _ in groupby(writers)]
    # If T1 appends 1 and 3, and T2 appends 2, a read of [1, 2] shows T1 before T2. But the 3 can
    # only follow, so T1 is also after T2. It is listed again, which closes a cycle.
    for writer, run in groupby(writers):
        is_cut_short = len(list(run)) < len(accesses.writes[writer])
        if is_cut_short and writer is not versions.observed[-1]:
            versions.observed.append(writer)
    longest_identities = _identify_items(longest)
    for reader, items, own_writes in reads:
        identities = _identify_items(items)
        if identities != longest_identities[: len(items)]:
            _check_items(accesses, appenders, reader, items)
            text = "{0} read {3} from {2}, and {1} read {4}; neither begins with the other"
            who = [reader, longest_reader]
            raise accesses.anomaly(
                "incompatible-order", "diverging lists", who, text, items, longest
            )
        # Without the reader's own appends, the last item tells which version it has read.
        length = len(items) - own_writes
        if own_writes and identities[-own_writes:] != _identify_items(
            accesses.writes[reader][:own_writes]
        ):
            raise accesses.missed_own_write(reader, items, accesses.writes[reader][own_writes - 1])
        source = writers[length - 1] if length else None
        if source is reader:
            raise accesses.future_read(reader, items[length - 1])
        if source and identities[length - 1] != hashable(accesses.writes[source][-1]):
            raise accesses.intermediate_read(reader, source, items[length - 1])
        versions.reads.append(Read(reader, [source]))
    return versions


def _identify_items(items: list[Any]) -> list[Any]:
    """Applies `hashable` to each item. A list of integers needs none, and is returned as it is."""
    return items if {int}.issuperset(map(type, items)) else list(map(hashable, items))


def _find_appenders(accesses: _KeyAccesses) -> dict[Any, Transaction]:
    """Maps each item to the transaction that appended it.

    An aborted transaction may repeat an item. The aborted ones come last, so they never displace
    another appender.
    """
    appenders: dict[Any, Transaction] = {}
    for writer, items in accesses.writes.items():
        for item in items:
            if hashable(item) not in appenders:
                appenders[hashable(item)] = writer
            elif writer.status != "fail":
                raise UsageError(
                    f"{writer.place}: {abbreviate(item)} is appended to {key_text(accesses.key)} "
                    f"again, after {appenders[hashable(item)].place}",
                    "each item must be appended to a key only once",
                )
    return appenders


def _as_list(accesses: _KeyAccesses, reader: Transaction, value: Any) -> list[Any]:
    if value is None:
        return []
    if not isinstance(value, list):
        key = key_text(accesses.key)
        raise UsageError(f"{reader.place}: {key} is a list, but {abbreviate(value)} was read")
    return value


def _check_items(
    accesses: _KeyAccesses, appenders: dict[Any, Transaction], reader: Transaction, items: list[Any]
) -> list[Transaction]:
    """Returns the writer of each item of a list that was read.

    Raises Anomaly for an item that nobody or only an aborted transaction appended, that is
    repeated, or that is out of its transaction's order.
    """
    writers = []
    counts: dict[Transaction, int] = defaultdict(int)
    for item in items:
        writer = appenders.get(hashable(item))
        if writer is None:
            raise accesses.garbage_read(reader, item)
        if writer.status == "fail":
            raise accesses.aborted_read(reader, writer, item)
        position = _identify_items(accesses.writes[writer]).index(hashable(item))
        if position < counts[writer]:
            text = "{0} read {3} twice in {2}, but {1} appended it once"
            raise accesses.anomaly(
                "duplicate-elements", "repeated item", [reader, writer], text, item
            )
        if position > counts[writer]:
            text = "{0} read {3} in {2} without {4} before it, which {1} had appended first"
            skipped = accesses.writes[writer][counts[writer]]
            who = [reader, writer]
            raise accesses.anomaly("incompatible-order", "missing item", who, text, item, skipped)
        counts[writer] += 1
        writers.append(writer)
    return writers
