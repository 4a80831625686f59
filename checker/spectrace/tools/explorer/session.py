"""A behaviour whose steps the user chooses: the model behind `spectrace explore` (browser and
terminal) and notebooks.
"""

from __future__ import annotations

import time
from collections.abc import Iterable, Sequence
from contextlib import suppress
from dataclasses import dataclass
from functools import cached_property
from itertools import islice
from pathlib import Path
from typing import Any

import msgspec

from spectrace.base import arguments
from spectrace.base.command_result import embed_page
from spectrace.base.deadline import (
    MemoryLimitExceeded,
    TimeLimitExceeded,
    enforce_deadline,
    enforce_limits,
    memory_limit,
)
from spectrace.base.errors import UsageError
from spectrace.base.thread_stack import deepen_methods
from spectrace.checking.scenarios import follow_scenario
from spectrace.core.semantics.bounds import is_within_bound
from spectrace.core.semantics.initial import initial_states
from spectrace.core.semantics.interpreter import EvaluationError, EvaluationScope, evaluate
from spectrace.core.typed.instance import Instance
from spectrace.core.typed.model import Property
from spectrace.engines.replay import as_step, outcomes
from spectrace.engines.results import Limits, State, Step, Trace
from spectrace.language.load import parse_steps
from spectrace.report import text as report
from spectrace.report.display import Display, StateChange
from spectrace.report.explain import Explainer
from spectrace.report.names import TraceNamer
from spectrace.report.stuck import BlockedAction, StuckStateExplainer
from spectrace.report.trace import JsonEncoder, states_from_itf, to_itf
from spectrace.sizing.widening import with_unlimited_capacities

MAX_LISTED = 2_000  # initial states, or steps from one state, that are listed
CACHED_STATES = 500  # states whose next steps are cached
MAX_MEMORY = 1 << 30  # memory limit, in bytes, for evaluating one state
# time limit, in seconds, for each of: next steps, blocked steps, properties
EVALUATION_SECONDS = 2.0


@dataclass(frozen=True)
class EnabledStep:
    """An enabled step.  step: None if it runs into a spec fault, whose text is then in `fault`.
    beyond: the next state
    is outside the instance's bound.
    """

    label: str
    changes: tuple[StateChange, ...] = ()
    sends: tuple[str, ...] = ()
    step: Step | None = None
    fault: str = ""
    beyond: bool = False


@dataclass(frozen=True)
class PropertyValue:
    """The value of a property in a state, or on the step to it.  holds: None if it could not be
    evaluated.  why: lines that explain why it is false.
    """

    kind: str
    name: str
    holds: bool | None
    why: tuple[str, ...] = ()


