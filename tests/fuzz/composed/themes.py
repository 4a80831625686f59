"""Composers that draw much of one feature, since parts of the front end need several rare choices."""

from __future__ import annotations

from dataclasses import replace
from random import Random

from fuzz.composed.expressions import Name, Owner, Scope
from fuzz.composed.rules import parse_rules
from fuzz.composed.shapes import BOOL, INT, NODE, SCALAR_KEYS, SLOT, Shape
from fuzz.composed.specs import Composer
from fuzz.composed.statements import Block
from fuzz.tree import Line, Spec, together


def draw_theme(rng: Random) -> type[Composer]:
    return rng.choice([Composer, rng.choice([Loops, Loops, *Composer.__subclasses__()])])


class Loops(Composer):
    """Sums in loops, with terms whose sign the checker must find."""

    favourites = parse_rules("""
        4 int = 1 if `bool` else -1
        9 Slot = `Slot` + `Slot`
    """)

    def compose(self) -> Spec:
        self.statements.loop_weight = 60
        return super().compose()

    def _draw_shape(self) -> Shape:
        counters = ("map", SLOT, INT)
        return self.rng.choice(
            [INT, INT, counters, counters, ("map", NODE, counters), ("record", INT)]
        )

    def _add_action(self, owner: Owner) -> None:
        super()._add_action(owner)
        counters = [x.text for x in owner.variables if x.shape == INT]
        if counters and self.chance(30):  # its domain reads what it changes
            scope = Scope(owner, tuple(self.inputs[owner]), (Name("i", INT),))
            update = Line(f"{counters[0]} += {self.expressions.draw(INT, scope, 1)}")
            self.steps[-1].body.append(Line(f"for i in range({counters[0]} % 3)", [update]))


class Quorums(Composer):
    """The uses of quorums and subsets that are not enumerated in a large instance."""

    is_large = True
    favourites = parse_rules("""
        40 bool = exists $x: Majority. `test, x: quorum`
        40 bool = forall $x: Majority. `test, x: quorum`
        9 bool = `set Node` in Majority
        9 bool = exists $x in subsets(`set S`). len($x) == `Slot` and `bool, x: set S`
        9 bool = forall $x: set[`@S`]. len($x) >= `int` implies `bool, x: set S`
        9 int = len({$x for $x in subsets(`set S`) if len($x) > `int`})
    """)

    def _draw_body(self, block: Block) -> list[Line]:
        if self.chance(50):
            return [
                Line(f"require {self.expressions.draw(BOOL, block.scope, 3)}"),
                *super()._draw_body(block),
            ]
        name = self.spec.fresh("q")
        test = self.expressions.write("`test`", block.scope.plus(Name(name, ("quorum",))), 1)
        block.scope = block.scope.plus(Name(name, ("set", NODE)))
        return [Line(f"choose {name} in Majority where {test}"), *super()._draw_body(block)]


class Overflows(Composer):
    """Values that do not fit their variables, and bounds that cut such steps."""

    percents = Composer.percents | {"bound": 100, "step": 60}
    favourites = parse_rules("20 int = `int` + 3")

    def compose(self) -> Spec:
        self.expressions.ranges = ["0..3"]
        return super().compose()

    def _draw_shape(self) -> Shape:
        return self.rng.choice(
            [INT, INT, INT, ("map", SLOT, INT), ("seq", INT), ("set", INT), ("record", INT)]
        )

    def _draw_body(self, block: Block) -> list[Line]:
        first = block.scope.owner.variables[0]
        if first.shape != INT or self.chance(60):
            return self.statements.draw_block(block, 2)
        block.assigned.add(first)
        guard = Line(f"require {first.text} < {self.rng.randint(2, 3)}")
        return [guard, Line(f"{first.text} += 2"), *super()._draw_body(block)]


class Collections(Composer):
    """The rarer operators on variables that are collections, also under primes."""

    percents = Composer.percents | {"processes": 10, "step": 100}
    favourites = parse_rules("""
        9 bool = count(`!bag T`, `T`) % 2 == `int`
        9 bool = starts_with(`seq T`, `seq T`)
        6 bool = `set T` subset `set T` & `set T`
        6 bool = `set S` in `set set S` - `set set S`
        6 bool = `seq T`[:`int`] != `seq T`
        9 int = count(`!bag T`, `T`)
        9 bag T = remove(remove(add(`!bag T`, `T`), $2), `T`)
    """)

    def _draw_shape(self) -> Shape:
        return (self.rng.choice(["bag", "seq", "set", "option"]), INT)


