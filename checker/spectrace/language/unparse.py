"""Expressions and types back to text, with as few brackets as precedence allows and places where
long lines may break.

The author's brackets between boolean operators (`(a and b) or c`) are kept for readability.
Quantifiers, `with` and
`… if … else …` extend as far to the right as they can. `open_` says which of them need no brackets
at a place: ANYTHING (all), NO_WITH (all but `with`, as a comma follows), or NOTHING (none, as an
operator follows).
"""

from __future__ import annotations

from collections.abc import Callable, Sequence
from itertools import pairwise
from typing import Any

from spectrace.base.source import Span
from spectrace.language import syntax as s
from spectrace.language.pretty import Break, Doc, Group, Nest, Text

NOTHING = 0
NO_WITH = 1
ANYTHING = 2
TERNARY = 0
POSTFIX = 12
SENT = 11
BOOLEAN = {"and", "or", "implies"}


def expr(e: s.Expr, level: int = TERNARY, open_: int = ANYTHING) -> list[Doc]:
    """The document of an expression in a context of precedence `level`."""
    if needs_brackets(e, level, open_):
        return parenthesise(e)
    return RULES[type(e)](e, open_)


def needs_brackets(e: s.Expr, level: int, open_: int) -> bool:
    match e:
        case s.Ternary():
            return level > TERNARY or open_ == NOTHING
        case s.Quantified():
            return open_ == NOTHING or level > SENT - 1
        case s.With():
            return open_ < ANYTHING or level > SENT - 1
        case s.Binary():
            return s.PRECEDENCE[e.op] < level
        case s.Unary():
            return s.PRECEDENCE["not" if e.op == "not" else "unary -"] < level
        case s.Sent() | s.Enabled():
            return level > SENT
    return False


def word(text: str, node: s.Node) -> Text:
    return Text(text, inner_span(node).line)


def end(text: str, node: s.Node) -> Text:
    """Text attributed to the node's last source line."""
    return Text(text, node.span.end_line)


def inner_span(node: s.Node) -> Span:
    """The node's span without enclosing brackets."""
    return node.inside or node.span if isinstance(node, s.Expr) else node.span


def is_split(parts: Sequence[s.Node]) -> bool:
    """Did the source have a line break between two of `parts`?"""
    return any(b.span.line > a.span.end_line for a, b in pairwise(parts))


def brackets(
    left: str, items: Sequence[Sequence[Doc]], right: str, span: Span, parts: Sequence[s.Node] = ()
) -> list[Doc]:
    """Items in the brackets at `span`.

    Each gets its own line if the source had it so or they do not fit on one.
    """
    span = parts.span if isinstance(parts, s.Listed) else span
    if not items:
        return [Text(left + right, span.line)]
    inner: list[Doc] = [Break("")]
    for i, item in enumerate(items):
        inner += item
        if i < len(items) - 1:
            inner += [Text(",", _last_line(item, span)), Break()]
    broken = is_split(parts) or (bool(parts) and parts[0].span.line > span.line)
    return [
        Group([Text(left, span.line), Nest(inner), Break(""), Text(right, span.end_line)], broken)
    ]


def parenthesise(e: s.Expr) -> list[Doc]:
    """An expression in brackets."""
    inner = s.Name(inner_span(e), "")  # a dummy node with the span inside the brackets
    return brackets("(", [expr(e)], ")", e.span, [inner])


def _last_line(docs: Sequence[Doc], span: Span) -> int:
    """The source line of the last word of a document."""
    for d in reversed(docs):
        if isinstance(d, Text):
            return d.line
        if isinstance(d, Group | Nest) and d.docs:
            return _last_line(d.docs, span)
    return span.line


# each kind


def _binary(e: s.Binary, open_: int) -> list[Doc]:
    level = s.PRECEDENCE[e.op]
    if level == s.PRECEDENCE["=="]:
        left = expr(e.left, level + 1, NOTHING)
        right = expr(e.right, level + 1, open_)
        return [*left, Text(f" {e.op} ", e.at.line), *right]
    if e.op == "..":
        return [
            *expr(e.left, level + 1, NOTHING),
            Text("..", e.at.line),
            *expr(e.right, level + 1, open_),
        ]
    operands, operators = chain(e, level)
    docs: list[Doc] = []
    for i, x in enumerate(operands):
        last = i == len(operands) - 1
        beside = {operator.op for operator in operators[max(i - 1, 0) : i + 1]}
        inner = _operand(x, beside, level, open_ if last else NOTHING)
        docs += (
            inner
            if i == 0
            else [Break(), Text(f"{operators[i - 1].op} ", operators[i - 1].at.line), *inner]
        )
    return [Group(docs, is_split(operands))]


