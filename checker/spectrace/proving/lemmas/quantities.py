"""The numbers that a lemma may relate: variables, lengths, counts, sums and parameters."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from enum import Enum, auto
from itertools import product

from spectrace.proving.lemmas.patterns import (
    ANY_INT,
    Pattern,
    TermTemplate,
    declared_names,
    fresh_name,
    is_collection,
    type_text,
)
from spectrace.proving.lemmas.phrases import NAME, find_operands, to_pattern
from spectrace.proving.lemmas.vocabulary import Vocabulary
from spectrace.spec.typed import ir, types
from spectrace.spec.typed.model import Model
from spectrace.spec.typed.traversal import free_names, reads, statements
from spectrace.spec.typed.uses import walk_with_definitions

MAX_SLOTS = 2
MAX_DIVISOR = 11  # steps of 4 and of 6 keep a number even
ENUM_COUNT = re.compile(r"(.*len\(\{\w+ for [^{]* if [^ ]+) == (\w+)\}\)")
LINEAR = ("add", "sub", "mul")


class Role(Enum):
    """Where a number comes from. An equation uses the earlier ones if there is a choice."""

    STORED = auto()
    """A variable, or the length of a sequence."""
    PARAMETER = auto()
    SORT = auto()
    """The size of a sort."""
    SIZE = auto()
    """The size of a stored set."""
    AGGREGATE = auto()
    """How many values have some property, or the sum of a map."""
    TOTAL = auto()
    """A sum over the items of a sequence."""
    SLOT = auto()
    COMPOUND = auto()
    """Arithmetic that the spec compares with something, such as `base + window`."""


@dataclass(frozen=True)
class Quantity:
    """A number. Its slots have different types."""

    pattern: Pattern
    role: Role


def list_quantities(vocabulary: Vocabulary) -> list[Quantity]:
    """The quantities of a spec, ordered by role. Some will not type check."""
    model = vocabulary.model
    found = list(_of_parameters(model))
    for term in vocabulary.terms:
        if any(map(is_collection, term.slots)):
            continue
        if not term.guard:
            found += [*_of_term(term, model), *_of_elements(term, vocabulary)]
        elif isinstance(term.type, types.Int) and " - 1 in " not in term.guard:
            found.append(Quantity(term, Role.STORED))
    for message in vocabulary.list_messages():
        if message.cost == 1 and len(message.slots) == 1:
            found += _count(message, model)
    found += _of_conditions(model)
    found += [Quantity(Pattern("$0", (kind,)), Role.SLOT) for kind in vocabulary.number_types]

    distinct: dict[tuple[str, tuple[str, ...]], Quantity] = {}
    for quantity in sorted(found, key=lambda x: x.role.value):
        slots = quantity.pattern.slots
        if len(set(slots)) == len(slots) <= MAX_SLOTS:
            distinct.setdefault((quantity.pattern.text, slots), quantity)
    return list(distinct.values())


def list_literals(model: Model, stored: bool = False) -> set[int]:
    """The magnitudes of the numbers in a spec, or only of those that it stores or sends."""
    roots: list[ir.Node] = [var.init for var in model.vars.values()]
    if stored:
        steps = (s for action in model.actions for s in statements(action.body))
        roots += [s for s in steps if isinstance(s, ir.Assign | ir.LetStmt | ir.Send)]
    else:
        roots += [*model.actions, *model.properties]
    nodes = walk_with_definitions(model, *roots)
    return {abs(x.value) for x in nodes if isinstance(x, ir.Const) and type(x.value) is int}


def list_moduli(model: Model) -> dict[int | str, bool]:
    """The numbers and parameters by which a spec divides, multiplies or steps, other than 1.

    True for those that come first: a proof knows little about the remainder by a parameter.
    """
    moduli: dict[int | str, bool] = {}
    for node in walk_with_definitions(model, *model.actions, *model.properties):
        operands: Sequence[ir.Node] = ()
        if isinstance(node, ir.Apply) and node.op == "mod":
            operands = node.args[1:]
        elif isinstance(node, ir.Assign | ir.LetStmt | ir.Send):
            inner = walk_with_definitions(model, node)
            operands = [
                x for e in inner if isinstance(e, ir.Apply) and e.op in LINEAR for x in e.args
            ]
        for operand in operands:
            match operand:
                case ir.Const(value=int(n)):
                    moduli |= {d: True for d in (*range(2, MAX_DIVISOR), n) if n > 1 and n % d == 0}
                case ir.Param() | ir.Size():
                    text = operand.name if isinstance(operand, ir.Param) else f"len({operand.sort})"
                    moduli[text] = moduli.get(text) or isinstance(node, ir.Apply)
    return moduli


def merge_counts(summands: list[str]) -> Iterator[str]:
    """Yields the summands, with one count for the members of an enum. That is easier to prove."""
    members: dict[str, list[str]] = {}
    for text in summands:
        match = ENUM_COUNT.fullmatch(text)
        members.setdefault(match[1] if match else text, []).extend([match[2]] if match else [])
    for text, listed in members.items():
        if len(listed) > 1:
            yield f"{text} in {{{', '.join(listed)}}}}})"
        else:
            yield f"{text} == {listed[0]}}})" if listed else text


def _of_parameters(model: Model) -> Iterator[Quantity]:
    for name, param in model.params.items():
        if isinstance(param.type, types.Int):
            yield Quantity(Pattern(name), Role.PARAMETER)
    for sort in model.sorts:
        yield Quantity(Pattern(f"len({sort})"), Role.SORT)


def _of_conditions(model: Model) -> Iterator[Quantity]:
    """The computed numbers that the spec compares."""
    for operand, process in find_operands(model):
        if role := _role(operand):
            pattern = to_pattern(model, operand, process)
            if pattern and ANY_INT not in pattern.slots:
                yield Quantity(pattern, role)


def _role(operand: ir.Expr) -> Role | None:
    """None for what other quantities express, with an offset if need be."""
    match operand:
        case ir.Apply(op="add" | "sub", args=(_, ir.Const())):
            return None
        case ir.Apply(op=op) if op in LINEAR:
            return Role.COMPOUND
        case ir.Apply(op="len", args=(ir.SetOf(),)) | ir.Fold() | ir.Call():
            return Role.AGGREGATE if "" in free_names(operand) else Role.COMPOUND
        case ir.Apply(op="mod" | "div" | "min" | "max"):
            return Role.COMPOUND
    return None


def _of_term(term: TermTemplate, model: Model) -> Iterator[Quantity]:
    def about(text: str, *more: str) -> Pattern:
        return Pattern(text, (*term.slots, *more))

    new_slot = f"${len(term.slots)}"
    match term.type:
        case types.Int():
            yield Quantity(about(term.text), Role.STORED)
            yield from _aggregate(about(term.text), model, "sum({body} for {name} in {kind})")
        case types.Bool():
            yield from _count(about(term.text), model)
            yield from _count(about(f"not {term.text}"), model)
        case types.Enum(_, members):
            for member in members:
                yield from _count(about(f"{term.text} == {member}"), model)
        case types.Option(elem):
            yield from _count(about(f"{term.text} != none"), model)
            if term.slots and isinstance(elem, types.Sort):
                yield from _count(about(f"{term.text} == {new_slot}", elem.name), model, 1)
        case types.Set(elem) | types.BagOf(elem):
            yield Quantity(about(f"len({term.text})"), Role.SIZE)
            if term.slots and (kind := type_text(elem)):
                yield from _count(about(f"{new_slot} in {term.text}", kind), model, 1)


def _of_elements(term: TermTemplate, vocabulary: Vocabulary) -> Iterator[Quantity]:
    """How many items of a sequence pass a test, and sums of their numbers; also from a cursor."""
    if not isinstance(term.type, types.Seq):
        return
    name = fresh_name("x", declared_names(vocabulary.model))
    parts = list(vocabulary.list_parts(TermTemplate(name, (), 0, type=term.type.elem)))
    numbers = [x for x in parts if isinstance(x.type, types.Int) and not x.slots]
    tests = [test for x in parts if x not in numbers for test in vocabulary.list_tests(x)]
    tests = [test for test in tests if not test.text.endswith(")")]  # not whole records
    cursors = _list_cursors(vocabulary)
    for number, test in product([*numbers, Pattern("1")], [Pattern("", (), 0), *tests]):
        shifted = test.shift_slots(len(term.slots))
        condition = (number.guard + shifted.guard + shifted.text).removesuffix(" and ")
        summand = f"({number.text} if {condition} else 0)" if condition else number.text
        if summand == "1":
            continue
        slots = term.slots + test.slots
        if not (cursors and condition):  # the fewer sums a lemma has, the sooner it is proved
            yield Quantity(Pattern(f"sum({summand} for {name} in {term.text})", slots), Role.TOTAL)
        for cursor in cursors:
            by_position = NAME.sub(
                lambda x: f"{term.text}[{name}]" if x[0] == name else x[0], summand
            )
            is_unread = f"{name} >= {cursor.shift_slots(len(slots)).text}"
            text = f"sum({by_position} for {name} in indices({term.text}) if {is_unread})"
            yield Quantity(Pattern(text, slots + cursor.slots), Role.TOTAL)


def _list_cursors(vocabulary: Vocabulary) -> list[TermTemplate]:
    """The stored numbers that the actions use as positions in a sequence."""
    used: set[str] = set()
    for node in walk_with_definitions(vocabulary.model, *vocabulary.model.actions):
        match node:
            case ir.Apply(op="index", args=(ir.Expr(type=types.Seq()), position)):
                used |= reads(position)
    numbers = (t for t in vocabulary.terms if isinstance(t.type, types.Int) and not t.guard)
    return [t for t in numbers if t.text.partition("[")[0] in used]


def _count(condition: Pattern, model: Model, kept: int = 0) -> Iterator[Quantity]:
    """For how many values of a slot a condition holds; without slots, 1 or 0."""
    if not condition.slots:
        yield Quantity(Pattern(f"(1 if {condition.text} else 0)"), Role.AGGREGATE)
    yield from _aggregate(condition, model, "len({{{name} for {name} in {kind} if {body}}})", kept)


def _aggregate(body: Pattern, model: Model, form: str, kept: int = 0) -> Iterator[Quantity]:
    """Yields the form over each slot of the body, except the last `kept`."""
    for bound, kind in enumerate(body.slots[: len(body.slots) - kept]):
        if kind == ANY_INT:
            continue
        name = fresh_name(kind, declared_names(model))
        others = (*body.slots[:bound], *body.slots[bound + 1 :])
        names = [f"${i}" for i in range(len(others))]
        names.insert(bound, name)
        text = form.format(body=body.fill(names), name=name, kind=kind)
        yield Quantity(Pattern(text, others), Role.AGGREGATE)
