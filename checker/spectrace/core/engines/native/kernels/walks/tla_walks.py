"""The hot loop of a TLA+ simulation: random walks that check each state (../../tla/walker.py).

A walk needs only one successor, so it does not compute them all. An *instance* is an action with
values for its bound names, such as `Send(n1)`, and has machine code that can run alone. A step of
`advance` goes like this:

1. `choose_step` draws a *group* of instances by weight, and `attempt_group` tries these in random
   order, until one has a successor. If none has, the next group is drawn.
2. The code of an instance calls `offer` with each successor. That checks the properties and the
   constraints, and keeps a random one of the allowed states in CHOSEN.
3. If the machine code gives up, `attempt` has the reference evaluator in Python offer the states of
   that instance again, with the same random numbers.

Instance 0 is the initial predicate. A state is a list of 32-bit ids of values. `walker` is the
address of the words of tla_fields.py, which also has the outcomes, and `context` that of the
thread's data for evaluation (../heap/heap_fields.py). The spec can read statistics with `TLCGet`,
so these are kept up to date in its *registers*.

The code is compiled, and works on raw memory: `load(a, i)` and `store(a, i, x)` access the 64-bit
word i at the address a, so `8 *` turns words into bytes. Many fields hold an address, hence the
nested loads. A *unit* is a piece of the model's machine code. The context's STATUS is 0 while
evaluation goes well. The *outcomes*, in the order of their numbers, are:

    MOVED      a state is in CHOSEN
    ENDED      there is no state to take, so the next instance is tried or the walk is over
    PAUSED     the heap exceeds MAX_HEAP; this outcome and the later ones return to Python
    HALTED     all work must stop, or the heap is full
    TOO_WIDE   an instance has more than MAX_WIDTH states
    WRONG      there is a violation, an evaluation error or a deadlock
"""

import numpy as np

from ..heap import heap_fields, register_fields
from ..heap.registers import draw_fraction
from ..heap.steps import begin, call_unit, holds, use_states
from ..heap.values import from_number
from ..instructions import acquire, call_at, load, put32, store
from ..kernel_code import kernel
from ..table import SEED, called, copy, differ, inlined, mix_bits
from . import tla_fields as fields


@inlined
def add(address, word, amount):
    store(address, word, load(address, word) + amount)


@inlined
def draw_below(walker, bound):
    return np.int64(draw_fraction(walker, fields.RANDOM) * bound)


@inlined
def read_shared(walker, field):
    """Reads a field of the heap, which all threads share."""
    return acquire(load(load(walker, fields.CONTEXT), heap_fields.HEAP), field)


@inlined
def publish(walker, register, count):
    """Writes a count to a register, as the id of a number.

    `register` is the field of the walker that has the register's address.
    """
    store(load(walker, register), 0, from_number(min(count, heap_fields.MAX_NUMBER)))


@inlined
def count_action(walker, steps):
    """Adds to the register that counts the steps of the current instance's action in this walk."""
    action = load(load(walker, fields.INSTANCE), fields.ACTION)
    add(load(load(walker, fields.COUNTERS), action), 0, 2 * steps)  # the id of n is 2n + 1


@inlined
def note_action(walker):
    """Makes the statistics describe the state that the current instance has reached."""
    instance = load(walker, fields.INSTANCE)
    store(load(walker, fields.ACTION_REGISTER), 0, load(instance, fields.ACTION_NAME))
    count_action(walker, 1)


@inlined
def check_successor(walker, state_formula, step_formula):
    """Are a state formula and a step formula both true of the state in SUCCESSOR?

    Each is given as the field of the heap that has its unit of code; a `step_formula` of 0 is
    absent. While the first is evaluated, the statistics count the step as taken.
    """
    context = load(walker, fields.CONTEXT)
    source = load(context, heap_fields.SOURCE)
    state = load(context, heap_fields.SUCCESSOR)
    last_action = load(load(walker, fields.ACTION_REGISTER), 0)
    note_action(walker)
    # `use_states` sets the states of the unprimed and the primed variables. A state formula has no
    # next state, but an ENABLED in it builds its steps in the buffer SPARE.
    use_states(context, state, load(context, heap_fields.SPARE))
    is_true = holds(context, read_shared(walker, state_formula))
    store(load(walker, fields.ACTION_REGISTER), 0, last_action)
    count_action(walker, -1)
    if source:
        use_states(context, source, state)
    return is_true and (step_formula == 0 or holds(context, read_shared(walker, step_formula)))


