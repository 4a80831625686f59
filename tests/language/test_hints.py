"""The hint for a habit from Python is a rewrite that compiles, and keeps the meaning."""

import re
from textwrap import indent

import pytest

import spectrace
from spectrace.core.base.source import Source
from spectrace.core.spec.language import corrections
from spectrace.core.spec.language.fixes import apply_replacement
from spectrace.core.spec.language.hints import proposed_replacement
from spectrace.core.spec.language.load import load_model
from spectrace.editors.lsp.document import Document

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


def correct(text):
    """The text after one round of hints."""
    for d in reversed(list_errors(text)):
        new = proposed_replacement(d)
        assert new is not None and new.strip() in d.hint, d.render()
        text = apply_replacement(text, d.span, new)
    return text


def check(text):
    return spectrace.check(text, engine="python").verdict


STATEMENTS = [
    ("q -= [1]", "q == [2]"),
    ("q.append(3)", "q == [1, 2, 1, 3]"),
    ("q.extend(q.copy())", "len(q) == 6"),
    ("s |= {2}\ns &= {2, 3}", "s == {2}"),
    ("s |= set(q)", "s == {1, 2}"),
    ("q[0] = q[1] = 3", "q == [3, 3, 1]"),
    ("s = s.union(set(q))", "s == {1, 2}"),
    ("s = set(x + 1 for x in q)\nq = list()", "s == {2, 3} and q == []"),
    ("if s.issubset({1}) and s <= {1, 2}: n = 1", "n == 1"),
    ("q = {}\ns = []\ns += 2", "q == [] and s == {2}"),
    ("m = dict()", "m[red] == none"),
    ("n = m[red]?.n", "n == 2"),
    ("n = m[light]?.n", "n == none"),
    ("n = m[red].n", "n == 2"),
    ("if not q or m[red] is None:\n    n = 1\nelse:\n    n = 2", "n == 2"),
    ("n = 1 if m[light] is not None else None", "n == none"),
    ("a, b = True, False\nn, light = (1 if a and not b else 2), Light.red", "n == 1"),
    ("if 0 < q[0] < q[1] <= 2 and not 0 < q[1] < 2\n    n := 1", "n == 1"),
    ("if forall x in s: x == 1\n    n := 1", "n == 1"),
    ("q = list(range(2))\nn = q.count(1)", "n == 1"),
    ("n = max((x for x in q if x > 2), default=3) + min(q, default=0)", "n == 4"),
    ("n = sum(x in (1, 3) for x in q)", "n == 2"),
    ("let p = {(a, b): a + b for a in 0..1 for b in 0..1}\nn := p[1, 1]", "n == 2"),
    ("choose x from s\nn := x", "n == 1"),
    ("s.update({2, 3})\ns.discard(2)", "s == {1, 3}"),
    ("first = q[0]\ns.add(0)\nn = first + len(q)", "n == 4"),
    ("n = sum([1 for c in subsets(s)])", "n == 2"),
    ("if q and len(s)\n    n += 1", "n == 1"),
]


@pytest.mark.parametrize(("wrong", "claim"), STATEMENTS)
def test_one_round_of_hints_corrects_statements(wrong, claim):
    assert check(correct(write(wrong, claim)) + "reachable Ends: done\n") == "holds"


@pytest.mark.parametrize(
    ("wrong", "right"),
    [
        ("const N = 2", "def N = 2"),
        ("N = 2", "def N = 2"),
        ("var d = False", "var d: bool = false"),
        ("enum Mode: a, b", "enum Mode = a, b"),
        ("var d: list[tuple[int, Set[Light]]] = []", "var d: seq[(int, set[Light])] = []"),
        ("var d: Optional[Light] = None", "var d: Light? = none"),
        ("var d: Light | None = None", "var d: Light? = none"),
        (
            "var d: dict[Light, list[int]] = {c: [] for c in Light}",
            "var d: map Light -> seq[int] = {c: [] for c in Light}",
        ),
        ("def f() -> bool:\n    return done", "def f()\n    = done"),
        ("var sent: int = 0\ndef f() = sent + 1", "var sent_: int = 0\ndef f() = sent_ + 1"),
        ("instance two", "instance two:"),
    ],
)
def test_one_round_of_hints_corrects_declarations(wrong, right):
    assert correct(f"{write('pass')}{wrong}\n") == f"{write('pass')}{right}\n"


PROCESSES = """sort Node
message Put(term: int, ok: bool)
process Node
    var term: int = 0
    var seen: map Node -> seq[int] = {p: [] for p in Node}
    action Start when term == 0
        broadcast Put(ok=True, term=1)
    on Put(term, ok) from p
        if ok and term > self.term:  # only later ones
            self.term = term
            self.seen[p].append(term)
invariant Low: all(p.term < 2 and not seen[p][p][1:] for p in Node)
"""


