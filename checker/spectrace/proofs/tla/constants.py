r"""Decides which constants of a TLA+ module are arbitrary in a proof, and which keep their values.

A `.cfg` file says `Node = {n1, n2, n3}`, but `prove --unbounded` is to cover every such set. TLA+
constants have no types, so the configured value suggests the kind of each:

    kind       example                         stands for
    sort       Node = {n1, n2, n3}             any finite, non-empty set
    family     Quorum = {{n1, n2}, {n2, n3}}   any set of subsets of a sort
    number     MaxTerm = 3                     any integer that the assumptions allow
    interval   Slot = {1, 2, 3}                1..n for any n
    frozen     ASSUME Leader \in Node          any value that this ASSUME allows

The theorem in the report states that kind. Whatever fits no kind stays fixed, and so does a set if
the spec names one of its elements, since these are then not interchangeable. Without
`--unbounded`, only sorts, and families that are defined by sizes, are treated in this way.

To open a constant is to load the module again with a *symbol*, a placeholder term, for its value.
The result goes to translation/ as a `Problem`. An override such as `Nat <- Few`, which only makes
an infinite set finite for TLC, is dropped from a proof for all sizes. TOP is the greatest number
in the finite instances that are sampled instead (translation/infinite.py). The entries of the
`.cfg` file (`module.assignments`) have the forms `C = 3`, `C = 1..N` or `C <- Def`.
"""

from __future__ import annotations

import re
from collections.abc import Collection, Iterable, Mapping, Sequence
from contextlib import suppress
from dataclasses import replace
from math import comb

from spectrace.core.interface.errors import SpecErrors
from spectrace.core.interface.runtime import Meter, WorkLimitExceeded
from spectrace.core.interface.tla import (
    Assignment,
    EvaluationError,
    Evaluator,
    Formula,
    Kind,
    LoadedSpec,
    Location,
    Model,
    ModelValue,
    Term,
    Value,
    boolean,
    conjuncts,
    expand,
    make,
    number,
    silence,
    syntax,
    walk,
)
from spectrace.proofs.tla.translation import forms
from spectrace.proofs.tla.translation.bounds import MAX_BELOW_TOP, TOP
from spectrace.proofs.tla.translation.forms import call, find_symbols, symbol
from spectrace.proofs.tla.translation.infinite import is_infinite
from spectrace.proofs.tla.translation.spec import Problem

INFINITE_SETS = ("Nat", "Int", "Seq")
TYPE_INVARIANT = re.compile(r"Type_?(OK|Ok|Inv|Invariant|Correct)$")
SAMPLED_TOP = 2  # the greatest number in small instances, unless the configuration has one
VALUE_UNITS = 100_000  # of work, for the value of a constant


