"""Parses types, expressions and statements by recursive descent.

A node is a tuple that begins with its kind: `x + 1` is
`("operator", "+", ("name", "x"), ("literal", 1))`.
"""

from __future__ import annotations

from collections.abc import Iterator
from itertools import accumulate
from typing import NamedTuple

from oracle.lines import Line

Node = tuple
LEVELS = ["implies", "or", "and", "== != < <= > >= in not subset", "..", "+ - |", "&", "* // %"]
PRECEDENCE = {sign: level for level, signs in enumerate(LEVELS) for sign in signs.split()}
INFIX = {*PRECEDENCE, "if", "else", "for", "with", "where", "to", "from", "leads_to"}
LITERALS = {"true": True, "false": False, "none": None}
TRUE = ("literal", True)


class Field(NamedTuple):
    """A field or a parameter. Those of a handler have no type."""

    name: str
    type: Node | None


class Generator(NamedTuple):
    """`for names in domain if condition`, or a binder of a quantifier."""

    names: list[str]
    domain: Node
    condition: Node | None = None


class Fairness(NamedTuple):
    strong: bool
    joint: bool


class Header(NamedTuple):
    """The first line of an action or a handler."""

    name: str
    is_handler: bool
    fields: list[Field]
    sender: str | None
    fairness: Fairness | None


def walk(tree: object) -> Iterator[Node]:
    """All nodes of a tree, or of a list of trees."""
    if type(tree) is tuple and isinstance(tree[0], str):
        yield tree
    if isinstance(tree, tuple | list):
        for part in tree:
            yield from walk(part)


def contains(tree: object, *kinds: str) -> bool:
    return any(node[0] in kinds for node in walk(tree))


# Types


def read_type(line: Line) -> Node:
    t = _read_plain_type(line)
    return ("option", t) if line.accept("?") else t


def _read_plain_type(line: Line) -> Node:
    if line.accept("map"):
        return ("map_of", read_type(line), line.after("->", read_type))
    if line.accept("("):
        parts = line.read_list(read_type, ")")
        return parts[0] if len(parts) == 1 else ("tuple_of", parts)
    if line.peek(1) == "[":
        kind = line.next()
        item = line.after("[", read_type)
        capacity = line.after(",", read_expression)
        line.expect("]")
        return ("collection", kind, item, capacity)
    first = _read_binary(line, PRECEDENCE["+"])
    if line.accept(".."):
        return ("range", first, _read_binary(line, PRECEDENCE["+"]))
    t = ("named", first)
    while line.accept("or"):
        t = ("union", t, ("named", read_postfix(line)))
    return t


def read_fields(line: Line) -> list[Field]:
    if not line.accept("("):
        return []
    return line.read_list(lambda _: Field(line.next(), line.after(":", read_type)), ")")


# Expressions


def read_formula(line: Line) -> Node:
    e = read_expression(line)
    if line.accept("leads_to"):
        return ("always", ("implies", e, ("eventually", read_expression(line))))
    return e


def read_expression(line: Line) -> Node:
    e = _read_binary(line)
    if line.accept("if"):
        return ("conditional", _read_binary(line), e, line.after("else", read_expression))
    return e


def _read_binary(line: Line, loosest: int = 0) -> Node:
    left = _read_operand(line)
    while PRECEDENCE.get(line.peek(), -1) >= loosest:
        sign = line.next()
        if sign == "not":
            line.expect("in")
        # Only `implies` groups to the right.
        right = _read_binary(line, PRECEDENCE[sign] + (sign != "implies"))
        if sign == "not":
            left = ("not_in", left, right)
        elif sign in ("implies", "or", "and", "in"):
            left = (sign, left, right)
        else:
            left = ("operator", sign, left, right)
    return left


def _read_operand(line: Line) -> Node:
    if line.accept("not"):
        return ("not", _read_binary(line, PRECEDENCE["=="]))
    if line.accept("-"):
        return ("negative", _read_operand(line))
    if word := line.accept("forall", "exists"):
        generators = [each for group in line.read_list(_read_binder) for each in group]
        line.expect(".")
        return (word, generators, read_formula(line) if word == "forall" else read_expression(line))
    if line.accept("let"):
        name = _read_pattern(line)
        return ("local", name, line.after("=", read_expression), line.after(".", read_expression))
    if line.peek(2) in (",", ":") and line.peek(1).isidentifier() and line.accept("lambda"):
        return ("lambda", line.read_list(Line.next), line.after(":", read_expression))
    if line.tokens[0] == "liveness" and (word := line.accept("always", "eventually")):
        return (word, read_expression(line))
    if line.peek() == "enabled" and line.peek(1).isidentifier() and line.peek(1) not in INFIX:
        return (line.next(), line.next(), read_arguments(line))
    e = read_postfix(line)
    return ("with", e, _read_updates(line)) if line.accept("with") else e


def _read_pattern(line: Line) -> str | list:
    """A name, or a list of patterns."""

    def read_part(_: Line) -> str | list:
        if not line.accept("("):
            return line.next()
        inner = _read_pattern(line)
        line.expect(")")
        return inner

    parts = line.read_list(read_part)
    return parts[0] if len(parts) == 1 else parts


def _read_bare_tuple(line: Line, read=read_expression) -> Node:
    items = line.read_list(read)
    return items[0] if len(items) == 1 else ("tuple", items)


def _read_updates(line: Line) -> list[tuple[Node, Node]]:
    updates = [_read_update(line)]
    while line.peek() == "," and _is_update(line.tokens[line.position + 1 :]):
        updates.append(line.after(",", _read_update))
    return updates


