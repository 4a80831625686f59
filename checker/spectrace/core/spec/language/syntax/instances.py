"""The syntax nodes of `instance` declarations.

An instance makes a spec finite and says what checking it should give. It is a list of items:

    instance small: Node = 3, fault crash(Node) <= 1, bound len(log) <= 3
        expect holds

These four are a Setting, a FaultItem, a BoundItem and an ExpectItem.
"""

from __future__ import annotations

from spectrace.core.base.fast_dataclass import dataclass
from spectrace.core.spec.language.syntax.base import Ident, Node
from spectrace.core.spec.language.syntax.declarations import Decl, Fairness
from spectrace.core.spec.language.syntax.expressions import Expr


@dataclass(slots=True)
class Item(Node):
    """Base of the items of an instance."""


@dataclass(slots=True)
class Setting(Item):
    name: Ident
    value: Expr


@dataclass(slots=True)
class FaultItem(Item):
    kind: Ident
    target: Ident | None
    budget: Expr


@dataclass(slots=True)
class ResetItem(Item):
    """Overrides whether a crash resets a variable, or (`hide`) leaves a ghost out of the state."""

    kind: str  # "volatile", "durable" or "hide"
    process: Ident | None
    name: Ident


@dataclass(slots=True)
class BoundItem(Item):
    expr: Expr


@dataclass(slots=True)
class ViewItem(Item):
    """The expressions that distinguish states. The item extends to the end of its line."""

    exprs: list[Expr]


@dataclass(slots=True)
class CountItem(Item):
    """An expected count, such as `states 288`. `witness`: the other tool that computed it."""

    what: Ident
    number: int
    witness: str | None


@dataclass(slots=True)
class SlowItem(Item):
    pass  # `slow`: the instance is only tested on request


@dataclass(slots=True)
class AsksItem(Item):
    """`asks NAME`: only the instances that ask for this property check it."""

    name: Ident


@dataclass(slots=True)
class NotCheckedItem(Item):
    """`not_checked "Retry"`: the verdict need not cover this."""

    pattern: str


@dataclass(slots=True)
class NetworkItem(Item):
    """Overrides the kind of network."""

    kind: Ident


@dataclass(slots=True)
class FairItem(Item):
    """Overrides the fairness of an action, a handler (`on`) or a whole process."""

    fair: Fairness | None  # None for `unfair`
    handler: bool
    name: Ident


@dataclass(slots=True)
class ExpectItem(Item):
    verdict: Ident
    name: Ident | None


@dataclass(slots=True)
class InstanceDecl(Decl):
    name: Ident
    items: list[Item]
