"""Threads, forks and a subprocess share the phases of a TLA+ check, and change no result."""

from __future__ import annotations

import os
import signal
import threading
from contextlib import nullcontext
from pathlib import Path
from unittest.mock import Mock

import numpy as np
import pytest
from fuzz.thresholds import FORKED_AUDIT, THREADS, lowered
from test_tla_machine_code import explore
from tla_text import module_text

import spectrace
from spectrace.core.base import children
from spectrace.core.base.deadline import MemoryLimitExceeded
from spectrace.core.base.errors import AuditError
from spectrace.core.checking.tla import forking, native, vacuity
from spectrace.core.checking.tla.audit import TlaEngine
from spectrace.core.engines.native.jit import child_process
from spectrace.core.engines.native.jit.machine import Effort
from spectrace.core.engines.native.kernels.heap import heap_fields as h
from spectrace.core.engines.native.liveness import formula_search, helpers
from spectrace.core.engines.native.searching.parallel import Rounds
from spectrace.core.engines.native.searching.search import MemorySearch
from spectrace.core.engines.native.tla import graph, linker, machine
from spectrace.core.system import IS_LINUX
from spectrace.core.system.signals import terminating_as_interrupt

pytestmark = pytest.mark.verdict
needs_forks = pytest.mark.skipif(not IS_LINUX, reason="only Linux forks")

LAMPS = r"""
CONSTANT Lamps
VARIABLE lit
Flip(l) == lit' = IF l \in lit THEN lit \ {l} ELSE lit \cup {l}
Init == lit = {}
Next == \E l \in Lamps : Flip(l)
Spec == Init /\ [][Next]_lit /\ \A l \in Lamps : WF_lit(Flip(l))
Blink == \A l \in Lamps : []<>(l \in lit)
Dark == []<>(lit = {})
Undefined == []<>(<<TRUE>>[Cardinality(lit)])
Drawn == []<>(RandomElement({1, 2}) > Cardinality(lit) - 9)
Uneven == Cardinality(lit) = 1 => lit = {CHOOSE l \in Lamps : TRUE}
Vacuous == Cardinality(lit) > 3 => lit = {}
Swaps == Permutations(Lamps)
"""
CONFIG = "CONSTANT Lamps = {a, b, c} SPECIFICATION Spec "


def check(folder: Path, config: str, **options) -> spectrace.Result:
    module = folder / "Test.tla"
    module.write_text(module_text(LAMPS))
    module.with_suffix(".cfg").write_text(CONFIG + config)
    return spectrace.check(module, **{"engine": "compiled"} | options)


def describe(result: spectrace.Result) -> list[object]:
    keys = "verdict", "property", "message", "trace", "loop", "audit", "not_checked"
    return [result.data()[key] for key in keys]


def count_calls(monkeypatch: pytest.MonkeyPatch, owner: object, name: str) -> list[object]:
    calls = []
    function = getattr(owner, name)
    monkeypatch.setattr(owner, name, lambda *args: (calls.append(args), function(*args))[1])
    return calls


def test_the_thresholds_of_the_tests_make_every_thread_expand_states(monkeypatch):
    busy = set()
    collect = Rounds._collect_counters

    def note(rounds: Rounds, workers) -> None:
        busy.update(n for n, worker in enumerate(workers) if worker.counters.any())
        collect(rounds, workers)

    monkeypatch.setattr(Rounds, "_collect_counters", note)
    with lowered(THREADS), explore(module_text(LAMPS), CONFIG, threads=3) as (_, outcome):
        assert (outcome.levels, busy) == ([1, 3, 3, 1], {0, 1, 2})


@pytest.mark.parametrize(
    ("properties", "exit_code", "is_shared"),
    [
        ("Blink", 0, True),
        ("Blink Dark", 13, True),
        ("Dark Undefined", 13, True),
        ("Blink Undefined", 75, True),
        ("Blink Drawn", 20, False),
    ],
)
def test_threads_report_the_first_property_that_fails(
    properties, exit_code, is_shared, tmp_path, monkeypatch
):
    calls = count_calls(monkeypatch, helpers, "start_thread")
    with lowered(THREADS):
        one, many = (
            check(tmp_path, f"PROPERTY {properties}", engine="python", threads=n) for n in (1, 4)
        )
    assert (many.exit, bool(calls)) == (exit_code, is_shared)
    assert describe(many) == describe(one)


@pytest.mark.parametrize("error", [MemoryLimitExceeded, MemoryError])
def test_goals_that_do_not_fit_together_are_searched_one_by_one(error, tmp_path, monkeypatch):
    monkeypatch.setattr(formula_search, "work_ahead", Mock(side_effect=error))
    assert check(tmp_path, "PROPERTY Blink Dark", engine="python", threads=4).exit == 13
    assert formula_search.work_ahead.called


