"""Prepares a spec for `spectrace run`, in which each node executes the steps of its own process.

The local instance built here differs from the one that a search explores, since limits that only
exploration needs do not apply: the network is not a variable with a capacity, faults have no
budget, and parameters may be huge. The classes below override those parts of the usual binder.
Global actions and variables belong to no process, so a spec that has them cannot run
(`find_obstacles`).

For each process P there are two more actions: "start P" gives every variable its initial value;
"restart P", after a crash, does so for the volatile ones and runs `on restart`.

In a tcp network, the runtime keeps the connections. A message has its number as the last field,
which a `send` leaves at 0, and `on disconnect` has it as the last parameter. But if the spec says
`dials`, `close` or `connection(…)`, the steps keep the current numbers themselves (`LocalEnds`).
"""

from __future__ import annotations

from collections.abc import Iterator
from functools import cached_property

from spectrace.core.base.errors import BindError
from spectrace.core.base.fast_dataclass import replace
from spectrace.core.engines.python.choices import get_written_sequence
from spectrace.core.spec.instantiate.actions import ActionBinder
from spectrace.core.spec.instantiate.bind import MAX_INITIAL_DOMAIN, InstanceBuilder
from spectrace.core.spec.instantiate.binder import Binder
from spectrace.core.spec.instantiate.connection_faults import list_parameters
from spectrace.core.spec.instantiate.connections import list_missing_handlers
from spectrace.core.spec.instantiate.discard import DiscardRule
from spectrace.core.spec.instantiate.ends import Ends
from spectrace.core.spec.instantiate.network import NetworkBuilder
from spectrace.core.spec.instantiate.quorums import narrow_quorum_choice
from spectrace.core.spec.instantiate.refining import lower_refinements
from spectrace.core.spec.instantiate.sizes import (
    check_assumptions,
    find_declaration,
    sizes_of,
    used_sizes,
)
from spectrace.core.spec.typed.capacities import UNLIMITED_CAPACITIES
from spectrace.core.spec.typed.connections import ONE_END
from spectrace.core.spec.typed.instance import (
    Instance,
    MessageType,
    Transition,
    Var,
    hidden_var,
)
from spectrace.core.spec.typed.ir import (
    Apply,
    Choose,
    Const,
    Expr,
    Fit,
    Mapping,
    Node,
    Read,
    Send,
    Stmt,
)
from spectrace.core.spec.typed.model import (
    CONNECTION,
    Action,
    FaultDecl,
    InstanceDecl,
    Model,
    NetworkKind,
    VarDecl,
)
from spectrace.core.spec.typed.operators.table import TRUE, apply
from spectrace.core.spec.typed.subtyping import is_subtype
from spectrace.core.spec.typed.traversal import free_names, parts, statements
from spectrace.core.spec.typed.types import (
    MANY_KEYS,
    MAX_DENSE_KEYS,
    Int,
    MapOf,
    Set,
    Sort,
    Type,
    Union,
    card,
    is_sparse,
    values,
)
from spectrace.core.spec.typed.values import Value
from spectrace.logs.compiled.layered import LayeredMap
from spectrace.logs.recent import RecentCache
from spectrace_impl.local_ends import LocalEnds, list_readers_of_ended

IN_FLIGHT = "in flight"  # the variable for the number of messages, if a property needs it
IN_FLIGHT_TYPE = Int(0, 1 << 62)
CONNECTION_NUMBERS = Int(0, 1 << 40)
MAX_LISTED_INITIAL = 10_000  # initial values of a variable
RECENT_INSTANCES = RecentCache[Instance]()


class NotRunnable(BindError):
    """No cluster can execute the spec; the text says why, `span` where."""


def find_obstacles(model: Model) -> list[tuple[str, Node]]:
    """The reasons why a spec cannot run on a cluster, in the order of its text."""
    obstacles: list[tuple[str, Node]] = [
        (f"the action `{a.name}` is global: no process executes it", a)
        for a in model.actions
        if a.process is None
    ]
    obstacles += [
        (f"the variable `{v.name}` is global: no process owns it", v)
        for v in model.vars.values()
        if v.process is None and not v.ghost and not v.constant
    ]
    return sorted(obstacles, key=lambda f: f[1].span.line if f[1].span else 0)


