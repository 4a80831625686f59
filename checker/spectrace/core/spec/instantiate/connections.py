"""Adds the connections of `network tcp` to the actions of an instance, as ordinary statements.

../typed/connections.py describes the queues and counters. Suppose that a client has sent Pay and
Ask, and that the break loses the second. The columns are the counters of the client's end:

                                 queue          broken  used  noticed
                                 Pay/0 Ask/0    0       0     0
    connection 0 breaks          Pay/0          1       0     0
    the client sends Ask         Pay/0          1       0     0     it is lost at once
    the client learns of it      Pay/0          1       1     1
    the client sends Ask         Pay/0 Ask/1    1       1     1     the server may take either

A break decides at once what it loses. A later step for that would be enabled as long as a message
waits on a broken connection, and so would hide the deadlock in which it waits for good.

A crash breaks only sockets that exist. If the server crashes in the last row, the client may still
be dialling, with Ask in its own memory. So the server restarts on connection 2, or on 1, where it
gets Ask. It can be further behind, and restart on one that the client knows to be broken.

What a process has sent to itself is lost only if it crashes or stops, and it gets no notice.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from functools import partial

from spectrace.core.base.errors import BindError
from spectrace.core.base.fast_dataclass import dataclass, replace
from spectrace.core.spec.instantiate.binder import Binder
from spectrace.core.spec.typed import ir, types
from spectrace.core.spec.typed.build import build, elem, fit
from spectrace.core.spec.typed.connections import (
    BROKEN,
    LOSS,
    NOTICED,
    ONE_END,
    OPENED,
    OTHER_END,
    USED,
    read_connection,
)
from spectrace.core.spec.typed.instance import Transition, Var, hidden_var
from spectrace.core.spec.typed.model import CONNECTION, Action, Fairness, FaultDecl, Receive
from spectrace.core.spec.typed.operators.table import (
    TRUE,
    apply,
    both,
    either,
    fresh_name,
    number,
)
from spectrace.core.spec.typed.traversal import Block, rewrite_statements
from spectrace.core.spec.typed.values import Map

BREAKING_FAULTS = ("disconnect", "crash", "stop")


@dataclass(frozen=True)
class End:
    """A process and its peer: their kinds, and the expressions for their identities."""

    process: str
    peer: str
    me: ir.Expr
    other: ir.Expr

    @property
    def opposite(self) -> End:
        return End(self.peer, self.process, self.other, self.me)


def number_connections(binder: Binder, faults: tuple[FaultDecl, ...]) -> types.Int:
    """Returns the range of the connections' numbers. Raises BindError for an unsuitable fault."""
    for fault in faults:
        if fault.kind not in BREAKING_FAULTS:
            hint = "use `fault disconnect`, `crash` or `stop`, or `network fifo`"
            raise BindError(f"a tcp network has no `fault {fault.kind}`", fault.span, hint)
    return types.Int(0, sum(max(0, binder.evaluate_constant(f.budget)) for f in faults))


