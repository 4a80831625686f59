"""Invariants that every instance has by construction: variables that no action writes keep their
initial value, a message is in the channel from its sender to its receiver, and no more processes
have stopped than the faults allow.

They are part of the hypothesis of every induction, as a spec cannot state them as lemmas.
"""

from __future__ import annotations

from collections.abc import Iterator

from spectrace.core.instantiate.binder import Binder
from spectrace.core.lower.program import Program
from spectrace.core.typed.instance import Instance, sort_by_dependency
from spectrace.core.typed.ir import Assign, Check, Choose, Require, Send
from spectrace.core.typed.traversal import free_names, reads, statements
from spectrace.core.typed.types import MapOf
from spectrace.engines.smt.bits import Bit, both, either, negation
from spectrace.engines.smt.rules import initial
from spectrace.engines.smt.terms import (
    FiniteMap,
    FiniteSequence,
    FiniteUnion,
    Mask,
    Product,
    Sym,
    at_most,
    equal,
    is_value,
)


def always(program: Program, state: dict[str, Sym]) -> Iterator[Bit]:
    """These invariants, as conditions on a state."""
    yield from _unwritten(program, state)
    yield from _channels(program.instance, state)
    yield from _budgets(program.instance, state)


def _unwritten(program: Program, state: dict[str, Sym]) -> Iterator[Bit]:
    """Variables that no action writes keep their initial value; so a channel into which nobody
    sends is empty.
    """
    done = [s for a in program.instance.actions for s in statements(a.body)]
    written = {s.var for s in done if isinstance(s, Assign)}
    written |= {program.instance.messages[s.message].var for s in done if isinstance(s, Send)}
    constant: list[str] = []
    for x in sort_by_dependency(program.instance.vars.values()):
        if x.name not in written and reads(x.init) <= set(constant):
            constant.append(x.name)
    if not constant:
        return
    start, rules = initial(program, [s for s in program.initial if _variable_of(s) in constant])
    yield from rules
    yield from (equal(state[v], start[v]) for v in constant)


def _variable_of(s: object) -> str:
    """The variable that an initial statement is about."""
    if isinstance(s, Require | Check):  # a condition on its chosen initial value
        return next(
            (name.partition("#")[0] for name in sorted(free_names(s.cond)) if "#init" in name), ""
        )
    if isinstance(s, Assign):
        return s.var
    return s.name.partition("#")[0] if isinstance(s, Choose) else ""


def _channels(instance: Instance, state: dict[str, Sym]) -> Iterator[Bit]:
    """The messages in the channel from a to b are from a to b."""
    for name, v in instance.vars.items():
        if v.hidden == "network" and isinstance(v.type, MapOf):
            rows = state[name]
            assert isinstance(rows, FiniteMap)
            for s, row in rows.cells.items():
                for r, queue in row.cells.items():
                    yield from (_is_addressed(x, s, r) for x in _items(queue))


def _items(queue: FiniteSequence) -> Iterator[tuple[Bit, Sym]]:
    """The messages in a channel, each with the condition that it exists."""
    there: Bit = True
    for i, x in enumerate(queue.items):
        there = both(there, negation(queue.length.cases.get(i, False)))
        yield there, x


def _is_addressed(item: tuple[Bit, Sym], sender: object, receiver: object) -> Bit:
    there, x = item
    variants = x.variants.values() if isinstance(x, FiniteUnion) else [(True, x)]
    out: Bit = True
    for tag, m in variants:
        assert isinstance(m, Product)
        to, origin = m.parts[-2:]
        out = both(
            out,
            either(
                negation(both(there, tag)), both(is_value(to, receiver), is_value(origin, sender))
            ),
        )
    return out


def _budgets(instance: Instance, state: dict[str, Sym]) -> Iterator[Bit]:
    """No more processes have stopped than the faults allow."""
    decl = instance.model.instances.get(instance.name)
    for f in decl.faults if decl else ():
        gone = state.get(f"stopped {f.target}")
        if f.kind == "stop" and isinstance(gone, Mask):
            yield at_most(
                Binder(instance.model, instance.sizes).closed(f.budget), gone.bits.values()
            )


__all__ = ["always"]
