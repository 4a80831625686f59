"""Numba kernels that find quantified clauses which hold in sampled states and exclude a bad one.

This is the inner loop of `prove --find-lemmas`. A *bad state* breaks the induction, and
../lemmas/pool.py wants a clause that is false there but holds in all sampled reachable states.

For some typed variables, a *column* is an atomic condition applied to them, and a *row* has the
truth of all columns for one state and one choice of values. A set of columns is a *cover* of a bad
row if every sampled row differs from it in one of them. The clause that says so then holds in the
samples and is false in the bad state:

                  inside[a]   inside[b]   a == b
    bad row       1           1           0
    sampled rows  1           1           1
                  1           0           0
                  0           1           0

The only cover has all three columns, and gives `not inside[a] or not inside[b] or a == b`.

This is a hitting-set problem, solved depth first by adding one column at each level. A row *agrees*
if it equals the bad row in all columns chosen so far. One of the columns in which it differs must
then be added, so the search branches on an agreeing row that differs in few.

There are far too many sampled rows to store. The search covers the stored ones, evaluates the
clause in all samples, and stores a row in which it fails.

Sets of rows, columns and states are bit sets. The helpers take raw addresses: `load(p, i)` is word
i at p, and `p + 8 * n` is n words further. cover_fields.py has the layouts.

A *literal* is a column with a sign, 1 if it is not negated, and is stored as LITERAL_FIELDS words.
`types` has the type of each variable, and `values` its value, both as numbers. `states` is the
address of the SET_FIELDS words that describe one set of states. Its table has, for each atom and
each choice of arguments, a bit set of the states in which the atom is true. So a clause is
evaluated in 64 states at once. `sets` lists the sets of sampled states.

`width` is the number of words in a set of columns, such as a row, and `words` that in a set of
stored rows. STEPS in `scratch` is an estimate of the work done, by which the search is limited.
"""

import numpy as np

from spectrace.core.engines.native.kernels.instructions import count_bits, load, lowest_bit, store
from spectrace.core.engines.native.kernels.kernel_code import kernel
from spectrace.core.engines.native.kernels.table import called, inlined

from . import cover_fields as fields

COMPARED_ROWS = 128  # the search branches on the best of so many rows


@inlined
def address(array):
    return np.int64(array.ctypes.data)


@inlined
def bit_at(base, index):
    return load(base, index >> 6) >> (index & 63) & 1


@inlined
def set_bit(base, index):
    store(base, index >> 6, load(base, index >> 6) | 1 << (index & 63))


# clauses


@inlined
def truth_of(literal, types, states, values):
    """Returns the address of the bit set of the states in which a literal's atom is true.

    Its arguments, taken from `values`, are the digits of an index among the atom's bit sets.
    """
    number = 0
    for slot in range(load(literal, fields.ARITY)):
        variable = load(literal, fields.VARIABLES + slot)
        size = load(load(states, fields.SIZES), load(types, variable))
        number = number * size + load(values, variable)
    number += load(load(states, fields.OFFSETS), load(literal, fields.ATOM))
    return load(states, fields.TABLE) + 8 * number * load(states, fields.WORDS)


