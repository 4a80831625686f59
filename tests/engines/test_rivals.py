"""The race of a search with other methods: the winner changes nothing but the counts."""

import pytest
from fuzz.cases import Case
from fuzz.diagrams import compare_diagrams
from fuzz.rivals import compare_winners, winning
from tiers import chunks

import spectrace
from spectrace.core.base.errors import Disagreement
from spectrace.core.checking.background_walks import SearchAbandoned
from spectrace.core.checking.options import SearchOptions
from spectrace.core.checking.spec import plain_race, reduced, rival, rival_process
from spectrace.core.checking.spec.conclusion import SpecConclusion
from spectrace.core.engines.results import Result, Verdict

pytestmark = pytest.mark.slow

DIALS = """protocol dials
param n: int = 2
type Dial = 1..n
process Dial
    var position: 0..3 = 0
    fair action Turn
        position := (position + 1) % 3
{}
invariant Low: sum(position[x] for x in Dial) <= 2 * n
"""
MANY = {"n": 30}  # no search lists these states
UNHEARD = """message Tick(k: 0..4) capacity 2
single process Bell
    var rung: 0..4 = 0
    action Ring
        require rung < 4
        rung += 1
        send Tick(rung)
single process Ear
    var is_awake: bool = false
    on Tick(_)
        is_awake := true"""
JAMMED = "    action Jam\n        require position == 3\n        position := 0"
VACUOUS = "invariant Odd: position[1] == 3 implies position[2] == 1"
COUNTED = "instance two: n = 2\n    expect holds\n    depth 4\n    states 10"
ENDLESS = "protocol endless\nvar n: int = 0\naction Up\n    n += 1\ninvariant Low: n != -1\n"


@pytest.fixture(autouse=True)
def early_rivals(monkeypatch):
    monkeypatch.delenv(rival.SWITCH_VARIABLE)
    monkeypatch.setattr(rival, "START_SECONDS", 0)
    monkeypatch.setattr(plain_race, "START_SECONDS", 0)


@pytest.mark.parametrize(
    ("more", "wins"),
    [(UNHEARD, 0), (JAMMED, 1), (VACUOUS, 1), (COUNTED, 1)],
    ids=["capacity", "untaken", "vacuous", "counts"],
)
def test_the_diagrams_follow_the_rules_of_the_reduced_search(more, wins):
    assert compare_winners(DIALS.format(more), reduce=True) == wins


@pytest.mark.parametrize("chunk", chunks(40))
def test_any_method_may_win_on_a_random_spec(chunk, tmp_path):
    wins = 0
    for seed in range(6 * chunk, 6 * chunk + 6):
        case = Case(seed, tmp_path / str(seed))
        spec = case.workspace.write(case.spec.render(frozenset()))
        if compare_diagrams(spec, seed):
            wins += compare_winners(spec, reduce=seed % 2 == 0, deadlock=seed % 3 == 0)
    assert wins


@pytest.mark.parametrize(
    ("more", "code"),
    [(JAMMED, 20), ("invariant Behind: exists x: Dial. position[x] == 0", 12)],
    ids=["untaken", "violated"],
)
def test_the_diagrams_end_a_reduced_search(more, code):
    result = spectrace.check(DIALS.format(more), sizes=MANY, reduce=True, strict=True, audit=0.01)
    assert (result.engine, result.exit) == ("symbolic", code)


def test_a_search_ends_the_diagrams():
    result = spectrace.check(ENDLESS.replace("-1", "5"), reduce=True)
    assert (result.engine, result.property) == ("native", "Low")


@pytest.mark.parametrize("is_broken", [False, True])
def test_the_diagrams_follow_a_search_without_memory(is_broken, monkeypatch):
    def give_up(instance, *_):
        return SpecConclusion(Result(Verdict.UNKNOWN, stopped_by="memory"), instance)

    monkeypatch.setattr(reduced, "run_search", give_up)
    if is_broken:
        spoil = "from spectrace.core.engines.symbolic.search import Search; del Search.saturate\n"
        monkeypatch.setattr(rival, "CHILD_SCRIPT", spoil + rival.CHILD_SCRIPT)
    result = spectrace.check(DIALS.format(""), reduce=True)
    assert (result.verdict, result.exit) == (("unknown", 70) if is_broken else ("holds", 0))


@pytest.mark.parametrize(
    ("spec", "sizes"), [("raft", {"Server": 4}), (ENDLESS, {})], ids=["discard", "clock"]
)
def test_hopeless_diagrams_give_up_without_a_limit(spec, sizes):
    instance = spectrace.bind(spec, sizes=sizes)
    assert not rival_process.compete(rival.DIAGRAMS, instance, SearchOptions(), False, pytest.fail)


RETURNS = "liveness Returns: always eventually position[1] == 0"
MEASURED = """liveness Far: eventually position[1] == 3
instance two: n = 2
    expect violates Far
    length 99"""
GHOSTLY = """    var is_done: bool = false
    fair action Finish
        choose really in {false, true}
        require not is_done
        is_done := really
        tries := not tries
ghost tries: bool = false
liveness Done: eventually is_done[1]
instance lean: hide tries"""


@pytest.mark.parametrize(
    ("more", "wins"),
    [(UNHEARD, 1), (JAMMED, 1), (VACUOUS, 1), (COUNTED, 0), (GHOSTLY, 2), (MEASURED, 0)],
    ids=["capacity", "untaken", "vacuous", "counts", "ghost", "lasso"],
)
def test_both_rivals_follow_the_rules_of_the_plain_search(more, wins):
    assert compare_winners(DIALS.format(more)) == wins


