"""Runs the units of a model over ids, and gives the search its successors and invariants.

A *unit* is a term with machine code of its own (../../tla/units.py). Whatever that code doubts is
evaluated again by the reference evaluator: a unit, or else all steps of a state.
"""

import numpy as np
from numba import njit

from .. import event_fields as e
from .. import fields as f
from ..instructions import acquire, call_at, get, get32, load, prefetch, put, put32, store
from ..kernel_code import kernel
from ..table import CALLED, INLINED, copy, differ, hash_row, home_group, seek
from . import heap_fields as h
from .intrinsics import frame_address, release
from .memos import (
    TIMING,
    choose_shared_entry,
    needs_review,
    note_duration,
    read_clock,
    read_shared,
    review_memo,
    sample_miss,
    write_shared,
)
from .values import from_number, hash_four_words, hash_words, memo_entry, unit_record

MIN_PAGE_BYTES = 1 << 12
CACHE_LINE = 64


# units


@njit(**INLINED)
def run_unit(c, unit):
    """The value of a unit, by its machine code or else by the reference evaluator."""
    if load(c, h.STATUS):
        return np.int64(0)
    heap = load(c, h.HEAP)
    if load(heap, h.HALT):
        store(c, h.STATUS, h.FAILED)
        return np.int64(0)
    record = unit_record(c, unit)
    store(record, h.RUNS, load(record, h.RUNS) + 1)
    function = load(load(heap, h.FUNCTIONS), unit)
    top = load(c, h.STACK)
    if function and top < load(c, h.STACK_END) and frame_address() > load(c, h.FRAME_LIMIT):
        value = call_at(function, c)
        if load(c, h.STATUS) != h.DOUBT:
            return value
        store(c, h.STACK, top)
    store(c, h.STATUS, h.FAILED)  # until the evaluator has a value
    return call_at(load(heap, h.EVALUATE), c, unit)


@kernel("int64(int64, int64)")
def run(c, unit):
    return run_unit(c, unit)


@njit(**INLINED)
def call_unit(c, unit):
    """`run_unit` without a copy of its code."""
    return call_at(load(c, h.RUN), c, unit)


@njit(**INLINED)
def compute_constant(c, unit):
    constants = load(load(c, h.HEAP), h.CONSTANTS)
    value = acquire(constants, unit)
    if value == 0:
        value = call_unit(c, unit)
        if load(c, h.STATUS):
            return np.int64(0)
        release(constants, unit, value)
    store(unit_record(c, unit), h.TABLE, value)
    return value


@kernel("int64(int64, int64, int64, int64, int64, int64, int64)")
def remember(c, unit, words, first, second, third, fourth):
    """Runs a unit, and enters its value into its memo under a key of this many words."""
    if words == 0:
        return compute_constant(c, unit)
    record = unit_record(c, unit)
    misses = load(record, h.MISSES)
    started = np.int64(0)
    if misses > 0 and misses % TIMING == 0:
        before = read_clock(c)
        started = 2 * read_clock(c) - before  # so the time of one reading does not count
    key = first, second, third, fourth
    hashed = (
        hash_four_words(first, second, third, fourth) if words == 4 else hash_words(first, second)
    )
    shared = choose_shared_entry(c, record, unit, hashed)
    known = read_shared(shared, record, unit, key) if shared else 0
    value = known or run_unit(c, unit)
    if load(c, h.STATUS):
        return 0
    if started:
        note_duration(record, read_clock(c) - started, known == 0)
    if shared and not known:
        write_shared(shared, unit, key, value)
    store(record, h.MISSES, load(record, h.MISSES) + 1)
    if needs_review(c, record, 8 * words):
        review_memo(c, record, 8 * words)
        if load(record, h.TABLE) == 0:
            return value
    if load(record, h.MASK):
        sample_miss(c, record, 8 * words, hashed)
    entry = memo_entry(c, record, hashed)
    if words == 4:
        store(entry, 1, second)
        store(entry, 2, third)
        store(entry, 3, fourth)
    else:
        store(entry, words - 1, second)
    store(entry, 0, first)
    put32(entry, 2 * words - 1, value)
    return value


