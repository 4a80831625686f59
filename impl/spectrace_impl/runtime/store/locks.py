"""A distributed lock with leases and fencing tokens, built on the replicated store's transactions.

The key `lock/NAME` has the token, which grows by one with every grant. The key `lease/NAME` has
[owner, ttl, renewals] while the lock is held.

Servers need no clocks. A client that finds the lock held watches the lease. It takes the lock
when the lease has not changed for its ttl times `MARGIN` on the client's own clock, as the lock
client of DynamoDB does. The holder counts the ttl from before its request. So two clients hold
the lock at the same time only if a clock is wrong.

A client that is suspended for longer than its lease still believes that it holds the lock. Its
writes to the store are safe if they have the condition `fencing_condition(name, token)`.

The functions are generators. They yield a request, (op, args), and receive its answer; or they
yield seconds to wait. `client.Session.do` runs them against a real cluster, and
simulation/clients.py in a simulation.
"""

from __future__ import annotations

from collections.abc import Callable, Generator
from typing import Any

from spectrace.core.interface.runtime import dataclass

Request = tuple[str, tuple[Any, ...]]
Script = Generator[Request | float, Any, Any]

MARGIN = 1.25  # tolerates clocks that are up to 11% too fast or too slow
RETRY_INTERVAL = 0.05  # seconds between two polls of a lock that is held


@dataclass(frozen=True)
class Lease:
    """A granted lock.

    `until`: on the holder's clock; `stored`: the value of the key `lease/NAME`.
    """

    name: str
    token: int
    until: float
    stored: tuple[str, float, int]

    def valid(self, now: float) -> bool:
        return now < self.until


def fencing_condition(name: str, token: int) -> list[Any]:
    """A condition for transactions: the lock has not been granted again since this token."""
    return [f"lock/{name}", token]


def acquire(
    name: str, owner: str, ttl: float, clock: Callable[[], float], timeout: float = float("inf")
) -> Script:
    """Takes a lock. Returns a Lease, or None if another client held the lock until the timeout."""
    begun = clock()
    seen = None
    since = 0.0
    while True:
        token, lease = yield read_request(name)
        now = clock()
        if (token, lease) != seen:
            seen = (token, lease)
            since = now
        if lease is None or now - since >= lease[1] * MARGIN:
            granted = yield from _take(name, token, lease, (owner, ttl, 0), clock)
            if granted:
                return granted
        elif now - begun >= timeout:
            return None
        else:
            yield RETRY_INTERVAL


def read_request(name: str) -> Request:
    """The request for the token and the lease of a lock."""
    return "txn", ([], [["get", f"lock/{name}"], ["get", f"lease/{name}"]])


def _take(
    name: str,
    token: int | None,
    lease: Any,
    mine: tuple[str, float, int],
    clock: Callable[[], float],
) -> Script:
    """Takes the lock if its token and lease are still as they were read. Returns a Lease or
    None."""
    now = clock()
    new = (token or 0) + 1
    puts = [["put", f"lock/{name}", new], ["put", f"lease/{name}", list(mine)]]
    done = yield "txn", ([[f"lock/{name}", token], [f"lease/{name}", lease]], puts)
    return Lease(name, new, now + mine[1], mine) if done else None


def renew(lease: Lease, clock: Callable[[], float]) -> Script:
    """Renews a lease. Returns None if the lock was released or granted to another client."""
    now = clock()
    owner, ttl, renewals = lease.stored
    mine = (owner, ttl, renewals + 1)
    conditions = [
        fencing_condition(lease.name, lease.token),
        [f"lease/{lease.name}", list(lease.stored)],
    ]
    done = yield "txn", (conditions, [["put", f"lease/{lease.name}", list(mine)]])
    return Lease(lease.name, lease.token, now + ttl, mine) if done else None


def renew_token(name: str, token: int, clock: Callable[[], float]) -> Script:
    """`renew` for a caller that has only the token."""
    current_token, lease = yield read_request(name)
    if current_token != token or lease is None:
        return None
    return (yield from renew(Lease(name, token, clock(), (lease[0], lease[1], lease[2])), clock))


def release(name: str, token: int) -> Script:
    """Releases a lock. Returns False if it has been granted again since this token."""
    done = yield "txn", ([fencing_condition(name, token)], [["put", f"lease/{name}", None]])
    return done is not False
