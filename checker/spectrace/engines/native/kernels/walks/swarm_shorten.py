"""Shortens a counterexample by local search.

A trial drops, moves or replaces some steps, and imitates the others. The code of a spec names only
the action of a step, so a step is recognised by what it changes: the imitation is the step of the
same action whose changes are most similar. Steps that cannot be imitated are dropped or postponed.
A trial that fails in no more steps becomes the counterexample.
"""

import numpy as np
from numba import njit

from ..instructions import count_bits, load, store
from ..kernel_code import kernel
from ..table import CALLED, INLINED, copy, differ
from . import swarm_fields as f
from .swarm_calls import describe, draw_below, expand, find_successor, judge

ANY_STEP = -1  # in a plan: a random step
OTHER_GROUP = 1 << 10  # the distance if only one of two steps changes a group
# The distances from which a trial imitates no step: mostly, the process must be the same.
TOLERANCES = (1, *[OTHER_GROUP] * 6, f.NEVER)
NOISE = 3  # the random part of a distance is below this
WINDOW = 8  # a trial lets fewer steps than this wait until they can be imitated


@njit(**INLINED)
def find_record(q, path, index):
    """Record 0 has the initial state."""
    return q[path] + 8 * index * (f.RECORD_ROW + q[f.WORDS])


@njit(**INLINED)
def find_row(q, path, index):
    return find_record(q, path, index) + 8 * f.RECORD_ROW


@njit(**CALLED)
def sketch(q, row, words):
    """Writes a word for each group, in which each fact flips two bits.

    So the words of two states differ by the facts that only one of them has.
    """
    for group in range(q[f.GROUPS]):
        store(words, group, 0)
    for index in range(describe(q, row, (1 << q[f.FEATURES]) - 1)):
        group = load(q[f.FACTS], 2 * index) & (1 << f.GROUP_BITS) - 1
        hashed = load(q[f.FACTS], 2 * index + 1)
        store(words, group, load(words, group) ^ 1 << (hashed & 31) ^ 1 << (32 | hashed >> 5 & 31))


@njit(**INLINED)
def sketch_changes(q, row, changes):
    """What distinguishes a row from the state that the first of SKETCHES describes."""
    sketch(q, row, changes)
    for group in range(q[f.GROUPS]):
        store(changes, group, load(changes, group) ^ load(q[f.SKETCHES], group))


@njit(**INLINED)
def measure_distance(q, changes, others):
    distance = 0
    for group in range(q[f.GROUPS]):
        distance += count_bits(load(changes, group) ^ load(others, group))
        if group != f.COMMON and (load(changes, group) == 0) != (load(others, group) == 0):
            distance += OTHER_GROUP
    return distance


@njit(**INLINED)
def find_first(q, action):
    """The position of an action's first successor."""
    position = 0
    for earlier in range(action):
        position += load(q[f.COUNTS], earlier)
    return position


@njit(**CALLED)
def imitate(q, model, record, tolerance):
    """Writes the record of the step that is nearest to a model, unless it is beyond a tolerance."""
    action = load(model, f.RECORD_ACTION)
    first = find_first(q, action)
    changes = q[f.SKETCHES] + 8 * f.MAX_GROUPS
    least = tolerance
    for position in range(first, first + load(q[f.COUNTS], action)):
        sketch_changes(q, find_successor(q, position), changes)
        distance = measure_distance(q, changes, model + 8 * f.RECORD_CHANGES)
        if distance:
            distance += draw_below(q, f.RANDOM, NOISE)
        if distance < least:
            least = distance
            store(record, f.RECORD_ACTION, action)
            copy(changes, record + 8 * f.RECORD_CHANGES, q[f.GROUPS])
            copy(find_successor(q, position), record + 8 * f.RECORD_ROW, q[f.WORDS])
        if distance == 0:
            break
    return least < tolerance


@njit(**CALLED)
def record_step(q, position, record):
    """Writes the record of the successor at a position."""
    action = 0
    while position >= find_first(q, action + 1):
        action += 1
    store(record, f.RECORD_ACTION, action)
    sketch_changes(q, find_successor(q, position), record + 8 * f.RECORD_CHANGES)
    copy(find_successor(q, position), record + 8 * f.RECORD_ROW, q[f.WORDS])


@kernel("int64(int64[::1])")
def label_path(q):
    """Completes the records of a path that has only its rows. Returns a status."""
    for index in range(q[f.LENGTH]):
        status = expand(q, find_row(q, f.PATH, index))
        if status != f.FINE:
            return status
        sketch(q, find_row(q, f.PATH, index), q[f.SKETCHES])
        for position in range(find_first(q, q[f.ACTIONS])):
            if not differ(find_successor(q, position), find_row(q, f.PATH, index + 1), q[f.WORDS]):
                record_step(q, position, find_record(q, f.PATH, index + 1))
                break
    return f.FINE


# plans: the indices of the records to imitate


@njit(**INLINED)
def remove(plan, size, first, count):
    for index in range(first, size - count):
        store(plan, index, load(plan, index + count))
    return size - count


