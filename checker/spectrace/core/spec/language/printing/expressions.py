"""How `spectrace fmt` prints expressions and types, with as few brackets as precedence allows.

Each function turns a syntax node into a document (pretty.py): a list of `Text`, of `Break` where a
line may end, of `Nest` for what is indented after a break, and of `Group`, whose breaks are taken
together. The tree has no nodes for brackets, so two arguments decide where they are needed:

- `level` is the lowest precedence that may stand at this position without brackets.
- `open_ended` says which open-ended forms need no brackets here. Quantifiers, `always`,
  `eventually`, `with` and `… if … else …` extend as far to the right as they can. So
  `(forall x in S. p) and q` needs its brackets, and `q and forall x in S. p` needs none.

The author's brackets between Boolean operators, as in `(a and b) or c`, are kept for readability. A
node's `inside` is set if the source had brackets around it.

Each `Text` carries the source line of its word, so that comments can be put back where they were. A
node's `span` includes the brackets around it, and `inside` is the span without them. `Break()` is a
space if it is not taken, and `Break("")` is nothing. The second argument of `Group` forces its
breaks, which keeps an expression split if the author has split it.
"""

from __future__ import annotations

from collections.abc import Callable, Sequence
from itertools import pairwise
from typing import Any

from spectrace.core.base.source import Span
from spectrace.core.spec.language import syntax as s
from spectrace.core.spec.language.printing.pretty import Break, Doc, Group, Nest, Text

# The values of `open_ended`. A greater one allows more forms without brackets.
NOTHING = 0  # an operator follows
NO_WITH = 1  # a comma follows, which would continue a `with`
ANYTHING = 2  # nothing follows that could continue the expression

# Precedence levels below and above those of `s.PRECEDENCE`, which are 1 to 10. SENT is that of
# `sent` and `enabled`, and POSTFIX that of `.f`, `[i]` and primes.
TERNARY = 0
SENT = 11
POSTFIX = 12

BOOLEAN = {"and", "or", "implies"}


def format_expr(e: s.Expr, level: int = TERNARY, open_ended: int = ANYTHING) -> list[Doc]:
    """The document of an expression in a context of precedence `level`."""
    if _needs_brackets(e, level, open_ended):
        return _parenthesise(e)
    return RULES[type(e)](e, open_ended)


def _needs_brackets(e: s.Expr, level: int, open_ended: int) -> bool:
    match e:
        case s.Ternary():
            return level > TERNARY or open_ended == NOTHING
        case s.LeadsTo():
            return True
        case s.Quantified() | s.Modal() | s.Local() | s.Lambda():
            return open_ended == NOTHING or level >= SENT
        case s.With():
            return open_ended < ANYTHING or level >= SENT
        case s.Binary():
            return s.PRECEDENCE[e.op] < level
        case s.Unary():
            return s.PRECEDENCE["not" if e.op == "not" else "unary -"] < level
        case s.Sent() | s.Enabled():
            return level > SENT
    return False


def word(text: str, node: s.Node) -> Text:
    """Text attributed to the node's first source line."""
    return Text(text, inner_span(node).line)


def word_after(text: str, node: s.Node) -> Text:
    """Text attributed to the node's last source line."""
    return Text(text, node.span.end_line)


def inner_span(node: s.Node) -> Span:
    """The node's span without enclosing brackets."""
    return node.inside or node.span if isinstance(node, s.Expr) else node.span


def is_split(parts: Sequence[s.Node]) -> bool:
    """Did the source have a line break between two of `parts`?"""
    return any(b.span.line > a.span.end_line for a, b in pairwise(parts))


def bracket(
    left: str, items: Sequence[Sequence[Doc]], right: str, span: Span, parts: Sequence[s.Node] = ()
) -> list[Doc]:
    """Comma-separated items between the brackets at `span`. `parts` are their syntax nodes.

    Each item gets its own line if the source had line breaks between them, or if they do not fit.
    """
    if isinstance(parts, s.Listed):  # a list that knows the span of its own brackets
        span = parts.span
    if not items:
        return [Text(left + right, span.line)]
    inner: list[Doc] = [Break("")]
    for i, item in enumerate(items):
        inner += item
        if i < len(items) - 1:
            inner += [Text(",", _last_line(item, span)), Break()]
    broken = is_split(parts) or (bool(parts) and parts[0].span.line > span.line)
    docs: list[Doc] = [Text(left, span.line), Nest(inner), Break(""), Text(right, span.end_line)]
    return [Group(docs, broken)]


