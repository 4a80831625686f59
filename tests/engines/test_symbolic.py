"""`check --engine symbolic`: its counts, limits and audit."""

import json
from collections import Counter

import pytest
from fuzz.cases import Case
from fuzz.diagrams import compare_diagrams
from judgements import passes_despite
from oracle.declarations import SHIPPED, read_spec
from tiers import chunks

import spectrace
from spectrace.core.checking.spec import model
from spectrace.core.engines.results import Progress
from spectrace.core.engines.symbolic.conditions import Conditions
from spectrace.core.engines.symbolic.search import Search

DESK = """protocol desk
sort Guest
param is_careful: bool = true
enum Mood = away, waits, served
network {network}
message Ask
message Key
message Back
single process Clerk
    var is_free: bool = true
    on Ask from g
        require is_free or not is_careful
        is_free := false
        send Key to g
    on Back from g
        is_free := true
process Guest
    var mood: Mood = away
    action Come
        require mood == away
        mood := waits
        send Ask
    on Key
        mood := served
    action Leave
        require mood == served
        mood := away
        send Back
invariant Alone: len({{g for g in Guest if mood[g] == served}}) <= 1
reachable Served: exists g: Guest. mood[g] == served
{more}
instance few: Guest = 3
    {item}
"""
ENDLESS = "protocol endless\nvar n: int = 0\naction Up\n    n += 1\ninvariant Low: n != -1\n"


def desk(network="bag", more="", item="expect holds"):
    return DESK.format(network=network, more=more, item=item)


def check(spec, **options):
    return spectrace.check(spec, engine="symbolic", **options)


@pytest.mark.slow
def test_a_count_beyond_64_bits_is_exact():
    """Undecided: 3 states of an RM and 1 more once it is counted. Aborted: 6. Committed: 2."""
    result = check("two_phase_commit", sizes={"RM": 27})
    assert result.distinct_states == 4**27 + 6**27 + 2**27 > 2**64
    assert result.verdict == "holds" and result.exhaustive and result.audit.sampled
    assert result.audit.walks
    assert json.loads(json.dumps(result.data()))["distinct_states"] == result.distinct_states


@pytest.mark.verdict
@pytest.mark.mostly_slow(every=4)
@pytest.mark.parametrize(
    ("network", "more", "item", "verdict"),
    [
        ("bag", "", "bound in_flight <= 2", "holds"),
        ("fifo", "", "bound in_flight' <= in_flight + 1 and in_flight <= 3", "holds"),
        ("set", "", "expect violates Alone", "violated"),
        ("fifo", "", "bound in_flight != 3 and 6 // (3 - in_flight) > 0", "holds"),
        ("bag", "", "fault loss <= 1", "deadlock"),
        ("fifo", "", "fault duplication <= 1", "deadlock"),
        ("bag capacity 3", "", "expect fault", "spec_fault"),
        ("fifo capacity 1", "", "expect fault", "spec_fault"),
        ("fifo", "step Slow: in_flight' <= 3", "expect violates Slow", "violated"),
        ("bag", "reachable Crowd: in_flight > 4", "expect violates Crowd", "violated"),
        ("bag", "invariant Idle: in_flight > 4 implies is_free", "expect holds", "holds"),
    ],
)
def test_each_kind_of_result_is_that_of_the_reference(network, more, item, verdict):
    for seed in (0, 6):  # with the usual thresholds, and with those of a large instance
        assert compare_diagrams(desk(network, more, item), seed) == verdict


@pytest.mark.verdict
@pytest.mark.slow
@pytest.mark.parametrize("chunk", chunks(20))
def test_random_protocols_agree_with_the_reference(chunk, tmp_path):
    verdicts = Counter()
    for seed in range(20 * chunk, 20 * chunk + 20):
        (tmp_path / str(seed)).mkdir()
        case = Case(seed, tmp_path / str(seed))
        verdicts[compare_diagrams(case.workspace.write(case.spec.render(frozenset())), seed)] += 1
    assert 5 < verdicts["holds"] < 20


@pytest.mark.parametrize(
    "claim",
    [
        "step Grows: x' + y' > x + y",  # not of the step that overflows
        "type Big = 0..4000000000\ninvariant Fits: x * x - x + y in Big",
    ],
)
def test_a_property_with_many_combinations_is_taken_apart(claim):
    text = f"""protocol pair
param k: int = 1
var x: 0..2 = 0
var y: 0..30 = 0
action X
    x += 1
action Y
    require y < 30
    y += 1
{claim}
instance small: k = 1
    bound x <= 2
"""
    assert compare_diagrams(text, 0) == "holds"


# The steps or bounds of these specs read most of a state, so only one instance is compared.
ONLY_INSTANCE = {"epaxos_instances": "no_op", "zookeeper": "once"}


@pytest.mark.verdict
@pytest.mark.slow
def test_shipped_instances_have_their_declared_counts():
    compared = 0
    for path in sorted(SHIPPED.rglob("*.spec")):
        for name, items in read_spec(path).instances.items():
            if ONLY_INSTANCE.get(path.stem, name) != name:
                continue
            declared = {x[1]: x[2] for x in items if x[0] == "expectation"}
            states = int(declared.get("states", [0])[0])
            holds = declared.get("expect", ["holds"])[0] == "holds"
            if holds and 0 < states <= 1000 and not (bound := spectrace.bind(path, name)).view:
                result = check(path, instance=name, audit=False)
                # This engine checks neither nested formulas nor refinement.
                left = [*(x for x in bound.temporal if x.kind == "nested"), *bound.refinements]
                assert passes_despite(result, *(f"property {x.name}" for x in left)), (path, name)
                assert result.distinct_states == states, (path, name)
                compared += 1
    assert compared > 10