@inlined
def stop(walker, outcome):
    """Records an outcome, and makes the code of the current instance return without more offers."""
    store(walker, fields.OUTCOME, outcome)
    store(load(walker, fields.CONTEXT), heap_fields.STATUS, heap_fields.STOPPED)
    return 0


@kernel("int64(int64)")
def offer(context):
    """Checks the state in SUCCESSOR, in TLC's order, and keeps it by reservoir sampling.

    OFFERED counts all states of the instance, and ALLOWED those that the walk may take. SOURCE is 0
    for an initial state. WEIGHT is how many times TLC would generate this step. The result is
    always 0: the effects are on the walker's fields, and `stop` ends the instance.
    """
    if load(context, heap_fields.STATUS):
        return 0
    walker = load(load(context, register_fields.BANK), register_fields.WALKER)
    source = load(context, heap_fields.SOURCE)
    state = load(context, heap_fields.SUCCESSOR)
    words = read_shared(walker, heap_fields.STATE_WORDS)
    add(walker, fields.OFFERED, 1)
    offered = load(walker, fields.OFFERED)
    if offered > load(walker, fields.MAX_WIDTH):
        return stop(walker, fields.TOO_WIDE)
    if source:
        publish(walker, fields.GENERATED_REGISTER, load(walker, fields.GENERATED) + offered)
    other_property = heap_fields.STEP_PROPERTY if source else heap_fields.INITIAL_PROPERTY
    if not check_successor(walker, heap_fields.INVARIANT, other_property):
        return stop(walker, fields.WRONG)
    other_constraint = heap_fields.STEP_CONSTRAINT if source else 0
    if not check_successor(walker, heap_fields.CONSTRAINT, other_constraint):
        # A false constraint only excludes the state. A status means that its evaluation has failed.
        return stop(walker, fields.WRONG) if load(context, heap_fields.STATUS) else 0
    if source and load(walker, fields.SKIPS_STUTTERING) and not differ(source, state, words):
        return 0
    allowed = load(walker, fields.ALLOWED)
    if load(walker, fields.IS_LISTING):
        copy(state, load(walker, fields.INITIAL) + 8 * words * allowed, words)
        add(walker, fields.ALLOWED, 1)
        return 0
    weight = max(1, min(load(context, heap_fields.WEIGHT), heap_fields.MAX_NUMBER))
    add(walker, fields.ALLOWED, weight)
    if allowed == 0 or draw_below(walker, allowed + weight) < weight:
        copy(state, load(walker, fields.CHOSEN), words)
    # The first allowed state suffices for an initial state, or if the instance draws its choices at
    # random. `attempt` turns this ENDED into MOVED, since ALLOWED is not 0.
    return stop(walker, fields.ENDED) if load(walker, fields.DRAWS_VALUES) or not source else 0


@inlined
def forget_offers(walker):
    context = load(walker, fields.CONTEXT)
    begin(context)
    store(context, heap_fields.WEIGHT, 1)
    store(walker, fields.OFFERED, 0)
    store(walker, fields.ALLOWED, 0)
    store(walker, fields.OUTCOME, fields.ENDED)
    publish(walker, fields.GENERATED_REGISTER, load(walker, fields.GENERATED))


