"""Shows the requests of HTTP clients and test clients in a failure. This adds no switches."""

from __future__ import annotations

import sys
from collections.abc import Callable, Iterator
from contextlib import ExitStack, contextmanager
from functools import partial
from typing import Any

from spectrace.testing.aio.patches import wrapping
from spectrace.testing.concurrent.events import AWAITED_AT, CALL, find_origin
from spectrace.testing.concurrent.schedules import Event


@contextmanager
def patch(module: Any) -> Iterator[None]:
    wrappers: list[tuple[type, str, Callable[..., Any]]]
    if module.__name__ == "asgiref.sync":
        wrappers = [(module.SyncToAsync, "__call__", _run_in_thread)]
    elif module.__name__ == "werkzeug.test":
        wrappers = [(module.Client, "run_wsgi_app", partial(_send, _describe_wsgi))]
    elif module.__name__ == "django.test.client":
        wrappers = [
            (module.ClientHandler, "__call__", partial(_send, _describe_wsgi)),
            (module.AsyncClientHandler, "__call__", partial(_send_async, _describe_asgi)),
        ]
    else:
        wrappers = [
            (module.Client, "send", partial(_send, _describe_httpx)),
            (module.AsyncClient, "send", partial(_send_async, _describe_httpx)),
        ]
    with ExitStack() as stack:
        for wrapper in wrappers:
            stack.enter_context(wrapping(*wrapper))
        yield


def _describe_wsgi(environ: Any, *_: Any, **__: Any) -> str:
    return f"{environ['REQUEST_METHOD']} {environ['PATH_INFO']}?{environ.get('QUERY_STRING', '')}"


def _describe_asgi(scope: Any) -> str:
    return f"{scope['method']} {scope['path']}?{scope.get('query_string', '')}"


def _describe_httpx(request: Any, **_: Any) -> str:
    return f"{request.method} {request.url.raw_path.decode()}"


def _send(describe: Any, original: Any, client: Any, /, *args: Any, **kwargs: Any) -> Any:
    _note_request(describe(*args, **kwargs))
    return original(client, *args, **kwargs)


async def _send_async(
    describe: Any, original: Any, client: Any, /, *args: Any, **kwargs: Any
) -> Any:
    _note_request(describe(*args, **kwargs))
    return await original(client, *args, **kwargs)


def _note_request(text: str) -> None:
    if call := CALL.get(None):
        events, caller = call
        origin = find_origin(sys._getframe(2))
        events.append(Event(caller, "request", text.removesuffix("?"), origin=origin))


async def _run_in_thread(original: Any, /, *args: Any, **kwargs: Any) -> Any:
    """Django runs the query of an async view in a thread whose stack lacks the view."""
    outer = AWAITED_AT.get()
    AWAITED_AT.set(find_origin(sys._getframe(1)))
    try:
        return await original(*args, **kwargs)
    finally:
        AWAITED_AT.set(outer)
