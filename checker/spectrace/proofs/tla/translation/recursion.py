r"""Replaces recursive TLA+ definitions that fold a collection by sums, unions, maxima or minima.

The translation for `prove` has no recursion, but TLA+ needs it even to add up a set:

    F(S) == IF S = {} THEN 0 ELSE LET x == CHOOSE y \in S : TRUE IN f(x) + F(S \ {x})

This is the sum of f over S, whichever x is chosen. The same holds with `Head` and `Tail` of a
sequence, and for a union, a maximum and a minimum. Other recursions may depend on the order.
`read_loop` recognises some of these, which only a bounded check takes.

The ELSE branch is matched by putting a name `element` for the item that is taken, and `total` for
the recursive call on the rest. Here that leaves `f(element) + total`, whose form `combine` tests.
"""

from __future__ import annotations

from spectrace.core.interface.tla import TRUE, Kind, Term, make, new_bound, number, substitute, walk
from spectrace.proofs.tla.translation import forms
from spectrace.proofs.tla.translation.forms import call, equals, is_same, operator, replace_part

NO_ITEMS = make(Kind.TUPLE)


def read_fold(term: Term) -> Term | None:
    """Returns the value of a call as a term without recursion, or None if it is no fold.

    The `data` of the call is the recursive function. Each parameter is tried as the collection.
    """
    function = term.data
    for collection in function.parameters if function.body.kind is Kind.IF else ():
        if value := _read_fold_over(collection, term):
            return substitute(value, dict(zip(function.parameters, term.operands, strict=True)))
    return None


def _read_visit(body: Term, collection: Term, key: Term, element: Term) -> tuple[Term, ...] | None:
    """Reads how a recursion goes through its parameter `collection`: a set, sequence or counter.

    It visits `item` for each `key` in `keys`, and must pass on `rest`. Returns these three, the
    last branch, and the other one with `element` for the item.
    """
    test, base, step = body.operands
    if test.kind is Kind.NOT:
        test, base, step = test.operands[0], step, base
    length = call("Len", collection)
    # `firsts` are the ways to write the item that one call takes.
    if is_same(test, equals(collection, forms.EMPTY_SET)):
        keys, item = collection, key
        rest = make(Kind.DIFFERENCE, collection, make(Kind.SET, element))
        firsts = [x for x in walk([step]) if (x.kind, *x.operands) == (Kind.CHOOSE, keys, TRUE)]
    elif any(is_same(test, equals(*x)) for x in [(collection, NO_ITEMS), (length, number(0))]):
        keys, item = call("..", number(1), length), forms.apply(collection, key)
        rest = call("Tail", collection)
        firsts = [call("Head", collection), forms.apply(collection, number(1))]
    elif (
        operator(test) == "<="
        and test.operands[0] is collection
        and collection not in test.operands[1].free
    ):
        keys, item, base, step = call("..", *test.operands), key, step, base
        rest = call("+", element, number(1))
        firsts = [collection]
    else:
        return None
    for first in firsts:
        step = replace_part(step, first, element)
    return keys, item, rest, base, step


def read_loop(term: Term) -> Term | None:
    r"""Returns a call as a `FoldSet` if it passes on its result so far, as Apalache's folds do.

    An example is `F(t, s) == IF s = <<>> THEN t ELSE F(g(t, Head(s)), Tail(s))`.
    """
    function = term.data
    key, element, so_far = map(new_bound, ("x", "element", "total"))

    def read_inner(part: Term) -> Term:
        """The body of an inner fold may hide a use of the element."""
        is_inner = part.kind is Kind.CALL and all(x.data is not function for x in walk([part]))
        return (read_loop(part) if is_inner else None) or part

    body = forms.rewrite(function.body, read_inner)
    for collection in function.parameters if body.kind is Kind.IF else ():
        if not (visit := _read_visit(body, collection, key, element)):
            continue
        keys, item, rest, total, again = visit
        if again.data is not function or total is collection or total not in function.parameters:
            continue
        passed = dict(zip(function.parameters, again.operands, strict=True))
        step = passed.pop(total)
        if not all(is_same(new, rest if x is collection else x) for x, new in passed.items()):
            continue
        is_recursive = any(part.data is function for part in walk([step, keys]))
        if is_recursive or collection in step.free or total in keys.free:
            continue
        step = make(
            Kind.LAMBDA, substitute(step, {element: item, total: so_far}), data=(key, so_far)
        )
        fold = make(
            Kind.BUILTIN, step, total, keys, data="FiniteSetsExt!FoldSet", location=term.location
        )
        return substitute(fold, dict(zip(function.parameters, term.operands, strict=True)))
    return None


