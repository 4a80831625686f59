"""Generates small changes (mutants) of a TLA+ model, for `spectrace weaken`.

Each is then model checked (tla_trials.py). One that violates nothing hints at a missing property.
A loaded model has no definitions: each use is expanded into terms that remember where they were
written. So a change is a function that is applied to all terms from one place in the text. In

    Take(p) == /\\ stock > 0
               /\\ stock' = stock - 1

the guard is dropped or negated, `>` becomes `>=` or `<`, or `stock` stays unchanged.

Only the protocol changes, which is `Next` and its fairness. A property that shares a definition
with a guard keeps the original, or it would be weakened along with the guard. But an ENABLED or a
fairness condition in a property speaks about the protocol, and changes with it.

TLA+ marks neither guards nor assignments, and has no types. So much of this module classifies
terms: `x' = e` is an assignment unless x' already has its value there, a conjunct that assigns
nothing is a guard, and `=` becomes `<=` only if its operands look like numbers. Assertions, the
standard modules, and the handling of `pc` and `stack` in translated PlusCal are left alone.

Among the kinds of terms, `Kind.NEXT` is a primed variable, and `Kind.ACTION` a named action whose
first operand is its body. A term has `Level.ACTION` if it has primes, and `term.data` is what else
its kind needs, such as the variable, or an operator's name like "Naturals!+".
"""

from __future__ import annotations

from collections.abc import Callable, Iterator
from dataclasses import dataclass, replace
from functools import cache, partial, reduce

from spectrace.core.tla.semantics.model import Formula, Model
from spectrace.core.tla.semantics.terms import (
    TRUE,
    Kind,
    Level,
    Location,
    Term,
    make,
    walk,
    with_operands,
)
from spectrace.experiments.mutants.changes import KINDS
from spectrace.experiments.mutants.edits import OTHER_COMPARISONS, REVERSED, SIGNS, Edit

ORDERINGS = {f"Naturals!{SIGNS[name]}": name for name in REVERSED}
ABOUT_PROTOCOL = (Kind.ENABLED, Kind.WEAK_FAIRNESS, Kind.STRONG_FAIRNESS)
ARITHMETIC = ("Naturals!+", "Naturals!-", "Naturals!*", "Sequences!Len", "FiniteSets!Cardinality")

Rewrite = Callable[[Term], Term]


@dataclass(frozen=True)
class TlaMutant:
    """A change of a TLA+ model."""

    edit: Edit
    where: str
    """The definition or PlusCal label that contains the edit."""
    file: str
    target: Term
    """One of the terms that change. The others have the same kind and location."""
    rewrite: Rewrite

    def apply(self, model: Model, asserts: bool = True) -> Model:
        """Returns the changed model.

        asserts: whether the `Assert`s in actions stay. tla_trials.py turns them off once one has
        failed, to find what else notices the change.
        """

        # `in_protocol` is false inside a property, until an ENABLED or a fairness condition.
        @cache
        def change(term: Term, in_protocol: bool = True) -> Term:
            if _is_assertion(term):
                return TRUE if in_protocol and not asserts else term
            in_protocol = in_protocol or term.kind in ABOUT_PROTOCOL
            new = with_operands(term, [change(operand, in_protocol) for operand in term.operands])
            is_target = term.location is self.target.location and term.kind is self.target.kind
            return self.rewrite(new) if in_protocol and is_target else new

        def change_all(formulas: tuple[Formula, ...], in_protocol: bool) -> tuple[Formula, ...]:
            return tuple(replace(each, term=change(each.term, in_protocol)) for each in formulas)

        actions = []
        for action in model.actions:
            binders = tuple((name, change(domain)) for name, domain in action.binders)
            term = change(action.term)
            actions.append(replace(action, binders=binders, arguments=term.operands[1:], term=term))
        return replace(
            model,
            next=model.next and change(model.next),
            actions=tuple(actions),
            fairness=change_all(model.fairness, True),
            invariants=change_all(model.invariants, False),
            action_properties=change_all(model.action_properties, False),
            temporal_properties=change_all(model.temporal_properties, False),
        )


def generate_tla_mutants(model: Model) -> list[TlaMutant]:
    """Returns all changes of a model, ordered by their kind as in KINDS, then by their position."""
    assert model.next
    mutator = _Mutator(model)
    mutator.visit(model.next, is_required=True)
    order = list(KINDS)
    return sorted(
        mutator.mutants.values(),
        key=lambda m: (order.index(m.edit.kind), m.file, m.edit.span.line, m.edit.span.column),
    )


