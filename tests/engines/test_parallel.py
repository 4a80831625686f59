"""Threads and compression store the states of a plain breadth-first search, in its order.

The models are random arithmetic graphs. Their views lose behaviours and their symmetries are false,
so a state that wins its slot too early or too late changes everything after it.
"""

import errno
import json
import random
from contextlib import closing
from unittest import mock

import numpy as np
import pytest
from fuzz import thresholds
from tiers import chunks
from tla_text import evaluator_for, module_text

import spectrace
from spectrace.core.base.limits import Limits
from spectrace.core.engines.native.searching import arena, blockfile
from spectrace.core.engines.native.searching.checkpoint import SearchFolder
from spectrace.core.engines.native.searching.pool import Pool
from spectrace.core.engines.native.tla.run import TlaExploration

MODULE = r"""
CONSTANT Nodes
VARIABLES x, y, node
First == CHOOSE n \in Nodes : TRUE
Init == x \in 0..2 /\ y = <<0>> /\ node = First
Next == \E i \in 1..(IF x % 97 = 5 THEN {burst} ELSE {fan}) :
    /\ x' = ({a} * x + i * i + y[1] + (IF node = First THEN 0 ELSE 7)) % {size}
    /\ y' = <<(y[1] + i * x) % 3>>
    /\ node' = IF (x + i) % 2 = 0 THEN First ELSE CHOOSE n \in Nodes : n # First
Shown == <<x, node>>
Swaps == Permutations(Nodes)
Inv == x < {size} - {bad}
"""


def search_plainly(key, a, size, fan, burst, bad):
    """The states in order, and the path to the first bad one."""
    parents = {(x, 0, 0): None for x in range(3)}
    keys = set(map(key, parents))
    level = list(parents)
    while level and all(x < size - bad for x, _, _ in level):
        sources, level = level, []
        for x, y, node in sources:
            for i in range(1, 1 + (burst if x % 97 == 5 else fan)):
                state = (a * x + i * i + y + 7 * node) % size, (y + i * x) % 3, (x + i) % 2
                if key(state) not in keys:
                    keys.add(key(state))
                    parents[state] = x, y, node
                    level.append(state)
    path = [state for state in level if state[0] >= size - bad][:1]
    while path and parents[path[0]]:
        path.insert(0, parents[path[0]])
    return list(parents), path


def draw_graph(rng):
    return {
        "a": rng.randrange(1, 30),
        "size": rng.randrange(100, 12_000),
        "fan": rng.randrange(2, 7),
        "burst": rng.choice([1, 300]),
        "bad": rng.choice([0, 0, 4]),
    }


