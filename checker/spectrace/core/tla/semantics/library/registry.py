"""The table in which the TLA+ evaluator finds the Python function for each built-in operator.

The other files of this folder fill it when they are imported, with the key "Module!Name":

    @define("Sequences!Append", stored=(1,))
    def append(sequence, item): ...

The evaluator normally passes the value of each argument. `stored` and `delayed` list the positions,
from 0, of the arguments that need other treatment.
"""

from __future__ import annotations

from collections.abc import Callable

from spectrace.core.base.fast_dataclass import dataclass
from spectrace.core.tla.semantics.errors import UnsupportedOperator
from spectrace.core.tla.semantics.values import Value

Operator = Callable[..., Value]
"""An operator that is passed as an argument."""


@dataclass(frozen=True)
class Implementation:
    function: Callable[..., Value]
    needs_context: bool
    """Is its first parameter the `Context`?"""
    stored: tuple[int, ...]
    """The arguments that are kept, shown or put into the result. If one is a small set that is
    given by its form, such as `SUBSET S`, its elements are listed first."""
    delayed: tuple[int, ...]
    """The arguments that arrive unevaluated, as functions without parameters."""


IMPLEMENTATIONS: dict[str, Implementation] = {}


def define[F: Callable[..., Value]](
    key: str, stored: tuple[int, ...] = (), delayed: tuple[int, ...] = ()
) -> Callable[[F], F]:
    """Registers a function. If its first parameter is called `context`, it gets the `Context`."""

    def register(function: F) -> F:
        code = function.__code__
        needs_context = code.co_varnames[: code.co_argcount][:1] == ("context",)
        IMPLEMENTATIONS[key] = Implementation(function, needs_context, stored, delayed)
        return function

    return register


def refuse(key: str, reason: str) -> None:
    """Registers an operator whose evaluation is an error."""

    @define(key)
    def fail(*_: Value) -> Value:
        raise UnsupportedOperator(f"{key.partition('!')[2]} is not supported", reason)
