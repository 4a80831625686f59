"""Huge sorts, numbers and domains are refused at once, with a message that gives their size."""

from __future__ import annotations

import pytest

import spectrace
from spectrace.core.base.errors import BindError, SpecErrors
from spectrace.core.base.source import Source
from spectrace.core.spec.instantiate.bind import bind
from spectrace.core.spec.language.load import load_model


def test_a_huge_sort_or_literal() -> None:
    sort = (
        "protocol s\nsort N\nvar x: N? = none\naction A(n: N)\n    x := n\nterminal: true\n"
        "instance i: N = 1000000000000\n"
    )
    with pytest.raises(BindError, match="1,000,000,000,000 identities"):
        spectrace.bind(load_model(Source("large.spec", sort)))
    with pytest.raises(SpecErrors, match="5,000 digits"):
        load_model(Source("digits.spec", f"protocol d\nassume {'7' * 5000} > 1\n"))


def test_a_product_with_too_many_bits() -> None:
    text = (
        f"protocol p\nparam n: int = {'9' * 900}\nvar x: 0..9 = 0\naction A\n"
        "    x := n * n * n * n * n\nterminal: true\n"
    )
    with pytest.raises(BindError, match="14,949 bits") as why:
        bind(load_model(Source("product.spec", text)))
    assert why.value.span and why.value.span.line == 5


@pytest.mark.parametrize(
    "chosen",
    ["range(0, {n})", "{{t for t in range(0, {n}) if t < 3}}", "{{t for t in T if t < 3}}"],
)
def test_initial_values_from_a_huge_domain(chosen: str) -> None:
    n = 10**30
    text = (
        f"protocol p\ntype T = 0..{n}\nvar x: T in {chosen.format(n=n)}\naction A\n    x := 0\n"
        "terminal: true\n"
    )
    with pytest.raises(BindError, match="too many to enumerate") as why:
        bind(load_model(Source("values.spec", text)))
    assert why.value.span and why.value.span.line == 3


@pytest.mark.parametrize("domain", ["range(0, {n})", "T", "{{t for t in T if t > 5}}"])
def test_quantifiers_over_a_huge_domain(domain: str) -> None:
    n = 10**30
    condition = f"exists t in {domain.format(n=n)}. t > x"
    text = (
        f"protocol p\ntype T = 0..{n}\nvar x: T = 0\naction A\n    require {condition}\n"
        "    x := 1\nterminal: true\n"
    )
    with pytest.raises(
        spectrace.UnsupportedError, match="1,000,000,000,000,000,000,000,000,000,00"
    ):
        spectrace.explore(bind(load_model(Source("values.spec", text))))


def test_a_computed_map_that_exceeds_the_stack() -> None:
    text = "protocol p\nvar x: 0..3 = 1\ninvariant I: {k: x for k in 0..100000000}[0] > 0\n"
    with pytest.raises(spectrace.UnsupportedError, match="too large to be computed"):
        spectrace.explore(bind(load_model(Source("values.spec", text))))
