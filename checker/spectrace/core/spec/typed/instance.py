"""An Instance: one protocol with finite sizes. Every engine starts from it.

A Model (model.py) is the typed spec, whose sorts and parameters are still symbolic. Binding it to
values such as `Node = 3` (instantiate/) gives an Instance: a transition system with finite
variables, actions and properties. Definitions are inlined. Networks and faults, such as crashes and
lost messages, have become ordinary variables and actions.

A process declaration stands for one process for each identity, a value of its sort, range or enum.
Each of its variables is then a map with one cell for each identity, and its actions take the
identity as the parameter "self".
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator
from functools import cached_property

from spectrace.core.base.errors import BindError
from spectrace.core.base.fast_dataclass import dataclass, field, replace
from spectrace.core.base.not_checked import DeclaredIn
from spectrace.core.spec.typed import ir, ranks, types
from spectrace.core.spec.typed.build import elem, fit
from spectrace.core.spec.typed.connections import FINISHED, LISTEN, NOTICED, USED
from spectrace.core.spec.typed.model import (
    CONNECTION,
    ORIGIN,
    Expect,
    Fairness,
    Model,
    NetworkKind,
    Property,
    Receive,
    Scenario,
    Temporal,
)
from spectrace.core.spec.typed.operators.table import TRUE
from spectrace.core.spec.typed.traversal import (
    assigned_variables,
    expressions_of,
    reads,
    statements,
    subst,
)
from spectrace.core.spec.typed.values import Value

ADDRESS_SUFFIX = " address"  # see `address_field`
FORGED = "forged "  # + a type of message: the hidden set of instantiate/forgeries.py


@dataclass(frozen=True)
class Var(ir.Node):
    """A state variable."""

    name: str
    type: types.Type
    init: ir.Expr
    """The initial value. It may read those of other variables; if `keyed`, only of the same
    process."""
    choice: bool = False
    """Is `init` the set of possible initial values?"""
    keyed: bool = False
    """Is it a map with one cell for each process? Then `init` is for one cell."""
    process: str | None = None
    durable: bool = True
    """Does it survive a crash of its process?"""
    ghost: bool = False
    hidden: str = ""
    """Empty if the spec declares it, else its purpose: "network", "connection", "fault", "bound",
    "discard", "scenario" or "local"."""

    def begin(self, me: ir.Expr | None, local: str) -> Iterator[ir.Stmt]:
        """The statements that initialize the variable (of the process `me`).

        `local`: the name for a chosen value.
        """
        path: tuple[ir.Expr | str, ...] = () if me is None else (me,)
        init = self.init if me is None else subst(self.init, {"self": me})
        if not self.choice:
            yield ir.Assign(self.name, path, init, span=self.span)
            return
        if filtered := as_filter(init):
            x = ir.Local(elem(filtered.domain), local)
            where = subst(filtered.where, {filtered.name: x})
            yield ir.Choose(local, x.type, filtered.domain, where, span=self.span)
            value = fit(x, elem(init), f"`{self.name}`", self.span)
            yield ir.Assign(self.name, path, value, span=self.span)
        else:
            yield ir.Choose(local, elem(init), init, TRUE, span=self.span)
            yield ir.Assign(self.name, path, ir.Local(elem(init), local), span=self.span)


def as_filter(e: ir.Expr) -> ir.SetOf | None:
    """Returns `e` if it is `{x for x in S if P}`, which can be enumerated without building it."""
    e = e.value if isinstance(e, ir.Fit) else e
    if isinstance(e, ir.SetOf) and isinstance(e.body, ir.Local) and e.body.name == e.name:
        return e
    return None


def sort_by_dependency(variables: Iterable[Var]) -> list[Var]:
    """Sorts variables stably, so that each follows those that its initial value reads."""
    by_name = {v.name: v for v in variables}
    ordered = dict[str, Var]()

    def add(v: Var) -> None:
        if v.name not in ordered:
            for name in sorted(reads(v.init) & by_name.keys(), key=list(by_name).index):
                add(by_name[name])
            ordered[v.name] = v

    for v in by_name.values():
        add(v)
    return list(ordered.values())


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
        text = f"`{getattr(declared, 'name', '')}` has an unbounded type, {types.show(t)}"
        raise BindError(text, declared.span) from None


@dataclass(frozen=True)
class MessageType:
    """A message type in an instance."""

    name: str
    payload: types.Record
    """The declared fields, and in a tcp network then the number of the connection."""
    full: types.Record
    """The declared fields, then `to` and `from` if the network keeps them."""
    to: types.Type | None
    sender: types.Type | None
    var: str
    """The network variable that holds the messages."""
    receiver: Value = None
    """The receiving process, if it has no identities."""
    has_connection: bool = False

    def complete(self, receive: Receive) -> Receive:
        """Lets a handler of the model also bind the connection and its sender, in a tcp network."""
        if not self.has_connection:
            return receive
        fields = (*receive.fields, CONNECTION)
        return replace(receive, fields=fields, sender=receive.sender or ORIGIN)

    def field(self, word: str) -> str:
        """The field of `full` that has the receiver ("to") or the sender ("from")."""
        return address_field(self.payload, word)

    def bound_fields(self, receive: Receive) -> dict[str, str]:
        """The field of `full` that each name of a handler is bound to."""
        fields = dict(zip(receive.fields, types.positions(self.payload), strict=True))
        return fields | {receive.sender: self.field("from")} if receive.sender else fields

    def bound_types(self, receive: Receive) -> dict[str, types.Type]:
        """The type of each name that a handler binds."""
        field_types = dict(self.full.fields)
        return {name: field_types[field] for name, field in self.bound_fields(receive).items()}


def address_field(payload: types.Record, word: str) -> str:
    """The name `to` or `from` for an address, unless the message declares a field with it."""
    return word + ADDRESS_SUFFIX if word in dict(payload.fields) else word


@dataclass(frozen=True)
class Transition(ir.Node):
    """An action, a handler or a fault in an instance."""

    name: str
    params: tuple[tuple[str, types.Type], ...]
    """In a process with identities, the first one is "self"."""
    body: tuple[ir.Stmt, ...]
    process: str | None = None
    receive: Receive | None = None
    kind: str = "action"
    """"action", "handler", "crash", "stop", "byzantine", "loss", "duplication" or "disconnect";
    in the instance that a node of a real cluster runs, also "start" or "restart"."""
    fair: tuple[Fairness, ...] = ()
    drawn: int = 0
    """The number of quorum parameters. They are the first choices of the body."""
    ends: tuple[str, ...] = ()
    """The two kinds of process whose connection it breaks. For `on disconnect`, which is a handler
    without `receive`, its own and that of the peer. The connection is the last parameter."""
    numbers: ir.Expr | None = None
    """If that parameter has too many values to list, the set of those that are worth trying."""
    is_forged: bool = False
    """Is it the copy of a handler for the messages that only a Byzantine process has sent?"""

    @property
    def is_own(self) -> bool:
        """May the protocol count on this step? No other ends a deadlock, or helps to recover."""
        return self.kind in ("action", "handler") and not self.is_forged

    @property
    def is_fault(self) -> bool:
        return not (self.is_own or self.is_forged)

    @property
    def is_implicit(self) -> bool:
        """Does it stand for an `on disconnect` that the spec lacks, or for a server's listening?"""
        is_missing = self.kind == "handler" and bool(self.ends) and self.span is None
        return is_missing or bool(self.listening)

    @property
    def listening(self) -> tuple[str, ...]:
        """If a server listens again in this step, its kind and that of the client."""
        return tuple(self.name.split()[1:]) if self.name.startswith(LISTEN) else ()


