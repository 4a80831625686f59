"""The layered layout of a state graph (after Sugiyama), in pixels.

The layout is a stack of horizontal bands. Band 2n holds the states at distance n from the initial
ones, and band 2n + 1 holds the labels of the edges that leave them. A band is a row of slots: one
for each state, label or passing edge. Edges run vertically through their own slots, and bend only
in the gaps between bands. So no edge can cross a label or a state.

Edges without a label share their slots if they have the same target, which keeps the graph narrow.

No downward edge skips a layer, which saves most of the work of a general layered layout. That is
why no library is used: grandalf has had no release since 2023, and fast-sugiyama and graphlay are
young native extensions with one author each. Graphviz draws large graphs better, from `--to dot`.
"""

from __future__ import annotations

from collections import deque
from collections.abc import Sequence
from dataclasses import dataclass, field
from itertools import accumulate, pairwise

from spectrace.core.base.errors import UsageError
from spectrace.core.report.diagrams.layout import SMALL_CHAR_WIDTH, SMALL_LINE_HEIGHT
from spectrace.core.report.diagrams.text import display_width, truncate_middle, wrap_pieces
from spectrace.core.report.graph import GraphDrawing, GraphEdge, node_lines
from spectrace.core.report.units import truncate

MAX_NODES = 400  # a larger graph is unreadable
MAX_LABELS = 60  # with more edges, only the important ones are labelled
MAX_NODE_COLUMNS = 46
MAX_LABEL_COLUMNS = 34
MAX_LINES_PER_VALUE = 8

MARGIN = 24
NODE_CLEARANCE = 10  # on each side of a state
EDGE_CLEARANCE = 4  # on each side of an edge
LABEL_OFFSET = 5  # between an edge and its label
LABEL_BAND_HEIGHT = SMALL_LINE_HEIGHT + 8
MIN_GAP = 22  # between two bands; a gap is higher if edges run far sideways in it
MAX_GAP = 120
SWEEPS = 12  # passes over the bands, alternately down and up, to order slots and to place them

Point = tuple[float, float]


@dataclass(eq=False)
class Slot:
    """A part of a band, which reaches `left` and `right` pixels from its axis at `x`."""

    band: int
    left: float = EDGE_CLEARANCE
    right: float = EDGE_CLEARANCE
    x: float = 0.0
    neighbours: dict[Slot, None] = field(default_factory=dict, repr=False)
    """The slots in the adjacent bands to which an edge leads from here, or from which one comes."""


@dataclass
class Box:
    """The rectangle of a state."""

    lines: list[str]
    width: float
    height: float
    layer: int = 0
    x: float = 0.0
    """The horizontal position of its centre."""
    y: float = 0.0
    """The vertical position of its top."""


@dataclass
class Route:
    """The course of an edge between two different states."""

    edge: GraphEdge
    label: str
    slots: list[Slot] = field(default_factory=list)
    """The slots between the source and the target. The first holds the label, if there is one."""
    start: Point = (0, 0)
    curves: list[tuple[Point, Point, Point]] = field(default_factory=list)
    """Cubic Bézier curves: two control points and the end of each."""
    label_at: Point | None = None
    """The left end of the label, halfway up its height."""

    @property
    def label_width(self) -> float:
        return display_width(self.label) * SMALL_CHAR_WIDTH

    @property
    def end(self) -> Point:
        return self.curves[-1][-1] if self.curves else self.start

    def extend(self, x: float, y: float) -> None:
        """Continues to a point, leaving and arriving vertically."""
        from_x, from_y = self.end
        middle = (from_y + y) / 2
        if (x, y) != self.end:
            self.curves.append(((from_x, middle), (x, middle), (x, y)))

    def turn(self, x: float, depth: float) -> None:
        """Continues with a U-turn that ends at `x` and the same height.

        depth: how far below that height its control points lie.
        """
        from_x, y = self.end
        self.curves.append(((from_x, y + depth), (x, y + depth), (x, y)))


