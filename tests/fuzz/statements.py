"""Random bodies of actions."""

from __future__ import annotations

from contextlib import suppress
from dataclasses import dataclass, field, replace

from fuzz.datatypes import BOOL, NUMBER, Type, reorderable
from fuzz.expressions import KEY_KINDS, Expressions, Impossible, Scope, Value
from fuzz.tree import Line, only, together


@dataclass
class Message:
    name: str
    fields: list[Type]
    sender: Owner
    receiver: Owner
    addressed: bool
    second_receiver: Owner | None = None

    def applied(self, arguments: list[str]) -> str:
        return f"{self.name}({reorderable(arguments)})" if arguments else self.name


@dataclass
class Procedure:
    name: str
    parameter: Value
    writes: set[str]
    body: list[Line] | None  # None: it cannot be inlined


@dataclass(eq=False)
class Owner:
    """A kind of process, or the global part of a spec, which has no name."""

    name: str = ""
    identity: Type | None = None
    line: Line = field(default_factory=lambda: Line(""))
    variables: list[Value] = field(default_factory=list)
    scope: Scope = field(default_factory=Scope)
    procedures: list[Procedure] = field(default_factory=list)
    observed: list[Value] = field(default_factory=list)  # read by properties, and not assignable
    recorders: list[Value] = field(default_factory=list)  # observed variables that log messages
    input: str = ""  # a variable that is known to take both truth values
    restart: list[Line] = field(default_factory=list)  # what ends its `on restart`


@dataclass
class Context:
    """What a block may use.

    A variable is assigned once on a path, or the spec would be refused.
    """

    scope: Scope
    variables: list[Value]
    ghosts: list[Value] = field(default_factory=list)
    messages: list[Message] = field(default_factory=list)
    procedures: list[Procedure] = field(default_factory=list)
    assigned: set[str] = field(default_factory=set)
    may_block: bool = True
    ordered_network: bool = False
    risky_addresses: bool = False

    def branch(self) -> Context:
        return replace(self, assigned=set(self.assigned))


