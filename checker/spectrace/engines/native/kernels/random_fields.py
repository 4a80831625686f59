"""Constants shared by the kernel in random_steps.py and its callers."""

# fmt: off
FIELDS = (
    # the compiled spec
    # words of a state; addresses of functions; the number of actions
    "WORDS", "EXPAND", "CHECK", "TOUCHED", "ACTIONS",
    "STOP", "WATCH",  # masks of predicates that end the walks, and of those that are only recorded
    "DEADLOCK",  # whether a deadlock ends the walks
    # settings
    "INITIAL", "INITIALS",  # the initial states, and their number
    # most steps of a walk; the seed; a weight for each action; the halt flag
    "DEPTH", "SEED", "WEIGHTS", "HALT",
    # buffers
    "ROW", "BEFORE",  # the current state, and the previous one
    "OUT", "CAP", "NEED",  # the successors; how many fit; how many there were, if they did not fit
    "STATS", "EVENT",  # the statistics and the event of one expansion
    # for each action, the sums of the weights and of the successors of the actions before it
    "SUMS",
    # the current walk
    # its number; its steps so far (-1: not begun); the state of the random generator
    "WALK", "AT", "RANDOM",
    # the WATCH predicates that it has not reached; where its states are stored (0: nowhere)
    "UNREACHED", "RECORD",
    # results
    "TAKEN", "STATS_UNION",  # for each action: its steps; the bitwise or of its statistics
    "STEPS", "LONGEST",  # steps of all walks, and of the longest
    # for each predicate, the fewest steps that reached it; the maximum of these
    "LEAST_STEPS", "MAX_LEAST",
    "WHICH",  # the predicate, fault site or step property that ended the walks
)
(
    WORDS, EXPAND, CHECK, TOUCHED, ACTIONS, STOP, WATCH, DEADLOCK, INITIAL, INITIALS, DEPTH, SEED, WEIGHTS, HALT,
    ROW, BEFORE, OUT, CAP, NEED, STATS, EVENT, SUMS, WALK, AT, RANDOM, UNREACHED, RECORD,
    TAKEN, STATS_UNION, STEPS, LONGEST, LEAST_STEPS, MAX_LEAST, WHICH,
) = range(len(FIELDS))
# fmt: on

DONE, HALTED, BUFFER_FULL, PREDICATE, FAULT, STEP, DEADLOCKED = range(7)  # why the kernel returned
