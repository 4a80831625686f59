"""The web server of `spectrace explore`, which serves one page to the user of this machine.

It listens on 127.0.0.1. Other pages in the same browser cannot use it: a request must name this
server as its host, must not come from another origin, and must carry the token of the page's URL.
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

from spectrace.core.base.errors import Error, UsageError
from spectrace.core.base.nesting import limit_json
from spectrace.core.base.threads import wait_for_item
from spectrace.core.explorer.page import render_page, render_view
from spectrace.core.explorer.reloading import Versions
from spectrace.core.explorer.scenarios import FormatCommand, write_scenario
from spectrace.core.explorer.session import describe_error
from spectrace.core.system import IS_WINDOWS

HOST = "127.0.0.1"
MAX_REQUEST = 1 << 20  # bytes in the body
SEARCH_SECONDS = 60.0  # for the search for a state that satisfies a condition
JSON = "application/json"
SECURITY_HEADERS = {
    "Cache-Control": "no-store",
    "Referrer-Policy": "no-referrer",
    "X-Content-Type-Options": "nosniff",
    "X-Frame-Options": "DENY",
    "Cross-Origin-Resource-Policy": "same-origin",
}

Response = tuple[str, bytes]  # the content type and the body


class RequestError(Exception):
    """A rejected request, with the status and text of the response."""

    def __init__(self, status: HTTPStatus, text: str) -> None:
        super().__init__(text)
        self.status = status
        self.text = text


class ExplorerServer(ThreadingHTTPServer):
    """Serves one explorer.

    Other threads read the requests, but `work` evaluates them one by one, because time limits can
    be enforced only in the main thread.

    Args:
        versions: The session to serve.
        command: The command line that opens the same spec again.
        port: The port to listen on; 0 selects a free one.
        format_command: Makes the command that replays a scenario, if there is one.
    """

    daemon_threads = True
    allow_reuse_address = not IS_WINDOWS  # there it would share a port that is in use

    def __init__(
        self,
        versions: Versions,
        command: str,
        port: int = 0,
        format_command: FormatCommand | None = None,
    ) -> None:
        try:
            super().__init__((HOST, port), ExplorerHandler)
        except OSError as error:
            message = f"--port {port}: {error.strerror or error}"
            raise UsageError(message, "without --port, a free port is chosen") from None
        self.versions = versions
        self.format_command = format_command
        explorer = versions.explorers[0]
        self.token = secrets.token_urlsafe(24)
        self.jobs: Queue[tuple[Callable[[], Any], Future[Any]]] = Queue()
        self.page = render_page(explorer, self.token, command).encode()
        self.first_choices = list(explorer.choices)

    @property
    def hosts(self) -> set[str]:
        """The accepted values of the Host header."""
        return {f"{name}:{self.server_port}" for name in (HOST, "localhost")}

    @property
    def address(self) -> str:
        """The URL of the page."""
        fragment = ".".join(map(str, self.first_choices))
        return f"http://{HOST}:{self.server_port}/?token={self.token}#{fragment}"

    def work(self) -> None:
        """Serves requests forever."""
        threading.Thread(target=self.serve_forever, args=[0.1], daemon=True).start()
        try:
            while True:
                job, future = wait_for_item(self.jobs)
                try:
                    future.set_result(job())
                except Exception as error:
                    future.set_exception(error)
        finally:
            self.shutdown()  # before the socket is closed under that thread

    def run_in_worker(self, job: Callable[[], Any]) -> Any:
        """Runs `job` in the thread that called `work`, and returns its result."""
        future: Future[Any] = Future()
        self.jobs.put((job, future))
        return future.result()


class ExplorerHandler(BaseHTTPRequestHandler):
    """GET / is the page. POST /version, /view, /reach and /save take and return JSON."""

    server: ExplorerServer
    protocol_version = "HTTP/1.1"
    timeout = 60

    def do_GET(self) -> None:
        self._respond(self._get)

    def do_POST(self) -> None:
        self._respond(self._post)

    def log_message(self, format: str, *args: Any) -> None:
        """Logs nothing, so that the terminal keeps showing the URL."""

    def _respond(self, handle: Callable[[], Response]) -> None:
        status = HTTPStatus.OK
        try:
            content_type, body = handle()
        except RequestError as error:
            self.close_connection = True  # the body of the request may not have been read
            status = error.status
            content_type, body = JSON, msgspec.json.encode({"error": error.text})
            if self.command == "GET":  # a person reads this, and not the page's script
                content_type, body = "text/plain; charset=utf-8", error.text.encode()
        self.send_response(status)
        for name, value in SECURITY_HEADERS.items():
            self.send_header(name, value)
        self.send_header("Content-Type", content_type)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    def _check_access(self, token: str) -> None:
        """Raises RequestError unless the host, the origin and the token are this server's."""
        host = self.headers.get("Host", "")
        if host not in self.server.hosts:
            raise RequestError(HTTPStatus.MISDIRECTED_REQUEST, self._explain_wrong_host(host))
        own_origins = [f"http://{name}" for name in self.server.hosts]
        if self.headers.get("Origin") not in (None, *own_origins):
            raise RequestError(HTTPStatus.FORBIDDEN, "requests from other pages are not allowed")
        if not secrets.compare_digest(token.encode(), self.server.token.encode()):
            text = "the token is missing or wrong: use the URL that `spectrace explore` printed"
            text += ", which changes with each start"
            raise RequestError(HTTPStatus.FORBIDDEN, text)

    def _explain_wrong_host(self, host: str) -> str:
        """Returns the text for a wrong Host header, which usually comes from port forwarding."""
        port = self.server.server_port
        text = f"this server answers only as {HOST}:{port}"
        text += f"; forward the same port: ssh -L {port}:{HOST}:{port}"
        if forwarded := re.fullmatch(r"(?:localhost|127\.0\.0\.1):([0-9]{1,5})", host):
            text += f", or start `spectrace explore` with --port {forwarded[1]} and forward that"
        return text

    def _get(self) -> Response:
        url = urlsplit(self.path)
        self._check_access(parse_qs(url.query).get("token", [""])[0])
        if url.path != "/":
            raise RequestError(HTTPStatus.NOT_FOUND, "there is only one page")
        return "text/html; charset=utf-8", self.server.page

    def _post(self) -> Response:
        self._check_access(self.headers.get("X-Token", ""))
        length = self.headers.get("Content-Length", "")
        if not length.isascii() or not length.isdigit() or int(length) > MAX_REQUEST:
            text = "the request is too long, or its length is missing"
            raise RequestError(HTTPStatus.REQUEST_ENTITY_TOO_LARGE, text)
        try:
            request = msgspec.json.decode(limit_json(self.rfile.read(int(length))))
        except msgspec.DecodeError, ValueError, RecursionError:
            raise RequestError(HTTPStatus.BAD_REQUEST, "the request is not JSON") from None
        if not isinstance(request, dict) or not isinstance(request.get("choices"), list):
            raise RequestError(HTTPStatus.BAD_REQUEST, "`choices` is missing")
        return JSON, self.server.run_in_worker(lambda: msgspec.json.encode(self._execute(request)))

    def _execute(self, request: dict[str, Any]) -> dict[str, Any]:
        latest = self.server.versions.refresh()
        reply: dict[str, Any] = {"version": latest}
        if self.path == "/version":
            return reply
        # Each request has the whole trace, as the index of its start and of each step.
        version = request.get("version", latest)
        if type(version) is not int or not 0 <= version <= latest:
            raise RequestError(HTTPStatus.BAD_REQUEST, "there is no such version")
        try:
            explorer = self.server.versions.go(version, request["choices"])
            match self.path:
                case "/view":
                    pass
                case "/reach":
                    before = len(explorer)
                    reached = explorer.reach(str(request.get("goal", "")), SEARCH_SECONDS)
                    reply |= {"reached": reached, "added": len(explorer) - before}
                case "/save":
                    return {"text": explorer.itf()}
                case _:
                    raise RequestError(HTTPStatus.NOT_FOUND, "unknown path")
            if request.get("scenario"):  # only on demand, as it takes a search
                reply["scenario"] = write_scenario(explorer, self.server.format_command)
            return reply | render_view(explorer)
        except Error as error:
            text = "; ".join(describe_error(error))
            raise RequestError(HTTPStatus.UNPROCESSABLE_ENTITY, text) from None
