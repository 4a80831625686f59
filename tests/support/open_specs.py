"""Random small specs with open sizes, as text: parameters in bounds, types that differ only in
their bounds, and every kind of value, message, process, fault and loop.

A spec is well-typed but otherwise arbitrary: it may have spec faults, and most of its properties
are false at some size.  Its names are keywords of SMT-LIB and names used by the encodings, to
provoke clashes.
"""

from __future__ import annotations

import random
from contextlib import suppress
from dataclasses import dataclass, field

NAMES_TEXT = (
    "Int Real Bool String Array Set Seq List BitVec RoundingMode Unicode select store concat "
    "extract member members "
    "distinct ite par assert one other size use sat unsat check Const insert head tail nil pair "
    "first second x y k v i q a "
    "junk few start ask seen goal clause param params least greatest top quorum find xor div mod "
    "rem abs to_int to_real is "
    "re str repeat lambda bvadd root declare assertions status model value values state step_ "
    "fresh unknown get_value some "
    "empty reset push pop there domain range_ array_ext card complement union intersection "
    "difference singleton under over "
    "when present item length "
)
WORDS = NAMES_TEXT.split()

LARGE = [2**31, 2**32, 2**53, 2**63, 2**64]  # limits of machine number types


@dataclass(frozen=True)
class T:
    """A type.  kind: bool, int, sort, enum, opt, set, map, seq, bag, tup, rec, union, or one (a
    single process).
    """

    kind: str
    text: str
    parts: tuple[T, ...] = ()


BOOL = T("bool", "bool")


def option(t: T) -> T:
    return T("opt", f"{t.text}?", (t,))


def comparable(a: T, b: T) -> bool:
    """Can values of these two types be compared?"""
    if "opt" in (a.kind, b.kind):
        return comparable(
            a.parts[0] if a.kind == "opt" else a, b.parts[0] if b.kind == "opt" else b
        )
    if a.kind != b.kind or len(a.parts) != len(b.parts):
        return False
    if a.kind == "map":
        return a.parts[0] == b.parts[0] and comparable(a.parts[1], b.parts[1])
    if a.kind in ("set", "seq", "bag", "tup"):
        return all(map(comparable, a.parts, b.parts))
    return a.kind == "int" or a.text == b.text


@dataclass
class Known:
    """A readable expression in scope, with its type."""

    text: str
    type: T


@dataclass
class Spec:
    """A generated spec: its text, and the names of its sorts and numeric parameters."""

    text: str
    sorts: list[str]
    numbers: list[str]


class Impossible(Exception):
    """No value of the required type is in scope."""


