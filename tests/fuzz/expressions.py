"""Random well-typed expressions.

A rule is a template with holes: `$0`, `$1` for its arguments, and `$x`, `$y` for names that it
binds.  Results stay within their types, and partial operators are guarded, except in risky scopes.
"""

from __future__ import annotations

import random
import re
from collections.abc import Iterator
from contextlib import suppress
from dataclasses import dataclass, replace
from typing import NamedTuple

from fuzz.datatypes import BOOL, MAX_LENGTH, NUMBER, Type, reorderable, set_of
from fuzz.tree import Spec, either, resolve

KEY_KINDS = ("bool", "number", "rank", "sort", "enum")
PRIMED = re.compile("‹([^›]*)›")  # an expression in the state after the step


class Impossible(Exception):
    """No value of this type can be written here, as when no identity is in scope."""


class Value(NamedTuple):
    """A variable, a parameter or a bound name."""

    text: str
    type: Type


class Definition(NamedTuple):
    name: str
    parameter: Value
    result: Type
    body: str | None  # None: it cannot be inlined


@dataclass(frozen=True)
class Scope:
    values: tuple[Value, ...] = ()
    definitions: tuple[Definition, ...] = ()
    risky: bool = False  # may expressions have spec faults?
    primable: re.Pattern | None = None  # matches variables; parts with one may be marked as PRIMED

    def plus(self, *values: Value) -> Scope:
        return replace(self, values=(*self.values, *values))

    def without(self, value: Value) -> Scope:
        """The scope in which nothing reads this variable, not even through a definition."""
        return Scope(tuple(v for v in self.values if v.text != value.text), (), self.risky)

    def safe(self) -> Scope:
        return replace(self, risky=False)


class Under(NamedTuple):
    """An argument in which `$x` has the type `bound`."""

    bound: Type
    result: Type


class Rule:
    def __init__(self, result: Type, template: str, *arguments: Type | Under, forbids: str = ""):
        self.result = result
        self.template = template
        self.arguments = arguments
        self.forbids = forbids  # a rewrite that changes the value


@dataclass(frozen=True)
class Style:
    """How a spec is drawn."""

    stressed: frozenset[str] = frozenset()  # the features of which it has much
    small: bool = False  # few declarations and short expressions, so that its parts interact


