"""Inlines the calls of *procedures*: definitions whose body is a block of statements.

The statement `step_down(t)` becomes a `let` for each parameter, followed by the block, which is
type-checked again at each call and gets fresh names for its locals. So the model has no calls of
statements, and a procedure cannot be recursive.
"""

from __future__ import annotations

from collections.abc import Callable

from spectrace.core.spec.language import syntax as s
from spectrace.core.spec.language.hints import write_instead
from spectrace.core.spec.language.infer import Infer
from spectrace.core.spec.language.names import Procedure
from spectrace.core.spec.language.resolve import BUILT_IN
from spectrace.core.spec.language.rules.arguments import order_arguments
from spectrace.core.spec.language.rules.definitions import check_arity, describe_params
from spectrace.core.spec.language.wording import through
from spectrace.core.spec.typed import ir
from spectrace.core.spec.typed.traversal import Block


def inline_procedure(
    infer: Infer,
    call: s.Call,
    running: list[Procedure],
    translate: Callable[[Procedure], Block],
) -> list[ir.Stmt]:
    """The statements of the definition that is called.

    running: the stack of definitions that are being inlined.
    translate: types the block of a definition in the scope of `infer`.
    """
    d = _find_callee(infer, call)
    if d is None:
        for a in call.args:
            infer.expr(a)
        return []
    d.used = True
    infer.names.uses.refer(call.name.span, d.decl.name.span)
    if d in running:
        _report_recursion(infer, running[running.index(d) :])
        return []
    written = [(name.written, t) for name, t in d.params]
    given = order_arguments(infer, call, d.name, written, d.decl.params, call.args)
    if given is None or not check_arity(infer, call, d.name, describe_params(d.params), given):
        return []
    args = [
        infer.expr_as(a, t, f"`{n.written}` of `{d.name}`")
        for a, (n, t) in zip(given, d.params, strict=True)
    ]
    outer = infer.scope.locals
    infer.scope.locals = {}
    warnings = len(infer.report.warnings)
    out: list[ir.Stmt] = []
    for (name, t), a, value in zip(d.params, given, args, strict=True):
        local = infer.declare(name, t, "the parameter").name
        out.append(ir.LetStmt(local, value, span=call.span))
        if isinstance(a, s.Default):
            infer.names.defaults.add(local)  # in Python, all calls share this object
    running.append(d)
    out += translate(d)
    running.pop()
    infer.scope.locals = outer
    while len(infer.report.warnings) > warnings:  # these are reported once, at the definition
        infer.report.warnings.popitem()
    return out


def _report_recursion(infer: Infer, cycle: list[Procedure]) -> None:
    if not any(d.circular for d in cycle):
        text = f"the definition `{cycle[0].name}` calls itself{through(d.name for d in cycle)}"
        infer.report.error("E212", text, cycle[0].decl.name.span, "a block without recursion")
    for d in cycle:
        d.circular = True


def _find_callee(infer: Infer, call: s.Call) -> Procedure | None:
    """The definition that is called. If there is none, reports an error and returns None."""
    names = infer.names
    report = infer.report
    name = call.name.name
    own = infer.scope.process
    visible = own.procedures if own else names.procedures
    if name in visible:
        return visible[name]
    at = call.name.span
    expected = "a definition with a block, or another statement"
    elsewhere = next((d for d in names.all_procedures() if d.name == name), None)
    owner = elsewhere.process if elsewhere else None
    is_member = own is not None and (name in own.defs or name in own.vars)
    if elsewhere and own:
        text = f"`{name}` belongs to {owner.name}" if owner else f"`{name}` is for global actions"
        report.error("E421", text, at, expected, f"declare it inside `process {own.name}`")
    elif owner:
        text = f"`{name}` belongs to {owner.name}, and this action has no process"
        report.error("E421", text, at, expected)
    elif call.generators or is_member or name in BUILT_IN or name in names.symbols:
        hint = "`x := …` stores a value, `require …` needs it to be true"
        report.error("E421", f"`{name}(…)` is a value, and it is unused", call.span, expected, hint)
    elif name in names.messages:
        report.error("E421", f"`{name}` is a message", at, expected, write_instead(f"send {name}"))
    elif name == "close" and "tcp" in names.networks:
        hint = "`close p` closes the current connection to p, without parentheses"
        report.error("E421", "`close` is a statement", at, expected, hint)
    elif "." in name and not names.imports(name):
        report.method_call(call)
    else:
        report.unknown("E203", "definition", call.name, visible, expected)
    return None
