"""`spectrace mutate`: which small changes of a log does validation notice?"""

from __future__ import annotations

import time
from collections.abc import Iterable, Sequence
from pathlib import Path
from typing import Any

from spectrace.base import arguments
from spectrace.base.arguments import suggest_name
from spectrace.base.command_result import CommandResult
from spectrace.base.errors import UsageError
from spectrace.conformance.api.validate import cut, name_of
from spectrace.conformance.events.binding import load_binding
from spectrace.conformance.logs.lines import Log, LogLine
from spectrace.conformance.mutation.mutants import KINDS, Sampler
from spectrace.conformance.mutation.mutate import (
    NEAR_EVENTS,
    MutantOutcome,
    Mutation,
    Score,
    group_scores,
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

# maximum rows of fields, and of examples
MAX_FIELDS = 15
MAX_EXAMPLES = 12


class Scores(CommandResult):
    """How many changes of the logs were noticed, by kind, event and field."""

    verdict = "done"

    def __init__(
        self,
        spec: str,
        traces: list[str],
        binding: str | None,
        seed: int,
        lines: int,
        seconds: float,
    ) -> None:
        self.spec = spec
        self.traces = traces
        self.binding = binding
        self.seed = seed
        self.count = lines
        self.seconds = seconds
        self.outcomes: list[MutantOutcome] = []

    def _fields(self) -> dict[tuple[str, str], Score]:
        changed = (o for o in self.outcomes if o.mutant.kind == "field")
        return group_scores(changed, lambda o: (o.title, o.mutant.field))

    def data(self) -> dict[str, Any]:
        kinds = group_scores(self.outcomes, lambda o: o.mutant.kind)
        events = group_scores(self.outcomes, lambda o: o.title)
        fields = self._fields()
        return {
            "spec": self.spec,
            "traces": self.traces,
            "binding": self.binding,
            "verdict": self.verdict,
            "seed": self.seed,
            "lines": self.count,
            "seconds": round(self.total or self.seconds, 3),
            "all": _total(self.outcomes).data(),
            "kinds": {k: s.data() for k, s in kinds.items()},
            "events": {k: s.data() for k, s in events.items()},
            "fields": [{"event": e, "field": f, **s.data()} for (e, f), s in fields.items()],
            "accepted": [o.data() for o in self.outcomes if o.is_ != "rejected"],
            "farthest": [o.data() for o in self._farthest()],
        }

    def _farthest(self) -> list[MutantOutcome]:
        far = [o for o in self.outcomes if o.is_ == "rejected" and o.distance > NEAR_EVENTS]
        return sorted(far, key=lambda o: -o.distance)[:MAX_EXAMPLES]

    # ── text ──

    def lines(self) -> list[str]:
        whole = _total(self.outcomes)
        rate = f", {whole.all / self.seconds:,.0f} mutants/s" if self.seconds > 0.01 else ""
        out = [
            f"{self.spec}, {', '.join(self.traces)}: {_percent(whole.rejected, whole.different)} "
            f"of {whole.different:,} mutants "
            f"that are not equivalent are rejected",
            f"  {whole.rejected:,} of {whole.all:,} in all; {self.count:,} lines, "
            f"seed {self.seed}, {self.seconds:.1f} s{rate}",
            "",
            f"  {'':12}{'mutants':>9}{'rejected':>10}{'at it':>8}{f'within {NEAR_EVENTS}':>10}"
            f"{'same':>7}{'explained':>11}{'unread':>8}",
        ]
        out += [_row(k, s) for k, s in group_scores(self.outcomes, lambda o: o.mutant.kind).items()]
        weak = sorted(
            ((s.rejected / s.all, k, s) for k, s in self._fields().items() if s.rejected < s.all),
            key=lambda x: x[:2],
        )
        if weak:
            wide = max(len(f"{e}: {f}") for _, (e, f), _ in weak[:MAX_FIELDS])
            out += ["", "fields whose changes are noticed least:"]
            out += [f"  {f'{e}: {f}':{wide}}  {_summary(s)}" for _, (e, f), s in weak[:MAX_FIELDS]]
        return [cut(x) for x in out + self._examples()]

    def _examples(self) -> list[str]:
        accepted = [o for o in self.outcomes if o.is_ != "rejected" and o.mutant.kind == "field"]
        out: list[str] = []
        for title, found in (
            ("accepted, for example:", _one_for_each_field(accepted)),
            ("rejected far from the change:", self._farthest()),
        ):
            out += ["", title, *(f"  {_example(o)}" for o in found)] if found else []
        return out


def _total(outcomes: Iterable[MutantOutcome]) -> Score:
    return group_scores(outcomes, lambda _: None).get(None) or Score()


def _percent(part: int, whole: int) -> str:
    return f"{100 * part / whole:.1f}%" if whole else "none"


def _row(kind: str, s: Score) -> str:
    at, near = (_percent(s.within(n), s.rejected) for n in (0, NEAR_EVENTS))
    same, explained, unread = (s.counts[x] for x in ("same", "explained", "unread"))
    return (
        "  "
        f"{kind:12}{s.all:9,}{_percent(s.rejected, s.all):>10}{at:>8}{near:>10}{same:7,}{explained:11,}{unread:8,}"
    )


def _summary(s: Score) -> str:
    rest = ", ".join(
        f"{s.counts[x]:,} {x}"
        for x in ("explained", "same", "unread", "inconclusive")
        if s.counts[x]
    )
    return f"{s.rejected:,} of {s.all:,} rejected, {rest}"


def _one_for_each_field(outcomes: list[MutantOutcome]) -> list[MutantOutcome]:
    """One outcome for each field, at most MAX_EXAMPLES."""
    first = {(o.title, o.mutant.field): o for o in reversed(outcomes)}
    return sorted(first.values(), key=lambda o: (o.mutant.file, o.mutant.at))[:MAX_EXAMPLES]


def _example(o: MutantOutcome) -> str:
    import msgspec

    m = o.mutant
    what = m.kind
    if m.kind == "field":
        old, new = (msgspec.json.encode(x).decode() for x in (m.old, m.new))
        what = f"`{m.field}` {old} → {new}"
    return f"{o.place} ({o.title}): {what}: " + (
        f"rejected at {o.at}" if o.is_ == "rejected" else o.is_
    )


# ── the library function ──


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

    kinds: any of "field" (another value), "drop", "duplicate" and "swap".  limit: the most changes
    of each kind.  horizon: a change counts as accepted if this many events after it are explained.
    Raises what `validate` does, and Mistake if the log is rejected.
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
        mutation, used, record = _mutation(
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


def _mutation(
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
        raise UsageError(f"{', '.join(traces)}: there are no lines in it")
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
