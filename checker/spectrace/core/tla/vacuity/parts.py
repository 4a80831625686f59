r"""Divides `Next` and the properties of a TLA+ model into the parts that a search may leave unused.

A `holds` says little if a branch of `Next` is never taken, or if `P => Q` holds only because P is
never true. So after a search that passes, core/checking/tla/vacuity.py looks for a state that uses
each part, and reports the parts without one. This module finds the parts, and the *route* to each:
a formula that is true when the part is used.

    class        formula                               part       route
    Branches     \E n \in S : up[n] /\ (A \/ B)        B          \E n \in S : up[n] /\ B
    Branches     IF full THEN Drop ELSE Put            Put        ~full /\ Put
    Premises     \A n \in S : P(n) => Q(n)             Q(n)       \E n \in S : P(n)
    Premises     P ~> Q                                <>Q        P /\ ~Q
    Spellings    pc # "CS"                             pc = "CS"  pc = "CS"
    Subscripts   [][A]_v                               v          v' # v

Routes are built from the inside out. `_end_route` says what the part itself needs, and each
operator around it adds its own condition in `_extend_route`.

The formulas are `Term`s (../semantics/terms.py), in which definitions are expanded. The operands
of a quantifier are its set and its body, and its `data` is the bound name. Those of IF are the
condition, THEN and ELSE. A term's `free` has the variables and the outer bound names that it
reads, and its `level` says whether it is a constant, a state predicate, an action or a temporal
formula.

A part is a piece of text. If its definition is used in several places, its route is the
disjunction of the routes through them, since a helper need not take each of its branches for each
caller.

A witness of a part is a state or step in which its route is true. Terms are interned, so `is`
compares them. Besides `Level.ACTION`, the level of a formula with primes, there is `Kind.ACTION`:
a wrapper that only names its first operand. A `Location` is where a term is written. It also says
where the operands stood before definitions were expanded: in `parts` for AND and OR, and in `arms`
for IF, CASE, `=>` and `~>`.
"""

from __future__ import annotations

import re
from abc import ABC, abstractmethod
from collections.abc import Collection, Iterator, Sequence
from functools import cache, lru_cache

from spectrace.core.base.fast_dataclass import dataclass, field, replace
from spectrace.core.tla.semantics.model import Formula, Model
from spectrace.core.tla.semantics.routes import list_subactions
from spectrace.core.tla.semantics.terms import (
    BINDERS,
    FALSE,
    TRUE,
    Kind,
    Level,
    Location,
    Term,
    conjuncts,
    make,
    walk,
    with_operands,
)

# `Spellings` does not look into these operators.
_WITHOUT_ROUTES = (
    Kind.LAMBDA,
    Kind.ENABLED,
    Kind.COMPOSE,
    Kind.WEAK_FAIRNESS,
    Kind.STRONG_FAIRNESS,
)
_TYPE_NAME = re.compile(r"type_?(ok|inv|correct)|^types?$", re.IGNORECASE)
_WRITTEN_OUT = (Kind.RECORD, Kind.TUPLE, Kind.SET)  # values whose operands are their components


@dataclass(eq=False)
class Part:
    """An operand in the text of the model that a search may never use."""

    location: Location
    parent: Term
    """The term of which the part is an operand."""
    uses: list[Term] = field(default_factory=list)
    """The term that the part stands for in each use of the definition that contains it."""
    route: Term = FALSE
    """The route from the whole formula, which `Parts.__init__` fills in."""


