"""The lemma search: the lemmas that it finds parse and complete the proof, or it says why not."""

from __future__ import annotations

import re
from pathlib import Path
from queue import Queue
from unittest.mock import Mock

import pytest
from tiers import long

import spectrace
from spectrace.core.base.source import Source
from spectrace.core.base.spec_files import read
from spectrace.core.engines.results import Verdict
from spectrace.core.interface.runtime import TimeLimitExceeded
from spectrace.core.spec.instantiate.bind import bind
from spectrace.core.spec.language.load import load_model
from spectrace.core.spec.language.parsing.parse import parse
from spectrace.core.spec.language.syntax import PropertyDecl
from spectrace.core.spec.typed.instance import Instance
from spectrace.proofs.any_size import prove_any
from spectrace.proofs.induction import Settings, prove
from spectrace.proofs.lemmas import search as clause_search
from spectrace.proofs.lemmas import status
from spectrace.proofs.lemmas.families import list_families
from spectrace.proofs.lemmas.find import Finder, FoundLemmas


def without_lemmas(spec: str) -> Source:
    """The text of a shipped spec without its lemmas."""
    source = read(spec)
    lines = source.text.split("\n")
    for d in parse(source).decls:
        if isinstance(d, PropertyDecl) and d.kind == "lemma":
            for n in range(d.span.line - 1, d.expr.span.end_line):
                lines[n] = ""
            lines = [
                "" if line.strip() == f"expect violates {d.name.name}" else line for line in lines
            ]
    assert lines != source.text.split("\n")
    return Source(source.name, "\n".join(lines))


def find_lemmas(
    source: Source, instance: str | None, unbounded: bool, seconds: float = 100.0
) -> tuple[Instance, FoundLemmas]:
    bound_instance = bind(load_model(source), instance)
    return bound_instance, Finder(
        bound_instance, Settings(deadlock=not unbounded), unbounded, seconds
    ).run()


def with_lemmas(source: Source, search: FoundLemmas, instance: Instance) -> Instance:
    return bind(
        load_model(Source(source.name, "\n".join([source.text, *search.lemmas, ""]))), instance.name
    )


ANY = [
    "two_phase_commit",
    *(
        pytest.param(s, marks=pytest.mark.slow)
        for s in ("lock_server", "ring_election", "raft_election")
    ),
]


@pytest.mark.slow(drafts=True)
@pytest.mark.parametrize("spec", ANY)
def test_lemmas_for_any_size_are_found(spec: str) -> None:
    source = without_lemmas(spec)
    bound_instance, search = find_lemmas(source, None, True)
    assert search.proof is not None and search.lemmas, search.failure
    assert prove_any(bound_instance, Settings()).verdict is not Verdict.HOLDS
    assert (
        prove_any(with_lemmas(source, search, bound_instance), Settings()).verdict is Verdict.HOLDS
    )


TEXT = """
protocol tokens
sort Node
network set
message Token(node: Node)
var holder: Node? = none
var done: set[Node] = {}
action First(n: Node)
    require holder == none and done == {}
    holder := n
    done += {n}
    send Token(n)
action Hand(n: Node, m: Node)
    require holder == n and m not in done
    holder := m
    done += {m}
    send Token(m)
invariant HolderWasTold: forall n: Node. holder == n implies sent Token(n)
invariant ToldAreDone: forall n: Node. sent Token(n) implies not (n not in done and holder != none)
terminal: done == Node
instance three: Node = 3
"""


@pytest.mark.slow
def test_lemmas_of_an_instance_are_found_and_can_be_pasted() -> None:
    source = Source("tokens.spec", TEXT)
    bound_instance, search = find_lemmas(source, None, False)
    assert search.proof is not None, search.failure
    assert prove(with_lemmas(source, search, bound_instance), Settings()).verdict is Verdict.HOLDS


HANDLERS = """
protocol handlers
sort Node
network set
message Done(node: Node)
single process Log
    var told: set[Node] = {}
    on Done(n)
        told += {n}
single process Judge
    var ended: set[Node] = {}
    on Done(n)
        ended += {n}
process Node
    var over: bool = false
    action End
        over := true
        send Done(self)
invariant EndedAreOver: forall n: Node. n in ended implies over[n]
terminal: true
instance three: Node = 3
"""


