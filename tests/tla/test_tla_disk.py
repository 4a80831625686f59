"""The search with serialised states finds what the one in memory finds, in the same order."""

from __future__ import annotations

import errno
import itertools
import random
import signal
from contextlib import closing
from dataclasses import replace
from pathlib import Path
from typing import Any
from unittest import mock

import numpy as np
import pytest
from fuzz.thresholds import COMPRESSED, THREADS, lowered
from judgements import judgement
from random_tla import RandomTla
from tiers import chunks
from tla_text import evaluator_for, module_text

import spectrace
from spectrace.core.base.errors import AuditError
from spectrace.core.base.limits import Limits
from spectrace.core.engines.native.kernels.heap import heap_fields as h
from spectrace.core.engines.native.searching import blockfile, keyset
from spectrace.core.engines.native.searching.arena import Arena
from spectrace.core.engines.native.searching.checkpoint import CheckpointError, SearchFolder
from spectrace.core.engines.native.searching.records import Records
from spectrace.core.engines.native.tla import disk, run, serialiser
from spectrace.core.engines.python.tla import TlaSearchOptions, search

# `last` is hidden by the views and the CHOOSE is not symmetric, so the order of the states matters.
MESSAGES = module_text(r"""
CONSTANTS Nodes, N, K
VARIABLES sent, log, last
Late == {s \in SUBSET (1..5) : Cardinality(s) = 2}
Init == sent = <<>> /\ log = [n \in Nodes |-> <<>>] /\ last \in {0, -1}
Size == Cardinality(DOMAIN sent)
Send == \E n \in Nodes, k \in 1..N :
    /\ Size < 4
    /\ sent' = ([from |-> n, text |-> ToString(k), size |-> 2000000000 + Len(log[n])] :> 1) @@ sent
    /\ last' = (3 * last + k) % 7
    /\ UNCHANGED log
Receive == \E m \in DOMAIN sent : LET n == CHOOSE n \in Nodes : n # m.from IN
    /\ sent[m] = 1 /\ log[n] = <<>>
    /\ Size > 2 => {last, K} \notin Late
    /\ sent' = [sent EXCEPT ![m] = 0]
    /\ log' = [log EXCEPT ![n] = Append(@, {m})]
    /\ UNCHANGED last
Next == Send \/ Receive
Swaps == Permutations(Nodes)
Listed == <<sent, log>>
Computed == <<DOMAIN sent, log, last % 2>>
Inv == Size < 4 \/ last # K \/ \E n \in Nodes : log[n] = <<>> /\ n = CHOOSE o \in Nodes : TRUE
Fails == Size < 4 \/ 9 \div (last - K) < 10
Sent == \A m \in DOMAIN sent : sent[m] < 2
Steps == [][Size < 3 \/ last' # K \/ last # 6]_last
Bound == Size < 3 \/ last # K + 1
Shallow == TLCGet("level") < 7
""")
BARE = "INIT Init NEXT Next CHECK_DEADLOCK FALSE "
PLAIN = "CONSTANTS Nodes = {a, b, c} N = 3 K = 2 " + BARE
REDUCED = PLAIN + "SYMMETRY Swaps VIEW Listed INVARIANT Sent"


class Cramped(run.TlaExploration):
    """Its memory is full after `kept` states. Then the heap may take `heap_bytes`."""

    kept = 50
    heap_bytes = 1 << 18

    def _make_search(self, kernel, limits, *others):
        return super()._make_search(kernel, replace(limits, max_states=self.kept), *others)

    def _run_in_memory(self, *arguments):
        outcome = super()._run_in_memory(*arguments)
        return replace(outcome, stopped_by="memory") if outcome.stopped_by == "states" else outcome

    def _open_disk_search(self, *arguments):
        self.machine.heap.words[h.LIMIT] = self.heap_bytes
        return super()._open_disk_search(*arguments)


