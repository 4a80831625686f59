"""Determines the sizes of an instance, a value for every sort and parameter, and checks them.

A value comes from an override such as `-D Node=3`, else from the `instance` declaration, else from
a parameter's default. Values may depend on one another. They must fit their types and satisfy the
spec's `assume` declarations, and quorums that are declared to meet must intersect at these sizes.

A *sort* is a type of identities, such as `Node`, and its value here is their number. A `Binder`
(binder.py) evaluates expressions and types for given sizes.
"""

from __future__ import annotations

from typing import Any

from spectrace.core.base.errors import AssumptionFails, BindError
from spectrace.core.base.source import Span
from spectrace.core.spec.instantiate.binder import Binder
from spectrace.core.spec.instantiate.quorums import least_quorum_size, member_type
from spectrace.core.spec.semantics.interpreter import render
from spectrace.core.spec.typed import ir, types
from spectrace.core.spec.typed.capacities import has_capacities
from spectrace.core.spec.typed.model import Def, InstanceDecl, Model
from spectrace.core.spec.typed.subtyping import TypeMismatch
from spectrace.core.spec.typed.values import Value


def find_declaration(model: Model, name: str | None) -> InstanceDecl:
    """The declaration of an instance; without a name the first. Raises BindError."""
    # A spec that declares no instance has an empty one that is named "default".
    if name is None or (name == "default" and not model.instances):
        return next(iter(model.instances.values()), InstanceDecl("default"))
    if name not in model.instances:
        import difflib  # slow to import

        near = difflib.get_close_matches(name, model.instances, 1)
        have = ", ".join(model.instances) or "none"
        raise BindError(
            f"no instance `{name}` in {model.source.name}",
            hint=f"did you mean `{near[0]}`?" if near else f"it has: {have}",
        )
    return model.instances[name]


def sizes_of(model: Model, decl: InstanceDecl, overrides: dict[str, Value]) -> dict[str, Value]:
    """The value of every sort and parameter. Raises BindError."""
    sizes: dict[str, Value] = {}
    for name in overrides:
        if name not in model.sorts and name not in model.params:
            raise BindError(
                f"`{name}` is not a sort or parameter of {model.name}",
                hint=f"it has: {', '.join([*model.sorts, *model.params])}",
            )
    declared: dict[str, ir.Expr] = {
        name: p.default for name, p in model.params.items() if p.default is not None
    }
    declared |= decl.sizes
    for name in model.sorts:  # an instance may list the names of a sort's identities instead
        if name not in declared and name not in overrides and name in decl.names:
            sizes[name] = len(decl.names[name])
    sizes |= overrides
    pending = {name: e for name, e in declared.items() if name not in sizes}
    while pending:  # a size may depend on other sizes
        ready = {
            n: e for n, e in pending.items() if used_sizes(e, dict(model.defs)) <= sizes.keys()
        }
        if not ready:
            raise BindError(
                f"the sizes {', '.join(pending)} depend on one another or on one that has no value",
                next(iter(pending.values())).span,
            )
        for name, e in ready.items():
            sizes[name] = Binder(model, sizes).evaluate_constant(e)
            del pending[name]
    for name in (*model.sorts, *model.params):
        if name not in sizes:
            raise BindError(
                f"`{name}` has no value in instance {decl.name}",
                decl.span,
                hint=f"give it one: `{name} = 3`, or `-D {name}=3`",
            )
        _check_size(model, name, sizes[name], None if name in overrides else decl.sizes.get(name))
    binder = Binder(model, sizes)
    for name in model.params:
        _check_range(binder, name, None if name in overrides else decl.sizes.get(name))
    return sizes


def find_declared_sizes(model: Model, decl: InstanceDecl) -> dict[str, Value] | None:
    """Returns the sizes of an instance without overrides, or None if it cannot do without."""
    try:
        return sizes_of(model, decl, {})
    except BindError, TypeMismatch:
        return None


