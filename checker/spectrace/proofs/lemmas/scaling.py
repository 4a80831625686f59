"""Replaces the large numbers of a spec by small ones, for the search for lemmas only.

The search lists all values of a number, so it cannot handle a counter that begins at 1000. What it
finds in the copy is given the real numbers again, and is then proved of the real spec.
"""

from __future__ import annotations

import re
from collections.abc import Mapping
from contextlib import suppress
from dataclasses import replace

from spectrace.core.interface.errors import BindError, SpecErrors
from spectrace.core.interface.spec import Instance, bind, load_model
from spectrace.proofs.lemmas.quantities import list_literals
from spectrace.proofs.lemmas.sizes import MAGNITUDE

MAX_GAP = 2  # between the small numbers


def scale_down(given: Instance) -> tuple[Instance, dict[int, int]]:
    """The copy, and the real number for each small one. Without a valid copy, the instance."""
    model = given.model
    literals = list_literals(model)
    last = small = max([1, *(number for number in literals if number <= MAGNITUDE)])
    images = {}
    for number in sorted(number for number in literals if number > MAGNITUDE):
        small += min(number - last, MAX_GAP)
        images[number] = small
        last = number
    with suppress(SpecErrors, BindError):
        copy = load_model(replace(model.source, text=replace_numbers(model.source.text, images)))
        copy = replace(copy, instances=model.instances, quorums=model.quorums)
        return bind(copy, given.name, given.sizes), {x: real for real, x in images.items()}
    return given, {}


def replace_numbers(text: str, images: Mapping[int, int]) -> str:
    return re.sub(r"\b\d+\b", lambda digits: str(images.get(int(digits[0]), digits[0])), text)
