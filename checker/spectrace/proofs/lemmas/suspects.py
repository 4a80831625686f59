"""Finds the variables that a missing lemma is about, from a counterexample to induction.

A variable or message is *relevant* if the failed property reads it, or if the step does so in a
condition or to compute what the property reads. The *suspects* are the fewest relevant ones whose
values in the first state no sampled reachable state has together. For example, a leader without
votes makes `leaders` and `votes` suspects, though each of the two values is reachable alone.
"""

from __future__ import annotations

from contextlib import suppress
from itertools import combinations

import numpy as np

from spectrace.core.interface.errors import STOPS, recording_bugs
from spectrace.core.interface.runtime import enforce_deadline, perf_counter, seconds_left
from spectrace.core.interface.spec import Instance, State, ir, walk_with_definitions
from spectrace.proofs.lemmas.instances import SmallInstance
from spectrace.proofs.lemmas.queries import InstanceQueries
from spectrace.proofs.lemmas.search import MAX_STATES
from spectrace.proofs.proof import Proof
from spectrace.proofs.smt.cti import find_property
from spectrace.proofs.smt.induction import Induction
from spectrace.proofs.smt.plan import Query

MAX_SUSPECTS = 3  # larger groups are not tried, except for all relevant variables together
SECONDS = 10.0  # for sampling


def add_suspects(proof: Proof) -> None:
    """Adds the relevant variables to a proof that is not inductive, and in time the suspects."""
    if proof.counterexample or not (proof.cti and proof.cti_report):
        return
    instance = proof.cti_instance
    proof.suspects = []
    with recording_bugs(proof.cti_report.result.internal_errors, "hint"), suppress(*STOPS):
        proof.relevant = _list_relevant(instance, proof.cti.query)
        if proof.settings.fixes_sizes:  # too large to sample
            return
        end = perf_counter() + min(SECONDS, seconds_left(proof.settings.end))
        with enforce_deadline(end):
            proof.suspects = find_suspects(instance, proof.cti.trace.initial, proof.relevant, end)


def _list_relevant(instance: Instance, query: Query) -> list[str]:
    def read_by(node: ir.Node) -> set[str]:
        parts = list(walk_with_definitions(instance.model, node))
        messages = {part.message for part in parts if isinstance(part, ir.Sent)}
        return messages | {part.var for part in parts if isinstance(part, ir.Read)}

    prop = find_property(instance, query.target)
    names = read_by(prop.expr) if prop else set()
    for action in instance.actions if query.action is None else [instance.actions[query.action]]:
        for statement in reversed(action.body):
            # Without a property, the failure may be an error in any assignment.
            if not (prop and isinstance(statement, ir.Assign)) or statement.var in names:
                names |= read_by(statement)
        if action.receive:
            names.add(action.receive.message)
    return [name for name in (*instance.model.vars, *instance.messages) if name in names]


def find_suspects(instance: Instance, state: State, names: list[str], end: float) -> list[str]:
    """The fewest of these names whose values in a state no sampled state has together."""
    small = SmallInstance(Induction(instance, deadlock=False), {}, end)
    initial = InstanceQueries(small).sample_initial_states()
    if not len(initial):
        return []
    samples = small.walker.sample(initial, MAX_STATES).states
    is_same = samples == small.to_bits(state)
    agrees = {name: is_same[:, span].all(axis=1) for name, span in small.template.pre.spans.items()}

    # Several kinds of messages may share the variable of one network.
    stored_in = {x: instance.messages[x].var if x in instance.messages else x for x in names}
    variables = [variable for variable in agrees if variable in stored_in.values()]
    for count in (*range(1, MAX_SUSPECTS + 1), len(variables)):
        for chosen in combinations(variables, count):
            if not np.all([agrees[name] for name in chosen], axis=0).any():
                return [name for name in names if stored_in[name] in chosen]
    return []
