"""Calls from several threads at once give the results of the same calls one after the other."""

from __future__ import annotations

import os
import subprocess
import sys
import warnings
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from functools import partial
from pathlib import Path

import pytest

import spectrace
from spectrace.core.base.files import replace
from spectrace.core.base.source import Source
from spectrace.core.engines.python.helpers import elements
from spectrace.core.spec.language.parsing.parse import parse
from spectrace.core.spec.typed.operators.table import advance_name_counter, fresh_name
from spectrace.core.spec.typed.sequences import common_prefix_length, record_prefix

COUNTER = """protocol counter
var x: 0..{top} = 0
action Up
    require x < {top}
    x += 1
terminal: true
invariant Low: x < 4 or exists y: 0..{top}. y == x + 1
"""


@pytest.fixture(autouse=True)
def frequent_switches() -> Iterator[None]:
    before = sys.getswitchinterval()
    sys.setswitchinterval(1e-5)
    yield
    sys.setswitchinterval(before)


def at_once(calls: list[Callable[[], object]]) -> list[object]:
    with ThreadPoolExecutor(4) as pool:
        return list(pool.map(lambda call: call(), calls))


@pytest.mark.slow
def test_errors_stay_with_their_text() -> None:
    def error_lines(broken: bool) -> list[int]:
        good = "".join(f"def d{i} = {i} < 5\n" for i in range(40))
        try:
            parse(Source("t.spec", good + ("def e = 1 < > 4\n" if broken else "") + good))
        except spectrace.SpecErrors as errors:
            return [d.span.line for d in errors.diagnostics]
        return []

    assert at_once([partial(error_lines, i % 2 == 1) for i in range(16)]) == [[], [41]] * 8


def test_fresh_names_differ() -> None:
    def names() -> list[str]:
        return [fresh_name("x") for _ in range(3000) if advance_name_counter(at_least=1)]

    generated = [name for part in at_once([names] * 4) for name in part]
    assert len(set(generated)) == len(generated)


@pytest.mark.slow
def test_caches_of_long_sequences() -> None:
    def grow(step: int) -> bool:
        old = tuple(range(40))
        for i in range(1500):
            new = (*old[:40], i * step)
            record_prefix(new, old, 40)
            assert common_prefix_length(old, new) == 40 and elements(new) == frozenset(new)
            old = new
        return True

    assert all(at_once([partial(grow, step) for step in range(1, 5)]))


def test_new_files_keep_the_umask(tmp_path: Path) -> None:
    before = os.umask(0o027)
    try:
        at_once([partial(replace, tmp_path / str(i), "text", sync=False) for i in range(200)])
    finally:
        after = os.umask(before)
    assert after == 0o027 and {path.stat().st_mode & 0o777 for path in tmp_path.iterdir()} == {
        0o640
    }


@pytest.mark.slow
def test_checks_walks_runs_and_validations(tmp_path: Path) -> None:
    def check(top: int, engine: str) -> object:
        spec = tmp_path / f"counter_{top}_{engine}.spec"
        spec.write_text(COUNTER.format(top=top))
        result = spectrace.check(spec, engine=engine, time_limit=600)
        return result.verdict, result.distinct_states, len(result.trace or ())

    def simulate(seed: int) -> object:
        return [len(t) for t in spectrace.simulate("two_phase_commit", traces=5, seed=seed).traces]

    def run_and_validate(seed: int) -> object:
        record = tmp_path / f"{seed}.ndjson"
        run = spectrace.run(
            "two_phase_commit", seed=seed, faults=["loss"], duration=2, record=record
        )
        return run.outcome.steps, spectrace.validate("two_phase_commit", record).verdict

    calls: list[Callable[[], object]] = []
    for n in (3, 5):
        calls += [partial(check, n, "native"), partial(check, n, "python")]
        calls += [partial(simulate, n), partial(run_and_validate, n)]
    assert at_once(calls) == [call() for call in calls]
    assert ("ignore", None, SyntaxWarning, None, 0) not in warnings.filters


@pytest.mark.slow
def test_the_first_calls_of_a_process(tmp_path: Path) -> None:
    """Imports, the parser's tables and the kernels are all made while other threads need them."""
    program = """
import spectrace
from concurrent.futures import ThreadPoolExecutor
with ThreadPoolExecutor(4) as pool:
    results = pool.map(lambda n: spectrace.check("two_phase_commit", sizes={"RM": n}), [1, 2, 3, 3])
    print(*[result.distinct_states for result in results])
"""
    environment = {**os.environ, "SPECTRACE_CACHE_DIR": str(tmp_path)}
    done = subprocess.run(
        [sys.executable, "-c", program], env=environment, capture_output=True, text=True
    )
    assert (done.stdout, done.stderr) == ("12 34 80 80\n", "")
