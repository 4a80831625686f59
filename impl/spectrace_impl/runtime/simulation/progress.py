"""Says whether a simulated run has stalled or gone idle, and why.

A stall is a failed recovery (recovery.py). A run is idle if it has done nothing for its second
half, or a bound stops its requests. That is no fault of the protocol, but the run has then tested
less than its duration suggests.
"""

from __future__ import annotations

from collections import Counter
from contextlib import suppress
from dataclasses import dataclass, field

from spectrace.core.interface.reports import Cause, NotChecked, Unchecked, Weight
from spectrace.core.interface.spec import DomainTooLarge, EvaluationError, ir
from spectrace_impl.records.conditions import Condition, Evaluator
from spectrace_impl.records.faults import BREAKS, read_budgets
from spectrace_impl.runtime.goals import DEADLOCK, STALL, describe_stall
from spectrace_impl.runtime.plan import ClusterPlan
from spectrace_impl.runtime.simulation.guards import (
    describe_guards,
    find_bounds,
    has_number,
    list_enabled,
)
from spectrace_impl.runtime.simulation.outcome import RunOutcome
from spectrace_impl.runtime.simulation.recovery import FAILURES, Recovery
from spectrace_impl.runtime.simulation.shadow import Shadow
from spectrace_impl.runtime.simulation.simulator import Simulator


@dataclass(frozen=True)
class Stall:
    """A node that has not recovered. `last_progress`: when it last served or executed a request."""

    node: str
    problem: str
    last_progress: float | None
    guards: list[str]


@dataclass
class Progress:
    """`bounds` are the parameters that stop actions at the end, with their values.

    `limits` are the guards on numbers that block the actions of an idle run.
    """

    stalls: list[Stall] = field(default_factory=list)
    idle_since: float | None = None
    bounds: dict[str, int] = field(default_factory=dict)
    limits: list[str] = field(default_factory=list)


def check_progress(cluster: Simulator) -> Progress:
    """Lets a cluster recover after its run, and adds what is amiss to that run's `omissions`."""
    outcome = cluster.outcome
    recovery = Recovery(cluster)
    shadow = cluster.shadow if cluster.shadow and cluster.shadow.checks_safety else None
    progress = Progress()
    try:
        progress = _check_clients(recovery, outcome)
        is_trivial = isinstance(cluster.plan.nodes.instance.terminal, ir.Const)
        if shadow and progress.idle_since is not None and not is_trivial:
            outcome.has_finished = bool(_is_terminal(cluster.plan, shadow))
        if not progress.stalls and (missed := recovery.wait_for_liveness()):
            progress.stalls = [Stall(name, problem, None, []) for name, problem in missed]
            cores = [node.core for node in cluster.nodes.values() if node.core]
            progress.stalls[0].guards.extend(
                dict.fromkeys(x for core in cores for x in describe_guards(core).values())
            )
            outcome.omissions.append(describe_own_stall(cluster.plan, outcome))
            _note_lasting(recovery, outcome)
        if not (progress.stalls or progress.bounds) and _has_deadlocked(recovery, outcome, shadow):
            outcome.missed = DEADLOCK
        for name in sorted(recovery.list_needless_failovers()) if progress.stalls else ():
            progress.stalls[0].guards.append(f"{name}: not taken, since there is a leader")
    except FAILURES as why:
        reason = f"the recovery after the run was cut short: {why}"
        outcome.omissions.append(
            NotChecked(
                Unchecked.DEADLOCK,
                STALL,
                reason,
                "run for longer",
                Weight.GAP,
                Cause.STALL,
                seen="cut short",
            )
        )
    return progress


def describe_own_stall(plan: ClusterPlan, outcome: RunOutcome) -> NotChecked:
    faults = "crash", "partition", BREAKS, "lost", "duplicated"
    has_fault = any(outcome.counts[x] for x in faults)
    return describe_stall(plan.protocol.may_block, has_fault)


def _has_deadlocked(recovery: Recovery, outcome: RunOutcome, shadow: Shadow | None) -> bool:
    """Has the cluster stopped for good, in a state that `check` would call a deadlock?

    That is not known if a fault of the instance, or an old message of a set network, could go on.
    """
    cluster = recovery.cluster
    instance = cluster.plan.nodes.instance
    is_plain = instance.model.terminal and instance.network != "set" and not read_budgets(instance)
    cores = [node.core for node in cluster.nodes.values() if node.core]
    if not (is_plain or DEADLOCK in outcome.exploration.dismissed):
        return False
    if any(name for core in cores for name in list_enabled(core)):
        return False
    recovery.play_round(1, set(), lambda: not cluster.outcome.steps)  # for messages in flight
    if cluster.outcome.steps or not shadow:  # it has followed only the run before the recovery
        return False
    return _is_terminal(cluster.plan, shadow) is False


