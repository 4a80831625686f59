"""Rewrites uses of large quorums to counting: 31 nodes have a billion majorities, too many to list.

`quorum Majority of Node` declares a *family* of sets of nodes. The members of a sort such as Node
are called identities. When a spec is instantiated with a large sort, `S in Majority` becomes the
family's condition on S. If that condition depends only on the size of the set, and the smallest
quorums have k members, quantifiers are rewritten too:

    exists q: Majority. forall x in q. P(x)     at least k nodes have P
    forall q: Majority. exists x in q. P(x)     fewer than k nodes lack P
    exists q: Majority. exists x in q. P(x)     some node has P
    forall q: Majority. forall x in q. P(x)     all nodes have P

Before that, the quantifier over q is moved inwards, past quantifiers of its own kind and through
`not`, `and`, `or` and `implies`; the IR writes the last three as an `If`. If that does not lead to
a test of the members of q, the expression stays as it is, and lists the quorums.

The quorums of a small sort stay a constant set, in which the engines look a value up at once.
"""

from __future__ import annotations

from itertools import chain, takewhile
from typing import Any

from spectrace.core.base.fast_dataclass import dataclass, replace
from spectrace.core.spec.instantiate.recursion import find_recursive_definitions
from spectrace.core.spec.instantiate.subsets import least_size
from spectrace.core.spec.typed import ir, types
from spectrace.core.spec.typed.build import is_partial, keep_errors
from spectrace.core.spec.typed.model import Model
from spectrace.core.spec.typed.operators.table import FALSE, TRUE, fresh_name
from spectrace.core.spec.typed.traversal import conjuncts, free_names, subst
from spectrace.core.spec.typed.uses import walk_with_definitions

MAX_LISTED_IDENTITIES = 10


def count_quorums(binder: Any, e: ir.Expr) -> ir.Expr:
    """Returns an equivalent of `e` that lists no large family, or else `e` itself.

    It looks only at the top node, since the binder calls it for each one.
    """
    match e:
        case ir.Apply(op="member", args=(members, ir.Call(name=name))):
            family = _large_family(binder, name)
            if family is not None and isinstance(members.type, types.Set):
                test = _test_quorum(family, member_type(binder.model, name))
                return ir.Let(types.BOOL, family.name, members, test, span=e.span)
        case ir.Quant(domain=ir.Call(name=name)):
            # The table needs k >= 1, so a family that contains the empty set is listed too.
            if size := least_quorum_size(binder, name):
                sort = member_type(binder.model, name)
                counter = _Counter(binder.model, e.name, sort, size)
                return counter.rewrite(e.body, e.kind == "exists") or e
    return e


def member_type(model: Model, family: str) -> types.Type:
    """The sort, range or enum whose subsets the quorums of a family are."""
    return model.types[model.quorums[family].sort]


def _test_quorum(family: ir.SetOf, sort: types.Type) -> ir.Expr:
    """The condition of a family for any set, which may have numbers outside its range."""
    if not isinstance(sort, types.Int):
        return family.where
    has_members = ir.Apply(types.BOOL, "subset", (family.body, _everyone(sort)))
    return ir.If(types.BOOL, has_members, family.where, FALSE)


def narrow_quorum_choice(binder: Any, s: ir.Choose, rest: tuple[ir.Stmt, ...]) -> ir.Choose:
    """Restricts the choice of a quorum to the identities that the following `require` allows.

    The result is `choose q in subsets(allowed) where <q is a quorum>`, which a running node
    enumerates lazily. `rest` are the statements after `s`.
    """
    if not isinstance(s.domain, ir.Call):
        return s
    family = _large_family(binder, s.domain.name)
    if family is None:
        return s
    sort = member_type(binder.model, s.domain.name)
    requires = takewhile(lambda statement: isinstance(statement, ir.Require), rest)
    conditions = [s.where, *(r.cond for r in requires if isinstance(r, ir.Require))]
    allowed = _allowed_members(s.name, sort, conditions)
    is_quorum = subst(family.where, {family.name: ir.Local(types.Set(sort), s.name)})
    domain = ir.Apply(s.domain.type, "subsets", (allowed,), span=s.domain.span)
    return replace(s, domain=domain, where=ir.If(types.BOOL, is_quorum, s.where, FALSE))


def _allowed_members(quorum: str, sort: types.Type, conditions: list[ir.Expr]) -> ir.Expr:
    """A set that contains every quorum for which the conditions hold."""
    guards = []  # earlier conjuncts, without which the condition on members may be undefined
    for conjunct in chain.from_iterable(map(conjuncts, conditions)):
        if quorum not in free_names(conjunct):
            guards.append(conjunct)
            continue
        test = _member_test(conjunct, quorum, sort)
        if test is None or test.kind != "forall":
            break
        where = test.body
        for guard in reversed(guards):
            where = ir.If(types.BOOL, guard, where, FALSE)
        member = ir.Local(sort, test.name)
        return ir.SetOf(types.Set(sort), test.name, _everyone(sort), where, member)
    return _everyone(sort)


