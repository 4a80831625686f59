"""In which order a client asks the nodes, and how it reacts to their replies.

The nodes here are fakes with fixed replies.
"""

from __future__ import annotations

import socketserver
from collections.abc import Iterator
from pathlib import Path
from threading import Thread
from typing import Any
from unittest.mock import Mock

import msgspec
import pytest

from spectrace.core.base.errors import NoReplyError, UsageError
from spectrace.core.models.loading.api import load
from spectrace_impl.records.clients import began
from spectrace_impl.runtime.folder import ClusterConfig
from spectrace_impl.runtime.handshake import _prove
from spectrace_impl.runtime.membership import read_credentials, write_secret
from spectrace_impl.runtime.node.clients import ClientHandler
from spectrace_impl.runtime.plan import make_plan
from spectrace_impl.runtime.store.client import Session
from spectrace_impl.runtime.store.kv import Command
from spectrace_impl.runtime.wire import CLIENT, DECODER, encode_frame

# replies of a node
ELSEWHERE = (False, None)
ACCEPTED = (False, True)
DONE = (True, "ok")
EXPIRED = (None, "any text that says expired")


class Nodes:
    """A `cluster.json` and its nodes.

    Each replies `replies[name]` and adds its name to `asked`.
    """

    def __init__(self, folder: Path, replies: dict[str, Any]) -> None:
        self.replies = replies
        self.asked = list[str]()
        self.executed = 0
        write_secret(folder)
        self.credentials = read_credentials(folder, [], listens=True)
        self.servers = [
            socketserver.ThreadingTCPServer(("127.0.0.1", 0), self._handler(name))
            for name in replies
        ]
        for server in self.servers:
            server.daemon_threads = True
            server.block_on_close = False
            Thread(target=server.serve_forever, args=(0.01,), daemon=True).start()
        endpoints = dict(
            zip(replies, (server.server_address for server in self.servers), strict=True)
        )
        (folder / "cluster.json").write_bytes(
            msgspec.json.encode(ClusterConfig("s", None, [], None, endpoints))
        )

    def answer(self, name: str, session: str, number: int) -> Any:
        """The reply of a node.

        Request 0 asks how many commands have been executed, which only "replica" answers. That node
        refuses a session as expired if it began before `self.executed` commands had run.
        """
        if not number:
            return (True, self.executed) if name == "replica" else ELSEWHERE
        self.asked.append(name)
        expired = name == "replica" and began(session) < self.executed
        return EXPIRED if expired else self.replies[name]

    def _handler(nodes, name: str) -> type[socketserver.StreamRequestHandler]:
        class Handler(socketserver.StreamRequestHandler):
            def handle(self) -> None:
                hello = self.read()
                assert hello[0] == CLIENT
                proof = _prove(nodes.credentials, "node", *hello, name, b"nonce", b"")
                self.wfile.write(encode_frame([b"nonce", b"", proof]))
                self.read()
                while (request := self.read()) and (reply := nodes.answer(name, *request[:2])):
                    self.wfile.write(encode_frame([request[1], *reply]))

            def read(self) -> Any:
                size = self.rfile.read(4)
                return (
                    DECODER.decode(self.rfile.read(int.from_bytes(size, "big"))) if size else None
                )

        return Handler

    def asked_for_a_request(self, session: Session) -> str:
        """Sends a request, and returns the names of the nodes that the client asked, in order."""
        self.asked.clear()
        assert session.ask("put", "k", "v") == "ok"
        return " ".join(self.asked)


@pytest.fixture
def nodes(tmp_path: Path) -> Iterator[Nodes]:
    fakes = Nodes(tmp_path, {"follower": ELSEWHERE, "leader": ACCEPTED, "replica": DONE})
    yield fakes
    for server in fakes.servers:
        server.shutdown()
        server.server_close()


def test_the_leader_is_asked_first(nodes: Nodes, tmp_path: Path) -> None:
    session = Session(tmp_path)
    assert nodes.asked_for_a_request(session) == "follower leader replica"
    assert nodes.asked_for_a_request(session) == "leader replica"
    assert nodes.asked_for_a_request(session) == "leader replica"