@njit(**INLINED)
def holds(c, unit):
    """Is a formula of the model absent or true? A value that is no Boolean is an error."""
    if unit == 0:
        return True
    value = call_unit(c, unit)
    if value != h.TRUE and value != h.FALSE:
        store(c, h.STATUS, h.FAILED)
    return value == h.TRUE


@njit(**INLINED)
def use_states(c, current, following):
    store(c, h.CURRENT, current)
    store(c, h.NEXT, following)


@njit(**INLINED)
def begin(c):
    """Prepares a context for a call from outside."""
    store(c, h.STATUS, 0)
    store(c, h.STACK, load(c, h.STACK_START))
    store(c, h.FRAME_LIMIT, frame_address() - load(load(c, h.HEAP), h.FRAME_BYTES))


# steps


@njit(**CALLED)
def write_key(c, state, row):
    """Writes what tells a state from others: the view of its least permutation."""
    heap = load(c, h.HEAP)
    n = load(heap, h.VARIABLES)
    view = load(heap, h.VIEW)
    if load(heap, h.GROUP):
        renamed = load(c, h.RENAMED)
        put32(renamed, n, get32(state, n))  # the level
        call_at(load(heap, h.CANONICAL), c, state, renamed, view | load(heap, h.EXACT_ORDER))
        state = renamed
    if view:
        use_states(c, state, load(c, h.SPARE))
        state = load(c, h.STACK)
        call_unit(c, view)
        n = (load(c, h.STACK) - state) >> 2 if load(c, h.STATUS) == 0 else 0
        store(c, h.STACK, state)
    store(row, load(heap, h.KEY_WORDS) - 1, 0)
    for index in range(n):
        put32(row, index, get32(state, index))


@njit(**INLINED)
def write_row(c, state):
    heap = load(c, h.HEAP)
    rows = load(c, h.ROWS)
    store(c, h.ROWS, rows + 1)
    if rows < load(c, h.CAP):
        key_words = load(heap, h.KEY_WORDS)
        state_words = load(heap, h.STATE_WORDS)
        row = load(c, h.OUT) + 8 * rows * (key_words + state_words)
        copy(state, row + 8 * key_words, state_words)
        if load(c, h.LABELS):
            store(load(c, h.LABELS), rows, load(c, h.ACTION))
        if key_words:
            write_key(c, state, row)


@kernel("int64(int64)")
def emit(c):
    """Handles the state in SUCCESSOR as TLC does: as a successor, or as an initial state."""
    if load(c, h.STATUS):
        return 0
    heap = load(c, h.HEAP)
    source = load(c, h.SOURCE)
    state = load(c, h.SUCCESSOR)
    spare = load(c, h.SPARE)
    weight = load(c, h.WEIGHT)
    fired = load(c, h.FIRED)
    store(c, h.GENERATED, load(c, h.GENERATED) + weight)
    store(fired, load(c, h.ACTION), load(fired, load(c, h.ACTION)) + weight)
    may_skip = source != 0 and load(heap, h.SKIPS_STUTTERING) != 0
    if may_skip and not differ(source, state, load(heap, h.STATE_WORDS)):
        if load(c, h.STUTTERED) | load(c, h.UNCHECKED) | load(c, h.VIOLATED) == 0:
            store(c, h.STUTTERED, 1)
            holds(c, load(heap, h.STEP_PROPERTY))  # it cannot be false, but it can fail
        return 0
    use_states(c, state, spare)
    is_inside = holds(c, load(heap, h.CONSTRAINT))
    if source and is_inside:
        use_states(c, source, state)
        is_inside = holds(c, load(heap, h.STEP_CONSTRAINT))
    if is_inside:
        write_row(c, state)
    else:
        store(c, h.CUT, load(c, h.CUT) + weight)
    if load(c, h.UNCHECKED) == 0 and load(c, h.VIOLATED) == 0:
        use_states(c, state, spare)
        is_correct = is_inside or holds(c, load(heap, h.INVARIANT))
        if source:
            use_states(c, source, state)
        if is_correct:
            is_correct = holds(c, load(heap, h.STEP_PROPERTY if source else h.INITIAL_PROPERTY))
        if not is_correct and load(c, h.STATUS) == 0:
            store(c, h.VIOLATED, 1)
    if source:
        use_states(c, source, state)
        return 0
    use_states(c, state, spare)
    if load(c, h.STATUS) == 0 and (load(c, h.VIOLATED) or load(c, h.ROWS) > load(c, h.CAP)):
        store(c, h.STATUS, h.STOPPED)
    return 0


