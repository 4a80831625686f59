"""Turns text with slots (`$0`, `$1`, …) into typed expressions, and types into text.

`2 * len($0) > len(Node)` with the slot `set[Node]` stands for that condition on any set of nodes.
Such patterns are text because lemmas end up as text. To get its meaning, each is appended to the
spec as a lemma, and those on whose lines the type checker reports an error are dropped.
"""

from __future__ import annotations

import re
from collections.abc import Collection, Iterable, Sequence
from dataclasses import dataclass, replace
from itertools import chain, count
from pathlib import PurePath
from string import ascii_letters

from spectrace.core.interface.errors import SpecErrors
from spectrace.core.interface.files import Source
from spectrace.core.interface.spec import RESERVED, Model, OpenSize, elem, ir, load_model, types
from spectrace.proofs.smt.plan import LAST_CONNECTION
from spectrace.proofs.tcp import lower_claims

ANY_INT = "int"
STAND_IN = 999983  # a size that no spec has
OPEN_INT = re.compile(rf"\b{ANY_INT}\b")
OPEN_SEQUENCE = re.compile(r"\bseq\[((?:[^][(),]|\([^][]*\))*)\]")  # it has no capacity


@dataclass(frozen=True)
class Pattern:
    """An expression as text, with the type of each slot as text."""

    text: str
    slots: tuple[str, ...] = ()

    def fill(self, names: Iterable[str]) -> str:
        """The text with names in its slots."""
        given = list(names)
        return re.sub(r"\$(\d+)", lambda m: given[int(m[1])], self.text)


@dataclass(frozen=True)
class Expression:
    """A pattern with its meaning. `slots` are the free names of `expr`, with their types."""

    pattern: Pattern
    slots: tuple[tuple[str, types.Type], ...]
    expr: ir.Expr


def type_check(model: Model, patterns: Sequence[Pattern]) -> list[Expression]:
    """Returns the meanings of those patterns that have no error."""
    # Only a lemma file can use the definitions of one.
    load = load_with_lemma_lines if model.source.lemmas else load_with_lines
    while patterns:
        lines = [f"lemma pattern_{i}: {_close(pattern)}" for i, pattern in enumerate(patterns)]
        try:
            loaded = {x.name: x.expr for x in load(model, lines).properties}
            return [_open(x, loaded[f"pattern_{i}"]) for i, x in enumerate(patterns)]
        except SpecErrors as errors:
            rejected = {
                x.source.line(x.span.line) for x in errors.diagnostics if x.severity == "error"
            }
            kept = [x for x, line in zip(patterns, lines, strict=True) if line not in rejected]
            # If no error is on the line of a pattern, another round would fail in the same way.
            patterns = kept if len(kept) < len(patterns) else []
    return []


def _close(pattern: Pattern) -> str:
    """Writes `forall slots. pattern == pattern`, since a pattern need not be a condition."""
    names = [f"slot_{i}" for i in range(len(pattern.slots))]
    kinds = map(with_stand_in, pattern.slots)
    heads = "".join(f"forall {name}: {kind}. " for name, kind in zip(names, kinds, strict=True))
    return f"{heads}({pattern.fill(names)}) == ({pattern.fill(names)})"


def _open(pattern: Pattern, expr: ir.Expr) -> Expression:
    """Undoes `_close` in the typed formula."""
    slots: list[tuple[str, types.Type]] = []
    for _ in pattern.slots:
        assert isinstance(expr, ir.Quant)
        slots.append((expr.name, elem(expr.domain)))
        expr = expr.body
    return Expression(pattern, tuple(slots), expr.args[0] if isinstance(expr, ir.Apply) else expr)


def load_with_lines(model: Model, lines: Sequence[str]) -> Model:
    """Reads the text of a model again, followed by more declarations. Raises SpecErrors."""
    text = "\n".join([model.source.text, *lines, ""])
    return lower_claims(model, load_model(replace(model.source, text=text)))


