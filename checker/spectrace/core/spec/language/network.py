"""Checks that the senders, handlers and addressees of each message type are consistent.

A `message` declaration lists only fields. Whether the message also carries an addressee
(`send M to p`) or a sender (`on M from q`), and of which type, follows from how the spec uses it.
Type checking has recorded every `send`, `on` and `sent` as a *site*. This module compares the sites
of each message, and builds its declaration for the model.

Addressees and senders are *identities*: the values that tell the processes of one kind apart. A
`single process` has none. An instance may change the kind of network, so the rules of each kind
that is used must be met. In a `set` network, messages stay for good and several kinds of process
may handle one. In the others, such as `fifo`, exactly one kind must handle a message that is sent.

A `Message` (names.py) has its sites in three lists:

    sends        each with its `process` (None in a global action), and the type of its `to` or None
    handlers     pairs of a process and its `on`. `process.ident` is the type of its identities
    sent_sites   each with `to` and `sender`, which are pairs (type, span) or None

`report.error` takes a code, a text, a span, what was expected, and a hint. It does not raise.
No error claims that a name in `report.unparsed_names` is unused, as its use may not have parsed.
"""

from __future__ import annotations

from spectrace.core.base.source import Span
from spectrace.core.spec.language.addresses import enclose, ranges_of
from spectrace.core.spec.language.names import Message, Names, Process, SendSite
from spectrace.core.spec.language.typenames import TypeReader
from spectrace.core.spec.language.wording import describe
from spectrace.core.spec.typed import model as m
from spectrace.core.spec.typed.subtyping import same_declaration
from spectrace.core.spec.typed.types import Int, Record, Type, Unknown

ONE_RECEIVER = "declare a message of its own for each kind of receiver"