@dataclass
class Writer:
    """Writes one spec.

    `counted`: may it have bags, and sets with a capacity?  `scope`: what expressions can read
    here.
    """

    rng: random.Random
    counted: bool = True
    lines: list[str] = field(default_factory=list)
    variables: list[Known] = field(default_factory=list)
    scope: list[Known] = field(default_factory=list)
    messages: dict[str, tuple[T, ...]] = field(default_factory=dict)
    may_use_sent: bool = False
    primed: bool = False
    network: str = "set"
    # the range of each numeric type, by its name
    bounds: dict[str, str] = field(default_factory=dict)

    def __post_init__(self) -> None:
        self.unused_names = self.rng.sample(WORDS, len(WORDS))
        self.arithmetic = self.chance(60)  # without it, the encoding separates numeric types

    # ── names and dice ──

    def name(self) -> str:
        return self.unused_names.pop()

    def chance(self, percent: int) -> bool:
        return self.rng.randrange(100) < percent

    def pick(self, xs):  # type: ignore[no-untyped-def]
        return self.rng.choice(xs)

    # ── declarations ──

    def spec(self) -> Spec:
        say = self.lines.append
        say(f"protocol {self.name()}")
        self.sorts = [T("sort", self.name()) for _ in range(self.pick([1, 1, 2]))]
        say("sort " + ", ".join(t.text for t in self.sorts))
        self.numbers = [self.name() for _ in range(self.pick([0, 1, 2, 2]))]
        self.lines += [f"param {n}: int" for n in self.numbers]
        members = [self.name() for _ in range(self.pick([2, 3]))]
        self.enum = T("enum", self.name())
        say(f"enum {self.enum.text} = {', '.join(members)}")
        self.members = members
        self.ranges = self._ranges()
        self.record = None
        if self.chance(30):
            self.fields = [(self.name(), self.scalar()) for _ in range(2)]
            self.record = T("rec", self.name())
            say(f"record {self.record.text}({', '.join(f'{f}: {t.text}' for f, t in self.fields)})")
        self.quorums = self._quorums()
        self._network()
        for _ in range(self.pick([1, 2]) if self.processes else self.pick([2, 3])):
            self._variable(self.lines, "var", self.variables, self.type())
        globals_ = list(self.variables)
        self.definition = self._definition()
        for p in self.processes:
            self._process(p)
        self.variables = globals_ + self.process_variables
        for _ in range(1 if self.processes else 2):
            self._action(self.lines, self.variables, True)
        self._properties()
        sizes = [f"{t.text} = 2" for t in self.sorts] + [f"{n} = 2" for n in self.numbers]
        say(f"instance {self.name()}: " + ", ".join([*sizes, *self._faults()]))
        if self.chance(15):
            self.scope = list(self.variables)
            self.may_use_sent = False
            say(f"    bound {self.attempt(lambda: self.condition(1))}")
        return Spec("\n".join([*self.lines, ""]), [t.text for t in self.sorts], self.numbers)

    def _ranges(self) -> list[T]:
        """Numeric types, some of which differ only in their names or bounds."""
        ranges = [f"0..{n}" for n in self.numbers]
        rest = ["0..2", "0..1"]
        for n in self.numbers:
            rest += [f"0..{n} + 1", f"0..max({n} - 1, 0)", f"0..max({n} - 2, 0)", f"-1..{n}"]
        out = []
        self.large = self.pick(LARGE) if self.chance(20) else 0
        if self.large:
            ranges.append(f"{self.large - 1}..{self.large + 1}")
        for text in [*ranges, *self.rng.sample(rest, 1 + self.arithmetic)]:
            self.bounds[text] = text
            if self.chance(40):
                name = self.name()
                self.bounds[name] = text
                self.lines.append(f"type {name} = {text}")
                out.append(T("int", name))
            out.append(T("int", text))
        self.aliases = [t for t in out if ".." not in t.text]
        return out

    def scalar(self) -> T:
        return self.pick(
            [
                *self.sorts,
                *self.sorts,
                self.pick(self.ranges),
                self.pick(self.ranges),
                self.enum,
                BOOL,
            ]
        )

    def small(self) -> T:
        """A type for an element, a field or a parameter."""
        t = self.scalar()
        if self.chance(25):
            return option(t)
        if self.chance(8):
            u = self.scalar()
            return T("tup", f"({t.text}, {u.text})", (t, u))
        return self.record if self.record and self.chance(8) else t

    def key(self) -> T:
        return self.pick([*self.sorts, *self.sorts, self.enum, *self.aliases])

    def type(self, depth: int = 2) -> T:
        kinds = (
            ["small"] * 6
            + ["set"] * 3
            + ["map"] * 3
            + ["seq", "seq"] * self.arithmetic
            + ["bag"] * self.counted
        )
        kind = self.pick(kinds) if depth else "small"
        if kind == "small":
            return self.small()
        e = self.small() if self.chance(80) or kind == "set" else self.type(depth - 1)
        if kind == "map":
            k = self.key()
            return T("map", f"map {k.text} -> {e.text}", (k, e))
        cap = (
            ""
            if kind == "set" and not (self.counted and self.chance(10))
            else f", {self.pick(['1', '2', *self.numbers])}"
        )
        return T(kind, f"{kind}[{e.text}{cap}]", (e,))

    def _quorums(self) -> list[tuple[str, T]]:
        families: list[tuple[str, T]] = []
        if self.chance(25):
            s = self.pick(self.sorts)
            n = self.name()
            self.lines.append(f"quorum {n} of {s.text}")
            families.append((n, s))
        if self.chance(25):
            s = self.pick(self.sorts)
            n = self.name()
            q = self.name()
            least = self.pick(["1", "2", *self.numbers])
            self.lines.append(
                f"quorum {n}({q}) of {s.text} where len({q}) {self.pick(['>=', '>=', '<='])} "
                f"{least}"
            )
            families.append((n, s))
        return families

    def _network(self) -> None:
        self.processes: list[T] = []
        self.process_variables: list[Known] = []
        self.receivers: dict[str, T] = {}
        if self.chance(45):
            return
        self.processes = [self.pick([*self.sorts, *self.sorts, T("one", self.name())])]
        self.network = self.pick(["set", "set", "set", "bag", "fifo"])
        self.lines.append(
            "network set" if self.network == "set" else f"network {self.network} capacity 2"
        )
        for _ in range(self.pick([1, 2])):
            m = self.name()
            fields = tuple(
                self.pick([BOOL, self.small(), self.small()])
                for _ in range(self.pick([0, 1, 1, 2]))
            )
            self.messages[m] = fields
            self.receivers[m] = self.pick(self.processes)
            params = ", ".join(f"{self.name()}: {t.text}" for t in fields)
            self.lines.append(f"message {m}({params})" if params else f"message {m}")

    def _variable(self, lines: list[str], word: str, into: list[Known], t: T) -> None:
        name = self.name()
        self.scope = []
        self.may_use_sent = False
        start = f"= {self.start(t)}"
        if (self.chance(10) and t.kind in ("sort", "enum")) or (
            t.kind == "int" and t in self.aliases and self.chance(20)
        ):
            start = f"in {t.text}"
        lines.append(f"{word} {name}: {t.text} {start}")
        into.append(Known(name, t))

    def start(self, t: T) -> str:
        """An initial value."""
        if t.kind == "map":
            k = self.name()
            return f"{{{k}: {self.start(t.parts[1])} for {k} in {t.parts[0].text}}}"
        if t.kind in ("set", "bag") and self.chance(80):
            return "{}"
        if t.kind == "seq" and self.chance(80):
            return "[]"
        if t.kind == "opt" and self.chance(70):
            return "none"
        if t.kind == "int" and self.chance(80):
            return str(self.large) if str(self.large - 1) in self.bounds[t.text] else "0"
        try:
            return self.value(t, 1)
        except Impossible:
            return {"set": "{}", "bag": "{}", "seq": "[]", "opt": "none"}.get(
                t.kind
            ) or self.chosen(t)

    def chosen(self, t: T) -> str:
        raise Impossible

    def _definition(self) -> tuple[str, T, T] | None:
        if not self.chance(25):
            return None
        name = self.name()
        p = self.name()
        t = self.small()
        r = self.pick([BOOL, self.small()])
        self.scope = [Known(p, t)]
        self.may_use_sent = False
        try:
            self.lines.append(f"def {name}({p}: {t.text}): {r.text} = {self.value(r, 2)}")
        except Impossible:
            return None
        return name, t, r

    def _process(self, p: T) -> None:
        mine: list[Known] = []
        inside: list[str] = []
        for _ in range(self.pick([1, 2])):
            self._variable(inside, self.pick(["var", "var", "durable"]), mine, self.type(1))
        me = [Known("self", p)] if p.kind != "one" else []
        for m in self.messages:
            head, known = self.handler(m)
            body = self.body([*known, *me], mine, False)
            if self.network == "set" and self.chance(15):
                self.scope = [*known, *me, *mine]
                self.may_use_sent = False
                body = [f"discard {self.attempt(lambda: self.condition(1))}", *body]
            inside += [head, *("    " + x for x in body)]
        self._action(inside, mine, False, me)
        if self.chance(25):
            inside += ["on restart", *("    " + x for x in self.body(me, mine, False))]
        word = "single process" if p.kind == "one" else "process"
        self.lines += [f"{word} {p.text}", *("    " + x for x in inside)]
        for v in mine:
            whole = (
                v.type
                if p.kind == "one"
                else T("map", f"map {p.text} -> {v.type.text}", (p, v.type))
            )
            self.process_variables.append(Known(v.text, whole))

    def handler(self, m: str) -> tuple[str, list[Known]]:
        """The first line of a handler, and the names that it binds."""
        known = [Known(self.name(), t) for t in self.messages[m]]
        fields = f"({', '.join(x.text for x in known)})" if known else ""
        return f"on {m}{fields}", known

    def _faults(self) -> list[str]:
        out = []
        for p in self.processes:
            out += [
                f"fault {kind}({p.text}) <= {self.pick([1, 2])}"
                for kind in ("crash", "stop")
                if self.chance(30)
            ]
            if self.network != "set":
                out += [f"fault {kind} <= 1" for kind in ("loss", "duplication") if self.chance(30)]
        return out

    # ── actions ──

    def _action(
        self,
        lines: list[str],
        variables: list[Known],
        is_global: bool,
        me: list[Known] | None = None,
    ) -> None:
        params = []
        known = list(me or [])
        for _ in range(self.pick([0, 1, 1, 2])):
            name = self.name()
            t = self.small()
            params.append(f"{name}: {t.text}")
            known.append(Known(name, t))
        if self.quorums and self.chance(30):
            (family, s) = self.pick(self.quorums)
            name = self.name()
            params.append(f"{name}: {family}")
            known.append(Known(name, T("set", f"set[{s.text}]", (s,))))
        head = f"action {self.name()}" + (f"({', '.join(params)})" if params else "")
        lines += [head, *("    " + x for x in self.body(known, variables, is_global))]

    def body(self, known: list[Known], variables: list[Known], is_global: bool) -> list[str]:
        self.scope = [*known, *variables]
        self.may_use_sent = is_global and bool(self.messages)
        lines: list[str] = []
        todo = self.rng.sample(variables, min(len(variables), self.pick([1, 1, 2, 3])))
        if self.chance(45):
            lines.append(f"require {self.attempt(lambda: self.condition(1))}")
        if self.chance(15):
            lines += self._let()
        for v in todo:
            try:
                lines += self.change(v, is_global)
            except Impossible:
                continue
        if (
            self.messages
            and self.chance(75 if is_global else 50)
            and not (is_global and self.network == "fifo")
        ):
            with suppress(Impossible):
                lines += self.send()
        return lines or ["pass"]

    def _let(self) -> list[str]:
        name = self.name()
        t = self.scalar()
        if self.chance(50):
            sets = [x for x in self.scope if x.type.kind == "set"]
            domain = self.pick(
                [
                    *sets,
                    *(
                        Known(t.text, T("set", "", (t,)))
                        for t in (*self.sorts, *self.aliases, self.enum)
                    ),
                ]
            )
            self.scope.append(Known(name, domain.type.parts[0]))
            return [f"choose {name} in {domain.text}"]
        value = self.attempt(lambda: self.value(t, 1), "")
        if not value:
            return []
        self.scope.append(Known(name, t))
        return [f"let {name} = {value}"]

    def change(self, v: Known, is_global: bool) -> list[str]:
        """A statement that writes the variable."""
        t = v.type
        text = v.text
        if t.kind == "map" and self.chance(25):
            return self.loop(v)
        if t.kind == "set" and self.chance(20):
            return self.gather(v)
        while t.kind == "map" and self.chance(80):
            text = f"{text}[{self.value(t.parts[0], 1)}]"
            t = t.parts[1]
        if t.kind == "set" and self.chance(60):
            return [f"{text} {self.pick(['+=', '+=', '-='])} {{{self.value(t.parts[0], 1)}}}"]
        if t.kind == "int" and self.arithmetic and self.chance(40):
            return [f"{text} {self.pick(['+=', '+=', '-='])} 1"]
        lines = [f"{text} := {self.value(t, 2)}"]
        if self.chance(25):
            return [f"if {self.condition(1)}", f"    {lines[0]}"]
        return lines

    def loop(self, v: Known) -> list[str]:
        k = v.type.parts[0]
        name = self.name()
        before = self.scope
        cell = Known(f"{v.text}[{name}]", v.type.parts[1])
        self.scope = [x for x in before if x.text != v.text] + [cell, Known(name, k)]
        try:
            inner = [f"{cell.text} := {self.value(cell.type, 1)}"]
            if self.chance(30):
                inner = [f"if {self.condition(1)}", f"    {inner[0]}"]
            if self.messages and self.network != "fifo" and self.chance(60):
                inner += self.send()
        finally:
            self.scope = before
        return [f"for {name} in {self.domain(k)}", *("    " + x for x in inner)]

    def gather(self, v: Known) -> list[str]:
        k = self.key()
        name = self.name()
        before = self.scope
        self.scope = [x for x in before if x.text != v.text] + [Known(name, k)]
        try:
            line = f"{v.text} {self.pick(['+=', '+=', '-='])} {{{self.value(v.type.parts[0], 1)}}}"
        finally:
            self.scope = before
        domain = self.domain(k)
        return [f"for {name} in {domain}{'.copy()' * (domain == v.text)}", f"    {line}"]

    def domain(self, k: T) -> str:
        sets = [x.text for x in self.scope if x.type.kind == "set" and x.type.parts[0] == k]
        return self.pick([*sets, k.text])

    def send(self) -> list[str]:
        m = self.pick(list(self.messages))
        others = [n for n in self.messages if n != m] if self.may_use_sent else []
        args = ", ".join(
            self.sent(others) if t == BOOL and others and self.chance(60) else self.value(t, 1)
            for t in self.messages[m]
        )
        return [f"send {m}({args})" if args else f"send {m}"]

    # ── properties ──

    def _properties(self) -> None:
        self.scope = list(self.variables)
        for i in range(3):
            self.may_use_sent = bool(self.messages)
            self.lines.append(
                f"{self.pick(['invariant', 'invariant', 'lemma'])} P{i}: "
                f"{self.attempt(lambda: self.condition(3))}"
            )
        self.may_use_sent = False
        self.primed = True
        self.lines.append(f"step S: {self.attempt(lambda: self.condition(2))}")
        self.primed = False

    # ── expressions ──

    def attempt(self, f, other: str = "true") -> str:  # type: ignore[no-untyped-def]
        for _ in range(5):
            try:
                return str(f())
            except Impossible:
                pass
        return other

    def places(self, fits) -> list[Known]:  # type: ignore[no-untyped-def]
        """The readable expressions whose type satisfies `fits`, including items of maps and
        sequences, and fields.
        """
        matching = []
        for x in self.scope:
            text = (
                f"{x.text}'" if self.primed and x in self.variables and self.chance(50) else x.text
            )
            t = x.type
            if fits(t):
                matching.append(Known(text, t))
            if t.kind == "map" and fits(t.parts[1]):
                keys = [y.text for y in self.scope if y.type == t.parts[0]]
                matching += [Known(f"{text}[{self.pick(keys)}]", t.parts[1])] if keys else []
            if t.kind == "seq" and self.chance(10) and fits(t.parts[0]):
                matching.append(Known(self.pick([f"{text}[0]", f"last({text})"]), t.parts[0]))
            if t.kind == "tup":
                matching += [Known(f"{text}[{i}]", u) for i, u in enumerate(t.parts) if fits(u)]
            if t.kind == "rec":
                matching += [Known(f"{text}.{f}", u) for f, u in self.fields if fits(u)]
        return matching

    def value(self, t: T, depth: int) -> str:
        """An expression of this type; numbers may be out of range."""
        if t.kind == "bool" and self.may_use_sent and self.chance(35):
            return self.sent()
        here = self.places(
            lambda u: u.kind != "opt" and comparable(t, u) if t.kind != "opt" else comparable(t, u)
        )
        if here and self.chance(55):
            return str(self.pick(here).text)
        if depth > 0 and self.chance(8):
            return (
                f"({self.value(t, depth - 1)} if {self.condition(depth - 1)} else "
                f"{self.value(t, depth - 1)})"
            )
        if self.chance(6) and getattr(self, "definition", None) and self.definition[2] == t:
            return f"{self.definition[0]}({self.value(self.definition[1], 0)})"
        return str(getattr(self, f"_a_{t.kind}")(t, depth))

    def _a_bool(self, _: T, depth: int) -> str:
        return (
            f"({self.condition(depth - 1)})"
            if depth > 0 and self.chance(50)
            else self.pick(["true", "false"])
        )

    def _a_int(self, t: T, depth: int) -> str:
        if not self.arithmetic:
            return self.pick(["0", "0", *self.numbers])
        if depth <= 0 or self.chance(40):
            large = [str(self.large), str(self.large + 1)] if self.large else []
            return self.pick(["0", "0", "1", "2", *self.numbers, *self.numbers, *large])
        a = self.value(t, depth - 1)
        kind = self.pick(["+", "-", "%", "max", "min", "len", "fold"])
        if kind in ("+", "-"):
            return f"({a} {kind} 1)"
        if kind == "%":
            return (
                f"({a} + {self.value(t, 0)}) % "
                f"{self.pick(['2', '3', *(f'({n} + 1)' for n in self.numbers)])}"
            )
        if kind in ("max", "min"):
            return f"{kind}({a}, {self.value(t, depth - 1)})"
        rows = [x for x in self.scope if x.type.kind == "seq"]
        if kind == "len" and rows:
            return f"len({self.pick(rows).text})"
        sets = [x for x in self.scope if x.type.kind == "set" and x.type.parts[0].kind == "int"]
        return f"max({self.pick(sets).text} | {{0}})" if sets else a

    def _a_sort(self, t: T, depth: int) -> str:
        here = self.places(lambda u: comparable(t, u))
        if not here:
            raise Impossible
        x = self.pick(here)
        return f"the({x.text})" if x.type.kind == "opt" else x.text

    def _a_enum(self, _: T, __: int) -> str:
        return self.pick(self.members)

    def _a_opt(self, t: T, depth: int) -> str:
        return "none" if self.chance(30) else self.value(t.parts[0], depth - 1)

    def _a_tup(self, t: T, depth: int) -> str:
        return f"({', '.join(self.value(u, depth - 1) for u in t.parts)})"

    def _a_rec(self, t: T, depth: int) -> str:
        return f"{t.text}({', '.join(self.value(u, depth - 1) for _, u in self.fields)})"

    def _a_map(self, t: T, depth: int) -> str:
        k = self.name()
        before = self.scope
        self.scope = [*before, Known(k, t.parts[0])]
        try:
            return f"{{{k}: {self.value(t.parts[1], depth - 1)} for {k} in {t.parts[0].text}}}"
        finally:
            self.scope = before

    def _a_set(self, t: T, depth: int) -> str:
        e = t.parts[0]
        if depth > 0 and self.chance(30):
            return (
                f"({self.value(t, depth - 1)} {self.pick(['|', '&', '-'])} "
                f"{self.value(t, depth - 1)})"
            )
        if depth > 0 and self.chance(30):
            x = self.name()
            before = self.scope
            u = self.pick([*self.sorts, *self.aliases, self.enum])
            domain = self.domain(u)
            self.scope = [*before, Known(x, u)]
            try:
                where = f" if {self.condition(0)}" if self.chance(60) else ""
                return f"{{{self.value(e, 0)} for {x} in {domain}{where}}}"
            finally:
                self.scope = before
        return self.pick(
            ["{}", f"{{{self.value(e, depth - 1)}}}", f"{{{self.value(e, depth - 1)}}}"]
        )

    def _a_seq(self, t: T, depth: int) -> str:
        rows = self.places(lambda u: comparable(t, u) and u.kind == "seq")
        if rows and self.chance(50):
            s = self.pick(rows).text
            return self.pick(
                [
                    f"{s} + [{self.value(t.parts[0], depth - 1)}]",
                    f"{s}[0:len({s})]",
                    f"{s}[1:len({s})]",
                ]
            )
        return self.pick(["[]", f"[{self.value(t.parts[0], depth - 1)}]"])

    def _a_bag(self, t: T, depth: int) -> str:
        bags = self.places(lambda u: comparable(t, u) and u.kind == "bag")
        return f"add({self.pick(bags).text}, {self.value(t.parts[0], depth - 1)})" if bags else "{}"

    def condition(self, depth: int) -> str:
        """A boolean expression."""
        if depth > 0:
            kind = self.pick(
                [
                    "forall",
                    "forall",
                    "exists",
                    "and",
                    "or",
                    "implies",
                    "not",
                    "quorum",
                    "plain",
                    "plain",
                ]
            )
            if kind in ("forall", "exists"):
                return self.quantified(kind, depth)
            if kind == "quorum" and self.quorums:
                (family, s) = self.pick(self.quorums)
                q = self.name()
                before = self.scope
                self.scope = [*before, Known(q, T("set", f"set[{s.text}]", (s,)))]
                try:
                    return (
                        f"({self.pick(['forall', 'exists'])} {q}: {family}. "
                        f"{self.condition(depth - 1)})"
                    )
                finally:
                    self.scope = before
            if kind in ("and", "or", "implies"):
                return f"({self.condition(depth - 1)} {kind} {self.condition(depth - 1)})"
            if kind == "not":
                return f"(not {self.condition(depth - 1)})"
        return self.plain(max(depth, 0))

    def quantified(self, kind: str, depth: int) -> str:
        x = self.name()
        t = self.pick([*self.sorts, *self.sorts, *self.ranges, self.enum])
        before = self.scope
        sets = self.places(lambda u: u.kind == "set")
        domain = f": {t.text}"
        if sets and self.chance(35):
            s = self.pick(sets)
            domain = f" in {s.text}"
            t = s.type.parts[0]
        self.scope = [*before, Known(x, t)]
        try:
            return f"({kind} {x}{domain}. {self.condition(depth - 1)})"
        finally:
            self.scope = before

    def sent(self, among: list[str] | None = None) -> str:
        """A `sent` expression."""
        m = self.pick(among or list(self.messages))
        args = ", ".join("_" if self.chance(40) else self.value(t, 0) for t in self.messages[m])
        return f"sent {m}({args})" if args else f"sent {m}"

    def loosened(self, t: T) -> T:
        """A type that this one fits in."""
        if t.kind in ("set", "seq") and self.chance(50):
            e = t.parts[0]
            return T(t.kind, f"{t.kind}[{e.text}?]", (e if e.kind == "opt" else option(e),))
        return t

    def plain(self, depth: int) -> str:
        """A comparison, membership, or a `sent` expression."""
        if self.may_use_sent and self.chance(25):
            return self.sent()
        if not self.scope:
            return self.pick(["true", "false"])
        x = self.pick(self.places(lambda _: True))
        t = x.type
        if t.kind == "bool" and self.chance(70):
            return str(x.text)
        near = [y for y in self.places(lambda u: comparable(u, t)) if y.text != x.text]
        near += 2 * [y for y in near if y.type.text != t.text]
        other = (
            self.pick(near).text
            if near and self.chance(65)
            else self.value(self.loosened(t), depth)
        )
        if t.kind == "set" and self.chance(60):
            member = self.value(t.parts[0], 0)
            return self.pick(
                [f"{other} subset {x.text}", f"{x.text} subset {other}", f"{member} in {x.text}"]
            )
        if t.kind in ("int", "enum"):
            return f"{x.text} {self.pick(['==', '!=', '<', '<=', '>='])} {other}"
        return f"{x.text} {self.pick(['==', '==', '!='])} {other}"


def write(seed: int, counted: bool = True) -> Spec:
    """A random spec.  Raises Impossible for some seeds."""
    rng = random.Random(seed)
    for _ in range(20):
        try:
            return Writer(rng, counted).spec()
        except Impossible, IndexError:
            continue
    raise Impossible
