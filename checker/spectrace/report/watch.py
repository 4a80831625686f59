"""Expressions whose values are shown along a behaviour."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass

from spectrace.core.instantiate.bind import bind_expression
from spectrace.core.semantics.interpreter import EvaluationError, EvaluationScope, evaluate
from spectrace.core.typed.instance import Instance
from spectrace.core.typed.ir import Expr
from spectrace.engines.results import State
from spectrace.report.display import Display, StateChange
from spectrace.sizing.widening import with_unlimited_capacities


@dataclass(frozen=True)
class WatchedExpressions:
    """Expressions over the state of an instance, with their texts."""

    instance: Instance
    expressions: tuple[tuple[str, Expr], ...]

    def values(self, state: State) -> list[tuple[str, str]]:
        """Each text with its value in this state."""
        show = Display(self.instance).value
        world = EvaluationScope(self.instance, state)
        found = []
        for text, e in self.expressions:
            try:
                found.append((text, show(evaluate(e, {}, world), e.type)))
            except EvaluationError as why:
                found.append((text, f"no value ({why.text})"))
        return found

    def changes(self, before: State, after: State) -> list[StateChange]:
        """The expressions whose values changed."""
        pairs = zip(self.values(before), self.values(after), strict=True)
        return [StateChange(text, old, new) for (text, old), (_, new) in pairs if old != new]


def parse_watched(instance: Instance, texts: Iterable[str]) -> WatchedExpressions | None:
    """Reads expressions in the scope of a property.  Raises SpecErrors."""
    from spectrace.language.load import Phrases

    given = [texts] if isinstance(texts, str) else list(texts)
    if not given:
        return None
    phrases = Phrases(instance.model)
    found = [(text, phrases.read(text, "property", "--watch")) for text in given]
    return WatchedExpressions(
        instance,
        tuple(
            (text, bind_expression(with_unlimited_capacities(instance), e, {})) for text, e in found
        ),
    )


__all__ = ["WatchedExpressions", "parse_watched"]
