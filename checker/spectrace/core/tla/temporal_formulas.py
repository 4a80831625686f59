r"""Translates the temporal terms of a TLA+ model to formulas over atoms (base/temporal/).

An atom is a largest subterm without temporal operators: a state predicate, or an action. The
engines evaluate atoms, and the tableau sees only their numbers. Quantifiers around temporal
formulas are expanded, so `\A n \in {1, 2} : <>done[n]` becomes `<>a0 /\ <>a1`.

Invariant: the atom under a `<>` that is an action is false on stuttering steps, so the state graph
need not have those. `[][A]_v` is therefore translated as `~<>(~[A]_v)`, and an action whose form
does not show this is refused.

The search uses this for the fairness conditions and the temporal properties of a configuration.
"""

from __future__ import annotations

from collections.abc import Sequence

from spectrace.core.base.errors import BindError
from spectrace.core.base.temporal import formulas
from spectrace.core.base.temporal.formulas import (
    Always,
    And,
    Atom,
    Eventually,
    Fair,
    Formula,
    Not,
    Or,
)
from spectrace.core.tla.language.constants import quote_value
from spectrace.core.tla.safety import Instance, value_on_stuttering
from spectrace.core.tla.semantics import terms
from spectrace.core.tla.semantics.evaluator import Evaluator
from spectrace.core.tla.semantics.printing import show
from spectrace.core.tla.semantics.terms import Kind, Level, Location, Term, make
from spectrace.core.tla.semantics.values import Value

ACTION_HINT = "write `[][A]_v` or `<><<A>>_v`"

Bindings = tuple[tuple[str, Value], ...]  # the names of the quantifiers around a term, with values