def _operand(x: s.Expr, ops: set[str], level: int, open_: int) -> list[Doc]:
    if isinstance(x, s.Binary):
        kept = x.inside and {x.op, *ops} <= BOOLEAN
        if kept or (x.op == "&" and ops & {"+", "-"}):  # Python groups `a & b - c` differently
            return parenthesise(x)
    return expr(x, level + 1, open_)


def keeps_left_brackets(e: s.Binary) -> bool:
    """Does the left operand keep brackets? In `(a | b) - c` always, as Python groups differently;
    in `(a | b) + c` if the source had them.
    """
    among = {operator.op for operator in chain(e.left, s.PRECEDENCE["|"])[1]}  # type: ignore[arg-type]
    return "|" in among and (e.op == "-" or (e.op == "+" and bool(e.left.inside)))


def chain(e: s.Binary, level: int) -> tuple[list[s.Expr], list[s.Binary]]:
    """The operands of a run of operators of one level, and the operators between them."""
    operands: list[s.Expr] = []
    operators: list[s.Binary] = [e]
    if e.op == "implies":
        while isinstance(e.right, s.Binary) and e.right.op == "implies" and not e.right.inside:
            operands.append(e.left)
            e = e.right
            operators.append(e)
        return [*operands, e.left, e.right], operators
    while (
        isinstance(e.left, s.Binary)
        and s.PRECEDENCE[e.left.op] == level
        and not keeps_left_brackets(e)
    ):
        operands.append(e.right)
        e = e.left
        operators.append(e)
    return [e.left, e.right, *reversed(operands)], operators[::-1]


def _unary(e: s.Unary, open_: int) -> list[Doc]:
    level = s.PRECEDENCE["not" if e.op == "not" else "unary -"]
    return [word("not " if e.op == "not" else "-", e), *expr(e.operand, level, open_)]


def _ternary(e: s.Ternary, open_: int) -> list[Doc]:
    docs: list[Doc] = []
    arms: list[s.Expr] = []
    last: s.Expr = e
    while isinstance(last, s.Ternary):
        docs += [
            *expr(last.then, 1, NOTHING),
            word(" if ", last.cond),
            *expr(last.cond, 1, NOTHING),
            Break(),
            word("else ", last.orelse),
        ]
        arms.append(last.then)
        last = last.orelse
    return [Group([*docs, *expr(last, TERNARY, open_)], is_split([*arms, last]))]


def _quantifier_docs(e: s.Quantified, open_: int) -> list[Doc]:
    inner = Nest([Break(), *expr(e.body, TERNARY, open_)])
    return [*quantifier(e.kind, e, e.binders), Group([inner], is_split([e.binders[-1], e.body]))]


def quantifier(kind: str, node: s.Node, binders: Sequence[s.Binder]) -> list[Doc]:
    """`forall a: A, b in B.`"""
    docs: list[Doc] = [word(f"{kind} ", node)]
    for i, b in enumerate(binders):
        docs += [*binder(b), end(", " if i < len(binders) - 1 else ".", b)]
    return docs


def binder(b: s.Binder) -> list[Doc]:
    names = ", ".join(n.name for n in b.names)
    if b.type is not None:
        return [word(f"{names}: {type_text(b.type)}", b)]
    assert b.domain is not None
    return [word(f"{names} in ", b), *expr(b.domain, 1, NOTHING)]


def _with(e: s.With, open_: int) -> list[Doc]:
    docs: list[Doc] = []
    for i, u in enumerate(e.updates):
        key = (
            [word(f"{u.key.name} = ", u)]
            if isinstance(u.key, s.Ident)
            else [word("[", u), *expr(u.key), end("] = ", u.key)]
        )
        docs += [*key, *expr(u.value, TERNARY, NOTHING)]
        if i < len(e.updates) - 1:
            docs += [end(",", u), Break()]
    return [*expr(e.base, POSTFIX), end(" with ", e.base), Group([Nest(docs)], is_split(e.updates))]


def _call(e: s.Call, open_: int) -> list[Doc]:
    head: Doc = word(e.name.name, e.name)
    if e.generators:
        return [
            head,
            *brackets("(", [[*expr(e.args[0]), *generators(e.generators)]], ")", inner_span(e)),
        ]
    return [head, *arguments(e.args, e)]


def arguments(args: list[s.Expr], node: s.Node) -> list[Doc]:
    return brackets("(", [expr(a, TERNARY, NO_WITH) for a in args], ")", inner_span(node), args)


def generators(gs: Sequence[s.Generator]) -> list[Doc]:
    docs: list[Doc] = []
    for g in gs:
        last = ANYTHING if g is gs[-1] else NOTHING
        docs += [Break(), word(f"for {', '.join(n.name for n in g.names)} in ", g)]
        docs += expr(g.domain, 1, NOTHING if g.where else min(last, NO_WITH))
        docs += [Break(), word("if ", g.where), *expr(g.where, TERNARY, last)] if g.where else []
    return docs


