"""`Fit` converts a value to another type, and faults if the value does not fit.

It is tested like an operator.
"""

from __future__ import annotations

import pytest

from spectrace.core.spec.typed.ir import Fit, Read
from spectrace.core.spec.typed.types import show

from .cases import FITS, Case
from .test_rows import check_cases


@pytest.mark.slow
def test_fit() -> None:
    check_cases([Case(f"{show(a)} as {show(b)}", Fit(b, Read(a, "a")), {"a": a}) for a, b in FITS])
