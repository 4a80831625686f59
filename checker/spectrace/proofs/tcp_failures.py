"""Tells whether a violation of the lowered `network tcp` (tcp.py) is one of the real spec.

A proof for any size searches only the lowered spec, which has more behaviours. So the real one is
searched again at the sizes of the violation. If it has none, no lemma can help, and the report
says what the trace has relied on: above all, that a message overtakes another on its connection.
"""

from __future__ import annotations

from collections.abc import Callable
from contextlib import suppress
from dataclasses import replace

from spectrace.core.interface.runtime import TimeLimitExceeded, enforce_deadline, seconds_left
from spectrace.core.interface.search import Trace, Verdict
from spectrace.core.interface.spec import (
    EvaluationScope,
    Instance,
    NetworkKind,
    Rec,
    SpecReport,
    State,
    bind,
    ir,
    messages_in_network,
)
from spectrace.proofs import shares
from spectrace.proofs.abstraction import find_artefact
from spectrace.proofs.lemmas.false_lemmas import explain_sample
from spectrace.proofs.lemmas.result import ARTEFACT, OUT_OF_TIME, VIOLATED, FoundLemmas
from spectrace.proofs.proof import Proof, Reachability, Settings
from spectrace.proofs.reachability import search_counterexample
from spectrace.proofs.smt.plan import DROP, LAST_CONNECTION
from spectrace.proofs.walks import find_violation

OF_LOWERING = "if connections can break any number of times, as a proof for any size assumes"


def describe_connections(real: Instance) -> list[str]:
    """Returns what a proof covers, if the spec has connections."""
    if real.network is not NetworkKind.TCP:
        return []
    may_break = any(action.kind == "disconnect" for action in real.actions)
    return ["any number of broken connections" if may_break else "without `fault disconnect`"]


def confirm_on_original(
    proof: Proof,
    search: FoundLemmas | None,
    real: Instance,
    settings: Settings,
    explain: Callable[[SpecReport], str],
) -> None:
    """Replaces a counterexample of the lowered spec by a real one, or else by an explanation."""
    proof.is_walked = False
    lowered = proof.counterexample or (search.walk if search else None)
    if lowered is None and not search and proof.verdict is not Verdict.HOLDS:
        lowered = _walk_lowered(proof, settings)
    if lowered is None:
        return
    proof.counterexample = None
    if proof.cti:
        proof.reachability = Reachability(
            None, why_not="the proof has connections or steps of its own"
        )
    sizes = {name: n for name, n in lowered.instance.sizes.items() if name != LAST_CONNECTION}
    sized = replace(bind(real.model, real.name, sizes), temporal=(), refinements=())
    settings = replace(settings, deadlock=False)
    try:
        with suppress(TimeLimitExceeded), enforce_deadline(settings.end):
            found = search_counterexample(sized, settings) or find_violation(sized, settings)
            if found and found.result.error_kind is not ir.ErrorKind.NETWORK_FULL:
                proof.counterexample = found
            else:
                artefact = find_artefact(sized, settings) or explain(lowered)
                seconds_left(settings.end)  # a search that was cut short excuses nothing
                proof.artefact = artefact
    except KeyboardInterrupt:
        proof.interrupted = True
    is_explained = proof.counterexample or proof.artefact
    if not is_explained:
        proof.cut_short()
    if search:
        failure = VIOLATED if proof.counterexample else ARTEFACT
        search.failure = failure if is_explained else OUT_OF_TIME
        search.violation, search.walk = proof.counterexample, None


def _walk_lowered(proof: Proof, settings: Settings) -> SpecReport | None:
    """Looks for a violation as a search for lemmas does, before the user writes any in vain."""
    if proof.interrupted or proof.vacuous or proof.is_part_proved:
        return None
    end = shares.ARTEFACT.end_before(settings.end)
    try:
        with suppress(TimeLimitExceeded), enforce_deadline(settings.end):
            found = find_violation(proof.instance, replace(settings, deadlock=False))
            return found or explain_sample(proof.instance, end, repeats_faults=True)
    except KeyboardInterrupt:
        proof.interrupted = True
    return None


def explain_tcp(report: SpecReport) -> str:
    """Says why a claim fails only with lowered connections, and what to do about it."""
    if LAST_CONNECTION not in report.instance.sizes:
        return ""
    name = report.result.property
    is_lemma = any(x.name == name and x.kind == "lemma" for x in report.instance.properties)
    remedy = (
        "weaken or remove that lemma" if is_lemma else "no lemma can help, so use --instance-only"
    )
    return f"{name or 'an action'} fails {_describe_overtaking(report) or OF_LOWERING}; {remedy}"


def _describe_overtaking(report: SpecReport) -> str:
    """Names the first message of a trace that is received before an earlier one, if any is."""
    instance, trace = report.instance, report.result.trace
    waiting: list[Rec] = []  # in the order of sending
    for step in trace.steps if trace else ():
        if step.kind == "handler" and step.received and not step.action.startswith(DROP):
            first = _list_alongside(instance, step.received, waiting)[0]
            if first != step.received:
                return (
                    f"if {step.received.name} overtakes {first.name} within one connection, which "
                    "this proof allows"
                )
            waiting.remove(first)
        in_transit = _list_in_transit(instance, step.state)
        waiting = [x for x in (*waiting, *step.sent) if x in in_transit]
    return ""


def find_overtaken(instance: Instance, trace: Trace) -> Rec | None:
    """Returns another message on the connection on which a counterexample to induction receives."""
    if LAST_CONNECTION not in instance.sizes:
        return None
    if not (trace.steps and trace.steps[0].kind == "handler" and (own := trace.steps[0].received)):
        return None
    alongside = _list_alongside(instance, own, _list_in_transit(instance, trace.initial))
    return next((x for x in alongside if x != own), None)


def _list_in_transit(instance: Instance, state: State) -> list[Rec]:
    scope = EvaluationScope(instance, state)
    return [x for name in instance.messages for x in messages_in_network(scope, name)]


def _list_alongside(instance: Instance, message: Rec, others: list[Rec]) -> list[Rec]:
    """Returns those that travel on the connection of a message, and in its direction."""
    model = instance.model

    def identify(x: Rec) -> object:
        # The last values are the connection, the receiver and the sender.
        width = len(model.messages[x.name].payload.fields)
        return model.senders.get(x.name), model.handlers[x.name], x.values[width - 1 :]

    return [x for x in others if identify(x) == identify(message)]
