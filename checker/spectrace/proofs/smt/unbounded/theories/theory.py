"""The background theory of a proof for any size (`prove --unbounded`): axioms and types.

A query to the solver describes one step of the protocol. The theory is what holds in every state,
such as that an order is total or that two quorums intersect. Each neighbouring module has the
axioms of one subject, and `Theory` collects them. Those about sizes, sums and defined functions are
added only if the query mentions their symbols, and the costly ones only on request. To leave one
out can only lose a proof.

The code that translates expressions holds one `Theory`, which inherits the operations on symbolic
values (../terms/values.py) and adds those that need the axioms, such as the size of a set.

`numbers` says whether ranges are integers, or sorts with only an order (../terms/sorts.py). With
the latter, whatever needs arithmetic raises `NeedsIntegers`, and the encoding starts again with
integers. A box is a solver's term that stands for a whole collection, as in a message
(../terms/boxes.py).
"""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace
from functools import partial
from itertools import count
from typing import Any

import z3

from spectrace.core.interface.spec import (
    InstanceDecl,
    Model,
    types,
    variants,
    walk_with_definitions,
)
from spectrace.proofs.smt.unbounded.terms import names, sequences
from spectrace.proofs.smt.unbounded.terms.arithmetic import product_axioms, remainder_axioms
from spectrace.proofs.smt.unbounded.terms.boxes import without_limits
from spectrace.proofs.smt.unbounded.terms.formula import (
    FALSE,
    TRUE,
    Formula,
    all_of,
    both,
    implies,
    is_closed,
    lift,
    negation,
    symbols_of,
)
from spectrace.proofs.smt.unbounded.terms.network import Relations
from spectrace.proofs.smt.unbounded.terms.points import assume_value, list_equations, mentions
from spectrace.proofs.smt.unbounded.terms.shapes import (
    Entries,
    Members,
    Multiset,
    NeedsIntegers,
    NotEncodable,
    Numeral,
    Parts,
    Value,
    as_option,
    cases_of,
)
from spectrace.proofs.smt.unbounded.terms.state import Symbols
from spectrace.proofs.smt.unbounded.theories.byzantine import ByzantineSets
from spectrace.proofs.smt.unbounded.theories.counting import Counting
from spectrace.proofs.smt.unbounded.theories.parameters import Parameters
from spectrace.proofs.smt.unbounded.theories.quorums import Quorums
from spectrace.proofs.smt.unbounded.theories.ranges import list_implicit_assumptions
from spectrace.proofs.smt.unbounded.theories.sums import Sums

NETWORKS = ("set", "bag", "fifo")  # the kinds that have an encoding for any size


