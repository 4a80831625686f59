"""The value of an expression in an environment. The method `_KIND` evaluates a node of that kind."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from functools import lru_cache, reduce
from itertools import pairwise
from typing import NamedTuple

from oracle import model as m
from oracle.datatypes import convert, fit, fit_fields, fits, list_values, make_record
from oracle.syntax import Field, Generator, Node
from oracle.values import (
    ANY,
    FUNCTIONS,
    OPERATORS,
    Map,
    Member,
    Misfit,
    Record,
    ensure,
    get_part,
    list_elements,
    matches,
    rank,
    replace_part,
)

# A state maps (variable, actor) to a value, (kind of fault, subject) to what is used of its budget,
# and NETWORK to the messages (network.py). The actor of a global variable is None.
State = Map
NETWORK = "network"
CONNECTION = "the connection"  # among the names of a handler, which cannot hide this one


class Uninitialised(Exception):
    """An initial value reads a variable that has none yet."""


class Environment(NamedTuple):
    scope: m.Scope
    state: State = Map()
    actor: m.Actor | None = None  # `self`
    after: State | None = None  # the state that primes read
    names: dict = Map()  # the bound names
    calls: tuple = ()  # those that are in progress

    def evaluate(self, e: Node):
        """Raises Fault."""
        return getattr(self, "_" + e[0])(*e[1:])

    def bind(self, names) -> Environment:
        names = self.names | dict(names)
        return Environment(self.scope, self.state, self.actor, self.after, names, self.calls)

    def unpack(self, pattern: str | list, value) -> Environment:
        if isinstance(pattern, str):
            return self.bind({pattern: value})
        return reduce(lambda env, x: env.unpack(*x), zip(pattern, value, strict=True), self)

    def enter(self, scope: m.Scope) -> Environment:
        """The environment of a declaration, which sees none of the names that its user binds."""
        return Environment(
            scope, self.state, scope.process and self.actor, self.after, {}, self.calls
        )

    def at(self, state: State) -> Environment:
        return Environment(self.scope, state, self.actor, self.after, self.names, self.calls)

    def resolve(self, e: Node) -> m.Declaration | None:
        return self.scope.resolve(e, self.names)

    # Names

    def _literal(self, value):
        return value

    def _name(self, name: str):
        if name == "_":
            return ANY
        if name in self.names:
            return self.names[name]
        if name == "self":
            return self.actor.identity
        if declaration := self.resolve(("name", name)):
            return self._read(declaration)
        if name == "in_flight":
            return len(list_envelopes(self.state))
        if name == "connection" and CONNECTION in self.names:
            return self.names[CONNECTION]
        if name in self.scope.spec.processes:
            return None  # the identity of a single process
        if name == "bool":
            return frozenset([False, True])
        return Member(name)  # only the values of program counters have no declaration

    def _read(self, declaration: m.Declaration):
        match declaration:
            case m.NamedType():
                return frozenset(list_values(declaration, self))
            case m.Constant():
                return declaration.value
            case _ if self.is_outside(declaration):
                return self._read_from_outside(declaration)
            case m.Parameter():
                return self.enter(declaration.scope)._read_parameter(declaration)
            case m.Definition():
                return self._apply(declaration, [])
        key = (declaration, declaration.scope.process and self.actor)
        if key not in self.state:
            raise Uninitialised
        return self.state[key]

    def is_outside(self, declaration: m.Declaration) -> bool:
        return declaration.scope.process not in (None, self.scope.process)

    def _read_from_outside(self, declaration: m.Declaration):
        """Outside its process, a variable is a map from the identities."""
        process = declaration.scope.process
        inside = [
            Environment(process.scope, self.state, actor, self.after, {}, self.calls)
            for actor in list_actors(process)
        ]
        values = Map({env.actor.identity: env._read(declaration) for env in inside})
        return values[None] if process.single else values

    def _read_parameter(self, parameter: m.Parameter):
        if setting := parameter.find_setting():
            return fit(self.enter(self.scope.client).evaluate(setting), parameter.type, self)
        if parameter.value:
            return self.evaluate(parameter.value)
        # The parameters of a sort are distinct identities.
        parameters = [x for x in self.scope.names.values() if isinstance(x, m.Parameter)]
        alike = [x for x in parameters if x.type == parameter.type]
        return list_values(parameter.type, self)[alike.index(parameter)]

    # Operators. Only these four leave an operand unevaluated.

    def _and(self, left: Node, right: Node):
        return self.evaluate(left) and self.evaluate(right)

    def _or(self, left: Node, right: Node):
        return self.evaluate(left) or self.evaluate(right)

    def _implies(self, left: Node, right: Node):
        return not self.evaluate(left) or self.evaluate(right)

    def _conditional(self, condition: Node, then: Node, otherwise: Node):
        return self.evaluate(then if self.evaluate(condition) else otherwise)

    def _local(self, pattern: str | list, value: Node, body: Node):
        return self.unpack(pattern, self.evaluate(value)).evaluate(body)

    def _brackets(self, e: Node):
        return self.evaluate(e)

    def _not(self, e: Node):
        return not self.evaluate(e)

    def _negative(self, e: Node):
        return -self.evaluate(e)

    def _operator(self, sign: str, left: Node, right: Node):
        return OPERATORS[sign](self.evaluate(left), self.evaluate(right))

    def _in(self, element: Node, collection: Node):
        value = self.evaluate(element)
        if isinstance(t := self.resolve(collection), m.NamedType):  # it may be infinite
            return fits(value, t, self)
        return value in list_elements(self.evaluate(collection))

    def _not_in(self, element: Node, collection: Node):
        return not self._in(element, collection)

    # Quantifiers and collections. An error for one element is an error of the whole.

    def bind_each(self, generators: list[Generator]) -> list[Environment]:
        if not generators:
            return [self]
        (names, domain, condition), *rest = generators
        environments = []
        messages = self.list_sent(domain)
        for element in list_elements(
            self.evaluate(domain) if messages is None else frozenset(messages)
        ):
            env = self.bind(zip(names, element if len(names) > 1 else [element], strict=True))
            if condition is None or env.evaluate(condition):
                environments += env.bind_each(rest)
        return environments

    def _sequence(self, items: list[Node], generators: list[Generator]):
        return tuple(env.evaluate(item) for env in self.bind_each(generators) for item in items)

    _generated = _sequence  # the argument of `sum(e for x in S)`

    def _forall(self, generators: list[Generator], body: Node):
        return all(self._sequence([body], generators))

    def _exists(self, generators: list[Generator], body: Node):
        return any(self._sequence([body], generators))

    def _set(self, items: list[Node], generators: list[Generator]):
        return frozenset(self._sequence(items, generators))

    def _map(self, entries: list[Node], generators: list[Generator]):
        return Map(self._sequence(entries, generators))

    def _entry(self, key: Node, value: Node):
        return self.evaluate(key), self.evaluate(value)

    def _tuple(self, items: list[Node]):
        return self._sequence(items, [])

    def _type(self, t: Node):
        return list_values(t, self)

    # Parts of values

    def _field(self, base: Node, name: str):
        if declaration := self.resolve(("field", base, name)):
            return self._read(declaration)
        return get_part(self.evaluate(base), name)

    def _index(self, base: Node, key: Node):
        whole = self.evaluate(base)
        return get_part(whole, self.find_key(whole, key))

    def find_key(self, whole, key: Node):
        """In a sequence or tuple, a negative literal counts from the end."""
        return self.evaluate(key) + len(whole) if _is_from_end(whole, key) else self.evaluate(key)

    def _slice(self, base: Node, low: Node, high: Node | None):
        sequence = self.evaluate(base)
        start = self.evaluate(low)
        end = self.evaluate(high) if high else len(sequence)
        back = [_is_from_end(sequence, e) for e in (low, high)]
        ensure((back[0] or start >= 0) and (back[1] or end >= 0))
        ensure(any(back) or min(start, len(sequence)) <= end)
        return sequence[start:end]

    def _with(self, base: Node, updates: list[tuple[Node, Node]]):
        value = self.evaluate(base)
        for key, part in updates:
            value = replace_part(value, [self.find_key(value, key)], self.evaluate(part))
        return fit(value, value.declaration, self) if isinstance(value, Record) else value

    # Calls

    def _call(self, callee: Node, arguments: list[Node]):
        match self.resolve(callee), callee, arguments:
            case m.Definition() as definition, _, _:
                return self._apply(definition, arguments)
            case m.RecordType() as t, _, _:
                return make_record(t, self.evaluate_arguments(t.fields, arguments), self)
            case _, ("name", "len"), [e] if (messages := self.list_sent(e)) is not None:
                return len(messages)
            case _, ("name", "connection"), [*own, peer]:
                actor = self.find_actor(own[0]) if own else self.actor
                _, current, *_ = self.state.get(("end", actor, self.find_actor(peer)), (0, 0))
                return current
            case _, ("name", "all" | "any" as name), [("generated", [body], generators)]:
                return self._search(name == "any", body, generators)
            case _, ("name", "copies"), [e]:
                return tuple(self.list_sent(e))
            case _, ("name", "byzantine"), [("name", process)]:
                return self._faulty("byzantine", process)
            case _, ("name", "stopped"), [("name", process)]:
                return self._faulty("stop", process)
            case _, ("name", "enabled"), [("name", action)]:
                return self._enabled(action, [])
            case _, ("name", "enabled"), [("call", ("name", action), pattern)]:
                return self._enabled(action, pattern)
            case _, ("name", "reduce"), [function, items, initial]:
                elements = list_elements(self.evaluate(items))
                return reduce(self._make_function(function), elements, self.evaluate(initial))
            case _, ("name", name), [*items, ("keyword", "key", function)]:
                collection = items[0] if len(items) == 1 else ("tuple", items)
                return self._call_with_key(name, collection, self._make_function(function))
        return FUNCTIONS[callee[1]](*self._tuple(arguments))

    def _search(self, wanted: bool, body: Node, generators: list[Generator]) -> bool:
        """`any` wants a true body, `all` a false one. In a sequence or range, the first ends it."""
        if not generators:
            return self.evaluate(body)
        (names, domain, condition), *rest = generators
        results = (
            env._search(wanted, body, rest)
            for env in self.bind_each([Generator(names, domain)])
            if condition is None or env.evaluate(condition)
        )
        return (any if wanted else all)(results if self.has_order(domain) else list(results))

    def has_order(self, e: Node) -> bool:
        return isinstance(self.evaluate(e), tuple) or self._is_range(e)

    def find_actor(self, e: Node) -> m.Actor:
        """The process that `close` or `connection` names."""
        processes = self.scope.spec.processes
        match e:
            case ("name", name) if name in processes:
                return m.Actor(processes[name], None)
            case ("call", ("name", name), [identity]) if name in processes:
                return m.Actor(processes[name], self.evaluate(identity))
        identity = self.evaluate(e)
        (actor,) = (x for p in processes.values() for x in list_actors(p) if x.identity == identity)
        return actor

    def _make_function(self, e: Node) -> Callable:
        if e[0] == "lambda":
            return lambda *values: self.bind(zip(e[1], values)).evaluate(e[2])
        return lambda *values: self._call(e, [("literal", value) for value in values])

    def _call_with_key(self, name: str, items: Node, key: Callable):
        collection = self.evaluate(items)
        keyed = [(rank(key(x)), x) for x in list_elements(collection)]
        keyed.sort(key=lambda pair: pair[0], reverse=name == "max")
        if isinstance(collection, frozenset) and not self._is_range(items):
            rivals = keyed if name == "sorted" else keyed[:2]
            ensure(all(a[0] != b[0] for a, b in pairwise(rivals)))
        ordered = tuple(x for _, x in keyed)
        return ordered if name == "sorted" else get_part(ordered, 0)

    def _is_range(self, e: Node) -> bool:
        match e:
            case ("brackets", inner):
                return self._is_range(inner)
            case ("operator", "..", _, _) | ("call", ("name", "range" | "indices"), _):
                return True
        is_type = isinstance(self.resolve(e), m.NamedType)
        return is_type and all(type(x) is int for x in self.evaluate(e))

    def evaluate_arguments(self, fields: list[Field], arguments: list[Node]) -> list:
        """Their values in the order of the fields."""
        given = {}
        for field, argument in zip(fields, arguments):
            name, e = argument[1:] if argument[0] == "keyword" else (field.name, argument)
            given[name] = self.evaluate(e)
        return [given.get(field.name, ANY) for field in fields]

    def _apply(self, definition: m.Definition, arguments: list[Node]):
        env = self.enter_call(definition, self._tuple(arguments))
        return convert(env.evaluate(definition.body), definition.type, env)

    def enter_call(self, definition: m.Definition, values: Sequence) -> Environment:
        """The environment of the body. From outside a process, the first argument is `self`."""
        env = self.enter(definition.scope)
        if self.is_outside(definition):
            process = definition.scope.process
            identity, *values = (None, *values) if process.single else values
            env = env._replace(actor=m.Actor(process, identity))
            ensure(env.actor in list_actors(process), Misfit)
        parameters = fit_fields(definition, values, env)
        call = (definition, env.actor, parameters)
        ensure(call not in self.calls)
        return env._replace(names=parameters, calls=(*self.calls, call))

    # Steps, messages and faults

    def _prime(self, e: Node):
        if shorthand := self._move_prime(e):
            return self.evaluate(shorthand)
        return self._replace(state=self.after, calls=()).evaluate(e)

    def _move_prime(self, e: Node) -> Node | None:
        """For `x[i].f`, where x is a variable, returns `(x)'[i].f`."""
        if declaration := self.resolve(e):
            return ("prime", ("brackets", e)) if isinstance(declaration, m.Variable) else None
        if e[0] in ("index", "field") and (base := self._move_prime(e[1])):
            return (e[0], base, e[2])
        return None

    def _sent(self, *pattern):
        return bool(self.list_sent(("sent", *pattern)))

    def list_sent(self, e: Node) -> list | None:
        """The messages that a `sent` matches, with their copies; None for other expressions."""
        if e[0] == "brackets":
            return self.list_sent(e[1])
        if e[0] == "prime":
            return self.at(self.after).list_sent(e[1])
        if e[0] != "sent":
            return None
        _, name, arguments, to, sender = e
        pattern = self.evaluate_arguments(self.scope.spec.messages[name].fields, arguments)
        ends = [self.evaluate(e) if e else ANY for e in (to, sender)]
        return [
            envelope.message
            for envelope in list_envelopes(self.state)
            if envelope.message.name == name
            and matches(pattern, envelope.message.fields.values())
            and envelope.has_ends(*ends)
        ]

    def _enabled(self, name: str, arguments: list[Node]):
        from oracle.transitions import is_enabled  # steps and expressions define each other

        return is_enabled(self.scope.spec, self.state, name, self._tuple(arguments))

    def _faulty(self, fault: str, process: str):
        actors = self.state.get((fault, process), ())
        if self.scope.spec.processes[process].single:
            return bool(actors)
        return frozenset(actor.identity for actor in actors)


def _is_from_end(whole, key: Node | None) -> bool:
    match key:
        case ("brackets", inner):
            return _is_from_end(whole, inner)
        case ("negative", ("brackets", inner)):
            return _is_from_end(whole, ("negative", inner))
        case ("negative", ("literal", number)):
            return isinstance(whole, tuple) and number > 0
    return False


def evaluate_global(spec: m.Spec, e: Node, state: State | None = None, after: State | None = None):
    return Environment(spec.top, state or Map(), after=after).evaluate(e)


@lru_cache(maxsize=16)
def list_actors(process: m.Process | None) -> list[m.Actor | None]:
    if process is None:
        return [None]
    if process.single:
        return [m.Actor(process, None)]
    top = process.scope.parent
    return [m.Actor(process, x) for x in list_values(top.names[process.name], Environment(top))]


def list_envelopes(state: State) -> list:
    """All messages in the network. Those of a fifo channel are in their order."""
    network = state[NETWORK]
    if isinstance(network, Map):
        return [envelope for channel in network.values() for envelope in channel]
    return list_elements(network)
