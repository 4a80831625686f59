"""Name lookup: what a name refers to in its scope, and whether it may be read there.

Every variable that an expression reads is looked up here; so locality, ghosts and primes are
checked here, too.
"""

from __future__ import annotations

from collections.abc import Iterable

from spectrace.base.fast_dataclass import replace
from spectrace.base.source import Span
from spectrace.core.typed import ir
from spectrace.core.typed.operators import CALLS
from spectrace.core.typed.traversal import map_parts
from spectrace.core.typed.types import BOOL, INT, Int, Option, Record, Set, Type, Union, Unknown
from spectrace.language import syntax as s
from spectrace.language.names import Process, Variable, nearest
from spectrace.language.resolve import BUILT_IN
from spectrace.language.scope import Typing
from spectrace.language.wording import describe, value_of_type

IN_FLIGHT = "in_flight"  # how many messages are in the network


class NameLookup(Typing):
    """Rules for names, variables and primes."""

    def name(self, e: s.Name) -> ir.Expr:
        local = self.scope.locals.get(e.name)
        if local:
            local.used = True
            self.names.uses.refer(e.place, local.span)
            return replace(local.expr, span=e.span)
        own = self.scope.process
        if own and e.name in own.vars:
            return self.read(own.vars[e.name], e)
        if own and e.name in own.defs:
            return self.call_definition(own.defs[e.name], [], e)
        if e.name in self.names.symbols:
            return self.symbol(e)
        if e.name in ("bool", "int"):
            return self._all_of(BOOL if e.name == "bool" else INT, e)
        return self._out_of_scope(e)

    def symbol(self, e: s.Name) -> ir.Expr:
        """A global name as a value."""
        names = self.names
        symbol = self.names.symbols[e.name]
        names.use(e.name, e.place)
        match symbol.kind:
            case "param":
                return ir.Param(names.params[e.name], e.name, span=e.span)
            case "member":
                return ir.Const(names.members[e.name], e.name, span=e.span)
            case "sort" | "enum" | "type" | "record":
                return self._all_of(names.types.get(e.name, Unknown()), e)
            case "quorum":
                t = names.types.get(names.quorums[e.name].sort.name, Unknown())
                return ir.Call(Set(Set(t)), e.name, span=e.span)
            case "var" if e.name in names.vars:
                return self.read(names.vars[e.name], e)
            case "def" if e.name in names.defs:
                return self.call_definition(names.defs[e.name], [], e)
            case "process":
                self.report.error(
                    "E211",
                    f"`{e.name}` is a process, not a value",
                    e.span,
                    "a value",
                    f"a variable of it is `{e.name}.x`",
                )
        return self.placeholder(e.span)

    def _all_of(self, t: Type, e: s.Expr) -> ir.Expr:
        """A type name as the set of all its values."""
        if isinstance(t, Int) and t.lo is None:
            self.report.error(
                "E308", "`int` has no bounds", e.span, "a type with finitely many values"
            )
            return self.placeholder(e.span)
        return (
            self.placeholder(e.span)
            if isinstance(t, Unknown)
            else ir.Apply(Set(t), "all", (), t, span=e.span)
        )

    def _out_of_scope(self, e: s.Name) -> ir.Expr:
        """A name that is not in scope: a variable of a process, `in_flight`, or an error."""
        variables = self.names.process_vars(e.name)
        if len(variables) == 1:
            return self.read(variables[0], e)
        if variables:
            owners = " and ".join(v.process.name for v in variables if v.process)
            hint = f"qualify it: `{variables[0].key}`"
            self.report.error(
                "E205",
                f"`{e.name}` is a variable of {owners}",
                e.span,
                f"{' or '.join(f'`{v.key}`' for v in variables)}",
                hint,
            )
            for v in variables:
                v.read = True
        elif e.name in self.names.messages:
            self._message_as_value(e.name, e.span)
        elif e.name == IN_FLIGHT:
            return self.in_flight(e)
        elif e.name in BUILT_IN:
            usage = CALLS[e.name][0].call if e.name in CALLS else f"{e.name}(…)"
            self.report.error(
                "E210", f"`{e.name}` is built in and needs arguments", e.span, f"`{usage}`"
            )
        elif e.name == "_":
            self.report.error(
                "E203",
                "the wildcard `_` is only allowed in the fields of `sent` and `on`",
                e.span,
                "a value",
            )
        else:
            self.report.unknown(
                "E203",
                "name",
                e,
                self.visible(),
                "a variable, parameter, definition, or bound name",
            )
        return self.placeholder(e.span)

    def in_flight(self, e: s.Name) -> ir.Expr:
        """The number of messages in the network."""
        self.scope.footprint.sent = self.scope.footprint.sent or e.span
        if self.scope.where in ("process", "constant") or (
            self.scope.where == "def" and self.scope.process
        ):
            self.report_not_local(e.span, "how many messages are in flight")
        return ir.InFlight(INT, span=e.span)

    def _message_as_value(self, name: str, at: Span) -> None:
        sent = f"sent {name}(…)" if self.names.messages[name].fields else f"sent {name}"
        hint = (
            f"`on {name}` receives one"
            if self.scope.process
            else f"whether one was sent is `{sent}`"
        )
        self.report.error("E211", f"`{name}` is a message, not a value", at, "a value", hint)

    def visible(self) -> Iterable[str]:
        """Names that could be meant here."""
        own = self.scope.process
        yield from self.scope.locals
        yield from own.vars if own else ()
        yield from own.defs if own else ()
        yield from self.names.symbols
        yield from BUILT_IN
        yield from ("none", "true", "false", "self", IN_FLIGHT)
        if not own:
            yield from (v.name for v in self.names.all_vars())

    # ── variables ──

    def read(self, v: Variable, e: s.Expr) -> ir.Expr:
        """Reads a variable: inside its own process the cell of `self`, elsewhere the whole
        variable.
        """
        v.read = True
        self.names.uses.refer(e.name.span if isinstance(e, s.Member) else e.place, v.decl.name.span)
        primed = self.primed is e
        self.scope.footprint.reads.setdefault(v.key, e.span)
        whole = ir.Read(v.type, v.key, primed, span=e.span)
        if not self.may_read(v, e.span):
            return self.placeholder(e.span)
        if v.process is None or v.process is not self.scope.process or not v.keyed:
            return whole
        self.scope.footprint.uses_self = True
        assert v.process.ident is not None
        return ir.Apply(v.cell, "index", (whole, ir.Local(v.process.ident, "self")), span=e.span)

    def may_read(self, v: Variable, at: Span, via: str = "") -> bool:
        """Is reading this variable allowed here? `via`: the definition that reads it."""
        where = self.scope.where
        own = self.scope.process
        how = f"`{via}` reads `{v.name}`, which" if via else f"`{v.name}`"
        if where == "constant":
            self.report.error(
                "E311",
                f"{how} is a variable, but {self.scope.what} is constant",
                at,
                "parameters, sizes, and numbers",
            )
        elif v.ghost and where in ("action", "process") and not self.scope.ghosts:
            self.report.error(
                "E404",
                f"{how} is a ghost: the protocol may not depend on it",
                at,
                "a variable that is not a ghost",
                "ghosts are read in properties and in assignments to ghosts",
            )
        elif (
            own
            and v.process is not own
            and not v.ghost
            and v.decl.kind != "param"
            and where in ("process", "def")
        ):
            whose = f"a variable of {v.process.name}" if v.process else "a global variable"
            hint = (
                f"let {v.process.name} send it in a message"
                if v.process
                else "keep it in the process, or send it in a message"
            )
            self.report.error(
                "E401",
                f"{how} is {whose}, and {own.name} cannot see it",
                at,
                f"variables of {own.name}, parameters, and the message's fields",
                hint,
            )
        else:
            return True
        return False

    def report_not_local(self, at: Span, what: str) -> None:
        if self.scope.where == "constant":
            self.report.error(
                "E311",
                f"{what} depends on the state, but {self.scope.what} is constant",
                at,
                "parameters, sizes, and numbers",
            )
            return
        name = self.scope.process.name if self.scope.process else "a process"
        self.report.error(
            "E403",
            f"{what} is not known to {name}",
            at,
            "variables of the process, parameters, and the message's fields",
            "receive the message with `on`, and remember what matters in a variable",
        )

    # ── x.y ──

    def member(self, e: s.Member) -> ir.Expr:
        if (
            isinstance(e.base, s.Name)
            and e.base.name not in self.scope.locals
            and e.base.name in self.names.processes
        ):
            return self._of_process(self.names.processes[e.base.name], e)
        base = self.expr(e.base)
        t = base.type
        if isinstance(t, Record) and e.name.name in dict(t.fields):
            self.names.uses.refer_to_field(e.name.span, t, e.name.name)
            return ir.Apply(dict(t.fields)[e.name.name], "field", (base,), e.name.name, span=e.span)
        if isinstance(t, Union) and (
            having := [r for r in t.variants if e.name.name in dict(r.fields)]
        ):
            self.names.uses.refer_to_field(e.name.span, having[0], e.name.name)
            return self.apply(
                "shape_field", [base], e, [e.base], e.name.name, label=f"`.{e.name.name}`"
            )
        self.no_field(t, e.name, self.text(e.base))
        return self.placeholder(e.span)

    def no_field(self, t: Type, name: s.Ident, text: str) -> None:
        """Reports that a value of this type has no such field."""
        if isinstance(t, Record):
            fields = ", ".join(f"`{f}`" for f, _ in t.fields)
            self.report.error(
                "E206",
                f"`{t.name}` has no field `{name.name}`",
                name.span,
                f"one of {fields}",
                nearest(name.name, [f for f, _ in t.fields]),
            )
        elif isinstance(t, Union) and (
            having := next((r for r in t.variants if name.name in dict(r.fields)), None)
        ):
            text = f"`{text}` is one of several records, so a field cannot be updated on its own"
            self.report.error(
                "E307",
                text,
                name.span,
                f"`{having.name}({', '.join(f'{f} = …' for f, _ in having.fields)})`",
            )
        elif isinstance(t, Union):
            every = dict.fromkeys(f for r in t.variants for f, _ in r.fields)
            expected = f"one of {', '.join(f'`{f}`' for f in every)}"
            self.report.error(
                "E206", f"none of `{describe(t)}` has a field `{name.name}`", name.span, expected
            )
        elif not isinstance(t, Unknown):
            hint = (
                f"it may be none; `the({text}).{name.name}` is the field of its value"
                if isinstance(t, Option) and isinstance(t.elem, Record)
                else None
            )
            self.report.error(
                "E307",
                f"`{text}` is {value_of_type(t)} and has no fields",
                name.span,
                "a record before the `.`",
                hint,
            )

    def is_process_member(self, e: s.Expr) -> bool:
        return (
            isinstance(e, s.Member)
            and isinstance(e.base, s.Name)
            and e.base.name in self.names.processes
            and e.base.name not in self.scope.locals
        )

    def _of_process(self, p: Process, e: s.Member) -> ir.Expr:
        """`P.x`: a variable or definition of the process P."""
        self.names.use(p.name, e.base.place)
        if e.name.name in p.vars:
            v = p.vars[e.name.name]
            if self.scope.process is p and v.keyed:
                self.report.error(
                    "E401",
                    f"`{p.name}.{v.name}` covers all identities, "
                    f"and each {p.name} sees only its own",
                    e.span,
                    f"`{v.name}`, which is that of `self`",
                )
                v.read = True
                return self.placeholder(e.span)
            return self.read(v, e)
        if e.name.name in p.defs:
            return self.call_definition(p.defs[e.name.name], [], e)
        self.report.unknown(
            "E203", "variable", e.name, [*p.vars, *p.defs], f"a variable of {p.name}", p.name
        )
        return self.placeholder(e.span)

    # ── primes ──

    def prime(self, e: s.Prime) -> ir.Expr:
        root = e.base
        while isinstance(root, s.Member | s.Index) and not self.is_process_member(root):
            root = root.base
        if self.scope.where != "step":
            self.report.error(
                "E408",
                "a prime outside a step property",
                e.span,
                "no prime: in actions a read after a write sees the new value",
                "`step NAME: …` compares `x` with `x'`",
            )
            self.expr(e.base)
            return self.placeholder(e.span)
        if not self._is_variable(root):
            errors = len(self.report.errors)
            primed = self._add_primes(plain := self.expr(e.base), e)
            has_error = isinstance(primed.type, Unknown) or len(self.report.errors) > errors
            if primed == plain and not has_error:
                expected = "a prime on a variable, or on an expression that reads one"
                self.report.error(
                    "E408", f"`{self.text(root)}` is not a variable", root.span, expected
                )
            return replace(primed, span=e.span)
        before = self.primed
        self.primed = root
        primed = self.expr(e.base)
        self.primed = before
        return replace(primed, span=e.span)

    def _add_primes(self, x: ir.Expr, e: s.Prime) -> ir.Expr:
        """Primes an expression: every variable in it, and in the definitions that it calls, is read
        after the step.
        """
        if isinstance(x, ir.Read | ir.Sent | ir.InFlight | ir.Enabled | ir.Byzantine | ir.Call):
            if x.primed:
                self.report.error(
                    "E408",
                    "a prime inside a primed expression",
                    e.span,
                    "one prime, on the whole or on its parts",
                )
                return x
            x = replace(x, primed=True)
        if isinstance(x, ir.Call):
            return replace(x, args=tuple(self._add_primes(a, e) for a in x.args))
        return map_parts(x, lambda part: self._add_primes(part, e))

    def _is_variable(self, e: s.Expr) -> bool:
        if self.is_process_member(e):
            return True
        return (
            isinstance(e, s.Name)
            and e.name not in self.scope.locals
            and (e.name in self.names.vars or bool(self.names.process_vars(e.name)))
        )
