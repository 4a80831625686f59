"""A proof that fails says what to do next, and no correct design needs an edit of the spec."""

from __future__ import annotations

from random import Random
from types import SimpleNamespace

import pytest
from short_tries import list_unproved
from tiers import for_seeds
from written import write

import spectrace
from spectrace.core.interface.runtime import TimeLimitExceeded
from spectrace.proofs import shares, tcp_failures
from spectrace.proofs.any_size import UnboundedAttempt
from spectrace.proofs.induction import Attempt
from spectrace.proofs.lemmas import parameters, rounds
from spectrace.proofs.proof import Settings
from spectrace.proofs.smt.plan import FAULT, PRESERVED, Query
from spectrace.proofs.smt.unbounded.terms.shapes import NotEncodable
from spectrace.proofs.undecided import find_obstacle

pytestmark = pytest.mark.verdict


def prove(spec, **options):
    return spectrace.prove(spec, unbounded=True, jobs=1, audit=False, deadlock=False, **options)


def unwrap(result):
    return " ".join(str(result).split())


# Extremes

SHELF = """param slots: int
assume slots >= 1
sort Book
type Slot = 0..slots
var shelf: map Slot -> set[Book]? = {s: none for s in Slot}
var taken: set[Book] = {}
var lent: map Book -> bool = {b: false for b in Book}
def list_full(most: Slot) = {s for s in Slot if s <= most and shelf[s] != none}
def read_last(most: Slot) = the(shelf[max(list_full(most))])
action Put(s: Slot, books: set[Book])
    shelf[s] := books
    taken := books
action Take(s: Slot, book: Book)
    let full = list_full(s)
"""
LAST = "the(shelf[max(full)])"
PLACES = {
    "assignment": f"require full != {{}}\ntaken := {LAST}",
    "guard": f"require full != {{}} and book in {LAST}",
    "condition": f"if full != {{}} and book in {LAST}\n    taken := {{}}",
    "branch": f"taken := {{}} if full == {{}} else {LAST}",
    "let": f"require full != {{}}\nlet books = {LAST}\ntaken := books",
    "quantifier": f"require full != {{}}\nrequire forall b in taken. b in {LAST}",
    "choice": f"require full != {{}}\nchoose b in Book where b in {LAST}\ntaken += {{b}}",
    "loop": f"require full != {{}}\nfor b in Book\n    lent[b] := b in {LAST}",
    "definition": "require full != {}\ntaken := read_last(s)",
}


def write_shelf(body):
    lines = "".join(f"    {line}\n" for line in body.splitlines())
    return f"{SHELF}{lines}instance small: slots = 2, Book = 1\n"


@pytest.mark.mostly_slow(every=5)
@pytest.mark.parametrize("place", PLACES)
def test_a_maximum_needs_no_name(place):
    assert list_unproved(write_shelf(PLACES[place])) == set()


@pytest.mark.mostly_slow(every=5)
@pytest.mark.parametrize("place", PLACES)
def test_the_maximum_of_an_empty_set_is_still_an_error(place):
    body = PLACES[place].replace("full != {}", "true").replace("full == {}", "false")
    assert list_unproved(write_shelf(body)) == {FAULT}


COPIES = """param most: int
assume most >= 1
sort Node
type Version = 0..most
var has: map Node -> set[Version] = {x: {1} for x in Node}
var newest: map Node -> Version = {x: 1 for x in Node}
var is_read: map Version -> bool = {v: v <= 1 for v in Version}
action Fetch(x: Node, v: Version)
    require v >= 1
    has[x] += {v}
    is_read[v] := true
    is_read[v - 1] := true
lemma Read: forall x in Node, v in has[x]. v >= 1 and is_read[v] and is_read[v - 1]
lemma First: forall x in Node. 1 in has[x]
lemma Newest: forall x in Node. newest[x] == 1
instance small: most = 2, Node = 2
invariant Claim: forall x in Node. """
CLAIMS = {
    "key": "is_read[max(has[x])]",
    "least": "is_read[min(has[x])]",
    "before": "is_read[max(has[x]) - 1]",
    "default": "is_read[max(has[x]) if has[x] != {} else 0]",
    "computed": "max(newest[y] for y in Node) + min(newest[y] for y in Node) == 2",
}


