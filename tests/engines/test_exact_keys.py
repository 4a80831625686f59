"""Identities are sorted by a key only if no fact of a state relates two of them."""

from __future__ import annotations

import pytest
from agreement import instance_of

from spectrace.core.engines.native.codegen.canonical.symmetry import has_exact_keys

LINKS = """protocol links
sort Node
record Link(source: Node, other: %s)
var links: set[Link] = {}
action Clear
    links := {}
instance two: Node = 2
"""


@pytest.mark.parametrize(("other", "is_exact"), [("bool", True), ("Node", False)])
def test_a_set_of_records(other: str, is_exact: bool) -> None:
    links = instance_of(LINKS % other).vars["links"]
    assert has_exact_keys({"links": links.type}, {"Node": 2}) == is_exact
