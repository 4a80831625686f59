"""Finds the variables that a missing lemma is about, from a counterexample to induction.

A variable or message is *relevant* if the failed property reads it, or if the step does so in a
condition or to compute what the property reads. The *suspects* are the fewest relevant ones whose
values in the first state no sampled reachable state has together. For example, a leader without
votes makes `leaders` and `votes` suspects, though each of the two values is reachable alone.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator
from contextlib import suppress
from itertools import combinations

from spectrace.core.interface.errors import STOPS, recording_bugs
from spectrace.core.interface.runtime import enforce_deadline
from spectrace.core.interface.spec import Instance, State, ir, walk_with_definitions
from spectrace.proofs import shares
from spectrace.proofs.lemmas.samples import Walker
from spectrace.proofs.lemmas.terms import Snapshot
from spectrace.proofs.lemmas.variables import POSITION, name_entry
from spectrace.proofs.proof import Proof
from spectrace.proofs.smt.cti import find_property
from spectrace.proofs.smt.plan import Query

MAX_SUSPECTS = 3  # larger groups are not tried, except for all relevant variables together
ROUNDS = 3  # of sampling; with fewer states, reachable values would be suspected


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
        with enforce_deadline(shares.SUSPECTS.end_before(proof.settings.end)):
            proof.suspects = find_suspects(instance, proof.cti.trace.initial, proof.relevant)


def _list_relevant(instance: Instance, query: Query) -> list[str]:
    def read_by(node: ir.Node) -> set[str]:
        parts = list(walk_with_definitions(instance.model, node))
        messages = {part.message for part in parts if isinstance(part, ir.Sent)}
        return messages | {part.var for part in parts if isinstance(part, ir.Read)}

    prop = find_property(instance, query.target)
    names = read_by(prop.expr) if prop else set()
    # In an instance, a count or a loop over `sent` only reads the variable of the network.
    for declared in instance.model.properties:
        if declared.name == query.target:
            names |= read_by(declared.expr) & set(instance.messages)
    for action in instance.actions if query.action is None else [instance.actions[query.action]]:
        for statement in reversed(list(_flatten_branches(action.body))):
            # Without a property, the failure may be an error in any assignment.
            if not (prop and isinstance(statement, ir.Assign)) or statement.var in names:
                names |= read_by(statement)
        if action.receive:
            names.add(action.receive.message)
    return [name for name in (*instance.model.vars, *instance.messages) if name in names]


def _flatten_branches(block: tuple[ir.Stmt, ...]) -> Iterator[ir.Node]:
    """Yields the statements in order, with the condition and the branches in place of an `if`."""
    for statement in block:
        if isinstance(statement, ir.IfStmt):
            yield statement.cond
            yield from _flatten_branches(statement.then + statement.orelse)
        else:
            yield statement


def find_suspects(instance: Instance, state: State, names: list[str]) -> list[str]:
    """The fewest of these names whose values in a state no sampled state has together."""

    def read(snapshot: Snapshot, name: str) -> object:
        if name in instance.messages:
            return Counter(x[:POSITION] for x in snapshot[name_entry(name)])
        return snapshot[name]

    walker = Walker(instance, 0, repeats_faults=False, checks=False)
    samples = [x for _ in range(ROUNDS) for x in walker.sample()]
    given = {name: read(walker.make_snapshot(state), name) for name in names}
    agreeing = {frozenset(name for name in names if read(x, name) == given[name]) for x in samples}
    for count in (*range(1, MAX_SUSPECTS + 1), len(names)) if samples else ():
        for chosen in combinations(names, count):
            if not any(x.issuperset(chosen) for x in agreeing):
                return list(chosen)
    return []
