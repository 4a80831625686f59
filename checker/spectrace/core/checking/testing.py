"""Checks every instance of specs against what it expects, for `spectrace test` and for pytest.

An instance may state the verdict and the counts of its search:

    instance three: RM = 3
        expect holds
        states 288 by "TLC on TwoPhase.tla"
        orbits 80 by "TLC with SYMMETRY"

For TLA+, each configuration is an instance. The outcome of each is a `Case`.

An instance without `expect` should hold. `states` and `transitions` are counted without symmetry,
`orbits` with it, so an instance may be explored twice. An instance that reaches the time or memory
limit neither passes nor fails: it is unknown.

`reduce` merges states with equal futures, which keeps the verdict but changes the counts.
"""

from __future__ import annotations

import math
from collections.abc import Callable, Iterable, Iterator
from dataclasses import replace
from typing import TYPE_CHECKING, Any

from spectrace.core.base import hooks
from spectrace.core.base.deadline import MemoryLimitExceeded, TimeLimitExceeded, seconds_left
from spectrace.core.base.errors import AuditError, SpecErrors, UsageError
from spectrace.core.base.exits import StopCause
from spectrace.core.base.not_checked import Cause, NotChecked, Unchecked, Weight, mark_intended
from spectrace.core.base.spec_files import has_file, is_tla
from spectrace.core.base.stops import STOPS, format_bugs
from spectrace.core.base.thread_stack import with_deep_stack
from spectrace.core.checking.auditing.budget import Budget
from spectrace.core.checking.cases import Case
from spectrace.core.checking.interface import CheckedModel, ModelTest, make_report
from spectrace.core.checking.loading import LoadOptions, choose_loader
from spectrace.core.checking.options import SearchOptions, find_end, loading_within
from spectrace.core.checking.search import check_model
from spectrace.core.checking.untested import describe_untested
from spectrace.core.engines.results import Limits, Progress, Result, Verdict
from spectrace.core.report import text as report
from spectrace.core.report.expectations import find_mismatches, get_count, verdict_of
from spectrace.core.report.failures import failure_from
from spectrace.core.report.search import SearchReport
from spectrace.core.system.clocks import perf_counter
from spectrace.core.system.signals import was_terminated

if TYPE_CHECKING:
    from spectrace.core.spec.typed.model import Expect

ProgressCallback = Callable[[Progress], None]
MIN_STATES_TO_REDUCE = 1 << 18  # from this many states on, `reduce` pays off
LIMIT_ERRORS = (TimeLimitExceeded, MemoryLimitExceeded)


def run_cases(
    specs: Iterable[str],
    slow: bool,
    threads: int,
    progress: ProgressCallback | None,
    limits: Limits,
    ray: str | None,
    loading: LoadOptions,
) -> Iterator[Case]:
    """Checks every instance of the specs, in order. A spec with errors is one failing case.

    ray: the address of a cluster that checks several instances at a time.
    """
    loaded = (x for spec in specs for x in _load_with_untested(spec, slow, limits, loading, ray))
    if ray is not None:
        yield from hooks.run_tests_remotely(list(loaded), slow, threads, limits, ray)
        return
    for tests in loaded:
        if isinstance(tests, Case):
            yield tests
        else:
            yield from (run_case(test, slow, threads, progress, limits) for test in tests)


def _load_with_untested(
    spec: str, slow: bool, limits: Limits, loading: LoadOptions, ray: str | None
) -> Iterator[list[ModelTest] | Case]:
    yield (tests := load_tests(spec, limits, loading, ray))
    if isinstance(tests, list) and (untested := describe_untested(spec, tests, slow)):
        yield untested


def load_tests(
    spec: str, limits: Limits, loading: LoadOptions, ray: str | None = None
) -> list[ModelTest] | Case:
    """The instances of a spec, or a case that says why it has none. Raises UsageError for `ray`."""
    loader = choose_loader(spec, loading if is_tla(spec) else LoadOptions(), ray=ray)
    case = Case(spec, "", "FAIL", file=spec if has_file(spec) else "")
    try:
        with loading_within(limits, find_end(limits)):
            tests = loader.list_tests()
    except UsageError as error:
        case.problems = [error.text]
    except (Exception, KeyboardInterrupt) as error:  # the other specs are still tested
        _record_error(case, error)
    else:
        if tests:
            return tests
        outline = loader.load_outline()
        problems = ["it has no instance to check"]
        return Case(outline["spec"], "", "FAIL", problems=problems, file=outline["file"], line=1)
    return case


