"""Finds lemmas about bags that a proof of a TLA+ module needs, but that no user would state.

A bag is a function from elements to counts. Induction starts from any state of the variables'
types, and in the translation for the prover these types allow two kinds of junk:

- A function with infinitely many possible keys (a *table*) is stored as a set of pairs, which could
  have two values for one key.
- A count is an integer, which could be 0 or negative, although the operators of the module `Bags`
  keep counts positive.

spec.py adds the facts that exclude these as lemmas. They are proved like any other, so a wrong one
cannot give a wrong proof.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator

from spectrace.core.interface.tla import Kind, Model, Term, Value, make, make_function, number, walk
from spectrace.proofs.tla.translation import forms
from spectrace.proofs.tla.translation import types as t
from spectrace.proofs.tla.translation.declarations import Variant
from spectrace.proofs.tla.translation.formulas import Writer

BAG_MAKERS = {"EmptyBag", "SetToBag", "(+)", "(-)", "BagUnion", "BagOfAll", "ToBag"}
BAG_MAKERS |= {"BagAdd", "BagRemove", "BagRemoveAll"}
MAX_NESTING = 2  # of functions around a bag, as in `inbox[from][to]`


def to_bag(elements: Iterable[Value], copies: int = 1) -> Value:
    return make_function(dict.fromkeys(elements, copies))


def list_table_facts(writer: Writer, place: str, type: t.Type) -> Iterator[str]:
    """Yields, for each table in the expression `place`, the fact that no key has two values."""
    match case := t.only_case(type):
        case t.Function() if t.is_table(case):
            a, b = map(writer.new_name, "ab")
            yield f"forall {a}, {b} in {place}. {a}[0] == {b}[0] implies {a}[1] == {b}[1]"
        case t.Function(keys, item):
            key = writer.new_name("k")
            for fact in list_table_facts(writer, f"{place}[{key}]", item):
                yield f"forall {key}: {writer.declared.type(keys)}. {fact}"
        case t.Product(is_tuple=False):
            for field in Variant(type).fields:
                name = writer.declared.field(field)
                yield from list_table_facts(writer, f"{place}.{name}", field.type)


def find_count_fact(model: Model, variable: Term) -> Term | None:
    """Returns the formula that a variable's counts are positive, if only `Bags` operators set them.

    The variable may be a bag, or a function whose values are bags. Otherwise the result is None.
    """
    equations = (x for x in walk(filter(None, [model.init, model.next])) if x.kind is Kind.EQUAL)
    values = [x.operands[1] for x in equations if x.operands[0].data is variable.data]
    if not any(forms.operator(part) in BAG_MAKERS for part in walk(values)):
        return None

    def has_bags(value: Term, depth: int) -> bool:
        """Does the form of a value show that it has bags below `depth` levels of functions?"""
        if value.kind is Kind.IF:
            return all(has_bags(branch, depth) for branch in value.operands[1:])
        if value.kind is Kind.FUNCTION and depth:
            return has_bags(value.operands[1], depth - 1)
        if value.kind is Kind.EXCEPT and depth:
            return has_bags(value.operands[0], depth) and has_bags(value.operands[2], depth - 1)
        if value.kind is Kind.APPLY:
            return has_bags(value.operands[0], depth + 1)
        is_made = forms.operator(value) in BAG_MAKERS or forms.is_same(value, make(Kind.TUPLE))
        return value is variable or (is_made and not depth)

    # Builds `\A k \in DOMAIN place : ...` for each level, down to the counts.
    def are_positive(place: Term, depth: int) -> Term:
        if depth < 0:
            return forms.call(">", place, number(0))
        keys = forms.domain(place)
        return forms.binder(
            Kind.FORALL, keys, lambda key: are_positive(forms.apply(place, key), depth - 1)
        )

    for depth in range(MAX_NESTING + 1):
        if all(has_bags(value, depth) for value in values):
            return are_positive(variable, depth)
    return None
