"""The fast decorators against the standard one, before and after a constructor is compiled."""

import dataclasses
import inspect
import random

import pytest

from spectrace.core.base.fast_dataclass import strict_dataclass


def make_class(decorator):
    @decorator(frozen=True)
    class Point:
        x: int
        y: int = 2
        tags: list = dataclasses.field(default_factory=list)
        name: str = dataclasses.field(default="p", kw_only=True)
        size: int = dataclasses.field(default=0, init=False)

    return Point


def construct(cls, args, keywords):
    try:
        return dataclasses.astuple(cls(*args, **keywords))
    except TypeError:
        return None


def test_constructors_agree():
    rng = random.Random(0)
    standard = make_class(dataclasses.dataclass)
    for _ in range(10):
        fast = make_class(strict_dataclass)
        for _ in range(12):
            args = range(rng.randrange(5))
            names = rng.sample(["x", "y", "tags", "name", "size", "other"], rng.randrange(3))
            keywords = dict.fromkeys(names, 7)
            assert construct(fast, args, keywords) == construct(standard, args, keywords)


def test_a_strict_class_is_frozen_and_has_its_signature():
    fast = make_class(strict_dataclass)
    assert list(inspect.signature(fast).parameters) == ["x", "y", "tags", "name"]
    with pytest.raises(dataclasses.FrozenInstanceError):
        fast(1).x = 2
    with pytest.raises(dataclasses.FrozenInstanceError):
        del fast(1).y
