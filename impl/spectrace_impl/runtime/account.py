"""Lists the actions, requests, faults and settings that a run of `spectrace run` has not exercised.

A run that finds nothing says little if an action was never taken, or no message was ever lost. So
its result has a `NotChecked` entry for each such item, with a reason and a remedy. An entry is
intended if the omission follows from the user's own choice, such as a run without clients.

A node tries each action that receives no message (a *spontaneous* one) on a timer, or when a client
requests it. The timers come from the spec's settings file, NAME.run.toml.
"""

from __future__ import annotations

from collections.abc import Collection, Container, Iterable, Iterator, Mapping, Sequence
from math import prod

from spectrace.core.interface.reports import Cause, NotChecked, Unchecked, Weight, mark_intended
from spectrace.core.interface.spec import FaultDecl, find_disabled_actions, types
from spectrace_impl.records.faults import BREAKS, FAULT_OF_EVENT, read_budgets
from spectrace_impl.requests.history import LINEARIZABLE
from spectrace_impl.runtime.compiled import MAX_COMBINATIONS
from spectrace_impl.runtime.core import MAX_CHOICES
from spectrace_impl.runtime.network import Links, Network, Outage
from spectrace_impl.runtime.plan import ClusterPlan
from spectrace_impl.runtime.protocol import NEVER, find_named

FLAG_OF_FAULT = {x: x for x in ("crash", "loss", "disconnect")} | {"duplication": "duplicate"}


def list_untried_actions(
    plan: ClusterPlan,
    taken: Container[str],
    answered: Mapping[str, bool],
    seconds: float,
    others: Sequence[NotChecked],
    is_simulated: bool = False,
) -> list[NotChecked]:
    """Returns entries for untried actions, unanswered requests, and settings without effect.

    taken: the names of the actions that have happened.
    answered: whether each kind of request that was made has had a reply.
    seconds: the length of the run.
    others: the entries that the result has already.
    is_simulated: also list those that were never enabled. A real run has too few faults for that.
    """
    entries = list(_list_untried(plan, taken, seconds, is_simulated))
    # The actions of requests are left out if they are reported otherwise: by the name of their
    # request below, or by an entry for linearizability.
    if answered or any(x.subject == LINEARIZABLE for x in others):
        entries = [x for x in entries if not plan.protocol.needs_client(x.subject)]
    reason = "no client got a reply to this request"
    remedy = "see that its action can be enabled, and that `reply` and `workload` are right"
    for name in plan.protocol.interface.requests if plan.protocol.interface and answered else ():
        if not answered.get(name):
            is_intended = name not in answered  # the user's own clients have not made it
            weight = Weight.NOTE if is_intended else Weight.REMARK
            entries.append(NotChecked(Unchecked.ACTION, name, reason, remedy, weight, Cause.UNUSED))
    instance = plan.nodes.instance
    return mark_intended([*entries, *_list_idle_settings(plan)], instance.intended)


def list_unused_handlers(plan: ClusterPlan, taken: Container[str]) -> Iterator[NotChecked]:
    """Yields the handlers that never ran.

    One run seldom reaches them all, so that is intended unless it has reached none.
    """
    instance = plan.nodes.instance
    handlers = {x.name: x for x in instance.actions if x.kind == "handler" and not x.is_implicit}
    unused = {name for name in handlers if name not in taken}
    is_intended = len(unused) < len(handlers) or all(x.ends for x in handlers.values())
    reason = "never taken" if is_intended else "the run has handled no message at all"
    remedy = "try another --seed, more faults or clients"
    for name in sorted(unused.difference(find_disabled_actions(instance, unused))):
        place = instance.model.place(handlers[name])
        weight = Weight.NOTE if is_intended else Weight.REMARK
        yield NotChecked(Unchecked.ACTION, name, reason, remedy, weight, Cause.UNUSED, place)


