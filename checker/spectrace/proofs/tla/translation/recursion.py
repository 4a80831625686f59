"""Recognises recursive definitions that combine the items of a collection in any order.

`F(S) == IF S = {} THEN 0 ELSE f(x) + F(S \\ {x})`, where x is chosen in S, is a sum whichever x is
chosen. The same holds with `Head` and `Tail`, and for a union, a maximum and a minimum.
"""

from __future__ import annotations

from spectrace.core.interface.tla import TRUE, Kind, Term, make, new_bound, number, substitute, walk
from spectrace.proofs.tla.translation import forms
from spectrace.proofs.tla.translation.forms import call, equals, is_same, operator, replace_part

NO_ITEMS = make(Kind.TUPLE)


def read_fold(term: Term) -> Term | None:
    """The value of a call without recursion, if its function has such a form."""
    function = term.data
    for collection in function.parameters if function.body.kind is Kind.IF else ():
        if value := _read_fold_over(collection, term):
            return substitute(value, dict(zip(function.parameters, term.operands, strict=True)))
    return None


def _read_fold_over(collection: Term, term: Term) -> Term | None:
    function = term.data
    test, base, step = function.body.operands
    key, element, total = map(new_bound, ("x", "element", "total"))
    length = call("Len", collection)
    if is_same(test, equals(collection, forms.EMPTY_SET)):
        keys, item = collection, key
        rest = make(Kind.DIFFERENCE, collection, make(Kind.SET, element))
        firsts = [x for x in walk([step]) if (x.kind, *x.operands) == (Kind.CHOOSE, keys, TRUE)]
    elif any(is_same(test, equals(*x)) for x in [(collection, NO_ITEMS), (length, number(0))]):
        keys, item = call("..", number(1), length), forms.apply(collection, key)
        rest = call("Tail", collection)
        firsts = [call("Head", collection), forms.apply(collection, number(1))]
    else:
        return None
    for first in firsts:
        step = replace_part(step, first, element)
    passed = [rest if name is collection else name for name in function.parameters]
    step = replace_part(step, make(Kind.CALL, *passed, data=function), total)

    # `F[S \in SUBSET D]` tests each argument, and the first includes the others.
    tests = []
    for part in walk([step]):
        if part.kind is Kind.IF and part.operands[0].kind is Kind.IN and part.operands[1] is total:
            argument, domain = part.operands[0].operands
            is_fixed = domain.free.isdisjoint([collection, element, total])
            if is_same(argument, rest) and domain.kind is Kind.POWERSET and is_fixed:
                tests.append(forms.is_in(collection, domain))
                step = replace_part(step, part, total)

    is_recursive = any(part.data is function for part in walk([base, step, *tests]))
    if is_recursive or collection in base.free | step.free:
        return None
    value = combine(substitute(step, {element: item}), total, base, keys, key)
    for test in tests:
        value = value and forms.conditional(test, value)
    return value


def combine(step: Term, total: Term, base: Term, keys: Term, key: Term) -> Term | None:
    """The last `total`, if it is `base` at first, and becomes `step` for each `key` in `keys`."""
    pair = step.operands[-2:]
    if [part for part in pair if total in part.free] != [total] or len(pair) < 2:
        return None
    item = pair[pair[0] is total]
    if operator(step) == "+":
        summed = call("SumFunction", make(Kind.FUNCTION, keys, item, data=key))
        return summed if base is number(0) else call("+", base, summed)
    items = make(Kind.CUP, make(Kind.SET, base), make(Kind.MAP, keys, item, data=key))
    if step.kind is Kind.CUP:
        return make(Kind.UNION, items)
    test = step.operands[0]
    if step.kind is Kind.IF and operator(test) in forms.COMPARISONS:
        for sign, compared in ((">", pair), ("<", pair[::-1])):
            if all(map(is_same, test.operands, compared)):
                return call("Max" if sign in operator(test) else "Min", items)
    return None
