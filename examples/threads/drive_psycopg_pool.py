"""psycopg-pool: two calls of `open` each make the lock, and both enter. 3.3.1 has the fix."""

from psycopg_pool import ConnectionPool

from spectrace.testing import Driver, action


class Opening(Driver, spec="specs/opening.spec"):
    switch_in = ("psycopg_pool.pool",)

    def setup(self):
        # With min_size=0, it connects to no server.
        self.pool = ConnectionPool(min_size=0, max_size=1, num_workers=1, open=False)

    @action
    def Open(self):
        self.pool.open()

    def observe(self):
        return {"workers": len(self.pool._workers)}

    def teardown(self):
        self.pool.close()
