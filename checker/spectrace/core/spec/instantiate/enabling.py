"""Translates `enabled A(x)`, whether an action can be taken, to an ordinary condition on the state.

Engines then need no support for `enabled`. The statements of the action are translated in order: a
`require` becomes a conjunct, a `choose` an `exists`, and assigned values are substituted into later
reads. So `x += 1` followed by `require x < 3` gives `x + 1 < 3`. Statements after the last
condition are ignored. A parameter for which `enabled` has `_` is bound by `exists`, and a handler
also needs a message in the network that it can receive.

The effects of a `for` or a `send` are not tracked, so a later condition that reads them is refused.

`GuardBuilder` does this for an instance, whose sizes are known. guards.py has the subclass of
`EnablingTranslator` for a model, whose sizes are open.

`binder` is the `Binder` (binder.py) that turns the model into the instance: its `type` and `block`
translate a type and statements. `fit` converts an expression to a type.
"""

from __future__ import annotations

from abc import ABC, abstractmethod
from collections.abc import Sequence
from typing import Any

from spectrace.core.base.errors import BindError
from spectrace.core.base.fast_dataclass import replace
from spectrace.core.spec.instantiate.ends import Ends
from spectrace.core.spec.typed import ir, types
from spectrace.core.spec.typed.build import build, elem, fit, keep_errors
from spectrace.core.spec.typed.connections import begins_connection
from spectrace.core.spec.typed.instance import MessageType
from spectrace.core.spec.typed.model import Action, Model
from spectrace.core.spec.typed.operators.table import (
    FALSE,
    TRUE,
    apply,
    both,
    either,
    fresh_element,
    fresh_name,
    is_nonempty,
    number,
)
from spectrace.core.spec.typed.traversal import (
    assigned_variables,
    expressions_of,
    free_names,
    parts,
    reads,
    rewrite,
    statements,
    subst,
)

# The value, as an expression over the state before the step, of each variable assigned so far.
State = dict[str, ir.Expr]


def enabling_condition(binder: Any, e: ir.Enabled, args: list[ir.Expr | None]) -> ir.Expr:
    """Returns the condition under which the action of `e` can be taken with `args`.

    An argument None stands for `_`. If `e` names a message, one of its handlers must be enabled.
    """
    result: ir.Expr = FALSE
    for action in reversed(actions_named(binder.model, e)):
        enabled = GuardBuilder(binder, e, action).condition(args)
        result = enabled if result == FALSE else either(enabled, result)
    # An argument whose evaluation fails must make `enabled` fail. The condition alone may never
    # evaluate it, as it may compare the argument only with messages, of which there may be none.
    return keep_errors(result, *filter(None, args))


def actions_named(model: Model, e: ir.Enabled) -> list[Action]:
    """The action of this name, or the handlers of this message."""
    return [
        a
        for a in model.actions
        if a.process == e.process and e.action == (a.receive.message if a.receive else a.name)
    ]


class EnablingTranslator(ABC):
    """Translates statements into their enabling condition.

    Subclasses build the expressions, for an instance or a model.
    """

    def drawn(
        self, body: tuple[ir.Stmt, ...], args: Sequence[ir.Expr | None]
    ) -> tuple[ir.Stmt, ...]:
        """Returns the body with its quorum parameters fixed to those `args` that are not None.

        Quorum parameters are represented by `choose` statements at the start of the body, so
        `args[i]` belongs to `body[i]`. That `choose` gets the further condition that it picks the
        argument.
        """
        out = list(body)
        for i, (choice, arg) in enumerate(zip(body, args, strict=False)):
            if arg is not None and isinstance(choice, ir.Choose):
                same = self.same(ir.Local(choice.type, choice.name), arg)
                out[i] = replace(choice, where=both(choice.where, same))
        return tuple(out)

    def block(self, body: tuple[ir.Stmt, ...], state: State) -> ir.Expr:
        """Returns the condition that statements can run, after the assignments in `state`."""
        if not any(isinstance(s, ir.Require | ir.Choose) for s in statements(body)):
            return TRUE
        s = body[0]
        rest = body[1:]
        match s:
            case ir.Require():
                return both(self.now(s.cond, state), self.block(rest, state))
            case ir.LetStmt():
                value = self.now(s.value, state)
                return ir.Let(types.BOOL, s.name, value, self.block(rest, state), span=s.span)
            case ir.SetFlag():
                flag = ir.Const(types.BOOL, s.value)
                return ir.Let(types.BOOL, s.name, flag, self.block(rest, state))
            case ir.Loop() if _decides_conditions(s, rest):
                text = "cannot determine whether this step is enabled: a `for` in it decides that"
                raise BindError(text, s.span, "move the conditions before the `for`")
            case ir.Choose():
                inner = both(self.now(s.where, state), self.block(rest, state))
                domain = self.now(s.domain, state)
                return ir.Quant(types.BOOL, "exists", s.name, domain, inner, span=s.span)
            case ir.Assign():
                old = state.get(s.var) or self.read(s.var)
                path = tuple(p if isinstance(p, str) else self.now(p, state) for p in s.path)
                new = self.put(old, path, self.now(s.value, state))
                return self.block(rest, {**state, s.var: new})
            case ir.IfStmt():
                then = self.block((*s.then, *rest), state)
                orelse = self.block((*s.orelse, *rest), state)
                return ir.If(types.BOOL, self.now(s.cond, state), then, orelse, span=s.span)
        # What is left is a `for` or a `send`. It is skipped, unless a later condition depends on
        # it.
        self.unread(s, rest)
        return self.block(rest, state)

    @abstractmethod
    def same(self, a: ir.Expr, b: ir.Expr) -> ir.Expr:
        """Returns the expression `a == b`."""

    @abstractmethod
    def read(self, var: str) -> ir.Expr:
        """Returns the expression for a variable's value before the step."""

    @abstractmethod
    def put(self, old: ir.Expr, path: tuple[ir.Expr | str, ...], value: ir.Expr) -> ir.Expr:
        """`old` with the part at `path` replaced by `value`."""

    @abstractmethod
    def now(self, e: ir.Expr, state: State) -> ir.Expr:
        """The expression with the values in `state` substituted for their variables."""

    @abstractmethod
    def unread(self, s: ir.Stmt, rest: tuple[ir.Stmt, ...]) -> None:
        """Raises an error if a condition in `rest` may read what `s`, a loop or `send`, changes."""


