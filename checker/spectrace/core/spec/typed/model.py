"""A Model: one protocol as declared, with names resolved and expressions typed.

Its sizes are symbolic until `bind` gives them. Declarations are in the order of the text. The
variable `x: T` of a process P is a state variable `x` ("P.x" if two processes use the name) of type
MapOf(identity of P, T), or T if P has no identities.

The front end (language/) makes a Model from the text of a spec. Binding it to the sizes of one
`instance` declaration gives an Instance (instance.py), which the engines search.
docs/reference/language.md explains each declaration.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping
from enum import StrEnum
from functools import cached_property
from typing import Any, assert_never

from spectrace.core.base.errors import BindError
from spectrace.core.base.fast_dataclass import dataclass, field, replace
from spectrace.core.base.source import Source, Span
from spectrace.core.spec.typed.ir import Close, Const, Expr, Local, Node, Send, Stmt
from spectrace.core.spec.typed.temporal import TemporalExpr
from spectrace.core.spec.typed.traversal import statements
from spectrace.core.spec.typed.types import Enum, Record, Type

CONNECTION = "connection#tcp"  # the local name of `connection` in a handler
ORIGIN = "from#tcp"  # that of the sender, in a handler without `from`
ANY_VARIABLE = 3  # see `Model.max_cut_nesting`

# The ghosts that a lemma file may name, each by sender and receiver.
CHANNEL_LOG = "channel_log"  # all messages that were sent
CHANNEL_HEAD = "channel_head"  # how many of them were received


def name_channel_ghosts(sender: str, receiver: str) -> tuple[str, str]:
    """Returns the names of these two ghosts in a spec with several kinds of process."""
    return f"{CHANNEL_LOG}_{sender}_{receiver}", f"{CHANNEL_HEAD}_{sender}_{receiver}"


@dataclass(frozen=True)
class ParamDecl(Node):
    """A parameter of the protocol."""

    name: str
    type: Type
    """Bool, Int or Enum."""
    default: Expr | None = None
    """A closed expression; None if every instance must give a value."""


@dataclass(frozen=True)
class VarDecl(Node):
    """A state variable."""

    name: str
    type: Type
    """For a variable of a process with identities, the map from these to `cell`."""
    cell: Type
    """The type as declared."""
    init: Expr
    """The initial value. In a process it is for one identity, and may use Local("self")."""
    choice: bool = False
    """Is `init` the set of possible initial values?"""
    process: str | None = None
    durable: bool = False
    ghost: bool = False
    after: tuple[str, ...] = ()
    """The variables that `init` reads; for a `constant`, the earlier constants of its sort."""
    constant: bool = False
    """Is it a `param` of a sort, which is one fixed identity?"""
    counter: bool = False
    """Is it the program counter of a `steps` block?"""
    local: bool = False
    """Is it a local of a step? Then it has its initial value in every state."""


def is_loop_flag(variable: str) -> bool:
    """Is it a variable such as `Ack.looping`, which a proof adds (language/actions/frames.py)?"""
    return variable.partition(".")[2].startswith("looping")


@dataclass(frozen=True)
class MessageDecl(Node):
    """A message type."""

    name: str
    payload: Record
    """The declared fields."""
    to: Type | None = None
    """The identity type of the receiver, if the message is addressed."""
    sender: Type | None = None
    """The identity type of the sender, if a handler uses it."""
    cap: Expr | None = None
    """The capacity for messages of this type in a set network."""


STAYS_USELESS = "discard "  # with a message, the name of the property that it stays discarded


class NetworkKind(StrEnum):
    """A kind of network. It equals the word by which a spec names it."""

    SET = "set"
    BAG = "bag"
    FIFO = "fifo"
    TCP = "tcp"

    def __repr__(self) -> str:
        return repr(self.value)  # as part of the keys of stored data

    @property
    def has_channels(self) -> bool:
        """Does it have a queue for each sender and receiver?"""
        match self:
            case NetworkKind.SET | NetworkKind.BAG:
                return False
            case NetworkKind.FIFO | NetworkKind.TCP:
                return True
        assert_never(self)


@dataclass(frozen=True)
class NetworkDecl(Node):
    """`capacity` limits the set, the bag, or each channel."""

    kind: NetworkKind = NetworkKind.SET
    capacity: Expr | None = None

    @property
    def has_channels(self) -> bool:
        return self.kind.has_channels


@dataclass(frozen=True)
class ProcessDecl(Node):
    """A process type."""

    name: str
    ident: Type | None
    """The type of its identities (sort, range or enum); None for a single process."""
    on_restart: tuple[Stmt, ...] = ()
    """The statements that run after a crash."""
    dials: tuple[str, ...] = ()
    """The kinds of process whose client it is."""

    @property
    def identities(self) -> Type:
        """The type of its identities; a single process has its name as the only one."""
        return self.ident or Enum(self.name, (self.name,))


@dataclass(frozen=True)
class Receive:
    """The message that a handler receives."""

    message: str
    fields: tuple[str, ...]
    """The names bound to its fields."""
    sender: str | None = None
    """The name bound to its sender."""
    discard: Expr | None = None
    """The condition under which the receiver will never use the message."""


@dataclass(frozen=True)
class Fairness:
    """The fairness of an action.

    It applies to each combination of process, parameters and message (in a fifo network: sender).
    """

    strong: bool = False
    """Strong fairness instead of weak fairness."""
    joint: bool = False
    """It applies to all combinations together instead."""


@dataclass(frozen=True)
class Action(Node):
    """An action or a handler."""

    name: str
    params: tuple[tuple[str, Type], ...]
    """Names and types. `self` is not among them: the body reads it as Local("self")."""
    body: tuple[Stmt, ...]
    process: str | None = None
    receive: Receive | None = None
    fair: tuple[Fairness, ...] = ()
    drawn: int = 0
    """The number of quorum parameters. They are the first choices of the body."""
    steps: str | None = None
    """The name of the `steps` block that it belongs to."""
    peer: str | None = None
    """For `on disconnect(P) from p`, the process P. Then p is its parameter, unless P is single."""


@dataclass(frozen=True)
class Def(Node):
    """A pure definition."""

    name: str
    params: tuple[tuple[str, Type], ...]
    body: Expr
    process: str | None = None


@dataclass(frozen=True)
class Quorum(Node):
    """A family of subsets of a sort. The definition `name` is the set of these subsets."""

    name: str
    sort: str
    majority: bool
    """Is it declared without a predicate, which means more than half?"""
    binder: str = ""
    predicate: Expr | None = None
    """Without this and `majority`, a proof for any size takes the family as arbitrary."""
    meets: tuple[str, ...] = ()
    """The families whose members must intersect all of these. Every instance checks that."""


@dataclass(frozen=True)
class Property(Node):
    """A property of states or steps. `kind` is "invariant", "lemma", "step" or "reachable"."""

    kind: str
    name: str
    expr: Expr
    may_skip_cuts: bool = False
    """Can a step overflow and be cut, so that it is skipped? See instantiate/cuts.py."""

    @property
    def sees_stuttering(self) -> bool:
        """May a step violate it that changes nothing which it reads?"""
        return self.kind == "step" and not isinstance(self, LoweredRefinement)


@dataclass(frozen=True)
class LoweredRefinement(Property):
    """A step property or an invariant that stands for a refinement (instantiate/refining.py)."""

    max_rounds: float = 0
    skips_cuts: bool = False
    is_optional: bool = False
    """Does the spec ask for it only in instances that the user has not chosen?"""
    obstacle: str = ""
    """Why the command cannot evaluate it, whatever the sizes."""
    mapping: tuple[tuple[str, Expr], ...] = ()
    """In an instance, the value of each abstract variable."""


@dataclass(frozen=True)
class Temporal(Node):
    """A property of infinite behaviours."""

    kind: str
    """"eventually", "eventually always" or "always eventually" `first`; "leads_to" or "leads_to
    always" from `first` to `then`; or "recoverable": from every reachable state the protocol can
    reach one in which `first` is true; or "nested": any other `formula`. Then `first` evaluates
    all its conditions (`join_conditions`), so it reads what they read and fails where they do."""
    name: str
    binders: tuple[tuple[str, Expr], ...]
    """The names and domains of the outer `forall`."""
    first: Expr
    then: Expr | None = None
    formula: TemporalExpr | None = None


@dataclass(frozen=True)
class Assume(Node):
    """A condition on parameters and sizes.

    An instance for which it is false is refused (exit 10).
    """

    expr: Expr
    text: str
    default_of: str = ""
    """The parameter, if the prover has added this to keep it at its default."""
    fixes_size: bool = False
    """Whether the prover has added this to prove one instance."""
    natural_of: str = ""
    """The parameter, if the prover has added this because its value is not negative."""


@dataclass(frozen=True)
class FaultDecl(Node):
    """A fault that an instance allows."""

    kind: str
    """"crash", "stop" or "byzantine" of a process; "loss" or "duplication" of a message; or
    "disconnect"."""
    target: str | None
    """The process or message; None for any message."""
    budget: Expr
    """How often it may happen."""


@dataclass(frozen=True)
class Count:
    """An expected number. `witness`: the other tool that computed it."""

    number: int
    witness: str = ""


@dataclass(frozen=True)
class Expect(Node):
    """The result that an instance expects."""

    verdict: str
    """"holds", "violates", "deadlock" or "fault"."""
    property: str | None = None
    counts: dict[str, Count] = field(default_factory=dict)
    """By "states", "orbits", "transitions", "length" or "depth"."""


@dataclass(frozen=True)
class Recycling:
    """How a search renumbers connections (instantiate/recycling.py)."""

    backlog: int
    has_liveness: bool
    blocks_above: int | None
    """If given, no step adds to a larger backlog, and the only claim is that this ends."""
    is_confined: bool = False
    """Are steps beyond the backlog disabled instead of cut? Only `recoverable` is then claimed."""
    forgets: bool = False
    """Does a step beyond the backlog forget a connection, while the oldest one starves?"""


@dataclass(frozen=True)
class InstanceDecl(Node):
    """An `instance` block."""

    name: str
    sizes: dict[str, Expr] = field(default_factory=dict)
    """Closed expressions for sorts and parameters."""
    names: dict[str, tuple[str, ...]] = field(default_factory=dict)
    """Display names of identities, by sort."""
    faults: tuple[FaultDecl, ...] = ()
    volatile: tuple[str, ...] = ()
    durable: tuple[str, ...] = ()
    bound: Expr | None = None
    expect: Expect | None = None
    slow: bool = False
    fair: tuple[tuple[str, str, Fairness | None], ...] = ()
    """("action", "on", "steps" or "process"; its name; its fairness or None)."""
    asks: tuple[str, ...] = ()
    """The temporal properties and refinements that the instance explicitly checks."""
    steps: Expr | None = None
    """The bound on steps, over the states before and after."""
    network: NetworkKind | None = None
    """Overrides the spec's kind of network."""
    hidden: tuple[str, ...] = ()
    """Ghosts that are left out of the state."""
    view: tuple[Expr, ...] = ()
    """If not empty, `check` identifies states by these expressions."""
    intended: tuple[str, ...] = ()
    """The patterns of its `not_checked` items: what the verdict need not cover."""
    backlog: int | None = None
    """How many closed connections of a client may wait at a server."""

    @property
    def bound_span(self) -> Span | None:
        """The text of the bound, with its conditions on states and on steps."""
        spans = [e.span for e in (self.bound, self.steps) if e and e.span]
        if not spans:
            return None
        first = min(spans, key=lambda at: (at.line, at.column))
        return first.to(max(spans, key=lambda at: (at.end_line, at.end_column)))

    def keeps(self, v: VarDecl) -> bool:
        """Does the variable survive a crash in this instance?"""
        if v.process is None or v.ghost or v.name in self.durable:
            return True
        return v.durable and v.name not in self.volatile