def _sent(e: s.Sent, open_: int) -> list[Doc]:
    docs: list[Doc] = [
        word(f"sent {e.message.name}", e),
        *(arguments(e.args, e) if e.args is not None else []),
    ]
    docs += [word(" to ", e.to), *expr(e.to, POSTFIX)] if e.to else []
    return docs + ([word(" from ", e.sender), *expr(e.sender, POSTFIX)] if e.sender else [])


def _mapping(e: s.Mapping, open_: int) -> list[Doc]:
    inner = [
        *expr(e.key, TERNARY, NOTHING),
        end(": ", e.key),
        *expr(e.value),
        *generators(e.generators),
    ]
    return brackets("{", [inner], "}", inner_span(e))


def _listing(e: s.Listing, open_: int) -> list[Doc]:
    pairs = [
        [*expr(k, TERNARY, NOTHING), end(": ", k), *expr(v, TERNARY, NO_WITH)] for k, v in e.pairs
    ]
    return brackets("{", pairs, "}", inner_span(e), [k for k, _ in e.pairs])


def _items(left: str, right: str) -> Callable[[Any, int], list[Doc]]:
    def rule(e: Any, open_: int) -> list[Doc]:
        return brackets(
            left, [expr(x, TERNARY, NO_WITH) for x in e.items], right, inner_span(e), e.items
        )

    return rule


def _slice(e: s.Slice, open_: int) -> list[Doc]:
    low = (
        [word("[", e.low), *expr(e.low, TERNARY, NOTHING), end(":", e.low)]
        if e.low
        else [end("[:", e.base)]
    )
    return [
        *expr(e.base, POSTFIX),
        *low,
        *(expr(e.high) if e.high else ()),
        Text("]", inner_span(e).end_line),
    ]


RULES: dict[type[s.Expr], Callable[[Any, int], list[Doc]]] = {
    s.Name: lambda e, _: [word(e.name, e)],
    s.Number: lambda e, _: [word(str(e.value), e)],
    s.Literal: lambda e, _: [word(e.word, e)],
    s.Unary: _unary,
    s.Binary: _binary,
    s.Ternary: _ternary,
    s.Quantified: _quantifier_docs,
    s.With: _with,
    s.Member: lambda e, _: [*expr(e.base, POSTFIX), word(f".{e.name.name}", e.name)],
    s.Index: lambda e, _: [
        *expr(e.base, POSTFIX),
        *brackets(
            "[", [expr(e.index)], "]", Span(e.base.span.end_line, 0, inner_span(e).end_line, 0)
        ),
    ],
    s.Slice: _slice,
    s.Prime: lambda e, _: [*expr(e.base, POSTFIX), Text("'", inner_span(e).end_line)],
    s.Keyword: lambda e, _: [word(f"{e.name.name} = ", e), *expr(e.value, TERNARY, NO_WITH)],
    s.Call: _call,
    s.TupleOf: _items("(", ")"),
    s.SetOf: _items("{", "}"),
    s.ListOf: _items("[", "]"),
    s.Comprehension: lambda e, _: brackets(
        "{", [[*expr(e.body), *generators(e.generators)]], "}", inner_span(e)
    ),
    s.Selection: lambda e, _: brackets(
        "[", [[*expr(e.body), *generators(e.generators)]], "]", inner_span(e)
    ),
    s.Mapping: _mapping,
    s.Listing: _listing,
    s.Sent: _sent,
    s.Enabled: lambda e, _: [word("enabled ", e), *expr(e.action)],
}


# types: always on one line


def flat(docs: Sequence[Doc]) -> str:
    """A document on one line."""
    out = ""
    for d in docs:
        if isinstance(d, Text):
            out += d.text
        elif isinstance(d, Break):
            out += d.flat
        elif isinstance(d, Group | Nest):
            out += flat(d.docs)
    return out


def type_text(t: s.TypeExpr) -> str:
    """A type as it is written."""
    match t:
        case s.Named():
            return t.name
        case s.Either():
            return " or ".join(v.name for v in t.variants)
        case s.Range():
            return f"{flat(expr(t.low))}..{flat(expr(t.high))}"
        case s.OptionType():
            return (
                f"({type_text(t.elem)})?"
                if isinstance(t.elem, s.MapType)
                else f"{type_text(t.elem)}?"
            )
        case s.TupleType():
            return f"({', '.join(map(type_text, t.elems))})"
        case s.Collection():
            return f"{t.kind}[{type_text(t.elem)}{', ' + flat(expr(t.cap)) if t.cap else ''}]"
        case s.MapType():
            return f"map {type_text(t.key)} -> {type_text(t.val)}"
    raise AssertionError(t)
