"""A long check of TLA+ switches to a proved symmetry by itself, and keeps its verdict."""

from random import Random
from unittest.mock import DEFAULT, Mock

import pytest
from exports import tlc
from fuzz.thresholds import THREADS, lowered
from random_symmetric import Drawer
from tiers import chunks
from tla_text import module_text

import spectrace
from spectrace.core.base.deadline import MemoryLimitExceeded
from spectrace.core.checking.tla import orbits, reduction, switching
from spectrace.core.engines.native.searching.search import MemorySearch
from spectrace.core.engines.native.tla import graph
from spectrace.core.engines.native.tla.pausing import LevelCounts

pytestmark = pytest.mark.verdict

SOON = {
    "core.checking.tla.switching.MIN_DONE": 100,
    "core.checking.tla.switching.MIN_REMAINING": 300,
    "core.engines.native.tla.search.WATCHED_LEVEL": 4,
}
ALWAYS = dict.fromkeys(SOON, 1) | {
    f"core.checking.tla.reduction.{name}": 0
    for name in ("OVERHEAD", "RISKY_GAIN", "PERMUTATION_COST")
}
COUNTERS = r"""
CONSTANTS Proc, Top
VARIABLE count
Up(p) == count[p] < Top /\ count' = [count EXCEPT ![p] = @ + 1]
Swap(p) == \E q \in Proc : count' = [count EXCEPT ![p] = count[q], ![q] = count[p]]
Init == count = [p \in Proc |-> 0]
Spec == Init /\ [][\E p \in Proc : Up(p)]_count /\ \A p \in Proc : WF_count(Up(p))
Swapping == Init /\ [][\E p \in Proc : Up(p) \/ Swap(p)]_count /\ \A p \in Proc : WF_count(Up(p))
Passing == Spec /\ \A p \in Proc : <>(count[p] = 1)
Talking == Init /\ [][\E p \in Proc : Up(p) /\ PrintT(p)]_count
First(p) == count[p] = Top /\ p = CHOOSE q \in {r \in Proc : count[r] = Top} : TRUE
Unfair == Spec /\ \A p \in Proc : []<>First(p)
Full == {p \in Proc : count[p] = Top}
Counts == <<count>>
Swaps == Permutations(Proc)
Low == Cardinality(Full) < 2
Last == Full = Proc => count[CHOOSE p \in Full : TRUE] = Top
Ends == \A p \in Proc : count[p] = 1 ~> p \in Full
Settles == \A p \in Proc : <>[](p \in Full)
Rests == \A p \in Proc : <>[](count[p] < Top)
Stays == \A p \in Proc : [](p \in Full => [](count[p] > 0))
Second == Ends /\ \A p \in Proc : SF_count(Up(p)) => <>(count[p] > Top)
Sure == \A p \in Proc : count[p] = 1 ~> count[p] > 0
Given == \A p \in Proc : SF_count(Up(p)) => <>(p \in Full)
Deep == <>(TLCGet("level") > 1)
Partial == \A p \in Proc : p \in Full ~> [q \in Full |-> count[q]][p] = Top
"""


def write_counters(folder, settings="", spec="Spec", size=3, top=6):
    names = ", ".join("abcdef"[:size])
    (folder / "Test.tla").write_text(module_text(COUNTERS))
    config = f"CONSTANTS Proc = {{{names}}} Top = {top} SPECIFICATION {spec} CHECK_DEADLOCK FALSE"
    (folder / "Test.cfg").write_text(f"{config}\n{settings}\n")
    return folder / "Test.tla"


def check(file, thresholds=SOON, **options):
    with lowered(thresholds):
        return spectrace.check(file, **{"engine": "compiled", "audit": False} | options)


def summarise(result):
    omitted = [(x.kind, x.subject, x.place, x.weight) for x in result.not_checked]
    return result.exit, result.property, result.exhaustive, omitted, result.internal_errors


@pytest.fixture
def attempts(monkeypatch):
    """Counts the reduced searches that have begun."""
    search = Mock(wraps=reduction.ModelSearch)
    monkeypatch.setattr(reduction, "ModelSearch", search)
    return search


def test_the_verdict_names_the_symmetry_and_a_flag_keeps_the_counts(cli, tmp_path):
    file = str(write_counters(tmp_path, "PROPERTY Ends Stays Given"))
    with lowered(SOON):
        reduced = cli("check", file, "--engine", "compiled")
        plain = cli("check", file, "--engine", "compiled", "--no-reduce")
    assert reduced.code == plain.code == 0
    assert "holds: all 84 reachable states up to symmetry of Proc, exhaustive" in reduced.out
    assert "holds: all 343 reachable states, exhaustive" in plain.out
    refused = cli("check", file, "--reduce", "--no-reduce")
    assert refused.code == 1 and "cannot be combined" in refused.err