@dataclass(frozen=True)
class RefinementDecl(Node):
    """The property that this protocol implements an abstract one."""

    name: str
    written: str
    """The name of the abstract spec as written in this one."""
    spec: Model
    """The abstract spec."""
    sorts: dict[str, Type]
    """The type that stands for each of its sorts."""
    params: dict[str, Expr]
    """The values of its parameters."""
    mapping: dict[str, Expr]
    """The values of its variables, as expressions over the state of this protocol."""


def abstract_name(param: str, refinement: str) -> str:
    """The name by which the types in a mapping refer to a parameter of the abstract spec."""
    return f"{param} of {refinement}"


@dataclass(frozen=True)
class ScenarioEvent(Node):
    """A line of a scenario."""

    kind: str
    """"anything" (any number of steps), "expect", "notice" (`on disconnect`), "listen", or the kind
    of the Transition to take."""
    name: str = ""
    """The action or message."""
    process: str | None = None
    """The process type that takes the step; None for any."""
    identity: Expr | None = None
    """Which process of that type takes it."""
    given: tuple[tuple[int, Expr], ...] = ()
    """Positions and values of parameters or fields."""
    to: Expr | None = None
    """The receiver of the message."""
    sender: Expr | None = None
    """The sender of the message."""
    forged: bool = False
    """Does a Byzantine process send it?"""
    chosen: tuple[tuple[str, Expr], ...] = ()
    """Names and values of choices in the step."""
    cond: Expr | None = None
    """For "expect", the condition that is true here."""
    peer: str | None = None
    """The process type at the other end of a broken connection. `to` is its identity."""
    connection: Expr | None = None
    """The number of the connection."""


