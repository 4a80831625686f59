"""What unpacking, jumps, loops, `all`, `any` and negative indices compute, and what is refused."""

from textwrap import indent

import pytest

import spectrace
from spectrace.core.base.source import Source
from spectrace.core.interface.spec import lower
from spectrace.core.spec.language.load import load_model, parse_steps

pytestmark = pytest.mark.verdict

SPEC = """protocol forms
type Digit = 0..3
var q: seq[Digit] = [1, 0, 2]
var t: (Digit, bool, Digit) = (1, true, 2)
var shift: map -1..1 -> Digit = {k: 0 for k in -1..1}
var o: int? = 1
var n: int = 0
var d: Digit = 0
var done: bool = false
action Step
    require not done
    done := true
BODY
invariant Same: done implies (CLAIM)
terminal: done
"""


def write(body="pass", claim="true"):
    return SPEC.replace("BODY", indent(body, "    ")).replace("CLAIM", claim)


def check(text):
    return spectrace.check(text, engine="python", audit=False).verdict


def list_codes(text):
    """The codes of the errors in a spec."""
    try:
        load_model(Source("forms.spec", text))
    except spectrace.SpecErrors as errors:
        return [x.code for x in errors.diagnostics]
    return []


def cases(table):
    return [pytest.param(*row, id=name) for name, row in table.items()]


SKIP_ONE = "    if x > 0\n        if x == 1\n            continue\n"
STEPS = {
    "swap": ("n := 2\nn, d := d, n", "(n, d) == (0, 2)"),
    "tuple variable": (
        "let u = (1, 2)\nt, (n, d) := (3, false, 3), u",
        "(n, d, t[0]) == (1, 2, 3)",
    ),
    "nested targets": ("let pair = (2, 3)\nn, (d, o) := 1, pair", "(n, d, o) == (1, 2, 3)"),
    "written out": ("let (a, b), c = (1, 2), 3\nn, d := a + b, c", "(n, d) == (3, 3)"),
    "computed tuple": ("let a, b = [(1, 2)][0]\nn, d := a, b", "(n, d) == (1, 2)"),
    "read before written": ("q, n := [], q[-1]", "q == [] and n == 2"),
    "negative key": ("shift[-1] := 2", "shift[-1] == 2 and shift[1] == 0"),
    "last item": ("q[-1] := 3\nq[0] := 2", "q == [2, 0, 3]"),
    "with last item": ("q := q with [0] = 0, [-1] = 3", "q == [0, 0, 3]"),
    "last component": ("n := t[-3]\nt := t with [-1] = 0", "n == 1 and t == (1, true, 0)"),
    "jump after a jump": ("for x in q\n    n += 1\n    continue\n    break", "n == 3"),
    "else returns": ("if o != none\n    n := 1\nelse\n    return\nn += o", "n == 2"),
    "else has returned": ("if o == none\n    n := 1\nelse\n    return\nn += 5", "n == 0"),
    "both arms return": (
        "if o == none\n    if n == 0\n        return\n    else\n        return\nn := o",
        "n == 1",
    ),
    "return in a first branch": (
        "if n == 0\n    if d == 0\n        return\n    n := 1\nn += 2",
        "n == 0",
    ),
    "continue in a set": (f"for x in {{0, 1, 2}}\n{SKIP_ONE}    n += 1", "n == 2"),
    "sum in order": ("for x in [3, -3]\n    d += x", "d == 0"),
    "sum with a continue": (f"for x in [3, 1, -2]\n{SKIP_ONE}    n += x", "n == 1"),
    "sum with a break": ("for x in [2, 0, 2]\n    if x == 0\n        break\n    n += x", "n == 2"),
    "break in a range": ("for i in 7..9\n    if i == 8\n        break\n    n += i", "n == 7"),
    "range in order": ("for i in 7..9\n    n := 10 * n + i", "n == 789"),
    "type in order": ("for i in Digit\n    n := 10 * n + i", "n == 123"),
    "options in a set": ("for x in {none, 1, 2}\n    n += 1 if x != none else 5", "n == 7"),
    "pairs in a set": ("for a, b in {(1, 2), (3, 4)}\n    n += a * b", "n == 14"),
    "test survives a loop": ("require o != none\nfor x in q\n    n := n + o", "n == 3"),
}