@pytest.mark.mostly_slow(every=5)
@pytest.mark.parametrize("claim", CLAIMS)
def test_an_extreme_in_a_claim_has_a_term(claim):
    assert prove(COPIES + CLAIMS[claim] + "\n").verdict == "holds"


FALSE_CLAIMS = {
    "two ranks": "min(v for v in has[x]) + min(0 - v for v in has[x]) == 0",
    "greatest": "max(has[x]) + 0 == 1",
    "least": "min(0 - v for v in has[x]) + 1 == 0",
    "before": "(max(has[x]) - 1) + 0 == 0",
    "default": "(max(has[x]) if has[x] != {} else 1) + 0 == 1",
    "nested": "max(max(has[y]) for y in Node) + 0 == 1",
}


@pytest.mark.mostly_slow(every=5)
@pytest.mark.parametrize("claim", FALSE_CLAIMS)
def test_a_false_claim_about_an_extreme_is_not_proved(claim):
    assert list_unproved(COPIES + FALSE_CLAIMS[claim] + "\n") == {PRESERVED}


UNDEFINED_END = """var a: 0..5 = 1
var b: 0..5 = 0
def below = 0..min(x for x in {a, b} if x > 0)
action Clear
    a := 0
lemma Zero: b == 0
invariant Positive: (GREATEST + 1 if a > 0 else 0) > 0
"""


@pytest.mark.parametrize("other", ["max({a, b})", "max(x + a for x in {0, 1})"])
def test_an_extreme_that_is_always_defined_makes_no_range_endless(other):
    text = "".join(f"var {name}: int = 0\n" for name in "abmn")
    text += (
        f"action Other\n    m := {other}\naction Pair\n    n := max({{(a, 0), (b + 1, 1)}})[0]\n"
    )
    assert not list_unproved(text + "invariant Natural: n >= 0\nlemma Zero: a == 0 and b == 0\n")


def test_a_range_with_an_undefined_end_excludes_no_state():
    assert PRESERVED in list_unproved(UNDEFINED_END.replace("GREATEST", "max(below)"))
    with pytest.raises(NotEncodable, match="the max of computed values"):
        list_unproved(UNDEFINED_END.replace("GREATEST", "max({(y, y) for y in below})[0]"))


def draw_extremes(random):
    pick = random.choice

    def extreme(bound="n"):
        items = pick(["seen", "seen | {n}", f"{{x for x in seen if x <= {bound}}}", "range(0, n)"])
        return pick([f"{pick(['min', 'max'])}({items})"] * 3 + [f"below({bound})"])

    statements = [
        f"top := {extreme()} if seen != {{}} else n",
        f"marks[n] := n > 0 and n == {extreme()}",
        f"require seen == {{}} or {extreme()} <= n",
        f"require forall y in seen. {extreme('y')} <= top",
        f"if n > 0 and {extreme()} < top\n        seen -= {{n}}",
        f"for y in Level\n        marks[y] := seen != {{}} and y == {extreme('y')}",
        "seen += {n}",
    ]
    claims = ["top <= 1", "seen == {} implies top == 0", "not marks[most]", "top <= most"]
    claims += [
        f"forall n in Level. n > 0 and seen != {{}} implies {x}"
        for x in (f"not marks[{extreme()}]", f"{extreme()} + n >= top", f"{extreme()} in seen")
    ]
    claim = pick(claims)
    lines = ["param most: int", "assume most >= 2", "type Level = 0..most"]
    lines += ["var seen: set[Level] = {}", "var top: Level = 0"]
    lines += ["var marks: map Level -> bool = {x: false for x in Level}"]
    lines += ["def below(n: Level) = max({x for x in seen if x <= n} | {0})"]
    lines += ["action See(n: Level)", "    seen += {n}", "action Use(n: Level)"]
    lines += [f"    {x}" for x in sorted(random.sample(statements, 2), key=lambda x: x[0] != "r")]
    return "\n".join([*lines, f"invariant Claim: {claim}", "instance small: most = 2", ""])


