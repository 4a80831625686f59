"""A TLA+ module as strategy.py needs it: its brief search, its proofs, and what follows them."""

from __future__ import annotations

from dataclasses import dataclass, field, replace

from spectrace.core.interface.runtime import Budget
from spectrace.core.interface.tla import TlaReport
from spectrace.proofs.options import ProveArguments
from spectrace.proofs.strategy import Searched
from spectrace.proofs.tla.api import Attempt, Prover, Request, finish_proof, prove_module
from spectrace.proofs.tla.first_states import search_briefly, search_unproved
from spectrace.proofs.tla.result import TlaProof


@dataclass
class ProvableModule:
    request: Request
    prover: Prover
    budget: Budget | None
    # Each result with its attempt, and with its counterexample before the search after the proof.
    _proofs: list[tuple[TlaProof, Attempt, TlaReport | None]] = field(default_factory=list)

    @property
    def has_lemmas(self) -> bool:
        return bool(self.request.lemmas or self.request.invariants)

    def search(self, options: ProveArguments, compiles: bool) -> Searched[TlaProof]:
        return search_briefly(self.request.opened, options, compiles)

    def prove(self, options: ProveArguments) -> TlaProof:
        request = replace(self.request, options=options)
        attempt, result = prove_module(request, self.prover, self.budget)
        self._proofs.append((result, attempt, result.counterexample))
        if result.has_claim:
            search_unproved(request.opened, result)
        return result

    def finish(self, result: TlaProof) -> None:
        """Asks cvc5, and writes the files."""
        for _, attempt, refuting in (x for x in self._proofs if x[0] is result):
            options = replace(attempt.request.options, time_limit=self.request.options.time_limit)
            attempt.request = replace(attempt.request, options=options)
            # A proof of safety is worth keeping, even if the module can deadlock.
            shown, result.counterexample = result.counterexample, refuting
            finish_proof(attempt, result, self.prover)
            result.counterexample = shown