class _Mutator:
    """Collects the changes of the terms of `Next`, once for each place in the text."""

    def __init__(self, model: Model) -> None:
        self.model = model
        self.mutants: dict[tuple[Location, str], TlaMutant] = {}
        # The standard modules, whose sources have names in angle brackets in place of paths.
        self._standard = {x.name for x in model.sources[1:] if x.name.startswith("<")}
        self._seen: set[Term] = set()
        self._tests = _find_tests(model)
        self._numeric = set(_find_numeric(model))
        self._has_algorithm = any(each.is_checked for each in model.algorithms)

    def visit(self, term: Term, is_required: bool) -> None:
        """Collects the changes of a term and of its operands.

        is_required: the term is an action, or a conjunct of one. A guard that is dropped from such
        a conjunction is a change of the kind "require", and is also negated. In a deeper one, such
        as the condition of an IF, it is of the kind "condition".
        """
        location = term.location
        if term in self._seen or _is_assertion(term) or self._is_control_flow(term):
            return
        self._seen.add(term)
        if location and location.source.name not in self._standard:
            self._change(term, location, is_required)
        operands = term.operands
        # `a # b` is expanded to `~(a = b)` at one location. Skip that `=`, which nobody wrote.
        if term.kind is Kind.NOT and operands[0].location is location:
            operands = operands[0].operands
        for operand in operands[:1] if term.kind is Kind.ACTION else operands:
            self.visit(operand, is_required and (term.kind is Kind.AND or self._assigns(operand)))

    def _change(self, term: Term, location: Location, is_required: bool) -> None:
        """Adds the changes of this one term. In their descriptions, `{}` stands for its text."""

        def add(kind: str, text: str, rewrite: Rewrite, at: Location = location) -> None:
            """Adds a mutant, unless another use of the text has. `kind` is a key of KINDS."""
            is_statement = at is location and self._assigns(term)
            edit = Edit(kind, text.replace("{}", f"`{_quote(at, is_statement)}`"), at.span)
            mutant = TlaMutant(edit, at.definition, at.source.name, term, rewrite)
            self.mutants.setdefault((at, text), mutant)

        # `location.parts` has the place of each conjunct as it was written, before definitions were
        # expanded. Its removal is reported there.
        if term.kind is Kind.AND:
            for index, (guard, at) in enumerate(zip(term.operands, location.parts, strict=False)):
                if self._is_guard(guard):
                    kind = "require" if is_required else "condition"
                    add(kind, "without {}", partial(_drop, index), at)
                    if is_required:
                        add("reversal", "{} negated", partial(_negate, index), at)
        elif term.kind is Kind.IF and self._assigns(term) and location.text.startswith("CASE"):
            left = _count_arms(term)
            condition = location.arms[-1 - 2 * left]
            add("reversal", "{} negated", partial(_negate_arm, left), condition)
        elif term.kind is Kind.IF and self._assigns(term):
            add("reversal", "the condition of {} negated", partial(_negate, 0))
        elif is_required and self._is_assignment(term):
            old = make(Kind.VARIABLE, data=term.operands[0].data)
            if term.operands[1] is not old:  # or it is `x' = x` already
                add("assignment", f"{old.data.name} unchanged by {{}}", partial(self._keep, old))
        elif name := self._name_comparison(term):
            for other in OTHER_COMPARISONS[name]:
                add("comparison", f"{{}} with {SIGNS[other]}", partial(_compare, other))
            if other := REVERSED.get(name, ""):
                add("reversal", f"{{}} with {SIGNS[other]}", partial(_compare, other))

    def _is_assignment(self, term: Term) -> bool:
        return _may_assign(term) and term not in self._tests

    def _assigns(self, term: Term) -> bool:
        """May the formula give a variable its next value? `x' > x` and `x' # x` only test one."""
        is_test = term.level < Level.ACTION or term.kind is Kind.NOT
        return not is_test and any(map(self._is_assignment, walk([term])))

    def _is_guard(self, conjunct: Term) -> bool:
        """Is a conjunct a condition that may be dropped? `Kind.EFFECT` is a call like `PrintT`."""
        is_statement = conjunct is TRUE or conjunct.kind is Kind.EFFECT or _is_assertion(conjunct)
        return not (is_statement or self._assigns(conjunct) or self._is_control_flow(conjunct))

    def _is_control_flow(self, term: Term) -> bool:
        """Is the term bookkeeping of the PlusCal translator, such as `pc[self] = "Label"`?

        No mistake in the algorithm would change that.
        """
        if not (self._has_algorithm and term.location):
            return False
        if term.location.definition == "Terminating":
            return True
        label = self.model.find_label(term.location)
        if label is None or term.kind is not Kind.EQUAL:
            return False
        left, right = term.operands
        # The bookkeeping is the test of `pc` for the action's own label, each assignment to `pc`,
        # and in an algorithm with procedures each assignment that involves `stack`.
        if left.kind is not Kind.NEXT:
            return _find_root(left) == "pc" and right.data == term.location.definition
        has_calls = any(x.procedure for a in self.model.algorithms for x in a.labels.values())
        return left.data.name == "pc" or (has_calls and "stack" in map(_find_root, term.free))

    def _name_comparison(self, term: Term) -> str | None:
        """Returns the operator's key in SIGNS, such as "lt", if the term compares numbers."""
        if term.kind is Kind.BUILTIN:
            return ORDERINGS.get(term.data)
        if term.kind is not Kind.EQUAL or self._is_assignment(term):
            return None
        has_number = any(x.kind is Kind.NUMBER or _is_arithmetic(x) for x in term.operands)
        # An `=` compares numbers if one operand is a number or arithmetic, or if both are stored
        # under names that are used as numbers elsewhere.
        return "eq" if has_number or self._numeric >= set(map(_find_root, term.operands)) else None

    def _keep(self, old: Term, assignment: Term) -> Term:
        """Rewrites an assignment to the variable `old` as `old' = old`."""
        new = assignment.operands[0]
        # The same text may assign other variables, as `Set(v) == v' = 0` does, and those uses stay
        # as they are. A variable that is not the model's does change: the ENABLED of an
        # instantiated module has variables of its own, which stand for those of the model.
        if new.kind is not Kind.NEXT or (new.data in self.model.variables and new.data != old.data):
            return assignment
        return make(Kind.EQUAL, new, old, location=assignment.location)