@pytest.mark.slow
@for_seeds(range(12), 200)
def test_naming_extremes_proves_nothing_that_a_search_refutes(seed, folder):
    text = draw_extremes(Random(seed))
    found = spectrace.check(text, engine="python", deadlock=False, audit=False)
    assert found.verdict not in ("violated", "spec_fault") or list_unproved(text), text


# Closes

UPLOAD = """network tcp
message Data
single process Sender
    dials Store
    var is_done: bool = false
    action Upload
        require not is_done
        is_done := true
        send Data
        close Store
single process Store
    var has_data: bool = false
    var is_published: bool = false
    on Data
        has_data := true
    on disconnect(Sender)
        is_published := true
invariant Whole: is_published implies has_data
lemma Counted: connection(Sender, Store) == (1 if is_done else 0)
lemma Sent: is_done implies has_data or (exists m in sent Data. m.connection == 0)
lemma Open: has_data or ended_connections(Store, Sender) == {}
"""


def test_without_a_fault_a_close_comes_after_all_messages():
    assert list_unproved(UPLOAD) == set()


@pytest.mark.mostly_slow(every=3)
@pytest.mark.parametrize("fault", ["disconnect", "crash(Sender)", "stop(Sender)"])
def test_a_fault_can_still_end_a_connection_early(fault):
    assert PRESERVED in list_unproved(f"{UPLOAD}instance faulty: fault {fault} <= 1\n")


SESSIONS = """protocol sessions
sort Client
network tcp
message Login
process Client
    dials Server
    action Call
        send Login
single process Server
    var open: set[(Client, int)] = {}
    on Login from c
        open += {(c, connection)}
    on disconnect(Client) from c
        open -= {(c, connection)}
invariant Live: forall (c, n) in open. n not in ended_connections(Server, c)
instance one: Client = 2, fault disconnect <= 1
lemma Known: forall (c, n) in open. n <= connection(Server, c)
"""


@pytest.mark.slow
def test_a_lemma_can_exclude_that_a_first_connection_is_missed():
    talked = "lemma Talked: forall o in open. have_talked(Server, o[0])\n"
    assert (list_unproved(SESSIONS), list_unproved(SESSIONS + talked)) == ({PRESERVED}, set())


# Reports

LETTERS = """network tcp
message Letter(n: 0..9)
single process Writer
    dials Reader
    var written: 0..9 = 0
    action Write
        require written < 9
        written += 1
        send Letter(written)
single process Reader
    var last: 0..9 = 0
    var is_mixed: bool = false
    on Letter(n)
        is_mixed := is_mixed or (n == 8 and last == 9)
        last := n
invariant Ordered: not is_mixed
"""


@pytest.mark.slow
@pytest.mark.parametrize("walks", [True, False], ids=["walks", "samples"])
def test_no_lemma_can_replace_the_order_of_a_connection(walks, monkeypatch):
    if not walks:
        monkeypatch.setattr(tcp_failures, "find_violation", lambda *_: None)
    report = unwrap(prove(LETTERS, max_states=20))
    assert "Letter overtakes Letter" in report and "no lemma can help" in report
    assert "is missing" not in report


HINTED = """sort Key
var a: set[Key] = {}
var b: set[Key] = {}
var c: set[Key] = {}
action Add(k: Key)
    a += {k}
action Copy(k: Key)
    require k in a
    b += {k}
action Pass(k: Key)
    require k in b
    c += {k}
lemma First: b subset a
lemma Last: c subset b or len(c) == 0
lemma Derived: forall k in c. k in a and k not in b
# Derived follows from First
instance one: Key = 2
"""


