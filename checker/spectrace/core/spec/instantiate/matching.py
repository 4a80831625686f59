"""Rewrites the uses of `sent` as a collection into loops over the variable of the network.

In a bag network, `len(sent Vote(_, c))` becomes

    sum(count(network, x) for x in network if x is a Vote and x.candidate == c)

and `forall m in sent Vote. …` a quantifier over the same x. A fifo network has three loops: over
the senders, the receivers and the positions. So the engines need not know these constructs. The
results are expressions of the model, whose types `Binder.expr` computes.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from spectrace.core.spec.typed import ir, types
from spectrace.core.spec.typed.instance import MessageType
from spectrace.core.spec.typed.operators.table import FALSE, TRUE, fresh_name, number

UNTYPED = types.Unknown()


def _apply(op: str, *args: ir.Expr, attr: Any = None) -> ir.Expr:
    return ir.Apply(UNTYPED, op, args, attr)


class MatchingMessages:
    """The loops over the messages that match one `sent`."""

    def __init__(
        self, e: ir.Sent, message: MessageType, variables: Mapping[str, types.Type]
    ) -> None:
        self.sent = e
        self.message = message
        self.loops: list[tuple[str, ir.Expr]] = []  # names and domains, the innermost first
        self.arguments: list[tuple[str, ir.Expr]] = []  # likewise, names and values
        self.copies: ir.Expr = number(1)
        self.matches: ir.Expr = TRUE
        self.record, t = self._visit(ir.Read(variables[message.var], message.var, e.primed))
        if isinstance(t, types.Union):
            self.matches = _apply("is", self.record, attr=message.name)
            self.record = _apply("project", self.record, attr=message.name)
        wanted = [*e.args, None][
            : len(message.payload.fields)
        ]  # any connection, unless it is named
        wanted += [*([e.to] if message.to else []), *([e.sender] if message.sender else [])]
        for value, (field, _) in zip(wanted, message.full.fields, strict=True):
            if value is not None:
                self._compare(field, value)

    def _visit(self, network: ir.Expr) -> tuple[ir.Expr, types.Type]:
        """Adds the loops. Returns the stored message in an iteration, and its type."""
        t = network.type
        while isinstance(t, types.MapOf):
            network = _apply("index", network, self._add_loop(_apply("all", attr=t.key)))
            t = t.val
        if isinstance(t, types.Seq):
            return _apply("index", network, self._add_loop(_apply("indices", network))), t.elem
        stored = self._add_loop(network)
        if isinstance(t, types.BagOf):
            self.copies = _apply("count", network, stored)
        return stored, types.children(t)[0]

    def _add_loop(self, domain: ir.Expr) -> ir.Expr:
        name = fresh_name("m") + ir.OF_SENT
        self.loops.insert(0, (name, domain))
        return ir.Local(UNTYPED, name)

    def _compare(self, field: str, value: ir.Expr) -> None:
        name = fresh_name("wanted") + ir.OF_SENT
        self.arguments.insert(0, (name, value))
        test = _apply("eq", _apply("field", self.record, attr=field), ir.Local(UNTYPED, name))
        self.matches = ir.If(types.BOOL, self.matches, test, FALSE)

    def _with_arguments(self, result: ir.Expr) -> ir.Expr:
        """Evaluates the arguments first, since they may fail even if the network is empty."""
        for name, value in self.arguments:
            result = ir.Let(UNTYPED, name, value, result)
        return result

    def _build_payload(self) -> ir.Expr:
        (t,) = types.children(self.sent.type)
        assert isinstance(t, types.Record)
        if t.fields[-1:] == (("connection", types.INT),):
            t = self.message.payload  # only the instance knows the range of the connections
        fields = [_apply("field", self.record, attr=name) for name, _ in t.fields]
        return _apply("record", *fields, attr=t)

    def collect(self) -> ir.Expr:
        """Returns the number of the messages, or the set of their contents."""
        if isinstance(self.sent, ir.SentCount):
            return self._fold("sum", self.copies)
        return self._fold("union", _apply("set", self._build_payload()))

    def add_up(self, e: ir.Fold) -> ir.Expr:
        """Returns a sum with a term for each copy of each message."""
        term = ir.If(UNTYPED, e.where, _apply("mul", self.copies, e.body), number(0))
        return self._fold("sum", ir.Let(UNTYPED, e.name, self._build_payload(), term))

    def _fold(self, kind: str, result: ir.Expr) -> ir.Expr:
        where = self.matches
        for name, domain in self.loops:
            result = ir.Fold(UNTYPED, kind, name, domain, where, result)
            where = TRUE
        return self._with_arguments(result)

    def quantify(self, e: ir.Quant) -> ir.Expr:
        """Returns a quantifier over the messages that builds no set of them."""
        body = ir.Let(types.BOOL, e.name, self._build_payload(), e.body)
        neutral = TRUE if e.kind == "forall" else FALSE
        result: ir.Expr = ir.If(types.BOOL, self.matches, body, neutral)
        for name, domain in self.loops:
            result = ir.Quant(types.BOOL, e.kind, name, domain, result, span=e.span)
        return self._with_arguments(result)
