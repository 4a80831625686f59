"""What a failed search for lemmas keeps of its guesses, against exhaustive searches."""

from __future__ import annotations

from random import Random

import pytest
from service_specs import write_service
from tiers import for_seeds

import spectrace
from spectrace.proofs.lemmas.find import SWAMPED, Finder

pytestmark = [pytest.mark.slow(drafts=True), pytest.mark.verdict]

# No guess says that this number is even, so the proof fails in any case.
STEPS = "var a: 0..3 = 0\naction Up\n    require a < 2\n    a += 2\ninvariant NotThree: a != 3\n"
TRUE = ["forall m in sent Put0. m.number <= issued[m.who]", "forall m in sent Put0. m.number > 0"]
# The second is inductive as long as the first is assumed.
FALSE = ["forall c: Client. issued[c] <= 1", "forall m in sent Put0. m.number <= 1"]


@for_seeds(range(3), 18)
def test_the_inductive_guesses_are_stored_and_assumed(seed, folder):
    guesses = {f"Found{i}": x for i, x in enumerate(Random(seed).sample(TRUE + FALSE, 4), 1)}

    def guess(finder):
        finder.result.lemmas = [f"lemma {name}: {x}" for name, x in guesses.items()]

    path = folder / "service.spec"
    path.write_text(write_service(seed) + STEPS)
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(Finder, "_search", lambda _: SWAMPED)
        patch.setattr(Finder, "_salvage", guess)
        result = spectrace.prove(path, unbounded=True, find_lemmas=True, write=True, jobs=1)
    assert result.verdict == "not_inductive" and result.lemma_search.are_assumed
    assert {x for x in TRUE + FALSE if x in path.read_text()} == set(TRUE)
    assert {x.partition(": ")[2] for x in result.data()["partial_lemmas"]} == set(TRUE)
    assert spectrace.check(path, engine="python", audit=False).verdict == "holds"


@for_seeds(range(1), 18)
def test_a_flawed_design_gets_no_lemmas(seed, folder):
    path = folder / "service.spec"
    path.write_text(write_service(seed, is_flawed=True))
    result = spectrace.prove(path, unbounded=True, find_lemmas=True, write=True, jobs=1)
    assert result.verdict == spectrace.check(path, engine="python").verdict == "violated"
    assert not result.data()["written_to"]
