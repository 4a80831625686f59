"""What an instance says."""

from __future__ import annotations

from spectrace.checker.core.records import dataclass
from spectrace.checker.language.syntax.base import Ident, Node
from spectrace.checker.language.syntax.declarations import Decl, Fairness
from spectrace.checker.language.syntax.expressions import Expr


@dataclass(slots=True)
class Item(Node):
    """Base of what an instance says."""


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
    """What becomes of a variable.  kind: "volatile" | "durable" | "hide" """

    kind: str
    process: Ident | None
    name: Ident


@dataclass(slots=True)
class BoundItem(Item):
    expr: Expr


@dataclass(slots=True)
class ViewItem(Item):
    """What tells states apart.  It takes the rest of its line."""

    exprs: list[Expr]


@dataclass(slots=True)
class CountItem(Item):
    what: Ident
    number: int
    witness: str | None


@dataclass(slots=True)
class SlowItem(Item):
    pass


@dataclass(slots=True)
class AsksItem(Item):
    """A property of endless behaviours or a refinement that is looked at here, and elsewhere only where it is asked for, too."""

    name: Ident


@dataclass(slots=True)
class NetworkItem(Item):
    """Another kind of network"""

    kind: Ident


@dataclass(slots=True)
class FairItem(Item):
    """How fair an action, a handler (`on`) or all of a process is here; `fair` None: not at all."""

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