@pytest.mark.parametrize("unbounded", [False, True])
def test_actions_with_the_same_name_are_distinguished(unbounded: bool) -> None:
    _, search = find_lemmas(Source("handlers.spec", HANDLERS), None, unbounded)
    assert search.proof is not None, search.failure


LOCK = """
protocol lock
sort Node
var under_way: set[(Node, Node)] = {}
var holders: set[Node] in {s for s in subsets(Node) if exists n: Node. s == {n}}
action Hand(a: Node, b: Node)
    require a in holders
    under_way += {(a, b)}
    holders -= {a}
action Take(a: Node, b: Node)
    require (a, b) in under_way
    under_way -= {(a, b)}
    holders += {b}
invariant Mutex: forall a, b in holders. a == b
instance three: Node = 3
"""

ANSWERS = """
protocol answers
sort Client, Request
var under_way: set[(Client, Request)] = {}
var asked: set[Client] = {}
var owed: set[Client] = {}
action Ask(c: Client, r: Request)
    under_way += {(c, r)}
action Read(c: Client, r: Request)
    require (c, r) in under_way
    owed += {c}
action Answer(c: Client)
    require c in owed
    asked += {c}
invariant Asked: forall c: Client. c in asked implies exists r: Request. (c, r) in under_way
terminal: true
instance two: Client = 2, Request = 1
"""


COPIES = """
protocol copies
sort Replica
param most: int
type Version = 0..most
network bag capacity 2
message Update(version: Version)
single process Primary
    var v: Version = 0
    action Write(r: Replica)
        require v < most
        v += 1
        send Update(v) to r
process Replica
    var have: Version = 0
    on Update(w)
        have := max(have, w)
invariant NotAhead: forall r: Replica. have[r] <= v
terminal: true
instance two: Replica = 2, most = 2
"""


@pytest.mark.mostly_slow(every=3)
@pytest.mark.parametrize(
    "text", [LOCK, ANSWERS, COPIES], ids=["four names", "words of the spec", "bag"]
)
def test_lemmas_of_other_shapes_are_found(text: str) -> None:
    _, search = find_lemmas(Source("shapes.spec", text), None, True)
    assert search.proof is not None, search.failure


@pytest.mark.slow
@pytest.mark.parametrize(
    ("spec", "instance"), [("peterson", "two"), ("german", "two"), ("two_phase_commit", "seven")]
)
def test_lemmas_of_shipped_instances_are_found(spec: str, instance: str) -> None:
    source = read(spec) if spec == "peterson" else without_lemmas(spec)
    bound_instance, search = find_lemmas(source, instance, False)
    assert search.proof is not None, search.failure
    assert prove(with_lemmas(source, search, bound_instance), Settings()).verdict is Verdict.HOLDS


POWERS = """
protocol powers
var a: 0..40 = 1
action Up
    a := a * 4 % 41
invariant NoOtherPower: a != 11
instance one:
"""


@pytest.mark.slow
def test_an_inexpressible_lemma_is_not_found() -> None:
    _, search = find_lemmas(Source("powers.spec", POWERS), None, False)
    assert search.proof is None and "no such lemma" in search.failure
    assert search.statistics.counterexamples > 0 and search.statistics.states == 10


@pytest.mark.slow
def test_a_swamped_search_does_not_say_that_there_is_no_lemma(monkeypatch) -> None:
    monkeypatch.setattr(
        "spectrace.proofs.lemmas.rounds.EFFORTS", [clause_search.Effort(12, -1, 0, 0)]
    )
    _, search = find_lemmas(Source("powers.spec", POWERS), None, False)
    assert search.proof is None and "needs further ones" in search.failure


# `not leaked` is a lemma, but is false in some states that come after a violation of Quiet.
LEAK = """protocol leak
var leaked: bool = false
var lost: bool = false
var rung: bool = false
var armed: bool = false
var a: 0..10 = 1
action Lose
    require leaked
    lost := true
action Leak
    require rung
    leaked := true
    rung := false
    armed := false
action Ring
    require armed
    rung := true
action Arm
    require a == 7
    armed := true
action Up
    a := a * 3 % 11
invariant Kept: not lost
invariant Quiet: not rung
"""


