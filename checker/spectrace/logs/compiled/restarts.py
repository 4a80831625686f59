"""Splits up the crash of a server with clients, for an instance that explains a log.

A server's crash chooses for each client what it loses, so a hundred clients give it countless
outcomes. `PostponedCrashes` splits it up. The crash only counts, in PENDING, and a further step for
each client makes the choices:

    crash Server                 PENDING is 1 for a and b; what the server sends them is lost
    a: is cut off from Server    PENDING is 0 for a

The caller must take no step of a client, or with its messages, while a crash is pending for it
(../spec/clients.py). Then the second step could be moved back to the crash.
"""

from __future__ import annotations

from collections.abc import Iterator

from spectrace.core.spec.instantiate.bind import InstanceBuilder
from spectrace.core.spec.instantiate.connection_faults import ConnectionFaults, list_parameters
from spectrace.core.spec.instantiate.ends import End
from spectrace.core.spec.typed import ir, types
from spectrace.core.spec.typed.connections import DOWN
from spectrace.core.spec.typed.instance import Instance, Transition, Var
from spectrace.core.spec.typed.model import FaultDecl, Model, NetworkKind
from spectrace.core.spec.typed.operators.table import TRUE, apply, either, number

PENDING = "pending"  # the number of the server's crashes that have yet to reach the client
CONTACTS = "contacts"  # counts the server's sends and closes, so that a search sees them all
COUNT = types.Int(0, 1 << 30)


class InferredStep(Transition):
    """A step of a client that the spec does not declare, and no line stands for."""

    is_implicit = True


def list_client_kinds(model: Model) -> list[str]:
    """The kinds of process with identities that have no connections but those which they dial."""
    if model.network.kind != NetworkKind.TCP:
        return []
    others = {own for own, peer in model.connected if not model.dials(own, peer)}
    return [
        x for x, kind in model.processes.items() if kind.ident and kind.dials and x not in others
    ]


def has_failing_server(instance: Instance) -> bool:
    return any(name.startswith(f"{DOWN} ") for name in instance.vars)


class PostponedCrashes(ConnectionFaults):
    def _list_postponed(self, faults: tuple[FaultDecl, ...]) -> list[End]:
        """The ends of clients whose server can fail."""
        kinds, failing = list_client_kinds(self.model), {fault.target for fault in faults}
        return [self.make_end(p, q) for p, q in self.model.connected if p in kinds and q in failing]

    def list_variables(self, faults: tuple[FaultDecl, ...]) -> Iterator[Var]:
        yield from super().list_variables(faults)
        kinds = list_client_kinds(self.model)
        for server, client in (pair for pair in self.model.connected if pair[1] in kinds):
            end = self.make_end(server, client)
            yield from (self.make_variable(x, end, COUNT, 0) for x in (PENDING, CONTACTS))

    def _is_pending(self, end: End) -> ir.Expr:
        return apply("lt", number(0), self.read(PENDING, end))

    def _add(self, counter: str, end: End, n: int) -> ir.Stmt:
        return self.write(counter, end, apply("add", self.read(counter, end), number(n)))

    def break_kind(self, fault: FaultDecl, end: End) -> Iterator[ir.Stmt]:
        if not self.has(PENDING, end):
            yield from super().break_kind(fault, end)
            return
        assert isinstance(end.other, ir.Local)
        clients = apply("all", attr=end.other.type)
        yield ir.ForAll(end.other.name, clients, (self._add(PENDING, end, 1),))

    def list_listening(self, faults: tuple[FaultDecl, ...]) -> Iterator[Transition]:
        yield from super().list_listening(faults)
        for end in self._list_postponed(faults):
            server = end.opposite
            losses = tuple(self._lose_closed(server)) if self.closes(server) else ()
            count = ir.Require(self._is_pending(server)), self._add(PENDING, server, -1)
            body = *count, *self._bind(losses, end), *self._leave(server, restarts=True)
            yield InferredStep(
                f"is cut off from {end.peer}", list_parameters(end), body, end.process
            )

    def is_running(self, end: End) -> ir.Expr:
        """Until its stop reaches a client, a server still runs for that one."""
        is_running = super().is_running(end)
        return either(is_running, self._is_pending(end)) if self.has(PENDING, end) else is_running

    def has_no_socket(self, end: End) -> ir.Expr:
        inherited = super().has_no_socket(end)
        return either(inherited, self._is_pending(end)) if self.has(PENDING, end) else inherited

    def send(self, s: ir.Send, end: End, connection: ir.Expr) -> ir.Stmt:
        return ir.IfStmt(TRUE, (super().send(s, end, connection), *self._note_contact(end)), ())

    def close(self, end: End, connection: ir.Expr) -> Iterator[ir.Stmt]:
        yield from (*super().close(end, connection), *self._note_contact(end))

    def _note_contact(self, end: End) -> list[ir.Stmt]:
        return [self._add(CONTACTS, end, 1)] if self.has(CONTACTS, end) else []


class PostponingBuilder(InstanceBuilder):
    connection_rules = PostponedCrashes


def choose_builder(postpones_crashes: bool) -> type[InstanceBuilder]:
    return PostponingBuilder if postpones_crashes else InstanceBuilder
