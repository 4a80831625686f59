"""The actions of a spec, minus those that a run has taken or has tried in every way."""

from __future__ import annotations

from collections.abc import Container, Iterator, Sequence

from spectrace.core.interface.reports import NotChecked, Unchecked, mark_intended
from spectrace_impl.requests.history import LINEARIZABLE
from spectrace_impl.runtime.plan import ClusterPlan


def list_untried_actions(
    plan: ClusterPlan, taken: Container[str], seconds: float, others: Sequence[NotChecked]
) -> list[NotChecked]:
    """seconds: the length of the run. others: the entries so far, which may be about requests."""
    entries = list(_list_untried(plan, taken, seconds))
    if any(x.kind is Unchecked.ACTION or x.subject == LINEARIZABLE for x in others):
        entries = [x for x in entries if not plan.protocol.needs_client(x.subject)]
    return mark_intended(entries, plan.nodes.instance.intended)


def _list_untried(plan: ClusterPlan, taken: Container[str], seconds: float) -> Iterator[NotChecked]:
    protocol = plan.protocol
    for process in plan.nodes.processes.values():
        for name, action in process.spontaneous.items():
            timer = protocol.timer(name)
            is_intended = False
            if name in taken:
                continue
            if protocol.needs_client(name):
                reason = "only a request of a client takes it, and none has"
                remedy = "use --clients in a simulation, or `spectrace client`"
                is_intended = True
            elif not timer.eager and timer.low > seconds:
                reason = "its timer is longer than the run"
                remedy = "run for longer, or shorten the timer"
                is_intended = name in protocol.timers
            elif action.sampled and not (timer.given or timer.choose):
                names = ", ".join(f"`{parameter}`" for parameter in action.sampled)
                reason = f"not enabled for any value that was drawn for {names}"
                remedy = "compute the value in the action, or let it range over fewer values"
            else:
                continue
            place = plan.nodes.instance.model.place(action.action)
            yield NotChecked(Unchecked.ACTION, name, reason, remedy, place, is_intended)
