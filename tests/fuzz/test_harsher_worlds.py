"""A fault never helps: a harsher world keeps every failure.

The oracle follows the manual, so it cannot notice a bad rule. These laws test the rules themselves.
"""

import random
from collections import Counter, defaultdict
from itertools import count

import pytest
from oracle import verdicts
from tiers import split_seeds

import spectrace
from fuzz.comparing import compare_check
from fuzz.composed.laws import PROOF
from fuzz.product import outcome_of
from fuzz.worlds import ALL, Protocol, World, summarise, write_claim
from spectrace.core.engines.reduction import explore

pytestmark = pytest.mark.verdict

ENGINES = [
    {},
    {"engine": "python"},
    {"engine": "compiled", "symmetry": False},
    {"engine": "symbolic"},
    {"engine": "compiled", "reduce": True},
]


@pytest.fixture(autouse=True)
def join_steps_of_small_specs(monkeypatch):
    monkeypatch.setattr(explore, "FEW_STATES", 1)


def draw_pairs(seed):
    """Yields the laws for one protocol, each with the summaries of its two worlds."""
    protocol = Protocol(seed)
    for law in list(protocol.list_laws()):
        mild = summarise(protocol, law.mild, law.observed)
        if harsh := mild and summarise(protocol, law.harsh, law.observed):
            print("seed", seed, law)
            yield protocol, law, mild, harsh


def compare_summaries(seeds):
    compared = Counter()
    for seed in seeds:
        for protocol, law, mild, harsh in draw_pairs(seed):
            if not (law.harsh.capacity and harsh.is_cut):  # which the verdict then says
                assert not mild.list_lost(harsh, law.verdicts), protocol.write(law.harsh)
            compared[law.name] += 1
    return compared


def test_the_rules_keep_every_failure_of_one_protocol():
    assert len(compare_summaries([2])) >= 10


@pytest.mark.slow
@pytest.mark.parametrize("seeds", split_seeds(10, 40, in_ci=14), ids=str)
def test_the_rules_keep_every_failure(seeds):
    assert len(compare_summaries(seeds)) == 16


def draw_flawed_specs(seeds, folder):
    """Yields specs whose property fails in a milder world, at a point where a fault could help."""
    for seed in seeds:
        by_verdict = defaultdict(list)
        for protocol, law, mild, harsh in draw_pairs(seed):
            for verdict in law.verdicts if law.harsh.faults else ():
                for values in sorted(mild.failures[verdict], key=sorted):
                    if not values & harsh.final:
                        by_verdict[verdict].append((protocol, law, values))
        for verdict in sorted(by_verdict.keys() & {"deadlock", ALL[seed % len(ALL)]}):
            protocol, law, values = random.Random(seed).choice(by_verdict[verdict])
            path = folder / f"{verdict}{seed}.spec"
            path.write_text(protocol.write(law.harsh, write_claim(verdict, values), law.observed))
            yield path, verdict, law.harsh


def assert_fails(result, world):
    """Only a capacity may hide the failure, and then the verdict says so."""
    report = str(result)
    if result.verdict in ("holds", "unknown"):
        assert world.capacity and "capacity" in report and "exhaustive" not in report, report


@pytest.mark.slow(drafts=True)
@pytest.mark.parametrize("seeds", split_seeds(10, 30, in_ci=7), ids=str)
def test_every_engine_finds_the_failure_of_the_milder_world(seeds, tmp_path):
    compared = 0
    for path, _, world in draw_flawed_specs(seeds, tmp_path):
        expected = verdicts.check(verdicts.load(path))
        for options in ENGINES:
            result = spectrace.check(path, **options)
            assert_fails(result, world)
            if options.get("engine") != "symbolic" and "reduce" not in options:
                compare_check(expected, outcome_of(result, path.read_text()))
        compared += 1
    assert compared >= len(seeds) / 2


@pytest.mark.slow(drafts=True)
@pytest.mark.parametrize("seeds", split_seeds(10, 30, in_ci=5), ids=str)
def test_walks_and_proofs_find_the_failure_of_the_milder_world(seeds, tmp_path):
    compared = 0
    for path, verdict, world in draw_flawed_specs(seeds, tmp_path):
        if verdict in ("invariant", "deadlock") and not world.capacity:
            walks = [{}, {"engine": "python"}, {"swarm": True}][compared % 3]
            result = spectrace.simulate(path, seed=1, traces=3000, **walks)
            assert result.trace is not None, path.read_text()
            method = [{}, {"method": "bmc", "depth": 12}, {"find_lemmas": True}][compared % 3]
            proof = spectrace.prove(path, **method, **PROOF)
            assert proof.verdict != "holds" and str(proof), path.read_text()
            compared += 1
    assert compared


