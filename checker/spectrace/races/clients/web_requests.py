"""Lets concurrent calls share a web framework's test client, and shows their requests in a failure.

A *call* is one use of the code under test, which a race test overlaps with others. `CALL` holds the
current one, and is unset outside calls. ../__init__.py defines the other terms.

Test clients are written for one request at a time. Flask's keeps the context of the last request,
and Django's takes the exception of any request for its own. Here each call gets its own such state.

`patch` takes one of the modules that `WEB` in __init__.py lists, and wraps its functions. A wrapper
gets the original function as its first argument. The wrappers also note when a response is
complete, since an application may go on working after that (../responses.py).
"""

from __future__ import annotations

import sys
from collections.abc import Callable, Iterator
from contextlib import AbstractContextManager, ExitStack, contextmanager, nullcontext
from functools import partial
from typing import Any
from urllib.parse import urlsplit

from spectrace.drivers.aio.patches import wrapping
from spectrace.races.events import AWAITED_AT, CALL, CallContext, find_origin
from spectrace.races.patching import require_members
from spectrace.races.responses import note_response, note_served
from spectrace.races.round_trips import find_round_trips
from spectrace.races.schedules import Event, Kind
from spectrace.races.tasks import uncontrolled


@contextmanager
def patch(module: Any) -> Iterator[None]:
    with ExitStack() as stack:
        for each in _list_patches(module):
            stack.enter_context(each)
        yield


def _list_patches(module: Any) -> Iterator[AbstractContextManager[None]]:
    if module.__name__ == "asgiref.sync":
        yield wrapping(module.SyncToAsync, "__call__", _run_in_thread)
    elif module.__name__ == "starlette.testclient":
        yield _watching_app(module._TestClientTransport)
    elif module.__name__ == "starlette.background":
        yield wrapping(module.BackgroundTask, "__call__", _run_background_task)
    elif module.__name__ == "flask.testing":
        yield wrapping(sys.modules["werkzeug.wrappers"].Response, "close", _close_response)
        client = module.FlaskClient(None)
        require_members(client, "preserve_context", "_new_contexts", "_context_stack")
        yield wrapping(module.Client, "run_wsgi_app", _send_wsgi)
        yield _keeping_per_call(module.FlaskClient, "preserve_context")
        yield _keeping_per_call(module.FlaskClient, "_new_contexts", lambda call: [])
        yield _keeping_per_call(module.FlaskClient, "_context_stack", CallContext.open_stack)
    elif module.__name__ == "django.test.client":
        require_members(module.Client(), "exc_info", "extra")
        yield wrapping(sys.modules["django.http"].HttpResponseBase, "close", _close_response)
        yield wrapping(module.ClientHandler, "__call__", _send_wsgi)
        yield wrapping(module.AsyncClientHandler, "__call__", _send_asgi)
        for name in ("exc_info", "extra", "headers"):
            yield _keeping_per_call(module.ClientMixin, name)
        signal = type(module.request_started)
        yield wrapping(signal, "connect", _connect_receiver)
        for name in ("connect", "disconnect", "_live_receivers"):
            yield wrapping(signal, name, _run_without_switch)
    else:
        yield wrapping(module.Client, "send", _send_httpx)
        yield wrapping(module.AsyncClient, "send", _send_httpx_async)
        yield _watching_app(module.ASGITransport)


@contextmanager
def _keeping_per_call(
    kind: type, name: str, make: Callable[[Any], object] | None = None
) -> Iterator[None]:
    """Gives each call its own value of an attribute: at first `make(call)`, or the shared one."""

    def read(client: object) -> Any:
        shared = vars(client).get(name)
        if call := CALL.get(None):
            return call.attributes.setdefault((client, name), make(call) if make else shared)
        return shared

    def write(client: object, value: object) -> None:
        if (call := CALL.get(None)) and name in vars(client):
            call.attributes[client, name] = value
        else:
            vars(client)[name] = value

    setattr(kind, name, property(read, write))
    try:
        yield
    finally:
        delattr(kind, name)


