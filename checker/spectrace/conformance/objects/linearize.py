"""Checks linearizability: is there an order of the operations that respects real time and that a
sequential object explains?

The algorithm is the search of Wing and Gong (Testing and verifying concurrent objects, 1993) with
just-in-time linearization (Lowe, Testing for linearizability, 2017): an operation takes effect only
when the next answer needs it.

A configuration is (answers so far, pending operations that took effect, unanswered operations that
took effect, state). It is skipped if a known one has the same answers and state, used no other
unanswered operations, and leaves at least as many choices.

An operation is *unobservable* at a place where it fits and changes nothing, or right before an
operation that overwrites everything. Such operations are marked as free: they count as done when
they are answered, and can still take effect before that. Unanswered operations take effect only
right before an operation that needs them.
"""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import dataclass, field, replace
from typing import Protocol, runtime_checkable

from spectrace.conformance.objects.histories import ClientOperation


@dataclass(slots=True)
class Level:
    """The moment of one answer.

    `number`, `bit`: the index of the answered operation, and its bit in the bit sets.
    `pending`: (bit, class, index, is read-only) of each open operation that gets an answer, now or
        later.
    `unanswered`: how many operations that never get an answer have been called so far, without the
        read-only ones.
    """

    number: int
    bit: int
    pending: list[tuple[int, int, int, bool]]
    unanswered: int
    # state → bits of the operations that fit there and change nothing
    unchanging: dict[int, int] = field(default_factory=dict)
    # class → bits of the operations that it hides
    unobservable: dict[int, int] = field(default_factory=dict)


@dataclass(slots=True)
class OrderLink:
    """A node of a linked list: the operation with the index `number` took effect at the level
    `open` and led to `state`. `early`: its linearization point is earlier, at a place where it was
    unobservable.
    """

    before: OrderLink | None
    number: int
    state: int
    length: int
    open: int
    early: bool = False


@dataclass(slots=True)
class LinearizationResult:
    """The result of a search.

    `verdict`: accept, reject or inconclusive.
    `level`: the furthest that was reached.
    `ends`: (state, operations that took effect) of the configurations there. `seen[level]`: the
        visited configurations.
    """

    verdict: str
    configurations: int
    level: int = 0
    ends: list[tuple[int, OrderLink | None]] = field(default_factory=list)
    seen: list[dict[tuple[int, int], list[Taken]]] = field(default_factory=list)


# Bit sets: pending operations that took effect; pending operations that are free (they may have
# taken effect unobserved); unanswered operations that took effect.
Taken = tuple[int, int, int]
# (level, bit sets, state, operations so far, the state before the last unanswered operation as long
# as no other operation has needed that one, whether an unanswered operation comes next)
Row = tuple[int, Taken, int, OrderLink | None, int, bool]
NO_UNANSWERED = -1
MAX_RETRY = 20_000  # limit on configurations in the extra searches that explain a rejection


class SequentialObject(Protocol):
    """What the search needs of an object. States and classes of operations are numbers."""

    initial: list[int]

    def operation(self, operation: ClientOperation) -> int: ...

    def reads_only(self, c: int) -> bool: ...

    def after(self, s: int, c: int) -> Sequence[int]: ...

    def hides(self, c: int, before: int) -> bool:
        """Is `before` unobservable right before `c`: does it always fit, and does `c` lead to the
        same states without it?
        """


@runtime_checkable
class LookAhead(Protocol):
    """An object that knows which states cannot be reached again once they are left."""

    def successor_levels(
        self,
        classes: Sequence[int],
        since: Sequence[int],
        answered: Sequence[int | None],
        first: Sequence[int],
    ) -> Callable[[int, int], int] | None:
        """A function that gives the first level at which one state may follow another: a state must
        last until all operations that read it have been called. None if there is no such
        restriction. `since`, `answered`: the levels at which the operations in `classes` were
        called and answered. `first`: the initial states.
        """


class SuccessorRule:
    """Which state may follow which other at a level, with a cache."""

    def __init__(self, earliest: Callable[[int, int], int]) -> None:
        self.earliest = earliest
        self.known: dict[tuple[int, int], int] = {}

    def allows(self, level: int, state: int, after: int) -> bool:
        earliest = self.known.get((state, after))
        if earliest is None:
            earliest = self.known[state, after] = self.earliest(state, after)
        return earliest <= level


