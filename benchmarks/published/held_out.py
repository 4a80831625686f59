"""The held-out half of the published races.

It measures the search on races that it was not tuned to. Do not read or run these tests while you
work on the search.
"""

from __future__ import annotations

import asyncio
import io
import random
from datetime import datetime
from types import SimpleNamespace
from typing import Any

from published.cases import Case, RaceTest


def make_anyio_test() -> RaceTest:
    """A lock is handed to a waiter that has just been cancelled, and stays locked.

    https://github.com/agronholm/anyio/issues/387
    """
    import anyio

    def set_up() -> SimpleNamespace:
        return SimpleNamespace(lock=anyio.Lock(), scope=None)

    async def hold_and_cancel(state: SimpleNamespace) -> None:
        async with state.lock:
            await asyncio.sleep(0)
            if state.scope:
                state.scope.cancel()

    async def acquire(state: SimpleNamespace) -> None:
        with anyio.CancelScope() as state.scope:
            async with state.lock:
                pass

    return RaceTest(set_up, [hold_and_cancel, acquire], observe=lambda state: state.lock.locked())


def make_cachelib_test() -> RaceTest:
    """A full cache is changed while another thread iterates over it to prune it.

    https://github.com/pallets-eco/flask-caching/issues/572
    https://github.com/pallets-eco/cachelib/issues/446
    """
    from cachelib import SimpleCache

    def set_up() -> Any:
        cache = SimpleCache(threshold=2)
        cache.set_many({"a": 1, "b": 2, "c": 3})
        return cache

    calls = [lambda cache: cache.set("x", 4), lambda cache: cache.set("y", 5)]
    return RaceTest(set_up, calls, observe=lambda cache: cache.get_many("x", "y"))


def make_jmespath_test() -> RaceTest:
    """Several threads each evict half of a full cache, and the third finds too few entries.

    https://github.com/jmespath/jmespath.py/issues/334
    """
    import jmespath
    from jmespath.parser import Parser

    full = {f"key{i}": jmespath.compile(f"key{i}") for i in range(Parser._MAX_SIZE)}

    def set_up() -> dict[str, int]:
        random.seed(0)  # the cache evicts at random
        Parser._CACHE = dict(full)
        return {"a": 1, "b": 2, "c": 3}

    calls = [
        lambda data: jmespath.search("a", data),
        lambda data: jmespath.search("b", data),
        lambda data: jmespath.search("c", data),
    ]
    return RaceTest(set_up, calls)


def make_pycrowdsec_test() -> RaceTest:
    """A decision is inserted while another thread lists all of them.

    https://github.com/crowdsecurity/pycrowdsec/issues/12
    """
    from pycrowdsec.cache import Cache

    def set_up() -> Any:
        cache = Cache()
        cache.insert("192.0.2.1", "ban")
        return cache

    calls = [lambda cache: cache.get_all(), lambda cache: cache.insert("192.0.2.2", "ban")]
    return RaceTest(set_up, calls, observe=len)


def make_pykka_test() -> RaceTest:
    """One of two readers of a future times out, although its value has been set.

    https://github.com/jodal/pykka/issues/232
    """
    from pykka import ThreadingFuture

    def set_up() -> Any:
        future = ThreadingFuture()
        future.set(42)
        return future

    def get(future: Any) -> int:
        return future.get(timeout=0.1)

    return RaceTest(set_up, [get, get])


def make_dateutil_test() -> RaceTest:
    """An iCalendar time zone caches dates and offsets in two lists, which get out of step.

    https://github.com/dateutil/dateutil/issues/428
    """
    from dateutil import tz

    lines = """
        BEGIN:VTIMEZONE TZID:Berlin
        BEGIN:STANDARD DTSTART:20161030T030000 RRULE:FREQ=YEARLY;BYDAY=-1SU;BYMONTH=10
        TZOFFSETFROM:+0200 TZOFFSETTO:+0100 END:STANDARD
        BEGIN:DAYLIGHT DTSTART:20160327T020000 RRULE:FREQ=YEARLY;BYDAY=-1SU;BYMONTH=3
        TZOFFSETFROM:+0100 TZOFFSETTO:+0200 END:DAYLIGHT
        END:VTIMEZONE
    """

    def set_up() -> Any:
        return tz.tzical(io.StringIO("\n".join(lines.split()))).get()

    def get_offset(zone: Any) -> Any:
        return zone.utcoffset(datetime(2017, 7, 26))

    return RaceTest(set_up, [get_offset, get_offset])


