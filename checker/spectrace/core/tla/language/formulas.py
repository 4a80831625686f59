r"""Splits a specification and its properties into the parts that a search checks, as TLC does.

A conjunct is classified by its form. A specification `Init /\ [][Next]_v /\ F` gives the initial
predicate, the next-state relation and the fairness. In a property, `P` is about initial states,
`[]P` is an invariant, and `[][A]_v` is checked on each step. Only the rest needs a search for
cycles.

The next-state relation is split along disjunctions and existential quantifiers into actions, which
name the steps of a trace. Definitions are already inlined, but each one that is an action has left
a *label*: an ACTION term around its body, with its name and arguments (expand.py). So

    Next == Tick \/ \E n \in Node : Send(n) \/ Drop(n)

has the actions Tick, Send and Drop, and the last two have the *binder* `n \in Node`.

All terms that come in still have their primes. The parameter `finish` is the last pass of loading,
which removes primes and labels and so makes a term ready for evaluation.

The `level` of a term is CONSTANT, STATE, ACTION (it has primes) or TEMPORAL, in this order. The
terms that are taken apart here have these parts:

    term                      operands               data
    EXISTS, FORALL            set, body              the bound name
    STEP_OR_STUTTER `[A]_v`   A, v
    ACTION, as a label        body, arguments…       (name, names of the parameters, context)
    ACTION, as a leaf         finished body, same    the name

A *leaf* is one action in the relation that a split returns. The context of a label leads to the
INSTANCE statements through which its definition was reached.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping, Sequence
from functools import cache

from spectrace.core.base.fast_dataclass import dataclass, field, replace
from spectrace.core.tla.language import errors
from spectrace.core.tla.language.errors import Mistake
from spectrace.core.tla.semantics.model import Action, Definition, Formula
from spectrace.core.tla.semantics.terms import (
    TRUE,
    Kind,
    Level,
    Location,
    Term,
    make,
    string,
    with_operands,
)

UNNAMED_ACTION = "UnnamedAction"  # TLC's name for one that is no part of a definition


@dataclass
class Specification:
    r"""The parts of `Init /\ [][Next]_subscript /\ Fairness`."""

    init: list[Formula] = field(default_factory=list)
    next: Formula | None = None
    subscript: Formula | None = None
    fairness: list[Formula] = field(default_factory=list)


@dataclass
class Properties:
    """The conjuncts of properties, by their form: `P`, `[]P`, `[][A]_v`, and any other."""

    initial: list[Formula] = field(default_factory=list)
    invariants: list[Formula] = field(default_factory=list)
    actions: list[Formula] = field(default_factory=list)
    temporal: list[Formula] = field(default_factory=list)


def _unlabel(term: Term) -> Term:
    while term.kind is Kind.ACTION:
        term = term.operands[0]
    return term


def _conjuncts(term: Term, location: Location) -> Iterator[tuple[Term, Location]]:
    """Splits a formula down to its state predicates, actions and other temporal formulas."""
    if term.kind is not Kind.AND or term.level is not Level.TEMPORAL:
        yield term, term.location or location
        return
    # `parts` says where each operand was written, before definitions were inlined.
    parts = term.location.parts if term.location else ()
    for index, operand in enumerate(term.operands):
        yield from _conjuncts(operand, parts[index] if parts else location)


def _boxed_step(term: Term) -> Term | None:
    """`[A]_v`, if the term is `[][A]_v`."""
    if term.kind is not Kind.ALWAYS:
        return None
    step = _unlabel(term.operands[0])
    return step if step.kind is Kind.STEP_OR_STUTTER else None


def split_specification(specification: Formula) -> Specification:
    """Splits a specification into initial predicate, next-state relation and the rest.

    Raises SpecErrors if it does not have that form.
    """
    spec = Specification()
    name = specification.name
    for term, location in _conjuncts(specification.term, specification.location):
        if term.level <= Level.STATE:
            spec.init.append(Formula(name, term, location))
        elif term.level is Level.ACTION:
            message = f"this conjunct of `{name}` is an action"
            hint = "a specification has the form `Init /\\ [][Next]_vars /\\ Fairness`"
            raise errors.error(errors.LEVEL, message, location, hint, Mistake.ACTION_AS_FORMULA)
        elif step := _boxed_step(term):
            if spec.next:
                message = f"`{name}` has a second conjunct of the form `[][A]_v`"
                hint = "combine the actions, or name this one as an ACTION_CONSTRAINT"
                raise errors.error(errors.UNSUPPORTED, message, location, hint)
            spec.next = Formula(name, step.operands[0], location)
            spec.subscript = Formula(name, step.operands[1], location)
        elif term.kind is Kind.ALWAYS and term.operands[0].level <= Level.STATE:
            message = "a specification with a conjunct `[]P` is not supported, as in TLC"
            hint = "add P to the initial predicate and P' to the action, or make P a CONSTRAINT"
            raise errors.error(errors.UNSUPPORTED, message, location, hint)
        else:
            spec.fairness.append(Formula(name, term, location))
    return spec


def split_property(formula: Formula, properties: Properties) -> None:
    """Adds the conjuncts of a property, also those below a constant `\\A`. Raises SpecErrors."""

    # `outer` has the quantifiers around a conjunct. They are put back around each part, so
    # `\A n \in Node : []P(n)` gives the invariant `\A n \in Node : P(n)`.
    def add(parts: list[Formula], term: Term, location: Location, outer: list[Term]) -> None:
        for quantifier in reversed(outer):
            term = with_operands(quantifier, [quantifier.operands[0], term])
        parts.append(Formula(formula.name, term, location))

    def split(whole: Term, start: Location, outer: list[Term]) -> None:
        for term, location in _conjuncts(whole, start):
            if term.level <= Level.STATE:
                add(properties.initial, term, location, outer)
            elif term.level is Level.ACTION:
                message = f"the property `{formula.name}` is an action"
                hint = "for every step, write `[][A]_vars`; for some step, `<><<A>>_vars`"
                raise errors.error(errors.LEVEL, message, location, hint, Mistake.ACTION_AS_FORMULA)
            elif term.kind is Kind.FORALL and term.operands[0].level is Level.CONSTANT:
                split(term.operands[1], location, [*outer, term])
            elif step := _boxed_step(term):
                add(properties.actions, step, location, outer)
            elif term.kind is Kind.ALWAYS and term.operands[0].level <= Level.STATE:
                add(properties.invariants, term.operands[0], location, outer)
            else:
                add(properties.temporal, term, location, outer)

    split(formula.term, formula.location, [])


def track_possibility(predicate: Formula) -> tuple[Formula, Formula]:
    """Returns a constraint and a postcondition that check a predicate of `_POSSIBLE`.

    That keyword of a configuration demands that the predicate is true at least once. The constraint
    is always true, and only counts how often the predicate is. The postcondition tests the count.
    """
    name = string(predicate.name)
    location = predicate.location
    note = make(Kind.EFFECT, TRUE, name, data="_Possible!_Track", location=location)
    tracker = make(Kind.IMPLIES, predicate.term, note, location=location)
    seen = make(Kind.EFFECT, name, data="_Possible!_CheckName", location=location)
    marked = replace(predicate, is_possibility=True)
    return replace(marked, term=tracker), replace(marked, term=seen)


def _names_an_action(term: Term) -> bool:
    r"""Does a path of disjunctions and `\E` lead from this term to a label?"""
    if term.kind is Kind.OR:
        return any(map(_names_an_action, term.operands))
    if term.kind is Kind.EXISTS:
        return _names_an_action(term.operands[1])
    return term.kind is Kind.ACTION


def split_actions(relation: Formula, finish: Callable[[Term], Term]) -> tuple[Term, list[Action]]:
    r"""Returns the finished next-state relation and its actions.

    An action is named by the last definition on a path of disjunctions and `\E`. The relation is
    split only as far as such a path leads to a label.
    """
    actions = []

    # `label` is the innermost label above the term. `binders` has (bound name, finished set) for
    # each `\E` above it.
    def split(term: Term, label: Term, binders: tuple[tuple[Term, Term], ...]) -> Term:
        if term.kind is Kind.ACTION:
            return split(term.operands[0], term, binders)
        if _names_an_action(term):
            if term.kind is Kind.OR:
                return with_operands(term, [split(part, label, binders) for part in term.operands])
            domain = finish(term.operands[0])
            body = split(term.operands[1], label, (*binders, (term.data, domain)))
            return with_operands(term, [domain, body])
        name, parameters = label.data[:2]
        arguments = tuple(map(finish, label.operands[1:]))
        location = term.location or relation.location
        leaf = make(Kind.ACTION, finish(term), *arguments, data=name, location=location)
        actions.append(Action(name, binders, parameters, arguments, leaf, location))
        return leaf

    outermost = make(Kind.ACTION, relation.term, data=(relation.name, ()))
    return split(relation.term, outermost, ()), actions


def mark_definitions(
    relation: Formula,
    actions: Sequence[Action],
    finish: Callable[[Term], Term],
    replaced: Mapping[str, str],
) -> Term:
    """Returns the next-state relation with an ACTION term around every use of a definition.

    `split_actions` keeps only one name for each action. This keeps the definitions inside an action
    too, so that a caller can tell which of them a step goes through. Each of the `actions` is
    wrapped in an ACTION term whose data is that action's term.

    replaced: for `A <- B` in the configuration, maps B to A, so that B has both names.
    """
    # `mark_leaves` descends as `split_actions` does, and so meets the actions in their order.
    # `mark` continues inside an action. `rebuild` applies either to the operands that a step can go
    # through, and only finishes the rest, such as the condition of an IF.
    leaves = iter(actions)

    def mark_leaves(term: Term) -> Term:
        if _names_an_action(term):
            return rebuild(term, mark_leaves)
        return make(Kind.ACTION, mark(term), data=next(leaves).term)

    @cache
    def mark(term: Term) -> Term:
        return rebuild(term, mark) if term.level is Level.ACTION else finish(term)

    def rebuild(term: Term, visit: Callable[[Term], Term]) -> Term:
        operands = term.operands
        match term.kind:
            case Kind.AND | Kind.OR:
                return with_operands(term, map(visit, operands))
            case Kind.EXISTS | Kind.IF | Kind.IMPLIES:
                return with_operands(term, [finish(operands[0]), *map(visit, operands[1:])])
            case Kind.STEP_OR_STUTTER | Kind.CHANGING_STEP:
                return with_operands(finish(term), [visit(operands[0]), finish(term).operands[1]])
            case Kind.ACTION:
                names, arguments = _qualify(term)
                names += [replaced[name] for name in names if name in replaced]
                parts = [visit(operands[0]), *map(finish, arguments.values())]
                data = Definition(tuple(names), tuple(arguments))
                return make(Kind.ACTION, *parts, data=data, location=term.location)
        return finish(term)

    term = relation.term
    if term.kind is not Kind.ACTION:
        term = make(Kind.ACTION, term, data=(relation.name, (), None), location=relation.location)
    return mark_leaves(term)


def _qualify(label: Term) -> tuple[list[str], dict[str, Term]]:
    """Returns all names of a label, and its arguments together with those of its instances.

    For `Link(n)!Send(m)`, these are the names `Send` and `Link!Send`, and the arguments n and m.
    """
    name, parameters, context = label.data
    names = [name]
    arguments = dict(zip(parameters, label.operands[1:], strict=True))
    while context and context.instance:
        if context.instance.name:
            names.append(f"{context.instance.name}!{names[-1]}")
        values = {each.name: context.outer.values[each] for each in context.instance.parameters}
        arguments = {key: x for key, x in values.items() if isinstance(x, Term)} | arguments
        context = context.outer.context
    return names, arguments


def split_as_tlc(relation: Formula, finish: Callable[[Term], Term]) -> tuple[Term, list[Action]]:
    """Like `split_actions`, but the actions are those that TLC names and counts.

    TLC divides every disjunction, and stops at a set or an argument that depends on the state.
    """
    actions = []

    def split(
        term: Term, location: Location, label: Term, binders: tuple[tuple[Term, Term], ...]
    ) -> Term:
        operands = term.operands
        if term.kind is Kind.ACTION and term.location:
            if all(argument.level is Level.CONSTANT for argument in operands[1:]):
                return split(operands[0], term.location, term, binders)
            # An argument depends on the state, so this is a leaf, with a name but no arguments.
            label = make(Kind.ACTION, term, data=(term.data[0], ()), location=term.location)
        elif term.kind is Kind.OR:
            places = term.location.parts if term.location else ()
            places = places or tuple(part.location or location for part in operands)
            parts = zip(operands, places, strict=True)
            return with_operands(term, [split(*part, label, binders) for part in parts])
        elif term.kind is Kind.EXISTS and _has_constant_sets(term):
            domain = finish(operands[0])
            inner = (*binders, (term.data, domain))
            body = split(operands[1], operands[1].location or location, label, inner)
            return with_operands(term, [domain, body])
        name, parameters = label.data[:2]
        arguments = tuple(map(finish, label.operands[1:]))
        leaf = make(Kind.ACTION, finish(term), *arguments, data=name, location=location)
        actions.append(Action(name, binders, parameters, arguments, leaf, location, label.location))
        return leaf

    outermost = make(Kind.ACTION, relation.term, data=(UNNAMED_ACTION, ()))
    start = relation.term.location or relation.location
    return split(relation.term, start, outermost, ()), actions


def _has_constant_sets(quantifier: Term) -> bool:
    r"""Are the sets of all names of one written `\E` constant?

    One `\E` with several names has become nested terms with one location.
    """
    domain, body = quantifier.operands
    is_nested = body.kind is Kind.EXISTS and body.location is quantifier.location
    return domain.level is Level.CONSTANT and (not is_nested or _has_constant_sets(body))
