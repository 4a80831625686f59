"""The first half of the published races, which is open to work on the search."""

from __future__ import annotations

import asyncio
from collections.abc import AsyncIterator
from types import SimpleNamespace
from typing import Any

from published.cases import Case, RaceTest


def make_authlib_test() -> RaceTest:
    """Two requests of one client both refresh its expired token.

    https://github.com/authlib/authlib/issues/266
    """
    from authlib.integrations.httpx_client import AsyncOAuth2Client

    def set_up() -> SimpleNamespace:
        paths = []

        async def serve(scope: Any, receive: Any, send: Any) -> None:
            paths.append(scope["path"])
            await asyncio.sleep(0)
            body = b'{"access_token": "new", "token_type": "bearer", "expires_in": 3600}'
            await send({"type": "http.response.start", "status": 200, "headers": []})
            await send({"type": "http.response.body", "body": body})

        client = AsyncOAuth2Client(
            "client",
            token={"access_token": "old", "refresh_token": "refresh", "expires_at": 1},
            token_endpoint="https://provider.invalid/token",
            app=serve,
            trust_env=False,
        )
        return SimpleNamespace(client=client, paths=paths)

    async def get(state: SimpleNamespace) -> int:
        response = await state.client.get("https://provider.invalid/user")
        return response.status_code

    return RaceTest(set_up, [get, get], observe=lambda state: state.paths.count("/token"))


def make_filelock_test() -> RaceTest:
    """Two threads ask for the singleton lock of a path, and get different objects.

    https://github.com/tox-dev/filelock/pull/581
    """
    from filelock import FileLock

    def set_up() -> list[Any]:
        FileLock._instances.clear()
        return []

    def create(locks: list[Any]) -> None:
        locks.append(FileLock("data.lock", is_singleton=True))

    return RaceTest(set_up, [create, create], observe=lambda locks: locks[0] is locks[1])


def make_flask_caching_test() -> RaceTest:
    """A cached function returns None if its value is stored between `get` and `has`.

    https://github.com/sh4nks/flask-caching/issues/135
    """
    from flask import Flask
    from flask_caching import Cache

    def set_up() -> Any:
        cache = Cache(Flask(__name__), config={"CACHE_TYPE": "simple"})

        @cache.cached(key_prefix="answer")
        def compute() -> int:
            return 42

        return compute

    return RaceTest(set_up, [lambda compute: compute()] * 2)


def make_httplint_test() -> RaceTest:
    """All notes render their text with one Markdown converter, so one gets the text of another.

    https://github.com/mnot/httplint/pull/144
    """
    from httplint.note import Note

    class BadField(Note):
        _text = "The field `%(name)s` is not valid."

    def set_up() -> list[Any]:
        return [BadField("header", name="Age"), BadField("header", name="Date")]

    calls = [lambda notes: str(notes[0].detail), lambda notes: str(notes[1].detail)]
    return RaceTest(set_up, calls)


def make_injector_test() -> RaceTest:
    """Two threads each create the scope of singletons, and so get different instances.

    https://github.com/python-injector/injector/pull/215
    """
    from injector import Injector, singleton

    class Service:
        pass

    def set_up() -> SimpleNamespace:
        injector = Injector()
        injector.binder.bind(Service, scope=singleton)
        return SimpleNamespace(injector=injector, services=[])

    def get(state: SimpleNamespace) -> None:
        state.services.append(state.injector.get(Service))

    return RaceTest(set_up, [get, get], observe=lambda state: len(set(state.services)))


def make_lark_test() -> RaceTest:
    """The contextual lexer reads the state of another thread's parse.

    https://github.com/lark-parser/lark/issues/493
    """
    from lark import Lark

    grammar = """
        start: NAME "=" NUMBER
        NAME: /[a-z]+/
        NUMBER: /[0-9]+/
    """
    calls = [
        lambda parser: parser.parse("a=1").pretty(),
        lambda parser: parser.parse("b=2").pretty(),
    ]
    return RaceTest(lambda: Lark(grammar, parser="lalr"), calls)


