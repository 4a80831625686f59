"""`redis.asyncio` repeats a command after a break, and so increments twice. Pass --code-leads."""

from contextlib import suppress

import redis.asyncio as redis
from redis.backoff import NoBackoff

from spectrace.testing import Driver, action


class Retrying(Driver, spec="counter.spec"):
    retries = 1

    def setup(self):
        self.calls = self.count = 0
        self.network.listen("redis", 6379, self.serve)
        retry = redis.retry.Retry(NoBackoff(), self.retries)
        self.client = redis.Redis(host="redis", protocol=2, retry=retry, socket_timeout=None)

    async def serve(self, reader, writer):
        while header := await reader.readuntil(b"\r\n"):  # such as *3, then two lines for each word
            lines = [await reader.readuntil(b"\r\n") for _ in range(2 * int(header[1:]))]
            self.count += lines[1] == b"INCRBY\r\n"
            writer.write(b":%d\r\n" % self.count)

    @action
    async def Increment(self):
        self.calls += 1
        with suppress(redis.ConnectionError, redis.TimeoutError):
            await self.client.incr("hits")

    def observe(self):
        return {"calls": self.calls, "count": self.count}


class Careful(Retrying):
    retries = 0