class Subhistory:
    """The operations on one key, or on keys that transactions connect."""

    def __init__(
        self,
        obj: SequentialObject,
        operations: list[ClientOperation],
        initial: list[int] | None = None,
    ) -> None:
        self.object = obj
        self.operations = operations
        self.initial = obj.initial if initial is None else initial
        self.classes = [obj.operation(operation) for operation in operations]
        self.unanswered: list[int] = []
        self.since: dict[int, int] = {}  # operation → the first level at which it is open
        self.levels = self._levels()
        self.unanswered_of_class: dict[int, int] = {}  # class → bits of its unanswered operations
        for n, i in enumerate(self.unanswered):
            self.unanswered_of_class[self.classes[i]] = (
                self.unanswered_of_class.get(self.classes[i], 0) | 1 << n
            )
        # by some unanswered operation
        self.state_is_read = any(not obj.hides(c, c) for c in self.unanswered_of_class)
        self.answered = {at.number: level for level, at in enumerate(self.levels)}
        self.effects: dict[tuple[int, int], list[tuple[int, list[int]]]] = {}

    def _levels(self) -> list[Level]:
        """One level for each answer, in order."""
        events = [(operation.call, i, True) for i, operation in enumerate(self.operations)]
        events += [
            (operation.ret, i, False)
            for i, operation in enumerate(self.operations)
            if operation.known
        ]
        open_: dict[int, tuple[int, int, int, bool]] = {}
        bits = list[int]()
        out = list[Level]()
        for _, i, begins in sorted(events):
            read_only = self.object.reads_only(self.classes[i])
            self.since.setdefault(i, len(out))
            if begins and not self.operations[i].known:
                self.unanswered += [] if read_only else [i]
            elif begins:
                bit = bits.pop() if bits else 1 << len(open_)
                open_[i] = bit, self.classes[i], i, read_only
            else:
                pending = sorted(open_.values(), key=lambda x: self.operations[x[2]].ret)
                bit = open_.pop(i)[0]
                bits.append(bit)
                out.append(Level(i, bit, pending, len(self.unanswered)))
        return out

    def search(self, limit: int) -> LinearizationResult:
        """Searches at most `limit` configurations.

        For a rejection, `level` is that of the first answer that cannot be explained.
        """
        end = len(self.levels)
        rule = self._rule(end)
        result = self._from_start(limit, end, rule)
        if result.verdict != "reject" or rule is None:
            return result
        # a rule uses answers of later levels
        plain = self._from_start(min(limit, MAX_RETRY), end, None)
        return (
            plain
            if plain.verdict == "reject"
            else self._first_rejected(limit, result.configurations)
        )

    def _first_rejected(self, limit: int, configurations: int) -> LinearizationResult:
        """Finds the first answer that cannot be explained, by bisection."""
        # everything up to `low` can be explained, not everything up to `high`
        low = 0
        high = len(self.levels)
        while high - low > 1:
            middle = (low + high) // 2
            verdict = self._from_start(limit, middle, self._rule(middle)).verdict
            low, high = (low, middle) if verdict == "reject" else (middle, high)
        result = self._from_start(limit, high, self._rule(low))
        if result.level < low or not result.ends:
            result = self._from_start(limit, low, self._rule(low))
        result.verdict = "reject"
        result.level = low
        result.configurations = configurations
        return result

    def _from_start(
        self, limit: int, until: int, rule: SuccessorRule | None
    ) -> LinearizationResult:
        rows: list[Row] = [
            (0, (0, 0, 0), s, None, NO_UNANSWERED, False) for s in reversed(self.initial)
        ]
        return self._search(rows, limit, until, rule=rule)

    def _rule(self, until: int, without: int = -1) -> SuccessorRule | None:
        """The rule that follows from the answers before the level `until`.

        `without`: the index of an operation to leave out.
        """
        if not isinstance(self.object, LookAhead):
            return None
        every = [i for i in range(len(self.operations)) if i != without]
        answered = [
            level if (level := self.answered.get(i, until)) < until else None for i in every
        ]
        since = [
            0 if level is None else self.since[i] for i, level in zip(every, answered, strict=True)
        ]
        earliest = self.object.successor_levels(
            [self.classes[i] for i in every], since, answered, self.initial
        )
        return SuccessorRule(earliest) if earliest else None

    def without(self, found: LinearizationResult, number: int, start: int, until: int) -> bool:
        """Can the search get from the configurations that `found` has at level `start` to level
        `until`, if the operation `number` is left out?
        """
        out = _bit(self.levels[start], number)
        seen = ((s, p, *t) for (s, p), every in found.seen[start].items() for t in every)
        rows: list[Row] = [
            (start, (live, free & ~out, u), s, None, p, False)
            for s, p, live, free, u in seen
            if not live & out
        ]
        return (
            self._search(rows, MAX_RETRY, until, number, self._rule(until, number)).verdict
            == "accept"
        )

    def _search(
        self,
        stack: list[Row],
        limit: int,
        until: int,
        without: int = -1,
        rule: SuccessorRule | None = None,
    ) -> LinearizationResult:
        """Searches depth first for a configuration at the level `until`."""
        result = LinearizationResult("reject", 0, seen=[{} for _ in range(until)])
        while stack:
            row = stack.pop()
            level, (live, free, used), state, link, before, unanswered = row
            if level == until:
                return LinearizationResult("accept", result.configurations, level, [(state, link)])
            if unanswered:
                stack += self._after_unanswered(row, rule)
                continue
            at = self.levels[level]
            if at.number == without:
                stack.append(
                    (level + 1, (live & ~at.bit, free & ~at.bit, used), state, link, before, False)
                )
                continue
            if unchanging := self._unchanging(at, state) & ~(live | free | _bit(at, without)):
                free = free | unchanging
                before = NO_UNANSWERED
            taken = live, free, used
            if not _add_new(result.seen[level], taken, state, before):
                continue
            result.configurations += 1
            if result.configurations > limit:
                result.verdict = "inconclusive"
                return result
            if level > result.level:
                result.level = level
                result.ends = []
            if level == result.level:
                result.ends.append((state, link))
            stack += self._next((level, taken, state, link, before, False), without, rule)
        return result

    def _unchanging(self, at: Level, state: int) -> int:
        """The pending operations that fit in a state and change nothing."""
        bits = at.unchanging.get(state)
        if bits is None:
            bits = at.unchanging[state] = sum(
                bit for bit, c, _, _ in at.pending if state in self.object.after(state, c)
            )
        return bits

    def _unobservable(self, at: Level, c: int) -> int:
        """The pending operations that are unobservable right before one of this class."""
        bits = at.unobservable.get(c)
        if bits is None:
            bits = at.unobservable[c] = sum(
                bit for bit, b, _, _ in at.pending if self.object.hides(c, b)
            )
        return bits

    def _next(self, row: Row, without: int, rule: SuccessorRule | None) -> list[Row]:
        """The configurations after one more operation, the most promising last."""
        level, (live, free, used), state, link, before, _ = row
        at = self.levels[level]
        length = link.length + 1 if link else 1
        answered: list[Row] = []
        if (live | free) & at.bit and before == NO_UNANSWERED:
            how = link if live & at.bit else OrderLink(link, at.number, state, length, level, True)
            answered = [
                (
                    level + 1,
                    (live & ~at.bit, free & ~at.bit, used),
                    state,
                    how,
                    NO_UNANSWERED,
                    False,
                )
            ]
        if live & at.bit or (free & at.bit and self.object.reads_only(self.classes[at.number])):
            return answered
        free &= ~at.bit  # from here on it needs an explicit linearization point
        out: list[Row] = (
            [(level, (live, free, used), state, link, before, True)] if at.unanswered else []
        )
        for bit, c, i, read_only in reversed(at.pending):
            if not read_only and not live & bit and i != without:
                taken = live | bit, (free | self._unobservable(at, c)) & ~(live | bit), used
                for s in self._after(state, c, before):
                    if s != state and (rule is None or rule.allows(level, state, s)):
                        out.append(
                            (
                                level,
                                taken,
                                s,
                                OrderLink(link, i, s, length, level),
                                NO_UNANSWERED,
                                False,
                            )
                        )
        return out + answered

    def _after_unanswered(self, row: Row, rule: SuccessorRule | None) -> list[Row]:
        """The configurations after one more unanswered operation, if an operation can need it
        because it reads the state.
        """
        level, (live, free, used), state, link, before, _ = row
        at = self.levels[level]
        length = link.length + 1 if link else 1
        out: list[Row] = []
        unused = (1 << at.unanswered) - 1 & ~used
        state_is_read = self.state_is_read or any(
            not read_only and not live & bit and not self.object.hides(c, c)
            for bit, c, _, read_only in at.pending
        )
        for equal, leads in self._unanswered_effects(state, before):
            if mine := equal & unused:
                first = mine & -mine  # the first of equal operations
                i = self.unanswered[first.bit_length() - 1]
                done = free | self._unobservable(at, self.classes[i]) & ~live
                needed = [
                    s for s in leads if state_is_read or self._unchanging(at, s) & ~(live | done)
                ]
                needed = [s for s in needed if rule is None or rule.allows(level, state, s)]
                out += [
                    (
                        level,
                        (live, done, used | first),
                        s,
                        OrderLink(link, i, s, length, level),
                        state,
                        False,
                    )
                    for s in needed
                ]
        return out

    def order(self, links: list[OrderLink]) -> list[OrderLink]:
        """The operations from `steps`, with those that took effect unobserved moved to a place
        where they fit.
        """
        out: list[OrderLink] = []
        for x in links:
            if x.early:
                out.insert(*self._earlier(out, x))
            else:
                out.append(x)
        return out

    def _earlier(self, out: list[OrderLink], x: OrderLink) -> tuple[int, OrderLink]:
        """The last index in `out` at which the unobserved operation x fits, and x with the state
        after it there.
        """
        c = self.classes[x.number]
        for j in range(len(out), -1, -1):
            if self.since[x.number] > (out[j].open if j < len(out) else x.open):
                break
            for state in [out[j - 1].state] if j else self.initial:
                after = self.object.after(state, c)
                if state in after:
                    return j, replace(x, state=state)
                if j < len(out) and after and self.object.hides(self.classes[out[j].number], c):
                    return j, replace(x, state=after[0])
        raise AssertionError("it took effect nowhere")

    def _unanswered_effects(self, state: int, before: int) -> list[tuple[int, list[int]]]:
        """The effects of unanswered operations in a state: the bits of each class, and the states
        it leads to.
        """
        effects = self.effects.get((state, before))
        if effects is None:
            every = (
                (equal, [s for s in self._after(state, c, before) if s != state])
                for c, equal in self.unanswered_of_class.items()
            )
            effects = self.effects[state, before] = [
                (equal, states) for equal, states in every if states
            ]
        return effects

    def _after(self, state: int, c: int, before: int) -> Sequence[int]:
        """The states after an operation; none if the last unanswered operation was not needed for
        them.
        """
        successors = self.object.after(state, c)
        if before == NO_UNANSWERED or not successors:
            return successors
        other = self.object.after(before, c)
        return () if other and set(successors) <= set(other) else successors


def _bit(at: Level, number: int) -> int:
    """The bit of an open operation, 0 if it is not open."""
    return next((bit for bit, _, i, _ in at.pending if i == number), 0) if number >= 0 else 0


def _add_new(
    seen: dict[tuple[int, int], list[Taken]], taken: Taken, state: int, before: int
) -> bool:
    """Adds a configuration, unless a known one leaves at least the same choices."""
    live, free, used = taken
    done = live | free
    settled = seen.get((state, NO_UNANSWERED), ())
    known = seen.setdefault((state, before), [])
    for every in (settled, known) if settled is not known else (known,):
        for a, f, u in every:
            if a & live == a and (a | f) & done == done and u & used == u:
                return False
    known[:] = [
        t
        for t in known
        if not (live & t[0] == live and done & (t[0] | t[1]) == t[0] | t[1] and used & t[2] == used)
    ]
    known.append(taken)
    return True


def steps(link: OrderLink | None) -> list[OrderLink]:
    """The operations that took effect, in order."""
    out: list[OrderLink] = []
    while link:
        out.append(link)
        link = link.before
    return out[::-1]