@pytest.mark.parametrize(("body", "claim"), cases(STEPS))
def test_a_step_has_its_effect(body, claim):
    assert check(write(body, claim)) == "holds"


@pytest.mark.parametrize(
    "claim",
    [
        "all([true, done]) and not all([true, false]) and any({false, done}) and not any([false])",
        "all(x > 0 for x in q if x != 0) and not any(x == 0 for x in q if x != 0)",
        "any(x + y == 4 for x in q for y in q) and not all(x <= y for x in q for y in q)",
        "any(2 // x == 2 for x in q) and not all(2 // x == 1 for x in q)",
        "all(2 // (x + 1) >= 0 for x in q) and not any(2 // (x + 1) == 5 for x in q)",
        "any([1][i] == 1 for i in indices(q))",
        "any(q[i + 1] == 0 for i in indices(q))",
        "q[-1:1] == [] and q[3:-1] == [] and q[-9:-1] == [1, 0] and q[4:9] == []",
        "zip(range(2), q) == [(0, 1), (1, 0)] and reversed(1..2) == [2, 1]",
    ],
)
def test_an_expression_has_the_value_that_it_has_in_python(claim):
    assert check(write(claim=claim)) == "holds"


ERRORS = {
    "sum leaves its range midway": ("for x in [-3, 3]\n    d += x", "true"),
    "any over a set": ("pass", "any(2 // (1 - x) == 2 for x in {0, 1})"),
    "any before it is decided": ("pass", "any(2 // x == 1 for x in q)"),
    "ends in the wrong order": ("pass", "q[1 + 1:1] == []"),
    "computed negative start": ("pass", "q[n - 1:] != []"),
}


@pytest.mark.parametrize(("body", "claim"), cases(ERRORS))
def test_an_evaluation_error_is_not_lost(body, claim):
    assert check(write(body, claim)) == "spec_fault"


REFUSED = {
    "unknown target": ("n, missing := 1, 2", ["E203"]),
    "unknown target and value": ("missing := absent", ["E203", "E203"]),
    "index of an unknown value": ("d[0][1] := 1", ["E307"]),
    "field of a sequence": ("q.first := 1", ["E307"]),
    "new component beyond the end": ("t := t with [3] = 0", ["E307"]),
    "unknown tuple": ("let a, b = missing\nn := a + b", ["E203"]),
    "tuple of no type": ("let a, b = last([])\nn := a + b", ["E306"]),
    "too few components": ("let a, b = t\nn := a", ["E306"]),
    "no tuple": ("let a, b = n\nn := a + b", ["E306"]),
    "component beyond the start": ("n := t[-4]", ["E307"]),
    "component beyond the end": ("n := t[3]", ["E307"]),
    "computed component": ("n := t[d]", ["E307"]),
    "slice of a number": ("q := n[-1:]", ["E302"]),
    "slice from a bool": ("q := q[true:-1]", ["E302"]),
    "slice up to a bool": ("q := q[-1:true]", ["E302"]),
    "all of two": ("require all(done, done)", ["E209"]),
    "all of tuples": ("require all([t])", ["E305"]),
    "number as a condition": ("require 1", ["E305"]),
    "generator of another function": ("n := len(x for x in q)", ["E302"]),
    "order of bools": ("for b in bool\n    t := (0, b, 0)", ["E410"]),
    "order of a set": ("for x in {1, 2}\n    n := x", ["E410"]),
    "sum with a jump in a set": (f"for x in {{1, 2}}\n{SKIP_ONE}    d += x - 2", ["E410"]),
    "unknown domain": ("for x in missing\n    n := x\n    break", ["E203"]),
}


@pytest.mark.parametrize(("body", "codes"), cases(REFUSED))
def test_a_mistake_gives_its_errors_and_no_others(body, codes):
    assert list_codes(write(body)) == codes


