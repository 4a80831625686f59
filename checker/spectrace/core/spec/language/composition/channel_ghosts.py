"""Adds ghost variables that record the order of messages, so that lemmas can refer to it.

A lemma file (lemma_file.py) holds the auxiliary invariants of a spec's proof. A proof for any size
treats a fifo network as a set of messages, unless that file names one of these ghosts:

    channel_log[p][q]    all messages that p has sent to q, as a sequence of records
    channel_head[p][q]   how many of them q has received

Then the syntax tree is rewritten to declare and update both:

    send M(a) to q       is followed by   channel_log[self][q] += [M(a)]
    on M(a) from p       begins with      channel_head[p][self] += 1

Invariant: without losses, duplicates and forgeries, the fifo channel from p to q is the log from
its head onwards. A proof for any size relies on this (proofs/smt/unbounded/channels.py).
"""

from __future__ import annotations

from typing import Any

from spectrace.core.base.fast_dataclass import replace
from spectrace.core.base.source import Span
from spectrace.core.spec.language import syntax as s
from spectrace.core.spec.language.syntax.trees import Copy, nodes
from spectrace.core.spec.typed.model import CHANNEL_HEAD, CHANNEL_LOG

ANY_MESSAGE = "AnyMessage"  # the union of the records of all messages
# No text can have these names, so they capture none.
SENDER = "_the sender"
RECEIVER = "_the receiver"


def find_obstacle(spec: s.File) -> str | None:
    """Returns what the spec would need for the ghosts to mirror its channels, or None."""
    if not any(isinstance(d, s.NetworkDecl) and d.kind.name == "fifo" for d in spec.decls):
        return "`network fifo`"
    processes = [d for d in spec.decls if isinstance(d, s.ProcessDecl)]
    if len(processes) != 1 or processes[0].single:
        return "one kind of process, with identities"
    if not any(isinstance(d, s.MessageDecl) for d in spec.decls):
        return "a message"
    if any(isinstance(x, s.Discard) for x in nodes(spec)):
        return "`require` in place of `discard`"
    return None


def add_channel_ghosts(decls: list[s.Decl], at: Span) -> list[s.Decl]:
    """Returns the declarations, with the ghosts and their updates added.

    The new declarations get the span `at`, where the lemma file names a ghost.
    """
    (process,) = [d.name.name for d in decls if isinstance(d, s.ProcessDecl)]
    messages = [d for d in decls if isinstance(d, s.MessageDecl)]
    records = [s.RecordDecl(d.span, d.name, d.fields or []) for d in messages]
    union = s.Either(at, [s.Named(at, d.name.name) for d in messages])
    log = s.Collection(at, "seq", s.Named(at, ANY_MESSAGE), None)
    return [
        *_Recorder(process).copy(decls),
        *records,
        s.TypeDecl(at, s.Ident(at, ANY_MESSAGE), union),
        _declare_ghost(CHANNEL_LOG, process, log, s.ListOf(at, [])),
        _declare_ghost(CHANNEL_HEAD, process, s.Named(at, "int"), s.Number(at, 0)),
    ]


def _declare_ghost(name: str, process: str, cell: s.TypeExpr, initial: s.Expr) -> s.VarDecl:
    """Declares a ghost as a map from sender to receiver to a value of the type `cell`."""
    at = cell.span
    for key in (RECEIVER, SENDER):
        cell = s.MapType(at, s.Named(at, process), cell)
        everyone = s.Generator(at, [s.Ident(at, key)], s.Name(at, process), None)
        initial = s.Mapping(at, s.Name(at, key), initial, [everyone])
    return s.VarDecl(at, "ghost", s.Ident(at, name), cell, initial, False)


def _add_to(ghost: str, sender: s.Expr, receiver: s.Expr, value: s.Expr) -> s.Assign:
    at = value.span
    cell = s.Index(at, s.Index(at, s.Name(at, ghost), sender), receiver)
    return s.Assign(at, cell, "+=", value)


class _Recorder(Copy):
    """Adds an update of the ghosts to every `send` and every handler."""

    def __init__(self, process: str) -> None:
        self.process = process

    def copy(self, x: Any) -> Any:
        if not (isinstance(x, list) and any(isinstance(part, s.Send) for part in x)):
            return super().copy(x)
        parts = []
        for part in x:
            parts.append(super().copy(part))
            if isinstance(part, s.Send):
                parts.append(self._record_send(part))
        return parts

    def node(self, x: s.Node) -> Any:
        copied = self.copy_fields(x)
        if not isinstance(x, s.Handler):
            return copied
        at = x.span
        sender = x.sender or s.Ident(at, SENDER)
        if sender.name == "_":
            sender = s.Ident(at, SENDER)
        myself = s.Literal(at, "self")
        advance = _add_to(CHANNEL_HEAD, s.Name(at, sender.name), myself, s.Number(at, 1))
        return replace(copied, sender=sender, body=[advance, *copied.body])

    def _record_send(self, send: s.Send) -> s.Stmt:
        at = send.span
        message = s.ListOf(at, [s.Call(at, send.message, self.copy(send.args or []))])
        myself = s.Literal(at, "self")
        if send.to is not None:
            return _add_to(CHANNEL_LOG, myself, self.copy(send.to), message)
        append = _add_to(CHANNEL_LOG, myself, s.Name(at, RECEIVER), message)
        return s.For(at, s.Ident(at, RECEIVER), s.Name(at, self.process), [append])
