"""Dictionaries mean what they mean in Python, or are refused. fuzz/test_random_python.py draws more."""

import json
import pickle
from textwrap import indent

import pytest
from fuzz.compiled_python import check_compiled

import spectrace
from spectrace.core.base.errors import BindError, SpecErrors
from spectrace.core.base.source import Source
from spectrace.core.spec.language.format import format_text
from spectrace.core.spec.language.load import load_model
from spectrace.core.spec.typed.values import make_dict

pytestmark = pytest.mark.verdict

HEAD = """protocol t
sort Node
record Row(c: int)
var d: dict[int, int] = {1: 2, 3: 2}
var r: dict[int, Row] = {1: Row(0)}
var g: dict[int, set[int]] = {1: {1}}
var p: dict[int, int]? = {}
var m: map 0..1 -> int = {k: k for k in 0..1}
var n: int = 0
var done: bool = false
"""


def write_step(body, claim="true", head=HEAD):
    return f"""{head}action Step
    require not done
    done := true
{indent(body, "    ")}
invariant Claim: done implies ({claim})
terminal: true
instance two: Node = 2
"""


def check(text, **options):
    return spectrace.check(text, engine="python", audit=False, **options)


EFFECTS = {
    "copies": ("let e = dict(d)\ne[5] := 1\ndel e[1]\nn := len(d)\nd := e", "(n, d) == (2, {3: 2, 5: 1})"),
    "removal from a copy": ("for k, v in list(d.items())\n    if k > v\n        del d[k]", "d == {1: 2}"),
    "changed values": (
        "for k, v in r.items()\n    v.c += k\nfor v in g.values()\n    v.add(2)",
        "r == {1: Row(1)} and g == {1: {1, 2}}",
    ),
    "a value that is assigned": ("for v in d.values()\n    v += 1\n    n += v", "n == 6 and d[1] == 2"),
    "pairs": ("for x in d.items()\n    n += x[0]\nfor (a, b), v in {(1, 2): 3}.items()\n    n += a + b + v", "n == 10"),
    "an optional one": ("p[1] := 1\np[1] += 1\nd |= p", "p == {1: 2} and d == {1: 2, 3: 2}"),
    "a map has every key": (
        "for k in m\n    n += m.get(k + 1, 7)\nd := m",
        "n == 8 and d == {0: 0, 1: 1} and m.items() == d.items() and len(m) == 2",
    ),
    "the last value counts": ("d := {n: 1, 0: 2} | dict([(1, 1), (1, 3)])", "d == {0: 2, 1: 3}"),
    "a sequence of keys": ("d := {x % 2: x for x in [0, 1, 2]}", "d == {0: 2, 1: 1}"),
    "update": (
        "d.update({(4, 1)})\nd.update(dict((k + 4, v) for k, v in d.items()))\ng[1].update(r)",
        "sorted(d) == [1, 3, 4, 5, 7, 8] and g[1] == {1}",
    ),
    "order of values": (
        "d[0] := 5\nn := max(d.values(), key = lambda v: -v)",
        "sorted(d.values()) == [2, 2, 5] and n == 2",
    ),
    "ranges": (
        "m := {k: 1 for k in range(1 + 1)}\nd := {k: 1 for k in range(len(Node) + 1)}",
        "m.items() == {(0, 1), (1, 1)} and len(d) == 3",
    ),
    "two at once": ("d, r := {7: 1}, {k: v for k, v in (r | r).items()}", "d == {7: 1} and r"),
    "untyped values": ("pass", "{1: {2: 3}} != ({k: {} for k in d} | {k: {} for k in r})"),
    "with": ("d := d with [4] = 1", "keys(d) == {1, 3, 4}"),
    "none is a value": ("n := len({1: none})", "n == 1 and {1: none} != {} and {1: {}} != {1: {2: 3}}"),
    "empty ones": (
        "n := len({k: 1 for k in 1..0}) + len(dict()) + len(dict({}))",
        "n == 0 and 1 not in dict({}) and dict({}) == {} and dict({}).get(1, 0) == 0",
    ),
    "several loops": (
        "let e = {(a, b): {} for a in d for b in r}\nn := len(e)",
        "n == 2 and {a: {} for a in d for b in r} == {1: dict(d) if n == 0 else {}, 3: {}}",
    ),
}  # fmt: skip


