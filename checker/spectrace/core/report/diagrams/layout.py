"""Computes the layout of a sequence diagram in pixels, for the HTML page and the SVG image.

Each actor has a vertical *lane*, and each step is a *row*; row 0 is the first state. A row has a
*mark* on its actor's lane with a short *caption*, and its *details* in a column to the right:

        TM        RM1
    1   |          o Prepare     RM1: Prepare
        |          |               rm_state[RM1]: working → prepared

In an *overview* (overview.py), a caption has one line, and the details are a summary.

The distance between the lanes is chosen first, then the captions are wrapped to it, and the details
get the width that remains. All text is monospaced, so its size is known without a browser. A `Line`
is a list of pairs of a CSS class and a text. The classes are "" (plain), "b" (bold), "d" (dim), "m"
(a message) and "n" (a new value). *Columns* count characters; the unnamed numbers that are added to
widths and heights are padding in pixels.
"""

from __future__ import annotations

import re
from collections import defaultdict
from dataclasses import dataclass

from rich.cells import chop_cells

from spectrace.core.report.diagrams.diagram import Arrow, Diagram, DrawnStep
from spectrace.core.report.diagrams.text import (
    Line,
    display_width,
    escape_invisible,
    split_fields,
    truncate_middle,
    wrap_pieces,
)
from spectrace.core.report.trace.events import split_call
from spectrace.core.report.units import truncate

CHAR_WIDTH = 7.83  # in the details
SMALL_CHAR_WIDTH = 6.63  # in the lanes
LINE_HEIGHT = 18  # in the details
SMALL_LINE_HEIGHT = 14  # in the lanes
NAME_LINE_HEIGHT = 15  # in the names above the lanes
ROW_PADDING = 8  # above and below the lines of a row
OVERVIEW_PADDING = 2
GUTTER = 46  # the width of the column of step numbers
SCREEN_WIDTH = 1250  # the details get fewer columns to stay within this width
MIN_LANE_GAP = 76
MAX_LANE_GAP = 220

MIN_WRAP_COLUMNS = 58  # details are never wrapped to fewer columns than this
MAX_WRAP_COLUMNS = 84
MIN_COLUMNS = 32  # the width of the details if all their lines are short
OVERVIEW_COLUMNS = 48  # that the lanes leave beside them, if they can
MAX_LINES = 12  # of the first state, and about that of one effect of a step
MAX_CAPTION_LINES = 4
MAX_OVERVIEW_CAPTION = 20  # columns
MAX_NAME_LINES = 3
MAX_ARROW_ROWS = 24  # of an arrow that spans more rows, only the two ends are drawn

FIELD_NAME = re.compile(r"^\w+ (=|\|->) ")

LEFT = -1
RIGHT = 1


@dataclass(frozen=True)
class StepRow:
    """The row of one step, or of the first state."""

    top: float
    height: float
    lines: list[Line]
    """The details."""
    caption: list[Line]
    """The text at the step's mark."""
    padding: int

    @property
    def y(self) -> float:
        """The vertical position of the step's mark."""
        return self.top + self.padding + LINE_HEIGHT / 2

    @property
    def bottom(self) -> float:
        return self.top + self.height


