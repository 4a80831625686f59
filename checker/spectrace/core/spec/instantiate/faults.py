"""Faults as variables and actions: crashes, stops, Byzantine processes, loss, duplication.

`fault crash(Server) <= 2` adds a hidden counter in `0..2`, and an action that increments it and
restarts one server. Engines thus explore faults like any other step. The set of Byzantine processes
is chosen in the initial state, and never changes.

The other faults are `stop`, after which a process takes no more steps, and the `loss` and
`duplication` of messages in a bag or fifo network. In a tcp network, `disconnect`, `crash` and
`stop` break connections (connection_faults.py). The number after `<=` is the fault's budget.
The actions are built as statements of the IR, as if the user had written them; a `#` in a local
name keeps it apart from the user's names.

For each process `self`, the action of the crash above is in effect:

    require self is neither stopped nor Byzantine
    require crashes < 2
    crashes := crashes + 1
    reset the volatile variables of self, and run `on restart`

A fault's `target` is a process type. For loss and duplication it is a message type, or None for
all. A set network is a set that keeps every message, a bag network a multiset, and a fifo network a
map from sender and receiver to a queue. Expressions are built with `apply(operator, operands…)`,
and `fit` converts one to the type of the variable that it is assigned to.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from functools import reduce
from itertools import combinations

from spectrace.core.base.errors import BindError
from spectrace.core.base.fast_dataclass import replace
from spectrace.core.spec.instantiate.actions import ActionBinder
from spectrace.core.spec.instantiate.connection_faults import ConnectionFaults
from spectrace.core.spec.instantiate.connections import list_missing_handlers
from spectrace.core.spec.instantiate.network import MASK_LIMIT, count_messages
from spectrace.core.spec.semantics.bounds import FULL
from spectrace.core.spec.typed import ir, types
from spectrace.core.spec.typed.build import build, elem, elem_type, fit
from spectrace.core.spec.typed.capacities import Capacity
from spectrace.core.spec.typed.instance import MessageType, Transition, hidden_var
from spectrace.core.spec.typed.model import Action, FaultDecl, Model
from spectrace.core.spec.typed.operators.table import TRUE, apply, both, either, number
from spectrace.core.spec.typed.subtyping import card_of

# The first word of the name of each fault's variable.
FAULT_VARIABLES = {
    "crash": "crashes",
    "stop": "stopped",
    "byzantine": "byzantine",
    "loss": "losses",
    "duplication": "duplications",
    "disconnect": "disconnects",
}


def name_variable(model: Model, fault: FaultDecl) -> str:
    """Returns the name of a fault's variable, such as `crashes Server` or `losses`.

    If the spec has its own variable `losses`, the name is `losses in the network`.
    `Binder.running_guards` looks up `stopped P` and `byzantine P` by these names.
    """
    name = (
        f"{FAULT_VARIABLES[fault.kind]} {fault.target}"
        if fault.target
        else FAULT_VARIABLES[fault.kind]
    )
    return f"{name} in the network" if name in model.vars else name


class FaultBuilder:
    """Makes the variables and actions of the declared faults.

    `declare` must run before `transitions`. `binder` evaluates the spec's types and constants for
    the instance. Its `process_identity` returns the parameters that name the acting process
    (`self`, or none for a `single process`), and the expression for that process.
    """

    def __init__(self, actions: ActionBinder, declared: tuple[FaultDecl, ...]) -> None:
        self.actions = actions
        self.declared = declared
        self.binder = actions.binder
        self.model = actions.model
        self.variables = actions.variables
        self.connections: ConnectionFaults | None = None  # set for a tcp network

    def declare(self) -> None:
        """Adds the variables that count faults or hold the faulty processes."""
        for fault in self.declared:
            name = name_variable(self.model, fault)
            n = self._budget(fault)
            if fault.kind in ("stop", "byzantine"):
                assert fault.target
                identities = self.binder.type(self.model.processes[fault.target].identities)
                var = hidden_var(name, types.Set(identities), frozenset(), "fault")
            else:
                var = hidden_var(name, types.Int(0, n), 0, "fault")
            if fault.kind == "byzantine":
                # With `choice`, `init` is the set of all possible initial values.
                var = replace(var, init=_subsets(var.type, n), choice=True)
            self.variables[name] = var

    def transitions(self) -> Iterator[Transition]:
        """One or more actions for each fault."""
        for fault in self.declared:
            name = name_variable(self.model, fault)
            variable = ir.Read(self.variables[name].type, name)
            match fault.kind:
                case "crash":
                    yield self._crash(fault, variable)
                case "stop":
                    yield self._stop(fault, variable)
                case "byzantine":
                    yield from self._byzantine(fault, variable)
                case "disconnect":
                    yield from self._disconnects(fault, variable)
                case _:
                    yield from self._message_faults(fault, variable)
        if self.connections:
            yield from map(self.actions.action, list_missing_handlers(self.model, self.declared))
            yield from self.connections.list_listening(self.declared)

    def _budget(self, fault: FaultDecl) -> int:
        n = self.binder.evaluate_constant(fault.budget)
        if n < 0:
            raise BindError(f"a budget cannot be negative, but this one is {n}", fault.span)
        return int(n)

    # processes

    def _budget_statements(self, fault: FaultDecl, used: ir.Read) -> tuple[ir.Stmt, ir.Stmt]:
        """The guard that the budget allows one more such fault, and the increment."""
        guard = ir.Require(apply("lt", used, number(self._budget(fault))))
        return guard, ir.Assign(used.var, (), fit(apply("add", used, number(1)), used.type))

    def _crash(self, fault: FaultDecl, used: ir.Read) -> Transition:
        assert fault.target
        params, me = self.binder.process_identity(fault.target)
        within_budget, count = self._budget_statements(fault, used)
        alive = self.binder.running_guards(fault.target, me)
        breaks = self._break_connections(fault)
        body = (*alive, within_budget, count, *breaks, *self.actions.restart(fault.target))
        return _transition(fault, f"crash {fault.target}", params, body, fault.target)

    def _stop(self, fault: FaultDecl, stopped: ir.Read) -> Transition:
        assert fault.target
        params, me = self.binder.process_identity(fault.target)
        within_budget = ir.Require(_has_fewer(stopped, self._budget(fault)))
        more = fit(build("union", (stopped, apply("set", me))), stopped.type)
        alive = self.binder.running_guards(fault.target, me)
        breaks = self._break_connections(fault)
        body = (*alive, within_budget, ir.Assign(stopped.var, (), more), *breaks)
        return _transition(fault, f"stop {fault.target}", params, body, fault.target)

    def _break_connections(self, fault: FaultDecl) -> Iterable[ir.Stmt]:
        return self.connections.break_all(fault) if self.connections else ()

    def _disconnects(self, fault: FaultDecl, used: ir.Read) -> Iterator[Transition]:
        if not self.connections:
            text = f"a {self.model.network.kind} network has no connections that could break"
            raise BindError(text, fault.span, "`fault disconnect` needs `network tcp`")
        within_budget, count = self._budget_statements(fault, used)
        for step in self.connections.list_breaks():
            yield replace(step, body=(within_budget, *step.body, count), span=fault.span)

    def _byzantine(self, fault: FaultDecl, faulty: ir.Read) -> Iterator[Transition]:
        """Yields the actions by which a Byzantine process sends arbitrary messages.

        It can send any message that its process type can send, with any content. A set network
        keeps the message. In the others it is received in the same step, so it uses none of the
        capacity.
        """
        for m in self.binder.messages.values():
            if fault.target not in self.model.senders.get(m.name, ()):
                continue
            declared = self.model.messages[m.name]
            self.binder.check_enumerable(m.payload, declared)
            if (n := types.card(m.payload)) > MASK_LIMIT:
                hint = "bound its fields: in every state a Byzantine process may send each of them"
                raise BindError(f"{m.name} has {n:,} possible contents", declared.span, hint)
            if self.model.network.kind == "set":
                yield self._forge(fault, faulty, m)
                continue
            for a in self.model.actions:
                if a.receive and a.receive.message == m.name:
                    yield self._handle_forged(fault, faulty, m, a)

    def _forge(self, fault: FaultDecl, faulty: ir.Read, m: MessageType) -> Transition:
        """Returns the action in which a Byzantine process adds a new message to a set network.

        It is cut when a declared capacity is used up, where an ordinary `send` is an error.
        The fields of the message come last among its parameters; scenario.py relies on that.
        """
        assert fault.target
        own, me = self.binder.process_identity(fault.target)
        byzantine = ir.Require(apply("in_set", me, faulty))
        fields = tuple(ir.Local(t, f"{n}#byzantine") for n, t in m.payload.fields)
        to = ir.Local(m.to, "to#byzantine") if m.to else None
        # `m.to` and `m.sender` are the types of its receiver and sender, if the message records
        # them.
        sender = me if m.sender else None
        body: list[ir.Stmt] = [
            byzantine,
            ir.Require(apply("not", ir.Sent(types.BOOL, m.name, fields, to, sender))),
        ]
        if to:
            body += self._address_guard(m, to)
        t = self.variables[m.var].type
        room: list[ir.Expr] = []
        if isinstance(t, types.Set) and isinstance(t.cap, int) and t.cap < card_of(t.elem):
            room += _test_room(ir.Read(t, m.var), t.cap)
        if (limit := self.binder.message_limit) is not None:
            room.append(apply("lt", count_messages(self.binder), number(limit)))
        body += _cut_unless(room, ir.Send(m.name, fields, to, sender, span=fault.span))
        free = (to, *fields) if to else fields
        params = (*own, *((x.name, x.type) for x in free))
        return _transition(fault, f"byzantine {fault.target} {m.name}", params, body, fault.target)

    def _address_guard(self, m: MessageType, to: ir.Local) -> list[ir.Stmt]:
        """Returns the guard that `to` is the identity of a process that handles the message.

        If processes numbered 1..2 and 5..6 handle it, the type of `to` also has 3 and 4. No guard
        is needed if the type is exactly that of one handler's identities.
        """
        handlers = (self.model.processes[p] for p in self.model.handlers.get(m.name, ()))
        ranges = dict.fromkeys(self.binder.type(p.identities) for p in handlers)
        if not ranges or to.type in ranges:
            return []
        tests: list[ir.Expr] = [ir.Apply(types.BOOL, "fits", (to,), t) for t in ranges]
        return [ir.Require(reduce(either, tests))]

    def _handle_forged(
        self, fault: FaultDecl, faulty: ir.Read, m: MessageType, a: Action
    ) -> Transition:
        """Returns the action in which the handler `a` receives a forged message of any content.

        The action has the handler's body, but takes nothing from the network: the sender and the
        fields become parameters, under the names that the handler gives them. The fields come last;
        scenario.py relies on that.
        """
        assert fault.target and a.receive
        own, sender = self.binder.process_identity(fault.target)
        handler = self.actions.action(a)
        if own:
            sender = ir.Local(sender.type, a.receive.sender or "from#byzantine")
        fields = zip(a.receive.fields, (t for _, t in m.payload.fields), strict=True)
        params = (
            *handler.params,
            *([(sender.name, sender.type)] if isinstance(sender, ir.Local) else []),
            *fields,
        )
        byzantine = ir.Require(apply("in_set", sender, faulty))
        body = (byzantine, *handler.body)
        return _transition(fault, f"byzantine {fault.target} {m.name}", params, body, a.process)

    # messages

    def _message_faults(self, fault: FaultDecl, used: ir.Read) -> Iterator[Transition]:
        """Yields a loss or duplication action for each network variable that can hold the target.

        used: the counter of the fault.
        """
        if self.model.network.kind == "set":
            hint = (
                "for safety, a set network already loses and duplicates at will; "
                "for deadlocks and liveness, use `network bag` with this fault"
            )
            raise BindError(f"`{fault.kind}` has no effect in a set network", fault.span, hint)
        within_budget, count = self._budget_statements(fault, used)
        kind = f"{fault.kind} of {fault.target}" if fault.target else fault.kind
        where = {m.var for m in self.binder.messages.values() if fault.target in (None, m.name)}
        for net in (ir.Read(v.type, v.name) for v in self.variables.values() if v.name in where):
            if isinstance(net.type, types.BagOf):
                body = self._bag_fault(fault, net)
            else:
                body = self._fifo_fault(fault, net)
            yield _transition(fault, kind, (), (within_budget, *body, count), None)

    def _is_target(self, fault: FaultDecl, m: ir.Expr) -> ir.Expr:
        """Is the message of the type that the fault is declared for?"""
        return apply("is", m, attr=fault.target) if fault.target else TRUE

    def _bag_fault(self, fault: FaultDecl, net: ir.Read) -> list[ir.Stmt]:
        """Returns the statements that choose a message in a bag, and remove or add one copy."""
        assert isinstance(net.type, types.BagOf)
        m = ir.Local(net.type.elem, "message#fault")
        chosen = ir.Choose(m.name, m.type, net, self._is_target(fault, m))
        if fault.kind == "loss":
            return [chosen, ir.Assign(net.var, (), apply("bag_remove", net, m))]
        add = ir.Assign(net.var, (), fit(apply("bag_add", net, m), net.type))
        return [chosen, *_cut_unless(_test_room(net, net.type.cap), add)]

    def _fifo_fault(self, fault: FaultDecl, net: ir.Read) -> list[ir.Stmt]:
        """Returns the statements that choose a position in any queue, and drop or repeat its
        item."""
        assert (
            isinstance(net.type, types.MapOf)
            and isinstance(net.type.val, types.MapOf)
            and isinstance(net.type.val.val, types.Seq)
        )
        sender = ir.Local(net.type.key, "sender#fault")
        receiver = ir.Local(net.type.val.key, "receiver#fault")
        queue = apply("index", apply("index", net, sender), receiver)
        domain = apply("indices", queue)
        i = ir.Local(elem(domain), "at#fault")
        choose: list[ir.Stmt] = [
            ir.Choose(sender.name, sender.type, apply("all", attr=sender.type), TRUE),
            ir.Choose(receiver.name, receiver.type, apply("all", attr=receiver.type), TRUE),
            ir.Choose(i.name, i.type, domain, TRUE),
        ]
        if fault.target:
            choose.append(ir.Require(self._is_target(fault, apply("index", queue, i))))
        room = _test_room(queue, net.type.val.val.cap) if fault.kind == "duplication" else []
        edit = ir.Assign(net.var, (sender, receiver), _drop_or_repeat(fault, queue, i))
        return [
            *choose,
            *_cut_unless(room, *self._edit_log(fault, net, (sender, receiver), i), edit),
        ]

    def _edit_log(
        self, fault: FaultDecl, net: ir.Read, ends: tuple[ir.Expr, ...], i: ir.Expr
    ) -> list[ir.Stmt]:
        """Does the same to the channel's ghost log, so that the channel stays `log[head:]`."""
        model = self.model
        carried = [x for x in model.senders if self.binder.messages[x].var == net.var]
        if not (model.has_channel_ghosts and carried and (ghosts := model.name_ghosts(carried[0]))):
            return []
        processes = min(model.senders[carried[0]]), model.handlers[carried[0]][0]
        keys = tuple(x for x, p in zip(ends, processes, strict=True) if model.processes[p].ident)
        cells: list[ir.Expr] = [ir.Read(self.variables[x].type, x) for x in ghosts]
        log, head = cells
        for key in keys:
            log, head = apply("index", log, key), apply("index", head, key)
        return [ir.Assign(ghosts[0], keys, _drop_or_repeat(fault, log, apply("add", head, i)))]