@with_deep_stack
def run_case(
    test: ModelTest,
    slow: bool = False,
    threads: int = 1,
    progress: ProgressCallback | None = None,
    limits: Limits | None = None,
) -> Case:
    """Checks one instance, by one or two searches. Errors and limits are recorded, not raised.

    slow: check it even if it is marked slow; otherwise such an instance is skipped.
    """
    expect = test.expect
    case = Case(
        test.spec,
        test.instance,
        expected=f"{expect.verdict} {expect.property}" if expect.property else expect.verdict,
        file=test.file,
        line=expect.span.line if expect.span else test.line,
    )
    if test.is_slow and not slow:
        case.status = "skipped"
        return case
    started = perf_counter()
    options = SearchOptions(limits or Limits(), threads=threads, audit=Budget(), progress=progress)
    end = find_end(options.limits)
    try:
        with loading_within(options.limits, end):
            model = test.loader.load_for_search(options)
        case.faults = list(model.faults)
        counts = set(expect.counts)  # those that have yet to be compared
        for symmetry in symmetry_settings(expect, model.has_view):
            seconds_left(end)
            result = _search_for_test(model, expect, replace(options, symmetry=symmetry), end)
            checked = make_report(result)
            _record_result(case, expect, checked)
            counts = {name for name in counts if get_count(name, result) is None}
            if case.interrupted or case.status == "unknown":
                break
        if case.status == "ok":
            entries = [_describe_count(name, case) for name in sorted(counts)]
            case.not_checked += mark_intended(entries, checked.intended, checked.declared_in)
    except (Exception, KeyboardInterrupt) as error:  # the other instances are still tested
        # A limit in the second exploration must not hide a mismatch of the first.
        if not (case.problems and isinstance(error, LIMIT_ERRORS)):
            _record_error(case, error)
    case.seconds = perf_counter() - started
    return case


def expects_failure(spec: str, instance: str | None, verdict: str, name: str | None) -> bool:
    """Does an instance expect this verdict of some command, for the property of this name?"""
    expect = choose_loader(spec, LoadOptions(instance)).read_expectation()
    if not expect or expect.verdict == "holds":
        return False
    # A proof by induction may show a violation only as a step that breaks some lemma.
    found = verdict_of(Result(Verdict(verdict), name))
    return (
        verdict == "not_inductive" or found == f"{expect.verdict} {expect.property or ''}".strip()
    )


def _describe_count(name: str, case: Case) -> NotChecked:
    """Returns the entry for a count, such as `orbits`, that is expected but was not measured."""
    reason = "expected, but this result has no such count"
    place = f"{case.file}:{case.line}"
    return NotChecked(
        Unchecked.CONFIGURATION, name, reason, "remove it", Weight.REMARK, Cause.NOT_COMPARED, place
    )


def _search_for_test(
    model: CheckedModel[Any], expect: Expect, options: SearchOptions, end: float | None
) -> Result:
    """Searches a model in the way that suits the expected result, until the time `end` at most.

    An expected `holds` gets the search of `check`, whose random walks (`swarm`) may find what a
    view hides. If no counts are expected, the first verdict of any method is taken. A search for an
    expected counterexample restarts with `reduce` once it has found MIN_STATES_TO_REDUCE states,
    unless a count other than the counterexample's `length` is expected.
    """
    # `strict` makes a rival list what the search would, so that the winner cannot decide a test.
    racing = replace(options, rivals="first", strict=True)
    # Under a proved symmetry, only a counterexample to safety keeps its length.
    counts = expect.counts.keys() - (set() if model.has_liveness else {"length"})
    racing = replace(racing, may_reduce=not counts)
    if expect.verdict == "holds":
        return check_model(model, replace(racing, swarm=True, early_liveness=True), end)
    is_small = (options.limits.max_states or math.inf) <= MIN_STATES_TO_REDUCE
    if is_small or not model.is_reducible or expect.counts.keys() - {"length"}:
        return check_model(model, racing, end)
    trial_limits = replace(options.limits, max_states=MIN_STATES_TO_REDUCE)
    result = check_model(model, replace(options, limits=trial_limits), end)
    if result.stopped_by != StopCause.STATES:
        return result
    return check_model(model, replace(options, reduce=True, single_steps=True), end)


