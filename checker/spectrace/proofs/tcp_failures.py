"""Tells whether a violation of the lowered `network tcp` (tcp.py) is one of the real spec.

A proof for any size searches only the lowered spec, which has more behaviours. So the real one is
searched again at the sizes of the violation. If it has none, no lemma can help, and the report
says what the trace has relied on: above all, that a message overtakes another on its connection.
"""

from __future__ import annotations

from contextlib import suppress
from dataclasses import replace

from spectrace.core.interface.runtime import TimeLimitExceeded, enforce_deadline
from spectrace.core.interface.spec import Instance, Rec, SpecReport, bind, ir
from spectrace.proofs.abstraction import find_artefact
from spectrace.proofs.lemmas.result import ARTEFACT, VIOLATED, FoundLemmas
from spectrace.proofs.proof import Proof, Reachability, Settings
from spectrace.proofs.reachability import search_counterexample
from spectrace.proofs.smt.plan import LAST_CONNECTION
from spectrace.proofs.walks import find_violation

OF_LOWERING = (
    "in a behaviour that this proof allows, but a search of the instance does not show, such as "
    "one with many breaks; omit --unbounded"
)


def confirm_on_tcp(
    proof: Proof, search: FoundLemmas | None, real: Instance, settings: Settings
) -> None:
    """Replaces a counterexample of the lowered spec by a real one, or else by an explanation."""
    proof.original, proof.is_walked = real, False
    lowered = proof.counterexample or (search.walk if search else None)
    if lowered is None:
        return
    proof.counterexample = None
    if proof.cti:
        proof.reachability = Reachability(None, why_not="the proof has connections of its own")
    sizes = {name: n for name, n in lowered.instance.sizes.items() if name != LAST_CONNECTION}
    sized = replace(bind(real.model, real.name, sizes), temporal=(), refinements=())
    settings = replace(settings, deadlock=False)
    try:
        with suppress(TimeLimitExceeded), enforce_deadline(settings.end):
            found = search_counterexample(sized, settings) or find_violation(sized, settings)
            if found and found.result.error_kind is not ir.ErrorKind.NETWORK_FULL:
                proof.counterexample = found
            else:
                proof.artefact = find_artefact(sized, settings)
    except KeyboardInterrupt:
        proof.interrupted = True
    if not (proof.counterexample or proof.artefact):
        reason = _describe_overtaking(lowered) or OF_LOWERING
        proof.artefact = f"{lowered.result.property or 'an action'} fails {reason}"
    if search:
        search.failure = VIOLATED if proof.counterexample else ARTEFACT
        search.violation, search.walk = proof.counterexample, None


def _describe_overtaking(report: SpecReport) -> str:
    """Names the first message of a trace that is received before an earlier one, if any is."""
    instance, trace = report.instance, report.result.trace

    def identify(message: Rec) -> object:
        """Returns the kinds of process at the ends, the connection, and the two identities."""
        model, name = instance.model, message.name
        width = len(model.messages[name].payload.fields)
        return min(model.senders[name]), model.handlers[name][0], message.values[width - 1 :]

    waiting: list[Rec] = []
    for step in trace.steps if trace else ():
        if step.kind == "handler" and step.received:
            first = next(x for x in waiting if identify(x) == identify(step.received))
            if first != step.received:
                return (
                    f"if {step.received.name} overtakes {first.name} within one connection. A "
                    "proof for any size does not know that order; omit --unbounded"
                )
            waiting.remove(first)
        waiting += step.sent
    return ""