@pytest.mark.slow(drafts=True)
def test_the_counterexample_of_a_failed_search_satisfies_its_lemmas(tmp_path: Path) -> None:
    path = tmp_path / "leak.spec"
    path.write_text(LEAK)
    failed = spectrace.prove(path, find_lemmas=True, jobs=1, unbounded=False)
    assert failed.data()["partial_lemmas"] == ["lemma Found1: not leaked"]
    assert failed.trace.initial["armed"] and not failed.trace.initial["leaked"]


@pytest.mark.slow
def test_no_search_if_the_goal_is_false() -> None:
    _, search = find_lemmas(without_lemmas("two_phase_commit"), "hasty", True)
    assert search.proof is None and search.statistics.counterexamples == 0


def test_the_time_limit_ends_the_search() -> None:
    _, search = find_lemmas(without_lemmas("two_phase_commit"), None, True, 0.001)
    assert search.proof is None and search.failure == "time limit reached"


# A token that needs a lemma, beside a counter whose lemma (it is a power) cannot be expressed.
HALF = """protocol half
sort Node
var told: set[Node] = {}
var done: set[Node] = {}
var seen: set[Node] = {}
var a: 0..40 = 1
action Tell(n: Node)
    told += {n}
action Do(n: Node)
    require n in told
    done += {n}
action See(n: Node)
    require n in done
    seen += {n}
action Undo(n: Node)  # or "what is seen is done" would be a second lemma, which some runs find
    done -= {n}
action Up
    a := a * 4 % 41
invariant SeenAreTold: forall n in seen. n in told
invariant NotSeven: a != 7
instance two: Node = 2
"""


@pytest.mark.slow(drafts=True)
def test_a_person_can_add_one_lemma_after_a_failure(tmp_path: Path) -> None:
    path = tmp_path / "half.spec"
    path.write_text(HALF)
    failed = spectrace.prove(path, unbounded=True, find_lemmas=True, write=True, jobs=1)
    data = failed.data()
    assert failed.verdict == "not_inductive" and data["open"] == ["Up preserves NotSeven"]
    lemma = "lemma Found1: forall n: Node. n in done implies n in told"
    assert data["found_lemmas"] == [] and data["partial_lemmas"] == [lemma]
    assert lemma in failed.lines() and failed.trace.initial["a"] == 12
    assert failed.pictured() and "Up" in failed.html()

    path.write_text(path.read_text() + "lemma Power: a in {1, 4, 16, 23, 10, 40, 37, 25, 18, 31}\n")
    assert spectrace.prove(path, unbounded=True, jobs=1).verdict == "holds"


@pytest.mark.slow(drafts=True)
def test_lemmas_are_kept_if_the_small_instances_are_too_slow(tmp_path: Path, monkeypatch) -> None:
    monkeypatch.setattr(
        clause_search.Strengthening, "list_inductive", Mock(side_effect=TimeLimitExceeded)
    )
    path = tmp_path / "leak.spec"
    path.write_text(LEAK)
    spectrace.prove(path, find_lemmas=True, write=True, jobs=1, unbounded=False)
    assert ": not leaked" in path.read_text()
    assert spectrace.check(path, engine="python").verdict == "holds"


@pytest.mark.mostly_slow(every=3)
@pytest.mark.parametrize(
    ("encoding", "newline"), [("utf-16", "\r\n"), ("utf-8", "\n"), ("utf-8-sig", "\r\n")]
)
def test_lemmas_are_written_in_the_style_of_the_file(
    encoding: str, newline: str, tmp_path: Path
) -> None:
    path = tmp_path / "handlers.spec"
    before = HANDLERS.strip().replace("\n", newline).encode(encoding)
    path.write_bytes(before)
    result = spectrace.prove(path, find_lemmas=True, write=True, jobs=1, unbounded=False)
    assert result.data()["written_to"].endswith("handlers.spec")
    text = path.read_bytes().decode(encoding)
    assert path.read_bytes().startswith(before) and text.count("\n") == text.count(newline)
    assert spectrace.prove(path, jobs=1, unbounded=False).verdict == "holds"