@dataclass(frozen=True)
class Scenario(Node):
    """A claim that some behaviour has these steps in this order."""

    name: str
    events: tuple[ScenarioEvent, ...]
    possible: bool = True
    """If false, the claim is that no behaviour has them."""
    instances: tuple[str, ...] = ()
    """The instances in which it is checked."""


@dataclass(frozen=True)
class Dependency:
    """A file that was read for a model."""

    word: str
    """"import" or "refines"."""
    user: str
    """The file that has this declaration."""
    written: str
    """The name in the declaration."""
    source: Source
    """The file that the name resolved to."""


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
    terminal: Expr | None
    """True in states that may have no successor; None if no state may."""
    instances: dict[str, InstanceDecl]
    warnings: tuple[Any, ...] = ()
    temporal: tuple[Temporal, ...] = ()
    refinements: tuple[RefinementDecl, ...] = ()
    scenarios: tuple[Scenario, ...] = ()
    capacities: Mapping[str, int] = field(default_factory=dict)
    """Values for the sizes that the text leaves out (capacities.py)."""
    dependencies: tuple[Dependency, ...] = field(default=(), compare=False)
    """All other files that were read, including those of modules and abstract specs."""
    has_channel_ghosts: bool = False
    """Are CHANNEL_LOG and CHANNEL_HEAD updated by every `send` and handler?"""
    max_cut_nesting: int = ANY_VARIABLE
    """How deep in its own variables a bound excuses an overflow: 0, 1 or 2 to resume a search that
    was saved so. ANY_VARIABLE also excuses those that the bound does not read."""
    is_symbolic: bool = False
    """Is it TLA+ that is translated for a bounded check? Then large values are never built."""
    reads_connections: bool = False
    """Does it ask for the current connection of a process?"""
    reads_talked: bool = False
    """Does an expression call `have_talked`?"""
    reads_numbers: bool = False
    """Does it use the number of any connection?"""
    recycling: Recycling | None = None
    has_all_numbers: bool = False
    """Is there room for all connections that the faults allow, as in some saved searches?"""
    is_idle_stuck: bool = False
    """Is a state a deadlock even if it has steps that change nothing?"""
    kept_messages: frozenset[str] = frozenset()
    """Those that return to the network if their `discard` becomes false again."""
    keeps_in_network: bool = False
    """Do they never leave it? That is quicker to compile, but changes what `sent` means."""
    ignores_forgeries: bool = False
    """Is it known that nothing in this search depends on which messages are forged?"""

    @property
    def tracks_forgeries(self) -> bool:
        """Does a stored forgery differ from another message? Safety cannot tell them apart."""
        has_no_deadlock = isinstance(self.terminal, Const) and self.terminal.value
        needs_progress = self.temporal or self.refinements or not has_no_deadlock
        return self.network.kind == "set" and bool(needs_progress) and not self.ignores_forgeries

    def is_in_lemma_file(self, node: Node) -> bool:
        lemmas = self.source.lemmas
        return lemmas is not None and self.place(node).startswith(f"{lemmas.name}:")

    def __repr__(self) -> str:
        return f"<Model {self.name} with the instances {', '.join(self.instances) or '(none)'}>"

    def __getstate__(self) -> dict[str, Any]:
        return vars(self).copy()  # another thread may add a cached property while this one pickles

    @cached_property
    def handlers(self) -> dict[str, list[str]]:
        """The processes that handle each message."""
        processes: dict[str, list[str]] = {}
        for action in self.actions:
            if action.receive and action.process:
                processes.setdefault(action.receive.message, []).append(action.process)
        return processes

    @cached_property
    def senders(self) -> dict[str, set[str]]:
        """The processes that send each message."""
        senders: dict[str, set[str]] = {}
        for process, s in self._list_statements():
            if isinstance(s, Send):
                senders.setdefault(s.message, set()).add(process)
        return senders

    def _list_statements(self) -> Iterator[tuple[str, Stmt]]:
        """The statements of processes, each with its kind of process."""
        bodies = [(a.process, a.body) for a in self.actions if a.process]
        bodies += [(process.name, process.on_restart) for process in self.processes.values()]
        return ((process, s) for process, body in bodies for s in statements(body))

    def dials(self, client: str, server: str) -> bool:
        return server in self.processes[client].dials

    @cached_property
    def closing(self) -> set[tuple[str, str]]:
        """The kinds of process of which the first closes connections to the second."""
        return {(process, s.peer) for process, s in self._list_statements() if isinstance(s, Close)}

    @cached_property
    def connected(self) -> list[tuple[str, str]]:
        """The kinds of process that have connections in a tcp network, in both orders."""
        pairs = {(min(kinds), self.handlers[name][0]) for name, kinds in self.senders.items()}
        pairs |= {(a.process, a.peer) for a in self.actions if a.process and a.peer}
        pairs |= {(p.name, server) for p in self.processes.values() for server in p.dials}
        pairs |= self.closing
        return sorted(pairs | {(peer, process) for process, peer in pairs})

    def list_peers(self) -> list[tuple[str, str]]:
        """The pairs of different kinds that are connected, and of which neither is the client."""
        pairs = self.connected if self.network.kind == NetworkKind.TCP else []
        return [(p, q) for p, q in pairs if p < q and not (self.dials(p, q) or self.dials(q, p))]

    def list_closed_pairs(self) -> list[tuple[str, str]]:
        """The kinds of a client and its server, if either closes their connections."""
        pairs = self.closing | {pair[::-1] for pair in self.closing}
        return sorted(pair for pair in pairs if self.dials(*pair))

    def needs_notice(self, client: str, server: str) -> bool:
        """Does it show when a server learns of a close?

        A step property sees every step. And a server's own `close` is a step for fairness only
        until then, except on the connection of the message at hand.
        """
        has_handler = any((a.process, a.peer) == (server, client) for a in self.actions)
        closes = (s for kind, s in self._list_statements() if kind == server)
        numbers = (s.number for s in closes if isinstance(s, Close) and s.peer == client)
        may_evict = any(not (isinstance(n, Local) and n.name == CONNECTION) for n in numbers)
        return has_handler or may_evict or any(prop.sees_stuttering for prop in self.properties)

    @cached_property
    def most_closes(self) -> int:
        """How many connections to one server a step of a client can leave."""
        counts = [1]
        for client, server in self.list_closed_pairs():
            bodies = [(a.body, a.peer == server) for a in self.actions if a.process == client]
            for body, learns in *bodies, (self.processes[client].on_restart, True):
                closes = (isinstance(s, Close) and s.peer == server for s in statements(body))
                counts.append(sum(closes) + learns)
        return max(counts)

    def get_backlog(self, instance: str) -> int:
        """The most closed connections of a client that a search lets wait at a server."""
        declared = self.instances[instance].backlog if instance in self.instances else None
        return self.most_closes + 1 if declared is None else max(declared, self.most_closes)

    def list_pushing_servers(self) -> list[str]:
        """The kinds of server that leave the socket of a `send` open, other than in a reply."""
        replies = {id(s) for a in self.actions for s in statements(a.body) if self._is_reply(a, s)}
        servers = {
            process
            for process, s in self._list_statements()
            if isinstance(s, Send) and not s.number and id(s) not in replies
            if any(self.dials(client, process) for client in self.handlers.get(s.message, ()))
        }
        return sorted(servers)

    def _is_reply(self, action: Action, s: Stmt) -> bool:
        if not (action.receive and isinstance(s, Send)):
            return False
        clients = self.senders.get(action.receive.message, set())
        is_to_sender = isinstance(s.to, Local) and s.to.name == action.receive.sender
        peers = clients.intersection(self.handlers.get(s.message, ()))
        return any(is_to_sender or self.processes[peer].ident is None for peer in peers)

    @cached_property
    def manages_connections(self) -> bool:
        """Does it say `dials`, `close` or `connection(…)`?"""
        has_clients = any(p.dials for p in self.processes.values())
        return has_clients or bool(self.closing) or self.reads_connections

    def name_ghosts(self, message: str) -> tuple[str, ...]:
        """Returns the names of the channel ghosts for a handled message; none if it is not sent."""
        if not (senders := self.senders.get(message)):
            return ()
        if len(self.processes) == 1:
            return CHANNEL_LOG, CHANNEL_HEAD
        return name_channel_ghosts(min(senders), self.handlers[message][0])

    def checks(self, name: str, d: InstanceDecl) -> bool:
        """Is a temporal property or a refinement checked in an instance?

        If some instances ask for it, it is checked only in those. It is never checked with a view,
        since the check needs every state and step.
        """
        if d.view:
            return False
        return name in d.asks or not any(name in other.asks for other in self.instances.values())

    @cached_property
    def beginning(self) -> list[VarDecl]:
        """The variables in the order in which they get their initial values."""
        ordered: dict[str, VarDecl] = {}

        def add(v: VarDecl) -> None:
            if v.name not in ordered:
                for name in v.after:
                    add(self.vars[name])
                ordered[v.name] = v

        for v in self.vars.values():
            add(v)
        return list(ordered.values())

    def carried(self, d: InstanceDecl) -> Model:
        """The protocol with the kind of network that an instance has."""
        if d.network is None or d.network == self.network.kind:
            return self
        return replace(self, network=NetworkDecl(d.network, span=d.span))

    def require_network(self, kinds: Collection[str], user: str) -> None:
        """Raises BindError unless the network is of one of the `kinds` that a command knows."""
        if self.network.kind not in kinds:
            text = f"{user} does not support `network {self.network.kind}`"
            hint = f"it supports {', '.join(kinds)}; `spectrace check` supports every network"
            error = BindError(text, self.network.span, hint)
            error.source = self.source
            raise error

    @property
    def limited(self) -> bool:
        """Does the spec declare a capacity for its network, or for a type of message?"""
        if self.network.capacity is not None:
            return True
        return any(message.cap is not None for message in self.messages.values())

    def list_lowered(self) -> list[LoweredRefinement]:
        return [prop for prop in self.properties if isinstance(prop, LoweredRefinement)]

    def locate_behavioural(self) -> dict[str, str]:
        """The temporal properties and the refinements, with their places."""
        places = {each.name: self.place(each) for each in self.temporal}
        return places | {each.name: self.place(each) for each in self.refinements}

    def place(self, node: Node) -> str:
        """file:line of a node."""
        if node.span is None:
            return self.source.name
        source, span = self.source.place(node.span)
        return f"{source.name}:{span.line}"
