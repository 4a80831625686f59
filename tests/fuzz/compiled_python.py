"""A `check` on the Python code that `validate` and `run` generate, which no option selects."""

from __future__ import annotations

from functools import cache
from unittest.mock import patch

import spectrace
from spectrace.core.base.fast_dataclass import Same
from spectrace.core.engines.python import explore
from spectrace.core.engines.python.compiled import CompiledInstance
from spectrace.core.spec.semantics import interpreter


def check_compiled(path, **options) -> spectrace.Result:
    """The reference search, with compiled actions and properties."""

    @cache
    def compile_once(instance: Same) -> CompiledInstance:
        return CompiledInstance(instance.value)

    def successors(instance, action, state):
        return compile_once(Same(instance)).successors(action, state)

    def evaluate(e, names, scope):
        for predicate in compile_once(Same(scope.instance)).predicates:
            if predicate.property.expr is e:
                return predicate.holds(scope.state, scope.after, None)
        return interpreter.evaluate(e, names, scope)

    with patch.multiple(explore, successors=successors, evaluate=evaluate):
        return spectrace.check(path, engine="python", audit=False, **options)
