"""Symmetry reduction for TLA+: maps a state to the least of its images under the permutations.

With `SYMMETRY`, the search identifies a state by this canonical form (`write_keys` in steps.py). A
state is a list of 32-bit ids, one for each variable. A permutation is an ordinary function of model
values or strings in the heap, and to *rename* a value is to apply one throughout it.

Renaming the whole state with every permutation would be slow. So the variables are minimised one by
one, and only the permutations that are still *tied*, because they gave the least image of all
variables so far, go on to the next. For the permutations of {a, b, c}, with a < b < c:

    leader = b       the least image is a         tied: the two that map b to a
    voted = {b, c}   the least image is {a, b}    tied: the one of these that maps c to b

The tied permutations are an interned set, so they have one id. A cache maps (value, tied) to (least
image, still tied). One lookup thus usually handles a variable, however large the group is. On a
miss, functions are compared key by key, and sets by a hash or by their least element first, so that
few whole images have to be built. Of many permutations that differ only in names which the value
lacks, just one is tried. Sets of records come last in each state, when few permutations are left.

Any fixed order gives a canonical form, so images are compared by their ids if possible. `is_exact`
asks for TLC's order instead. That is needed with a VIEW, and if ids change during the search.

These functions are compiled by Numba, and work on raw memory (heap_fields.py):

- The heap *interns* values, so equal values have equal ids. An *object* is a set or function. Its
  *items* are the sorted elements, or the values in the order of the domain. The id 0 is no value.
- `context` is the address of the thread's own memory. `load` and `store` access 64-bit words by
  index, and `get32` and `put32` ids.
- To build an object, code notes the top of the thread's STACK of ids as `first`, and pushes the
  items. `intern(context, first, domain)` pops them and returns the id; the domain 0 makes a set of
  items that are already sorted. `intern_set` sorts them first.
- Nothing raises exceptions. A failure sets STATUS, as does a *doubt*, by which machine code hands
  over to the evaluator in Python. Results are then meaningless, and must not be cached.

The way through the file is from the bottom: `canonicalise` calls `minimise_variable` for each
variable, which looks in the cache (`minimise`) and on a miss calls `find_least_restricted`.
"""

import numpy as np
from numba import njit

from ..instructions import call_at, fetch_add, get32, load, put32, store
from ..kernel_code import kernel
from ..table import CALLED, called, copy, inlined, mix_bits
from . import heap_fields as fields
from .intrinsics import SCAN_IDS, differ_ids
from .memos import read_clock
from .steps import begin
from .store import compare, find_position, first_difference, intern, intern_set, push_items
from .values import (
    cache_offset,
    domain_of,
    has_pushed_all,
    hash_words,
    is_function,
    is_object,
    is_sequence,
    is_set,
    is_small,
    items_of,
    length_of,
    lower_id,
    pack_ids,
    push_id,
    scan,
    skip_ids,
    upper_id,
)

LENIENT = np.int64(1)  # for `intern_set`: raise no doubt about elements that cannot be compared
# Tags for cache keys, in the two bits that the id of a set of permutations never has.
OF_VARIABLE, RESTRICTED, EXTENDED = 1, 2, 3
FEW_PERMUTATIONS = 6  # trying them all is as quick as finding the names in a value
MAX_SMALL_LENGTH = 4  # longer values are likely to be new, so their images are not all built


@inlined
def is_hit(entry, left, right):
    return load(entry, fields.CACHE_OPERANDS) == pack_ids(left, right)


@inlined
def fill_entry(entry, left, right, result):
    store(entry, fields.CACHE_OPERANDS, pack_ids(left, right))
    store(entry, fields.CACHE_RESULT, result)


@inlined
def rename_entry(context, value, permutation):
    """The address of an entry in the cache of `rename`: its arguments, and its result."""
    hashed = hash_words(value, permutation)
    size = load(load(context, fields.HEAP), fields.RENAME_CACHE_BYTES)
    return context + fields.RENAME_CACHE + cache_offset(hashed, size)


