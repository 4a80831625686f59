"""Runs the machine code of a TLA+ model, and gives the search its successors and invariants.

A value is a 32-bit *id* in a heap that stores each value once, and a state is a list of ids. The
*reference evaluator* is the interpreter in Python.

A *unit* is a term with machine code of its own (../../tla/units.py). It has *general* code, and
perhaps *flat* code, which assumes that values keep the shapes seen so far. Code that meets anything
unusual sets DOUBT in the STATUS of its thread's *context* (heap_fields.py), and `run_unit` then has
the reference evaluator evaluate that unit again. So only the reference decides what is an error.

The search calls `successors`, which expands a state as follows:

1. `generate` runs the unit of `Next`. Its code builds each successor in the buffer SUCCESSOR, as a
   list of ids, and calls `emit`.
2. `handle_state` counts the step as TLC does, and evaluates the constraints and step properties.
3. A successor within the constraints gets a *row* in the buffer OUT. If the model needs one, as for
   a SYMMETRY, a *key* precedes the state, and the search compares only that. The search calls
   `screen` for the invariants of a new row.
4. Any other successor is *cut*. It gets no row, so its invariants are evaluated at once.

If flat code meets another shape while it takes steps, the general code takes them all again. After
an error, the reference evaluator does. Invariant: each attempt begins with `restart`, which drops
the rows and counts of the one before, so no step is counted twice.

All functions here are compiled, and work on raw addresses. `load(p, i)` and `store(p, i, x)` access
the 64-bit word i at p, and `get32` and `put32` an id. `call_at` calls an address. Capitals are
words of the context, or of `heap`, which all threads share. While STATUS is not 0, values are
meaningless and no unit runs. Its bits are:

    DOUBT     the reference evaluator has to evaluate the current unit
    FAILED    the reference has found an error, or the search was halted
    STOPPED   no more steps are needed
    RETRY     the general code has to take all steps of the state again
"""

import numpy as np

from .. import event_fields as events
from ..fields import ARENA, BITS, COMPARED, TABLE
from ..instructions import acquire, call_at, get, get32, load, prefetch, put, put32, store
from ..kernel_code import kernel
from ..table import called, copy, differ, hash_row, home_group, inlined, seek
from . import heap_fields as fields
from .intrinsics import SCAN_IDS, add4, blend_ids, clear4, frame_address, release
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
from .values import (
    count_pushed,
    from_number,
    hash_four_words,
    hash_words,
    is_object,
    memo_entry,
    offset_of,
    unit_record,
)

MIN_PAGE_BYTES = 1 << 12
CACHE_LINE = 64
CACHED_TABLE_BITS = 15  # a heap with such a table is in the processor's caches
KEYS_AT_ONCE = 32
SHORT_STATE_WORDS = 6
FEW_COUNTERS = 16
ONE_LEVEL = 2  # the difference between the ids of consecutive small numbers


# units


@inlined
def run_unit(context, unit):
    """The value of a unit, by its machine code or else by the reference evaluator."""
    if load(context, fields.STATUS):
        return np.int64(0)
    heap = load(context, fields.HEAP)
    if load(heap, fields.HALT):
        store(context, fields.STATUS, fields.FAILED)
        return np.int64(0)
    record = unit_record(context, unit)
    store(record, fields.RUNS, load(record, fields.RUNS) + 1)
    function = load(load(context, fields.CODE), unit)
    top = load(context, fields.STACK)
    if (
        function
        and top < load(context, fields.STACK_END)
        and frame_address() > load(context, fields.FRAME_LIMIT)
    ):
        value = call_at(function, context)
        if load(context, fields.STATUS) != fields.DOUBT:
            return value
        store(context, fields.STACK, top)
    store(context, fields.STATUS, fields.FAILED)  # until the evaluator has a value
    return call_at(load(heap, fields.EVALUATE), context, unit)


@kernel("int64(int64, int64)")
def run(context, unit):
    return run_unit(context, unit)


@inlined
def call_unit(context, unit):
    """The value of a unit, by a call that avoids an inlined copy of `run_unit`."""
    return call_at(load(context, fields.RUN), context, unit)


