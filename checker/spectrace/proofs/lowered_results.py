"""Carries the result for a lowered spec (lowering.py) back to the one that the user wrote."""

from __future__ import annotations

from dataclasses import replace
from functools import partial

from spectrace.core.interface.search import Verdict
from spectrace.core.interface.spec import (
    Instance,
    SpecReport,
    frames,
    ir,
    walk_with_definitions,
)
from spectrace.proofs.induction import run_stage
from spectrace.proofs.lemmas.result import FoundLemmas
from spectrace.proofs.loop_steps import has_paused, list_flags, names_frame
from spectrace.proofs.proof import Proof, Settings
from spectrace.proofs.reachability import search_counterexample
from spectrace.proofs.smt.plan import ROUND
from spectrace.proofs.tcp_failures import confirm_on_original, describe_connections, explain_tcp

FIRST_STATES = 10_000


def carry_back(
    proof: Proof, search: FoundLemmas | None, real: Instance, settings: Settings
) -> None:
    """Adds what the lowering assumes to a proof, and puts a violation into steps of the spec."""
    proof.original = real
    must_end = _describe_loops(real, proof.instance)
    proof.scope = (*(proof.scope or ()), *describe_connections(real), *must_end)
    shown = proof.counterexample
    if not (shown and _is_false_loop_invariant(shown)):
        confirm_on_original(proof, search, real, settings, _explain)
    if must_end and proof.verdict is Verdict.HOLDS:
        run_stage(proof, "explain", partial(_find_endless_loop, proof, real, settings))


def _find_endless_loop(proof: Proof, real: Instance, settings: Settings) -> None:
    """Tests the assumption that loops end, in the first states of the given instance."""
    short = replace(settings, max_states=min(settings.max_states, FIRST_STATES))
    report = search_counterexample(replace(real, temporal=(), refinements=()), short)
    if report and report.result.error_kind is ir.ErrorKind.UNDEFINED:
        proof.counterexample = report


def _describe_loops(real: Instance, lowered: Instance) -> list[str]:
    model = real.model
    spans = {x.span for x in lowered.model.actions if x.name.startswith(ROUND)}
    restarts = (s for x in model.processes.values() for s in x.on_restart)
    nodes = walk_with_definitions(model, *model.actions, *restarts)
    loops = (x for x in nodes if isinstance(x, ir.For | ir.Reduce) and x.span in spans)
    places = dict.fromkeys(model.place(x) for x in loops if frames.is_while(x))
    return [f"assuming that the `while` at {place} ends {frames.IN_TIME}" for place in places]


def _find_paused_lemma(report: SpecReport) -> ir.Node | None:
    """Returns the lemma that a trace violates between two iterations, if it does."""
    model, trace = report.instance.model, report.result.trace
    lemmas = (x for x in model.properties if (x.kind, x.name) == ("lemma", report.result.property))
    return next(lemmas, None) if trace and has_paused(model, trace.states[-1]) else None


def _is_false_loop_invariant(report: SpecReport) -> bool:
    """Only a trace with iterations can show such a violation."""
    lemma = _find_paused_lemma(report)
    return bool(lemma and names_frame(report.instance.model, lemma))


def _explain(report: SpecReport) -> str:
    """Says why a claim fails only in the lowered spec."""
    name, model = report.result.property, report.instance.model
    if _find_paused_lemma(report):
        flags = ", ".join(f"`{x}`" for x in list_flags(model))
        return f"{name} fails between two rounds of a loop; let it depend on {flags}"
    return explain_tcp(report) or f"{name or 'an action'} fails if the rounds of loops are steps"
