"""Builds the SMT-LIB files of a proof by induction, for `export --to smt2` and `prove --cvc5`.

There is a file for each *query*, such as whether an action preserves an invariant, so that another
solver can confirm the proof. Z3 answers the queries first, because each file records the expected
answer, and because the answers decide what the files contain: an invariant that the others imply
needs no queries for the actions, and a query for any size gets only the lemmas that it needs.

smt2.py formats the files.
"""

from __future__ import annotations

from collections.abc import Callable, Sequence
from contextlib import suppress
from dataclasses import replace
from functools import partial
from typing import NamedTuple

from spectrace.core.interface.errors import UnsupportedError
from spectrace.core.interface.reports import InterruptedFiles
from spectrace.core.interface.runtime import TimeLimitExceeded, perf_counter, seconds_left
from spectrace.core.interface.spec import Instance, ir
from spectrace.proofs import shares
from spectrace.proofs.any_size import ATTEMPTS, prepare
from spectrace.proofs.confirmation import Confirmation, confirm_files
from spectrace.proofs.induction import ask_all, encoding_in_time, run_stage
from spectrace.proofs.options import ProveArguments
from spectrace.proofs.proof import Proof, Settings
from spectrace.proofs.result import Inductive
from spectrace.proofs.smt import plan as p
from spectrace.proofs.smt.induction import Induction
from spectrace.proofs.smt2 import Case, build_files
from spectrace.proofs.trial_sizes import with_trial_capacities

CONFIRM_SECONDS = 120.0  # for Z3 to find the lemmas that each query needs; later ones get all
ANSWERS = {"proved": "unsat", "refuted": "sat", "unknown": "unknown"}


class Wording(NamedTuple):
    """The title of the files, and the user's names for those in a spec translated from TLA+."""

    title: Sequence[str] = ()
    rename: Callable[[str], str] = str


def build_query_files(
    instance: Instance,
    settings: Settings,
    unbounded: bool,
    seconds: float,
    wording: Wording,
    answered: Sequence[p.Answered] = (),
) -> dict[str, str]:
    """Returns the SMT-LIB scripts by file name.

    seconds: the time for all answers, if the settings have no deadline.
    answered: the answers of an earlier proof of the instance. They save time, but change no query.
    """
    if unbounded or settings.fixes_sizes:
        return _export_any_size(instance, settings, seconds, wording, answered)
    return _export_instance(instance, settings, seconds, wording)


def build_proof_files(
    proof: Proof, options: ProveArguments, seconds: float, wording: Wording
) -> dict[str, str]:
    """The queries of a proof, with the lemmas that it has found."""
    settings = replace(proof.settings, end=options.end)
    proved = [answer for answer in proof.answered if answer.status == "proved"]
    return build_query_files(proof.instance, settings, options.unbounded, seconds, wording, proved)


def confirm_proof(result: Inductive, proof: Proof, wording: Wording) -> None:
    """Adds the answers of cvc5 to a finished proof. Raises AuditError."""
    try:
        options = result.options
        if options.time_limit:
            seconds_left(options.end)
            kept = shares.OTHER_SOLVER.allow(options.end)
            options = replace(options, time_limit=options.time_limit - kept)
        files = build_proof_files(proof, options, CONFIRM_SECONDS, wording)
        # After Ctrl-C the files are still returned, in a dict of this class.
        if isinstance(files, InterruptedFiles):
            raise KeyboardInterrupt
        result.confirmation = confirm_files(files, result.options)
    except UnsupportedError, TimeLimitExceeded:  # no time is left
        result.confirmation = Confirmation(unconfirmed=["all queries"])
    except KeyboardInterrupt:
        result.confirmation = Confirmation(unconfirmed=["all queries"])
        result.mark_interrupted()


def _export_instance(
    instance: Instance, settings: Settings, seconds: float, wording: Wording
) -> dict[str, str]:
    with encoding_in_time(settings):
        instance, capacities_suffice = with_trial_capacities(instance)
        # If a complete search has shown that the capacities suffice, no query need show it again.
        ignored = (ir.ErrorKind.OVERFLOW,) if capacities_suffice else ()
        induction = Induction(instance, settings.k, settings.deadlock, ignored)
    actions = p.name_actions(instance.actions)
    proof = Proof(instance, _with_time_limit(settings, seconds), induction.plan, actions, [])
    run_stage(proof, "solve", lambda: ask_all(proof, induction.ask))
    answers = {answer.query: ANSWERS[answer.status] for answer in proof.answered}

    def cases_of(query: p.Query) -> list[Case]:
        if induction.is_trivial(query):
            return []
        return [([induction.condition(query)], answers[query])]

    title = wording.title or [f"{instance.model.name}, instance {instance.name}"]
    queries = _list_needed(proof)
    files = build_files(title, queries, actions, cases_of, induction.background, wording.rename)
    return InterruptedFiles(files) if proof.interrupted else files


def _export_any_size(
    instance: Instance,
    settings: Settings,
    seconds: float,
    wording: Wording,
    answered: Sequence[p.Answered],
) -> dict[str, str]:
    with encoding_in_time(settings):
        proof, encoded = prepare(instance, settings)
    proof.settings = _with_time_limit(proof.settings, seconds)
    proof.answered += answered
    encoded.end = proof.settings.end
    for answer in proof.answered:
        encoded.remember(answer)
    run_stage(proof, "solve", lambda: ask_all(proof, encoded.ask, encoded.remember, ATTEMPTS))
    sizes = f"instance {instance.name}" if settings.fixes_sizes else "any sizes"
    title = wording.title or [f"{instance.model.name}, {sizes}"]
    queries = _list_needed(proof)
    build = partial(
        build_files, title, queries, proof.actions, encoded.export_cases, rename=wording.rename
    )
    if not proof.interrupted:
        with suppress(KeyboardInterrupt):
            return build()
    encoded.end = perf_counter()  # so that nothing more is solved
    return InterruptedFiles(build())


def _with_time_limit(settings: Settings, seconds: float) -> Settings:
    return replace(settings, end=settings.end or perf_counter() + seconds)


def _list_needed(proof: Proof) -> list[p.Query]:
    """Returns the queries that a complete proof consists of.

    Whether an action is POSSIBLE is no part of it, and IMPLIED only where it has replaced other
    queries.
    """
    asked = [answer.query for answer in proof.answered if answer.query.kind != p.POSSIBLE]
    return [q for q in asked if q.kind != p.IMPLIED or q.target in proof.implied]
