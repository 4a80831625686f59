"""Describes an instance in the title and the conditions of a report.

An instance is a `.spec` with concrete sizes. A verdict applies only to those sizes, and under the
instance's faults (such as crashes), its bound (a state constraint) and its view (as TLC's VIEW), so
reports state them all.
"""

from __future__ import annotations

from collections.abc import Iterator
from typing import TYPE_CHECKING

from spectrace.core.base.styled_text import Text
from spectrace.core.report.explanations.reasons import snippet
from spectrace.core.report.text.styles import BOLD

if TYPE_CHECKING:
    from spectrace.core.spec.typed.instance import Instance
    from spectrace.core.spec.typed.model import FaultDecl, InstanceDecl


def format_title(instance: Instance) -> Text:
    """Returns the title of a report, such as `two_phase_commit · small (RM = 3)`."""
    return make_title(instance.model.name, instance.name, format_sizes(instance, defaults=False))


def make_title(spec: str, instance: str, sizes: str) -> Text:
    return Text.assemble((spec, BOLD), f" · {instance}", f" ({sizes})" if sizes else "")


def format_sizes(instance: Instance, defaults: bool = True) -> str:
    """Returns the sizes of the sorts and the parameters, such as `RM = 3, max_ballot = 2`.

    defaults: include the parameters that have their default value.
    """
    from spectrace.core.report.display import Display

    display = Display(instance)
    model = instance.model
    params = [name for name in model.params if defaults or not _has_default(instance, name)]
    sizes = [f"{name} = {display.value(instance.sizes[name])}" for name in (*model.sorts, *params)]
    return ", ".join(sizes)


def _has_default(instance: Instance, param: str) -> bool:
    from spectrace.core.spec.typed.ir import Const

    default = instance.model.params[param].default
    return isinstance(default, Const) and default.value == instance.sizes[param]


def format_faults(instance: Instance) -> list[str]:
    """The faults of an instance, such as `crash(Shop) <= 1`."""
    return [_format_fault(instance, fault) for fault in _declaration(instance).faults]


def _format_fault(instance: Instance, fault: FaultDecl) -> str:
    if fault.span:
        return snippet(instance.model.source, fault.span).removeprefix("fault ")
    from spectrace.core.spec.typed.ir import Const

    # It was given on the command line, so it has no source text.
    target = f"({fault.target})" if fault.target else ""
    budget = f" <= {fault.budget.value}" if isinstance(fault.budget, Const) else ""
    return fault.kind + target + budget


def format_bound(instance: Instance) -> str | None:
    """The source text of an instance's bound, if it has one."""
    span = _declaration(instance).bound_span
    return snippet(instance.model.source, span) if span else None


def name_bound(instance: Instance) -> str:
    """What cuts steps. A declared capacity cuts the faults for which it has no room."""
    from spectrace.core.spec.semantics.bounds import FULL

    if instance.limits_backlog:
        return f"the backlog of {instance.model.get_backlog(instance.name)} closed connections"
    if FULL not in instance.vars:
        return "the bound"
    return "the bound and the capacity" if format_bound(instance) else "the network's capacity"


def format_view(instance: Instance) -> str | None:
    """The source text of an instance's view, if it has one."""
    texts = [snippet(instance.model.source, e.span) for e in _declaration(instance).view]
    return ", ".join(texts) or None


def format_conditions(instance: Instance) -> str:
    """Returns the faults, bound and hidden variables of an instance as a phrase, or "".

    An example is `under crash(Shop) <= 1, within the bound x <= 3`.
    """
    parts = []
    if faults := format_faults(instance):
        parts.append(f"under {', '.join(faults)}")
    if bound := format_bound(instance):
        parts.append(f"within the bound {bound}")
    if hidden := _declaration(instance).hidden:
        pronoun = "it" if len(hidden) == 1 else "them"
        parts.append(f"without {', '.join(hidden)} and the properties that read {pronoun}")
    return ", ".join(parts)


def describe_connections(instance: Instance) -> Iterator[str]:
    """Yields who connects in a tcp network, and what does not end its connections."""
    if names := ", ".join(map(" and ".join, instance.model.list_peers())):
        yield f"peers, either of which may connect: {names}"
    if instance.model.closing and all(x.kind != "disconnect" for x in instance.actions):
        if format_faults(instance):
            yield "the network breaks no connection"
        else:
            yield "without faults: connections end only by `close`"


def list_assumptions(instance: Instance, deadlock: bool) -> list[str]:
    """What a pass assumes where real systems often differ, if the instance can be affected.

    instance: with the temporal properties and refinements that the verdict covers.
    deadlock: it also covers deadlocks.
    """
    model = instance.model
    faults = _declaration(instance).faults
    targets = {fault.target for fault in faults if fault.kind == "crash"}
    crashing = set(model.processes) if None in targets else targets
    assumptions = []
    if crashing and instance.messages and instance.network in ("bag", "fifo"):
        assumptions.append("a crash loses no message")
    if _may_need_redelivery(instance, deadlock and bool(crashing)):
        assumptions.append("old messages are delivered again")
    if instance.network != "tcp":
        return assumptions
    if any(not (model.dials(p, q) or model.dials(q, p)) for p, q in model.connected):
        assumptions.append("peers are connected from the start")
    if servers := model.list_pushing_servers():
        assumptions.append(f"a client has dialled before {' or '.join(servers)} first sends to it")
    if servers and (faults or model.closing):
        assumptions.append(f"{' or '.join(servers)} sends on the newest socket, except to reply")
    return assumptions


def describe_assumptions(assumptions: list[str]) -> list[str]:
    """The line of a report about them, or none."""
    return [f"assuming that {' and that '.join(assumptions)}"] if assumptions else []


def _may_need_redelivery(instance: Instance, may_forget: bool) -> bool:
    """Can progress depend on a set network? may_forget: a crash could lead to a deadlock."""
    handlers = [action for action in instance.actions if action.receive]
    kinds = {prop.kind for prop in instance.temporal}
    has_liveness = bool(kinds - {"recoverable"}) or instance.refines_fairly
    relies = "recoverable" in kinds or (has_liveness and any(x.fair for x in handlers))
    relies |= may_forget and instance.may_idle
    return instance.network == "set" and bool(handlers) and relies


def symmetric_sorts(instance: Instance) -> list[str]:
    """The sorts that have several interchangeable identities."""
    return [sort for sort, size in instance.sorts.items() if size > 1]


def _declaration(instance: Instance) -> InstanceDecl:
    from spectrace.core.spec.typed.model import InstanceDecl

    return instance.model.instances.get(instance.name) or InstanceDecl(instance.name)
