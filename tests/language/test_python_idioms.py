"""`assert`, docstrings, `is`, repetitions and unpacking mean what they do in CPython."""

from enum import Enum
from textwrap import indent

import pytest
from fuzz.compiled_python import check_compiled

import spectrace
from spectrace.core.base.source import Source
from spectrace.core.spec.language.format import format_text
from spectrace.core.spec.language.load import read_text

pytestmark = pytest.mark.verdict

FIND = '''def find(wanted: int) -> int:
    """The "first" index."""
    for j, y in enumerate(q):
        if y == wanted:
            return j
    assert False, "no {such} element"
'''
SPEC = f"""protocol idioms
enum Light = red, green
var light: Light? = red
var n: int = 2
var q: list[int] = [3, 1, 2]
var s: set[int] = {{0, 1, 2}}
var rows: list[list[int]] = [[0], [1]]
var done: bool = false
{FIND}action Step
    require not done
    done := true
BODY
terminal: done
"""
BODIES = [
    "n = int(light is red) + 2 * int(light is not Light.green) + 4 * int(green is light)",
    "assert q\nassert (n)\nn = find(1)",
    "assert n > 2",
    'assert n > 2, "too # small"',
    "n = find(7)",
    '"""Adds # nothing."""\nn += 1',
    "let d: dict[int, set[int]] = {}\nd[4] = {1}\nn = len(d)",
    "let t: int | None = None\nif q:\n    t = q.pop()\nn = t or 0",
    "q = [n] * 3 + n * [1, 0] + q * -1",
    "n = len([(None, red)] * n)",
    "q = [i * x for i, x in enumerate(q, n)]",
    "for i, x in enumerate(q, start = n):\n    n += i * x",
    "n = sum(dict.fromkeys(Light, 3).values()) + len(dict.fromkeys(q + q))",
    "n = sum(dict.fromkeys(s, n + 1).values())",
    "q = sorted([x // 2 for x in s] + q + list(s))",
    "n = min([x for x in s if x > 5] + [n]) + len([1] + list(s) + list(s))",
    "q.append(q.pop(0))",
    "let t = [5, 6]\ns.update(rows.pop())\nrows[0].append(t.pop())\nq.append(len(t))",
    "n, *q = q",
    "let a, b, *rest = q\nq = rest + [b, a]",
    "let _, *rest = q[3:]\nq = rest",
    "n, *q = rows.pop()",
    "q = q[2:1] + q[1:2] + sorted(q, reverse = True)",
]


def write(body, rest=""):
    return SPEC.replace("BODY", indent(body, "    ")) + rest


def check(text):
    return spectrace.check(text, engine="python", audit=False)


def run_in_python(body):
    """The condition that describes the variables afterwards; None for an error."""
    light = Enum("Light", "red green")
    names = {"Light": light, "light": light.red, **light.__members__}
    names |= {"n": 2, "q": [3, 1, 2], "s": {0, 1, 2}, "rows": [[0], [1]]}
    try:
        exec(FIND + body.replace("let ", ""), names)
    except AssertionError, ValueError:
        return None
    return " and ".join(f"{name} == {names[name]}" for name in ("n", "q", "s", "rows"))


@pytest.mark.parametrize("body", BODIES)
def test_a_step_does_what_cpython_does(body):
    claim = run_in_python(body)
    text = write(body, f"invariant Same: done implies {claim or 'true'}\n")
    formatted = format_text(Source("idioms.spec", text))
    assert '    """The "first" index."""\n' in formatted
    assert format_text(Source("idioms.spec", formatted)) == formatted
    for each in text, formatted:
        assert (result := check(each)).exit == (0 if claim else 75), str(result)


@pytest.mark.parametrize(
    ("body", "text"),
    [
        ("assert n > 2", "the assertion fails: n > 2"),
        ("n = find(7)", "the assertion fails: no {such} element"),
        ("q[n - 4] = 0", "an index 2 before the start"),
        ("n = q[-4]", "an index 1 before the start of a sequence of length 3"),
    ],
)
def test_an_evaluation_error_says_why(body, text):
    assert text in str(check(write(body)))
    assert text in str(check_compiled(write(body)))


@pytest.mark.parametrize(
    ("body", "text"),
    [
        ("require n is n", "compares objects"),
        ("rows = [[0]] * 2", "repeats one object"),
        ("n = len(dict.fromkeys(s, []))", "repeats one object"),
        ("n = len(dict.fromkeys())", "does not take these arguments"),
        ("q = q * q", "`*` does not take"),
        ("q *= 2", "does not take a sequence"),
        ("q = list(s) + q", "has no order"),
        ("n = len(list(s) + s)", "only with a list"),
        ("n = len(list(s) + [red])", "between lists of"),
        ("n = len(list(s) + missing)", "missing"),
        ("rows[0].extend(rows.pop(0))", "may change what"),
        ("n, *q = s", "unpacks a sequence"),
        ("let t: bool = q\nrequire t", "the local is of type"),
        ("let t: list[int] = q\nq.append(1)\nn = len(t)", "second name"),
        ("let a, *_ = rows\nrows[0].append(1)\nn = len(a)", "second name"),
        ("let i, row = enumerate(rows, 1)[0]\nrow.append(i)", "would also change `rows`"),
        ("n = len([[x] for x in s] + rows)", "changed in place"),
        ('"""One line, which does not end.', "a docstring is one line"),
        ("for x in q:\n    pass\nelse:\n    pass", "follows only the block of an `if`"),
    ],
)
def test_what_could_differ_is_refused(body, text):
    errors = [d.render() for d in read_text(Source("idioms.spec", write(body))).errors]
    assert len(errors) == 1, "\n".join(errors)
    assert text in errors[0]
    assert "hint: write" not in errors[0]


def test_a_definition_called_assert_is_not_taken_for_the_statement():
    text = write("pass", "def assert(c: bool)\n    require c\n")
    (error,) = read_text(Source("idioms.spec", text)).errors
    assert "both a statement and a definition" in error.message


def test_a_docstring_may_precede_discard():
    text = (
        "protocol p\nmessage M\nsingle process P\n    action Send\n        send M\n"
        '    on M\n        """Ignores it."""\n        discard false\n        pass\n'
    )
    assert check(text).exit == 0
