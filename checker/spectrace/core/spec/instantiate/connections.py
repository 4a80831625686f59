"""Adds the connections of `network tcp` to the actions of an instance, as ordinary statements.

../typed/connections.py describes the queues and counters, and connection_faults.py has what breaks
them. Suppose that a client has sent Pay and Ask, and that the break loses the second. The columns
are the counters of the client's end:

                                 queue          broken  used  noticed
                                 Pay/0 Ask/0    0       0     0
    connection 0 breaks          Pay/0          1       0     0
    the client sends Ask         Pay/0          1       0     0     it is lost at once
    the client learns of it      Pay/0          1       1     1
    the client sends Ask         Pay/0 Ask/1    1       1     1     the server may take either

If the server were down in the last line, the dial could be refused. That drops Ask/1 and changes no
counter, so a client that tries for ever goes round a cycle.

A `close` is a break that loses only what is on its way to the closer, and that the closer has
noticed at once.

What a process has sent to itself is lost only if it crashes or stops, and it gets no notice.
"""

from __future__ import annotations

from collections.abc import Container, Iterator
from functools import reduce

from spectrace.core.base.errors import BindError
from spectrace.core.spec.instantiate.binder import Binder
from spectrace.core.spec.instantiate.ends import End, Ends
from spectrace.core.spec.typed import ir, types
from spectrace.core.spec.typed.build import fit
from spectrace.core.spec.typed.capacities import FIRST_ELEMENTS, Capacity, get_capacity
from spectrace.core.spec.typed.connections import (
    AWAY,
    BROKEN,
    DOWN,
    FINISHED,
    NOTICED,
    NUMBERS,
    OPENED,
    OTHER_END,
    TALKED,
    USED,
    count_older,
    read_connection,
)
from spectrace.core.spec.typed.instance import Var, hidden_var
from spectrace.core.spec.typed.model import Action, Fairness, FaultDecl, Model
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
from spectrace.core.spec.typed.values import Map, Value

BREAKING_FAULTS = ("disconnect", "crash", "stop")


def number_connections(binder: Binder, faults: tuple[FaultDecl, ...]) -> types.Int:
    """Returns the range of the connections' numbers. Raises BindError for an unsuitable fault.

    Its end is a guessed capacity if a process closes, or if the budgets may never be used up.
    """
    for fault in faults:
        if fault.kind not in BREAKING_FAULTS:
            hint = "use `fault disconnect`, `crash` or `stop`, or `network fifo`"
            raise BindError(f"a tcp network has no `fault {fault.kind}`", fault.span, hint)
    model = binder.model
    total = sum(count_breaks(model, f) * max(0, binder.evaluate_constant(f.budget)) for f in faults)
    if model.closing or (total > FIRST_ELEMENTS and not model.has_all_numbers):
        few = {NUMBERS: model.recycling.backlog + 4} if model.recycling else {}
        # Without its name, it would equal a range that the spec declares.
        return types.Int(0, get_capacity(model.capacities or few, NUMBERS), NUMBERS)
    return types.Int(0, total)


def count_breaks(model: Model, fault: FaultDecl) -> int:
    """How many connections of a pair one fault can end. That of a server also fails a dial."""
    return 1 + any(fault.target in process.dials for process in model.processes.values())