def explore(
    module: str, config: str, path: Path | None = None, coverage: bool = False, **settings: Any
) -> dict[str, Any]:
    """What a search finds: in memory, or else in a folder, from which it resumes if it can."""
    evaluator = evaluator_for(module, config)
    kind = Cramped if path else run.TlaExploration
    if path:
        folder = SearchFolder(path, (path / "checkpoint.json").exists(), {}, {}, "test")
        settings = {"folder": folder, "disk": lambda: folder} | settings
    tallies: list[Any] = []
    with closing(kind(evaluator.model, evaluator, evaluator.model.check_deadlock)) as exploration:
        exploration.on_actions = tallies.append if coverage else None
        outcome = exploration.run(**settings)
        return {
            "is serialised": bool(exploration.serialised_search),
            "stopped by": outcome.search.stopped_by,
            "failure": (outcome.kind, outcome.states),
            "counts": (outcome.levels, outcome.generated, outcome.fired, outcome.search.cut),
            "coverage": tallies[-1:],
            "states": list(exploration.states()),
        }


def check(folder: Path, module: str, config: str = BARE, **options: Any) -> spectrace.Result:
    (folder / "Test.tla").write_text(module)
    (folder / "Test.cfg").write_text(config)
    defaults = {"engine": "compiled", "disk": True, "audit": False}
    return spectrace.check(folder / "Test.tla", **defaults | options)


def compare(module: str, config: str, rng: random.Random, path: Path) -> bool:
    """Returns whether the model was neither too small nor too large."""
    coverage = rng.random() < 0.2
    expected = explore(module, config, None, coverage, limits=Limits(max_states=50_000))
    levels = expected["counts"][0]
    if len(levels) < 2 or expected["stopped by"] == "states":
        return False
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(run, "SMALL_HEAP", 0)
        patch.setattr(Cramped, "kept", levels[0] + rng.randrange(min(300, sum(levels[1:]))))
        patch.setattr(disk, "MIN_CHUNK", 1)
        patch.setattr(disk, "EMPTIED_FROM", rng.choice([0, 0.5, 2]))  # 2: only when it is full
        patch.setattr(disk, "KEY_SHARE", rng.choice([1e-5, 0.1]))
        patch.setattr(keyset, "MERGED_ENTRIES", 256)
        patch.setattr(serialiser, "MAX_ENTRIES", rng.choice([2, 64, 4096]))
        for depth in [rng.randrange(1, len(levels))] * rng.randrange(2) + [None]:
            limits = Limits(max_depth=depth, max_memory=1 << 27)
            threads = rng.choice([1, 2, 5])
            found = explore(module, config, path, coverage, limits=limits, threads=threads)
            if found["stopped by"] != "depth":
                break
    assert found == expected | {"is serialised": True}, module + config
    if sum(levels) < 1000 and not found["stopped by"]:
        assert found["states"] == search(evaluator_for(module, config), TlaSearchOptions()).states
    return True


def draw_config(rng: random.Random) -> str:
    lines = [
        f"CONSTANTS Nodes = {{a, b, c}} N = {rng.choice([2, 3])} K = {rng.randrange(5)}",
        "INIT Init NEXT Next",
        rng.choice(["", "SYMMETRY Swaps"]),
        rng.choice(["", "VIEW Listed", "VIEW Computed"]),
        rng.choice(["", "CONSTRAINT Bound", "CONSTRAINT Shallow"]),
        rng.choice(["", "INVARIANT Sent", "INVARIANT Inv", "INVARIANT Fails", "PROPERTY Steps"]),
        "CHECK_DEADLOCK FALSE" * (rng.random() < 0.8),
    ]
    return "\n".join(lines)


def compare_messages(seed: int, path: Path) -> None:
    rng = random.Random(seed)
    assert compare(MESSAGES, draw_config(rng), rng, path / f"messages{seed}")


@pytest.mark.verdict
@pytest.mark.slow
def test_compressed_rows_are_searched_audited_and_moved_to_disk(tmp_path: Path) -> None:
    config = REDUCED.replace("N = 3", "N = 2")
    expected = explore(MESSAGES, config)
    with (
        lowered(THREADS | COMPRESSED),
        mock.patch.object(Arena, "compress", autospec=True, side_effect=Arena.compress) as spy,
    ):
        result = check(tmp_path, MESSAGES, config, threads=9, audit=True)
        assert result.audit.rechecked and spy.call_args.args[0].compressed
        assert (result.levels, result.generated_states) == expected["counts"][:2]
        spy.reset_mock()
        with mock.patch.object(Cramped, "kept", result.distinct_states - 1):
            found = explore(MESSAGES, config, tmp_path / "disk", threads=9, folder=None)
        assert found == expected | {"is serialised": True} and spy.call_args.args[0].compressed


