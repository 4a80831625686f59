"""The outcome of following a scenario, and the properties that fail on its trace.

A scenario is a list of steps, declared in a spec or typed by a user, for which a search tries to
find a trace. The searches for both languages (spec/scenarios.py, labelled_scenarios.py) return
these types.
"""

from __future__ import annotations

from collections.abc import Sequence

from spectrace.core.base.exits import StopCause
from spectrace.core.base.fast_dataclass import strict_dataclass
from spectrace.core.engines.results import Trace
from spectrace.core.models.machine import ModelError, Property, State, StateMachine
from spectrace.core.spec.typed.model import Scenario

UNDECLARED = Scenario("", ())  # stands for steps that a user has typed


@strict_dataclass(frozen=True)
class Violation:
    """A property that fails along a trace."""

    property: str
    step: int
    """The number of steps up to its first failure."""
    message: str
    is_fault: bool = False
    """Whether it fails with an evaluation error, rather than being false."""


@strict_dataclass(frozen=True)
class ScenarioOutcome:
    """Whether a scenario can be followed, and if not, where and why it is blocked."""

    scenario: Scenario
    status: str
    """One of "possible", "impossible" and "unknown" (a limit was hit, or nothing is initial)."""
    trace: Trace | None = None
    """A trace that follows the scenario, or its longest possible prefix."""
    at: int = 0
    """The index of the first line that cannot be followed."""
    text: str = ""
    """That line, or why the status is unknown."""
    why: str = ""
    """The guard that blocks the line."""
    loose: bool = False
    """Whether other steps may come before the line."""
    cut: bool = False
    """Whether the instance's bound excluded some states."""
    states: int = 0
    """The number of states that were explored."""
    stopped_by: StopCause | None = None
    """The limit that was hit, as in `Result`."""
    violations: tuple[Violation, ...] = ()
    """The properties that fail along the trace."""

    @property
    def expected(self) -> bool:
        """Whether the status is the one that the scenario declares."""
        return self.status == ("possible" if self.scenario.possible else "impossible")

    @property
    def message(self) -> str:
        """The outcome in one line."""
        if self.status == "possible":
            return "these steps are possible"
        if self.status == "unknown":
            return self.text
        if self.text.startswith("expect "):
            claim = "never becomes true" if self.loose else "is false then"
        else:
            claim = "never becomes possible" if self.loose else "is not possible then"
        message = f"`{self.text.removeprefix('expect ')}` {claim}"
        if self.cut:
            message += " within the bound"
        return f"{message}: {self.why}" if self.why else message


def list_violations(
    machine: StateMachine, states: Sequence[State], level: int = 1, raises_errors: bool = False
) -> tuple[Violation, ...]:
    """The properties that fail along a trace from this level, each once, the earliest first."""
    properties = sorted(machine.properties, key=lambda prop: prop.kind == "step")
    first: dict[str, Violation] = {}
    for step, state in enumerate(states):
        before = states[step - 1] if step else None
        required = [prop for prop in properties if prop.is_required(step == 0)]
        for prop in (*required, *machine.refinements):
            try:
                if prop.name not in first and not prop.holds(before, state, level + step):
                    first[prop.name] = Violation(prop.name, step, _describe(prop, step, None))
            except ModelError as error:
                if raises_errors:
                    raise
                first[prop.name] = Violation(prop.name, step, _describe(prop, step, error), True)
    return tuple(first.values())


def _describe(prop: Property, step: int, error: ModelError | None) -> str:
    what = f"step {step}" if step else "the initial state"
    if prop.kind == "refinement" and error:
        return f"the mapping to {prop.name} has no value at {what}: {error.message}"
    if prop.kind == "refinement":
        return f"{prop.name} does not allow {what}"
    where = f"after {what}" if step and prop.kind != "step" else f"in {what}"
    if error:
        return f"{prop.name} has no value {where}: {error.message}"
    return f"{prop.name} is false {where}"
