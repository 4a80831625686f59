"""Checks every instance of specs against what it expects, for `spectrace test` and for pytest.

An instance without `expect` should hold. `states` and `transitions` are counted without symmetry,
`orbits` with it, so an instance may be explored twice. An instance that reaches the time or memory
limit is neither ok nor wrong: it is unknown.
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
from spectrace.core.typed.instance import Instance
from spectrace.core.typed.model import Expect, InstanceDecl, Model
from spectrace.engines.results import Limits, Progress, Result, Verdict
from spectrace.loading.api import bind, load
from spectrace.report import text as report
from spectrace.report.check import CheckReport
from spectrace.report.display import Display
from spectrace.report.expectations import find_mismatches, verdict_of
from spectrace.report.failures import failure_from
from spectrace.report.named_values import strip_names

if TYPE_CHECKING:
    from spectrace.checking.distributed.calls import CallFailure

ProgressCallback = Callable[[Progress], None]
MIN_STATES_TO_REDUCE = 1 << 18  # from this many states on, `reduce` pays off
NOT_IN_JSON = ("interrupted", "refuted", "diagnostics", "steps")  # fields of a Case


@dataclass
class Case:
    """The result of one instance. status: "ok" | "FAIL" | "unknown" | "skipped".

    expected, found: the verdicts, as text. cut: how many transitions the bound left out. file,
    line: the location to report. counterexample: its text and explanation, if the result is
    unexpected. steps: the label of each step of the counterexample, with the line of the action.
    diagnostics: the errors of a spec that does not load; `instance` is then empty.
    """

    spec: str
    instance: str
    status: str = "ok"
    expected: str = ""
    found: str = ""
    problems: list[str] = field(default_factory=list)
    states: int = 0
    orbits: int | None = None
    transitions: int = 0
    seconds: float = 0.0
    cut: int = 0
    faults: list[str] = field(default_factory=list)
    bound: str | None = None
    file: str = ""
    line: int | None = None
    counterexample: list[str] = field(default_factory=list)
    interrupted: bool = False
    diagnostics: list[Diagnostic] = field(default_factory=list)
    steps: list[tuple[str, int | None]] = field(default_factory=list)
    view: str | None = None
    refuted: bool = False  # the audit contradicts the search

    @property
    def title(self) -> str:
        return f"{self.spec} · {self.instance}" if self.instance else self.spec

    @property
    def text(self) -> str:
        """The problems, and the counterexample."""
        return "\n".join(
            [*self.problems, *([""] if self.counterexample else []), *self.counterexample]
        )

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
    """Checks every instance of the specs, in their order. A spec with errors is one case that
    fails. ray: the address of a cluster where instances are checked at the same time.
    """
    limits = limits or Limits()
    if ray is not None:
        yield from _remote_cases(list(_instances(specs, limits)), slow, threads, limits, ray)
        return
    for item in _instances(specs, limits):
        yield (item if isinstance(item, Case) else run_case(*item, slow, threads, progress, limits))


def _instances(specs: Iterable[str], limits: Limits) -> Iterator[Case | tuple[Model, InstanceDecl]]:
    """All instances, and cases for specs that cannot be read."""
    for spec in specs:
        model = load_for_test(spec, limits)
        if isinstance(model, Case):
            yield model
        else:
            yield from ((model, decl) for decl in model.instances.values())


def _remote_cases(
    found: list[Case | tuple[Model, InstanceDecl]],
    slow: bool,
    threads: int,
    limits: Limits,
    ray: str,
) -> Iterator[Case]:
    from spectrace.checking.distributed.calls import CallFailure, CallPool, RemoteCall
    from spectrace.checking.distributed.cluster import connect
    from spectrace.checking.distributed.serialization import serialize

    with connect(ray, threads) as cluster:
        done = {n: one for n, one in enumerate(found) if isinstance(one, Case)}
        models = {id(one[0]): one[0] for one in found if not isinstance(one, Case)}
        sent = {key: cluster.ray.put(serialize(model)) for key, model in models.items()}
        asked = [
            RemoteCall(
                n,
                _remote_case,
                (sent[id(one[0])], one[1].name, slow, threads, limits),
                limits.time_limit,
            )
            for n, one in enumerate(found)
            if not isinstance(one, Case)
        ]
        results = CallPool(cluster, max(1, cluster.threads // threads)).results(asked)
        next_to_yield = 0
        while next_to_yield < len(found):
            if next_to_yield not in done:
                n, answer = next(results)
                done[n] = (
                    _failed_case(found[n], answer) if isinstance(answer, CallFailure) else answer
                )
                continue
            yield done.pop(next_to_yield)
            next_to_yield += 1


@with_deep_stack
def _remote_case(model: bytes, instance: str, slow: bool, threads: int, limits: Limits) -> Case:
    from spectrace.checking.distributed.serialization import deserialize

    loaded: Model = deserialize(model)
    return run_case(loaded, loaded.instances[instance], slow, threads, None, limits)


def _failed_case(asked: Any, why: CallFailure) -> Case:
    """The case for a remote check that timed out or failed."""
    model, decl = asked
    status, verdict = ("unknown", "unknown") if why.late else ("FAIL", "")
    return Case(
        model.name,
        decl.name,
        status,
        found=verdict,
        problems=[why.why],
        seconds=why.seconds,
        file=model.source.name,
    )


def load_for_test(spec: str, limits: Limits) -> Model | Case:
    """The model of a spec.

    If it has errors or no instances, or a limit is reached, a case that reports this.
    """
    file = "" if spec == "-" else spec
    try:
        with enforce_limits(_end(limits), memory_limit(limits.max_memory)):
            model = load(spec)
    except (TimeLimitExceeded, MemoryLimitExceeded) as why:
        return Case(
            spec, "", "unknown", found="unknown", problems=[failure_from(why).message], file=file
        )
    except SpecErrors as why:
        diagnostics = why.diagnostics
        first = why.diagnostics[0]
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
    except UsageError as why:
        return Case(spec, "", "FAIL", problems=[why.text], file=file)
    except Exception as why:  # the other specs are still tested
        return Case(spec, "", "FAIL", problems=[failure_from(why).message], file=file)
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
        expected=_expectation_text(expect),
        file=model.source.name,
        line=span.line if span else None,
    )
    if decl.slow and not slow:
        case.status = "skipped"
        return case
    limits = limits or Limits()
    started = time.perf_counter()
    end = _end(limits)
    try:
        with enforce_limits(end, memory_limit(limits.max_memory)):
            instance = bind(model, decl.name)
        case.faults, case.bound, case.view = (
            report.format_faults(instance),
            report.format_bound(instance),
            report.format_view(instance),
        )
        for symmetry in symmetry_settings(expect, instance):
            rest = limits if end is None else replace(limits, time_limit=seconds_left(end))
            result = _explore_for_test(instance, expect, rest, symmetry, threads, progress)
            _record_result(case, expect, instance, result)
            if case.interrupted or case.status == "unknown":
                break
    except (TimeLimitExceeded, MemoryLimitExceeded) as why:
        if case.status != "FAIL":
            case.status = "unknown"
            case.found = "unknown"
            case.problems = [failure_from(why).message]
    except AuditError as error:
        summary, *case.counterexample = error.text.splitlines()
        case.status = "FAIL"
        case.problems = [summary]
        case.refuted = True
    except Exception as why:  # the other instances are still tested
        case.status = "FAIL"
        case.problems = [failure_from(why).message]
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
    """Explores an instance. A large search is restarted with `reduce`, unless there is a view or
    counts of the graph are expected.
    """
    end = _end(limits)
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
    rest = limits if end is None else replace(limits, time_limit=seconds_left(end))
    return explore(
        instance, rest, symmetry=symmetry, reduce=True, threads=threads, progress=progress
    )


def _expectation_text(e: Expect) -> str:
    return f"{e.verdict} {e.property}" if e.property else e.verdict


def _end(limits: Limits) -> float | None:
    return None if limits.time_limit is None else time.perf_counter() + limits.time_limit


def symmetry_settings(e: Expect, instance: Instance) -> list[bool]:
    """One item for each exploration that the expected counts need: whether it uses symmetry."""
    plain = bool(e.counts.keys() & {"states", "transitions"})
    return [False] * plain + [True] * ("orbits" in e.counts or not plain)


def _record_result(case: Case, expect: Expect, instance: Instance, r: Result) -> None:
    case.found = verdict_of(r)
    case.cut = r.cut
    if r.reduced:
        case.orbits = None
    elif r.symmetry:
        case.orbits = r.distinct_states
    else:
        case.states = r.distinct_states
        case.transitions = r.transitions
    if r.verdict is Verdict.UNKNOWN and r.stopped_by in ("time", "memory") and not case.problems:
        case.status = "unknown"
        case.problems = [report.format_unknown(instance, r)]
        return
    case.problems += [p for p in find_mismatches(expect, r) if p not in case.problems]
    if r.verdict is Verdict.UNKNOWN and r.stopped_by is None:
        case.problems.append(report.format_unknown(instance, r))
    if r.stopped_by == "interrupt":
        case.interrupted = True
    if case.problems:
        case.status = "FAIL"
        _explain(case, instance, r)


def _explain(case: Case, instance: Instance, r: Result) -> None:
    """Records the counterexample, and the line of the violated property."""
    model = instance.model
    if r.property and case.found != case.expected:
        lines = {
            p.name: p.span.line
            for ps in (model.properties, model.temporal, model.refinements, model.scenarios)
            for p in ps
            if p.span
        }
        case.line = lines.get(r.property, case.line)
    if r.place and r.place.startswith(f"{model.source.name}:"):
        case.line = int(r.place.rsplit(":", 1)[1])
    if r.trace is None or case.counterexample:
        return
    trace = strip_names(r.trace)
    explained = CheckReport(instance, r).explain()
    case.counterexample = [
        line.plain.rstrip() for line in (*report.format_trace(instance, trace), *explained.why())
    ]
    display = Display(instance)
    at = {(a.process, a.name): a.span.line for a in instance.actions if a.span}
    case.steps = [
        (display.label(step, before), at.get((step.process, step.action)))
        for step, before in zip(trace.steps, trace.states, strict=False)
    ]


__all__ = ["Case", "load_for_test", "run_case", "run_cases", "symmetry_settings"]
