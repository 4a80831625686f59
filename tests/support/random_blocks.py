"""Draws steps with methods, locals, loops and definitions, and runs them in CPython.

The text of a step is valid Python but for `let`. Its spec starts with several sequences, and its
invariant lists the variables that CPython has after the step.
"""

from __future__ import annotations

import re
from dataclasses import dataclass
from itertools import count
from random import Random
from textwrap import indent

from spectrace.core.base.source import Source
from spectrace.core.spec.language.load import read_text

INPUTS = [[], [0], [2, 1], [1, 1, 0], [2, 0, 1]]
VARIABLES = {"out": ("seq[int]", "[]"), "s": ("set[int]", "{1}"), "n": ("int", "0")}
VARIABLES["rows"] = ("seq[seq[int]]", "[[1], [2, 0]]")
DEFINITIONS = {
    "find": """def find(items: seq[int], x: int) -> int:
    for i, y in enumerate(items):
        if y == x: return i
    return -1""",
    "first": """def first(items: seq[int]):
    for y in items:
        if y > 0:
            return y""",
    "digits": """def digits(x: int) -> int:
    let total = 0
    while x > 0:
        total += x % 2
        x //= 2
    return total""",
    "covers": """def covers(items: set[int], x: int) -> bool:
    for y in items:
        if y > x:
            return False
    return True""",
    "spread": """def spread(items: set[int]):
    let total, rest, odd = 0, items.copy(), {1}
    for y in items:
        total += y
        if y % 2: odd.add(y)
        else: rest.remove(y)
    return (total, len(rest) + len(odd))""",
    "take": """def take(least: int) -> int:
    n += 1
    while q:
        let y = q.pop(0)
        if y >= least:
            return y
    return 0""",
}
# `<kind>` stands for another choice, `$kind` for a name of that type, and `…` for a block.
CHOICES = {
    "int": """0; 1; 2; $int; $int; $int % 3; len($seq); $seq[0]; $seq.count(<int>); $seq.index(1);
        find($seq, <int>); digits($int); (first($seq) or 0); spread($set)[0]; spread($set)[1]""",
    "index": "0; 1; -1; -2; $int % 3 - 1",
    "bool": """$int > 0; $int == <int>; $seq; <int> in $set; covers($set, <int>); $bool; not $bool;
        $set.issubset($seq); $set.isdisjoint(<set>); $set.issuperset({1})""",
    "seq": "[]; [<int>]; $seq.copy(); $seq[1:]; $seq + [<int>]; $seq; sorted($set)",
    "set": """{<int>}; $set.copy(); $set.union($seq); $set.difference({1}, {2}); $set;
        $set.intersection(<seq>); $set.symmetric_difference({0, 1})""",
    "statement": """$int = <int>; $int += <int>; $int = ($int * 2 + <int>) % 7; $int %= 3; $int *= 2;
        $int, n = <int>, <int>; $bool = True if <bool> else False; $seq = <seq>; $set = <set>;
        $seq.append(<int>); out.append(<int>); out.append($int); $seq.extend(<seq>);
        $seq.insert(<index>, <int>); $int = $seq.pop(); $int = $seq.pop(<index>); $seq.pop();
        $seq.remove(<int>); $seq.reverse(); $seq.sort(); $seq.sort(key=lambda z: -z); $seq.clear();
        del $seq[<index>]; del $seq[1:]; del $seq[:-1]; $seq[0] = <int>; $seq += [<int>];
        $seq.extend(z + 1 for z in q[:2]); $set.add(<int>); $set.discard(<int>); $set.remove(<int>);
        $set.update(<seq>); $set.update(z % 2 for z in q); $set |= <set>; $set &= <set>; $set.clear();
        $set.difference_update(<set>); $set.intersection_update(<set>, {0, 1});
        $set.symmetric_difference_update(<set>); rows[len(q) % 2].append(<int>);
        rows[0][0] = rows[1].pop(); rows[-1] = <seq>; $int = take(<int>); take(1);
        if <bool>: <jump>; if <bool>: <jump>""",
}
OPTIONS = {kind: re.split(r";\s+", text) for kind, text in CHOICES.items()}
# `#` is a new name, whose type precedes the text.
BLOCKS = [
    ("int", "let # = <int>\n…\n…\nout.append(#)"),
    ("int", "let # = 0\nfor #x in <seq>:\n    # += #x\n    …\nn += #"),
    ("seq", "let # = <seq>\n…\n…\nout = out + #"),
    ("seq", "let # = rows[len(q) % 2]\n…\nn += len(#)"),
    ("set", "let # = <set>\n…\nn += len(#)"),
    ("bool", "let # = False\n…\n…\nif #: n += 5"),
    ("", "if <bool>:\n    …"),
    ("", "if <bool>:\n    …\nelif <bool>:\n    …\nelse:\n    …"),
    ("int", "for # in <seq>:\n    …"),
    ("int", "for # in range(2):\n    …\n    …"),
    ("", "let # = 0\nwhile # < 3 and <bool>:\n    # += 1\n    …\nn += #"),
    ("", "let # = 0\nwhile True:\n    # += 1\n    if # > 2: break\n    …"),
    ("", "let # = None\nfor #x in $seq:\n    if # is None or #x < #: # = #x\nn = # or 0"),
    (
        "",
        "let #, #y = 0, True\nfor #x in $set:\n    # = max(#x, #)\n    #y = #y and #x > 0\nn = # + #y",
    ),
    ("", "let # = False\nfor #x in $set:\n    if #x > <int>: # = True\nif #:\n    …"),
    ("", "for #x in $set:\n    if #x == <int>:\n        out.append(7)\n        break"),
    ("", "for #x in $set:\n    let # = 0\n    for #y in q:\n        # += #x == #y\n    n += #"),
    (
        "",
        "let #, #y = 9, False\nfor #x in $set:\n    n += 1\n    # = min(#, #x)\n    #y = #y or #x > 1\nout += [#, int(#y)]",
    ),
    ("", "for #x in <set>:\n    s.remove(#x)"),
]
# What a spec may refuse: an unread value, a dependence on an order, and a second name.
EXCUSES = {"E406", "E410", "E425"}
State = tuple[object, ...]


