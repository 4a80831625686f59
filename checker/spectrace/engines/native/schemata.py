"""Explores the variants of an instance whose actions branch on a selector variable.

The instance is compiled once. Stored states always have the selector 0: a wrapper sets it before
each expansion and clears it in the successors. So the states of all variants are comparable.
"""

from __future__ import annotations

import ctypes
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from enum import Flag, auto

import numpy as np
from numpy.typing import NDArray

from spectrace.base.deadline import raise_if_stopped
from spectrace.engines.native.jit.objects import load_module
from spectrace.engines.native.searching.partition import Rows, first_cap
from spectrace.engines.native.searching.search import MemorySearch, SearchEvent
from spectrace.engines.native.variants import Variants
from spectrace.engines.results import Limits
from spectrace.spec.typed.instance import Instance
from spectrace.spec.typed.ir import ErrorKind

OVERFLOW = "overflow"  # not a failure of the spec: a capacity that was guessed is too small
FIRST_BATCH = 256  # states that are compared first; each later batch is four times as large

# The columns of a summary, which describes the steps of one action from one state. It starts with
# the words of kernels/event_fields.py, of which the last counts steps and is not compared.
EVENTS = slice(0, 3)
SUCCESSORS = 4  # their number
SELF_LOOPS = 5
MOVES = 6  # the sum of the hashes of the other successors
SUMMARY_WORDS = 7

# @setting: the address of the real `expand`, the words in a row, the selector's word, its value
# shifted into place, and the mask of the other bits.
WRAPPERS = """
@setting = global [5 x i64] zeroinitializer

define internal i64 @get(i64 %i) {
  %p = getelementptr i64, ptr @setting, i64 %i
  %value = load i64, ptr %p
  ret i64 %value
}

define internal void @select(ptr %row, ptr %src) {
entry:
  %words = call i64 @get(i64 1)
  br label %copy
copy:
  %i = phi i64 [0, %entry], [%next, %copy]
  %from = getelementptr i64, ptr %src, i64 %i
  %to = getelementptr i64, ptr %row, i64 %i
  %word = load i64, ptr %from
  store i64 %word, ptr %to
  %next = add i64 %i, 1
  %more = icmp ult i64 %next, %words
  br i1 %more, label %copy, label %done
done:
  %index = call i64 @get(i64 2)
  %bits = call i64 @get(i64 3)
  %p = getelementptr i64, ptr %row, i64 %index
  %old = load i64, ptr %p
  %new = or i64 %old, %bits
  store i64 %new, ptr %p
  ret void
}

define internal void @clear(ptr %rows, i64 %count, i64 %cap) {
entry:
  %words = call i64 @get(i64 1)
  %index = call i64 @get(i64 2)
  %mask = call i64 @get(i64 4)
  %fits = icmp ule i64 %count, %cap
  %n = select i1 %fits, i64 %count, i64 0
  br label %test
test:
  %i = phi i64 [0, %entry], [%next, %body]
  %more = icmp ult i64 %i, %n
  br i1 %more, label %body, label %done
body:
  %start = mul i64 %i, %words
  %at = add i64 %start, %index
  %p = getelementptr i64, ptr %rows, i64 %at
  %old = load i64, ptr %p
  %new = and i64 %old, %mask
  store i64 %new, ptr %p
  %next = add i64 %i, 1
  br label %test
done:
  ret void
}

define i64 @expand(ptr %src, ptr %out, i64 %cap, ptr %stats, ptr %result) {
  %words = call i64 @get(i64 1)
  %row = alloca i64, i64 %words
  call void @select(ptr %row, ptr %src)
  %address = call i64 @get(i64 0)
  %expand = inttoptr i64 %address to ptr
  %count = call i64 %expand(ptr %row, ptr %out, i64 %cap, ptr %stats, ptr %result)
  call void @clear(ptr %out, i64 %count, i64 %cap)
  ret i64 %count
}

define internal i64 @hash(ptr %row) {
entry:
  %words = call i64 @get(i64 1)
  br label %mix
mix:
  %i = phi i64 [0, %entry], [%next, %mix]
  %h = phi i64 [7640891576956012808, %entry], [%h5, %mix]
  %p = getelementptr i64, ptr %row, i64 %i
  %word = load i64, ptr %p
  %h0 = xor i64 %h, %word
  %h1 = mul i64 %h0, -7046029254386353131
  %s1 = lshr i64 %h1, 32
  %h2 = xor i64 %h1, %s1
  %h3 = mul i64 %h2, -4658895280553007687
  %s3 = lshr i64 %h3, 29
  %h5 = xor i64 %h3, %s3
  %next = add i64 %i, 1
  %more = icmp ult i64 %next, %words
  br i1 %more, label %mix, label %done
done:
  ret i64 %h5
}

define internal void @add_successors(ptr %src, ptr %out, i64 %count, ptr %summary) {
entry:
  %words = call i64 @get(i64 1)
  %own = call i64 @hash(ptr %src)
  br label %body
body:
  %i = phi i64 [0, %entry], [%next, %body]
  %start = mul i64 %i, %words
  %row = getelementptr i64, ptr %out, i64 %start
  %h = call i64 @hash(ptr %row)
  %is_loop = icmp eq i64 %h, %own
  %column = select i1 %is_loop, i64 5, i64 6
  %term = select i1 %is_loop, i64 1, i64 %h
  %p = getelementptr i64, ptr %summary, i64 %column
  %old = load i64, ptr %p
  %new = add i64 %old, %term
  store i64 %new, ptr %p
  %next = add i64 %i, 1
  %more = icmp ult i64 %next, %count
  br i1 %more, label %body, label %done
done:
  ret void
}

define void @summarise(ptr %action, ptr %rows, i64 %n, ptr %out, i64 %cap, ptr %summaries) {
entry:
  %words = call i64 @get(i64 1)
  %row = alloca i64, i64 %words
  br label %body
body:
  %i = phi i64 [0, %entry], [%next, %step]
  %start = mul i64 %i, %words
  %src = getelementptr i64, ptr %rows, i64 %start
  %summary = getelementptr [7 x i64], ptr %summaries, i64 %i
  call void @select(ptr %row, ptr %src)
  %count = call i64 %action(ptr %row, ptr %out, i64 %cap, i64 0, ptr %summary)
  %p = getelementptr i64, ptr %summary, i64 4
  store i64 %count, ptr %p
  %last = sub i64 %count, 1
  %usable = icmp ult i64 %last, %cap
  br i1 %usable, label %add, label %step
add:
  call void @clear(ptr %out, i64 %count, i64 %cap)
  call void @add_successors(ptr %src, ptr %out, i64 %count, ptr %summary)
  br label %step
step:
  %next = add i64 %i, 1
  %more = icmp ult i64 %next, %n
  br i1 %more, label %body, label %done
done:
  ret void
}
"""


