"""The hot loop of swarm walks: random walks that hunt for bugs too deep for a full search.

Uniform walks rarely pass a long series of rare events. Two ideas help:

- Each walk draws its own weights for the actions, and leaves some out (Groce et al., *Swarm
  testing*, 2012).
- Walks restart from states that were rarely visited (Ecoffet et al., *First return, then explore*,
  2021). Nearly every whole state is new, so coverage is measured in random *projections*. One keeps
  the values of some *features* (variables, or fields of them), and the sizes of others. The states
  that look alike in it form a *cell*, and the one nearest to an initial state is the cell's
  *checkpoint*. A walk ends when it has found no new cell for a while.

The kernels see a state as a *row* of words, and as *facts*: hashes of its details, each about one
feature and one *group*, which is a process. A cell ignores the order of the groups. swarm_calls.py
calls the spec: `expand` lists the successors of a row, and `judge` evaluates the properties in it.

These functions are compiled to machine code. `walker` is an array with all data of one thread,
indexed by the constants of swarm_fields.py. Many entries are addresses, and so are `span`, `cell`
and `projection`. `load(address, i)` reads word i there, and `8 *` converts words to bytes. A set of
features or groups is a bit mask, and `lowest_bit` gives the index of its first member. `ROW` is the
current state, and `AT` its distance from the initial one. A *status* is FINE, or a reason to stop.

No paths are stored. A checkpoint has its state and a *span*: the checkpoint at which its walk
began, that walk's seeds, and its distance from the initial state. `retrace` runs these walks again
to get a counterexample.

A *run* is a series of walks that share their coverage. It depends only on the seed and the number
of its first walk.
"""

import numpy as np

from ..instructions import load, lowest_bit, store
from ..kernel_code import kernel
from ..table import called, copy, differ, inlined
from . import swarm_fields as fields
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


@inlined
def has_luck(walker, n):
    """Returns True with the probability 1/n.

    It uses the generator PLANNING. RANDOM is only for weights and steps, so that `retrace` can
    repeat a walk from its seeds alone.
    """
    return draw_below(walker, fields.PLANNING, n) == 0


# steps


@called
def draw_weights(walker, seed):
    """Sets the weights of a walk, which depend only on `seed`.

    The user's weight of each action is multiplied by 1, 16 or 256, or by 0 to leave it out. A third
    of the walks also slow down some processes, as a partition would: each process with the
    probability 1/2, or 1/4.
    """
    copy(walker[fields.GIVEN_WEIGHTS], walker[fields.WEIGHTS], walker[fields.ACTIONS])
    walker[fields.SLOW_GROUPS] = 0
    walker[fields.RANDOM] = seed
    walker[fields.BY_STEP] = draw_below(walker, fields.RANDOM, 2)
    if draw_below(walker, fields.RANDOM, 3) == 0:
        walker[fields.SLOW_GROUPS] = draw(walker, fields.RANDOM) & ~(1 << fields.COMMON)
        if draw_below(walker, fields.RANDOM, 2):
            walker[fields.SLOW_GROUPS] &= draw(walker, fields.RANDOM)
    left_out = LEFT_OUT_PERCENT * draw_below(walker, fields.RANDOM, 4)
    for action in range(walker[fields.ACTIONS]):
        level = draw_below(walker, fields.RANDOM, 2) + draw_below(walker, fields.RANDOM, 2)
        factor = (
            0 if draw_below(walker, fields.RANDOM, 100) < left_out else 1 << WEIGHT_BITS * level
        )
        store(walker[fields.WEIGHTS], action, factor * load(walker[fields.WEIGHTS], action))


@inlined
def weigh(walker, action):
    """Returns an action's weight in the state that was expanded last; 0 if it is disabled.

    With BY_STEP, the weight counts once for each of the action's successors.
    """
    steps = load(walker[fields.COUNTS], action)
    return load(walker[fields.WEIGHTS], action) * (
        steps if walker[fields.BY_STEP] else min(steps, 1)
    )