@inlined
def count_retry(context, unit):
    """Counts a failed assumption of flat code, and returns whether to run the general code.

    It returns False after a doubt or an error: values are then meaningless, and so are their
    shapes.
    """
    status = load(context, fields.STATUS)
    if status and status & fields.STOPPED == 0:
        return False
    record = unit_record(context, unit)
    store(record, fields.RETRIES, load(record, fields.RETRIES) + 1)
    return True


@inlined
def use_general_code(context):
    """Switches all units to their general code. Returns the table of code that was in use."""
    code = load(context, fields.CODE)
    store(context, fields.CODE, load(load(context, fields.HEAP), fields.GENERAL_CODE))
    return code


@kernel("int64(int64, int64, int64)")
def retry(context, unit, top):
    """Returns the value of a unit by its general code, after its flat code has met another shape.

    top: the height to which the stack of ids is reset, to drop what the flat code has pushed.
    """
    if not count_retry(context, unit):
        return 0
    store(context, fields.STATUS, 0)
    store(context, fields.STACK, top)
    code = use_general_code(context)
    value = call_at(load(load(context, fields.CODE), unit), context)
    store(context, fields.CODE, code)
    return value


@kernel("int64(int64, int64)")
def retry_steps(context, unit):
    """Makes `generate` start again, since flat code that may have emitted steps has given up."""
    if count_retry(context, unit):
        store(context, fields.STATUS, fields.RETRY)
    return 0


@inlined
def compute_constant(context, unit):
    """Returns the value of a unit that reads nothing. Once a thread has it, all others share it."""
    constants = load(load(context, fields.HEAP), fields.CONSTANTS)
    value = acquire(constants, unit)
    if value == 0:
        value = call_unit(context, unit)
        if load(context, fields.STATUS):
            return np.int64(0)
        release(constants, unit, value)
    # A constant has no memo, so this word of the thread's record for the unit holds its value.
    store(unit_record(context, unit), fields.TABLE, value)
    return value


@inlined
def fill_memo_entry(entry, words, key, value):
    """Writes a key and its value to a memo. The value fills the free half of the last word."""
    if words == fields.RECALL7_WORDS:
        store(entry, 1, key[1])
        store(entry, 2, key[2])
        store(entry, 3, key[3])
    else:
        store(entry, words - 1, key[1])  # the next store overwrites it if there is one word
    store(entry, 0, key[0])
    put32(entry, 2 * words - 1, value)


@kernel("int64(int64, int64, int64, int64, int64, int64, int64)")
def remember(context, unit, words, first, second, third, fourth):
    """Handles a miss in a unit's memo: returns the unit's value, and enters it under the key.

    A memo caches that value by the ids that the unit reads. They are packed into `first` to
    `fourth`, and `words` is the size of an entry, or 0 for a constant. The measurements are for
    memos.py.
    """
    if words == 0:
        return compute_constant(context, unit)
    record = unit_record(context, unit)
    misses = load(record, fields.MISSES)
    started = np.int64(0)
    if misses > 0 and misses % TIMING == 0:
        before = read_clock(context)
        started = 2 * read_clock(context) - before  # so the time of one reading does not count
    key = first, second, third, fourth
    hashed = (
        hash_four_words(first, second, third, fourth)
        if words == fields.RECALL7_WORDS
        else hash_words(first, second)
    )
    shared = choose_shared_entry(context, record, unit, hashed)
    known = read_shared(shared, record, unit, key) if shared else 0
    value = known or run_unit(context, unit)
    if load(context, fields.STATUS):
        return 0
    if started:
        note_duration(record, read_clock(context) - started, known == 0)
    if shared and not known:
        write_shared(shared, unit, key, value)
    store(record, fields.MISSES, load(record, fields.MISSES) + 1)
    if needs_review(context, record, 8 * words):
        review_memo(context, record, 8 * words)
        # There was no room for a first table.
        if load(record, fields.TABLE) == 0:
            return value
    # Only a memo that uses more than one entry has a mask.
    if load(record, fields.MASK):
        sample_miss(context, record, 8 * words, hashed)
    fill_memo_entry(memo_entry(context, record, hashed), words, key, value)
    return value


