"""The quantifier alternation graph of a model.

An edge A → B stands for a formula "for every A there is a B", or a function from A to B.  If the
graph has no cycle, the formulas are in effectively propositional logic (EPR): finitely many
elements matter, and every query is decidable.  With a cycle the solver may create new elements
forever.  The totality of maps is asserted only if a query needs it.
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
    """For every `source` there is a `target`.

    why: the reason, in words.  place: in the spec, if there is one.
    """

    source: str
    target: str
    kind: str
    why: str
    place: str | None = None


def edges(u: Unbounded) -> list[Edge]:
    """All edges, one for each cause."""
    found = [*_properties(u), *_steps(u), *_quorums(u), *_values(u), *_contents(u)]
    return list(dict.fromkeys(found))


def _properties(u: Unbounded) -> Iterator[Edge]:
    """Edges of lemmas and invariants, asserted and negated."""
    for n, f in u.good.items():
        kind = u.props[n].kind
        for a, b, how in _pairs(f.pos, True):
            yield Edge(a, b, how, f"{kind} {n}", _place(u, u.props[n]))
        for a, b, how in _pairs(f.neg, False):
            yield Edge(a, b, how, f"{kind} {n}, negated", _place(u, u.props[n]))


def _steps(u: Unbounded) -> Iterator[Edge]:
    """Edges of the guards of actions, and of properties after them."""
    for i, step in enumerate(u.steps):
        for way in (*u.ways[i][0], *u.ways[i][1]):
            for g in way.guards:
                for a, b, how in _pairs(g.pos, True):
                    yield Edge(a, b, how, f"action {step.name}", _place(u, step))
        for q in (
            x for x in u.plan.rest(frozenset()) if x.action == i and x.kind in (p.PRESERVED, p.STEP)
        ):
            prop = u.props[q.target or ""]
            for case in u.cases(q):
                for a, b, how in _pairs(case[-1].pos, True):
                    yield Edge(
                        a,
                        b,
                        how,
                        f"{prop.kind} {prop.name}, negated after {step.name}",
                        _place(u, prop),
                    )


def _quorums(u: Unbounded) -> Iterator[Edge]:
    for f in u.w.quorum_axioms():
        for a, b, _ in _pairs(f, True):
            name = a.removeprefix("quorum ")
            yield Edge(
                a,
                b,
                MEETS,
                f"quorums of {name} have members in common",
                _place(u, u.model.quorums[name]),
            )


def _values(u: Unbounded) -> Iterator[Edge]:
    for look in u.symbols.lookups:
        var = u.model.vars.get(re.split(r"[:\[?]", look.name)[0])
        for k in look.keys:
            if _is_unbounded(k) and _is_unbounded(look.sort):
                why = f"`{look.name.replace(':', '.')}` has a value for every key"
                yield Edge(_name(k), _name(look.sort), VALUE, why, _place(u, var) if var else None)


def _contents(u: Unbounded) -> Iterator[Edge]:
    for (message, pattern), _ in list(u.w.relations.used.items()):
        if "_" not in pattern:
            continue
        d = u.model.messages[message]
        known = u.w.relations.sorts(message, pattern)
        fields = [
            t
            for (_, t), tag in zip(u.w.relations.fields(message), pattern, strict=True)
            if tag == "_"
        ]
        hidden = [s for t in fields for _, sorts, _ in u.w.alternatives(t) for s in sorts]
        asked = ", ".join(
            "_" if tag == "_" else n
            for (n, _), tag in zip(u.w.relations.fields(message), pattern, strict=True)
        )
        for a in filter(_is_unbounded, known):
            for b in filter(_is_unbounded, hidden):
                yield Edge(
                    _name(a),
                    _name(b),
                    CONTENT,
                    f"`sent {message}({asked})` stands for a whole message",
                    _place(u, d),
                )


def _place(u: Unbounded, node: Node) -> str | None:
    return u.model.place(node) if node.span else None


def _is_unbounded(sort: Any) -> bool:
    """Is it a sort without a size?"""
    return sort.kind() in (z3.Z3_UNINTERPRETED_SORT, z3.Z3_INT_SORT)


def _name(sort: Any) -> str:
    return "numbers" if sort.kind() == z3.Z3_INT_SORT else names.shown(sort.name())


Needs = frozenset[str]  # the sorts of the universal variables that a bound variable depends on


def _pairs(f: Any, asserted: bool, outer: tuple[Needs, ...] = ()) -> Iterator[tuple[str, str, str]]:
    """The edges of a formula as (source, target, kind).  An existential variable depends on the
    enclosing universal variables that its body uses.  asserted: False if the formula is negated.
    outer: the Needs of the enclosing bound variables.
    """
    if z3.is_quantifier(f):
        sorts = [f.var_sort(i) for i in range(f.num_vars())]
        if f.is_exists() == asserted:
            needs: Needs = frozenset().union(*(outer[-1 - i] for i in _free(f.body(), len(sorts))))
            yield from (
                (a, _name(s), EXISTS) for a in sorted(needs) for s in sorts if _is_unbounded(s)
            )
            yield from _pairs(f.body(), asserted, (*outer, *(needs for _ in sorts)))
        else:
            own = (frozenset({_name(s)} if _is_unbounded(s) else ()) for s in sorts)
            yield from _pairs(f.body(), asserted, (*outer, *own))
        return
    if z3.is_app(f) and f.decl().kind() == z3.Z3_OP_UNINTERPRETED and _is_unbounded(f.sort()):
        yield from (
            (_name(a.sort()), _name(f.sort()), FUNCTION)
            for a in f.children()
            if _is_unbounded(a.sort())
        )
    if z3.is_not(f):
        yield from _pairs(f.arg(0), not asserted, outer)
    elif z3.is_implies(f):
        yield from _pairs(f.arg(0), not asserted, outer)
        yield from _pairs(f.arg(1), asserted, outer)
    else:
        for c in f.children():
            yield from _pairs(c, asserted, outer)
            if z3.is_bool(c) and not (z3.is_and(f) or z3.is_or(f)):
                yield from _pairs(c, not asserted, outer)


def _free(f: Any, bound: int) -> set[int]:
    """The de Bruijn indices of the free variables of a formula.

    `bound`: the number of bound variables.
    """
    if z3.is_var(f):
        i = z3.get_var_index(f)
        return {i - bound} if i >= bound else set()
    if z3.is_quantifier(f):
        return _free(f.body(), bound + f.num_vars())
    return set().union(*(_free(c, bound) for c in f.children()), set())


# cycles


def cycles(found: list[Edge]) -> list[list[str]]:
    """For every edge that lies on a cycle, a shortest cycle through it.

    Of cycles through the same sorts only one is kept.
    """
    after: dict[str, list[str]] = {}
    for e in found:
        after.setdefault(e.source, []).append(e.target)
    seen: dict[frozenset[str], list[str]] = {}
    for e in found:
        back = _path(after, e.target, e.source)
        if back is not None:
            seen.setdefault(frozenset(back), [e.source, *back])
    return list(seen.values())


def _path(after: dict[str, list[str]], start: str, end: str) -> list[str] | None:
    """A shortest path, both ends included."""
    paths = [[start]]
    known = {start}
    for path in paths:
        if path[-1] == end:
            return path
        for n in dict.fromkeys(after.get(path[-1], [])):
            if n not in known:
                known.add(n)
                paths.append([*path, n])
    return None
