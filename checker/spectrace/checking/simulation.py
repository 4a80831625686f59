"""`spectrace simulate`: random walks through an instance."""

from __future__ import annotations

import sys
import time
from collections.abc import Callable, Iterable, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, field, replace
from functools import partial
from pathlib import Path
from typing import Any, Literal, overload

import msgspec
from rich.text import Text

from spectrace.base import arguments
from spectrace.base.arguments import suggest_name
from spectrace.base.command_result import CommandResult, to_lines
from spectrace.base.deadline import (
    MemoryLimitExceeded,
    TimeLimitExceeded,
    enforce_limits,
    memory_limit,
)
from spectrace.base.errors import UnsupportedError, UsageError
from spectrace.base.spec_files import write
from spectrace.core.semantics.interpreter import State
from spectrace.core.typed.instance import Instance
from spectrace.core.typed.model import Model
from spectrace.engines.results import Limits, Result, Trace, Verdict
from spectrace.loading.api import bind_within
from spectrace.report import text as report
from spectrace.report.check import CheckReport
from spectrace.report.names import TraceNamer
from spectrace.report.trace import to_itf
from spectrace.sizing.exploring import reporting_unsupported
from spectrace.sizing.widening import explore_with_widening

# The JSON keys that are the same as for `check`.
SHARED_KEYS = (
    "spec",
    "file",
    "instance",
    "sizes",
    "property",
    "message",
    "place",
    "fired",
    "witnesses",
    "bound",
    "faults",
    "trace",
    "reason",
    "stopped_by",
)


INITIAL_SAMPLE = 1_000  # random initial states, where there are too many to list


class Walks(Sequence[Trace]):
    """A lazy sequence of traces: each is built on access."""

    def __init__(self, number: int, build: Callable[[int], Trace]) -> None:
        self._number = number
        self._build = build

    def __len__(self) -> int:
        return self._number

    @overload
    def __getitem__(self, at: int) -> Trace: ...
    @overload
    def __getitem__(self, at: slice) -> list[Trace]: ...
    def __getitem__(self, at: int | slice) -> Trace | list[Trace]:
        chosen = range(self._number)[at]
        return self._build(chosen) if isinstance(chosen, int) else [self._build(n) for n in chosen]

    def __eq__(self, other: object) -> bool:
        return isinstance(other, Sequence) and list(self) == list(other)

    __hash__ = None  # type: ignore[assignment]

    def __add__(self, other: Sequence[Trace]) -> list[Trace]:
        return [*self, *other]

    def __radd__(self, other: Sequence[Trace]) -> list[Trace]:
        return [*other, *self]

    def __reduce__(self) -> tuple[Any, ...]:
        """Copies and pickles as a plain list."""
        return list, (list(self),)


