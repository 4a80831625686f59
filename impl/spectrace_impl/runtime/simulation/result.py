"""The result of `spectrace run --simulate`: its verdict, and its text, JSON and diagram."""

from __future__ import annotations

import builtins
import json
import re
from collections.abc import Iterator, Sequence
from contextlib import suppress
from dataclasses import asdict, dataclass, field, replace
from typing import Any

from spectrace.core.interface.diagrams import JsonEncoder
from spectrace.core.interface.errors import BindError, Exit
from spectrace.core.interface.reports import (
    Cause,
    DeclaredIn,
    Fix,
    JudgedResult,
    NotChecked,
    Text,
    TraceNamer,
    Unchecked,
    Weight,
    find_declared,
    format_count,
    format_not_checked,
    join_properties,
    mark_intended,
    to_lines,
)
from spectrace.core.interface.reports import text as report
from spectrace.core.interface.search import Trace
from spectrace.core.interface.spec import (
    Id,
    Instance,
    NetworkKind,
    SpecReport,
    Value,
    find_declaration,
    sizes_of,
)
from spectrace_impl.records.account import USE_CHECK, list_unchecked_properties
from spectrace_impl.records.clients import commands_in
from spectrace_impl.records.faults import BREAKS, Departure
from spectrace_impl.runtime.account import (
    list_untried_actions,
)
from spectrace_impl.runtime.goals import CLUSTER, DEADLOCK, STALL, describe_stall
from spectrace_impl.runtime.plan import ClusterPlan
from spectrace_impl.runtime.simulation.measurement import Measurement
from spectrace_impl.runtime.simulation.outcome import RunOutcome
from spectrace_impl.runtime.simulation.progress import (
    Progress,
    Stall,
    describe_own_stall,
)
from spectrace_impl.runtime.simulation.shadow import Shadow
from spectrace_impl.runtime.simulation.simulator import Simulator
from spectrace_impl.runtime.simulation.traces import has_fault

MAX_LINE = 400  # characters of a line that shows a step
BY_TIMERS = "the stated timers rule it out"
NOTHING_CHECKED = NotChecked(
    Unchecked.PROPERTY,
    "any",
    "the run has evaluated none",
    "give it one to check",
    Weight.REMARK,
    Cause.NOTHING_STATED,
)
MAX_STALLS = 5  # that are shown without --verbose
VERDICTS = {  # kind of a finding → verdict
    "invariant": "violated",
    "step": "violated",
    "service": "violated",
    "divergence": "diverged",
    "fault": "spec_fault",
}
EVENTS = {  # event in a record → its name in the text, for one and for several
    "crash": ("crash", "crashes"),
    "partition": ("partition", "partitions"),
    "lost": ("message lost", "messages lost"),
    "duplicated": ("message duplicated", "messages duplicated"),
    "invoke": ("request", "requests"),
    "return": ("answer", "answers"),
}


