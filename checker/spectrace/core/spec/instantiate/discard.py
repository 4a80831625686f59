"""Removes messages from a set network that no handler will use again (`discard`).

A set network keeps every message that was ever sent, so states that differ only in obsolete
messages multiply. With `discard EXPR`, a handler declares when its message is useless, as one of a
past term is. The message is removed if that is true for its addressee or, if it has none, for every
process that handles it. A type of message with several handlers gets no `DiscardRule`; there,
`discard` is only a guard.

Every action that can make a message useless, or send a useless one, ends with an assignment that
removes such messages. Invariant: no state has a message that a rule removes.

A real network may deliver the message later, so the removal is right only if it stays useless. To
test that (checking/spec/discards.py), a rule can move its messages to a hidden variable instead,
from which they return to the network when they are useful again.
"""

from __future__ import annotations

from collections.abc import Iterable
from functools import reduce

from spectrace.core.base.fast_dataclass import dataclass, replace
from spectrace.core.spec.typed import ir
from spectrace.core.spec.typed.build import build, elem, fit, keep_errors
from spectrace.core.spec.typed.capacities import get_capacity
from spectrace.core.spec.typed.instance import Transition, Var, hidden_var
from spectrace.core.spec.typed.model import STAYS_USELESS, Model, Property
from spectrace.core.spec.typed.operators.table import FALSE, apply, both, either, fresh_name
from spectrace.core.spec.typed.subtyping import trim_capacity
from spectrace.core.spec.typed.traversal import (
    Block,
    assigned_variables,
    prime,
    reads,
    rewrite,
    statements,
    subst,
)
from spectrace.core.spec.typed.types import BOOL, Record, Set, Union


@dataclass(frozen=True)
class DiscardRule:
    """The condition under which the receiver of a message discards it."""

    message: str
    record: Record
    net: ir.Read
    """The variable that holds the messages."""
    names: dict[str, str]
    """The record field for each local of `useless`, including "self" if the message is
    addressed."""
    me: ir.Expr
    """The receiver."""
    useless: ir.Expr
    """The condition."""
    kept: ir.Read | None = None
    """The variable to which it moves the messages, if it does not drop them."""

    def of(self, x: ir.Expr) -> ir.Expr:
        """Returns the condition that this rule removes `x`, an element of `net`."""
        is_union = isinstance(x.type, Union)
        message = apply("project", x, attr=self.message) if is_union else x
        useless = subst(
            self.useless,
            {local: apply("field", message, attr=f) for local, f in self.names.items()},
        )
        if isinstance(self.me, ir.Local) and "self" not in self.names:
            receiver = ir.Local(self.me.type, fresh_name("receiver"))
            everyone = apply("all", attr=receiver.type)
            useless = ir.Quant(
                BOOL, "forall", receiver.name, everyone, subst(useless, {"self": receiver})
            )
        useless = rewrite(useless, _inline_simple_let)
        return both(apply("is", x, attr=self.message), useless) if is_union else useless

    def state_permanence(self) -> Property:
        """Returns the step property that no kept message becomes useful again."""
        assert self.kept
        x = ir.Local(elem(self.net), fresh_name("message"))
        stays = either(apply("not", self.of(x)), prime(self.of(x)))
        return Property(
            "step", STAYS_USELESS + self.message, ir.Quant(BOOL, "forall", x.name, self.kept, stays)
        )


def _inline_simple_let(e: ir.Expr) -> ir.Expr:
    """Inlines a Let of a constant, local or field.

    A rule's condition is copied to several places, but bound names must stay unique.
    """
    if isinstance(e, ir.Let) and (
        isinstance(e.value, ir.Const | ir.Local)
        or (isinstance(e.value, ir.Apply) and e.value.op == "field")
    ):
        return keep_errors(subst(e.body, {e.name: e.value}), e.value)
    return e


