"""Conditions, options, lists over sets, defaults and Python's spellings mean what they do in Python."""

from dataclasses import dataclass
from enum import Enum
from itertools import product
from textwrap import indent

import pytest

import spectrace
from spectrace.core.base.source import Source
from spectrace.core.checking.spec.search import SPEC_HASH, hash_text, load_resumed
from spectrace.core.engines.native.searching import checkpoint
from spectrace.core.spec.language.format import format_text
from spectrace.core.spec.language.load import read_text
from spectrace.core.spec.language.model_cache import model_of

pytestmark = pytest.mark.verdict


Light = Enum("Light", "red green")


@dataclass
class Row:
    n: int
    open: bool = True


SPEC = """protocol values
const TOP = 2
enum Light = red, green
record Row(n: int, open: bool = True)
var k: 0..TOP in 0..TOP
var x: int | None = [None, 0, 2][k]
var b: Optional[bool] = [True, None, False][k]
var q: list[int] = [[], [0], [2, 1]][k]
var s: Set[int] = [{0, 1, 2}, set(), {2}][k]
var r: Row? = [Row(0), Row(n = 1, open = False), None][k]
var oq: list[int]? = [[1], [], None][k]
var t: tuple[int, int] = (k, 1)
var out: int? = 7
var done: bool = False
action Step
    require not done
    done := True
BODY
terminal: true
"""
INPUTS = [
    {"x": None, "b": True, "q": [], "s": {0, 1, 2}, "r": Row(0), "oq": [1]},
    {"x": 0, "b": None, "q": [0], "s": set(), "r": Row(1, False), "oq": []},
    {"x": 2, "b": False, "q": [2, 1], "s": {2}, "r": None, "oq": None},
]
NUMBERS = """x or 5; x and 5; k or x; r and r.n; x + 1; -x; 2 * x; abs(x); r.n; len(oq); oq[0];
    q[x]; len(q[x:]); sum(oq); max(oq); (k - 1) or 4; len(q or [1, 1, 1]); len(s and {5, 6});
    len(oq or q); sum(v > 0 for v in q); sum([b, True]); (k > 0) + (k > 1); int(b); int(k);
    len([1 for v in s]); sum([v // 2 for v in s]); len([v for v in s if v]); len(list(s));
    len([0 for v in s for w in q]); len([w for w in q for v in s for u in s]); len(set(q));
    sorted([v % 2 for v in s] )[-1]; len(sorted(v // 5 for v in s)); sorted(list(s))[0];
    max([v % 2 for v in s]); sum(w for w in [1 for v in s]); len(set(v % 2 for v in s));
    len(list(v % 2 for v in s)); len(list()); len(list(q)); len(set(range(k))); max(k, 1, 0);
    max(q, default = 9); min((v for v in s if v), default = None); sum(t); len(t);
    max(q, key = lambda v: -v, default = 3); Row(x).n; Row(open = False, n = k).n; len({x} | s);
    [v + w for v in q for w in [1, k]][-1]; len(({1: 2} if k else None) or {3: 4, 5: 6});
    sorted(q, reverse = True)[0]; list(range(k, -1, -1))[0]; sum(i * v + w for i, (v, w) in enumerate([t, t]))"""
TESTS = """x; b; q; s; r; oq; k; not x; q and q[0]; x or q; r and r.open; (q if b else s);
    x is None; r is not None; b is True; b is not False; k in (0, TOP); x in (None, 2); x not in t;
    0 < k < 2; [v for v in s if v > 1]; 1 in [v % 2 for v in s]; 2 in [v for v in s]; all(q);
    any([v - 2 for v in s]); s <= {2}; s < {2}; s >= {2}; {0, 2} > s; bool(oq); 1 in oq; Row(k).open;
    [v for v in s if v < 2] == []; [1 for v in s] != []; Light.red != Light.green"""
EXPRESSIONS = [x.strip() for x in NUMBERS.split(";")]
EXPRESSIONS += [f"1 if {x.strip()} else 0" for x in TESTS.split(";")]


def write(body, rest=""):
    return SPEC.replace("BODY", indent(body, "    ")) + rest


def check(text):
    return spectrace.check(text, engine="python", audit=False)