def _read_fold_over(collection: Term, term: Term) -> Term | None:
    """Returns the called function's body as a fold over its parameter `collection`, or None."""
    function = term.data
    key, element, total = map(new_bound, ("x", "element", "total"))
    if not (visit := _read_visit(function.body, collection, key, element)):
        return None
    keys, item, rest, base, step = visit
    passed = [rest if name is collection else name for name in function.parameters]
    step = replace_part(step, make(Kind.CALL, *passed, data=function), total)

    # The recursive function `F[S \in SUBSET D]` tests each argument for membership. Later arguments
    # are subsets of the first, so only the test of that one is kept.
    tests = []
    for part in walk([step]):
        if part.kind is Kind.IF and part.operands[0].kind is Kind.IN and part.operands[1] is total:
            argument, domain = part.operands[0].operands
            is_fixed = domain.free.isdisjoint([collection, element, total])
            if is_same(argument, rest) and domain.kind is Kind.POWERSET and is_fixed:
                tests.append(forms.is_in(collection, domain))
                step = replace_part(step, part, total)

    # It is no fold if another recursive call remains, or another use of the shrinking collection.
    is_recursive = any(part.data is function for part in walk([base, step, keys, *tests]))
    if is_recursive or collection in base.free | step.free:
        return None
    value = combine(substitute(step, {element: item}), total, base, keys, key)
    for test in tests:
        value = value and forms.conditional(test, value)
    return value


def combine(step: Term, total: Term, base: Term, keys: Term, key: Term) -> Term | None:
    """Returns a closed form for the loop `total = base; for key in keys: total = step`.

    Returns None unless `step` adds to `total`, unites with it, or takes the greater or the lesser
    of it and an item, or their conjunction or disjunction.
    """
    # `IF p THEN total + x ELSE total` is a fold over the keys that satisfy p.
    if step.kind is Kind.IF and total in step.operands[1:] and total not in step.operands[0].free:
        test, then, otherwise = step.operands
        test, step = (forms.negation(test), otherwise) if then is total else (test, then)
        if operator(step) == "+":  # it adds 0, since a filter would hide that the keys are a range
            sides = (
                x if x is total else forms.conditional(test, x, number(0)) for x in step.operands
            )
            return combine(call("+", *sides), total, base, keys, key)
        return combine(step, total, base, make(Kind.FILTER, keys, test, data=key), key)
    # The operands of `+` or `\cup`, or the branches of an IF. One must be `total`, and the other,
    # `item`, must not depend on it.
    pair = step.operands[-2:]
    if [part for part in pair if total in part.free] != [total] or len(pair) < 2:
        return None
    item = pair[pair[0] is total]
    if step.kind in (Kind.AND, Kind.OR) and len(step.operands) == 2:
        whole = make(Kind.FORALL if step.kind is Kind.AND else Kind.EXISTS, keys, item, data=key)
        return make(step.kind, *(base if part is total else whole for part in pair))
    if operator(step) == "+":
        summed = call("SumFunction", make(Kind.FUNCTION, keys, item, data=key))
        return summed if base is number(0) else call("+", base, summed)
    items = make(Kind.CUP, make(Kind.SET, base), make(Kind.MAP, keys, item, data=key))
    if step.kind is Kind.CUP:
        return make(Kind.UNION, items)
    test = step.operands[0]
    if step.kind is Kind.IF and operator(test) in forms.COMPARISONS:
        # `IF a > b THEN a ELSE b` is a maximum, and so is `IF b < a THEN a ELSE b`.
        for sign, compared in ((">", pair), ("<", pair[::-1])):
            if all(map(is_same, test.operands, compared)):
                return call("Max" if sign in operator(test) else "Min", items)
    return None
