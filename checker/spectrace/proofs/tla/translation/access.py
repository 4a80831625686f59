r"""Translates the TLA+ expressions that read a value's parts: `f[x]`, `r.a`, `DOMAIN f`, `Len(s)`.

`prove` translates a TLA+ module into text of spectrace's typed language. In TLA+ all these values
are functions, but there they are stored as maps, sequences, tuples or records, so `f[x]` has a
different text for each. A function with infinitely many possible keys is a *table*: a set of (key,
value) pairs. A type is a set of disjoint *cases*, such as a record or `Nil` (types.py). The case
`Product` is a tuple or record, and `Function` a map or table.

A *leaf* is a TLA+ name that stands for text that is translated already, so that terms can be built
around that text. `resolve` turns variables, `f[x]` and `DOMAIN f` into leaves and conditionals. If
m is a record or Nil, then, with leaves in angle brackets,

    m.to   becomes   IF <m != none> THEN <the(m).to> ELSE UNDEFINED

So a simplification that uses the type of a leaf cannot lose the condition under which it is
defined. That matters because the prover must show that no evaluation error occurs. UNDEFINED stands
for such an error, and is the ELSE of `conditional(test, x)`.

Writing all those conditions would bloat the text. One can be left out if it is *known*, because an
enclosing test has established it, or *checked*, because the text fails by itself without it, as
`the(m)` does for `none`. Conditions are compared as texts.

In this file a `Term` is TLA+, which forms.py builds, and a `str` is translated text, which code.py
builds. A *constructor* is a term that builds a value, such as `<<a, b>>` or an EXCEPT. The
operands of the terms that occur here are:

    APPLY      f[x], and r.a          f, x
    EXCEPT     [f EXCEPT ![x] = e]    f, x, e
    FUNCTION   [x \in S |-> e]        S, e
    BUILTIN    Len(f)                 f

`Accessor` is the first of a chain of classes: values.py, sets.py and formulas.py extend it.
"""

from __future__ import annotations

import re
from abc import ABC, abstractmethod
from collections import defaultdict
from collections.abc import Callable, Iterable, Iterator
from contextlib import contextmanager

from spectrace.core.interface.tla import TRUE, Kind, Term, make, new_bound, number, with_operands
from spectrace.proofs.tla.translation import code, forms
from spectrace.proofs.tla.translation import types as t
from spectrace.proofs.tla.translation.declarations import Declarations, Field
from spectrace.proofs.tla.translation.forms import UNDEFINED, apply, call, conditional, literal
from spectrace.proofs.tla.translation.inference import Inference, list_fields
from spectrace.proofs.tla.translation.infinite import GROWING
from spectrace.proofs.tla.translation.types import BOOL, INT, Type

# Text with one of these words may skip the evaluation of a part, and so its error.
LAZY_WORD = re.compile(r"\b(and|or|implies|if|for|forall|exists|lambda)\b")


class NoValue(Exception):
    """The expression has an evaluation error wherever it is evaluated."""