def evaluate(expression, k):
    """What CPython makes of it, or the class of its error."""
    try:
        return eval(
            expression, INPUTS[k] | {"k": k, "t": (k, 1), "TOP": 2, "Row": Row, "Light": Light}
        )
    except (TypeError, AttributeError, IndexError, ValueError) as error:
        return type(error)


# Python stores None in any field, and leaves out an end of a slice that is None.
NEEDS_A_VALUE = {("Row(x).n", 0), ("len(q[x:])", 0)}
CASES = {
    (e, k): TypeError if (e, k) in NEEDS_A_VALUE else evaluate(e, k)
    for e, k in product(EXPRESSIONS, range(3))
}


def test_an_expression_has_the_value_that_it_has_in_python():
    claims = [
        f"invariant Same{i}: k == {k} implies ({e}) == {value}\n"
        for i, ((e, k), value) in enumerate(CASES.items())
        if not isinstance(value, type)
    ]
    text = write("pass", "".join(claims))
    assert (result := check(text)).verdict == "holds", str(result)
    formatted = format_text(Source("values.spec", text))
    assert not any(word in formatted for word in ("None", "True", "list[", " is ", "Optional"))
    assert check(formatted).verdict == "holds"


@pytest.mark.parametrize(
    ("expression", "k"), [x for x, value in CASES.items() if isinstance(value, type)]
)
def test_what_python_raises_is_an_evaluation_error(expression, k):
    assert check(write(f"require k == {k}\nout := {expression}")).verdict == "spec_fault"


@pytest.mark.parametrize(
    ("body", "claim"),
    [
        ("let all_of = [v % 2 for v in s]\ns := {}\nout := len(all_of)", "out == [3, 0, 1][k]"),
        ("for v in [w // 5 + 1 for w in s]\n    out += v", "out == 7 + len(s)"),
        ("for v in (k, 2)\n    out := 10 * out + v", "out == 702 + 10 * k"),
        ("choose v in [w % 2 for w in s]\nout := v", "out < 2"),
        ("out += k > 0", "out == 7 + min(k, 1)"),
        ("require x\nq += [x]\ns := s | {x + 1}", "q == [2, 1, 2] and s == {2, 3}"),
        ("if k\n    t := (x, 0)\n    s := s | {x}", "not k or t[0] in s"),
        ("if k < 2\n    r.n += 1\n    oq += [3]", "k == 2 or r.n == k + 1 and oq[-1] == 3"),
        ("let pair = t if k < 9 else none\nlet u, v = pair\nout := u + v", "out == k + 1"),
        ("out := {(1, 2): 3}[1, 2] + let l = [1 for _ in s]. len(l)", "out == 3 + len(s)"),
    ],
    ids=str.split("let loop tuple choose count tested parts targets unpacking local"),
)
def test_a_statement_takes_these_values(body, claim):
    result = check(write(body, f"invariant Claim: done implies ({claim})\nreachable Ends: done\n"))
    assert result.verdict == "holds", str(result)


@pytest.mark.parametrize(
    ("body", "code"),
    [
        ("out := [v for v in s][0]", "E306"),
        ("q := list(s)", "E306"),
        ("let l = [1 for v in s]\nrequire l == q", "E306"),
        ("let l = [1 for v in s]\nrequire len({l}) == 1", "E306"),
        ("for v in list(s)\n    q += [v]", "E410"),
        ("for v in set(range(2))\n    q += [v]", "E410"),
        ("done := not done or r and r.open", "E301"),  # it may be none
        ("out := q and 1", "E303"),
        ("out := missing or 1", "E203"),
        ("require [v > 0 for v in s]", "E305"),
        ("require {v > 0 for v in s}", "E305"),
        ("require bool(1, 2)", "E209"),
        ("require Row(open = True).open", "E209"),
        ("require t", "E305"),
        ("out := reduce(lambda u, v: u + v, s, 0)", "E306"),
        ("out := len({v: x for v in 0..1})", "E302"),  # none may be meant as an absent key
        ("out := reduce(lambda u, v: u, {{1}}, 0)", "E306"),
    ],
)
def test_what_has_no_such_meaning_is_refused(body, code):
    assert [d.code for d in read_text(Source("t.spec", write(body))).errors] == [code]


