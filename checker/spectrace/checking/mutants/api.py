"""`spectrace weaken`: which small changes of a spec does no property notice?"""

from __future__ import annotations

import time
from collections import Counter
from collections.abc import Callable, Iterable, Mapping
from contextlib import closing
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
from spectrace.checking.mutants.changes import KINDS, generate_mutants
from spectrace.core.instantiate.sizes import find_declaration
from spectrace.core.typed.instance import Instance
from spectrace.core.typed.model import Model
from spectrace.engines.results import Limits
from spectrace.language.settings import Size
from spectrace.loading.api import bind_within, model_of
from spectrace.report import text as report
from spectrace.sizing.exploring import reporting_unsupported

if TYPE_CHECKING:
    from spectrace.checking.mutants.trials import MutantOutcome
    from spectrace.engines.native.variants import VariantFindings

MAX_STATES = 100_000
VERDICTS = ("noticed", "unnoticed", "same", "undecided")
MAX_LISTED = 15  # changes listed in each section of the text
EXAMPLE_STEPS = 3  # only this many last steps of an example are shown


class Weakening(CommandResult):
    """The changes of a spec, and the result of each.

    verdict: "done", or "unknown" if a limit or Ctrl-C came before the last change (`stopped_by`).
    unnoticed: the changes that no property notices, first those that reach new states.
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

    @property
    def exit(self) -> int:
        return Exit.INTERRUPTED if self.stopped_by == "interrupt" else super().exit

    @property
    def unnoticed(self) -> list[MutantOutcome]:
        trials = [t for t in self.trials if t.verdict == "unnoticed"]
        return sorted(trials, key=lambda t: 0 if t.more else 1 if t.less else 2)

    @property
    def properties(self) -> dict[str, tuple[int, int]]:
        """For each property: how many changes it notices, and how many only it notices."""
        i = self.instance
        names = [
            p.name for kind in (i.properties, i.temporal, i.refinements, i.scenarios) for p in kind
        ]
        noticed = [t.by for t in self.trials if t.verdict == "noticed"]
        all_ = Counter(n for by in noticed for n in by)
        alone = Counter(by[0] for by in noticed if len(by) == 1)
        return {n: (all_[n], alone[n]) for n in dict.fromkeys([*names, *all_])}

    def _counts(self) -> dict[str, int]:
        return {v: sum(t.verdict == v for t in self.trials) for v in VERDICTS}

    def data(self) -> dict[str, Any]:
        source = self.instance.model.source.name
        return {
            "spec": self.instance.model.name,
            "file": source,
            "instance": self.instance.name,
            "verdict": self.verdict,
            "stopped_by": self.stopped_by,
            "seconds": round(self.total, 3),
            "changes": self.changes,
            "tried": len(self.trials),
            **self._counts(),
            "properties": [
                {"name": n, "notices": m, "alone": k} for n, (m, k) in self.properties.items()
            ],
            "unnoticed_changes": [_data(t, source) for t in self.unnoticed],
            "all_changes": [_data(t, source) for t in self.trials],
        }

    # text

    def lines(self) -> list[str]:
        i = self.instance
        n = self._counts()
        given = report.format_sizes(i)
        total = report.format_count(self.changes, "change")
        tried = f"{len(self.trials):,} of {total}" if self.stopped_by else total
        counts = (
            f"{n['noticed']:,} noticed by properties, {n['unnoticed']:,} unnoticed, "
            f"{n['same']:,} without any effect"
        )
        out = [
            f"{i.model.name} · {i.name}" + (f" ({given})" if given else ""),
            f"{tried}: {counts}; {self.total:.1f} s",
        ]
        out += [f"  stopped by {report.STOPS[self.stopped_by]}"] if self.stopped_by else []
        out += (
            [
                f"  {n['undecided']:,} undecided, as there are too many states (--max-states) or "
                "too large ones"
            ]
            if n["undecided"]
            else []
        )
        for title, found in (
            ("unnoticed, and the protocol can do more:", [t for t in self.unnoticed if t.more]),
            (
                "unnoticed, and it does less, or takes other steps:",
                [t for t in self.unnoticed if not t.more],
            ),
        ):
            out += (
                [
                    "",
                    title,
                    *(line for t in found[:MAX_LISTED] for line in _rows(t, i.model.source.name)),
                ]
                if found
                else []
            )
            out += (
                [f"  and {len(found) - MAX_LISTED:,} more, which --json lists"]
                if len(found) > MAX_LISTED
                else []
            )
        return [*out, "", "how many changes each property notices:", *self._properties()]

    def _properties(self) -> list[str]:
        wide = max(map(len, self.properties), default=0)
        return [
            f"  {n:{wide}} {m:5,}" + (f", {k:,} of them alone" if k else "")
            for n, (m, k) in self.properties.items()
        ]


def _rows(t: MutantOutcome, file: str) -> list[str]:
    edit = t.change.edit
    steps = report.format_count(len(t.steps), "step")
    last = "; ".join(["…"] * (len(t.steps) > EXAMPLE_STEPS) + t.steps[-EXAMPLE_STEPS:])
    example = [f"      new after {steps}: {last}"] if t.steps else []
    return [f"  {file}:{edit.span.line}  {t.change.where}: {edit.text}", *example]


def _data(t: MutantOutcome, file: str) -> dict[str, Any]:
    e = t.change.edit
    return {
        "file": file,
        "line": e.span.line,
        "column": e.span.column,
        "where": t.change.where,
        "kind": e.kind,
        "change": e.text,
        "verdict": t.verdict,
        "by": t.by,
        "more": t.more,
        "less": t.less,
        "steps": t.steps,
    }


@arguments.validate_arguments
def weaken(
    spec: str | Path | Model,
    instance: str | None = None,
    sizes: Mapping[str, Size] | None = None,
    *,
    kinds: Iterable[str] = tuple(KINDS),
    deadlock: bool = True,
    max_states: int | None = MAX_STATES,
    max_memory: int | None = None,
    time_limit: float | None = None,
    progress: Callable[[int, int, str], None] | None = None,
) -> Weakening:
    """Changes a spec in small ways, and lists the changes that no property notices.

        found = spectrace.weaken("two_phase_commit", kinds=["require"])
        for trial in found.unnoticed:
            print(trial.change.edit.span.line, trial.change.edit.text)

    The instance has to hold. kinds: any of "quorum", "durable", "require", "condition", "send",
    "assignment" and "comparison". max_states: the limit for each changed instance. max_memory is
    in bytes, time_limit in seconds, for all changes together. progress: is called with the number
    of changes tried, the number of all, and the text of the last one. Raises what `check` does,
    and Mistake if the instance does not hold.
    """
    from spectrace.checking.mutants.trials import MutantRunner

    started = time.perf_counter()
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
    todo = [
        c
        for c in generate_mutants(model, find_declaration(model, instance))
        if c.edit.kind in kinds
    ]
    done: list[MutantOutcome] = []
    stopped: str | None = None
    try:
        with (
            enforce_limits(end, memory_limit(max_memory)),
            interruptible(),
            reporting_unsupported(),
            closing(MutantRunner(bound, sizes or {}, deadlock, max_states, end)) as trials,
        ):
            _check_original(bound, trials.original)
            for change in todo:
                done.append(trials.run(change))
                if progress:
                    progress(len(done), len(todo), change.edit.text)
    except (TimeLimitExceeded, MemoryLimitExceeded) as why:
        stopped = why.kind
    except KeyboardInterrupt:
        stopped = "interrupt"
    return Weakening(bound, done, len(todo), stopped, time.perf_counter() - started)


def _check_original(instance: Instance, seen: VariantFindings) -> None:
    """Raises UsageError if the unchanged instance has a violation or too many states."""
    name = f"{instance.model.name} · {instance.name}"
    model = instance.model
    if seen.false:
        others = (d for n, d in model.instances.items() if n != instance.name)
        holding = next(
            (d.name for d in others if d.expect is None or d.expect.verdict == "holds"), None
        )
        hint = (
            f"take one that holds: -i {holding}"
            if holding
            else "weaken takes an instance that holds"
        )
        raise UsageError(
            f"{name} does not hold ({', '.join(seen.false)}), so no change can be noticed", hint
        )
    if seen.stopped == "bound":
        raise UsageError(
            f"{name} has no verdict, as its bound cuts steps that liveness may need",
            "take another instance with -i",
        )
    if seen.stopped:
        raise UsageError(
            f"{name} has more than {seen.states:,} states",
            "take a smaller instance with -i or -D, or --max-states",
        )
