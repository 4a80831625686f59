"""The annotations of public functions, by which their arguments are validated."""

import inspect

import pytest

import spectrace
from spectrace.core.base.arguments import evaluate_annotation
from spectrace.core.base.parameters import REQUIRED, Parameters


@pytest.mark.parametrize("name", [name for name in spectrace.__all__ if name.islower()])
def test_annotations_can_be_evaluated_at_run_time(name: str) -> None:
    parameters = Parameters(getattr(spectrace, name))
    assert not any(isinstance(evaluate_annotation(parameters, x), str) for x in parameters.defaults)


@pytest.mark.parametrize("name", [name for name in spectrace.__all__ if name.islower()])
def test_parameters_are_read_as_inspect_does(name: str) -> None:
    function = getattr(spectrace, name)
    expected = [
        (each.name, REQUIRED if each.default is each.empty else each.default)
        for each in inspect.signature(function).parameters.values()
        if each.kind is not each.VAR_KEYWORD
    ]
    assert list(Parameters(function).defaults.items()) == expected