@pytest.mark.slow
def test_lemmas_go_to_the_lemma_file_if_there_is_one(tmp_path: Path) -> None:
    path = tmp_path / "handlers.spec"
    path.write_text(HANDLERS)
    path.with_suffix(".lemmas").write_text("")
    spectrace.prove(path, find_lemmas=True, write=True, jobs=1, unbounded=False)
    assert path.read_text() == HANDLERS
    assert spectrace.prove(path, jobs=1, unbounded=False).verdict == "holds"


def test_write_needs_a_search_and_a_file_of_the_user() -> None:
    with pytest.raises(spectrace.UsageError, match="with --find-lemmas"):
        spectrace.prove("two_phase_commit", write=True, unbounded=False)
    with pytest.raises(spectrace.UsageError, match="shipped"):
        spectrace.prove("two_phase_commit", find_lemmas=True, write=True, unbounded=False)


BENCHMARKS = Path(__file__).parents[2] / "benchmarks" / "lemmas"
ALWAYS = (
    "consensus_epr",
    "paxos_epr",
    "voting_by_len",
    "byzantine_echo",
    "fast_round",
    "client_server",
)
LONG = (
    "sharded_kv_resend",
    "client_server_db",
    "chain_replication",
    "distributed_lock",
    "ticket_plus",
    "election_with_terms",
    "paxos_with_max_votes",
    "paxos_with_records",
)


@pytest.mark.slow(drafts=True)
@pytest.mark.parametrize("name", [*ALWAYS, *map(long, LONG)])
def test_benchmarks_are_proved_with_few_lemmas(name: str) -> None:
    _, search = find_lemmas(read(str(BENCHMARKS / f"{name}.spec")), None, True, 600)
    assert search.proof is not None, search.failure
    assert len(search.lemmas) <= (16 if name.startswith("paxos_with") else 12)


@pytest.mark.parametrize(
    ("guard", "tests"),
    [
        ("2 * len(votes) > len(Node)", ["2 * len($0) > len(Node)"]),
        ("len({m for m in Node if m in votes}) >= needed + 1", ["len($0) >= needed + 1"]),
        ("enough(votes)", []),
        ("len(votes) > count", []),
        ("len(votes) > len(votes - {n})", []),
        ("len(Node) > needed", []),
    ],
)
def test_thresholds_of_sizes_are_quorums(tmp_path: Path, guard: str, tests: list[str]) -> None:
    text = f"""
sort Node
param needed: int
var votes: set[Node] = {{}}
var count: 0..3 = 0
def enough(nodes: set[Node]) = len(nodes) > needed
action Vote(n: Node)
    require {guard}
    votes += {{n}}
"""
    (tmp_path / "votes.spec").write_text(text)
    families = list_families(spectrace.load(tmp_path / "votes.spec"))
    assert [family.text for family in families] == ["enough($0)", *tests]


@pytest.mark.verdict
@pytest.mark.slow(drafts=True)
def test_a_lemma_that_is_not_proved_is_dropped(tmp_path: Path, monkeypatch) -> None:
    """The lemma is false only after more steps than any search takes."""

    def run(finder: Finder):
        finder.result.lemmas = ["lemma Found1: x < 90000"]
        finder.result.failure = "time limit reached"
        return finder.result

    monkeypatch.setattr(Finder, "run", run)
    path = tmp_path / "far.spec"
    text = "protocol far\nvar x: int = 0\naction Up\n    x += 2\ninvariant Even: x != 7\n"
    path.write_text(text)
    result = spectrace.prove(path, unbounded=True, find_lemmas=True, write=True, max_states=50)
    assert "Found1" not in str(result) and not result.data()["partial_lemmas"]
    assert path.read_text() == text


@pytest.mark.slow
def test_progress_names_the_open_claim_and_counts_the_lemmas(tmp_path, monkeypatch):
    monkeypatch.setattr("spectrace.proofs.lemmas.status.REPORT_SECONDS", 0)
    (tmp_path / "lock.spec").write_text(LOCK)
    news = []
    spectrace.prove(
        tmp_path / "lock.spec", find_lemmas=True, jobs=1, progress=news.append, unbounded=False
    )
    assert any("1 lemma so far; still open: Mutex" in x.note for x in news)


