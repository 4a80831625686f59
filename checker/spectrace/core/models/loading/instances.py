"""Lets an error of binding an instance quote the spec."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager

from spectrace.core.base.errors import BindError
from spectrace.core.spec.typed.model import Model
from spectrace.core.spec.typed.subtyping import TypeMismatch
from spectrace.core.spec.typed.types import Infinite


@contextmanager
def locating_errors(model: Model, given: bool) -> Iterator[None]:
    """Adds the spec's source to errors of `bind`. `given`: the caller has overridden sizes."""
    try:
        yield
    except (BindError, Infinite, TypeMismatch) as why:
        error = why if isinstance(why, BindError) else BindError(str(why))
        error.source, error.given = model.source, error.given or given
        raise error from None