class Parts(ABC):
    """The parts of one formula. A subclass says which operands count as parts.

    `__init__` calls the abstract methods, so a subclass must set its own attributes first.
    """

    def __init__(self, root: Term) -> None:
        self.root = root
        # Uses of one definition share their locations, and so their parts. The kind is that of the
        # parent.
        self._by_place: dict[tuple[Location, Kind], Part] = {}
        self._routes_within = cache(self._find_routes)
        for part, route in self._routes_within(root).items():
            part.route = route
        self.listed = list(self._by_place.values())
        """All parts, from left to right, each after those within it."""

    def list_outermost(self, terms: Sequence[Term]) -> list[Part]:
        """Returns the parts within the given terms that are inside no other part there."""
        parts = (
            self._by_place[location, term.kind]
            for term in self.list_unconditional(terms)
            for position in self.list_positions(term)
            if (location := self._locate(term, position))
        )
        return list(dict.fromkeys(parts))

    def list_unconditional(self, terms: Sequence[Term]) -> list[Term]:
        """Returns the terms and their subformulas, without descending into any part."""
        found: dict[Term, None] = {}
        pending = list(reversed(terms))
        while pending:
            if (term := pending.pop()) not in found:
                found[term] = None
                positions = reversed(self.list_positions(term))
                pending += [term.operands[n] for n in positions if not self._locate(term, n)]
        return list(found)

    def _find_routes(self, term: Term) -> dict[Part, Term]:
        """Returns the route from a term to each part within it, and registers these parts.

        It is called through the cache `_routes_within`, so once for each term. A part that is
        reached through several operands gets the disjunction of these routes.
        """
        ways: dict[Part, list[Term]] = {}
        for position in self.list_positions(term):
            operand = term.operands[position]
            routes = dict(self._routes_within(operand))
            if location := self._locate(term, position):
                part = self._by_place.setdefault((location, term.kind), Part(location, term))
                part.uses.append(operand)
                routes[part] = self._end_route(operand)
            for part, route in routes.items():
                ways.setdefault(part, []).append(self._extend_route(term, position, route))
        return {part: make(Kind.OR, *own) if own[1:] else own[0] for part, own in ways.items()}

    @abstractmethod
    def list_positions(self, term: Term) -> Sequence[int]:
        """The positions of the operands that may be parts, or contain some."""

    @abstractmethod
    def _locate(self, term: Term, position: int) -> Location | None:
        """Returns where an operand is written if it is a part, and None if it is no part."""

    @abstractmethod
    def _end_route(self, part: Term) -> Term:
        """What must be true of a part itself for it to be used."""

    @abstractmethod
    def _extend_route(self, term: Term, position: int, route: Term) -> Term:
        """The route from a term, given that from one of its operands."""


class Branches(Parts):
    """The disjuncts of `Next`, and the actions after THEN, ELSE, `->` and `=>`."""

    def __init__(self, model: Model) -> None:
        # This is `Next` with a `Kind.ACTION` term around each use of a definition, and around each
        # action whose steps the search counts. The `data` of the latter is that action's term.
        relation = model.mark_definitions()
        # No route leads into these operators, so it is unknown which of their branches are taken.
        opaque = [
            term
            for term in walk([relation])
            if term.level is Level.ACTION and not self.list_positions(term)
        ]
        # Their text is no part anywhere, even where the same definition is used outside them.
        self._opaque = {x.location for x in walk(opaque) if x.location and x.level is Level.ACTION}
        location = relation.location or model.actions[0].location
        # A disjunction with one operand makes the whole of `Next` a part, too.
        whole = replace(location, parts=(location,))
        super().__init__(make(Kind.OR, relation, location=whole))

    def list_positions(self, term: Term) -> Sequence[int]:
        # A guard has no branches. But an action of `Next` counts even without a prime.
        if term.level is not Level.ACTION and not any(list_actions(term)):
            return []
        return [1] if term.kind is Kind.FORALL else [n for n, _ in list_subactions(term)]

    def _locate(self, term: Term, position: int) -> Location | None:
        operand = term.operands[position]
        if term.kind not in (Kind.OR, Kind.IF, Kind.IMPLIES) or term.location in self._opaque:
            return None
        # An operand without primes is only a guard, unless it is marked as an action.
        if operand.level is not Level.ACTION and operand.kind is not Kind.ACTION:
            return None
        if any(map(_is_failure, conjuncts(operand))):
            return None
        # A CASE has become nested IFs with one location, so this ELSE holds its further arms.
        is_next_arm = operand.kind is Kind.IF and operand.location is term.location
        # The syntax demands an ELSE, also where there is nothing to do.
        if position == 2 and term.kind is Kind.IF and (is_next_arm or does_nothing(operand)):
            return None
        return locate_operands(term)[position]

    def _end_route(self, part: Term) -> Term:
        return part

    def _extend_route(self, term: Term, position: int, route: Term) -> Term:
        operands = term.operands
        if term.kind in (Kind.OR, Kind.ACTION):
            return route
        if term.kind in (Kind.IF, Kind.IMPLIES):
            return _add_condition(term, position, route)
        # A step must satisfy the whole `\A`, and take the branch for some element. Under `/\` and
        # `\E`, the route just replaces its operand.
        if term.kind is Kind.FORALL:
            return make(Kind.AND, term, _for_some(term, route))
        return with_operands(term, [*operands[:position], route, *operands[position + 1 :]])


