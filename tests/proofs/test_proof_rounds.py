"""The loop of adding a lemma and running again: short tries, stored strategies, and reports."""

from __future__ import annotations

import pytest
import z3
from written import check_both, write

import spectrace
from spectrace.core.interface.runtime import TimeLimitExceeded
from spectrace.proofs.any_size import UnboundedAttempt, prepare
from spectrace.proofs.proof import Settings
from spectrace.proofs.refutation import CtiSearch
from spectrace.proofs.smt import plan as p
from spectrace.proofs.smt.plan import Query
from spectrace.proofs.smt.unbounded import strategies
from spectrace.proofs.smt.unbounded.induction import Unbounded

SHELVES = """sort Shelf
var items: map Shelf -> 0..2 = {s: 0 for s in Shelf}
var spare: map Shelf -> 0..2 = {s: 2 for s in Shelf}
var stock: int = 0
action Put(s: Shelf)
    require spare[s] > 0
    spare[s] -= 1
    items[s] += 1
    stock += 1
invariant Stock: stock == sum(items[s] for s in Shelf)
invariant Room: forall s: Shelf. items[s] + spare[s] == 2
terminal: true
instance two: Shelf = 2
"""
CALLS = """sort Caller
network bag
message Ring(tone: 1..2)
message Busy
single process Desk
    on Ring(_) from c
        send Busy to c
process Caller
    var waits: bool = false
    action Dial
        require not waits
        waits := true
        send Ring(2)
    on Busy
        waits := false
instance two: Caller = 2
"""
PAGES = """sort Reader, Word
network fifo
message Page(number: int, words: set[Word])
single process Press
    var printed: int = 0
    action Print(words: set[Word])
        require printed < 3
        printed += 1
        send Page(printed, words)
process Reader
    var read: int = 0
    on Page(number, _)
        read := number
step Onwards: forall r: Reader. read'[r] >= read[r]
terminal: true
instance one: Reader = 1, Word = 1
"""
IN_ORDER = """def log(r: Reader) = channel_log_Press_Reader[r]
lemma Read: forall r: Reader. len(log(r)) == printed and channel_head_Press_Reader[r] == read[r]
lemma Printed: forall r: Reader, m in sent Page to r. m.number <= printed
"""
NUMBERED = "lemma Numbered: forall r: Reader, i in indices(log(r)). log(r)[i].number == i + 1\n"
CHAIRS = """sort Member
quorum Most of Member
param years: int
type Year = 0..years
var backs: set[(Member, Member, Year)] = {}
var since: map Member -> Year = {m: 0 for m in Member}
def has_won(c: Member, y: Year) = exists q: Most. forall m in q. (m, c, y) in backs
action Back(m: Member, c: Member, y: Year)
    backs += {(m, c, y)}
action Chair(c: Member, y: Year)
    require y > since[c] and has_won(c, y)
    since[c] := y
invariant Won:
    forall m: Member. since[m] > 0 implies exists c: Member. has_won(c, since[m]) and since[c] >= since[m]
instance two: Member = 2, years = 1
"""


def prove(spec, **options):
    return spectrace.prove(spec, **{"unbounded": True, "jobs": 1, "audit": False} | options)


def fail_if(monkeypatch, condition):
    """Leaves some attempts undecided."""
    run = Unbounded._run

    def run_others(self, case, *args):
        return z3.unknown if condition(self, case.query) else run(self, case, *args)

    monkeypatch.setattr(Unbounded, "_run", run_others)


def stop(*_):
    raise TimeLimitExceeded


@pytest.mark.slow
def test_a_hard_query_does_not_keep_the_others_from_being_tried(tmp_path, monkeypatch):
    fail_if(monkeypatch, lambda _, query: query.target == "Stock")
    monkeypatch.setattr(Unbounded, "ask", stop)
    monkeypatch.setattr(UnboundedAttempt, "explain", stop)
    queries = prove(write(tmp_path, SHELVES), time_limit=600).data()["queries"]
    assert {x["target"] for x in queries if x["status"] == "unknown"} == {"Stock"}
    assert all(x["tried"] for x in queries)


