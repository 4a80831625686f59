"""A `.spec` file in the language server: its text, its errors, and where its names are declared.

A `Document` analyses one version of the text, for hovers, renaming and the other features. Its
reading is what the parser and the type checker have made of it: the syntax tree, the resolved
names and the model. That exists even if the text has errors, as it mostly has while the user types.

A name is identified by its `Span`, in the parser's lines and columns. A `Place` is a position as
the editor counts it, and `places` converts between the two.
"""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Iterator
from dataclasses import dataclass, fields
from functools import cached_property
from typing import Any, cast

from spectrace.core.base.errors import Diagnostic, SpecErrors
from spectrace.core.base.source import Source, Span
from spectrace.core.spec.language import syntax as s
from spectrace.core.spec.language.composition.imports import Read, read_file
from spectrace.core.spec.language.load import Reading, load_file, read_text
from spectrace.core.spec.language.parsing.parts import parse_parts
from spectrace.core.spec.language.refinement import Load
from spectrace.core.spec.language.uses import ExternalDecl
from spectrace.core.spec.typed.model import Model
from spectrace.editors.lsp.positions import Place, PositionConverter


@dataclass
class Declared:
    """A declaration: its name, kind and node, and the declarations nested in it (`parts`).

    kind: the keyword that declares it, or "member" (of an enum), "field", "on".
    """

    name: s.Ident
    kind: str
    node: s.Node
    parts: list[Declared]


class Document:
    """One version of a text. `reading` is None if it is nested too deeply to be read.

    load: returns the model of a spec that this one refines.
    module: returns the text of an imported module.
    encoding: the units in which the editor counts columns.
    """

    def __init__(
        self,
        path: str,
        text: str,
        encoding: str = "utf-16",
        load: Load | None = load_file,
        module: Read = read_file,
    ) -> None:
        self.path = path
        self.text = text
        self.places = PositionConverter(text, encoding)
        self.reading: Reading | None = None
        self.problems: list[Diagnostic] = []
        try:
            self.reading = read_text(Source(path, text), (), load, parse_parts, module)
            # Errors hide warnings: "never read" may be due to a misspelt use.
            self.problems = self.reading.errors or self.reading.warnings
        except SpecErrors as why:
            self.problems = why.diagnostics

    @cached_property
    def source(self) -> Source:
        """The text as the parser reads it."""
        return Source(self.path, self.places.read)

    @property
    def model(self) -> Model | None:
        """The model, unless the text has errors."""
        return self.reading.model if self.reading and not self.reading.errors else None

    @property
    def decls(self) -> list[s.Decl]:
        return self.reading.tree.decls if self.reading else []

    @cached_property
    def declared(self) -> list[Declared]:
        """The top-level declarations, in the order of the text."""
        return [declaration for d in self.decls for declaration in declarations(d)]

    @cached_property
    def by_span(self) -> dict[Span, Declared]:
        """Every declaration, by the span of its name."""
        by_span = {}
        for top in self.declared:
            grandchildren = (inner for part in top.parts for inner in part.parts)
            for declaration in (top, *top.parts, *grandchildren):
                by_span[declaration.name.span] = declaration
        return by_span

    # ── names ──

    @cached_property
    def names(self) -> dict[int, list[Span]]:
        """The spans of all resolved names, by line."""
        by_line: dict[int, list[Span]] = defaultdict(list)
        if self.reading:
            # `references` has the uses of names, `bound` the places where local names are bound,
            # and `by_span` the declarations.
            uses = self.reading.names.uses
            for span in dict.fromkeys([*uses.references, *uses.bound, *self.by_span]):
                by_line[span.line].append(span)
        return by_line

    def all_names(self) -> list[Span]:
        """The spans of all resolved names, in the order of the text."""
        spans = [span for line in self.names.values() for span in line]
        return sorted(spans, key=lambda span: (span.line, span.column))

    def name_at(self, place: Place) -> Span | None:
        """The name at an editor position, or right before it."""
        line, column = self.places.parsed(place)
        for span in self.names.get(line, []):
            if span.column <= column <= span.end_column:
                return span
        return None

    def declaration_of(self, name: Span) -> Span | ExternalDecl:
        """The span of this name's declaration, or an ExternalDecl if that is in another file."""
        references = self.reading.names.uses.references if self.reading else {}
        # A reference may lead to another reference, so they are followed to the end.
        seen = {name}
        while isinstance(target := references.get(name), Span) and target not in seen:
            seen.add(target)
            name = target
        return target if isinstance(target, ExternalDecl) else name

    def uses(self, declared: Span | ExternalDecl) -> list[Span]:
        """The spans of all references to a declaration, including its own name."""
        return [name for name in self.all_names() if self.declaration_of(name) == declared]

    def find_global(self, name: str) -> Span | None:
        """Returns the span that declares a name which another spec refers to, or None.

        The name is that of an `ExternalDecl`: a top-level name, a variable of a process, `R.f` for
        a field of a record, or "" for the protocol itself.
        """
        if self.reading is None:
            return None
        names = self.reading.names
        record, _, field = name.partition(".")
        if (record, field) in names.uses.fields:
            return names.uses.fields[record, field]
        if name in names.symbols:
            declaration = self.declaration_of(names.symbols[name].span)
            return declaration if isinstance(declaration, Span) else None
        # A variable's `key` is `Process.name` if its name alone is ambiguous.
        variable = next((v for v in names.all_vars() if name in (v.key, v.name)), None)
        if variable:
            return variable.decl.name.span
        if name:
            return None
        return next((d.name.span for d in self.decls if isinstance(d, s.Protocol)), None)

    # ── text ──

    def block(self, line: int) -> list[str]:
        """A line and the following ones that are indented deeper or close its brackets."""
        lines = self.source.lines
        indent = indent_of(lines[line - 1])
        block_lines = [lines[line - 1]]
        for text in lines[line:]:
            code = text.strip()
            if code and indent_of(text) <= indent and not code.startswith((")", "]", "}")):
                break
            block_lines.append(text)
        return block_lines

    def comment(self, line: int) -> str:
        """The comment lines right above a line, and the comment at its end."""
        lines = self.source.lines
        comments = list[str]()
        above = line - 2  # the index of the line before, since lines are numbered from 1
        while above >= 0 and lines[above].strip().startswith("#"):
            comments.insert(0, lines[above].strip())
            above -= 1
        # The comment begins at the first `#` outside a string.
        trailing = re.match(r'(?:"[^"]*"|[^"#])*(#.*)', lines[line - 1])
        if trailing:
            comments.append(trailing[1])
        return "\n".join(comment.lstrip("# ") for comment in comments)


