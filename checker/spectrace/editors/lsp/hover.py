"""The text that the language server shows when the mouse is over a word of a `.spec` file.

For a name, that is its declaration with its type and comment. For an operator or a keyword, it is
the entry of the manual.
"""

from __future__ import annotations

import re
from textwrap import dedent

from spectrace.core.base.source import Span
from spectrace.core.spec.language import syntax as s
from spectrace.core.spec.language.infer import COMPARE, resolve_overload
from spectrace.core.spec.language.wording import describe
from spectrace.core.spec.typed.operators import TABLE, OperatorRow
from spectrace.core.spec.typed.types import Type
from spectrace.editors.lsp.document import Document, nodes
from spectrace.editors.lsp.positions import Place
from spectrace.editors.lsp.specs import Specs
from spectrace.editors.lsp.words import describe_word

UNKNOWN = "?"  # how a type is described that needs another file, as in a lemma file
MAX_LINES = 8  # most lines of a declaration that are shown
SYMBOLS = re.compile(r":=|[+\-]=|[<>=!]=|//|[+\-*%|&<>]|\w+")


def hover(specs: Specs, document: Document, place: Place) -> tuple[str, Span] | None:
    """The hover text as Markdown, and the span that it describes."""
    if document.reading is None:
        return None
    name = document.name_at(place)
    if name is not None:
        return _describe_name(specs, document, name), name
    line, column = document.places.parsed(place)
    text = document.source.line(line)
    symbol = next((m for m in SYMBOLS.finditer(text) if m.start() < column <= m.end() + 1), None)
    if symbol is None or "#" in re.sub(r'"[^"]*"', "", text[: symbol.start()]):
        return None
    span = Span(line, symbol.start() + 1, line, symbol.end() + 1)
    row = _find_operator(document, span, symbol[0])
    description = row.reference if row else describe_word(symbol[0])
    return (description, span) if description else None


def _describe_name(specs: Specs, document: Document, name: Span) -> str:
    assert document.reading is not None
    text = document.source.snippet(name)
    owner, declared = specs.origin(document, name) or (document, name)
    uses = document.reading.names.uses
    # A local name, such as a parameter, is shown with its type only. For any other, the text of its
    # declaration is shown, from `owner`, the file that has it.
    bound = owner.reading.names.uses.bound.get(declared) if owner.reading else None
    t = uses.types.get(name) or (bound.type if bound else None)
    if t is None or describe(t) == UNKNOWN:
        t = _find_declared_type(owner, declared)
    parts = []
    if bound:
        typed = f"{text}: {describe(bound.type)}".removesuffix(f": {UNKNOWN}")
        parts += [f"```spectrace\n{typed}\n```", f"{bound.what} of line {declared.line}"]
    else:
        block = owner.block(declared.line)
        if len(block) > MAX_LINES:
            block[MAX_LINES:] = ["    …"]
        shown = dedent("\n".join(block)).rstrip()
        parts += [f"```spectrace\n{shown}\n```"]
        if t is not None and describe(t) not in (text, UNKNOWN):
            parts.append(f"`{text}`: `{describe(t)}`")
        if owner is not document:
            parts.append(f"declared in {owner.path}")
        parts += [owner.comment(declared.line)]
    return "\n\n".join(filter(None, parts))


def _find_declared_type(document: Document, declared: Span) -> Type | None:
    """The type of a variable, parameter, definition or field."""
    assert document.reading is not None
    names = document.reading.names
    for v in names.all_vars():
        if v.decl.name.span == declared:
            return v.cell
    for d in names.all_defs():
        if d.decl.name.span == declared:
            return d.type
    return next((t for n, t in names.params.items() if names.symbols[n].span == declared), None)


def _find_operator(document: Document, at: Span, text: str) -> OperatorRow | None:
    """The binary operator at a span, if there is one.

    Overloads are resolved by the types of the operands.
    """
    assert document.reading is not None
    types = document.reading.names.uses.types
    for node in nodes(document.reading.tree):
        if isinstance(node, s.Binary) and _covers(node.at, at):
            if node.op in COMPARE:
                return TABLE[COMPARE[node.op]]
            if node.op in ("in", "not in"):
                return TABLE["member"]
            left = types.get(node.left.place)
            right = types.get(node.right.place)
            if left is not None and right is not None and node.op not in ("and", "or", "implies"):
                return TABLE[resolve_overload(node.op, left, right)]
    return None


def _covers(outer: Span, inner: Span) -> bool:
    return (
        outer.line == inner.line
        and outer.column <= inner.column
        and inner.end_column <= outer.end_column
    )
