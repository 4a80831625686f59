"""The state graph of an instance, found breadth first, and the safety properties on it."""

from __future__ import annotations

from collections.abc import Callable, Iterable
from contextlib import suppress
from typing import NamedTuple

from oracle.datatypes import fits
from oracle.expressions import Environment, State, evaluate_global
from oracle.model import Spec, Variable
from oracle.statements import Outcome, find_primed
from oracle.syntax import Node, contains, walk
from oracle.transitions import Event, list_initial_states, list_steps
from oracle.values import Fault, Invalid, Map, Unspecified

INVARIANT, STEP, FAULT, DEADLOCK = range(4)  # the order of failures with traces of one length


class TooLarge(Exception):
    """The instance has more states or steps than the caller allows."""


class Failure(NamedTuple):
    length: int
    kind: int
    position: int = 0  # among the declarations
    property: str | None = None


class Edge(NamedTuple):
    event: Event
    choices: tuple
    target: int | None  # None: a bound cuts the step


class Graph:
    """The search finishes the level in which it meets a failure. States are numbered."""

    def __init__(self, spec: Spec, max_states: int, deadlock: bool, use_view: bool = True) -> None:
        self.spec = spec
        self.max_states = max_states
        self.deadlock = deadlock
        self.view = spec.view if use_view else []
        self.states: list[State] = []
        self.depths: list[int] = []
        self.edges: list[list[Edge]] = []  # of each state that was expanded
        self.failures: set[Failure] = set()
        self.witnesses: dict[str, int] = {}
        self._numbers: dict[object, int] = {}
        try:
            initial = list_initial_states(spec)
        except Fault:
            raise Invalid("an initial value has an evaluation error") from None
        self.excluded = [self._visit(state, 0) for state in initial].count(None)  # by the bound
        self.initial = range(len(self.states))
        while len(self.edges) < len(self.states) and not self.failures:
            for number in range(len(self.edges), len(self.states)):
                self.edges.append(self._expand(self.states[number], self.depths[number]))

    def _test(self, e: Node, depth: int, state: State, after: State | None = None):
        """The value, or None after noting an evaluation error."""
        try:
            return evaluate_global(self.spec, e, state, after)
        except Fault:
            self.failures.add(Failure(depth, FAULT))
            return None

    def _visit(self, state: State, depth: int) -> int | None:
        """The number of the state, or None if it is outside the bound."""
        for bound in self.spec.bounds:
            is_within = self._test(bound, depth, state)
            if is_within is None:
                break
            if not is_within:
                return None
        number = self._numbers.setdefault(self._identify(state, depth), len(self.states))
        if number == len(self.states):
            if number == self.max_states:
                raise TooLarge
            self.states.append(state)
            self.depths.append(depth)
            self._check_state(state, depth)
        return number

    def _identify(self, state: State, depth: int) -> object:
        if not self.view:
            return state
        rest = Map({key: x for key, x in state.items() if not isinstance(key[0], Variable)})
        return rest, self._test(("tuple", self.view), depth, state)

    def _check_state(self, state: State, depth: int) -> None:
        for position, p in enumerate(self.spec.list_properties("invariant", "lemma")):
            if self._test(p.condition, depth, state) is False:
                self.failures.add(Failure(depth, INVARIANT, position, p.name))
        for p in self.spec.list_properties("reachable", "terminal"):
            if self._test(p.condition, depth, state) and p.kind == "reachable":
                self.witnesses.setdefault(p.name, depth)
        for p in [] if self.view else self.spec.list_properties("liveness", "recoverable"):
            self._test(_gather_conditions(p.condition), depth, state)

    def _expand(self, state: State, depth: int) -> list[Edge]:
        steps = list_steps(self.spec, state)
        if not steps and self.deadlock:
            terminal = self.spec.list_properties("terminal")
            if not any(self._test(p.condition, depth, state) for p in terminal):
                self.failures.add(Failure(depth, DEADLOCK))
        edges = []
        for event, outcome in steps:
            try:
                edges.append(Edge(event, outcome.choices, self._follow(outcome, depth)))
            except Fault:
                self.failures.add(Failure(depth, FAULT))
        return edges

    def _follow(self, outcome: Outcome, depth: int) -> int | None:
        """The number of the next state, or None if the step is cut. Raises Fault."""
        if outcome.failed:
            raise Fault
        if outcome.state is None:
            return None
        env = Environment(self.spec.top, outcome.before, after=outcome.state)
        is_cut = outcome.overflowed or not all(map(env.evaluate, self.spec.step_bounds))
        for position, p in enumerate(self.spec.list_properties("step")):
            if self._violates(outcome, p.condition, depth):
                self.failures.add(Failure(depth + 1, STEP, position, p.name))
        return None if is_cut else self._visit(outcome.state, depth + 1)

    def _violates(self, outcome: Outcome, condition: Node, depth: int) -> bool:
        try:
            return not evaluate_global(self.spec, condition, outcome.before, outcome.state)
        except Fault:
            env = Environment(self.spec.top, outcome.before, after=outcome.state)
            if not (outcome.overflowed and _is_excused(condition, env, outcome)):
                self.failures.add(Failure(depth, FAULT))
            return False

    def select(self, condition: Node, env: Environment | None = None) -> set[int]:
        """The states in which a condition is true. Raises Fault."""
        env = env or Environment(self.spec.top)
        return {i for i, state in enumerate(self.states) if env.at(state).evaluate(condition)}

    def list_targets(self, number: int) -> list[int]:
        return [edge.target for edge in self.edges[number] if edge.target is not None]