def used_sizes(e: Any, unvisited: dict[str, Def] | None = None) -> set[str]:
    """Returns the parameters and sorts that an expression without free names depends on.

    e: an expression, a type, or a tuple of these. Anything else depends on nothing.
    unvisited: the definitions, to follow calls into. Each is removed when it is visited, so pass a
    copy. If this is given, the sorts in the types of the expression count too.
    """
    if isinstance(e, ir.Param):
        return {e.name}
    if isinstance(e, ir.Size):
        return {e.sort}
    if isinstance(e, types.Sort) and unvisited is not None:
        return {e.name}
    if isinstance(e, ir.Node | types.Type):
        fields = [getattr(e, name) for name in e.__dataclass_fields__ if name != "span"]
        if isinstance(e, ir.Call) and unvisited:
            fields.append(unvisited.pop(e.name, None))
        return used_sizes(tuple(fields), unvisited)
    if isinstance(e, tuple):
        return set().union(*(used_sizes(x, unvisited) for x in e), set())
    return set()


def _check_size(model: Model, name: str, v: Value, given: ir.Expr | None) -> None:
    """Raises BindError unless a value is a size of at least 1, or has the parameter's type.

    `given` is its expression in the instance, which locates the error. It is None for an override
    or a default.
    """
    span = given.span if given else None
    if name in model.sorts:
        if isinstance(v, bool) or not isinstance(v, int) or v < 1:
            raise BindError(f"the sort {name} needs at least 1 identity, not {render(v)}", span)
        return
    t = model.params[name].type
    ok = {types.Int: type(v) is int, types.Bool: type(v) is bool}.get(type(t), isinstance(v, str))
    if isinstance(t, types.Enum):
        ok = v in t.members
    if not ok:
        shown = f'"{v}"' if isinstance(v, str) and not v.isidentifier() else render(v)
        raise BindError(f"{name} is of type {types.show(t)}, and {shown} is not", span)


def _check_range(binder: Binder, name: str, given: ir.Expr | None) -> None:
    """Raises BindError if a parameter is outside its range, which may depend on other sizes."""
    declared = binder.model.params[name].type
    if not isinstance(declared, types.Int) or declared.lo is None or has_capacities(declared):
        return
    t = binder.type(declared)
    v = binder.sizes[name]
    if isinstance(t, types.Int) and not t.lo <= v <= t.hi:
        text = f"{name} must lie in {t.lo}..{t.hi}, and {v} does not"
        raise BindError(text, given.span if given else None)


def check_assumptions(binder: Binder) -> None:
    """Checks each `assume`, and that quorums meet as declared. Raises AssumptionFails."""
    for a in binder.model.assumes:
        if not binder.evaluate_constant(a.expr):
            raise AssumptionFails(f"the assumption does not hold here: {a.text}", a.span)
    for q in binder.model.quorums.values():
        for other in q.meets:
            _check_meeting(binder, q.name, other, q.span)


def _all_quorums(binder: Binder, name: str) -> list[frozenset[Value]]:
    quorums = binder.evaluate_constant(ir.Call(binder.model.defs[name].body.type, name))
    return sorted(quorums, key=lambda s: (len(s), sorted(s)))


def _smallest_quorums(binder: Binder, one: str, other: str) -> list[list[frozenset[Value]]] | None:
    """Returns a smallest quorum of each of two families, with as little overlap as possible.

    If these two intersect, all do. The result is None unless both families are over a large sort
    and depend only on the size of a set (quorums.py).
    """
    first_size = least_quorum_size(binder, one)
    second_size = least_quorum_size(binder, other)
    if first_size is None or second_size is None:
        return None
    identities = list(types.values(binder.type(member_type(binder.model, one))))
    return [[frozenset(identities[:first_size])], [frozenset(identities[::-1][:second_size])]]


def _check_meeting(binder: Binder, one: str, other: str, span: Span | None) -> None:
    # `sets` has two lists: the quorums to test of the family `one`, and those of `other`.
    sets = _smallest_quorums(binder, one, other) or [
        _all_quorums(binder, one),
        _all_quorums(binder, other),
    ]
    for x in sets[0]:
        for y in sets[1]:
            if not x & y:
                raise AssumptionFails(
                    f"quorums are claimed to meet, but {one} {render(x)} and {other} {render(y)} "
                    "do not",
                    span,
                )
