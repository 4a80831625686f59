"""The operators of the TLA+ community modules SVG and GraphViz, with which specs draw states.

An SVG element is a record with its name, attributes, children and text. `define` registers a
function as an operator of the evaluator (registry.py). `context.note_string` gives each new string
its place in TLC's order, which is that of first appearance.
"""

from __future__ import annotations

import math

from spectrace.core.tla.semantics.context import Context
from spectrace.core.tla.semantics.library.files import io_result, pad_with_zeros, write_file
from spectrace.core.tla.semantics.library.registry import Operator, define, refuse
from spectrace.core.tla.semantics.library.tlc import to_string
from spectrace.core.tla.semantics.operands import as_mapping, as_number, as_string, wrong_operand
from spectrace.core.tla.semantics.operators import apply, domain
from spectrace.core.tla.semantics.printing import show
from spectrace.core.tla.semantics.values import Function, Value, make_function

refuse("SVG!NodesOfDirectedMultiGraph", "it needs a Java library; NodeOfRingNetwork does not")


@define("SVG!SVGElem")
def element(name: Value, attributes: Value, children: Value, text: Value) -> Value:
    return Function(name=name, attrs=attributes, children=children, innerText=text)


def _shape(
    context: Context, name: str, numbers: dict[str, Value], attributes: Value, text: Value = ""
) -> Value:
    own = {key: to_string(context, number) for key, number in numbers.items()}
    return element(name, make_function(as_mapping(attributes) | own), (), text)


define("SVG!Group")(lambda children, attributes: element("g", attributes, children, ""))
define("SVG!Svg")(lambda children, attributes: element("svg", attributes, children, ""))


@define("SVG!Line")
def line(context: Context, x1: Value, y1: Value, x2: Value, y2: Value, attributes: Value) -> Value:
    return _shape(context, "line", {"x1": x1, "y1": y1, "x2": x2, "y2": y2}, attributes)


@define("SVG!Circle")
def circle(context: Context, x: Value, y: Value, radius: Value, attributes: Value) -> Value:
    return _shape(context, "circle", {"cx": x, "cy": y, "r": radius}, attributes)


@define("SVG!Rect")
def rectangle(
    context: Context, x: Value, y: Value, width: Value, height: Value, attributes: Value
) -> Value:
    return _shape(context, "rect", {"x": x, "y": y, "width": width, "height": height}, attributes)


@define("SVG!Text")
def label(context: Context, x: Value, y: Value, text: Value, attributes: Value) -> Value:
    return _shape(context, "text", {"x": x, "y": y}, attributes, text)


@define("SVG!Image")
def image(
    context: Context, x: Value, y: Value, width: Value, height: Value, link: Value, more: Value
) -> Value:
    attributes = Function(as_mapping(more) | {"xlink:href": link})
    return _shape(context, "image", {"x": x, "y": y, "width": width, "height": height}, attributes)


@define("SVG!SVGDoc")
def document(
    context: Context, child: Value, x: Value, y: Value, width: Value, height: Value, more: Value
) -> Value:
    own = {
        "xmlns:xlink": "http://www.w3.org/1999/xlink",
        "xmlns": "http://www.w3.org/2000/svg",
        "viewBox": context.note_string(" ".join(map(show, (x, y, width, height)))),
    }
    return element("svg", Function(as_mapping(more) | own), (child,), "")


def _markup(context: Context, node: Value) -> str:
    name = as_string(apply(node, "name"))
    attributes = apply(node, "attrs")
    children = apply(node, "children")
    opening = "".join(
        f" {as_string(key).replace('_', '-')}='{as_string(apply(attributes, key))}'"
        for key in context.elements(domain(attributes))
    )
    text = as_string(apply(node, "innerText")).replace("<<", "&lt;&lt;").replace(">>", "&gt;&gt;")
    inner = [_markup(context, apply(children, key)) for key in context.elements(domain(children))]
    return f"<{name}{opening}>{text}{''.join(inner)}</{name}>"


define("SVG!SVGElemToString")(lambda context, node: context.note_string(_markup(context, node)))


@define("SVG!SVGSerialize")
def write_frame(context: Context, node: Value, prefix: Value, number: Value) -> Value:
    path = f"{as_string(prefix)}{pad_with_zeros(context, number, 3)}.svg"
    write_file(context, path, _markup(context, node))
    return io_result(0)


def _divisor(number: Value) -> int:
    if as_number(number) == 0:
        raise wrong_operand("a divisor", number)
    return as_number(number)


@define("SVG!NodeOfRingNetwork")
def point_on_circle(x: Value, y: Value, radius: Value, index: Value, count: Value) -> Value:
    angle = 2 * math.pi / _divisor(count) * as_number(index)
    return Function(
        x=int(as_number(x) + as_number(radius) * math.cos(angle)),
        y=int(as_number(y) + as_number(radius) * math.sin(angle)),
    )


@define("SVG!PointOnLine")
def point_on_line(start: Value, end: Value, parts: Value) -> Value:
    point = Function()
    for axis in ("x", "y"):
        origin = as_number(apply(start, axis))
        point[axis] = int(origin + (as_number(apply(end, axis)) - origin) / _divisor(parts))
    return point


@define("GraphViz!DotDiGraph")
def to_dot(context: Context, graph: Value, node_label: Operator, edge_label: Operator) -> str:
    numbers: dict[Value, int] = {}
    lines = []
    for node in context.elements(apply(graph, "node")):
        numbers[node] = len(numbers)
        lines.append(f"{numbers[node]}[label={show(node_label(node), context.order)}];")
    for edge in context.elements(apply(graph, "edge")):
        source, target = (numbers.setdefault(apply(edge, end), len(numbers)) for end in (1, 2))
        lines.append(f"{source}->{target}[label={show(edge_label(edge), context.order)}];")
    return context.note_string(f"digraph MyGraph {{{''.join(lines)}}}")