@dataclass
class Run(JudgedResult):
    """The result of a simulated run."""

    # "nothing_found", "violated", "deadlock", "spec_fault", "diverged": a node did what the spec
    # does not allow, or "reject": a step of `replay` is not possible.
    provisional: str
    # The violated property.
    property: str | None
    message: str | None
    # The file and line of a spec fault.
    place: str | None
    # The last steps before a violation.
    trace: Trace | None
    # Properties that were not checked, because they range over too many values or compute numbers
    # that are too large.
    unchecked: list[str]
    # The injected bug.
    bug: str | None
    # The file with the record.
    recorded: str | None
    plan: ClusterPlan = field(repr=False)
    outcome: RunOutcome = field(repr=False)
    omissions: list[NotChecked] = field(default_factory=list, repr=False)
    # The nodes that have not recovered after the run, or when it went idle.
    progress: Progress = field(default_factory=Progress)
    # What limits the meaning of a failure, such as a step outside the instance's bound.
    caveats: list[str] = field(default_factory=list)
    # The number of the failing step, as `validate` counts the steps of the record.
    failed_at: int | None = None
    reason: Any = field(default=None, repr=False)
    # The first thing in the run that the instance does not allow.
    departure: Departure | None = None
    # Has the spec followed the run, so that no departure was missed?
    is_followed: bool = field(default=False, repr=False)
    # The file of `replay`.
    replayed: str | None = None
    # The larger values that were tried for the bounds which have stopped the run.
    raised: dict[str, int] = field(default_factory=dict)
    # The run at those sizes, if it has failed. The instance does not allow that failure.
    beyond: Run | None = None
    # The failure, if only the checker can show it.
    unplayed: SpecReport | None = field(default=None, repr=False)

    is_prose = True

    @builtins.property  # `property` is a field
    def not_checked(self) -> list[NotChecked]:
        """The properties that were not checked in every state, and actions that were not tried."""
        return self.omissions

    def count_steps(self) -> int:
        """The steps that the run has taken, without the starts of its nodes."""
        taken = self.outcome.steps + self.outcome.counts[BREAKS]
        return self.failed_at or taken - self._count_starts()

    def _count_starts(self) -> int:
        return sum(self.outcome.counts[f"start {name}"] for name in self.plan.nodes.processes)

    @builtins.property
    def verdict_exit(self) -> int:
        if self.unplayed:
            return self.unplayed.verdict_exit
        is_hang = self.provisional == "violated" and not self.outcome.has_failed
        return Exit.NEVER if is_hang else super().verdict_exit

    def verbose(self) -> list[str]:
        return self.lines(verbose=True)

    def lines(self, verbose: bool = False) -> list[str]:
        outcome = self.outcome
        instance = self.plan.nodes.instance
        title = report.make_title(instance.model.name, instance.name, "")
        title += f": {', '.join(self.plan.addresses)}"
        if found := self.unplayed:
            origin = f"  found by the checker; the nodes cannot replay it; {self._format_seed()}"
            steps = [Text(), *found.behaviour(), *found.why(), *found.format_footer()]
            remarks = [origin, *self._describe_other_record()]
            return to_lines([title, report.format_walk_failure(found.result), *remarks, *steps])
        is_pass = self.provisional == "nothing_found" and not self._is_stalled()
        details = self._describe_pass(verbose) if is_pass else self._describe_failure(verbose)
        lines: list[str | Text] = [
            title,
            self._format_verdict(self.count_steps()),
            *(f"  {line}" for line in details),
        ]
        if is_pass and outcome.measured.throughput is not None:
            lines.append(f"  {_format_load(outcome.measured)}")
        for name, step in outcome.witnesses.items() if verbose else ():
            lines.append(f"  {name} was reached by step {max(0, step - self._count_starts()):,}")
        lines += [f"  {name} = {_format_metric(x)} at the end" for name, x in outcome.final.items()]
        for name, mean in outcome.average_series().items():
            samples = format_count(sum(x is not None for x in outcome.series[name]), "sample")
            lines.append(f"  {name} = {_format_metric(mean)}, the mean of {samples}")
        since = " after the warm-up" if outcome.measured.start else ""
        for name, time in outcome.time_to.items():
            lines.append(
                f"  {name} "
                + ("never held" if time is None else f"first held at {time:.4g} s")
                + since
            )
        if hang := self._get_hang():
            lines += self._format_failure()
        if (beyond := self.beyond) is not None:
            verdict = beyond._format_verdict(beyond.count_steps())
            lines += [Text(), Text.assemble(f"with {self.format_raised()}, ", *verdict.parts)]
            lines += self._describe_other_record()
            lines += [*(f"  {caveat}" for caveat in beyond.caveats), *beyond._format_failure()]
        if self.provisional == "nothing_found":
            lines += [Text()] if hang or beyond is not None else []
            entries = [x for x in self.not_checked if verbose or self._is_shown(x, is_pass)]
            lines += [f"  {x}" for x in format_not_checked(entries, self.blocking, verbose)]
        if self.recorded and not is_pass:
            what = "these steps are " if hang else "the timed run is " * self._is_stalled()
            lines.append(f"  {what}recorded in {self.recorded}")
        return to_lines([*lines, *([] if hang else self._format_failure()), *self._format_footer()])

    def _describe_other_record(self) -> list[str]:
        """For a failure that the nodes have not shown at the instance's sizes."""
        text = f"  {self.recorded} has the timed run, which does not have this failure"
        return [text] if self.recorded else []

    def _is_shown(self, entry: NotChecked, is_pass: bool) -> bool:
        """A replay has no coverage to qualify, and a dismissed counterexample has its own line."""
        is_coverage = self.replayed and entry.kind is Unchecked.ACTION
        is_dismissed = entry.subject.removeprefix("with ") in self.outcome.exploration.dismissed
        is_told = is_coverage or (is_dismissed and entry.kind is Unchecked.STATES)
        return not entry.is_excused or (is_pass and not is_told)

    def _describe_pass(self, verbose: bool) -> Iterator[str]:
        """Says what was checked, under which conditions, and what the timed run did."""
        explored = self.outcome.exploration
        checked = list(self._list_properties(verbose))
        if self.raised and not any(x.subject.startswith("beyond ") for x in self.omissions):
            checked.append(f"also with {_format_sizes(self.raised)}")
        yield from report.join_lines(checked)
        yield from report.join_lines(self._list_conditions(), verbose)
        if verbose and explored.runs:
            walks = f"{format_count(explored.walks, 'walk')} of the checker"
            parts = [f"{walks} ({explored.replayed:,} replayed)"] if explored.walks else []
            parts += [format_count(explored.short_runs, "short run")] if explored.short_runs else []
            yield f"random runs: {', '.join(parts) or 'none'}"
        run = self._format_replay() if self.replayed else self._describe_timed_run()
        recorded = f"; recorded in {self.recorded}" if self.recorded else ""
        yield f"{run}; {self._format_seed()}{recorded}"
        if verbose:
            yield from (f"  blocked: {guard}" for guard in self.progress.limits)
            yield from self._list_stalls(verbose)

    def _describe_failure(self, verbose: bool) -> Iterator[str]:
        outcome, explored, hang = self.outcome, self.outcome.exploration, self._get_hang()
        if self._is_allowed():
            yield "the instance allows this behaviour"
        yield from self.caveats
        yield from self._list_stalls(verbose)
        counts = ", ".join([format_count(self.count_steps(), "step"), *_format_events(outcome)])
        if verbose or not hang or self.replayed:  # the timed run has no part in a hang
            counts += " in the timed run" if hang and not self.replayed else ""
            yield f"{counts}; {self._format_seed()}"
        if outcome.lost_write:
            yield f"if the run goes on, {outcome.lost_write}"
        if explored.obstacle:
            yield "so the spec does not allow this trace; `spectrace check` looks for others"
        if self.replayed:
            yield self._format_replay()
        elif explored.has_failed and explored.short_runs:
            yield "found in a short run"
        elif explored.has_failed or hang:
            seed = f"; {self._format_seed()}" if hang and not verbose else ""
            yield f"found by the checker, and replayed on the nodes{seed}"

    def _format_seed(self) -> str:
        return f"seed {self.outcome.seed}" + (f"; with the bug {self.bug}" if self.bug else "")

    def _format_failure(self) -> list[str | Text]:
        """The steps of a failure or hang, and its reason."""
        if hang := self._get_hang():
            return [Text(), *hang.behaviour(), *hang.why()]
        steps = format_last_steps(self.plan.nodes.instance, self.trace, self.count_steps())
        reason = [Text(), *map(_shorten, report.format_reason(self.reason))] if self.reason else []
        return [*steps, *reason]

    def format_raised(self) -> str:
        return " ".join(f"-D {name}={value}" for name, value in self.raised.items())

    def _list_properties(self, verbose: bool) -> Iterator[str]:
        """None to which the checker has a counterexample counts as simply checked."""
        instance, explored = self.plan.nodes.instance, self.outcome.exploration
        omitted = {*(entry.subject for entry in self.omissions), *explored.dismissed}
        names = [x.name for x in instance.properties if x.kind != "reachable"]
        names += [] if explored.hang else [x.name for x in instance.temporal]
        checked = [name for name in names if name not in omitted]
        if checked or not self.replayed:  # the headline of a replay names its property
            yield f"checked: {join_properties(checked, verbose) or 'no property'}"
        if reached := [x.name for x in instance.properties if x.name in explored.reached]:
            yield f"{join_properties(reached, verbose)} reachable"

    def _list_conditions(self) -> Iterator[str]:
        """The faults and the bound of the random runs, and the failures that were excused."""
        instance, explored = self.plan.nodes.instance, self.outcome.exploration
        declared = report.format_faults(instance)
        faults = [*declared, *explored.added_faults]
        limits = [f"under {', '.join(faults)}"] if faults else []
        if bound := report.format_bound(instance):
            limits.append(f"within the bound {bound}")
        if not self.is_followed:
            yield "with --no-check"
        if limits and explored.walks:
            yield f"random runs {', '.join(limits)}"
        yield from report.describe_assumptions(self._list_assumptions())
        for name, reason in explored.dismissed.items():
            yield f"the checker has a counterexample ({name}), but {reason}"
        for stall in self.progress.stalls[-1:]:
            excuse = next((x for x in self.omissions if x.subject == STALL), None)
            why = f" ({excuse.reason})" if excuse and not excuse.is_declared else ""
            yield f"{stall.node} {stall.problem}, which is declared as intended{why}"

    def _list_assumptions(self) -> list[str]:
        explored = self.outcome.exploration
        return report.list_assumptions(self.plan.nodes.instance, True) if explored.walks else []

    def _describe_timed_run(self) -> str:
        outcome, progress, protocol = self.outcome, self.progress, self.plan.protocol
        text = f"the timed run took {format_count(self.count_steps(), 'step')}"
        has_clients = outcome.counts["invoke"]
        lacks_clients = (protocol.service or protocol.interface) and not has_clients
        if progress.idle_since is not None:
            end = "served no request" if has_clients else "was idle"
            end = "finished" if outcome.has_finished and not lacks_clients else end
            text += f" and {end} after {progress.idle_since:.3g} s"
            if lacks_clients:
                text += " (try `--clients 3`)"
            elif progress.bounds and not outcome.has_finished:
                text += f" (limited by {_format_sizes(progress.bounds)})"
        if events := ", ".join(_format_events(outcome)):
            text += f", with {events}"
        if outcome.has_fault_rates or outcome.counts["lost"]:  # a `close` also loses messages
            return text
        return f"{text}, without faults"

    def _format_replay(self) -> str:
        explored = self.outcome.exploration
        text = f"replayed from {self.replayed}"
        if explored.has_other_trace:
            return f"{text}, but it fails by other steps"
        if explored.traced_steps is not None:
            text += f", and continued after its {format_count(explored.traced_steps, 'step')}"
        return text

    def _get_hang(self) -> SpecReport | None:
        return self.outcome.exploration.hang if self._is_stalled() else None

    def _is_allowed(self) -> bool | None:
        """Does the instance allow the failure or hang? None without one, or if that is unknown."""
        if self.unplayed:
            return True
        if self.provisional == "diverged" or not (self.outcome.has_failed or self._is_stalled()):
            return None
        return False if self.departure else (self.is_followed and not self.bug) or None

    @builtins.property
    def _traced(self) -> Instance:
        found = self.unplayed or self._get_hang()
        return found.instance if found else self.plan.nodes.instance

    def _is_stalled(self) -> bool:
        """Is there a stall that the user has not declared as intended?"""
        return bool(self.progress.stalls) and any(
            x.subject == STALL and not x.is_excused for x in self.omissions
        )

    def _list_stalls(self, verbose: bool) -> Iterator[str]:
        stalls = self.progress.stalls if verbose or self._is_stalled() else []
        for stall in stalls[: None if verbose else MAX_STALLS]:
            if stall.node != CLUSTER:
                last = "none" if stall.last_progress is None else f"at {stall.last_progress:.3g} s"
                yield f"{stall.node} {stall.problem}; last progress: {last}"
            elif verbose or not self._repeats_headline(stall):
                yield f"{stall.node} {stall.problem}"
            if verbose or not self._get_hang():  # a hang comes with its own guards
                yield from (f"  blocked: {guard}" for guard in stall.guards)
        if len(stalls) > MAX_STALLS and not verbose:
            yield f"and {len(stalls) - MAX_STALLS:,} more (see -v)"

    def _repeats_headline(self, stall: Stall) -> bool:
        """A stall may add the identities for which the property fails."""
        return self.provisional == "deadlock" or stall.problem.rstrip("`").endswith(
            str(self.property)
        )

    def _describe_evidence(self, seconds: str) -> str:
        """What a pass rests on. The duration of a run that was mostly idle would overstate it."""
        explored = self.outcome.exploration
        if self.replayed:
            # A stall may be the same failure, even if it is declared.
            doubts = {x.subject for x in self.omissions if not x.is_excused or x.subject == STALL}
            if not explored.claimed or doubts & {"--replay", STALL, explored.claimed}:
                return "this trace"
            name = explored.claimed
            failure = "deadlocks" if name == DEADLOCK else f"violates {name}"
            return f"this trace, which no longer {failure}"
        timed = seconds if self.progress.idle_since is None else "one timed run"
        runs = explored.walks + explored.short_runs
        return f"{timed} and {format_count(runs, 'random run')}" if runs else timed

    def _format_verdict(self, step: int) -> Text:
        seconds = f"{round(self.outcome.seconds, 6):g} s of simulated time"
        when = f"at step {step:,}" if self.trace else f"after {format_count(step, 'step')}"
        if not (self.outcome.exploration.has_failed or self.replayed):
            when += f", in {seconds}"
        match self.provisional:
            case _ if self._is_stalled():
                words = {"violated": f"{self.property} is violated:", "deadlock": "deadlock:"}
                verdict = words.get(self.provisional, "stalled:")
                detail = f" the cluster does not recover without faults, after {seconds}"
                if hang := self._get_hang():
                    steps = format_count(len(hang.result.trace or ()), "step")
                    detail = f" the cluster can hang, after {steps}"
                elif self.replayed:
                    detail = " the cluster does not recover after this trace"
            case "reject":
                verdict, detail = str(self.message), ""
            case "nothing_found":
                scope = f" in {self._describe_evidence(seconds)} (not a proof)"
                scope += (
                    f", but a failure with {self.format_raised()}"
                    if self.beyond is not None
                    else ""
                )
                if self.gaps and not (self.beyond is not None or self.replayed):
                    return Text.assemble(("unknown:", report.DOUBT), f" {self.describe_gaps()}")
                return Text.assemble(("no violation", report.DOUBT), scope)
            case "violated":
                verdict = f"{self.property} is violated"
                detail = f" {when}" + (f": {self.message}" if self.message else "")
            case "diverged":
                verdict = "a node diverges from the spec"
                detail = f", {when}: {self.message}"
            case _:
                verdict = "evaluation error:"
                detail = f" {self.message}" + (f" ({self.place})" if self.place else "")
        return Text.assemble((verdict, report.BAD), detail)

    def _format_footer(self) -> report.Lines:
        """`commit.spec:16: violated: Unanimous`, as `check` ends; nothing without such a line."""
        model = self.plan.nodes.instance.model
        places = {x.name: model.place(x) for x in model.properties} | model.locate_behavioural()
        if place := places.get(str(self.property)):
            violated = Text.assemble(f"{place}: ", ("violated:", report.BAD), f" {self.property}")
            return [Text(), violated]
        if self.place:
            return [Text(), Text.assemble(f"{self.place}: ", ("evaluation error", report.BAD))]
        return []

    def pictured(self) -> bool:
        return bool(self.trace)

    def draw(self, form: str = "html") -> str:
        from spectrace.core.interface.diagrams import Diagram, diagram_from_trace, render_diagram

        instance = self._traced
        title, claim, *facts = self.lines()
        if self.trace:
            diagram = diagram_from_trace(
                instance, self.trace, title=title, claim=claim, wrong=True, facts=facts[:1]
            )
        else:
            diagram = Diagram(title, claim, self.provisional != "nothing_found", facts)
        return render_diagram(diagram, form, self)

    def data(self) -> dict[str, Any]:
        outcome = self.outcome
        instance = self.plan.nodes.instance
        breaks = (
            {"disconnect": outcome.counts[BREAKS]} if instance.network == NetworkKind.TCP else {}
        )
        return {
            "spec": instance.model.name,
            "instance": instance.name,
            "verdict": self.verdict,
            "property": self.property,
            "message": self.message,
            "place": self.place,
            "nodes": list(self.plan.addresses),
            "seed": outcome.seed,
            "bug": self.bug,
            "seconds": round(outcome.seconds, 6),
            "steps": outcome.steps,
            "events": {e: outcome.counts[e] for e in EVENTS} | breaks,
            "requests": outcome.measured.requests,
            "unanswered": len(outcome.measured.unanswered),
            "throughput": outcome.measured.throughput,
            **outcome.measured.summarize_latency(),
            "dropped": outcome.measured.dropped,
            "actions": {
                a: n
                for a, n in sorted(outcome.counts.items())
                if a not in (*EVENTS, BREAKS, "heal", "failure")
            },
            **asdict(self.progress),
            "exploration": {
                "runs": outcome.exploration.runs,
                "steps": outcome.exploration.steps,
                "failed": outcome.exploration.has_failed,
                "walks": outcome.exploration.walks,
                "replayed": outcome.exploration.replayed,
                "short_runs": outcome.exploration.short_runs,
                "dismissed": outcome.exploration.dismissed,
            },
            "raised": self.raised,
            "beyond": None if self.beyond is None else self.beyond.data(),
            "within_instance": self._is_allowed(),
            "departure": self.departure and self.departure._asdict(),
            "lost_write": outcome.lost_write,
            "failed_at": self.failed_at,
            "caveats": self.caveats,
            "assumptions": self._list_assumptions(),
            "witnesses": outcome.witnesses,
            "final": outcome.final,
            "time_to": outcome.time_to,
            "sample_times": outcome.sample_times,
            "series": outcome.series,
            "unchecked": self.unchecked,
            "not_checked": self.not_checked_data(),
            "recorded": self.recorded,
            "trace": JsonEncoder(self._traced).trace(self.trace),
        }


