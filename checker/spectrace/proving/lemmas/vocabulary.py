"""Candidate atoms for lemmas, as text with slots (`$0`, `$1`, …) for quantified names.

Atoms are total: keys and arguments are slots or whole values, and an option is compared with a slot
instead of using `the`. An atom about an item of a sequence also says that the item exists. Atoms
that do not type check are discarded later (atoms.py).
"""

from __future__ import annotations

import re
from collections.abc import Collection, Iterable, Iterator
from dataclasses import dataclass, replace
from itertools import chain, count, product
from string import ascii_letters

from spectrace.spec.language.syntax import RESERVED
from spectrace.spec.typed import ir, types
from spectrace.spec.typed.capacities import OpenSize
from spectrace.spec.typed.model import Model
from spectrace.spec.typed.traversal import expressions_of, free_names, statements
from spectrace.spec.typed.tree import Tree
from spectrace.spec.typed.uses import walk_with_definitions

ANY_INT = "int"  # the type of a slot for positions and for numbers without bounds
MAX_ATOMS = 400
MAX_PATTERNS = 24  # `sent` atoms for one kind of message
MAX_COMBINATIONS = 64  # of values for the fields of a record or message
MAX_ENUM_KEYS = 4  # in a map over an enum with at most so many members, each is tried as a key


@dataclass(frozen=True)
class Pattern:
    """An expression as text, with typed slots."""

    text: str
    slots: tuple[str, ...] = ()  # the type of each slot, as text
    cost: int = 1  # a measure of its complexity; cheaper atoms are preferred
    guard: str = ""  # the condition under which it is defined, followed by `and`

    def shift_slots(self, n: int) -> Pattern:
        """The pattern with its slots numbered from n."""
        text, guard = (
            re.sub(r"\$(\d+)", lambda m: f"${int(m[1]) + n}", x) for x in (self.text, self.guard)
        )
        return replace(self, text=text, guard=guard)

    def fill(self, names: Iterable[str]) -> str:
        """The text with names in its slots."""
        given = list(names)
        return re.sub(r"\$(\d+)", lambda m: given[int(m[1])], self.text)


@dataclass(frozen=True)
class TermTemplate(Pattern):
    """A pattern with a value of some type."""

    type: types.Type = types.Bool()


def type_text(t: types.Type) -> str | None:
    """A type as text, if it can be quantified over: a sort, a range, an enum."""
    match t:
        case types.Sort(name, _) | types.Enum(name, _):
            return name
        case types.Int(_, _, str(name)) if not is_unbounded(t):
            return name
        case types.Int() if is_unbounded(t):
            return ANY_INT
        case types.Int(lo, hi, None) if lo is not None and hi is not None:
            low = _bound_text(lo)
            high = _bound_text(hi)
            return f"{low}..{high}" if low and high else None
    return None


def is_unbounded(t: types.Type) -> bool:
    """Is it `int`?"""
    return isinstance(t, types.Int) and (t.lo is None or isinstance(t.lo, OpenSize))


def _is_int(t: types.Type) -> bool:
    return isinstance(t, types.Int)


def _bound_text(b: int | Tree) -> str | None:
    """A bound, as text."""
    match b:
        case int() | ir.Const(value=int()):
            return str(b if isinstance(b, int) else b.value)
        case ir.Param(name=name):
            return name
        case ir.Size(sort=sort):
            return f"len({sort})"
        case ir.Apply(op=("add" | "sub") as op, args=(x, ir.Const() | ir.Param() | ir.Size() as y)):
            left = _bound_text(x)
            right = _bound_text(y)
            if left and right:
                return f"{left} {'+' if op == 'add' else '-'} {right}"
    return None


def declared_names(model: Model) -> set[str]:
    """The names that a quantified variable must not have."""
    enums = [t for t in model.types.values() if isinstance(t, types.Enum)]
    return {
        *RESERVED,
        *model.vars,
        *(name.rsplit(".", 1)[-1] for name in model.vars),
        *model.params,
        *model.types,
        *model.messages,
        *model.defs,
        *model.quorums,
        *model.processes,
        *model.sorts,
        *(member for enum in enums for member in enum.members),
        *(prop.name for prop in model.properties),
        *(action.name for action in model.actions),
    }


