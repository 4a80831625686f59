"""Kernels for TLA+ that turn values into text, and do the arithmetic that is too rare to inline.

The text is for `ToString`, `ToJson`, `Print` and `TLCFP`. It must be the same as that of
`printing.show`, which the reference evaluator in Python uses. It is built on the thread's stack of
ids, with one 32-bit word for each character, and then printed or interned as a string. Kernels have
no string constants, so `pack` turns the punctuation into integers.

The conventions are those of access.py: a value is a 32-bit id, and `context` is the address of the
thread's data. A kernel that meets an error or a hard case *raises a doubt*, which has the reference
evaluator evaluate the term again. A *big* number is one that needs all 32 bits, so that it does not
fit into an id.

`raise_doubt` is no exception: it sets a bit in the context's STATUS and returns 0, and the kernel
goes on. So `range(count if ... else raise_doubt(context))` is an empty loop after a doubt. The
field STACK is the address of the top of the stack. A kernel notes it as `first` before it pushes,
and pops by storing it back. A *plain* number is an integer itself rather than its id.
"""

import numpy as np
from numba import njit

from ..instructions import call_at, get32, load, store
from ..kernel_code import kernel
from ..table import CALLED, called, inlined
from . import heap_fields as fields
from .alphabetical import alphabetise
from .atoms import find_rank, intern_number, intern_string
from .intrinsics import frame_address
from .steps import begin
from .values import (
    any_number,
    class_of,
    content_of,
    count_ids,
    count_pushed,
    domain_of,
    from_number,
    is_atom,
    is_function,
    is_sequence,
    is_string,
    items_of,
    length_of,
    operate,
    pack_ids,
    push_id,
    raise_doubt,
    to_unsigned,
)


def pack(*texts):
    """Short ASCII texts as numbers, whose lowest byte is the first character."""
    return tuple(np.int64(int.from_bytes(text.encode(), "little")) for text in texts)


# what opens a value, separates its items, follows a key, and closes it
SET = pack("{", ", ", "", "}")
SEQUENCE = pack("<<", ", ", "", ">>")
RECORD = pack("[", ", ", " |-> ", "]")
FUNCTION = pack("(", " @@ ", " :> ", ")")
GAP, WEAK_FAIRNESS, STRONG_FAIRNESS = pack("  ", "WF_", "SF_")
QUOTE, BACKSLASH, MINUS, UNDERSCORE, ZERO, NINE, LOWER_A, LOWER_Z = pack(*'"\\-_09az')
NEWLINE, SPACE = pack(*"\n ")
JSON_ARRAY, JSON_OBJECT = pack("[", ",", "", "]"), pack("{", ",", ":", "}")
BOOLEANS = pack("FALSE", "TRUE", "false", "true")
TLA, JSON = np.int64(0), np.int64(1)  # the values of `is_json`
# Within quotes, the character ESCAPED[i] is written as a backslash and ESCAPES[i].
ESCAPED = pack(*'"\\\n\t\r\f')
ESCAPES = pack(*'"\\ntrf')
MAX_ASCII = 127
LOWER_CASE_BIT = 32
CRC_POLYNOMIAL = 0xEDB88320  # that of zlib.crc32


@kernel("int64(int64, int64, int64)")
def rank_atom(table, words, count):
    """Returns the number of an entry in a table of strings or big numbers, given its `count` words.

    A new entry is added. The result is -1 if the table is full.
    """
    return find_rank(table, words, count)


@kernel("int64(int64, int64, int64, int64)")
def calculate_any(context, flagged, left_id, right_id):
    """Handles the rare cases of `calculate` (access.py): big numbers, powers, negative divisors.

    `flagged` is the operation, perhaps with the flag INTERMEDIATE. COMPARE gives the difference as
    a plain number. A result beyond 32 bits raises a doubt, and so does an undefined one such as
    `0^0`, for which `operate` returns 2**32.
    """
    if class_of(left_id) != fields.NUMBER or class_of(right_id) != fields.NUMBER:
        return raise_doubt(context)
    left = any_number(context, left_id)
    right = any_number(context, right_id)
    operation = flagged & ~fields.INTERMEDIATE
    if operation == fields.COMPARE:
        return left - right
    result = operate(operation, left, right)
    if operation == fields.DIVIDE and right < 0:
        result = left // right
    elif operation == fields.POWER and right >= 0 and left | right:  # all but 0^0
        result = np.int64(1)
        # Only powers of -1, 0 and 1 fit into 32 bits beyond the 32nd. So the exponent is cut to 32
        # or 33, which keeps its parity. Multiplying stops once the result is too large anyway.
        for _ in range(min(right, 32 + (right & 1))):
            if abs(result) <= 1 << 31:
                result *= left
    if result != np.int32(result):
        return raise_doubt(context)
    if flagged & fields.INTERMEDIATE and abs(result) > fields.MAX_NUMBER:
        return pack_ids(fields.BIG_NUMBER, result)  # no id; `any_number` reads it
    return intern_number(context, result)


