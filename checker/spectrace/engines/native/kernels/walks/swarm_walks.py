"""The hot loop of swarm walks.

Each walk draws its own weights for the actions, and leaves some out (Groce et al., *Swarm testing*,
2012). A run of walks maps their states to cells, by random projections to some variables, and
keeps the nearest state of each cell as a checkpoint. Walks restart from the checkpoints of cells
that were rarely visited (Ecoffet et al., *First return, then explore*, 2021).

A run depends only on the seed and the number of its first walk.
"""

import numpy as np
from numba import njit

from ..instructions import load, lowest_bit, store
from ..kernel_code import kernel
from ..table import CALLED, INLINED, copy, differ
from . import swarm_fields as f
from .swarm_calls import compare, describe, draw, draw_below, expand, find_successor, judge, mix

WEIGHT_BITS = 4  # the factor between two levels of weights is 2 to this power
LEFT_OUT_PERCENT = 10  # of the actions, a walk leaves out 0 to 3 times as many
MAX_DRAWS = 8  # of a step that avoids the slow processes
TRIAL_WALKS = 32  # of a run, which only measure how often each feature changes
BUDGET_SCALES = 5  # a projection's budget is about 1/2, 1/4, ... of the steps
TOURNAMENT_SCALES = 8  # a restart takes the best of 1, 2, 4, ... cells
PASSING_VISITS = 2  # how much more it counts to come to a cell than to restart there
PATIENCE = 16  # a walk ends after 1, 2, 4, ... times as many steps without a new cell
PATIENCE_SCALES = 10


@njit(**INLINED)
def has_luck(q, n):
    """True in one of n cases."""
    return draw_below(q, f.PLANNING, n) == 0


# steps


@njit(**CALLED)
def draw_weights(q, seed):
    """Gives each action one of three levels of weight, or leaves it out.

    Some walks also slow down a few processes, as a partition would.
    """
    copy(q[f.GIVEN_WEIGHTS], q[f.WEIGHTS], q[f.ACTIONS])
    q[f.SLOW_GROUPS] = 0
    q[f.RANDOM] = seed
    q[f.BY_STEP] = draw_below(q, f.RANDOM, 2)
    if draw_below(q, f.RANDOM, 3) == 0:
        q[f.SLOW_GROUPS] = draw(q, f.RANDOM) & ~(1 << f.COMMON)
        if draw_below(q, f.RANDOM, 2):
            q[f.SLOW_GROUPS] &= draw(q, f.RANDOM)
    left_out = LEFT_OUT_PERCENT * draw_below(q, f.RANDOM, 4)
    for action in range(q[f.ACTIONS]):
        level = draw_below(q, f.RANDOM, 2) + draw_below(q, f.RANDOM, 2)
        factor = 0 if draw_below(q, f.RANDOM, 100) < left_out else 1 << WEIGHT_BITS * level
        store(q[f.WEIGHTS], action, factor * load(q[f.WEIGHTS], action))


@njit(**INLINED)
def weigh(q, action):
    steps = load(q[f.COUNTS], action)
    return load(q[f.WEIGHTS], action) * (steps if q[f.BY_STEP] else min(steps, 1))


@njit(**INLINED)
def draw_step(q, total):
    """An action by its weight, and one of its successors. `total` is the sum of the weights."""
    point = np.int64(np.uint64(draw(q, f.RANDOM)) % np.uint64(total))
    action = np.int64(0)
    position = np.int64(0)
    while point >= weigh(q, action):
        point -= weigh(q, action)
        position += load(q[f.COUNTS], action)
        action += 1
    position += draw_below(q, f.RANDOM, load(q[f.COUNTS], action))
    return action, find_successor(q, position)


@njit(**INLINED)
def take_step(q):
    """Moves to a random successor. Returns its action, or -1 if none has a weight."""
    total = np.int64(0)
    for action in range(q[f.ACTIONS]):
        total += weigh(q, action)
    if total == 0:
        return np.int64(-1)
    for _ in range(MAX_DRAWS):
        action, successor = draw_step(q, total)
        if not q[f.SLOW_GROUPS] or not compare(q, q[f.ROW], successor) & q[f.SLOW_GROUPS]:
            break
    q[f.ROW], q[f.BEFORE] = q[f.BEFORE], q[f.ROW]
    copy(successor, q[f.ROW], q[f.WORDS])
    q[f.AT] += 1
    return action