class Constants:
    """The constants of a configured module, by their kinds.

    invariants: expressions to prove besides those of the configuration.
    fixed: constants that must keep their values.

    `values` has the configured value of each constant, or None if it cannot be evaluated.
    `_open_all_but` sets `sorts`, `families`, `intervals` and `frozen`, which list the arbitrary
    ones by kind, and `model`, the module with symbols for these. It also sets `sizes`: the
    configured size of each sort, value of each number, and greatest element of each interval.
    """

    def __init__(
        self, module: LoadedSpec, unbounded: bool, invariants: Sequence[str], fixed: Collection[str]
    ) -> None:
        self.module = module
        self.unbounded = unbounded
        self.invariants = invariants
        self._evaluator = silence(Evaluator(module.model))
        self.values = {x.name: self._evaluate(x.term) for x in module.model.constants}
        self.instantiated = [x for x in list_instantiated_assumptions(module) if self._holds(x)]
        """The assumptions of instantiated modules that the configuration satisfies."""
        self.dropped: list[Assignment] = []
        """The entries of the configuration that make an infinite set finite."""
        if unbounded:
            self.dropped = self._find_finite_stand_ins()
        # An entry such as `Quorum <- Majorities` may define a constant in terms of another, and
        # must then stay as it is. To find these entries, load the module with symbols for the
        # constants, and see which of the definitions contain one.
        atoms = {name for name, value in self.values.items() if _is_atom(value)}
        symbolic = self.load({name: symbol(name) for name in self.values.keys() - atoms})
        self.defined = [
            entry.name.text
            for entry in module.assignments
            if self.name_constant(entry) and find_symbols([symbolic.expand_value(entry)])
        ]
        """The constants that the configuration defines in terms of others."""
        # Read the assumptions with symbols too, so that they show how the constants are related.
        symbols = {name: symbol(name) for name in self.values if name not in self.defined}
        clauses = _list_clauses(self._list_assumptions(self.load(symbols))) if unbounded else []
        # For each constant C with `ASSUME C \in S` or `ASSUME C \subseteq S`, the set S.
        self._domains = {name: x.operands[1] for name, x in _find_memberships(clauses).items()}
        equations = [x.term.operands for x in clauses if x.term.kind is Kind.EQUAL]
        # A constant with an assumption such as `N = 3` keeps its value.
        given = [forms.symbol_name(left) for left, right in equations if not find_symbols([right])]
        self.named: set[str] = set()
        """The sets that are fixed because an element is named."""
        # Fixing one set changes the kinds of other constants, so repeat until no new set is named.
        while named := self._open_all_but({*fixed, *given, *self.defined, *self.named}):
            self.named |= named

    def _evaluate(self, term: Term) -> Value:
        """Returns the value of a constant term, or None if it fails, is costly or has effects."""
        with suppress(EvaluationError, WorkLimitExceeded), Meter(VALUE_UNITS).running():
            return None if term.has_effects else expand(self._evaluator.evaluate(term))
        return None

    def _holds(self, assumption: syntax.Symbol) -> bool:
        with suppress(SpecErrors):
            term = self.module.expand(assumption).term
            return not term.free and self._evaluate(term) is boolean(True)
        return False

    def _list_assumptions(self, module: LoadedSpec) -> tuple[Formula, ...]:
        return (*module.model.assumptions, *map(module.expand, self.instantiated))

    def name_constant(self, entry: Assignment) -> str:
        """Returns the constant that a `.cfg` entry sets, or "" if it replaces something else."""
        target = self.module.find_replaced(entry)
        return target.name if isinstance(target, syntax.Declaration) and not target.arities else ""

    def load(self, terms: Mapping[str, Term]) -> LoadedSpec:
        """The module with other values for some constants."""
        entries = [entry for entry in self.module.assignments if entry not in self.dropped]
        return self.module.reconfigure(
            [replace(x, value=terms.get(self.name_constant(x), x.value)) for x in entries]
        )

    def find_fixed_values(self) -> dict[str, Value]:
        """The constants that have their configured values in the proof, whatever the others are."""
        values = {name: value for name, value in self.values.items() if value is not None}
        if not self.unbounded:
            return values
        terms = {x.name: x.term for x in self.model.constants if not find_symbols([x.term])}
        return {x: v for x, v in values.items() if x in terms and self._evaluate(terms[x]) == v}

    def select_claims(self, module: LoadedSpec, invariants: Sequence[str]) -> Model:
        """Returns the model with only the properties to be proved, and nothing that hides states.

        `invariants` are further expressions to prove. Only a proof of one configuration keeps the
        constraints.
        """
        model = module.model
        on_states, on_steps = list_claims(module)
        known = {formula.name for formula in on_states}
        on_states += [module.predicate(text) for text in invariants if text not in known]
        bounds = () if self.unbounded else model.bounds
        return replace(
            model,
            assumptions=self._list_assumptions(module),
            invariants=tuple(on_states),
            action_properties=tuple(on_steps),
            initial_properties=(),
            constraints=tuple(x for x in model.constraints if x in bounds),
            action_constraints=tuple(x for x in model.action_constraints if x in bounds),
            symmetry=None,
            view=None,
        )

    def _find_finite_stand_ins(self) -> list[Assignment]:
        """Returns the overrides of `Nat`, `Int` and `Seq`, and any that shrink an infinite set."""
        module = self.module
        entries = [x for x in module.assignments if not self.name_constant(x)]
        library = [x for x in entries if _is_infinite_set(module.find_replaced(x))]

        # Does the entry replace an infinite set by what may be a subset of it? The original set is
        # found by loading the module without this entry, and without those for `Nat`, `Int` and
        # `Seq`.
        def is_part(entry: Assignment) -> bool:
            namesakes = [x for x in entries if x.name.text == entry.name.text]
            others = [x for x in module.assignments if x not in (*library, *namesakes)]
            with suppress(SpecErrors):
                whole = _find_meaning(module.reconfigure(others), entry)
                test = make(Kind.SUBSETEQ, _find_meaning(module, entry), whole)
                return is_infinite(whole) and self._evaluate(test) is not boolean(False)
            return False

        return [x for x in entries if x in library or (module.find_replaced(x) and is_part(x))]

    def _open_all_but(self, kept: Collection[str]) -> set[str]:
        """Gives a kind to each constant that is not in `kept`, and loads the module with symbols.

        Returns the sorts of which that module names an element. They have to be fixed too.
        """
        values = {name: value for name, value in self.values.items() if name not in kept}
        # The constants that an ASSUME draws from another one, such as `Faulty \subseteq Node`. They
        # are no sorts or intervals, and are frozen if no other kind fits.
        dependent = [x for x in self._domains if x in values and find_symbols([self._domains[x]])]
        sets = {name: x for name, x in values.items() if isinstance(x, frozenset) and x}
        basic = {name: value for name, value in sets.items() if name not in dependent}
        # A sort is a set of atoms that shares none with another set. Each maps to its elements.
        self.sorts = {
            name: list(self._evaluator.elements(value))
            for name, value in basic.items()
            if all(map(_is_atom, value)) and sum(bool(value & x) for x in basic.values()) == 1
        }
        self.terms = {name: symbol(name) for name in self.sorts}
        """What stands for each constant that is not fixed."""
        self.sizes = {name: len(members) for name, members in self.sorts.items()}
        self.families: dict[str, str] = {}  # the sort of each
        self.intervals: dict[str, int] = {}
        """The least element of each set of consecutive numbers. Its symbol is the greatest."""
        for name, value in values.items():
            if name in sets and (sort := self._find_sort_of_family(value)):
                self._open_family(name, sort)
            elif self.unbounded and type(value) is int:
                self.terms[name] = symbol(name)
                self.sizes[name] = value
            elif self.unbounded and name in basic and _is_interval(value):
                self.terms[name] = call("..", number(min(value)), symbol(name))
                self.intervals[name] = min(value)
                self.sizes[name] = max(value)
        self.frozen = []
        for name in dependent:
            if name not in self.terms and find_symbols([self._domains[name]]) & self.terms.keys():
                self.terms[name] = symbol(name)
                self.frozen.append(name)
        self._opened = self.load(self.terms)
        self.model = self.select_claims(self._opened, self.invariants)
        memberships = _find_memberships(_list_clauses(self.model.assumptions))
        self._memberships = {name: memberships[name] for name in self.frozen}
        return self._find_named_sorts([*self._list_roots(), *self._memberships.values()])

    def _find_sort_of_family(self, family: frozenset[Value]) -> str | None:
        for sort in self.sorts:
            if all(isinstance(x, frozenset) and x <= self.values[sort] for x in family):
                return sort
        return None

    def _open_family(self, name: str, sort: str) -> None:
        """Enters the term that stands for a set of subsets of `sort`.

        With `--unbounded`, it is a symbol. Otherwise the family must keep its value, and gets a
        term only if that can be written without naming an element: `{{n1, n2}, {n1, n3}, {n2, n3}}`
        becomes the subsets of `Node` whose cardinality is in `{2}`. Any other family keeps its
        entry, so where the spec uses it, it names elements and fixes the sort.
        """
        family = self.values[name]
        if self.unbounded:
            self.terms[name] = symbol(name)
            self.families[name] = sort
            return
        # Does the family have all subsets of each size that occurs in it?
        sizes = sorted(set(map(len, family)))
        if len(family) == sum(comb(self.sizes[sort], size) for size in sizes):
            allowed = make(Kind.SET, *map(number, sizes))
            self.terms[name] = forms.binder(
                Kind.FILTER,
                make(Kind.POWERSET, symbol(sort)),
                lambda subset: forms.is_in(call("Cardinality", subset), allowed),
            )

    def _list_roots(self) -> list[Term]:
        """Returns the terms of Init, Next, the properties and the constraints."""
        model = self.model
        formulas = (*model.invariants, *model.action_properties, *model.bounds)
        return [*filter(None, [model.init, model.next]), *(formula.term for formula in formulas)]

    def _find_named_sorts(self, roots: Iterable[Term]) -> set[str]:
        atoms = list_atoms(roots)
        return {name for name, members in self.sorts.items() if not atoms.isdisjoint(members)}

    def list_model_values(self) -> list[str]:
        """The names of the model values that the spec mentions."""
        return sorted(x.name for x in list_atoms(self._list_roots()) if isinstance(x, ModelValue))

    def make_problem(self, lemmas: Collection[str]) -> Problem:
        """Returns the input of the translation, without the constants that nothing depends on."""
        clauses = _list_clauses(self.model.assumptions) if self.unbounded else []
        # An ASSUME that names an element of a sort is left out. That is sound, since the theorem
        # then has fewer premises.
        clauses = [x for x in clauses if not self._find_named_sorts([x.term])]
        used = find_symbols(self._list_roots())
        # A constant is also used if an assumption links it to a used one. One round for each
        # constant reaches the fixed point.
        for _ in self.terms:
            used |= {sort for family, sort in self.families.items() if family in used}
            for clause in clauses:
                names = find_symbols([clause.term])
                used |= names if names & used else set()
        sizes = {name: size for name, size in self.sizes.items() if name in used}
        return Problem(
            self.model,
            self.unbounded,
            sizes | {TOP: self._choose_top()},
            [name for name in self.sorts if name in used],
            {name: sort for name, sort in self.families.items() if name in used},
            {name: term for name, term in self._memberships.items() if name in used},
            [clause for clause in clauses if find_symbols([clause.term]) & used],
            [x for x in self._list_type_invariants() if find_symbols([x]) <= used],
            lemmas,
            # These are the numbers whose configured values are not negative.
            [name for name in sizes if type(self.values[name]) is int and sizes[name] >= 0],
        )

    def _choose_top(self) -> int:
        """Returns TOP for sampled instances: the end of a dropped range, within a limit."""
        for entry in self.dropped:
            with suppress(SpecErrors):
                value = self._evaluate(_find_meaning(self.module, entry))
                if isinstance(value, frozenset) and _is_interval(value):
                    return int(min(max(*value, 0), MAX_BELOW_TOP))
        return SAMPLED_TOP

    def _list_type_invariants(self) -> list[Term]:
        """Returns the conjuncts of the invariants and of any `TypeOK`, which suggest ranges."""
        terms = [formula.term for formula in self.model.invariants]
        for name in filter(TYPE_INVARIANT.search, self.module.names):
            with suppress(SpecErrors):
                terms.append(self._opened.expression(name))
        parts = [part for term in terms for part in conjuncts(term)]
        return [part for part in parts if find_symbols([part]).isdisjoint(self.frozen)]


