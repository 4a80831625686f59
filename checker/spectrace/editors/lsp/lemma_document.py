"""A lemma file in the language server. It has a meaning only together with its spec.

The front end reads both as one text, in which the lemma file's lines have the numbers of a last
imported module. This module takes the errors and the names of those lines from that reading.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator
from functools import cached_property

from spectrace.core.base.errors import SpecErrors
from spectrace.core.base.source import LINES_PER_MODULE, Source, Span
from spectrace.core.spec.language import syntax as s
from spectrace.core.spec.language.composition.imports import Read
from spectrace.core.spec.language.load import read_text
from spectrace.core.spec.language.refinement import Load
from spectrace.core.spec.language.uses import ExternalDecl
from spectrace.editors.lsp.document import Declared, Document, nodes


class LemmaDocument(Document):
    """Its own `reading` serves only for the syntax, as for an outline."""

    def __init__(
        self, path: str, text: str, spec: Document, encoding: str, load: Load, module: Read
    ) -> None:
        super().__init__(path, text, encoding, load, module)
        self._spec = spec
        self.is_merged = False  # are the names of the spec known in it?
        # where each name is declared, without the shift of lines
        self._targets: dict[Span, Span | ExternalDecl] = dict(self._match_heads())
        source = Source(spec.path, spec.text, (Source(path, text),))
        try:
            merged = read_text(source, load=load, module=module)
        except SpecErrors as why:
            self.problems = why.diagnostics
            return
        self.problems = merged.errors or [x for x in merged.warnings if x.source.name == path]
        is_own = merged.model.source.lemma_file_of
        uses = merged.names.uses
        for at, to in {**dict(zip(uses.bound, uses.bound)), **uses.references}.items():
            if isinstance(to, Span):
                to = _unshift(to) if is_own(to.line) else ExternalDecl(spec.path, "", to)
            if is_own(at.line):
                self._targets.setdefault(_unshift(at), to)
                self.is_merged = True

    @cached_property
    def names(self) -> dict[int, list[Span]]:
        by_line: dict[int, list[Span]] = defaultdict(list)
        for span in dict.fromkeys([*self._targets, *self.by_span]):
            by_line[span.line].append(span)
        return by_line

    def declaration_of(self, name: Span) -> Span | ExternalDecl:
        return self._targets.get(name, name)

    def _match_heads(self) -> Iterator[tuple[Span, ExternalDecl]]:
        """Pairs the names in a head such as `action Draw(n)` with those of the step it extends."""
        theirs = dict(_list_heads(self._spec.declared, ()))
        for place, names in _list_heads(self.declared, ()):
            for own, other in zip(names, theirs.get(place, ())):
                if own.name == other.name:
                    yield own.span, ExternalDecl(self._spec.path, "", other.span)


def _list_heads(
    declared: list[Declared], outer: tuple[str, ...]
) -> Iterator[tuple[tuple[str, ...], list[s.Ident]]]:
    """Yields each process and step by the names that lead to it, with the names in its head."""
    for each in declared:
        node = each.node
        place = (*outer, each.kind, each.name.name)
        if isinstance(node, s.ProcessDecl):
            yield place, [node.name]
        elif isinstance(node, s.Handler):
            yield place, [x for x in (node.message, *(node.fields or ()), node.sender) if x]
        elif isinstance(node, s.ActionDecl):
            yield place, [node.name, *(x for x in nodes(node.params) if isinstance(x, s.Ident))]
        yield from _list_heads(each.parts, outer if each.kind == "steps" else place)


def _unshift(span: Span) -> Span:
    lines = span.line % LINES_PER_MODULE, span.end_line % LINES_PER_MODULE
    return Span(lines[0], span.column, lines[1], span.end_column)
