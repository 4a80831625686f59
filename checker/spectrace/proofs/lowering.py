"""Lowers a spec to what the encoding for any size takes, and carries the result back.

`network tcp` becomes a bag (tcp.py), and then the rounds of loops become steps (loop_steps.py).
"""

from __future__ import annotations

from contextlib import suppress
from dataclasses import replace

from spectrace.core.interface.runtime import Meter
from spectrace.core.interface.search import evaluate_property
from spectrace.core.interface.spec import (
    UNLIMITED_CAPACITIES,
    Instance,
    InstanceDecl,
    NoInitialValue,
    SpecReport,
    bind,
    frames,
    ir,
    statements,
)
from spectrace.proofs.lemmas.result import FoundLemmas
from spectrace.proofs.loop_steps import cut_loops, has_paused, list_flags, names_frame, needs_cut
from spectrace.proofs.proof import Proof, Settings, find_switches
from spectrace.proofs.sampling import sample_traces
from spectrace.proofs.smt.plan import ROUND
from spectrace.proofs.smt.unbounded.induction import encode
from spectrace.proofs.smt.unbounded.terms.shapes import NotEncodable
from spectrace.proofs.tcp import lower_tcp
from spectrace.proofs.tcp_failures import confirm_on_original, describe_connections, explain_tcp

WALK_UNITS = 30_000  # the interpreter's work in the search for lemmas that a loop suspends


def lower_for_any_size(instance: Instance) -> Instance:
    """Returns the instance itself if there is nothing to lower. Raises NotEncodable."""
    instance = lower_tcp(instance)
    model = instance.model
    decl = model.instances.get(instance.name, InstanceDecl(instance.name))
    if not needs_cut(model, decl) or _is_switched_off(instance, decl):
        return instance
    cut = cut_loops(model, decl)
    roomy = bind(replace(cut, capacities=UNLIMITED_CAPACITIES), instance.name, instance.sizes)
    if suspended := _list_suspended(roomy):
        cut = cut_loops(model, decl, suspended)
    return bind(cut, instance.name, instance.sizes)


def _is_switched_off(instance: Instance, decl: InstanceDecl) -> bool:
    """Do parameters keep the encoding from all loops that need steps, and does no lemma ask?"""
    with suppress(NotEncodable):
        if (switches := find_switches(instance)) and not any(
            map(frames.is_flag, instance.model.vars)
        ):
            encode(instance.model, decl, switches)
            return True
    return False


def _list_suspended(cut: Instance) -> set[str]:
    """Returns the lemmas that are about no loop, and that some walks show to fail within one."""
    plain = {
        x.name for x in cut.model.properties if x.kind == "lemma" and not names_frame(cut.model, x)
    }
    states = []
    with suppress(NoInitialValue):
        traces = sample_traces(cut, Meter(WALK_UNITS)) if plain else []
        states = [x for trace in traces for x in trace.states if has_paused(cut.model, x)]
    lemmas = (x for x in cut.properties if x.name in plain)
    return {x.name for x in lemmas if any(evaluate_property(cut, x, s) is not True for s in states)}


def carry_back(
    proof: Proof, search: FoundLemmas | None, real: Instance, settings: Settings
) -> None:
    """Adds what the lowering assumes to a proof, and puts a violation into steps of the spec."""
    proof.original = real
    if proof.scope is not None:
        proof.scope = (
            *proof.scope,
            *describe_connections(real),
            *_describe_loops(proof.instance, real),
        )
    shown = proof.counterexample
    if not (shown and _is_false_loop_invariant(shown)):
        confirm_on_original(proof, search, real, settings, _explain)


def _describe_loops(cut: Instance, real: Instance) -> list[str]:
    model = real.model
    stepped = {x.span for x in cut.model.actions if x.name.startswith(ROUND)}
    bodies = (*(x.body for x in model.actions), *(x.on_restart for x in model.processes.values()))
    loops = (s for body in bodies for s in statements(body) if isinstance(s, ir.Loop))
    places = dict.fromkeys(
        model.place(s) for s in loops if s.span in stepped and frames.is_while(s)
    )
    return [f"assuming that the `while` at {place} ends" for place in places]


def _name_paused_lemma(report: SpecReport) -> ir.Node | None:
    """Returns the lemma that a trace violates between two rounds, if it does."""
    model, trace = report.instance.model, report.result.trace
    lemmas = (x for x in model.properties if (x.kind, x.name) == ("lemma", report.result.property))
    return next(lemmas, None) if trace and has_paused(model, trace.states[-1]) else None


def _is_false_loop_invariant(report: SpecReport) -> bool:
    """Only a trace with rounds can show such a violation."""
    lemma = _name_paused_lemma(report)
    return bool(lemma and names_frame(report.instance.model, lemma))


def _explain(report: SpecReport) -> str:
    """Says why a claim fails only in the lowered spec."""
    name, model = report.result.property, report.instance.model
    if _name_paused_lemma(report):
        flags = ", ".join(f"`{x}`" for x in list_flags(model))
        return f"{name} fails between two rounds of a loop; let it depend on {flags}"
    return explain_tcp(report) or f"{name or 'an action'} fails if the rounds of loops are steps"
