"""Random bodies of actions, as text: every kind of statement, valid by construction.

The rules of the language: a variable assigned twice on a path is read in between, the iterations of
a `for` commute, and a process accesses only its own variables.
"""

from __future__ import annotations

from collections.abc import Callable
from typing import TYPE_CHECKING

from phrases import Impossible, Phrases, Place, differ_in_capacity, literal, parts

from spectrace.core.spec.typed.subtyping import union_shapes
from spectrace.core.spec.typed.types import BagOf, Int, MapOf, Option, Record, Seq, Set, Type

if TYPE_CHECKING:
    from models import Message, Process, Writer


def indent(lines: list[str]) -> list[str]:
    return [f"    {x}" if x else "" for x in lines]


class Body:
    """The statements of one action.

    `pending`: variables assigned on this path, which must be read before another assignment.
    """

    def __init__(self, writer: Writer, process: Process | None, places: list[Place]) -> None:
        self.w = writer
        self.dice = writer.dice
        self.world = writer.world
        self.process = process
        write_sent = writer.sent if process is None and writer.messages else None
        self.phrases = Phrases(self.dice, self.world, [*places, *self.world.params], write_sent)
        self.writable = [p for p in places if p.var]
        self.pending: set[str] = set()
        self.depth = 2

    def block(self, average: int, sends: Message | None = None) -> list[str]:
        """Perhaps a guard, then about `average` statements.

        `sends`: a message that one more statement sends, if it can.
        """
        d = self.dice
        lines = list[str]()
        if d.chance(45):
            lines += self.attempt(self.require)
        n = average - 1 + d.upto(2)
        for i in range(n):
            lines += self.attempt(self.statement)
            if sends and i == n // 2:
                lines += self.attempt(lambda: self.send(sends))
        if sends and not any(f"send {sends.name}" in x for x in lines):
            lines += self.attempt(lambda: self.send(sends))
        if self.w.ghosts and d.chance(60):
            lines += self.attempt(self.ghost)
        return [*lines, *(f for f in self.w.filters if d.chance(85))] or ["pass"]

    def attempt(self, f: Callable[[], list[str]]) -> list[str]:
        try:
            return f()
        except Impossible:
            return []

    def statement(self) -> list[str]:
        d = self.dice
        often = [self.assign] * 4 + [self.increment] * 2 + [self.merge_collections] * 2
        kinds = [*often, self.branch, self.let, self.choose, self.require, self.loop]
        return d.pick(kinds)()  # type: ignore[no-any-return]

    def require(self) -> list[str]:
        return [f"require {self.phrases.condition(2)}"]

    def target(self, places: list[Place]) -> tuple[str, Type, Place, bool]:
        """A target of an assignment: its text, its type, its variable, and whether it is the whole
        variable.
        """
        d = self.dice
        p = self.dice.pick(places)
        text = p.text
        t = p.type
        while d.chance(70):
            if isinstance(t, MapOf) and self.phrases.can_make(t.key):
                text = f"{text}[{self.phrases.value(t.key, 1)}]"
                t = t.val
            elif isinstance(t, Record):
                f, ft = d.pick(t.fields)
                text = f"{text}.{f}"
                t = ft
            elif isinstance(t, Seq) and d.chance(self.world.risk):
                text = f"{text}[{d.upto(1)}]"
                t = t.elem
            else:
                break
        return text, t, p, text == p.text

    def assign(self, places: list[Place] | None = None) -> list[str]:
        places = self.writable if places is None else places
        if not places:
            raise Impossible
        text, t, p, whole = self.target(places)
        value = self.phrases.value(t, 2)
        if value == text:  # avoid `x := x`
            value = self.phrases.constructed(t)
        if whole and p.text in self.pending:
            value = (
                f"{value} if {p.text} == {self.phrases.value(p.type, 0)} else "
                f"{self.phrases.value(t, 1)}"
            )
        if whole:
            self.pending.add(p.text)
        return [f"{text} := {value}"]

    def merge_collections(self) -> list[str]:
        """Adds to a set or sequence the elements of one with another capacity, if there is such a
        pair.
        """
        candidates = [
            (p, path, t)
            for p in self.writable
            for path, t in parts(p.type, 2)
            if isinstance(t, Set | Seq)
            and any(
                differ_in_capacity(t, x) for q in self.phrases.places for _, x in parts(q.type, 2)
            )
        ]
        candidates = [
            f
            for f in candidates
            if self.phrases.has_keys(f[1]) and not any(str(s).startswith("[") for s in f[1])
        ]
        if not candidates:
            return self.assign()
        p, path, t = self.dice.pick(candidates)
        text = self.phrases.read((p, path))
        other = self.phrases.pick_place(lambda x: differ_in_capacity(t, x))
        if other is None:
            raise Impossible
        if not path:
            if p.text in self.pending:
                raise Impossible
            self.pending.add(p.text)
        fits = f"len({text} + {other}) <= {t.cap}"
        if isinstance(t, Seq):
            value = self.dice.pick([f"{text} + {other}", f"{other} + {text}"])
        else:
            value = f"{text} {self.dice.pick(['|', '|', '&', '-'])} {other}"
        line = f"{text} := {value}"
        return [line] if t.cap is None or self.phrases.risky() else [f"if {fits}", f"    {line}"]

    def increment(self) -> list[str]:
        """x += e, x -= e"""
        d = self.dice
        if not self.writable:
            raise Impossible
        text, t, p, whole = self.target(self.writable)
        if isinstance(t, Int) and isinstance(t.hi, int):
            if whole:
                self.pending.add(p.text)
            up = [f"{text} += 1"], f"{text} < {t.hi}"
            down = [f"{text} -= 1"], f"{text} > {literal(int(t.lo))}"  # type: ignore[arg-type]
            body, guard = d.pick([up, up, down])
            return (
                body
                if self.phrases.risky()
                else d.pick([[f"if {guard}", *indent(body)], [f"require {guard}", *body]])
            )
        if isinstance(t, Set) and self.phrases.can_make(t.elem):
            if whole:
                self.pending.add(p.text)
            x = self.phrases.value(t.elem, 1)
            op = d.pick(["+=", "+=", "-="])
            body = [f"{text} {op} {{{x}}}"]
            return (
                body
                if t.cap is None or op == "-=" or self.phrases.risky()
                else [f"if len({text}) < {t.cap}", *indent(body)]
            )
        return self.assign()

    def ghost(self) -> list[str]:
        text, t, p, whole = self.target(self.w.ghosts)
        if whole and p.text in self.pending:
            raise Impossible
        with self.phrases.in_scope(*self.w.ghosts):
            value = self.phrases.value(t, 1)
        if whole:
            self.pending.add(p.text)
        return [f"{text} := {value}"]

    def let(self) -> list[str]:
        t = self.w.types.small(64, 1)
        name = self.world.fresh("y")
        # `none`, `{}` and `[]` have no type of their own, and a record of a union has a narrower
        # type
        says_little = isinstance(t, Set | Seq | BagOf | Option) or bool(union_shapes(t))
        value = self.phrases.place_of(t) if says_little else self.phrases.value(t, 2)
        if value is None:
            raise Impossible
        self.phrases.places.append(Place(name, t))
        return [f"let {name} = {value}"]

    def choose(self) -> list[str]:
        name = self.world.fresh("c")
        where = ""
        domain, of = self.phrases.domain(1)
        with self.phrases.in_scope(Place(name, of)):
            if self.dice.chance(40):
                where = f" where {self.phrases.condition(1)}"
        self.phrases.places.append(Place(name, of))
        if not where and self.dice.chance(25):
            second = self.world.fresh("c")
            (domain2, of2) = self.phrases.domain(0)
            self.phrases.places.append(Place(second, of2))
            return [f"choose {name} in {domain}, {second} in {domain2}"]
        return [f"choose {name} in {domain}{where}"]

    def branch(self) -> list[str]:
        if self.depth == 0:
            return self.assign()
        self.depth -= 1
        before = list(self.phrases.places)
        pending = set(self.pending)
        after = set(pending)
        lines = list[str]()
        arms = ["if", *["elif"] * self.dice.pick([0, 0, 1]), *["else"] * self.dice.upto(1)]
        for arm in arms:
            head = arm if arm == "else" else f"{arm} {self.phrases.condition(1)}"
            self.pending = set(pending)
            body = [x for _ in range(1 + self.dice.upto(1)) for x in self.attempt(self.statement)]
            lines += [head, *indent(body or ["pass"])]
            after |= self.pending
            self.phrases.places = list(before)
        self.pending = after
        self.depth += 1
        return lines

    def loop(self) -> list[str]:
        """A `for` whose iterations commute: it writes at its own index, adds to a set that it does
        not read, or sends.
        """
        d = self.dice
        name = self.world.fresh("e")
        domain, of = self.phrases.domain(1)
        own = [p for p in self.writable if isinstance(p.type, MapOf) and p.type.key == of]
        sets = [p for p in self.writable if isinstance(p.type, Set)]
        with self.phrases.in_scope():
            lines = self._loop_body(d.upto(2), name, of, own, sets)
        roots = {p.text.split("[")[0] for p in sets if any(p.text in line for line in lines)}
        if domain.split("[")[0] in roots:
            domain = f"({domain}).copy()"  # a set must not change during a loop over it
        return [f"for {name} in {domain}", *indent(lines)]

    def _loop_body(
        self, kind: int, name: str, of: Type, own: list[Place], sets: list[Place]
    ) -> list[str]:
        if kind == 0 and own:
            return self._loop_own(name, self.dice.pick(own))
        if kind == 1 and sets:
            return self._loop_gather(name, of, self.dice.pick(sets))
        if self.process is None or not self._sendable(name, of):
            raise Impossible
        return self._loop_send(name, of)

    def _without(self, *gone: Place) -> list[Place]:
        return [
            p
            for p in self.phrases.places
            if p.var not in {g.var for g in gone} and p not in self.w.own
        ]

    def _loop_own(self, name: str, p: Place) -> list[str]:
        assert isinstance(p.type, MapOf)
        cell = Place(f"{p.text}[{name}]", p.type.val)
        self.phrases.places = [*self._without(p), Place(name, p.type.key), cell]
        line = f"{cell.text} := {self.phrases.value(p.type.val, 2)}"
        return (
            [f"if {self.phrases.condition(1)}", f"    {line}"] if self.dice.chance(40) else [line]
        )

    def _loop_gather(self, name: str, of: Type, p: Place) -> list[str]:
        assert isinstance(p.type, Set)
        self.pending.add(p.text)
        self.phrases.places = [*self._without(p), Place(name, of)]
        if not self.phrases.can_make(p.type.elem) or (
            p.type.cap is not None and not self.phrases.risky()
        ):
            raise Impossible
        line = f"{p.text} {self.dice.pick(['+=', '-='])} {{{self.phrases.value(p.type.elem, 1)}}}"
        return (
            [f"if {self.phrases.condition(1)}", f"    {line}"] if self.dice.chance(40) else [line]
        )

    def _sendable(self, name: str, of: Type) -> list[Message]:
        mine = self.process.name if self.process else ""
        candidates = [m for m in self.w.messages if mine in m.senders]
        return [
            m
            for m in candidates
            if (m.addressed and m.receivers[0].ident == of)
            or (self.w.network != "fifo" and not m.addressed)
        ]

    def _loop_send(self, name: str, of: Type) -> list[str]:
        m = self.dice.pick(self._sendable(name, of))
        with self.phrases.in_scope(Place(name, of)):
            return self.send(m, name if m.addressed else None)

    def send(self, m: Message, to: str | None = None) -> list[str]:
        if not all(self.phrases.can_make(t) for _, t in m.fields):
            raise Impossible
        args = [self.phrases.value(t, 1) for _, t in m.fields]
        text = f"send {m.name}" + (f"({', '.join(args)})" if args else "")
        if m.addressed:
            ident = m.receivers[0].ident
            assert ident
            text += f" to {to or self.phrases.value(ident, 1)}"
        return [text]
