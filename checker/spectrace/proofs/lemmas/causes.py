"""Finds the values in a counterexample to induction that cause its failure.

The solver fills the rest of the state at random, so many true clauses exclude it by accident. A
useful one speaks of the causes. As in the lifting of IC3, these are an unsatisfiable core of the
query "the entries (`cells`) of the state have their values, and the same step does not fail".

A cell is named by a path: ("token", Worker1) for `token[Worker1]`, and ("messages Put", 0, 2) for
the third field of the first `Put`.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator
from functools import partial

import z3

from spectrace.core.interface.spec import Value, types
from spectrace.proofs.lemmas import terms as t
from spectrace.proofs.lemmas.steps import Step
from spectrace.proofs.lemmas.terms import OPERATIONS, Assignment, Evaluator, Term
from spectrace.proofs.lemmas.variables import name_entry
from spectrace.proofs.smt import direct
from spectrace.proofs.smt.always import list_variants
from spectrace.proofs.smt.bits import Bit, all_of, any_of, both, is_true_in, negation, same, term
from spectrace.proofs.smt.terms import Mask, Sym, equal, is_value, plain

Path = tuple[Value, ...]
Holds = Callable[[Bit], bool]  # tells the truth of a bit in the counterexample


def read_core(solver: z3.Solver) -> set[int]:
    """Returns the addresses of the terms in the unsatisfiable core. Wrapping each would be slow."""
    core = solver.unsat_core()
    return {z3.Z3_ast_vector_get(direct.C_CONTEXT, core.vector, i).value for i in range(len(core))}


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
        cells = {path: term(x) for path, x in self._list_cells(holds)}
        distinct = {x.ast.value: x for x in cells.values()}.values()
        assumed = [term(negation(failure)), term(choices), *distinct]
        terms = (z3.Ast * len(assumed))(*(x.ast for x in assumed))
        call = direct.C_CONTEXT, self._solver.solver, len(terms), terms
        if z3.Z3_solver_check_assumptions(*call) == z3.Z3_L_FALSE:
            core = read_core(self._solver)
            cells = {path: x for path, x in cells.items() if x.ast.value in core}
        return {path[: i + 1] for path in cells for i in range(len(path))}

    def _list_cells(self, holds: Holds) -> Iterator[tuple[Path, Bit]]:
        """Yields each cell with the condition that it has its value."""
        state = self.step.before
        for name, value in state.variables.items():
            if name not in state.networks:
                yield from _split((name,), self.step.vars[name], value, holds)
        for name in self.step.instance.messages:
            slots = [(there, x) for there, x, _ in state.messages if x.name == name]
            yield (name_entry(name),), negation(any_of(x for x, _ in slots if not holds(x)))
            for i, (there, message) in enumerate(x for x in slots if holds(x[0])):
                yield from _split_record((name_entry(name), i), there, message, holds)


def _split(path: Path, t: types.Type, value: Sym, holds: Holds) -> Iterator[tuple[Path, Bit]]:
    if isinstance(t, types.MapOf):
        for key, cell in value.cells.items():
            yield from _split((*path, key), t.val, cell, holds)
    elif types.is_dict(t):
        yield from _split(path, types.pairs_of(t), value.parts[0], holds)
    elif isinstance(t, types.Set) and isinstance(t.elem, types.Record | types.Tuple | types.Union):
        items = OPERATIONS.each(t, value)
        slots = [(both(there, tag), x) for there, item in items for tag, x in list_variants(item)]
        yield path, negation(any_of(x for x, _ in slots if not holds(x)))
        for there, x in (x for x in slots if holds(x[0])):
            yield from _split_record((*path, plain(holds, x)), there, x, holds)
    elif isinstance(value, Mask):
        yield from (((*path, x), same(bit, holds(bit))) for x, bit in value.bits.items())
    else:
        yield path, equal(value, OPERATIONS.constant(t, plain(holds, value)))


def _split_record(path: Path, there: Bit, record: Sym, holds: Holds) -> Iterator[tuple[Path, Bit]]:
    yield path, there
    for i, field in enumerate(record.parts):
        yield (*path, i), both(there, is_value(field, plain(holds, field)))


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
            stored = term.reads - {t.INSTANCE}
            return all((x,) in self.causes or x.startswith(name_entry("")) for x in stored)
        return all(self.evaluate(x, at) for x in getattr(term, "args", ()))

    def _locate(self, term: Term, at: Assignment) -> Path:
        match term:
            case t.Application(args=(t.Part(variables=(variable,)),)) if variable.is_record:
                if term.operator.field is not None and term.args[0] is variable.last:
                    element = self.state.get_domain(variable)[at[variable]]
                    return variable.source, *element, term.operator.field
            case t.Entry() if term.reads and term.kind:
                return (term.name,)
            case t.Part(variables=(variable,)) if variable.message and term.index >= 0:
                return variable.source, at[variable], term.index
            case t.Application(operator=t.INDEX, args=(Term(types.MapOf()) as whole, key)):
                if whole.reads and (path := self._locate(whole, at)):
                    return *path, self.state.evaluate(key, at)
            case t.Application(operator=t.MEMBER, args=(Term(of_type) as x, Term(types.Set()))):
                whole = term.args[1]
                if types.is_scalar(of_type) and whole.reads and (path := self._locate(whole, at)):
                    return *path, self.state.evaluate(x, at)
        return ()
