"""Connecting and closing are switches, and the timeouts of clients run in virtual time."""

import asyncio
from contextlib import suppress
from functools import partial
from types import SimpleNamespace

import pytest
from judgements import judgement, verdict_despite

import spectrace

pytestmark = pytest.mark.slow
race = partial(spectrace.race, saved=False, schedules=30, shrink=False)


@pytest.fixture(params=["psycopg", "asyncpg", "redis"])
def library(request, postgresql, redis_url):
    """`connect(**options)` and `close(connection)` of an async client."""
    module = pytest.importorskip(request.param)

    async def connect_to_redis(**options):
        from redis.asyncio import ConnectionPool

        connection = ConnectionPool.from_url(redis_url, **options).make_connection()
        await connection.connect()
        return connection

    name, close = request.param, lambda connection: connection.close()
    if name == "redis":
        return SimpleNamespace(name=name, connect=connect_to_redis, close=lambda x: x.disconnect())
    owner = module if name == "asyncpg" else module.AsyncConnection
    connect = lambda **options: owner.connect(postgresql, **options)  # noqa: E731
    return SimpleNamespace(name=name, connect=connect, close=close)


def race_with(library, *calls, **options):
    async def close(opened):
        for connection in opened:
            await library.close(connection)

    return race(options.pop("setup", list), *calls, teardown=close, **options)


async def rest(_):
    await asyncio.sleep(0)


def list_failing(result):
    return [entry.subject for entry in result.not_checked if not entry.is_excused]


@pytest.mark.parametrize("has_lock", [False, True])
def test_another_call_runs_while_one_connects(library, has_lock):
    shared = asyncio.Lock()

    async def open_once(opened):
        async with shared if has_lock else asyncio.Lock():
            if not opened:
                opened.append(await library.connect())

    result = race_with(library, open_once, open_once, invariant=lambda x: len(x) == 1, strict=True)
    assert result.exit == (0 if has_lock else 14), result


def test_a_call_is_cancelled_while_it_connects(library):
    slots = []

    async def take_slot(opened):
        slots.append("taken")
        opened.append(await library.connect())
        slots.clear()

    result = race_with(library, take_slot, rest, cancel=[take_slot], invariant=lambda _: not slots)
    assert result.verdict == "reject", result


def test_a_call_is_cancelled_in_a_close_that_waits(library):
    marks = []

    async def connect():
        return [await library.connect()]

    async def close(opened):
        marks.append("closing")
        await library.close(opened[0])
        marks.clear()

    options = {"setup": connect, "cancel": [close], "invariant": lambda _: not marks}
    result = race_with(library, close, rest, **options)
    assert result.verdict == ("accept" if library.name == "psycopg" else "reject"), result


@pytest.mark.verdict
@pytest.mark.parametrize("patience", [1, 20])
def test_a_timeout_for_connecting_fires_or_fails_strict(library, patience):
    keywords = {"psycopg": "connect_timeout", "asyncpg": "timeout"}
    limit = {keywords.get(library.name, "socket_connect_timeout"): 7}

    async def connect(opened):
        opened.append(await library.connect(**limit))

    result = race_with(library, connect, rest, invariant=bool, patience=patience, strict=True)
    assert result.exit == (20 if patience == 1 else 14), result
    assert patience == 1 or "imeout" in type(result.failure.error).__name__


@pytest.mark.verdict
@pytest.mark.parametrize(
    ("connecting", "asking", "code"),
    [
        ({}, {}, 0),
        ({}, {"timeout": 0.5}, 14),
        ({"command_timeout": 0.5}, {}, 14),
        ({}, {"timeout": 3}, 20),
        ({"command_timeout": 60}, {}, 20),  # as long as the default for connecting
    ],
)
def test_a_timeout_of_a_statement_fires_or_fails_strict(postgresql, connecting, asking, code):
    asyncpg = pytest.importorskip("asyncpg")

    async def ask(_):
        connection = await asyncpg.connect(postgresql, **connecting)
        try:
            await connection.fetchval("select $1::int", 1, **asking)
        finally:
            await connection.close()

    result = race(list, ask, rest, invariant=lambda _: True, schedules=100, strict=True)
    assert result.exit == code, str(result)


