"""Asks the solver whether an initial value can have an evaluation error.

Such an error leaves no state, so the other queries, which are all about states, cannot see it.
"""

from __future__ import annotations

from functools import partial

import z3

from spectrace.core.interface.errors import Disagreement
from spectrace.core.interface.spec import Program, Value, Var, initial_states
from spectrace.proofs.smt.bits import any_of, is_true_in, term
from spectrace.proofs.smt.rules import ExecutionPath, initial_faults
from spectrace.proofs.smt.terms import plain
from spectrace.proofs.smt.timeouts import check


def check_initial_values(program: Program, timeout: float | None) -> bool:
    """Returns True if every initial value is defined, and False if the solver does not know.

    If one has an error, it raises the BindError of the reference interpreter, as `check` does.
    """
    faults = initial_faults(program)
    if not faults:
        return True
    solver = z3.SolverFor("QF_FD")
    solver.add(term(any_of(path.guard for path in faults)))
    answer = check(solver, timeout or None)
    if answer != z3.sat:
        return bool(answer == z3.unsat)
    _replay(program, faults, solver.model())
    raise Disagreement(
        "the solver finds an error in an initial value, the reference interpreter does not"
    )


def _replay(program: Program, faults: list[ExecutionPath], model: z3.ModelRef) -> None:
    """Lets the reference interpreter make the choices of a model, which lead to an error."""
    is_true = partial(is_true_in, model)
    path = next(path for path in faults if is_true(path.guard))

    def pick(var: Var, process: Value, options: list[Value]) -> list[Value]:
        if not var.choice or var.name not in path.written:
            return options[:1]
        chosen = plain(is_true, path.state[var.name])
        cell = chosen[process] if var.keyed else chosen
        return [option for option in options if option == cell]

    next(initial_states(program.instance, pick), None)
