"""What a process knows of its connections: which one is current, and which one a `send` takes.

An *end* is a process and one of its peers. `Ends.extend` adds statements to an action that keep the
number of the current connection. That suffices to tell whether the action is enabled. Its
subclasses also keep what happens to the connection: connections.py for a search, and
spectrace_impl/local_instance.py for a node.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator
from functools import partial
from typing import Any

from spectrace.core.base.errors import BindError
from spectrace.core.base.fast_dataclass import dataclass, replace
from spectrace.core.spec.typed import ir, types
from spectrace.core.spec.typed.build import build, fit
from spectrace.core.spec.typed.capacities import capacity_for_set
from spectrace.core.spec.typed.connections import (
    FINISHED,
    NOTICED,
    OTHER_END,
    REFUSED,
    TALKED,
    USED,
)
from spectrace.core.spec.typed.model import CONNECTION, Action, Model, Receive
from spectrace.core.spec.typed.operators.table import TRUE, apply, both, fresh_name, number
from spectrace.core.spec.typed.subtyping import trim_capacity
from spectrace.core.spec.typed.traversal import Block, rewrite_statements, subst_in_block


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


class Ends:
    """Builds statements that are bound afterwards, together with the spec's own.

    binder: the `Binder`, whose module imports this one.
    numbers: the type of the connections' numbers.
    """

    def __init__(self, binder: Any, numbers: types.Int = types.Int(0, 0)) -> None:
        self.binder = binder
        self.model: Model = binder.model
        self.numbers = numbers
        self.connection = ir.Local(numbers, CONNECTION)

    def dials(self, end: End) -> bool:
        return self.model.dials(end.process, end.peer)

    def listens(self, end: End) -> bool:
        return self.model.dials(end.peer, end.process)

    def may_be_refused(self, end: End) -> bool:
        return self.dials(end)

    def get_identities(self, process: str) -> types.Type:
        identities: types.Type = self.binder.type(self.model.processes[process].identities)
        return identities

    def make_end(self, process: str, peer: str, me: str = "self", other: str = OTHER_END) -> End:
        """The end whose identities have these local names. A single process needs none."""
        return End(
            process, peer, self._name_identity(process, me), self._name_identity(peer, other)
        )

    def _name_identity(self, process: str, name: str) -> ir.Expr:
        t = self.get_identities(process)
        return ir.Local(t, name) if self.model.processes[process].ident else ir.Const(t, process)

    def make_map(self, process: str, peer: str, t: types.Type) -> types.Type:
        """The type of a variable that has a value of type t for each end."""
        return types.MapOf(self.get_identities(process), types.MapOf(self.get_identities(peer), t))

    def make_set(self) -> types.Type:
        """The type of a set of connections."""
        unsized = types.Set(types.INT)
        size = capacity_for_set(self.numbers, unsized, self.model.capacities)
        return trim_capacity(self.numbers, size)

    def has(self, counter: str, end: End) -> bool:
        return f"{counter} {end.process} {end.peer}" in self.binder.vars

    def read_cell(self, variable: str, end: End) -> ir.Expr:
        whole = ir.Read(self.binder.vars[variable], variable)
        return apply("index", apply("index", whole, end.me), end.other)

    def write_cell(self, variable: str, end: End, value: ir.Expr) -> ir.Stmt:
        fitted = fit(value, self.read_cell(variable, end).type)
        return ir.Assign(variable, (end.me, end.other), fitted)

    def read(self, counter: str, end: End) -> ir.Expr:
        return self.read_cell(f"{counter} {end.process} {end.peer}", end)

    def write(self, counter: str, end: End, value: ir.Expr) -> ir.Stmt:
        return self.write_cell(f"{counter} {end.process} {end.peer}", end, value)

    def raise_to(self, counter: str, end: End, value: ir.Expr) -> ir.Stmt:
        return self.write(counter, end, build("max2", (self.read(counter, end), value)))

    def read_current(self, e: ir.CurrentConnection, env: dict[str, types.Type]) -> ir.Expr:
        """Binds `connection(…)`. Raises BindError."""
        end = self.make_end(e.process, e.peer)
        if not self.has(USED, end):
            hint = "one must dial the other, send to it, or name it in `on disconnect`"
            raise BindError(f"{e.process} and {e.peer} have no connection", e.span, hint)
        me = fit(self.binder.expr(e.me, env), end.me.type) if e.me else end.me
        other = fit(self.binder.expr(e.other, env), end.other.type) if e.other else end.other
        end = replace(end, me=me, other=other)
        return self._read_past(e, end) if e.past else self.read(USED, end)

    def _read_past(self, e: ir.CurrentConnection, end: End) -> ir.Expr:
        if not self.has(NOTICED, end):
            raise BindError("a running process does not keep the past of its connections", e.span)
        if e.past == TALKED:
            if not (self.dials(end) or self.listens(end)):
                hint = "peers are connected from the start; `dials` makes one of them a client"
                raise BindError(f"neither {e.process} nor {e.peer} dials the other", e.span, hint)
            return self.read(TALKED, end if self.listens(end) else end.opposite)
        oldest = apply("range", number(0), self.read(NOTICED, end))
        is_split = self.has(FINISHED, end)
        return apply("union", oldest, self.read(FINISHED, end)) if is_split else oldest

    def extend(self, action: Action) -> Action:
        """Returns an action of the model that also sends, receives, closes or learns of a break."""
        if action.process is None:
            return action
        if action.peer:
            return self._extend_handler(action, action.process, action.peer)
        if action.receive is None:
            return replace(action, body=self.connect(action.body, action.process))
        receive = self.binder.messages[action.receive.message].complete(action.receive)
        origin = self._find_origin(action.process, receive)
        moves = self.receive(origin) if origin else ()
        body = (*moves, *self.connect(action.body, action.process, origin))
        return replace(action, receive=receive, body=body)

    def _extend_handler(self, action: Action, process: str, peer: str) -> Action:
        """Gives `on disconnect` the number of its connection as a parameter, or else REFUSED."""
        end = self.make_end(process, peer, "self", *dict(action.params))
        head = tuple(self.notice(end))
        body = self.connect(action.body, process)
        may_be_refused = self.may_be_refused(end)
        if may_be_refused:  # either way, it is about the client's current connection
            current = ir.Local(self.numbers, fresh_name("current"))
            is_refused = apply("eq", self.make_parameter(end), number(REFUSED))
            learns = ir.IfStmt(is_refused, tuple(self.refuse(end)), head)
            head = ir.LetStmt(current.name, self.read(USED, end)), learns
            body = subst_in_block(body, {CONNECTION: current})
        params = (*action.params, (CONNECTION, self.make_parameter(end).type))
        return replace(action, params=params, body=(*head, *body))

    def make_parameter(self, end: End | None = None) -> ir.Local:
        """The number in a break, or in its handler at `end`. Its type has no guessed size."""
        assert isinstance(self.numbers.hi, int)
        lowest = REFUSED if end and self.may_be_refused(end) else 0
        return ir.Local(types.Int(lowest, int(self.numbers.hi)), CONNECTION)

    def _find_origin(self, process: str, receive: Receive) -> End | None:
        """The end at which a handler's message arrives; None if nobody sends it."""
        senders = self.model.senders.get(receive.message)
        assert receive.sender
        return self.make_end(process, min(senders), other=receive.sender) if senders else None

    def connect(self, body: Block, process: str, origin: End | None = None) -> Block:
        """Rewrites each `send` and `close`. `origin`: where the handler's message has arrived."""
        return rewrite_statements(body, partial(self._rewrite, process, origin))

    def _rewrite(self, process: str, origin: End | None, s: ir.Stmt) -> Iterator[ir.Stmt]:
        if not isinstance(s, ir.Send | ir.Close):
            yield s
            return
        peer = s.peer if isinstance(s, ir.Close) else self.model.handlers[s.message][0]
        name = fresh_name("to")
        end = self.make_end(process, peer, other=name)
        if isinstance(s, ir.Close):
            attempt = tuple(self._rewrite_close(s, end))
        elif s.number:
            attempt = tuple(self._rewrite_send_on(replace(s, to=end.other), end))
        else:
            attempt = (self.send(replace(s, to=end.other), end, self._choose_number(end, origin)),)
        if s.to:
            yield ir.LetStmt(name, ir.Fit(end.other.type, s.to, "to", span=s.to.span))
            yield from attempt
        elif isinstance(end.other, ir.Local):
            yield ir.ForAll(name, apply("all", attr=end.other.type), attempt)
        else:
            yield from attempt

    def _choose_number(self, end: End, origin: End | None) -> ir.Expr:
        """A reply takes the connection of its request. A client has only its current one."""
        current = self.read(USED, end)
        if origin is None or origin.peer != end.peer or self.dials(end):
            return current
        return ir.If(self.numbers, apply("eq", end.other, origin.other), self.connection, current)

    def _rewrite_close(self, s: ir.Close, end: End) -> Iterator[ir.Stmt]:
        is_other = apply("ne", end.me, end.other) if end.process == end.peer else TRUE
        return self._use_socket(end, s.number, is_other, partial(self.close, end))

    def _rewrite_send_on(self, s: ir.Send, end: End) -> Iterator[ir.Stmt]:
        """Only a server has several sockets to a peer."""
        assert s.number
        is_kept = TRUE if self.listens(end) else apply("eq", s.number, self.read(USED, end))
        send = partial(self.send, replace(s, number=None), end)
        return self._use_socket(end, s.number, is_kept, lambda connection: [send(connection)])

    def _use_socket(
        self,
        end: End,
        named: ir.Expr | None,
        condition: ir.Expr,
        use: Callable[[ir.Expr], Iterable[ir.Stmt]],
    ) -> Iterator[ir.Stmt]:
        """Uses the named or current connection, unless the process cannot know it yet."""
        current = self.read(USED, end)
        wanted, socket = (ir.Local(self.numbers, fresh_name("closed")) for _ in range(2))
        yield ir.LetStmt(wanted.name, named or current)
        exists = both(apply("le", number(0), wanted), apply("le", wanted, current))
        narrow = ir.LetStmt(socket.name, ir.Fit(current.type, wanted))
        yield ir.IfStmt(both(condition, exists), (narrow, *use(socket)), ())

    # What subclasses extend

    def receive(self, end: End) -> Iterator[ir.Stmt]:
        """Yields the statements with which the handler of a message begins."""
        yield self.raise_to(USED, end, self.connection)

    def notice(self, end: End) -> Iterator[ir.Stmt]:
        """Yields the statements with which `on disconnect` begins after a break."""
        return self._move_past(end, self.connection)

    def refuse(self, end: End) -> Iterator[ir.Stmt]:
        """Likewise after a refused dial."""
        return iter(())

    def send(self, s: ir.Send, end: End, connection: ir.Expr) -> ir.Stmt:
        return replace(s, args=(*s.args, connection))

    def close(self, end: End, connection: ir.Expr) -> Iterator[ir.Stmt]:
        return self._move_past(end, connection)

    def _move_past(self, end: End, ended: ir.Expr) -> Iterator[ir.Stmt]:
        if not self.listens(end):  # a server waits until its client uses the next one
            yield self.raise_to(USED, end, apply("add", ended, number(1)))
