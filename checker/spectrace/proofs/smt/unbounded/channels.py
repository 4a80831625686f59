"""Lets a proof for any size rely on the order of messages in FIFO channels.

The encoding otherwise knows only which messages are in transit. A lemma file can add *channel
ghosts* (spec/language/composition/channel_ghosts.py). These are variables for the proof only: for
each sender and receiver, a *log* of the messages received or in transit, and the *head*, the
position of the next. This module adds the facts that a handler receives `log[head]`, that `sent` is
about the rest of the log, and that a log has only the kinds of message of its channel.

Invariant: they are used only where the ghosts mirror the channels, which is in a `fifo` network
that forges nothing. A loss or duplication changes the log as it changes the channel.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace
from functools import partial
from typing import Any

import z3

from spectrace.core.interface.spec import (
    Model,
    Receive,
    ir,
    types,
    walk_with_definitions,
)
from spectrace.proofs.smt.unbounded.copies import Copies
from spectrace.proofs.smt.unbounded.paths import ActionPath
from spectrace.proofs.smt.unbounded.terms import sequences
from spectrace.proofs.smt.unbounded.terms.formula import (
    Formula,
    all_of,
    any_of,
    both,
    equivalent,
    every,
    fresh_const,
    implies,
    lift,
    negation,
    some,
)
from spectrace.proofs.smt.unbounded.terms.network import Net
from spectrace.proofs.smt.unbounded.terms.shapes import (
    Parts,
    SymbolicSequence,
    Term,
    Value,
    case_of,
)
from spectrace.proofs.smt.unbounded.theories.theory import Theory


def _look_up(
    model: Model, state: dict[str, Value], message: str, ends: list[Value]
) -> tuple[Value, Value]:
    """Returns the log and the head of a channel, given its sender and receiver."""
    log, head = (state[name] for name in model.name_ghosts(message))
    for key in ends:
        log, head = log.at(key), head.at(key)
    return log, head


def list_channel_axioms(theory: Theory, state: dict[str, Value], net: Net) -> Iterator[Any]:
    """Yields the axioms that the messages in transit are those in a log from its head onwards."""
    model = theory.model
    for message in model.handlers:
        if model.name_ghosts(message) and is_tested(model, message):
            yield from _link_log(Copies(theory, message), state, net)
    if len(model.processes) > 1:
        for ghosts in filter(None, dict.fromkeys(map(model.name_ghosts, model.handlers))):
            carried = [x for x in model.handlers if model.name_ghosts(x) == ghosts]
            yield from _restrict_log(theory, state, carried)


def _restrict_log(theory: Theory, state: dict[str, Value], carried: list[str]) -> Iterator[Any]:
    """Yields that a log has only the kinds of message that its sender sends to its receiver."""
    address = _find_address(Copies(theory, carried[0]))
    i = fresh_const(sequences.POSITION, "i")
    for xs, ends in theory.bound_values(address):
        log, head = _look_up(theory.model, state, carried[0], [*reversed(ends.values)])
        yield every(xs, lift(z3.And(head.term >= 0, head.term <= log.length.term))).pos
        is_carried = any_of(case_of(log.at(i), message).present for message in carried)
        yield every([*xs, i], implies(theory.inside(i, log), is_carried)).pos


def _find_address(kind: Copies) -> types.Tuple:
    """A stored message ends with its receiver and its sender, unless these are single processes."""
    width = len(kind.theory.model.messages[kind.message].payload.fields)
    return types.Tuple(tuple(t for _, t in kind.fields[width:]))


def _link_log(kind: Copies, state: dict[str, Value], net: Net) -> Iterator[Any]:
    theory = kind.theory
    width = len(theory.model.messages[kind.message].payload.fields)
    address = _find_address(kind)
    i, j = (fresh_const(sequences.POSITION, name) for name in "ij")

    def read(ends: Sequence[Value], at: Any) -> tuple[Formula, list[Value]]:
        log, head = _look_up(theory.model, state, kind.message, [*reversed(ends)])
        item = case_of(log.at(at), kind.message)
        exists = theory.fits(address, Parts(tuple(ends)))
        is_waiting = all_of([exists, lift(head.term <= at), theory.inside(at, log), item.present])
        return is_waiting, [*item.value.values, *ends]

    def is_at(fields: list[Value], at: Any) -> Formula:
        is_waiting, found = read(fields[width:], at)
        return both(is_waiting, kind.matcher(found)(fields))

    yield negation(kind.exists(net, lambda x: negation(some([i], is_at(x, i))))).pos
    for xs, ends in theory.bound_values(address):
        log, head = _look_up(theory.model, state, kind.message, [*reversed(ends.values)])
        yield every(xs, lift(z3.And(head.term >= 0, head.term <= log.length.term))).pos
        is_waiting, fields = read(ends.values, i)
        yield every([*xs, i], implies(is_waiting, kind.is_in(net, fields))).pos
        if kind.message in theory.relations.counted:
            is_repeated = all_of([is_waiting, lift(i < j), is_at(fields, j)])
            has_two = kind.ask(fields, partial(kind.has_at_least, net, 2))
            yield every([*xs, i, j], implies(is_repeated, has_two)).pos


def receive_next(theory: Theory, receive: Receive, path: ActionPath) -> ActionPath:
    """Extends a path through a handler: `self` receives the next message from the bound sender."""
    # A single process has no identity, and so no index.
    sender = [path.env[receive.sender]] if receive.sender else []
    receiver = [path.env["self"]] if "self" in path.env else []
    log, head = _look_up(theory.model, path.state, receive.message, [*sender, *receiver])
    message = case_of(sequences.at(theory, log, head, log.elem), receive.message)
    path = path.assume(both(sequences.has_index(theory, log, head), message.present))
    for name, value in zip(receive.fields, message.value.values, strict=True):
        path = path.bind(name, value)

    return _take(theory, receive.message, [*sender, *receiver], head.term, path)


def list_ends(theory: Theory, message: str) -> list[tuple[str, types.Type]]:
    """Returns parameters for the sender and the receiver, unless these are single processes."""
    ends = reversed(types.children(_find_address(Copies(theory, message))))
    return [(f"end#{i}", t) for i, t in enumerate(ends)]


def drop_or_repeat(theory: Theory, message: str, is_loss: bool, path: ActionPath) -> ActionPath:
    """Extends a path by the loss or duplication of a message, which changes its log likewise."""
    ends = [path.env[name] for name, _ in list_ends(theory, message)]
    log, head = _look_up(theory.model, path.state, message, ends)
    at = fresh_const(sequences.POSITION, "at")
    item = case_of(log.at(at), message)
    path = path.bind("at#fault", Term(at), [at])
    path = path.assume(all_of([lift(head.term <= at), theory.inside(at, log), item.present]))
    if is_loss:
        path = _take(theory, message, ends, at, path)
    elif message in theory.relations.counted:
        fields = [*item.value.values, *reversed(ends)]
        path = replace(path, net=Copies(theory, message).add(path.net, fields))
    shift, first = (1, at) if is_loss else (-1, at + 1)

    def item_at(i: Any) -> Value:
        return theory.merge(lift(i < first), log.at(i), log.at(i + shift))

    def store(whole: Value, keys: list[Value]) -> Value:
        if not keys:
            return SymbolicSequence(log.elem, Term(log.length.term - shift), item_at)
        return theory.with_entry(whole, keys[0], store(whole.at(keys[0]), keys[1:]))

    name = theory.model.name_ghosts(message)[0]
    return path.assign(name, store(path.state[name], ends))


def _take(theory: Theory, message: str, ends: list[Value], at: Any, path: ActionPath) -> ActionPath:
    """Removes `log[at]` from the set of messages for `sent`, if it is the last copy."""
    log, head = _look_up(theory.model, path.state, message, ends)
    kind = Copies(theory, message)
    fields = [*case_of(log.at(at), message).value.values, *reversed(ends)]
    is_taken = kind.matcher(fields)
    is_counted = message in theory.relations.counted
    if is_counted:
        net = kind.take(path.net, fields)
    else:
        is_last = lift(fresh_const(z3.BoolSort(), "last copy"))
        net = kind.without(path.net, lambda x: both(is_last, is_taken(x)))
    if is_counted or is_tested(theory.model, message):
        i = fresh_const(sequences.POSITION, "i")
        other = case_of(log.at(i), message)
        is_copy = both(other.present, is_taken([*other.value.values, *reversed(ends)]))
        is_other = head.term < i if at.eq(head.term) else z3.And(head.term <= i, i != at)
        has_copy = some([i], all_of([lift(is_other), theory.inside(i, log), is_copy]))
        path = path.assume(kind.is_in(path.net, fields))
        path = path.assume(equivalent(kind.is_in(net, fields), has_copy))
    return replace(path, net=net)


def is_tested(model: Model, message: str) -> bool:
    """Does anything have `sent` of this message? If not, knowing that it was sent is useless."""
    restarts = (s for x in model.processes.values() for s in x.on_restart)
    claims = (prop.expr for prop in model.properties)
    nodes = walk_with_definitions(model, *claims, *model.actions, *restarts)
    return any(isinstance(node, ir.Sent) and node.message == message for node in nodes)
