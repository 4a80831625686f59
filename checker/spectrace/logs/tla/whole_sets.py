r"""Finds the constant sets that a log has made smaller, although a step depends on all elements.

`Node = { from = "node" }` knows only the nodes that have logged. If two of five have, these two
are a majority. But `\E n \in Node : Vote(n)`, `n \in Node` and `[n \in Node |-> 0]` mean the same
for them, whichever other nodes there are. Likewise, a number from `max` may grow where it is only
a bound, as in the guard `term < MaxTerm`.
"""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import suppress
from dataclasses import replace
from functools import cache
from itertools import count
from typing import Any

from spectrace.core.interface.errors import SpecErrors, UsageError
from spectrace.core.interface.loading import OpenModel
from spectrace.core.interface.reports import NotChecked
from spectrace.core.interface.tla import EvaluationError, Kind, Level, Model, Term, walk
from spectrace.logs.events.binding import Binding
from spectrace.logs.validation.sizes import describe_shrunk, may_lack_names

# These give a set that grows with the sets among their operands.
GROWING = {Kind.CUP, Kind.DIFFERENCE, Kind.FILTER, Kind.MAP, Kind.POWERSET, Kind.PRODUCT}
GROWING |= {Kind.RECORD_SET, Kind.FUNCTION_SET}
# For operators of numbers, the operand with which the result grows, or stays true.
GROWS_WITH = {"Naturals!..": 1, "Naturals!+": 0, "Naturals!-": 0}
UPPER_SIDE = {"Naturals!<": 1, "Naturals!<=": 1, "Naturals!>": 0, "Naturals!>=": 0}


def list_shrunk_sets(
    used: OpenModel, found: dict[str, Any], binding: Binding
) -> Iterator[NotChecked]:
    """Compares the names or numbers that were `found` for some constants with the configuration."""
    for name, logged in found.items():
        is_number = isinstance(logged, int)
        size = shown = logged if is_number else len(logged)
        # A real cluster may be larger than the configuration, so a quorum is always listed.
        use = _find_count(used.model, used.parse(name)) if may_lack_names(binding, name) else None
        others = {x: text for x, text in used.options.constants.items() if x != name}
        with suppress(SpecErrors, UsageError, EvaluationError):  # it may leave the set to the log
            declared = OpenModel(replace(used.options, constants=others))
            term = declared.parse(name)
            evaluator = declared.evaluator
            with evaluator.session():
                value = evaluator.evaluate(term)
                configured = value if is_number else len(list(evaluator.elements(value)))
            if isinstance(configured, int) and shown < configured:
                size = configured
                if is_number:  # a value that occurs nowhere else tells the constant from literals
                    terms = _list_terms(declared.model)
                    literals = {x.data for x in terms if x.kind is Kind.NUMBER}
                    marker = str(next(n for n in count(size) if n not in literals))
                    declared = OpenModel(replace(used.options, constants=others | {name: marker}))
                    term = declared.parse(name)
                use = use or _find_whole_use(declared.model, term)
        if use:
            step = use.location.place if use.location else "a step"
            yield describe_shrunk(name, shown, size, "the configuration", step, is_number)


def _list_terms(model: Model) -> list[Term]:
    return list(walk(filter(None, [model.next, model.init])))


def _find_count(model: Model, constant: Term) -> Term | None:
    builtins = (x for x in _list_terms(model) if x.kind is Kind.BUILTIN)
    counts = (x for x in builtins if x.data == "FiniteSets!Cardinality")
    return next((x for x in counts if x.operands[0] is constant), None)


def _find_whole_use(model: Model, constant: Term) -> Term | None:
    terms = _list_terms(model)
    indexed = set[str]()  # the variables that are functions on the set, or have such parts

    @cache
    def is_whole(term: Term) -> bool:
        if term.kind is Kind.DOMAIN:
            return any(x.kind is not Kind.BOUND and x.data.name in indexed for x in term.free)
        if term.kind is Kind.BUILTIN and term.data in GROWS_WITH:
            return is_whole(term.operands[GROWS_WITH[term.data]])
        return term is constant or (term.kind in GROWING and any(map(is_whole, term.operands)))

    for term in walk(filter(None, [model.init])):
        if term.kind in (Kind.EQUAL, Kind.IN) and term.operands[0].kind is Kind.VARIABLE:
            indexed.update([term.operands[0].data.name] if constant in walk([term]) else [])
    tests = {x for x in walk(filter(None, [model.next])) if x.level is not Level.ACTION}
    actions = {x for x in terms if x.kind is Kind.AND and x.level is Level.ACTION}
    nested = {x for term in terms if term not in actions for x in term.operands}  # not mere guards
    for term in terms:
        operands = term.operands
        if term.kind in (Kind.EQUAL, Kind.IN) and term in tests:
            functions = [x for x in operands if x.kind in (Kind.FUNCTION, Kind.FUNCTION_SET)]
            if any(is_whole(x.operands[0]) for x in functions):
                return term
        sides = GROWS_WITH if term in nested else GROWS_WITH | UPPER_SIDE
        if term.kind is Kind.BUILTIN and term.data in sides:
            operands = tuple(x for n, x in enumerate(operands) if n != sides[term.data])
        elif term.kind in (Kind.IN, Kind.SUBSETEQ):
            is_comparison = constant.kind is Kind.NUMBER and term in tests and term in nested
            operands = operands if is_comparison else operands[:1]
        elif term.kind is Kind.FUNCTION or (
            term.kind is Kind.EXISTS and term.level is Level.ACTION
        ):
            operands = operands[1:]
        if term.kind not in GROWING and any(map(is_whole, operands)):
            return term
    return None
