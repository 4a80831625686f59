"""The rank of the first property of each kind.

Of several evaluation errors at the same depth, the one of lowest rank is reported. An action has
rank 0.
"""

STRIDE = 1 << 20  # more than a spec has properties of one kind

INVARIANT_RANK = 1
REACHABLE_RANK = STRIDE
STEP_RANK = 2 * STRIDE
BOUND_RANK = 3 * STRIDE
TERMINAL_RANK = BOUND_RANK + 1
TEMPORAL_RANK = 4 * STRIDE
MAPPING_RANK = 5 * STRIDE
