"""Decides which searches and proofs `prove` runs, and which of their results it reports.

The plain command searches the first states of the instance for a flaw, then tries a proof for any
size, and falls back on a proof of the instance. A spec without lemmas gets a search for them in
both proofs. Flags select one of the proofs.

Invariant: the fallback never hides a counterexample to a claim of the spec.
"""

from __future__ import annotations

from dataclasses import replace
from typing import NamedTuple, Protocol

from spectrace.core.interface.errors import BindError, Exit, UnsupportedError
from spectrace.proofs import shares
from spectrace.proofs.options import ProveArguments
from spectrace.proofs.result import ProofOutcome
from spectrace.proofs.smt.work import WorkAccount

# The work of a search for lemmas that no flag has asked for, in the units of smt/work.py.
ANY_SIZE_WORK = 32_000_000
INSTANCE_WORK = 5_000_000
REFUSAL = "this cannot be proved for any size: "


class Searched[R](NamedTuple):
    """The result of a brief search of the instance."""

    failure: R | None = None
    is_exhaustive: bool = False


class Provable[R](Protocol):
    """A spec in either language."""

    @property
    def has_lemmas(self) -> bool: ...

    def search(self, options: ProveArguments, compiles: bool) -> Searched[R]:
        """Searches the first states. compiles: whether machine code goes on after Python."""

    def prove(self, options: ProveArguments) -> R:
        """Runs and audits one proof, and writes no file."""


def prove_best[R: ProofOutcome](spec: Provable[R], options: ProveArguments) -> R:
    """Runs an induction. Raises the errors of `prove`."""
    if options.is_plain and not (spec.has_lemmas or options.only or options.find_lemmas):
        options = replace(options, find_lemmas=True, lemma_work=WorkAccount(ANY_SIZE_WORK))
    # Written lemmas mostly belong to a correct spec, which would only wait for the compiler.
    if (options.is_plain or options.find_lemmas) and not options.only:
        searched = spec.search(options, compiles=options.find_lemmas)
        if searched.failure is not None:
            return searched.failure
        options = replace(options, is_explored=searched.is_exhaustive)
    share = shares.ANY_SIZE.fraction if options.is_plain else 1
    try:
        first = spec.prove(
            replace(options, time_limit=options.time_limit and share * options.time_limit)
        )
    except (UnsupportedError, BindError) as refusal:
        is_searched = options.find_lemmas or options.is_explored or isinstance(refusal, BindError)
        if not is_searched and (failure := spec.search(options, compiles=True).failure) is not None:
            return failure
        if not options.is_plain:
            raise
        special = _prove_instance(spec, options)
        hint = f"; {refusal.hint}" if isinstance(refusal, BindError) and refusal.hint else ""
        special.not_for_any_size = refusal.text.removeprefix(REFUSAL) + hint
        return special
    return _choose(spec, options, first) if options.is_plain else first


def _choose[R: ProofOutcome](spec: Provable[R], options: ProveArguments, general: R) -> R:
    """Returns the result for any size, unless that for the instance says more."""
    general.strict = options.strict
    if general.exit in (Exit.OK, Exit.BUG, Exit.INTERRUPTED) or general.is_final:
        return general
    try:
        special = _prove_instance(spec, options)
    except UnsupportedError, BindError:
        return general
    except KeyboardInterrupt:
        general.mark_interrupted()
        return general
    special.strict = options.strict
    special.stand_in_for(general)
    if special.exit == Exit.INTERRUPTED:
        general.mark_interrupted()
        return general
    is_decided = special.exit in (Exit.OK, Exit.BUG) or special.is_final
    return special if is_decided or general.needs_instance else general


def _prove_instance[R](spec: Provable[R], options: ProveArguments) -> R:
    work = options.lemma_work and WorkAccount(INSTANCE_WORK)
    return spec.prove(replace(options, unbounded=False, lemma_work=work))
