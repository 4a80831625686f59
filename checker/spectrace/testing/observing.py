"""Compares what `observe` returns with a state of the spec."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from spectrace.base.arguments import suggest_name
from spectrace.models.driving.machine import DrivenMachine, Key, Variable
from spectrace.models.driving.shapes import Value
from spectrace.models.plain.scalars import ConversionError, show_plain
from spectrace.testing.errors import DriverError, Mismatch
from spectrace.testing.values import fingerprint, is_plain

MAX_REMEMBERED = 100_000  # values of each variable
_NEW = object()


class Observer:
    """Most values recur, so it remembers for each how the code had it, and converts none twice."""

    def __init__(self, spec: DrivenMachine) -> None:
        self.spec = spec
        self.observed: dict[str, tuple[Variable, dict[Value, Any]]] = {}
        """For each variable that was observed, a fingerprint of each value that was right."""

    def check_form(self, observation: object) -> Mapping[str, Any]:
        if not isinstance(observation, Mapping):
            raise DriverError(
                f"`observe` returns {show_plain(observation)}",
                "it must return a dict from variables of the spec to their values",
            )
        return observation

    def find_difference(
        self, observation: Mapping[str, Any], key: Key, is_first: bool
    ) -> Mismatch | None:
        """The first variable that differs. Raises DriverError for a value of the wrong shape.

        is_first: no step was taken yet, so even a wrong name is taken for the driver's fault.
        """
        difference = None
        for name, given in observation.items():
            variable, accepted = self.observed.get(name) or self._add_variable(name)
            expected = variable.read(key)
            known = accepted.get(expected, _NEW)
            if known is not _NEW and known == fingerprint(given):
                continue
            try:
                actual = variable.shape.from_plain(given, expected)
            except ConversionError as error:
                text = f"`observe`: {error.describe(name)}"
                if is_first or not error.has_shape:
                    hint = f"the spec has {show_plain(variable.shape.to_plain(expected))} here"
                    raise DriverError(text, hint) from None
                return Mismatch(text, variable.shape.show(expected), show_plain(given))
            if actual != expected:
                shown = map(variable.shape.show, (expected, actual))
                difference = difference or Mismatch(f"`{name}` differs", *shown)
            elif known is _NEW and is_plain(given):
                if len(accepted) >= MAX_REMEMBERED:
                    accepted.clear()
                accepted[expected] = fingerprint(given)
        return difference

    def _add_variable(self, name: object) -> tuple[Variable, dict[Value, Any]]:
        variables = {n: v for n, v in self.spec.variables.items() if not v.is_hidden}
        if not isinstance(name, str) or name not in variables:
            hint = suggest_name(str(name), variables) or f"it has {', '.join(variables) or 'none'}"
            text = f"`observe` returns {name!r}, but {self.spec.name} has no such variable"
            raise DriverError(text, hint)
        self.observed[name] = (variables[name], {})
        return self.observed[name]
