"""Keeps Python's compiler quiet about code that spectrace has generated or checked.

Specs and the expressions in the bindings of logs are compiled to Python. The compiler's warnings
about that code would otherwise appear in the output of a command.
"""

from __future__ import annotations

import threading
import warnings
from collections.abc import Iterator
from contextlib import contextmanager

_FILTERS_LOCK = threading.RLock()


@contextmanager
def without_syntax_warnings() -> Iterator[None]:
    """Silences the compiler's warnings, such as about `3 is not None` or an unknown escape.

    The filters belong to the process: two threads in such blocks would restore each other's."""
    with _FILTERS_LOCK, warnings.catch_warnings():
        warnings.simplefilter("ignore", SyntaxWarning)
        warnings.simplefilter("ignore", DeprecationWarning)
        yield
