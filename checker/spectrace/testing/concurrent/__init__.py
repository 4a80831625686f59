"""Lets the calls of a driver overlap: real threads run one at a time, and the spec is the judge.

These names add a client library. A client is a function that returns a context manager, which
patches the library for one run of `drive`. A driver lists its own in `clients`:

    class Mine(Driver, spec="store.spec"):
        clients = [lambda: switch_at(Store, "get", "put")]

With threads, a client that can block calls `wait_until` instead of blocking.
`wrapping(owner, name, wrapper)` replaces a function by `wrapper(original, *args, **kwargs)` until
its context ends.
"""

from spectrace.drivers.aio.patches import wrapping
from spectrace.races.round_trips import switch_at
from spectrace.races.tasks import (
    Stop,
    is_controlled,
    on_exit,
    switch,
    uncontrolled,
    wait_until,
)

__all__ = [
    "Stop",
    "is_controlled",
    "on_exit",
    "switch",
    "switch_at",
    "uncontrolled",
    "wait_until",
    "wrapping",
]