def test_a_search_that_finishes_keeps_its_counts():
    seen = []
    with winning(rival.DIAGRAMS):
        result = spectrace.check(DIALS.format(RETURNS), progress=seen.append)
    assert (result.engine, result.transitions) == ("native", 18)
    assert [x.note[:29] for x in seen if x.note] == ["holds: all 9 reachable states"]


@pytest.mark.parametrize(
    ("kinds", "verdict"), [(["verdict"], "holds"), (["safety"], "unknown")], ids=["all", "safety"]
)
def test_a_limit_leaves_what_a_rival_has_shown(kinds, verdict):
    def run_out_of_time(options):
        options.progress(spectrace.Progress(1, 1, 1, 1, 9.0, 0))
        return SpecConclusion(Result(Verdict.UNKNOWN, stopped_by="time"), instance)

    instance = spectrace.bind(DIALS.format(RETURNS))
    with (
        winning(rival.DIAGRAMS, kinds),
        plain_race.PlainRace(instance, SearchOptions(), None) as race,
    ):
        result = race.run(run_out_of_time).result
    assert (result.verdict, result.safety.distinct_states) == (verdict, 9)


def stop_at_the_news(stop):
    def watch(progress):
        if progress.note:
            raise stop

    return watch


@pytest.mark.parametrize("stop", [KeyboardInterrupt, SearchAbandoned])
def test_an_announced_violation_is_not_lost(stop):
    text = DIALS.format("invariant Early: position[1] < 2")
    with winning(rival.DIAGRAMS):
        result = spectrace.check(text, progress=stop_at_the_news(stop))
    assert (result.exit, len(result.trace), result.is_from_rival) == (12, 2, True)


def test_a_counterexample_to_an_announced_pass_is_a_bug():
    with winning(rival.DIAGRAMS), pytest.raises(Disagreement):
        spectrace.check(DIALS.format(""), progress=stop_at_the_news(SearchAbandoned))


def test_a_rival_ends_the_search_for_cycles(monkeypatch):
    monkeypatch.setattr(plain_race.PlainRace, "watch", lambda *_: None)
    with winning(rival.DIAGRAMS):
        assert spectrace.check(DIALS.format(RETURNS), rivals="first").is_from_rival


def test_states_that_could_never_be_stored_end_the_search(monkeypatch):
    monkeypatch.setattr(plain_race, "FIRST_SHARE", 10)
    result = spectrace.check(DIALS.format(RETURNS), sizes=MANY, audit=0.01)
    assert (result.verdict, result.distinct_states) == ("holds", 3**30)


@pytest.mark.parametrize(
    ("flags", "is_terminal", "has_won"),
    [
        ([], True, True),
        ([], False, False),
        (["--engine", "native"], True, False),
        (["--max-states", "99"], True, False),
        (["--max-depth", "99"], True, False),
        (["--crosscheck"], True, False),
        (["--save", "saved"], True, False),
    ],
)
def test_the_first_verdict_ends_a_check_in_a_terminal(
    flags, is_terminal, has_won, cli, tmp_path, monkeypatch
):
    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr("spectrace.core.commands.check.is_terminal", lambda _: is_terminal)
    (tmp_path / "dials.spec").write_text(DIALS.format(RETURNS))
    with winning(rival.DIAGRAMS):
        run = cli("check", "dials.spec", "-v", *flags)
    assert "holds" in run.out
    assert ("searched on decision diagrams" in run.out) == has_won


def test_the_share_of_the_rivals_shrinks(monkeypatch):
    """The rivals take all the time that the race allows them, in slices of a thousandth."""
    race = plain_race.PlainRace(spectrace.bind(DIALS.format("")), SearchOptions(), None)
    for searched, least, most in (
        (5, 0.2, 0.5),
        (60, 0.1, 0.5),
        (180, 0.05, 0.15),
        (9000, 0.05, 0.15),
    ):
        monkeypatch.setattr(plain_race.PlainRace, "searched", searched)
        for each in race.rivals:
            while race.may_run(each) and each.seconds < searched:
                each.seconds += searched / 1000
        assert all(each.seconds for each in race.rivals)
        assert least < sum(each.seconds for each in race.rivals) / searched < most


def test_the_largest_rival_leaves_when_all_exceed_the_memory():
    options = SearchOptions(spectrace.Limits(max_memory=10 << 30))
    race = plain_race.PlainRace(spectrace.bind(DIALS.format("")), options, None)
    for gigabytes, evicted in (((4, 5), [False, False]), ((6, 5), [True, False])):
        for each, size in zip(race.rivals, gigabytes, strict=True):
            each.memory = size << 30
        assert list(map(race.must_evict, race.rivals)) == evicted


@pytest.mark.parametrize("method", [rival.DIAGRAMS, rival.REDUCTION])
def test_a_lasso_comes_whole_from_the_process_of_a_rival(method, monkeypatch):
    def give_up(instance, options, _):
        options.poll()
        return SpecConclusion(Result(Verdict.UNKNOWN, stopped_by="memory"), instance)

    monkeypatch.setattr("spectrace.core.checking.spec.search.run_search", give_up)
    monkeypatch.setattr(plain_race.PlainRace, "may_run", lambda _, own: own.method == method)
    result = spectrace.check(DIALS.format("liveness Far: eventually position[1] == 3"))
    assert (result.exit, result.reduced) == (13, method == rival.REDUCTION)
    assert "a cycle of 6 steps" in str(result) and result.data()["fairness"]
