r"""Names the steps of a TLA+ counterexample, as in `Prepare(r1)`, for reports and diagrams.

Usually the search has recorded a step's action and arguments. But where the next-state relation is
no plain disjunction, as in `Next == (A \/ B) /\ h' = ...`, all steps belong to the one action
`Next`. Then the relation is evaluated again on the step's two states, following the true disjunct
and the witness of each `\E`, and the step is named after the definition where that ends: `A` or
`B`.

For the translation of a PlusCal algorithm, a step also gets the label at which it begins.
"""

from __future__ import annotations

from collections.abc import Mapping
from contextlib import suppress
from typing import TYPE_CHECKING, NamedTuple

from spectrace.core.base.fast_dataclass import dataclass, replace
from spectrace.core.report.tla.display import TlaDisplay
from spectrace.core.tla.semantics.errors import EvaluationError
from spectrace.core.tla.semantics.evaluator import Evaluator, Step
from spectrace.core.tla.semantics.model import Model
from spectrace.core.tla.semantics.terms import Kind, Level, Term, sort_terms
from spectrace.core.tla.semantics.values import State, Value

if TYPE_CHECKING:
    from spectrace.core.tla.pluscal.translate import ActionLabel

CHOICES = (Kind.OR, Kind.EXISTS, Kind.IF)

Bindings = Mapping[Term, Value]


class Origin(NamedTuple):
    """Where in a PlusCal algorithm a step begins."""

    file: str
    label: ActionLabel


@dataclass(frozen=True)
class Call:
    """An action with its arguments."""

    action: str
    arguments: Mapping[str, Value]
    label: str
    origin: Origin | None = None


def name_step(display: TlaDisplay, evaluator: Evaluator, before: State, step: Step) -> Call:
    """Returns a step's action and arguments and, for PlusCal, the label at which it begins."""
    call, term = _find_call(display, evaluator, before, step)
    return replace(call, origin=_find_origin(display.model, term)) if term else call


def _find_origin(model: Model, action: Term) -> Origin | None:
    """Returns the PlusCal label of which an action is the translation, if there is one.

    The label is found by the action's location, since an INSTANCE or the user may have given the
    action another name.
    """
    location = action.location
    label = model.find_label(location)
    return Origin(location.source.name, label) if location and label else None


def _find_call(
    display: TlaDisplay, evaluator: Evaluator, before: State, step: Step
) -> tuple[Call, Term | None]:
    """Returns the call that names a step, and the term of its action.

    If the recorded action is the whole next-state relation, the call names the definition that the
    step satisfies.
    """
    call = Call(str(step.action), display.name_arguments(step), display.label(step))
    relation = display.model.next
    if step.term is None or relation is None or step.arguments:
        return call, step.term
    if len(display.model.actions) > 1 and call.action != _name_definition(relation):
        return call, step.term
    with suppress(EvaluationError):
        term, bound = _Descent(evaluator, before, step).follow(relation, {})
        names = sort_terms(name for name in bound if name in term.free)
        arguments = {name.data.text: bound[name] for name in names}
        action = _name_definition(term) or call.action
        listed = ", ".join(f"{name} = {display.value(value)}" for name, value in arguments.items())
        return Call(action, arguments, f"{action} for {listed}" if listed else action), term
    return call, step.term


def _name_definition(term: Term) -> str:
    return term.location.definition if term.location else ""


class _Descent:
    """Evaluates an action on the two states of a step, to find the alternative that was taken."""

    def __init__(self, evaluator: Evaluator, before: State, step: Step) -> None:
        self.evaluator = evaluator
        self.states = (before, step.state)
        self.action = step.action

    def follow(self, term: Term, bound: Bindings) -> tuple[Term, Bindings]:
        """Returns the innermost part of a true action that is more than a choice among actions.

        The bindings that are returned include the witnesses of the quantifiers on the way. An IF or
        a conjunction is entered only within the definition of the step's recorded action.
        """
        operands = term.operands
        is_own = _name_definition(term) == self.action
        match term.kind:
            case Kind.ACTION:
                return self.follow(operands[0], bound)
            case Kind.OR:
                for operand in operands:
                    if self._holds(operand, bound):
                        return self.follow(operand, bound)
            case Kind.EXISTS:
                domain = self.evaluator.evaluate(operands[0], *self.states, bound)
                for value in self.evaluator.elements(domain):
                    inner = {**bound, term.data: value}
                    if self._holds(operands[1], inner):
                        return self.follow(operands[1], inner)
            case Kind.IF if is_own:
                return self.follow(operands[1 if self._holds(operands[0], bound) else 2], bound)
            case Kind.AND if is_own:
                # Guards have no primes, so they name no step. Of the other conjuncts, follow the
                # first choice, or else the only one.
                actions = [operand for operand in operands if operand.level is Level.ACTION]
                choices = [action for action in actions if action.kind in CHOICES]
                if choices or len(actions) == 1:
                    return self.follow((choices or actions)[0], bound)
        return term, bound

    def _holds(self, term: Term, bound: Bindings) -> bool:
        return self.evaluator.holds(term, *self.states, bound)
