"""Builds the quantifier alternation graph of a spec, which explains why a proof may not terminate.

The nodes are sorts. An edge A → B stands for a formula "for every A there is a B", or a function
from A to B. If the graph has no cycle, the formulas are in effectively propositional logic (EPR):
finitely many elements matter, and every query is decidable. With a cycle the solver may create new
elements forever, as when every node has a ballot and every ballot has an owner.

The graph plays no part in a proof. proofs/epr_report.py shows its cycles to the user, with the
cause of each edge and a way to remove it. The edges for the totality of maps (every key has a
value) matter only to the queries that need it, since it is not asserted otherwise.
"""

from __future__ import annotations

import re
from collections.abc import Iterator
from typing import Any

import z3

from spectrace.core.interface.machine import graphs
from spectrace.core.interface.runtime import dataclass
from spectrace.core.interface.spec import ir
from spectrace.proofs.smt import plan as p
from spectrace.proofs.smt.unbounded.encoding import Encoding
from spectrace.proofs.smt.unbounded.terms import names
from spectrace.proofs.smt.unbounded.terms.formula import bound_sorts
from spectrace.proofs.smt.unbounded.terms.network import WILDCARD

# The kinds of edges.
EXISTS = "exists"  # an existential quantifier below a universal one
MEETS = "meets"  # the intersection axiom of quorums
VALUE = "value"  # a map has a value for every key
CONTENT = "content"  # a message pattern with `_` hides an existential quantifier
FUNCTION = "function"  # an uninterpreted function

# How to change a spec to remove an edge of each kind.
CHANGES = {
    EXISTS: "replace the `exists` by a witness: record it in a ghost variable or a message field",
    MEETS: "move the condition on quorum members out of the `exists`, into its own lemma",
    VALUE: (
        "compare the value (`<`, `==`) with a known one instead of binding it to a name, "
        "or give it an ordered type such as `0..max`"
    ),
    CONTENT: (
        "give every field of the message instead of `_`, "
        "or key the message by the fields that are given"
    ),
    FUNCTION: "remove the arithmetic: a type that is only compared is encoded as a total order",
}


@dataclass(frozen=True)
class Edge:
    """For every `source` there is a `target`."""

    source: str  # the name of a sort
    target: str
    kind: str  # a key of CHANGES
    why: str  # the formula that causes the edge, in words
    place: str | None = None  # its location in the spec


def find_edges(encoded: Encoding) -> list[Edge]:
    """All edges, one for each cause."""
    every_edge = [
        *_property_edges(encoded),
        *_step_edges(encoded),
        *_quorum_edges(encoded),
        *_value_edges(encoded),
        *_content_edges(encoded),
    ]
    return list(dict.fromkeys(every_edge))


def _edges_of(formula: Any, asserted: bool, cause: str, location: str | None) -> Iterator[Edge]:
    for source, target, kind in _formula_edges(formula, asserted):
        yield Edge(source, target, kind, cause, location)


def _property_edges(encoded: Encoding) -> Iterator[Edge]:
    """Edges of lemmas and invariants, asserted and negated."""
    for name, formula in encoded.good.items():
        prop = encoded.props[name]
        location = _location(encoded, prop)
        yield from _edges_of(formula.pos, True, f"{prop.kind} {name}", location)
        yield from _edges_of(formula.neg, False, f"{prop.kind} {name}, negated", location)


def _step_edges(encoded: Encoding) -> Iterator[Edge]:
    """Edges of the guards of actions, and of properties after them."""
    for i, step in enumerate(encoded.steps):
        location = _location(encoded, step)
        for path in (*encoded.paths[i].completed, *encoded.paths[i].failing):
            for guard in path.guards:
                yield from _edges_of(guard.pos, True, f"action {step.name}", location)
        for query in encoded.plan.rest(frozenset()):
            if query.action != i or query.kind not in (p.PRESERVED, p.STEP):
                continue
            prop = encoded.props[query.target or ""]
            cause = f"{prop.kind} {prop.name}, negated after {step.name}"
            for case in encoded.cases(query):
                yield from _edges_of(case[-1].pos, True, cause, _location(encoded, prop))


def _quorum_edges(encoded: Encoding) -> Iterator[Edge]:
    """Edges of the axioms that quorums intersect."""
    for axiom in encoded.theory.quorums.axioms():
        for source, target, _ in _formula_edges(axiom, True):
            family = source.removeprefix("quorum ")
            cause = f"quorums of {family} have members in common"
            location = _location(encoded, encoded.theory.quorums.families[family].node)
            yield Edge(source, target, MEETS, cause, location)