@pytest.mark.parametrize("name", EFFECTS)
def test_a_step_has_its_effect(name):
    result = check(write_step(*EFFECTS[name]))
    assert result.verdict == "holds", str(result)


@pytest.mark.parametrize(
    ("body", "message"),
    [
        ("n := d[2]", "does not have this key"),
        ("del d[2]", "does not have this key"),
        ("r[2].c := 1", "does not have this key"),
        ("n := d.get(1, d[2])", "does not have this key"),
        ("d := {v: k for k, v in d.items()}", "different values for one key"),
    ],
)
def test_an_evaluation_error(body, message):
    result = check(write_step(body))
    assert result.exit == 75
    assert message in " ".join(str(result).split())


@pytest.mark.parametrize(
    ("body", "message"),
    [
        ("for k in d\n    del d[k]", "during a `for` over it"),
        ("for k in d\n    n := k", "order of the iterations"),
        ("for k in d\n    d[k + 1] := 1", "order of the iterations"),
        ("for k in d\n    d[k] := len(d)", "other iterations change it"),
        ("for k, v in r.items()\n    v.c += 1\n    r[k] := Row(5)", "would also change"),
        ("d.popitem()", "has no order"),
        ("let x = d.values()", "duplicates but no order"),
        ("let x = d.keys()\nd[5] := 1\nn := len(x)", "second name"),
        ("let x = d.items()\ndel d[1]\nn := len(x)", "second name"),
        ("let x = {1: r[1]}\nr[1].c := 1\nn := x[1].c", "second name"),
        ("let x = {k: v for k, v in r.copy().items()}\nr[1].c := 1\nn := x[1].c", "second name"),
        ("let x = r | {2: Row(0)}\nr[1].c := 1\nn := x[1].c", "second name"),
        ("g.setdefault(len(g), {}).add(1)", "its own key"),
        ("n := d[true]", "cannot be a key"),
        ("n := d.get(1, true)", "the default"),
        ("n := sum(n.values())", "has no method"),
        ("for x in n.values()\n    pass", "has no method"),
        ("n := int(1 in n.values())", "has no method"),
        ("n := d.c", "is a dictionary"),
        ("d := {1: 1, true: 2}", "among values"),
        ("d := {k: missing for k in d}", "unknown name"),
        ("d := d | {1}", "a union of"),
        ("d := dict(1)", "is a number"),
        ("d := dict(d, d)", "takes one argument"),
        ("m := {}", "is of type `map"),
        ("n := int(0 in m)", "for every key"),
        ("m := {(a, b): 0 for a, b in Node}", "unpacks tuples"),
        ("m := {0: 1}", "is of type `map"),
    ],
)
def test_a_mistake_is_refused_once(body, message):
    with pytest.raises(SpecErrors) as raised:
        load_model(Source("t.spec", write_step(body)))
    (error,) = (x for x in raised.value.diagnostics if x.severity == "error")
    assert message in error.message


def test_the_error_in_a_loop_names_the_method_as_it_is_written():
    with pytest.raises(SpecErrors, match="has no method `values`"):
        check(write_step("for x in n.values()\n    pass"))


def test_compiled_python_tests_what_is_stored():
    head = HEAD + "var small: dict[int, 0..1] = {}\n"
    assert check_compiled(write_step("small[0] := 1", "small", head)).verdict == "holds"
    assert check_compiled(write_step("small := d", "small", head)).verdict == "spec_fault"


def test_empty_dictionaries_in_machine_code():
    body = "let e = dict({})\ne.pop(n, 0)\nn := len(e) + int(n in e)\n"
    body += "n += len({k + 1: 0 for k in ({} if d[1] > 0 else {})})"
    assert spectrace.check(write_step(body, "n == 0"), audit=False).verdict == "holds"


def test_a_dictionary_is_no_record():
    text = "protocol t\nrecord R(n: int)\ntype D = dict[int, int]\ntype Either = R or D\n"
    with pytest.raises(SpecErrors, match="is not a record"):
        load_model(Source("t.spec", text))
    with pytest.raises(SpecErrors, match="two branches"):
        load_model(Source("t.spec", write_step("let _x = d if done else Row(0)")))