def symmetry_settings(expect: Expect, has_view: bool = False) -> list[bool]:
    """Returns, for each exploration that the expected counts need, whether it uses symmetry.

    A model with a view is always explored with symmetry too, as `check` does, because the states
    that a view hides depend on that.
    """
    needs_plain_counts = bool(expect.counts.keys() & {"states", "transitions"})
    if not needs_plain_counts:
        return [True]
    return [False, True] if "orbits" in expect.counts or has_view else [False]


def _record_result(case: Case, expect: Expect, checked: SearchReport) -> None:
    """Compares the result of a search with what is expected, and updates `case`.

    A second search adds to the problems of the first. A time or memory limit or an interrupt makes
    the case "unknown" only if it has no problem yet. Any other search without a verdict goes on to
    the comparison, like one that has a verdict.
    """
    result = checked.result
    case.found = verdict_of(result)
    case.cut = result.cut
    case.bound = checked.bound
    case.view = checked.view
    case.caveat = checked.caveat
    # untested.py reports the properties that are left to other instances.
    left = [x for x in checked.not_checked if x.cause is Cause.OTHER_INSTANCE and not x.is_declared]
    case.not_checked = [x for x in checked.not_checked if not (x in left and x.is_excused)]
    if checked.has_failed:  # a counterexample needs no further actions or properties
        needless = (Unchecked.ACTION, Unchecked.PROPERTY)
        case.not_checked = [entry for entry in case.not_checked if entry.kind not in needless]
    if result.reduced:  # TLA+ is reduced by symmetry alone
        case.orbits = result.distinct_states if is_tla(case.file) else None
    elif result.symmetry:
        case.orbits = result.distinct_states
    else:
        case.states = result.distinct_states
        case.transitions = result.transitions
    case.interrupted = result.stopped_by == StopCause.INTERRUPT or was_terminated()
    if (
        result.verdict is Verdict.UNKNOWN
        and result.stopped_by in (StopCause.TIME, StopCause.MEMORY, StopCause.INTERRUPT)
        and not case.problems
    ):
        case.status = "unknown"
        case.problems = [report.format_unknown(result, checked.describe_progress())]
        return
    case.problems += [p for p in find_mismatches(expect, result) if p not in case.problems]
    if result.verdict is Verdict.UNKNOWN and result.stopped_by is None:
        case.problems.append(report.format_unknown(result, checked.describe_progress()))
    if case.problems or result.internal_errors:
        case.status = "FAIL"
        _explain(case, checked)
        case.problems += format_bugs(result.internal_errors)
        case.has_crashed |= bool(result.internal_errors)
    elif gaps := checked.describe_gaps():
        case.status = case.found = "unknown"
        case.problems = [gaps]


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


def _record_error(case: Case, error: BaseException) -> None:
    """Records an error or a limit that has prevented a result."""
    failure = failure_from(error)
    case.status = "FAIL"
    case.refuted = isinstance(error, AuditError)
    summary, *case.counterexample = failure.format_message().split("\n")
    case.problems = [f"{failure.place}: {summary}" if failure.place else summary]
    case.interrupted = isinstance(error, KeyboardInterrupt)
    if isinstance(error, STOPS):
        case.status = case.found = "unknown"
    if isinstance(error, SpecErrors):
        case.diagnostics = error.diagnostics
        case.problems = [f"{d.source.name}:{d.span.line}: {d.message}" for d in error.diagnostics]
        case.file = error.diagnostics[0].source.name
        case.line = error.diagnostics[0].span.line