def _is_excused(condition: Node, env: Environment, outcome: Outcome) -> bool:
    """Does a step property fail because of a value that does not fit its variable?"""
    cases = [env]
    if condition[0] == "forall" and not find_primed(env.scope.spec, condition[1]):
        with suppress(Fault):
            cases, condition = env.bind_each(condition[1]), condition[2]
    answers = set()
    for case in cases:
        try:
            case.evaluate(condition)
        except Fault as fault:
            answers.add(_is_due_to_overflow(*fault.args, outcome, case.names))
    if len(answers) > 1:
        raise Unspecified("a quantifier has errors of both kinds")
    return answers.pop()


def _is_due_to_overflow(operation: Node, env: Environment, outcome: Outcome, plain: dict) -> bool:
    """plain: the bound names whose values do not come from the next state."""
    cells = [key for key in outcome.state if key[0] in outcome.assigned]
    previous = {
        (v, actor): outcome.before[v, actor]
        for v, actor in cells
        if not fits(outcome.state[v, actor], v.type, Environment(v.scope, actor=actor))
    }
    restored = env._replace(after=Map(outcome.state | previous))
    with suppress(Fault):
        restored.evaluate(operation)
        return True
    rest = _drop_equal_entries(operation, env, restored)
    is_read = env.scope.find_variables(rest) & {variable for variable, _ in previous}
    derived = env.names if env.calls else env.names.keys() - plain
    if is_read or any(("name", name) in walk(operation) for name in derived):
        raise Unspecified("an operand may or may not depend on a value that is out of range")
    return False


def _drop_equal_entries(tree: object, one: Environment, other: Environment) -> object:
    """The tree with `k` in place of each entry `m'[k]` of a map that is the same in both."""
    match tree:
        case ("index", ("prime", ("name", _)) as whole, ("literal" | "name", _) as key):
            with suppress(Fault):
                is_map = isinstance(one.evaluate(whole), Map)
                if is_map and one.evaluate(tree) == other.evaluate(tree):
                    return key
        case ("index" | "operator" | "brackets", *_):
            return tuple(_drop_equal_entries(part, one, other) for part in tree)
    return tree


def _gather_conditions(formula: Node) -> Node:
    """An expression that evaluates every condition of a temporal formula."""
    if not contains(formula, "always", "eventually"):
        return formula
    if formula[0] in ("forall", "exists"):
        return ("sequence", [_gather_conditions(formula[2])], formula[1])
    return ("tuple", [_gather_conditions(operand) for operand in formula[1:]])


def find_reachable(starts: Iterable, successors: Callable[..., Iterable]) -> set:
    seen = set(starts)
    pending = list(seen)
    while pending:
        new = set(successors(pending.pop())) - seen
        seen |= new
        pending += new
    return seen
