"""The race of a search with other methods: the winner changes nothing but the counts."""

from contextlib import suppress
from math import inf
from types import SimpleNamespace

import pytest
from fuzz.cases import Case
from fuzz.diagrams import compare_diagrams
from fuzz.rivals import compare_winners, winning
from tiers import chunks

import spectrace
from spectrace.core.base.errors import Disagreement
from spectrace.core.checking import child
from spectrace.core.checking.options import SearchOptions
from spectrace.core.checking.scheduler import SHARES, Method, Scheduler, SearchAbandoned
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
DEEP = "invariant Last: position[1] + position[2] == 4 implies position[2] == 2"
COUNTED = "instance two: n = 2\n    expect holds\n    depth 4\n    states 10"
ENDLESS = "protocol endless\nvar n: int = 0\naction Up\n    n += 1\ninvariant Low: n != -1\n"


@pytest.fixture(autouse=True)
def early_rivals(monkeypatch):
    monkeypatch.delenv(rival.SWITCH_VARIABLE)
    monkeypatch.setattr(plain_race, "LONG_SECONDS", 0)
    for method in (Method.DIAGRAMS, Method.REDUCTION):
        monkeypatch.setitem(SHARES, method, SHARES[method]._replace(start=0))


@pytest.mark.parametrize(
    ("more", "wins"),
    [(UNHEARD, 0), (JAMMED, 1), (VACUOUS, 1), (COUNTED, 1)],
    ids=["capacity", "untaken", "vacuous", "counts"],
)
def test_the_diagrams_follow_the_rules_of_the_reduced_search(more, wins):
    assert compare_winners(DIALS.format(more), reduce=True) == wins


@pytest.mark.verdict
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
        monkeypatch.setattr(child, "CHILD_SCRIPT", spoil + child.CHILD_SCRIPT)
    result = spectrace.check(DIALS.format(""), reduce=True)
    assert (result.verdict, result.exit) == (("unknown", 70) if is_broken else ("holds", 0))


@pytest.mark.parametrize(
    ("spec", "sizes"), [("raft", {"Server": 4}), (ENDLESS, {})], ids=["discard", "clock"]
)
def test_hopeless_diagrams_give_up_without_a_limit(spec, sizes):
    instance = spectrace.bind(spec, sizes=sizes)
    assert not rival_process.compete(Method.DIAGRAMS, instance, SearchOptions(), False, pytest.fail)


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


@pytest.mark.verdict
@pytest.mark.parametrize(
    ("more", "wins"),
    [(UNHEARD, 1), (JAMMED, 1), (VACUOUS, 1), (DEEP, 2), (COUNTED, 0), (GHOSTLY, 2), (MEASURED, 0)],
    ids=["capacity", "untaken", "vacuous", "premise", "counts", "ghost", "lasso"],
)
def test_both_rivals_follow_the_rules_of_the_plain_search(more, wins):
    assert compare_winners(DIALS.format(more)) == wins


def make_race(instance, **options):
    options = SearchOptions(scheduler=Scheduler(spectrace.Limits(), None), **options)
    return plain_race.PlainRace(instance, options, None)


@pytest.mark.parametrize(
    ("options", "engine"), [({}, "symbolic"), ({"rivals": "off"}, "native")], ids=["default", "off"]
)
def test_the_first_verdict_ends_a_check_in_the_library(options, engine):
    with winning(Method.DIAGRAMS):
        result = spectrace.check(DIALS.format(RETURNS), **options)
    assert (result.exit, result.engine) == (0, engine)


@pytest.mark.parametrize(
    ("kinds", "verdict"), [(["verdict"], "holds"), (["safety"], "unknown")], ids=["all", "safety"]
)
def test_a_limit_leaves_what_a_rival_has_shown(kinds, verdict):
    def run_out_of_time(options):
        with suppress(SearchAbandoned):
            options.scheduler.watch(spectrace.Progress(1, 1, 1, 1, 9.0, 0))
        return SpecConclusion(Result(Verdict.UNKNOWN, stopped_by="time"), instance)

    instance = spectrace.bind(DIALS.format(RETURNS))
    with (
        winning(Method.DIAGRAMS, kinds),
        make_race(instance) as race,
    ):
        result = race.run(run_out_of_time).result
    assert (result.verdict, result.safety.distinct_states) == (verdict, 9)


def test_a_pass_that_strict_does_not_take_still_shows_safety(monkeypatch):
    def run_out_of_time(instance, options, _):
        options.scheduler.poll()
        return SpecConclusion(Result(Verdict.UNKNOWN, stopped_by="time"), instance)

    monkeypatch.setattr("spectrace.core.checking.spec.search.run_search", run_out_of_time)
    with winning(Method.REDUCTION):
        result = spectrace.check(DIALS.format(VACUOUS), strict=True)
    assert result.exit == 20 and "safety holds (Odd, Low" in str(result)


def stop_as_the_verdict_comes(monkeypatch, stop):
    def poll(race):
        if not race.rivals:
            race._start_rivals()
        raise stop

    monkeypatch.setattr(plain_race.PlainRace, "poll", poll)


