"""What the counters and queues of a tcp network satisfy in every reachable state.

A proof by induction starts from any state, such as one in which more connections are broken than
faults have happened. A spec cannot name these variables in a lemma, so the prover assumes this.
"""

from __future__ import annotations

from collections.abc import Iterator

from spectrace.core.spec.instantiate.connections import Connections, count_breaks
from spectrace.core.spec.instantiate.ends import End
from spectrace.core.spec.instantiate.faults import name_variable
from spectrace.core.spec.typed import ir, types
from spectrace.core.spec.typed.connections import (
    AWAY,
    BROKEN,
    DOWN,
    FINISHED,
    NOTICED,
    ONE_END,
    OPENED,
    TALKED,
    USED,
    read_connection,
)
from spectrace.core.spec.typed.model import FaultDecl
from spectrace.core.spec.typed.operators.table import apply, both, either, fresh_element, number


def list_invariants(connections: Connections, faults: tuple[FaultDecl, ...]) -> Iterator[ir.Expr]:
    total: ir.Expr = number(0)
    for fault in faults:
        for _ in range(count_breaks(connections.model, fault)):
            total = apply("add", total, _count_faults(connections, fault))
    for process, peer in connections.model.connected:
        end = connections.make_end(process, peer, ONE_END)
        for condition in _list_conditions(connections, end, total):
            for identity in (x for x in (end.me, end.other) if isinstance(x, ir.Local)):
                condition = _for_all(identity, apply("all", attr=identity.type), condition)
            yield condition


def _count_faults(connections: Connections, fault: FaultDecl) -> ir.Expr:
    name = name_variable(connections.model, fault)
    used = ir.Read(connections.binder.vars[name], name)
    return apply("len", used) if fault.kind == "stop" else used


def _list_conditions(connections: Connections, end: End, faults: ir.Expr) -> Iterator[ir.Expr]:
    read = connections.read
    yield apply("eq", read(BROKEN, end), read(BROKEN, end.opposite))
    reached = read(BROKEN if connections.listens(end) else USED, end)
    yield apply("le", read(NOTICED, end), reached)
    yield apply("le", read(USED, end), read(BROKEN, end))
    if not (connections.closes(end) or connections.closes(end.opposite)):
        yield apply("le", read(BROKEN, end), faults)
        if connections.has(DOWN, end):
            yield either(apply("not", read(DOWN, end)), apply("lt", read(BROKEN, end), faults))
    if connections.dials(end):
        yield apply("eq", read(NOTICED, end), read(USED, end))
        yield apply("le", read(USED, end.opposite), read(USED, end))
        yield apply("le", read(BROKEN, end), apply("add", read(USED, end), number(1)))
    if connections.has(FINISHED, end):
        x = fresh_element(read(FINISHED, end), "finished")
        is_between = both(apply("lt", read(NOTICED, end), x), apply("lt", x, reached))
        yield _for_all(x, read(FINISHED, end), is_between)
    if connections.has(TALKED, end):
        yield either(read(TALKED, end), apply("eq", read(USED, end), number(0)))
    if connections.has(AWAY, end):
        yield apply("not", both(read(AWAY, end), read(TALKED, end)))
    if connections.has(OPENED, end):
        yield apply("le", read(OPENED, end), read(USED, end))
    if queue := connections.read_queue(end):
        positions = apply("indices", queue)
        at = fresh_element(positions, "at")
        own = read_connection(queue, at)
        is_sorted = apply("le", read_connection(queue, apply("sub", at, number(1))), own)
        yield _for_all(at, positions, either(apply("eq", at, number(0)), is_sorted))
        yield _for_all(at, positions, connections.is_unfinished(end.opposite, own))
        yield _for_all(at, positions, apply("le", own, read(USED, end)))


def _for_all(x: ir.Local, domain: ir.Expr, body: ir.Expr) -> ir.Expr:
    return ir.Quant(types.BOOL, "forall", x.name, domain, body)
