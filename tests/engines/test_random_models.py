"""Random whole specs: the native engine finds exactly what the oracle finds, with and without
symmetry and threads.

The default and the slow tests (`-m slow`) draw the same specs every time.  Set SPECTRACE_SEED to
another number for other slow ones.  A failing spec is printed.
"""

from __future__ import annotations

import os
from collections.abc import Iterator

import pytest
from agreement import TooLarge, agree
from hypothesis import HealthCheck, Phase, event, given, reject, seed, settings
from machine import compile_search
from models import shrinking_specs, specs
from tiers import chunks

from spectrace.core.base.errors import BindError
from spectrace.core.engines.native.jit import compiled

pytestmark = pytest.mark.verdict
COMMON = settings(deadline=None, database=None, suppress_health_check=list(HealthCheck))


@pytest.fixture(scope="module", autouse=True)
def own_cache(tmp_path_factory: pytest.TempPathFactory) -> Iterator[None]:
    """Keeps the machine code of random specs out of the user's cache."""
    compile_search()
    with pytest.MonkeyPatch.context() as patch:
        patch.setenv("SPECTRACE_CACHE_DIR", str(tmp_path_factory.mktemp("cache")))
        yield


ALLOWED_ERRORS = (
    "has no initial value",
    "calls itself too often",
    "are nested too deeply",
    "cannot determine whether",
)  # mistakes that a random spec may make


def compare(text: str) -> None:
    """Asserts that the engines agree on a spec.  A failure message includes the spec's text."""
    try:
        agreement = agree(text)
    except BindError as error:
        if not any(text in error.text for text in ALLOWED_ERRORS):
            raise AssertionError(f"{error.text}\n\n{text}") from error
        reject()
    except TooLarge:
        reject()  # Hypothesis draws another spec
    except Exception as failure:
        raise AssertionError(f"{type(failure).__name__}: {failure}\n\n{text}") from failure
    event(f"verdict {agreement.result.verdict}")
    event(
        "exhausted" if agreement.result.exhaustive else f"stopped by {agreement.result.stopped_by}"
    )
    if agreement.states == 1:
        event("1 state")
    else:
        event("2 to 10 states" if agreement.states <= 10 else "more than 10 states")
    is_reduced = agreement.orbits and agreement.orbits < agreement.states
    event("fewer orbits than states" if is_reduced else "no symmetry")


@pytest.mark.slow(drafts=True)
@settings(COMMON, max_examples=6, derandomize=True, phases=[Phase.generate])
@given(specs())
def test_random_specs(text: str) -> None:
    compare(text)


@pytest.mark.slow(drafts=True)
def test_random_specs_optimised_during_the_search(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(compiled, "SECONDS_PER_LINE", 1e-9)

    @settings(COMMON, max_examples=10, derandomize=True, phases=[Phase.generate])
    @given(specs())
    def run(text: str) -> None:
        compare(text)

    run()


SEED = int(os.environ.get("SPECTRACE_SEED", "0"))
CHUNK = 20


@pytest.mark.slow
@pytest.mark.parametrize("chunk", chunks(5))
def test_many_random_specs(chunk: int) -> None:
    @seed(SEED * 1000 + chunk)
    @settings(COMMON, max_examples=CHUNK, phases=[Phase.generate])
    @given(specs())
    def run(text: str) -> None:
        compare(text)

    run()


@pytest.mark.slow
@pytest.mark.parametrize("chunk", chunks(2))
def test_many_random_specs_that_shrink(chunk: int) -> None:
    @seed(SEED * 1000 + 500 + chunk)
    @settings(COMMON, max_examples=CHUNK, phases=[Phase.generate, Phase.shrink])
    @given(shrinking_specs())
    def run(text: str) -> None:
        compare(text)

    run()
