"""Draws programs that use dictionaries, runs them in CPython, and writes them as specs.

A program is a few steps, each of one statement. Its spec takes them in order, and its
invariant lists the variables that CPython has after each. Only the last step may raise an error.
"""

from __future__ import annotations

import re
from copy import deepcopy
from dataclasses import dataclass
from random import Random
from textwrap import indent

# Each variable with its type and initial value. `a` and `b` are two of three nodes.
VARIABLES = {
    "n": ("int", "1"),
    "d": ("dict[int, int]", "{1: 2, 100: 2}"),
    "o": ("map 0..2 -> int?", "{0: none}"),
    "votes": ("map Node -> bool", "{}"),
    "rows": ("dict[Node, Row]", "{a: Row(0, none)}"),
    "nested": ("dict[Node, dict[0..2, 0..2]]", "{b: {}}"),
    "groups": ("dict[0..2, set[Node]]", "{}"),
    "logs": ("dict[Node, seq[0..2]]", "{a: [1]}"),
    "pairs": ("dict[(Node, int), 0..2]", "dict()"),
    "total": ("map 0..2 -> int", "{k: k for k in range(3)}"),
}
# `<kind>` stands for another choice. Within a statement, each `<Kind>` is the same.
CHOICES = {
    "node": "a; b",
    "small": "0; 1; 2; n % 3",
    "key": "0; 1; 100; -1; n; <small> + 1",
    "int": """0; 2; n; n + 1; d[<key>]; d.get(<key>, <int>); len(d); len(o); len(votes.keys());
        len(d.values()); sum(d.values()); sum(v * k for k, v in d.items() if k < 9) % 50;
        max(d) % 7; min(d.values()); rows[<node>].count; nested[<node>][<small>];
        nested.get(<node>, {}).get(<small>, 3); len(groups.get(<small>, {<node>}));
        len(logs[<node>]); pairs.get((<node>, <key>), 5); total.get(<key>, 9); sum(total.values());
        len(total); (1 if <bool> else 0); len(<dict>); sum(k % 3 for k in <dict>);
        max(d.values(), key = lambda v: -v); sum(1 for v in o.values() if v == none)""",
    "bool": """true; <key> in d; <key> not in d.keys(); <key> in o; <node> in votes;
        o.get(<small>) == none; o[<small>] == none; none in o.values(); <int> in d.values();
        (<key>, <int>) in d.items(); all(votes.values()); any(votes[x] for x in votes);
        d == <dict>; votes != {}; (not votes); (not nested[<node>]); votes.get(<node>, false);
        (<node>, <key>) in pairs; nested == {b: {}}; d.keys() == {1, 100}; total == <dict>;
        all(r.count < 2 for r in rows.values()); {0: 0, 1: 1, 2: 2} == total""",
    "dict": """{<key>: <int>}; {<key>: <int>, <key>: <int>}; {1: 2, 100: 2,}; d.copy(); dict(d);
        {k: v + 1 for k, v in d.items() if k != <key>}; {k + 1: d[k] for k in d};
        {k: k for k in range(n % 3)}; {x % 2: x for x in [<small>, 2, <small>]};
        dict([(<key>, 1), (<key>, 2)]); (d | <dict>); dict(total); dict(d.items())""",
    "statement": """n := <int>; n := <int>; n := 1 if <bool> else 2; n := 3 if <bool> else 0;
        d[<key>] := <int>; d[<key>] += 1; d := <dict>; d := {}; del d[<key>]; d.clear();
        d.update(<dict>); n := d.pop(<key>); n := d.pop(<key>, <int>); d.pop(<key>, none);
        n := d.setdefault(<key>, <int>); d[<Key>] := d.get(<Key>, 0) + 1;
        n := sorted(d.values())[-1]; n := sorted(d)[0];
        o[<small>] := none; o[<small>] := <int>; del o[<small>]; o.setdefault(<small>);
        o[<small>] := d.get(<key>); o[<small>] := o.pop(<small>, 4);
        votes[<node>] := <bool>; votes.pop(<node>, false); votes := {x: true for x in Node};
        votes := {x: r.count > 0 for x, r in rows.items()};
        rows[<node>] := Row(<int>, <node>); rows[<node>].count += 1; rows[<node>].owner := <node>;
        nested[<node>] := {}; nested[<node>][<small>] := <small>; del nested[<node>][<small>];
        nested := {x: {} for x in Node}; nested := {a: {}, b: {<small>: 1}};
        nested.setdefault(<node>, {}).update({<small>: 2});
        groups[<small>] := {<node>}; groups[<small>].add(<node>);
        groups.setdefault(<small>, {a}).add(<node>);
        logs.setdefault(<node>, []).append(<small>); n := logs[<node>].pop();
        logs[<node>][-1] := <small>; pairs[(<node>, <key>)] := <small>; del pairs[(<node>, <key>)];
        for k in d:d[k] += 1; for k, v in d.items():d[k] := v + k % 2;
        for v in d.values():n += v % 3; for k in d.copy():if d[k] > <small>::del d[k];
        for k, v in d.copy().items():if v != 2::d.pop(k);
        for x in Node:votes.setdefault(x, false); for x in rows:rows[x].count += 1;
        for x, r in rows.items():votes[x] := r.count > 0; for k in sorted(d):n := (2 * n + k) % 9;
        for x in nested:for k in nested[x]::nested[x][k] := 1; for k in range(2):d[k] := n;
        for k, v in total.items():o[k] := v; if d:del d[min(d)];
        for r in rows.values():r.count += 2; for x, v in logs.items():v.append(<small>);
        for k in list(d):del d[k]; d |= <dict>; d := dict((k + 1, v) for k, v in d.items())""",
}
OPTIONS = {kind: re.split(r";\s+", text) for kind, text in CHOICES.items()}