def _parenthesise(e: s.Expr) -> list[Doc]:
    # `bracket` keeps a line break after `(` if the first part starts on a later line. The span of
    # `e` starts at the bracket itself, so it gets a dummy node with the span inside.
    inner = s.Name(inner_span(e), "")
    return bracket("(", [RULES[type(e)](e, ANYTHING)], ")", e.span, [inner])


def _last_line(docs: Sequence[Doc], span: Span) -> int:
    """The source line of the last word of a document."""
    for d in reversed(docs):
        if isinstance(d, Text):
            return d.line
        if isinstance(d, Group | Nest) and d.docs:
            return _last_line(d.docs, span)
    return span.line


# one rule for each kind of expression


def _format_binary(e: s.Binary, open_ended: int) -> list[Doc]:
    """Formats a comparison or a range without a break, and any other run of operators of one level
    as a group that may break before each operator."""
    level = s.PRECEDENCE[e.op]
    if level == s.PRECEDENCE["=="]:
        left = format_expr(e.left, level + 1, NOTHING)
        right = format_expr(e.right, level + 1, open_ended)
        op = {"==": "is", "!=": "is not"}[e.op] if e.is_identity else e.op
        return [*left, Text(f" {op} ", e.at.line), *right]
    if e.op == "..":
        return [
            *format_expr(e.left, level + 1, NOTHING),
            Text("..", e.at.line),
            *format_expr(e.right, level + 1, open_ended),
        ]
    operands, operators = _flatten_chain(e, level)
    docs: list[Doc] = []
    for i, operand in enumerate(operands):
        last = i == len(operands) - 1
        if i > 0:
            docs += [Break(), Text(f"{operators[i - 1].op} ", operators[i - 1].at.line)]
        adjacent = {operator.op for operator in operators[max(i - 1, 0) : i + 1]}
        docs += _format_operand(operand, adjacent, level, open_ended if last else NOTHING)
    return [Group(docs, is_split(operands))]


def _format_operand(operand: s.Expr, ops: set[str], level: int, open_ended: int) -> list[Doc]:
    """Formats an operand of a run of operators. `ops` are the operators on either side of it."""
    if isinstance(operand, s.Binary):
        kept = operand.inside and {operand.op, *ops} <= BOOLEAN
        # `(a & b) - c` always gets its brackets, since Python groups `a & b - c` differently.
        if kept or (operand.op == "&" and ops & {"+", "-"}):
            return _parenthesise(operand)
    return format_expr(operand, level + 1, open_ended)


def _keeps_left_brackets(e: s.Binary) -> bool:
    """Does the left operand keep its brackets, although precedence does not require them?

    `(a | b) - c` always does, as Python would group it differently. `(a | b) + c` does if the
    source had them.
    """
    assert isinstance(e.left, s.Binary)
    _, operators = _flatten_chain(e.left, s.PRECEDENCE["|"])
    if not any(operator.op == "|" for operator in operators):
        return False
    return e.op == "-" or (e.op == "+" and bool(e.left.inside))


def _flatten_chain(e: s.Binary, level: int) -> tuple[list[s.Expr], list[s.Binary]]:
    """Returns the operands of a run of operators of one level, and the operators between them.

    `a + b - c` gives [a, b, c] and the nodes of `+` and `-`, both in source order. `implies` nests
    to the right, so its run is followed down the right operands, up to brackets in the source. The
    others nest to the left, so they are collected from right to left, and then reversed.
    """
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
        and not _keeps_left_brackets(e)
    ):
        operands.append(e.right)
        e = e.left
        operators.append(e)
    return [e.left, e.right, *reversed(operands)], operators[::-1]


