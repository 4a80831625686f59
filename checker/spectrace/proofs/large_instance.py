"""Proves an instance that is too large for Boolean terms, with the encoding for any size.

The sizes of the instance become assumptions, so this is never harder than a proof for all sizes.
Like that, it does not cover deadlocks or the capacity of the network, which the report lists. If it
fails, a short bounded check looks for a real counterexample.
"""

from __future__ import annotations

from contextlib import suppress

from spectrace.core.interface.runtime import perf_counter, seconds_left
from spectrace.core.interface.search import with_unlimited_capacities
from spectrace.core.interface.spec import Instance, ir, max_elements, parts
from spectrace.proofs.any_size import UnboundedAttempt
from spectrace.proofs.options import DEFAULT_DEPTH
from spectrace.proofs.smt.terms import TooLarge
from spectrace.proofs.smt.unbounded.fixed.unrolling import check_fixed, report_fixed
from spectrace.proofs.smt.unbounded.terms.shapes import NotEncodable

MAX_TERMS = 50_000  # in the properties; with more, the Boolean encoding usually takes minutes
SEARCH_SECONDS = 10.0


def has_large_properties(instance: Instance) -> bool:
    return sum(_count_terms(prop.expr) for prop in instance.properties) > MAX_TERMS


def _count_terms(e: ir.Expr) -> int:
    """Returns the size of an expression after its quantifiers are expanded."""
    sizes = list(map(_count_terms, parts(e)))
    if isinstance(e, ir.Quant | ir.Fold | ir.SetOf):
        return sizes[0] + int(max_elements(e.domain.type)) * (1 + sum(sizes[1:]))
    return 1 + sum(sizes)


class FixedSizeAttempt(UnboundedAttempt):
    """A proof of one instance. No other instance can refute it."""

    refutes_early = False

    def explain(self) -> None:
        if not self.search.list_open():
            return
        instance = with_unlimited_capacities(self.instance)
        end = perf_counter() + min(SEARCH_SECONDS, seconds_left(self.proof.settings.end) / 2)
        with suppress(NotEncodable, TooLarge):
            result = check_fixed(instance, DEFAULT_DEPTH, end)
            if result.trace is not None:
                self.proof.counterexample = report_fixed(instance, result)
