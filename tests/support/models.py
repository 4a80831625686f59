"""Random whole specs, as text, so that the front end is tested too: `write(dice)` and the
Hypothesis strategy `specs()`.

A spec is well-formed by construction: if the front end rejects one, either the generator or the
front end has a bug.  Most have few reachable states.  A comment in the first line says whether
deadlocks are checked: `# deadlock: on`.
"""

from __future__ import annotations

import random
import re
from collections.abc import Callable, Iterator
from contextlib import suppress
from dataclasses import dataclass, field, replace
from typing import Any

from bodies import Body, indent
from hypothesis import reject
from hypothesis import strategies as st
from phrases import BOUNDARIES, Dice, Impossible, Phrases, Place, Types, World

from spectrace.core.spec.typed.types import (
    BOOL,
    BagOf,
    Enum,
    Int,
    MapOf,
    Record,
    Seq,
    Set,
    Sort,
    Type,
    card,
)

ANY = Int(-9, 9)  # the range of arguments for a parameter of type `int`


@dataclass
class Process:
    """`ident`: the type of its identities; None for a single process."""

    name: str
    ident: Type | None
    vars: list[Place] = field(default_factory=list)


@dataclass
class Message:
    """`senders`: names of processes ("" for global actions).

    `addressed`: sent with `to`; `asked`: some handler has `from`.
    """

    name: str
    fields: list[tuple[str, Type]]
    receivers: list[Process]
    senders: list[str]
    addressed: bool = False
    asked: bool = False


