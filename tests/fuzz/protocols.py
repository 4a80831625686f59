"""Random protocols: processes, messages, actions, fairness and faults, but no properties."""

from __future__ import annotations

import random
from dataclasses import dataclass, replace

from fuzz import control
from fuzz import datatypes as dt
from fuzz.control import Step
from fuzz.datatypes import BOOL, NUMBER, WIDE_NUMBER, Type
from fuzz.declarations import Declarations
from fuzz.expressions import Expressions, Scope, Style, Value
from fuzz.statements import Context, Message, Owner
from fuzz.tree import Line, Spec, either, only, together

NETWORK_CAPACITY = 8  # a spec is used only if its network never holds so many messages
NETWORKS = ("set", "bag", "fifo")
FAIR_PERCENT = {"liveness": 85, "refinement": 95, "weakening": 50}  # of the specs, by focus
FAIRNESS = {"fair": 6, "strongly fair": 2, "jointly fair": 1, "jointly strongly fair": 0.5, "": 3}
MESSAGE_FEATURES = {"several receivers", "several sends", "guarded handlers"}
INPUT_FEATURES = {"several sends", "identity parameter", "choices"}
COUNTER = "program counter"
RISKS = ("initial value", "restart", "action", "address", "property")  # where a spec fault may be


@dataclass
class Action:
    """What `enabled` can ask about."""

    name: str
    arguments: list[Type]


@dataclass
class Promise:
    """A line that may begin with fairness.  targets: how an instance can refer to it."""

    line: Line
    targets: tuple[str, ...]
    fairness: str
    steps: str = ""  # the `steps` that it is translated from


