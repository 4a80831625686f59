"""A condition on some entries of a selected function says nothing about the others."""

import pytest
from test_tla_machine_code import explore
from tla_text import module_text

pytestmark = pytest.mark.verdict


def test_the_entry_that_a_quantifier_leaves_out_takes_each_value():
    body = r"""VARIABLE f
Init == f \in {g \in [1..9 -> 0..3] : \A i \in 1..8 : g[i] = 0}
Next == UNCHANGED f"""
    with explore(module_text(body), "INIT Init NEXT Next") as (_, outcome):
        assert (outcome.kind, outcome.search.distinct) == (None, 4)
