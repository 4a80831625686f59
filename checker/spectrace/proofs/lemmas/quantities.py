"""Lists the numbers that a found lemma may relate: variables, lengths, counts, sums and parameters.

A semaphore may need the lemma `free + len(holders) == limit`. This module proposes such summands
from the types and statements of a spec, and relations.py finds how they relate in sampled states.

A *quantity* is a text in the spec's language, with *slots* (`$0`, `$1`) for the variables of a
lemma. Most are derived from the *terms* of vocabulary.py, which are the parts of the spec's
variables. A term that is not always defined has a *guard*, the text of the condition for that. Some
examples:

    term                       quantity
    load[$0], a number         load[$0], and sum(load[n] for n in Node)
    busy[$0], a Boolean        len({n for n in Node if busy[n]}), and the same with `not`
    holders, a set             len(holders)
    queue, a sequence          sum(x.amount for x in queue), also from a cursor on

A *cursor* is a stored number that the actions use as a position in a sequence. The proposals are
guesses: those that do not type check are dropped later.

A `Pattern` (patterns.py) holds such a text. Its `slots` are the types of `$0`, `$1` and so on, as
texts such as "Node", each called a `kind`. Its `guard` is empty or ends in " and ", so that it can
be put in front of a condition. A *test* is a condition on one term, such as `phase[$0] == idle`.
The `cost` of a pattern grows with its operators, and the simplest tests have the cost 1. A *sort*
is a type of interchangeable identities, such as `Node`.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from enum import Enum, auto
from itertools import chain, product

from spectrace.core.interface.spec import (
    Action,
    Model,
    free_names,
    ir,
    reads,
    statements,
    types,
    walk_with_definitions,
)
from spectrace.proofs.lemmas.patterns import (
    ANY_INT,
    Pattern,
    TermTemplate,
    declared_names,
    fresh_name,
    is_collection,
    type_text,
    with_guard,
)
from spectrace.proofs.lemmas.phrases import NAME, find_operands, to_pattern
from spectrace.proofs.lemmas.vocabulary import Vocabulary

MAX_SLOTS = 2
# The divisors of a step that are below this are moduli too: steps of 4 and 6 keep a number even.
MAX_DIVISOR = 11
# Splits a text such as `len({n for n in Node if phase[n] == idle})` before the last `==`.
ENUM_COUNT = re.compile(r"(.*len\(\{\w+ for [^{]* if [^ ]+) == (\w+)\}\)")
SUM = "sum({body} for {name} in {kind})"
LINEAR = ("add", "sub", "mul")


class Role(Enum):
    """Where a number comes from. An equation prefers quantities whose role is listed earlier."""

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
    """A variable of the lemma."""
    COMPOUND = auto()
    """Arithmetic that the spec compares with something, such as `base + window`."""


@dataclass(frozen=True)
class Quantity:
    """A number that a lemma may mention. `list_quantities` keeps those whose slots differ in
    type."""

    pattern: Pattern
    role: Role


def list_quantities(vocabulary: Vocabulary) -> list[Quantity]:
    """The quantities of a spec, ordered by role. Some will not type check."""
    model = vocabulary.model
    found = list(_of_parameters(model))
    has_amounts = adds_amounts(model)
    for term in (*vocabulary.terms, *_unwrap_options(vocabulary.terms)):
        if any(map(is_collection, term.slots)):
            continue
        if isinstance(term.type, types.Int) and has_amounts:
            found += _selected_sums(term, vocabulary)
        # A term with a guard is a quantity only if it is a number. An item at the position before a
        # slot, whose guard is like `$0 - 1 in indices(log)`, is left out.
        if not term.guard:
            found += [*_of_term(term, model), *_of_elements(term, vocabulary, has_amounts)]
        elif isinstance(term.type, types.Int) and " - 1 in " not in term.guard:
            found.append(Quantity(term, Role.STORED))
    # Count the values for which a message was sent, or for which a record or tuple is in a set. A
    # test of the latter kind is known by its text, as in `Vote($0) in votes`.
    sets = [t for t in vocabulary.terms if isinstance(t.type, types.Set) and not t.slots]
    records = [x for t in sets for x in vocabulary.list_tests(t) if ") in " in x.text]
    for message in (*vocabulary.list_messages(), *records):
        if message.cost == 1 and len(message.slots) == 1:
            found += _count(message, model)
    if model.network.kind != "set":
        copies = (x for x in vocabulary.list_messages() if x.cost == 1 and len(x.slots) <= 1)
        found += [Quantity(Pattern(f"len({x.text})", x.slots), Role.SIZE) for x in copies]
    for selection in _list_groups(vocabulary):
        found += _count(selection, model, 1)  # the members `$0` of each group `$1`
    found += _of_conditions(model)
    found += [Quantity(Pattern("$0", (kind,)), Role.SLOT) for kind in vocabulary.number_types]

    distinct: dict[tuple[str, tuple[str, ...]], Quantity] = {}
    for quantity in sorted(found, key=lambda x: x.role.value):
        slots = quantity.pattern.slots
        if len(set(slots)) == len(slots) <= MAX_SLOTS:
            distinct.setdefault((quantity.pattern.text, slots), quantity)
    return list(distinct.values())


def adds_amounts(model: Model) -> bool:
    """Does the spec have a sum, or change a number by an amount that varies?"""
    nodes = walk_with_definitions(model, *model.actions, *model.properties)
    amounts = (x for action in model.actions for _, x in list_increments(model, action))
    has_sum = any(isinstance(node, ir.Fold) and node.kind == "sum" for node in nodes)
    # An amount varies if it reads the state or a local name.
    return has_sum or any(map(free_names, amounts))


def list_increments(model: Model, action: Action) -> Iterator[tuple[ir.Assign, ir.Expr]]:
    """Yields the assignments that add to a number or subtract from it, each with the amount."""
    for statement in (x for x in statements(action.body) if isinstance(x, ir.Assign)):
        for node in walk_with_definitions(model, statement.value):
            match node:
                case ir.Apply(op="add" | "sub", type=types.Int(), args=(old, step)):
                    if statement.var in reads(old):
                        yield statement, step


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
    """Returns the candidates for the divisor of a congruence, such as 2 in `version % 2 == 0`.

    They are the numbers and parameters by which a spec takes a remainder, multiplies or steps, and
    the small divisors of these numbers. Each maps to whether it is tried first. That is so for all
    numbers, but for a parameter only if the spec itself takes a remainder by it, since a proof
    knows little about such remainders.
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
                    # `node` is an Apply only if it is a remainder.
                    moduli[text] = moduli.get(text) or isinstance(node, ir.Apply)
    return moduli