@inlined
def holds(context, unit):
    """Is a formula of the model absent or true? A value that is no Boolean is an error."""
    if unit == 0:
        return True
    value = call_unit(context, unit)
    if (
        value != fields.TRUE
        and value != fields.FALSE
        and load(context, fields.STATUS) != fields.RETRY
    ):
        store(context, fields.STATUS, fields.FAILED)
    return value == fields.TRUE


@inlined
def use_states(context, current, following):
    """Sets the states from which the code reads unprimed and primed variables.

    For a state predicate, the second is the buffer SPARE, in which an ENABLED builds its steps.
    """
    store(context, fields.CURRENT, current)
    store(context, fields.NEXT, following)


@inlined
def begin(context):
    """Prepares a context for a call from outside."""
    store(context, fields.STATUS, 0)
    store(context, fields.STACK, load(context, fields.STACK_START))
    store(
        context,
        fields.FRAME_LIMIT,
        frame_address() - load(load(context, fields.HEAP), fields.FRAME_BYTES),
    )


# steps


@kernel("int64(int64, int64, int64)")
def keep_ids(context, first, mask):
    """Does an UNCHANGED for the place `first + i` of each bit i. A state has SCAN_IDS or more."""
    current, following = load(context, fields.CURRENT), load(context, fields.NEXT)
    last = load(load(context, fields.HEAP), fields.VARIABLES) - SCAN_IDS
    while mask:
        place = min(first, last)
        offset = fields.ID_BYTES * place
        blend_ids(current + offset, following + offset, (mask & 255) << first - place)
        mask = np.int64(np.uint64(mask) >> np.uint64(SCAN_IDS))
        first += SCAN_IDS
    return 0


@kernel("int64(int64, int64)")
def save_next(context, buffer):
    words = load(load(context, fields.HEAP), fields.STATE_WORDS)
    copy(load(context, fields.NEXT), buffer, words)
    return 0


@kernel("int64(int64, int64)")
def restore_next(context, buffer):
    words = load(load(context, fields.HEAP), fields.STATE_WORDS)
    copy(buffer, load(context, fields.NEXT), words)
    return 0


@inlined
def write_view(context, state, row):
    """Writes a state's key to the start of a row: some of its ids, or the value of the VIEW."""
    heap = load(context, fields.HEAP)
    store(row, load(heap, fields.KEY_WORDS) - 1, 0)  # the ids may fill only half of the last word
    places = load(heap, fields.KEY_PLACES)
    if places:
        words = 0 if load(heap, fields.VIEW) else load(heap, fields.KEY_IDS) >> 1  # all in order
        copy(state, row, words)
        for index in range(2 * words, load(heap, fields.KEY_IDS)):
            put32(row, index, get32(state, load(places, index)))
        return
    use_states(context, state, load(context, fields.SPARE))
    first = load(context, fields.STACK)
    call_unit(context, load(heap, fields.VIEW))
    for index in range(count_pushed(context, first) if load(context, fields.STATUS) == 0 else 0):
        put32(row, index, get32(first, index))
    store(context, fields.STACK, first)


@called
def write_keys(context, rows, count):
    """Writes what tells the state of each row from others: the view of its least permutation."""
    heap = load(context, fields.HEAP)
    key_bytes = 8 * load(heap, fields.KEY_WORDS)
    width = key_bytes + 8 * load(heap, fields.STATE_WORDS)
    top = load(context, fields.STACK)
    for start in range(0, count, KEYS_AT_ONCE):
        n = min(count - start, KEYS_AT_ONCE)
        states, stride = rows + start * width + key_bytes, width
        if load(heap, fields.GROUP):
            # The canonical forms are on the stack, each with two more ids (symmetry.py).
            is_exact = load(heap, fields.VIEW) | load(heap, fields.EXACT_ORDER)
            states = call_at(load(heap, fields.CANONICAL), context, states, stride, n, is_exact)
            stride = fields.ID_BYTES * (load(heap, fields.VARIABLES) + 2)
        for index in range(n):
            write_view(context, states + index * stride, rows + (start + index) * width)
        store(context, fields.STACK, top)


