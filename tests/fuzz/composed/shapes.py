"""A *shape* is a type without its ranges and capacities, so that expressions mix those freely.

It is written in prefix form: `map Node set int` is `("map", ("Node",), ("set", ("int",)))`.
`record T` has the fields `item: T` and `flag: bool`. `Slot` is 0..1, and `Item` is `Req or Ack`.
A single capital letter is a type variable.
"""

from __future__ import annotations

from collections.abc import Iterator
from random import Random

Shape = tuple
BOOL, INT, NODE, COLOUR, SLOT, ITEM = [
    (x,) for x in ("bool", "int", "Node", "Colour", "Slot", "Item")
]
ARITIES = {"option": 1, "set": 1, "seq": 1, "bag": 1, "record": 1, "pair": 2, "map": 2}
SCALAR_KEYS = [NODE, NODE, SLOT, SLOT, COLOUR, BOOL]
KEYS = [*SCALAR_KEYS * 2, ("pair", NODE, SLOT)]
SCALARS = [*[INT] * 6, BOOL, BOOL, NODE, NODE, COLOUR, ITEM]
CONTAINERS = [*["set"] * 4, *["option", "seq", "map"] * 3, *["record", "pair"] * 2, "bag"]
ORDERED = {"int", "Slot", "Colour", "option", "pair"}

# What each type variable may stand for.
VARIABLES = {
    "T": lambda shape: True,
    "U": lambda shape: True,
    "V": lambda shape: shape[0] != "option",
    "O": lambda shape: list_kinds(shape) <= ORDERED,
    "K": lambda shape: shape in KEYS,
    "S": lambda shape: shape in SCALAR_KEYS,
}


def parse_shape(text: str) -> Shape:
    def read(words: Iterator[str]) -> Shape:
        kind = next(words)
        return (kind, *(read(words) for _ in range(ARITIES.get(kind, 0))))

    return read(iter(text.split()))


def list_kinds(shape: Shape) -> set[str]:
    return {shape[0]}.union(*map(list_kinds, shape[1:]))


def draw_shape(rng: Random, depth: int, variable: str = "T") -> Shape:
    if variable in "KS":
        return rng.choice(KEYS if variable == "K" else SCALAR_KEYS)
    while True:
        shape = rng.choice(SCALARS)
        if depth and rng.random() < 0.55:
            kind = rng.choice(CONTAINERS)
            parts = {"map": "KT", "option": "V", "pair": "TT"}.get(kind, "T")
            shape = (kind, *(draw_shape(rng, depth - 1, part) for part in parts))
        if VARIABLES[variable](shape):
            return shape


def unify(pattern: Shape, shape: Shape, known: dict[str, Shape]) -> dict[str, Shape] | None:
    """`known` with the type variables that make the pattern this shape, if there are such."""
    kind = pattern[0]
    if kind in VARIABLES:
        is_allowed = known.get(kind, shape) == shape and VARIABLES[kind](shape)
        return known | {kind: shape} if is_allowed else None
    if kind != shape[0]:
        return None
    for inner, part in zip(pattern[1:], shape[1:]):
        known = unify(inner, part, known)
        if known is None:
            return None
    return known


def substitute(pattern: Shape, known: dict[str, Shape], rng: Random) -> Shape:
    """Draws the type variables that are not yet known, and adds them to `known`."""
    kind = pattern[0]
    if kind in VARIABLES and kind not in known:
        known[kind] = draw_shape(rng, 1, kind)
    return known.get(kind) or (kind, *(substitute(part, known, rng) for part in pattern[1:]))


def write_shape(shape: Shape) -> str:
    return " ".join([shape[0], *map(write_shape, shape[1:])])
