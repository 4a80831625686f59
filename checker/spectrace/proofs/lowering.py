"""Lowers a spec to what the encoding for any size takes.

`network tcp` becomes a bag (tcp.py), and then the iterations of loops become steps (loop_steps.py).
lowered_results.py carries the result back.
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
    bind,
    frames,
)
from spectrace.proofs.loop_steps import cut_loops, has_paused, names_frame, needs_cut
from spectrace.proofs.proof import find_switches
from spectrace.proofs.sampling import sample_traces
from spectrace.proofs.smt.unbounded.induction import encode
from spectrace.proofs.smt.unbounded.terms.shapes import NotEncodable
from spectrace.proofs.tcp import lower_tcp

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
    switches = find_switches(instance)
    with suppress(NotEncodable):
        if switches and not any(map(frames.is_loop_flag, instance.model.vars)):
            encode(instance.model, decl, switches)
            return True
    return False


def _list_suspended(cut: Instance) -> set[str]:
    """Returns the lemmas that are about no loop, and that some walks show to fail within one."""
    written = (x for x in cut.model.properties if x.kind == "lemma")
    plain = {x.name for x in written if not names_frame(cut.model, x)}
    states = []
    with suppress(NoInitialValue):
        traces = sample_traces(cut, Meter(WALK_UNITS)) if plain else []
        states = [x for trace in traces for x in trace.states if has_paused(cut.model, x)]
    lemmas = (x for x in cut.properties if x.name in plain)
    return {x.name for x in lemmas if any(evaluate_property(cut, x, s) is not True for s in states)}