class Premises(Parts):
    r"""The formulas after `=>`, `~>`, `\A` and `<>` in the conjuncts of one property.

    An IF with TRUE as one branch is an implication too. `<>Q` says something only where Q is
    false, and `\E n \in S : P => Q` only where P is true for all n.
    Formulas under a negation or in another premise are left out: they make a property stronger.
    """

    def __init__(self, model: Model, formulas: Sequence[Formula]) -> None:
        # Each formula becomes a temporal one: `[]I` for an invariant, and `[]A` for `[][A]_v`.
        terms = []
        for formula in formulas:
            if formula in model.action_properties:
                terms.append(make(Kind.ALWAYS, _drop_stuttering(formula.term)))
            elif formula in model.invariants:
                terms.append(make(Kind.ALWAYS, formula.term))
            else:
                terms.append(formula.term)
        self._varying = _find_varying_names(terms)
        super().__init__(make(Kind.AND, *terms))
        # What stands under `[]` or `<>` is about later states too.
        later = [x.operands[0] for x in walk(terms) if x.kind in (Kind.ALWAYS, Kind.EVENTUALLY)]
        self.initial = set(self.listed).difference(*map(self._routes_within, later))
        """The parts that are about initial states, like Q in the property `P => <>Q`."""
        # Only a route that is a state predicate is evaluated in the initial states.
        self.initial -= {part for part in self.initial if part.route.level is not Level.STATE}

    def list_positions(self, term: Term) -> Sequence[int]:
        if _is_refined_action(term):
            return []
        if term.kind in (Kind.AND, Kind.OR, Kind.ALWAYS, Kind.EVENTUALLY):
            return range(len(term.operands))
        if term.kind in (Kind.IMPLIES, Kind.IF, Kind.FORALL, Kind.EXISTS):
            return range(1, len(term.operands))
        return []

    def _locate(self, term: Term, position: int) -> Location | None:
        claim = term.operands[position]
        # `P ~> Q` has become `[](P => <>Q)`. The second of its `arms` is where Q is written.
        if _is_goal(term):
            return term.location.arms[1] if term.location and term.location.arms else term.location
        # The premise of `\A` is that its set is not empty.
        has_premise = term.kind is Kind.FORALL or _is_implication(term) or _is_escapable(term)
        if not has_premise or claim is TRUE:
            return None
        if is_denial(claim):
            return None
        if term.level is Level.CONSTANT and term.free.isdisjoint(self._varying):
            return None  # it claims nothing about states
        # `\A m, n \in S : P` has become two quantifiers with one location, and is one part.
        has_more_names = claim.kind is Kind.FORALL and claim.location is term.location
        return None if has_more_names else term.location

    def _end_route(self, part: Term) -> Term:
        return TRUE

    def _extend_route(self, term: Term, position: int, route: Term) -> Term:
        operand = term.operands[position]
        # The route is still TRUE if the operand is itself the part. `<>Q` then needs a state with
        # ~Q, and `\E n \in S : P => Q` one with P for all n.
        if route is TRUE and term.kind is Kind.EVENTUALLY:
            return make(Kind.NOT, operand)
        if route is TRUE and term.kind is Kind.EXISTS:
            return make(Kind.FORALL, term.operands[0], operand.operands[0], data=term.data)
        if term.kind in (Kind.FORALL, Kind.EXISTS):
            return _for_some(term, route)
        if term.kind not in (Kind.IF, Kind.IMPLIES):
            return route
        # A premise joins the route only if both are about the same state. That is so in `P => Q`,
        # where the route so far is TRUE, and in `P => <>Q`, where it is ~Q. In `P => [](Q => R)`, Q
        # may be true in another state than P, so P is left out unless it is a constant.
        is_now = route is TRUE or (_is_goal(operand) and route is make(Kind.NOT, *operand.operands))
        is_later = not is_now and term.level is Level.TEMPORAL
        if is_later and term.operands[0].level is not Level.CONSTANT:
            return route
        return _add_condition(term, position, route)


