"""limits reads its count after it releases the lock, and refuses requests within the limit."""

from limits import RateLimitItemPerHour
from limits.storage import MemoryStorage
from limits.strategies import FixedWindowRateLimiter

from spectrace.testing import Driver, action


class Limiter(Driver, spec="specs/limited.spec"):
    def setup(self):
        self.limiter = FixedWindowRateLimiter(MemoryStorage())

    @action
    def Request(self):
        return self.limiter.hit(RateLimitItemPerHour(self.param("limit")), "key")
