"""Confirms that a violation which a proof has met is one of the user's own spec.

A proof explores the spec together with its lemma file, and at sizes of its own choice. Neither may
cause the violation. So its sizes must satisfy the assumptions of the report, and the reference
interpreter repeats its steps in the spec alone.
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace
from functools import partial

from spectrace.core.interface.errors import AuditError, UnsupportedError
from spectrace.core.interface.search import Step, Trace, evaluate_property, find_errors
from spectrace.core.interface.spec import (
    UNLIMITED_CAPACITIES,
    Binder,
    Instance,
    State,
    bind,
    call_action,
    evaluate,
    ir,
    successors,
)
from spectrace.proofs.loading import load_without_lemmas
from spectrace.proofs.loop_steps import list_flags
from spectrace.proofs.proof import Proof

REPORT_IT = "this is a bug in spectrace; please report it, with the spec and the command"


def confirm_violation(proof: Proof) -> None:
    """Raises AuditError, or UnsupportedError if the lemma file has filled the network."""
    report = proof.counterexample
    if report is None or report.result.trace is None:
        return
    shown, result = report.instance, report.result
    binder = Binder(shown.model, shown.sizes)
    for assumption in proof.instance.model.assumes:
        if not binder.evaluate_constant(assumption.expr):
            raise AuditError(f"a counterexample contradicts `{assumption.text}`", REPORT_IT)
    if not shown.model.source.lemmas or list_flags(shown.model):  # only a lemma fails in a loop
        return
    model = replace(load_without_lemmas(shown.model), capacities=UNLIMITED_CAPACITIES)
    plain = bind(model, shown.name, shown.sizes)
    if result.property not in (None, *(x.name for x in plain.properties)):
        return  # the spec alone knows neither this lemma nor the senders that it asks for
    steps = _replay(plain, report.result.trace)
    is_full = result.error_kind is ir.ErrorKind.NETWORK_FULL
    if is_full and not any(find_errors(plain, after) for _, after in steps):
        text = "the network is full only because the lemma file asks for the senders"
        raise UnsupportedError(text, "raise the network's capacity")
    for prop in plain.properties:
        if prop.name == result.property and prop.kind != "reachable":
            states = steps if prop.kind == "step" else [(after, after) for _, after in steps]
            steps = [x for x in states if evaluate_property(plain, prop, *x) is not True]
    if not steps:
        raise AuditError("the counterexample does not replay without the lemma file", REPORT_IT)


def _replay(plain: Instance, trace: Trace) -> list[tuple[State, State]]:
    """Returns the pairs of states with which the trace can end. Their networks may differ."""
    first = {
        x: trace.initial[x] if x in trace.initial else evaluate(v.init, {})
        for x, v in plain.vars.items()
    }
    steps = [(first, first)]
    for step in trace.steps:
        states = {tuple(after.values()): after for _, after in steps}
        steps = [(x, after) for x in states.values() for after in _repeat(plain, x, step)]
    return steps


def _repeat(plain: Instance, state: State, step: Step) -> Iterator[State]:
    declared = plain.model.vars
    if step.kind == "byzantine" and all(state[x] == step.state[x] for x in declared):
        yield state  # without its sender, the forged message may be there already
    for action in plain.actions:
        if (action.name, action.process) != (step.action, step.process):
            continue
        given = {ir.base_name(name): value for name, value in step.choices}
        # An action may have too many parameters to try them all.
        is_called = action.kind == "action" and len(given) == len(step.choices)
        run = partial(call_action, given=given) if is_called else successors
        for outcome in run(plain, action, state):
            if outcome.state and all(outcome.state[x] == step.state[x] for x in declared):
                yield outcome.state