def fresh_name(type_name: str, taken: Collection[str]) -> str:
    """A name for a variable: the initial of its type, with a number if that is taken."""
    initial = type_name[0].lower() if type_name[0] in ascii_letters else "n"
    names = chain([initial], (f"{initial}{number}" for number in count(2)))
    return next(name for name in names if name not in taken)


class Vocabulary:
    """The atoms of one model."""

    def __init__(self, model: Model, byzantine: Iterable[str] = ()) -> None:
        self.model = model
        self.byzantine = byzantine
        stored = [var.type for var in model.vars.values()]
        parts = [part for t in stored for part in types.walk_type(t)]
        self._sent = [t for x in model.messages.values() for t in _scalar_types(x.payload)]
        has_sequences = any(isinstance(t, types.Seq) for t in parts)
        has_int_sets = any(isinstance(t, types.Set) and is_unbounded(t.elem) for t in parts)
        has_int_keys = any(isinstance(t, types.MapOf) and _is_int(t.key) for t in parts)

        # Has the spec counters or offsets, and not just numbers that it compares?
        self.counts = has_sequences or any(map(is_unbounded, parts)) or _does_arithmetic(model)
        self.has_positions = has_sequences or (self.counts and has_int_keys)
        # Are there numbers without bounds that no set in a lemma could list?
        self.needs_any_int = any(map(_hides_integers, stored)) or any(map(is_unbounded, self._sent))
        self._has_int_slots = self.needs_any_int or has_sequences or has_int_sets

        # The types of the offsets that a lemma may have to quantify over.
        numbers = [*(t for whole in stored for t in _element_types(whole)), *self._sent]
        kinds = [*map(type_text, filter(_is_int, numbers)), *[ANY_INT] * self._has_int_slots]
        self.number_types = [kind for kind in dict.fromkeys(kinds) if kind and self.counts]
        self.terms = list(self._terms())

    def can_quantify(self, pattern: Pattern) -> bool:
        return self._has_int_slots or ANY_INT not in pattern.slots

    def has_values(self, t: types.Type) -> bool:
        """Can an atom name the values of a type?"""
        return any(self._values(t))

    def atoms(self) -> list[Pattern]:
        """The atoms, the simplest first."""
        terms = self.terms
        patterns = dict.fromkeys(
            [
                *self._of_slots(),
                *(a for t in terms for a in self._of_term(t)),
                *self.list_messages(),
                *self._definitions(),
                *self._pairs([t for t in terms if not t.guard]),
                *self._of_numbers(),
            ]
        )
        total = [_with_guard(pattern) for pattern in patterns if self.can_quantify(pattern)]
        return sorted(total, key=lambda a: a.cost)[:MAX_ATOMS]

    # terms

    def _terms(self) -> Iterator[TermTemplate]:
        for v in self.model.vars.values():
            yield from self._parts(TermTemplate(v.name, (), 0, type=v.type))
        for p in self.byzantine:
            ident = self.model.processes[p].ident
            if ident is not None:
                yield TermTemplate(f"byzantine({p})", (), 0, type=types.Set(ident))

    def _parts(self, t: TermTemplate) -> Iterator[TermTemplate]:
        """The components of a term: map cells, record fields, items and lengths, recursively."""
        match t.type:
            case types.MapOf(types.Enum(_, ms), e) if len(ms) <= MAX_ENUM_KEYS:
                for m in ms:
                    yield from self._parts(replace(t, text=f"{t.text}[{m}]", type=e))
            case types.MapOf(k, e):
                if key := type_text(k):
                    cell = f"{t.text}[${len(t.slots)}]"
                    yield from self._parts(replace(t, text=cell, slots=(*t.slots, key), type=e))
            case types.Seq(e):
                yield t
                yield replace(t, text=f"len({t.text})", type=types.INT)
                for item in self._items(t, e):
                    yield from self._parts(item)
            case types.Record(_, fs):
                for f, e in fs:
                    yield from self._parts(replace(t, text=f"{t.text}.{f}", type=e))
            case types.Tuple(es):
                for i, e in enumerate(es):
                    yield from self._parts(replace(t, text=f"{t.text}[{i}]", type=e))
            case _:
                yield t

    def _items(self, t: TermTemplate, e: types.Type) -> Iterator[TermTemplate]:
        """The item of a sequence at a slot. Offsets in messages may also count from 1."""
        sent = set(map(type_text, self._sent))
        slot = f"${len(t.slots)}"
        positions = [(slot, kind, 0) for kind in self.number_types]
        positions += [(f"{slot} - 1", kind, 1) for kind in self.number_types if kind in sent]
        for position, kind, cost in positions:
            guard = f"{t.guard}{position} in indices({t.text}) and "
            yield TermTemplate(f"{t.text}[{position}]", (*t.slots, kind), t.cost + cost, guard, e)

    # atoms

    def _of_numbers(self) -> Iterator[Pattern]:
        """Comparisons of counters and offsets with 0 and 1, and with slots of other types."""
        if not self.counts:
            return
        slots = [TermTemplate("$0", (kind,), 0) for kind in self.number_types]
        numbers = [t for t in self.terms if isinstance(t.type, types.Int)]
        for t in numbers:
            yield from (_followed_by(t, x) for x in ("< 0", "== 0", "> 0", "== 1", "> 1"))
        for slot in slots:
            yield from (_followed_by(slot, x) for x in ("< 0", "== 0"))
            for t in (t for t in numbers if not t.guard):
                yield from (_join(t, relation, slot, 1) for relation in (" == ", " < ", " > "))
            for other in slots:
                yield _join(slot, " + 1 == ", other, 2)
                if slot != other:
                    yield _join(slot, " < ", other, 1)
                if slot.slots < other.slots:
                    yield _join(slot, " == ", other, 1)

    def _of_slots(self) -> Iterator[Pattern]:
        """Comparisons of quantified variables."""
        seen = dict.fromkeys(t for t in self._slot_types() if not isinstance(t, types.Enum))
        for t in seen:
            name = type_text(t)
            if name:
                yield Pattern("$0 == $1", (name, name), 0)
                if isinstance(t, types.Int):
                    yield Pattern("$0 < $1", (name, name), 0)

    def _slot_types(self) -> Iterator[types.Type]:
        for t in (*(x.type for x in self.terms), *(x.type for x in self.model.vars.values())):
            yield from _scalar_types(t)
        yield from self._sent
        yield from map(types.Sort, self.model.sorts)

    def _of_term(self, t: TermTemplate) -> Iterator[Pattern]:
        """The atoms about one term."""
        match t.type:
            case types.Bool():
                yield Pattern(t.text, t.slots, t.cost + 1, t.guard)
            case types.Option():
                yield _followed_by(t, "== none")
                yield from self._equal(t, t.type.elem)
            case types.Set(e) | types.Seq(e) | types.BagOf(e):
                yield _followed_by(t, "== []" if isinstance(t.type, types.Seq) else "== {}")
                for x in self._values(e):
                    yield _join(x, " in ", t, 1)
                yield from self._whole(t, e)
            case _:
                yield from self._equal(t, t.type)

    def _whole(self, t: TermTemplate, e: types.Type) -> Iterator[Pattern]:
        """The atoms that a set is its whole type, or is a quorum."""
        if isinstance(t.type, types.Set) and (name := type_text(e)) and name != ANY_INT:
            yield _followed_by(t, f"== {name}")
            for q in self.model.quorums.values():
                if isinstance(e, types.Sort) and q.sort == e.name:
                    yield _followed_by(t, f"in {q.name}")

    def _equal(self, t: TermTemplate, e: types.Type) -> Iterator[Pattern]:
        """Comparisons of a term of type e (or an option of e) with each candidate value."""
        values = list(self._values(e))
        if isinstance(t.type, types.Enum) and len(values) == 2:
            del values[1]  # that atom would be the negation of the other
        for x in values:
            yield _join(t, " == ", x, 1)
        if isinstance(e, types.Int) and (name := type_text(e)):
            yield _join(t, " < ", Pattern("$0", (name,), 0), 1)
            yield _join(t, " > ", Pattern("$0", (name,), 0), 1)
            if isinstance(e.lo, int) and not isinstance(t.type, types.Option):
                yield _followed_by(t, f"== {e.lo}")

    def _values(self, t: types.Type) -> Iterator[Pattern]:
        """Values to compare with: enum members, a slot, or records and tuples of these."""
        match t:
            case types.Bool():
                yield from (Pattern(value, (), 0) for value in ("true", "false"))
            case types.Enum(_, ms):
                yield from (Pattern(m, (), 0) for m in ms)
            case types.Record(name, fs):
                yield from _product(name + "(", [list(self._values(f)) for _, f in fs])
            case types.Union(variants=records):
                yield from chain.from_iterable(map(self._values, records))
            case types.Tuple(es):
                yield from _product("(", [list(self._values(e)) for e in es])
            case types.Option(e):
                yield Pattern("none", (), 0)
                yield from self._values(e)
            case _:
                if kind := type_text(t):
                    yield Pattern("$0", (kind,), 0)

    def _pairs(self, terms: list[TermTemplate]) -> Iterator[Pattern]:
        """Comparisons of two terms of the same kind of type."""
        for i, a in enumerate(terms):
            for b in terms[i:]:
                t, u = (x.type.elem if isinstance(x.type, types.Option) else x.type for x in (a, b))
                comparable = isinstance(t, types.Sort | types.Int) and type(t) is type(u)
                trivial = a == b and not a.slots
                if isinstance(t, types.Seq) and isinstance(u, types.Seq) and not trivial:
                    for whole, prefix in ((a, b), (b, a)):
                        both = _join(whole, ", ", prefix, 2)
                        yield replace(both, text=f"starts_with({both.text})")
                if trivial or not comparable:
                    continue
                yield _join(a, " == ", b, 2)
                if isinstance(t, types.Int):
                    yield _join(a, " < ", b, 2)
                    if a != b:
                        yield _join(b, " < ", a, 2)

    def list_messages(self) -> Iterator[Pattern]:
        """The cheapest `sent` atoms for each kind of message."""
        terms = [t for t in self.terms if not t.guard]
        for message in self.model.messages.values():
            wildcard = Pattern("_", (), 0)
            fields = [[*self._arguments(t, terms), wildcard] for _, t in message.payload.fields]
            if fields:
                atoms = list(_product(f"sent {message.name}(", fields))
            else:
                atoms = [Pattern(f"sent {message.name}", (), 0)]
            for keyword, address_type in (("to", message.to), ("from", message.sender)):
                if address_type is not None:
                    atoms = list(self._with_address(atoms, keyword, address_type))
            atoms.sort(key=lambda atom: atom.cost)
            for atom in atoms[:MAX_PATTERNS]:
                yield replace(atom, cost=atom.cost + 1)

    def _with_address(self, atoms: list[Pattern], keyword: str, t: types.Type) -> Iterator[Pattern]:
        """Each atom with every possible `to` or `from` clause at no extra cost, and without one."""
        for atom in atoms:
            for address in self._values(t):
                yield replace(_join(atom, f" {keyword} ", address, 0), cost=atom.cost)
            yield atom

    def _arguments(self, t: types.Type, terms: list[TermTemplate]) -> Iterator[Pattern]:
        """The candidate arguments for a field in `sent`."""
        if isinstance(t, types.MapOf | types.Set | types.Seq | types.BagOf):
            return
        yield from self._values(t)
        for x in terms:
            if isinstance(t, types.Sort | types.Int) and x.type == t:
                yield replace(x, cost=x.cost + 1)

    def _definitions(self) -> Iterator[Pattern]:
        """Calls of the spec's Boolean definitions, with slots or a quorum as arguments."""
        quorum = fresh_name("q", declared_names(self.model))
        for definition in self.model.defs.values():
            if (
                definition.process is not None
                or definition.name in self.model.quorums
                or not isinstance(definition.body.type, types.Bool)
            ):
                continue
            slots: list[str] = []
            args: list[str] = []
            member_sort: types.Sort | None = None
            for _, t in definition.params:
                kind = type_text(t)
                if (
                    isinstance(t, types.Set)
                    and isinstance(t.elem, types.Sort)
                    and member_sort is None
                ):
                    member_sort = t.elem
                    args.append(quorum)
                elif kind is not None:
                    args.append(f"${len(slots)}")
                    slots.append(kind)
            if len(args) < len(definition.params):
                continue
            call = f"{definition.name}({', '.join(args)})" if args else definition.name
            if member_sort is None:
                yield Pattern(call, tuple(slots), 1)
            else:
                for family in self.model.quorums.values():
                    if family.sort == member_sort.name:
                        text = f"(exists {quorum}: {family.name}. {call})"
                        yield Pattern(text, tuple(slots), 3)