def test_a_former_leader_is_not_asked_again(nodes: Nodes, tmp_path: Path) -> None:
    session = Session(tmp_path)
    nodes.asked_for_a_request(session)
    nodes.replies["leader"] = ELSEWHERE
    assert nodes.asked_for_a_request(session) == "leader replica"
    assert nodes.asked_for_a_request(session) == "replica"


FULL = (False, "leader takes no more requests")


def test_a_refusal_is_final_if_no_node_has_accepted_the_request(
    nodes: Nodes, tmp_path: Path
) -> None:
    nodes.replies["leader"] = FULL
    with pytest.raises(UsageError, match="leader takes no more requests"):
        Session(tmp_path).ask("put", "k", "v")
    assert nodes.asked == ["follower", "leader"]


@pytest.mark.slow
def test_a_refusal_is_not_final_if_a_node_has_accepted_the_request(
    nodes: Nodes, tmp_path: Path
) -> None:
    """The request may be in the last entry that fits into the log."""
    nodes.replies.update(follower=ACCEPTED, replica=ELSEWHERE)
    nodes.replies["leader"] = FULL
    with pytest.raises(
        NoReplyError, match="takes no more requests; the request may have been executed"
    ):
        Session(tmp_path, 0.5).ask("put", "k", "v")


@pytest.mark.slow
def test_a_request_that_no_node_accepted_was_not_executed(nodes: Nodes, tmp_path: Path) -> None:
    nodes.replies["leader"] = nodes.replies["replica"] = ELSEWHERE
    session = Session(tmp_path, 0.3)
    session.session = "s@0"
    with pytest.raises(UsageError, match="no node takes the request"):
        session.ask("put", "k", "v")


def test_an_expired_session_is_replaced(nodes: Nodes, tmp_path: Path) -> None:
    session = Session(tmp_path)
    nodes.asked_for_a_request(session)
    nodes.executed = 9
    assert nodes.asked_for_a_request(session) == "leader replica leader replica"


def test_a_node_marks_the_refusal_of_an_expired_session() -> None:
    plan = make_plan(load("raft"), None, 1)
    address = next(iter(plan.addresses.values()))
    core = Mock(plan=plan, process=plan.process(address))
    handler = ClientHandler(core, None, Mock(), Mock(), Mock())
    handler.replica.machine.floor = 9
    writer = Mock(is_closing=lambda: False)
    handler.request(Command("s@0", 1, "get", ("k",)), writer)
    text = "the session has expired, as others were served since"  # earlier clients need it
    writer.write.assert_called_once_with(encode_frame([1, None, text]))


def test_a_repeated_request_of_an_expired_session_may_have_been_executed(
    nodes: Nodes, tmp_path: Path
) -> None:
    session = Session(tmp_path)
    nodes.asked_for_a_request(session)
    # closes the connection without a reply
    nodes.executed = 9
    nodes.replies["leader"] = None
    with pytest.raises(NoReplyError, match="expired"):
        session.ask("put", "k", "v")


@pytest.mark.mostly_slow(every=3)
@pytest.mark.parametrize(
    "reply", [b"HTTP/1.1 400 Bad Request\r\n\r\n", b"\0\0\0\3abc", b"\0\0\0\1\1", b"\0\0\0\2\x92\1"]
)
def test_replies_of_other_programs_are_ignored(reply: bytes, tmp_path: Path) -> None:
    class Other(socketserver.StreamRequestHandler):
        def handle(self) -> None:
            self.wfile.write(reply)

    with socketserver.ThreadingTCPServer(("127.0.0.1", 0), Other) as server:
        Thread(target=server.serve_forever, args=(0.01,), daemon=True).start()
        cluster = ClusterConfig("s", None, [], None, {"a": server.server_address})
        (tmp_path / "cluster.json").write_bytes(msgspec.json.encode(cluster))
        write_secret(tmp_path)
        with pytest.raises(UsageError, match=r"no node takes the request|does not belong"):
            Session(tmp_path, 0.2).ask("get", "k")
        server.shutdown()