@called
def attempt(walker, number):
    """Runs an instance. The outcome is ENDED if it has no state that a walk may take.

    It first notes the instance in ATTEMPTS, from which Python can replay the step, and writes the
    values of its bound names to the context. There are two random generators: the walker's RANDOM
    chooses instances and states, and the one in BANK, the thread's registers, serves the spec.
    """
    context = load(walker, fields.CONTEXT)
    instance = load(walker, fields.INSTANCES) + 8 * load(walker, fields.INSTANCE_WORDS) * number
    store(walker, fields.INSTANCE, instance)
    entry = load(walker, fields.ATTEMPTS) + 16 * load(walker, fields.ATTEMPT_COUNT)
    store(entry, 0, number)
    store(entry, 1, load(load(context, register_fields.BANK), register_fields.RANDOM))
    add(walker, fields.ATTEMPT_COUNT, 1)
    for index in range(load(instance, fields.BINDING_COUNT)):
        binding = fields.BINDINGS + 2 * index
        store(context, load(instance, binding), load(instance, binding + 1))
    random = load(walker, fields.RANDOM)
    forget_offers(walker)
    call_unit(context, load(instance, fields.UNIT))
    status = load(context, heap_fields.STATUS)
    # A status that does not come from `stop` means that the machine code has given up. EXPAND is
    # the reference evaluator's function that offers the states instead.
    if status and not status & heap_fields.STOPPED and not read_shared(walker, heap_fields.HALT):
        store(walker, fields.RANDOM, random)
        forget_offers(walker)
        call_at(read_shared(walker, heap_fields.EXPAND), context)
        if load(context, heap_fields.STATUS) == heap_fields.FAILED:
            stop(walker, fields.WRONG)
    if read_shared(walker, heap_fields.HALT) or read_shared(walker, heap_fields.FULL):
        return fields.HALTED
    add(walker, fields.GENERATED, load(walker, fields.OFFERED))
    # The action has steps, although none may be taken. The flag tells it from one that is disabled.
    if load(walker, fields.OFFERED) and not load(walker, fields.ALLOWED):
        store(load(walker, fields.ENABLED), load(instance, fields.ACTION), 1)
    outcome = load(walker, fields.OUTCOME)
    return fields.MOVED if outcome == fields.ENDED and load(walker, fields.ALLOWED) else outcome


@inlined
def draw_stride(walker, size):
    """A random number without a common divisor with `size`."""
    while True:
        stride = 1 + draw_below(walker, size - 1)
        divisor, rest = np.uint32(size), np.uint32(stride)
        while rest:
            divisor, rest = rest, np.uint32(divisor % rest)
        if divisor == 1:
            return stride


@called
def attempt_group(walker, group):
    """Tries the instances of a group as TLC does: from a random one, with a random stride.

    The stride has no common divisor with their number, so each is tried once.
    """
    first = load(load(walker, fields.GROUP_STARTS), group)
    size = load(load(walker, fields.GROUP_STARTS), group + 1) - first
    index = draw_below(walker, size)
    stride = 0
    for tried in range(size):
        if tried == 1:
            stride = draw_stride(walker, size)
        index += stride - (size if index + stride >= size else 0)
        outcome = attempt(walker, first + index)
        if outcome != fields.ENDED:
            return outcome
    return fields.ENDED


@inlined
def choose_step(walker):
    """Tries groups at random by their weights, until one has a step. Returns the outcome.

    That is WRONG for a deadlock: no instance has offered any state, not even one that is excluded.
    """
    groups = load(walker, fields.GROUPS)
    untried = load(walker, fields.UNTRIED)
    generated = load(walker, fields.GENERATED)
    total = 0
    for group in range(groups):
        store(untried, group, load(load(walker, fields.WEIGHTS), group))
        total += load(untried, group)
    while total:
        point = draw_below(walker, total)
        group = np.int64(0)
        while point >= load(untried, group):
            point -= load(untried, group)
            group += 1
        total -= load(untried, group)
        store(untried, group, 0)
        outcome = attempt_group(walker, group)
        if outcome != fields.ENDED:
            return outcome
    if load(walker, fields.GENERATED) > generated or not load(walker, fields.CHECKS_DEADLOCK):
        return fields.ENDED
    for group in range(groups):  # a group of weight 0 is never taken, but prevents a deadlock
        if load(load(walker, fields.WEIGHTS), group) == 0:
            outcome = attempt_group(walker, group)
            if outcome > fields.ENDED:  # neither MOVED nor ENDED
                return outcome
    return fields.ENDED if load(walker, fields.GENERATED) > generated else fields.WRONG


