"""Shortens the counterexample of a swarm walk by local search, as a random walk is mostly detours.

The counterexample, PATH, has a *record* for each step: its action, its changes, and the state after
it. A *trial* starts with a *plan*, the list of these steps, and drops, moves or replaces some at
random. It then runs the plan, and if that fails too, in no more steps, it becomes the
counterexample.

After a change the states differ, so the remaining steps cannot simply be replayed. And the code of
a spec names only the action of a step, not its parameters. So a step is *imitated*: the trial takes
the step of the same action whose changes are most similar. Steps that cannot be imitated are
dropped or postponed.

Changes are compared by *sketches*. A state is described by *facts*, hashes of its details, each in
the *group* of one process or in COMMON. A sketch has a word for each group, in which each fact
flips two bits. The XOR of the sketches before and after a step thus depends only on the facts that
it changes, and the distance of two steps is the number of bits in which these XORs differ.

`walker` is an array with the fields of swarm_fields.py, many of which are addresses. A *row* is a
state as 8-byte words, and `load(address, i)` reads word i. swarm_calls.py calls the spec: `judge`
evaluates the properties in a row, and `expand` lists its successors, which `find_successor` gives
by *position*, sorted by action. Both return a *status*: FINE, a failure, or a reason to stop.
"""

import numpy as np

from ..instructions import count_bits, load, store
from ..kernel_code import kernel
from ..table import called, copy, differ, inlined
from . import swarm_fields as fields
from .swarm_calls import describe, draw_below, expand, find_successor, judge

ANY_STEP = -1  # in a plan: a random step
OTHER_GROUP = 1 << 10  # the distance if only one of two steps changes a group
# Each trial draws one of these, and imitates a step only at a smaller distance. So one in eight
# needs equal changes, six need the same processes, and one takes any step of the action.
TOLERANCES = (1, *[OTHER_GROUP] * 6, fields.NEVER)
NOISE = 3  # the random part of a distance is below this
WINDOW = 8  # a trial lets fewer steps than this wait until they can be imitated


@inlined
def find_record(walker, path, index):
    """The address of a record of PATH or TRIAL. Record 0 has the initial state."""
    return walker[path] + 8 * index * (fields.RECORD_ROW + walker[fields.WORDS])


@inlined
def find_row(walker, path, index):
    return find_record(walker, path, index) + 8 * fields.RECORD_ROW


@called
def sketch(walker, row, words):
    """Writes a word for each group, in which each fact flips two bits.

    So the words of two states differ by the facts that only one of them has.
    """
    for group in range(walker[fields.GROUPS]):
        store(words, group, 0)
    for index in range(describe(walker, row, (1 << walker[fields.FEATURES]) - 1)):
        # A fact is two words: one whose low bits are its group, and a hash. Five bits of the hash
        # select a bit in the low half of the group's word, and the next five in the high half.
        group = load(walker[fields.FACTS], 2 * index) & (1 << fields.GROUP_BITS) - 1
        hashed = load(walker[fields.FACTS], 2 * index + 1)
        store(words, group, load(words, group) ^ 1 << (hashed & 31) ^ 1 << (32 | hashed >> 5 & 31))


@inlined
def sketch_changes(walker, row, changes):
    """Writes the XOR of a row's sketch with the first of SKETCHES, which is its predecessor's."""
    sketch(walker, row, changes)
    for group in range(walker[fields.GROUPS]):
        store(changes, group, load(changes, group) ^ load(walker[fields.SKETCHES], group))


@inlined
def measure_distance(walker, changes, others):
    distance = 0
    for group in range(walker[fields.GROUPS]):
        distance += count_bits(load(changes, group) ^ load(others, group))
        if group != fields.COMMON and (load(changes, group) == 0) != (load(others, group) == 0):
            distance += OTHER_GROUP
    return distance


@inlined
def find_first(walker, action):
    """Returns the position of an action's first successor; for ACTIONS, the number of them all."""
    position = 0
    for earlier in range(action):
        position += load(walker[fields.COUNTS], earlier)
    return position


