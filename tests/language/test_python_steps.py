"""A step that is also valid Python does what Python does, in every engine."""

import re
from itertools import product
from textwrap import dedent, indent

import pytest
from fuzz.compiled_python import check_compiled

import spectrace
from spectrace.core.base.errors import SpecErrors
from spectrace.core.base.source import Source
from spectrace.core.spec.language.load import load_model

pytestmark = pytest.mark.verdict

BODIES = {
    "order": "for x in q\n    n := 2 * n + x\n    out += [n]",
    "old value": "for x in q\n    q := [x] + q[:1]\n    out += [q[-1]]",
    "two digits": "for i in range(8, 9 + len(q))\n    out += [i]",
    "break": "for i, x in enumerate(q)\n    if x == 0\n        break\n    n := i\nout += [n]",
    "continue": """
        for x in reversed(q)
            if x > 0
                n += 1
                if n == 2
                    continue
            out += [x]""",
    "return from two loops": """
        for x in q
            for y in sorted(q)
                if y > x
                    break
                if x + y == 3
                    return
                n += 1
            out += [n]
        n += 10""",
    "return from two branches": """
        if q != []
            n := 1
            if q[0] == 1
                return
        out += [n]""",
    "require": "for x in q\n    require x != n - 1\n    n := x",
    "zip": "for i, (a, b) in enumerate(zip(q, reversed(range(2))))\n    out += [i + a * b]",
    "swap": "let a, (b, c) = 1, (len(q), 3)\nout, q, n := q, out, a - b + c",
    "left to right": "q += [0]\nn, q[n] := len(q) - 1, 2\nq[-1] += 1",
    "slices": "out := q[:2] + q[2:9] + q[5:] + q[-2:] + q[1:-1] + q[:-5] + q[-1:1]",
    "all and any": "n := 1 if all(x > 0 for x in q) else 2 if any(1 // x == 1 for x in [1] + q) else 3",
}
QUEUES = [list(q) for size in range(4) for q in product(range(3), repeat=size)]
ENGINES = {
    "interpreter": lambda spec: spectrace.check(spec, engine="python"),
    "compiled Python": check_compiled,
    "machine code": spectrace.check,
    "diagrams": lambda spec: spectrace.check(spec, engine="symbolic"),
    "solver": lambda spec: spectrace.prove(spec, jobs=1, audit=False, unbounded=False),
}


def get_body(name):
    return dedent(BODIES[name]).strip()


def run_in_python(body, q):
    """The variables after the step, or None if a `require` is false."""
    code = re.sub(r"(?m)^( *(?:if|for) .*)", r"\1:", body).replace(":=", "=").replace("let ", "")
    names = {"q": q, "out": [], "n": 0}
    code = re.sub(r"(\w+) \+= \[", r"\1 = \1 + [", code.replace("require", "assert"))
    exec(f"def step():\n    global q, out, n\n{indent(code, '    ')}", names)
    try:
        names["step"]()
    except AssertionError:
        return None
    return names["q"], names["out"], names["n"]


def write_spec(name):
    """A spec whose invariant lists the results of Python, and the number of its states."""
    body = get_body(name)
    results = {tuple(q): run_in_python(body, list(q)) for q in QUEUES}
    cases = [
        f"(first == {list(q)} and q == {x[0]} and out == {x[1]} and n == {x[2]})"
        for q, x in results.items()
        if x
    ]
    text = f"""protocol step
type Queue = seq[0..2, 3]
var first: Queue in Queue
var q: seq[0..3, 4] = first
var out: seq[0..19, 8] = []
var n: 0..19 = 0
var done: bool = false
action Step
    require not done
    done := true
{indent(body, "    ")}
invariant Same: ({" or ".join(cases)}) if done else q == first and out == [] and n == 0
terminal: true
instance one:
"""
    return text, len(QUEUES) + len(cases)


@pytest.mark.parametrize("name", BODIES)
@pytest.mark.parametrize(
    "engine",
    [*list(ENGINES)[:2], *(pytest.param(x, marks=pytest.mark.slow) for x in list(ENGINES)[2:])],
)
def test_a_step_does_what_python_does(name, engine):
    text, states = write_spec(name)
    result = ENGINES[engine](text)
    assert result.verdict == "holds", str(result)
    assert engine == "solver" or result.distinct_states == states


def load(body, head="var q: seq[0..2] = []\nvar m: map bool -> int? = {b: none for b in bool}"):
    return load_model(Source("t.spec", f"{head}\naction Step\n{indent(body, '    ')}\n"))


