"""Compiles expressions over the states of an instance, and describes their faults.

The expressions are properties and the spec's side of comparisons with a log. They are evaluated
after every step, so each becomes a Python function, a *valuation*. A *fault* is an evaluation
error. It is either a mistake in the spec, or an *overflow*: a value exceeds a capacity that only
the tool imposes. An overflow must not count as a violation.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping
from contextlib import contextmanager

from spectrace.core.base.errors import UsageError
from spectrace.core.engines.python.module import INDENT, DomainTooLarge, GeneratedModule
from spectrace.core.engines.python.source import StatementWriter
from spectrace.core.spec.semantics.interpreter import Env, EvaluationError, State
from spectrace.core.spec.typed import types
from spectrace.core.spec.typed.capacities import Capacity, with_capacities_of
from spectrace.core.spec.typed.instance import Instance
from spectrace.core.spec.typed.ir import Expr, Fit
from spectrace.core.spec.typed.subtyping import is_subtype
from spectrace.core.spec.typed.traversal import free_names
from spectrace.core.spec.typed.values import Value

# (state, next state for primed variables, local names) → value
Valuation = Callable[[State, State | None, Mapping[str, Value]], Value]
HUGE = 1 << 16_384  # more than any number that Python reads from a text


def is_overflow(fault: EvaluationError) -> bool:
    """Is the fault an overflow of a capacity, and not an error in the spec?

    Compiled code does not set `fault.needs`. Its fault is an overflow if it is in a conversion
    (`Fit`) whose two types would fit but for their capacities.
    """
    e = fault.node
    return bool(fault.needs) or (
        isinstance(e, Fit) and is_subtype(e.value.type, with_capacities_of(e.type, e.value.type))
    )


def fits_declared_type(value: Value, t: types.Type) -> bool:
    """Is a value within the limits that the spec states? A 64-bit id exceeds only the tool's."""
    return types.is_member(value, t) or types.is_member(value, _widen_integers(t))


def _widen_integers(t: types.Type) -> types.Type:
    if not isinstance(t, types.Int):
        return types.rebuild(t, _widen_integers)
    least = -HUGE if isinstance(t.lo, Capacity) else t.lo
    return types.Int(least, HUGE if isinstance(t.hi, Capacity) else t.hi)


def fault_text(instance: Instance, fault: EvaluationError) -> str:
    """A fault with its location, for a diagnosis."""
    what = "evaluation error"
    if is_overflow(fault):
        what = "a value is too large for this program"
    return f"{what}: {fault.text} ({instance.model.place(fault.node)})"


@contextmanager
def refusing_large_domains(instance: Instance) -> Iterator[None]:
    """Raises UsageError if the block compiles a loop over a huge type."""
    try:
        yield
    except DomainTooLarge as why:
        hint = "make it smaller in [sizes]: `{ max = FIELD }` gives the smallest size for a log"
        raise UsageError(f"{instance.model.place(why.node)}: {why}", hint) from None


class Valuations:
    """Expressions over the states of an instance, each compiled once."""

    def __init__(self, instance: Instance) -> None:
        self.instance = instance
        # By the id of the expression, which is kept alive so that its id is not reused.
        self.valuations: dict[int, tuple[Expr, Valuation]] = {}

    def value(self, e: Expr, env: Env, state: State, after: State | None = None) -> Value:
        """The value of an expression. Raises EvaluationError."""
        return self.function(e)(state, after, env)

    def function(self, e: Expr) -> Valuation:
        """The compiled expression. Raises UsageError."""
        cached = self.valuations.get(id(e))
        if cached is None:
            with refusing_large_domains(self.instance):
                cached = self.valuations[id(e)] = e, self.valuation(e)
        return cached[1]

    def valuation(self, e: Expr) -> Valuation:
        """Compiles an expression to a function of the state, the next state and the locals."""
        module = GeneratedModule(self.instance)
        writer = StatementWriter(module)
        # Among the free names, "" only says that the state is read.
        names = sorted(free_names(e) - {""})
        for n in names:
            writer.env[n] = writer.name(n)
        text = writer.expr(e)
        lines = ["def value(S, AFTER, ENV):"]
        lines += [f"{INDENT}{writer.env[n]} = ENV[{n!r}]" for n in names]
        # These are the state variables that the code reads. Primed ones end in `'`.
        for key, local in writer.vars.items():
            state = "AFTER" if key.endswith("'") else "S"
            variable = key.rstrip("'")
            lines.append(f"{INDENT}{local} = {state}[{variable!r}]")
        module.add([*lines, *(INDENT + line for line in writer.out), f"{INDENT}return {text}"])
        function: Valuation = module.execute()["value"]
        return function
