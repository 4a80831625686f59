"""Draws blocks of statements: nested branches, loops and calls, and assignments at any depth."""

from __future__ import annotations

from dataclasses import dataclass, field, replace
from typing import NamedTuple

from fuzz.composed.expressions import Expressions, Name, Owner, Scope
from fuzz.composed.shapes import BOOL, INT, SCALAR_KEYS, SLOT, Shape, draw_shape
from fuzz.tree import Line, together


class Message(NamedTuple):
    name: str
    fields: list[Name]
    sender: Owner
    receiver: Owner
    addressed: bool


@dataclass
class Block:
    """What is known at a place in a step."""

    scope: Scope
    assigned: set[Name] = field(default_factory=set)  # these must be read before the next `:=`
    nesting: int = 2  # how much deeper blocks may go
    may_block: bool = True
    loops: int = 0  # around it

    def nest(self, scope: Scope | None = None) -> Block:
        return replace(self, scope=scope or self.scope, nesting=self.nesting - 1)


class Statements:
    def __init__(self, expressions: Expressions) -> None:
        self.expressions = expressions
        self.rng = expressions.rng
        self.chance = expressions.chance
        self.fresh = expressions.spec.fresh
        self.loop_weight = 4
        self.messages: list[Message] = []

    def draw(self, shape: Shape, scope: Scope, most: int = 3) -> str:
        return self.expressions.draw(shape, scope, min(most, self.rng.choice([0, 1, 2, 2, 2, 3])))

    def draw_block(self, block: Block, length: int) -> list[Line]:
        may_nest = block.nesting > 0
        weights = {
            self._assign: 10,
            self._let: 1.5,
            self._choose: block.may_block,
            self._require: block.may_block,
            self._branch: 2 * may_nest,
            self._loop: self.loop_weight * may_nest,
            self._call: may_nest,
            self.send: 2 * bool(self.list_sendable(block.scope)),
        }
        lines = []
        while length > 0:
            (write,) = self.rng.choices(list(weights), list(weights.values()))
            lines.append(write(block))
            length -= write not in (self._let, self._choose, self._require)
        return lines

    def _draw_target(self, scope: Scope) -> tuple[Name, Scope]:
        """A variable, and the scope of its new value. Only that of a ghost may read ghosts."""
        ghosts = list(dict.fromkeys([*scope.owner.ghosts, *self.expressions.top.ghosts]))
        variable = self.rng.choice([*scope.owner.variables, *ghosts])
        return variable, scope.plus(variable) if variable in ghosts else scope

    def _descend(self, place: Name, scope: Scope, percent: int) -> Name:
        """A part of a variable. percent: the chance to go one level deeper."""
        text, shape, _ = place
        if not self.chance(percent):
            return place
        numbers = [x.text for x in scope.bound if x.shape in (INT, SLOT)]
        match shape:
            case ("map", ("Slot",), item) if numbers and self.chance(50):  # it may be no key
                offset = self.rng.choice(["", " + 1", " - 1"])
                place = Name(f"{text}[{numbers[-1]}{offset}]", item)
            case ("map", key, item):
                place = Name(f"{text}[{self.draw(key, scope, self.chance(50))}]", item)
            case ("seq", item) if self.expressions.partial and self.chance(40):
                place = Name(f"{text}[{self.draw(SLOT, scope, 0)}]", item)
            case ("record", item):
                place = Name(f"{text}.item", item)
            case _:
                return place
        return self._descend(place, scope, percent)

    def _assign(self, block: Block) -> Line:
        variable, scope = self._draw_target(block.scope)
        place, shape, _ = self._descend(variable, scope, 50)
        value = self.draw(shape, scope)
        is_repeated = variable in block.assigned
        block.assigned.add(variable)
        if shape[0] in ("int", "set") and (is_repeated or self.chance(30)):
            return Line(f"{place} {self.rng.choice(['+=', '+=', '-='])} {value}")
        if is_repeated:
            value = f"{value} if {self.draw(BOOL, scope, 0)} else {place}"
        return Line(f"{place} := {value}")

    def _bind(self, block: Block, template: str) -> Line:
        """A statement whose template binds NAME to a value of the shape T."""
        shapes = [draw_shape(self.rng, 1), *(x.shape for x in block.scope.owner.variables)]
        name = Name(self.fresh("l"), self.rng.choice(shapes), exact=False)
        template = template.replace("NAME", name.text)
        text = self.expressions.write(template, block.scope, self.rng.randrange(3), T=name.shape)
        block.scope = block.scope.plus(name)
        return Line(text)

    def assign_tested(self, block: Block, place: Name) -> Line:
        """Tests the options on the way to a part of a variable, and assigns that part."""
        text, shape, _ = place
        match shape:
            case ("option", item):
                body = [self.assign_tested(block, Name(text, item))]
                if self.list_sendable(block.scope) and self.chance(50):
                    body.insert(0, self.send(block))
                return self._guard(block, place, body)
            case ("record", item):
                return self.assign_tested(block, Name(f"{text}.item", item))
            case ("map" | "seq" as kind, *_, item):
                key = self.draw(shape[1] if kind == "map" else SLOT, block.scope, 0)
                return self.assign_tested(block, Name(f"{text}[{key}]", item))
        if shape[0] in ("int", "set") and self.chance(30):
            scope = Scope(block.scope.owner, bound=block.scope.bound)
            return self._accumulate(place, Block(scope), self.rng.choice(["+=", "-="]))
        sign = self.rng.choice([":=", "+=", "-="]) if shape[0] in ("int", "set") else ":="
        return Line(f"{text} {sign} {self.draw(shape, block.scope.plus(place), 2)}")

    def _guard(self, block: Block, option: Name, body: list[Line]) -> Line:
        """Runs the body where the option is known not to be `none`."""
        test = self.write_test(option)
        skip = [Line("pass")]
        match self.rng.choice(["if", "elif", "else", "default", *["require"] * block.may_block]):
            case "require":
                return together(Line(f"require {test}"), *body)
            case "elif":
                other = self.draw(BOOL, block.scope, 0)
                return together(Line(f"if {other}", skip), Line(f"elif {test}", body))
            case "else":
                return together(Line(f"if not {test}", skip), Line("else", body))
            case "default":
                default = Line(f"{option.text} := {self.draw(option.shape[1], block.scope, 0)}")
                return together(Line(f"if not {test}", [default]), *body)
        return Line(f"if {test}", body)

    def write_test(self, option: Name) -> str:
        """A condition that the option is not `none`."""
        form = self.rng.choice(["({} != none)", "(none != {})", "(not ({} == none))"])
        if self.chance(80):
            return form.format(option.text)
        name = self.fresh("d")
        parameter = self.expressions.write_fields([Name("given", option.shape)])
        self.expressions.spec.add(Line(f"def {name}({parameter}) = {form.format('given')}"))
        return f"{name}({option.text})"

    def _let(self, block: Block) -> Line:
        return self._bind(block, "let NAME = `T`")

    def _choose(self, block: Block) -> Line:
        line = self._bind(block, f"choose NAME in `{self.rng.choice(['set', 'set', 'seq'])} T`")
        if self.chance(30):
            line.text += f" where {self.draw(BOOL, block.scope, 1)}"
        return line

    def _require(self, block: Block) -> Line:
        return Line(f"require {self.draw(BOOL, block.scope)}")

    def _draw_heads(self, scope: Scope) -> list[str]:
        heads = [f"if {self.draw(BOOL, scope, 2)}"]
        if self.chance(15):
            heads.append(f"elif {self.draw(BOOL, scope, 1)}")
        return heads + ["else"] * self.chance(35)

    def _branch(self, block: Block) -> Line:
        heads = self._draw_heads(block.scope)
        return together(*(Line(head, self.draw_block(block.nest(), 1)) for head in heads))

    def _call(self, block: Block) -> Line:
        name = self.fresh("run")
        parameters = self.expressions.draw_parameters(2)
        body = self.draw_block(block.nest(replace(block.scope, bound=tuple(parameters))), 1)
        head = f"def {name}({self.expressions.write_fields(parameters)})"
        block.scope.owner.line.body.append(Line(head, body))
        return Line(f"{name}({', '.join(self.draw(x.shape, block.scope, 1) for x in parameters)})")

    def list_sendable(self, scope: Scope) -> list[Message]:
        return [message for message in self.messages if message.sender is scope.owner]

    def send(self, block: Block, message: Message | None = None) -> Line:
        message = message or self.rng.choice(self.list_sendable(block.scope))
        arguments = ", ".join(self.draw(x.shape, block.scope, 1) for x in message.fields)
        text = f"send {message.name}({arguments})"
        if message.addressed:
            text += f" to {self.draw(message.receiver.identity, block.scope, self.chance(30))}"
        return Line(text)

    # Loops. No iteration reads what another one writes.

    def _loop(self, block: Block) -> Line:
        candidates = [self._draw_target(block.scope)[0] for _ in range(3)]
        for variable in candidates:
            scope = block.scope.without(variable)
            indexed = ("map", "seq") if variable in scope.owner.variables else ("map",)
            if variable.shape[0] in indexed and self.chance(25):
                block.assigned.add(variable)
                return self._write_entries(variable, scope)
            if _get_innermost(variable.shape)[0] in ("int", "set"):
                block.assigned.add(variable)
                return self._accumulate(variable, Block(scope), self.rng.choice(["+=", "+=", "-="]))
        return self._assign(block)

    def _write_entries(self, place: Name, scope: Scope) -> Line:
        """A loop in which each iteration has an entry of its own."""
        is_map = place.shape[0] == "map"
        key = Name(self.fresh("e"), place.shape[1] if is_map else INT, exact=False)
        domain = self.draw(("set", key.shape), scope, 1) if is_map else f"indices({place.text})"
        entry = Name(f"{place.text}[{key.text}]", place.shape[-1])
        scope = scope.plus(key)
        if entry.shape[0] == "map" and self.chance(60):
            body = self._write_entries(entry, scope)
        else:
            body = Line(f"{entry.text} := {self.draw(entry.shape, scope.plus(entry), 2)}")
        if self.chance(30):
            body = Line(f"if {self.draw(BOOL, scope, 1)}", [body])
        return Line(f"for {key.text} in {domain}", [body])

    def _accumulate(self, variable: Name, block: Block, sign: str) -> Line:
        """A loop that adds to numbers or sets. sign: the only one that it uses for sets."""
        element = Name(
            self.fresh("e"), self.rng.choice([*[INT, SLOT] * 3, *SCALAR_KEYS]), exact=False
        )
        domain = self.draw(("set", element.shape), block.scope, self.chance(50))
        inside = replace(block.nest(block.scope.plus(element)), loops=block.loops + 1)
        return Line(f"for {element.text} in {domain}", self._draw_updates(variable, inside, sign))

    def _draw_updates(self, variable: Name, block: Block, sign: str) -> list[Line]:
        lines = [self._let(block)] if self.chance(15) else []
        if block.nesting >= 0 and self.chance(15):
            return [*lines, self._accumulate(variable, block, sign)]
        if block.nesting >= 0 and self.chance(30):
            heads = self._draw_heads(block.scope)
            arms = [Line(head, self._draw_updates(variable, block.nest(), sign)) for head in heads]
            return [*lines, together(*arms)]
        is_nested = block.loops > 1
        for _ in range(1 + self.chance(25)):
            place, shape, _ = self._descend(variable, block.scope, 100)
            value = self.draw(shape, block.scope, self.chance(60))
            if shape != INT:
                lines.append(Line(f"{place} {sign} {value}"))
            elif is_nested:  # then a sum must go one way
                lines.append(Line(f"{place} {sign} abs({value})"))
            else:
                if self.chance(50):
                    value = f"{value} if {self.draw(BOOL, block.scope, 0)} else -1"
                lines.append(Line(f"{place} {self.rng.choice(['+=', '-='])} {value}"))
        if self.list_sendable(block.scope) and self.chance(20):
            lines.append(self.send(block))
        return lines


def _get_innermost(shape: Shape) -> Shape:
    return _get_innermost(shape[-1]) if shape[0] in ("map", "record") else shape
