"""The quantifier alternation graph of a model.

An edge A → B stands for a formula "for every A there is a B", or a function from A to B. If the
graph has no cycle, the formulas are in effectively propositional logic (EPR): finitely many
elements matter, and every query is decidable. With a cycle the solver may create new elements
forever. The totality of maps is asserted only if a query needs it.
"""

from __future__ import annotations

import re
from collections.abc import Iterator
from typing import Any

import z3

from spectrace.base.fast_dataclass import dataclass
from spectrace.core.typed.ir import Node
from spectrace.engines.smt import plan as p
from spectrace.engines.smt.unbounded import names
from spectrace.engines.smt.unbounded.induction import Unbounded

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


def edges(encoded: Unbounded) -> list[Edge]:
    """All edges, one for each cause."""
    every_edge = [
        *_property_edges(encoded),
        *_step_edges(encoded),
        *_quorum_edges(encoded),
        *_value_edges(encoded),
        *_content_edges(encoded),
    ]
    return list(dict.fromkeys(every_edge))


def _property_edges(encoded: Unbounded) -> Iterator[Edge]:
    """Edges of lemmas and invariants, asserted and negated."""
    for n, f in encoded.good.items():
        kind = encoded.props[n].kind
        for a, b, edge_kind in _formula_edges(f.pos, True):
            yield Edge(a, b, edge_kind, f"{kind} {n}", _location(encoded, encoded.props[n]))
        for a, b, edge_kind in _formula_edges(f.neg, False):
            yield Edge(
                a, b, edge_kind, f"{kind} {n}, negated", _location(encoded, encoded.props[n])
            )


def _step_edges(encoded: Unbounded) -> Iterator[Edge]:
    """Edges of the guards of actions, and of properties after them."""
    for i, step in enumerate(encoded.steps):
        for path in (*encoded.paths[i].completed, *encoded.paths[i].failing):
            for g in path.guards:
                for a, b, edge_kind in _formula_edges(g.pos, True):
                    yield Edge(a, b, edge_kind, f"action {step.name}", _location(encoded, step))
        for q in encoded.plan.rest(frozenset()):
            if q.action != i or q.kind not in (p.PRESERVED, p.STEP):
                continue
            prop = encoded.props[q.target or ""]
            for case in encoded.cases(q):
                for a, b, edge_kind in _formula_edges(case[-1].pos, True):
                    yield Edge(
                        a,
                        b,
                        edge_kind,
                        f"{prop.kind} {prop.name}, negated after {step.name}",
                        _location(encoded, prop),
                    )


def _quorum_edges(encoded: Unbounded) -> Iterator[Edge]:
    for f in encoded.w.quorum_axioms():
        for a, b, _ in _formula_edges(f, True):
            name = a.removeprefix("quorum ")
            yield Edge(
                a,
                b,
                MEETS,
                f"quorums of {name} have members in common",
                _location(encoded, encoded.model.quorums[name]),
            )


def _value_edges(encoded: Unbounded) -> Iterator[Edge]:
    for lookup in encoded.symbols.lookups:
        var = encoded.model.vars.get(re.split(r"[:\[?]", lookup.name)[0])
        for k in lookup.keys:
            if _is_unbounded(k) and _is_unbounded(lookup.sort):
                why = f"`{lookup.name.replace(':', '.')}` has a value for every key"
                yield Edge(
                    _name(k),
                    _name(lookup.sort),
                    VALUE,
                    why,
                    _location(encoded, var) if var else None,
                )


def _content_edges(encoded: Unbounded) -> Iterator[Edge]:
    for (message, pattern), _ in list(encoded.w.relations.used.items()):
        if "_" not in pattern:
            continue
        d = encoded.model.messages[message]
        known = encoded.w.relations.sorts(message, pattern)
        fields = [
            t
            for (_, t), tag in zip(encoded.w.relations.fields(message), pattern, strict=True)
            if tag == "_"
        ]
        hidden = [s for t in fields for _, sorts, _ in encoded.w.alternatives(t) for s in sorts]
        arguments = ", ".join(
            "_" if tag == "_" else n
            for (n, _), tag in zip(encoded.w.relations.fields(message), pattern, strict=True)
        )
        for a in filter(_is_unbounded, known):
            for b in filter(_is_unbounded, hidden):
                yield Edge(
                    _name(a),
                    _name(b),
                    CONTENT,
                    f"`sent {message}({arguments})` stands for a whole message",
                    _location(encoded, d),
                )


def _location(encoded: Unbounded, node: Node) -> str | None:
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
        sorts = [f.var_sort(i) for i in range(f.num_vars())]
        if f.is_exists() == asserted:
            needs: Needs = frozenset().union(
                *(outer[-1 - i] for i in _free_variables(f.body(), len(sorts)))
            )
            yield from (
                (a, _name(s), EXISTS) for a in sorted(needs) for s in sorts if _is_unbounded(s)
            )
            yield from _formula_edges(f.body(), asserted, (*outer, *(needs for _ in sorts)))
        else:
            own = (frozenset({_name(s)} if _is_unbounded(s) else ()) for s in sorts)
            yield from _formula_edges(f.body(), asserted, (*outer, *own))
        return
    if z3.is_app(f) and f.decl().kind() == z3.Z3_OP_UNINTERPRETED and _is_unbounded(f.sort()):
        yield from (
            (_name(a.sort()), _name(f.sort()), FUNCTION)
            for a in f.children()
            if _is_unbounded(a.sort())
        )
    if z3.is_not(f):
        yield from _formula_edges(f.arg(0), not asserted, outer)
    elif z3.is_implies(f):
        yield from _formula_edges(f.arg(0), not asserted, outer)
        yield from _formula_edges(f.arg(1), asserted, outer)
    else:
        for c in f.children():
            yield from _formula_edges(c, asserted, outer)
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


def cycles(graph: list[Edge]) -> list[list[str]]:
    """For every edge that lies on a cycle, a shortest cycle through it.

    Of cycles through the same sorts only one is kept.
    """
    successors: dict[str, list[str]] = {}
    for e in graph:
        successors.setdefault(e.source, []).append(e.target)
    seen: dict[frozenset[str], list[str]] = {}
    for e in graph:
        back = _shortest_path(successors, e.target, e.source)
        if back is not None:
            seen.setdefault(frozenset(back), [e.source, *back])
    return list(seen.values())


def _shortest_path(successors: dict[str, list[str]], start: str, end: str) -> list[str] | None:
    """A shortest path, both ends included."""
    paths = [[start]]
    known = {start}
    for path in paths:
        if path[-1] == end:
            return path
        for n in dict.fromkeys(successors.get(path[-1], [])):
            if n not in known:
                known.add(n)
                paths.append([*path, n])
    return None
