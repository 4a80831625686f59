"""Runs the statements of a step, from top to bottom, and lists its outcomes."""

from __future__ import annotations

from itertools import permutations
from typing import NamedTuple

from oracle import channel_ghosts, network
from oracle.control import find_next
from oracle.datatypes import fit, make_record
from oracle.expressions import Environment, State, evaluate_global
from oracle.model import Actor, Spec, Variable
from oracle.syntax import Node, walk
from oracle.values import ANY, Fault, Invalid, Map, Unspecified, ensure, list_elements, replace_part

MAX_PERMUTED = 4  # a longer loop runs only forwards and backwards


class Outcome(NamedTuple):
    """One way through a step, as far as it has come."""

    before: State
    state: State | None  # None: it has ended with an error, or early after an overflow
    choices: tuple[tuple[str, object], ...] = ()
    assigned: frozenset[Variable] = frozenset()
    overflowed: bool = False  # a value did not fit, and so the bound cuts the step
    failed: bool = False
    goes_on: bool = False  # after an overflow, to see whether an error would follow

    def fail(self) -> Outcome:
        return self._replace(state=None, failed=True)


def run(block: list[Node], env: Environment, outcome: Outcome) -> list[Outcome]:
    if not block or outcome.state is None:
        return [outcome]
    statement, *rest = block
    env = env.at(outcome.state)
    if outcome.overflowed and not outcome.goes_on and _uses_bounded(statement, env, outcome):
        if any(map(_may_have_dead_code, walk(statement))):
            raise Unspecified("the use that stops the step may be dead code")
        return [outcome._replace(state=None)]
    try:
        match statement:
            case ("let", name, e):
                if _reads_hidden(e, env):
                    return run(rest, env, outcome)
                return run(rest, env.bind({name: env.evaluate(e)}), outcome)
            case ("choose", name, e):
                outcomes = []
                for value in dict.fromkeys(list_elements(env.evaluate(e))):
                    chosen = outcome._replace(choices=(*outcome.choices, (name, value)))
                    outcomes += run(rest, env.bind({name: value}), chosen)
                return outcomes
        return run_each(rest, env, _execute(statement, env, outcome))
    except Fault:
        return [outcome.fail()]


def run_each(block: list[Node], env: Environment, outcomes: list[Outcome]) -> list[Outcome]:
    return [later for outcome in outcomes for later in run(block, env, outcome)]


def _execute(statement: Node, env: Environment, outcome: Outcome) -> list[Outcome]:
    """A statement that binds no name for those after it."""
    spec = env.scope.spec
    match statement:
        case ("assign", target, sign, e):
            value = e if sign == ":=" else ("operator", sign[0], target, e)
            return [_assign(target, value, env, outcome)]
        case ("require", condition):
            return [outcome] if env.evaluate(condition) else []
        case ("discard", condition):
            return [] if env.evaluate(condition) else [outcome]
        case ("if", branches):
            return run(next((x for test, x in branches if env.evaluate(test)), []), env, outcome)
        case ("for", name, domain, body):
            iterations = [env.bind({name: x}) for x in list_elements(env.evaluate(domain))]
            return [_run_loop(body, iterations, outcome)]
        case ("run", callee, arguments):
            definition = env.resolve(callee)
            inside = env.enter_call(definition, [env.evaluate(e) for e in arguments])
            return run(definition.body, inside, outcome)
        case ("send", name, arguments, to):
            t = spec.messages[name]
            message = make_record(t, env.evaluate_arguments(t.fields, arguments), env)
            address = env.evaluate(to) if to else ANY
            state = network.send(spec, env.state, message, address, env.actor)
            state = channel_ghosts.record_send(spec, state, message, address, env.actor)
            return [outcome._replace(state=state)]
        case ("advance", counter, stages):  # the end of a step of `steps`
            key = (counter, env.actor)
            thread = [env.names[field.name] for field in counter.fields]
            value = replace_part(env.state[key], thread, find_next(counter, stages, env.evaluate))
            return [outcome._replace(state=env.state.updated(key, value))]
        case ("pass",):
            return [outcome]
    raise SyntaxError(f"unknown statement {statement}")