@dataclass(frozen=True)
class BoundRefinement(ir.Node):
    """The property that every behaviour maps to one of the abstract instance."""

    name: str
    abstract: Instance
    mapping: dict[str, ir.Expr]
    """For each abstract variable, an expression of the same type over the concrete state."""
    drops_fairness: bool = False
    """Has the abstract spec fair actions, which are not fair here because no concrete one is?"""


@dataclass(frozen=True)
class Instance:
    """A protocol with finite types.

    Networks and faults are variables and actions like all others.
    """

    model: Model
    name: str
    sizes: dict[str, Value]
    """The value of every sort and parameter."""
    names: dict[str, tuple[str, ...]]
    """Display names of identities, by sort."""
    network: NetworkKind
    messages: dict[str, MessageType]
    vars: dict[str, Var]
    actions: tuple[Transition, ...]
    properties: tuple[Property, ...]
    terminal: ir.Expr
    """True in states that may have no successor."""
    bound: ir.Expr | None
    """False in states that are not explored."""
    expect: Expect | None
    records: dict[str, types.Record] = field(default_factory=dict)
    temporal: tuple[Temporal, ...] = ()
    refinements: tuple[BoundRefinement, ...] = ()
    scenarios: tuple[Scenario, ...] = ()
    is_resized: bool = False
    """Has the user changed sizes that the spec declares, for which its scenarios were written?"""
    depths: dict[str, int] = field(default_factory=dict)
    """The capacities of no variable: the depth of recursion, and what it and folds compute."""
    view: tuple[ir.Expr, ...] = ()
    """If not empty, `check` identifies states by these expressions (view.py)."""
    unhidden: Model | None = None
    """If the instance hides ghosts, the model that still has them (hiding.py)."""
    draws: Callable[[Transition, dict[str, Value]], Iterable[dict[str, Value]]] | None = None
    """For the replay of a walk: the values to try for the huge choices of an action in a state."""
    max_tries: int | None = None
    """For walks that count their work: the drawn choices of an action to try in a state."""
    guarantees: tuple[ir.Expr, ...] = ()
    """Invariants of the hidden variables, which hold by construction."""
    unevaluated: dict[str, str] = field(default_factory=dict)
    """The lowered refinements that are not among the properties, each with the reason."""

    def __repr__(self) -> str:
        sizes = ", ".join(f"{n} = {v}" for n, v in self.sizes.items())
        return f"<Instance {self.name} of {self.model.name}: {sizes}>"

    @property
    def has_channels(self) -> bool:
        """Does the network have a queue for each sender and receiver?"""
        return self.network.has_channels

    @property
    def has_faults(self) -> bool:
        return not all(action.is_own for action in self.actions)

    @property
    def may_deadlock(self) -> bool:
        """Can a state count as a deadlock? Not if the spec calls every state `terminal`."""
        return self.terminal != TRUE

    @property
    def limits_backlog(self) -> bool:
        """Can only the backlog of closed connections cut a step (instantiate/recycling.py)?"""
        return bool(self.model.closing) and self.bound is None

    @property
    def declared_backlog(self) -> int | None:
        """The limit that the instance states, if a search can apply it."""
        declaration = self.model.instances.get(self.name)
        if not (declaration and self.limits_backlog) or self.renumbering_obstacle:
            return None
        return None if declaration.backlog is None else self.model.get_backlog(self.name)

    @property
    def renumbering_obstacle(self) -> str | None:
        """Why the numbers of closed connections cannot be reused."""
        model = self.model
        if model.reads_numbers:
            return "the spec uses the numbers of connections"
        for one, other in sorted(model.closing):
            if not (model.dials(one, other) or model.dials(other, one)):
                return f"neither {one} nor {other} has a line `dials` for the other"
        if self.view or self.unhidden or self.refinements:
            return "the instance has a view, a hidden ghost or a refinement"
        return None

    @property
    def marks_forgeries(self) -> bool:
        """Has it a hidden set of forged messages (instantiate/forgeries.py)?"""
        return any(name.startswith(FORGED) for name in self.vars)

    @property
    def may_idle(self) -> bool:
        """Could receiving an old message again hide a deadlock (checking/spec/idle_states.py)?"""
        has_handlers = any(action.receive for action in self.actions)
        return self.network == "set" and has_handlers and self.may_deadlock

    @property
    def discarded_messages(self) -> list[str]:
        """Those that a `discard` removes. With several handlers, it is only a guard."""
        handlers = self.model.handlers
        receives = (action.receive for action in self.model.actions if action.receive)
        return [x.message for x in receives if x.discard and len(handlers[x.message]) == 1]

    @cached_property
    def idle_ghosts(self) -> frozenset[str]:
        """The ghosts whose change is no progress: all on which `terminal` does not depend."""
        ghosts = {name for name, var in self.vars.items() if var.ghost}
        needed = ghosts & reads(self.terminal)
        while True:
            writers = (x.body for x in self.actions if needed & assigned_variables(x.body))
            parts = (e for body in writers for s in statements(body) for e in expressions_of(s))
            read = {name for e in parts for name in ghosts & reads(e)}
            if read <= needed:
                return frozenset(ghosts - needed)
            needed |= read

    def has_progressed(self, before: dict[str, Value], after: dict[str, Value]) -> bool:
        if not (self.may_idle and self.idle_ghosts):
            return before != after
        return any(
            before.get(x) != value for x, value in after.items() if x not in self.idle_ghosts
        )

    @property
    def intended(self) -> tuple[str, ...]:
        """The `not_checked` patterns of its declaration: what the verdict need not cover."""
        declaration = self.model.instances.get(self.name)
        return declaration.intended if declaration else ()

    @property
    def declared_in(self) -> DeclaredIn:
        """Where the user can add to `intended`."""
        return DeclaredIn.INSTANCE if self.name in self.model.instances else DeclaredIn.NEW_INSTANCE

    @property
    def sorts(self) -> dict[str, int]:
        """The number of identities of each sort."""
        return {s: int(self.sizes[s]) for s in self.model.sorts}

    @cached_property
    def initial(self) -> tuple[ir.Stmt, ...]:
        """The statements that make an initial state."""
        body: list[ir.Stmt] = []
        for v in sort_by_dependency(self.vars.values()):
            if v.keyed:
                assert isinstance(v.type, types.MapOf)
                for i, key in enumerate(types.values(v.type.key)):
                    body += v.begin(ir.Const(v.type.key, key), f"{v.name}#init.{i}")
            else:
                body += v.begin(None, f"{v.name}#init")
        return tuple(body)

    @property
    def refines_fairly(self) -> bool:
        """Is an action of an abstract instance fair?"""
        return any(a.fair for r in self.refinements for a in r.abstract.actions)

    def name_used_connections(self, process: str, peer: str) -> str:
        """The hidden variable with the connection over which each process sends to each peer."""
        return f"{USED} {process} {peer}"

    def read_finished(
        self, state: dict[str, Value], kinds: tuple[str, ...], me: Value, other: Value
    ) -> tuple[int, frozenset[int]]:
        """The oldest connection that a process is not done with, and the newer ones that it is."""
        noticed, finished = (state.get(" ".join((x, *kinds))) for x in (NOTICED, FINISHED))
        assert noticed
        return noticed[me][other], finished[me][other] if finished else frozenset()

    def without(self, name: str) -> Instance:
        """A copy of the instance without the property, refinement or scenario of this name."""
        return replace(
            self,
            properties=tuple(p for p in self.properties if p.name != name),
            temporal=tuple(t for t in self.temporal if t.name != name),
            refinements=tuple(r for r in self.refinements if r.name != name),
            scenarios=tuple(s for s in self.scenarios if s.name != name),
        )

    def asked(self) -> Iterator[tuple[Property, int]]:
        """Yields the properties that are evaluated in every state, each with its rank (ranks.py).

        Of several errors at the same depth, that of the lowest rank is reported. The properties
        include the bound, `terminal`, the conditions of temporal properties and the mappings of
        refinements, because these can have evaluation errors.
        """
        invariants = [p for p in self.properties if p.kind in ("invariant", "lemma")]
        for rank, p in enumerate(invariants, ranks.INVARIANT_RANK):
            yield p, rank
        goals = [p for p in self.properties if p.kind == "reachable"]
        for rank, p in enumerate(goals, ranks.REACHABLE_RANK):
            yield p, rank
        if self.bound is not None:
            yield Property("bound", "bound", self.bound), ranks.BOUND_RANK
        yield Property("terminal", "terminal", self.terminal), ranks.TERMINAL_RANK
        for i, t in enumerate(self.temporal):
            yield Property("temporal", t.name, _conditions(t)), ranks.TEMPORAL_RANK + i
        mapped = [(r.name, e) for r in self.refinements for e in r.mapping.values()]
        for i, (name, e) in enumerate(mapped):
            yield Property("temporal", name, e), ranks.MAPPING_RANK + i


def _conditions(t: Temporal) -> ir.Expr:
    """An expression that fails in the states in which a condition of the property does."""
    e = t.first
    if t.then is not None:
        e = ir.Let(types.BOOL, f"{t.name}#first", t.first, t.then)
    for name, domain in reversed(t.binders):
        e = ir.Quant(types.BOOL, "forall", name, domain, e)
    return e
