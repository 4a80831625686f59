"""Operations on multi-valued decision diagrams, up to saturation.

engines/symbolic/__init__.py explains the idea. A diagram is a set of paths, with one label for each
level. A node is the index of a word with its number of edges, which follow in the order of their
labels. Equal sets are the same node, and no node is ever freed. Paths are used in four ways:

    states      a value at every level
    patterns    a value, ANY, or an operation that has to be enabled; they may END early
    relations   like patterns, but each value is followed by the new value
    questions   like patterns, with one ASK. It is followed by ANY in the question itself, and by
                the value in each answer that Python already has

An operation pushes the edges of its result on a stack, and `_make` turns them into a node. Results
are kept in a cache, in which a new entry replaces an old one.
"""

import numpy as np
from numba import int64, njit

from ..instructions import call_at, fold_multiply, get32, load, store
from ..kernel_code import kernel
from ..table import CALLED
from . import diagram_fields as d

UNITE, SUBTRACT, REJECT, PROJECT, FIND, STEP, CLOSED_STEP, SATURATE, APPLY = range(1, 10)
MISSING = -1
IS_DUE = 1 << 31  # in an edge of `_saturate`: its child has grown since its steps were taken
POLL_MASK = (1 << 16) - 1  # so many misses of the cache take about 10 ms
MISSES_PER_ENTRY = 2  # the cache doubles at this many, since losing a result repeats its recursion
MULTIPLIER = np.uint64(0x9E3779B97F4A7C15)
BINARY = "int64(int64, int64, int64)"  # the forest and two numbers


def _called(function, **options):
    """Declares a function of words. Numba needs the types of one that calls itself."""
    words = (int64,) * function.__code__.co_argcount
    return njit([words], **CALLED, **options)(function)


def _inlined(function):
    return _called(function, forceinline=True)


@_inlined
def _label(edge):
    return edge >> d.LABEL_SHIFT


@_inlined
def _child(edge):
    return edge & d.CHILD_MASK


@_inlined
def _word(forest, index):
    return load(load(forest, d.NODES), index)


@_inlined
def _end(forest, node):
    """The index after the last edge of a node. Its first edge is at `node + 1`."""
    return node + 1 + _word(forest, node)


@_inlined
def _seek(edges, low, high, label):
    """The index of the first edge in a sorted range whose label is at least this one."""
    while low < high:
        middle = (low + high) >> 1
        if _label(load(edges, middle)) < label:
            low = middle + 1
        else:
            high = middle
    return low


@_inlined
def _follow(forest, node, label):
    end = _end(forest, node)
    i = _seek(load(forest, d.NODES), node + 1, end, label)
    if i < end and _label(_word(forest, i)) == label:
        return _child(_word(forest, i))
    return d.EMPTY


@_inlined
def _first_operation(forest, node):
    return _seek(load(forest, d.NODES), node + 1, _end(forest, node), d.FIRST_OPERATION)


@_inlined
def _has_end(forest, node):
    return _label(_word(forest, node + 1)) == d.END


@_inlined
def _request(forest, request, first, second):
    if load(forest, d.STATUS) or load(forest, d.REQUEST):  # Python itself is calling
        return 0
    store(forest, d.REQUEST, request)
    store(forest, d.FIRST, first)
    store(forest, d.SECOND, second)
    store(forest, d.ANSWER, MISSING)
    call_at(load(forest, d.CALLBACK))
    store(forest, d.REQUEST, 0)
    if load(forest, d.ANSWER) == MISSING:
        store(forest, d.STATUS, d.STOPPED)
    return max(0, load(forest, d.ANSWER))


# The cache


@_inlined
def _mix(number):
    return np.int64(fold_multiply(np.uint64(number), MULTIPLIER) >> np.uint64(1))


@_inlined
def _locate(forest, operation, a, b):
    slot = (_mix(a << 32 | b) + operation) & (load(forest, d.CACHE_SIZE) - 1)
    return load(forest, d.CACHE) + 16 * slot


@_inlined
def _recall(forest, operation, a, b):
    entry = _locate(forest, operation, a, b)
    if load(forest, d.STATUS):
        return d.EMPTY
    if load(entry, 0) == a << 32 | b and _label(load(entry, 1)) == operation:
        return _child(load(entry, 1))
    return MISSING


