"""`spectrace weaken`: which small changes of a spec does no property notice?"""

from __future__ import annotations

import time
from collections import Counter
from collections.abc import Callable, Generator, Iterable, Mapping
from contextlib import closing
from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING, Any

from spectrace.base import arguments
from spectrace.base.arguments import suggest_name
from spectrace.base.command_result import CommandResult
from spectrace.base.deadline import (
    MemoryLimitExceeded,
    TimeLimitExceeded,
    enforce_limits,
    interruptible,
    memory_limit,
)
from spectrace.base.errors import UsageError
from spectrace.base.exits import Exit
from spectrace.checking.mutants.changes import KINDS, SpecMutant, generate_mutants
from spectrace.engines.results import Limits
from spectrace.models.loading.api import bind, bind_within, model_of
from spectrace.report import text as report
from spectrace.sizing.exploring import reporting_unsupported
from spectrace.spec.instantiate.sizes import find_declaration
from spectrace.spec.language.settings import Size
from spectrace.spec.typed.instance import Instance
from spectrace.spec.typed.model import Model

if TYPE_CHECKING:
    from spectrace.checking.mutants.trials import MutantOutcome
    from spectrace.checking.mutants.verdicts import JudgeOptions
    from spectrace.engines.native.variants import VariantFindings

MAX_STATES = 100_000
VERDICTS = ("noticed", "unnoticed", "same", "undecided")
COUNTS = ("states", "orbits", "transitions", "depth", "length")
SURVIVOR_HEADINGS = {"same": "without any effect in any instance:", "undecided": "undecided:"}
MAX_LISTED = 15  # changes listed in each section of the text
EXAMPLE_STEPS = 3  # only this many last steps of an example are shown