@inlined
def recall_image(context, value, permutation):
    """Returns the image of a number or atom, or the cached image of an object; 0 on a miss.

    So `recall_image(...) or rename_object(...)` gives the image of any value.
    """
    if not is_object(value):
        # Only strings and model values move. The low byte of an atom's id is its class, and that of
        # Booleans is the lowest. `scan` gives the length or more if the value is not in the
        # permutation's domain.
        if is_small(value) or value & fields.CLASS_MASK < fields.STRING:
            return value
        moved = domain_of(context, permutation)
        position = scan(items_of(context, moved), length_of(context, moved), value)
        return (
            get32(items_of(context, permutation), position)
            if position < length_of(context, moved)
            else value
        )
    entry = rename_entry(context, value, permutation)
    return load(entry, fields.CACHE_RESULT) if is_hit(entry, value, permutation) else np.int64(0)


@njit("int64(int64, int64, int64)", **CALLED)
def rename_object(context, value, permutation):
    """Builds and caches the image of a set or function under a permutation."""
    if load(context, fields.STATUS):
        return np.int64(0)
    first = load(context, fields.STACK)
    items = items_of(context, value)
    n = length_of(context, value)
    if is_set(value):
        for index in range(n):
            item = get32(items, index)
            push_id(
                context,
                recall_image(context, item, permutation)
                or rename_object(context, item, permutation),
            )
        is_same = first_difference(first, items, n) >= n
        result = value if is_same else intern_set(context, first, LENIENT)
    else:
        keys = domain_of(context, value)
        domain = recall_image(context, keys, permutation) or rename_object(
            context, keys, permutation
        )
        # The renamed keys may be in another order, so each value goes to the position of its key.
        store(context, fields.STACK, skip_ids(first, n))
        for index in range(n):
            key = get32(items_of(context, keys), index)
            key = recall_image(context, key, permutation) or rename_object(
                context, key, permutation
            )
            position = index
            if get32(items_of(context, domain), index) != key:
                position = max(find_position(context, domain, key), 0)
            item = get32(items, index)
            item = recall_image(context, item, permutation) or rename_object(
                context, item, permutation
            )
            put32(first, position, item)
        is_same = domain == keys and first_difference(first, items, n) >= n
        result = (
            value if is_same or load(context, fields.STATUS) else intern(context, first, domain)
        )
    store(context, fields.STACK, first)
    if load(context, fields.STATUS):
        return np.int64(0)
    fill_entry(rename_entry(context, value, permutation), value, permutation, result)
    return result


@inlined
def rename(context, value, permutation):
    if permutation == load(load(context, fields.HEAP), fields.IDENTITY):
        return value
    return recall_image(context, value, permutation) or rename_object(context, value, permutation)


@inlined
def precedes(context, left, right, is_exact):
    """Is one image less than another: in TLC's order if `is_exact`, and else by their ids?"""
    if not is_exact:
        return left < right
    status = load(context, fields.STATUS)  # the order is total, so an error of TLC does not matter
    order = compare(context, left, right)
    store(context, fields.STATUS, status)
    return order < 0


@inlined
def is_long(context, value):
    return is_object(value) and length_of(context, value) > MAX_SMALL_LENGTH


@called
def find_least(context, value, tied, is_exact):
    """Finds the least image of a value under the permutations `tied`.

    Returns one word with two ids: the image, and in the upper half the set of those that give it.
    """
    first = load(context, fields.STACK)
    least = np.int64(0)
    for index in range(length_of(context, tied)):
        permutation = get32(items_of(context, tied), index)
        image = rename(context, value, permutation)
        if index == 0 or precedes(context, image, least, is_exact):
            least = image
            store(context, fields.STACK, first)
        if image == least:
            push_id(context, permutation)
    if has_pushed_all(context, first, tied):
        store(context, fields.STACK, first)
        return pack_ids(least, tied)
    return pack_ids(least, intern(context, first, np.int64(0)))


@inlined
def least_entry(context, value, tied):
    """The address of an entry in the cache of `find_least`: its arguments, and its result."""
    hashed = hash_words(value, tied)
    size = load(load(context, fields.HEAP), fields.LEAST_CACHE_BYTES)
    return context + fields.LEAST_CACHE + cache_offset(hashed, size)