def _scalar_types(t: types.Type) -> Iterator[types.Type]:
    """The scalar types that occur in a type, as keys or values."""
    if isinstance(t, types.Sort | types.Int | types.Enum):
        yield t
    else:
        for part in types.children(t):
            yield from _scalar_types(part)


def _element_types(t: types.Type) -> Iterator[types.Type]:
    """The scalar types in the keys of maps, in the elements of collections, and in options."""
    for part in types.walk_type(t):
        if isinstance(part, types.MapOf):
            yield from _scalar_types(part.key)
        elif isinstance(part, types.Set | types.Seq | types.BagOf | types.Option):
            yield from _scalar_types(part.elem)


def _hides_integers(t: types.Type) -> bool:
    """Has it an `int` in an option, or inside the elements of a collection?"""
    return any(
        is_unbounded(inner) and (inner is not part.elem or isinstance(part, types.Option))
        for part in types.walk_type(t)
        if isinstance(part, types.Set | types.Seq | types.BagOf | types.Option)
        for inner in _scalar_types(part.elem)
    )


def _does_arithmetic(model: Model) -> bool:
    """Do the actions add or subtract, other than to draw the next ballot, term or token?"""
    sent = {t for message in model.messages.values() for t in _scalar_types(message.payload)}
    targets = set()
    for step in (s for action in model.actions for s in statements(action.body)):
        stores = isinstance(step, ir.Assign) and isinstance(step.value.type, types.Int)
        operators = ("add", "sub", "len") if stores else ("add", "sub")
        for x in walk_with_definitions(model, *expressions_of(step)):
            if isinstance(x, ir.Apply) and x.op in operators and _is_int(x.type) and free_names(x):
                targets.add(step.var if isinstance(step, ir.Assign) else "")
    ballots = {name for name, var in model.vars.items() if var.cell in sent}
    return len(targets) > 1 or not targets <= ballots