def _format_sizes(sizes: dict[str, int]) -> str:
    return ", ".join(f"{name} = {value}" for name, value in sizes.items())


def _format_metric(value: float | None) -> str:
    if value is None:
        return "none"
    return f"{round(value):,}" if abs(value) >= 1000 else f"{value:.4g}"


def _format_load(measured: Measurement) -> str:
    text = f"{_format_metric(measured.throughput)} answers/s"
    if latency := measured.summarize_latency():
        median, mean, tail = (
            _format_metric(1000 * latency[f"latency_{key}"]) for key in ("median", "mean", "99")
        )
        bound = " at least" if measured.unanswered else ""
        text += f"; latency{bound}: median {median} ms, mean {mean} ms, p99 {tail} ms"
    return text


def _format_events(outcome: RunOutcome) -> Iterator[str]:
    measured = outcome.measured
    counts = dict(outcome.counts)
    if measured.requests or measured.start:  # a replay calls the nodes without clients
        counts |= {"invoke": measured.requests, "return": len(measured.latencies)}
    if counts.get(BREAKS):
        yield format_count(counts[BREAKS], "broken connection")
    for event, names in EVENTS.items():
        if counts.get(event):
            suffix = " after the warm-up" if event == "invoke" and measured.start else ""
            yield format_count(counts[event], *names) + suffix
    if measured.unanswered:
        yield f"{len(measured.unanswered):,} unanswered"
    if outcome.refusals:
        yield format_count(outcome.refusals, "refusal")
    for kind, count in outcome.overflowed.items():
        yield f"{count:,} {kind} dropped unhandled"


