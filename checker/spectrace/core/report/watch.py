"""`--watch`: expressions whose values are shown along a trace."""

from __future__ import annotations

from collections.abc import Iterable

from spectrace.core.base.fast_dataclass import dataclass
from spectrace.core.engines.results import State
from spectrace.core.report.changes import StateChange, compare_texts
from spectrace.core.report.display import Display
from spectrace.core.sizing.widening import with_unlimited_capacities
from spectrace.core.spec.semantics.interpreter import EvaluationError, EvaluationScope, evaluate
from spectrace.core.spec.typed.instance import Instance
from spectrace.core.spec.typed.ir import Expr


@dataclass(frozen=True)
class WatchedExpressions:
    """Expressions over the state of an instance, with their texts."""

    instance: Instance
    expressions: tuple[tuple[str, Expr], ...]

    def values(self, state: State) -> list[tuple[str, str]]:
        """Each text with its value in a state."""
        display = Display(self.instance)
        world = EvaluationScope(self.instance, state)
        values = []
        for text, e in self.expressions:
            try:
                values.append((text, display.value(evaluate(e, {}, world), e.type)))
            except EvaluationError as error:
                values.append((text, f"no value ({error.text})"))
        return values

    def changes(self, before: State, after: State) -> list[StateChange]:
        """The expressions whose values changed."""
        return compare_texts(dict(self.values(before)), dict(self.values(after)))


def parse_watched(instance: Instance, texts: Iterable[str]) -> WatchedExpressions | None:
    """Parses expressions in the scope of a property; None if there are none. Raises SpecErrors."""
    from spectrace.core.spec.instantiate.binder import bind_expression
    from spectrace.core.spec.language.load import Phrases

    texts = [texts] if isinstance(texts, str) else list(texts)
    if not texts:
        return None
    phrases = Phrases(instance.model)
    parsed = [phrases.read(text, "property", "--watch") for text in texts]
    bound = [bind_expression(with_unlimited_capacities(instance), e, {}) for e in parsed]
    return WatchedExpressions(instance, tuple(zip(texts, bound, strict=True)))