class Enabled(Composer):
    """`enabled` of steps whose conditions follow their effects."""

    percents = Composer.percents | {"processes": 50, "messages": 70, "reachable": 0}

    def _draw_body(self, block: Block) -> list[Line]:
        return [
            *super()._draw_body(block),
            Line(f"require {self.statements.draw(BOOL, block.scope, 1)}"),
        ]

    def _add_properties(self) -> None:
        super()._add_properties()
        query = self.rng.choice([x for x in self.queries if x.template.startswith("enabled")])
        self.spec.properties.append(
            Line(f"reachable Seen: {self.expressions.write(query.template, self.observer)}")
        )


class Networks(Composer):
    """Several types of messages, faults, and properties of the network."""

    percents = Composer.percents | {"processes": 100, "messages": 100, "faults": 50, "bound": 30}

    def _draw_shape(self) -> Shape:
        return self.rng.choice([INT, BOOL])

    def _draw_fields(self) -> list[Name]:
        return [Name(self.spec.fresh("p"), self.rng.choice(SCALAR_KEYS))] * self.chance(50)

    def _draw_body(self, block: Block) -> list[Line]:
        return self.statements.draw_block(replace(block, nesting=0, may_block=False), 1)

    def _add_message(self) -> None:
        super()._add_message()
        if self.chance(50):
            super()._add_message()
        elif self.chance(30):
            self._add_handler(self.statements.messages[0])


class Broadcasts(Composer):
    """Global actions that test the network in a loop that sends."""

    percents = Composer.percents | {"processes": 0, "messages": 100}

    def compose(self) -> Spec:
        self.spec.add(Line("message Note(slot: Slot)"), Line("def noted(s: Slot) = sent Note(s)"))
        return super().compose()

    def _draw_body(self, block: Block) -> list[Line]:
        slot = Name(self.spec.fresh("e"), SLOT)
        tests = [Name(f"(sent Note({slot.text}))", BOOL), Name(f"noted({slot.text})", BOOL)]
        condition = self.statements.draw(BOOL, block.scope.plus(slot, *tests), 2)
        branch = Line(f"if not {condition}", [Line(f"send Note({slot.text})")])
        return [Line(f"for {slot.text} in Slot", [branch]), *super()._draw_body(block)]


class Peers(Composer):
    """Definitions of a process that global definitions call for other identities."""

    percents = Composer.percents | {"processes": 100}
    identities = (NODE,)

    def _add_action(self, owner: Owner) -> None:
        write = self.expressions.write
        own, outer = self.spec.fresh("d"), self.spec.fresh("d")
        shape = owner.variables[0].shape
        first, second = (Name(self.spec.fresh("p"), NODE) for _ in range(2))
        inside = Scope(owner, (), (Name("self", NODE), first))
        body = write(f"`T` if {first.text} == self else `T`", inside, T=shape)
        owner.line.body.append(Line(f"def {own}({first.text}: Node) = {body}"))
        body = f"{own}({first.text}, {second.text})"
        if self.chance(60):
            body += f" if hops == 0 else {outer}(`Node`, `Node`, hops - 1)"
        head = f"def {outer}({first.text}: Node, {second.text}: Node, hops: Slot): `@T`"
        self.spec.add(
            Line(write(f"{head} = {body}", Scope(self.top, (), (first, second)), T=shape))
        )
        self.call = f"{outer}(`Node`, `Node`, `Slot`)"
        super()._add_action(owner)

    call = ""

    def _draw_body(self, block: Block) -> list[Line]:
        if not self.call:
            return super()._draw_body(block)
        value = self.expressions.write(
            self.call, replace(block.scope, state=(*block.scope.state, Name("root", NODE)))
        )
        return [Line(f"{block.scope.owner.variables[0].text} := {value}")]