@inlined
def remember_least(context, value, tied, result):
    if load(context, fields.STATUS) == 0:
        fill_entry(least_entry(context, value, tied), value, tied, result)
    return result


@inlined
def recall_least(context, part, tied, is_exact):
    entry = least_entry(context, part, tied)
    if is_hit(entry, part, tied):
        return load(entry, fields.CACHE_RESULT)
    return remember_least(context, part, tied, find_least(context, part, tied, is_exact))


@called
def narrow_by_elements(context, elements, tied, is_exact):
    """Narrows `tied` to the permutations that give a set the least possible first element.

    Elements recur far more often than sets, so this rarely has to rename anything.
    """
    first = load(context, fields.STACK)
    least = np.int64(0)
    for index in range(length_of(context, elements)):
        result = recall_least(context, get32(items_of(context, elements), index), tied, is_exact)
        image = lower_id(result)
        if index == 0 or precedes(context, image, least, is_exact):
            least = image
            store(context, fields.STACK, first)
        if image == least:
            push_items(
                context, items_of(context, upper_id(result)), length_of(context, upper_id(result))
            )
    return intern_set(context, first, LENIENT)


@called
def find_least_set(context, elements, tied):
    """Like `find_least`, but orders the images by a hash, so that it builds only the least one.

    The hash is a sum over the images of the elements, which therefore need no sorting. Images with
    equal hashes are ordered by their ids.
    """
    items, n = items_of(context, elements), length_of(context, elements)
    first = load(context, fields.STACK)
    least = np.int64(0)
    for index in range(length_of(context, tied)):
        permutation = get32(items_of(context, tied), index)
        total = np.int64(0)
        for position in range(n):
            item = rename(context, get32(items, position), permutation)
            total += np.int64(mix_bits(np.uint64(item)))
        if index == 0 or total < least:
            least = total
            store(context, fields.STACK, first)
        if total == least:
            push_id(context, permutation)
    tied = intern(context, first, np.int64(0))
    if load(context, fields.STATUS):
        return np.int64(0)
    image = rename(context, elements, get32(items_of(context, tied), 0))
    for index in range(1, length_of(context, tied)):
        for position in range(n):
            item = rename(context, get32(items, position), get32(items_of(context, tied), index))
            if find_position(context, image, item) < 0:
                return find_least(context, elements, tied, False)
    return pack_ids(image, tied)


@inlined
def has_atomic_keys(context, value):
    """Is the value a nonempty function none of whose keys is a set or function?

    Sets and functions are greater than all atoms, so the last key tells.
    """
    if not is_function(value) or length_of(context, value) == 0:
        return False
    keys = items_of(context, domain_of(context, value))
    return not is_object(get32(keys, length_of(context, value) - 1))


@inlined
def apply_image(context, function, permutation, atom):
    """Returns the value that the image of a function has at the key `atom`, without building it.

    That is the image of the function's value at the key that the permutation maps to `atom`.
    """
    position = scan(items_of(context, permutation), length_of(context, permutation), atom)
    if position < length_of(context, permutation):
        atom = get32(items_of(context, domain_of(context, permutation)), position)
    position = max(find_position(context, domain_of(context, function), atom), 0)
    return rename(context, get32(items_of(context, function), position), permutation)


@called
def find_least_function(context, function, tied, is_exact):
    """Like `find_least`, but compares key by key, so that it builds only one image.

    It first keeps the permutations that give the least domain. Then, for each key of that domain in
    turn, it keeps those that give the least value there.
    """
    result = recall_least(context, domain_of(context, function), tied, is_exact)
    if load(context, fields.STATUS):
        return np.int64(0)
    keys, tied = items_of(context, lower_id(result)), upper_id(result)
    first = load(context, fields.STACK)
    count = length_of(context, tied)
    push_items(context, items_of(context, tied), count)
    for position in range(length_of(context, function)):
        if count == 1:  # later keys only break ties
            break
        least = kept = np.int64(0)
        for index in range(count):
            permutation = get32(first, index)
            image = apply_image(context, function, permutation, get32(keys, position))
            if index == 0 or precedes(context, image, least, is_exact):
                least, kept = image, 0
            # The permutations that stay tied are compacted in place. One that is not tied is
            # written too, but does not count, so the next overwrites it.
            put32(first, kept, permutation)
            kept += image == least
        count = kept
    least = rename(context, function, get32(first, 0))
    store(context, fields.STACK, skip_ids(first, count))
    return pack_ids(least, intern(context, first, np.int64(0)))