def test_a_scenario_names_a_dictionary():
    text = """protocol t
sort Node
var d: dict[Node, map bool -> bool] = {}
action Put(x: dict[Node, map bool -> bool])
    d := x
scenario one
    Put({Node1: {false: true, true: false}})
    expect d[Node1][false]
instance one: Node = 1
"""
    assert check(text).exit == 0


def test_a_map_that_may_lack_keys_is_a_dictionary():
    head = """protocol t
sort Node
var done: bool = false
var a: map Node -> bool = {}
var b: map Node -> map int -> int = {n: {} for n in Node}
var c: map 0..2 -> map int -> int = {0: {}}
var e: map 0..2 -> int = {k: 0 for k in 0..2 if k > 0}
"""
    claim = "not a and all(not x for x in b.values()) and c == {0: {}} and 0 not in e"
    assert check(write_step("pass", claim, head)).verdict == "holds"


def test_the_values_of_the_type_are_not_listed():
    with pytest.raises(BindError, match="since it has a dictionary"):
        check(write_step("pass", "forall x: dict[Node, bool]. len(x) < 3"))


def test_a_dictionary_with_many_possible_keys_fits_into_a_state():
    head = "protocol t\nsort Node\nvar d: dict[0..99999, bool] = {}\nvar done: bool = false\n"
    result = spectrace.check(write_step("d[7] := true", "7 in d", head), engine="native")
    assert (result.exit, result.distinct_states) == (0, 2)


def test_the_values_of_a_listed_dictionary_need_bounds():
    with pytest.raises(SpecErrors, match="`int` has no bounds"):
        check(write_step("n := int(exists x: dict[bool, int]. len(x) > 1)"))


@pytest.mark.parametrize(
    ("kind", "count"),
    [
        ("Small", 9),
        ("Small?", 10),
        ("(Small, bool)", 18),
        ("Box or Stop", 10),
        ("seq[Small, 1]", 10),
        ("set[Small, 1]", 10),
        ("bag[Small, 1]", 10),
        ("map 0..0 -> Small", 9),
        ("dict[0..0, Small]", 10),
    ],
)
def test_a_parameter_takes_each_dictionary_once(kind, count):
    text = f"""protocol t
type Small = dict[bool, bool]
record Box(inside: Small)
record Stop()
var done: bool = false
action Take(_x: {kind})
    require not done
    done := true
terminal: true
instance one:
"""
    assert check(text).transitions == count


def test_the_formatter_writes_the_type():
    text = "protocol t\n\nvar d: dict[int, dict[int, bool?]] = {1: {}}\n"
    assert format_text(Source("t.spec", text.replace("dict[int, b", "Dict[ int,b"))) == text


TALLY = """protocol tally
sort Node
message Report(counts: dict[int, bool])
single process Clerk
    var votes: dict[Node, int?] = {}
    var pairs: dict[(Node, int), bool] = {}
    var flags: dict[bool, int] = {}
    action Vote(n: Node)
        require n not in votes and not flags
        votes[n] := none
        pairs[(n, 7)] := true
        flags[true] := 1
        send Report({70: true})
    on Report(counts)
        require flags
        for n in votes
            votes[n] := len(counts)
        del flags[true]
invariant Few: len(votes) < 2
terminal: true
instance two: Node = 2
"""


def test_a_counterexample_shows_dictionaries(tmp_path):
    (spec := tmp_path / "tally.spec").write_text(TALLY)
    result = check(spec)
    assert result.exit == 12
    for line in "votes: {}", "votes[Node1]: (absent) → none", "flags[true]: 1 → (absent)":
        assert line in str(result)
    assert "sends Report({70: true})" in str(result)
    state = result.trace.steps[0].state
    assert state["votes"] == {"Node1": None} and state["votes"]["Node1"] is None
    assert state["flags"] == make_dict({True: 1})
    assert repr(state["flags"]) == "{True: 1}"
    assert pickle.loads(pickle.dumps(state["flags"])) in {state["flags"]}
    written = json.loads(json.dumps(result.data()))["trace"][1]["state"]
    assert written["votes"] == {"Node1": None}
    assert written["pairs"] == [[["Node1", 7], True]]
