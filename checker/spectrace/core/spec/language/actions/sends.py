"""Type-checks the `send` statements of an action, and translates them to the IR."""

from __future__ import annotations

from spectrace.core.base.fast_dataclass import replace
from spectrace.core.spec.language import syntax as s
from spectrace.core.spec.language.actions.loops import keep_value
from spectrace.core.spec.language.infer import Infer
from spectrace.core.spec.language.names import Message, Names, SendSite
from spectrace.core.spec.language.rules.arguments import order_arguments
from spectrace.core.spec.language.rules.connections import check_number
from spectrace.core.spec.language.rules.unordered import get_entries, has_pairs, is_unordered
from spectrace.core.spec.language.scope import element
from spectrace.core.spec.language.wording import describe_fields, pluralize
from spectrace.core.spec.typed import ir
from spectrace.core.spec.typed.traversal import parts
from spectrace.core.spec.typed.types import (
    Set,
)


def reads_network(names: Names, e: ir.Expr) -> bool:
    called = names.defs_by_key.get(e.name) if isinstance(e, ir.Call) else None
    if isinstance(e, ir.Sent | ir.InFlight | ir.CurrentConnection) or (
        called and called.footprint.sent
    ):
        return True
    return any(reads_network(names, x) for x in parts(e))


class Sends:
    """Types the sends of one action, and records them in their messages for network.py."""

    def __init__(self, infer: Infer) -> None:
        self.infer = infer
        self.names = infer.names
        self.report = infer.report
        self.scope = infer.scope

    def send(self, stmt: s.Send, out: list[ir.Stmt]) -> None:
        m = self.names.messages.get(stmt.message.name)
        if m is None:
            self.report.unknown("E207", "message", stmt.message, self.names.messages, "a message")
        args = self._fields(stmt, m)
        to = self._address(stmt.to) if stmt.to else None
        number = check_number(self.infer, stmt.number, "`send … on`") if stmt.number else None
        if m is None:
            return
        self.names.uses.refer(stmt.message.span, m.decl.name.span)
        own = self.scope.process
        t = (element(to.type) if isinstance(to.type, Set) else to.type) if to else None
        single = self.names.find_single(t)
        m.sends.append(
            SendSite(
                stmt.span, own, None if single else t, stmt.to.span if stmt.to else None, single
            )
        )
        if args is None:
            return
        sender = ir.Local(own.ident, "self") if own and own.ident is not None else None
        send = ir.Send(m.name, args, None if single else to, sender, number, span=stmt.span)
        if to and t and isinstance(to.type, Set):
            # The message is computed once, before any copy of it is in the network.
            args = tuple(keep_value(self.names, x, out) for x in args)
            each = ir.Local(t, self.names.fresh("receiver"), span=to.span)
            number = number and keep_value(self.names, number, out)
            send = replace(send, args=args, to=send.to and each, number=number)
            out.append(ir.ForAll(each.name, to, (send,), span=stmt.span))
            return
        if to and single:
            keep_value(self.names, to, out)  # it may fail
        out.append(send)

    def _address(self, e: s.Expr) -> ir.Expr:
        to = self.infer.present(self.infer.orderless(e))
        if is_unordered(to.type) and has_pairs(to.type):
            text = "this list may have an address twice"
            return self.infer.reject("E416", text, e.span, "a set of identities")
        return get_entries(to)

    def _fields(self, stmt: s.Send, m: Message | None) -> tuple[ir.Expr, ...] | None:
        """Types the arguments of a `send`; None if the message is unknown or their number is
        wrong."""
        given: list[s.Expr] | None = stmt.args or []
        if m is not None:
            given = order_arguments(
                self.infer, stmt, m.name, m.fields, m.decl.fields, stmt.args or []
            )
        if given is None:
            return None
        if m is None or len(given) != len(m.fields):
            for a in given:
                self.infer.expr(a)
            if m is not None:
                count = pluralize(len(m.fields), "field")
                fields = ", ".join(describe_fields(m.fields))
                self.report.error(
                    "E209",
                    f"`{m.name}` has {count}, not {len(given)}",
                    stmt.span,
                    f"`send {m.name}({fields})`" if m.fields else f"`send {m.name}`",
                )
            return None
        return tuple(
            self.infer.expr_as(a, t, f"the field `{n}` of `{m.name}`")
            for a, (n, t) in zip(given, m.fields, strict=True)
        )
