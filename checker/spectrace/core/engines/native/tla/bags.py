"""Compiles the operators of the TLA+ module Bags to machine code.

A bag is a function from its elements to their numbers of copies, so `a (+) b` is built as the
function on the union of the domains that adds the two counts.

Each *rule* here writes LLVM IR through `code` (emitter.py), and returns the register with the
result: a condition for the rules in TESTS, and the id of an interned value for those in VALUES.
`code.call` emits a call of a precompiled *kernel* (../kernels/heap/). If an operand is no proper
bag, the code raises a *doubt*, which leaves the term to the reference evaluator in Python. That
alone decides whether it is an error.
"""

from __future__ import annotations

from functools import partial

from spectrace.core.engines.native.tla.emitter import Emitter, Rule
from spectrace.core.engines.native.tla.expressions import strict
from spectrace.core.engines.native.tla.library import (
    ONE,
    ZERO,
    build_function,
    filter_keys,
    list_values,
)
from spectrace.core.engines.native.tla.writer import Operand
from spectrace.core.tla.semantics.terms import Kind, Term


def _read_bag(code: Emitter, term: Term) -> Operand:
    """Emits the id of a bag, with a doubt unless it is a function."""
    return list_values(code, term)[0]


def _count(code: Emitter, bag: Operand, element: Operand) -> Operand:
    """Emits the number of copies of an element. Adding 0 raises a doubt if it is no number."""
    return code.call("add", code.call("count_copies", bag, element), ZERO)


def _copies_in(code: Emitter, term: Term) -> Operand:
    return _count(code, _read_bag(code, term.operands[1]), code.value(term.operands[0]))


def _test_in(code: Emitter, term: Term) -> Operand:
    return code.check("less", ZERO, _copies_in(code, term))


def _from_set(code: Emitter, term: Term) -> Operand:
    return build_function(code, code.value(term.operands[0]), lambda _: ONE)


def _combine(code: Emitter, kernel: str, left: Operand, right: Operand, key: Operand) -> Operand:
    """Emits the sum or difference of the numbers of copies of `key` in two bags."""
    return code.call(kernel, _count(code, left, key), _count(code, right, key))


def _read_positive_bag(code: Emitter, term: Term) -> Operand:
    """Emits the id of a bag, with a doubt unless all its counts are positive."""
    bag, size = list_values(code, term)

    def check_count(index: Operand) -> None:
        with code.when(code.negate(code.check("less", ZERO, code.call("item", bag, index)))):
            code.call("doubt")

    code.loop(size, check_count)
    return bag


def _add(code: Emitter, term: Term) -> Operand:
    left, right = (_read_positive_bag(code, operand) for operand in term.operands)
    keys = code.call("union", code.call("domain", left), code.call("domain", right))
    return build_function(code, keys, partial(_combine, code, "add", left, right))


def _subtract(code: Emitter, term: Term) -> Operand:
    """The rule for `a (-) b`, which has the elements of a that keep a positive count."""
    left = _read_bag(code, term.operands[0])
    right, size = list_values(code, term.operands[1])
    # Every count must be a number: adding 0 raises a doubt otherwise, which also ends the loop.
    code.loop(
        size, lambda index: code.negate(code.check("add", code.call("item", right, index), ZERO))
    )
    remaining = partial(_combine, code, "subtract", left, right)
    keys = filter_keys(code, left, lambda key: code.check("less", ZERO, remaining(key)))
    return build_function(code, keys, remaining)


TESTS: dict[Kind | str, Rule] = {"Bags!BagIn": _test_in}

VALUES: dict[Kind | str, Rule] = {
    "Bags!BagToSet": strict("domain"),
    "Bags!SetToBag": _from_set,
    "Bags!CopiesIn": _copies_in,
    "Bags!(+)": _add,
    "Bags!(-)": _subtract,
}
