"""A cancellation reaches the client library's own code, and each round trip is a switch."""

import asyncio
from functools import partial

import pytest
from judgements import verdict_despite

import spectrace
from spectrace.races.clients import redis_async
from spectrace.testing import DriverError

pytestmark = pytest.mark.slow
race = partial(spectrace.race, saved=False, schedules=25, shrink=False)
FEW = "order schedules"  # the gap of a search that ends before all schedules with one preemption
LOCK = "select pg_advisory_xact_lock(1)"


def race_in_redis(url, first, keeps_connection=False):
    from redis.asyncio import Redis

    async def connect():
        client = Redis.from_url(url)
        if keeps_connection:

            class Careless(client.connection_pool.connection_class):
                async def read_response(self, *args, **options):
                    options["disconnect_on_error"] = False
                    return await super().read_response(*args, **options)

            client.connection_pool.connection_class = Careless
        await client.mset({"x": 1, "y": 2})
        return client

    options = {"cancel": [first], "teardown": lambda client: client.aclose()}
    return race(connect, first, lambda client: client.get("y"), **options)


@pytest.mark.parametrize("keeps_connection", [False, True])
@pytest.mark.parametrize("command", ["GET x", "PING"])
def test_redis_decides_what_becomes_of_an_unread_reply(redis_url, command, keeps_connection):
    send = lambda client: client.execute_command(*command.split())  # noqa: E731
    result = race_in_redis(redis_url, send, keeps_connection)
    assert verdict_despite(result, FEW) == ("reject" if keeps_connection else "accept"), result
    assert not keeps_connection or command in [entry.text for entry in result.lanes]


def test_a_blocked_command_of_redis_may_be_cancelled(redis_url):
    result = race_in_redis(redis_url, lambda client: client.blpop("empty", 0.5))
    assert verdict_despite(result, FEW) == "accept", result


def test_a_cancelled_subscriber_does_not_disturb_its_listener(redis_url):
    from redis.asyncio import Redis

    async def subscribe():
        channel = Redis.from_url(redis_url).pubsub()
        await channel.subscribe("news")
        return channel

    ping, listen = (lambda x: x.ping()), (lambda x: x.get_message(timeout=0.01))
    options = {"invariant": bool, "teardown": lambda channel: channel.aclose()}
    options["schedules"] = 100  # the first twenty or so only try the cancellations
    result = race(subscribe, ping, listen, cancel=[ping], **options)
    assert verdict_despite(result, FEW) == "accept", result


def test_an_error_of_an_adapter_is_not_blamed_on_the_code(redis_url, monkeypatch):
    monkeypatch.setattr(redis_async, "find_timeout", None)
    with pytest.raises(DriverError, match="redis_async raises TypeError"):
        race_in_redis(redis_url, lambda client: client.get("x"))


def test_a_report_shows_commands_and_no_lines_of_redis(redis_url):
    from redis import Redis

    def claim(_):
        return not client.exists("owner") and client.set("owner", 1)

    with Redis.from_url(redis_url) as client:
        result = race(lambda: client.delete("owner"), claim, claim, shrink=True)
    steps = sorted(entry.text for entry in result.lanes if entry.kind == "step")
    assert steps == ["EXISTS owner"] * 2 + ["SET owner 1"] * 2


@pytest.mark.parametrize(
    ("library", "statement"), [("psycopg", ""), ("psycopg", LOCK), ("asyncpg", LOCK)]
)
def test_a_call_is_cancelled_in_any_statement(postgresql, library, statement):
    module, cancelled = pytest.importorskip(library), []

    async def connect():
        if library == "asyncpg":
            return [await module.connect(postgresql) for _ in "12"]
        return [await module.AsyncConnection.connect(postgresql, autocommit=True) for _ in "12"]

    async def hold(connections):
        async with connections[0].transaction():
            await connections[0].execute(statement)
            await asyncio.sleep(0.1)

    async def wait(connections):
        try:
            await connections[1].execute(statement)
        except asyncio.CancelledError:
            cancelled.append(True)
            await connections[1].execute("select 1")  # the library has left it usable
            raise

    async def close(connections):
        for connection in connections:
            await connection.close()

    result = race(connect, hold, wait, cancel=[wait], invariant=bool, teardown=close)
    assert verdict_despite(result, FEW) == "accept" and cancelled, result