class Effect(Flag):
    """How the steps of a variant differ from the original's, in the original's states."""

    NONE = 0
    MORE_SELF_LOOPS = auto()
    FEWER_SELF_LOOPS = auto()
    OTHER_STEPS = auto()


@dataclass(frozen=True)
class Observation:
    """The result of one search."""

    failures: dict[str, int]
    """What ended it, or which `reachable` properties lack a witness, each with its depth."""
    stopped_by: str | None
    """The limit that ended it, or "event" after a failure."""
    rows: Rows
    transitions: int
    depth: int


class Schema:
    """The compiled instance. Variant 0 is the original. Raises TooWide."""

    def __init__(self, instance: Instance, selector: str, deadlock: bool) -> None:
        self._exploration = Variants(instance, deadlock).original
        self.has_symmetry = self._exploration.symmetry
        self._code = self._exploration.compiled
        layout = self._code.layout
        slot = layout.slots[selector]
        self._shift = slot.shift
        self._engine = load_module(WRAPPERS, unoptimised=False)[0]
        address = self._engine.get_global_value_address("setting")
        self._setting = (ctypes.c_uint64 * 5).from_address(address)
        other_bits = ~layout.mask([selector])[slot.word] % 2**64
        self._setting[:] = [self._code.addresses["expand"], layout.words, slot.word, 0, other_bits]
        signature = ctypes.CFUNCTYPE(None, *[ctypes.c_int64] * 6)
        self._run_summarise = signature(self._engine.get_function_address("summarise"))
        self._code.addresses["expand"] = self._engine.get_function_address("expand")
        self._cap = first_cap(layout.words)
        self._original_summaries: dict[tuple[int, int], NDArray[np.uint64]] = {}

    def _select(self, variant: int) -> None:
        self._setting[3] = variant << self._shift

    def observe(self, variant: int, limits: Limits, symmetry: bool = True) -> Observation:
        """Searches up to the first failure.

        Raises TimeLimitExceeded, MemoryLimitExceeded and KeyboardInterrupt.
        """
        self._select(variant)
        exploration = self._exploration
        exploration.symmetry = symmetry and self.has_symmetry
        exploration.search = search = MemorySearch(exploration._make_kernel(), limits)
        try:
            outcome = exploration.identify_properties(search.run(), limits)
            raise_if_stopped(outcome.stopped_by)
            (rows,) = search.states()
            rows = np.array(rows)
        finally:
            exploration.close()
        failures = {self._name_event(event): event.depth for event in outcome.events}
        if outcome.stopped_by is None:
            for index, predicate in enumerate(exploration.program.predicates):
                if predicate.kind == "reachable" and index not in outcome.witnesses:
                    failures[predicate.name] = 0
        return Observation(failures, outcome.stopped_by, rows, outcome.transitions, outcome.depth)

    def _name_event(self, event: SearchEvent) -> str:
        program = self._exploration.program
        if event.kind == "deadlock":
            return "deadlock"
        if event.kind == "step":
            return program.steps[event.which].name
        if event.kind == "fault":
            site = self._code.sites[event.which]
        elif (predicate := program.predicates[event.which]).kind == "invariant":
            return predicate.name
        else:
            assert predicate.site
            site = predicate.site
        return OVERFLOW if site.kind is ErrorKind.OVERFLOW else "spec fault"

    def find_effect(self, variant: int, actions: Sequence[int], rows: Rows) -> Effect:
        """Compares some actions with the original's. `rows` must be the same in each call.

        This is much cheaper than a search. Successors are compared by 64-bit hashes.
        """
        effect = Effect.NONE
        for start, batch in _split_into_batches(rows):
            for action in actions:
                if (action, start) not in self._original_summaries:
                    self._original_summaries[action, start] = self._summarise(0, action, batch)
                old = self._original_summaries[action, start]
                new = self._summarise(variant, action, batch)
                if (old[:, MOVES] != new[:, MOVES]).any() or (
                    old[:, EVENTS] != new[:, EVENTS]
                ).any():
                    return Effect.OTHER_STEPS
                if (new[:, SELF_LOOPS] > old[:, SELF_LOOPS]).any():
                    effect |= Effect.MORE_SELF_LOOPS
                if (new[:, SELF_LOOPS] < old[:, SELF_LOOPS]).any():
                    effect |= Effect.FEWER_SELF_LOOPS
        return effect

    def _summarise(self, variant: int, action: int, rows: Rows) -> NDArray[np.uint64]:
        self._select(variant)
        while True:
            out = np.empty((self._cap + 1, rows.shape[1]), np.uint64)
            summaries = np.zeros((len(rows), SUMMARY_WORDS), np.uint64)
            self._run_summarise(
                self._code.addresses[f"act{action}"],
                rows.ctypes.data,
                len(rows),
                out.ctypes.data,
                self._cap,
                summaries.ctypes.data,
            )
            needed = int(summaries[:, SUCCESSORS].max())
            if needed <= self._cap:
                return summaries
            self._cap = 2 * needed


def _split_into_batches(rows: Rows) -> Iterator[tuple[int, Rows]]:
    start = 0
    size = FIRST_BATCH
    while start < len(rows):
        yield start, rows[start : start + size]
        start += size
        size *= 4


def has_other_rows(rows: Rows, others: Rows) -> bool:
    """Is one of `rows` missing in `others`?"""
    whole_row = np.dtype((np.void, rows.shape[1] * rows.itemsize))
    known = set(others.view(whole_row).ravel().tolist())
    return not known.issuperset(rows.view(whole_row).ravel().tolist())


__all__ = ["OVERFLOW", "Effect", "Observation", "Schema", "has_other_rows"]
