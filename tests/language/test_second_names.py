"""A body with a second name for a changing value is refused, or has the result of CPython."""

import random
import re
from dataclasses import make_dataclass
from textwrap import indent

import pytest

import spectrace
from spectrace.core.base.source import Source
from spectrace.core.spec.language.load import read_text

pytestmark = pytest.mark.verdict

VARIABLES = """var r: int = 0
var q: list[E] = [E(0, 0), E(1, 0)]
var d: dict[int, E] = {0: E(0, 0), 1: E(1, 0)}
var l: list[int] = [1, 2, 3]
var s: set[int] = {1, 2}
var g: dict[int, list[int]] = {0: [0]}
"""
DEFINITIONS = """def find(k: int) -> E:
    for e in q:
        if e.k == k:
            return e
    return E(k, 0)
def key_of(e: E) -> int:
    return e.k
def same(e: E) -> E:
    return e
"""


def write(body, rest=""):
    head = f"protocol t\nrecord E(k: int, n: int)\nvar done: bool = false\n{VARIABLES}"
    step = indent("require not done\ndone = true\n" + body.replace("; ", "\n"), "    ")
    rest = rest.replace("; ", "\n")
    return f"{head}{DEFINITIONS}{rest}\naction Step:\n{step}\nterminal: true\n"


def list_errors(text):
    return [f"{x.code} {x.message}" for x in read_text(Source("t.spec", text)).errors]


def assert_result_of_python(body, rest=""):
    scope = {"E": make_dataclass("E", ["k", "n"], order=True)}
    code = f"{DEFINITIONS}{rest}\n{VARIABLES}{body}".replace("; ", "\n")
    code = re.sub(r"choose (\w+) in (.*)", r"(\1,) = \2", code)
    exec(re.sub(r"\b(let|var) ", "", code), scope)
    state = " and ".join(f"{x} == {scope[x]}" for x in "rqdlg")
    text = write(body, rest) + f"invariant Same: not done or ({re.sub('[kn]=', '', state)})\n"
    result = spectrace.check(text, engine="python", audit=False)
    assert result.verdict == "holds", f"{body}\n{result}"


@pytest.mark.parametrize(
    "body",
    [
        "for e in list(d.values()):;     e.n += 1",
        "for k, e in [(k, e) for k, e in d.items()]:;     e.n += 1",
        "for e in sorted(q, key = key_of):;     e.n += 1",
        "let e = min(d.values()); e.n += 1",
        "choose e in q; e.n += 1",
        "let e = find(1); e.n += 1",
        "let e = find(1); q[1].n += 1; r = e.n",
        "let es = [e for e in d.values()]; d[0].n += 1; r = sum(e.n for e in es)",
        "let e = q[0]; q = q + [E(2, 0)]; e.n += 1",
        "let x = [1]; let y, z = x, x; x = [2]; y.append(1); r = len(z)",
        "let e = E(0, 0); let t = [e, e]; t[0].n += 1; r = t[1].n",
        "let e = E(0, 0); q = [e for _ in range(2)]; q[0].n += 1; r = q[1].n",
        "let t = [E(0, 0)]; t.insert(0, t[0]); t[0].n += 1; r = t[1].n",
        "let a = [0]; let t = {k: a for k in range(2)}; t[0].append(1); r = len(t[1])",
        "let a = [0]; for k in s:;     g[k] = a; g[1].append(1)",
        "let a = [0]; g.setdefault(1, a); a.append(1)",
        "g.setdefault(1, g[0]); g[0].append(1)",
        "let t = [[0], [1]]; for x in t:;     r += len(x);     t[1].append(1)",
        "let a = g.pop(1, l); a.append(2)",
        "let t = [q[0]]; let e = t.pop(); e.n += 1",
        "let f = q[1]; let e = q.pop(); e.n += 1; r = f.n",
        "let a = g.keys() if done else s; g[7] = [1]; r = len(a)",
        "for x in l:;     l[2] = 10;     r += x",
        "for x, y in zip(l, q):;     l += [4]",
        "for pair in zip(l, l):;     l += [pair[0]]",
        "let t = [(q[0], 1)]; q[0].n += 1; r = t[0][0].n",
        "for x in s:;     s |= {x + 10}",
        "for e in q:;     r += e.n;     q[1].n += 1",
        "let e = q[1]; q.reverse(); q[0].n += 1; r = e.n",
    ],
)
def test_a_second_name_is_refused(body):
    errors = list_errors(write(body))
    assert errors and all(x.startswith("E425") for x in errors), errors


