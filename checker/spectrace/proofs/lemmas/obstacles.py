"""Shows the *obstacle* of a failed search: the last counterexample to induction for a claim.

If Mutex has last failed with two grants under way, the missing lemma must exclude that. The solver
is first asked for the smallest such step with the spec's own network. If there is no time for that,
the reference interpreter repeats the step that the search has met.
"""

from __future__ import annotations

from contextlib import suppress
from dataclasses import replace
from itertools import product

from spectrace.core.interface.errors import Disagreement
from spectrace.core.interface.runtime import seconds_left
from spectrace.core.interface.search import replay_steps
from spectrace.core.interface.spec import Instance, bind, ir, successors
from spectrace.proofs.lemmas.search import Obstacle
from spectrace.proofs.lemmas.states import SymbolicState
from spectrace.proofs.lemmas.steps import name_goal
from spectrace.proofs.lemmas.terms import Clause
from spectrace.proofs.proof import Proof
from spectrace.proofs.reachability import describe_counterexample, examine_counterexample
from spectrace.proofs.smt import plan as p
from spectrace.proofs.smt.bits import all_of
from spectrace.proofs.smt.cti import Cti, confirm_cti, find_cti
from spectrace.proofs.smt.induction import CAPACITY_ERRORS, Induction


def show_smallest(proof: Proof, obstacle: Obstacle, clauses: list[Clause], end: float) -> None:
    """The state satisfies the clauses too, if it can, so that it points to the missing lemma."""
    step, claim, _ = obstacle
    instance = proof.instance
    if not step.is_single:
        model = replace(instance.model, capacities=step.instance.model.capacities)
        instance = bind(model, instance.name, step.instance.sizes)
    ignored = (ir.ErrorKind.OVERFLOW,) if step.is_single else CAPACITY_ERRORS
    induction = Induction(instance, deadlock=proof.settings.deadlock, ignored=ignored)
    assumed = [induction.template.at(True, 0)]
    if instance.vars == step.instance.vars:
        state = SymbolicState(instance, step.number, induction.template.pre.state)
        assumed.insert(0, induction.template.at(all_of(map(state.satisfies, clauses)), 0))
    queries = [x for x in induction.plan.rest(frozenset()) if name_goal(x) == claim]
    for condition, query in product(assumed, queries):
        cti = find_cti(induction, query, seconds_left(end), condition)
        if cti and _store(proof, instance, cti):
            examine_counterexample(proof)
            return


def show_as_met(proof: Proof, obstacle: Obstacle) -> bool:
    """Needs no solver. Returns whether the interpreter has confirmed the step."""
    step, claim, found = obstacle
    instance = step.instance
    if step.is_single and instance.sizes != proof.instance.sizes:
        return False
    before = {name: found.before.snapshot[name] for name in instance.vars}
    kinds = {(x.kind, x.target) for x in proof.plan.rest(frozenset()) if name_goal(x) == claim}
    actions = [i for i, x in enumerate(instance.actions) if x.name == found.action]
    for (kind, target), i in product(sorted(kinds, key=str), actions):
        query = p.Query(kind, target, None if kind in (p.DEFINED, p.DEADLOCK) else i)
        paths = [[before]]
        if kind in (p.PRESERVED, p.STEP):
            outcomes = successors(instance, instance.actions[i], before)
            paths = [[before, x.state] for x in outcomes if x.state]
        for states in paths:
            with suppress(Disagreement):  # another choice, or another query, may be the one
                cti = Cti(query, replay_steps(instance, states, [i]), minimal=False)
                return _store(proof, instance, confirm_cti(instance, cti))
    return False


def _store(proof: Proof, instance: Instance, cti: Cti) -> bool:
    """Marks the query as refuted. Returns False if the proof has no such open query."""
    query = cti.query
    if query.action is not None:  # a proof for any size numbers its faults differently
        name = p.name_actions(instance.actions)[query.action]
        query = replace(query, action=proof.actions.index(name) if name in proof.actions else None)
    for i, answer in enumerate(proof.answered):
        if answer.query == query and answer.status != "proved":
            describe_counterexample(proof, instance, cti)
            proof.answered[i] = replace(answer, status="refuted")
            proof.confirmed.add(query)
            return True
    return False