@called
def first_violation(clause, literals, types, variables, states, scratch, marks):
    """Returns the first state found in which a clause is false, or -1.

    `literals` and `variables` are counts. It tries all values of the variables that the clause
    uses, and leaves the violating ones in `scratch`. If `marks` is not 0, it is the address of a
    bit set, to which all violating states are added; the result is then always -1.
    """
    for variable in range(variables):
        store(scratch, fields.VALUES + variable, 0)
        store(scratch, fields.LIMITS + variable, 1)
    for i in range(literals):
        literal = clause + 8 * fields.LITERAL_FIELDS * i
        # This is all ones for a positive literal, so `truth ^ flip` is where the literal is false.
        store(scratch, fields.FLIPS + i, -load(literal, fields.SIGN))
        for slot in range(load(literal, fields.ARITY)):
            variable = load(literal, fields.VARIABLES + slot)
            store(
                scratch,
                fields.LIMITS + variable,
                load(load(states, fields.SIZES), load(types, variable)),
            )
    while True:
        for i in range(literals):
            truth = truth_of(
                clause + 8 * fields.LITERAL_FIELDS * i, types, states, scratch + 8 * fields.VALUES
            )
            store(scratch, fields.ADDRESSES + i, truth)
        for word in range(load(states, fields.WORDS)):
            violated = -1
            for i in range(literals):
                violated &= load(load(scratch, fields.ADDRESSES + i), word) ^ load(
                    scratch, fields.FLIPS + i
                )
            if violated:
                if not marks:
                    return 64 * word + lowest_bit(violated)
                store(marks, word, load(marks, word) | violated)
        store(
            scratch,
            fields.STEPS,
            load(scratch, fields.STEPS) + (load(states, fields.WORDS) + 4) * literals,
        )

        # Go on to the next values of the variables, like an odometer.
        variable = 0
        while variable < variables:
            value = load(scratch, fields.VALUES + variable) + 1
            if value < load(scratch, fields.LIMITS + variable):
                store(scratch, fields.VALUES + variable, value)
                break
            store(scratch, fields.VALUES + variable, 0)
            variable += 1
        if variable == variables:
            return -1


@kernel("int64(int64[:, ::1], int64[::1], int64[:, ::1], int64[::1], int64)")
def is_violated(clause, types, sets, scratch, marks):
    """1 if a clause is false in a state of one of the sets. For `marks`, see `first_violation`."""
    for i in range(sets.shape[0]):
        states = address(sets) + 8 * fields.SET_FIELDS * i
        state = first_violation(
            address(clause),
            clause.shape[0],
            address(types),
            types.shape[0],
            states,
            address(scratch),
            marks,
        )
        if state >= 0:
            return 1
    return 0


# rows


@called
def fill_row(row, columns, count, types, states, state, values):
    """Computes the `count` columns of one row."""
    for word in range((count + 63) >> 6):
        store(row, word, 0)
    for column in range(count):
        truth = truth_of(columns + 8 * fields.LITERAL_FIELDS * column, types, states, values)
        if bit_at(truth, state):
            set_bit(row, column)


@kernel("int64(int64[:, ::1], int64[::1], int64[::1], int64[:, ::1], int64[:, ::1])")
def fill_rows(columns, types, states, values, rows):
    """Computes a row for each choice of `values`, in the first state of a set."""
    for i in range(rows.shape[0]):
        row = address(rows) + 8 * rows.shape[1] * i
        chosen = address(values) + 8 * values.shape[1] * i
        fill_row(
            row, address(columns), columns.shape[0], address(types), address(states), 0, chosen
        )
    return 0


@called
def narrow_to_nearest(choices, bad, rows, width, agreeing, words, scratch):
    """Restricts `choices` to the columns in which one agreeing row differs from the bad one.

    It picks the row that leaves the fewest, among the first COMPARED_ROWS.
    """
    nearest = 0
    fewest = 1 << 30
    compared = 0
    for word in range(words):
        remaining = load(agreeing, word)
        while remaining and compared < COMPARED_ROWS and fewest > 1:
            row = rows + 8 * width * (64 * word + lowest_bit(remaining))
            remaining &= remaining - 1
            compared += 1
            differing = 0
            for i in range(width):
                differing += count_bits((load(row, i) ^ load(bad, i)) & load(choices, i))
            if differing < fewest:
                fewest = differing
                nearest = row
    for i in range(width):
        store(choices, i, load(choices, i) & (load(nearest, i) ^ load(bad, i)))
    store(scratch, fields.STEPS, load(scratch, fields.STEPS) + 4 * compared * width)