def test_messages_and_definitions_take_names_and_defaults():
    text = """type Node = 0..1
message Put(n: 0..3, urgent: bool = True)
def twice(n: int = 1, more: int = 0) = 2 * n + more
process Node
    const OTHER = 1 - self
    var got: 0..3 = 0
    def tell(n: int = 3)
        send Put(n = n) to [p for p in set(Node) if p == OTHER]
    action Tell
        tell()
    on Put(n, urgent)
        require urgent
        got := n + twice() - twice(more = 2, n = 0)
invariant Known: all(got[p] in (0, 3) for p in Node)
reachable Told: got[0] and got[1]
"""
    assert check(text).verdict == "holds"
    assert check(format_text(Source("t.spec", text))).verdict == "holds"
    for right, wrong, code in ("[p for", "[0 for", "E416"), ("n = n", "m = n", "E206"):
        assert [d.code for d in read_text(Source("t.spec", text.replace(right, wrong))).errors] == [
            code
        ]


def test_steps_may_repeat_while_true():
    text = "var n: 0..1 = 0\nsteps run:\n    while True:\n        action Flip:\n            n = 1 - n\n"
    assert check(text + "invariant Small: n < 2\n").verdict == "holds"


def test_a_bag_is_true_unless_it_is_empty():
    text = "var b: bag[bool] = {}\ninvariant Empty: not b and add(b, true)\nterminal: true\n"
    assert check(text).verdict == "holds"


@pytest.mark.parametrize(
    "text",
    [
        "protocol own\n\nenum Answer = None, Some\n\ninvariant Own: None < Some\n",
        "protocol own\n\nsort S\n\ninstance one: S = {None, other}\n",
        "lemma Own: answer != None\n",
        "protocol own\n\nrefines other\n    answer = None\n",
    ],
    ids=["member", "identity", "lemma file", "mapping"],
)
def test_a_name_that_may_be_declared_is_not_respelt(text):
    assert format_text(Source("own.spec", text)) == text
    assert "enum" not in text or check(text + "terminal: true\n").verdict == "holds"


def test_a_module_may_use_the_spellings_of_python(tmp_path):
    module = (
        "const N = 1\nrecord R(n: 0..N = N)\ndef f(q: list[int]) = len(set(q)) if q else None\n"
    )
    (tmp_path / "tools.spec").write_text(f"protocol tools\n{module}")
    claim = "tools.f([1, 1]) == tools.R().n and tools.f([]) is None"
    (spec := tmp_path / "user.spec").write_text(
        f"import tools\ninvariant I: {claim}\nterminal: True\n"
    )
    assert check(spec).verdict == "holds"
    (tmp_path / "tools.spec").write_text(f"protocol tools\n{module}def g = {{1}} | {{2}} - {{1}}\n")
    with pytest.raises(spectrace.SpecErrors, match="without brackets"):
        check(spec)


MISLEADING = """protocol old
var m: map 0..1 -> 0..2 = {i: 0 for i in 0..1}
action Up(i: 0..1)
    require m[i] < 2 and {1} | {2} - {1} == {2}
    m[i] += 1
invariant Small: sum(values(m)) <= 3
terminal: true
instance one:
"""


def test_a_stored_spec_keeps_the_meaning_that_a_new_one_is_refused_for():
    stored = model_of(Source.unpack("old.spec", MISLEADING))
    assert check(stored).distinct_states == 9
    with pytest.raises(spectrace.SpecErrors) as raised:
        model_of(Source("old.spec", MISLEADING))
    assert [d.code for d in raised.value.diagnostics] == ["E110", "E315"]


def test_a_saved_search_of_such_a_spec_goes_on(tmp_path, monkeypatch):
    (spec := tmp_path / "old.spec").write_text(MISLEADING)
    saved = {SPEC_HASH: hash_text(MISLEADING)}
    monkeypatch.setattr(checkpoint, "read_input_hashes", lambda _: saved)
    assert check(load_resumed(spec, tmp_path)).verdict == "holds"
    spec.write_text(MISLEADING.replace("<= 3", "<= 4"))
    with pytest.raises(spectrace.SpecErrors):
        load_resumed(spec, tmp_path)
