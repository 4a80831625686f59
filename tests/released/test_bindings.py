"""Bindings written for a release are read by every later version, with each key that they could
have.
"""

from __future__ import annotations

import tomllib
from pathlib import Path

from spectrace.conformance.events.binding import load_binding

EVERY_KEY = Path(__file__).parent / "data" / "bindings" / "every_key.toml"


def test_every_key_is_accepted() -> None:
    found = load_binding(EVERY_KEY)
    for key, value in tomllib.loads(EVERY_KEY.read_text()).items():
        if not isinstance(value, (dict, list)):
            assert getattr(found, key) == value
    assert (found.event[0].do, found.silent[0].limit, found.send.as_, found.receive.sender) == (
        "Prepare",
        1,
        "it",
        "sender",
    )
