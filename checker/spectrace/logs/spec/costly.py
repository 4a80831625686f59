"""Names the features of a binding over `network tcp` that may keep a search from a verdict.

Each leaves something open about every client at once, which clients.py cannot keep apart.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable

from spectrace.core.interface.machine import Action
from spectrace.logs.compiled.connections import ConnectedMachine
from spectrace.logs.compiled.restarts import list_client_kinds
from spectrace.logs.spec.rules import SpecRules
from spectrace.logs.validation.footprints import Refusal
from spectrace.logs.validation.rules import calls_in


def list_costly_features(rules: SpecRules, refusals: Collection[Refusal]) -> list[str]:
    """Each text has a remedy. `refusals` has the properties that have ruled out a step."""
    machine = rules.machine
    assert isinstance(machine, ConnectedMachine)
    declared = calls_in(rule.plan for rule in rules.silent_rules)
    silent = [call.action for call in declared if call.text]  # the others are inferred
    logged = calls_in(plan for kind in rules.kinds for plan in kind.plans)
    # `receive` stands for all handlers, also those that are silent.
    logging = {x.action.process for x in logged if not (x.only_received and x.action in silent)}
    steps = [x for x in silent if x.kind in ("action", "handler")]
    clients = list_client_kinds(rules.instance.model)
    hints = [
        f"`{x.name}` is false in some explanations of the log; log the silent steps"
        for x in rules.instance.properties
        if x.name in refusals
    ]
    if unseen := sorted({x.process for x in steps if x.process and x.process not in logging}):
        names = ", ".join(unseen)
        hints += [f"no line is a step of {names}; give a log of one side a spec of that side alone"]
    if closing := _name(x for x in steps if machine.list_ended(x)):
        hints += [f"silent {closing} may close any number of connections; log it, or leave it out"]
    handlers = _name(x for x in steps if x.origin.receive and x.process not in clients)
    if handlers and not hints:
        hints += [f"silent {handlers} may have missed any message after a break; log that step"]
    return hints


def _name(actions: Iterable[Action]) -> str:
    return ", ".join(dict.fromkeys(f"`{x.name.partition('#')[0]}`" for x in actions))
