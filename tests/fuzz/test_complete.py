"""The generator must keep up with the language and the commands."""

import pytest

from fuzz import constructs, pairs, thresholds
from fuzz.trials import MODES
from spectrace.core.commands import check
from spectrace.core.spec.typed.operators import TABLE
from spectrace.proofs.commands import prove


def test_every_construct_of_the_grammar_is_drawn_or_excused():
    assert constructs.syntax_of_grammar() == constructs.DRAWN_SYNTAX | set(
        constructs.UNDRAWN_SYNTAX
    )


def test_every_operator_is_drawn_or_excused():
    assert set(TABLE) == constructs.DRAWN_OPERATORS | set(constructs.UNDRAWN_OPERATORS)


def test_every_flag_of_check_and_prove_is_drawn_or_excused():
    flags = constructs.flags_of(check.command) | constructs.flags_of(prove.command)
    drawn = {flag for mode in MODES.values() for flag in mode.flags}
    assert flags == drawn | set(constructs.OTHER_FLAGS)


def test_every_lowered_threshold_exists():
    groups = [*thresholds.GROUPS, thresholds.DISK, thresholds.GROWING, thresholds.OPTIMISED]
    assert [
        name for group in groups for name in group if not hasattr(*thresholds.locate(name))
    ] == []


def test_features_have_different_names():
    assert len(set(pairs.FEATURES)) == len(pairs.FEATURES)


@pytest.mark.parametrize("rule", pairs.INCOMPATIBLE, ids=lambda rule: rule[2])
def test_incompatible_pairs_name_features(rule):
    first, second, _ = rule
    assert {*first, *second} <= set(pairs.FEATURES)