def merge_counts(summands: list[str]) -> Iterator[str]:
    """Yields the summands, with one count for the members of an enum. That is easier to prove.

    The counts of `phase[n] == a` and of `phase[n] == b` become that of `phase[n] in {a, b}`.
    """
    # Maps the text of a count before its `==` to the members after it. Any other summand is a key
    # as a whole, and has no members.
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
    """The role of an operand; None if other quantities express it, perhaps with an offset."""
    match operand:
        case ir.Apply(op="add" | "sub", args=(_, ir.Const())):
            return None
        case ir.Apply(op=op) if op in LINEAR:
            return Role.COMPOUND
        case ir.Apply(op="len", args=(ir.SetOf(),)) | ir.Fold() | ir.Call():
            # The empty name means that the operand reads the state.
            return Role.AGGREGATE if "" in free_names(operand) else Role.COMPOUND
        case ir.Apply(op="mod" | "div" | "min" | "max"):
            return Role.COMPOUND
    return None


def _of_term(term: TermTemplate, model: Model) -> Iterator[Quantity]:
    """Yields the value, size or counts of a term that is always defined, as its type allows.

    For an identity or a set in a map, it also counts the keys that have each value, which gets a
    new slot: `vote[$0]` of type `Node?` gives `len({n for n in Node if vote[n] == $0})`.
    """

    def about(text: str, *more: str) -> Pattern:
        return Pattern(text, (*term.slots, *more))

    new_slot = f"${len(term.slots)}"
    match term.type:
        case types.Int():
            yield Quantity(about(term.text), Role.STORED)
            yield from _aggregate(about(term.text), model, SUM)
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


def _unwrap_options(terms: list[TermTemplate]) -> Iterator[TermTemplate]:
    """Yields `the(x)` for each optional number x, guarded by `x != none`."""
    for term in terms:
        if isinstance(term.type, types.Option) and isinstance(term.type.elem, types.Int):
            guard = f"{term.guard}{term.text} != none and "
            yield replace(term, text=f"the({term.text})", guard=guard, type=term.type.elem)


def _selected_sums(number: TermTemplate, vocabulary: Vocabulary) -> Iterator[Quantity]:
    """Yields sums of a numeric term over only some keys.

    A term with a guard counts where the guard holds. Any other counts where a simple test of the
    same key holds, as in `sum((size[j] if running[j] else 0) for j in Job)`, or where the key
    belongs to a group (`_list_groups`), which gives a sum for each group.
    """
    conditions = [Pattern(number.guard.removesuffix(" and "), number.slots)]
    if not number.guard:
        conditions = _list_filters(vocabulary, number.slots)
        conditions += [x for x in _list_groups(vocabulary) if x.slots[:1] == number.slots]
    for condition in conditions:
        summand = Pattern(f"({number.text} if {condition.text} else 0)", condition.slots)
        if not number.slots:
            yield Quantity(summand, Role.AGGREGATE)
        yield from _aggregate(
            summand, vocabulary.model, SUM, len(condition.slots) - len(number.slots)
        )


def _list_numbers(vocabulary: Vocabulary) -> list[TermTemplate]:
    return [t for t in vocabulary.terms if isinstance(t.type, types.Int) and not t.guard]


