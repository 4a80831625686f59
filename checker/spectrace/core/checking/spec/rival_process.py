"""The job of a rival (rival.py) in its child process. It sends these messages:

safety    a conclusion: nothing but liveness and refinement can fail
verdict   a conclusion on the whole instance
bug       an internal error
"""

from __future__ import annotations

from collections.abc import Callable
from functools import partial
from math import inf

from spectrace.core.base.errors import UnsupportedError
from spectrace.core.base.exits import StopCause
from spectrace.core.base.fast_dataclass import replace
from spectrace.core.base.stops import STOPS, describe_bug
from spectrace.core.checking.auditing import budget
from spectrace.core.checking.child import Connection
from spectrace.core.checking.options import SearchOptions, find_end
from spectrace.core.checking.scheduler import Method
from spectrace.core.checking.spec.conclusion import SpecConclusion
from spectrace.core.checking.spec.hidden_ghosts import confirm_with_ghosts
from spectrace.core.checking.spec.reduced import search_reduced
from spectrace.core.checking.spec.rival import DESCRIPTIONS, is_final
from spectrace.core.checking.spec.search import run_search
from spectrace.core.checking.spec.symbolic import SymbolicCheck
from spectrace.core.checking.spec.untaken import FIRST_STATES, GROWTH, has_doubts
from spectrace.core.engines.reduction.deadlocks import excludes_idle_states
from spectrace.core.engines.results import Result, Verdict
from spectrace.core.engines.vacuity import NOT_WITH_REDUCTION
from spectrace.core.sizing.widening import with_unlimited_capacities
from spectrace.core.spec.language.model_cache import pickle_spec
from spectrace.core.spec.lower.lowering import Lowering
from spectrace.core.spec.typed.antecedents import list_premise_goals
from spectrace.core.spec.typed.instance import Instance
from spectrace.core.spec.typed.ir import ErrorKind

SKIPPED_VACUITY = replace(
    NOT_WITH_REDUCTION,
    reason="a reduced search has finished first, and skips this",
    remedy="add --strict",
)

Report = Callable[[str, SpecConclusion], None]


def compete(
    method: Method, instance: Instance, options: SearchOptions, is_alone: bool, report: Report
) -> bool:
    """Reports what the search would conclude too. Returns False if it has given up."""
    end = find_end(options.limits)
    options = replace(options, threads=1, disk=False)
    on_safety = partial(report, "safety")
    try:
        if method is Method.DIAGRAMS:
            check = SymbolicCheck(instance, options, end)
            check.has_rival = not is_alone
            check.on_safety = on_safety
            conclusion = check.run()
        else:
            conclusion = _search_reduced(instance, options, end, on_safety)
        conclusion = confirm_with_ghosts(instance, conclusion, options)
    except UnsupportedError:
        return True
    if is_final(conclusion.result) and _is_same(instance, options, conclusion.result):
        report("verdict", conclusion)
    elif conclusion.result.verdict is Verdict.HOLDS:
        report("safety", conclusion)
    return is_final(conclusion.result)


def _search_reduced(
    instance: Instance,
    options: SearchOptions,
    end: float | None,
    on_safety: Callable[[SpecConclusion], None],
) -> SpecConclusion:
    options = replace(options, reduce=True, engine="compiled")  # which starts no further rival
    conclusion = search_reduced(instance, options, end, on_safety)
    result = conclusion.result
    if result.macro_steps and result.trace is not None:  # another failure may be nearer
        conclusion = search_reduced(instance, replace(options, single_steps=True), end)
        result = conclusion.result
    must_confirm = options.strict and NOT_WITH_REDUCTION in result.omissions
    if must_confirm and _has_true_premises(conclusion.instance, options, end):
        result.omissions.remove(NOT_WITH_REDUCTION)
    # The report must not speak of a flag that the user has not given.
    omissions = [SKIPPED_VACUITY if x == NOT_WITH_REDUCTION else x for x in result.omissions]
    return replace(conclusion, result=result.with_(omissions=omissions, obstacles=[], advice=""))


def _has_true_premises(instance: Instance, options: SearchOptions, end: float | None) -> bool:
    """Is no property vacuous?

    A premise may be true only in states that the reduction merges, but not if it is a goal.
    """
    goals = list_premise_goals(instance)
    options = replace(options, deadlock=False, witnesses=(), audit=None, strict=False)
    states = FIRST_STATES  # most premises are true soon
    while True:
        limited = replace(options, limits=replace(options.limits, max_states=states))
        result = run_search(replace(instance, properties=goals), limited, end).result
        is_confirmed = all(x.name in result.witnesses for x in goals)
        if is_confirmed or result.stopped_by != StopCause.STATES:
            return is_confirmed
        states *= GROWTH


def _is_same(instance: Instance, options: SearchOptions, result: Result) -> bool:
    """Is the search with these options sure to have the verdict and the exit code of a rival?"""
    if options.reduce:
        # The diagrams keep the messages that a reduction removes, so their network is fuller. And
        # the first reduced search would not see an evaluation error in a temporal property.
        is_fuller = instance.network == "set" and result.error_kind is ErrorKind.NETWORK_FULL
        return not (is_fuller or _blames_liveness(instance, result))
    if not result.reduced:
        return True
    if result.verdict is not Verdict.HOLDS:
        return result.safety is not None or not _may_liveness_fail(instance)
    is_incomplete = SKIPPED_VACUITY in result.omissions or has_doubts(instance, result)
    may_hide_deadlock = options.deadlock and instance.may_idle and instance.model.terminal
    if may_hide_deadlock and not excludes_idle_states(with_unlimited_capacities(instance)):
        return False
    return not (options.strict and is_incomplete)


def _blames_liveness(instance: Instance, result: Result) -> bool:
    names = tuple(f"{prop.name}: " for prop in instance.temporal)
    return result.verdict is Verdict.SPEC_FAULT and result.message.startswith(names)


def _may_liveness_fail(instance: Instance) -> bool:
    """May a temporal property have an evaluation error, which a plain search would meet first?"""
    lowering = Lowering(instance)
    return any(lowering.checks(x.expr) for x, _ in instance.asked() if x.kind == "temporal")


def run_rival(
    connection: Connection,
    method: Method,
    instance: Instance,
    options: SearchOptions,
    is_alone: bool,
) -> bool:
    budget.OVERRUN_SECONDS = inf  # this process may wait, so no clock may cut its audit short

    def report(kind: str, conclusion: SpecConclusion) -> None:
        connection.send(kind, pack_conclusion(conclusion))

    try:
        return compete(method, instance, options, is_alone, report)
    except (*STOPS, MemoryError):
        return False
    except Exception as error:  # the search does not depend on a rival, and goes on
        connection.send("bug", {DESCRIPTIONS[method]: describe_bug(error)})
        return True


def pack_conclusion(conclusion: SpecConclusion) -> bytes:
    shown = conclusion.shown and replace(conclusion.shown)  # a copy has no caches
    return pickle_spec(SpecConclusion(conclusion.result, replace(conclusion.instance), shown))
