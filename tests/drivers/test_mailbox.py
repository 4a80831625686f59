"""The messages that the code sends in a step are paired with those of the spec."""

from itertools import permutations
from pathlib import Path

from spectrace.drivers.models.machine import Message
from spectrace.drivers.models.opening import open_driven
from spectrace.drivers.network import EVERYONE, Mailbox

PINGS = """\
protocol pings
sort Client
network bag
message Ping
process Client
    action Send
        send Ping
single process Server
    var last: Client? = none
    on Ping from client
        last := client
instance two: Client = {a, b}
"""


def test_a_message_without_sender_leaves_the_match_of_one_with_sender(tmp_path: Path) -> None:
    (tmp_path / "pings.spec").write_text(PINGS)
    spec = open_driven(tmp_path / "pings.spec", native=False)

    def post(*senders: str | None) -> Mailbox:
        mailbox = Mailbox(spec, lambda message: message, ())
        for sender in senders:
            mailbox.post(EVERYONE, {"type": "Ping"}, sender)
        assert mailbox.error is None
        return mailbox

    messages = [Message(sent.name, sent.values) for sent in post("a", "b").outbox]
    for expected in permutations(messages):
        assert post(None, "a").match(expected) is not None
        assert post("a", "a").match(expected) is None