def _list_filters(vocabulary: Vocabulary, slots: tuple[str, ...]) -> list[Pattern]:
    """The simplest tests with these slots, such as `status[$0] == open`."""
    others = (t for t in vocabulary.terms if not isinstance(t.type, types.Int))
    tests = (test for t in others for test in vocabulary.list_tests(t))
    return [with_guard(test) for test in tests if test.cost == 1 and test.slots == slots]


def _list_groups(vocabulary: Vocabulary) -> Iterator[Pattern]:
    """Yields the conditions that `$0` is a member of the *group* `$1`.

    Any simple test with two slots of different types will do, in either order, if the spec stores a
    number for each `$1`. Beside a variable `load[$1]`, that may be `host[$0] == $1`. It is yielded
    alone, and with each simple test of `$0`, as in `host[$0] == $1 and running[$0]`.
    """
    keys = {t.slots[0] for t in _list_numbers(vocabulary) if len(t.slots) == 1}
    for test in chain(*map(vocabulary.list_tests, vocabulary.terms), vocabulary.list_messages()):
        is_plain = test.cost == 1 and not test.guard and not re.search(" [<>] ", test.text)
        if not (is_plain and len(test.slots) == len(set(test.slots)) == 2):
            continue
        for group in (test, Pattern(test.fill(["$1", "$0"]), test.slots[::-1])):
            if group.slots[1] in keys and group.slots[0] in vocabulary.model.sorts:
                yield group
                for other in _list_filters(vocabulary, group.slots[:1]):
                    yield Pattern(f"{group.text} and {other.text}", group.slots)


def _of_elements(
    term: TermTemplate, vocabulary: Vocabulary, has_amounts: bool
) -> Iterator[Quantity]:
    """Yields counts and sums over the items of a sequence: all of them, or those from a cursor on.

    A count is of the items that pass a test, and is written as a sum of ones:

        sum((1 if x.done else 0) for x in queue)
        sum(queue[x].amount for x in indices(queue) if x >= head)

    The slots of a result are those of the sequence, of the test and of the cursor, in this order.
    """
    if not isinstance(term.type, types.Seq):
        return
    name = fresh_name("x", declared_names(vocabulary.model))
    # The item is treated as a variable `x`, whose parts are terms such as `x.amount`.
    parts = list(vocabulary.list_parts(TermTemplate(name, (), 0, type=term.type.elem)))
    numbers = [x for x in parts if isinstance(x.type, types.Int) and not x.slots]
    tests = [test for x in parts if x not in numbers for test in vocabulary.list_tests(x)]
    tests = [test for test in tests if not test.text.endswith(")")]  # not whole records
    cursors = _list_cursors(vocabulary)
    # A count for each key is of use only beside a stored number for each key.
    keys = {kind for t in _list_numbers(vocabulary) for kind in t.slots}
    tests = [test for test in tests if keys.issuperset(test.slots)]
    # Each summand is a number in an item, if the spec adds amounts, or 1. The empty test selects
    # all items.
    for number, test in product(
        [*numbers * has_amounts, Pattern("1")], [Pattern("", (), 0), *tests]
    ):
        shifted = test.shift_slots(len(term.slots))
        condition = (number.guard + shifted.guard + shifted.text).removesuffix(" and ")
        summand = f"({number.text} if {condition} else 0)" if condition else number.text
        if summand == "1":
            continue
        slots = term.slots + test.slots
        if not (cursors and condition):  # the fewer sums a lemma has, the sooner it is proved
            yield Quantity(Pattern(f"sum({summand} for {name} in {term.text})", slots), Role.TOTAL)
        for cursor in cursors:
            # From a cursor on, `x` is a position, so the item `x` becomes `queue[x]`.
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
    return [t for t in _list_numbers(vocabulary) if t.text.partition("[")[0] in used]


def _count(condition: Pattern, model: Model, kept: int = 0) -> Iterator[Quantity]:
    """Yields the number of values of a slot for which a condition holds; without slots, 1 or 0.

    Each slot is counted over in turn, except the last `kept`.
    """
    if not condition.slots:
        yield Quantity(Pattern(f"(1 if {condition.text} else 0)"), Role.AGGREGATE)
    yield from _aggregate(condition, model, "len({{{name} for {name} in {kind} if {body}}})", kept)


def _aggregate(body: Pattern, model: Model, form: str, kept: int = 0) -> Iterator[Quantity]:
    """Yields a sum or count (`form`) over each slot of the body in turn, except the last `kept`.

    The other slots remain, and are numbered anew. The sum of `owes[$0][$1]` over its first slot is
    `sum(owes[n][$0] for n in Node)`. A slot of type `int` has no end, so it is not summed over.
    """
    for bound, kind in enumerate(body.slots[: len(body.slots) - kept]):
        if kind == ANY_INT:
            continue
        name = fresh_name(kind, declared_names(model))
        others = (*body.slots[:bound], *body.slots[bound + 1 :])
        names = [f"${i}" for i in range(len(others))]
        names.insert(bound, name)
        text = form.format(body=body.fill(names), name=name, kind=kind)
        yield Quantity(Pattern(text, others), Role.AGGREGATE)