class Spellings(Parts):
    r"""The comparisons in a property that have a string which `Init` and `Next` do not mention.

    `~(pc[1] = "CS" /\ pc[2] = "CS")` has no premise, but no bug breaks it if the label is `cs`.
    Strings can be computed, so such a comparison needs a witness like any other part.
    One that the property asserts, as in `pc[1] \in {"cs", "CS"}`, only allows a further value.
    """

    def __init__(self, root: Term, mentioned: set[Term]) -> None:
        # `mentioned` has all subterms of `Init` and `Next`.
        self._mentioned = mentioned
        self._negated = _find_negated(root)
        super().__init__(root)

    def list_strings(self, comparison: Term) -> list[str]:
        """Returns the strings in a comparison that `Init` and `Next` do not mention.

        It also looks into the records, tuples and sets that the comparison writes out.
        """
        return [string for side in comparison.operands for string in self._list_unknown(side)]

    def _list_unknown(self, value: Term) -> list[str]:
        if value.kind is Kind.STRING and value not in self._mentioned:
            return [value.data]
        return self.list_strings(value) if value.kind in _WRITTEN_OUT else []

    def list_positions(self, term: Term) -> Sequence[int]:
        is_opaque = _is_refined_action(term) or term.kind in _WITHOUT_ROUTES
        return [] if is_opaque else range(len(term.operands))

    def _locate(self, term: Term, position: int) -> Location | None:
        operand = term.operands[position]
        if operand.kind not in (Kind.EQUAL, Kind.IN) or operand not in self._negated:
            return None
        if operand.operands[1].kind is Kind.DOMAIN:  # it asks for an optional field
            return None
        return operand.location if operand.free and self.list_strings(operand) else None

    def _end_route(self, part: Term) -> Term:
        left, right = part.operands
        # For `pc \in {"cs", "CS"}`, a state with the known string "cs" must not count as a witness.
        if part.kind is Kind.IN and right.kind is Kind.SET and not self._list_unknown(left):
            doubtful = filter(self._list_unknown, right.operands)
            return make(Kind.IN, left, make(Kind.SET, *doubtful))
        return part

    def _extend_route(self, term: Term, position: int, route: Term) -> Term:
        if term.kind in BINDERS and position:
            return _for_some(term, route)
        # In `Strict => pc # "CS"`, the constant `Strict = FALSE` makes the comparison irrelevant.
        # That counts as a witness, so the route is `~Strict \/ pc = "CS"`.
        excuses = [x for x in _list_shortcuts(term, position) if not x.free]
        return make(Kind.OR, *excuses, route) if excuses else route


class Subscripts(Parts):
    """The v of each `[][A]_v` in one property. If v never changes, A is never asked.

    That is how a refinement holds when its mapping stands still. As a term, `[A]_v` is the
    disjunction of A and `v' = v`, so the part is the second operand of an OR.
    """

    def list_positions(self, term: Term) -> Sequence[int]:
        if term.kind is Kind.AND:
            return range(len(term.operands))
        return [1] if term.kind in (Kind.FORALL, Kind.OR) else []

    def _locate(self, term: Term, position: int) -> Location | None:
        if term.kind is not Kind.OR:
            return None
        action = term.operands[0]
        return None if is_denial(action) or does_nothing(action) else term.location

    def _end_route(self, part: Term) -> Term:
        return make(Kind.NOT, part)

    def _extend_route(self, term: Term, position: int, route: Term) -> Term:
        return _for_some(term, route) if term.kind is Kind.FORALL else route


def locate_operands(term: Term) -> Sequence[Location | None]:
    """Where each operand is written, before definitions were expanded, if that is known."""
    location = term.location
    places = (location.parts or location.arms) if location else ()
    # A CASE has become nested IFs with one location. `CASE p -> a [] q -> b [] OTHER -> c` has the
    # `arms` (p, a, q, b, c). The IFs from this one on account for the last `count` of them, and the
    # first three of those stand for its operands: (p, a, q) for the outer IF, and (q, b, c) for the
    # inner one.
    if term.kind is Kind.IF:
        count, rest = 1, term
        while rest.kind is Kind.IF and rest.location is location:
            count, rest = count + 2, rest.operands[2]
        places = places[-count:][:3]
    return places if len(places) == len(term.operands) else [None] * len(term.operands)


def list_actions(term: Term) -> Iterator[Term]:
    """Yields the actions of `Model.next` in a branch: those whose steps the search counts."""
    if isinstance(term.data, Term) and term.kind is Kind.ACTION:
        yield term.data
    elif term.kind in (Kind.OR, Kind.EXISTS, Kind.ACTION):
        for _, operand in list_subactions(term):
            yield from list_actions(operand)


