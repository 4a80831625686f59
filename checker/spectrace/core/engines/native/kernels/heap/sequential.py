"""The loop of the TLA+ search that stores and checks each state as soon as it is generated.

The usual search inserts successors in batches. That is faster, but it cannot go depth first, nor
give a spec the exact `TLCGet("distinct")`. This one works like a single worker of TLC;
../../tla/sequential.py drives it.

`explore` expands one state at a time, the *source*. The code of `Next` calls `emit_and_store` for
each successor, which inserts it, updates the statistics of `TLCGet`, and evaluates the properties,
all before the next successor is computed. A stored state is a *row* of words in one array, the
*arena*, and a hash table finds it (../table.py).

States are numbered in the order in which they are found. Breadth first, the next source is thus the
next number. Depth first, it is the last new state, or else the previous sibling of the source or of
its nearest ancestor that has one. So neither order needs a queue or a stack of its own.

The kernels work on three blocks of words: `search` describes the stored states (../fields.py, here
`k`), `context` the thread's evaluation (heap_fields.py, here `h`), and `own` this loop
(sequential_fields.py). An *ending* is the reason why the search is over.
"""

import numpy as np

from .. import fields as k
from ..event_fields import CUT
from ..instructions import call_at, get32, load, put32, store
from ..kernel_code import kernel
from ..table import HIGH, add_entry, called, copy, hash_row, home_group, inlined, seek
from . import heap_fields as h
from . import sequential_fields as fields
from . import steps
from .register_fields import BANK, WALKER
from .values import from_number

# A kernel cannot call another directly, so this compiles a copy of that one.
emit = called(steps.emit.function)


@inlined
def add(address, word, amount):
    store(address, word, load(address, word) + amount)


@inlined
def locate_row(search, state):
    return load(search, k.ARENA) + 8 * load(search, k.WORDS) * state


@called
def publish_statistics(context, own):
    """Writes the statistics that `TLCGet` reads to their registers in the thread's `BANK`.

    A number that is too large for an id empties its register, so the reference evaluator is asked.
    """
    search = load(own, fields.SEARCH)
    distinct = load(search, k.COUNT)
    levels = load(search, k.DEPTH) + 1 + (distinct > load(own, fields.OLD_DISTINCT))
    generated = load(own, fields.OLD_GENERATED) + load(context, h.GENERATED)
    diameter = max(levels, load(own, fields.OLD_DIAMETER))
    values = generated, distinct, distinct - load(own, fields.TAKEN), diameter
    for index in range(len(values)):
        value = values[index]
        store(own, fields.VALUES + index, value)
        word = load(own, fields.REGISTERS + index)
        if word:
            store(load(context, BANK), word, from_number(value) * (value <= h.MAX_NUMBER))


@inlined
def record_edge(own, position, target, state):
    """Writes the record of a step, if the caller wants the graph.

    Position 0 is for the stuttering step of the source, and its successors follow.
    """
    words = load(own, fields.EDGE_WORDS)
    if words:
        record = load(own, fields.EDGES) + 8 * words * position
        put32(record, fields.EDGE_SOURCE, load(load(own, fields.SEARCH), k.SOURCE))
        put32(record, fields.EDGE_TARGET, target)
        copy(state, record + 8, words - 1)


@inlined
def insert_row(search, row):
    """Stores a row unless it is known. Returns its number, or -1 at the limit on states."""
    table, bits, words = load(search, k.TABLE), load(search, k.BITS), load(search, k.WORDS)
    hashed = hash_row(row, load(search, k.COMPARED))
    state = seek(table, bits, load(search, k.ARENA), words, load(search, k.COMPARED), row, hashed)
    if state < 0 and load(search, k.COUNT) < load(search, k.QUOTA):
        state = load(search, k.COUNT)
        store(search, k.COUNT, state + 1)
        copy(row, locate_row(search, state), words)
        put32(load(search, k.PARENTS), state, load(search, k.SOURCE))
        distance = add_entry(table, bits, hashed & HIGH | np.uint64(state + 1))
        store(search, k.MAX_PROBE, max(distance, load(search, k.MAX_PROBE)))
    return state


@kernel("int64(int64, int64)")
def undo_expansion(context, own):
    """Removes the states that the last expansion has added, so that it can be repeated.

    They are the last in their groups of the hash table, so this leaves no gaps.
    """
    search = load(own, fields.SEARCH)
    table, bits = load(search, k.TABLE), load(search, k.BITS)
    for state in range(load(own, fields.OLD_DISTINCT), load(search, k.COUNT)):
        offset = home_group(hash_row(locate_row(search, state), load(search, k.COMPARED)), bits)
        while get32(table + offset, 0) != state + 1:
            offset = offset + 8 & (k.GROUP_BYTES << bits) - 1
        store(table + offset, 0, 0)
    store(search, k.COUNT, load(own, fields.OLD_DISTINCT))
    store(context, h.GENERATED, 0)
    publish_statistics(context, own)
    return 0


@inlined
def end_expansion(context, own, ending):
    """Makes the code of `Next` return early. With the ending 0, the search itself goes on."""
    store(own, fields.ENDING, ending)
    store(context, h.STATUS, h.STOPPED)
    return 0


@inlined
def passes(context, own, field):
    """Evaluates the property in this field of the heap, and returns whether the search goes on.

    If there is a function NOTE, a violation is reported to it, and ends nothing.
    """
    holds = steps.holds(context, load(load(context, h.HEAP), field))
    if holds or load(context, h.STATUS) or not load(own, fields.NOTE):
        return holds
    source = load(load(own, fields.SEARCH), k.SOURCE)
    call_at(load(own, fields.NOTE), source, load(context, h.GENERATED) - 1, np.int64(field))
    return True


