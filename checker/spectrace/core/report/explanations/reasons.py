"""The data in which explanations are passed to reports, for `.spec` files and TLA+ alike.

A `Reason` is a tree that says why a condition is false, and a `BlockedAction` says why an action is
disabled. Both hold only texts, most of them quoted from the source.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator

from spectrace.core.base.fast_dataclass import dataclass, field
from spectrace.core.base.source import Source, Span
from spectrace.core.report.units import truncate

MAX_SNIPPET_LENGTH = 100
Pair = tuple[str, str]  # the text of an expression, and that of its value
Pairs = tuple[Pair, ...]


@dataclass
class Reason:
    """Why a condition has its truth value. It has either `values` or `parts`."""

    text: str
    """The source text of the condition, or the name of the property."""
    truth: bool
    line: int | None = None
    values: Pairs = ()
    """The values of its operands."""
    bindings: list[Pair] = field(default_factory=list)
    """The values of the quantified variables for which the `parts` hold."""
    parts: list[Reason] = field(default_factory=list)
    """The subconditions that decide it."""
    file: str | None = None
    """The file of `line`, if that is a lemma file, or a TLA+ module other than the root."""

    @property
    def claim(self) -> str:
        """The sentence for this reason, such as "`x > 0` is false"."""
        return f"`{self.text}` is {'true' if self.truth else 'false'}"

    def leaves(self) -> Iterator[Reason]:
        """Yields the innermost parts, or the reason itself if it has none."""
        if not self.parts:
            yield self
        for part in self.parts:
            yield from part.leaves()

    def leaf_values(self) -> Pairs:
        """The bindings and values of this reason and of all its parts, each text once."""
        values = dict([*self.bindings, *self.values])
        for part in self.parts:
            values.update(part.leaf_values())
        return tuple(values.items())


def format_pairs(pairs: Iterable[Pair]) -> str:
    """Formats expressions with their values, as `x = 1, y = 2`."""
    return ", ".join(f"{text} = {value}" for text, value in pairs)


def cut_lines(source: Source, span: Span) -> list[str]:
    """The part of each line that lies in a span."""
    lines = [source.line(number) for number in range(span.line, span.end_line + 1)]
    lines[-1] = lines[-1][: span.end_column - 1]
    lines[0] = lines[0][span.column - 1 :]
    return lines


def snippet(source: Source, span: Span | None) -> str:
    """The source text of a span, on one line and without comments."""
    if span is None:
        return ""
    lines = cut_lines(source, span)
    text = " ".join(word for line in lines for word in line.partition("#")[0].split())
    return truncate(text, MAX_SNIPPET_LENGTH)


@dataclass(frozen=True)
class BlockedAction:
    """Why an action is disabled."""

    who: list[str]
    """The processes to which this applies; empty for a global action."""
    action: str
    why: str

    @property
    def label(self) -> str:
        """The processes and the action, such as `RM1, RM2: Prepare`."""
        return f"{', '.join(self.who)}: {self.action}" if self.who else self.action
