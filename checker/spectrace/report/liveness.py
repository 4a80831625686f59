"""Describes counterexamples to liveness properties: what repeats for ever, and why that is fair."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace
from itertools import pairwise

from spectrace.core.semantics.interpreter import successors
from spectrace.core.semantics.liveness import FairnessCondition, conditions_met
from spectrace.core.typed.instance import Instance, Transition
from spectrace.core.typed.ir import base_name
from spectrace.core.typed.model import Fairness, InstanceDecl
from spectrace.core.typed.values import Rec
from spectrace.engines.results import Result, Trace
from spectrace.report.display import Display
from spectrace.report.fairness_hint import ActionName, can_be_fairer, helpful_actions


def temporal_property_names(instance: Instance) -> list[str]:
    """The names of the temporal properties that the instance checks."""
    return [t.name for t in instance.temporal]


def skipped_lines(instance: Instance) -> list[str]:
    """For commands other than `check` and `test`: lines that list the temporal properties,
    refinements and scenarios they skip.
    """
    m = instance.model
    here = m.instances.get(instance.name, InstanceDecl(instance.name))
    names = ", ".join(temporal_property_names(instance))
    refined = ", ".join(r.name for r in m.refinements if m.checks(r.name, here))
    lines = (
        [f"not looked at: {names} (`spectrace check` looks at endless behaviours)"] if names else []
    )
    lines += (
        [f"not looked at: {refined} (`spectrace check` looks at refinements)"] if refined else []
    )
    scenarios = ", ".join(s.name for s in instance.scenarios)
    return lines + (
        [f"not looked at: {scenarios} (`spectrace check` looks at scenarios)"] if scenarios else []
    )


def describe_lasso(t: Trace) -> str:
    """The shape of a liveness counterexample in words: a cycle, stuttering, or a state without
    recovery.
    """
    if t.loop is None:
        return f"there is no way back after {_steps(len(t))}"
    if t.loop == len(t):
        return f"after {_steps(len(t))} nothing more happens"
    again = len(t) - t.loop
    begin = f"after {_steps(t.loop)}" if t.loop else "from the start"
    return f"{begin} the same {_steps(again) if again > 1 else 'step'} can go on for ever"


def _steps(n: int) -> str:
    return f"{n} step{'s' * (n != 1)}"


def explain_fairness(instance: Instance, t: Trace) -> list[str]:
    """For each fairness condition, why the behaviour satisfies it."""
    d = Display(instance)
    lines = []
    for condition, why, at in t.fair:
        when = (
            f"taken in step {at}"
            if why == "taken"
            else f"not possible {f'after step {at}' if at else 'initially'}"
        )
        lines.append(
            f"{'strongly ' * condition.strong}fair {condition_text(instance, d, condition)}: {when}"
        )
    return lines


def excluding_fairness(instance: Instance, t: Trace) -> dict[ActionName, str]:
    """The fairness declarations that would exclude this behaviour: of actions that are enabled on
    the cycle but never taken.
    """
    assert t.loop is not None
    states = [t.initial, *(s.state for s in t.steps)]
    cycle = list(pairwise(states[t.loop :])) or [(states[-1], states[-1])]
    found = {}
    for a in filter(can_be_fairer, instance.actions):
        weak = replace(a, fair=(Fairness(),))
        steps = [
            [
                (conditions_met(instance, weak, o), o.state)
                for o in successors(instance, a, s)
                if o.state not in (None, s)
            ]
            for s, _ in cycle
        ]
        taken = {
            p
            for row, (_, after) in zip(steps, cycle, strict=True)
            for met, state in row
            if state == after
            for p in met
        }
        possible = [{p for met, _ in row for p in met} - taken for row in steps]
        if set.intersection(*possible):
            found[a.process, a.name] = f"fair {_declared(a)}"
        elif set.union(*possible):
            found[a.process, a.name] = f"strongly fair {_declared(a)}"
    return found


def _declared(a: Transition) -> str:
    """An action as its declaration begins."""
    return a.name.split("#")[0] if a.receive else f"action {a.name}"


def condition_text(instance: Instance, d: Display, p: FairnessCondition) -> str:
    """The action and arguments of a fairness condition: `Get(Client1)`, `RM2: Prepare`,
    `RM1 receives Commit`.
    """
    a = next(a for a in instance.actions if (a.name, a.process) == (p.action, p.process))
    if p.given is None:
        return _declared(a)
    given = dict(zip((n for n, _ in a.params), p.given, strict=False))
    actor = d.process(a.process, given.pop("self", None))
    if a.receive:
        last = p.given[-1]
        if isinstance(last, Rec):
            return f"{actor} receives {d.message(last, ends=False)}"
        return f"{actor} receives {a.receive.message} from {d.value(last)}"
    rest = [d.value(v) for v in (*given.values(), *p.given[len(a.params) :])]
    text = base_name(a.name) + (f"({', '.join(rest)})" if rest else "")
    return f"{actor}: {text}" if actor else text


def explain_lasso(instance: Instance, r: Result) -> Iterator[str]:
    """The lines after a liveness counterexample: why it is fair, and which fairness would exclude
    it.
    """
    t = r.trace
    if t is None or t.loop is None:
        return
    fair = explain_fairness(instance, t)
    yield "This behaviour is fair:" if fair else "No fairness forbids this behaviour."
    yield from (f"    {line}" for line in fair)
    excluding = excluding_fairness(instance, t)
    helpful = helpful_actions(instance, str(r.property), t, excluding) if excluding else set()
    if more := dict.fromkeys(text for action, text in excluding.items() if action in helpful):
        yield f"{' or '.join(f'`{x}`' for x in more)} would exclude it."
