"""Takes conditions for the lemma search from the spec's own guards, definitions and properties.

Lemmas are built from atoms: conditions with slots (`$0`, `$1`, …) for quantified variables. Most
atoms are generated from the types of the variables (vocabulary.py). The *phrases* found here supply
what no grammar would guess, such as arithmetic or an inner quantifier. The source text of a
condition is copied, and its free names become slots:

    in the spec   exists s: Round. s > r and (n, s) in joined
    phrase        (exists s: Round. s > $0 and ($1, s) in joined)

A variable of a process gets its full name, and a slot for `self` as its key. Working on text can
give nonsense, which the type checker discards later (atoms.py).
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping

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
from spectrace.proofs.lemmas.patterns import (
    Pattern,
    is_collection,
    slot_text,
    type_text,
)

MAX_SLOTS = 4
BINDERS = (ir.Quant, ir.SetOf, ir.Fold, ir.Mapping, ir.Let, ir.Reduce)
STRICT_LIMIT = re.compile(r"^(len\(.*\)) *<(?!=) *")  # the `len(s) < ` of `len(s) < n`
NAME = re.compile(r"(?<![.\w])[^\W\d]\w*")  # an identifier, unless it follows a dot as a field does


def find_phrases(model: Model, elements: Mapping[types.Type, str]) -> list[Pattern]:
    """The conditions of a spec as patterns, the shortest first. Some will not type check."""
    patterns = (to_pattern(model, *found, elements) for found in find_conditions(model))
    distinct = dict.fromkeys(pattern for pattern in patterns if pattern is not None)
    return sorted(distinct, key=lambda pattern: len(pattern.text))


def relax_limits(phrases: list[Pattern]) -> Iterator[Pattern]:
    """Yields `len(s) <= n` for each phrase `len(s) < n`.

    If s grows by one element only under the guard `len(s) < n`, then `len(s) <= n` stays true.
    """
    for phrase in phrases:
        if STRICT_LIMIT.match(phrase.text):
            yield Pattern(STRICT_LIMIT.sub(r"\1 <= ", phrase.text), phrase.slots, phrase.cost)


def find_constant_conditions(model: Model) -> list[Pattern]:
    """Returns the quantified conditions on the initial values of variables that no action assigns.

    They are the conjuncts of the `where` in a variable's declaration. The typed model has the
    possible initial values as a set comprehension with that condition. Variables of processes are
    left out.
    """
    steps = (step for action in model.actions for step in statements(action.body))
    assigned = {step.var for step in steps if isinstance(step, ir.Assign)}
    starts = [x.init for x in model.vars.values() if not (x.process or x.name in assigned)]
    tests = [x for start in starts if isinstance(start, ir.SetOf) for x in conjuncts(start.where)]
    texts = [get_text(model, x.span) for x in tests if x.span and _has_quantifier(model, x)]
    return [Pattern(f"({text})") for text in texts]


def _has_quantifier(model: Model, expr: ir.Expr) -> bool:
    return any(isinstance(node, BINDERS) for node in walk_with_definitions(model, expr))


def find_conditions(model: Model) -> Iterator[tuple[ir.Expr, str | None]]:
    """Yields the tests and quantifiers of a spec, each with the process that it is in."""
    for expr, process in _expressions(model):
        yield from ((condition, process) for condition in _conditions(expr))


def find_operands(model: Model) -> Iterator[tuple[ir.Expr, str | None]]:
    """Yields the numbers that a spec tests or defines, each with the process that it is in."""
    for expr, process in _expressions(model):
        tested = (part for condition in _conditions(expr) for part in _children(condition))
        yield from ((x, process) for x in (expr, *tested) if isinstance(x.type, types.Int))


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


def to_pattern(
    model: Model, condition: ir.Expr, process: str | None, elements: Mapping[types.Type, str] = {}
) -> Pattern | None:
    """Returns a condition with slots for its free names; None if a lemma cannot quantify over them.

    process: the process in which the condition is written, if any.
    elements: for a type of elements, the type of a slot that ranges only over those which a
    variable stores, such as "in messages" (elements.py).
    """
    used = _free(condition, frozenset())
    # This maps each free name, as it is spelled in the source, to the type of its slot as text.
    # That is None if no slot can have the type.
    free = {ir.base_name(x.name): elements.get(x.type) or _kind(x.type) for x in used}
    if condition.span is None or None in free.values() or len(free) > MAX_SLOTS:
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
    guards = dict.fromkeys(_list_assumed_records(model, condition, replacements))
    # The 2 is the pattern's cost, by which the search prefers simpler atoms; the default is 1. The
    # guards are the condition under which the text has a value.
    return Pattern(text, tuple(kind for kind in free.values() if kind), 2, "".join(guards))


def _list_assumed_records(model: Model, expr: ir.Expr, slots: dict[str, str]) -> Iterator[str]:
    """Yields a guard for each slot of which a field is read that only some records have.

    If m has the type `Vote or Ack`, and only Vote has a `term`, then `m.term` needs
    `$0 in Vote and `. `slots` maps names to their slots. The operator "project" takes a value of a
    union as one of its records, and "shape_field" reads the field `attr` of such a value.
    """
    for node in walk_with_definitions(model, expr):
        match node:
            case ir.Apply(op="project", type=types.Record(record), args=(ir.Local(name=name),)):
                if slot := slots.get(ir.base_name(name)):
                    yield f"{slot} in {record} and "
            case ir.Apply(op="shape_field", args=(ir.Local(types.Union(records), name),)):
                owners = [x.name for x in records if node.attr in dict(x.fields)]
                if len(owners) == 1 and (slot := slots.get(ir.base_name(name))):
                    yield f"{slot} in {owners[0]} and "


def _kind(t: types.Type) -> str | None:
    """Returns the type of a slot for values of t, as text; None if there can be no such slot."""
    return slot_text(t) if is_collection(types.show(t)) else type_text(t)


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