@dataclass
class Step:
    body: str
    results: list[State | None]  # for each of INPUTS; None if CPython raises an error


class Drawing:
    def __init__(self, seed: int) -> None:
        self.rng = Random(seed)
        self.numbers = count()

    def fill(self, text: str, names: dict[str, list[str]], depth: int = 0) -> str:
        def choose(hole: re.Match[str]) -> str:
            options = OPTIONS.get(hole[1]) or names[hole[1]]
            options = [x for x in options if depth < 2 or not re.search(r"<\w+>", x)]
            inner = self.fill(self.rng.choice(options), names, depth + 1)
            return f"({inner})" if hole[1] in ("int", "bool") and " " in inner else inner

        text = re.sub(r"\$(\w+)", lambda x: self.rng.choice(names[x[1]]), text)
        return re.sub(r"<(\w+)>", choose, text)

    def draw_block(self, names: dict[str, list[str]], depth: int = 0) -> str:
        if self.rng.random() < 0.35 * depth:
            return self.fill("<statement>", names)
        kind, text = self.rng.choice(BLOCKS)
        name = f"t{next(self.numbers)}"
        inner = names | {kind: [*names.get(kind, ()), name, name]}
        if re.search(r"(for|while) .*\n(    .*\n)*    …", text):
            inner["jump"] = ["break", "continue", "return"]
        lines = self.fill(text.replace("#", name), names)
        return re.sub(r"( *)…", lambda x: indent(self.draw_block(inner, depth + 1), x[1]), lines)


def run_in_python(body: str, q: list[int]) -> State | None:
    shared = f"    global q, flag, {', '.join(VARIABLES)}\n"
    lines = [f"{name} = {value}" for name, (_, value) in VARIABLES.items()]
    lines += [x.replace(":\n", f":\n{shared}", 1) for x in DEFINITIONS.values()]
    lines += [f"def step():\n{shared}{indent(body, '    ')}", "step()"]
    names = {"q": list(q), "flag": False, "seq": list}
    try:
        exec("\n".join(lines).replace("let ", ""), names)
    except LookupError, ValueError, RuntimeError:
        return None
    return tuple(names[name] for name in ("q", "flag", *VARIABLES))


def draw_step(seed: int) -> Step:
    """A step that the front end accepts, and that CPython finishes for some input."""
    drawing = Drawing(seed)
    names = {"int": ["n"], "seq": ["q", "out"], "set": ["s"], "bool": ["flag"], "jump": ["return"]}
    while True:
        body = drawing.draw_block(names)
        errors = read_text(Source("drawn.spec", write_spec(body, INPUTS))).errors
        assert {d.code for d in errors} <= EXCUSES, "\n".join([body, *(d.render() for d in errors)])
        if not errors and any(results := [run_in_python(body, q) for q in INPUTS]):
            return Step(body, results)


def write_spec(body: str, inputs: list[list[int]], claim: str = "true", nodes: int = 0) -> str:
    """With `nodes`, each of so many processes takes the step, and otherwise a single one."""
    used = [x for name, x in DEFINITIONS.items() if f"{name}(" in body]
    members = [
        f"var start: 0..{len(INPUTS) - 1} in {set(map(INPUTS.index, inputs))}",
        f"var q: seq[int] = {INPUTS}[start]",
        *(f"var {name}: {t} = {value}" for name, (t, value) in VARIABLES.items()),
        "var flag: bool = False\nvar done: bool = False",
        *used,
        f"def same() = not done or {claim}",
        f"action Step:\n    require not done\n    done = True\n{indent(body, '    ')}",
    ]
    head = "sort P\nprocess P:" if nodes else "single process P:"
    return f"""protocol drawn
{head}
{indent("\n".join(members), "    ")}
invariant Same: {"all(same(p) for p in P)" if nodes else "same()"}
terminal: true
instance one: {f"P = {nodes}" if nodes else ""}
"""


def write_passing(step: Step, nodes: int = 0) -> tuple[str, int]:
    """The spec for the inputs without an error, and the number of its states."""
    inputs, cases = [], []
    for i, state in enumerate(step.results):
        if state:
            pairs = zip(("start", "q", "flag", *VARIABLES), (i, *state), strict=True)
            inputs.append(INPUTS[i])
            cases.append(" and ".join(f"{name} == {value}" for name, value in pairs))
    return write_spec(step.body, inputs, " or ".join(cases), nodes), (2 * len(cases)) ** (
        nodes or 1
    )


def write_failing(step: Step) -> list[str]:
    """A spec for each input with an error."""
    return [write_spec(step.body, [q]) for q, x in zip(INPUTS, step.results, strict=True) if not x]
