"""Copies the conditions of a spec's guards, definitions and properties as patterns.

They supply what no grammar would guess, such as arithmetic or an inner quantifier (phrases.py).
The source text of a condition is copied, and its free names become slots:

    in the spec   exists s: Round. s > r and (n, s) in joined
    pattern       (exists s: Round. s > $0 and ($1, s) in joined)

A variable of a process gets its full name, and a slot for `self` as its key. Working on text can
give nonsense, which the type checker discards later (patterns.py).
"""

from __future__ import annotations

import re
from collections.abc import Iterator

from spectrace.core.interface.files import Span
from spectrace.core.interface.spec import (
    Model,
    conjuncts,
    ir,
    parts,
    statements,
    types,
    walk_with_definitions,
)
from spectrace.proofs.lemmas.patterns import Pattern, slot_text

BINDERS = (ir.Quant, ir.SetOf, ir.Fold, ir.Mapping, ir.Let, ir.Reduce)
NAME = re.compile(r"(?<![.\w])[^\W\d]\w*")  # an identifier, unless it follows a dot as a field does


def list_unwritten(model: Model) -> list[str]:
    steps = (step for action in model.actions for step in statements(action.body))
    assigned = {step.var for step in steps if isinstance(step, ir.Assign)}
    return [name for name in model.vars if name not in assigned]


def find_constant_conditions(model: Model) -> list[Pattern]:
    """Returns the quantified conditions on the initial values of variables that no action assigns.

    They are the conjuncts of the `where` in a variable's declaration. The typed model has the
    possible initial values as a set comprehension with that condition. Variables of processes are
    left out.
    """
    starts = [model.vars[x].init for x in list_unwritten(model) if not model.vars[x].process]
    tests = [x for start in starts if isinstance(start, ir.SetOf) for x in conjuncts(start.where)]
    texts = [get_text(model, x.span) for x in tests if x.span and _has_quantifier(model, x)]
    return [Pattern(f"({text})") for text in texts]


def _has_quantifier(model: Model, expr: ir.Expr) -> bool:
    return any(isinstance(node, BINDERS) for node in walk_with_definitions(model, expr))


def find_conditions(model: Model) -> Iterator[tuple[ir.Expr, str | None]]:
    """Yields the tests and quantifiers of a spec, each with the process that it is in."""
    for expr, process in _expressions(model):
        yield from ((condition, process) for condition in _conditions(expr))


def _expressions(model: Model) -> Iterator[tuple[ir.Expr, str | None]]:
    """Yields properties, definitions and conditions, each with the process that it is in."""
    for prop in model.properties:
        expr = prop.expr
        while isinstance(expr, ir.Quant) and expr.kind == "forall":
            expr = expr.body
        yield from ((part, None) for part in _children(expr))
    for definition in model.defs.values():
        yield definition.body, definition.process
    for action in model.actions:
        for statement in statements(action.body):
            if isinstance(statement, ir.Require | ir.IfStmt):
                yield statement.cond, action.process
            elif isinstance(statement, ir.Choose):
                yield statement.where, action.process
            elif isinstance(statement, ir.Assign | ir.LetStmt):
                yield from ((test, action.process) for test in _conditions(statement.value))


def _children(expr: ir.Expr) -> tuple[ir.Expr, ...]:
    return expr.args if isinstance(expr, ir.Call) else parts(expr)


def _conditions(expr: ir.Expr) -> Iterator[ir.Expr]:
    """Yields the quantifiers and tests in an expression."""
    is_test = isinstance(expr, ir.Apply) and expr.op != "not"
    if isinstance(expr.type, types.Bool) and (is_test or isinstance(expr, ir.Quant | ir.Sent)):
        yield expr
    for part in _children(expr):
        yield from _conditions(part)


def to_pattern(model: Model, condition: ir.Expr, process: str | None) -> Pattern | None:
    """Returns a condition with slots for its free names; None if their types have no text.

    process: the process in which the condition is written, if any.
    """
    free = {ir.base_name(x.name): slot_text(x.type) for x in _free(condition, frozenset())}
    if condition.span is None or None in free.values():
        return None
    text = get_text(model, condition.span)
    # A lemma is about one state, so it has no primes. The text must also be an expression on its
    # own.
    if "'" in text or any(
        text.count(left) != text.count(right) for left, right in ("()", "[]", "{}")
    ):
        return None

    replacements = {name: f"${i}" for i, name in enumerate(free)}
    # Within a process P, its variable is written `x`. A lemma needs `P.x[$0]`, if $0 stands for
    # `self`.
    for var in model.vars.values():
        if process is not None and var.process == process:
            cell = f"[{replacements['self']}]" if "self" in free else ""
            replacements[var.name.rsplit(".", 1)[-1]] = var.name + cell
    text = NAME.sub(lambda name: replacements.get(name[0], name[0]), text)
    # A free name may be absent from the source text, and its slot would then be unused.
    if any(f"${i}" not in text for i in range(len(free))):
        return None
    if isinstance(condition, ir.Quant) and not text.startswith("("):
        text = f"({text})"
    return Pattern(text, tuple(filter(None, free.values())))


def _free(expr: ir.Expr, bound: frozenset[str]) -> Iterator[ir.Local]:
    """Yields the uses of names that an expression does not bind itself."""
    if isinstance(expr, ir.Local) and expr.name not in bound:
        yield expr
    if isinstance(expr, BINDERS):
        bound |= {expr.name}
    for part in _children(expr):
        yield from _free(part, bound)


def get_text(model: Model, span: Span) -> str:
    """The source text of a span, as one line."""
    lines = [model.source.line(n) for n in range(span.line, span.end_line + 1)]
    lines[-1] = lines[-1][: span.end_column - 1]
    lines[0] = lines[0][span.column - 1 :]
    return " ".join(line.partition("#")[0].strip() for line in lines)
