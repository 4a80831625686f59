"""The hint for a habit from Python is a rewrite that compiles, and keeps the meaning."""

import re
from textwrap import indent

import pytest

import spectrace

SPEC = """protocol habits
enum Light = red, amber, green
record Vote(n: 0..3)
var q: seq[0..3] = [1, 2, 1]
var m: map Light -> Vote? = {c: Vote(2) if c == red else none for c in Light}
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


def read_hint(text):
    """The pieces of code in the hint of the first error."""
    with pytest.raises(spectrace.SpecErrors) as raised:
        spectrace.check(text, engine="python")
    return re.findall(r"`(.*?)`", raised.value.diagnostics[0].hint)


def check(text):
    return spectrace.check(text, engine="python").verdict


@pytest.mark.parametrize(
    ("wrong", "around", "claim"),
    [
        ("q -= [1]", "{}", "q == [2]"),
        ("q.append(3)", "{}", "q == [1, 2, 1, 3]"),
        ("q.pop()", "{}", "q == [1, 2]"),
        ("del m[red]", "{}", "m[red] == none"),
        ("m[red]?.n", "n := {}", "n == 2"),
        ("m[light]?.n", "n := {}", "n == none"),
        ("m.get(light, Vote(3))", "n := ({}).n", "n == 3"),
        ("m.keys()", "n := len({})", "n == 1"),
        ("m.items()", "n := sum(v.n for _, v in {})", "n == 2"),
        ("q", "if {}\n    n := 1", "n == 1"),
        ("m[light] is not None", "n := 1 if {} else 2", "n == 2"),
        ("m", "n := len({})", "n == 1"),
        ("{}", "m := {}", "m[red] == none"),
    ],
)
def test_the_last_code_of_the_hint_replaces_the_mistake(wrong, around, claim):
    right = read_hint(write(around.format(wrong)))[-1]
    assert check(write(around.format(right), claim)) == "holds"


@pytest.mark.parametrize(("limit", "verdict"), [(20, "holds"), (21, "spec_fault")])
def test_while_becomes_a_loop_that_is_never_cut_short(limit, verdict):
    head, test, jump, guard = read_hint(write(f"while the(n) < {limit}\n    n := the(n) + 1"))
    body = f"{head}\n    {test}\n        {jump}\n    {guard}\n    n := the(n) + 1"
    assert check(write(body, f"n == {limit}")) == verdict


def test_match_becomes_if():
    cases = ["red", "amber | green if q == []", "amber", "_"]
    wrong = "".join(f"    case {case}\n        n := {i}\n" for i, case in enumerate(cases))
    heads = read_hint(write(f"match light\n{wrong}"))
    right = "".join(f"{head}\n    n := {i}\n" for i, head in enumerate(heads))
    assert heads[-1] == "else" and check(write(right, "n == 2")) == "holds"


def test_a_dictionary_becomes_a_map_of_options():
    (right,) = read_hint(write("pass") + "var d: dict[Light, 0..3] = {}\n")
    assert check(write("d[red] := 1", "d[amber] == none") + f"var d: {right}\n") == "holds"


def test_a_dictionary_with_each_key_keeps_its_values():
    (right,) = read_hint(write("pass") + "var d: dict[Light, 0..3] = {k: 2 for k in Light}\n")
    assert check(write("d[red] := 1", "d[amber] == 2") + f"var d: {right}\n") == "holds"


def test_a_conditional_message_becomes_two_sends():
    messages = "message Yes(k: int)\nmessage No\n"
    test, yes, otherwise, no = read_hint(write("send Yes(1) if q != [] else No") + messages)
    right = write(f"{test}\n    {yes}\n{otherwise}\n    {no}", "sent Yes(1) and not sent No")
    assert check(right + messages) == "holds"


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
