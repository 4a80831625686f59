"""Type-checks expressions and translates them from the syntax tree to the IR.

Each kind of node has one rule, a function in rules/. After an error a node has the type Unknown,
which is compatible with everything, so one error gives one message.
"""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

from spectrace.core.spec.language import syntax as s
from spectrace.core.spec.language.names import Process
from spectrace.core.spec.language.rules import (
    arguments,
    calls,
    comprehensions,
    functions,
    indexing,
    literals,
    lookup,
    mappings,
    methods,
    operators,
    primes,
    quantifiers,
    queries,
    temporal,
)
from spectrace.core.spec.language.rules.checker import TypeChecker
from spectrace.core.spec.language.rules.operators import COMPARE, resolve_overload
from spectrace.core.spec.language.rules.options import unwrap_if_present
from spectrace.core.spec.language.rules.unordered import is_unordered
from spectrace.core.spec.language.scope import Scope
from spectrace.core.spec.language.typenames import TypeReader
from spectrace.core.spec.typed import ir

# actions/statements.py adds the rule for a block, since statements are a layer above.
RULES: dict[type[s.Expr], Callable[[TypeChecker, Any], ir.Expr]] = {
    s.Name: lookup.check_name,
    s.Argument: arguments.check_argument,
    s.Default: arguments.check_default,
    s.Number: literals.check_number,
    s.Literal: literals.check_literal,
    s.Unary: operators.check_unary,
    s.Binary: operators.check_binary,
    s.Ternary: operators.check_ternary,
    s.Quantified: quantifiers.check_quantifier,
    s.Local: quantifiers.check_local,
    s.Lambda: functions.reject_lambda,
    s.Modal: temporal.reject_temporal,
    s.LeadsTo: temporal.reject_temporal,
    s.With: indexing.check_with,
    s.Member: lookup.check_member,
    s.Index: indexing.check_index,
    s.Slice: indexing.check_slice,
    s.Prime: primes.check_prime,
    s.Keyword: calls.check_keyword,
    s.Call: calls.check_call,
    s.Method: methods.check_method,
    s.TupleOf: literals.check_tuple,
    s.SetOf: literals.check_set,
    s.ListOf: literals.check_list,
    s.Comprehension: comprehensions.check_set_comprehension,
    s.Selection: comprehensions.check_list_comprehension,
    s.Mapping: mappings.check_mapping,
    s.Listing: literals.check_listing,
    s.Sent: queries.check_sent,
    s.Enabled: lambda checker, e: queries.check_enabled(checker, e, e.action),
}


class Infer(TypeChecker):
    """Type-checks the expressions of one scope."""

    def expr(self, e: s.Expr) -> ir.Expr:
        typed = self.orderless(e)
        if not is_unordered(typed.type):
            return typed
        text = "this list is made from a set or dictionary, so it has no order"
        expected = "it after `in`, in a condition, or in `len`, `sum`, `min`, `max` or `sorted`"
        hint = "`{… for …}` is a set, and `choose x in …` tries every element"
        return self.reject("E306", text, e.span, expected, hint)

    def boolean(self, e: s.Expr, what: str) -> ir.Expr:
        if isinstance(e, s.Binary) and e.op in s.CONNECTIVES:
            typed = operators.check_connectives(self, e, is_condition=True)
        elif isinstance(e, s.Ternary):
            typed = operators.check_ternary(self, e, lambda x: self.boolean(x, what))
        else:
            return self.truth(self.orderless(e), e, what)
        self.names.uses.types[e.place] = typed.type
        return self.truth(typed, e, what)

    def orderless(self, e: s.Expr) -> ir.Expr:
        written = RULES[type(e)](self, e)
        typed = unwrap_if_present(written, self.scope.present)
        self.scope.has_unwrapped |= typed is not written
        self.names.uses.types[e.place] = typed.type
        return typed


def make_checker(
    types: TypeReader, where: str, process: Process | None = None, what: str = ""
) -> Infer:
    """A type checker for a new scope. See `Scope` for the arguments."""
    self_type = process.ident if process else None
    return Infer(types.names, types, Scope(where, process, self_type=self_type, what=what))


__all__ = ["COMPARE", "Infer", "make_checker", "resolve_overload"]
