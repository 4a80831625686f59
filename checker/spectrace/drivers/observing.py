"""Compares the variables of the code under test with a state of the spec, for `drive`.

After each step, the user's `observe` returns a dict with the code's values of some variables. To
compare one, it is converted to the spec's form by the variable's `shape`. But most values recur. So
for each value of the spec, a *fingerprint* of the code's form of it is remembered (values.py), and
a step in which all fingerprints match costs nothing more.

The code may return `...` for a part that is not to be compared. A value with nothing else in it is
*blank*. So that a pass says what it is worth, the observer also notes which variables have had a
value that is not blank, and which were seen to change. Only converted values can add to that:
`compare` collects them, and `learn` takes them once the whole step has turned out right.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from spectrace.core.interface.machine import ConversionError, Key, show_plain
from spectrace.drivers.errors import DriverError, Mismatch, suggest
from spectrace.drivers.models.machine import DrivenModel, Variable
from spectrace.drivers.models.shapes import Value
from spectrace.drivers.values import fingerprint, is_blank, is_plain

MAX_REMEMBERED = 100_000  # values of each variable
MAX_WHOLE = 60  # characters of a value that is shown whole if a part of it differs
_NEW = object()  # in place of the fingerprint of a value that has none yet


class Observer:
    """Compares observations, and keeps what they have shown over all behaviours of a run."""

    def __init__(self, spec: DrivenModel) -> None:
        self.spec = spec
        self.observed: dict[str, tuple[Variable, dict[Value, Any]]] = {}
        """For each variable that was observed, the fingerprints of values that are not blank."""
        self.converted: dict[str, tuple[Any, Value, bool]] = {}
        """For `learn`, by variable: the code's value, the spec's equal one, and whether that has no
        fingerprint yet."""
        self.compared: set[str] = set()
        """The variables that had a value after a step."""
        self.changed: set[str] = set()
        """The variables that were seen to differ from the initial state."""
        self._start: Key = None

    def begin(self, start: Key) -> None:
        """Begins a behaviour. The values of its initial state were compared, but are no
        evidence."""
        self.converted.clear()
        if start != self._start:
            self._start = start
            for name in self.observed.keys() - self.changed:
                self.observed[name][1].clear()  # a value that was no change may be one now

    def compare(
        self, observation: Mapping[str, Any], key: Key, is_first: bool, is_detailed: bool = False
    ) -> Mismatch | None:
        """Returns the mismatch of the first variable that differs from the state `key`, or None.

        A value that cannot be converted is a mismatch if it is of the right kind, such as an
        unknown name of a process. Any other raises DriverError.

        is_first: no step was taken yet, so both are taken for the driver's fault.
        is_detailed: name the entry that differs in a nested or long value. That is slow.
        """
        difference = None
        for name, given in observation.items():
            variable, accepted = self.observed.get(name) or self.add_variable(name)
            expected = variable.read(key)
            known = accepted.get(expected, _NEW)
            if known is given or (known is not _NEW and known == fingerprint(given)):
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
                difference = difference or self._describe(name, key, actual, is_detailed)
            else:
                self.converted[name] = (given, expected, known is _NEW)
        return difference

    def _describe(self, name: str, key: Key, actual: Value, is_detailed: bool) -> Mismatch:
        variable = self.spec.variables[name]
        shown = [variable.shape.show(value) for value in (variable.read(key), actual)]
        for change in self.spec.list_differences(key, name, actual) if is_detailed else ():
            if len(shown[0]) > MAX_WHOLE or change.path.count("[") > 1:
                return Mismatch(f"`{change.path}` differs", change.old, change.new)
        return Mismatch(f"`{name}` differs", *shown)

    def learn(self) -> int:
        """Takes the converted values of a step that was right. Returns how many are blank."""
        blanks = 0
        for name, (given, expected, is_new) in self.converted.items():
            if is_blank(given):
                blanks += 1
                continue
            variable, accepted = self.observed[name]
            if name not in self.changed:
                self.compared.add(name)
                if self._shows_change(variable, given, expected):
                    self.changed.add(name)
            if is_new and is_plain(given):
                if len(accepted) >= MAX_REMEMBERED:
                    accepted.clear()
                accepted[expected] = fingerprint(given)
        self.converted.clear()
        return blanks

    def _shows_change(self, variable: Variable, given: Any, expected: Value) -> bool:
        """Would code that does nothing have failed here? Not if `...` hides the change."""
        initial = variable.read(self._start)
        if expected == initial:
            return False
        try:
            return bool(variable.shape.from_plain(given, initial) != initial)
        except ConversionError:
            return True

    def add_variable(self, name: object) -> tuple[Variable, dict[Value, Any]]:
        variables = {n: v for n, v in self.spec.variables.items() if not v.is_hidden}
        if not isinstance(name, str) or name not in variables:
            text = f"`observe` returns {name!r}, but {self.spec.name} has no such variable"
            raise DriverError(text, suggest(name, variables))
        self.observed[name] = (variables[name], {})
        return self.observed[name]
