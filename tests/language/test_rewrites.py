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
    ("q.append(q.pop(0))", "q == [2, 1, 1]"),
    ("q.pop()", "q == [1, 2]"),
    ("q.remove(1)", "q == [2, 1]"),
    ("del q[1]", "q == [1, 1]"),
    ("s.add(q.pop(1))", "s == {1, 2} and q == [1, 1]"),
    ("first = q.popleft()\nn = first + len(q)", "n == 3"),
    ("q.clear()\ns.clear()\nm.clear()", "q == [] and s == {} and m[red] == none"),
    ("s.update({2, 3})\ns.discard(2)\ns.remove(1)", "s == {3}"),
    ("s |= {2}\ns &= {2, 3}", "s == {2}"),
    ("s |= set(q)", "s == {1, 2}"),
    ("q[0] = q[1] = 3", "q == [3, 3, 1]"),
    ("s = s.union(set(q))", "s == {1, 2}"),
    ("s = set(x + 1 for x in q)\nq = list()", "s == {2, 3} and q == []"),
    ("if s.issubset({1}) and s <= {1, 2}: n = 1", "n == 1"),
    ("del m[red]", "m[red] == none"),
    ("q = {}\ns = []\ns += 2", "q == [] and s == {2}"),
    ("m = dict()", "m[red] == none"),
    ("n = m[red]?.n", "n == 2"),
    ("n = m[light]?.n", "n == none"),
    ("n = m[red].n", "n == 2"),
    ("n = m.get(light, Vote(3)).n", "n == 3"),
    ("n = t.get(red)[0]", "n == 1"),
    ("n = m.pop(red).n", "n == 2 and m[red] == none"),
    ("n = m.pop(amber, Vote(1)).n", "n == 1"),
    ("n = len(m.keys()) + len(m)", "n == 2"),
    ("n = sum(v.n for k, v in m.items())", "n == 2"),
    ("n = sum(v.n for v in m.values())", "n == 2"),
    ("n = sum(a for a, ok in t.values() if ok)", "n == 3"),
    ("let ones = {c: 1 for c in Light}\nn = sum(ones.values()) + max(ones.values())", "n == 4"),
    ("n = sum([1 for c in subsets(s)]) + len([c for c in subsets(s)])", "n == 4"),
    ("q = [x for x in s]", "q == [1]"),
    ("if q and m and len(s) and red in m\n    n += 1", "n == 1"),
    ("if not q or m[red] is None:\n    n = 1\nelse:\n    n = 2", "n == 2"),
    ("n = 1 if m[light] is not None else None", "n == none"),
    ("n = 2 * (n or 0) + 1", "n == 1"),
    ("a, b = True, False\nn, light = (1 if a and not b else 2), Light.red", "n == 1"),
    ("if 0 < q[0] < q[1] <= 2 and not 0 < q[1] < 2\n    n := 1", "n == 1"),
    ("if forall x in s: x == 1\n    n := 1", "n == 1"),
    ("x = random.choice([1, 2])\ny = randint(2, 3)\nrequire x == y\nn = x", "n == 2"),
    ("q = list(range(2))\nn = q.count(1)", "n == 1"),
    ("n = max((x for x in q if x > 2), default=3) + min(q, default=0)", "n == 4"),
    ("n = sum(x in (1, 3) for x in q)", "n == 2"),
    ("let p = {(a, b): a + b for a in 0..1 for b in 0..1}\nn := p[1, 1]", "n == 2"),
    ("choose x from s\nn := x", "n == 1"),
    ("while (q)\n  q.pop()\n  n += 1", "n == 3"),
]


@pytest.mark.parametrize(("wrong", "claim"), STATEMENTS)
def test_one_round_of_hints_corrects_statements(wrong, claim):
    assert check(correct(write(wrong, claim)) + "reachable Ends: done\n") == "holds"


@pytest.mark.parametrize(
    ("wrong", "right"),
    [
        ("const N = 2", "param N: int = 2"),
        ("N = 2", "param N: int = 2"),
        ("var d = False", "var d: bool = false"),
        ("enum Mode: a, b", "enum Mode = a, b"),
        ("var d: list[tuple[int, Set[Light]]] = []", "var d: seq[(int, set[Light])] = []"),
        ("var d: Optional[Light] = None", "var d: Light? = none"),
        ("var d: Light | None = None", "var d: Light? = none"),
        ("var d: dict[Light, int] = {}", "var d: map Light -> int? = {k: none for k in Light}"),
        ("var d: map Light -> int = {}", "var d: map Light -> int? = {k: none for k in Light}"),
        (
            "var d: map int -> int? = {k: none for k in 1..2}",
            "var d: map 1..2 -> int? = {k: none for k in 1..2}",
        ),
        (
            "var d: dict[int, int] = {k: 0 for k in range(3)}",
            "var d: map 0..3 - 1 -> int = {k: 0 for k in 0..3 - 1}",
        ),
        ("var d: dict[int, bool] = {}", "var d: map 0..7 -> bool? = {k: none for k in 0..7}"),
        (
            "var d: dict[Light, list[int]] = {c: [] for c in Light}",
            "var d: map Light -> seq[int] = {c: [] for c in Light}",
        ),
        (
            "var d: dict[Light, int] = defaultdict(int)",
            "var d: map Light -> int = {x1: 0 for x1 in Light}",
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
invariant Low: all(p.term < 2 and not seen[p].get(p)[1:] for p in Node)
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


@pytest.mark.parametrize(("limit", "verdict"), [(20, "holds"), (21, "spec_fault")])
def test_while_becomes_a_loop_that_is_never_cut_short(limit, verdict):
    assert check(correct(write(f"while n < {limit}\n    n += 1", f"n == {limit}"))) == verdict


def test_hidden_errors_are_reported_at_the_lines_of_the_user():
    text = write("while q\n    let x = q[0]\n    x := 1\n    n = missing")
    first = text.splitlines().index("    while q") + 1
    assert [(d.span.line - first, d.message) for d in list_errors(text)] == [
        (0, "a step has no `while`, since it must end"),
        (2, f"`x` is the name of line {first + 1}, not a variable"),
        (3, "`=` does not assign"),
        (3, "unknown name `missing`"),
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


def test_match_becomes_if():
    cases = ["red", "amber | green if q == []", "amber", "_"]
    wrong = "".join(f"    case {case}\n        n := {i}\n" for i, case in enumerate(cases))
    heads = read_hint(write(f"match light\n{wrong}"))
    right = "".join(f"{head}\n    n := {i}\n" for i, head in enumerate(heads))
    assert heads[-1] == "else" and check(write(right, "n == 2")) == "holds"


def test_a_case_with_fields_tests_the_kind_of_record():
    wrong = "match m[red]\n    case Vote(0)\n        pass\n    case Vote(k)\n        pass\nn := 1"
    assert read_hint(write(wrong)) == ["if m[red] == Vote(0)", "elif m[red] in Vote"]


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
