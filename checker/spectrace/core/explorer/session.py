"""A trace whose steps the user chooses: the model behind `spectrace explore` and notebooks.

A list of choices determines the trace: `[0, 2]` is the first initial state and its third enabled
step. Going back only shortens that list. Work on a state has limits, so that the explorer still
answers where a state has millions of steps.

Two objects hide whether the spec is a `.spec` or TLA+. The *machine* lists initial states and
steps, and evaluates properties. The *presenter* makes all text, and converts states between the
machine's form and the *exported* one, which a `Trace` holds. Both take the level of a state, its
position in the trace from 1, so the current state has the level `len(self) + 1`.

A *move* is an enabled step with its description. ITF is the JSON trace format of Apalache and
Quint.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from contextlib import contextmanager, suppress
from itertools import islice
from pathlib import Path
from typing import TYPE_CHECKING, Any, cast

import msgspec

from spectrace.core.base import arguments
from spectrace.core.base.command_result import embed_page
from spectrace.core.base.deadline import (
    MemoryLimitExceeded,
    TimeLimitExceeded,
    enforce_limits,
    memory_limit,
)
from spectrace.core.base.errors import Error, SpecErrors, UsageError
from spectrace.core.base.fast_dataclass import dataclass, replace
from spectrace.core.base.output_kinds import OutputKind
from spectrace.core.base.spec_files import write
from spectrace.core.base.thread_stack import deepen_methods
from spectrace.core.engines import results
from spectrace.core.engines.results import Limits, State, Trace
from spectrace.core.models.machine import EMPTY, ModelError, Property, Step
from spectrace.core.models.presenter import Presenter, ShownTrace
from spectrace.core.models.spec.machine import SpecMachine
from spectrace.core.report.changes import StepDescription
from spectrace.core.report.explanations.lassos import describe_cycle
from spectrace.core.report.explanations.reasons import BlockedAction
from spectrace.core.report.text import format_count, format_reason
from spectrace.core.report.trace import loop_of
from spectrace.core.report.trace.states import REPORTED, find_renewed_loop
from spectrace.core.system.clocks import perf_counter

if TYPE_CHECKING:
    from spectrace.core.report.diagrams.diagram import Diagram

MAX_LISTED = 2_000  # initial states, or steps from one state
MAX_CACHED_STATES = 500  # whose enabled steps are kept
MAX_SUGGESTED_STEPS = 5  # in the hint for a step that is not enabled

# The limits for each of these in one state: enabled steps, disabled actions, properties.
EVALUATION_SECONDS = 2.0
MAX_MEMORY = 1 << 30
TOO_SLOW = ("evaluation takes too long",)

INITIALLY = "initially"  # describes the first state, unless that comes after a log
BEGIN = "begin"  # in the `#meta` of a saved trace: describes the first state after a log


@dataclass(frozen=True)
class EnabledStep(StepDescription):
    """A step that can be taken next."""

    step: results.Step | None = None
    """None if it causes an evaluation error."""
    fault: str = ""
    """The text of that error."""
    beyond: bool = False
    """Whether the next state is outside the instance's bound."""
    is_own: bool = True
    """Whether the protocol takes it, and not a fault. Only such a step ends a deadlock."""
    place: str = ""
    """Where its action is declared, if a step of another action has the same label."""

    @property
    def caption(self) -> str:
        return f"{self.label}  ({self.place})" if self.place else self.label


@dataclass(frozen=True)
class PropertyValue:
    """The value of a property in the current state, or on the step to it."""

    kind: str
    name: str
    holds: bool | None
    """None if it could not be evaluated."""
    why: tuple[str, ...] = ()
    """The lines that explain why it does not hold."""
    step: int | None = None
    """For a failure earlier in the trace, the number of steps up to it."""

    @property
    def is_failure(self) -> bool:
        return self.holds is None or not (self.holds or self.kind == "reachable")

    @property
    def claim(self) -> str:
        """The line that announces a failure."""
        text = f"{self.kind} {self.name} {'has no value' if self.holds is None else 'is false'}"
        if self.kind == "deadlock":
            text = "deadlock"
        elif self.kind == "action":
            text = f"evaluation error in {self.name}"
        elif self.kind in ("refinement", "check") and self.holds is False:
            text = f"violated: {self.name}"
        if self.step is None:
            return text
        return f"{text} (at step {self.step})" if self.step else f"{text} (in the first state)"


