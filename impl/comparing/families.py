"""Protocols that can be measured under the same load."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Any

from spectrace.checker.errors import Mistake
from spectrace.impl.comparing.cluster import CONDITIONS, Cluster
from spectrace.impl.comparing.operations import Operations, transactions
from spectrace.impl.comparing.requests import Store
from spectrace.impl.runtime.plan import Plan


@dataclass(frozen=True)
class Family:
    """A class of comparable protocols.  `name`: what is compared.  `without`: the conditions that do not apply.  `silence`: does
    a run have several operations, so that the longest time without an answer can be measured?"""

    name: str
    without: tuple[str, ...] = ()
    silence: bool = True

    @property
    def conditions(self) -> list[str]:
        return [name for name in CONDITIONS if name not in self.without]


REQUESTS = Family("requests")
FAMILIES = {  # names of operations → the family of the protocols that have them
    ("read", "write"): Family("requests", ("full_load", "stops")),
    ("acquire",): Family("locks", ("stops",)),
    ("commit",): Family("transactions", ("full_load", "stops"), False),
    ("decided",): Family("decisions", ("full_load", "stops"), False),
}


def family_of(plan: Plan) -> Family:
    """The family of a protocol.  Raises Mistake if there is nothing to measure."""
    operations = plan.protocol.operations
    found = next((family for names, family in FAMILIES.items() if any(n in operations for n in names)), None)
    if plan.protocol.service:
        return REQUESTS
    if found is None:
        what = f"{plan.nodes.instance.model.name}: nothing says what its users wait for"
        raise Mistake(what, plan.protocol.instead or "a process with `def decided() = …` does: see `spectrace docs compare`")
    return found


def measured(plan: Plan, seed: int, condition: str) -> tuple[dict[str, Any], Cluster]:
    """The figures of a run, and the cluster.  Raises Mistake."""
    family = family_of(plan)
    if condition in family.without:
        raise Mistake(f"{plan.nodes.instance.model.name}: the condition {condition} means nothing for {family.name}")
    if family.name in ("transactions", "decisions"):
        found, cluster = transactions(plan, seed, condition)
        return {"family": family.name, **found}, cluster
    one = Store(plan, seed, condition) if plan.protocol.service else Operations(plan, seed, condition)
    return {"family": family.name, **one.measure()}, one


__all__ = ["Family", "family_of", "measured"]