class GuardBuilder(EnablingTranslator):
    """Builds the enabling condition of one action of an instance."""

    def __init__(self, binder: Any, e: ir.Enabled, action: Action) -> None:
        self.binder = binder
        self.e = e
        if binder.model.manages_connections:  # a guard may read what a receipt or `close` changes
            action = Ends(binder).extend(action)
        elif action.receive:
            receive = binder.messages[action.receive.message].complete(action.receive)
            action = replace(action, receive=receive)
        self.action = action

    def condition(self, args: list[ir.Expr | None]) -> ir.Expr:
        """Returns the condition that the action is enabled for `args`, where None means any value.

        `args` has `self` if the process has identities, then the ordinary parameters, and then the
        quorum parameters or, for a handler, the fields of its message.
        """
        action = self.action
        binder = self.binder
        params: tuple[tuple[str, types.Type], ...] = ()
        # These say that the process is neither stopped nor Byzantine.
        running: list[ir.Require] = []
        if action.process:
            params, me = binder.process_identity(action.process)
            running = binder.running_guards(action.process, me)
        params += tuple((n, binder.type(t)) for n, t in action.params)
        env = dict(params)
        message = binder.messages[action.receive.message] if action.receive else None
        if message:
            env |= message.bound_types(action.receive)
        quorums = [] if action.receive else args[len(params) :]
        guard = self.block(self.drawn(binder.block(action.body, env), quorums), {})
        for requirement in running:
            guard = both(requirement.cond, guard)
        if message:
            guard = self.received(message, guard, args[len(params) :])
        # Bind the parameters, from the inside out. Each gets a fresh name, so that it cannot
        # capture a name in an argument, such as the `self` of the action in which `enabled` stands.
        for (name, t), arg in reversed(list(zip(params, args, strict=False))):
            own = ir.Local(t, fresh_name(ir.base_name(name)))
            guard = subst(guard, {name: own})
            if arg is None:
                guard = self._exists(own.name, apply("all", attr=t), guard)
            else:
                value = fit(arg, t, ir.base_name(name))
                guard = ir.Let(types.BOOL, own.name, value, guard, span=self.e.span)
        return guard

    def _exists(self, name: str, domain: ir.Expr, body: ir.Expr) -> ir.Expr:
        return ir.Quant(types.BOOL, "exists", name, domain, body, span=self.e.span)

    # messages

    def received(self, m: MessageType, guard: ir.Expr, wanted: list[ir.Expr | None]) -> ir.Expr:
        """Returns the condition that some receivable message satisfies `guard`.

        `wanted` has the value that each field of the message must have, or None for any. The
        network is a set or a bag of messages, or for fifo channels a map `net[sender][receiver]` of
        queues.
        """
        net = self.read(m.var)
        if isinstance(net.type, types.MapOf):
            return self._received_from_fifo(m, net, guard, wanted)
        x = ir.Local(elem(net), fresh_name("message"))
        return self._exists(x.name, net, self._message_guard(m, x, guard, wanted))

    def _message_guard(
        self, m: MessageType, x: ir.Expr, guard: ir.Expr, wanted: list[ir.Expr | None]
    ) -> ir.Expr:
        """Returns the condition that x is a message of type m that the handler accepts.

        It must have the `wanted` fields, be addressed to `self` if it has a receiver, and satisfy
        `guard`, in which the handler's names for the fields are replaced by the fields of x.
        """
        receive = self.action.receive
        assert receive
        # A network for several types of messages has a union as its element type.
        record = apply("project", x, attr=m.name) if isinstance(x.type, types.Union) else x
        fields = {
            name: apply("field", record, attr=f) for name, f in m.bound_fields(receive).items()
        }
        guard = subst(guard, fields)
        ident = self.binder.model.processes[self.action.process].ident
        if m.to is not None and ident is not None:
            me = ir.Local(self.binder.type(ident), "self")
            guard = both(build("eq", (apply("field", record, attr=m.field("to")), me)), guard)
        for value, (field, _) in reversed(list(zip(wanted, m.payload.fields, strict=False))):
            if value is not None:
                guard = both(build("eq", (apply("field", record, attr=field), value)), guard)
        if isinstance(x.type, types.Union):
            return both(apply("is", x, attr=m.name), guard)
        return guard

    def _received_from_fifo(
        self, m: MessageType, net: ir.Expr, guard: ir.Expr, wanted: list[ir.Expr | None]
    ) -> ir.Expr:
        """Like `received`, for fifo channels: only the head of a queue can be received.

        In a tcp network, that is the head of each connection.
        """
        assert isinstance(net.type, types.MapOf) and isinstance(net.type.val, types.MapOf)
        sender = ir.Local(net.type.key, fresh_name("from"))
        to = net.type.val.key
        me: ir.Expr = ir.Const(to, m.receiver) if m.receiver is not None else ir.Local(to, "self")
        queue = apply("index", apply("index", net, sender), me)
        if m.has_connection:
            positions = apply("indices", queue)
            at = fresh_element(positions, "at")
            accepts = self._message_guard(m, apply("index", queue, at), guard, wanted)
            inside = self._exists(at.name, positions, both(begins_connection(queue, at), accepts))
        else:
            first = apply("index", queue, number(0))
            inside = both(is_nonempty(queue), self._message_guard(m, first, guard, wanted))
        return self._exists(sender.name, apply("all", attr=sender.type), inside)

    # statements

    def same(self, a: ir.Expr, b: ir.Expr) -> ir.Expr:
        return build("eq", (a, b))

    def read(self, var: str) -> ir.Expr:
        return ir.Read(self.binder.vars[var], var)

    def put(self, old: ir.Expr, path: tuple[ir.Expr | str, ...], value: ir.Expr) -> ir.Expr:
        return put_at(old, path, value)

    def now(self, e: ir.Expr, state: State) -> ir.Expr:
        def substitute(part: ir.Expr) -> ir.Expr:
            if isinstance(part, ir.Read) and not part.primed:
                return state.get(part.var, part)
            return part

        return rewrite(e, substitute) if state else e

    def unread(self, s: ir.Stmt, rest: tuple[ir.Stmt, ...]) -> None:
        sent = {x.message for x in statements((s,)) if isinstance(x, ir.Send)}
        written = assigned_variables((s,)) | {self.binder.messages[m].var for m in sent}
        later = list(statements(rest))
        # Only the statements up to the last condition matter. `block` has checked that there is
        # one.
        while not isinstance(later[-1], ir.Require | ir.Choose):
            later.pop()
        for x in later:
            if not any(reads(e) & written or _tested_messages(e) & sent for e in expressions_of(x)):
                continue
            if isinstance(x, ir.Assign):  # its new value is not known either
                written.add(x.var)
            elif not isinstance(x, ir.For | ir.Send):  # `block` calls `unread` for these, too
                what = "a `for`" if isinstance(s, ir.For) else "a `send`"
                name = ir.base_name(self.action.name)
                message = (
                    f"cannot determine whether `{name}` is enabled: "
                    f"{what} in it changes what this condition reads"
                )
                raise BindError(message, x.span, "move the condition before that statement")


def put_at(old: ir.Expr, path: tuple[ir.Expr | str, ...], value: ir.Expr) -> ir.Expr:
    """`old` with the part at `path` replaced by `value`, in an instance."""
    if not path:
        return fit(value, old.type)
    at = path[0]
    rest = path[1:]
    if isinstance(at, str):
        new = put_at(build("field", (old,), at), rest, value)
        return fit(build("with_field", (old, new), at), old.type)
    new = put_at(build("index", (old, at)), rest, value)
    return fit(build("with_index", (old, at, new)), old.type)


def _decides_conditions(loop: ir.Loop, rest: tuple[ir.Stmt, ...]) -> bool:
    """Has a loop a guard, or a jump that skips some of the statements after it?"""
    read = {x for s in statements(rest) for e in expressions_of(s) for x in free_names(e)}
    inside = statements(loop.body)
    return any(isinstance(s, ir.Require) or getattr(s, "name", None) in read for s in inside)


def _tested_messages(e: ir.Expr) -> set[str]:
    """The messages that an expression tests with `sent`."""
    return ({e.message} if isinstance(e, ir.Sent) else set()).union(
        *map(_tested_messages, parts(e))
    )
