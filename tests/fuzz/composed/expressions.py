"""Draws expressions by the rules of rules.py, with the definitions and types that they need."""

from __future__ import annotations

import re
from collections.abc import Sequence
from dataclasses import dataclass, field, replace
from functools import cache
from random import Random
from typing import NamedTuple

from fuzz.composed import rules
from fuzz.composed.rules import Rule
from fuzz.composed.shapes import BOOL, INT, NODE, SLOT, Shape, draw_shape, substitute, unify
from fuzz.tree import Line, Spec, resolve

FORMULA = ("formula",)
QUORUM, QUORUM_TEST = ("quorum",), ("test",)
RANGES = ["-4..9"] * 5 + ["-1..3", "0..3", "0..top + 2", "int", "int"]
# For the type of a parameter n: the end of a recursion on it, its next value, and its first.
RECURSIONS = {
    "0..2": ("{n} == 0", "{n} - 1", "`int` % 3"),
    "0..6": ("{n} >= 3", "{n} + 1", "`int` % 7"),
    "-1..6": ("{n} <= 0", "{n} - 1", "`int` % 7"),
    "int": ("{n} <= 0", "{n} - 1", "min(`int`, 2)"),
    "seq[Slot]": ("{n} == []", "{n}[1:]", "[`Slot`, `Slot`][`Slot`:]"),
    "seq[Slot, 2]": ("len({n}) < 1", "{n}[:len({n}) - 1]", "[`Slot`]"),
    "seq[Slot, 3]": ("{n} == []", "{n}[1 + {other} * 0:]", "(`seq Slot` + [0])[:1]"),
    "set[Slot]": ("{n} == {{}}", "{n} - {{max({n})}}", "`set Slot`"),
    "bool": ("{n}", "not {n}", "`bool`"),
    "Slot": ("{n} == 0", "{other}", "`Slot`"),
}


class Name(NamedTuple):
    """Something that can be read. exact: the checker infers the whole of its type."""

    text: str
    shape: Shape
    exact: bool = True


@dataclass(eq=False)
class Owner:
    """A kind of process, or the global part of a spec."""

    line: Line
    name: str = ""
    identity: Shape | None = None
    variables: list[Name] = field(default_factory=list)
    ghosts: list[Name] = field(default_factory=list)
    restart: list[Line] = field(default_factory=list)  # the end of its `on restart`


@dataclass(frozen=True)
class Scope:
    owner: Owner
    state: tuple[Name, ...] = ()  # what a definition of the owner can read, too
    bound: tuple[Name, ...] = ()
    queries: tuple[Rule, ...] = ()  # rules for `sent`, `enabled` and the like
    exact: bool = False
    primes: bool = False

    def plus(self, *names: Name) -> Scope:
        return replace(self, bound=(*self.bound, *names))

    def without(self, *variables: Name) -> Scope:
        state = tuple(name for name in self.state if name not in variables)
        return replace(self, state=state, queries=())


class Definition(NamedTuple):
    name: str
    parameters: list[Shape]
    shape: Shape
    scope: Scope  # that of its body


@cache
def _select_rules(shape: Shape, is_leaf: bool, exact: bool, partial: bool) -> list[Rule]:
    candidates = rules.CONSTRUCTORS + ([] if exact else rules.BARE)
    if not is_leaf:
        candidates = [rule for rule in candidates if rule.holes or len(shape) > 1]
        candidates += rules.OPERATORS + (rules.PARTIAL if partial else [])
    return [rule for rule in candidates if unify(rule.shape, shape, {}) is not None]


def _bracket(text: str) -> str:
    return text if re.fullmatch(r"\w+(\.\w+)?|\{\}|\[\]", text) else f"({text})"


