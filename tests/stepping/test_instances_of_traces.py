"""`explore --start` takes the instance that the trace names, if it is one of this spec."""

import pytest

import spectrace
from spectrace.core.checking.loading import choose_loader
from spectrace.core.models.loading.tla_options import LoadOptions

DIAL = """protocol dial
param top: int
var n: 0..top = 0
action Up
    n := (n + 1) % top
instance small: top = 2
instance large: top = 5
"""


@pytest.mark.parametrize(
    ("given", "header", "name", "sizes"),
    [
        (None, {"spec": "dial", "instance": "large"}, "large", {}),
        (None, {"spec": "dial", "instance": "gone", "sizes": {"top": 3}}, None, {"top": 3}),
        (None, {"spec": "other", "instance": "large", "sizes": {"top": 3}}, None, {}),
        ("small", {"spec": "dial", "instance": "large", "sizes": {"top": 5}}, "small", {}),
    ],
    ids=["named", "renamed", "another spec", "overridden"],
)
def test_the_instance_of_a_trace(given, header, name, sizes):
    loader = choose_loader(DIAL, LoadOptions(given))
    loader.adopt_instance(header)
    assert (loader.instance, dict(loader.sizes or {})) == (name, sizes)


def test_a_bound_instance_stays():
    loader = choose_loader(spectrace.bind(DIAL, "small"), LoadOptions())
    loader.adopt_instance({"spec": "dial", "instance": "large"})
    assert loader.instance is None
