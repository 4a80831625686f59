"""Says which conditions make a temporal property false of a lasso, for both languages.

It follows the formula down to the atoms that decide it. `asked leads_to served` is
`always (not asked or eventually served)`, so it finds a position at which the body is false:

    `asked` is true after step 2
    `served` stays false from the start

Position n is the state after n steps.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator
from itertools import islice

from spectrace.core.base.temporal.evaluation import evaluate_on_lasso
from spectrace.core.base.temporal.formulas import (
    Always,
    And,
    Atom,
    Eventually,
    Fair,
    Formula,
    Not,
    Or,
)
from spectrace.core.report.explanations.reasons import Pair, format_pairs

MAX_CAUSES = 6


def name_condition(text: str, bindings: Iterable[Pair]) -> str:
    """A condition with the values of the quantifiers around it."""
    values = format_pairs(bindings)
    return f"for {values}, `{text}`" if values else f"`{text}`"


def describe_cycle(loop: int, steps: int) -> str:
    """Says what repeats in a lasso with so many steps, of which `loop` are before the cycle."""
    if loop == steps:
        return f"nothing happens after step {steps}" if steps else "nothing ever happens"
    repeated = (
        f"step {steps} repeats" if loop + 1 == steps else f"steps {loop + 1} to {steps} repeat"
    )
    return f"{repeated} forever"


def format_causes(name: str, causes: list[str], loop: int, steps: int) -> list[str]:
    """The lines of a report that say why a property is false of a lasso."""
    heading = f"{name} is false of this behaviour, in which {describe_cycle(loop, steps)}"
    return [heading + (":" if causes else "."), *(f"    {cause}" for cause in causes)]


def explain_formula(
    formula: Formula,
    steps: int,
    loop: int,
    truth: Callable[[Atom, int], bool],
    name: Callable[[Atom], str],
) -> list[str]:
    """Returns the lines that say why a formula is false of a lasso; none if it is true."""
    length = max(steps, loop + 1)  # the state after a cycle is no position of its own
    holds = evaluate_on_lasso(length, loop, truth)

    def explain(part: Formula, at: int, how: str) -> Iterator[str]:
        """how: "is" for this position, "stays" for all from it on, "recurs" for each round."""
        value = holds(part, at)
        future = range(min(at, loop), length)
        match part:
            case Atom(is_action=True) if how != "stays":
                told = f"{name(part)} is {str(value).lower()} of step {at + 1}"
                yield told + (", and in every round" if how == "recurs" else "")
            case Atom():
                if how == "recurs" and all(holds(part, n) == value for n in future):
                    how = "stays"
                # It may have had this value long before it matters.
                while how == "stays" and at and not part.is_action and holds(part, at - 1) == value:
                    at -= 1
                yield _describe_atom(name(part), value, at + part.is_action, how)
            case Not():
                yield from explain(part.body, at, how)
            case And() | Or() if value == isinstance(part, And):  # all operands decide it
                for operand in part.operands:
                    yield from explain(operand, at, how)
            case And() | Or():
                lasting = (x for x in part.operands if all(holds(x, n) == value for n in future))
                if (chosen := next(lasting, None)) is not None:
                    yield from explain(chosen, at, how)
                    return
                # The operands take turns, or one decides it at this position.
                positions: Iterable[int] = future if how == "stays" else [at]
                for operand in part.operands:
                    for n in islice((n for n in positions if holds(operand, n) == value), 1):
                        yield from explain(operand, n, "is" if how == "stays" else how)
            case Fair():
                told = "true" if value else "false: its action is enabled, but never taken"
                yield f"{name(part.taken)} is {told}"
            case Always() | Eventually() if value == isinstance(part, Always):
                yield from explain(part.body, future[0], "stays")
            case Always() | Eventually():
                positions = range(loop, length) if how == "stays" else future
                witness = next(n for n in positions if holds(part.body, n) == value)
                yield from explain(part.body, witness, "recurs" if how == "stays" else how)

    if holds(formula, 0):
        return []
    causes = dict.fromkeys(islice(explain(formula, 0, "is"), MAX_CAUSES))
    return list(causes) or ["it is false of every behaviour"]


def _describe_atom(subject: str, value: bool, at: int, how: str) -> str:
    truth = "true" if value else "false"
    if how == "stays":
        return f"{subject} stays {truth} from " + (f"step {at} on" if at else "the start")
    when = f"after step {at}" if at else "initially"
    return f"{subject} is {truth} {when}" + (", and in every round" if how == "recurs" else "")