def compare_tla(seed, folder):
    rng = random.Random(seed)
    graph = draw_graph(rng)
    has_view, has_symmetry = divmod(seed % 4, 2)
    states, path = search_plainly(lambda s: (s[0], has_view or s[1], has_symmetry or s[2]), **graph)
    config = "CONSTANT Nodes = {a, b} INIT Init NEXT Next INVARIANT Inv"
    config += " VIEW Shown" * has_view + " SYMMETRY Swaps" * has_symmetry
    stops = [rng.randrange(len(states) // 2, len(states))] if rng.random() < 0.5 else []
    for resumes, most in enumerate([*stops, None]):
        evaluator = evaluator_for(module_text(MODULE.format(**graph)), config)
        with (
            thresholds.lowered(thresholds.draw_thresholds(rng) | thresholds.THREADS),
            closing(TlaExploration(evaluator.model, evaluator)) as exploration,
        ):
            saved = SearchFolder(folder, bool(resumes), {}, {}, "test") if stops else None
            outcome = exploration.run(Limits(max_states=most), rng.choice([2, 5, 16]), None, saved)
            search = exploration.search
            assert all(worker.cap <= search.partition.cap for worker in search._workers)
            stored = [state[0] for state in exploration.states()]
            assert all(
                exploration.search.contains(x[:50]).all() for x in exploration.search.states()
            )
        if most:
            assert (len(stored), outcome.search.stopped_by) == (most, "states"), seed
        else:
            assert stored == [x for x, _, _ in states], seed
            assert [state[0] for state in outcome.states] == [x for x, _, _ in path], seed


@pytest.mark.verdict
@pytest.mark.parametrize("seed", range(4))
@pytest.mark.slow(drafts=True)
def test_tla_has_the_order_of_a_plain_search(seed, tmp_path):
    compare_tla(seed, tmp_path)


@pytest.mark.verdict
@pytest.mark.slow
@pytest.mark.parametrize("chunk", chunks(120))
def test_more_tla_models(chunk, tmp_path):
    for seed in range(4 + 2 * chunk, 6 + 2 * chunk):
        compare_tla(seed, tmp_path / str(seed))


SPEC = """\
protocol graph
sort Node
var x: 0..{size} = 0
var y: 0..2 = 0
var last: set[Node] = {{}}
action Step(i: 1..{fan}, n: Node)
    y := (y + i * x) % 3
    x := ({a} * x + i * i + y) % {size}
    last := last - {{n}} if n in last else last + {{n}}
invariant Inv: x < {size} - {bad}
instance main: Node = 3
    view x, last
"""


@pytest.mark.verdict
@pytest.mark.mostly_slow(every=4)
@pytest.mark.parametrize("seed", range(4))
def test_a_view_does_not_depend_on_threads(seed, tmp_path):
    (tmp_path / "graph.spec").write_text(SPEC.format(**draw_graph(random.Random(seed))))
    alone = spectrace.check(tmp_path / "graph.spec", threads=1).data()
    with thresholds.lowered(thresholds.THREADS | thresholds.COMPRESSED):
        shared = spectrace.check(tmp_path / "graph.spec", threads=9).data()
    assert shared["threads"] == 9
    for name in ("verdict", "distinct_states", "transitions", "depth", "trace"):
        assert shared[name] == alone[name]


# Each ends the search in many states of one level, of which the least is reported.
ENDINGS = {
    "holds": "",
    "invariant": "invariant Low: x < {size} - 300\n",
    "deadlock": "    require x < {size} - 300\n",
    "error": "action Overflow\n    require x > {size} - 300\n    y := y + 3\n",
}


@pytest.mark.slow
@pytest.mark.parametrize(
    ("ending", "threads"), [("holds", 5), ("invariant", 1), ("deadlock", 5), ("error", 1)]
)
def test_a_compressed_queue_changes_no_result(ending, threads, tmp_path):
    text = SPEC.replace("    x := ", "{guard}    x := ").replace(
        "instance main", "{more}instance main"
    )
    added = ENDINGS[ending].format(size=9000)
    guard, more = (added, "") if ending == "deadlock" else ("", added)
    graph = {"a": 3, "size": 9000, "fan": 5, "bad": 0, "guard": guard, "more": more}
    path = tmp_path / "graph.spec"
    path.write_text(text.format(**graph).removesuffix("    view x, last\n"))
    options = {"threads": threads, "swarm": False, "audit": False}
    with thresholds.lowered(thresholds.THREADS):  # which also decides between equal paths
        plain = spectrace.check(path, **options).data()
    assert (plain["verdict"] == "holds") == (ending == "holds")
    move_window = arena.Arena.move_window
    with (
        thresholds.lowered(thresholds.THREADS | thresholds.COMPRESSED),
        mock.patch.object(
            arena.Arena, "move_window", autospec=True, side_effect=move_window
        ) as spy,
    ):
        whole = spectrace.check(path, **options).data()
        spectrace.check(path, save=tmp_path / "saved", max_depth=plain["depth"] - 2, **options)
        resumed = spectrace.check(path, resume=tmp_path / "saved", **options).data()
    assert spy.called
    for name in ("verdict", "distinct_states", "transitions", "depth", "trace"):
        assert whole[name] == resumed[name] == plain[name]


def test_the_measured_sizes_do_not_depend_on_threads(tmp_path):
    path = tmp_path / "sizes.spec"
    path.write_text(
        "protocol sizes\nvar low: int = 0\nvar high: int = 0\n"
        "action Down\n    require low > -9\n    low := low - 1\n"
        "action Up\n    require high < 7\n    high := high + 1\n"
    )
    with thresholds.lowered({"core.sizing.usage.CHUNK": 4, "core.sizing.usage.MIN_CHUNKS": 1}):
        for threads in (1, 9):
            result = spectrace.check(path, deadlock=False, threads=threads)
            assert sorted(result.needed.values()) == [-9, 0, 0, 7]


@pytest.mark.slow
@pytest.mark.parametrize("name", ["graph.spec", "Test.tla"])
def test_a_full_disk_stops_the_move_of_saved_levels(name, tmp_path, monkeypatch):
    def refuse(*_):
        raise OSError(errno.ENOSPC, "full")

    graph = {"a": 7, "size": 200_003, "fan": 4, "burst": 1, "bad": 0}
    (tmp_path / "graph.spec").write_text(SPEC.format(**graph).removesuffix("    view x, last\n"))
    (tmp_path / "Test.tla").write_text(module_text(MODULE.format(**graph)))
    (tmp_path / "Test.cfg").write_text("CONSTANT Nodes = {a, b} INIT Init NEXT Next")
    saved = tmp_path / "saved"
    spectrace.check(tmp_path / name, save=saved, max_states=700_000)
    monkeypatch.setattr(blockfile, "write", refuse)
    result = spectrace.check(
        tmp_path / name, resume=saved, disk=True, max_memory=4 << 20, profile=True
    )
    ends = json.loads((saved / "checkpoint.json").read_text())["search"]["ends"]
    assert result.stopped_by == "disk"
    assert (result.depth, result.distinct_states) == (len(ends) - 1, ends[-1])  # what is saved


@pytest.mark.parametrize("words", [5, 11, 300])
def test_compressed_rows_are_read_back(words):
    rng = np.random.default_rng(words)
    count = 9000
    sizes = rng.choice([1, 2, 3, 255, 257, 100_000], words)
    columns = [rng.choice(rng.integers(0, 1 << 64, n, np.uint64), count) for n in sizes]
    rows = np.stack(columns, axis=1)
    stored = arena.Arena(words, count, rows.nbytes)
    stored.grow(rows.nbytes)
    stored.read(range(count))[:] = rows
    for end in (10, 2500, 8999):
        stored.compress(end, Pool(3))
        assert end - 2048 < stored.compressed <= end
        for first, last, step in rng.integers((0, 0, 1), (count, count, 9), (20, 3)):
            assert np.array_equal(stored.read(range(first, last, step)), rows[first:last:step])
        assert np.array_equal(np.concatenate(list(stored.read_pieces(range(count)))), rows)