def _with_guard(pattern: Pattern) -> Pattern:
    if not pattern.guard:
        return pattern
    return replace(pattern, text=f"({pattern.guard}{pattern.text})")


def _followed_by(t: Pattern, what: str) -> Pattern:
    return Pattern(f"{t.text} {what}", t.slots, t.cost + 1, t.guard)


def _join(a: Pattern, between: str, b: Pattern, cost: int) -> Pattern:
    b = b.shift_slots(len(a.slots))
    slots = (*a.slots, *b.slots)
    return Pattern(a.text + between + b.text, slots, a.cost + b.cost + cost, a.guard + b.guard)


def _product(head: str, fields: list[list[Pattern]]) -> Iterator[Pattern]:
    """The cheapest combinations of values for the fields of a record, tuple or message."""
    patterns = [Pattern(head, (), 0)]
    for i, values in enumerate(fields):
        pairs = list(product(patterns, values))
        cheapest = sorted(range(len(pairs)), key=lambda n: sum(x.cost for x in pairs[n]))
        kept = (pairs[n] for n in sorted(cheapest[:MAX_COMBINATIONS]))
        patterns = [_join(start, ", " if i else "", value, 0) for start, value in kept]
    return (replace(pattern, text=pattern.text + ")") for pattern in patterns)
