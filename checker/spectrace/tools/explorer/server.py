"""The server of `spectrace explore`: one page and its requests, only for the user of this machine.

It listens on 127.0.0.1.  Other pages in the same browser cannot use it: a request must name this
server as its host, must not come from another origin, and must carry the token from the page's
address.
"""

from __future__ import annotations

import re
import secrets
import threading
from collections.abc import Callable
from concurrent.futures import Future
from http import HTTPStatus
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from queue import Queue
from typing import Any
from urllib.parse import parse_qs, urlsplit

import msgspec

from spectrace.base.errors import Error, SpecErrors, UsageError
from spectrace.tools.explorer.page import render_page, render_view
from spectrace.tools.explorer.session import Explorer

HOST = "127.0.0.1"
MAX_REQUEST = 1 << 20  # bytes of a request
SEARCH_SECONDS = 60.0  # seconds for a search
SECURITY_HEADERS = {
    "Cache-Control": "no-store",
    "Referrer-Policy": "no-referrer",
    "X-Content-Type-Options": "nosniff",
    "X-Frame-Options": "DENY",
    "Cross-Origin-Resource-Policy": "same-origin",
}


class RequestError(Exception):
    """A rejected request, with the status and text to reply."""

    def __init__(self, status: HTTPStatus, text: str) -> None:
        super().__init__(text)
        self.status = status
        self.text = text


class ExplorerServer(ThreadingHTTPServer):
    """Serves one exploration.  call: the command that shows the same spec.  port 0: any that is
    free.

    Threads read the requests, and `work` answers them one by one, because time limits work only in
    the main thread.
    """

    daemon_threads = True

    def __init__(self, run: Explorer, call: str, port: int = 0) -> None:
        try:
            super().__init__((HOST, port), ExplorerHandler)
        except OSError as why:
            raise UsageError(
                f"--port {port}: {why.strerror or why}", "without --port a free one is taken"
            ) from None
        self.run = run
        self.token = secrets.token_urlsafe(24)
        self.asked = Queue[tuple[Callable[[], Any], Future[Any]]]()
        self.page = render_page(run, self.token, call).encode()
        self.begin = list(run.choices)

    def work(self) -> None:
        """Answers requests, for ever."""
        threading.Thread(target=self.serve_forever, daemon=True).start()
        while True:
            call, answer = self.asked.get()
            try:
                answer.set_result(call())
            except Exception as why:
                answer.set_exception(why)

    def answer(self, call: Callable[[], Any]) -> Any:
        """Runs `call` in the thread of `work` and returns its result."""
        found = Future[Any]()
        self.asked.put((call, found))
        return found.result()

    @property
    def hosts(self) -> set[str]:
        """The accepted values of the Host header."""
        return {f"{name}:{self.server_port}" for name in (HOST, "localhost")}

    @property
    def address(self) -> str:
        at = ".".join(map(str, self.begin))
        return f"http://{HOST}:{self.server_port}/?token={self.token}#{at}"


class ExplorerHandler(BaseHTTPRequestHandler):
    server: ExplorerServer
    protocol_version = "HTTP/1.1"
    timeout = 60

    def do_GET(self) -> None:
        self.respond(self.get)

    def do_POST(self) -> None:
        self.respond(self.post)

    def respond(self, work: Callable[[], tuple[str, bytes]]) -> None:
        """Sends what `work` returns, or the error if it raises Refused."""
        status = HTTPStatus.OK
        try:
            kind, text = work()
        except RequestError as why:
            self.close_connection = True  # its body may not have been read
            status = why.status
            kind = "application/json"
            text = msgspec.json.encode({"error": why.text})
        self.send_response(status)
        for name, value in (
            SECURITY_HEADERS | {"Content-Type": kind, "Content-Length": str(len(text))}
        ).items():
            self.send_header(name, value)
        self.end_headers()
        self.wfile.write(text)

    def check_access(self, token: str) -> None:
        """Raises RequestError unless host, origin and token are this server's."""
        host = self.headers.get("Host", "")
        origin = self.headers.get("Origin")
        if host not in self.server.hosts:
            raise RequestError(HTTPStatus.MISDIRECTED_REQUEST, self.misdirected(host))
        if origin not in (None, *(f"http://{name}" for name in self.server.hosts)):
            raise RequestError(HTTPStatus.FORBIDDEN, "other pages may not ask")
        if not secrets.compare_digest(token.encode(), self.server.token.encode()):
            raise RequestError(
                HTTPStatus.FORBIDDEN,
                "the address lacks its token: take the one that `spectrace explore` has printed",
            )

    def misdirected(self, host: str) -> str:
        """What to do about a request for another host or port, as a forwarded port makes them."""
        own = self.server.server_port
        text = (
            f"this server answers only as {HOST}:{own}; forward the same port: "
            f"ssh -L {own}:{HOST}:{own}"
        )
        if forwarded := re.fullmatch(r"(?:localhost|127\.0\.0\.1):([0-9]{1,5})", host):
            text += f", or start `spectrace explore` with --port {forwarded[1]} and forward that"
        return text

    def get(self) -> tuple[str, bytes]:
        url = urlsplit(self.path)
        self.check_access(parse_qs(url.query).get("token", [""])[0])
        if url.path != "/":
            raise RequestError(HTTPStatus.NOT_FOUND, "there is only one page")
        return "text/html; charset=utf-8", self.server.page

    def post(self) -> tuple[str, bytes]:
        self.check_access(self.headers.get("X-Token", ""))
        size = self.headers.get("Content-Length", "")
        if not size.isascii() or not size.isdigit() or int(size) > MAX_REQUEST:
            raise RequestError(
                HTTPStatus.REQUEST_ENTITY_TOO_LARGE, "this is too long, or its length is missing"
            )
        try:
            asked = msgspec.json.decode(self.rfile.read(int(size)))
        except (msgspec.DecodeError, ValueError, RecursionError):
            raise RequestError(HTTPStatus.BAD_REQUEST, "this is not JSON") from None
        if not isinstance(asked, dict) or not isinstance(asked.get("choices"), list):
            raise RequestError(HTTPStatus.BAD_REQUEST, "`choices` is missing")
        return "application/json", self.server.answer(
            lambda: msgspec.json.encode(self.reply(asked))
        )

    def reply(self, asked: dict[str, Any]) -> dict[str, Any]:
        run = self.server.run
        try:
            run.go(asked["choices"])
            match self.path:
                case "/view":
                    return render_view(run)
                case "/reach":
                    reached = run.reach(str(asked.get("goal")), SEARCH_SECONDS)
                    return render_view(run) | {"reached": reached}
                case "/save":
                    return {"text": run.itf()}
        except SpecErrors as why:
            told = (f"{d.message}{f' ({d.hint})' if d.hint else ''}" for d in why.diagnostics)
            raise RequestError(HTTPStatus.UNPROCESSABLE_ENTITY, "; ".join(told)) from None
        except Error as why:
            raise RequestError(
                HTTPStatus.UNPROCESSABLE_ENTITY, f"{why.text}{f' ({why.hint})' if why.hint else ''}"
            ) from None
        raise RequestError(HTTPStatus.NOT_FOUND, "nothing is called so")

    def log_message(self, format: str, *args: Any) -> None:
        """Nothing is printed: the terminal shows the address."""
