"""The annotations of public functions, by which their arguments are validated."""

import inspect

import pytest

import spectrace
from spectrace.core.base.arguments import evaluate_signature


@pytest.mark.parametrize("name", [name for name in spectrace.__all__ if name.islower()])
def test_annotations_can_be_evaluated_at_run_time(name: str) -> None:
    signature = evaluate_signature(inspect.unwrap(getattr(spectrace, name)))
    assert not any(isinstance(p.annotation, str) for p in signature.parameters.values())