def _format_unary(e: s.Unary, open_ended: int) -> list[Doc]:
    level = s.PRECEDENCE["not" if e.op == "not" else "unary -"]
    return [word("not " if e.op == "not" else "-", e), *format_expr(e.operand, level, open_ended)]


def _format_ternary(e: s.Ternary, open_ended: int) -> list[Doc]:
    """Formats a chain `a if p else b if q else c` as one group that may break before each
    `else`."""
    docs: list[Doc] = []
    arms: list[s.Expr] = []
    last: s.Expr = e
    while isinstance(last, s.Ternary):
        docs += [
            *format_expr(last.then, TERNARY + 1, NOTHING),
            word(" if ", last.cond),
            *format_expr(last.cond, TERNARY + 1, NOTHING),
            Break(),
            word("else ", last.orelse),
        ]
        arms.append(last.then)
        last = last.orelse
    return [Group([*docs, *format_expr(last, TERNARY, open_ended)], is_split([*arms, last]))]


def _format_quantifier(e: s.Quantified, open_ended: int) -> list[Doc]:
    inner = Nest([Break(), *format_expr(e.body, TERNARY, open_ended)])
    return [
        *format_binders(e.kind, e, e.binders),
        Group([inner], is_split([e.binders[-1], e.body])),
    ]


def format_pattern(pattern: s.Pattern) -> str:
    if isinstance(pattern, s.Ident):
        return pattern.name
    return ", ".join(
        x.name if isinstance(x, s.Ident) else f"({format_pattern(x)})" for x in pattern.items
    )


def _format_local(e: s.Local, open_ended: int) -> list[Doc]:
    """Formats a `let`, which needs no dot if it has a line of its own."""
    value = Nest([Break(), *format_expr(e.value)])
    starts_below = e.value.span.line > e.name.span.line
    head: list[Doc] = [word(f"let {format_pattern(e.name)} =", e), Group([value], starts_below)]
    body: list[Doc] = [Break(), *format_expr(e.body, TERNARY, open_ended)]
    with_dot = [*head, word_after(".", e.value), *body]
    return [Group(with_dot, is_split([e.value, e.body]), [*head, *body])]


def _format_lambda(e: s.Lambda, open_ended: int) -> list[Doc]:
    head = word(f"lambda {', '.join(name.name for name in e.params)}:", e)
    body = Nest([Break(), *format_expr(e.body, TERNARY, open_ended)])
    return [head, Group([body], is_split([e.params[-1], e.body]))]


def _format_modal(e: s.Modal, open_ended: int) -> list[Doc]:
    head = word(f"{e.op} ", e)
    if isinstance(e.body, s.Binary) and (e.body.inside or s.is_temporal(e.body)):
        return [head, *_parenthesise(e.body)]
    return [head, *format_expr(e.body, TERNARY, open_ended)]


def format_leads_to(e: s.LeadsTo, open_ended: int = ANYTHING) -> list[Doc]:
    """`a leads_to b`, without the brackets that it needs inside another formula."""
    if s.is_temporal(e.left):
        left = _parenthesise(e.left)
    else:
        left = format_expr(e.left, TERNARY + 1, NOTHING)
    right = [word("leads_to ", e.right), *format_expr(e.right, TERNARY, open_ended)]
    return [Group([*left, Break(), *right], is_split([e.left, e.right]))]


def format_binders(kind: str, node: s.Node, binders: Sequence[s.Binder]) -> list[Doc]:
    """`forall a: A, b in B.`"""
    docs: list[Doc] = [word(f"{kind} ", node)]
    for i, b in enumerate(binders):
        docs += [*_format_binder(b), word_after(", " if i < len(binders) - 1 else ".", b)]
    return docs


def _format_binder(b: s.Binder) -> list[Doc]:
    names = ", ".join(n.name for n in b.names)
    if b.unpacks:
        names = f"({names})"
    if b.type is not None:
        return [word(f"{names}: {format_type(b.type)}", b)]
    assert b.domain is not None
    return [word(f"{names} in ", b), *format_expr(b.domain, TERNARY + 1, NOTHING)]