@inlined
def push_packed(context, text):
    """Pushes the characters of a number from `pack`."""
    while text:
        push_id(context, text & 255)
        text >>= 8


@inlined
def push_digits(context, number):
    if number < 0:
        push_id(context, MINUS)
    unit = np.int64(1)
    while 10 * unit <= abs(number):
        unit *= 10
    while unit:
        push_id(context, ZERO + abs(number) // unit % 10)
        unit //= 10


@called
def push_name(context, atom, quote):
    """Pushes the text of a string or model value. `quote` is the character around it, or 0."""
    characters, count = content_of(context, fields.TEXTS, atom)
    push_characters(context, characters, count, quote)


@called
def push_characters(context, characters, count, quote):
    """Pushes the `count` characters at an address. Unless `quote` is 0, it is put around them, and
    they are escaped."""
    push_packed(context, quote)
    for position in range(count if count <= fields.MAX_ITEMS else raise_doubt(context)):
        character = get32(characters, position)
        for index in range(len(ESCAPED) if quote else 0):
            if character == ESCAPED[index]:
                push_id(context, BACKSLASH)
                character = ESCAPES[index]
        push_id(context, character)
    push_packed(context, quote)


@inlined
def is_identifier(context, string):
    """May a string be written as the name of a record's field? `WF_` and `SF_` begin no name."""
    characters, count = content_of(context, fields.TEXTS, string)
    has_letter = False
    start = np.int64(0)  # the first three characters, as `pack` has them
    for position in range(count):
        character = get32(characters, position)
        if LOWER_A <= character | LOWER_CASE_BIT <= LOWER_Z:
            has_letter = True
        elif not (ZERO <= character <= NINE or character == UNDERSCORE):
            return False
        if position < 3:
            start |= character << 8 * position
    return has_letter and start != WEAK_FAIRNESS and start != STRONG_FAIRNESS


@inlined
def choose_notation(context, value, is_json):
    """Returns the punctuation for a set or function, as a tuple such as SET or RECORD."""
    if is_json:
        return JSON_OBJECT if is_function(value) and not is_sequence(context, value) else JSON_ARRAY
    if not is_function(value):
        return SET
    if is_sequence(context, value):
        return SEQUENCE
    for position in range(length_of(context, value)):
        key = get32(items_of(context, domain_of(context, value)), position)
        if not (is_string(key) and is_identifier(context, key)):
            return FUNCTION
    return RECORD


@inlined
def quote_text(context, first):
    """Turns the text on the stack, from the address `first` on, into a string literal."""
    quoted = load(context, fields.STACK)
    push_characters(context, first, count_ids(first, quoted), QUOTE)
    count = count_pushed(context, quoted)
    store(context, fields.STACK, first)
    for position in range(count):
        push_id(context, get32(quoted, position))


@njit("void(int64, int64, int64)", **CALLED)
def push_text(context, value, is_json):
    """Pushes the text of a value, in the notation of TLA+ or of JSON."""
    # This recurses on the processor's stack, and pushes to the stack of ids. Either may run out.
    is_deep = frame_address() < load(context, fields.FRAME_LIMIT)
    if is_deep or load(context, fields.STACK) > load(context, fields.STACK_END):
        raise_doubt(context)
    elif class_of(value) == fields.NUMBER:
        push_digits(context, any_number(context, value))
    elif class_of(value) == fields.BOOLEAN:
        push_packed(context, BOOLEANS[2 * is_json + (value == fields.TRUE)])
    elif is_atom(value):  # a string or a model value, which only JSON quotes
        push_name(context, value, QUOTE * (is_json | is_string(value)))
    else:
        opening, separator, arrow, closing = choose_notation(context, value, is_json)
        push_packed(context, opening)
        for position in range(length_of(context, value)):
            if load(context, fields.STATUS):
                break
            push_packed(context, separator if position else 0)
            if arrow:  # only the notations with keys have one
                keys = items_of(context, domain_of(context, value))
                key, first = get32(keys, position), load(context, fields.STACK)
                if opening == RECORD[0]:
                    push_name(context, key, np.int64(0))
                else:
                    push_text(context, key, TLA)
                if is_json and is_string(key) != is_string(get32(keys, 0)):
                    raise_doubt(context)  # two keys might have the same text
                elif is_json and not is_string(key):
                    quote_text(context, first)
                push_packed(context, arrow)
            push_text(context, get32(items_of(context, value), position), is_json)
        push_packed(context, closing)


@kernel("int64(int64, int64)")
def to_string(context, value):
    first = load(context, fields.STACK)
    push_text(context, value, TLA)
    return intern_string(context, first)


@kernel("int64(int64, int64)")
def hash_value(context, value):
    """Returns `TLCFP(value)`: 31 bits of the CRC-32 of its text in alphabetical order."""
    first = load(context, fields.STACK)
    push_text(context, alphabetise(context, value), TLA)
    checksum = np.int64(fields.ID_MASK)
    for position in range(count_pushed(context, first)):
        if get32(first, position) > MAX_ASCII:
            raise_doubt(context)
        checksum ^= get32(first, position)
        for _ in range(8):  # for each bit, shift, and xor the polynomial if a 1 fell out
            checksum = checksum >> 1 ^ CRC_POLYNOMIAL & -(checksum & 1)
    store(context, fields.STACK, first)
    return intern_number(context, ~checksum & fields.ID_MASK >> 1)


@kernel("int64(int64, int64)")
def push_code_points(context, string):
    """Pushes the code points of a string as numbers, and returns the address of the first."""
    first = load(context, fields.STACK)
    if not is_string(string):
        return first + raise_doubt(context)
    characters, count = content_of(context, fields.TEXTS, string)
    for position in range(count if count <= fields.MAX_ITEMS else raise_doubt(context)):
        push_id(context, from_number(get32(characters, position)))
    return first


@kernel("int64(int64, int64)")
def join_code_points(context, sequence):
    """Returns the string for a sequence of code points."""
    first = load(context, fields.STACK)
    for position in range(0 if load(context, fields.STATUS) else length_of(context, sequence)):
        push_id(context, to_unsigned(get32(items_of(context, sequence), position)))
    return intern_string(context, first)


@kernel("int64(int64, int64)")
def to_json(context, value):
    first = load(context, fields.STACK)
    push_text(context, value, JSON)
    for position in range(count_pushed(context, first)):
        if get32(first, position) < SPACE:  # JSON has more escapes than TLA+
            raise_doubt(context)
    return intern_string(context, first)


@kernel("int64(int64, int64, int64)")
def write_lines(context, ids, count):
    """Writes a line of text for each of `count` ids to the stack of an idle context.

    Returns the size of the text in bytes, or 0 if that failed.
    """
    begin(context)
    first = load(context, fields.STACK)
    for position in range(count):
        push_text(context, get32(ids, position), TLA)
        push_id(context, NEWLINE)
    size = load(context, fields.STACK) - first
    store(context, fields.STACK, first)
    return 0 if load(context, fields.STATUS) else size


@kernel("int64(int64, int64, int64)")
def print_line(context, output, result):
    """Prints for `Print(output, result)`, or for `PrintT(output)` if `result` is 0, which is no id.

    Returns the value of that operator. The field PRINT has the function that gets the text.
    """
    first = load(context, fields.STACK)
    push_text(context, output, TLA)
    if result:
        push_packed(context, GAP)
        push_text(context, result, TLA)
    # Speculative code may have to take all steps of the state again, which would print twice. So it
    # gives up here, and the general code prints.
    if load(context, fields.STATUS) == 0 and load(context, fields.MAY_RETRY):
        store(context, fields.STATUS, fields.RETRY)
    if load(context, fields.STATUS) == 0:
        call_at(load(load(context, fields.HEAP), fields.PRINT), first, load(context, fields.STACK))
    store(context, fields.STACK, first)
    return result or fields.TRUE