@called
def narrow_to_common(choices, bad, rows, width, agreeing, words, scratch):
    """Restricts `choices` to the columns in which all agreeing rows differ from the bad one.

    This is for the last column of a cover, which has to cover all that remain.
    """
    for word in range(words):
        remaining = load(agreeing, word)
        while remaining:
            row = rows + 8 * width * (64 * word + lowest_bit(remaining))
            remaining &= remaining - 1
            left = 0
            for i in range(width):
                kept = load(choices, i) & (load(row, i) ^ load(bad, i))
                store(choices, i, kept)
                left |= kept
            store(scratch, fields.STEPS, load(scratch, fields.STEPS) + 2 * width)
            if not left:
                return


@inlined
def take_lowest(bits, words):
    """Removes the lowest bit of a set, and returns its index; -1 if the set is empty."""
    for word in range(words):
        value = load(bits, word)
        if value:
            store(bits, word, value & value - 1)
            return 64 * word + lowest_bit(value)
    return -1


@called
def refute_cover(depth, bad, columns, count, types, variables, sets, set_count, scratch, row):
    """Is there a sampled row that the chosen columns do not cover? It is written to `row`."""
    clause = scratch + 8 * fields.CLAUSE
    for i in range(depth):
        column = load(scratch, fields.CHOSEN + i)
        for field in range(fields.LITERAL_FIELDS):
            value = load(columns, fields.LITERAL_FIELDS * column + field)
            store(clause, fields.LITERAL_FIELDS * i + field, value)
        # Each literal gets the sign that makes it false in the bad row.
        store(clause, fields.LITERAL_FIELDS * i + fields.SIGN, 1 - bit_at(bad, column))
    for i in range(set_count):
        states = sets + 8 * fields.SET_FIELDS * i
        state = first_violation(clause, depth, types, variables, states, scratch, 0)
        if state >= 0:
            fill_row(row, columns, count, types, states, state, scratch + 8 * fields.VALUES)
            return True
    return False