@njit(forceinline=False, **CALLED)  # or Numba passes the option of the caller on
def find_least_variable(context, value, tied, is_exact):
    """Like `find_least`, by the quickest method for the kind of the value."""
    if length_of(context, tied) == 1:
        return pack_ids(rename(context, value, get32(items_of(context, tied), 0)), tied)
    # A search that resumes must keep the canonical forms of the saved one, which may have compared
    # functions by their ids.
    forms = load(load(context, fields.HEAP), fields.FORMS)
    is_by_id = not is_exact and forms == fields.FUNCTIONS_BY_ID
    if has_atomic_keys(context, value) and not is_by_id:
        return find_least_function(context, value, tied, is_exact)
    if forms == fields.SETS_LAST and not is_exact and is_set(value):
        return find_least_set(context, value, tied)
    if is_long(context, value) and not is_sequence(context, value):
        elements = value if is_set(value) else domain_of(context, value)
        tied = narrow_by_elements(context, elements, tied, is_exact)
    return find_least(context, value, tied, is_exact)


@inlined
def moved_names(context):
    return domain_of(context, load(load(context, fields.HEAP), fields.IDENTITY))


@inlined
def has_few_names(context):
    """Does a mask of the moved names fit into an id?"""
    return length_of(context, moved_names(context)) <= fields.ID_BITS


@njit("int64(int64, int64)", **CALLED)
def find_names(context, value):
    """Returns a mask with a bit for each of the `moved_names` that occurs in a value."""
    if not is_object(value):
        moved = moved_names(context)
        position = scan(items_of(context, moved), length_of(context, moved), value)
        return 1 << position if position < length_of(context, moved) else 0
    entry = rename_entry(context, value, 0)  # no permutation has this id
    if is_hit(entry, value, 0):
        return load(entry, fields.CACHE_RESULT)
    mask = find_names(context, domain_of(context, value)) if is_function(value) else 0
    for index in range(length_of(context, value)):
        mask |= find_names(context, get32(items_of(context, value), index))
    fill_entry(entry, value, 0, mask)
    return mask


@called
def select_items(context, value, mask, domain):
    """The set, or the function on `domain`, with the items at the positions in a mask."""
    first = load(context, fields.STACK)
    for index in range(length_of(context, value)):
        if mask >> index & 1:
            push_id(context, get32(items_of(context, value), index))
    return intern(context, first, domain)


@called
def restrict_all(context, tied, mask):
    """The set of the restrictions of some permutations to the names in a mask."""
    entry = least_entry(context, mask, tied | RESTRICTED)
    if is_hit(entry, mask, tied | RESTRICTED):
        return load(entry, fields.CACHE_RESULT)
    names = select_items(context, moved_names(context), mask, np.int64(0))
    first = load(context, fields.STACK)
    for index in range(length_of(context, tied)):
        push_id(context, select_items(context, get32(items_of(context, tied), index), mask, names))
    return remember_least(context, mask, tied | RESTRICTED, intern_set(context, first, LENIENT))


@called
def extend_all(context, best, tied, mask):
    """The permutations in `tied` whose restrictions to the names in a mask are in `best`."""
    entry = least_entry(context, best, tied | EXTENDED)  # `best` implies the mask
    if is_hit(entry, best, tied | EXTENDED):
        return load(entry, fields.CACHE_RESULT)
    names = select_items(context, moved_names(context), mask, np.int64(0))
    first = load(context, fields.STACK)
    n = length_of(context, best)
    for index in range(length_of(context, tied)):
        permutation = get32(items_of(context, tied), index)
        if scan(items_of(context, best), n, select_items(context, permutation, mask, names)) < n:
            push_id(context, permutation)
    return remember_least(context, best, tied | EXTENDED, intern(context, first, np.int64(0)))