def _run_loop(body: list[Node], iterations: list[Environment], start: Outcome) -> Outcome:
    """All orders must give the same state. An error in any order is an error of the loop."""
    if start.overflowed:  # the loop is one statement, which only an overflow of its own stops
        end = _run_loop(body, iterations, start._replace(overflowed=False))
        return end._replace(overflowed=True)
    is_short = len(iterations) <= MAX_PERMUTED
    ends = []
    for order in permutations(iterations) if is_short else (iterations, iterations[::-1]):
        outcome = start
        for env in order:
            (outcome,) = run(body, env, outcome)
            if outcome.overflowed and not start.goes_on:
                outcome = outcome._replace(state=None)
        ends.append(outcome)
    if any(end.overflowed for end in ends) and not start.goes_on:
        try:
            _run_loop(body, iterations, start._replace(goes_on=True))
        except Fault:
            raise Unspecified("a loop has both an overflow and an error") from None
    ensure(not any(end.failed for end in ends))
    unfinished = [end for end in ends if end.state is None]
    if not unfinished and any(end.state != ends[0].state for end in ends):
        raise Invalid("the result of a loop depends on its order")
    return (unfinished or ends)[0]


def _assign(target: Node, e: Node, env: Environment, outcome: Outcome) -> Outcome:
    selectors = []
    while not (variable := env.resolve(target)):
        kind, target, selector = target
        selectors.insert(0, selector if kind == "index" else ("literal", selector))
    if variable in env.scope.spec.hidden:
        return outcome
    path = [env.evaluate(selector) for selector in selectors]
    ensure(env.names.get(variable) != path)  # a thread's own program counter
    value = replace_part(env.evaluate(target), path, env.evaluate(e))
    process = variable.scope.process
    if not env.is_outside(variable):
        return _store(variable, {process and env.actor: value}, len(path), outcome)
    if process.single:
        return _store(variable, {Actor(process, None): value}, len(path), outcome)
    values = {Actor(process, identity): own for identity, own in value.items()}
    return _store(variable, values, len(path[1:]), outcome)


def _store(variable: Variable, values: dict, depth: int, outcome: Outcome) -> Outcome:
    """values: by actor. depth: the number of indices and fields in the target."""
    state = Map(outcome.state)
    overflows = False
    for actor, value in values.items():
        try:
            state[variable, actor] = fit(
                value, variable.type, Environment(variable.scope, actor=actor)
            )
        except Fault:
            ensure(depth == 0 or (depth == 1 and isinstance(value, Map)))
            state[variable, actor] = value
            overflows = True
    outcome = outcome._replace(state=state, assigned=outcome.assigned | {variable})
    ensure(not overflows or _is_cut_by(variable, outcome))
    return outcome._replace(overflowed=outcome.overflowed or overflows)


def _reads_hidden(e: Node, env: Environment) -> bool:
    hidden = env.scope.spec.hidden
    return bool(hidden and hidden & env.scope.find_variables(e))


# Overflows beyond a bound


def _is_cut_by(variable: Variable, outcome: Outcome) -> bool:
    """Does the bound read the variable, and is it false with the new value?"""
    spec = variable.scope.spec
    if variable not in find_bounded(spec):
        return False
    if not all(evaluate_global(spec, e, outcome.state) for e in spec.bounds):
        return True
    primed = [e for e in spec.step_bounds if variable in find_primed(spec, e)]
    return not all(evaluate_global(spec, e, outcome.before, outcome.state) for e in primed)


def _uses_bounded(statement: Node, env: Environment, outcome: Outcome) -> bool:
    used = env.scope.find_variables(statement)
    return bool(used & outcome.assigned & find_bounded(env.scope.spec))


def _may_have_dead_code(node: Node) -> bool:
    if node[0] == "for":
        return any(part[:2] == ("set", []) for part in walk(node[2]))
    return node[0] == "conditional" and node[1][0] == "literal"


def find_bounded(spec: Spec) -> set[Variable]:
    return spec.top.find_variables(spec.bounds) | find_primed(spec, spec.step_bounds)


def find_primed(spec: Spec, tree: object) -> set[Variable]:
    primes = [(node, scope) for node, scope in spec.top.walk_calls(tree) if node[0] == "prime"]
    return {variable for node, scope in primes for variable in scope.find_variables(node)}