@dataclass
class Simulation(CommandResult):
    """The result of random walks.

    result: has the trace of the failing walk, or else the verdict "unknown". Its text, data and
        exit code are those of the simulation.
    traces: all walks, up to the failing one. Each is built on access.
    """

    seed: int
    result: Result
    traces: Sequence[Trace] = field(repr=False)
    report: CheckReport = field(kw_only=True, repr=False)
    files: list[str] = field(default_factory=list)

    @property
    def trace(self) -> Trace | None:
        """The failing walk, if there is one."""
        return self.result.trace

    @property
    def steps(self) -> int:
        """The steps of all walks."""
        return self.result.transitions

    @property
    def verdict(self) -> str:  # type: ignore[override]
        """The verdict of the failing walk, or "nothing_found"."""
        return self.result.verdict.value if self.wrong else "nothing_found"

    @property
    def wrong(self) -> bool:
        return self.result.verdict is not Verdict.UNKNOWN

    @property
    def exit(self) -> int:
        if self.wrong or self.result.stopped_by or self.result.message:
            return self.report.exit
        return 0

    def lines(self) -> list[str]:
        instance = self.report.instance
        result = self.result
        files = self.files
        summary = (
            f"{report.format_count(len(self.traces), 'random walk')}, "
            f"{report.format_count(self.steps, 'step')}, seed {self.seed}"
        )
        lines = [report.format_title(instance)]
        if self.wrong:
            lines += report.format_walk_failure(result, summary)
        else:
            lines += report.format_walk_success(summary, result, instance)
            if result.message:
                lines.append(Text(f"  {result.message}"))
        if files:
            last = f" … {files[-1]}" if len(files) > 1 else ""
            lines.append(Text(f"  wrote {files[0]}{last}"))
        if result.trace is not None:
            lines += [Text(""), *report.format_trace(instance, result.trace)]
        return to_lines(lines + self.report.explain().limit())

    def data(self) -> dict[str, Any]:
        common = self.report.data()
        return {
            "verdict": self.verdict,
            **{k: common[k] for k in SHARED_KEYS},
            "seed": self.seed,
            "traces": len(self.traces),
            "steps": self.steps,
            "depth": self.result.depth,
            "files": self.files,
            "seconds": self.total,
        }

    def draw(self, form: str = "html") -> str:
        from spectrace.report.diagrams.formats import render_diagram

        # The report's headline is that of an exhaustive search, which a walk is not.
        diagram = self.report.picture()
        diagram.claim = str(self.lines()[1])
        diagram.facts = [report.format_sizes(self.report.instance)]
        return render_diagram(diagram, form)

    def pictured(self) -> bool:
        return self.report.pictured()

    @arguments.validate_arguments
    def save(self, output: str | Path) -> list[str]:
        """Writes the walk with a violation, or else all walks, as ITF files.

        Returns their names.
        """
        output = Path(output)
        trace = self.result.trace
        selected = [trace] if trace is not None else self.traces
        is_single = len(selected) == 1 or str(output) == "-"
        files = [
            output if is_single else _add_number(output, n) for n in range(1, len(selected) + 1)
        ]
        for file, trace in zip(files, selected, strict=True):
            write(file, self._format_itf(trace))
        return [str(f) for f in files]

    def _format_itf(self, trace: Trace) -> str:
        data = to_itf(self.report.instance, trace, f"a random walk, seed {self.seed}")
        return msgspec.json.format(msgspec.json.encode(data), indent=1).decode() + "\n"


def _add_number(path: Path, n: int) -> Path:
    """`walk.itf.json` → `walk-3.itf.json`"""
    stem, dot, end = path.name.partition(".")
    # `write` reports that this is a folder
    return path.with_name(f"{stem}-{n}{dot}{end}") if path.name else path


@arguments.validate_arguments
def simulate(
    spec: str | Path | Model | Instance,
    instance: str | None = None,
    sizes: Mapping[str, int | bool | str] | None = None,
    *,
    traces: int = 100,
    depth: int = 50,
    seed: int | None = None,
    deadlock: bool = True,
    max_memory: int | None = None,
    time_limit: float | None = None,
    limits: Limits | None = None,
    faults: str | Sequence[str] = "",
    weights: Mapping[str, float] | None = None,
    engine: Literal["native", "python"] = "native",
) -> Simulation:
    """Walks through an instance at random: `traces` walks of at most `depth` steps.

        walks = spectrace.simulate("two_phase_commit", traces=5, seed=1)
        assert walks.verdict == "nothing_found" and len(walks.traces) == 5

    The same seed gives the same walks. Each step first chooses an action among those that can
    change the state, then one of its steps.

    - max_memory: A limit in bytes.
    - time_limit: A limit in seconds. Both may be given in `limits` instead.
    - faults: As for `check`.
    - weights: The relative probabilities of actions, by name; the default is 1. For example,
      {"Timeout": 0.1} makes time-outs rare.
    - engine: "python" is the slow reference interpreter. "native" falls back to it for instances
      that machine code cannot represent.

    Raises what `bind` does, and TimeLimitExceeded or MemoryLimitExceeded if a limit is hit before
    the first step.
    """
    arguments.check_numbers(0, traces=traces, depth=depth, max_memory=max_memory)
    limits = limits or Limits()
    if max_memory is not None:
        limits = replace(limits, max_memory=max_memory)
    if time_limit is not None:
        limits = replace(limits, time_limit=time_limit)
    bound, remaining = bind_within(spec, instance, sizes, limits, faults)
    seed = arguments.choose_seed(seed)
    action_weights = _validate_weights(bound, weights or {})
    batches: list[WalkBatch] = []

    def walk(instance: Instance, remaining: Limits, _: bool) -> Result:
        batches.append(
            _walk_batch(instance, traces, depth, seed, deadlock, remaining, action_weights, engine)
        )
        return batches[-1].result

    bound, _ = explore_with_widening(bound, remaining, walk)
    last_batch = batches[-1]
    namer = TraceNamer(bound)
    result = last_batch.result.with_(trace=namer.trace(last_batch.result.trace), exhaustive=False)
    could_not_start = traces > 0 and not last_batch.traces
    if could_not_start and result.verdict is Verdict.UNKNOWN and not result.stopped_by:
        result.message = "there is no initial state to begin a walk in"
    walks = Walks(len(last_batch.traces), lambda n: namer.trace(last_batch.traces[n]))
    simulation = partial(
        Simulation, seed, traces=walks, report=CheckReport(bound, result, deadlock)
    )
    return simulation(result.with_(reporter=simulation))