class Statements:
    def __init__(self, expressions: Expressions, keys: list[Type]) -> None:
        self.expressions = expressions
        self.rng = expressions.rng
        self.chance = expressions.chance
        self.spec = expressions.spec
        self.keys = keys  # the types that can be enumerated
        self.sends_in_no_order = False  # was a loop drawn that a fifo network does not allow?

    def block(self, context: Context, length: int, depth: int = 1) -> list[Line]:
        """At least one statement."""
        often = self.expressions.often
        weights = {
            self.assign: 8,
            self.assign_ghost: (6 if often("ghosts", 0) else 2) * bool(context.ghosts),
            self.choose: (6 if often("choices", 0) else 1) * context.may_block,
            self.require: 1 * context.may_block,
            self.let: 0.5,
            self.branch: (8 if often("choices", 0) else 2) * depth,
            self.loop: 8 if often("loops", 0) else 2,
            self.call: 6 * bool(context.procedures),
            self.send: 3 * bool(context.messages),
        }
        lines: list[Line] = []
        for _ in range(3 * length):
            (write,) = self.rng.choices(list(weights), list(weights.values()))
            with suppress(Impossible):
                lines += write(context)
                length -= write not in (self.choose, self.let)
            if length <= 0:
                break
        return lines or [Line("pass")]

    def _target(self, context: Context, candidates: list[Value]) -> Value:
        free = [v for v in candidates if v.text not in context.assigned]
        if not free:
            raise Impossible
        target = self.rng.choice(free)
        context.assigned.add(target.text)
        return target

    def assign(self, context: Context) -> list[Line]:
        return self._assignment(self._target(context, context.variables), context.scope)

    def assign_ghost(self, context: Context) -> list[Line]:
        ghost = self._target(context, context.ghosts)
        return self._assignment(ghost, Scope(context.scope.values[-2:]).plus(ghost), is_ghost=True)

    def _assignment(self, target: Value, scope: Scope, is_ghost: bool = False) -> list[Line]:
        place, t = target
        draw = self.expressions.draw
        if t.kind == "map" and self.chance(80):
            place += f"[{draw(t.parts[0], scope, 0)}]"
            t = t.item
        if t.kind == "record" and self.chance(50):
            name, t = self.rng.choice(list(zip(t.fields, t.parts)))
            place += f".{name}"
        if t.kind == "set" and self.chance(60):
            operator = self.rng.choice(["+=", "+=", "-="])
            return [Line(f"{place} {operator} {{{draw(t.item, scope, 0)}}}")]
        if t.kind in ("number", "rank") and not is_ghost and self.chance(30):
            increment = Line(f"{place} += 1", keep=True)
            if scope.risky and not t.wide:
                return [Line(increment.text)]
            return [Line(f"if {place} < {t.literals[-1]}", [increment])]
        if t.literals and self.expressions.small and not scope.risky and self.chance(40):
            return [Line(f"{place} := {t.literals[-1]}")]  # most variables begin with the first
        for _ in range(3):
            value = self.expressions.stored(t, scope, self.rng.choice([0, 1, 1, 2]))
            if value != place:
                break
        return [Line(f"{place} := {value}")]

    def remember(self, context: Context, received: list[Value]) -> list[Line]:
        """The body of a handler.  It often keeps what came, or how often, for properties to see."""
        updates = []
        for name, t in context.variables:
            if t.kind == "number":
                updates.append((name, f"min({name} + 1, 2)"))
            if t == BOOL:
                updates.append((name, "true"))
            for value in received:
                if value.type == t:
                    updates.append((name, value.text))
                elif t.kind == "option" and t.item == value.type:
                    updates += [(name, f"{value.text} if {name} == none else {name}")] * 3
                elif t.kind == "set" and t.item == value.type:
                    updates.append((name, f"{name} | {{{value.text}}}"))
        if not updates or self.chance(30):
            return self.block(context, self.rng.choice([1, 1, 2]))
        name, value = self.rng.choice(updates)
        context.assigned.add(name)
        rest = self.block(context, 1) if self.chance(40) else []
        return [Line(f"{name} := {value}"), *rest]

    def require(self, context: Context) -> list[Line]:
        return [Line(f"require {self.expressions.condition(context.scope)}")]

    def let(self, context: Context) -> list[Line]:
        t = self.rng.choice(self.keys)
        local = Value(self.spec.fresh("l"), t)
        value = self.expressions.draw(t, context.scope.safe(), 1)
        context.scope = context.scope.plus(local)
        return [Line(f"let {local.text} = {value}")]

    def _domain(self, scope: Scope, kinds: tuple[str, ...]) -> tuple[str, Type]:
        """A collection to go through, and the type of its elements."""
        collections = [v for v in scope.values if v.type.kind in kinds]
        if collections and self.chance(60):
            collection = self.rng.choice(collections)
            return collection.text, collection.type.item
        key = self.rng.choice(self.keys)
        return key.text, key

    def choose(self, context: Context) -> list[Line]:
        choices = []
        for _ in range(1 + self.chance(10)):
            domain, t = self._domain(context.scope, ("set", "seq"))
            local = Value(self.spec.fresh("c"), t)
            context.scope = context.scope.plus(local)
            choices.append(f"{local.text} in {domain}")
        where = ""
        if self.chance(30):
            where = f" where {self.expressions.condition(Scope(context.scope.values[-3:]))}"
        return [Line(f"choose {', '.join(choices)}{where}")]

    def branch(self, context: Context) -> list[Line]:
        heads = [f"if {self.expressions.condition(context.scope)}"]
        if self.chance(15):
            heads.append(f"elif {self.expressions.condition(context.scope)}")
        if self.chance(40):
            heads.append("else")
        arms = [context.branch() for _ in heads]
        lines = [Line(head, self.block(arm, 1, 0)) for head, arm in zip(heads, arms)]
        context.assigned.update(*(arm.assigned for arm in arms))
        return [together(*lines)]

    def loop(self, context: Context) -> list[Line]:
        if context.messages and self.chance(30):
            return self._sending_loop(context)
        candidates = [
            v
            for v in (*context.variables, *context.ghosts)
            if v.type.wide or v.type.kind in ("map", "set", "seq")
        ]
        target = self._target(context, candidates)
        name, t = target
        scope = context.scope.without(target).safe()
        element = self.spec.fresh("e")
        if t.kind == "seq":
            value = self.expressions.draw(t.item, scope, 1)
            return [
                Line(f"for {element} in indices({name})", [Line(f"{name}[{element}] := {value}")])
            ]
        if t.kind == "map":
            key = t.parts[0]
            value = self.expressions.stored(t.item, scope.plus(Value(element, key)))
            return [Line(f"for {element} in {key.text}", [Line(f"{name}[{element}] := {value}")])]
        domain, item = self._domain(scope, ("set",))
        scope = scope.plus(Value(element, item))
        if t.kind == "set":
            update = Line(f"{name} += {{{self.expressions.draw(t.item, scope, 0)}}}")
            if name == domain:  # a set must not change during a loop over it
                domain += ".copy()"
            return [Line(f"for {element} in {domain}", [update])]
        if item.kind not in KEY_KINDS:  # the sum could exceed the declared capacity
            raise Impossible
        update = Line(f"{name} += 1")
        if self.chance(30):
            update = Line(f"if {self.expressions.condition(scope)}", [update])
        wrap = self.rng.choice([f"{name} % 3", f"min({name}, 2)"])
        return [together(Line(f"for {element} in {domain}", [update]), Line(f"{name} := {wrap}"))]

    def _sending_loop(self, context: Context) -> list[Line]:
        message = self.rng.choice(context.messages)
        element = self.spec.fresh("e")
        receiver = message.receiver.identity
        if message.addressed and receiver:
            scope = context.scope.plus(Value(element, receiver))
            send = f"send {self._content(message, scope)} to {element}"
            return [Line(f"for {element} in {receiver.text}", [Line(send)])]
        if context.ordered_network and self.chance(50):  # the others are to be refused
            raise Impossible
        self.sends_in_no_order = True
        domain, item = self._domain(context.scope, ("set",))
        send = f"send {self._content(message, context.scope.plus(Value(element, item)))}"
        return [Line(f"for {element} in {domain}", [Line(send)])]

    def _content(self, message: Message, scope: Scope) -> str:
        depth = self.rng.choice([0, 0, 1])
        return message.applied([self.expressions.draw(t, scope, depth) for t in message.fields])

    def send(self, context: Context, message: Message | None = None) -> list[Line]:
        message = message or self.rng.choice(context.messages)
        receiver = message.receiver.identity if message.addressed else None
        lines = []
        for t in (*message.fields, receiver):
            if t and t.kind == "sort" and all(v.type != t for v in context.scope.values):
                local = Value(self.spec.fresh("c"), t)
                context.scope = context.scope.plus(local)
                lines.append(Line(f"choose {local.text} in {t.text}"))
        text = f"send {self._content(message, context.scope)}"
        if receiver:
            scope = replace(context.scope, risky=context.risky_addresses)
            text += f" to {self.expressions.draw(receiver, scope, int(scope.risky))}"
        return [*lines, Line(text)]

    def send_more(self, context: Context, message: Message) -> list[Line]:
        """Two branches that send nearly the same: one repeats, drops or swaps a message."""
        *choices, first = self.send(context, message)
        more_choices = []
        if self.chance(50):
            arms = [[first], [first, first]]
        else:
            *more_choices, second = self.send(context, self.rng.choice([message, message, None]))
            swaps = context.ordered_network and self.chance(80)
            arms = [[first, second], [second, first] if swaps else [first]]
        self.rng.shuffle(arms)
        condition = message.sender.input or self.expressions.condition(context.scope)
        branches = [
            Line(head, [Line(send.text) for send in arm])
            for head, arm in zip((f"if {condition}", "else"), arms)
        ]
        return [*choices, *more_choices, together(*branches)]

    def call(self, context: Context) -> list[Line]:
        procedure = self.rng.choice(context.procedures)
        if procedure.writes & context.assigned or not context.may_block:
            raise Impossible
        argument = self.expressions.leaf(procedure.parameter.type, context.scope)
        context.assigned |= procedure.writes
        call = Line(f"{procedure.name}({argument})")
        if procedure.body is None:
            return [call]
        call.keep = True
        binding = Line(f"let {procedure.parameter.text} = {argument}", keep=True)
        inlined = Line("if true", [binding, *procedure.body], keep=True)  # the block ends its names
        switch = "procedure inlined"
        return [together(only(switch, False, call), only(switch, True, inlined))]

    def procedure(self, owner: Owner) -> Line:
        """Declares a definition with a block."""
        parameter = Value(self.spec.fresh("p"), self.rng.choice([NUMBER, *self.keys]))
        context = Context(owner.scope.plus(parameter), owner.variables)
        body = self.block(context, self.rng.randint(1, 2))
        name = self.spec.declare("run")
        owner.procedures.append(Procedure(name, parameter, context.assigned, body))
        head = Line(f"def {name}({parameter.text}: {parameter.type.text})", body, keep=True)
        return together(only("procedure inlined", False, head))
