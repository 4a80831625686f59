"""Builds the terms over some variables, each with a heuristic cost.

They are the spec's variables, the parts of the quantified ones, and what fields and indices lead to
from there. With a message `m`, the term `phase[m.file.writer]` costs nothing, and
`phase[the(owner)]` costs 2, since it looks up one variable by another that may be missing.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from contextlib import suppress
from functools import cache, cached_property, lru_cache
from itertools import chain, islice, product
from operator import attrgetter

import numpy as np

from spectrace.core.interface.spec import Instance, Model, Value, ir, types
from spectrace.proofs.lemmas import terms as t
from spectrace.proofs.lemmas.flows import COPIES, ITEM, KEY, Flows, ValueClass
from spectrace.proofs.lemmas.patterns import type_text
from spectrace.proofs.lemmas.phrases import (
    MAX_NAMED,
    UNBINDABLE,
    compile_phrase,
    list_phrases,
    list_variants,
)
from spectrace.proofs.lemmas.tables import NO_VALUE, Samples
from spectrace.proofs.lemmas.terms import Application, Operator, Term, Variable
from spectrace.proofs.lemmas.variables import (
    declare_variables,
    list_identities,
    list_stored,
    name_entry,
)

MAX_TERM_COST = 2  # as in the example; each further step would multiply the terms
FEW_STATES = 1000  # for costly terms that may turn out to be of no use
FEW_ROWS = 150  # in which a phrase must be defined; a partial one mostly fails at once
MAX_TERMS = 120  # the cheapest of one scope, since the atoms grow with their square
MAX_FILLINGS = 200  # ways to fill the slots of a phrase, of which the best are kept
MAX_FILLED = 10  # the best, which all have to be evaluated in Python
MAX_CHOICES = 5  # of terms for a field of a message, since those of three fields multiply


class TermBuilder:
    """Makes each term once. Snapshots refer to the instances by their indices."""

    def __init__(
        self, model: Model, instances: Sequence[Instance], samples: Samples, is_ordered: bool
    ) -> None:
        self.is_ordered = is_ordered
        self.model = model
        self._instances = instances
        self.samples = samples
        self.few_samples = Samples(samples.snapshots[:FEW_STATES])
        self.flows = Flows(model)
        self.phrases = []
        for phrase in list_phrases(model):
            kind = self.flows.follow(phrase.expr)
            with suppress(*UNBINDABLE):
                self.phrases.append((phrase, kind, *compile_phrase(phrase, instances)))
        # A clause has up to three variables of each domain, and an atom may bind another.
        declared = [list(declare_variables(self.flows, instances, is_ordered)) for _ in range(4)]
        self.copies = declared[:-1]
        self.first, self.second, self.third, self.bound = (
            [x for x in variables if not x.is_spare] for variables in declared
        )
        self.bound = [x for x in self.bound if not x.is_wide]
        self.bound_keys = [x for x in declared[-1] if x.is_key and not x.is_wide]  # also spare ones
        self.is_extended = False  # are the rarer atoms wanted too?
        self._terms: dict[tuple[object, ...], Application] = {}
        self.read = cache(self._make_entry)
        self.count = cache(self._make_count)
        self._is_defined = cache(self._test_definedness)
        self.get_terms = cache(self._list_terms)
        self.identities = set(map(self.flows.of_type, list_identities(model)))

    @cached_property
    def earlier_samples(self) -> Samples:
        """The state before each of `few_samples`."""
        return self.few_samples.step_back([*self.first, *self.second, *self.third])

    @cached_property
    def variants(self) -> list[Term]:
        """The invariants of the spec, each with one variable replaced by another."""
        found: list[Term] = []
        for phrase in list_variants(self.model):
            with suppress(*UNBINDABLE):
                operator, reads = compile_phrase(phrase, self._instances)
                found.append(self.test(operator, *map(self.read, reads), cost=1))
        return list(filter(self._is_defined, found))

    def apply(
        self,
        operator: Operator,
        args: tuple[Term, ...],
        result: types.Type,
        kind: ValueClass | None,
        cost: int = 0,
        guard: Term | None = None,
    ) -> Application:
        key = operator.form, guard, *args
        if key not in self._terms:
            variables = _merge(x.variables for x in args)
            guards = _merge([*(x.guards for x in args), [guard] if guard else []])
            reads = frozenset(_merge(x.reads for x in args))
            cost += sum(x.cost for x in args)
            self._terms[key] = Application(
                result, kind, cost, variables, reads, guards, operator, args
            )
        return self._terms[key]

    def test(self, operator: Operator, *args: Term, cost: int = 0) -> Application:
        return self.apply(operator, args, types.BOOL, None, cost)

    def test_less(self, a: Term, b: Term) -> Application:
        """Compares two numbers, which may be optional."""
        is_plain = isinstance(a.type, types.Int) and isinstance(b.type, types.Int)
        return self.test(t.LESS if is_plain else t.LESS_OR_NONE, a, b)

    def _make_entry(self, name: str) -> Term:
        if var := self.model.vars.get(name):
            return t.Entry(
                var.type, self.flows.of_variable(name), 0, (), frozenset([name]), (), name
            )
        is_message = name in map(name_entry, self.model.messages)
        return t.Entry(types.INT, None, 0, (), frozenset([name] * is_message), (), name)

    def _make_count(self, bound: Variable, *conditions: Term, weight: Term | None = None) -> Term:
        parts = [*conditions, weight] if weight else conditions
        variables = tuple(x for x in _merge(x.variables for x in parts) if x is not bound)
        reads = frozenset([bound.source]).union(*(x.reads for x in parts))
        cost = sum(x.cost for x in parts)
        kind = weight.kind if weight else None
        return t.Count(types.INT, kind, cost, variables, reads, (), bound, conditions, weight)

    def make_constant(self, of_type: types.Type, value: Value) -> Term:
        if value in self.model.params or value in self.model.sorts:
            return self.read(value)
        text = str(value).lower() if isinstance(value, bool) else str(value)
        return self.apply(t.make_constant(of_type, value, text), (), of_type, None)

    def shift(self, operator: Operator, term: Term, offset: int | str) -> Term:
        args = term, self.make_constant(types.INT, offset)
        return self.apply(operator, args, types.INT, term.kind, 1)

    def list_fields(self, variable: Variable) -> list[Term]:
        """Returns the innermost parts of a message or element that are always there."""
        fields = [x for x in variable.parts.values() if x.kind]
        for x in fields:
            if isinstance(x.type, types.Record | types.Tuple):
                fields += self._take_apart(x)
        plain = (
            x for x in fields if not isinstance(x.type, types.Record | types.Tuple | types.Seq)
        )
        return [x for x in plain if can_equal(x.type, x.type)]

    def _list_terms(self, variables: tuple[Variable, ...]) -> list[Term]:
        todo = [part for x in variables for part in x.parts.values() if part.kind]
        todo += list(self._fill_phrases(todo, is_early=True))
        todo += map(self.read, list_stored(self.model))
        done: list[Term] = []
        while todo and len(done) < MAX_TERMS:
            term = todo.pop(0)
            new = list(self._take_apart(term))
            for a, b in chain(product([term], done), product(done, [term])):
                if isinstance(a.type, types.MapOf | types.Seq) and a.kind and a.kind[KEY] is b.kind:
                    new += self._look_up(a, b)
                elif types.is_dict(a.type):
                    new += self._find_entry(a, b)
                elif isinstance(a.type, types.BagOf) and a.kind and b.type == a.type.elem:
                    new.append(self.apply(t.OCCURRENCES, (a, b), types.INT, a.kind[COPIES]))
            done.append(term)
            todo += [x for x in new if x.cost <= MAX_TERM_COST]
            todo.sort(key=attrgetter("cost"))
        return list(dict.fromkeys([*done, *self._fill_phrases(done, is_early=False)]))

    def _fill_phrases(self, terms: list[Term], is_early: bool) -> Iterator[Term]:
        """is_early: only the keys and cells of maps, from which further terms are built."""
        plain = sorted((x for x in terms if not x.cost), key=lambda x: len(x.guards))
        for phrase, kind, operator, reads in self.phrases:
            is_cell = getattr(phrase.expr, "op", "") == "index"
            is_key = reads == [t.INSTANCE] and phrase.expr.type != types.BOOL
            if is_early and not (is_cell or is_key):
                continue
            choices = [
                [x for x in plain if x.kind is self.flows.of_local(name) and is_like(x, slot)]
                for name, slot in phrase.slots
            ]
            ranked = sorted(islice(product(*choices), MAX_FILLINGS), key=_count_variables)
            for args in ranked[:MAX_FILLED]:
                operands = *args, *map(self.read, reads)
                is_call = isinstance(phrase.expr, ir.Call | ir.Byzantine)
                cost = 1 if is_call else max(1, len(_merge(x.variables for x in args)))
                term = self.apply(operator, operands, phrase.expr.type, kind.root, cost - is_cell)
                if self._is_defined(term):
                    yield term

    def _test_definedness(self, term: Term) -> bool:
        table = self.few_samples.get_table(term.variables, FEW_STATES)
        table = table.select(np.arange(len(table.states))[:FEW_ROWS])
        for guard in term.guards:
            table = table.select(table.evaluate(guard) == 1)
        return NO_VALUE not in table.evaluate(term)

    def _take_apart(self, term: Term) -> Iterator[Term]:
        kind = term.kind
        assert kind is not None
        match term.type:
            case types.Option(inner):
                yield self.apply(t.THE, (term,), inner, kind, 0, self.test(t.PRESENT, term))
            case types.Record(_, fields) if not types.is_dict(term.type):
                for i, (name, inner) in enumerate(fields):
                    field = t.make_field("{}." + name, i)
                    yield self.apply(field, (term,), inner, kind[i], kind.is_ordered)
            case types.Tuple(items):
                for i, inner in enumerate(items):
                    yield self.apply(t.make_field(f"{{}}[{i}]", i), (term,), inner, kind[i])
            case types.Union(records):
                for record in records:
                    test, project = t.make_variant(record)
                    guard = self.test(test, term)
                    yield self.apply(project, (term,), record, self.flows.of_type(record), 0, guard)
                for i, (name, inner) in enumerate(records[0].fields):
                    if all((name, inner) in x.fields for x in records):
                        field = t.make_common_field(term.type, name)
                        yield self.apply(field, (term,), inner, self.flows.of_type(records[0])[i])
            case types.Int() if not term.cost:
                for divisor in sorted(kind.moduli, key=str):
                    args = term, self.make_constant(types.INT, divisor)
                    yield self.apply(t.REMAINDER, args, types.INT, kind[f"% {divisor}"], 1)
            case types.MapOf(types.Enum(_, members) as keys, inner) if len(members) <= MAX_NAMED:
                for key in (self.make_constant(keys, x) for x in members):
                    yield self.apply(t.INDEX, (term, key), inner, kind[ITEM], 1)
            case types.Seq() | types.BagOf() | types.Set() if (
                not isinstance(term.type, types.Set) or kind[KEY].is_ordered
            ):
                yield self.apply(t.LENGTH, (term,), types.INT, kind[KEY])

    def _find_entry(self, dictionary: Term, key: Term) -> Iterator[Term]:
        """Yields `key in dictionary`, and the value of the key."""
        assert dictionary.kind is not None
        pair = dictionary.kind[ITEM]
        key_type, value_type = types.dict_parts(dictionary.type)
        if key.kind is pair[0] and is_like(key, key_type):
            has_key, entry = t.make_entry(dictionary.type)
            args, cost = (dictionary, key), bool(key.reads) + bool(key.guards)
            yield (guard := self.apply(has_key, args, types.BOOL, pair[KEY], cost))
            yield self.apply(entry, args, value_type, pair[1], cost, guard)

    def _look_up(self, whole: Term, key: Term) -> Iterator[Term]:
        assert whole.kind is not None
        if not is_like(key, whole.type.key if isinstance(whole.type, types.MapOf) else types.INT):
            return
        item = types.children(whole.type)[-1], whole.kind[ITEM]
        cost = bool(key.reads) + bool(key.guards)
        cost += isinstance(whole.type, types.MapOf) and bool(key.reads & whole.reads)
        if isinstance(whole.type, types.MapOf):
            if not isinstance(key.type, types.Int) or key.type == whole.type.key:
                yield self.apply(t.INDEX, (whole, key), *item, cost)
            elif text := type_text(whole.type.key):
                guard = self.test(t.HAS_KEY._replace(form="{1} in " + text), whole, key)
                yield self.apply(t.INDEX, (whole, key), *item, cost, guard)
        elif _is_own_index(whole, key):
            yield self.apply(t.INDEX, (whole, key), *item)
        else:
            for index in key, self.shift(t.MINUS, key, 1):
                guard = self.test(t.HAS_INDEX, whole, index)
                is_length = getattr(index, "operator", None) is t.LENGTH
                yield self.apply(
                    t.INDEX, (whole, index), *item, cost + MAX_TERM_COST * is_length, guard
                )


def _merge(groups: Iterable[Iterable[Value]]) -> tuple[Value, ...]:
    return tuple(dict.fromkeys(chain.from_iterable(groups)))


def _count_variables(terms: tuple[Term, ...]) -> int:
    """Ranks those first that have the most variables, since smaller scopes supply the others."""
    return -len(_merge(x.variables for x in terms))


def has_all(variables: tuple[Variable, ...], *terms: Term) -> bool:
    return len({x for term in terms for x in term.variables}) == len(variables)


def is_like(term: Term, other: types.Type) -> bool:
    """Are the types the same, apart from ranges and capacities?"""
    return term.type is other or outline_type(term.type) == outline_type(other)


@lru_cache(maxsize=1024)
def outline_type(whole: types.Type) -> list[object]:
    named = types.Sort | types.Enum | types.Record
    return [x.name if isinstance(x, named) else type(x) for x in types.walk_type(whole)]


def _is_own_index(sequence: Term, index: Term) -> bool:
    """Is the index a variable that ranges over the positions of this very sequence?"""
    path = [index]
    while isinstance(sequence, Application) and sequence.operator is t.INDEX:
        sequence, key = sequence.args
        path.insert(0, key)
    return any(
        sequence.reads == {x.source} and path == list(x.parts.values()) for x in index.variables
    )


@lru_cache(maxsize=1024)
def can_equal(a: types.Type, b: types.Type) -> bool:
    """Sets and maps are compared by their elements instead."""
    a, b = (x.elem if isinstance(x, types.Option) else x for x in (a, b))
    is_plain = not any(isinstance(x, types.Set | types.MapOf) for x in types.walk_type(a))
    return is_plain and outline_type(a) == outline_type(b)


def is_number(term: Term) -> bool:
    """Is it a number or an optional one, but not the content of the latter?"""
    return can_equal(term.type, types.INT) and getattr(term, "operator", None) is not t.THE