def list_missing_faults(
    plan: ClusterPlan,
    taken: Container[str],
    injected: Container[FaultDecl],
    rates: Mapping[str, float],
) -> Iterator[NotChecked]:
    """The faults of the instance that have not happened. `rates`: those of --faults, by kind.

    It is intended that a fault is missing if the user has not asked for it.
    """
    instance = plan.nodes.instance
    suffered = {kind for event, kind in FAULT_OF_EVENT.items() if event in taken}
    for fault in read_budgets(instance):
        if plan.network == "set" and fault.kind in suffered:  # there it needs no budget
            continue
        if fault in injected or (fault.kind == "crash" and f"restart {fault.target}" in taken):
            continue
        if fault.kind == "disconnect" and BREAKS in taken:
            continue
        is_requested = bool(rates.get(fault.kind))
        if is_requested:
            remedy = "run for longer, or make it more frequent"
        elif fault.kind in FLAG_OF_FAULT:
            remedy = f"use --simulate --faults {FLAG_OF_FAULT[fault.kind]}"
        else:
            remedy = "use `spectrace check`"
        name = f"{fault.kind} {fault.target}" if fault.target else fault.kind
        missing = "the run has not had it"
        if fault.kind == "crash" and "crash" in taken:
            missing = "no such node has restarted before the run ended"
        reason = f"the instance declares this fault, and {missing}"
        place = instance.model.place(fault)
        weight = Weight.REMARK if is_requested else Weight.NOTE
        yield NotChecked(Unchecked.ACTION, name, reason, remedy, weight, Cause.UNUSED_FAULT, place)


def list_uncrashable(plan: ClusterPlan) -> list[str]:
    """The processes for which the instance has no `fault crash`."""
    allowed = {x.target for x in read_budgets(plan.nodes.instance) if x.kind == "crash"}
    return [name for name in plan.nodes.processes if allowed.isdisjoint((name, None))]


def find_spared(plan: ClusterPlan, declarations: Iterable[str]) -> dict[str, NotChecked]:
    """The processes that the user exempts from `--faults crash`, each with its entry."""
    declared = [*declarations, *plan.nodes.instance.intended]
    reason = "the instance has no such fault"
    spared = {}
    for name in list_uncrashable(plan):
        remedy = "declare the fault"
        entry = NotChecked(
            Unchecked.ACTION, f"crash {name}", reason, remedy, Weight.REMARK, Cause.UNUSED_FAULT
        )
        (entry,) = mark_intended([entry], declared)
        if entry.is_excused and not entry.covered_by:  # a wildcard must not hide a violation
            spared[name] = entry
    return spared


def describe_extra_crashes(plan: ClusterPlan, counts: Mapping[str, int]) -> dict[str, str]:
    """A sentence for each process that has crashed, although the instance does not let it."""
    return {
        name: f"{name} has crashed, and the instance has no `fault crash({name})`"
        for name in list_uncrashable(plan)
        if counts.get(f"restart {name}")
    }


def list_idle(conditions: Iterable[tuple[str, object, str]]) -> list[NotChecked]:
    """Returns an entry for each flag or setting that has had no effect.

    Each condition is (its name, whether it had no effect, what it needs to have one).
    """
    return [
        NotChecked(
            Unchecked.CONFIGURATION,
            name,
            f"it has no effect without {need}",
            "leave it out",
            Weight.REMARK,
            Cause.UNUSED,
        )
        for name, is_idle, need in conditions
        if is_idle
    ]


def _list_idle_settings(plan: ClusterPlan) -> list[NotChecked]:
    protocol = plan.protocol
    conditions: list[tuple[str, object, str]] = [
        ("peers", protocol.together and not protocol.pulse, "a detector with a `pulse`"),
        ("cumulative", protocol.cumulative and plan.reliable, "a network that may lose messages"),
    ]
    for process in plan.nodes.processes.values():
        steps = {a.name for a in plan.nodes.instance.model.actions if a.process == process.name}
        for name in filter(protocol.timers.__contains__, process.spontaneous):
            timer = protocol.timer(name)
            is_foreign = not steps.issuperset(timer.resets)
            is_steady = timer.backoff and not (timer.unless or timer.choose)
            conditions.append((f"timers.{name}.resets", is_foreign, f"a step of {process.name}"))
            conditions.append((f"timers.{name}.backoff", is_steady, "`unless` or a detector"))
            lacks_backoff = timer.is_patient and not timer.backoff
            conditions.append((f"timers.{name}.patient", lacks_backoff, "`backoff`"))
    return list_idle(conditions)


def list_unused_links(links: Links, is_failover: bool = False) -> list[NotChecked]:
    """is_failover: the experiment itself removes the leader."""
    rules = [rule for rule in links.network.rules if rule.name]
    idle = [(x.name, x not in links.used, "a message to which it applies") for x in rules]
    place = f"places.{links.network.leader_site}"
    idle.append((place, bool(links.network.leader_site) and not links.has_leader, "a leader"))
    entries = list_idle(idle)
    if links.stray_leader:
        reason = f"later, {links.stray_leader} has led from elsewhere"
        remedy = "lengthen the warm-up, unless a fault is meant to move the leader"
        weight = Weight.NOTE if is_failover else Weight.REMARK
        entry = NotChecked(Unchecked.CONFIGURATION, place, reason, remedy, weight, Cause.ASSUMED)
        entries.append(entry)
    return entries


