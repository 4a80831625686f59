"""Builds the syntax nodes of types and expressions while a spec is parsed.

Each method of `ExpressionRules` is the parser's callback for the rule or `->` alias of that name in
parsing/grammar/expressions.lark. Its argument `c` lists all that the rule matched: the tokens,
punctuation included, and the results of inner rules. For `q[i]`, the method `index` gets the node
of q, `[`, the node of i and `]`. The first argument of every node is its span in the text.

The grammar knows no precedence: `a + b * c` arrives as one flat list, which is turned into a tree
here, by the table PRECEDENCE of syntax/expressions.py. Parentheses make no node either. They widen
the `span` of the expression in them, and its `inside` keeps the span without them.
"""

from __future__ import annotations

from typing import Any

from spectrace.core.base.source import Span
from spectrace.core.spec.language import syntax as s
from spectrace.core.spec.language.building.children import (
    Children,
    Note,
    Problem,
    after,
    end_of,
    nodes,
    span_of,
    span_over,
    start_of,
)
from spectrace.core.spec.language.building.temporal import ADD_BRACKETS, build_leads_to, build_modal
from spectrace.core.spec.language.syntax.tokens import Token
from spectrace.core.spec.language.syntax.trees import nodes as walk

MAX_DIGITS = 4000  # maximum length of a number literal; Python's int() accepts 4,300 digits


def reserved_word_hint(word: str) -> str | None:
    """The hint for a reserved word that is used as a value."""
    if word == "if":
        return "a conditional value is `a if c else b`"
    if word in ("map", "set", "seq", "bag"):
        return f"a type's values are the set of its name: `type T = {word} …`, and here `T`"
    return None


