"""`mutate`: measures which small changes of a log validation detects.

An accepted log says little if the spec, or the binding that maps lines to its steps, would accept
almost anything. So *mutants* of the log, each with one changed field or line, are validated too.
This module checks the arguments and makes sure that the original is accepted; ../mutation/ draws
and validates the mutants.

The input is either a log with a binding, or a *record*: the log that `spectrace run` writes, which
needs no binding and has a validator of its own.
"""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from contextlib import suppress
from pathlib import Path
from typing import Unpack

from spectrace.core.interface.commands import hooks
from spectrace.core.interface.errors import UsageError, arguments, suggest_name
from spectrace.core.interface.loading import LoadOptions, TlaKeywords
from spectrace.core.interface.runtime import perf_counter
from spectrace.logs.api.languages import Model, Sizes, choose_spec
from spectrace.logs.api.mutation_scores import Scores
from spectrace.logs.events.event import LogEvent
from spectrace.logs.files.lines import Log, LogLine, no_lines_error
from spectrace.logs.files.records import is_header, is_record
from spectrace.logs.mutation.mutants import KINDS, Sampler
from spectrace.logs.mutation.mutate import MutantOutcome, Mutation, run_mutants
from spectrace.logs.mutation.validators import LogValidator, Validator
from spectrace.logs.spec.itf import is_itf
from spectrace.logs.validation.account import list_not_checked
from spectrace.logs.validation.validate import Validation


@arguments.validate_arguments
def mutate(
    spec: str | Path | Model,
    traces: str | Path | Sequence[str | Path],
    binding: str | Path | None = None,
    instance: str | None = None,
    *,
    sizes: Sizes | None = None,
    kinds: Iterable[str] = KINDS,
    limit: int = 400,
    seed: int | None = 0,
    horizon: int = 500,
    jobs: int = 2,
    strict: bool = False,
    encoding: str | None = None,
    **tla: Unpack[TlaKeywords],
) -> Scores:
    """Changes an accepted log in small ways, and counts how many changes `validate` notices.

        scores = spectrace.mutate("two_phase_commit", "run.ndjson", "binding.toml", kinds=["field"])
        print(scores.data()["all"]["rejected"])

    The spec, the logs and the binding are given as for `validate`.

    Args:
        kinds: any of "field" (another value), "drop", "duplicate" and "swap".

    The other keywords are like the flags of `spectrace mutate --help`.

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
    names = arguments.validate_paths(traces=traces)
    seed = arguments.choose_seed(seed)

    started = perf_counter()
    chosen = choose_spec(spec, LoadOptions(instance, sizes, **tla))
    logs = [Log(name) for name in names]
    files = [list(log) for log in logs]
    if not any(files):
        raise no_lines_error(logs)
    is_recorded_run = not binding and all(map(is_record, logs))
    omissions = []
    with chosen.locating_errors():
        if is_recorded_run:
            model = chosen.require_model("a record of `spectrace run`")
            if sizes:
                raise UsageError("-D takes a log of events, not a record")
            mutation = _prepare_record(model, files, horizon)
        elif not binding and len(logs) == 1 and is_itf(logs[0]):
            raise UsageError(f"{names[0]}: mutants are made of logs of events, not of states (ITF)")
        else:
            loaded = chosen.load_binding(binding, names)
            validation = chosen.make_validation(loaded, logs).with_lines(files)
            result = validation.run()
            if result.stopped:
                raise _not_accepted_error(result.stopped.event)
            omissions = list_not_checked(result)
            mutation = _prepare_log(validation, files, horizon)

    def describes_run(line: LogLine) -> bool:
        """Is this one of the first lines of a record, or the header of `extract`?"""
        if line.is_header:
            return True
        return is_recorded_run and (is_header(line) or line.data.get("event") == "run")

    sampler = Sampler(files, seed, describes_run, [log.added_fields for log in logs])
    mutants = [mutant for kind in kinds for mutant in sampler.draw(kind, limit)]
    outcomes: list[MutantOutcome] = []
    with suppress(KeyboardInterrupt):  # the finished ones stay in the list
        outcomes.extend(run_mutants(mutation, mutants, jobs))
    outcomes.sort(key=_report_order)
    untried = len(mutants) - len(outcomes)
    binding_file = mutation.validation.binding.file if mutation.validation else None
    line_count = sum(map(len, files))
    seconds = perf_counter() - started
    name = mutation.validation.name if mutation.validation else model.name
    return Scores(
        name, names, binding_file or None, seed, line_count, seconds, outcomes, untried, omissions
    )


def _report_order(outcome: MutantOutcome) -> tuple[int, int, int, str]:
    mutant = outcome.mutant
    return KINDS.index(mutant.kind), mutant.file, mutant.at, repr(outcome)


def _prepare_record(model: Model, files: list[list[LogLine]], horizon: int) -> Mutation:
    """Validates the original record. Raises UsageError if it is not accepted."""

    def make_validators() -> list[Validator]:
        return [hooks.make_record_validator(model, files)]

    mutation = Mutation(make_validators, files, horizon)
    if rejected := mutation.run_original():
        raise _not_accepted_error(rejected)
    return mutation


def _prepare_log(validation: Validation, files: list[list[LogLine]], horizon: int) -> Mutation:
    """Prepares the validation of mutants of a log that has a binding.

    A greedy search is tried first. If there are silent (unlogged) steps or several possible orders,
    it may miss an explanation, so a thorough one follows it.
    """

    def make_validators() -> list[Validator]:
        cheap = LogValidator.of(validation, thorough=False)
        if cheap.search.rules.silent_rules or cheap.search.reorders:
            return [cheap, LogValidator.of(validation, thorough=True)]
        return [cheap]

    mutation = Mutation(make_validators, files, horizon, validation)
    mutation.run_original()  # where these searches fail, `validation` decides
    return mutation


def _not_accepted_error(event: LogEvent) -> UsageError:
    return UsageError(
        f"{event.place}: the log is not accepted, so there is no score",
        "`spectrace validate` says why",
    )