def find_departure(cluster: Simulator, given: dict[str, Value]) -> Departure | None:
    """The first thing in a run that its instance does not allow, at the user's sizes."""
    shadow, outcome = cluster.shadow, cluster.outcome
    if shadow and shadow.departure:
        return shadow.departure
    if shadow and not cluster.traced_sizes and shadow.may_be_cut(outcome.error):
        reason = "the instance's `bound` reads this variable, and may exclude this step"
        return Departure("bound", "bound", shadow.step_number + 1, reason)
    return find_other_sizes(cluster, given)


def find_other_sizes(cluster: Simulator, given: dict[str, Value]) -> Departure | None:
    local = cluster.plan.nodes.instance
    declared = given
    with suppress(BindError):  # only the settings may give a size
        declared = sizes_of(local.model, find_declaration(local.model, local.name), given)
    used = cluster.traced_sizes or local.sizes
    names = ", ".join(name for name in used if used[name] != declared.get(name))
    return (
        Departure("sizes", names, None, f"the run has the settings' values of {names}")
        if names
        else None
    )


def _offer_size(entry: NotChecked, lifted: dict[str, str], local: Instance) -> NotChecked:
    """A goal that names a lifted size can be judged with that of the instance."""
    if size := lifted.get(entry.subject):
        with suppress(BindError):  # the instance may leave it to the settings
            value = sizes_of(local.model, find_declaration(local.model, local.name), {})[size]
            return replace(entry, fix=Fix("add to the command", (f"-D {size}={value}",)))
    return entry