class ExpressionRules(Children):
    """The callbacks for types and expressions.

    `nodes(c)` gives the children that are not tokens. `self.reject(message, span, expected, hint)`
    records a syntax error and returns, so a node is built all the same. `self.notes` collects
    ambiguities.
    """

    # ── types ──

    def named(self, c: list[Any]) -> s.TypeExpr:
        return s.Named(span_of(c[-1]), "".join(c))

    def either(self, c: list[Any]) -> s.TypeExpr:
        return s.Either(span_over(c), nodes(c))

    def range_type(self, c: list[Any]) -> s.TypeExpr:
        return s.Range(span_over(c), c[0], c[2])

    def tuple_type(self, c: list[Any]) -> s.TypeExpr:
        """`(A, B)` is a tuple type, and `(A)` is just A."""
        if len(c) > 3:
            return s.TupleType(span_over(c), nodes(c))
        inner: s.TypeExpr = c[1]
        inner.span = span_over(c)
        return inner

    def collection(self, c: list[Any]) -> s.TypeExpr:
        """`set[T]` or `set[T, capacity]`, and likewise `seq` and `bag`."""
        return s.Collection(span_over(c), str(c[0]), c[2], c[4] if len(c) > 4 else None)

    def option_type(self, c: list[Any]) -> s.TypeExpr:
        return s.OptionType(span_over(c), c[0])

    def map_type(self, c: list[Any]) -> s.TypeExpr:
        return s.MapType(span_over(c), c[1], c[3])

    def dict_type(self, c: list[Any]) -> s.TypeExpr:
        return s.DictType(span_over(c), c[2], c[4])

    def generic(self, c: list[Any]) -> s.TypeExpr:
        """A type as Python spells it: `list[T]`, `tuple[T, U]`, `frozenset[T]` or `Optional[T]`."""
        at, word, parts = span_over(c), c[0].lower(), nodes(c)
        if (word == "tuple") != (len(parts) > 1):
            expected = "two or more types" if word == "tuple" else "one type"
            self.drop(f"`{c[0]}` does not take these arguments", at, expected)
        if word == "tuple":
            return s.TupleType(at, parts) if len(parts) > 1 else parts[0]
        if word == "optional":
            return s.OptionType(at, parts[0])
        return s.Collection(at, "seq" if word == "list" else "set", parts[0], None)

    def or_none(self, c: list[Any]) -> s.TypeExpr:
        if c[2] not in ("none", "None"):
            hint = "`A or B` is one of two records"
            self.drop("`|` joins a type only with `None`", span_over(c[1:]), None, hint)
        return s.OptionType(span_over(c), c[0])

    # ── expressions ──

    def ternary(self, c: list[Any]) -> s.Expr:
        return s.Ternary(span_over(c), c[0], c[2], c[4])

    def flat(self, c: list[Any]) -> s.Expr:
        """Builds the tree of a list of operands and operator tokens."""
        if len(c) == 1 and isinstance(c[0], s.Expr):
            return c[0]
        self.notes += find_ambiguities(c)
        return _PrecedenceClimber(self, c).expression(0)

    # The rules `low` and `high` are the ends of a range type.
    low = high = flat

    def quantified(self, c: list[Any]) -> s.Expr:
        return s.Quantified(
            span_over(c), str(c[0]), [x for x in c if isinstance(x, s.Binder)], c[-1]
        )

    def modal(self, c: list[Any]) -> s.Expr:
        return build_modal(str(c[0]), span_over(c), c[1], self.notes)

    def leads_to(self, c: list[Any]) -> s.Expr:
        return build_leads_to(c[0], c[2], self.notes)

    def binder(self, c: list[Any]) -> s.Binder:
        """`x, y: T` or `x, y in S`. The node has either the type or the set, and None for the
        other."""
        t, domain = (c[-1], None) if isinstance(c[-1], s.TypeExpr) else (None, c[-1])
        return s.Binder(span_over(c), self.idents(c[:-1]), t, domain, c[0] == "(")

    def local(self, c: list[Any]) -> s.Expr:
        return s.Local(span_over(c), c[1], c[3], c[5])

    def pattern(self, c: list[Any]) -> s.Pattern:
        parts = [x for x in c if not isinstance(x, Token) or x.type == "NAME"]
        items: list[s.Pattern] = [self.ident(x) if isinstance(x, Token) else x for x in parts]
        return items[0] if len(items) == 1 else s.Unpacking(span_over(c), items)

    def lambda_(self, c: list[Any]) -> s.Expr:
        return s.Lambda(span_over(c), self.idents(c), c[-1])

    def with_(self, c: list[Any]) -> s.Expr:
        return s.With(span_over(c), c[0], [x for x in c if isinstance(x, s.Update)])

    def update(self, c: list[Any]) -> s.Update:
        """`field = value` or `[key] = value`, after `with`."""
        key = c[1] if c[0] == "[" else self.ident(c[0])
        return s.Update(span_over(c), key, c[-1])

    def member(self, c: list[Any]) -> s.Expr:
        read = self.ident_of_any_word if c[2] in s.METHODS else self.ident  # `discard` is reserved
        return s.Member(span_over(c), c[0], read(c[2]))

    def index(self, c: list[Any]) -> s.Expr:
        """`m[a, b]` is `m[(a, b)]`."""
        key = c[2] if len(c) == 4 else s.TupleOf(span_over(c[2:-1]), nodes(c[2:-1]))
        return s.Index(span_over(c), c[0], key)

    def slice_(self, c: list[Any]) -> s.Expr:
        """`q[low:high]`. Where an end is left out, its position in `c` holds the `:` token."""
        low, high = (x if isinstance(x, s.Expr) else None for x in (c[2], c[-2]))
        return s.Slice(span_over(c), c[0], low, high)

    def prime(self, c: list[Any]) -> s.Expr:
        return s.Prime(span_over(c), c[0], _has_bracketed_index(c[0]))

    def name(self, c: list[Any]) -> s.Expr:
        t = c[0]
        if t in s.RESERVED and t not in ("bool", "int"):
            self.reject(
                f"`{t}` is not allowed here", span_of(t), "an expression", reserved_word_hint(t)
            )
        return s.Name(span_of(t), str(t))

    def number(self, c: list[Any]) -> s.Expr:
        if len(c[0]) > MAX_DIGITS:
            at = span_of(c[0])
            self.drop(f"a number of {len(c[0]):,} digits", at, f"at most {MAX_DIGITS:,} digits")
            return s.Number(at, 0)
        return s.Number(span_of(c[0]), int(c[0]))

    def literal(self, c: list[Any]) -> s.Expr:
        return s.Literal(span_of(c[0]), str(c[0]))

    def call(self, c: list[Any]) -> s.Expr:
        args, generators, end = c[1]  # the result of `arguments`
        return s.Call(
            Span(*start_of(c[0]), *end_of(end)), self.ident_of_any_word(c[0]), args, generators
        )

    def invoked(self, c: list[Any]) -> s.Expr:
        """A method, or a call such as `queue.put(x)` into an imported module."""
        member, (args, generators, end) = c
        # The chain is empty unless the expression consists only of names and dots.
        name = ".".join(s.chain(member))
        span = Span(*start_of(member), *end_of(end))
        if not name or member.name.name in s.METHODS:
            return s.Method(span, member.base, member.name, args, generators)
        return s.Call(span, s.Ident(member.name.span, name), args, generators)

    def arguments(self, c: list[Any]) -> tuple[list[s.Expr], s.Listed[s.Generator] | None, Token]:
        """Returns the arguments, the generators or None, and the closing bracket."""
        if isinstance(c[-2], s.Generator):
            return [c[1]], s.Listed(span_over(c[2:-1]), c[2:-1]), c[-1]
        return s.Listed(span_over(c), nodes(c)), None, c[-1]

    def generator(self, c: list[Any]) -> s.Generator:
        """`for x, y in S`, perhaps followed by `if condition`."""
        names = [x for x in walk(c[1]) if isinstance(x, s.Ident)]
        is_nested = isinstance(c[1], s.Unpacking) and len(names) > len(c[1].items)
        where = c[5] if len(c) > 4 else None
        return s.Generator(span_over(c), names, c[3], where, c[1] if is_nested else None)

    def generated(self, c: list[Any]) -> s.Expr:
        """A generator among several arguments is read as a list."""
        return s.Selection(span_over(c), c[1], c[2:-1])

    def keyword(self, c: list[Any]) -> s.Expr:
        """`name = value`. After `choosing` or `refines`, the name may have dots: `queue.x`."""
        name = self.ident(c[0]) if len(c) == 3 else s.Ident(span_of(c[-3]), "".join(c[:-2]))
        return s.Keyword(span_over(c), name, c[-1])

    def paren(self, c: list[Any]) -> s.Expr:
        """`(a)` is the node of a with a wider span, and `(a, b)` is a tuple."""
        if len(c) > 3:
            return s.TupleOf(span_over(c), nodes(c))
        inner: s.Expr = c[1]
        inner.inside = inner.inside or inner.span
        inner.span = span_over(c)
        return inner

    group = paren

    def set_of(self, c: list[Any]) -> s.Expr:
        if isinstance(c[-2], s.Generator):
            return s.Comprehension(span_over(c), c[1], c[2:-1])
        return s.SetOf(span_over(c), nodes(c))

    def list_of(self, c: list[Any]) -> s.Expr:
        if isinstance(c[-2], s.Generator):
            return s.Selection(span_over(c), c[1], c[2:-1])
        return s.ListOf(span_over(c), nodes(c))

    def mapping(self, c: list[Any]) -> s.Expr:
        """`{key: value for …}`, or the literal `{key: value, …}`."""
        if isinstance(c[-2], s.Generator):
            return s.Mapping(span_over(c), c[1], c[3], c[4:-1])
        keys_and_values = nodes(c)
        return s.Listing(
            span_over(c), list(zip(keys_and_values[::2], keys_and_values[1::2], strict=True))
        )

    def enabled(self, c: list[Any]) -> s.Expr:
        action: Any = self.call(c[1:]) if len(c) > 2 else self.name(c[1:])
        return s.Enabled(span_over([c[0], action]), action)

    def sent(self, c: list[Any]) -> s.Expr:
        args = self.message_fields(c)
        span = Span(*start_of(c[0]), *end_of(c[-1]))
        return s.Sent(span, self.ident(c[1]), args, after(c, "to"), after(c, "from"))


