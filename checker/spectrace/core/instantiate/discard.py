"""Removes messages from a set network that no handler will use again, as the `discard` conditions
of handlers say.

Every action that can make a message useless, or send a useless one, ends with an assignment that
removes such messages. Invariant: no state has a message that all its receivers discard.
"""

from __future__ import annotations

from collections.abc import Iterable
from typing import Any

from spectrace.base.fast_dataclass import dataclass, replace
from spectrace.core.typed import ir
from spectrace.core.typed.build import elem
from spectrace.core.typed.operators.table import FALSE, apply, both, either, fresh_name
from spectrace.core.typed.traversal import assigned_variables, reads, rewrite, statements, subst
from spectrace.core.typed.types import BOOL, Record, Union


@dataclass(frozen=True)
class DiscardRule:
    """The condition `useless` under which the receiver `me` discards a `message` of type `record`
    from the variable `net`.

    `names` maps the locals of `useless` to the record fields that they stand for, including "self"
    if the message has an addressee.
    """

    message: str
    record: Record
    net: ir.Read
    names: dict[str, str]
    me: ir.Expr
    useless: ir.Expr

    def of(self, x: ir.Expr) -> ir.Expr:
        """Is `x`, an element of `net`, such a message, and does every possible receiver discard
        it?
        """
        union = isinstance(x.type, Union)
        m = apply("project", x, attr=self.message) if union else x
        out = subst(
            self.useless, {local: apply("field", m, attr=f) for local, f in self.names.items()}
        )
        if isinstance(self.me, ir.Local) and "self" not in self.names:
            receiver = ir.Local(self.me.type, fresh_name("receiver"))
            everyone = apply("all", attr=receiver.type)
            out = ir.Quant(BOOL, "forall", receiver.name, everyone, subst(out, {"self": receiver}))
        out = rewrite(out, _inline_simple_let)
        return both(apply("is", x, attr=self.message), out) if union else out


def _inline_simple_let(e: ir.Expr) -> ir.Expr:
    """Inlines a Let of a constant, local or field: a binder name may occur only once in an
    action.
    """
    if isinstance(e, ir.Let) and (
        isinstance(e.value, ir.Const | ir.Local)
        or (isinstance(e.value, ir.Apply) and e.value.op == "field")
    ):
        return subst(e.body, {e.name: e.value})
    return e


def add_discards(actions: Iterable[Any], discards: list[DiscardRule]) -> list[Any]:
    """The transitions, each with an assignment that removes useless messages if it can cause
    any.
    """
    discards = [d for d in discards if d.useless != FALSE]
    # the statement that removes these messages, shared by all actions
    removals: dict[tuple[str, ...], ir.Stmt] = {}
    return [replace(a, body=(*a.body, *_removals(a.body, discards, removals))) for a in actions]


def _removals(
    body: tuple[ir.Stmt, ...], discards: list[DiscardRule], known: dict[tuple[str, ...], ir.Stmt]
) -> list[ir.Stmt]:
    inside = list(statements(body))
    sent = {s.message for s in inside if isinstance(s, ir.Send)}
    written = assigned_variables(body)
    concerned: dict[str, list[DiscardRule]] = {}
    for d in discards:
        if d.message in sent or reads(d.useless) & written:
            concerned.setdefault(d.net.var, []).append(d)
    for ds in concerned.values():
        known.setdefault(tuple(d.message for d in ds), _remove(ds))
    return [known[tuple(d.message for d in ds)] for ds in concerned.values()]


def _remove(discards: list[DiscardRule]) -> ir.Stmt:
    net = discards[0].net
    x = ir.Local(elem(net), fresh_name("message"))
    useless = discards[0].of(x)
    for d in discards[1:]:
        useless = either(useless, d.of(x))
    return ir.Assign(net.var, (), ir.SetOf(net.type, x.name, net, apply("not", useless), x))