def test_a_query_that_was_not_tried_is_reported_so(tmp_path, monkeypatch):
    monkeypatch.setattr(Unbounded, "_run", stop)
    monkeypatch.setattr(UnboundedAttempt, "explain", stop)
    result = prove(write(tmp_path, SHELVES), time_limit=600)
    assert "unknown: 6 of 6 queries not tried" in result.lines()
    assert "  invariant Room                not tried: initially, Put" in result.lines()
    assert not result.data()["undecided"]


@pytest.mark.slow
def test_an_undecided_query_is_explained(tmp_path, monkeypatch):
    fail_if(monkeypatch, lambda _, query: query.target == "Stock" and query.kind != p.INITIALLY)
    result = prove(write(tmp_path, SHELVES))
    [entry] = result.data()["undecided"]
    assert entry["construct"]["text"] == "sum(items[s] for s in Shelf)"
    expected = "undecided: Stock (Put)\n  inductive at Shelf = 4\n  likely cause: the sum at "
    assert expected in str(result)


@pytest.mark.slow
def test_a_second_run_repeats_no_failed_attempt(tmp_path, monkeypatch):
    text = SHELVES + "lemma Some: stock >= 0\nlemma Few: forall s: Shelf. spare[s] <= 2\n"
    assert prove(write(tmp_path, text), jobs=2).verdict == "holds"
    attempts = []
    fail_if(monkeypatch, lambda _, query: attempts.append(query))
    file = write(tmp_path, text + "lemma New: stock != -1\n")
    assert prove(file).verdict == "holds"
    _, encoded = prepare(spectrace.bind(file), Settings())
    query = Query(p.FAULT, None, 0)  # it needs Room, which the first attempts leave out
    assert attempts.count(query) == len(list(encoded.cases(query)))
    assert prove(write(tmp_path, text.replace("stock += 1", "stock += 2"))).verdict == "violated"


@pytest.mark.parametrize("method", ["MATCH", "PARTS", "SOLVE", "SOLVE_ALL", "GROUND"])
def test_a_stale_strategy_cannot_assume_its_goal(tmp_path, method):
    text = "var x: int = 0\naction Up\n    x += 1\ninvariant Big: x > 5 and x > 6\n"
    _, encoded = prepare(spectrace.bind(write(tmp_path, text)), Settings())
    stale = strategies.Strategy(getattr(strategies, method), ("Big", "Gone"))
    for query in (Query(p.INITIALLY, "Big"), encoded.plan.implied("Big", frozenset())):
        encoded.strategies.of(query)[0] = stale
        assert encoded.ask_quickly(query).status == "refuted"


@pytest.mark.slow
def test_the_second_encoding_proves_what_relations_leave_open(tmp_path, monkeypatch):
    fail_if(monkeypatch, lambda encoded, _: not encoded.numbers)
    result = prove(write(tmp_path, CHAIRS), audit=True)
    assert result.verdict == "holds" and "any total order" not in str(result)
    monkeypatch.setattr(Unbounded, "_assumptions", lambda _: [z3.BoolVal(False)])
    with pytest.raises(spectrace.AuditError, match="contradict"):
        prove(write(tmp_path, CHAIRS), audit=True)


@pytest.mark.slow
def test_a_proof_about_the_order_of_messages_has_a_counterexample_to_induction(tmp_path):
    file = write(tmp_path, PAGES)
    file.with_suffix(".lemmas").write_text(IN_ORDER, encoding="utf-8")
    result = prove(file)
    assert result.verdict == "not_inductive"
    state = result.proof.cti.trace.initial
    [log], [head] = (state[f"channel_{x}_Press_Reader"].values() for x in ("log", "head"))
    [queue] = (queue for row in state["network"].values() for queue in row.values())
    assert queue and [x.values[:2] for x in queue] == [x.values for x in log[head:]]
    file.with_suffix(".lemmas").write_text(IN_ORDER + NUMBERED, encoding="utf-8")
    assert prove(file, audit=True).verdict == "holds"


@pytest.mark.slow
@pytest.mark.parametrize("network", ["bag", "fifo"])
def test_a_quantifier_over_messages_is_explained_in_its_own_terms(tmp_path, network):
    claim = "invariant Waits: forall c: Caller. forall m in sent Ring from c. waits[c]\n"
    report = str(prove(write(tmp_path, CALLS.replace("bag", network) + claim)))
    assert "is false for c = Caller1, m = Ring(1):\n    waits[c] is false" in report
    assert "depends on waits, Ring, Busy" in report
    assert "no sampled reachable state has this value of Ring\n" in report


