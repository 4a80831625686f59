"""Checks every instance of specs against what it expects, for `spectrace test` and for pytest.

An instance without `expect` should hold. `states` and `transitions` are counted without symmetry,
`orbits` with it, so an instance may be explored twice. An instance that reaches the time or memory
limit neither passes nor fails: it is unknown.
"""

from __future__ import annotations

import time
from collections.abc import Callable, Iterable, Iterator
from dataclasses import dataclass, field, replace
from typing import TYPE_CHECKING, Any

from spectrace.base.deadline import (
    MemoryLimitExceeded,
    TimeLimitExceeded,
    enforce_limits,
    memory_limit,
    seconds_left,
)
from spectrace.base.errors import AuditError, Diagnostic, SpecErrors, UsageError
from spectrace.base.thread_stack import with_deep_stack
from spectrace.checking.api import explore
from spectrace.engines.results import Limits, Progress, Result, Verdict
from spectrace.models.loading.api import bind, load
from spectrace.report import text as report
from spectrace.report.expectations import find_mismatches, verdict_of
from spectrace.report.failures import failure_from
from spectrace.report.search import SearchReport
from spectrace.report.spec import SpecReport
from spectrace.spec.typed.instance import Instance
from spectrace.spec.typed.model import Expect, InstanceDecl, Model

if TYPE_CHECKING:
    from spectrace.checking.distributed.calls import CallFailure

ProgressCallback = Callable[[Progress], None]
MIN_STATES_TO_REDUCE = 1 << 18  # from this many states on, `reduce` pays off
NOT_IN_JSON = ("interrupted", "refuted", "diagnostics", "steps")  # fields of a Case


@dataclass
class Case:
    """The result of testing one instance."""

    spec: str
    instance: str
    """Empty if the spec does not load."""
    status: str = "ok"
    """One of "ok", "FAIL", "unknown" and "skipped"."""
    expected: str = ""
    """The expected verdict, as text."""
    found: str = ""
    """The actual verdict, as text."""
    problems: list[str] = field(default_factory=list)
    """Why the status is not "ok"."""
    states: int = 0
    """The number of states without symmetry; 0 if they were not counted."""
    orbits: int | None = None
    """The number of states with symmetry."""
    transitions: int = 0
    seconds: float = 0.0
    cut: int = 0
    """The number of transitions that the bound left out."""
    faults: list[str] = field(default_factory=list)
    bound: str | None = None
    file: str = ""
    """With `line`, the location to report."""
    line: int | None = None
    counterexample: list[str] = field(default_factory=list)
    """Its text and explanation, if the result is unexpected."""
    interrupted: bool = False
    diagnostics: list[Diagnostic] = field(default_factory=list)
    """The errors of a spec that does not load."""
    steps: list[tuple[str, int | None]] = field(default_factory=list)
    """The label of each step of the counterexample, with the line of its action."""
    view: str | None = None
    refuted: bool = False
    """Does the audit contradict the search?"""

    @property
    def title(self) -> str:
        return f"{self.spec} · {self.instance}" if self.instance else self.spec

    @property
    def text(self) -> str:
        """The problems, and the counterexample."""
        lines = list(self.problems)
        if self.counterexample:
            lines += ["", *self.counterexample]
        return "\n".join(lines)

    def data(self) -> dict[str, Any]:
        return {n: getattr(self, n) for n in self.__dataclass_fields__ if n not in NOT_IN_JSON}


def run_cases(
    specs: Iterable[str],
    slow: bool = False,
    threads: int = 1,
    progress: ProgressCallback | None = None,
    limits: Limits | None = None,
    ray: str | None = None,
) -> Iterator[Case]:
    """Checks every instance of the specs, in order. A spec with errors is one failing case.

    ray: the address of a cluster that checks several instances at a time.
    """
    limits = limits or Limits()
    if ray is not None:
        yield from _run_remotely(list(_load_instances(specs, limits)), slow, threads, limits, ray)
        return
    for item in _load_instances(specs, limits):
        if isinstance(item, Case):
            yield item
        else:
            yield run_case(*item, slow, threads, progress, limits)


def _load_instances(
    specs: Iterable[str], limits: Limits
) -> Iterator[Case | tuple[Model, InstanceDecl]]:
    """All instances, and cases for specs that cannot be read."""
    for spec in specs:
        model = load_for_test(spec, limits)
        if isinstance(model, Case):
            yield model
        else:
            yield from ((model, decl) for decl in model.instances.values())


