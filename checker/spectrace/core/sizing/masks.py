"""Chooses the sets that a search stores with one bit for each possible element, and not as lists.

A list is smaller, but each test of membership reads all of it. Under quantifiers, that makes a
search up to ten times slower.

A set in the first form is called a *mask*. The form follows from the set's *capacity*, the number
of elements that it has room for, which the checker chooses where the spec gives no size. So this
module asks for a mask by giving a set room for all its possible elements. It does so for the
variables that the spec tests with `in` or `sent`, if they have at most MAX_BITS possible elements.
"""

from __future__ import annotations

from spectrace.core.spec.lower.layout import is_mask, is_rankable
from spectrace.core.spec.typed import ir, types
from spectrace.core.spec.typed.capacities import MAX_UNSIZED_SET, Capacity, has_capacities
from spectrace.core.spec.typed.instance import Instance
from spectrace.core.spec.typed.traversal import expressions_of, parts, statements

MAX_BITS = 1024  # of such a set


def choose_masks(instance: Instance) -> dict[str, int]:
    """Returns, by name, the capacities that turn the sets with membership tests into masks."""
    # By variable: the name of its capacity, and the number of its possible elements. A mask needs
    # elements that can be numbered (`is_rankable`), and their number must not depend on a guess.
    sets = {
        name: (t.cap.name, types.card(t.elem))
        for name, variable in instance.vars.items()
        if isinstance(t := variable.type, types.Set) and isinstance(t.cap, Capacity)
        if is_rankable(t.elem) and not has_capacities(t.elem)
        if types.card(t.elem) <= MAX_BITS
        if types.card(t.elem) > MAX_UNSIZED_SET or not is_mask(t)
    }
    return dict(sets[name] for name in _find_looked_up(instance) if name in sets) if sets else {}


def _find_looked_up(instance: Instance) -> list[str]:
    """The variables that are the subject of `sent` or `in`."""
    todo = [prop.expr for prop, _ in instance.asked()]
    for action in instance.actions:
        todo += [e for statement in statements(action.body) for e in expressions_of(statement)]
    seen = set()
    names = set()
    for e in todo:
        if id(e) in seen:
            continue
        seen.add(id(e))
        todo += parts(e)
        match e:
            case ir.Sent(message=message):
                names.add(instance.messages[message].var)
            case ir.Apply(op="member" | "in_set", args=(_, ir.Read(var=name))):
                names.add(name)
    return sorted(names)