@dataclass
class Row:
    count: int
    owner: Node | None


@dataclass(frozen=True)
class Node:
    name: str


NODES = [Node("a"), Node("b"), Node("third")]
NAMES = {"none": None, "true": True, "false": False, "Row": Row, "Node": NODES}


@dataclass
class Program:
    steps: list[str]
    states: list[dict]  # initially, and after each step that raises no error

    @property
    def fails(self) -> bool:
        return len(self.states) == len(self.steps)


def fill(rng: Random, kind: str, same: dict[str, str], depth: int = 0) -> str:
    def choose(hole: re.Match[str]) -> str:
        text = fill(rng, hole[1].lower(), same, depth + 1)
        return text if hole[1].islower() else same.setdefault(hole[1], text)

    options = OPTIONS[kind]
    if depth > 2:
        options = [x for x in options if "<" not in x]
    # A name must not hide another, so each depth has its own.
    text = re.sub(r"\b([kvxr])\b", rf"\g<1>{depth}", rng.choice(options))
    return re.sub(r"<(\w+)>", choose, text)


def draw_statement(rng: Random) -> str:
    """In the choices, each colon directly before a word begins a line, and indents it."""
    return re.sub(r":+(?=\w)", lambda x: "\n" + "    " * len(x[0]), fill(rng, "statement", {}))


def run_in_python(code: str, before: dict) -> dict | None:
    """The variables after some statements; None if they raise an error."""
    names = NAMES | {"a": NODES[0], "b": NODES[1]} | deepcopy(before)
    try:
        exec(re.sub(r"(?m)^( *(?:if|for) .*)", r"\1:", code).replace(":=", "="), names)
    except LookupError, ValueError:
        return None
    return {name: names[name] for name in VARIABLES}


def draw_program(seed: int, length: int = 6) -> Program:
    rng = Random(seed)
    start = "\n".join(f"{name} := {value}" for name, (_, value) in VARIABLES.items())
    program = Program([], [run_in_python(start, {})])
    while len(program.steps) < length:
        step = draw_statement(rng)
        after = run_in_python(step, program.states[-1])
        if (after is None) == (seed % 3 == 0 and len(program.steps) == length - 1):
            program.steps.append(step)
            program.states += [after] if after else []
    return program


def write_value(value: object) -> str:
    match value:
        case {} if NODES[2] in value:  # it has no name, and a proof has any number of such nodes
            named = write_value({k: v for k, v in value.items() if k != NODES[2]})
            rest = f"{{y: {write_value(value[NODES[2]])} for y in Node if y != a and y != b}}"
            return f"({rest} | {named})"
        case dict():
            return (
                f"{{{', '.join(f'{write_value(k)}: {write_value(v)}' for k, v in value.items())}}}"
            )
        case set() | list() | tuple():
            start, end = {set: "{}", list: "[]", tuple: "()"}[type(value)]
            items = list(map(write_value, value))
            return start + ", ".join(sorted(items) if isinstance(value, set) else items) + end
        case Row():
            return f"Row({value.count}, {write_value(value.owner)})"
        case Node():
            return value.name
    return str(value).lower()


def write_spec(program: Program) -> str:
    """Declares only the variables that the steps use, which keeps the checks quick."""
    used = [name for name in VARIABLES if re.search(rf"\b{name}\b", " ".join(program.steps))]
    lines = [
        "protocol drawn\nsort Node\nparam a: Node\nparam b: Node",
        "record Row(count: int, owner: Node?)\nsingle process P",
        f"    var at: 0..{len(program.steps)} = 0",
        *(f"    var {name}: {' = '.join(VARIABLES[name])}" for name in used),
    ]
    for i, step in enumerate(program.steps):
        body = f"require at == {i}\nat += 1\n{step}"
        lines += [f"    action Step{i}", indent(body, " " * 8)]
    for i, state in enumerate(program.states):
        same = " and ".join(f"{name} == {write_value(state[name])}" for name in used)
        lines.append(f"invariant After{i}: at == {i} implies {same}")
    lines += [f"terminal: at == {len(program.steps)}", "instance three: Node = 3\n"]
    return "\n".join(lines)
