"""Whatever a spec supplies is checked or listed, and what says nothing changes nothing."""

from pathlib import Path
from random import Random

import pytest
from judgements import ANY_GAP, passes_despite
from tiers import chunks

import spectrace
from fuzz.cases import Case
from fuzz.rings import BREAKS, OF_STEPS, Ring, add_nothing

pytestmark = pytest.mark.verdict
SEEDS = 12  # in a chunk

COMMANDS = {
    "check": lambda file, ring: spectrace.check(file, engine="python", strict=True),
    "simulate": lambda file, ring: spectrace.simulate(
        file, traces=8, seed=1, engine="python", strict=True
    ),
    "scenario": lambda file, ring: spectrace.scenario(file, ring.tour, strict=True),
    "test": lambda file, ring: spectrace.test(file, strict=True),
    "tlc": lambda file, ring: spectrace.tlc([file], strict=True),
    "compiled check": lambda file, ring: spectrace.check(file, strict=True),
    "tlc -simulate": lambda file, ring: spectrace.tlc(
        ["-simulate", "num=8", "-seed", "1", file], strict=True
    ),
}
USES = [
    *((language, name) for language in BREAKS for name in ("check", "simulate", "scenario")),
    ("tla", "test"),
    ("tla", "tlc"),
    pytest.param("spec", "test", marks=pytest.mark.slow(drafts=True)),
    pytest.param("tla", "tlc -simulate", marks=pytest.mark.slow(drafts=True)),
    pytest.param("spec", "compiled check", marks=pytest.mark.slow(drafts=True)),
]


def list_unintended(result) -> list[str]:
    return [entry.subject for entry in result.not_checked if not entry.is_excused]


@pytest.mark.mostly_slow(every=3)
@pytest.mark.parametrize("chunk", chunks(20))
@pytest.mark.parametrize(("language", "command"), USES)
def test_break_one_thing(language: str, command: str, chunk: int, tmp_path: Path) -> None:
    run = COMMANDS[command]
    breaks = [each for each in BREAKS[language] if command != "scenario" or each in OF_STEPS]
    for seed in range(chunk * SEEDS, (chunk + 1) * SEEDS):
        ring = Ring.draw(seed, language)
        subject = breaks[seed % len(breaks)](ring)
        if command == "scenario" and subject.startswith("Jump"):
            continue  # the tour does not take it
        result = call(run, ring, tmp_path / str(seed))
        if result is None or not passes_despite(result, ANY_GAP):
            continue
        is_for_check = command == "simulate" and f"only `check` covers {subject}" in str(result)
        is_gap = subject in list_unintended(result) and result.exit == 20
        assert is_gap or is_for_check, f"{seed}: {result}"
        assert subject in str(result)


def call(run, ring: Ring, folder: Path):
    """None if an assumption is false. No other error counts as a changed verdict."""
    try:
        result = run(ring.write(folder), ring)
    except spectrace.AssumptionFails:
        return None
    cases = getattr(result, "cases", ())
    assert result.exit not in (2, 70, 71, 150, 151, 255), str(result)
    assert not any(case.diagnostics for case in cases), str(result)
    return result


@pytest.mark.mostly_slow(every=8)
@pytest.mark.parametrize("chunk", chunks(20))
@pytest.mark.parametrize(("language", "command"), USES)
def test_add_nothing(language: str, command: str, chunk: int, tmp_path: Path) -> None:
    run = COMMANDS[command]
    for seed in range(2 * chunk, 2 * chunk + 2):
        ring = Ring.draw(seed, language)
        plain = run(ring.write(tmp_path / f"plain{seed}"), ring)
        for _ in range(6):
            add_nothing(ring)
        padded = run(ring.write(tmp_path / f"padded{seed}"), ring)
        assert (plain.exit, plain.not_checked) == (0, []), str(plain)
        assert (padded.verdict, padded.exit, padded.not_checked) == (plain.verdict, 0, []), str(
            padded
        )


@pytest.mark.slow
@pytest.mark.parametrize("seed", chunks(200, always=6))
def test_a_random_protocol_accounts_for_what_is_added(seed: int, tmp_path: Path) -> None:
    case = Case(seed, tmp_path)
    text = case.spec.render(frozenset())

    def check(addition: str) -> spectrace.Result:
        file = case.workspace.write(text.with_text(f"{text.text}\n{addition}\n"))
        sizes = text.sizes or None
        return spectrace.check(file, None, sizes, faults=text.faults, engine="python", audit=False)

    try:
        plain = check("")
    except spectrace.SpecErrors, spectrace.BindError:
        return  # the generator also draws specs that must be refused
    padded = check("lemma Trivial: true")
    assert (padded.verdict, padded.distinct_states) == (plain.verdict, plain.distinct_states)
    assert list_unintended(padded) == list_unintended(plain)
    additions = [
        "action Added\n    require false",
        "invariant Added: false",
        "reachable Added: false",
    ]
    broken = check(Random(seed).choice(additions))
    assert broken.verdict != "holds" or "Added" in list_unintended(broken)
