"""Lists the routine facts (facts.py) about a loop whose iterations are steps (../loop_steps.py).

an invariant of the spec, which often holds between two iterations as well an accumulator left +
paid + Pay.total == funds a reset Pay.looping or Pay.total == 0
"""

from __future__ import annotations

from collections.abc import Iterator

from spectrace.core.interface.spec import types
from spectrace.proofs.lemmas import terms as t
from spectrace.proofs.lemmas.grammar import Grammar
from spectrace.proofs.lemmas.mining import Miner
from spectrace.proofs.lemmas.phrases import list_suspended
from spectrace.proofs.lemmas.terms import Clause, Scope
from spectrace.proofs.loop_steps import list_flags, list_frame_variables


def list_loop_facts(grammar: Grammar) -> Iterator[Clause]:
    if not list_flags(grammar.model):
        return
    miner, suspended = Miner(grammar, ()), set(list_suspended(grammar.model))
    operators = [operator for x, _, operator, _ in grammar.phrases if x.pattern in suspended]
    for claim in grammar.get_terms(()):
        if getattr(claim, "operator", None) in operators:
            yield from miner.weaken([()], claim)
    keys = (x for x in grammar.first if x.is_key and x.last.kind in grammar.identities)
    for scope in (), *zip(keys):
        yield from _list_sums(grammar, scope)


def _list_sums(grammar: Grammar, scope: Scope) -> Iterator[Clause]:
    miner, flags = Miner(grammar, scope), set(list_flags(grammar.model))
    stored = list_frame_variables(grammar.model)
    own = [x for x in miner.list_terms(scope) if x.reads & stored and x.variables == scope]
    paused = [x for x in own if x.reads <= flags and x.type == types.BOOL]
    grammar.list_atoms(scope)  # which finds the balances
    for atom in grammar.balances.get(scope, ()):
        parts = (getattr(x, "operator", x) for x in t.walk([atom]))
        is_plain = not any(x is t.WHEN or isinstance(x, t.Count) for x in parts)
        if is_plain and atom.reads & stored and getattr(atom, "operator", None) is t.EQUAL:
            yield from miner.weaken([(), *zip(paused)], atom)
    idle = tuple(grammar.test(t.NOT, x) for x in paused)
    for number in (x for x in own if isinstance(x.type, types.Int) and not x.guards):
        is_reset = grammar.test(t.EQUAL, number, grammar.make_constant(types.INT, 0))
        yield from miner.weaken([*zip(idle), idle], is_reset)