@_called
def _remember(forest, operation, a, b, result):
    misses = load(forest, d.MISSES) + 1
    store(forest, d.MISSES, misses)
    size = load(forest, d.CACHE_SIZE)
    if misses > MISSES_PER_ENTRY * size and 2 * size < load(forest, d.MAX_SIZE):
        cache = load(forest, d.CACHE)
        for i in range(2 * size):  # each entry belongs into one of its two copies
            store(cache, 2 * size + i, load(cache, i))
        store(forest, d.CACHE_SIZE, 2 * size)
    if not misses & POLL_MASK:
        _request(forest, d.POLL, 0, 0)
    entry = _locate(forest, operation, a, b)
    store(entry, 0, a << 32 | b)
    store(entry, 1, operation << d.LABEL_SHIFT | result)
    return result


# Making nodes


@_inlined
def _push(forest, label, child):
    top = load(forest, d.TOP)
    if top == load(forest, d.STACK_ROOM):
        store(forest, d.STATUS, d.FULL)
    elif child:
        store(load(forest, d.STACK), top, label << d.LABEL_SHIFT | child)
        store(forest, d.TOP, top + 1)


@_inlined
def _intern(forest, node):
    """Returns the equal node in the table, or enters this one. An entry has a part of its hash."""
    length = _end(forest, node) - node
    hashed = 0
    for i in range(length):
        hashed = _mix(hashed ^ _word(forest, node + i))
    table = load(forest, d.TABLE)
    mask = load(forest, d.TABLE_SIZE) - 1
    slot = hashed & mask
    while load(table, slot):
        entry = load(table, slot)
        if _label(entry) == _label(hashed):
            same = 0
            while same < length and _word(forest, _child(entry) + same) == _word(
                forest, node + same
            ):
                same += 1
            if same == length:
                return _child(entry)
        slot = (slot + 1) & mask
    store(table, slot, _label(hashed) << d.LABEL_SHIFT | node)
    return node


@_inlined
def _grow_table(forest):
    size = load(forest, d.TABLE_SIZE)
    for i in range(size):
        store(load(forest, d.TABLE), i, 0)
    store(forest, d.TABLE_SIZE, 2 * size)
    node = _end(forest, d.LEAF)
    while node < load(forest, d.USED):
        node = _end(forest, _intern(forest, node))


@_called
def _make(forest, base):
    """Pops the sorted edges from `base` on, and returns their node."""
    count = load(forest, d.TOP) - base
    store(forest, d.TOP, base)
    node = load(forest, d.USED)
    is_crowded = 4 * load(forest, d.MADE) > 3 * load(forest, d.TABLE_SIZE)
    can_grow = load(forest, d.TABLE_SIZE) < load(forest, d.MAX_SIZE)
    if node + count >= load(forest, d.ROOM) or (is_crowded and not can_grow):
        store(forest, d.STATUS, d.FULL)
    if not count or load(forest, d.STATUS):
        return d.EMPTY
    if is_crowded:
        _grow_table(forest)
    nodes = load(forest, d.NODES)
    store(nodes, node, count)
    for i in range(count):
        store(nodes, node + 1 + i, load(load(forest, d.STACK), base + i))
    if count == 1 and _has_end(forest, node):
        return d.LEAF
    found = _intern(forest, node)
    if found == node:
        store(forest, d.USED, node + 1 + count)
        store(forest, d.MADE, load(forest, d.MADE) + 1)
    return found


@_called
def _prefix(forest, label, child):
    base = load(forest, d.TOP)
    _push(forest, label, child)
    return _make(forest, base)


# Sets


@_called
def _unite(forest, one, other):
    a, b = min(one, other), max(one, other)
    if a == b or not a:
        return b
    known = _recall(forest, UNITE, a, b)
    if known != MISSING:
        return known
    base = load(forest, d.TOP)
    j, end = b + 1, _end(forest, b)
    for i in range(a + 1, _end(forest, a)):
        label, child = _label(_word(forest, i)), _child(_word(forest, i))
        while j < end and _label(_word(forest, j)) < label:
            _push(forest, _label(_word(forest, j)), _child(_word(forest, j)))
            j += 1
        if j < end and _label(_word(forest, j)) == label:
            child = _unite(forest, child, _child(_word(forest, j)))
            j += 1
        _push(forest, label, child)
    for i in range(j, end):
        _push(forest, _label(_word(forest, i)), _child(_word(forest, i)))
    return _remember(forest, UNITE, a, b, _make(forest, base))


