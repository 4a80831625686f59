"""Traces for users of the library, with the names that are printed (named_values.py).

trace[-1].state["phase"]["alice"], trace[-1].state["waiting"] == {"alice"}, trace[-1].received.term
"""

from __future__ import annotations

from dataclasses import dataclass, replace
from functools import cached_property
from typing import overload

from spectrace.core.typed import types
from spectrace.core.typed.instance import Instance
from spectrace.core.typed.values import Id, Rec, Value
from spectrace.engines.results import Step, Trace
from spectrace.report.display import Display
from spectrace.report.named_values import (
    NamedBag,
    NamedId,
    NamedMap,
    NamedRec,
    NamedSet,
    TraceCopier,
)


@dataclass(frozen=True)
class TraceDrawer:
    """Draws the traces of one instance.  plain: its variables without identities and records."""

    instance: Instance
    plain: frozenset[str]

    def __call__(self, t: Trace, form: str) -> str:
        from spectrace.report.diagrams.diagram import diagram_from_trace
        from spectrace.report.diagrams.formats import render_diagram

        return render_diagram(
            diagram_from_trace(
                self.instance, t, title=f"{self.instance.model.name} · {self.instance.name}"
            ),
            form,
        )


class TraceNamer(TraceCopier):
    """Copies the traces of one instance, with names."""

    set_type = NamedSet
    map_type = NamedMap
    bag_type = NamedBag

    def __init__(self, instance: Instance) -> None:
        super().__init__(frozenset(n for n, v in instance.vars.items() if not _has_names(v.type)))
        self.instance = instance
        self.drawer = TraceDrawer(instance, self.kept)

    @cached_property
    def display(self) -> Display:
        return Display(self.instance)

    def copied(self, v: Value) -> Value:
        if isinstance(v, Id):
            identity = NamedId(v.sort, v.index)
            identity.given = self.display.identity(v)
            return identity
        if isinstance(v, Rec):
            record = NamedRec(v.name, tuple(map(self.value, v.values)))
            declared = self.instance.records.get(v.name)
            vars(record).update(
                zip((name for name, _ in declared.fields), record.values) if declared else ()
            )
            return record
        return super().copied(v)

    def step(self, s: Step) -> Step:
        return super().step(replace(s, choices=s.binders, actor=self.display.actor(s)))

    @overload
    def trace(self, t: Trace) -> Trace: ...
    @overload
    def trace(self, t: None) -> None: ...
    def trace(self, t: Trace | None) -> Trace | None:
        return None if t is None else replace(self.copy(t), drawer=self.drawer)


def _has_names(t: types.Type) -> bool:
    return isinstance(t, types.Sort | types.Record) or any(map(_has_names, types.children(t)))


__all__ = ["TraceNamer"]
