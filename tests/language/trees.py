"""Hypothesis strategies for random syntax trees that the grammar can express."""

from __future__ import annotations

from hypothesis import strategies as st

from spectrace.core.spec.language import syntax as s
from spectrace.core.spec.language.format import Formatter

# Ordinary names, and words that are keywords only in some positions.
NAMES = [
    "a",
    "b",
    "x1",
    "some_node",
    "Node",
    "Vote",
    "step",
    "type",
    "to",
    "where",
    "length",
    "states",
    "terminal",
    "kind",
    "scenario",
    "impossible",
]
HERE = s.NOWHERE
names = st.sampled_from(NAMES)
idents = names.map(lambda n: s.Ident(HERE, n))
texts = st.text("abc xyz,.()#:=", min_size=1, max_size=20)


def node(cls, *parts):  # type: ignore[no-untyped-def]
    """A strategy for nodes of this class, given a strategy for each field."""
    return st.tuples(*parts).map(lambda xs: cls(HERE, *xs))


def some(parts, least=0, most=3):  # type: ignore[no-untyped-def]
    return st.lists(parts, min_size=least, max_size=most)


def maybe(part):  # type: ignore[no-untyped-def]
    return st.none() | part


numbers = st.integers(0, 99).map(lambda n: s.Number(HERE, n))
name_exprs = names.map(lambda n: s.Name(HERE, n))
leaves = (
    name_exprs
    | numbers
    | st.sampled_from(["true", "false", "none", "self"]).map(lambda w: s.Literal(HERE, w))
)

# Bounds of ranges: no brackets in front, no fields, no comparisons.
ARITHMETIC = ["+", "-", "*", "//", "%"]
high_bounds = st.recursive(
    numbers | name_exprs,
    lambda e: (
        node(s.Binary, st.sampled_from(ARITHMETIC), e, e)
        | node(s.Unary, st.just("-"), e)
        | node(s.Call, idents, some(e, 1, 2))
    ),
    max_leaves=4,
)


def begins_bare(e: s.Expr) -> bool:
    """Would the formatted expression begin without a bracket?"""
    if not isinstance(e, s.Binary):
        return not isinstance(e, s.Unary) or not isinstance(e.operand, s.Binary)
    tight = not isinstance(e.left, s.Binary) or s.PRECEDENCE[e.left.op] >= s.PRECEDENCE[e.op]
    return tight and begins_bare(e.left)


named = node(s.Named, st.sampled_from(["Node", "Vote", "bool", "int", "type"]))
types = st.recursive(
    named
    | node(s.Either, some(named, 2, 3))
    | node(s.Range, high_bounds.filter(begins_bare), high_bounds),
    lambda t: (
        node(s.TupleType, some(t, 2, 3))
        | node(s.Collection, st.sampled_from(["set", "seq", "bag"]), t, maybe(high_bounds))
        | node(s.MapType, t, t)
        | node(s.OptionType, t)
    ),
    max_leaves=4,
)


def _action(name, e):
    return node(s.Name, st.just(name)) | node(s.Call, node(s.Ident, st.just(name)), some(e))


patterns = st.recursive(idents, lambda x: node(s.Unpacking, some(x, 2, 3)), max_leaves=4)


def _compound(e):  # type: ignore[no-untyped-def]
    binders = node(s.Binder, some(idents, 1, 2), types, st.none()) | node(
        s.Binder, some(idents, 1, 2), st.none(), e, st.booleans()
    )
    generators = some(node(s.Generator, some(idents, 1, 2), e, maybe(e)), 1, 2)
    updates = node(s.Update, idents | e, e)
    binary = st.sampled_from([op for op in s.PRECEDENCE if op not in ("not", "unary -")])
    return st.one_of(
        node(s.Unary, st.sampled_from(["not", "-"]), e),
        node(s.Binary, binary, e, e),
        node(s.Binary, binary, e, e),
        node(s.Ternary, e, e, e),
        node(s.Quantified, st.sampled_from(["forall", "exists"]), some(binders, 1, 2), e),
        node(s.Local, patterns, e, e),
        node(s.Lambda, some(idents, 1, 2), e),
        node(s.With, e, some(updates, 1, 2)),
        node(s.Member, e, idents),
        node(s.Index, e, e),
        node(s.Slice, e, maybe(e), maybe(e)),
        node(s.Enabled, st.sampled_from(["Go", "order"]).flatmap(lambda name: _action(name, e))),
        node(s.Prime, e),
        node(s.Call, idents, some(e | node(s.Keyword, idents, e))),
        node(s.Call, idents, some(e, 1, 1), generators),
        node(s.TupleOf, some(e, 2, 3)),
        node(s.SetOf, some(e)),
        node(s.ListOf, some(e)),
        node(s.Comprehension, e, generators),
        node(s.Selection, e, generators),
        node(s.Mapping, e, e, generators),
        node(s.Method, e, node(s.Ident, st.sampled_from(s.METHODS)), some(e, 0, 2)),
        node(s.Listing, some(st.tuples(e, e), 1, 2)),
        node(s.Sent, idents, maybe(some(e)), maybe(e), maybe(e)),
    )


exprs = st.recursive(leaves, _compound, max_leaves=12)
targets = st.recursive(
    name_exprs, lambda e: node(s.Member, e, idents) | node(s.Index, e, exprs), max_leaves=3
)