class Theory(Parameters):
    """Collects the axioms of one model, and says which values fit its types."""

    def __init__(self, model: Model, params: dict[str, Any], numbers: bool = False) -> None:
        if model.network.kind not in NETWORKS:
            raise NotEncodable(f"`network {model.network.kind}`", node=model.network)
        super().__init__(model, params, numbers)
        self.relations = Relations(self, model.messages)
        self.stopping: frozenset[str | None] = frozenset()  # the processes that may stop
        self.keeps_order = False  # whether the channel ghosts mirror the network (../channels.py)
        self.byzantine = ByzantineSets(self)
        self.quorums = Quorums(self, self.byzantine)
        self.counting = Counting(self, self.quorums, self.byzantine)
        self.sums = Sums(self)
        # The ids of the expressions in properties.
        self.claimed = set(
            map(id, walk_with_definitions(model, *(x.expr for x in model.properties)))
        )
        self.multiplies = False  # whether an expression has a product of two unknowns
        self.has_endless_ranges = False  # see `note_bound` of choice.py
        self._box_numbers = count()
        # By type: the sort of its boxes, the function from a box to its value, and their symbols.
        self._boxes: dict[types.Type, tuple[Any, Any, Symbols]] = {}

    def declare_faults(self, decl: InstanceDecl) -> None:
        """Records which processes may be faulty."""
        self.stopping = frozenset(fault.target for fault in decl.faults if fault.kind == "stop")
        for fault in decl.faults:
            if fault.kind == "byzantine":
                self.byzantine.declare(fault)

    def axioms(self, formulas: list[Any]) -> list[Any]:
        """The axioms of the sorts, and those of the functions that the formulas use."""
        definitions = self.definitions.axioms(formulas)
        return [
            *definitions,
            *(self._arithmetic_axioms([*formulas, *definitions]) if self.numbers else ()),
            *self.orders(),
            *self.quorums.axioms(),
            *self.byzantine.symbols.axioms,
            *(axiom for *_, symbols in self._boxes.values() for axiom in symbols.axioms),
            *self.relations.axioms(),
        ]

    def _arithmetic_axioms(self, formulas: list[Any]) -> list[Any]:
        mentioned, constants = symbols_of(formulas)
        sizes = [names.size(sort) for sort in self.model.sorts]
        return [
            *(z3.Int(size) >= 1 for size in sizes if size in mentioned),
            *(remainder_axioms(formulas) if names.REMAINDER in mentioned else ()),
            *self.counting.axioms(mentioned, constants),
            *self.sums.axioms(mentioned, constants),
        ]

    def costly_axioms(self) -> list[Any]:
        """The axioms that few proofs need, and that slow the solver down."""
        return [*self.counting.costly_axioms(), *(product_axioms() if self.multiplies else ())]

    def assumptions(self) -> list[str]:
        """What a proof assumes about the sizes, as lines of the report."""
        return [
            *self.byzantine.assumptions(),
            *(f"assuming {x.text}" for x in self.model.assumes if not x.natural_of),
            *(f"assuming {text}" for text in dict.fromkeys(list_implicit_assumptions(self))),
            *self.quorums.assumptions(),
        ]

    # types

    def fits(self, t: types.Type, v: Value) -> Formula:
        """Is the value, whose type may be wider, a value of type t? Raises NeedsIntegers."""
        match t:
            case types.Int():
                return self._fits_number(t, as_option(v).value)
            case types.Option(elem):
                option = as_option(v)
                if option.value is None:
                    return TRUE
                return implies(option.present, self.fits(elem, option.value))
            case types.Record() if types.is_dict(t):
                return self._entries_fit(t, v.values[0])
            case types.Record(name, fs) if isinstance(v, Parts) and v.name == name:
                return all_of(self.fits(f, x) for (_, f), x in zip(fs, v.values, strict=True))
            case types.Record() | types.Union():
                records = {r.name: r for r in variants(t)}
                return all_of(
                    implies(
                        case.present,
                        self.fits(records[record], case.value) if record in records else FALSE,
                    )
                    for record, case in cases_of(v).items()
                )
            case types.Tuple(es):
                return all_of(self.fits(elem, x) for elem, x in zip(es, v.values, strict=True))
            case types.Set(elem, cap) | types.BagOf(elem, cap):
                elements_fit = self.for_all(v.elem, lambda x: implies(v.has(x), self.fits(elem, x)))
                return both(elements_fit, self.within_capacity(v, cap))
            case types.Seq(elem, cap):
                length_fits = self.in_range(
                    types.Int(None, cap), sequences.position(self, v.length)
                )
                return both(length_fits, sequences.all_items(self, v, lambda x: self.fits(elem, x)))
            case types.MapOf(k, elem):
                return self.for_all(k, lambda x: implies(self.fits(k, x), self.fits(elem, v.at(x))))
        return TRUE

    def _entries_fit(self, t: types.Type, pairs: Members) -> Formula:
        """Are these the pairs of a dictionary of type t? A box may have a key twice."""

        def entry_fits(key: Value) -> Formula:
            assert isinstance(pairs, Entries)
            found = pairs.at(key)
            if found.value is None:
                return TRUE
            return implies(
                found.present, self.fits(types.pairs_of(t).elem, Parts((key, found.value)))
            )

        def agree(a: Parts, b: Parts) -> Formula:
            same_key, same_value = map(self.equal, a.values, b.values)
            return implies(all_of([pairs.has(a), pairs.has(b), same_key]), same_value)

        if isinstance(pairs, Entries):
            return self.for_all(pairs.keys.elem, entry_fits)
        is_unique = self.for_all(pairs.elem, lambda a: self.for_all(pairs.elem, partial(agree, a)))
        return both(self.fits(types.pairs_of(t), pairs), is_unique)

    # collections

    def boxes(self, t: types.Type) -> tuple[Any, Callable[[Any], Value]]:
        """Returns the sort of the boxes of a collection type, and a function from box to value."""
        t = without_limits(t, self.numbers)
        if t not in self._boxes:
            name = names.box(next(self._box_numbers))
            sort = z3.DeclareSort(name)
            symbols = Symbols(self, name, functions=True)
            make = symbols.value("", t, (sort,))
            self._boxes[t] = sort, (lambda x: replace(make([x]), term=x)), symbols
        return self._boxes[t][:2]

    def size(self, collection: Members) -> Value:
        """The number of elements of a set or bag."""
        if isinstance(collection, Multiset):
            return self.sums.total(collection.elem, lambda _: TRUE, collection.count)
        if (equation := self._find_summed_case(collection)) is None:
            return self.counting.count(collection)

        def size_if(truth: bool) -> Value:
            def has(x: Value) -> Formula:
                return lift(assume_value(collection.has(x).pos, equation, truth))

            return self.size(Members(collection.elem, has))

        return self.merge(lift(equation), size_if(True), size_if(False))

    def _find_summed_case(self, members: Members) -> Any:
        """Returns a test `p == c` of the variable of an enclosing sum, on which a set depends.

        `sum(len(jobs[p]) for p in Node)` must see it, to tell which summand a step has changed.
        """
        if not self.sums.variables or isinstance(members.elem, types.Unknown):
            return None
        for xs, value in self.bound_values(members.elem):
            for equation, left, _ in list_equations(members.has(value).pos):
                is_summed = z3.is_const(left) and left.decl().name() in self.sums.variables
                if is_summed and is_closed(equation) and not any(mentions(equation, x) for x in xs):
                    return equation
        return None

    def within_capacity(self, collection: Members, cap: types.Bound) -> Formula:
        """Returns the formula that a set or bag has at most `cap` elements.

        For a set, the capacities 0 and 1 need no counting.
        """
        if self._limit(cap) is None:
            return TRUE
        if cap in (0, 1) and not isinstance(collection, Multiset):
            return negation(self.at_least(collection, 2 if cap else 1))
        size = sequences.position(self, self.size(collection))
        return self.in_range(types.Int(None, cap), size)

    def _fits_number(self, t: types.Int, v: Value) -> Formula:
        # The value is an option that is certainly `none`, so there is no number to test.
        if v is None:
            return TRUE
        if self.numbers:
            return self.in_range(t, v)
        # Every element of an ordered sort is in range, so only the sort has to be right.
        if isinstance(v, Numeral):
            self.literal(v.n, self.sort(t))  # may raise NeedsIntegers
        elif self.sort_of(v) != self.sort(t):
            raise NeedsIntegers
        return TRUE