@inlined
def prepare_step(walker):
    """Makes the walk's last state the source of the next step; at LEVEL 0 there is none."""
    context = load(walker, fields.CONTEXT)
    state = load(context, heap_fields.SUCCESSOR)
    level = load(walker, fields.LEVEL)
    store(context, heap_fields.SOURCE, load(walker, fields.STATE) if level else 0)
    if level:
        use_states(context, load(walker, fields.STATE), state)
    else:
        use_states(context, state, load(context, heap_fields.SPARE))
    # If states carry their level, it is stored after their variables.
    if read_shared(walker, heap_fields.HAS_LEVEL):
        put32(state, read_shared(walker, heap_fields.VARIABLES), from_number(level + 1))
    store(walker, fields.ATTEMPT_COUNT, 0)


@inlined
def choose_start(walker):
    """Begins a walk, whose random numbers depend only on the seed and on its number."""
    number = load(walker, fields.WALK)
    seed = mix_bits(mix_bits(np.uint64(load(walker, fields.SEED)) + SEED) + np.uint64(number))
    bank = load(load(walker, fields.CONTEXT), register_fields.BANK)
    store(walker, fields.RANDOM, np.int64(seed))
    store(bank, register_fields.RANDOM, np.int64(mix_bits(~seed)))
    publish(walker, fields.TRACES_REGISTER, number + 1)
    # STRIDE is the number of threads, so "diameter" counts the walks of this thread.
    publish(walker, fields.DIAMETER_REGISTER, number // load(walker, fields.STRIDE) + 1)
    # COUNTERS has the address of each action's step counter, and ends with 0. All are reset.
    counter = load(walker, fields.COUNTERS)
    while load(counter, 0):
        store(load(counter, 0), 0, from_number(0))
        counter += 8
    # If the initial states were not listed, each walk runs the initial predicate.
    if load(walker, fields.INITIAL_COUNT) == 0:
        return attempt(walker, np.int64(0))
    words = read_shared(walker, heap_fields.STATE_WORDS)
    index = draw_below(walker, load(walker, fields.INITIAL_COUNT))
    copy(load(walker, fields.INITIAL) + 8 * words * index, load(walker, fields.CHOSEN), words)
    store(walker, fields.INSTANCE, load(walker, fields.INSTANCES))
    return fields.MOVED


@kernel("int64(int64)")
def list_initial(walker):
    """Runs the initial predicate. With IS_LISTING, all its states are written to INITIAL."""
    prepare_step(walker)
    return attempt(walker, np.int64(0))


@kernel("int64(int64)")
def advance(walker):
    """Goes on with the walks. The outcome is ENDED when all are done."""
    while load(walker, fields.WALK) < acquire(walker, fields.END):
        level = load(walker, fields.LEVEL)
        prepare_step(walker)
        outcome = fields.ENDED
        if level <= load(walker, fields.MAX_DEPTH):
            outcome = choose_step(walker) if level else choose_start(walker)
        if outcome == fields.ENDED:
            add(walker, fields.WALK, load(walker, fields.STRIDE))
            store(walker, fields.LEVEL, 0)
            continue
        if outcome != fields.MOVED:
            return outcome
        # The step is taken by swapping the two buffers.
        chosen = load(walker, fields.CHOSEN)
        store(walker, fields.CHOSEN, load(walker, fields.STATE))
        store(walker, fields.STATE, chosen)
        store(walker, fields.LEVEL, level + 1)
        note_action(walker)
        add(load(walker, fields.TAKEN), load(load(walker, fields.INSTANCE), fields.ACTION), 1)
        store(walker, fields.LONGEST, max(level, load(walker, fields.LONGEST)))
        if read_shared(walker, heap_fields.TOP) > load(walker, fields.MAX_HEAP):
            return fields.PAUSED
    return fields.ENDED