def is_unchanged(term: Term) -> bool:
    """Does a term have the form `x' = x`?"""
    kinds = [term.kind, *(operand.kind for operand in term.operands)]
    is_equation = kinds == [Kind.EQUAL, Kind.NEXT, Kind.VARIABLE]
    return is_equation and term.operands[0].data is term.operands[1].data


def list_assignments(actions: Sequence[Term], variables: frozenset[Term]) -> Iterator[Term]:
    """Yields the formulas that may give one of the variables a new value."""
    primed = {make(Kind.NEXT, data=variable.data) for variable in variables}
    for term in _list_changes(tuple(actions)):
        if not primed.isdisjoint(term.operands):
            yield term


@lru_cache(maxsize=1)  # the same actions are asked about many variables
def _list_changes(actions: tuple[Term, ...]) -> list[Term]:
    kinds = Kind.EQUAL, Kind.IN, Kind.SUBSETEQ, Kind.CALL
    return [term for term in walk(actions) if term.kind in kinds and not is_unchanged(term)]


def list_claims(invariant: Term, unused: Collection[Location]) -> Iterator[Term]:
    r"""Yields the conjuncts of an invariant, also after `\A` and `=>`, unless they state a type.

    A variable with a type may be a parameter that `Init` chooses once, on purpose. All of a
    definition such as `TypeOK` counts as a type.

    unused: the places of the premises that are never true, after which nothing is claimed.
    """
    if invariant.location in unused:
        return
    if invariant.location and _TYPE_NAME.search(invariant.location.definition):
        return
    if invariant.kind in (Kind.AND, Kind.ALWAYS):
        for part in invariant.operands:
            yield from list_claims(part, unused)
    elif _is_implication(invariant) and any(x.level for x in invariant.operands[1:]):
        for conclusion in invariant.operands[1:]:
            yield from list_claims(conclusion, unused)
    elif invariant.kind is Kind.FORALL:
        for claim in list_claims(invariant.operands[1], unused):
            yield with_operands(invariant, [invariant.operands[0], claim])
    elif invariant.kind not in (Kind.IN, Kind.SUBSETEQ) or invariant.operands[1].free:
        yield invariant


def is_denial(claim: Term) -> bool:
    """Does a conclusion only say that its premise is never true?

    That is so in `P => FALSE` and `P ~> FALSE`, where a P without a witness is intended.
    """
    if claim.kind is Kind.EVENTUALLY:
        return is_denial(claim.operands[0])
    return any(each is FALSE or _is_failure(each) for each in conjuncts(claim))


def is_placeholder(claim: Term) -> bool:
    """Does a property that holds claim nothing, as it reads no variable or ends in `=> TRUE`?"""
    if claim.kind is Kind.IMPLIES and claim.free:
        conclusion = locate_operands(claim)[1]  # as written, since a constant may be TRUE too
        return conclusion is not None and conclusion.text == "TRUE"
    if claim.level is Level.CONSTANT and not claim.free:
        return True
    claims = claim.operands[1:] if claim.kind is Kind.FORALL else claim.operands
    return claim.kind in (Kind.AND, Kind.ALWAYS, Kind.FORALL) and all(map(is_placeholder, claims))


def cut_body(quantifier: str) -> str:
    r"""Cuts the body off a quantifier's text: `\A n \in S : P` gives `\A n \in S`.

    S may have colons of its own.
    """
    quantifier = quantifier.removeprefix("{")  # a filter
    depth = 0
    for position, character in enumerate(quantifier):
        depth += (character in "([{") - (character in ")]}")
        if character == ":" and not depth:
            return quantifier[:position]
    return quantifier


def _list_shortcuts(term: Term, position: int) -> list[Term]:
    r"""Returns the conditions under which a formula does not depend on its operand `position`.

    For B, that is A in `A \/ B`, and ~A in `A /\ B` or `A => B`.
    """
    others = [operand for n, operand in enumerate(term.operands) if n != position]
    if term.kind is Kind.OR:
        return others
    if term.kind is Kind.AND:
        return [make(Kind.NOT, other) for other in others]
    if term.kind in (Kind.IF, Kind.IMPLIES) and position:
        return [make(Kind.NOT, others[0]) if position == 1 else others[0]]
    return []


