"""Translates `enabled A(x)` to a condition in a model, which is a spec whose sizes are still open.

Proofs for all sizes need it, since they have no instance. The statements of the action are turned
into a condition on the state before them. For a body that adds 1 to x and then requires `x < 3`,
that is `x + 1 < 3`. A parameter for which `enabled` has `_` is bound by `exists`, and a handler
also needs its message to have been sent.

enabling.py has the walk over the statements, and the same translation for an instance. It documents
the methods with which `Guard` builds expressions for that walk: `same`, `read`, `put`, `now` and
`unread`.

What has no such condition is refused: a handler in a fifo network without channel ghosts, a
condition that reads what an earlier `for` or `send` changes, and a recursive call that reads an
assigned variable.
"""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace

from spectrace.core.spec.instantiate.enabling import EnablingTranslator, actions_named
from spectrace.core.spec.instantiate.recursion import find_recursive_definitions, inline_call
from spectrace.core.spec.typed import ir, types
from spectrace.core.spec.typed.model import Action, Model, Receive
from spectrace.core.spec.typed.operators.table import FALSE, both, either, fresh_name
from spectrace.core.spec.typed.traversal import assigned_variables, map_parts
from spectrace.core.spec.typed.uses import walk_with_definitions

Refusal = Callable[[str, ir.Node | None], Exception]


def guard_in_model(model: Model, e: ir.Enabled, refusal: Refusal) -> ir.Expr:
    """The condition under which the action is enabled, without regard to faults.

    refusal: makes the error for a construct that has no such condition, from a text and a node.
    """
    # The arguments are bound outside the guard, since the action has a `self` of its own.
    arguments = [ir.Local(arg.type, fresh_name("given")) if arg else None for arg in e.args]
    condition: ir.Expr = FALSE
    for action in reversed(actions_named(model, e)):
        condition = either(Guard(model, action, refusal).translate(arguments), condition)
    for local, value in zip(arguments, e.args, strict=True):
        if local and value:
            condition = ir.Let(types.BOOL, local.name, value, condition)
    return condition


def _index(collection: ir.Expr, key: ir.Expr) -> ir.Expr:
    return ir.Apply(types.children(collection.type)[-1], "index", (collection, key))


class Guard(EnablingTranslator):
    """Translates the body of one action into the condition under which it is enabled."""

    def __init__(self, model: Model, action: Action, refusal: Refusal) -> None:
        self.model = model
        self.action = action
        self.refusal = refusal

    def translate(self, arguments: list[ir.Local | None]) -> ir.Expr:
        """The guard for these arguments. Those that are None or missing are existential."""
        action = self.action
        ident = self.model.processes[action.process].ident if action.process else None
        process = ir.Local(ident, "self") if ident is not None else None
        params = [process] if process else []
        params += [ir.Local(t, name) for name, t in action.params]
        choices = [] if action.receive else arguments[len(params) :]
        condition = self.block(self.drawn(action.body, choices), {})
        if action.receive:
            is_sent, message_params = self._message(action.receive, process)
            condition = both(is_sent, condition)
            params += message_params
        # The extra None is for the sender of a handler, for which `enabled` has no argument.
        for param, value in zip(params, [*arguments, None], strict=False):
            if value:
                condition = ir.Let(types.BOOL, param.name, ir.Fit(param.type, value), condition)
            else:
                domain = ir.Apply(types.Set(param.type), "all", (), param.type)
                condition = ir.Quant(types.BOOL, "exists", param.name, domain, condition)
        return condition

    def _message(
        self, receive: Receive, process: ir.Local | None
    ) -> tuple[ir.Expr, list[ir.Local]]:
        """The condition that a handler's message is in the network, and the names that it binds."""
        is_fifo = self.model.network.has_channels
        if is_fifo and not self.model.has_channel_ghosts:
            reason = "message order is not encoded without the ghosts of channels"
            raise self.refusal(f"`enabled {receive.message}`: {reason}", None)
        message = self.model.messages[receive.message]
        declared = zip(receive.fields, message.payload.fields, strict=True)
        fields = [ir.Local(t, name) for name, (_, t) in declared]
        receiver = process if message.to else None
        sender = None
        if receive.sender and message.sender:
            sender = ir.Local(message.sender, receive.sender)
        is_sent: ir.Expr = ir.Sent(types.BOOL, message.name, tuple(fields), receiver, sender)
        if is_fifo and message.name in self.model.senders:
            is_sent = self._is_next(message.name, fields, [x for x in (sender, process) if x])
        return is_sent, [*fields, sender] if sender else fields

    def _is_next(self, message: str, fields: list[ir.Local], ends: list[ir.Local]) -> ir.Expr:
        """The condition that a message is at the head of the log of the channel with these ends."""
        log, head = map(self.read, self.model.name_ghosts(message))
        for key in ends:
            log, head = (_index(ghost, key) for ghost in (log, head))
        record = self.model.types[message]
        indices = ir.Apply(types.Set(types.INT), "indices", (log,))
        is_message = self.same(_index(log, head), ir.Apply(record, "record", tuple(fields), record))
        return both(ir.Apply(types.BOOL, "member", (head, indices)), is_message)

    def same(self, a: ir.Expr, b: ir.Expr) -> ir.Expr:
        return ir.Apply(types.BOOL, "eq", (a, b))

    def read(self, var: str) -> ir.Expr:
        return ir.Read(self.model.vars[var].type, var)

    def put(self, old: ir.Expr, path: tuple[ir.Expr | str, ...], value: ir.Expr) -> ir.Expr:
        match old.type, path:
            case types.Record(_, fields), (str(name), *_):
                new = self.put(ir.Apply(dict(fields)[name], "field", (old,), name), path[1:], value)
                return ir.Apply(old.type, "with_field", (old, new), name)
            case ((types.MapOf(_, item) | types.Seq(item, _)), (ir.Expr() as at, *_)):
                new = self.put(ir.Apply(item, "index", (old, at)), path[1:], value)
                return ir.Apply(old.type, "with_index", (old, at, new))
        return ir.Fit(old.type, value)

    def now(self, e: ir.Expr, state: dict[str, ir.Expr]) -> ir.Expr:
        if isinstance(e, ir.Read):
            return state.get(e.var, e)
        if not isinstance(e, ir.Call):
            return map_parts(e, lambda x: self.now(x, state))
        args = tuple(self.now(x, state) for x in e.args)
        definition = self.model.defs[e.name]
        nodes = walk_with_definitions(self.model, definition.body)
        if not any(isinstance(node, ir.Read) and node.var in state for node in nodes):
            return replace(e, args=args)
        if e.name in find_recursive_definitions(self.model.defs):
            raise self.refusal(
                f"`enabled` of an action that changes what `{ir.base_name(e.name)}` reads, "
                "and then calls it",
                e,
            )
        return inline_call(definition.params, args, self.now(definition.body, state))

    def unread(self, s: ir.Stmt, rest: tuple[ir.Stmt, ...]) -> None:
        written = assigned_variables((s,))
        sent = {x.message for x in walk_with_definitions(self.model, s) if isinstance(x, ir.Send)}
        for x in walk_with_definitions(self.model, *rest):
            reads_written = isinstance(x, ir.Read) and x.var in written
            reads_sent = isinstance(x, ir.Sent) and x.message in sent
            if reads_written or reads_sent:
                raise self.refusal(
                    "`enabled` of an action whose conditions follow a `for` or a `send`", x
                )