def _has_bracketed_index(e: s.Expr) -> bool:
    """Do brackets enclose an index of a chain such as `x[i].f[j]`?

    It matters for a prime: `(x[i])'` primes i as well, and `x[i]'` does not.
    """
    in_brackets = False
    while isinstance(e, s.Index | s.Member):
        in_brackets |= e.inside is not None
        if in_brackets and isinstance(e, s.Index):
            return True
        e = e.base
    return False


def find_ambiguities(items: list[Any]) -> list[Note]:
    """The first pair of set operators that Python would group differently, if any.

    In Python, `-` and `+` bind tighter than `&`, and `|` binds loosest. `items` is a flat list of
    operands and operator tokens.
    """
    # Each has the two operators, their grouping in a spec, and their grouping in Python.
    conflicts = []
    seen: dict[str, Token] = {}  # operators since the last one of lower precedence
    for i, x in enumerate(items):
        if not isinstance(x, Token) or i == 0 or isinstance(items[i - 1], Token):
            continue  # an operand, or a sign before one
        if x not in ("|", "&", "+", "-", "*", "//", "%"):
            seen = {}
        elif x == "-" and "|" in seen:
            conflicts.append((seen["|"], x, "(a | b) - c", "a | (b - c)"))
        elif x == "+" and "&" in seen:
            conflicts.append((seen["&"], x, "(a & b) + c", "a & (b + c)"))
        elif x == "&" and (before := seen.get("-") or seen.get("+")):
            conflicts.append((before, x, f"a {before} (b & c)", f"(a {before} b) & c"))
        seen = {"|": x} if x == "|" else {**seen, str(x): x}
    return [
        (
            f"`{a}` and `{b}` without brackets: this is `{here}`, and in Python `{there}`",
            span_over([a, b]),
            ADD_BRACKETS,
        )
        for a, b, here, there in conflicts[:1]
    ]