class Expressions:
    def __init__(self, rng: Random, spec: Spec, favourites: Sequence[Rule]) -> None:
        self.rng = rng
        self.spec = spec
        self.top = Owner(spec.declarations)
        self.records: dict[Shape, str] = {}
        self.definitions: list[Definition] = []
        self.favourites = favourites
        self.ranges = RANGES
        self.deep_percent = 30  # of the operands other than the deepest
        self.partial = self.chance(50)

    def chance(self, percent: float) -> bool:
        return self.rng.random() * 100 < percent

    def write_type(self, shape: Shape) -> str:
        """A type of this shape, with random ranges and capacities."""
        kind, *parts = shape
        if kind == "record":
            return self._declare_record(shape)
        inner = [self.write_type(part) for part in parts]
        match kind:
            case "int":
                return self.rng.choice(self.ranges)
            case "option":
                return f"({inner[0]})?"
            case "pair":
                return f"({inner[0]}, {inner[1]})"
            case "map":
                return f"(map {inner[0]} -> {inner[1]})"
            case "set" | "seq" | "bag":
                return f"{kind}[{inner[0]}{self.rng.choice(['', ', 2', ', 3', ', 3'])}]"
        return kind

    def _declare_record(self, shape: Shape) -> str:
        if shape not in self.records:
            name = self.records[shape] = self.spec.fresh("Record")
            self.spec.add(Line(f"record {name}(item: {self.write_type(shape[1])}, flag: bool)"))
        return self.records[shape]

    def write_fields(self, names: list[Name]) -> str:
        return ", ".join(f"{name.text}: {self.write_type(name.shape)}" for name in names)

    def draw_parameters(self, most: int) -> list[Name]:
        count = self.rng.randint(0, most)
        return [Name(self.spec.fresh("p"), draw_shape(self.rng, 1)) for _ in range(count)]

    def write(self, template: str, scope: Scope, depth: int = 0, **known: Shape) -> str:
        """Fills the holes of a template (rules.py) with expressions of this depth."""
        (rule,) = rules.parse_rules(f"1 bool = {template}")
        return self._fill(rule, known, scope, depth + 1)

    def draw(self, shape: Shape, scope: Scope, depth: int) -> str:
        """An expression that needs no further brackets."""
        if shape == FORMULA:
            if depth <= 0:
                return self.draw(BOOL, scope, 1)
            return self._apply_one(rules.TEMPORAL, shape, scope, depth)
        if shape == QUORUM_TEST:
            candidates = rules.MEMBER_TESTS + (rules.QUORUM_TESTS if depth > 0 else [])
            return self._apply_one(candidates, shape, scope, depth)
        if shape == QUORUM:
            return next(x.text for x in reversed(scope.bound) if x.shape == QUORUM)
        if scope.primes and self.chance(30):
            return self._prime(shape, replace(scope, primes=False), depth)
        if depth <= 0:
            return self._draw_leaf(shape, scope)
        if self.chance(13):
            text = self._call(shape, scope, depth)
        elif self.chance(2.5):
            text = self._call_recursive(shape, scope, depth)
        else:
            candidates = _select_rules(shape, False, scope.exact, self.partial)
            further = (*scope.queries, *self.favourites)
            fitting = [rule for rule in further if unify(rule.shape, shape, {}) is not None]
            text = self._apply_one(candidates + fitting, shape, scope, depth)
        return self.spec.simplifiable(text, self._draw_leaf(shape, scope))

    def _prime(self, shape: Shape, scope: Scope, depth: int) -> str:
        """A prime needs a variable under it."""
        queries = tuple(rule for rule in scope.queries if "enabled" not in rule.template)
        text = self.draw(shape, replace(scope, queries=queries), depth)
        words = set(re.findall(r"\w+", resolve(text, frozenset())))
        return f"{text}'" if any(name.text in words for name in scope.state) else text

    def _draw_leaf(self, shape: Shape, scope: Scope) -> str:
        shapes = (INT, SLOT) if shape == INT else (shape,)
        names = [*scope.state, *scope.bound, *scope.bound[-2:] * 2]
        names = [x.text for x in names if x.shape in shapes and x.exact >= scope.exact]
        if names and (shape == NODE or self.chance(65)):
            return self.rng.choice(names)
        maps = [x for x in scope.state if x.shape[0] == "map" and x.shape[2] in shapes]
        if maps and self.chance(50):
            name = self.rng.choice(maps)
            prime = "'" * (scope.primes and self.chance(50))
            return f"{name.text}[{self._draw_leaf(name.shape[1], scope.without(name))}]{prime}"
        if constructors := _select_rules(shape, True, scope.exact, False):
            return self._apply_one(constructors, shape, scope, 0)
        # A declared result type makes a bare literal exact.
        name = self.spec.fresh("d")
        self.spec.add(Line(f"def {name}(value: {self.write_type(shape)}) = value"))
        return f"{name}({self._draw_leaf(shape, replace(scope, exact=False))})"

    def _apply_one(self, candidates: list[Rule], shape: Shape, scope: Scope, depth: int) -> str:
        (rule,) = self.rng.choices(candidates, [rule.weight for rule in candidates])
        return _bracket(self._fill(rule, unify(rule.shape, shape, {}), scope, depth))

    def _fill(self, rule: Rule, known: dict[str, Shape], scope: Scope, depth: int) -> str:
        fresh = {x: self.spec.fresh(x) for x in "xyz" if f"${x}" in rule.template}
        if rule.holes and self.chance(40):  # prefer the shapes of which there are variables
            pattern = self.rng.choice(rule.holes).shape
            shapes = [x.shape for x in (*scope.state, *scope.bound) if x.shape != QUORUM]
            fitting = [unify(pattern, shape, known) for shape in shapes]
            known = self.rng.choice([each for each in fitting if each] or [known])
        deepest = self.rng.randrange(len(rule.holes) or 1)  # a full tree would be slow to check
        texts = []
        for position, hole in enumerate(rule.holes):
            shape = substitute(hole.shape, known, self.rng)
            if hole.mark == "@":
                texts.append(self.write_type(shape))
                continue
            inner = replace(scope, exact=True) if hole.mark == "!" else scope
            for x, pattern in hole.bound.items():
                inner = inner.plus(
                    Name(fresh[x], substitute(pattern, known, self.rng), scope.exact)
                )
            is_deep = position == deepest or self.chance(self.deep_percent)
            texts.append(self.draw(shape, inner, depth - 1 if is_deep else 0))
        remaining = iter(texts)
        text = rules.HOLE.sub(lambda _: next(remaining), rule.template)
        return re.sub(r"\$(\w)", lambda x: fresh.get(x[1]) or texts[int(x[1]) - 1], text)

    # Definitions

    def _call(self, shape: Shape, scope: Scope, depth: int) -> str:
        known = [d for d in self.definitions if d.shape == shape and self._may_call(d, scope)]
        if known and self.chance(40):
            definition = self.rng.choice(known)
        else:
            definition = self.define(shape, self._draw_home(scope), depth - 1)
        loose = replace(scope, exact=False)
        arguments = [self.draw(x, loose, self.rng.randrange(depth)) for x in definition.parameters]
        if not arguments and self.chance(30):
            return definition.name
        return f"{definition.name}({', '.join(arguments)})"

    def _may_call(self, definition: Definition, scope: Scope) -> bool:
        inside = definition.scope
        return (
            inside.owner in (scope.owner, self.top)
            and inside.exact >= scope.exact
            and all(name in scope.state for name in inside.state)
            and all(rule in scope.queries for rule in inside.queries)
        )

    def _draw_home(self, scope: Scope) -> Scope:
        """The scope of a new definition that this scope can call."""
        if self.chance(30):
            return Scope(self.top, exact=scope.exact)
        return replace(scope, bound=(), primes=False)

    def define(self, shape: Shape, scope: Scope, depth: int, most: int = 2) -> Definition:
        """most: the number of parameters."""
        name = self.spec.fresh("d")
        parameters = self.draw_parameters(most)
        result = f": {self.write_type(shape)}" if self.chance(40) else ""
        body = self.draw(shape, scope.plus(*parameters), depth)
        line = Line(f"def {name}({self.write_fields(parameters)}){result} = {body}")
        scope.owner.line.body.append(line)
        self.definitions.append(Definition(name, [x.shape for x in parameters], shape, scope))
        return self.definitions[-1]

    def _call_recursive(self, shape: Shape, scope: Scope, depth: int) -> str:
        """Defines one definition that calls itself, or two that call each other."""
        t, (is_last, smaller, first) = self.rng.choice(list(RECURSIONS.items()))
        home = self._draw_home(scope)
        names = [self.spec.fresh("d") for _ in range(1 + self.chance(20))]
        carried = self.draw_parameters(1)
        for name, callee in zip(names, reversed(names)):
            n = self.spec.fresh("p")
            inside = home.plus(
                *carried, *[Name(n, INT)] * (t in ("0..2", "0..6", "-1..6", "int", "Slot"))
            )
            arguments = [smaller.format(n=n, other=self.draw(SLOT, inside, 0))]
            arguments += [self.draw(x.shape, inside, 0) for x in carried]
            call = Name(f"{callee}({', '.join(arguments)})", shape)
            step = self.draw(shape, inside.plus(call, call), self.rng.randrange(2))
            body = f"{self.draw(shape, inside, 0)} if {is_last.format(n=n)} else {step}"
            head = f"def {name}({n}: {t}, {self.write_fields(carried)}): {self.write_type(shape)}"
            home.owner.line.body.append(Line(f"{head} = {body}"))
        arguments = [self.write(first, scope, depth - 1)]
        arguments += [self.draw(x.shape, scope, 0) for x in carried]
        return f"{names[0]}({', '.join(arguments)})"
