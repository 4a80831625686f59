"""Runs the statements of a step, from top to bottom, and lists its outcomes."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import suppress
from itertools import permutations
from typing import NamedTuple

from oracle import channel_ghosts, connections, network
from oracle.control import find_next
from oracle.datatypes import OVERFLOWED, fit, make_record
from oracle.expressions import NETWORK, Environment, State
from oracle.model import Actor, Spec, Variable
from oracle.syntax import Node, contains, walk
from oracle.values import (
    ANY,
    Fault,
    Invalid,
    Map,
    Misfit,
    Unspecified,
    ensure,
    get_part,
    list_elements,
    replace_part,
)

MAX_PERMUTED = 4  # a longer loop runs only forwards and backwards


class Outcome(NamedTuple):
    """One way through a step, as far as it has come."""

    before: State
    state: State | None  # None: it has ended with an error
    choices: tuple[tuple[str, object], ...] = ()
    assigned: frozenset[Variable] = frozenset()
    failed: bool = False
    unknown: frozenset = frozenset()  # the variables and NETWORK; after an overflow
    has_ended: bool = False  # at a false guard after an overflow
    chose_late: bool = False  # after an overflow, so it is open how many steps are cut
    jump: str = ""  # "return", "break" or "continue", until it has arrived

    @property
    def overflowed(self) -> bool:
        return self.state is not None and OVERFLOWED in self.state

    def fail(self) -> Outcome:
        return self._replace(state=None, failed=True)


def run(block: list[Node], env: Environment, outcome: Outcome) -> list[Outcome]:
    if not block or outcome.state is None or outcome.has_ended:
        return [outcome]
    statement, *rest = block
    if statement == ("after_step",):
        return run(rest, env, outcome._replace(jump=""))
    if outcome.jump:
        return run(rest, env, outcome)
    env = env.at(outcome.state)
    try:
        if outcome.unknown and is_unknown(_get_head(statement), env, outcome):
            raise Misfit
        match statement:
            case ("let", name, e):
                if _reads_hidden(e, env):
                    return run(rest, env, outcome)
                return run(rest, env.unpack(name, env.evaluate(e)), outcome)
            case ("choose", name, e):
                outcomes = []
                outcome = outcome._replace(chose_late=outcome.overflowed)
                elements = list_elements(env.evaluate(e))
                for value in dict.fromkeys(elements):
                    chosen = outcome._replace(choices=(*outcome.choices, (name, value)))
                    outcomes += run(rest, env.bind({name: value}), chosen)
                return outcomes if elements else _block(outcome)
        return run_each(rest, env, _execute(statement, env, outcome))
    except Fault:
        if not outcome.overflowed:
            return [outcome.fail()]
    if statement[0] == "let":
        if not isinstance(statement[1], str):
            raise Unspecified("some of the unpacked values may be known")
        return run(rest, env, outcome._replace(unknown=outcome.unknown | {("name", statement[1])}))
    if statement[0] == "choose":
        return [_skip(block, env, outcome)]
    return run(rest, env, _skip([statement], env, outcome))


def run_each(block: list[Node], env: Environment, outcomes: list[Outcome]) -> list[Outcome]:
    return [later for outcome in outcomes for later in run(block, env, outcome)]


def run_body(block: list[Node], env: Environment, outcomes: list[Outcome]) -> list[Outcome]:
    """Runs the block of a step or a definition, which a `return` ends."""
    return _arrive(run_each(block, env, outcomes), "return")


def _arrive(outcomes: list[Outcome], jump: str) -> list[Outcome]:
    return [x._replace(jump="") if x.jump == jump else x for x in outcomes]


def _execute(statement: Node, env: Environment, outcome: Outcome) -> list[Outcome]:
    """A statement that binds no name for those after it."""
    spec = env.scope.spec
    match statement:
        case ("assign", ("tuple", _) as targets, ":=", e):
            if outcome.overflowed:
                raise Unspecified("some of the values may be known")
            pairs = list(_pair_up(targets, e, env))
            return run(
                [("assign", x, ":=", ("literal", value)) for x, value in pairs], env, outcome
            )
        case ("return" | "break" | "continue" as word,):
            return [outcome._replace(jump=word)]
        case ("assign", target, sign, e):
            value = e if sign == ":=" else ("operator", sign[0], target, e)
            return [_assign(target, value, env, outcome)]
        case ("require", condition):
            return [outcome] if env.evaluate(condition) else _block(outcome)
        case ("discard", condition):
            return [] if env.evaluate(condition) else [outcome]
        case ("if", branches):
            return run(next((x for test, x in branches if env.evaluate(test)), []), env, outcome)
        case ("for", name, domain, body):
            iterations = [env.unpack(name, x) for x in list_elements(env.evaluate(domain))]
            if not env.has_order(domain):
                return [_run_loop(body, iterations, outcome)]
            outcomes = [outcome]
            for each in iterations:
                outcomes = _arrive(run_each(body, each, outcomes), "continue")
            return _arrive(outcomes, "break")
        case ("run", callee, arguments):
            definition = env.resolve(callee)
            inside = env.enter_call(definition, [env.evaluate(e) for e in arguments])
            return run_body(definition.body, inside, [outcome])
        case ("send", name, arguments, to, on):
            t = spec.messages[name]
            message = make_record(t, env.evaluate_arguments(t.fields, arguments), env)
            address = env.evaluate(to) if to else ANY
            number = env.evaluate(on) if on else None
            state = env.state
            for each in address if isinstance(address, frozenset) else [address]:
                each = ANY if each is None else each  # only that single process handles it
                state = network.send(spec, state, message, each, env.actor, number)
                state = channel_ghosts.record_send(spec, state, message, each, env.actor)
            return [outcome._replace(state=state)]
        case ("close", peer, number):
            return [outcome._replace(state=connections.close(env, peer, number))]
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
    is_short = len(iterations) <= MAX_PERMUTED
    ends = []
    for order in permutations(iterations) if is_short else (iterations, iterations[::-1]):
        outcome = start
        for env in order:
            (outcome,) = _arrive(run(body, env, outcome), "continue")
        ends.append(outcome)
    if any(end.overflowed for end in ends) and any(
        end.failed or end.unknown or end.state != ends[0].state for end in ends
    ):
        raise Unspecified("the order of a loop decides what follows its overflow")
    ensure(not any(end.failed for end in ends))
    if any(end.state != ends[0].state for end in ends):
        raise Invalid("the result of a loop depends on its order")
    return ends[0]


def _pair_up(target: Node, e: Node, env: Environment) -> Iterator[tuple[Node, object]]:
    """The places of `a, b := …` with their values. Those of hidden ghosts are not evaluated."""
    if target[0] != "tuple":
        yield target, None if _reads_hidden(e, env) or _is_hidden(target, env) else env.evaluate(e)
        return
    items = (
        e[1] if e[0] == "tuple" else [("index", e, ("literal", i)) for i in range(len(target[1]))]
    )
    for pair in zip(target[1], items, strict=True):
        yield from _pair_up(*pair, env)


def _is_hidden(target: Node, env: Environment) -> bool:
    while not (variable := env.resolve(target)):
        target = target[1]
    return variable in env.scope.spec.hidden


def _assign(target: Node, e: Node, env: Environment, outcome: Outcome) -> Outcome:
    selectors = []
    while not (variable := env.resolve(target)):
        kind, target, selector = target
        selectors.insert(0, selector if kind == "index" else ("literal", selector))
    if variable in env.scope.spec.hidden:
        return outcome
    path, part = [], env.evaluate(target)
    for selector in selectors:
        path.append(env.find_key(part, selector))
        part = get_part(part, path[-1])
    ensure(env.names.get(variable) != path)  # a thread's own program counter
    value = replace_part(env.evaluate(target), path, env.evaluate(e))
    if not path:
        outcome = outcome._replace(unknown=outcome.unknown - {variable})
    process = variable.scope.process
    if not env.is_outside(variable):
        return _store(variable, {process and env.actor: value}, outcome)
    if process.single:
        return _store(variable, {Actor(process, None): value}, outcome)
    values = {Actor(process, identity): own for identity, own in value.items()}
    return _store(variable, values, outcome)


def _store(variable: Variable, values: dict, outcome: Outcome) -> Outcome:
    """values: by actor."""
    state = Map(outcome.state)
    for actor, value in values.items():
        try:
            value = fit(value, variable.type, Environment(variable.scope, actor=actor))
        except Misfit:
            ensure(outcome.overflowed or find_bounded(variable.scope.spec))
            state.setdefault(OVERFLOWED, variable)
        state[variable, actor] = value
    return outcome._replace(state=state, assigned=outcome.assigned | {variable})


def _reads_hidden(e: Node, env: Environment) -> bool:
    hidden = env.scope.spec.hidden
    return bool(hidden and hidden & env.scope.find_variables(e))


# Overflows beyond a bound


def end_step(outcome: Outcome) -> Outcome:
    """An overflow is an error unless the step is known to have left the bound."""
    if not outcome.overflowed:
        return outcome
    variable = outcome.state[OVERFLOWED]
    spec = variable.scope.spec
    after = Environment(spec.top, outcome.state)
    across = Environment(spec.top, outcome.before, after=outcome.state)
    parts = [(e, after, spec.top.find_variables(e)) for e in spec.bounds]
    parts += [(e, across, find_primed(spec, e)) for e in spec.step_bounds]
    false = [reads for e, env, reads in parts if _decide(e, env, outcome) is False]
    if not false:
        return outcome.fail()
    if any(variable in reads for reads in false):
        return outcome
    if variable in find_bounded(spec) or variable.keyword == "ghost":
        raise Unspecified("only another part of the bound excuses the overflow")
    if not any(outcome.assigned & reads for reads in false) or contains(spec.bounds, "sent"):
        raise Unspecified("the action may or may not assign a variable of the bound")
    return outcome


def _decide(e: Node, env: Environment, outcome: Outcome) -> bool | None:
    """The value of a condition in Kleene's logic."""
    match e:
        case ("brackets", inner):
            return _decide(inner, env, outcome)
        case ("not", inner):
            return {True: False, False: True}.get(_decide(inner, env, outcome))
        case ("implies", left, right):
            return _decide(("or", ("not", left), right), env, outcome)
        case ("and" | "or", *operands):
            truths = {_decide(x, env, outcome) for x in operands}
        case ("forall" | "exists", generators, body) if not env.scope.find_variables(generators):
            truths = {_decide(body, inner, outcome) for inner in env.bind_each(generators)}
        case _:
            with suppress(Fault):
                if not is_unknown(e, env, outcome):
                    return env.evaluate(e)
            kinds = {node[0] for node, _ in env.scope.walk_calls(e)}
            if len(env.scope.find_variables(e)) > 1 or kinds & {"call", "conditional", "prime"}:
                raise Unspecified("the known operands may decide this part of the bound")
            return None
    decisive = e[0] in ("or", "exists")
    return decisive if decisive in truths else None if None in truths else not decisive