plain = st.one_of(
    node(s.Require, exprs),
    node(s.Assign, targets, st.sampled_from([":=", "+=", "-=", "|=", "//="]), exprs),
    node(s.Assign, node(s.TupleOf, some(targets, 2, 3)), st.just(":="), exprs),
    node(s.Let, patterns, exprs),
    node(s.Jump, st.sampled_from(["return", "break", "continue"])),
    node(s.Choose, some(node(s.Choice, idents, exprs), 1, 2), maybe(exprs)),
    node(s.Jump, st.just("return"), exprs),
    node(s.Delete, some(targets, 1, 2)),
    node(s.Pass),
    node(s.Run, node(s.Call, idents, some(exprs, 0, 2))),
    node(s.Send, idents, maybe(some(exprs)), maybe(exprs)),
)
statements = st.recursive(
    plain,
    lambda x: (
        node(s.If, some(st.tuples(exprs, some(x, 1, 2)), 1, 2), maybe(some(x, 1, 2)))
        | node(s.While, exprs, some(x, 1, 2))
        | node(s.For, patterns, exprs, some(x, 1, 2))
    ),
    max_leaves=4,
)
blocks = some(statements, 1, 3)
fields = some(node(s.Field, idents, types))

variables = st.tuples(
    st.sampled_from(["var", "durable", "ghost"]), idents, types, maybe(exprs), st.booleans()
).map(lambda v: s.VarDecl(HERE, v[0], v[1], v[2], v[3], v[4] and v[3] is not None))
definitions = node(s.DefDecl, idents, maybe(fields), maybe(types), exprs) | node(
    s.ProcedureDecl, idents, maybe(fields), blocks, maybe(types)
)
actions = node(s.ActionDecl, idents, maybe(fields), blocks)
handlers = node(s.Handler, idents, maybe(some(idents)), maybe(idents), blocks)
stages = st.recursive(
    actions | handlers,
    lambda x: st.one_of(
        node(s.StepIf, some(st.tuples(exprs, some(x, 1, 2)), 1, 2), maybe(some(x, 1, 2))),
        node(s.StepWhile, exprs, some(x, 1, 2)),
        node(s.StepEither, some(some(x, 1, 2), 2, 3)),
    ),
    max_leaves=4,
)
steps = node(s.StepsDecl, idents, maybe(fields), some(stages, 1, 3), st.booleans())
members = st.one_of(
    variables,
    definitions,
    actions,
    steps,
    handlers,
    node(s.Restart, blocks),
)
properties = node(
    s.PropertyDecl, st.sampled_from(["invariant", "lemma", "step", "reachable"]), idents, exprs
) | node(s.PropertyDecl, st.just("terminal"), st.none(), exprs)
items = st.one_of(
    node(s.Setting, idents, exprs),
    node(s.FaultItem, idents, maybe(idents), exprs),
    node(s.ResetItem, st.sampled_from(["volatile", "durable", "hide"]), maybe(idents), idents),
    node(s.BoundItem, exprs),
    node(s.CountItem, idents, st.integers(0, 10**6), maybe(texts)),
    node(s.SlowItem),
    node(s.NotCheckedItem, st.sampled_from(["Retry", "action:On*"])),
    node(s.NetworkItem, idents),
    node(s.ExpectItem, idents, maybe(idents)),
)
whos = node(s.Who, idents, maybe(st.integers(0, 9)))
given = maybe(some(exprs | node(s.Keyword, idents, exprs)))
chosen = some(node(s.Keyword, idents, exprs), 0, 2)
nothing = st.none()
no = st.just(False)
yes = st.just(True)
events = st.one_of(
    node(s.Event, st.just("anything")),
    node(s.Event, st.just("action"), maybe(whos), idents, given, nothing, nothing, no, chosen),
    node(s.Event, st.just("handler"), whos, idents, given, nothing, maybe(whos), no, chosen),
    node(s.Event, st.just("handler"), whos, idents, given, nothing, whos, yes, chosen),
    node(s.Event, st.just("crash"), whos, nothing, nothing, nothing, nothing, no, chosen),
    node(s.Event, st.just("stop"), whos),
    node(s.Event, st.just("byzantine"), whos, idents, given, maybe(whos), nothing, yes),
    node(
        s.Event,
        st.sampled_from(["loss", "duplication"]),
        nothing,
        idents,
        given,
        maybe(whos),
        maybe(whos),
    ),
    exprs.map(lambda e: s.Event(HERE, "expect", cond=e)),
)
declarations = st.one_of(
    node(s.Protocol, idents, some(node(s.DocLine, texts), 0, 2)),
    node(s.SortDecl, some(idents, 1, 12)),
    node(s.ParamDecl, idents, types, maybe(exprs)),
    node(s.TypeDecl, idents, types),
    node(s.EnumDecl, idents, some(idents, 1, 12)),
    node(s.RecordDecl, idents, fields),
    node(s.QuorumDecl, idents, maybe(idents), idents, maybe(exprs), some(idents)),
    node(s.NetworkDecl, idents, maybe(exprs)),
    node(s.MessageDecl, idents, maybe(fields), maybe(exprs)),
    node(s.AssumeDecl, exprs),
    variables,
    definitions,
    actions,
    steps,
    node(s.ProcessDecl, idents, st.booleans(), some(members, 1, 4)),
    properties,
    node(
        s.ImportDecl,
        idents | node(s.DocLine, texts),
        maybe(idents),
        some(node(s.Mapped, idents, exprs)),
    ),
    node(s.RefinesDecl, idents | node(s.DocLine, texts), some(node(s.Mapped, idents, exprs))),
    node(s.InstanceDecl, idents, some(items, 0, 6)),
    node(s.ScenarioDecl, idents, st.booleans(), some(idents, 0, 2), some(events, 1, 4)),
)
files = node(s.File, some(declarations, 0, 6))


def format_tree(tree: s.File) -> str:
    """The text of a generated tree, which has no source positions."""
    return Formatter("").format(tree)
