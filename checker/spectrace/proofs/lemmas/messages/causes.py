"""Finds the values in a counterexample to induction that cause its failure.

The solver fills the rest of the state at random, so many true clauses exclude it by accident. A
useful one speaks of the causes. As in the lifting of IC3, these are an unsatisfiable core of the
query "the *cells* of the state have their values, and the same step does not fail".

A cell is named by a path: ("token", Worker1) for `token[Worker1]`, and ("messages Put", 0, 2) for
the third field of the first `Put`.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from functools import partial

import z3

from spectrace.core.interface.spec import Value, types
from spectrace.proofs.lemmas.messages import terms as t
from spectrace.proofs.lemmas.messages.steps import Step
from spectrace.proofs.lemmas.messages.terms import Assignment, Evaluator, Term
from spectrace.proofs.lemmas.messages.variables import name_entry
from spectrace.proofs.smt import direct
from spectrace.proofs.smt.bits import Bit, all_of, is_true_in, negation, term
from spectrace.proofs.smt.terms import FiniteMap, Sym, is_value, plain

Path = tuple[Value, ...]


class CauseFinder:
    def __init__(self, step: Step) -> None:
        self.step = step
        self._solver = z3.SimpleSolver()
        self._solver.set(relevancy=0, max_conflicts=200, ctrl_c=False)
        direct.assume(self._solver, map(term, step.typing))

    def find(self, model: z3.ModelRef, failure: Bit) -> set[Path]:
        """Returns the paths of the causes, and their beginnings."""
        holds = partial(is_true_in, model)
        choices = all_of(is_value(x, plain(holds, x)) for x in self.step.choices)
        cells = {path: term(is_value(x, plain(holds, x))) for path, x in self._list_cells(model)}
        if self._solver.check(term(negation(failure)), term(choices), *cells.values()) == z3.unsat:
            core = {x.get_id() for x in self._solver.unsat_core()}
            cells = {path: x for path, x in cells.items() if x.get_id() in core}
        return {path[: i + 1] for path in cells for i in range(len(path))}

    def _list_cells(self, model: z3.ModelRef) -> Iterator[tuple[Path, Sym]]:
        for name, value in self.step.before.variables.items():
            yield from _split_maps((name,), value)
        messages = [x for there, x, _ in self.step.before.slots if is_true_in(model, there)]
        for name in self.step.instance.messages:
            for i, message in enumerate(x for x in messages if x.name == name):
                yield from (((name_entry(name), i, j), x) for j, x in enumerate(message.parts))


def _split_maps(path: Path, value: Sym) -> Iterable[tuple[Path, Sym]]:
    if isinstance(value, FiniteMap):
        return (x for key, cell in value.cells.items() for x in _split_maps((*path, key), cell))
    return [(path, value)]


class Relevance(Evaluator):
    """Evaluates a term to whether it reads nothing but causes in a state."""

    def __init__(self, state: Evaluator, causes: set[Path]) -> None:
        super().__init__(state.snapshot)
        self.state = state
        self.causes = causes

    def _compute(self, term: Term, at: Assignment) -> bool:
        if (path := self._locate(term, at)) and path not in self.causes:
            return False
        if isinstance(term, t.Count):
            stored = term.reads - {t.INSTANCE, name_entry(term.bound.message)}
            return all((name,) in self.causes for name in stored)
        return all(self.evaluate(x, at) for x in getattr(term, "args", ()))

    def _locate(self, term: Term, at: Assignment) -> Path:
        match term:
            case t.Entry() if term.reads:
                return (term.name,)
            case t.Part(variables=(variable,)) if variable.message and term.index >= 0:
                return variable.source, at[variable], term.index
            case t.Application(operator=t.INDEX, args=(Term(types.MapOf()) as whole, key)):
                if whole.reads and (path := self._locate(whole, at)):
                    return *path, self.state.evaluate(key, at)
        return ()
