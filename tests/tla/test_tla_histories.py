"""A history behind a VIEW takes memory only for stored states, and a growing variable is named."""

from __future__ import annotations

from concurrent.futures import wait
from pathlib import Path
from random import Random
from unittest import mock

import pytest
from fuzz.thresholds import COMPRESSED, THREADS, lowered
from tiers import for_seeds

import spectrace
from spectrace.core.checking.tla import growth
from spectrace.core.engines.native.searching import checkpoint, running
from spectrace.core.engines.native.tla import collector, search

MODULE = r"""---- MODULE Diary ----
EXTENDS Naturals, Sequences, TLC
CONSTANT Node
VARIABLES count, diary, marks
Init == count = [n \in Node |-> <<0>>] /\ diary = {first} /\ marks = {{}}
Set(n, k) == /\ k \in 0..{top} /\ count' = [count EXCEPT ![n] = <<k>>] /\ diary' = {entry}
             /\ marks' = IF k = {top} THEN marks \cup {{[by |-> n]}} ELSE marks
Next == \E n \in Node : Set(n, count[n][1] + 1) \/ Set(n, 0)
Spec == Init /\ [][Next]_<<count, diary, marks>> /\ WF_count(Next)
Low == \E n \in Node : count[n][1] < {top}
Moves == []<><<Next>>_count
Listed == <<count, marks>>
Computed == <<count, marks>> \o <<1>>
Nodes == Permutations(Node)
===="""
DIARIES = [
    ("<<>>", "Append(diary, [node |-> n, to |-> k])"),
    ("{}", r"diary \cup {<<count, {n}>>}"),
    ("[last |-> {}, all |-> <<>>]", "[last |-> {count}, all |-> <<diary, k>>]"),
]
SETTINGS = ["", "SYMMETRY Nodes", "INVARIANT Low", "PROPERTY Moves", "SYMMETRY Nodes INVARIANT Low"]


def write_model(folder: Path, diary: tuple[str, str], top: int, settings: str) -> Path:
    file = folder / "Diary.tla"
    file.write_text(MODULE.format(first=diary[0], entry=diary[1], top=top))
    file.with_suffix(".cfg").write_text(
        f"SPECIFICATION Spec CONSTANT Node = {{a, b, c}} {settings}"
    )
    return file


def compare_with_the_reference(seed: int, folder: Path) -> None:
    random = Random(seed)
    settings = f"VIEW {random.choice(['Listed', 'Computed'])} {SETTINGS[seed % len(SETTINGS)]}"
    file = write_model(folder, random.choice(DIARIES), random.choice([2, 3]), settings)
    given = {"engine": "compiled", "threads": random.choice([1, 3]), "swarm": False}
    real = collector.Collector._index_rows

    def wait_for_the_disk(self: checkpoint.Checkpoint) -> bool:
        """Nothing is collected during a write, which would last as long as this small search."""
        wait(self._pending)
        self._raise_errors()
        return False

    with (
        lowered(
            THREADS
            | (COMPRESSED if seed % 2 else {"core.engines.native.searching.search.FIRST_SLICE": 4})
        ),
        mock.patch.multiple(collector, MIN_YOUNG_BYTES=1, MAX_NEEDED_SHARE=2),
        mock.patch.multiple(search, YOUNG_SHARE=0, SAVED_YOUNG_SHARE=0),
        mock.patch.object(search.TlaMemorySearch, "may_optimise", True),
        mock.patch.object(checkpoint, "FIRST_SAVE_SECONDS", random.choice([0, 100])),
        mock.patch.object(checkpoint.Checkpoint, "is_writing", wait_for_the_disk),
        mock.patch.object(
            collector.Collector, "_index_rows", autospec=True, side_effect=real
        ) as runs,
    ):
        if random.random() < 0.5:
            given["save"] = folder / "levels"
            spectrace.check(file, **given, max_depth=4, early_liveness=False)
        found = spectrace.check(file, **given)
    expected = spectrace.check(file, engine="python")
    assert runs.called and found.verdict == expected.verdict
    if expected.trace:
        assert found.trace.states == expected.trace.states
    else:
        assert found.distinct_states == expected.distinct_states
        assert found.generated_states == expected.generated_states


test_a_history = pytest.mark.verdict(for_seeds(range(1), 1)(compare_with_the_reference))
test_histories = pytest.mark.slow(for_seeds(range(1, 10), 300)(compare_with_the_reference))


@pytest.mark.slow
def test_memory_follows_the_stored_states(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    file = write_model(tmp_path, DIARIES[0], 25, "VIEW Listed")
    kept = spectrace.check(file, audit=False)
    monkeypatch.setattr(collector, "MIN_YOUNG_BYTES", 1 << 40)
    whole = spectrace.check(file, audit=False)
    assert kept.distinct_states == whole.distinct_states
    assert 2 * kept.bytes_per_state < whole.bytes_per_state


def test_the_hint_looks_only_at_the_top_of_a_value(tmp_path: Path) -> None:
    """As a tree, this value has 2**40 leaves."""
    file = tmp_path / "Chain.tla"
    file.write_text(
        "---- MODULE Chain ----\nEXTENDS Integers\nVARIABLES n, h\nInit == n = 0 /\\ h = {}\n"
        "Next == n' = n - 1 /\\ h' = {h, {h}}\n===="
    )
    file.with_suffix(".cfg").write_text("INIT Init NEXT Next")
    assert spectrace.check(file, engine="python", max_depth=40).growing == {"n": -40}


ENDLESS = r"""---- MODULE Endless ----
EXTENDS Naturals, Sequences
VARIABLES tries, node, history
Init == tries = 0 /\ node = [limit |-> 1000, term |-> 0] /\ history = <<>>
Next == /\ history' = Append(history, 1)
        /\ \/ tries' = (tries + 1) % 3 /\ UNCHANGED node
           \/ node' = [node EXCEPT !.term = @ + 1] /\ UNCHANGED tries
View == <<tries, node>>
===="""


@pytest.mark.parametrize("engine", ["python", pytest.param("compiled", marks=pytest.mark.slow)])
def test_what_grows_is_named(tmp_path: Path, monkeypatch: pytest.MonkeyPatch, engine: str) -> None:
    file = tmp_path / "Endless.tla"
    file.write_text(ENDLESS)
    file.with_suffix(".cfg").write_text("INIT Init NEXT Next VIEW View")
    monkeypatch.setattr(growth, "FIRST_SECONDS", 0)
    monkeypatch.setattr(running, "PROGRESS_SECONDS", 0)
    notes = []
    given = {"engine": engine, "progress": lambda progress: notes.append(progress.note)}
    result = spectrace.check(file, **given, max_states=1500)
    assert (
        result.advice.startswith("still growing: node.term (to ") and "history" not in result.advice
    )
    assert engine == "python" or any("node.term" in note for note in notes)
