"""Protocols that can be measured under the same load."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Any

from spectrace.base.errors import UsageError
from spectrace_impl.compare.cluster import CONDITIONS, MeasuredCluster
from spectrace_impl.compare.operations import OperationCluster, measure_transactions
from spectrace_impl.compare.requests import StoreCluster
from spectrace_impl.runtime.plan import ClusterPlan


@dataclass(frozen=True)
class ProtocolFamily:
    """A class of comparable protocols."""

    # What is compared.
    name: str
    # The conditions that do not apply.
    without: tuple[str, ...] = ()
    # Whether a run has several operations, so that the longest gap between replies is defined.
    silence: bool = True

    @property
    def conditions(self) -> list[str]:
        return [name for name in CONDITIONS if name not in self.without]


REQUESTS = ProtocolFamily("requests")
FAMILIES = {  # names of operations → the family of the protocols that have them
    ("read", "write"): ProtocolFamily("requests", ("full_load", "stops")),
    ("acquire",): ProtocolFamily("locks", ("stops",)),
    ("commit",): ProtocolFamily("transactions", ("full_load", "stops"), False),
    ("decided",): ProtocolFamily("decisions", ("full_load", "stops"), False),
}


def family_of(plan: ClusterPlan) -> ProtocolFamily:
    """The family of a protocol. Raises UsageError if there is nothing to measure."""
    operations = plan.protocol.operations
    match = next(
        (family for names, family in FAMILIES.items() if any(n in operations for n in names)), None
    )
    if plan.protocol.service:
        return REQUESTS
    if match is None:
        what = f"{plan.nodes.instance.model.name}: it defines no operation to measure"
        raise UsageError(
            what,
            plan.protocol.instead
            or "add `def decided() = …` to a process: see `spectrace docs compare`",
        )
    return match


def measure_protocol(
    plan: ClusterPlan, seed: int, condition: str
) -> tuple[dict[str, Any], MeasuredCluster]:
    """The figures of a run, and the cluster. Raises UsageError."""
    family = family_of(plan)
    if condition in family.without:
        raise UsageError(
            f"{plan.nodes.instance.model.name}: the condition {condition} does not apply to "
            f"{family.name}"
        )
    if family.name in ("transactions", "decisions"):
        figures, cluster = measure_transactions(plan, seed, condition)
        return {"family": family.name, **figures}, cluster
    one = (
        StoreCluster(plan, seed, condition)
        if plan.protocol.service
        else OperationCluster(plan, seed, condition)
    )
    return {"family": family.name, **one.measure()}, one


__all__ = ["ProtocolFamily", "family_of", "measure_protocol"]
