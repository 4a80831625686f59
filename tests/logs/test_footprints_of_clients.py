"""A variable is private to a client only if each step uses no other entry than its client's."""

import pytest

import spectrace
from spectrace.core.spec.typed.traversal import statements
from spectrace.logs.spec.footprints import is_plain_write, list_entries

pytestmark = pytest.mark.verdict
SPEC = """
sort Client
var online: set[Client] = {}
var visits: map Client -> 0..1 = {c: 0 for c in Client}
var is_open: bool = true
action Join(c: Client)
    online += {c}
action Visit(c: Client)
    visits[c] := 1
action Close(c: Client)
    is_open := false
action Look(c: Client)
    require is_open
instance two: Client = 2
"""


@pytest.mark.parametrize(
    ("name", "entry", "is_plain"),
    [
        ("Join", ("online", True), True),
        ("Visit", ("visits", True), True),
        ("Close", ("is_open", False), False),
        ("Look", ("is_open", False), False),
    ],
)
def test_the_entries_that_a_step_uses(name, entry, is_plain):
    instance = spectrace.bind(SPEC)
    (action,) = (x for x in instance.actions if x.name == name)
    ((local, _),) = action.params
    assert set(list_entries(instance, action.body, local)) == {entry}
    assert all(is_plain_write(s, local) for s in statements(action.body)) == is_plain
