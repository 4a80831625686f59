"""Says what to do about the queries that a proof for any size leaves undecided.

The solver gives no reason. But it decides nearly all queries without the constructs in `ADVICE`.
Finite instances tell whether a query is probably true, and which lemmas it needs (refutation.py).
Only then is a construct blamed, and only one in the claim, in those lemmas, or in what the step
computes for the claim. The lemmas are also suggested as a hint for the solver.
"""

from __future__ import annotations

from collections.abc import Iterator
from operator import le
from typing import NamedTuple

from spectrace.core.interface.spec import (
    Action,
    Model,
    expressions_of,
    find_recursive_definitions,
    free_names,
    ir,
    statements,
    types,
    walk_with_definitions,
)
from spectrace.proofs.proof import Proof
from spectrace.proofs.sizes import Sizes, open_sizes
from spectrace.proofs.smt.plan import Query
from spectrace.proofs.smt.unbounded.rewrites import rewrite_subset
from spectrace.proofs.smt.unbounded.solving.hints import FAULTS, Hints

# The hardest come first.
ADVICE = {
    "recursion": "state the claim about a ghost variable that each step updates",
    "product or quotient of unknowns": "say it with the linear fact that the step needs",
    "remainder": "say it with comparisons, as in `0 if i == n - 1 else i + 1`",
    "sum": "speak of single summands too, as in `a[n] >= 0` or `a[n] <= b[n]`",
    "filtered or sorted sequence": (
        "speak of positions in the original sequence instead, also in the spec if a step has it"
    ),
    "`exists` over sets": "name the set, as in `{x for x in S if …}`, or keep it in a ghost",
    "size of a set": "compare it only with parameters, or say with `subset` what the set contains",
    "number of messages": "count with the same pattern in all lemmas, or compare only with 0 and 1",
    "maximum or minimum": "say that it bounds every element, with `forall`",
    "`exists`": "keep its witness in a ghost variable, and name that instead",
    "quantifier": "name the lemmas that it needs with `uses`, split it, or raise --timeout",
}


class Obstacle(NamedTuple):
    """A construct that the solver handles incompletely."""

    kind: str  # a key of ADVICE
    text: str
    place: str


def list_failed_hints(proof: Proof) -> list[str]:
    """Returns the unproved claims that the solver could not derive, in spite of `follows from`."""
    if proof.counterexample:
        return []
    unproved = {x.query.target for x in proof.obligations if x.status != "proved"}
    failed = proof.tried_implied & unproved
    return [name for name in Hints(proof.instance.model).sources if name in failed]


def _list_effects(model: Model, action: Action, claim: ir.Expr) -> Iterator[ir.Node]:
    """Yields the expressions from which a step computes what a claim reads."""
    nodes = list(walk_with_definitions(model, claim))
    read = {getattr(x, "var", None) or getattr(x, "message", None) for x in nodes} - {None}
    for s in reversed(list(statements(action.body))):
        is_sent = isinstance(s, ir.Send) and any(isinstance(x, ir.InFlight) for x in nodes)
        if is_sent or any(getattr(s, key, None) in read for key in ("var", "message", "name")):
            yield from expressions_of(s)
            read.update(*map(free_names, expressions_of(s)))


def find_obstacle(proof: Proof, query: Query) -> Obstacle | None:
    """Returns the construct that has most likely kept the solver from an answer."""
    if not proof.inductive_at.get(query):  # then it may simply be false
        return None
    model = proof.instance.model
    claims = [x.expr for x in model.properties if x.name == query.target]
    own: list[ir.Node] = list(claims)
    # Faults come after the actions.
    for action in () if query.action is None else model.actions[query.action : query.action + 1]:
        own += _list_effects(model, action, claims[0]) if claims else [action]
    needed = proof.needed.get(query, ())
    hypotheses: list[ir.Node] = [x.expr for x in model.properties if x.name in needed]
    recursive = find_recursive_definitions(model.defs)
    ranked: list[tuple[tuple[int, ...], Obstacle]] = []
    for is_assumed, roots in enumerate((own, hypotheses)):
        for node in walk_with_definitions(model, *roots):
            is_recursive = isinstance(node, ir.Call) and node.name in recursive
            if node.span and (kind := "recursion" if is_recursive else _classify(node)):
                rank = kind == "quantifier", is_assumed, list(ADVICE).index(kind), len(ranked)
                text = " ".join(model.source.snippet(node.span).split())
                ranked.append((rank, Obstacle(kind, text, model.place(node))))
    return min(ranked)[1] if ranked else None


def _classify(node: ir.Node) -> str | None:
    match node:
        case ir.Apply(op="mul" | "div" | "mod", args=(_, ir.Const())):
            return None
        case ir.Apply(op="mul", args=(ir.Const(), _)):
            return None
        case ir.Apply(op="mul" | "div"):
            return "product or quotient of unknowns"
        case ir.Apply(op="mod"):
            return "remainder"
        case ir.Fold(kind="sum"):
            return "sum"
        case ir.Fold(kind="concat") | ir.Apply(op="sorted"):
            return "filtered or sorted sequence"
        case ir.Apply(op="len", args=(items,)) if not isinstance(items.type, types.Seq):
            return "size of a set"
        case ir.SentCount() | ir.InFlight():
            return "number of messages"
        case ir.Fold(kind="min" | "max") | ir.Apply(op="minset" | "maxset"):
            return "maximum or minimum"
        case ir.Quant(kind="exists", domain=ir.Apply(op="subsets") | ir.Apply(attr=types.Set())):
            return None if rewrite_subset(node) else "`exists` over sets"
        case ir.Quant():
            return "`exists`" if node.kind == "exists" else "quantifier"
    return None


def suggest_hint(proof: Proof, query: Query) -> str | None:
    """Returns a comment that names the lemmas which a query needs, unless the spec has it."""
    names = [name for name in proof.needed.get(query, ()) if name != query.target]
    hints = Hints(proof.instance.model)
    target, verb = (query.target, "uses") if query.target else (FAULTS, "use")
    if not names or {*names, target} in ({*x, target} for x in hints.by_target.get(target, ())):
        return None
    return f"# {target} {verb} {', '.join(sorted(names, key=hints.names.index))}"


def list_inductive_sizes(proof: Proof, query: Query) -> list[Sizes]:
    """Returns the sizes at which a query is proved, without those that others exceed."""
    rows = {tuple(x.values()): x for x in map(open_sizes, proof.inductive_at.get(query, ()))}
    return [
        sizes
        for row, sizes in rows.items()
        if not any(other != row and all(map(le, row, other)) for other in rows)
    ]
