"""async-lru, a cache for coroutines. The spec decides when a load succeeds, fails or expires."""

from async_lru import alru_cache

from spectrace.testing import Driver, action

TTL = 60


class SingleFlight(Driver, spec="single_flight.spec"):
    not_checked = ("entry",)  # the cache does not show it, but the outcomes depend on it

    def setup(self):
        self.fetch = alru_cache(ttl=TTL)(self.gated("load").load)
        self.outcome = dict.fromkeys(self.sort("Caller"), "nothing")

    @action
    async def Call(self, c):
        self.outcome[c] = "waiting"
        try:
            assert await self.fetch("key") == "value"
            self.outcome[c] = "served"
        except ConnectionError:
            self.outcome[c] = "failed"

    @action
    def Succeed(self):
        self.release("load", result="value")

    @action
    def Fail(self):
        self.release("load", error=ConnectionError())

    @action
    def Cancel(self, c):
        self.cancel("Call", c)
        self.outcome[c] = "nothing"

    @action
    def Expire(self):
        self.advance(TTL)

    def observe(self):
        return {"outcome": self.outcome, "loads": len(self.held("load"))}