def _note_request(method: str, path: str, query: object = None) -> None:
    if call := CALL.get(None):
        text = f"{method} {path}?{query}" if query else f"{method} {path}"
        call.has_request = True
        call.events.append(
            Event(call.thread, Kind.REQUEST, text, None, find_origin(sys._getframe(2)))
        )


def _send_wsgi(original: Any, client: Any, environ: Any, *args: Any, **kwargs: Any) -> Any:
    _note_request(environ["REQUEST_METHOD"], environ["PATH_INFO"], environ.get("QUERY_STRING"))
    return original(client, environ, *args, **kwargs)


def _find_path(url: object) -> str:
    """The path and the query, for which each version of httpx has another attribute."""
    with uncontrolled():
        return urlsplit(str(url))._replace(scheme="", netloc="").geturl() or "/"


def _send_httpx(original: Any, client: Any, request: Any, **kwargs: Any) -> Any:
    _note_request(request.method, _find_path(request.url))
    return original(client, request, **kwargs)


async def _send_httpx_async(original: Any, client: Any, request: Any, **kwargs: Any) -> Any:
    _note_request(request.method, _find_path(request.url))
    return await original(client, request, **kwargs)


# work after a response


@contextmanager
def _watching_app(transport: Any) -> Iterator[None]:
    """Routes the requests of calls through `_serve`. A transport has its application in `app`."""

    def read(self: object) -> Any:
        return partial(_serve, vars(self)["app"]) if CALL.get(None) else vars(self)["app"]

    transport.app = property(read, lambda self, app: vars(self).update(app=app))
    try:
        yield
    finally:
        del transport.app


async def _serve(app: Any, scope: Any, receive: Any, send: Any) -> None:
    """Runs an ASGI application, and notes when its response is complete and when it ends."""
    call = CALL.get()
    response = None

    async def send_and_note(message: Any) -> None:
        nonlocal response
        await send(message)
        if message["type"] == "http.response.body" and not message.get("more_body"):
            response = note_response(call)

    try:
        await app(scope, receive, send_and_note)
    finally:
        if response is not None:
            note_served(call, response)


async def _run_background_task(original: Any, job: Any) -> None:
    """Lets other calls run before a background task, even if that only changes memory."""
    if trips := find_round_trips():
        await trips.switch(f"background task {getattr(job.func, '__name__', '')}")
    await original(job)


def _close_response(original: Any, response: Any) -> None:
    """Counts what `close` runs as work after the response: a WSGI server calls it last."""
    if call := CALL.get(None):
        with ExitStack() as stack:
            stack.callback(note_served, call, note_response(call))
            original(response)
    else:
        original(response)


# Django


async def _send_asgi(original: Any, handler: Any, scope: Any) -> Any:
    """Gives a request its own thread, as a server does. The client's only one would hide races."""
    _note_request(scope["method"], scope["path"], scope.get("query_string"))
    own_thread = sys.modules["asgiref.sync"].ThreadSensitiveContext
    async with own_thread() if CALL.get(None) else nullcontext():
        return await original(handler, scope)


def _connect_receiver(original: Any, signal: Any, receiver: Any, *args: Any, **kwargs: Any) -> Any:
    """Keeps the test client's receivers from getting the signals of other calls' requests."""
    call = CALL.get(None)

    def receive(**arguments: Any) -> None:
        if CALL.get(None) is call:
            receiver(**arguments)

    if str(kwargs.get("dispatch_uid")).startswith(("template-render-", "request-exception-")):
        return original(signal, receive, weak=False, **kwargs)
    return original(signal, receiver, *args, **kwargs)


def _run_without_switch(original: Any, /, *args: Any, **kwargs: Any) -> Any:
    """Runs a method of a signal without a switch: its lock guards only its list of receivers."""
    with uncontrolled():
        return original(*args, **kwargs)


async def _run_in_thread(original: Any, /, *args: Any, **kwargs: Any) -> Any:
    """Notes the line where an async view awaits a query, whose thread's stack lacks the view."""
    outer = AWAITED_AT.get()
    AWAITED_AT.set(find_origin(sys._getframe(1)))
    try:
        return await original(*args, **kwargs)
    finally:
        AWAITED_AT.set(outer)
