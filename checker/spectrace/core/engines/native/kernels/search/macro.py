"""The successor function of `--reduce`, which takes macro steps (internals/reduction.md).

For each process, it cuts the *view* out of the state: the variables that the process uses, and the
messages that it can receive. local_search.py gives the results for that view, each a new view and
the messages sent. These are put back into the state, and the successors are saturated.

It reports no failure of the spec itself. Wherever one may be near, it returns the single steps.

`space` is the workspace, and `process` the record of a process (macro_fields.py). A function that
takes `n` appends rows to the n at `out`, and returns the new number or a failure. Rows beyond `cap`
are counted, but all written to one spare row.
"""

import numpy as np

from ..event_fields import CUT, ERROR_SITE, EVENT_WORDS, NO_DEADLOCK, VIOLATED
from ..instructions import call_at, load, store
from ..kernel_code import kernel
from ..table import called, inlined
from . import macro_fields as f
from .local_search import (
    call_spec,
    clear,
    copy_row,
    deliver,
    find_entry,
    get_counts,
    get_function,
    get_result,
    is_equal,
)
from .message_lists import select_messages


@inlined
def get_process(space, p):
    return load(space, f.PROCESS_RECORDS) + 8 * f.PROCESS_FIELDS * p


@called
def select_inbox(space, process, row, target, matching):
    """Copies the listed messages that a process can receive, or else all the others."""
    for i in range(load(space, f.LISTS)):
        record = load(space, f.LIST_RECORDS) + 8 * f.LIST_FIELDS * i
        select_messages(row, target, record, load(load(process, f.PATTERNS), i), matching)


@called
def make_view(space, process, row, view):
    bits = load(process, f.VIEW_BITS)
    for w in range(load(space, f.WORDS)):
        store(view, w, load(row, w) & load(bits, w))
    if load(space, f.NETWORK) != f.FIFO:
        select_inbox(space, process, row, view, np.int64(1))


@called
def replace_view(space, process, row, view, target):
    """Writes to `target` the row with another view of one process."""
    bits = load(process, f.VIEW_BITS)
    for w in range(load(space, f.WORDS)):
        store(target, w, load(row, w) & ~load(bits, w) | load(view, w) & load(bits, w))
    if load(space, f.NETWORK) == f.BAG:
        select_inbox(space, process, row, target, np.int64(0))
        deliver(space, view, target)


@called
def discard(space, row):
    output = load(space, f.OUTPUT)
    counts = load(space, f.UNUSED_COUNTS)
    if get_function(space, f.DISCARD) and call_spec(space, f.DISCARD, row, output, 1, counts):
        copy_row(output, row, load(space, f.WORDS))


@called
def forget(space, row):
    call_at(load(space, f.FORGET), row, load(space, f.OUTPUT), load(space, f.TABLES))
    copy_row(load(space, f.OUTPUT), row, load(space, f.WORDS))


@called
def check_step(space, row, successor):
    """Returns 1 for a step to keep, 0 if the bound cuts it, FALL_BACK if a step property fails."""
    if not get_function(space, f.CHECK_STEP):
        return 1
    words = load(space, f.WORDS)
    pair = load(space, f.ARGUMENT)
    copy_row(successor, pair, words)
    copy_row(row, pair + 8 * words, words)
    n = call_spec(space, f.CHECK_STEP, pair, load(space, f.OUTPUT), 1, load(space, f.UNUSED_COUNTS))
    cut = load(load(space, f.EVENT), CUT)
    store(space, f.CUT_STEPS, load(space, f.CUT_STEPS) + cut)
    return n if n or cut else f.FALL_BACK


@called
def saturate(space, row, is_source_saturated):
    """Takes steps that only send, until they add nothing. Returns 0 or a failure.

    A process whose view is that in a saturated source has sent its messages already. All processes
    of a round see the same state, so that the result does not depend on their order.
    """
    words = load(space, f.WORDS)
    processes = load(space, f.PROCESSES)
    before = load(space, f.BEFORE)
    view = load(space, f.VIEW)
    copy_row(load(space, f.SOURCE_VIEWS), load(space, f.LAST_VIEWS), processes * words)
    skips_unchanged = is_source_saturated
    for _ in range(f.MAX_ROUNDS):
        copy_row(row, before, words)
        for p in range(processes):
            make_view(space, get_process(space, p), before, view)
            last_view = load(space, f.LAST_VIEWS) + 8 * words * p
            if skips_unchanged and is_equal(view, last_view, words):
                continue
            copy_row(view, last_view, words)
            entry = find_entry(space, view, load(get_process(space, p), f.CONTROL) | f.SENDS_KEY)
            status = load(entry, f.RESULTS)
            if status > 0:
                status = deliver(space, get_result(space, entry, np.int64(0)) + 8 * words, row)
            if status:
                return status
        if not is_equal(row, before, words):
            discard(space, row)
            forget(space, row)
        if is_equal(row, before, words):
            return 0
        skips_unchanged = np.int64(1)
    return f.TOO_LARGE