class Explorer:
    """A trace whose steps you choose.

        run = spectrace.explorer("two_phase_commit")
        run.take("RM1: Prepare")
        print(run)  # the state, the enabled steps, and why the others are disabled
        run.back()

    Attributes:
        names: The names of the spec and of the instance.
        starts: The states to start from; by default the initial ones.
        begin: A description of those states.
        choices: The index of the start and of each step. `go(choices)` restores this trace.
    """

    def __init__(
        self,
        presenter: Presenter,
        starts: Sequence[State] | None = None,
        begin: str = INITIALLY,
        origin: Mapping[str, Any] = EMPTY,
    ) -> None:
        self._origin = origin  # entries of `#meta` from which the instance of a log is made again
        self.presenter = presenter
        self.machine = presenter.machine
        self.title = presenter.title
        self.names = presenter.names
        if starts is None:
            starts = list(islice(self._iterate_initial(), MAX_LISTED))
        self._start(starts, begin)
        # The files of the spec, as they were at the start.
        self._files = {name: _read_file(name) for name in presenter.list_files()}

    def _start(self, starts: Sequence[State], begin: str) -> None:
        self.begin = begin
        self.starts = list(starts)
        if not self.starts:
            raise UsageError(f"{self.title} has no initial state")
        self.choices: list[int] = [0]
        # These states are in the exported form; `_state` converts the last one for the machine.
        # There is one state for each choice, and `_steps[i]` leads from `_states[i]` to the next.
        self._states = [self.starts[0]]
        self._steps: list[results.Step] = []
        # By the choices that lead to a state: its steps, and whether the list is complete.
        self._enabled_cache: dict[tuple[int, ...], tuple[list[EnabledStep], bool]] = {}
        # The lasso that was followed, by the choices that lead to its end.
        self._lassos: dict[tuple[int, ...], Trace] = {}
        # Likewise, a violation that `check` has reported, and that the trace alone does not show.
        self._reported: dict[tuple[int, ...], PropertyValue] = {}
        # The values of the properties in the first of `_states`, as far as they are known.
        self._values: list[list[PropertyValue]] = []
        self._remarks: list[str] = []
        self._news: list[str] = []  # what has become of the last edit (reloading.py)

    def _iterate_initial(self) -> Iterator[State]:
        return map(self.presenter.export_state, self.machine.initial_states())

    # ── the trace so far ──

    def __len__(self) -> int:
        return len(self._steps)

    @property
    def state(self) -> State:
        """The values of all variables, with identities by their names."""
        return dict(self.presenter.name_state(self._state))

    @property
    def trace(self) -> Trace:
        """The trace so far, with identities by their names."""
        return self._shown.trace()

    @property
    def labels(self) -> list[str]:
        """The steps so far, as `spectrace scenario` takes them."""
        return self._shown.labels

    @property
    def _state(self) -> State:
        return self.presenter.import_state(self._states[-1])

    @property
    def _trace(self) -> Trace:
        lasso = self._lassos.get(tuple(self.choices))
        loop = None if lasso is None else lasso.loop
        return Trace(self._states[0], tuple(self._steps), loop=loop)

    @property
    def instance(self) -> Any:
        """What `spectrace.bind` returns, for a `.spec` file."""
        return cast(SpecMachine, self.presenter.machine).instance

    @property
    def _shown(self) -> ShownTrace:
        return self.presenter.show(self._trace)

    # ── next steps and properties ──

    @property
    def moves(self) -> list[EnabledStep]:
        """The enabled steps."""
        return self._list_enabled()[0]

    @property
    def complete(self) -> bool:
        """Whether `moves` has all enabled steps; false if a limit was hit."""
        return self._list_enabled()[1]

    @property
    def next(self) -> list[str]:
        """The labels of the enabled steps."""
        return [move.label for move in self.moves]

    def _list_enabled(self) -> tuple[list[EnabledStep], bool]:
        key = tuple(self.choices)
        if key not in self._enabled_cache:
            if len(self._enabled_cache) >= MAX_CACHED_STATES:
                self._enabled_cache.clear()
            steps: list[EnabledStep] = []
            places: list[str] = []
            complete = False
            with _stopping_at_limits():
                found = self.machine.distinct_steps(self._state, len(self) + 1)
                for step in islice(found, MAX_LISTED):
                    places.append(self.presenter.locate(step.action))
                    steps.append(self._describe_step(step))
                complete = len(steps) < MAX_LISTED
            labels = [label for label, _ in {(x.label, at) for x, at in zip(steps, places)}]
            shared = {label for label, count in Counter(labels).items() if count > 1}
            steps = [
                replace(x, place=at) if x.label in shared else x for x, at in zip(steps, places)
            ]
            self._enabled_cache[key] = (steps, complete)
        return self._enabled_cache[key]

    def _describe_step(self, step: Step) -> EnabledStep:
        presenter = self.presenter
        before = self._state
        try:
            beyond = not self.machine.is_within_bound(before, step.require_state(), len(self) + 2)
        except ModelError as error:
            label = presenter.label(before, step, len(self) + 1)
            return EnabledStep(label, fault=error.message)
        exported = presenter.export_step(step)
        step = replace(step, state=presenter.import_state(exported.state))
        described = presenter.describe(before, step, len(self) + 1)
        return EnabledStep(
            **vars(described), step=exported, beyond=beyond, is_own=step.action.is_own
        )

    @property
    def blocked(self) -> list[BlockedAction]:
        """For each disabled action, the first guard that is false."""
        with _stopping_at_limits():
            return self.presenter.list_blocked(self._state, len(self) + 1)
        # This is reached only if the block above was abandoned at a limit.
        return []

    @property
    def properties(self) -> list[PropertyValue]:
        """The value of each property here. A deadlock is listed as a false property.

        `step` properties and refinements refer to the last step. At the end of a lasso, the
        temporal properties that it violates are listed too. So is an enabled step, or another
        condition, that has an evaluation error.
        """
        values = []
        with _stopping_at_limits():
            for value in self._evaluate_state(len(self)):
                values.append(value)
            values += self._list_errors()
        # These properties are left over if a limit has ended the loop above.
        for prop in self._list_applicable(len(self))[len(values) :]:
            values.append(PropertyValue(prop.kind, prop.name, None, TOO_SLOW))
        if move := next((move for move in self.moves if move.fault), None):
            values.append(PropertyValue("action", move.label, None, (move.fault,)))
        if self._is_deadlocked():
            values.append(PropertyValue("deadlock", "deadlock", False, ("no action is enabled",)))
        lasso = self._lassos.get(tuple(self.choices))
        if lasso is not None and lasso.loop is not None:
            cycle = f"in this behaviour, {describe_cycle(lasso.loop, len(lasso))}"
            with _stopping_at_limits():
                for name, why in self.presenter.explain_lasso(lasso):
                    values = [x for x in values if x.name != name or x.is_failure]
                    values.append(PropertyValue("liveness", name, False, (*why, cycle)))
        if reported := self._reported.get(tuple(self.choices)):
            values = [*(x for x in values if x.name != reported.name), reported]
        return values

    def _list_failures(self) -> list[PropertyValue]:
        """What fails here, and then the first failure of each other property along the trace."""
        failures = {x.name: x for x in self.properties if x.is_failure}
        with _stopping_at_limits():
            while (count := len(self._values)) < len(self):
                self._values.append(list(self._evaluate_state(count)))
        for step, values in enumerate(self._values[: len(self)]):
            for value in values:
                if value.is_failure:
                    failures.setdefault(value.name, replace(value, step=step))
        return list(failures.values())

    def _list_undecided(self, failed: Collection[str]) -> list[str]:
        """What `check` decides, and neither `properties` nor `_list_failures` does."""
        names = [*self.machine.liveness, *(x.subject for x in self.presenter.omissions)]
        split = {x.name for x in self.machine.properties}  # a PROPERTY of TLA+ may be both
        names = [f"the liveness of {x}" if x in split else x for x in names if x not in failed]
        fair = self.presenter.list_fair_refinements()
        names += [f"the fairness of {name}" for name in fair if name not in failed]
        if len(self._values) < len(self):
            names.append(f"the states from step {len(self._values)} to the last but one")
        return names

    def _list_applicable(self, steps: int) -> list[Property]:
        # A property of initial states applies only before the first step, and one of steps only
        # after it. A refinement is both, but the state after a log is no initial state.
        skipped = ["initial" if steps else "step"]
        if not steps and self.begin != INITIALLY:
            skipped += ["initial", "refinement"]
        properties = (*self.machine.properties, *self.machine.refinements)
        return [prop for prop in properties if prop.kind not in skipped]

    def _evaluate_state(self, steps: int) -> Iterator[PropertyValue]:
        """The values of the properties after so many steps."""
        presenter = self.presenter
        before = presenter.import_state(self._states[steps - 1]) if steps else None
        state = presenter.import_state(self._states[steps])
        for prop in self._list_applicable(steps):
            try:
                holds = prop.holds(before, state, steps + 1)
            except ModelError as error:
                yield PropertyValue(prop.kind, prop.name, None, (error.message,))
                continue
            why: Sequence[str] = ()
            if not holds:
                trace = Trace(self._states[0], tuple(self._steps[:steps]))
                if prop.kind == "refinement":
                    why = presenter.explain_refinement(prop.name, trace)
                elif reason := presenter.explain(prop, trace):
                    why = [line.plain for line in format_reason(reason)]
            yield PropertyValue(prop.kind, prop.name, holds, tuple(why))

    def _list_errors(self) -> Iterator[PropertyValue]:
        """The conditions that need not hold here, but lack a value."""
        for prop in (*self.machine.conditions, *self.machine.bounds):
            try:
                prop.holds(None, self._state, len(self) + 1)
            except ModelError as error:
                yield PropertyValue("condition", prop.name, None, (error.message,))

    def _note_violation(self, name: str, why: Sequence[str]) -> None:
        """Shows what `check` has reported for this trace, unless `properties` has it already."""
        if not any(x.name == name and x.is_failure for x in self.properties):
            self._reported[tuple(self.choices)] = PropertyValue("check", name, False, tuple(why))

    def _list_remarks(self) -> list[str]:
        """Says where the explorer does not show what the user's files have."""
        advice = "has changed; start the explorer again to see that"
        edited = [f"{name} {advice}" for name in _list_edited(self._files)]
        return [*self._remarks, *self._news, *edited]

    def _describe_instance(self) -> dict[str, Any]:
        """The keywords that select the instance of a `.spec`; those of TLA+ are not recorded."""
        if not isinstance(self.machine, SpecMachine):
            return {}
        meta = self._shown.itf()["#meta"]
        changes = {"sizes": meta.get("sizes"), "faults": meta.get("faults", "")}
        return {"instance": self.names[1], **changes}

    @property
    def _is_from_log(self) -> bool:
        return self.begin != INITIALLY or bool(self._origin)

    def _is_deadlocked(self) -> bool:
        """Is it certain that only faults are enabled, where the spec does not allow stopping?"""
        if any(move.is_own for move in self.moves) or not self.complete:
            return False
        try:
            return not self.machine.terminal.holds(None, self._state, len(self) + 1)
        except ModelError:
            return False

    # ── taking steps ──

    @arguments.validate_arguments
    def take(self, step: int | str) -> Explorer:
        """Takes an enabled step, given by its index or its label in `next`. Raises UsageError."""
        index = self._find_step(step)
        move = self.moves[index]
        if move.step is None:
            raise UsageError(f"`{move.label}` causes an evaluation error: {move.fault}")
        self.choices.append(index)
        self._steps.append(move.step)
        self._states.append(move.step.state)
        return self

    def _find_step(self, step: int | str) -> int:
        """The index of a step. A unique prefix of its label is enough."""
        labels = self.next
        if isinstance(step, int):
            matches = [step] if 0 <= step < len(labels) else []
        elif step in labels:
            matches = [labels.index(step)]
        else:
            matches = [i for i, label in enumerate(labels) if step and label.startswith(step)]
        if len(matches) == 1:
            return matches[0]
        problem = f"matches {len(matches)} steps" if matches else "is not possible here"
        raise UsageError(f"`{step}` {problem}", self._explain_refusal(str(step)))

    def _explain_refusal(self, step: str) -> str:
        """Why a step is disabled, or else which steps are enabled."""
        labels = self.next
        if not labels:
            return "no action is enabled"
        for row in self.blocked:
            if step.endswith(row.action):
                return row.why
        more = " …" if len(labels) > MAX_SUGGESTED_STEPS else ""
        return f"enabled: {', '.join(labels[:MAX_SUGGESTED_STEPS])}{more}"

    @arguments.validate_arguments
    def back(self, steps: int = 1) -> Explorer:
        """Undoes the last steps."""
        if not 0 <= steps <= len(self):
            raise UsageError(f"back({steps}): the trace has {format_count(len(self), 'step')}")
        return self.go(self.choices[: len(self.choices) - steps])

    @arguments.validate_arguments
    def go(self, choices: Iterable[int]) -> Explorer:
        """Replays choices from the start. Raises UsageError if one of them is not possible."""
        wanted = list(choices) or [0]
        start = wanted[0]
        if start != self.choices[0]:
            if not 0 <= start < len(self.starts):
                hint = f"they are numbered from 0 to {len(self.starts) - 1}"
                raise UsageError(f"there is no initial state {start}", hint)
            self.choices = [start]
            self._states = [self.starts[start]]
            self._values = []
        # Keep the common prefix, which need not be replayed.
        kept = 1
        while kept < min(len(wanted), len(self.choices)) and wanted[kept] == self.choices[kept]:
            kept += 1
        del self.choices[kept:]
        del self._states[kept:]
        del self._values[kept:]
        del self._steps[kept - 1 :]
        for choice in wanted[kept:]:
            self.take(choice)
        return self

    @arguments.validate_arguments
    def reach(self, condition: str, time_limit: float | None = 30.0) -> bool:
        """Follows a shortest path to a state that satisfies a condition.

        Returns False, and changes nothing, if there is none. Raises SpecErrors, UnsupportedError,
        and at the time limit UsageError.
        """
        # This is a scenario, as for `spectrace scenario`: any steps, and then the condition.
        text = f"...\nexpect {condition}"
        outcome = self.presenter.follow(
            text, Limits(time_limit=time_limit), self._state, len(self) + 1
        )
        if outcome.status == "unknown":
            raise UsageError(f"no path was found: {outcome.message}")
        if outcome.trace is None or outcome.status != "possible":
            return False
        labels = self.presenter.show(outcome.trace).labels
        for step, label in zip(outcome.trace.steps, labels, strict=True):
            self._follow(step.state, label)
        return True

    @arguments.validate_arguments
    def replay(self, data: dict[str, Any]) -> Explorer:
        """Takes the steps of an ITF object. Raises UsageError if the instance has no such trace."""
        from spectrace.core.report.diagrams.diagram import as_dict  # slow to import

        arguments.convert_argument('data["states"]', data.get("states"), list[dict[str, Any]])
        states = self.presenter.read_states(data)
        self._begin(states[0] if states else {})
        for state, encoded in zip(states[1:], data["states"][1:], strict=True):
            self._follow(state, _read_label(encoded.get("#meta")))
        header = as_dict(data.get("#meta"))
        if (loop := loop_of(data)) is not None:
            try:
                if "closing" in header or states[loop] != states[-1]:  # ITF leaves that step out
                    self._follow(states[loop], _read_label(header.get("closing")))
                self._close_cycle(loop)
            except UsageError:
                self._remarks.append(f"the trace's loop is left out: no step leads to state {loop}")
        elif (loop := find_renewed_loop(data)) is not None:
            self._close_cycle(loop)
        if name := header.get(REPORTED):
            self._note_violation(str(name), ["`check` had reported this when the trace was saved"])
        return self

    def _close_cycle(self, loop: int) -> Trace:
        """Notes that the trace so far is a lasso, whose cycle begins after `loop` steps."""
        self._lassos[tuple(self.choices)] = lasso = replace(self._trace, loop=loop)
        return lasso

    def _follow(self, values: State, label: str | None) -> None:
        """Takes a step to a state with these values, preferably one with this label."""
        moves = self.moves
        matches = [i for i, m in enumerate(moves) if m.step and _has_values(m.step.state, values)]
        if not matches:
            message = f"step {len(self) + 1} of the trace is not possible"
            raise UsageError(f"{message}: {label}" if label else message)
        wanted = label and label.partition("  (")[0]  # without the line of a log
        self.take(next((i for i in matches if moves[i].label == wanted), matches[0]))

    def _begin(self, values: State) -> None:
        """Goes to the initial state with these values, even if it is not among the listed ones."""
        for name in values:
            if name not in self.starts[0]:
                raise UsageError(
                    f"the trace has a variable `{name}` that {self.names[0]} lacks",
                    "is it from another spec or instance?",
                )
        if len(self.starts) == MAX_LISTED and not any(_has_values(s, values) for s in self.starts):
            with _stopping_at_limits():
                unlisted = (s for s in self._iterate_initial() if _has_values(s, values))
                self.starts.extend(islice(unlisted, 1))
        for index, start in enumerate(self.starts):
            if _has_values(start, values):
                self.go([index])
                return
        hint = "is it from another instance? -i selects one"
        raise UsageError("the trace does not begin in an initial state", hint)

    # ── output ──

    def sizes_text(self) -> str:
        """The sizes and parameters of the instance, such as `RM = 3, max_ballot = 2`."""
        return self.presenter.format_sizes()

    def diagram(self, **fields: Any) -> Diagram:
        """The diagram of the trace so far. `fields` are further fields of the `Diagram`."""
        return self._shown.diagram(**{"begin": self.begin} | fields)

    def network(self) -> list[tuple[str, str]]:
        """The messages in transit and the budgets of faults, as text."""
        return self.presenter.format_network(self._state)

    def _format_state(self) -> list[tuple[str, str]]:
        return self.presenter.format_state(self._state)

    def _encode_state(self) -> dict[str, Any]:
        return self.presenter.encode_state(self._state)

    def _encode_trace(self) -> dict[str, Any]:
        document = self._shown.itf()
        meta = {**self._origin, **document["#meta"]}  # readers look for the origin at the start
        failures = self._list_failures()
        meta["why"] = _format_failures([x for x in failures if x.step is None])
        for failure in failures:
            if failure.step is not None:
                state = document["states"][failure.step].setdefault("#meta", {})
                state["why"] = [*state.get("why", ()), *_format_failures([failure])]
        if self._origin:
            meta[BEGIN] = self.begin
        if reported := self._reported.get(tuple(self.choices)):
            meta[REPORTED] = reported.name
        return document | {"#meta": meta}

    @arguments.validate_arguments
    def save(self, file: str | Path) -> None:
        """Writes the trace as an ITF file, from which `spectrace explore --from` resumes."""
        write(Path(file), self.itf(), OutputKind.TRACE)

    def itf(self) -> str:
        """The trace as the text of an ITF file."""
        encoded = msgspec.json.encode(self._encode_trace())
        return msgspec.json.format(encoded, indent=1).decode() + "\n"

    def data(self) -> dict[str, Any]:
        """The current state and the next steps, as `spectrace explore --json` prints them."""
        spec, instance = self.names
        return {
            "spec": spec,
            "instance": instance,
            "choices": self.choices,
            "steps": self.labels,
            "state": self._encode_state(),
            "next": [
                {
                    "step": index,
                    "label": move.label,
                    "changes": {change.path: change.new for change in move.changes},
                    "sends": list(move.sends),
                    "fault": move.fault or None,
                    **({"lost": list(move.lost)} if move.lost else {}),
                    **({"closes": list(move.closes)} if move.closes else {}),
                }
                for index, move in enumerate(self.moves)
            ],
            "complete": self.complete,
            "blocked": [{"who": b.who, "action": b.action, "why": b.why} for b in self.blocked],
            "properties": [
                {"kind": p.kind, "name": p.name, "holds": p.holds, "why": list(p.why)}
                for p in self.properties
            ],
        }

    def lines(self) -> list[str]:
        """The violations, the state, the enabled steps, and why the others are disabled."""
        sizes = self.sizes_text()
        lines = [f"{self.title} ({sizes})" if sizes else self.title]
        lines.append(f"after {format_count(len(self), 'step')}" if self._steps else self.begin)
        lines += self._list_remarks()
        if failures := self._list_failures():  # they come first, since a state can fill the screen
            lines += [*_format_failures(failures), "in the state"]
        for name, value in (*self._format_state(), *self.network()):
            lines.append(f"    {name}: {value}")

        if moves := self.moves:
            lines.append("next")
            digits = len(str(len(moves)))
            for index, move in enumerate(moves):
                lines.append(f"    {index:>{digits}}  {move.caption}  ({_summarise_effect(move)})")
        if not self.complete:
            lines.append("    … and more: there are too many to list")
        if blocked := self.blocked:
            lines += ["disabled", *(f"    {row.label} — {row.why}" for row in blocked)]
        if undecided := self._list_undecided({failure.name for failure in failures}):
            lines.append(f"not checked here: {', '.join(undecided)}")
        return lines

    def html(self) -> str:
        """A page that shows the trace so far."""
        from spectrace.core.report.diagrams.page import render_html

        why = _format_failures(failures := self._list_failures())
        is_wrong = any(failure.step is None for failure in failures)
        return render_html(self.diagram(title=self.title, why=why, wrong=is_wrong))

    def __str__(self) -> str:
        return "\n".join(self.lines())

    def __repr__(self) -> str:
        return f"<Explorer of {self.title} after {format_count(len(self), 'step')}>"

    def _repr_html_(self) -> str:
        """The representation in notebooks."""
        return embed_page(self.html())