class Accessor(ABC):
    """Resolves terms to leaves and conditionals, and keeps track of the known conditions.

    All methods that write text may raise Untranslatable. `types` gives the types of terms, and
    `declared` the names of the typed language.
    """

    def __init__(self, types: Inference, declared: Declarations) -> None:
        self.types = types
        self.type_of = types.type_of
        self.declared = declared
        self.leaves: dict[Term, str] = {}
        """The text of each leaf."""
        self.sources: list[tuple[str, str, Term]] = []
        """The name of each chosen subset or function, the place of its set, and its term."""
        self._checked_by: dict[str, set[str]] = defaultdict(set)
        """For a condition, expressions that have an error unless it holds."""
        self._facts: frozenset[str] = frozenset([code.TRUE])
        """The conditions that are known where the current text will be evaluated."""
        self.entries: dict[tuple[str, str], str] = {}
        """Maps (table, "e[0]") to "e" if e is the variable of a loop over that table (sets.py).

        That key is then known to be there, and its value is simply `e[1]`.
        """

    @abstractmethod
    def formula(self, term: Term) -> str: ...

    @abstractmethod
    def value(self, term: Term, type: Type) -> str:
        """Writes the term as a value of a type, with an error if it is not one. Raises NoValue."""

    @abstractmethod
    def fits(self, term: Term, type: Type) -> str:
        """The condition that the value is one of the type."""

    @abstractmethod
    def loop_value(self, term: Term) -> str: ...

    def leaf(self, text: str, type: Type = BOOL) -> Term:
        """Returns a term that stands for translated text, or the type's only literal."""
        if isinstance(case := t.only_case(type), t.Literal):
            return literal(case.value)
        name = new_bound(text)
        self.leaves[name] = text
        self.types.names[name] = type
        return name

    def note_choice(self, name: str, chosen: Term, collection: Term) -> None:
        """Adds to `sources`, so that a replay need not list all subsets or functions."""
        is_large = collection.kind in (Kind.POWERSET, Kind.FUNCTION_SET) and collection.location
        if is_large and self.types.element_of(collection) == self.type_of(chosen):
            self.sources.append((name, str(collection.location), chosen))
        elif part := GROWING.get(collection.kind):
            for operand in collection.operands[part]:
                self.note_choice(name, chosen, operand)

    def new_name(self, stem: str) -> str:
        """Returns a name of the typed language that nothing else has, such as `x_12`."""
        return self.declared.name(object(), stem)

    def text_of(self, term: Term) -> str:
        """The term as a value of its own type. Raises NoValue."""
        return self.value(term, self.type_of(term))

    @contextmanager
    def assuming(self, *conditions: object) -> Iterator[None]:
        """Takes conditions as known while text is written that is evaluated only where they hold.

        Arguments that are not text, such as the loops in a list of steps, are skipped.
        """
        outer = self._facts
        self._facts = outer.union(*(code.split("and", x) for x in conditions if isinstance(x, str)))
        try:
            yield
        finally:
            self._facts = outer

    def formula_after(self, conditions: Iterable[object], term: Term) -> str:
        """Writes a formula that is evaluated only where the conditions hold."""
        with self.assuming(*conditions):
            return self.formula(term)

    def is_known(self, condition: str) -> bool:
        return self._facts.issuperset(code.split("and", condition))

    def is_checked(self, condition: str, text: str) -> bool:
        """Does evaluating the text certainly fail unless the condition holds?"""
        if self.is_known(condition):
            return True
        # It does if it contains an expression that checks the condition, and the rest of it has no
        # LAZY_WORD that could skip that expression. So `the(m).to + 1` checks `m != none`, but
        # `ok or the(m).to > 1` does not.
        patterns = (rf"(?<![\w.]){re.escape(part)}(?!\w)" for part in self._checked_by[condition])
        rests = (re.sub(pattern, "", text) for pattern in patterns)
        return any(rest != text and not LAZY_WORD.search(rest) for rest in rests)

    def _guard(self, condition: str, text: str, value: Term) -> Term:
        """Returns `IF condition THEN value ELSE UNDEFINED`, and notes that `text` checks it."""
        self._checked_by[condition].add(text)
        return self.resolve(conditional(self.leaf(condition), value))

    def resolve(self, term: Term) -> Term:
        """Returns an equal term whose outermost variable, access, CHOOSE, `Max` or `Min` is
        translated.

        That is a leaf, UNDEFINED, a constructor, or an IF that tests a leaf. The branches of the IF
        may still need resolving. A term of any other kind, such as `a + b`, is returned as it is.
        """
        # This simplifies `<<a, b>>[1]` to `a`, and likewise for records.
        term = forms.select(term)
        try:
            with forms.locating(term.location):
                return self._resolve(term)
        except NoValue:
            return UNDEFINED

    def _resolve(self, term: Term) -> Term:
        operands = term.operands
        match term.kind:
            case Kind.FAIL:
                return UNDEFINED
            case Kind.VARIABLE | Kind.NEXT:
                name = self.declared.name(make(Kind.VARIABLE, data=term.data), term.data.name)
                return self.leaf(name + "'" * (term.kind is Kind.NEXT), self.type_of(term))
            case Kind.IF:
                condition = self.formula(operands[0])
                if self.is_known(condition) or self.is_known(code.negate(condition)):
                    return self.resolve(operands[1 if self.is_known(condition) else 2])
                return conditional(self.leaf(condition), *operands[1:])
            case Kind.APPLY | Kind.DOMAIN | Kind.EXCEPT:
                return self._resolve_access(term)
            case Kind.CHOOSE:  # TLA+ does not say which candidate it takes
                # The tag of a variant is the only field of whichever record it is.
                if operands[0].kind is Kind.DOMAIN and operands[1] is TRUE:
                    return self._choose_key(operands[0])
                # `only` fails unless there is exactly one, so no choice is assumed.
                return self._pick("only", make(Kind.FILTER, *operands, data=term.data))
            case Kind.BUILTIN if forms.operator(term) in ("Max", "Min"):
                return self._pick(forms.operator(term).lower(), operands[0])
            case Kind.BUILTIN if forms.operator(term) == "Len":
                return self._resolve_access(term)
            case Kind.BUILTIN if forms.operator(term) == forms.LOOP:
                text = self.loop_value(term)
                value = self.leaf(text, self.type_of(term))
                return self._guard(code.infix("==", text, text), text, value)
        return term

    def _choose_key(self, keys: Term) -> Term:
        keys = self.resolve(keys)
        if keys.kind is Kind.IF:
            return conditional(keys.operands[0], *map(self._choose_key, keys.operands[1:]))
        if keys.kind is Kind.SET and len(keys.operands) == 1:
            return self.resolve(keys.operands[0])
        return self._pick("only", keys)

    def _pick(self, function: str, collection: Term) -> Term:
        """Resolves `only`, `max` or `min` of a set, which fails if there is no such element."""
        type = self.types.element_of(collection)
        if function != "only":
            numbers = self.types.numbers_of(type)
            type = self.types.range(numbers.low, numbers.high) if numbers else t.NOTHING
        if not type:
            return UNDEFINED
        text = f"{function}({self.value(collection, t.set_of(type))})"
        # `e == e` is true, but has an error wherever e has one.
        return self._guard(code.infix("==", text, text), text, self.leaf(text, type))

    def split(self, term: Term, kept: Callable[[t.Case], object] = bool) -> Term:
        """Resolves a term, and turns a leaf with several cases into an IF with a leaf for each.

        The cases that `kept` rejects become UNDEFINED. By default all are kept.
        """
        term = self.resolve(term)
        if term not in self.leaves or len(type := self.type_of(term)) == 1:
            return term
        branches = []
        for case in filter(kept, t.list_cases(type)):
            # For the record in "a record or Nil", these are `m != none` and `the(m)`. For a
            # literal, the text is empty, and `leaf` gives the literal itself.
            test, text = self.declared.project(self.leaves[term], case, type)
            # In a union, a value that is no record is stored in a *wrapper*, a record with one
            # field. `the(m)` or the field of a wrapper fails for another case. But a record in a
            # union is read as it is, so its text does not check `m in Record`.
            if text and not (t.is_record(case) and " in " in test):
                self._checked_by[test].add(text)
            branches.append((self.leaf(test), self.leaf(text, case.type)))
        return self.resolve(_chain(branches, is_complete=len(branches) == len(type)))

    def _resolve_access(self, term: Term) -> Term:
        """Resolves `f[x]`, `DOMAIN f`, `Len(f)` or an EXCEPT, by the form and the type of f.

        `whole` is f after resolving, here and in the `_access_` methods. Its cases that are no
        functions in TLA+, such as `Nil`, have become UNDEFINED.
        """
        first, *rest = term.operands
        whole = self.split(first, lambda case: t.name_kinds(case.type) == {"function"})
        # Move the access into the branches.
        if whole.kind is Kind.IF:
            test, *branches = whole.operands
            return conditional(test, *(with_operands(term, [x, *rest]) for x in branches))
        # `[x \in S |-> e][k]` is e at k, if k is in S.
        if whole.kind is Kind.FUNCTION and term.kind is Kind.APPLY:
            is_key = forms.is_in(rest[0], whole.operands[0])
            return self.resolve(conditional(is_key, forms.body_at(whole, rest[0])))
        case = t.only_case(self.type_of(whole))
        if case is None or t.name_kinds(case.type) != {"function"}:
            return UNDEFINED
        if whole.kind in (Kind.TUPLE, Kind.RECORD) or isinstance(case, t.Product):
            return self.resolve(self._access_product(term, self._list_fields(whole)))
        # An update of a map or sequence stays a constructor, which values.py builds.
        if term.kind is Kind.EXCEPT:
            return with_operands(term, [whole, *rest])
        if whole.kind is Kind.EXCEPT:
            return self.resolve(_access_update(term, whole))
        if term.kind is Kind.DOMAIN and whole.kind is Kind.FUNCTION:
            return self.resolve(whole.operands[0])
        if isinstance(case, t.Function):
            return self._access_map(term, whole, case)
        return self._access_sequence(term, whole, self.types.items_of([case]) or BOOL)

    def _list_fields(self, whole: Term) -> dict[int | str, Term]:
        """Returns the parts of a tuple or record, by their position from 1 or their name."""
        if whole not in self.leaves:
            return list_fields(whole)
        (case,) = self.type_of(whole)
        assert isinstance(case, t.Product)
        text = self.leaves[whole]
        return {k: self.leaf(text + self.selector(k, x), x) for k, x in case.fields.items()}

    def selector(self, key: int | str, type: Type) -> str:
        """Writes the suffix that reads a part of a tuple or record, such as `[0]` or `.to_10`."""
        return (
            f"[{key - 1}]" if isinstance(key, int) else f".{self.declared.field(Field(key, type))}"
        )

    def _access_product(self, term: Term, fields: dict[int | str, Term]) -> Term:
        """Applies an access to the fields of a tuple or record. The kind BUILTIN is `Len` here.

        The key need not be constant, so it is compared with that of each field.
        """
        is_record = any(isinstance(key, str) for key in fields)
        if term.kind is Kind.DOMAIN:
            return make(Kind.SET, *map(literal, fields))
        if term.kind is Kind.BUILTIN:
            return UNDEFINED if is_record else number(len(fields))
        key = term.operands[1]
        branches = [(forms.equals(key, literal(name)), old) for name, old in fields.items()]
        if term.kind is Kind.APPLY:
            return _chain(branches, is_complete=False)
        items = [self.resolve(conditional(test, term.operands[2], old)) for test, old in branches]
        return (
            make(Kind.RECORD, *items, data=tuple(fields)) if is_record else make(Kind.TUPLE, *items)
        )

    def _access_sequence(self, term: Term, whole: Term, item: Type) -> Term:
        """Resolves `s[i]`, `DOMAIN s` or `Len(s)` for a sequence with items of the type `item`."""
        text = code.enclose(self.value(whole, t.seq_of(item)))
        length = self.leaf(f"len({text})", INT)
        positions = call("..", number(1), length)
        if term.kind is not Kind.APPLY:
            return positions if term.kind is Kind.DOMAIN else length
        key = term.operands[1]
        cell = f"{text}[{self.position(key)}]"
        return self._guard(self.formula(forms.is_in(key, positions)), cell, self.leaf(cell, item))

    def position(self, index: Term) -> str:
        """Writes a TLA+ index, which counts from 1, for the typed language, which counts from 0."""
        # The index `i + 1` is written as `i`. Equal terms are one object, hence `is`.
        is_successor = forms.operator(index) == "+" and index.operands[1] is number(1)
        text = self.value(index.operands[0] if is_successor else call("-", index, number(1)), INT)
        # A negative literal would count from the end, and not be an error.
        return f"0 + {text}" if re.fullmatch(r"[(\s]*-[()\s\d]+", text) else text

    def _access_map(self, term: Term, whole: Term, case: t.Function) -> Term:
        """Resolves `f[x]`, `DOMAIN f` or `Len(f)` for a function that is a map or a table.

        The value ABSENT marks a key that is not in the domain of a partial function.
        """
        text = self.text_of(whole)
        if term.kind is Kind.DOMAIN:
            return forms.domain(self.leaf(text, case.type))
        if term.kind is Kind.BUILTIN:
            # `Len` is supported only for a total function on some `1..n`, and is then n.
            keys = self.types.numbers_of(case.key)
            if not (keys and keys.high and t.is_sequence(case)):
                raise forms.Untranslatable(
                    f"a function in {t.describe(case)} is used as a sequence"
                )
            return self.types.bounds.to_term(keys.high)
        key = self.resolve(term.operands[1])
        # Move the condition under which the key is defined out of the index.
        if key.kind is Kind.IF and self.resolve(key.operands[2]) is UNDEFINED:
            return conditional(key.operands[0], apply(whole, key.operands[1]))
        if t.is_table(case):
            is_key = forms.is_in(key, forms.domain(self.leaf(text, case.type)))
            return self._access_table(text, self.value(key, case.key), case, self.formula(is_key))
        cell = f"{text}[{self.value(key, case.key)}]"
        item = self.leaf(cell, case.item)
        if t.ABSENT in case.item:
            item = self.split(item, lambda case: case != t.ABSENT)
        return self._guard(self.fits(key, case.key), cell, item)

    def has_entry(self, table: str, key: str, test: str = "") -> str:
        """Writes the condition that a table has a key: `(exists e in table. e[0] == key)`.

        `test` is a suffix for the pair that gives a further condition. `[1]` adds `and e[1]`.
        """
        if (table, key) in self.entries and not test:
            return code.TRUE
        name, matches = self._match_entry(table, key)
        body = code.all_of([matches, name + test]) if test else matches
        return f"(exists {name} in {code.enclose(table)}. {body})"

    def _match_entry(self, table: str, key: str) -> tuple[str, str]:
        """Returns a name for a pair of the table, and the condition that this pair has the key."""
        name = self.declared.name((table, key), "e")  # so that a repeated test is recognised
        return name, code.infix("==", f"{name}[0]", key)

    def _access_table(self, table: str, key: str, case: t.Function, is_key: str) -> Term:
        """Returns `table[key]`, which is defined under the condition `is_key`.

        In general its text is `only({e[1] for e in table if e[0] == key})`.
        """
        item = case.item - {t.ABSENT}
        if entry := self.entries.get((table, key)):
            cell = f"{entry}[1]"
        elif item == BOOL:
            cell = self.has_entry(table, key, "[1]")
        else:  # a key has one value, but the solver need not know that to take a maximum
            pick = "max" if isinstance(t.only_case(item), t.Range) else "only"
            name, matches = self._match_entry(table, key)
            cell = f"{pick}({{{name}[1] for {name} in {code.enclose(table)} if {matches}}})"
        return self.resolve(conditional(self.leaf(is_key), self.leaf(cell, item)))


def _access_update(term: Term, update: Term) -> Term:
    """Reads `[f EXCEPT ![key] = new]`, which changes nothing outside the domain."""
    function, key, new = update.operands
    old = with_operands(term, [function, *term.operands[1:]])
    if term.kind is not Kind.APPLY:
        return old
    argument = term.operands[1]
    tests = [forms.equals(argument, key), forms.is_in(argument, forms.domain(function))]
    return conditional(make(Kind.AND, *tests), new, old)


def _chain(branches: Iterable[tuple[Term, Term]], is_complete: bool) -> Term:
    """Builds nested IFs for the value of the first (test, value) whose test is true.

    If none is, the value is UNDEFINED. `is_complete` promises that one is.
    """
    listed = list(branches)
    result = listed.pop()[1] if is_complete else UNDEFINED
    for test, value in reversed(listed):
        result = conditional(test, value, result)
    return result