def list_unused_timing(
    network: Network, taken: Iterable[str], outages: Container[Outage]
) -> list[NotChecked]:
    """The costs and crashes that a run has not had."""
    need = "a run that reaches its period, and a node that can restart then"
    crashes = dict.fromkeys(x.name for x in network.outages if x not in outages)
    paid = {find_named(step, network.costs) for step in taken}
    costs = [(f"costs.{step}", step not in paid, "that step") for step in network.costs]
    return list_idle([*costs, *((name, True, need) for name in crashes)])


def list_unexplored_timing(network: Network, dismissed: Collection[str]) -> Iterator[NotChecked]:
    """A busy or crashed node may miss a timer, so then no timer rules a counterexample out."""
    reason = "only the timed run has them, and not the search for bugs before it"
    if dismissed:
        reason = f"they may delay a timer that rules out a counterexample ({', '.join(dismissed)})"
    for key, given in ("costs", network.costs), ("crashes", network.outages):
        if given:
            remedy = "try several seeds, and longer runs"
            weight = Weight.REMARK if dismissed else Weight.NOTE
            yield NotChecked(Unchecked.CONFIGURATION, key, reason, remedy, weight, Cause.ASSUMED)


def list_biased_draws(
    plan: ClusterPlan, large_choices: Iterable[str], guessed: Container[str]
) -> Iterator[NotChecked]:
    """Says how the steps were drawn that have too many values for a uniform draw.

    guessed: the actions that were taken with proposed values for their parameters (drawing.py).
    """
    remedy = "let it range over fewer values"
    for name in sorted(large_choices):
        reason = f"of over {MAX_CHOICES:,} choices, only the first ones were drawn"
        yield NotChecked(Unchecked.ACTION, name, reason, remedy, Weight.NOTE, Cause.LIMIT)
    for action in plan.nodes.actions:
        name = action.action.name
        timer = plan.protocol.timer(name)
        if name not in guessed or action.action.kind != "action":
            continue
        if timer.given or timer.choose or plan.protocol.needs_client(name):
            continue
        sizes = [types.card(t) for parameter, t in action.params if parameter not in timer.per]
        drawn = ", ".join(f"`{x}`" for x in action.sampled if x not in timer.per)
        if drawn and not (timer.each and prod(sizes) <= MAX_COMBINATIONS):
            reason = f"draws of {drawn} were not uniform, but preferred stored and extreme values"
            yield NotChecked(Unchecked.ACTION, name, reason, remedy, Weight.NOTE, Cause.ASSUMED)


def _list_untried(
    plan: ClusterPlan, taken: Container[str], seconds: float, is_simulated: bool
) -> Iterator[NotChecked]:
    """Yields the spontaneous actions that were never taken."""
    protocol = plan.protocol
    for process in plan.nodes.processes.values():
        for name, action in process.spontaneous.items():
            timer = protocol.timer(name)
            is_intended = False
            if name in taken:
                continue
            if protocol.needs_client(name):
                reason = "never taken, as only a request of a client takes it"
                remedy = "use --clients in a simulation, or `spectrace client`"
                is_intended = True
            elif not timer.eager and timer.high > seconds:
                reason = "its timer can be longer than the run"
                reason = "its timer is `never`" if timer.low >= NEVER else reason
                remedy = "run for longer, or shorten the timer"
                is_intended = name in protocol.timers
            elif timer.unless or timer.choose or set(timer.resets) - {name}:
                # A failure detector may skip the attempt, or other steps restart the delay.
                reason = "never taken, and the settings can hold its timer back"
                remedy = "inject the faults that it waits for"
                is_intended = True
            elif action.sampled and not timer.given:
                # These parameters have too many values to try, so a node draws some (drawing.py).
                names = ", ".join(f"`{parameter}`" for parameter in action.sampled)
                reason = f"not enabled for any value that was drawn for {names}"
                remedy = "compute the value in the action, or let it range over fewer values"
            elif is_simulated and not find_disabled_actions(plan.nodes.instance, [name]):
                reason = "never enabled"
                remedy = "correct its guard, or add the faults or sizes that enable it"
            else:
                continue
            place = plan.nodes.instance.model.place(action.action)
            weight = Weight.NOTE if is_intended else Weight.REMARK
            yield NotChecked(Unchecked.ACTION, name, reason, remedy, weight, Cause.UNUSED, place)