# Deeply nested specs need more than Python's recursion limit, so the public methods raise it.
deepen_methods(Explorer)


@contextmanager
def _stopping_at_limits() -> Iterator[None]:
    """Abandons a block, without an error, when it takes too much time or memory."""
    deadline = perf_counter() + EVALUATION_SECONDS
    with (
        suppress(TimeLimitExceeded, MemoryLimitExceeded),
        enforce_limits(deadline, memory_limit(MAX_MEMORY)),
    ):
        yield


def _format_failures(failures: list[PropertyValue]) -> list[str]:
    return [line for x in failures for line in (x.claim, *(f"    {why}" for why in x.why))]


def _read_label(meta: object) -> str | None:
    """The label in the `#meta` of a state."""
    label = meta.get("label") if isinstance(meta, dict) else None
    return label if isinstance(label, str) else None


def _read_file(name: str) -> bytes | None:
    """None if it is not a file, as for a spec that was given as text."""
    with suppress(OSError, ValueError):
        return Path(name).read_bytes() if Path(name).is_file() else None
    return None


def _list_edited(files: Mapping[str, bytes | None]) -> list[str]:
    return [name for name, content in files.items() if _read_file(name) != content]


def _has_values(state: State, values: State) -> bool:
    """Returns whether a state agrees with `values`, which may lack some variables."""
    return values.items() <= state.items()


def _summarise_effect(move: EnabledStep) -> str:
    if move.fault:
        return f"evaluation error: {move.fault}"
    texts = [effect.text for effect in move.list_effects(is_brief=True)]
    return "changes no variable" if move.is_idle or not texts else ", ".join(texts)


def describe_error(error: Error, has_places: bool = False) -> list[str]:
    """One line for each problem with what the user has typed, or with `has_places` in a file."""
    if isinstance(error, SpecErrors):
        problems = [
            (f"{x.source.name}:{x.span.line}: {x.message}" if has_places else x.message, x.hint)
            for x in error.diagnostics
        ]
    else:
        problems = [(error.text, error.hint)]
    return [f"{message} ({hint})" if hint else message for message, hint in problems]
