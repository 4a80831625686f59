"""Renames a declaration and its references in `.spec` files, for the language server.

`refines` and `import` map a name implicitly if both specs declare it. A rename on one side would
break that, so it adds a line that maps the two names explicitly.

The edited texts are then loaded again. If any name resolves differently, or there is a new error,
the rename is refused.
"""

from __future__ import annotations

import re
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path

from spectrace.core.base import spec_files
from spectrace.core.base.errors import Diagnostic, UsageError
from spectrace.core.base.source import Span
from spectrace.core.spec.language.composition.lemma_file import AFTER_STEP
from spectrace.core.spec.language.syntax import RESERVED
from spectrace.editors.lsp.document import Document, indent_of
from spectrace.editors.lsp.lemma_document import LemmaDocument
from spectrace.editors.lsp.specs import Specs, list_implicit_mappings

# A hint for the prover, such as `# A uses B, C`. It continues on indented comment lines.
HINT = re.compile(r"^# \w+ (?:uses?|follows from) .*(?:\n#  +.*)*", re.MULTILINE)


@dataclass(frozen=True)
class TextChange:
    """Replacement text for a span, in parser positions."""

    span: Span
    text: str


def find_renamable(specs: Specs, document: Document, name: Span) -> tuple[Document, Span]:
    """The declaration that would be renamed. Raises UsageError."""
    text = document.source.snippet(name)
    origin = specs.origin(document, name)
    if origin is None or not re.fullmatch(r"[A-Za-z_]\w*", text) or text == "restart":
        raise UsageError(f"`{text}` cannot be renamed here")
    owner, declared = origin
    is_other_protocol = _is_protocol(owner, declared) and document is not owner
    if is_other_protocol or owner.source.snippet(declared) != text:
        raise UsageError(f"`{text}` is the name of a file")
    root = spec_files.shipped_folder()
    is_shipped = root and root.resolve() in Path(owner.path).resolve().parents
    if is_shipped and owner.path != document.path:
        raise UsageError(f"`{text}` is declared in {owner.path}, which is shipped with spectrace")
    return origin


def rename(specs: Specs, document: Document, name: Span, new: str) -> dict[str, list[TextChange]]:
    """The edits of each file.

    Raises UsageError if the new name would change what the specs mean.
    """
    owner, declared = find_renamable(specs, document, name)
    old = owner.source.snippet(declared)
    if not re.fullmatch(r"[A-Za-z_][A-Za-z0-9_]*", new) or new in RESERVED or new == "_":
        hint = None if new in RESERVED else "a name has letters, digits and `_`"
        raise UsageError(f"`{new}` cannot be a name", hint)
    if new == old:
        return {}
    if AFTER_STEP in (old, new) and isinstance(owner, LemmaDocument):
        raise UsageError(f"the name `{AFTER_STEP}` makes a block run after every step")
    if _is_protocol(owner, declared):  # other specs refer to it by its file name
        return {owner.path: [TextChange(declared, new)]}
    edits = {
        path: [TextChange(span, new) for span in spans]
        for path, spans in specs.references(owner, declared).items()
    }
    for path, line in _added_mappings(specs, owner, declared, old, new):
        edits.setdefault(path, []).append(line)
    edits = {path: changes for path, changes in edits.items() if changes}
    others = [other for path in edits for other, _ in specs.find_dependents(path)]
    lemma_files = [other for other in others if isinstance(other, LemmaDocument)]
    for other in lemma_files:
        if not other.is_merged and re.search(rf"\b{old}\b", other.text):
            raise UsageError(f"cannot rename `{old}` while {other.path} has errors")
    if declared in owner.by_span and owner.by_span[declared].kind in ("lemma", "invariant"):
        for each in {owner, *lemma_files}:
            for span in _find_in_hints(each, old):
                edits.setdefault(each.path, []).append(TextChange(span, new))
    _verify(specs, {other.path: [] for other in lemma_files} | edits, new)
    return edits


def _find_in_hints(document: Document, name: str) -> Iterator[Span]:
    text = document.source.text
    for hint in HINT.finditer(text):
        for word in re.compile(rf"\b{name}\b").finditer(text, hint.start(), hint.end()):
            line = text.count("\n", 0, word.start()) + 1
            column = word.start() - text.rfind("\n", 0, word.start())
            yield Span(line, column, line, column + len(name))


def _is_protocol(document: Document, declared: Span) -> bool:
    return declared in document.by_span and document.by_span[declared].kind == "protocol"


def _added_mappings(
    specs: Specs, owner: Document, declared: Span, old: str, new: str
) -> list[tuple[str, TextChange]]:
    """The lines to add below `refines` and `import` where the rename breaks a mapping by name."""
    additions = [
        (owner.path, _line_below(owner, d.span.line, f"{old} = {new}"))
        for d, name in list_implicit_mappings(owner)
        if name == old and owner.find_global(name) == declared
    ]
    for other, imported_as in specs.find_dependents(owner.path):
        for d, name in list_implicit_mappings(other):
            if (d.written, name) == (imported_as, old) and owner.find_global(name) == declared:
                additions.append((other.path, _line_below(other, d.span.line, f"{new} = {old}")))
    return additions


def _line_below(document: Document, line: int, text: str) -> TextChange:
    head = document.source.line(line)
    end = len(head) + 1
    indent = " " * (indent_of(head) + 4)
    return TextChange(Span(line, end, line, end), f"\n{indent}{text}")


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
    """Returns where a span is after the edits of its file."""
    down = right = longer = 0
    for edit in edits:
        growth = len(edit.text) - (edit.span.end_column - edit.span.column)
        is_earlier = edit.span.line == span.line and edit.span.end_column <= span.column
        if edit.span == span:
            longer = growth
        elif edit.span.line < span.line:
            down += edit.text.count("\n")
        elif is_earlier and "\n" not in edit.text:
            right += growth
    end_column = span.end_column + right + longer
    return Span(span.line + down, span.column + right, span.end_line + down, end_column)


def _verify(specs: Specs, edits: dict[str, list[TextChange]], new: str) -> None:
    """Raises UsageError unless each name refers to the same declaration as before."""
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
        new_errors = [d for d in _list_errors(after) if d.message not in old_messages]
        if new_errors and len(_list_errors(after)) > len(_list_errors(before)):
            raise UsageError(f"cannot rename to `{new}`: {new_errors[0].message}")
        for span in before.all_names():
            old_origin = specs.origin(before, span)
            if old_origin is None:
                continue
            owner, declared = old_origin
            expected = owner.path, _span_after_edits(declared, edits.get(owner.path, []))
            origin = trial.origin(after, _span_after_edits(span, edits[path]))
            if origin is None or (origin[0].path, origin[1]) != expected:
                conflict = f"it means something else in line {span.line} of {path}"
                raise UsageError(f"cannot rename to `{new}`: {conflict}")


def _list_errors(document: Document) -> list[Diagnostic]:
    return [d for d in document.problems if d.severity == "error"]