class Translator:
    """Translates terms, and numbers their atoms. Raises BindError and EvaluationError."""

    def __init__(self, evaluator: Evaluator) -> None:
        self.evaluator = evaluator
        self.state_terms: list[Term] = []
        """The term of each state atom. It has no free bound names."""
        self.action_terms: list[Term] = []
        """The term of each action atom."""
        self.descriptions: dict[Fair, str] = {}
        """Each WF and SF as it is written, with the values of the quantifiers around it."""
        self.bindings: dict[Atom, Bindings] = {}
        """The values of the quantifiers around the first use of each atom."""
        self._atoms: dict[Term, Atom] = {}
        self._strip = terms.location_stripper()
        self._instances: Sequence[Instance] | None = None

    def term_of(self, atom: Atom) -> Term:
        return (self.action_terms if atom.is_action else self.state_terms)[atom.number]

    def translate_instances(
        self, term: Term, location: Location, instances: Sequence[Instance]
    ) -> Formula:
        """Translates a safety property without the values that none of these instances has.

        All its quantifiers act as `\\A`, so what violates the result violates the property.
        """
        self._instances = instances
        try:
            return self.translate(term, location)
        finally:
            self._instances = None

    def translate(self, term: Term, location: Location, bindings: Bindings = ()) -> Formula:
        """Translates a term into a temporal formula over numbered atoms.

        `location` is that of the nearest term that has one.
        """
        location = term.location or location
        if term.level is Level.CONSTANT:
            return formulas.TRUE if self.evaluator.holds(term) else formulas.FALSE
        if term.level is Level.STATE:
            atom = self._number(term, is_action=False)
            self.bindings.setdefault(atom, bindings)
            return atom
        if term.level is Level.ACTION:
            raise _refuse(location, "an action is used as a temporal formula", ACTION_HINT)

        def part(operand: Term) -> Formula:
            return self.translate(operand, location, bindings)

        match term.kind, term.operands:
            case Kind.NOT, [body]:
                return Not(part(body))
            case Kind.AND, operands:
                return And(tuple(map(part, operands)))
            case Kind.OR, operands:
                return Or(tuple(map(part, operands)))
            case Kind.IMPLIES, [premise, conclusion]:
                return self._choose(premise, conclusion, terms.TRUE, location, bindings)
            case Kind.IF, [condition, then, otherwise]:
                return self._choose(condition, then, otherwise, location, bindings)
            case Kind.EQUIVALENT, [left, right]:
                return _if(part(left), part(right), Not(part(right)))
            case Kind.FORALL | Kind.EXISTS, _:
                return self._expand_quantifier(term, location, bindings)
            case Kind.ALWAYS, [body] if body.level is Level.ACTION:
                forbidden = make(Kind.NOT, body, location=location)
                return Not(Eventually(self._number_step(forbidden, location)))
            case Kind.EVENTUALLY, [body] if body.level is Level.ACTION:
                return Eventually(self._number_step(body, location))
            case Kind.ALWAYS, [body]:
                return Always(part(body))
            case Kind.EVENTUALLY, [body]:
                return Eventually(part(body))
            case Kind.WEAK_FAIRNESS | Kind.STRONG_FAIRNESS, _:
                return self._translate_fairness(term, location, bindings)
        raise _refuse(
            location,
            "a temporal formula is used as a value, or inside a recursive definition",
            "only Boolean operators, IF and quantifiers over constant sets can contain one",
        )

    def _number(self, term: Term, is_action: bool) -> Atom:
        """Returns the atom for a term. Terms that differ only in their locations share one."""
        key = self._strip(make(Kind.TUPLE, term, terms.TRUE if is_action else terms.FALSE))
        if key not in self._atoms:
            numbered = self.action_terms if is_action else self.state_terms
            self._atoms[key] = Atom(len(numbered), is_action)
            numbered.append(term)
        return self._atoms[key]

    def _number_step(self, term: Term, location: Location) -> Atom:
        """The atom for an action that a stuttering step must not satisfy."""
        if value_on_stuttering(term) is not False:
            raise _refuse(location, "`[]` or `<>` is applied to a plain action", ACTION_HINT)
        return self._number(term, is_action=True)

    def _choose(
        self, condition: Term, then: Term, otherwise: Term, location: Location, bindings: Bindings
    ) -> Formula:
        """Translates IF or `=>`.

        With a constant condition only one branch is translated, since the other may have no value.
        """
        test = self.translate(condition, location, bindings)
        if test in (formulas.TRUE, formulas.FALSE):
            return self.translate(then if test == formulas.TRUE else otherwise, location, bindings)
        consequence = self.translate(then, location, bindings)
        if otherwise is terms.TRUE:
            return formulas.implies(test, consequence)
        return _if(test, consequence, self.translate(otherwise, location, bindings))

    def _expand_quantifier(self, term: Term, location: Location, bindings: Bindings) -> Formula:
        domain, body = term.operands
        if any(name.kind is not Kind.BOUND for name in domain.free):
            raise _refuse(
                location,
                "the set of a quantifier around a temporal formula depends on a variable",
                "quantify over a constant set, and test membership in the body",
            )
        parts = []
        for value in self.evaluator.elements(self.evaluator.evaluate(domain)):
            inner = (*bindings, (term.data.data.text, value))
            if self._instances is None or any(each.issuperset(inner) for each in self._instances):
                quoted = quote_value(value, self.evaluator, location)
                case = terms.substitute(body, {term.data: quoted})
                parts.append(self.translate(case, location, inner))
        return And(tuple(parts)) if term.kind is Kind.FORALL else Or(tuple(parts))

    def _translate_fairness(self, term: Term, location: Location, bindings: Bindings) -> Fair:
        enabled, taken = term.operands
        fair = Fair(
            self._number(enabled, is_action=False),
            self._number(taken, is_action=True),
            strong=term.kind is Kind.STRONG_FAIRNESS,
        )
        order = self.evaluator.order
        values = ", ".join(f"{name} = {show(value, order)}" for name, value in bindings)
        description = f"{location.text} for {values}" if values else location.text
        self.descriptions.setdefault(fair, description)
        return fair


def _if(test: Formula, then: Formula, otherwise: Formula) -> Formula:
    return And((formulas.implies(test, then), Or((test, otherwise))))


def _refuse(location: Location, text: str, hint: str) -> BindError:
    error = BindError(text, location.span, hint)
    error.source = location.source
    return error