@njit(forceinline=False, **CALLED)
def find_least_restricted(context, value, tied, is_exact):
    """Has the result of `find_least_variable`, but permutes only the names in the value.

    Six keys that a state does not use stay tied in 720 ways, which all give the same image.
    """
    if length_of(context, tied) <= FEW_PERMUTATIONS or not has_few_names(context):
        return find_least_variable(context, value, tied, is_exact)
    mask = find_names(context, value)
    if mask == 0:
        return pack_ids(value, tied)
    restricted = restrict_all(context, tied, mask)
    if load(context, fields.STATUS) or length_of(context, restricted) == length_of(context, tied):
        return find_least_variable(context, value, tied, is_exact)
    result = find_least_variable(context, value, restricted, is_exact)
    return pack_ids(lower_id(result), extend_all(context, upper_id(result), tied, mask))


@inlined
def minimise(context, value, tied, is_exact):
    """Like `find_least`, through the cache."""
    # `recall_least` uses the same cache for elements and domains. It may rank the images of the
    # same value differently than `find_least_variable`, so a bit keeps their entries apart.
    key = tied | OF_VARIABLE
    entry = least_entry(context, value, key)
    if is_hit(entry, value, key):
        return load(entry, fields.CACHE_RESULT)
    result = find_least_restricted(context, value, tied, is_exact)
    return remember_least(context, value, key, result)


@inlined
def comes_late(context, value, is_exact):
    """Is a value left to the second pass? That is the same for all its images.

    Sets and bags of records, such as messages, are likely to be new, and each permutation has to
    rename all their elements. So the other variables break most ties first.
    """
    heap = load(context, fields.HEAP)
    if load(heap, fields.VIEW) or not is_object(value):
        return False
    if not is_exact and load(heap, fields.FORMS) != fields.SETS_LAST:
        return is_long(context, value)
    keys = value if is_set(value) else domain_of(context, value)
    n = length_of(context, keys)
    return n > 0 and is_object(get32(items_of(context, keys), n - 1))


@inlined
def minimise_variable(context, index, states, stride, count, out, is_exact, takes_late):
    """Minimises one variable in `count` states, and narrows the tied permutations of each.

    It updates the forms at `out`, whose layout `canonicalise` describes. `index` is the variable's
    position, perhaps with a flag in its upper half:

        HIDDEN      The VIEW does not read the variable, so it matters only for breaking ties.
        KEYS_ONLY   It is one of the parts in which a large function is stored (parts.py). TLC
                    compares whole domains first, so all parts come once with this flag, which
                    narrows the ties by the domain alone, and then again without it.

    It takes only the values that come late or only the others, as `takes_late` says.
    Returns whether it has left out any value for that reason.
    """
    out_stride = fields.ID_BYTES * (load(load(context, fields.HEAP), fields.VARIABLES) + 2)
    place = index & fields.ID_MASK
    has_left_out = False
    fixed = skip_ids(context + fields.FIXED_VALUES, place % fields.FIXED_PLACES)
    value = np.int64(0)
    for row in range(count):
        value = get32(states + row * stride, place)
        if value == get32(fixed, 0):
            continue
        own = out + row * out_stride
        # The id before the variables of a form is the set of its tied permutations.
        tied = get32(own, -1)
        if length_of(context, tied) == 1:
            if index == place:  # a flagged index only breaks ties
                put32(own, place, rename(context, value, get32(items_of(context, tied), 0)))
        elif index & fields.KEYS_ONLY:
            if is_exact and is_function(value):
                put32(
                    own, -1, upper_id(minimise(context, domain_of(context, value), tied, is_exact))
                )
        elif comes_late(context, value, is_exact) != takes_late:
            has_left_out = True
        else:
            result = minimise(context, value, tied, is_exact)
            # `put32` stores the lower half of the result, which is the image.
            put32(own, place, result)
            put32(own, -1, upper_id(result))
    may_be_fixed = value == get32(out + (count - 1) * out_stride, place) and not has_left_out
    if may_be_fixed and has_few_names(context) and find_names(context, value) == 0:
        put32(fixed, 0, value)
    return has_left_out


