"""Encodes and decodes the spec's messages as msgpack, for a real node's connections and disk."""

from __future__ import annotations

import msgspec

from spectrace_impl.runtime.plan import Address, ClusterPlan, Envelope
from spectrace_impl.runtime.wire import ENCODER, BadFrame, pack, packed_type, unpack

# id, name, fields, vector clock
BODY = msgspec.msgpack.Decoder(tuple[str, str, msgspec.Raw, dict[str, int]])
MIN_LONG_ITEMS = 256


def is_long(e: Envelope) -> bool:
    """Does a message have so many items that it may hold much of the node's state?"""
    return any(
        isinstance(x, tuple | dict | frozenset) and len(x) > MIN_LONG_ITEMS for x in e.fields
    )


class Codec:
    """Encodes the messages that a node sends and decodes those that it receives."""

    def __init__(self, plan: ClusterPlan, address: Address) -> None:
        self.plan = plan
        self.address = address
        self.types = {
            m.name: tuple(t for _, t in m.payload.fields)
            for m in plan.nodes.instance.messages.values()
        }
        self.decoders = {
            m: msgspec.msgpack.Decoder(tuple[tuple(map(packed_type, ts))])  # type: ignore[misc]
            for m, ts in self.types.items()
        }
        # The last message and its encoded fields, as one message often goes to several nodes.
        self.last: Envelope | None = None
        self.fields = msgspec.Raw()

    def encode(self, e: Envelope) -> bytes:
        if not (self.last and self.last.fields is e.fields and self.last.message == e.message):
            fields = [pack(v, t) for v, t in zip(e.fields, self.types[e.message], strict=True)]
            self.fields = msgspec.Raw(ENCODER.encode(fields))
            self.last = e
        return ENCODER.encode([e.id, e.message, self.fields, e.clock])

    def decode(self, source: str, body: bytes) -> Envelope:
        """A message of the node `source`. Raises BadFrame."""
        try:
            number, message, fields, clock = BODY.decode(body)
            decoded = self.decoders[message].decode(fields)
            values = tuple(unpack(d, t) for d, t in zip(decoded, self.types[message], strict=True))
        except (msgspec.DecodeError, KeyError, ValueError) as why:
            raise BadFrame(f"not a message of this spec: {why}") from None
        return Envelope(
            number,
            source,
            self.address.name,
            message,
            values,
            self.plan.addresses[source].party,
            clock,
        )