def least_quorum_size(binder: Any, name: str) -> int | None:
    """The size of the smallest quorums, if the sort is large and only size matters."""
    family = _large_family(binder, name)
    if family is None:
        return None
    sort = binder.type(member_type(binder.model, name))
    condition = binder.expr(family.where, {family.name: types.Set(sort)})
    return least_size(condition, family.name, types.card(sort))


def _large_family(binder: Any, name: str) -> ir.SetOf | None:
    """The definition `{q for q in subsets(Sort) if …}` of a quorum, if its sort is large."""
    if name not in binder.model.quorums:
        return None
    if types.card(binder.type(member_type(binder.model, name))) <= MAX_LISTED_IDENTITIES:
        return None
    match binder.model.defs[name].body:
        case ir.SetOf(domain=ir.Apply(op="subsets"), body=ir.Local()) as family:
            return family
    return None  # the command `weaken` has mutated the definition


def _everyone(sort: types.Type) -> ir.Expr:
    return ir.Apply(types.Set(sort), "all", (), sort)


def _member_test(e: ir.Expr, quorum: str, sort: types.Type) -> ir.Quant | None:
    """`e` as a quantifier over the members of the quorum, if that is its only use of the quorum."""
    match e:
        case ir.Quant(domain=ir.Local(name=name)) if name == quorum:
            return None if quorum in free_names(e.body) else e
        case ir.Apply(op="subset", args=(ir.Local(name=name) as members, superset)):
            if name == quorum and quorum not in free_names(superset):
                member = ir.Local(sort, fresh_name("x"))
                test = ir.Apply(types.BOOL, "member", (member, superset))
                return ir.Quant(types.BOOL, "forall", member.name, members, test, span=e.span)
    return None


@dataclass(frozen=True)
class _Counter:
    """Eliminates a quantifier over quorums whose definition depends only on their size.

    A set of identities contains such a quorum exactly if it is as large as the smallest one.
    """

    model: Model
    quorum: str  # the bound name
    sort: types.Type
    size: int  # of the smallest quorums

    def rewrite(self, e: ir.Expr, exists: bool) -> ir.Expr | None:
        """Returns `exists quorum. e`, or `forall quorum. e` if not `exists`, with no quorum in it.

        Returns None if the quantifier cannot be moved inwards to a test of the quorum's members.
        """
        if not self._is_used_in(e):
            return e  # at least one quorum exists
        if test := _member_test(e, self.quorum, self.sort):
            return self._count(test, exists)
        match e:
            case ir.Quant() if (e.kind == "exists") == exists and not self._is_used_in(e.domain):
                body = self.rewrite(e.body, exists)
                return None if body is None else replace(e, body=body)
            case ir.Apply(op="not", args=(operand,)):
                inner = self.rewrite(operand, not exists)
                return None if inner is None else replace(e, args=(inner,))
            case ir.If():
                return self._rewrite_if(e, exists)
        return None

    def _rewrite_if(self, e: ir.If, exists: bool) -> ir.Expr | None:
        """Moves the quantifier into an `If` that uses the quorum in its condition or its branches.

        Returns None if it is used in both.
        """
        if not self._is_used_in(e.cond):
            then = self.rewrite(e.then, exists)
            orelse = self.rewrite(e.orelse, exists)
            if then is None or orelse is None:
                return None
            return replace(e, then=then, orelse=orelse)
        if self._is_used_in(e.then) or self._is_used_in(e.orelse):
            return None
        if e.orelse == FALSE or e.then == TRUE:  # `and`, `or`
            cond_exists = exists
        elif e.orelse == TRUE:  # `implies` negates its left operand
            cond_exists = not exists
        else:
            return None
        cond = self.rewrite(e.cond, cond_exists)
        if cond is None:
            return None
        result = replace(e, cond=cond)
        if not self._can_fail(e.orelse if cond_exists else e.then):
            return result
        # One quorum is enough to make this branch fail, but `result` takes it only if all do.
        dual = self.rewrite(e.cond, not cond_exists)
        return None if dual is None else keep_errors(result, replace(e, cond=dual))

    def _can_fail(self, e: ir.Expr) -> bool:
        recursive = find_recursive_definitions(self.model.defs)
        return any(
            is_partial(x) or (isinstance(x, ir.Call) and x.name in recursive)
            for x in walk_with_definitions(self.model, e)
        )

    def _count(self, test: ir.Quant, exists: bool) -> ir.Expr:
        """Replaces a quantifier over quorums around `test` by a row of the module's table."""
        if (test.kind == "forall") != exists:  # every identity is a member of some quorum
            return replace(test, domain=_everyone(self.sort))
        # Some quorum has only members with P if enough identities have P. Every quorum has a
        # member with P if too few identities lack P.
        counted = test.body if exists else ir.Apply(types.BOOL, "not", (test.body,))
        one = ir.Const(types.INT, 1)
        count = ir.Fold(types.INT, "sum", test.name, _everyone(self.sort), counted, one)
        size = ir.Const(types.INT, self.size)
        return ir.Apply(types.BOOL, "ge" if exists else "lt", (count, size), span=test.span)

    def _is_used_in(self, e: ir.Expr) -> bool:
        return self.quorum in free_names(e)