def _quote(location: Location, is_statement: bool) -> str:
    """Returns the user's text at a location, which for PlusCal is that of the algorithm.

    For an expression in PlusCal, only the whole line may be known, which does not show which part
    is meant. The result is then `location.text`, its translation to TLA+. A statement
    (`is_statement`) is always quoted from the algorithm.
    """
    text = location.source.snippet(location.span)
    is_line = text == location.source.line(location.span.line).strip()
    return location.text if is_line and not is_statement else text.rstrip(";")


def _is_assertion(term: Term) -> bool:
    """Is the term an `Assert`? It stands in an action, but is a property, and so is not changed."""
    return term.kind in (Kind.BUILTIN, Kind.EFFECT) and term.data == "TLC!Assert"


def _may_assign(term: Term) -> bool:
    return term.kind in (Kind.EQUAL, Kind.IN, Kind.SUBSETEQ) and term.operands[0].kind is Kind.NEXT


def _find_tests(model: Model) -> set[Term]:
    """Returns the formulas like `x' = 1` that only stand where x has its next value already.

    These are guards rather than assignments. PlusCal has one for each comparison after an
    assignment, as in `x := x + 1; await x = 1`.
    """
    tests: set[Term] = set()
    assignments: set[Term] = set()

    @cache
    def follow(term: Term, assigned: frozenset[Term]) -> frozenset[Term]:
        """Returns the primed variables that are surely assigned after the term, given those that
        are `assigned` before it. On the way, it fills `tests` and `assignments`."""
        operands = term.operands
        if _may_assign(term):
            (tests if operands[0] in assigned else assignments).add(term)
            return assigned | {operands[0]}
        if term.level is not Level.ACTION or not operands:
            return assigned
        if term.kind in (Kind.AND, Kind.EXISTS):
            return reduce(lambda known, part: follow(part, known), operands, assigned)
        if term.kind is Kind.ACTION:
            return follow(operands[0], assigned)
        outcomes = [follow(part, assigned) for part in operands]
        if term.kind is Kind.IF:
            return outcomes[1] & outcomes[2]
        return frozenset.intersection(*outcomes) if term.kind is Kind.OR else assigned

    assert model.next
    follow(model.next, frozenset())
    return tests - assignments


def _is_arithmetic(term: Term) -> bool:
    return term.kind is Kind.BUILTIN and term.data in ARITHMETIC


def _find_numeric(model: Model) -> Iterator[str]:
    """Yields the names of the variables and fields that are added or ordered somewhere.

    They are taken for numbers, as TLA+ has no types to tell.
    """
    for term in walk(model.list_searched_terms()):
        if _is_arithmetic(term) or (term.kind is Kind.BUILTIN and term.data in ORDERINGS):
            yield from filter(None, map(_find_root, term.operands))


def _find_root(term: Term) -> str | None:
    """Returns the name that a value is stored under, or None if it is not read from a variable or
    field.

    That is `ballot` for `ballot[i]` and for `message.ballot`. In `pc["main"]`, the string is a
    process rather than a field, so the name is `pc`.
    """
    if term.kind is Kind.APPLY:
        function, key = term.operands
        is_field = key.kind is Kind.STRING and _find_root(function) != "pc"
        return key.data if is_field else _find_root(function)
    return term.data.name if term.kind in (Kind.VARIABLE, Kind.NEXT) else None


def _drop(index: int, conjunction: Term) -> Term:
    operands = list(conjunction.operands)
    operands[index] = TRUE
    return with_operands(conjunction, operands)


def _negate(index: int, term: Term) -> Term:
    operands = list(term.operands)
    operands[index] = make(Kind.NOT, operands[index], location=term.location)
    return with_operands(term, operands)


def _count_arms(term: Term) -> int:
    """The conditions of a CASE from this one on. It is a chain of IFs with one location."""
    rest = term.operands[2]
    return 1 + (_count_arms(rest) if rest.kind is Kind.IF and rest.location is term.location else 0)


def _negate_arm(left: int, term: Term) -> Term:
    return _negate(0, term) if _count_arms(term) == left else term


def _compare(name: str, term: Term) -> Term:
    operator = f"Naturals!{SIGNS[name]}"
    return make(Kind.BUILTIN, *term.operands, data=operator, location=term.location)
