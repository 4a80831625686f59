"""The report that `spectrace check` prints for a TLA+ model, as text, JSON or a diagram.

The base class `SearchReport` lays a report out in the same way for `.spec` files and for TLA+.
`TlaReport` supplies the pieces that depend on the language: the headline, the counts, what was not
checked, the counterexample (traces.py), and its explanation. Random walks use it too, with `walked`
set.

The search records only the failure and its behaviour. The explanation is computed here on demand,
by evaluating formulas again (explain.py), within a time limit so that it cannot hold up the
verdict. A trace spec is a module that reads a log and checks that the spec can follow it. For one
of these, the report explains the *dead end*: the entry of the log at which no step is possible
(trace_specs.py).
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager, suppress
from functools import cached_property
from typing import TYPE_CHECKING, Any

from spectrace.core.base.deadline import TimeLimitExceeded, enforce_deadline
from spectrace.core.base.exits import VERDICTS, Exit, StopCause
from spectrace.core.base.fast_dataclass import dataclass, field
from spectrace.core.base.meter import Meter, WorkLimitExceeded
from spectrace.core.base.not_checked import DeclaredIn, NotChecked, make_blocking
from spectrace.core.base.stops import recording_bugs
from spectrace.core.base.styled_text import Text
from spectrace.core.engines.results import Limits, Result, Trace, Verdict
from spectrace.core.engines.vacuity import NO_PROPERTY
from spectrace.core.report import text
from spectrace.core.report.explanations.reasons import BlockedAction, Reason
from spectrace.core.report.search import SearchReport, blocked_data, reason_data
from spectrace.core.report.text.swarm import name_counterexample
from spectrace.core.report.text.verdicts import (
    describe_lasso,
    describe_stepwise,
    describe_stop,
    join_lines,
    join_properties,
    name_failure,
)
from spectrace.core.report.tla import account
from spectrace.core.report.tla.display import TlaDisplay, find_variables
from spectrace.core.report.tla.trace_specs import DeadEnd, Deepest, find_entries, reads_file
from spectrace.core.report.tla.values import to_json
from spectrace.core.report.units import truncate
from spectrace.core.system.clocks import perf_counter
from spectrace.core.tla.replay import Failure
from spectrace.core.tla.semantics.errors import EvaluationError
from spectrace.core.tla.semantics.evaluator import Evaluator
from spectrace.core.tla.semantics.model import Formula, Model
from spectrace.core.tla.semantics.terms import Term, walk
from spectrace.core.tla.semantics.values import LazySet, Value

if TYPE_CHECKING:
    from spectrace.core.report.diagrams.diagram import Diagram
    from spectrace.core.report.tla.traces import ShownBehaviour

EXPLAIN_SECONDS = 10.0
CONSTANT_UNITS = 2_000  # the most work (see `Meter`) that is spent on the value of a constant
MAX_TITLE_CONSTANTS = 120  # characters
EXITS = {  # as TLC's, by the kind of failure
    "initial_property": Exit.NEVER,
    "action_property": Exit.NEVER,
    "temporal_property": Exit.NEVER,
    "postcondition": Exit.ASSUMPTION,
}


@dataclass
class TlaReport(SearchReport):
    """The report for a module with its configuration.

    `model.init` is None if the configuration names no behaviour, so that only assumptions are
    checked. `result.cut` and `result.excluded` count the transitions and the initial states that
    the constraints (`model.bounds`) have left out. `result.viewed` says that states with the same
    VIEW were merged. The configuration is the .cfg file.

    `caveat` (about PlusCal) and `caveats` (about temporal properties) are unrelated.
    """

    model: Model
    evaluator: Evaluator
    """Evaluates formulas again for the report. It must not repeat the output of `Print`."""
    result: Result
    failure: Failure | None = None
    threads: int = 1
    limits: Limits = field(default_factory=Limits)
    watched: Mapping[str, Term] = field(default_factory=dict)
    """Expressions whose values a counterexample shows beside the variables, by their texts."""
    caveats: tuple[str, ...] = ()
    """What limits the verdict on temporal properties."""
    fairness: tuple[str, ...] = ()
    """Why a lasso meets each fairness condition."""
    deepest: Deepest = ()
    """The deepest states of the search, from which the dead end of a trace spec is explained."""
    untaken: Sequence[NotChecked] | None = None
    """The parts of `Next` that never happen, if they have been looked for."""
    symmetric_sets: Sequence[str] = ()
    """The names of the sets whose elements `--reduce` has permuted."""

    @property
    def verdict_exit(self) -> int:
        if self.result.stopped_by == StopCause.INTERRUPT:
            return Exit.INTERRUPTED
        kind = self.failure.kind if self.failure else ""
        return EXITS.get(kind) or VERDICTS[self.result.verdict]

    @cached_property
    def display(self) -> TlaDisplay:
        return TlaDisplay(self.model, self.evaluator.order)

    @cached_property
    def shown(self) -> ShownBehaviour | None:
        """The counterexample, ready to be formatted, or None if there is none."""
        if self.failure is None or self.failure.behaviour is None:
            return None
        from spectrace.core.report.tla.traces import ShownBehaviour

        return ShownBehaviour(self.model, self.evaluator, self.failure.behaviour, self.watched)

    @cached_property
    def constants(self) -> dict[str, Value]:
        """The values of the constants by name, except those that are costly or have an error."""
        values = {}
        for constant in self.model.constants:
            if not constant.term.has_effects:
                with suppress(EvaluationError, WorkLimitExceeded), Meter(CONSTANT_UNITS).running():
                    value = self.evaluator.evaluate(constant.term)
                    # A lazy set with a condition could only be shown by listing its elements.
                    if not isinstance(value, LazySet) or not value.has_condition:
                        values[constant.name] = value
        return values

    @contextmanager
    def _explaining(self) -> Iterator[None]:
        """Runs a block that computes an explanation, and abandons it if it fails or takes too long.

        The verdict is then reported without the explanation.
        """
        with (
            recording_bugs(self.result.internal_errors, "explanation"),
            suppress(TimeLimitExceeded, KeyboardInterrupt),
            enforce_deadline(perf_counter() + EXPLAIN_SECONDS),
            self.evaluator.session(),
        ):
            yield

    @cached_property
    def _reason(self) -> Reason | list[BlockedAction] | None:
        """Why a formula is false (a `Reason`), or for a deadlock why each action is disabled (a
        list).

        It is None if there is nothing of this sort to explain, or if the explanation was abandoned.
        """
        with self._explaining():
            return self._explain(self.failure) if self.failure else None
        return None

    @cached_property
    def _dead_end(self) -> list[str]:
        """Why a trace spec cannot follow its log."""
        if self.failure or self.deepest:
            with self._explaining():
                return DeadEnd(self.evaluator).explain(self.failure, self.deepest)
        return []

    def _explain(self, failure: Failure) -> Reason | list[BlockedAction] | None:
        from spectrace.core.report.tla.explain import Scope, TlaExplainer

        explainer = TlaExplainer(self.model, self.evaluator)
        states = failure.behaviour.states if failure.behaviour else []
        # The level is what `TLCGet("level")` returns: the number of the state in the behaviour.
        self.evaluator.level = len(states)
        if failure.kind == "deadlock":
            return explainer.list_blocked(states[-1])
        if failure.formula is None or failure.kind in ("error", "temporal_property"):
            return None
        if failure.kind == "action_property":
            self.evaluator.level -= 1
            return explainer.explain(failure.formula, Scope(states[-2], states[-1]))
        return explainer.explain(failure.formula, Scope(states[-1] if states else None))

    # ── the model ──

    @property
    def names(self) -> tuple[str, str]:
        return self.model.name, self.display.config_name

    @property
    def checks_deadlock(self) -> bool:
        return self.model.check_deadlock

    @property
    def has_liveness(self) -> bool:
        return bool(self.model.temporal_properties)

    @property
    def bound(self) -> str | None:
        return _join_names(*self.model.bounds) or None

    @property
    def view(self) -> str | None:
        return self.model.view.name if self.model.view else None

    @property
    def declared_in(self) -> DeclaredIn:
        return DeclaredIn.CONFIGURATION

    @property
    def intended(self) -> Sequence[str]:
        return self.model.intended

    @property
    def caveat(self) -> str | None:
        """The warning that the verdict may not apply to the PlusCal algorithm as it is written."""
        algorithms = self.model.algorithms
        if any(each.translation == "stale" and not each.is_checked for each in algorithms):
            return "only for a stale translation, not for the PlusCal algorithm"
        if not all(each.is_checked for each in algorithms):
            return "only for the TLA+ in the file, not for the PlusCal algorithm"
        flags = [each.added_fairness for each in algorithms if each.added_fairness]
        if flags and self.has_liveness:
            return f"with the fairness that {flags[0]} has added to the PlusCal translation"
        return None

    def locate(self) -> tuple[str, int | None]:
        """Returns the file and line of the error or the violated formula, or just the root file."""
        failure = self.failure
        locations = failure.error.locations if failure and failure.error else []
        if failure and failure.formula:
            locations.append(failure.formula.location)
        if not locations:
            return self.model.sources[0].name, None
        return locations[0].source.name, locations[0].span.line

    # ── text ──

    def format_sizes(self, defaults: bool = True) -> str:
        """Lists the constants, as in `N = 3, RM = {r1, r2}`, except for those like `r1 = r1`."""
        pairs = [(name, self.display.value(value)) for name, value in self.constants.items()]
        listed = ", ".join(f"{name} = {value}" for name, value in pairs if value != name)
        return truncate(listed, MAX_TITLE_CONSTANTS)

    def format_claim(self) -> str:
        result = self.result
        if result.verdict is Verdict.UNKNOWN:
            return describe_stop(result)
        if self.has_failed:
            return f"{name_failure(result, False)} ({self._summarise_failure()})"
        if self.model.init is None:
            return "the assumptions; the configuration names no behaviour"
        if result.cut or result.excluded:
            return f"in {self.format_states()} within the constraint {self.bound}"
        if self._has_only_assumptions:
            return "the assumptions; there is no initial state"
        if result.viewed or not result.exhaustive:
            return f"in {self.format_states()}, not exhaustive"
        return f"all {self.format_states('reachable state')}, exhaustive"

    @property
    def _has_only_assumptions(self) -> bool:
        is_empty = self.result.exhaustive and not self.result.distinct_states
        return self.model.init is None or (is_empty and account.tests_only_assumptions(self.model))

    def format_checked(self, verbose: bool) -> str:
        model = self.model
        if self._has_only_assumptions:
            return text.format_count(len(model.assumptions), "assumption")
        gaps = {entry.subject for entry in self.gaps}
        names = list(dict.fromkeys(x.name for x in model.properties if x.name not in gaps))
        parts = [join_properties(names, verbose), "no deadlock" if model.check_deadlock else ""]
        return "; ".join(filter(None, parts)) or "no property"

    def format_states(self, noun: str = "state") -> str:
        states = text.format_count(self.result.distinct_states, noun)
        if self.symmetric_sets:
            return f"{states} up to symmetry of {', '.join(self.symmetric_sets)}"
        merging = {"the symmetry": self.model.symmetry, "the view": self.model.view}
        names = [f"{kind} {formula.name}" for kind, formula in merging.items() if formula]
        return f"{states} up to {' and '.join(names)}" if names else states

    def _summarise_failure(self) -> str:
        trace = self.result.trace
        if trace is None:
            formula = self.failure and self.failure.formula
            # The configuration's `_POSSIBLE` lists predicates that must be true at some point.
            if formula and formula.is_possibility:
                return "it is listed under _POSSIBLE, but was never true"
            is_after_search = self.result.distinct_states and self.result.stopped_by is None
            return "after the search" if is_after_search else "before the first state"
        if trace.loop is not None:
            return f"counterexample: {describe_lasso(trace)}"
        if not trace:
            return "in an initial state"
        return name_counterexample(self.result, len(trace))

    def list_conditions(self, verbose: bool) -> Iterator[str]:
        result = self.result
        # In this case the headline (`format_claim`) already names the constraint.
        is_named = result.verdict is Verdict.HOLDS and (result.cut or result.excluded)
        if self.bound and not is_named:
            yield f"within the constraint {self.bound}"
        if self.view and self.has_failed:
            yield f"with the view {self.view}"
        if self.symmetric_sets and self.has_failed:
            yield f"searched up to symmetry of {', '.join(self.symmetric_sets)}"
        for obstacle in result.obstacles:
            yield f"--reduce saves less here: {obstacle}"
        if result.depth_first:
            yield "searched depth first"
        yield from self.caveats

    def list_postponed(self) -> list[str]:
        return list(dict.fromkeys(formula.name for formula in self.model.temporal_properties))

    def list_omissions(self) -> Iterator[NotChecked]:
        model = self.model
        result = self.result
        used = self._list_used_formulas()
        omitted = account.list_omitted_formulas(model, used)
        has_checked = model.check_deadlock or any(x in used for x in model.properties)
        yield from omitted if has_checked else make_blocking(omitted)
        yield from account.list_cut_states(model, result)
        yield from account.list_lost_updates(self.evaluator, self.deepest)
        if self.walked or (result.stopped_by and not self.has_failed):
            yield from account.list_placeholders(model)
        if result.distinct_states and not self.walked and account.checks_nothing(model):
            yield NO_PROPERTY
        if self.untaken is not None:
            yield from self.untaken
        elif self.walked or (result.stopped_by is None and result.distinct_states):
            yield from account.list_untaken(model, self.evaluator, result, self.walked)

    def _list_used_formulas(self) -> list[Formula | None]:
        """Returns the formulas of the configuration that this run has used.

        `list_omissions` reports the others as not checked. None stands for an absent view, symmetry
        or alias.
        """
        model = self.model
        if model.init is None:
            return []
        used = list(model.safety_properties)
        if self.caveats or not self.walked:  # the caveats say how far walks have checked these
            used += model.temporal_properties
        of_search = () if self.walked else (*model.postconditions, model.view, model.symmetry)
        return [*used, *of_search, *model.bounds, model.alias]

    def list_counts(self) -> list[str]:
        result = self.result
        if self.model.init is None:
            return []
        counts = [
            f"{text.format_count(result.generated_states or 0, 'state')} generated",
            text.format_count(result.distinct_states, "distinct state"),
            f"depth {result.depth}",
        ]
        # EFFECTS does not cut the search short. It says that a temporal property depends on an
        # operator such as `TLCGet`.
        if result.stopped_by not in (None, StopCause.EFFECTS):
            counts[1] += " so far"
        if result.cut:
            counts.append(f"{text.format_count(result.cut, 'transition')} cut")
        return counts

    def behaviour(self) -> text.Lines:
        return self.shown.lines() if self.shown else []

    def summarise_behaviour(self) -> text.Lines:
        """The steps to print. Those of a trace spec are left out, as they repeat the log."""
        if self.shown and self._dead_end and reads_file(find_entries(self.model)):
            return [Text("--verbose shows the steps")]
        return self.behaviour()

    def list_steps(self) -> list[tuple[str, int | None]]:
        """Returns the label of each step, and its line if that is in the file of the failure.

        The line is that of the step's PlusCal label (`call.origin`), or else that of its action.
        """
        if self.shown is None:
            return []
        file, _ = self.locate()
        here = [action for action in self.model.actions if action.location.source.name == file]
        lines: dict[object, int] = {action.term: action.location.span.line for action in here}
        steps = []
        for call, step in zip(self.shown.calls, self.shown.behaviour.steps, strict=True):
            origin = call.origin if call.origin and call.origin.file == file else None
            steps.append((call.label, origin.label.line if origin else lines.get(step.term)))
        return steps

    def format_explanation(self) -> text.Lines:
        dead_end = [Text(line) for line in self._dead_end]
        if dead_end and reads_file(find_entries(self.model)):
            return dead_end
        return self._format_failure() + dead_end

    def _format_failure(self) -> text.Lines:
        failure = self.failure
        if failure and failure.error:
            return self._format_error(failure.error)
        if failure and failure.formula and failure.kind == "temporal_property":
            return self._format_temporal(failure.formula)
        if isinstance(self._reason, Reason):
            return text.format_reason(self._reason)
        return text.format_blocked(self._reason) if self._reason else []

    def _format_temporal(self, formula: Formula) -> text.Lines:
        location = formula.location
        from spectrace.core.report.explanations.lassos import format_causes  # rarely needed

        assert self.shown
        behaviour = self.shown.behaviour
        lines = [Text.assemble((formula.name, text.BOLD), " is false of this behaviour:")]
        if behaviour.loop is not None:
            causes = []
            with self._explaining():
                causes = self.shown.list_causes(formula)
            told = format_causes(formula.name, causes, behaviour.loop, len(behaviour.steps))
            lines = [Text(line) for line in told]
        lines += text.format_source_span(location.source, location.span)
        if self.fairness:
            reasons = [Text(f"    {reason}") for reason in self.fairness]
            return [*lines, Text("This behaviour is fair:"), *reasons]
        if self.failure and self.failure.ignores_fairness:
            return [*lines, Text("No further step can undo that, so fairness does not matter.")]
        if self.model.fairness:
            return [*lines, Text("No fairness condition excludes this behaviour.")]
        return [*lines, Text("The spec has no fairness conditions, so it may stop in any state.")]

    def _name_origin(self, error: EvaluationError) -> str:
        """The property, the action, or else the outermost definition in which an error occurs."""
        if self.failure and self.failure.formula in self.model.temporal_properties:
            for condition in self.model.fairness:
                if error.terms and error.terms[-1] in walk([condition.term]):
                    return f"the fairness of {condition.name}"
        if self.failure and self.failure.formula:
            return self.failure.formula.name
        if self.failure and (behaviour := self.failure.behaviour):
            from spectrace.core.report.tla.explain import TlaExplainer

            self.evaluator.level = behaviour.level
            explainer = TlaExplainer(self.model, self.evaluator)
            if action := explainer.find_failing_action(behaviour.last):
                return action
        names = [location.definition for location in error.locations if location.definition]
        return names[-1] if names else "the spec"

    def _format_error(self, error: EvaluationError) -> text.Lines:
        origin = self._name_origin(error)
        lines = [Text.assemble((origin, text.BOLD), f" causes an evaluation error: {error.text}")]
        locations = error.locations
        if locations:
            lines += text.format_source_span(locations[0].source, locations[0].span)
        # `locations` run from the failing term outwards. Keep the innermost one of each definition,
        # in the order of the calls.
        innermost = {x.definition: x for x in reversed(locations) if x.definition}
        if len(innermost) > 1:
            places = [f"{name} ({x.place})" for name, x in innermost.items()]
            lines.append(Text(f"    in {' → '.join(places)}"))
        if error.hint:
            lines.append(Text(f"hint: {error.hint}"))
        return lines

    # ── for random walks ──

    def describe_walks(self, verbose: bool = False) -> list[str]:
        bound = [f"within the constraint {self.bound}"] if self.bound else []
        model = self.model
        safety = (*model.invariants, *model.initial_properties, *model.action_properties)
        temporal = {formula.name for formula in model.temporal_properties}
        names = [name for name in dict.fromkeys(x.name for x in safety) if name not in temporal]
        return [*describe_stepwise(names), *join_lines([*bound, *self.caveats], verbose)]

    def itf(self, trace: Trace, description: str, why: Sequence[str] = ()) -> dict[str, Any]:
        from spectrace.core.report.tla.traces import ShownBehaviour

        assert isinstance(trace.drawer, ShownBehaviour)
        return trace.drawer.itf(description, why)

    # ── diagram ──

    def pictured(self) -> bool:
        return self.shown is not None

    def picture(self) -> Diagram:
        from spectrace.core.report.diagrams.diagram import Diagram

        heading = self.make_captions()
        heading["wrong"] = self.failure is not None
        heading["why"] += [line.plain for line in self.format_explanation()]
        if self.failure and self.failure.formula and not self.model.alias:
            heading["focus"] = find_variables([self.failure.formula.term])
        return self.shown.diagram(**heading) if self.shown else Diagram(**heading)

    # ── JSON ──

    def sizes_data(self) -> dict[str, Any]:
        order = self.evaluator.order
        return {name: to_json(value, order) for name, value in self.constants.items()}

    def model_data(self) -> dict[str, Any]:
        """Returns the entries of the JSON report that depend on the language.

        They have the same keys as for a `.spec`, and also `config`, `generated_states` and
        `printed`.
        """
        result = self.result
        error = self.failure and self.failure.error
        return {
            "file": self.model.sources[0].name,
            "config": self.display.config_file,
            "generated_states": result.generated_states,
            "beyond_bound": "one step checked" if result.cut or result.excluded else None,
            "needed": {},
            "faults": [],
            "assumptions": [],
            "symmetric_sorts": list(self.symmetric_sets),
            "hint": error.hint if error else None,
            "warnings": [*result.warnings, *self.caveats],
            "printed": result.printed,
            "expected": None,
            "as_expected": None,
            "problems": [],
            "trace": self.shown.data() if self.shown else None,
            "fairness": list(self.fairness),
            "witness": None,
            "reason": self._reason_data(),
            **({"dead_end": self._dead_end} if self._dead_end else {}),
            "crosscheck": None,
            **self._algorithms_data(),
        }

    def _algorithms_data(self) -> dict[str, Any]:
        rows = [
            {
                "file": algorithm.location.source.name,
                "line": algorithm.location.span.line,
                "translation": algorithm.translation,
                "flags": list(algorithm.flags),
                "checked": "algorithm" if algorithm.is_checked else "translation",
            }
            for algorithm in self.model.algorithms
        ]
        return {"pluscal": rows, "caveat": self.caveat} if rows else {}

    def _reason_data(self) -> dict[str, Any] | None:
        if self.failure and (error := self.failure.error):
            line = error.locations[0].span.line if error.terms else None
            return {"where": self._name_origin(error), "line": line, "values": {}}
        if isinstance(self._reason, Reason):
            return {"property": self._reason.text, **reason_data(self._reason)}
        return {"blocked": blocked_data(self._reason)} if self._reason else None


def _join_names(*formulas: Formula) -> str:
    return ", ".join(dict.fromkeys(formula.name for formula in formulas))
