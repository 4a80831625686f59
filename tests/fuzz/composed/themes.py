"""Composers that draw much of one feature, since parts of the front end need several rare choices."""

from __future__ import annotations

from dataclasses import replace
from functools import partial
from random import Random

from fuzz.composed.expressions import Name, Owner, Scope
from fuzz.composed.rules import COMMON, parse_rules
from fuzz.composed.shapes import BOOL, INT, NODE, SCALAR_KEYS, SLOT, Shape
from fuzz.composed.specs import LEMMAS, Composer
from fuzz.composed.statements import Block, Message
from fuzz.tree import Line, Spec, together


def draw_theme(rng: Random) -> type[Composer]:
    weights = dict.fromkeys(Composer.__subclasses__(), 1)
    weights |= {Composer: 9, Nestings: 5, Loops: 4, Peers: 1.5, Networks: 2, Options: 2}
    weights |= {WholeSteps: 3, Growth: 2}
    return rng.choices(list(weights), list(weights.values()))[0]


class Loops(Composer):
    """Sums in loops, with terms whose sign the checker must find."""

    favourites = parse_rules("""
        4 int = 1 if `bool` else -1
        9 Slot = `Slot` + `Slot`
        4 int = len(Node) * `int`
        9 set int = indices(`seq int`)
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
        5 bool = `set int` in Slots
        5 bool = exists $x in groups(). `bool, x: set Node`
        9 bool = exists $x in subsets(`set S`). len($x) == `Slot` and `bool, x: set S`
        9 bool = forall $x: set[`@S`]. len($x) >= `int` implies `bool, x: set S`
        9 int = len({$x for $x in subsets(`set S`) if len($x) > `int`})
    """)

    def compose(self) -> Spec:
        self.spec.add(Line("quorum Slots of Slot"), Line("def groups() = subsets(Node)"))
        return super().compose()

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
        if first.shape == ("map", SLOT, INT) and self.chance(60):
            return [Line(self.expressions.write(f"{first.text}[`Slot`] += 3", block.scope))]
        if first.shape != INT or self.chance(60):
            return self.statements.draw_block(block, 2)
        block.assigned.add(first)
        if self.chance(50):
            return self._draw_early_stop(block.scope)
        guard = Line(f"require {first.text} < {self.rng.randint(2, 3)}")
        return [guard, Line(f"{first.text} += 2"), *super()._draw_body(block)]

    def _draw_early_stop(self, scope: Scope) -> list[Line]:
        """An overflow, and a loop or branch that may or may not stop the step."""
        first, last = scope.owner.variables[0], scope.owner.variables[-1]
        rise = f"{first.text} += 4"
        if last != first and last.shape == INT:
            return [Line(rise), Line("for i_ in Slot", [Line(f"{last.text} += i_")])]
        test = self.expressions.write("if `bool`", scope)
        return [Line(test, [Line(f"{first.text} += 1"), Line(rise)]), Line("else", [Line(rise)])]

    def _add_properties(self) -> None:
        super()._add_properties()
        # An error that may be due to an overflow, or only happen in the same step.
        for text, shape, _ in self.observer.state[1:]:
            if shape == INT and self.chance(50):
                self._add_partial_property(f"{text} in 0..3", "", f"{text}'")
            elif shape[0] == "map" and shape[2] == INT and self.chance(80):
                each = f"forall k_: {shape[1][0]}. "
                bound = f"values({text}) subset 0..3"
                self._add_partial_property(bound, each, f"{text}'[k_]")

    def _add_partial_property(self, bound: str, quantifier: str, value: str) -> None:
        """Adds a bound, and a step property that can fail only beyond it."""
        self.spec.bounds.append(Line(bound))
        index = self.rng.choice([value, f"{value} % 4", f"3 // ({value} + 1)", "`int`"])
        line = f"step {self.spec.fresh('Defined')}: {quantifier}({bound})' or [true][{index}]"
        self.spec.properties.append(Line(self.expressions.write(line, self.observer)))