def _find_wide_range(e: Expr) -> Type | None:
    match e:
        case Apply(op="span" | "range", args=(Const(value=low), Const(value=end))):
            t: Type = Int(low, end - (e.op == "range"))
        case Const(value=frozenset(items)) if items and all(type(x) is int for x in items):
            t = Int(min(items), max(items))
            if card(t) > len(items):
                return None
        case Apply(op="all"):
            t = e.attr
        case _:
            return None
    return t if card(t) > MAX_LISTED_INITIAL else None


def find_wide_initials(instance: Instance) -> dict[str, Type]:
    """The variables of nodes that start with any of too many values to list, with their range."""
    return {
        var.name: var.init.attr
        for var in instance.vars.values()
        if var.choice and not var.ghost and isinstance(var.init, Apply) and var.init.op == "all"
        if card(var.init.attr) > MAX_LISTED_INITIAL
    }


def narrow_initials(instance: Instance) -> Instance:
    """Gives each of those its first value, which stands in until its node has started."""
    variables = dict(instance.vars)
    for name, t in find_wide_initials(instance).items():
        variables[name] = replace(variables[name], init=Const(t, next(values(t))), choice=False)
    return replace(instance, vars=variables)


def size_name_of(ident: Type | None, model: Model) -> str | None:
    """The sort or parameter that says how many identities there are of this type."""
    if isinstance(ident, Sort):
        return ident.name
    mentioned = used_sizes(ident.hi) if isinstance(ident, Int) else ()
    used = sorted(model.params.keys() & mentioned)
    return used[0] if len(used) == 1 else None


def bind_local(
    model: Model, name: str | None = None, overrides: dict[str, Value] | None = None
) -> Instance:
    """Returns the local instance of this name. Raises NotRunnable, BindError, AssumptionFails."""
    return RECENT_INSTANCES.get(
        model, (name, overrides), lambda: _bind_uncached(model, name, overrides)
    )


def _bind_uncached(model: Model, name: str | None, overrides: dict[str, Value] | None) -> Instance:
    for text, node in find_obstacles(model):
        raise NotRunnable(
            text, node.span, "put it into a process, which sends messages to the others"
        )
    if not model.processes:
        raise NotRunnable(f"{model.name} has no process to run")
    decl = _local_declaration(model, name)
    model = replace(lower_refinements(model, decl.name), capacities=UNLIMITED_CAPACITIES)
    model = model.carried(decl)
    binder = LocalBinder(model, sizes_of(model, decl, overrides or {}))
    check_assumptions(binder)
    return LocalInstanceBuilder(binder, decl, bool(overrides)).instance()


def _local_declaration(model: Model, name: str | None) -> InstanceDecl:
    return replace(find_declaration(model, name), faults=(), bound=None, steps=None, view=())


def find_discards(instance: Instance) -> list[DiscardRule]:
    """The discard rules that a search would apply, for a local instance."""
    decl = _local_declaration(instance.model, instance.name)
    builder = LocalInstanceBuilder(LocalBinder(instance.model, instance.sizes), decl, True)
    builder.instance()
    return builder.actions.discards()


def bind_bounds(instance: Instance) -> tuple[Expr, Expr] | None:
    """The declared `bound` on states and that on steps, which a local instance leaves out."""
    decl = instance.model.instances.get(instance.name)
    if decl is None or not (decl.bound or decl.steps):
        return None
    binder = make_binder(instance)
    return binder.expr(decl.bound or TRUE, {}), binder.expr(decl.steps or TRUE, {})


def make_binder(instance: Instance) -> Binder:
    """Returns what binds further expressions over the global state of a local instance."""
    binder = LocalBinder(instance.model, instance.sizes)
    LocalInstanceBuilder(binder, _local_declaration(instance.model, instance.name), True).instance()
    return binder