@njit(**INLINED)
def restart(c):
    """Forgets the steps that were emitted."""
    begin(c)
    heap = load(c, h.HEAP)
    source = load(c, h.SOURCE)
    state = load(c, h.SUCCESSOR)
    if source:
        use_states(c, source, state)
    else:
        use_states(c, state, load(c, h.SPARE))
    if load(heap, h.HAS_LEVEL):
        n = load(heap, h.VARIABLES)
        put32(state, n, get32(source, n) + 2 if source else from_number(1))
    store(c, h.WEIGHT, 1)
    store(c, h.ACTION, 0)
    store(c, h.ROWS, 0)
    store(c, h.GENERATED, 0)
    store(c, h.CUT, 0)
    store(c, h.VIOLATED, 0)
    store(c, h.STUTTERED, 0)
    for action in range(load(heap, h.ACTIONS)):
        store(load(c, h.FIRED), action, 0)


@njit(**CALLED)
def generate(c, row, out, cap):
    """Emits the successors of a row; for 0, the initial states. Returns whether that succeeded."""
    heap = load(c, h.HEAP)
    store(c, h.SOURCE, row + 8 * load(heap, h.KEY_WORDS) if row else 0)
    store(c, h.OUT, out)
    store(c, h.CAP, cap)
    restart(c)
    call_unit(c, load(heap, h.STEPS if row else h.INIT))
    if load(c, h.STATUS) == 0 or load(c, h.STATUS) & h.STOPPED:
        return True
    if load(heap, h.HALT):
        return False
    restart(c)
    store(c, h.STATUS, h.FAILED)  # until the evaluator has the steps
    call_at(load(heap, h.EXPAND), c)
    return load(c, h.STATUS) & (h.DOUBT | h.FAILED) == 0


@kernel("int64(int64, int64, int64, int64)")
def list_steps(c, row, out, cap):
    """The number of rows that `generate` has; -1 after an error."""
    return load(c, h.ROWS) if generate(c, row, out, cap) else -1


@njit(**INLINED)
def is_first(c, event):
    """Is this the first event of its kind?"""
    reported = load(c, h.REPORTED)
    store(c, h.REPORTED, reported | event)
    return reported & event == 0


@njit(**INLINED)
def prefetch_values(c, row):
    """Fetches the values of the row that follows, which is likely to be expanded next."""
    heap = load(c, h.HEAP)
    state_bytes = 8 * load(heap, h.STATE_WORDS)
    following = row + 16 * load(heap, h.KEY_WORDS) + state_bytes
    if (following + state_bytes ^ row) < MIN_PAGE_BYTES:  # or it may not be readable
        for index in range(load(heap, h.VARIABLES)):
            value = get32(following, index)
            address = heap + 2 * (0 if value & 3 else value)
            prefetch(address)
            prefetch(address + CACHE_LINE - 8)


@kernel("int64(int64, int64, int64, int64, int64, int64)")
def successors(row, out, cap, stats, event, memo):
    """`Kernel.successors` of the search. It takes no steps after an error, as errors are slow."""
    c = load(memo, h.MEMO_CONTEXT)
    store(memo, 0, 0)
    prefetch_values(c, row)
    if load(c, h.REPORTED) & h.ERROR_EVENT or not generate(c, row, out, cap):
        store(event, e.NO_DEADLOCK, 1)
        store(event, e.ERROR_SITE, np.int64(is_first(c, h.ERROR_EVENT)))
        return 0
    rows = load(c, h.ROWS)
    if rows > cap:
        return rows
    store(memo, 0, load(c, h.GENERATED) - load(c, h.CUT) - rows)
    store(event, e.CUT, load(event, e.CUT) + load(c, h.CUT))
    for action in range(load(load(c, h.HEAP), h.ACTIONS)):
        store(stats, action, load(stats, action) + load(load(c, h.FIRED), action))
    if load(c, h.VIOLATED) and is_first(c, h.STEP_EVENT):
        store(event, e.VIOLATED, 1)
    if load(c, h.GENERATED) == 0 and not is_first(c, h.DEADLOCK_EVENT):
        store(event, e.NO_DEADLOCK, 1)
    return rows