class WholeSteps(Composer):
    """Steps that go on after an overflow: they undo it, pass it on, or change the bound."""

    percents = Composer.percents | {"bound": 0, "step": 30}
    identities = (None, NODE, SLOT)

    def compose(self) -> Spec:
        self.expressions.ranges = ["0..3"]
        self.spec.add(Line("def is_high(level: 0..3) = level > 3"))
        return super().compose()

    def _draw_shape(self) -> Shape:
        return self.rng.choice([INT, INT, INT, ("map", SLOT, INT), ("record", INT)])

    def _draw_number(self, variable: Name, key: str = "") -> str:
        text, shape, _ = variable
        while shape[0] == "map":
            text += f"[{'n_' if shape[1] == NODE else key or self.rng.choice('01')}]"
            shape = shape[2]
        return f"{text}.item" if shape[0] == "record" else text

    def _draw_body(self, block: Block) -> list[Line]:
        variables = block.scope.owner.variables
        x = self._draw_number(variables[0])
        lines = [Line(f"{x} += {self.rng.choice([1, 2, 3, 4, 4])}")]
        for _ in range(self.rng.choice([0, 1, 1, 2, 3])):
            y = self._draw_number(self.rng.choice(variables))
            cell = self._draw_number(self.rng.choice(variables), "i_")
            name = self.spec.fresh("l")
            forms = [
                Line(f"{y} := {x}"),
                Line(f"{y} += 1"),
                Line(f"{x} := {x} % 4"),
                Line(f"{y} := Req({x} // 2).slot"),
                Line(f"{y} := [0, 1, 2, 3, 0][{x}]"),
                Line(f"if is_high({x})", [Line(f"{y} := {x} % 2")]),
                together(Line(f"let {name} = Req({x} // 2)"), Line(f"{y} := {name}.slot")),
                Line(f"require {x} != {self.rng.randint(3, 5)}"),
                Line("for i_ in Slot", [Line(f"{cell} += 2")]),
                together(Line(f"choose {name} in {x}..4"), Line(f"{y} := {name}")),
                together(Line(f"choose {name} in Slot where {name} + 2 >= {x}"), Line(f"{y} += 1")),
                Line(f"require exists t_: Slot. t_ + 2 >= {x}"),
                Line(f"if forall t_: Slot. t_ + 2 < {x}", [Line(f"{y} += 1")]),
            ]
            lines += [Line(f"let {name}_ = {y}"), self.rng.choice(forms)]  # no value goes unread
        if variables[1:] and self.chance(30):  # an overflow of `x` leaves the other one unknown
            y = self._draw_number(variables[1])
            lines.append(Line(f"{y} := Req({x} // 2).slot + 0 * {y}"))  # no value goes unread
        block.assigned.update(variables)
        return lines + (self.statements.draw_block(block, 1) if self.chance(40) else [])

    def _add_properties(self) -> None:
        super()._add_properties()
        state = [x for x in self.observer.state if not x.text.startswith("turns")]
        for variable in state:
            x = self._draw_number(variable, "s_")
            y = self._draw_number(self.rng.choice(state), "s_")
            each = "forall n_: Node. forall s_: Slot."
            forms = [f"{x} <= 3"] * 4 + [f"({x})' <= 3", f"{x} <= 2 + {y}", f"{x} <= 5"]
            forms += [f"not ({y} > 3 or {x} > 3)", f"{y} <= 9 implies not {x} > 3"]
            if self.chance(85 if variable is state[0] else 60):
                self.spec.bounds.append(Line(f"({each} {self.rng.choice(forms)})"))
            if self.chance(35):
                in_type = f"exists t_: Slot. ({x})' // 2 == t_"
                claim = self.rng.choice([f"({x})' != 3", f"({x})' < 3 or ({y})' != {y}", in_type])
                self.spec.properties.append(Line(f"step {self.spec.fresh('Sees')}: {each} {claim}"))
            elif self.chance(70):  # this is true, but it skips a step with an overflow
                self.spec.properties.append(
                    Line(f"step {self.spec.fresh('Is')}: {each} ({x})' >= 0")
                )


