"""Adds what is written as in Python to the specs of other themes: ordered loops, jumps and so on."""

from __future__ import annotations

from dataclasses import replace

from fuzz.composed.expressions import Expressions, Name
from fuzz.composed.rules import parse_rules
from fuzz.composed.shapes import BOOL, INT, SLOT, draw_shape
from fuzz.composed.specs import Composer
from fuzz.composed.statements import Block, Message, Statements
from fuzz.tree import Line

EVERY = 5  # one seed in so many has these
RULES = parse_rules("""
    6 bool = all(`bool, x: T` for $x in `seq T`)
    6 bool = any(`bool, x: T` for $x in `set T` if `bool, x: T`)
    4 bool = any(`bool, x: int, y: T` for $x in range(`int` % 3) for $y in `seq T`)
    4 bool = all(2 // (1 - $x) > `int` for $x in [`Slot`, `Slot`])
    2 bool = any(`seq bool`)
    2 bool = all(`set bool`)
    1 T = ([`T`] + `seq T`)[-1]
    .3 T = `seq T`[-2]
    .5 T = `pair U T`[-1]
    1 T = let $x, $y = `pair U V`. `T, x: U, y: V`
    3 seq T = `seq T`[:-1]
    3 seq T = `seq T`[-2:]
    3 seq T = `seq T`[`Slot`:-1]
    3 seq T = `seq T`[-1:`Slot` + 1]
    3 seq T = `seq T`[`Slot`:3]
    1 seq T = ([`T`] + `seq T`) with [-1] = `T`
    2 seq int = reversed(range(`int` % 3))
""")
# The heads of loops, with the shapes of their names A and B.
HEADS = {
    "A in `!seq T`": "T",
    "A in [`T`] + `!seq T`": "T",
    "A in reversed(`!seq T`)": "T",
    "A in sorted(`!set int`)": "N",
    "A in range(`int` % 4)": "N",
    "A in range(`int` % 2 - 1, 2)": "N",
    "A in reversed(`Slot`..2)": "N",
    "A in reversed(range(`Slot`, 2))": "N",
    "A in Slot": "N",
    "A, B in enumerate([`T`] + `!seq T`)": "NT",
    "(A, B) in zip(`!seq T`, range(1, 3))": "TN",
    "_, (A, B) in enumerate(reversed(zip([0, 1], `!seq T`)))": "NT",
}


def is_pythonic(seed: int) -> bool:
    return seed % EVERY == 0


def add_python(theme: type[Composer]) -> type[Composer]:
    favourites = [*theme.favourites, *RULES]
    return type(theme.__name__, (theme,), {"favourites": favourites, "writer": PythonStatements})


class PythonStatements(Statements):
    def __init__(self, expressions: Expressions) -> None:
        super().__init__(expressions)
        self.jumps = ["return"]  # those that are allowed here
        self.is_in_loop = False

    def draw_block(self, block: Block, length: int) -> list[Line]:
        lines = []
        for _ in range(length):
            if self.chance(20):
                lines.append(self._unpack(block))
            if self.chance(40 if self.is_in_loop else 20):
                lines.append(self._jump(block))
            if block.nesting > 0 and self.chance(20 if self.is_in_loop else 50):
                lines.append(self._ordered_loop(block))
            if self.chance(15):
                lines.append(self._assign_two(block))
            lines += super().draw_block(block, 1)
        return lines

    def _ordered_loop(self, block: Block) -> Line:
        item = self.rng.choice([INT, SLOT, draw_shape(self.rng, 1)])
        head, kinds = self.rng.choice(list(HEADS.items()))
        names = [Name(self.fresh("e"), item if x == "T" else INT, exact=False) for x in kinds]
        for letter, name in zip("AB", names):
            head = head.replace(letter, name.text)
        head = self.expressions.write(f"for {head}", block.scope, self.chance(30), T=item)
        outer = self.jumps, self.is_in_loop
        self.jumps, self.is_in_loop = ["return", "break", "break", "continue"], True
        inside = block.nest(block.scope.plus(*names))
        body = [self._record(inside, names[-1]) for _ in range(self.chance(40))]
        body += self.draw_block(inside, 1)
        body += [self._record(inside, names[-1]) for _ in range(self.chance(40))]
        self.jumps, self.is_in_loop = outer
        return Line(head, body)

    def _record(self, block: Block, element: Name) -> Line:
        """A statement whose result shows the order of the rounds, if a variable allows that."""
        for variable in block.scope.owner.variables:
            block.assigned.add(variable)
            if variable.shape == ("seq", element.shape):
                return Line(f"{variable.text} := ({variable.text} + [{element.text}])[-2:]")
            if variable.shape == INT and element.shape in (INT, SLOT):
                return Line(f"{variable.text} := (2 * {variable.text} + {element.text}) % 4")
        return self.send(block) if self.list_sendable(block.scope) else self._assign(block)

    def _jump(self, block: Block) -> Line:
        """A jump in one `if`, or in two, so that both branches of the outer one may go on."""
        line = Line(self.rng.choice(self.jumps))
        for _ in range(1 + self.chance(40)):
            body = [self._assign(block) for _ in range(self.chance(30))] + [line]
            line = Line(f"if {self.draw(BOOL, block.scope, 1)}", body)
        return line

    def _unpack(self, block: Block) -> Line:
        a, b = (Name(self.fresh("l"), draw_shape(self.rng, 1), exact=False) for _ in range(2))
        template = f"let {a.text}, {b.text} = {self.rng.choice(['`T`, `U`', '`pair T U`'])}"
        text = self.expressions.write(template, block.scope, 1, T=a.shape, U=b.shape)
        block.scope = block.scope.plus(a, b)
        return Line(text)

    def _assign_two(self, block: Block) -> Line:
        targets = dict(self._draw_target(block.scope) for _ in range(3))
        if len(targets) < 2 or not block.assigned.isdisjoint(targets):
            return self._assign(block)
        block.assigned.update(targets)
        places = {self._descend(x, scope, 30): scope for x, scope in targets.items()}
        values = [self.draw(x.shape, scope, 1) for x, scope in places.items()]
        return Line(f"{', '.join(x.text for x in places)} := {', '.join(values)}")

    def _descend(self, place: Name, scope, percent: int) -> Name:
        if place.shape[0] == "seq" and percent < 100 and self.chance(15):
            return Name(f"{place.text}[-1]", place.shape[1])
        return super()._descend(place, scope, percent)

    def _choose(self, block: Block) -> Line:
        return self._require(block) if self.is_in_loop else super()._choose(block)

    def _call(self, block: Block) -> Line:
        outer, self.jumps = self.jumps, ["return"]
        line = super()._call(block)
        self.jumps = outer
        return line

    def send(self, block: Block, message: Message | None = None) -> Line:
        message = message or self.rng.choice(self.list_sendable(block.scope))
        receiver = message.receiver
        if not (receiver.name and self.chance(50)) or (receiver.identity and not message.addressed):
            return super().send(block, message)
        line = super().send(block, message._replace(addressed=False))
        if receiver.identity:
            to = self.draw(("set", receiver.identity), replace(block.scope, exact=True), 1)
        else:
            to = "self" if receiver is block.scope.owner else receiver.name
        return Line(f"{line.text} to {to}")
