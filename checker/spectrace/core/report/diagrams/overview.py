"""The layout of a page's overview, in which each step is summarised beside its lanes.

A summary consists of *parts*, such as one change. The browser fills lines with whole parts, and
breaks only a part that is longer than a line. The arrows need the height of each row beforehand, so
the same is computed here, for the narrowest column that the page allows.
"""

from __future__ import annotations

from collections.abc import Iterator
from functools import cached_property
from typing import Any

from spectrace.core.base.fast_dataclass import replace
from spectrace.core.report.changes import Effect, Line, StateChange, StepDescription
from spectrace.core.report.diagrams.layout import DiagramLayout, line_width, shorten
from spectrace.core.report.diagrams.text import escape_invisible, wrap_pieces
from spectrace.core.report.trace.events import split_call

MAX_WHOLE_LENGTH = 1_000  # characters; a longer value would fill the window
SHORT_LENGTH = 200  # characters of such a value, and of one of the first state
CAPTIONED = ("action", "handler", "crash", "stop")  # steps whose label says no more than a lane
GAP = "  "  # after each part

Summary = tuple[list[Effect], list[Effect]]  # the main parts, and those that a reader can hide


class Overview(DiagramLayout):
    is_overview = True

    @cached_property
    def summaries(self) -> list[Summary]:
        """The summary of each row."""
        steps = map(self._summarise, range(1, len(self.diagram.steps) + 1))
        return [(list(self._summarise_first()), []), *steps]

    @cached_property
    def _locations(self) -> set[str]:
        return set(self.diagram.list_locations())

    def _wrap_details(self, columns: int) -> list[list[Line]]:
        return [_fill_lines([*main, *more], columns) for main, more in self.summaries]

    def _summarise_first(self) -> Iterator[Effect]:
        """The values of the first state that are marked, or that the property reads."""
        diagram = self.diagram
        if not diagram.marked:
            yield Effect([("b", diagram.begin)])
        for path, value in diagram.summarise_first():
            is_read = diagram.find_variable(path) in diagram.focus
            if path.startswith("* ") if diagram.marked else is_read:
                line = shorten([("", path), ("d", ": "), ("", value)], SHORT_LENGTH)
                yield Effect(line, path.removeprefix("* "))

    def _summarise(self, number: int) -> Summary:
        """A step, without what its lane and its arrows show.

        First comes what it receives, then its watched values and what the property reads, and then
        its other changes. A collection has only what it loses and gains.
        """
        diagram = self.diagram
        step, focus = diagram.steps[number - 1], diagram.focus
        event = step.event
        sent = tuple((self.omit_ends(text), to) for text, to in step.sent)
        changes: list[StateChange] = []
        others: list[StateChange] = []
        for change in sorted(step.changes, key=lambda x: diagram.owner(x.path)[0] != event.process):
            actor, name = diagram.owner(change.path)  # the lane already shows its own key
            is_own = actor == event.process and "[" not in name and change.path in self._locations
            is_read = not focus or diagram.find_variable(change.path) in focus
            short = change.short or change.difference
            brief = replace(change, path=name if is_own else change.path, short=short)
            (changes if is_read else others).append(brief)

        def list_parts(**parts: Any) -> list[Effect]:
            effects = StepDescription("", **parts).list_effects(is_brief=True)
            return sorted(effects, key=lambda x: not x.is_watched)

        read = tuple(x for x in sent if split_call(x[0])[0] in focus)
        main = list_parts(sent=read, closes=step.closes, changes=changes, watched=step.watched)
        more = list_parts(changes=others)
        if not main:
            main, more = more or list_parts(sent=sent, is_idle=step.is_idle), []
        has_label = event.process is None or step.is_blamed or event.kind not in CAPTIONED
        main = main if has_label else [*self._list_inputs(number), *main]
        if has_label or not main or (step.wrong and not step.changes and not step.sent):
            main = [Effect([("x" if step.is_blamed or step.wrong else "d", step.label)]), *main]
        return list(map(_limit, main)), list(map(_limit, more))

    def _list_inputs(self, number: int) -> Iterator[Effect]:
        """What a step receives and its arguments, as far as they are not in its caption."""
        step = self.diagram.steps[number - 1]
        message = step.event.message
        arguments = self.shorten_arguments(step)
        shown = "".join(text for line in self.captions[number] for _, text in line)
        if shown != escape_invisible(call := step.caption[0] + arguments):
            yield Effect([("d", "receives "), ("m", call)] if message else [("d", call)])
        tag = arguments.partition("← ")[2]
        for taken in step.event.inferred:
            if (text := self.omit_ends(taken.text, tag)) not in (tag, "[]"):
                yield Effect([("d", "" if tag else "← "), ("m", text)])
        if message and message.connection is not None:
            yield Effect([("d", f"on connection {message.connection}")])


def _limit(part: Effect) -> Effect:
    is_huge = any(len(text) > MAX_WHOLE_LENGTH for _, text in part.line)
    return replace(part, line=shorten(part.line, SHORT_LENGTH)) if is_huge else part


def _fill_lines(parts: list[Effect], columns: int) -> list[Line]:
    lines: list[Line] = []
    for part in parts:
        line = [(style, escape_invisible(text)) for style, text in part.line]
        line.append(("", GAP))
        if line_width(line) > columns:
            lines += wrap_pieces(part.line, columns - len(GAP))
            lines[-1].append(("", " " * (columns - line_width(lines[-1]))))  # it fills its lines
        elif lines and line_width(lines[-1]) + line_width(line) <= columns:
            lines[-1] += line
        else:
            lines.append(line)
    return lines