class Writer:
    """Writes one spec."""

    def __init__(self, dice: Dice) -> None:
        self.dice = dice
        self.world = World()
        self.types = Types(dice, self.world)
        self.lines: list[str] = []
        self.sizes: dict[str, int] = {}
        self.processes: list[Process] = []
        self.messages: list[Message] = []
        self.globals: list[Place] = []
        self.ghosts: list[Place] = []
        self.network = "set"
        self.shared: set[str] = set()  # names of variables of more than one process
        self.own: list[Place] = []  # definitions of the current process
        self.filters: list[str] = []  # statements that end the current actions

    def text(self) -> str:
        d = self.dice
        self.world.risk = d.pick([0, 0, 0, 0, 10, 40])
        self.world.big = d.pick([0, 0, 20, 50])
        self._sorts()
        self._named_types()
        if self.dice.chance(25):
            elem = self.types.small(6, 1)
            if not isinstance(elem, BagOf):
                self.types.theme = d.pick([Set(elem), Seq(elem, 2)])
        self._processes()
        self._messages()
        self._variables()
        self._defs()
        self._quorum()
        bodies = [self._process(p) for p in self.processes]
        self.filters = self._filters(self.globals)
        bodies += [
            self._action(None) for _ in range(d.upto(2) if self.processes else 2 + d.upto(3))
        ]
        for body in bodies:
            self.lines += ["", *body]
        self._properties()
        self._instance()
        if any(
            (m.asked or m.addressed) and not any(f"send {m.name}" in x for x in self.lines)
            for m in self.messages
        ):
            raise Impossible  # no action sends it, so `from` and `to` have no type
        deadlock = "off" if d.chance(40) else "on"
        return "\n".join([f"# deadlock: {deadlock}", *self.lines, ""])

    # declarations

    def _sorts(self) -> None:
        d = self.dice
        w = self.world
        for name in ("Node", "Item")[: d.pick([0, 1, 1, 1, 2])]:
            self.sizes[name] = d.pick([1, 2, 2, 3])
            w.sorts.append(Sort(name, self.sizes[name]))
            self.lines.append(f"sort {name}")
        for at, name in enumerate(("Colour", "Phase")[: d.upto(2)]):
            members = (("red", "green", "blue"), ("idle", "busy", "done"))[at][: 2 + d.upto(1)]
            w.enums.append(Enum(name, members))
            self.lines.append(f"enum {name} = {', '.join(members)}")
        if d.chance(30):
            self.sizes["top"] = 1 + d.upto(2)
            w.params.append(Place("top", Int(self.sizes["top"], self.sizes["top"])))
            self.lines.append("param top: int")
        if d.chance(w.big):
            n = d.pick(BOUNDARIES) - 1 + d.upto(2)
            w.params.append(Place("inf", Int(n, n)))
            self.lines.append(f"param inf: int = {n}")
            w.aliases[Int(0, n)] = "Far"
            self.lines.append("type Far = 0..inf")
        if d.chance(20):
            lo = d.pick([0, 0, 0, 1, -1, *BOUNDARIES])
            w.row = Int(lo, lo + d.pick([62, 63, 63, 64]))
            w.aliases[w.row] = "Slot"
            self.lines.append(f"type Slot = {w.row.lo}..{w.row.hi}")
        if d.chance(15):
            w.params.append(Place("strict", BOOL))
            self.lines.append(f"param strict: bool = {d.pick(['true', 'false'])}")

    def _named_types(self) -> None:
        d = self.dice
        w = self.world
        for i in range(d.upto(2)):
            t = Int(lo := d.pick([0, 0, -1, 1]), lo + 1 + d.upto(1))
            if t not in w.aliases:
                w.aliases[t] = f"Range{i}"
                self.lines.append(f"type Range{i} = {t.lo}..{t.hi}")
        if "top" in self.sizes:
            t = Int(0, self.sizes["top"])
            if t not in w.aliases:
                w.aliases[t] = "Level"
                self.lines.append("type Level = 0..top")
        if d.chance(15):
            t = self.types.small(4, 1)
            if not isinstance(t, Sort | Enum | Record | Int) and t not in w.aliases:
                text = w.show(t)
                w.aliases[t] = "Odd"
                self.lines.append(f"type Odd = {text}")
        for name in ("Pair", "Entry")[: d.pick([0, 0, 1, 2])]:
            fields = tuple((w.fresh("f"), self.types.small(16, 1)) for _ in range(1 + d.upto(1)))
            self.lines.append(f"record {name}({', '.join(f'{f}: {w.show(t)}' for f, t in fields)})")
            w.records.append(Record(name, fields))

    def _processes(self) -> None:
        d = self.dice
        w = self.world
        for name in ("Server", "Client")[: d.pick([0, 1, 1, 2])]:
            idents: list[Type] = [
                *w.sorts,
                *w.sorts,
                *w.enums,
                *(t for t in w.aliases if isinstance(t, Int) and card(t) <= 4),
            ]
            idents = [t for t in idents if all(t != p.ident for p in self.processes)]
            ident = d.pick(idents) if idents and d.chance(75) else None
            self.processes.append(Process(name, ident))

    def _messages(self) -> None:
        d = self.dice
        if not self.processes:
            return
        self.network = d.pick(["set", "set", "bag", "fifo"])
        for name in ("Ping", "Pong")[: d.upto(2)]:
            self.messages.append(self._message(name))
        capacity = (
            f" capacity {d.pick([1, 2, 3, 4, 6])}"
            if self.network != "set" or any(self._has_many_values(m) for m in self.messages)
            else ""
        )
        self.lines.append(f"network {self.network}{capacity}")
        for m in self.messages:
            fields = ", ".join(f"{f}: {self.world.show(t)}" for f, t in m.fields)
            own = " capacity 3" if self.network == "set" and d.chance(10) else ""
            self.lines.append(
                (f"message {m.name}({fields})" if fields else f"message {m.name}") + own
            )

    def _has_many_values(self, m: Message) -> bool:
        n = card(Record(m.name, tuple(m.fields)))
        for p in self.processes:
            n *= card(p.ident) if p.ident else 1
        return n > 2000

    def _message(self, name: str) -> Message:
        d = self.dice
        w = self.world
        fields = [
            (w.fresh("m"), self.types.small(8, 1) if d.chance(85) else self.types.large())
            for _ in range(d.upto(2))
        ]
        receivers = [d.pick(self.processes)]
        if self.network == "set" and d.chance(15):
            receivers = list(self.processes) if d.chance(70) else []
        senders = [d.pick(self.processes).name]
        if self.network != "fifo" and d.chance(20):
            senders = [p.name for p in self.processes]
        if self.network != "fifo" and d.chance(15):
            senders.append("")
        m = Message(name, fields, receivers, senders)
        m.addressed = len(receivers) == 1 and receivers[0].ident is not None and d.chance(50)
        by = [p for p in self.processes if p.name in senders]
        m.asked = len(senders) == 1 and by[0].ident is not None and d.chance(40)
        return m

    # variables

    def _variables(self) -> None:
        d = self.dice
        for _ in range(d.upto(1) if self.processes else 1 + d.upto(2)):
            self.globals.append(
                self._variable(
                    "var", "g", self.types.stored([g.type for g in self.globals]), self.lines
                )
            )
        if d.chance(15):
            self.ghosts.append(self._variable("ghost", "h", self.types.small(16), self.lines))

    def _variable(
        self,
        word: str,
        base: str,
        t: Type,
        lines: list[str],
        known: list[Place] | None = None,
        name: str = "",
    ) -> Place:
        """Declares a variable."""
        name = name or self.world.fresh(base)
        lines.append(f"{word} {name}: {self.world.show(t)} {self._initial(t, known or [])}")
        return Place(name, t, name)

    def _initial(self, t: Type, known: list[Place]) -> str:
        phrases = Phrases(self.dice, self.world, [*self.world.params, *known])
        d = self.dice
        if isinstance(t, Set) and d.chance(40):
            return "= {}"
        if isinstance(t, BagOf) or (phrases.can_make(t) and not d.chance(20)):
            return f"= {phrases.value(t, 1)}"
        if card(t) <= 4 and self._has_name(t):
            return f"in {self.world.show(t)}"
        if phrases.can_make(t):
            return f"in {{{phrases.value(t, 1)}, {phrases.value(t, 1)}}}"
        return f"in {self._made(t)}"

    def _has_name(self, t: Type) -> bool:
        return t in self.world.aliases or isinstance(t, Sort | Enum | Record) or t == BOOL

    def _made(self, t: Type) -> str:
        """A set of values of a type that needs identities."""
        x = self.world.fresh("i")
        sort = next(
            s
            for s in self.world.sorts
            if Phrases(self.dice, self.world, [Place(x, s)]).can_make(t)
            or len(self.world.sorts) == 1
            or s == self.world.sorts[-1]
        )
        phrases = Phrases(self.dice, self.world, [Place(x, sort), *self.world.params])
        return f"{{{phrases.value(t, 1)} for {x} in {sort.name}}}"

    def _defs(self) -> None:
        d = self.dice
        w = self.world
        for _ in range(d.pick([0, 0, 1, 2])):
            name = w.fresh("d")
            args = [
                Place(w.fresh("a"), ANY if d.chance(20) else self.types.small(16, 1))
                for _ in range(d.upto(2))
            ]
            result = self.types.small(16, 1)
            phrases = Phrases(d, w, [*args, *w.params])
            if args and d.chance(40):
                self._recursive(name, result)
                continue
            if phrases.can_make(result):
                given = ", ".join(
                    f"{a.text}: {'int' if a.type == ANY else w.show(a.type)}" for a in args
                )
                head = f"def {name}({given})" if args else f"def {name}"
                self.lines.append(f"{head}: {w.show(result)} = {phrases.value(result, 2)}")
                w.defs.append((name, tuple(a.type for a in args), result))

    def _recursive(self, name: str, result: Type) -> None:
        """A recursive definition, which may not terminate."""
        d = self.dice
        w = self.world
        arg = Place(w.fresh("a"), self.types.small(5, 1))
        phrases = Phrases(d, w, [arg, *w.params])
        if not phrases.can_make(result) or not phrases.can_make(arg.type):
            return
        simpler = (
            f"({arg.text} - 1)"
            if isinstance(arg.type, Int) and d.chance(70)
            else phrases.value(arg.type, 1)
        )
        call = f"{name}({simpler})"
        ends = f"{arg.text} == {phrases.plain(arg.type)}" if d.chance(60) else phrases.condition(1)
        with phrases.in_scope(*[Place(call, result)] * 3):
            goes_on = call if d.chance(30) else phrases.value(result, 1)
        text = f"{phrases.value(result, 1)} if {ends} else {goes_on}"
        self.lines.append(f"def {name}({arg.text}: {w.show(arg.type)}): {w.show(result)} = {text}")
        w.defs.append((name, (arg.type,), result))

    def _quorum(self) -> None:
        if self.world.sorts and self.dice.chance(20):
            sort = self.dice.pick(self.world.sorts)
            self.world.quorums.append(("Some", sort))
            self.lines.append(
                self.dice.pick(
                    [
                        f"quorum Some of {sort.name}",
                        f"quorum Some(q) of {sort.name} where len(q) >= 1",
                    ]
                )
            )

    def _filters(self, places: list[Place]) -> list[str]:
        """Sometimes, statements that filter sets by conditions on other variables."""
        d = self.dice
        statements = list[str]()
        sets = [p for p in places if isinstance(p.type, Set)]
        if not sets or not d.chance(40):
            return statements
        for _ in range(1 + d.upto(2)):
            p = d.pick(sets)
            x = self.world.fresh("x")
            inside = Phrases(
                d,
                self.world,
                [*(q for q in places if q != p), *self.world.params, Place(x, p.type.elem)],
            )
            with suppress(Impossible):
                where = (
                    self._kept_by(x, p, [q for q in sets if q != p])
                    if d.chance(50)
                    else inside.condition(2)
                )
                statements.append(f"{p.text} := {{{x} for {x} in {p.text} if {where}}}")
        return statements

    def _kept_by(self, x: str, p: Place, others: list[Place]) -> str:
        """A condition on an element that reads other sets, which may be filtered too."""
        assert isinstance(p.type, Set)
        inside = Phrases(
            self.dice, self.world, [*others, *self.world.params, Place(x, p.type.elem)]
        )
        kin = [q.text for q in others if isinstance(q.type, Set) and q.type.elem == p.type.elem]
        if kin and self.dice.chance(60):
            return f"{x} {self.dice.pick(['in', 'not in'])} {self.dice.pick(kin)}"
        return inside.equality(1)

    # processes and actions

    def _process(self, p: Process) -> list[str]:
        d = self.dice
        inside: list[str] = []
        me = [Place("self", p.ident)] if p.ident else []
        for _ in range(1 + d.upto(2)):
            t = (
                self.types.small(12)
                if d.chance(30 if self.types.theme else 65)
                else self.types.stored([v.type for v in p.vars])
            )
            twice = [
                v.text
                for q in self.processes
                for v in q.vars
                if q is not p and v.text not in self.shared
            ]
            name = d.pick(twice) if twice and d.chance(15) else ""
            self.shared |= {name} - {""}
            p.vars.append(self._variable(d.pick(["var", "durable"]), "v", t, inside, me, name))
        inside += self._own_definition(p)
        self.filters = self._filters(p.vars)
        for m in self.messages:
            for _ in range((p in m.receivers) * d.pick([1, 1, 1, 1, 2])):
                inside += ["", *self._handler(p, m)]
        for m in self.messages:  # each possible sender gets an action that sends
            if p.name in m.senders:
                inside += ["", *self._action(p, m)]
        for _ in range(d.upto(1) if self.messages else 1 + d.upto(2)):
            inside += ["", *self._action(p)]
        self.own = []
        if d.chance(20):
            inside += ["", "on restart", *indent(Body(self, p, list(me) + p.vars).block(1))]
        head = f"process {p.name}" if p.ident is None else f"process {self.world.show(p.ident)}"
        return [f"single {head}" if p.ident is None else head, *indent(inside)]

    def _own_definition(self, p: Process) -> list[str]:
        """Sometimes, a definition that reads the variables of the process; expressions use it like
        a variable.
        """
        self.own = []
        if not self.dice.chance(20):
            return []
        name = self.world.fresh("o")
        t = self.types.small(16, 1)
        phrases = Phrases(self.dice, self.world, [*p.vars, *self.world.params])
        if isinstance(t, BagOf) or not phrases.can_make(t):
            return []
        self.own = [Place(name, t)]
        return [f"def {name}: {self.world.show(t)} = {phrases.value(t, 2)}"]

    def _handler(self, p: Process, m: Message) -> list[str]:
        d = self.dice
        w = self.world
        known = [Place(w.fresh("b"), t) if d.chance(85) else Place("_", t) for _, t in m.fields]
        text = f"on {m.name}" + (f"({', '.join(k.text for k in known)})" if known else "")
        places = [k for k in known if k.text != "_"]
        if m.asked:
            sender = next(x for x in self.processes if x.name in m.senders)
            assert sender.ident
            places.append(Place(w.fresh("s"), sender.ident))
            text += f" from {places[-1].text}"
        if p.ident:
            places.append(Place("self", p.ident))
        body = Body(self, p, places + p.vars + self.own)
        drop = list[str]()
        if self.network == "set" and d.chance(35):
            drop = [f"discard {body.phrases.condition(1)}"]
        return [text, *indent([*drop, *body.block(2)])]

    def _action(self, p: Process | None, sends: Message | None = None) -> list[str]:
        d = self.dice
        w = self.world
        params = [Place(w.fresh("p"), self.types.key()) for _ in range(d.pick([0, 0, 1, 1, 2]))]
        places = list(params)
        if p is None:
            places += self.globals + self.everywhere()
            if w.sorts and not any(isinstance(x.type, Sort) for x in params) and d.chance(70):
                params.append(Place(w.fresh("p"), d.pick(w.sorts)))
                places.append(params[-1])
        else:
            places += p.vars + self.own + ([Place("self", p.ident)] if p.ident else [])
        if w.quorums and d.chance(20):
            quorum, sort = d.pick(w.quorums)
            params.append(Place(w.fresh("p"), Set(sort)))
            places.append(params[-1])
            text = {params[-1].text: quorum}
        else:
            text = {}
        name = w.fresh("Act")
        head = f"action {name}" + (
            f"({', '.join(f'{x.text}: {text.get(x.text, w.show(x.type))}' for x in params)})"
            if params
            else ""
        )
        return [head, *indent(Body(self, p, places).block(2, sends))]

    def everywhere(self) -> list[Place]:
        """The variables of processes, as seen from outside."""
        variables = [
            (self._outer_name(p, v), MapOf(p.ident, v.type) if p.ident else v.type)
            for p in self.processes
            for v in p.vars
        ]
        return [Place(name, t, name) for name, t in variables]

    def _outer_name(self, p: Process, v: Place) -> str:
        """The name of a process variable outside the process."""
        name = p.name if p.ident is None else self.world.show(p.ident)
        return f"{name}.{v.text}" if v.text in self.shared else v.text

    # properties

    def _properties(self) -> None:
        d = self.dice
        every = self.globals + self.everywhere() + self.ghosts + self.world.params
        phrases = Phrases(d, self.world, every, self.sent if self.messages else None)
        self.lines.append("")
        for i in range(d.pick([0, 0, 1, 1, 2])):
            self._property(f"invariant Inv{i}", lambda: self._invariant(phrases))
        if d.chance(30):
            self._property("step Step0", lambda: self._step(every))
        if d.chance(35):
            self._property("reachable Reach0", lambda: phrases.condition(2))
        if d.chance(25):
            risk = self.world.risk
            self.world.risk = 0
            self._property("terminal", lambda: d.pick(["true", phrases.condition(2)]))
            self.world.risk = risk

    def _property(self, head: str, expr: Callable[[], str]) -> None:
        try:
            self.lines.append(f"{head}: {expr()}")
        except Impossible:
            self.lines.append(f"{head}: true")

    def _invariant(self, phrases: Phrases) -> str:
        """A condition that is usually true in most states."""
        d = self.dice
        if d.chance(15):
            return phrases.condition(3)
        if d.chance(20):
            return f"({phrases.condition(2)}) or true"
        actions = re.findall(r"^ *(?:\w+ )*action (\w+)", "\n".join(self.lines), re.MULTILINE)
        if d.chance(20) and (once := [a for a in actions if actions.count(a) == 1]):
            return f"enabled {d.pick(once)} or {phrases.condition(2)}"
        if self.messages and d.chance(15):
            return f"in_flight <= {1 + d.upto(3)}"
        unlikely = [phrases.equality(1).replace("!=", "==", 1) for _ in range(2 + d.upto(2))]
        return "not (" + " and ".join(f"({c})" for c in [*unlikely, phrases.condition(2)]) + ")"

    def _step(self, every: list[Place]) -> str:
        vars_ = [p for p in every if p.var]
        primed = [replace(p, text=f"{p.text}'") for p in vars_]
        phrases = Phrases(
            self.dice, self.world, [*every, *primed], self.sent if self.messages else None
        )
        if self.dice.chance(30):
            return phrases.condition(2)
        then = Phrases(self.dice, self.world, primed + self.world.params)
        before = Phrases(self.dice, self.world, every)
        parts_ = [
            before.equality(1).replace("!=", "==", 1),
            then.equality(1).replace("!=", "==", 1),
            phrases.condition(2),
        ]
        return "not (" + " and ".join(f"({c})" for c in parts_) + ")"

    def sent(self, phrases: Phrases) -> str:
        """A random `sent M(…)` expression."""
        d = self.dice
        m = self.dice.pick(self.messages)
        text = f"sent {m.name}"
        if m.fields and not d.chance(15):
            shown = [
                phrases.value(t, 1) if phrases.can_make(t) and d.chance(60) else "_"
                for _, t in m.fields
            ]
            if d.chance(30):  # a number that may be outside the field's range
                shown = [
                    phrases.comparand(t, 0) if isinstance(t, Int) else x
                    for x, (_, t) in zip(shown, m.fields, strict=True)
                ]
            text += f"({', '.join(shown)})"
        if m.addressed and d.chance(50) and phrases.can_make(m.receivers[0].ident):  # type: ignore[arg-type]
            text += f" to ({phrases.value(m.receivers[0].ident, 0)})"  # type: ignore[arg-type]
        if m.asked and d.chance(50):
            ident = next(p.ident for p in self.processes if p.name in m.senders)
            assert ident
            if phrases.can_make(ident):
                text += f" from ({phrases.value(ident, 0)})"
        return f"({text})"

    # the instance

    def _instance(self) -> None:
        d = self.dice
        self.lines += [
            "",
            f"instance main: {', '.join(f'{n} = {v}' for n, v in self.sizes.items())}".rstrip(),
        ]
        items = [x for p in self.processes for x in self._process_faults(p)]
        if self.network != "set" and self.messages:
            for kind in ("loss", "duplication"):
                if d.chance(25):
                    items.append(
                        f"fault {kind}{d.pick(['', '(' + self.messages[0].name + ')'])} <= "
                        f"{d.upto(1) + 1}"
                    )
        if d.chance(15):
            risk = self.world.risk
            self.world.risk = 0
            phrases = Phrases(d, self.world, self.globals + self.everywhere())
            more = (
                f"in_flight <= {d.upto(2)}"
                if self.messages and d.chance(30)
                else f"({phrases.condition(1)})"
            )
            items.append(f"bound ({phrases.condition(1)}) or {more}")
            self.world.risk = risk
        if not self.sizes and not items:
            items = ["slow"]
        self.lines += indent(items)

    def _process_faults(self, p: Process) -> Iterator[str]:
        d = self.dice
        name = p.name
        name = p.name if p.ident is None else self.world.show(p.ident)
        if d.chance(30):
            yield f"fault crash({name}) <= {1 + d.upto(1)}"
        if d.chance(20):
            yield f"fault stop({name}) <= {1 + d.upto(1)}"
        contents = [
            card(Record(m.name, tuple(m.fields))) for m in self.messages if p.name in m.senders
        ]
        # each possible content is a transition
        if contents and max(contents) <= 12 and d.chance(25):
            yield f"fault byzantine({name}) <= {d.upto(1) + 1}"
        for v in p.vars:
            if d.chance(15):
                yield f"{d.pick(['volatile', 'durable'])} {self._outer_name(p, v)}"


def write(dice: Dice) -> str:
    """One random spec."""
    return Writer(dice).text()


def specs() -> st.SearchStrategy[str]:
    """Random specs of every kind, each from a seed.

    The seed is drawn bit by bit.  For an integer, Hypothesis would also try the constants of all
    loaded modules, so a test would draw other specs when it runs alone.
    """
    seeds = st.tuples(*[st.booleans()] * 32).map(
        lambda bits: sum(bit << i for i, bit in enumerate(bits))
    )
    return seeds.map(lambda seed: attempted(random.Random(seed).randint))


@st.composite
def shrinking_specs(draw: Any) -> str:
    """Random specs that Hypothesis can shrink: it draws every random choice itself, and prefers the
    simple ones.
    """
    return attempted(lambda low, high: draw(st.integers(low, high)))


def attempted(throw: Callable[[int, int], int]) -> str:
    """One random spec.

    `throw(low, high)` makes the choices.  If they lead to no spec, Hypothesis rejects the
    example.
    """
    try:
        return write(Dice(throw))
    except Impossible:
        reject()


__all__ = ["Dice", "shrinking_specs", "specs", "write"]
