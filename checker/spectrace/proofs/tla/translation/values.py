r"""Writes a TLA+ term as text of the typed language, as a value of the type that its place needs.

`prove` translates a TLA+ module into the typed language of `.spec` files, and proves that. TLA+
has one value `<<1, 2>>`, but the typed language has three: the tuple `(1, 2)`, the sequence
`[1, 2]`, and a map over `1..2`. So a term has no translation by itself, and `value` takes the
wanted type too.

A type is a frozenset of disjoint *cases* (types.py, here `t`): `Node \cup {Nil}` has two, a sort
and a literal. `case.type` is the type with that case alone. Each wanted type has a layout, here an
option whose `none` stands for `Nil` (declarations.py).

A *leaf* is a term that stands for text that is translated already (access.py).
`self.leaf(text, type)` makes one, and `self.leaves` has their texts. `value` first *resolves* its
term, which turns variables and their parts, such as `f[x]`, into leaves and IFs that test a leaf.
Then:

1. If the term is a leaf and both types are stored alike, its text is the result.
2. Otherwise `split` makes a leaf with several cases an IF over them. Each branch of an IF is
   written alone.
3. A term of one case is tested against the cases of the wanted type that it may overlap. It is
   built as the first that it fits, and its parts are written in the same way.

Invariant: the text has the value of the term, or else an evaluation error. A term that does not
fit is thus never stored as some other value, and the prover has to show that the error cannot
occur. For example, a `Node \cup {Nil}` called x becomes `the(x)` where a `Node` is wanted, which
fails for `none`. Where the error is certain, there is no text, and `NoValue` is raised.
"""

from __future__ import annotations

from abc import abstractmethod
from collections.abc import Callable
from functools import partial

from spectrace.core.interface.tla import Kind, Term, make, number, substitute
from spectrace.proofs.tla.translation import code, forms
from spectrace.proofs.tla.translation import types as t
from spectrace.proofs.tla.translation.access import Accessor, NoValue
from spectrace.proofs.tla.translation.declarations import Variant, layout_of
from spectrace.proofs.tla.translation.forms import apply, call, domain, is_in, literal, operator
from spectrace.proofs.tla.translation.types import INT, Case, Type

ARITHMETIC = {"+": "+", "-": "-", "*": "*", "\\div": "//", "%": "%"}