def list_left_out(model: Model) -> list[str]:
    """The properties that are not made of invariants and conditions on steps."""
    formulas = (*model.initial_properties, *model.temporal_properties, *model.postconditions)
    return list(dict.fromkeys(formula.name for formula in formulas))


def list_claims(module: LoadedSpec) -> tuple[list[Formula], list[Formula]]:
    """Returns the formulas that can be proved of states, and those that can be proved of steps.

    A PROPERTY is proved entirely or not at all.
    """
    model = module.model
    partial = {x.name for x in (*model.initial_properties, *model.temporal_properties)}
    # `model.invariants` has those of INVARIANT first, and then the parts `[]P` of the properties.
    count = len(module.config.names("INVARIANT"))
    parts = [x for x in model.invariants[count:] if x.name not in partial]
    on_steps = [x for x in model.action_properties if x.name not in partial]
    return [*model.invariants[:count], *parts], on_steps


def list_instantiated_assumptions(module: LoadedSpec) -> list[syntax.Symbol]:
    found = syntax.see_through_instances(module.root, lambda each: each.assumptions)
    return [symbol for symbol in found if isinstance(symbol, syntax.Imported)]


def _is_infinite_set(target: syntax.Symbol | None) -> bool:
    original = target and syntax.original_of(target)
    return isinstance(original, syntax.Native) and original.name in INFINITE_SETS


