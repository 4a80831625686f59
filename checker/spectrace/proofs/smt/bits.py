"""Truth values with constant folding: a Bit is a Python bool or a Boolean term of Z3.

Invariant: no term contains a constant, so the value of a closed expression is a Python bool.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterable

import z3

from spectrace.core.interface.runtime import active_meter
from spectrace.proofs.smt import direct, work
from spectrace.proofs.smt.direct import boolean, connect

type Bit = bool | z3.BoolRef


def term(bit: Bit) -> z3.BoolRef:
    """A bit as a Z3 term."""
    return z3.BoolVal(bit) if isinstance(bit, bool) else bit


def is_true_in(model: z3.ModelRef, bit: Bit) -> bool:
    """The value of a bit in a model. Variables that the model leaves open are false."""
    value = (z3.Ast * 1)()
    if not z3.Z3_model_eval(direct.C_CONTEXT, model.model, term(bit).ast, True, value):
        raise z3.Z3Exception("failed to evaluate a term in the model")
    return bool(value[0].value == direct.TRUE_ADDRESS)


def all_of(bits: Iterable[Bit]) -> Bit:
    """Are all true? Stops at the first constant False."""
    terms: dict[int, z3.BoolRef] = {}
    for b in bits:
        if isinstance(b, bool):
            if not b:
                return False
        else:
            terms[b.ast.value] = b
    if len(terms) <= 1:
        return next(iter(terms.values()), True)
    return _connect(z3.Z3_mk_and, terms.values())


def any_of(bits: Iterable[Bit]) -> Bit:
    """Is any true? Stops at the first constant True."""
    terms: dict[int, z3.BoolRef] = {}
    for b in bits:
        if isinstance(b, bool):
            if b:
                return True
        else:
            terms[b.ast.value] = b
    if len(terms) <= 1:
        return next(iter(terms.values()), False)
    return _connect(z3.Z3_mk_or, terms.values())


def _connect(make: Callable[..., z3.Ast], terms: Collection[z3.BoolRef]) -> z3.BoolRef:
    """Builds a conjunction or disjunction, and counts it for `Settings.max_terms`."""
    if meter := active_meter():
        meter.spend(1)
    work.add_work(work.TERM)
    return connect(make, terms)


def negation(a: Bit) -> Bit:
    if isinstance(a, bool):
        return not a
    if direct.operator(a.ast) == z3.Z3_OP_NOT:
        return boolean(z3.Z3_get_app_arg, a.ast, 0)
    return boolean(z3.Z3_mk_not, a.ast)


def both(a: Bit, b: Bit) -> Bit:
    if isinstance(a, bool):  # the common case
        return b if a else False
    return all_of((a, b))


def either(a: Bit, b: Bit) -> Bit:
    if isinstance(a, bool):
        return True if a else b
    return any_of((a, b))


def same(a: Bit, b: Bit) -> Bit:
    """a iff b."""
    if isinstance(a, bool):
        return b if a else negation(b)
    if isinstance(b, bool):
        return a if b else negation(a)
    return True if a.ast.value == b.ast.value else boolean(z3.Z3_mk_eq, a.ast, b.ast)


def if_then_else(c: Bit, a: Bit, b: Bit) -> Bit:
    """a if c else b."""
    if isinstance(c, bool):
        return a if c else b
    if isinstance(a, bool):
        return either(c, b) if a else both(negation(c), b)
    if isinstance(b, bool):
        return either(negation(c), a) if b else both(c, a)
    return a if a.ast.value == b.ast.value else boolean(z3.Z3_mk_ite, c.ast, a.ast, b.ast)


def exactly_one(bits: list[Bit]) -> Bit:
    """Is exactly one of the bits true? This ladder encoding is linear in their number."""
    seen: Bit = False
    no_clash: list[Bit] = []
    for b in bits:
        no_clash.append(negation(both(seen, b)))
        seen = either(seen, b)
    return all_of([seen, *no_clash])
