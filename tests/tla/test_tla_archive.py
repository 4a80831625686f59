"""A search with an archive finds what the reference finds, and needs little memory for it."""

from __future__ import annotations

import random
from collections.abc import Iterator
from contextlib import closing, contextmanager
from pathlib import Path
from textwrap import dedent
from unittest import mock

import numpy as np
import pytest
from fuzz.thresholds import COMPRESSED, THREADS, lowered
from tiers import split_seeds
from tla_text import evaluator_for, module_text

import spectrace
from spectrace.core.base.limits import Limits
from spectrace.core.base.meter import WorkLimitExceeded
from spectrace.core.checking.tla import audit, vacuity
from spectrace.core.checking.tla import search as model_search
from spectrace.core.engines.native.kernels.heap import heap_fields as h
from spectrace.core.engines.native.searching.checkpoint import SearchFolder
from spectrace.core.engines.native.tla import archive, search
from spectrace.core.engines.native.tla.machine import Machine, Tuning
from spectrace.core.engines.native.tla.partition import Partition
from spectrace.core.engines.native.tla.run import TlaExploration
from spectrace.core.engines.python import tla as reference
from spectrace.core.tla.semantics.context import Statistics
from spectrace.core.tla.semantics.values import Function

# The first value of a variable `v`, and the ways in which a step changes it.
COLLECTIONS = {
    "{}": [
        r"v \cup {[id |-> (line * 37) % 101, to |-> k]}",
        r"v \cup {[id |-> line, to |-> i] : i \in 1..9}",
        r"{m \in v : m.id % 17 # line % 17}",
    ],
    "<<>>": [
        "Append(v, {line + k})",
        r"[i \in 1..20 |-> {}] \o v",
        "IF v = <<>> THEN v ELSE Tail(v)",
        r"Append(v, 1..Len(v))",
    ],
    '("" :> <<>>)': [
        "(ToString(line) :> <<k, FALSE>>) @@ v",
        r"[key \in DOMAIN v |-> Append(v[key], 2000000000)]",
    ],
    r"[n \in 0..2 |-> [log |-> <<>>, seen |-> {}]]": [
        "[v EXCEPT ![line % 3].log = Append(@, line)]",
        r"[v EXCEPT ![k].seen = @ \cup {<<line, i>> : i \in 1..7}]",
        "[v EXCEPT ![0] = v[1], ![1] = v[0]]",
    ],
}
MODULE = r"""
VARIABLES line, a, b
Init == line = 0 /\ a = {first[0]} /\ b = {first[1]}
A(v, k) == {changes[0]}
B(v, k) == {changes[1]}
Step(k) == line < {length} /\ line' = line + 1 /\ a' = A(a, k) /\ b' = B(b, k)
Fork == line % {fork} = 3 /\ Step(1)
Back == line = {length} /\ line' = {back} /\ a' = {first[0]} /\ b' = {first[1]}
Stay == line % 5 = 0 /\ UNCHANGED <<line, a, b>>
Next == Step(0) \/ Fork \/ Back \/ Stay
Short == line < {length} - 1
Typed == line >= 0 /\ ToString(a) # ""
Shown == <<line, b>>
Computed == <<line, <<a>> \o <<b>>>>
Shallow == TLCGet("level") < {length} + 9
"""
SEEN = r"""
VARIABLES line, sent, log, index
Init == line = 0 /\ sent = {} /\ log = <<>> /\ index = (0 :> 0)
Read == /\ line < LENGTH /\ line' = line + 1
        /\ sent' = sent \cup {[id |-> (line * 7919) % 10007]}
        /\ log' = Append(log, line)
        /\ index' = (-line :> line) @@ index
Late == Len(log) = LENGTH - 7 /\ UNCHANGED <<line, sent, log, index>>
Never == Cardinality(sent) > line /\ UNCHANGED <<line, sent, log, index>>
Next == Read \/ Late \/ Never
Inv == Len(log) = line /\ Cardinality(sent) = line
"""
BARE = "INIT Init NEXT Next CHECK_DEADLOCK FALSE "


def draw_model(rng: random.Random) -> tuple[str, str]:
    """Forks give the same state on several paths, and `Back` leads to old states."""
    first = rng.choices(list(COLLECTIONS), k=2)
    changes = []
    for value in first:
        options = rng.choices(COLLECTIONS[value], k=3)
        cases = (f"line % 3 = {n} -> ({change})" for n, change in enumerate(options))
        changes.append("CASE " + " [] ".join(cases))
    sizes = {
        "length": rng.randrange(20, 45),
        "fork": rng.choice([13, 20]),
        "back": rng.randrange(2),
    }
    module = MODULE.format(first=first, changes=changes, **sizes)
    settings = [
        rng.choice(["", "", "VIEW Shown", "VIEW Computed"]),
        rng.choice(["", "", "CONSTRAINT Shallow"]),
        rng.choice(["", "INVARIANT Typed", "INVARIANT Short"]),
    ]
    return module_text(module), BARE + " ".join(settings)


