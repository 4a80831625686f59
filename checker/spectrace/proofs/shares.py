"""Shares the time of `prove` among its stages.

Each `Share` gives a stage a fraction of the time that is left when it begins, and at most some
seconds. So with 40 seconds left, `Share(1 / 4, 4.0)` allows 4 seconds, and with 8 left it allows 2.
Without a time limit, only the seconds count. The time-outs of single calls stand beside the solver.

Invariant: the end of a share never decides a query. It leaves the query open, or a search without
a result, and `Proof.verdict` requires an answer to each query.
"""

from __future__ import annotations

from math import inf
from typing import NamedTuple

from spectrace.core.interface.runtime import perf_counter


class Share(NamedTuple):
    """The time that a stage may take."""

    fraction: float = 1.0
    seconds: float = inf

    def allow(self, end: float | None) -> float:
        """Returns the seconds for a stage that begins now; at most 0 if `end` has passed."""
        return min(self.seconds, self.fraction * (end - perf_counter()) if end else inf)

    def end_before(self, end: float | None) -> float:
        """Returns the deadline of a stage that begins now, by `perf_counter`."""
        return perf_counter() + self.allow(end)


# The plain command
BRIEF_SEARCH = Share(1 / 4, 30.0)  # work ends it, but a huge instance may take longer to compile
ANY_SIZE = Share(2 / 3)  # the rest is for the instance
SALVAGE_AFTER_WORK = Share(seconds=2.0)  # as SALVAGE, if counted work ends the search for lemmas
AFTER_WORK = Share(seconds=7.0)  # likewise for AFTER_SEARCH

# Asking the queries
FIRST_SAMPLES = Share(1 / 4, 1.5)  # before a large proof, which would come late to a false lemma
FIRST_LOWERED = Share(1 / 4, 1.5)  # for all parameters that may be zero or negative
LOWERED_GLANCE = 0.25  # seconds of that for one value of one of them
START = Share(0.1, 2.0)  # is there an initial state? A proof does not need the answer
SOLVER = Share(0.6)  # then it pauses for a look at the configured size
SMALL_ENCODING = Share(1 / 2, 20.0)  # of the instance that tells which lemmas a query needs

# Refuting the open queries, which the solver may yet prove
SMALLEST = Share(1 / 4, 4.0)  # instances with at most two of everything
EARLY_LOOK = Share(1 / 4, 2.0)  # the configured size, and again larger ones
LOOK_SINCE_LAST = 0.15  # or this fraction of the time since the last look, if that is more
WALKS = Share(1 / 4, 30.0)  # work ends them, but a huge instance may take longer to compile
FIRST_STATES = Share(seconds=60.0)  # likewise for the search after a proof

# Explaining a failure
MINIMAL_STATE = Share(1 / 2, 10.0)  # minimising uses all of its time, and the replay needs some too
SMALL_BRIEFLY = Share(1 / 5, 5.0)
SMALL_GUIDE = Share(1 / 4, 30.0)  # the instance of SMALL_ENCODING
CONFIGURED = Share(1 / 2, 30.0)
LARGER = Share(1 / 2, 10.0)
NEEDED_LEMMAS = Share(1 / 2, 10.0)
SMALL = Share(2 / 3, 30.0)
REACHABILITY = Share(1 / 2)  # the rest is for SUSPECTS
ARTEFACT = Share(1 / 3, 15.0)
SUSPECTS = Share(seconds=10.0)
LOWERED_SAMPLE = Share(seconds=3.0)  # for each parameter that is lowered to find a violation
LOWER_LIMIT = Share(seconds=10.0)  # raising it again, to suggest an `assume`

# A search for lemmas
WITH_SEARCH = Share(seconds=120.0)  # for everything, if there is no time limit
FIRST_PROOF = Share(0.4)  # it stops at its first failure, and so seldom uses this
AFTER_SEARCH = Share(1 / 3, 15.0)  # kept for a failure, as the spec is then encoded twice more
AFTER_LONG_SEARCH = Share(0.1)  # or this, if it is more: a long limit suggests a large spec
SALVAGE = Share(0.05)  # of the search, kept for sorting out its lemmas
PARTIAL_LEMMAS = Share(0.65)  # proving them may take several rounds
FAILED_PROOF = Share(1 / 2)  # a false query would use up the time for its counterexample

# An instance that is too large for Boolean terms
LARGE_SEARCH = Share(0.7)  # for lemmas
LARGE_VIOLATION = Share(1 / 2, 10.0)
LARGE_STATE = Share(seconds=30.0)

# TLA+ and exports
TRANSLATED = Share(0.85)  # the rest is for the audit, or for OTHER_SIZES
OTHER_SIZES = Share(seconds=15.0)
EXPORT_ENCODING = Share(1 / 6)  # like SMALL_ENCODING
OTHER_SOLVER = Share(1 / 2)  # kept for cvc5
