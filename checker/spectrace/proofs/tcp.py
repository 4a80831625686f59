"""Lowers `network tcp` to a bag of messages, for a proof for any size.

Each message gets the number of its connection as a further field, and each *end*, a process and one
of its peers, gets ordinary variables. For a client, the result is as if the spec had said:

    send Pay                 send Pay(current)
    on Paid                  on Paid(connection): require connection == current
    on disconnect(Server)    an action at any time: current += 1

An end that does not dial also remembers which connections have *ended* for it: how many, or a set
if they can end in any order. A break needs no step, since any message may be lost. The numbers go
up to a parameter, and as the proof holds for all its values, it covers any number of breaks.

Without faults, only a `close` ends a connection. Its other end then learns of that after all the
messages, and a message is dropped only if its receiver has ended the connection.

Invariant: each real step is a step of the lowered spec, with losses before or after it, and perhaps
steps that drop a message or miss a connection. So the lowered spec reaches every real state. It
also reaches others, since it does not keep the order within a connection (tcp_failures.py).
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator
from dataclasses import replace
from functools import partial
from typing import Any, NamedTuple

from spectrace.core.interface.spec import (
    CONNECTION,
    FALSE,
    ORIGIN,
    TRUE,
    Action,
    FaultDecl,
    Instance,
    InstanceDecl,
    MessageDecl,
    Model,
    NetworkKind,
    ParamDecl,
    Property,
    Receive,
    VarDecl,
    address_field,
    bind,
    fresh_name,
    ir,
    map_expressions,
    rewrite,
    statements,
    types,
    walk_with_definitions,
)
from spectrace.proofs.smt.plan import DROP, LAST_CONNECTION, MISS
from spectrace.proofs.smt.unbounded.encoding import list_other_conditions
from spectrace.proofs.smt.unbounded.terms.shapes import NotEncodable

FEW = 2  # LAST_CONNECTION in the instance, and the budget of losses there
LIMIT = ir.Param(types.INT, LAST_CONNECTION)
NUMBER = types.Int(0, LIMIT)
NUMBERS = types.Set(NUMBER)
OWN = ir.Local(NUMBER, CONNECTION)  # that of a handler
# The variables are named as a lemma would write them, with the kinds in place of identities.
CURRENT = "connection({}, {})"
ENDED = "ended_connections({}, {})"
ENDED_COUNT = f"len({ENDED})"
HAVE_TALKED = "have_talked({}, {})"  # at a server's end
FUNCTIONS = "connection|ended_connections|have_talked"
VARIABLE = re.compile(rf"(len\()?\b({FUNCTIONS})\(([\w.]+), ([\w.]+)\)(?(1)\))")
HAS_RESTARTED = ir.Local(types.BOOL, "#restarted")

Block = tuple[ir.Stmt, ...]


class End(NamedTuple):
    """A process and its peer: their kinds, and their identities unless they are single."""

    process: str
    peer: str
    me: ir.Expr | None
    other: ir.Expr | None

    @property
    def opposite(self) -> End:
        return End(self.peer, self.process, self.other, self.me)

    @property
    def keys(self) -> tuple[ir.Expr, ...]:
        return tuple(filter(None, (self.me, self.other)))


def lower_tcp(instance: Instance) -> Instance:
    """Returns the instance on a bag, or itself if it has no connections. Raises NotEncodable."""
    model = instance.model
    if model.network.kind != NetworkKind.TCP:
        return instance
    _refuse_unmatched(model)
    decl = model.instances.get(instance.name, InstanceDecl(instance.name))
    return bind(
        _Lowering(model, decl).lower(), instance.name, instance.sizes | {LAST_CONNECTION: FEW}
    )


def _refuse_unmatched(model: Model) -> None:
    """Refuses what would tell a real step from the several lowered ones that stand for it."""
    if model.has_channel_ghosts:
        raise NotEncodable("channel ghosts with `network tcp`", "the proof keeps no order")
    for x in walk_with_definitions(model, *(var.init for var in model.vars.values())):
        if isinstance(x, ir.CurrentConnection):
            raise NotEncodable("an initial value that reads a connection", "use `on restart`", x)
    roots: list[ir.Node] = [x.expr for x in model.properties if x.kind == "step"]
    roots += [x for x in model.actions if x.process]
    roots += [s for x in model.processes.values() for s in x.on_restart]
    for x in walk_with_definitions(model, *roots):
        if isinstance(x, ir.Sent | ir.InFlight) or (isinstance(x, ir.CurrentConnection) and x.past):
            text = "a step property or a ghost that reads the state of a tcp network"
            raise NotEncodable(text, "say it in a lemma or an invariant", x)


def lower_claims(lowered: Model, loaded: Model) -> Model:
    """Returns a spec that was read again, with its properties in the terms of the lowered one."""
    if LAST_CONNECTION not in lowered.params:
        return loaded
    return replace(loaded, properties=_Lowering(loaded, InstanceDecl("")).lower_properties())


def write_as_source(model: Model, text: str) -> str:
    """Turns `connection(Client, Server)[c]` in a lemma into `connection(Client(c), Server)`."""
    if LAST_CONNECTION not in model.params or not (found := VARIABLE.search(text)):
        return text
    rest, parties = text[found.end() :], []
    for kind in found.group(3, 4):
        if model.processes[kind].ident:
            end = next(
                i for i in range(2, len(rest) + 1) if rest[:i].count("[") == rest[:i].count("]")
            )
            kind, rest = f"{kind}({rest[1 : end - 1]})", rest[end:]
        parties.append(kind)
    call = f"{found[2]}({', '.join(parties)})"
    return (
        text[: found.start()]
        + (f"len({call})" if found[1] else call)
        + write_as_source(model, rest)
    )


def reword_scope(lines: Iterable[str], model: Model) -> Iterator[str]:
    """Yields the scope of a proof without the parameter and the losses of the lowering."""
    for line in (x.removesuffix(f", {LAST_CONNECTION}") for x in lines):
        is_added = LAST_CONNECTION in line or line.startswith("any number of messages lost")
        if not (is_added and LAST_CONNECTION in model.params):
            yield line


def _apply(t: types.Type, op: str, *args: ir.Expr) -> ir.Expr:
    return ir.Apply(t, op, args)


_test = partial(_apply, types.BOOL)


def _add(number: ir.Expr, amount: int = 1) -> ir.Expr:
    return _apply(types.INT, "add", number, ir.Const(types.INT, amount))


def _all_of(conditions: Iterable[ir.Expr]) -> ir.Expr:
    result: ir.Expr = TRUE
    for condition in conditions:
        result = condition if result is TRUE else ir.If(types.BOOL, result, condition, FALSE)
    return result


def _every(t: types.Type) -> ir.Expr:
    return ir.Apply(types.Set(t), "all", (), t)


class _Lowering:
    """Lowers one model, with the faults of one instance."""

    def __init__(self, model: Model, decl: InstanceDecl) -> None:
        self.model = model
        self.decl = decl
        self.faulty = {fault.target for fault in decl.faults}  # None stands for `disconnect`
        self.vars = {x.name: x for pair in model.connected for x in self._declare(*pair)}

    def lower(self) -> Model:
        model, decl = self.model, self.decl
        faults = [x for x in decl.faults if x.kind == "crash"]
        if model.messages and decl.faults:
            faults.append(FaultDecl("loss", None, ir.Const(types.INT, FEW)))
        decl = replace(decl, faults=tuple(faults), network=None, view=(), asks=(), expect=None)
        decl = replace(decl, bound=decl.bound and self._read(decl.bound), fair=())
        processes = {
            name: replace(
                x, on_restart=(*self._leave(name), *self._run(x.on_restart, name)), dials=()
            )
            for name, x in model.processes.items()
        }
        return replace(
            model,
            params=model.params
            | {LAST_CONNECTION: ParamDecl(LAST_CONNECTION, types.INT, ir.Const(types.INT, FEW))},
            network=replace(model.network, kind=NetworkKind.BAG, capacity=None),
            messages={name: self._extend(x) for name, x in model.messages.items()},
            vars=model.vars | self.vars,
            processes=processes,
            actions=(*map(self._lower_action, model.actions), *self._list_implicit_actions()),
            defs={name: replace(x, body=self._read(x.body)) for name, x in model.defs.items()},
            properties=self.lower_properties(*list_other_conditions(model, self.decl)),
            terminal=model.terminal and self._read(model.terminal),
            instances={decl.name: replace(decl, steps=decl.steps and self._read(decl.steps))},
            temporal=(),
            refinements=(),
            scenarios=(),
            reads_connections=False,
        )

    def lower_properties(self, *others: Property) -> tuple[Property, ...]:
        return tuple(replace(x, expr=self._read(x.expr)) for x in (*self.model.properties, *others))

    # Variables and messages

    def _declare(self, process: str, peer: str) -> Iterator[VarDecl]:
        zero = ir.Const(types.INT, 0)
        cells: dict[str, tuple[types.Type, ir.Expr]] = {CURRENT: (NUMBER, zero)}
        if self.model.dials(process, peer):
            pass  # it is done with all connections before the current one
        elif self.model.dials(peer, process) or (process, peer) in self.model.closing:
            cells[ENDED] = NUMBERS, ir.Const(NUMBERS, frozenset())
        else:
            cells[ENDED_COUNT] = NUMBER, zero
        is_needed = self._is_faulty(self._make_end(process, peer)) or self.model.reads_talked
        if self.model.dials(peer, process) and is_needed:
            cells[HAVE_TALKED] = types.BOOL, FALSE
        for form, (t, first) in cells.items():
            first = ir.Fit(t, first)
            for key in reversed(self._make_end(process, peer).keys):
                t = types.MapOf(key.type, t)
                first = ir.Mapping(t, fresh_name("key"), first)
            yield VarDecl(form.format(process, peer), t, t, first)

    def _extend(self, message: MessageDecl) -> MessageDecl:
        field = address_field(message.payload, "connection"), NUMBER
        message = replace(
            message, payload=replace(message.payload, fields=(*message.payload.fields, field))
        )
        if not (senders := self.model.senders.get(message.name)):
            return message
        kinds = min(senders), self.model.handlers[message.name][0]
        sender, to = (self.model.processes[kind].ident for kind in kinds)
        return replace(message, sender=sender, to=to)

    def _make_end(self, process: str, peer: str, other: str = "") -> End:
        own, others = (self.model.processes[kind].ident for kind in (process, peer))
        me = ir.Local(own, "self") if own else None
        return End(
            process, peer, me, ir.Local(others, other or fresh_name("peer")) if others else None
        )

    def _has(self, form: str, end: End) -> bool:
        return form.format(end.process, end.peer) in self.vars

    def _get(self, form: str, end: End, primed: bool = False) -> ir.Expr:
        var = self.vars[form.format(end.process, end.peer)]
        value: ir.Expr = ir.Read(var.type, var.name, primed)
        for key in end.keys:
            value = _apply(types.children(value.type)[-1], "index", value, key)
        return value

    def _set(self, form: str, end: End, value: ir.Expr) -> ir.Stmt:
        fitted = ir.Fit(self._get(form, end).type, value, "the connection")
        return ir.Assign(form.format(end.process, end.peer), end.keys, fitted)

    def _raise_current(self, end: End, number: ir.Expr) -> ir.Stmt:
        current = self._get(CURRENT, end)
        return self._set(
            CURRENT, end, ir.If(types.INT, _test("lt", current, number), number, current)
        )

    def _get_ended(self, end: End, primed: bool = False) -> ir.Expr:
        if self._has(ENDED, end):
            return self._get(ENDED, end, primed)
        count = self._get(ENDED_COUNT if self._has(ENDED_COUNT, end) else CURRENT, end, primed)
        return _apply(NUMBERS, "range", ir.Const(types.INT, 0), count)

    def _is_new(self, server: End, number: ir.Expr) -> ir.Expr:
        """The condition that neither a connection nor a later one has delivered anything."""
        current = self._get(CURRENT, server)
        is_later = _test("lt", current, number)
        if not self._has(HAVE_TALKED, server):
            return is_later
        is_first = _test("eq", current, ir.Const(types.INT, 0))
        is_unused = _all_of([is_first, _test("not", self._get(HAVE_TALKED, server))])
        return ir.If(types.BOOL, is_later, TRUE, is_unused)

    def _is_open(self, end: End, number: ir.Expr) -> ir.Expr:
        """The condition that a process may still receive on a connection, or learn of its end."""
        if self._has(ENDED, end):
            return _test("not", _test("in_set", number, self._get(ENDED, end)))
        if self._has(ENDED_COUNT, end):
            return _test("le", self._get(ENDED_COUNT, end), number)
        return _test("eq", self._get(CURRENT, end), number)

    def _is_empty(self, end: End, number: ir.Expr) -> ir.Expr:
        """The condition that the process has no message under way on a connection."""
        patterns = (
            ir.Sent(types.BOOL, name, (*[None] * len(x.payload.fields), number), end.other, end.me)
            for name, x in self.model.messages.items()
            if end.process in self.model.senders.get(name, ())
            and end.peer in self.model.handlers[name]
        )
        return _all_of(_test("not", pattern) for pattern in patterns)

    def _read(self, e: ir.Expr) -> ir.Expr:
        return rewrite(e, self._read_node)

    def _read_node(self, e: ir.Expr) -> ir.Expr:
        match e:
            case ir.Local(name=name) if name == CONNECTION:
                return replace(e, type=NUMBER)
            case ir.Sent() if len(e.args) == len(self.model.messages[e.message].payload.fields):
                return replace(e, args=(*e.args, None))
            case ir.Apply(op="len", args=(ir.Apply(op="range", args=(_, count)) as x,)) if (
                x.type is NUMBERS
            ):
                return count
            case ir.CurrentConnection():
                end = End(e.process, e.peer, e.me, e.other)
                if e.type == types.BOOL:
                    read = self._get(HAVE_TALKED, self._find_server(end), e.primed)
                elif e.past:
                    read = self._get_ended(end, e.primed)
                else:
                    read = self._get(CURRENT, end, e.primed)
                return replace(read, span=e.span)
            case ir.Enabled() if e.action in self.model.messages:  # the encoding refuses it
                return replace(e, args=(*e.args, None))
        return e

    # The steps of processes

    def _lower_action(self, action: Action) -> Action:
        process, receive = action.process, action.receive
        head: list[ir.Stmt] = []
        origin = None
        if process and action.peer:
            head += self._learn(self._make_end(process, action.peer, *dict(action.params)))
            action = replace(action, params=(*action.params, (CONNECTION, NUMBER)), peer=None)
        elif process and receive:
            receive = replace(receive, fields=(*receive.fields, CONNECTION))
            if senders := self.model.senders.get(receive.message):
                sender = receive.sender or ORIGIN
                origin = self._make_end(process, min(senders), sender)
                receive = replace(receive, sender=sender if origin.other else None)
                head.append(ir.Require(self._is_open(origin, OWN)))
                head += [] if self._dials(origin) else [self._raise_current(origin, OWN)]
                if self._has(HAVE_TALKED, server := self._find_server(origin)):
                    head.append(self._set(HAVE_TALKED, server, TRUE))
        body = self._run(action.body, process, origin)
        return replace(action, receive=receive, body=(*head, *body), fair=(), drawn=0)

    def _dials(self, end: End) -> bool:
        return self.model.dials(end.process, end.peer)

    def _find_server(self, end: End) -> End:
        return end.opposite if self._dials(end) else end

    def _may_be_away(self, end: End) -> bool:
        """Can a server have restarted before the first dial? Then it has no socket to close."""
        return end.process in self.faulty and self._dials(end.opposite)

    def _run(self, body: Block, process: str | None, origin: End | None = None) -> Block:
        """Lowers the statements of a step, which needs a spare number for each `close`."""
        closed = [s.peer for s in statements(body) if isinstance(s, ir.Close)]
        ends = {self._make_end(process or "", peer): closed.count(peer) for peer in closed}
        room = (
            ir.Require(self._for_peers(end, _test("le", _add(self._get(CURRENT, end), n), LIMIT)))
            for end, n in ends.items()
            if not self._dials(end.opposite)
        )
        guess = ir.Choose(HAS_RESTARTED.name, types.BOOL, _every(types.BOOL), TRUE)
        guesses = [guess] if any(map(self._may_be_away, ends)) else []
        return (*room, *guesses, *self._lower_block(body, process, origin))

    def _lower_block(self, body: Block, process: str | None, origin: End | None) -> Block:
        lowered: list[ir.Stmt] = []
        for s in body:
            blocks = (name for name in ("then", "orelse", "body") if hasattr(s, name))
            inner: dict[str, Any] = {
                x: self._lower_block(getattr(s, x), process, origin) for x in blocks
            }
            read = replace(map_expressions(s, self._read), **inner)
            lowered += self._lower_statement(process, origin, read)
        return tuple(lowered)

    def _for_peers(self, end: End, condition: ir.Expr) -> ir.Expr:
        if isinstance(end.other, ir.Local):
            return ir.Quant(types.BOOL, "forall", end.other.name, _every(end.other.type), condition)
        return condition

    def _repeat_for_peers(self, end: End, body: Block) -> Block:
        if isinstance(end.other, ir.Local):
            return (ir.ForAll(end.other.name, _every(end.other.type), body),)
        return body

    def _lower_statement(self, process: str | None, origin: End | None, s: ir.Stmt) -> Block:
        if not (process and isinstance(s, ir.Send | ir.Close)):
            return (s,)
        peer = s.peer if isinstance(s, ir.Close) else self.model.handlers[s.message][0]
        end = self._make_end(process, peer)
        if s.to and end.other:
            end = end._replace(other=ir.Fit(end.other.type, s.to, "to", span=s.to.span))
        if isinstance(s, ir.Close):
            return self._close(end, s.number or self._get(CURRENT, end))
        number = self._get(CURRENT, end)
        if origin and origin.peer == peer and not self._dials(end):  # a reply
            is_reply = end.other and origin.other and _test("eq", end.other, origin.other)
            number = ir.If(NUMBER, is_reply, OWN, number) if is_reply else OWN
        if not s.number:
            send = replace(s, args=(*s.args, number), to=end.other, sender=end.me)
            return self._repeat_for_peers(end, (self._send_if_open(end, number, send),))
        current = self._get(CURRENT, end)
        oldest = ir.Const(types.INT, 0) if self._dials(end.opposite) else current
        is_kept = _all_of([_test("le", oldest, s.number), _test("le", s.number, current)])
        args = *s.args, ir.Fit(NUMBER, s.number)
        send = replace(s, args=args, to=end.other, sender=end.me, number=None)
        attempt = self._send_if_open(end, args[-1], send)
        return self._repeat_for_peers(end, (ir.IfStmt(is_kept, (attempt,), ()),))

    def _send_if_open(self, end: End, number: ir.Expr, send: ir.Send) -> ir.Stmt:
        """Where nothing is lost, a send on a socket that the process is done with does nothing."""
        if self.faulty or self._dials(end) or not self._is_closed(end):
            return send
        # Its fields are evaluated all the same.
        fields = self.model.messages[send.message].payload.fields
        checks = (ir.LetStmt("#field", ir.Fit(t, x)) for (_, t), x in zip(fields, send.args))
        return ir.IfStmt(self._is_open(end, number), (send,), tuple(checks))

    def _is_closed(self, end: End) -> bool:
        """Does either end close their connections?"""
        return not self.model.closing.isdisjoint({end[:2], end.opposite[:2]})

    def _is_faulty(self, end: End) -> bool:
        return bool(self.faulty & {end.process, end.peer, None})

    def _close(self, end: End, wanted: ir.Expr) -> Block:
        number = ir.Local(types.INT, fresh_name("closed"))
        exists = (
            _test("le", ir.Const(types.INT, 0), number),
            _test("le", number, self._get(CURRENT, end)),
        )
        is_closed = _all_of([self._are_two(end), *exists, self._is_open(end, number)])
        if self._may_be_away(end):
            is_away = _all_of([HAS_RESTARTED, self._is_new(end, number)])
            is_closed = _all_of([is_closed, _test("not", is_away)])
        close = ir.IfStmt(is_closed, tuple(self._finish(end, number)), ())
        # The `let` evaluates the peer even if nothing is closed.
        named = ir.LetStmt(number.name, ir.Let(types.INT, "#peer", self._get(CURRENT, end), wanted))
        return named, close

    def _are_two(self, end: End) -> ir.Expr:
        return (
            _test("ne", *end.keys)
            if end.process == end.peer and end.keys
            else ir.Const(types.BOOL, end.process != end.peer)
        )

    def _finish(self, end: End, number: ir.Expr) -> Iterator[ir.Stmt]:
        """Notes that the process is done with a connection. Only a server does not move on."""
        if self._has(ENDED, end):
            one = _apply(NUMBERS, "set", ir.Fit(NUMBER, number))
            yield self._set(ENDED, end, _apply(NUMBERS, "union", self._get(ENDED, end), one))
        elif self._has(ENDED_COUNT, end):
            yield self._set(ENDED_COUNT, end, _add(number))
        if not self._dials(end.opposite):
            yield self._raise_current(end, _add(number))

    def _may_end(self, end: End) -> bool:
        """Can a fault or the peer end a connection?"""
        return bool(self.faulty & {end.peer, None}) or (end.peer, end.process) in self.model.closing

    def _learn(self, end: End) -> Iterator[ir.Stmt]:
        """Yields the statements with which `on disconnect` begins."""
        yield ir.Require(self._are_two(end) if self._may_end(end) else FALSE)
        yield ir.Require(self._is_open(end, OWN))
        if not self._is_faulty(end):  # then the peer has closed it
            yield ir.Require(_test("not", self._is_open(end.opposite, OWN)))
        if not self.faulty:
            yield ir.Require(self._is_empty(end.opposite, OWN))
        if self._dials(end.opposite):
            yield ir.Require(_test("le", OWN, self._get(CURRENT, end.opposite)))
            yield from self._finish(end, OWN)
            return
        if self._has(ENDED_COUNT, end):
            yield ir.Require(_test("eq", OWN, self._get(ENDED_COUNT, end)))
        elif self._has(ENDED, end):  # a peer learns of the oldest first
            older = _apply(NUMBERS, "range", ir.Const(types.INT, 0), OWN)
            yield ir.Require(_test("subset", older, self._get(ENDED, end)))
        move = (ir.Require(_test("lt", OWN, LIMIT)), *self._finish(end, OWN))
        if not (self._dials(end) and end.peer in self.faulty):
            yield from move
            return
        # A refused client stays on a connection that has delivered nothing, and now is empty.
        is_new = self._is_new(end.opposite, OWN)
        is_refused = ir.Local(types.BOOL, fresh_name("refused"))
        yield ir.Choose(is_refused.name, types.BOOL, _every(types.BOOL), TRUE)
        yield ir.IfStmt(
            is_refused, (ir.Require(is_new), ir.Require(self._is_empty(end, OWN))), move
        )

    # Faults

    def _list_implicit_actions(self) -> Iterator[Action]:
        declared = {(x.process, x.peer) for x in self.model.actions}
        for process, peer in self.model.connected:
            end = self._make_end(process, peer)
            params = tuple((x.name, x.type) for x in (end.other, OWN) if isinstance(x, ir.Local))
            if self._may_end(end) and (process, peer) not in declared:
                name = f"missing on disconnect({peer})"
                yield Action(name, params, tuple(self._learn(end)), process)
            if self._is_faulty(end) and self._dials(end.opposite):  # also if a dial has failed
                is_dialled = _test("le", OWN, self._get(CURRENT, end.opposite))
                guards = self._is_new(end, OWN), self._is_open(end, OWN), is_dialled
                body = *map(ir.Require, guards), *self._finish(end, OWN)
                yield Action(f"{MISS}{peer}", params, body, process)
        yield from () if self.faulty else self._list_drops()
        for fault in self.decl.faults:
            if fault.kind == "stop" and fault.target:
                yield Action(f"stop {fault.target}", (), self._leave(fault.target), fault.target)
        if self.faulty and any(x.kind == "step" for x in self.model.properties):
            yield Action("disconnect", (), ())  # a step property must allow it

    def _list_drops(self) -> Iterator[Action]:
        """Yields the steps that remove a message from a connection that its receiver has closed."""
        for name, senders in self.model.senders.items():
            end = self._make_end(self.model.handlers[name][0], min(senders), ORIGIN)
            if end[:2] in self.model.closing:
                fields = [fresh_name("field") for _ in self.model.messages[name].payload.fields]
                receive = Receive(name, (*fields, CONNECTION), ORIGIN if end.other else None)
                has_ended = ir.Require(_test("not", self._is_open(end, OWN)))
                yield Action(f"{DROP}{name}", (), (has_ended,), end.process, receive=receive)

    def _leave(self, process: str) -> Block:
        """Ends the connections of a process that crashes or stops. A server keeps its number."""
        body: list[ir.Stmt] = []
        for peer in (peer for kind, peer in self.model.connected if kind == process):
            end = self._make_end(process, peer)
            numbers = types.Int(-1, LIMIT) if self._dials(end.opposite) else NUMBER
            t = types.MapOf(end.other.type, numbers) if end.other else numbers
            chosen = ir.Local(t, fresh_name("next connection"))
            new = _apply(numbers, "index", chosen, end.other) if end.other else chosen
            where = self._for_peers(end, _all_of(self._restrict_next(end, new)))
            moves = [] if self._dials(end.opposite) else [self._set(CURRENT, end, new)]
            if self._has(ENDED, end):
                op = "span" if self._dials(end.opposite) else "range"  # `range` omits its end
                moves.append(
                    self._set(ENDED, end, _apply(NUMBERS, op, ir.Const(types.INT, 0), new))
                )
            elif self._has(ENDED_COUNT, end):
                moves.append(self._set(ENDED_COUNT, end, new))
            body += (
                ir.Choose(chosen.name, t, _every(t), where),
                *self._repeat_for_peers(end, tuple(moves)),
            )
        return tuple(body) if process in self.faulty else ()

    def _restrict_next(self, end: End, new: ir.Expr) -> Iterator[ir.Expr]:
        """Yields what is known of the next connection, or for a server of the last that ends."""
        own, others = self._get(CURRENT, end), self._get(CURRENT, end.opposite)
        if self._dials(end.opposite):  # the client's, unless that is still being dialled
            yield self._is_new(end, _add(new))
            yield from (_test("le", new, others), _test("le", others, _add(new)))
            return
        yield from (_test("le", own, new), self._is_empty(end, new))
        if self._dials(end):  # the next, or the same if it has delivered nothing
            yield from (self._is_new(end.opposite, new), _test("le", new, _add(own)))
