"""Replaces unique names by names from a tiny pool, so that all that may clash does.

A module and an abstract spec reuse the names of the main spec, and actions, messages and fields
reuse those of its variables and parameters.
"""

from __future__ import annotations

import random
from collections.abc import Iterable

# the names of settings, and names that spectrace generates
POOL_TEXT = """
    faults network bound view hide symmetry capacity seed depth deadlocks spec sizes states
    losses duplications crashes stopped to q main
"""
POOL = POOL_TEXT.split()

# The kind of a unique name is its prefix.
SIZES = {"Sort", "top", "flag", "root"}
LOCALS = {"p", "x", "y", "l", "c", "e", "m"}
ACTIONS = {"A", "Wait"}
TYPES = {"Sort", "Num", "Rank", "Enum", "Record", "Union"}
TARGETS = {"Single", "order", *TYPES}  # `fair NAME` would be ambiguous if an action had the name


def _kind(name: str) -> str:
    return name.rstrip("0123456789")


def name_main(rng: random.Random, declared: list[str], drawn: list[str]) -> dict[str, str]:
    """Names for the main spec. Those for which the pool has none left stay as they are."""

    def of_kind(*kinds: str) -> list[str]:
        return [name for name in declared if _kind(name) in kinds]

    values = [name for name in declared if _kind(name) not in {*ACTIONS, "M", "f"}]
    values += [name for name in drawn if _kind(name) in LOCALS]
    rng.shuffle(values)
    values.sort(key=lambda name: _kind(name) not in SIZES)
    names = _assign(rng, values, POOL)
    reusable = [new for old, new in names.items() if _kind(old) not in TARGETS | LOCALS]
    reusable = [name for name in reusable if name != "to"]  # `enabled to` cannot be written
    names |= _assign(rng, [*of_kind("M"), *of_kind(*ACTIONS)], reusable)
    return names | _assign(rng, of_kind("f"), [*POOL[:4], "to", "from"])


def name_other_file(
    rng: random.Random, own: list[str], shared: set[str], defaults: set[str], main: dict[str, str]
) -> dict[str, str]:
    """Names for a module or an abstract spec.

    shared: the names of the main spec that it has, too.
    defaults: parameters that a declaration of the main spec with their name would set.
    """
    free = [name for name in POOL if name not in {main.get(old) for old in shared}]
    declared = {new for old, new in main.items() if _kind(old) not in LOCALS}
    undeclared = [name for name in free if name not in declared]
    names = _assign(rng, [name for name in own if name in defaults], undeclared)
    free = [name for name in free if name not in names.values()]
    others = [name for name in own if name not in defaults and _kind(name) != "simplify"]
    sizes = {new for old, new in main.items() if _kind(old) in SIZES}
    free = sorted(rng.sample(free, len(free)), key=lambda name: name not in sizes)
    return names | _assign(rng, others, free[: len(others)])


def _assign(rng: random.Random, names: Iterable[str], pool: list[str]) -> dict[str, str]:
    return dict(zip(names, rng.sample(pool, len(pool))))
