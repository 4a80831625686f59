"""The result of `spectrace weaken`, as text and as JSON.

`weaken` is mutation testing: it makes one small change to the spec at a time, and model checks
the result. The outcome of each, a trial, has one of four verdicts:

    noticed     a property fails, or with --all-instances a declared count (COUNTS) is off
    unnoticed   all properties hold, but the states or steps differ: a property may be missing
    same        the change has no effect
    undecided   its search hit a limit

The report lists the unnoticed changes, first those that allow new steps, as these may
hide bugs, and then a few of those that only remove steps. It ends with the number of
changes that each property notices. One that notices none is idle, and may be a tautology.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Sequence
from typing import TYPE_CHECKING, Any, NamedTuple, cast

from spectrace.core.base.command_result import CommandResult, to_lines
from spectrace.core.base.exits import Exit
from spectrace.core.base.not_checked import (
    Cause,
    NotChecked,
    Unchecked,
    Weight,
    format_not_checked,
    mark_intended,
)
from spectrace.core.engines.results import Result, Verdict
from spectrace.core.interface.errors import StopCause
from spectrace.core.interface.reports import Text
from spectrace.core.report import text as report
from spectrace.core.report.account import NO_DEADLOCK, list_omitted_properties
from spectrace.core.report.spec import SpecReport
from spectrace.core.spec.typed.instance import Instance

if TYPE_CHECKING:
    from spectrace.core.report.search import SearchReport
    from spectrace.core.report.tla.check import TlaReport
    from spectrace.experiments.mutants.trials import MutantOutcome

VERDICTS = ("noticed", "unnoticed", "same", "undecided")
# The figures that an instance can declare. One that is off is listed in `by` like a property.
COUNTS = ("states", "orbits", "transitions", "depth", "length")
SURVIVOR_HEADINGS = {"same": "without any effect in any instance:", "undecided": "undecided:"}
MAX_LISTED = 15  # changes listed in each section of the text
ADDING = "unnoticed, and the protocol can do more:"
REMOVING = "unnoticed, and no new step was found:"
MAX_REMOVING = 3  # changes listed in that section
EXAMPLE_STEPS = 3  # only this many last steps of an example are shown


class Subject(NamedTuple):
    """What the report says about the unchanged spec, in either language."""

    original: SearchReport
    file: str
    conditions: str | None
    """The line that says under which conditions, such as a constraint, the spec was checked."""
    properties: list[str]
    late: list[str]
    """The properties that are checked only for the changes that nothing else has noticed."""


class Weakening(CommandResult):
    """The changes of a spec, and the result of each.

    verdict: "done", or "unknown" if a limit or Ctrl-C came before the last change (`stopped_by`).
    unnoticed: the changes that no property notices, first those that allow new steps.
    instances: with `all_instances`, the names of those that were used; `instance` is then the
        spec's first, and `skipped` has the slow and the too large ones.
    """

    is_prose = True

    def __init__(
        self,
        instance: Instance,
        trials: list[MutantOutcome],
        changes: int,
        stopped_by: StopCause | None,
        seconds: float,
    ) -> None:
        self.instance = instance
        self.trials = trials
        self.changes = changes  # how many there are; after a stop, fewer have a trial
        self.stopped_by = stopped_by
        self.total = seconds  # of the whole command
        self.verdict = "unknown" if stopped_by else "done"
        # The caller fills these two. So `if self.instances` asks whether --all-instances is on.
        self.instances: list[str] = []
        self.skipped: list[str] = []
        self.checks_deadlock = True

    # what depends on the language

    def _describe(self) -> Subject:
        """Returns the facts about the unchanged spec. `TlaWeakening` overrides this."""
        instance = self.instance
        model = instance.model
        # Liveness, refinements and scenarios are `late`: they are checked only if no other property
        # has failed (trials.py). With all instances, every property counts as late, since a change
        # is dropped as soon as one instance notices it.
        groups: list[Sequence[Any]] = [instance.temporal, instance.refinements, instance.scenarios]
        if self.instances:
            groups += [model.temporal, model.refinements]
        late = [each.name for group in groups for each in group]
        names = [*(x.name for x in instance.properties), *late]
        assumed = report.describe_assumptions(report.list_assumptions(instance, deadlock=False))
        conditions = [report.format_conditions(instance), *assumed]
        return Subject(
            # The report is used only for its title, names and declarations, so any verdict does.
            SpecReport(instance, Result(Verdict.UNKNOWN)),
            model.source.name,
            "" if self.instances else "; ".join(filter(None, conditions)),
            names,
            names if self.instances else late,
        )

    def _list_omissions(self) -> list[NotChecked]:
        """Returns the entries for the properties and instances that took no part in the trials."""
        entries = [] if self.instances else list_omitted_properties(self.instance)
        for name in self.skipped:
            reason, remedy = "too many states", "raise --max-states"
            if is_slow := self.instance.model.instances[name].slow:
                reason, remedy = "it is marked slow", "choose it with -i"
            weight = Weight.INTENDED if is_slow else Weight.REMARK
            entries.append(
                NotChecked(
                    Unchecked.CONFIGURATION, name, reason, remedy, weight, Cause.SWITCHED_OFF
                )
            )
        return entries if self.checks_deadlock else [*entries, NO_DEADLOCK]

    # findings

    @property
    def not_checked(self) -> list[NotChecked]:
        entries = self._list_omissions()
        if undecided := self._counts()["undecided"]:
            changes = report.format_count(undecided, "undecided change")
            reason = f"{changes} with too many states, or too large ones"
            remedy = "add an invariant that bounds what grows, or raise --max-states"
            entries.append(
                NotChecked(Unchecked.STATES, "states", reason, remedy, Weight.REMARK, Cause.LIMIT)
            )
        if not self.changes:
            reason, remedy = "the spec has no place for such a change", "try other kinds"
            entries.append(
                NotChecked(
                    Unchecked.CONFIGURATION, "--kinds", reason, remedy, Weight.REMARK, Cause.UNUSED
                )
            )
        original = self._describe().original
        return mark_intended(entries, original.intended, original.declared_in)

    @property
    def verdict_exit(self) -> int:
        return Exit.INTERRUPTED if self.stopped_by == StopCause.INTERRUPT else super().verdict_exit

    @property
    def unnoticed(self) -> list[MutantOutcome]:
        trials = [trial for trial in self.trials if trial.verdict == "unnoticed"]
        # False sorts first. A change that only adds behaviour is the likeliest bug. Of those that
        # add none, one that loses states matters more than one that loses only steps.
        return sorted(trials, key=lambda x: (not x.has_new_steps, x.less == x.has_new_steps))

    @property
    def survivors(self) -> list[MutantOutcome]:
        """The changes that are unnoticed, without any effect, or undecided."""
        return [trial for trial in self.trials if trial.verdict != "noticed"]

    @property
    def properties(self) -> dict[str, tuple[int, int]]:
        """Maps each property to how many changes it notices, and how many it alone notices."""
        names = self._describe().properties
        # `by` lists the names of what has noticed a change. Those that are no properties, such as
        # "assumption" or a count, are added after the properties.
        noticed = [trial.by for trial in self.trials if trial.verdict == "noticed"]
        totals = Counter(name for by in noticed for name in by)
        alone = Counter(by[0] for by in noticed if len(by) == 1)
        return {name: (totals[name], alone[name]) for name in dict.fromkeys([*names, *totals])}

    @property
    def idle_properties(self) -> list[str]:
        """The properties that have noticed none of the changes that were tried."""
        return [name for name, (count, _) in self.properties.items() if self.trials and not count]

    def _counts(self) -> dict[str, int]:
        return {v: sum(trial.verdict == v for trial in self.trials) for v in VERDICTS}

    def data(self) -> dict[str, Any]:
        subject = self._describe()
        spec, instance = subject.original.names
        return {
            "spec": spec,
            "file": subject.file,
            "instance": None if self.instances else instance,
            "instances": self.instances or [instance],
            "skipped": self.skipped,
            "verdict": self.verdict,
            "stopped_by": self.stopped_by,
            "not_checked": self.not_checked_data(),
            "seconds": round(self.total, 3),
            "changes": self.changes,
            "tried": len(self.trials),
            **self._counts(),
            "properties": [
                {"name": name, "notices": noticed, "alone": alone}
                for name, (noticed, alone) in self.properties.items()
            ],
            "idle_properties": self.idle_properties,
            "unnoticed_changes": [_to_json(trial) for trial in self.unnoticed],
            "all_changes": [_to_json(trial) for trial in self.trials],
        }

    # text

    def lines(self) -> list[str]:
        return self._format(verbose=False)

    def verbose(self) -> list[str]:
        return self._format(verbose=True)

    def _format(self, verbose: bool) -> list[str]:
        sections = {
            ADDING: [trial for trial in self.unnoticed if trial.has_new_steps],
            REMOVING: [trial for trial in self.unnoticed if not trial.has_new_steps],
        }
        title = "how many changes each property notices:"
        if self.instances:
            title = "how many changes each property or count notices first:"
            for verdict, heading in SURVIVOR_HEADINGS.items():
                sections[heading] = [trial for trial in self.trials if trial.verdict == verdict]
        else:
            undecided = [trial for trial in self.trials if trial.verdict == "undecided"]
            sections["undecided, but no property fails within the limits:"] = undecided
        lines = [self._format_title(verbose), *self._format_summary()]
        lines += [f"  {line}" for line in format_not_checked(self.not_checked, verbose=verbose)]
        for heading, trials in sections.items():
            most = MAX_REMOVING if trials is sections[REMOVING] else MAX_LISTED
            lines += self._format_section(heading, trials, None if verbose else most)
        if counts := list(self._format_properties()):
            lines += ["", title, *counts]
        return to_lines([*lines, *self.format_declarations()])

    def _format_title(self, defaults: bool) -> Text:
        if self.instances:
            name = self.instance.model.name
            return report.make_title(name, report.format_count(len(self.instances), "instance"), "")
        return self._describe().original.title(defaults)

    def _format_summary(self) -> Iterator[Text | str]:
        counts = self._counts()
        total = report.format_count(self.changes, "change")
        tried = f"{len(self.trials):,} of {total}" if self.stopped_by else total
        is_clean = not (counts["unnoticed"] or counts["undecided"] or self.stopped_by)
        colour = report.GOOD if is_clean else report.DOUBT
        yield Text.assemble(f"{tried}: ", (f"{counts['unnoticed']:,} unnoticed", colour))
        noticed = [trial for trial in self.trials if trial.verdict == "noticed"]
        by_counts = sum(trial.by[0] in COUNTS for trial in noticed) if self.instances else 0
        parts = [f"{len(noticed) - by_counts:,} noticed by properties"]
        if by_counts:
            parts.append(f"{by_counts:,} by declared counts")
        yield f"  {', '.join(parts)}, {counts['same']:,} without any effect, {self.total:.1f} s"
        subject = self._describe()
        if subject.conditions:
            yield f"  {subject.conditions}"
        if idle := [name for name in self.idle_properties if name not in subject.late]:
            yield f"  noticed no change: {', '.join(idle)}"
        if idle := [name for name in self.idle_properties if name in subject.late]:
            yield f"  noticed no change that the others missed: {', '.join(idle)}"
        if self.stopped_by:
            yield f"  stopped by {report.STOPS[self.stopped_by]}"

    def _format_section(
        self, title: str, trials: list[MutantOutcome], most: int | None
    ) -> list[str]:
        if not trials:
            return []
        lines = ["", title]
        listed = trials[:most]
        for trial in listed:
            lines += _format_trial(trial)
        if len(trials) > len(listed):
            lines.append(f"  and {len(trials) - len(listed):,} more, which -v lists")
        return lines

    def _format_properties(self) -> list[str]:
        width = max((len(format_failure(name)) for name in self.properties), default=0)
        lines = []
        for name, (noticed, alone) in self.properties.items():
            suffix = f", {alone:,} of them alone" if alone and not self.instances else ""
            lines.append(f"  {format_failure(name):{width}} {noticed:5,}{suffix}")
        return lines


class TlaWeakening(Weakening):
    """The result for a TLA+ model, which takes the place of `instance`.

    original: the report of the check of the unchanged model.
    findings: the arguments of `Weakening` after `instance`.
    """

    def __init__(self, original: TlaReport, *findings: Any) -> None:
        super().__init__(cast(Instance, original.model), *findings)
        self.checks_deadlock = original.checks_deadlock
        self._original = original

    def _describe(self) -> Subject:
        original = self._original
        conditions = original.bound and f"within the constraint {original.bound}"
        names = [formula.name for formula in original.model.properties]
        return Subject(original, original.model.sources[0].name, conditions, names, [])

    def _list_omissions(self) -> list[NotChecked]:
        return list(self._original.not_checked)


def format_failure(name: str) -> str:
    """Words what has noticed a change. JSON has a name of its own for an evaluation error."""
    return "evaluation error" if name == "spec fault" else name


def _format_trial(trial: MutantOutcome) -> list[str]:
    edit = trial.change.edit
    lines = [f"  {trial.change.file}:{edit.span.line}  {trial.change.where}: {edit.text}"]
    if trial.instance:
        lines[0] += f" (in {trial.instance})"
    if trial.steps:
        last_steps = "; ".join(trial.steps[-EXAMPLE_STEPS:])
        if len(trial.steps) > EXAMPLE_STEPS:
            last_steps = f"…; {last_steps}"
        length = report.format_count(len(trial.steps), "step")
        lines.append(f"      new after {length}: {last_steps}")
    elif trial.joins_old_states and not trial.more:
        lines.append("      new steps between the same states")
    return lines


def _to_json(trial: MutantOutcome) -> dict[str, Any]:
    edit = trial.change.edit
    return {
        "file": trial.change.file,
        "line": edit.span.line,
        "column": edit.span.column,
        "where": trial.change.where,
        "kind": edit.kind,
        "change": edit.text,
        "verdict": trial.verdict,
        "by": trial.by,
        "instance": trial.instance,
        "more": trial.more,
        "new_steps": trial.has_new_steps,
        "less": trial.less,
        "steps": trial.steps,
    }
