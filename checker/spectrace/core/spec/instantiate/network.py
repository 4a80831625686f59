"""Declares the hidden variables that hold the messages of an instance.

Engines treat the network as ordinary state. Its variables depend on the kind that the spec
declares:

- A `set` network keeps every message that was ever sent. It has one set for each message type,
  which can be stored with one bit for each possible message. If the network declares a capacity,
  the types that are too large for such a bit mask, and have no capacity of their own, share a set.
- A `bag` network is one multiset, from which receiving removes a message.
- A `fifo` network has a queue for each sender and receiver: `network[sender][receiver]`.
- A `tcp` network has the same queues, and each message has the number of its connection.

A stored message (`MessageType.full`) has its declared fields, the *payload*, followed by its
receiver and sender if the network keeps them. A *capacity* is the most messages that a variable can
hold; if the spec gives none, the checker's current guess is used, which grows on an overflow.

An *instance* is the `model` with values for its sorts and parameters. The `Binder` puts these into
the model's types and expressions. `types.card` is the number of values of a type.
"""

from __future__ import annotations

from collections.abc import Iterator
from typing import assert_never

from spectrace.core.base.errors import BindError
from spectrace.core.base.fast_dataclass import replace
from spectrace.core.spec.instantiate.binder import Binder
from spectrace.core.spec.typed import ir, types
from spectrace.core.spec.typed.build import fit
from spectrace.core.spec.typed.capacities import (
    DEFAULT_KEY,
    MAX_UNSIZED_SET,
    UNLIMITED_CAPACITIES,
    get_capacity,
)
from spectrace.core.spec.typed.instance import (
    MessageType,
    Var,
    address_field,
    check_finite,
    hidden_var,
)
from spectrace.core.spec.typed.model import NetworkKind
from spectrace.core.spec.typed.operators.table import fresh_name
from spectrace.core.spec.typed.subtyping import max_elements, trim_capacity
from spectrace.core.spec.typed.traversal import rewrite_statements
from spectrace.core.spec.typed.values import Bag, Map, Value

MASK_LIMIT = 4096  # a message type with more possible contents gets no bit mask
NETWORK = "network"  # the name of the network's capacity, if the spec gives none


