"""Instance declarations and their items."""

from __future__ import annotations

from spectrace.base.fast_dataclass import dataclass
from spectrace.language.syntax.base import Ident, Node
from spectrace.language.syntax.declarations import Decl, Fairness
from spectrace.language.syntax.expressions import Expr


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
    """Overrides how a variable is treated. kind: "volatile" | "durable" | "hide" """

    kind: str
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
    pass


@dataclass(slots=True)
class AsksItem(Item):
    """`asks NAME`: a liveness, recoverable or refines property that is checked only in the
    instances that ask for it.
    """

    name: Ident


@dataclass(slots=True)
class NetworkItem(Item):
    """Overrides the kind of network."""

    kind: Ident


@dataclass(slots=True)
class FairItem(Item):
    """Overrides the fairness of an action, a handler (`on`) or a whole process.

    `fair` None: unfair.
    """

    fair: Fairness | None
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