def _find_varying_names(claims: Sequence[Term]) -> set[Term]:
    r"""The bound names whose sets depend on the state, like m in `\A m \in msgs`."""
    names: set[Term] = set()
    for term in walk(claims):
        if term.kind in BINDERS:
            domain = term.operands[0]
            if domain.level is not Level.CONSTANT or domain.free & names:
                names.add(term.data)
    return names


def _find_negated(claim: Term) -> set[Term]:
    """Returns the subformulas whose being false may help to make a claim true.

    These stand under an odd number of negations and premises, or in a place that counts both ways.
    """
    seen: set[tuple[Term, bool]] = set()
    unsigned: list[Term] = []  # such as the condition of an IF, which counts both ways
    pending = [(claim, False)]
    while pending:
        if (item := pending.pop()) in seen:
            continue
        seen.add(item)
        term, is_negated = item
        first, rest = term.operands[:1], term.operands[1:]
        if term.kind in (Kind.NOT, Kind.IMPLIES):
            pending.append((first[0], not is_negated))
        elif term.kind in (Kind.IF, Kind.FORALL, Kind.EXISTS):
            unsigned += first
        elif term.kind in (Kind.AND, Kind.OR, Kind.ALWAYS, Kind.EVENTUALLY):
            rest = term.operands
        else:
            unsigned += term.operands
            continue
        pending += [(operand, is_negated) for operand in rest]
    return {term for term, is_negated in seen if is_negated}.union(walk(unsigned))


def _is_refined_action(term: Term) -> bool:
    """Is a term of a property like the `Next` of a refined spec, whose guards claim nothing?"""
    return term.kind in (Kind.OR, Kind.EXISTS) and term.level is Level.ACTION


def does_nothing(action: Term) -> bool:
    return all(term is TRUE or is_unchanged(term) for term in conjuncts(action))


def _is_goal(term: Term) -> bool:
    """Is a term `<>Q` for a state predicate Q other than FALSE?"""
    is_about_state = term.kind is Kind.EVENTUALLY and term.operands[0].level <= Level.STATE
    return is_about_state and not is_denial(term)


def _is_escapable(term: Term) -> bool:
    r"""Is a term like `\E n \in S : P => Q`, which any n with a false P satisfies?"""
    if term.kind is not Kind.EXISTS or term.level is not Level.STATE:
        return False
    body = term.operands[1]
    return body.kind is Kind.IMPLIES and term.data in body.operands[0].free


def _is_implication(term: Term) -> bool:
    """Is a term `P => Q`, or an IF with TRUE as one branch?"""
    if term.kind is Kind.IF and term.location:
        has_one_condition = len(term.location.arms) == len(term.operands)  # unlike a longer CASE
        return has_one_condition and TRUE in term.operands[1:]
    return term.kind is Kind.IMPLIES


def _is_failure(term: Term) -> bool:
    """Is a term meant never to be reached: `Assert(FALSE, …)`, `Print(…, FALSE)`, `~PrintT(…)`?"""
    if term.kind is Kind.NOT:
        return bool(term.operands[0].data == "TLC!PrintT")
    if term.data == "TLC!Print":
        return term.operands[1] is FALSE
    return term.kind is Kind.FAIL or (term.data == "TLC!Assert" and term.operands[0] is FALSE)


def _drop_stuttering(step: Term) -> Term:
    """Returns A for `[A]_v`, also below quantifiers."""
    if step.kind is Kind.FORALL:
        return with_operands(step, [step.operands[0], _drop_stuttering(step.operands[1])])
    return step.operands[0]


def _for_some(quantifier: Term, body: Term) -> Term:
    r"""Returns `\E n \in S : body`, with the name and the set of another binder."""
    domain = quantifier.operands[0]
    return make(Kind.EXISTS, domain, body, data=quantifier.data, location=quantifier.location)


def _add_condition(term: Term, position: int, route: Term) -> Term:
    """The route through a branch of an IF, or through the right side of an implication."""
    condition, location = _read_condition(term, position)
    return make(Kind.AND, condition, route, location=location)


@lru_cache(maxsize=1)  # the routes through a branch are made one after the other
def _read_condition(term: Term, position: int) -> tuple[Term, Location | None]:
    condition = term.operands[0] if position == 1 else make(Kind.NOT, term.operands[0])
    written, branch = (locate_operands(term)[n] for n in (0, position))
    # With this location, switches.py can quote the condition as it is written.
    return condition, written and branch and replace(written, parts=(written, branch))