@needs_forks
@pytest.mark.mostly_slow(every=3)
@pytest.mark.parametrize("fork", ["answers", "dies"])
@pytest.mark.parametrize("config", ["PROPERTY Blink", "INVARIANT Uneven SYMMETRY Swaps"])
def test_a_fork_audits_meanwhile(config, fork, tmp_path, monkeypatch):
    expected = check(tmp_path, config, threads=1)
    assert expected.not_checked if "SYMMETRY" in config else expected.audit.liveness
    start_fork = children.start_fork
    monkeypatch.setattr(children, "start_fork", lambda f: start_fork(int if fork == "dies" else f))
    owner = (TlaEngine, "may_differ") if "SYMMETRY" in config else (native, "audit_model")
    own_calls = count_calls(monkeypatch, *owner)
    with lowered(THREADS | FORKED_AUDIT):
        result = check(tmp_path, config, threads=2)
    assert bool(own_calls) == (fork == "dies")
    assert describe(result) == describe(expected)


@needs_forks
def test_a_refutation_in_the_fork_is_not_repeated(tmp_path, monkeypatch):
    parent, expand = os.getpid(), TlaEngine.expand

    def lose_a_step(engine: TlaEngine, row: np.ndarray) -> np.ndarray:
        return expand(engine, row)[os.getpid() != parent :]

    monkeypatch.setattr(TlaEngine, "expand", lose_a_step)
    with lowered(FORKED_AUDIT), pytest.raises(spectrace.AuditError, match="does not take"):
        check(tmp_path, "PROPERTY Blink", threads=2)


@pytest.fixture
def side_tasks(monkeypatch: pytest.MonkeyPatch) -> list[object]:
    """Runs the task of each fork in this process, when its answer is needed. Lists the answers."""
    answers = []

    def run_later(task):
        return nullcontext(lambda _: (answers.append(task()), answers[-1])[1])

    monkeypatch.setattr(forking, "start_side_task", run_later)
    monkeypatch.setattr(vacuity, "has_idle_core", lambda: False)
    return answers


@needs_forks
def test_a_refutation_is_the_answer_of_a_fork(side_tasks, tmp_path, monkeypatch):
    monkeypatch.setattr(TlaEngine, "may_differ", Mock(side_effect=AuditError("it is wrong")))
    with lowered(FORKED_AUDIT), pytest.raises(AuditError, match="it is wrong") as raised:
        check(tmp_path, "INVARIANT Uneven SYMMETRY Swaps", threads=2)
    assert side_tasks == [raised.value]


@needs_forks
def test_a_fork_lists_the_same_unused_parts(side_tasks, tmp_path, monkeypatch):
    expected = check(tmp_path, "INVARIANT Vacuous", threads=1)
    monkeypatch.setattr(vacuity, "has_idle_core", lambda: True)
    with lowered(FORKED_AUDIT):
        assert describe(check(tmp_path, "INVARIANT Vacuous", threads=1)) == describe(expected)
        assert expected.not_checked and len(side_tasks) == 1
        monkeypatch.setattr(forking, "is_paging", lambda: True)
        assert describe(check(tmp_path, "INVARIANT Vacuous", threads=1)) == describe(expected)
    assert len(side_tasks) == 1


@needs_forks
@pytest.mark.parametrize("obstacle", [None, "paging", "registers", "disk", "one thread", "small"])
def test_no_fork_audits_if_it_is_unsafe_or_useless(obstacle, side_tasks, monkeypatch):
    search = Mock(spec=object if obstacle == "disk" else MemorySearch)
    if obstacle != "disk":
        search.configure_mock(memory=1, threads=1 if obstacle == "one thread" else 2)
        search.partition = Mock(count=-1 if obstacle == "small" else 1)
    exploration = Mock(search=search)
    exploration.machine.units.is_stateful = obstacle == "registers"
    monkeypatch.setattr(forking, "is_paging", lambda: obstacle == "paging")
    with lowered(FORKED_AUDIT), forking.share_work(exploration, lambda: "audit", True) as finish:
        assert finish() == "audit"
    assert side_tasks == ([] if obstacle else ["audit"])


def test_no_helper_works_on_a_paged_graph(monkeypatch):
    sizes = {"threads": 4, "memory": 1 << 40, "nodes": 10, "edges": helpers.SHARED_EDGES}
    assert helpers.count_helpers(**sizes) == 4
    monkeypatch.setattr(helpers, "is_paging", lambda: True)
    assert helpers.count_helpers(**sizes) == 1


def test_helpers_end_when_a_delegated_call_fails():
    went_on = []

    def work(item: int) -> bool:
        went_on.append(helpers.delegate(divmod, item, 0))
        return True

    with pytest.raises(ZeroDivisionError):
        helpers.work_ahead(work, [1, 2], 2)
    assert went_on == []