def test_one_round_of_hints_corrects_a_process():
    assert correct(PROCESSES).splitlines()[5:] == [
        "    action Start",
        "        require term == 0",
        "        send Put(1, true)",
        "    on Put(term_, ok) from p",
        "        if ok and term_ > term  # only later ones",
        "            term := term_",
        "            seen[p] += [term_]",
        "invariant Low: all(term[p] < 2 and seen[p][p][1:] == [] for p in Node)",
    ]


@pytest.mark.verdict
@pytest.mark.parametrize(
    "wrong",
    [
        "s.remove(2)",  # Python raises an error for what is missing
        "del m[amber]",
        "q.pop()",
        "n := q.pop(0 if done else 2)",
        "let x = random.choice(q)",
        "n := len(m.keys())",  # none is a value, and no absent key
        "n := len(m)",
        "require all(v != none for v in m.values())",
        "require amber in m",
        "require n",  # 0 is false too
        "n := len([a for a in s for b in Light])",
        "q := [x for x in s]",
        "n := 3 / 2",
        "while done\n    pass",
        "match m[red]\n    case Vote(0)\n        pass",
        "row = q\nq[0] := 2\nn := row[0]",
    ],
)
def test_no_correction_changes_the_meaning(wrong):
    errors = [d for d in list_errors(write(wrong)) if not getattr(d, "is_guess", False)]
    assert errors and {proposed_replacement(d) for d in errors} <= {None, ":="}


@pytest.mark.parametrize("kind", ["dict[int, bool]", "dict[Light, int]", "map Light -> int"])
def test_a_dictionary_gets_no_invented_type(kind):
    assert not any(map(proposed_replacement, list_errors(f"{write('pass')}var d: {kind} = {{}}\n")))


@pytest.mark.verdict
@pytest.mark.parametrize("keys", ["keys(log)", "slots"])
def test_no_test_for_a_key_of_a_map_with_optional_values_is_accepted(keys):
    text = "var log: map 0..3 -> bool? = {k: none for k in 0..3}\ndef slots = keys(log)\n"
    (error,) = list_errors(f"{text}invariant Full: forall k in range(2). k + 1 in {keys}\n")
    assert "whose value is none" in error.message


def test_hidden_errors_are_reported_at_the_lines_of_the_user():
    text = write("q[0] = q[1] = 3\nlet x = q[0]\nx := 1\nn = missing")
    first = text.splitlines().index("    q[0] = q[1] = 3") + 1
    assert [(d.span.line - first, d.message) for d in list_errors(text)] == [
        (0, "`=` does not assign"),
        (2, f"`x` is the name of line {first + 1}, not a variable"),
        (3, "unknown name `missing`"),
        (3, "`=` does not assign"),
    ]


@pytest.mark.parametrize(
    ("wrong", "hint"),
    [
        ("n := len(q) + q.pop(0)", "`x in s`"),  # the effect cannot go first
        ("n := 1 if done else q.pop()", "`x in s`"),
        ("let all_of = t.values()", "`x in s`"),  # neither a set nor a sequence is sure to be meant
        ("q := [c for c in {s}]", "a set is"),  # a set would not fit
        ("lihgt := red", "did you mean `light`?"),
        ("n := 1 if 1 else 2", ""),
        ("if done\n    fresh := 1\nn := fresh", "a local gets its value once"),
    ],
)
def test_no_rewrite_is_offered_that_fails_or_guesses(wrong, hint):
    hints = [d.hint or "" for d in list_errors(write(wrong))]
    assert any(x.startswith(hint) for x in hints) and not any("write" in x for x in hints)


def test_a_guess_at_a_name_uncovers_nothing():
    assert [d.code for d in list_errors(write("let x = lihgt\nn := x"))] == ["E203"]


@pytest.mark.parametrize("limit", ["MAX_WORK", "MAX_WIDTH"])
def test_a_large_text_keeps_its_first_errors(limit, monkeypatch):
    monkeypatch.setattr(corrections, limit, 1)
    assert [d.hint for d in list_errors(write("n = None"))] == ["write `:=`"]


def test_editors_get_the_same_hints():
    (problem,) = Document("habits.spec", write("n = None")).problems
    assert problem.hint == "write `n := none`"


def test_no_copy_is_suggested_of_a_variable_whose_first_value_is_chosen():
    text = "var now: 0..2 in 0..2\nsingle process Node\n    action Look\n        require now > 0\n"
    assert [d.hint for d in list_errors(text)] == [
        "keep it in the process, or send it in a message"
    ]


def test_a_conditional_message_becomes_two_sends():
    messages = "message Yes(k: int)\nmessage No\n"
    wrong = write("send Yes(1) if q != [] else No", "sent Yes(1) and not sent No")
    assert check(correct(wrong + messages)) == "holds"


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
