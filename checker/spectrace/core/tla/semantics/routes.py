r"""Restricts the next-state relation of a TLA+ model to the steps that use one definition.

A log names its steps after definitions, such as `Send`. To follow it, the checker needs the steps
of `Next` that go through that definition (core/models/tla/solver.py).

A *route* is the relation without the alternatives to one use of the definition. In

    Next == \E n \in Node : up[n] /\ (Send(n) \/ IF full THEN Drop(n) ELSE Send(Peer(n)))

there are two routes to `Send`:

    \E n \in Node : up[n] /\ Send(n)
    \E n \in Node : up[n] /\ ~full /\ Send(Peer(n))

Each route implies `Next`. Solving only the body of `Send` would lose `Node` and the guards.

Definitions are inlined in a model, so routes are cut from `Model.mark_definitions()`: a copy of
`Next` in which an ACTION term with the definition's names wraps each use.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator
from functools import cache
from typing import NamedTuple

from spectrace.core.tla.semantics.model import Definition, Model
from spectrace.core.tla.semantics.terms import (
    Kind,
    Level,
    Term,
    conjuncts,
    make,
    number,
    with_operands,
)


class Route(NamedTuple):
    formula: Term
    arguments: dict[str, Term]
    """The arguments of this use of the definition, by the names of its parameters."""
    binders: dict[Term, Term]
    """The BOUND terms of the `\\E` around the definition and inside it, with their sets."""

    def list_choices(self) -> Iterator[tuple[str, Term, Term]]:
        r"""Yields (name, BOUND term, value) for each name that an `\E` binds and is no argument.

        `\E <<a, b>> \in S` has one BOUND term with the text "<<a, b>>", and the values of a and b
        are its components.
        """
        for binder in self.binders:
            text = binder.data.text
            for position, name in enumerate(text.strip("<>").split(", "), 1):
                value = binder if name == text else make(Kind.APPLY, binder, number(position))
                if name not in self.arguments and value not in self.arguments.values():
                    yield name, binder, value

    def find_unused_binders(self) -> set[Term]:
        """The BOUND terms that nothing on this route reads, as they serve other actions."""

        @cache
        def collect_used(term: Term) -> frozenset[Term]:
            parts = dict(list_subactions(term))
            if not parts:
                return term.free
            # The further operands of an ACTION term only label the step.
            others = () if term.kind is Kind.ACTION else term.operands[: min(parts)]
            used = [*map(collect_used, parts.values()), *(x.free for x in others)]
            return frozenset[Term]().union(*used)

        return self.binders.keys() - collect_used(self.formula)

    def require_choices(self, names: Collection[str]) -> Route:
        """Returns the route without the disjuncts that do not bind these names.

        A step for which a log gives those names cannot come from them, and they may be infinite.
        """
        formula = self.formula
        for name in names:
            if binders := {binder for each, binder, _ in self.list_choices() if each == name}:
                formula = _keep_binders(formula, binders) or formula
        return self._replace(formula=formula)


def _keep_binders(term: Term, binders: set[Term]) -> Term | None:
    """Restricts a formula to the steps that bind one of `binders`; None if there are none."""
    if term.kind is Kind.EXISTS and term.data in binders:
        return term
    kept = {n: x for n, part in list_subactions(term) if (x := _keep_binders(part, binders))}
    if not kept:
        return None
    if term.kind is Kind.OR:
        first, *others = kept.values()
        return with_operands(term, [first, *others]) if others else first
    if term.kind is Kind.AND and len(kept) > 1:  # any of them may do it
        return term
    return with_operands(term, [kept.get(n, part) for n, part in enumerate(term.operands)])


def list_subactions(term: Term) -> list[tuple[int, Term]]:
    """The operands that a step may satisfy as a part of this formula, with their positions."""
    operands = list(enumerate(term.operands))
    if term.kind in (Kind.EXISTS, Kind.IF, Kind.IMPLIES):
        return operands[1:]
    if term.kind is Kind.ACTION:
        return operands[:1]
    return operands if term.kind in (Kind.AND, Kind.OR) else []


def is_definition(term: Term) -> bool:
    return type(term.data) is Definition


def collect_binders(action: Term) -> dict[Term, Term]:
    """The BOUND terms of the `\\E` inside an action, with their sets."""

    @cache
    def collect(term: Term) -> dict[Term, Term]:
        is_choice = term.kind is Kind.EXISTS and term.level is Level.ACTION
        binders = {term.data: term.operands[0]} if is_choice else {}
        for _, part in list_subactions(term):
            binders |= collect(part)
        return binders

    return collect(action)


class Routes:
    """Finds the routes of one model."""

    def __init__(self, model: Model) -> None:
        self._model = model
        self._relation = model.mark_definitions()
        self._names_within = cache(self._collect_names)
        self.names = list(self._names_within(self._relation))
        """The names of all definitions and PlusCal labels. The first names the whole relation."""

    def find(self, name: str) -> list[Route]:
        return list(self._restrict(self._relation, name))

    def _list_names(self, term: Term) -> tuple[str, ...]:
        if not is_definition(term):
            return ()
        label = self._model.find_label(term.location)
        return (*term.data.names, label.label) if label else term.data.names

    def _collect_names(self, term: Term) -> dict[str, None]:
        names = dict.fromkeys(self._list_names(term))
        for _, part in list_subactions(term):
            names |= self._names_within(part)
        return names

    def _restrict(self, term: Term, name: str) -> Iterator[Route]:
        """Yields a route for each use of the named definition within a term."""
        if name in self._list_names(term):
            yield self._make_target(term)
            return
        own = {term.data: term.operands[0]} if term.kind is Kind.EXISTS else {}
        for position, part in list_subactions(term):
            if name in self._names_within(part):
                for formula, arguments, binders in self._restrict(part, name):
                    yield Route(_require(term, position, formula), arguments, own | binders)

    def _make_target(self, term: Term) -> Route:
        arguments = dict(zip(term.data.parameters, term.operands[1:], strict=True))
        label = self._model.find_label(term.location)
        if label and label.process and not arguments:
            arguments = _find_process(term)
        data = term.data._replace(is_target=True)
        target = make(Kind.ACTION, *term.operands, data=data, location=term.location)
        return Route(target, arguments, collect_binders(term))


def _require(term: Term, position: int, part: Term) -> Term:
    """Returns `term` with `part` as the operand at a position, restricted to steps that take it."""
    operands = term.operands
    if term.kind is Kind.OR:
        return part
    if term.kind in (Kind.IF, Kind.IMPLIES):
        return make(Kind.AND, operands[0] if position == 1 else make(Kind.NOT, operands[0]), part)
    return with_operands(term, [*operands[:position], part, *operands[position + 1 :]])


def _find_process(action: Term) -> dict[str, Term]:
    """Returns {"self": id} for the action of a single PlusCal process, or else nothing.

    Such an action has no parameter, but begins with `pc[id] = "a"`.
    """
    while action.kind is Kind.ACTION:
        action = action.operands[0]
    guard = conjuncts(action)[0]
    if guard.kind is Kind.EQUAL and guard.operands[0].kind is Kind.APPLY:
        variable, process = guard.operands[0].operands
        if variable.kind is Kind.VARIABLE and variable.data.name == "pc":
            return {"self": process}
    return {}
