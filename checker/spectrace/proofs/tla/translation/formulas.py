r"""Writes TLA+ formulas as text of spectrace's typed language, on which `prove` works.

What the inferred types decide is not left to the solver. If `x` has the type `0..3`, then `x < 5`
becomes `true`, and so does most of a TypeOK. Membership is written by the form of the set, which
need not be built: `f \in [S -> T]` becomes a test of the domain and of each value.

A type is a set of disjoint *cases*, such as a record or `Nil` (types.py). Each operand is first
*resolved* (access.py) to a constructor, to a *leaf*, which is a name for text that is translated
already, or to an IF over such terms. `_decide` then writes the formula for each branch, and
`_decide_cases` for each case. If m is a record or Nil, then `m.to = n` is written once for a
record, and is an error for Nil.

An expression that is undefined in TLA+ becomes `ERROR`, which the prover must show is never
evaluated. So does a comparison of different *kinds* of values, such as a number and a string; only
a model value can be compared with anything. A shortcut must not hide an error: the type of `f[k]`
does not say that `k` is a key. So `_is_defined` keeps the evaluation of a term whose value does
not matter.

`Writer` is the last of a chain of classes: access.py, values.py, sets.py and this. It inherits:

    leaf(text, type)        a new leaf, Boolean by default; `leaves` maps each leaf to its text
    split(term, kept)       turns a leaf with several cases into an IF with a leaf for each; the
                            cases that `kept` rejects become undefined
    value(term, type)       the text of a term as a value of that type; `text_of` takes the term's
                            own type. Both raise NoValue if the term is always undefined
    quantify(kind, S, body) the text of `\A` or `\E` over S; `body` maps an element to a term
    assuming(text)          takes a condition as known while the text that it guards is written

Two modules build formulas. `forms` builds TLA+ terms (`equals`, `is_in`, `apply`). `code` builds
text (`all_of`, `any_of`, TRUE, FALSE, ERROR), which is what the methods here return. The order of
conjuncts matters, since an earlier one guards the later ones against errors.

`t` is types.py. A `Type` is a frozenset of cases, so `len(type)` counts these, and `case.type` is
the type with only that case. A *sort* is a constant set of arbitrary size, such as `Node`. A set is
*whole* if it has all values of the type of its elements. The marker ABSENT among the values of a
function means that it is partial, and a *table* is a function that is stored as a set of
(key, value) pairs. A term without `free` names is constant.
"""

from __future__ import annotations

from collections.abc import Callable
from functools import partial

from spectrace.core.interface.tla import FALSE as FALSE_TERM
from spectrace.core.interface.tla import LITERALS, Kind, Term, make, number
from spectrace.proofs.tla.translation import code, forms
from spectrace.proofs.tla.translation import types as t
from spectrace.proofs.tla.translation.access import NoValue
from spectrace.proofs.tla.translation.code import ERROR, FALSE, TRUE, all_of, any_of
from spectrace.proofs.tla.translation.forms import apply, domain, equals, is_in, literal, operator
from spectrace.proofs.tla.translation.inference import list_fields
from spectrace.proofs.tla.translation.sets import SetWriter, is_kept
from spectrace.proofs.tla.translation.types import BOOL, INT, Case, Type

# `Nat \cup {-1}`, as for the ballots of Paxos. It is stored as an option with `none` for -1, so
# that comparisons need only an order, and no arithmetic.
BALLOTS = frozenset([t.MINUS_ONE, t.NAT])
PRODUCTS = (Kind.TUPLE, Kind.RECORD)


