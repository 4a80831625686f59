"""Draws steps with every construct that specs share with Python, and runs them in CPython.

The text is the same for both, except that CPython gets no `let`, and that `need(x)` marks where a
spec needs the value of an option. A program takes its steps in order, and its invariants list the
variables that CPython has after each. Only the last step may raise an error.
"""

from __future__ import annotations

import re
from copy import deepcopy
from dataclasses import dataclass
from random import Random
from textwrap import indent

import random_dictionaries as dictionaries
from random_dictionaries import NODES, Program

from spectrace.core.base.source import Source
from spectrace.core.spec.language.load import read_text

VARIABLES = dictionaries.VARIABLES | {
    "q": ("list[int]", "[1, 0, 1]"),
    "s": ("set[0..3]", "{0, 2}"),
    "up": ("set[Node]", "{a}"),
    "maybe": ("int | None", "None"),
    "flag": ("Optional[bool]", "False"),
    "ok": ("bool", "True"),
    "who": ("Node | None", "b"),
    "cur": ("Row | None", "Row(1)"),
    "spare": ("list[int] | None", "[]"),
}
DEFINITIONS = {
    "TOP": "const TOP = 3",
    "clamp": """def clamp(y: int, top: int = 3) -> int:
    if y > top:
        return top
    elif y < 0:
        return 0
    return y""",
    "find": """def find(ys: list[int], wanted: int) -> int | None:
    for i, y in enumerate(ys):
        if y == wanted:
            return i
    return None""",
}
# As in random_dictionaries.py, whose choices are added to these.
CHOICES = {
    "node": "a",
    "int": """(<option> or <int>); (<int> and <int>); (<int> or 2); maybe + 1; cur.count; len(spare);
        sum(x > 0 for x in q); sum([x % 2 for x in s]); len([1 for x in Node for v in s if v]);
        sum(x in up for x in Node); (<bool>) + (<bool>); int(<bool>); len(<list>); sum(<list>);
        max(<list>, default = 0); min((x for x in s if x), default = TOP); max(n, 1, <int>);
        sum(<bag>); len(<bag>); max(<bag>); len(set(<bag>)); q.count(<small>); q[-1]; spare[0];
        clamp(<int>); clamp(top = 1, y = <int>); TOP; len(<set>); q.index(<small>);
        sum(x * x for x in <bag>); Row(count = <int>).count; total[need(who and 1)]""",
    "option": "maybe; (cur and cur.count); find(q, <small>); d.get(<key>); (who and <int>); o.get(0)",
    "bool": """ok; (not <test>); bool(<test>); (<option> is None); (who is not None);
        (flag is True); <int> in (0, n, 2); who in (a, None); <node> not in (a, who); 0 < n <= TOP;
        <int> in <bag>; all(<bag>); any(x for x in q); (<set> <= s); (s > <set>); (flag or False);
        s.isdisjoint(q); <bag> == []; all(x or ok for x in o.values())""",
    "test": """<bool>; n; q; s; up; d; maybe; flag; who; cur; spare; <option>; <bag>; len(q) - 1;
        (<test> and <test>); (<test> or <test>); (cur and cur.owner); (q and q[0] > 0);
        (<test> if <test> else <test>); (maybe and maybe > 1)""",
    "list": """q[:]; q[1:]; [<int>, 2]; (q[2:] or [3]); list(spare or []); [x for x in q if x];
        sorted(<bag>); sorted(x % 2 for x in s); list(range(2)); list();
        sorted(s, reverse = True); list(range(n % 3, -1, -1));
        [x * k + v for x, (k, v) in enumerate(sorted(d.items()))]; (q[:1] and [2, 2]);
        [n] * (n % 4 - 1); 2 * q[:2]; q[2:1]; [k * x for k, x in enumerate(q, start = n)]""",
    "bag": """[x // 2 for x in s]; [x for x in s if x != n]; list(d.values()); list(s);
        [1 for x in Node if x not in up]; [v for k, v in d.items() if k]; [x + v for x in q[:2] for v in s];
        (list(s) + q[:2]); ([n] + [x // 2 for x in s] + list(s))""",
    "set": "{<small>}; set(); (s - {0} or {3}); set(x % 4 for x in q); s.union({1}); (s & {<small>})",
    "statement": """n = <int>; n = <int>; n = need(<option>); n += <bool>; maybe = <option>;
        maybe = <int>; maybe += 1; maybe = None; flag = <bool>; flag = None; ok = bool(<test>);
        ok = not <test>; who = None; who = <node>; who = cur and cur.owner; cur = None;
        cur = Row(<int>, owner = who); cur.count += 1; cur.owner = who; q = <list>; q.append(<int>);
        q.append(need(maybe)); n = q.pop(); q.remove(<small>); q.insert(0, <small>); q += [need(maybe)];
        spare = None; spare = <list>; spare.append(1); spare[0] = <int>; s = <set>; s.add(<small>);
        s.remove(<small>); s.discard(<small>); up.add(need(who)); up = up | {need(who)};
        up = {x for x in Node if x not in up}; n, maybe = <int>, n; pairs[<node>, <key>] = <small>;
        for x in <bag>:n += x; for x in (n, 2):q.append(x); for k in list(d):del d[k];
        for k, v in list(d.items()):if v > k::del d[k]; for x in s:if x::n += clamp(x);
        assert <test>; n, *q = <list>; q.append(q.pop(0)); d = dict.fromkeys(s, 1)""",
}
OPTIONS = {
    kind: 2 * re.split(r";\s+", CHOICES[kind]) if kind in CHOICES else []
    for kind in CHOICES | dictionaries.OPTIONS
}
for _kind, _options in dictionaries.OPTIONS.items():
    OPTIONS[_kind] += _options
