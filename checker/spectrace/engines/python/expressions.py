"""Expressions as Python text.

The text itself cannot fault: lines before it check partial operators and run loops.
"""

from __future__ import annotations

from spectrace.core.semantics.functions import LazyFunction
from spectrace.core.typed import ir, types
from spectrace.core.typed.operators.table import FALSE, TRUE
from spectrace.core.typed.subtyping import is_subtype
from spectrace.core.typed.traversal import LEAVES, free_names
from spectrace.engines.python.loops import Loops, as_range, costly
from spectrace.engines.python.message_fields import find_source_fields
from spectrace.engines.python.module import INDENT, DomainTooLarge, GeneratedModule, NotLocal
from spectrace.engines.python.operators import condition
from spectrace.engines.python.recursion import CompiledFunction


def both(a: ir.Expr, b: ir.Expr) -> ir.Expr:
    return b if a == TRUE else ir.If(b.type, a, b, FALSE)


class Expressions(Loops):
    """Writes expressions.  `cells`: write the code of one process, in which a variable holds the
    value of this process
    alone, not a map over all processes.  `log`: the network is not a variable but a separate log,
    which only properties read.
    """

    def __init__(self, module: GeneratedModule, cells: bool = False, log: bool = False) -> None:
        super().__init__(module)
        self.cells = cells
        self.log = log
        self.asked: set[str] = set()  # messages that `sent` asks for
        # in the body of a recursive definition: the names that stand for definitions
        self.called: list[str] = []

    def expr(self, e: ir.Expr) -> str:
        """The text of an expression; writes the lines that must run before it."""
        at = self._hoisting_level(e) if self.loops and type(e) not in LEAVES and costly(e) else None
        if at is None:
            return self._expr(e)
        # the same local may have another Python name elsewhere
        names = tuple(sorted(self.env[n] for n in free_names(e) if n))
        return self._hoisted((e, names), self._loops_of(e), at, lambda: self._expr(e))

    def _expr(self, e: ir.Expr) -> str:
        match e:
            case ir.Apply():
                return self._apply(e)
            case ir.Local():
                return self.env[e.name]
            case ir.Const():
                return (
                    self._called(e.value)
                    if isinstance(e.value, LazyFunction)
                    else self.constant(e.value, e.type)
                )
            case ir.Read():
                return self._read(e)
            case ir.If():
                return self._if(e)
            case ir.Quant():
                return self._quant(e)
            case ir.SetOf() | ir.Mapping():
                return self._collect(e)
            case ir.Fold():
                return self._fold(e)
            case ir.Let():
                value = self.atom(self.expr(e.value))
                return str(
                    self._bound(e.name, value, self._loops_of(e.value), lambda: self.expr(e.body))
                )
            case ir.Fit():
                return self._fit(e)
            case ir.Sent():
                return self._sent(e)
        raise AssertionError(f"not an instance-level expression: {e}")

    def _called(self, f: LazyFunction) -> str:
        """The Python name of a recursive definition.

        If its bodies cannot be compiled, they are interpreted.
        """
        names: dict[str, str] = {}
        called = self.module.keep(CompiledFunction(f, names, self.module.space), "K", ("called", f))
        if getattr(self.module.space[called], "names", None) is not names:  # already compiled
            return called
        try:
            for i, (name, (params, body)) in enumerate(f.bodies.items()):
                names[name] = f"{called}_body{i}"
                Expressions(self.module).define(names[name], list(f.bodies), params, body)
        except DomainTooLarge:
            self.module.space[called] = f
        return called

    def define(self, name: str, called: list[str], params: tuple[str, ...], body: ir.Expr) -> None:
        """Adds a function for a body, with the signature that `CompiledFunction` expects.

        called: the definitions that it may call.
        """
        self.called, self.env = called, {n: self.name(n) for n in (*called, *params)}
        text = self.expr(body)
        lines = [f"{self.env[n]} = KNOWN[{n!r}]" for n in called] + [
            f"{local} = S[{v!r}]" for v, local in self.vars.items()
        ]
        head = f"def {name}({', '.join(['S', 'KNOWN', *(self.env[n] for n in params)])}):"
        self.module.add([head, *(INDENT + line for line in (*lines, *self.out, f"return {text}"))])

    def _read(self, e: ir.Read) -> str:
        if self.cells and (e.var not in self.instance.vars or self.instance.vars[e.var].keyed):
            raise NotLocal(e, f"`{e.var}` of other processes")
        return self.var(e.var, e.primed)

    def _if(self, e: ir.If) -> str:
        c = self.expr(e.cond)
        then, a = self.inside(lambda: self.expr(e.then))
        orelse, b = self.inside(lambda: self.expr(e.orelse))
        if not then and not orelse:
            if b == "False":
                return f"({c} and {a})"
            return f"({c} or {b})" if a == "True" else f"({a} if {c} else {b})"
        r = self.name("r")
        self.out.append(f"if {c}:")
        self.nest([*then, f"{r} = {a}"])
        self.out.append("else:")
        self.nest([*orelse, f"{r} = {b}"])
        return r

    def _quant(self, e: ir.Quant) -> str:
        where = (
            e.body.cond
            if isinstance(e.body, ir.If) and e.kind == "forall" and e.body.orelse == TRUE
            else e.body
        )
        where = where if e.kind == "exists" or where is not e.body else TRUE
        fields = find_source_fields(e.name, e.body, e.kind == "exists") if self.log else None
        x, over, lines, body, faulty = self._loop(
            e.name, e.domain, where, lambda: self.expr(e.body), fields=fields
        )
        r = self.temp(str(e.kind == "forall"))
        self.out.append(f"for {x} in {over}:")
        hit = f"if not {body}:" if e.kind == "forall" else f"if {body}:"
        # if the body can fault, it is evaluated for every element
        stop = [] if faulty else [f"{INDENT}break"]
        self.nest([*lines, hit, f"{INDENT}{r} = {e.kind != 'forall'}", *stop])
        return r

    def _collect(self, e: ir.SetOf | ir.Mapping) -> str:
        if isinstance(e, ir.Mapping):
            assert isinstance(e.type, types.MapOf)
            if types.is_sparse(e.type) and e.name not in free_names(e.body):
                return f"Sparse({self.expr(e.body)})"
            domain: ir.Expr = ir.Apply(types.Set(e.type.key), "all", (), e.type.key)
            where: ir.Expr = TRUE
        else:
            domain = e.domain
            where = e.where
        keyed = isinstance(e, ir.Mapping)

        def body() -> tuple[str, list[str], str]:
            test = self.expr(where)
            lines, value = self.inside(lambda: self.expr(e.body))
            return test, lines, value

        x, over, lines, (test, inner, value), _ = self._loop(e.name, domain, where, body)
        item = f"{x}: {value}" if keyed else value
        wrap = "Map" if keyed else "frozenset"
        if not lines and not inner:
            return (
                f"{wrap}({{{item} for {x} in {over}{'' if test == 'True' else f' if {test}'}}})"
                if over != "()"
                else f"{wrap}(())"
            )
        r = self.temp("{}" if keyed else "set()")
        put = f"{r}[{x}] = {value}" if keyed else f"{r}.add({value})"
        self.out.append(f"for {x} in {over}:")
        self.nest([*lines, f"if {test}:", *(INDENT + line for line in [*inner, put])])
        return f"{wrap}({r})"

    def _fold(self, e: ir.Fold) -> str:
        def body() -> tuple[str, list[str], str]:
            test = self.expr(e.where)
            lines, value = self.inside(lambda: self.expr(e.body))
            return test, lines, value

        x, over, lines, (test, inner, value), _ = self._loop(
            e.name, e.domain, e.where, body, repeats=False
        )
        if e.kind in ("union", "concat"):
            return self._joined(e, x, over, lines, test, inner, value)
        total = e.kind == "sum"
        if total and not lines and not inner:
            return f"sum([{value} for {x} in {over}{'' if test == 'True' else f' if {test}'}])"
        r = self.temp("0" if total else "[]")
        put = f"{r} += {value}" if total else f"{r}.append({value})"
        self.out.append(f"for {x} in {over}:")
        self.nest([*lines, f"if {test}:", *(INDENT + line for line in [*inner, put])])
        if total:
            return r
        self.faults += 1
        if isinstance(e.type, types.Int):
            self.out.append(f"{r} = {e.kind}({r}) if {r} else extreme({self.node(e)}, {r})")
            return r
        return self.temp(f"extreme({self.node(e)}, {r})")

    def _joined(
        self,
        e: ir.Fold,
        x: str,
        over: str,
        lines: list[str],
        test: str,
        inner: list[str],
        value: str,
    ) -> str:
        """A fold that unites sets or concatenates sequences."""
        wrap = "frozenset" if e.kind == "union" else "tuple"
        if e.kind == "concat" and not over.startswith("range("):
            over = f"sorted({over})"
        if not lines and not inner:
            one = (
                e.body.args[0]
                if isinstance(e.body, ir.Apply) and e.body.op == "seq" and len(e.body.args) == 1
                else None
            )
            item, more = (value[1:-2], "") if one is not None else ("item", f" for item in {value}")
            return (
                f"{wrap}([{item} for {x} in {over}{'' if test == 'True' else f' if {test}'}{more}])"
            )
        r = self.temp("[]")
        self.out.append(f"for {x} in {over}:")
        self.nest([*lines, f"if {test}:", *(INDENT + line for line in [*inner, f"{r} += {value}"])])
        return f"{wrap}({r})"

    def _fit(self, e: ir.Fit) -> str:
        value = self.expr(e.value)
        a = e.value.type
        t = e.type
        if isinstance(t, types.BagOf):  # the empty set is also the empty bag
            self.faults += 1
            return self.temp(
                f"fit({self.node(e)}, {value}, {self.module.keep(t, 'T', ('type', t))})"
            )
        if is_subtype(a, t):
            return value
        x = self.atom(value)
        self.fail(condition(x, a, t, self.module), f"misfit({self.node(e)}, {x}, {e.what!r})")
        return x

    def _apply(self, e: ir.Apply) -> str:
        op = e.op
        if op == "index" and self.cells and self._own(e.args):
            return self.var(e.args[0].var)  # type: ignore[attr-defined]
        if op == "index" and self._is_called(e.args[0]):  # unlike a map, it can fault
            self.faults += 1
            return self.temp(f"{self.expr(e.args[0])}[{self.expr(e.args[1])}]")
        if op in ("member", "in_set"):
            return self._member(e)
        if (
            op == "index"
            and isinstance(e.args[1], ir.Local)
            and (known := self.within.get(e.args[1].name))
            and known[0] == e.args[0]
        ):
            return f"{known[1]}[{self.env[e.args[1].name]}]"
        if (
            op == "len"
            and isinstance(x := e.args[0], ir.SetOf)
            and isinstance(x.body, ir.Local)
            and x.body.name == x.name
        ):
            return self._fold(
                ir.Fold(
                    e.type,
                    "sum",
                    x.name,
                    x.domain,
                    x.where,
                    ir.Const(types.Int(1, 1), 1),
                    span=e.span,
                )
            )
        if op == "all":
            self._check_size(e, e.attr, False)
            return self.module.keep(frozenset(types.values(e.attr)), "K", ("set", e.attr))
        args = [self.expr(a) for a in e.args]
        return self.operator(e, args)

    def _is_called(self, e: ir.Expr) -> bool:
        return (
            e.name in self.called
            if isinstance(e, ir.Local)
            else isinstance(e, ir.Const) and isinstance(e.value, LazyFunction)
        )

    def _own(self, args: tuple[ir.Expr, ...]) -> bool:
        """Are the arguments a process variable and `self`?"""
        return (
            isinstance(args[0], ir.Read)
            and isinstance(args[1], ir.Local)
            and args[1].name == "self"
            and self.instance.vars[args[0].var].keyed
        )

    def _member(self, e: ir.Apply) -> str:
        x = e.args[0]
        c = as_range(e.args[1])
        match c:
            case ir.Apply(op="all", attr=t):
                return condition(self.atom(self.expr(x)), x.type, t, self.module)
            case ir.Apply(op="range", args=(a, b)):
                text = self.atom(self.expr(x))
                return f"({self.expr(a)} <= {text} < {self.expr(b)})"
            case ir.Apply(op="indices", args=(s,)):
                text = self.atom(self.expr(x))
                return f"(0 <= {text} < len({self.expr(s)}))"
        # the set would be used only once
        if isinstance(c, ir.SetOf) and self._hoisting_level(c) is None:
            return self._quant(
                ir.Quant(
                    e.type,
                    "exists",
                    c.name,
                    c.domain,
                    both(c.where, ir.Apply(e.type, "eq", (c.body, x))),
                )
            )
        text = self.expr(x)
        return f"({text} in {self.expr(c)})"

    def _sent(self, e: ir.Sent) -> str:
        m = self.instance.messages[e.message]
        self.asked.add(e.message)
        wanted = [*e.args, *([e.to] if m.to else []), *([e.sender] if m.sender else [])]
        texts = [None if w is None else self.atom(self.expr(w)) for w in wanted]
        given = [t for t in texts if t is not None]
        if self.log:
            at = tuple(i for i, t in enumerate(texts) if t is not None)
            seen = self._log_result(f"LOG{'.after' * e.primed}.seen({m.name!r}, {at!r})")
            return f"(({', '.join(given)}{',' if given else ''}) in {seen})"
        content = self.var(m.var, e.primed)
        if self.instance.network != "fifo" and len(given) == len(texts):
            return f"(Rec({m.name!r}, {self._op_seq(e, *given)}) in {content})"  # type: ignore[arg-type]
        tests = [
            f"{x}.values[{i}] == {t}" for x in ("m",) for i, t in enumerate(texts) if t is not None
        ]
        every = f"m in {content}"
        if self.instance.network == "fifo":
            every = f"row in {content}.values() for q in row.values() for m in q"
        return f"any([{' and '.join([f'm.name == {m.name!r}', *tests])} for {every}])"