@called
def canonicalise(context, states, stride, count, is_exact):
    """Pushes the canonical forms of `count` states, and returns the address of the first variable.

    The form of a state with n variables has n + 2 words of 32 bits:

        -1         the id of the set of permutations that are still tied; at first the whole group
        0 to n-1   the least images of the variables; the VIEW may leave unread ones as they are
        n          the state's depth, if the model reads `TLCGet("level")`

    Within one state, each cache lookup needs the result for the variable before. So one variable is
    done in all states before the next, which gives the processor independent lookups to overlap.

    stride: the bytes from one state to the next.
    is_exact: values are compared in TLC's order, and not by their ids. With a VIEW, the variables
    are in its order too.
    """
    heap = load(context, fields.HEAP)
    n = load(heap, fields.VARIABLES)
    out = skip_ids(load(context, fields.STACK), 1)
    for row in range(count):
        put32(out, row * (n + 2) - 1, load(heap, fields.GROUP))  # the permutations that are tied
        copy(states + row * stride, skip_ids(out, row * (n + 2)), load(heap, fields.STATE_WORDS))
    # Most variables of a large model have no moved name, and keep their values for long. `others`
    # has a mask for each SCAN_IDS places, of those in which some state has any other value.
    others = skip_ids(out, count * (n + 2) + SCAN_IDS)
    for place in range(0, n, SCAN_IDS):
        fixed = skip_ids(context + fields.FIXED_VALUES, place % fields.FIXED_PLACES)
        mask = 0
        for row in range(count):
            mask |= differ_ids(skip_ids(out, row * (n + 2) + place), fixed)
        put32(others, place // SCAN_IDS, mask)
    postponed = skip_ids(others, n // SCAN_IDS + 1)
    store(context, fields.STACK, postponed)
    order = load(heap, fields.VARIABLE_ORDER)
    # The first pass notes on the stack the variables that had late values, and the second does
    # these.
    for rank in range(load(heap, fields.RANKED_VARIABLES)):
        index = load(order, rank)
        place = index & fields.ID_MASK
        if get32(others, place // SCAN_IDS) >> place % SCAN_IDS & 1 and minimise_variable(
            context, index, states, stride, count, out, is_exact, False
        ):
            push_id(context, rank)
    for address in range(postponed, load(context, fields.STACK), fields.ID_BYTES):
        index = load(order, get32(address, 0))
        minimise_variable(context, index, states, stride, count, out, is_exact, True)
    return out


@kernel("int64(int64, int64, int64, int64, int64)")
def canonical(context, states, stride, count, is_exact):
    return canonicalise(context, states, stride, count, is_exact)


@kernel("int64(int64, int64[::1], uint32[::1])")
def find_ties(context, addresses, ties):
    """Gives each state the set of the permutations that make it canonical.

    Returns how many are done: fewer after a failure.
    """
    heap = load(context, fields.HEAP)
    is_exact = load(heap, fields.EXACT_ORDER)
    for index in range(len(addresses)):
        begin(context)
        form = call_at(load(heap, fields.CANONICAL), context, addresses[index], 0, 1, is_exact)
        if load(context, fields.STATUS):
            return index
        ties[index] = get32(form, -1)
    return len(addresses)


@kernel("int64(int64, int64, int64, int64, int64)")
def timed_canonical(context, states, stride, count, is_exact):
    """For a profile. The time depends on the caches, so only the search itself can measure it."""
    started = read_clock(context)
    out = canonicalise(context, states, stride, count, is_exact)
    fetch_add(
        load(context, fields.HEAP), fields.SYMMETRY_NANOSECONDS, read_clock(context) - started
    )
    return out
