"""Drawn steps do what CPython does, in every engine and command (support/random_python.py)."""

from contextlib import suppress
from functools import cache

import pytest
from random_python import draw_program, write_spec
from tiers import for_seeds

import spectrace
from fuzz.compiled_python import check_compiled
from spectrace.core.base.source import Source
from spectrace.core.spec.language.format import format_text

pytestmark = pytest.mark.verdict
LIMIT = 3  # seconds for a proof, after which it gives no verdict


@cache
def draw(seed):
    program = draw_program(seed)
    return program, write_spec(program)


def counts_nodes(program):
    """May the result depend on the number of nodes, which is three in CPython?"""
    return any("Node" in step for step in program.steps)


def assert_same_end(result, program):
    """Each step is taken, and only the last one fails, if CPython raises an error in it."""
    assert result.verdict == ("spec_fault" if program.fails else "holds"), str(result)
    if program.fails:
        assert len(result.trace.steps) >= len(program.steps) - 1, str(result)


@for_seeds(range(9), 600)
def test_the_interpreter_and_the_formatter(seed, folder):
    program, text = draw(seed)
    formatted = format_text(Source("drawn.spec", text))
    assert format_text(Source("drawn.spec", formatted)) == formatted
    for each in text, formatted:
        assert_same_end(spectrace.check(each, engine="python", audit=False), program)


@pytest.mark.slow
@for_seeds(range(6), 300)
def test_compiled_python(seed, folder):
    program, text = draw(seed)
    assert_same_end(check_compiled(text), program)


@pytest.mark.slow(drafts=True)
@for_seeds(range(3), 120)
def test_machine_code(seed, folder):
    """With inferred capacities. Among four nodes, the two without a name are symmetric."""
    program, _ = draw(seed)
    text = write_spec(program, 3 if counts_nodes(program) else 4)
    for options in {}, {"reduce": True}, {"engine": "symbolic"}:
        assert_same_end(spectrace.check(text, threads=1, **options), program)


@pytest.mark.slow
@for_seeds(range(8, 14), 120)
def test_proofs(seed, folder):
    """The invariants fix each state, so they are inductive. One step keeps the queries small."""
    program = draw_program(seed, length=1)
    for unbounded in [False] if counts_nodes(program) else [False, True]:
        with suppress(spectrace.UnsupportedError):
            options = {"unbounded": unbounded, "jobs": 1, "audit": False, "time_limit": LIMIT}
            result = spectrace.prove(write_spec(program), **options)
            if result.verdict != "unknown":
                assert (result.verdict == "holds") != program.fails, str(result)


@pytest.mark.slow
@for_seeds(range(3), 120)
def test_a_run_and_its_record(seed, folder):
    program, text = draw(seed)
    (spec := folder / "drawn.spec").write_text(text)
    result = spectrace.run(spec, explore=0, record=(record := folder / "run.ndjson"))
    assert result.exit == (75 if program.fails else 0), str(result)
    if not program.fails:
        assert all(f"Step{i}" in record.read_text() for i in range(len(program.steps)))
        assert spectrace.validate(spec, record).exit == 0


@pytest.mark.slow
@for_seeds(range(3), 120)
def test_the_export_to_tla(seed, folder):
    program, text = draw(seed)
    spectrace.export(text, "tla", output=folder)
    result = spectrace.check(next(folder.glob("*.tla")), engine="python")
    assert (result.verdict == "holds") != program.fails, str(result)
