"""Actions and properties of an instance as Python source, which is compiled once and executed
often.

States and values are those of `meaning` (core/typed/values.py); nothing is packed or converted.
Partial operators raise the Fault that `meaning` raises.  An action becomes straight-line code that
calls `pick` at each `choose`, so its caller decides how to choose.
"""

from __future__ import annotations

from spectrace.core.semantics.interpreter import capacity_node, render
from spectrace.core.typed import ir, types
from spectrace.core.typed.instance import MessageType
from spectrace.core.typed.operators.table import TRUE
from spectrace.engines.python.expressions import Expressions
from spectrace.engines.python.lines import NAME
from spectrace.engines.python.loops import costly
from spectrace.engines.python.module import INDENT, NotLocal


class StatementWriter(Expressions):
    """Writes the statements of one function.

    With `cells` it leaves out assignments to ghosts and to the network.
    """

    def block(self, body: tuple[ir.Stmt, ...]) -> None:
        for s in body:
            self.statement(s)

    def statement(self, s: ir.Stmt) -> None:
        match s:
            case ir.Require():
                c = self.expr(s.cond)
                self.out.append(f"if not {c}: return {self.module.site(s)}")
            case ir.Check():
                self.fail(self.expr(s.cond), f"fault({self.node(s)}, {s.fault!r})")
            case ir.LetStmt():
                name = self.name(s.name)
                self.out.append(f"{name} = {self.expr(s.value)}")
                self.env[s.name] = name
            case ir.Assign():
                v = self.instance.vars[s.var]
                if not (self.cells and v.ghost) and not (
                    (self.cells or self.log) and v.hidden == "network"
                ):
                    self._assign(s)
            case ir.Send():
                self.put(s)
            case ir.IfStmt():
                self._branch(s)
            case ir.ForAll():
                self._for_all(s)
            case ir.Choose():
                self._choose(s)
            case _:
                raise AssertionError(s)

    def _branch(self, s: ir.IfStmt) -> None:
        c = self.expr(s.cond)
        for head, body in ((f"if {c}:", s.then), ("else:", s.orelse)):
            if body or head != "else:":
                lines, _ = self.inside(lambda body=body: self.block(body))  # type: ignore[misc]
                if lines or head != "else:":
                    self.out.append(head)
                    self.nest(lines)

    def _for_all(self, s: ir.ForAll) -> None:
        over, ordered = self.domain(s.domain)
        x = self.name(s.name)
        self.env[s.name] = x
        lines, _ = self.inside(lambda: self.block(s.body))
        self.out.append(f"for {x} in {over if ordered else f'in_order({over})'}:")
        self.nest(lines)

    def _choose(self, s: ir.Choose) -> None:
        over = self.narrowed(s.name, s.domain, s.where)
        if not over:
            over, ordered = self.domain(s.domain, lazily=True)
            over = over if ordered else f"in_order({over})"
        site = self.module.site(s)
        x = self.name(s.name)
        self.env[s.name] = x
        if s.where == TRUE:
            self.out.append(f"{x} = pick({site}, {over}, None)")
            return
        before = self.faults
        fresh = self.fresh
        lines, test = self.inside(lambda: self.expr(s.where))
        inner = [*lines, f"if {test}: yield {x}"]
        if self.faults > before:  # an option whose condition faults can be chosen, too
            inner = [
                "try:",
                *(INDENT + line for line in inner),
                f"except Fault as why: yield ({x}, why)",
            ]
        found = {n for line in inner for n in NAME.findall(line) if n in self.names and n != x}
        known = sorted(n for n in found if self.names[n] <= fresh)
        f = self.name("options")
        self.out.append(
            f"def {f}({', '.join(['every', *(f'{n}={n}' for n in known)])}):  # as things are now"
        )
        self.nest([f"for {x} in every:", *(INDENT + line for line in inner)])
        self.out.append(f"{x} = pick({site}, {over}, {f})")

    def _assign(self, s: ir.Assign) -> None:
        value = self.expr(s.value)
        path = s.path
        v = self.instance.vars[s.var]
        t = v.type
        if self.cells and v.keyed:
            if not (path and isinstance(path[0], ir.Local) and path[0].name == "self"):
                raise NotLocal(s, f"`{s.var}` of other processes")
            assert isinstance(t, types.MapOf)
            path = path[1:]
            t = t.val
        name = self.var(s.var)
        self.written.add(s.var)
        if path or isinstance(s.value.type, types.Seq):
            value = self.atom(value)
        self._record_prefix(s.value, value)
        self.out.append(f"{name} = {self._updated(s, name, t, path, value)}")

    def _record_prefix(self, e: ir.Expr, new: str) -> None:
        """Records the common prefix if a sequence is made from another one; see
        core/typed/sequences.py.
        """
        while isinstance(e, ir.Fit) or (isinstance(e, ir.Apply) and e.op == "concat"):
            e = e.value if isinstance(e, ir.Fit) else e.args[0]
        match e:
            case ir.Apply(op="slice", args=(old, ir.Const(value=0), end)) if not costly(
                e.args[0]
            ) and not costly(end):
                keep = self.expr(end)
            case ir.Read() | ir.Apply(op="index"):
                old = e
                keep = ""
            case _:
                return
        if isinstance(old.type, types.Seq):
            text = self.atom(self.expr(old))
            self.out.append(f"record_prefix({new}, {text}, {keep or f'len({text})'})")

    def _updated(
        self, s: ir.Assign, old: str, t: types.Type, path: tuple[ir.Expr | str, ...], new: str
    ) -> str:
        """The old value with the part at `path` replaced."""
        if not path:
            return new
        if isinstance(path[0], str):
            assert isinstance(t, types.Record)
            old, at = self.atom(old), t.index(path[0])
            inner = self._updated(s, f"{old}.values[{at}]", t.fields[at][1], path[1:], new)
            return (
                f"Rec({t.name!r}, "
                f"({', '.join(inner if i == at else f'{old}.values[{i}]' for i in range(len(t.fields)))},))"
            )
        key = self.atom(self.expr(path[0]))
        old = self.atom(old)
        if isinstance(t, types.MapOf):
            return f"{old}.set({key}, {self._updated(s, f'{old}[{key}]', t.val, path[1:], new)})"
        assert isinstance(t, types.Seq)
        self.fail(f"0 <= {key} < len({old})", f"outside({self.node(s)}, {key}, len({old}))")
        inner = self._updated(s, f"{old}[{key}]", t.elem, path[1:], new)
        return f"(*{old}[:{key}], {inner}, *{old}[{key} + 1:])"

    def put(self, s: ir.Send) -> None:
        """Appends a message to SENT, and to the network if it is a variable."""
        m = self.instance.messages[s.message]
        fields = [self.expr(a) for a in s.args]
        if self.cells:
            to = self.expr(s.to) if s.to is not None and m.to else "None"
            self.out.append(f"SENT.append(({m.name!r}, {self._op_seq(s, *fields)}, {to}))")  # type: ignore[arg-type]
            return
        sender = [self.expr(s.sender)] if m.sender and s.sender else []
        if m.to and s.to is None:
            to, fields, sender = (
                self.name("to"),
                [self.atom(f) for f in fields],
                [self.atom(f) for f in sender],
            )
            self.out.append(
                f"for {to} in {self.module.keep(tuple(types.values(m.to)), 'K', ('all', m.to))}:"
            )
            self.nest(self.inside(lambda: self._put_one(s, m, [*fields, to, *sender]))[0])
        else:
            self._put_one(s, m, [*fields, *([self.expr(s.to)] if m.to and s.to else []), *sender])

    def _put_one(self, s: ir.Send, m: MessageType, fields: list[str]) -> None:
        x = self.temp(f"Rec({m.name!r}, {self._op_seq(s, *fields)})")  # type: ignore[arg-type]
        self.out.append(f"SENT.append({x})")
        if self.log:
            return
        net = self.var(m.var)
        t = self.instance.vars[m.var].type
        self.written.add(m.var)
        if self.instance.network == "set":
            self.out.append(f"{net} = {net} | {{{x}}}")
        elif self.instance.network == "bag":
            self.out.append(f"{net} = {net}.add({x})")
        else:
            self._append(net, x)
        self._check_capacity(s, net, t, x)

    def _append(self, net: str, x: str) -> None:
        row = self.temp(f"{net}[{x}.values[-1]]")
        at = f"{x}.values[-2]"
        self.out.append(
            f"{net} = {net}.set({x}.values[-1], {row}.set({at}, ({'*'}{row}[{at}], {x})))"
        )

    def _check_capacity(self, s: ir.Send, net: str, t: types.Type, x: str) -> None:
        """Checks the capacity of the network."""
        full = (
            f"fault({self.module.keep(capacity_node(s), 'N')}, "
            f"f'{{render({net})}} does not fit {ir.NETWORK_CAPACITY}')"
        )
        self.module.space["render"] = render
        if (
            isinstance(t, types.MapOf)
            and isinstance(t.val, types.MapOf)
            and isinstance(t.val.val, types.Seq)
        ):
            self.fail(f"len({net}[{x}.values[-1]][{x}.values[-2]]) <= {t.val.val.cap}", full)
        elif isinstance(t, types.Set | types.BagOf) and t.cap is not None:
            self.fail(f"len({net}) <= {t.cap}", full)