@pytest.mark.slow
@pytest.mark.parametrize("threads", ["1", "2"])
def test_only_a_long_check_switches(threads, cli, tmp_path):
    for top, states in [(40, "68,921 reachable states,"), (130, "383,306 reachable states up to")]:
        run = cli("check", str(write_counters(tmp_path, top=top)), "--threads", threads)
        assert run.code == 0 and f"holds: all {states}" in run.out


def test_a_counterexample_is_as_short_as_ever(tmp_path):
    result = check(write_counters(tmp_path, "INVARIANT Low"))
    assert (result.exit, result.reduced, len(result.trace)) == (12, True, 12)


@pytest.mark.parametrize(
    ("spec", "options"),
    [
        ("Spec", {"max_states": 1_000}),
        ("Talking", {}),
        pytest.param("Spec", {"symmetry": False}, marks=pytest.mark.slow),
        pytest.param("Spec", {"depth_first": True}, marks=pytest.mark.slow),
        pytest.param("Spec", {"save": "saved"}, marks=pytest.mark.slow),
        pytest.param("Spec", {"disk": "spilled"}, marks=pytest.mark.slow),
    ],
)
def test_what_needs_the_plain_search(spec, options, attempts, tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    result = check(write_counters(tmp_path, spec=spec), **options)
    assert (result.exit, result.distinct_states, attempts.call_count) == (0, 343, 0)


@pytest.mark.parametrize(
    ("counts", "states"),
    [("", "84 states up to symmetry"), ("\\* expect states 343", "343 states")],
)
def test_expected_counts_are_those_of_the_plain_search(counts, states, cli, tmp_path, monkeypatch):
    monkeypatch.setattr("spectrace.core.checking.tla.search.TRIAL_SECONDS", 0)
    file = write_counters(tmp_path, counts)
    with lowered(SOON):
        run = cli("test", str(file))
    assert run.code == 0 and states in run.out


@pytest.mark.parametrize(("size", "top", "tried"), [(3, 6, 0), (4, 8, 1)])
def test_a_guard_is_risked_only_for_a_large_gain(size, top, tried, attempts, tmp_path, monkeypatch):
    monkeypatch.setattr(reduction, "SAMPLE_UNITS", 0)
    monkeypatch.setattr("spectrace.core.engines.native.searching.running.PROGRESS_SECONDS", 0.0)
    hint = "spectrace.core.checking.tla.model.HINT_SECONDS"
    attempts.side_effect = lambda *_: monkeypatch.setattr(hint, 0) or DEFAULT
    later = {"core.checking.tla.switching.MIN_DONE": 2 * top**size}
    result = check(write_counters(tmp_path, "INVARIANT Last", size=size, top=top), SOON | later)
    assert (result.exit, result.reduced, attempts.call_count) == (0, False, tried)
    assert result.distinct_states == (top + 1) ** size and "--reduce" not in result.advice
    assert result.transitions == size * top * (top + 1) ** (size - 1)


def test_permutations_are_left_out_if_they_cost_more_than_they_save(tmp_path, monkeypatch):
    monkeypatch.setattr(reduction, "SAMPLE_UNITS", 0)
    result = check(write_counters(tmp_path, size=6, top=3))
    assert result.exit == 0 and "up to symmetry of Proc \\ {" in str(result)


@pytest.mark.parametrize(
    ("settings", "tried"), [("", 0), ("PROPERTY Ends", 1), ("PROPERTY Ends", 0)]
)
def test_a_declared_symmetry_is_proved_for_liveness(settings, tried, attempts, tmp_path):
    thresholds = SOON | {"core.checking.tla.reduction.PERMUTATION_COST": 1 - tried}
    result = check(write_counters(tmp_path, f"SYMMETRY Swaps {settings}"), thresholds)
    assert (result.exit, result.distinct_states, attempts.call_count) == (0, 84, tried)
    assert ("without SYMMETRY" in str(result)) == bool(settings and not tried)


def test_the_last_level_of_a_tree_is_no_reason_to_switch(attempts, tmp_path):
    tree = "CONSTANT P VARIABLE h Init == h = <<>> Next == Len(h) < 4 /\\ \\E p \\in P : h' = "
    (tmp_path / "Test.tla").write_text(module_text(tree + "Append(h, p)"))
    (tmp_path / "Test.cfg").write_text("CONSTANT P = {a, b, c} INIT Init NEXT Next")
    thresholds = SOON | {"core.engines.native.tla.search.WATCHED_LEVEL": 81}
    result = check(tmp_path / "Test.tla", thresholds, deadlock=False)
    assert (result.distinct_states, attempts.call_count) == (121, 0)


def test_shrinking_levels_switch_only_for_the_work_of_the_next():
    def is_due(waiting):
        switch = switching.Switch(
            Mock(model=Mock(temporal_properties=()), evaluator=Mock()), None, None
        )
        counts = LevelCounts(9, 10**7, 10**7, (4 * 10**6, waiting), 1)
        return switch.is_due(counts), switch.is_due(counts)

    assert is_due(10**6) == (False, False) and is_due(3 * 10**6) == (True, False)


@pytest.mark.parametrize(("error", "exit"), [(MemoryLimitExceeded, 0), (KeyboardInterrupt, 130)])
def test_a_stop_during_the_analysis(error, exit, tmp_path, monkeypatch):
    monkeypatch.setattr(reduction, "SymmetricSets", Mock(side_effect=error))
    result = check(write_counters(tmp_path))
    assert result.exit == exit and not result.reduced and result.distinct_states > 4


def test_a_stop_during_the_analysis_that_was_asked_for(tmp_path, monkeypatch):
    monkeypatch.setattr(reduction, "SymmetricSets", Mock(side_effect=MemoryLimitExceeded))
    result = check(write_counters(tmp_path), reduce=True)
    assert (result.exit, result.stopped_by) == (20, "memory")


@pytest.mark.parametrize(("used", "states"), [(1 << 20, 84), (1 << 30, 343)])
def test_both_searches_share_the_memory_limit(used, states, tmp_path, monkeypatch):
    run = switching.Switch.run
    monkeypatch.setattr(switching.Switch, "run", lambda self, sample, _: run(self, sample, used))
    result = check(write_counters(tmp_path), max_memory=1 << 30)
    assert (result.exit, result.distinct_states) == (0, states)


def test_a_full_disk_ends_only_a_saved_search(tmp_path, monkeypatch):
    monkeypatch.setattr("spectrace.core.engines.native.tla.run.TlaExploration.may_split", False)
    monkeypatch.setattr(MemorySearch, "_explore_levels", Mock(side_effect=OSError))
    file = write_counters(tmp_path)
    result = check(file, save=tmp_path / "saved")
    assert (result.exit, result.stopped_by) == (20, "disk")
    with pytest.raises(OSError):
        check(file)


def test_a_view_keeps_numbers_as_they_are(tmp_path):
    file = write_counters(tmp_path, "VIEW Counts", top=1)
    result = check(file, reduce=True, engine="python", sizes={"Proc": "{1, 2, 3}"})
    assert result.distinct_states == 8 and result.obstacles == ["Proc: a VIEW needs all its states"]


# ── temporal properties ──


def test_a_step_to_a_permutation_is_a_cycle(tmp_path):
    """Without it, each behaviour would end with all counters at the top."""
    file = write_counters(tmp_path, "PROPERTY Settles", "Swapping", top=2)
    result = check(file, reduce=True)
    assert (result.exit, result.reduced) == (13, True)
    assert result.trace.loop < len(result.trace)


@pytest.mark.parametrize(("name", "spec"), [("Rests", "Passing"), ("Second", "Spec")])
def test_a_lasso_may_end_in_stuttering(name, spec, tmp_path):
    """The last state does not tell whether `Passing` is fair."""
    result = check(write_counters(tmp_path, f"PROPERTY {name}", spec, top=2), reduce=True)
    assert (result.exit, result.reduced, len(result.trace), result.trace.loop) == (13, True, 6, 6)


def test_a_lasso_that_is_no_behaviour_is_not_reported(tmp_path, monkeypatch):
    monkeypatch.setattr(reduction.SymmetricSets, "restore", lambda _, state: ((1, 1, 1),))
    with pytest.raises(spectrace.AuditError):
        check(write_counters(tmp_path, "PROPERTY Rests", top=2), reduce=True)


@pytest.mark.parametrize(("unfolding", "is_reduced"), [(1.5, True), (0.3, False)])
def test_a_large_cover_is_left_to_the_plain_search(unfolding, is_reduced, tmp_path, monkeypatch):
    monkeypatch.setattr(orbits, "SMALL_COVER", 0)
    monkeypatch.setattr(orbits, "MAX_UNFOLDING", unfolding)
    result = check(write_counters(tmp_path, "PROPERTY Settles", "Swapping", top=2), reduce=True)
    assert (result.exit, result.reduced) == (13, is_reduced)
    assert is_reduced or "needs all states, since its cycles" in result.obstacles[0]


@pytest.mark.parametrize("settings", ["PROPERTY Deep", "PROPERTY Ends VIEW Counts SYMMETRY Swaps"])
def test_effects_and_views_need_all_states(settings, tmp_path):
    file = write_counters(tmp_path, settings, top=2)
    result = check(file, reduce=True, engine="python")
    assert not result.reduced and "needs all states" in " ".join(result.obstacles)
    assert summarise(result) == summarise(check(file, reduce=False, engine="python"))


@pytest.mark.parametrize("engine", ["compiled", "python"])
def test_a_failed_guard_hides_no_lack_of_fair_behaviours(engine, tmp_path):
    file = write_counters(tmp_path, "PROPERTY Sure", "Unfair", top=2)
    result = check(file, reduce=True, engine=engine)
    assert result.exit == 20 and "no behaviour is fair" in str(result)


def test_an_undefined_condition_is_left_to_the_plain_search(tmp_path):
    result = check(write_counters(tmp_path, "PROPERTY Partial"))
    assert (result.exit, result.distinct_states) == (0, 343)


def test_the_fairness_of_others_is_not_unfolded_if_that_is_needless(tmp_path, monkeypatch):
    covers = Mock(wraps=orbits.Cover)
    monkeypatch.setattr(orbits, "Cover", covers)
    result = check(write_counters(tmp_path, "PROPERTY Ends", "Swapping", top=2), reduce=True)
    assert (result.exit, result.reduced) == (0, True)
    assert [len(set(call.args[2])) for call in covers.call_args_list] == [3]


def test_a_cover_without_memory_is_left_to_the_plain_search(tmp_path, monkeypatch):
    monkeypatch.setattr(orbits, "Cover", Mock(side_effect=MemoryLimitExceeded))
    result = check(write_counters(tmp_path, "PROPERTY Ends"))
    assert (result.exit, result.distinct_states) == (0, 343)


def test_a_failed_canonical_form_is_left_to_the_plain_search(tmp_path, monkeypatch):
    monkeypatch.setattr(graph, "SYMMETRY", Mock(find_ties=lambda *_: 0))
    result = check(write_counters(tmp_path, "PROPERTY Ends"))
    assert (result.exit, result.distinct_states) == (0, 343)


def compare(seed, folder):
    """Returns the result of a switching search, which must be that of the reference."""
    module, config = Drawer(Random(seed)).draw_model()
    file = folder / "Test.tla"
    file.write_text(module)
    file.with_suffix(".cfg").write_text(config)
    plain = spectrace.check(file, reduce=False, engine="python", audit=False)
    result = check(file, ALWAYS | (THREADS if seed % 2 else {}), threads=1 + seed % 2 * 2)
    assert summarise(result) == summarise(plain), module + config
    if plain.exit in (11, 12):
        assert len(result.trace) == len(plain.trace)
    return result


@pytest.mark.parametrize("chunk", chunks(40))
def test_random_models_agree_with_the_reference(chunk, tmp_path):
    results = [compare(seed, tmp_path) for seed in range(10 * chunk, 10 * chunk + 10)]
    assert len({result.exit for result in results if result.reduced}) > 1


@pytest.mark.slow
@pytest.mark.parametrize("chunk", chunks(20))
def test_random_models_agree_with_tlc(chunk, tmp_path):
    compared = 0
    for seed in range(1_000 + 12 * chunk, 1_012 + 12 * chunk):
        if Drawer(Random(seed)).draw_model()[0].count("Proc : SF_") > 1:
            continue  # TLC takes exponential time for strong fairness
        result = compare(seed, tmp_path)
        config = tmp_path / "Test.cfg"
        text = config.read_text().replace("SYMMETRY Swaps", "")  # which is unsound in TLC
        config.write_text(text.replace("CHECK_DEADLOCK FALSE", ""))
        output = tlc.printed(tmp_path / "Test.tla", *["-deadlock"] * ("CHECK_DEADLOCK" in text))
        # TLC refuses some formulas, and may meet errors on which no verdict depends.
        if "No error has been found" in output:
            assert result.exit in (0, 20), seed
        elif "violated" in output or "Deadlock reached" in output:
            assert result.exit in (11, 12, 13, 75), seed
        else:
            continue
        compared += 1
    assert compared