@njit(**INLINED)
def insert(plan, size, position, entry):
    for index in range(size, position, -1):
        store(plan, index, load(plan, index - 1))
    store(plan, position, entry)
    return size + 1


@njit(**INLINED)
def find_process(q, index):
    """The first group of a process that a step of the path changes, or else COMMON."""
    for group in range(1, q[f.GROUPS]):
        if load(find_record(q, f.PATH, index), f.RECORD_CHANGES + group):
            return group
    return f.COMMON


@njit(**INLINED)
def draw_length(q, most):
    """A number from 1 to `most`. Small ones are more likely."""
    for _ in range(3):
        most = 1 + draw_below(q, f.RANDOM, most)
    return most


@njit(**CALLED)
def mutate(q, size):
    """Changes the plan at random. Returns its new size."""
    plan = q[f.PLAN]
    position = draw_below(q, f.RANDOM, size)
    entry = load(plan, position)
    kind = draw_below(q, f.RANDOM, 8)
    if kind < 2 or entry == ANY_STEP:
        return remove(plan, size, position, 1)
    if kind == 2:
        return remove(plan, size, position, draw_length(q, size - position))
    if kind == 3:  # drop consecutive steps of one process
        count = draw_length(q, size - position)
        while count and position < size:
            other = load(plan, position)
            if other != ANY_STEP and find_process(q, other) == find_process(q, entry):
                size = remove(plan, size, position, 1)
                count -= 1
            else:
                position += 1
        return size
    size = remove(plan, size, position, 1)
    if kind == 4:
        return insert(plan, size, position, ANY_STEP)
    target = draw_below(q, f.RANDOM, size + 1)
    return insert(plan, size, target, ANY_STEP if kind == 5 else entry)


@njit(**INLINED)
def take_planned_step(q, record, first, size, tolerance):
    """Records the first step of the plan that can be imitated. Returns its position, or -1."""
    successors = find_first(q, q[f.ACTIONS])
    for position in range(first, size if successors else first):
        entry = load(q[f.PLAN], position)
        if entry == ANY_STEP:
            record_step(q, draw_below(q, f.RANDOM, successors), record)
            return position
        if imitate(q, find_record(q, f.PATH, entry), record, tolerance):
            return position
    return -1


@njit(**CALLED)
def follow_plan(q, at, size):
    """Extends the trial, which has `at` steps, by the plan from there on, until a state fails.

    Returns the status and the steps.
    """
    tolerance = TOLERANCES[draw_below(q, f.RANDOM, len(TOLERANCES))]
    window = draw_below(q, f.RANDOM, WINDOW)
    first = at
    before = np.int64(0)
    while True:
        row = find_row(q, f.TRIAL, at)
        status = judge(q, row, before)
        if status == f.FINE:
            status = expand(q, row)
        q[f.STEPS] += 1
        if status != f.FINE or at == q[f.LENGTH]:
            return status, at
        sketch(q, row, q[f.SKETCHES])
        record = find_record(q, f.TRIAL, at + 1)
        position = take_planned_step(q, record, first, size, tolerance)
        if position < 0:
            return f.FINE, at
        size = remove(q[f.PLAN], size, position, 1)
        first = max(first, position - window)  # the steps before it are given up
        before = row
        at += 1


@njit(**INLINED)
def try_change(q):
    """Runs one trial, and keeps it if it fails too. Returns its status."""
    size = q[f.LENGTH]
    for index in range(size):
        store(q[f.PLAN], index, index + 1)
    size = mutate(q, size)
    while size and draw_below(q, f.RANDOM, 3) == 0:
        size = mutate(q, size)
    kept = 0
    while kept < size and load(q[f.PLAN], kept) == kept + 1:
        kept += 1
    start = find_row(q, f.PATH, kept)
    if q[f.INITIALS] > 1 and draw_below(q, f.RANDOM, 8) == 0:
        kept = 0
        start = q[f.INITIAL] + 8 * q[f.WORDS] * draw_below(q, f.RANDOM, q[f.INITIALS])
    copy(start, find_row(q, f.TRIAL, kept), q[f.WORDS])
    status, length = follow_plan(q, kept, size)
    if status >= f.PREDICATE:
        copy(find_row(q, f.TRIAL, kept), find_row(q, f.PATH, kept), q[f.WORDS])
        words = (length - kept) * (f.RECORD_ROW + q[f.WORDS])
        copy(find_record(q, f.TRIAL, kept + 1), find_record(q, f.PATH, kept + 1), words)
        q[f.LENGTH] = length
    return status


@kernel("int64(int64[::1], int64)")
def shorten(q, steps):
    """Runs trials until they have taken this many steps. Returns a status."""
    end = q[f.STEPS] + steps
    while q[f.STEPS] < end and q[f.LENGTH]:
        status = try_change(q)
        if status == f.HALTED or status == f.BUFFER_FULL:
            return status
    return f.FINE


@kernel("int64(int64[::1], int64)")
def examine(q, row):
    """The status of a state."""
    status = judge(q, row, 0)
    return expand(q, row) if status == f.FINE else status