class Growth(Composer):
    """Recursions and folds whose depth or result outgrows the first guess, also in later states."""

    favourites = parse_rules("""
        15 int = power(`int` % 4 + 3) % 5
        9 int = climb(`Slot`) % 3
        9 int = reduce(lambda $x, $y: 9 * $x + 6 // $y, [1, 2, 3, `Slot` + 1, 1, 2], 1) % 4
    """)

    def compose(self) -> Spec:
        self.spec.add(
            Line("def power(n: 0..9): int = 1 if n == 0 else 5 * power(n - 1)"),
            Line("def climb(n: int): int = 0 if n >= 9 else 1 + climb(n + 1)"),
        )
        return super().compose()

    def _add_properties(self) -> None:
        super()._add_properties()
        if self.observer.state[0].shape == INT:
            turns = self.observer.state[0].text
            self.spec.properties.append(Line(f"invariant Grows: power({turns} * 4 % 9) > 0"))
            if self.chance(40):  # both fail in one state, and the first needs more room there
                for claim in (f"Early: power({turns} * 8 % 9) < 9", f"Late: {turns} == 0"):
                    self.spec.properties.append(Line(f"invariant {claim}"))


class Collections(Composer):
    """The rarer operators on variables that are collections, also under primes."""

    percents = Composer.percents | {"processes": 10, "step": 100}
    favourites = parse_rules("""
        9 bool = count(`!bag T`, `T`) % 2 == `int`
        9 bool = starts_with(`seq T`, `seq T`)
        6 bool = `set T` subset `set T` & `set T`
        6 bool = `set S` in `set set S` - `set set S`
        6 bool = `seq T`[:`int`] != `seq T`
        6 bool = count(`!bag int`, `int`) >= `int`
        6 bool = `set int` & `set int` != `set int`
        6 bool = `seq int`[`Slot`:] == `seq int`
        9 int = count(`!bag T`, `T`)
        9 bag T = remove(remove(add(`!bag T`, `T`), $2), `T`)
    """)

    def _draw_shape(self) -> Shape:
        return (self.rng.choice(["bag", "seq", "set", "option"]), INT)

    def _add_properties(self) -> None:
        super()._add_properties()
        uses = {
            "bag": "count({}', `int`)",
            "seq": "len({}'[`Slot`:])",
            "set": "len({}' & `set int`)",
        }
        for text, shape, _ in self.top.variables[:1]:
            if shape[0] in uses and self.chance(50):
                line = f"step Size: {uses[shape[0]].format(text)} <= `int`"
                self.spec.properties.append(Line(self.expressions.write(line, self.observer)))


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

    networks = ("set", "set", "bag", "fifo", "fifo")
    percents = Composer.percents | {
        "processes": 100,
        "messages": 100,
        "faults": 50,
        "bound": 30,
        "discard": 50,
    }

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
        elif self.chance(20):  # nothing sends it
            self.spec.add(Line("message Never"))
            self._add_step("on Never", self._get_scope(self.owners[0]))

    def _add_properties(self) -> None:
        """Few random properties tell the copies of a broadcast apart, so this adds one."""
        super()._add_properties()
        message = self.statements.messages[0]
        if self.network != "set" and message.receiver.identity and not message.addressed:
            count = self.rng.choice(["len({})", "sum(1 for $x in copies({}))"]).format
            sent = f"sent {message.name}"
            template = f"{count(f'{sent} to `{message.receiver.name}`')} + `Slot` < {count(sent)}"
            condition = self.expressions.write(template, self.observer)
            self.spec.properties.append(Line(f"reachable Elsewhere: {condition}"))

    def _add_bound(self, scope: Scope) -> None:
        bounds = ["in_flight <= 2", "in_flight' <= in_flight + `Slot`", "(sent M1)' or not sent M1"]
        if self.chance(50):
            self.spec.bounds.append(Line(self.expressions.write(self.rng.choice(bounds), scope)))
        else:
            super()._add_bound(scope)