@pytest.mark.slow
def test_a_random_configuration(tmp_path: Path) -> None:
    compare_messages(0, tmp_path)


@pytest.mark.verdict
@pytest.mark.slow
@pytest.mark.parametrize("chunk", chunks(4))
def test_random_configurations_and_specs(chunk: int, tmp_path: Path) -> None:
    for seed in range(3 * chunk + 1, 3 * chunk + 4):
        compare_messages(seed, tmp_path)
    compared = 0
    for seed in range(6 * chunk, 6 * chunk + 6):
        rng = random.Random(seed)
        module, config = RandomTla(rng).spec()
        compared += compare(module, config + "CHECK_DEADLOCK FALSE", rng, tmp_path / str(seed))
    assert compared


@pytest.mark.mostly_slow(every=4)
@pytest.mark.parametrize("threads", [1, 5])
@pytest.mark.parametrize("is_sorted", [False, True])
def test_the_counts_after_an_error(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, is_sorted: bool, threads: int
) -> None:
    module = module_text(r"""
VARIABLE x
Init == x = 0
Next == IF x = 0 THEN x' \in 1..3000 ELSE Assert(x < 1500 \/ x % 100 # 0, x) /\ x' = x + 3000
""")
    monkeypatch.setattr(run, "SMALL_HEAP", int(is_sorted))
    found = explore(module, "INIT Init NEXT Next", tmp_path, threads=threads)
    assert found["is serialised"] != is_sorted
    assert (found["stopped by"], found["failure"]) == ("event", ("error", [(0,), (1500,)]))
    assert found["counts"][:2] == (([1, 3000], 3001) if is_sorted else ([1, 3000, 1499], 4500))


def test_a_path_with_random_steps_is_found(tmp_path: Path) -> None:
    module = module_text(r"""
VARIABLES x, drawn
Init == x = 0 /\ drawn = 0
Next == x' = x + 1 /\ drawn' = RandomElement(1..1000)
Inv == x < 70
""")
    kind, states = explore(module, "INIT Init NEXT Next INVARIANT Inv", tmp_path)["failure"]
    assert (kind, [x for x, _ in states]) == ("invariant", [*range(71)])


@pytest.mark.slow
@pytest.mark.parametrize("threads", [1, 3])
def test_sorted_levels_are_serialised_when_the_heap_is_full(tmp_path: Path, threads: int) -> None:
    module = module_text(r"""
VARIABLES a, b, wide
Init == a = 0 /\ b = 0 /\ wide = {}
Next == \E d \in 0..1 : a' = a + d /\ b' = b + 1 - d /\ wide' = {1000 * a' + n : n \in 0..9 * b'}
Inv == a < 20 \/ b < 20
""")
    expected = explore(module, "INIT Init NEXT Next INVARIANT Inv")
    found = explore(module, "INIT Init NEXT Next INVARIANT Inv", tmp_path, threads=threads)
    assert found["is serialised"] and found["counts"] == expected["counts"]
    assert found["states"] != expected["states"] and {*found["states"]} == {*expected["states"]}
    path = [state[:2] for state in found["failure"][1]]
    assert (path[0], path[-1]) == ((0, 0), (20, 20))
    assert {*map(tuple, np.diff(path, axis=0))} == {(0, 1), (1, 0)}


