"""redis-py: its pool hands out more than `max_connections` in 2.10.6. It has a lock by now."""

import os
from contextlib import suppress

with suppress(ImportError):
    import setuptools  # noqa: F401 (it supplies the distutils that 2.10.6 imports)

import redis

from spectrace.testing import Driver, action


class Pool(Driver, spec="specs/limited.spec"):
    not_checked = ("variable:granted",)
    switch_in = ("redis.connection",)

    def setup(self):
        url = os.environ["REDIS_URL"]
        self.pool = redis.ConnectionPool.from_url(url, max_connections=self.param("limit"))

    @action
    def Request(self):
        try:
            self.pool.get_connection(*["PING"] if redis.VERSION < (5, 3) else [])
        except redis.ConnectionError:
            return False
        return True

    def teardown(self):
        self.pool.disconnect()
