"""Checks the encoding without sizes against single states and steps of small instances: it must
allow each of them.

The instance's sizes and a state are given to the solver as constraints.  Then each step of the
definition must be satisfiable, and each property must have the truth value that the definition
gives it.  A step that is impossible here would be excluded from a proof, too.
"""

from __future__ import annotations

import random
from collections.abc import Iterator
from dataclasses import dataclass, field
from itertools import islice

import z3

from spectrace.core.base.errors import BindError
from spectrace.core.engines.python.explore import state_key
from spectrace.core.spec.instantiate.bind import bind
from spectrace.core.spec.semantics.bounds import CUT_FLAGS
from spectrace.core.spec.semantics.initial import initial_states
from spectrace.core.spec.semantics.interpreter import (
    EvaluationError,
    EvaluationScope,
    State,
    evaluate,
    successors,
)
from spectrace.core.spec.typed.instance import Instance, Transition
from spectrace.core.spec.typed.ir import ErrorKind, Expr
from spectrace.core.spec.typed.model import Model
from spectrace.core.spec.typed.subtyping import TypeMismatch
from spectrace.core.spec.typed.types import (
    Infinite,
)
from spectrace.proofs.smt.plan import FAULT, Query
from spectrace.proofs.smt.unbounded.concrete import Concrete
from spectrace.proofs.smt.unbounded.induction import Unbounded
from spectrace.proofs.smt.unbounded.solving.grounding import is_unsatisfiable
from spectrace.proofs.smt.unbounded.solving.hints import SHALLOW, Attempt
from spectrace.proofs.smt.unbounded.terms.formula import (
    TRUE,
    Formula,
    lift,
    negation,
    skolem,
)

# most states and steps that are visited in an instance
MAX_STATES = 40
MAX_STEPS = 600
MAX_INITIAL = 2000  # initial states from which some are drawn
QUERY_SECONDS = 0.5  # time limit of a query


@dataclass(frozen=True)
class Event:
    """An initial state, step or fault of the instance `where`.  `before` and `action` are None for
    an initial state, and `after` is None for a fault.
    """

    where: Instance = field(repr=False)
    before: State | None
    action: str | None
    after: State | None