def _value_edges(encoded: Encoding) -> Iterator[Edge]:
    """Edges of the axioms that maps are total."""
    for lookup in encoded.symbols.lookups:
        if not _is_unbounded(lookup.sort):
            continue
        # The name of a symbol is that of its variable, followed by the part (terms/state.py).
        var = encoded.model.vars.get(re.split(r"[:\[?]", lookup.name)[0])
        cause = f"`{lookup.name.replace(':', '.')}` has a value for every key"
        location = _location(encoded, var) if var else None
        for key in filter(_is_unbounded, lookup.keys):
            yield Edge(_name(key), _name(lookup.sort), VALUE, cause, location)


def _content_edges(encoded: Encoding) -> Iterator[Edge]:
    """Edges from the given fields of a message pattern to those that it leaves open with `_`."""
    relations = encoded.theory.relations
    for message, pattern in list(relations.used):
        if WILDCARD not in pattern:
            continue
        arguments = []
        open_sorts = []
        for (name, t), tag in zip(relations.fields(message), pattern, strict=True):
            if tag == WILDCARD:
                arguments.append("_")
                for alternative in encoded.theory.alternatives(t):
                    open_sorts += alternative.sorts
            else:
                arguments.append(name)
        cause = f"`sent {message}({', '.join(arguments)})` stands for a whole message"
        location = _location(encoded, encoded.model.messages[message])
        for source in filter(_is_unbounded, relations.sorts(message, pattern)):
            for target in filter(_is_unbounded, open_sorts):
                yield Edge(_name(source), _name(target), CONTENT, cause, location)


def _location(encoded: Encoding, node: ir.Node) -> str | None:
    return encoded.model.place(node) if node.span else None


def _is_unbounded(sort: Any) -> bool:
    """Is it a sort without a size?"""
    return sort.kind() in (z3.Z3_UNINTERPRETED_SORT, z3.Z3_INT_SORT)


def _name(sort: Any) -> str:
    return "numbers" if sort.kind() == z3.Z3_INT_SORT else names.shown(sort.name())


Needs = frozenset[str]  # the sorts of the universal variables that a bound variable depends on


def _formula_edges(
    f: Any, asserted: bool, outer: tuple[Needs, ...] = ()
) -> Iterator[tuple[str, str, str]]:
    """The edges of a formula as (source, target, kind).

    An existential variable depends on the enclosing universal variables that its body uses.

    asserted: False if the formula is negated.
    outer: the Needs of the enclosing bound variables.
    """
    if z3.is_quantifier(f):
        sorts = bound_sorts(f)
        if f.is_exists() == asserted:
            free = _free_variables(f.body(), len(sorts))
            needs: Needs = frozenset().union(*(outer[-1 - i] for i in free))
            for source in sorted(needs):
                for sort in filter(_is_unbounded, sorts):
                    yield source, _name(sort), EXISTS
            yield from _formula_edges(f.body(), asserted, (*outer, *(needs for _ in sorts)))
        else:
            own = (frozenset({_name(s)} if _is_unbounded(s) else ()) for s in sorts)
            yield from _formula_edges(f.body(), asserted, (*outer, *own))
        return
    if z3.is_app(f) and f.decl().kind() == z3.Z3_OP_UNINTERPRETED and _is_unbounded(f.sort()):
        for argument in f.children():
            if _is_unbounded(argument.sort()):
                yield _name(argument.sort()), _name(f.sort()), FUNCTION
    if z3.is_not(f):
        yield from _formula_edges(f.arg(0), not asserted, outer)
    elif z3.is_implies(f):
        yield from _formula_edges(f.arg(0), not asserted, outer)
        yield from _formula_edges(f.arg(1), asserted, outer)
    else:
        for c in f.children():
            yield from _formula_edges(c, asserted, outer)
            # Below `==` or a conditional, a formula occurs in both polarities.
            if z3.is_bool(c) and not (z3.is_and(f) or z3.is_or(f)):
                yield from _formula_edges(c, not asserted, outer)


def _free_variables(f: Any, bound: int) -> set[int]:
    """The de Bruijn indices of the free variables of a formula.

    `bound`: the number of bound variables.
    """
    if z3.is_var(f):
        i = z3.get_var_index(f)
        return {i - bound} if i >= bound else set()
    if z3.is_quantifier(f):
        return _free_variables(f.body(), bound + f.num_vars())
    return set().union(*(_free_variables(c, bound) for c in f.children()), set())


# cycles


def find_cycles(graph: list[Edge]) -> list[list[str]]:
    """For every edge that lies on a cycle, a shortest cycle through it.

    Of cycles through the same sorts only one is kept.
    """
    successors: dict[str, list[str]] = {}
    for edge in graph:
        successors.setdefault(edge.source, []).append(edge.target)
    seen: dict[frozenset[str], list[str]] = {}
    for edge in graph:
        back = graphs.find_path(edge.target, edge.source, lambda sort: successors.get(sort, ()))
        if back:
            seen.setdefault(frozenset(back), [edge.source, *back])
    return list(seen.values())