def test_a_long_search_for_cycles_optimises_its_code(tmp_path, monkeypatch):
    expected = check(tmp_path, "PROPERTY Blink Dark", threads=1)
    end_round, calls = (
        graph.TlaGraph._end_round,
        count_calls(monkeypatch, machine.Machine, "optimise"),
    )

    def end_long_round(own, *arguments):
        own._next_optimising, before = 0, len(calls)
        end_round(own, *arguments)
        assert len(calls) == before + 1

    monkeypatch.setattr(graph, "REPAYING_SECONDS", -1)
    monkeypatch.setattr(graph.TlaGraph, "_end_round", end_long_round)
    assert describe(check(tmp_path, "PROPERTY Blink Dark", threads=1)) == describe(expected)
    assert calls


def test_liveness_is_checked_without_an_audit(tmp_path):
    result = check(tmp_path, "PROPERTY Blink", threads=1, audit=False)
    assert (result.exit, result.audit, result.internal_errors) == (0, None, {})


def test_a_profile_has_the_phases_of_the_check(tmp_path):
    result = check(tmp_path, "", threads=1, profile=True)
    assert {"search", "profile"} <= result.profile.phases.keys()
    assert "seconds, by phase:" in result.lines()


@pytest.mark.parametrize("process", ["is stopped", "ends", "cannot start"])
def test_long_code_is_optimised_in_a_subprocess(process, monkeypatch):
    monkeypatch.setattr(linker, "SLOW_LINES", 1)
    monkeypatch.setattr(linker, "POLL_SECONDS", 0.001)
    monkeypatch.setattr(linker, "_EFFORTS", dict.fromkeys((1, 2), Effort.FULL))
    monkeypatch.setattr(machine, "count_cores", lambda: 2)
    started = threading.Event()
    compilation = child_process.start_compilation

    def start(*arguments):
        started.set()
        if process == "cannot start":
            raise OSError
        return compilation(*arguments)

    monkeypatch.setattr(child_process, "start_compilation", start)
    if process == "is stopped":
        monkeypatch.setattr(child_process, "CHILD_SCRIPT", "import time; time.sleep(600)")
    tuning = machine.Tuning(busy_runs=1)
    with explore(module_text(LAMPS), CONFIG, tuning, threads=2) as (exploration, _):
        compiled = exploration.machine
        compiled.optimise()
        assert started.wait(300)
        if process == "is stopped":
            compiled.stop_optimiser(only_subprocess=True)
        compiled._linker._optimising.join()
        steps = compiled.heap.words[h.STEPS]
        is_kept = compiled._linker.functions[steps] == compiled._linker.general[steps]
        assert is_kept == (process == "is stopped")
        with compiled.borrow() as context:
            rows = exploration.expand_row(exploration.search.row(0), context)
        assert len(rows) == 3 and exploration.search.contains(rows).all()


def test_an_exception_of_the_optimiser_reaches_the_search(monkeypatch):
    monkeypatch.setattr(machine, "count_cores", lambda: 2)
    tuning = machine.Tuning(busy_runs=1)
    with explore(module_text(LAMPS), CONFIG, tuning, threads=2) as (exploration, _):
        compiled = exploration.machine
        monkeypatch.setattr(linker, "start_thread", Mock(return_value=(thread := Mock())))
        compiled.optimise()
        thread.configure_mock(is_alive=bool, join=Mock(side_effect=[ZeroDivisionError, None]))
        with pytest.raises(ZeroDivisionError):
            compiled.optimise()


@needs_forks
@pytest.mark.slow
@pytest.mark.parametrize("number", ["SIGTERM", "SIGSTOP"])
def test_the_parent_audits_if_its_fork_gets_a_signal(number, tmp_path, monkeypatch):
    parent, audit = os.getpid(), native.audit_model

    def audit_after_signal(*arguments):
        if os.getpid() != parent:
            signal.raise_signal(getattr(signal, number))
        return audit(*arguments)

    monkeypatch.setattr(native, "audit_model", audit_after_signal)
    with lowered(FORKED_AUDIT), terminating_as_interrupt():
        result = check(tmp_path, "PROPERTY Blink", threads=2)
    assert (result.verdict, result.exit, bool(result.audit)) == ("holds", 0, True)


@needs_forks
def test_the_parent_lists_the_unused_parts_if_its_fork_is_lost(tmp_path, monkeypatch):
    monkeypatch.setattr(forking, "start_side_task", lambda _: nullcontext(lambda _: None))
    monkeypatch.setattr(vacuity, "has_idle_core", lambda: True)
    with lowered(FORKED_AUDIT):
        result = check(tmp_path, "INVARIANT Vacuous", threads=1)
    assert (result.verdict, [x.subject for x in result.not_checked]) == ("holds", ["Vacuous"])
