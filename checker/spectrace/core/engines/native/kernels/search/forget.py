"""The kernels of `--reduce`: replaces a state by the representative of all with the same future.

States that differ only in what can have no further effect, such as a message that every process
would ignore, need to be explored only once. An analysis before the search finds that out, and
../../reduction_tables.py turns its result into tables (forget_fields.py). `forget` applies them to
each successor, which it sees as a *row* of packed words:

1. For each process, a hash table maps its local state, which is some bits of the row, to a
   representative, and to a mask of the messages that it can still use.
2. The masks are united in `kept`, and the messages that no process can use are removed. Most
   messages have a bit of their own in the row. Those of a network that is stored as a list are
   looked up in another hash table, and the list is compacted.

A local state that is not in its table keeps all messages. A `record` is the address of the fields
of one process or one list.
"""

import numpy as np

from ..event_fields import CUT
from ..fields import ARENA, CANON, CAP, EXPAND, HALT, OUT, PLAN, WORDS
from ..instructions import call_at, get, load, put
from ..kernel_code import kernel
from ..table import HALF, differ, inlined
from . import forget_fields as fields

_MULTIPLIER = np.uint64(fields.MULTIPLIER)
_ALL = np.uint64(0xFFFFFFFFFFFFFFFF)
_NONE = np.uint64(0)


@inlined
def mix(hashed, word):
    hashed = (hashed ^ word) * _MULTIPLIER
    return hashed ^ hashed >> HALF


@inlined
def locate_element(record, k):
    """Returns the word and the shift at which element k of a list begins.

    Small elements share words, PER_WORD in each. Others take ELEMENT_WORDS whole words.
    """
    per_word = load(record, fields.PER_WORD)
    if per_word == 0:
        return load(record, fields.FIRST_WORD) + k * load(record, fields.ELEMENT_WORDS), _NONE
    shift = load(record, fields.FIRST_SHIFT) + k % per_word * load(record, fields.ELEMENT_BITS)
    return load(record, fields.FIRST_WORD) + k // per_word, np.uint64(shift)


@inlined
def find_message(record, words, shift, mask):
    """The number of the message whose words are at this address; -1 if it has none."""
    size = load(record, fields.ELEMENT_WORDS)
    hashed = _MULTIPLIER
    for w in range(size):
        hashed = mix(hashed, get(words, w) >> shift & mask)
    slots = load(record, fields.MESSAGE_SLOTS)
    slot = np.int64(hashed & np.uint64(slots - 1))
    while True:
        entry = load(record, fields.MESSAGE_TABLE) + 8 * (1 + size) * slot
        number = load(entry, 0) - 1
        same = True
        for w in range(size):
            same = same and get(entry, 1 + w) == get(words, w) >> shift & mask
        if same or number < 0:
            return number
        slot = (slot + 1) & (slots - 1)


@inlined
def filter_list(out, kept, record):
    """Removes the messages without a bit in `kept` from a network that is stored as a list."""
    size = load(record, fields.ELEMENT_WORDS)
    mask = (
        _ALL >> np.uint64(64 - load(record, fields.ELEMENT_BITS))
        if load(record, fields.PER_WORD)
        else _ALL
    )
    length_word = load(record, fields.LENGTH_WORD)
    length_shift = load(record, fields.LENGTH_SHIFT)
    length = load(out, length_word) >> length_shift & (1 << load(record, fields.LENGTH_BITS)) - 1
    new_length = 0
    for k in range(length):
        word, shift = locate_element(record, k)
        number = find_message(record, out + 8 * word, shift, mask)
        if number >= 0 and load(kept, number >> 6) >> (number & 63) & 1:
            target, target_shift = locate_element(record, new_length)
            for w in range(size):
                moved = get(out, word + w) >> shift & mask
                rest = get(out, target + w) & ~(mask << target_shift)
                put(out, target + w, rest | moved << target_shift)
            new_length += 1
    for k in range(new_length, length):
        word, shift = locate_element(record, k)
        for w in range(size):
            put(out, word + w, get(out, word + w) & ~(mask << shift))
    put(out, length_word, get(out, length_word) - np.uint64(length - new_length << length_shift))


