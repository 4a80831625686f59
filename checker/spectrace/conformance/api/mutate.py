"""`mutate`: measures which small changes of a log validation detects."""

from __future__ import annotations

import time
from collections.abc import Iterable, Sequence
from pathlib import Path

from spectrace.base import arguments
from spectrace.base.arguments import suggest_name
from spectrace.base.errors import UsageError
from spectrace.conformance.api.mutation_scores import (
    Scores,
)
from spectrace.conformance.api.validate import name_of
from spectrace.conformance.events.binding import load_binding
from spectrace.conformance.logs.lines import Log, LogLine
from spectrace.conformance.mutation.mutants import KINDS, Sampler
from spectrace.conformance.mutation.mutate import (
    Mutation,
    run_mutants,
)
from spectrace.conformance.mutation.validators import LogValidator, RecordValidator, Validator
from spectrace.conformance.records.record import (
    Replay,
    first_line,
    is_header,
    is_record,
    order_lines,
)
from spectrace.conformance.validation.itf import is_itf
from spectrace.conformance.validation.validate import Validation, find_binding
from spectrace.core.typed.model import Model
from spectrace.loading.api import model_of
from spectrace.loading.instances import locating_errors as binding_errors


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
    for k in kinds:
        if k not in KINDS:
            raise UsageError(
                f"--kinds {k}: no such mutants",
                suggest_name(k, KINDS) or f"there are {', '.join(KINDS)}",
            )
    arguments.check_numbers(1, limit=limit, horizon=horizon)
    arguments.check_numbers(0, seed=seed)
    arguments.check_numbers(1, arguments.MAX_THREADS, jobs=jobs)
    started = time.perf_counter()
    names = arguments.validate_paths(traces=traces)
    seed = arguments.choose_seed(seed)
    model = model_of(spec)
    logs = [Log(t) for t in names]
    with binding_errors(model, given=True):
        mutation, used, record = _prepare_mutation(
            name_of(spec), model, names, logs, binding, instance, horizon
        )
    bad = mutation.first_rejected()
    if bad is not None:
        raise UsageError(
            f"{bad.place}: the log is not accepted, so there is no score",
            "`spectrace validate` says why",
        )
    sampler = Sampler(
        mutation.files, seed, lambda x: record and (is_header(x) or x.data.get("event") == "run")
    )
    mutants = [m for k in kinds for m in sampler.draw(k, limit)]
    scores = Scores(model.name, names, used, seed, sum(map(len, mutation.files)), 0.0)
    scores.outcomes = sorted(
        run_mutants(mutation, mutants, jobs),
        key=lambda o: (KINDS.index(o.mutant.kind), o.mutant.file, o.mutant.at, repr(o)),
    )
    scores.seconds = time.perf_counter() - started
    return scores


def _prepare_mutation(
    spec: str,
    model: Model,
    traces: list[str],
    logs: list[Log],
    binding: str | Path | None,
    instance: str | None,
    horizon: int,
) -> tuple[Mutation, str | None, bool]:
    """The Mutation that validates mutants, the binding's file, and whether the log is a record."""
    files: list[list[LogLine]] = [list(log) for log in logs]
    if not any(files):
        raise UsageError(f"{', '.join(traces)}: there are no lines to read")
    if not binding and all(map(is_record, logs)):

        def replays() -> list[Validator]:
            about = first_line(files[0])
            assert about is not None
            return [RecordValidator(Replay(model, about), order_lines(files))]

        return Mutation(replays, files, horizon), None, True
    if not binding and len(logs) == 1 and is_itf(logs[0]):
        raise UsageError(f"{traces[0]}: mutants are made of logs of events, not of states (ITF)")
    rules = load_binding(binding or find_binding(spec, traces))
    validation = Validation(model, rules, logs, instance)

    def searches() -> list[Validator]:
        cheap = LogValidator.of(validation, False)
        needs_thorough = cheap.search.rules.silent_rules or cheap.search.reorders
        return [cheap, LogValidator.of(validation, True)] if needs_thorough else [cheap]

    return Mutation(searches, files, horizon), rules.file, False