@kernel(
    "int64(int64[::1], int64[::1], int64[:, ::1], int64[::1], int64[:, ::1], int64[:, ::1],"
    " int64[:, ::1], int64[:, ::1], int64[:, ::1], int64[:, ::1], int64[:, ::1], int64[::1])"
)
def find_covers(
    search, bad_row, columns, types, costs, sets, rows, by_column, agree, masks, found, space
):
    """Adds the covers of one bad row to `found`, as numbers 2 * column + sign, ended by -1.

    It returns DONE, STOPPED if `found` is full or the work is used up, or ROWS_FULL if the caller
    has to enlarge the arrays for rows and call it again.

        search      the limits on a cover's literals (DEPTH) and total cost (BUDGET), and counters
                    that are updated: the stored ROWS, the covers FOUND, and the WORK that is left
        costs       `costs[sign, column]` is the cost of a literal
        rows        the stored rows, which remain valid for further bad rows
        by_column   their transpose: for each column, the rows in which it is true
        agree       for each depth, the rows that are not covered yet
        masks       sets of columns: for each depth those that are allowed, then for each depth
                    those left to try, then for each cost those that cost no more
        space       the scratch words, with the column CHOSEN and the cost SPENT at each depth

    The recursion is written as a loop, in which `depth` is the number of chosen columns.
    """
    scratch = address(space)
    bad = address(bad_row)
    count = columns.shape[0]
    width = rows.shape[1]
    max_depth = search[fields.DEPTH]
    budget = search[fields.BUDGET]
    allowed = address(masks)
    untried = allowed + 8 * width * (max_depth + 1)
    affordable = untried + 8 * width * (max_depth + 1)

    # At first all columns are allowed, and all stored rows agree.
    for i in range(width * (budget + 1)):
        store(affordable, i, 0)
    for column in range(count):
        for cost in range(costs[1 - bit_at(bad, column), column], budget + 1):
            set_bit(affordable + 8 * width * cost, column)
    for i in range(width):
        store(allowed, i, -1)
    for word in range((search[fields.ROWS] + 63) >> 6):
        rest = search[fields.ROWS] - 64 * word
        agree[0, word] = -1 if rest >= 64 else (1 << rest) - 1
    store(scratch, fields.SPENT, 0)
    store(scratch, fields.STEPS, 0)

    depth = 0
    is_new = True  # the choices at this depth are not computed yet
    is_covered = search[fields.ROWS] == 0
    while depth >= 0:
        agreeing = address(agree) + 8 * agree.shape[1] * depth
        choices = untried + 8 * width * depth
        # The chosen columns cover the stored rows. Either they cover all samples, and are a result,
        # or a new row is stored, which agrees at every depth so far.
        if is_new and is_covered:
            number = search[fields.ROWS]
            if number == rows.shape[0]:
                return fields.ROWS_FULL
            row = address(rows) + 8 * width * number
            is_covered = not refute_cover(
                depth,
                bad,
                address(columns),
                count,
                address(types),
                types.shape[0],
                address(sets),
                sets.shape[0],
                scratch,
                row,
            )
            if is_covered:
                for i in range(depth):
                    column = load(scratch, fields.CHOSEN + i)
                    found[search[fields.FOUND], i] = 2 * column + 1 - bit_at(bad, column)
                found[search[fields.FOUND], depth] = -1
                search[fields.FOUND] += 1
                if search[fields.FOUND] == found.shape[0]:
                    return fields.STOPPED
            else:
                search[fields.ROWS] += 1
                for column in range(count):
                    by_column[column, number >> 6] |= bit_at(row, column) << (number & 63)
                for i in range(depth + 1):
                    earlier = agree[i, number >> 6] if number & 63 else 0
                    agree[i, number >> 6] = earlier | 1 << (number & 63)

        # On entering a level, backtrack or compute the columns to branch on.
        words = (search[fields.ROWS] + 63) >> 6
        if is_new:
            is_new = False
            left = budget - load(scratch, fields.SPENT + depth)
            if is_covered or depth == max_depth or left == 0:
                depth -= 1
                continue
            for i in range(width):
                is_allowed = load(allowed, width * depth + i)
                store(choices, i, is_allowed & load(affordable, width * left + i))
            # Only one more column can be added if the depth or the budget is nearly used up.
            if depth == max_depth - 1 or left == 1:
                narrow_to_common(choices, bad, address(rows), width, agreeing, words, scratch)
            else:
                narrow_to_nearest(choices, bad, address(rows), width, agreeing, words, scratch)

        column = take_lowest(choices, width)
        if column < 0:
            depth -= 1
            continue
        store(scratch, fields.STEPS, load(scratch, fields.STEPS) + 2 * words + 16)
        if load(scratch, fields.STEPS) > search[fields.WORK]:
            search[fields.WORK] = 0
            return fields.STOPPED

        # Covers with this column are all found below this choice, so its siblings leave it out.
        at = width * depth + (column >> 6)
        store(allowed, at, load(allowed, at) & ~(1 << (column & 63)))
        for i in range(width):
            store(allowed, width * (depth + 1) + i, load(allowed, width * depth + i))
        # The rows that still agree at the next depth. `value - 1` is all ones if the bit is 0.
        value = bit_at(bad, column)
        truth = address(by_column) + 8 * by_column.shape[1] * column
        uncovered = 0
        for word in range(words):
            still = load(agreeing, word) & (load(truth, word) ^ (value - 1))
            store(agreeing, agree.shape[1] + word, still)
            uncovered |= still
        store(scratch, fields.CHOSEN + depth, column)
        store(
            scratch,
            fields.SPENT + depth + 1,
            load(scratch, fields.SPENT + depth) + costs[1 - value, column],
        )
        depth += 1
        is_new = True
        is_covered = uncovered == 0
    search[fields.WORK] -= load(scratch, fields.STEPS)
    return fields.DONE
