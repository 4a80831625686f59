"""A single process has a name that is a value, and a message may go to a set of processes."""

import re
from textwrap import indent

import pytest

import spectrace
from spectrace.core.base.source import Source
from spectrace.core.spec.language.load import load_model

pytestmark = pytest.mark.verdict

SPEC = """protocol post
sort Reader
network NETWORK
message Note(n: 0..3)
message News(n: 0..3)
single process Press
    var done: bool = false
    var known: set[Reader] in subsets(Reader)
    action Step
        require not done
        done := true
BODY
single process Office
    var got: seq[0..3] = []
    on Note(n)
        got += [n]
process Reader
    var read: seq[0..3] = []
    on News(n)
        read += [n]
invariant Claim: CLAIM
terminal: true
instance two: Reader = 2
"""


def write(body, claim="true", network="fifo"):
    body += "".join(f"\nsend {name}(0)" for name in ("Note", "News") if name not in body)
    text = SPEC.replace("BODY", indent(body, " " * 8))
    return text.replace("CLAIM", claim).replace("NETWORK", network)


def check(text):
    return spectrace.check(text, engine="python", audit=False).verdict


def list_errors(text):
    try:
        load_model(Source("post.spec", text))
    except spectrace.SpecErrors as errors:
        return [f"{x.code} {x.message}" for x in errors.diagnostics]
    return []


ONCE = "len(got) + len(sent Note) == (1 if done else 0)"
TO_KNOWN = "forall r: Reader. (read[r] != [] or sent News(1) to r) == (done and r in known)"
SENDS = {
    "name": ("send Note(1) to Office", ONCE, "fifo"),
    "name over tcp": ("send Note(1) to Office", ONCE, "tcp"),
    "set of the name": ("send Note(1) to {Office}", ONCE, "fifo"),
    "loop over the name": ("for p in {Office}\n    send Note(1) to p", ONCE, "fifo"),
    "empty set": ("send Note(1) to {p for p in {Office} if not done}", "got == []", "fifo"),
    "with and without": ("send Note(1) to Office\nsend Note(2)", "got[:1] != [2]", "fifo"),
    "set of identities": ("send News(1) to known", TO_KNOWN, "fifo"),
    "sent between two": (
        "send Note(1)",
        "(sent Note(1) to Office from Press) == (done and got == [])",
        "fifo",
    ),
    "computed identity": ("pass", "forall r: Reader. not sent News(1) to [r][0]", "fifo"),
    "connection": ("send Note(1)", "let p = Office. connection(Press, p) == 0", "tcp"),
}


@pytest.mark.parametrize("name", SENDS)
def test_a_message_goes_to_those_that_are_named(name):
    assert check(write(*SENDS[name])) == "holds"


def test_the_solver_knows_the_name_of_a_single_process():
    claim = "(sent Note(1) to Office from Press) == done"
    text = write("send Note(1) to Office", claim, "set").replace("got += [n]", "got := [n]")
    result = spectrace.prove(text, unbounded=True, jobs=1, audit=False)
    assert result.verdict == "holds"


def test_an_address_is_evaluated_even_if_it_can_only_be_one_process():
    assert check(write("send Note(1) to [Office][len(known)]")) == "spec_fault"


FOR_TWO = "for r in known\n    for other in known\n        send News(1) to other"
CLOSES = "for r in known\n    close r\n    let _n = connection(Office)"
REFUSED = {
    "sent to another": (("pass", "not sent Note to Press"), "sent to Press, but handled by Office"),
    "sent from another": (("pass", "not sent Note from Office"), "E303"),
    "sent to what may fail": (("pass", "not sent Note to [Office][1]"), "can only be Office"),
    "connection to what may fail": (("pass", "connection(Press, [Office][1]) == 0", "tcp"), "E416"),
    "own past": (("require ended_connections(Office) == {}", "true", "tcp"), "E209"),
    "wrong number of fields": (("send News(1, 2) to known",), "E209"),
    "channel of another round": ((FOR_TWO,), "E410"),
    "channel of a computed address": (("for r in known\n    send News(1) to [r][0]",), "E410"),
    "connection beside a close": ((CLOSES, "true", "tcp"), "other iterations close one"),
}


@pytest.mark.parametrize("name", REFUSED)
def test_a_wrong_address_is_refused(name):
    parts, wanted = REFUSED[name]
    errors = list_errors(write(*parts))
    assert errors and wanted in errors[0], errors


@pytest.mark.parametrize(
    ("statement", "code"), [("Press.missing := true", "E203"), ("twice := true", "E205")]
)
def test_a_target_must_be_one_variable_of_a_process(statement, code):
    text = "".join(f"single process {name}\n    var twice: bool = false\n" for name in "AB")
    errors = list_errors(write(statement) + text)
    assert [x[:4] for x in errors] == [code]


def test_a_handler_can_name_a_single_peer():
    text = write("send Note(1)\nclose Office", "got[:1] != [3] and got[1:] in {[], [3]}", "tcp")
    handler = "    on disconnect(Press) from p\n        got += [3 if p == Press else 2]\n"
    assert check(text.replace("process Reader\n", f"{handler}process Reader\n")) == "holds"


def test_the_members_of_an_enum_are_not_single():
    text = """enum Side = left, right
message Ball
process Side
    var has: bool = false
    action Throw
        send Ball to left
    on Ball
        has := true
invariant Left: not has[right]
terminal: true
"""
    assert check(text) == "holds"


def test_a_send_ends_only_the_tests_that_read_the_network():
    text = """message Ball
var spare: int? = 1
var n: int = 0
def seen = 1 if sent Ball else none
single process Catcher
    on Ball
        pass
action Throw
    require TESTED != none
    send Ball
    let tested = [TESTED]
    n := tested
"""
    for name, kind in ("spare", "seq[int]"), ("seen", "seq[int?]"):
        with pytest.raises(spectrace.SpecErrors, match=re.escape(f"`{kind}`")):
            spectrace.load(text.replace("TESTED", name))


@pytest.mark.parametrize(
    ("own", "claim"),
    [
        ("def have_talked(a: int, b: int) = a < b", "have_talked(1, 2)"),
        ("record have_talked(a: int, b: int)", "have_talked(1, 2).b == 2"),
    ],
    ids=["definition", "record"],
)
def test_a_spec_may_declare_have_talked_itself(own, claim):
    assert check(f"{write('pass', claim)}{own}\n") == "holds"
