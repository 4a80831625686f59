"""`mutate`: measures which small changes of a log validation detects."""

from __future__ import annotations

import time
from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from pathlib import Path

from spectrace.base import arguments
from spectrace.base.arguments import suggest_name
from spectrace.base.errors import UsageError
from spectrace.conformance.api.mutation_scores import Scores
from spectrace.conformance.api.validate import name_of
from spectrace.conformance.events.binding import load_binding
from spectrace.conformance.events.event import LogEvent
from spectrace.conformance.logs.lines import Log, LogLine
from spectrace.conformance.mutation.mutants import KINDS, Sampler
from spectrace.conformance.mutation.mutate import MutantOutcome, Mutation, run_mutants
from spectrace.conformance.mutation.validators import LogValidator, RecordValidator, Validator
from spectrace.conformance.records.record import first_line, is_record, order_lines
from spectrace.conformance.records.replay import Replay, is_header
from spectrace.conformance.validation.itf import is_itf
from spectrace.conformance.validation.validate import Validation, find_binding
from spectrace.models.loading.api import model_of
from spectrace.models.loading.instances import locating_errors
from spectrace.spec.typed.model import Model


@dataclass(frozen=True)
class MutateOptions:
    """What `mutate` is asked to measure."""

    spec: str | Path | Model
    traces: list[str]  # file names; "-" is standard input
    binding: str | Path | None  # None: a record, or the default binding
    instance: str | None  # the name of an instance of the spec
    kinds: tuple[str, ...]  # of mutants
    limit: int  # mutants of each kind
    seed: int
    horizon: int  # accepted events after which a mutant counts as accepted
    jobs: int  # processes


@arguments.validate_arguments
def mutate(
    spec: str | Path | Model,
    traces: str | Path | Sequence[str | Path],
    binding: str | Path | None = None,
    instance: str | None = None,
    *,
    kinds: Iterable[str] = KINDS,
    limit: int = 400,
    seed: int | None = 0,
    horizon: int = 500,
    jobs: int = 2,
) -> Scores:
    """Changes an accepted log in small ways, and counts how many changes `validate` notices.

        scores = spectrace.mutate("two_phase_commit", "run.ndjson", "binding.toml", kinds=["field"])
        print(scores.data()["all"]["rejected"])

    The first four arguments are those of `validate`.

    Args:
        kinds: any of "field" (another value), "drop", "duplicate" and "swap".
        limit: the maximum number of mutants of each kind.
        seed: selects the mutants.
        horizon: a mutant counts as accepted if this many events after the change are accepted.
        jobs: the number of processes.

    Raises whatever `validate` raises, and UsageError if the log is rejected.
    """
    kinds = tuple(kinds)
    for kind in kinds:
        if kind not in KINDS:
            hint = suggest_name(kind, KINDS) or f"there are {', '.join(KINDS)}"
            raise UsageError(f"--kinds {kind}: no such mutants", hint)
    arguments.check_numbers(1, limit=limit, horizon=horizon)
    arguments.check_numbers(0, seed=seed)
    arguments.check_numbers(1, arguments.MAX_THREADS, jobs=jobs)
    options = MutateOptions(
        spec=spec,
        traces=arguments.validate_paths(traces=traces),
        binding=binding,
        instance=instance,
        kinds=kinds,
        limit=limit,
        seed=arguments.choose_seed(seed),
        horizon=horizon,
        jobs=jobs,
    )
    return _mutate(options)


def _mutate(options: MutateOptions) -> Scores:
    started = time.perf_counter()
    model = model_of(options.spec)
    logs = [Log(name) for name in options.traces]
    files = [list(log) for log in logs]
    if not any(files):
        raise UsageError(f"{', '.join(options.traces)}: there are no lines to read")
    is_recorded_run = not options.binding and all(map(is_record, logs))
    with locating_errors(model, given=True):
        if is_recorded_run:
            mutation = _prepare_record(model, files, options)
        else:
            mutation = _prepare_log(model, logs, files, options)

    def describes_run(line: LogLine) -> bool:
        return is_recorded_run and (is_header(line) or line.data.get("event") == "run")

    sampler = Sampler(files, options.seed, describes_run)
    mutants = [mutant for kind in options.kinds for mutant in sampler.draw(kind, options.limit)]
    outcomes = sorted(run_mutants(mutation, mutants, options.jobs), key=_report_order)
    binding_file = mutation.validation.binding.file if mutation.validation else None
    line_count = sum(map(len, files))
    seconds = time.perf_counter() - started
    scores = Scores(model.name, options.traces, binding_file, options.seed, line_count, seconds)
    scores.outcomes = outcomes
    return scores


def _report_order(outcome: MutantOutcome) -> tuple[int, int, int, str]:
    mutant = outcome.mutant
    return KINDS.index(mutant.kind), mutant.file, mutant.at, repr(outcome)


def _prepare_record(model: Model, files: list[list[LogLine]], options: MutateOptions) -> Mutation:
    """Validates the original record. Raises UsageError if it is not accepted."""

    def make_validators() -> list[Validator]:
        header = first_line(files[0])
        assert header is not None
        return [RecordValidator(Replay(model, header), order_lines(files))]

    mutation = Mutation(make_validators, files, options.horizon)
    if rejected := mutation.run_original():
        raise _not_accepted_error(rejected)
    return mutation


def _prepare_log(
    model: Model, logs: list[Log], files: list[list[LogLine]], options: MutateOptions
) -> Mutation:
    """Validates the original log. Raises UsageError if it is not accepted."""
    if not options.binding and len(logs) == 1 and is_itf(logs[0]):
        what = "mutants are made of logs of events, not of states (ITF)"
        raise UsageError(f"{options.traces[0]}: {what}")
    binding = load_binding(options.binding or find_binding(name_of(options.spec), options.traces))
    validation = Validation(model, binding, logs, options.instance).with_lines(files)
    if stopped := validation.run().stopped:
        raise _not_accepted_error(stopped.event)

    def make_validators() -> list[Validator]:
        cheap = LogValidator.of(validation, thorough=False)
        if cheap.search.rules.silent_rules or cheap.search.reorders:
            return [cheap, LogValidator.of(validation, thorough=True)]
        return [cheap]

    mutation = Mutation(make_validators, files, options.horizon, validation)
    mutation.run_original()  # where these searches fail, `validation` decides
    return mutation


def _not_accepted_error(event: LogEvent) -> UsageError:
    return UsageError(
        f"{event.place}: the log is not accepted, so there is no score",
        "`spectrace validate` says why",
    )