@inlined
def find_local_state(record, row):
    """Returns the address of the entry for a process's local state; an empty one if it has none.

    The key is the `n` words of the row that hold that state, with all other bits masked out. An
    entry has 1 + the number of its mask of useful messages, the key, and the XOR that turns it into
    the representative.
    """
    n = load(record, fields.KEY_SIZE)
    key_words = load(record, fields.KEY_WORDS)
    masks = load(record, fields.KEY_MASKS)
    hashed = _MULTIPLIER
    for k in range(n):
        hashed = mix(hashed, get(row, load(key_words, k)) & get(masks, k))
    slots = load(record, fields.LOCAL_SLOTS)
    slot = np.int64(hashed & np.uint64(slots - 1))
    while True:
        entry = load(record, fields.LOCAL_TABLE) + 8 * (1 + 2 * n) * slot
        same = True
        for k in range(n):
            same = same and get(entry, 1 + k) == get(row, load(key_words, k)) & get(masks, k)
        if same or load(entry, 0) == 0:
            return entry
        slot = (slot + 1) & (slots - 1)


@kernel("int64(int64, int64, int64)")
def forget(row, out, tables):
    """Writes the representative of `row` to `out`, which is followed by scratch for `kept`.

    That mask has the words of a row, for the messages that are bits of it, and then a bit for each
    message that a list can hold. It has no words if no message may be removed.
    """
    words = load(tables, fields.WIDTH)
    kept = out + 8 * words
    mask_words = load(tables, fields.MASK_WORDS)
    for w in range(words):
        put(out, w, get(row, w))
    for w in range(mask_words):
        put(kept, w, _NONE)
    all_known = True
    for i in range(load(tables, fields.PROCESSES)):
        record = load(tables, fields.PROCESS_RECORDS) + 8 * fields.PROCESS_FIELDS * i
        entry = find_local_state(record, row)
        mask_number = load(entry, 0)
        if mask_number == 0:  # not a state that the process can be in: keep everything
            for w in range(mask_words):
                put(kept, w, _ALL)
            all_known = False
            continue
        n = load(record, fields.KEY_SIZE)
        for k in range(n):
            word = load(load(record, fields.KEY_WORDS), k)
            put(out, word, get(out, word) ^ get(entry, 1 + n + k))
        useful = load(tables, fields.USEFUL_MASKS) + 8 * mask_words * (mask_number - 1)
        for w in range(mask_words):
            put(kept, w, get(kept, w) | get(useful, w))
    for w in range(words if mask_words else 0):
        put(out, w, get(out, w) & (get(kept, w) | ~get(load(tables, fields.REMOVABLE), w)))
    for i in range(load(tables, fields.LISTS) if all_known else 0):
        filter_list(
            out, kept + 8 * words, load(tables, fields.LIST_RECORDS) + 8 * fields.LIST_FIELDS * i
        )
    return 0


@kernel("int64(int64[::1], int64, int64, int64, int64, int64)")
def first_stuck(search, first, last, terminal, stats, event):
    """Returns the first of the states first..last-1 that no step changes and that is not terminal.

    Returns -1 if there is none, and -2 if the search was halted. The state is only a candidate for
    a deadlock: the reduction may have removed a stuttering step. A step that the spec's constraint
    has cut counts as a change. `terminal` is the compiled test for a state that may have no step,
    and `stats` and `event` are scratch for the function EXPAND.
    """
    words = search[WORDS]
    out = search[OUT]
    form = search[OUT] + 8 * search[WORDS] * search[CAP]
    for state in range(first, last):
        if load(search[HALT], 0):
            return -2
        row = search[ARENA] + 8 * words * state
        cut = load(event, CUT)
        n = call_at(search[EXPAND], row, out, search[CAP], stats, event)
        has_step = load(event, CUT) != cut
        for k in range(n):
            if has_step:
                break
            call_at(search[CANON], out + 8 * words * k, form, search[PLAN])
            has_step = differ(form, row, words) != 0
        if not has_step and call_at(terminal, row, 0, 1) == 0:
            return state
    return -1