@inlined
def draw_step(walker, total):
    """Draws an action by weight, and one of its successors. Returns the action and that row.

    `total` is the sum of the weights. The successors are sorted by action, so `position` skips
    those of the earlier actions.
    """
    point = np.int64(np.uint64(draw(walker, fields.RANDOM)) % np.uint64(total))
    action = np.int64(0)
    position = np.int64(0)
    while point >= weigh(walker, action):
        point -= weigh(walker, action)
        position += load(walker[fields.COUNTS], action)
        action += 1
    position += draw_below(walker, fields.RANDOM, load(walker[fields.COUNTS], action))
    return action, find_successor(walker, position)


@inlined
def take_step(walker):
    """Moves to a random successor. Returns its action, or -1 if none has a weight.

    A step that changes one of the SLOW_GROUPS is drawn again, a few times at most.
    """
    total = np.int64(0)
    for action in range(walker[fields.ACTIONS]):
        total += weigh(walker, action)
    if total == 0:
        return np.int64(-1)
    for _ in range(MAX_DRAWS):
        action, successor = draw_step(walker, total)
        if (
            not walker[fields.SLOW_GROUPS]
            or not compare(walker, walker[fields.ROW], successor) & walker[fields.SLOW_GROUPS]
        ):
            break
    walker[fields.ROW], walker[fields.BEFORE] = walker[fields.BEFORE], walker[fields.ROW]
    copy(successor, walker[fields.ROW], walker[fields.WORDS])
    walker[fields.AT] += 1
    return action


# checkpoints


@inlined
def find_checkpoint(walker, number):
    """Returns the address of a checkpoint: its span, then at word CHECKPOINT_ROW its state."""
    return walker[fields.CHECKPOINTS] + 8 * number * (fields.CHECKPOINT_ROW + walker[fields.WORDS])


@called
def begin_walk(walker, span):
    """Sets the state, the weights and the random generator as they are at the start of a span.

    The span's PARENT is the number of a checkpoint, or `-1 - i` for the initial state i.
    """
    parent = load(span, fields.PARENT)
    if parent < 0:
        copy(
            walker[fields.INITIAL] + 8 * walker[fields.WORDS] * (-1 - parent),
            walker[fields.ROW],
            walker[fields.WORDS],
        )
        walker[fields.AT] = 0
    else:
        copy(
            find_checkpoint(walker, parent) + 8 * fields.CHECKPOINT_ROW,
            walker[fields.ROW],
            walker[fields.WORDS],
        )
        walker[fields.AT] = load(find_checkpoint(walker, parent), fields.DISTANCE)
    draw_weights(walker, load(span, fields.WEIGHT_SEED))
    walker[fields.RANDOM] = load(span, fields.STEP_SEED)


@called
def save_checkpoint(walker, cell):
    """Makes the current state the checkpoint of a cell. Returns whether there was space.

    A state may enter cells of several projections. These share the last checkpoint if its span is
    the current one.
    """
    number = walker[fields.CHECKPOINT_COUNT]
    if number == 0 or differ(
        walker[fields.SPAN], find_checkpoint(walker, number - 1), fields.CHECKPOINT_ROW
    ):
        if number == walker[fields.CHECKPOINT_CAP]:
            return False
        copy(walker[fields.SPAN], find_checkpoint(walker, number), fields.CHECKPOINT_ROW)
        copy(
            walker[fields.ROW],
            find_checkpoint(walker, number) + 8 * fields.CHECKPOINT_ROW,
            walker[fields.WORDS],
        )
        walker[fields.CHECKPOINT_COUNT] += 1
    store(cell, fields.CELL_CHECKPOINT, walker[fields.CHECKPOINT_COUNT] - 1)
    return True


# coverage


@inlined
def find_projection(walker, index):
    return walker[fields.PROJECTIONS] + 8 * fields.PROJECTION_WORDS * index


@called
def clear_projection(projection):
    for index in range(load(projection, fields.CELL_COUNT)):
        store(load(projection, fields.CELL_LIST + index), fields.CELL_KEY, 0)
    for field in range(fields.CELL_LIST):
        store(projection, field, 0)


@inlined
def list_features(projection):
    return load(projection, fields.EXACT) | load(projection, fields.SIZED)


