r"""Normalises the terms of a TLA+ model before they are compiled to machine code.

The code generator then needs fewer rules, and fewer terms are left to Python. For example:

    P => Q               IF P THEN Q ELSE TRUE
    a > b                b < a
    S \cap Nat           {x \in S : x \in Nat}, since `Nat` is lazy: it cannot be listed
    TLCGet("level")      a hidden variable of the state
    TLCEval(e)           e

The results have no source locations, so equal text at different places becomes one term, and
shares its code and its cache. Invariant: the reference evaluator gives a result the value of the
original, since machine code falls back on it with the rewritten term. That includes evaluation
errors, so a rewrite must not drop an operand that may fail.

On the way, the rewriter notes what the model needs from the search, such as the level.

A `Term` has a `kind`, `operands`, and `data` that depends on the kind: the operator's name for
BUILTIN and for EFFECT (a built-in with side effects), the bound name for a quantifier, the
`Function` for a CALL. `free` has the variables and bound names that it depends on. `make` returns
one object for equal terms, so `is` compares them. An ACTION wraps a formula that traces show by
name. NotCompilable leaves the model to the reference evaluator.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Sequence
from functools import cache
from itertools import count

from spectrace.core.engines.native.kernels.heap.sequential_fields import STATISTICS
from spectrace.core.engines.native.tla.analysis import Analysis, list_updates, operator_of
from spectrace.core.engines.native.tla.heap import NotCompilable
from spectrace.core.tla.effects import drop_dead_effects, uses_register
from spectrace.core.tla.semantics import terms
from spectrace.core.tla.semantics.builtins import FACTORIAL_AT, GET_RECENT
from spectrace.core.tla.semantics.evaluator import Evaluator
from spectrace.core.tla.semantics.lost_updates import LostUpdates
from spectrace.core.tla.semantics.terms import (
    FALSE,
    LITERALS,
    TRUE,
    Function,
    Kind,
    Level,
    Term,
    make,
    new_bound,
    sort_terms,
    string,
    substitute,
    walk,
    with_operands,
)

GET = "TLC!TLCGet"
SET = "TLC!TLCSet"
LEVEL = string("level")
EXIT = string("exit")
# These never change during a search, so reading one is no side effect.
_STEADY_REGISTERS = frozenset({"config", "spec", "revision"})
_SEARCH_OPERATORS = frozenset(
    {"TLCExt!Trace", "TLCExt!CounterExample", "Toolbox!_TETrace", "Toolbox!_TEPosition"}
)
# The operators that only return their first argument.
_IDENTITIES = frozenset({"TLC!TLCEval", "TLCExt!TLCNoOp", "TLCExt!TLCCache"})
# The formulas that may branch or assign a variable when they are a part of an action.
_ACTION_FORMS = frozenset({Kind.AND, Kind.OR, Kind.EXISTS, Kind.FORALL, Kind.EQUAL, Kind.IN})
_MIRRORED = {"Naturals!>": "Naturals!<", "Naturals!>=": "Naturals!<="}
_BOOLEAN_FORMS = frozenset({*_ACTION_FORMS, *_MIRRORED.values(), Kind.NOT, Kind.SUBSETEQ})


class Rewriter:
    """Rewrites terms, and notes which facts about the search they need.

    Raises NotCompilable for a fact that this search cannot give, such as `TLCGet("distinct")`.

    level: what replaces `TLCGet("level")`.
    """

    refused = frozenset({*STATISTICS, "stats", "action", "all", "pause"})
    """The registers that the search cannot give."""
    is_stateful = False
    """Does a rewritten term use registers or random values?"""

    def __init__(self, analysis: Analysis, level: Term) -> None:
        self._analysis = analysis
        self._level = level
        self._done: dict[Term, Term] = {}
        self._functions: dict[Function, Function] = {}
        self.uses_level = False
        self.sets_registers = False
        self.may_exit = False
        self.evaluator: Evaluator | None = None
        """If it is set, the effects that a constant switches off are dropped."""
        self.lost_updates = LostUpdates()
        """The terms that have a flag there keep their locations."""

    def rewrite(self, term: Term) -> Term:
        """Returns a term without locations, simplified from its operands upwards."""
        # `TLCGet("stats").generated` is read as `TLCGet("generated")`, without building the record.
        if term.kind is Kind.APPLY and _has_register(term.operands[0], GET, string("stats")):
            key = term.operands[1]
            if key.kind is Kind.STRING and key.data in (*STATISTICS, "duration"):
                term = make(Kind.EFFECT, key, data=GET, location=term.location)
        result = self._done.get(term)
        if result is None and term.kind is Kind.CALL and (call := _delay_default(term)):
            result = self._done[term] = self.rewrite(call)
        if result is None:
            data = self._rewrite_function(term.data) if term.kind is Kind.CALL else term.data
            # The further operands of an ACTION are only the arguments that a trace shows.
            operands = term.operands[:1] if term.kind is Kind.ACTION else term.operands
            location = None if self.lost_updates.find_flag(term) is None else term.location
            plain = make(term.kind, *map(self.rewrite, operands), data=data, location=location)
            if self.evaluator:
                plain = drop_dead_effects(plain, self.evaluator)
            try:
                result = self._done[term] = self._simplify(plain)
            except NotCompilable as error:
                place = f"{term.location.place}: " if term.location else ""
                raise NotCompilable(f"{place}{error}") from None
        return result

    def find_originals(self) -> dict[Term, Term]:
        """For each result, the first term with a location that has led to it."""
        return {new: old for old, new in reversed(self._done.items()) if old.location}

    def number_actions(self, term: Term, numbers: Iterator[int] | None = None) -> Term:
        """Rewrites a next-state relation, and wraps each of its actions in a numbered ACTION.

        The actions are the formulas below the outer disjunctions and existential quantifiers. Their
        `data` counts from 0, in the order of the text.
        """
        numbers = numbers or count()
        if term.kind is Kind.OR:
            return make(Kind.OR, *[self.number_actions(part, numbers) for part in term.operands])
        if term.kind is Kind.EXISTS:
            body = self.number_actions(term.operands[1], numbers)
            return make(Kind.EXISTS, self.rewrite(term.operands[0]), body, data=term.data)
        return make(Kind.ACTION, self.rewrite(term), data=next(numbers))

    def _rewrite_function(self, old: Function) -> Function:
        """Rewrites a recursive operator. It is cached first, since its body refers to it."""
        if old not in self._functions:
            new = Function(old.name, old.parameters, old.free, old.level, old.has_effects)
            self._functions[old] = new
            new.body = self.rewrite(old.body)
        return self._functions[old]

    def _simplify(self, term: Term) -> Term:
        kind = term.kind
        operands = term.operands
        if kind is Kind.ACTION:
            return operands[0]
        if kind is Kind.IMPLIES:
            return make(Kind.IF, operands[0], _as_formula(operands[1]), TRUE)
        if kind in (Kind.CAP, Kind.DIFFERENCE):
            return self._filter_finite_side(term)
        if kind is Kind.EXCEPT and not term.has_effects:
            return _merge_updates(term)
        if kind is Kind.EFFECT:
            self.is_stateful |= uses_register(term) or "!Random" in term.data
            return self._simplify_effect(term)
        if kind is Kind.APPLY and operator_of(operands[0]) == "Combinatorics!factorial":
            return make(Kind.BUILTIN, operands[1], data=FACTORIAL_AT)
        if kind is not Kind.BUILTIN:
            return term
        if term.data in _MIRRORED and term.has_effects:  # swapping would reorder the effects
            opposite = "Naturals!<=" if term.data == "Naturals!>" else "Naturals!<"
            return make(Kind.NOT, make(kind, *operands, data=opposite))
        if term.data in _MIRRORED:
            return make(kind, operands[1], operands[0], data=_MIRRORED[term.data])
        if term.data in _IDENTITIES and not operands[0].has_effects:
            # Inside such an operator, an action only tests a formula. A double negation keeps it
            # from branching or assigning.
            is_formula = operands[0].kind in _ACTION_FORMS
            return make(Kind.NOT, make(Kind.NOT, operands[0])) if is_formula else operands[0]
        if term.data == "TLC!Assert":
            return _simplify_assertion(*operands)
        return term

    def _filter_finite_side(self, term: Term) -> Term:
        """Turns an intersection or difference with a lazy set into a filter of the other set."""
        left, right = term.operands
        is_lazy = self._analysis.is_lazy
        if term.kind is Kind.CAP and is_lazy(left):
            left, right = right, left
        if is_lazy(left) or not is_lazy(right) or term.has_effects:
            return term
        name = new_bound("element")
        condition = make(Kind.IN, name, right)
        if term.kind is Kind.DIFFERENCE:
            condition = make(Kind.NOT, condition)
        filtered = make(Kind.FILTER, left, condition, data=name)
        # The filter evaluates `right` only if `left` has an element, but the original always does,
        # and may fail there. `{} \subseteq right`, which is true, forces that.
        return make(Kind.IF, make(Kind.SUBSETEQ, make(Kind.SET), right), filtered, left)

    def _simplify_effect(self, term: Term) -> Term:
        """Simplifies an operator with side effects, and notes what it needs from the search."""
        if term.data in _SEARCH_OPERATORS:
            raise NotCompilable(f"{term.data} needs the reference search")
        self.sets_registers |= term.data in (SET, "TLCExt!TLCGetAndSet", "_Possible!_Track")
        if term.data not in (GET, SET) or term.operands[0].kind is Kind.NUMBER:
            return term
        register = term.operands[0]
        self.may_exit |= register is EXIT
        # `TLCSet("exit", P)` becomes `IF P THEN TLCSet("exit", TRUE) ELSE TRUE`, so that Python is
        # called only for the exit.
        if _has_register(term, SET, EXIT) and operator_of(term.operands[1]) in _BOOLEAN_FORMS:
            return make(Kind.IF, term.operands[1], with_operands(term, (EXIT, TRUE)), TRUE)
        # For the elapsed time, a value from a moment ago will do (GET_RECENT).
        if _has_register(term, GET, string("duration")):
            return make(Kind.EFFECT, register, data=GET_RECENT)
        if register.kind is not Kind.STRING:
            self.uses_level |= term.data == GET  # a computed key might be "level"
            return term
        if register.data in self.refused or (term.data == SET and register.data in STATISTICS):
            raise NotCompilable(f'the register "{register.data}" needs the reference search')
        if term.data == GET and register is LEVEL:
            self.uses_level = True
            return self._level
        if term.data == GET and register.data in _STEADY_REGISTERS:
            return make(Kind.BUILTIN, register, data=GET)
        return term


def _has_register(term: Term, operator: str, register: Term) -> bool:
    return term.kind is Kind.EFFECT and term.data == operator and term.operands[0] is register


def _as_formula(term: Term) -> Term:
    """Wraps a formula so that it fails if its value is not a Boolean."""
    return term if term.kind is Kind.AND else make(Kind.AND, term)


def _simplify_assertion(condition: Term, message: Term) -> Term:
    """Rewrites `Assert` as an IF, so that its message is built only if the assertion fails.

    TLC evaluates the message of an assertion that holds, too. So the parts of it that may fail are
    still evaluated, as `part = part`.
    """
    tests = [make(Kind.EQUAL, part, part) for part in _list_fallible_parts(message)]
    success = make(Kind.IF, make(Kind.AND, *tests), TRUE, TRUE)
    failure = make(Kind.BUILTIN, FALSE, message, data="TLC!Assert")
    return make(Kind.IF, condition, success, failure)


def _list_fallible_parts(message: Term) -> list[Term]:
    if message.kind in (Kind.TUPLE, Kind.RECORD) or _is_string(message):
        return [part for operand in message.operands for part in _list_fallible_parts(operand)]
    return [] if message.kind in LITERALS else [message]


def _is_string(term: Term) -> bool:
    if operator_of(term) == "Sequences!\\o":
        return all(map(_is_string, term.operands))
    return operator_of(term) in (Kind.STRING, "TLC!ToString")


def _merge_updates(term: Term) -> Term:
    """Lets an EXCEPT with several clauses do without the functions in between.

    Each clause is a term EXCEPT(function, key, value) around the earlier ones, and its `@` is an
    entry of their result. There are two rewrites:

        [f EXCEPT ![k].a = x, ![k].b = y]    becomes [f EXCEPT ![k] = [@ EXCEPT !.a = x, !.b = y]]
        [f EXCEPT ![1] = x, ![2] = @ + 1]    reads f[2] for `@`, as 1 and 2 are distinct literals
    """
    earlier, key, value = term.operands
    if earlier.kind is not Kind.EXCEPT:
        return term
    old = make(Kind.APPLY, earlier, key)  # the `@` of the last clause
    function, earlier_key, earlier_value = earlier.operands
    # The merged term has one flag for a missing key, so both must be in one definition.
    is_near = len({x.location and x.location.definition for x in (term, earlier)}) == 1
    if (
        is_near
        and key is earlier_key
        and value.kind is Kind.EXCEPT
        and list_updates(value)[0] is old
    ):
        merged = replace_part(value, old, earlier_value)
        return _merge_updates(with_operands(earlier, [function, key, merged]))
    function = earlier
    while function.kind is Kind.EXCEPT and _are_distinct(key, function.operands[1]):
        function = function.operands[0]
    value = replace_part(value, old, make(Kind.APPLY, function, key))
    return with_operands(term, [earlier, key, value])


def _are_distinct(left: Term, right: Term) -> bool:
    return left.kind is right.kind and left.kind in LITERALS and left is not right


def replace_part(term: Term, old: Term, new: Term) -> Term:
    """Like `terms.replace_part`, but merges the clauses of an EXCEPT again."""
    return terms.replace_part(
        term, old, new, lambda x: _merge_updates(x) if x.kind is Kind.EXCEPT else x
    )


def _delay_default(call: Term) -> Term | None:
    """Moves an argument that a recursion only passes on and returns into a copy of its body.

    Machine code evaluates all arguments, and TLC only the needed ones. So an undefined default, as
    in `Find(s, key, Head(s))`, would send each call to Python.
    """
    old = call.data
    for i, (parameter, default) in enumerate(zip(old.parameters, call.operands, strict=True)):
        if not (default.operands and default.free) or call.has_effects or call.level > Level.STATE:
            continue
        users = [x for x in walk([old.body]) if parameter in x.operands or x.data is old]
        if all(x.operands[i] is parameter if x.data is old else x.kind is Kind.IF for x in users):
            break
    else:
        return None
    captured = sort_terms(name for name in default.free if name.kind is Kind.BOUND)
    names = [new_bound("captured") for _ in captured]
    reads = old.free | default.free.difference(captured)
    kept = (*old.parameters[:i], *old.parameters[i + 1 :])
    new = Function(old.name, (*kept, *names), reads, max(old.level, default.level))

    def call_copy(operands: Sequence[Term], more: Sequence[Term]) -> Term:
        return make(Kind.CALL, *operands[:i], *operands[i + 1 :], *more, data=new)

    @cache
    def redirect(term: Term) -> Term:
        operands = list(map(redirect, term.operands))
        return call_copy(operands, names) if term.data is old else with_operands(term, operands)

    moved = substitute(default, dict(zip(captured, names, strict=True)))
    new.body = substitute(redirect(old.body), {parameter: moved})
    return call_copy(call.operands, captured)


def find_written(term: Term, origins: dict[Term, Term], originals: dict[Term, Term]) -> Term:
    """Returns the expression from which a compiled term was made, or else the term itself.

    origins: for a term that the code generator made up, the term that it serves.
    originals: for a rewritten term, the term as it was written.
    """
    seen = set()
    while term not in originals and term not in seen:
        seen.add(term)
        term = origins.get(term, term)
    return next((originals[part] for part in walk([term]) if part in originals), term)


def count_uses(uses: Counter[Term], root: Term) -> None:
    """Counts for each term how often it is an operand. Known terms are not entered again."""
    pending = [root]
    while pending:
        term = pending.pop()
        uses[term] += 1
        if uses[term] == 1:
            pending += term.operands
            if term.kind is Kind.CALL:
                pending.append(term.data.body)
