"""The messages of a record by their ids."""

from __future__ import annotations

import pytest

from spectrace_impl.records.sent_messages import SentMessage, SentMessages


def sent() -> SentMessages:
    messages = SentMessages(["a", "b.c"])
    messages.add("b.c.1.1", "a", "Vote", (1, True), messages.pack({"b.c": 3}))
    messages.add("b.c.1.2", "b.c", "Count", (1, 1), messages.pack({"a": 2, "b.c": 4}))
    messages.add("b.c.2.1", "a", "Vote", (1, False), messages.pack("no clock"))
    return messages


def test_a_sent_message_is_found_unchanged() -> None:
    messages = sent()
    assert messages.get("b.c.1.1") == SentMessage("b.c", "a", "Vote", (1, True), {"b.c": 3})
    message = messages.get("b.c.1.2")
    assert message == SentMessage("b.c", "b.c", "Count", (1, 1), {"a": 2, "b.c": 4})
    assert type(message.payload[1]) is int, "1 must not be replaced by the cached True"
    assert messages.get("b.c.2.1") == SentMessage("b.c", "a", "Vote", (1, False), {})


@pytest.mark.parametrize(
    "mid",
    [
        "",
        "b.c",
        "b.c.1",
        "b.c.1.0",
        "b.c.1.3",
        "b.c.1.01",
        "b.c.1.-1",
        "b.c.1.²",
        "b.c.1.١",
        "a.1.1",
        "b.c.01.1",
    ],
)
def test_other_ids_are_not_found(mid: str) -> None:
    assert sent().get(mid) is None


def test_copies_are_independent() -> None:
    messages = sent()
    other = messages.copy()
    assert messages == other
    other.remove("b.c.1.2")
    assert (
        other.get("b.c.1.2") is None and messages.get("b.c.1.2") is not None and messages != other
    )
    other.add("b.c.1.3", "a", "Vote", (1, True), other.pack({}))
    assert messages.get("b.c.1.3") is None and other.get("b.c.1.3") is not None
