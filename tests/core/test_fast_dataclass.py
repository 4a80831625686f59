"""The fast decorators against the standard one, before and after a constructor is compiled."""

import dataclasses
import inspect
import random
from typing import ClassVar

import pytest

from spectrace.core.base import fast_dataclass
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


@pytest.mark.verdict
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


def make_family(decorator, field, **options):
    @decorator(**options)
    class Shape:
        COUNT: ClassVar[int] = 0
        name: str
        tags: list = field(default_factory=list, compare=False)
        size: int = field(default=1, repr=False)

    @decorator(**options)
    class Box(Shape):
        size: int = 3
        lid: bool = field(default=False, kw_only=True)

    return Box


def describe(cls):
    box = cls("a", [1], lid=True)
    options = ("name", "type", "default", "default_factory", "init", "repr", "compare", "kw_only")
    return (
        [[getattr(f, option) for option in options] for f in dataclasses.fields(cls)],
        [cls.__match_args__, cls.COUNT, hasattr(box, "__dict__"), repr(box)],
        [dataclasses.asdict(dataclasses.replace(box, size=2)), box == cls("a", [2], lid=True)],
    )


@pytest.mark.parametrize("slots", [False, True])
@pytest.mark.parametrize("field", [dataclasses.field, fast_dataclass.field])
def test_other_code_sees_a_standard_dataclass(field, slots):
    standard = make_family(dataclasses.dataclass, dataclasses.field, slots=slots)
    assert describe(make_family(fast_dataclass.dataclass, field, slots=slots)) == describe(standard)


def test_the_standard_decorator_extends_a_fast_class():
    @dataclasses.dataclass(frozen=True)
    class Labelled(make_class(strict_dataclass)):
        label: str = ""

    assert fast_dataclass.replace(Labelled(1, label="a"), y=3) == Labelled(1, 3, label="a")


def test_the_standard_decorator_refuses_a_fast_field():
    with pytest.raises(TypeError, match="only for the `dataclass` of"):
        make_family(dataclasses.dataclass, fast_dataclass.field)