def _drop_or_repeat(fault: FaultDecl, q: ir.Expr, i: ir.Expr) -> ir.Expr:
    """Returns q[:i] + q[i + 1:] for a loss, and q[:i + 1] + q[i:] for a duplication."""
    upto = apply("add", i, number(1 if fault.kind == "duplication" else 0))
    after = apply("add", i, number(0 if fault.kind == "duplication" else 1))
    parts = apply("slice", q, number(0), upto), apply("slice", q, after, apply("len", q))
    return fit(apply("concat", *parts), q.type)


def _transition(
    fault: FaultDecl,
    name: str,
    params: tuple[tuple[str, types.Type], ...],
    body: Iterable[ir.Stmt],
    process: str | None,
) -> Transition:
    return Transition(name, params, tuple(body), process, kind=fault.kind, span=fault.span)


def _has_fewer(content: ir.Expr, n: int) -> ir.Expr:
    return apply("lt", apply("len", content), number(n))


def _cut_unless(room: list[ir.Expr], *effects: ir.Stmt) -> tuple[ir.Stmt, ...]:
    """Without room, the step is cut (cuts.py). A guard would switch the fault off silently."""
    if not room:
        return effects
    return (ir.IfStmt(reduce(both, room), effects, (ir.Assign(FULL, (), TRUE),)),)


def _test_room(content: ir.Expr, cap: types.Bound) -> list[ir.Expr]:
    """Returns the condition that a declared capacity is not used up.

    A `Capacity` is one that the checker has guessed, and gets no test: it must overflow and be
    widened, or steps would be lost.
    """
    if isinstance(cap, Capacity) or not isinstance(cap, int):
        return []
    return [_has_fewer(content, cap)]


def _subsets(t: types.Type, n: int) -> ir.Const:
    """All sets of type t with at most n elements."""
    subsets = frozenset(
        frozenset(c) for k in range(n + 1) for c in combinations(types.values(elem_type(t)), k)
    )
    return ir.Const(types.Set(t), subsets)