def load_with_lemma_lines(model: Model, lines: Sequence[str]) -> Model:
    """Reads a model again, with more declarations in its lemma file. Raises SpecErrors."""
    source = model.source
    lemmas = source.lemmas or Source(f"{PurePath(source.name).stem}.lemmas", "")
    modules = [module for module in source.imported if module is not lemmas]
    extended = replace(lemmas, text="\n".join([lemmas.text, *lines, ""]))
    return lower_claims(model, load_model(replace(source, imported=(*modules, extended))))


def type_text(t: types.Type) -> str | None:
    """Returns the text of a sort, a range, an enum or `int`, and None for other types."""
    match t:
        case types.Sort(name, _) | types.Enum(name, _):
            return name
        case types.Int(_, _, str(name)) if not is_unbounded(t):
            return name
        case types.Int() if is_unbounded(t):
            return ANY_INT
        case types.Int(lo, hi, None) if lo is not None and hi is not None:
            low = _bound_text(lo)
            high = _bound_text(hi)
            return f"{low}..{high}" if low and high else None
    return None


def slot_text(t: types.Type) -> str | None:
    """Like `type_text`, but also for tuples, records and collections whose values can be listed."""
    if types.is_dict(t):
        return None
    parts = [slot_text(part) or "" for part in types.children(t)]
    has_open_size = any(part != with_stand_in(part) for part in parts)
    if not all(parts) or (has_open_size and isinstance(t, types.Record)):
        return None
    match t:
        case types.Bool() | types.Record():
            return types.show(t)
        case types.Option():
            return f"{parts[0]}?" if parts[0].isidentifier() else f"({parts[0]})?"
        case types.Union():
            return " or ".join(parts)
        case types.Tuple():
            return f"({', '.join(parts)})"
        case types.MapOf():
            return f"map {parts[0]} -> {parts[1]}"
        case types.Set():
            return f"set[{parts[0]}]"
        case types.Seq(_, cap):
            size = None if cap is None or isinstance(cap, OpenSize) else _bound_text(cap)
            return f"seq[{parts[0]}, {size}]" if size else f"seq[{parts[0]}]"
    return type_text(t)


def with_stand_in(text: str) -> str:
    """Returns the text of a type with the size STAND_IN for each `int` and unbounded sequence.

    A spec cannot quantify over these, so the type checker would reject the text as it is.
    """
    text = OPEN_SEQUENCE.sub(rf"seq[\1, {STAND_IN}]", text)
    return OPEN_INT.sub(f"-{STAND_IN}..{STAND_IN}", text)


def is_unbounded(t: types.Type) -> bool:
    """Is the type `int`?"""
    return isinstance(t, types.Int) and (t.lo is None or isinstance(t.lo, OpenSize))


def _bound_text(b: object) -> str | None:
    match b:
        case int() | ir.Const(value=int()):
            return str(b if isinstance(b, int) else b.value)
        case ir.Param(name=name) if name != LAST_CONNECTION:
            return name
        case ir.Apply(op="neg", args=(ir.Const(value=int(n)),)):
            return str(-n)
        case ir.Size(sort=sort):
            return f"len({sort})"
        case ir.Apply(op=("add" | "sub") as op, args=(x, ir.Const() | ir.Param() | ir.Size() as y)):
            left = _bound_text(x)
            right = _bound_text(y)
            if left and right:
                return f"{left} {'+' if op == 'add' else '-'} {right}"
    return None


def declared_names(model: Model) -> set[str]:
    """The names that a quantified variable must not have."""
    enums = [t for t in model.types.values() if isinstance(t, types.Enum)]
    return {
        *RESERVED,
        *model.vars,
        *(name.rsplit(".", 1)[-1] for name in model.vars),
        *model.params,
        *model.types,
        *model.messages,
        *model.defs,
        *model.quorums,
        *model.processes,
        *model.sorts,
        *(member for enum in enums for member in enum.members),
        *(prop.name for prop in model.properties),
        *(action.name for action in model.actions),
    }


def fresh_name(type_name: str, taken: Collection[str]) -> str:
    """A name for a variable: the initial of its type, with a number if that is taken."""
    initial = type_name[0].lower() if type_name[0] in ascii_letters else "n"
    names = chain([initial], (f"{initial}{number}" for number in count(2)))
    return next(name for name in names if name not in taken)
