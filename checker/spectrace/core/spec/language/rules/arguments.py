"""The typing rule for the parameters of imported modules.

If `import queue` has the line `room = n + 1`, composition/modules.py replaces each use of `room` in
the module by an `Argument` node, which holds that expression and the declared type. This rule
checks that the expression is constant and fits the type, and returns its typed form (IR).
"""

from __future__ import annotations

from spectrace.core.base.fast_dataclass import replace
from spectrace.core.spec.language import syntax as s
from spectrace.core.spec.language.rules.checker import TypeChecker
from spectrace.core.spec.language.scope import Scope
from spectrace.core.spec.language.wording import describe, fits, value_of_type
from spectrace.core.spec.typed import ir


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