def _lists_huge_map(e: Expr) -> bool:
    """Does an expression build a map with too many keys to list, as over data or a huge parameter?

    One with the same value for all keys does not count if it can be stored as `Sparse`.
    """
    if isinstance(e, Mapping) and isinstance(e.type, MapOf):
        is_constant = is_sparse(e.type) and e.name not in free_names(e.body)
        if card(e.type.key) > MAX_INITIAL_DOMAIN and not is_constant:
            return True
    return any(map(_lists_huge_map, parts(e)))


class LocalBinder(Binder):
    """Binds for running nodes, which have no network variable and need only one of many choices."""

    reads_in_flight = False  # has any expression asked for the number of messages in flight?

    def block(self, body: tuple[Stmt, ...], env: dict[str, Type]) -> tuple[Stmt, ...]:
        narrowed = list(body)
        for i, s in enumerate(body):
            # A large cluster has too many quorums to try, so choose among the allowed members only.
            if isinstance(s, Choose):
                narrowed[i] = narrow_quorum_choice(self, s, body[i + 1 :])
        return super().block(tuple(narrowed), env)

    @cached_property
    def _drawn(self) -> set[object]:
        """Where the spec says what a node draws from."""
        bodies = [action.body for action in self.model.actions]
        choices = (s for body in bodies for s in statements(body) if isinstance(s, Choose))
        return {s.domain.span for s in choices}

    def expr(self, e: Expr, env: dict[str, Type]) -> Expr:
        """Keeps a constant sequence from which a node draws, as a set would lose its copies."""
        bound = super().expr(e, env)
        if isinstance(bound, Mapping):
            return self._share_large_map(bound)
        sequence = get_written_sequence(e)
        if sequence and e.span in self._drawn and isinstance(bound, Const) and bound.value:
            items = replace(super().expr(sequence, env), span=e.span)
            return Apply(bound.type, "elems", (items,), span=e.span)
        return bound

    def _share_large_map(self, e: Mapping) -> Expr:
        """Builds a large map with a constant value once, in a form that a step need not copy."""
        assert isinstance(e.type, MapOf)
        if not (isinstance(e.body, Const) and MANY_KEYS < card(e.type.key) <= MAX_DENSE_KEYS):
            return e
        key = e.type, e.body.value
        if key not in self._large_maps:
            self._large_maps[key] = LayeredMap(dict.fromkeys(values(e.type.key), e.body.value))
        return Const(e.type, self._large_maps[key], span=e.span)

    @cached_property
    def _large_maps(self) -> dict[tuple[Type, Value], LayeredMap]:
        return {}

    def _expr(self, e: Expr, env: dict[str, Type]) -> Expr:
        if isinstance(e, Read) and e.var in self.model.vars and self.model.vars[e.var].constant:
            return self.identity(self.model.vars[e.var])
        return super()._expr(e, env)

    def _in_flight(self) -> Expr:
        self.reads_in_flight = True
        return Read(IN_FLIGHT_TYPE, IN_FLIGHT)

    def _send(self, s: Send, env: dict[str, Type]) -> Send:
        if self.messages[s.message].has_connection and not self.model.manages_connections:
            s = replace(s, args=(*s.args, Const(Int(0, 0), 0)))
        return super()._send(s, env)


class LocalActionBinder(ActionBinder):
    """Gives the handlers of a tcp network their `connection`."""

    def action(self, action: Action) -> Transition:
        if self.connections:
            return super().action(action)
        if action.peer:
            action = replace(action, params=(*action.params, (CONNECTION, CONNECTION_NUMBERS)))
        elif receive := action.receive:
            message = self.binder.messages[receive.message]
            action = replace(action, receive=message.complete(receive))
        return super().action(action)


class LocalNetwork(NetworkBuilder):
    """A variable for each message type, whatever the number of possible contents."""

    def _declare_shared(
        self, infos: dict[str, MessageType], large: list[str], capacity: int | None
    ) -> None:
        for name in large:
            self._add_variable(infos[name].var, Set(Union((infos[name].full,))), frozenset())


