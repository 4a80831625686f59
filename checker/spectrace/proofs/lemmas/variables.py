"""Declares what lemmas can quantify over: messages, stored elements, and the keys of both.

message Put(key: Key)                  forall m in sent Put
var log: map Node -> seq[Entry]        forall n: Node, i in indices(log[n])
var mail: set[Ask or Tell]             forall e in mail. e in Ask implies …
var holders: set[Client]               forall c: Client
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from functools import lru_cache, partial
from itertools import chain, islice, starmap
from typing import TypeGuard

from spectrace.core.interface.spec import (
    Binder,
    Instance,
    Model,
    Rec,
    Value,
    ir,
    types,
    walk_with_definitions,
)
from spectrace.proofs.lemmas.families import list_families
from spectrace.proofs.lemmas.flows import ITEM, KEY, Flows, ValueClass
from spectrace.proofs.lemmas.patterns import is_unbounded, slot_text
from spectrace.proofs.lemmas.terms import INSTANCE, Application, Part, Term, Variable

RECEIVER, SENDER, POSITION = -3, -2, -1  # the last parts of a message
MAX_KEYS = 70  # values of a type over which a variable ranges; enough for pairs of eight
MAX_LONE_KEYS = 1000  # if a clause has no other variable, since the rows then do not multiply

spell = lru_cache(1 << 14)(repr)  # for an order that does not depend on Python's hash seed
Typed = tuple[types.Type, ValueClass | None]


def name_entry(message: str) -> str:
    """Returns the key of a snapshot for the messages of a kind."""
    return f"messages {message}"


def find_channel(model: Model, message: str) -> tuple[str, ...]:
    """Returns what the kinds of message that share their channels have in common."""
    return model.name_ghosts(message) if model.handlers.get(message) else ()


def list_stored(model: Model) -> list[str]:
    """Returns the variables other than channel ghosts, for which messages have positions."""
    kinds = model.handlers if model.has_channel_ghosts else ()
    ghosts = {name for kind in kinds for name in find_channel(model, kind)}
    return [name for name, var in model.vars.items() if name not in ghosts and not var.local]


def list_identities(model: Model) -> list[types.Type]:
    """Returns the types that name processes. Without any, it guesses them from maps like `pc`."""
    if model.processes:
        return [x.ident for x in model.processes.values() if x.ident]
    maps = [x.type for x in model.vars.values() if isinstance(x.type, types.MapOf)]
    keys = [x.key for x in maps if isinstance(x.key, types.Sort) or isinstance(x.val, types.Enum)]
    return keys or [types.Sort(name) for name in islice(model.sorts, 1)]


def is_position(term: Term) -> bool:
    return isinstance(term, Part) and term.index == POSITION


def is_index(bound: Variable, term: Term) -> bool:
    """Is the term the position of an item of a stored sequence?"""
    return not bound.message and term.type is types.INT and term in bound.parts.values()


def is_order(atom: Term) -> TypeGuard[Application]:
    """Does it compare the positions of two messages?"""
    return isinstance(atom, Application) and any(map(is_position, atom.args[1:]))


def declare_variables(
    flows: Flows, instances: Sequence[Instance], is_ordered: bool
) -> Iterator[Variable]:
    """Yields a new variable for each domain, always in the same order."""
    model = flows.model
    keys = {flows.of_type(x.ident): x.ident for x in model.processes.values() if x.ident}
    claims = walk_with_definitions(model, *(x.expr for x in model.properties))
    quantified = {flows.of_local(x.name) for x in claims if isinstance(x, ir.Quant)}
    for sort in list_families(model).values():
        voters = model.types.get(sort) or types.Sort(sort)
        keys[flows.of_type(voters)] = voters
    for name in model.messages:
        yield (message := _declare_message(flows, name))
        for x in message.parts.values():
            # A lemma may have to say that a channel has every number from here to there.
            is_wanted = x.kind in quantified or (is_ordered and x.kind and x.kind.offsets)
            if x.kind and is_wanted and isinstance(x.type, types.Int) and _can_list(x.type):
                keys.setdefault(x.kind, x.type)
    fields = [t for x in model.messages.values() for _, t in x.payload.fields]
    for name in list_stored(model):
        t, kind = model.vars[name].type, flows.of_variable(name)
        path: list[Typed] = []
        while isinstance(t, types.MapOf) and _can_list(t.key):
            keys.setdefault(kind[KEY], t.key)
            path.append((t.key, kind[KEY]))
            t, kind = t.val, kind[ITEM]
        t = types.pairs_of(t) if types.is_dict(t) else t
        if not isinstance(t, types.Set | types.Seq):
            continue
        is_set = isinstance(t, types.Set)
        if _can_list(t.elem) and (types.is_scalar(t.elem) or t.elem in fields):
            keys.setdefault(kind[ITEM], t.elem)
        if is_set and isinstance(t.elem, types.Union):
            for record in t.elem.variants:
                variable = Variable(name, partial(_list_variants, record.name), "", record.name)
                parts = *path, (record, flows.of_type(record))
                yield _add_parts(variable, dict(enumerate(parts)))
        elif not (is_set and types.is_scalar(t.elem) and _can_list(t.elem)):
            last = (t.elem, kind[ITEM]) if is_set else (types.INT, kind[KEY])
            is_nested = not is_set and any(map(_is_collection, types.walk_type(t.elem)))
            variable = Variable(name, _list_elements, has_collection=is_nested)
            yield _add_parts(variable, dict(enumerate([*path, last])))
    wholes = [(model.vars[x].type, flows.of_variable(x)) for x in list_stored(model)]
    wholes += [(x.payload, flows.of_type(x.payload)) for x in model.messages.values()]
    unions = (x for t, _ in wholes for x in types.walk_type(t) if isinstance(x, types.Union))
    variants = [(x, flows.of_type(x)) for union in unions for x in union.variants]
    for t, kind in chain.from_iterable(starmap(_list_inner_keys, wholes + variants)):
        if _can_list(t):
            keys.setdefault(kind, t)
    usual = set(keys)
    for t, kind in chain.from_iterable(starmap(_list_scalars, wholes)):
        if _can_list(t):
            keys.setdefault(kind, t)
            if kind in quantified and kind.offsets:  # facts about neighbours would need induction
                usual.add(kind)
    for kind, t in keys.items():
        finite = [Binder(x.model, x.sizes).type(t) for x in instances]
        size = max(map(types.card, finite))
        if size <= (MAX_LONE_KEYS if types.is_scalar(t) else MAX_KEYS):
            variable = Variable(INSTANCE, partial(_list_keys, finite), is_wide=size > MAX_KEYS)
            variable.is_spare = kind not in usual
            yield _add_parts(variable, {0: (t, kind)})


def _list_scalars(t: types.Type, kind: ValueClass) -> Iterator[tuple[types.Type, ValueClass]]:
    """Yields the identities and numbers in a value, such as the columns of a relation."""
    if isinstance(t, types.Sort | types.Int):
        yield t, kind
    elif types.is_dict(t):
        yield from _list_scalars(types.pairs_of(t), kind)
    elif isinstance(t, types.Record | types.Tuple):
        for i, part in enumerate(types.children(t)):
            yield from _list_scalars(part, kind[i])
    elif isinstance(t, types.Set | types.Seq | types.MapOf):
        yield from _list_scalars(types.children(t)[-1], kind[ITEM])


def _list_inner_keys(t: types.Type, kind: ValueClass) -> Iterator[tuple[types.Type, ValueClass]]:
    """Yields the keys and plain elements of all collections in a value, such as a message."""
    match t:
        case types.Option():
            yield from _list_inner_keys(t.elem, kind)
        case types.Record() if types.is_dict(t):
            key, value = types.dict_parts(t)
            yield key, kind[ITEM][0]
            yield from _list_inner_keys(value, kind[ITEM][1])
        case types.Record() | types.Tuple():
            for i, part in enumerate(types.children(t)):
                yield from _list_inner_keys(part, kind[i])
        case types.MapOf():
            yield t.key, kind[KEY]
            yield from _list_inner_keys(t.val, kind[ITEM])
        case types.Set() | types.Seq() | types.BagOf():
            if types.is_scalar(t.elem) or isinstance(t, types.BagOf):
                yield t.elem, kind[ITEM]
            yield from _list_inner_keys(t.elem, kind[ITEM])


def _declare_message(flows: Flows, name: str) -> Variable:
    model = flows.model
    message = model.messages[name]
    record = flows.of_type(message.payload)
    parts: dict[int, Typed] = {i: (t, record[i]) for i, (_, t) in enumerate(message.payload.fields)}
    # A field of the spec's own may hide the name of the connection.
    hidden = (i for i, (x, _) in enumerate(message.payload.fields) if " " in x)
    parts |= dict.fromkeys(hidden, (types.INT, None))
    receiver = message.to
    if (
        model.network.kind != "set" and not receiver and model.handlers.get(name)
    ):  # a broadcast has a copy for each receiver
        receiver = model.processes[model.handlers[name][0]].ident
    for index, t in (RECEIVER, receiver), (SENDER, message.sender):
        if t and _can_list(t):
            parts[index] = t, flows.of_type(t)
    parts[POSITION] = types.INT, None
    return _add_parts(Variable(name_entry(name), list, name), parts)


def _add_parts(variable: Variable, parts: dict[int, Typed]) -> Variable:
    for index, (t, kind) in parts.items():
        variable.parts[index] = Part(t, kind, 0, (variable,), frozenset(), (), index)
        variable.has_collection |= _is_collection(t)
    return variable


def _is_collection(t: types.Type) -> bool:
    return isinstance(t, types.Set | types.MapOf) or types.is_dict(t)


def _can_list(t: types.Type) -> bool:
    is_open = any(is_unbounded(x) or isinstance(x, types.Seq) for x in types.walk_type(t))
    return not is_open and slot_text(t) is not None


def _list_keys(by_instance: list[types.Type], instance: int) -> list[tuple[Value, ...]]:
    return [(x,) for x in types.values(by_instance[instance])]


def _list_elements(stored: Value) -> list[tuple[Value, ...]]:
    if isinstance(stored, dict):
        return [(key, *rest) for key, cell in stored.items() for rest in _list_elements(cell)]
    stored = stored.values[0] if isinstance(stored, Rec) else stored  # the pairs of a dictionary
    items = range(len(stored)) if isinstance(stored, tuple) else sorted(stored, key=spell)
    return [(x,) for x in items]


def _list_variants(name: str, stored: Value) -> list[tuple[Value, ...]]:
    if isinstance(stored, dict):
        return [(key, *x) for key, cell in stored.items() for x in _list_variants(name, cell)]
    return [(x,) for x in sorted((x for x in stored if x.name == name), key=spell)]