def test_a_slow_server_fires_no_timeout(postgresql):
    asyncpg, answers = pytest.importorskip("asyncpg"), []

    async def connect():
        connection = await asyncpg.connect(postgresql)
        answers.append(await connection.fetchval("select 1 from pg_sleep(0.02)", timeout=1e-4))
        connection.terminate()

    result = race(connect, rest, rest, invariant=lambda _: True, schedules=2)
    assert judgement(result) == ("inconclusive", 20, "order schedules") and set(answers) == {1}


def test_a_handled_timeout_and_a_lazy_connection_pass_strictly(postgresql):
    asyncpg = pytest.importorskip("asyncpg")

    async def ask(_):
        connection = await asyncpg.connect(postgresql)
        await connection.fetchval("select 1")  # which starts a timer of its cache
        with suppress(TimeoutError):
            await connection.execute("select 2", timeout=0.5)
        connection.terminate()

    assert list_failing(race(list, ask, rest, invariant=lambda _: True, schedules=80)) == []


@pytest.mark.parametrize("is_async", [False, True])
@pytest.mark.parametrize(("seconds", "retries", "code"), [(0.3, 1, 14), (0.3, 0, 0), (8, 1, 20)])
def test_redis_repeats_a_command_after_a_timeout(redis_url, is_async, seconds, retries, code):
    import redis.asyncio
    from redis.backoff import NoBackoff

    package = redis.asyncio if is_async else redis
    admin = redis.Redis.from_url(redis_url)

    def connect():
        admin.delete("jobs")
        retry = package.retry.Retry(NoBackoff(), retries)
        return package.Redis.from_url(redis_url, socket_timeout=seconds, retry=retry)

    def push(client):
        with suppress(redis.TimeoutError):
            client.rpush("jobs", "job")

    async def push_async(client):
        with suppress(redis.TimeoutError):
            await client.rpush("jobs", "job")

    calls = [push_async if is_async else push] * 2
    if is_async and code == 20:  # no frame of the project is on the stack then
        calls = [lambda client: client.rpush("jobs", "job")] * 2
    close = (lambda client: client.aclose()) if is_async else (lambda client: client.close())
    options = {"teardown": close, "invariant": lambda _: admin.llen("jobs") <= 2}
    with admin:
        result = race(connect, *calls, switch_in=None if is_async else [__name__], **options)
    assert result.verdict == ("reject" if code == 14 else "accept"), result
    assert ("timeout:redis" in list_failing(result)) == (code == 20), result


def test_the_default_timeouts_of_redis_are_intended(redis_url):
    from redis.asyncio import Redis

    ping, options = (lambda x: x.ping()), {"teardown": lambda x: x.aclose(), "invariant": bool}
    assert list_failing(race(lambda: Redis.from_url(redis_url), ping, ping, **options)) == []


def test_a_subscriber_waits_in_virtual_time(redis_url):
    from redis.asyncio import Redis

    heard = set()

    async def subscribe():
        client = Redis.from_url(redis_url, socket_timeout=None, socket_connect_timeout=None)
        await (channel := client.pubsub()).subscribe("alarms")
        await channel.get_message(timeout=None)
        return client, channel

    async def listen(made):
        began = asyncio.get_running_loop().time()
        message = await made[1].get_message(timeout=900)
        heard.add((bool(message), round(asyncio.get_running_loop().time() - began, -2)))

    async def close(made):
        await made[1].aclose()
        await made[0].aclose()

    publish = lambda made: made[0].publish("alarms", "fire")  # noqa: E731
    options = {"invariant": bool, "teardown": close, "patience": 1000, "schedules": 60}
    result = race(subscribe, listen, publish, **options)
    assert verdict_despite(result, "order schedules") == "accept", str(result)
    assert {(True, 0), (False, 900)} <= heard


@pytest.mark.verdict
@pytest.mark.parametrize(("patience", "code"), [(1, 20), (20, 14)])
def test_so_does_a_timeout_around_the_connecting_of_any_client(patience, code):
    async def connect(opened):
        opened.append(await asyncio.wait_for(asyncio.to_thread(list), 7))

    result = race(list, connect, rest, invariant=bool, patience=patience, strict=True)
    assert result.exit == code, result