class GraphLayout:
    """The positions of states, edges and labels. Raises UsageError if there are too many states."""

    def __init__(self, drawing: GraphDrawing) -> None:
        if len(drawing.nodes) > MAX_NODES:
            raise UsageError(
                f"{drawing.name} has {len(drawing.nodes):,} states to draw; "
                f"the limit is {MAX_NODES}",
                "use a smaller instance (-i) or smaller sizes (-D), or --to dot for Graphviz",
            )
        self.drawing = drawing
        self.boxes = [_make_box(node_lines(node)) for node in drawing.nodes]
        self.bands: list[list[Slot]] = [[] for _ in range(2 * self._assign_layers())]
        self.node_slots = []
        for box in self.boxes:
            reach = box.width / 2 + NODE_CLEARANCE
            self.node_slots.append(self._add_slot(Slot(2 * box.layer, reach, reach)))
        self.routes = self._make_routes()
        self._reserve_slots()

        self._order_bands()
        self.width = self._place_horizontally()
        self.tops, self.bottoms = self._place_vertically()
        self.height = max(self.bottoms, default=0) + MARGIN
        for box, slot in zip(self.boxes, self.node_slots, strict=True):
            box.x = slot.x
            box.y = self.tops[slot.band]
        for route in self.routes:
            self._trace_route(route)

    # ── layers and slots ──

    def _assign_layers(self) -> int:
        """Sets the layer of each box by breadth-first search, and returns the number of layers."""
        successors: list[list[int]] = [[] for _ in self.boxes]
        for edge in self.drawing.edges:
            successors[edge.source].append(edge.target)
        distance = {n: 0 for n, node in enumerate(self.drawing.nodes) if node.initial}
        queue = deque(distance)
        while queue:
            source = queue.popleft()
            self.boxes[source].layer = distance[source]
            for target in successors[source]:
                if target not in distance:
                    distance[target] = distance[source] + 1
                    queue.append(target)
        return max(distance.values(), default=-1) + 1

    def descent(self, edge: GraphEdge) -> int:
        """How many layers an edge leads down: 1, 0, or a negative number for a back edge."""
        return self.boxes[edge.target].layer - self.boxes[edge.source].layer

    def _make_routes(self) -> list[Route]:
        """Returns a route, still without slots, for each edge that is no self-loop.

        All edges get a label if they are few. Otherwise all but the back edges do, if those are
        few. A highlighted edge, such as a violation, always has one.
        """
        edges = [edge for edge in self.drawing.edges if edge.source != edge.target]
        label_all = len(edges) <= MAX_LABELS
        label_forward = sum(self.descent(edge) >= 0 for edge in edges) <= MAX_LABELS
        routes = []
        for edge in edges:
            is_forward = self.descent(edge) >= 0
            has_label = label_all or (label_forward and is_forward) or edge.is_highlighted
            routes.append(Route(edge, _short_label(edge) if has_label else ""))
        return routes

    def _add_slot(self, slot: Slot) -> Slot:
        self.bands[slot.band].append(slot)
        return slot

    def _reserve_slots(self) -> None:
        """Gives each route a slot in every band that it passes."""
        shared: dict[tuple[int, int], Slot] = {}  # by band and target
        for route in self.routes:
            edge = route.edge
            source = self.node_slots[edge.source]
            target = self.node_slots[edge.target]
            # A back edge climbs through all bands between its ends. Any other needs only the label
            # band below its source.
            if self.descent(edge) < 0:
                bands = list(range(source.band - 1, target.band, -1))
            elif self.descent(edge) > 0 or route.label:
                bands = [source.band + 1]
            else:
                continue  # a U-turn in the gap below the two states
            if route.label:
                # The label stands to the right of its edge, so the slot is wide on that side.
                right = route.label_width + 2 * LABEL_OFFSET + EDGE_CLEARANCE
                route.slots.append(self._add_slot(Slot(bands.pop(0), right=right)))
            for band in bands:
                if (band, edge.target) not in shared:
                    shared[band, edge.target] = self._add_slot(Slot(band))
                route.slots.append(shared[band, edge.target])
            for a, b in pairwise([source, *route.slots, target]):
                a.neighbours[b] = None
                b.neighbours[a] = None

    # ── positions ──

    def _order_bands(self) -> None:
        """Sorts each band by the barycentres of its neighbours, to reduce crossings."""
        # A position is a fraction of the band's length, so that long and short bands compare.
        position = {slot: i / len(band) for band in self.bands for i, slot in enumerate(band)}
        for sweep in range(SWEEPS):
            direction = 1 if sweep % 2 == 0 else -1
            for band in self.bands[::direction]:
                for slot in band:
                    earlier = [n for n in slot.neighbours if n.band == slot.band - direction]
                    if earlier:
                        position[slot] = _mean([position[n] for n in earlier])
                band.sort(key=position.__getitem__)
                position.update((slot, (i + 0.5) / len(band)) for i, slot in enumerate(band))

    def _place_horizontally(self) -> float:
        """Moves slots towards their neighbours, and returns the total width."""
        for band in self.bands:
            _pack(band, [0.0] * len(band))
        for sweep in range(SWEEPS):
            direction = 1 if sweep % 2 == 0 else -1
            for band in self.bands[::direction]:
                _pack(band, [_mean([n.x for n in slot.neighbours or [slot]]) for slot in band])
        slots = [slot for band in self.bands for slot in band]
        shift = MARGIN - min((slot.x - slot.left for slot in slots), default=0.0)
        for slot in slots:
            slot.x += shift
        return max((slot.x + slot.right for slot in slots), default=100.0) + MARGIN

    def _place_vertically(self) -> tuple[list[float], list[float]]:
        """Returns the top and the bottom of each band."""
        heights = [0.0] * len(self.bands)
        for box in self.boxes:
            heights[2 * box.layer] = max(heights[2 * box.layer], box.height)
        sideways = [0.0] * len(self.bands)  # how far an edge runs sideways below each band
        for route in self.routes:
            if route.label:
                heights[route.slots[0].band] = LABEL_BAND_HEIGHT
            source = self.node_slots[route.edge.source]
            target = self.node_slots[route.edge.target]
            for a, b in pairwise([source, *route.slots, target]):
                upper = min(a.band, b.band)
                sideways[upper] = max(sideways[upper], abs(a.x - b.x))
        tops = []
        bottoms = []
        y = float(MARGIN)
        for height, distance in zip(heights, sideways, strict=True):
            tops.append(y)
            bottoms.append(y + height)
            y += height + min(MIN_GAP + distance / 8, MAX_GAP)
        return tops, bottoms

    # ── edges ──

    def _trace_route(self, route: Route) -> None:
        """Computes the curves of a route and the position of its label.

        An edge takes one of three courses:

        - down: from the middle of the source's bottom, through one slot, to that of the target's
          top;
        - back: from the source's top, up through its slots, to the target's bottom;
        - within a layer: from the middle of the source's bottom, in a U-turn, to the target's
          bottom.

        Where an edge runs upwards, it touches a box a quarter of the width to the right of the
        middle.
        """
        source = self.boxes[route.edge.source]
        target = self.boxes[route.edge.target]
        descent = self.descent(route.edge)
        if route.label:
            slot = route.slots[0]
            route.label_at = (slot.x + LABEL_OFFSET, self.tops[slot.band] + SMALL_LINE_HEIGHT / 2)

        if descent < 0:
            route.start = (source.x + source.width / 4, source.y)
            for slot in route.slots:
                route.extend(slot.x, self.bottoms[slot.band])
                route.extend(slot.x, self.tops[slot.band])
        else:
            route.start = (source.x, source.y + source.height)
            route.extend(source.x, self.bottoms[2 * source.layer])
        if descent > 0:
            (slot,) = route.slots
            route.extend(slot.x, self.tops[slot.band])
            route.extend(slot.x, self.bottoms[slot.band])
            route.extend(target.x, target.y)
            return

        arrival_x = target.x + target.width / 4
        if descent == 0:
            self._turn_back(route, 2 * source.layer, arrival_x)
        route.extend(arrival_x, self.bottoms[2 * target.layer])
        route.extend(arrival_x, target.y + target.height)

    def _turn_back(self, route: Route, band: int, arrival_x: float) -> None:
        """Adds the U-turn of an edge within one layer. If it has a label, it runs around it."""
        if not route.slots:
            route.turn(arrival_x, self.tops[band + 1] - self.bottoms[band])
            return
        (slot,) = route.slots
        down_x = slot.x
        up_x = slot.x + slot.right - EDGE_CLEARANCE
        if arrival_x < route.start[0]:
            down_x, up_x = up_x, down_x
        top = self.tops[slot.band]
        route.extend(down_x, top)
        route.extend(down_x, top + SMALL_LINE_HEIGHT)
        route.turn(up_x, LABEL_BAND_HEIGHT - SMALL_LINE_HEIGHT)
        route.extend(up_x, top)


