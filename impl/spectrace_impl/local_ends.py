"""What the steps of a node keep of its connections, if the spec says `dials`, `close` or asks.

For each kind of peer, a process gets hidden, durable variables. `used P Q` has the current numbers,
so a step numbers its own messages. `closed P Q` tells the runtime what the last step with a `close`
has closed. Unless P is a server, the runtime sets `used P Q` before a restart. It also knows which
connections have ended.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator

from spectrace.core.base.fast_dataclass import replace
from spectrace.core.spec.instantiate.ends import End, Ends
from spectrace.core.spec.typed import ir, types
from spectrace.core.spec.typed.connections import USED
from spectrace.core.spec.typed.instance import Instance, Var, hidden_var
from spectrace.core.spec.typed.model import Model
from spectrace.core.spec.typed.operators.table import apply
from spectrace.core.spec.typed.traversal import Block, statements
from spectrace.core.spec.typed.uses import walk_with_definitions
from spectrace.core.spec.typed.values import Map, Value

CLOSED = "closed"


def list_readers_of_ended(model: Model) -> list[str]:
    """The properties that read the past of connections, which no variable of a node holds."""
    roots: dict[str, list[ir.Node]] = {x.name: [x] for x in model.properties}
    roots |= {x.name: [x, *(domain for _, domain in x.binders)] for x in model.temporal}
    return [
        name for name in roots if any(map(_is_ended, walk_with_definitions(model, *roots[name])))
    ]


def _is_ended(node: ir.Node) -> bool:
    return isinstance(node, ir.CurrentConnection) and bool(node.past)


class LocalEnds(Ends):
    def list_variables(self) -> Iterator[Var]:
        for process, peer in self.model.connected:
            yield self._declare(USED, process, peer, self.numbers, 0)
            if (process, peer) in self.model.closing:
                yield self._declare(CLOSED, process, peer, self.make_set(), frozenset())

    def _declare(self, word: str, process: str, peer: str, t: types.Type, first: Value) -> Var:
        whole = self.make_map(process, peer, t)
        assert isinstance(whole, types.MapOf)
        row = Map((x, first) for x in types.values(self.get_identities(peer)))
        name = f"{word} {process} {peer}"
        if self.model.processes[process].ident is None:
            return replace(
                hidden_var(name, whole, Map({process: row}), "connection"), process=process
            )
        var = hidden_var(name, whole.val, row, "connection")
        return replace(var, type=whole, keyed=True, process=process)

    def connect(self, body: Block, process: str, origin: End | None = None) -> Block:
        """A step that may close something first forgets what the one before it has closed."""
        resets = []
        for peer in sorted({s.peer for s in statements(body) if isinstance(s, ir.Close)}):
            end = self.make_end(process, peer)
            nothing = self._declare(CLOSED, process, peer, self.make_set(), frozenset())
            assert isinstance(nothing.init, ir.Const)
            row = nothing.init if nothing.keyed else apply("index", nothing.init, end.me)
            resets.append(ir.Assign(nothing.name, (end.me,), row))
        return (*resets, *super().connect(body, process, origin))

    def close(self, end: End, connection: ir.Expr) -> Iterator[ir.Stmt]:
        more = apply("union", self.read(CLOSED, end), apply("set", connection))
        yield self.write(CLOSED, end, more)
        yield from super().close(end, connection)

    def send(self, s: ir.Send, end: End, connection: ir.Expr) -> ir.Stmt:
        """The runtime closes after the step's messages, so it must not see those sent later."""
        send = super().send(s, end, connection)
        if (end.process, end.peer) not in self.model.closing:
            return send
        return ir.IfStmt(apply("in_set", connection, self.read(CLOSED, end)), (), (send,))


def list_closed(
    written: Iterable[str], read_row: Callable[[str], Value]
) -> Iterator[tuple[str, Value, int]]:
    """Yields the peer's kind and identity, and the number, for each connection that a step closes.

    written: the variables that it may write. read_row: returns the process's own part of one.
    """
    for name in sorted(x for x in written if x.startswith(f"{CLOSED} ")):
        for identity, numbers in read_row(name).items():
            yield from ((name.split()[-1], identity, number) for number in sorted(numbers))


def list_current(
    instance: Instance, process: str, find_number: Callable[[str, Value], int]
) -> Iterator[tuple[str, Map]]:
    """Yields the variables for the connections of a restart, each with the process's own part.

    find_number: returns the number for a peer's kind and identity.
    """
    for peer in instance.model.processes:
        if instance.model.dials(peer, process):
            continue  # a server keeps its number, as it cannot know of those that it has missed
        if var := instance.vars.get(instance.name_used_connections(process, peer)):
            assert isinstance(var.type, types.MapOf) and isinstance(var.type.val, types.MapOf)
            yield var.name, Map((x, find_number(peer, x)) for x in types.values(var.type.val.key))
