"""`enabled A(x)` over sorts without a size: the conditions of the action, as an expression of the
model.
"""

from __future__ import annotations

from dataclasses import replace

from spectrace.core.instantiate.enabling import EnablingTranslator, actions_named
from spectrace.core.instantiate.recursion import find_recursive_definitions, inline_call
from spectrace.core.typed import ir, types
from spectrace.core.typed.model import Action, Model
from spectrace.core.typed.operators.table import FALSE, both, either, fresh_name
from spectrace.core.typed.traversal import assigned_variables, map_parts
from spectrace.core.typed.uses import walk_with_definitions
from spectrace.engines.smt.unbounded.shapes import NotEncodable

HINT = "put the guard in a `def` and use it in both the action and the property"


def enabled(model: Model, stopping: frozenset[str | None], e: ir.Enabled) -> ir.Expr:
    """The condition under which the action is enabled.

    stopping: the processes that may stop. Raises NotEncodable.
    """
    if e.process in stopping:
        raise NotEncodable(f"`enabled {e.action}`: stopped processes are not encoded", HINT, e)
    # bind the arguments first: the action has its own `self`
    given = [ir.Local(a.type, fresh_name("given")) if a else None for a in e.args]
    condition: ir.Expr = FALSE
    for a in reversed(actions_named(model, e)):
        condition = either(Guard(model, a).whole(given), condition)
    for name, value in zip(given, e.args, strict=True):
        if name and value:
            condition = ir.Let(types.BOOL, name.name, value, condition)
    return condition


class Guard(EnablingTranslator):
    """The condition of one action."""

    def __init__(self, model: Model, action: Action) -> None:
        self.model = model
        self.action = action

    def whole(self, given: list[ir.Local | None]) -> ir.Expr:
        a = self.action
        ident = self.model.processes[a.process].ident if a.process else None
        me = ir.Local(ident, "self") if ident is not None else None
        names = [*([me] if me else []), *(ir.Local(t, n) for n, t in a.params)]
        condition = self.block(self.drawn(a.body, [] if a.receive else given[len(names) :]), {})
        if a.receive:
            if self.model.network.kind == "fifo":
                raise NotEncodable(
                    f"`enabled {a.receive.message}`: message order is not encoded", HINT
                )
            m = self.model.messages[a.receive.message]
            fields = [
                ir.Local(t, n) for n, (_, t) in zip(a.receive.fields, m.payload.fields, strict=True)
            ]
            sender = ir.Local(m.sender, a.receive.sender) if a.receive.sender and m.sender else None
            condition = both(
                ir.Sent(types.BOOL, m.name, tuple(fields), me if m.to else None, sender), condition
            )
            names += [*fields, *([sender] if sender else [])]
        for x, value in zip(names, [*given, None], strict=False):
            domain = ir.Apply(types.Set(x.type), "all", (), x.type)
            exists = ir.Quant(types.BOOL, "exists", x.name, domain, condition)
            condition = (
                ir.Let(types.BOOL, x.name, ir.Fit(x.type, value), condition) if value else exists
            )
        return condition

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
                return ir.Apply(
                    old.type,
                    "with_index",
                    (old, at, self.put(ir.Apply(item, "index", (old, at)), path[1:], value)),
                )
        return ir.Fit(old.type, value)

    def now(self, e: ir.Expr, state: dict[str, ir.Expr]) -> ir.Expr:
        if isinstance(e, ir.Read):
            return state.get(e.var, e)
        if not isinstance(e, ir.Call):
            return map_parts(e, lambda x: self.now(x, state))
        args = tuple(self.now(x, state) for x in e.args)
        d = self.model.defs[e.name]
        if not any(
            isinstance(x, ir.Read) and x.var in state
            for x in walk_with_definitions(self.model, d.body)
        ):
            return replace(e, args=args)
        if e.name in find_recursive_definitions(self.model.defs):
            raise NotEncodable(
                f"`enabled` of an action that changes what `{ir.base_name(e.name)}` reads, "
                "and then calls it",
                HINT,
                e,
            )
        return inline_call(d.params, args, self.now(d.body, state))

    def unread(self, s: ir.Stmt, rest: tuple[ir.Stmt, ...]) -> None:
        written = assigned_variables((s,))
        sent = {x.message for x in walk_with_definitions(self.model, s) if isinstance(x, ir.Send)}
        for x in walk_with_definitions(self.model, *rest):
            if (isinstance(x, ir.Read) and x.var in written) or (
                isinstance(x, ir.Sent) and x.message in sent
            ):
                raise NotEncodable(
                    "`enabled` of an action whose conditions follow a `for` or a `send`", HINT, x
                )