def indent_of(line: str) -> int:
    return len(line) - len(line.lstrip())


def declarations(d: s.Decl) -> Iterator[Declared]:
    """What a declaration or a member of a process declares."""
    match d:
        case s.SortDecl():
            yield from (Declared(n, "sort", d, []) for n in d.names)
        case s.EnumDecl():
            yield Declared(d.name, "enum", d, [Declared(n, "member", d, []) for n in d.members])
        case s.RecordDecl() | s.MessageDecl():
            kind = "record" if isinstance(d, s.RecordDecl) else "message"
            yield Declared(
                d.name, kind, d, [Declared(f.name, "field", d, []) for f in d.fields or []]
            )
        case s.StepsDecl():
            inside = [x for x in nodes(d.body) if isinstance(x, s.ActionDecl | s.Handler)]
            yield Declared(d.name, "steps", d, [x for m in inside for x in declarations(m)])
        case s.ProcessDecl():
            yield Declared(d.name, "process", d, [x for m in d.members for x in declarations(m)])
        case s.Handler():
            yield Declared(d.message, "on", d, [])
        case s.Restart():
            yield Declared(s.Ident(d.span, "restart"), "on", d, [])
        case s.PropertyDecl() | s.VarDecl():
            if d.name:
                yield Declared(d.name, d.kind, d, [])
        case s.ImportDecl():
            yield Declared(d.alias or s.Ident(d.spec.span, d.called), "import", d, [])
        case _ if type(d) in KEYWORDS:
            yield Declared(cast(Any, d).name, KEYWORDS[type(d)], d, [])


KEYWORDS: dict[type[s.Decl], str] = {
    s.Protocol: "protocol",
    s.ParamDecl: "param",
    s.TypeDecl: "type",
    s.QuorumDecl: "quorum",
    s.DefDecl: "def",
    s.ProcedureDecl: "def",
    s.ActionDecl: "action",
    s.LivenessDecl: "liveness",
    s.RefinesDecl: "refines",
    s.InstanceDecl: "instance",
    s.ScenarioDecl: "scenario",
}


def nodes(node: object) -> Iterator[s.Node]:
    """A node of the tree, and all below it."""
    if isinstance(node, s.Node):
        yield node
        for f in fields(node):
            if f.name not in ("span", "inside", "at", "else_at"):
                yield from nodes(getattr(node, f.name))
    elif isinstance(node, list | tuple):
        for part in node:
            yield from nodes(part)