class Broadcasts(Composer):
    """Global actions that test the network in a loop that sends."""

    percents = Composer.percents | {"processes": 0, "messages": 100}
    favourites = parse_rules("5 Slot = the(`!option Slot`)")

    def compose(self) -> Spec:
        self.spec.add(Line("message Note(slot: Slot)"), Line("def noted(s: Slot) = sent Note(s)"))
        return super().compose()

    def _draw_body(self, block: Block) -> list[Line]:
        slot = Name(self.spec.fresh("e"), SLOT)
        tests = [Name(f"(sent Note({slot.text}))", BOOL), Name(f"noted({slot.text})", BOOL)]
        condition = self.statements.draw(BOOL, block.scope.plus(slot, *tests), 2)
        branch = Line(f"if not {condition}", [Line(f"send Note({slot.text})")])
        test = self.expressions.write("require not sent Note(`Slot`)", block.scope, 1)
        return [Line(test), Line(f"for {slot.text} in Slot", [branch]), *super()._draw_body(block)]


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

    percents = Composer.percents | {"processes": 60, "messages": 70, "step": 5, "reachable": 15}
    favourites = parse_rules(f"""
        30 bool = fast and `bool`
        9 bool = hue == `Colour`
        9 int = level
        2 int = `Slot`{" + 0" * 15} + `int`{" + 0" * 15}
        9 map Slot T = {{$x: `T, x: Slot` for $x in range(1 + 1)}}
        4 int = sum(values({{$x: `int, x: int` for $x in range(top + 1)}}) | {{0}})
    """)

    def _draw_body(self, block: Block) -> list[Line]:
        return [Line("require fast")] * self.chance(40) + super()._draw_body(block)

    def _add_action(self, owner: Owner) -> None:
        super()._add_action(owner)
        if self.chance(35):
            self.steps[-1].body.insert(0, Line("require fast"))
            owner.line.body.append(Line(f"action {self.spec.fresh('A')}", [Line("pass")]))

    def _add_properties(self) -> None:
        counter = self.inputs[self.owners[0]][0].text
        moved = f"max(values({counter})) > 0" if self.owners[0].identity else f"{counter} > 0"
        self.spec.add(Line("param hue: Colour = red"), Line("param level: 0..2 = 1"))
        self._add_item(
            self.rng.choice(
                [
                    "hue = green",
                    "level = len({n for n in Node})",
                    "level = 2",
                    "level = len(Node)",
                    "fast = true",
                ]
            )
        )
        super()._add_properties()
        premises = ["`bool`", "fast and `bool`", f"(let $x = `int`. {moved} and `bool, x: int`)"]
        premise = self.expressions.write(self.rng.choice(premises), self.observer, 1)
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
                first = self._draw_step(scope)
                if self.chance(25):
                    first = together(Line("either", [first]), Line("or", [self._draw_step(scope)]))
                return [together(Line("either", [first]), Line("or", second))]
            case "await":
                return [Line(f"await {condition}")]
            case word:
                return [Line(word)]


class Nestings(Composer):
    """Full trees of the most common operators."""

    percents = dict.fromkeys(Composer.percents, 0) | {"reachable": 60, "step": 30}
    favourites = COMMON

    def compose(self) -> Spec:
        self.spec.add(Line("def some(number: -99..99): (-99..99)? = number"))
        self.expressions.ranges = ["-4..9"]
        self.expressions.deep_percent = 100
        self.is_temporal = self.chance(25)
        return super().compose()

    def _add_variables(self, owner: Owner) -> None:
        super()._add_variables(owner)
        for shape in (BOOL, INT, ("set", INT)):
            owner.variables.append(self._declare(Scope(owner), "var", shape))

    def _draw_shape(self) -> Shape:
        item = self.rng.choice([INT, INT, INT, ("seq", INT), ("seq", INT), ("record", INT)])
        shapes = [("seq", INT), ("record", item)] * 3
        return self.rng.choice([*shapes, ("map", SLOT, item), ("map", SLOT, ("record", INT))])

    def _draw_body(self, block: Block) -> list[Line]:
        return [
            Line(f"{text} := {self.expressions.draw(shape, block.scope, 2)}")
            for text, shape, _ in block.scope.owner.variables
        ]


