"""Constants shared by the kernel in random_steps.py and its callers."""

# fmt: off
FIELDS = (
    # the compiled spec: words of a state, addresses of its functions, its actions; masks of predicates: those that end a walk,
    # and those that are only recorded; whether a deadlock ends the walks
    "WORDS", "EXPAND", "CHECK", "TOUCHED", "ACTIONS", "STOP", "WATCH", "DEADLOCK",
    # the initial states, and how many they are; most steps of a walk; the seed; a weight for each action; the halt flag
    "INITIAL", "INITIALS", "DEPTH", "SEED", "WEIGHTS", "HALT",
    # buffers: the state, the one before, its successors, how many fit, how many there were, statistics and event of one call;
    # for each action, the sums of the weights and of the successors before it
    "ROW", "BEFORE", "OUT", "CAP", "NEED", "STATS", "EVENT", "SUMS",
    # the current walk: its number, its steps (-1: it has not begun), the random number, the recorded predicates that it has not
    # reached; where its states are stored (0: nowhere)
    "WALK", "AT", "DRAWN", "UNREACHED", "RECORD",
    # results: for each action its steps, and the bitwise or of its statistics; steps of all walks, and of the longest;
    # least steps to each predicate, and the greatest of these numbers; what has ended the walk
    "TAKEN", "EVER", "STEPS", "LONGEST", "BEST", "WORST", "WHICH",
)
(
    WORDS, EXPAND, CHECK, TOUCHED, ACTIONS, STOP, WATCH, DEADLOCK, INITIAL, INITIALS, DEPTH, SEED, WEIGHTS, HALT,
    ROW, BEFORE, OUT, CAP, NEED, STATS, EVENT, SUMS, WALK, AT, DRAWN, UNREACHED, RECORD,
    TAKEN, EVER, STEPS, LONGEST, BEST, WORST, WHICH,
) = range(len(FIELDS))
# fmt: on

DONE, HALTED, NARROW, PREDICATE, FAULT, STEP, STUCK = range(7)  # why the kernel returned; NARROW: too few successors fit
