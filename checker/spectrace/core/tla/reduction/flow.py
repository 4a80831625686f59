r"""Finds where the values of a TLA+ model can flow, for `check --reduce`.

TLA+ has no types, so they are inferred by unification, as in Steensgaard's points-to analysis.
Two terms get the same `Type` if a value of one may become, or be compared with, one of the other:

    \E n \in Node : count' = [count EXCEPT ![n] = @ + 1]

unifies the elements of `Node` with the keys of `count`, and its values with the operands of `+`.
So with `Node = {1, 2}`, the keys are only compared, though the same numbers are added elsewhere.

Unification never fails: a type lists all kinds of values that it may have. An operator without a
signature (operators.py) unifies its operands, its result and all their parts. That can only make
the answers more cautious.

A *source* is one use of a constant whose value is a scalar or a set of scalars. Each has a type of
its own, and how the constant was computed does not matter.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable
from functools import cache, cached_property
from typing import NamedTuple

from spectrace.core.tla.reduction.constants import Constants, Names
from spectrace.core.tla.reduction.operators import (
    PRINTING,
    SIGNATURES,
    SPELLING,
    TEXT_MODULES,
    get_operator,
)
from spectrace.core.tla.semantics.terms import (
    BINDERS,
    LITERALS,
    NAMES,
    Function,
    Kind,
    Term,
    number,
    string,
)
from spectrace.core.tla.semantics.values import Boolean, ModelValue, Value

_SCALARS = (int, str, Boolean, ModelValue)
_COMPUTED_STRING: set[type] = {str, tuple}  # the kinds of a string that is used as a sequence
_KINDS_BY_SIGN: dict[str, set[type]] = {"?": {Boolean}, "$": _COMPUTED_STRING}
# These operators cannot fail if their operands are comparable and, from a position on, have a kind.
_TOTAL: dict[Kind | str, tuple[int, type]] = {
    **dict.fromkeys([Kind.NOT, Kind.AND, Kind.OR, Kind.IMPLIES, Kind.EQUIVALENT], (0, Boolean)),
    **dict.fromkeys([Kind.SUBSETEQ, Kind.CUP, Kind.CAP, Kind.DIFFERENCE], (0, frozenset)),
    **dict.fromkeys(["Naturals!<", "Naturals!<=", "Naturals!>", "Naturals!>="], (0, int)),
    "FiniteSets!Cardinality": (0, frozenset),
    Kind.IN: (1, frozenset),
}
_MAYBE_INFINITE = {"Naturals!Nat", "Integers!Int", "Sequences!Seq", Kind.STRING_SET, Kind.CALL}

Use = tuple[Term | Function | None, int]
"""A term and the position of an operand, or a function for its body."""


class Type:
    """A node of a union-find structure. Only the attributes of a root are up to date."""

    def __init__(self, *kinds: object, reader: Term | None = None) -> None:
        self._parent = self
        self.kinds = set(kinds)
        """The classes of its values; `dict` for records, and the letter of typed model values."""
        self.scalars: set[Value] = set()
        """The constants among its values."""
        self.reader = reader
        """A term that does more with its numbers than to compare them."""
        self.parts: dict[tuple[str, Term | None], Type] = {}
        """The types of its "element", "key" and "value", for one literal key or for all (None)."""
        self.domains: set[frozenset[Term]] = set()
        """The keys of each record or tuple that is written out; none for any other function."""

    @property
    def root(self) -> Type:
        while self._parent._parent is not self._parent:
            self._parent = self._parent._parent
        return self._parent

    def unify(self, other: Type) -> Type:
        kept, merged = self.root, other.root
        if kept is not merged:
            merged._parent = kept
            kept.kinds |= merged.kinds
            kept.scalars |= merged.scalars
            kept.domains |= merged.domains
            kept.reader = kept.reader or merged.reader
            for (role, key), part in list(merged.parts.items()):
                self.add_part(role, part, key)
        return self

    def add_part(self, role: str, part: Type, key: Term | None = None) -> Type:
        """Unifies a part. Once any key may be used, the literal keys are no longer kept apart."""
        parts = self.root.parts
        key = None if (role, None) in parts else key
        places = [(role, key)] if key else [place for place in parts if place[0] == role]
        known = [parts.pop(place) for place in places if place in parts]
        parts[role, key] = part
        for other in known:
            other.unify(part)
        return self


class Source(NamedTuple):
    term: Term
    value: Value
    type: Type
    """That of the scalar, or of the elements."""


def list_parts(types: Iterable[Type]) -> set[Type]:
    """Returns the roots of some types, and of their parts at any depth."""
    found: set[Type] = set()
    pending = list(types)
    while pending:
        if (root := pending.pop().root) not in found:
            found.add(root)
            pending += root.parts.values()
    return found


class Flow:
    """The types of the terms that some formulas reach.

    opens_constants: also follow how each constant is computed, so that only literals are sources.
    """

    def __init__(
        self, constants: Constants, formulas: Iterable[Term], opens_constants: bool = False
    ) -> None:
        self._opens_constants = opens_constants
        self._constants = constants
        self.sources: dict[Use, Source] = {}
        self.names: dict[object, Type] = defaultdict(Type)
        """The types of variables, bound names and the results of functions, by their `data`."""
        self._types: dict[Term, Type] = {}
        self._operands: dict[Term, list[Type]] = {}
        self._sequences: dict[Term, list[Type]] = {}  # what each operator takes for a sequence
        self.cannot_fail = cache(self._cannot_fail)
        for position, formula in enumerate(formulas):
            self._visit(formula, (None, position))
        for term, operands in self._operands.items():
            if get_operator(term) in SPELLING | PRINTING:
                for part in list_parts(operands):
                    part.reader = part.reader or term

    def has_type(self, term: Term) -> bool:
        return term in self._types

    def get_operand_type(self, term: Term, position: int) -> Type:
        return self._operands[term][position].root

    def may_read_text(self, term: Term) -> bool:
        """May the operator of a term spell a value, or treat a string as a sequence?"""
        has_string = any(str in each.root.kinds for each in self._sequences.get(term, ()))
        return has_string or get_operator(term) in SPELLING

    def may_contain(self, term: Term, names: Names) -> bool:
        """May one of the names occur anywhere in the value of a term?"""
        if term not in self._types:
            return True
        parts = list_parts([self._types[term]])
        return any(part.scalars & names or part.kinds >= _COMPUTED_STRING for part in parts)

    def may_have_computed_string(self, term: Term) -> bool:
        return term.kind not in LITERALS and self.may_contain(term, frozenset())

    @cached_property
    def _lazy_names(self) -> set[Term]:
        """The bound names whose use may fail, whatever their types.

        The error of an argument is raised only where the parameter is read. And a name may stand
        for an infinite set, which cannot be counted, and whose filter is evaluated on demand.
        """
        names: set[Term] = set()
        infinite: set[Term] = set()  # the terms that may have such a set in their values
        for term in self._operands:  # each comes after its operands
            if get_operator(term) in _MAYBE_INFINITE or not infinite.isdisjoint(term.operands):
                infinite.add(term)
            if term.kind in (Kind.CALL, Kind.LAMBDA):
                names.update(term.data.parameters if term.kind is Kind.CALL else term.data)
        for binder in (term for term in reversed(self._operands) if term.kind in BINDERS):
            domain = binder.operands[0]
            is_lazy = domain in infinite or not names.isdisjoint(domain.free)
            if is_lazy and self.names[binder.data.data].root.parts:
                names.add(binder.data)
        return names

    def _cannot_fail(self, term: Term) -> bool:
        """Do the types show that a term has a value in every state?"""
        if term in self._constants.by_term or term.kind in (Kind.VARIABLE, Kind.BOUND):
            return term not in self._lazy_names
        if term not in self._operands or not all(map(self.cannot_fail, term.operands)):
            return False
        operands = [each.root for each in self._operands[term]]
        kinds = [each.kinds for each in operands]
        if term.kind is Kind.APPLY:
            has_key = all(term.operands[1] in domain for domain in operands[0].domains)
            return has_key and kinds[0] <= {tuple, dict}
        if term.kind in (Kind.FORALL, Kind.EXISTS, Kind.FILTER):
            return kinds == [{frozenset}, {Boolean}]
        if any(len(part.kinds - {ModelValue}) > 1 for part in list_parts(operands)):
            return False
        if get_operator(term) in _TOTAL:
            first, kind = _TOTAL[get_operator(term)]
            return all(each == {kind} for each in kinds[first:])
        return term.kind in (Kind.EQUAL, Kind.SET, Kind.TUPLE, Kind.RECORD)

    def _visit(self, term: Term, use: Use) -> Type:
        may_be_source = term.kind in LITERALS or not self._opens_constants
        if may_be_source and (constant := self._constants.evaluate(term)):
            is_set = isinstance(constant.value, frozenset)
            scalars = constant.value if is_set else [constant.value]
            if all(type(scalar) in _SCALARS for scalar in scalars):
                own = _make_scalars(scalars)
                self.sources[use] = Source(term, constant.value, own)
                return Type(frozenset).add_part("element", own) if is_set else own
        if term not in self._types:
            self._types[term] = own = Type()  # a recursion may come back to it
            operands = [self._visit(part, (term, n)) for n, part in enumerate(term.operands)]
            self._operands[term] = operands
            self._infer(term, operands).unify(own)
        return self._types[term]

    def _infer(self, term: Term, operands: list[Type]) -> Type:
        """Unifies what the operator of a term relates, and returns the type of its result."""
        result = Type()
        if term.kind in BINDERS:
            operands[0].add_part("element", self.names[term.data.data])
        match term.kind:
            case kind if kind in NAMES:
                return self.names[term.data]
            case Kind.AND | Kind.OR:
                return Type(Boolean)
            case Kind.ACTION:
                return operands[0]
            case Kind.SET:
                result = Type(frozenset)
                for element in operands:
                    result.add_part("element", element)
            case Kind.TUPLE | Kind.RECORD:
                return _make_record(term, operands)
            case Kind.PRODUCT | Kind.RECORD_SET:
                elements = [Type() for _ in operands]
                for factor, element in zip(operands, elements):
                    factor.add_part("element", element)
                return Type(frozenset).add_part("element", _make_record(term, elements))
            case Kind.APPLY | Kind.EXCEPT:
                key = term.operands[1]
                literal = key if key.kind in (Kind.STRING, Kind.NUMBER) else None
                operands[0].add_part("key", operands[1], literal).add_part("value", result, literal)
                if term.kind is Kind.EXCEPT:
                    result.unify(operands[2])
                    return operands[0]
            case Kind.DOMAIN:
                operands[0].add_part("key", result)
                return Type(frozenset).add_part("element", result)
            case Kind.LAMBDA:
                return _make_operator([*(self.names[x.data] for x in term.data), *operands])
            case Kind.CALL:
                for parameter, argument in zip(term.data.parameters, operands):
                    self.names[parameter.data].unify(argument)
                if term.data not in self.names:
                    self.names[term.data].unify(self._visit(term.data.body, (term.data, 0)))
                return self.names[term.data]
            case kind if kind is not Kind.FAIL:
                return self._apply_signature(term, operands)
        return result

    def _apply_signature(self, term: Term, operands: list[Type]) -> Type:
        operator = get_operator(term)
        name = operator.name if isinstance(operator, Kind) else operator.partition("!")[2]
        if name not in SIGNATURES:
            anything = Type(int, *_COMPUTED_STRING, reader=term)
            for role in ("element", "key", "value", "0", "1", "2"):
                anything.add_part(role, anything)
            for operand in operands:
                anything.unify(operand)
            if str(operator).partition("!")[0] in TEXT_MODULES:
                self._sequences[term] = [anything]
            return anything
        *parameters, result = SIGNATURES[name].split()
        known: dict[str, Type] = {}
        for text, operand in zip(parameters, operands, strict=True):
            operand.unify(_parse_type(text, known, term))
        self._sequences[term] = [known[text] for text in known if text.startswith("<")]
        return _parse_type(result, known, term)


def _make_scalars(scalars: Iterable[Value], reader: Term | None = None) -> Type:
    own = Type(*(getattr(scalar, "type", "") or type(scalar) for scalar in scalars), reader=reader)
    own.scalars.update(scalars)
    return own


def _make_record(term: Term, values: list[Type]) -> Type:
    """Returns the type of a record with the fields of a term, or else that of a tuple."""
    keys = list(map(string, term.data) if term.data else map(number, range(1, len(values) + 1)))
    record = Type(dict if term.data else tuple)
    record.domains.add(frozenset(keys))
    for key, value in zip(keys, values):
        record.add_part("key", _make_scalars([key.data], term), key).add_part("value", value, key)
    return record


def _make_operator(parts: Iterable[Type]) -> Type:
    """Returns the type of a LAMBDA, from those of its parameters and its result."""
    operator = Type()
    for position, part in enumerate(parts):
        operator.add_part(str(position), part)
    return operator


def _parse_type(text: str, known: dict[str, Type], term: Term) -> Type:
    """Returns the type for a word of a signature. `known` has those of the words before it."""
    if text == "#":
        return Type(int, reader=term)
    if text in known:
        return known[text]
    inner = text[1:-1]
    if text[0] == "{":
        own = Type(frozenset).add_part("element", _parse_type(inner, known, term))
    elif text[0] == "(":
        own = _make_operator(_parse_type(word, known, term) for word in inner.split(","))
    elif text[0] in "<[":
        own = Type(tuple if text[0] == "<" else Function)
        own.domains.add(frozenset())
        for role, word in zip(("key", "value"), ["#", *inner.split(",")][-2:]):
            own.add_part(role, _parse_type(word, known, term))
    else:
        own = Type(*_KINDS_BY_SIGN.get(text, ()))
    known[text] = own
    return own