@pytest.mark.parametrize(
    "body",
    [
        "let e = q[0]; q[1].n = 1; r = e.n",
        "let e = q[0]; q = q[1:]; q[0].n = 1; r = e.n",
        "let i, j = r, r + 1; if i != j and r < 1:;     let e = d[i];     d[j].n = 1;     r = e.n",
        "for i, e in enumerate(q):;     if e.n == 0:;         q[i].n = 1",
        "for k, e in list(d.items()):;     if e.n == 0:;         d[k].n = 1",
        "for k in [0, 1, 1]:;     g.setdefault(k, []).append(k)",
        "for x in l.copy():;     l += [x]",
        "let e = q.pop(); e.n += 1; q[0].n += 2; r = e.n",
        "let t = [E(k, 0) for k in range(2)]; t[0].n += 1; r = t[0].n + t[1].n",
        "for k in s:;     let a = [k];     g[k] = a; g[1].append(1)",
        "let t = l[1:] + sorted(s) + [x for x in l]; t.append(1); l.pop(); r = len(t)",
    ],
)
def test_a_body_that_shares_nothing_that_changes_has_the_result_of_python(body):
    assert_result_of_python(body)


def test_a_definition_may_change_the_values_over_which_it_loops():
    rest = "def expire() -> int:;     let count = 0;     for e in d.values():;         e.n = 1"
    rest += ";         count += 1;     return count"
    assert_result_of_python("r = expire()", rest)


def test_a_definition_that_only_reads_the_values_is_a_value():
    rest = "def total() -> int:;     let x = 0;     for e in d.values():;         x += e.k"
    assert_result_of_python("r = 1 + total()", rest + ";     return x")


@pytest.mark.parametrize(
    ("body", "rest", "error"),
    [
        (
            "pass",
            "type T = 0..1; steps P(n: T);     action A;         n += 1",
            "E409 this step changes `n`",
        ),
        ("f()", "def f(xs: list[int] = []):;     xs.append(1);     r = len(xs)", "E425"),
        ("l.extend(s)", "", "E410 `extend` would take the order of a set"),
        ("let e = f(2); e.n += 1", "def f(k: int): E = f(k - 1) if k else q[0]", "E425"),
    ],
)
def test_a_mistake_is_refused_with_its_reason(body, rest, error):
    errors = list_errors(write(body, rest))
    assert len(errors) == 1 and errors[0].startswith(error), errors


def draw_body(seed):
    """Copies between variables are no error, so the variables get only new records."""
    pick = random.Random(seed).choice
    records, lists, lines = ["q[0]", "q[1]", "d[0]", "d[1]"], ["q"], []

    def record():
        x, xs = pick(records[-3:]), pick(lists)
        forms = [x, x, f"same({x})", f"{xs}[{pick('01')}]", f"{xs}[-1]", f"min({xs})", "find(1)"]
        forms += [f"max({xs}, key = key_of)", "min(d.values())", f"({x}, 1)[0]", f"d.get(5, {x})"]
        return pick([*forms, *["E(3, 0)"] * 6])

    def sequence():
        xs = pick(lists)
        forms = [xs, f"{xs}.copy()", f"sorted({xs})", f"[x for x in {xs}]", "sorted(d.values())"]
        forms += [
            f"[{record()} for _ in range(2)]",
            f"{xs}[1:] + [{record()}]",
        ]
        return pick([*forms, *[f"[{record()}, {record()}]"] * 4])

    for i in range(pick([2, 3, 4, 5])):
        kind, xs = pick(range(9)), pick(lists)
        if kind < 2:
            chosen = f"choose e{i} in [{record()}]"
            lines.append(pick([chosen, f"let e{i} = {record()}", f"let e{i} = {record()}"]))
            records.append(f"e{i}")
        elif kind < 5 or xs == "q":
            lines.append(f"let t{i} = {sequence()}")
            lists.append(f"t{i}")
            records += [f"t{i}[0]", f"t{i}[1]"]
        elif kind < 7:
            forms = [f".append({record()})", ".reverse()", f"[0] = {record()}", f" = {sequence()}"]
            lines.append(xs + pick([*forms, f".insert(0, {record()})"]))
        else:
            change = f"{pick([*records, f'x{i}'])}.n += 1"
            lines.append(f"for x{i} in {sequence()}:;     r += x{i}.n;     {change}")
    lines.append(f"{pick(records[-4:])}.n += 1")
    lines.append(f"r += {pick(records)}.n + 2 * {pick(records[-3:])}.n")
    return "; ".join(lines)


@pytest.mark.parametrize(
    "seed", [*range(12), *(pytest.param(x, marks=pytest.mark.long) for x in range(12, 600))]
)
def test_a_drawn_body_is_refused_or_has_the_result_of_python(seed):
    body = draw_body(seed)
    errors = list_errors(write(body))
    assert all(x.startswith(("E425", "E410")) for x in errors), f"{body}\n{errors}"
    if not errors:
        assert_result_of_python(body)
