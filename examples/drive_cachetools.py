"""cachetools' TTLCache: synchronous code on the virtual clock."""

from cachetools import TTLCache

from spectrace.testing import Driver, action


class Cache(Driver, spec="ttl_cache.spec"):
    not_checked = ("order", "left")  # the cache does not show them, but its keys depend on them

    def setup(self):
        self.cache = TTLCache(self.param("size"), self.param("ttl"), timer=self.now)

    @action
    def Put(self, k):
        self.cache[k] = "value"

    @action
    def Get(self, k):
        self.cache.get(k)

    @action
    def Delete(self, k):
        self.cache.pop(k, None)

    @action
    def Second(self):
        self.advance(1)

    def observe(self):
        return {"present": set(self.cache)}
