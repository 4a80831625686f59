"""Runs the recursive definitions of a spec whose bodies were compiled to Python.

The results are those of spec/semantics/functions.py. A compiled body does not call itself, but
looks its arguments up in a dict of results, which computes a missing entry. So each call is
evaluated once, and the latest outermost calls are also cached for later steps.

A recursion over a long log would overflow Python's stack. So at MAX_DIRECT_DEPTH the lookup raises
`PendingCall`. That call is then evaluated first, from an empty stack, and the outer one is tried
again, and finds its result. Bodies have no side effects, so repeating them is harmless. A call that
is pending twice is an endless recursion.
"""

from __future__ import annotations

import threading
from collections.abc import Callable
from typing import Any

from spectrace.core.spec.semantics.functions import MAX_NESTED, Arguments, LazyFunction, PendingCall
from spectrace.core.spec.semantics.interpreter import EvaluationError, State
from spectrace.core.spec.typed.operators import TABLE
from spectrace.core.spec.typed.values import Map, Value

MAX_DIRECT_DEPTH = 40  # the recursion depth on Python's stack; deeper calls use an explicit stack
CACHED_CALLS = 32  # cached outermost calls: a step often repeats one, or extends it by one element


class _CallContext:
    """The context of one outermost call."""

    def __init__(self, bodies: dict[str, Callable[..., Value]], state: State) -> None:
        self.state = state
        self.depth = 0
        self.results = {name: _LazyResults(self, name, body) for name, body in bodies.items()}


class _LazyResults(dict[Arguments, Value]):
    """The results of one definition, each computed when it is first looked up."""

    def __init__(self, context: _CallContext, name: str, body: Callable[..., Value]) -> None:
        self.context = context
        self.name = name
        self.body = body

    def __missing__(self, args: Arguments) -> Value:
        context = self.context
        if context.depth == MAX_DIRECT_DEPTH:
            raise PendingCall(self.name, args)
        context.depth += 1
        self[args] = result = self.body(context.state, context.results, *args)
        context.depth -= 1
        return result


class CompiledFunction(threading.local):
    """The compiled form of a `LazyFunction`. Threads may share it; each has its own cache.

    `names` has the name in `namespace` of each compiled body. A body takes the state, the results
    of all definitions, and its arguments.
    """

    def __init__(
        self, function: LazyFunction, names: dict[str, str], namespace: dict[str, Any]
    ) -> None:
        self.function = function
        self.names = names
        self.namespace = namespace
        # The latest results, by the values of the variables that are read and then by arguments.
        self._cache: dict[Arguments, dict[Arguments, Value]] = {}

    def __getitem__(self, key: Arguments) -> Value:
        """The result of a call. Raises EvaluationError.

        `key` has the arguments, followed by the values of the variables that are read.
        """
        function = self.function
        params = function.bodies[function.name][0]
        args = key[: len(params)]
        variables = key[len(params) :]
        # Popping and storing again makes this entry the newest, which is evicted last.
        cached = _store(self._cache, variables, self._cache.pop(variables, {}))
        if args in cached:
            return cached[args]

        state = {}
        for name, value in zip(function.reads, variables, strict=True):
            is_own = name in function.own  # a variable of the process `self`
            state[name] = Map([(args[params.index("self")], value)]) if is_own else value
        bodies = {name: self.namespace[body] for name, body in self.names.items()}
        context = _CallContext(bodies, state)
        context.results[function.name].update(cached)
        try:
            return _store(cached, args, self._evaluate(context, args))
        finally:
            context.results.clear()  # breaks the reference cycles

    def _evaluate(self, context: _CallContext, outermost: Arguments) -> Value:
        """Runs a call. One that nests too deeply is retried after its pending inner call."""
        stack = {(self.function.name, outermost): None}  # a dict, to find cycles quickly
        while stack:
            name, args = next(reversed(stack))
            context.depth = 0
            try:
                result = context.results[name][args]
                stack.popitem()
            except PendingCall as call:
                # The arguments of the exception are (name, args), like the keys of the stack.
                if call.args in stack or len(stack) * MAX_DIRECT_DEPTH > MAX_NESTED:
                    body = self.function.bodies[name][1]
                    raise EvaluationError(body, TABLE["endless"].fault) from None
                stack[call.args] = None
        return result


def _store(cache: dict[Arguments, Any], key: Arguments, value: Any) -> Any:
    """Stores a value and returns it. Evicts the oldest entry if the cache is full."""
    cache[key] = value
    if len(cache) > CACHED_CALLS:
        del cache[next(iter(cache))]
    return value
