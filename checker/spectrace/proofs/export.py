"""Answers the queries of a proof by induction, in order to export them with their status."""

from __future__ import annotations

from contextlib import suppress
from dataclasses import replace
from functools import partial

from spectrace.core.interface.reports import InterruptedFiles
from spectrace.core.interface.runtime import perf_counter
from spectrace.core.interface.spec import Instance, ir
from spectrace.proofs.any_size import ATTEMPTS, prepare
from spectrace.proofs.api import instance_of, reporting_refusals, settings_of
from spectrace.proofs.induction import ask_all, encoding_in_time, run_stage
from spectrace.proofs.options import ProveArguments
from spectrace.proofs.proof import Proof, Settings
from spectrace.proofs.smt import plan as p
from spectrace.proofs.smt.induction import Induction
from spectrace.proofs.smt2 import Case, build_files
from spectrace.proofs.trial_sizes import with_trial_capacities

ANSWERS = {"proved": "unsat", "refuted": "sat", "unknown": "unknown"}


def build_query_files(request: ProveArguments, seconds: float) -> dict[str, str]:
    """The SMT-LIB scripts by file name. `seconds`: for all answers, if the request has no limit."""
    instance = instance_of(request)
    export = _export_any_size if request.unbounded else _export_instance
    with reporting_refusals(instance):
        return export(instance, settings_of(request), seconds)


def _export_instance(instance: Instance, settings: Settings, seconds: float) -> dict[str, str]:
    with encoding_in_time(settings):
        instance, capacities_suffice = with_trial_capacities(instance)
        ignored = (ir.ErrorKind.OVERFLOW,) if capacities_suffice else ()
        induction = Induction(instance, 1, settings.deadlock, ignored)
    actions = p.name_actions(instance.actions)
    proof = Proof(instance, _with_time_limit(settings, seconds), induction.plan, actions, [])
    run_stage(proof, "solve", lambda: ask_all(proof, induction.ask))
    answers = {answer.query: ANSWERS[answer.status] for answer in proof.answered}

    def cases_of(query: p.Query) -> list[Case]:
        if induction.is_trivial(query):
            return []
        return [([induction.condition(query)], answers[query])]

    title = f"{instance.model.name}, instance {instance.name}"
    files = build_files(title, _list_needed(proof), actions, cases_of, induction.background)
    return InterruptedFiles(files) if proof.interrupted else files


def _export_any_size(instance: Instance, settings: Settings, seconds: float) -> dict[str, str]:
    with encoding_in_time(settings):
        proof, encoded = prepare(instance, settings)
    proof.settings = _with_time_limit(proof.settings, seconds)
    encoded.end = proof.settings.end
    run_stage(proof, "solve", lambda: ask_all(proof, encoded.ask, attempts=ATTEMPTS))
    title = f"{instance.model.name}, any sizes"
    build = partial(build_files, title, _list_needed(proof), proof.actions, encoded.export_cases)
    if not proof.interrupted:
        with suppress(KeyboardInterrupt):
            return build()
    encoded.end = perf_counter()  # so that nothing more is solved
    return InterruptedFiles(build())


def _with_time_limit(settings: Settings, seconds: float) -> Settings:
    return replace(settings, end=settings.end or perf_counter() + seconds)


def _list_needed(proof: Proof) -> list[p.Query]:
    """The queries that a complete proof consists of."""
    asked = [answer.query for answer in proof.answered if answer.query.kind != p.POSSIBLE]
    return [q for q in asked if q.kind != p.IMPLIED or q.target in proof.implied]
