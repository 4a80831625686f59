"""A number that Python could not convert is refused with its line."""

import pytest

from spectrace.core.base.errors import UsageError
from spectrace.core.base.toml_file import TomlFile

DIGITS = "8" * 6000


@pytest.mark.parametrize("value", ["{}", "-{}", "0x{}", "[1, {}]", "{{ a = {}.5 }}"])
@pytest.mark.parametrize("length", [330, 6000])
def test_a_huge_number_is_refused(value, length):
    with pytest.raises(UsageError, match=r"a\.toml:2: this number has more than"):
        TomlFile("a.toml", f"seed = 1\nsize = {value.format(DIGITS[:length])}\n").data()


def test_digits_in_texts_comments_and_fractions_are_no_such_numbers():
    text = f"# {DIGITS}\na = '{DIGITS}'\nb = \"{DIGITS}\"\nc = 0.{DIGITS}\n"
    assert TomlFile("a.toml", text).data() == {"a": DIGITS, "b": DIGITS, "c": pytest.approx(8 / 9)}