@contextmanager
def archiving_from(depth: int, workspace: int = 0) -> Iterator[None]:
    sizes = dict.fromkeys(("ARCHIVE_BYTES", "ARCHIVE_STATE_BYTES", "ARCHIVE_OBJECT_BYTES"), 0)
    with (
        mock.patch.multiple(search, ARCHIVE_DEPTH=depth, SLICE_HEAP_BYTES=workspace, **sizes),
        mock.patch.object(archive, "WORKSPACE_BYTES", workspace),
    ):
        yield


class Cramped(TlaExploration):
    """Its archive is full soon after it was started."""

    def _make_search(self, *settings):
        found = super()._make_search(*settings)
        start = found._start_archive

        def start_cramped() -> None:
            start()
            lists = self.machine.archive._lists
            lists.words[h.LIMIT] = lists.used_bytes + 600

        found._start_archive = start_cramped
        return found


class InParts(TlaExploration):
    """It holds `a` and `b` in parts."""

    def _make_machine(self, threads, _partitions):
        record = Function({"id": 37, "to": 0})
        partitions = [Partition(n, frozenset({record, 1, 9, "2"}), False) for n in (1, 2)]
        return super()._make_machine(threads, partitions)


def compare(seed: int, path: Path) -> None:
    rng = random.Random(seed)
    module, config = draw_model(rng)
    expected = reference.search(evaluator_for(module, config), reference.TlaSearchOptions())
    evaluator = evaluator_for(module, config)
    is_cramped = seed % 3 == 2
    kind = (TlaExploration, InParts, Cramped)[seed % 3]
    tuning = Tuning(busy_runs=rng.choice([1, 10**6]))
    folder = SearchFolder(path, False, {}, {}, "test")
    with (
        archiving_from(rng.randrange(1, 9), rng.choice([0, 3000])),
        lowered(THREADS | COMPRESSED),
        mock.patch.object(search.TlaMemorySearch, "may_optimise", True),
        closing(kind(evaluator.model, evaluator, False, tuning)) as exploration,
    ):
        limits = Limits(max_memory=1 << 27)
        outcome = exploration.run(limits, rng.choice([1, 4]), disk=lambda: folder)
        assert exploration.serialised_search if is_cramped else exploration.machine.archive
        states = list(exploration.states())
    if "Short" in config:  # the reference stops within the level
        assert outcome.kind == "invariant", seed
        assert states[: len(expected.states)] == expected.states, seed
        assert outcome.states[-1] == expected.states[-1], seed
    else:
        assert (states, outcome.generated) == (expected.states, expected.generated), seed


@pytest.mark.verdict
@pytest.mark.slow
@pytest.mark.parametrize("seeds", split_seeds(20, 6, in_ci=2), ids=str)
def test_random_growing_specs(seeds: range, tmp_path: Path) -> None:
    for seed in seeds:
        compare(seed, tmp_path / str(seed))


@pytest.mark.slow
def test_a_value_has_one_id_whatever_was_archived_before() -> None:
    evaluator = evaluator_for(module_text("VARIABLE x Init == x = 0 Next == x' = x"), BARE)
    machine = Machine(evaluator.model, evaluator, 1 << 28, 1, Tuning())
    machine.compile()
    machine.archive = archive.Archive(machine.heap, evaluator.order, 1, machine.forget_values)
    rng = random.Random(0)
    items = [rng.choice([0, 0, rng.randrange(40)]) for _ in range(3000)]
    values = [(0,) * length for length in range(300)]
    for _ in range(150):
        position = rng.randrange(len(items))
        items[position : position + rng.randrange(3)] = [rng.randrange(40)] * rng.randrange(3)
        values += [tuple(items), tuple(items[:position]), frozenset(enumerate(items[:99]))]
    with mock.patch.object(archive, "WORKSPACE_BYTES", 0):
        rows = {value: machine.encode_row((value,), 1) for value in values}
        for value in rng.sample(values, len(values)):
            assert np.array_equal(machine.encode_row((value,), 1), rows[value])
            assert machine.decode_row(rows[value]) == (value,)


def check_seen(folder: Path, length: int, **options) -> spectrace.Result:
    (folder / "Test.tla").write_text(module_text(SEEN.replace("LENGTH", str(length))))
    (folder / "Test.cfg").write_text(BARE + "INVARIANT Inv")
    return spectrace.check(folder / "Test.tla", engine="compiled", swarm=False, **options)


