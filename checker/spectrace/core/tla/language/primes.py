r"""Pushes primes down to the variables, so that no evaluator has to know about priming.

This is one of the last passes of loading a TLA+ model; definitions are already inlined
(expand.py). Afterwards `x'` is a leaf of the kind NEXT, as `x` is one of the kind VARIABLE:

    (x + y)'             x' + y'
    UNCHANGED <<x, y>>   x' = x /\ y' = y
    [A]_v                A \/ UNCHANGED v
    <<A>>_v              A /\ ~(v' = v)

A `StateView` maps each variable to its term in one state, and translates terms for that state. To
translate `e'` is to translate e in the view of the following state.

`ENABLED A` asks whether A has a step to any next state at all, so it binds the NEXT terms in A. In
`(ENABLED A)'`, unprimed variables are already NEXT terms, so A gets fresh ones for its primes.

In `INSTANCE M WITH v <- e`, each use of v is a SUBSTITUTED term with both v and e. It is normally
replaced by e. But under an ENABLED in M, `v'` stays a variable of its own, since TLA+ asks there
for a next value of v, and not of the variables in e.
"""

from __future__ import annotations

from collections.abc import Sequence

from spectrace.core.tla.language import errors
from spectrace.core.tla.language.environment import restrict_environment
from spectrace.core.tla.semantics import terms
from spectrace.core.tla.semantics.terms import Function, Kind, Location, Term, Variable, make

_PRIMING = (Kind.PRIME, Kind.UNCHANGED, Kind.STEP_OR_STUTTER, Kind.CHANGING_STEP)


class StateView:
    """Translates terms for one state: the current one, or the next one of a step or an ENABLED."""

    def __init__(self, variables: Sequence[Variable], values: dict[Variable, Term]) -> None:
        self.variables = variables
        self.values = values
        """The term for each variable in this state."""
        self.following: StateView | None = None
        """The state that primes refer to; None if this is itself a primed state."""
        self.enclosing: StateView | None = None
        """Inside a primed ENABLED: the state that gives the variables their values."""
        self._terms: dict[Term, Term] = {}
        self._functions: dict[Function, Function] = {}
        # The cache of `_enter_enabled`, by its argument.
        self._enabled: dict[tuple[Variable, ...], StateView] = {}

    @classmethod
    def of_step(cls, variables: Sequence[Variable]) -> StateView:
        """The first state of a step of the model."""
        view = cls(variables, {v: make(Kind.VARIABLE, data=v) for v in variables})
        view.following = cls(variables, {v: make(Kind.NEXT, data=v) for v in variables})
        return view

    def translate(self, term: Term) -> Term:
        """The term as this view reads it, which is cached. Raises SpecErrors."""
        result = self._terms.get(term)
        if result is None:
            result = self._terms[term] = self._translate(term)
        return result

    def _translate(self, term: Term) -> Term:
        kind = term.kind
        if kind is Kind.VARIABLE or kind is Kind.SUBSTITUTED:
            if self.enclosing:
                return self.enclosing.translate(term)
            # A variable of an instance has an entry only in the next state of an ENABLED in that
            # instance. Elsewhere its replacement is translated.
            return self.values.get(term.data) or self.translate(term.operands[0])
        # An ACTION term only gives its formula a name for traces, which is dropped here.
        if kind is Kind.ACTION:
            return self.translate(term.operands[0])
        if kind in _PRIMING:
            return self._translate_step(term)
        if kind is Kind.ENABLED:
            # Before this pass, `data` has the variables of the instantiated modules around the
            # ENABLED. Afterwards it has the NEXT terms that the ENABLED binds.
            inner = self._enter_enabled(term.data)
            assert inner.following is not None
            bound = tuple(inner.following.values.values())
            action = inner.translate(term.operands[0])
            return make(kind, action, data=bound, location=term.location)
        operands = [self.translate(operand) for operand in term.operands]
        if kind is Kind.CALL:
            function = self._translate_function(term.data)
            return make(kind, *operands, data=function, location=term.location)
        result = terms.with_operands(term, operands)
        is_level = term.data == "TLC!TLCGet" and operands == [terms.string("level")]
        # `TLCGet("level")` is the depth of the current state, so under a prime it is one more.
        if kind is Kind.EFFECT and is_level and self.following is None:
            one = terms.number(1)
            return make(Kind.BUILTIN, result, one, data="Naturals!+", location=term.location)
        # This has nothing to do with primes: it makes `IOEnv[name]` read only that variable.
        return restrict_environment(result)

    def _translate_function(self, old: Function) -> Function:
        """Returns this view's copy of a function that was not inlined, such as a recursive one.

        The copy is cached before its body is translated, so that a recursive call finds it.
        """
        if old not in self._functions:
            new = self._functions[old] = Function(old.name, old.parameters)
            new.body = self.translate(old.body)
        return self._functions[old]

    def _translate_step(self, term: Term) -> Term:
        """Translates a prime, an UNCHANGED, `[A]_v` or `<<A>>_v`. The last operand is primed."""
        location = term.location
        assert location is not None
        if self.following is None:
            hint = "it is passed to an operator that primes its parameter"
            raise errors.error(errors.LEVEL, "this action is primed again", location, hint)
        new = self.following.translate(term.operands[-1])
        if term.kind is Kind.PRIME:
            return new
        old = self.translate(term.operands[-1])
        if term.kind is Kind.UNCHANGED:
            return _make_unchanged(new, old, location)
        action = self.translate(term.operands[0])
        if term.kind is Kind.STEP_OR_STUTTER:
            return make(Kind.OR, action, _make_unchanged(new, old, location), location=location)
        is_same = make(Kind.EQUAL, new, old, location=location)
        return make(Kind.AND, action, make(Kind.NOT, is_same, location=location), location=location)

    def _enter_enabled(self, instantiated: tuple[Variable, ...]) -> StateView:
        """The first state of the step that an ENABLED asks for.

        Inside an instance, that step gives values to the instantiated module's own variables.
        """
        if instantiated not in self._enabled:
            inner = self._enabled[instantiated] = StateView(self.variables, self.values)
            # A view without `following` is a primed one, so this is `(ENABLED A)'`, and the
            # unprimed variables of A have their values from this view.
            inner.enclosing = self.enclosing if self.following else self
            following = {}
            for variable in [*self.variables, *instantiated]:
                # Under a prime, the model's NEXT terms already stand for this state, so the step
                # gets fresh variables. The index -1 says that they have no place in a state.
                own = Variable(variable.name, -1, variable.location)
                following[variable] = make(Kind.NEXT, data=own if inner.enclosing else variable)
            inner.following = StateView(self.variables, following)
        return self._enabled[instantiated]


def _make_unchanged(new: Term, old: Term, location: Location) -> Term:
    if new.kind is Kind.TUPLE and old.kind is Kind.TUPLE:
        pairs = zip(new.operands, old.operands, strict=True)
        parts = [_make_unchanged(first, second, location) for first, second in pairs]
        return make(Kind.AND, *parts, location=location)
    return make(Kind.EQUAL, new, old, location=location)