class LocalInstanceBuilder(InstanceBuilder):
    """Adds the actions "start P" and "restart P", and leaves out what only a search needs."""

    def __init__(self, binder: Binder, decl: InstanceDecl, overridden: bool) -> None:
        super().__init__(binder, decl, overridden)
        self.actions = LocalActionBinder(binder, self.variables, decl)
        self._is_tcp = self.model.network.kind == NetworkKind.TCP

    def instance(self) -> Instance:
        whole = self.model
        omitted = list_readers_of_ended(whole) if self._is_tcp else []
        properties = tuple(x for x in whole.properties if x.name not in omitted)
        temporal = tuple(x for x in whole.temporal if x.name not in omitted)
        refinements = tuple(x for x in whole.refinements if x.name not in omitted)
        self.model = replace(
            whole, properties=properties, temporal=temporal, refinements=refinements
        )
        instance = replace(super().instance(), model=whole)
        if isinstance(self.binder, LocalBinder) and self.binder.reads_in_flight:
            counter = hidden_var(IN_FLIGHT, IN_FLIGHT_TYPE, 0, "network")
            return replace(instance, vars={**instance.vars, IN_FLIGHT: counter})
        return instance

    def _initial(self, var: Var, decl: VarDecl) -> Var:
        """A wide range stays one, since a node draws from it without listing it."""
        written = decl.init.value if isinstance(decl.init, Fit) else decl.init
        if var.choice and not var.ghost and not free_names(written):
            wide = _find_wide_range(self.binder.expr(written, {}))
            if wide and is_subtype(wide, self.binder.type(decl.cell)):
                return replace(var, init=apply("all", attr=wide))
        return super()._initial(var, decl)

    def _check_initial(self, e: Expr, env: dict[str, Type], decl: VarDecl) -> None:
        if _lists_huge_map(e):
            raise NotRunnable(
                f"the initial value of `{decl.name}` is a map with too many keys to list",
                decl.span,
                "start all keys with the same value, and nest maps instead of pairing their keys",
            )
        super()._check_initial(e, env, decl)

    def network(self) -> NetworkBuilder:
        numbers = CONNECTION_NUMBERS if self._is_tcp else None
        return LocalNetwork(self.binder, self.variables, numbers)

    def connect(self) -> Iterator[Var]:
        if self.model.manages_connections:
            self.actions.connections = ends = LocalEnds(self.binder, CONNECTION_NUMBERS)
            yield from ends.list_variables()

    def discards(self) -> list[DiscardRule]:
        # a node discards a message when it arrives: `discard` is the first `require` of the handler
        return []

    def more_actions(self) -> list[Transition]:
        processes = self.model.processes
        breaks = self._list_breaks() if self._is_tcp else ()
        return [*map(self._start, processes), *map(self._restart, processes), *breaks]

    def _list_breaks(self) -> Iterator[Transition]:
        """Yields the missing `on disconnect`, and empty steps that stand for breaks in traces."""
        for handler in list_missing_handlers(self.model, (FaultDecl("disconnect", None, TRUE),)):
            yield self.actions.action(replace(handler, fair=()))  # the spec may have no fairness
        ends = Ends(self.binder, CONNECTION_NUMBERS)
        for process, peer in (pair for pair in self.model.connected if pair[0] <= pair[1]):
            params = list_parameters(ends.make_end(process, peer, ONE_END), ends.connection)
            name = f"disconnect {process} {peer}"
            yield Transition(name, params, (), kind="disconnect", ends=(process, peer))

    def _start(self, process: str) -> Transition:
        params, me = self.binder.process_identity(process)
        body = tuple(self.actions.begin(process, me))
        return Transition(f"start {process}", params, body, process, None, "start")

    def _restart(self, process: str) -> Transition:
        params, _ = self.binder.process_identity(process)
        return Transition(
            f"restart {process}", params, self.actions.restart(process), process, None, "restart"
        )