class _PrecedenceClimber:
    """Precedence climbing over a flat list of operands and operator tokens."""

    def __init__(self, builder: ExpressionRules, items: list[Any]) -> None:
        self.builder = builder
        self.items = items
        self.at = 0

    def operator(self) -> tuple[str, int]:
        """The operator here and how many tokens it takes; "" at the end."""
        if self.at >= len(self.items):
            return "", 0
        t = self.items[self.at]
        if t == "is":
            return ("!=", 2) if self.items[self.at + 1] == "not" else ("==", 1)
        return ("not in", 2) if t == "not" else (str(t), 1)

    def operand(self, min_precedence: int) -> s.Expr:
        x = self.items[self.at]
        self.at += 1
        if not isinstance(x, Token):
            return x  # type: ignore[no-any-return]
        if x == "not" and min_precedence > s.PRECEDENCE["not"]:
            text = "`not` has lower precedence than the operator before it"
            self.builder.reject(text, span_of(x), "an operand", "put `not …` in brackets")
        inner = self.expression(s.PRECEDENCE["not" if x == "not" else "unary -"])
        return s.Unary(Span(*start_of(x), *end_of(inner)), str(x), inner)

    def expression(self, min_precedence: int) -> s.Expr:
        """Parses the longest expression whose operators have at least `min_precedence`."""
        left = self.operand(min_precedence)
        # The right operand of the preceding operator, if that was a comparison.
        compared = None
        # `op` is the operator's text and its number of tokens, which is 2 for `not in`.
        while (op := self.operator())[0] and (level := s.PRECEDENCE[op[0]]) >= min_precedence:
            at = span_over(self.items[self.at : self.at + op[1]])
            is_identity = self.items[self.at] == "is"
            self.at += op[1]
            # Only `implies` associates to the right, so only it may recur in its right operand.
            right = self.expression(level if op[0] == "implies" else level + 1)
            span = Span(*start_of(left), *end_of(right))
            chained = op[0] in s.COMPARISONS and compared is not None
            is_identity = is_identity and s.get_word(right) not in s.PYTHON_LITERALS.values()
            if is_identity:  # a spec's types decide on it, but a lone expression may have none
                self.builder.losses.append(Problem("E103", s.IDENTITY, at, None, s.IDENTITY_HINT))
            # In the chain `a < b < c`, `left` is `a < b` and `compared` is b, so this builds `b <
            # c`.
            one = s.Binary(
                span, op[0], compared if chained and compared else left, right, at, is_identity
            )
            left = s.Binary(span, "and", left, one, at) if chained else one
            compared = right if op[0] in s.COMPARISONS else None
        return left