class Network:
    """Checks the messages of one file, and declares them for every network that it uses."""

    def __init__(self, names: Names, types: TypeReader) -> None:
        self.names = names
        self.types = types
        self.report = names.report

    def declare(self) -> dict[str, m.MessageDecl]:
        return {name: self._message(message) for name, message in self.names.messages.items()}

    def warn_unused(self) -> None:
        for message in self.names.messages.values():
            self._warn_if_unused(message)

    def _message(self, msg: Message) -> m.MessageDecl:
        to = self._addressee(msg)
        sender = self._sender(msg)
        for kind in self.names.networks:
            if kind != "set":
                self._check_one_receiver(msg, kind)
        if ordered := [kind for kind in self.names.networks if kind.has_channels]:
            for site in [x for x in msg.sends if x.process is None]:
                self.report.error(
                    "E414",
                    f"no process sends `{msg.name}` here: a {ordered[0]} channel leads from one "
                    "process to another",
                    site.span,
                    "`send` in an action of a process",
                )
        self._check_parties(msg, to, sender)
        if msg.decl.capacity and "set" not in self.names.networks:
            kind = self.names.network
            text = f"a {kind} network has no capacity for each type of message"
            self.report.error("E417", text, msg.decl.capacity.span, f"`network {kind} capacity …`")
        cap = self.types.network_capacity(msg.decl.capacity)
        return m.MessageDecl(
            msg.name, Record(msg.name, tuple(msg.fields)), to, sender, cap, span=msg.decl.span
        )

    # ── to ──

    def _addressee(self, msg: Message) -> Type | None:
        """The identity type of the addressee, if the message is addressed."""
        first = next((x for x in msg.sends if x.to is not None), None)
        for site in (x for x in msg.sends if not x.single):
            if first and site.to is None:
                hint = "declare two messages"
                kinds = {process.name: process.ident for process, _ in msg.handlers}
                if len(kinds) == 1 and (receivers := next(iter(kinds.values()))):
                    hint = f"`to {describe(receivers)}` sends it to all"
                self.report.error(
                    "E412",
                    f"`{msg.name}` is sent without `to` here, and with it in line "
                    f"{first.span.line}",
                    site.span,
                    "always `to`, or never",
                    hint,
                )
            elif first and site is not first and not same_identity_kind(first.to, site.to):
                self.report.error(
                    "E412",
                    f"`{msg.name}` is sent to another kind of process in line {first.span.line}",
                    site.to_span or site.span,
                    f"`{describe(first.to)}`" if first.to else None,
                    "declare two messages",
                )
        if first is None or first.to is None:
            return None
        return self._receiver_type(msg, first)

    def _receiver_type(self, msg: Message, site: SendSite) -> Type | None:
        """Returns the type of a message's addressee, given its first `send` with a `to`.

        Checks that every process with a handler has identities of the type of `to`.
        """
        assert site.to is not None and site.to_span is not None
        at = site.to_span
        for process, handler in msg.handlers:
            if process.ident is None:
                self.report.error(
                    "E416",
                    f"`{msg.name}` is sent `to` an identity, but {process.name}, "
                    "which handles it, is single",
                    handler.message.span,
                    "a process with identities",
                    ONE_RECEIVER if msg.handlers[1:] else "send to a single process without `to`",
                )
            elif not same_identity_kind(process.ident, site.to):
                self.report.error(
                    "E416",
                    f"`{msg.name}` is sent to `{describe(site.to)}`, but handled by {process.name}",
                    at,
                    f"`{describe(process.ident)}`",
                )
        idents = [p.ident for p, _ in msg.handlers if p.ident is not None]
        everyone = [p.ident for p in self.names.processes.values() if p.ident is not None]
        if not msg.handlers and not any(same_identity_kind(t, site.to) for t in everyone):
            self.report.error(
                "E416",
                f"no process has identities of type `{describe(site.to)}`",
                at,
                "the identity of a process",
            )
        if not isinstance(site.to, Int):
            return idents[0] if idents else site.to
        # Kinds of process may be numbered by different ranges (addresses.py). The type is then the
        # least range that includes those of all handlers.
        if ranges := ranges_of(p for p, _ in msg.handlers):
            return enclose(ranges)
        # No numbered process handles it. If every `send` has the range of one kind of process, that
        # is the type. Otherwise any numbered process may be meant.
        ranges = ranges_of(self.names.processes.values())
        if not ranges or (site.to in ranges and all(x.to == site.to for x in msg.sends)):
            return site.to
        return enclose(ranges)

    # ── from ──

    def _sender(self, msg: Message) -> Type | None:
        """The identity type of the sender, if the spec asks for it with `from`.

        Exactly one kind of process must then send the message.
        """
        places = [h.sender.span for _, h in msg.handlers if h.sender]
        places += [site.sender[1] for site in msg.sent_sites if site.sender]
        if not places:
            return None
        asked = places[0]
        # One `send` for each kind of process that has some; "" stands for the global actions.
        kinds = {site.process.name if site.process else "": site for site in msg.sends}
        name = msg.name
        process = next(iter(kinds.values())).process if kinds else None
        problem = ""
        expected = "a message that one kind of process sends"
        hint = None
        if "" in kinds:
            problem = f"no process sends `{name}` here, but line {asked.line} asks who sent it"
            asked = kinds[""].span
            expected = "`send` in an action of a process"
        elif len(kinds) > 1:
            problem = f"`{name}` is sent by {' and '.join(kinds)}: `from` is ambiguous"
            hint = "declare two messages, or put the sender in a field"
        elif process is None and name not in self.report.unparsed_names:
            problem = f"no action sends `{name}`"
        if problem:
            self.report.error("E413", problem, asked, expected, hint)
        return process.ident if process and not problem else None

    def _check_parties(self, msg: Message, to: Type | None, sender: Type | None) -> None:
        """Checks the types of `p` and `q` in `sent M to p from q`."""
        if to is None and any(kind != "set" for kind in self.names.networks):
            # A broadcast has a copy for each process that handles it.
            to = next((process.ident for process, _ in msg.handlers), None)
        for send in msg.sends:
            if send.single and send.to_span:
                self._check_single(msg, send.single, send.to_span)
        senders = [x.process for x in msg.sends if x.process]
        if len({x.name for x in senders}) == 1 and senders[0].ident is None:
            sender = senders[0].name_single().type
        for site in msg.sent_sites:
            if site.to and (single := self.names.find_single(site.to[0])):
                self._check_single(msg, single, site.to[1])
            elif site.to and to is None:
                self.report.error(
                    "E416", f"`{msg.name}` is never sent `to` anyone", site.to[1], "no `to`"
                )
            for asked, have, word in ((site.to, to, "to"), (site.sender, sender, "from")):
                if asked and have is not None and not same_identity_kind(asked[0], have):
                    self.report.error(
                        "E303",
                        f"`{msg.name}` is sent `{word}` a `{describe(have)}`, "
                        f"but this is of type `{describe(asked[0])}`",
                        asked[1],
                        f"`{describe(have)}`",
                    )

    # ── receivers ──

    def _check_single(self, msg: Message, single: Process, at: Span) -> None:
        """A message does not store the name of a single process, so no other may handle it."""
        if other := next((p for p, _ in msg.handlers if p is not single), None):
            text = f"`{msg.name}` is sent to {single.name}, but handled by {other.name}"
            expected = f"a message that only {single.name} handles"
            self.report.error("E416", text, at, expected, ONE_RECEIVER)

    def _check_one_receiver(self, msg: Message, kind: str) -> None:
        receivers = list(dict.fromkeys(p.name for p, _ in msg.handlers))
        if len(receivers) > 1:
            self.report.error(
                "E415",
                f"`{msg.name}` is handled by {' and '.join(receivers)}",
                msg.decl.name.span,
                f"one kind of process for each message of a {kind} network",
                "declare one message for each",
            )
        elif not receivers and msg.sends and msg.name not in self.report.unparsed_names:
            self.report.error(
                "E415",
                f"no process handles `{msg.name}`, so it would stay in the network forever",
                msg.decl.name.span,
                f"`on {msg.name}` in a process",
            )

    def _warn_if_unused(self, msg: Message) -> None:
        name = msg.decl.name
        if not msg.sends:
            self.report.warning("W604", f"no action sends `{msg.name}`", name.span)
        elif not msg.handlers and not msg.sent_sites and self.names.networks == ["set"]:
            self.report.warning(
                "W605", f"no process handles `{msg.name}` and no `sent` tests for it", name.span
            )


def same_identity_kind(a: Type | None, b: Type | None) -> bool:
    """Are these identities of one kind, as far as is known? All numbers are alike here."""
    if a is None or b is None or isinstance(a, Unknown) or isinstance(b, Unknown):
        return True
    return (isinstance(a, Int) and isinstance(b, Int)) or a == b or same_declaration(a, b)
