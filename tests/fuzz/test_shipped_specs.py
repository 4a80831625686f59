"""The oracle finds what the shipped instances declare, as tests/protocols/ asks of the product."""

from contextlib import suppress

import pytest
from oracle import verdicts
from oracle.declarations import SHIPPED, read_spec
from oracle.graph import TooLarge
from oracle.values import Invalid
from tiers import long

import spectrace
from fuzz.comparing import compare_check, count_orbits
from fuzz.product import outcome_of

pytestmark = pytest.mark.verdict
MAX_STATES = 2000
FILES = {path.stem: path for path in sorted(SHIPPED.rglob("*.spec"))}
QUICK = ["die_hard", "mutex", "peterson", "two_phase_commit"]
WORDS = {"violates": "violated", "fault": "spec_fault"}


def compare_instance(path, instance, max_states) -> None:
    """Raises TooLarge."""
    spec = verdicts.load(path, instance)
    declared = {item[1]: item[2] for item in spec.instances[instance] if item[0] == "expectation"}
    numbers = {name: int(x[0]) for name, x in declared.items() if x and x[0].isdigit()}
    if "slow" in declared or max(numbers.get(x, 0) for x in ("states", "orbits")) > max_states:
        raise TooLarge
    expected = verdicts.check(spec, max_states)
    word, name, *_ = [*declared.get("expect", ["holds"]), None]
    verdict = (WORDS.get(word, word), name)
    assert verdict in expected.verdicts, (instance, expected.verdicts)
    found = expected.counts
    if verdict == expected.safety:
        found["length"] = expected.length
    if "orbits" in numbers:
        found["orbits"] = count_orbits(expected.graph)
    for count in () if spec.view else numbers.keys() & found:
        assert found[count] == numbers[count], (instance, found, numbers)


@pytest.mark.slow
@pytest.mark.parametrize("name", FILES)
def test_the_oracle_agrees_on_small_instances(name):
    finished = 0
    for instance in read_spec(FILES[name]).instances:
        with suppress(TooLarge):
            compare_instance(FILES[name], instance, 300 if name in QUICK else MAX_STATES)
            finished += 1
    assert finished or name not in QUICK


def compare_lemma_file(path) -> bool:
    """The ghosts change the declared counts, so this asks the product, for one small instance."""
    for instance, items in read_spec(path).instances.items():
        counts = [int(x[2][0]) for x in items if x[:2] == ("expectation", "states")]
        if counts and counts[0] <= MAX_STATES:
            with suppress(TooLarge, Invalid):
                expected = verdicts.check(verdicts.load(path, instance), MAX_STATES)
                result = spectrace.check(path, instance, engine="python", audit=False)
                compare_check(expected, outcome_of(result))
                return True
    return False


@pytest.mark.slow
@pytest.mark.parametrize(("pattern", "least"), [("chang_roberts", 1), long("*", 6)])
def test_the_oracle_agrees_on_lemma_files(pattern, least):
    assert sum(map(compare_lemma_file, SHIPPED.rglob(f"{pattern}.lemmas"))) >= least