class Explorer:
    """A behaviour whose steps you choose.

        run = spectrace.explorer("two_phase_commit")
        run.take("RM1: Prepare")
        print(run)  # the state, what can happen next, and why other steps cannot
        run.back()

    choices: the index of the initial state and of each step; `go(choices)` restores this behaviour.
    starts: the states to begin with (default: the initial ones), which `begin` describes.
    """

    def __init__(
        self, instance: Instance, starts: Sequence[State] | None = None, begin: str = "initially"
    ) -> None:
        self.begin = begin
        self.instance = instance = with_unlimited_capacities(instance)
        self.display = Display(instance)
        self.stuck = StuckStateExplainer(instance)
        self.explainer = Explainer(instance)
        self.starts = list(
            starts if starts is not None else islice(initial_states(instance), MAX_LISTED)
        )
        if not self.starts:
            raise UsageError(f"{instance.model.name} · {instance.name} has no initial state")
        self.choices: list[int] = [0]
        self._states = [self.starts[0]]
        self._steps: list[Step] = []
        self._moves_cache: dict[tuple[int, ...], tuple[list[EnabledStep], bool]] = {}

    # ── the current state ──

    def __len__(self) -> int:
        return len(self._steps)

    @property
    def _state(self) -> State:
        return self._states[-1]

    @property
    def state(self) -> State:
        """The values of all variables, with identities by their names."""
        return self._namer.state(self._state)

    @cached_property
    def _namer(self) -> TraceNamer:
        return TraceNamer(self.instance)

    @property
    def trace(self) -> Trace:
        """The behaviour so far."""
        return self._namer.trace(self._trace)

    @property
    def _trace(self) -> Trace:
        return Trace(self._states[0], tuple(self._steps))

    @property
    def labels(self) -> list[str]:
        """The steps so far, as `spectrace scenario` takes them."""
        return [
            self.display.label(s, before)
            for s, before in zip(self._steps, self._states, strict=False)
        ]

    # ── next steps and properties ──

    @property
    def moves(self) -> list[EnabledStep]:
        """The steps that are possible next."""
        return self._enumerated[0]

    @property
    def complete(self) -> bool:
        """Does `moves` list all steps?

        False if a limit on their number, time or memory was hit.
        """
        return self._enumerated[1]

    @property
    def _enumerated(self) -> tuple[list[EnabledStep], bool]:
        key = tuple(self.choices)
        if key not in self._moves_cache:
            if len(self._moves_cache) >= CACHED_STATES:
                self._moves_cache.clear()
            found = list[EnabledStep]()
            complete = False
            with (
                suppress(TimeLimitExceeded, MemoryLimitExceeded),
                enforce_limits(time.perf_counter() + EVALUATION_SECONDS, memory_limit(MAX_MEMORY)),
            ):
                for action, o in islice(outcomes(self.instance, self._state), MAX_LISTED):
                    found.append(self._move(action, o))
                complete = len(found) < MAX_LISTED
            self._moves_cache[key] = found, complete
        return self._moves_cache[key]

    @property
    def next(self) -> list[str]:
        """The names of the steps that are possible next."""
        return [m.label for m in self.moves]

    def _move(self, action: Any, o: Any) -> EnabledStep:
        before = self._state
        if o.state is None:
            step = Step(
                action.name, action.kind, action.process, o.choices, o.received, o.sent, before
            )
            return EnabledStep(self.display.label(step, before), fault=o.fault.text)
        step = as_step(action, o)
        quiet = action.kind in ("loss", "duplication")
        return EnabledStep(
            self.display.label(step, before),
            () if quiet else tuple(self.display.changes(before, o.state)),
            () if quiet or action.kind == "byzantine" else tuple(map(self.display.sent, o.sent)),
            step,
            beyond=not is_within_bound(self.instance, o.state),
        )

    def _true_or_undefined(self, e: Any, state: State) -> bool:
        try:
            return bool(evaluate(e, {}, EvaluationScope(self.instance, state)))
        except EvaluationError:
            return True

    @property
    def blocked(self) -> list[BlockedAction]:
        """Why other steps are not possible: for each action the first guard that is false."""
        found: list[BlockedAction] = []
        with (
            suppress(TimeLimitExceeded, MemoryLimitExceeded),
            enforce_limits(time.perf_counter() + EVALUATION_SECONDS, memory_limit(MAX_MEMORY)),
        ):
            found = self.stuck.blocked(self._state)
        return found

    @property
    def properties(self) -> list[PropertyValue]:
        """The value of each property here; `step` properties refer to the last step.  A deadlock is
        listed as a false property.
        """
        found = list[PropertyValue]()
        asked = list(self.instance.properties)
        with (
            suppress(TimeLimitExceeded, MemoryLimitExceeded),
            enforce_limits(time.perf_counter() + EVALUATION_SECONDS, memory_limit(MAX_MEMORY)),
        ):
            while asked:
                found += [j] if (j := self._judged(asked[0])) else []
                del asked[0]
        found += [PropertyValue(p.kind, p.name, None, ("it takes too long to say",)) for p in asked]
        if (
            not self.moves
            and self.complete
            and not self._true_or_undefined(self.instance.terminal, self._state)
        ):
            found.append(
                PropertyValue("deadlock", "deadlock", False, ("nothing can happen any more",))
            )
        return found

    def _judged(self, p: Property) -> PropertyValue | None:
        if p.kind == "step" and not self._steps:
            return None
        world = (
            EvaluationScope(self.instance, self._states[-2], self._state)
            if p.kind == "step"
            else EvaluationScope(self.instance, self._state)
        )
        try:
            holds = bool(evaluate(p.expr, {}, world))
        except EvaluationError as fault:
            return PropertyValue(p.kind, p.name, None, (fault.text,))
        if holds or p.kind == "reachable":
            return PropertyValue(p.kind, p.name, holds)
        reason = self.explainer.property(p.name, self._trace)
        return PropertyValue(
            p.kind,
            p.name,
            False,
            tuple(line.plain for line in report.format_reason(reason)) if reason else (),
        )

    # ── taking steps ──

    @arguments.validate_arguments
    def take(self, step: int | str) -> Explorer:
        """Takes a step that is possible: its number (from 0), or its name as in `next`.

        Raises UsageError.
        """
        number = self._number(step)
        move = self.moves[number]
        if move.step is None:
            raise UsageError(f"`{move.label}` runs into a fault: {move.fault}")
        self.choices.append(number)
        self._steps.append(move.step)
        self._states.append(move.step.state)
        return self

    def _number(self, step: int | str) -> int:
        names = self.next
        if isinstance(step, int) and 0 <= step < len(names):
            return step
        if step in names:
            return names.index(str(step))
        like = [
            n
            for n, name in enumerate(names)
            if isinstance(step, str) and step and name.startswith(step)
        ]
        if len(like) == 1:
            return like[0]
        why = next(
            (b.why for b in self.blocked if isinstance(step, str) and step.endswith(b.action)), None
        )
        what = f"`{step}` fits {len(like)} steps" if like else f"`{step}` is not possible here"
        raise UsageError(
            what,
            why or f"there are {', '.join(names[:5])}{' …' if names[5:] else ''}"
            if names
            else "nothing is",
        )

    @arguments.validate_arguments
    def back(self, steps: int = 1) -> Explorer:
        """Takes back the last steps."""
        if not 0 <= steps <= len(self):
            raise UsageError(f"back({steps}): there are {len(self)} steps")
        return self.go(self.choices[: len(self.choices) - steps])

    @arguments.validate_arguments
    def go(self, choices: Iterable[int]) -> Explorer:
        """Replays these choices from the start.

        Raises UsageError if one of them is not possible.
        """
        wanted = list(choices) or [0]
        same = 0
        while same < min(len(wanted), len(self.choices)) and wanted[same] == self.choices[same]:
            same += 1
        if same == 0:
            if not 0 <= wanted[0] < len(self.starts):
                raise UsageError(
                    f"there is no initial state {wanted[0]}",
                    f"there are {len(self.starts)}, from 0",
                )
            self.choices, self._states, same = [wanted[0]], [self.starts[wanted[0]]], 1
        del self.choices[same:], self._states[same:], self._steps[same - 1 :]
        for c in wanted[same:]:
            self.take(c)
        return self

    @arguments.validate_arguments
    def reach(self, condition: str, time_limit: float | None = 30.0) -> bool:
        """Follows a shortest path to a state that satisfies the condition.  Returns False, and
        changes nothing, if there is none.  Raises SpecErrors, Unable, and Mistake at the time
        limit.
        """
        _, scenario = parse_steps(
            self.instance.model, f"...\nexpect {condition}", self.instance.names
        )
        found = follow_scenario(self.instance, scenario, Limits(time_limit=time_limit), self._state)
        if found.status == "unknown":
            raise UsageError(f"no way was found: {found.message}")
        if found.trace is None or found.status != "possible":
            return False
        for step in found.trace.steps:
            self._follow(step.state, self.display.label(step, self._state))
        return True

    def _follow(self, state: State, label: str | None) -> None:
        """Takes a step to a state with these values; of several, the one with this label if there
        is one.  Raises UsageError.
        """
        fitting = [
            n
            for n, m in enumerate(self.moves)
            if m.step and all(m.step.state[k] == v for k, v in state.items())
        ]
        if not fitting:
            raise UsageError(
                f"step {len(self) + 1} of the behaviour is not "
                f"possible{f': {label}' if label else ''}"
            )
        self.take(next((n for n in fitting if self.moves[n].label == label), fitting[0]))

    @arguments.validate_arguments
    def replay(self, data: dict[str, Any]) -> Explorer:
        """Takes the steps of an ITF object.

        Raises UsageError if the instance has no such behaviour.
        """
        arguments.convert_argument('data["states"]', data.get("states"), list[dict[str, Any]])
        states = states_from_itf(self.instance, data)
        labels = [
            meta.get("label") if isinstance(meta := s.get("#meta"), dict) else None
            for s in data["states"]
        ]
        self._begin(states[0] if states else {})
        for state, label in zip(states[1:], labels[1:], strict=True):
            self._follow(state, label if isinstance(label, str) else None)
        return self

    def _begin(self, first: State) -> None:
        """Goes to the initial state with these values, even if it is not among the first
        MAX_LISTED.
        """
        if foreign := [name for name in first if name not in self.starts[0]]:
            model = self.instance.model.name
            raise UsageError(
                f"the behaviour has a variable `{foreign[0]}`, which {model} has not",
                "is it of another spec or instance?",
            )
        found = next(
            (n for n, s in enumerate(self.starts) if all(s[k] == v for k, v in first.items())), None
        )
        if found is None and len(self.starts) == MAX_LISTED:
            with (
                suppress(TimeLimitExceeded),
                enforce_deadline(time.perf_counter() + EVALUATION_SECONDS),
            ):
                more = (
                    s
                    for s in initial_states(self.instance)
                    if all(s[k] == v for k, v in first.items())
                )
                if (state := next(more, None)) is not None:
                    found = len(self.starts)
                    self.starts.append(state)
        if found is None:
            raise UsageError(
                "the behaviour does not begin in an initial state",
                "is it of another instance? -i names one",
            )
        self.go([found])

    @arguments.validate_arguments
    def save(self, file: str | Path) -> None:
        """Writes the behaviour as an ITF file, from which `spectrace explore --from` goes on."""
        from spectrace.base.spec_files import write

        write(Path(file), self.itf())

    def itf(self) -> str:
        """The behaviour as the text of an ITF file."""
        return (
            msgspec.json.format(
                msgspec.json.encode(to_itf(self.instance, self._trace)), indent=1
            ).decode()
            + "\n"
        )

    # ── output ──

    def data(self) -> dict[str, Any]:
        """The current state and the next steps, as `spectrace explore --json` prints it."""
        plain = JsonEncoder(self.instance)
        i = self.instance
        moves = [
            {
                "step": n,
                "label": m.label,
                "changes": {c.path: c.new for c in m.changes},
                "sends": [*m.sends],
                "fault": m.fault or None,
            }
            for n, m in enumerate(self.moves)
        ]
        return {
            "spec": i.model.name,
            "instance": i.name,
            "choices": self.choices,
            "steps": self.labels,
            "state": plain.state(self._state),
            "next": moves,
            "complete": self.complete,
            "blocked": [{"who": b.who, "action": b.action, "why": b.why} for b in self.blocked],
            "properties": [
                {"kind": j.kind, "name": j.name, "holds": j.holds, "why": [*j.why]}
                for j in self.properties
            ],
        }

    def lines(self) -> list[str]:
        """The state, what can happen next, and why other steps cannot."""
        out = [
            report.format_title(self.instance).plain,
            f"after {report.format_count(len(self), 'step')}" if self._steps else self.begin,
        ]
        out += [
            f"    {name}: {value}"
            for name, value in (*self.display.state(self._state), *self.display.hidden(self._state))
        ]
        wrong = [j for j in self.properties if j.kind != "reachable" and not j.holds]
        out += [
            f"{j.kind} {j.name} is false" if j.kind != "deadlock" else "deadlock" for j in wrong
        ]
        out += [f"    {line}" for j in wrong for line in j.why]
        moves = self.moves
        out += ["next"] if moves else []
        width = len(str(len(moves)))
        for n, m in enumerate(moves):
            told = [f"{c.path}: {c.short or c.new}" for c in m.changes] or ["changes no variable"]
            told = [f"fault: {m.fault}"] if m.fault else told
            out.append(
                f"    {n:>{width}}  {m.label}  ({', '.join(told[:3])}{', …' if told[3:] else ''})"
            )
        out += [] if self.complete else ["    … and more: there are too many to look at"]
        blocked = self.blocked
        out += ["not possible"] if blocked else []
        return out + [
            f"    {', '.join(b.who)}{': ' if b.who else ''}{b.action} — {b.why}" for b in blocked
        ]

    def __str__(self) -> str:
        return "\n".join(self.lines())

    def __repr__(self) -> str:
        return (
            f"<Explorer of {self.instance.model.name} · {self.instance.name} after "
            f"{report.format_count(len(self), 'step')}>"
        )

    def html(self) -> str:
        """A page that shows the behaviour so far."""
        from spectrace.report.diagrams.diagram import diagram_from_trace
        from spectrace.report.diagrams.page import render_html

        return render_html(
            diagram_from_trace(
                self.instance,
                self._trace,
                title=f"{self.instance.model.name} · {self.instance.name}",
            )
        )

    def _repr_html_(self) -> str:
        """For notebooks."""
        return embed_page(self.html())


deepen_methods(Explorer)

__all__ = ["EnabledStep", "Explorer", "PropertyValue"]
