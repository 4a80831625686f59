"""Numba kernels that evaluate Boolean circuits in many states at once, and take random steps.

The search for lemmas needs many reachable states, against which it tests candidates. It samples
them by random walks (../lemmas/walks.py) on the spec as a circuit over the bits of a state. A
*rule* is an action with fixed arguments: a guard, and a new value for each bit that it writes. A
step of all walks is `evaluate_gates`, then `choose_rules`, then `apply_rules`.

Values are bit-sliced: a node of the circuit has a row of words, and each bit position (a *lane*) is
one state. All gates are conjunctions. An operand is 2 * node, plus 1 if it is negated. So the gate
"node 3 and not node 5" is stored as 2, 6, 11: the number of operands, and then these.

`load` and `store` access a word at a raw address and an index.
"""

import numpy as np

from spectrace.core.engines.native.kernels.instructions import load, lowest_bit, store
from spectrace.core.engines.native.kernels.kernel_code import kernel
from spectrace.core.engines.native.kernels.table import inlined, mix_bits

# In one walk, the weights of actions differ by up to 2**7, and those of their rules by 2**3 more.
ACTION_SPREAD = 7
RULE_SPREAD = 3


@inlined
def mix(seed, number):
    """Hashes a seed and a number to a pseudo-random number that is not negative."""
    return np.int64(mix_bits(np.uint64(seed + number * 0x632BE59BD9B4E019)) >> np.uint64(1))


@kernel("int64(int64[::1], int64[:, ::1], int64)")
def evaluate_gates(gates, values, node):
    """Fills the rows from `node` on. A gate is the number of its operands, followed by these."""
    words = values.shape[1]
    base = np.int64(values.ctypes.data)
    at = 0
    while at < gates.shape[0]:
        result = base + 8 * words * node
        for word in range(words):
            store(result, word, -1)
        for i in range(at + 1, at + 1 + gates[at]):
            source = base + 8 * words * (gates[i] >> 1)
            flip = -(gates[i] & 1)
            for word in range(words):
                store(result, word, load(result, word) & (load(source, word) ^ flip))
        at += 1 + gates[at]
        node += 1
    return 0


@kernel("int64(int64[:, ::1], int64[::1], int64[::1], int64, int64[::1], int64[::1])")
def choose_rules(guards, actions, seeds, step, totals, chosen):
    """Picks a random enabled rule for each lane, or -1.

    The seed of a lane decides the weights, so each walk prefers other actions and arguments.
    `totals` is scratch space.
    """
    for lane in range(chosen.shape[0]):
        totals[lane] = 0
        chosen[lane] = -1
    for rule in range(guards.shape[0]):
        for word in range(guards.shape[1]):
            enabled = guards[rule, word]
            while enabled:
                lane = 64 * word + lowest_bit(enabled)
                enabled &= enabled - 1
                of_rule = mix(seeds[lane], rule)
                of_action = mix(seeds[lane], -1 - actions[rule])
                weight = 1 << (of_action & ACTION_SPREAD) + (of_rule & RULE_SPREAD)
                totals[lane] += weight
                # Weighted reservoir sampling: one pass picks each rule in proportion to its weight.
                if mix(of_rule, step) % totals[lane] < weight:
                    chosen[lane] = rule
    return 0


@kernel("int64(int64[::1], int64[::1], int64[::1], int64[:, ::1], int64[:, ::1])")
def apply_rules(chosen, starts, positions, written, states):
    """Takes the chosen step in each lane of `states`.

    Rule r sets the bit `positions[i]` to `written[i]`, for i from `starts[r]` to `starts[r + 1]`.
    """
    for lane in range(chosen.shape[0]):
        rule = chosen[lane]
        if rule < 0:
            continue
        word = lane >> 6
        mask = 1 << (lane & 63)
        for i in range(starts[rule], starts[rule + 1]):
            old = states[positions[i], word]
            states[positions[i], word] = old & ~mask | written[i, word] & mask
    return 0
