"""Atoms about the order of messages, such as "a `Revoke` is ahead of a `Grant` in this channel".

A lemma can say that only by the channel ghosts of a lemma file. But their logs grow with every
message, so the small instances do without them, and evaluate these atoms on their real queues.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from itertools import product
from pathlib import PurePath

from spectrace.core.interface.errors import SpecErrors
from spectrace.core.interface.files import Source
from spectrace.core.interface.spec import (
    FALSE,
    TABLE,
    Instance,
    Model,
    elem,
    ir,
    load_model,
    types,
)
from spectrace.proofs.lemmas.atoms import Atom, Expression, type_check
from spectrace.proofs.lemmas.patterns import Pattern, declared_names, fresh_name, type_text

COSTS = (3, 100)  # a lemma may rule an order out, but not demand one
RELATIONS = {"gt": ">", "ge": ">="}


@dataclass(frozen=True)
class Ahead(Expression):
    """One message is ahead of another. `expr` only says that both are in transit.

    The slots are the sender and the receiver, unless these are single processes.
    """

    messages: tuple[str, ...] = ()
    comparison: tuple[str, ...] = ()
    """An operator and a field, if the two messages must also compare in that way."""

    def bind(self, instance: Instance, slots: dict[str, types.Type]) -> ir.Expr:
        """Returns the condition on the queues of an instance."""
        model = instance.model
        network = instance.messages[self.messages[0]].var
        queue: ir.Expr = ir.Read(instance.vars[network].type, network)
        identities = (ir.Local(t, name) for name, t in slots.items())
        for process in _find_ends(model, self.messages[0]):
            single = ir.Const(types.children(queue.type)[0], process)
            key = next(identities) if model.processes[process].ident else single
            queue = _apply("index", queue, key)
        indices = _apply("indices", queue)
        places = [ir.Local(elem(indices), name) for name in ("#ahead", "#behind")]
        items = [(_apply("index", queue, i), x) for i, x in zip(places, self.messages, strict=True)]
        tests = [_apply("is", item, attr=name) for item, name in items]
        if self.comparison:
            op, field = self.comparison
            records = (_apply("project", item, attr=name) for item, name in items)
            tests.append(_apply(op, *(_apply("field", x, attr=field) for x in records)))
        condition = _apply("lt", *places)
        for test in tests:
            condition = ir.If(types.BOOL, condition, test, FALSE)
        for place in places:
            condition = ir.Quant(types.BOOL, "exists", place.name, indices, condition)
        return condition


def _apply(op: str, *args: ir.Expr, attr: str | None = None) -> ir.Expr:
    return ir.Apply(TABLE[op].type(tuple(x.type for x in args), attr), op, args, attr)


def _find_ends(model: Model, message: str) -> tuple[str, str]:
    return min(model.senders[message]), model.handlers[message][0]


def list_order_atoms(model: Model) -> list[Atom]:
    """Returns the atoms for all channels, or none if the spec cannot have channel ghosts."""
    used = [x for x in model.messages if x in model.senders and x in model.handlers]
    pairs = {}
    for first, second in product(used, repeat=2):
        if (ends := _find_ends(model, first)) == _find_ends(model, second):
            slots = tuple(type_text(t) or "" for x in ends if (t := model.processes[x].ident))
            pairs[Pattern(f"sent {first} and sent {second}", slots)] = first, second
    if not pairs or not _can_have_ghosts(model, used[0]):
        return []
    return [
        Atom(atom.types, meaning, COSTS)
        for atom in type_check(model, list(pairs))
        if isinstance(atom.meaning, Expression)
        for meaning in _list_orders(model, atom.meaning, *pairs[atom.meaning.pattern])
    ]


def _list_orders(model: Model, both: Expression, first: str, second: str) -> Iterator[Ahead]:
    keys = "".join(f"[${n}]" for n in range(len(both.slots)))
    log, head = (name + keys for name in model.name_ghosts(first))
    i, j = (fresh_name(x, declared_names(model)) for x in "ij")
    text = f"exists {i}, {j} in indices({log}). {head} <= {i} and {i} < {j}"
    text += f" and {log}[{i}] in {first} and {log}[{j}] in {second}"
    texts: dict[tuple[str, ...], str] = {(): text}
    fields = model.messages[first].payload.fields if first == second else ()
    for (field, t), (op, sign) in product(fields, RELATIONS.items()):
        # The log has all kinds of message, so their fields of this name must agree.
        namesakes = (dict(x.payload.fields).get(field, t) for x in model.messages.values())
        if all(isinstance(x, types.Int) for x in namesakes):
            texts[op, field] = f"{text} and {log}[{i}].{field} {sign} {log}[{j}].{field}"
    for comparison, condition in texts.items():
        pattern = replace(both.pattern, text=f"({condition})")
        yield Ahead(
            pattern, both.slots, both.expr, both.domains, False, (first, second), comparison
        )


def _can_have_ghosts(model: Model, message: str) -> bool:
    name = fresh_name("probe", declared_names(model))
    line = f"def {name} = {model.name_ghosts(message)[0]}"
    try:
        return load_with_lemma_lines(model, [line]).has_channel_ghosts
    except SpecErrors:
        return False


def load_with_lemma_lines(model: Model, lines: Sequence[str]) -> Model:
    """Reads a model again, with more declarations in its lemma file. Raises SpecErrors."""
    source = model.source
    lemmas = source.lemmas or Source(f"{PurePath(source.name).stem}.lemmas", "")
    modules = [module for module in source.imported if module is not lemmas]
    extended = replace(lemmas, text="\n".join([lemmas.text, *lines, ""]))
    return load_model(replace(source, imported=(*modules, extended)))