def test_a_sum_is_refused_if_an_undefined_field_could_match_every_number(tmp_path):
    sends = "for k in 0..1\n            send Ring(max({t for t in tones if t >= k}) + 1)"
    text = CALLS.replace("1..2", "int").replace("send Ring(2)", sends)
    text = text.replace("    action Dial", "    var tones: set[0..2] = {1}\n    action Dial")
    text += "invariant Soft: sum(m.tone for m in set(sent Ring)) >= 0\n"
    with pytest.raises(spectrace.UnsupportedError, match="a sum over values"):
        prove(write(tmp_path, text))


def test_a_summand_may_compare_a_variable_with_a_quantifier(tmp_path):
    total = "sum(items[s] for s in Shelf if b == (exists t: Shelf. spare[t] > 0))"
    file = write(tmp_path, SHELVES + f"invariant Some: forall b: bool. {total} >= 0\n")
    _, encoded = prepare(spectrace.bind(file), Settings())
    assert encoded.ask(Query(p.INITIALLY, "Some")).status == "proved"


def test_a_quantifier_that_no_message_decides_is_quoted(tmp_path):
    claim = "invariant Rings: forall c: Caller. exists m in sent Ring from c. m.tone > 0\n"
    lines = spectrace.check(write(tmp_path, CALLS + claim), engine="python").lines()
    assert "    exists m in sent Ring from c. m.tone > 0 is false" in lines


@pytest.mark.slow
@pytest.mark.parametrize("network", ["bag", "fifo"])
def test_a_sum_counts_copies(tmp_path, network):
    claim = "invariant Soft: sum(m.tone for m in copies(sent Ring) if m.tone > 1) < 4\n"
    result = check_both(write(tmp_path, CALLS.replace("bag", network) + claim))
    assert [step.action for step in result.trace.steps] == ["Dial", "Dial"]


def test_a_sum_over_messages_must_say_whether_copies_count(tmp_path):
    file = write(tmp_path, CALLS + "invariant Soft: sum(m.tone for m in set(sent Ring)) <= 2\n")
    result = spectrace.check(file, engine="python", strict=True)
    assert result.exit == 0 and not result.not_checked
    with pytest.raises(spectrace.SpecErrors, match="equal messages count once"):
        spectrace.check(file.read_text().replace("set(sent Ring)", "sent Ring"))


@pytest.mark.slow
def test_an_unrelated_assignment_in_a_branch_is_not_blamed(tmp_path):
    text = "".join(f"var {name}: 0..1 = 0\n" for name in ("armed", "source", "copy", "clock"))
    text += "action Tick\n    if armed == 0\n        copy := source\n        clock := 1 - clock\n"
    text += "action Rotate\n    source := copy\n    armed := clock\nterminal: true\n"
    result = prove(write(tmp_path, text + "invariant Zero: copy == 0\n"))
    assert result.data()["relevant"] == ["armed", "source", "copy"]


@pytest.mark.slow
def test_an_undecided_choice_of_a_set_is_explained(tmp_path, monkeypatch):
    fail_if(monkeypatch, lambda _, query: query.target == "One")
    monkeypatch.setattr(CtiSearch, "ask_small", lambda *_: True)
    claim = "invariant One: exists q in subsets(Shelf). len(q) == 1\n"
    report = str(prove(write(tmp_path, SHELVES + claim)))
    assert "likely cause: the `exists` over sets" in report
    assert "inductive at Shelf = 4" in report and "no small instance" not in report


@pytest.mark.slow
def test_the_report_names_the_most_balanced_of_the_small_instances(tmp_path, monkeypatch):
    file = write(
        tmp_path, SHELVES.replace("sort ", "sort Aisle, ").replace("two:", "two: Aisle = 1,")
    )
    tried = [spectrace.bind(file, sizes={"Aisle": a, "Shelf": 4 - a}) for a in (2, 3)]
    monkeypatch.setattr("spectrace.proofs.refutation._list_small_instances", lambda _: tried)
    fail_if(monkeypatch, lambda _, query: query.target == "Stock")
    assert "at sizes up to Aisle = 2, Shelf = 2" in str(prove(file))