def _find_meaning(module: LoadedSpec, entry: Assignment) -> Term:
    """The term for the name that an entry replaces, which may be one of an instantiated module.

    Raises SpecErrors."""
    target = module.find_replaced(entry)
    if target is None or target.arities:
        return forms.UNDEFINED

    def select(each: syntax.Module) -> list[syntax.Symbol]:
        # For an entry with `[Module]`, look for an instance of the module that has the name.
        is_here = each.symbols.get(target.name) is target or not entry.module
        return [target] if is_here else []

    view = next(syntax.see_through_instances(module.root, select), None)
    return module.expand(view).term if view else forms.UNDEFINED


def list_atoms(roots: Iterable[Term]) -> set[Value]:
    """The strings, field names and model values in some terms."""
    atoms: set[Value] = set()
    for term in walk(roots):
        if term.kind in (Kind.RECORD, Kind.RECORD_SET):
            atoms.update(term.data)
        elif term.kind is Kind.STRING:
            atoms.add(term.data)
        elif term.kind is Kind.MODEL_VALUE and not forms.symbol_name(term):
            atoms.add(ModelValue(term.data))
    return atoms


def _list_clauses(assumptions: Iterable[Formula]) -> list[Formula]:
    """Splits the assumptions into their distinct conjuncts.

    Each has the location of its conjunct of the ASSUME, not one in a definition that it uses.
    """
    clauses: list[Formula] = []
    for whole in assumptions:
        for term, location in _list_written_conjuncts(whole.term, whole.location):
            for part in forms.split_clauses(term):
                if not any(forms.is_same(part, known.term) for known in clauses):
                    clauses.append(Formula(whole.name, part, location))
    return clauses


def _list_written_conjuncts(term: Term, location: Location) -> Iterable[tuple[Term, Location]]:
    is_written = term.kind is Kind.AND and len(location.parts) == len(term.operands)
    return zip(term.operands, location.parts, strict=True) if is_written else [(term, location)]


def _find_memberships(clauses: Iterable[Formula]) -> dict[str, Term]:
    r"""Returns, for each constant C, the first clause `C \in S` or `C \subseteq S`."""
    found: dict[str, Term] = {}
    for clause in clauses:
        if clause.term.kind in (Kind.IN, Kind.SUBSETEQ):
            found.setdefault(forms.symbol_name(clause.term.operands[0]), clause.term)
    return found


def _is_atom(value: Value) -> bool:
    return isinstance(value, str | ModelValue)


def _is_interval(values: frozenset[Value]) -> bool:
    return set(map(type, values)) == {int} and max(values) - min(values) == len(values) - 1
