"""Replaces the numbers that only serve as names by model values, for `check --reduce`.

With `Node = {1, 2}`, the 1 in a state may be a node or a count, so numbers cannot be permuted by
their values. But if nothing computes with the numbers of a type (flow.py), and they index no
sequence, they all come from constants and are only compared. Model values in the same order then
give the same behaviours, up to their names. The search runs on that model, and the states of a
counterexample get their numbers back before the user's own model replays them.
"""

from __future__ import annotations

from functools import cache

from spectrace.core.base.fast_dataclass import replace
from spectrace.core.tla.language.constants import quote_value
from spectrace.core.tla.reduction.flow import Flow, Source, Type, Use, list_parts
from spectrace.core.tla.semantics.evaluator import Evaluator
from spectrace.core.tla.semantics.model import Action, Formula, Model
from spectrace.core.tla.semantics.terms import Function, Kind, Location, Term, make, walk
from spectrace.core.tla.semantics.values import ModelValue, Value

MAX_NAMES = 32  # a larger set of numbers or strings is taken for data


class NumberNames:
    """The model values that stand for numbers in one model."""

    def __init__(self, evaluator: Evaluator, flow: Flow) -> None:
        self._evaluator = evaluator
        self._flow = flow
        self._rename = cache(self._rename_anew)
        self._functions: dict[Function, Function] = {}
        self._images: dict[Type, dict[Value, ModelValue]] = {}
        self.originals: dict[Value, Value] = {}
        """The number for which each new model value stands."""
        self.sets = self._find_sets()
        """A renamed use of each constant set that has one."""
        for index, own in enumerate(dict.fromkeys(x.type.root for x in self.sets.values())):
            numbers = sorted(scalar for scalar in own.scalars if type(scalar) is int)
            # The searches of one check share the order. So a name must not come again with other
            # numbers, among which its old rank would be wrong.
            self._images[own] = {x: ModelValue(f"{x}#{index}{numbers}") for x in numbers}
            for number, image in self._images[own].items():
                evaluator.order.rank(image.name)  # which puts it after all earlier ones
                self.originals[image] = number

    def _find_sets(self) -> dict[Term, Source]:
        flow = self._flow
        stored = list_parts(flow.names[variable] for variable in self._evaluator.model.variables)
        compared = {x for x in stored if x.kinds - {ModelValue} == {int} and not x.reader}
        sets: dict[Term, Source] = {}
        for source in flow.sources.values():
            own = source.type.root
            is_set = isinstance(source.value, frozenset) and len(source.value) > 1
            if is_set and own in compared and len(own.scalars) <= MAX_NAMES:
                # All uses of a set get the same names, so that the report can speak of one set.
                sets.setdefault(source.term, source).type.unify(own)
        return sets

    def rename_value(self, source: Source) -> Value:
        images = self._images.get(source.type.root, {})
        if isinstance(source.value, frozenset):
            return frozenset(images.get(scalar, scalar) for scalar in source.value)
        return images.get(source.value, source.value)

    def rename_model(self) -> Model:
        model = self._evaluator.model
        assert model.init and model.next
        relation = self._rename(model.next)
        marked = self._rename(model.mark_definitions())
        domains = {x.data: x.operands[0] for x in walk([relation]) if x.kind is Kind.EXISTS}

        def rename_action(action: Action) -> Action:
            term = self._rename(action.term)
            binders = tuple((name, domains.get(name, old)) for name, old in action.binders)
            return replace(action, term=term, binders=binders, arguments=term.operands[1:])

        def rename_all(formulas: tuple[Formula, ...]) -> tuple[Formula, ...]:
            return tuple(replace(each, term=self._rename(each.term)) for each in formulas)

        return replace(
            model,
            init=self._rename(model.init),
            next=relation,
            mark_definitions=lambda: marked,
            actions=tuple(map(rename_action, model.actions)),
            invariants=rename_all(model.invariants),
            initial_properties=rename_all(model.initial_properties),
            action_properties=rename_all(model.action_properties),
            fairness=rename_all(model.fairness),
            temporal_properties=rename_all(model.temporal_properties),
            constraints=rename_all(model.constraints),
            action_constraints=rename_all(model.action_constraints),
        )

    def _rename_use(self, term: Term, use: Use) -> Term:
        source = self._flow.sources.get(use)
        if source is None:
            return self._rename(term)
        value = self.rename_value(source)
        return term if value == source.value else quote_value(value, self._evaluator, term.location)

    def _rename_anew(self, term: Term) -> Term:
        if not self._flow.has_type(term):  # a constant formula, which was evaluated as a whole
            return term
        operands = [self._rename_use(part, (term, n)) for n, part in enumerate(term.operands)]
        data = term.data
        if term.kind is Kind.CALL:
            if data not in self._functions:
                new = Function(data.name, data.parameters, data.free, data.level, data.has_effects)
                self._functions[data] = new
                new.body = self._rename_use(data.body, (data, 0))
            data = self._functions[data]
        elif term.kind is Kind.ACTION and isinstance(data, Term):
            data = self._rename(data)
        elif term.kind is Kind.EXCEPT and self._is_mixed(self._flow.get_operand_type(term, 1)):
            operands[1] = _require_key(operands[0], operands[1], term.location)
        return make(term.kind, *operands, data=data, location=term.location)

    def _is_mixed(self, own: Type) -> bool:
        """Does a type have both renamed numbers and model values of the user?"""
        return own in self._images and ModelValue in own.kinds


def _require_key(function: Term, key: Term, location: Location | None) -> Term:
    """Returns the key, with a guard that it is in the domain.

    `[f EXCEPT ![nil] = 0]` is an error if f is a sequence, which it no longer is once renamed.
    """
    is_in_domain = make(Kind.IN, key, make(Kind.DOMAIN, function))
    failure = make(Kind.FAIL, data="a key of --reduce is outside the domain", location=location)
    return make(Kind.IF, is_in_domain, key, failure)