def _validate_weights(instance: Instance, weights: Mapping[str, float]) -> dict[str, float]:
    """Validates the weights of actions. Raises UsageError."""
    actions = {a.name for a in instance.actions}
    for name, weight in weights.items():
        if name not in actions:
            raise UsageError(
                f"{instance.model.name} has no action `{name}`",
                suggest_name(name, actions) or f"it has {', '.join(sorted(actions))}",
            )
        if not 0 <= weight <= sys.float_info.max:
            raise UsageError(
                f"the weight of {name} is {weight!r}",
                "it must be 0 or more; the default is 1",
            )
    return dict(weights)


@dataclass
class WalkBatch:
    """The result and the traces of a batch of walks."""

    result: Result
    traces: Sequence[Trace]


def _walk_batch(
    instance: Instance,
    number: int,
    depth: int,
    seed: int,
    deadlock: bool,
    limits: Limits,
    weights: dict[str, float],
    engine: str,
) -> WalkBatch:
    """Walks with the given engine, or in Python if the native one cannot represent the instance."""
    from spectrace.engines.python.walk import ReferenceWalker, run_walks

    if engine == "native":
        from spectrace.engines.native.random_walks import NativeWalker

        def sample_initial() -> list[State]:
            return ReferenceWalker(instance, seed, deadlock).some_initial(INITIAL_SAMPLE)

        with suppress(UnsupportedError), reporting_unsupported():
            native = NativeWalker(instance, seed, depth, deadlock, weights, sample_initial)
            result, walked = native.explore(number, limits)
            return WalkBatch(result, Walks(walked, native.walk))
    result = Result(Verdict.UNKNOWN, engine="python")
    walk_traces: list[Trace] = []
    end = None if limits.time_limit is None else time.perf_counter() + limits.time_limit
    try:
        with enforce_limits(end, memory_limit(limits.max_memory)):
            walker = ReferenceWalker(instance, seed, deadlock, weights)
            walk_traces = run_walks(walker, number, depth, result)
    except KeyboardInterrupt:
        result.stopped_by = "interrupt"
    except (TimeLimitExceeded, MemoryLimitExceeded) as limit:
        result.stopped_by = limit.kind
    return WalkBatch(result, walk_traces)


def parse_weights(items: Iterable[str]) -> dict[str, float]:
    """The values of --weight. Raises UsageError."""
    weights = {}
    for item in items:
        name, _, text = item.rpartition("=")
        try:
            weights[name.strip()] = float(text)
        except ValueError:
            raise UsageError(
                f"--weight {item}: it takes ACTION=W", "for example --weight Timeout=0.1"
            ) from None
    return weights
