"""Coverage of a validation: how often each action, rule, guard and comparison was used."""

from __future__ import annotations

import re
from functools import cached_property
from typing import Any

from spectrace.conformance.validation.plans import ActionCall
from spectrace.conformance.validation.rules import StateComparison
from spectrace.conformance.validation.validate import LogResult
from spectrace.report.coverage import SpecCoverage
from spectrace.spec.typed.ir import Require, base_name


class Coverage:
    """The counts of one validation."""

    def __init__(self, result: LogResult) -> None:
        self.result = result
        self.rules = result.rules
        comparisons: dict[str, StateComparison] = {}
        for k in self.rules.kinds:
            for x in (*k.before, *k.after):
                comparisons.setdefault(f"{x.text} = {x.field}" if x.field else x.text, x)
        self.comparisons = comparisons

    @cached_property
    def of_spec(self) -> SpecCoverage:
        """The actions and branches in the runs of the spec that match the log."""
        search = self.result.search
        covered = 0
        for config in search.frontier:
            covered |= config.covered
        coverage = SpecCoverage(search.instance)
        for action in search.instance.actions:
            if covered & search.machine.action_bits[id(action)]:
                coverage.add(action, covered, search.statistics.actions.get(action.name, 1))
        return coverage

    def actions(self) -> dict[str, int]:
        """How often each action was taken. The handlers of one message count together."""
        taken = self.result.search.statistics.actions
        out = dict[str, int]()
        for name in dict.fromkeys(a.name for a in self.result.instance.actions):
            out[base_name(name)] = out.get(base_name(name), 0) + taken.get(name, 0)
        return out

    def guards(self) -> dict[str, tuple[int | None, int]]:
        """For each `require`, by location: the number of steps in which it held (None: unknown, as
        it is inside a branch), and the number of attempts that it blocked.
        """
        machine = self.result.search.machine
        taken = self.result.search.statistics.actions
        out = dict[str, tuple[int | None, int]]()
        steps = {id(s): taken.get(a.name, 0) for a in self.result.instance.actions for s in a.body}
        for i, node in enumerate(machine.compiled.module.sites):
            if isinstance(node, Require) and node.span:
                text = machine.text(node)
                _, refused = out.get(text, (0, 0))
                out[text] = steps.get(id(node)), refused + machine.refusals[i]
        return out

    def unread(self) -> list[str]:
        """Fields of the log that the binding never mentions."""
        b = self.result.binding
        code = re.sub(r"(?m)#.*$", "", b.text)
        words = set(re.findall(r"[A-Za-z_]\w*", f"{b.receive.message} {b.send.message} {code}"))
        words |= {f for m in self.result.instance.messages.values() for f, _ in m.payload.fields}
        words.add(b.order.node)
        if b.order.by == "clock":
            words.add(b.order.clock)
        elif b.order.by == "time":
            words.add(b.order.time)
        return sorted(
            p
            for p in self.result.fields
            if p.split(".")[-1] not in words and p.split(".")[0] != b.order.clock
        )

    def data(self) -> dict[str, Any]:
        return {
            "actions": self.actions(),
            "spec": self.of_spec.data(),
            "rules": self._events_by_rule(),
            "compared": {text: x.seen for text, x in self.comparisons.items()},
            "guards": {
                text: {"held": held, "refused": n} for text, (held, n) in self.guards().items()
            },
            "unread": self.unread(),
            "properties": {
                p.name: p.name not in self.result.binding.skip
                for p in self.result.instance.properties
                if p.kind != "reachable"
            },
        }

    def _events_by_rule(self) -> dict[str, int]:
        """The number of events for each rule, summed over rules of one name."""
        out: dict[str, int] = {}
        for k in self.rules.kinds:
            out[k.title] = out.get(k.title, 0) + k.seen
        return out

    def warnings(self) -> list[str]:
        """Warnings about checks that never ran, such as comparisons whose field never occurred.

        Only for an accepted log.
        """
        if self.result.verdict != "accept":
            return []
        used = [k for k in self.rules.kinds if k.seen]
        if not any(k.before or k.after or k.sets or any(k.plans) for k in used):
            return [
                "nothing was checked against the spec: no event of the binding has steps to `do`, "
                "and nothing is compared"
            ]
        calls = {c for k in used for plan in k.plans for item in plan for c in item.calls}
        named = bool(self.result.binding.text)  # logs of states need not name the process of a step
        without_process = sorted(
            {base_name(c.action.name) for c in calls if named and _lacks_self(c)}
        )
        place = self.result.instance.model.place
        overflowed = self.result.search.properties.overflowed
        warnings = [
            f"{name} was not checked in every state: {fault.text} ({place(fault.node)})"
            for name, fault in overflowed.items()
        ]
        if names := ", ".join(without_process):
            warnings.append(
                f"which process takes {names} is not read from the log: give `self` in [names]"
            )
        unseen = [text for text, comparison in self.comparisons.items() if not comparison.seen]
        return warnings + [
            f"`{text}` was never compared: the field was never there" for text in unseen
        ]

    def lines(self) -> list[str]:
        d = self.data()
        out = ["", *self.of_spec.lines()]
        for title, rows in (
            ("actions taken", d["actions"]),
            ("rules used", d["rules"]),
            ("compared", d["compared"]),
        ):
            out += [f"{title}:", *(f"  {n:>9,}  {text}" for text, n in rows.items())]
        out += _guards(self.guards())
        out += [f"fields that nothing reads: {', '.join(d['unread'])}"] if d["unread"] else []
        skipped = [n for n, on in d["properties"].items() if not on]
        return out + ([f"properties not checked: {', '.join(skipped)}"] if skipped else [])


def _lacks_self(call: ActionCall) -> bool:
    return "self" in dict(call.action.params) and "self" not in (*call.args, *call.named)


def _guards(guards: dict[str, tuple[int | None, int]]) -> list[str]:
    rows = [
        f"  {'in a branch' if held is None else f'{held:,}':>11}  {n:>9,}  {text}"
        for text, (held, n) in guards.items()
    ]
    return ["guards (steps in which it held, tries that it refused):", *rows] if rows else []
