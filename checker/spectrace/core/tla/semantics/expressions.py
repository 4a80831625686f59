r"""Evaluates TLA+ expressions, by translating each term (terms.py) once into a Python closure.

This is the half of the reference evaluator that computes values; actions.py finds next states. A
closure takes an environment, which maps variables (VARIABLE), primed variables (NEXT) and bound
names (BOUND) to their values, and never changes it. A term of some kind is translated by the
method `_translate_<kind>`, unless `_STRICT` has a function for it. `strict` makes a closure that
evaluates all operands, applies a function, and adds the term to any error (closures.py).

Definitions are inlined, so a LET that is used twice would be evaluated twice. A costly term
therefore remembers its results in a memo, by the values of its free names.

Sets such as `SUBSET S` are lazy: they keep their form instead of listing their elements
(sets.py). Before a value goes into another one it is *settled*: a small lazy set is listed.

A term has a `kind`, `operands`, and `data`, whose meaning depends on the kind:

    a binder (`\E`, CHOOSE, ...)   the bound name; the operands are the set and the body
    RECORD, RECORD_SET            the names of the fields, one for each operand
    BUILTIN, EFFECT               the operator's name in the library, such as "Naturals!<"
    LAMBDA                        the bound names of its parameters
    CALL                          the `parameters` and `body` of a definition that is not inlined,
                                  such as a recursive one

Names are terms themselves, and are the keys of an environment. `free` has those that a term reads.
It `has_effects` if it contains an EFFECT, an operator whose value must not be remembered or
computed early. No TLA+ value is None, so None can mean that there is no value.
"""

from __future__ import annotations

import operator
from collections.abc import Callable
from contextlib import suppress
from functools import cached_property, partial
from typing import TYPE_CHECKING, Any

from spectrace.core.tla.semantics import operators, sets
from spectrace.core.tla.semantics.closures import (
    FAILURES,
    Code,
    Environment,
    Test,
    blame_argument,
    conjoin,
    delay,
    locate,
    memoize,
    once,
    strict,
)
from spectrace.core.tla.semantics.comparison import equal, make_set
from spectrace.core.tla.semantics.context import Context
from spectrace.core.tla.semantics.errors import EvaluationError
from spectrace.core.tla.semantics.library import find_implementation
from spectrace.core.tla.semantics.operands import as_number, as_set, as_truth, settle
from spectrace.core.tla.semantics.printing import show_briefly
from spectrace.core.tla.semantics.terms import BINDERS, LITERALS, NAMES, Kind, Term
from spectrace.core.tla.semantics.values import (
    FALSE,
    TRUE,
    Function,
    LazyFunction,
    LazySet,
    ModelValue,
    Value,
    boolean,
    is_set,
    make_function,
)

if TYPE_CHECKING:
    from spectrace.core.tla.semantics.listing import Lister

_MEMO_COST = 24
"""A term with this many operators has a memo. A loop counts as that many."""
_LARGEST_EAGER_FUNCTION = 100_000  # a function with more keys is computed point by point
_LONGEST_SEARCHED_LIST = 16  # in `x \in {a, b, ...}`; a longer set is built first
_PARTLY_DEFINED = "partly defined"  # in an environment: the parameters that can only be applied

_FORMULAS = frozenset(
    {
        *(Kind.NOT, Kind.AND, Kind.OR, Kind.IMPLIES, Kind.EQUIVALENT, Kind.EQUAL, Kind.IN),
        *(Kind.SUBSETEQ, Kind.FORALL, Kind.EXISTS, Kind.ENABLED, Kind.COMPOSE),
    }
)
_LOOPS = BINDERS | {Kind.ENABLED, Kind.COMPOSE}
_NEVER_LAZY = frozenset(
    {
        *(_FORMULAS | LITERALS),
        *(Kind.VARIABLE, Kind.NEXT, Kind.APPLY, Kind.SET, Kind.MAP, Kind.CHOOSE, Kind.TUPLE),
        *(Kind.RECORD, Kind.EXCEPT, Kind.FUNCTION),
    }
)
"""Terms whose value is no lazy set, or one that has been settled before."""
_STRICT: dict[Kind, Callable[..., Any]] = {
    Kind.SUBSETEQ: sets.is_subset,
    Kind.CUP: sets.cup,
    Kind.CAP: sets.cap,
    Kind.DIFFERENCE: sets.difference,
    Kind.POWERSET: sets.PowerSet,
    Kind.FUNCTION_SET: sets.FunctionSet,
    Kind.PRODUCT: lambda *factors: sets.Product(factors),
    Kind.STRING_SET: lambda: sets.STRING,
    Kind.DOMAIN: operators.domain,
}
"""The operators that are functions of the values of all their operands."""