class Connections:
    """Builds the statements about connections. `binder.messages` must be known.

    `pairs` has the kinds of process that are connected, in both orders. `queues` has the network's
    variable for those in which the first sends something to the second.
    """

    def __init__(self, binder: Binder, variables: Mapping[str, Var], numbers: types.Int) -> None:
        self.binder = binder
        self.model = model = binder.model
        self.variables = variables
        self.numbers = numbers
        self.connection = ir.Local(numbers, CONNECTION)
        self.queues = {
            (min(senders), model.handlers[name][0]): binder.messages[name].var
            for name, senders in model.senders.items()
        }
        watched = [(a.process, a.peer) for a in model.actions if a.process and a.peer]
        linked = [*self.queues, *watched]
        self.pairs = sorted({*linked, *((q, p) for p, q in linked)})

    def list_variables(self, faults: tuple[FaultDecl, ...]) -> Iterator[Var]:
        failing = {fault.target for fault in faults}
        for process, peer in self.pairs:
            own, others = self.get_identities(process), self.get_identities(peer)
            t = types.MapOf(own, types.MapOf(others, self.numbers))
            row = Map((x, 0) for x in types.values(others))
            zeros = Map((x, row) for x in types.values(own))
            for counter in (BROKEN, USED, NOTICED, *[OPENED] * (process in failing)):
                yield hidden_var(f"{counter} {process} {peer}", t, zeros, "connection")

    def has_counter(self, counter: str, end: End) -> bool:
        return f"{counter} {end.process} {end.peer}" in self.variables

    def get_identities(self, process: str) -> types.Type:
        return self.binder.type(self.model.processes[process].identities)

    def make_end(self, process: str, peer: str, me: str = "self", other: str = OTHER_END) -> End:
        """The end whose identities have these local names. A single process needs none."""
        return End(
            process, peer, self._name_identity(process, me), self._name_identity(peer, other)
        )

    def _name_identity(self, process: str, name: str) -> ir.Expr:
        _, me = self.binder.process_identity(process)
        return replace(me, name=name) if isinstance(me, ir.Local) else me

    def _read_cell(self, variable: str, end: End) -> ir.Expr:
        whole = ir.Read(self.variables[variable].type, variable)
        return apply("index", apply("index", whole, end.me), end.other)

    def _write_cell(self, variable: str, end: End, value: ir.Expr) -> ir.Stmt:
        fitted = fit(value, self._read_cell(variable, end).type)
        return ir.Assign(variable, (end.me, end.other), fitted)

    def read(self, counter: str, end: End) -> ir.Expr:
        return self._read_cell(f"{counter} {end.process} {end.peer}", end)

    def _write(self, counter: str, end: End, value: ir.Expr) -> ir.Stmt:
        return self._write_cell(f"{counter} {end.process} {end.peer}", end, value)

    def read_queue(self, end: End) -> ir.Expr | None:
        """The messages from a process to its peer; None if it never sends it any."""
        variable = self.queues.get((end.process, end.peer))
        return self._read_cell(variable, end) if variable else None

    def _write_queue(self, end: End, value: ir.Expr) -> ir.Stmt:
        return self._write_cell(self.queues[end.process, end.peer], end, value)

    def _clear_queue(self, end: End) -> Iterator[ir.Stmt]:
        if queue := self.read_queue(end):
            yield self._write_queue(end, ir.Const(queue.type, ()))

    # The steps of processes. These statements are bound afterwards, together with the spec's own.

    def extend(self, action: Action) -> Action:
        """Returns an action of the model that also sends, receives or learns of a break."""
        if action.process is None:
            return action
        if action.peer:
            end = self.make_end(action.process, action.peer, "self", *dict(action.params))
            body = (*self._notice(end), *self.send_in(action.body, action.process))
            return replace(action, params=(*action.params, (CONNECTION, self.numbers)), body=body)
        if action.receive is None:
            return replace(action, body=self.send_in(action.body, action.process))
        receive = self.binder.messages[action.receive.message].complete(action.receive)
        origin = self._find_origin(action.process, receive)
        moves = self._receive(origin) if origin else ()
        body = (*moves, *self.send_in(action.body, action.process, origin))
        return replace(action, receive=receive, body=body)

    def _find_origin(self, process: str, receive: Receive) -> End | None:
        """The end at which a handler's message arrives; None if nobody sends it."""
        senders = self.model.senders.get(receive.message)
        assert receive.sender
        return self.make_end(process, min(senders), other=receive.sender) if senders else None

    def _receive(self, end: End) -> Iterator[ir.Stmt]:
        yield self._raise(USED, end, self.connection)
        for each in (end, end.opposite):
            if self.has_counter(OPENED, each):
                yield self._raise(OPENED, each, self.connection)

    def _raise(self, counter: str, end: End, value: ir.Expr) -> ir.Stmt:
        return self._write(counter, end, build("max2", (self.read(counter, end), value)))

    def _notice(self, end: End) -> Iterator[ir.Stmt]:
        """Yields the statements with which `on disconnect` begins."""
        yield ir.Require(apply("eq", self.connection, self.read(NOTICED, end)))
        yield ir.Require(apply("lt", self.connection, self.read(BROKEN, end)))
        if queue := self.read_queue(end.opposite):
            is_newer = apply("lt", self.connection, read_connection(queue, number(0)))
            yield ir.Require(either(apply("eq", apply("len", queue), number(0)), is_newer))
        following = apply("add", self.connection, number(1))
        yield self._write(NOTICED, end, following)
        yield self._raise(USED, end, following)

    def send_in(self, body: Block, process: str, origin: End | None = None) -> Block:
        """Gives each `send` its connection. `origin`: where the handler's message has arrived."""
        return rewrite_statements(body, partial(self._rewrite_send, process, origin))

    def _rewrite_send(self, process: str, origin: End | None, s: ir.Stmt) -> Iterator[ir.Stmt]:
        if not isinstance(s, ir.Send):
            yield s
            return
        peer = self.model.handlers[s.message][0]
        receiver = fresh_name("to")
        end = self.make_end(process, peer, other=receiver)
        connection = self.read(USED, end)
        if origin and origin.peer == peer:
            is_reply = apply("eq", end.other, origin.other)
            connection = ir.If(self.numbers, is_reply, self.connection, connection)
        send = replace(s, args=(*s.args, connection), to=end.other)
        works = apply("eq", connection, self.read(BROKEN, end))
        for is_running in self.binder.running_guards(peer, end.other):
            works = both(works, is_running.cond)
        attempt = ir.IfStmt(works, (send,), tuple(self._send_in_vain(send, end)))
        if s.to:
            yield ir.LetStmt(receiver, ir.Fit(end.other.type, s.to, "to", span=s.to.span))
            yield attempt
        elif isinstance(end.other, ir.Local):
            yield ir.ForAll(receiver, apply("all", attr=end.other.type), (attempt,))
        else:
            yield attempt

    def _send_in_vain(self, send: ir.Send, end: End) -> Iterator[ir.Stmt]:
        """Sends into an empty queue, and restores the real one.

        So a trace shows the message and its fields are checked, but it needs no room.
        """
        queue = self.read_queue(end)
        assert queue
        saved = ir.Local(queue.type, fresh_name("queue"))
        yield ir.LetStmt(saved.name, queue)
        yield from self._clear_queue(end)
        yield send
        yield self._write_queue(end, saved)

    def list_missing_handlers(self, faults: tuple[FaultDecl, ...]) -> Iterator[Action]:
        """Yields an empty, fair `on disconnect` wherever one can be needed and none is declared."""
        declared = {(a.process, a.peer) for a in self.model.actions}
        faulty = {fault.target for fault in faults}  # None stands for `disconnect`
        for process, peer in self.pairs:
            if (process, peer) not in declared and faulty & {peer, None}:
                ident = self.model.processes[peer].ident
                params = ((OTHER_END, ident),) if ident else ()
                name = f"missing on disconnect({peer})"
                yield Action(name, params, (), process, fair=(Fairness(),), peer=peer)

    # Faults

    def list_breaks(self) -> Iterator[Transition]:
        """Yields the steps of `fault disconnect` without their budget, by the kinds of process."""
        for process, peer in self.pairs:
            is_alone = process == peer and types.card(self.get_identities(peer)) == 1
            if process > peer or is_alone:
                continue
            end = self.make_end(process, peer, ONE_END, OTHER_END)
            named = [x for x in (end.me, end.other, self.connection) if isinstance(x, ir.Local)]
            is_used = (
                apply("eq", self.read(USED, x), self.connection) for x in (end, end.opposite)
            )
            following = apply("add", self.connection, number(1))
            body = (
                ir.Require(apply("ne", end.me, end.other) if process == peer else TRUE),
                ir.Require(apply("eq", self.connection, self.read(BROKEN, end))),
                ir.Require(either(*is_used)),
                *self._lose_suffix(end.opposite, following),
                *self._break_until(end, following),
            )
            params = tuple((x.name, x.type) for x in named)
            name = f"disconnect {process} {peer}"
            yield Transition(name, params, body, kind="disconnect", ends=(process, peer))

    def break_all(self, fault: FaultDecl) -> Iterator[ir.Stmt]:
        """Breaks the connections of the process `self`, which crashes or stops."""
        for process, peer in (pair for pair in self.pairs if pair[0] == fault.target):
            identities = self.get_identities(peer)
            # Each peer needs a choice of its own, which the body of a `for` cannot make.
            for identity in types.values(identities):
                end = replace(self.make_end(process, peer), other=ir.Const(identities, identity))
                yield from self._leave(end, restarts=fault.kind == "crash")

    def _leave(self, end: End, restarts: bool) -> Iterator[ir.Stmt]:
        """Moves an end to a connection that it may never have opened, and ends the older ones."""
        working = self.read(BROKEN, end)
        unopened = apply("add", self.read(OPENED, end), number(1))
        oldest = build("max2", (self.read(USED, end), unopened))
        numbers = apply("span", oldest, apply("add", working, number(1)))
        new = ir.Local(elem(numbers), fresh_name(LOSS))
        yield ir.Choose(new.name, new.type, numbers, TRUE)
        if not restarts:
            yield from self._clear_queue(end.opposite)
        elif queue := self.read_queue(end.opposite):
            spared = build("max2", (working, new))
            choice, at = _choose_cut(queue, spared, spared)
            yield choice
            yield self._write_queue(end.opposite, apply("slice", queue, at, apply("len", queue)))
        yield from self._break_until(end, new)
        yield self._write(USED, end, new)
        yield self._write(NOTICED, end, new)

    def _break_until(self, end: End, new: ir.Expr) -> Iterator[ir.Stmt]:
        """Breaks the connections below `new`. The caller sees to the messages from the peer."""
        yield from self._lose_suffix(end, new)
        yield self._raise(BROKEN, end, new)
        yield self._write(BROKEN, end.opposite, self.read(BROKEN, end))

    def _lose_suffix(self, end: End, new: ir.Expr) -> Iterator[ir.Stmt]:
        """Drops all messages from connection `new` on, and the last ones of one that breaks."""
        if queue := self.read_queue(end):
            choice, at = _choose_cut(queue, build("min2", (self.read(BROKEN, end), new)), new)
            yield choice
            yield self._write_queue(end, apply("slice", queue, number(0), at))


def _choose_cut(queue: ir.Expr, low: ir.Expr, high: ir.Expr) -> tuple[ir.Stmt, ir.Expr]:
    """Chooses a position that has only connections below `high` before it, and from `low` after."""
    length = apply("len", queue)
    counts = apply("span", number(0), length)
    behind = ir.Local(elem(counts), fresh_name(LOSS))
    at = apply("sub", length, behind)
    is_late = either(apply("eq", behind, number(0)), apply("le", low, read_connection(queue, at)))
    previous = read_connection(queue, apply("sub", at, number(1)))
    is_early = either(apply("eq", at, number(0)), apply("lt", previous, high))
    return ir.Choose(behind.name, behind.type, counts, both(is_late, is_early)), at
