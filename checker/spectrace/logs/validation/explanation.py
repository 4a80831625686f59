"""The behaviour of a spec that explains a log, as text, JSON, ITF and a diagram."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from dataclasses import dataclass, field, replace
from functools import cached_property
from typing import TYPE_CHECKING, Any

from spectrace.core.interface.machine import Path, Presenter, ShownTrace, State, Step
from spectrace.logs.events.binding import Binding, make_binding

if TYPE_CHECKING:
    from spectrace.core.interface.diagrams import Diagram

# In the `#meta` of ITF: the keys of a binding that give the instance; null if there is no binding.
INSTANCE_KEY = "validatedIn"
RECORDED_KEY = "afterRecord"  # true if that instance has the faults of `check`, and no log's


@dataclass(repr=False, eq=False)
class Explanation:
    """Steps of the spec, each with the line that it explains, or None if it was not logged."""

    presenter: Presenter
    first: State
    steps: Sequence[Step]
    places: Sequence[str | None]
    omitted_events: int = 0  # before the first state
    unknown_variables: Collection[str] = ()  # a network that the states do not have
    instance: dict[str, Any] = field(default_factory=dict)

    @cached_property
    def _shown(self) -> ShownTrace:
        def restrict(state: State) -> State:
            return {name: state[name] for name in self.presenter.machine.variables}

        path = Path(restrict(self.first))
        for step in self.steps:
            path = path.then(replace(step, state=restrict(step.require_state())))
        return self.presenter.show(self.presenter.make_trace(path))

    @property
    def trace(self) -> Any:
        """The steps and their states, as a `Trace` like that of a counterexample."""
        return self._shown.trace()

    @property
    def labels(self) -> list[str]:
        """Each step with its values and its line, such as `Lead(2)  (server.log:3)`."""
        pairs = zip(self._shown.labels, self.places, strict=True)
        return [f"{label}  ({place or 'not logged'})" for label, place in pairs]

    def lines(self) -> list[str]:
        lines = []
        for number, step in enumerate(self.diagram(title="").steps, 1):
            lines.append(f"{number}. {step.label}")
            lines += [f"     sends {message}" for message in step.sends]
            lines += [f"     {x.path}: {x.short or x.new}" for x in step.changes]
        return lines

    def data(self) -> list[dict[str, Any]]:
        rows = zip(self._shown.data(), [None, *self.places], strict=True)
        return [row | {"place": place} for row, place in rows]

    def itf(self) -> dict[str, Any]:
        document = self._shown.itf()
        document["#meta"] = write_instance(self.instance) | document["#meta"]
        document["vars"] = [x for x in document["vars"] if x not in self.unknown_variables]
        kept = ["#meta", *document["vars"]]
        document["states"] = [{key: state[key] for key in kept} for state in document["states"]]
        for state, label in zip(document["states"][1:], self.labels, strict=True):
            state["#meta"]["label"] = label
        return document

    def diagram(self, **fields: Any) -> Diagram:
        if self.omitted_events:
            fields["begin"] = f"after the first {self.omitted_events:,} events"
        diagram = self._shown.diagram(**fields)
        steps = [replace(step, label=label) for step, label in zip(diagram.steps, self.labels)]
        return replace(diagram, steps=steps)


def write_instance(keys: dict[str, Any]) -> dict[str, Any]:
    """The entry of `#meta` for these keys of a binding."""
    return {INSTANCE_KEY: {key: value for key, value in keys.items() if value} if keys else None}


def read_instance(document: dict[str, Any], file: str) -> Binding | None:
    """The binding for the instance of an explanation; None for another ITF object."""
    match document:
        case {"#meta": dict(meta)} if isinstance(meta.get(INSTANCE_KEY), dict):
            return make_binding(meta[INSTANCE_KEY], file)
    return None