@kernel("int64(int64)")
def emit_and_store(context):
    """Emits a state (steps.py), and during the search also stores and checks it.

    As in TLC, the invariants are checked in a state that is new or outside the constraints, and the
    step properties on every step. `source` is 0 for an initial state.
    """
    own = load(load(context, BANK), WALKER)  # 0 unless the search is running
    rows = load(context, h.ROWS)
    emit(context)
    if load(context, h.STATUS) & h.FAILED:  # a row without a key is no edge
        store(context, h.ROWS, rows)
    if own == 0 or load(context, h.STATUS):
        return 0
    if load(context, h.ROWS) > load(context, h.CAP):  # `explore` will return BUFFER_FULL
        return end_expansion(context, own, 0)
    search, heap = load(own, fields.SEARCH), load(context, h.HEAP)
    source, state = load(context, h.SOURCE), load(context, h.SUCCESSOR)
    # `emit` adds a row only for a state within the constraints.
    is_inside = load(context, h.ROWS) > rows
    target = count = load(search, k.COUNT)
    if is_inside:
        target = insert_row(search, load(context, h.OUT) + 8 * rows * load(search, k.WORDS))
        record_edge(own, 1 + rows, target, state)
    if target < 0:
        return end_expansion(context, own, fields.STATES)
    if target == count:  # it is new, or outside the constraints
        publish_statistics(context, own)
        steps.use_states(context, state, load(context, h.SPARE))
        is_correct = passes(context, own, h.INVARIANT)
        if not (is_correct and (source or steps.holds(context, load(heap, h.INITIAL_PROPERTY)))):
            # A state that is not stored can only be reported by the step to it.
            return end_expansion(context, own, fields.PREDICATE if is_inside else fields.STEP)
    if source:
        steps.use_states(context, source, state)
        if not passes(context, own, h.STEP_PROPERTY):
            return end_expansion(context, own, fields.STEP)
    return 0


@inlined
def take_next_state(search, own):
    """Chooses the next source. Returns an ending, or 0 if the search goes on.

    The states that one source has found are adjacent, so the parents serve as the stack.
    """
    source, parents = search[k.SOURCE], search[k.PARENTS]
    if not load(own, fields.IS_DEPTH_FIRST):
        source += 1
        if source == search[k.END]:
            search[k.END] = search[k.COUNT]
            search[k.DEPTH] += 1
    elif search[k.COUNT] > load(own, fields.OLD_DISTINCT):
        source = search[k.COUNT] - 1
        search[k.DEPTH] += 1
    else:
        # Climb while the source is the first child of its parent.
        while get32(parents, source - 1) != get32(parents, source):
            source = get32(parents, source)
            search[k.DEPTH] -= 1
        source -= 1
    search[k.SOURCE] = source
    if search[k.DEPTH] > search[k.LAST]:
        return fields.DEPTH
    add(own, fields.TAKEN, 1)
    return 0


@inlined
def finish_expansion(search, context, own):
    """Counts the steps of an expansion. Returns an ending, or 0 if the search goes on."""
    generated, fired = load(context, h.GENERATED), load(context, h.FIRED)
    publish_statistics(context, own)
    store(own, fields.OLD_DIAMETER, load(own, fields.VALUES + fields.DIAMETER))
    # The counter before those of the actions has the states in the middle of compositions. SOURCE
    # is -1 while the initial states are listed.
    add(own, fields.OLD_GENERATED, generated + load(fired, 0) * (search[k.SOURCE] >= 0))
    search[k.BUDGET] -= 1 + generated
    ending = load(own, fields.ENDING)
    if search[k.SOURCE] >= 0:
        search[k.TRANSITIONS] += generated
        add(search[k.EVENT], CUT, load(context, h.CUT))
        for action in range(search[k.ACTIONS]):
            add(search[k.STATS], action, load(fired, action))
        record_edge(own, 0, search[k.SOURCE], load(context, h.SOURCE))
        add(own, fields.EDGES, 8 * load(own, fields.EDGE_WORDS) * (1 + load(context, h.ROWS)))
        is_deadlock = generated == 0 and search[k.DEADLOCK] != 0
        ending = (
            ending or fields.EXIT * load(own, fields.MUST_EXIT) or fields.DEADLOCK * is_deadlock
        )
    return ending or fields.DONE * (search[k.COUNT] == load(own, fields.TAKEN))


@kernel("int64(int64[::1], int64, int64)")
def explore(search, context, own):
    """Expands states, and returns a status. After BUFFER_FULL, call `undo_expansion`."""
    while search[k.BUDGET] > 0 and load(own, fields.ENDING) == 0:
        if search[k.COUNT] + search[k.CAP] > search[k.CAPACITY]:
            return k.ARENA_FULL
        store(own, fields.OLD_DISTINCT, search[k.COUNT])
        store(context, h.GENERATED, 0)
        publish_statistics(context, own)
        row = locate_row(load(own, fields.SEARCH), search[k.SOURCE]) * (search[k.SOURCE] >= 0)
        if not steps.generate(context, row, search[k.OUT], search[k.CAP]):
            store(own, fields.ENDING, fields.FAULT)
        if load(search[k.HALT], 0):
            break
        if load(context, h.ROWS) > search[k.CAP]:
            return k.BUFFER_FULL
        ending = finish_expansion(search, context, own) or take_next_state(search, own)
        store(own, fields.ENDING, ending)
    return k.BUDGET_SPENT


@kernel("int64(uint32[::1], int32[::1])")
def measure_depths(parents, depths):
    for state in range(len(parents)):
        depths[state] = 0 if parents[state] == k.NO_PARENT else depths[parents[state]] + 1
    return 0
