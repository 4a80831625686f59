"""The report of `spectrace check` for an instance of a `.spec` file.

`SearchReport` (search.py) lays out the text, the JSON and the diagram for both languages. This
subclass supplies what depends on the language: traces, the explanation of a failure, and whether
the result is the one that the instance declares under `expect`. The explanation is computed on
demand and under a deadline, and a bug in it does not lose the verdict.

The methods without a docstring mostly implement those of `SearchReport`, which describes them.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from contextlib import suppress
from typing import TYPE_CHECKING, Any

from spectrace.core.base.deadline import TimeLimitExceeded, enforce_deadline
from spectrace.core.base.exits import VERDICTS, Exit, StopCause
from spectrace.core.base.fast_dataclass import dataclass, field, replace
from spectrace.core.base.not_checked import Cause, DeclaredIn, NotChecked, Unchecked, Weight
from spectrace.core.base.source import LINES_PER_MODULE
from spectrace.core.base.stops import recording_bugs
from spectrace.core.base.styled_text import Text
from spectrace.core.engines.results import Limits, Result, Trace, Verdict
from spectrace.core.engines.vacuity import NO_PROPERTY
from spectrace.core.report import text
from spectrace.core.report.account import list_spec_omissions
from spectrace.core.report.advice import suggest_next_step
from spectrace.core.report.crosscheck import CrossCheck
from spectrace.core.report.display import Display
from spectrace.core.report.expectations import expectation_data, find_mismatches
from spectrace.core.report.explanations.explain import Explainer, find_read
from spectrace.core.report.explanations.liveness import explain_fairness, explain_lasso
from spectrace.core.report.explanations.reasons import BlockedAction, Reason
from spectrace.core.report.explanations.refinement import (
    RefinementMismatch,
    explain_abstract_fairness,
    find_refinement_mismatch,
)
from spectrace.core.report.explanations.stuck import FaultReport, StuckStateExplainer
from spectrace.core.report.named_values import strip_names
from spectrace.core.report.needed_sizes import needed_sizes_data
from spectrace.core.report.search import SearchReport, blocked_data, paragraph, reason_data
from spectrace.core.report.text import verdicts
from spectrace.core.report.text.verdicts import temporal_property_names
from spectrace.core.report.vacuity import list_trivial
from spectrace.core.report.watch import WatchedExpressions
from spectrace.core.spec.typed.instance import Instance
from spectrace.core.system.clocks import perf_counter

if TYPE_CHECKING:
    from spectrace.core.report.diagrams.diagram import Diagram

EXPLAIN_SECONDS = 2.0  # the explanation gets this long even after the time limit


@dataclass
class SpecReport(SearchReport):
    """The report for an instance."""

    instance: Instance
    result: Result
    deadlock: bool = True
    """Whether deadlocks were checked."""
    threads: int = 1
    limits: Limits = field(default_factory=Limits)
    witnesses: tuple[str, ...] = ()
    """The `reachable` properties whose traces are shown."""
    end: float | None = None
    """The deadline of the check, on the clock of `perf_counter`."""
    cross: CrossCheck | None = None
    """The result of `--crosscheck`."""
    watched: WatchedExpressions | None = None
    """Expressions whose values are shown along traces."""

    # `explain` sets at most one of the next four.
    reason: Reason | None = None
    """Why an invariant or a step property is false."""
    stuck: list[BlockedAction] = field(default_factory=list)
    """Why each action is disabled in a deadlock."""
    fault: FaultReport | None = None
    """The values that cause an evaluation error."""
    impossible: RefinementMismatch | None = None
    """Why the abstract spec of a refinement does not allow the last step."""
    explained: bool = False
    """Whether `explain` has run."""

    def __post_init__(self) -> None:
        result = self.result
        # A result from the library may have traces whose identities were wrapped to compare equal
        # to their names. Explaining a trace evaluates it, which needs the engines' plain values.
        if result.trace is not None or result.witness_traces:
            trace = None if result.trace is None else strip_names(result.trace)
            witness_traces = {name: strip_names(t) for name, t in result.witness_traces.items()}
            self.result = result.with_(trace=trace, witness_traces=witness_traces)

    @property
    def verdict_exit(self) -> int:
        if self.cross and self.cross.disagreements:
            return Exit.DISAGREE
        if self.result.stopped_by == StopCause.INTERRUPT:
            return Exit.INTERRUPTED
        # NEVER is the exit code for a violation of liveness.
        return Exit.NEVER if self._violates_liveness else VERDICTS[self.result.verdict]

    @property
    def _violates_liveness(self) -> bool:
        """Whether a temporal property, or the fairness of an abstract spec, is violated."""
        result = self.result
        if result.verdict is not Verdict.VIOLATED:
            return False
        is_lasso = result.trace is not None and result.trace.loop is not None
        return is_lasso or result.property in temporal_property_names(self.instance)

    @property
    def problems(self) -> list[str]:
        """The differences from what the spec expects."""
        if self.instance.expect is None or self.result.verdict is Verdict.UNKNOWN:
            return []
        return find_mismatches(self.instance.expect, self.result)

    def explain(self) -> SpecReport:
        """Finds the reason for a violation, a deadlock or an evaluation error. Returns self."""
        if not self.explained and self.result.trace is not None:
            deadline = self.end
            if deadline is not None:
                deadline = max(deadline, perf_counter() + EXPLAIN_SECONDS)
            self.explained = True
            with (
                recording_bugs(self.result.internal_errors, "explanation"),
                suppress(TimeLimitExceeded, KeyboardInterrupt),
                enforce_deadline(deadline),
            ):
                self._explain(self.result.trace)
        return self

    def _explain(self, trace: Trace) -> None:
        result = self.result
        last_state = trace.states[-1]
        match result.verdict:
            case Verdict.VIOLATED if result.property:
                self.reason = Explainer(self.instance).property(result.property, trace)
                self.impossible = find_refinement_mismatch(self.instance, result.property, trace)
            case Verdict.DEADLOCK:
                self.stuck = StuckStateExplainer(self.instance).blocked(last_state)
            case Verdict.SPEC_FAULT:
                explainer = StuckStateExplainer(self.instance)
                self.fault = explainer.fault(last_state, result.message, result.place)

    # ── the model ──

    @property
    def names(self) -> tuple[str, str]:
        return self.instance.model.name, self.instance.name

    @property
    def checks_deadlock(self) -> bool:
        return self.deadlock

    @property
    def has_liveness(self) -> bool:
        return bool(self.instance.temporal or self.instance.refines_fairly)

    @property
    def bound(self) -> str | None:
        return text.format_bound(self.instance)

    @property
    def view(self) -> str | None:
        return text.format_view(self.instance) if self.result.viewed else None

    @property
    def assumptions(self) -> list[str]:
        return text.list_assumptions(self.instance, self.deadlock)

    @property
    def declared_in(self) -> DeclaredIn:
        return self.instance.declared_in

    @property
    def intended(self) -> Sequence[str]:
        return self.instance.intended

    def locate(self) -> tuple[str, int | None]:
        """Returns the file and line of the failure: the result's own place, or else the declaration
        of the violated property, or `terminal` for a deadlock. The line is None if there is none.
        """
        model = self.instance.model
        file, _, line = (self.result.place or "").rpartition(":")
        if line.isdecimal():  # a generated expression has no line
            return file, int(line)
        groups = (model.properties, model.temporal, model.refinements, model.scenarios)
        spans = {declaration.name: declaration.span for group in groups for declaration in group}
        span = spans.get(self.result.property or "")
        if self.result.verdict is Verdict.DEADLOCK and model.terminal:
            span = model.terminal.span
        if span is None:
            return model.source.name, None
        source, span = model.source.place(span)
        return source.name, span.line

    # ── text ──

    def format_sizes(self, defaults: bool = True) -> str:
        return text.format_sizes(self.instance, defaults)

    def format_claim(self) -> str:
        return text.format_claim(self.instance, self.result)

    def format_checked(self, verbose: bool) -> str:
        could_fail = all(x.kind != Unchecked.DEADLOCK for x in self.result.omissions)
        return text.format_properties(self._drop_unchecked(), self.deadlock and could_fail, verbose)

    def _drop_unchecked(self) -> Instance:
        """Returns the instance without the properties that are listed, such as vacuous ones."""
        listed = {x.subject for x in self.not_checked if x.kind is Unchecked.PROPERTY}
        return replace(
            self.instance,
            properties=tuple(x for x in self.instance.properties if x.name not in listed),
            temporal=tuple(x for x in self.instance.temporal if x.name not in listed),
            scenarios=tuple(x for x in self.instance.scenarios if x.name not in listed),
        )

    def format_states(self) -> str:
        return verdicts.format_states(self.instance, self.result)

    def list_conditions(self, verbose: bool) -> Iterator[str]:
        instance = self.instance
        result = self.result
        is_bounded = verdicts.is_left_open_by_bound(instance, result)
        safety = result if result.safety is None and is_bounded else result.safety
        if safety is not None and (verbose or result.verdict is not Verdict.HOLDS):
            yield verdicts.describe_safety(instance, safety, self.deadlock)
        if is_bounded:
            yield "liveness has no violation within the bound, but behaviours continue beyond it"
        elif safety is not None and result.verdict is Verdict.UNKNOWN:
            if safety.holding:
                yield f"liveness holds for {verdicts.join_properties([*safety.holding], verbose)}"
            if not self.list_undecided():
                yield "undecided: what --strict asks"
        yield from verdicts.list_conditions(instance, result, self.assumptions, verbose)
        if verbose or result.verdict is Verdict.UNKNOWN:
            yield from verdicts.describe_capacities(instance, result)
        if verbose:
            yield from result.unreduced
            yield from (line.plain.strip() for line in text.format_witnesses(result))
        if result.verdict is not Verdict.UNKNOWN and (verbose or self.has_failed or self.problems):
            yield from verdicts.describe_expectation(instance.expect, self.problems, result)

    def list_postponed(self) -> list[str]:
        scenarios = [each.name for each in self.instance.scenarios]
        return verdicts.list_beyond_safety(self.instance) + scenarios

    def list_omissions(self) -> Iterator[NotChecked]:
        instance = self.instance
        claims = instance.properties, instance.temporal, instance.refinements, instance.scenarios
        if not (any(claims) or self.checks_deadlock or self.walked):
            yield NO_PROPERTY
        deadlock = self.deadlock and instance.may_deadlock
        yield from list_spec_omissions(instance, self.result, self.walked, deadlock)
        if self.result.verdict is Verdict.HOLDS and self.result.distinct_states:
            listed = {entry.subject for entry in self.result.omissions}
            yield from (x for x in list_trivial(instance, self.result) if x.subject not in listed)
        for lint in instance.model.warnings:
            # The spec may not mean what its author thinks: a parameter keeps its default.
            # A further code here would fail specs that pass `--strict` in a release.
            if lint.code == "W607":
                place = f"{lint.source.name}:{lint.span.line}"
                remedy = lint.hint or "rewrite it"
                warning = f"{lint.message} ({place})"
                yield NotChecked(
                    Unchecked.CONFIGURATION,
                    lint.code,
                    lint.message,
                    remedy,
                    Weight.REMARK,
                    Cause.ASSUMED,
                    place,
                    warning=warning,
                )

    def list_counts(self) -> list[str]:
        result = self.result
        counts = [text.format_count(result.transitions, "transition"), f"depth {result.depth}"]
        if result.engine == "symbolic":
            counts = ["searched on decision diagrams"]
            if text.symmetric_sorts(self.instance):  # so the count far exceeds the plain search's
                counts.append("counted without symmetry")
        if result.trace is not None:  # otherwise the verdict has the number of states
            counts.insert(
                0, f"{text.format_count(result.distinct_states, 'distinct state')} so far"
            )
        return counts

    def list_warnings(self) -> list[str]:
        of_spec = self.instance.model.warnings
        located = [f"{w.message} ({w.source.name}:{w.span.line})" for w in of_spec]
        return [*located, *self.result.warnings]

    def behaviour(self) -> text.Lines:
        if self.result.trace is None:
            return []
        return text.format_trace(self.instance, self.result.trace, watched=self.watched)

    def list_steps(self) -> list[tuple[str, int | None]]:
        trace = self.result.trace
        if trace is None:
            return []
        display = Display(self.instance)
        lines = {(a.process, a.name): a.span.line for a in self.instance.actions if a.span}
        return [
            (display.label(step, before), lines.get((step.process, step.action)))
            for step, before in zip(trace.steps, trace.states, strict=False)
        ]

    def format_appendix(self) -> text.Lines:
        lines = self.cross.lines(self.instance) if self.cross else []
        for name in self.witnesses:
            lines += paragraph(self._format_witness(name))
        lines += super().format_appendix()
        if hint := self._find_hint():
            lines += paragraph([Text(f"hint: {hint}")])
        return lines

    def _find_hint(self) -> str | None:
        with recording_bugs(self.result.internal_errors, "hint"):
            return suggest_next_step(self.instance, self.result)
        return None

    def describe_walks(self, verbose: bool = False) -> list[str]:
        return text.describe_walks(self._drop_unchecked(), self.result, self.assumptions, verbose)

    def itf(self, trace: Trace, description: str, why: Sequence[str] = ()) -> dict[str, Any]:
        from spectrace.core.report.trace import to_itf  # slow to import

        return to_itf(self.instance, trace, description, why)

    def format_explanation(self) -> text.Lines:
        self.explain()
        instance = self.instance
        result = self.result
        if self._violates_liveness:
            lines = list(explain_lasso(instance, result))
            if result.trace and result.property in {r.name for r in instance.refinements}:
                promise = explain_abstract_fairness(instance, str(result.property), result.trace)
                lines.insert(0, promise)
            return [Text(line) for line in lines]
        if result.property in {scenario.name for scenario in instance.scenarios}:
            return [Text(result.message)]
        if self.reason:
            return text.format_reason(self.reason)
        if self.impossible:
            last_step = len(result.trace or ())
            return text.format_refinement_mismatch(instance, self.impossible, last_step)
        if self.stuck:
            return text.format_blocked(self.stuck)
        if self.fault:
            return text.format_fault(instance, self.fault, result.message)
        return []

    def _format_witness(self, name: str) -> text.Lines:
        trace = self.result.witness_traces.get(name)
        if trace is None:
            return [Text(f"{name} was not reached")]
        heading = Text(_witness_heading(name, trace), text.BOLD)
        return [heading, *text.format_trace(self.instance, trace, watched=self.watched)]

    # ── diagram ──

    def pictured(self) -> bool:
        result = self.result
        has_counterexample = result.stopped_by == StopCause.EVENT and result.trace is not None
        return has_counterexample or any(name in result.witness_traces for name in self.witnesses)

    def picture(self) -> Diagram:
        """The diagram of the counterexample, or else of the first requested witness."""
        from spectrace.core.report.diagrams.diagram import Diagram, diagram_from_trace

        instance = self.instance
        result = self.result
        heading = self.make_captions()
        if self.cross and self.cross.disagreements:
            heading["why"] += [line.plain for line in self.cross.lines(instance)[1:]]
        heading["why"] += [line.plain for line in self.why()[1:]]  # without the empty first line
        if result.trace is not None and result.stopped_by == StopCause.EVENT:
            variables, messages = find_read(instance, result.property or "deadlock")
            heading |= {"wrong": True, "focus": variables | messages}
            return diagram_from_trace(instance, result.trace, self.watched, **heading)
        for name in self.witnesses:
            if (trace := result.witness_traces.get(name)) is not None:
                heading["facts"].append(_witness_heading(name, trace))
                return diagram_from_trace(instance, trace, self.watched, **heading)
        return Diagram(**heading, wrong=self.has_failed)

    # ── JSON ──

    def sizes_data(self) -> dict[str, Any]:
        from spectrace.core.report.trace import JsonEncoder  # slow to import

        encoder = JsonEncoder(self.instance)
        return {name: encoder.value(size) for name, size in self.instance.sizes.items()}

    def model_data(self) -> dict[str, Any]:
        from spectrace.core.report.trace import JsonEncoder  # slow to import

        self.explain()
        instance = self.instance
        result = self.result
        encoder = JsonEncoder(instance)
        witness = result.witness_traces.get(self.witnesses[0]) if self.witnesses else None
        is_comparable = instance.expect is not None and result.verdict is not Verdict.UNKNOWN
        assumptions = self.assumptions
        if result.cut and instance.limits_backlog:  # the text has it in the headline
            assumptions.append(verdicts.describe_backlog(instance))
        fairness = []
        with recording_bugs(result.internal_errors, "explanation"):
            fairness = explain_fairness(instance, result.trace) if result.trace else []
        return {
            "file": instance.model.source.name,
            "beyond_bound": "not checked" if result.cut or result.excluded else None,
            "needed": needed_sizes_data(instance, result.needed),
            "faults": text.format_faults(instance),
            "assumptions": assumptions,
            "symmetric_sorts": text.symmetric_sorts(instance) if result.symmetry else [],
            "hint": self._find_hint(),
            "expected": expectation_data(instance.expect),
            "as_expected": not self.problems if is_comparable else None,
            "problems": self.problems,
            "trace": encoder.trace(result.trace),
            "fairness": fairness,
            "witness": encoder.trace(witness),
            "reason": self.reason_data(),
            "crosscheck": self.cross.data(encoder) if self.cross else None,
            "safety": self._safety_data(result.safety) if result.safety is not None else None,
        }

    def _safety_data(self, safety: Result) -> dict[str, Any]:
        return {
            "verdict": safety.verdict.value,
            "properties": [prop.name for prop in self.instance.properties],
            "deadlock_checked": self.deadlock,
            "distinct_states": safety.distinct_states,
            "exhaustive": safety.exhaustive,
            **({"liveness": list(safety.holding)} if safety.holding else {}),
        }

    def reason_data(self) -> dict[str, Any] | None:
        """The explanation as JSON."""
        if self.reason:
            return {"property": self.reason.text, **reason_data(self.reason)}
        if self.impossible:
            return _mismatch_data(self.instance, self.impossible)
        if self.stuck:
            return {"blocked": blocked_data(self.stuck)}
        if self.fault:
            return {
                "where": self.fault.where,
                # Lines of the n-th imported module are numbered from n * LINES_PER_MODULE.
                "line": self.fault.span.line % LINES_PER_MODULE if self.fault.span else None,
                "values": dict(self.fault.values),
            }
        return None


def _witness_heading(name: str, trace: Trace) -> str:
    return f"{name} is reached after {text.format_count(len(trace), 'step')}:"


def _mismatch_data(instance: Instance, mismatch: RefinementMismatch) -> dict[str, Any]:
    from spectrace.core.report.trace import JsonEncoder  # slow to import

    encoder = JsonEncoder(next(r.abstract for r in instance.refinements if r.name == mismatch.name))
    return {
        "refines": mismatch.name,
        "before": None if mismatch.before is None else encoder.state(mismatch.before),
        "after": encoder.state(mismatch.after),
        "actions": [{"action": label, "why": why} for label, why in mismatch.actions],
    }