@pytest.mark.parametrize(
    "stop", [KeyboardInterrupt(), SearchAbandoned(Method.WALKS)], ids=["ctrl_c", "walks"]
)
def test_the_violation_of_a_rival_is_not_lost(stop, monkeypatch):
    stop_as_the_verdict_comes(monkeypatch, stop)
    with winning(Method.DIAGRAMS):
        result = spectrace.check(DIALS.format("invariant Early: position[1] < 2"))
    assert (result.exit, len(result.trace), result.is_from_rival) == (12, 2, True)


def test_a_counterexample_to_the_pass_of_a_rival_is_a_bug(monkeypatch):
    stop_as_the_verdict_comes(monkeypatch, SearchAbandoned(Method.WALKS))
    with winning(Method.DIAGRAMS), pytest.raises(Disagreement):
        spectrace.check(DIALS.format(""))


def test_a_rival_ends_the_search_for_cycles(monkeypatch):
    monkeypatch.setattr(Scheduler, "watch", lambda *_: None)
    with winning(Method.DIAGRAMS):
        assert spectrace.check(DIALS.format(RETURNS)).is_from_rival


def test_states_that_could_never_be_stored_end_the_search(monkeypatch):
    monkeypatch.setitem(SHARES, Method.DIAGRAMS, SHARES[Method.DIAGRAMS]._replace(first=10))
    result = spectrace.check(DIALS.format(RETURNS), sizes=MANY, audit=0.01)
    assert (result.verdict, result.distinct_states) == ("holds", 3**30)


@pytest.mark.verdict
@pytest.mark.parametrize(
    ("flags", "has_won"),
    [
        ([], True),
        (["--json"], True),
        (["--rivals", "first"], True),
        (["--rivals", "first", "--engine", "native"], True),
        (["--rivals", "off"], False),
        (["--rivals", "off", "--reduce"], False),
        (["--reduce", "--engine", "native"], True),
        (["--engine", "native"], False),
        (["--max-states", "99"], False),
        (["--max-depth", "99"], False),
        (["--crosscheck"], False),
        (["--save", "saved"], False),
    ],
)
def test_the_first_verdict_ends_a_check_in_a_script(flags, has_won, cli, tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    (tmp_path / "dials.spec").write_text(DIALS.format(RETURNS))
    with winning(Method.DIAGRAMS):
        run = cli("check", "dials.spec", "-v", *flags)
    assert run.code == 0 and "holds" in run.out
    sign = '"engine":"symbolic"' if "--json" in flags else "searched on decision diagrams"
    assert (sign in run.out) == has_won


@pytest.mark.parametrize(
    ("more", "levels", "is_due"),
    [("", (9, 90, 900), True), ("", (900, 90, 9), False), (RETURNS, (900, 90, 9), True)],
    ids=["growing", "ending", "liveness"],
)
def test_the_forecast_starts_the_rivals(more, levels, is_due, monkeypatch):
    monkeypatch.setattr(child.Child, "start", lambda _: None)
    monkeypatch.setattr(plain_race, "LONG_SECONDS", 4)
    race = make_race(spectrace.bind(DIALS.format(more)))
    race.scheduler.clock = SimpleNamespace(elapsed=3)
    race.scheduler.progress = spectrace.Progress(999, 0, 0, 3, 3.0, 0, levels)
    race.poll()
    assert bool(race.rivals) == is_due


@pytest.mark.verdict
@pytest.mark.parametrize(("step", "code"), [("", 0), ("impossible ", 12)])
def test_scenarios_are_checked_after_the_verdict_of_a_rival(step, code):
    with winning(Method.DIAGRAMS):
        result = spectrace.check(DIALS.format(f"{step}scenario turn\n    _: Turn"))
    assert (result.exit, result.is_from_rival) == (code, True)


@pytest.mark.verdict
@pytest.mark.parametrize(
    ("counts", "states"), [("", 9), ("\n    depth 4", 9), ("\n    states 8", 0)]
)
def test_a_test_takes_the_first_verdict_unless_it_expects_counts(
    counts, states, tmp_path, monkeypatch
):
    seen, receive = [], rival.Race.receive

    def note_and_receive(race, kind, content):
        seen.append(kind)
        receive(race, kind, content)

    monkeypatch.setattr(plain_race.PlainRace, "receive", note_and_receive)
    spec = tmp_path / "dials.spec"
    spec.write_text(DIALS.format(f"instance two: n = 2\n    expect holds{counts}"))
    with winning(Method.DIAGRAMS):
        result = spectrace.test([spec])
    assert (result.exit == 0, bool(seen)) == (bool(states), not counts)


@pytest.mark.parametrize("method", [Method.DIAGRAMS, Method.REDUCTION])
def test_a_lasso_comes_whole_from_the_process_of_a_rival(method, monkeypatch):
    def give_up(instance, options, _):
        return SpecConclusion(Result(Verdict.UNKNOWN, stopped_by="memory"), instance)

    monkeypatch.setattr("spectrace.core.checking.spec.search.run_search", give_up)
    monkeypatch.setattr(
        plain_race.PlainRace, "measure_allowance", lambda _, own: inf if own == method else 0
    )
    result = spectrace.check(DIALS.format("liveness Far: eventually position[1] == 3"))
    assert (result.exit, result.reduced) == (13, method == Method.REDUCTION)
    assert "a cycle of 6 steps" in str(result) and result.data()["fairness"]