class DiagramLayout:
    """The positions of the lanes and rows of a diagram.

    From left to right there are the GUTTER, the lanes (`width`), and the details (`columns`
    characters). `width` consists of the margin `left`, a `gap` between each two lanes, and the
    margin `right`. `names` has the wrapped name of each lane, and `captions` the caption of each
    row. `stopped_at` has the number of the step at which a lane's process stops.
    """

    is_overview = False

    def __init__(self, diagram: Diagram, screen_width: int = SCREEN_WIDTH) -> None:
        self.diagram = diagram
        self.lane_index: dict[str | None, int] = {lane: i for i, lane in enumerate(diagram.lanes)}
        self.stopped_at = {
            step.event.process: number
            for number, step in enumerate(diagram.steps, 1)
            if step.event.kind == "stop"
        }
        self._told = _find_told_fields(diagram)
        self.caption_sides = self._choose_caption_sides()

        self.gap = self._choose_gap(screen_width)
        name_columns = int((self.gap - 8) / SMALL_CHAR_WIDTH)
        self.names = [_wrap_name(lane, name_columns) for lane in diagram.lanes]
        self.header_height = max([1, *map(len, self.names)]) * NAME_LINE_HEIGHT + 14
        self.captions = [[], *map(self._wrap_caption, diagram.steps)]
        self.left = self._margin(0, LEFT)
        self.right = self._margin(-1, RIGHT)
        self.width = round(self.left + self.right + max(0, len(diagram.lanes) - 1) * self.gap)

        free_columns = int((screen_width - GUTTER - self.width - 30) / CHAR_WIDTH)
        least = MIN_COLUMNS if self.is_overview else MIN_WRAP_COLUMNS
        columns = min(max(free_columns, least), MAX_WRAP_COLUMNS)
        self.rows = self._stack_rows(columns)
        self.height = self.rows[-1].bottom if self.rows else 0
        line_widths = [line_width(line) for row in self.rows for line in row.lines]
        self.columns = min(columns, max([MIN_COLUMNS, *line_widths]))

    @property
    def details_width(self) -> int:
        """The width of the column of details, with its padding."""
        return round(self.columns * CHAR_WIDTH) + 28

    @property
    def total_width(self) -> int:
        return GUTTER + self.width + self.details_width

    def side(self, number: int) -> int:
        """The side of its lane on which the caption of a step is written."""
        return self.caption_sides.get(number, RIGHT)

    def x(self, lane: str | None) -> float | None:
        """The horizontal position of a lane, or None if there is no such lane."""
        if lane not in self.lane_index:
            return None
        return self.left + self.lane_index[lane] * self.gap

    def omit_ends(self, message: str, tag: str | None = None) -> str:
        """A message without the fields that only name the ends of its arrow, or have its tag."""
        head, fields, tail = split_fields(message)
        kept = [x for x in fields if (head, _name_field(x)) not in self._told]
        kept = [x for x in kept if FIELD_NAME.sub("", x) != tag]
        return head + ", ".join(kept) + tail

    def shorten_arguments(self, step: DrawnStep) -> str:
        """The arguments of a caption in the overview."""
        name, arguments = step.caption
        if step.event.message:
            return split_call(self.omit_ends(name + arguments))[1]
        return arguments

    def _choose_caption_sides(self) -> dict[int | None, int]:
        """Keeps each caption clear of its step's incoming arrow, or else of its outgoing ones.

        Returns LEFT or RIGHT by the number of a step; one without an entry has its caption on the
        right. `start` and `end` of an arrow are the steps that send and receive it, or None if
        there is none.
        """
        outgoing: dict[int | None, set[int]] = {}
        incoming: dict[int | None, int] = {}
        for arrow in self.diagram.arrows:
            sender = self.lane_index.get(arrow.sender)
            receiver = self.lane_index.get(arrow.receiver)
            if sender is not None and receiver is not None and sender != receiver:
                direction = RIGHT if receiver > sender else LEFT
                outgoing.setdefault(arrow.start, set()).add(direction)
                incoming[arrow.end] = direction
        # An arrow that arrives in the direction RIGHT leaves that side of the mark free.
        return {step: LEFT for step, sides in outgoing.items() if sides == {RIGHT}} | incoming

    def _choose_gap(self, screen_width: int) -> int:
        """The distance between lanes: enough for the longest caption, if the screen allows."""
        captions = [display_width("".join(step.caption)) for step in self.diagram.steps]
        if self.is_overview:  # longer arguments are written beside the lanes
            names = (display_width(step.caption[0]) for step in self.diagram.steps)
            captions = [*names, *(x for x in captions if x <= MAX_OVERVIEW_CAPTION)]
        half_names = [display_width(lane) / 2 for lane in self.diagram.lanes]
        wanted = max([9, *captions, *half_names]) * SMALL_CHAR_WIDTH + 34
        columns = OVERVIEW_COLUMNS
        if not self.is_overview:
            widths = [line_width(x) for row in self._wrap_details(MIN_WRAP_COLUMNS) for x in row]
            columns = min(max([MIN_COLUMNS, *widths]), MIN_WRAP_COLUMNS)
        for_lanes = screen_width - GUTTER - columns * CHAR_WIDTH - 30
        gaps = max(1, len(self.diagram.lanes)) + 0.6  # with the margins
        return round(min(wanted, max(for_lanes / gaps, MIN_LANE_GAP), MAX_LANE_GAP))

    def _wrap_caption(self, step: DrawnStep) -> list[Line]:
        """The name and arguments of a step, in lines that fit between two lanes."""
        if step.event.process not in self.lane_index:
            return []
        columns = int((self.gap - 22) / SMALL_CHAR_WIDTH)
        if len(self.diagram.lanes) == 1:
            columns *= 2
        name, arguments = step.caption
        arguments = self.shorten_arguments(step) if self.is_overview else arguments
        name = truncate_middle(name, MAX_NAME_LINES * columns)
        arguments = escape_invisible(truncate(arguments, MAX_CAPTION_LINES * columns))
        if display_width(name + arguments) <= columns:
            return [[("", name), ("d", arguments)]]
        if self.is_overview:
            return [[("", truncate_middle(name, columns))]]
        # Break after a comma where possible, so that a field stays with its value.
        parts = re.findall(r"[^,]*, ?|[^,]+", arguments.replace(" = ", "="))
        lines = [line.rstrip() for line in _fill_lines(parts, columns)]
        if len(lines) >= MAX_CAPTION_LINES:
            *lines, last = lines[: MAX_CAPTION_LINES - 1]
            lines.append(chop_cells(last, columns - 1)[0] + "…")
        name_lines = [[("", line)] for line in _wrap_name(name, columns)]
        return name_lines + [[("d", line)] for line in lines if line]

    def _margin(self, lane: int, side: int) -> float:
        """The space outside the first or last lane, for its name and its captions."""
        if not self.diagram.lanes:
            return 24
        widest = 0
        for number, step in enumerate(self.diagram.steps, 1):
            if step.event.process == self.diagram.lanes[lane] and self.side(number) == side:
                widest = max([widest, *map(line_width, self.captions[number])])
        half_name = max(map(display_width, self.names[lane])) * SMALL_CHAR_WIDTH / 2
        return max(half_name + 6, widest * SMALL_CHAR_WIDTH + 18)

    def _wrap_details(self, columns: int) -> list[list[Line]]:
        steps = [step_text(step, columns) for step in self.diagram.steps]
        return [_first_state_text(self.diagram, columns), *steps]

    def _stack_rows(self, columns: int) -> list[StepRow]:
        diagram = self.diagram
        if not diagram.steps and not diagram.first:
            return []
        rows = []
        top = 0
        padding = OVERVIEW_PADDING if self.is_overview else ROW_PADDING
        for lines, caption in zip(self._wrap_details(columns), self.captions, strict=True):
            text_height = max(max(1, len(lines)) * LINE_HEIGHT, len(caption) * SMALL_LINE_HEIGHT)
            height = text_height + 2 * padding
            rows.append(StepRow(top, height, lines, caption, padding))
            top += height
        return rows


