"""Adds ghost variables that record the order of messages, so that lemmas can refer to it.

A lemma file (lemma_file.py) holds the auxiliary invariants of a spec's proof. A proof for any size
treats a fifo network as a bag of messages, unless that file names one of these ghosts:

    channel_log[p][q]    the messages from p to q, received or in transit, as records
    channel_head[p][q]   how many of them q has received

Then the syntax tree is rewritten to declare and update both:

    send M(a) to q       is followed by   channel_log[self][q] += [M(a)]
    on M(a) from p       begins with      channel_head[p][self] += 1

With several kinds of process, each pair has ghosts of its own, such as
`channel_log_Client_Server[c]`. A single process has no index.

Invariant: without forgeries, the fifo channel from p to q is the log from its head onwards. A loss
or duplication changes both alike (instantiate/faults.py). A proof for any size relies on this
(proofs/smt/unbounded/channels.py).
"""

from __future__ import annotations

from collections.abc import Iterator
from itertools import combinations, product
from typing import Any, NamedTuple

from spectrace.core.base.fast_dataclass import replace
from spectrace.core.base.source import Span
from spectrace.core.spec.language import syntax as s
from spectrace.core.spec.language.syntax.trees import Copy, nodes
from spectrace.core.spec.typed.model import CHANNEL_HEAD, CHANNEL_LOG, name_channel_ghosts

ANY_MESSAGE = "AnyMessage"  # the union of the records of all messages
# No text can have these names, so they capture none.
SENDER = "_the sender"
RECEIVER = "_the receiver"


class Channels(NamedTuple):
    """The channels from one kind of process to another, with the names of their ghosts."""

    sender: s.ProcessDecl
    receiver: s.ProcessDecl
    log: str
    head: str

    def add_to(self, ghost: str, sender: s.Expr, receiver: s.Expr, value: s.Expr) -> s.Assign:
        at = value.span
        cell: s.Expr = s.Name(at, ghost)
        for process, key in ((self.sender, sender), (self.receiver, receiver)):
            if not process.single:
                cell = s.Index(at, cell, key)
        return s.Assign(at, cell, "+=", value)

    def declare(self, ghost: str, cell: s.TypeExpr, initial: s.Expr) -> s.VarDecl:
        """Declares a ghost as a map from sender to receiver to a value of the type `cell`."""
        at = cell.span
        for process, key in ((self.receiver, RECEIVER), (self.sender, SENDER)):
            if not process.single:
                cell = s.MapType(at, s.Named(at, process.name.name), cell)
                everyone = s.Generator(at, [s.Ident(at, key)], s.Name(at, process.name.name), None)
                initial = s.Mapping(at, s.Name(at, key), initial, [everyone])
        return s.VarDecl(at, "ghost", s.Ident(at, ghost), cell, initial, False)


def list_channels(decls: list[s.Decl]) -> Iterator[tuple[str, Channels]]:
    """Yields each message with the channels that may carry it, even if only in unused code."""
    processes = [d for d in decls if isinstance(d, s.ProcessDecl)]
    if len(processes) == 1:
        only = Channels(processes[0], processes[0], CHANNEL_LOG, CHANNEL_HEAD)
        yield from ((d.name.name, only) for d in decls if isinstance(d, s.MessageDecl))
        return
    for p, q in product(processes, repeat=2):
        sent = {x.message.name for x in nodes(p) if isinstance(x, s.Send)}
        handled = {x.message.name for x in nodes(q) if isinstance(x, s.Handler)}
        for message in sorted(sent & handled):
            yield message, Channels(p, q, *name_channel_ghosts(p.name.name, q.name.name))


def find_obstacle(spec: s.File) -> str | None:
    """Returns what the spec would need for the ghosts to mirror its channels, or None."""
    if not any(isinstance(d, s.NetworkDecl) and d.kind.name == "fifo" for d in spec.decls):
        return "`network fifo`"
    channels = list(list_channels(spec.decls))
    if not channels:
        return "a message"
    for (message, pair), (other_message, other) in combinations(channels, 2):
        if message == other_message:
            return f"one kind of sender and one kind of receiver for `{message}`"
        if pair.log == other.log and pair.sender is not other.sender:
            return f"other names of processes, since `{pair.log}` could mean two pairs of them"
    if any(isinstance(x, s.Discard) for x in nodes(spec)):
        return "`require` in place of `discard`"
    return None


def add_channel_ghosts(decls: list[s.Decl], at: Span) -> list[s.Decl]:
    """Returns the declarations, with the ghosts and their updates added.

    The new declarations get the span `at`, where the lemma file names a ghost.
    """
    channels = dict(list_channels(decls))
    pairs = {pair.log: pair for pair in channels.values()}.values()
    messages = [d for d in decls if isinstance(d, s.MessageDecl)]
    records = [s.RecordDecl(d.span, d.name, d.fields or []) for d in messages]
    union = s.Either(at, [s.Named(at, d.name.name) for d in messages])
    log = s.Collection(at, "seq", s.Named(at, ANY_MESSAGE), None)
    return [
        *_Recorder(channels).copy(decls),
        *records,
        s.TypeDecl(at, s.Ident(at, ANY_MESSAGE), union),
        *(pair.declare(pair.log, log, s.ListOf(at, [])) for pair in pairs),
        *(pair.declare(pair.head, s.Named(at, "int"), s.Number(at, 0)) for pair in pairs),
    ]


class _Recorder(Copy):
    """Adds an update of the ghosts to every `send` and every handler."""

    def __init__(self, channels: dict[str, Channels]) -> None:
        self.channels = channels

    def copy(self, x: Any) -> Any:
        if not (isinstance(x, list) and any(isinstance(part, s.Send) for part in x)):
            return super().copy(x)
        parts = []
        for part in x:
            parts.append(super().copy(part))
            if isinstance(part, s.Send) and part.message.name in self.channels:
                parts.append(self._record_send(part))
        return parts

    def node(self, x: s.Node) -> Any:
        copied = self.copy_fields(x)
        if not (isinstance(x, s.Handler) and (pair := self.channels.get(x.message.name))):
            return copied
        at = x.span
        sender = x.sender or s.Ident(at, SENDER)
        if sender.name == "_":
            sender = s.Ident(at, SENDER)
        myself = s.Literal(at, "self")
        advance = pair.add_to(pair.head, s.Name(at, sender.name), myself, s.Number(at, 1))
        return replace(
            copied, sender=x.sender if pair.sender.single else sender, body=[advance, *copied.body]
        )

    def _record_send(self, send: s.Send) -> s.Stmt:
        at = send.span
        message = s.ListOf(at, [s.Call(at, send.message, self.copy(send.args or []))])
        myself = s.Literal(at, "self")
        pair = self.channels[send.message.name]
        append = pair.add_to(pair.log, myself, s.Name(at, RECEIVER), message)
        if pair.receiver.single:
            return append
        receivers = self.copy(send.to or s.Name(at, pair.receiver.name.name))
        return s.ForReceivers(at, s.Ident(at, RECEIVER), receivers, [append])
