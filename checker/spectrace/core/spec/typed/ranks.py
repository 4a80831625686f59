"""The priorities that decide which evaluation error a search reports.

Of several evaluation errors at the same depth, the one of lowest rank is reported, so that the
choice does not depend on the order of the search. An action has rank 0. Each constant here is the
rank of the first property of a kind, and the others of that kind follow it. MAPPING_RANK is for the
mappings of refinements.
"""

STRIDE = 1 << 20  # more than a spec has properties of one kind

INVARIANT_RANK = 1
REACHABLE_RANK = STRIDE
STEP_RANK = 2 * STRIDE
BOUND_RANK = 3 * STRIDE
TERMINAL_RANK = BOUND_RANK + 1
TEMPORAL_RANK = 4 * STRIDE
MAPPING_RANK = 5 * STRIDE