@kernel("int64(int64, int64, int64, int64)")
def screen(row, _parent, _want, memo):
    """`Kernel.screen` of the search: 1 for the first state in which an invariant is not true."""
    c = load(memo, h.MEMO_CONTEXT)
    if load(c, h.REPORTED) & h.INVARIANT_EVENT:
        return 0
    heap = load(c, h.HEAP)
    begin(c)
    use_states(c, row + 8 * load(heap, h.KEY_WORDS), load(c, h.SPARE))
    if holds(c, load(heap, h.INVARIANT)) and load(c, h.STATUS) == 0:
        return 0
    return np.int64(is_first(c, h.INVARIANT_EVENT))


@kernel("int64(int64, int64)")
def complete_row(c, row):
    """Writes the key of a row that has its state. Returns the status."""
    begin(c)
    key_words = load(load(c, h.HEAP), h.KEY_WORDS)
    if key_words:
        write_key(c, row + 8 * key_words, row)
    return load(c, h.STATUS)


# the graph of the stored states


@kernel("int64(int64, int64[::1], uint64[:, ::1], int64, int64[::1], int32[::1], int64)")
def collect_edges(c, p, buffer, first, ends, targets, arrivals):
    """Writes the edges of the states from `first` on. Those of the first begin at ends[0].

    Returns how many states are done.

    p: the fields of the search.
    buffer: for the successors of one state.
    arrivals: 0, or the address of an array that gets the successor of each edge. Under a view,
        that may differ from the state that is stored for its target.
    """
    words = buffer.shape[1]
    key_bytes = 8 * load(load(c, h.HEAP), h.KEY_WORDS)
    state_words = load(load(c, h.HEAP), h.STATE_WORDS)
    compared = p[f.COMPARED]
    out = np.int64(buffer.ctypes.data)
    edges = ends[0]
    for done in range(len(ends) - 1):
        state = first + done
        source = p[f.ARENA] + 8 * words * state
        prefetch_values(c, source)
        if not generate(c, source, out, len(buffer)):
            return done
        rows = load(c, h.ROWS)
        if rows > len(buffer) or edges + rows > len(targets):
            return done
        hashes = load(c, h.STACK_START)
        for index in range(rows):
            hashed = hash_row(out + 8 * words * index, compared)
            put(hashes, index, hashed)
            prefetch(p[f.TABLE] + home_group(hashed, p[f.BITS]))
        for index in range(rows):
            hashed = get(hashes, index)
            row = out + 8 * words * index
            targets[edges] = seek(p[f.TABLE], p[f.BITS], p[f.ARENA], words, compared, row, hashed)
            if targets[edges] < 0:
                return done
            is_step = targets[edges] != state
            if arrivals:
                copy(row + key_bytes, arrivals + 8 * state_words * edges, state_words)
                is_step = differ(row + key_bytes, load(c, h.SOURCE), state_words) != 0
            edges += is_step
        ends[done + 1] = edges
    return len(ends) - 1


@kernel("int64(int64, int64, uint64[:, ::1], int32[::1], int64[::1], uint8[::1])")
def evaluate_formula(c, unit, rows, sources, targets, results):
    """Evaluates a formula in states, or on steps if `targets` has the addresses of next states.

    Returns how many are done: fewer after an error.
    """
    heap = load(c, h.HEAP)
    first_state = np.int64(rows.ctypes.data) + 8 * load(heap, h.KEY_WORDS)
    spare = load(c, h.SPARE)
    begin(c)
    for index in range(len(sources)):
        use_states(c, first_state + 8 * rows.shape[1] * sources[index], spare)
        if len(targets):
            copy(targets[index], spare, load(heap, h.STATE_WORDS))
        results[index] = holds(c, unit)
        if load(c, h.STATUS):
            return index
    return len(sources)