@_called
def _merge(forest, base, label, child, mark):
    """Adds an edge to the sorted ones from `base` on. If that adds paths, it gets the mark."""
    if not child:
        return
    stack, top = load(forest, d.STACK), load(forest, d.TOP)
    at = _seek(stack, base, top, label)
    if at < top and _label(load(stack, at)) == label:
        child = _unite(forest, child, _child(load(stack, at)))
        if child == _child(load(stack, at)):
            return
    else:
        _push(forest, label, child)
        for i in range(top, at, -1):
            store(stack, i, load(stack, i - 1))
    store(stack, at, label << d.LABEL_SHIFT | mark | child)


@_called
def _subtract(forest, a, b):
    if a == b or not a:
        return d.EMPTY
    if not b:
        return a
    known = _recall(forest, SUBTRACT, a, b)
    if known != MISSING:
        return known
    base = load(forest, d.TOP)
    for i in range(a + 1, _end(forest, a)):
        label, child = _label(_word(forest, i)), _child(_word(forest, i))
        _push(forest, label, _subtract(forest, child, _follow(forest, b, label)))
    return _remember(forest, SUBTRACT, a, b, _make(forest, base))


@_called
def _apply(forest, edge, value):
    """Applies the operation of an edge to a value."""
    operation = _label(edge)
    known = _recall(forest, APPLY, operation, value)
    if known != MISSING:
        return known
    return _remember(forest, APPLY, operation, value, _request(forest, d.APPLY, operation, value))


@_called
def _reject(forest, states, patterns):
    if not states or not patterns:
        return states
    if _has_end(forest, patterns):
        return d.EMPTY
    known = _recall(forest, REJECT, states, patterns)
    if known != MISSING:
        return known
    base = load(forest, d.TOP)
    for i in range(states + 1, _end(forest, states)):
        value, child = _label(_word(forest, i)), _child(_word(forest, i))
        child = _reject(forest, child, _follow(forest, patterns, d.ANY))
        child = _reject(forest, child, _follow(forest, patterns, value))
        for j in range(_first_operation(forest, patterns), _end(forest, patterns)):
            if child and _apply(forest, _word(forest, j), value):
                child = _reject(forest, child, _child(_word(forest, j)))
        _push(forest, value, child)
    return _remember(forest, REJECT, states, patterns, _make(forest, base))


@_called
def _project(forest, states, mask):
    if mask == d.LEAF:
        return d.LEAF
    known = _recall(forest, PROJECT, states, mask)
    if known != MISSING:
        return known
    base = load(forest, d.TOP)
    edge = _word(forest, mask + 1)
    for i in range(states + 1, _end(forest, states)):
        label = _label(_word(forest, i)) if _label(edge) == d.ASK else d.ANY
        _merge(forest, base, label, _project(forest, _child(_word(forest, i)), _child(edge)), 0)
    return _remember(forest, PROJECT, states, mask, _make(forest, base))


# Steps


@_called
def _find_answers(forest, states, questions):
    """The answers that these states give to the questions, without the known ones."""
    if not questions or questions == d.LEAF:
        return questions
    known = _recall(forest, FIND, states, questions)
    if known != MISSING:
        return known
    base = load(forest, d.TOP)
    if _has_end(forest, questions):
        _push(forest, d.END, d.LEAF)
    unread = _follow(forest, questions, d.ANY)
    asked = _follow(forest, questions, d.ASK)
    operations = _first_operation(forest, questions)
    for i in range(states + 1, _end(forest, states)):
        value, child = _label(_word(forest, i)), _child(_word(forest, i))
        _merge(forest, base, d.ANY, _find_answers(forest, child, unread), 0)
        rest = _follow(forest, questions, value)
        _merge(forest, base, value, _find_answers(forest, child, rest), 0)
        for j in range(operations, _end(forest, questions)):
            edge = _word(forest, j)
            if _apply(forest, edge, value):
                _merge(forest, base, _label(edge), _find_answers(forest, child, _child(edge)), 0)
    if asked:
        inner = load(forest, d.TOP)
        for i in range(states + 1, _end(forest, states)):
            value, child = _label(_word(forest, i)), _child(_word(forest, i))
            rest = _subtract(forest, _follow(forest, asked, d.ANY), _follow(forest, asked, value))
            _push(forest, value, _find_answers(forest, child, rest))
        _merge(forest, base, d.ASK, _make(forest, inner), 0)
    return _remember(forest, FIND, states, questions, _make(forest, base))


