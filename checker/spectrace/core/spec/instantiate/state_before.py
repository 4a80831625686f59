"""Lets the body of an action evaluate a bound with primes, which also reads the earlier state."""

from __future__ import annotations

from spectrace.core.base.fast_dataclass import replace
from spectrace.core.spec.instantiate.oversized import replace_at
from spectrace.core.spec.lower.total import TotalExpressions
from spectrace.core.spec.typed import ir, types
from spectrace.core.spec.typed.build import build, elem, fit, keep_errors
from spectrace.core.spec.typed.connections import count_older, read_connection
from spectrace.core.spec.typed.instance import Instance, Transition
from spectrace.core.spec.typed.model import CONNECTION, NetworkKind
from spectrace.core.spec.typed.operators.table import (
    apply,
    fresh_name,
    number,
)
from spectrace.core.spec.typed.traversal import (
    Block,
    parts,
    rewrite,
)


class StateBefore:
    """Saves the state before a step, so that the action can evaluate primed conditions.

    For `x' >= x`, `resolve` returns `x >= old`, and `save_in` puts `let old = x` before the body.
    So `save_in` must come after all calls of `resolve`.
    """

    def __init__(self, instance: Instance, action: Transition) -> None:
        self.instance = instance
        self.action = action
        self.saved: dict[str, ir.LetStmt] = {}

    def resolve(self, condition: ir.Expr) -> ir.Expr:
        """Rewrites a condition on a step so that the action's body can evaluate it.

        `x'` becomes the current value of x, and `x` becomes a local with the saved value.
        """
        return rewrite(rewrite(condition, self._expand_sent), self._resolve_read)

    def save_in(self, body: Block) -> Transition:
        """Returns the action with this body, preceded by the statements that save the variables.

        The choices of its quorum parameters, of which there are `drawn`, must stay first.
        """
        first = self.action.drawn
        return replace(self.action, body=(*body[:first], *self.saved.values(), *body[first:]))

    def _expand_sent(self, e: ir.Expr) -> ir.Expr:
        """An unprimed `sent` as a read of the network variable, which can be saved."""
        if isinstance(e, ir.Sent) and not e.primed:
            # Expanded operators would list all positions that a channel can have.
            return keep_errors(TotalExpressions(self.instance, expand=False).sent(e), *parts(e))
        return e

    def _resolve_read(self, e: ir.Expr) -> ir.Expr:
        if isinstance(e, ir.Read | ir.Sent) and e.primed:
            return replace(e, primed=False)
        if not isinstance(e, ir.Read):
            return e
        declared = ir.Read(self.instance.vars[e.var].type, e.var)  # `e` may have a wider type
        if e.var not in self.saved:
            self.saved[e.var] = ir.LetStmt(fresh_name(e.var), self._value_before(declared))
        return fit(ir.Local(declared.type, self.saved[e.var].name, span=e.span), e.type)

    def _value_before(self, variable: ir.Read) -> ir.Expr:
        """Returns an expression for the value that a variable had before the step.

        When the body of a handler begins, a bag or channel has already lost the received message,
        so that is put back.
        """
        receive = self.action.receive
        if receive is None or self.instance.network == "set":
            return variable
        if variable.var != self.instance.messages[receive.message].var:
            return variable
        message = self._received_message()
        if isinstance(variable.type, types.BagOf):
            element = apply("inject", message, attr=elem(variable))
            return fit(apply("bag_add", variable, element), variable.type)
        return _put_back(variable, message, self.instance.network == NetworkKind.TCP)

    def _received_message(self) -> ir.Expr:
        """The message that the handler receives, built from the names that it binds."""
        receive = self.action.receive
        assert receive is not None
        message = self.instance.messages[receive.message]
        named_fields = zip(receive.fields, message.payload.fields, strict=True)
        fields: list[ir.Expr] = [ir.Local(t, name) for name, (_, t) in named_fields]
        if message.to is not None:
            own = dict(self.action.params).get("self")
            fields.append(ir.Local(own, "self") if own else ir.Const(message.to, message.receiver))
        if message.sender is not None:
            # If the handler does not name the sender, it is changed so that it does.
            sender = receive.sender or fresh_name("from")
            self.action = replace(self.action, receive=replace(receive, sender=sender))
            fields.append(ir.Local(message.sender, sender))
        return build("record", tuple(fields), message.full)


def _put_back(network: ir.Read, message: ir.Expr, has_connections: bool) -> ir.Expr:
    """The network with the message at the front of its channel, or of its connection."""
    assert isinstance(message.type, types.Record)
    # A stored message ends with its receiver and its sender (network.py).
    receiver, sender = (apply("field", message, attr=name) for name, _ in message.type.fields[-2:])
    channels = apply("index", network, sender)
    queue = apply("index", channels, receiver)
    first: ir.Expr = ir.Apply(
        types.Seq(elem(queue), 1), "seq", (apply("inject", message, attr=elem(queue)),)
    )
    if has_connections:
        at = count_older(queue, ir.Local(read_connection(queue, number(0)).type, CONNECTION))
        first = apply("concat", apply("slice", queue, number(0), at), first)
        rest = apply("slice", queue, at, apply("len", queue))
    else:
        rest = queue
    longer = fit(apply("concat", first, rest), queue.type)
    return replace_at(network, (sender, receiver), longer)
