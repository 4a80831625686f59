"""Lists the combinations of values that a spec's own variables have in the states of a search.

If a larger backlog of closed connections adds none, that is evidence that its limit does not matter
(endless_closing.py). A server that counts its open sockets gains a value with each connection.

Symmetry stores any one of the states that differ by a renaming. So identities are left out:
`{c1: 0, c2: 3}` and `{c1: 3, c2: 0}` are both "some client has 0, and another has 3". Of the
network, only the number of those messages is kept that the spec counts, or limits by a capacity.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Mapping
from functools import cache
from typing import TYPE_CHECKING

from spectrace.core.spec.typed import ir, types
from spectrace.core.spec.typed.uses import walk_with_definitions
from spectrace.core.spec.typed.values import Id, Rec, Value

if TYPE_CHECKING:
    from spectrace.core.engines.native.run import Exploration
    from spectrace.core.engines.results import State
    from spectrace.core.spec.typed.instance import Instance


def list_of_states(instance: Instance, states: Iterable[State]) -> frozenset[object]:
    counted = _list_counted_messages(instance)
    names = _list_observed(instance, counted)

    @cache
    def describe(name: str, value: Value) -> object:
        if not instance.vars[name].hidden:
            return _drop_identities(value)
        queues = (queue for row in value.values() for queue in row.values())
        return _count(_count(x.name for x in queue if x.name in counted) for queue in queues)

    return frozenset(tuple(describe(name, state[name]) for name in names) for state in states)


def list_of_search(exploration: Exploration) -> frozenset[object]:
    from spectrace.core.engines.native.searching.projections import select_distinct

    assert exploration.search
    instance, layout = exploration.instance, exploration.compiled.layout
    names = _list_observed(instance, _list_counted_messages(instance))
    rows = select_distinct(exploration.search.states(), layout.mask(names))
    return list_of_states(instance, (layout.unpack(row.tolist()) for row in rows))


def _list_observed(instance: Instance, counted: set[str]) -> list[str]:
    declared = [name for name, var in instance.vars.items() if not var.hidden]
    return declared + sorted({instance.messages[name].var for name in counted})


def _list_counted_messages(instance: Instance) -> set[str]:
    """A quantifier or a comparison with 0 counts nothing: it only asks for such a message."""
    model = instance.model
    claims = [prop.expr for prop in model.properties if prop.kind != "reachable"]
    claims += [e for prop in model.temporal for e in (prop.first, prop.then) if e]
    claims += [model.terminal] if model.terminal else []
    bodies = [s for action in model.actions for s in action.body]
    nodes = list(walk_with_definitions(model, *claims, *bodies))
    comparisons = (x for x in nodes if isinstance(x, ir.Apply) and x.type == types.BOOL)
    tests = (x for x in comparisons if any(map(_is_zero, x.args)))
    tested = {id(argument) for test in tests for argument in test.args}
    tested |= {id(x.domain) for x in nodes if isinstance(x, ir.Quant)}
    nodes = [x for x in nodes if id(x) not in tested]
    if model.limited or any(isinstance(x, ir.InFlight) for x in nodes):
        return set(model.senders) & instance.messages.keys()
    counts = (x for x in nodes if isinstance(x, ir.SentCount | ir.SentMessages))
    return {x.message for x in counts} & model.senders.keys()


def _is_zero(e: ir.Expr) -> bool:
    return isinstance(e, ir.Const) and e.value == 0


def _drop_identities(value: Value) -> object:
    if isinstance(value, Id):
        return value.sort
    if isinstance(value, Rec | tuple):
        return tuple(map(_drop_identities, value))
    if isinstance(value, Mapping):
        return _count(map(_drop_identities, value.items()))
    return _count(map(_drop_identities, value)) if isinstance(value, frozenset) else value


def _count(items: Iterable[object]) -> frozenset[tuple[object, int]]:
    return frozenset(Counter(items).items())
