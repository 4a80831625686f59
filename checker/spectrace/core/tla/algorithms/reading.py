"""Parses a module with an algorithm: as it is written, or with a new translation.

A PlusCal algorithm stands in a comment, and its *translation* to TLA+ belongs between two *markers*
in the module (markers.py). The translation in the file matches the algorithm, is *stale*, or is
*missing* (comparison.py). The caller says in which of these cases a new one is wanted.

The new translation is *spliced* into a copy of the text, which is then parsed. The user never sees
that copy, so all locations are mapped back. One within the translation goes to the line of the
algorithm that it comes from, and one after it moves by the difference in lines.
"""

from __future__ import annotations

import re
from collections.abc import Container, Iterator
from contextlib import suppress

from spectrace.core.base.errors import SpecErrors
from spectrace.core.base.fast_dataclass import replace
from spectrace.core.base.source import Source, Span
from spectrace.core.tla.algorithms import markers
from spectrace.core.tla.algorithms.comparison import compare_translation, list_definitions
from spectrace.core.tla.language.modules import read_module
from spectrace.core.tla.language.syntax import Module
from spectrace.core.tla.language.text import extract_module, locate_offset
from spectrace.core.tla.pluscal.tokens import find_algorithm
from spectrace.core.tla.pluscal.translate import Translation, translate
from spectrace.core.tla.semantics.model import Algorithm
from spectrace.core.tla.semantics.terms import Location


def read_with_algorithm(
    source: Source, start: int, translates: Container[str]
) -> tuple[Module, Algorithm | None]:
    """The module at `start`, and its algorithm if it has one. Raises SpecErrors.

    translates: the values of `Algorithm.translation` for which it is translated in memory.
    """
    end = _find_end(source, extract_module(source, start))
    offset = _find_algorithm(source, start, end)
    if offset is None:
        return read_module(source, start), None
    # The translator takes the first algorithm, and a file may have several modules.
    before = re.sub("--(?=algorithm|fair)", "  ", source.text[:offset])
    own = Source(source.name, before + source.text[offset:])
    location = locate_offset(source, offset, offset + 2)
    try:
        module = read_module(source, start)
    except SpecErrors:
        if "stale" not in translates:
            raise
        algorithm = Algorithm(location, "stale", "the translation has a syntax error")
    else:
        algorithm = Algorithm(location, "missing")
        if _has_translation(module, source, start):
            algorithm = compare_translation(own, location, module)
        if algorithm.translation not in translates:
            return module, algorithm
    translation = translate(own)
    assert translation
    gap = markers.find_gap(source, start, end, offset)
    module = _Splice(source, gap, translation, location.span.line).read_module(start)
    if algorithm.translation == "missing":
        module.implied["SPECIFICATION"] = "Spec"
        if "termination" in translation.options.switches:
            module.implied["PROPERTY"] = "Termination"
    return module, replace(
        algorithm,
        flags=(),
        labels=translation.labels,
        text=translation.text,
        warnings=translation.warnings,
    )


def _find_end(source: Source, code: str) -> int:
    """Returns the offset in the source at which the last line of a module ends.

    code: the module's text without comments. It has the same lines as the source, but shorter.
    """
    return len("\n".join(source.lines[: code.count("\n") + 1]))


def _find_algorithm(source: Source, start: int, end: int) -> int | None:
    """The offset of a module's algorithm. If the module has markers, it may stand anywhere."""
    inside = find_algorithm(source.text[start:end])
    if inside is not None:
        return start + inside
    return find_algorithm(source.text) if markers.BEGIN.search(source.text, start, end) else None


def _has_translation(module: Module, source: Source, start: int) -> bool:
    """Does a module have a translation? People also delete the markers, or move its parts."""
    if list_definitions(module).keys() >= {"Init", "Next"}:
        return True
    with suppress(SpecErrors):
        if gap := markers.find_markers(source, start, _find_end(source, module.code)):
            return any(map(str.strip, module.code.split("\n")[gap.start : gap.end]))
    return False


class _Splice:
    """A file with a new translation, whose locations are mapped back to the file as it is.

    first_line: of the algorithm, for the parts of the translation that have no other origin.
    """

    def __init__(
        self, source: Source, gap: markers.Gap, translation: Translation, first_line: int
    ) -> None:
        self.source = source
        self.gap = gap
        added = translation.text.split("\n")[:-1]
        self.origins = [origin or first_line for origin in translation.origins]
        lines = [*source.lines[: gap.start], *added, *source.lines[gap.end :]]
        self.spliced = Source(source.name, "\n".join(lines))

    def read_module(self, start: int) -> Module:
        try:
            module = read_module(self.spliced, start)
        except SpecErrors as error:
            first = error.diagnostics[0]
            location = Location(self.spliced, first.span)
            self._relocate(location)
            raise SpecErrors([replace(first, source=self.source, span=location.span)]) from None
        for location in set(_list_locations(module)):
            self._relocate(location)
        return module

    def _relocate(self, location: Location) -> None:
        """Changes a location in the spliced text, in place, into one in the user's file."""
        span = location.span
        # The line within the new translation: negative above it, and too large below it.
        index = span.line - 1 - self.gap.start
        if index >= len(self.origins):
            shift = self.gap.end - self.gap.start - len(self.origins)
            location.span = Span(
                span.line + shift, span.column, span.end_line + shift, span.end_column
            )
        elif index >= 0:
            location.generated = Location(self.spliced, span)
            location.span = self._find_in_line(self.origins[index], location.text)
        location.source = self.source

    def _find_in_line(self, number: int, generated: str) -> Span:
        """Returns the span in a line of the algorithm from which some generated text comes.

        The text is looked for without the primes and `[self]` that translation adds. If it is not
        found, the span is the whole line.
        """
        line = self.source.line(number)
        written = generated.replace("'", "")
        if written not in line:  # the translator adds `[self]` only to local variables
            written = written.replace("[self]", "")
        column = line.find(written)
        # Skip matches that begin in the middle of a word.
        while column > 0 and written[:1].isalnum() and line[column - 1].isalnum():
            column = line.find(written, column + 1)
        if column < 0:
            written = line.strip()
            column = line.find(written)
        return Span(number, column + 1, number, column + len(written) + 1)


def _list_locations(module: Module) -> Iterator[Location]:
    pending: list[object] = [module]
    while pending:
        node = pending.pop()
        if isinstance(node, Location):
            yield node
        elif isinstance(node, list | tuple):
            pending += node
        elif type(node).__module__ == Module.__module__:
            pending += vars(node).values()
