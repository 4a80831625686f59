"""A Model: one protocol as declared, with names resolved and expressions typed.  Its sizes are
symbolic until `bind` gives them.

Declarations are in the order of the text.  The variable `x: T` of a process P is a state variable
`x` ("P.x" if two processes use the name) of type MapOf(identity of P, T), or T if P has no
identities.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import field, replace
from functools import cached_property
from typing import Any

from spectrace.base.fast_dataclass import dataclass
from spectrace.base.source import Source
from spectrace.core.typed.ir import Expr, Node, Stmt
from spectrace.core.typed.types import Enum, Record, Type


@dataclass(frozen=True)
class ParamDecl(Node):
    """`type`: Bool, Int or Enum.

    `default`: an expression without free names; None if every instance must give a value.
    """

    name: str
    type: Type
    default: Expr | None = None


@dataclass(frozen=True)
class VarDecl(Node):
    """`init`: the initial value, or with `choice` the set of possible ones.  For a process variable
    `type` is the map, `cell` the type of its values, and `init` is for one process and may use
    Local("self").  `after`: the variables whose initial values it reads; for a `constant`, the
    earlier constants of its sort.
    """

    name: str
    type: Type
    cell: Type
    init: Expr
    choice: bool = False
    process: str | None = None
    durable: bool = False
    ghost: bool = False
    after: tuple[str, ...] = ()
    constant: bool = False  # a `param` of a sort: one fixed identity
    counter: bool = False  # the program counter of a `steps` block


@dataclass(frozen=True)
class MessageDecl(Node):
    """`payload` has the declared fields.  `to`: the identity type of the addressee, if it has one;
    `sender`: of the sender, if a handler uses it.
    """

    name: str
    payload: Record
    to: Type | None = None
    sender: Type | None = None
    cap: Expr | None = None


@dataclass(frozen=True)
class NetworkDecl(Node):
    """kind: "set" | "bag" | "fifo".  `capacity`: of the set, the bag, or each fifo channel."""

    kind: str = "set"
    capacity: Expr | None = None


@dataclass(frozen=True)
class ProcessDecl(Node):
    """`ident`: the type of its identities (sort, range or enum); None: a single process.

    `on_restart` runs after a crash.
    """

    name: str
    ident: Type | None
    on_restart: tuple[Stmt, ...] = ()

    @property
    def identities(self) -> Type:
        """The type of its identities; a single process has its name as the only one."""
        return self.ident or Enum(self.name, (self.name,))


@dataclass(frozen=True)
class Receive:
    """The message that a handler receives.  `fields`, `sender`: the names bound to its fields and
    its sender.  `discard`: the condition under which the receiver will never use the message.
    """

    message: str
    fields: tuple[str, ...]
    sender: str | None = None
    discard: Expr | None = None


@dataclass(frozen=True)
class Fairness:
    """Fairness of an action: it is taken infinitely often if it is enabled from some time on (weak)
    or infinitely often (`strong`).  That applies to each combination of process, parameters and
    message (in a fifo network: sender), or, if `joint`, to all of them together.
    """

    strong: bool = False
    joint: bool = False


@dataclass(frozen=True)
class Action(Node):
    """`params`: (local name, type).

    In a process with identities `self` is Local("self") and not among them.
    """

    name: str
    params: tuple[tuple[str, Type], ...]
    body: tuple[Stmt, ...]
    process: str | None = None
    receive: Receive | None = None
    fair: tuple[Fairness, ...] = ()
    drawn: int = 0  # the number of quorum parameters; they are the first choices of the body
    steps: str | None = None  # the name of the `steps` block that it belongs to


@dataclass(frozen=True)
class Def(Node):
    """A pure definition."""

    name: str
    params: tuple[tuple[str, Type], ...]
    body: Expr
    process: str | None = None


@dataclass(frozen=True)
class Quorum(Node):
    """A family of subsets of a sort; the definition `name` is the set of them.  `meets`: families
    whose members intersect all members of this one, which every instance checks.
    """

    name: str
    sort: str
    majority: bool  # declared without a predicate: more than half
    binder: str = ""
    predicate: Expr | None = None
    meets: tuple[str, ...] = ()


@dataclass(frozen=True)
class Property(Node):
    """kind: "invariant" | "lemma" | "step" | "reachable"."""

    kind: str
    name: str
    expr: Expr


@dataclass(frozen=True)
class Temporal(Node):
    """A property of infinite behaviours, for each value of `binders` (name, set).  kind:
    "eventually" | "eventually always" | "always eventually" (of `first`) | "leads_to" | "leads_to
    always" (from `first` to `then`) | "recoverable" (from every reachable state the protocol can
    reach one in which `first` is true).
    """

    kind: str
    name: str
    binders: tuple[tuple[str, Expr], ...]
    first: Expr
    then: Expr | None = None


@dataclass(frozen=True)
class Assume(Node):
    """A condition on parameters and sizes.

    An instance for which it is false is refused (exit 10).
    """

    expr: Expr
    text: str


@dataclass(frozen=True)
class FaultDecl(Node):
    """kind: "crash" | "stop" | "byzantine" (of `target`, a process) | "loss" | "duplication" (of
    `target`, a message, or None: any).
    """

    kind: str
    target: str | None
    budget: Expr


@dataclass(frozen=True)
class Count:
    """An expected number.  `witness`: the other tool that computed it."""

    number: int
    witness: str = ""


@dataclass(frozen=True)
class Expect(Node):
    """verdict: "holds" | "violates" | "deadlock" | "fault".  `counts` keys: "states", "orbits",
    "transitions", "length", "depth".
    """

    verdict: str
    property: str | None = None
    counts: dict[str, Count] = field(default_factory=dict)


@dataclass(frozen=True)
class InstanceDecl(Node):
    """`sizes`: closed expressions for sorts and params.

    `names`: display names of identities, by sort.
    """

    name: str
    sizes: dict[str, Expr] = field(default_factory=dict)
    names: dict[str, tuple[str, ...]] = field(default_factory=dict)
    faults: tuple[FaultDecl, ...] = ()
    volatile: tuple[str, ...] = ()
    durable: tuple[str, ...] = ()
    bound: Expr | None = None
    expect: Expect | None = None
    slow: bool = False
    # ("action", "on", "steps" or "process", its name, its fairness or None)
    fair: tuple[tuple[str, str, Fairness | None], ...] = ()
    # the on-request temporal properties and refinements that this instance checks
    asks: tuple[str, ...] = ()
    steps: Expr | None = None  # the bound of steps, over the states before and after
    network: str | None = None  # overrides the spec's kind of network
    hidden: tuple[str, ...] = ()  # ghosts that are left out of the state
    view: tuple[Expr, ...] = ()  # if not empty, `check` identifies states by these expressions

    def keeps(self, v: VarDecl) -> bool:
        """Does the variable survive a crash in this instance?"""
        if v.process is None or v.ghost or v.name in self.durable:
            return True
        return v.durable and v.name not in self.volatile


@dataclass(frozen=True)
class RefinementDecl(Node):
    """A property: this protocol implements the abstract one that `spec` describes.

    written: the name of that spec in this one.  sorts: the type that stands for each sort of
    `spec`.  params: the values of its parameters.  mapping: the values of its variables, as
    expressions over the state of this protocol.
    """

    name: str
    written: str
    spec: Model
    sorts: dict[str, Type]
    params: dict[str, Expr]
    mapping: dict[str, Expr]


@dataclass(frozen=True)
class ScenarioEvent(Node):
    """A line of a scenario.

    kind: "anything" (any number of steps), "expect" (`cond` is true here), or the kind of the
    Transition to take.  name: of the action or message.  process: the process type that takes the
    step (None: any); identity: which process of that type.  given: (position, value) of parameters
    or fields.  to, sender: the receiver and sender of the message.  forged: a Byzantine process
    sends it.  chosen: (name, value) of choices in the step.
    """

    kind: str
    name: str = ""
    process: str | None = None
    identity: Expr | None = None
    given: tuple[tuple[int, Expr], ...] = ()
    to: Expr | None = None
    sender: Expr | None = None
    forged: bool = False
    chosen: tuple[tuple[str, Expr], ...] = ()
    cond: Expr | None = None


@dataclass(frozen=True)
class Scenario(Node):
    """A claim that some behaviour has these steps in this order, or, if not `possible`, that none
    has.  instances: the names of those in which it is checked.
    """

    name: str
    events: tuple[ScenarioEvent, ...]
    possible: bool = True
    instances: tuple[str, ...] = ()


@dataclass(frozen=True)
class Dependency:
    """A file that was read for a model.  `word`: "import" or "refines", which the spec in the file
    `user` says with the name `written`.  `source`: what that name led to."""

    word: str
    user: str
    written: str
    source: Source


@dataclass(frozen=True)
class Model:
    """One protocol, resolved."""

    name: str
    doc: str
    source: Source
    sorts: tuple[str, ...]
    params: dict[str, ParamDecl]
    types: dict[str, Type]
    network: NetworkDecl
    messages: dict[str, MessageDecl]
    vars: dict[str, VarDecl]
    processes: dict[str, ProcessDecl]
    actions: tuple[Action, ...]
    defs: dict[str, Def]
    quorums: dict[str, Quorum]
    properties: tuple[Property, ...]
    assumes: tuple[Assume, ...]
    terminal: Expr | None  # states that may have no successor; None: no state may
    instances: dict[str, InstanceDecl]
    warnings: tuple[Any, ...] = ()
    temporal: tuple[Temporal, ...] = ()
    refinements: tuple[RefinementDecl, ...] = ()
    scenarios: tuple[Scenario, ...] = ()
    capacities: Mapping[str, int] = field(
        default_factory=dict
    )  # for the sizes that the text leaves out (core/typed/capacities.py)
    # all other files that were read for it, also those of its modules and abstract specs
    dependencies: tuple[Dependency, ...] = field(default=(), compare=False)

    @property
    def rooms(self) -> Mapping[str, int]:
        """The name of `capacities` in release 0.2.0."""
        return self.capacities

    def __repr__(self) -> str:
        return f"<Model {self.name} with the instances {', '.join(self.instances) or '(none)'}>"

    def __getstate__(self) -> dict[str, Any]:
        return vars(self).copy()  # another thread may add a cached property while this one pickles

    @cached_property
    def handlers(self) -> dict[str, list[str]]:
        """The processes that handle each message."""
        found: dict[str, list[str]] = {}
        for a in self.actions:
            if a.receive and a.process:
                found.setdefault(a.receive.message, []).append(a.process)
        return found

    def checks(self, name: str, d: InstanceDecl) -> bool:
        """Is a temporal property or a refinement checked in this instance?  If some instances ask
        for it, only in those.
        Never with a view, since the check needs every state and step.
        """
        return not d.view and (
            name in d.asks or not any(name in other.asks for other in self.instances.values())
        )

    @cached_property
    def beginning(self) -> list[VarDecl]:
        """The variables in the order in which they get their initial values."""
        found: dict[str, VarDecl] = {}

        def add(v: VarDecl) -> None:
            if v.name not in found:
                for name in v.after:
                    add(self.vars[name])
                found[v.name] = v

        for v in self.vars.values():
            add(v)
        return list(found.values())

    def carried(self, d: InstanceDecl) -> Model:
        """The protocol with the kind of network that an instance has."""
        return (
            self
            if d.network in (None, self.network.kind)
            else replace(self, network=NetworkDecl(d.network, span=d.span))
        )

    @property
    def limited(self) -> bool:
        """Does a set network have a capacity?"""
        return self.network.capacity is not None or any(
            m.cap is not None for m in self.messages.values()
        )

    def place(self, node: Node) -> str:
        """file:line of a node."""
        if node.span is None:
            return self.source.name
        source, span = self.source.place(node.span)
        return f"{source.name}:{span.line}"