# checkpoints


@njit(**INLINED)
def find_checkpoint(q, number):
    return q[f.CHECKPOINTS] + 8 * number * (f.CHECKPOINT_ROW + q[f.WORDS])


@njit(**CALLED)
def begin_walk(q, span):
    """Goes to the start of the walk that leads to a checkpoint."""
    parent = load(span, f.PARENT)
    if parent < 0:
        copy(q[f.INITIAL] + 8 * q[f.WORDS] * (-1 - parent), q[f.ROW], q[f.WORDS])
        q[f.AT] = 0
    else:
        copy(find_checkpoint(q, parent) + 8 * f.CHECKPOINT_ROW, q[f.ROW], q[f.WORDS])
        q[f.AT] = load(find_checkpoint(q, parent), f.DISTANCE)
    draw_weights(q, load(span, f.WEIGHT_SEED))
    q[f.RANDOM] = load(span, f.STEP_SEED)


@njit(**CALLED)
def save_checkpoint(q, cell):
    """Makes the current state the checkpoint of a cell. Returns whether there was space."""
    number = q[f.CHECKPOINT_COUNT]
    if number == 0 or differ(q[f.SPAN], find_checkpoint(q, number - 1), f.CHECKPOINT_ROW):
        if number == q[f.CHECKPOINT_CAP]:
            return False
        copy(q[f.SPAN], find_checkpoint(q, number), f.CHECKPOINT_ROW)
        copy(q[f.ROW], find_checkpoint(q, number) + 8 * f.CHECKPOINT_ROW, q[f.WORDS])
        q[f.CHECKPOINT_COUNT] += 1
    store(cell, f.CELL_CHECKPOINT, q[f.CHECKPOINT_COUNT] - 1)
    return True


# coverage


@njit(**INLINED)
def find_projection(q, index):
    return q[f.PROJECTIONS] + 8 * f.PROJECTION_WORDS * index


@njit(**CALLED)
def clear_projection(projection):
    for index in range(load(projection, f.CELL_COUNT)):
        store(load(projection, f.CELL_LIST + index), f.CELL_KEY, 0)
    for field in range(f.CELL_LIST):
        store(projection, field, 0)


@njit(**INLINED)
def list_features(projection):
    return load(projection, f.EXACT) | load(projection, f.SIZED)


@njit(**INLINED)
def draw_feature(q, features):
    """One of these features. Those that a property reads are more likely."""
    while True:
        feature = draw_below(q, f.PLANNING, q[f.FEATURES])
        if features >> feature & 1 and (q[f.RELEVANT] >> feature & 1 or has_luck(q, 2)):
            return feature


@njit(**CALLED)
def draw_projection(q, projection):
    """Chooses the features of an empty projection.

    They have a budget of changes. So it gets all features that change rarely, such as decisions,
    and a few of the others.
    """
    budget = q[f.STEPS] * (4 + draw_below(q, f.PLANNING, 4)) // 8
    budget >>= draw_below(q, f.PLANNING, BUDGET_SCALES)
    too_costly = np.int64(0)  # the first such feature, as a mask
    has_changes = False
    features = (1 << q[f.FEATURES]) - 1
    while features:
        feature = draw_feature(q, features)
        features &= ~(1 << feature)
        field = f.SIZED if has_luck(q, 5) else f.EXACT
        changes = load(q[f.CHANGES], feature) >> (field == f.SIZED)
        if changes <= budget:
            budget -= changes
            has_changes |= changes != 0
            store(projection, field, load(projection, field) | 1 << feature)
        elif not too_costly:
            too_costly = 1 << feature
    if not has_changes or has_luck(q, 5):
        field = f.SIZED if has_luck(q, 3) else f.EXACT
        store(projection, field, load(projection, field) | too_costly)


@njit(**INLINED)
def update_features(q, features):
    """Computes VALUES and SIZES of these features in the current state."""
    rest = features
    while rest:
        for group in range(q[f.GROUPS]):
            store(q[f.VALUES], lowest_bit(rest) << f.GROUP_BITS | group, 0)
            store(q[f.SIZES], lowest_bit(rest) << f.GROUP_BITS | group, 0)
        rest &= rest - 1
    for index in range(describe(q, q[f.ROW], features)):
        place = load(q[f.FACTS], 2 * index)
        store(q[f.VALUES], place, load(q[f.VALUES], place) + load(q[f.FACTS], 2 * index + 1))
        store(q[f.SIZES], place, load(q[f.SIZES], place) + mix(place >> f.GROUP_BITS))