TERMS = """protocol terms
sort Node
network set
message Beat(t: 0..2)
single process Hub
    var term: 0..2 = 0
    action Retire
        require term < 2
        term += 1
    on Beat(t) from n
        discard {}
        term := t
process Node
    action Send(t: 0..2)
        send Beat(t)
step Kept: (sent Beat(2)) implies (sent Beat(2))'
instance two: Node = 2
"""


@pytest.mark.verdict
@pytest.mark.slow
@pytest.mark.parametrize(
    ("rule", "verdict"),
    [("t < term", "holds"), ("t <= term", "violated"), ("t < 1 // (2 - term)", "spec_fault")],
)
def test_a_discard_gives_the_result_of_the_reference(rule, verdict):
    for seed in (0, 6):
        assert compare_diagrams(TERMS.format(rule), seed) == verdict


@pytest.mark.slow
def test_a_discard_does_not_list_the_contents_of_all_channels():
    """A channel holds any subset of the terms that have not passed."""
    result = check(TERMS.format("t < term"), sizes={"Node": 8})
    assert (result.verdict, result.distinct_states) == ("holds", 8**8 + 4**8 + 2**8)


def test_a_witness_has_a_shortest_trace():
    result = check(desk(), witnesses=["Served"])
    assert [step.action for step in result.witness_traces["Served"]] == ["Come", "on Ask", "on Key"]


def test_a_nested_formula_is_listed():
    result = check(desk(more="liveness Freed: (eventually is_free) or (always is_free)"))
    assert (result.verdict, result.exit) == ("unknown", 20)
    assert [(x.subject, x.place) for x in result.not_checked] == [("Freed", "<text>:31")]


@pytest.mark.parametrize(
    ("item", "options", "message"),
    [
        ("view mood", {}, ":33: --engine symbolic takes no `view`"),
        ("expect holds", {"max_depth": 3}, "--max-depth cannot"),
        ("expect holds", {"reduce": True}, "--reduce cannot"),
    ],
)
def test_what_needs_a_list_of_states_is_refused(item, options, message):
    with pytest.raises((spectrace.UsageError, spectrace.UnsupportedError), match=message):
        check(desk(item=item), **options)


def interrupt(progress):
    assert progress.nodes is not None
    raise KeyboardInterrupt


@pytest.mark.slow
@pytest.mark.parametrize(
    ("options", "cause"),
    [
        ({"time_limit": 0.7}, "time"),
        ({"max_memory": 30 << 20}, "memory"),
        ({"progress": interrupt}, "interrupt"),
    ],
)
def test_endless_states_end_at_a_limit(options, cause):
    result = check(ENDLESS, **options)
    assert (result.verdict, result.stopped_by) == ("unknown", cause)


def forget(labels, variable):
    return {cell: own for cell, own in labels.items() if cell.variable != variable}


def keep_old(labels, variable):
    return labels | {cell: own[:1] * 2 for cell, own in labels.items() if cell.variable == variable}


BUGS = {
    "a missing read": ("Come", lambda labels: forget(labels, "is_open")),
    "a missing write": ("Close", lambda labels: keep_old(labels, "is_open")),
    "a missing send": ("Leave", lambda labels: forget(labels, "network")),
    "a missing step": ("on Back", lambda labels: None),
}


@pytest.mark.verdict
@pytest.mark.mostly_slow(every=8)
@pytest.mark.parametrize("guests", [2, 9])
@pytest.mark.parametrize("bug", BUGS)
def test_the_audit_finds_a_wrong_step(bug, guests, monkeypatch):
    action, spoil = BUGS[bug]
    describe = Search._describe_step

    def describe_wrongly(search, run):
        labels = describe(search, run)
        return spoil(labels) if labels and run.action.name == action else labels

    monkeypatch.setattr(Search, "_describe_step", describe_wrongly)
    door = "    var is_open: bool = true\n    action Close\n        is_open := not is_open\n"
    text = desk().replace("    action Come", door + "    action Come")
    text = text.replace("require mood == away", "require mood == away and is_open")
    with pytest.raises(spectrace.AuditError) as error:
        check(text, sizes={"Guest": guests})
    assert error.value.exit == 71


@pytest.mark.verdict
def test_the_audit_finds_a_missed_violation(monkeypatch):
    select = Conditions.select
    monkeypatch.setattr(Conditions, "select", lambda *x: select(*x) if x[4] is True else 0)
    with pytest.raises(spectrace.AuditError, match="Alone is false"):
        check(desk(item="bound in_flight <= 2"), sizes={"is_careful": False})


@pytest.mark.slow
def test_a_near_violation_is_found_among_endless_states():
    result = check(ENDLESS.replace("-1", "11"), max_memory=1 << 29)
    assert (result.property, len(result.trace)) == ("Low", 11)


def test_a_map_with_numbers_as_keys_is_split():
    text = """protocol lamps
type Lamp = 1..40
var is_lit: map Lamp -> bool = {i: false for i in Lamp}
action Flip(i: Lamp)
    is_lit[i] := not is_lit[i]
"""
    assert check(text, audit=False, max_memory=1 << 28).distinct_states == 2**40


def test_a_long_search_suggests_reduce_once():
    seen = []
    watch = model._suggest(seen.append, "try --reduce", model.LONG_SECONDS)
    for seconds in (1, 20, 30):
        watch(Progress(1, 1, 1, 1, seconds, 0))
    assert [(x.seconds, "--reduce" in x.note) for x in seen if x.note] == [(20, True)]


def test_the_report_says_that_the_count_ignores_symmetry(cli):
    def report(managers):
        return cli("check", "two_phase_commit", "-D", f"RM={managers}", "--engine", "symbolic").out

    assert "counted without symmetry" in report(2)
    assert "symmetry" not in report(1)