def result_of(
    plan: ClusterPlan,
    outcome: RunOutcome,
    shadow: Shadow | None,
    bug: str | None,
    recorded: str | None,
    intended: Sequence[str] = (),
    progress: Progress | None = None,
    departure: Departure | None = None,
) -> Run:
    """Builds the result from the simulator's outcome, with the list of what was not checked.

    shadow: what has checked the properties along the run; None with --no-check.
    intended: the entries of that list which the user has declared to be intended.
    """
    finding = outcome.finding
    fault = outcome.fault
    if fault:
        verdict = "spec_fault"
    elif finding:
        verdict = VERDICTS[finding.kind]
    else:
        verdict = "nothing_found"
    in_spec = fault or (finding and finding.kind in ("invariant", "step", "fault"))
    message, node = (str(fault), fault.fault.node) if fault else (None, None)
    if finding and not fault:
        message = finding.text or None
        if finding.fault:
            message = f"{finding.name}: {message}"
            node = finding.fault.node
    trace = None
    caveats = []
    explored = outcome.exploration
    if obstacle := explored.obstacle:
        verdict, message = "reject", obstacle.text
    has_all_steps = shadow and shadow.recent.maxlen is None
    if shadow and (in_spec or (has_all_steps and (finding or obstacle))):
        caveats = shadow.list_caveats(finding.name if finding else None)
        trace = TraceNamer(plan.nodes.instance).trace(shadow.make_trace())
    caveats = list(obstacle.reasons) if obstacle else caveats
    reason = "it was not evaluated" if shadow else "switched off by --no-check"
    is_timed = progress is not None  # otherwise the nodes have had to follow a trace
    progress = progress or Progress()
    gaps = explored.gaps
    stalled = shadow.obligations.stalled if shadow and shadow.obligations else ()
    hang = _enter_exploration(plan, outcome, progress)
    missed = (hang.result.property or DEADLOCK) if hang else outcome.missed
    unmet = {*stalled, missed} if missed else {*stalled}
    if missed and missed not in stalled:
        gaps[missed] = "the cluster can hang without satisfying it"
    local = plan.nodes.instance
    judged = shadow.obligations.judged if shadow and shadow.obligations else set()
    remarks = set[str]()
    if shadow and shadow.obligations:
        unjudged = shadow.obligations.find_unjudged()
        remarks = set(filter(shadow.obligations.is_remark, unjudged)) - gaps.keys()
        gaps = unjudged | gaps
    # The walks skip a liveness property that is declared, and a stall that misses it passes.
    skipped = find_declared((x.name for x in local.temporal), [*intended, *local.intended])
    gaps = dict.fromkeys(skipped, "it is skipped, as declared") | gaps
    has_deadlocks = explored.walks > 0 and local.may_deadlock
    checks_more = has_deadlocks or outcome.counts["invoke"] > 0 or not is_timed
    omissions = list_unchecked_properties(
        local, shadow, reason, USE_CHECK, gaps, judged, checks_more
    )
    sought = {x.name for x in local.properties if x.kind == "reachable"}  # phases.py lists these
    omissions = [x for x in omissions if x.subject not in sought]
    omissions = [replace(x, weight=Weight.REMARK) if x.subject in remarks else x for x in omissions]
    if shadow and shadow.obligations:
        omissions = [_offer_size(x, shadow.obligations.lifted, local) for x in omissions]
    omissions = mark_intended(
        omissions, intended if shadow else [x.title for x in omissions], DeclaredIn.FLAG
    )
    # A stall that only misses properties which the user has declared is declared too.
    declared = {x.subject for x in omissions if x.is_declared}
    if unmet and unmet <= declared:
        intended = [*intended, STALL]
    omissions += mark_intended(
        outcome.omissions, [*intended, *plan.nodes.instance.intended], DeclaredIn.FLAG
    )
    model = plan.nodes.instance.model
    is_own = not departure or departure.kind == "sizes"  # the user has stated those too
    lasts = missed == outcome.missed or explored.hang_lasts
    # Without `terminal` and liveness, a spec that cannot go on may simply have finished.
    is_claimed = missed != DEADLOCK or model.terminal or model.temporal
    is_failure = bool(is_own and missed and lasts and is_claimed and missed not in declared)
    if is_failure:  # `may_block` is a part of the claim, but a declaration excuses no failure
        omissions = [
            replace(x, weight=Weight.GAP) if x.subject == STALL and x.is_declared else x
            for x in omissions
        ]
    if unmet - {DEADLOCK}:  # to accept deadlocks is not to give up liveness
        omissions = [
            replace(x, weight=Weight.GAP, covered_by=None) if x.covered_by == DEADLOCK else x
            for x in omissions
        ]
    untried = list_untried_actions(
        plan, outcome.all_counts, outcome.answered, outcome.seconds, omissions, is_simulated=True
    )
    omissions += mark_intended(untried, intended, DeclaredIn.FLAG)
    claims = {x.name for x in local.properties} | {x.name for x in local.temporal}
    has_checked = claims - {x.subject for x in omissions} or explored.reached
    has_checked_more = outcome.counts["invoke"] or (has_deadlocks and not skipped)
    is_clean = not progress.stalls and all(x.is_excused for x in omissions)
    if shadow and is_timed and is_clean and not (has_checked or has_checked_more):
        omissions += mark_intended([NOTHING_CHECKED], [*intended, *local.intended], DeclaredIn.FLAG)
    is_stalled = bool(progress.stalls) and any(
        x.subject == STALL and not x.is_excused for x in omissions
    )
    if hang and is_stalled:
        trace = TraceNamer(hang.instance).trace(hang.result.trace)
    elif hang and hang.result.property:
        omissions = mark_intended(omissions, [hang.result.property], DeclaredIn.FLAG)
    if outcome.has_diverged or not (outcome.has_failed or is_stalled):
        departure = None
    if departure:
        may_spare = departure.kind == "fault" and departure.subject.startswith("crash")
        hint = f"; to keep it up, pass --not-checked '{departure.subject}'" * may_spare
        caveats.insert(0, f"outside the instance: {departure.reason}{hint}")
    violated = finding.name if finding and verdict == "violated" else None
    if is_stalled and is_failure:
        verdict, violated = ("deadlock", None) if missed == DEADLOCK else ("violated", missed)
    return Run(
        verdict,
        property=violated,
        message=message and _name_commands(message),
        place=plan.nodes.instance.model.place(node) if node else None,
        trace=trace,
        unchecked=shadow.unchecked() if shadow else [],
        bug=bug,
        recorded=recorded,
        plan=plan,
        outcome=outcome,
        omissions=[] if finding or fault or obstacle else omissions,
        progress=progress,
        departure=departure,
        is_followed=bool(shadow),
        caveats=caveats,
        failed_at=shadow.step_number if shadow and trace and not (hang or obstacle) else None,
        reason=shadow.explain(finding.name)
        if shadow and finding and in_spec and verdict == "violated"
        else None,
    )