def events(instance: Instance) -> Iterator[Event]:
    """The initial states, steps and faults of an instance, up to the limits MAX_STATES and
    MAX_STEPS.
    """
    frontier = list(islice(initial_states(instance), MAX_INITIAL))
    if len(frontier) > MAX_STATES // 2:  # leave room for steps
        frontier = random.Random(0).sample(frontier, MAX_STATES // 4)
    yield from (Event(instance, None, None, s) for s in frontier)
    seen = {state_key(s) for s in frontier}
    taken = 0
    while frontier and len(seen) < MAX_STATES and taken < MAX_STEPS:
        state = frontier.pop(0)
        for a in instance.actions:
            for after in _outcomes(instance, a, state):
                taken += 1
                yield Event(instance, state, a.name, after)
                if after is not None and state_key(after) not in seen:
                    seen.add(state_key(after))
                    frontier.append(after)


def _outcomes(instance: Instance, a: Transition, state: State) -> Iterator[State | None]:
    """The successors by an action; None for a fault.

    Leaves out the faults of a full network, and steps that the bound cuts.
    """
    for o in successors(instance, a, state):
        cut = o.state is not None and any(map(o.state.get, CUT_FLAGS))
        if not cut and (o.fault is None or o.fault.kind is not ErrorKind.NETWORK_FULL):
            yield o.state


def instances(model: Model, sizes: list[str], rng: random.Random, most: int) -> Iterator[Instance]:
    """Up to `most` instances, in which the sorts and parameters named in `sizes` have small random
    values.
    """
    rows = [{n: rng.choice([1, 1, 2, 2, 3, 4, 5]) for n in sizes} for _ in range(4 * most)]
    for row in [dict(zip(sizes, r, strict=True)) for r in {tuple(r.values()): None for r in rows}]:
        row = {n: min(v, 3) if n in model.sorts else v for n, v in row.items()}
        try:
            yield bind(model, None, row)
        except BindError, TypeMismatch, Infinite:
            continue
        most -= 1
        if not most:
            return


class Solver(Concrete):
    """Asks about formulas as they are. The audit of a proof expands their quantifiers instead."""

    def __init__(self, u: Unbounded, instance: Instance, thorough: bool = False) -> None:
        super().__init__(u.theory, instance)
        self.u = u
        self.thorough = thorough

    def possible(self, said: list[Formula]) -> bool:
        """Are the formulas satisfiable, or undecided within the time limit?"""
        formulas = [skolem(f.pos) for f in said]
        known = [*self.u.background(formulas), *self.u.last_axioms, *self.facts]
        if self.u._check([*formulas, *known], QUERY_SECONDS, 0) == z3.unsat:
            return False
        if not self.thorough:
            return True
        if self.u.numbers:
            hypotheses = tuple(name for name, f in self.u.good.items() if f in said)
            case = [*map(lift, self.facts), *said, TRUE]
            attempt = Attempt(SHALLOW, hypotheses)
            return not self.u._match(Query(FAULT), case, [attempt], QUERY_SECONDS)
        # This search ends by itself, as all sorts are finite here.
        return not is_unsatisfiable([*(f.pos for f in said), *known], 5 * QUERY_SECONDS, None)


def excluded(u: Unbounded, e: Event, thorough: bool = False) -> str | None:
    """Describes the part of an event that the encoding excludes; None if it allows the event."""
    c = Solver(u, e.where, thorough)
    if e.before is None:
        assert e.after is not None
        here, rules = u.initially
        if c.possible([*rules, *c.equals_state(here.state, here.net, e.after)]):
            return None
        return "the start"
    before = list(c.equals_state(u.state, u.net, e.before))
    expected = {
        x.name: (u.good[x.name], bool(_truth_value(x.expr, e.where, e.before)))
        for x in e.where.properties
        if x.name in u.good
    }
    for x, _ in e.where.asked():
        if x.name not in expected and x.name not in u.unencoded:
            is_defined = _truth_value(x.expr, e.where, e.before) is not None
            expected[x.name] = (u.defined.get(x.name, TRUE), is_defined)
    steps = [i for i, s in enumerate(u.steps) if s.name == e.action]
    # A proof asks about a property only on the paths that may falsify it.
    falsified = [
        x.name
        for x in e.where.properties
        if x.name in u.good and expected[x.name][1] and e.after is not None
        if not _truth_value(x.expr, e.where, e.after)
    ]
    paths = [
        w
        for i in steps
        for w in u.paths[i][e.after is None]
        if all(u.footprints.may_falsify(u.props[n], u.steps[i], w) for n in falsified)
    ]
    for w in paths:
        said = [*before, *(_literal(*j) for j in expected.values()), *w.guards]
        if e.after is not None:
            said += c.equals_state(w.state, w.net, e.after)
            said += [_literal(u.afterwards(n, w), t) for n, t in _of_step(e)]
            said += [negation(u.afterwards(n, w)) for n in falsified]
        if c.possible(said):
            return None
    for name, (f, true) in expected.items():
        if not c.possible([*before, _literal(f, true)]):
            return f"that {name} is {true}"
    if not any(c.possible([*before, *w.guards]) for w in paths):
        return f"that {e.action} happens"
    return f"what {e.action} does, or that {_of_step(e)} of it"


def _of_step(e: Event) -> list[tuple[str, bool]]:
    """The truth value of each step property."""
    assert e.before is not None
    return [
        (x.name, bool(_truth_value(x.expr, e.where, e.before, e.after)))
        for x in e.where.properties
        if x.kind == "step"
    ]


def _literal(f: Formula, true: bool) -> Formula:
    return f if true else negation(f)


def _truth_value(e: Expr, where: Instance, state: State, after: State | None = None) -> bool | None:
    """The truth value of an expression; None if it faults."""
    try:
        return bool(evaluate(e, {}, EvaluationScope(where, state, after)))
    except EvaluationError:
        return None


__all__ = ["Event", "events", "excluded", "instances"]
