"""Proves an instance that is too large for Boolean terms, with the encoding for any size.

The sizes of the instance become assumptions, so this is never harder than a proof for all sizes.
Like that, it does not cover deadlocks or the capacity of the network, which the report lists. If it
fails, it looks for a counterexample to induction, and a short bounded check for a real one.
"""

from __future__ import annotations

from contextlib import suppress
from dataclasses import replace

from spectrace.core.interface.errors import StopCause
from spectrace.core.interface.runtime import suspend_limits
from spectrace.core.interface.search import Verdict
from spectrace.core.interface.spec import Instance
from spectrace.proofs import shares
from spectrace.proofs.any_size import UnboundedAttempt
from spectrace.proofs.lemmas.find import Finder
from spectrace.proofs.lemmas.result import INTERRUPTED, FoundLemmas
from spectrace.proofs.lemmas.sizes import SizeChooser
from spectrace.proofs.lemmas.status import Status
from spectrace.proofs.options import DEFAULT_DEPTH
from spectrace.proofs.proof import Proof, Reachability, Settings
from spectrace.proofs.refutation import SETBACKS
from spectrace.proofs.smt.cti import Cti
from spectrace.proofs.smt.unbounded.fixed.cti import find_large_cti
from spectrace.proofs.smt.unbounded.fixed.unrolling import Unrolling, check_fixed, report_fixed
from spectrace.proofs.smt.unbounded.small import translate_query
from spectrace.proofs.smt.unbounded.terms.shapes import NotEncodable
from spectrace.proofs.trial_sizes import with_wide_numbers


class FixedSizeAttempt(UnboundedAttempt):
    """A proof of one instance. No other instance can refute it."""

    refutes_early = False

    def explain(self) -> None:
        if not self.search.list_open():
            return
        instance = with_wide_numbers(self.instance)
        with suppress(NotEncodable, *SETBACKS), self.search.limit(shares.LARGE_VIOLATION):
            result = check_fixed(instance, DEFAULT_DEPTH, self.search.end)
            if result.stopped_by == StopCause.INTERRUPT:
                raise KeyboardInterrupt
            if result.trace is not None:
                with suspend_limits():
                    self.proof.counterexample = report_fixed(instance, result)
                return
        with suppress(NotEncodable, *SETBACKS), self.search.limit(shares.LARGE_STATE):
            self._find_cti(instance)

    def _find_cti(self, instance: Instance) -> None:
        found = find_large_cti(Unrolling(instance, self.search.end), self.search.list_open())
        if found is None:
            return
        query, result = found
        finite = translate_query(query, self.encoded.steps, instance)
        assert finite
        assert result.trace is not None
        proof = self.proof
        proof.cti_report = report_fixed(instance, result)
        proof.cti = Cti(finite, result.trace, minimal=False)
        proof.reachability = Reachability(None, why_not="the instance is too large to search")
        proof.confirmed.add(query)


def prove_large(
    instance: Instance, settings: Settings, finds_lemmas: bool, status: Status
) -> tuple[Proof, FoundLemmas | None]:
    """Returns the proof, and the result of any search for lemmas. Raises NotEncodable.

    Lemmas are found in small instances, as for any size, and are proved at the given sizes.
    """
    settings = replace(settings, fixes_sizes=True)
    attempt = FixedSizeAttempt(instance, settings)
    if not (finds_lemmas and attempt.ask(shares.FIRST_PROOF)) or attempt.proof.vacuous:
        return attempt.finish(settings.end), None
    if attempt.proof.verdict is Verdict.HOLDS or attempt.proof.interrupted:
        search = FoundLemmas(failure=INTERRUPTED * attempt.proof.interrupted)
    else:
        seconds = (shares.LARGE_SEARCH if settings.end else shares.WITH_SEARCH).allow(settings.end)
        narrow = SizeChooser(instance).narrow(instance)
        search = Finder(narrow, settings, True, seconds, status=status).run()
    if search.proof:
        return search.proof, search
    attempt.proof.interrupted |= search.failure == INTERRUPTED
    proof = attempt.finish(settings.end)
    if proof.verdict is Verdict.HOLDS:
        return proof, FoundLemmas(proof=proof)
    # What the search has found is only about other sizes.
    return proof, replace(search, lemmas=[], violation=None)