@njit(**INLINED)
def add_features(q, hashes, features):
    while features:
        for group in range(q[f.GROUPS]):
            hashed = load(hashes, lowest_bit(features) << f.GROUP_BITS | group)
            store(q[f.SUMS], group, load(q[f.SUMS], group) + hashed)
        features &= features - 1


@njit(**INLINED)
def project(q, projection):
    """The key of the current state's cell, which is never 0. The order of groups has no effect."""
    for group in range(q[f.GROUPS]):
        store(q[f.SUMS], group, 0)
    add_features(q, q[f.VALUES], load(projection, f.EXACT))
    add_features(q, q[f.SIZES], load(projection, f.SIZED))
    key = np.int64(0)
    for group in range(q[f.GROUPS]):
        key += mix(load(q[f.SUMS], group))
    return key | 1


@njit(**INLINED)
def find_cell(projection, key):
    """The cell with this key, or the vacant place for it."""
    slot = key >> 32
    while True:
        cell = projection + 8 * (f.CELL_TABLE + f.CELL_WORDS * (slot & f.CELL_SLOTS - 1))
        if load(cell, f.CELL_KEY) == key or load(cell, f.CELL_KEY) == 0:
            return cell
        slot += 1


@njit(**INLINED)
def note_changes(q, before):
    """Counts the features that the last step has changed, and returns their mask."""
    compare(q, q[f.ROW], before)
    rest = q[f.CHANGED]
    while rest:
        store(q[f.CHANGES], lowest_bit(rest), load(q[f.CHANGES], lowest_bit(rest)) + 1)
        rest &= rest - 1
    return q[f.CHANGED]


@njit(**INLINED)
def visit(q, projection):
    """Visits the cell of the current state. Returns whether it is new."""
    key = project(q, projection)
    if key == load(projection, f.LAST_CELL):
        return False
    store(projection, f.LAST_CELL, key)
    cell = find_cell(projection, key)
    if load(cell, f.CELL_KEY):
        store(cell, f.CELL_VISITS, load(cell, f.CELL_VISITS) + PASSING_VISITS)
        if q[f.AT] < load(find_checkpoint(q, load(cell, f.CELL_CHECKPOINT)), f.DISTANCE):
            save_checkpoint(q, cell)
        return False
    cells = load(projection, f.CELL_COUNT)
    if cells == f.MAX_CELLS:  # it tells too many states apart
        clear_projection(projection)
        return False
    if not save_checkpoint(q, cell):
        return False
    store(cell, f.CELL_KEY, key)
    store(cell, f.CELL_VISITS, 0)
    store(projection, f.CELL_LIST + cells, cell)
    store(projection, f.CELL_COUNT, cells + 1)
    return True


@njit(**CALLED)
def cover(q, before):
    """Visits the cells of the current state. Returns whether one of them is new.

    before: the previous state of the walk, or 0.
    """
    changed = note_changes(q, before) if before else (1 << q[f.FEATURES]) - 1
    watched = np.int64(0)
    for index in range(f.PROJECTION_COUNT):
        watched |= list_features(find_projection(q, index))
    update_features(q, changed & watched)
    is_new = False
    for index in range(f.PROJECTION_COUNT):
        if changed & list_features(find_projection(q, index)):
            is_new |= visit(q, find_projection(q, index))
    return is_new


@njit(**INLINED)
def choose_checkpoint(q):
    """The checkpoint of the least visited among some random cells; -1 for an initial state."""
    projection = find_projection(q, draw_below(q, f.PLANNING, f.PROJECTION_COUNT))
    if not list_features(projection) and q[f.WALK] >= q[f.FIRST_WALK] + TRIAL_WALKS:
        draw_projection(q, projection)
    cells = load(projection, f.CELL_COUNT)
    if cells == 0 or has_luck(q, 32):
        return np.int64(-1)
    best = np.int64(0)
    for _ in range(1 << draw_below(q, f.PLANNING, TOURNAMENT_SCALES)):
        cell = load(projection, f.CELL_LIST + draw_below(q, f.PLANNING, cells))
        if best == 0 or load(cell, f.CELL_VISITS) < load(best, f.CELL_VISITS):
            best = cell
    store(best, f.CELL_VISITS, load(best, f.CELL_VISITS) + 1)
    return load(best, f.CELL_CHECKPOINT)


