"""Invariants that every instance has by construction, as Boolean terms over a symbolic state.

Variables that no action writes keep their initial value, a message is in the channel from its
sender to its receiver, channel ghosts mirror the channels, no more processes have stopped than
the faults allow, and the numbers of connections are consistent. Induction starts from an arbitrary
state, so it would otherwise report counterexamples that break these. A spec cannot state them as
lemmas, so they are part of every induction hypothesis.
"""

from __future__ import annotations

from collections.abc import Iterator

from spectrace.core.interface.spec import (
    Binder,
    Instance,
    InstanceDecl,
    Lowering,
    Model,
    Program,
    free_names,
    ir,
    reads,
    sort_by_dependency,
    statements,
    types,
)
from spectrace.proofs.smt.bits import Bit, all_of, any_of, both, either, negation
from spectrace.proofs.smt.expr import FiniteExpressions
from spectrace.proofs.smt.rules import run_initial
from spectrace.proofs.smt.terms import (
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


def keeps_order(model: Model, decl: InstanceDecl) -> bool:
    """Is the next message of each channel the one at the head of its log?"""
    is_fifo = model.carried(decl).network.kind == "fifo"
    is_honest = all(fault.kind != "byzantine" for fault in decl.faults)
    return model.has_channel_ghosts and is_fifo and is_honest


def list_builtin_invariants(program: Program, state: dict[str, Sym]) -> Iterator[Bit]:
    """The invariants of unwritten variables, channels and fault budgets, for a state."""
    yield from _unwritten(program, state)
    yield from _channels(program.instance, state)
    yield from _channel_ghosts(program.instance, state)
    yield from _budgets(program.instance, state)
    for guarantee in program.instance.guarantees:
        yield FiniteExpressions(state).value(Lowering(program.instance).total(guarantee), {})


def _unwritten(program: Program, state: dict[str, Sym]) -> Iterator[Bit]:
    """Variables that no action writes keep their initial value. This includes unused channels."""
    executed = [s for a in program.instance.actions for s in statements(a.body)]
    written = {s.var for s in executed if isinstance(s, ir.Assign)}
    messages = program.instance.messages
    written |= {messages[s.message].var for s in executed if isinstance(s, ir.Send)}
    constant: list[str] = []
    for var in sort_by_dependency(program.instance.vars.values()):
        if var.name not in written and reads(var.init) <= set(constant):
            constant.append(var.name)
    if not constant:
        return
    start, conditions = run_initial(
        program, [s for s in program.initial if _variable_of(s) in constant]
    )
    yield from conditions
    yield from (equal(state[v], start[v]) for v in constant)


def _variable_of(s: object) -> str:
    """Returns the variable that an initial statement is about, or "".

    The name for a chosen initial value begins with that of its variable and `#init`.
    """
    if isinstance(s, ir.Assign):
        return s.var
    if isinstance(s, ir.Choose):
        return s.name.partition("#")[0]
    if isinstance(s, ir.Require | ir.Check):  # a condition on its chosen initial value
        for name in sorted(free_names(s.cond)):
            if "#init" in name:
                return name.partition("#")[0]
    return ""


def _channels(instance: Instance, state: dict[str, Sym]) -> Iterator[Bit]:
    """Every message in a channel has the channel's sender and receiver."""
    for name, var in instance.vars.items():
        # Channels are a map from the sender and the receiver to a sequence of messages.
        if not (var.hidden == "network" and isinstance(var.type, types.MapOf)):
            continue
        channels = state[name]
        assert isinstance(channels, FiniteMap)
        for sender, outgoing in channels.cells.items():
            for receiver, queue in outgoing.cells.items():
                for i, message in enumerate(queue.items):
                    yield _is_addressed(queue.longer(i), message, sender, receiver)


def _is_addressed(present: Bit, message: Sym, sender: object, receiver: object) -> Bit:
    """Returns the condition that a message, if present, has this sender and receiver."""
    is_addressed: Bit = True
    for tag, record in list_variants(message):
        # The record of a message in a channel has its declared fields, then `to` and `from`.
        to, origin = record.parts[-2:]
        matches = both(is_value(to, receiver), is_value(origin, sender))
        is_addressed = both(is_addressed, either(negation(both(present, tag)), matches))
    return is_addressed


def _channel_ghosts(instance: Instance, state: dict[str, Sym]) -> Iterator[Bit]:
    """Each channel is its log from the head onwards (unbounded/channels.py)."""
    model = instance.model
    if not keeps_order(model, model.instances.get(instance.name, InstanceDecl(instance.name))):
        return
    # One message stands for all that share its channels.
    for name, message in {instance.messages[m].var: m for m in model.senders}.items():
        if not (ghosts := model.name_ghosts(message)):
            continue
        processes = (min(model.senders[message]), model.handlers[message][0])
        for sender, outgoing in state[name].cells.items():
            for receiver, queue in outgoing.cells.items():
                log, head = (state[ghost] for ghost in ghosts)
                for process, key in zip(processes, (sender, receiver), strict=True):
                    if model.processes[process].ident:
                        log, head = log.cells[key], head.cells[key]
                cases = head.cases.items()
                yield any_of(both(bit, _is_rest(queue, log, n)) for n, bit in cases if n >= 0)


def _is_rest(queue: FiniteSequence, log: FiniteSequence, head: int) -> Bit:
    """Returns the condition that the queue is `log[head:]`, apart from the addresses."""
    lengths = queue.length.cases.items()
    conditions = [any_of(both(bit, is_value(log.length, head + n)) for n, bit in lengths)]
    for i, (stored, logged) in enumerate(zip(queue.items, log.items[head:], strict=False)):
        is_logged = any_of(
            all_of([tag, other_tag, *map(equal, record.parts, other.parts)])
            for tag, record in list_variants(stored)
            for other_tag, other in list_variants(logged)
            if record.name == other.name
        )
        conditions.append(either(negation(queue.longer(i)), is_logged))
    return all_of(conditions)


def list_variants(message: Sym) -> list[tuple[Bit, Product]]:
    return [*message.variants.values()] if isinstance(message, FiniteUnion) else [(True, message)]


def _budgets(instance: Instance, state: dict[str, Sym]) -> Iterator[Bit]:
    """No more processes have stopped than the faults allow."""
    decl = instance.model.instances.get(instance.name)
    for fault in decl.faults if decl else ():
        # The instance keeps the set of the stopped processes in a hidden variable of this name.
        stopped = state.get(f"stopped {fault.target}")
        if fault.kind == "stop" and isinstance(stopped, Mask):
            budget = Binder(instance.model, instance.sizes).evaluate_constant(fault.budget)
            yield at_most(budget, stopped.bits.values())