@called
def imitate(walker, model, record, tolerance):
    """Finds the successor whose step is nearest to the record `model`, and writes its `record`.

    Returns False if none has a distance below the tolerance. The current state must be expanded,
    and its sketch must be the first of SKETCHES.
    """
    action = load(model, fields.RECORD_ACTION)
    first = find_first(walker, action)
    # SKETCHES has two buffers, and the second is for the changes of each candidate.
    changes = walker[fields.SKETCHES] + 8 * fields.MAX_GROUPS
    least = tolerance
    for position in range(first, first + load(walker[fields.COUNTS], action)):
        sketch_changes(walker, find_successor(walker, position), changes)
        distance = measure_distance(walker, changes, model + 8 * fields.RECORD_CHANGES)
        if distance:
            distance += draw_below(walker, fields.RANDOM, NOISE)
        if distance < least:
            least = distance
            store(record, fields.RECORD_ACTION, action)
            copy(changes, record + 8 * fields.RECORD_CHANGES, walker[fields.GROUPS])
            copy(
                find_successor(walker, position),
                record + 8 * fields.RECORD_ROW,
                walker[fields.WORDS],
            )
        if distance == 0:
            break
    return least < tolerance


@called
def record_step(walker, position, record):
    """Writes the record of the successor at a position."""
    action = 0
    while position >= find_first(walker, action + 1):
        action += 1
    store(record, fields.RECORD_ACTION, action)
    sketch_changes(walker, find_successor(walker, position), record + 8 * fields.RECORD_CHANGES)
    copy(find_successor(walker, position), record + 8 * fields.RECORD_ROW, walker[fields.WORDS])


@kernel("int64(int64[::1])")
def label_path(walker):
    """Completes the records of a path that has only its rows. Returns a status."""
    for index in range(walker[fields.LENGTH]):
        status = expand(walker, find_row(walker, fields.PATH, index))
        if status != fields.FINE:
            return status
        sketch(walker, find_row(walker, fields.PATH, index), walker[fields.SKETCHES])
        for position in range(find_first(walker, walker[fields.ACTIONS])):
            if not differ(
                find_successor(walker, position),
                find_row(walker, fields.PATH, index + 1),
                walker[fields.WORDS],
            ):
                record_step(walker, position, find_record(walker, fields.PATH, index + 1))
                break
    return fields.FINE


# plans: the indices of the records to imitate


@inlined
def remove(plan, size, first, count):
    for index in range(first, size - count):
        store(plan, index, load(plan, index + count))
    return size - count


@inlined
def insert(plan, size, position, entry):
    for index in range(size, position, -1):
        store(plan, index, load(plan, index - 1))
    store(plan, position, entry)
    return size + 1


@inlined
def find_process(walker, index):
    """The first group of a process that a step of the path changes, or else COMMON."""
    for group in range(1, walker[fields.GROUPS]):
        if load(find_record(walker, fields.PATH, index), fields.RECORD_CHANGES + group):
            return group
    return fields.COMMON


@inlined
def draw_length(walker, most):
    """A number from 1 to `most`. Small ones are more likely."""
    for _ in range(3):
        most = 1 + draw_below(walker, fields.RANDOM, most)
    return most


@called
def mutate(walker, size):
    """Changes the plan at random, and returns its new size.

    It drops one step, a range of steps, or some steps of one process; trades a step for a random
    one; or moves a step.
    """
    plan = walker[fields.PLAN]
    position = draw_below(walker, fields.RANDOM, size)
    entry = load(plan, position)
    kind = draw_below(walker, fields.RANDOM, 8)
    if kind < 2 or entry == ANY_STEP:
        return remove(plan, size, position, 1)
    if kind == 2:
        return remove(plan, size, position, draw_length(walker, size - position))
    if kind == 3:  # drop consecutive steps of one process
        count = draw_length(walker, size - position)
        while count and position < size:
            other = load(plan, position)
            if other != ANY_STEP and find_process(walker, other) == find_process(walker, entry):
                size = remove(plan, size, position, 1)
                count -= 1
            else:
                position += 1
        return size
    size = remove(plan, size, position, 1)
    if kind == 4:
        return insert(plan, size, position, ANY_STEP)
    target = draw_below(walker, fields.RANDOM, size + 1)
    return insert(plan, size, target, ANY_STEP if kind == 5 else entry)