@pytest.mark.parametrize(
    "test",
    [
        "if o != none\n    n := 1",
        "if o == none\n    if n == 1\n        return",
        "require o == none or done",
    ],
    ids=["one arm", "a branch that may go on", "no test"],
)
def test_an_option_stays_one_unless_every_path_has_tested_it(test):
    body = f"o := none if done else 1\n{test}\nlet copy = o\nd := 1 if copy == none else 2"
    assert check(write(body, "d == 1")) == "holds"
    assert check(write(f"{body}\nn := copy")) == "spec_fault"


def test_a_slice_beyond_the_end_is_no_progress_of_a_recursion():
    endless = "def total(s: seq[Digit, 2]): Digit = 0 if s == [] else total(s[:9])\n"
    text = write("d := total(pair)") + endless + "var pair: seq[Digit, 2] in {[], [1]}\n"
    assert spectrace.prove(text, method="bmc", audit=False).verdict == "spec_fault"


def test_a_test_is_forgotten_if_a_third_round_could_find_none():
    body = "require o != none and p != none\nfor x in q\n    n := p\n    p := o\n    o := none"
    assert check(write(body) + "var p: int? = 1\n") == "spec_fault"


@pytest.mark.parametrize(
    ("body", "is_lost"),
    [
        ("n := 1\nfor x in q\n    d := x\nn := 2", True),
        ("n := 1\nfor x in q\n    d := n\nn := 2", False),
    ],
    ids=["unread", "read"],
)
def test_a_value_that_a_loop_reads_is_not_overwritten_in_vain(body, is_lost):
    assert list_codes(write(body)) == ["E406"] * is_lost


@pytest.mark.parametrize("let", ["let y = 1", "let _x, y = 0, 1"])
def test_a_name_of_one_step_cannot_decide_the_next(let):
    text = f"""steps job
    action First
        {let}
        require y > 0
    if y > 0
        action Second
            pass
"""
    assert list_codes(text) == ["E203"]
    own = "    action Wait\n        pass\n    if exists y in {1}. y > 0"
    assert list_codes(text.replace("    if y > 0", own)) == []


def test_an_empty_literal_has_the_type_of_its_target():
    text = write("q, o := [], none", "q == [] and o == none")
    assert spectrace.prove(text, method="bmc", audit=False).verdict == "holds"


def test_a_spec_may_define_all_itself():
    own = "def all(x: int) = x + 1\n"
    assert check(write("n := all(1)", "n == 2") + own) == "holds"
    assert list_codes(write("require all(x > 0 for x in q)") + own) == ["E302"]


@pytest.mark.parametrize("last", ["q[-1]'", "q'[-1]"])
def test_a_primed_last_item_is_that_of_the_new_sequence(last):
    assert check(write("q += [3]") + f"step Appended: {last} == 3\n") == "holds"


@pytest.mark.parametrize("rest", ["s[1:9]", "s[1:]", "s[:-1]"])
def test_a_recursion_on_a_slice_ends(rest):
    total = f"def total(s: seq[Digit]): int = 0 if s == [] else 1 + total({rest})\n"
    text = write("n := total(q)", "n == 3") + total
    assert check(text) == "holds" and lower(spectrace.bind(text)).actions


@pytest.mark.parametrize(
    ("condition", "read"),
    [
        ("Same", "done"),
        ("exists Same in {1}. Same == n", "n"),
        ("d == 0", "d"),
        ("Grows", None),
    ],
)
def test_given_steps_can_expect_an_invariant_by_its_name(condition, read):
    text = write() + "step Grows: n' >= n\ninvariant d: o != none\n"
    model = load_model(Source("forms.spec", text))
    if not read:
        with pytest.raises(spectrace.SpecErrors, match="Grows"):
            parse_steps(model, f"expect {condition}", {})
        return
    (event,) = parse_steps(model, f"expect {condition}", {})[1].events
    assert [x for x in ("done", "n", "d", "o") if f"var='{x}'" in repr(event)] == [read]
