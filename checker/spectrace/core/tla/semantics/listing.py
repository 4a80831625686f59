"""Lists a large set for a binder of the reference evaluator, or for a choice in an action.

Only the candidates are listed (candidates.py), and the caller evaluates its whole formula for
each. A small set is listed whole, so that an audit can test those rules against it. If a listing
takes long, the user is told which it is.
"""

from __future__ import annotations

import time
from collections import defaultdict
from collections.abc import Callable, Iterable, Iterator
from contextlib import suppress
from functools import cache, partial

from spectrace.core.tla.semantics import candidates, sets
from spectrace.core.tla.semantics.candidates import Selection, select
from spectrace.core.tla.semantics.closures import FAILURES, Code, Environment
from spectrace.core.tla.semantics.context import Context
from spectrace.core.tla.semantics.terms import Kind, Term, location_stripper, walk
from spectrace.core.tla.semantics.values import LazySet, Value

NOTE_SECONDS = 2.0  # in all listings of one term


class Lister:
    """Lists the sets of one evaluator.

    translate: gives the code for the value of a term.
    """

    def __init__(self, context: Context, translate: Callable[[Term], Code]) -> None:
        self._context = context
        self._translate = translate
        self._strip = location_stripper()
        self._written: dict[Term, Term] = {}  # for each stripped part of a set
        self._select = cache(self._select_anew)
        self._seconds: defaultdict[Term, float] = defaultdict(float)

    def narrow(self, binder: Term, assigned: Kind | None, base: LazySet, env: Environment) -> Value:
        """Returns what to list in place of `base`, the value of a binder's set."""
        find = cache(partial(self._find, binder, assigned, base, env.copy()))
        return sets.Narrowed(base, find, partial(self._watch, binder))

    def _select_anew(
        self, binder: Term, missing: frozenset[Term] | None, may_skip: bool
    ) -> Selection | None:
        self._written |= {self._strip(x): x for x in walk(binder.operands[:1]) if x.location}
        return None if binder.kind is Kind.MAP else select(self._strip(binder), missing, may_skip)

    def _find(
        self, binder: Term, assigned: Kind | None, base: LazySet, env: Environment
    ) -> tuple[Value, bool]:
        """Returns the candidates, and whether all of them pass."""
        missing = assigned and frozenset(x for x in binder.free - env.keys() if x.kind is assigned)
        for may_skip in (False,) if base.has_condition else (True, False):
            selection = self._select(binder, missing, may_skip)
            with suppress(*FAILURES, RecursionError):  # a rule may evaluate more than TLC does
                if selection and (not may_skip or base.size() > candidates.HUGE):
                    found = self._translate(selection.candidates)(env)
                    sets.cardinality(found)  # evaluates its lazy filters, which may fail too
                    return found, not selection.rest
        return base, False

    def _watch(self, binder: Term, listed: Value, elements: Iterable[Value]) -> Iterator[Value]:
        """Yields the elements of a set, and notes it if they take long."""
        seconds = self._seconds
        # A filter has this note for its own set.
        is_due = type(listed) is not sets.CachingFilter and sets.max_size(listed) >= sets.LARGE
        last = time.monotonic()
        for element in elements:
            if is_due:
                now = time.monotonic()
                seconds[binder] += now - last
                last = now
                if seconds[binder] >= NOTE_SECONDS:
                    is_due = False
                    shown = self._written.get(binder.operands[0], binder.operands[0])
                    is_written = shown.operands and (shown.location or not binder.location)
                    self._context.note_listing(shown if is_written else binder, listed)
            yield element