@_inlined
def _descend(forest, below, states, relation):
    if relation <= d.LEAF:
        return states if relation else d.EMPTY
    return call_at(load(forest, d.IMAGE), forest, below, states, relation)


@_called
def _fire(forest, base, below, edge, relation, mark):
    """Merges the successors of one edge into those from `base` on. `below` is as for `image`."""
    value, states = _label(edge), _child(edge)
    unread = _follow(forest, relation, d.ANY)
    _merge(forest, base, value, _descend(forest, below, states, unread), mark)
    targets = _follow(forest, relation, value)
    for i in range(targets + 1, _end(forest, targets)):
        target = _word(forest, i)
        _merge(forest, base, _label(target), _descend(forest, below, states, _child(target)), mark)
    for i in range(_first_operation(forest, relation), _end(forest, relation)):
        operation = _word(forest, i)
        new = _apply(forest, operation, value)
        if new:
            _merge(forest, base, new, _descend(forest, below, states, _child(operation)), mark)


@_called
def _learn(forest, level, states):
    while not load(forest, d.STATUS):
        answers = _find_answers(forest, states, load(load(forest, d.QUESTIONS), level))
        if not answers:
            return
        _request(forest, d.LEARN, level, answers)


@_called
def _saturate(forest, level, states):
    """Closes a node under the steps that begin at its level. Its children are closed already."""
    relations = load(forest, d.RELATIONS)
    if not states or not (load(relations, level) or load(load(forest, d.QUESTIONS), level)):
        return states
    known = _recall(forest, SATURATE, states, 0)
    if known != MISSING:
        return known
    stack, base = load(forest, d.STACK), load(forest, d.TOP)
    for i in range(states + 1, _end(forest, states)):
        _push(forest, _label(_word(forest, i)), _child(_word(forest, i)) | IS_DUE)
    # Most steps lead to a value that was met later. So the edges are taken in that order, each
    # until it stops growing, and few rounds are needed.
    has_fired = True
    while has_fired:
        has_fired = False
        at = base
        while at < load(forest, d.TOP) and not load(forest, d.STATUS):
            edge = load(stack, at)
            if edge & IS_DUE:
                has_fired = True
                store(stack, at, edge ^ IS_DUE)
                _learn(forest, level, _prefix(forest, _label(edge), _child(edge)))
                _fire(forest, base, level + 1, edge, load(relations, level), IS_DUE)
            else:
                at += 1
    return _remember(forest, SATURATE, states, 0, _make(forest, base))


@kernel("int64(int64, int64, int64, int64)")
def image(forest, level, states, relation):
    """The successors of some states, saturated at their level. With the level 0, they are not."""
    operation = CLOSED_STEP if level else STEP
    known = _recall(forest, operation, states, relation)
    if known != MISSING:
        return known
    base = load(forest, d.TOP)
    for i in range(states + 1, _end(forest, states)):
        _fire(forest, base, level and level + 1, _word(forest, i), relation, 0)
    result = _make(forest, base)
    if level:
        result = _saturate(forest, level, result)
    if relation and _has_end(forest, relation):
        result = _unite(forest, result, states)
    return _remember(forest, operation, states, relation, result)


@kernel(BINARY)
def saturate(forest, level, states):
    return _saturate(forest, level, states)


@kernel(BINARY)
def find_answers(forest, states, questions):
    return _find_answers(forest, states, questions)


@kernel(BINARY)
def unite(forest, a, b):
    return _unite(forest, a, b)


@kernel(BINARY)
def subtract(forest, a, b):
    return _subtract(forest, a, b)


@kernel(BINARY)
def reject(forest, states, patterns):
    """The states that match none of the patterns."""
    return _reject(forest, states, patterns)


@kernel(BINARY)
def project(forest, states, mask):
    """Puts ANY in place of each value, except where the single path of `mask` has ASK."""
    return _project(forest, states, mask)


@kernel("int64(int64, int64, int64, int64)")
def prefix(forest, labels, count, node):
    """Puts some labels before all paths of a node."""
    for i in range(count - 1, -1, -1):
        node = _prefix(forest, get32(labels, i), node)
    return node