def _is_terminal(plan: ClusterPlan, shadow: Shadow) -> bool | None:
    """Is `terminal` true at the end of the run? None if it cannot be evaluated."""
    instance = plan.nodes.instance
    with suppress(DomainTooLarge, EvaluationError, LookupError):
        terminal = Condition(instance, instance.terminal, has_log=True)
        return bool(Evaluator(shadow.state, shadow.log).evaluate(terminal))
    return None


def _note_lasting(recovery: Recovery, outcome: RunOutcome) -> None:
    """The recovery has let the actions rest that are not fair, but a stated timer takes them."""
    shadow = recovery.cluster.shadow
    assert shadow and shadow.obligations
    if not recovery.list_needless_failovers():
        missed = filter(recovery.keeps_missing, sorted(shadow.obligations.stalled))
        outcome.missed = next(missed, None)


def _check_clients(recovery: Recovery, outcome: RunOutcome) -> Progress:
    cluster = recovery.cluster
    missed = recovery.run()
    stopped_at = None if missed else _find_hidden_stop(recovery, outcome)
    for name in recovery.backups:
        reason = "only one node has ever executed commands, so the others need not catch up"
        remedy = "let them learn what is decided"
        outcome.omissions.append(
            NotChecked(Unchecked.RESULT, name, reason, remedy, Weight.NOTE, Cause.VACUOUS)
        )
    progress = Progress()
    for name, problem in missed:
        node = cluster.nodes[name]
        assert node.core
        progress.stalls.append(
            Stall(name, problem, node.served_at, [*describe_guards(node.core).values()])
        )

    served = max(node.served_at or 0.0 for node in cluster.nodes.values())
    has_clients = bool(cluster.clients or cluster.callers) and served > 0
    last = served if has_clients else cluster.changed_at  # the recovery counts too
    last = last if stopped_at is None else stopped_at
    is_idle = outcome.seconds - last > max(last, recovery.longest_wait)
    is_used_up = False
    if missed or is_idle:
        progress.bounds, is_used_up = _find_bounds(cluster, outcome.counts)
    if missed and not is_used_up:
        outcome.omissions.append(describe_own_stall(cluster.plan, outcome))
    elif missed or is_idle:
        progress = Progress([], last, progress.bounds, _list_limits(cluster, outcome.counts))
        if has_clients or progress.bounds:
            reason = f"the run was idle after {last:.3g} s"
            remedy = "lift the spec's bounds with -D or in `[sizes]`"
            outcome.omissions.append(
                NotChecked(
                    Unchecked.CONFIGURATION,
                    "--duration",
                    reason,
                    remedy,
                    Weight.REMARK,
                    Cause.UNUSED,
                )
            )
    return progress


def _find_hidden_stop(recovery: Recovery, outcome: RunOutcome) -> float | None:
    """When a bound has stopped a run that only restarts and reconnects have kept busy since.

    A restarted node may ask to join a group, although a bound allows no further one. Such a cluster
    comes to rest once the faults end.
    """
    cluster = recovery.cluster
    early = {name: at for name, at in cluster.changed_by.items() if at < outcome.seconds / 2}
    has_faults = outcome.counts["crash"] or outcome.counts[BREAKS]
    if cluster.clients or cluster.callers or not (early and has_faults):
        return None
    if not recovery.wait_for_rest():
        return None
    cores = [node.core for node in cluster.nodes.values() if node.core]
    return max((cluster.changed_by[name] for name in find_bounds(cores, early)), default=None)


def _list_limits(cluster: Simulator, counts: Counter[str]) -> list[str]:
    cores = [node.core for node in cluster.nodes.values() if node.core]
    guards = {key: text for core in cores for key, text in describe_guards(core).items()}
    return [text for (name, guard), text in guards.items() if counts[name] and has_number(guard)]


def _find_bounds(cluster: Simulator, counts: Counter[str]) -> tuple[dict[str, int], bool]:
    """Returns the bounds that stop actions, and whether the requests have used one of them up.

    One that has let far more requests pass is a window, which is full because of a stall.
    """
    sizes = cluster.plan.nodes.instance.sizes
    cores = [node.core for node in cluster.nodes.values() if node.core]
    bounds = find_bounds(cores, counts)
    is_used_up = any(
        cluster.plan.protocol.needs_client(action) and counts[action] <= sizes[name] * len(cores)
        for action, name in bounds.items()
    )
    return {name: sizes[name] for name in bounds.values()}, is_used_up
