"""The rules of recovery that `run --simulate` and `drive --code-leads` share.

While faults go on, they excuse any silence. So, as in TigerBeetle's simulator, they end, and the
cluster then has goals, which depend on the clients that its settings declare:

    the store       a new command is executed; then each replica catches up
    own requests    each kind is answered again, by each node that has taken it before
    `[operations]`  each one that a node has begun ends

The liveness properties of the spec are goals too (judging.py).

It is a stall if no goal comes nearer for a time that is long compared with the timers.
simulation/recovery.py applies this to simulated nodes, and observed_goals.py to the user's code.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterator, Mapping, Sequence

from spectrace.core.interface.reports import Cause, NotChecked, Unchecked, Weight
from spectrace.core.interface.spec import Instance, assigned_variables, ir, reads
from spectrace_impl.runtime.protocol import Protocol

STALL = "stall"  # the subject of its entry in `not_checked`
DEADLOCK = "deadlock"  # in place of the name of a property
PATIENCE = 10  # times the longest timer, time-out or delay, and at least so many seconds
CLUSTER = "the cluster"  # in place of a node, for a goal of all
Goal = tuple[str, str]  # a node, and what is wrong with it until the goal is reached


def compute_patience(longest_wait: float) -> float:
    return PATIENCE * max(1, longest_wait)


def list_lagging(executed: Mapping[str, int], target: int) -> Iterator[Goal]:
    for name, count in executed.items():
        if count < target:
            yield name, f"does not catch up: it has executed {count:,} of {target:,} entries"


def has_fixed_primary(active: Sequence[str], leads_from_start: Callable[[str], bool]) -> bool:
    """Do the other replicas only keep copies? active: those that have ever executed a command."""
    return len(active) == 1 and leads_from_start(active[0])


def needs_failover(leaders: Mapping[str, str], silent: Mapping[str, str]) -> bool:
    """May a recovery take an action of `replaces_leader`? Both map nodes to their processes.

    A new leader starts afresh, which would hide that the old one never repeats a message.
    silent: the nodes that have such an action, and have not reacted to any message of late.
    """
    rivals = {name for name, process in silent.items() if process in leaders.values()}
    return len(leaders) != 1 or bool(rivals - leaders.keys())


def is_answered(node: object, answering: Collection[object], may_refuse: bool) -> bool:
    """Has a node done its part for a kind of request, to which these nodes have replied?

    A follower may send its clients on, provided that another node answers them.
    """
    return node in answering or (may_refuse and bool(answering))


def waits_for_clients(
    guard: ir.Require, process: str, instance: Instance, protocol: Protocol
) -> bool:
    """Can only other requests make a guard true, as in a shop that is sold out?"""
    steps = (x for x in instance.actions if x.process == process)
    own = [
        x
        for x in steps
        if x.kind == "handler" or (x.kind == "action" and not protocol.needs_client(x.name))
    ]
    variables = {name for name in reads(guard.cond) if not instance.vars[name].hidden}
    return bool(variables) and all(variables.isdisjoint(assigned_variables(x.body)) for x in own)


def describe_stall(may_block: str | None, is_after_fault: bool = True) -> NotChecked:
    if not is_after_fault:
        reason = "the cluster has stopped without any fault, which `may_block` does not excuse"
        return NotChecked(
            Unchecked.DEADLOCK, STALL, reason, "use `spectrace check`", Weight.GAP, Cause.STALL
        )
    reason = may_block or "the cluster has not recovered"
    remedy = 'if it blocks by design, write may_block = "REASON" in NAME.run.toml'
    weight = Weight.INTENDED if may_block else Weight.GAP
    return NotChecked(Unchecked.DEADLOCK, STALL, reason, remedy, weight, Cause.STALL)
