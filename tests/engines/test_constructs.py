"""One dense spec for each rare feature of the language, on which both engines must agree, with
symmetry and threads.

Random specs seldom have these features. The reference interpreter gives the expected results.
"""

from __future__ import annotations

import pytest
from agreement import agree
from construct_specs import SPECS

pytestmark = pytest.mark.verdict


@pytest.mark.parametrize("name", SPECS)
@pytest.mark.mostly_slow(every=12)
def test_engines_agree(name: str) -> None:
    seen = agree(SPECS[name])
    assert seen.states > 5