@njit(**INLINED)
def count_state(q):
    """Updates the estimate of the distinct states (Flajolet et al., *HyperLogLog*, 2007)."""
    hashed = q[f.HASH]
    register = hashed & (1 << f.REGISTER_BITS) - 1
    rank = 1 + lowest_bit(hashed >> f.REGISTER_BITS | 1 << 48)
    store(q[f.REGISTERS], register, max(rank, load(q[f.REGISTERS], register)))


# walks


@njit(**INLINED)
def plan_walk(q):
    """Fills SPAN for the next walk."""
    span = q[f.SPAN]
    parent = choose_checkpoint(q)
    store(span, f.STEP_SEED, draw(q, f.PLANNING))
    store(span, f.WEIGHT_SEED, draw(q, f.PLANNING))
    if parent < 0:
        parent = -1 - draw_below(q, f.PLANNING, q[f.INITIALS])
    else:
        q[f.RESTARTS] += 1
        if has_luck(q, 4):  # the weights that have led there may lead further
            store(span, f.WEIGHT_SEED, load(find_checkpoint(q, parent), f.WEIGHT_SEED))
    store(span, f.PARENT, parent)


@njit(**INLINED)
def walk(q):
    """Runs the next walk. Returns a status."""
    plan_walk(q)
    begin_walk(q, q[f.SPAN])
    scale = lowest_bit(draw(q, f.PLANNING) | 1 << PATIENCE_SCALES)
    patience = PATIENCE << scale
    end = q[f.AT] + patience
    before = np.int64(0)
    while True:
        store(q[f.SPAN], f.DISTANCE, q[f.AT])
        status = judge(q, q[f.ROW], before)
        if status != f.FINE:
            return status
        count_state(q)
        if q[f.AT] == q[f.DEPTH] or q[f.AT] == end:
            return f.FINE
        status = expand(q, q[f.ROW])
        if status != f.FINE:
            return status
        if cover(q, before):
            end = q[f.AT] + patience
        action = take_step(q)
        if action < 0:
            return f.FINE
        before = q[f.BEFORE]
        store(q[f.TAKEN], action, load(q[f.TAKEN], action) + 1)
        q[f.STEPS] += 1
        q[f.LONGEST] = max(q[f.LONGEST], q[f.AT])


@kernel("int64(int64[::1], int64)")
def begin_run(q, first):
    """Forgets all coverage. `first` is the number of the next walk."""
    q[f.WALK] = first
    q[f.PLANNING] = mix(mix(q[f.SEED]) + first)
    q[f.CHECKPOINT_COUNT] = 0
    q[f.FIRST_WALK] = first
    for feature in range(q[f.FEATURES]):
        store(q[f.CHANGES], feature, 0)
    for index in range(f.PROJECTION_COUNT):
        clear_projection(find_projection(q, index))
    return 0


@kernel("int64(int64[::1], int64)")
def continue_run(q, last):
    """Runs the walks before number `last`, or up to one that fails. Returns a status."""
    while q[f.WALK] < last:
        status = walk(q)
        is_overflow = f.OVERFLOWING_STEP <= status <= f.OVERFLOWING_PREDICATE
        if status != f.FINE and not (is_overflow and q[f.SKIPS_OVERFLOWS]):
            return status
        q[f.WALK] += 1
    return f.FINE


@kernel("int64(int64[::1], int64)")
def retrace(q, rows):
    """Writes the states from an initial one to the end of the last walk. Returns a status."""
    words = q[f.WORDS]
    span = q[f.SPAN]
    while True:
        begin_walk(q, span)
        copy(q[f.ROW], rows + 8 * words * q[f.AT], words)
        while q[f.AT] < load(span, f.DISTANCE):
            status = expand(q, q[f.ROW])
            if status != f.FINE:
                return status
            if take_step(q) < 0:
                return f.DEADLOCKED
            copy(q[f.ROW], rows + 8 * words * q[f.AT], words)
        if load(span, f.PARENT) < 0:
            return f.FINE
        span = find_checkpoint(q, load(span, f.PARENT))
