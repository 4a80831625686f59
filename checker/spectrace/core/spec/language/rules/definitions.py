"""Typing rules for definitions, `def f(a: T) = …`, and their calls.

Definitions may come in any order and need not declare their result type. So the body is typed at
the first call, or by load.py if there is none. Meanwhile the definition is "busy", and a call of a
busy definition is a recursion.

Whether a body may read a variable depends on the caller: a property may read a ghost, and an action
may not. So the reads of the body are recorded as its footprint, and checked at each call
(access.py).

A definition inside a process may depend on `self`, the identity of that process. If it does, its
typed form takes `self` as an extra first parameter. Inside the process one writes `f(a)`, and
outside, as in a property, `f(p, a)`.
"""

from __future__ import annotations

from functools import partial

from spectrace.core.base.fast_dataclass import replace
from spectrace.core.spec.language import syntax as s
from spectrace.core.spec.language.names import Definition
from spectrace.core.spec.language.rules.access import check_reads
from spectrace.core.spec.language.rules.arguments import order_arguments
from spectrace.core.spec.language.rules.checker import TypeChecker
from spectrace.core.spec.language.rules.options import find_present
from spectrace.core.spec.language.scope import Scope
from spectrace.core.spec.language.wording import describe_fields, pluralize, through
from spectrace.core.spec.typed import ir
from spectrace.core.spec.typed.build import keep_errors
from spectrace.core.spec.typed.types import Type


def call_definition(checker: TypeChecker, d: Definition, args: list[s.Expr], e: s.Expr) -> ir.Expr:
    """Types the call `e` of the definition `d`."""
    d.used = True
    at = e.name.span if isinstance(e, s.Call | s.Member) else e.place
    checker.names.uses.refer(at, d.decl.name.span)
    # The caller is the definition whose body is being typed, if there is one.
    d.callers += checker.names.busy[-1:]
    check_definition(checker, d)
    checker.scope.has_unwrapped |= d.has_unwrapped
    inside = checker.scope.process is d.process
    params = list(d.params)
    # Outside its process, a definition takes the identity as its first argument.
    if d.process and d.process.ident is not None and not inside:
        params.insert(0, (s.Ident(e.span, "self"), d.process.ident))
    written = [(name.written, t) for name, t in params]
    ordered = order_arguments(checker, e, d.name, written, d.decl.params, args)
    if ordered is None or not check_arity(checker, e, d.name, describe_params(params), ordered):
        return checker.placeholder(e.span)
    typed_args = [
        checker.expr_as(a, t, f"the argument `{n}` of `{d.name}`")
        for a, (n, t) in zip(ordered, written, strict=True)
    ]
    # `self` is passed only if the body uses it. An identity that is left out is still checked for
    # evaluation errors.
    omitted = []
    if d.process and d.process.ident is not None:
        if inside and d.footprint.uses_self:
            typed_args.insert(0, ir.Local(d.process.ident, "self", span=e.span))
        elif not inside and not d.footprint.uses_self:
            omitted.append(typed_args.pop(0))
    checker.scope.footprint.add(d.footprint, e.span)
    if checker.names.busy and checker.scope.where == "def":
        # In a recursion, the footprint is complete only when the outermost definition is.
        checker.names.busy[0].pending.append(partial(check_reads, checker, d, e.span))
    else:
        check_reads(checker, d, e.span)
    return keep_errors(ir.Call(d.type, d.key, tuple(typed_args), span=e.span), *omitted)


def describe_params(params: list[tuple[s.Ident, Type]]) -> list[str]:
    return describe_fields((name.written, t) for name, t in params)


def check_arity(
    checker: TypeChecker, e: s.Expr, name: str, params: list[str], args: list[s.Expr]
) -> bool:
    """Reports an error and returns False unless there is one argument per parameter."""
    keyword = next((a for a in args if isinstance(a, s.Keyword)), None)
    if keyword:
        checker.report.error(
            "E209",
            f"`{name}` takes its arguments by position",
            keyword.span,
            f"`{checker.text(keyword.value)}`",
        )
        return False
    if len(params) == len(args):
        return True
    if isinstance(e, s.Name):
        checker.report.error(
            "E210", f"`{name}` needs arguments", e.span, f"`{name}({', '.join(params)})`"
        )
        return False
    for a in args:
        # `_` is checked only once the number of arguments is right
        if not (isinstance(a, s.Name) and a.name == "_"):
            checker.expr(a)
    count = pluralize(len(params), "argument")
    checker.report.error(
        "E209",
        f"`{name}` takes {count}, not {len(args)}",
        e.span,
        f"`{name}({', '.join(params)})`",
        "its step can only be -1; a comprehension can skip numbers" if name == "range" else None,
    )
    return False


def check_definition(checker: TypeChecker, d: Definition) -> None:
    """Types the body of a definition, once."""
    if d.state == "busy":
        _record_recursion(checker, d)
    if d.state != "new":
        return
    d.state = "busy"
    checker.names.busy.append(d)
    ident = d.process.ident if d.process else None
    where = "constant" if d.decl.is_constant else "def"
    scope = Scope(where, d.process, self_type=ident, footprint=d.footprint, what=f"`{d.name}`")
    inner = type(checker)(checker.names, checker.types, scope)
    params = [inner.declare(n, t, "the parameter") for n, t in d.params]
    if d.result:
        d.body = inner.expr_as(d.decl.body, d.result, f"the result of `{d.name}`")
    else:
        d.body = inner.orderless(d.decl.body)
    own = [("self", ident)] if ident is not None and d.footprint.uses_self else []
    checker.names.busy.pop()
    d.locals = (*own, *((n.name, n.type) for n in params))
    d.present = find_present(checker.names, d.body)
    d.has_unwrapped = scope.has_unwrapped
    d.state = "done"
    # In a recursion, some callers were finished before all the reads of `d` were known.
    for caller in _find_finished_callers(d)[1:]:
        caller.footprint.add(replace(d.footprint, uses_self=False), caller.decl.name.span)
    while d.pending:
        d.pending.pop(0)()


def _record_recursion(checker: TypeChecker, d: Definition) -> None:
    """Records a recursive call.

    A recursive definition needs parameters and a declared result type.
    """
    cycle = checker.names.busy[checker.names.busy.index(d) :]
    what = f"the definition `{d.name}` calls itself{through(x.name for x in cycle)}"
    if not d.params:
        hint = (
            "the recursion must terminate, as in `def f(n: 0..9): "
            "int = 0 if n == 0 else n + f(n - 1)`"
        )
        checker.report.error(
            "E212",
            f"{what}, always with the same result",
            d.decl.name.span,
            "a definition with parameters",
            hint,
        )
    elif d.result is None:
        params = ", ".join(describe_params(d.params))
        expected = f"the type of its result: `def {d.name}({params}): T = …`"
        checker.report.error("E212", what, d.decl.name.span, expected)
    # The bodies are not finished, so it is not known yet whether they use `self`. Assume it, so
    # that all calls agree on the parameters.
    for member in cycle:
        if member.process is not None and member.process.ident is not None:
            member.footprint.uses_self = True


def _find_finished_callers(d: Definition) -> list[Definition]:
    """`d`, and the definitions with a typed body that call it, perhaps through others."""
    found = [d]
    for x in found:  # a worklist: it grows during the loop
        found += [y for y in dict.fromkeys(x.callers) if y.state == "done" and y not in found]
    return found
