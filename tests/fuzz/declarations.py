"""Random types, variables, definitions and modules."""

from __future__ import annotations

from contextlib import suppress
from dataclasses import replace

from fuzz import datatypes as dt
from fuzz.datatypes import BOOL, NUMBER, WIDE_NUMBER, Type
from fuzz.expressions import Definition, Expressions, Impossible, Scope, Value
from fuzz.statements import Context, Owner, Procedure, Statements
from fuzz.tree import INLINED, MODULE, Line, either, only, together

MODULE_NAMES = ("Item", "room", "spare", "Most", "enough", "items", "put", "take", "entry", "few")
MODULE_HEAD = (
    "protocol queue",
    "sort Item",
    "param room: 1..2",
    "param spare: int = room + 1",
    "quorum Most of Item",
    "def enough(few: int) = exists some: Most. len(some) <= few",
)


class Declarations:
    """Draws the types and parameters of a spec at once, and other declarations on request."""

    def __init__(self, expressions: Expressions) -> None:
        self.expressions = expressions
        self.rng = expressions.rng
        self.chance = expressions.chance
        self.extra = expressions.extra
        self.often = expressions.often
        self.spec = expressions.spec
        self.keys = [BOOL, self._number()]  # the types that can be enumerated
        self.structures: list[Type] = []
        self.constants: list[Value] = []
        self.identities: list[Value] = []  # the parameters of a sort
        self.stresses_identities = "identity parameter" in expressions.stressed
        count = 1 if self.stresses_identities else self.rng.choice([0, 1, 1, 1, 1, 2])
        self.sorts = [self._sort() for _ in range(count)]
        self.keys += self.sorts * 2
        self._named_types()
        if self.sorts and self.extra(15):
            self._quorum(self.sorts[0])
        if self.extra(15):
            self._switch()
        self.statements = Statements(expressions, self.keys)

    def _size(self, name: str, size: int, written: str = "") -> None:
        self.spec.sizes[name] = size
        setting = Line(f"{name} = {written or size}", keep=True)
        self.spec.instance.body.append(together(only("sizes by flag", False, setting)))
        other = Line(f"{name} = {size + 1}", keep=True)
        self.spec.instance.body[-1].body.append(only("sizes by flag", True, other))

    def _number(self) -> Type:
        """Numbers from 0 to 2, sometimes up to a parameter."""
        if not self.chance(25):
            return NUMBER
        top = self.spec.declare("top")
        name = self.spec.declare("Num")
        upper = self.rng.choice([top, top, f"({top} + 1) - 1"])
        self.spec.add(Line(f"param {top}: int"), Line(f"type {name} = 0..{upper}"))
        if self.chance(60):
            self.spec.add(Line(f"assume {top} >= 2"))
        self._size(top, 2)
        return replace(NUMBER, text=name)

    def _sort(self) -> Type:
        name = self.spec.declare("Sort")
        size = self.rng.choice([1, 2, 2, 2, 2, 2, 3, 3])
        if self.stresses_identities:
            size = max(size, 2)
        if self.expressions.small:
            size = min(size, 2)
        given_names = ", ".join(self.spec.fresh("id") for _ in range(size))
        self.spec.add(Line(f"sort {name}"))
        self._size(name, size, f"{{{given_names}}}" if self.chance(15) else "")
        return dt.named("sort", name)

    def identity_parameters(self, may_be_variables: bool) -> None:
        sort = self.sorts[0]
        count = min(self.spec.sizes[sort.name], self.rng.choice([1, 1, 1, 2]))
        for _ in range(count):
            name = self.spec.declare("root")
            other = "".join(f" where {name} != {first.text}" for first in self.identities)
            variable = f"var {name}: {sort.text} in {sort.text}{other}"
            self.spec.add(Line(either("initial choice", f"param {name}: {sort.text}", variable)))
            self.identities.append(Value(name, sort))
        self.constants += self.identities
        if not may_be_variables:
            self.spec.forbidden.add("initial choice")

    def _switch(self) -> None:
        name = self.spec.declare("flag")
        self.spec.add(Line(f"param {name}: bool = {self.rng.choice(BOOL.literals)}"))
        if self.chance(50):
            self.spec.instance.body.append(Line(f"{name} = {self.rng.choice(BOOL.literals)}"))
        self.constants.append(Value(name, BOOL))

    def _quorum(self, sort: Type) -> None:
        name = self.spec.declare("Quorum")
        condition = f"(q0) of {sort.text} where 2 * len(q0) > len({sort.text}) meets {name}"
        self.spec.add(Line(f"quorum {name}" + self.rng.choice([f" of {sort.text}", condition])))
        self.expressions.quorums.append((name, sort))

    def _named_types(self) -> None:
        if self.often("named types", 45):
            self.keys.append(self.enum())
        if self.often("ranges", 20):
            self.keys.append(self.rank(self.rng.randint(2, 3)))
        if self.often("named types", 35):
            self.structures.append(self._record(2))
        if self.extra(10):
            name = self.spec.declare("Union")
            union = dt.union(name, self._record(1), self._record(self.rng.randint(0, 1)))
            self.spec.add(Line(f"type {name} = {union.parts[0].name} or {union.parts[1].name}"))
            self.structures.append(union)
        if self.extra(10):
            self.structures.append(dt.pair(BOOL, NUMBER))

    def enum(self) -> Type:
        members = [self.spec.declare("member") for _ in range(self.rng.randint(2, 3))]
        name = self.spec.declare("Enum")
        self.spec.add(Line(f"enum {name} = {dt.reorderable(members, 'members reordered')}"))
        return dt.named("enum", name, tuple(members))

    def rank(self, size: int) -> Type:
        name = self.spec.declare("Rank")
        t = dt.rank(
            name, size, self.rng.choice([0, 0, 0, 1, 2]), self.rng.choice([-2, 0, 3, 7, 200])
        )
        self.spec.add(Line(f"type {name} = {t.literals[0]}..{t.literals[-1]}"))
        return t

    def _record(self, size: int) -> Type:
        field_type = self.rng.choice([BOOL, NUMBER])  # alike, so that mixed-up fields still fit
        types = [field_type if self.chance(70) else BOOL for _ in range(size)]
        t = dt.record(self.spec.declare("Record"), {self.spec.declare("f"): t for t in types})
        self.spec.add(Line(f"record {t.name}({dt.field_list(t)})"))
        return t

    # variables

    def element_type(self) -> Type:
        if self.structures and self.chance(35):
            return self.rng.choice(self.structures)
        return self.rng.choice(self.keys)

    def variable_type(self) -> Type:
        named = [t for t in (*self.keys, *self.structures) if t.kind in ("enum", "record")]
        if named and self.often("named types", 0):
            return self.rng.choice(named)
        element = self.element_type()
        key = self.rng.choice(self.keys)
        kinds = {"element": 10, "wide": 2, "option": 2, "set": 4, "seq": 2, "bag": 0.7, "map": 2}
        (kind,) = self.rng.choices(list(kinds), list(kinds.values()))
        match kind:
            case "wide":
                return WIDE_NUMBER
            case "option":
                return dt.option(element)
            case "set" if self.chance(15):
                return dt.set_of(element)
            case "set":
                return dt.set_of(key, with_capacity=self.chance(25))
            case "seq" | "bag":
                return dt.list_of(kind, key)
            case "map":
                return dt.map_of(key, dt.option(element) if element.kind == "sort" else element)
        return element

    def variable(self, word: str, t: Type, scope: Scope) -> tuple[Line, Value]:
        name = self.spec.declare("g" if word == "ghost" else "v")
        return Line(f"{word} {name}: {t.text} {self._initial(name, t, scope)}"), Value(name, t)

    def _initial(self, name: str, t: Type, scope: Scope) -> str:
        if t.kind == "map" and t.item.empty:
            return f"= {{{name}k: none for {name}k in {t.parts[0].text}}}"
        if t.kind == "bag" or (t.empty and self.chance(65)):
            return f"= {t.empty}"
        if t.literals and self.expressions.often("initial states", 10) and not scope.risky:
            domain = f"in {{{', '.join(self.rng.choices(t.literals, k=2))}}}"
            if self.chance(30):
                condition = self.expressions.condition(scope.plus(Value(name, t)))
                return f"{domain} where {condition}"
            return domain
        if t == BOOL and self.identities and self.chance(50):
            return f"= {self.expressions.condition(scope)}"
        if t.literals and self.chance(60) and not scope.risky:
            return f"= {t.literals[0]}"
        with suppress(Impossible):
            return f"= {self.expressions.stored(t, scope)}"
        return f"in {t.text}"

    # definitions

    def definition(self, owner: Owner) -> Line:
        scope = owner.scope.safe()
        parameter = Value(self.spec.fresh("p"), self.element_type())
        if parameter.type.kind == "union":  # an inlined argument has the type of one alternative
            self.spec.forbidden.add("definition inlined")
        result = self.rng.choice([BOOL, BOOL, NUMBER])
        body = self.expressions.draw(result, scope.plus(parameter, parameter), 2)
        name = self.spec.declare("d")
        head = f"def {name}({parameter.text}: {parameter.type.text})"
        self._define(owner, Definition(name, parameter, result, body))
        return together(only("definition inlined", False, Line(f"{head} = {body}", keep=True)))

    def recursive_definition(self, owner: Owner) -> Line:
        name = self.spec.declare("d")
        n = Value(self.spec.fresh("p"), NUMBER)
        term = self.expressions.draw(NUMBER, owner.scope.safe().plus(n), 1)
        self._define(owner, Definition(name, n, NUMBER, None))
        body = f"1 if {n.text} == 0 else ({term} + {name}({n.text} - 1)) % 3"
        return Line(f"def {name}({n.text}: {WIDE_NUMBER.text}): 0..2 = {body}")

    def _define(self, owner: Owner, definition: Definition) -> None:
        owner.scope = replace(owner.scope, definitions=(*owner.scope.definitions, definition))

    def module(self, owner: Owner) -> Line:
        """Imports a local module `queue`, which hides the shipped one and has its interface."""
        item = self.rng.choice(self.sorts)
        alias = self.spec.declare("lib")
        path = self.rng.choice(["queue", "queue", '"queue.spec"'])
        top = next((name for name in self.spec.sizes if name.startswith("top")), None)
        room = self.rng.choice(["1", f"min({top or 'len(' + item.text + ')'}, 1)"])
        settings = [Line(f"Item = {item.text}", keep=True), Line(f"room = {room}", keep=True)]
        imported = Line(f"import {path} as {alias}", settings, keep=True)
        with self.spec.in_file(MODULE, *MODULE_NAMES, "some"):
            contents = self._module_contents(item.text)
        self.spec.defaults.add("spare")
        head = [Line(text, keep=True) for text in MODULE_HEAD]
        self.spec.other_files[MODULE] = only(INLINED, False, *head, *contents)

        prefix = either(INLINED, f"{alias}.", "")
        owner.observed.append(Value(f"{prefix}items", dt.list_of("seq", item)))
        for name in ("put", "take"):
            parameter = Value("", item)
            owner.procedures.append(Procedure(prefix + name, parameter, {"items"}, None))
        return together(only(INLINED, False, imported), only(INLINED, True, *contents))

    def _module_contents(self, outer_name: str) -> list[Line]:
        written = either(INLINED, "Item", outer_name)
        room = either(INLINED, *self.rng.choice([("room", "1"), ("room + 1", "2"), ("spare", "2")]))
        added = self.rng.choice(["items + [entry]", "[entry] + items"])
        put = [Line(f"require len(items) < {room}", keep=True), Line(f"items := {added}")]
        take = [Line("require items != [] and items[0] == entry"), Line("items := items[1:]")]
        if self.chance(50):
            counted = f"2 * len(items) > len({outer_name})"
            take.append(Line(f"require not {either(INLINED, 'enough(len(items))', counted)}"))
        lines = [Line(f"var items: seq[{written}, {room}] = []", keep=True)]
        if self.chance(40):
            quorums = self.expressions.quorums
            self.expressions.quorums = []  # the module cannot see them
            declaration, variable = self.variable("var", self.rng.choice([BOOL, NUMBER]), Scope())
            lines.append(declaration)
            put += self.statements.assign(Context(Scope((variable,)), [variable]))
            self.expressions.quorums = quorums
        lines.append(Line(f"def put(entry: {written})", put, keep=True))
        lines.append(Line(f"def take(entry: {written})", take, keep=True))
        return lines