@pytest.mark.parametrize(
    "body",
    [
        "q := [q[-1]]",
        "let i = -1\nq := [1]\nq += [q[i]]",
        "q := q[0 - 1:]",
        "q := [0, 1, 2][1 + 1:1]",
        "m[true] := 1\nfor _x in range(2)\n    q := [m[true]]\n    m[true] := none",
    ],
)
def test_any_other_index_out_of_range_is_an_error(body):
    assert spectrace.check(load(body), engine="python").verdict == "spec_fault"


@pytest.mark.parametrize(
    ("body", "message"),
    [
        ("break", "outside a loop"),
        ("for x in {1}\n    q := [x]\n    break", "over a set"),
        ("for x in {1}\n    for y in q\n        q := [x]\n        return", "over a set"),
        ("for x in q\n    choose y in {1}\n    q := [x + y]", "`choose` in the body"),
        ("let a, b = q", "unpacks a tuple of 2"),
        ("q, m := [], m, 1", "unpacks a tuple of 2"),
    ],
)
def test_a_mistake_is_reported(body, message):
    with pytest.raises(SpecErrors) as raised:
        load(body)
    assert message in raised.value.diagnostics[0].message


def test_an_option_is_its_value_after_a_return_for_none():
    assert load("if m[true] == none\n    return\nq := [m[true]]").actions


def test_the_words_of_jumps_are_still_names():
    assert load("return := break", "var return: int = 0\nvar break: int = 0").actions


def test_a_return_leaves_only_its_definition_and_its_step():
    text = """protocol early
var n: 0..3 = 0
def raise_once()
    if n > 0
        return
    n := 1
steps job
    action First
        raise_once()
        raise_once()
        n += 1
        if n == 2
            return
        n := 0
    action Second
        n += 1
liveness Ends: always (job == Done implies n == 3)
terminal: job == Done
instance one:
"""
    result = spectrace.check(text, engine="python")
    assert (result.verdict, result.distinct_states) == ("holds", 3)


def test_a_choice_after_a_loop_does_not_see_the_jump_of_another():
    body = """for x in q
    if x == 2
        return
choose k in 0..2
for y in range(2)
    if y == k
        return
    q := [y]
q := [2]"""
    text = f"var q: seq[0..2, 1] = []\naction Step\n{indent(body, '    ')}\nterminal: true\n"
    assert spectrace.check(text).distinct_states == 3


def test_a_loop_that_sends_has_the_states_of_its_twin():
    text = """protocol resend
sort Reader
network fifo
message Item(n: int)
message Hello
single process Press
    var log: seq[int] = []
    var known: set[Reader] = {}
    action Write
        require len(log) < 2
        log += [len(log)]
    on Hello from r
        known += {r}
        SENDS
process Reader
    var got: seq[int] = []
    var asked: bool = false
    action Ask
        require not asked
        asked := true
        send Hello ADDRESS
    on Item(n) SENDER
        got += [n]
invariant Starts: forall r: Reader. got[r][:1] in {[], [0]}
terminal: true
instance two: Reader = 2
"""
    rounds = "if len(log) > {0}\n    for p in known\n        send Item(log[{0}]) to p\n"
    looped = {"SENDS": "for n in log\n    send Item(n) to known", "ADDRESS": "to Press"}
    twin = {"SENDS": rounds.format(0) + rounds.format(1), "ADDRESS": "", "SENDER": ""}
    counts = []
    for parts in looped | {"SENDER": "from _press"}, twin:
        spec = text
        for name, part in parts.items():
            spec = spec.replace(name, indent(part, " " * 8).strip())
        result = spectrace.check(spec, engine="python")
        counts.append((result.verdict, result.distinct_states, result.transitions))
    assert counts[0] == counts[1] and counts[0][0] == "holds"


def test_a_single_process_must_be_the_only_one_that_handles_its_message():
    handlers = "    on Ping\n        pass\n"
    text = f"message Ping\nsingle process A\n{handlers}single process B\n{handlers}"
    with pytest.raises(SpecErrors, match="is sent to B, but handled by A"):
        load_model(Source("t.spec", text + "    action Go\n        send Ping to self\n"))


@pytest.mark.parametrize("inside", ["require x > 0", "if x == 0\n    return", "break"])
def test_enabled_is_refused_where_a_loop_decides_it(inside):
    body = f"for x in q\n{indent(inside, '    ')}\nrequire q != []"
    text = (
        f"var q: seq[0..2] = [0]\naction Step\n{indent(body, '    ')}\ninvariant I: enabled Step\n"
    )
    if inside == "break":
        assert spectrace.check(text + "terminal: true\n", engine="python").verdict == "holds"
        return
    with pytest.raises(spectrace.BindError, match="cannot determine"):
        spectrace.check(text, engine="python")
