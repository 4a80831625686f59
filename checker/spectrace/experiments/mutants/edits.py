"""Enumerates single edits of a block of statements or of an expression, for mutation testing.

`spectrace weaken` checks each edited spec, to see whether a property notices the difference. The
edits work on the typed syntax tree (`ir`). For `require a and x < y`, they are

    require x < y            a conjunct is dropped
    require a
    require a and x <= y     the comparison is moved by one
    require a and x > y      the comparison is reversed

Other edits delete a statement, swap `min` and `max`, or let `len(votes) > n` count one extra vote.

The generators yield pairs of a new node and the `Edit` that describes it. Only the path to the
edited node is rebuilt. All other nodes are shared with the original, which schemata.py relies on to
find the edit again. A node without a span has no text to show to the user, and is not edited.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator
from dataclasses import dataclass, replace
from itertools import count
from typing import Any

from spectrace.core.base.source import Source, Span
from spectrace.core.report.explanations.reasons import snippet
from spectrace.core.spec.typed import ir, types
from spectrace.core.spec.typed.operators.table import FALSE, TRUE, apply, number
from spectrace.core.spec.typed.traversal import map_parts, parts, rewrite

OTHER_COMPARISONS = {"lt": ("le",), "le": ("lt",), "gt": ("ge",), "ge": ("gt",), "eq": ("le", "ge")}
REVERSED = {"lt": "gt", "le": "ge", "gt": "lt", "ge": "le"}
# `min2` is the minimum of two values, and `minset` that of a set.
OPPOSITE_EXTREMES = {"min2": "max2", "max2": "min2", "minset": "maxset", "maxset": "minset"}
OPPOSITE_FOLDS = {"min": "max", "max": "min"}
SIGNS = {"lt": "<", "le": "<=", "gt": ">", "ge": ">=", "eq": "=="}

Block = tuple[ir.Stmt, ...]
Arguments = tuple[ir.Expr, ...]


@dataclass(frozen=True)
class Edit:
    """The description of a change.

    kind: its category, such as "require" or "quorum"; a key of `KINDS` in changes.py.
    text: what the user is shown, such as "without `x < y`".
    """

    kind: str
    text: str
    span: Span


class EditEnumerator:
    def __init__(self, source: Source) -> None:
        self.source = source

    def block(self, body: Block) -> Iterator[tuple[Block, Edit]]:
        """Yields each version of the block that has one statement changed or left out."""
        for i, s in enumerate(body):
            for new, edit in self._statement(s):
                yield (*body[:i], *new, *body[i + 1 :]), edit

    def _statement(self, s: ir.Stmt) -> Iterator[tuple[Block, Edit]]:
        """Yields each replacement of a statement, as a block. An empty one deletes it."""

        def edit_field(
            name: str, edits: Iterator[tuple[Any, Edit]]
        ) -> Iterator[tuple[Block, Edit]]:
            for value, edit in edits:
                yield (replace(s, **{name: value}),), edit

        match s:
            case ir.Require():
                # A conjunction is not deleted as a whole: `expression` drops its conjuncts one by
                # one.
                if not _is_and(s.cond):
                    yield from self._delete("require", s)
                yield from edit_field("cond", self.expression(s.cond, "require"))
            case ir.Assign():
                yield from self._delete("assignment", s)
                yield from edit_field("value", self.expression(s.value))
            case ir.Send():
                yield from self._delete("send", s)
                yield from edit_field("args", self._arguments(s.args))
            case ir.Close():
                yield from self._delete("send", s)
            case ir.LetStmt():
                yield from edit_field("value", self.expression(s.value))
            case ir.Choose():
                yield from edit_field("where", self._condition(s.where))
                yield from edit_field("domain", self._opposites(s.domain))
            case ir.IfStmt():
                yield from edit_field("cond", self._condition(s.cond))
                yield from edit_field("then", self.block(s.then))
                yield from edit_field("orelse", self.block(s.orelse))
            case ir.For():
                yield from edit_field("body", self.block(s.body))
                yield from edit_field("domain", self._opposites(s.domain))

    def _delete(self, kind: str, s: ir.Stmt) -> Iterator[tuple[Block, Edit]]:
        if s.span:
            text = snippet(self.source, s.span)
            is_target = isinstance(s, ir.Assign) and "=" not in text  # one of `a, b := …`
            yield (), Edit(kind, f"without {'assigning ' * is_target}`{text}`", s.span)

    def _condition(self, e: ir.Expr) -> Iterator[tuple[ir.Expr, Edit]]:
        """Yields the edits of the condition of an `if` or `choose`, and its replacement by true."""
        if e != TRUE and e.span and not _is_and(e):
            text = f"without the condition `{snippet(self.source, e.span)}`"
            yield TRUE, Edit("condition", text, e.span)
        yield from self.expression(e)

    def expression(self, e: ir.Expr, kind: str = "condition") -> Iterator[tuple[ir.Expr, Edit]]:
        """Yields each version of the expression with a conjunct removed or an operator changed.

        kind: the kind under which the removal of one of its own conjuncts is reported.
        """
        if _is_and(e):
            for part in _conjuncts(e):
                if part.span and (rest := _without(e, part)):
                    text = f"without `{snippet(self.source, part.span)}`"
                    yield rest, Edit(kind, text, part.span)
        yield from self._inside(e)

    def _inside(self, e: ir.Expr) -> Iterator[tuple[ir.Expr, Edit]]:
        """Yields the edits of `expression`, except those that remove a conjunct of `e` itself."""
        if isinstance(e, ir.Apply) and e.op in OTHER_COMPARISONS and e.span:
            yield from self._smaller_quorum(e, e.span)
            yield from self._other_comparisons(e, e.span)
        yield from self._swap_extreme(e)
        if isinstance(e, ir.Call):
            yield from ((replace(e, args=args), edit) for args, edit in self._arguments(e.args))
            return
        for i, part in enumerate(parts(e)):
            # The conjuncts of a nested `and` were already removed at the outermost one.
            changes = self._inside if _is_and(e) and _is_and(part) else self.expression
            yield from ((_with_part(e, i, new), edit) for new, edit in changes(part))

    def _opposites(self, e: ir.Expr) -> Iterator[tuple[ir.Expr, Edit]]:
        """Yields only the edits that reverse a comparison, or swap `min` and `max`.

        Arguments, and the sets that `choose` and `for` range over, get no other edits.
        """
        for new, edit in self._inside(e):
            if edit.kind in ("reversal", "extremum"):
                yield new, edit

    def _arguments(self, args: Arguments) -> Iterator[tuple[Arguments, Edit]]:
        for i, argument in enumerate(args):
            for new, edit in self._opposites(argument):
                yield (*args[:i], new, *args[i + 1 :]), edit

    def _swap_extreme(self, e: ir.Expr) -> Iterator[tuple[ir.Expr, Edit]]:
        new: ir.Expr
        if isinstance(e, ir.Apply) and e.op in OPPOSITE_EXTREMES:
            name = OPPOSITE_EXTREMES[e.op][:3]
            new = replace(e, op=OPPOSITE_EXTREMES[e.op])
        elif isinstance(e, ir.Fold) and e.kind in OPPOSITE_FOLDS:
            name = OPPOSITE_FOLDS[e.kind]
            new = replace(e, kind=name)
        else:
            return
        written = snippet(self.source, e.span)
        # Other constructs expand to these operators, too. So the source must begin with the word
        # that is replaced, which is the opposite of the new `name`.
        if e.span and written.startswith(OPPOSITE_FOLDS[name]):
            yield new, Edit("extremum", f"`{name}` instead of `{written}`", e.span)

    def _smaller_quorum(self, e: ir.Apply, span: Span) -> Iterator[tuple[ir.Expr, Edit]]:
        """Weakens an ad hoc quorum such as `len(votes) > n` by counting one extra member."""
        if e.op == "eq":
            return
        # The index of the side that has to be the larger one, so that adding to it weakens the
        # test.
        greater = 0 if e.op in ("gt", "ge") else 1
        for size in _sizes(e.args[greater]):
            args = tuple(_add_one(a, size) if i == greater else a for i, a in enumerate(e.args))
            text = f"`{snippet(self.source, span)}` with one member fewer"
            yield replace(e, args=args), Edit("quorum", text, span)

    def _other_comparisons(self, e: ir.Apply, span: Span) -> Iterator[tuple[ir.Expr, Edit]]:
        left, right = (snippet(self.source, a.span) for a in e.args)
        # The operands have no text to describe the edit with.
        if not left or not right:
            return
        # `==` can become `<=` or `>=` only between integers.
        if e.op == "eq" and not all(isinstance(a.type, types.Int) for a in e.args):
            return
        kinds = dict.fromkeys(OTHER_COMPARISONS[e.op], "comparison")
        if e.op in REVERSED:
            kinds[REVERSED[e.op]] = "reversal"
        for op, kind in kinds.items():
            text = f"`{left} {SIGNS[op]} {right}` instead of `{left} {SIGNS[e.op]} {right}`"
            yield replace(e, op=op), Edit(kind, text, span)


def _sizes(e: ir.Expr) -> Iterator[ir.Expr]:
    """Yields the subexpressions `len(S)`, for a set S, in a sum or product.

    `ir.Fit` is an implicit conversion of a number to another range, and is looked through.
    """
    if isinstance(e, ir.Apply) and e.op == "len" and isinstance(e.args[0].type, types.Set):
        yield e
    elif isinstance(e, ir.Fit) or (isinstance(e, ir.Apply) and e.op in ("add", "mul")):
        for part in parts(e):
            yield from _sizes(part)


def _add_one(e: ir.Expr, size: ir.Expr) -> ir.Expr:
    """Replaces the subexpression `size` by `size + 1`."""
    return rewrite(e, lambda x: apply("add", size, number(1)) if x is size else x)


def _is_and(e: ir.Expr) -> bool:
    """Is this a conjunction? The tree represents `a and b` as `if a then b else false`."""
    return isinstance(e, ir.If) and e.orelse == FALSE


def _conjuncts(e: ir.Expr) -> Iterator[ir.Expr]:
    """The parts of `a and b and c`."""
    if isinstance(e, ir.If) and _is_and(e):
        yield from _conjuncts(e.cond)
        yield from _conjuncts(e.then)
    else:
        yield e


def _without(e: ir.Expr, part: ir.Expr) -> ir.Expr | None:
    """Returns a conjunction without one of its conjuncts; None if nothing is left."""
    if e is part:
        return None
    if not (isinstance(e, ir.If) and _is_and(e)):
        return e
    left = _without(e.cond, part)
    right = _without(e.then, part)
    if left is None:
        return right
    return left if right is None else replace(e, cond=left, then=right)


def _with_part(e: ir.Expr, at: int, new: ir.Expr) -> ir.Expr:
    """Replaces the child with index `at` by `new`."""
    number = count()
    return map_parts(e, lambda part: new if next(number) == at else part)


def map_expressions(body: Block, f: Callable[[ir.Expr], ir.Expr]) -> Block:
    """A block with `f` applied to all its expressions."""
    return tuple(_map_statement(s, f) for s in body)


def _map_statement(s: ir.Stmt, f: Callable[[ir.Expr], ir.Expr]) -> ir.Stmt:
    def optional(e: ir.Expr | None) -> ir.Expr | None:
        return None if e is None else f(e)

    match s:
        case ir.Require():
            return replace(s, cond=f(s.cond))
        case ir.Assign():
            return replace(
                s, path=tuple(p if isinstance(p, str) else f(p) for p in s.path), value=f(s.value)
            )
        case ir.LetStmt():
            return replace(s, value=f(s.value))
        case ir.Choose():
            return replace(s, domain=f(s.domain), where=f(s.where))
        case ir.IfStmt():
            return replace(
                s,
                cond=f(s.cond),
                then=map_expressions(s.then, f),
                orelse=map_expressions(s.orelse, f),
            )
        case ir.For():
            return replace(s, domain=f(s.domain), body=map_expressions(s.body, f))
        case ir.Send():
            s = replace(s, args=tuple(map(f, s.args)), number=optional(s.number))
            return replace(s, to=optional(s.to), sender=optional(s.sender))
        case ir.Close():
            return replace(s, to=optional(s.to), number=optional(s.number))
    return s