class Options(Composer):
    """Optional values that are used, primed and assigned in part, after a test against `none`."""

    def _draw_shape(self) -> Shape:
        shape = self.rng.choice([INT, INT, BOOL, NODE, ("set", NODE)])
        containers = [("record",), ("record",), ("seq",), ("map", SLOT), ("map", NODE)]
        shape = ("option", (*self.rng.choice(containers), shape) if self.chance(70) else shape)
        outer = (*self.rng.choice(containers), shape)
        return self.rng.choice([shape, shape, outer, ("option", outer)])

    def _draw_body(self, block: Block) -> list[Line]:
        lines = []
        for variable in block.scope.owner.variables:
            text, shape, _ = variable
            if shape[0] == "option" and self.chance(25):
                lines.append(Line(f"{text} := {self.statements.draw(shape[1], block.scope, 0)}"))
                block.scope = block.scope.plus(Name(text, shape[1]))
            else:
                lines.append(self.statements.assign_tested(block, variable))
            if shape[0] != "option" and self.chance(30):
                lines += self._overwrite(block, variable)
        return lines

    def _overwrite(self, block: Block, variable: Name) -> list[Line]:
        """Tests an entry, assigns one that may be the same, and reads the first as an option."""
        tested, assigned = (self._draw_part(variable, block.scope) for _ in range(2))
        copy = self.spec.fresh("l")
        body = [
            Line(f"{assigned.text} := {self.statements.draw(assigned.shape, block.scope, 0)}"),
            Line(f"let {copy} = {tested.text}"),
            Line(f"{assigned.text} := {copy}"),
        ]
        return [Line(f"if {self.statements.write_test(tested)}", body)]

    def _draw_part(self, whole: Name, scope: Scope) -> Name:
        text, shape, _ = whole
        if shape[0] == "record":
            return Name(f"{text}.item", shape[1])
        key = self.statements.draw(shape[1] if shape[0] == "map" else SLOT, scope, 0)
        return Name(f"{text}[{key}]", shape[-1])

    def _add_properties(self) -> None:
        super()._add_properties()
        place = self.rng.choice(self.observer.state)
        form = self.rng.choice(["{}'", "{}'", "({})'"])
        tests = ["true"]
        while (kind := place.shape[0]) in ("option", "record", "seq", "map"):
            if kind == "option":
                tests.append(self.statements.write_test(Name(form.format(place.text), place.shape)))
                place = Name(place.text, place.shape[1])
            else:
                place = self._draw_part(place, self.observer)
        value = self.statements.draw(place.shape, self.observer, 0)
        claim = f"[{form.format(place.text)}] != [{value}]"
        if self.chance(50):
            self.spec.properties.append(Line(f"step Next: {' and '.join(tests)} implies {claim}"))


class TestedSteps(Composer):
    """Steps that use an option after an earlier test, while other actions may assign `none`."""

    percents = Composer.percents | {"messages": 0, "faults": 50}
    identities = (None, None, NODE)

    def _draw_shape(self) -> Shape:
        return ("option", ("record", SLOT))

    def _add_action(self, owner: Owner) -> None:
        if self.chance(50):
            super()._add_action(owner)
        x, shape, _ = self.rng.choice(owner.variables)
        value = self.statements.draw(shape, self._get_scope(owner), 0)
        flip, copy, store = (
            Line(f"action {self.spec.fresh('A')}", [*map(Line, body)])
            for body in (
                [f"{x}.item := 1 - {x}.item"],
                [f"let held = {x}", f"{x} := held"],
                [f"{x} := {value}"],
            )
        )
        use = self.rng.choice([[flip], [copy], [flip, Line(f"if {x}.flag", [copy])]])
        forms = [
            [Line(f"while {x} != none", [*use, store])],
            [store, Line(f"if {x} != none", use)],
            [Line(f"while {x} == none", [store]), *use],
            [Line(f"await {x} != none"), *use],
            [Line("while true", [store, Line(f"if {x} == none", [Line("break")]), *use])],
        ]
        owner.line.body.append(Line(f"steps {self.spec.fresh('at')}", self.rng.choice(forms)))


