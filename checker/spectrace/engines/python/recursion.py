"""Recursive definitions with compiled bodies.

The results are those of core/semantics/functions.py; the latest ones are cached.
"""

from __future__ import annotations

import threading
from collections.abc import Callable
from typing import Any

from spectrace.core.semantics.functions import MAX_NESTED, Arguments, LazyFunction, PendingCall
from spectrace.core.semantics.interpreter import EvaluationError, State
from spectrace.core.typed.operators import TABLE
from spectrace.core.typed.values import Map, Value

MAX_DIRECT_DEPTH = 40  # the recursion depth on Python's stack; deeper calls go on an explicit stack
CACHED_CALLS = 32  # cached outermost calls: a step often repeats one, or extends it by one element


class _Calls:
    """The context of one outermost call.

    known[name][args]: the result of a definition, computed when it is first needed.
    """

    def __init__(self, bodies: dict[str, Callable[..., Value]], state: State) -> None:
        self.state = state
        self.depth = 0
        self.known = {name: _Results(self, name, body) for name, body in bodies.items()}


class _Results(dict[Arguments, Value]):
    def __init__(self, calls: _Calls, name: str, body: Callable[..., Value]) -> None:
        self.calls = calls
        self.name = name
        self.body = body

    def __missing__(self, args: Arguments) -> Value:
        calls = self.calls
        if calls.depth == MAX_DIRECT_DEPTH:
            raise PendingCall(self.name, args)
        calls.depth += 1
        self[args] = found = self.body(calls.state, calls.known, *args)
        calls.depth -= 1
        return found


class CompiledFunction(threading.local):
    """The compiled form of a Function.  names: the name in `space` of each compiled body, which
    takes the state, the results of all definitions, and its arguments.  Threads may share compiled
    code, and each has its own cache.
    """

    def __init__(
        self, function: LazyFunction, names: dict[str, str], space: dict[str, Any]
    ) -> None:
        self.function = function
        self.names = names
        self.space = space
        # [values of the variables that are read][args]: result
        self._latest: dict[Arguments, dict[Arguments, Value]] = {}

    def __getitem__(self, key: Arguments) -> Value:
        """The result of a call.

        key: the arguments, followed by the values of the variables that are read.  Raises
        EvaluationError.
        """
        f = self.function
        params = f.bodies[f.name][0]
        args = key[: len(params)]
        cells = key[len(params) :]
        latest = _remember(self._latest, cells, self._latest.pop(cells, {}))
        if args in latest:
            return latest[args]
        state = {
            v: Map([(args[params.index("self")], x)]) if v in f.own else x
            for v, x in zip(f.reads, cells, strict=True)
        }
        calls = _Calls({name: self.space[body] for name, body in self.names.items()}, state)
        calls.known[f.name].update(latest)
        try:
            return _remember(latest, args, self._run_to_end(calls, args))
        finally:
            calls.known.clear()  # breaks the reference cycles

    def _run_to_end(self, calls: _Calls, first: Arguments) -> Value:
        waiting = {(self.function.name, first): None}
        while waiting:
            name, args = next(reversed(waiting))
            calls.depth = 0
            try:
                found = calls.known[name][args]
                waiting.popitem()
            except PendingCall as call:
                if call.args in waiting or len(waiting) * MAX_DIRECT_DEPTH > MAX_NESTED:
                    raise EvaluationError(
                        self.function.bodies[name][1], TABLE["endless"].fault
                    ) from None
                waiting[call.args] = None
        return found


def _remember(kept: dict[Arguments, Any], key: Arguments, value: Any) -> Any:
    """Stores the value in a cache, evicts the oldest entry if the cache is full, and returns the
    value.
    """
    kept[key] = value
    if len(kept) > CACHED_CALLS:
        del kept[next(iter(kept))]
    return value


__all__ = ["CompiledFunction"]
