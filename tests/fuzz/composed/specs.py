"""Draws a whole spec. It has few states, since every step uses up one of very few turns."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Sequence
from dataclasses import replace
from random import Random
from types import MappingProxyType

from fuzz.composed.expressions import FORMULA, Expressions, Name, Owner, Scope
from fuzz.composed.rules import Rule, parse_rules
from fuzz.composed.shapes import (
    BOOL,
    COLOUR,
    INT,
    NODE,
    SCALAR_KEYS,
    SLOT,
    Shape,
    draw_shape,
    write_shape,
)
from fuzz.composed.statements import Block, Message, Statements
from fuzz.tree import Line, Spec

# What the rules may use. `remove_unused` drops the rest.
PRELUDE = """\
sort Node
param root: Node
param top: int = 1
param fast: bool = false
enum Colour = red, green
type Slot = 0..1
type Few = set[0..2, 2]
type Log = seq[Slot]
record Req(slot: Slot)
record Ack(slot: Slot, ok: bool)
type Item = Req or Ack
"""
QUORUMS = [
    "quorum Majority of Node",
    "quorum Majority(q) of Node where len(q) >= top",
    "quorum Majority(q) of Node where len(q) > top meets Majority",
    "quorum Majority(q) of Node where exists member in q. true",
]
LEMMAS = "main.lemmas"
OPTIONAL = re.compile(r" *(?:param|type|record|quorum|def(?=.* = )) (\w+)")
FAIRNESS = ["", "fair ", "fair ", "strongly fair ", "jointly fair "]


def remove_unused(text: str, lemmas: str) -> str:
    counts = Counter(re.findall(r"\w+", text + lemmas))

    def is_used(line: str) -> bool:
        found = OPTIONAL.match(line)
        return not found or counts[found[1]] > re.findall(r"\w+", line).count(found[1])

    shorter = "".join(filter(is_used, text.splitlines(keepends=True)))
    return text if shorter == text else remove_unused(shorter, lemmas)


class Composer:
    """themes.py has subclasses that change these attributes, and some methods."""

    percents = MappingProxyType(
        {
            "processes": 35,
            "messages": 45,
            "faults": 20,
            "bound": 8,
            "step": 25,
            "reachable": 60,
            "discard": 25,
        }
    )
    identities: Sequence[Shape | None] = (NODE, NODE, NODE, SLOT, COLOUR, None, None)
    favourites: Sequence[Rule] = ()  # further rules for expressions
    networks: Sequence[str] = ("set", "set", "bag", "fifo")
    writer = Statements
    is_large = False  # is it always instantiated with low thresholds?

    def __init__(self, rng: Random) -> None:
        self.rng = rng
        self.spec = Spec()
        self.expressions = Expressions(rng, self.spec, self.favourites)
        self.statements = self.writer(self.expressions)
        self.chance = self.expressions.chance
        self.top = self.expressions.top
        self.owners = [self.top]
        self.inputs: dict[Owner, list[Name]] = {}  # what its steps read, but do not assign
        self.queries: list[Rule] = []  # for properties
        self.steps: list[Line] = []
        self.observer = Scope(self.top)  # the scope of properties
        self.network = rng.choice(self.networks)
        self.is_temporal = self.chance(10)

    def compose(self) -> Spec:
        self.spec.add(*map(Line, [*PRELUDE.splitlines(), self.rng.choice(QUORUMS)]))
        self._add_item("Node = {Node1, Node2}" if self.chance(5) else "Node = 2")
        if self._has("processes"):
            self._add_processes()
        for owner in self.owners:
            self._add_variables(owner)
        if self._has("messages") and (self.owners != [self.top] or self.chance(40)):
            self._add_network()
        elif self.owners != [self.top] and self.chance(5):
            self.spec.add(Line(f"network {self.network}"))
        for owner in self.owners:
            for _ in range(1 + self.chance(20)):
                self._add_action(owner)
            if owner.name:
                self._add_faults(owner)
        self._add_properties()
        return self.spec

    def _has(self, feature: str) -> bool:
        return self.chance(self.percents[feature])

    def _add_item(self, text: str) -> None:
        self.spec.instance.body.append(Line(text))

    def _add_processes(self) -> None:
        kinds = self.rng.choices(self.identities, k=1 + self.chance(20))
        self.owners = []
        for identity in dict.fromkeys(kinds):
            name = identity[0] if identity else "Server"
            line = Line(f"process {name}" if identity else f"single process {name}", keep=True)
            self.spec.add(line)
            self.owners.append(Owner(line, name, identity))
        if self.chance(15):
            self.top.ghosts.append(self._declare(Scope(self.top), "ghost", self._draw_shape()))

    def _get_scope(self, owner: Owner) -> Scope:
        """That of its steps. Only a global action can use `sent`."""
        queries = [x for x in self.queries if x.template.startswith("sent") and not owner.name]
        return Scope(owner, (*self.inputs[owner], *owner.variables), queries=tuple(queries))

    # Variables

    def _draw_shape(self) -> Shape:
        if self.chance(15):  # for the sums of loops
            return ("map", self.rng.choice([SLOT, SLOT, NODE]), INT)
        return draw_shape(self.rng, self.rng.choice([1, 2, 2]))

    def _add_variables(self, owner: Owner) -> None:
        turns = self.spec.fresh("turns")
        owner.line.body.append(
            Line(f"{'durable' if owner.name else 'var'} {turns}: 0..2 = 0", keep=True)
        )
        self.inputs[owner] = [Name(turns, INT)]
        if owner.identity:
            self.inputs[owner].append(Name("self", owner.identity))
        for _ in range(self.rng.randint(1, 2)):
            keyword = "durable" if owner.name and self.chance(30) else "var"
            owner.variables.append(
                self._declare(self._get_scope(owner), keyword, self._draw_shape())
            )
        if self.chance(15):
            owner.ghosts.append(self._declare(self._get_scope(owner), "ghost", self._draw_shape()))

    def _declare(self, scope: Scope, keyword: str, shape: Shape) -> Name:
        variable = Name(self.spec.fresh("g" if keyword == "ghost" else "v"), shape)
        template = "= `T`"
        if self.chance(10 if scope.owner.identity else 35):
            template = self.rng.choice(["in {`T`, `T`}", "in {`T`, `T`}", "in `set T`"])
        initial = self.expressions.write(template, scope, self.chance(15), T=shape)
        if template != "= `T`" and self.chance(15):
            initial += f" where {self.expressions.draw(BOOL, scope.plus(variable), 1)}"
        text = f"{keyword} {self.expressions.write_fields([variable])} {initial}"
        scope.owner.line.body.append(Line(text))
        return variable

    # Steps

    def _add_step(self, head: str, scope: Scope, *first: Line, turns: int = 1) -> None:
        counter = self.inputs[scope.owner][0].text
        body = [*first, Line(f"require {counter} < {turns}", keep=True)]
        block = Block(scope)
        body += self._draw_body(block)
        if head.startswith("action"):
            body += [self.statements.send(block, x) for x in self.statements.list_sendable(scope)]
        body.append(Line(f"{counter} += 1", keep=True))
        fairness = self.rng.choice(FAIRNESS) if self.is_temporal else ""
        self.steps.append(Line(fairness + head, body))
        scope.owner.line.body.append(self.steps[-1])

    def _draw_body(self, block: Block) -> list[Line]:
        return self.statements.draw_block(block, 1 + self.chance(35))

    def _add_action(self, owner: Owner) -> None:
        name = self.spec.fresh("A")
        shapes = [*SCALAR_KEYS * 2, BOOL, ("option", NODE), ("option", SLOT), ("set", NODE)]
        count = self.chance(40) if owner.identity else self.rng.choice([0, 1, 1, 1, 2])
        parameters = [Name(self.spec.fresh("p"), self.rng.choice(shapes)) for _ in range(count)]
        fields = self.expressions.write_fields(parameters)
        if self.chance(50):
            fields = re.sub(r"set\[.*?\]", "Majority", fields)
        scope = self._get_scope(owner).plus(*parameters)
        turns = 1 + (not owner.identity and self.chance(25))
        self._add_step(f"action {name}({fields})", scope, turns=turns)
        if self.is_temporal and owner.name and name == "A1" and self.chance(50):
            for target in (owner.name, name):
                self._add_item((self.rng.choice(FAIRNESS) or "unfair ") + target)
        pattern = self._draw_pattern([owner.identity, *(x.shape for x in parameters)])
        self._add_query(self.rng.choice(["enabled {}", "enabled({})"]).format(name + pattern), 4)

    def _draw_pattern(self, shapes: list[Shape | None]) -> str:
        holes = [f"`{write_shape(x)}`" if self.chance(70) else "_" for x in shapes if x]
        return f"({', '.join(holes)})" if holes and self.chance(85) else ""

    def _add_query(self, template: str, weight: float, shape: Shape = BOOL) -> None:
        self.queries += parse_rules(f"{weight} {write_shape(shape)} = {template}")

    def _add_network(self) -> None:
        if self.owners == [self.top]:
            self.network = "set"
        self.spec.add(Line(f"network {self.network}" + " capacity 3" * self.chance(20)))
        self._add_query("in_flight", 3, INT)
        self._add_message()
        if self.network != "set" and self._has("faults"):
            subject = self.rng.choice(["", "(M1)"])
            self._add_item(f"fault {self.rng.choice(['loss', 'duplication'])}{subject} <= 1")

    def _draw_fields(self) -> list[Name]:
        return self.expressions.draw_parameters(2)

    def _add_message(self) -> None:
        sender, receiver = self.rng.choices(self.owners, k=2)
        fields = self._draw_fields()
        addressed = bool(receiver.identity) and self.chance(60)
        message = Message(self.spec.fresh("M"), fields, sender, receiver, addressed)
        self.spec.add(Line(f"message {message.name}({self.expressions.write_fields(fields)})"))
        text = f"sent {message.name}{self._draw_pattern([x.shape for x in fields])}"
        has_copies = bool(receiver.identity) and self.network != "set"  # one for each receiver
        if (addressed or has_copies) and self.chance(50):
            text += f" to `{receiver.name}`"
        if sender.identity and self.chance(30):
            text += f" from `{sender.name}`"
        self._add_query(text, 20)
        self._add_query(f"len({text})", 10, INT)
        self._add_query(f"({text}) == `bool`", 4)
        self._add_query(f"forall $x in {text}. `bool`", 4)
        self._add_query(f"len({{$x for $x in `set int` if {text}}}) > `Slot`", 4)
        for field in fields[:1]:
            other = f"for y_ in sent {message.name} if y_.{field.text} != x_.{field.text}"
            self._add_query(f"(exists x_ in {text}. sum(1 {other}) == 0)", 10)
        self._add_sums(text, fields)
        if receiver.name:
            self._add_handler(message)
        self.statements.messages.append(message)

    def _add_sums(self, sent: str, fields: list[Name]) -> None:
        terms = ["1", "`int`", *(f"$x.{x.text}" for x in fields if x.shape in (INT, SLOT))]
        tests = ["`bool`", *(f"$x.{x.text} == `{write_shape(x.shape)}`" for x in fields)]
        where = f" if {self.rng.choice(tests)}" * self.chance(40)
        total = f"sum({self.rng.choice(terms)} for $x in copies({sent}){where})"
        self._add_query(total, 10, INT)
        self._add_query(f"{total} == len({sent})", 15)

    def _add_handler(self, message: Message) -> None:
        head = f"on {message.name}({', '.join(x.text for x in message.fields)})"
        scope = self._get_scope(message.receiver).plus(*message.fields)
        if message.sender.identity and self.chance(40):
            head += " from peer"
            scope = scope.plus(Name("peer", message.sender.identity))
        discards = []
        if self.network == "set" and self._has("discard"):
            discards.append(Line(f"discard {self.expressions.draw(BOOL, scope, 1)}"))
        self._add_step(head, scope, *discards, turns=1 if message.receiver.identity else 2)
        shapes = [message.receiver.identity, *(x.shape for x in message.fields)]
        self._add_query(f"enabled {message.name}{self._draw_pattern(shapes)}", 4)

    def _add_faults(self, owner: Owner) -> None:
        shape = ("set", owner.identity) if owner.identity else BOOL
        self._add_query(f"byzantine({owner.name})", 20 if owner.identity else 5, shape)
        if owner.identity:
            faulty = f"byzantine({owner.name})"
            self._add_query(f"`{owner.name}` not in {faulty}", 4)
            self._add_query(f"`{owner.name}` in {faulty}", 4)
            self._add_query(f"forall $x in {owner.name} - {faulty}. `bool, x: {owner.name}`", 4)
        if not self._has("faults"):
            return
        fields = [x.shape for message in self.statements.messages for x in message.fields]
        can_forge = bool(self.statements.messages) and all(x in SCALAR_KEYS for x in fields)
        kinds = ["crash", "crash", "stop"] + ["byzantine"] * 3 * can_forge
        kind = self.rng.choice(kinds)
        self._add_item(f"fault {kind}({owner.name}) <= 1")
        if kind == "crash" and self.chance(60):
            block = Block(self._get_scope(owner), may_block=False)
            owner.line.body.append(
                Line("on restart", self.statements.draw_block(block, 1) + owner.restart)
            )

    # Properties. sharpening.py makes most of them hold, and adds the exact ones.

    def _add_properties(self) -> None:
        ghosts = [x for owner in dict.fromkeys([self.top, *self.owners]) for x in owner.ghosts]
        hidden = ghosts[:1] if self.chance(40) and not self.is_temporal else []
        for ghost in hidden:
            self._add_item(f"hide {ghost.text}")
        scope = self.observer = self._observe(hidden)
        primed = replace(scope, primes=True)
        draw = self.statements.draw
        lines = [f"terminal: {draw(BOOL, scope, 1) if self.chance(4) else 'true'}"]
        if self._has("reachable"):
            lines.append(
                f"reachable Seen: {self.expressions.draw(BOOL, scope, 2 + self.chance(30))}"
            )
        if self._has("step"):
            lines.append(f"step Change: {self.expressions.draw(BOOL, primed, 2)}")
        if self.is_temporal:
            formula = self.expressions.draw(FORMULA, scope, self.rng.randint(0, 2))
            lines.append(f"liveness Live: {self.rng.choice(['always', 'eventually'])} {formula}")
        if self.chance(2):
            lines.append(f"recoverable Back: {draw(BOOL, scope, 1)}")
        self.spec.properties = [*map(Line, lines)]
        if self._has("bound"):
            self._add_bound(primed if self.chance(30) else scope)

    def _observe(self, hidden: list[Name]) -> Scope:
        """The scope of properties, in which a variable of a process is a map."""
        names = []
        for owner in dict.fromkeys([self.top, *self.owners]):
            own = [*self.inputs.get(owner, [])[:1], *owner.variables, *owner.ghosts]
            for text, shape, _ in (x for x in own if x not in hidden):
                prefix = f"{owner.name}." if owner.name and self.chance(15) else ""
                outside = ("map", owner.identity, shape) if owner.identity else shape
                names.append(Name(prefix + text, outside))
        for name, parameters, shape, scope in self.expressions.definitions:
            if scope.owner.name:
                holes = [f"`{write_shape(x)}`" for x in (scope.owner.identity, *parameters) if x]
                self._add_query(f"{name}({', '.join(holes)})", 15, shape)
                if not holes:
                    self._add_query(f"{scope.owner.name}.{name}", 15, shape)
        return Scope(self.top, tuple(names), queries=tuple(self.queries))

    def _add_bound(self, scope: Scope) -> None:
        """Often one that cuts the steps in which a variable would overflow."""
        queries = tuple(x for x in scope.queries if "enabled" not in x.template)
        condition = self.statements.draw(BOOL, replace(scope, queries=queries), 2)
        text, shape, _ = self.rng.choice(scope.state[1:] or scope.state)
        text += "'" * scope.primes
        quantifiers = ""
        while shape[0] == "map":
            key = self.spec.fresh("k")
            quantifiers += f"forall {key}: {self.expressions.write_type(shape[1])}. "
            text, shape = f"{text}[{key}]", shape[2]
        if shape == INT and self.chance(70):
            condition = f"{quantifiers}{text} in 0..3"
        elif shape[0] in ("set", "seq", "bag") and self.chance(70):
            condition = f"{quantifiers}len({text}) <= 2"
        self.spec.bounds.append(Line(condition))
