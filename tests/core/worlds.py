"""A small spec with maps, sets, records and messages, and random formulas and states for it."""

from __future__ import annotations

from random import Random

from hypothesis import strategies as st

from spectrace.core.base.source import Source
from spectrace.core.spec.instantiate.bind import bind
from spectrace.core.spec.language.load import load_model
from spectrace.core.spec.lower.lowering import lower
from spectrace.core.spec.semantics.interpreter import State
from spectrace.core.spec.typed.instance import Instance
from spectrace.core.spec.typed.ir import Expr
from spectrace.core.spec.typed.types import values

WORLD = """protocol world
sort A
type Row = map A -> bool
type Rows = map A -> set[A]
type Some = set[A]
var p: Row in Row
var r: Rows in Rows
var s: Some in Some
record Msg(of: A, to: A?)
type Msgs = set[Msg]
var t: Msgs in Msgs
type Few = set[0..2]
type Wide = -1..4
var u: Few in Few
network set
message M(n: 0..2, a: A)
single process P
    on M(n, a)
        pass
    action Go(n: 0..2, a: A)
        send M(n, a)
invariant F: {formula}
instance main: A = 2
"""
NAMES = ("x", "y", "z")


def formulas(bound: tuple[str, ...] = (), depth: int = 4) -> st.SearchStrategy[str]:
    """Formulas over p, r, s and t.  Their quantifiers range over the sort or over sets that may be
    empty.  `bound`: the names that enclosing quantifiers bind.
    """
    leaves = ["s == {}"]
    for x in bound:
        leaves += [f"p[{x}]", f"{x} in s", f"Msg({x}, none) in t"]
        leaves += [f for y in bound for f in (f"{y} in r[{x}]", f"Msg({x}, {y}) in t")]
    leaf = st.sampled_from(leaves)
    if depth == 0:
        return leaf
    inner = formulas(bound, depth - 1)
    options = [leaf, st.builds("not ({})".format, inner)]
    options += [
        st.builds(f"({{}}) {op} ({{}})".format, inner, inner) for op in ("and", "or", "implies")
    ]
    options.append(st.builds("(({}) if ({}) else ({}))".format, inner, inner, inner))
    if len(bound) < len(NAMES):
        x = NAMES[len(bound)]
        domains = ["A", "s", *(f"r[{y}]" for y in bound)]
        quantified = formulas((*bound, x), depth - 1)
        options += [
            st.builds(
                f"({kind} {x}{{}}. {{}})".format,
                st.sampled_from([f": {d}" if d == "A" else f" in {d}" for d in domains]),
                quantified,
            )
            for kind in ("forall", "exists")
            for _ in range(2)
        ]
    return st.one_of(options)


def integer_formulas() -> st.SearchStrategy[str]:
    """Formulas with a quantifier over integers, some of which are outside the types of `u` and of
    the message field.
    """
    kinds = st.sampled_from(("forall", "exists"))
    about = st.sampled_from(
        (
            "i in u",
            "(exists a: A. sent M(i, a))",
            "(exists a: A. sent M(i, a) and p[a])",
            "i + 1 in u",
            "7 in u",
        )
    )
    parts = st.builds(
        "({}) {} ({})".format, about, st.sampled_from(("and", "or", "implies")), formulas(depth=2)
    )
    return st.builds(
        "{} i: Wide. ({}) {} ({})".format,
        kinds,
        parts,
        st.sampled_from(("and", "or", "implies")),
        about,
    )


def lower_formula(formula: str) -> tuple[Expr, Instance]:
    """The search's predicate for this formula as an invariant (its negation), and the instance."""
    instance = bind(load_model(Source("world", WORLD.format(formula=formula))))
    return lower(instance).predicates[0].expr, instance


def states(instance: Instance, count: int = 60) -> list[State]:
    """Random well-typed states, the same in every run."""
    rng = Random(7)
    every = {name: list(values(v.type)) for name, v in instance.vars.items()}
    return [{name: rng.choice(vs) for name, vs in every.items()} for _ in range(count)]
