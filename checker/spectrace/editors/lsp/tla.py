"""TLA+ and PlusCal in the language server: errors, an outline, and going to a definition.

The translation of an algorithm may be stale or missing while the user types. So the algorithm is
translated again in memory, and names lead to the PlusCal text where possible.

While the text has a syntax error, the names of the last good one still serve. Their places may have
shifted, so each is moved to the nearest line that begins in the same way.

A PlusCal algorithm stands in a comment of its module. Its *translation* is the TLA+ text after
`BEGIN TRANSLATION`. Lines and columns of a `Span` count from 1.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from contextlib import suppress
from pathlib import Path

from lsprotocol import types as lsp

from spectrace.core.base.errors import Diagnostic, UsageError
from spectrace.core.base.source import Source, Span
from spectrace.core.models.loading.tla_options import list_library
from spectrace.core.tla.algorithms import markers
from spectrace.core.tla.algorithms.loading import describe_algorithm
from spectrace.core.tla.algorithms.resolving import ResolvedModule, resolve_module, walk_syntax
from spectrace.core.tla.language import syntax
from spectrace.core.tla.language.text import make_source
from spectrace.core.tla.semantics.terms import Location
from spectrace.editors.lsp.conversions import to_diagnostic, to_place, to_range
from spectrace.editors.lsp.positions import PositionConverter

LANGUAGE_IDS = ("tla", "tlaplus")
TOP = Span(1, 1, 1, 1)
SYMBOL_KINDS = {
    "variable": lsp.SymbolKind.Variable,
    "constant": lsp.SymbolKind.Constant,
    "instance": lsp.SymbolKind.Module,
    "action": lsp.SymbolKind.Method,
    "temporal formula": lsp.SymbolKind.Property,
}  # the others are functions


class TlaDocument:
    """One text of a module.

    texts: those of all open modules, by their paths.
    previous: an earlier text, whose names still serve while this one has a syntax error.
    """

    def __init__(
        self, path: str, texts: Mapping[str, str], encoding: str, previous: TlaDocument | None
    ) -> None:
        self.path = path
        self.source = make_source(path, texts[path])
        self.places = PositionConverter(texts[path], encoding, is_verbatim=True)
        self.diagnostics: list[lsp.Diagnostic] = []
        self._resolved: ResolvedModule | None = previous._resolved if previous else None
        try:
            resolved = self._resolve(texts)
        except UsageError as error:
            if self.source.text.strip():
                self._report(Diagnostic("E801", error.text, TOP, self.source, hint=error.hint))
        else:
            self._resolved = resolved if resolved.root else self._resolved

    def _resolve(self, texts: Mapping[str, str]) -> ResolvedModule:
        """Resolves the module, if possible translated anew so that names lead to PlusCal."""
        folders = [Path(self.path).parent, *list_library(())]
        # `written` uses the translation in the file, and `resolved` a new one. Both report errors.
        # A `root` of None means that the text could not be parsed.
        resolved = written = resolve_module(self.source, folders, None, texts)
        own = [x for x in written.algorithms if x.location.source.name == self.path]
        # "--" is a cheap test for `--algorithm`. The third argument says when to translate anew:
        # here in every case, and with None only if the file has no translation.
        if "--" in self.source.text and markers.BEGIN.search(self.source.text):
            resolved = resolve_module(self.source, folders, ("matches", "stale", "missing"), texts)
        for error in dict.fromkeys([*resolved.errors, *written.errors]):
            self._report(error)
        for algorithm in own:
            if algorithm.translation == "stale" and not resolved.errors:
                self._warn(describe_algorithm(algorithm))
        for text in (*written.loader.warnings, *(x for each in own for x in each.warnings)):
            self._warn(text)
        return resolved if resolved.root else written

    def _report(self, error: Diagnostic) -> None:
        """Adds a diagnostic. An error in another module is shown where that is imported."""
        if error.source.name == self.path:
            diagnostic = to_diagnostic(self, error, error.span)
        else:
            lines = enumerate(self.source.lines, 1)
            name = re.compile(rf"(EXTENDS|INSTANCE).*\b{re.escape(Path(error.source.name).stem)}\b")
            number = next((n for n, line in lines if name.search(line)), 1)
            diagnostic = to_diagnostic(self, error, self._span_line(number))
            diagnostic.message = f"{error.source.locate(error.span)}: {diagnostic.message}"
        if diagnostic not in self.diagnostics:
            self.diagnostics.append(diagnostic)

    def _warn(self, text: str) -> None:
        """Adds a warning of the form `path:line[:column]: text`, if it is about this file."""
        if match := re.match(rf"{re.escape(self.path)}:(\d+)(?::\d+)?: (.*)", text, re.S):
            extent = to_range(self, self._span_line(int(match[1])))
            severity = lsp.DiagnosticSeverity.Warning
            self.diagnostics.append(lsp.Diagnostic(extent, match[2], severity, source="spectrace"))

    def _span_line(self, number: int) -> Span:
        return Span(number, 1, number, len(self.source.line(number)) + 1)

    def list_symbols(self) -> list[lsp.DocumentSymbol]:
        symbols = []
        for symbol, kind in self._resolved.list_symbols() if self._resolved else ():
            if (location := self._locate(symbol)) and location.source.name == self.path:
                body = span = location.span
                # A definition extends to the end of its body, unless `_locate` has moved its place.
                if isinstance(symbol, syntax.Definition) and location is symbol.location:
                    body = symbol.body.location.span
                is_below = (body.end_line, body.end_column) > (span.end_line, span.end_column)
                extent = to_range(self, span.to(body) if is_below else span)
                shown = SYMBOL_KINDS.get(kind, lsp.SymbolKind.Function)
                name = to_range(self, span)
                symbols.append(lsp.DocumentSymbol(symbol.name, shown, extent, name, detail=kind))
        return sorted(symbols, key=lambda symbol: symbol.range.start.line)

    def find_definition(self, position: lsp.Position) -> Location | None:
        """Where the name at a position is defined; None for what is built in."""
        line, column = self.places.parsed(to_place(position))
        # A word is a name, or a run of symbols such as `\` or `=>` without brackets, `,`, `!` or
        # `'`. It also touches a cursor that stands directly behind it.
        words = re.finditer(r"\w+|[^\w\s(),\[\]{}!']+", self.source.line(line))
        touching = [x for x in words if x.start() < column <= x.end() + 1]
        # Between a name and an operator, the name is tried first. The sources of built-in modules
        # have names that begin with "<".
        for word in sorted(touching, key=lambda x: not x[0][-1].isalnum()):
            for location in self._list_definitions(word[0], line, word.start() + 1):
                if location and not location.source.name.startswith("<"):
                    return location
        return None

    def _list_definitions(self, word: str, line: int, column: int) -> Iterator[Location | None]:
        """Yields the places where a word may be defined, the best first. Any of them may be None.

        They come from the resolved reference at the word's position, a symbol of this name, a
        module of this name, and a PlusCal `macro` or `procedure` of this name.
        """
        resolved = self._resolved
        if resolved is None or resolved.root is None:
            return
        for node in walk_syntax(resolved.root):
            if isinstance(node, syntax.Reference) and not node.location.generated:
                last = node.selectors[-1] if node.selectors else node  # the `Op` of `M!Op`
                start = (last.location.span.line, last.location.span.column)
                with suppress(AttributeError):  # after an error, a reference may lack its `symbol`
                    if (last.name, start) == (word, (line, column)):
                        yield self._locate(node.symbol)
        own = {symbol.name: symbol for symbol, _ in resolved.list_symbols()}
        if found := resolved.root.symbols.get(word) or own.get(word):
            yield self._locate(found)
        yield getattr(resolved.loader.modules.get(word), "location", None)
        yield _search(self.source, rf"\b(?:macro|procedure)\s+({re.escape(word)})\b", 1)

    def _locate(self, symbol: syntax.Symbol) -> Location | None:
        """Returns where a symbol is declared in the current text, or None.

        A `generated` location belongs to the translation of an algorithm, and points into the
        PlusCal text only roughly. So the name is searched for from that line on.
        """
        location = symbol.location
        if location is None or isinstance(symbol, syntax.Unknown):
            return None
        source, span = location.source, location.span
        name, written = re.escape(symbol.name), source.line(span.line)[span.column - 1 :]
        if location.generated and isinstance(symbol, syntax.Declaration):
            # A translation does not say where the algorithm declares a variable. The pattern finds
            # the first occurrence of the name that is not in a `\*` comment.
            location = _search(source, rf"^(?:(?!\\\*).)*?\b({name})\b", span.line) or location
        elif location.generated and not written.startswith(symbol.name):  # such as `Next`
            # The pattern matches `Name ==` or `Name(self) ==` at the start of a line.
            location = _search(source, rf"^({name})(\(.*\))? ==", span.line) or location
        is_outdated = source.name == self.path and source.text != self.source.text
        return self._move(location) if is_outdated else location

    def _move(self, old: Location) -> Location | None:
        """Moves a place in an earlier text to the nearest line that now begins in the same way."""
        span = old.span
        end = span.end_column if span.end_line == span.line else span.column + 1
        beginning = old.source.line(span.line)[: end - 1]
        numbers = [n for n, x in enumerate(self.source.lines, 1) if x.startswith(beginning)]
        line = min(numbers, key=lambda n: abs(n - span.line), default=None)
        return Location(self.source, Span(line, span.column, line, end)) if line else None


def _search(source: Source, pattern: str, first_line: int) -> Location | None:
    """Where the first group of the pattern matches first."""
    for number, text in enumerate(source.lines[first_line - 1 :], first_line):
        if match := re.search(pattern, text):
            return Location(source, Span(number, match.start(1) + 1, number, match.end(1) + 1))
    return None