@pytest.mark.slow(drafts=True)
@pytest.mark.parametrize("seeds", split_seeds(10, 30, in_ci=6), ids=str)
def test_a_repeated_delivery_hides_no_deadlock_silently(seeds, tmp_path):
    """With `terminal` false in some idle states, a report passes only if none is left."""
    for seed in seeds:
        drawn = map(Protocol, count(100 * seed))
        protocol = next(x for x in drawn if x.style != "once")
        fault = protocol.random.choice(
            ["stop(Peer) <= 1", "crash(Lead) <= 1", "byzantine(Peer) <= 1"]
        )
        world = World("set", (fault,))
        if not (summary := summarise(protocol, world)):
            continue
        hidden = sorted(summary.idle.difference(*summary.failures["deadlock"]))
        avoided = hidden[: seed % 2] or [-1]
        path = tmp_path / f"{seed}.spec"
        path.write_text(protocol.write(world, write_claim("deadlock", avoided)))
        results = [spectrace.check(path, **options) for options in ENGINES]
        results += [spectrace.simulate(path, seed=1)]
        proofs = [{"find_lemmas": True}, {"method": "bmc", "depth": 14}]
        results += [spectrace.prove(path, **proofs[seed // 2 % 2], **PROOF)]
        for result in results:
            gaps = [x for x in result.not_checked if x.kind == "deadlock" and not x.is_excused]
            if result.verdict == "holds" or result is not results[-1]:
                is_reported = bool(gaps) or result.verdict == "deadlock"
                assert is_reported == (avoided != [-1]), path.read_text()
            assert not (gaps and "no deadlock" in str(result))
        assert ("no deadlock" in str(results[0])) == (avoided == [-1])


VOTES = """\
protocol votes
sort Node
message Vote(n: Node, v: 0..1)
process Node
    var said: bool = false
    action Say(v: 0..1)
        require not said
        said := true
        send Vote(self, v)
single process Leader
    var votes: set[Node] = {}
    var done: bool = false
    on Vote(n, v)
        discard done
        require n not in votes
        votes += {n}
        if len(votes) >= 3
            done := true
invariant Asked: done implies exists n: Node. said[n] or n in byzantine(Node)
terminal: done
instance four: Node = 4, fault byzantine(Node) <= 1
"""
GUARD = """\
protocol guard
sort Node
message Go(v: 0..1)
process Node
    action Say
        send Go(0)
single process Leader
    var got: 0..1 = 0
    on Go(v) from q
        require v == 0
        got := v
invariant Zero: got == 0
instance two: Node = 2, fault byzantine(Node) <= 1
"""


@pytest.mark.slow
@pytest.mark.parametrize("guard", ["discard done", "require not done"])
def test_the_reduction_drops_the_mark_of_a_forgery_with_its_message(guard, tmp_path):
    path = tmp_path / "votes.spec"
    path.write_text(VOTES.replace("discard done", guard))
    reduced = spectrace.check(path, engine="compiled", reduce=True)
    assert reduced.verdict == "holds"
    assert reduced.distinct_states < 1200  # 3,565 and 4,541 with the marks


@pytest.mark.slow
def test_a_proof_lists_a_deadlock_that_no_lemma_can_exclude(tmp_path):
    path = tmp_path / "votes.spec"
    text = VOTES.replace("Node = 4", "Node = 3").replace(">= 3", ">= 2")
    path.write_text(text.replace("Asked: done implies exists", "Asked: true or exists"))
    proof = spectrace.prove(path, unbounded=False)
    assert proof.exit == 0 and "no deadlock" not in str(proof)  # a search has found none
    assert "only `check` covers deadlocks" in str(proof)


@pytest.mark.slow
def test_a_changed_guard_also_meets_the_forgeries(tmp_path):
    path = tmp_path / "guard.spec"
    path.write_text(GUARD)
    assert "2 noticed by properties" in str(spectrace.weaken(path))


@pytest.mark.slow
def test_a_proof_for_any_size_shows_a_step_that_receives_a_forgery(tmp_path):
    path = tmp_path / "guard.spec"
    path.write_text(GUARD.replace("        require v == 0\n", "") + "terminal: got == 1\n")
    assert spectrace.prove(path, unbounded=True).verdict in ("violated", "not_inductive")


@pytest.mark.parametrize(("capacity", "verdict", "code"), [(1, "holds", 20), (2, "violated", 12)])
def test_a_capacity_that_cuts_every_duplicate_fails_strictly(capacity, verdict, code):
    text = f"""protocol pay
network bag capacity {capacity}
message Pay
single process Client
    var paid: bool = false
    action Go
        require not paid
        paid := true
        send Pay
single process Bank
    var n: 0..2 = 0
    on Pay
        n += 1
invariant Once: n <= 1
terminal: true
instance twice: fault duplication <= 1
"""
    result = spectrace.check(text, strict=True)
    assert (result.verdict, result.exit) == (verdict, code)
