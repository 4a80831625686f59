"""Evaluates the recursive definitions of a spec by calling them, instead of unfolding them.

Normally a recursion is inlined up to a fixed depth (instantiate/recursion.py), as the expressions
of an instance have no calls. Engines that run in Python and do not pack states have no limit on
sizes, and so none on that depth. For them the definition becomes a constant map whose values are
computed on lookup, a `LazyFunction`: the call `f(a, b)` is an index into it.

Python's stack is too small for recursion over a long sequence. So a nested call only looks into a
table of results. If its result is missing, `PendingCall` aborts the body, that call is computed
first, and the body is evaluated again from its start. This is sound because definitions are pure.
"""

from __future__ import annotations

from spectrace.core.base.fast_dataclass import dataclass
from spectrace.core.spec.semantics.interpreter import EvaluationError, EvaluationScope, evaluate
from spectrace.core.spec.typed import ir
from spectrace.core.spec.typed.operators import TABLE
from spectrace.core.spec.typed.values import Map, Value

MAX_NESTED = 100_000  # deeper recursion counts as non-termination

Arguments = tuple[Value, ...]


class PendingCall(Exception):
    """The result of a call is needed first.

    args: the name of the definition, and its arguments.
    """


class CallResults(dict[Arguments, Value]):
    """The memoized results of one definition."""

    def __init__(self, name: str) -> None:
        self.name = name

    def __missing__(self, args: Arguments) -> Value:
        raise PendingCall(self.name, args)


@dataclass(frozen=True, eq=False)
class LazyFunction:
    """A recursive definition as a lazy map.

    A key is the arguments of the definition `name`, followed by the values of the variables in
    `reads`.
    """

    name: str
    bodies: dict[str, tuple[tuple[str, ...], ir.Expr]]
    """The parameters and body of each definition. In a body, a local with the name of a definition
    is bound to its CallResults."""
    reads: tuple[str, ...]
    own: frozenset[str]
    """The per-process variables in `reads` of which the key has only the entry of `self`."""

    def __getitem__(self, key: Arguments) -> Value:
        """Calls the definition. Raises EvaluationError, also if the recursion does not end."""
        params = self.bodies[self.name][0]
        first = key[: len(params)]
        state = {}
        for variable, value in zip(self.reads, key[len(params) :], strict=True):
            if variable in self.own:
                value = Map([(first[params.index("self")], value)])
            state[variable] = value
        scope = EvaluationScope(None, state)
        results = {name: CallResults(name) for name in self.bodies}
        # The call stack. It is a dict, so that a call that waits for itself is found quickly.
        waiting = {(self.name, first): None}
        while waiting:
            name, args = next(reversed(waiting))
            params, body = self.bodies[name]
            env = {**results, **dict(zip(params, args, strict=True))}
            try:
                results[name][args] = evaluate(body, env, scope)
                waiting.popitem()
            except PendingCall as call:
                if call.args in waiting or len(waiting) > MAX_NESTED:
                    raise EvaluationError(body, TABLE["endless"].fault) from None
                waiting[call.args] = None
        return results[self.name][first]
