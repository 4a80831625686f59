"""Counts what a run has compared, so that a pass says how much it is worth."""

from __future__ import annotations

import dis
import re
from collections import deque
from collections.abc import Collection, Iterator, Mapping
from contextlib import suppress
from types import CodeType, FunctionType
from typing import Any

from spectrace.models.driving.machine import Key
from spectrace.models.driving.shapes import SCALARS
from spectrace.testing.driver import Driver
from spectrace.testing.observing import Observer

# The usual names of functions that fail a test, as `assertEqual`, `pytest.raises` or `check_order`.
CHECKING_NAME = re.compile(r"_*(assert|(check|verify|expect|validate)(_|$))|raises$")
KNOWN_SCALARS = SCALARS - {type(...)}

Code = tuple[CodeType, FunctionType]  # with the function that it is, or is nested in


class Evidence:
    """What the code has shown after steps, and was right."""

    def __init__(self, observer: Observer) -> None:
        self._observer = observer
        self.steps = 0
        """The steps that were followed by a comparison, even an empty one."""
        self.observed_steps = 0
        """Those after which `observe` has returned a value."""
        self.variables: set[str] = set()
        self.changed: set[str] = set()
        """The variables that were seen to differ from the initial state."""
        self.messages = 0
        self.outputs = 0
        self.initial_outputs = 0
        """Those before the first step of the test."""
        self.was_output_enabled = False

    def add_observation(self, observation: Mapping[str, Any], key: Key, start: Key) -> bool:
        """Takes an observation that fits the state `key`, and says whether it has a value."""
        if observation.keys() <= self.changed:  # the usual case: nothing is left to learn
            for given in observation.values():
                if type(given) in KNOWN_SCALARS or not is_blank(given):
                    return True
            return False
        has_value = False
        for name, given in observation.items():
            if name not in self.changed and self._shows_change(name, given, key, start):
                self.changed.add(name)
            elif (has_value and name in self.variables) or is_blank(given):
                continue
            self.variables.add(name)
            has_value = True
        return has_value

    def _shows_change(self, name: str, given: Any, key: Key, start: Key) -> bool:
        """Would code that does nothing have failed here?"""
        read = self._observer.spec.variables[name].read
        if read(key) == read(start):
            return False
        return self._observer.find_difference({name: given}, start, False) is not None


def is_blank(given: Any) -> bool:
    """Is it `...`, or a container or object with nothing else in it?"""
    parts: Collection[Any]
    if type(given) is dict:
        parts = given.values()
    elif type(given) in SCALARS:
        return given is ...
    elif isinstance(given, list | tuple | deque | set | frozenset):
        parts = given
    elif isinstance(given, Mapping):
        parts = given.values()
    else:
        names = getattr(given, "__slots__", None) or getattr(given, "__dict__", ())
        return bool(names) and all(getattr(given, name, None) is ... for name in names)
    for part in parts:
        if type(part) in KNOWN_SCALARS or not is_blank(part):
            return False
    return bool(parts)  # to be empty is a value


def has_assertions(driver: type[Driver]) -> bool:
    """Does the driver assert or raise after `setup`: itself, or in a helper that it names?"""
    todo = list(_list_methods(driver))
    seen = set()
    while todo:
        code, function = todo.pop()
        if code in seen:
            continue
        seen.add(code)
        if any(map(CHECKING_NAME.match, code.co_names)):
            return True
        if any(step.opname == "RAISE_VARARGS" for step in dis.get_instructions(code)):
            return True
        todo += _list_nested(code, function)
        todo += _list_helpers(code, function)
    return False


def _list_methods(driver: type[Driver]) -> Iterator[Code]:
    for cls in driver.__mro__:
        for name, member in {} if cls in Driver.__mro__ else vars(cls).items():
            for code, function in _unwrap(getattr(member, "__func__", member)):
                if name in ("setup", "__init__"):  # only its callbacks run later
                    yield from _list_nested(code, function)
                else:
                    yield code, function


def _list_nested(code: CodeType, function: FunctionType) -> Iterator[Code]:
    return ((constant, function) for constant in code.co_consts if isinstance(constant, CodeType))


def _list_helpers(code: CodeType, function: FunctionType) -> Iterator[Code]:
    """The functions of the same file that the code names."""
    values = [function.__globals__.get(name) for name in code.co_names]
    for cell in function.__closure__ or ():
        with suppress(ValueError):  # it is empty
            values.append(cell.cell_contents)
    for value in values:
        if isinstance(value, FunctionType) and value.__globals__ is function.__globals__:
            yield from _unwrap(value)


def _unwrap(function: object) -> Iterator[Code]:
    while isinstance(function, FunctionType):
        yield function.__code__, function
        function = getattr(function, "__wrapped__", None)