def _format_with(e: s.With, open_ended: int) -> list[Doc]:
    docs: list[Doc] = []
    for i, update in enumerate(e.updates):
        if isinstance(update.key, s.Ident):
            docs.append(word(f"{update.key.name} = ", update))
        else:
            docs += [word("[", update), *format_expr(update.key), word_after("] = ", update.key)]
        docs += format_expr(update.value, TERNARY, NOTHING)
        if i < len(e.updates) - 1:
            docs += [word_after(",", update), Break()]
    return [
        *format_expr(e.base, POSTFIX),
        word_after(" with ", e.base),
        Group([Nest(docs)], is_split(e.updates)),
    ]


def _format_call(e: s.Call | s.Method, open_ended: int) -> list[Doc]:
    head: list[Doc] = [word(e.name.name, e.name)]
    if isinstance(e, s.Method):
        head = [*format_expr(e.base, POSTFIX), word(f".{e.name.name}", e.name)]
    if e.generators:
        inner = [*format_expr(e.args[0]), *_format_generators(e.generators)]
        return [*head, *bracket("(", [inner], ")", inner_span(e))]
    return [*head, *format_arguments(e.args, e)]


def format_arguments(args: list[s.Expr], node: s.Node) -> list[Doc]:
    # The body of a `lambda` is often a `with`, and only a named argument could continue that.
    has_names = any(isinstance(a, s.Keyword) for a in args)
    ends = [ANYTHING if isinstance(a, s.Lambda) and not has_names else NO_WITH for a in args]
    items = [format_expr(a, TERNARY, end) for a, end in zip(args, ends, strict=True)]
    return bracket("(", items, ")", inner_span(node), args)


def _format_generators(generators: Sequence[s.Generator]) -> list[Doc]:
    """Formats the clauses `for x in S if p` of a comprehension."""
    docs: list[Doc] = []
    for g in generators:
        # This is the `open_ended` at the end of the clause, where a bracket or a `for` follows.
        last = ANYTHING if g is generators[-1] else NOTHING
        names = format_pattern(g.nested or s.Unpacking(g.span, [*g.names]))
        docs += [Break(), word(f"for {names} in ", g)]
        docs += format_expr(g.domain, TERNARY + 1, NOTHING if g.where else min(last, NO_WITH))
        if g.where:
            docs += [Break(), word("if ", g.where), *format_expr(g.where, TERNARY, last)]
    return docs


def _format_sent(e: s.Sent, open_ended: int) -> list[Doc]:
    docs: list[Doc] = [word(f"sent {e.message.name}", e)]
    if e.args is not None:
        docs += format_arguments(e.args, e)
    if e.to:
        docs += [word(" to ", e.to), *format_expr(e.to, POSTFIX)]
    if e.sender:
        docs += [word(" from ", e.sender), *format_expr(e.sender, POSTFIX)]
    return docs


def _format_mapping(e: s.Mapping, open_ended: int) -> list[Doc]:
    inner = [
        *format_expr(e.key, TERNARY, NOTHING),
        word_after(": ", e.key),
        *format_expr(e.value),
        *_format_generators(e.generators),
    ]
    return bracket("{", [inner], "}", inner_span(e))


def _format_listing(e: s.Listing, open_ended: int) -> list[Doc]:
    pairs = [
        [*format_expr(k, TERNARY, NOTHING), word_after(": ", k), *format_expr(v, TERNARY, NO_WITH)]
        for k, v in e.pairs
    ]
    return bracket("{", pairs, "}", inner_span(e), [k for k, _ in e.pairs])


def _format_items(left: str, e: s.TupleOf | s.SetOf | s.ListOf, right: str) -> list[Doc]:
    items = [format_expr(item, TERNARY, NO_WITH) for item in e.items]
    return bracket(left, items, right, inner_span(e), e.items)


def _format_comprehension(left: str, e: s.Comprehension | s.Selection, right: str) -> list[Doc]:
    inner = [*format_expr(e.body), *_format_generators(e.generators)]
    return bracket(left, [inner], right, inner_span(e))