class ValueWriter(Accessor):
    """Writes values. Subclasses supply sets, sums and formulas.

    All results of type `str` are text of the typed language, also conditions: `formula(term)` is
    the text of a Boolean term, and `fits(term, type)` that of the test whether a term is of a type.
    The module `code` puts texts together, and `forms` builds TLA+ terms. `self.types` infers types,
    and `self.declared` writes their names and declarations.
    """

    @abstractmethod
    def fits_case(self, term: Term, case: Case) -> str:
        """Writes the test whether a resolved term, whose one case may overlap `case`, is of it."""

    @abstractmethod
    def set_value(self, term: Term, item: Type) -> str: ...

    @abstractmethod
    def sum_value(self, function: Term) -> str: ...

    def value(self, term: Term, type: Type) -> str:
        """Writes a term as a value of `type`, by the steps at the top of this file."""
        with forms.locating(term.location):
            term = self.resolve(term)
            if term in self.leaves and self.is_stored_as(self.type_of(term), type):
                return self.leaves[term]
            term = self.split(term, lambda case: self.list_overlapping(case.type, type))
            if term.kind is not Kind.IF:
                return self._convert(term, self.list_overlapping(self.type_of(term), type), type)
            test, *branches = term.operands
            return self._choose(
                self.leaves[test], *(partial(self.value, x, type) for x in branches)
            )

    def list_overlapping(self, own: Type, type: Type) -> list[Case]:
        """Returns the cases of `type` that may share a value with `own`."""
        if own <= type:
            return t.list_cases(own)
        return [
            x for x in t.list_cases(type) if any(self.types.may_overlap(x, case) for case in own)
        ]

    def is_stored_as(self, own: Type, type: Type) -> bool:
        """Can text of the type `own` be used as it is where the typed language expects `type`?"""
        if own == type:
            return True
        # These are the literals that `none` stands for in each type, or None if it is no option.
        none = layout_of(type).none
        own_none = layout_of(own).none
        # In `Nat \cup {-1}`, -1 is stored as `none`. A range stores it as a number, so only text
        # of the type `Nat` needs no conversion.
        if none == t.MINUS_ONE:
            return own == t.NAT.type == type - {none}
        # The language converts a value to an option, unless it may be what `none` stands for.
        if none and own_none in (None, none):
            return self.is_stored_as(own - {none}, type - {none}) and not (
                own_none is None and self.list_overlapping(own, none.type)
            )
        # It also converts between ranges, even within a set or sequence, and fails if it cannot.
        match t.only_case(own), t.only_case(type):
            case t.Range(), t.Range():
                return True
            case (t.Set(first), t.Set(second)) | (t.Seq(first), t.Seq(second)):
                return all(isinstance(t.only_case(item), t.Range) for item in (first, second))
        return False

    def _choose(self, condition: str, then: Callable[[], str], otherwise: Callable[[], str]) -> str:
        """Writes an `if`. The branches are functions that write their text, or raise NoValue.

        If one branch has no value, the result is the other one, made to fail where the first would
        have been taken. If neither has, NoValue is passed on.
        """
        if condition in (code.TRUE, code.FALSE):
            return then() if condition == code.TRUE else otherwise()
        # `assuming` is used as a decorator: each branch is written with its condition known.
        then = self.assuming(condition)(then)
        otherwise = self.assuming(code.negate(condition))(otherwise)
        try:
            first = then()
        except NoValue:
            return self.require(code.negate(condition), otherwise())
        try:
            return code.choose(condition, first, otherwise())
        except NoValue:
            return self.require(condition, first)

    def require(self, condition: str, text: str) -> str:
        """Wraps the text of a value so that it is an error unless a condition holds.

        The result is `if condition or ERROR then text else text`, where evaluating ERROR always
        fails. The text stays as it is if the condition is known here, or if it fails by itself
        without it.
        """
        if self.is_checked(condition, text):
            return text
        return code.choose(code.any_of([condition, code.ERROR]), text, text)

    def _convert(self, term: Term, cases: list[Case], type: Type) -> str:
        """Writes a term as a value of `type`, by a chain of `if`s that finds the first case it
        fits.

        `_build` writes it as a value of that case alone, and `inject` wraps this as `type` stores
        it. The last case needs no test if building it fails anyway for a term that does not fit.
        """
        if not cases:
            raise NoValue
        case, *others = cases
        is_checked_later = not others and _have_same_form(t.only_case(self.type_of(term)), case)
        return self._choose(
            code.TRUE if is_checked_later else self.fits_case(term, case),
            lambda: self.declared.inject(self._build(term, case), case, type),
            lambda: self._convert(term, others, type),
        )

    def _build(self, term: Term, case: Case) -> str:
        """The text of a term as a value of one case, which it is taken to fit."""
        if term in self.leaves and self.is_stored_as(self.type_of(term), case.type):
            return self.leaves[term]
        match case:
            case t.Boolean():
                return self.formula(term)
            case t.Range():
                return self._build_number(term)
            case t.Set(item):
                return self.set_value(term, item)
            case t.Seq(item):
                return self._build_sequence(term, item)
            case t.Function():
                return self._build_map(term, case)
            case t.Product():
                return self._build_product(term, case)
        # A literal needs no text, as `inject` writes it.
        return ""

    def _build_product(self, term: Term, case: t.Product) -> str:
        """Writes a tuple or a record from its components, each of which is `term[key]`."""
        items = {key: apply(term, literal(key)) for key in case.keys}
        if case.is_tuple:
            return f"({', '.join(map(self.value, items.values(), case.items))})"
        # The fields that remain in `items` are tags: constant, and so tested but not stored.
        stored = [self.value(items.pop(x.key or ""), x.type) for x in Variant(case.type).fields]
        has_tags = code.all_of(self.fits(tag, case.fields[key]) for key, tag in items.items())
        return self.require(has_tags, f"{self.declared.record(case.type)}({', '.join(stored)})")

    def _build_number(self, term: Term) -> str:
        # A term that is linear in the constants, such as `N - 1`, is written like a range's bound.
        if bound := self.types.bounds.read(term):
            return self.declared.bound(bound)
        name = operator(term)
        if name == "SumFunction":
            return self.sum_value(term.operands[0])
        if name == "Cardinality":
            item = self.types.element_of(term.operands[0]) or t.BOOL
            return f"len({self.value(term.operands[0], t.set_of(item))})"
        operands = [self.value(operand, INT) for operand in term.operands]
        if name == "-.":  # the unary minus
            return code.infix("-", "0", *operands)
        text = code.infix(ARITHMETIC[name], *operands)
        # TLA+ defines these only for a positive divisor.
        if name in ("%", "\\div"):
            return self.require(self.formula(call(">", term.operands[1], number(0))), text)
        return text

    def _build_sequence(self, term: Term, item: Type) -> str:
        """Writes a tuple, a function on `1..n`, or a call of a sequence operator as a sequence."""
        operands = term.operands
        if term.kind is Kind.TUPLE:
            return f"[{', '.join(self.value(operand, item) for operand in operands)}]"
        name = self.new_name("i")
        # A function, or a leaf of another type, becomes a comprehension over the positions from 1
        # to `last`. That is the n of a domain `1..n`, and otherwise the size of the domain.
        if term.kind is not Kind.BUILTIN:
            positions = self.resolve(domain(term))
            if operator(positions) == "..":
                last = positions.operands[1]
            elif term.kind is Kind.FUNCTION and not self.types.is_whole(term.operands[0]):
                keys = term.operands[0]  # `Len(term)` would build this sequence again
                is_domain = keys.kind is Kind.DOMAIN
                last = call("Len", *keys.operands) if is_domain else call("Cardinality", keys)
            else:
                last = call("Len", term)
            index = self.leaf(name, INT)
            body = forms.body_at(term, index) if term.kind is Kind.FUNCTION else apply(term, index)
            return f"[{self.value(body, item)} for {name} in 1..{self.value(last, INT)}]"
        if operator(term) == "SelectSeq":
            return self._select_items(term, name, item)
        first = code.enclose(self.value(operands[0], t.seq_of(item)))
        # Unlike in TLA+, a slice may go beyond its sequence. So a `let` reads its last item.
        match operator(term):
            case "\\o":
                return code.infix("+", first, self.value(operands[1], t.seq_of(item)))
            case "Tail":
                return f"(let _ = {first}[0]. {first}[1:])"
        # The operator that remains is `SubSeq(s, m, n)`, which is empty if m > n. `position` turns
        # an index that counts from 1 into one that counts from 0.
        part = f"{first}[{self.position(operands[1])}:{self.value(operands[2], INT)}]"
        part = f"(let _ = {first}[{self.position(operands[2])}]. {part})"
        return code.choose(self.formula(call("<=", *operands[1:])), part, "[]")

    def _select_items(self, term: Term, name: str, item: Type) -> str:
        """Writes `SelectSeq`.

        The test sees the items in their own type: only those that pass must fit the new one.
        """
        sequence, test = term.operands
        own = self.types.items_of(self.type_of(sequence)) or item
        source = code.enclose(self.value(sequence, t.seq_of(own)))
        element = self.leaf(name, own)
        is_kept = self.formula(substitute(test.operands[0], {test.data[0]: element}))
        kept = name if own == item else self.value(element, item)
        return f"[{kept} for {name} in {source} if {is_kept}]"

    def _build_map(self, term: Term, case: t.Function) -> str:
        r"""Writes a function as a set of pairs if its keys are unbounded, and otherwise as a map.

        A map has a value for every key of its type, so it is written as `{k: IF k \in DOMAIN f
        THEN f[k] ELSE ABSENT for k in Key}`. Only the type of a partial function has the marker
        ABSENT among its values. For a total one, a missing key is thus an error.
        """
        item_at = partial(forms.body_at if term.kind is Kind.FUNCTION else apply, term)
        if t.is_table(case):
            pairs = forms.binder(Kind.MAP, domain(term), lambda x: make(Kind.TUPLE, x, item_at(x)))
            return self.set_value(pairs, t.entry_of(case))
        name = self.new_name("k")
        key = self.leaf(name, case.key)
        item = forms.conditional(is_in(key, domain(term)), item_at(key), literal(t.ABSENT.value))
        keys = self.declared.type(case.key)
        text = f"{{{name}: {self.value(item, case.item)} for {name} in {keys}}}"
        while term.kind is Kind.EXCEPT:  # which keeps the domain
            term = term.operands[0]
        if self.types.key_numbers.low and term.kind is Kind.FUNCTION:  # no key may get lost
            return self.require(self.fits(term.operands[0], t.set_of(case.key)), text)
        return text


def _have_same_form(own: Case | None, case: Case) -> bool:
    """Are two cases of one kind, so that a value can fail to fit only in its parts?

    The conversions of the parts check that, so the whole needs no test.
    """
    if isinstance(own, t.Function) and isinstance(case, t.Function):
        return own.key == case.key
    return type(own) is type(case) and not isinstance(case, t.Literal)