class Expressions:
    def __init__(self, rng: random.Random, spec: Spec, style: Style) -> None:
        self.rng = rng
        self.spec = spec
        self.stressed = style.stressed
        self.small = style.small
        self.quorums: list[tuple[str, Type]] = []  # each with its sort
        self.plain = False  # keep to what a proof for any size can encode

    def chance(self, percent: int) -> bool:
        return self.rng.randrange(100) < percent

    def extra(self, percent: int) -> bool:
        """Like `chance`, for something that small specs mostly do without."""
        return self.chance(percent // 4 if self.small else percent)

    def often(self, feature: str, percent: int) -> bool:
        """Like `extra`, but nearly always true if the spec stresses this feature."""
        return self.chance(95) if feature in self.stressed else self.extra(percent)

    def stored(self, t: Type, scope: Scope, depth: int = 1) -> str:
        """An expression for a place whose type is known, so that it may be an empty literal."""
        if t.empty and self.chance(25):
            return t.empty
        try:
            return self.draw(t, scope, depth)
        except Impossible:
            if t.empty:
                return t.empty
            raise

    def condition(self, scope: Scope, depth: int = 1) -> str:
        return self.draw(BOOL, scope, depth)

    def draw(self, t: Type, scope: Scope, depth: int) -> str:
        """An expression of this type.  Raises Impossible."""
        if scope.primable and self.chance(25 if depth > 0 else 60):
            text = self.draw(t, replace(scope, primable=None), depth)
            return f"‹{text}›" if scope.primable.search(resolve(text, frozenset())) else text
        if depth <= 0 or (t != BOOL and self.chance(25)):
            return self.leaf(t, scope)
        if t == BOOL and not scope.risky and self.chance(70 if self.small else 20):
            with suppress(Impossible):
                return self.comparison(scope)
        rules = self._rules(t, scope)
        for rule in self.rng.sample(rules, min(len(rules), 4)):
            try:
                text = self._fill(rule, scope, depth)
                return self.spec.simplifiable(f"({text})", self.leaf(t, scope))
            except Impossible:
                continue
        return self.leaf(t, scope)

    def comparison(self, scope: Scope) -> str:
        """A test of one name.  Unlike a large condition, it is seldom constant.

        Raises Impossible.
        """
        tests = []
        for name, t in scope.values:
            others = [v.text for v in scope.values if v.type == t and v.text != name]
            operands = t.literals or others or [t.empty]
            if t.kind != "bag" and operands != [None]:
                operator = self.rng.choice(["==", "!="])
                tests.append(f"({name} {operator} {self.rng.choice(operands)})")
        if not tests:
            raise Impossible
        return self.rng.choice(tests)

    def leaf(self, t: Type, scope: Scope) -> str:
        """A name or a literal.  Raises Impossible."""
        names = [v.text for v in scope.values if v.type == t]
        if names and (not t.literals or self.chance(60)):
            return self.rng.choice(names)
        if t.literals:
            return self.rng.choice(t.literals)
        if t.kind == "set" and t.item.kind == "sort" and self.chance(30):
            return t.item.text
        for rule in _constructors(t):
            return self._fill(rule, scope, 0)
        raise Impossible

    def _rules(self, t: Type, scope: Scope) -> list[Rule]:
        """The rules of one family, so that a family with many rules does not crowd out others."""
        values = self.rng.sample(scope.values, len(scope.values))
        families = [[r for r in _observers(v) if r.result == t] for v in values]
        families = [rules for rules in families if rules][:3]
        if t != BOOL or self.chance(50):
            families.append([*_constructors(t), *_operators(t)])
        if t == BOOL:
            families += [list(self._quorum_rules(name, sort)) for name, sort in self.quorums]
        families += [[self._call(d, scope)] for d in scope.definitions if d.result == t] * 2
        if self.chance(20):
            families.append(list(_with_empty(t)))
        partial = [r for v in values for r in _partial(v)] if scope.risky else []
        risky = [r for r in (*partial, *map(_unused, partial)) if r.result == t]
        if risky and self.chance(50):
            return risky
        rules = self.rng.choice(families) if families else []
        if self.plain:
            return [r for r in rules if not re.search(r"len\(|sum\(|count\(|[*/%]", r.template)]
        return rules

    def _fill(self, rule: Rule, scope: Scope, depth: int) -> str:
        bound = self.spec.fresh("x")
        text = rule.template.replace("$x", bound).replace("$y", self.spec.fresh("y"))
        for i, argument in enumerate(rule.arguments):
            if isinstance(argument, Under):
                inner = Scope((*scope.values[-2:], Value(bound, argument.bound)))
                inner = replace(inner, primable=scope.primable)
                filled = self.draw(argument.result, inner, max(depth - 1, argument.result == BOOL))
            else:
                filled = self.draw(argument, scope, depth - 1)
                if filled in rule.template.split():  # `v == v` would be constant
                    filled = self.draw(argument, scope.without(Value(filled, argument)), 0)
            text = text.replace(f"${i}", _bracketed(filled) if self.chance(20) else filled)
        if rule.forbids:
            self.spec.forbidden.add(rule.forbids)
        return text

    def _call(self, definition: Definition, scope: Scope) -> Rule:
        try:
            argument = self.leaf(definition.parameter.type, scope)
        except Impossible:
            return Rule(definition.result, "$0", definition.result)
        call = f"{definition.name}({argument})"
        if definition.body is None:
            return Rule(definition.result, call)
        inlined = re.sub(rf"\b{definition.parameter.text}\b", f"({argument})", definition.body)
        return Rule(definition.result, either("definition inlined", call, inlined))

    def _quorum_rules(self, name: str, sort: Type) -> Iterator[Rule]:
        yield Rule(BOOL, f"exists $y in {name}. forall $x in $y. $0", Under(sort, BOOL))
        yield Rule(BOOL, f"$0 in {name}", set_of(sort))


def _bracketed(text: str) -> str:
    return either("brackets added", "", "(") + text + either("brackets added", "", ")")


def _empty(kind: str, item: Type) -> str:
    """An empty set or sequence. As a literal it has no type, and is simplified away."""
    x = item.literals[0]
    if kind == "set":
        return either("empty literals", f"({{{x}}} - {{{x}}})", "{}")
    return either("empty literals", f"[{x}][1:]", "[]")


def _with_empty(t: Type) -> Iterator[Rule]:
    """Rules with an empty collection as an operand."""
    for kind in ("set", "seq"):
        empty = _empty(kind, NUMBER)
        if t == BOOL:
            yield Rule(t, f"$0 in {empty} or $1", NUMBER, BOOL)
            yield Rule(t, f"(forall $x in {empty}. $x > $0) and $1", NUMBER, BOOL)
        if t == NUMBER:
            yield Rule(t, f"$0 + sum($x + 1 for $x in {empty})", t)
    if t.kind in ("set", "seq") and t.item.literals:
        yield Rule(t, f"{_empty(t.kind, t.item)} + $0", t)
    if t.kind == "set" and t.item.literals:
        yield Rule(t, f"$0 - union({_empty('set', t.item)} for $x in $1)", t, t)


def _unused(rule: Rule) -> Rule:
    """A condition that needs the rule's value only to see whether it has one."""
    if rule.result.literals:
        text = f"({rule.template}) not in {_empty('set', rule.result)}"
    else:
        empty = _empty("set", NUMBER)
        text = f"forall $x in union({empty} for $y in [{rule.template}]). false"
    return Rule(BOOL, text, *rule.arguments, forbids=rule.forbids)


def _constructors(t: Type) -> Iterator[Rule]:
    """Rules that build a value from its parts."""
    match t.kind:
        case "record":
            holes = [f"${i}" for i in range(len(t.parts))]
            yield Rule(t, f"{t.name}({reorderable(holes)})", *t.parts)
        case "union":
            yield from (Rule(t, "$0", part) for part in t.parts)
        case "tuple":
            yield Rule(t, "($0, $1)", *t.parts)
        case "option":
            yield Rule(t, "$0", t.item)
        case "set":
            yield Rule(t, "{$0}", t.item)
            yield Rule(t, "{$0, $1}", t.item, t.item)
        case "seq":
            yield Rule(t, "[$0]", t.item)
            yield Rule(t, "[$0, $1]", t.item, t.item)
        case "map":
            yield Rule(t, f"{{$x: $0 for $x in {t.parts[0].text}}}", Under(*t.parts))


def _operators(t: Type) -> Iterator[Rule]:
    """Rules that need no variable of a particular type."""
    if t.kind in KEY_KINDS:
        yield Rule(t, "$1 if $0 else $2", BOOL, t, t)
    match t.kind:
        case "bool":
            yield Rule(t, "not $0", t)
            yield from (Rule(t, f"$0 {op} $1", t, t) for op in ("and", "or", "implies"))
        case "number":
            for template in ("($0 + $1) % 3", "$0 * $1 % 3", "abs($0 - $1)", "min($0, $1)"):
                yield Rule(t, template, t, t)
            yield Rule(t, "$0 // ($1 + 1)", t, t)
            yield Rule(t, "-$0 % 3", t)
        case "set" if t.item.kind in KEY_KINDS:
            yield Rule(t, f"{{$x for $x in {t.item.text} if $0}}", Under(t.item, BOOL))
            if t.item == NUMBER:
                yield Rule(t, "$0..$1", NUMBER, NUMBER)
                yield Rule(t, "range($0)", NUMBER)


def _partial(value: Value) -> Iterator[Rule]:
    """Rules that may have a spec fault."""
    v, t = value
    if t.kind == "option":
        yield Rule(t.item, f"the({v})")
        yield Rule(BOOL, f"the({v}) == $0", t.item)
    elif t.kind == "seq":
        yield Rule(t.item, f"{v}[$0]", NUMBER)
        yield Rule(t, f"{v}[1:]")
    elif t.kind == "set":
        yield Rule(t.item, f"only({v})")
    elif t.kind == "rank":
        yield Rule(t, f"{v} + 1", forbids="definition inlined")
    elif t.kind == "number":
        yield Rule(t, f"2 // {v}")
        yield Rule(BOOL, f"2 % {v} == 0")


def _observers(value: Value) -> Iterator[Rule]:
    """Rules that read a variable."""
    v, t = value
    if t.kind != "bag":
        yield Rule(BOOL, f"{v} == $0", t)
        yield Rule(BOOL, f"{v} != $0", t)
    if t.empty and t.kind != "bag":
        yield Rule(BOOL, f"{v} == {t.empty}")
        yield Rule(BOOL, f"{v} != {t.empty}")
    if t.kind in ("set", "seq", "bag"):
        yield Rule(BOOL, f"$0 in {v}", t.item)
        yield Rule(BOOL, f"$0 not in {v}", t.item)
        yield Rule(NUMBER, f"min(len({v}), 2)")
    if t.kind in ("set", "seq"):
        yield Rule(BOOL, f"forall $x in {v}. $0", Under(t.item, BOOL))
        yield Rule(BOOL, f"exists $x in {v}. $0", Under(t.item, BOOL))
        yield Rule(NUMBER, f"sum($0 for $x in {v}) % 3", Under(t.item, NUMBER))
    yield from OBSERVERS[t.kind](v, t)


def _of_bool(v: str, t: Type) -> Iterator[Rule]:
    yield Rule(t, f"not {v}")
    yield Rule(t, f"{v} or $0", t)


def _of_number(v: str, t: Type) -> Iterator[Rule]:
    yield from (Rule(BOOL, f"{v} {op} $0", t) for op in ("<", "<=", ">", ">="))
    yield Rule(t, f"min({v} + 1, {t.literals[-1]})")
    yield Rule(t, f"max({v} - 1, {t.literals[0]})")
    yield Rule(t, f"{v} + 1 if {v} < {t.literals[-1]} else {t.literals[0]}")


def _of_sort(v: str, t: Type) -> Iterator[Rule]:
    yield Rule(BOOL, f"exists $x: {t.text}. $x != {v} and $0", Under(t, BOOL))
    yield Rule(set_of(t), f"{t.text} - {{{v}}}")


def _of_enum(v: str, t: Type) -> Iterator[Rule]:
    yield Rule(t, f"{t.literals[1]} if {v} == {t.literals[0]} else {t.literals[-1]}")
    yield Rule(BOOL, f"{v} in {{$0, $1}}", t, t)
    yield Rule(BOOL, f"{v} < $0", t, forbids="members reordered")


def _of_record(v: str, t: Type) -> Iterator[Rule]:
    for name, part in zip(t.fields, t.parts):
        yield Rule(part, f"{v}.{name}")
        yield Rule(BOOL, f"{v}.{name} == $0", part)
        yield Rule(t, f"{v} with {name} = $0", part)


def _of_union(v: str, t: Type) -> Iterator[Rule]:
    for shape in t.parts:
        yield Rule(BOOL, f"{v} in {shape.name}")
        for name, part in zip(shape.fields, shape.parts):
            yield Rule(BOOL, f"{v} in {shape.name} and {v}.{name} == $0", part)


def _of_tuple(v: str, t: Type) -> Iterator[Rule]:
    for i, part in enumerate(t.parts):
        yield Rule(part, f"{v}[{i}]")
        yield Rule(t, f"{v} with [{i}] = $0", part)


def _of_option(v: str, t: Type) -> Iterator[Rule]:
    yield Rule(t.item, f"the({v}) if {v} != none else $0", t.item)
    yield Rule(t, f"$0 if {v} == none else {v}", t.item)


def _of_set(v: str, t: Type) -> Iterator[Rule]:
    yield from (Rule(t, f"{v} {op} $0", t) for op in "|&-")
    yield Rule(BOOL, f"{v} subset $0", t)
    yield Rule(t, f"{{$x for $x in {v} if $0}}", Under(t.item, BOOL))
    yield Rule(t, f"union({{{v}, $0}})", t)
    yield Rule(t, f"intersection({{{v}, $0}})", t)
    yield Rule(t.item, f"only({v}) if len({v}) == 1 else $0", t.item)
    if t.item.kind in KEY_KINDS:
        yield Rule(BOOL, f"exists $x in subsets({v}). $0", Under(t, BOOL))
    if t.item.kind in ("number", "rank"):
        yield from (
            Rule(t.item, f"{f}({v}) if {v} != {{}} else $0", t.item) for f in ("min", "max")
        )


def _of_seq(v: str, t: Type) -> Iterator[Rule]:
    yield from [Rule(t, f"{v} + [$0] if len({v}) < {MAX_LENGTH} else {v}", t.item)] * 3
    yield Rule(t, f"{v}[1:] if {v} != [] else {v}")
    yield Rule(t, f"({v} with [0] = $0) if {v} != [] else {v}", t.item)
    yield Rule(t, f"reversed({v})")
    yield Rule(t, f"[$x for $x in {v} if $0]", Under(t.item, BOOL))
    yield Rule(t, f"[$x for ($y, $x) in enumerate({v}) if $y != $0]", NUMBER)
    yield Rule(t.item, f"last({v}) if {v} != [] else $0", t.item)
    yield Rule(BOOL, f"starts_with({v}, $0)", t)
    yield Rule(BOOL, f"exists $x in zip({v}, $0). $x[0] == $x[1]", t)
    yield Rule(BOOL, f"exists $x in indices({v}). {v}[$x] == $0", t.item)
    yield Rule(BOOL, f"$0 in elems({v})", t.item)
    if t.item.kind in ("number", "rank"):
        yield Rule(t, f"sorted({v})")
        yield Rule(BOOL, f"sorted({v}) == {v}")


def _of_bag(v: str, t: Type) -> Iterator[Rule]:
    yield from [Rule(t, f"add({v}, $0) if len({v}) < {MAX_LENGTH} else {v}", t.item)] * 2
    yield Rule(t, f"remove({v}, $0) if $0 in {v} else {v}", t.item)
    yield Rule(BOOL, f"count({v}, $0) == $1", t.item, NUMBER)


def _of_map(v: str, t: Type) -> Iterator[Rule]:
    key, item = t.parts
    yield Rule(item, f"{v}[$0]", key)
    yield Rule(t, f"{v} with [$0] = $1", key, item)
    yield Rule(BOOL, f"{v}[$0] == $1", key, item)
    yield Rule(BOOL, f"$0 in values({v})", item)
    yield Rule(BOOL, f"forall $x in keys({v}). {v}[$x] == $0", item)


OBSERVERS = {
    "bool": _of_bool,
    "number": _of_number,
    "rank": _of_number,
    "sort": _of_sort,
    "enum": _of_enum,
    "record": _of_record,
    "union": _of_union,
    "tuple": _of_tuple,
    "option": _of_option,
    "set": _of_set,
    "seq": _of_seq,
    "bag": _of_bag,
    "map": _of_map,
}