@called
def sends_nothing_new(space, process, row, result, successor):
    """Would the successor be stored as the same state without the messages of the result?"""
    without_sends = load(space, f.BEFORE)
    replace_view(space, process, row, result, without_sends)
    discard(space, without_sends)
    forget(space, without_sends)
    with_sends = load(space, f.AFTER)
    copy_row(successor, with_sends, load(space, f.WORDS))
    forget(space, with_sends)
    return is_equal(with_sends, without_sends, load(space, f.WORDS))


@called
def add_results(space, process, entry, wants_stuck, row, out, cap, n):
    """Appends the results of an entry: those of the kind STUCK, or else all the others."""
    words = load(space, f.WORDS)
    for i in range(load(entry, f.RESULTS)):
        result = get_result(space, entry, i)
        mark = load(result, 2 * words)
        if (mark == f.STUCK) != (wants_stuck != 0):
            continue
        successor = out + 8 * words * min(n, cap)
        replace_view(space, process, row, result, successor)
        failure = deliver(space, result + 8 * words, successor)
        if failure:
            return failure
        discard(space, successor)
        if mark == f.IF_NEW and sends_nothing_new(space, process, row, result, successor):
            continue
        kept = check_step(space, row, successor)
        if kept < 0:
            return kept
        n += kept
    return n


@called
def approach_deadlock(space, row, out, cap, n):
    """Appends the states in which the first process that has a step has got stuck."""
    moved = 0
    for p in range(load(space, f.PROCESSES)):
        process = get_process(space, p)
        view = load(space, f.SOURCE_VIEWS) + 8 * load(space, f.WORDS) * p
        entry = find_entry(space, view, load(process, f.CONTROL))
        if n >= 0 and load(entry, f.STUCK_NODE) > 0 and moved < load(space, f.STUCK_PROCESSES):
            n = add_results(space, process, entry, np.int64(1), row, out, cap, n)
            moved += 1
    return n if moved else f.FALL_BACK


@called
def add_counts(space, counts, totals):
    for action in range(load(space, f.ACTIONS)):
        store(totals, action, load(totals, action) + load(counts, action))


@called
def add_local_steps(space, row, out, cap, n):
    may_deadlock = True
    for p in range(load(space, f.PROCESSES)):
        process = get_process(space, p)
        view = load(space, f.SOURCE_VIEWS) + 8 * load(space, f.WORDS) * p
        make_view(space, process, row, view)
        entry = find_entry(space, view, load(process, f.CONTROL))
        if load(entry, f.RESULTS) < 0:
            return load(entry, f.RESULTS)
        add_counts(space, get_counts(space, entry), load(space, f.COUNTS))
        may_deadlock &= load(entry, f.STUCK_NODE) >= 0
        n = add_results(space, process, entry, np.int64(0), row, out, cap, n)
        if n < 0:
            return n
    return approach_deadlock(space, row, out, cap, n) if may_deadlock else n


@called
def take_global_steps(space, row, out, cap):
    if not get_function(space, f.GLOBAL_STEPS):
        return 0
    n = call_spec(space, f.GLOBAL_STEPS, row, out, cap, load(space, f.COUNTS))
    event = load(space, f.EVENT)
    store(space, f.CUT_STEPS, load(event, CUT))
    return f.FALL_BACK if load(event, ERROR_SITE) | load(event, VIOLATED) else n


@called
def saturate_successors(space, row, out, n):
    """Saturates the rows at `out`. If that changes the source too, it is a further successor."""
    words = load(space, f.WORDS)
    last = out + 8 * words * n
    copy_row(row, last, words)
    failure = saturate(space, last, np.int64(0))
    is_saturated = np.int64(is_equal(row, last, words))
    if load(space, f.UNSATURATED):
        copy_row(row, last, words)
        return n + 1 - is_saturated
    for i in range(n):
        forget(space, out + 8 * words * i)
        failure = failure or saturate(space, out + 8 * words * i, is_saturated)
    return failure or n + 1 - is_saturated


@called
def take_macro_steps(space, row, out, cap):
    # To a step property, the steps within a macro step look like stuttering.
    if check_step(space, row, row) < 0:
        return f.FALL_BACK
    clear(load(space, f.COUNTS), load(space, f.ACTIONS))
    store(space, f.CUT_STEPS, 0)
    n = take_global_steps(space, row, out, cap)
    if 0 <= n <= cap:
        n = add_local_steps(space, row, out, cap, n)
    if 0 <= n <= cap and load(space, f.SATURATES):
        n = saturate_successors(space, row, out, n)
    return n


@kernel("int64(int64, int64, int64, int64, int64)")
def expand(row, out, cap, stats, event):
    """Like the `expand` of a spec. The address of the workspace follows the words of `event`."""
    space = load(event, EVENT_WORDS)
    n = take_macro_steps(space, row, out, cap)
    if n == f.FALL_BACK:
        return call_at(get_function(space, f.SINGLE_STEPS), row, out, cap, stats, event)
    if n < 0:
        store(event, ERROR_SITE, 1 + load(space, f.FIRST_SITE) + f.TOO_LARGE - n)
        return 0
    if n <= cap:
        add_counts(space, load(space, f.COUNTS), stats)
        store(event, CUT, load(event, CUT) + load(space, f.CUT_STEPS))
        store(event, NO_DEADLOCK, 1)
    return n
