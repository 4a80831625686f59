"""A TLA+ module with its configuration as a `StateMachine`, run by the reference evaluator.

`StateMachine` (../machine.py) is the interface through which the explorer, state graphs and the
checks of code step a model of either language. Its actions are here the *leaves* of `Next`: the
named parts into which it is split at disjunctions and quantifiers. This class always computes all
successors of a state; named.py adds solving a single action.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from contextlib import AbstractContextManager
from typing import TYPE_CHECKING, Any

from spectrace.core.models.machine import (
    EMPTY,
    Action,
    ModelError,
    Property,
    State,
    StateMachine,
    Step,
    Type,
    Value,
)
from spectrace.core.tla.replay import Behaviour, Inspector, is_level
from spectrace.core.tla.semantics.errors import AssertionFailed, EvaluationError, SetTooLarge
from spectrace.core.tla.semantics.evaluator import Evaluator
from spectrace.core.tla.semantics.evaluator import Step as Solution
from spectrace.core.tla.semantics.model import Formula

if TYPE_CHECKING:
    from random import Random

    from spectrace.core.models.search import Path

NEXT = Action("Next", (), {})  # stands in where a step or an error belongs to no single action


class TlaMachine(StateMachine):
    """The steps and properties of one model.

    A `State` maps the names of variables to values. The evaluator has a state as the tuple of its
    values, and `key` and `make_state` convert between the two. The *level* of a state is its
    position in the behaviour, from 1, which a spec can read with `TLCGet("level")`.
    """

    # As in TLC, invariants must also hold in the first state that a CONSTRAINT excludes.
    checks_beyond_bound = True

    def __init__(self, evaluator: Evaluator) -> None:
        self.evaluator = evaluator
        self.model = model = evaluator.model
        self.name = model.name
        self.variables = dict.fromkeys(variable.name for variable in model.variables)
        # Leaves with the same name are one `Action`, which has the parameters of the first. TLA+
        # has no types, so those of the variables and parameters are all None.
        leaves: dict[str, Action] = {}
        for leaf in model.actions:
            types = dict.fromkeys(leaf.parameters)
            leaves.setdefault(leaf.name, Action(leaf.name, leaf.parameters, types, origin=leaf))
        self.actions = list(leaves.values())
        self.named_actions = {action.name: [action] for action in self.actions}
        # By name: the action, and its bit in `Step.covered`.
        self._leaves = {action.name: (action, 1 << n) for n, action in enumerate(self.actions)}
        # Each leaf keeps its own names of parameters, with which `make_step` labels the arguments.
        self._parameters = {leaf.term: leaf.parameters for leaf in model.actions}
        self.properties = self._make_properties(
            invariant=model.invariants,
            initial=model.initial_properties,
            step=model.action_properties,
        )
        # These properties are about whole behaviours or a whole search, so only their places are
        # kept.
        whole = (*model.temporal_properties, *model.postconditions)
        self.liveness = {each.name: each.location.place for each in whole}
        self.intended = model.intended
        self.bounds = self._make_properties(bound=model.constraints, step=model.action_constraints)
        # A state without steps is no deadlock if `terminal` holds: always, or never, as configured.
        self.terminal = Property("terminal", "terminal", "", lambda *_: not model.check_deadlock)
        self.reads_level = any(map(is_level, Inspector(model, evaluator).walk_terms()))
        self._listed: list[State] = []  # the initial states that the last call has yielded

    def initial_states(self, random: Random | None = None) -> Iterator[State]:
        """Yields the initial states, or with `random` one of them.

        There may be too many to list. So the random one is among those that the last call without
        `random` has yielded, even if its caller stopped early. Only without any are all listed.
        """
        if random:
            listed = self._listed or list(self.initial_states())
            yield from random.sample(listed, min(1, len(listed)))
            return
        listed = self._listed = []
        try:
            for row in self.evaluator.initial_states():
                listed.append(self.make_state(row))
                yield listed[-1]
        except EvaluationError as error:
            raise convert_error(error) from None

    def steps(
        self,
        state: State,
        action: Action | None = None,
        arguments: Mapping[str, Value] = EMPTY,
        level: int = 1,
    ) -> Iterator[Step]:
        """Yields the steps from a state, or only those of `action` that agree with `arguments`.

        An evaluation error ends the listing. It comes last, as a step without a state, and is
        attributed to `action` even if another one has caused it.
        """
        solutions: list[Solution] = []
        failed = []
        self.evaluator.level = level
        try:
            self.evaluator.visit_successors(self.key(state), solutions.append)
        except EvaluationError as error:
            failed.append(Step(action or NEXT, (), None, convert_error(error)))
        for step in map(self.make_step, solutions):
            if action is None or (
                step.action is action and all(arguments.get(n, x) == x for n, x in step.arguments)
            ):
                yield step
        yield from failed

    def make_step(self, solution: Solution) -> Step:
        """Converts a step of the evaluator. Arguments that have no value (None) are left out."""
        action, bit = self._leaves.get(str(solution.action), (NEXT, 0))
        names = self._parameters.get(solution.term, ()) if solution.term else ()
        arguments = tuple([pair for pair in zip(names, solution.arguments) if pair[1] is not None])
        return Step(
            action, arguments, self.make_state(solution.state), None, None, (), bit, solution
        )

    def make_behaviour(self, path: Path) -> Behaviour:
        first, steps = path.unwind()
        return Behaviour(self.key(first), tuple(step.origin for step in steps))

    def read(self, type: Type, plain: Any) -> Value:
        return plain

    def session(self) -> AbstractContextManager[None]:
        return self.evaluator.session()

    def _make_properties(self, **groups: tuple[Formula, ...]) -> list[Property]:
        return [self.make_property(kind, each) for kind in groups for each in groups[kind]]

    def make_property(self, kind: str, formula: Formula) -> Property:
        """Wraps a formula as a `Property`, whose `holds` takes (previous state, state, level).

        A formula of the kind "step" is an action, and holds if there is no previous state. All
        other kinds are evaluated in the state alone.
        """
        evaluator = self.evaluator
        key = self.key

        def holds(before: State | None, state: State, level: int) -> bool:
            try:
                if kind == "step":
                    evaluator.level = level - 1  # that of `before`
                    return before is None or evaluator.holds(formula.term, key(before), key(state))
                evaluator.level = level
                return evaluator.holds(formula.term, key(state))
            except EvaluationError as error:
                raise convert_error(error) from None

        return Property(kind, formula.name, formula.location.place, holds, formula)


def convert_error(error: EvaluationError) -> ModelError:
    converted = ModelError(error.text, error.place, error, is_limit=isinstance(error, SetTooLarge))
    converted.is_violation = isinstance(error, AssertionFailed)
    return converted