@inlined
def draft_row(context, state, source):
    """Copies a state to the next row, which does not count yet. Returns 0 if it equals the source.

    A short one is read id by id, since a wider load waits until the stores of them all are done.
    """
    heap = load(context, fields.HEAP)
    key_words = load(heap, fields.KEY_WORDS)
    state_words = load(heap, fields.STATE_WORDS)
    rows = load(context, fields.ROWS)
    target = load(context, fields.OUT) + 8 * (rows * (key_words + state_words) + key_words)
    # If OUT is full, the state is copied onto itself, so the loop only compares.
    if rows >= load(context, fields.CAP):
        target = state
    if state_words > SHORT_STATE_WORDS:
        copy(state, target, state_words)
        return differ(state, source, state_words)
    different = np.int64(0)
    for index in range(2 * state_words):
        value = get32(state, index)
        different |= value ^ get32(source, index)
        put32(target, index, value)
    return different


@inlined
def keep_row(context):
    """Counts the row that `draft_row` has written, and adds its action and its key."""
    heap = load(context, fields.HEAP)
    rows = load(context, fields.ROWS)
    store(context, fields.ROWS, rows + 1)
    if rows < load(context, fields.CAP):
        key_words = load(heap, fields.KEY_WORDS)
        state_words = load(heap, fields.STATE_WORDS)
        row = load(context, fields.OUT) + 8 * rows * (key_words + state_words)
        if load(context, fields.LABELS):
            store(load(context, fields.LABELS), rows, load(context, fields.ACTION))
        if key_words and not load(context, fields.DEFERS_KEYS):
            write_keys(context, row, 1)


@inlined
def handle_state(context, is_cut):
    """Counts and checks the state in SUCCESSOR as TLC does, and gives it a row unless it is cut.

    It is a successor of SOURCE, or an initial state if that is 0. `is_cut` says that it is known to
    violate a constraint. WEIGHT is how many times TLC would generate this step. A violation sets
    VIOLATED, after which no more properties are evaluated in this expansion; with UNCHECKED, none
    are.
    """
    if load(context, fields.STATUS):
        return 0
    heap = load(context, fields.HEAP)
    source = load(context, fields.SOURCE)
    state = load(context, fields.SUCCESSOR)
    spare = load(context, fields.SPARE)
    weight = load(context, fields.WEIGHT)
    fired = load(context, fields.FIRED)
    store(context, fields.GENERATED, load(context, fields.GENERATED) + weight)
    store(fired, load(context, fields.ACTION), load(fired, load(context, fields.ACTION)) + weight)
    # A stuttering step leads to its source, which is stored and checked already. The step property
    # is the same for all such steps of a state, so it is evaluated only for the first (STUTTERED).
    is_stuttering = draft_row(context, state, source or state) == 0
    if is_stuttering and source and load(heap, fields.SKIPS_STUTTERING):
        if (
            load(context, fields.STUTTERED)
            | load(context, fields.UNCHECKED)
            | load(context, fields.VIOLATED)
            == 0
        ):
            store(context, fields.STUTTERED, 1)
            holds(context, load(heap, fields.STEP_PROPERTY))  # it cannot be false, but it can fail
        return 0
    use_states(context, state, spare)
    # The constraints on the state, and then those on the step, decide whether it gets a row.
    is_inside = not is_cut and holds(context, load(heap, fields.CONSTRAINT))
    if source and is_inside:
        use_states(context, source, state)
        is_inside = holds(context, load(heap, fields.STEP_CONSTRAINT))
    if is_inside:
        keep_row(context)
    else:
        store(context, fields.CUT, load(context, fields.CUT) + weight)
    if load(context, fields.UNCHECKED) == 0 and load(context, fields.VIOLATED) == 0:
        use_states(context, state, spare)
        # A state inside the constraints has a row, for which the search calls `screen`.
        is_correct = is_inside or holds(context, load(heap, fields.INVARIANT))
        if source:
            use_states(context, source, state)
        if is_correct:
            is_correct = holds(
                context, load(heap, fields.STEP_PROPERTY if source else fields.INITIAL_PROPERTY)
            )
        if not is_correct and load(context, fields.STATUS) == 0:
            store(context, fields.VIOLATED, 1)
    # The code that has called `emit` goes on afterwards, so its states are put back.
    if source:
        use_states(context, source, state)
        return 0
    use_states(context, state, spare)
    # No more initial states are needed after a violation, or if they have to be listed again.
    if load(context, fields.STATUS) == 0 and (
        load(context, fields.VIOLATED) or load(context, fields.ROWS) > load(context, fields.CAP)
    ):
        store(context, fields.STATUS, fields.STOPPED)
    return 0


