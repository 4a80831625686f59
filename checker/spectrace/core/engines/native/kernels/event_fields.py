"""The words in which a spec's `expand` reports what it found besides successors."""

CUT = 0  # the number of steps that the bound cut
ERROR_SITE = 1  # the number of the site of the first evaluation error + 1; 0 if there was none
VIOLATED = 2  # a bit for each violated step property
NO_DEADLOCK = 3  # not 0 if a state without successors is not a deadlock
EVENT_WORDS = 4
