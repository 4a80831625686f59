"""Computed strings are ordered by their first appearance, which `--reduce` must not let matter."""

from random import Random

import pytest
from tiers import chunks

import spectrace

MODULE = r"""---- MODULE Tags ----
EXTENDS Integers, SequencesExt, FiniteSetsExt, TLC
CONSTANT Kid
VARIABLES n, holder, tags
Tag(k) == {maker}
Tags == {tags}
Init == n = 0 /\ holder \in Kid /\ tags = {{}}
Count == n < 2 /\ n' = n + 1 /\ tags' = tags \cup {{Tag(n + 1)}}
Test == {test}
Next == holder' = holder /\ (Count \/ (n = 2 /\ Test /\ n' = 3 /\ UNCHANGED tags))
Early == n = 0 => {early}
Short == n < 3
Swaps == Permutations(Kid)
===="""
MAKERS = ["ToString(-k)", r'"t" \o ToString(k)', 'SubSeq("pqr", k, k + 1)']
SETS = ["tags", "{Tag(1), Tag(2)}"]
EARLY = [  # the plain search computes no tag here, but a guard or the analysis computes the second
    r'\E k \in Kid : n = 0 \/ Tag(2) = ""',
    r'\E p \in {0, 1} \X Kid : p[1] = n \/ Tag(n + 2) = ""',
    r'(CHOOSE p \in {0, 1} \X {holder} : p[1] = n \/ Tag(n + 2) = "") # <<>>',
    r'(CHOOSE p \in {0, 1} \X Kid : p[1] = n \/ Tag(n + 2) = "") # <<>>',  # its guard fails
]
ORDERED = [
    r"Tag(n - 1) = CHOOSE t \in Tags : TRUE",
    r"Tag(n) = (CHOOSE r \in [tag : Tags] : TRUE).tag",
    "SetToSeq(Tags)[1] = Tag(n - 1)",
    'FoldSet(LAMBDA t, last : t, "", Tags) = Tag(n)',
    r'ToString(Tags) = "{" \o ToString(Tag(n - 1)) \o ", " \o ToString(Tag(n)) \o "}"',
    r"\E t \in Tags : (Tag(n) :> TRUE)[t]",
    r"\E t \in Tags : (Tag(n - 1) :> TRUE)[t]",
]
UNORDERED = [r"Tag(n) \in Tags", r"Tag(CHOOSE k \in 1..n : TRUE) \notin Tags"]


def count_all_states(result):
    """Each orbit has two states, since the holder never changes."""
    return result.distinct_states * (2 if result.symmetry else 1)


def compare(folder, settings="", engine="python", **parts):
    """Returns the reduced result, which must agree with the plain one."""
    (folder / "Tags.tla").write_text(MODULE.format(**parts))
    config = "CONSTANT Kid = {a, b} INIT Init NEXT Next INVARIANT Early "
    (folder / "Tags.cfg").write_text(config + settings)
    plain, reduced = (
        spectrace.check(folder / "Tags.tla", reduce=reduce, engine=engine, deadlock=False)
        for reduce in (False, True)
    )
    assert reduced.verdict == plain.verdict, (settings, parts)
    if plain.verdict == "holds":
        assert count_all_states(reduced) == count_all_states(plain), (settings, parts)
    return reduced


@pytest.mark.parametrize("early", EARLY)
def test_a_choice_among_computed_strings_prevents_the_reduction(early, tmp_path):
    parts = {"maker": MAKERS[0], "tags": "tags", "early": early, "test": ORDERED[0]}
    result = compare(tmp_path, "Short", **parts)
    assert result.verdict == "violated" and not result.reduced


@pytest.mark.verdict
@pytest.mark.slow
@pytest.mark.parametrize("chunk", chunks(8))
def test_random_models_agree_with_the_unreduced_search(chunk, tmp_path, monkeypatch):
    random = Random(chunk)
    for trial in range(30):
        units = random.choice([0, 4_000])
        monkeypatch.setattr("spectrace.core.checking.tla.reduction.SAMPLE_UNITS", units)
        choices = {"maker": MAKERS, "tags": SETS, "early": EARLY, "test": ORDERED + UNORDERED}
        parts = {name: random.choice(texts) for name, texts in choices.items()}
        settings = random.choice(["", "Short", "Short SYMMETRY Swaps"])
        result = compare(tmp_path, settings, "python" if trial % 15 else "compiled", **parts)
        if not settings and parts["test"] in UNORDERED and parts["early"] != EARLY[-1]:
            assert result.reduced, parts


def test_a_violation_in_every_state_of_an_orbit_is_no_asymmetry(tmp_path):
    parts = {"maker": MAKERS[0], "tags": "tags", "early": EARLY[-1], "test": "TRUE"}
    result = compare(tmp_path, "Short SYMMETRY Swaps", **parts)
    assert result.verdict == "violated"
    assert "not symmetric" not in str(result.obstacles)
