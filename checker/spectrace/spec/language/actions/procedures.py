"""Inlines calls of definitions with a block, giving their locals fresh names."""

from __future__ import annotations

from collections.abc import Callable

from spectrace.spec.language import syntax as s
from spectrace.spec.language.hints import write_instead
from spectrace.spec.language.infer import Infer
from spectrace.spec.language.names import Procedure
from spectrace.spec.language.resolve import BUILT_IN
from spectrace.spec.language.rules.definitions import check_arity
from spectrace.spec.language.wording import describe, no_method
from spectrace.spec.typed import ir

Running = tuple[Procedure, ...]  # the stack of definitions that are being inlined


class Procedures:
    """Inlines the calls in one action.

    `translate(running, body)` translates a block while the definitions in `running` are inlined.
    """

    def __init__(
        self,
        infer: Infer,
        running: Running,
        translate: Callable[[Running, list[s.Stmt]], tuple[ir.Stmt, ...]],
    ) -> None:
        self.infer = infer
        self.names = infer.names
        self.report = infer.report
        self.running = running
        self.translate = translate

    def run(self, stmt: s.Run, out: list[ir.Stmt]) -> None:
        """Adds the statements of the definition that is called."""
        d = self._find_callee(stmt.call)
        call = stmt.call
        scope = self.infer.scope
        if d is None:
            for a in call.args:
                self.infer.expr(a)
            return
        d.used = True
        self.names.uses.refer(call.name.span, d.decl.name.span)
        if d in self.running:
            cycle = self.running[self.running.index(d) :]
            if not any(x.circular for x in cycle):
                through = (
                    f", through {', '.join(f'`{x.name}`' for x in cycle[1:])}" if cycle[1:] else ""
                )
                text = f"the definition `{d.name}` calls itself{through}"
                self.report.error("E212", text, d.decl.name.span, "a block without recursion")
            for x in cycle:
                x.circular = True
            return
        if not check_arity(
            self.infer,
            call,
            d.name,
            [f"{n.written}: {describe(t)}" for n, t in d.params],
            call.args,
        ):
            return
        args = [
            self.infer.expr_as(a, t, f"`{n.written}` of `{d.name}`")
            for a, (n, t) in zip(call.args, d.params, strict=True)
        ]
        outer = scope.locals
        scope.locals = {}
        warnings = len(self.report.warnings)
        for (name, t), value in zip(d.params, args, strict=True):
            out.append(
                ir.LetStmt(self.infer.declare(name, t, "the parameter").name, value, span=call.span)
            )
        out += self.translate((*self.running, d), d.decl.body)
        scope.locals = outer
        del self.report.warnings[warnings:]  # reported once, at the definition

    def _find_callee(self, call: s.Call) -> Procedure | None:
        """The definition that is called. If there is none, reports an error and returns None."""
        name = call.name.name
        own = self.infer.scope.process
        visible = own.procedures if own else self.names.procedures
        if name in visible:
            return visible[name]
        expected = "a definition with a block, or another statement"
        elsewhere = next((d for d in self.names.all_procedures() if d.name == name), None)
        if elsewhere and own:
            whose = (
                f"belongs to {elsewhere.process.name}"
                if elsewhere.process
                else "is for global actions"
            )
            self.report.error(
                "E421",
                f"`{name}` {whose}",
                call.name.span,
                expected,
                f"declare it inside `process {own.name}`",
            )
        elif elsewhere and elsewhere.process:
            text = f"`{name}` belongs to {elsewhere.process.name}, and this action has no process"
            self.report.error("E421", text, call.name.span, expected)
        elif call.generators or self._is_value(name):
            text = f"`{name}(…)` is a value, and it is unused"
            self.report.error(
                "E421",
                text,
                call.span,
                expected,
                "`x := …` stores a value, `require …` needs it to be true",
            )
        elif name in self.names.messages:
            self.report.error(
                "E421",
                f"`{name}` is a message",
                call.name.span,
                expected,
                write_instead(f"send {name}"),
            )
        elif "." in name and not self.names.imports(name):
            self.report.error(
                "E103",
                "collections have no methods",
                call.name.span,
                None,
                no_method(name.rpartition(".")[2]),
            )
        else:
            self.report.unknown("E203", "definition", call.name, visible, expected)
        return None

    def _is_value(self, name: str) -> bool:
        own = self.infer.scope.process
        return (
            name in BUILT_IN
            or name in self.names.symbols
            or (own is not None and (name in own.defs or name in own.vars))
        )


__all__ = ["Procedures"]
