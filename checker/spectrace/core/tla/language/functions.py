r"""The last pass over terms: closes recursive functions, and applies written functions at a point.

Loading inlines the definitions of a TLA+ spec into terms (expand.py). A recursive definition
cannot be inlined, so it stays a `Function` with CALL terms. The body of f in

    \A n \in Node : LET f[i \in Nat] == IF i = 0 THEN x[n] ELSE f[i - 1] IN f[2] > 0

uses n, which is bound outside it. To *close* f is to make n a further parameter, which each call
passes (lambda lifting). After this pass, a call also has the level (constant, state or action) and
the variables of the body. The body contains calls itself, so these are computed as a fixed point.

A *written* function is one of the form `[x \in S |-> e]`. TLC applies it without building it, so S
may be infinite. Its application to a therefore becomes "if a is in S, then e for a, else an
error".
"""

from __future__ import annotations

from typing import NamedTuple

from spectrace.core.tla.language.tlc_order import follow_subset_order
from spectrace.core.tla.semantics import terms
from spectrace.core.tla.semantics.terms import Function, Kind, Level, Term, make


class _Summary(NamedTuple):
    """What a call of a function depends on, besides its arguments."""

    free: frozenset[Term] = frozenset()
    level: Level = Level.CONSTANT
    has_effects: bool = False


class FunctionCloser:
    """Turns the bound names that a function captures into parameters.

    One closer serves all terms of a model, so that they share their closed functions.
    """

    def __init__(self) -> None:
        self._closed: dict[Function, Function] = {}
        self._terms: dict[Term, Term] = {}
        self._seen: set[Term] = set()

    def close(self, root: Term) -> Term:
        functions = self._find_new_functions(root)
        summaries = dict.fromkeys(functions, _Summary())
        # Assume the summaries, rebuild the bodies with them, and repeat until they stay the same.
        while functions:
            self._declare(summaries)
            trial: dict[Term, Term] = {}
            bodies = {old: self._rebuild(old.body, trial, False) for old in functions}
            previous = summaries
            summaries = {
                old: _Summary(body.free.difference(old.parameters), body.level, body.has_effects)
                for old, body in bodies.items()
            }
            if summaries == previous:
                break
        for old in functions:
            self._closed[old].body = self._rebuild(old.body, self._terms, True)
        return self._rebuild(root, self._terms, True)

    def _find_new_functions(self, root: Term) -> list[Function]:
        functions: dict[Function, None] = {}
        pending = [root]
        while pending:
            term = pending.pop()
            if term not in self._seen:
                self._seen.add(term)
                pending += term.operands
                if term.kind is Kind.CALL and term.data not in self._closed:
                    functions[term.data] = None
                    pending.append(term.data.body)
        return list(functions)

    def _declare(self, summaries: dict[Function, _Summary]) -> None:
        """Makes a closed function for each summary, as yet without a body."""
        for old, (free, level, has_effects) in summaries.items():
            captured = terms.sort_terms(name for name in free if name.kind is Kind.BOUND)
            parameters = old.parameters + captured
            reads = free.difference(captured)
            self._closed[old] = Function(old.name, parameters, reads, level, has_effects)

    def _rebuild(self, term: Term, done: dict[Term, Term], is_final: bool) -> Term:
        """Returns the term with calls of the closed functions.

        is_final: is the fixed point reached? Only then are written functions applied.
        """
        if not term.operands and term.kind is not Kind.CALL:
            return term
        if term in done:
            return done[term]
        operands = [self._rebuild(operand, done, is_final) for operand in term.operands]
        if term.kind is Kind.CALL:
            function = self._closed[term.data]
            captured = function.parameters[len(operands) :]
            result = make(Kind.CALL, *operands, *captured, data=function, location=term.location)
        elif term.kind is Kind.ENABLED:
            # primes.py lets an ENABLED bind all next values. Keep those that its action mentions.
            bound = tuple(name for name in term.data if name in operands[0].free)
            result = make(Kind.ENABLED, *operands, data=bound, location=term.location)
        elif is_final and term.kind is Kind.APPLY:
            result = _apply(term, *operands)
        else:
            result = terms.with_operands(term, operands)
            if is_final:
                result = follow_subset_order(result)
        done[term] = result
        return result


def _apply(application: Term, function: Term, argument: Term) -> Term:
    """Returns the term for `function[argument]`.

    As in TLC, a written function is evaluated only at the point where it is applied.
    """
    location = application.location
    if function.kind is not Kind.FUNCTION:
        return terms.with_operands(application, [function, argument])
    domain, body = function.operands
    is_defined = make(Kind.IN, argument, domain, location=location)
    message = "the domain of the function does not contain"
    failure = make(Kind.FAIL, argument, data=message, location=location)
    value = _put_argument(body, function.data, argument, {})
    return make(Kind.IF, is_defined, value, failure, location=location)


def _put_argument(term: Term, name: Term, argument: Term, done: dict[Term, Term]) -> Term:
    """Substitutes an argument. For `f[a, b]`, each component replaces its own name."""
    if name not in term.free:
        return term
    if term is name:
        return argument
    if term not in done:
        operands = [_put_argument(operand, name, argument, done) for operand in term.operands]
        done[term] = _component(term, operands) or terms.with_operands(term, operands)
    return done[term]


def _component(term: Term, operands: list[Term]) -> Term | None:
    """Simplifies `<<a, b>>[1]` to `a` where substitution has made it, and else returns None."""
    if term.kind is not Kind.APPLY or term.operands[0].kind is Kind.TUPLE:
        return None
    sequence, index = operands
    if sequence.kind is not Kind.TUPLE or index.kind is not Kind.NUMBER:
        return None
    if not 1 <= index.data <= len(sequence.operands):
        return None
    component: Term = sequence.operands[index.data - 1]
    return component
