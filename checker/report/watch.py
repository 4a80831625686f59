"""Expressions whose values are shown along a behaviour."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass

from spectrace.checker.core.bind import expression
from spectrace.checker.core.instance import Instance
from spectrace.checker.core.ir import Expr
from spectrace.checker.core.meaning import Fault, World, evaluate
from spectrace.checker.report.display import Change, Display
from spectrace.checker.sizing.widening import unlimited
from spectrace.checker.verdict import State


@dataclass(frozen=True)
class Watched:
    """Expressions over the state of an instance, with their texts."""

    instance: Instance
    expressions: tuple[tuple[str, Expr], ...]

    def values(self, state: State) -> list[tuple[str, str]]:
        """Each text with its value in this state."""
        show, world = Display(self.instance).value, World(self.instance, state)
        found = []
        for text, e in self.expressions:
            try:
                found.append((text, show(evaluate(e, {}, world), e.type)))
            except Fault as why:
                found.append((text, f"no value ({why.text})"))
        return found

    def changes(self, before: State, after: State) -> list[Change]:
        """The expressions whose values changed."""
        pairs = zip(self.values(before), self.values(after), strict=True)
        return [Change(text, old, new) for (text, old), (_, new) in pairs if old != new]


def watched(instance: Instance, texts: Iterable[str]) -> Watched | None:
    """Reads expressions in the scope of a property.  Raises SpecErrors."""
    from spectrace.checker.language import Phrases

    given = [texts] if isinstance(texts, str) else list(texts)
    if not given:
        return None
    phrases = Phrases(instance.model)
    found = [(text, phrases.read(text, "property", "--watch")) for text in given]
    return Watched(instance, tuple((text, expression(unlimited(instance), e, {})) for text, e in found))


__all__ = ["Watched", "watched"]
