"""Converts spans, diagnostics, declarations and completions to the types of LSP."""

from __future__ import annotations

import difflib
from collections.abc import Sequence
from itertools import accumulate
from typing import Protocol

from lsprotocol import types as lsp

from spectrace.core.base.errors import Diagnostic, SpecErrors
from spectrace.core.base.source import Source, Span
from spectrace.core.spec.language.fixes import suggest_fixes
from spectrace.core.spec.language.format import format_text
from spectrace.editors.lsp.completion import Item, Signature
from spectrace.editors.lsp.document import Declared, Document
from spectrace.editors.lsp.positions import Place, PositionConverter

UNUSED_CODES = ("W601", "W603")  # warnings that are tagged as unnecessary code
SYMBOL_KINDS = {
    "protocol": lsp.SymbolKind.Module,
    "sort": lsp.SymbolKind.Class,
    "type": lsp.SymbolKind.Class,
    "enum": lsp.SymbolKind.Enum,
    "member": lsp.SymbolKind.EnumMember,
    "record": lsp.SymbolKind.Struct,
    "message": lsp.SymbolKind.Event,
    "field": lsp.SymbolKind.Field,
    "param": lsp.SymbolKind.Constant,
    "quorum": lsp.SymbolKind.Interface,
    "process": lsp.SymbolKind.Class,
    "action": lsp.SymbolKind.Method,
    "on": lsp.SymbolKind.Method,
    "def": lsp.SymbolKind.Function,
    "instance": lsp.SymbolKind.Object,
    "var": lsp.SymbolKind.Variable,
    "durable": lsp.SymbolKind.Variable,
    "ghost": lsp.SymbolKind.Variable,
}  # the others are properties
COMPLETION_KINDS = {
    "keyword": lsp.CompletionItemKind.Keyword,
    "function": lsp.CompletionItemKind.Function,
    "field": lsp.CompletionItemKind.Field,
    "variable": lsp.CompletionItemKind.Variable,
    "local": lsp.CompletionItemKind.Variable,
    "message": lsp.CompletionItemKind.Event,
    "parameter": lsp.CompletionItemKind.Constant,
    "member of an enum": lsp.CompletionItemKind.EnumMember,
    "enum": lsp.CompletionItemKind.Enum,
    "record": lsp.CompletionItemKind.Struct,
    "property": lsp.CompletionItemKind.Property,
}  # the others are classes


class HasPlaces(Protocol):
    """A document of either language."""

    places: PositionConverter


def to_place(position: lsp.Position) -> Place:
    return Place(position.line, position.character)


def to_range(document: HasPlaces, span: Span) -> lsp.Range:
    start, end = document.places.range(span)
    return lsp.Range(lsp.Position(*start), lsp.Position(*end))


def to_markdown(text: str) -> lsp.MarkupContent:
    return lsp.MarkupContent(lsp.MarkupKind.Markdown, text)


def to_diagnostic(document: HasPlaces, problem: Diagnostic, span: Span) -> lsp.Diagnostic:
    """An error or warning, shown at `span`."""
    lines = [problem.message]
    if problem.expected:
        lines.append(f"expected: {problem.expected}")
    if problem.hint:
        lines.append(f"hint: {problem.hint}")
    is_warning = problem.severity == "warning"
    return lsp.Diagnostic(
        range=to_range(document, span),
        message="\n".join(lines),
        severity=lsp.DiagnosticSeverity.Warning if is_warning else lsp.DiagnosticSeverity.Error,
        code=problem.code,
        source="spectrace",
        tags=[lsp.DiagnosticTag.Unnecessary] if problem.code in UNUSED_CODES else None,
    )