def make_rsa_test() -> RaceTest:
    """A signature is blinded with one factor, and unblinded with that of another thread.

    https://github.com/sybrenstuvel/python-rsa/issues/173
    """
    import rsa

    _, private = rsa.newkeys(512)

    def set_up() -> Any:
        return rsa.PrivateKey(private.n, private.e, private.d, private.p, private.q)

    calls = [
        lambda key: rsa.sign(b"one", key, "SHA-256"),
        lambda key: rsa.sign(b"two", key, "SHA-256"),
    ]
    return RaceTest(set_up, calls)


def make_sqlparse_test() -> RaceTest:
    """The shared lexer is published before it has its keywords.

    https://github.com/andialbrecht/sqlparse/issues/730
    """
    import sqlparse
    from sqlparse.lexer import Lexer

    def set_up() -> None:
        # The faulty release misspells this name.
        Lexer._default_intance = Lexer._default_instance = None

    def parse(_: None) -> str:
        return sqlparse.parse("select 1")[0].get_type()

    return RaceTest(set_up, [parse, parse])


def make_synchronicity_test() -> RaceTest:
    """The first two calls both start the background loop. The fix in 0.2.12 is incomplete.

    https://github.com/modal-labs/synchronicity/pull/71
    """
    from synchronicity import Interface, Synchronizer

    def set_up() -> SimpleNamespace:
        loops = set()

        async def work() -> None:
            loops.add(asyncio.get_running_loop())

        synchronizer = Synchronizer()
        blocking = synchronizer.create(work)[Interface.BLOCKING]
        return SimpleNamespace(synchronizer=synchronizer, work=blocking, loops=loops)

    def stop(state: SimpleNamespace) -> None:
        # The package's own cleanup also joins a thread, which after the race may be the wrong one.
        loop = state.synchronizer._loop
        if loop and not loop.is_closed():
            loop.call_soon_threadsafe(state.synchronizer._stopping.set)

    calls = [lambda state: state.work()] * 2
    return RaceTest(set_up, calls, observe=lambda state: len(state.loops), teardown=stop)


def make_urllib3_test() -> RaceTest:
    """A request to another host evicts and closes a pool that is about to be used.

    https://github.com/urllib3/urllib3/issues/1252
    """
    import urllib3

    class Socket:
        """Answers every request, so that the test needs no server."""

        def makefile(self, mode: str) -> io.BytesIO:
            return io.BytesIO(b"HTTP/1.1 204 No Content\r\nConnection: close\r\n\r\n")

        def ignore(self, *arguments: Any) -> None:
            pass

        sendall = settimeout = close = ignore

    urllib3.util.connection.create_connection = lambda *arguments, **keywords: Socket()
    calls = [
        lambda manager: manager.request("GET", "http://one.invalid/").status,
        lambda manager: manager.request("GET", "http://two.invalid/").status,
    ]
    return RaceTest(lambda: urllib3.PoolManager(num_pools=1), calls)


CASES = [
    Case(make_anyio_test, "anyio==3.3.4", "anyio==3.4.0"),
    Case(make_cachelib_test, "cachelib==0.14.0", "cachelib==0.15.0"),
    Case(make_jmespath_test, "jmespath==1.0.1", "jmespath==1.1.0"),
    Case(make_pycrowdsec_test, "pycrowdsec==0.0.3", "pycrowdsec==0.0.4"),
    Case(make_pykka_test, "pykka==4.2.0", "pykka==4.3.0"),
    Case(make_dateutil_test, "python-dateutil==2.6.1", "python-dateutil==2.7.0"),
    Case(make_rsa_test, "rsa==4.7", "rsa==4.7.1"),
    Case(make_sqlparse_test, "sqlparse==0.4.4", "sqlparse==0.5.0"),
    Case(make_synchronicity_test, "synchronicity==0.2.11", "synchronicity==0.2.13"),
    Case(make_urllib3_test, "urllib3==1.26.15", "urllib3==1.26.16"),
]
