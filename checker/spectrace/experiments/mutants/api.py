"""`spectrace weaken`: which small changes of a spec does no property notice?

This is the entry point of mutation testing. A *change*, or mutant, is the spec with one edit, such
as a dropped guard, and it is *noticed* if model checking it fails. `weaken` generates the changes,
and hands them to one of three runners: for TLA+ (tla_trials.py), for one instance, that is one
finite configuration of a `.spec` file (trials.py), or for all its instances (instances.py).

Each runner yields the outcomes one by one, so a limit or Ctrl-C still leaves a report of the
changes tried so far.
"""

from __future__ import annotations

from collections.abc import Callable, Generator, Iterable, Mapping, Sequence
from contextlib import closing
from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING, Unpack

from spectrace.core.base import arguments
from spectrace.core.base.arguments import suggest_name
from spectrace.core.base.deadline import (
    MemoryLimitExceeded,
    TimeLimitExceeded,
    enforce_limits,
    interruptible,
    limit_loading,
    memory_limit,
)
from spectrace.core.base.errors import UsageError
from spectrace.core.engines.results import Limits
from spectrace.core.interface.errors import StopCause
from spectrace.core.models.loading.api import bind, bind_within, model_of
from spectrace.core.models.loading.tla_options import LoadOptions, TlaKeywords, find_tla_options
from spectrace.core.sizing.exploring import reporting_unsupported
from spectrace.core.spec.instantiate.sizes import find_declaration
from spectrace.core.spec.language.settings import Size
from spectrace.core.spec.typed.instance import Instance
from spectrace.core.spec.typed.model import Model
from spectrace.core.system.clocks import perf_counter
from spectrace.experiments.mutants.changes import KINDS, SpecMutant, generate_mutants
from spectrace.experiments.mutants.result import TlaWeakening, Weakening, format_failure

if TYPE_CHECKING:
    from spectrace.experiments.mutants.trials import MutantOutcome
    from spectrace.experiments.mutants.variants import VariantFindings
    from spectrace.experiments.mutants.verdicts import JudgeOptions

MAX_STATES = 100_000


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
    strict: bool = False,
    **tla: Unpack[TlaKeywords],
) -> Weakening:
    """Changes a spec in small ways, and lists the changes that no property notices.

        result = spectrace.weaken("two_phase_commit", kinds=["require"])
        for trial in result.unnoticed:
            print(trial.change.edit.span.line, trial.change.edit.text)

    - all_instances: A change is noticed if any instance is no longer as it expects.
    - counts: With `all_instances`, that includes its declared numbers of states and steps.
    - max_memory, time_limit: Limits for all changes together, in bytes and seconds.
    - progress: Called with the number of changes tried, their total, and the text of the last.

    The other keywords are like the flags of `spectrace weaken --help`.

    Raises what `check` does, and UsageError if the instance does not hold.
    """
    from spectrace.experiments.mutants.instances import InstanceTrials
    from spectrace.experiments.mutants.verdicts import JudgeOptions

    started = perf_counter()
    kinds = list(kinds)
    # `loading` is None unless the spec is a TLA+ module.
    loading = find_tla_options(spec, LoadOptions(instance, sizes, **tla))
    if loading and all_instances:
        raise UsageError("--all-instances does not work for TLA+", "choose one with --config")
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
    options = JudgeOptions(counts, deadlock, max_states, end)
    if loading:
        from spectrace.experiments.mutants.tla_changes import generate_tla_mutants
        from spectrace.experiments.mutants.tla_trials import TlaMutantRunner

        with limit_loading(seconds):
            runner = TlaMutantRunner(loading, options)
        changes = [m for m in generate_tla_mutants(runner.model) if m.edit.kind in kinds]
        outcomes, stopped = _collect(changes, runner.run(changes), end, max_memory, progress)
        original = runner.report_original()
        return TlaWeakening(original, outcomes, len(changes), stopped, perf_counter() - started)
    with limit_loading(seconds):
        model = model_of(spec)
    bound, _ = bind_within(
        model, instance, sizes, Limits(max_memory=max_memory, time_limit=seconds)
    )
    # `trials` stays None for a single instance. The changes are made for the `declarations`.
    trials = None
    declarations = [find_declaration(model, instance)]
    if all_instances and model.instances:
        trials = InstanceTrials(model, partial(bind, spec if spec != "-" else model), options)
        declarations = trials.declarations
    mutants = [m for m in generate_mutants(model, *declarations) if m.edit.kind in kinds]
    results = trials.run(mutants) if trials else _try_changes(bound, sizes, mutants, options)
    outcomes, stopped = _collect(mutants, results, end, max_memory, progress)
    result = Weakening(bound, outcomes, len(mutants), stopped, perf_counter() - started)
    result.checks_deadlock = deadlock
    if trials:
        result.skipped = trials.skipped
        result.instances = [name for name in model.instances if name not in trials.skipped]
        if not result.instances:
            raise UsageError(
                f"every instance of {model.name} is slow or has too many states",
                "add a small instance, or raise --max-states",
            )
    return result


def _collect(
    mutants: Sequence[object],
    results: Generator[MutantOutcome],
    end: float | None,
    max_memory: int | None,
    progress: Callable[[int, int, str], None] | None,
) -> tuple[list[MutantOutcome], StopCause | None]:
    """Runs the generator `results` within the limits. `end` is the deadline.

    Returns the outcomes in the order of the mutants, and the limit that has stopped them, if any.
    """
    outcomes: list[MutantOutcome] = []
    stopped: StopCause | None = None
    try:
        with (
            enforce_limits(end, memory_limit(max_memory)),
            interruptible(),
            reporting_unsupported(),
            closing(results),
        ):
            for outcome in results:
                outcomes.append(outcome)
                if progress:
                    progress(len(outcomes), len(mutants), outcome.change.edit.text)
    except (TimeLimitExceeded, MemoryLimitExceeded) as limit:
        stopped = limit.kind
    except KeyboardInterrupt:
        stopped = StopCause.INTERRUPT
    positions = {id(mutant): i for i, mutant in enumerate(mutants)}
    outcomes.sort(key=lambda outcome: positions[id(outcome.change)])
    return outcomes, stopped


def _try_changes(
    instance: Instance,
    sizes: Mapping[str, Size] | None,
    mutants: list[SpecMutant],
    options: JudgeOptions,
) -> Generator[MutantOutcome]:
    """Tries each change on one instance."""
    from spectrace.experiments.mutants.trials import MutantRunner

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
        failures = ", ".join(map(format_failure, findings.false))
        raise UsageError(f"{name} does not hold ({failures}), so no change can be noticed", hint)
    if findings.stopped == StopCause.BOUND:
        raise UsageError(
            f"{name} has no verdict, as its bound cuts steps that liveness may need",
            "choose another instance with -i",
        )
    if findings.stopped:
        hint = "choose a smaller instance with -i or -D, or raise --max-states"
        if instance.limits_backlog:
            hint += "; if it closes connections for ever, count the closes: `require closes < 3`"
        raise UsageError(f"{name} has more than {findings.states:,} states", hint)