class Protocol:
    """Draws a protocol into `spec`."""

    def __init__(self, rng: random.Random, focus: str, style: Style) -> None:
        self.rng = rng
        self.spec = Spec()
        self.expressions = Expressions(rng, self.spec, style)
        self.chance = self.expressions.chance
        self.extra = self.expressions.extra
        self.often = self.expressions.often
        self.stressed = style.stressed
        self.small = style.small
        risky = focus == "spec faults"
        self.risk = rng.choice(RISKS) if risky else ""
        self.expressions.plain = self.chance(80 if risky else 35)
        self.declarations = Declarations(self.expressions)
        self.statements = self.declarations.statements
        self.fair = self.chance(FAIR_PERCENT.get(focus, 0))
        self.network = rng.choice(NETWORKS)
        if "several sends" in self.stressed:  # a set ignores the number and order of sends
            self.network = rng.choice(NETWORKS[1:])
        elif focus == "reduction" and self.chance(75):  # only a set drops useless messages
            self.network = "set"
        self.overridden_network = rng.choice([kind for kind in NETWORKS if kind != self.network])
        self.records_messages = focus == "reduction" or self.chance(15)
        needs_messages = (
            focus == "reduction" or self.risk == "address" or self.stressed & MESSAGE_FEATURES
        )
        needs_processes = needs_messages or self.risk == "restart" or "faults" in self.stressed
        if needs_processes or self.chance(40):
            self.owners = self._processes()
        else:
            self.owners = [Owner(line=self.spec.declarations)]
        self.ghosts: list[Value] = []
        self.actions: list[Action] = []
        self.promises: list[Promise] = []
        self.handled_in_steps: set[str] = set()
        self.steps_name = self.spec.declare("order")
        if self.declarations.sorts and self.often("identity parameter", 25):
            self.declarations.identity_parameters(may_be_variables=not self.has_processes)
        self.messages: list[Message] = []
        if needs_messages or (self.has_processes and self.chance(50 if self.small else 85)):
            self.messages = self._messages()
        self._faults()
        self._ghosts()
        for owner in self.owners:
            self._state(owner)
        for owner in self.owners:
            self._behaviour(owner)
        self._fairness()
        if self.overridden_network == "fifo" and self.statements.sends_in_no_order:
            self.spec.forbidden.add("network in instance")

    @property
    def has_processes(self) -> bool:
        return bool(self.owners[0].name)

    # processes and messages

    def _processes(self) -> list[Owner]:
        sorts = list(self.declarations.sorts)
        kinds = self.rng.choice(
            [["sort", "single"]] * 4 + [["rank"], ["rank"], ["rank", "enum", "sort"]]
        )
        if self.declarations.stresses_identities:
            kinds = ["sort"]
        elif self.risk == "address" or self.often("ranges", 0):
            kinds = ["rank"]
        size = self.rng.randint(1, 2)
        owners = []
        for _ in range(self.rng.choice([1, 2, 2] if self.small else [1, 2, 2, 2, 3])):
            kind = self.rng.choice(kinds)
            identity = None
            if kind == "sort" and sorts:
                identity = sorts.pop(0)
            elif kind == "rank":
                identity = self.declarations.rank(size)
            elif kind == "enum":
                identity = self.declarations.enum()
            name = identity.name if identity else self.spec.declare("Single")
            line = Line(f"process {name}" if identity else f"single process {name}", unordered=True)
            self.spec.add(line)
            owners.append(Owner(name, identity, line))
        return owners

    def _messages(self) -> list[Message]:
        messages = []
        for _ in range(self.rng.choice([1, 1, 1, 2] if self.small else [1, 1, 2, 2, 3])):
            sender = self.rng.choice([self.owners[0], *self.owners])
            receiver = self.rng.choice([*self.owners, *(o for o in self.owners if o is not sender)])
            count = self.rng.choice([0, 1] if self.small else [0, 1, 1, 2])
            fields = [self.declarations.element_type() for _ in range(count)]
            addressed = receiver.identity is not None and (
                self.risk == "address" or self.chance(50)
            )
            message = Message(self.spec.declare("M"), fields, sender, receiver, addressed)
            self._second_receiver(message)
            text = message.applied([f"{self.spec.declare('f')}: {t.text}" for t in fields])
            if self.network == "set" and self.chance(15):
                text += either("capacity left out", f" capacity {NETWORK_CAPACITY}", "")
            self.spec.add(Line(f"message {text}"))
            messages.append(message)
        capacity = ""
        if self.chance(35):
            capacity = either("capacity left out", f" capacity {NETWORK_CAPACITY}", "")
        kind = either("network in instance", self.network, self.overridden_network)
        self.spec.add(Line(f"network {kind}{capacity}", keep=True))
        setting = Line(f"network {self.network}", keep=True)
        self.spec.instance.body.append(only("network in instance", True, setting))
        return messages

    def _second_receiver(self, message: Message) -> None:
        """In a set network, several kinds of process may handle a message."""
        others = [owner for owner in self.owners if owner is not message.receiver]
        if message.addressed:
            both = [(o, message.receiver) for o in others]
            others = [a for a, b in both if _is_rank(a.identity) and _is_rank(b.identity)]
        if self.network == "set" and others and self.often("several receivers", 35):
            message.second_receiver = self.rng.choice(others)
            self.spec.forbidden.add("network in instance")
            if message.addressed:  # an address means the same number in both ranges
                self.spec.forbidden.add("ranges shifted")

    def _faults(self) -> None:
        self.crashing: list[Owner] = []
        if not self.has_processes or not (self.risk == "restart" or self.often("faults", 40)):
            return
        owner = self.rng.choice(self.owners)
        kinds = [f"crash({owner.name})"] * (8 if self.small else 4) + [f"stop({owner.name})"]
        if self.messages:
            message = self.rng.choice(self.messages)
            kinds.append(f"byzantine({message.sender.name})")
            if self.network != "set":
                target = self.rng.choice(["", f"({message.name})"])
                kinds += [f"loss{target}", f"duplication{target}"]
        if self.risk == "restart":
            kinds = kinds[:1]
        for kind in dict.fromkeys(self.rng.choices(kinds, k=self.rng.choice([1, 1, 2]))):
            self.spec.faults.append(Line(f"fault {kind} <= {self.rng.choice([1, 1, 1, 2])}"))
            if kind.startswith("crash"):
                self.crashing.append(owner)
        self.spec.instance.body.append(only("faults by flag", False, *self.spec.faults))

    # state

    def _ghosts(self) -> None:
        sets = [dt.set_of(sort) for sort in self.declarations.sorts]
        if not self.often("ghosts", 45):
            return
        for _ in range(self.rng.choice([1, 1, 2])):
            t = self.rng.choice([BOOL, BOOL, NUMBER, WIDE_NUMBER, WIDE_NUMBER, *sets])
            line, ghost = self.declarations.variable("ghost", t, Scope())
            self.spec.add(line)
            self.ghosts.append(ghost)
            self.spec.ghosts.append(ghost.text)

    def _state(self, owner: Owner) -> None:
        """The variables, modules and definitions of an owner."""
        own = [Value("self", owner.identity)] if owner.identity else []
        owner.scope = Scope((*self.declarations.constants, *own))
        most = 2 if self.small or len(self.owners) > 1 else 3
        least = 1 if owner.name and not self.risk else 2
        for _ in range(self.rng.randint(least, most) if self.extra(100) else least):
            word = "durable" if owner in self.crashing and self.chance(30) else "var"
            is_flag = self.chance(60 if self.small else 25)
            if self.risk or self.often("named types", 0):
                is_flag = False
            t = BOOL if is_flag else self.declarations.variable_type()
            if self.risk == "restart":  # the initial values read what has survived the crash
                word = "var" if owner.variables else "durable"
            scope = owner.scope
            if self.risk in ("initial value", "restart") and owner.variables:
                scope = replace(scope, risky=True)
                first = owner.variables[0].type
                t = first.item if first.kind in ("option", "seq", "set") else first
            line, variable = self.declarations.variable(word, t, scope)
            owner.line.body.append(line)
            owner.scope = owner.scope.plus(variable)
            owner.variables.append(variable)
            if owner in self.crashing and self.chance(10):
                opposite = "volatile" if word == "durable" else "durable"
                self.spec.instance.body.append(Line(f"{opposite} {variable.text}"))
        if self.stressed & INPUT_FEATURES:
            self._input(owner)
        if self.records_messages and self.chance(95):  # reading them would prevent a reduction
            for parameter in self.declarations.identities:
                owner.scope = owner.scope.without(parameter)
        if self.declarations.sorts and not self.spec.other_files and self.often("module", 8):
            owner.line.body.append(self.declarations.module(owner))
        if self.extra(25):
            owner.line.body.append(self.declarations.definition(owner))
        if self.extra(8):
            owner.line.body.append(self.declarations.recursive_definition(owner))
        if self.extra(25):
            owner.line.body.append(self.statements.procedure(owner))

    def _input(self, owner: Owner) -> None:
        """Random variables often never change.  This one differs between processes or states."""
        name = owner.input = self.spec.declare("input")
        parameters = [x for x in self.declarations.identities if x.type == owner.identity]
        if parameters and self.chance(90):
            initial = f"= self {self.rng.choice(['==', '!='])} {parameters[0].text}"
        elif self.chance(50):
            initial = "in bool"
        else:
            initial = "= false"
            setter = Line(f"action {self.spec.declare('A')}", [Line(f"{name} := true")])
            owner.line.body.append(setter)
            self.promises.append(Promise(setter, (owner.name,), self._draw_fairness()))
        owner.line.body.append(Line(f"var {name}: bool {initial}"))
        owner.observed.append(Value(name, BOOL))
        if self.chance(30):
            owner.scope = owner.scope.plus(Value(name, BOOL))

    # behaviour

    def _behaviour(self, owner: Owner) -> None:
        steps = [self._sender(owner, m) for m in self.messages if m.sender is owner]
        steps += [
            self._handler(owner, m)
            for m in self.messages
            if owner in (m.receiver, m.second_receiver)
        ]
        if self.often("steps", 20):
            self._steps(owner)
        least = 0 if steps else 2
        if "steps" in self.stressed:
            least //= 2
        steps += [self._action(owner) for _ in range(least + self.extra(50))]
        if self.often("bound", 2):
            steps.append(self._counting_action(owner))
        for step in steps:
            line = Line(control.head_of(step, []), step.body)
            owner.line.body.append(line)
            target = step.head.split("(")[0].split(" from ")[0].removeprefix("action ")
            self.promises.append(Promise(line, (owner.name, target), self._draw_fairness()))
        if owner in self.crashing and self.chance(85):
            context = Context(owner.scope, owner.variables, may_block=False)
            body = [*self.statements.block(context, self.rng.randint(1, 2)), *owner.restart]
            owner.line.body.append(Line("on restart", body))

    def _context(self, owner: Owner, *more: Value) -> Context:
        scope = replace(owner.scope, risky=self.risk == "action").plus(*more)
        context = Context(scope, owner.variables, self.ghosts, procedures=owner.procedures)
        context.risky_addresses = self.risk == "address"
        context.ordered_network = self.network == "fifo"
        return context

    def _action_head(self, owner: Owner, shared: list[Value]) -> tuple[Step, Context]:
        name = self.spec.declare("A")
        parameters = []
        if self.chance(20 if owner.name else 50):
            parameters.append(Value(self.spec.fresh("p"), self.rng.choice(self.declarations.keys)))
        process = [owner.identity] if owner.identity else []
        self.actions.append(Action(name, [*process, *(p.type for p in (*shared, *parameters))]))
        step = Step(f"action {name}", [f"{p.text}: {p.type.text}" for p in parameters], [])
        return step, self._context(owner, *shared, *parameters)

    def _action(self, owner: Owner, *shared: Value) -> Step:
        step, context = self._action_head(owner, list(shared))
        if self.chance(35):
            step.body += self.statements.require(context)
        if owner.input and self.often("choices", 5):  # whether it chooses depends on the state
            step.body.append(Line(f"if {owner.input}", self.statements.choose(context.branch())))
        step.body += self.statements.block(
            context, self.rng.choice([1, 1, 2, 3]) if self.extra(100) else 1
        )
        if self.often("enabled", 5):  # this guard reads what the action has just assigned
            step.body += self.statements.require(context)
        return step

    def _sender(self, owner: Owner, message: Message) -> Step:
        """An action that sends.  It happens once or twice, so that the network stays finite."""
        step, context = self._action_head(owner, [])
        context.messages = [m for m in self.messages if m.sender is owner]
        if self.network != "set" or self.chance(50):
            fuel = self.spec.declare("fuel")
            owner.line.body.append(Line(f"var {fuel}: 0..2 = {self.rng.choice([1, 1, 2])}"))
            step.body.append(together(Line(f"require {fuel} > 0"), Line(f"{fuel} -= 1")))
        if self.extra(25):
            step.body += self.statements.require(context)
        if self.often("several sends", 20):
            step.body += self.statements.send_more(context, message)
        else:
            if owner.input and self.chance(90):
                step.body.append(Line(f"require {self.rng.choice(['', 'not '])}{owner.input}"))
            step.body += self.statements.send(context, message)
        if self.extra(50):
            step.body += self.statements.block(context, 1)
        return step

    def _handler(self, owner: Owner, message: Message, in_steps: bool = False) -> Step:
        fields = [Value(self.spec.fresh("m"), t) for t in message.fields]
        head = f"on {message.applied([field.text for field in fields])}"
        if message.sender.identity and self.chance(35):
            fields.append(Value(self.spec.fresh("m"), message.sender.identity))
            head += f" from {fields[-1].text}"
        context = self._context(owner, *fields)
        later = self.messages[self.messages.index(message) + 1 :]
        context.messages = [m for m in later if m.sender is owner]
        body = []
        if self.network == "set" and not in_steps and self.chance(15):
            body.append(Line(f"discard {self.expressions.condition(context.scope.safe())}"))
            self.spec.forbidden.add("network in instance")
        if self.often("guarded handlers", 15):
            body += self.statements.require(context)
        if self.records_messages:
            body += self._record(owner, fields)
        if not self.records_messages or self.extra(60):
            body += self.statements.remember(context, fields)
        return Step(head, [], body)

    def _record(self, owner: Owner, fields: list[Value]) -> list[Line]:
        """Counts the messages of a handler and keeps the first, for properties to observe."""
        count = self.spec.declare("heard")
        owner.line.body.append(Line(f"var {count}: 0..2 = 0"))
        owner.recorders.append(Value(count, NUMBER))
        lines = [Line(f"{count} := min({count} + 1, 2)")]
        if fields:
            first = Value(self.spec.declare("first"), dt.option(fields[0].type))
            owner.line.body.append(Line(f"var {first.text}: {first.type.text} = none"))
            owner.recorders.append(first)
            lines.append(
                Line(f"if {first.text} == none", [Line(f"{first.text} := {fields[0].text}")])
            )
        return lines

    def _counting_action(self, owner: Owner) -> Step:
        """An action that only the bound of the instance stops."""
        name = self.spec.declare("n")
        t = either("capacity left out", "0..2", "int")
        owner.line.body.append(Line(f"var {name}: {t} = 0"))
        owner.observed.append(Value(name, NUMBER))
        step = self._action(owner)
        step.body.append(Line(f"{name} += 1"))
        bound = f"forall b0: {owner.name}. {name}[b0] <= 2" if owner.identity else f"{name} <= 2"
        self.spec.bounds.append(Line(bound))
        return step

    def _steps(self, owner: Owner) -> None:
        name = self.steps_name if self.chance(70) else self.spec.declare("order")
        shared = []
        if not owner.name and self.declarations.sorts and self.chance(50):
            shared.append(Value(self.spec.fresh("p"), self.declarations.sorts[0]))
        unhandled = [m for m in self.messages if m.receiver is owner]

        def make_step() -> Step:
            if unhandled and self.chance(50):
                message = unhandled.pop()
                self.handled_in_steps.add(f"on {message.name}")
                return self._handler(owner, message, in_steps=True)
            return self._action(owner, *shared)

        flow = control.Flow(self.expressions, owner.scope.plus(*shared), make_step)
        stages = flow.draw()
        durable = "durable " if owner in self.crashing and self.chance(30) else ""
        parameters = [f"{p.text}: {p.type.text}" for p in shared]
        head = f"{durable}steps {name}" + "".join(f"({p})" for p in parameters)
        block = Line(head, control.write_stages(stages), keep=True)

        first = control.first_label(stages)
        t = f"0..{len(flow.steps)}"
        counter = name
        for p in shared:
            t = f"map {p.type.text} -> {t}"
            first = f"{{{p.text}: {first} for {p.text} in {p.type.text}}}"
            counter = f"{name}[{p.text}]"
        declaration = Line(f"{durable or 'var '}{name}: {t} = {first}", keep=True)
        actions = control.write_actions(stages, counter, parameters)
        plain = only(COUNTER, True, declaration, *actions)
        owner.line.body.append(together(only(COUNTER, False, block), plain))
        if not durable:  # the conditions before the first step see what the restart has done
            owner.restart.append(only(COUNTER, True, Line(f"{name} := {first}", keep=True)))

        fairness = self._draw_fairness()
        self.promises.append(Promise(block, (owner.name, name), fairness))
        self.promises += [Promise(line, (owner.name, name), fairness, name) for line in actions]

    # fairness

    def _draw_fairness(self) -> str:
        if not self.fair:
            return ""
        return self.rng.choices(list(FAIRNESS), list(FAIRNESS.values()))[0]

    def _fairness(self) -> None:
        """Writes the fairness of all actions.  That of one target may come from the instance."""
        targets = [t for promise in self.promises for t in promise.targets if t]
        targets = [t for t in targets if t not in self.handled_in_steps]
        targets += [promise.steps for promise in self.promises if promise.steps] * 2
        target = self.rng.choice(targets) if self.fair else None
        override = self.rng.choice(["", self._draw_fairness()])
        for promise in self.promises:
            prefix = f"{promise.fairness} ".lstrip()
            if target in promise.targets:
                effective = f"{override} ".lstrip()
                declared = prefix if override or prefix else "fair "
                translated = promise.steps == target
                prefix = (
                    effective if translated else either("fairness in instance", effective, declared)
                )
            promise.line.text = prefix + promise.line.text
        if target:
            item = only(
                "fairness in instance", True, Line(f"{override or 'unfair'} {target}", keep=True)
            )
            is_steps = any(promise.steps == target for promise in self.promises)
            self.spec.instance.body.append(only(COUNTER, False, item) if is_steps else item)


def _is_rank(t: Type | None) -> bool:
    return t is not None and t.kind == "rank"
