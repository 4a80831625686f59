r"""Guesses the shapes of the values of TLA+ terms from a sample of the states.

TLA+ has no types, but the specialised *flat* code for hot terms (flat.py) needs something like
them: the *class* of a value (number, string, set, function, ...), the domain of a function, or the
size of a set. So this module collects *examples* for a term, as ids of interned values, without
evaluating it:

    log                     the values of that variable in the sampled states
    log[n]                  all entries of these; for a constant n, only those at that key
    m, in \E m \in msgs     the elements of the examples for `msgs`
    [log EXCEPT ![n] = e]   the examples for `log`

If all examples agree, say in their domain, that is the guess. A guess only chooses the code. That
code tests it, so a wrong one costs time, and never a result.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Callable, Iterable
from functools import cache
from itertools import islice

from spectrace.core.engines.native.kernels.heap import heap_fields as h
from spectrace.core.engines.native.tla.analysis import INTERVAL, is_constant, operator_of
from spectrace.core.engines.native.tla.heap import Heap, class_of, encode_number
from spectrace.core.engines.native.tla.units import Mode, Units, is_in_state
from spectrace.core.tla.semantics.terms import BINDERS, NAMES, Kind, Term

MAX_EXAMPLES = 600  # of a term
CONSTANT_SHARE = 8  # when the heap is emptied, one part in this many may stay for constants

Examples = frozenset[int]
"""The ids of values that are like those of a term."""

# The operators whose values look like their first operand, and those that look like an item of it.
_LIKE_FIRST_OPERAND = frozenset(
    {Kind.EXCEPT, Kind.FILTER, Kind.DIFFERENCE, Kind.CAP, Kind.CUP, Kind.ACTION}
)
_ITEM_OF_OPERAND = frozenset({Kind.CHOOSE, "Sequences!Head", "SequencesExt!Last"})
_NUMBERS = frozenset({encode_number(0)})  # stands for the elements of any interval


class Shapes:
    """What flat code may assume about the values of a model.

    units: the table of the terms that are compiled to a function each (units.py).
    recall_constant: gives the id of a constant unit's value, by the unit's number; 0 if it has not
    been needed yet.
    fold: runs a precompiled operator on constants, and gives its result; None if it fails. It takes
    the operator's name, the items of an object to build, and the other arguments. It is only kept
    here for the code generator (shortcuts.py).

    Callers use `guess_class` and the like, which cache the private methods of the same names.
    """

    def __init__(
        self,
        heap: Heap,
        units: Units,
        recall_constant: Callable[[int], int],
        fold: Callable[[str, list[int], list[int]], int | None],
    ) -> None:
        self.heap = heap
        self.recall_constant = recall_constant
        self.fold = fold
        self.embedded_end = 0
        """The offset up to which the code needs the objects of the heap."""
        self._units = units
        self._states: list[list[int]] = []
        # For each bound name, the sets that it ranges over.
        self._ranges: defaultdict[Term, list[Term]] = defaultdict(list)
        self._examples: dict[Term, Examples] = {}
        self.guess_class = cache(self._guess_class)
        self.guess_domain = cache(self._guess_domain)
        self.guess_sequence = cache(self._guess_sequence)
        self.guess_size = cache(self._guess_size)
        self.has_found = cache(self._has_found)

    def observe(self, states: list[list[int]]) -> None:
        """Takes some states as the sample, and forgets all guesses. A state is a list of ids."""
        self._states = states
        for guess in (self.guess_class, self.guess_domain, self.guess_sequence, self.guess_size):
            guess.cache_clear()
        self.has_found.cache_clear()
        self._examples.clear()
        self._ranges.clear()
        for term in self._units.uses:
            if term.kind in BINDERS:
                # In `\E m \in msgs : ...`, `data` is the name m, and the first operand is msgs.
                self._ranges[term.data].append(term.operands[0])

    def embed(self, value: int) -> bool:
        """Returns whether code may hold an id as a constant, and if so pins its value in the heap.

        The heap can be emptied only from an offset on, so a value that was added late would keep
        too much of it.
        """
        end = self.heap.end_of(value)
        if end >= self.heap.words[h.LIMIT] // CONSTANT_SHARE:
            return False
        self.embedded_end = max(self.embedded_end, end)
        return True

    def _guess_class(self, term: Term) -> int | None:
        """Returns the class of a term's examples, or None unless they all have the same."""
        return _only(map(class_of, self._list_examples(term)))

    def _guess_domain(self, term: Term) -> int | None:
        """Returns the id of the domain of the examples that are functions, if all have the same.

        Returns None otherwise, and also if the domain is empty or cannot be embedded.
        """
        domain = _only(map(self.heap.domain_of, self._list_functions(term)))
        return domain if domain and self.heap.items(domain) and self.embed(domain) else None

    def _guess_sequence(self, term: Term) -> bool:
        """Are the examples that are functions all sequences, and not all empty?"""
        functions = self._list_functions(term)
        return all(map(self.heap.is_sequence, functions)) and any(map(self.heap.items, functions))

    def _guess_size(self, term: Term) -> int | None:
        """Returns the greatest size among the examples that are sets or functions."""
        sizes = [len(self.heap.items(value)) for value in self._list_objects(term)]
        return max(sizes, default=None)

    def _has_found(self, elements: Term, field: Term, wanted: Term) -> bool:
        """Does any example of the set `elements` contain a record whose `field` is `wanted`?

        Both `field` and `wanted` are constants.
        """
        key, value = map(self._units.encode_constant, (field, wanted))
        records = {item for item in self._list_items(elements) if class_of(item) == h.FUNCTION}
        return value in self._find_entries(records, key)

    def _list_objects(self, term: Term) -> list[int]:
        """Returns the examples that are sets or functions. The low bits of an id tell its class."""
        return [value for value in self._list_examples(term) if not value & h.SCALAR_BITS]

    def _list_functions(self, term: Term) -> list[int]:
        return [value for value in self._list_objects(term) if value & h.FUNCTION]

    def _list_examples(self, term: Term) -> Examples:
        if term not in self._examples:
            self._examples[term] = frozenset()  # a name may range over a set that mentions it
            distinct = dict.fromkeys(self._find_examples(term))
            self._examples[term] = frozenset(islice(distinct, MAX_EXAMPLES))
        return self._examples[term]

    def _find_examples(self, term: Term) -> Iterable[int]:
        operator = operator_of(term)
        if is_constant(term) and (value := self._find_constant(term)):
            return [value]
        if term.kind is Kind.BOUND:
            return [item for part in self._ranges[term] for item in self._list_items(part)]
        if term.kind in NAMES and is_in_state(term):
            # A variable may be split into several parts, or *columns*, each with its own place in a
            # state.
            places = list(
                map(self._units.layout.place_of, self._units.partitions.list_columns(term))
            )
            return [state[place] for state in self._states for place in places]
        if operator is Kind.APPLY:
            return self._list_entries(*term.operands)
        if operator is Kind.DOMAIN:
            return map(self.heap.domain_of, self._list_functions(term.operands[0]))
        if operator is Kind.IF:
            return [value for part in term.operands[1:] for value in self._list_examples(part)]
        if operator in _LIKE_FIRST_OPERAND:
            return self._list_examples(term.operands[0])
        return self._list_items(term.operands[0]) if operator in _ITEM_OF_OPERAND else []

    def _find_constant(self, term: Term) -> int:
        """Returns the id of a constant term's value, or 0 if that is not known yet."""
        unit = self._units.find(Mode.VALUE, term)
        return (
            self._units.encode_constant(term) or (unit and self.recall_constant(unit.number)) or 0
        )

    def _list_items(self, term: Term) -> Iterable[int]:
        """Returns examples for the elements of a set, or for the values of a function."""
        if operator_of(term) == INTERVAL:
            return _NUMBERS
        if term.kind is Kind.POWERSET:
            return self._list_examples(term.operands[0])
        if term.kind is Kind.SET:
            return [value for part in term.operands for value in self._list_examples(part)]
        objects = self._list_objects(term)
        return [item for value in objects for item in self.heap.items(value)[:MAX_EXAMPLES]]

    def _list_entries(self, function: Term, key: Term) -> Iterable[int]:
        """Returns examples for `function[key]`."""
        wanted = self._units.encode_constant(key) if is_constant(key) else 0
        if not wanted:
            return self._list_items(function)
        return self._find_entries(self._list_functions(function), wanted)

    def _find_entries(self, functions: Iterable[int], wanted: int) -> list[int]:
        """Returns the values that these functions have at the key `wanted`. All are ids."""
        items = self.heap.items
        return [
            entry
            for value in functions
            for own, entry in zip(items(self.heap.domain_of(value))[:MAX_EXAMPLES], items(value))
            if own == wanted
        ]


def _only(values: Iterable[int]) -> int | None:
    distinct = set(values)
    return distinct.pop() if len(distinct) == 1 else None
