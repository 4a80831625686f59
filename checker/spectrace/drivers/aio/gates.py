"""Stand-ins for I/O in `drive`: coroutines that wait until a step of the test releases them.

A spec may have one step that starts to load a value, and another in which the value arrives. To
stop the code between the two, the user's driver gives it `self.gated("load")` in place of its real
store. `await store.load(key)` then waits as a `HeldCall`, until the method of the second step calls
`self.release("load", key, result=value)`. So the test decides the order in which such calls end.
"""

from __future__ import annotations

import asyncio
import inspect
from collections.abc import Callable, Coroutine, Mapping
from dataclasses import dataclass
from typing import Any

from spectrace.drivers.aio.loop import INCARNATION, Incarnation
from spectrace.drivers.errors import DriverError, NothingWaits


@dataclass(frozen=True, eq=False)
class HeldCall:
    """A call of a gated coroutine that has not been released."""

    name: str
    args: tuple[Any, ...]
    kwargs: Mapping[str, Any]
    # what the caller awaits
    future: asyncio.Future[Any]
    # the process that made the call, if it is known
    incarnation: Incarnation | None

    @property
    def is_waiting(self) -> bool:
        killed = self.incarnation is not None and self.incarnation.killed
        return not self.future.done() and not killed

    def matches(self, name: str, first_args: tuple[Any, ...]) -> bool:
        """Has the call this name, and these first arguments? If it has none, its process is one."""
        values = (*self.args, *self.kwargs.values())
        if not values and self.incarnation is not None:
            values = (self.incarnation.process,)
        return self.name == name and values[: len(first_args)] == first_args

    def release(
        self, result: object = None, error: BaseException | type[BaseException] | None = None
    ) -> None:
        """Lets the call return `result`, or raise `error`."""
        if result is not None and error is not None:
            raise DriverError("`release` takes a result or an error, not both")
        if error is None:
            self.future.set_result(result)
        else:
            self.future.set_exception(error)

    def __str__(self) -> str:
        named = [f"{key}={value!r}" for key, value in self.kwargs.items()]
        return f"{self.name}({', '.join([*map(repr, self.args), *named])})"


class Gated:
    """Has the gated coroutines as attributes, and the other attributes of a wrapped object."""

    def __init__(self, wrapped: object, gates: Mapping[str, Callable[..., Any]]) -> None:
        self.__wrapped = wrapped
        self.__dict__.update(gates)

    def __getattr__(self, name: str) -> Any:
        # `self.__wrapped` would call this method again if it were not set yet, as in a copy.
        wrapped = self.__dict__.get("_Gated__wrapped")
        if wrapped is None:
            raise AttributeError(f"`{name}` is not among the names given to `self.gated`")
        return getattr(wrapped, name)


class Gates:
    """The gated calls of one behaviour."""

    def __init__(self) -> None:
        self._names: set[str] = set()
        self._calls: list[HeldCall] = []

    def create(self, names: tuple[str, ...], wrapped: object) -> Gated:
        if not names or not all(isinstance(name, str) for name in names):
            raise DriverError(
                "`self.gated` needs the names of coroutines", 'as in `self.gated("load", "flush")`'
            )
        self._names.update(names)
        return Gated(wrapped, {name: self._create_gate(name, wrapped) for name in names})

    def _create_gate(self, name: str, wrapped: object) -> Callable[..., Coroutine[Any, Any, Any]]:
        if wrapped is not None and not hasattr(wrapped, name):
            raise DriverError(f"`self.gated`: {type(wrapped).__name__} has no method `{name}`")

        async def gate(*args: Any, **kwargs: Any) -> Any:
            future = asyncio.get_running_loop().create_future()
            self._calls.append(HeldCall(name, args, kwargs, future, INCARNATION.get()))
            result = await future
            if wrapped is None or result is not None:
                return result
            result = getattr(wrapped, name)(*args, **kwargs)
            if inspect.isawaitable(result):
                return await result
            return result

        gate.__name__ = gate.__qualname__ = name
        return gate

    def held(self, name: str, first_args: tuple[Any, ...]) -> list[HeldCall]:
        if name not in self._names:
            known = ", ".join(sorted(self._names)) or "none"
            raise DriverError(f"no coroutine `{name}` is gated", f"the gated ones: {known}")
        self._calls = [call for call in self._calls if call.is_waiting]
        return [call for call in self._calls if call.matches(name, first_args)]

    @property
    def has_waiting(self) -> bool:
        return any(call.is_waiting for call in self._calls)

    def oldest(self, name: str, first_args: tuple[Any, ...]) -> HeldCall:
        """The oldest matching call in which the code waits. Raises NothingWaits."""
        matching = self.held(name, first_args)
        if not matching:
            wanted = ", ".join(map(repr, first_args))
            waiting = ", ".join(map(str, self._calls)) or "no gated call"
            raise NothingWaits(f"the code does not wait in {name}({wanted}); it waits in {waiting}")
        return matching[0]