class Weakening(CommandResult):
    """The changes of a spec, and the result of each.

    verdict: "done", or "unknown" if a limit or Ctrl-C came before the last change (`stopped_by`).
    unnoticed: the changes that no property notices, first those that reach new states.
    instances: with `all_instances`, the names of those that were used; `instance` is then the
        spec's first, and `skipped` has the slow and the too large ones.
    """

    def __init__(
        self,
        instance: Instance,
        trials: list[MutantOutcome],
        changes: int,
        stopped_by: str | None,
        seconds: float,
    ) -> None:
        self.instance = instance
        self.trials = trials
        self.changes = changes
        self.stopped_by = stopped_by
        self.total = seconds
        self.verdict = "unknown" if stopped_by else "done"
        self.instances: list[str] = []
        self.skipped: list[str] = []

    @property
    def exit(self) -> int:
        return Exit.INTERRUPTED if self.stopped_by == "interrupt" else super().exit

    @property
    def unnoticed(self) -> list[MutantOutcome]:
        trials = [trial for trial in self.trials if trial.verdict == "unnoticed"]
        return sorted(trials, key=lambda trial: (not trial.more, not (trial.more or trial.less)))

    @property
    def survivors(self) -> list[MutantOutcome]:
        """The changes that are unnoticed, without any effect, or undecided."""
        return [trial for trial in self.trials if trial.verdict != "noticed"]

    @property
    def properties(self) -> dict[str, tuple[int, int]]:
        """For each property: how many changes it notices, and how many only it notices."""
        instance = self.instance
        names = [
            p.name
            for kind in (
                instance.properties,
                instance.temporal,
                instance.refinements,
                instance.scenarios,
            )
            for p in kind
        ]
        if self.instances:
            model = instance.model
            names += [p.name for kind in (model.temporal, model.refinements) for p in kind]
        noticed = [trial.by for trial in self.trials if trial.verdict == "noticed"]
        totals = Counter(name for by in noticed for name in by)
        alone = Counter(by[0] for by in noticed if len(by) == 1)
        return {name: (totals[name], alone[name]) for name in dict.fromkeys([*names, *totals])}

    def _counts(self) -> dict[str, int]:
        return {v: sum(trial.verdict == v for trial in self.trials) for v in VERDICTS}

    def data(self) -> dict[str, Any]:
        source = self.instance.model.source.name
        return {
            "spec": self.instance.model.name,
            "file": source,
            "instance": None if self.instances else self.instance.name,
            "instances": self.instances or [self.instance.name],
            "skipped": self.skipped,
            "verdict": self.verdict,
            "stopped_by": self.stopped_by,
            "seconds": round(self.total, 3),
            "changes": self.changes,
            "tried": len(self.trials),
            **self._counts(),
            "properties": [
                {"name": name, "notices": noticed, "alone": alone}
                for name, (noticed, alone) in self.properties.items()
            ],
            "unnoticed_changes": [_to_json(trial, source) for trial in self.unnoticed],
            "all_changes": [_to_json(trial, source) for trial in self.trials],
        }

    # text

    def lines(self) -> list[str]:
        instance = self.instance
        counts = self._counts()
        sizes_text = report.format_sizes(instance)
        total = report.format_count(self.changes, "change")
        tried = f"{len(self.trials):,} of {total}" if self.stopped_by else total
        by_counts = sum(trial.by[0] in COUNTS for trial in self.trials if trial.by)
        if not self.instances:
            by_counts = 0
        summary = f"{counts['noticed'] - by_counts:,} noticed by properties, "
        if by_counts:
            summary += f"{by_counts:,} by declared counts, "
        summary += f"{counts['unnoticed']:,} unnoticed, {counts['same']:,} without any effect"
        scope = instance.name + (f" ({sizes_text})" if sizes_text else "")
        if self.instances:
            scope = report.format_count(len(self.instances), "instance")
        lines = [f"{instance.model.name} · {scope}", f"{tried}: {summary}; {self.total:.1f} s"]
        if self.skipped:
            lines.append(f"  skipped, as slow or beyond --max-states: {', '.join(self.skipped)}")
        if self.stopped_by:
            lines.append(f"  stopped by {report.STOPS[self.stopped_by]}")
        if counts["undecided"]:
            lines.append(
                f"  {counts['undecided']:,} undecided, as there are too many states "
                "(--max-states) or too large ones"
            )
        growing = [trial for trial in self.unnoticed if trial.more]
        others = [trial for trial in self.unnoticed if not trial.more]
        lines += self._format_section("unnoticed, and the protocol can do more:", growing)
        lines += self._format_section("unnoticed, and it does less, or takes other steps:", others)
        title = "how many changes each property notices:"
        if self.instances:
            title = "how many changes each property or count notices first:"
            for verdict, heading in SURVIVOR_HEADINGS.items():
                trials = [trial for trial in self.trials if trial.verdict == verdict]
                lines += self._format_section(heading, trials)
        return [*lines, "", title, *self._format_properties()]

    def _format_section(self, title: str, trials: list[MutantOutcome]) -> list[str]:
        if not trials:
            return []
        lines = ["", title]
        for trial in trials[:MAX_LISTED]:
            lines += _format_trial(trial, self.instance.model.source.name)
        if len(trials) > MAX_LISTED:
            lines.append(f"  and {len(trials) - MAX_LISTED:,} more, which --json lists")
        return lines

    def _format_properties(self) -> list[str]:
        width = max(map(len, self.properties), default=0)
        lines = []
        for name, (noticed, alone) in self.properties.items():
            suffix = f", {alone:,} of them alone" if alone and not self.instances else ""
            lines.append(f"  {name:{width}} {noticed:5,}{suffix}")
        return lines


def _format_trial(trial: MutantOutcome, file: str) -> list[str]:
    edit = trial.change.edit
    lines = [f"  {file}:{edit.span.line}  {trial.change.where}: {edit.text}"]
    if trial.instance:
        lines[0] += f" (in {trial.instance})"
    if trial.steps:
        last_steps = "; ".join(trial.steps[-EXAMPLE_STEPS:])
        if len(trial.steps) > EXAMPLE_STEPS:
            last_steps = f"…; {last_steps}"
        length = report.format_count(len(trial.steps), "step")
        lines.append(f"      new after {length}: {last_steps}")
    return lines


def _to_json(trial: MutantOutcome, file: str) -> dict[str, Any]:
    edit = trial.change.edit
    return {
        "file": file,
        "line": edit.span.line,
        "column": edit.span.column,
        "where": trial.change.where,
        "kind": edit.kind,
        "change": edit.text,
        "verdict": trial.verdict,
        "by": trial.by,
        "instance": trial.instance,
        "more": trial.more,
        "less": trial.less,
        "steps": trial.steps,
    }


