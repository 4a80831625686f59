"""Optimisation in subprocesses, beside a search."""

import time
from unittest.mock import Mock

import pytest
from agreement import instance_of, numbers

import spectrace
from spectrace.core.engines.native.jit import background, child_process
from spectrace.core.engines.native.jit.background import BackgroundOptimiser
from spectrace.core.engines.native.jit.machine import Effort, compile_with
from spectrace.core.engines.native.run import Exploration
from spectrace.core.engines.native.searching import search
from spectrace.core.system import cores

LONG = 1e6  # seconds
NEVER_ENDS = "import time; time.sleep(600)"
POINTERS = """
sort Node
var link: map Node -> Node? = {n: none for n in Node}
action Point(a: Node, b: Node)
    link[a] := b
instance five: Node = 5
"""


@pytest.fixture
def explore_again(tmp_path, monkeypatch):
    """Makes explorations of one instance, with an empty cache for their optimised code."""
    monkeypatch.setattr(
        "spectrace.core.engines.native.jit.objects.code_version", lambda: str(tmp_path)
    )
    monkeypatch.setattr(background, "IN_PLACE_SECONDS", 0.0)
    instance = spectrace.bind("die_hard")
    return lambda: Exploration(instance)


@pytest.fixture
def light_code(explore_again):
    """Puts the code of the first step, which needs no subprocess, into the cache."""
    code = explore_again().compiled
    assert BackgroundOptimiser(code).poll(LONG, LONG)
    assert code.efforts == [Effort.LIGHT]


def wait_for_code(optimiser: BackgroundOptimiser) -> None:
    for _ in range(6000):
        if optimiser.poll(LONG, LONG):
            return
        time.sleep(0.01)
    pytest.fail("no optimised code")


@pytest.mark.slow(drafts=True)
def test_long_code_improves_step_by_step_and_is_cached(explore_again, monkeypatch):
    monkeypatch.setattr(background, "MAX_STALL_SECONDS", 0)
    monkeypatch.setattr(child_process, "compile_with", only_unoptimised)  # in this process
    expected = numbers(explore_again().run())
    exploration = explore_again()
    optimiser = BackgroundOptimiser(exploration.compiled)
    assert not optimiser.poll(0.0, LONG) and not optimiser._running
    for effort in (Effort.QUICK, Effort.LIGHT, Effort.FULL):
        wait_for_code(optimiser)
        again = explore_again()
        assert exploration.compiled.efforts == again.compiled.efforts == [effort]
        assert numbers(again.run()) == expected
    assert not optimiser.poll(LONG, LONG) and not optimiser._running


@pytest.mark.slow(drafts=True)
@pytest.mark.usefixtures("explore_again")
def test_short_code_gets_light_effort_at_once_and_full_effort_late():
    exploration = Exploration(instance_of(POINTERS))
    optimiser = BackgroundOptimiser(exploration.compiled)
    seconds = 5 * optimiser._light_seconds
    assert optimiser.poll(seconds, seconds) and exploration.compiled.efforts == [Effort.LIGHT] * 2
    assert not optimiser.poll(seconds, seconds) and not optimiser._running
    assert exploration.run().distinct_states == 121  # partial functions on five unlabelled points
    assert exploration.search.kernel.rank


def only_unoptimised(ir: str, effort: Effort) -> bytes:
    assert effort <= Effort.QUICK
    return compile_with(ir, effort)


@pytest.mark.usefixtures("light_code")
def test_a_search_that_ends_first_leaves_a_note_and_no_process(explore_again, monkeypatch):
    monkeypatch.setattr(child_process, "CHILD_SCRIPT", NEVER_ENDS)

    def starts(spent: float, ends: float) -> bool:
        optimiser = BackgroundOptimiser(explore_again().compiled)
        assert not optimiser.poll(spent, spent)
        jobs = list(optimiser._running.values())
        optimiser.poll(ends, 0.0)
        optimiser.close()
        assert all(job.has_ended for job in jobs)
        return bool(jobs)

    assert not starts(0.0, 0.0)
    assert starts(100.0, 100.0)
    assert starts(0.0, 100.0)  # at once, this time
    assert not starts(150.0, 150.0)
    assert starts(250.0, 250.0)