class Lemmas(Composer):
    """A lemma file with a ghost of its own, and those of the channels if they are fifo."""

    percents = Composer.percents | {"processes": 85, "messages": 85, "faults": 35}
    networks = ("fifo", "fifo", "fifo", "set", "bag")

    def compose(self) -> Spec:
        self.expressions.ranges = ["-4..9", "0..3", "int"]  # none may depend on a parameter
        self.blocks: dict[Owner, dict[str, Scope]] = {}  # by the head that extends a step
        super().compose()
        lines = [self._write_ghost(self.rng.choice(self.owners))]
        if self.network == "fifo":
            lines += map(self._write_channel_lemma, self.statements.messages)
        self.spec.other_files[LEMMAS] = Line("", lines, keep=True)
        return self.spec

    def _draw_shape(self) -> Shape:
        return self.rng.choice([INT, BOOL, ("set", NODE)])

    def _draw_fields(self) -> list[Name]:
        return [Name(self.spec.fresh("p"), self.rng.choice(SCALAR_KEYS))] * self.chance(70)

    def _add_step(self, head: str, scope: Scope, *first: Line, turns: int = 1) -> None:
        super()._add_step(head, scope, *first, turns=turns)
        self.blocks.setdefault(scope.owner, {})[head.partition("(")[0]] = scope

    def _write_ghost(self, owner: Owner) -> Line:
        ghost = Name("history", super()._draw_shape())
        write = partial(self.expressions.write, T=ghost.shape)
        lines = [Line(write("ghost history: `@T` = `T`", Scope(self.top)))]
        heads = ["def after_step()", *["on restart"] * bool(owner.name)]
        blocks = self.blocks[owner] | dict.fromkeys(heads, self._get_scope(owner))
        for head, scope in self.rng.sample(list(blocks.items()), 2):
            update = write("history := `T` if `bool` else history", scope.plus(ghost), 1)
            lines.append(Line(head, [Line(update)]))
        return Line(owner.line.text, lines)

    def _write_channel_lemma(self, message: Message) -> Line:
        ends = (message.sender, message.receiver)
        channel = "".join(f"_{end.name}" for end in ends if len(self.owners) > 1)
        indexed = [(x, end) for x, end in zip("ab", ends) if end.identity]
        channel += "".join(f"[{x}]" for x, _ in indexed)
        quantifiers = "".join(f"forall {x}: {end.name}. " for x, end in indexed)
        return Line(f"lemma Sent: {quantifiers}channel_head{channel} <= len(channel_log{channel})")


class Files(Composer):
    """A module whose name is also that of a value, and an abstract spec that only goes up."""

    percents = Composer.percents | {"processes": 0}
    favourites = parse_rules("""
        30 int = box.twice(`int`)
        20 int = unbox(Req(`Slot`))
    """)

    def _add_properties(self) -> None:
        module = [Line("protocol box"), Line("def twice(n: -4..9) = 2 * n")]
        action = Line("fair action Rise", [Line("require height < 2"), Line("height += 1")])
        abstract = [Line("protocol ladder"), Line("var height: 0..2 = 0"), action]
        self.spec.other_files = {"box.spec": together(*module), "ladder.spec": together(*abstract)}
        self.spec.add(Line("import box"), Line("def unbox(box: Req) = box.slot"))
        super()._add_properties()
        scope = replace(self._get_scope(self.top), queries=())
        mapping = self.expressions.write("height = turns1 if `bool` else `Slot`", scope)
        self.spec.add(Line("refines ladder", [Line(mapping, keep=True)]))


class Choices(Composer):
    """Choices from what is left of a type, and choices of compound values, which scenarios name."""

    def _draw_body(self, block: Block) -> list[Line]:
        key = self.rng.choice(SCALAR_KEYS)
        shape, domain = self.rng.choice(
            [
                (key, "`@T` - `set T`"),
                (key, "{$x for $x in `@T` if `bool, x: T`}"),
                (("record", key), "{`T`, `T`}"),
                (("pair", BOOL, NODE), "{`T`, `T`}"),
            ]
        )
        name = Name(self.spec.fresh("l"), shape, exact=False)
        line = Line(self.expressions.write(f"choose {name.text} in {domain}", block.scope, T=shape))
        block.scope = block.scope.plus(name)
        return [line, *super()._draw_body(block)]
