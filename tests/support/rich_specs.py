"""The random specs of open_specs.py with the rest of the language: records of several shapes,
comprehensions, recursion, `enabled`, primes on expressions, `steps`, and sizes that are left
out.
"""

import random
import re
from contextlib import contextmanager

from open_specs import BOOL, Impossible, Known, T, Writer, comparable


class RichWriter(Writer):
    def __post_init__(self):
        super().__post_init__()
        self.unused_names = [f"name{i}" for i in range(300)] + self.unused_names
        self.arithmetic = self.chance(85)
        # the field of each record, by the record's name
        self.shapes = {}
        self.union = None
        # for each recursive definition: name, type of the argument, type of the result
        self.recursive = []
        self.actions = []  # for each action and handler: name, types of the arguments
        self.in_property = False

    @contextmanager
    def bound(self, *types):
        before = self.scope
        names = [self.name() for _ in types]
        self.scope = [*before, *map(Known, names, types)]
        try:
            yield names
        finally:
            self.scope = before

    # declarations

    def _quorums(self):
        if self.chance(40):
            self.shapes = {self.name(): Known(self.name(), self.scalar()) for _ in range(2)}
            self.lines += [f"record {r}({f.text}: {f.type.text})" for r, f in self.shapes.items()]
            self.union = T("union", self.name())
            self.lines.append(f"type {self.union.text} = {' or '.join(self.shapes)}")
        return super()._quorums()

    def small(self):
        return self.union if self.union and self.chance(30) else super().small()

    def type(self, depth=2):
        if self.arithmetic and depth and self.chance(35):
            e = self.pick([self.small(), self.pick(self.ranges)])
            return T("seq", f"seq[{e.text}{self.pick([', 3', ', 3', ''])}]", (e,))
        return super().type(depth)

    def start(self, t):
        if t.kind == "seq" and self.chance(60):
            return self.attempt(
                lambda: f"[{', '.join(self.value(t.parts[0], 0) for _ in range(2))}]", "[]"
            )
        return super().start(t)

    def _definition(self):
        definition = super()._definition()
        if self.arithmetic and self.chance(40):
            self.scope = [] if self.processes else list(self.variables)
            self.may_use_sent = False
            self._recursive()
        return definition

    def _recursive(self):
        name = self.name()
        result = self.pick([BOOL, T("int", "int"), self.pick(self.ranges)])
        t = self.pick(
            [
                *self.ranges[:1],
                T("int", "int"),
                self.enum,
                *(v.type for v in self.variables if v.type.kind == "seq"),
            ]
        )
        with self.bound(t) as (p,):
            ways = {
                "int": (f"{p} {self.pick(['<= 0', '<= 0', '== 1'])}", f"{p} - 1"),
                "seq": (f"{p} == []", f"{p}[1:]"),
            }
            end, smaller = ways.get(t.kind) or (self.condition(0), self.value(t, 0))
            join = self.pick(["and", "or", "!="]) if result == BOOL else "+"
            body = (
                f"{self.value(result, 0)} if {end} else {self.value(result, 1)} {join} "
                f"{name}({smaller})"
            )
        self.lines.append(f"def {name}({p}: {t.text}): {result.text} = {body}")
        self.recursive.append((name, t, result))

    def _action(self, lines, variables, is_global, me=None):
        first = len(lines)
        super()._action(lines, variables, is_global, me)
        name = re.match(r"action (\w+)", lines[first])[1]
        params = [
            x.type
            for x in self.scope
            if x.text == "self" or re.search(rf"[( ]{x.text}: ", lines[first])
        ]
        self.actions.append((name, params))
        if self.chance(25):  # a guard after the assignments
            lines.append(f"    require {self.attempt(lambda: self.condition(1))}")
        if self.chance(15):
            self.scope = [*variables, *(me or [])]
            self.may_use_sent = False
            wait, leave = (self.attempt(lambda: self.condition(0)) for _ in range(2))
            loop = [
                *lines[first:],
                f"if {leave}",
                f"    {self.pick(['break', 'continue'])}",
                f"await {wait}",
            ]
            lines[first:] = [
                f"steps {self.name()}",
                "    while true",
                *("        " + x for x in loop),
            ]

    def _properties(self):
        self.in_property = True
        self.actions += [
            (m, [*[p][: p.kind != "one"], *self.messages[m]]) for m, p in self.receivers.items()
        ]
        super()._properties()
        self.may_use_sent = bool(self.messages)
        before, after = (self.attempt(lambda: self.condition(1)) for _ in range(2))
        self.lines.append(
            f"step T: {before} implies ({after} and {self.variables[0].text} == "
            f"{self.variables[0].text})'"
        )
        self.in_property = self.may_use_sent = False

    # expressions

    def value(self, t, depth):
        for name, argument, result in self.recursive:
            if result.kind == t.kind and depth >= 0 and self.chance(20):
                return f"{name}({self.value(argument, -1)})"
        if t.kind in ("seq", "set") and depth > 0 and self.chance(35):
            return getattr(self, f"_made_{t.kind}")(t.parts[0])
        if self.chance(5) and (sets := self.places(lambda u: u.kind == "set" and u.parts[0] == t)):
            return f"only({self.pick(sets).text})"
        return super().value(t, depth)

    def _a_union(self, _, depth):
        r = self.pick(list(self.shapes))
        return f"{r}({self.value(self.shapes[r].type, depth - 1)})"

    def _made_seq(self, e):
        rows = self.places(lambda u: u.kind == "seq")
        number = self.ranges[-1]
        if (
            e.kind == "int"
            and self.chance(30)
            and (sets := self.places(lambda u: u.kind == "set" and u.parts[0].kind == "int"))
        ):
            return f"sorted({self.pick(sets).text})"
        over = f"{self.pick(['0', '1'])}..{self.pick(['2', *self.numbers])}"
        types = [number]
        if rows and self.chance(85):
            s = self.pick(rows)
            other = self.pick(rows)
            (item,) = s.type.parts
            if comparable(item, e) and item.kind == e.kind and self.chance(40):
                return f"{self.pick(['reversed', 'sorted'] if e.kind in ('int', 'enum') else ['reversed'])}({s.text})"
            pairs = [
                (f"enumerate({s.text})", [number, item]),
                (f"zip({s.text}, {other.text})", [item, *other.type.parts]),
            ]
            over, types = self.pick([(s.text, [item])] * 3 + pairs)
        with self.bound(*types) as names:
            test = f"{names[-1]} {self.pick(['==', '!='])} {self.value(types[-1], 0)}"
            where = self.pick(["", f" if {test}", f" if {test}", f" if {self.condition(0)}"])
            return f"[{self.value(e, 0)} for {', '.join(names)} in {over}{where}]"

    def _made_set(self, e):
        one = self.key()
        other = self.key()
        first = self.domain(one)
        second = self.domain(other)
        if self.chance(50):
            with self.bound(one) as (a,):
                return (
                    f"{self.pick(['union', 'intersection'])}({{{self.value(e, 0)}}} for {a} in "
                    f"{first})"
                )
        with self.bound(one, other) as (a, b):
            return f"{{{self.value(e, 0)} for {a} in {first} for {b} in {second} if {self.condition(0)}}}"

    def plain(self, depth):
        if self.in_property and self.actions and self.chance(20):
            name, types = self.pick(self.actions)
            args = ", ".join(
                self.attempt(lambda t=t: self.value(t, 0), "_") if self.chance(60) else "_"
                for t in types
            )
            return f"enabled {name}({args})" if args else f"enabled {name}"
        if self.chance(30) and (several := self.places(lambda u: u.kind == "union")):
            x = self.pick(several).text
            (r, f) = self.pick(list(self.shapes.items()))
            same = f"{x}.{f.text} == {self.value(f.type, 0)}"
            return self.pick([f"{x} in {r}", f"({x} in {r} and {same})", same])
        return super().plain(depth)


def write_rich(seed, counted=True):
    rng = random.Random(seed)
    while True:
        try:
            return RichWriter(rng, counted).spec()
        except Impossible, IndexError:
            continue