class Connections(Ends):
    """Keeps the queues, and what has become of each connection. `binder.messages` must be known.

    `queues` has the network's variable for the kinds of process of which the first sends something
    to the second.
    """

    def __init__(self, binder: Binder, numbers: types.Int) -> None:
        super().__init__(binder, numbers)
        self.binder: Binder = binder
        self.queues = {
            (min(senders), self.model.handlers[name][0]): binder.messages[name].var
            for name, senders in self.model.senders.items()
        }

    def list_variables(self, faults: tuple[FaultDecl, ...]) -> Iterator[Var]:
        failing = {fault.target for fault in faults}
        crashing = {fault.target for fault in faults if fault.kind == "crash"}
        for process, peer in self.model.connected:
            end = self.make_end(process, peer)
            cells: dict[str, tuple[types.Type, Value]] = {}
            cells |= dict.fromkeys((BROKEN, USED, NOTICED), (self.numbers, 0))
            if process in failing and self.listens(end):
                cells[DOWN] = types.BOOL, False
            elif process in failing and not self.dials(end):
                cells[OPENED] = self.numbers, 0
            if self.listens(end) and (failing & {process, peer, None} or self.model.reads_talked):
                cells[TALKED] = types.BOOL, False
            if self.listens(end) and process in crashing:
                cells[AWAY] = types.BOOL, False
            if self.listens(end) or (self.closes(end) and not self.dials(end)):
                cells[FINISHED] = self.make_set(), frozenset()
            for counter, (t, first) in cells.items():
                yield self.make_variable(counter, end, t, first)

    def make_variable(self, counter: str, end: End, t: types.Type, first: Value) -> Var:
        row = Map((x, first) for x in types.values(end.other.type))
        value = Map((x, row) for x in types.values(end.me.type))
        whole = self.make_map(end.process, end.peer, t)
        return hidden_var(f"{counter} {end.process} {end.peer}", whole, value, "connection")

    def closes(self, end: End) -> bool:
        return (end.process, end.peer) in self.model.closing

    def may_be_refused(self, end: End) -> bool:
        return self.has(DOWN, end.opposite)

    def is_running(self, end: End) -> ir.Expr:
        guards = self.binder.running_guards(end.process, end.me)
        return guards[0].cond if guards else TRUE

    def has_no_socket(self, end: End) -> ir.Expr:
        """The condition that a server has no socket for its current connection, which may work."""
        return self.read(AWAY, end) if self.has(AWAY, end) else FALSE

    def limit_numbers(self, end: End, parameter: ir.Local) -> ir.Expr | None:
        """The numbers that a break or its handler can have now; None if all may be listed."""
        assert isinstance(parameter.type, types.Int) and isinstance(parameter.type.lo, int)
        if not isinstance(self.numbers.hi, Capacity):
            return None
        return apply("span", number(parameter.type.lo), self.read(BROKEN, end))

    # queues

    def read_queue(self, end: End) -> ir.Expr | None:
        """The messages from a process to its peer; None if it never sends it any."""
        variable = self.queues.get((end.process, end.peer))
        return self.read_cell(variable, end) if variable else None

    def write_queue(self, end: End, value: ir.Expr) -> ir.Stmt:
        return self.write_cell(self.queues[end.process, end.peer], end, value)

    def clear_queue(self, end: End) -> Iterator[ir.Stmt]:
        if queue := self.read_queue(end):
            yield self.write_queue(end, ir.Const(queue.type, ()))

    def has_messages(self, end: End, connection: ir.Expr) -> ir.Expr:
        """The condition that a message of the process is under way on a connection."""
        if not (queue := self.read_queue(end)):
            return FALSE
        positions = apply("indices", queue)
        at = fresh_element(positions, "at")
        is_on_it = apply("eq", connection, read_connection(queue, at))
        return ir.Quant(types.BOOL, "exists", at.name, positions, is_on_it)

    def has_next(self, end: End, connection: ir.Expr, messages: Container[str]) -> ir.Expr:
        """The condition that the first message of the process on a connection is one of these."""
        if not (queue := self.read_queue(end)):
            return FALSE
        first = apply("index", queue, count_older(queue, connection))
        assert isinstance(first.type, types.Union)
        tests = (apply("is", first, attr=x.name) for x in first.type.variants if x.name in messages)
        return both(self.has_messages(end, connection), reduce(either, [FALSE, *tests]))

    def drop(self, end: End, connection: ir.Expr, last: ir.Expr | None = None) -> Iterator[ir.Stmt]:
        """Drops the messages of the process on a connection, or only so many of the `last`."""
        if queue := self.read_queue(end):
            stop = count_older(queue, apply("add", connection, number(1)))
            start = apply("sub", stop, last) if last else count_older(queue, connection)
            yield self.remove(end, start, stop)

    def remove(self, end: End, start: ir.Expr, stop: ir.Expr) -> ir.Stmt:
        """Removes a slice from the queue of the process."""
        queue = self.read_queue(end)
        assert queue
        older = apply("slice", queue, number(0), start)
        newer = apply("slice", queue, stop, apply("len", queue))
        return self.write_queue(end, apply("concat", older, newer))

    # counters

    def is_unfinished(self, end: End, connection: ir.Expr) -> ir.Expr:
        """The condition that the process has neither closed a connection nor learnt of its end."""
        is_recent = apply("le", self.read(NOTICED, end), connection)
        if not self.has(FINISHED, end):
            return is_recent
        return both(is_recent, apply("not", apply("in_set", connection, self.read(FINISHED, end))))

    def finish(self, end: End, connection: ir.Expr) -> Iterator[ir.Stmt]:
        """Notes that the process is done with a connection.

        With NOTICED = 1 and FINISHED = {2, 4}, finishing 1 gives NOTICED = 3 and FINISHED = {4}.
        """
        following = apply("add", connection, number(1))
        if not self.has(FINISHED, end):
            yield self.write(NOTICED, end, following)
            return
        noticed, finished = self.read(NOTICED, end), self.read(FINISHED, end)
        more = apply("union", finished, apply("set", fit(connection, self.numbers)))
        x = fresh_element(more, "finished")
        after = apply("add", x, number(1))
        is_gap = apply("not", apply("in_set", after, finished))
        first_gap = ir.Fold(after.type, "min", x.name, finished, is_gap, after)
        rest = ir.SetOf(finished.type, x.name, finished, apply("lt", noticed, x), x)
        advance = self.write(NOTICED, end, first_gap), self.write(FINISHED, end, rest)
        yield self.write(FINISHED, end, more)
        yield ir.IfStmt(apply("eq", connection, noticed), advance, ())

    def raise_broken(self, end: End, working: ir.Expr) -> Iterator[ir.Stmt]:
        yield self.raise_to(BROKEN, end, working)
        yield self.write(BROKEN, end.opposite, self.read(BROKEN, end))

    # the steps of processes

    def receive(self, end: End) -> Iterator[ir.Stmt]:
        yield from super().receive(end)
        for each in (end, end.opposite):
            if self.has(OPENED, each):
                yield self.raise_to(OPENED, each, self.connection)
            if self.has(TALKED, each):
                yield self.write(TALKED, each, TRUE)
        yield from (self.write(flag, end, FALSE) for flag in (DOWN, AWAY) if self.has(flag, end))

    def notice(self, end: End) -> Iterator[ir.Stmt]:
        connection = self.connection
        if self.listens(end):
            yield ir.Require(self.is_unfinished(end, connection))
        else:
            yield ir.Require(apply("eq", connection, self.read(NOTICED, end)))
        yield ir.Require(apply("lt", connection, self.read(BROKEN, end)))
        if self.listens(end):
            yield ir.Require(apply("not", self.has_messages(end.opposite, connection)))
        elif queue := self.read_queue(end.opposite):
            is_newer = apply("lt", connection, read_connection(queue, number(0)))
            yield ir.Require(either(apply("eq", apply("len", queue), number(0)), is_newer))
        yield from self.finish(end, connection)
        yield from super().notice(end)

    def refuse(self, end: End) -> Iterator[ir.Stmt]:
        working = self.read(BROKEN, end)
        yield ir.Require(both(self.read(DOWN, end.opposite), self.has_messages(end, working)))
        yield from self.drop(end, working)

    def send(self, s: ir.Send, end: End, connection: ir.Expr) -> ir.Stmt:
        send = super().send(s, end, connection)
        works = apply("eq", connection, self.read(BROKEN, end))
        if (has_no_socket := self.has_no_socket(end)) is not FALSE:
            works = both(works, apply("not", has_no_socket))
        if not self.dials(end):  # a client's message waits for the refusal
            for is_running in self.binder.running_guards(end.peer, end.other):
                works = both(works, is_running.cond)
        return ir.IfStmt(works, (send,), tuple(self._send_in_vain(send, end)))

    def _send_in_vain(self, send: ir.Stmt, end: End) -> Iterator[ir.Stmt]:
        """Sends into an empty queue, and restores the real one.

        So a trace shows the message and its fields are checked, but it needs no room.
        """
        queue = self.read_queue(end)
        assert queue
        saved = ir.Local(queue.type, fresh_name("queue"))
        yield ir.LetStmt(saved.name, queue)
        yield from self.clear_queue(end)
        yield send
        yield self.write_queue(end, saved)

    def close(self, end: End, connection: ir.Expr) -> Iterator[ir.Stmt]:
        body = [*self.drop(end.opposite, connection)]
        if self.may_be_refused(end):  # the server never sees a connection that was not accepted
            is_working = apply("eq", connection, self.read(BROKEN, end))
            unseen = (*self.drop(end, connection), *self.finish(end.opposite, connection))
            body.append(ir.IfStmt(both(is_working, self.read(DOWN, end.opposite)), unseen, ()))
        body += self.raise_broken(end, apply("add", connection, number(1)))
        body += (*self.finish(end, connection), *super().close(end, connection))
        has_socket = self.is_unfinished(end, connection)
        if (has_no_socket := self.has_no_socket(end)) is not FALSE:
            has_socket = both(has_socket, apply("not", has_no_socket))
        yield ir.IfStmt(has_socket, tuple(body), ())


def list_missing_handlers(model: Model, faults: tuple[FaultDecl, ...]) -> Iterator[Action]:
    """Yields an empty, fair `on disconnect` wherever one can be needed and none is declared."""
    declared = {(a.process, a.peer) for a in model.actions}
    faulty = {fault.target for fault in faults}  # None stands for `disconnect`
    for process, peer in model.connected:
        is_needed = faulty & {peer, None} or (peer, process) in model.closing
        if (process, peer) not in declared and is_needed:
            ident = model.processes[peer].ident
            params = ((OTHER_END, ident),) if ident else ()
            name = f"missing on disconnect({peer})"
            yield Action(name, params, (), process, fair=(Fairness(),), peer=peer)
