"""An expression in a flag, a binding or the settings means what its text says, or is refused."""

import pytest

from spectrace.core.base.errors import SpecErrors
from spectrace.core.base.source import Source
from spectrace.core.spec.language.parsing.parse import parse_expression


@pytest.mark.parametrize(
    ("text", "message"),
    [
        ("a is b", "compares objects"),
        ("1 + " + "7" * 4500, "4,500 digits"),
        ("sent Vote(n for n in Node)", "`for` is not allowed"),
    ],
    ids=["identity", "number", "generator"],
)
def test_no_part_is_dropped(text, message):
    with pytest.raises(SpecErrors) as raised:
        parse_expression(Source("flag", text))
    assert message in raised.value.diagnostics[0].message


@pytest.mark.parametrize(
    ("text", "operator"), [("0 < x < 9", "and"), ("step + 1", "+"), ("a == not b", "==")]
)
def test_a_clear_text_is_read_though_a_spec_may_not_have_it(text, operator):
    assert parse_expression(Source("flag", text)).op == operator
