"""Hints keep the meaning of a spec, and what Python has and a spec lacks gets no correction."""

import re
from textwrap import indent

import pytest

import spectrace
from spectrace.core.base.source import Source
from spectrace.core.spec.language.fixes import apply_replacement
from spectrace.core.spec.language.hints import proposed_replacement
from spectrace.core.spec.language.load import load_model

SPEC = """protocol habits
enum Light = red, amber, green
record Vote(n: 0..3)
var q: seq[0..3] = [1, 2, 1]
var m: map Light -> Vote? = {c: Vote(2) if c == red else none for c in Light}
var t: map Light -> (0..3, bool) = {c: (1, true) for c in Light}
var s: set[0..3] = {1}
var light: Light = amber
var n: int? = 0
var done: bool = false
action Step
    require not done
    done := true
BODY
invariant Same: done implies CLAIM
terminal: true
instance one:
"""


def write(body, claim="true"):
    return SPEC.replace("BODY", indent(body, "    ")).replace("CLAIM", claim)


def list_errors(text):
    with pytest.raises(spectrace.SpecErrors) as raised:
        load_model(Source("habits.spec", text))
    return raised.value.diagnostics


def read_hint(text):
    """The pieces of code in the hint of the first error."""
    return re.findall(r"`(.*?)`", list_errors(text)[0].hint)


def check(text):
    return spectrace.check(text, engine="python").verdict


@pytest.mark.verdict
@pytest.mark.parametrize(
    "wrong",
    [
        "let x = random.choice(q)",
        "require amber in m",
        "q := [x for x in s]",
        "n := 3 / 2",
        "match m[red]\n    case Vote(0)\n        pass",
        "require !n == 1",
        "require n == 1 && done",
        "n := m[red]?.n",
    ],
)
def test_python_that_is_refused_gets_no_correction(wrong):
    assert not any(map(proposed_replacement, list_errors(write(wrong))))


@pytest.mark.parametrize(
    ("wrong", "claim"),
    [
        ("q += 3", "q == [1, 2, 1, 3]"),
        ("s := 2", "s == {2}"),
        ("q := 2", "q == [2]"),
        ("s := []", "not s"),
    ],
)
def test_a_correction_has_the_meaning_of_python(wrong, claim):
    """Python's spelling of each is the literal that the correction writes."""
    (error,) = list_errors(write(wrong))
    right = apply_replacement(write(wrong, claim), error.span, proposed_replacement(error))
    names = {"q": [1, 2, 1], "s": {1}}
    exec(right.splitlines()[error.span.line - 1].strip().replace(":=", "="), names)
    assert eval(claim, names) and check(right) == "holds"


@pytest.mark.verdict
@pytest.mark.parametrize(
    "test",
    [
        "k + 1 in keys(log)",
        "k in slots",
        "let s = slots. k in s",
        "k in log.keys()",
        "slots >= {k}",
        "k in named",
    ],
)
def test_no_test_for_a_key_of_a_map_with_optional_values_is_accepted(test):
    text = "var log: map 0..3 -> bool? = {k: none for k in 0..3}\ndef slots = keys(log)\n"
    text += f"def named = let s = slots. s\ninvariant Full: forall k in range(2). {test}\n"
    (error,) = list_errors(text)
    assert "whose value is none" in error.message
    assert load_model(Source.unpack("stored.spec", text))


def test_no_copy_is_suggested_of_a_variable_whose_first_value_is_chosen():
    text = "var now: 0..2 in 0..2\nsingle process Node\n    action Look\n        require now > 0\n"
    assert [d.hint for d in list_errors(text)] == [
        "keep it in the process, or send it in a message"
    ]


@pytest.mark.parametrize("kind", ["process", "single process"])
def test_a_shared_clock_becomes_a_copy_in_each_process(kind):
    text = f"""protocol lease
{"sort Node" * (kind == "process")}
var now: 0..2 = 0
action Tick
    require now < 2
    now += 1
    UPDATE
{kind} Node
    DECLARATION
    var seen: 0..2 = 0
    action Look
        seen := now
reachable Late: {"exists p: Node. seen[p]" if kind == "process" else "seen"} == 2
terminal: true
instance one: {"Node = 2" * (kind == "process")}
"""
    declaration, _, update = read_hint(text.replace("UPDATE", "").replace("DECLARATION", ""))
    right = text.replace("UPDATE", update).replace("DECLARATION", declaration)
    assert check(right.replace("seen := now", "seen := own_now")) == "holds"


def test_the_hint_for_a_capacity_at_its_bound_works():
    text = """network bag capacity 2
message Ping
single process Node
    action Send
        send Ping
    on Ping
        pass
instance one: bound in_flight <= 2
"""
    assert "above the bound, or leave it out" in " ".join(
        str(spectrace.check(text, engine="python")).split()
    )
    assert {check(text.replace("capacity 2", x)) for x in ("capacity 3", "")} == {"holds"}


@pytest.mark.parametrize(("test", "code"), [("brief", 0), ("n == 0", 20)])
def test_a_parameter_switches_off_the_message_of_an_else(test, code):
    text = f"""param brief: bool = true
message Short
message Long
single process Node
    var n: 0..2 = 0
    action Send
        require n == 0
        if {test}
            send Short
        else
            send Long
    on Short
        n := 1
    on Long
        n := 2
invariant Small: n < 2
terminal: true
instance one:
"""
    assert spectrace.check(text, engine="python", strict=True).exit == code


def test_an_omitted_end_of_a_slice_is_not_explained():
    text = "var q: seq[0..1] = [1]\nvar n: 0..2 = 0\ninvariant Full: q[:n] != []\n"
    assert "q[:n] = 0" not in str(spectrace.check(text, engine="python"))