def _block(outcome: Outcome) -> list[Outcome]:
    """The outcomes of a step at a false guard."""
    return [outcome._replace(has_ended=True)] if outcome.overflowed else []


def _get_head(statement: Node) -> object:
    """What a statement evaluates before its blocks."""
    match statement:
        case ("if", branches):
            return [test for test, _ in branches]
        case ("for" | "run", _, operands, *_) | ("assign", ("name", _), ":=", operands):
            return operands
    return statement


def is_unknown(tree: object, env: Environment, outcome: Outcome) -> bool:
    nodes = [node for node, _ in env.scope.walk_calls(tree)]
    asks = any(x[0] in ("sent", "enabled") or x == ("name", "in_flight") for x in nodes)
    reads = bool(env.scope.find_variables(tree) & outcome.unknown)
    reads |= any(node[0] == "name" and node in outcome.unknown for node in walk(tree))
    if (asks and outcome.unknown) or (reads and any(map(_may_have_dead_code, nodes))):
        raise Unspecified("it may or may not read what is unknown")
    return reads


def _skip(block: list[Node], env: Environment, outcome: Outcome) -> Outcome:
    written = set()
    for node, scope in env.scope.walk_calls(block):
        match node:
            case ("return" | "break" | "continue",) | ("assign", ("tuple", _), *_):
                raise Unspecified("how much is skipped depends on the translation")
            case ("assign", target, *_):
                while not (variable := scope.resolve(target)):
                    target = target[1]
                written.add(variable)
            case ("close", *_):
                raise Unspecified("a `close` may or may not depend on a value that is too large")
            case ("send", *_):
                written.add(NETWORK)
            case ("advance" | "run", *_) | ("if", [_, _, _, *_]):
                raise Unspecified("how much is skipped depends on the translation")
    return outcome._replace(unknown=outcome.unknown | written)


def _may_have_dead_code(node: Node) -> bool:
    if node[0] == "for":
        return any(part[:2] == ("set", []) for part in walk(node[2]))
    return node[0] == "conditional" and node[1][0] == "literal"


def find_bounded(spec: Spec) -> set[Variable]:
    return spec.top.find_variables(spec.bounds) | find_primed(spec, spec.step_bounds)


def find_primed(spec: Spec, tree: object) -> set[Variable]:
    primes = [(node, scope) for node, scope in spec.top.walk_calls(tree) if node[0] == "prime"]
    return {variable for node, scope in primes for variable in scope.find_variables(node)}