def _format_index(e: s.Index, open_ended: int) -> list[Doc]:
    # The brackets have no span of their own. Only its lines matter, so the columns are 0.
    span = Span(e.base.span.end_line, 0, inner_span(e).end_line, 0)
    return [*format_expr(e.base, POSTFIX), *bracket("[", [format_expr(e.index)], "]", span)]


def _format_prime(e: s.Prime, open_ended: int) -> list[Doc]:
    base = _parenthesise(e.base) if e.bracketed else format_expr(e.base, POSTFIX)
    return [*base, Text("'", inner_span(e).end_line)]


def _format_slice(e: s.Slice, open_ended: int) -> list[Doc]:
    docs = format_expr(e.base, POSTFIX)
    if e.low:
        docs += [word("[", e.low), *format_expr(e.low, TERNARY, NOTHING), word_after(":", e.low)]
    else:
        docs.append(word_after("[:", e.base))
    if e.high:
        docs += format_expr(e.high)
    return [*docs, Text("]", inner_span(e).end_line)]


# For each kind of node, the function that formats it without brackets, given `open_ended`.
RULES: dict[type[s.Expr], Callable[[Any, int], list[Doc]]] = {
    s.Name: lambda e, _: [word(e.name, e)],
    s.Number: lambda e, _: [word(str(e.value), e)],
    s.Literal: lambda e, _: [word(e.word, e)],
    s.Unary: _format_unary,
    s.Binary: _format_binary,
    s.Ternary: _format_ternary,
    s.Quantified: _format_quantifier,
    s.Local: _format_local,
    s.Lambda: _format_lambda,
    s.Modal: _format_modal,
    s.LeadsTo: format_leads_to,
    s.With: _format_with,
    s.Member: lambda e, _: [*format_expr(e.base, POSTFIX), word(f".{e.name.name}", e.name)],
    s.Index: _format_index,
    s.Slice: _format_slice,
    s.Prime: _format_prime,
    s.Keyword: lambda e, _: [word(f"{e.name.name} = ", e), *format_expr(e.value, TERNARY, NO_WITH)],
    s.Call: _format_call,
    s.Method: _format_call,
    s.TupleOf: lambda e, _: _format_items("(", e, ")"),
    s.SetOf: lambda e, _: _format_items("{", e, "}"),
    s.ListOf: lambda e, _: _format_items("[", e, "]"),
    s.Comprehension: lambda e, _: _format_comprehension("{", e, "}"),
    s.Selection: lambda e, _: _format_comprehension("[", e, "]"),
    s.Mapping: _format_mapping,
    s.Listing: _format_listing,
    s.Sent: _format_sent,
    s.Enabled: lambda e, _: [word("enabled ", e), *format_expr(e.action)],
}


# types: always on one line


def flatten(docs: Sequence[Doc]) -> str:
    """A document on one line."""
    out = ""
    for d in docs:
        if isinstance(d, Text):
            out += d.text
        elif isinstance(d, Break):
            out += d.flat
        elif isinstance(d, Group | Nest):
            out += flatten(d.docs)
    return out


def format_type(t: s.TypeExpr) -> str:
    """A type as it is written."""
    match t:
        case s.Named():
            return t.name
        case s.Either():
            return " or ".join(v.name for v in t.variants)
        case s.Range():
            return f"{flatten(format_expr(t.low))}..{flatten(format_expr(t.high))}"
        case s.OptionType():
            elem = format_type(t.elem)
            return f"({elem})?" if isinstance(t.elem, s.MapType) else f"{elem}?"
        case s.TupleType():
            return f"({', '.join(map(format_type, t.elems))})"
        case s.Collection():
            capacity = f", {flatten(format_expr(t.cap))}" if t.cap else ""
            return f"{t.kind}[{format_type(t.elem)}{capacity}]"
        case s.DictType():
            return f"dict[{format_type(t.key)}, {format_type(t.val)}]"
        case s.MapType():
            return f"map {format_type(t.key)} -> {format_type(t.val)}"
    raise AssertionError(t)