@pytest.mark.verdict
@pytest.mark.slow
def test_the_audit_and_the_warnings_read_archived_states(tmp_path: Path) -> None:
    plain = check_seen(tmp_path, 300, audit=False)
    with archiving_from(5, 20_000), mock.patch.object(vacuity, "SAMPLE_UNITS", 0):
        result = check_seen(tmp_path, 300)
    assert (result.verdict, result.internal_errors) == ("holds", {})
    assert result.audit and result.not_checked == plain.not_checked
    assert "Never" in str(result.not_checked) and "Late" not in str(result.not_checked)


@pytest.mark.slow
def test_growing_collections_fit_into_little_memory(tmp_path: Path) -> None:
    result = check_seen(tmp_path, 5000, audit=False, disk=False, max_memory=64 << 20)
    assert (result.verdict, result.distinct_states) == ("holds", 5001)  # whole values take 250 MB


@pytest.mark.verdict
@pytest.mark.slow
def test_the_audit_counts_the_size_only_of_archived_states(tmp_path: Path) -> None:
    with mock.patch.object(audit, "_count_items", side_effect=AssertionError):
        assert check_seen(tmp_path, 300).audit
    with archiving_from(5, 20_000), mock.patch.object(audit, "ITEMS_PER_UNIT", 1):
        summary = check_seen(tmp_path, 300).audit
    assert summary and 0 < summary.states < 301  # otherwise the budget covers all


def test_the_first_reference_search_ends_at_its_memory() -> None:
    with mock.patch.multiple(model_search, MEASURING_SECONDS=-1, memory_in_use=lambda: 0):
        meter = model_search.CpuMeter(1000, Statistics())
        meter.spend(1)
        too_much = 1001 * model_search.TRIAL_BYTES_PER_SECOND
        with (
            mock.patch.object(model_search, "memory_in_use", lambda: too_much),
            pytest.raises(WorkLimitExceeded),
        ):
            meter.spend(1)


@pytest.mark.slow
def test_a_large_heap_that_stays_is_rarely_indexed_again() -> None:
    evaluator = evaluator_for(module_text("VARIABLE x Init == x = 0 Next == x' = x"), BARE)
    machine = Machine(evaluator.model, evaluator, 1 << 28, 1, Tuning())
    machine.compile()
    machine.encode_row((tuple(range(200_000)),), 1)
    empty_heap = mock.Mock(wraps=machine.forget_values)
    machine.archive = archive.Archive(machine.heap, evaluator.order, 1, empty_heap)
    with mock.patch.object(archive, "WORKSPACE_BYTES", 0):
        for length in range(1000, 1200):  # about as many bytes again
            machine.encode_row(((0,) * length,), 1)
    assert 1 <= empty_heap.call_count <= 3


@pytest.mark.slow
@pytest.mark.parametrize(("start", "has_archive"), [(0, False), (20, True)])
def test_a_register_that_collects_values(start: int, has_archive: bool) -> None:
    """It prevents an archive, and survives one that has started before."""
    module = rf"""
    VARIABLE seen
    Init == seen = {{}} /\ TLCSet(1, 0)
    n == Cardinality(seen)
    Kept == IF n < {start} THEN n ELSE IF n = {start} THEN <<>> ELSE Append(TLCGet(1), seen)
    Next == n < 150 /\ seen' = seen \cup {{n}} /\ TLCSet(1, Kept)
    """
    evaluator = evaluator_for(module_text(dedent(module)), BARE)
    with archiving_from(5), closing(TlaExploration(evaluator.model, evaluator, False)) as searched:
        assert searched.run(Limits(max_memory=1 << 27)).search.distinct == 151
        assert bool(searched.machine.archive) == has_archive
    expected = tuple(frozenset(range(n)) for n in range(start + 1, 150))
    assert evaluator.context.registers[1] == expected


@pytest.mark.slow
def test_the_fingerprint_of_a_set_is_not_confused_with_its_part() -> None:
    """Both are cached, and with these pivots under the same two operands."""

    class AtEmptySet(TlaExploration):
        def _make_machine(self, threads, _partitions):
            return super()._make_machine(threads, [Partition(0, frozenset({frozenset()}), False)])

    text = r"""VARIABLES x, y
Init == x = {} /\ y = 0
Next == \/ x = {} /\ x' = {{{}}} /\ y' = 0
        \/ \E e \in x : x' = x /\ y' = TLCFP(e)"""
    found = []
    for kind in (TlaExploration, AtEmptySet):
        evaluator = evaluator_for(module_text(text, "TLCExt"), "INIT Init NEXT Next")
        with closing(kind(evaluator.model, evaluator, False)) as exploration:
            exploration.run(None, 1)
            found.append(list(exploration.states()))
    assert len(found[0]) == 3 and found[0] == found[1]