@inlined
def draw_feature(walker, features):
    """Draws one feature from a mask. Those that a property reads are more likely."""
    while True:
        feature = draw_below(walker, fields.PLANNING, walker[fields.FEATURES])
        if features >> feature & 1 and (
            walker[fields.RELEVANT] >> feature & 1 or has_luck(walker, 2)
        ):
            return feature


@called
def draw_projection(walker, projection):
    """Chooses the features of an empty projection.

    Each feature costs the number of steps that have changed it, and the projection has a random
    budget. So it gets all features that change rarely, such as decisions, and a few of the others.
    """
    budget = walker[fields.STEPS] * (4 + draw_below(walker, fields.PLANNING, 4)) // 8
    budget >>= draw_below(walker, fields.PLANNING, BUDGET_SCALES)
    too_costly = np.int64(0)  # the first such feature, as a mask
    has_changes = False
    features = (1 << walker[fields.FEATURES]) - 1
    while features:
        feature = draw_feature(walker, features)
        features &= ~(1 << feature)
        field = fields.SIZED if has_luck(walker, 5) else fields.EXACT
        # EXACT has the features whose values are kept, and SIZED those with only sizes, which cost
        # half as much.
        changes = load(walker[fields.CHANGES], feature) >> (field == fields.SIZED)
        if changes <= budget:
            budget -= changes
            has_changes |= changes != 0
            store(projection, field, load(projection, field) | 1 << feature)
        elif not too_costly:
            too_costly = 1 << feature
    # Add a feature beyond the budget if no chosen one has ever changed, and sometimes anyway.
    if not has_changes or has_luck(walker, 5):
        field = fields.SIZED if has_luck(walker, 3) else fields.EXACT
        store(projection, field, load(projection, field) | too_costly)


@inlined
def update_features(walker, features):
    """Computes VALUES and SIZES of these features in the current state, for each group.

    A value is the sum of its facts. A size is their number times a hash of the feature, so that the
    sizes of different features can be added up without being confused.
    """
    rest = features
    while rest:
        for group in range(walker[fields.GROUPS]):
            store(walker[fields.VALUES], lowest_bit(rest) << fields.GROUP_BITS | group, 0)
            store(walker[fields.SIZES], lowest_bit(rest) << fields.GROUP_BITS | group, 0)
        rest &= rest - 1
    for index in range(describe(walker, walker[fields.ROW], features)):
        # A fact has two words: its place, `feature << GROUP_BITS | group`, and its hash.
        place = load(walker[fields.FACTS], 2 * index)
        store(
            walker[fields.VALUES],
            place,
            load(walker[fields.VALUES], place) + load(walker[fields.FACTS], 2 * index + 1),
        )
        store(
            walker[fields.SIZES],
            place,
            load(walker[fields.SIZES], place) + mix(place >> fields.GROUP_BITS),
        )


@inlined
def add_features(walker, hashes, features):
    """Adds the VALUES or the SIZES of some features to SUMS, which has a word for each group."""
    while features:
        for group in range(walker[fields.GROUPS]):
            hashed = load(hashes, lowest_bit(features) << fields.GROUP_BITS | group)
            store(walker[fields.SUMS], group, load(walker[fields.SUMS], group) + hashed)
        features &= features - 1


@inlined
def project(walker, projection):
    """Returns the key of the current state's cell. It is never 0, which marks a vacant slot.

    The hashes of the groups are added up, so their order has no effect.
    """
    for group in range(walker[fields.GROUPS]):
        store(walker[fields.SUMS], group, 0)
    add_features(walker, walker[fields.VALUES], load(projection, fields.EXACT))
    add_features(walker, walker[fields.SIZES], load(projection, fields.SIZED))
    key = np.int64(0)
    for group in range(walker[fields.GROUPS]):
        key += mix(load(walker[fields.SUMS], group))
    return key | 1


@inlined
def find_cell(projection, key):
    """The cell with this key, or the vacant place for it."""
    slot = key >> 32
    while True:
        cell = projection + 8 * (
            fields.CELL_TABLE + fields.CELL_WORDS * (slot & fields.CELL_SLOTS - 1)
        )
        if load(cell, fields.CELL_KEY) == key or load(cell, fields.CELL_KEY) == 0:
            return cell
        slot += 1