@kernel("int64(int64)")
def emit(context):
    return handle_state(context, False)


@kernel("int64(int64)")
def emit_cut(context):
    """Emits a state that is known to violate a constraint."""
    return handle_state(context, True)


@inlined
def restart(context):
    """Forgets the steps that were emitted."""
    begin(context)
    heap = load(context, fields.HEAP)
    source = load(context, fields.SOURCE)
    state = load(context, fields.SUCCESSOR)
    if source:
        use_states(context, source, state)
    else:
        use_states(context, state, load(context, fields.SPARE))
    # If the model reads `TLCGet("level")`, a state has its depth as one more id, after the
    # variables.
    if load(heap, fields.HAS_LEVEL):
        n = load(heap, fields.VARIABLES)
        put32(state, n, get32(source, n) + ONE_LEVEL if source else from_number(1))
    store(context, fields.WEIGHT, 1)
    store(context, fields.ACTION, 0)
    store(context, fields.ROWS, 0)
    store(context, fields.GENERATED, 0)
    store(context, fields.CUT, 0)
    store(context, fields.VIOLATED, 0)
    store(context, fields.STUTTERED, 0)
    fired = load(context, fields.FIRED)
    for action in range(0, load(heap, fields.ACTIONS), 4):  # the array has spare words
        clear4(fired + 8 * action)


@inlined
def sample_state(context, state):
    """Copies some of the expanded states to a ring, from which flat code gets its shapes."""
    expanded = load(context, fields.EXPANDED)
    store(context, fields.EXPANDED, expanded + 1)
    if expanded < fields.SAMPLED_STATES or expanded % fields.SAMPLING_PERIOD == 0:
        words = load(load(context, fields.HEAP), fields.STATE_WORDS)
        slot = expanded & fields.SAMPLED_STATES - 1
        copy(state, load(context, fields.SAMPLES) + 8 * words * slot, words)


@called
def generate(context, row, out, cap):
    """Emits the successors of a row; for 0, the initial states. Returns whether that succeeded.

    It writes at most `cap` rows to `out`. ROWS also counts those that did not fit, so the caller
    can try again with a larger buffer.
    """
    heap = load(context, fields.HEAP)
    store(context, fields.SOURCE, row + 8 * load(heap, fields.KEY_WORDS) if row else 0)
    store(context, fields.OUT, out)
    store(context, fields.CAP, cap)
    if row:
        sample_state(context, load(context, fields.SOURCE))
        store(context, fields.DEFERS_KEYS, load(heap, fields.MAY_DEFER_KEYS))
        store(context, fields.MAY_RETRY, load(heap, fields.HAS_FLAT_STEPS))
    restart(context)
    call_unit(context, load(heap, fields.STEPS if row else fields.INIT))
    store(context, fields.MAY_RETRY, 0)
    # Flat code has met another shape, so the general code takes all steps again.
    if load(context, fields.STATUS) & fields.RETRY:
        restart(context)
        code = use_general_code(context)
        call_unit(context, load(heap, fields.STEPS))
        store(context, fields.CODE, code)
    # Canonical forms are faster to compute for many rows together, so the keys come last.
    if load(context, fields.DEFERS_KEYS):
        store(context, fields.DEFERS_KEYS, 0)
        if load(heap, fields.KEY_WORDS) and load(context, fields.STATUS) == 0:
            write_keys(context, out, min(load(context, fields.ROWS), cap))
    if load(context, fields.STATUS) == 0 or load(context, fields.STATUS) & fields.STOPPED:
        return True
    if load(heap, fields.HALT):
        return False
    # Something has failed, so the reference evaluator takes all steps again.
    restart(context)
    store(context, fields.STATUS, fields.FAILED)  # until the evaluator has the steps
    call_at(load(heap, fields.EXPAND), context)
    return load(context, fields.STATUS) & (fields.DOUBT | fields.FAILED) == 0


