"""The server of `spectrace explore`: it answers only requests from its own page."""

from __future__ import annotations

import json
import threading
from collections.abc import Iterator
from http.client import HTTPConnection
from typing import Any

import pytest

import spectrace
from spectrace.core.explorer.reloading import Versions
from spectrace.core.explorer.server import ExplorerServer


@pytest.fixture(scope="module")
def server() -> Iterator[ExplorerServer]:
    with ExplorerServer(
        Versions(spectrace.explorer("two_phase_commit")), "spectrace explore two_phase_commit"
    ) as running:
        threading.Thread(target=running.work, daemon=True).start()
        yield running
        running.shutdown()


def ask(
    server: ExplorerServer, method: str, path: str, body: Any = None, **headers: str
) -> tuple[int, str, dict[str, str]]:
    """The status, text and headers of an answer.

    `headers` override those that the page sends; "" omits one.
    """
    given = {"Host": f"127.0.0.1:{server.server_port}", "X-Token": server.token} | {
        k.replace("_", "-"): v for k, v in headers.items()
    }
    connection = HTTPConnection("127.0.0.1", server.server_port, timeout=20)
    connection.putrequest(method, path, skip_host=True)
    sent = body if isinstance(body, bytes) else json.dumps(body).encode()
    if method == "POST":
        given = {"Content-Length": str(len(sent))} | given
    for name, value in given.items():
        if value:
            connection.putheader(name, value)
    connection.endheaders(sent if method == "POST" else None)
    answer = connection.getresponse()
    return answer.status, answer.read().decode(), {k.lower(): v for k, v in answer.getheaders()}


def test_the_page_and_its_requests(server: ExplorerServer) -> None:
    status, text, headers = ask(server, "GET", f"/?token={server.token}", X_Token="")
    assert (
        status == 200 and "two_phase_commit" in text and headers["referrer-policy"] == "no-referrer"
    )
    assert "default-src 'none'" in text and server.address.startswith("http://127.0.0.1:")
    status, text, _ = ask(server, "POST", "/view", {"choices": [0, 1]})
    view = json.loads(text)
    assert (
        status == 200
        and view["labels"] == ["RM1: Prepare"]
        and view["next"][0]["label"] == "TM receives Prepared(RM1)"
    )
    reached = json.loads(
        ask(server, "POST", "/reach", {"choices": [0, 1], "goal": "tm == done_commit"})[1]
    )
    assert reached["reached"] and reached["labels"][-1] == "TM: DecideCommit"
    assert json.loads(json.loads(ask(server, "POST", "/save", {"choices": [0, 1]})[1])["text"])[
        "states"
    ]
    assert json.loads(ask(server, "POST", "/version", {"choices": []})[1]) == {"version": 0}
    view = json.loads(ask(server, "POST", "/view", {"choices": [0, 1], "scenario": True})[1])
    assert view["scenario"] == ["scenario as_explored in three\n    RM1: Prepare", ""]


@pytest.mark.parametrize(
    ("headers", "status"),
    [
        ({"Host": "attacker.example"}, 421),
        ({"Host": ""}, 421),
        ({"Origin": "http://attacker.example"}, 403),
        ({"Origin": "null"}, 403),
        ({"X_Token": "wrong"}, 403),
        ({"X_Token": ""}, 403),
    ],
)
def test_other_pages_are_refused(
    server: ExplorerServer, headers: dict[str, str], status: int
) -> None:
    actual_status, text, _ = ask(server, "POST", "/view", {"choices": [0]}, **headers)
    assert actual_status == status and set(json.loads(text)) == {"error"}
    token = headers.get("X_Token", server.token)
    actual_status, _, answered = ask(server, "GET", f"/?token={token}", **headers)
    assert actual_status == status and answered["content-type"].startswith("text/plain")


@pytest.mark.parametrize(
    ("path", "body", "status"),
    [
        ("/view", b"{", 400),
        ("/view", [1], 400),
        ("/view", {"choices": "0"}, 400),
        ("/view", {"choices": [0], "version": 1}, 400),
        ("/view", {"choices": [0], "version": "0"}, 400),
        ("/view", {"choices": [0, 99]}, 422),
        ("/view", {"choices": [0, "1"]}, 422),
        ("/view", {"choices": [-1]}, 422),
        ("/reach", {"choices": [0], "goal": "tm =="}, 422),
        ("/reach", {"choices": [0]}, 422),
        ("/other", {"choices": [0]}, 404),
    ],
)
def test_invalid_requests(server: ExplorerServer, path: str, body: Any, status: int) -> None:
    """The answer has an error message, and the server keeps running."""
    actual_status, text, _ = ask(server, "POST", path, body)
    assert actual_status == status and json.loads(text)["error"]
    assert ask(server, "POST", "/view", {"choices": [0]})[0] == 200


def test_a_request_that_is_too_long(server: ExplorerServer) -> None:
    """The request is refused by its Content-Length, before the body is read."""
    for length in ("2000000", "-1", "x"):
        actual_status, text, _ = ask(server, "POST", "/view", b"", Content_Length=length)
        assert actual_status == 413 and json.loads(text)["error"]


def test_a_port_that_is_taken(server: ExplorerServer) -> None:
    with pytest.raises(spectrace.UsageError, match=f"--port {server.server_port}"):
        ExplorerServer(server.versions, "", server.server_port)


def test_a_forwarded_port_of_another_number(server: ExplorerServer) -> None:
    status, text, _ = ask(server, "GET", f"/?token={server.token}", Host="localhost:81")
    assert status == 421 and f"ssh -L {server.server_port}:" in text and "--port 81" in text
