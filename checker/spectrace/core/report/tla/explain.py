r"""Explains why a TLA+ formula is false, and why an action is disabled.

An explanation descends to the parts that decide the value: the first false conjunct, or the
element that refutes a universal quantifier. At a comparison such as `x < limit`, it shows the
operands. The search records none of this, so the parts are evaluated again.

The result is a tree of `Reason`s, which a report prints after the counterexample. Each has the
text of a subformula and its truth value, with the `bindings` of its quantifiers, the `values` of
its operands, or further `parts`. For `\A n \in Node : up[n] => x[n] < limit`, it binds `n` to the
node that fails, and has two parts: `up[n]` is true, and `x[n] < limit` is false, with the value of
`x[n]`.

A disabled action, as in a deadlock, has many false conjuncts. The one that is shown is its
*nearest miss*: the conjunct that ends the attempt that has passed the most conditions
(tla/semantics/misses.py). Nearest misses also explain why a model cannot follow a log. An
*instance* of an action is the action with values for the `\E` around it, such as `Take(n1)`.

Formulas are `Term`s (tla/semantics/terms.py), in which definitions are expanded and constants are
replaced by their values. So every name that is shown is quoted from the source at a term's
`location`, which is None for a generated term. A quantifier has its bound name in `data`, and its
set and body as operands. An ACTION term wraps the formula of a named action. `free` holds the
variables and bound names that a term reads.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import suppress
from itertools import accumulate, islice
from pathlib import PurePath

from spectrace.core.base.fast_dataclass import dataclass, field, replace
from spectrace.core.base.lazy import compile_on_use
from spectrace.core.report.explanations.reasons import (
    MAX_SNIPPET_LENGTH,
    BlockedAction,
    Pair,
    Reason,
    cut_lines,
    format_pairs,
)
from spectrace.core.report.tla.display import TlaDisplay
from spectrace.core.report.units import truncate
from spectrace.core.tla.semantics import sets
from spectrace.core.tla.semantics.errors import EvaluationError
from spectrace.core.tla.semantics.evaluator import Evaluator
from spectrace.core.tla.semantics.misses import DEFINITIONS, LEVEL, Mismatch, Miss, NearestMisses
from spectrace.core.tla.semantics.model import Action, Formula, Model
from spectrace.core.tla.semantics.operands import as_mapping
from spectrace.core.tla.semantics.terms import LITERALS, NAMES, Kind, Location, Term, sort_terms
from spectrace.core.tla.semantics.values import Function, State, Value

MAX_VALUE_LENGTH = 200
MAX_PARTS = 12  # of a false disjunction or a true conjunction
MAX_BRANCHINGS = 2  # of these, nested, whose parts are all explained
MAX_INSTANCES = 200  # of one action, among which the guards are compared
MAX_NAMED_INSTANCES = 4
MAX_MISSES = 3  # nearest misses that are listed
MAX_MISS_VALUES = 4  # values that are shown for each of them
MAX_CALL = 70  # characters
TRANSLATED = compile_on_use(r"[\s']|\[self\]")  # what the translator of PlusCal changes
# Matches a comment, or in group 1 a string literal, within which nothing is a comment.
COMMENT = compile_on_use(r'("(?:[^"\\\n]|\\.)*")|\\\*[^\n]*|\(\*.*?\*\)', re.S)
CONNECTIVES = (Kind.AND, Kind.OR, Kind.IMPLIES, Kind.FORALL, Kind.EXISTS, Kind.IF, Kind.NOT)


def quote(location: Location) -> str:
    """The text at a location, on one line and without comments."""
    location = location.generated or location
    lines = cut_lines(location.source, location.span)
    text = COMMENT.sub(lambda match: match[1] or "", "\n".join(lines))
    # The location of a formula can begin or end inside the parentheses of an operand, as in `a + b)
    # * c`. The missing ones are added, by the nesting depth after each character.
    depths = [0, *accumulate({"(": 1, ")": -1}.get(c, 0) for c in COMMENT.sub("", text))]
    text = "(" * -min(depths) + text + ")" * (depths[-1] - min(depths))
    return truncate(" ".join(text.split()), MAX_SNIPPET_LENGTH)


@dataclass(frozen=True)
class Scope:
    """The states and the values of bound names with which a term is evaluated."""

    state: State | None = None
    next_state: State | None = None
    bound: Mapping[Term, Value] = field(default_factory=dict)
    branchings: int = 0
    """The number of enclosing disjunctions that are explained part by part."""

    def bind(self, name: Term, value: Value) -> Scope:
        return replace(self, bound={**self.bound, name: value})


class TlaExplainer:
    """Evaluates parts of formulas again, in the order in which TLC does."""

    def __init__(self, model: Model, evaluator: Evaluator) -> None:
        self.model = model
        self.evaluator = evaluator
        self.display = TlaDisplay(model, evaluator.order)

    def _evaluate(self, term: Term, scope: Scope) -> Value:
        return self.evaluator.evaluate(term, scope.state, scope.next_state, scope.bound)

    def _bindings(self, name: Term, domain: Term, scope: Scope) -> Iterator[Scope]:
        for value in self.evaluator.elements(self._evaluate(domain, scope)):
            yield scope.bind(name, value)

    def _show(self, value: Value) -> str:
        return truncate(self.display.value(value), MAX_VALUE_LENGTH)

    # ── formulas ──

    def explain(self, formula: Formula, scope: Scope) -> Reason:
        """Why a formula is false."""
        reason = self._start(formula.term.location or formula.location, formula.term, False)
        with suppress(EvaluationError):  # the search may have stopped before this error
            reason = self._explain(formula.term, False, scope, None)
        if not formula.name or reason.text == formula.name:
            return reason
        if reason.parts:
            return replace(reason, text=formula.name)
        return Reason(formula.name, False, reason.line, parts=[reason], file=reason.file)

    def _start(self, location: Location | None, term: Term, truth: bool) -> Reason:
        """Returns a reason with only its text, place and truth value. `_fill` adds the rest."""
        if location is None:
            return Reason(self._name(term), truth)
        file = self.display.file_of(location)
        return Reason(quote(location), truth, location.span.line, file=file)

    def _explain(self, term: Term, truth: bool, scope: Scope, written: Location | None) -> Reason:
        r"""Explains why a term has this truth value.

        `written` is the place where the term is used, or None to quote only its own location. The
        two differ for the body of a definition: in `TypeOK /\ Safe`, the first operand is located
        in the definition of `TypeOK`, and is written as that name.
        """
        reason = self._start(term.location, term, truth)
        self._fill(reason, term, scope)
        outer = self._start(written, term, truth)
        if written is None or outer.text == reason.text:
            return reason
        # The term was reached through a name such as `TypeOK`, so put that name at the top.
        if reason.parts:
            return replace(outer, parts=reason.parts, bindings=reason.bindings)
        return replace(outer, parts=[reason])

    def _explain_body(self, term: Term, truth: bool, scope: Scope) -> list[Reason]:
        """Explains a term like `_explain`, but shows a conjunction by the conjuncts that decide."""
        reason = self._explain(term, truth, scope, None)
        return reason.parts if term.kind is Kind.AND and reason.parts else [reason]

    def _fill(self, reason: Reason, term: Term, scope: Scope) -> None:
        """Adds the parts or the values that decide a term."""
        truth = reason.truth
        operands = term.operands
        match term.kind:
            # One operand decides a false conjunction or a true disjunction.
            case Kind.AND | Kind.OR if truth == (term.kind is Kind.OR):
                deciding = (i for i, x in enumerate(operands) if self._holds(x, scope) == truth)
                reason.parts = [
                    self._explain_part(term, i, truth, scope) for i in islice(deciding, 1)
                ]
            case Kind.AND | Kind.OR if scope.branchings < MAX_BRANCHINGS:
                inner = replace(scope, branchings=scope.branchings + 1)
                numbers = range(min(len(operands), MAX_PARTS))
                reason.parts = [self._explain_part(term, i, truth, inner) for i in numbers]
            case Kind.IMPLIES if not truth:
                premise = self._start(operands[0].location, operands[0], True)
                if operands[0].kind not in CONNECTIVES:
                    self._fill(premise, operands[0], scope)
                reason.parts = [premise, *self._explain_body(operands[1], False, scope)]
            # One element decides a false `\A` or a true `\E`.
            case Kind.FORALL | Kind.EXISTS if truth == (term.kind is Kind.EXISTS):
                self._fill_witness(reason, term, scope)
            case Kind.IF:
                branch = operands[1] if self._holds(operands[0], scope) else operands[2]
                reason.parts = self._explain_body(branch, truth, scope)
            case Kind.NOT if operands[0].kind in CONNECTIVES:
                reason.parts = [self._explain(operands[0], not truth, scope, None)]
            case Kind.NOT:
                reason.values = tuple(self._list_values(operands[0], scope))
            case Kind.ACTION:
                self._fill(reason, operands[0], scope)
            case _:
                # A pair is the text of an operand with its value. It is dropped if it would only
                # repeat the formula, as in "x = 1 is true, as x = 1".
                pairs = self._list_values(term, scope)
                reason.values = tuple(x for x in pairs if format_pairs([x]) != reason.text)

    def _holds(self, term: Term, scope: Scope) -> bool:
        return bool(self._evaluate(term, scope))

    def _explain_part(self, term: Term, index: int, truth: bool, scope: Scope) -> Reason:
        return self._explain(term.operands[index], truth, scope, _locate_part(term, index))

    def _fill_witness(self, reason: Reason, quantifier: Term, scope: Scope) -> None:
        """Adds the element that decides a quantifier. Nested ones of its kind share one reason."""
        domain, body = quantifier.operands
        for inner in self._bindings(quantifier.data, domain, scope):
            if self._holds(body, inner) == reason.truth:
                value = inner.bound[quantifier.data]
                reason.bindings.append((self._name(quantifier.data), self._show(value)))
                if body.kind is quantifier.kind:
                    self._fill_witness(reason, body, inner)
                else:
                    reason.parts = self._explain_body(body, reason.truth, inner)
                return

    # ── values ──

    def _name(self, term: Term) -> str:
        """Returns the source text of a term; for a generated one, its name or else its value."""
        if term.location is not None:
            return quote(term.location)
        return repr(term) if term.kind in NAMES else self._show(self._evaluate(term, Scope()))

    def _list_values(self, term: Term, scope: Scope) -> Iterator[Pair]:
        """Yields the (text, value) pairs that show why a relation is true or false.

        For a membership, that is the entry outside its set, and for an equation of long values
        their first difference. Failing that, they are the numeric constants in the text, and the
        operands that are not constant.
        """
        if term.kind in (Kind.AND, Kind.OR, Kind.IMPLIES, Kind.ENABLED, Kind.COMPOSE):
            return
        if term.kind is Kind.IN and (outsider := self._find_outsider(term, scope)):
            yield outsider
            return
        if term.kind is Kind.EQUAL and (difference := self._find_difference(term, scope)):
            yield from difference
            return
        yield from self._list_constants(term)
        for operand in dict.fromkeys(term.operands):
            if operand.kind in LITERALS or operand.kind is Kind.LAMBDA:
                continue
            # An operand cannot be evaluated if it uses a name that the term itself binds. A
            # constant one is shown only where there is no state, as in an ASSUME.
            is_closed = all(x in scope.bound for x in operand.free if x.kind is Kind.BOUND)
            if is_closed and (operand.free or operand.has_effects or scope.state is None):
                with suppress(EvaluationError):
                    yield self._name_in(term, operand), self._show(self._evaluate(operand, scope))

    def _name_in(self, term: Term, operand: Term) -> str:
        """Returns the text of an operand, with a prime if it is the primed copy of another operand.

        `UNCHANGED e` compares `e'` with `e`, and both have the location of `e`.
        """
        name = self._name(operand)
        # `level` is TLA+'s level of a term, which is higher with primes than without.
        twins = [other for other in term.operands if other.location == operand.location]
        is_primed = operand.location and any(other.level < operand.level for other in twins)
        return f"({name})'" if is_primed else name

    def _find_difference(self, equation: Term, scope: Scope) -> list[Pair]:
        """Returns the first parts in which the sides of an equation differ, with their names.

        The list is empty if the values are equal, or short enough to be shown whole.
        """
        left, right = (self._evaluate(side, scope) for side in equation.operands)
        if left == right or len(self.display.value(left)) <= MAX_VALUE_LENGTH:
            return []
        names = [self._name(side) for side in equation.operands]
        while type(left) is type(right) and type(left) in (tuple, Function):
            entries = as_mapping(left), as_mapping(right)
            if entries[0].keys() != entries[1].keys():
                left, right = map(frozenset, entries)
                names = [f"DOMAIN {name}" for name in names]
                break
            key = next(key for key, item in entries[0].items() if item != entries[1][key])
            left, right = (each[key] for each in entries)
            names = [self.display.path(name, key) for name in names]
        if type(left) is type(right) is frozenset:
            left, right = left - right, right - left
            names = [f"only in {name}" for name in names]
        return list(zip(names, map(self._show, (left, right))))

    def _list_constants(self, term: Term) -> Iterator[Pair]:
        """Yields the numeric constants that the text of a term mentions, with their values."""
        words = re.findall(r"\w+", quote(term.location)) if term.location else []
        for constant in self.model.constants:
            if constant.name in words and constant.term.kind is Kind.NUMBER:
                yield constant.name, str(constant.term.data)

    def _find_outsider(self, membership: Term, scope: Scope) -> Pair | None:
        r"""Returns the innermost entry that makes `f \in [S -> T]` or `r \in [a : T]` false, if
        any.

        So a violated type invariant shows a path such as `f[n1].term` with its value, and not all
        of `f`.
        """
        element, container = membership.operands
        path = self._name(element)
        value = whole = self._evaluate(element, scope)
        while found := next(self._find_entries_outside(value, container, scope), None):
            key, value, container = found
            path = self.display.path(path, key)
        return None if value is whole else (path, self._show(value))

    def _find_entries_outside(
        self, value: Value, container: Term, scope: Scope
    ) -> Iterator[tuple[Value, Value, Term]]:
        """Yields (key, value, term of its set) for each entry of a function that is not in that
        set.

        Only a `container` of the form `[S -> T]` or `[a : T]` gives a set for an entry.
        """
        if type(value) not in (tuple, Function):
            return
        for key, item in self.evaluator.order.items(value):
            if container.kind is Kind.FUNCTION_SET:
                part = container.operands[1]
            elif container.kind is Kind.RECORD_SET and key in container.data:
                part = container.operands[container.data.index(key)]
            else:
                continue
            if not sets.member(item, self._evaluate(part, scope)):
                yield key, item, part

    # ── actions ──

    def find_failing_action(self, state: State) -> str | None:
        """The first action, with its arguments, whose steps cannot be evaluated."""
        with suppress(EvaluationError):
            for action in self.model.actions:
                for scope in self._list_instances(action.binders, Scope(state)):
                    try:
                        self.evaluator.solve(action.term, state, scope.bound)
                    except EvaluationError:
                        return self._label(action.name, action.arguments, scope)
        return None

    def _label(self, name: str, arguments: Sequence[Term], scope: Scope) -> str:
        values: list[Value] = [None] * len(arguments)
        for index, argument in enumerate(arguments):
            with suppress(EvaluationError):  # it may be primed
                values[index] = self._evaluate(argument, scope)
        return truncate(name + self.display.arguments(values), MAX_VALUE_LENGTH)

    def list_blocked(self, state: State) -> list[BlockedAction]:
        """For each instance of an action that is disabled, the first conjunct that is false."""
        rows: list[BlockedAction] = []
        for action in self.model.actions:
            with suppress(EvaluationError):
                rows += self._explain_action(action, Scope(state))
        return rows

    def _explain_action(self, action: Action, scope: Scope) -> Iterator[BlockedAction]:
        """Yields a row for each conjunct that blocks some instances, with the names of those."""
        # (text, line) of a false conjunct → (label, reason) for each instance that it blocks
        instances: dict[tuple[str, int | None], list[tuple[str, Reason]]] = {}
        scopes = list(islice(self._list_instances(action.binders, scope), MAX_INSTANCES))
        if not scopes:
            sets = " or ".join(f"`{self._name(domain)}`" for _, domain in action.binders)
            yield BlockedAction([], action.name, f"{sets} is empty")
        for inner in scopes:
            if not self._is_enabled(action.term.operands[0], inner):
                guard = self._find_guard(action.term.operands[0], inner)
                label = self._label(action.name, action.arguments, inner)
                instances.setdefault((guard.text, guard.line), []).append((label, guard))
        for group in instances.values():
            labels = [label for label, _ in group[:MAX_NAMED_INSTANCES]]
            if len(group) > MAX_NAMED_INSTANCES:
                labels.append("…")
            guard = group[0][1]
            why = guard.claim
            if guard.values and all(other.values == guard.values for _, other in group):
                why += f", as {format_pairs(guard.values)}"
            yield BlockedAction([], ", ".join(labels), why)

    def _list_instances(
        self, binders: Sequence[tuple[Term, Term]], scope: Scope
    ) -> Iterator[Scope]:
        """Yields a scope for each choice of values for the binders, which are (bound name, set)."""
        if not binders:
            yield scope
            return
        for inner in self._bindings(*binders[0], scope):
            yield from self._list_instances(binders[1:], inner)

    def _is_enabled(self, formula: Term, scope: Scope) -> bool:
        assert scope.state is not None
        return self.evaluator.enabled(formula, scope.state, scope.bound)

    def _find_guard(self, formula: Term, scope: Scope) -> Reason:
        """The conjunct at which a disabled action comes nearest to a step."""
        assert scope.state is not None
        nearest = NearestMisses(self.evaluator)
        nearest.search(formula, scope.state, None, scope.bound)
        # If no single conjunct is nearest, the whole action is named.
        if len(nearest.misses) != 1:
            return self._start(formula.location, formula, False)
        return self._explain_miss(next(iter(nearest.misses.values())))

    # ── nearest misses ──

    def format_misses(
        self, nearest: NearestMisses, describe: Callable[[Mismatch], list[str]] | None = None
    ) -> list[str]:
        """Returns a line for each nearest miss, with the values on the lines below it.

        An example is "Take(n1): Lock.tla:9: `free` is false".

        A miss has a `mismatch` if a log gives a value that an argument or a bound name cannot have.
        `describe` returns the words for that: a claim, followed by lines of details.
        """
        lines = []
        for miss in islice(nearest.misses.values(), MAX_MISSES):
            if miss.mismatch and describe:
                claim, *details = describe(miss.mismatch)
            else:
                reason = self._explain_miss(miss, with_names=True)
                claim = reason.claim
                details = [format_pairs([pair]) for pair in reason.values[:MAX_MISS_VALUES]]
            lines.append(": ".join(filter(None, [*self._locate_miss(miss), claim])))
            lines += [f"    {detail}" for detail in details]
        if len(nearest.misses) > MAX_MISSES:
            lines.append(f"and {len(nearest.misses) - MAX_MISSES} more")
        return lines

    def _explain_miss(self, miss: Miss, with_names: bool = False) -> Reason:
        """Returns a reason without parts for the false conjunct of a miss.

        with_names: also give the values of the bound names and constants that its text mentions.
        """
        term, truth = _strip_negation(miss.term)
        # The environment of the miss has the values of the variables too, so the state is a dummy.
        scope = Scope((None,) * len(self.model.variables), None, miss.env)
        self.evaluator.level = miss.env[LEVEL]  # what `TLCGet("level")` was at the miss
        reason = self._start(term.location, term, truth)
        with suppress(EvaluationError):
            self._fill(reason, term, scope)
        values = dict(reason.leaf_values())
        words = re.findall(r"\w+", reason.text) if with_names else []
        names = {repr(x): x for x in sort_terms(term.free) if x.kind is Kind.BOUND}
        names |= {x.name: x.term for x in self.model.constants if not x.term.has_effects}
        for name in filter(words.__contains__, names):
            with suppress(EvaluationError):
                shown = self._show(self._evaluate(names[name], scope))
                # A model value would only repeat its name. A long value is shown only for an
                # operand of the conjunct itself.
                if shown != name and (len(shown) <= MAX_CALL or names[name] in term.operands):
                    values.setdefault(name, shown)
        return replace(reason, parts=[], bindings=[], values=tuple(values.items()))

    def _locate_miss(self, miss: Miss) -> tuple[str, str]:
        """Returns the call in which a miss occurs, such as `Take(n1)`, and its `file:line`."""
        location = _strip_negation(miss.term)[0].location
        call = ""
        # This takes the innermost definition that the attempt was in, if there is one. It is an
        # ACTION term, whose operands after the formula are the arguments of the call.
        for definition in miss.env.get(DEFINITIONS, ())[-1:]:
            location = location or definition.location
            call = self._label(
                definition.data.names[0], definition.operands[1:], Scope(bound=miss.env)
            )
            call = truncate(call, MAX_CALL)
        if location is None or location.source.name.startswith("<"):
            return call, ""
        return call, f"{PurePath(location.source.name).name}:{self._find_line(location)}"

    def _find_line(self, location: Location) -> int:
        """Returns the line to report for a location.

        Within a translation of PlusCal, that is the line of the algorithm with the same text, or
        else the line of the label.
        """
        label = self.model.find_label(location)
        if label is None or location.generated:
            return location.span.line
        # The text is looked for from the line of its PlusCal label to that of the next label.
        labels = (x for each in self.model.algorithms for x in each.labels.values())
        end = min((x.line for x in labels if x.line > label.line), default=location.span.line)
        text = TRANSLATED.sub("", location.text)
        numbers = range(label.line, min(end + 1, location.span.line))
        found = (n for n in numbers if text in TRANSLATED.sub("", location.source.line(n)))
        return next(found, label.line)


def _strip_negation(term: Term) -> tuple[Term, bool]:
    """Returns a false term as the user has written it, and the truth value of that.

    The condition for an ELSE is a generated `~c`, which is reported as "`c` is true".
    """
    is_added = term.kind is Kind.NOT and term.location is None
    return (term.operands[0], True) if is_added else (term, False)


def _locate_part(term: Term, index: int) -> Location | None:
    """Where an operand of a conjunction or disjunction is written."""
    parts = term.location.parts if term.location else ()
    return parts[index] if len(parts) == len(term.operands) else None