_COMPARISONS = {
    "Naturals!<": operator.lt,
    "Naturals!<=": operator.le,
    "Naturals!>": operator.gt,
    "Naturals!>=": operator.ge,
}
"""Conditions are full of these operators, so they bypass the library's implementations."""


def literal_value(term: Term) -> Value:
    if term.kind is Kind.BOOLEAN:
        return boolean(term.data)
    return ModelValue(term.data) if term.kind is Kind.MODEL_VALUE else term.data


class Expressions:
    """Translates terms to closures, each once.

    The caller picks a translation by what it needs: `value` for any value, `test` for a truth
    value, `item` for a part of another value, and `applied` for a function to apply.
    """

    def __init__(self, context: Context, action_test: Callable[[Term], Test]) -> None:
        r"""Starts with empty caches.

        action_test: translates ENABLED and `\cdot`, which search for states.
        """
        self.context = context
        self.memos: list[dict[Any, Value]] = []
        self._action_test = action_test
        self._values: dict[Term, Code] = {}
        self._tests: dict[Term, Test] = {}
        self._applied: dict[Term, Code] = {}
        self._bodies: dict[tuple[Term, bool], Code] = {}
        self._costs: dict[Term, int] = {}

    def value(self, term: Term) -> Code:
        code = self._values.get(term)
        if code is None:
            if term.kind in _FORMULAS:
                test = self.test(term)
                code = lambda env: TRUE if test(env) else FALSE  # noqa: E731
            else:
                code = self._remember(term, self._translate(term))
            self._values[term] = code
        return code

    def test(self, term: Term) -> Test:
        """Like `value` for a formula, with Python's truth values."""
        test = self._tests.get(term)
        if test is None:
            if term.kind in _FORMULAS:
                test = self._remember(term, self._translate(term))
            elif term.kind is Kind.BUILTIN and term.data in _COMPARISONS:
                test = self._remember(term, self._compare_numbers(term))
            else:
                test = strict(term, as_truth, [self.value(term)])
            self._tests[term] = test
        return test

    def item(self, term: Term) -> Code:
        """Like `value`, but settles the result, which is to be a part of a set or a function."""
        code = self.value(term)
        return code if term.kind in _NEVER_LAZY else strict(term, settle, [code])

    def applied(self, term: Term) -> Code:
        """Like `value`, for a function of which only one point is needed.

        So a recursive `f[i] == [j \\in S |-> ...]` may use `f[i][j - 1]`, as in TLC.
        """
        if not _may_build_function(term):
            return self.value(term)
        code = self._applied.get(term)
        if code is None:
            if term.kind is Kind.IF:
                code = self._conditional(term, self.applied)
            elif term.kind is Kind.CALL:
                code = self._translate_call(term, is_applied=True)
            else:
                code = self._lazy_function(term)
            self._applied[term] = code
        return code

    def _translate(self, term: Term) -> Code:
        kind = term.kind
        if kind in NAMES:
            return operator.itemgetter(term)
        if kind in LITERALS:
            literal = literal_value(term)
            return lambda env: literal
        if kind is Kind.EQUAL:
            return strict(term, self.find_equality(term), list(map(self.value, term.operands)))
        if kind in _STRICT:
            return strict(term, _STRICT[kind], [self.value(part) for part in term.operands])
        if kind in (Kind.ENABLED, Kind.COMPOSE):
            return self._action_test(term)
        # A kind without a method is a temporal operator, which fails when it is evaluated.
        translate = getattr(self, f"_translate_{kind.name.lower()}", self._translate_temporal)
        return translate(term)

    def _remember(self, term: Term, code: Code) -> Code:
        """Adds a memo to the code of a term if the term is constant or costly, and has no effects.

        The cost is the number of its operators. An operand with a memo of its own counts as 3. It
        is summed from `_costs`, so the operands must have been translated before. A term without
        free names needs no table, and `once` keeps its only result.
        """
        # TLCCache asks for its value to be kept, so it is, even if the term has effects.
        if term.data == "TLCExt!TLCCache" and not term.free:
            return once(code)
        if term.has_effects or not (term.operands or term.kind is Kind.BUILTIN):
            return code
        if not term.free:
            return once(code)
        cost = 1 + sum(self._costs.get(part, 0) for part in term.operands)
        if term.kind in _LOOPS or any(part.kind is Kind.LAMBDA for part in term.operands):
            cost = _MEMO_COST
        if cost < _MEMO_COST:
            self._costs[term] = cost
            return code
        self._costs[term] = 3
        return memoize(term.free, code, self.make_memo())

    def make_memo(self) -> dict[Any, Any]:
        """A dict that `Evaluator.forget` empties."""
        self.memos.append({})
        return self.memos[-1]

    # Logic

    def _translate_not(self, term: Term) -> Test:
        test = self.test(term.operands[0])
        return lambda env: not test(env)

    def _translate_and(self, term: Term) -> Test:
        return conjoin([self.test(part) for part in term.operands])

    def _translate_or(self, term: Term) -> Test:
        tests = [self.test(part) for part in term.operands]

        def disjunction(env: Environment) -> bool:
            for test in tests:  # noqa: SIM110 (a generator is slower)
                if test(env):
                    return True
            return False

        return disjunction

    def _translate_implies(self, term: Term) -> Test:
        premise, conclusion = map(self.test, term.operands)
        return lambda env: not premise(env) or conclusion(env)

    def _translate_equivalent(self, term: Term) -> Test:
        left, right = map(self.test, term.operands)
        return lambda env: left(env) == right(env)

    def _compare_numbers(self, term: Term) -> Test:
        left_code, right_code = map(self.value, term.operands)
        compare = _COMPARISONS[term.data]

        def test(env: Environment) -> Any:
            try:
                left = left_code(env)
                right = right_code(env)
                if type(left) is int and type(right) is int:
                    return compare(left, right)
                return compare(as_number(left), as_number(right))
            except FAILURES as error:
                raise locate(error, term) from None

        return test

    def _translate_if(self, term: Term) -> Code:
        return self._conditional(term, self.value)

    def _conditional(self, term: Term, translate: Callable[[Term], Code]) -> Code:
        condition = self.test(term.operands[0])
        then, otherwise = map(translate, term.operands[1:])
        return lambda env: then(env) if condition(env) else otherwise(env)

    def _translate_fail(self, term: Term) -> Code:
        def fail(*values: Value) -> Value:
            raise EvaluationError(" ".join([term.data, *map(show_briefly, values)]))

        return strict(term, fail, [self.value(part) for part in term.operands])

    def _translate_temporal(self, term: Term) -> Code:
        def fail() -> Value:
            raise EvaluationError(
                "a temporal formula has no value in a state or a step",
                "list it under PROPERTY in the configuration",
            )

        return strict(term, fail, [])

    def _translate_action(self, term: Term) -> Code:
        """Translates an ACTION, which only labels its first operand with a name for traces."""
        return self.value(term.operands[0])

    # Binders

    def _binder_set(self, binder: Term) -> Code:
        whole = self.value(binder.operands[0])
        # A function keeps its set as its domain.
        return whole if binder.kind is Kind.FUNCTION else self.narrow(binder, whole)

    def narrow(self, binder: Term, whole: Code, assigned: Kind | None = None) -> Code:
        """Wraps the code for a binder's set, so that a large one lists only its candidates.

        assigned: if the binder is solved as a part of an action, the kind of its variables.
        """

        def narrowed(env: Environment) -> Value:
            base = whole(env)
            if isinstance(base, LazySet) and base.is_finite() and base.max_size() >= sets.LARGE:
                return self._lister.narrow(binder, assigned, base, env)
            return base

        return narrowed

    @cached_property
    def _lister(self) -> Lister:
        from spectrace.core.tla.semantics.listing import Lister  # few models need it

        return Lister(self.context, self.value)

    def _search(self, term: Term, wanted: bool) -> Code:
        """Returns code that finds the first element of a binder's set whose body is `wanted`.

        The code returns None if there is none. Sets are listed least element first, so CHOOSE
        always picks the same one.
        """
        name = term.data
        collection = self._binder_set(term)
        test = self.test(term.operands[1])
        elements = self.context.elements

        def search(env: Environment) -> Value:
            try:
                inner = env.copy()
                for element in elements(collection(env)):
                    inner[name] = element
                    if test(inner) is wanted:
                        return element
            except FAILURES as error:
                raise locate(error, term) from None
            return None

        return search

    def _translate_forall(self, term: Term) -> Test:
        search = self._search(term, False)
        return lambda env: search(env) is None

    def _translate_exists(self, term: Term) -> Test:
        search = self._search(term, True)
        return lambda env: search(env) is not None

    def _translate_choose(self, term: Term) -> Code:
        def require_found(element: Value) -> Value:
            if element is None:
                raise EvaluationError(
                    "no element of the set satisfies the condition of this CHOOSE",
                    "test with `\\E` first that there is one",
                )
            return element

        return strict(term, require_found, [self._search(term, True)])

    def _over_set(self, term: Term, body: Code, build: Callable[[Value, Any], Value]) -> Code:
        """Returns code that calls `build` with a binder's set, and its body as a function.

        That function takes an element. All its calls share one copy of the environment, so one call
        must not run within another; `_lazy_function` is for that case.
        """
        name = term.data
        collection = self._binder_set(term)

        def over_set(env: Environment) -> Value:
            inner = env.copy()

            def body_at(element: Value) -> Value:
                inner[name] = element
                return body(inner)

            try:
                return build(collection(env), body_at)
            except FAILURES as error:
                raise locate(error, term) from None

        return over_set

    def _translate_filter(self, term: Term) -> Code:
        r"""Translates `{x \in S : P}`, which stays lazy if S is lazy."""
        elements = self.context.elements
        lazy_filter = sets.Filter if term.has_effects else sets.CachingFilter

        def build(base: Value, test: Callable[[Value], bool]) -> Value:
            if type(base) is frozenset or not is_set(base):
                return frozenset([element for element in elements(base) if test(element)])

            # A lazy filter tests its elements later, and each test then counts towards the limit on
            # work.
            def metered_test(element: Value) -> bool:
                self.context.spend(1)
                return test(element)

            return lazy_filter(base, metered_test)

        return self._over_set(term, self.test(term.operands[1]), build)

    def _translate_map(self, term: Term) -> Code:
        elements = self.context.elements

        def build(base: Value, image: Callable[[Value], Value]) -> Value:
            return make_set([image(element) for element in elements(base)])

        return self._over_set(term, self.item(term.operands[1]), build)

    def _translate_function(self, term: Term) -> Code:
        elements = self.context.elements

        def build(keys: Value, image: Callable[[Value], Value]) -> Value:
            if sets.is_finite(keys) and sets.max_size(keys) <= _LARGEST_EAGER_FUNCTION:
                return make_function({key: image(key) for key in elements(keys)})
            return LazyFunction(keys, image)

        return self._over_set(term, self.item(term.operands[1]), build)

    def _lazy_function(self, term: Term) -> Code:
        r"""Returns code for `[x \in S |-> e]` that computes a point only when it is applied.

        Each point has its own environment, because it may need another point.
        """
        keys = strict(term, as_set, [self.value(term.operands[0])])
        image = self.item(term.operands[1])

        def build(env: Environment) -> Value:
            outer = env.copy()
            return LazyFunction(keys(env), lambda key: image(outer | {term.data: key}))

        return build

    # Sets and functions

    def _translate_set(self, term: Term) -> Code:
        return strict(term, lambda *items: make_set(items), list(map(self.item, term.operands)))

    def _translate_in(self, term: Term) -> Test:
        r"""Translates `x \in S`. A short written set is searched from left to right.

        TLC does not sort such a set to look into it, so `1 \in {1, "a"}` is true and no error.
        """
        element, collection = term.operands
        items = collection.operands
        if collection.kind is not Kind.SET or len(items) > _LONGEST_SEARCHED_LIST:
            return strict(term, sets.member, [self.value(element), self.value(collection)])
        listed = strict(collection, lambda *values: values, list(map(self.item, items)))
        if not (collection.free or collection.has_effects):
            listed = once(listed)
        return strict(term, _is_listed, [self.value(element), listed])

    def _translate_tuple(self, term: Term) -> Code:
        return strict(term, lambda *items: items, list(map(self.item, term.operands)))

    def _translate_record(self, term: Term) -> Code:
        fields = term.data
        items = list(map(self.item, term.operands))
        return strict(term, lambda *values: Function(zip(fields, values, strict=True)), items)

    def _translate_record_set(self, term: Term) -> Code:
        parts = dict(zip(term.data, term.operands, strict=True))
        fields = sorted(parts, key=self.context.order.rank)
        factors = [self.value(parts[field]) for field in fields]
        return strict(term, lambda *values: sets.RecordSet(fields, values), factors)

    def _translate_union(self, term: Term) -> Code:
        """Translates UNION, if possible without building the set of sets.

        Putting them into a set would expand the lazy ones.
        """
        family = term.operands[0]
        elements = self.context.elements
        if family.kind is Kind.SET:
            parts = list(map(self.value, family.operands))
            return strict(term, lambda *values: sets.union(values), parts)
        if family.kind is Kind.MAP:
            # The family is never translated, so its loop is counted here for the memo of the UNION.
            self._costs[family] = _MEMO_COST
            return self._over_set(
                family,
                self.value(family.operands[1]),
                lambda base, image: sets.union([image(element) for element in elements(base)]),
            )
        return strict(term, lambda value: sets.union(list(elements(value))), [self.value(family)])

    def _translate_apply(self, term: Term) -> Code:
        function_code = self.applied(term.operands[0])
        key_code = self.value(term.operands[1])

        def apply(env: Environment) -> Value:
            try:
                try:
                    function = function_code(env)
                except FAILURES:
                    if (point := self._evaluate_lazily(term, env, is_whole=True)) is None:
                        raise
                    return point
                key = key_code(env)
                if type(function) is Function and key in function:
                    return function[key]
                if type(function) is tuple and type(key) is int and 0 < key <= len(function):
                    return function[key - 1]
                return operators.apply(function, key)
            except FAILURES as error:
                raise locate(error, term) from None

        return apply

    def _evaluate_lazily(self, term: Term, env: Environment, is_whole: bool = False) -> Value:
        r"""Evaluates a term that has failed once more, with lazy functions. None if it fails again.

        TLC builds no function on the left of `[x]`. So `[n \in Node |-> Head(queue[n])]` may be
        undefined for some n, even if it gets there through an argument or a record.

        is_whole: the result must be defined at all points.
        """
        if term.has_effects or (is_whole and term.operands[0].kind is Kind.RECORD):
            return None
        with suppress(*FAILURES):
            value = self._lazy.value(term)(env.get(_PARTLY_DEFINED, {}) | env)
            if is_whole:
                hash(value)  # computes all points, at any depth
            return value
        return None

    @cached_property
    def _lazy(self) -> Expressions:
        lazy = _LazyExpressions(self.context, self._action_test)
        lazy.memos = self.memos
        lazy.test = self.test  # type: ignore[method-assign]  # a condition is never applied
        return lazy

    def find_equality(self, equation: Term) -> Callable[[Value, Value], bool]:
        """Returns `equal`, or a variant that notes a lost update."""
        flag = self.context.model.lost_updates.find_flag(equation)
        if flag is None:
            return equal

        def compare(left: Value, right: Value) -> bool:
            is_equal = equal(left, right)
            flag.value |= not is_equal
            return is_equal

        return compare

    def _translate_except(self, term: Term) -> Code:
        """Translates EXCEPT. For a key outside the domain, the new value is not even evaluated."""
        function_code, key_code = map(self.value, term.operands[:2])
        item = self.item(term.operands[2])
        flag = self.context.model.lost_updates.find_flag(term)

        def replace(env: Environment) -> Value:
            try:
                function = function_code(env)
                key = key_code(env)
                # An empty function counts as a sequence, which would accept only numbers.
                is_empty = type(function) is tuple and not function
                if is_empty or operators.look_up(function, key) is None:
                    if flag is not None:
                        flag.value = 1
                    return function
                return operators.replace(function, key, item(env))
            except FAILURES as error:
                raise locate(error, term) from None

        return replace

    # Calls

    def _translate_builtin(self, term: Term) -> Code:
        implementation = find_implementation(term.data)
        function = implementation.function
        if implementation.needs_context:
            function = partial(function, self.context)
        arguments = []
        for position, operand in enumerate(term.operands):
            # A `delayed` operand is passed as a function that evaluates it. A `stored` one is kept,
            # shown or put into the result, so it is settled.
            if position in implementation.delayed:
                arguments.append(delay(self.value(operand)))
            elif position in implementation.stored:
                arguments.append(self.item(operand))
            else:
                arguments.append(self.value(operand))
        return strict(term, function, arguments)

    _translate_effect = _translate_builtin

    def _translate_lambda(self, term: Term) -> Code:
        names = term.data
        body = self.item(term.operands[0])

        def make_operator(env: Environment) -> Callable[..., Value]:
            def call(*arguments: Value) -> Value:
                inner = env.copy()
                inner.update(zip(names, arguments, strict=True))
                return body(inner)

            return call

        return lambda env: make_operator(env.copy())

    def bind_arguments(self, call: Term) -> Callable[[Environment], tuple[Environment, Any]]:
        """Returns code that gives the environment for a call's body, and its arguments' errors.

        TLC evaluates an argument only when it is needed. Here a parameter whose argument fails has
        no value, and `blame_argument` raises the error if the body reads it.
        """
        arguments = list(zip(call.data.parameters, map(self.value, call.operands), strict=True))

        def bind(env: Environment) -> tuple[Environment, Any]:
            self.context.spend(1)
            inner = env.copy()
            errors = {}
            for parameter, argument in arguments:
                try:
                    inner[parameter] = argument(env)
                except FAILURES as error:
                    errors[parameter] = locate(error, None)
                    inner.pop(parameter, None)
            if errors:
                passed = dict(zip(call.data.parameters, call.operands, strict=True))
                values = {name: self._evaluate_lazily(passed[name], env) for name in errors}
                inner[_PARTLY_DEFINED] = {name: x for name, x in values.items() if x is not None}
            return inner, errors

        return bind

    def _translate_call(self, term: Term, is_applied: bool = False) -> Code:
        """Translates a CALL. With `is_applied`, the body is translated by `applied`, not
        `value`."""
        bind = self.bind_arguments(term)
        body = None

        def call(env: Environment) -> Value:
            nonlocal body
            if body is None:  # translating a recursive body in advance would never end
                body = self._function_body(term.data.body, is_applied)
            inner, errors = bind(env)
            try:
                return body(inner)
            except FAILURES as error:
                raise blame_argument(error, errors, term) from None

        return call

    def _function_body(self, body: Term, is_applied: bool) -> Code:
        """The code of a function's body, with a memo so that each point is computed once."""
        is_applied = is_applied and _may_build_function(body)
        if (body, is_applied) not in self._bodies:
            code = self.applied(body) if is_applied else self.value(body)
            if body.free and not body.has_effects:
                # `is_required` keeps the memo from being bypassed, which could take exponential
                # time.
                code = memoize(body.free, code, self.make_memo(), is_required=True)
            self._bodies[body, is_applied] = code
        return self._bodies[body, is_applied]


class _LazyExpressions(Expressions):
    """Computes a point of a function only when it is needed."""

    _translate_function = Expressions._lazy_function

    def _evaluate_lazily(self, term: Term, env: Environment, is_whole: bool = False) -> Value:
        return None


def _is_listed(value: Value, items: tuple[Value, ...]) -> bool:
    return any(equal(item, value) for item in items)


def _may_build_function(term: Term) -> bool:
    if term.kind is Kind.IF:
        return any(map(_may_build_function, term.operands[1:]))
    return term.kind in (Kind.FUNCTION, Kind.CALL)