@inlined
def take_planned_step(walker, record, first, size, tolerance):
    """Records the first step of `plan[first:size]` that can be imitated.

    Returns its position in the plan, or -1. The current state must be expanded and sketched, as for
    `imitate`.
    """
    successors = find_first(walker, walker[fields.ACTIONS])
    for position in range(first, size if successors else first):
        entry = load(walker[fields.PLAN], position)
        if entry == ANY_STEP:
            record_step(walker, draw_below(walker, fields.RANDOM, successors), record)
            return position
        if imitate(walker, find_record(walker, fields.PATH, entry), record, tolerance):
            return position
    return -1


@called
def follow_plan(walker, at, size):
    """Extends the trial, which has `at` steps, by the plan from there on, until a state fails.

    Returns the status and the steps. The status is FINE if no planned step can be imitated, or if
    the trial is as long as the counterexample without having failed.
    """
    tolerance = TOLERANCES[draw_below(walker, fields.RANDOM, len(TOLERANCES))]
    window = draw_below(walker, fields.RANDOM, WINDOW)
    # The plan's entries from `first` on are still to be taken. One that is taken is removed, and up
    # to `window` that it has overtaken stay, to be tried again in the next state.
    first = at
    before = np.int64(0)  # the previous row, or 0 for none
    while True:
        row = find_row(walker, fields.TRIAL, at)
        status = judge(walker, row, before)
        if status == fields.FINE:
            status = expand(walker, row)
        walker[fields.STEPS] += 1
        if status != fields.FINE or at == walker[fields.LENGTH]:
            return status, at
        sketch(walker, row, walker[fields.SKETCHES])
        record = find_record(walker, fields.TRIAL, at + 1)
        position = take_planned_step(walker, record, first, size, tolerance)
        if position < 0:
            return fields.FINE, at
        size = remove(walker[fields.PLAN], size, position, 1)
        first = max(first, position - window)  # the steps before it are given up
        before = row
        at += 1


@inlined
def try_change(walker):
    """Runs one trial, and keeps it if it fails too. Returns its status."""
    size = walker[fields.LENGTH]
    for index in range(size):
        store(walker[fields.PLAN], index, index + 1)
    size = mutate(walker, size)
    while size and draw_below(walker, fields.RANDOM, 3) == 0:
        size = mutate(walker, size)
    # The steps before the first change need not run again. Sometimes the trial starts from another
    # initial state instead.
    kept = 0
    while kept < size and load(walker[fields.PLAN], kept) == kept + 1:
        kept += 1
    start = find_row(walker, fields.PATH, kept)
    if walker[fields.INITIALS] > 1 and draw_below(walker, fields.RANDOM, 8) == 0:
        kept = 0
        start = walker[fields.INITIAL] + 8 * walker[fields.WORDS] * draw_below(
            walker, fields.RANDOM, walker[fields.INITIALS]
        )
    copy(start, find_row(walker, fields.TRIAL, kept), walker[fields.WORDS])
    status, length = follow_plan(walker, kept, size)
    if status >= fields.PREDICATE:  # the statuses from this one on are failures of the spec
        copy(
            find_row(walker, fields.TRIAL, kept),
            find_row(walker, fields.PATH, kept),
            walker[fields.WORDS],
        )
        words = (length - kept) * (fields.RECORD_ROW + walker[fields.WORDS])
        copy(
            find_record(walker, fields.TRIAL, kept + 1),
            find_record(walker, fields.PATH, kept + 1),
            words,
        )
        walker[fields.LENGTH] = length
    return status


@kernel("int64(int64[::1], int64)")
def shorten(walker, steps):
    """Runs trials until they have taken this many steps. Returns a status."""
    end = walker[fields.STEPS] + steps
    while walker[fields.STEPS] < end and walker[fields.LENGTH]:
        status = try_change(walker)
        if status == fields.HALTED or status == fields.BUFFER_FULL:
            return status
    return fields.FINE


@kernel("int64(int64[::1], int64)")
def examine(walker, row):
    """Returns the status of a state: a failure in it or in its steps, or else FINE."""
    status = judge(walker, row, 0)
    return expand(walker, row) if status == fields.FINE else status