class NetworkBuilder:
    """Declares the network of an instance.

    `variables`: where its variables are added. `numbers`: those of connections, if it has any.
    """

    def __init__(
        self, binder: Binder, variables: dict[str, Var], numbers: types.Int | None = None
    ) -> None:
        self.numbers = numbers
        self.binder = binder
        self.model = binder.model
        self.variables = variables
        self.name = "network of messages" if "network" in self.model.vars else "network"

    def declare(self) -> dict[str, MessageType]:
        """Adds the variables. Returns the message types by name."""
        network = self.model.network
        infos = {name: self._message(name) for name in self.model.messages}
        capacity = self.binder.capacity(network.capacity)
        size = get_capacity(self.model.capacities, NETWORK) if capacity is None else capacity
        match network.kind:
            case NetworkKind.SET:
                return self._declare_sets(infos, capacity)
            case NetworkKind.BAG:
                return self._declare_bag(infos, size) if infos else infos
            case NetworkKind.FIFO | NetworkKind.TCP:
                return self._declare_channels(infos, size)
        assert_never(network.kind)

    def _add_variable(self, name: str, t: types.Type, empty: Value) -> None:
        self.variables[name] = hidden_var(name, t, empty, "network")

    def _declare_sets(
        self, infos: dict[str, MessageType], capacity: int | None
    ) -> dict[str, MessageType]:
        """Declares the variables of a set network, and returns `infos` with their names.

        A type gets a set of its own if it has a capacity or fits a bit mask. The rest share one.

        capacity: that of the whole network, or None if the spec declares none.
        """
        large = []
        # A set with more than MAX_UNSIZED_SET possible elements may be stored as a list, which
        # needs a size. If there is one and the network has no capacity, every type gets a guessed
        # one. So `large` stays empty in a network without a capacity.
        needs_capacities = capacity is None and any(
            types.card(m.full) > MAX_UNSIZED_SET for m in infos.values()
        )
        for m in infos.values():
            cap = self.binder.capacity(self.model.messages[m.name].cap)
            if cap is None and needs_capacities:
                cap = get_capacity(self.model.capacities, m.name)
            if cap is not None or capacity is None or self._is_small_at_first(m.name):
                if cap is None and types.card(m.full) > MASK_LIMIT:
                    cap = capacity
                self._add_variable(m.var, trim_capacity(m.full, cap), frozenset())
            else:
                large.append(m.name)
        self._declare_shared(infos, large, capacity)
        return infos

    def _is_small_at_first(self, message: str) -> bool:
        """Uses the first guesses, since an instance must keep its variables when these grow."""
        binder = Binder(replace(self.model, capacities={}), self.binder.sizes, self.binder.sorts)
        return types.card(NetworkBuilder(binder, {})._message(message).full) <= MASK_LIMIT

    def _declare_shared(
        self, infos: dict[str, MessageType], large: list[str], capacity: int | None
    ) -> None:
        """Declares one variable for the `large` message types, and points their `infos` to it.

        If all variables together could hold more than the network's capacity, it also sets
        `binder.message_limit`, which `limit_messages` enforces.
        """
        if large:
            union = types.Union(tuple(infos[n].full for n in large))
            self._add_variable(self.name, types.Set(union, capacity), frozenset())
            for name in large:
                infos[name] = replace(infos[name], var=self.name)
        # A capacity of at least this number stands for "no limit".
        if capacity is not None and capacity < UNLIMITED_CAPACITIES[DEFAULT_KEY]:
            variables = {m.var for m in infos.values()}
            if sum(max_elements(self.variables[v].type) for v in variables) > capacity:
                self.binder.message_limit = capacity

    def _message(self, name: str) -> MessageType:
        """The type of a message, with the sender and receiver if the network keeps them."""
        decl = self.model.messages[name]
        payload = self.binder.type(decl.payload)
        assert isinstance(payload, types.Record)
        check_finite(payload, decl)
        if self.numbers:
            connection = (address_field(payload, "connection"), self.numbers)
            payload = replace(payload, fields=(*payload.fields, connection))
        handlers = self.model.handlers.get(name, [])
        to = decl.to
        sender = decl.sender
        # `to` and `sender` are the types of the addresses, or None if a message stores none. A bag
        # or fifo network always stores the receiver, and a fifo network the sender too. `receiver`
        # is the name of the handling process if that is a single one, without identities.
        receiver: Value = None
        if self.model.network.kind != "set":
            if not (to or handlers):
                raise BindError(
                    "a message that nobody handles cannot be sent over this network", decl.span
                )
            to = to or self.model.processes[handlers[0]].identities
        if self.model.network.has_channels:
            sender = sender or self._sender(name)
        if handlers and self.model.processes[handlers[0]].ident is None:
            receiver = handlers[0]
        to = self.binder.type(to) if to else None
        sender = self.binder.type(sender) if sender else None
        extra = [(address_field(payload, n), t) for n, t in (("to", to), ("from", sender)) if t]
        full = types.Record(name, (*payload.fields, *extra))
        var = f"sent {name}"
        return MessageType(name, payload, full, to, sender, var, receiver, bool(self.numbers))

    def _sender(self, name: str) -> types.Type:
        """The identities of the process that sends a message over fifo channels."""
        senders = self.model.senders.get(name, set())
        if len(senders) > 1:
            decl = self.model.messages[name]
            raise BindError(
                f"{name} is sent by {' and '.join(sorted(senders))} over ordered channels",
                decl.span,
                "declare a message for each",
            )
        if senders:
            return self.model.processes[next(iter(senders))].identities
        # Nothing sends this message, but its channels still need a type of senders.
        return types.Enum("nobody", ("nobody",))

    def _declare_bag(self, infos: dict[str, MessageType], capacity: int) -> dict[str, MessageType]:
        """Declares one bag for all messages."""
        union = types.Union(tuple(m.full for m in infos.values()))
        self._add_variable(self.name, types.BagOf(union, capacity), Bag())
        return {n: replace(m, var=self.name) for n, m in infos.items()}

    def _declare_channels(
        self, infos: dict[str, MessageType], capacity: int
    ) -> dict[str, MessageType]:
        """Declares one variable of queues for each pair of sending and receiving process types."""
        # Types do not tell processes apart: two kinds of process can have the same identities.
        pairs: dict[tuple[str, str], list[MessageType]] = {}
        for m in infos.values():
            sender = min(self.model.senders.get(m.name, ()), default="")
            receiver = min(self.model.handlers.get(m.name, ()), default="")
            pairs.setdefault((sender, receiver), []).append(m)
        for processes, messages in pairs.items():
            sender_type = messages[0].sender
            receiver_type = messages[0].to
            assert sender_type and receiver_type
            var = f"network {types.show(sender_type)} {types.show(receiver_type)}"
            if len(pairs) == 1:
                var = self.name
            elif var in self.variables:
                var = " ".join((var, "of", *processes))
            queue = types.Seq(types.Union(tuple(m.full for m in messages)), capacity)
            t = types.MapOf(sender_type, types.MapOf(receiver_type, queue))
            self._add_variable(var, t, _empty_channels(t))
            infos |= {m.name: replace(m, var=var) for m in messages}
        return infos


def limit_messages(binder: Binder, body: tuple[ir.Stmt, ...]) -> tuple[ir.Stmt, ...]:
    """Adds a check after each `send` that a set network is within its total capacity."""
    if binder.message_limit is None:
        return body
    allowed = types.Int(0, binder.message_limit)

    def add_check(s: ir.Stmt) -> Iterator[ir.Stmt]:
        yield s
        if isinstance(s, ir.Send):
            # `fit` converts the count to the range, which is an overflow if it lies outside. The
            # `let` exists only to evaluate that; its name is never read.
            count = fit(count_messages(binder), allowed, ir.NETWORK_CAPACITY, s.span)
            yield ir.LetStmt(fresh_name("messages"), count, span=s.span)

    return rewrite_statements(body, add_check)


def count_messages(binder: Binder) -> ir.Expr:
    """The number of messages in the network."""
    return binder.expr(ir.InFlight(types.INT), {})


def _empty_channels(t: types.Type) -> Map:
    assert isinstance(t, types.MapOf) and isinstance(t.val, types.MapOf)
    row = Map((r, ()) for r in types.values(t.val.key))
    return Map((s, row) for s in types.values(t.key))