def test_progress_is_repeated_while_the_solver_is_busy(monkeypatch):
    monkeypatch.setattr(status, "REPORT_SECONDS", 0)
    monkeypatch.setattr(status, "POLL_SECONDS", 0.01)
    news = Queue()
    with status.Status(news.put).repeating():
        assert "trying the proof" in news.get().note


def test_an_exception_of_repeated_progress_is_raised(monkeypatch):
    monkeypatch.setattr(status, "REPORT_SECONDS", 0)
    monkeypatch.setattr(status, "POLL_SECONDS", 0)
    news = Queue()
    repeated = status.Status(lambda progress: news.put(progress) or 1 / 0)
    with pytest.raises(ZeroDivisionError), repeated.repeating():
        news.get()
    monkeypatch.setattr(status, "REPORT_SECONDS", float("inf"))
    repeated.update("it is raised only once")
    status.Status().update("it needs no thread")


@pytest.mark.slow(drafts=True)
def test_ctrl_c_stores_the_lemmas_of_a_finished_claim(tmp_path, monkeypatch):
    def interrupt(progress):
        if "1 lemma so far; still open: NotSeven" in progress.note:
            raise KeyboardInterrupt

    monkeypatch.setattr(status, "REPORT_SECONDS", 0)
    monkeypatch.setattr(status, "POLL_SECONDS", 600)
    monkeypatch.setattr("spectrace.proofs.lemmas.find.INTERRUPTED_SECONDS", 600)
    path = tmp_path / "half.spec"
    path.write_text(HALF)
    result = spectrace.prove(
        path, find_lemmas=True, write=True, jobs=1, progress=interrupt, unbounded=False
    )
    assert result.exit == 130 and "n in done implies n in told" in path.read_text()


@pytest.mark.slow(drafts=True)
@pytest.mark.parametrize("has_time", [True, False])
def test_ctrl_c_keeps_the_lemmas_and_the_counterexample(tmp_path, monkeypatch, has_time):
    def interrupt(progress):
        if re.search(r"[2-9] lemmas so far", progress.note):
            raise KeyboardInterrupt

    monkeypatch.setattr(status, "REPORT_SECONDS", 0)
    monkeypatch.setattr(status, "POLL_SECONDS", 600)
    monkeypatch.setattr("spectrace.proofs.lemmas.find.INTERRUPTED_SECONDS", 600 * has_time)
    model = load_model(without_lemmas("lock_server"))
    result = spectrace.prove(model, unbounded=True, find_lemmas=True, jobs=1, progress=interrupt)
    data = result.data()
    assert len(data["partial_lemmas"] + data["candidate_lemmas"]) >= 2
    assert all(x in str(result) for x in data["candidate_lemmas"])
    assert data["not_found"] == "interrupted" and data["cti"]


@pytest.mark.slow(drafts=True)
@pytest.mark.parametrize("in_lemma_file", [False, True])
def test_a_definition_is_all_that_the_search_needs(tmp_path, in_lemma_file):
    path = tmp_path / "powers.spec"
    path.write_text(POWERS)
    with (path.with_suffix(".lemmas") if in_lemma_file else path).open("a") as file:
        file.write("def is_power = a in {1, 4, 16, 23, 10, 40, 37, 25, 18, 31}\n")
    result = spectrace.prove(path, find_lemmas=True, jobs=1, audit=False, unbounded=False)
    assert result.data()["found_lemmas"] == ["lemma Found1: is_power"]


DESIGNS = sorted(BENCHMARKS.with_name("designs").glob("*.spec"))
UNPROVED = ("shipper_inode", "subscriber_ahead")


@pytest.mark.slow(drafts=True)
@pytest.mark.parametrize("name", [x.stem for x in DESIGNS if x.stem not in UNPROVED])
def test_the_designs_of_the_benchmark_are_proved(name):
    _, search = find_lemmas(read(str(DESIGNS[0].with_stem(name))), "good", True, 600)
    assert search.proof is not None, search.failure


@pytest.mark.slow
def test_a_tuple_in_a_lemma_may_have_a_field_less_one() -> None:
    spec = Path(__file__).parents[2] / "benchmarks/designs/shipper_inode.spec"
    result = spectrace.prove(spec, "good", unbounded=True, find_lemmas=True, jobs=1, audit=False)
    assert result.verdict == "holds"
