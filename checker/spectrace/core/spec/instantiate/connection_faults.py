"""What `fault disconnect`, a crash and a stop do to the connections of `network tcp`.

A break decides at once what it loses, so that no message waits on a broken connection for good.

A crash breaks only sockets that exist. Suppose that a client has moved to connection 1 and has sent
Ask. If the server crashes now, the client may still be dialling, with Ask in its own memory. So the
server restarts on connection 2, or on 1, where it gets Ask. A peer can be further behind, and
restart on one that the other end knows to be broken.

A crash and its restart are one step, but a real server is away for a while. So it is DOWN for each
client until it receives something from it. A fair step also ends that, or a client could be refused
for ever. A dial may have failed before that step without the client's having run its handler. The
step then breaks the connection, unseen by the server.
"""

from __future__ import annotations

from collections.abc import Iterator

from spectrace.core.base.fast_dataclass import replace
from spectrace.core.spec.instantiate.connections import Connections
from spectrace.core.spec.instantiate.ends import End
from spectrace.core.spec.typed import ir, types
from spectrace.core.spec.typed.build import build, elem
from spectrace.core.spec.typed.connections import (
    AWAY,
    BROKEN,
    DOWN,
    FINISHED,
    LISTEN,
    LOSS,
    NOTICED,
    ONE_END,
    OPENED,
    OTHER_END,
    TALKED,
    USED,
    count_older,
    read_connection,
)
from spectrace.core.spec.typed.instance import Transition
from spectrace.core.spec.typed.model import Fairness, FaultDecl
from spectrace.core.spec.typed.operators.table import (
    FALSE,
    TRUE,
    apply,
    both,
    either,
    fresh_element,
    fresh_name,
    number,
)
from spectrace.core.spec.typed.traversal import Block

# Of so many closed connections with unread messages, a crash cuts each on its own. The oldest of
# them shares its cut with any further ones, or a long walk would meet countless outcomes.
SEPARATE_LOSSES = 3