@pytest.mark.slow
def test_a_failed_hint_is_named_beside_a_counterexample_to_induction():
    text = HINTED.replace("forall k in c. k in a and k not in b", "forall k in b. k in d")
    text = text.replace("var c:", "var d: set[Key] = {}\nvar c:")
    text = text.replace("    a += {k}\n", "    a += {k}\n    d += {k}\n")
    result = prove(text)
    assert result.verdict == "not_inductive" and result.data()["failed_hints"] == ["Derived"]
    assert "the hint `follows from` has failed for Derived" in unwrap(result)
    assert prove(text + "lemma Both: a == d\n").data()["failed_hints"] == []


def test_a_cause_is_named_only_with_evidence():
    text = HINTED.replace("require k in a\n", "let n = len(a)\n    require k in a and n > 1\n")
    text = text.replace("    c += {k}", "    let n = len(b)\n    c += {k} if n > 1 else {}")
    instance = spectrace.bind(text)

    def blame(claim, action, is_inductive=True):
        query = Query(PRESERVED, claim, action)
        sizes = {query: [instance] * is_inductive}
        found = find_obstacle(
            SimpleNamespace(instance=instance, inductive_at=sizes, needed={}), query
        )
        return found and found.text

    assert (blame("First", 1), blame("Derived", 2), blame("Last", 1)) == (None, "len(b)", "len(c)")
    assert blame("Last", 1, is_inductive=False) is None


# Low parameters

JAR = """param scoop: int = 2
var beans: int = 0
action Fill
    beans += scoop
invariant Plenty: beans >= 0
"""


@pytest.fixture
def patient_samples(monkeypatch):
    monkeypatch.setattr(shares, "LOWERED_GLANCE", 600)
    monkeypatch.setattr(shares, "FIRST_LOWERED", shares.Share(seconds=600))


@pytest.mark.slow
@pytest.mark.parametrize("find_lemmas", [False, True])
def test_a_negative_parameter_is_found_before_the_proof(find_lemmas, patient_samples, monkeypatch):
    monkeypatch.setattr(UnboundedAttempt, "encode", None)
    result = prove(JAR, find_lemmas=find_lemmas)
    assert result.exit == 12 and "add `assume scoop >= 0`" in unwrap(result)


def test_a_low_parameter_is_not_blamed_for_another_flaw(patient_samples):
    flawed = spectrace.bind(JAR.replace("beans >= 0", "beans in 0..3"))
    assert parameters.find_low_parameter(flawed, Settings()) is None


# Limits

PAIRS = """sort Key
var a: set[Key] = {}
var b: set[Key] = {}
var c: set[Key] = {}
action Add(k: Key)
    a += {k}
action Copy(k: Key)
    require k in a
    b += {k}
action Pass(k: Key)
    require k in b
    c += {k}
invariant Real: c subset a
terminal: true
instance one: Key = 2
"""


@pytest.mark.slow(drafts=True)
@pytest.mark.parametrize("unbounded", [False, True])
@pytest.mark.parametrize("is_restarted", [False, True])
def test_a_search_keeps_its_lemmas_if_the_prover_has_no_time(
    unbounded, is_restarted, tmp_path, monkeypatch
):
    def run_out(*_):
        raise TimeLimitExceeded

    def stop_search(_, search, __):
        if is_restarted:
            search.restart(search.effort)
            search._drop(search.clauses)
        run_out()

    monkeypatch.setattr(rounds.LemmaSearch, "_try_proof", stop_search)
    for attempt in Attempt, UnboundedAttempt:
        monkeypatch.setattr(attempt, "encode", run_out)
    path = write(tmp_path, PAIRS)
    result = spectrace.prove(path, unbounded=unbounded, find_lemmas=True, write=True, jobs=1)
    assert result.exit == 15 and result.data()["partial_lemmas"]
    assert "inductive in small instances" in unwrap(result)
    monkeypatch.undo()
    assert spectrace.prove(path, unbounded=unbounded, jobs=1).verdict == "holds"