@arguments.validate_arguments
def weaken(
    spec: str | Path | Model,
    instance: str | None = None,
    sizes: Mapping[str, Size] | None = None,
    *,
    all_instances: bool = False,
    counts: bool = True,
    kinds: Iterable[str] = tuple(KINDS),
    deadlock: bool = True,
    max_states: int | None = MAX_STATES,
    max_memory: int | None = None,
    time_limit: float | None = None,
    progress: Callable[[int, int, str], None] | None = None,
) -> Weakening:
    """Changes a spec in small ways, and lists the changes that no property notices.

        result = spectrace.weaken("two_phase_commit", kinds=["require"])
        for trial in result.unnoticed:
            print(trial.change.edit.span.line, trial.change.edit.text)

    - all_instances: A change is noticed if any instance is no longer as it expects.
    - counts: With `all_instances`, that includes its declared numbers of states and steps.
    - kinds: Any of "quorum", "durable", "require", "condition", "send", "assignment",
      "comparison", "reversal" and "extremum".
    - max_states: The limit for each changed instance.
    - max_memory, time_limit: Limits for all changes together, in bytes and seconds.
    - progress: Called with the number of changes tried, their total, and the text of the last.

    Raises what `check` does, and UsageError if the instance does not hold.
    """
    from spectrace.checking.mutants.instances import InstanceTrials
    from spectrace.checking.mutants.verdicts import JudgeOptions

    started = time.perf_counter()
    kinds = list(kinds)
    if all_instances and (instance or sizes):
        raise UsageError("--all-instances cannot be combined with -i or -D")
    for kind in kinds:
        if kind not in KINDS:
            raise UsageError(
                f"--kinds {kind}: no such changes",
                suggest_name(kind, KINDS) or f"there are {', '.join(KINDS)}",
            )
    arguments.check_numbers(1, max_states=max_states, max_memory=max_memory)
    seconds = arguments.validate_seconds(time_limit=time_limit)
    end = None if seconds is None else started + seconds
    model = model_of(spec)
    bound, _ = bind_within(model, instance, sizes, Limits(None, None, max_memory, seconds))
    options = JudgeOptions(counts, deadlock, max_states, end)
    trials = None
    declarations = [find_declaration(model, instance)]
    if all_instances and model.instances:
        trials = InstanceTrials(model, partial(bind, spec if spec != "-" else model), options)
        declarations = trials.declarations
    mutants = [m for m in generate_mutants(model, *declarations) if m.edit.kind in kinds]
    outcomes: list[MutantOutcome] = []
    stopped: str | None = None
    try:
        with (
            enforce_limits(end, memory_limit(max_memory)),
            interruptible(),
            reporting_unsupported(),
            closing(
                trials.run(mutants) if trials else _try_changes(bound, sizes, mutants, options)
            ) as results,
        ):
            for outcome in results:
                outcomes.append(outcome)
                if progress:
                    progress(len(outcomes), len(mutants), outcome.change.edit.text)
    except (TimeLimitExceeded, MemoryLimitExceeded) as limit:
        stopped = limit.kind
    except KeyboardInterrupt:
        stopped = "interrupt"
    positions = {id(mutant): i for i, mutant in enumerate(mutants)}
    outcomes.sort(key=lambda outcome: positions[id(outcome.change)])
    result = Weakening(bound, outcomes, len(mutants), stopped, time.perf_counter() - started)
    if trials:
        result.skipped = trials.skipped
        result.instances = [name for name in model.instances if name not in trials.skipped]
        if not result.instances:
            raise UsageError(
                f"every instance of {model.name} is slow or has too many states",
                "add a small instance, or raise --max-states",
            )
    return result


def _try_changes(
    instance: Instance,
    sizes: Mapping[str, Size] | None,
    mutants: list[SpecMutant],
    options: JudgeOptions,
) -> Generator[MutantOutcome, None, None]:
    """Tries each change on one instance."""
    from spectrace.checking.mutants.trials import MutantRunner

    runner = MutantRunner(instance, sizes or {}, options.deadlock, options.max_states, options.end)
    with closing(runner):
        _check_original(instance, runner.original)
        yield from map(runner.run, mutants)


def _check_original(instance: Instance, findings: VariantFindings) -> None:
    """Raises UsageError if the unchanged instance has a violation or too many states."""
    name = f"{instance.model.name} · {instance.name}"
    model = instance.model
    if findings.false:
        others = (d for d in model.instances.values() if d.name != instance.name)
        holding = next(
            (d.name for d in others if d.expect is None or d.expect.verdict == "holds"), None
        )
        hint = "weaken needs an instance that holds"
        if holding:
            hint = f"choose one that holds: -i {holding}"
        raise UsageError(
            f"{name} does not hold ({', '.join(findings.false)}), so no change can be noticed", hint
        )
    if findings.stopped == "bound":
        raise UsageError(
            f"{name} has no verdict, as its bound cuts steps that liveness may need",
            "choose another instance with -i",
        )
    if findings.stopped:
        raise UsageError(
            f"{name} has more than {findings.states:,} states",
            "choose a smaller instance with -i or -D, or raise --max-states",
        )
