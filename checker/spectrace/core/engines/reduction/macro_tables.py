"""Describes a spec to the kernel of macro steps, and allocates the workspace of each thread.

The kernel sees a state as a *row* of words, so variables and messages become masks over a row. A
set, bag or channel that is stored as a list gets a record with its position instead.
native/kernels/search/macro_fields.py has the layout of all this.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator

import numpy as np
from numpy.typing import ArrayLike

from spectrace.core.engines.native.kernels.event_fields import EVENT_WORDS
from spectrace.core.engines.native.kernels.search import macro_fields as f
from spectrace.core.engines.native.reduction_tables import describe_list, locate_entry
from spectrace.core.engines.native.searching.memory import Region, address_of
from spectrace.core.engines.native.searching.plan import LIST_MASK_WORDS
from spectrace.core.engines.reduction.independence import Independence, Process
from spectrace.core.engines.reduction.macro_programs import make_control_word
from spectrace.core.spec.lower.layout import WORD, Slot, is_mask, layout
from spectrace.core.spec.lower.packing import StateLayout, rank
from spectrace.core.spec.typed import types
from spectrace.core.spec.typed.capacities import Capacity
from spectrace.core.spec.typed.instance import MessageType
from spectrace.core.spec.typed.traversal import statements
from spectrace.core.spec.typed.values import Value

MAX_NODES = f.NODE_SLOTS // 2
NODE_BYTES = 32 << 20  # fewer nodes are allowed if they would take more
NETWORKS = {"set": f.SET, "bag": f.BAG, "fifo": f.FIFO}

Place = tuple[Slot, types.Type]


class MacroTables:
    """The masks and records of an instance. `fields` is valid as long as this object lives.

    A mask is built as one long number, whose lowest bits are the first word.
    """

    def __init__(self, rules: Independence, row: StateLayout) -> None:
        self.rules = rules
        self.instance = instance = rules.instance
        self.row = row
        self.capacities: list[Capacity] = []  # the guessed ones, in the order of their failures
        self._arrays: list[object] = []
        self._listed = [var for var in sorted(rules.networks) if not _is_mask(row.types[var])]
        lists = [self._describe_list(x) for var in self._listed for x in self._locate_lists(var)]
        observed = (instance.messages[name].var for name in rules.observed)
        self.fields = {
            f.WORDS: row.words,
            f.ACTIONS: len(instance.actions),
            f.NETWORK: NETWORKS[instance.network],
            f.PROCESSES: len(rules.processes),
            f.PROCESS_RECORDS: self._store(list(map(self._describe_process, rules.processes))),
            f.LISTS: len(lists),
            f.LIST_RECORDS: self._store(lists),
            f.MESSAGE_BITS: self._store_words(row.mask(rules.networks - set(self._listed))),
            f.OBSERVED: self._store_words(row.mask(observed)),
            f.VISIBLE_BITS: self._store_words(row.mask(rules.visible)),
            f.MAX_NODES: min(MAX_NODES, 1 + NODE_BYTES // (16 * row.words)),
        }

    def _store(self, numbers: ArrayLike) -> int:
        self._arrays.append(array := np.array(numbers, np.int64))
        return address_of(array)

    def _store_words(self, words: Iterable[int]) -> int:
        return self._store(np.array(list(words), np.uint64).view(np.int64))

    def _locate(self, var: str) -> Place:
        return self.row.slots[var], self.row.types[var]

    def _locate_lists(self, var: str) -> list[Place]:
        if self.instance.network != "fifo":
            return [self._locate(var)]
        return [queue for _, queue in self._locate_channels(var)]

    def _locate_channels(self, var: str) -> Iterator[tuple[Value, Place]]:
        """Yields the receiver and the place of each channel."""
        slot, t = self._locate(var)
        assert isinstance(t, types.MapOf) and isinstance(t.val, types.MapOf)
        for sender in types.values(t.key):
            for receiver in types.values(t.val.key):
                yield receiver, locate_entry(*locate_entry(slot, t, sender), receiver)

    def _describe_list(self, place: Place) -> tuple[int, ...]:
        slot, t = place
        assert isinstance(t, types.Set | types.BagOf | types.Seq) and isinstance(t.cap, int)
        if_full = f.FALL_BACK
        if isinstance(t.cap, Capacity):
            self.capacities.append(t.cap)
            if_full = f.TOO_LARGE - len(self.capacities)
        return *describe_list(slot, t), t.cap, if_full

    def _describe_process(self, process: Process) -> tuple[int, int, int]:
        rules = self.rules
        actions = [action for action in rules.local.values() if action.process == process.kind]
        accesses = {
            x for a in actions for s in statements(a.body) for x in rules.list_accesses(a, s)
        }
        names = {action.receive.message for action in actions if action.receive}
        messages = [self.instance.messages[name] for name in sorted(names)]
        view = 0
        for var, is_own in accesses:
            is_cell = is_own and process.me is not None
            place = self._locate(var)
            view |= _mask(locate_entry(*place, process.me) if is_cell else place)
        for message in messages:
            view |= self._mask_inbox(message, process)
        listed = [] if self.instance.network == "fifo" else self._listed
        patterns = [self._store_patterns(var, messages, process) for var in listed]
        view_bits = self._store_words(_split(view, self.row.words))
        return make_control_word(rules, process), view_bits, self._store(patterns)

    def _mask_inbox(self, m: MessageType, process: Process) -> int:
        """The bits of the messages of one type that a process can receive, or of their channels."""
        if self.instance.network == "fifo":
            me = m.receiver if process.me is None else process.me
            return sum(_mask(queue) for to, queue in self._locate_channels(m.var) if to == me)
        if m.var in self._listed:
            return 0
        if m.to is None or process.me is None:
            return _mask(self._locate(m.var))
        if not types.is_member(process.me, m.to):
            return 0
        # In the rank of a message, the payload is the lowest digit and the receiver the next.
        contents = types.card(m.payload)
        first = contents * rank(m.to, process.me)
        starts = range(first, types.card(m.full), contents * types.card(m.to))
        return sum((1 << contents) - 1 << at for at in starts) << _offset(self.row.slots[m.var])

    def _store_patterns(self, var: str, messages: list[MessageType], process: Process) -> int:
        """Stores the masks and values that select a process's messages from a list."""
        array = layout(self.row.types[var]).array
        assert array
        own = (_make_pattern(array.elem, m, process) for m in messages if m.var == var)
        patterns = list(filter(None, own))
        words = [word for pair in patterns for bits in pair for word in _split(bits, array.words)]
        return self._store_words([len(patterns), *words])


