"""Typing rules for named arguments, default values, and the parameters of imported modules.

If `import queue` has the line `room = n + 1`, composition/modules.py replaces each use of `room` in
the module by an `Argument` node, which holds that expression and the declared type. This rule
checks that the expression is constant and fits the type, and returns its typed form (IR).
"""

from __future__ import annotations

from collections.abc import Sequence
from itertools import takewhile

from spectrace.core.base.fast_dataclass import replace
from spectrace.core.spec.language import syntax as s
from spectrace.core.spec.language.rules.checker import TypeChecker
from spectrace.core.spec.language.scope import Scope
from spectrace.core.spec.language.syntax.trees import with_members
from spectrace.core.spec.language.wording import describe, fits, value_of_type
from spectrace.core.spec.typed import ir
from spectrace.core.spec.typed.types import Type


def order_arguments(
    checker: TypeChecker,
    call: s.Node,
    name: str,
    params: Sequence[tuple[str, Type]],
    fields: list[s.Field] | None,
    args: list[s.Expr],
) -> list[s.Expr] | None:
    """Returns the arguments by position, with the defaults of `fields`; None after an error.

    Without named arguments, the caller reports a wrong number of them.
    """
    by_position = list(takewhile(lambda a: not isinstance(a, s.Keyword), args))
    rest = [param for param, _ in params[len(by_position) :]]
    given: dict[str, s.Expr] = {}
    for a in args[len(by_position) :]:
        if not isinstance(a, s.Keyword):
            text = "an argument without a name follows a named one"
            checker.report.error("E209", text, a.span, "`name = value`")
            return None
        if a.name.name not in dict(params):
            known = [param for param, _ in params]
            checker.report.unknown(
                "E206", "argument", a.name, known, "a name that it declares", name
            )
            return None
        if a.name.name in given or a.name.name not in rest:
            checker.report.error("E209", f"`{a.name.name}` is given twice", a.span, "one value")
            return None
        given[a.name.name] = a.value
    values = {
        f.name.written: s.Default(f.default.span, f.default) for f in fields or [] if f.default
    } | given
    if not (missing := [param for param in rest if param not in values]):
        return [*by_position, *(values[param] for param in rest)]
    if given:
        expected = ", ".join(f"`{param} = …`" for param in missing)
        checker.report.error("E209", f"`{name}` needs more arguments", call.span, expected)
        return None
    return args


def check_default(checker: TypeChecker, e: s.Default) -> ir.Expr:
    """A default sees no variable, and no name that is bound at the call."""
    scope = Scope("constant", what="a default")
    return type(checker)(checker.names, checker.types, scope).expr(e.value)


def check_defaults(checker: TypeChecker, tree: s.File) -> None:
    """Reports the mistakes in defaults, also in those that no call needs."""
    for d in with_members(tree.decls):
        for f in getattr(d, "fields", None) or getattr(d, "params", None) or []:
            if not (isinstance(f, s.Field) and f.default):
                continue
            if isinstance(d, s.ActionDecl):
                text = "an action is taken with every value of a parameter, so it has no default"
                checker.report.error("E209", text, f.default.span)
            else:
                t = checker.types.read(f.type, stored=False)
                checker.expr_as(s.Default(f.default.span, f.default), t, f"`{f.name.written}`")


def check_argument(checker: TypeChecker, e: s.Argument) -> ir.Expr:
    """The value of a parameter: a constant, in the scope of the `import` that gives it."""
    t = checker.types.read(e.type, stored=False)
    # A parameter whose type is a sort, as in `param root: Node`, is constant too. But it is stored
    # as a variable, which a constant scope would refuse to read.
    value = checker.expr(e.value) if _is_identity_parameter(checker, e) else _constant(checker, e)
    if fits(value.type, t):
        return replace(value, span=e.quoted)
    declared = f"`{describe(t)}`"
    text = f"`{e.name}` is of type {declared}, but this is {value_of_type(value.type)}"
    return checker.reject("E503", text, e.value.span, declared)


def _constant(checker: TypeChecker, e: s.Argument) -> ir.Expr:
    """Types the value in a scope that may read no state, except for the identity `self`."""
    outer = checker.scope
    what = f"the module's parameter `{e.name}`"
    scope = Scope("constant", outer.process, self_type=outer.self_type, what=what)
    value = type(checker)(checker.names, checker.types, scope).expr(e.value)
    outer.footprint.uses_self |= scope.footprint.uses_self
    return value


def _is_identity_parameter(checker: TypeChecker, e: s.Expr) -> bool:
    if isinstance(e, s.Argument):
        return _is_identity_parameter(checker, e.value)
    variable = checker.names.vars.get(e.name) if isinstance(e, s.Name) else None
    return variable is not None and variable.decl.kind == "param"