@inlined
def note_changes(walker, before):
    """Counts the features that the last step has changed, and returns their mask."""
    compare(walker, walker[fields.ROW], before)
    rest = walker[fields.CHANGED]
    while rest:
        store(
            walker[fields.CHANGES],
            lowest_bit(rest),
            load(walker[fields.CHANGES], lowest_bit(rest)) + 1,
        )
        rest &= rest - 1
    return walker[fields.CHANGED]


@inlined
def visit(walker, projection):
    """Visits the cell of the current state. Returns whether it is new.

    A known cell gets this state as its checkpoint if that is nearer to an initial state.
    """
    key = project(walker, projection)
    if key == load(projection, fields.LAST_CELL):
        return False
    store(projection, fields.LAST_CELL, key)
    cell = find_cell(projection, key)
    if load(cell, fields.CELL_KEY):
        store(cell, fields.CELL_VISITS, load(cell, fields.CELL_VISITS) + PASSING_VISITS)
        if walker[fields.AT] < load(
            find_checkpoint(walker, load(cell, fields.CELL_CHECKPOINT)), fields.DISTANCE
        ):
            save_checkpoint(walker, cell)
        return False
    cells = load(projection, fields.CELL_COUNT)
    if cells == fields.MAX_CELLS:  # it tells too many states apart
        clear_projection(projection)
        return False
    if not save_checkpoint(walker, cell):
        return False
    store(cell, fields.CELL_KEY, key)
    store(cell, fields.CELL_VISITS, 0)
    store(projection, fields.CELL_LIST + cells, cell)
    store(projection, fields.CELL_COUNT, cells + 1)
    return True


@called
def cover(walker, before):
    """Visits the cells of the current state. Returns whether one of them is new.

    before: the previous state of the walk, or 0.
    """
    changed = note_changes(walker, before) if before else (1 << walker[fields.FEATURES]) - 1
    watched = np.int64(0)
    for index in range(fields.PROJECTION_COUNT):
        watched |= list_features(find_projection(walker, index))
    update_features(walker, changed & watched)
    is_new = False
    for index in range(fields.PROJECTION_COUNT):
        if changed & list_features(find_projection(walker, index)):
            is_new |= visit(walker, find_projection(walker, index))
    return is_new


@inlined
def choose_checkpoint(walker):
    """Returns the checkpoint of the least visited among some random cells; -1 for an initial state.

    The cells are those of one random projection. If that is still empty or was cleared, it gets its
    features here.
    """
    projection = find_projection(
        walker, draw_below(walker, fields.PLANNING, fields.PROJECTION_COUNT)
    )
    if (
        not list_features(projection)
        and walker[fields.WALK] >= walker[fields.FIRST_WALK] + TRIAL_WALKS
    ):
        draw_projection(walker, projection)
    cells = load(projection, fields.CELL_COUNT)
    if cells == 0 or has_luck(walker, 32):
        return np.int64(-1)
    best = np.int64(0)
    for _ in range(1 << draw_below(walker, fields.PLANNING, TOURNAMENT_SCALES)):
        cell = load(projection, fields.CELL_LIST + draw_below(walker, fields.PLANNING, cells))
        if best == 0 or load(cell, fields.CELL_VISITS) < load(best, fields.CELL_VISITS):
            best = cell
    store(best, fields.CELL_VISITS, load(best, fields.CELL_VISITS) + 1)
    return load(best, fields.CELL_CHECKPOINT)


@inlined
def count_state(walker):
    """Updates the estimate of the distinct states (Flajolet et al., *HyperLogLog*, 2007)."""
    hashed = walker[fields.HASH]
    register = hashed & (1 << fields.REGISTER_BITS) - 1
    # Bit 48 limits the rank, and makes sure that some bit is set.
    rank = 1 + lowest_bit(hashed >> fields.REGISTER_BITS | 1 << 48)
    store(walker[fields.REGISTERS], register, max(rank, load(walker[fields.REGISTERS], register)))


# walks