class Writer(SetWriter):
    """Writes the expressions of one model."""

    def formula(self, term: Term) -> str:
        with forms.locating(term.location):
            return self._decide(self._write_formula, term)

    def _decide(self, write: Callable[..., str], *terms: Term) -> str:
        """Writes a formula about some terms, by calling `write` with their resolved forms.

        An IF is moved outwards, so `write` never gets one: `(IF c THEN a ELSE b) = d` is written as
        "if c then `a = d` else `b = d`". A branch with an undefined term becomes ERROR.
        """
        resolved = [self.resolve(term) for term in terms]
        if forms.UNDEFINED in resolved:
            return ERROR
        for index, term in enumerate(resolved):
            if term.kind is Kind.IF:
                condition = self.leaves[term.operands[0]]
                decide = partial(self._decide, write, *resolved[:index])
                with self.assuming(condition):
                    then = decide(term.operands[1], *resolved[index + 1 :])
                with self.assuming(code.negate(condition)):
                    otherwise = decide(term.operands[2], *resolved[index + 1 :])
                # The condition need not be written if `then` fails by itself where it is false.
                if otherwise == ERROR and (then == ERROR or self.is_checked(condition, then)):
                    return then
                return code.choose_formula(condition, then, otherwise)
        try:
            return write(*resolved)
        except NoValue:
            return ERROR

    def _decide_cases(self, write: Callable[..., str], term: Term, *others: Term) -> str:
        """Like `_decide`, but `write` is also called separately for each case of the first term."""
        return self._decide(write, self.split(term), *others)

    def _is_defined(self, term: Term) -> str:
        """Writes a formula that is true, but has an error wherever a resolved term has one.

        In the general case that is `e == e`.
        """
        is_name = term in self.leaves or term.kind in LITERALS
        # `bounds.read` succeeds for a linear expression in the constants, such as `N - 1`.
        if is_name or self.types.bounds.read(term):
            return TRUE
        if term.kind in PRODUCTS:
            return all_of(self.equal(part, part) for part in term.operands)
        # `a % b` with a positive b is defined wherever a is an integer.
        if operator(term) == "%" and self.compare(number(0), "<", term.operands[1]) == TRUE:
            return self.member(term.operands[0], forms.call("Int"))
        # `[x \in S |-> e]` is defined wherever `{e : x \in S}` is.
        if term.kind is Kind.FUNCTION:
            term = make(Kind.MAP, *term.operands, data=term.data)
        type = self.type_of(term)
        if t.name_kinds(type) == {"set"}:
            return self.quantify(Kind.FORALL, term, lambda element: equals(element, element))
        # NO_ITEMS is the case `<<>>`. It has no item whose type could matter, so BOOL will do.
        text = self._build_sequence(term, BOOL) if t.NO_ITEMS in type else self.text_of(term)
        # Text without an index, a call or a field is taken to have no error.
        return code.infix("==", text, text) if any(x in text for x in "[(.") else TRUE

    def _write_formula(self, term: Term) -> str:
        operands = term.operands
        match term.kind:
            case Kind.BOOLEAN:
                return code.truth(term.data)
            case Kind.NOT:
                return code.negate(self.formula(operands[0]))
            # `write_steps` writes each conjunct on the assumption that the earlier ones are true.
            # It returns only text here, as it is given no loops.
            case Kind.AND:
                return all_of(x for x in self.write_steps(operands) if isinstance(x, str))
            # Each disjunct is written on the assumption that the earlier ones are false.
            case Kind.OR:
                negations = self.write_steps(map(forms.negation, operands))
                return any_of(code.negate(x) for x in negations if isinstance(x, str))
            case Kind.IMPLIES:
                premise = self.formula(operands[0])
                return (
                    TRUE
                    if premise == FALSE
                    else code.implies(premise, self.formula_after([premise], operands[1]))
                )
            case Kind.EQUIVALENT:
                return code.infix("==", *map(self.formula, operands))
            case Kind.EQUAL:
                return self.equal(*operands)
            case Kind.IN:
                return self.member(*operands)
            case Kind.SUBSETEQ:
                return self._is_subset(*operands)
            case Kind.FORALL | Kind.EXISTS:
                body = partial(forms.body_at, term)
                # The last argument is the bound name as written, from which the new name is made.
                return self.quantify(term.kind, operands[0], body, term.data.data.text)
        if operator(term) in forms.COMPARISONS:
            return self.compare(operands[0], operator(term), operands[1])
        # `quantify` can only enumerate finite sets. So `\A x \in S : TRUE` stands for this test.
        if operator(term) == "IsFiniteSet":
            return self.quantify(Kind.FORALL, operands[0], lambda _: self.leaf(TRUE))
        return self.value(term, BOOL)

    def _is_subset(self, part: Term, whole: Term) -> str:
        return self.quantify(Kind.FORALL, part, lambda element: is_in(element, whole))

    def compare(self, left: Term, sign: str, right: Term) -> str:
        if ">" in sign:
            return self.compare(right, sign.replace(">", "<"), left)
        return self._decide(partial(self._compare, sign), left, right)

    def _compare(self, sign: str, left: Term, right: Term) -> str:
        """Writes `<` or `<=` for resolved terms, or its value if their ranges decide it."""
        terms = (left, right)
        types = [self.type_of(term) for term in terms]
        # `low` is the range of the left side's numbers, and `high` that of the right side's. So
        # `low.high` is the most that the left side can be. None means that a side is never a
        # number.
        low, high = map(self.types.numbers_of, types)
        if low is None or high is None:
            return ERROR
        # A value that may be no number, such as Nil, is compared only in its numeric cases.
        if any(len(type - {t.MINUS_ONE}) > 1 for type in types):
            numbers = [self.split(x, lambda case: self.types.numbers_of(case.type)) for x in terms]
            return self.compare(numbers[0], sign, numbers[1])
        # `is_ordered(a, b, gap)` says that `a + gap <= b` is certain, and a gap of True counts as
        # 1. The first call shows that the comparison is always true, the second that it is always
        # false.
        is_true = self.types.bounds.is_ordered(low.high, high.low, sign == "<")
        if is_true or self.types.bounds.is_ordered(high.high, low.low, sign == "<="):
            return all_of([*map(self._is_defined, terms), code.truth(is_true)])
        if BALLOTS in types and all(self.types.includes(BALLOTS, type) for type in types):
            # `0 <= b` and `-1 < b` only say that b is not -1.
            if (left, sign) in ((number(0), "<="), (number(-1), "<")):
                return code.infix("!=", self.text_of(right), "none")
            return code.infix(sign, *(self.value(term, BALLOTS) for term in terms))  # none is least
        return code.infix(sign, *(self.value(term, INT) for term in terms))

    def equal(self, left: Term, right: Term) -> str:
        if left is right:
            return self._decide(self._is_defined, left)
        return self._decide(self._equal, left, right)

    def _equal(self, left: Term, right: Term) -> str:
        """Writes `=` for resolved terms: case by case, by parts, or as values of a common type."""
        terms = (left, right)
        first, second = map(self.type_of, terms)
        if not first or not second:
            return ERROR
        if left is right:
            return self._is_defined(left)
        joined = self.types.join(first, second)
        # The sides are of one kind, or one of them can only be a model value.
        are_comparable = len(t.name_kinds(joined)) <= 1 or not all(
            map(t.name_kinds, (first, second))
        )
        # With several cases, a plain `==` in the wider type will do if that includes the other.
        # Otherwise a side that has several is split; the slice puts it first, for `_decide_cases`.
        # With one case on each side, the types may rule equality out, or allow a simpler form.
        if len(first) > 1 or len(second) > 1:
            if joined not in (first, second) or not are_comparable:
                return self._decide_cases(self._equal, *terms[:: 1 if len(first) > 1 else -1])
        elif not self.types.may_overlap(*first, *second):
            return all_of([*map(self._is_defined, terms), FALSE]) if are_comparable else ERROR
        elif simpler := self._equal_by_parts(left, right, t.only_case(joined)):
            return simpler
        return code.infix("==", *(self.value(term, joined) for term in terms))

    def _equal_by_parts(self, left: Term, right: Term, joined: Case | None) -> str | None:
        """Writes `=` without building both values, or returns None if there is no simpler form."""
        terms = (left, right)
        match joined:
            case t.Literal():
                return all_of(map(self._is_defined, terms))
            case t.Boolean() if right.kind is Kind.BOOLEAN:
                return self.formula(left if right.data else forms.negation(left))
            # The bounds may decide one or both inequalities between two constants.
            case t.Range() if not left.free and not right.free:
                tests = {self.compare(left, "<=", right), self.compare(right, "<=", left)}
                return all_of(sorted(tests)) if tests & {TRUE, FALSE} else None
            case t.Product(keys) if not all(term in self.leaves for term in terms):
                return all_of(self.equal(*(apply(x, literal(key)) for x in terms)) for key in keys)
            case t.Set() if forms.is_same(right, forms.EMPTY_SET) and left not in self.leaves:
                return self.quantify(Kind.FORALL, left, lambda _: FALSE_TERM)
            case t.Set():
                is_whole = all(map(self.types.is_whole, terms))
                if is_whole and self.type_of(left) == self.type_of(right):
                    return TRUE
                if left.kind is Kind.DOMAIN or left.kind is right.kind is Kind.SET:
                    return all_of([self._is_subset(left, right), self._is_subset(right, left)])
        return None

    def member(self, element: Term, collection: Term) -> str:
        return self._decide(self._member, element, collection)

    def _member(self, element: Term, collection: Term) -> str:
        r"""Writes `\in` for resolved terms.

        The sets that are handled here take an element of any type. For the others,
        `_member_of_form` looks at each case of the element.
        """
        operands = collection.operands
        # A family is a set of quorums, which the translated spec declares under a name.
        if family := self.name_family(collection):
            return self._look_up(element, self.types.element_of(collection), family)
        if element in self.leaves and self._covers(collection, self.type_of(element)):
            return TRUE
        match collection.kind:
            case Kind.SET:
                return any_of(self.equal(element, other) for other in operands)
            case Kind.FILTER | Kind.CAP | Kind.DIFFERENCE:
                tests = [is_in(element, operands[0]), is_kept(collection, element)]
                return all_of(map(self.formula, tests))
            case Kind.MAP if (
                operands[1].kind in PRODUCTS and collection.data in operands[1].operands
            ):
                return self._decide_cases(self._is_image, element, collection)
            case Kind.MAP:
                return self.quantify(Kind.EXISTS, collection, partial(equals, element))
            case Kind.UNION:
                return self.quantify(Kind.EXISTS, operands[0], partial(is_in, element))
            case Kind.DOMAIN:
                return self._is_key(element, operands[0])
            # A resolved term of the kind BOUND is a leaf.
            case Kind.BOUND if isinstance(case := t.only_case(self.type_of(collection)), t.Set):
                return self._look_up(element, case.item, self.leaves[collection])
            case Kind.BOUND if len(self.type_of(collection)) > 1:
                return self.member(element, self.split(collection))
        # A ballot is compared as it is, without a case for -1.
        if operator(collection) == ".." and self.type_of(element) == BALLOTS:
            return self._is_between(element, collection)
        return self._decide_cases(self._member_of_form, element, collection)

    def _is_image(self, element: Term, images: Term) -> str:
        r"""Writes membership in a set of records or tuples that have the bound name as a field.

        In `e \in {[f |-> x] : x \in S}`, x can only be `e.f`. So S may be infinite.
        """
        kinds = t.name_kinds(self.type_of(element))
        if kinds != {"function"}:
            return ERROR if kinds else FALSE
        fields = list_fields(images.operands[1])
        source = apply(element, literal(next(k for k, x in fields.items() if x is images.data)))
        tests = [is_in(source, images.operands[0]), equals(element, forms.body_at(images, source))]
        return all_of([self._has_keys(element, tuple(fields)), *map(self.formula, tests)])

    def _covers(self, collection: Term, type: Type) -> bool:
        """Is it certain that a set has every value of a type?"""
        try:
            return self.types.is_whole(collection) and self.types.includes(
                self.types.element_of(collection), type
            )
        except forms.Untranslatable:  # a set such as STRING has no type
            return False

    def _look_up(self, element: Term, item: Type, collection: str) -> str:
        """Writes membership in a set that is translated already, with elements of type `item`."""
        # Numbers of different ranges need no conversion.
        if all(isinstance(t.only_case(x), t.Range) for x in (self.type_of(element), item)):
            return code.infix("in", self.text_of(element), collection)
        return self._if_fits(element, item, lambda text: code.infix("in", text, collection))

    def _if_fits(self, term: Term, type: Type, test: Callable[[str], str]) -> str:
        """Writes the condition that a term is a value of a type, and passes a test.

        `test` gets the text of the term as a value of that type, and returns the text of a formula.
        """
        fits = TRUE if self.types.includes(type, self.type_of(term)) else self.fits(term, type)
        try:
            return all_of([fits, test(self.value(term, type))])
        except NoValue:
            return all_of([fits, ERROR])

    def _is_key(self, element: Term, function: Term) -> str:
        r"""Writes `element \in DOMAIN function`, where the function is a leaf."""
        (case,) = self.type_of(function)
        assert isinstance(case, t.Function)
        if t.ABSENT not in case.item:
            return self.fits(element, case.key)
        text = self.leaves[function]
        if t.is_table(case):
            return self._if_fits(element, case.key, partial(self.has_entry, text))
        # This is the text that a partial function stores for a missing key, such as `none`.
        absent = self.declared.inject("", t.ABSENT, case.item)
        return self._if_fits(
            element, case.key, lambda key: code.infix("!=", f"{text}[{key}]", absent)
        )

    def _is_between(self, element: Term, interval: Term) -> str:
        # The flags say that an end is excluded: `(a + 1)..b` may come as "above a, and at most b".
        (low, is_above), (high, is_below) = self.types.list_limits(interval)
        above = self.compare(low, "<" if is_above else "<=", element)
        return all_of([above, self.compare(element, "<" if is_below else "<=", high)])

    def _member_of_form(self, element: Term, collection: Term) -> str:
        """Writes membership of a term with one case in a set such as `Nat` or `SUBSET S`."""
        operands = collection.operands
        type = self.type_of(element)
        kinds = t.name_kinds(type)
        if collection.kind is Kind.CUP:
            # A part of another kind than the element comes last. So it is an error only if no other
            # part has the element, and `"a" \in Nat \cup {"a"}` is true.
            tests = [self.member(element, part) for part in operands]
            return any_of(sorted(tests, key=lambda test: test == ERROR))
        if (sort := forms.symbol_name(collection)) in self.types.bounds.sorts:
            return self.fits(element, t.Sort(sort).type)
        # The subject is the form of the set (an operator's name, or else the `Kind` of its term)
        # and the element's kind of value. One case has at most one kind; a model value has none,
        # which gives "". Records, tuples and sequences are of the kind "function".
        match operator(collection) or collection.kind, "".join(kinds):
            case Kind.STRING_SET, "" if isinstance(t.only_case(type), t.Sort):
                raise forms.Untranslatable("the elements of an arbitrary set may be strings or not")
            case ("Int", "number") | (Kind.STRING_SET, "string"):
                return self._is_defined(element)
            case "Nat", "number":
                return self.compare(number(0), "<=", element)
            case "..", "number":
                return self._is_between(element, collection)
            case Kind.POWERSET, "set":
                return self._is_subset(element, operands[0])
            case Kind.FUNCTION_SET, "function":
                has_domain = self.equal(domain(element), operands[0])
                return all_of(
                    [has_domain, self._all_items(element, lambda x: is_in(x, operands[1]))]
                )
            case "BoundedSeq", "function":
                is_sequence = self.member(element, forms.call("Seq", operands[0]))
                is_short = self.compare(forms.call("Len", element), "<=", operands[1])
                return all_of([is_sequence, is_short])
            case "Seq", "function":
                has_domain = self._is_sequence(element)
                return all_of(
                    [has_domain, self._all_items(element, lambda x: is_in(x, operands[0]))]
                )
            case Kind.PRODUCT | Kind.RECORD_SET, "function":
                fields = list_fields(collection)
                items = [is_in(apply(element, literal(key)), x) for key, x in fields.items()]
                has_keys = self._has_keys(element, tuple(fields))
                return all_of([has_keys, *map(self.formula, items)])
        is_set = collection.kind is Kind.STRING_SET or t.name_kinds(self.type_of(collection)) == {
            "set"
        }
        # The element is of another kind than the set's. That is defined only for a model value.
        return FALSE if is_set and type and not kinds else ERROR

    def _has_keys(self, function: Term, keys: tuple[int | str, ...]) -> str:
        """Writes the condition that the domain of a function is exactly `keys`."""
        case = t.only_case(self.type_of(function))
        if isinstance(case, t.Product):
            return code.truth(set(case.keys) == set(keys))
        # `keys` are those of a tuple, which begin at 1, or a record's, which no sequence has.
        if case and t.is_sequence(case):
            return (
                self.equal(forms.call("Len", function), number(len(keys))) if 1 in keys else FALSE
            )
        return self.equal(domain(function), make(Kind.SET, *map(literal, keys)))

    def _is_sequence(self, function: Term) -> str:
        (case,) = self.type_of(function)
        if t.is_sequence(case) or t.is_record(case):
            return all_of([self._is_defined(function), code.truth(t.is_sequence(case))])
        raise forms.Untranslatable(f"a function in {t.describe(case)} is used as a sequence")

    def _all_items(self, function: Term, test: Callable[[Term], Term]) -> str:
        """Writes that all values of a function pass a test, without a loop if their type does."""
        item = self.types.items_of(self.type_of(function))
        if item and self.formula(test(self.leaf(self.new_name("x"), item))) == TRUE:
            return self._is_defined(function)
        return self.quantify(Kind.FORALL, domain(function), lambda key: test(apply(function, key)))

    def fits(self, term: Term, type: Type) -> str:
        """Writes the condition that the value of a term belongs to a type.

        For a term of the type `0..5` and the type `0..3`, that amounts to `term <= 3`.
        """

        def write(term: Term) -> str:
            own = self.type_of(term)
            if self.types.includes(type, own):
                return self._is_defined(term)
            if len(own) > 1:
                return self._decide_cases(write, term)
            if cases := self.list_overlapping(own, type):
                return any_of(self.fits_case(term, case) for case in cases)
            return all_of([self._is_defined(term), FALSE])

        return self._decide(write, term)

    def fits_case(self, term: Term, case: Case) -> str:
        """Writes the condition that a resolved term, whose type has one case, belongs to `case`."""

        # Returns the test that a part fits a type, as a term, which is what `quantify` takes.
        def fit(type: Type) -> Callable[[Term], Term]:
            return lambda part: self.leaf(self.fits(part, type))

        # The case -1 of a ballot is tested as the range `-1..-1`.
        if isinstance(case, t.Literal):
            return (
                self.equal(term, literal(case.value))
                if case != t.MINUS_ONE
                else self.fits_case(term, self.types.numbers_of(case.type) or case)
            )
        if self.types.includes(case.type, self.type_of(term)):
            return TRUE
        match case:
            case t.Range(low, high) if low and high:
                interval = forms.call("..", *map(self.types.bounds.to_term, (low, high)))
                return self._is_between(term, interval)
            case t.Set(item):
                return self.quantify(Kind.FORALL, term, fit(item))
            case t.Seq(item):
                return all_of([self._is_sequence(term), self._all_items(term, fit(item))])
            case t.Product(keys):
                items = [self.fits(apply(term, literal(k)), x) for k, x in case.fields.items()]
                return all_of([self._has_keys(term, keys), *items])
        assert isinstance(case, t.Function)
        tests = [self.fits(domain(term), t.set_of(case.key)), self._all_items(term, fit(case.item))]
        if t.ABSENT not in case.item:
            # A total function must also have every key.
            all_keys = self.leaf(self.declared.type(case.key), t.set_of(case.key))
            tests.append(self._is_subset(all_keys, domain(term)))
        return all_of(tests)