@pytest.mark.slow
@pytest.mark.parametrize("cause", ["disk", "interrupt"])
@pytest.mark.parametrize("writes", [2, 50])
def test_a_stopped_search_resumes(tmp_path: Path, cause: str, writes: int) -> None:
    write = blockfile.write
    calls = itertools.count()

    def write_until_stopped(*arguments: Any) -> None:
        call = next(calls)
        if cause == "disk" and call >= writes:
            raise OSError(errno.ENOSPC, "full")
        if call == writes:
            signal.raise_signal(signal.SIGINT)
        write(*arguments)

    evaluator = evaluator_for(MESSAGES, REDUCED)
    folder = SearchFolder(tmp_path, False, {}, {}, "test")
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(blockfile, "write", write_until_stopped)
        with closing(Cramped(evaluator.model, evaluator, False)) as exploration:
            outcome = exploration.run(threads=2, folder=folder, disk=lambda: folder)
    assert (outcome.search.stopped_by, outcome.resumable) == (cause, tmp_path)
    expected = explore(MESSAGES, REDUCED) | {"is serialised": True}
    assert explore(MESSAGES, REDUCED, tmp_path) == expected


@pytest.mark.slow
def test_a_search_resumes_with_too_little_memory_for_its_initial_states(tmp_path: Path) -> None:
    module = module_text("VARIABLE x\nInit == x \\in 1..200000\nNext == x' = 0")
    check(tmp_path, module, save=tmp_path / "saved", max_depth=1)
    result = check(tmp_path, module, resume=tmp_path / "saved", max_memory=2 << 20)
    assert (result.levels, result.generated_states) == ([200_000, 1], 400_001)


def test_a_search_resumes_with_strings_that_no_state_holds(tmp_path: Path) -> None:
    module = module_text(r"""
VARIABLES x, name
Init == x = 0 /\ name = ""
Next == x < 9 /\ x' = x + 1 /\ name' = "a" \o ToString(x) \o "b"
""")
    check(tmp_path, module, save=tmp_path / "saved", max_depth=3)
    assert check(tmp_path, module, resume=tmp_path / "saved").distinct_states == 10


@pytest.mark.slow
def test_damage_is_noticed(tmp_path: Path) -> None:
    explore(MESSAGES, REDUCED, tmp_path, limits=Limits(max_depth=4))
    for name in ("records", "links", "dictionary"):
        data = (tmp_path / name).read_bytes()
        for damaged in (data[:100], data[:80] + bytes([data[80] ^ 4]) + data[81:]):
            (tmp_path / name).write_bytes(damaged)
            with pytest.raises(CheckpointError, match="is damaged"):
                explore(MESSAGES, REDUCED, tmp_path)
        (tmp_path / name).write_bytes(data)


@pytest.mark.verdict
@pytest.mark.slow
def test_the_audit_reads_from_disk(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    module = tmp_path / "Test.tla"
    module.write_text(MESSAGES)
    module.with_suffix(".cfg").write_text(REDUCED)
    monkeypatch.setattr(run, "TlaExploration", Cramped)
    monkeypatch.setattr(Cramped, "heap_bytes", 1 << 20)
    result = spectrace.check(module, disk=tmp_path / "disk", profile=True)
    assert judgement(result) == ("unknown", 20, "states SYMMETRY")  # the model is not symmetric
    assert result.audit.rechecked and not result.audit.stopped_by
    assert "action Send" in str(result) and "by variable" not in str(result)
    assert not (tmp_path / "disk").exists()

    list_successors = disk.TlaDiskSearch._list_successors

    def lose_states(*arguments: Any) -> list[Any]:
        return [array[::2] for array in list_successors(*arguments)]

    monkeypatch.setattr(disk.TlaDiskSearch, "_list_successors", lose_states)
    with pytest.raises(AuditError):
        spectrace.check(module, disk=tmp_path / "disk")


@pytest.mark.slow
def test_keys_with_equal_hashes_are_different(tmp_path: Path) -> None:
    def make_keys(numbers: np.ndarray) -> Records:
        data = np.append(numbers, 0).view(np.uint8)
        hashes = np.where(numbers % 2, 1, 2**63 - 1)
        return Records(data, 8 * np.arange(len(numbers) + 1), hashes)

    keys = keyset.KeySet(SearchFolder(tmp_path, False, {}, {}, "test"), 4096, 1)
    for first in range(0, 700, 50):
        while keys.add(make_keys(np.arange(first, first + 50)), first) is None:
            keys.merge_if_due(lambda: None)
    assert keys.find(make_keys(np.arange(710))).tolist() == [*range(700), *[-1] * 10]
    keys.remove()