def to_symbols(
    document: Document, declarations: Sequence[Declared], end: int
) -> list[lsp.DocumentSymbol]:
    """The outline of declarations. end: the last line of the declaration that encloses them."""
    outline = []
    for index, declaration in enumerate(declarations):
        # A declaration ends before the next one, without trailing blank lines and comments.
        first = declaration.node.span.line
        later_starts = (other.node.span.line for other in declarations[index + 1 :])
        last = next((line - 1 for line in later_starts if line > first), end)
        while last > first and not document.source.line(last).split("#")[0].strip():
            last -= 1
        name = declaration.name
        extent = name.span
        if first <= name.span.line <= last:
            extent = Span(first, 1, last, len(document.source.line(last)) + 1)
        symbol = lsp.DocumentSymbol(
            name=f"on {name.name}" if declaration.kind == "on" else name.name,
            kind=SYMBOL_KINDS.get(declaration.kind, lsp.SymbolKind.Property),
            range=to_range(document, extent),
            selection_range=to_range(document, name.span),
            detail=declaration.kind,
            children=to_symbols(document, declaration.parts, last),
        )
        outline.append(symbol)
    return outline


def to_completions(items: Sequence[Item]) -> list[lsp.CompletionItem]:
    """Ranked completions. Of several items with one label, the first is shown."""
    by_label = {item.label: item for item in reversed(items)}
    return [
        lsp.CompletionItem(
            item.label,
            kind=COMPLETION_KINDS.get(item.kind, lsp.CompletionItemKind.Class),
            detail=item.detail or None,
            sort_text=f"{rank:04}",
            documentation=to_markdown(item.documentation) if item.documentation else None,
        )
        for rank, item in enumerate(reversed(by_label.values()))
    ]


def to_signature_help(signature: Signature) -> lsp.SignatureHelp:
    information = lsp.SignatureInformation(
        label=f"{signature.name}({', '.join(signature.params)})",
        documentation=signature.documentation or None,
        parameters=[lsp.ParameterInformation(param) for param in signature.params],
        active_parameter=signature.active,
    )
    return lsp.SignatureHelp([information], active_signature=0)


def find_quick_fixes(document: Document, uri: str, selection: lsp.Range) -> list[lsp.CodeAction]:
    """The fixes for the problems on the selected lines."""
    first, _ = document.places.parsed(to_place(selection.start))
    last, _ = document.places.parsed(to_place(selection.end))
    problems = [
        problem
        for problem in document.problems
        if problem.source.name == document.path and first <= problem.span.line <= last
    ]
    actions = []
    for problem, new in zip(problems, suggest_fixes(problems), strict=True):
        if new is None:
            continue
        old = problem.source.snippet(problem.span)
        edit = lsp.TextEdit(to_range(document, problem.span), new)
        action = lsp.CodeAction(
            f"Replace `{old}` by `{new.strip()}`" if new else f"Delete `{old}`",
            kind=lsp.CodeActionKind.QuickFix,
            diagnostics=[to_diagnostic(document, problem, problem.span)],
            is_preferred=True,
            edit=lsp.WorkspaceEdit({uri: [edit]}),
        )
        actions.append(action)
    return actions


def find_format_edits(document: Document) -> list[lsp.TextEdit]:
    """The edits that `spectrace fmt` would make; none if the text does not parse."""
    try:
        formatted = format_text(Source(document.path, document.text))
    except SpecErrors:
        return []
    if "\r\n" in document.text:
        formatted = formatted.replace("\n", "\r\n")
    old_lines = document.text.splitlines(keepends=True)
    new_lines = formatted.splitlines(keepends=True)
    offsets = list(accumulate(map(len, old_lines), initial=0))
    matcher = difflib.SequenceMatcher(None, old_lines, new_lines, autojunk=False)
    edits = []
    for tag, old_start, old_end, new_start, new_end in matcher.get_opcodes():
        if tag != "equal":
            start = lsp.Position(*document.places.at(offsets[old_start]))
            end = lsp.Position(*document.places.at(offsets[old_end]))
            edits.append(lsp.TextEdit(lsp.Range(start, end), "".join(new_lines[new_start:new_end])))
    return edits