@inlined
def plan_walk(walker):
    """Fills SPAN for the next walk."""
    span = walker[fields.SPAN]
    parent = choose_checkpoint(walker)
    store(span, fields.STEP_SEED, draw(walker, fields.PLANNING))
    store(span, fields.WEIGHT_SEED, draw(walker, fields.PLANNING))
    if parent < 0:
        parent = -1 - draw_below(walker, fields.PLANNING, walker[fields.INITIALS])
    else:
        walker[fields.RESTARTS] += 1
        if has_luck(walker, 4):  # the weights that have led there may lead further
            store(
                span, fields.WEIGHT_SEED, load(find_checkpoint(walker, parent), fields.WEIGHT_SEED)
            )
    store(span, fields.PARENT, parent)


@inlined
def walk(walker):
    """Runs the next walk, and returns a status.

    It is FINE if the walk ends at the depth limit, at the end of its patience, or in a state where
    no enabled action has a weight. SPAN always leads to the current state, so `save_checkpoint` can
    copy it, and `retrace` can begin with it after a failure.
    """
    plan_walk(walker)
    begin_walk(walker, walker[fields.SPAN])
    # The patience is the steps that the walk may take without a new cell. Each doubling is half as
    # likely.
    scale = lowest_bit(draw(walker, fields.PLANNING) | 1 << PATIENCE_SCALES)
    patience = PATIENCE << scale
    end = walker[fields.AT] + patience
    before = np.int64(0)
    while True:
        store(walker[fields.SPAN], fields.DISTANCE, walker[fields.AT])
        status = judge(walker, walker[fields.ROW], before)
        if status != fields.FINE:
            return status
        count_state(walker)
        if walker[fields.AT] == walker[fields.DEPTH] or walker[fields.AT] == end:
            return fields.FINE
        status = expand(walker, walker[fields.ROW])
        if status != fields.FINE:
            return status
        if cover(walker, before):
            end = walker[fields.AT] + patience
        action = take_step(walker)
        if action < 0:
            return fields.FINE
        before = walker[fields.BEFORE]
        store(walker[fields.TAKEN], action, load(walker[fields.TAKEN], action) + 1)
        walker[fields.STEPS] += 1
        walker[fields.LONGEST] = max(walker[fields.LONGEST], walker[fields.AT])


@kernel("int64(int64[::1], int64)")
def begin_run(walker, first):
    """Forgets all coverage. `first` is the number of the next walk."""
    walker[fields.WALK] = first
    walker[fields.PLANNING] = mix(mix(walker[fields.SEED]) + first)
    walker[fields.CHECKPOINT_COUNT] = 0
    walker[fields.FIRST_WALK] = first
    for feature in range(walker[fields.FEATURES]):
        store(walker[fields.CHANGES], feature, 0)
    for index in range(fields.PROJECTION_COUNT):
        clear_projection(find_projection(walker, index))
    return 0


@kernel("int64(int64[::1], int64)")
def continue_run(walker, last):
    """Runs the walks before number `last`, or up to one that fails. Returns a status."""
    while walker[fields.WALK] < last:
        status = walk(walker)
        is_overflow = fields.OVERFLOWING_STEP <= status <= fields.OVERFLOWING_PREDICATE
        if status != fields.FINE and not (is_overflow and walker[fields.SKIPS_OVERFLOWS]):
            return status
        walker[fields.WALK] += 1
    return fields.FINE


@kernel("int64(int64[::1], int64)")
def retrace(walker, rows):
    """Writes the states from an initial one to the end of the last walk. Returns a status.

    It repeats that walk, then the one that led to its checkpoint, and so on. Each state goes to the
    position of its depth in `rows`.
    """
    words = walker[fields.WORDS]
    span = walker[fields.SPAN]
    while True:
        begin_walk(walker, span)
        copy(walker[fields.ROW], rows + 8 * words * walker[fields.AT], words)
        while walker[fields.AT] < load(span, fields.DISTANCE):
            status = expand(walker, walker[fields.ROW])
            if status != fields.FINE:
                return status
            if take_step(walker) < 0:
                return fields.DEADLOCKED
            copy(walker[fields.ROW], rows + 8 * words * walker[fields.AT], words)
        if load(span, fields.PARENT) < 0:
            return fields.FINE
        span = find_checkpoint(walker, load(span, fields.PARENT))