def adopt_unplayed(run: Run) -> Run:
    """Makes a counterexample that no node can show the verdict, unless the nodes have failed."""
    found = run.outcome.exploration.unplayed
    if not found or run.provisional != "nothing_found":
        return run
    result = found.result
    trace = TraceNamer(found.instance).trace(result.trace)
    run = replace(run, provisional=result.verdict.value, property=result.property, trace=trace)
    return replace(
        run, message=result.message or None, place=result.place, omissions=[], unplayed=found
    )


def _enter_exploration(
    plan: ClusterPlan, outcome: RunOutcome, progress: Progress
) -> SpecReport | None:
    """Adds its entries to the outcome, and its hang to the stalls. Returns that hang."""
    explored = outcome.exploration
    outcome.omissions += explored.omissions
    hang = explored.hang
    entry = describe_own_stall(plan, outcome)
    if hang:
        entry = describe_stall(plan.protocol.may_block, has_fault(hang.result.trace))
    # The stall of the timed run may have no excuse.
    if hang and entry.is_excused and progress.stalls:
        hang = explored.hang = None
    missed = (hang.result.property or DEADLOCK) if hang else outcome.missed
    explored.dismissed.pop(str(missed), None)
    for name, why in explored.dismissed.items():
        text = f"the checker has a counterexample, but {why}"
        outcome.omissions.append(
            NotChecked(
                Unchecked.STATES, f"with {name}", text, USE_CHECK, Weight.NOTE, Cause.ASSUMED
            )
        )
    if outcome.has_failed or not missed or (progress.stalls and not hang):
        return None
    problem = f"can fail to satisfy {missed}"
    if missed == DEADLOCK:
        problem = "can deadlock, in a state that is not `terminal`"
    if hang and not (entry.is_excused or explored.hang_lasts):
        reason = "the hang need not last on the nodes, but nothing that is stated ends it"
        entry = replace(entry, reason=reason, remedy="state random timers, or add fairness")
    outcome.omissions = [*(x for x in outcome.omissions if x.subject != STALL), entry]
    progress.stalls.append(Stall(CLUSTER, problem, None, []))
    return hang


def format_last_steps(instance: Instance, trace: Trace | None, taken: int) -> list[Text]:
    """The last of `taken` steps, as `check` shows a trace."""
    if not trace:
        return []
    first, *steps = report.format_trace(instance, trace)
    if taken > len(trace):
        first = Text(f"the last {len(trace)} steps, of {taken:,}; before them")
    return [Text(), first, *map(_shorten, steps)]


def _name_commands(text: str) -> str:
    """A command of the store is an identity whose number encodes it: shows `client1#2:get("a")`."""

    def name(match: re.Match[str]) -> str:
        commands = commands_in(Id("", int(match[1]) - 1))
        shown = [f"{client}#{n}:{op}({json.dumps(args)[1:-1]})" for client, n, op, args in commands]
        return "+".join(shown) or match[0]

    return re.sub(r"\b[^\W\d]+(\d{20,2500})\b", name, text)


def _shorten(line: Text) -> Text:
    """A line with readable commands, and without its middle if it is long."""
    line = Text.assemble(*[(_name_commands(text), style) for text, style in line.parts])
    return line if len(line) <= MAX_LINE else line[: MAX_LINE - 50] + " … " + line[-40:]