# Each `…` is a block. In one, `t` may stand for the number `n`.
BLOCKS = [
    "if <test>:\n    …",
    "if <test>:\n    …\nelif <test>:\n    …\nelse:\n    …",
    "if <test>:\n    return\n…",
    "for # in <list>:\n    if # and <test>:\n        break\n    …",
    "let # = <int>\nif <test>:\n    # += 1\n    …\nn = # + n",
    "let # = 0\nwhile # < 2 and <test>:\n    # += 1\n    …",
    "let # = 0\nfor #x in <list>:\n    if not #x:\n        continue\n    # = max(#, #x)\nn += #",
    "let # = <bag>\n…\nif #:\n    n += sum(#) + len(#)",
    "let # = <list>\n#.append(n)\n…\nq = q[:1] + #[:2]",
    '"""Says nothing."""\nlet #: list[int] = []\n#.append(q.pop())\n…\nn += sum(#)',
    "while q and <test>:\n    let # = q.pop(0)\n    n += #",
]
# What a spec may refuse: an unread value, a dependence on an order, and a second name.
EXCUSES = re.compile(r"was never read|order|second name|same (list|object)")


@dataclass
class Row(dictionaries.Row):
    owner: dictionaries.Node | None = None


def need[T](value: T | None) -> T:
    if value is None:
        raise TypeError
    return value


def fill(rng: Random, text: str, same: dict[str, str], depth: int) -> str:
    def choose(hole: re.Match[str]) -> str:
        options = OPTIONS[hole[1].lower()]
        options = [x for x in options if depth < 2 or not re.search(r"<\w+>", x)]
        inner = re.sub(r"\b([kvxr])\b", rf"\g<1>{depth}", rng.choice(options))
        inner = fill(rng, inner, same, depth + 1)
        inner = f"({inner})" if hole[1] in ("int", "bool") and " " in inner else inner
        return inner if hole[1].islower() else same.setdefault(hole[1], inner)

    return re.sub(r"<(\w+)>", choose, text)


def draw_block(rng: Random, depth: int = 0) -> str:
    if depth > 1 or rng.random() < 0.3 + 0.4 * depth:
        text = fill(rng, "<statement>", {}, 0).replace(":=", "=")
        return re.sub(r":+(?=[a-z])", lambda x: ":\n" + "    " * len(x[0]), text)
    text = fill(rng, rng.choice(BLOCKS).replace("#", f"t{depth}"), {}, 0)
    return re.sub(r"( *)…", lambda x: indent(draw_block(rng, depth + 1), x[1]), text)


def run_in_python(code: str, before: dict) -> dict | None:
    """The variables after a step; None if it raises an error."""
    names = dictionaries.NAMES | {"a": NODES[0], "b": NODES[1], "Row": Row, "need": need}
    names |= {name: deepcopy(value) for name, value in before.items()}
    step = f"def step():\n    global {', '.join(VARIABLES)}\n{indent(code, '    ')}\nstep()"
    try:
        exec(re.sub(r"\b(let|const) ", "", "\n".join([*DEFINITIONS.values(), step])), names)
    except LookupError, ValueError, TypeError, AttributeError, AssertionError:
        return None
    return {name: names[name] for name in VARIABLES}


START = run_in_python("\n".join(f"{name} = {x}" for name, (_, x) in VARIABLES.items()), {})


def is_accepted(step: str) -> bool:
    text = write_spec(Program([step], []))
    errors = read_text(Source("drawn.spec", text)).errors
    assert all(EXCUSES.search(d.message) for d in errors), "\n".join(d.render() for d in errors)
    return not errors


def draw_program(seed: int, length: int = 4) -> Program:
    rng = Random(seed)
    program = Program([], [START])
    while len(program.steps) < length:
        step = draw_block(rng)
        after = run_in_python(step, program.states[-1])
        must_fail = seed % 3 == 0 and len(program.steps) == length - 1
        if (after is None) == must_fail and is_accepted(step):
            program.steps.append(step)
            program.states += [after] if after else []
    return program


def write_value(value: object) -> str:
    if isinstance(value, set) and NODES[2] in value:  # it has no name
        return f"Node - {dictionaries.write_value(set(NODES) - value)}"
    return dictionaries.write_value(value)


def write_spec(program: Program, nodes: int = 3) -> str:
    """Declares only what the steps use, which keeps the checks quick."""
    words = set(re.findall(r"\w+", " ".join(program.steps)))
    used = [name for name in VARIABLES if name in words or name == "n"]
    lines = [
        "protocol drawn\nsort Node\nparam a: Node\nparam b: Node",
        "record Row(count: int, owner: Node? = None)",
        *(text for name, text in DEFINITIONS.items() if name in words),
        f"single process P:\n    var at: 0..{len(program.steps)} = 0",
        *(f"    var {name}: {' = '.join(VARIABLES[name])}" for name in used),
    ]
    for i, step in enumerate(program.steps):
        body = f"require at == {i}\nat += 1\n{step.replace('need(', '(')}"
        lines += [f"    action Step{i}:", indent(body, " " * 8)]
    for i, state in enumerate(program.states):
        same = " and ".join(f"{name} == {write_value(state[name])}" for name in used)
        lines.append(f"invariant After{i}: at == {i} implies {same}")
    lines += [f"terminal: at == {len(program.steps)}", f"instance drawn: Node = {nodes}\n"]
    return "\n".join(lines)
