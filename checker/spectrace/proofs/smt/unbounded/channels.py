"""Lets a proof for any size rely on the order of messages in FIFO channels.

The encoding otherwise knows only which messages are in transit. A lemma file can add *channel
ghosts* (spec/language/composition/channel_ghosts.py). These are variables for the proof only: for
each sender and receiver, a *log* of all messages sent, and the *head*, the position of the next one
to be received. This module adds the fact that a handler receives `log[head]`.

Invariant: that fact is used only where the ghosts mirror the channels, which is in a `fifo` network
that loses, duplicates and forges nothing.
"""

from __future__ import annotations

from dataclasses import replace

import z3

from spectrace.core.interface.spec import (
    CHANNEL_HEAD,
    CHANNEL_LOG,
    InstanceDecl,
    Model,
    Receive,
    ir,
    name_channel_ghosts,
    walk_with_definitions,
)
from spectrace.proofs.smt.unbounded.copies import Copies
from spectrace.proofs.smt.unbounded.paths import ActionPath
from spectrace.proofs.smt.unbounded.terms import sequences
from spectrace.proofs.smt.unbounded.terms.formula import both, fresh_const, lift
from spectrace.proofs.smt.unbounded.terms.shapes import case_of
from spectrace.proofs.smt.unbounded.theories.theory import Theory

ORDER_PRESERVING = ("crash", "stop")  # the faults that leave the channels alone


def keeps_order(model: Model, decl: InstanceDecl) -> bool:
    """Is the next message of each channel the one at the head of its log?"""
    is_fifo = model.carried(decl).network.kind == "fifo"
    is_reliable = all(fault.kind in ORDER_PRESERVING for fault in decl.faults)
    return model.has_channel_ghosts and is_fifo and is_reliable


def find_ghosts(model: Model, message: str) -> tuple[str, ...]:
    """Returns the names of the log and the head for a handled message; none if it is not sent."""
    if not (senders := model.senders.get(message)):
        return ()
    if CHANNEL_LOG in model.vars:
        return CHANNEL_LOG, CHANNEL_HEAD
    return name_channel_ghosts(min(senders), model.handlers[message][0])


def receive_next(theory: Theory, receive: Receive, path: ActionPath) -> ActionPath:
    """Extends a path through a handler: `self` receives the next message from the bound sender."""
    # A single process has no identity, and so no index.
    sender = [path.env[receive.sender]] if receive.sender else []
    receiver = [path.env["self"]] if "self" in path.env else []
    log, head = (path.state[name] for name in find_ghosts(theory.model, receive.message))
    for key in (*sender, *receiver):
        log, head = log.at(key), head.at(key)
    message = case_of(sequences.at(theory, log, head, log.elem), receive.message)
    path = path.assume(both(sequences.has_index(theory, log, head), message.present))
    for name, value in zip(receive.fields, message.value.values, strict=True):
        path = path.bind(name, value)

    # `sent` is about the set of messages, from which this may be the last copy.
    kind = Copies(theory, receive.message)
    fields = [*message.value.values, *receiver, *sender]
    is_received = kind.matcher(fields)
    is_counted = receive.message in theory.relations.counted
    if is_counted or _is_tested(theory.model, receive.message):
        path = path.assume(kind.exists(path.net, is_received))
    if is_counted:
        return replace(path, net=kind.take(path.net, fields))
    is_last = lift(fresh_const(z3.BoolSort(), "last copy"))
    return replace(path, net=kind.without(path.net, lambda x: both(is_last, is_received(x))))


def _is_tested(model: Model, message: str) -> bool:
    """Does a property have `sent` of this message? If not, knowing that it was sent is useless."""
    nodes = walk_with_definitions(model, *(prop.expr for prop in model.properties))
    return any(isinstance(node, ir.Sent) and node.message == message for node in nodes)
