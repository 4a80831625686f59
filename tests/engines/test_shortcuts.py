"""Switching off any shortcut of the machine code does not change the result of an exploration."""

from __future__ import annotations

import os
import random
from contextlib import suppress
from dataclasses import fields, replace

import pytest
from agreement import instance_of, numbers
from models import Dice, Impossible, write
from tiers import chunks

from spectrace.core.base.errors import BindError
from spectrace.core.engines.native.codegen.compile import ProgramCompiler
from spectrace.core.engines.native.codegen.llvm.shortcuts import ALL, Shortcuts
from spectrace.core.engines.native.run import Exploration
from spectrace.core.engines.results import Limits
from spectrace.core.spec.lower.lowering import lower
from spectrace.core.spec.typed.instance import Instance

WITHOUT = {f.name: replace(ALL, **{f.name: False}) for f in fields(Shortcuts)}
NONE = Shortcuts(*(False for _ in fields(Shortcuts)))
LIMITS = Limits(max_depth=4, time_limit=60)

# uses every shortcut: see test_every_shortcut_changes_the_code
SPEC = """# deadlock: off
sort A
type Row = 0..63
network set
message M(n: 0..3, a: A)
single process P
    var todo: set[0..3] = {0, 1, 2}
    var log: seq[0..3, 3] = []
    var used: set[Row] = {}
    var seen: map A -> 0..3 = {a: 0 for a in A}
    action Ask(a: A)
        require len(log) < 2 and forall r: Row. not (r > 70 and r in used)
        log := log + [len(log)]
        send M(log[len(log) - 1], a)
    action Drop
        require len(log) > 0
        used += {log[0] + 60}
        todo := {n for n in todo if n > log[0]}
    on M(n, a)
        discard not (n in todo)
        seen[a] := max(seen[a], n)
invariant Order: forall a, b: A, n: 0..5. sent M(n, a) implies seen[b] >= n or (exists i in indices(log). log[i] == n)
invariant Known: forall a: A. forall b: A. seen[a] != 3 or (seen[b] == 3 and a in A)
invariant Few: forall r: Row. r in used implies (sum(n for n in Row if n in used and n > 1) < 900 or r > 0)
invariant Spread: forall q in subsets(range(58, 64)). len(q) > 3 implies (exists r in q. r not in used)
reachable All: forall n: 0..3. n not in todo or n < 3 and sent M(0, _)
instance main: A = 2
"""


def explore_with(instance: Instance, shortcuts: Shortcuts) -> tuple[object, list[bytes]]:
    """The deterministic parts of the result, and all states."""
    exploration = Exploration(instance, shortcuts=shortcuts)
    try:
        result = exploration.run(LIMITS)
        assert result.stopped_by != "time"
        assert exploration.search
        return numbers(result), sorted(
            row.tobytes() for block in exploration.search.states() for row in block
        )
    finally:
        exploration.close()


def compare(text: str, each_alone: bool) -> None:
    instance = instance_of(text)
    expected = explore_with(instance, ALL)
    for name, shortcuts in {**(WITHOUT if each_alone else {}), "all": NONE}.items():
        assert explore_with(instance, shortcuts) == expected, (
            f"another result without {name}:\n{text}"
        )


@pytest.mark.slow(drafts=True)
def test_every_shortcut_changes_the_code() -> None:
    instance = instance_of(SPEC)
    code = {
        s: tuple(ProgramCompiler(lower(instance, s.certain), True, s).build())
        for s in (ALL, *WITHOUT.values())
    }
    del code[WITHOUT["touched"]]  # this one changes the search, not the code
    assert len(set(code.values())) == len(code)


@pytest.mark.slow(drafts=True)
def test_no_shortcut_changes_the_result() -> None:
    compare(SPEC, each_alone=True)


def compare_random(seeds: range, each_alone: bool) -> None:
    for seed in seeds:
        with suppress(Impossible, BindError):
            compare(write(Dice(random.Random(seed).randint)), each_alone)


@pytest.mark.verdict
@pytest.mark.slow(drafts=True)
def test_random_specs_without_shortcuts() -> None:
    compare_random(range(4), each_alone=False)


@pytest.mark.verdict
@pytest.mark.slow
@pytest.mark.parametrize("chunk", chunks(4))
def test_many_random_specs_without_each_shortcut(chunk: int) -> None:
    start = 100 + 1000 * int(os.environ.get("SPECTRACE_SEED", "0")) + 5 * chunk
    compare_random(range(start, start + 5), each_alone=True)
