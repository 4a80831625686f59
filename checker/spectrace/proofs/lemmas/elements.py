"""Lets lemmas range over the elements of a stored set, as in `forall m in messages. …`.

The lemma search builds its conditions (atoms) with *slots* for quantified variables, and evaluates
them for all values of these. Usually each field of a record gets a slot, as in
`Vote($0, $1) in votes`. A record with many fields, or with a sequence, has too many values for
that, and a set of such records is called *wide*.

But a small instance stores only a few elements, so one slot can stand for a position in that store,
as in `$0.term == 0`. The type of such a slot is the text `in messages`. All atoms about an empty
position are false.
"""

from __future__ import annotations

from collections.abc import Iterator

from spectrace.core.interface.spec import Model, ir, types, variants, walk_with_definitions
from spectrace.proofs.lemmas.patterns import (
    ELEMENT,
    OPEN_SEQUENCE,
    TermTemplate,
    declared_names,
    fresh_name,
    is_unbounded,
    slot_text,
)
from spectrace.proofs.lemmas.phrases import to_pattern

MAX_FIELDS = 4  # a record with an `int` is wide if it has more numbers and identities than this


def is_wide(t: types.Type) -> bool:
    """Is the type a set of records whose fields cannot each get a slot?"""
    if not isinstance(t, types.Set) or not isinstance(t.elem, types.Record | types.Union):
        return False
    for record in variants(t.elem):
        scalars = [x for x in types.walk_type(record) if isinstance(x, types.Int | types.Sort)]
        if len(scalars) > MAX_FIELDS and any(map(is_unbounded, scalars)):
            return True
        texts = [slot_text(field) or "" for field in types.children(record)]
        if not all(texts) or any(map(OPEN_SEQUENCE.search, texts)):
            return True
    return False


def name_elements(sets: TermTemplate, model: Model) -> str:
    """The type of a slot for the elements of a set, or of all sets in a map."""
    taken = declared_names(model)
    keys: list[str] = []
    for _ in sets.slots:
        keys.append(fresh_name("key", {*taken, *keys}))
    loops = "".join(f" for {key} in {kind}" for key, kind in zip(keys, sets.slots, strict=True))
    return ELEMENT + (f"union({sets.fill(keys)}{loops})" if keys else sets.text)


def list_records(kind: str, t: types.Type) -> Iterator[TermTemplate]:
    """Yields the element `$0` as each record that it may be, guarded by a test of which it is."""
    for record in variants(t):
        guard = f"$0 in {record.name} and " if isinstance(t, types.Union) else ""
        yield TermTemplate("$0", (kind,), 0, guard, record)


def list_sums(model: Model, kinds: dict[types.Type, str]) -> Iterator[TermTemplate]:
    """Yields the sums and differences that the actions put into records."""
    nodes = walk_with_definitions(model, *model.actions)
    records = (x for x in nodes if isinstance(x, ir.Apply) and x.op == "record")
    for field in (x for record in records for x in record.args):
        value = field.value if isinstance(field, ir.Fit) else field
        if isinstance(value, ir.Apply) and value.op in ("add", "sub"):
            found = to_pattern(model, value, None, kinds)
            if found and isinstance(value.type, types.Int):
                yield TermTemplate(found.text, found.slots, 0, found.guard, value.type)