@pytest.mark.slow(drafts=True)
@pytest.mark.usefixtures("light_code")
def test_the_second_search_waits_for_its_code(explore_again, monkeypatch):
    monkeypatch.setattr(background, "MAX_WAIT_SECONDS", 60.0)
    for script in (NEVER_ENDS, child_process.CHILD_SCRIPT):
        monkeypatch.setattr(child_process, "CHILD_SCRIPT", script)
        optimiser = BackgroundOptimiser(explore_again().compiled)
        optimiser.poll(LONG, LONG)
        optimiser.wait()
        optimiser.close()
    assert explore_again().compiled.efforts == [Effort.FULL]


@pytest.mark.slow(drafts=True)
@pytest.mark.usefixtures("light_code")
def test_the_second_search_reads_the_ir_from_the_cache(explore_again, monkeypatch):
    expected = numbers(explore_again().run())
    with monkeypatch.context() as patch:
        patch.setattr(child_process, "CHILD_SCRIPT", NEVER_ENDS)
        optimiser = BackgroundOptimiser(explore_again().compiled)
        optimiser.poll(LONG, LONG)
        optimiser.close()
    exploration = explore_again()
    exploration.compiled.generate_ir = pytest.fail
    wait_for_code(BackgroundOptimiser(exploration.compiled))
    assert exploration.compiled.efforts == [Effort.FULL]
    assert numbers(exploration.run()) == expected


@pytest.mark.usefixtures("light_code")
def test_a_killed_subprocess_leaves_the_code_as_it_is(explore_again, monkeypatch):
    monkeypatch.setattr(child_process, "CHILD_SCRIPT", NEVER_ENDS)
    code = explore_again().compiled
    optimiser = BackgroundOptimiser(code)
    optimiser.poll(LONG, LONG)
    (job,) = optimiser._running.values()
    job._process.kill()
    job._process.wait()
    for _ in range(2):
        assert not optimiser.poll(LONG, LONG) and not optimiser._running
    assert code.efforts == [Effort.LIGHT]


@pytest.mark.usefixtures("light_code")
def test_without_subprocesses_the_code_is_optimised_in_place(explore_again, monkeypatch):
    monkeypatch.setattr("sys.executable", "/nowhere/python")
    code = explore_again().compiled
    assert BackgroundOptimiser(code).poll(LONG, LONG)
    assert code.efforts == [Effort.FULL]


@pytest.mark.slow(drafts=True)
def test_the_default_threads_are_used_only_for_wide_levels(monkeypatch):
    monkeypatch.setattr(cores, "count_cores", lambda: 3)
    task = {
        "spec": "two_phase_commit",
        "instance": "hasty",
        "sizes": {"RM": 9},
        "symmetry": False,
        "audit": False,
    }
    alone = spectrace.check(**task, threads=None)
    monkeypatch.setattr(search, "PARALLEL_LEVEL", 2)
    shared = spectrace.check(**task, threads=None)
    assert (alone.data()["threads"], shared.data()["threads"]) == (1, 3)
    assert numbers(shared) == numbers(alone)
    assert shared.trace == spectrace.check(**task, threads=1).trace
    assert spectrace.check(**task, threads=None, max_memory=20 << 20).threads == 1


@pytest.mark.parametrize(
    ("quota", "expected"), [("150000 100000", 2), ("max 100000", 8), ("-1 100000", 8), ("", 8)]
)
@pytest.mark.parametrize("group", ["", "job"])
def test_a_container_has_only_the_cores_of_its_quota(group, quota, expected, tmp_path, monkeypatch):
    (tmp_path / "job").mkdir()
    (tmp_path / group / "cpu.max").write_text(quota)
    (tmp_path / "own").write_text("0::/job/step\n")
    monkeypatch.setattr(cores, "CGROUPS", tmp_path)
    monkeypatch.setattr(cores, "OWN_CGROUPS", tmp_path / "own")
    monkeypatch.setattr("os.sched_getaffinity", lambda _: range(8), raising=False)
    assert cores.count_cores() == expected


@pytest.mark.usefixtures("light_code")
@pytest.mark.parametrize("is_installed", [True, False])
def test_the_answer_of_a_subprocess_is_cached(is_installed, explore_again, monkeypatch):
    def start(ir: str, _: Effort) -> Mock:
        return Mock(has_ended=True, close=lambda: compile_with(ir, Effort.NONE))

    monkeypatch.setattr(background, "start_compilation", start)
    optimiser = BackgroundOptimiser(explore_again().compiled)
    assert not optimiser.poll(LONG, LONG)
    if is_installed:
        assert optimiser.poll(LONG, LONG)
    optimiser.close()
    assert explore_again().compiled.efforts == [Effort.FULL]
