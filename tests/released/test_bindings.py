"""Every key that a binding could have in a release is still accepted."""

from __future__ import annotations

import tomllib
from pathlib import Path

from spectrace.logs.events.binding import load_binding

EVERY_KEY = Path(__file__).parent / "data" / "bindings" / "every_key.toml"


def test_every_key_is_accepted() -> None:
    binding = load_binding(EVERY_KEY)
    for key, value in tomllib.loads(EVERY_KEY.read_text()).items():
        if not isinstance(value, (dict, list)):
            assert getattr(binding, key) == value
    assert binding.event[0].do == "Prepare"
    assert binding.silent[0].limit == 1
    assert binding.send.as_ == "it"
    assert binding.receive.sender == "sender"