class Supervisor(Composer):
    """A global action that reads and assigns the variables of processes."""

    percents = Composer.percents | {"processes": 100, "messages": 0}

    def _add_properties(self) -> None:
        self._add_variables(self.top)
        ghosts = [x for owner in (self.top, *self.owners) for x in owner.ghosts]
        own = self.top.variables
        self.top.variables = [x for x in self._observe(ghosts).state if "turns" not in x.text]
        self._add_action(self.top)
        self.top.variables = own
        super()._add_properties()


class Switches(Composer):
    """Parameters that disable actions and premises, and long chains of one operator."""

    favourites = parse_rules(f"""
        30 bool = fast and `bool`
        9 bool = hue == `Colour`
        9 int = level
        2 int = `Slot`{" + 0" * 15} + `int`{" + 0" * 15}
        9 map Slot T = {{$x: `T, x: Slot` for $x in range(1 + 1)}}
        4 int = sum(values({{$x: `int, x: int` for $x in range(top + 1)}}))
    """)

    def _draw_body(self, block: Block) -> list[Line]:
        return [Line("require fast")] * self.chance(40) + super()._draw_body(block)

    def _add_properties(self) -> None:
        self.spec.add(Line("param hue: Colour = red"), Line("param level: 0..2 = 1"))
        self._add_item(
            self.rng.choice(["hue = green", "level = 2", "level = len(Node)", "fast = true"])
        )
        super()._add_properties()
        premise = self.statements.draw(BOOL, self.observer)
        self.spec.properties.append(
            Line(
                f"invariant Guarded: {premise} implies {self.statements.draw(BOOL, self.observer, 1)}"
            )
        )


class Steps(Composer):
    """Control flow with any conditions, and program counters that are read and assigned."""

    percents = Composer.percents | {"processes": 60, "messages": 0, "faults": 70}
    identities = (None, None, NODE)

    def _draw_shape(self) -> Shape:
        return self.rng.choice([INT, BOOL])

    def _add_action(self, owner: Owner) -> None:
        scope = self._get_scope(owner)
        counter = self.spec.fresh("at")
        first = self._draw_step(scope)
        label = first.text.split()[1]
        stages = [first, *self._draw_stages(scope, 2, [])]
        if self.chance(50):
            stages[0] = Line(f"if {self.statements.draw(BOOL, scope, 1)}", [first])
        jump = self.expressions.write(f"{label} if `bool` else Done", scope)
        if not owner.name and self.chance(40):
            first.body.append(
                Line(f"{counter}[{self.rng.choice(['1 - me', '1 - me', '0'])}] := {jump}")
            )
            owner.line.body.append(Line(f"steps {counter}(me: Slot)", stages))
            return
        owner.line.body.append(Line(f"steps {counter}", stages))
        place = f"{counter}[`Node`]" if owner.identity else counter
        self._add_query(f"{place} in {{Done, {label}}}", 40)
        reset = Line(f"{counter} := {jump}")
        owner.restart = self.rng.choice(
            [[], [reset], [Line(self.expressions.write("if `bool`", scope), [reset])]]
        )

    def _draw_step(self, scope: Scope) -> Line:
        variable = self.rng.choice(scope.owner.variables)
        value = self.statements.draw(SLOT if variable.shape == INT else BOOL, scope, 1)
        return Line(f"action {self.spec.fresh('A')}", [Line(f"{variable.text} := {value}")])

    def _draw_stages(self, scope: Scope, depth: int, jumps: list[str]) -> list[Line]:
        condition = self.statements.draw(BOOL, scope, 1)
        match self.rng.choice(["if", "while", "either"] * depth + ["await", "pass", *jumps]):
            case "if":
                return [Line(f"if {condition}", self._draw_stages(scope, depth - 1, jumps))]
            case "while":
                rest = self._draw_stages(scope, depth - 1, ["break", "continue"])
                condition = condition.replace("true", "(not false)")  # or there is no `Done`
                return [Line(f"while {condition}", [self._draw_step(scope), *rest])]
            case "either":
                second = [self._draw_step(scope), *self._draw_stages(scope, depth - 1, jumps)]
                return [together(Line("either", [self._draw_step(scope)]), Line("or", second))]
            case "await":
                return [Line(f"await {condition}")]
            case word:
                return [Line(word)]