def _run_remotely(
    items: list[Case | tuple[Model, InstanceDecl]],
    slow: bool,
    threads: int,
    limits: Limits,
    ray: str,
) -> Iterator[Case]:
    from spectrace.checking.distributed.calls import CallFailure, CallPool, RemoteCall
    from spectrace.checking.distributed.cluster import connect
    from spectrace.checking.distributed.serialization import serialize

    with connect(ray, threads) as cluster:
        finished: dict[int, Case] = {}
        uploaded: dict[int, Any] = {}  # the reference to each model, by its id
        calls = []
        for index, item in enumerate(items):
            if isinstance(item, Case):
                finished[index] = item
                continue
            model, decl = item
            if id(model) not in uploaded:
                uploaded[id(model)] = cluster.ray.put(serialize(model))
            args = (uploaded[id(model)], decl.name, slow, threads, limits)
            calls.append(RemoteCall(index, _run_serialized, args, limits.time_limit))
        results = CallPool(cluster, max(1, cluster.threads // threads)).results(calls)
        for next_index in range(len(items)):
            while next_index not in finished:
                index, result = next(results)
                if isinstance(result, CallFailure):
                    result = _failed_case(items[index], result)
                finished[index] = result
            yield finished.pop(next_index)


@with_deep_stack
def _run_serialized(model: bytes, instance: str, slow: bool, threads: int, limits: Limits) -> Case:
    from spectrace.checking.distributed.serialization import deserialize

    loaded: Model = deserialize(model)
    return run_case(loaded, loaded.instances[instance], slow, threads, None, limits)


def _failed_case(item: Any, failure: CallFailure) -> Case:
    """The case for a remote check that timed out or failed."""
    model, decl = item
    return Case(
        model.name,
        decl.name,
        "unknown" if failure.late else "FAIL",
        found="unknown" if failure.late else "",
        problems=[failure.why],
        seconds=failure.seconds,
        file=model.source.name,
    )


def load_for_test(spec: str, limits: Limits) -> Model | Case:
    """The model of a spec.

    If it has errors or no instances, or a limit is reached, a case that reports this.
    """
    file = "" if spec == "-" else spec
    try:
        with enforce_limits(_deadline(limits), memory_limit(limits.max_memory)):
            model = load(spec)
    except (TimeLimitExceeded, MemoryLimitExceeded) as error:
        return Case(
            spec, "", "unknown", found="unknown", problems=[failure_from(error).message], file=file
        )
    except SpecErrors as error:
        diagnostics = error.diagnostics
        first = error.diagnostics[0]
        problems = [f"{d.source.name}:{d.span.line}: {d.message}" for d in diagnostics]
        return Case(
            spec,
            "",
            "FAIL",
            problems=problems,
            file=first.source.name,
            line=first.span.line,
            diagnostics=diagnostics,
        )
    except UsageError as error:
        return Case(spec, "", "FAIL", problems=[error.text], file=file)
    except Exception as error:  # the other specs are still tested
        return Case(spec, "", "FAIL", problems=[failure_from(error).message], file=file)
    if not model.instances:
        return Case(
            model.name,
            "",
            "FAIL",
            problems=["it has no instance to check"],
            file=model.source.name,
            line=1,
        )
    return model


def run_case(
    model: Model,
    decl: InstanceDecl,
    slow: bool = False,
    threads: int = 1,
    progress: ProgressCallback | None = None,
    limits: Limits | None = None,
) -> Case:
    """Checks one instance. slow: also if it is marked slow."""
    expect = decl.expect or Expect("holds")
    span = (decl.expect.span if decl.expect else None) or decl.span
    case = Case(
        model.name,
        decl.name,
        expected=format_expectation(expect),
        file=model.source.name,
        line=span.line if span else None,
    )
    if decl.slow and not slow:
        case.status = "skipped"
        return case
    limits = limits or Limits()
    started = time.perf_counter()
    end = _deadline(limits)
    try:
        with enforce_limits(end, memory_limit(limits.max_memory)):
            instance = bind(model, decl.name)
        case.faults = report.format_faults(instance)
        case.bound = report.format_bound(instance)
        case.view = report.format_view(instance)
        for symmetry in symmetry_settings(expect, instance):
            remaining = limits if end is None else replace(limits, time_limit=seconds_left(end))
            result = _explore_for_test(instance, expect, remaining, symmetry, threads, progress)
            record_result(case, expect, SpecReport(instance, result))
            if case.interrupted or case.status == "unknown":
                break
    except (TimeLimitExceeded, MemoryLimitExceeded) as error:
        if case.status != "FAIL":
            case.status = "unknown"
            case.found = "unknown"
            case.problems = [failure_from(error).message]
    except Exception as error:  # the other instances are still tested
        record_error(case, error)
    case.seconds = time.perf_counter() - started
    return case


def _explore_for_test(
    instance: Instance,
    expect: Expect,
    limits: Limits,
    symmetry: bool,
    threads: int,
    progress: ProgressCallback | None,
) -> Result:
    """Explores an instance. A large search restarts with `reduce`, unless its counts matter."""
    end = _deadline(limits)
    if (
        instance.view
        or expect.counts.keys() - {"length"}
        or (limits.max_states or MIN_STATES_TO_REDUCE) < MIN_STATES_TO_REDUCE
    ):
        return explore(instance, limits, symmetry=symmetry, threads=threads, progress=progress)
    first_try = explore(
        instance,
        replace(limits, max_states=MIN_STATES_TO_REDUCE),
        symmetry=symmetry,
        threads=threads,
        progress=progress,
    )
    if first_try.stopped_by != "states" or limits.max_states == MIN_STATES_TO_REDUCE:
        return first_try
    remaining = limits if end is None else replace(limits, time_limit=seconds_left(end))
    return explore(
        instance, remaining, symmetry=symmetry, reduce=True, threads=threads, progress=progress
    )


def format_expectation(expect: Expect) -> str:
    return f"{expect.verdict} {expect.property}" if expect.property else expect.verdict


def _deadline(limits: Limits) -> float | None:
    return None if limits.time_limit is None else time.perf_counter() + limits.time_limit


def symmetry_settings(expect: Expect, instance: Instance) -> list[bool]:
    """One item for each exploration that the expected counts need: whether it uses symmetry."""
    needs_plain_counts = bool(expect.counts.keys() & {"states", "transitions"})
    if not needs_plain_counts:
        return [True]
    return [False, True] if "orbits" in expect.counts else [False]


def record_result(case: Case, expect: Expect, checked: SearchReport) -> None:
    """Compares the result of a search with what is expected."""
    result = checked.result
    case.found = verdict_of(result)
    case.cut = result.cut
    if result.reduced:
        case.orbits = None
    elif result.symmetry:
        case.orbits = result.distinct_states
    else:
        case.states = result.distinct_states
        case.transitions = result.transitions
    if (
        result.verdict is Verdict.UNKNOWN
        and result.stopped_by in ("time", "memory")
        and not case.problems
    ):
        case.status = "unknown"
        case.problems = [report.format_unknown(result, checked.format_states())]
        return
    case.problems += [p for p in find_mismatches(expect, result) if p not in case.problems]
    if result.verdict is Verdict.UNKNOWN and result.stopped_by is None:
        case.problems.append(report.format_unknown(result, checked.format_states()))
    if result.stopped_by == "interrupt":
        case.interrupted = True
    if case.problems:
        case.status = "FAIL"
        _explain(case, checked)


def _explain(case: Case, checked: SearchReport) -> None:
    """Records the counterexample, and the line of the violated property."""
    result = checked.result
    file, line = checked.locate()
    if line and (result.place or (result.property and case.found != case.expected)):
        case.file = file
        case.line = line
    if result.trace is not None and not case.counterexample:
        case.counterexample = [x.plain.rstrip() for x in (*checked.behaviour(), *checked.why())]
        case.steps = checked.list_steps()


def record_error(case: Case, error: Exception) -> None:
    """Records an error that has prevented a result."""
    failure = failure_from(error)
    case.status = "FAIL"
    case.refuted = isinstance(error, AuditError)
    summary, *case.counterexample = failure.message.splitlines()
    case.problems = [f"{failure.place}: {summary}" if failure.place else summary]
    if isinstance(error, SpecErrors):
        case.diagnostics = error.diagnostics
        case.problems = [f"{d.source.name}:{d.span.line}: {d.message}" for d in error.diagnostics]
        case.file = error.diagnostics[0].source.name
        case.line = error.diagnostics[0].span.line


__all__ = ["Case", "load_for_test", "run_case", "run_cases", "symmetry_settings"]