def _make_box(lines: Sequence[str]) -> Box:
    shown: list[str] = []
    for line in lines or ["(no variables)"]:
        text = truncate(line, MAX_NODE_COLUMNS * MAX_LINES_PER_VALUE)
        for pieces in wrap_pieces([("", text)], MAX_NODE_COLUMNS)[:MAX_LINES_PER_VALUE]:
            shown.append("".join(part for _, part in pieces))
    width = max(map(display_width, shown)) * SMALL_CHAR_WIDTH + 16
    return Box(shown, width, len(shown) * SMALL_LINE_HEIGHT + 10)


def _short_label(edge: GraphEdge) -> str:
    """The first step of an edge without the sender of its message, and how many more there are."""
    first, *others = edge.lines
    label = truncate_middle(first.partition(" from ")[0], MAX_LABEL_COLUMNS)
    return f"{label} +{len(others)}" if others else label


def _mean(numbers: Sequence[float]) -> float:
    return sum(numbers) / len(numbers)


def _pack(band: list[Slot], wanted: list[float]) -> None:
    """Places slots as near to `wanted` as their order and widths allow.

    This is isotonic regression by pooling adjacent violators: slots that would overlap move as one
    block, which minimises the sum of the squared distances.
    """
    if not band:
        return
    # An offset is where a slot would be if all were packed tightly from 0, and its *shift* is how
    # far right of that it lies. Slots do not overlap exactly if the shifts never decrease.
    offsets = [0.0, *accumulate(a.right + b.left for a, b in pairwise(band))]
    blocks: list[tuple[float, int]] = []  # the mean shift of each block, and its number of slots
    for x, offset in zip(wanted, offsets, strict=True):
        shift = x - offset
        size = 1
        while blocks and blocks[-1][0] > shift:
            other_shift, other_size = blocks.pop()
            shift = (other_shift * other_size + shift * size) / (other_size + size)
            size += other_size
        blocks.append((shift, size))
    shifts = [shift for shift, size in blocks for _ in range(size)]
    for slot, shift, offset in zip(band, shifts, offsets, strict=True):
        slot.x = shift + offset