def make_opentelemetry_test() -> RaceTest:
    """The global tracer provider, which may be set only once, is set twice.

    https://github.com/open-telemetry/opentelemetry-python/issues/2181
    """
    from opentelemetry import trace

    def set_up() -> None:
        trace._TRACER_PROVIDER = None
        if hasattr(trace, "Once"):  # the fixed release
            trace._TRACER_PROVIDER_SET_ONCE = trace.Once()

    def set_provider(_: None) -> bool:
        provider = trace._DefaultTracerProvider()
        trace.set_tracer_provider(provider)
        return trace.get_tracer_provider() is provider

    return RaceTest(set_up, [set_provider, set_provider])


def make_pyee_test() -> RaceTest:
    """`emit` raises a KeyError if a listener for one event is removed meanwhile.

    https://github.com/jfhbrook/pyee/issues/76
    """
    from pyee import EventEmitter

    def listen() -> None:
        pass

    def set_up() -> Any:
        emitter = EventEmitter()
        emitter.once("reply", listen)
        return emitter

    def emit(emitter: Any) -> None:
        emitter.emit("reply")

    return RaceTest(set_up, [emit, lambda emitter: emitter.remove_listener("reply", listen)])


def make_that_depends_test() -> RaceTest:
    """Two tasks resolve a singleton, and each creates it and its resource.

    https://github.com/modern-python/that-depends/pull/22
    """
    from that_depends import providers

    def set_up() -> SimpleNamespace:
        opened = []

        async def connect() -> AsyncIterator[str]:
            await asyncio.sleep(0)
            opened.append("connection")
            yield "connection"

        service = providers.Singleton(dict, connection=providers.AsyncResource(connect))
        return SimpleNamespace(service=service, opened=opened)

    async def resolve(state: SimpleNamespace) -> dict[str, str]:
        return await state.service.async_resolve()

    return RaceTest(set_up, [resolve, resolve], observe=lambda state: len(state.opened))


def make_ua_parser_test() -> RaceTest:
    """Two threads evict the oldest entry of a full cache, within one line.

    https://github.com/ua-parser/uap-python/issues/132
    """
    from ua_parser import user_agent_parser as parser

    for number in range(parser.MAX_CACHE_SIZE):
        parser.ParseUserAgent(f"agent {number}")
    full = dict(parser._PARSE_CACHE)

    def set_up() -> None:
        parser._PARSE_CACHE = dict(full)

    calls = [
        lambda _: parser.ParseUserAgent("curl/7.79.1"),
        lambda _: parser.ParseUserAgent("Wget/1.21.2"),
    ]
    return RaceTest(set_up, calls)


CASES = [
    Case(make_authlib_test, "authlib==0.14.3 httpx==0.13.3", "authlib==0.15 httpx==0.14.3"),
    Case(make_filelock_test, "filelock==3.29.5", "filelock==3.29.6"),
    Case(
        make_flask_caching_test,
        "flask-caching==1.7.2",
        "flask-caching==1.8.0",
        "flask==1.1.4 markupsafe==2.0.1",
    ),
    Case(make_httplint_test, "httplint==2026.4.3", "httplint==2026.5.1", "markdown==3.10.2"),
    Case(make_injector_test, "injector==0.20.1", "injector==0.21.0"),
    Case(make_lark_test, "lark-parser==0.7.8", "lark-parser==0.8.0"),
    Case(
        make_opentelemetry_test,
        "opentelemetry-api==1.5.0",
        "opentelemetry-api==1.6.0",
        "setuptools==69.5.1",
    ),
    Case(make_pyee_test, "pyee==8.0.1", "pyee==8.1.0"),
    Case(make_that_depends_test, "that-depends==1.9.2", "that-depends==1.9.3"),
    Case(make_ua_parser_test, "ua-parser==0.16.0", "ua-parser==0.16.1"),
]