def _make_pattern(element: types.Type, m: MessageType, process: Process) -> tuple[int, int] | None:
    """The mask and the value of the type and the receiver in a packed message."""
    mask = value = start = 0
    if isinstance(element, types.Union):
        tag, payload = layout(element).parts
        mask = _mask((tag, types.Int(1, len(types.children(element)))))
        value = element.index(m.name) << _offset(tag)
        start = _offset(payload)
    if m.to is None or process.me is None:
        return mask, value
    if not types.is_member(process.me, m.to):
        return None
    to = layout(m.full).parts[len(m.payload.fields)]
    return mask | _mask((to, m.to)) << start, value | rank(m.to, process.me) << start + _offset(to)


def _is_mask(t: types.Type) -> bool:
    return isinstance(t, types.Set) and is_mask(t)


def _offset(slot: Slot) -> int:
    return WORD * slot.word + slot.shift


def _mask(place: Place) -> int:
    slot, t = place
    return sum(bits << WORD * word for word, bits in StateLayout.extent(t, slot.word, slot.shift))


def _split(bits: int, words: int) -> list[int]:
    return [bits >> WORD * i & (1 << WORD) - 1 for i in range(words)]


def allocate_workspace(fields: dict[int, int]) -> Region:
    """Returns a workspace with these fields. Only the pages that it uses take memory."""
    words = fields[f.WORDS]
    node = 2 * words + 1
    nodes = (fields[f.MAX_NODES] + 1) * node
    largest_entry = f.ENTRY_FIELDS + words + fields[f.ACTIONS] + nodes
    sizes = {
        **dict.fromkeys((f.SOURCE_VIEWS, f.LAST_VIEWS), fields[f.PROCESSES] * words),
        **dict.fromkeys((f.COUNTS, f.UNUSED_COUNTS), fields[f.ACTIONS]),
        **dict.fromkeys((f.VIEW, f.BEFORE, f.AFTER, f.ARGUMENT), node),
        f.EVENT: EVENT_WORDS,
        f.OUTPUT: 2 * node + LIST_MASK_WORDS,
        f.MARKS: fields[f.MAX_NODES],
        f.NODE_TABLE: f.NODE_SLOTS,
        f.CACHE_TABLE: f.CACHE_SLOTS,
        f.NODES: nodes,
        f.CACHE: fields[f.CACHE_BYTES] // 8 + largest_entry,
    }
    ends = 8 * np.cumsum([f.FIELDS, *sizes.values()])
    region = Region(int(ends[-1]), int(ends[-1]))
    header = region.view(np.int64, f.FIELDS)
    header[list(fields)] = list(fields.values())
    header[list(sizes)] = region.address + ends[:-1]
    return region
