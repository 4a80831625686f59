"""What a step does, as text in either language.

A `StepDescription` is the one account of a step. The terminal, the diagrams, `show` and the
explorer all render its `list_effects`, and work out nothing for themselves.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Mapping, Sequence

from spectrace.core.base.fast_dataclass import dataclass, field

MAX_LINE_LENGTH = 100  # a longer change of a set or sequence is shown as a difference
MAX_DIGITS = 4_300  # that `int` reads; the data of clients can have more
REMOVED = "(removed)"  # the new value of a location that no longer exists
LOOP_HEADING = "repeat forever"  # before the cycle of a lasso
STUTTERING = "then stutter forever"  # after a lasso whose cycle has no step
NO_CHANGE = "(changes no variable)"

# A style and a text. The styles are the classes of diagrams/colours.css: "" for plain, b for bold,
# d for dim, m for a message, n for a new value, w for a watched one, x for a failure, y for cycles.
Piece = tuple[str, str]
Line = list[Piece]


@dataclass(frozen=True)
class StateChange:
    """A location of the state whose value changes."""

    path: str
    """The location, as a spec would write it: `log[N1].term`."""
    old: str
    new: str
    short: str | None = None
    """For a long set or sequence: only the difference."""
    difference: str | None = field(default=None, compare=False)
    """What a collection of any length loses and gains."""

    def format(self, style: str = "n", is_brief: bool = False) -> Line:
        """`term[N1]: 1 → 2`, or in brief `term[N1]: 2`. style: that of the new value."""
        has_old = self.old and not (self.short or is_brief)
        old = [("", self.old), ("d", " → ")] if has_old else []
        return [("", self.path), ("d", ": "), *old, (style, self.short or self.new)]


@dataclass(frozen=True)
class Effect:
    """One line of the description of a step."""

    line: Line
    location: str = ""
    """The one that changes, if any."""
    is_watched: bool = False

    @property
    def text(self) -> str:
        return "".join(text for _, text in self.line)


@dataclass(frozen=True)
class StepDescription:
    """A step with all its effects."""

    label: str
    notes: tuple[str, ...] = field(default=(), kw_only=True)
    """Further lines about it, such as its place in a PlusCal algorithm."""
    sent: tuple[tuple[str, str | None], ...] = field(default=(), kw_only=True)
    """Each message that it sends, with the receiver if the message names one."""
    closes: tuple[str, ...] = field(default=(), kw_only=True)
    """The connections that it closes."""
    lost: tuple[str, ...] = field(default=(), kw_only=True)
    """The messages that it loses with a connection."""
    changes: tuple[StateChange, ...] = field(default=(), kw_only=True)
    watched: tuple[StateChange, ...] = field(default=(), kw_only=True)
    """The changes of the expressions of `--watch`."""
    is_idle: bool = field(default=False, kw_only=True)
    """Whether it is known to have no effect, and its label does not say so."""

    @property
    def sends(self) -> tuple[str, ...]:
        """The messages that it sends, each with its receiver."""
        return tuple(f"{text} to {receiver}" if receiver else text for text, receiver in self.sent)

    def group_sends(self) -> list[str]:
        """Like `sends`, but a message that goes to several receivers in a row is shown once."""
        runs: list[tuple[str, list[str]]] = []
        for text, receiver in self.sent:
            last, names = runs[-1] if runs else ("", [])
            if receiver and names and text == last and receiver not in names:
                names.append(receiver)
            else:
                runs.append((text, [receiver] if receiver else []))
        return [f"{text} to {', '.join(names)}" if names else text for text, names in runs]

    def list_effects(self, is_brief: bool = False) -> Iterator[Effect]:
        """Yields the lines below the label. is_brief: leave out the old values."""
        yield from (Effect([("d", note)]) for note in self.notes)
        grouped = self.group_sends()
        fits = grouped and sum(map(len, grouped)) <= MAX_LINE_LENGTH
        for messages in [", ".join(grouped)] if fits else grouped:
            yield Effect([("d", "sends "), ("m", messages)])
        yield from (Effect([("d", "closes "), ("m", text)]) for text in self.closes)
        yield from (Effect([("d", "lost: "), ("m", text)]) for text in self.lost)
        yield from (Effect(x.format("n", is_brief), x.path) for x in self.changes)
        if self.is_idle:
            yield Effect([("d", NO_CHANGE)])
        yield from (Effect(x.format("w", is_brief), x.path, True) for x in self.watched)


def format_difference(parts: Mapping[str, Iterable[str]]) -> str | None:
    """Joins verbs and elements, as in `loses 1, gains 2, 3`. None if there are no elements."""
    listed = ((verb, ", ".join(elements)) for verb, elements in parts.items())
    return ", ".join(f"{verb} {elements}" for verb, elements in listed if elements) or None


def compare_sequences[T](old: Sequence[T], new: Sequence[T]) -> dict[str, Sequence[T]]:
    """The elements that a sequence loses, and those that it then appends, by their verbs."""
    kept, lost = 0, []
    for element in old:
        if kept < len(new) and new[kept] == element:
            kept += 1
        else:
            lost.append(element)
    return {"loses its head" if lost == [*old[:1]] else "loses": lost, "appends": new[kept:]}


def natural_sort_key(text: str) -> tuple[tuple[int, int, str], ...]:
    """A sort key that puts RM10 after RM9."""
    parts = filter(None, re.split(r"(\d+)", text))
    return tuple(
        (0, int(part), "") if part.isdecimal() and len(part) <= MAX_DIGITS else (1, 0, part)
        for part in parts
    )


def join_sorted(texts: Iterable[str]) -> str:
    return ", ".join(sorted(texts, key=natural_sort_key))


def compare_texts(old: Mapping[str, str], new: Mapping[str, str]) -> list[StateChange]:
    """The locations whose texts differ. The old text of a new location is empty."""
    return [
        StateChange(path, old.get(path, ""), new.get(path, REMOVED))
        for path in dict.fromkeys([*old, *new])
        if old.get(path) != new.get(path)
    ]