@kernel("int64(int64, int64, int64, int64)")
def list_steps(context, row, out, cap):
    """Writes the successors of a row to `out`. Returns their number, or -1 after an error."""
    return load(context, fields.ROWS) if generate(context, row, out, cap) else -1


@inlined
def is_first(context, event):
    """Records an event, and returns whether it is this thread's first of that kind."""
    reported = load(context, fields.REPORTED)
    store(context, fields.REPORTED, reported | event)
    return reported & event == 0


@inlined
def add_counters(source, target, count):
    """Few are added one by one, since a wider load waits until the stores of them all are done."""
    wide = count & -4 if count > FEW_COUNTERS else 0
    for index in range(0, wide, 4):
        add4(source + 8 * index, target + 8 * index)
    for index in range(wide, count):
        store(target, index, load(target, index) + load(source, index))


@inlined
def prefetch_values(context, row):
    """Fetches the values of the row that follows, which is likely to be expanded next."""
    heap = load(context, fields.HEAP)
    state_bytes = 8 * load(heap, fields.STATE_WORDS)
    following = row + 16 * load(heap, fields.KEY_WORDS) + state_bytes
    # There may be no next row. Reading it is safe if it ends in the same page as this one, that is,
    # if the two addresses differ only in their low bits.
    is_readable = (following + state_bytes ^ row) < MIN_PAGE_BYTES
    if is_readable and load(heap, fields.TABLE_BITS) > CACHED_TABLE_BITS:
        for index in range(load(heap, fields.VARIABLES)):
            value = get32(following, index)
            address = heap + offset_of(value if is_object(value) else 0)
            prefetch(address)
            prefetch(address + CACHE_LINE - 8)


@kernel("int64(int64, int64, int64, int64, int64, int64)")
def successors(row, out, cap, stats, event, memo):
    """Writes the successors of a row to `out`, and returns their number, which may exceed `cap`.

    This is `Kernel.successors` of the search. `stats` counts the steps of each action, and `event`
    gets what was found (../event_fields.py), but only the thread's first finding of each kind.
    `memo` is not the memo of a unit, but a block of words that the search keeps for the thread. It
    names the context, and gets the number of steps that were not cut but have no row.

    A thread takes no steps after its first error, as errors are slow. The search takes a state
    without steps for a deadlock, so NO_DEADLOCK is set wherever none is to be reported.
    """
    context = load(memo, fields.MEMO_CONTEXT)
    store(memo, fields.MEMO_EXTRA_STEPS, 0)
    prefetch_values(context, row)
    if load(context, fields.REPORTED) & fields.ERROR_EVENT or not generate(context, row, out, cap):
        store(event, events.NO_DEADLOCK, 1)
        store(event, events.ERROR_SITE, np.int64(is_first(context, fields.ERROR_EVENT)))
        return 0
    rows = load(context, fields.ROWS)
    if rows > cap:
        return rows
    store(
        memo,
        fields.MEMO_EXTRA_STEPS,
        load(context, fields.GENERATED) - load(context, fields.CUT) - rows,
    )
    store(event, events.CUT, load(event, events.CUT) + load(context, fields.CUT))
    add_counters(
        load(context, fields.FIRED), stats, load(load(context, fields.HEAP), fields.ACTIONS)
    )
    if load(context, fields.VIOLATED) and is_first(context, fields.STEP_EVENT):
        store(event, events.VIOLATED, 1)
    if load(context, fields.GENERATED) == 0 and not is_first(context, fields.DEADLOCK_EVENT):
        store(event, events.NO_DEADLOCK, 1)
    return rows