class ConnectionFaults(Connections):
    """Its statements are not bound again, so those that need it go through `_bind`."""

    def list_breaks(self) -> Iterator[Transition]:
        """Yields the steps of `fault disconnect` without their budget, by the kinds of process."""
        for process, peer in self.model.connected:
            is_alone = process == peer and types.card(self.get_identities(peer)) == 1
            if process > peer or is_alone:
                continue
            end = self.make_end(process, peer, ONE_END, OTHER_END)
            connection = self.make_parameter()
            body = tuple(self._break(end.opposite if self.listens(end) else end, connection))
            if closers := [x for x in (end, end.opposite) if self.closes(x)]:
                is_old = apply("lt", connection, self.read(BROKEN, end))
                cut = self._bind(tuple(self._cut_closed(closers, connection)), end, connection)
                body = (ir.IfStmt(is_old, cut, body),)
            are_two = ir.Require(apply("ne", end.me, end.other) if process == peer else TRUE)
            yield Transition(
                f"disconnect {process} {peer}",
                list_parameters(end, connection),
                (are_two, *body),
                kind="disconnect",
                ends=(process, peer),
                numbers=self.limit_numbers(end, connection),
            )

    def _bind(self, body: Block, end: End, *more: ir.Local) -> Block:
        return self.binder.block(body, dict(list_parameters(end, *more)))

    def _break(self, end: End, connection: ir.Local) -> Iterator[ir.Stmt]:
        """Breaks the connection that works. If one of its ends dials, that is `end`."""
        is_used = apply("eq", self.read(USED, end), connection)
        if self.dials(end):
            is_used = both(is_used, self.is_running(end))
        else:
            is_used = either(is_used, apply("eq", self.read(USED, end.opposite), connection))
        following = apply("add", connection, number(1))
        yield ir.Require(apply("eq", connection, self.read(BROKEN, end)))
        yield ir.Require(is_used)
        yield from self._lose_suffix(end.opposite, following)
        yield from self._break_until(end, following)
        if self.dials(end):
            yield from self._bind(tuple(self._hide_break(end, connection)), end, connection)

    def _hide_break(self, end: End, connection: ir.Local) -> Iterator[ir.Stmt]:
        """A server may never learn of a connection that delivers nothing."""
        is_new = apply("le", self._find_unopened(end.opposite), connection)
        is_empty = both(is_new, apply("not", self.has_messages(end, connection)))
        yield _perhaps(is_empty, tuple(self.finish(end.opposite, connection)))

    def _cut_closed(self, closers: list[End], connection: ir.Local) -> Iterator[ir.Stmt]:
        """Loses at least one of the last messages on a connection that has ended."""
        total: ir.Expr = number(0)
        for end in closers:
            if queue := self.read_queue(end):
                up_to = count_older(queue, apply("add", connection, number(1)))
                counts = apply(
                    "span", number(0), apply("sub", up_to, count_older(queue, connection))
                )
                lost = fresh_element(counts, LOSS)
                yield ir.Choose(lost.name, lost.type, counts, TRUE)
                yield from self.drop(end, connection, lost)
                total = apply("add", total, lost)
        yield ir.Require(apply("lt", number(0), total))

    def list_listening(self, faults: tuple[FaultDecl, ...]) -> Iterator[Transition]:
        """Yields the steps after which a server that has crashed refuses a client no longer."""
        crashing = {fault.target for fault in faults if fault.kind == "crash"}
        for server, client in self.model.connected:
            end = self.make_end(server, client)
            if server in crashing and self.listens(end):
                is_down = both(self.is_running(end), self.read(DOWN, end))
                fails = self._bind(tuple(self._fail_dial(end.opposite)), end)
                body = ir.Require(is_down), self.write(DOWN, end, FALSE), *fails
                name = f"{LISTEN}{server} {client}"
                yield Transition(name, list_parameters(end), body, server, fair=(Fairness(),))

    def _fail_dial(self, end: End) -> Iterator[ir.Stmt]:
        working = ir.Local(self.numbers, fresh_name("working"))
        yield ir.LetStmt(working.name, self.read(BROKEN, end))
        broken = self.raise_broken(end, apply("add", working, number(1)))
        body = (*self.drop(end, working), *broken, *self.finish(end.opposite, working))
        yield _perhaps(self.has_messages(end, working), body)

    def break_all(self, fault: FaultDecl) -> Iterator[ir.Stmt]:
        """Breaks the connections of the process `self`, which crashes or stops."""
        for process, peer in (pair for pair in self.model.connected if pair[0] == fault.target):
            yield from self.break_kind(fault, self.make_end(process, peer))

    def break_kind(self, fault: FaultDecl, ends: End) -> Iterator[ir.Stmt]:
        """Breaks those to all peers of one kind."""
        identities = self.get_identities(ends.peer)
        # Each peer needs a choice of its own, which the body of a `for` cannot make.
        for identity in types.values(identities):
            end = replace(ends, other=ir.Const(identities, identity))
            if self.closes(end):
                yield from self._bind(tuple(self._lose_closed(end)), end)
            yield from self._leave(end, restarts=fault.kind == "crash")

    def _lose_closed(self, end: End) -> Iterator[ir.Stmt]:
        """Loses any number of the last messages on each connection that has ended."""
        if not (queue := self.read_queue(end)):
            return
        stop = ir.Local(apply("len", queue).type, fresh_name("stop"))
        yield ir.LetStmt(stop.name, count_older(queue, self.read(BROKEN, end)))
        for remaining in reversed(range(SEPARATE_LOSSES)):
            last = read_connection(queue, apply("sub", stop, number(1)))
            is_left = apply("lt", number(0), stop) if remaining else FALSE
            start = ir.Local(stop.type, fresh_name("start"))
            yield ir.LetStmt(
                start.name, ir.If(stop.type, is_left, count_older(queue, last), number(0))
            )
            counts = apply("span", number(0), apply("sub", stop, start))
            lost = fresh_element(counts, LOSS)
            yield ir.Choose(lost.name, lost.type, counts, TRUE)
            yield self.remove(end, apply("sub", stop, lost), stop)
            stop = start

    def _leave(self, end: End, restarts: bool) -> Iterator[ir.Stmt]:
        """Moves an end to a connection that it may never have opened, and ends the older ones."""
        working = self.read(BROKEN, end)
        numbers = self._list_next_numbers(end)
        new = ir.Local(elem(numbers), fresh_name(LOSS))
        yield ir.Choose(new.name, new.type, numbers, TRUE)
        if not (restarts or self.listens(end)):
            yield from self.clear_queue(end.opposite)
        elif queue := self.read_queue(end.opposite):
            spared = build("max2", (working, new))
            choice, at = _choose_cut(queue, spared, spared)
            yield choice
            yield self.write_queue(end.opposite, apply("slice", queue, at, apply("len", queue)))
        yield from self._break_until(end, new)
        if not self.listens(end):  # a server cannot know of the connections that it has missed
            yield self.write(USED, end, new)
        yield self.write(NOTICED, end, new)
        if self.has(FINISHED, end):
            yield self.write(FINISHED, end, ir.Const(self.read(FINISHED, end).type, frozenset()))
        if self.has(DOWN, end):
            yield self.write(DOWN, end, TRUE)
        if self.has(AWAY, end):
            yield self.write(AWAY, end, apply("eq", new, number(0)))

    def _list_next_numbers(self, end: End) -> ir.Expr:
        """The connections on which a process can restart."""
        working = self.read(BROKEN, end)
        if self.has(OPENED, end):  # peers are connected from the start
            unopened = apply("add", self.read(OPENED, end), number(1))
            oldest, newest = build("max2", (self.read(USED, end), unopened)), working
        else:
            server = end if self.listens(end) else end.opposite
            oldest = build("max2", (working, self._find_unopened(server)))
            newest = self.read(USED, server.opposite)
        return apply("span", oldest, apply("add", newest, number(1)))

    def _find_unopened(self, server: End) -> ir.Expr:
        """The first connection that has delivered nothing, and so may have no socket."""
        step = ir.If(types.Int(0, 1), self.read(TALKED, server), number(1), number(0))
        return apply("add", self.read(USED, server), step)

    def _break_until(self, end: End, new: ir.Expr) -> Iterator[ir.Stmt]:
        """Breaks the connections below `new`. The caller sees to the messages from the peer."""
        yield from self._lose_suffix(end, new)
        if self.dials(end):  # they have waited for a refusal
            has_stopped = apply("not", self.is_running(end.opposite))
            yield ir.IfStmt(has_stopped, tuple(self.clear_queue(end)), ())
        yield from self.raise_broken(end, new)

    def _lose_suffix(self, end: End, new: ir.Expr) -> Iterator[ir.Stmt]:
        """Drops all messages from connection `new` on, and the last ones of one that breaks."""
        if queue := self.read_queue(end):
            choice, at = _choose_cut(queue, build("min2", (self.read(BROKEN, end), new)), new)
            yield choice
            yield self.write_queue(end, apply("slice", queue, number(0), at))


def list_parameters(end: End, *more: ir.Local) -> tuple[tuple[str, types.Type], ...]:
    """The identities of an end, unless its processes are single, and further parameters."""
    return tuple((x.name, x.type) for x in (end.me, end.other, *more) if isinstance(x, ir.Local))


def _perhaps(condition: ir.Expr, body: Block) -> ir.Stmt:
    """Where a condition is true, chooses whether to run the body."""
    chosen = ir.Local(types.BOOL, fresh_name(LOSS))
    choice = ir.Choose(chosen.name, types.BOOL, apply("all", attr=types.BOOL), TRUE)
    return ir.IfStmt(condition, (choice, ir.IfStmt(chosen, body, ())), ())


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
