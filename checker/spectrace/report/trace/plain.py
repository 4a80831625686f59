"""Values, steps and behaviours as plain JSON."""

from __future__ import annotations

from typing import Any

from spectrace.core.semantics.bounds import describes_cut
from spectrace.core.typed.instance import Instance
from spectrace.core.typed.values import REST, Bag, Id, Map, Rec, Sparse, Value
from spectrace.engines.results import State, Step, Trace
from spectrace.report.display import Display, natural_sort_key
from spectrace.report.named_values import strip_names


class JsonEncoder:
    """Converts values, steps and behaviours of one instance to plain JSON."""

    def __init__(self, instance: Instance) -> None:
        self.instance = instance
        self.display = Display(instance)

    def value(self, v: Value) -> Any:
        match v:
            case None | bool() | int() | str():
                return v
            case Id():
                return self.display.identity(v)
            case Rec():
                return self.record(v)
            case Map():
                rest = {REST: self.value(v.rest)} if isinstance(v, Sparse) else {}
                return {**rest, **{self.display.value(k): self.value(x) for k, x in v.items()}}
            case Bag():
                return [
                    {"element": self.value(k), "count": v[k]}
                    for k in sorted(v, key=lambda k: natural_sort_key(self.display.value(k)))
                ]
            case frozenset():
                return [
                    self.value(x)
                    for x in sorted(v, key=lambda x: natural_sort_key(self.display.value(x)))
                ]
        return [self.value(x) for x in v]

    def record(self, r: Rec) -> dict[str, Any]:
        t = self.instance.records[r.name]
        fields = {n: self.value(x) for (n, _), x in zip(t.fields, r.values, strict=True)}
        return {"message": r.name, **fields} if r.name in self.instance.messages else fields

    def state(self, s: State) -> dict[str, Any]:
        return {n: self.value(v) for n, v in s.items() if not describes_cut(n)}

    def step(self, n: int, step: Step, before: State) -> dict[str, Any]:
        return {
            "step": n,
            "action": step.action,
            "kind": step.kind,
            "process": step.process,
            "self": self.value(step.chosen.get("self")),
            "choices": {k: self.value(v) for k, v in step.choices if k != "self"},
            "received": self.value(step.received),
            "sent": [self.value(m) for m in step.sent],
            "label": self.display.label(step, before),
            "state": self.state(step.state),
        }

    def trace(self, t: Trace | None) -> list[dict[str, Any]] | None:
        """The initial state as step 0, then each step with the state after it."""
        if t is None:
            return None
        t = strip_names(t)
        before = [t.initial, *(s.state for s in t.steps)]
        first = {"step": 0, "action": None, "label": "initially", "state": self.state(t.initial)}
        return [first, *(self.step(n, s, before[n - 1]) for n, s in enumerate(t.steps, 1))]
