"""Renames a declaration and its references.

The edited texts are loaded again. If any name then resolves differently, or there is a new error,
the rename is refused.
"""

from __future__ import annotations

import re
from dataclasses import dataclass
from pathlib import Path

from spectrace.base import spec_files
from spectrace.base.errors import Diagnostic, UsageError
from spectrace.base.source import Span
from spectrace.language.syntax import RESERVED
from spectrace.tools.lsp.document import Document
from spectrace.tools.lsp.specs import Specs, implicit_mappings


@dataclass(frozen=True)
class TextChange:
    """Replacement text for a span, in parser positions."""

    span: Span
    text: str


def renamable(specs: Specs, document: Document, name: Span) -> tuple[Document, Span]:
    """The declaration that would be renamed. Raises UsageError."""
    text = document.source.snippet(name)
    origin = specs.origin(document, name)
    if origin is None or not re.fullmatch(r"[A-Za-z_]\w*", text) or text == "restart":
        raise UsageError(f"`{text}` cannot be renamed here")
    there, declared = origin
    if there.source.snippet(declared) != text or (
        _is_protocol(there, declared) and document is not there
    ):
        raise UsageError(f"`{text}` is the name of a file")
    root = spec_files.shipped_folder()
    if (
        root
        and there.path != document.path
        and root.resolve() in Path(there.path).resolve().parents
    ):
        raise UsageError(f"`{text}` is declared in {there.path}, which is shipped with spectrace")
    return origin


def rename(specs: Specs, document: Document, name: Span, new: str) -> dict[str, list[TextChange]]:
    """The edits of each file.

    Raises UsageError if the new name would change what the specs mean.
    """
    there, declared = renamable(specs, document, name)
    old = there.source.snippet(declared)
    if not re.fullmatch(r"[A-Za-z_][A-Za-z0-9_]*", new) or new in RESERVED or new == "_":
        raise UsageError(
            f"`{new}` cannot be a name",
            "a name has letters, digits and `_`" if new not in RESERVED else None,
        )
    if new == old:
        return {}
    if _is_protocol(there, declared):  # other specs refer to it by its file name
        return {there.path: [TextChange(declared, new)]}
    edits = {
        path: [TextChange(span, new) for span in spans]
        for path, spans in specs.references(there, declared).items()
    }
    for path, line in _added_mappings(specs, there, declared, old, new):
        edits.setdefault(path, []).append(line)
    _verify(specs, {path: changes for path, changes in edits.items() if changes}, new)
    return edits


def _is_protocol(document: Document, declared: Span) -> bool:
    return declared in document.by_span and document.by_span[declared].kind == "protocol"


def _added_mappings(
    specs: Specs, there: Document, declared: Span, old: str, new: str
) -> list[tuple[str, TextChange]]:
    """The mapping lines to add below `refines` where the rename breaks an implicit mapping by equal
    names.
    """
    additions = [
        (there.path, _line_below(there, d.span.line, f"{old} = {new}"))
        for d, name in implicit_mappings(there)
        if name == old and there.global_place(name) == declared
    ]
    for other in specs.refining(there.path):
        imported_as = specs.abstract(other).get(Path(there.path).resolve())
        for d, name in implicit_mappings(other):
            if (d.written, name) == (imported_as, old) and there.global_place(name) == declared:
                additions.append((other.path, _line_below(other, d.span.line, f"{new} = {old}")))
    return additions


def _line_below(document: Document, line: int, text: str) -> TextChange:
    end = len(document.source.line(line)) + 1
    return TextChange(Span(line, end, line, end), f"\n    {text}")


def apply_edits(text: str, edits: list[TextChange]) -> str:
    """The text after edits that do not overlap."""
    lines = text.split("\n")
    for edit in sorted(edits, key=lambda e: (e.span.line, e.span.column), reverse=True):
        line = lines[edit.span.line - 1]
        lines[edit.span.line - 1] = (
            line[: edit.span.column - 1] + edit.text + line[edit.span.end_column - 1 :]
        )
    return "\n".join(lines)


def _span_after_edits(span: Span, edits: list[TextChange]) -> Span:
    """Where a name stands after the edits."""
    down = sum(e.text.count("\n") for e in edits if e.span.line < span.line)
    before = [
        e
        for e in edits
        if e.span.line == span.line and e.span.end_column <= span.column and "\n" not in e.text
    ]
    right = sum(len(e.text) - (e.span.end_column - e.span.column) for e in before)
    own = next(
        (len(e.text) - (e.span.end_column - e.span.column) for e in edits if e.span == span), 0
    )
    return Span(
        span.line + down, span.column + right, span.end_line + down, span.end_column + right + own
    )


def _verify(specs: Specs, edits: dict[str, list[TextChange]], new: str) -> None:
    """Raises UsageError unless each name stands for the same declaration as before."""
    trial = Specs(specs.encoding)
    trial.folders = specs.folders
    trial.texts = specs.texts | {
        path: apply_edits(specs.document(path).places.read, changes)
        for path, changes in edits.items()
    }
    for path in edits:
        before = specs.document(path)
        after = trial.document(path)
        old_messages = {d.message for d in before.problems}
        new_errors = [
            d for d in after.problems if d.severity == "error" and d.message not in old_messages
        ]
        if new_errors and len(_errors(after)) > len(_errors(before)):
            raise UsageError(f"`{new}` cannot be the name: {new_errors[0].message}")
        for row in before.names.values():
            for span in row:
                was = specs.origin(before, span)
                now = trial.origin(after, _span_after_edits(span, edits[path]))
                if was and (
                    now is None
                    or (now[0].path, now[1])
                    != (was[0].path, _span_after_edits(was[1], edits.get(was[0].path, [])))
                ):
                    raise UsageError(
                        f"`{new}` cannot be the name: it stands for something else in line "
                        f"{span.line} of {path}"
                    )


def _errors(document: Document) -> list[Diagnostic]:
    return [d for d in document.problems if d.severity == "error"]