def _find_told_fields(diagram: Diagram) -> set[tuple[str, str]]:
    """The messages and their fields that always name the sender, or always the receiver."""
    messages = [(x.text, x.sender, x.receiver) for x in diagram.arrows]
    messages += [(text, x.event.process, to) for x in diagram.steps for text, to in x.event.sent]
    uses = defaultdict(list)
    for text, *ends in messages:
        head, fields, _ = split_fields(text)
        for field in filter(_name_field, fields):
            uses[head, _name_field(field)].append((FIELD_NAME.sub("", field), *ends))
    told = set()
    for key, rows in uses.items():
        values, senders, receivers = zip(*rows, strict=True)
        may_be_chance = values[0].isdigit()  # as for term 1 and node 1
        if values in (senders, receivers) and not may_be_chance:
            told.add(key)
    return told


def _name_field(field: str) -> str:
    return match[0] if (match := FIELD_NAME.match(field)) else ""


def is_long(arrow: Arrow) -> bool:
    """Whether an arrow spans too many rows to be drawn whole."""
    if arrow.start is None or arrow.end is None:
        return False
    return arrow.end - arrow.start > MAX_ARROW_ROWS


def line_width(line: Line) -> int:
    return sum(display_width(text) for _, text in line)


def _wrap_name(name: str, columns: int) -> list[str]:
    """The name of a lane or step, broken after spaces and punctuation, and before capitals."""
    parts = re.split(r"(?<=[\s_./:-])(?![\s_./:-])|(?<=[a-z])(?=[A-Z])", escape_invisible(name))
    lines = _fill_lines(parts, columns)
    if len(lines) > MAX_NAME_LINES:  # it may still fit if words are broken
        lines = chop_cells("".join(parts), columns)
    if len(lines) > MAX_NAME_LINES:
        last = MAX_NAME_LINES - 1
        lines[last:] = [truncate_middle("".join(lines[last:]), columns)]
    return lines


def _fill_lines(parts: list[str], columns: int) -> list[str]:
    """Joins parts into lines, breaking a part only if it is longer than a line."""
    lines = [""]
    for part in parts:
        fits = display_width(part.rstrip(" ")) <= columns
        for word in [part] if fits else chop_cells(part, columns):
            if display_width(lines[-1] + word.rstrip(" ")) > columns:
                lines.append("")
            lines[-1] += word
    return lines


def _first_state_text(diagram: Diagram, columns: int) -> list[Line]:
    paragraphs = [wrap_pieces([("b", diagram.begin)], columns)]
    for path, value in diagram.summarise_first():
        pieces = [("", path), ("d", ": "), ("", truncate(value, MAX_LINES * columns))]
        paragraphs.append(wrap_pieces(pieces, columns, indent=2))
    return _limit_lines(paragraphs)


def step_text(step: DrawnStep, columns: int) -> list[Line]:
    """The details of a step: its label and all its effects, with long values shortened."""
    lines = wrap_pieces(shorten([("x" if step.is_blamed else "b", step.label)]), columns)
    for effect in step.list_effects():
        lines += wrap_pieces(shorten(effect.line, MAX_LINES * columns // 2), columns, indent=2)
    return lines


def shorten(line: Line, length: int = 1_000) -> Line:
    return [(style, truncate(text, length)) for style, text in line]


def _limit_lines(paragraphs: list[list[Line]]) -> list[Line]:
    """Joins paragraphs into at most MAX_LINES lines; the last says how many were omitted."""
    if sum(map(len, paragraphs)) <= MAX_LINES:
        return [line for paragraph in paragraphs for line in paragraph]
    shown: list[Line] = []
    for i, paragraph in enumerate(paragraphs):
        free_lines = MAX_LINES - 1 - len(shown)
        if len(paragraph) <= free_lines:
            shown += paragraph
        elif i < 2 and free_lines:  # show at least the start of a long label or first value
            return [*shown, *paragraph[:free_lines], [("d", "  …")]]
        else:
            return [*shown, [("d", f"  … and {len(paragraphs) - i} more")]]
    return shown
