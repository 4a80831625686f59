"""Gives the traces that the library returns the names that are printed (see named_values.py).

Then `trace[-1].state["phase"]["alice"]` and `trace[-1].received.term` work.
"""

from __future__ import annotations

from functools import cached_property
from typing import overload

from spectrace.core.base.fast_dataclass import dataclass, replace
from spectrace.core.engines.results import Step, Trace
from spectrace.core.report.display import Display
from spectrace.core.report.named_values import (
    NamedBag,
    NamedDict,
    NamedId,
    NamedMap,
    NamedRec,
    NamedSet,
    TraceCopier,
)
from spectrace.core.spec.typed import types
from spectrace.core.spec.typed.instance import Instance
from spectrace.core.spec.typed.values import Id, Rec, Value, is_dict_value


@dataclass(frozen=True)
class TraceDrawer:
    """Renders the diagrams of the traces of one instance."""

    instance: Instance
    plain: frozenset[str]
    """The variables that contain neither identities nor records."""

    def __call__(self, trace: Trace, form: str) -> str:
        from spectrace.core.report.diagrams.diagram import diagram_from_trace
        from spectrace.core.report.diagrams.formats import render_diagram

        title = f"{self.instance.model.name} · {self.instance.name}"
        return render_diagram(diagram_from_trace(self.instance, trace, title=title), form)


class TraceNamer(TraceCopier):
    """Copies the traces of one instance, with names."""

    set_type = NamedSet
    map_type = NamedMap
    bag_type = NamedBag

    def __init__(self, instance: Instance) -> None:
        plain = frozenset(name for name, var in instance.vars.items() if not _has_names(var.type))
        super().__init__(plain)
        self.instance = instance
        self.drawer = TraceDrawer(instance, plain)

    @cached_property
    def display(self) -> Display:
        return Display(self.instance)

    def _copy_value(self, v: Value) -> Value:
        if isinstance(v, Id):
            identity = NamedId(v.sort, v.index)
            identity.given = self.display.identity(v)
            return identity
        if is_dict_value(v):
            return NamedDict(map(self.value, self.display.list_entries(v)))
        if isinstance(v, Rec):
            record = NamedRec(v.name, tuple(map(self.value, v.values)))
            if declaration := self.instance.records.get(v.name):
                vars(record).update(zip((name for name, _ in declaration.fields), record.values))
            return record
        return super()._copy_value(v)

    def step(self, step: Step) -> Step:
        return super().step(replace(step, choices=step.binders, actor=self.display.actor(step)))

    @overload
    def trace(self, t: Trace) -> Trace: ...
    @overload
    def trace(self, t: None) -> None: ...
    def trace(self, t: Trace | None) -> Trace | None:
        return None if t is None else replace(self.copy(t), drawer=self.drawer)


def _has_names(t: types.Type) -> bool:
    return isinstance(t, types.Sort | types.Record) or any(map(_has_names, types.children(t)))
