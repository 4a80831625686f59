"""Guesses from its bytecode whether a driver has assertions, and which of its members it uses.

A *driver* is the user's class that connects code with a spec for `drive`. If it compares nothing
with the spec, it is an error, unless its own assertions can fail the test (judging.py). And a
member that nothing mentions is probably a misspelt hook, which accounting.py reports.

Both questions are answered by a walk over code objects: those of the driver's methods, of the
functions nested in them, and of the functions of the same file that they name.
"""

from __future__ import annotations

import dis
import re
from collections.abc import Iterator
from contextlib import suppress
from types import CodeType, FunctionType

from spectrace.drivers.driver import Driver
from spectrace.drivers.errors import DriverError
from spectrace.drivers.methods import list_members

# The usual names of functions that fail a test, as `assertEqual`, `pytest.raises` or `check_order`.
CHECKING_NAME = re.compile(r"_*(assert|(check|verify|expect|validate)(_|$))|raises$")

Code = tuple[CodeType, FunctionType]  # with the function that it is, or is nested in


def has_assertions(driver: type[Driver]) -> bool:
    """Does the driver assert or raise after `setup`: itself, or in a helper that it names?"""
    for code in _walk(list(_list_methods(driver, skipped=("setup", "__init__")))):
        if any(map(CHECKING_NAME.match, code.co_names)):
            return True
        if any(step.opname == "RAISE_VARARGS" for step in dis.get_instructions(code)):
            return True
    if "RAISE_VARARGS" not in dis.opmap:
        raise DriverError(
            f"{driver.__name__} compares nothing, and its assertions cannot be found, since this "
            "version of Python has no opcode `RAISE_VARARGS`",
            "define `observe`, or set `checks_itself = True`",
        )
    return False


def list_used_names(driver: type[Driver]) -> set[str]:
    """The attributes, variables and strings that its methods and their helpers mention."""
    codes = _walk(list(_list_methods(driver)))
    return {x for code in codes for x in code.co_names + code.co_consts if isinstance(x, str)}


def _walk(todo: list[Code]) -> Iterator[CodeType]:
    seen = set()
    while todo:
        code, function = todo.pop()
        if code not in seen and not _is_annotation(code):
            seen.add(code)
            yield code
            todo += _list_nested(code, function)
            todo += _list_helpers(code, function)


def _is_annotation(code: CodeType) -> bool:
    """Python compiles annotations and type aliases to hidden functions with a `raise`."""
    return code.co_name == "__annotate__" or ".format" in code.co_varnames


def _list_methods(driver: type[Driver], skipped: tuple[str, ...] = ()) -> Iterator[Code]:
    """Yields the code of the driver's methods and properties, and of the functions that they wrap.

    Of the `skipped` methods, it yields only the nested functions.
    """
    for name, member in list_members(driver):
        getter = member.fget if isinstance(member, property) else getattr(member, "func", member)
        for code, function in _unwrap(getattr(member, "__func__", getter)):
            if name in skipped:  # only its callbacks run later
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