def _is_update(tokens: list[str]) -> bool:
    """Does `=` follow the first name, or the first pair of square brackets?"""
    depths = accumulate((token == "[") - (token == "]") for token in tokens)
    end = next((position for position, depth in enumerate(depths) if depth <= 0), 0)
    return tokens[end + 1 : end + 2] == ["="]


def _read_update(line: Line) -> tuple[Node, Node]:
    if line.accept("["):
        (key,) = line.read_list(read_expression, "]")
    else:
        key = ("literal", line.next())
    return key, line.after("=", read_expression)


def _read_binder(line: Line) -> list[Generator]:
    unpacks = line.accept("(")
    names = line.read_list(Line.next, ")" if unpacks else "")
    domain = ("type", read_type(line)) if line.next() == ":" else _read_binary(line)
    return [Generator(names, domain)] if unpacks else [Generator([name], domain) for name in names]


def read_postfix(line: Line) -> Node:
    e = _read_atom(line)
    while True:
        token = line.peek()
        if token.startswith(".") and token[1:].isidentifier():
            e = ("field", e, line.next()[1:])
        elif token == "(":
            e = ("call", e, read_arguments(line))
        elif line.accept("'"):
            e = ("prime", e)
        elif line.accept("["):
            e = _read_subscript(line, e)
            line.expect("]")
        else:
            return e


def _read_subscript(line: Line, base: Node) -> Node:
    low = ("literal", 0) if line.peek() == ":" else read_expression(line)
    if not line.accept(":"):
        return ("index", base, low)
    return ("slice", base, low, None if line.peek() == "]" else read_expression(line))


def _read_atom(line: Line) -> Node:
    match token := line.next():
        case "(":
            items = line.read_list(read_formula, ")")
            return ("brackets", items[0]) if len(items) == 1 else ("tuple", items)
        case "[":
            return ("sequence", *_read_elements(line, "]"))
        case "{":
            items, generators = _read_elements(line, "}")
            return ("map" if items and items[0][0] == "entry" else "set", items, generators)
        case "sent":
            head = ("sent", line.next(), read_arguments(line))
            return (*head, line.after("to", read_postfix), line.after("from", read_postfix))
    if token in LITERALS:
        return ("literal", LITERALS[token])
    return ("literal", int(token)) if token.isdigit() else ("name", token)


def read_arguments(line: Line) -> list[Node]:
    if not line.accept("("):
        return []
    items, generators = _read_elements(line, ")")
    return [("generated", items, generators)] if generators else items


def _read_elements(line: Line, closing: str) -> tuple[list[Node], list[Generator]]:
    items = []
    while line.peek() not in (closing, "for"):
        items.append(_read_element(line))
        line.accept(",")
    generators = []
    while line.accept("for"):
        names = line.read_list(Line.next, ")" if line.accept("(") else "")
        domain = line.after("in", _read_binary)
        generators.append(Generator(names, domain, line.after("if", read_expression)))
    line.expect(closing)
    return items, generators


def _read_element(line: Line) -> Node:
    if line.peek(1) == "=":
        return ("keyword", line.next(), line.after("=", read_expression))
    e = read_expression(line)
    return ("entry", e, read_expression(line)) if line.accept(":") else e


# Statements, and the stages of `steps`


def read_fairness(line: Line) -> Fairness | None:
    if not line.peek(1).isidentifier():
        return None
    joint = bool(line.accept("jointly"))
    strong = bool(line.accept("strongly"))
    return Fairness(strong, joint) if line.accept("fair") else None


def read_block(lines: list[Line]) -> list[Node]:
    block = []
    for line in lines:
        if word := line.accept("if", "elif", "else", "either", "or"):
            if word in ("if", "either"):
                block.append((word, []))
            _, branches = block[-1]
            condition = read_expression(line) if line.peek() else TRUE
            branches.append((condition, read_block(line.block)))
        elif line.accept("choose"):
            block += line.read_list(_read_choice)
            if line.accept("where"):
                block.append(("require", read_expression(line)))
        else:
            block.append(read_statement(line))
    return block


def _read_choice(line: Line) -> Node:
    return ("choose", line.next(), line.after("in", read_expression))


def read_statement(line: Line) -> Node:
    fairness = read_fairness(line)
    if word := line.accept("action", "on"):
        name = line.next()
        fields = read_fields(line)
        header = Header(name, word == "on", fields, line.after("from", Line.next), fairness)
        return ("action", header, read_block(line.block))
    if line.accept("await"):
        header = Header("Await", False, [], None, None)
        return ("action", header, [("require", read_expression(line))])
    if word := line.accept("require", "discard"):
        return (word, read_expression(line))
    if line.accept("while"):
        return ("while", read_expression(line), read_block(line.block))
    if line.accept("let"):
        return ("let", _read_pattern(line), line.after("=", _read_bare_tuple))
    if line.accept("for"):
        pattern = _read_pattern(line)
        return ("for", pattern, line.after("in", read_expression), read_block(line.block))
    if line.peek() == "close" and (not line.peek(1) or line.peek(1)[0].isalnum()):
        line.next()
        peer = read_expression(line) if line.peek() else None
        return ("close", peer, line.after("on", read_expression))
    if line.accept("send"):
        name, arguments, to = line.next(), read_arguments(line), line.after("to", read_expression)
        return ("send", name, arguments, to, line.after("on", read_expression))
    if word := not line.peek(1) and line.accept("pass", "break", "continue", "return"):
        return (word,)
    target = _read_bare_tuple(line, read_postfix)
    if not line.peek():
        return ("run", *target[1:])
    return ("assign", target, line.next(), _read_bare_tuple(line))
