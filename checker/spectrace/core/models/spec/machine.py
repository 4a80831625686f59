"""An instance of a `.spec` file as a `StateMachine`, run by the reference interpreter.

`StateMachine` (../machine.py) is the interface through which the explorer, state graphs and the
checks of code step a model of either language. This adapter wraps the instance's actions and
properties, keeps the originals as their `origin`, and turns evaluation errors into `ModelError`.

A step's `choices` are the pairs of a name and a value for its parameters and its `choose`
statements. The interface passes a `level`, the position of a state in its behaviour, and gives the
bound the state `before`. Only TLA+ needs these, so they are ignored here.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Iterator, Mapping, Sequence
from functools import cached_property, partial
from typing import TYPE_CHECKING, Any

from spectrace.core.base.meter import active_meter
from spectrace.core.models.machine import (
    EMPTY,
    Action,
    Expression,
    ModelError,
    Property,
    State,
    StateMachine,
    Step,
    Type,
    Value,
)
from spectrace.core.spec.semantics.bounds import is_within_bound
from spectrace.core.spec.semantics.initial import initial_states
from spectrace.core.spec.semantics.interpreter import (
    ActionOutcome,
    EvaluationError,
    EvaluationScope,
    call_action,
    evaluate,
    replay,
    successors,
)
from spectrace.core.spec.semantics.refinement import is_abstract_step
from spectrace.core.spec.typed import ir, model
from spectrace.core.spec.typed.instance import BoundRefinement, Instance, Transition
from spectrace.core.spec.typed.traversal import free_names, statements

if TYPE_CHECKING:
    from random import Random

    from spectrace.core.models.plain.reader import PlainReader
    from spectrace.core.spec.language.load import Phrases

MESSAGE_FAULTS = ("loss", "duplication")
# The work of trying an action, beside that of its statements, for a caller that limits the work
# with a meter (base/meter.py).
UNITS_PER_ACTION = 3


class SpecMachine(StateMachine):
    """The steps and properties of one instance.

    compiled: compute the steps with generated Python, and not with the interpreter.
    """

    def __init__(self, instance: Instance, compiled: bool = False) -> None:
        self.instance = instance
        self.name = instance.model.name
        self.variables = {name: var.type for name, var in instance.vars.items()}
        self.actions = [_make_action(instance, action) for action in instance.actions]
        self.named_actions = _name_actions(self.actions)
        self.properties = [self._make_property(prop) for prop in instance.properties]
        self.liveness = {each.name: instance.model.place(each) for each in instance.temporal}
        self.intended = instance.intended
        # `asked` lists all that a search evaluates in each state. `conditions` are those among them
        # that are not claims about one state, but may have evaluation errors. The first is always
        # `terminal`, the states that are no deadlock; then come the parts of temporal properties
        # and of refinement mappings.
        asked = [self._make_property(prop) for prop, _ in instance.asked()]
        self.bounds = [prop for prop in asked if prop.kind == "bound"]
        self.conditions = [prop for prop in asked if prop.kind in ("terminal", "temporal")]
        self.terminal = self.conditions[0]
        self.refinements = [self._make_refinement(claim) for claim in instance.refinements]
        self._successors: Callable[..., Iterator[ActionOutcome]] = partial(successors, instance)
        if compiled:
            from spectrace.core.engines.python.compiled import CompiledInstance

            self._successors = CompiledInstance(instance).successors

    def initial_states(self, random: Random | None = None) -> Iterator[State]:
        """The initial states, or with `random` one of them.

        Raises BindError at an evaluation error.
        """

        def pick_one(_variable: object, _process: object, values: list[Value]) -> list[Value]:
            return [random.choice(values)] if random and values else []

        return initial_states(self.instance, pick_one if random else None)

    def steps(
        self,
        state: State,
        action: Action | None = None,
        arguments: Mapping[str, Value] = EMPTY,
        level: int = 1,
    ) -> Iterator[Step]:
        meter = active_meter()
        for each in [action] if action else self.actions:
            if meter:
                meter.spend(UNITS_PER_ACTION)
            for outcome in self._successors(each.origin, state):
                if not arguments or self._has_arguments(outcome, arguments):
                    # This `fault` is an evaluation error, not a crash or the loss of a message.
                    error = self.convert_error(outcome.fault) if outcome.fault else None
                    messages = outcome.received, outcome.sent
                    yield Step(each, outcome.choices, outcome.state, error, *messages)

    def call(self, state: State, action: Action, arguments: dict[str, Value]) -> Iterator[Step]:
        """The results of an action that is no handler, even if its arguments have huge types."""
        for outcome in call_action(self.instance, action.origin, state, arguments):
            error = self.convert_error(outcome.fault) if outcome.fault else None
            yield Step(action, (), outcome.state, error)

    def replay(self, state: State, step: Step, arguments: Mapping[str, Value]) -> State | None:
        """Takes the step of another engine again, and returns the state after it.

        Returns None unless it is enabled, has these arguments, and sends the same messages.
        """
        action = step.action.origin
        for outcome in replay(self.instance, action, state, step.arguments, step.received):
            if outcome.fault:
                raise self.convert_error(outcome.fault)
            sends_alike = Counter(outcome.sent) == Counter(step.sent)
            fits = all(arguments.get(ir.base_name(name), x) == x for name, x in outcome.choices)
            if sends_alike and fits:
                return outcome.state
        return None

    def _has_arguments(self, outcome: ActionOutcome, arguments: Mapping[str, Value]) -> bool:
        """Returns whether a step's choices and received message agree with the given arguments.

        The instance makes the names of parameters and choices unique; `base_name` restores the
        user's.
        """
        values = [(ir.base_name(name), value) for name, value in outcome.choices]
        if message := outcome.received:
            values += zip(dict(self.instance.messages[message.name].full.fields), message.values)
        return all(arguments.get(name, value) == value for name, value in values)

    def is_within_bound(self, before: State | None, state: State, level: int = 1) -> bool:
        """Returns whether a state satisfies the instance's bound, its state constraint.

        An evaluation error in the bound counts as true, so that the trace to that error can be
        followed.
        """
        return is_within_bound(self.instance, state)

    def compile(self, text: str, names: Mapping[str, Type] = EMPTY) -> Expression:
        """Parses and types an expression over the variables and the additional `names`.

        The `Binder` gives it the concrete types of this instance. Raises SpecErrors.
        """
        from spectrace.core.spec.instantiate.binder import Binder

        binder = Binder(self.instance.model, self.instance.sizes)
        binder.vars = dict(self.variables)
        binder.messages = self.instance.messages
        phrase = self.phrases.read(text, "property", names=dict(names))
        e = binder.expr(phrase, {name: binder.type(t) for name, t in names.items()})
        return Expression(partial(self.evaluate, e), e.type, free_names(e) & frozenset(names), e)

    def read(self, type: Type, plain: Any) -> Value:
        return self._reader.read(type, plain)

    @cached_property
    def phrases(self) -> Phrases:
        """The parser and type checker for text that is written outside the spec but uses its
        names."""
        from spectrace.core.spec.language.load import Phrases  # an audit does not need the parser

        return Phrases(self.instance.model)

    @cached_property
    def _reader(self) -> PlainReader:
        from spectrace.core.models.plain.reader import PlainReader
        from spectrace.core.report.display import Display

        return PlainReader(Display(self.instance))

    def convert_error(self, error: EvaluationError) -> ModelError:
        """Returns the error with its place in the spec.

        It is a limit, and no mistake of the spec, if a value `needs` more room than the checker had
        guessed for a size that the spec leaves out.
        """
        place = self.instance.model.place(error.node)
        return ModelError(error.text, place, error, is_limit=bool(error.needs))

    def evaluate(
        self, e: ir.Expr, state: State, after: State | None = None, env: Mapping[str, Value] = EMPTY
    ) -> Value:
        try:
            return evaluate(
                e, dict(env) if env else {}, EvaluationScope(self.instance, state, after)
            )
        except EvaluationError as error:
            raise self.convert_error(error) from None

    def _make_property(self, prop: model.Property) -> Property:
        def holds(before: State | None, state: State, _level: int) -> bool:
            if prop.kind == "step":
                return before is None or bool(self.evaluate(prop.expr, before, state))
            return bool(self.evaluate(prop.expr, state))

        place, is_lowered = self.instance.model.place(prop), type(prop) is model.LoweredRefinement
        return Property(prop.kind, prop.name, place, holds, prop, is_lowered)

    def _make_refinement(self, claim: BoundRefinement) -> Property:
        def map_state(state: State) -> State:
            return {name: self.evaluate(e, state) for name, e in claim.mapping.items()}

        def holds(before: State | None, state: State, _level: int) -> bool:
            source = None if before is None else map_state(before)
            return is_abstract_step(claim, source, map_state(state))

        return Property("refinement", claim.name, self.instance.model.place(claim), holds, claim)


def _make_action(instance: Instance, action: Transition) -> Action:
    """Returns the signature of an action.

    Its `parameters` are its own and the fields of the message that it receives. Its `types` also
    have the other arguments that a caller may fix: the sender as `from`, and the choices.
    """
    types = {ir.base_name(name): t for name, t in action.params}
    message = instance.messages[action.receive.message] if action.receive else None
    if message:
        types.update(message.payload.fields)
    parameters = tuple(types)
    if message and message.sender:
        types.setdefault("from", message.sender)
    for statement in statements(action.body):
        if isinstance(statement, ir.Choose):
            types.setdefault(ir.base_name(statement.name), statement.type)
    return Action(
        action.name, parameters, types, action.kind, action.process, action, action.is_own
    )


def _name_actions(actions: Sequence[Action]) -> dict[str, list[Action]]:
    """Returns the actions by each name that a user may give them.

    A handler has the names `on Vote`, `Vote`, `Node.on Vote` and `Node.Vote`. An action's exact
    name wins over another's short form.
    """
    named: dict[str, list[Action]] = {}
    for action in actions:
        name = ir.base_name(action.name)
        spellings = [name, name.removeprefix("on ")]
        spellings += [f"{action.process}.{x}" for x in spellings if action.process]
        for spelling in dict.fromkeys(spellings):
            named.setdefault(spelling, []).append(action)
    return {name: [a for a in found if a.name == name] or found for name, found in named.items()}
