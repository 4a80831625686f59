"""An Instance: one protocol with finite sizes.  Every engine starts from it."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from dataclasses import field, replace
from functools import cached_property

from spectrace.base.errors import BindError
from spectrace.base.fast_dataclass import dataclass
from spectrace.core.typed import ir, ranks, types
from spectrace.core.typed.build import elem, fit
from spectrace.core.typed.model import (
    Expect,
    Fairness,
    Model,
    Property,
    Receive,
    Scenario,
    Temporal,
)
from spectrace.core.typed.operators.table import TRUE
from spectrace.core.typed.traversal import reads, subst
from spectrace.core.typed.values import Value


@dataclass(frozen=True)
class Var(ir.Node):
    """A state variable.  `choice`: `init` is the set of possible initial values.  `keyed`: a map
    with one cell for each process; then `init` is for one cell.  `hidden`: empty if the spec
    declares it, else what it was made for: "network", "fault", "bound" or "scenario".  `init` may
    read the initial values of other variables; a keyed one only those of the same process.
    """

    name: str
    type: types.Type
    init: ir.Expr
    choice: bool = False
    keyed: bool = False
    process: str | None = None
    durable: bool = True
    ghost: bool = False
    hidden: str = ""

    def begin(self, me: ir.Expr | None, local: str) -> Iterator[ir.Stmt]:
        """The statements that initialize the variable (of the process `me`).

        `local`: the name for a chosen value.
        """
        path: tuple[ir.Expr | str, ...] = () if me is None else (me,)
        init = self.init if me is None else subst(self.init, {"self": me})
        if not self.choice:
            yield ir.Assign(self.name, path, init, span=self.span)
            return
        if kept := as_filter(init):
            x = ir.Local(elem(kept.domain), local)
            yield ir.Choose(
                local, x.type, kept.domain, subst(kept.where, {kept.name: x}), span=self.span
            )
            yield ir.Assign(
                self.name, path, fit(x, elem(init), f"`{self.name}`", self.span), span=self.span
            )
        else:
            yield ir.Choose(local, elem(init), init, TRUE, span=self.span)
            yield ir.Assign(self.name, path, ir.Local(elem(init), local), span=self.span)


def as_filter(e: ir.Expr) -> ir.SetOf | None:
    """`e` if it is a filter `{x for x in S if P}`, whose elements can be enumerated without
    building the set; else None.
    """
    e = e.value if isinstance(e, ir.Fit) else e
    return (
        e
        if isinstance(e, ir.SetOf) and isinstance(e.body, ir.Local) and e.body.name == e.name
        else None
    )


def sort_by_dependency(variables: Iterable[Var]) -> list[Var]:
    """The variables in a stable topological order: each comes after those that its initial value
    reads.
    """
    known = {v.name: v for v in variables}
    found = dict[str, Var]()

    def add(v: Var) -> None:
        if v.name not in found:
            for name in sorted(reads(v.init) & known.keys(), key=list(known).index):
                add(known[name])
            found[v.name] = v

    for v in known.values():
        add(v)
    return list(found.values())


def hidden_var(name: str, t: types.Type, value: Value, kind: str) -> Var:
    """A variable that the spec does not declare, with its initial value.

    `kind`: what it is for (`Var.hidden`).
    """
    return Var(name, t, ir.Const(t, value), hidden=kind)


def check_finite(t: types.Type, declared: ir.Node) -> None:
    """Raises BindError if a type has infinitely many values."""
    try:
        types.card(t)
    except types.Infinite:
        raise BindError(
            f"`{getattr(declared, 'name', '')}` has an unbounded type, {types.show(t)}",
            declared.span,
        ) from None


@dataclass(frozen=True)
class MessageType:
    """A message type.  `payload` has the declared fields; `full` also has `to` and `from`, in this
    order, if the network keeps them.  `var`: the network variable that holds the messages.
    `receiver`: the receiving process if it has no identities.
    """

    name: str
    payload: types.Record
    full: types.Record
    to: types.Type | None
    sender: types.Type | None
    var: str
    receiver: Value = None


@dataclass(frozen=True)
class Transition(ir.Node):
    """An action.  kind: "action" | "handler" | "crash" | "stop" | "byzantine" | "loss" |
    "duplication", and in a local instance "start" | "restart".  In a process with identities the
    first parameter is "self".
    """

    name: str
    params: tuple[tuple[str, types.Type], ...]
    body: tuple[ir.Stmt, ...]
    process: str | None = None
    receive: Receive | None = None
    kind: str = "action"
    fair: tuple[Fairness, ...] = ()
    drawn: int = 0  # the number of quorum parameters; they are the first choices of the body


@dataclass(frozen=True)
class BoundRefinement(ir.Node):
    """A property: every behaviour, seen through `mapping`, is one of the abstract instance.
    mapping: for each variable of the abstract instance an expression over the state of this one, of
    the same type.
    """

    name: str
    abstract: Instance
    mapping: dict[str, ir.Expr]


@dataclass(frozen=True)
class Instance:
    """A protocol with finite types.

    Networks and faults are variables and actions like all others.
    """

    model: Model
    name: str
    sizes: dict[str, Value]
    names: dict[str, tuple[str, ...]]
    network: str
    messages: dict[str, MessageType]
    vars: dict[str, Var]
    actions: tuple[Transition, ...]
    properties: tuple[Property, ...]
    terminal: ir.Expr
    bound: ir.Expr | None
    expect: Expect | None
    records: dict[str, types.Record] = field(default_factory=dict)
    temporal: tuple[Temporal, ...] = ()
    refinements: tuple[BoundRefinement, ...] = ()
    scenarios: tuple[Scenario, ...] = ()
    # the rooms for the depth of recursive definitions
    depths: dict[str, int] = field(default_factory=dict)
    # if not empty, `check` identifies states by these expressions (view.py)
    view: tuple[ir.Expr, ...] = ()
    # if the instance hides ghosts: the model that still has them (hiding.py)
    unhidden: Model | None = None

    def __repr__(self) -> str:
        sizes = ", ".join(f"{n} = {v}" for n, v in self.sizes.items())
        return f"<Instance {self.name} of {self.model.name}: {sizes}>"

    @property
    def sorts(self) -> dict[str, int]:
        """The number of identities of each sort."""
        return {s: int(self.sizes[s]) for s in self.model.sorts}

    @cached_property
    def initial(self) -> tuple[ir.Stmt, ...]:
        """The statements that make an initial state."""
        found: list[ir.Stmt] = []
        for v in sort_by_dependency(self.vars.values()):
            if v.keyed:
                assert isinstance(v.type, types.MapOf)
                for i, k in enumerate(types.values(v.type.key)):
                    found += v.begin(ir.Const(v.type.key, k), f"{v.name}#init.{i}")
            else:
                found += v.begin(None, f"{v.name}#init")
        return tuple(found)

    @property
    def refines_fairly(self) -> bool:
        """Is an action of an abstract instance fair?"""
        return any(a.fair for r in self.refinements for a in r.abstract.actions)

    def without(self, name: str) -> Instance:
        """The same instance without the property, refinement or scenario of this name."""
        return replace(
            self,
            properties=tuple(p for p in self.properties if p.name != name),
            temporal=tuple(t for t in self.temporal if t.name != name),
            refinements=tuple(r for r in self.refinements if r.name != name),
            scenarios=tuple(s for s in self.scenarios if s.name != name),
        )

    def asked(self) -> Iterator[tuple[Property, int]]:
        """The properties that are evaluated in every state, each with its rank.  Of several spec
        faults at the same depth the one of lowest rank is reported (ranks.py).  The bound,
        `terminal` and the conditions
        of temporal properties and the mappings of refinements are included because they can
        fault.
        """
        for first, kinds in (
            (ranks.INVARIANT_RANK, ("invariant", "lemma")),
            (ranks.REACHABLE_RANK, ("reachable",)),
        ):
            for i, p in enumerate(p for p in self.properties if p.kind in kinds):
                yield p, first + i
        if self.bound is not None:
            yield Property("bound", "bound", self.bound), ranks.BOUND_RANK
        yield Property("terminal", "terminal", self.terminal), ranks.TERMINAL_RANK
        for i, t in enumerate(self.temporal):
            yield Property("temporal", t.name, _conditions(t)), ranks.TEMPORAL_RANK + i
        mapped = [(r.name, e) for r in self.refinements for e in r.mapping.values()]
        for i, (name, e) in enumerate(mapped):
            yield Property("temporal", name, e), ranks.MAPPING_RANK + i


def _conditions(t: Temporal) -> ir.Expr:
    """An expression that faults in the states in which a condition of a temporal property does."""
    found = (
        ir.Let(types.BOOL, f"{t.name}#first", t.first, t.then) if t.then is not None else t.first
    )
    for name, domain in reversed(t.binders):
        found = ir.Quant(types.BOOL, "forall", name, domain, found)
    return found
