"""Draws the initial states of walks.

The interpreter lists the possible values of a variable before it draws one. For `var pc: map Node
-> Phase in … where …`, these may be millions, so the SAT solver is asked for some instead.
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace
from functools import partial
from random import Random

import z3

from spectrace.core.interface.spec import Binder, Instance, State, initial_states, lower, types
from spectrace.proofs.lemmas.patterns import is_unbounded
from spectrace.proofs.smt.bits import all_of, is_true_in, negation, term
from spectrace.proofs.smt.rules import run_initial
from spectrace.proofs.smt.terms import is_value, plain
from spectrace.proofs.smt.timeouts import check

MAX_LISTED = 100  # values of one variable, which are listed again for each walk
MAX_SOLVED = 60  # states from the solver; one sample has about as many walks from the start
RANDOM_PHASE = 5  # Z3's code for guessing each bit at random


def draw_initial_states(instance: Instance, random: Random) -> Iterator[State | None]:
    """Yields without end. None stands for a draw that has led to no state."""
    binder = Binder(instance.model, instance.sizes)
    chosen = (x for x in instance.model.vars.values() if x.choice)
    finite = (x for x in chosen if not any(map(is_unbounded, types.walk_type(x.cell))))
    large = (x for x in finite if not isinstance(x.cell, types.Int))
    if any(types.card(binder.type(x.cell)) > MAX_LISTED for x in large):
        found: list[State | None] = [*_solve(instance)]
        while True:
            yield random.choice(found or [None])
    while True:
        yield next(initial_states(instance, lambda _, __, xs: xs and [random.choice(xs)]), None)


def _solve(instance: Instance) -> Iterator[State]:
    unknown, conditions = run_initial(lower(replace(instance, actions=(), properties=())))
    solver = z3.SimpleSolver()
    solver.set(relevancy=0, phase_selection=RANDOM_PHASE)
    solver.add(term(all_of(conditions)))
    for _ in range(MAX_SOLVED):
        if check(solver, None) != z3.sat:
            return
        holds = partial(is_true_in, solver.model())
        yield (state := {name: plain(holds, unknown[name]) for name in instance.vars})
        solver.add(term(negation(all_of(is_value(unknown[x], state[x]) for x in state))))