def keep_messages(rule: DiscardRule, model: Model, variables: dict[str, Var]) -> DiscardRule:
    """Lets a rule keep its messages if the model asks for that, and declares the variable."""
    if rule.message not in model.kept_messages:
        return rule
    if model.keeps_in_network:
        return replace(rule, kept=rule.net)
    name = f"discarded {rule.net.var}"
    is_list = isinstance(rule.net.type, Set) and rule.net.type.cap is not None
    t = trim_capacity(elem(rule.net), get_capacity(model.capacities, name) if is_list else None)
    variables[name] = hidden_var(name, t, frozenset(), "discard")
    return replace(rule, kept=ir.Read(t, name))


def add_discards(actions: Iterable[Transition], discards: list[DiscardRule]) -> list[Transition]:
    """Appends the removal of useless messages to each transition that can cause any."""
    discards = [d for d in discards if d.useless != FALSE and d.kept != d.net]
    # the statements that remove these messages, shared by all actions
    removals: dict[tuple[str, ...], Block] = {}
    return [
        _guard_forgery(a, discards)
        if a.kind == "byzantine"
        else replace(a, body=(*a.body, *_removals(a.body, discards, removals)))
        for a in actions
    ]


def _guard_forgery(forgery: Transition, discards: list[DiscardRule]) -> Transition:
    """Forbids an action of a Byzantine process to forge a message that would be discarded.

    The step would change nothing, and needs no room in the network.
    """
    if not discards:  # as in any other network, where the body is that of a handler
        return forgery
    last = forgery.body[-1]
    send = last.then[-1] if isinstance(last, ir.IfStmt) else last  # the `if` tests a capacity
    for rule in discards:
        if isinstance(send, ir.Send) and send.message == rule.message:
            fields = (*send.args, *filter(None, (send.to, send.sender)))
            # It needs a name: in the fields `self` is the sender, and in the rule the receiver.
            message = ir.Local(rule.record, fresh_name("forged"))
            let = ir.LetStmt(message.name, apply("record", *fields, attr=rule.record))
            guard = ir.Require(apply("not", rule.of(message)))
            return replace(forgery, body=(*forgery.body[:-1], let, guard, last))
    return forgery


def _removals(
    body: tuple[ir.Stmt, ...], discards: list[DiscardRule], shared: dict[tuple[str, ...], Block]
) -> list[ir.Stmt]:
    """Returns the statements that remove the messages that `body` can make useless.

    shared: the statements made so far, by the names of their messages. It is updated.
    """
    inside = list(statements(body))
    sent = {s.message for s in inside if isinstance(s, ir.Send)}
    written = assigned_variables(body)
    by_variable: dict[str, list[DiscardRule]] = {}
    for rule in discards:
        if rule.message in sent or reads(rule.useless) & written:
            by_variable.setdefault(rule.net.var, []).append(rule)
    for rules in by_variable.values():
        messages = tuple(rule.message for rule in rules)
        if messages not in shared:
            shared[messages] = _remove(rules)
    return [s for rules in by_variable.values() for s in shared[tuple(x.message for x in rules)]]


def _remove(discards: list[DiscardRule]) -> Block:
    net = discards[0].net
    kept = next((d.kept for d in discards if d.kept), None)
    if not kept:
        return (ir.Assign(net.var, (), _select(net, discards, useless=False)),)
    union = build("union", (net, kept))
    every = ir.Local(union.type, fresh_name("messages"))
    useless = _select(every, [d for d in discards if d.kept], useless=True)
    return (
        ir.LetStmt(every.name, union),
        ir.Assign(kept.var, (), fit(useless, kept.type)),
        ir.Assign(net.var, (), fit(_select(every, discards, useless=False), net.type)),
    )


def _select(messages: ir.Expr, discards: list[DiscardRule], useless: bool) -> ir.Expr:
    """Returns the messages that some rule removes, or those that none does."""
    x = ir.Local(elem(messages), fresh_name("message"))
    is_useless = reduce(either, (d.of(x) for d in discards))
    return ir.SetOf(
        messages.type, x.name, messages, is_useless if useless else apply("not", is_useless), x
    )