@kernel("int64(int64, int64, int64, int64)")
def screen(row, _parent, _want, memo):
    """Checks the invariants in a row, as `Kernel.screen` of the search.

    Returns 1 for this thread's first state in which one is not true, and else 0.
    """
    context = load(memo, fields.MEMO_CONTEXT)
    if load(context, fields.REPORTED) & fields.INVARIANT_EVENT:
        return 0
    heap = load(context, fields.HEAP)
    begin(context)
    use_states(context, row + 8 * load(heap, fields.KEY_WORDS), load(context, fields.SPARE))
    if holds(context, load(heap, fields.INVARIANT)) and load(context, fields.STATUS) == 0:
        return 0
    return np.int64(is_first(context, fields.INVARIANT_EVENT))


@kernel("int64(int64, int64)")
def complete_row(context, row):
    """Writes the key of a row that has its state. Returns the status."""
    begin(context)
    if load(load(context, fields.HEAP), fields.KEY_WORDS):
        write_keys(context, row, 1)
    return load(context, fields.STATUS)


# the graph of the stored states


@kernel("int64(int64, int64[::1], uint64[:, ::1], int64, int64[::1], int32[::1], int64)")
def collect_edges(context, search, buffer, first, ends, targets, arrivals):
    """Computes the edges of the stored states from `first` on, for temporal properties.

    The edges of state `first + i` go to targets[ends[i]:ends[i + 1]], without stuttering steps.
    Returns how many states are done: fewer if a buffer is full, after an error, or at a successor
    that is not stored.

    search: the fields of the search.
    buffer: for the successors of one state.
    arrivals: 0, or the address of an array that gets the successor of each edge. Under a view,
        that may differ from the state that is stored for its target.
    """
    words = buffer.shape[1]
    key_bytes = 8 * load(load(context, fields.HEAP), fields.KEY_WORDS)
    state_words = load(load(context, fields.HEAP), fields.STATE_WORDS)
    compared = search[COMPARED]
    out = np.int64(buffer.ctypes.data)
    edges = ends[0]
    for done in range(len(ends) - 1):
        state = first + done
        source = search[ARENA] + 8 * words * state
        prefetch_values(context, source)
        if not generate(context, source, out, len(buffer)):
            return done
        rows = load(context, fields.ROWS)
        if rows > len(buffer) or edges + rows > len(targets):
            return done
        # The stack of ids is free here, and holds the hashes between the two loops. The first
        # prefetches the table's entries, and the second looks up the number of each successor.
        hashes = load(context, fields.STACK_START)
        for index in range(rows):
            hashed = hash_row(out + 8 * words * index, compared)
            put(hashes, index, hashed)
            prefetch(search[TABLE] + home_group(hashed, search[BITS]))
        for index in range(rows):
            hashed = get(hashes, index)
            row = out + 8 * words * index
            targets[edges] = seek(
                search[TABLE], search[BITS], search[ARENA], words, compared, row, hashed
            )
            if targets[edges] < 0:
                return done
            is_step = targets[edges] != state
            if arrivals:
                copy(row + key_bytes, arrivals + 8 * state_words * edges, state_words)
                is_step = differ(row + key_bytes, load(context, fields.SOURCE), state_words) != 0
            edges += is_step
        ends[done + 1] = edges
    return len(ends) - 1


@kernel("int64(int64, int64, uint64[:, ::1], int32[::1], int64[::1], uint8[::1])")
def evaluate_formula(context, unit, rows, sources, targets, results):
    """Evaluates a formula in states, or on steps if `targets` has the addresses of next states.

    Returns how many are done: fewer after an error.
    """
    heap = load(context, fields.HEAP)
    first_state = np.int64(rows.ctypes.data) + 8 * load(heap, fields.KEY_WORDS)
    spare = load(context, fields.SPARE)
    begin(context)
    for index in range(len(sources)):
        use_states(context, first_state + 8 * rows.shape[1] * sources[index], spare)
        if len(targets):
            copy(targets[index], spare, load(heap, fields.STATE_WORDS))
        results[index] = holds(context, unit)
        if load(context, fields.STATUS):
            return index
    return len(sources)
